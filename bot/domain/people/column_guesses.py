"""Works out the meaning of each column of an imported list of organisations or people.

A meaning is the field that a column holds, or "" if it is not imported:

- "name" is the organisation's name, and "class" its category (one of `context.kinds`). The heading “Name”
  starts with the meaning "name" too, but may turn out to be a person's name.
- `NAME_PARTS` are the meanings for a person's name: "person" for all of it, "first-name" and "last-name".
- `EMPLOYER` is the provisional meaning of a heading such as “Company”. It becomes "name" or is dropped.

The entry point is `find_columns`, which has two steps:

1. `_propose_columns` keeps two lists with one item per column. `answers` has the meaning that the user gave
the column, or "". `guesses` is refined in place by one helper after another.

2. The menus of the import form override the result. In each menu, the user picks the column for one field.

Both kinds of user input are in `context.choices`, and the value `LEFT_OUT` means “do not import”.
`context.is_of_people` says that the community is a club. `context.infers_names` allows guessing names under
unknown headings, because nobody can be asked.

`heading_meanings` maps each known heading, normalised by `fold_heading`, to its meaning. A `Row` is (line
number, cells). A column's `sample` is its first non-empty cell.
"""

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

    A menu that the user has changed overrides the headings. Its value is a column's number such as "2", "2+3"
    for two surnames, or `LEFT_OUT`.
    """
    columns = _propose_columns(table, heading_meanings, context)
    menus = _read_menus(table, context)
    changed = {
        field: value for field, value in menus.items() if value != format_column_numbers(columns, field)
    }
    field_by_number = {number: field for field, value in changed.items() for number in value.split("+")}
    field_by_number.pop(LEFT_OUT, None)
    # The columns that were proposed for these fields lose their meaning.
    overridden_fields = set(changed)
    # A column that was picked for the whole name replaces those for its two parts, and the other way round.
    if "person" in field_by_number.values():
        overridden_fields |= {"first-name", "last-name"}
    elif {"first-name", "last-name"} <= set(field_by_number.values()):
        overridden_fields.add("person")

    def apply_menus(column: Column) -> Column:
        """Gives a column the field for which it was picked. If its menu no longer names it, it gets ""."""
        field = field_by_number.get(str(column.number), "")
        if field or column.meaning in overridden_fields:
            return replace(column, meaning=field, is_chosen=True, is_inferred=False)
        return column

    return tuple(map(apply_menus, columns))


def _read_menus(table: Table, context: ListContext) -> dict[str, str]:
    """Returns the value of each menu that the user has answered, by field.

    If the same column was picked for names and for email addresses, it is read as names. A menu's name
    includes `table.layout` (the text of the headings), so that its answer only applies to these headings.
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
    """Returns the columns with the meanings that follow from headings, cells and the user's `answers`.

    A column gets `is_chosen` if the user gave it its meaning. It gets `is_inferred` if it is imported
    although its heading is unknown.
    """
    columns = list(_list_columns(table))
    allowed = list_meanings(is_of_people=context.is_of_people)
    answers = [_read_column_choice(column, context.choices, allowed) for column in columns]
    guesses = _guess_from_headings(columns, table, heading_meanings)
    guesses = [answer or guess for answer, guess in zip(answers, guesses, strict=True)]

    # First, decide what the headings for names mean.
    if context.infers_names:
        _infer_other_name_part(guesses, columns, answers)
    _resolve_repeated_names(guesses, columns, answers, table)
    _resolve_name_columns(guesses, columns, answers, is_of_people=context.is_of_people)
    _drop_empty_names(guesses, columns)

    # Then look in the cells for addresses and names that no heading has identified.
    _mark_email_column(guesses, columns, answers, table)
    if not table.header and not _has_name_column(guesses):
        _guess_without_headings(guesses, table, context)
    if context.infers_names and not _has_name_column(guesses):
        _infer_names(guesses, columns, table, context)

    meanings = _merge_answers_and_guesses(answers, guesses)
    return tuple(
        replace(column, meaning=meaning if meaning in allowed else "", is_chosen=bool(answer))
        for column, meaning, answer in zip(columns, meanings, answers, strict=True)
    )


