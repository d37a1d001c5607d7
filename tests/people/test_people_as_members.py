"""In a community of people, everybody of an admitted workspace is a member with one vote."""

import re
from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from adapters.formats.community import CommunityErrors, read_community, write_community
from bot.args import Args, split_command
from bot.domain.community_comparison import CommunityFileRefused
from bot.domain.people.people import IdentityKey, Member, Platform
from bot.people.founding import load_community
from bot.people.merging import merge_members
from bot.ports import Transaction
from bot.requests import ConversationKey, Hints, Request
from tests.rigs.club import CLUB, Club
from tests.rigs.office import Office, as_form, find_group, list_commands, read_untouched

SOURCE = Path(CLUB).read_text("utf-8")
OF_ORGANISATIONS = SOURCE.replace("members: people\n", "")


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Club]:
    with Club(tmp_path, mails=True) as office:
        office.member("clerk", "secretary")
        office.do(lambda tx: tx.tenants.admit(Platform.SLACK, "T1", None))
        yield office


def find(club: Office, name: str) -> Member:
    return club.do(lambda tx: tx.people.find_by_name(name))[0]


def list_woodworkers(club: Office) -> list[str]:
    def read(tx: Transaction) -> list[str]:
        held = tx.memberships.of_group(find_group(tx, "woodwork").id)
        return sorted({tx.people.member(membership.member_id).name for membership in held})

    return club.do(read)


def join(club: Club, *names: str) -> None:
    for name in names:
        assert "Welcome to Woodwork" in club.writes(name, "join woodwork", name=name)


def write_as_guest(club: Club, text: str) -> str:
    key = IdentityKey(Platform.SLACK, "T1", "gus")
    here = ConversationKey(Platform.SLACK, "T1", "Dgus", personal=True)
    request = Request(f"{text} {club.now}", key, here, *split_command(text))
    return club.gets(replace(request, hints=Hints(name="Gus", may_be_guest=True)))


def open_vote(club: Club) -> int:
    return club.open_motion("clerk", "woodwork “Buy a lathe?”")


def count_ballots(club: Office, number: int) -> int:
    return club.do(lambda tx: tx.ballots.count_turnout(number)).cast


def test_colleagues_join_and_vote_at_once_and_each_has_one_vote(club: Club) -> None:
    join(club, "Ana", "Ben")
    number = open_vote(club)

    for name, choice in (("Ana", "yes"), ("Ben", "no"), ("Ana", "no")):
        club.writes(name, f"vote {number} {choice}", name=name)

    assert count_ballots(club, number) == 2


def test_two_people_with_the_same_name_are_told_apart(club: Club) -> None:
    for user in ("U1", "U2"):
        club.writes(user, "join woodwork", name="Ana Ruiz")
    club.says("clerk", "not-same #3")
    number = open_vote(club)

    names = ["Ana Ruiz", "Ana Ruiz (2)"]
    assert [unit.name for unit in club.do(lambda tx: tx.rolls.of_vote(number))] == names
    assert names[1] in club.says("clerk", "role woodwork Ana Ruiz as lead")
    assert club.do(lambda tx: tx.organisations.find_by_name(names[1])).person_id == 3


def test_a_guest_joins_once_the_secretary_has_confirmed_them(club: Club) -> None:
    write_as_guest(club, "join woodwork")
    write_as_guest(club, "organisation")
    assert list_woodworkers(club) == []

    club.does("clerk", "confirm Gus")

    assert list_woodworkers(club) == ["Gus"]


def test_a_refused_guest_stays_outside(club: Club) -> None:
    write_as_guest(club, "organisation")
    club.does("clerk", "refuse Gus")

    write_as_guest(club, "join woodwork")

    assert list_woodworkers(club) == []


def test_one_person_of_another_workspace_is_confirmed_without_their_colleagues(club: Club) -> None:
    assert '"command":"organisation"' in club.writes("Olga", "join woodwork", "T2", name="Olga")
    club.writes("Olga", "organisation", "T2", name="Olga")
    club.does("clerk", "confirm Olga")

    for name in ("Olga", "Otto"):
        club.writes(name, "join woodwork", "T2", name=name)

    assert list_woodworkers(club) == ["Olga"]


