"""The web adapter: pages for visitors and members, and an API for other tools. Start with `app.py`."""
