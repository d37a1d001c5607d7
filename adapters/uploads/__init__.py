"""Members' files: recognising their type, shrinking pictures, and storing their content."""
