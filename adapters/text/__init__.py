"""Text handling that all platforms share: translations, dates and times, and members' formatted text."""
