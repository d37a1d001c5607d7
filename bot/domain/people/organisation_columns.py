"""Finds the meaning of the columns of a list. `called` has their possible names, folded."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import islice

from bot.domain import tables
from bot.domain.people.list_choices import COLUMN, FIELD, LEFT_OUT, join_cells, name_choice
from bot.domain.people.list_lines import LONGEST_CELL, Words, find_kind, fold_role, read_cell
from bot.domain.people.list_names import Texts, are_no_names, find_names, read_part_heading, repeats_name
from bot.domain.people.mail import read_address, split_address
from bot.domain.refusal import phrase
from bot.domain.spelling import fold_text, quote_text
from bot.domain.tables import Problem

ORGANISATION_COLUMNS = ("name", "class", "parent", "votes", "delegate", "alternate", "mail", "language")
NAME_PARTS = ("first-name", "person", "last-name")
PERSON_COLUMNS = ("person", "first-name", "last-name", "mail", "language", "group", "role")
EMPLOYER = "employer"
"""Headings such as “Company”. They mean `name`, and a column “Name” next to them is a person."""
COLUMNS = (*dict.fromkeys((*ORGANISATION_COLUMNS, *PERSON_COLUMNS)), EMPLOYER)
"""The columns whose headings are translated."""

_ORGANISATION = "organi"
"""How the word begins in each language."""
_LOOKED_AT = 50
"""How many rows show what a column without a heading contains."""
_RANKS = ("delegate", "alternate")
_NO_NAME = frozenset({"acronym", "code", "funder", "id", "role", "url"})


@dataclass(frozen=True, slots=True)
class Column:
    number: int
    """counts from 1"""
    heading: str
    sample: str
    """its first cell that is not empty"""
    meaning: str = ""
    """empty if it is left out"""
    is_chosen: bool = False
    is_inferred: bool = False
    """True if it is read as the addresses or the names, although its heading is unknown"""

    @property
    def label(self) -> str:
        return self.heading or str(self.number)

    @property
    def choice(self) -> str:
        """The name of the choice of its meaning. Two columns may have one heading."""
        return name_choice(COLUMN, f"{self.number} {self.heading or self.sample}")

    def list_choices(self) -> tuple[str, ...]:
        """The same, and those that name it only by its number or heading."""
        return self.choice, name_choice(COLUMN, str(self.number)), name_choice(COLUMN, self.label)


@dataclass(frozen=True, slots=True)
class Table:
    above: Sequence[tables.Row]
    header: tables.Row | None
    tags: Sequence[str]
    body: Sequence[tables.Row]
    is_certain: bool = True
    """False if the headings are unknown words"""

    @property
    def first_line(self) -> int:
        return (self.header or self.body[0])[0]

    @property
    def layout(self) -> str:
        """The headings, or otherwise the first line with several cells."""
        full = (row for row in self.body if count_cells(row) > 1)
        _, cells = self.header or next(full, self.body[0])
        return join_cells(cells)


def count_cells(row: tables.Row) -> int:
    return sum(1 for cell in row[1] if read_cell(cell))


def name_field_choice(layout: str, meaning: str) -> str:
    """The name of a field's menu. Its answer no longer applies if somebody edits the headings."""
    return name_choice(FIELD, f"{meaning} {layout}")


def write_numbers(columns: Iterable[Column], meaning: str) -> str:
    """The value of a field's menu: "2", "2+3" for two surnames, or `LEFT_OUT`."""
    return "+".join(str(column.number) for column in columns if column.meaning == meaning) or LEFT_OUT


def list_meanings(*, is_of_people: bool) -> tuple[str, ...]:
    """What a column can mean in a community of people, or in one of organisations."""
    return PERSON_COLUMNS if is_of_people else tuple(dict.fromkeys((*ORGANISATION_COLUMNS, *PERSON_COLUMNS)))


def has_people(columns: Iterable[Column]) -> bool:
    """Whether the lines are people. Addresses alone are people too."""
    meanings = {column.meaning for column in columns}
    return not meanings.isdisjoint(NAME_PARTS) or ("mail" in meanings and "name" not in meanings)


def has_letters(cell: str) -> bool:
    return any(map(str.isalpha, cell))


def find_columns(table: Table, called: Mapping[str, str], words: Words) -> tuple[Column, ...]:
    """All columns up to the last heading, with their meanings. A changed menu wins over a heading."""
    columns = _propose_columns(table, called, words)
    answers = _read_menus(table, words)
    changed = {field: value for field, value in answers.items() if value != write_numbers(columns, field)}
    picked = {number: field for field, value in changed.items() for number in value.split("+")}
    picked.pop(LEFT_OUT, None)
    replaced = set(changed)
    if "person" in picked.values():
        replaced |= {"first-name", "last-name"}
    elif {"first-name", "last-name"} <= set(picked.values()):
        replaced.add("person")

    def apply_menus(column: Column) -> Column:
        field = picked.get(str(column.number), "")
        if field or column.meaning in replaced:
            return replace(column, meaning=field, is_chosen=True, is_inferred=False)
        return column

    return tuple(map(apply_menus, columns))


