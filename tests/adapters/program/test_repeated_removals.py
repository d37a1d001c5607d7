"""A restore repeats every kind of removal. A new command that removes something must be listed here."""

import re
from collections.abc import Callable
from dataclasses import dataclass
from datetime import timedelta
from pathlib import Path

import pytest

from adapters.program import highwater, maintenance
from adapters.program.settings import Settings
from bot.domain.expecting import expect
from bot.domain.groups.groups import Role
from bot.domain.groups.memberships import Membership
from bot.domain.high_water import RemovalKind
from bot.ports import Transaction
from bot.service.removals import REPEATERS
from store import back_up
from tests.rigs.makers import Makers
from tests.rigs.office import REGISTRY
from tests.rigs.stored_files import attach_file

type Step = tuple[str, str] | Callable[[Makers], object]


@dataclass(frozen=True)
class Case:
    commands: str
    """The commands that cause this kind of removal, separated by commas."""
    creating: tuple[Step, ...]
    removing: Step
    is_there: Callable[[Transaction], object]


def remove_first_name(club: Makers) -> None:
    """The erasure is after the backup too."""
    club.does("Ottoline Quexley", "forget me")
    club.now += timedelta(days=8)
    club.forget()
    club.does("Sam", expect(re.search(r"\[(remove-name .*?)]", club.reads("Sam", "left-names 7")))[1])


def add_ottoline(club: Makers) -> None:
    club.member("Ottoline Quexley")


def begin_meeting(club: Makers) -> None:
    club.now = club.meeting.starts_at


def has_option(tx: Transaction) -> bool:
    return "Zorblat" in expect(tx.quick_polls.get(1)).options


def find_bens_choir_membership(tx: Transaction) -> Membership | None:
    choir = next(group for group in tx.groups.all() if group.slug == "choir")
    memberships = tx.memberships.of_group(choir.id)
    return next((one for one in memberships if tx.people.member(one.member_id).name == "Ben"), None)


def make_private_and_leave(club: Makers) -> None:
    club.does(*MAKE_PRIVATE)
    club.does("Ben", "leave choir")


def add_seat(club: Makers) -> None:
    def add(tx: Transaction) -> None:
        choir = next(group for group in tx.groups.all() if group.slug == "choir")
        tx.seats.add_office_seat("conductor", "Conductor", choir.id)
        tx.seats.fill("conductor", find_id(tx, "Ben"), alternate_id=find_id(tx, "Ana"))

    club.do(add)


def find_id(tx: Transaction, name: str) -> int:
    return tx.people.find_by_name(name)[0].id


def has_seat(name: str) -> Callable[[Transaction], object]:
    return lambda tx: tx.seats.of_member(find_id(tx, name))


def is_secretary(name: str) -> Callable[[Transaction], object]:
    return lambda tx: "secretary" in tx.people.member(find_id(tx, name)).community_roles


def is_ben_lead(tx: Transaction) -> bool:
    return Role.LEAD in {membership.role for membership in tx.memberships.of_member(find_id(tx, "Ben"))}


def hand_over_to_ana(club: Makers) -> None:
    club.does(*APPOINT_ANA)
    club.does("Ana", "end offices Sam")


def wait(club: Makers) -> None:
    club.now += timedelta(hours=1)


