"""The process that writes one file. It reads an order of `Workshop`, and prints the file."""

from __future__ import annotations

import pickle
import sys
from contextlib import suppress
from pathlib import Path

from adapters.documents import write_document


def _protect_server() -> None:
    """Makes Linux end this process instead of it when memory runs out."""
    with suppress(OSError):  # other systems have no such file
        Path("/proc/self/oom_score_adj").write_text("1000", "ascii")


if __name__ == "__main__":
    _protect_server()
    document, ending = pickle.load(sys.stdin.buffer)  # noqa: S301 - only the server writes to this pipe
    sys.stdout.buffer.write(write_document(document, ending))
