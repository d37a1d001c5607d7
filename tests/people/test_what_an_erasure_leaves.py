"""After an erasure, a secretary reviews the texts with a part of the name, and no import undoes it."""

import re
import sqlite3
from collections.abc import Iterator
from contextlib import closing
from datetime import timedelta
from pathlib import Path

import pytest

from adapters.program.organisation_lists import ListOptions, describe_plan, plan_list_import
from bot.domain.people.name_spellings import NamePartMatcher, list_name_parts
from bot.people.erasure import erase_expired
from bot.people.organisation_import import apply_import_plan
from bot.ports import Transaction
from manifest import verify
from tests.adapters.record.years import SIGNER, export_record
from tests.rigs.makers import PEOPLE, Makers
from tests.rigs.office import Office
from tests.rigs.timely import Timely

NAME = "Ottoline Quexley"
ADDRESS = "ottoline@example.org"


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    with Makers(tmp_path) as makers:
        assert isinstance(makers, Makers)
        member = makers.member(NAME)
        makers.do(lambda tx: tx.people.override_profile(member.id, mail=ADDRESS))
        makers.does("Sam", "new group “Choir” purpose “Sings” with Ana")
        for name in (NAME, "Sam", "Ben"):
            makers.does(name, "join choir")
        yield makers


def erase(office: Office, name: str = NAME) -> int:
    (member,) = office.do(lambda tx: tx.people.find_by_name(name))
    office.does(name, "forget me")
    office.now += timedelta(days=8)
    office.forget()
    return member.id


def find_in_database(office: Office, word: str) -> list[str]:
    office.now += timedelta(days=2)  # the stored replies expire
    office.do(erase_expired)
    with closing(sqlite3.connect(office.url.removeprefix("sqlite:///"))) as database:
        return [line for line in database.iterdump() if word.casefold() in line.casefold()]


def list_buttons(text: str) -> list[str]:
    return re.findall(r"\[(remove-name [^]]+)]", text)


def remove_all(club: Makers, member_id: int) -> None:
    while buttons := list_buttons(club.reads("Sam", f"left-names {member_id}")):
        assert "has been removed" in club.does("Sam", buttons[0])


def test_the_secretary_decides_for_each_passage(club: Makers) -> None:
    club.does("Ana", "update choir: Ottoline is in hospital. Cards go to Mrs Quexley.")
    club.does("Ben", "reply update 1 My cat is called Ottoline too.")
    club.told("Sam")
    club.told("Ana")
    member_id = erase(club)

    told = club.told("Sam")
    assert "Update 1 · Ottoline is in hospital. Cards go to Mrs Quexley." in told
    assert f"[left-names {member_id}]" in club.reads("Sam", "secretariat")
    assert "remove-name" not in club.told("Ana") + club.reads("Ana", f"left-names {member_id}")
    about_her, about_the_cat = list_buttons(told)
    club.does("Sam", about_her)

    assert "Former member is in hospital. Cards go to Mrs Former member." in club.reads(
        "Ben", "updates choir"
    )
    assert "Update 1" not in club.reads("Ben", "search Quexley")
    assert "already been reviewed" in club.reads("Sam", about_her)
    assert list_buttons(club.reads("Sam", f"left-names {member_id}")) == [about_the_cat]
    club.does("Sam", f"keep-names {member_id}")
    assert "called Ottoline" in club.reads("Ben", "replies 1")
    assert "left-names" not in club.reads("Sam", "secretariat")


@pytest.mark.parametrize(
    "lines",
    [
        ("update choir: Thanks, Quexley!", "edit 1 Thanks again, Quexley!"),
        ("poll choir “Who bakes?” “Quexley” “Somebody else”",),
        ("action “Visit Quexley” Ana 2026-12-01",),
        ("motion plenary “Thank Quexley?”", "open 1", "comment 1 Quexley has earned it."),
        ("item 1 now", "decide 1 “Flowers go to Quexley”", "end-meeting 1", "note 1 draft"),
    ],
    ids=["versions", "poll", "action", "vote", "minutes"],
)
def test_the_buttons_leave_the_name_nowhere_and_the_record_holds(
    club: Makers, lines: tuple[str, ...]
) -> None:
    club.do(lambda tx: tx.record.set_public_key(SIGNER.public_key))
    club.now = club.meeting.starts_at if "item 1 now" in lines else club.now
    for line in lines:
        club.does("Sam", line)
    member_id = erase(club)
    assert "Quexley" in club.reads("Sam", f"left-names {member_id}")

    remove_all(club, member_id)

    club.now += timedelta(weeks=4)
    assert find_in_database(club, "Quexley") == []
    club.do(lambda tx: tx.log.number_events(1000))
    assert verify.check(export_record(club, "community", 0))[0].wrong == []


