"""A channel reaches those who are in it. The other members of its group get private messages."""

from datetime import timedelta
from urllib.parse import quote

from tests.scenarios.people import Person
from tests.scenarios.teams_person import TeamsPerson
from tests.scenarios.town import OTHER_TEAM, TEAM, Town
from tests.standins.slack.reading import Mention, mentions
from tests.standins.teams import Channel


def test_somebody_of_the_same_tenant_who_is_not_in_the_team_gets_the_news(
    stage: Town, teams_voters: list[TeamsPerson], teams_channel: Channel
) -> None:
    outside, on_the_web = stage.delegate("teams"), stage.delegate("web")
    for person in (outside, on_the_web):
        person.says("join procurement")
    assert outside.user not in teams_channel.team.members

    teams_voters[1].says("update procurement The tender for tents is published.")
    for _ in range(6):
        stage.later(days=1)
    stage.rests()

    assert any("tender for tents" in message for message in on_the_web.reads())
    assert any("tender for tents" in message for message in outside.reads()), outside.reads()
    assert not any("this week" in message for message in teams_voters[0].reads())


def _plan_call(stage: Town, group: str, topic: str, *people: Person) -> list[Person]:
    """Returns those of the people who get a private message about a new call."""
    stage.rests()
    number = len(topic)  # each call has a day of its own
    planned = stage.secretary.says(f"call {group} {stage.now + timedelta(days=number):%F} 15:00 “{topic}”")
    assert "Scheduled" in planned, planned
    stage.later(days=1)
    stage.rests()
    return [person for person in people if any(topic in message for message in person.reads())]


def test_teams_reports_who_joins_and_leaves_a_team(stage: Town) -> None:
    lead, leaver, late = (stage.delegate("teams") for _ in range(3))
    team = stage.teams.add_team(stage.teams.tenant, "Ready", lead.user, leaver.user)
    channel = stage.teams.add_channel(team, "Kits & tents")
    lead.client.install(team, by=lead.user)
    stage.makes_lead(lead, "preparedness")
    lead.says_in(channel, "follow preparedness in en")
    stage.rests()
    link = f"/l/channel/{quote(channel.id, safe='')}/Kits%20%26%20tents?groupId={team.aad_group_id}&tenantId="
    leaver.says("join preparedness")
    welcome = repr(leaver.answer.seen_by(leaver.user))
    assert link in welcome, welcome
    assert "channel" not in late.says("join preparedness")

    lead.client.leaves(leaver.user, team)
    lead.client.joins(late.user, team)

    assert _plan_call(stage, "preparedness", "Kits for floods", leaver, late) == [leaver]


def test_slack_lists_a_large_shared_channel_and_reports_changes(stage: Town) -> None:
    inside, leaver, late = (stage.delegate("slack") for _ in range(3))
    partner = stage.delegate("slack", team=OTHER_TEAM)
    crowd = [f"U0000000-{number}" for number in range(450)]
    members = [*crowd, stage.secretary.user, inside.user, leaver.user, partner.user]
    stage.slack.add_channel(TEAM, "C0COURSES", "courses", members)
    stage.secretary.says("follow training in en", channel="C0COURSES")
    stage.rests()
    people = inside, leaver, late, partner
    for person in people:
        person.says("join training")
    assert Mention("channel", "C0COURSES") in mentions(late.private()[-1])
    stage.later(seconds=60)

    assert leaver.client.leaves(leaver.user, "C0COURSES").ok
    assert late.client.joins(late.user, "C0COURSES").ok
    assert _plan_call(stage, "training", "The French module", *people) == [leaver]

    assert late.client.leaves(stage.slack.world.workspaces[TEAM].bot_user, "C0COURSES").ok
    assert _plan_call(stage, "training", "The module in Spanish", *people) == [*people]


def test_only_its_members_get_a_link_to_a_private_channel(stage: Town) -> None:
    inside, outside = stage.delegate("slack"), stage.delegate("slack")
    stage.slack.add_channel(TEAM, "C0HUSHED1", "hushed", [stage.secretary.user, inside.user], private=True)
    stage.secretary.says("follow partnerships in en", channel="C0HUSHED1")
    stage.secretary.shares_with_all()
    stage.rests()

    assert "Updates appear in C0HUSHED1." in inside.says("join partnerships")
    assert "Updates appear" not in outside.says("join partnerships")
