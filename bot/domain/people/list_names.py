"""Guesses which columns of an imported list hold people's names, when no known heading says so.

There are three kinds of evidence: a heading such as “Member”, full names at the start of the row, and email
addresses that *spell* the names. An address spells a name if it is made from it, as ana@ is from “Ana Reyes”.
A wrong name is worse than a refusal, so there is no answer if two columns have equal evidence. Two columns
are only joined if their headings say so, or if the addresses spell both.

The entry point is `find_name_columns`. It keeps the columns that may hold names (the candidates), looks for
two that belong together, and otherwise picks the best one and checks that its evidence is enough.
The other public functions answer single questions about a row, a heading or a cell.

Everywhere, `email_index` is the index of the column with the email addresses, or None if the list has none. A
share is a fraction from 0 to 1.
"""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import pairwise

from bot.domain.people import list_vocabulary as vocabulary
from bot.domain.people.mail import split_name_and_email
from bot.domain.spelling import fold_text

_WORD = re.compile(r"[^\W\d_]+")
"""A sequence of letters."""
_ASIDE = re.compile(r"\([^()]*\)|^\d+[.)]\s")
"""A remark in brackets, or a leading line number such as “12. ”."""
_NOT_IN_NAMES = re.compile(r"[\d@:;=#?!/|]")
_EAST_ASIAN = re.compile("[\u3040-\u30ff\u3400-\u9fff\uac00-\ud7a3]{2}")
"""In Japanese, Chinese and Korean, a full name needs no space."""
_AMBIGUOUS_HEADINGS = frozenset({"family", "famille", "last"})
"""Alone, these headings may be about a household or a date."""
_MAX_NAME_WORDS = 7
_NAME_HEADINGS = vocabulary.PERSON_HEADINGS | vocabulary.FIRST_NAME_HEADINGS | vocabulary.LAST_NAME_HEADINGS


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
        # Without an address, the line's index keeps equal cells apart.
        distinct = dict.fromkeys((cell, address or line) for line, (cell, address) in enumerate(self.rows))
        return [_read_name(cell) for cell, _ in distinct]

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
        return not self.has_name_heading and bool(self.heading_words & vocabulary.TOPIC_HEADINGS)

    @property
    def has_relative_heading(self) -> bool:
        """Whether the heading refers to somebody other than the member, such as “Parent”."""
        return not self.heading_words.isdisjoint(vocabulary.RELATIVE_HEADINGS)

    @property
    def has_full_names(self) -> bool:
        """Whether most names have more than one word."""
        return _share_true(len(name.split()) > 1 for name in self.names) > 1 / 2

    @property
    def has_complete_names(self) -> bool:
        return self.has_full_names or any(map(_EAST_ASIAN.match, self.names))

    @property
    def repeats_heading(self) -> bool:
        """Whether most cells contain a word of the heading, as “Life Member” does under “Member”."""
        repeats = (not self.heading_words.isdisjoint(_list_words(name)) for name in self.names)
        return _share_true(repeats) > 1 / 2

    @property
    def is_varied(self) -> bool:
        """Whether there are more than half as many distinct names as names."""
        return 2 * len(set(self.names)) > len(self.names)

    @cached_property
    def spelt_share(self) -> float:
        """The share of addresses that are made from the cell on their line."""
        return _share_true(_email_spells_name(address, cell) for cell, address in self.rows if address)

    @property
    def is_spelt_by_emails(self) -> bool:
        return self.spelt_share >= 1 / 2

    @property
    def is_contradicted(self) -> bool:
        """Whether most addresses look like personal names, but none of them spells its cell.

        Only cells in Latin letters can be compared with an address.
        """
        comparable = (fold_text(cell).isascii() and _is_personal(address) for cell, address in self.rows)
        return not self.spelt_share and _share_true(comparable) > 1 / 2

    @property
    def may_be_names(self) -> bool:
        """Whether the column is a candidate.

        At least half of its cells must have the form of a name, and its heading must not speak against it.
        """
        has_shape = _share_true(map(_has_form_of_name, self.names)) >= 1 / 2
        return has_shape and not (self.has_other_topic or self.repeats_heading)

    def precedes_emails(self, email_index: int | None) -> bool:
        return email_index is None or self.index < email_index