def _read_menus(table: Table, words: Words) -> dict[str, str]:
    """The value of each field's menu that has one. If names and addresses share a column, it is the names."""
    layout = table.layout
    names = {one: name_field_choice(layout, one) for one in list_meanings(is_of_people=words.is_of_people)}
    answers = {field: words.chosen[name] for field, name in names.items() if name in words.chosen}
    if "mail" in answers and answers["mail"] in (answers.get("person"), answers.get("delegate")):
        answers["mail"] = LEFT_OUT
    return answers


def _propose_columns(table: Table, called: Mapping[str, str], words: Words) -> tuple[Column, ...]:
    """The columns as their headings and the choices by column describe them."""
    chosen, is_of_people = words.chosen, words.is_of_people
    columns = list(_list_columns(table))
    allowed = list_meanings(is_of_people=is_of_people)
    answers = [next(filter(None, map(chosen.get, column.list_choices())), "") for column in columns]
    answers = [answer if answer in (*allowed, LEFT_OUT) else "" for answer in answers]
    guesses = _recognise(columns, table, called)
    guesses = [answer or guess for answer, guess in zip(answers, guesses, strict=True)]
    if words.infers_names:
        _infer_other_half(guesses, columns, answers)
    _settle_repeated_names(guesses, columns, answers, table)
    _settle_names(guesses, columns, answers, is_of_people=is_of_people)
    _drop_empty_names(guesses, columns)
    inferred = _find_addresses(guesses, answers, table)
    has_names = not {"name", *NAME_PARTS}.isdisjoint(guesses)
    if inferred is not None and not has_names and has_named_addresses(table, inferred):
        guesses[inferred] = "person"
    elif inferred is not None:
        guesses = ["" if guess == "mail" else guess for guess in guesses]
        guesses[inferred] = "mail"
        columns[inferred] = replace(columns[inferred], is_inferred=bool(table.header))
    if not table.header and {"name", *NAME_PARTS}.isdisjoint(guesses):
        _read_bare_list(guesses, table, words)
    if words.infers_names and {"name", *NAME_PARTS}.isdisjoint(guesses):
        _infer_names(guesses, columns, table, words)
    meanings: list[str] = []
    for answer, guess in zip(answers, guesses, strict=True):
        may_repeat = guess in ORGANISATION_COLUMNS or guess == "last-name"
        is_taken = guess in answers or (guess in meanings and not may_repeat)
        meanings.append(answer or ("" if is_taken else guess))
    return tuple(
        replace(column, meaning=meaning if meaning in allowed else "", is_chosen=bool(answer))
        for column, meaning, answer in zip(columns, meanings, answers, strict=True)
    )


def _list_columns(table: Table) -> Iterator[Column]:
    if table.header:
        headings = [tables.clean_cell(cell) for cell in table.header[1]]
        while headings and not headings[-1]:
            headings.pop()
    else:
        headings = [""] * max(len(cells) for _, cells in table.body)
    samples: dict[int, str] = {}
    for _, cells in table.body:
        if len(samples) == len(headings):
            break
        filled = (at for at, cell in enumerate(cells[: len(headings)]) if at not in samples and cell.strip())
        samples |= {at: tables.clean_cell(cells[at]) for at in filled}
    return (Column(at + 1, heading, samples.get(at, "")) for at, heading in enumerate(headings))


def _recognise(columns: Sequence[Column], table: Table, called: Mapping[str, str]) -> list[str]:
    """What each heading or tag says.

    Of “Category” and “Type”, one is the class. The French “Adresse” is a street if no cell has an @.
    """
    names = [fold_heading(column.heading) for column in columns]
    best = next((word for word, column in called.items() if column == "class" and word in names), "")
    guesses = []
    for at, name in enumerate(names):
        guess = called.get(name, "")
        is_street = guess == "mail" and "mail" not in name and _lacks_addresses(table.body, at)
        guesses.append("" if is_street or (guess == "class" and name != best) else guess)
    for at, tag in enumerate(table.tags[: len(guesses)]):
        if not guesses[at] and (guess := _read_tag(tag)) not in guesses:
            guesses[at] = guess
    return guesses


