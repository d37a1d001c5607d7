"""Finds the command that a typed message means. Start at `typed_lines.py`."""
