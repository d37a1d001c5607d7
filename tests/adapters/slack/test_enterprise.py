"""People in several workspaces of an enterprise are a single member."""

from __future__ import annotations

from bot.domain.people.people import IdentityKey, Platform
from bot.requests import Reply
from bot.views import Actions, Button, Form, Line
from tests.adapters.slack.rig import Scene, card
from tests.rigs.waiting import until
from tests.standins.slack import Message

VOTE = card("Vote 12", Actions((Button("Yes", "vote", ("12", "yes")), Button("Object", "object", ("12",)))))
FORM = Form("Object", "object", (Line("reason", "Reason"),), "Send", "en")


def _post_in_enterprise(here: Scene) -> Message:
    """Eva is in T1 and T2 of one enterprise. For her button presses, Slack names T2. Cem is an outsider."""
    slack = here.slack
    slack.world.workspaces["T1"].enterprise = "E1"
    slack.add_workspace("T2", None, enterprise="E1")
    slack.add_user("T2", "UEVA", "eva")
    slack.add_user("T1", "UEVA", "eva", home_team="T2")
    slack.add_user("T1", "UCEM", "cem", home_team="T9")
    slack.add_channel("T1", "C2", "votes", ["UANN", "UEVA", "UCEM"])
    here.core.replies |= {"show": Reply(VOTE, public=True), "object": Reply(FORM)}
    here.people.command("UANN", "/wg", "show", channel="C2")
    (notice,) = slack.messages("T1", "C2")
    return notice


def _who(here: Scene) -> IdentityKey:
    return here.core.last.identity


def test_a_press_and_a_form_come_from_whoever_types(here: Scene) -> None:
    notice = _post_in_enterprise(here)
    seen = []

    here.people.command("UEVA", "/wg", "votes", channel="C2")
    seen.append(_who(here))
    here.people.press("UEVA", notice, "Yes")
    seen.append(_who(here))
    here.people.press("UEVA", notice, "Object")
    until(lambda: here.slack.modals("T1", "UEVA"))
    here.people.submit("UEVA", values={"reason": "No."})
    seen.append(_who(here))

    assert seen == [IdentityKey(Platform.SLACK, "T1", "UEVA")] * 3
    lookups = [call for call in here.slack.calls_of("users.info") if "include_locale" not in call.args]
    assert len(lookups) == 1


def test_somebody_of_another_company_stays_who_they_are(here: Scene) -> None:
    notice = _post_in_enterprise(here)
    here.people.press("UCEM", notice, "Yes")

    assert _who(here) == IdentityKey(Platform.SLACK, "T9", "UCEM")


def test_a_press_is_refused_while_slack_does_not_say_whose_it_is(here: Scene) -> None:
    notice = _post_in_enterprise(here)
    before = len(here.core.requests)
    here.slack.fail("users.info", status=503)

    assert here.people.press("UEVA", notice, "Yes").status == 503
    assert len(here.core.requests) == before
    assert here.people.press("UEVA", notice, "Yes").ok
    assert _who(here) == IdentityKey(Platform.SLACK, "T1", "UEVA")


def test_an_app_installed_for_the_whole_enterprise_answers_in_each_workspace(here: Scene) -> None:
    notice = _post_in_enterprise(here)
    here.slack.world.workspaces["T1"].org_install = True

    here.people.press("UEVA", notice, "Yes")

    assert _who(here) == IdentityKey(Platform.SLACK, "T1", "UEVA")
