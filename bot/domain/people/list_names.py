"""Guesses which columns of an imported list hold people's names, when no known heading says so.

The evidence is a heading such as “Member”, email addresses that spell the names (ana@ for “Ana Reyes”), and a
position at the start of the row. A wrong name is worse than a refusal, so there is no answer if two columns
have equal evidence.

The entry point is `find_name_columns`. Everywhere, `email_index` is the index of the column with the email
addresses, or None if the list has none.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from bot.domain.people import list_vocabulary as vocabulary
from bot.domain.people.mail import split_name_and_email
from bot.domain.spelling import fold_text

_WORD = re.compile(r"[^\W\d_]+")
_ASIDE = re.compile(r"\([^()]*\)|^\d+[.)]\s")
"""A remark in brackets, or a leading line number such as “12. ”."""
_NOT_IN_NAMES = re.compile(r"[\d@:;=#?!/|]")
_EAST_ASIAN = re.compile("[\u3040-\u30ff\u3400-\u9fff\uac00-\ud7a3]{2}")
"""In Japanese, Chinese and Korean, a full name needs no space."""
_AMBIGUOUS_HEADINGS = frozenset({"family", "famille", "last"})
"""Alone, these headings may be about a household or a date."""
_MAX_NAME_WORDS = 7
_NAME_HEADINGS = vocabulary.PERSON_HEADINGS | vocabulary.FIRST_NAME_HEADINGS | vocabulary.LAST_NAME_HEADINGS
_NON_NAME_WORDS = vocabulary.COMMON_WORDS - vocabulary.NAME_LIKE_WORDS


@dataclass(frozen=True)
class TextColumn:
    """A sample of a text column whose meaning is still unknown."""

    index: int
    heading: str
    rows: Sequence[tuple[str, str]]
    """Each non-empty cell, paired with the email address on its line ("" if there is none)."""

    @cached_property
    def names(self) -> list[str]:
        """The cells as names.

        A repeated cell with the same address counts once, because a person may have a line for each of their
        groups.
        """
        rows = dict.fromkeys((cell, address or line) for line, (cell, address) in enumerate(self.rows))
        return [_read_name(cell) for cell, _ in rows]

    @cached_property
    def heading_words(self) -> set[str]:
        """The words of the heading, and their singulars."""
        return {form for word in _list_words(self.heading) for form in (word, word.removesuffix("s"))}

    @property
    def has_name_heading(self) -> bool:
        return _is_name_heading(self.heading)

    @property
    def has_other_topic(self) -> bool:
        """Whether the heading is about something other than names, such as “City”."""
        return not (self.has_name_heading or self.heading_words.isdisjoint(vocabulary.TOPIC_HEADINGS))

    @property
    def has_relative_heading(self) -> bool:
        """Whether the heading refers to somebody other than the member, such as “Parent”."""
        return not self.heading_words.isdisjoint(vocabulary.RELATIVE_HEADINGS)

    @property
    def has_full_names(self) -> bool:
        """Whether most names have more than one word."""
        return _share_true(len(name.split()) > 1 for name in self.names) > 1 / 2

    @property
    def is_east_asian(self) -> bool:
        return any(map(_EAST_ASIAN.match, self.names))

    @property
    def is_varied(self) -> bool:
        """Whether there are more than half as many distinct names as names."""
        return 2 * len(set(self.names)) > len(self.names)

    @cached_property
    def common_share(self) -> float:
        """The share of cells that are common words, such as “Active” or “Bass”, and that the address on their
        line does not spell.
        """
        return _share_true(
            _is_common(cell) and not _email_spells_name(address, cell) for cell, address in self.rows
        )

    @property
    def has_common_words(self) -> bool:
        """Whether most cells are common words, and at least one of them cannot be a name."""
        return self.common_share > 1 / 2 and any(map(_has_non_name_word, self.names))

    @cached_property
    def spelt_share(self) -> float:
        """The share of addresses that are made from the cell on their line."""
        return _share_true(_email_spells_name(address, cell) for cell, address in self.rows if address)

    @property
    def is_spelt_by_emails(self) -> bool:
        return self.spelt_share >= 1 / 2

    @property
    def is_contradicted(self) -> bool:
        """Whether most addresses look like personal names, but none of them spells its cell."""
        comparable = (fold_text(cell).isascii() and _is_personal(address) for cell, address in self.rows)
        return not self.spelt_share and _share_true(comparable) > 1 / 2

    @property
    def may_be_names(self) -> bool:
        """Whether the column passes the loose test: name-like cells, and nothing that speaks
        against names.
        """
        has_shape = _share_true(map(_has_form_of_name, self.names)) >= 1 / 2
        return has_shape and not (self.has_other_topic or self.has_common_words)

    @property
    def looks_like_names(self) -> bool:
        """Whether it passes the stricter test, for a column whose heading and addresses are no help."""
        return self.is_varied and self.common_share <= 1 / 4


def find_name_columns(columns: Sequence[TextColumn], email_index: int | None) -> dict[int, str]:
    """Returns "person", "first-name" or "last-name" for the index of each column that holds names.

    The result is empty unless the evidence is clear.
    """
    if parts := _find_headed_parts(columns):
        return parts
    candidates = [column for column in columns if column.may_be_names]
    candidates = _drop_relatives(candidates, email_index)
    best = _pick_best(candidates) if candidates else None
    name_columns = _list_name_parts(best, candidates) if best else []
    if not name_columns or not any(
        _is_evident(column, name_columns, candidates, email_index) for column in name_columns
    ):
        return {}
    meanings = ("person",) if len(name_columns) == 1 else ("first-name", "last-name")
    return {column.index: meaning for column, meaning in zip(name_columns, meanings, strict=True)}


def _find_headed_parts(columns: Sequence[TextColumn]) -> dict[int, str]:
    """Finds first and last names by headings such as “Vorname” and “Nachname”, in any order."""
    headed = [column for column in columns if column.has_name_heading]
    firsts = [column for column in headed if column.heading_words & vocabulary.FIRST_NAME_HEADINGS]
    lasts = [column for column in headed if column.heading_words & vocabulary.LAST_NAME_HEADINGS]
    bare = [
        candidate
        for candidate in headed
        if candidate.heading_words & vocabulary.BARE_NAME_HEADINGS and candidate not in firsts + lasts
    ]
    firsts, lasts = firsts or bare, lasts or bare
    if len(firsts) != 1 or not lasts or firsts[0] in lasts or _overlap(firsts[0], lasts[0]):
        return {}
    return {firsts[0].index: "first-name"} | {column.index: "last-name" for column in lasts}


def _drop_relatives(columns: list[TextColumn], email_index: int | None) -> list[TextColumn]:
    """Removes columns such as “Teacher”, which name somebody other than the member.

    Such a column stays if it is the only candidate and the addresses to its right spell its names.
    """
    if len(columns) == 1 and columns[0].is_spelt_by_emails and columns[0].index < (email_index or 0):
        return columns
    return [column for column in columns if not column.has_relative_heading]


def _pick_best(columns: Sequence[TextColumn]) -> TextColumn | None:
    """Returns the column with the most evidence, or None if a rival column has different full names."""

    def score(column: TextColumn) -> int:
        leads_with_full_names = column is columns[0] and column.has_full_names and column.is_varied
        return 2 * column.has_name_heading + column.is_spelt_by_emails + leads_with_full_names

    top_score = max(map(score, columns))
    best = [column for column in columns if score(column) == top_score]
    with_full_names = [column for column in best if column.has_full_names and _overlap(best[0], column)]
    # In a tie the first column wins, unless another one repeats its names in full.
    winner = with_full_names[0] if with_full_names else best[0]
    has_direct_evidence = winner.has_name_heading or winner.is_spelt_by_emails
    rivals = (rival for rival in (best if has_direct_evidence else columns) if rival.looks_like_names)
    others = (rival for rival in rivals if rival.has_full_names and not _overlap(winner, rival))
    return winner if all(_is_surname(rival, winner) for rival in others) else None


def _is_surname(column: TextColumn, first: TextColumn) -> bool:
    """Whether `column` holds surnames such as “Gómez Ruiz”, directly after first names that the addresses
    spell.
    """
    return column.index == first.index + 1 and first.is_spelt_by_emails and not first.has_full_names


def _list_name_parts(best: TextColumn, columns: Sequence[TextColumn]) -> list[TextColumn]:
    """Returns `best`, with its neighbour if that holds the rest of each name, from left to right.

    The result is empty if it is unclear which columns belong together.
    """
    neighbours = [column for column in columns if abs(column.index - best.index) == 1]
    for first in (column for column in neighbours if column.index < best.index):
        if _emails_join_columns(first, best):
            return [first, best]
        if best.has_full_names and _may_be_first_name(first, best):
            return []
    if best.has_full_names or not neighbours:
        return [best]
    # `best` holds single words, so a neighbour may hold the other half of the names.
    neighbour = max(neighbours, key=lambda column: column.spelt_share)
    is_tied = len(neighbours) > len({column.spelt_share for column in neighbours})
    skips_a_part = not neighbour.is_spelt_by_emails and any(
        candidate.is_spelt_by_emails for candidate in columns if candidate is not best
    )
    if is_tied or skips_a_part or _overlap(best, neighbour):
        return []
    is_likely = neighbour.looks_like_names and not (best.has_name_heading or neighbour.is_east_asian)
    if not (neighbour.is_spelt_by_emails or is_likely) or (
        neighbour.index < best.index and neighbour.has_full_names
    ):
        return []
    return sorted((best, neighbour), key=lambda column: column.index)


def _emails_join_columns(first: TextColumn, last: TextColumn) -> bool:
    """Whether the addresses join both columns, as lgomez@ joins “Lucía” and “Gómez Ruiz”."""

    def joins(address: str, first_name: str, last_name: str) -> bool:
        beginning = fold_text(first_name[0] + last_name.partition(" ")[0])
        return fold_text(address).replace(".", "").startswith(beginning)

    pairs = zip(first.rows, last.rows, strict=False)
    return _share_true(joins(address, left, right) for (left, address), (right, _) in pairs) >= 1 / 2


def _may_be_first_name(column: TextColumn, last: TextColumn) -> bool:
    """Whether `column` could hold the first names that belong to the names in `last`."""
    is_apart = column.has_full_names or last.has_name_heading or _overlap(column, last)
    return column.looks_like_names and not is_apart


def _is_evident(
    column: TextColumn,
    name_columns: Sequence[TextColumn],
    columns: Sequence[TextColumn],
    email_index: int | None,
) -> bool:
    """Whether there is enough evidence that `column` holds names.

    `name_columns` are the one or two columns that would make up the name, and `columns` are all candidates.
    """
    if column.is_spelt_by_emails:
        return column.is_varied or column.has_name_heading or column.spelt_share == 1
    if column.has_name_heading:
        return column.has_full_names or (column.looks_like_names and not column.is_contradicted)
    if column is not columns[0] or not column.looks_like_names:
        return False
    return _count_hints(column, email_index, is_split=len(name_columns) > 1) >= (3 if column.heading else 2)


def _count_hints(column: TextColumn, email_index: int | None, *, is_split: bool = False) -> int:
    """Counts the weak hints, from 0 to 3.

    They are: complete names, a position before the addresses, and addresses that do not contradict the names.
    `is_split` says that the names are spread over two columns, which counts as complete.
    """
    is_whole = is_split or column.has_full_names or column.is_east_asian
    is_leading = email_index is None or column.index < email_index
    return is_whole + is_leading + (not column.is_contradicted)


def is_unlikely_name_column(column: TextColumn, email_index: int | None) -> bool:
    """Whether the only text column next to the addresses holds something else, such as groups or statuses."""
    entries = replace(column, rows=[(cell, address) for cell, address in column.rows if address])
    if email_index is None or not entries.rows:
        return False
    has_hints = column.index < email_index or _count_hints(entries, email_index) >= 2
    return not (entries.is_spelt_by_emails or (has_hints and entries.common_share < 1 / 2))


def looks_like_header_row(first: Sequence[str], other_rows: Sequence[Sequence[str]]) -> bool:
    """Whether the `first` row is like “Member, Voice”, or has plain words above full names or numbers."""
    texts = [cell for cell in first if _list_words(cell)]
    if len(texts) < 2:
        return False
    if _is_name_heading(texts[0]):  # further right, “Member” may be a status
        return True
    if len(texts[0].split()) > 1:
        return False
    if any(fold_text(text) in vocabulary.TOPIC_HEADINGS for text in texts):
        return True
    has_values = any(_NOT_IN_NAMES.search(cell) or _is_common(cell) for cell in first)
    has_addresses = any("@" in cell for cells in other_rows for cell in cells)
    # For each text of the first row, the non-empty cells below it.
    cells_below = [
        [cells[index] for cells in other_rows if any(cells[index : index + 1])]
        for index in map(first.index, texts)
    ]
    has_full_names = _share_true(len(cell.split()) > 1 for cell in cells_below[0]) == 1
    has_numbers = any(_share_true(not _list_words(cell) for cell in cells) == 1 for cells in cells_below)
    return (has_full_names or has_numbers) and not (has_values or has_addresses)


def read_name_part_heading(heading: str) -> str:
    """Returns "first-name" or "last-name" for a heading such as “Vorname” or “Cognome”, otherwise ""."""
    if fold_text(heading) in vocabulary.FIRST_NAME_HEADINGS:
        return "first-name"
    return "last-name" if fold_text(heading) in vocabulary.LAST_NAME_HEADINGS - _AMBIGUOUS_HEADINGS else ""


def repeats_name(cell: str, parts: str) -> bool:
    """Whether a cell repeats the name in `parts`.

    For “Ana Reyes”, the cell “Reyes, Dr Ana” does, but “Ana Reyes Consulting” does not.
    """
    words = set(_list_words(cell))
    wanted = set(_list_words(parts))
    is_unspaced = "".join(cell.split()) in ("".join(parts.split()), "".join(reversed(parts.split())))
    return is_unspaced or (wanted <= words and vocabulary.ORGANISATION_WORDS.isdisjoint(words - wanted))


def _is_name_heading(heading: str) -> bool:
    """Whether a heading is one such as “Member” or “Your name”, but not “Horse's name”."""
    words = set(_list_words(heading)) - vocabulary.FILLER_WORDS
    if words & vocabulary.MEMBER_HEADINGS:
        words -= vocabulary.GROUP_HEADINGS
    return bool(words) and all(_is_known_word(word, _NAME_HEADINGS) for word in words)


