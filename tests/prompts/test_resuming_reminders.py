"""A change of the reminder settings releases what was held back, but not what is only planned ahead."""

from datetime import timedelta
from pathlib import Path

from bot.facts.briefing import find_briefing_time
from tests.rigs.chat_club import ChatClub


def test_the_briefing_waits_for_its_time_and_is_not_lost(tmp_path: Path) -> None:
    with ChatClub(tmp_path) as club:
        club.does("Sam", "plan-meeting “Autumn” date 2026-09-20 14:00")
        due_at = club.do(lambda tx: find_briefing_time(tx, tx.meetings.upcoming()[0]))
        club.now = due_at - timedelta(minutes=30)
        club.settle()
        club.does("Kim", "snooze 3d")
        club.does("Kim", "snooze back")
        club.settle()

        club.now = due_at
        club.settle()

        assert sorted(one.user for one in club.find_sent("Briefing for")) == ["Jo", "Kim", "Lee", "Sam"]