def _read_column_choice(column: Column, choices: Mapping[str, str], allowed: Sequence[str]) -> str:
    """Returns the meaning that the user chose for a column, or `LEFT_OUT`; "" if there is no valid choice."""
    # A choice can identify the column by its number, by its heading, or by both.
    for choice_name in column.list_choice_names():
        if answer := choices.get(choice_name):
            return answer if answer in (*allowed, LEFT_OUT) else ""
    return ""


def _has_name_column(guesses: Sequence[str]) -> bool:
    """Whether a column holds the names of organisations or of people."""
    return not {"name", *NAME_PARTS}.isdisjoint(guesses)


def _mark_email_column(
    guesses: list[str], columns: list[Column], answers: Sequence[str], table: Table
) -> None:
    """Marks the unknown column with the email addresses, if there is one.

    In a list without names, a column like “Ana Reyes <ana@example.org>” counts as the people's names.
    """
    email_column_index = _infer_email_column(guesses, answers, table)
    if email_column_index is None:
        return
    if not _has_name_column(guesses) and has_named_addresses(table, email_column_index):
        guesses[email_column_index] = "person"
        return
    guesses[:] = ["" if guess == "mail" else guess for guess in guesses]
    guesses[email_column_index] = "mail"
    columns[email_column_index] = replace(columns[email_column_index], is_inferred=bool(table.header))


def _merge_answers_and_guesses(answers: Sequence[str], guesses: Sequence[str]) -> list[str]:
    """Returns each column's answer, or otherwise its guess.

    A guess is dropped if the user gave the same meaning to another column. It is also dropped if an earlier
    column has that meaning, with two exceptions: there may be several surnames, and a repeated one of
    `ORGANISATION_COLUMNS` (the fields of a list of organisations) stays, to be reported as a problem later.
    """
    meanings: list[str] = []
    for answer, guess in zip(answers, guesses, strict=True):
        may_repeat = guess in ORGANISATION_COLUMNS or guess == "last-name"
        is_taken = guess in answers or (guess in meanings and not may_repeat)
        free_guess = "" if is_taken else guess
        meanings.append(answer or free_guess)
    return meanings


def _list_columns(table: Table) -> Iterator[Column]:
    """Returns the columns with their headings and samples (first non-empty cells), but without meanings."""
    if table.header:
        _, header_cells = table.header
        headings = [tables.clean_cell(cell) for cell in header_cells]
        while headings and not headings[-1]:
            headings.pop()
    else:
        headings = [""] * max(len(cells) for _, cells in table.body)
    samples: dict[int, str] = {}
    for _, cells in table.body:
        if len(samples) == len(headings):
            break
        for index, cell in enumerate(cells[: len(headings)]):
            if index not in samples and cell.strip():
                samples[index] = tables.clean_cell(cell)
    return (Column(index + 1, heading, samples.get(index, "")) for index, heading in enumerate(headings))


def _guess_from_headings(
    columns: Sequence[Column], table: Table, heading_meanings: Mapping[str, str]
) -> list[str]:
    """Returns the meaning that each column's heading or tag suggests, or "".

    If several headings mean the class, such as “Category” and “Type”, only one is taken. The French “Adresse”
    is a street address if no cell has an @.
    """
    headings = [fold_heading(column.heading) for column in columns]
    class_heading = next(
        (word for word, meaning in heading_meanings.items() if meaning == "class" and word in headings), ""
    )
    guesses = []
    for index, heading in enumerate(headings):
        guess = heading_meanings.get(heading, "")
        is_street = guess == "mail" and "mail" not in heading and _lacks_addresses(table.body, index)
        is_second_class = guess == "class" and heading != class_heading
        guesses.append("" if is_street or is_second_class else guess)
    for index, tag in enumerate(table.tags[: len(guesses)]):
        tag_meaning = _read_tag(tag)
        if not guesses[index] and tag_meaning not in guesses:
            guesses[index] = tag_meaning
    return guesses


