"""Finds the columns that evidently have people's names, although no known heading says so.

The signs are a heading such as “Member”, addresses that spell the names, and the place at the beginning of
the list. A wrong name is worse than a refusal, so there is no answer if two columns have equal signs.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from bot.domain.people import list_vocabulary as vocabulary
from bot.domain.people.mail import split_address
from bot.domain.spelling import fold_text

_WORD = re.compile(r"[^\W\d_]+")
_ASIDE = re.compile(r"\([^()]*\)|^\d+[.)]\s")
"""A remark in brackets, or the number of a line."""
_NOT_IN_NAMES = re.compile(r"[\d@:;=#?!/|]")
_EAST_ASIAN = re.compile("[\u3040-\u30ff\u3400-\u9fff\uac00-\ud7a3]{2}")
"""In Japanese, Chinese and Korean, a full name needs no space."""
_AMBIGUOUS = frozenset({"family", "famille", "last"})
"""Alone, these headings may be about a household or a date."""
_MOST_WORDS = 7
_NAME_HEADINGS = vocabulary.PERSON_HEADINGS | vocabulary.FIRST_NAME_HEADINGS | vocabulary.LAST_NAME_HEADINGS
_NO_NAMES = vocabulary.COMMON_WORDS - vocabulary.ALSO_NAMES


@dataclass(frozen=True)
class Texts:
    """A column that has no meaning yet."""

    at: int
    heading: str
    rows: Sequence[tuple[str, str]]
    """each filled cell with the address on its line, which may be empty"""

    @cached_property
    def names(self) -> list[str]:
        """One for each address, because a person may have a line for each of their groups."""
        rows = dict.fromkeys((cell, address or line) for line, (cell, address) in enumerate(self.rows))
        return [_read_name(cell) for cell, _ in rows]

    @cached_property
    def title(self) -> set[str]:
        """The words of the heading, and their singulars."""
        return {form for word in _list_words(self.heading) for form in (word, word.removesuffix("s"))}

    @property
    def names_people(self) -> bool:
        return _heads_names(self.heading)

    @property
    def has_other_topic(self) -> bool:
        return not (self.names_people or self.title.isdisjoint(vocabulary.TOPIC_HEADINGS))

    @property
    def names_relatives(self) -> bool:
        return not self.title.isdisjoint(vocabulary.RELATIVES)

    @property
    def has_full_names(self) -> bool:
        return _measure(len(name.split()) > 1 for name in self.names) > 1 / 2

    @property
    def is_east_asian(self) -> bool:
        return any(map(_EAST_ASIAN.match, self.names))

    @property
    def is_varied(self) -> bool:
        return 2 * len(set(self.names)) > len(self.names)

    @cached_property
    def common_share(self) -> float:
        """The share of cells such as “Active” or “Bass” that their address does not spell."""
        return _measure(_is_common(cell) and not _spells(address, cell) for cell, address in self.rows)

    @property
    def is_common(self) -> bool:
        """Whether most cells are common words, and not only those that are also names."""
        return self.common_share > 1 / 2 and any(map(_has_other_word, self.names))

    @cached_property
    def spelt_share(self) -> float:
        return _measure(_spells(address, cell) for cell, address in self.rows if address)

    @property
    def is_spelt(self) -> bool:
        return self.spelt_share >= 1 / 2

    @property
    def is_contradicted(self) -> bool:
        """Whether most addresses look like names, and none is like its cell."""
        comparable = (fold_text(cell).isascii() and _is_personal(address) for cell, address in self.rows)
        return not self.spelt_share and _measure(comparable) > 1 / 2

    @property
    def may_be_names(self) -> bool:
        has_shape = _measure(map(_has_shape_of_name, self.names)) >= 1 / 2
        return has_shape and not (self.has_other_topic or self.is_common)

    @property
    def looks_like_names(self) -> bool:
        """The stricter test, for a column whose heading and addresses say nothing."""
        return self.is_varied and self.common_share <= 1 / 4


def find_names(columns: Sequence[Texts], addresses_at: int | None) -> dict[int, str]:
    """The meaning of each column that has names, by its place. It is empty unless the names are evident."""
    if parts := _find_headed_parts(columns):
        return parts
    possible = [column for column in columns if column.may_be_names]
    possible = _drop_relatives(possible, addresses_at)
    best = _pick_best(possible) if possible else None
    run = _list_name_parts(best, possible) if best else []
    if not run or not any(_is_evident(column, run, possible, addresses_at) for column in run):
        return {}
    meanings = ("person",) if len(run) == 1 else ("first-name", "last-name")
    return {column.at: meaning for column, meaning in zip(run, meanings, strict=True)}


def _find_headed_parts(columns: Sequence[Texts]) -> dict[int, str]:
    """The first and the last name under headings such as “Vorname” and “Nachname”, in any order."""
    headed = [column for column in columns if column.names_people]
    firsts = [column for column in headed if column.title & vocabulary.FIRST_NAME_HEADINGS]
    lasts = [column for column in headed if column.title & vocabulary.LAST_NAME_HEADINGS]
    bare = [one for one in headed if one.title & vocabulary.BARE_NAME_HEADINGS and one not in firsts + lasts]
    firsts, lasts = firsts or bare, lasts or bare
    if len(firsts) != 1 or not lasts or firsts[0] in lasts or _overlap(firsts[0], lasts[0]):
        return {}
    return {firsts[0].at: "first-name"} | {column.at: "last-name" for column in lasts}


def _drop_relatives(columns: list[Texts], addresses_at: int | None) -> list[Texts]:
    """A “Teacher” is somebody else, unless the list names nobody else and goes on with their addresses."""
    if len(columns) == 1 and columns[0].is_spelt and columns[0].at < (addresses_at or 0):
        return columns
    return [column for column in columns if not column.names_relatives]


def _pick_best(columns: Sequence[Texts]) -> Texts | None:
    """The column with the most signs. Of equal ones, the first wins only if none has other full names."""

    def count_signs(column: Texts) -> int:
        leads_with_full_names = column is columns[0] and column.has_full_names and column.is_varied
        return 2 * column.names_people + column.is_spelt + leads_with_full_names

    most = max(map(count_signs, columns))
    best = [column for column in columns if count_signs(column) == most]
    full = [column for column in best if column.has_full_names and _overlap(best[0], column)]
    chosen = full[0] if full else best[0]
    has_own_sign = chosen.names_people or chosen.is_spelt
    rivals = (one for one in (best if has_own_sign else columns) if one.looks_like_names)
    others = (one for one in rivals if one.has_full_names and not _overlap(chosen, one))
    return chosen if all(_is_surname(one, chosen) for one in others) else None


def _is_surname(column: Texts, first: Texts) -> bool:
    """Whether two words such as “Gómez Ruiz” follow a first name that the addresses spell."""
    return column.at == first.at + 1 and first.is_spelt and not first.has_full_names


def _list_name_parts(best: Texts, columns: Sequence[Texts]) -> list[Texts]:
    """The best column, and its neighbour if that has the rest of the names. Empty if that is unclear."""
    neighbours = [column for column in columns if abs(column.at - best.at) == 1]
    for first in (column for column in neighbours if column.at < best.at):
        if _gives_initials(first, best):
            return [first, best]
        if best.has_full_names and _may_be_first_name(first, best):
            return []
    if best.has_full_names or not neighbours:
        return [best]
    other = max(neighbours, key=lambda column: column.spelt_share)
    is_tied = len(neighbours) > len({column.spelt_share for column in neighbours})
    skips_a_part = not other.is_spelt and any(one.is_spelt for one in columns if one is not best)
    if is_tied or skips_a_part or _overlap(best, other):
        return []
    is_likely = other.looks_like_names and not (best.names_people or other.is_east_asian)
    if not (other.is_spelt or is_likely) or (other.at < best.at and other.has_full_names):
        return []
    return sorted((best, other), key=lambda column: column.at)


def _gives_initials(first: Texts, last: Texts) -> bool:
    """Whether the addresses join both columns, as lgomez@ joins “Lucía” and “Gómez Ruiz”."""

    def joins(address: str, first_name: str, last_name: str) -> bool:
        beginning = fold_text(first_name[0] + last_name.partition(" ")[0])
        return fold_text(address).replace(".", "").startswith(beginning)

    pairs = zip(first.rows, last.rows, strict=False)
    return _measure(joins(address, left, right) for (left, address), (right, _) in pairs) >= 1 / 2


def _may_be_first_name(column: Texts, last: Texts) -> bool:
    is_apart = column.has_full_names or last.names_people or _overlap(column, last)
    return column.looks_like_names and not is_apart


def _is_evident(
    column: Texts, run: Sequence[Texts], columns: Sequence[Texts], addresses_at: int | None
) -> bool:
    if column.is_spelt:
        return column.is_varied or column.names_people or column.spelt_share == 1
    if column.names_people:
        return column.has_full_names or (column.looks_like_names and not column.is_contradicted)
    if column is not columns[0] or not column.looks_like_names:
        return False
    return _count_hints(column, addresses_at, is_split=len(run) > 1) >= (3 if column.heading else 2)


def _count_hints(column: Texts, addresses_at: int | None, *, is_split: bool = False) -> int:
    """Counts the weak signs: whole names, a place before the addresses, and no addresses of other people."""
    is_whole = is_split or column.has_full_names or column.is_east_asian
    is_leading = addresses_at is None or column.at < addresses_at
    return is_whole + is_leading + (not column.is_contradicted)


def are_no_names(column: Texts, addresses_at: int | None) -> bool:
    """Whether the only text next to the addresses is something else, such as a group or a status."""
    entries = replace(column, rows=[(cell, address) for cell, address in column.rows if address])
    if addresses_at is None or not entries.rows:
        return False
    has_hints = column.at < addresses_at or _count_hints(entries, addresses_at) >= 2
    return not (entries.is_spelt or (has_hints and entries.common_share < 1 / 2))


def are_like_headings(first: Sequence[str], others: Sequence[Sequence[str]]) -> bool:
    """Whether a line is like “Member, Voice”, or has plain words above full names or numbers."""
    texts = [cell for cell in first if _list_words(cell)]
    if len(texts) < 2:
        return False
    if _heads_names(texts[0]):  # further right, “Member” may be a status
        return True
    if len(texts[0].split()) > 1:
        return False
    if any(fold_text(text) in vocabulary.TOPIC_HEADINGS for text in texts):
        return True
    has_values = any(_NOT_IN_NAMES.search(cell) or _is_common(cell) for cell in first)
    has_addresses = any("@" in cell for cells in others for cell in cells)
    below = [[cells[at] for cells in others if any(cells[at : at + 1])] for at in map(first.index, texts)]
    has_full_names = _measure(len(cell.split()) > 1 for cell in below[0]) == 1
    has_numbers = any(_measure(not _list_words(cell) for cell in cells) == 1 for cells in below)
    return (has_full_names or has_numbers) and not (has_values or has_addresses)


def read_part_heading(heading: str) -> str:
    """The meaning of a heading such as “Vorname” or “Cognome”; "" if it is no part of a name."""
    if fold_text(heading) in vocabulary.FIRST_NAME_HEADINGS:
        return "first-name"
    return "last-name" if fold_text(heading) in vocabulary.LAST_NAME_HEADINGS - _AMBIGUOUS else ""


def repeats_name(cell: str, parts: str) -> bool:
    """Whether a cell has these parts of a name, as “Reyes, Dr Ana” has, but not “Ana Reyes Consulting”."""
    words = set(_list_words(cell))
    wanted = set(_list_words(parts))
    is_unspaced = "".join(cell.split()) in ("".join(parts.split()), "".join(reversed(parts.split())))
    return is_unspaced or (wanted <= words and vocabulary.ORGANISATION_WORDS.isdisjoint(words - wanted))


def _heads_names(heading: str) -> bool:
    """Whether a heading is one such as “Member” or “Your name”, but not “Horse's name”."""
    words = set(_list_words(heading)) - vocabulary.FILLERS
    if words & vocabulary.MEMBER_HEADINGS:
        words -= vocabulary.GROUP_HEADINGS
    return bool(words) and all(_is_among(word, _NAME_HEADINGS) for word in words)