def find_name_columns(columns: Sequence[TextColumn], email_index: int | None) -> dict[int, str]:
    """Returns "person", "first-name" or "last-name" for the index of each column that holds names.

    The result is empty unless the evidence is clear.
    """
    if parts := _find_headed_parts(columns):
        return parts
    candidates = [column for column in columns if column.may_be_names]
    candidates = _drop_relatives(candidates, email_index)
    if not candidates:
        return {}
    if pairs := [pair for pair in pairwise(candidates) if _emails_join_columns(*pair)]:
        (first, last), *other_pairs = pairs
        return {} if other_pairs else {first.index: "first-name", last.index: "last-name"}
    best = _pick_best(candidates)
    if best is None or _may_be_half(best, candidates) or not _is_evident(best, candidates, email_index):
        return {}
    return {best.index: "person"}


def _find_headed_parts(columns: Sequence[TextColumn]) -> dict[int, str]:
    """Finds first and last names by headings such as “Vorname” and “Nachname”, in any order."""
    name_headed_columns = [column for column in columns if column.has_name_heading]
    first_name_columns = [
        column for column in name_headed_columns if column.heading_words & vocabulary.FIRST_NAME_HEADINGS
    ]
    last_name_columns = [
        column for column in name_headed_columns if column.heading_words & vocabulary.LAST_NAME_HEADINGS
    ]
    bare_name_columns = [
        candidate
        for candidate in name_headed_columns
        if candidate.heading_words & vocabulary.BARE_NAME_HEADINGS
        and candidate not in first_name_columns + last_name_columns
    ]
    # A bare “Name” holds the part that has no heading of its own.
    first_name_columns = first_name_columns or bare_name_columns
    last_name_columns = last_name_columns or bare_name_columns
    if (
        len(first_name_columns) != 1
        or not last_name_columns
        or first_name_columns[0] in last_name_columns
        or _overlap(first_name_columns[0], last_name_columns[0])
    ):
        return {}
    return {first_name_columns[0].index: "first-name"} | {
        column.index: "last-name" for column in last_name_columns
    }


def _drop_relatives(columns: list[TextColumn], email_index: int | None) -> list[TextColumn]:
    """Removes columns such as “Teacher”, which name somebody other than the member.

    Such a column stays if it is the only candidate and the addresses to its right spell its names.
    """
    if len(columns) == 1 and email_index is not None:
        only_column = columns[0]
        if only_column.is_spelt_by_emails and only_column.index < email_index:
            return columns
    return [column for column in columns if not column.has_relative_heading]


def _pick_best(columns: Sequence[TextColumn]) -> TextColumn | None:
    """Returns the candidate with the most evidence. `columns` are the candidates, from left to right.

    Returns None if a rival exists: another column that may equally hold the names, and has different ones.
    """

    def score(column: TextColumn) -> int:
        """Gives two points for the heading, and one for each other kind of evidence."""
        leads_with_full_names = column is columns[0] and column.has_full_names and column.is_varied
        heading_points = 2 if column.has_name_heading else 0
        return heading_points + int(column.is_spelt_by_emails) + int(leads_with_full_names)

    top_score = max(map(score, columns))
    top_columns = [column for column in columns if score(column) == top_score]
    # In a tie the first column wins, unless another one repeats its names in full.
    first = top_columns[0]
    with_full_names = [column for column in top_columns if column.has_full_names and _overlap(first, column)]
    winner = with_full_names[0] if with_full_names else first

    # If the winner has direct evidence, only columns with the same score can be rivals. Otherwise every
    # candidate can.
    has_direct_evidence = winner.has_name_heading or winner.is_spelt_by_emails
    possible_rivals = top_columns if has_direct_evidence else columns
    return None if any(_is_rival(column, winner) for column in possible_rivals) else winner


