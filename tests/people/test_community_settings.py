"""A secretary sets the meeting day, the reminders and the quorum in chat, next to the community's file."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date, timedelta
from fractions import Fraction
from pathlib import Path

import pytest

from adapters.clock import list_occurrences
from adapters.formats.community import read_stored_community
from adapters.program.community_changes import describe_loading
from adapters.program.setup_community import NewCommunity
from bot.domain.community import Setting
from bot.domain.profiles import MAJORITY, Quorum, QuorumOf, Share
from bot.domain.settings import describe_settings, format_quorum_setting
from bot.domain.spelling import hash_text
from bot.meetings.calendar import plan_calendar
from bot.people import new_rules
from bot.people.founding import load_community
from bot.requests import Reply
from tests.crowd.screens import read_view
from tests.rigs.chat_club import ChatClub
from tests.rigs.office import as_form

FILE = (
    NewCommunity("Elm Street", "people", "monthly")
    .format_file(date(2026, 9, 15))
    .replace("groups:\n", "groups:\n  woodwork: {name: Woodwork}\n")
)
"""Its meetings are on Thursday 8 October and 12 November. It ends within its `calendar`."""
QUARTER = "at least 1/4"
SHORT_DECISIONS = "more_profiles: {group-decision: {window: 3d}}"
OWN_QUORUM = "more_profiles: {plenary-motion: {quorum: {share: at least 1/3}}}\n"


@pytest.fixture(scope="module")
def file(tmp_path_factory: pytest.TempPathFactory) -> str:
    path = tmp_path_factory.mktemp("settings") / "community.yaml"
    path.write_text(FILE, "utf-8")
    return str(path)


@pytest.fixture
def club(tmp_path: Path, file: str) -> Iterator[ChatClub]:
    with ChatClub(tmp_path, file) as club:
        restart(club)
        club.platform.sent.clear()
        yield club


def restart(club: ChatClub, source: str = FILE) -> None:
    club.do(lambda tx: load_community(tx, read_stored_community(source), source))
    club.do(lambda tx: plan_calendar(tx, list_occurrences))
    wait(club)


def wait(club: ChatClub) -> None:
    club.now += timedelta(minutes=15)
    club.settle()


def preview(club: ChatClub, form: str, **touched: str) -> Reply:
    return club.submits("Sam", as_form(club.chats_form("Sam", f"set-{form}")), **touched)


def change(club: ChatClub, form: str, **touched: str) -> None:
    assert club.agrees("Sam", preview(club, form, **touched)).view.title == "Settings saved"


def read(club: ChatClub, setting: Setting) -> str:
    return club.do(lambda tx: describe_settings(tx.community)[setting])


def list_meetings(club: ChatClub) -> list[str]:
    return [
        f"{one.starts_at:%m-%d %H:%M} {one.place}".strip()
        for one in club.do(lambda tx: tx.meetings.upcoming())
    ]


def list_messages(club: ChatClub, name: str) -> list[str]:
    return [read_view(one.card) for one in club.platform.sent if one.user == name]


def test_a_secretary_sees_four_forms_and_a_member_their_own_settings(club: ChatClub) -> None:
    card = club.chats("Sam", "settings")

    assert [button.label for button in card.buttons] == [
        "Meetings",
        "Reminders",
        "Votes",
        "Proxies",
        "My settings",
    ]
    assert (
        "invitation sent 11 days before the meeting, reports due 4 days before, briefing sent 3 days before"
        in read_view(card)
    )
    assert club.chats("Kim", "settings") == club.chats("Kim", "me")


def test_the_preview_has_real_dates_and_changes_nothing(club: ChatClub) -> None:
    text = read_view(preview(club, "meetings", weekday="1").view)
    wait(club)

    assert text.startswith("Hold meetings on the second Tuesday of each month?")
    assert "Thu, 8 Oct will be moved to Tue, 13 Oct" in text
    assert "invitation will be sent on Fri, 2 Oct" in text
    assert list_meetings(club) == ["10-08 18:00", "11-12 18:00"]
    assert not club.platform.sent


def test_several_changes_make_one_message_and_survive_a_restart(club: ChatClub) -> None:
    club.chats("Kim", "attend 1 in")
    change(club, "meetings", weekday="1", at="7:30pm", place="School hall")
    change(club, "votes", quorum=QUARTER)
    restart(club)

    assert list_meetings(club) == ["10-13 19:30 School hall", "11-10 19:30 School hall"]
    for name in ("Kim", "Lee"):
        (message,) = list_messages(club, name)
        assert "second Tuesday of each month at 19:30" in message
        assert "1 of 4 (at least 1/4)" in message
        assert "changed for" not in message


def test_nobody_hears_of_a_change_that_is_undone_at_once(club: ChatClub) -> None:
    change(club, "votes", quorum=QUARTER)
    change(club, "votes", quorum="more than 1/2")
    wait(club)

    assert not club.platform.sent


@pytest.mark.parametrize(
    ("source", "words"),
    [
        (FILE.replace('"18:00"', '"19:00"'), "at 19:00"),
        (FILE + "votes: {open_for: 7 days}", "open for 7 days"),
        (FILE + SHORT_DECISIONS, "changed for these types of vote: Group decision."),
    ],
    ids=["hour", "days", "profile"],
)
def test_members_hear_once_what_the_file_has_changed(club: ChatClub, source: str, words: str) -> None:
    restart(club, source)
    restart(club, source)

    (message,) = list_messages(club, "Kim")
    assert words in message


def hash_like_previous_release(monkeypatch: pytest.MonkeyPatch) -> None:
    """Gives every profile another hash than today's, until `monkeypatch.undo` upgrades Plenary."""
    hash_rules = new_rules._hash_profile_rules
    monkeypatch.setattr(new_rules, "_hash_profile_rules", lambda *args: hash_text(hash_rules(*args))[:12])


