"""Which options name a day. It is Tuesday, 1 September 2026."""

from datetime import UTC, datetime

import pytest

from bot.domain.votes.option_dates import OptionDate, read_option_dates
from tests.rigs.office import WORDS

NOW = datetime(2026, 9, 1, 9, tzinfo=UTC)


def read(*options: str) -> list[OptionDate]:
    return [*read_option_dates(options, NOW, "UTC", WORDS("en").vocabulary).values()]


@pytest.mark.parametrize(
    ("option", "reading"),
    [
        ("14 May", "2027-05-14"),
        ("May 14th, 3pm", "2027-05-14 15:00"),
        ("le 1er mai", "2027-05-01"),
        ("el 14 de mayo a las 10", "2027-05-14 10:00"),
        ("2027-05-14", "2027-05-14"),
        ("14/9/2027", "2027-09-14"),
        ("14.9.27", "2027-09-14"),
        ("on Friday at 10", "2026-09-04 10:00"),
        ("Friday 11, 17:00", "2026-09-11 17:00"),
        ("vendredi 14h", "2026-09-04 14:00"),
        ("10.00 tomorrow", "2026-09-02 10:00"),
        ("14/9 10:00 Nairobi time", "2026-09-14 10:00 Africa/Nairobi"),
        ("2027-05-14T10:00:00-05:00", "2027-05-14 10:00 UTC-05:00"),
        ("2027-05-14t10:00:30.5z", "2027-05-14 10:00 UTC"),
        ("2027-05-14 10:00:00+02:00", "2027-05-14 10:00 UTC+02:00"),
    ],
)
def test_an_option_names_a_day(option: str, reading: str) -> None:
    assert read(option) == [OptionDate((reading,), remark="")]


@pytest.mark.parametrize(
    "option",
    [
        *("10.00", "£10.00", "18:00", "3pm", "14h30", "Friday", "tomorrow", "14/9", "10.10", "May", "3.12.1"),
        *("Sat £12.50", "Friday 11", "Fri 1700", "May 10-12", "1 May 1950", "2027-05-14 10:00-12:00"),
        *("in 2 days at 9:00", "the 4th at 10:00", "Friday 10:00 Zoom/Teams", "2027-13-14T10:00:00Z"),
        *(
            "until Friday 17:00",
            "Friday after 14:00",
            "no Friday 10:00",
            "avant le 14 mai",
            "hasta el 14 de mayo",
        ),
    ],
)
def test_an_option_names_no_day(option: str) -> None:
    assert read(option) == []


@pytest.mark.parametrize(
    ("others", "count"),
    [(["none of these"], 2), (["none", "any"], 0), (["pick 2"], 0), (["Wednesday"], 0)],
)
def test_only_one_option_without_a_date_may_stand_next_to_dates(others: list[str], count: int) -> None:
    assert len(read("14 May", "21 May", *others)) == count
