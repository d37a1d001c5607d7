"""No command and no kind of message shows members' texts to somebody who is unconfirmed or has left.

The cases come from the registries, so a new command or kind is tried too. `test_routes.py` does the same for
every route.
"""

from itertools import product

import pytest

from bot.args import split_command
from bot.domain.policy import Action
from bot.prompts import kinds
from tests.rights import contents as c
from tests.rights.routes import SECRETS
from tests.rights.sweeping import ask, draw_messages, list_arguments
from tests.rights.web_world import WebWorld
from tests.rigs.office import REGISTRY

pytestmark = pytest.mark.slow

OUTSIDERS = ("unconfirmed", "left")
SENTENCES = (
    "what is new in Training?",
    "when is the next call?",
    "what was decided about the fee?",
    "who hosts a course in Goma?",
    "I vote yes",
    "yes",
    "I cannot come to the Training call",
)
FOR_ANYBODY = {
    "account-ended", "accounts-apart", "admitted", "calendar-invitation", "enquiry-reply", "left",
    "account-change", "account-change-ended", "accounts-joined", "profile-changed", "mail-profile-changed",
    "mail-code", "mail-invitation", "mail-sign-in", "mail-welcome", "office",
    "poll-schedule-stopped", "refused-claim", "reply-unconfirmed", "rewritten", "to-be-forgotten",
}  # fmt: skip
"""Messages about the reader's own account or poll, cancellations for their calendar, and edits of others."""


def find_secrets(shown: object, reader: str) -> list[str]:
    text = repr(shown)
    return [words for words, who in SECRETS.items() if words in text and (reader, "off") not in who]


@pytest.mark.parametrize("reader", OUTSIDERS)
def test_no_command_shows_members_texts_to_outsiders(web_world: WebWorld, reader: str) -> None:
    leaks = []
    for command in REGISTRY.commands.values():
        for args, in_chat in product(list_arguments(command), (False, True) if command.reads else (False,)):
            reply = ask(web_world, reader, command.name, args, in_chat=in_chat)
            if found := find_secrets(reply, reader):
                leaks.append(f"{command.name} {args.by_name}: {found}")
            if "Something went wrong" in repr(reply):
                leaks.append(f"{command.name} {args.by_name}: fails")

    assert not leaks, "\n".join(leaks)


@pytest.mark.parametrize(("reader", "sentence"), [*product(OUTSIDERS, SENTENCES)])
def test_no_typed_sentence_shows_members_texts_to_outsiders(
    web_world: WebWorld, reader: str, sentence: str
) -> None:
    assert find_secrets(ask(web_world, reader, *split_command(sentence), in_chat=True), reader) == []


@pytest.mark.parametrize(
    ("name", "words"),
    [("read-update", c.UPDATE), ("show", c.UPDATE), ("calls", c.CALL_LINK), ("outputs", c.SHARED_OUTPUT)],
)
def test_the_arguments_tried_for_outsiders_do_show_the_texts_to_a_member(
    web_world: WebWorld, name: str, words: str
) -> None:
    arguments = list_arguments(REGISTRY.commands[name])

    assert any(words in repr(ask(web_world, "group-member", name, a, in_chat=False)) for a in arguments)


def test_only_messages_about_their_own_account_are_for_anybody() -> None:
    assert {
        kind.name for kind in kinds.KINDS_BY_NAME.values() if kind.audience.right is Action.HELP
    } == FOR_ANYBODY


@pytest.mark.parametrize("reader", OUTSIDERS)
def test_no_message_shows_them_what_members_write(web_world: WebWorld, reader: str) -> None:
    drawn = web_world.office.do(
        lambda tx: {name: draw_messages(tx, reader, name) for name in kinds.KINDS_BY_NAME}
    )

    assert {name for name, parts in drawn.items() if set(parts) != {None, "Notification"}} <= FOR_ANYBODY
    assert find_secrets(drawn, reader) == []
