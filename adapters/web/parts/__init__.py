"""Parts of pages. Their macros are in `templates/parts/`."""