def _is_rival(column: TextColumn, winner: TextColumn) -> bool:
    """Whether `column` has full names that do not repeat the winner's names."""
    return column.is_varied and column.has_full_names and not _overlap(winner, column)


def _emails_join_columns(first: TextColumn, last: TextColumn) -> bool:
    """Whether the columns are neighbours, and at least half of the addresses spell both."""
    last_cells = {address: cell for cell, address in last.rows}
    are_spelt = (
        _email_spells_both(address, cell, last_cells.get(address, ""))
        for cell, address in first.rows
        if address
    )
    return last.index == first.index + 1 and _share_true(are_spelt) >= 1 / 2


def _email_spells_both(address: str, left: str, right: str) -> bool:
    """Whether an address is made from two cells.

    For “Lucía” and “Gómez Ruiz”, lucia.gomez@, gomez.lucia@ and lgomez@ are, but lucia@ is not.
    """
    left_words = _list_words(left)
    right_words = _list_words(right)
    if not (left_words and right_words and set(left_words).isdisjoint(right_words)):
        return False
    left_forms, right_forms = ({words[0], "".join(words)} for words in (left_words, right_words))
    spellings = {
        spelling
        for one in left_forms
        for other in right_forms
        for spelling in (one + other, other + one, one[0] + other)
    }
    return "".join(_list_words(address.partition("@")[0])) in spellings


def _may_be_half(best: TextColumn, columns: Sequence[TextColumn]) -> bool:
    """Whether a neighbour of `best` among the candidates may hold the rest of each name."""
    neighbours = [column for column in columns if abs(column.index - best.index) == 1]
    if not best.has_full_names:
        return bool(neighbours)
    # The supposed full names may be double surnames such as “Gómez Ruiz”, with first names on their left.
    return any(column.index < best.index and _may_be_first_name(column, best) for column in neighbours)


def _may_be_first_name(column: TextColumn, last: TextColumn) -> bool:
    """Whether `column` could hold the first names that belong to the surnames in `last`."""
    is_independent = column.has_full_names or last.has_name_heading or _overlap(column, last)
    return column.is_varied and not is_independent


def _is_evident(column: TextColumn, columns: Sequence[TextColumn], email_index: int | None) -> bool:
    """Whether there is enough evidence that `column` holds names. `columns` are all candidates."""
    if column.is_spelt_by_emails:
        return column.is_varied or column.has_name_heading or column.spelt_share == 1
    if not column.is_varied:
        return False
    is_leading = column.precedes_emails(email_index)
    if column.has_name_heading:
        return column.has_complete_names or (is_leading and not column.is_contradicted)
    if any(other.is_spelt_by_emails for other in columns) or (column.heading and column.is_contradicted):
        return False
    return column is columns[0] and is_leading and column.has_complete_names


def is_unlikely_name_column(column: TextColumn, email_index: int | None) -> bool:
    """Whether a list's only text column may hold something other than names, such as groups or statuses.

    It may not if the list has no addresses, if they spell the cells, or if they follow complete names.
    """
    with_addresses = replace(column, rows=[(cell, address) for cell, address in column.rows if address])
    if email_index is None or not with_addresses.rows or with_addresses.is_spelt_by_emails:
        return False
    return not (with_addresses.has_complete_names and column.precedes_emails(email_index))


