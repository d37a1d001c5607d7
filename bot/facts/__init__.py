"""Queries about the stored state, and a few small helpers, that several cards and commands share."""
