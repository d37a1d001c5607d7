"""Short deadlines of polls, and the poll that is offered if a vote's deadline is too soon."""

from datetime import timedelta
from pathlib import Path

import pytest

from bot.domain.expecting import expect
from tests.crowd.screens import read_view
from tests.rigs.chat_club import ChatClub
from tests.rigs.office import Office, as_card, as_form, read_untouched
from tests.typed.slash import CHANNEL, slash


@pytest.mark.parametrize(
    "line",
    [
        "poll Lunch? Soup, Rice closes in 10m",
        'poll "Lunch?" "Soup" "Rice" anonymous closes 10 m',
        "sondage Midi ? soupe, riz clôture dans 10m",
        "encuesta ¿Comida? sopa, arroz cierra en 10m",
    ],
)
def test_m_means_minutes_in_a_deadline(team: Office, line: str) -> None:
    slash(team, "Mia", line)

    poll = expect(team.do(lambda tx: tx.quick_polls.get(2)))
    assert poll.closes_at - poll.opened_at == timedelta(minutes=10)


def test_an_edit_takes_minutes_too(team: Office) -> None:
    assert "2026-09-01 09:10" in read_view(slash(team, "Mia", "poll edit 1 closes in 10m").reply.view)


def test_m_is_no_unit_where_it_may_mean_months(team: Office) -> None:
    assert not slash(team, "Mia", "snooze 2m").has_acted


@pytest.mark.parametrize(
    ("line", "options"),
    [
        ('motion training "Lunch?" closes in 10m', ("Yes", "No")),
        ('motion training "Lunch?" "Soup" "Rice" closes in 10m', ("Soup", "Rice")),
    ],
)
def test_a_deadline_that_is_too_soon_for_a_vote_leads_to_a_poll(
    team: Office, line: str, options: tuple[str, ...]
) -> None:
    refusal = as_card(slash(team, "Lea", line).reply.view)

    assert "The earliest possible deadline is 2026-09-0" in read_view(refusal)

    (offer,) = refusal.buttons
    form = as_form(team.chats_form("Lea", offer, CHANNEL))
    team.fills("Lea", form.command, read_untouched(form))

    poll = expect(team.do(lambda tx: tx.quick_polls.get(2)))
    assert (poll.question, poll.options) == ("Lunch?", options)
    assert poll.closes_at - poll.opened_at == timedelta(minutes=10)


def test_the_earliest_deadline_is_accepted(team: Office) -> None:
    refusal = slash(team, "Lea", 'motion training "Lunch?" closes tomorrow').reply

    assert "The earliest possible deadline is 2026-09-03 09:00 UTC." in read_view(refusal.view)
    assert not slash(team, "Lea", 'motion training "Lunch?" closes 2026-09-03 09:00').reply.refused


def test_a_secret_vote_leads_to_an_anonymous_poll(tmp_path: Path) -> None:
    with ChatClub(tmp_path) as club:
        refusal = club.chats("Sam", 'motion plenary "Lunch?" secret closes in 10m')
        form = as_form(club.chats_form("Sam", refusal.buttons[0]))

    assert read_untouched(form)["anonymous"]
