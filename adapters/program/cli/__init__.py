"""Builds the `plenary` command line with Typer.

The commands only parse options and print results, and `startup.Program` does most of the work. They import
what they need inside their functions, so that small commands start quickly. The docstring of a command is its
`--help` text.
"""

import sys
from collections.abc import Callable
from importlib.metadata import version
from typing import TYPE_CHECKING, Annotated

import typer

from adapters.program import setup_options
from adapters.program.cli import community, counts, database, manifests, organisations, record, running
from bot.domain.refusal import Refusal

if TYPE_CHECKING:
    from adapters.program.startup import Program


VersionOption = Annotated[
    bool,
    typer.Option(
        "--version",
        callback=lambda asked: _print_version(asked),  # noqa: PLW0108 - it is defined below
        is_eager=True,
        help="Show the version and exit.",
    ),
]


def build_cli(program: Program) -> typer.Typer:
    app = typer.Typer(no_args_is_help=True, add_completion=False, pretty_exceptions_enable=False,
                      rich_markup_mode=None,  # loading Rich takes longer than everything else in --help
                      help="Working groups and formal votes across Slack, Teams and the web.")  # fmt: skip
    _add_version_option(app)
    setup_options.add_commands(app)
    running.add_commands(app, program)
    community.add_commands(app, program)
    organisations.add_commands(app, program)
    _add_secretary_command(app, program)
    database.add_commands(app, program)
    record.add_commands(app, program)
    manifests.add_commands(app)
    counts.add_commands(app)
    for command in app.registered_commands:  # otherwise the list cuts each summary after one line
        command.short_help = (command.callback.__doc__ or "").partition("\n")[0]
    return app


def _add_version_option(app: typer.Typer) -> None:
    @app.callback()
    def main(version: VersionOption = False) -> None:
        pass  # the option's own callback prints the version


def _print_version(is_requested: bool) -> None:
    if is_requested:
        typer.echo(f"plenary {version('plenary-bot')}")
        raise typer.Exit


def _add_secretary_command(app: typer.Typer, program: Program) -> None:
    @app.command("invite-secretary")
    def invite_secretary(name: str) -> None:
        """Print an invitation code for a new secretary, valid for 24 hours."""
        try:
            typer.echo(program.invite_secretary(name))
        except Refusal as refusal:
            parts = filter(None, (refusal.phrase, refusal.remedy))
            message = " ".join(part.message.format_map(part.values) for part in parts)
            raise typer.BadParameter(message, param_hint="NAME") from None


def run_cli(app: typer.Typer, list_operator_errors: Callable[[], tuple[type[Exception], ...]]) -> None:
    """Runs the command line.

    `list_operator_errors` returns the types of error that an operator can fix. For these it prints only the
    message, and exits with code 2.
    """
    try:
        app()
    except Exception as error:
        if not isinstance(error, list_operator_errors()):
            raise
        typer.echo(str(error), err=True)
        sys.exit(2)
