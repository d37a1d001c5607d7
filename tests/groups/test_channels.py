"""The languages in which a channel shows a group, and the last day of an extended mandate."""

from datetime import UTC, datetime

from bot.args import split_command
from bot.domain.people.people import IdentityKey, Platform
from bot.requests import ConversationKey, Request
from tests.rigs.office import Office
from tests.rigs.reading import lines
from tests.rigs.room import Room

HALL = ConversationKey(Platform.WEB, "web", "hall", personal=False)


def test_languages_are_known_by_codes_and_names_and_kept_once(staffed: Office) -> None:
    typed = {
        "in FR": ("fr",),
        "in fr,fr": ("fr",),
        "in Fr / EN": ("fr", "en"),
        "in français and English": ("fr", "en"),
        "in en, fr, en": ("en", "fr"),
    }
    found = {}
    for number, words in enumerate(typed):
        key = IdentityKey(Platform.WEB, "web", "clerk")
        staffed.gets(Request(f"f{number}", key, HALL, *split_command(f"follow training {words}")))
        shown = staffed.do(lambda tx: tx.conversations.get(HALL))
        found[words] = shown.languages if shown else ()

    assert found == typed


def test_an_extension_is_compared_with_the_day_of_the_community(staffed: Office) -> None:
    staffed.now = datetime(2027, 1, 4, 23, 30, tzinfo=UTC)  # half past midnight in Rome

    answer = staffed.says("clerk", "group training extend until 2027-01-05 under “Decision 4”")

    assert "is too early" in answer


def test_a_channel_says_which_group_it_no_longer_shows(room: Room) -> None:
    first = room.office.chats("clerk", "follow training", "C1")
    second = room.office.chats("clerk", "follow procurement", "C1")

    assert "no longer" not in lines(first)
    assert (
        "A channel can only be linked to one group, so this channel is no longer linked to Training."
        in lines(second)
    )
