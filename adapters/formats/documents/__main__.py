"""The process that reads an order of `Workshop`. It prints the file, or Typst's source for a PDF."""

from __future__ import annotations

import gc
import pickle
import sys

from adapters.formats.documents import write_document

if __name__ == "__main__":
    gc.set_threshold(50_000)  # nearly all objects are needed until the end
    document, ending = pickle.load(sys.stdin.buffer)  # noqa: S301 - only the server writes to this pipe
    if ending == "pdf":
        from adapters.formats.documents.pdf import write_source

        sys.stdout.buffer.write(write_source(document).encode())
    else:
        sys.stdout.buffer.write(write_document(document, ending))
