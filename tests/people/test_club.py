"""In a community of people, nobody speaks for anybody else."""

from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from datetime import date, timedelta
from pathlib import Path

import pytest

from adapters.web import session
from bot.args import Args, split_command
from bot.domain.community import Charter
from bot.domain.expecting import expect
from bot.domain.groups.groups import Role
from bot.domain.meetings.minutes import Minutes, MinutesPart
from bot.domain.people.people import IdentityKey, Platform
from bot.facts.briefing import list_announced_votes
from bot.facts.meetings import is_signed_up
from bot.facts.missing import find_meeting_gaps
from bot.facts.organisations import has_organisations
from bot.home.listed_commands import is_listed
from bot.minutes.cards.persons import replace_labels_with_persons
from bot.minutes.content import Content
from bot.minutes.typed_names import hide_typed_names
from bot.ports import Transaction
from bot.views import Element, Person
from tests.people.club_life import list_lines, list_page_lines
from tests.people.foreign_words import OF_MANDATES
from tests.rights.web_client import Request, WebClient
from tests.rights.web_world import Credentials
from tests.rigs.club import Club
from tests.rigs.office import REGISTRY, WORDS, as_form, find_group


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Club]:
    """Sol is the secretary, Ana is in Woodwork, and a meeting is planned."""
    with Club(tmp_path) as club:
        club.member("Sol", "secretary")
        club.member("Ana")
        club.does("Ana", "join woodwork")
        club.does("Sol", "meeting new “Autumn meeting” date 2026-09-16 14:00")
        yield club


def read(club: Club, name: str, text: str) -> list[str]:
    return list(list_lines(club.asks(name, *split_command(text)).view))


def is_coming(club: Club, name: str) -> bool:
    return club.do(
        lambda tx: is_signed_up(
            tx, expect(tx.meetings.get(1)), expect(tx.organisations.find_by_name(name)).id
        )
    )


def adopt_mandate(club: Club) -> None:
    charter = Charter((("en", "Saw"),), (), date(2026, 1, 1), date(2028, 1, 1), timedelta(days=365))
    club.do(lambda tx: tx.mandates.adopt(find_group(tx, "woodwork").id, charter, "1.1"))


def test_not_coming_takes_the_sign_up_back(club: Club) -> None:
    club.does("Ana", "attend 1 in")
    assert is_coming(club, "Ana")

    answer = read(club, "Ana", "attend 1 no")

    assert not is_coming(club, "Ana")
    assert answer[0] == "You are not attending."
    assert [line for line in answer if "Ana" in line] == []


def test_nobody_is_asked_who_votes_for_them_or_can_name_somebody(club: Club) -> None:
    form = as_form(club.asks("Ana", "attend", Args.from_button("1")).view)

    assert [field.name for field in form.inputs] == ["how"]
    assert "everyone votes on their own behalf" in club.says("Sol", "attend 1 in delegate Ana")
    assert not is_coming(club, "Sol")


def test_somebody_who_is_away_hears_of_no_stand_in(club: Club) -> None:
    answer = club.does("Ana", "away until 2026-09-10")

    assert club.do(lambda tx: tx.people.find_by_name("Ana")[0].find_absence_end(tx.now))
    assert "no one else can vote" not in answer
    assert "been notified" not in answer


def test_somebody_who_has_left_leaves_no_vacancy(club: Club) -> None:
    club.does("Ana", "left me")

    assert club.do(lambda tx: tx.people.find_by_name("Ana")[0].organisation_id) is None
    assert club.do(lambda tx: find_meeting_gaps(tx, expect(tx.meetings.get(1))).delegates) == []


def test_mandates_and_endorsement_appear_with_the_first_mandate(club: Club) -> None:
    texts = ("show me the mandate of woodwork", "motion")

    def find_mentions() -> list[bool]:
        answers = [read(club, "Sol", text) for text in texts]
        answers.append(list(list_lines(club.asks("Sol", "help", Args.from_button("all", "groups")).view)))
        return [bool(OF_MANDATES.search(" ".join(lines))) for lines in answers]

    assert find_mentions() == [False] * 3
    adopt_mandate(club)
    assert find_mentions() == [True] * 3


