"""Plenary finds out that Slack or Teams has closed an account, and asks the secretary."""

import pytest

from tests.rigs.finding import find_in
from tests.rigs.waiting import until
from tests.scenarios.slack_person import SlackPerson
from tests.scenarios.town import TEAM, Town
from tests.scenarios.web_person import WebPerson


def _count_questions(town: Town, name: str) -> int:
    return sum(f"Has {name}" in text for text in town.secretary.reads())


def test_an_event_of_slack_signs_out_at_once_and_a_late_one_changes_nothing(stage: Town) -> None:
    eve = stage.delegate("slack")
    assert isinstance(eve, SlackPerson)
    eve.says("web")
    browser = WebPerson(stage.server.url, eve.name, eve.mail)
    browser.signs_in(find_in(repr(eve.private()[-1].content), r"sign-in\?code=([\w-]+)"))
    assert eve.name in browser.opens("/people").whole.text

    assert eve.client.set_deactivated(eve.user).ok

    assert eve.name not in browser.opens("/people").whole.text
    until(lambda: _count_questions(stage, eve.name) == 1)
    eve.client.set_deactivated(eve.user, is_deactivated=False)
    assert eve.client.event({"type": "user_change", "user": {"id": eve.user, "deleted": True}}).ok
    assert "may have left" not in stage.secretary.says("desk")


@pytest.mark.parametrize("platform", ["slack", "teams"])
def test_without_an_event_the_secretary_is_asked_a_day_later(stage: Town, platform: str) -> None:
    gone, blocking = stage.member(platform, next(stage.organisations)), stage.delegate("teams")
    stage.settle()
    stage.teams.block(blocking.user)
    if platform == "slack":
        stage.slack.world.workspaces[TEAM].users[gone.user].deleted = True
    else:
        stage.teams.directory.delete_user(gone.user)

    stage.later(days=1)

    until(lambda: _count_questions(stage, gone.name) == 1)
    assert "1 person may have left" in stage.secretary.says("desk")


@pytest.mark.parametrize(
    ("label", "answer"),
    [("Yes, they have left", "has left"), ("Invite with a code", "Waiting for agreement")],
)
def test_a_secretary_answers_on_the_desk_in_a_browser(stage: Town, label: str, answer: str) -> None:
    eve, clerk = stage.delegate("slack"), stage.delegate("web")
    assert isinstance(eve, SlackPerson)
    assert isinstance(clerk, WebPerson)
    stage.secretary.says(f"office {clerk.name} as secretary")
    eve.client.set_deactivated(eve.user)
    assert f"Has {eve.name}" in clerk.opens("/desk").whole.text

    assert answer in clerk.presses(label)

    assert "may have left" not in clerk.opens("/desk").whole.text
