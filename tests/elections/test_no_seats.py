"""In a coalition without seats, `election new` suggests a vote instead."""

from pathlib import Path

from adapters.clock import list_occurrences
from adapters.program.setup_community import NewCommunity
from bot.meetings.calendar import plan_calendar
from tests.rigs.office import NOW, as_card, as_form
from tests.rigs.timely import Timely


def test_a_coalition_without_seats_is_offered_a_vote_instead_of_an_election(tmp_path: Path) -> None:
    file = tmp_path / "community.yaml"
    file.write_text(
        NewCommunity("Harbour", "organisations", "monthly", "UTC").format_file(NOW.date()), "utf-8"
    )
    with Timely(tmp_path, str(file)) as coalition:
        coalition.do(lambda tx: plan_calendar(tx, list_occurrences))
        coalition.member("Sam", "secretary")

        answer = coalition.chats_form("Sam", "election new")

        assert "no seats that are filled by election" in repr(answer)
        assert as_form(coalition.presses("Sam", as_card(answer), "Start a vote")).command == "motion"
