"""Every hour is converted by the reader's program, or names its place."""

import re
from datetime import time

import pytest

from bot.domain.people.people import Member
from bot.facts.meetings import read_meeting
from bot.meetings.cards.announcements import render_start_reminder
from bot.ports import Transaction
from bot.views import Style
from tests.prompts.prompted import BEGINS, DAY, Coming, Prompted
from tests.rigs.hours import list_bare_hours
from tests.rigs.office import WORDS
from tests.rigs.reading import lines
from tests.rigs.server import ROOT

WRITES_HOURS = {
    "bot/phrases.py": "`Localizer.hour` adds the place",
    "bot/commands/periods.py": "the value of an input",
    "bot/commands/schedules.py": "the value of an input",
    "bot/domain/date_grammar.py": "what people have typed",
    "bot/domain/instants.py": "the value of an input",
    "bot/groups/cards/calls.py": "“14:00 to 15:00 in Nairobi”",
    "bot/groups/cards/news_schedules.py": "the same hour in each member's own zone",
    "bot/groups/commands/news_requests.py": "the value of an input",
    "bot/home/commands/quiet_hours.py": "a member's daily hours, followed by their zone",
    "bot/home/commands/settings.py": "the same, below their zone",
    "bot/prompts/cards/reminders.py": "the same, among their settings",
    "bot/meetings/cards/announcements.py": "“14:00 in Rome”",
    "bot/meetings/cards/briefing.py": "an agenda, below its place",
    "bot/meetings/cards/sessions.py": "a table with a place in each row",
    "bot/meetings/commands/actions.py": "an hour that is left out",
    "bot/minutes/cards/hours.py": "a start, followed by the end with its place",
    "bot/minutes/commands/hours.py": "the value of an input",
    "bot/votes/poll_repeating.py": "a title above the dates with their place",
    "bot/votes/cards/poll_options.py": "a button below the same date with its place",
}
_HOUR = re.compile(r"(?<![T%])%(H:%M|R)(?!.*UTC)|strftime")


def test_only_listed_files_format_a_time_of_day_themselves() -> None:
    """Put an instant into a sentence as it is. For a title or label, use `Localizer.hour`."""
    files = (file for file in (ROOT / "bot").rglob("*.py") if _HOUR.search(file.read_text("utf-8")))

    assert {file.relative_to(ROOT).as_posix() for file in files} == WRITES_HOURS.keys()


@pytest.mark.parametrize(
    ("language", "zone", "shown"),
    [
        ("en", "Africa/Addis_Ababa", "14:00 (Addis Ababa time)"),
        ("en", "UTC", "14:00 UTC"),
        ("en", "Etc/GMT-3", "14:00 UTC+3"),
        ("es", "Europe/Rome", "14:00 (hora de Roma)"),
    ],
)
def test_an_hour_names_its_place(language: str, zone: str, shown: str) -> None:
    assert WORDS(language).hour(time(14), zone) == shown


def test_an_hour_without_a_place_is_found() -> None:
    l10n = WORDS("en")

    assert list_bare_hours(l10n.card("It begins at 14:00", l10n.text("{at}", at=BEGINS))) != []
    assert list_bare_hours(l10n.card("It begins at 14:00 in Rome", l10n.text("{at}", at=BEGINS))) == []


def read_eve(office: Coming, how: str) -> str:
    """The title that somebody from Amman reads on the day before the meeting in Rome."""
    number = office.person("omar", "A", zone="Asia/Amman")
    office.says("omar", f"attend 1 {how}")
    office.now = BEGINS - DAY

    def render(tx: Transaction) -> str:
        reader: Member = tx.people.member(number)
        return render_start_reminder(tx, read_meeting(tx, 1), reader, tx.now, WORDS("en")).title

    return office.do(render)


def test_the_day_before_a_meeting_a_delegate_reads_one_sentence_and_one_button(coming: Coming) -> None:
    coming.says("ana", "attend 1 in")

    coming.until(BEGINS - DAY / 2)

    card = coming.got("ana", "starts tomorrow")[0].card
    assert card.title == "The global meeting starts tomorrow at 14:00 in Rome"
    assert lines(card).splitlines()[1] == "You are attending in person and will vote for A."
    assert [(button.label, button.style) for button in card.buttons] == [("Read the briefing", Style.PRIMARY)]


@pytest.mark.parametrize(("how", "hour"), [("in", "14:00 in Rome"), ("online", "16:00 (Amman time)")])
def test_people_in_the_room_read_its_hour_and_others_their_own(coming: Coming, how: str, hour: str) -> None:
    assert read_eve(coming, how).endswith(f"starts tomorrow at {hour}")


def test_somebody_near_a_second_site_reads_the_hour_there(coming: Coming) -> None:
    coming.do(lambda tx: tx.sites.set(1, "Rome", "Europe/Rome"))
    coming.do(lambda tx: tx.sites.set(1, "Aqaba", "Asia/Amman"))

    assert read_eve(coming, "in").endswith("at 16:00 in Aqaba")


def test_an_input_that_shows_an_hour_names_its_place(bot: Prompted) -> None:
    bot.person("omar", "A", "delegate", zone="Asia/Amman")

    assert "Your time zone: Amman." in repr(bot.does("omar", "quiet"))
