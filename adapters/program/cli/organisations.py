"""Declares `plenary organisations`, which imports a list of organisations or people, or prints a sample."""

import sys
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

if TYPE_CHECKING:
    from adapters.program.startup import Program


FileArgument = Annotated[Path, typer.Argument(exists=True, dir_okay=False, readable=True)]
ColumnsOption = Annotated[
    list[str] | None,
    typer.Option(
        metavar="HEADING=MEANING",
        help="What a column contains, such as person, organisation, class, group or none.",
    ),
]
ClassesOption = Annotated[
    list[str] | None,
    typer.Option(
        "--class",
        metavar="WORD=CLASS",
        help="The category that a word stands for. Use =CLASS for empty cells.",
    ),
]
RolesOption = Annotated[
    list[str] | None, typer.Option(metavar="WORD=ROLE", help="The role that a word stands for.")
]
SameOption = Annotated[
    list[str] | None, typer.Option(metavar="NAME=OTHER", help="Treat a name on the list as an existing name.")
]
LinesOption = Annotated[
    list[str] | None,
    typer.Option("--line", metavar="NUMBER=READING", help="How to read a line: load, headings or none."),
]
StatusesOption = Annotated[
    list[str] | None,
    typer.Option(metavar="VALUE", help='Import the lines with this status. Use "" for empty cells.'),
]
AllNewOption = Annotated[bool, typer.Option("--all-new", help="Treat all other similar names as new.")]
SkipOption = Annotated[bool, typer.Option("--skip-problems", help="Skip the lines that have problems.")]
DryRunOption = Annotated[
    bool, typer.Option("--dry-run", help="Show what would be added, without importing anything.")
]
SheetsOption = Annotated[
    bool, typer.Option("--all-sheets", help="Also read the other sheets with the same headings.")
]
SpellingOption = Annotated[
    bool, typer.Option("--accept-spelling", help="Import names whose accents had to be guessed.")
]
PeopleOption = Annotated[bool, typer.Option("--people", help="Print a list with one line per person.")]


def add_commands(app: typer.Typer, program: Program) -> None:
    organisations = typer.Typer(no_args_is_help=True, help="Import a list of organisations or people.")
    app.add_typer(organisations, name="organisations")

    @organisations.command("load")
    def load_organisations(
        file: FileArgument,
        column: ColumnsOption = None,
        class_: ClassesOption = None,
        role: RolesOption = None,
        same: SameOption = None,
        line: LinesOption = None,
        status: StatusesOption = None,
        all_new: AllNewOption = False,
        skip_problems: SkipOption = False,
        dry_run: DryRunOption = False,
        all_sheets: SheetsOption = False,
        accept_spelling: SpellingOption = False,
    ) -> None:
        """Import organisations, or people with their groups, from a spreadsheet or a CSV file."""
        from adapters.file_problems import to_file_problem
        from adapters.program.organisation_lists import ListOptions, OptionsRefused, suggest_options
        from bot.domain.people.organisation_import import ListUnclear
        from bot.domain.tables import ListRefused

        options = ListOptions(
            columns=column or (),
            classes=class_ or (),
            roles=role or (),
            same=same or (),
            are_all_new=all_new,
            skips_problems=skip_problems,
            is_dry_run=dry_run,
            lines=line or (),
            statuses=status or (),
            has_terminal=sys.stdin.isatty() and sys.stdout.isatty(),
            joins_sheets=all_sheets,
            accepts_spelling=accept_spelling,
        )
        try:
            summary, warnings = program.load_organisations(file, options)
        except OptionsRefused as refused:
            typer.echo(str(refused), err=True)
            raise typer.Exit(2) from None
        except ListRefused as refused:
            for problem in refused.problems:
                typer.echo(str(to_file_problem(file.name, problem)), err=True)
            for note in getattr(refused, "__notes__", ()):
                typer.echo(note, err=True)
            # Options can give the columns or words other meanings, which may solve these problems.
            if isinstance(refused, ListUnclear):
                typer.echo(suggest_options(refused), err=True)
            raise typer.Exit(2) from None
        typer.echo(summary)
        for warning in warnings:
            typer.echo(warning, err=True)

    @organisations.command("sample")
    def sample(people: PeopleOption = False) -> None:
        """Print a sample list to fill in, with a line for each category in your community."""
        typer.echo(_build_sample(wants_people=people), nl=False)


def _build_sample(*, wants_people: bool) -> str:
    from adapters.formats.community import load_community_text, read_community
    from adapters.program.settings_sources import read_settings
    from bot.domain.people.list_samples import build_organisations_sample, build_people_sample

    source, label = load_community_text(read_settings().community)
    # Also accept a file for an earlier version, which did not have to say who votes.
    community = read_community(source, label, allow_unclear_voters=True)
    if wants_people or community.is_club:  # a club's members are people instead of organisations
        return build_people_sample(community)
    return build_organisations_sample(community.kinds)
