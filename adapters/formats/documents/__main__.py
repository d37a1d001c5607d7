"""The subprocess in which `DocumentWriter` writes one document.

It reads a pickled document and file extension from stdin, and writes the file to stdout. For a PDF it writes
only the Typst source, which a second subprocess (`typesetter.py`) compiles.
"""

from __future__ import annotations

import gc
import pickle
import sys

from adapters.formats.documents import write_document

if __name__ == "__main__":
    gc.set_threshold(50_000)  # nearly all objects are needed until the end
    document, ending = pickle.load(sys.stdin.buffer)  # noqa: S301 - only the server writes to this pipe
    if ending == "pdf":
        from adapters.formats.documents.pdf import write_typst_source

        sys.stdout.buffer.write(write_typst_source(document).encode())
    else:
        sys.stdout.buffer.write(write_document(document, ending))