def _is_common(cell: str) -> bool:
    """Whether a cell is like “Life Member” or “Bass”, but not “Tom Bass”."""
    name = _read_name(cell)
    words = set(_list_words(name))
    return _has_non_name_word(name) or (bool(words) and words <= vocabulary.NAME_LIKE_WORDS)


def _has_non_name_word(text: str) -> bool:
    return any(_is_known_word(word, _NON_NAME_WORDS) for word in _list_words(text))


def _read_name(cell: str) -> str:
    """Returns a cell without its email address, remarks in brackets and line number."""
    return _ASIDE.sub("", split_name_and_email(cell)[0]).strip()


def _overlap(column: TextColumn, other: TextColumn) -> bool:
    """Whether one column repeats the words of the other, as a full name repeats the first name."""
    pairs = zip(column.names, other.names, strict=False)
    sets = ((set(_list_words(left)), set(_list_words(right))) for left, right in pairs)
    return _share_true(left <= right or right <= left for left, right in sets) > 1 / 2


def _has_form_of_name(text: str) -> bool:
    words = text.split()
    is_sentence = len(words) > 1 and text[0].isupper() and words[-1].islower()
    is_letter = len(text) == 1 and text.isascii()
    return 0 < len(words) <= _MAX_NAME_WORDS and not (is_sentence or is_letter or _NOT_IN_NAMES.search(text))