def _read_tag(tag: str) -> str:
    """Returns the meaning of a tag such as “#contact+email”, or "" if it has none.

    Some lists have a row of such tags (Humanitarian Exchange Language) below their headings.
    """
    subject, *attributes = "".join(tag.split()).split("+")
    if not _NON_NAME_ATTRIBUTES.isdisjoint(attributes):
        return ""
    if subject == "#org":
        return "class" if "type" in attributes else EMPLOYER
    if subject == "#contact" and "email" in attributes:
        return "mail"
    return "person" if subject == "#contact" and "name" in attributes else ""


def _infer_other_name_part(guesses: list[str], columns: list[Column], answers: Sequence[str]) -> None:
    """Recognises a heading such as “Vorname” next to “Name”.

    `_resolve_name_columns` then reads “Name” as the other part of the name.
    """
    has_name_part = any(guess in NAME_PARTS for guess in guesses)
    has_chosen_meaning = any(answer not in ("", LEFT_OUT) for answer in answers)
    if "name" not in guesses or has_chosen_meaning or has_name_part:
        return
    for index, column in enumerate(columns):
        if guesses[index]:
            continue
        if part := read_name_part_heading(column.heading):
            guesses[index] = part
            columns[index] = replace(column, is_inferred=True)


def _resolve_repeated_names(
    guesses: list[str], columns: Sequence[Column], answers: Sequence[str], table: Table
) -> None:
    """Recognises a column “Name” that repeats the person's name, as in exported contacts.

    The column is dropped if the other columns have the whole name. Otherwise it becomes "person".
    """
    part_indexes = [index for index, guess in enumerate(guesses) if guess in NAME_PARTS]
    has_whole_name = "person" in guesses or {"first-name", "last-name"} <= set(guesses)
    rows = table.body[:_SAMPLE_ROWS]
    names = [_read_cells(row, *part_indexes) for row in rows]
    for index, column in enumerate(columns):
        if guesses[index] != "name" or _is_surely_organisation(column, answers[index]):
            continue
        pairs = zip((_read_cells(row, index) for row in rows), names, strict=True)
        if _is_at_least_half([repeats_name(cell, name) for cell, name in pairs if cell and name]):
            guesses[index] = "" if has_whole_name else "person"


def _read_cells(row: tables.Row, *indexes: int) -> str:
    """Returns the joined text of a row's cells at these indexes, cut to the maximum length of a cell."""
    _, cells = row
    text = " ".join(read_cell(cells[index]) for index in indexes if index < len(cells))
    return text.strip()[:MAX_CELL_LENGTH]


def _is_surely_organisation(column: Column, answer: str) -> bool:
    """Whether a column with the meaning "name" was chosen by the user, or is headed “Organisation”."""
    return bool(answer) or _ORGANISATION_PREFIX in fold_heading(column.heading)


def _resolve_name_columns(
    guesses: list[str], columns: Sequence[Column], answers: Sequence[str], *, is_of_people: bool
) -> None:
    """Decides whether “Name” is an organisation or a person, and whether the list is one of people.

    Columns for a delegate or an alternate suggest that each line is an organisation.
    """
    name_indexes = [index for index, guess in enumerate(guesses) if guess == "name"]
    ambiguous_indexes = [
        index for index in name_indexes if not _is_surely_organisation(columns[index], answers[index])
    ]
    has_organisation_column = len(name_indexes) > len(ambiguous_indexes)
    has_delegate_columns = not is_of_people and any(rank in guesses for rank in _RANKS)

    # A heading such as “Company” (`EMPLOYER`) is the organisation, unless another column is.
    is_bare_name_the_organisation = bool(ambiguous_indexes) and has_delegate_columns
    if EMPLOYER in guesses and not has_organisation_column and not is_bare_name_the_organisation:
        guesses[guesses.index(EMPLOYER)] = "name"
        has_organisation_column = True

    # If “Name” is not the organisation, it supplies what is missing of the person's name.
    missing_part = _find_missing_name_part(guesses)
    # Two things suggest a list of people: half of a person's name, or roles in a list without classes that
    # still lacks a complete name.
    has_half_a_name = missing_part in ("first-name", "last-name")
    has_roles_without_person = bool(missing_part) and "role" in guesses and "class" not in guesses
    suggests_people = (has_half_a_name or has_roles_without_person) and not has_delegate_columns
    if has_organisation_column or is_of_people or suggests_people:
        for index in ambiguous_indexes:
            guesses[index] = missing_part

    _drop_needless_person_columns(
        guesses, answers, is_of_people=is_of_people, has_delegate_columns=has_delegate_columns
    )


