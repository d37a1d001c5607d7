"""The receipt of a ballot: a short code that finds its entry in the record."""

from __future__ import annotations

import secrets
from operator import mul

_DIGITS = "23456789ABCDEFGHJKMNPQRSTUVWXYZ"
"""31 characters that are hard to confuse. As 31 is a prime, one wrong or swapped character is detected."""
_BASE = len(_DIGITS)
_LENGTH = 11
_PLACES = [_BASE**place for place in reversed(range(_LENGTH))]
_BEGINNING = 13
"""Hexadecimal digits of the nonce in a code: 52 bits, which fit into `_SIGNS` characters."""
_BALANCE = pow(-(_LENGTH + 1), -1, _BASE)


def create_nonce() -> str:
    return secrets.token_hex(16)


def write_receipt(nonce: str) -> str:
    """The code of a ballot, such as "3NP5-P4NY-E5MJ". The last character is a check digit."""
    number = int(nonce[:_BEGINNING], 16)
    digits = [number // place % _BASE for place in _PLACES]
    digits.append(_calculate_checksum(digits) * _BALANCE % _BASE)
    signs = "".join([_DIGITS[digit] for digit in digits])
    return f"{signs[:4]}-{signs[4:8]}-{signs[8:]}"


def read_receipt(code: str) -> str | None:
    """The beginning of the nonce for a typed code; None if the code is wrong."""
    digits = [_DIGITS.find(sign) for sign in code.upper() if sign.isalnum()]
    if len(digits) != _LENGTH + 1 or -1 in digits or _calculate_checksum(digits) % _BASE:
        return None
    number = sum(map(mul, digits, _PLACES))
    return f"{number:0{_BEGINNING}x}" if number < 16**_BEGINNING else None


def _calculate_checksum(digits: list[int]) -> int:
    return sum(map(mul, digits, range(1, len(digits) + 1)))
