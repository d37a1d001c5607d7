"""The framework for typed lines: their words, the commands that they fit, and how certain that is."""
