"""Builds the form inputs with which the secretariat corrects how an imported list is read.

A list is a table of organisations or people. The importer guesses which column holds which field, which lines
are entries, and what a word such as “Chair” means. Each input overrides one guess, and its name says which:
`build_choice_name("role", "Chair")` names the input for the word “Chair” in the column of roles.

- An organisation's "class" or "kind" is its category of member.
- A column's `meaning` is the field that it holds, if any, and its `sample` is its first non-empty cell.
- A "doubt" is a line that could be read in another way. Its `reading` says how it is read now.
- A `Choice` is a menu, whose `value` is the preselected option.
"""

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
    STATUS_CHOICE,
    build_choice_name,
    build_line_choice_name,
    join_cells,
)
from bot.domain.people.list_entries import RowVerdict
from bot.domain.people.list_lines import guess_kind
from bot.domain.people.list_plans import ImportPlan, SimilarName
from bot.domain.people.list_statuses import ALL_STATUSES, StatusColumn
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
"""The limit for each kind of input: corrections, similar names, words, lines and statuses."""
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
    # A problem has a `value` if the user can replace it. A missing class has none, and gets a menu too.
    choosable = (problem for problem in refusal.problems if problem.value or problem.column == "class")
    problems_by_choice = {build_choice_name(problem.column, problem.value): problem for problem in choosable}
    shown_problems = list(problems_by_choice.values())[:MAX_CHOICES]
    inputs: list[Input] = [_build_correction(tx, problem, l10n) for problem in shown_problems]
    # `ListUnclear` means that other meanings for the list's columns or words may solve the problems.
    if not isinstance(refusal, ListUnclear):
        return tuple(inputs)

    inputs = [*_build_status_question(refusal.status_column, l10n), *inputs]
    if refusal.can_skip:
        inputs.append(_build_checkbox(SKIP_PROBLEMS_CHOICE, l10n.words("Skip lines with errors")))
    has_default_class_menu = build_choice_name("class", "") in problems_by_choice
    if not has_default_class_menu:
        inputs += _build_default_class_menu(tx, refusal.columns, l10n)
    column_menus = _build_column_menus(tx, refusal.columns, refusal.layout, l10n)
    if refusal.lacks_names:  # the card then asks which column has the names, so that menu comes first
        full_name_menu, *other_menus = column_menus
        inputs = [_without_preselection(full_name_menu), *other_menus, *inputs]
    else:
        inputs += column_menus
    # Nothing is preselected, because how a line is read depends on the columns, and a preselected value
    # would survive their correction.
    inputs += [_without_preselection(menu) for menu in _build_line_menus(refusal.doubts, l10n)]
    return tuple(inputs)


def _without_preselection(menu: Choice) -> Choice:
    return replace(menu, value="", optional=True)


def build_preview_inputs(
    tx: Transaction, parsed_list: ParsedList, plan: ImportPlan, l10n: Localizer
) -> tuple[tuple[Input, ...], tuple[str, ...]]:
    """Returns the inputs for the preview of an import, and the names of those that start collapsed."""
    questions = [
        *_build_similar_name_questions(plan, l10n),
        *_build_status_question(parsed_list.status_column, l10n),
    ]
    column_menus = [
        *_build_column_menus(tx, parsed_list.columns, parsed_list.layout, l10n),
        *_build_default_class_menu(tx, parsed_list.columns, l10n),
    ]
    word_menus = _build_word_menus(tx, parsed_list, l10n)
    line_menus = _build_line_menus(parsed_list.doubts, l10n)
    inputs = (*questions, *column_menus, *line_menus, *word_menus)

    collapsed = [*line_menus, *word_menus]
    has_headings = any(column.heading for column in parsed_list.columns)
    are_columns_clear = has_headings and not parsed_list.ignored_columns
    if are_columns_clear:
        collapsed = [*column_menus, *collapsed]
    return inputs, tuple(menu.name for menu in collapsed)


