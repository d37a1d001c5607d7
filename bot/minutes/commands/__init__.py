"""The commands about the minutes."""