def _read_tag(tag: str) -> str:
    subject, *attributes = "".join(tag.split()).split("+")
    if not _NO_NAME.isdisjoint(attributes):
        return ""
    if subject == "#org":
        return "class" if "type" in attributes else EMPLOYER
    if subject == "#contact" and "email" in attributes:
        return "mail"
    return "person" if subject == "#contact" and "name" in attributes else ""


def _infer_other_half(guesses: list[str], columns: list[Column], answers: Sequence[str]) -> None:
    """Recognises “Vorname” next to “Name”, which then has only the last name."""
    if "name" not in guesses or any(answers) or not set(NAME_PARTS).isdisjoint(guesses):
        return
    for at, column in enumerate(columns):
        if not guesses[at] and (part := read_part_heading(column.heading)):
            guesses[at] = part
            columns[at] = replace(column, is_inferred=True)


def _settle_repeated_names(
    guesses: list[str], columns: Sequence[Column], answers: Sequence[str], table: Table
) -> None:
    """Recognises a column “Name” that repeats the person's name, as in exported contacts."""
    parts = [at for at, guess in enumerate(guesses) if guess in NAME_PARTS]
    has_whole_name = "person" in guesses or {"first-name", "last-name"} <= set(guesses)
    rows = table.body[:_LOOKED_AT]
    names = [_read_at(row, *parts) for row in rows]
    for at, column in enumerate(columns):
        if guesses[at] != "name" or answers[at] or _ORGANISATION in fold_heading(column.heading):
            continue
        pairs = zip((_read_at(row, at) for row in rows), names, strict=True)
        if _are_most([repeats_name(cell, name) for cell, name in pairs if cell and name]):
            guesses[at] = "" if has_whole_name else "person"


def _read_at(row: tables.Row, *places: int) -> str:
    """The text of a row in these columns, no longer than a cell may be."""
    _, cells = row
    return " ".join(read_cell(cells[at]) for at in places if at < len(cells)).strip()[:LONGEST_CELL]


def _settle_names(
    guesses: list[str], columns: Sequence[Column], answers: Sequence[str], *, is_of_people: bool
) -> None:
    """Decides whether “Name” is an organisation or a person, and whether the list is one of people."""
    named = [at for at, guess in enumerate(guesses) if guess == "name"]
    certain = [at for at in named if answers[at] or _ORGANISATION in fold_heading(columns[at].heading)]
    plain = [at for at in named if at not in certain]
    names_delegates = not is_of_people and any(rank in guesses for rank in _RANKS)
    if EMPLOYER in guesses and not certain and not (plain and names_delegates):
        certain = [guesses.index(EMPLOYER)]
        guesses[certain[0]] = "name"
    lacking = [part for part in ("first-name", "last-name") if part not in guesses]
    has_person = "person" in guesses or not lacking
    is_half_a_name = len(lacking) == 1 and not has_person
    has_only_roles = "role" in guesses and "class" not in guesses and not has_person
    if certain or is_of_people or ((is_half_a_name or has_only_roles) and not names_delegates):
        for at in plain:
            guesses[at] = "" if has_person else lacking[0] if is_half_a_name else "person"
    unwanted: tuple[str, ...] = ("first-name", "last-name") if "person" in guesses else ()
    names_people = any(part in answers or (part in guesses and not names_delegates) for part in NAME_PARTS)
    names_organisations = not is_of_people and ("name" in guesses or names_delegates)
    if names_organisations and not names_people:
        unwanted = (*NAME_PARTS, "group", "role")
    guesses[:] = ["" if guess in unwanted else guess for guess in guesses]


def fits_column(meaning: str, cell: str, words: Words) -> bool:
    """Whether a cell holds what its column needs. Columns for names take any text."""
    match meaning:
        case "mail":
            return bool(split_address(cell)[1])
        case "class":
            return find_kind(words.kinds, cell) is not None
        case "role":
            return fold_role(cell) in words.roles
        case _:
            return True


def _drop_empty_names(guesses: list[str], columns: Sequence[Column]) -> None:
    """Leaves out empty columns for names if an unknown one may hold them, as “Your name” next to “Name”."""
    if any(has_letters(column.sample) for at, column in enumerate(columns) if not guesses[at]):
        for at, column in enumerate(columns):
            if not column.sample and guesses[at] in ("name", *NAME_PARTS):
                guesses[at] = ""


def _list_cells(table: Table, at: int) -> Iterator[str]:
    return filter(None, (read_cell(cells[at]) for _, cells in table.body if at < len(cells)))


