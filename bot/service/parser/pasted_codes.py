"""Recognises a code that somebody has pasted alone: for the setup, to link an account, or on a receipt."""

import re

from bot.args import Args
from bot.people.start_codes import START_COMMAND_PATTERN
from bot.reading.intents import Intent

_CODE_PATTERNS = {
    "start-code": START_COMMAND_PATTERN,  # “start” and a code
    # “K7MPQ-2XW9D”, without I, O, 0 and 1
    "link": re.compile(r"\W*([A-HJ-NP-Z2-9]{5}[-–—][A-HJ-NP-Z2-9]{5})\W*", re.IGNORECASE),
    # “A1B2-C3D4-E5F6”
    "receipt": re.compile(r"\W*([A-Z0-9]{4}(?:[-–—][A-Z0-9]{4}){2})\W*", re.IGNORECASE),
}
"""The codes, by the command that takes them."""


def read_pasted_code(text: str) -> Intent | None:
    for command, pattern in _CODE_PATTERNS.items():
        if found := pattern.fullmatch(text):
            code = re.sub(r"[–—]", "-", found[1]).upper()
            return Intent(command, Args.from_button(code), is_certain=True)
    return None
