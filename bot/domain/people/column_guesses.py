"""Works out the meaning of each column of an imported list of organisations or people.

A meaning is the field that a column holds, or "" if it is not imported. "name" is the organisation's name,
"class" its category, and "person" a person's full name. `heading_meanings` maps each known heading,
normalised by `fold_heading`, to its meaning. A `Row` is (line number, cells).

`_propose_columns` keeps two lists with one item per column: `answers` has the meanings that the user chose,
and `guesses` is refined in place by one helper after another. `find_columns` then applies the form's menus,
in which the user picks a column for each field.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import islice

from bot.domain import tables
from bot.domain.people.list_choices import LEFT_OUT, build_choice_name
from bot.domain.people.list_lines import MAX_CELL_LENGTH, ListContext, find_kind, fold_role, read_cell
from bot.domain.people.list_names import (
    TextColumn,
    find_name_columns,
    is_unlikely_name_column,
    read_name_part_heading,
    repeats_name,
)
from bot.domain.people.mail import parse_email_address, split_name_and_email
from bot.domain.people.organisation_columns import (
    EMPLOYER,
    NAME_PARTS,
    ORGANISATION_COLUMNS,
    Column,
    Table,
    build_field_choice_name,
    fold_heading,
    format_column_numbers,
    list_meanings,
)

_ORGANISATION_PREFIX = "organi"
"""How the word “organisation” begins in each language."""
_SAMPLE_ROWS = 50
"""How many rows are examined to guess what a column contains."""
_RANKS = ("delegate", "alternate")
_NON_NAME_ATTRIBUTES = frozenset({"acronym", "code", "funder", "id", "role", "url"})
"""Attributes which show that a tagged column holds no names, as in “#org+acronym”."""


def has_letters(cell: str) -> bool:
    return any(map(str.isalpha, cell))


def find_columns(
    table: Table, heading_meanings: Mapping[str, str], context: ListContext
) -> tuple[Column, ...]:
    """Returns all columns up to the last heading, with their meanings.

    A menu that the user has changed overrides the headings.
    """
    columns = _propose_columns(table, heading_meanings, context)
    answers = _read_menus(table, context)
    changed = {
        field: value for field, value in answers.items() if value != format_column_numbers(columns, field)
    }
    field_by_number = {number: field for field, value in changed.items() for number in value.split("+")}
    field_by_number.pop(LEFT_OUT, None)
    overridden_fields = set(changed)
    if "person" in field_by_number.values():
        overridden_fields |= {"first-name", "last-name"}
    elif {"first-name", "last-name"} <= set(field_by_number.values()):
        overridden_fields.add("person")

    def apply_menus(column: Column) -> Column:
        field = field_by_number.get(str(column.number), "")
        if field or column.meaning in overridden_fields:
            return replace(column, meaning=field, is_chosen=True, is_inferred=False)
        return column

    return tuple(map(apply_menus, columns))


def _read_menus(table: Table, context: ListContext) -> dict[str, str]:
    """Returns the value of each menu that the user has answered, by field.

    If the same column was picked for names and for email addresses, it is read as names.
    """
    layout = table.layout
    choice_names = {
        meaning: build_field_choice_name(layout, meaning)
        for meaning in list_meanings(is_of_people=context.is_of_people)
    }
    answers = {
        field: context.choices[name] for field, name in choice_names.items() if name in context.choices
    }
    if "mail" in answers and answers["mail"] in (answers.get("person"), answers.get("delegate")):
        answers["mail"] = LEFT_OUT
    return answers


