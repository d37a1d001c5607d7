"""Whom a club's secretary is offered to add from a channel, and what her answer does."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.args import Args
from bot.domain.people.people import IdentityKey, Platform
from bot.facts.lookalikes import list_pairs
from bot.facts.votes import count_voting_members
from bot.people.closed_accounts import record_account_status
from bot.requests import Hints
from bot.sending import rate_limits
from bot.sending.buckets import Rate
from bot.views import to_plain_text
from tests.people.channel_club import HERE, LISTED, MOTION, NewClub, list_options
from tests.rigs.office import read_untouched


@pytest.fixture
def club(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[NewClub]:
    monkeypatch.setitem(rate_limits.ROSTER_RATES, Platform.SLACK, Rate(burst=1e6, per_second=1e6))
    with NewClub(tmp_path) as office:
        yield office


def test_the_preview_offers_to_add_people_until_a_secretary_has_decided(club: NewClub) -> None:
    club.writes("Ana", name="Ana")
    fields = club.choose()

    card = club.chats("Sam", MOTION)

    first, second = to_plain_text(card.body).splitlines()
    assert first.startswith("All 2 members can vote. Voting will be open until ")
    assert second == "1 other person in the channel is not a member yet and cannot vote."
    assert [button.label for button in card.buttons[:3]] == ["Add these people first", "Open voting", "Edit"]
    club.send(fields)
    assert club.chats("Sam", "drafts 1").buttons[0].label == "Open voting"


def test_a_form_decides_once_and_only_about_the_people_that_it_showed(club: NewClub) -> None:
    fields = club.choose("Ana")
    club.slack.channels["C1"].append("Cleo")
    assert club.list_offered(hours=6) == ["Ana", "Ben", "Cleo"]

    assert "1 member added" in club.send(fields)
    assert "No members were added" in club.send(fields)

    assert club.do(count_voting_members) == 2
    assert club.list_offered(days=100) == ["Cleo"]


def test_somebody_who_was_left_out_has_to_ask(club: NewClub) -> None:
    club.send(club.choose())

    club.writes("Ben", "organisation", name="Ben")
    assert club.do(count_voting_members) == 1
    club.does("Sam", "confirm Ben")
    assert club.do(count_voting_members) == 2


@pytest.mark.parametrize("line", ["left Ana", "forget Ana"])
def test_former_members_are_neither_looked_up_nor_added_by_an_old_form(club: NewClub, line: str) -> None:
    fields = club.choose("Ana", "Ben")
    club.send(fields)
    club.slack.asked.clear()
    club.does("Sam", line)
    club.now += timedelta(days=8)
    club.forget()

    assert club.list_offered() == []
    club.send(fields)
    assert club.do(count_voting_members) == 2
    assert club.slack.asked == []


def test_people_who_go_while_the_form_is_open_are_not_added(club: NewClub) -> None:
    fields = club.choose("Ana", "Ben")
    club.slack.channels["C1"].remove("Ana")
    club.do(lambda tx: record_account_status(tx, IdentityKey(*HERE, "Ben"), is_closed=True))

    assert club.list_offered(hours=6) == []
    assert "No members were added" in club.send(fields)


@LISTED
def test_a_listed_member_gets_their_account_and_no_second_vote(
    club: NewClub, name: str, address: str
) -> None:
    listed = club.lists(name, address)
    form = club.open_form()
    assert list_options(form) == [[f"Ana in Slack is the listed {name}, {address}"], ["Ben"]]
    assert "If you add everyone below, 3 members will be able to vote. Quorum: 2 of 3" in to_plain_text(
        form.intro
    )
    assert "1 other person in the channel is not" in to_plain_text(club.chats("Sam", MOTION).body)

    receipt = club.send(read_untouched(form))

    for words in ("1 member added", "1 account was linked", "3 members can vote"):
        assert words in receipt
    assert club.find_owner("Ana").id == listed.id
    assert club.list_offered() == []


@LISTED
def test_a_deselected_pair_is_a_task_and_is_not_linked(club: NewClub, name: str, address: str) -> None:
    listed = club.lists(name, address)

    assert "Ana was not added" in club.send({**read_untouched(club.open_form()), "pairs": ""})

    club.writes("Ana", name="Ana", mail="ana@example.org")
    ana = club.find_owner("Ana")
    assert not ana.is_in_community
    assert [(pair.newcomer.id, pair.known.id) for pair in club.do(list_pairs)] == [(ana.id, listed.id)]
    assert club.list_offered(days=8) == []
    club.does("Sam", f"not-same #{ana.id} as #{listed.id}")
    assert club.do(count_voting_members) == 4


def test_a_pair_is_not_linked_if_the_member_has_got_an_account_since(club: NewClub) -> None:
    listed = club.lists("Ana", "ana@home.example")
    fields = read_untouched(club.open_form())
    club.writes("Annie", name="Ana", mail="ana@home.example")

    club.send(fields)

    assert [account.key.user for account in club.do(lambda tx: tx.accounts.of_member(listed.id))] == ["Annie"]
    assert not club.do(lambda tx: tx.account_changes.list_pending())
    assert club.list_offered() == ["Ana"]


def test_the_preview_misses_nobody_if_only_pairs_are_left(club: NewClub) -> None:
    club.lists("Ana")
    club.lists("Ben")

    assert list_options(club.open_form()) == [
        ["Ana in Slack is the listed Ana", "Ben in Slack is the listed Ben"]
    ]
    assert club.chats("Sam", MOTION).buttons[0].label == "Open voting"


@pytest.mark.parametrize(
    "profile", [Hints(name="Sam"), Hints(name="Ana"), Hints(name="Ben", mail="ana@example.org")]
)
def test_a_lookalike_of_somebody_with_an_account_waits_and_is_not_counted(
    club: NewClub, profile: Hints
) -> None:
    club.slack.profiles["Ben"] = profile
    form = club.open_form()
    assert "2 members will be able to vote" in to_plain_text(form.intro)
    assert f"{profile.name} will not be added yet" in to_plain_text(form.intro)

    receipt = club.send(read_untouched(form))

    for words in ("1 member added", "2 members can vote", f"{profile.name} was not added"):
        assert words in receipt
    assert len(club.do(list_pairs)) == 1


@pytest.mark.parametrize(("name", "linked"), [("Ben", ["Ben"]), ("The Nairs", [])])
def test_an_address_that_two_people_share_is_linked_only_with_the_name(
    club: NewClub, name: str, linked: list[str]
) -> None:
    club.slack.profiles = {user: Hints(name=user, mail="nairs@example.org") for user in ("Ana", "Ben")}
    listed = club.lists(name, "nairs@example.org")

    assert "No members were added" in club.send(read_untouched(club.open_form()))

    assert [account.key.user for account in club.do(lambda tx: tx.accounts.of_member(listed.id))] == linked
    assert len(club.do(list_pairs)) == 2 - len(linked)


def test_the_address_of_a_listed_member_who_has_left_is_not_offered(club: NewClub) -> None:
    club.lists("Ana Ruiz", "ana@example.org")
    club.does("Sam", "left Ana Ruiz")

    assert club.list_offered() == ["Ben"]


def test_somebody_who_was_declared_different_is_a_real_addition(club: NewClub) -> None:
    listed = club.lists("Ana")
    club.writes("Ana", name="Ana")
    ana = club.find_owner("Ana")
    club.do(lambda tx: tx.people.mark_different(ana.id, listed.id))

    assert list_options(club.open_form()) == [["Ana", "Ben"]]


def test_lookups_go_on_after_a_failure_and_the_preview_says_that_they_are_not_done(club: NewClub) -> None:
    club.slack.fails_at = "Ben"
    assert club.list_offered() == ["Ana"]
    assert "The list of people in the channel is still loading" in to_plain_text(
        club.chats("Sam", MOTION).body
    )

    club.slack.fails_at = ""

    assert club.list_offered(minutes=5) == ["Ana", "Ben"]
    assert club.slack.asked == ["Ana", "Ben"]


def test_an_open_vote_keeps_its_voters(club: NewClub) -> None:
    club.open_motion("Sam", "plenary “Raise the fee?”")

    assert "votes that are already open" in club.send(club.choose("Ana", "Ben"))
    assert club.do(lambda tx: tx.rolls.count(1)) == 1


@pytest.mark.parametrize("channel", ["1", "999", "x", "9" * 30])
def test_a_private_or_unknown_conversation_is_refused(club: NewClub, channel: str) -> None:
    reply = club.asks("Sam", "enrol-channel", Args.from_button(channel))

    assert reply.view.title.startswith("No channel was found")
