"""The minutes of a meeting: their texts, versions and editions."""
