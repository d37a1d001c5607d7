"""Reads a downloaded spreadsheet."""

import csv
from io import StringIO

from adapters.formats.spreadsheets import read_spreadsheet


def read_rows(content: bytes) -> list[dict[str, str]]:
    text, _ = read_spreadsheet(content)
    return list(csv.DictReader(StringIO(text)))