def _build_similar_name_questions(plan: ImportPlan, l10n: Localizer) -> list[Input]:
    """Returns a menu for each name that resembles another, and a checkbox for the rest if there are many."""
    unanswered_first = sorted(plan.similar, key=lambda similar: bool(similar.answer))
    by_choice = {build_choice_name(SAME_NAME_CHOICE, similar.name): similar for similar in unanswered_first}
    shown_names = list(by_choice.values())[:MAX_CHOICES]
    questions: list[Input] = [_build_similar_name_menu(similar, l10n) for similar in shown_names]
    if len(plan.open_questions) > MAX_CHOICES:
        questions.append(
            _build_checkbox(ALL_NEW_CHOICE, l10n.words("Treat all other similar names as new entries"))
        )
    return questions


def _build_status_question(status_column: StatusColumn | None, l10n: Localizer) -> list[Input]:
    """Returns the checkboxes for the statuses to import, each with its number of lines."""
    if status_column is None:
        return []
    options = [
        (status.key, f"{status.text[:MAX_EXCERPT_LENGTH] or l10n.words('No status')} ({status.line_count})")
        for status in status_column.statuses[:MAX_CHOICES]
    ]
    if len(status_column.statuses) > MAX_CHOICES:
        options.insert(0, (ALL_STATUSES, l10n.words("All lines")))
    ticked = tuple(key for key, _ in options if key in status_column.chosen_keys)
    return [Several(STATUS_CHOICE, l10n.words("Statuses to import"), tuple(options), ticked, stays_open=True)]


def _build_word_menus(tx: Transaction, parsed_list: ParsedList, l10n: Localizer) -> list[Choice]:
    """Returns a menu for each word that the list uses for a class or a role, with its current meaning."""
    return [
        Choice(
            name=build_choice_name(column, word),
            label=_label_word(word, l10n),
            options=_list_values(tx, column, l10n),
            value=meaning,
        )
        for column, word, meaning in parsed_list.meanings[:MAX_CHOICES]
    ]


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
        unused_rare_fields = set(_RARE_FIELDS) - {column.meaning for column in columns}
        fields -= unused_rare_fields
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
    # A column without a heading already has its sample as its label.
    samples = join_cells(column.sample for column in field_columns if column.heading)
    return Choice(
        name=build_field_choice_name(layout, field),
        label=l10n.words(_FIELD_LABELS[field]),
        options=tuple(options.items()),
        value=value if value in options else "",
        hint=samples[:MAX_EXCERPT_LENGTH],
    )


def _build_default_class_menu(tx: Transaction, columns: Sequence[Column], l10n: Localizer) -> list[Choice]:
    """Returns a menu for the class of the organisations for which the list gives none.

    The menu is offered while the column of organisations has yet to be chosen, which saves a second form. The
    result is empty once a column holds the organisations or their classes, or if there are no classes to
    choose from.
    """
    has_classes = not tx.community.is_club and len(tx.community.kinds) > 1
    # The field "name" is the organisation's name.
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
    imported_last = sorted(doubts, key=lambda doubt: doubt.reading == READ_AS_ENTRY)
    for doubt in imported_last[:MAX_CHOICES]:
        name = build_line_choice_name(doubt.row)
        _line_number, cells = doubt.row
        label = l10n.words("Line containing “{word}”", word=join_cells(cells)[:MAX_EXCERPT_LENGTH])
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
    """Returns the menu that replaces a problem's wrong `value`.

    It offers the problem's own `choices`, or otherwise all valid values of its column.
    """
    guessed_kind = guess_kind(tx.community.kinds, problem.value) if problem.column == "class" else None
    suggestions = tuple((name, name) for name in problem.choices)
    return Choice(
        name=build_choice_name(problem.column, problem.value),
        label=_label_word(problem.value, l10n),
        options=suggestions or _list_values(tx, problem.column, l10n),
        value=guessed_kind.slug if guessed_kind else "",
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