def _find_missing_name_part(guesses: Sequence[str]) -> str:
    """Returns the meaning that would complete a person's name: "person" for all of it, "" for nothing."""
    missing_parts = [part for part in ("first-name", "last-name") if part not in guesses]
    if "person" in guesses or not missing_parts:
        return ""
    return missing_parts[0] if len(missing_parts) == 1 else "person"


def _drop_needless_person_columns(
    guesses: list[str], answers: Sequence[str], *, is_of_people: bool, has_delegate_columns: bool
) -> None:
    """Drops the columns about people from a list of organisations, and a name's parts next to a whole one."""
    is_list_of_people = any(
        part in answers or (part in guesses and not has_delegate_columns) for part in NAME_PARTS
    )
    is_list_of_organisations = not is_of_people and ("name" in guesses or has_delegate_columns)
    needless: tuple[str, ...] = ()
    if is_list_of_organisations and not is_list_of_people:
        needless = (*NAME_PARTS, "group", "role")
    elif "person" in guesses:
        needless = ("first-name", "last-name")
    guesses[:] = ["" if guess in needless else guess for guess in guesses]


def fits_column(meaning: str, cell: str, context: ListContext) -> bool:
    """Whether a cell holds what its column needs. Columns for names take any text."""
    match meaning:
        case "mail":
            _, address = split_name_and_email(cell)
            return bool(address)
        case "class":
            return find_kind(context.kinds, cell) is not None
        case "role":
            return fold_role(cell) in context.roles
        case _:
            return True


def _drop_empty_names(guesses: list[str], columns: Sequence[Column]) -> None:
    """Drops empty name columns if an unknown column may hold the names.

    An example is a column “Your name” next to “Name”.
    """
    if any(has_letters(column.sample) for index, column in enumerate(columns) if not guesses[index]):
        for index, column in enumerate(columns):
            if not column.sample and guesses[index] in ("name", *NAME_PARTS):
                guesses[index] = ""


def _list_cells(table: Table, index: int) -> Iterator[str]:
    return filter(None, (read_cell(cells[index]) for _, cells in table.body if index < len(cells)))


def _infer_email_column(guesses: Sequence[str], answers: Sequence[str], table: Table) -> int | None:
    """Returns the index of the unknown column with the most email addresses, the leftmost in a tie.

    Returns None if there is no such column, or if the addresses are already provided: by a column of names
    like “Ana Reyes <ana@example.org>”, or by a column with the meaning "mail". That meaning is not trusted if
    it is only a guess and the cells have text but no address, because Microsoft Forms writes “anonymous”
    under “Email”.
    """
    name_indexes = (index for index, guess in enumerate(guesses) if guess in ("person", "delegate"))
    if any(has_named_addresses(table, index) for index in name_indexes):
        return None
    mail_indexes = (index for index, guess in enumerate(guesses) if guess == "mail")
    for index in mail_indexes:
        is_heading_wrong = any(_list_cells(table, index)) and _lacks_addresses(table.body, index)
        if answers[index] or not is_heading_wrong:
            return None
    counts = Counter(
        index
        for _, cells in table.body
        for index, cell in enumerate(cells[: len(guesses)])
        if "@" in cell and not guesses[index] and parse_email_address(cell)
    )
    return max(sorted(counts), key=lambda index: counts[index], default=None)


def has_named_addresses(table: Table, index: int) -> bool:
    """Whether at least half of a column's cells are like “Ana Reyes <ana@example.org>”."""
    cells = islice(_list_cells(table, index), _SAMPLE_ROWS)
    return _is_at_least_half(
        [cell.endswith((">", ")")) and all(split_name_and_email(cell)) for cell in cells]
    )