def _propose_columns(
    table: Table, heading_meanings: Mapping[str, str], context: ListContext
) -> tuple[Column, ...]:
    """Returns the columns with the meanings that follow from headings, content and choices by column."""
    choices, is_of_people = context.choices, context.is_of_people
    columns = list(_list_columns(table))
    allowed = list_meanings(is_of_people=is_of_people)
    answers = [next(filter(None, map(choices.get, column.list_choice_names())), "") for column in columns]
    answers = [answer if answer in (*allowed, LEFT_OUT) else "" for answer in answers]
    guesses = _guess_from_headings(columns, table, heading_meanings)
    guesses = [answer or guess for answer, guess in zip(answers, guesses, strict=True)]
    if context.infers_names:
        _infer_other_name_part(guesses, columns, answers)
    _resolve_repeated_names(guesses, columns, answers, table)
    _resolve_name_columns(guesses, columns, answers, is_of_people=is_of_people)
    _drop_empty_names(guesses, columns)
    email_index = _infer_email_column(guesses, answers, table)
    has_names = not {"name", *NAME_PARTS}.isdisjoint(guesses)
    if email_index is not None and not has_names and has_named_addresses(table, email_index):
        guesses[email_index] = "person"
    elif email_index is not None:
        guesses = ["" if guess == "mail" else guess for guess in guesses]
        guesses[email_index] = "mail"
        columns[email_index] = replace(columns[email_index], is_inferred=bool(table.header))
    if not table.header and {"name", *NAME_PARTS}.isdisjoint(guesses):
        _guess_without_headings(guesses, table, context)
    if context.infers_names and {"name", *NAME_PARTS}.isdisjoint(guesses):
        _infer_names(guesses, columns, table, context)
    # A guess gives way to a column that was chosen for the same field. A repeated guess is dropped, except
    # for surnames and for `ORGANISATION_COLUMNS`, whose repetition is reported later.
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
    """Returns the columns with their headings and samples, but without meanings."""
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
        filled = (
            index
            for index, cell in enumerate(cells[: len(headings)])
            if index not in samples and cell.strip()
        )
        samples |= {index: tables.clean_cell(cells[index]) for index in filled}
    return (Column(index + 1, heading, samples.get(index, "")) for index, heading in enumerate(headings))


def _guess_from_headings(
    columns: Sequence[Column], table: Table, heading_meanings: Mapping[str, str]
) -> list[str]:
    """Returns the meaning that each column's heading or tag suggests, or "".

    If several headings mean the class, such as “Category” and “Type”, only one is taken. The French “Adresse”
    is a street address if no cell has an @.
    """
    names = [fold_heading(column.heading) for column in columns]
    class_heading = next(
        (word for word, column in heading_meanings.items() if column == "class" and word in names), ""
    )
    guesses = []
    for index, name in enumerate(names):
        guess = heading_meanings.get(name, "")
        is_street = guess == "mail" and "mail" not in name and _lacks_addresses(table.body, index)
        guesses.append("" if is_street or (guess == "class" and name != class_heading) else guess)
    for index, tag in enumerate(table.tags[: len(guesses)]):
        if not guesses[index] and (guess := _read_tag(tag)) not in guesses:
            guesses[index] = guess
    return guesses


def _read_tag(tag: str) -> str:
    """Returns the meaning of a tag such as “#contact+email”, or "" if it has none."""
    subject, *attributes = "".join(tag.split()).split("+")
    if not _NON_NAME_ATTRIBUTES.isdisjoint(attributes):
        return ""
    if subject == "#org":
        return "class" if "type" in attributes else EMPLOYER
    if subject == "#contact" and "email" in attributes:
        return "mail"
    return "person" if subject == "#contact" and "name" in attributes else ""


def _infer_other_name_part(guesses: list[str], columns: list[Column], answers: Sequence[str]) -> None:
    """Recognises “Vorname” next to “Name”, which then has only the last name."""
    if "name" not in guesses or any(answers) or not set(NAME_PARTS).isdisjoint(guesses):
        return
    for index, column in enumerate(columns):
        if not guesses[index] and (part := read_name_part_heading(column.heading)):
            guesses[index] = part
            columns[index] = replace(column, is_inferred=True)


def _resolve_repeated_names(
    guesses: list[str], columns: Sequence[Column], answers: Sequence[str], table: Table
) -> None:
    """Recognises a column “Name” that repeats the person's name, as in exported contacts."""
    parts = [index for index, guess in enumerate(guesses) if guess in NAME_PARTS]
    has_whole_name = "person" in guesses or {"first-name", "last-name"} <= set(guesses)
    rows = table.body[:_SAMPLE_ROWS]
    names = [_read_cells(row, *parts) for row in rows]
    for index, column in enumerate(columns):
        if guesses[index] != "name" or answers[index] or _ORGANISATION_PREFIX in fold_heading(column.heading):
            continue
        pairs = zip((_read_cells(row, index) for row in rows), names, strict=True)
        if _is_at_least_half([repeats_name(cell, name) for cell, name in pairs if cell and name]):
            guesses[index] = "" if has_whole_name else "person"