def looks_like_header_row(first: Sequence[str], other_rows: Sequence[Sequence[str]]) -> bool:
    """Whether the `first` row of a list consists of headings.

    It does if it has words that are typical of headings, as “Member, Voice” has. It also does if it has plain
    words above a column of full names or of numbers, in a list without addresses.
    """
    texts = [cell for cell in first if _list_words(cell)]
    if len(texts) < 2:
        return False
    if _is_name_heading(texts[0]):  # further right, “Member” may be a status
        return True
    if len(texts[0].split()) > 1:  # it may be somebody's full name
        return False
    if any(fold_text(text) in vocabulary.TOPIC_HEADINGS for text in texts):
        return True
    has_addresses = any("@" in cell for cells in other_rows for cell in cells)
    # For each text of the first row, the non-empty cells below it.
    cells_below = [
        [cells[index] for cells in other_rows if index < len(cells) and cells[index]]
        for index in map(first.index, texts)
    ]
    # Digits, symbols and texts that recur below suggest that the first row is data.
    is_repeated = any(text in cells for text, cells in zip(texts, cells_below, strict=True))
    has_values = is_repeated or any(map(_NOT_IN_NAMES.search, first))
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
    # The parts may be joined without a space, in either order.
    unspaced_names = ("".join(parts.split()), "".join(reversed(parts.split())))
    if "".join(cell.split()) in unspaced_names:
        return True
    cell_words = set(_list_words(cell))
    name_words = set(_list_words(parts))
    return name_words <= cell_words and vocabulary.ORGANISATION_WORDS.isdisjoint(cell_words - name_words)


def _is_name_heading(heading: str) -> bool:
    """Whether a heading is one such as “Member” or “Your name”, but not “Horse's name”."""
    words = set(_list_words(heading)) - vocabulary.FILLER_WORDS
    if words & vocabulary.MEMBER_HEADINGS:  # “Team member” means names, but “Team name” does not
        words -= vocabulary.GROUP_HEADINGS
    return bool(words) and all(_is_known_word(word, _NAME_HEADINGS) for word in words)


def _read_name(cell: str) -> str:
    """Returns a cell without its email address, remarks in brackets and line number."""
    name, _ = split_name_and_email(cell)
    return _ASIDE.sub("", name).strip()


def _overlap(column: TextColumn, other: TextColumn) -> bool:
    """Whether one column repeats the words of the other, as a full name repeats the first name."""
    pairs = zip(column.names, other.names, strict=False)
    sets = ((set(_list_words(left)), set(_list_words(right))) for left, right in pairs)
    return _share_true(left <= right or right <= left for left, right in sets) > 1 / 2


def _has_form_of_name(text: str) -> bool:
    """Whether a text has the form of a name.

    It must have a few words, and must not be a sentence, a single letter, or text with digits or symbols.
    """
    words = text.split()
    is_sentence = len(words) > 1 and text[0].isupper() and words[-1].islower()
    is_letter = len(text) == 1 and text.isascii()
    return 0 < len(words) <= _MAX_NAME_WORDS and not (is_sentence or is_letter or _NOT_IN_NAMES.search(text))


def _email_spells_name(address: str, cell: str) -> bool:
    """Whether an address is made from a name, as ana@, areyes@ and ar@ are from “Ana Reyes”."""
    local_part, _, _ = address.partition("@")
    local_words = _list_words(local_part)
    local_letters = "".join(local_words)
    words = _list_words(_read_name(cell))
    name_words = [word for word in words if len(word) > 1]
    initials = "".join(word[0] for word in words)
    # ana.r@ or areyes@
    has_word = any(word in local_words or (len(word) > 3 and word in local_letters) for word in name_words)
    # rey@ or anar@
    has_beginning = len(local_letters) > 2 and any(
        word.startswith(local_letters) or (len(word) > 2 and local_letters.startswith(word))
        for word in name_words
    )
    # ar@ or a@
    has_initials = bool(words) and name_words == words and fold_text(local_part) in (initials, initials[:1])
    return has_word or has_beginning or has_initials


def _is_personal(address: str) -> bool:
    """Whether an address is like ana@ or ana.reyes@, and not like a@ or m17@."""
    local = address.partition("@")[0]
    return len(local) > 1 and not any(map(str.isdigit, local))


def _list_words(text: str) -> list[str]:
    return _WORD.findall(fold_text(text))


def _is_known_word(word: str, known: frozenset[str]) -> bool:
    """Whether the word or its singular is in `known`."""
    return word in known or word.removesuffix("s") in known


def _share_true(flags: Iterable[bool]) -> float:
    """Returns the fraction of values that are true; 0 if there are no values."""
    values = list(flags)
    return sum(values) / len(values) if values else 0