def _is_common(cell: str) -> bool:
    """Whether a cell is like “Life Member” or “Bass”, but not “Tom Bass”."""
    name = _read_name(cell)
    words = set(_list_words(name))
    return _has_other_word(name) or (bool(words) and words <= vocabulary.ALSO_NAMES)


def _has_other_word(text: str) -> bool:
    """Whether a text has a word that is nobody's name."""
    return any(_is_among(word, _NO_NAMES) for word in _list_words(text))


def _read_name(cell: str) -> str:
    return _ASIDE.sub("", split_address(cell)[0]).strip()


def _overlap(one: Texts, other: Texts) -> bool:
    """Whether one column repeats the words of the other, as a full name repeats the first name."""
    pairs = zip(one.names, other.names, strict=False)
    sets = ((set(_list_words(left)), set(_list_words(right))) for left, right in pairs)
    return _measure(left <= right or right <= left for left, right in sets) > 1 / 2


def _has_shape_of_name(text: str) -> bool:
    words = text.split()
    is_sentence = len(words) > 1 and text[0].isupper() and words[-1].islower()
    is_letter = len(text) == 1 and text.isascii()
    return 0 < len(words) <= _MOST_WORDS and not (is_sentence or is_letter or _NOT_IN_NAMES.search(text))


def _spells(address: str, cell: str) -> bool:
    """Whether an address is made from a name, as ana@, areyes@ and ar@ are from “Ana Reyes”."""
    pieces = _list_words(address.partition("@")[0])
    letters = "".join(pieces)
    words = _list_words(_read_name(cell))
    telling = [word for word in words if len(word) > 1 and not _is_among(word, _NO_NAMES)]
    initials = "".join(word[0] for word in words)
    has_initials = fold_text(address.partition("@")[0]) in (initials, initials[:1]) and telling == words
    has_word = any(word in pieces or (len(word) > 3 and word in letters) for word in telling)
    has_beginning = len(letters) > 2 and any(
        word.startswith(letters) or (len(word) > 2 and letters.startswith(word)) for word in telling
    )
    return has_word or has_beginning or (has_initials and bool(words))


def _is_personal(address: str) -> bool:
    """Whether an address is like ana@ or ana.reyes@, and not like a@, m17@ or treasurer@."""
    local = address.partition("@")[0]
    return len(local) > 1 and not any(map(str.isdigit, local)) and not _has_other_word(local)


def _list_words(text: str) -> list[str]:
    return _WORD.findall(fold_text(text))


def _is_among(word: str, known: frozenset[str]) -> bool:
    return word in known or word.removesuffix("s") in known


def _measure(truths: Iterable[bool]) -> float:
    """The share that is true; 0 of none."""
    listed = list(truths)
    return sum(listed) / len(listed) if listed else 0