def _email_spells_name(address: str, cell: str) -> bool:
    """Whether an address is made from a name, as ana@, areyes@ and ar@ are from “Ana Reyes”."""
    pieces = _list_words(address.partition("@")[0])
    letters = "".join(pieces)
    words = _list_words(_read_name(cell))
    name_words = [word for word in words if len(word) > 1 and not _is_known_word(word, _NON_NAME_WORDS)]
    initials = "".join(word[0] for word in words)
    has_initials = fold_text(address.partition("@")[0]) in (initials, initials[:1]) and name_words == words
    has_word = any(word in pieces or (len(word) > 3 and word in letters) for word in name_words)
    has_beginning = len(letters) > 2 and any(
        word.startswith(letters) or (len(word) > 2 and letters.startswith(word)) for word in name_words
    )
    return has_word or has_beginning or (has_initials and bool(words))


def _is_personal(address: str) -> bool:
    """Whether an address is like ana@ or ana.reyes@, and not like a@, m17@ or treasurer@."""
    local = address.partition("@")[0]
    return len(local) > 1 and not any(map(str.isdigit, local)) and not _has_non_name_word(local)


def _list_words(text: str) -> list[str]:
    return _WORD.findall(fold_text(text))


def _is_known_word(word: str, known: frozenset[str]) -> bool:
    """Whether the word or its singular is in `known`."""
    return word in known or word.removesuffix("s") in known


def _share_true(flags: Iterable[bool]) -> float:
    """Returns the fraction of values that are true; 0 if there are no values."""
    values = list(flags)
    return sum(values) / len(values) if values else 0
