"""Turns Typst's source into a PDF. `Workshop` runs this file as a script.

It imports nothing from Plenary, because Typst needs all the memory that it can get.
"""

from __future__ import annotations

import sys
from functools import cache

import typst

STANDARD: typst.PDFStandard = "ua-1"
"""PDF/UA, which screen readers need."""
_LACKS_FONT = "could not be displayed"


def typeset(source: bytes) -> bytes:
    """The source has to set the document's date, or the PDF gets the current time."""
    try:
        return typst.compile(source, format="pdf", font_paths=_load_fonts(), pdf_standards=[STANDARD])
    except typst.TypstError as error:
        inputs = {"lacks-font": "yes"} if _LACKS_FONT in error.message else {}
    # The standard forbids characters that no font has. A PDF with boxes and a notice is better than none.
    return typst.compile(source, format="pdf", font_paths=_load_fonts(), sys_inputs=inputs)


def meets_standard(source: bytes) -> bool:
    try:
        typst.compile(source, format="pdf", font_paths=_load_fonts(), pdf_standards=[STANDARD])
    except typst.TypstError:
        return False
    return True


@cache
def _load_fonts() -> typst.Fonts:
    """Without this, each PDF would search the machine again, and keep its own copy of large fonts."""
    return typst.Fonts()


if __name__ == "__main__":
    sys.stdout.buffer.write(typeset(sys.stdin.buffer.read()))
