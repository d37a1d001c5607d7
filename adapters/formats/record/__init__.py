"""Exports the record, which is the tamper-evident log of all votes, as signed files that others can check."""
