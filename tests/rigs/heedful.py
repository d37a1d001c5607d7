"""Runs `plenary serve` as in hurried.py, but open pages only check for news after a notification."""

from adapters.web import live_updates
from tests.rigs import hurried

if __name__ == "__main__":
    live_updates.HEARTBEAT = 3600
    hurried.main()
