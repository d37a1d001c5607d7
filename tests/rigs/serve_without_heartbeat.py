"""Runs `plenary serve` without rate limits. Open pages only check for news after a notification."""

from adapters.web import live_updates
from tests.rigs import serve_without_rate_limits

if __name__ == "__main__":
    live_updates.HEARTBEAT_SECONDS = 3600
    serve_without_rate_limits.main()
