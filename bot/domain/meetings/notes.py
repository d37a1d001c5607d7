"""The notes on an item of the agenda, which several people may type at the same time."""

from __future__ import annotations

from collections import Counter
from difflib import SequenceMatcher

LONGEST_NOTES = 10_000
"""Of one item, in code points."""


def merge_notes(stored: str, base: str, written: str) -> str:
    """The stored notes with the changes of a writer who has turned `base` into `written`.

    Lines that others have added or changed stay. If two people change the same line, both versions stay.
    Merging the same change again adds nothing.
    """
    if stored == base:
        return written
    theirs = stored.splitlines()
    before = base.splitlines()
    own = written.splitlines()
    surplus = (Counter(before) - Counter(own)) & (Counter(theirs) - Counter(own))
    new = Counter(own) - Counter(before)
    missing = Counter({line: count for line, count in (Counter(own) - Counter(theirs)).items() if new[line]})
    merged: list[str] = []
    for change, start, end, own_start, own_end in SequenceMatcher(None, theirs, own, False).get_opcodes():
        lines = theirs[start:end]
        if change != "equal":
            # New lines replace the writer's old ones, or follow the line after which they were typed.
            usual = 0 if own_start else len(lines)
            place = next((at for at, line in enumerate(lines) if surplus[line]), usual)
            added = [line for line in own[own_start:own_end] if _take(missing, line)]
            kept = [line for line in lines if not _take(surplus, line)]
            lines = [*kept[:place], *added, *kept[place:]]
        merged += lines
    return "\n".join(merged).strip()


def _take(counts: Counter[str], line: str) -> bool:
    """Counts a line down; False if none was left."""
    if not counts[line]:
        return False
    counts[line] -= 1
    return True