def test_an_upgrade_announces_no_rules_and_repeats_no_notice(
    club: ChatClub, monkeypatch: pytest.MonkeyPatch
) -> None:
    hash_like_previous_release(monkeypatch)
    restart(club, FILE + SHORT_DECISIONS)
    (notice,) = list_messages(club, "Kim")

    monkeypatch.undo()
    restart(club, FILE.replace("groups:\n", "groups:\n  pottery: {name: Pottery}\n") + SHORT_DECISIONS)

    assert list_messages(club, "Kim") == [notice]
    assert not club.platform.edited


def test_a_notice_that_is_pending_at_an_upgrade_is_sent_once(
    club: ChatClub, monkeypatch: pytest.MonkeyPatch
) -> None:
    source = FILE + SHORT_DECISIONS
    hash_like_previous_release(monkeypatch)
    club.do(lambda tx: load_community(tx, read_stored_community(source), source))

    monkeypatch.undo()
    change(club, "votes", quorum=QUARTER)
    restart(club, source)
    restart(club, source)

    (message,) = list_messages(club, "Kim")
    assert "changed for these types of vote: Group decision." in message
    assert "(at least 1/4)" in message


def test_only_the_values_of_a_profile_are_hashed() -> None:
    community = read_stored_community(FILE)
    profile = replace(
        community.find_profile("group-decision"),
        quorum=Quorum(QuorumOf.CAST, Share(Fraction(2, 3), at_least=True)),
        threshold=MAJORITY,
        window=timedelta(hours=1),
    )
    values = (
        '[["cast", ["2/3", true], 0], 3600.0, [["1/2", false], "decided", false, null, 0, false], '
        f'"{profile.secrecy}", "{profile.kind}", "{profile.body}", "{profile.roll}"]'
    )

    assert new_rules._hash_profile_rules(community, profile) == hash_text(values)[:12]


def test_a_meeting_keeps_its_own_place(club: ChatClub) -> None:
    club.does("Sam", "change-meeting 1 place Library")

    change(club, "meetings", place="School hall")
    assert list_meetings(club) == ["10-08 18:00 Library", "11-12 18:00 School hall"]
    change(club, "meetings", place="")
    assert list_meetings(club) == ["10-08 18:00 Library", "11-12 18:00"]


@pytest.mark.parametrize("source", [FILE, FILE.partition("\ncalendar:")[0]], ids=["calendar", "none"])
def test_regular_meetings_can_begin_and_end(club: ChatClub, source: str) -> None:
    restart(club, source)
    for _ in range(2):
        change(club, "meetings", rhythm="weeks:2", weekday="0")
        assert list_meetings(club) == ["09-14 18:00", "09-28 18:00"]
        change(club, "meetings", rhythm="never")
        restart(club, source)
        assert list_meetings(club) == []


def test_the_invitation_comes_with_the_new_notice(club: ChatClub) -> None:
    change(club, "reminders", notice="2 weeks", reports="6", briefing="5")

    assert "Thu, 24 Sept: “Are you coming?”\n" in read_view(club.chats("Kim", "reminders"))
    assert "“Are you coming?” (to 4 people)" in read_view(club.chats("Sam", "reminders"))
    club.jump_to("09-23 18:00")
    assert not [text for text in list_messages(club, "Kim") if "coming" in text]
    club.jump_to("09-24 18:00")
    assert [text for text in list_messages(club, "Kim") if "coming" in text]


