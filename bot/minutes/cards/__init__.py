"""What the minutes look like."""
