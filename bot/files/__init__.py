"""Members' files: attaching them, showing them and deleting them."""
