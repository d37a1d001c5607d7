"""A club of 30 gets from the notice of its annual general meeting to agreed minutes."""

from collections.abc import Iterator
from datetime import datetime, timedelta
from pathlib import Path

import pytest

from bot.args import Args, split_command
from bot.domain.expecting import expect
from bot.domain.votes.votes import Result, Vote
from bot.facts.votes import read_vote
from bot.views import Choice
from tests.meetings.noting import read_answer
from tests.rigs.makers import PEOPLE, Makers
from tests.rigs.office import as_form, read_untouched

pytestmark = pytest.mark.slow

TITLE = "Annual general meeting 2026"
RULE = "Rule 7 shall read: bonfires are allowed only from November to February"
WITH_PHONES = (*PEOPLE, "Fay", "Gus", "Hal", "Ida", "Jo", "Kit", "Mo", "Nia")
WITHOUT_PHONE = "Len"
ASSOCIATES = ("Wyn", "Xan")
HOLDERS = {"Oli": "Ana", "Pam": "Ana", "Raj": "Ben", "Tess": "Cleo"}
"""The holder of each proxy, by its giver. Tess has signed a paper form."""
AT_HOME = ("Uma", "Vic", "Yul", "Zoe", "Abe", "Bea", "Cal", "Dot", "Ed")


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    with Makers(tmp_path) as makers:
        for name in (*WITH_PHONES[len(PEOPLE) :], *ASSOCIATES, *HOLDERS, *AT_HOME):
            makers.member(name)
        makers.does("Sam", f"invite {WITHOUT_PHONE}")
        for name in ASSOCIATES:
            makers.does("Sam", f"role plenary {name} as observer")
        makers.confirms("Sam", "set-proxies 2")
        yield makers


def reach(club: Makers, at: datetime) -> None:
    while club.now < at:
        club.go_to(min(at, club.now + timedelta(days=1)))


def read(club: Makers, number: int) -> Vote:
    return club.do(lambda tx: read_vote(tx, number))


def vote_as_proxy(club: Makers, holder: str, number: int, **labels: str) -> None:
    """Chooses the option with this label for each giver."""
    form = as_form(club.asks(holder, *split_command(f"fill-proxies {number}")).view)
    values = read_untouched(form)
    for field, (giver, label) in zip(form.inputs, labels.items(), strict=True):
        assert isinstance(field, Choice)
        assert field.label == f"For {giver}"
        values[field.name] = next(key for key, text in field.options if text.endswith(label))
    assert not club.asks(holder, form.command, Args.from_form(values)).refused


def give_notice(club: Makers) -> None:
    club.does("Sam", f"change-meeting 1 titled “{TITLE}” notice 21")
    club.does("Sam", f"motion plenary “{RULE}” --two-thirds")
    club.does("Sam", "hand in 1")
    club.call("Treasurer", "Ana", "Ben", when=1)
    reach(club, club.meeting.starts_at - timedelta(days=21))
    for name in ("Ana", "Uma", "Wyn"):
        notice = club.told(name)
        for words in (RULE, "two thirds", "Election: Treasurer", "another member can vote for you"):
            assert words in notice
    assert WITHOUT_PHONE in club.told("Sam").partition("by post")[2]


def gather(club: Makers) -> None:
    for giver in ("Oli", "Pam", "Raj"):
        club.does(giver, f"proxy {HOLDERS[giver]}")
    club.does("Sam", "enter-proxy Tess to Cleo")
    reach(club, club.meeting.starts_at)
    club.does("Sam", "item 1 now")
    for name in (*WITH_PHONES, *ASSOCIATES):
        club.does(name, "attend 1 in")
    club.does("Sam", f"attendance 1 {WITHOUT_PHONE} in")
    club.later(minutes=5)


def change_the_rule(club: Makers) -> None:
    """It passes by 13 to 6. The associates' two votes against would have defeated it."""
    club.does("Sam", "item 2 now")
    for name in (*ASSOCIATES, "Uma"):
        assert club.asks(name, *split_command("vote 1 no")).refused
    assert "Ballot entered" in club.does("Sam", f"ballot 1 {WITHOUT_PHONE} yes")
    vote_as_proxy(club, "Ana", 1, Oli="Yes", Pam="No")
    vote_as_proxy(club, "Ben", 1, Raj="Yes")
    vote_as_proxy(club, "Cleo", 1, Tess="Yes")
    for index, name in enumerate(WITH_PHONES):
        club.does(name, f"vote 1 {'yes' if index < 9 else 'no'}")
    club.later(minutes=15)  # a vote with an entered ballot does not close by itself
    club.does("Sam", "close 1 Everybody has voted.")
    club.later(minutes=2)
    result = club.reads("Uma", "result 1")
    assert "Passed. 13 for, 6 against, 0 abstained. 19 of 19 voted." in result
    for words in ("at least 2/3", "Pam | No (by proxy)", "Len | Yes (recorded by the secretariat)"):
        assert words in result


def elect_the_treasurer(club: Makers) -> None:
    """The vote is secret, so Dev votes for Len, who has no phone. Ben wins only with the proxies."""
    club.does("Sam", f"enter-proxy {WITHOUT_PHONE} to Dev")
    club.does("Sam", "item 3 now")
    vote_as_proxy(club, "Ana", 2, Oli="Ana", Pam="Ben")
    vote_as_proxy(club, "Ben", 2, Raj="Ben")
    vote_as_proxy(club, "Cleo", 2, Tess="Ben")
    vote_as_proxy(club, "Dev", 2, Len="Ben")
    for index, name in enumerate(WITH_PHONES):
        club.does(name, f"vote 2 {'Ana' if index < 8 else 'Ben'}")
    club.later(minutes=2)
    assert "19 of 19 voted. First choices B. Ben: 10 A. Ana: 9" in club.reads("Uma", "result 2")
    assert club.holders() == {"treasurer": "Ben"}


def test_a_club_of_thirty_changes_a_rule_elects_and_agrees_its_minutes(club: Makers) -> None:
    give_notice(club)
    gather(club)
    change_the_rule(club)
    elect_the_treasurer(club)
    club.does("Sam", "end-meeting 1")
    reach(club, club.now + timedelta(days=1))
    club.does("Sam", "note 1 draft")
    club.does("Sam", "note 1 circulate")
    call = club.do(lambda tx: expect(tx.minutes.get(1)).calls[-1])
    reach(club, read(club, call).closes_at + timedelta(hours=1))

    assert read(club, call).result is Result.AGREED
    minutes = read_answer(club, "read-minutes 1", "Uma")
    for words in (
        f"Minutes: {TITLE}",
        "Notice was sent on 17 September 2026, 21 days before the meeting.",
        "17 of 30 people took part. Quorum: 15 of 28 members. It was met, with 15 present, 4 represented.",
        "Agreed on ",
        f"{RULE} | Passed, with 13 for, 6 against and 0 abstained. The secretariat entered 1 ballot.",
        "Required majority: at least 2/3",
        "Treasurer | Elected: Ben",
        "In the room: Ana, Ben, Cleo, Dev, Eli, Fay, Gus, Hal, Ida, Jo, Kit, Len, Mo, Nia, Sam\n",
        "In the room (no vote): Wyn, Xan",
        "Ana for Oli, Ana for Pam, Ben for Raj, Cleo for Tess (entered by Sam), Dev for Len (entered by Sam)",
    ):
        assert words in minutes
