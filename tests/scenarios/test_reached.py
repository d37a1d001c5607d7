"""The desk lists people who cannot be reached, with the reason. Their messages are sent later."""

from dataclasses import replace

import pytest

from tests.rigs.waiting import until
from tests.scenarios.people import Person
from tests.scenarios.town import TEAM, Town

pytestmark = pytest.mark.lab


def test_where_the_delegates_account_is_closed_the_alternate_is_asked_at_once(stage: Town) -> None:
    organisation = next(stage.organisations)
    delegate = stage.delegate("slack", organisation)
    alternate = stage.member("teams", organisation, "alternate")
    delegate.says("join training")
    stage.settle()
    stage.slack.world.workspaces[TEAM].users[delegate.user].deleted = True

    stage.opens("training", "Who is left?", alternate)

    until(lambda: [text for text in alternate.reads() if "Who is left?" in text and "has not voted" in text])
    desk = stage.secretary.says("desk")
    assert "cannot be reached" in desk
    assert f"{delegate.name} ({organisation})’s account has been closed" in desk


@pytest.mark.parametrize("trouble", ["token_revoked", "org_login_required", "a password that has expired"])
def test_messages_for_a_disconnected_workspace_are_delivered_after_it_reconnects(
    stage: Town, trouble: str
) -> None:
    on_teams, question = trouble.startswith("a password"), f"While we were cut off by {trouble}?"
    voter = stage.delegate("teams" if on_teams else "slack")
    keeper: Person = stage.secretary if on_teams else stage.newcomer("teams")
    stage.secretary.says(f"office {keeper.name} as secretary")
    voter.says("join training")
    stage.settle()
    app = stage.teams.app

    def told() -> int:
        return sum("A workspace is disconnected" in text for text in keeper.reads())

    before = told()
    if on_teams:
        stage.teams.directory.apps[app.id] = replace(app, password="another")
        stage.teams.expire_tokens()
    else:
        for method in ("chat.postMessage", "chat.update"):  # a successful edit would end the cut
            stage.slack.fail(method, 1000, error=trouble, team=TEAM)

    stage.opens("training", question)

    until(lambda: told() == before + 1)
    assert "1 workspace is disconnected" in stage.secretary.says("desk")
    assert not [text for text in voter.reads() if question in text]

    stage.slack.heal()
    stage.teams.directory.apps[app.id] = app
    stage.later(hours=1)

    until(lambda: [text for text in voter.reads() if question in text])
    assert told() == before + 1


def test_an_unarchived_channel_gets_new_and_missed_messages(stage: Town) -> None:
    clerk, room = stage.secretary, "C0ROOM001"
    stage.slack.add_channel(TEAM, room, "room", [clerk.user])
    clerk.says("follow procurement in en", channel=room)
    place = stage.slack.world.workspaces[TEAM].channels[room]
    voter = stage.delegate("slack")
    place.archived = True
    stage.opens("procurement", "While archived?", voter)
    until(lambda: "is_archived" in stage.server.log_text())

    place.archived = False
    stage.opens("procurement", "Back again?")

    def shown(question: str) -> bool:
        return any(question in stage.slack.text_of(m) for m in stage.slack.messages(TEAM, room))

    until(lambda: shown("Back again?") and shown("While archived?"))


def test_a_deleted_message_of_an_open_vote_is_posted_again_once(stage: Town) -> None:
    clerk, room = stage.secretary, "C0ROOM002"
    stage.slack.add_channel(TEAM, room, "room two", [clerk.user])
    clerk.says("follow preparedness in en", channel=room)
    voter = stage.delegate("slack")
    number = stage.opens("preparedness", "Deleted by mistake?", voter)

    def standing() -> list[str]:
        found = (
            m for m in stage.slack.messages(TEAM, room) if "Deleted by mistake?" in stage.slack.text_of(m)
        )
        return [message.ts for message in found if not message.deleted]

    until(standing)
    (first,) = standing()
    next(m for m in stage.slack.messages(TEAM, room) if m.ts == first).deleted = True
    voter.says(f"vote {number} yes")

    until(lambda: standing() not in ([], [first]))


def test_whoever_repeats_a_poll_in_a_channel_is_told_to_invite_the_bot(stage: Town) -> None:
    clerk, room = stage.secretary, "C0ROOM004"
    stage.slack.add_channel(TEAM, room, "room four", [clerk.user], bot=False)

    assert "Repeat this poll" in clerk.says('poll "In the office?" every Monday 9:00', channel=room)

    assert "/invite @Plenary" in clerk.presses("Start")


def test_whoever_has_a_channel_follow_a_group_is_told_to_invite_the_bot(stage: Town) -> None:
    clerk, room = stage.secretary, "C0ROOM003"
    stage.slack.add_channel(TEAM, room, "room three", [clerk.user], bot=False)

    assert "/invite @Plenary" in clerk.says("follow partnerships in en", channel=room)

    workspace = stage.slack.world.workspaces[TEAM]
    workspace.channels[room].members.add(workspace.bot_user)
    stage.opens("partnerships", "Are we heard?", stage.delegate("slack"))
    until(lambda: any("Are we heard?" in stage.slack.text_of(m) for m in stage.slack.messages(TEAM, room)))
