"""Interprets the options of `plenary organisations load`, and describes the result of the import.

The importer guesses what the columns, lines and words of a spreadsheet mean. Options of the form WORD=MEANING
override its guesses: `--role Chair=lead` says that “Chair” means the role of lead. This module checks these
options, and passes them to the importer as choices, which are (name, value) pairs.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from adapters.file_problems import suggest_word, to_file_problem
from adapters.program.counts import format_count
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

_MAX_NAMES_SHOWN = 20
_SIMILAR_NAMES_REMEDY = (
    'Nothing was changed. Use --same "NAME=OTHER" for names that are the same, and --all-new for the rest.'
)


class OptionsRefused(Exception):
    """An option does not fit the list, or one is missing. The message has one line per problem."""

    def __init__(self, lines: Sequence[str]) -> None:
        super().__init__("\n".join(lines))


@dataclass(frozen=True, slots=True)
class ListOptions:
    """The options of the command. Each text in them has the form WORD=MEANING."""

    columns: Sequence[str] = ()
    classes: Sequence[str] = ()
    roles: Sequence[str] = ()
    same: Sequence[str] = ()
    """`--same NAME=OTHER`: a name in the list means an existing name."""
    are_all_new: bool = False
    """Whether all other names that are similar to an existing one count as new."""
    skips_problems: bool = False
    is_dry_run: bool = False
    lines: Sequence[str] = ()
    """`--line NUMBER=READING`: whether to import a line, read it as headings or leave it out."""
    has_terminal: bool = False
    """Whether a person runs the command in a terminal, as opposed to a script."""
    joins_sheets: bool = False
    """Whether to read the other sheets with the same headings too."""

    @property
    def stops_at_similar_names(self) -> bool:
        """Whether a name that is similar to an existing one stops the import until an option explains it.

        That is so in a terminal, and with any option other than `--dry-run`. A script that passes no options
        relies on every new name being imported.
        """
        return replace(self, is_dry_run=False) != ListOptions()


@dataclass(frozen=True, slots=True)
class _Override:
    """One WORD=MEANING option, such as `--role Chair=lead`."""

    option: str
    """The option's name without the dashes, such as "role"."""
    word: str
    meaning: str

    @property
    def choice_name(self) -> str:
        """The name under which the importer looks up this override."""
        return build_choice_name(self.option, self.word)

    def build_error(self, reason: str) -> OptionsRefused:
        return OptionsRefused([f"--{self.option} {quote_text(self.word)}: {reason}"])


def plan_list_import(tx: Transaction, text: str, options: ListOptions) -> tuple[ParsedList, ImportPlan]:
    """Parses a list, and returns it with the plan of what importing it would change.

    Raises `ListRefused` or `OptionsRefused`.
    """
    overrides = [_normalise_meaning(tx, override) for override in _parse_overrides(options)]
    flags = ((ALL_NEW_CHOICE, options.are_all_new), (SKIP_PROBLEMS_CHOICE, options.skips_problems))
    choices: Choices = (
        *((a.choice_name, a.meaning) for a in overrides),
        *((name, "yes") for name, is_set in flags if is_set),
    )
    try:
        parsed_list = parse_import_list(tx, text, load_localizers(), choices, infers_names=True)
    except ListUnclear as error:
        _check_columns(overrides, error.columns)
        raise
    _check_columns(overrides, parsed_list.columns)
    _check_lines(overrides, parsed_list)
    plan = plan_import(tx, parsed_list, choices)
    # If the name in a `--same` option would still be added as new, the other name was not found.
    merged_choices = {
        build_choice_name(SAME_NAME_CHOICE, similar.name)
        for similar in plan.similar
        if similar.answer == similar.other
    }
    new_name_choices = {build_choice_name(SAME_NAME_CHOICE, row.name) for row in plan.new_organisations} | {
        build_choice_name(SAME_NAME_CHOICE, name)
        for name in (*plan.new_groups, *(entry.name for entry in plan.new_people))
    }
    for override in overrides:
        if override.choice_name in new_name_choices - merged_choices:
            raise override.build_error(f"{quote_text(override.meaning)} was not found")
    if plan.open_questions and options.stops_at_similar_names:
        raise OptionsRefused([*_describe_similar_names(plan), _SIMILAR_NAMES_REMEDY])
    return parsed_list, plan


def _describe_similar_names(plan: ImportPlan) -> list[str]:
    """Returns a sentence for each similar name that no option has explained."""
    return [
        f"{quote_text(similar.name)} is similar to {quote_text(similar.other)}."
        for similar in plan.open_questions
    ]


def list_warnings(plan: ImportPlan) -> list[str]:
    return [f"Warning: {sentence} It is treated as new." for sentence in _describe_similar_names(plan)]


def _parse_overrides(options: ListOptions) -> Iterator[_Override]:
    texts_by_option = {
        COLUMN_CHOICE: options.columns,
        "class": options.classes,
        "role": options.roles,
        SAME_NAME_CHOICE: options.same,
        LINE_CHOICE: options.lines,
    }
    for option, texts in texts_by_option.items():
        for text in texts:
            word, equals, meaning = (part.strip() for part in text.rpartition("="))
            if not (equals and meaning):
                raise _Override(option, text, "").build_error("use the format WORD=MEANING")
            yield _Override(option, word, meaning)


