"""When somebody opens the form of a ballot again, it shows the current ballot, on every platform."""

from collections.abc import Callable
from datetime import timedelta
from functools import cache
from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from adapters.slack import SlackConnection, payloads
from adapters.slack.modals import render_modal
from adapters.slack.spans import RenderTarget
from adapters.teams.button_data import parse_button
from adapters.teams.render import render_view
from adapters.teams.spans import Audience
from adapters.web import forms as intake
from adapters.web.render import HiddenFields, Renderer
from adapters.web.render import Reader as WebReader
from adapters.web.templating import make_environment
from bot.args import Args
from bot.domain.counting.choices import build_option_key
from bot.domain.people.delegations import Rank
from bot.views import Form
from tests.rigs.office import WORDS, Office, as_form
from tests.scenarios.pages import Page
from tests.standins.slack.filling import must_be_complete, state_of
from tests.standins.teams.reading import filled, pressable

pytestmark = pytest.mark.slow

Sent = tuple[str, Args]
PAGE = Renderer(
    make_environment(), WebReader(WORDS("en"), "UTC"), HiddenFields("token", "0123456789abcdef"), ""
)
WORKSPACE = SlackConnection("T1", "A1", "secret", "xoxb-1")


def on_slack(form: Form) -> Sent:
    """The data from Slack if somebody submits the modal unchanged."""
    view = render_modal(form, RenderTarget("T1", WORDS), "")
    state = state_of(view["blocks"], {}, {})
    must_be_complete(view["blocks"], state)
    told: dict[str, Any] = {
        "type": "view_submission",
        "trigger_id": "1.2.abc",
        "user": {"id": "U1", "team_id": "T1"},
        "view": view | {"id": "V1", "state": {"values": state}},
    }
    submitted = payloads.read_submission(told, WORKSPACE)
    return submitted.request.command, submitted.request.args


def on_teams(form: Form) -> Sent:
    """The data from Teams if somebody presses the card's last button."""
    return parse_button(filled(pressable(render_view(form, Audience("UTC", "T1"), WORDS))[-1], None))


def on_web(form: Form) -> Sent:
    """The data from the web if somebody submits the page's only form."""
    (shown,) = Page(PAGE.view(form)).forms
    return intake.parse_form(shown.fields)


everywhere = pytest.mark.parametrize("unchanged", [on_slack, on_teams, on_web])


@cache
def open_schulze_vote(office: Office, options: int) -> int:
    """Opens one vote for each number of options, however many examples are tried."""
    listed = " ".join(f"“Name {number}”" for number in range(1, options + 1))
    return office.open_motion("clerk", f"maintainers “Who, of {options}?” {listed} as steering-seats seats 1")


def stands(office: Office, vote: int, rank: Rank = Rank.DELEGATE) -> list[str]:
    """The valid ballots of this rank in a vote."""
    return office.do(lambda tx: [b.choice for b in tx.ballots.list_current(vote) if b.rank is rank])


def ranked(data: st.DataObject, options: int) -> str:
    """A random ranking of some options, with “no opinion” on some others."""
    keys = data.draw(st.permutations([build_option_key(at) for at in range(options)]))
    ranks = data.draw(st.integers(1, options))
    without = data.draw(st.integers(0, options - ranks))
    marks = [data.draw(st.sampled_from([" > ", " = "])) for _ in range(ranks - 1)]
    order = "".join(f"{key}{mark}" for key, mark in zip(keys, [*marks, ""], strict=False))
    return f"{order} ? {' '.join(keys[ranks : ranks + without])}" if without else order


@everywhere
@pytest.mark.parametrize("options", [4, 15, 25])
@settings(suppress_health_check=[HealthCheck.function_scoped_fixture])  # each example opens its own vote
@given(data=st.data())
def test_a_ranking_opened_and_sent_unchanged_is_the_same_ballot(
    steering: Office, unchanged: Callable[[Form], Sent], options: int, data: st.DataObject
) -> None:
    """With lists of places and with number fields, which replace them if there are many options."""
    office = steering
    vote = open_schulze_vote(steering, options)
    assert "ou" in office.says("voter", f"vote {vote} {ranked(data, options)}")
    (before,) = stands(office, vote)
    form = as_form(office.asks("voter", "fill", Args.from_button(str(vote))).view)

    answer = office.asks("voter", *unchanged(form))

    assert not answer.refused
    assert stands(office, vote) == [before]


@everywhere
def test_resubmitting_an_unchanged_ranking_keeps_no_opinion(
    office: Office, unchanged: Callable[[Form], Sent]
) -> None:
    vote, _ = _training(office)
    office.says("delegate", f"vote {vote} B > A ? D")

    office.asks(
        "delegate", *unchanged(as_form(office.asks("delegate", "fill", Args.from_button(str(vote))).view))
    )

    assert stands(office, vote) == ["b>a?d"]


@everywhere
def test_an_alternates_form_holds_their_own_ballot_and_not_the_delegates(
    office: Office, unchanged: Callable[[Form], Sent]
) -> None:
    vote, choice = _training(office)
    office.says("delegate", f"vote {vote} A > B > C > D")
    office.says("delegate", f"vote {choice} A")
    office.says("alternate", f"vote {vote} D > C")
    form = as_form(office.asks("alternate", "fill", Args()).view)
    assert [one.value for one in form.inputs if one.name == f"vote{choice}"] == [""]  # type: ignore[union-attr]

    office.asks("alternate", *unchanged(form))

    assert stands(office, vote, Rank.ALTERNATE) == ["d>c"]
    assert stands(office, choice, Rank.ALTERNATE) == []
    assert stands(office, vote) == ["a>b>c>d"]


def _training(office: Office) -> tuple[int, int]:
    """A ranking and a choice, for an organisation with a delegate and an alternate."""
    office.member("clerk", "secretary")
    for rank in Rank:
        office.delegate(rank.value, rank)
        office.says(rank.value, "join training")
    office.now += timedelta(days=1)
    options = "“Dakar” “Nairobi” “Panama” “Amman”"
    ranking, choice = (
        office.open_motion("clerk", f"training “Where, by {profile}?” {options} as {profile}")
        for profile in ("group-ranking", "group-choice")
    )
    return ranking, choice
