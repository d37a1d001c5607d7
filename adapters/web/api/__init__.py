"""The API: the content of the pages as JSON, for other tools."""