def test_somebody_of_another_workspace_is_only_offered_what_they_may_do(club: Club) -> None:
    waiting = club.writes("Olga", "organisation", "T2", name="Olga")
    club.does("clerk", "refuse Olga")

    refused = club.shows("Olga", "refused-claim", 1, club.now)

    assert '"command":"groups"' not in waiting
    assert refused
    assert [button.command for button in refused.buttons] == ["organisation"]


def test_a_member_who_asks_to_join_is_not_refused(club: Club) -> None:
    """The button is offered until Slack has said that they are no guest."""
    club.member("Ana")

    answer = club.asks("Ana", *split_command("organisation"))

    assert answer.view.title.startswith("You are already a member")
    assert not answer.refused


def test_a_member_confirms_nobody(club: Club) -> None:
    join(club, "Ana")
    write_as_guest(club, "organisation")

    club.writes("Ana", "confirm Gus", name="Ana")

    assert find(club, "Gus").organisation_id is None


def test_confirming_all_confirms_those_whom_the_question_has_named(club: Club) -> None:
    for name in ("Olga", "Otto"):
        club.writes(name, "organisation", "T2", name=name)
    question = club.asks("clerk", *split_command("confirm all"))
    write_as_guest(club, "organisation")

    again = club.agrees("clerk", question)
    assert again.view.title == "Confirm 3 people?"
    assert find(club, "Gus").organisation_id is None

    assert club.agrees("clerk", again).view.title == "3 people confirmed"
    assert club.do(lambda tx: tx.claims.list_open()) == []


def test_somebody_who_is_invited_twice_is_one_member(club: Club) -> None:
    answers = [club.says("clerk", "invite Mia Park mia@example.org") for _ in range(2)]

    assert "The invitation is being sent to" in answers[0]
    assert "already on the list" in answers[1]
    assert [member.name for member in club.do(lambda tx: tx.people.list_all_confirmed())] == [
        "clerk",
        "Mia Park",
    ]


def test_an_invited_person_who_then_writes_in_slack_has_one_vote(club: Club) -> None:
    club.says("clerk", "invite Mia Park mia@example.org")

    club.writes("U1", "join woodwork", name="Mia Park", mail="mia@example.org")

    assert len(club.do(lambda tx: tx.organisations.all_listed())) == 2


def test_somebody_who_has_left_is_no_member_until_they_are_confirmed_again(club: Club) -> None:
    join(club, "Ana")
    club.says("clerk", "left Ana yes")

    club.writes("Ana", "join woodwork", name="Ana")
    assert list_woodworkers(club) == []

    club.writes("Ana", "organisation", name="Ana")
    club.does("clerk", "confirm Ana")
    assert list_woodworkers(club) == ["Ana"]


def test_two_accounts_of_one_person_become_one_vote_and_keep_their_groups(club: Club) -> None:
    join(club, "Ana")
    web = club.member("Ana Ruiz")

    club.do(lambda tx: merge_members(tx, tx.people.find_by_name("Ana")[0], web, web.id))

    number = open_vote(club)
    assert [unit.name for unit in club.do(lambda tx: tx.rolls.of_vote(number))] == ["Ana Ruiz"]
    club.writes("Ana", f"vote {number} yes")
    assert count_ballots(club, number) == 1


def test_a_voter_of_an_open_vote_keeps_their_place_when_accounts_are_joined(club: Club) -> None:
    join(club, "Ana")
    web = club.member("Ana Ruiz")
    number = open_vote(club)

    club.do(lambda tx: merge_members(tx, tx.people.find_by_name("Ana")[0], web, web.id))
    club.says("Ana Ruiz", f"vote {number} yes")

    assert count_ballots(club, number) == 1


def test_a_new_name_appears_on_the_next_list_of_voters(club: Club) -> None:
    join(club, "Ana")
    club.writes("Ana", "name: Ana Ruiz", name="Ana")

    number = open_vote(club)

    assert [unit.name for unit in club.do(lambda tx: tx.rolls.of_vote(number))] == ["Ana Ruiz"]


