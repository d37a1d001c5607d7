"""The inputs with which the secretariat says what the columns, lines and words of a list mean."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from bot.domain.counting.motion import NO, YES
from bot.domain.groups.groups import Role
from bot.domain.people.delegations import Rank
from bot.domain.people.list_choices import (
    ALL_NEW,
    HEADINGS,
    LEFT_OUT,
    LOAD,
    NEW,
    SAME,
    SKIP,
    join_cells,
    name_choice,
    name_line_choice,
)
from bot.domain.people.list_entries import Verdict
from bot.domain.people.list_lines import guess_kind
from bot.domain.people.list_plans import Plan, SimilarName
from bot.domain.people.organisation_columns import Column, list_meanings
from bot.domain.people.organisation_import import ListUnclear, OrganisationList
from bot.domain.tables import ListRefused, Problem
from bot.facts.organisations import list_classes
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Choice, Input, Several

MOST_CHOICES = 20
MOST_COLUMNS = 30
MOST_SHOWN = 60
"""characters of a word from the list in a label"""


def build_corrections(tx: Transaction, refused: ListRefused, speech: Speech) -> tuple[Input, ...]:
    """A choice of the right value for each wrong one that is not free text, and one for each column."""
    choosable = (problem for problem in refused.problems if problem.value or problem.column == "class")
    wrong = {name_choice(problem.column, problem.value): problem for problem in choosable}
    inputs: list[Input] = [_build_correction(tx, one, speech) for one in [*wrong.values()][:MOST_CHOICES]]
    if isinstance(refused, ListUnclear):
        if refused.can_skip:
            inputs.append(_build_tick(SKIP, speech.words("Leave out the lines with problems")))
        inputs += _build_columns(tx, refused.columns, speech)
        # A preselected reading would outlast a correction of the columns, on which it depends.
        inputs += (replace(one, value="", optional=True) for one in _build_lines(refused.doubts, speech))
    return tuple(inputs)


def build_choices(
    tx: Transaction, listed: OrganisationList, plan: Plan, speech: Speech
) -> tuple[tuple[Input, ...], tuple[str, ...]]:
    """The inputs of a preview, and the names of those that are folded away."""
    similar = {
        name_choice(SAME, one.name): one for one in sorted(plan.similar, key=lambda one: bool(one.answer))
    }
    questions: list[Input] = [_build_question(one, speech) for one in [*similar.values()][:MOST_CHOICES]]
    if len(plan.open_questions) > MOST_CHOICES:
        questions.append(_build_tick(ALL_NEW, speech.words("All other similar names are new")))
    columns = _build_columns(tx, listed.columns, speech)
    words = [
        Choice(name_choice(column, word), _label_word(word, speech), _list_values(tx, column, speech), value)
        for column, word, value in listed.meanings[:MOST_CHOICES]
    ]
    lines = _build_lines(listed.doubts, speech)
    are_columns_plain = not listed.unread and any(column.heading for column in listed.columns)
    folded = (*columns, *lines, *words) if are_columns_plain else (*lines, *words)
    return (*questions, *columns, *lines, *words), tuple(choice.name for choice in folded)


def name_meaning(meaning: str, speech: Speech) -> str:
    """What a column contains, in words. The heading “name” alone could also mean a person."""
    return speech.words("Organisation").lower() if meaning == "name" else speech.name("column", meaning)


def name_role(role: Role | Rank, speech: Speech) -> str:
    return speech.name("rank" if isinstance(role, Rank) else "role", role.value)


def _build_tick(name: str, label: str) -> Several:
    return Several(name, label, (("yes", label),), optional=True)


def _build_columns(tx: Transaction, columns: Sequence[Column], speech: Speech) -> list[Choice]:
    """A choice for each column with a heading or a cell. Of too many, those that are read are offered."""
    meanings = list_meanings(is_of_people=tx.community.is_of_people)
    options = (*((one, name_meaning(one, speech)) for one in meanings), (LEFT_OUT, speech.words("left out")))
    filled = (column for column in columns if column.heading or column.sample)
    offered = sorted(filled, key=lambda column: not column.meaning)[:MOST_COLUMNS]
    return [
        Choice(
            column.choice,
            speech.words("Column “{word}”", word=(column.heading or column.sample)[:MOST_SHOWN]),
            options,
            column.meaning or LEFT_OUT,
            hint=column.sample[:MOST_SHOWN] if column.heading else "",
        )
        for column in sorted(offered, key=lambda column: column.number)
    ]


def _build_lines(doubts: Sequence[Verdict], speech: Speech) -> list[Choice]:
    """A choice for each line that may be meant in another way. Those that are left out come first."""
    options = ((LOAD, speech.words("to be loaded")), (LEFT_OUT, speech.words("left out")))
    headings = ((HEADINGS, speech.words("the names of the columns")),)
    choices: dict[str, Choice] = {}
    for doubt in sorted(doubts, key=lambda doubt: doubt.reading == LOAD)[:MOST_CHOICES]:
        name = name_line_choice(doubt.row)
        label = speech.words("Line “{word}”", word=join_cells(doubt.row[1])[:MOST_SHOWN])
        offered = (*options, *headings) if doubt.may_be_headings else options
        choices.setdefault(name, Choice(name, label, offered, doubt.reading))
    return list(choices.values())


def _build_question(similar: SimilarName, speech: Speech) -> Choice:
    name, other = (label[:MOST_SHOWN] for label in similar.labels)
    return Choice(
        name_choice(SAME, similar.name),
        speech.words("Does “{word}” mean “{other}”?", word=name, other=other),
        ((similar.other, speech.words("Yes, it is the same")), (NEW, speech.words("No, it is new"))),
        similar.answer,
        optional=True,
    )


def _label_word(word: str, speech: Speech) -> str:
    if not word:
        return speech.words("Class for all that have none")
    return speech.words("“{word}” means", word=word[:MOST_SHOWN])


def _build_correction(tx: Transaction, problem: Problem, speech: Speech) -> Choice:
    likely = guess_kind(tx.community.kinds, problem.value) if problem.column == "class" else None
    return Choice(
        name_choice(problem.column, problem.value),
        _label_word(problem.value, speech),
        tuple((name, name) for name in problem.choices) or _list_values(tx, problem.column, speech),
        likely.slug if likely else "",
        optional=True,
    )


def _list_values(tx: Transaction, column: str, speech: Speech) -> tuple[tuple[str, str], ...]:
    match column:
        case "class":
            return tuple(list_classes(tx, speech))
        case "language":
            return tuple((code, speech.name("language", code)) for code in tx.community.languages)
        case "votes":
            return tuple((key, speech.name("choice", key)) for key in (YES, NO))
        case _:
            return tuple((role.value, name_role(role, speech)) for role in _list_roles(tx))


def _list_roles(tx: Transaction) -> Iterator[Role | Rank]:
    yield from Role
    if not tx.community.is_of_people:
        yield from Rank