def test_a_command_that_is_not_offered_is_not_listed(club: Club) -> None:
    poll = REGISTRY.commands["poll"]

    assert club.do(lambda tx: is_listed(tx, poll))
    assert not club.do(lambda tx: is_listed(tx, replace(poll, is_offered=has_organisations)))


def test_a_name_in_a_sentence_is_a_person(club: Club) -> None:
    club.member("Kim Novak")

    answer = read(club, "Sol", "I think Kim Novak should lead woodwork")

    assert answer[0] == "Give Kim Novak the lead role in Woodwork?"


@pytest.mark.slow
def test_the_page_of_people_lists_each_once_and_finds_them(club: Club) -> None:
    key = IdentityKey(Platform.WEB, "web", "Sol")
    reader = Credentials(club.do(lambda tx: session.begin(tx, session.Session.for_web_account(key))))
    with closing(WebClient(club)) as client:
        everybody, found, nobody, own = (
            client.send(Request("GET", address), reader, "members")
            for address in ("/people", "/people?q=ana", "/people?q=zed", "/organisations/2")
        )

    assert len([line for line in list_page_lines(everybody.text) if line.startswith("Ana ")]) == 1
    assert "2 people" in list_page_lines(everybody.text)
    assert found.text.count(">Make a correction<") == 1
    assert "No one called “zed” was found." in nobody.text
    assert own.statuses == (404,)


def test_public_minutes_hide_a_typed_name_although_it_is_also_that_of_a_membership(club: Club) -> None:
    club.member("Bo Lind")
    l10n = WORDS("en")

    def hide(tx: Transaction) -> list[Element]:
        note = l10n.paragraph("Bo Lind brings the saw.")
        content = Content({MinutesPart.AGENDA: [l10n.card("", note)]}, {})
        return hide_typed_names(tx, Minutes(1, ()), content, [note], l10n)

    assert club.do(hide) == [l10n.paragraph("A member brings the saw.")]


def test_the_minutes_find_a_short_name_only_as_a_whole_word() -> None:
    person = Person("a member", member_id=1)

    assert replace_labels_with_persons(("All votes go to Al.",), {"Al": person}) == (
        "All votes go to ",
        person,
        ".",
    )


def test_a_lead_asks_a_quick_poll_where_there_are_no_straw_polls(club: Club) -> None:
    club.joins("Ana", Role.LEAD, group="woodwork")
    club.chats("Ana", "follow woodwork", "C1")

    poll = club.chats("Ana", "poll Which saw? Bandsaw, Jigsaw", "C1")

    assert poll.title == "Which saw?"
    assert club.do(lambda tx: tx.quick_polls.get(1)).options == ("Bandsaw", "Jigsaw")


def test_proposing_an_item_is_not_taken_for_proposing_a_group(club: Club) -> None:
    assert "Propose an item" in club.says("Ana", "propose an item “Key safe code”")


@pytest.mark.parametrize("line", ["sign up", "check in"])
def test_the_labels_for_coming_to_a_meeting_can_be_typed(club: Club, line: str) -> None:
    assert as_form(club.chats_form("Ana", line)).command == "attend"


def test_a_handed_in_draft_says_where_it_is_and_is_no_vote_of_the_briefing_yet(club: Club) -> None:
    club.joins("Ana", Role.LEAD, group="woodwork")
    draft = club.chats("Ana", "motion plenary “Buy a lathe?”")

    answer = "\n".join(list_lines(club.presses("Ana", draft, "Add vote to agenda")))

    assert "The vote has been proposed for the agenda of Autumn meeting." in answer
    assert "Those present decide. Voting will open at" in answer
    assert club.do(lambda tx: list_announced_votes(tx, tx.meetings.current_or_next())) == []
