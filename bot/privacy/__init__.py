"""Keeps a private group's list of changes and its channels in line with who may read it."""
