"""Writes a table as an .xlsx file. Every cell is text, so a spreadsheet never runs a name as a formula."""

from __future__ import annotations

import re
from collections.abc import Sequence
from xml.sax.saxutils import escape

from adapters.files import write_zip
from adapters.formats.documents import make_printable
from bot.domain.counting.choices import write_option_key

WIDEST_COLUMN = 50
"""In characters."""

_SCHEMAS = "http://schemas.openxmlformats.org"
_MAIN = f'xmlns="{_SCHEMAS}/spreadsheetml/2006/main"'
_RELATIONSHIPS = f"{_SCHEMAS}/officeDocument/2006/relationships"
_TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml"
_CONTENT_TYPES = (
    f'<Types xmlns="{_SCHEMAS}/package/2006/content-types">'
    '<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>'
    '<Default Extension="xml" ContentType="application/xml"/>'
    f'<Override PartName="/xl/workbook.xml" ContentType="{_TYPE}.sheet.main+xml"/>'
    f'<Override PartName="/xl/worksheets/sheet1.xml" ContentType="{_TYPE}.worksheet+xml"/>'
    f'<Override PartName="/xl/styles.xml" ContentType="{_TYPE}.styles+xml"/>'
    "</Types>"
)
_WORKBOOK = (
    f'<workbook {_MAIN} xmlns:r="{_RELATIONSHIPS}">'
    '<sheets><sheet name="Plenary" sheetId="1" r:id="worksheet"/></sheets></workbook>'
)
_CELL_STYLE, _HEADER_STYLE = 1, 2
# Number format 49 is “text”. It keeps a cell as text when somebody edits it.
_STYLES = (
    f"<styleSheet {_MAIN}>"
    '<fonts><font><sz val="11"/><name val="Calibri"/></font>'
    '<font><b/><sz val="11"/><name val="Calibri"/></font></fonts>'
    '<fills><fill><patternFill patternType="none"/></fill>'
    '<fill><patternFill patternType="gray125"/></fill></fills>'
    "<borders><border/></borders>"
    "<cellStyleXfs><xf/></cellStyleXfs>"
    '<cellXfs><xf/><xf numFmtId="49" applyNumberFormat="1"/>'
    '<xf numFmtId="49" fontId="1" applyNumberFormat="1" applyFont="1"/></cellXfs>'
    '<cellStyles><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles>'
    "</styleSheet>"
)
_CHARACTER_CODE = re.compile(r"_(?=x[0-9A-Fa-f]{4}_)")
"""A spreadsheet reads “_x0041_” as “A”, unless the first underscore is written as such a code itself."""


def write_xlsx(header: Sequence[str], rows: Sequence[Sequence[str]]) -> bytes:
    parts = {
        "[Content_Types].xml": _CONTENT_TYPES,
        "_rels/.rels": _write_relationships(officeDocument="xl/workbook.xml"),
        "xl/workbook.xml": _WORKBOOK,
        "xl/_rels/workbook.xml.rels": _write_relationships(
            worksheet="worksheets/sheet1.xml", styles="styles.xml"
        ),
        "xl/styles.xml": _STYLES,
        "xl/worksheets/sheet1.xml": _write_sheet([header, *rows]),
    }
    declaration = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n'
    return write_zip({name: (declaration + text).encode() for name, text in parts.items()})


def _write_relationships(**targets: str) -> str:
    links = (
        f'<Relationship Id="{kind}" Type="{_RELATIONSHIPS}/{kind}" Target="{target}"/>'
        for kind, target in targets.items()
    )
    return f'<Relationships xmlns="{_SCHEMAS}/package/2006/relationships">{"".join(links)}</Relationships>'


def _write_sheet(rows: Sequence[Sequence[str]]) -> str:
    widths = (min(max(map(len, column)), WIDEST_COLUMN) + 2 for column in zip(*rows, strict=True))
    columns = "".join(
        f'<col min="{number}" max="{number}" width="{width}" customWidth="1"/>'
        for number, width in enumerate(widths, 1)
    )
    data = "".join(_write_row(number, cells) for number, cells in enumerate(rows, 1))
    return f"<worksheet {_MAIN}><cols>{columns}</cols><sheetData>{data}</sheetData></worksheet>"


def _write_row(number: int, cells: Sequence[str]) -> str:
    style = _HEADER_STYLE if number == 1 else _CELL_STYLE
    written = []
    for index, cell in enumerate(cells):
        if text := escape(_CHARACTER_CODE.sub("_x005F_", make_printable(cell))):
            place = f"{write_option_key(index).upper()}{number}"
            written.append(f'<c r="{place}" s="{style}" t="inlineStr"><is><t>{text}</t></is></c>')
    return f'<row r="{number}">{"".join(written)}</row>'