def _find_addresses(guesses: Sequence[str], answers: Sequence[str], table: Table) -> int | None:
    """The leftmost unknown column with the most addresses; None if a heading or a choice names one.

    A heading does not count above other words: Microsoft Forms writes “anonymous” under “Email”.
    """
    names = (at for at, guess in enumerate(guesses) if guess in ("person", "delegate"))
    if any(has_named_addresses(table, at) for at in names):
        return None
    for at in (at for at, guess in enumerate(guesses) if guess == "mail"):
        has_other_words = any(_list_cells(table, at)) and _lacks_addresses(table.body, at)
        if answers[at] or not has_other_words:
            return None
    counts = Counter(
        at
        for _, cells in table.body
        for at, cell in enumerate(cells[: len(guesses)])
        if "@" in cell and not guesses[at] and read_address(cell)
    )
    return max(sorted(counts), key=counts.__getitem__, default=None)


def has_named_addresses(table: Table, at: int) -> bool:
    """Whether a column has cells such as “Ana Reyes <ana@example.org>”."""
    cells = islice(_list_cells(table, at), _LOOKED_AT)
    return _are_most([cell.endswith((">", ")")) and all(split_address(cell)) for cell in cells])


def _read_bare_list(guesses: list[str], table: Table, words: Words) -> None:
    """Reads a list without headings, if only one column can hold the names. Files for 0.2.0 need this."""
    texts: dict[int, list[str]] = {}
    for at, guess in enumerate(guesses):
        cells = [] if guess else list(islice(_list_cells(table, at), _LOOKED_AT))
        if not words.is_of_people and _are_most([fits_column("class", cell, words) for cell in cells]):
            guesses[at] = "" if "class" in guesses else "class"
        elif _are_most([has_letters(cell) for cell in cells]):
            texts[at] = cells
    if len(texts) != 1:
        return
    at, cells = texts.popitem()
    has_addresses = "mail" in guesses or "@" in cells[0]
    may_be_groups = has_addresses and 2 * len(set(cells)) <= len(cells)
    is_person = words.is_of_people or (has_addresses and "class" not in guesses)
    is_doubted = words.infers_names and are_no_names(_read_texts(at, "", guesses, table), _find_mail(guesses))
    if not (may_be_groups or is_doubted):
        guesses[at] = "person" if is_person else "name"


def _infer_names(guesses: list[str], columns: list[Column], table: Table, words: Words) -> None:
    """Reads the names from the columns that evidently have them. Scripts for 0.2.0 need this."""
    unread = (at for at, column in enumerate(columns) if not guesses[at] and column.sample)
    texts = [_read_texts(at, columns[at].heading, guesses, table) for at in unread]
    texts = [one for one in texts if _are_most([has_letters(cell) for cell, _ in one.rows])]
    found = find_names(texts, _find_mail(guesses))
    for at, meaning in found.items():
        guesses[at] = meaning
        columns[at] = replace(columns[at], is_inferred=bool(table.header))
    if found:
        _drop_offices(guesses, table, words)


def _drop_offices(guesses: list[str], table: Table, words: Words) -> None:
    """Leaves out a column “Role” with words such as “Treasurer”, as 0.2.0 did next to inferred names."""
    for at in (at for at, guess in enumerate(guesses) if guess == "role"):
        cells = islice(_list_cells(table, at), _LOOKED_AT)
        meant = [words.chosen.get(name_choice("role", cell), cell) for cell in cells]
        if not _are_most([fits_column("role", cell, words) for cell in meant]):
            guesses[at] = ""


def _find_mail(guesses: Sequence[str]) -> int | None:
    return guesses.index("mail") if "mail" in guesses else None


def _read_texts(at: int, heading: str, guesses: Sequence[str], table: Table) -> Texts:
    """The first cells of a column, each with the address on its line."""
    mail_at = guesses.index("mail") if "mail" in guesses else at
    filled = islice((row for row in table.body if at < len(row[1]) and _read_at(row, at)), _LOOKED_AT)
    return Texts(
        at, heading, [(_read_at(row, at), split_address(_read_at(row, mail_at))[1]) for row in filled]
    )


def _are_most(truths: Sequence[bool]) -> bool:
    return bool(truths) and 2 * truths.count(True) >= len(truths)


def _lacks_addresses(body: Iterable[tables.Row], at: int) -> bool:
    return not any("@" in cell for _, cells in body for cell in cells[at : at + 1])


def check_columns(table: Table, columns: Sequence[Column]) -> Iterator[Problem]:
    """Finds two columns for one field."""
    meanings = [column.meaning for column in columns]
    for column in columns:
        word = quote_text(column.label)
        if column.meaning not in ("", "last-name") and meanings.count(column.meaning) > 1:
            what = phrase(
                "the {word} column and another column would both be imported as {column}",
                word=word,
                column=column.meaning,
            )
            yield Problem(table.first_line, what, phrase("keep only one of them"))


def fold_heading(cell: str) -> str:
    return fold_text(tables.clean_cell(cell).replace("_", " ").replace("'", "’"))