APPOINT_ANA = ("Sam", "office Ana as secretary")
DISMISS_ANA = ("Sam", "end offices Ana")
MAKE_PRIVATE = ("Sam", "make private choir")
UPDATE = ("Ana", "update choir: Greetings to Ottoline.")
REPLY = ("Ben", "reply update 1 I will tell her tomorrow.")
POLL = ("Sam", "poll choir “Where?” “Rome” “Oslo”")
SCHEDULE = ("Ana", "poll choir “Lunch?” “Yes” “No” every Monday 10:00")
CASES = {
    "update": Case(
        "withdraw", (UPDATE,), ("Ana", "withdraw 1"), lambda tx: not tx.updates.get(1).withdrawn_at
    ),
    "update, hidden": Case(
        "hide update", (UPDATE,), ("Sam", "hide update 1 Rude."), lambda tx: not tx.updates.get(1).hidden
    ),
    "remark": Case("unsay", (UPDATE, REPLY), ("Ben", "unsay 1"), lambda tx: tx.remarks.get(1).is_visible),
    "remark, hidden": Case(
        "hide", (UPDATE, REPLY), ("Sam", "hide 1 Rude."), lambda tx: not tx.remarks.get(1).hidden
    ),
    "file": Case(
        "remove file, delete-file, detach-files",
        (UPDATE, lambda club: club.do(lambda tx: attach_file(tx, "update:1", "plan.pdf", "Ana"))),
        ("Sam", "remove file 1 It is private."),
        lambda tx: tx.files.get(1).name,
    ),
    "poll": Case("deletepoll", (POLL,), ("Sam", "deletepoll 1"), lambda tx: tx.quick_polls.get(1).question),
    "poll-option": Case(
        "editpoll",
        (
            POLL,
            lambda club: club.fills("Sam", "editpoll", {"poll": "1", "additions": "yes"}),
            ("Ben", "addoption 1 Zorblat"),
        ),
        lambda club: club.fills("Sam", "editpoll", {"poll": "1", "removals": "3"}),
        has_option,
    ),
    "poll-option, before any answer": Case(
        "editpoll",
        (("Sam", "poll choir “Where?” “Rome” “Zorblat” “Oslo”"),),
        lambda club: club.fills("Sam", "editpoll", {"poll": "1", "options": "Rome\nOslo"}),
        has_option,
    ),
    "poll-schedule": Case(
        "stop-recurring-poll",
        (SCHEDULE,),
        ("Ana", "stop-recurring-poll 1"),
        lambda tx: tx.poll_schedules.get(1),
    ),
    "poll-schedule, by a secretary": Case(
        "stop-recurring-poll",
        (SCHEDULE,),
        ("Sam", "stop-recurring-poll 1"),
        lambda tx: tx.poll_schedules.list_running(),
    ),
    "action": Case(
        "withdraw-action",
        (("Sam", "action “Buy a saw” Ana 2026-12-01"),),
        ("Sam", "withdraw-action 1"),
        lambda tx: tx.actions.list_open(),
    ),
    "decision": Case(
        "withdraw-decision",
        (begin_meeting, ("Sam", "decide 1 “Sell the tent”")),
        ("Sam", "withdraw-decision 1.1"),
        lambda tx: tx.decisions.get_by_id(1).text,
    ),
    "guest": Case(
        "erase-guests",
        (("Sam", "add-guests 1 Omar Quillfeather"),),
        ("Sam", "erase-guests 1 Omar Quillfeather"),
        lambda tx: tx.guests.list_names(),
    ),
    "group": Case(
        "make private",
        (),
        MAKE_PRIVATE,
        lambda tx: not any(g.is_private for g in tx.groups.all()),
    ),
    "membership": Case("leave", (MAKE_PRIVATE,), ("Ben", "leave choir"), find_bens_choir_membership),
    "membership, in a group that was still open": Case(
        "leave", (), make_private_and_leave, find_bens_choir_membership
    ),
    "role": Case(
        "end role", (("Sam", "role choir Ben as lead"),), ("Sam", "end role choir Ben as lead"), is_ben_lead
    ),
    "seat": Case("vacate", (add_seat,), ("Sam", "vacate conductor He has resigned."), has_seat("Ben")),
    "seat, of an alternate": Case(
        "seat",
        (add_seat,),
        lambda club: club.do(lambda tx: tx.seats.fill("conductor", find_id(tx, "Ben"))),
        has_seat("Ana"),
    ),
    "office": Case("office, end offices", (APPOINT_ANA,), DISMISS_ANA, is_secretary("Ana")),
    "office, for the second time": Case(
        "end offices", (APPOINT_ANA, DISMISS_ANA, APPOINT_ANA, wait), DISMISS_ANA, is_secretary("Ana")
    ),
    "office, of the only secretary": Case("end offices", (), hand_over_to_ana, is_secretary("Sam")),
    "webhook": Case(
        "tools",
        (lambda club: club.do(lambda tx: tx.webhooks.add("https://tools.example.org/", (), "", 1)),),
        ("Sam", "tools stop webhook 1"),
        lambda tx: tx.webhooks.all(),
    ),
    "feed": Case(
        "calendar",
        (lambda club: club.do(lambda tx: tx.feeds.set_token(2, "leaked")),),
        ("Ana", "calendar new"),
        lambda tx: tx.feeds.find_owner("leaked"),
    ),
    "name": Case(
        "forget, remove-name",
        (add_ottoline, UPDATE),
        remove_first_name,
        lambda tx: "Ottoline" in tx.updates.get(1).text,
    ),
}
LOST_CHANGES = {
    "It changes somebody's own answer or setting, and removes nothing that others could read.": (
        "unanswer, retract, decline, end-proxy, mute-poll, mute-news, drop-preview, stop-change"
    ),
    "It edits a plan or a record. All edits since the backup are lost.": (
        "discard, discard-corrections, edit links, end-news, session, site, stop-repeating, unpin file, "
        "withdraw-apology"
    ),
    "It only has such a word in a label.": "askgroup, edit-recurring-poll, keep, motion, poll, redraft",
}
"""The commands that sound like a removal, by the reason why a restore does not repeat them."""
REMOVING_WORD = re.compile(r"\b(remove|delete|erase|withdraw|hide|discard|revoke|stop)\b", re.IGNORECASE)


