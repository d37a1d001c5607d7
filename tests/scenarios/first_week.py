"""The first two days of the page “The first week”."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.rigs.forker import Forker
from tests.rigs.server import ROOT
from tests.rigs.waiting import until
from tests.scenarios.installation import LIST, PEOPLE, Week, install
from tests.scenarios.web_person import WebPerson
from tests.standins.mail import read_text

PAGE = (ROOT / "docs" / "coalition-first-week.md").read_text("utf-8")
COMMUNITY = PAGE.partition("```yaml\n")[2].partition("```")[0]


@contextmanager
def set_up(forker: Forker, tmp_path: Path) -> Iterator[tuple[Week, WebPerson]]:
    """A new installation whose secretary has opened the link that `setup` prints."""
    with install(forker, tmp_path, COMMUNITY) as (made, printed):
        yield made, made.person("Sol Secretary", "sol@example.org", printed)


def invite_delegates(office: Week, sol: WebPerson) -> list[WebPerson]:
    assert "Secretariat to-do list" in sol.front.whole.text
    office.uploads(sol, LIST)
    office.presses(sol, "Import now", "Invite everyone")
    office.writes(sol, "Send invitations")
    office.presses(sol, "Home")
    assert "Your next step" in sol.front.whole.text
    assert "Sol Secretary" in office.types(sol, "name Sol Secretary")
    office.presses(sol, "Change my name")
    assert "Your emails are sent to sol@example.org" in sol.says("mail")
    return _comes(office)


def prepare_meeting(office: Week, sol: WebPerson, ana: WebPerson, marie: WebPerson, tom: WebPerson) -> None:
    office.presses(sol, "Secretariat", "Invite a person")
    office.presses(sol, "Secretariat", "Schedule a meeting")
    office.writes(sol, "Schedule meeting", title="First General Assembly", date="in 3 days")
    for person, place in ((ana, "In the room"), (marie, "In the room"), (tom, "Online")):
        office.presses(office.sees(person, "/chat"), place)
        assert "First General Assembly" in person.front.whole.text
    office.presses(sol, "Secretariat", "Appoint lead")
    office.writes(sol, "Appoint lead", person="ana@example.org")
    office.writes(office.sees(ana, "/groups/training"), "Post", text="We tested the module in Dakar.")
    assert "We tested the module in Dakar." in tom.opens("/groups/training").whole.text


def _comes(office: Week) -> list[WebPerson]:
    """The delegates open the links in their mails and choose their group."""
    until(lambda: len(office.host.received) == len(PEOPLE))
    letters = dict(zip(office.host.recipients, office.host.received, strict=True))
    people = []
    for short, name in PEOPLE.items():
        mail = f"{short}@example.org"
        person = office.person(name, mail, read_text(letters[mail]))
        form = next(form for form in person.front.forms if form.action.startswith("/welcome"))
        person.sends(form, **{"group-training": "yes"})
        people.append(person)
    return people