def test_erasure_takes_even_a_first_name_off_the_lists_and_keeps_the_ballot(club: Club) -> None:
    join(club, "Zelda")
    number = open_vote(club)
    club.writes("Zelda", f"vote {number} yes", name="Zelda")
    club.does("clerk", "forget Zelda")
    club.now += timedelta(weeks=5)

    club.forget()

    assert count_ballots(club, number) == 1
    assert "Zelda" not in repr(club.do(lambda tx: (tx.rolls.of_vote(number), tx.organisations.by_id())))


def test_members_who_stay_away_for_years_are_erased_like_anybody_else(club: Club) -> None:
    join(club, "Ana")

    inactive = club.do(lambda tx: tx.retention.list_inactive(tx.now + timedelta(days=1)))

    assert inactive == [find(club, "Ana").id]


def load(office: Office, source: str) -> None:
    office.do(lambda tx: load_community(tx, read_community(source, "file"), source))


def test_a_community_that_has_votes_keeps_its_kind_of_members(club: Club) -> None:
    join(club, "Ana")
    open_vote(club)

    with pytest.raises(CommunityFileRefused, match="members: people"):
        load(club, OF_ORGANISATIONS)


def test_before_the_first_vote_the_members_can_change_and_keep_their_groups(club: Club) -> None:
    join(club, "Ana")

    load(club, OF_ORGANISATIONS)
    assert club.do(lambda tx: tx.organisations.all_listed()) == []
    club.says("clerk", "add organisation “Atlas Aid” as member")
    club.writes("Ana", "organisation Atlas Aid", name="Ana")
    club.does("clerk", "confirm Ana")
    assert list_woodworkers(club) == ["Ana"]

    load(club, SOURCE)
    number = open_vote(club)
    club.writes("Ana", f"vote {number} yes", name="Ana")
    assert count_ballots(club, number) == 1


def test_an_exported_file_means_the_same() -> None:
    community = read_community(SOURCE, "file")

    assert read_community(write_community(community), "export") == community


def test_a_file_of_people_has_no_classes_of_organisations() -> None:
    with pytest.raises(CommunityErrors, match=re.escape("`standing` does not apply")):
        read_community(f"{SOURCE}standing: {{acts: 2}}\n", "file")


def test_a_guest_who_is_given_a_seat_is_a_member(club: Club) -> None:
    write_as_guest(club, "me")
    club.does("clerk", "seat trustee-1 Gus")

    write_as_guest(club, "join woodwork")

    assert list_woodworkers(club) == ["Gus"]


def test_a_name_that_differs_only_in_a_blank_is_taken(club: Club) -> None:
    assert "already used by another group" in club.says("clerk", "new group “Wood work” with clerk")


def test_a_group_is_renamed_and_closed_in_the_obvious_words_and_then_takes_no_update(club: Club) -> None:
    join(club, "Ana")
    assert "Joinery" in club.does("clerk", "rename woodwork to Joinery")

    form = as_form(club.asks("clerk", *split_command("close group joinery")).view)
    club.agrees("clerk", club.asks("clerk", form.command, Args.from_form(read_untouched(form))))

    assert "Joinery is closed" in club.writes("Ana", "update woodwork: Last words", name="Ana")


@pytest.mark.parametrize(
    ("line", "command"),
    [("signoff 1 “Atlas Aid”", "add organisation"), ("organisation World Freight Agency", "organisation")],
)
def test_a_club_offers_its_members_nothing_about_organisations(club: Club, line: str, command: str) -> None:
    club.do(lambda tx: tx.meetings.add("Meeting", tx.now + timedelta(1), tx.now + timedelta(2), "UTC", "key"))

    assert command not in list_commands(club.chats("clerk", line))


def test_somebody_who_cannot_write_to_the_secretariat_is_not_offered_to(club: Club) -> None:
    for line in ("organisation", "votes"):
        answer = club.writes("U9", line, tenant="T-OTHER", name="Una")

        assert "awaiting confirmation" in answer
        assert "Contact the secretariat" not in answer
