"""Checks of our cards and manifests with the packages of Microsoft and Slack."""
