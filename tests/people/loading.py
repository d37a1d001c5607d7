"""Loads a list in the chat, as the secretary “clerk”, or on the command line."""

from collections.abc import Mapping
from pathlib import Path
from typing import cast

from typer.testing import CliRunner, Result

import bot.__main__ as root
from adapters.program import cli
from adapters.program.startup import Program
from bot.args import Args
from bot.requests import Reply
from bot.views import Code, Form, Span, Text, plain
from tests.rigs.club import CLUB
from tests.rigs.office import Office, as_form, read_untouched


def show(office: Office, text: str) -> Form:
    return as_form(office.asks("clerk", "load", Args.from_form({"list": text})).view)


def send(office: Office, form: Form, answers: Mapping[str, str] = {}) -> Reply:
    """Sends a form with other values for the inputs that have these labels."""
    names = {field.label: field.name for field in form.inputs}
    fields = read_untouched(form) | {names[label]: value for label, value in answers.items()}
    return office.asks("clerk", "load", Args.from_form(fields))


def load(office: Office, text: str) -> str:
    """Loads a list as it is offered, and returns the sentences of its preview."""
    form = show(office, text)
    assert not isinstance(send(office, form).view, Form), read(form)
    return read(form)


def read(form: Form) -> str:
    """The form's paragraphs, with code in backticks."""
    paragraphs = (part.spans for part in form.intro if isinstance(part, Text))
    return "\n".join("".join(map(_read_span, spans)) for spans in paragraphs)


def _read_span(span: Span) -> str:
    return f"`{plain((span,))}`" if isinstance(span, Code) else plain((span,))


def list_people(office: Office) -> dict[str, str]:
    everybody = office.do(lambda tx: tx.people_lists.list_everybody())
    return {member.name: member.mail for member in everybody if member.name != "clerk"}


def load_list(file: Path, *options: str) -> Result:
    """Runs the command for a club's list. The club's data is next to the file."""
    environment = {"PLENARY_DATA": str(file.with_name("data")), "PLENARY_COMMUNITY": CLUB}
    program = cli.build_cli(cast(Program, root.LazyProgram()))
    return CliRunner().invoke(program, ["organisations", "load", str(file), *options], env=environment)
