"""A meeting from the first update to its actions, with people on every platform."""

import re

from tests.rigs.finding import find_in
from tests.scenarios.people import sure, told
from tests.scenarios.town import PLATFORMS, Town

DATABASES = ("sqlite", "postgres")


def _number(answer: str, title: str) -> str:
    """The number in front of an item on the agenda."""
    return find_in(answer, rf"(\d+)\. {title}")


def test_an_item_goes_from_its_proposal_to_the_action_that_comes_of_it(stage: Town, platform: str) -> None:
    clerk, person = stage.secretary, stage.delegate(platform)
    meeting = re.findall(r"(\d+)\. Global Logistics Meeting", clerk.says("meetings"))[0]
    title = f"Warehouses of {person.name}"

    assert "Propose an item" in person.says("item")
    assert ", proposed" in person.fills(title=title, minutes="20", kind="decision")
    item = _number(person.says("agenda"), title)
    assert "Only" in person.says(f"item {item} accept")
    assert title in clerk.says(f"item {item} accept")
    assert f"1. {title}" in clerk.says(f"item {item} order 1")

    assert f"Notes for the minutes: {title} Costs differ." in clerk.says("discussion 1 “Costs differ.”")
    clerk.says(f"decide {meeting} “{person.name} shares a list.”")
    assert "Not endorsed" in clerk.presses("Agreed")
    assert "Action item assigned" in clerk.says(f"action “Share the list” {person.mail} in 5d")

    assert "Share the list" in told(person, "Your action item")
    caught_up = person.says("catch up")
    assert f"{person.name} shares a list." in caught_up
    assert "Share the list" in caught_up
    person.says("actions")
    (button,) = (label for label in person.offered() if label.startswith("Mark action item"))
    assert "— completed" in person.presses(button, "Share the list")
    assert "Nothing new." not in person.says("catch up")
    assert "Nothing new." in person.says("catch up")


def test_a_secretary_ticks_and_clears_the_box_that_repeats_an_item(stage: Town, platform: str) -> None:
    clerk = stage.delegate(platform)
    sure(stage.secretary, stage.secretary.says(f"office {clerk.mail} as secretary"))
    later = re.findall(r"(\d+)\. Global Logistics Meeting", clerk.says("meetings"))[1]
    title = f"Accounts of {clerk.name}"

    clerk.says("item")
    assert "repeats at every meeting" in clerk.fills(title=title, repeat="--repeat")
    assert title in clerk.says(f"agenda {later}")

    clerk.says(f"time-item {_number(clerk.says('agenda'), title)}")
    clerk.fills(repeat="")

    assert title not in clerk.says(f"agenda {later}")


def test_groups_report_nothing_or_something_about_an_objective_and_all_read_it(stage: Town) -> None:
    slack, teams, web = (stage.delegate(platform) for platform in PLATFORMS)
    french = stage.delegate("slack", locale="fr-FR")
    for person, group in ((slack, "training"), (teams, "preparedness"), (web, "procurement")):
        person.says(f"join {group}")

    assert "Posted to" in slack.says("update training nothing to report")
    teams.says("update preparedness")
    assert "Objective 1:" in teams.fills(text="A calendar is drafted.", objective="1")
    web.says("update procurement Prices fell.")
    web.presses("Edit", "Prices fell.")
    assert "· edited" in web.fills(text="Prices fell by half.")
    web.presses("Withdraw", "Prices fell by half.")
    web.presses("Yes, withdraw it", "Prices fell by half.")

    for person in (slack, teams, web):
        digest = person.says("digest")
        assert "A calendar is drafted." in digest
        assert "Nothing to report." in digest
        assert "Withdrawn" in digest
        assert "Prices fell" not in digest
        assert "Shared, not endorsed." in digest
    assert "Rien à signaler." in french.says("synthèse")


def test_a_closed_agenda_takes_nothing_more_but_from_the_secretariat(stage: Town) -> None:
    clerk, person = stage.secretary, stage.delegate("web")
    meeting = re.findall(r"(\d+)\. Global Logistics Meeting", clerk.says("meetings"))[0]

    clerk.says(f"freeze {meeting}")
    assert "is closed" in clerk.presses("Close agenda")
    assert "It is too late to change the agenda for" in person.says("item “Late”")
    assert "On the agenda" in clerk.says("item “Lunch”")
    assert "Agenda items can be proposed" in clerk.says(f"freeze {meeting} lift")
    assert ", proposed" in person.says("item “Late”")


def test_the_digest_for_the_meeting_reaches_the_last_group(stage: Town) -> None:
    report = "We delivered the course in twelve field offices and collected feedback. " * 30
    groups = ("partnerships", "preparedness", "procurement", "service-provision", "training")
    for group in groups:
        writer = stage.delegate("slack")
        writer.says(f"join {group}")
        assert "Posted to" in writer.says(f"update {group} {report} End of {group}.")

    reader = stage.secretary
    digest = reader.says("digest")

    assert digest.count("We delivered the course") >= len(groups)
    assert "Training" in digest
    assert digest.endswith("Shared, not endorsed.")
    assert "/briefing" in repr(reader.private()[-1].content)
