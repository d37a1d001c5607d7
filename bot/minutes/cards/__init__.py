"""Renders the parts of the minutes, lays them out for readers, and builds the messages about them."""
