"""Writes a table as an .xlsx file. A string always stays text, so a name never runs as a formula."""

from collections.abc import Sequence
from io import BytesIO

from adapters.formats.documents import make_printable

MAX_COLUMN_WIDTH = 50
"""In characters."""
_TEXT_FORMAT = "@"
"""The number format that keeps a cell as text when somebody edits it."""


def write_xlsx(header: Sequence[str], rows: Sequence[Sequence[str | int]]) -> bytes:
    from xlsxwriter import Workbook  # noqa: PLC0415 - few people download a list

    file = BytesIO()
    with Workbook(file, {"in_memory": True}) as workbook:
        sheet = workbook.add_worksheet("Plenary")
        plain = workbook.add_format({"num_format": _TEXT_FORMAT})
        bold = workbook.add_format({"num_format": _TEXT_FORMAT, "bold": True})
        for column, cells in enumerate(zip(header, *rows, strict=True)):
            longest_cell = max(len(str(cell)) for cell in cells)
            sheet.set_column(column, column, width=min(longest_cell, MAX_COLUMN_WIDTH) + 2)
            for row, cell in enumerate(cells):
                if isinstance(cell, int):
                    sheet.write_number(row, column, cell)
                else:
                    sheet.write_string(row, column, make_printable(cell), bold if row == 0 else plain)
    return file.getvalue()