def _guess_without_headings(guesses: list[str], table: Table, context: ListContext) -> None:
    """Guesses the columns of a list without headings: the class, and the names if just one has text."""
    text_columns: dict[int, list[str]] = {}
    for index, guess in enumerate(guesses):
        if guess:
            continue
        # The first column of known classes is the class. Any other column with letters may hold names.
        cells = list(islice(_list_cells(table, index), _SAMPLE_ROWS))
        if not context.is_of_people and _mostly_fits("class", cells, context):
            if "class" not in guesses:
                guesses[index] = "class"
        elif _is_at_least_half([has_letters(cell) for cell in cells]):
            text_columns[index] = cells
    if len(text_columns) == 1:
        text_index, texts = text_columns.popitem()
        guesses[text_index] = _guess_only_text_column(text_index, texts, guesses, table, context)


def _guess_only_text_column(
    index: int, cells: Sequence[str], guesses: Sequence[str], table: Table, context: ListContext
) -> str:
    """Returns "person" or "name" for the only column with text, or "" if it may hold something else."""
    has_addresses = "mail" in guesses or "@" in cells[0]
    is_repetitive = 2 * len(set(cells)) <= len(cells)
    if has_addresses and is_repetitive:  # such a column may hold the people's groups
        return ""
    if context.infers_names:
        column = _sample_column(index, heading="", guesses=guesses, table=table)
        if is_unlikely_name_column(column, _find_email_index(guesses)):
            return ""
    is_person = context.is_of_people or (has_addresses and "class" not in guesses)
    return "person" if is_person else "name"


def _mostly_fits(meaning: str, cells: Iterable[str], context: ListContext) -> bool:
    """Whether at least half of the cells hold what a column with this meaning needs."""
    return _is_at_least_half([fits_column(meaning, cell, context) for cell in cells])


def _infer_names(guesses: list[str], columns: list[Column], table: Table, context: ListContext) -> None:
    """Marks the unknown columns that clearly hold names. The command line cannot ask where they are."""
    unknown_indexes = (index for index, column in enumerate(columns) if not guesses[index] and column.sample)
    samples = [_sample_column(index, columns[index].heading, guesses, table) for index in unknown_indexes]
    text_columns = [
        sample for sample in samples if _is_at_least_half([has_letters(cell) for cell, _ in sample.rows])
    ]
    name_columns = find_name_columns(text_columns, _find_email_index(guesses))
    for index, meaning in name_columns.items():
        guesses[index] = meaning
        columns[index] = replace(columns[index], is_inferred=bool(table.header))
    if name_columns:
        _drop_unknown_roles(guesses, table, context)


def _drop_unknown_roles(guesses: list[str], table: Table, context: ListContext) -> None:
    """Drops a column “Role” that mostly has unknown words such as “Treasurer”."""
    for index, guess in enumerate(guesses):
        if guess != "role":
            continue
        cells = islice(_list_cells(table, index), _SAMPLE_ROWS)
        # The user may have chosen a known role for an unknown word.
        corrected_cells = [context.choices.get(build_choice_name("role", cell), cell) for cell in cells]
        if not _mostly_fits("role", corrected_cells, context):
            guesses[index] = ""


def _find_email_index(guesses: Sequence[str]) -> int | None:
    return guesses.index("mail") if "mail" in guesses else None


def _sample_column(index: int, heading: str, guesses: Sequence[str], table: Table) -> TextColumn:
    """Returns the first non-empty cells of a column, each with the email address on its line.

    If the list has no column for addresses, the address is looked for in the cell itself.
    """
    email_index = guesses.index("mail") if "mail" in guesses else index
    long_rows = ((number, cells) for number, cells in table.body if index < len(cells))
    filled_rows = (row for row in long_rows if _read_cells(row, index))
    cells_with_addresses = []
    for row in islice(filled_rows, _SAMPLE_ROWS):
        _, address = split_name_and_email(_read_cells(row, email_index))
        cells_with_addresses.append((_read_cells(row, index), address))
    return TextColumn(index, heading, cells_with_addresses)


def _is_at_least_half(flags: Sequence[bool]) -> bool:
    return bool(flags) and 2 * flags.count(True) >= len(flags)


def _lacks_addresses(body: Iterable[tables.Row], index: int) -> bool:
    return not any("@" in cells[index] for _, cells in body if index < len(cells))
