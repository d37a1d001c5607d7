"""Commands that belong to no single subject, such as the start page, help, search and settings."""
