"""What happens if a club's secretary picks a lookalike in a form."""

from collections.abc import Iterator, Mapping
from pathlib import Path
from uuid import uuid4

import pytest

from bot.args import Args
from bot.domain.people.people import IdentityKey
from bot.facts.lookalikes import list_pairs
from bot.facts.votes import count_voting_members
from bot.requests import ConversationKey, Hints, Reply, Request
from bot.views import to_plain_text
from tests.people.channel_club import HERE, LISTED, NewClub, list_options
from tests.rigs.office import as_form, read_untouched

ANA = Hints(name="Ana", mail="ana@example.org")
GROUP = {"name": "Woodwork", "purpose": "Keep the workshop running", "lead": "<@Ana>"}


@pytest.fixture
def club(tmp_path: Path) -> Iterator[NewClub]:
    with NewClub(tmp_path) as office:
        yield office


def submit(club: NewClub, command: str, fields: Mapping[str, str]) -> Reply:
    """Sam submits a form in Slack, in which Ana is picked."""
    chat = ConversationKey(*HERE, "DSam", personal=True)
    sam, key = IdentityKey(*HERE, "Sam"), uuid4().hex
    return club.replies(
        Request(key, sam, chat, command, Args.from_form(fields), form=key, picked={"Ana": ANA})
    )


@LISTED
def test_the_command_waits_for_the_pair_and_applies_to_the_listed_member(
    club: NewClub, name: str, address: str
) -> None:
    listed = club.lists(name, address)

    question = as_form(submit(club, "new group", GROUP).view)
    assert list_options(question) == [[f"Ana in Slack is the listed {name}, {address}"]]
    assert not club.do(lambda tx: tx.accounts.of_member(listed.id))

    assert submit(club, "new group", read_untouched(question)).is_saved
    assert club.find_owner("Ana").id == listed.id
    assert club.do(lambda tx: tx.memberships.of_member(listed.id))
    assert club.do(count_voting_members) == 2


@LISTED
def test_a_deselected_pair_gives_the_form_back(club: NewClub, name: str, address: str) -> None:
    listed = club.lists(name, address)
    question = as_form(submit(club, "new group", GROUP).view)

    form = as_form(submit(club, "new group", {**read_untouched(question), "pairs": ""}).view)

    assert f"type #{listed.id} instead" in to_plain_text(form.intro)
    assert read_untouched(form)["purpose"] == GROUP["purpose"]
    assert len(club.do(list_pairs)) == 1
    assert submit(club, "new group", read_untouched(form)).is_question


def test_linking_a_pair_does_not_answer_the_question_of_the_command(club: NewClub) -> None:
    listed = club.lists("Ana")
    question = as_form(submit(club, "left", {"person": "<@Ana>"}).view)

    assert submit(club, "left", read_untouched(question)).is_question
    assert club.find_owner("Ana").id == listed.id
    assert club.find_owner("Ana").is_in_community


def test_a_lookalike_can_be_picked_to_settle_their_pair(club: NewClub) -> None:
    member = club.lists("Ana")

    reply = submit(club, "not-same", {"person": "<@Ana>", "other": f"#{member.id}"})

    assert reply.is_saved
    assert club.do(count_voting_members) == 3
