"""Builds the form inputs with which the secretariat corrects how an imported list is read.

A list is a table of organisations or people. The importer guesses which column holds which field, which lines
are entries, and what a word such as “Chair” means. Each input overrides one guess, and its name (see
`build_choice_name`) says which. An organisation's "class" is its category of member.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace

from bot.domain.counting.motion import NO, YES
from bot.domain.groups.groups import Role
from bot.domain.people.column_guesses import has_letters
from bot.domain.people.delegations import Rank
from bot.domain.people.list_choices import (
    ALL_NEW_CHOICE,
    LEFT_OUT,
    NEW_NAME,
    READ_AS_ENTRY,
    READ_AS_HEADINGS,
    SAME_NAME_CHOICE,
    SKIP_PROBLEMS_CHOICE,
    build_choice_name,
    build_line_choice_name,
    join_cells,
)
from bot.domain.people.list_entries import RowVerdict
from bot.domain.people.list_lines import guess_kind
from bot.domain.people.list_plans import ImportPlan, SimilarName
from bot.domain.people.organisation_columns import (
    Column,
    build_field_choice_name,
    format_column_numbers,
    list_meanings,
)
from bot.domain.people.organisation_import import ListUnclear, ParsedList
from bot.domain.tables import ListRefused, Problem
from bot.facts.organisations import list_categories
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Choice, Input, Several

MAX_CHOICES = 20
"""The limit for each kind of input: corrections, similar names, words and lines."""
WIDE_LIST_COLUMNS = 20
"""A list with more columns gets fewer and shorter menus, because a card in Teams holds only 28 KB."""
MAX_EXCERPT_LENGTH = 60
"""How many characters of a text from the list appear in a label."""
_FIELD_LABELS = {
    "person": gettext_noop("Full name"),
    "first-name": gettext_noop("First name"),
    "last-name": gettext_noop("Last name"),
    "mail": gettext_noop("Email address"),
    "name": gettext_noop("Organisation"),
    "class": gettext_noop("Category"),
    "group": gettext_noop("Groups"),
    "role": gettext_noop("Role"),
    "delegate": gettext_noop("Delegate"),
    "alternate": gettext_noop("Alternate"),
    "parent": gettext_noop("Parent organisation"),
    "votes": gettext_noop("Can vote"),
    "language": gettext_noop("Language"),
}
_RARE_FIELDS = ("parent", "votes", "language")
"""A wide list gets no menu for these fields, unless a column already holds them."""


def build_corrections(tx: Transaction, refusal: ListRefused, l10n: Localizer) -> tuple[Input, ...]:
    """Returns the inputs for a refused list.

    Each wrong value gets a menu of the valid ones, unless it is free text. If the list may only have been
    misread, there are also menus for its columns and doubtful lines.
    """
    choosable = (problem for problem in refusal.problems if problem.value or problem.column == "class")
    problems_by_choice = {build_choice_name(problem.column, problem.value): problem for problem in choosable}
    inputs: list[Input] = [
        _build_correction(tx, item, l10n) for item in [*problems_by_choice.values()][:MAX_CHOICES]
    ]
    if isinstance(refusal, ListUnclear):
        if refusal.can_skip:
            inputs.append(_build_checkbox(SKIP_PROBLEMS_CHOICE, l10n.words("Skip lines with errors")))
        if build_choice_name("class", "") not in problems_by_choice:
            inputs += _build_default_class_menu(tx, refusal.columns, l10n)
        menus = _build_column_menus(tx, refusal.columns, refusal.layout, l10n)
        if refusal.lacks_names:
            full_name, *others = menus
            inputs = [replace(full_name, value="", optional=True), *others, *inputs]
        else:
            inputs += menus
        # Nothing is preselected, because how a line is read depends on the columns, and a preselected value
        # would survive their correction.
        inputs += (replace(item, value="", optional=True) for item in _build_line_menus(refusal.doubts, l10n))
    return tuple(inputs)


def build_preview_inputs(
    tx: Transaction, parsed_list: ParsedList, plan: ImportPlan, l10n: Localizer
) -> tuple[tuple[Input, ...], tuple[str, ...]]:
    """Returns the inputs for the preview of an import, and the names of those that start collapsed."""
    # Unanswered questions come first.
    similar = {
        build_choice_name(SAME_NAME_CHOICE, similar_name.name): similar_name
        for similar_name in sorted(plan.similar, key=lambda similar_name: bool(similar_name.answer))
    }
    questions: list[Input] = [
        _build_similar_name_menu(similar_name, l10n) for similar_name in [*similar.values()][:MAX_CHOICES]
    ]
    if len(plan.open_questions) > MAX_CHOICES:
        questions.append(
            _build_checkbox(ALL_NEW_CHOICE, l10n.words("Treat all other similar names as new entries"))
        )
    column_menus = [
        *_build_column_menus(tx, parsed_list.columns, parsed_list.layout, l10n),
        *_build_default_class_menu(tx, parsed_list.columns, l10n),
    ]
    word_menus = [
        Choice(
            build_choice_name(column, word), _label_word(word, l10n), _list_values(tx, column, l10n), value
        )
        for column, word, value in parsed_list.meanings[:MAX_CHOICES]
    ]
    line_menus = _build_line_menus(parsed_list.doubts, l10n)
    are_columns_clear = not parsed_list.ignored_columns and any(
        column.heading for column in parsed_list.columns
    )
    collapsed = (*column_menus, *line_menus, *word_menus) if are_columns_clear else (*line_menus, *word_menus)
    return (*questions, *column_menus, *line_menus, *word_menus), tuple(choice.name for choice in collapsed)


def format_role(role: Role | Rank, l10n: Localizer) -> str:
    return l10n.name("rank" if isinstance(role, Rank) else "role", role.value)


def _build_checkbox(name: str, label: str) -> Several:
    return Several(name, label, (("yes", label),), optional=True)


def _build_column_menus(
    tx: Transaction, columns: Sequence[Column], layout: str, l10n: Localizer
) -> list[Choice]:
    """Returns a menu for each field, in which the user picks its column. The one for the full name is first.

    `layout` identifies the table's columns, and becomes part of each menu's name.
    """
    offered_columns = [column for column in columns if column.meaning or column.sample]
    fields = set(list_meanings(is_of_people=tx.community.is_club))
    if len(offered_columns) > WIDE_LIST_COLUMNS:
        offered_columns = [
            column for column in offered_columns if column.meaning or has_letters(column.sample)
        ]
        fields -= set(_RARE_FIELDS) - {column.meaning for column in columns}
    labels = _label_columns(offered_columns)
    return [
        _build_column_menu(field, offered_columns, labels, layout, l10n)
        for field in _FIELD_LABELS
        if field in fields
    ]


def _label_columns(columns: Sequence[Column]) -> dict[str, str]:
    """Returns each column's heading or first cell, by column number.

    Duplicate labels also show the number.
    """
    max_length = MAX_EXCERPT_LENGTH // 2 if len(columns) > WIDE_LIST_COLUMNS else MAX_EXCERPT_LENGTH
    labels = {
        str(column.number): (column.heading or column.sample or column.label)[:max_length]
        for column in columns
    }
    counts = Counter(labels.values())
    return {number: f"{label} ({number})" if counts[label] > 1 else label for number, label in labels.items()}


def _build_column_menu(
    field: str, columns: Sequence[Column], labels: dict[str, str], layout: str, l10n: Localizer
) -> Choice:
    field_columns = [column for column in columns if column.meaning == field]
    value = format_column_numbers(field_columns, field)
    options = {LEFT_OUT: l10n.words("Do not import"), **labels}
    # A last name can span several columns, which then share one option.
    if field == "last-name":
        options.setdefault(value, " + ".join(labels[str(column.number)] for column in field_columns))
    return Choice(
        build_field_choice_name(layout, field),
        l10n.words(_FIELD_LABELS[field]),
        tuple(options.items()),
        value if value in options else "",
        hint=join_cells(column.sample for column in field_columns if column.heading)[:MAX_EXCERPT_LENGTH],
    )


def _build_default_class_menu(tx: Transaction, columns: Sequence[Column], l10n: Localizer) -> list[Choice]:
    """Returns a menu for the default class, or none if there is no choice or the columns are known.

    It is offered while the column of organisations has yet to be chosen, which saves a second form.
    """
    has_classes = not tx.community.is_club and len(tx.community.kinds) > 1
    if not has_classes or any(column.meaning in ("name", "class") for column in columns):
        return []
    classes = _list_values(tx, "class", l10n)
    return [Choice(build_choice_name("class", ""), _label_word("", l10n), classes, optional=True)]


def _build_line_menus(doubts: Sequence[RowVerdict], l10n: Localizer) -> list[Choice]:
    """Returns a menu for each line that could be read in another way.

    Lines that are not imported come first.
    """
    options = ((READ_AS_ENTRY, l10n.words("to be imported")), (LEFT_OUT, l10n.words("skipped")))
    headings = ((READ_AS_HEADINGS, l10n.words("column headings")),)
    choices: dict[str, Choice] = {}
    for doubt in sorted(doubts, key=lambda doubt: doubt.reading == READ_AS_ENTRY)[:MAX_CHOICES]:
        name = build_line_choice_name(doubt.row)
        # A row is (line number, cells).
        label = l10n.words("Line containing “{word}”", word=join_cells(doubt.row[1])[:MAX_EXCERPT_LENGTH])
        offered = (*options, *headings) if doubt.may_be_headings else options
        choices.setdefault(name, Choice(name, label, offered, doubt.reading))
    return list(choices.values())


def _build_similar_name_menu(similar: SimilarName, l10n: Localizer) -> Choice:
    name, other = (label[:MAX_EXCERPT_LENGTH] for label in similar.labels)
    return Choice(
        build_choice_name(SAME_NAME_CHOICE, similar.name),
        l10n.words("Is “{word}” the same as “{other}”?", word=name, other=other),
        ((similar.other, l10n.words("Yes, they are the same")), (NEW_NAME, l10n.words("No, add as new"))),
        similar.answer,
        optional=True,
    )


def _label_word(word: str, l10n: Localizer) -> str:
    """Returns the label of the menu for a word from the list. The empty word stands for a missing class."""
    if not word:
        return l10n.words("Default category")
    return l10n.words("Meaning of “{word}”", word=word[:MAX_EXCERPT_LENGTH])


def _build_correction(tx: Transaction, problem: Problem, l10n: Localizer) -> Choice:
    guessed_kind = guess_kind(tx.community.kinds, problem.value) if problem.column == "class" else None
    return Choice(
        build_choice_name(problem.column, problem.value),
        _label_word(problem.value, l10n),
        tuple((name, name) for name in problem.choices) or _list_values(tx, problem.column, l10n),
        guessed_kind.slug if guessed_kind else "",
        optional=True,
    )


def _list_values(tx: Transaction, column: str, l10n: Localizer) -> tuple[tuple[str, str], ...]:
    """Returns the valid (value, label) pairs for a column. Any column that is not named here holds roles."""
    match column:
        case "class":
            return tuple(list_categories(tx, l10n))
        case "language":
            return tuple((code, l10n.name("language", code)) for code in tx.community.languages)
        case "votes":
            return tuple((key, l10n.name("choice", key)) for key in (YES, NO))
        case _:
            return tuple((role.value, format_role(role, l10n)) for role in _list_roles(tx))


def _list_roles(tx: Transaction) -> Iterator[Role | Rank]:
    yield from Role
    if not tx.community.is_club:
        yield from Rank
