"""A form changes only what its writer has touched. These tests go through all commands, also future ones."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import timedelta
from pathlib import Path

import pytest

from bot.args import Args, split_command
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.domain.groups.groups import Role
from bot.domain.people.people import IdentityKey, Platform
from bot.requests import ConversationKey, Reply, Request
from bot.sources import OpenedLink, Sent, Source
from bot.views import Form
from tests.rigs.club import Club
from tests.rigs.command_words import write_tokens
from tests.rigs.digest import digests
from tests.rigs.office import REGISTRY, Office, as_card, as_form, read_untouched

OF_ANY_ANSWER = {"requests", "conversations", "identities", "questions", "sqlite_sequence"}
LINK = "https://meet.example.org/a"


@dataclass(frozen=True)
class Case:
    """How to get a stored thing, and two different changes of one of its inputs."""

    input: str
    theirs: str
    mine: str
    keys: Mapping[str, str] = field(default_factory=dict)
    before: tuple[str, ...] = ()
    also: Mapping[str, str] = field(default_factory=dict)
    """what else has to be filled in"""


def change_text(name: str, *before: str, **keys: str) -> Case:
    return Case(name, "Their words", "My words", keys, before)


def change_date(name: str, *before: str, **keys: str) -> Case:
    return Case(name, "2026-09-20 10:00", "2026-09-21 10:00", keys, before)


VOTE = ("motion training “Adopt it?”", "open 1")
DRAFT = "motion training “Adopt it?”"
ITEM = "item “Warehouses”"
MEETING_BEGINS = "(the meeting begins)"
CASES = {
    "amend": change_text("purpose", group="training"),
    "attend": Case("how", "online", "no", {"meeting": "1"}, ("attend 1 in",)),
    "away": change_date("until", "away until 2026-09-10"),
    "background": change_text("text", ITEM, "background item 1 Old words", about="item", number="1"),
    **{
        name: change_text("text", f"call training in 10 minutes {LINK}", f"{name} 1 Old words", call="1")
        for name in ("call-agenda", "call-notes")
    },
    "change-session": change_text("title", meeting="1", session="1"),
    "change-site": Case(
        "zone",
        "Africa/Dakar",
        "Asia/Tokyo",
        {"meeting": "1", "name": "Rome"},
        ("site 1 Rome zone Europe/Rome",),
    ),
    "correct-decision": change_text("text", MEETING_BEGINS, "decide 1 Old words", entry="1.1"),
    "correct-discussion": change_text("text", ITEM, MEETING_BEGINS, "discussion 1 Old words", entry="1.1"),
    "correct-parts": change_text("text-agenda", MEETING_BEGINS, "note 1 draft", meeting="1", part="agenda"),
    "edit-minutes": change_text("text-agenda", ITEM, MEETING_BEGINS, meeting="1", passage="item-10"),
    "translate-minutes": change_text(
        "title", ITEM, MEETING_BEGINS, meeting="1", passage="item-10", language="fr"
    ),
    "edit": change_text("text", "update training: - Old **words**", update="1"),
    "edit group": change_text("name", group="training"),
    "edit links": Case(
        "links", f"A {LINK}1", f"B {LINK}2", {"group": "training"}, (f"links training {LINK}",)
    ),
    "editpoll": change_text("question", "askgroup training Lunch? Pizza, Sushi", poll="1"),
    "extend": replace(change_date("until", *VOTE, vote="1"), also={"reason": "Travel"}),
    "follow": Case("languages", "fr", "es", before=("follow training",)),
    "language": Case("language", "fr", "es"),
    "change-meeting": Case("link", f"{LINK}1", f"{LINK}2", {"meeting": "1"}, (f"meeting 1 link {LINK}",)),
    "mail": Case("address", "", ""),
    "move call": change_text("topic", f"call training 2026-09-17 15:00-18:00 {LINK} Old words", call="1"),
    "move calls": change_text("topic", f"call training 2026-09-17 15:00 weekly {LINK} Old words", call="1"),
    "move-meeting": Case("date", "2026-11-03 09:00", "2026-11-04 09:00", {"meeting": "1"}),
    "name": change_text("name"),
    "person": change_text("name", person="#2"),
    "quiet": Case("hours", "19:00-08:00", "20:00-07:00", before=("quiet 22:00-06:00 weekends",)),
    "reason": change_text("text", *VOTE, "vote 1 yes because Old words", vote="1"),
    "change-action": change_text("text", "action “Send it” Ben in 9d", action="1"),
    "reassign": Case("person", "#1", "#3", {"action": "1"}, ("action “Send it” Ben in 9d",)),
    "redraft": change_text("question", DRAFT, vote="1"),
    "rename": change_text("name", organisation="Blue Ridge Relief"),
    "reword": change_text("text", *VOTE, "comment 1 Old words", remark="1"),
    "seat": Case("until", "2027-05-14", "2027-06-14", {"seat": "sag-ngo-1"}, ("seat sag-ngo-1 Ben",)),
    "send-report": replace(
        change_text("text", "send-report training 1 on-track “Old words”", group="training", meeting="1")
    ),
    "set-phase": change_date("when", meeting="1", phase="papers"),
    "snooze": change_date("until", "snooze 3d"),
    "statement": change_text(
        "statement",
        "call-election sag sag-ngo until “in 9d”",
        "nominate 1 Ana",
        "statement 1 Old words",
        election="1",
    ),
    "set-meetings": Case("at", "10:00", "11:00"),
    "set-reminders": Case("notice", "30", "40"),
    "set-proxies": Case("proxies", "2", "3"),
    "correct-hours": Case(
        "start",
        "09:05",
        "09:10",
        {"meeting": "1"},
        (MEETING_BEGINS, "correct-hours 1 09:01 12:00"),
        {"end": "12:00"},
    ),
    "set-votes": Case("open_for", "3", "4"),
    "time-item": Case("minutes", "25", "35", {"item": "1"}, (f"{ITEM} lasts 20",)),
    "timezone": Case("zone", "Africa/Dakar", "Asia/Tokyo"),
    "translate": change_text("question", DRAFT, "translate 1 fr “Adopter ?”", vote="1", language="fr"),
}


class Writer:
    """Ana, who is a secretary and leads Training. She writes in a channel, and can get mail."""

    def __init__(self, office: Office) -> None:
        self.office = office
        self._sent = 0

    def sends(
        self, command: str, args: Args, *, source: Source = Sent(is_addressed=True), is_guess: bool = False
    ) -> Reply:
        self._sent += 1
        key = IdentityKey(Platform.WEB, "web", "Ana")
        is_private = command != "follow"
        here = ConversationKey(Platform.WEB, "web", "Ana" if is_private else "channel", personal=is_private)
        request = Request(f"form {self._sent}", key, here, command, args, source=source)
        return self.office.replies(replace(request, is_guess=is_guess))

    def agrees(self, reply: Reply) -> Reply:
        return self.office.agrees("Ana", reply)

    def opens(self, name: str) -> Form:
        return as_form(self.sends(name, Args.from_names({**CASES[name].keys, OPEN_FORM_FIELD: "yes"})).view)

    def saves(self, form: Form, **changes: str) -> Reply:
        return self.agrees(self.sends(form.command, Args.from_form({**read_untouched(form), **changes})))

    def read_state(self) -> dict[str, str]:
        return digests(self.office.url, OF_ANY_ANSWER)


@pytest.fixture
def ana(tmp_path: Path, name: str) -> Iterator[Writer]:
    if name in ("set-votes", "set-proxies"):
        with Club(tmp_path) as club:
            club.member("Ana", "secretary")
            yield Writer(club)
        return
    with Office(tmp_path, mails=True) as office:
        office.add_voting_lead("Ana", "secretary")
        office.members("Ben", "Cleo")
        office.joins("Ben", Role.REPRESENTATIVE)
        office.says("Ana", "meeting new “Autumn meeting” date 2026-11-02 09:00")
        writer = Writer(office)
        for line in CASES[name].before:
            if line == MEETING_BEGINS:
                office.now += timedelta(days=62, minutes=30)
            else:
                reply = writer.agrees(writer.sends(*split_command(line)))
                assert not reply.refused, (line, reply.view.title)
        yield writer


def test_every_command_that_changes_a_stored_thing_has_a_case() -> None:
    assert CASES.keys() == {command.name for command in REGISTRY.commands.values() if command.stored}


def test_the_button_of_every_form_that_writes_names_its_act() -> None:
    writing = [command for command in REGISTRY.commands.values() if command.params and not command.reads]

    assert [command.name for command in writing if not (command.submit or command.hidden)] == []
    assert [command.name for command in writing if command.submit == "Send"] == []


@pytest.mark.parametrize("name", CASES)
@pytest.mark.slow
def test_a_form_that_is_saved_untouched_changes_nothing_however_it_was_opened(ana: Writer, name: str) -> None:
    tokens = write_tokens(REGISTRY.commands[name], CASES[name].keys)
    typed = " ".join((name, *(f"“{token}”" if " " in token else token for token in tokens)))
    views = [
        ana.opens(name),
        ana.sends(name, Args.from_button(*tokens)).view,
        ana.sends(name, Args.from_button(*tokens), source=OpenedLink()).view,
        ana.sends(*split_command(typed)).view,
    ]
    forms = [view for view in views if isinstance(view, Form)]
    before = ana.read_state()

    assert [ana.saves(form).view.title for form in forms] == ["No changes were made"] * len(forms)
    assert ana.read_state() == before


@pytest.mark.parametrize("name", [name for name in CASES if name != "mail"])  # it changes only with its code
@pytest.mark.slow
def test_a_form_that_is_saved_after_another_overwrites_nothing(ana: Writer, name: str) -> None:
    case = CASES[name]
    older = ana.opens(name)
    at_first = ana.read_state()
    assert not ana.saves(ana.opens(name), **case.also, **{case.input: case.theirs}).refused
    theirs = ana.read_state()
    assert theirs != at_first

    ana.saves(older)
    both = as_form(ana.saves(older, **case.also, **{case.input: case.mine}).view)

    assert ana.read_state() == theirs
    assert read_untouched(both)[case.input] == case.mine
    assert not ana.saves(both).refused
    assert ana.read_state() != theirs


NEVER_PROPOSED = {
    "change-session",
    "correct-parts",
    "edit links",
    "edit-minutes",
    "follow",
    "mail",
    "seat",
    "send-report",
    "translate-minutes",
}
"""A guess only opens their form, or they need a channel or a code."""


@pytest.mark.parametrize("name", [name for name in CASES if name not in NEVER_PROPOSED])
@pytest.mark.slow
def test_a_proposal_that_is_accepted_after_another_change_overwrites_nothing(ana: Writer, name: str) -> None:
    case = CASES[name]
    proposal = ana.sends(
        name, Args.from_names({**case.keys, **case.also, case.input: case.mine}), is_guess=True
    )
    proposed = Args.from_button(*as_card(proposal.view).buttons[0].args).by_name
    keys = {key: proposed[key] for key in case.keys}  # a typed place on the agenda has become an id
    form = as_form(ana.sends(name, Args.from_names({**keys, OPEN_FORM_FIELD: "yes"})).view)
    assert not ana.saves(form, **case.also, **{case.input: case.theirs}).refused
    theirs = ana.read_state()

    both = as_form(ana.agrees(proposal).view)

    assert ana.read_state() == theirs
    assert read_untouched(both)[case.input] == case.mine


@pytest.mark.slow
@pytest.mark.parametrize("words", ["Bakotuwick", "training Bakotuwick", "1 Bakotuwick", "“Bakotuwick depot”"])
def test_a_form_that_a_line_opens_has_its_words(tmp_path: Path, words: str) -> None:
    names = sorted(REGISTRY.commands.keys() - {"name"})  # a new name would be in other forms
    with Office(tmp_path) as office:
        office.add_voting_lead("Sam", "secretary", "chair")
        views = {name: office.asks("Sam", *split_command(f"{name} {words}")).view for name in names}

    forms = {name: view for name, view in views.items() if isinstance(view, Form)}
    assert forms
    assert [name for name, form in forms.items() if "Bakotuwick" not in repr(form)] == []
