"""The inputs with which the secretariat says what the columns, lines and words of a list mean."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace

from bot.domain.counting.motion import NO, YES
from bot.domain.groups.groups import Role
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
    has_letters,
    list_meanings,
)
from bot.domain.people.organisation_import import ListUnclear, ParsedList
from bot.domain.tables import ListRefused, Problem
from bot.facts.organisations import list_categories
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Choice, Input, Several

MOST_CHOICES = 20
MANY_COLUMNS = 20
"""A wider list gets fewer and shorter menus, because a card in Teams holds only 28 KB."""
MOST_SHOWN = 60
"""characters of a word from the list in a label"""
_FIELDS = {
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


def build_corrections(tx: Transaction, refused: ListRefused, l10n: Localizer) -> tuple[Input, ...]:
    """A choice of the right value for each wrong one that is not free text, and a menu for each field."""
    choosable = (problem for problem in refused.problems if problem.value or problem.column == "class")
    wrong = {build_choice_name(problem.column, problem.value): problem for problem in choosable}
    inputs: list[Input] = [_build_correction(tx, one, l10n) for one in [*wrong.values()][:MOST_CHOICES]]
    if isinstance(refused, ListUnclear):
        if refused.can_skip:
            inputs.append(_build_tick(SKIP_PROBLEMS_CHOICE, l10n.words("Skip lines with errors")))
        if build_choice_name("class", "") not in wrong:
            inputs += _offer_class(tx, refused.columns, l10n)
        menus = _build_menus(tx, refused.columns, refused.layout, l10n)
        if refused.lacks_names:
            full_name, *others = menus
            inputs = [replace(full_name, value="", optional=True), *others, *inputs]
        else:
            inputs += menus
        # A preselected reading would outlast a correction of the columns, on which it depends.
        inputs += (replace(one, value="", optional=True) for one in _build_lines(refused.doubts, l10n))
    return tuple(inputs)


def build_choices(
    tx: Transaction, listed: ParsedList, plan: ImportPlan, l10n: Localizer
) -> tuple[tuple[Input, ...], tuple[str, ...]]:
    """The inputs of a preview, and the names of those that are folded away."""
    similar = {
        build_choice_name(SAME_NAME_CHOICE, one.name): one
        for one in sorted(plan.similar, key=lambda one: bool(one.answer))
    }
    questions: list[Input] = [_build_question(one, l10n) for one in [*similar.values()][:MOST_CHOICES]]
    if len(plan.open_questions) > MOST_CHOICES:
        questions.append(
            _build_tick(ALL_NEW_CHOICE, l10n.words("Treat all other similar names as new entries"))
        )
    columns = [
        *_build_menus(tx, listed.columns, listed.layout, l10n),
        *_offer_class(tx, listed.columns, l10n),
    ]
    words = [
        Choice(
            build_choice_name(column, word), _label_word(word, l10n), _list_values(tx, column, l10n), value
        )
        for column, word, value in listed.meanings[:MOST_CHOICES]
    ]
    lines = _build_lines(listed.doubts, l10n)
    are_columns_plain = not listed.ignored_columns and any(column.heading for column in listed.columns)
    folded = (*columns, *lines, *words) if are_columns_plain else (*lines, *words)
    return (*questions, *columns, *lines, *words), tuple(choice.name for choice in folded)


def name_role(role: Role | Rank, l10n: Localizer) -> str:
    return l10n.name("rank" if isinstance(role, Rank) else "role", role.value)


def _build_tick(name: str, label: str) -> Several:
    return Several(name, label, (("yes", label),), optional=True)


def _build_menus(tx: Transaction, columns: Sequence[Column], layout: str, l10n: Localizer) -> list[Choice]:
    """A menu of the columns for each field, the full name first."""
    offered = [column for column in columns if column.meaning or column.sample]
    fields = set(list_meanings(is_of_people=tx.community.is_club))
    if len(offered) > MANY_COLUMNS:
        offered = [column for column in offered if column.meaning or has_letters(column.sample)]
        fields -= set(_RARE_FIELDS) - {column.meaning for column in columns}
    labels = _label_columns(offered)
    return [_build_menu(field, offered, labels, layout, l10n) for field in _FIELDS if field in fields]


def _label_columns(columns: Sequence[Column]) -> dict[str, str]:
    """The heading or first cell of each column, by its number. Equal ones also show the number."""
    longest = MOST_SHOWN // 2 if len(columns) > MANY_COLUMNS else MOST_SHOWN
    labels = {str(one.number): (one.heading or one.sample or one.label)[:longest] for one in columns}
    counts = Counter(labels.values())
    return {number: f"{label} ({number})" if counts[label] > 1 else label for number, label in labels.items()}


def _build_menu(
    field: str, columns: Sequence[Column], labels: dict[str, str], layout: str, l10n: Localizer
) -> Choice:
    read = [column for column in columns if column.meaning == field]
    value = format_column_numbers(read, field)
    options = {LEFT_OUT: l10n.words("Do not import"), **labels}
    if field == "last-name":
        options.setdefault(value, " + ".join(labels[str(column.number)] for column in read))
    return Choice(
        build_field_choice_name(layout, field),
        l10n.words(_FIELDS[field]),
        tuple(options.items()),
        value if value in options else "",
        hint=join_cells(column.sample for column in read if column.heading)[:MOST_SHOWN],
    )


def _offer_class(tx: Transaction, columns: Sequence[Column], l10n: Localizer) -> list[Choice]:
    """Asks for a class while the column of organisations can still be chosen, to save a second form."""
    has_classes = not tx.community.is_club and len(tx.community.kinds) > 1
    if not has_classes or any(column.meaning in ("name", "class") for column in columns):
        return []
    classes = _list_values(tx, "class", l10n)
    return [Choice(build_choice_name("class", ""), _label_word("", l10n), classes, optional=True)]


def _build_lines(doubts: Sequence[RowVerdict], l10n: Localizer) -> list[Choice]:
    """A choice for each line that may be meant in another way. Those that are left out come first."""
    options = ((READ_AS_ENTRY, l10n.words("to be imported")), (LEFT_OUT, l10n.words("skipped")))
    headings = ((READ_AS_HEADINGS, l10n.words("column headings")),)
    choices: dict[str, Choice] = {}
    for doubt in sorted(doubts, key=lambda doubt: doubt.reading == READ_AS_ENTRY)[:MOST_CHOICES]:
        name = build_line_choice_name(doubt.row)
        label = l10n.words("Line containing “{word}”", word=join_cells(doubt.row[1])[:MOST_SHOWN])
        offered = (*options, *headings) if doubt.may_be_headings else options
        choices.setdefault(name, Choice(name, label, offered, doubt.reading))
    return list(choices.values())


def _build_question(similar: SimilarName, l10n: Localizer) -> Choice:
    name, other = (label[:MOST_SHOWN] for label in similar.labels)
    return Choice(
        build_choice_name(SAME_NAME_CHOICE, similar.name),
        l10n.words("Is “{word}” the same as “{other}”?", word=name, other=other),
        ((similar.other, l10n.words("Yes, they are the same")), (NEW_NAME, l10n.words("No, add as new"))),
        similar.answer,
        optional=True,
    )


def _label_word(word: str, l10n: Localizer) -> str:
    if not word:
        return l10n.words("Default category")
    return l10n.words("Meaning of “{word}”", word=word[:MOST_SHOWN])


def _build_correction(tx: Transaction, problem: Problem, l10n: Localizer) -> Choice:
    likely = guess_kind(tx.community.kinds, problem.value) if problem.column == "class" else None
    return Choice(
        build_choice_name(problem.column, problem.value),
        _label_word(problem.value, l10n),
        tuple((name, name) for name in problem.choices) or _list_values(tx, problem.column, l10n),
        likely.slug if likely else "",
        optional=True,
    )


def _list_values(tx: Transaction, column: str, l10n: Localizer) -> tuple[tuple[str, str], ...]:
    match column:
        case "class":
            return tuple(list_categories(tx, l10n))
        case "language":
            return tuple((code, l10n.name("language", code)) for code in tx.community.languages)
        case "votes":
            return tuple((key, l10n.name("choice", key)) for key in (YES, NO))
        case _:
            return tuple((role.value, name_role(role, l10n)) for role in _list_roles(tx))


def _list_roles(tx: Transaction) -> Iterator[Role | Rank]:
    yield from Role
    if not tx.community.is_club:
        yield from Rank