def _read_cells(row: tables.Row, *indexes: int) -> str:
    """Returns the joined text of a row's cells at these indexes, cut to the maximum length of a cell."""
    _, cells = row
    return " ".join(read_cell(cells[index]) for index in indexes if index < len(cells)).strip()[
        :MAX_CELL_LENGTH
    ]


def _resolve_name_columns(
    guesses: list[str], columns: Sequence[Column], answers: Sequence[str], *, is_of_people: bool
) -> None:
    """Decides whether “Name” is an organisation or a person, and whether the list is one of people."""
    name_indexes = [index for index, guess in enumerate(guesses) if guess == "name"]
    organisation_indexes = [
        index
        for index in name_indexes
        if answers[index] or _ORGANISATION_PREFIX in fold_heading(columns[index].heading)
    ]
    ambiguous_indexes = [index for index in name_indexes if index not in organisation_indexes]
    has_delegate_columns = not is_of_people and any(rank in guesses for rank in _RANKS)
    if EMPLOYER in guesses and not organisation_indexes and not (ambiguous_indexes and has_delegate_columns):
        organisation_indexes = [guesses.index(EMPLOYER)]
        guesses[organisation_indexes[0]] = "name"
    missing_parts = [part for part in ("first-name", "last-name") if part not in guesses]
    has_person = "person" in guesses or not missing_parts
    is_half_a_name = len(missing_parts) == 1 and not has_person
    has_only_roles = "role" in guesses and "class" not in guesses and not has_person
    if (
        organisation_indexes
        or is_of_people
        or ((is_half_a_name or has_only_roles) and not has_delegate_columns)
    ):
        for index in ambiguous_indexes:
            # Here “Name” is not the organisation: it is redundant, the missing part of a name, or the whole
            # name.
            guesses[index] = "" if has_person else missing_parts[0] if is_half_a_name else "person"
    unwanted: tuple[str, ...] = ("first-name", "last-name") if "person" in guesses else ()
    lists_people = any(
        part in answers or (part in guesses and not has_delegate_columns) for part in NAME_PARTS
    )
    lists_organisations = not is_of_people and ("name" in guesses or has_delegate_columns)
    if lists_organisations and not lists_people:
        unwanted = (*NAME_PARTS, "group", "role")
    guesses[:] = ["" if guess in unwanted else guess for guess in guesses]


def fits_column(meaning: str, cell: str, context: ListContext) -> bool:
    """Whether a cell holds what its column needs. Columns for names take any text."""
    match meaning:
        case "mail":
            return bool(split_name_and_email(cell)[1])
        case "class":
            return find_kind(context.kinds, cell) is not None
        case "role":
            return fold_role(cell) in context.roles
        case _:
            return True


def _drop_empty_names(guesses: list[str], columns: Sequence[Column]) -> None:
    """Drops empty name columns if an unknown column may hold the names, such as “Your name” next to
    “Name”.
    """
    if any(has_letters(column.sample) for index, column in enumerate(columns) if not guesses[index]):
        for index, column in enumerate(columns):
            if not column.sample and guesses[index] in ("name", *NAME_PARTS):
                guesses[index] = ""


def _list_cells(table: Table, index: int) -> Iterator[str]:
    return filter(None, (read_cell(cells[index]) for _, cells in table.body if index < len(cells)))


def _infer_email_column(guesses: Sequence[str], answers: Sequence[str], table: Table) -> int | None:
    """Returns the index of the unknown column with the most email addresses, the leftmost in a tie.

    Returns None if there is none, or if a heading, a choice or a column of names already provides the
    addresses. A heading is ignored if its cells have text but no address: Microsoft Forms writes “anonymous”
    under “Email”.
    """
    name_indexes = (index for index, guess in enumerate(guesses) if guess in ("person", "delegate"))
    if any(has_named_addresses(table, index) for index in name_indexes):
        return None
    for index in (index for index, guess in enumerate(guesses) if guess == "mail"):
        has_other_words = any(_list_cells(table, index)) and _lacks_addresses(table.body, index)
        if answers[index] or not has_other_words:
            return None
    counts = Counter(
        index
        for _, cells in table.body
        for index, cell in enumerate(cells[: len(guesses)])
        if "@" in cell and not guesses[index] and parse_email_address(cell)
    )
    return max(sorted(counts), key=counts.__getitem__, default=None)