def _normalise_meaning(tx: Transaction, override: _Override) -> _Override:
    """Returns the override with its meaning spelled as the importer expects. Refuses an unknown meaning."""
    community = tx.community
    meaning = fold_text(override.meaning)
    if override.option == COLUMN_CHOICE:
        meanings = list_meanings(is_of_people=community.is_club)
        stored_meanings = {
            _format_column_meaning(column_meaning): column_meaning for column_meaning in (*meanings, LEFT_OUT)
        }
    elif override.option == "class":
        stored_meanings = {kind.slug: kind.slug for kind in community.kinds}
        meaning = kind.slug if (kind := find_kind(community.kinds, meaning)) else meaning
    elif override.option == "role":
        roles = list_role_names([load_localizers()("en")], is_of_people=community.is_club)
        stored_meanings = {role: role for _, role in roles} | {"member": "representative"}
    elif override.option == LINE_CHOICE:
        stored_meanings = {reading: reading for reading in (READ_AS_ENTRY, READ_AS_HEADINGS, LEFT_OUT)}
    else:
        return override
    if meaning not in stored_meanings:
        raise override.build_error(
            f"{quote_text(override.meaning)} is unknown; {suggest_word(meaning, stored_meanings)}"
        )
    return _Override(override.option, override.word, stored_meanings[meaning])


def _check_lines(overrides: Sequence[_Override], parsed_list: ParsedList) -> None:
    """Refuses a `--line` option unless the importer is in doubt about that line."""
    # A row is a pair of its line number and its cells.
    doubtful_lines = {str(doubt.row[0]) for doubt in parsed_list.doubts}
    for override in overrides:
        if override.option == LINE_CHOICE and override.word not in doubtful_lines:
            raise override.build_error("use a line number from the table")


def _format_column_meaning(meaning: str) -> str:
    """Returns a column's meaning as the operator types it. The importer calls an organisation "name"."""
    return "organisation" if meaning == "name" else meaning


def _check_columns(overrides: Sequence[_Override], columns: Sequence[Column]) -> None:
    """Refuses a `--column` option for a column that the list does not have."""
    choices = {choice for column in columns for choice in column.list_choice_names()}
    for override in overrides:
        if override.option == COLUMN_CHOICE and override.choice_name not in choices:
            remedy = suggest_word(override.word, (column.label for column in columns))
            raise override.build_error(f"the list has no such column; {remedy}")


def suggest_options(error: ListUnclear) -> str:
    """Returns a hint that names the options which may solve the list's problems."""
    faulty_columns = {problem.column for problem in error.problems}
    options = [
        f'--{subject} "WORD={subject.upper()}"' for subject in ("class", "role") if subject in faulty_columns
    ]
    meaning = "person" if error.lacks_names else "MEANING"
    options += [f'--column "HEADING={meaning}"', *(["--skip-problems"] if error.can_skip else ())]
    headings = ", ".join(quote_text(column.label) for column in error.columns)
    return f"Nothing was changed. These options may help: {', '.join(options)}. The headings are {headings}."


def _describe_inferred_columns(columns: Sequence[Column]) -> Iterator[str]:
    """Yields which columns the importer has guessed to contain names or email addresses."""
    for content, meanings in (("names", NAME_PARTS), ("email addresses", ("mail",))):
        labels = [
            quote_text(column.label)
            for column in columns
            if column.is_inferred and column.meaning in meanings
        ]
        if labels:
            noun = "column" if len(labels) == 1 else "columns"
            yield f"The {content} were taken from the {noun} {' and '.join(labels)}."


def describe_plan(
    file_name: str, parsed_list: ParsedList, plan: ImportPlan, *, is_done: bool
) -> Iterator[str]:
    """Yields the lines that summarise an import. `is_done` is False for a dry run."""
    verb = "Added" if is_done else "Would add"
    if parsed_list.rows or not parsed_list.has_people:
        added = format_count(len(plan.new_organisations), "organisation", "organisations")
        known = format_count(
            plan.known_count,
            "was already on the list and is unchanged",
            "were already on the list and are unchanged",
        )
        yield f"{verb} {added}; {known}."
    if parsed_list.has_people:
        new_count = len(plan.new_people)
        known = format_count(len(plan.people) - new_count, "was", "were")
        yield f"{verb} {format_count(new_count, 'person', 'people')}; {known} already known."
        groups = format_count(len(plan.new_groups), "group", "groups")
        yield f"{verb} {groups} and {format_count(plan.count_memberships(), 'role', 'roles')} in groups."
    for label, names in (
        ("New groups", list(plan.new_groups)),
        ("Confirmed by the list", [entry.label for entry in plan.people if entry.is_unconfirmed]),
        ("Skipped, because their membership has ended", plan.ended),
        ("No delegate is listed for", plan.without_delegate),
    ):
        more = f" and {len(names) - _MAX_NAMES_SHOWN} more" if len(names) > _MAX_NAMES_SHOWN else ""
        if names:
            yield f"{label}: {', '.join(map(quote_text, names[:_MAX_NAMES_SHOWN]))}{more}."
    if not any(column.heading for column in parsed_list.columns):
        readings = (
            f"{list_column.number}={_format_column_meaning(list_column.meaning)}"
            for list_column in parsed_list.columns
            if list_column.meaning
        )
        yield f"The list has no headings. Its columns are read as {', '.join(readings)}."
    yield from _describe_inferred_columns(parsed_list.columns)
    if parsed_list.ignored_columns:
        yield f"Ignored columns: {', '.join(map(quote_text, parsed_list.ignored_columns))}."
    yield from (str(to_file_problem(file_name, note)) for note in plan.notes.collect())
