"""Interprets the options of `plenary organisations load`, and describes the result of the import.

The importer guesses what the columns, lines and words of a spreadsheet mean. Options of the form WORD=MEANING
override its guesses: `--role Chair=lead` says that “Chair” means the role of lead. This module checks these
options, and passes them to the importer as choices, which are (name, value) pairs. A choice's name is built
from the option and the WORD, and its value is the MEANING.

A `ParsedList` is the content of the list, and an `ImportPlan` is what importing it would change. The plan's
`open_questions` are the names in the list that resemble an existing name, and that no option explains.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise

from adapters.file_problems import suggest_word, to_file_problem
from adapters.program.counts import format_count
from adapters.text.catalogues import load_localizers
from adapters.text_files import DecodedFile
from bot.domain.garbled_text import list_cells_with_lost_letters
from bot.domain.people.column_guesses import has_letters
from bot.domain.people.list_choices import (
    ALL_NEW_CHOICE,
    COLUMN_CHOICE,
    LEFT_OUT,
    LINE_CHOICE,
    READ_AS_ENTRY,
    READ_AS_HEADINGS,
    SAME_NAME_CHOICE,
    SKIP_PROBLEMS_CHOICE,
    STATUS_CHOICE,
    Choices,
    build_choice_name,
)
from bot.domain.people.list_lines import find_kind, read_cell
from bot.domain.people.list_plans import ImportPlan
from bot.domain.people.list_statuses import StatusColumn, build_status_key
from bot.domain.people.organisation_columns import NAME_PARTS, Column, list_meanings
from bot.domain.people.organisation_import import ListUnclear, ParsedList
from bot.domain.spelling import fold_text, quote_text
from bot.people.list_planning import plan_import
from bot.people.organisation_import import list_role_names, parse_import_list
from bot.ports import Transaction
from bot.ports.votes import Seals

_MAX_NAMES_SHOWN = 20
_MAX_COLUMNS_SUGGESTED = 5
_SIMILAR_NAMES_REMEDY = (
    'Nothing was changed. Use --same "NAME=OTHER" for names that are the same, and --all-new for the rest.'
)


class OptionsRefused(Exception):
    """An option does not fit the list, or one is missing. The message has one line per problem."""

    def __init__(self, lines: Sequence[str]) -> None:
        super().__init__("\n".join(lines))


@dataclass(frozen=True, slots=True)
class ListOptions:
    """The options of the command. Each text in them has the form WORD=MEANING, except for a status.

    `columns`, `classes` and `roles` are the values of `--column`, `--class` and `--role`. A class is a kind
    of organisation.
    """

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
    statuses: Sequence[str] = ()
    """`--status VALUE`: the values of the column “Status” whose lines are imported."""
    has_terminal: bool = False
    """Whether a person runs the command in a terminal, as opposed to a script."""
    joins_sheets: bool = False
    """Whether to read the other sheets with the same headings too."""
    accepts_spelling: bool = False
    """Whether to import names whose letters may have been misread or lost."""

    @property
    def stops_at_doubts(self) -> bool:
        """Whether a similar name or a doubtful spelling stops the import until an option explains it.

        That is so in a terminal, and with any option other than `--dry-run`. A script that passes no options
        relies on every new name being imported.
        """
        default_options = ListOptions()  # `has_terminal` is False by default, so a terminal also differs
        return replace(self, is_dry_run=False) != default_options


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


def plan_list_import(
    tx: Transaction, text: str, seals: Seals, options: ListOptions
) -> tuple[ParsedList, ImportPlan]:
    """Parses a list, and returns it with the plan of what importing it would change.

    Raises `ListRefused` or `OptionsRefused`.
    """
    overrides = [_normalise_meaning(tx, override) for override in _parse_overrides(options)]
    choices = _build_choices(overrides, options)
    try:
        parsed_list = parse_import_list(tx, text, load_localizers(), choices, infers_names=True)
    except ListUnclear as error:
        _check_columns(overrides, error.columns)  # a wrong option is reported instead of the list's problems
        _check_statuses(options, error.status_column)
        raise
    _check_columns(overrides, parsed_list.columns)
    _check_statuses(options, parsed_list.status_column)
    _check_lines(overrides, parsed_list)
    plan = plan_import(tx, parsed_list, load_localizers(), seals, choices)
    _check_same_names(overrides, plan)
    if plan.open_questions and options.stops_at_doubts:
        raise OptionsRefused([*_describe_similar_names(plan), _SIMILAR_NAMES_REMEDY])
    return parsed_list, plan


def _build_choices(overrides: Sequence[_Override], options: ListOptions) -> Choices:
    choices = [(override.choice_name, override.meaning) for override in overrides]
    if options.are_all_new:
        choices.append((ALL_NEW_CHOICE, "yes"))
    if options.skips_problems:
        choices.append((SKIP_PROBLEMS_CHOICE, "yes"))
    if options.statuses:
        choices.append(
            (STATUS_CHOICE, ",".join(build_status_key(read_cell(text)) for text in options.statuses))
        )
    return tuple(choices)


def _check_statuses(options: ListOptions, status_column: StatusColumn | None) -> None:
    """Refuses a `--status` option for a status that the list does not have."""
    for text in options.statuses:
        override = _Override(STATUS_CHOICE, text, meaning="")
        if status_column is None:
            raise override.build_error("no column of statuses is read; give it the heading `Status`")
        if build_status_key(read_cell(text)) not in status_column.chosen_keys:
            remedy = suggest_word(text, (status.text for status in status_column.statuses if status.text))
            raise override.build_error(f"no line has this status; {remedy}")


def _list_new_names(plan: ImportPlan) -> list[str]:
    return [
        *(row.name for row in plan.new_organisations),
        *plan.new_groups,
        *(person.name for person in plan.new_people),
    ]


def check_spelling(file: DecodedFile, plan: ImportPlan, options: ListOptions) -> None:
    """Refuses to store names that may be garbled, because a second import would not correct them."""
    if options.accepts_spelling or not options.stops_at_doubts:
        return
    appointees = (name for row in plan.new_organisations for name in (row.delegate, row.alternate))
    names = "\n".join((*_list_new_names(plan), *appointees))
    if list_cells_with_lost_letters(names) or (file.code_page and not names.isascii()):
        remedy = "Nothing was changed. If the names are spelt correctly, add --accept-spelling."
        raise OptionsRefused([f"Check the list ({file.note}).", remedy])


def _check_same_names(overrides: Sequence[_Override], plan: ImportPlan) -> None:
    """Refuses `--same NAME=OTHER` if NAME would still be added as new, because OTHER was not found."""
    # If a choice has merged two similar names, `answer` is the other name.
    merged_names = [similar.name for similar in plan.similar if similar.answer == similar.other]
    choices_for_new_names = {build_choice_name(SAME_NAME_CHOICE, name) for name in _list_new_names(plan)}
    choices_for_merged_names = {build_choice_name(SAME_NAME_CHOICE, name) for name in merged_names}
    unmerged_choices = choices_for_new_names - choices_for_merged_names
    for override in overrides:
        if override.choice_name in unmerged_choices:
            raise override.build_error(f"{quote_text(override.meaning)} was not found")


def _describe_similar_names(plan: ImportPlan) -> list[str]:
    """Returns a sentence for each similar name that no option has explained.

    Namesakes are shown with their email addresses.
    """
    pairs = (one.labels if one.name == one.other else (one.name, one.other) for one in plan.open_questions)
    return [f"{quote_text(name)} is similar to {quote_text(other)}." for name, other in pairs]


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
                raise _Override(option, word=text, meaning="").build_error("use the format WORD=MEANING")
            yield _Override(option, word, meaning)


def _normalise_meaning(tx: Transaction, override: _Override) -> _Override:
    """Returns the override with its meaning spelled as the importer expects. Refuses an unknown meaning."""
    community = tx.community
    is_of_people = community.is_club  # its members are people instead of organisations
    typed = fold_text(override.meaning)
    # `spellings` maps each meaning that the operator may type to the importer's word for it.
    if override.option == COLUMN_CHOICE:
        meanings = (*list_meanings(is_of_people=is_of_people), LEFT_OUT)
        spellings = {_format_column_meaning(meaning): meaning for meaning in meanings}
    elif override.option == "class":  # a kind of organisation
        spellings = {kind.slug: kind.slug for kind in community.kinds}
        if named_kind := find_kind(community.kinds, typed):
            typed = named_kind.slug
    elif override.option == "role":
        english = load_localizers()("en")
        roles = list_role_names([english], is_of_people=is_of_people)
        # An ordinary member of a group has the role "representative".
        spellings = {role: role for _word, role in roles} | {"member": "representative"}
    elif override.option == LINE_CHOICE:
        spellings = {reading: reading for reading in (READ_AS_ENTRY, READ_AS_HEADINGS, LEFT_OUT)}
    else:  # `--same` accepts any name
        return override
    if typed not in spellings:
        suggestion = suggest_word(typed, spellings)
        raise override.build_error(f"{quote_text(override.meaning)} is unknown; {suggestion}")
    return _Override(override.option, override.word, spellings[typed])


def _check_lines(overrides: Sequence[_Override], parsed_list: ParsedList) -> None:
    """Refuses a `--line` option unless the importer has listed that line among its `doubts`.

    These are the lines that the operator may want to have read in another way.
    """
    doubtful_rows = (doubt.row for doubt in parsed_list.doubts)
    doubtful_lines = {str(line_number) for line_number, _cells in doubtful_rows}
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
    """Returns a hint that names the options which may solve the list's problems.

    `error.lacks_names` means that the importer cannot tell which column holds the names. `error.can_skip`
    means that it would help to leave out the lines with problems.
    """
    status_hint = (
        _suggest_statuses(error.status_column) if error.status_column and error.lacks_statuses else ""
    )
    if status_hint and len(error.problems) == 1:
        return f"Nothing was changed. {status_hint}"
    faulty_columns = {problem.column for problem in error.problems}
    options = [
        f'--{option} "WORD={option.upper()}"' for option in ("class", "role") if option in faulty_columns
    ]
    meaning = "person" if error.lacks_names else "MEANING"
    options.append(f'--column "HEADING={meaning}"')
    if error.can_skip:
        options.append("--skip-problems")
    headings = ", ".join(quote_text(column.label) for column in error.columns)
    hint = f"Nothing was changed. These options may help: {', '.join(options)}. The headings are {headings}."
    name_hints = _suggest_name_columns(error.columns) if error.lacks_names else ()
    return "\n".join(filter(None, (hint, *name_hints, status_hint)))


def _suggest_statuses(status_column: StatusColumn) -> str:
    statuses = ", ".join(
        f"{quote_text(status.text) if status.text else 'empty'} ({status.line_count})"
        for status in status_column.statuses[:_MAX_NAMES_SHOWN]
    )
    more = "…" if len(status_column.statuses) > _MAX_NAMES_SHOWN else "."
    return (
        f"The statuses are {statuses}{more} "
        'Add --status "VALUE" for each one to import, and --status "" for empty cells. '
        f'To import every line, use --column "{status_column.column.label}=none".'
    )


def _suggest_name_columns(columns: Sequence[Column]) -> Iterator[str]:
    """Yields the options for each way to read the names, with the name that they would give."""
    unknown_columns = (column for column in columns if not (column.meaning or column.is_chosen))
    text_columns = [column for column in unknown_columns if has_letters(column.sample)]
    del text_columns[_MAX_COLUMNS_SUGGESTED:]
    for first, last in pairwise(text_columns):
        name = quote_text(f"{first.sample} {last.sample}")
        options = f"--column {first.number}=first-name --column {last.number}=last-name"
        yield f"If {name} is a person's name: {options}"
    for column in text_columns:
        yield f"If {quote_text(column.sample)} is a person's name: --column {column.number}=person"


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
    yield from _describe_counts(verb, parsed_list, plan)
    yield from _describe_names(plan)
    yield from _describe_columns(parsed_list)
    # The notes say what is left out, and why.
    yield from (str(to_file_problem(file_name, note)) for note in plan.notes.collect())


def _describe_counts(verb: str, parsed_list: ParsedList, plan: ImportPlan) -> Iterator[str]:
    """Yields how many organisations, people, groups and roles are new. `verb` begins each line."""
    # `rows` are the list's organisations. A list of people need not name any.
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


def _describe_names(plan: ImportPlan) -> Iterator[str]:
    """Yields the names of the groups, people and organisations that the operator should know about."""
    for label, names in (
        ("New groups", list(plan.new_groups)),
        # These people are known, but have no confirmed organisation yet.
        ("Confirmed by the list", [entry.label for entry in plan.people if entry.is_unconfirmed]),
        ("Skipped, because their membership has ended", plan.ended),
        ("No delegate is listed for", plan.without_delegate),
    ):
        if names:
            shown = ", ".join(map(quote_text, names[:_MAX_NAMES_SHOWN]))
            hidden_count = len(names) - _MAX_NAMES_SHOWN
            more = f" and {hidden_count} more" if hidden_count > 0 else ""
            yield f"{label}: {shown}{more}."


def _describe_columns(parsed_list: ParsedList) -> Iterator[str]:
    """Yields what the importer has guessed about the columns, and which it has ignored."""
    if not any(column.heading for column in parsed_list.columns):
        readings = (
            f"{column.number}={_format_column_meaning(column.meaning)}"
            for column in parsed_list.columns
            if column.meaning
        )
        yield f"The list has no headings. Its columns are read as {', '.join(readings)}."
    yield from _describe_inferred_columns(parsed_list.columns)
    if parsed_list.ignored_columns:
        yield f"Ignored columns: {', '.join(map(quote_text, parsed_list.ignored_columns))}."
