"""Finds numbers and codes in answers."""

import re


def find_in(text: str, pattern: str) -> str:
    """The first group of the pattern, or all of it if it has none. Fails with the text if it is missing."""
    match = re.search(pattern, text)
    assert match, f"no {pattern!r} in: {text}"
    return match[1 if match.re.groups else 0]


def code_in(text: str) -> str:
    """The code in an answer: two groups of five letters and digits."""
    return find_in(text, r"\b[A-Z2-9]{5}-[A-Z2-9]{5}\b")
