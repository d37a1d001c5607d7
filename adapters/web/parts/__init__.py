"""Builds the content of sections that pages include. Their macros are in `templates/parts/`."""
