"""Code that the Slack and Teams adapters share. The web adapter uses some of it too."""
