"""Building blocks for parsing typed lines: their words, the commands that they fit, and how certainly."""
