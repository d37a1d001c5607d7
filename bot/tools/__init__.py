"""Integrations with the community's other tools: API tokens, and webhooks that receive events."""
