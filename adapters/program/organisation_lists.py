"""The options of `plenary organisations load`, and what it prints."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from adapters.file_problems import suggest_word, to_file_problem
from adapters.program.counts import write_count
from adapters.text.catalogues import load_localizers
from bot.domain.people.list_choices import (
    ALL_NEW_CHOICE,
    COLUMN_CHOICE,
    LEFT_OUT,
    LINE_CHOICE,
    READ_AS_ENTRY,
    READ_AS_HEADINGS,
    SAME_NAME_CHOICE,
    SKIP_PROBLEMS_CHOICE,
    Choices,
    build_choice_name,
)
from bot.domain.people.list_lines import find_kind
from bot.domain.people.list_plans import ImportPlan
from bot.domain.people.organisation_columns import NAME_PARTS, Column, list_meanings
from bot.domain.people.organisation_import import ListUnclear, ParsedList
from bot.domain.spelling import fold_text, quote_text
from bot.people.list_planning import plan_import
from bot.people.organisation_import import list_role_names, parse_import_list
from bot.ports import Transaction

_MOST_NAMES = 20
_ANSWER_THEM = (
    'Nothing was changed. Use --same "NAME=OTHER" for names that are the same, and --all-new for the rest.'
)


class OptionsRefused(Exception):
    """An option does not fit the list, or one is missing. It has one line for each."""

    def __init__(self, lines: Sequence[str]) -> None:
        super().__init__("\n".join(lines))


@dataclass(frozen=True, slots=True)
class ListOptions:
    """How a list is meant. Each text has the form WORD=MEANING."""

    columns: Sequence[str] = ()
    classes: Sequence[str] = ()
    roles: Sequence[str] = ()
    same: Sequence[str] = ()
    are_all_new: bool = False
    skips_problems: bool = False
    is_dry_run: bool = False
    lines: Sequence[str] = ()
    has_terminal: bool = False
    joins_sheets: bool = False

    @property
    def stops_at_similar(self) -> bool:
        """A script that says nothing about its list relies on every new name being loaded."""
        return replace(self, is_dry_run=False) != ListOptions()


@dataclass(frozen=True, slots=True)
class _Answer:
    """One option that says what a word means."""

    subject: str
    word: str
    meaning: str

    @property
    def choice(self) -> str:
        return build_choice_name(self.subject, self.word)

    def refuse(self, why: str) -> OptionsRefused:
        return OptionsRefused([f"--{self.subject} {quote_text(self.word)}: {why}"])


def plan_list(tx: Transaction, text: str, options: ListOptions) -> tuple[ParsedList, ImportPlan]:
    """Reads a list and plans its loading. Raises ListRefused or OptionsRefused."""
    answers = [_check_meaning(tx, answer) for answer in _split_options(options)]
    flags = ((ALL_NEW_CHOICE, options.are_all_new), (SKIP_PROBLEMS_CHOICE, options.skips_problems))
    chosen: Choices = (
        *((a.choice, a.meaning) for a in answers),
        *((name, "yes") for name, on in flags if on),
    )
    try:
        listed = parse_import_list(tx, text, load_localizers(), chosen, infers_names=True)
    except ListUnclear as unclear:
        _check_columns(answers, unclear.columns)
        raise
    _check_columns(answers, listed.columns)
    _check_lines(answers, listed)
    plan = plan_import(tx, listed, chosen)
    merged = {
        build_choice_name(SAME_NAME_CHOICE, one.name) for one in plan.similar if one.answer == one.other
    }
    known = {build_choice_name(SAME_NAME_CHOICE, row.name) for row in plan.new_organisations} | {
        build_choice_name(SAME_NAME_CHOICE, name)
        for name in (*plan.new_groups, *(entry.name for entry in plan.new_people))
    }
    for answer in answers:
        if answer.choice in known - merged:
            raise answer.refuse(f"{quote_text(answer.meaning)} was not found")
    if plan.open_questions and options.stops_at_similar:
        raise OptionsRefused([*_list_similar(plan), _ANSWER_THEM])
    return listed, plan


def _list_similar(plan: ImportPlan) -> list[str]:
    return [f"{quote_text(one.name)} is similar to {quote_text(one.other)}." for one in plan.open_questions]


def list_warnings(plan: ImportPlan) -> list[str]:
    return [f"Warning: {similar} It is treated as new." for similar in _list_similar(plan)]


def _split_options(options: ListOptions) -> Iterator[_Answer]:
    given = {
        COLUMN_CHOICE: options.columns,
        "class": options.classes,
        "role": options.roles,
        SAME_NAME_CHOICE: options.same,
        LINE_CHOICE: options.lines,
    }
    for subject, texts in given.items():
        for text in texts:
            word, equals, meaning = (part.strip() for part in text.rpartition("="))
            if not (equals and meaning):
                raise _Answer(subject, text, "").refuse("use the format WORD=MEANING")
            yield _Answer(subject, word, meaning)


def _check_meaning(tx: Transaction, answer: _Answer) -> _Answer:
    """The answer with the meaning as it is stored. Refuses an unknown one."""
    community = tx.community
    meaning = fold_text(answer.meaning)
    if answer.subject == COLUMN_CHOICE:
        meanings = list_meanings(is_of_people=community.is_club)
        known = {_name_meaning(one): one for one in (*meanings, LEFT_OUT)}
    elif answer.subject == "class":
        known = {kind.slug: kind.slug for kind in community.kinds}
        meaning = kind.slug if (kind := find_kind(community.kinds, meaning)) else meaning
    elif answer.subject == "role":
        roles = list_role_names([load_localizers()("en")], is_of_people=community.is_club)
        known = {role: role for _, role in roles} | {"member": "representative"}
    elif answer.subject == LINE_CHOICE:
        known = {reading: reading for reading in (READ_AS_ENTRY, READ_AS_HEADINGS, LEFT_OUT)}
    else:
        return answer
    if meaning not in known:
        raise answer.refuse(f"{quote_text(answer.meaning)} is unknown; {suggest_word(meaning, known)}")
    return _Answer(answer.subject, answer.word, known[meaning])


def _check_lines(answers: Sequence[_Answer], listed: ParsedList) -> None:
    answered = {str(doubt.row[0]) for doubt in listed.doubts}
    for answer in answers:
        if answer.subject == LINE_CHOICE and answer.word not in answered:
            raise answer.refuse("use a line number from the table")


def _name_meaning(meaning: str) -> str:
    return "organisation" if meaning == "name" else meaning


def _check_columns(answers: Sequence[_Answer], columns: Sequence[Column]) -> None:
    choices = {choice for column in columns for choice in column.list_choice_names()}
    for answer in answers:
        if answer.subject == COLUMN_CHOICE and answer.choice not in choices:
            remedy = suggest_word(answer.word, (column.label for column in columns))
            raise answer.refuse(f"the list has no such column; {remedy}")


def suggest_options(unclear: ListUnclear) -> str:
    """The options that may solve the problems of a list."""
    wrong = {problem.column for problem in unclear.problems}
    options = [f'--{subject} "WORD={subject.upper()}"' for subject in ("class", "role") if subject in wrong]
    meaning = "person" if unclear.lacks_names else "MEANING"
    options += [f'--column "HEADING={meaning}"', *(["--skip-problems"] if unclear.can_skip else ())]
    headings = ", ".join(quote_text(column.label) for column in unclear.columns)
    return f"Nothing was changed. These options may help: {', '.join(options)}. The headings are {headings}."


def _describe_inferred(columns: Sequence[Column]) -> Iterator[str]:
    for content, meanings in (("names", NAME_PARTS), ("email addresses", ("mail",))):
        labels = [quote_text(one.label) for one in columns if one.is_inferred and one.meaning in meanings]
        if labels:
            noun = "column" if len(labels) == 1 else "columns"
            yield f"The {content} were taken from the {noun} {' and '.join(labels)}."


def describe_plan(file: str, listed: ParsedList, plan: ImportPlan, *, is_done: bool) -> Iterator[str]:
    verb = "Added" if is_done else "Would add"
    if listed.rows or not listed.has_people:
        added = write_count(len(plan.new_organisations), "organisation", "organisations")
        known = write_count(
            plan.known_count,
            "was already on the list and is unchanged",
            "were already on the list and are unchanged",
        )
        yield f"{verb} {added}; {known}."
    if listed.has_people:
        new = len(plan.new_people)
        known = write_count(len(plan.people) - new, "was", "were")
        yield f"{verb} {write_count(new, 'person', 'people')}; {known} already known."
        groups = write_count(len(plan.new_groups), "group", "groups")
        yield f"{verb} {groups} and {write_count(plan.count_memberships(), 'role', 'roles')} in groups."
    for label, names in (
        ("New groups", list(plan.new_groups)),
        ("Confirmed by the list", [entry.label for entry in plan.people if entry.is_unconfirmed]),
        ("Skipped, because their membership has ended", plan.ended),
        ("No delegate is listed for", plan.without_delegate),
    ):
        more = f" and {len(names) - _MOST_NAMES} more" if len(names) > _MOST_NAMES else ""
        if names:
            yield f"{label}: {', '.join(map(quote_text, names[:_MOST_NAMES]))}{more}."
    if not any(column.heading for column in listed.columns):
        read = (f"{one.number}={_name_meaning(one.meaning)}" for one in listed.columns if one.meaning)
        yield f"The list has no headings. Its columns are read as {', '.join(read)}."
    yield from _describe_inferred(listed.columns)
    if listed.ignored_columns:
        yield f"Ignored columns: {', '.join(map(quote_text, listed.ignored_columns))}."
    yield from (str(to_file_problem(file, note)) for note in plan.notes.collect())
