"""Exports the record as signed files that others can check."""
