"""Fills in the form of a decision, as a secretary does after a show of hands."""

from bot.args import Args, split_command
from bot.domain.meetings.decisions import Entry
from bot.requests import Reply
from bot.views import Form
from tests.crowd.screens import read_view
from tests.rigs.office import Office, as_form, read_untouched

TOUR = "We go on tour to Bruges"


def open_form(office: Office, name: str, line: str = "decide 1") -> Form:
    return as_form(office.asks(name, *split_command(line)).view)


def submit(office: Office, name: str, form: Form, hands: str | None = None, **fields: str) -> Reply:
    """`hands` are those for, against and abstaining: "4/9/2"."""
    numbers = (
        zip(("hands_for", "hands_against", "abstentions"), hands.split("/"), strict=True) if hands else ()
    )
    return office.asks(
        name, form.command, Args.from_form({**read_untouched(form), **dict(numbers), **fields})
    )


def record(office: Office, name: str, hands: str | None, **fields: str) -> Reply:
    return submit(office, name, open_form(office, name), hands, **{"text": TOUR, **fields})


def correct(office: Office, name: str, number: str, hands: str | None, **fields: str) -> Reply:
    return submit(office, name, open_form(office, name, f"decide {number}"), hands, **fields)


def read_reply(reply: Reply) -> str:
    return read_view(reply.view)


def list_recorded(office: Office) -> list[Entry]:
    return [*office.do(lambda tx: tx.decisions.of_meeting(1))]