def has_named_addresses(table: Table, index: int) -> bool:
    """Whether at least half of a column's cells are like “Ana Reyes <ana@example.org>”."""
    cells = islice(_list_cells(table, index), _SAMPLE_ROWS)
    return _is_at_least_half(
        [cell.endswith((">", ")")) and all(split_name_and_email(cell)) for cell in cells]
    )


def _guess_without_headings(guesses: list[str], table: Table, context: ListContext) -> None:
    """Guesses the columns of a list without headings, if only one of them can hold the names.

    Files that were written for version 0.2.0 need this.
    """
    texts: dict[int, list[str]] = {}
    for index, guess in enumerate(guesses):
        cells = [] if guess else list(islice(_list_cells(table, index), _SAMPLE_ROWS))
        if not context.is_of_people and _is_at_least_half(
            [fits_column("class", cell, context) for cell in cells]
        ):
            guesses[index] = "" if "class" in guesses else "class"
        elif _is_at_least_half([has_letters(cell) for cell in cells]):
            texts[index] = cells
    if len(texts) != 1:
        return
    index, cells = texts.popitem()
    has_addresses = "mail" in guesses or "@" in cells[0]
    may_be_groups = has_addresses and 2 * len(set(cells)) <= len(cells)
    is_person = context.is_of_people or (has_addresses and "class" not in guesses)
    is_doubted = context.infers_names and is_unlikely_name_column(
        _sample_column(index, "", guesses, table), _find_email_index(guesses)
    )
    if not (may_be_groups or is_doubted):
        guesses[index] = "person" if is_person else "name"


def _infer_names(guesses: list[str], columns: list[Column], table: Table, context: ListContext) -> None:
    """Marks the unknown columns that clearly hold names. Scripts written for version 0.2.0 need this."""
    unread = (index for index, column in enumerate(columns) if not guesses[index] and column.sample)
    text_columns = [_sample_column(index, columns[index].heading, guesses, table) for index in unread]
    text_columns = [
        text_column
        for text_column in text_columns
        if _is_at_least_half([has_letters(cell) for cell, _ in text_column.rows])
    ]
    name_columns = find_name_columns(text_columns, _find_email_index(guesses))
    for index, meaning in name_columns.items():
        guesses[index] = meaning
        columns[index] = replace(columns[index], is_inferred=bool(table.header))
    if name_columns:
        _drop_unknown_roles(guesses, table, context)


def _drop_unknown_roles(guesses: list[str], table: Table, context: ListContext) -> None:
    """Drops a column “Role” that mostly has unknown words such as “Treasurer”.

    This keeps lists with inferred names compatible with version 0.2.0.
    """
    for index in (index for index, guess in enumerate(guesses) if guess == "role"):
        cells = islice(_list_cells(table, index), _SAMPLE_ROWS)
        corrected_cells = [context.choices.get(build_choice_name("role", cell), cell) for cell in cells]
        if not _is_at_least_half([fits_column("role", cell, context) for cell in corrected_cells]):
            guesses[index] = ""


def _find_email_index(guesses: Sequence[str]) -> int | None:
    return guesses.index("mail") if "mail" in guesses else None


def _sample_column(index: int, heading: str, guesses: Sequence[str], table: Table) -> TextColumn:
    """Returns the first non-empty cells of a column, each with the email address on its line."""
    email_index = guesses.index("mail") if "mail" in guesses else index
    filled = islice(
        (row for row in table.body if index < len(row[1]) and _read_cells(row, index)), _SAMPLE_ROWS
    )
    return TextColumn(
        index,
        heading,
        [(_read_cells(row, index), split_name_and_email(_read_cells(row, email_index))[1]) for row in filled],
    )


def _is_at_least_half(flags: Sequence[bool]) -> bool:
    return bool(flags) and 2 * flags.count(True) >= len(flags)


def _lacks_addresses(body: Iterable[tables.Row], index: int) -> bool:
    return not any("@" in cell for _, cells in body for cell in cells[index : index + 1])