def take(club: Makers, step: Step) -> None:
    if callable(step):
        step(club)
    else:
        club.does(*step)


@pytest.mark.parametrize("case", CASES.values(), ids=CASES)
def test_what_was_removed_after_the_backup_stays_removed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, case: Case
) -> None:
    with Makers(tmp_path) as club:
        assert isinstance(club, Makers)
        club.does("Sam", "new group “Choir” purpose “Sings” with Ana")
        club.does("Ben", "join choir")
        for step in case.creating:
            take(club, step)
        assert club.do(case.is_there)
        back_up(club.url, tmp_path / "backup", lambda *_: None)
        take(club, case.removing)
        assert not club.do(case.is_there)
        highwater.save_mark(tmp_path / "keys", club.do(lambda tx: tx.epochs.read_high_water_mark()))
    settings = Settings(data=tmp_path, database_url=club.url)
    monkeypatch.setattr(maintenance, "read_settings", lambda: settings)

    maintenance.Maintenance().restore(tmp_path / "backup", replace=True, progress=lambda *_: None)

    (tmp_path / "restored").mkdir()
    with club.copy_to(tmp_path / "restored") as restored:
        assert not restored.do(case.is_there)


def test_another_role_in_a_private_group_is_no_removal(tmp_path: Path) -> None:
    def change_role(tx: Transaction) -> set[str]:
        old = expect(find_bens_choir_membership(tx))
        tx.memberships.leave(old.group_id, old.member_id)
        tx.memberships.join(old.group_id, old.member_id, old.organisation_id, Role.OBSERVER)
        return {removal.kind for removal in tx.removals.list_all()}

    with Makers(tmp_path) as club:
        club.does("Sam", "new group “Choir” purpose “Sings” with Ana")
        club.does("Ben", "join choir")
        club.does(*MAKE_PRIVATE)

        assert club.do(change_role) == {RemovalKind.GROUP}


def test_each_kind_is_repeated_and_has_a_case() -> None:
    assert set(RemovalKind) == REPEATERS.keys() == {name.partition(",")[0] for name in CASES}


def test_each_command_that_removes_something_has_a_case_or_a_reason() -> None:
    listings = (*(case.commands for case in CASES.values()), *LOST_CHANGES.values())
    listed = {name for listing in listings for name in listing.split(", ")}
    removing = {
        name
        for name, command in REGISTRY.commands.items()
        if not command.only_shows
        and any(map(REMOVING_WORD.search, (command.summary, *(param.label for param in command.params))))
    }

    assert removing - listed == set()
    assert listed - REGISTRY.commands.keys() == set()