def test_the_words_are_kept_only_with_hits_and_for_less_than_30_days(club: Makers) -> None:
    club.does("Ana", "update choir: Get well soon, Ottoline.")
    member_id = erase(club)
    club.later(days=25)
    assert find_in_database(club, "Quexley")

    assert find_in_database(club, "Quexley") == []
    assert "no more texts" in club.reads("Sam", f"left-names {member_id}")

    club.member("Percy Zimmerlund")
    erase(club, "Percy Zimmerlund")
    assert find_in_database(club, "Zimmerlund") == []


def test_a_secretary_gets_nothing_that_she_may_not_read(club: Makers) -> None:
    club.member("Kim", "secretary")
    club.does("Kim", "new group “Welfare” purpose “Cares” with Kim")
    assert "is now a private group" in club.does("Kim", "make private welfare")
    club.does("Kim", "update welfare: Quexley needs help with the rent.")
    club.does("Ana", "update choir: Quexley owes me money.")
    club.does("Ana", "withdraw 2")
    club.does("Ben", "motion plenary “Expel Quexley?”")
    club.chats("Ben", "poll “A present for Quexley?” “Yes” “No”", channel="C1")
    club.told("Sam")
    member_id = erase(club)

    (button,) = list_buttons(club.told("Kim"))
    seen = club.told("Sam") + club.reads("Sam", "secretariat") + club.reads("Sam", f"left-names {member_id}")
    assert "Quexley" not in seen
    assert "left-names" not in seen
    assert "rent" not in club.does("Sam", button)
    club.does("Sam", f"keep-names {member_id}")
    assert "rent" in club.reads("Kim", f"left-names {member_id}")


@pytest.mark.parametrize(
    ("name", "text", "replaced"),
    [
        ("Will Strong", "Will said that he will come.", "X said that he will come."),
        ("Will Strong", "Will Baker and the Strongman", "Will Baker and the Strongman"),
        ("Will Strong", '[{"is":"Strong","text":"Strong"}]', '[{"is":"Strong","text":"X"}]'),
        ("Dr. José van Díaz", "DIAZ, **Jose** and a van", "X, **X** and a van"),
        ("Ottoline Quexley", "ask ottoline's son", "ask X's son"),
        ("Maud", "Maud\nand Maude", "X\nand Maude"),
        ("a@example.org", "An example", "An example"),
    ],
)
def test_what_counts_as_a_part_of_a_name(name: str, text: str, replaced: str) -> None:
    assert NamePartMatcher(list_name_parts([name]), others=["Will Baker"]).replace(text, "X") == replaced


def import_list(office: Office, text: str) -> str:
    """Returns the notes."""

    def load(tx: Transaction) -> str:
        parsed_list, plan = plan_list_import(tx, text, office.seals, ListOptions())
        apply_import_plan(tx, plan, actor_id=None)
        return " ".join(describe_plan("list.csv", parsed_list, plan, is_done=True))

    return office.do(load)


def test_an_import_skips_an_erased_person_until_a_secretary_invites_them(club: Makers) -> None:
    erase(club)
    assert find_in_database(club, ADDRESS) == []
    lines = (
        f"name,email,group\n{NAME},Ottoline@Example.org,\n{NAME},,Choir\nPercy Zimmerlund,p@example.org,\n"
    )

    notes = import_list(club, lines)

    assert "has been erased" in notes
    names = {member.name for member in club.do(lambda tx: tx.people.list_all_confirmed())}
    assert names == {*PEOPLE, "Percy Zimmerlund"}
    club.does("Sam", f"invite {NAME} {ADDRESS}")
    assert "erased" not in import_list(club, lines)
    assert NAME in club.reads("Sam", "people")


def test_an_erased_person_does_not_return_through_an_address_that_a_partner_shares(club: Makers) -> None:
    erase(club)
    club.does("Sam", f"invite Percy Quexley {ADDRESS}")

    import_list(club, f"name,email\nPercy Quexley,{ADDRESS}\n{NAME},{ADDRESS}\n")

    assert NAME not in club.reads("Sam", "people")


def test_an_organisation_is_imported_without_its_erased_delegate(timely: Timely) -> None:
    member = timely.member(NAME)
    timely.do(lambda tx: tx.people.override_profile(member.id, mail=ADDRESS))
    erase(timely)

    notes = import_list(timely, f"name,class,delegate,mail\nAid Bridge,ngo,{NAME},{ADDRESS}\n")

    assert "without this delegate" in notes
    assert timely.do(lambda tx: tx.organisations.find_by_name("Aid Bridge"))
    assert find_in_database(timely, "Quexley") == []
