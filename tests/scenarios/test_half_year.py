"""From January to the published minutes, for a member in Slack, one in Teams, one with only mail, and a
secretary who only presses buttons. `pytest -s` prints every message that each of them gets.
"""

import re
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta

import pytest

from tests.scenarios.mail_person import MailPerson, enter
from tests.scenarios.people import Person, counted, sure
from tests.scenarios.slack_person import SlackPerson
from tests.scenarios.town import CHANNEL, Town
from tests.scenarios.web_person import WebPerson
from tests.standins.mail import MailHost, read_text

pytestmark = pytest.mark.lab
HAS_MAIL = True
MEETING = datetime(2027, 4, 20, 12, tzinfo=UTC)
HOUR, DAY = timedelta(hours=1), timedelta(days=1)


@dataclass
class Diary:
    """Lets time pass, and notes every message as it reads when it comes."""

    stage: Town
    people: dict[str, Person]
    entries: dict[str, list[tuple[datetime, str]]] = field(default_factory=dict)

    def note(self) -> None:
        self.stage.rests()
        for role, person in self.people.items():
            known = self.entries.setdefault(role, [])
            known += [(self.stage.now, text) for text in person.reads()[len(known) :]]

    def waits(self, at: datetime) -> None:
        """Goes on in steps of a day, which end at the hour of `at`."""
        while (left := at - self.stage.now) > timedelta(0):
            self.note()
            self.stage.later(
                seconds=((left - HOUR) % DAY + HOUR if left > DAY else left).total_seconds() + 60
            )
        self.note()

    def show(self) -> None:
        for role, entries in self.entries.items():
            print(f"\n## {role}", *(f"- {at:%a %d %b}: {text}" for at, text in entries), sep="\n")

    def list_days(self, role: str, words: str) -> list[str]:
        return [f"{at:%d %b}" for at, text in self.entries[role] if words in text]


def found_community(diary: Diary, slack: SlackPerson, teams: Person, mail: MailPerson, mekong: str) -> None:
    """A colleague of the secretary types what needs words."""
    stage, clerk = diary.stage, diary.stage.clerks[0]
    assert f"The invitation is being sent to {mail.mail}" in clerk.says(
        f"invite “{mekong}” {mail.name} {mail.mail}"
    )
    mail.follows("Accept invitation", "has invited you to")
    enter(mail)
    clerk.says(f"delegate “{mekong}” {mail.mail}")
    for person in (slack, teams, mail):
        person.says("join training")
    stage.makes_lead(slack, "training")
    slack.says("follow training", channel=CHANNEL)
    clerk.says("follow GLM", channel=CHANNEL)
    sure(clerk, clerk.says("meeting 1 link https://call.example.org/glm"))


def prepare_meeting(diary: Diary, slack: SlackPerson, teams: Person, mail: MailPerson, mekong: str) -> None:
    stage = diary.stage
    diary.waits(MEETING - 69 * DAY)
    teams.says("update We can host a course in Goma.")
    stage.opens("training", "Adopt the common vocabulary?")
    diary.note()
    mail.jar.clear()
    mail.follows("No", "Training: Adopt the common vocabulary?")
    assert f"Vote No on behalf of {mekong}" in mail.signs_in_by_mail()
    assert counted(mail.presses(f"Vote No on behalf of {mekong}"), "No")
    assert all(counted(person.presses("Yes", "Adopt the common"), "Yes") for person in (slack, teams))

    diary.waits(MEETING - 27 * DAY)
    slack.presses("Finish report")
    slack.fills(state="on-track")
    slack.presses("In the room")
    assert "Are you coming" in mail.follows("Online", "Are you coming")
    assert "You are attending online" in mail.presses("Online")

    diary.waits(MEETING - 6 * DAY)
    assert "1 report" in slack.reads()[-1]
    assert not any("sign-in" in repr(message.content) for message in slack.direct())
    slack.presses("Read the briefing")
    browser = WebPerson(stage.server.url, slack.name, slack.mail)
    browser.opens(re.findall(r"/sign-in\?code=[^\s'\"]+", repr(slack.private()[-1].content))[0])
    assert "course in Goma" in enter(browser)
    assert "course in Goma" in mail.follows("Read the briefing", "Briefing for")


def hold_meeting(diary: Diary, slack: SlackPerson, teams: Person, mail: MailPerson, mekong: str) -> None:
    stage, clerk, secretary = diary.stage, diary.stage.clerks[0], diary.stage.secretary
    diary.waits(MEETING - 2 * DAY)
    teams.presses("Online", "cannot vote unless")
    diary.waits(MEETING - DAY)
    diary.waits(MEETING - HOUR / 4)
    diary.waits(MEETING + HOUR)
    stage.opens("GLM", "Meet once a year in the field?", closes="in 3d")
    clerk.says("decide “The next meeting is in Nairobi.”")
    clerk.presses("Agreed")
    diary.note()
    for person in (slack, teams):
        assert counted(person.presses("Yes", "once a year"))
    mail.follows("Yes", "once a year")
    mail.presses(f"Vote Yes on behalf of {mekong}")
    for day in (1, 2):
        diary.waits(MEETING + day * DAY - HOUR / 4)

    diary.waits(MEETING + 17 * DAY)
    sure(secretary, secretary.presses("Send for review"))
    diary.waits(MEETING + 27 * DAY + HOUR / 4)  # they are agreed, and Plenary gives its notice
    diary.waits(MEETING + 28 * DAY + HOUR / 2)
    diary.waits(MEETING + 30 * DAY)


@pytest.mark.timeout(900)
def test_everybody_hears_what_they_need_from_joining_to_the_minutes(stage: Town, mailboxes: MailHost) -> None:
    slack, teams, mekong = stage.delegate("slack"), stage.delegate("teams"), next(stage.organisations)
    mail = MailPerson(stage.server.url, "Sok Dara", "sok@web.example", host=mailboxes)
    diary = Diary(stage, {"slack": slack, "teams": teams, "mail": mail, "secretary": stage.secretary})

    try:
        for play in (found_community, prepare_meeting, hold_meeting):
            play(diary, slack, teams, mail, mekong)
    finally:
        diary.show()

    for role in ("slack", "teams", "mail"):
        assert diary.list_days(role, "Briefing for") == ["13 Apr"]
        assert diary.list_days(role, "Decisions made at the global meeting") == ["24 Apr"]
        assert diary.list_days(role, "have been published") == ["18 May"]
    assert diary.list_days("mail", "starts at 14:00") == ["20 Apr", "21 Apr", "22 Apr"]
    assert diary.list_days("slack", "starts at 14:00") == []
    assert diary.list_days("teams", "starts tomorrow") == ["19 Apr"]
    assert diary.list_days("slack", "starts tomorrow") == ["19 Apr"]  # although they have been on the web
    assert "You voted No" in read_text(*mail.list_mails("Passed: Adopt the common vocabulary?"))
    (briefing,) = mail.list_mails("Briefing for")
    assert [*briefing.iter_attachments()] == []  # the invitation came with the sign-up
    assert any("Invitation: " in read_text(letter) for letter in mail.list_mails("Session 1"))
    assert all(letter["List-Unsubscribe"] for letter in mail.list_mails())