def test_a_long_list_of_reminders_says_that_more_follow(club: ChatClub) -> None:
    assert "More reminders are scheduled for later dates" not in read_view(club.chats("Kim", "reminders"))

    change(club, "meetings", rhythm="weeks:1", weekday="0")

    text = read_view(club.chats("Sam", "reminders"))
    assert "A report is due" in text
    assert "More reminders are scheduled for later dates." in text


def test_a_wish_to_change_the_meeting_is_offered_the_regular_meetings(club: ChatClub) -> None:
    assert "[Regular meetings]" in read_view(club.chats("Sam", "change the meeting details"))
    assert "[Regular meetings]" not in read_view(club.chats("Kim", "change the meeting details"))


def test_a_place_that_is_too_long_is_called_a_location(club: ChatClub) -> None:
    reply = preview(club, "meetings", place="x" * 121)

    assert (reply.refused, reply.about) == (True, "place")
    assert "The location is too long (121 characters, maximum 120)" in read_view(reply.view)


@pytest.mark.parametrize("notice", ["14", "10"])
def test_a_new_notice_does_not_repeat_an_invitation(club: ChatClub, notice: str) -> None:
    club.jump_to("09-27 18:00")
    change(club, "reminders", notice=notice)
    for day in (28, 29, 30):
        club.jump_to(f"09-{day} 18:30")

    assert len([text for text in list_messages(club, "Kim") if "coming" in text]) == 1


@pytest.mark.parametrize(
    ("touched", "days"), [({"notice": "7"}, ["10-01"]), ({"notice": "11", "briefing": "2"}, ["09-27"])]
)
def test_a_change_shortly_before_a_reminder_applies_to_it(
    club: ChatClub, touched: dict[str, str], days: list[str]
) -> None:
    club.jump_to("09-27 17:30")  # the invitation of 18:00 is already in the outbox

    change(club, "reminders", **touched)
    for day in ("09-27", "10-01"):
        club.jump_to(f"{day} 18:00")

    invitations = [one for one in club.find_sent("coming") if one.user == "Kim"]
    assert [f"{one.at:%m-%d}" for one in invitations] == days


def test_no_deadline_moves_into_the_past(club: ChatClub) -> None:
    club.jump_to("10-02 12:00")

    text = read_view(preview(club, "reminders", reports="9", briefing="8").view)

    assert "Thu, 8 Oct, reports are due by Sun, 4 Oct and the briefing will be sent on Mon, 5 Oct" in text
    assert "Thu, 12 Nov, reports are due by Tue, 3 Nov and the briefing will be sent on Wed, 4 Nov" in text


@pytest.mark.parametrize(
    ("form", "touched", "about"),
    [
        ("reminders", {"notice": "0"}, "notice"),
        ("reminders", {"notice": "36 hours"}, "notice"),
        ("reminders", {"briefing": "5"}, "reports"),
        ("votes", {"quorum": "lots"}, "quorum"),
        ("votes", {"open_for": "999"}, "open_for"),
        ("meetings", {"at": "25:00"}, "at"),
        ("meetings", {"link": "ask Sam"}, "link"),
        ("meetings", {"rhythm": "months:13"}, "rhythm"),
    ],
)
def test_a_wrong_value_is_refused_at_its_input(
    club: ChatClub, form: str, touched: dict[str, str], about: str
) -> None:
    reply = preview(club, form, **touched)

    assert (reply.refused, reply.about) == (True, about)
    assert club.do(lambda tx: tx.read_settings()) == {}


def test_an_open_vote_keeps_its_quorum_and_a_draft_gets_the_new_one(club: ChatClub) -> None:
    club.does("Sam", "motion assembly “Buy a saw?”")
    club.does("Sam", "open 1")
    club.says("Sam", "motion assembly “Buy a drill?” secret")

    change(club, "votes", quorum=QUARTER, open_for="7")
    club.does("Sam", "open 2")

    votes = club.do(lambda tx: [tx.votes.get(1), tx.votes.get(2)])
    assert [format_quorum_setting(vote.rule.quorum) for vote in votes] == ["more than 1/2", QUARTER]
    assert [(vote.closes_at - vote.opened_at).days for vote in votes] == [5, 7]


def test_a_value_holds_until_the_file_changes_its_key(club: ChatClub) -> None:
    change(club, "meetings", weekday="1", at="19:30")
    restart(club, FILE.replace("lasts: 2h", "lasts: 3h"))
    assert list_meetings(club)[0] == "10-13 19:30"
    assert not club.find_sent("has overridden")

    edited = FILE.replace('"18:00"', '"17:00"')
    lines = club.do(lambda tx: describe_loading(tx, read_stored_community(edited), edited))
    restart(club, edited)

    assert "calendar.at: 19:30 was set in chat, and will be replaced by the value in this file." in lines
    assert (
        "calendar.first: 2026-10-13 was set in chat, and will apply until that key is changed in the file."
        in lines
    )
    assert list_meetings(club)[0] == "10-13 17:00"
    assert [one.user for one in club.find_sent("now overrides these settings: Start time")] == ["Sam"]


