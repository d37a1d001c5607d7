"""A straw poll starts in the form of a vote, or with a button in the preview of a group's poll."""

from datetime import timedelta
from pathlib import Path

import pytest

from bot.domain.expecting import expect
from bot.domain.groups.groups import Role
from bot.service.messages.live_cards import render_notice
from bot.views import Card
from tests.crowd.screens import read_view
from tests.rigs.club import CLUB, Club
from tests.rigs.office import WORDS, Office, as_form, read_untouched
from tests.votes.voters import get_vote

STRAW_POLL = "Ask as a straw poll"
PROFILES = """
profiles:
  decision: {name: {en: Decision, fr: Décision, es: Decisión}, body: group, for: [working]}
  mood:
    name: {en: Mood, fr: Avis, es: Opinión}
    body: group
    for: [working]
    kind: plurality
    quorum: {of: none}
    straw: yes
"""


@pytest.fixture
def training(office: Office) -> Office:
    """Ana leads Training, and Ben and Cleo are in it."""
    office.add_voting_lead("ana")
    office.members("ben", "cleo")
    for name in ("ben", "cleo"):
        office.joins(name, Role.REPRESENTATIVE)
    return office


def list_labels(card: Card) -> list[str]:
    return [button.label for button in card.buttons]


@pytest.mark.parametrize("options", [("Rome", "Lima"), ("Friday 10:00", "Friday 15:00")])
def test_the_preview_of_a_poll_offers_the_lead_a_straw_poll(
    training: Office, options: tuple[str, ...]
) -> None:
    preview = training.chats("ana", f"poll training Which? {', '.join(options)} closes in 2d")
    assert list_labels(preview)[:3] == ["Post", "Edit", STRAW_POLL]

    draft = training.presses("ana", preview, STRAW_POLL)

    vote = get_vote(training)
    assert list_labels(draft)[0] == "Open voting"
    assert (vote.rule.straw, vote.rule.question) == (True, (("en", "Which?"),))
    assert tuple(option.names[0][1] for option in vote.rule.options) == options
    assert (vote.closes_at - training.now).days == 2
    assert training.do(lambda tx: tx.quick_polls.get(1)) is None


@pytest.mark.parametrize(
    ("name", "rest"),
    [
        ("ben", "“Rome” “Lima”"),
        ("ana", "“Rome” “Lima” anonymous"),
        ("ana", "“Rome” “Lima” “Oslo” limit 2"),
        ("ana", "“Rome” “Lima” --add-options"),
        ("ana", "“Rome” “Lima” closes in 30m"),
        ("ana", "“Rome” “Abstain”"),
    ],
)
def test_no_straw_poll_is_offered_that_would_be_refused_or_lose_a_setting(
    training: Office, name: str, rest: str
) -> None:
    assert list_labels(training.chats(name, f"poll training “Where?” {rest}")) == ["Post", "Edit"]


def test_the_vote_form_has_options_if_only_a_straw_poll_takes_them(tmp_path: Path) -> None:
    file = tmp_path / "club.yaml"
    file.write_text(Path(CLUB).read_text("utf-8") + PROFILES, "utf-8")
    with Club(tmp_path, file=str(file)) as club:
        club.member("Sam", "secretary")
        club.member("Jo")
        club.does("Sam", "role woodwork Jo as lead")
        fields = read_untouched(as_form(club.chats_form("Jo", "motion")))
        assert "options" in fields

        club.fills("Jo", "motion", fields | {"question": "Which?", "options": "Oak\nAsh", "profile": "mood"})

        assert expect(club.do(lambda tx: tx.votes.get(1))).rule.straw


@pytest.mark.parametrize("options", ["10.00, 12.50", "18:00, 19:00", "Pizza, Friday 19:00"])
def test_a_winner_is_no_time_for_a_call_unless_the_options_are_dates(training: Office, options: str) -> None:
    training.open_motion("ana", f"training Which? {options} closes in 1h as straw-poll")
    training.says("ana", "vote 1 2")
    training.pass_time(timedelta(minutes=61))

    result = training.do(lambda tx: render_notice(tx, "vote:1", ["en"], WORDS, ""))

    assert "Most popular" in read_view(result)
    assert "Schedule call" not in list_labels(result)
