"""Steps that tests of groups share."""

from dataclasses import replace

from bot.args import Args, split_command
from bot.people import founding
from bot.ports import Transaction
from bot.reply_json import decode_reply
from bot.requests import Reply
from bot.views import Card, Form
from tests.rigs.communities import described, read_by_hand
from tests.rigs.office import Office, as_form, read_untouched
from tests.rigs.outgoing import deliver
from tests.rigs.reading import lines
from tests.rigs.timely import Timely


def receive(timely: Timely, *kinds: str) -> dict[str, Card]:
    """Sends all due messages, and returns those of these kinds by reader."""
    timely.later(seconds=1)
    return {name: card for kind, name, card in timely.do(deliver) if kind in kinds}


def founding_again(tx: Transaction) -> None:
    """Does the same as a start."""
    source = read_by_hand()
    founding.load_community(tx, described(source), source)


def pass_week(timely: Timely) -> list[tuple[str, str]]:
    """The readers and texts of the news of the next seven days."""
    news = []
    for _ in range(14):
        timely.later(hours=12)
        news += [(name, lines(card)) for name, card in receive(timely, "news").items()]
    return news


def save_form(office: Office, name: str, form: Form, /, **changes: str) -> Reply:
    """Sends a form as a platform does: with all its values, of which some may be changed."""
    return office.asks(name, form.command, Args.from_form(read_untouched(form) | changes))


def open_form(office: Office, name: str, line: str) -> Form:
    return as_form(office.asks(name, *split_command(line)).view)


def guess(office: Office, name: str, command: str, **values: str) -> Reply:
    """The answer to a command that Plenary has guessed from a sentence."""
    office.says(name, "me")
    request = replace(office.last, id=f"{office.last.id}-guess", command=command, is_guess=True)
    return decode_reply(office.gets(replace(request, args=Args.from_names(values))))