def test_the_file_wins_a_conflict_and_the_form_then_names_it(club: ChatClub) -> None:
    change(club, "votes", quorum=QUARTER, open_for="7")
    old_form = as_form(club.chats_form("Sam", "set-votes"))

    restart(club, FILE + OWN_QUORUM)

    assert (read(club, Setting.QUORUM), read(club, Setting.OPEN_FOR)) == ("at least 1/3", "7d")
    assert [one.user for one in club.find_sent("now overrides these settings: Quorum")] == ["Sam"]
    form = as_form(club.chats_form("Sam", "set-votes"))
    assert [field.name for field in form.inputs] == ["open_for"]
    assert "community.yaml" in read_view(form)
    assert club.submits("Sam", old_form, quorum="none").refused


def test_a_rule_that_no_menu_has_stays_when_the_hour_changes(club: ChatClub) -> None:
    restart(club, FILE.replace("BYDAY=2TH", "BYMONTHDAY=8"))

    change(club, "meetings", at="20:00")

    assert list_meetings(club) == ["10-08 20:00", "11-08 20:00"]


def test_a_vote_can_need_two_thirds(club: ChatClub) -> None:
    club.member("Max")
    form = as_form(club.chats_form("Sam", "vote Change the bylaws?"))
    assert "two_thirds" in form.folded
    assert club.submits("Sam", form, options="A\nB", two_thirds="two_thirds").about == "two_thirds"

    club.submits("Sam", form, two_thirds="two_thirds")
    club.submits("Sam", as_form(club.chats_form("Sam", "redraft 1")), question="Change article 4?")
    club.does("Sam", "open 1")
    wait(club)
    assert "can vote (two-thirds majority required)" in list_messages(club, "Kim")[-1]
    for name, choice in {"Sam": "yes", "Jo": "yes", "Kim": "yes", "Lee": "no", "Max": "no"}.items():
        club.says(name, f"vote 1 {choice}")
    wait(club)

    assert "Rejected. 3 for, 2 against, 0 abstained. A two-thirds majority was required." in club.read_all()


@pytest.mark.parametrize("language", ["en", "fr", "es"])
def test_a_week_has_seven_days_in_every_language(tmp_path: Path, language: str) -> None:
    with ChatClub(tmp_path) as club:
        club.chats("Sam", f"language {language}")

        assert preview(club, "meetings", rhythm="months:", weekday="6").is_question
        assert preview(club, "meetings", rhythm="months:", weekday="7").about == "weekday"


@pytest.mark.parametrize(
    ("quorum", "words"),
    [
        ("at least 1/2", "in the room can be opened if at least 2 members are present"),
        ("5", "no vote could pass yet"),
    ],
)
def test_the_preview_says_what_a_quorum_means(club: ChatClub, quorum: str, words: str) -> None:
    assert words in read_view(preview(club, "votes", quorum=quorum).view)


def test_the_settings_say_if_other_votes_have_another_quorum(club: ChatClub) -> None:
    assert "a different quorum" not in read_view(club.chats("Sam", "settings"))

    restart(club, FILE + OWN_QUORUM)

    assert "These types of vote have a different quorum" in read_view(club.chats("Sam", "settings"))


def test_a_new_day_says_that_it_skips_a_date_only_if_it_does(club: ChatClub) -> None:
    assert "Earlier dates are skipped because they leave too little time to send the invitation" in read_view(
        preview(club, "meetings", weekday="0", week="1").view
    )
    assert (
        "Earlier dates are skipped because they leave too little time to send the invitation"
        not in read_view(preview(club, "meetings", weekday="0", week="4").view)
    )


def test_a_new_day_warns_of_a_short_notice_and_calls_no_reminder_an_invitation(club: ChatClub) -> None:
    club.jump_to("09-27 18:00")

    text = read_view(preview(club, "meetings", weekday="1", week="1").view)

    assert "Thu, 8 Oct will be moved to Tue, 6 Oct" in text
    assert "less than the usual notice of 11 days" in text
    assert "The next invitation will be sent on Fri, 23 Oct" in text


def test_the_preview_says_if_the_meetings_are_too_close_for_the_days(club: ChatClub) -> None:
    text = read_view(preview(club, "reminders", notice="60", reports="50", briefing="40").view)

    assert (
        "These deadlines cannot apply to the meeting above because it is too soon after the previous meeting"
        in text
    )
