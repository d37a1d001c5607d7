"""Who gets a message is decided per person, and the previews count the same people."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

import pytest

from adapters.clock import list_occurrences
from bot.domain.meetings.meetings import Attendance
from bot.domain.people.people import IdentityKey, Platform, UnreachableReason
from bot.domain.prompts.prompts import Deadline
from bot.meetings.announcements import MinutesPublished
from bot.meetings.calendar import plan_calendar
from bot.meetings.planning import plan_meeting
from bot.meetings.sign_up_reminders import SignUpReminder
from bot.people.cards.offices import OfficeChanged
from bot.people.signing_in import sign_in
from bot.people.stopped_mail import set_mail_stopped
from bot.ports import EMAIL_TENANT, Gone, Transaction
from bot.prompts.forecast import forecast_prompts
from bot.prompts.planning import Schedule, list_audience
from bot.prompts.upcoming import list_upcoming_messages
from bot.requests import Hints
from tests.prompts.prompted import BEGINS, DAY, HOUR, Coming, Prompted
from tests.rigs.club import CLUB, Club
from tests.rigs.office import Office, add_person
from tests.rigs.outgoing import deliver
from tests.rigs.reading import lines
from tests.rigs.recorder import Recorder, Sent
from tests.rigs.room import Room

pytestmark = pytest.mark.slow

QUESTION = "Are you coming to the global meeting?"
AMINA = "amina@example.org"


def find_id(office: Coming, name: str) -> int:
    return office.do(lambda tx: tx.people.find_by_name(name)[0].id)


def test_everybody_is_asked_until_they_have_answered_themselves(coming: Coming) -> None:
    coming.person("amy", "A")
    coming.says("ben", "attend 1 no")  # the delegate's answer is also that of the organisation

    coming.until(BEGINS - 15 * DAY)

    assert [len(coming.got(user, QUESTION)) for user in ("ana", "ben", "amy", "bo")] == [0, 0, 1, 1]
    assert "B can only vote if one of its members attends." in coming.got("bo", QUESTION)[0].text
    assert "only vote" not in coming.got("amy", QUESTION)[0].text
    assert QUESTION in coming.says("amy", "home")
    coming.says("amy", "attend 1 no")
    assert QUESTION not in coming.says("amy", "home")
    coming.until(BEGINS)
    assert len(coming.got("amy", QUESTION)) == 1
    assert [len(coming.got(user, "Briefing")) for user in ("amy", "ben", "bo")] == [0, 0, 1]


def test_a_member_of_a_group_is_asked_although_a_colleague_has_answered(bot: Prompted) -> None:
    bot.person("ana", "A", "delegate")
    bot.person("al", "A", roles=("representative",))
    begins = bot.now + 35 * DAY
    bot.do(
        lambda tx: plan_meeting(tx, tx.meetings.add("Autumn meeting", begins, begins + 4 * HOUR, "UTC", "m"))
    )
    bot.says("ana", "attend 1 in")

    sent = bot.until(begins - 27 * DAY)

    assert "attend" in {button.command for one in sent if one.user == "al" for button in one.buttons}


def test_the_question_names_the_meeting_its_days_and_its_place(coming: Coming) -> None:
    def plan(tx: Transaction) -> None:
        meeting = tx.meetings.add("Autumn", BEGINS - 7 * DAY, BEGINS - 5 * DAY, "Europe/Rome", "n")
        tx.sites.set(meeting.id, "Rome", "Europe/Rome")
        plan_meeting(tx, meeting)

    coming.do(plan)
    coming.later(days=1)

    assert "Autumn, 20 to 22 October, in Rome and online." in coming.got("ana", QUESTION)[0].text


def test_a_delegate_gets_the_last_call_although_a_colleague_comes(coming: Coming) -> None:
    coming.says("bo", "attend 1 in")
    coming.until(BEGINS - 3 * DAY)

    (last,) = [one for one in coming.until(BEGINS - HOUR) if one.user == "ben"]

    assert last.card.title == QUESTION


def test_an_old_answer_for_an_organisation_is_only_that_of_its_author(coming: Coming) -> None:
    ben = find_id(coming, "ben")
    coming.do(
        lambda tx: tx.sign_ups.register(1, tx.people.member(ben).organisation_id or 0, Attendance.NO, ben)
    )

    coming.later(days=1)

    assert [len(coming.got(user, QUESTION)) for user in ("ben", "bo")] == [0, 1]


def test_a_member_of_a_club_is_asked_without_a_word_about_colleagues(tmp_path: Path) -> None:
    with Club(tmp_path) as club:
        club.member("ana")
        begins = club.now + 9 * DAY
        club.do(lambda tx: tx.meetings.add("Annual meeting", begins, begins + HOUR, "UTC", "m"))

        card = club.shows("ana", "registration", 1, begins)

    assert card
    assert card.title == "Are you coming to the members’ meeting?"
    assert "can only vote if" not in repr(card)


def test_the_invitation_capitalises_a_meeting_that_is_named_after_the_plenary(tmp_path: Path) -> None:
    file = tmp_path / "club.yaml"
    calendar = "calendar: {rule: FREQ=MONTHLY;BYDAY=2TH, first: 2026-09-10, at: 19:00}\n"
    file.write_text(Path(CLUB).read_text("utf-8") + calendar, "utf-8")
    with Club(tmp_path, file=str(file)) as club:
        club.member("ana")
        club.do(lambda tx: plan_calendar(tx, list_occurrences))
        meeting = club.do(lambda tx: tx.meetings.all()[0])

        card = club.shows("ana", "registration", meeting.id, meeting.starts_at)

    assert card
    assert "\nThe members’ meeting, " in lines(card)


def test_somebody_who_leaves_hears_only_what_is_about_themselves(coming: Coming) -> None:
    bo = find_id(coming, "bo")

    def leave(tx: Transaction) -> None:
        SignUpReminder(1).send(tx, [bo], key="before", deadline=BEGINS)
        tx.people.set(bo, organisation_id=None)
        SignUpReminder(1).send(tx, [bo], key="after", deadline=BEGINS)
        OfficeChanged(bo).send(tx, [bo], key="own")
        assert [prompt.key.partition(":")[0] for prompt in tx.deliveries.planned] == ["before", "own"]

    coming.do(leave)

    assert len([one for one in coming.until(BEGINS) if one.user == "bo"]) == 1


def test_the_minutes_go_to_everybody_whom_no_channel_reaches(coming: Coming) -> None:
    coming.do(lambda tx: add_person(tx, "stranger", None))
    rule = coming.do(lambda tx: next(rule for rule in tx.community.prompts if rule.about == "minutes"))
    coming.do(
        lambda tx: tx.conversations.follow(
            tx.conversations.list_followers(tx.groups.plenary.id)[0].id, None, ()
        )
    )
    schedule = Schedule(rule, MinutesPublished, Deadline(1, BEGINS, BEGINS + DAY), ())

    audience = coming.do(lambda tx: list_audience(tx, schedule, {}))

    assert {one.member.name for one, _ in audience} == {"clerk", "ana", "al", "ben", "bo"}


class Inviting(Coming):
    """Amina was invited by mail and has not come. Lio is only listed."""

    def __init__(self, folder: Path) -> None:
        super().__init__(folder)
        self.mail = Recorder(lambda: self.now)
        self._dispatch = replace(self._dispatch, mails=True)
        connections = {(Platform.WEB, "web"): self.platform, (Platform.WEB, EMAIL_TENANT): self.mail}
        self.connect(connections, lambda: self.now.timestamp())  # noqa: PLW0108 - the time changes
        self.says("clerk", f"invite B Amina Yusuf {AMINA}")

        def add_listed(tx: Transaction) -> None:
            lio = tx.people.add("Lio", "en", "UTC")
            tx.people.set(lio.id, organisation_id=tx.organisations.all_listed()[0].id, mail="lio@example.org")

        self.do(add_listed)

    def follows(self, mail: Sent) -> tuple[bool, str]:
        """Opens the link of a mail. Returns whether it has signed in, and the page to which it leads."""
        query = parse_qs(urlsplit(mail.buttons[0].url).query)
        return self.do(lambda tx: sign_in(tx, query["code"][0], Hints())) is not None, query["to"][0]


@pytest.fixture
def inviting(tmp_path: Path) -> Iterator[Inviting]:
    with Inviting(tmp_path) as made:
        yield made


def test_somebody_who_never_came_gets_the_question_and_the_notice_and_nothing_else(
    inviting: Inviting,
) -> None:
    inviting.says("clerk", "delegate B Amina Yusuf")
    inviting.until(BEGINS + HOUR)
    inviting.does("clerk", "decide “The next meeting is in Nairobi”")
    inviting.until(BEGINS + 2 * DAY)

    invitation, *mails = inviting.mail.sent
    assert "has invited you" in invitation.text
    assert {mail.user for mail in mails} == {AMINA}
    assert [sum(word in mail.text for mail in mails) > 0 for word in (QUESTION, "Briefing")] == [True, True]
    assert all(mail.card.title.startswith((QUESTION, "Briefing")) for mail in mails)
    assert all(
        button.url.startswith("http://x.test/sign-in?code=") for mail in mails for button in mail.buttons
    )
    assert "call.example.org" not in repr([mail.card for mail in mails])


def test_the_fresh_invitation_works_once_and_leads_to_the_meeting(inviting: Inviting) -> None:
    inviting.until(BEGINS - 6 * DAY)  # the first invitation has expired
    mail = [mail for mail in inviting.mail.sent if mail.card.title == QUESTION][-1]

    assert inviting.follows(mail) == (True, "/meetings/1")
    assert not inviting.follows(mail)[0]
    assert inviting.do(lambda tx: tx.mailboxes.get(tx.people.find_by_email(AMINA)[0].id).address) == AMINA


def test_only_a_whole_email_that_has_gone_out_counts_as_mailed(inviting: Inviting) -> None:
    def find_mail_times(tx: Transaction) -> Mapping[int, datetime]:
        return tx.messages.map_last_email_times(SignUpReminder.list_names(), 1)

    bo = find_id(inviting, "bo")
    inviting.do(lambda tx: tx.mailboxes.confirm(bo, "bo@example.org"))
    assert inviting.do(find_mail_times) == {}

    inviting.until(BEGINS - 6 * DAY)

    asked = {mail.user: mail.at for mail in inviting.mail.sent if QUESTION in mail.text}
    assert asked.keys() == {AMINA, "bo"}
    assert inviting.got("ben", QUESTION)
    assert inviting.do(find_mail_times) == {bo: asked["bo"]}


def test_no_mail_follows_a_bounce(inviting: Inviting) -> None:
    inviting.later(days=1)
    before = len(inviting.mail.sent)
    inviting.mail.failures.append(Gone("550 no such user", UnreachableReason.BOUNCED))

    inviting.later(days=2)
    inviting.confirms("clerk", "nudge for registration")
    inviting.until(BEGINS)

    assert not inviting.mail.failures
    assert len(inviting.mail.sent) == before


def test_no_mail_follows_a_removal(inviting: Inviting) -> None:
    inviting.does("clerk", "left Amina Yusuf")

    inviting.until(BEGINS)

    assert not inviting.mail.sent


def test_no_mail_follows_once_somebody_has_stopped_them(inviting: Inviting) -> None:
    inviting.later(days=1)
    before = len(inviting.mail.sent)
    amina = find_id(inviting, AMINA)

    inviting.do(lambda tx: set_mail_stopped(tx, amina, is_stopped=True))
    inviting.until(BEGINS - 6 * DAY)

    assert len(inviting.mail.sent) == before


def test_the_previews_count_exactly_those_who_get_the_message(inviting: Inviting) -> None:
    key = IdentityKey(Platform.WEB, "web", "bo")
    inviting.do(lambda tx: tx.accounts.mark_unreachable(key, UnreachableReason.BLOCKED))
    inviting.says("al", "attend 1 no")
    inviting.later(days=3)

    sendings = inviting.do(lambda tx: list_upcoming_messages(tx, tx.meetings.upcoming()[0]))
    forecast = inviting.do(lambda tx: forecast_prompts(tx, BEGINS))
    assert "to 4 people and 1 channel" in inviting.says("clerk", "brief 1")
    assert "Remind 2 people?" in inviting.says("clerk", "nudge for registration")
    inviting.until(BEGINS)

    briefed = {one.user for one in (*inviting.platform.sent, *inviting.mail.sent) if "Briefing" in one.text}
    assert briefed == {"clerk", "ana", "ben", AMINA, "general"}
    expected = {find_id(inviting, name) for name in briefed - {"general"}}
    assert [one.readers for one in sendings if one.kind == "briefing"] == [expected]
    assert {one.member.id for one in forecast if one.about == "briefing"} == expected


def test_the_previews_count_somebody_who_is_back_on_the_day_of_a_reminder(coming: Coming) -> None:
    coming.does("ben", "away until 2026-10-22")

    sendings = coming.do(lambda tx: list_upcoming_messages(tx, tx.meetings.upcoming()[0]))

    ben = find_id(coming, "ben")
    asked = {f"{one.first_at:%m-%d}": ben in one.readers for one in sendings if one.kind == "registration"}
    assert asked == {"10-20": False, "10-25": True}


def test_somebody_who_votes_before_being_asked_hears_the_result(office: Office) -> None:
    room = Room(office)
    room.office.add_voting_lead("eva")
    room.office.open_motion("lead", "training “Buy chairs?”")
    room.office.chats("eva", "vote 1 yes")
    room.office.pass_time(timedelta(days=8))

    assert ("result", "eva") in {(kind, name) for kind, name, _ in room.office.do(deliver)}


def test_an_erasure_leaves_an_edited_message_that_does_not_name_them(bot: Prompted) -> None:
    for name in ("ana", "ben"):
        bot.person(name, name.upper(), "delegate")
    bot.person("Fay Byrne", "F")
    bot.opens("Buy a tap?")
    bot.later(days=1)
    bot.says("ana", "vote 1 yes")
    bot.says("Fay Byrne", "forget me yes")
    bot.later(days=6)
    bot.outage(days=2)

    bot.forget()
    bot.later(hours=1)

    assert bot.do(lambda tx: tx.people.find_by_name("Fay Byrne")) == []
    assert "Notification" not in repr(vars(bot.platform))


def test_a_delegate_who_is_away_reads_that_their_alternate_has_voted(bot: Prompted) -> None:
    bot.person("ana", "A", "delegate")
    bot.person("rosa", "A", "alternate")
    bot.person("ben", "B", "alternate")
    bot.opens("Buy a tap?")
    bot.does("ana", "away until 2026-09-20")
    bot.says("ana", "vote 1 no")
    bot.says("rosa", "vote 1 yes")

    assert "You voted" not in bot.says("ana", "vote 1")
    assert "Your vote counts because no delegate has been appointed." in bot.says("ben", "vote 1 yes")


def test_an_erased_name_leaves_a_request_that_has_become_a_result(bot: Prompted) -> None:
    bot.person("ana", "A", "delegate")
    bot.person("Fay Byrne", "F")
    bot.opens("Thank Fay Byrne?")
    bot.later(days=6)

    bot.does("Fay Byrne", "forget me")
    bot.later(days=8)
    bot.forget()
    bot.later(minutes=1)

    titles = {bot.platform.edited[sent.mark].card.title for sent in bot.platform.sent if sent.user == "ana"}
    assert titles == {"Thank Former member?"}
