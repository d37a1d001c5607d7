"""The bot is invited to a Slack channel that follows a group. It still works after the channel's id
changes.
"""

from tests.rigs.waiting import until
from tests.scenarios.town import TEAM, Town
from tests.standins.slack import Message

DATABASES = ("sqlite", "postgres")
TRUCKS, SHARED = "G0TRUCKS1", "C0TRUCKS2"


def _shown(stage: Town, channel: str, words: str) -> list[Message]:
    return [m for m in stage.slack.messages(TEAM, channel) if words in stage.slack.text_of(m)]


def test_a_channel_follows_a_group_from_the_invitation_on_and_under_another_id(stage: Town) -> None:
    lead = stage.delegate("slack")
    stage.makes_lead(lead, "training")
    stage.slack.add_channel(TEAM, TRUCKS, "trucks", [lead.user], bot=False, private=True)

    assert lead.client.invite_bot(lead.user, TRUCKS).ok
    (hello,) = until(lambda: stage.slack.messages(TEAM, TRUCKS))
    assert "Show a group’s votes" in stage.slack.text_of(hello)
    assert lead.client.joins(stage.clerks[0].user, TRUCKS, inviter=lead.user).ok
    lead.says("follow training in en", channel=TRUCKS)
    lead.shares_with_all()
    number = stage.opens("training", "Do we share trucks?", lead)
    (notice,) = until(lambda: _shown(stage, TRUCKS, "Do we share trucks?"))
    stage.rests()  # Slack shows a message before the bot has stored its id

    assert lead.client.share(TRUCKS, SHARED).ok
    lead.says(f"vote {number} yes")
    until(lambda: _shown(stage, SHARED, "1 of 1 have voted"))
    lead.client.talk(lead.user, SHARED, "Mine are red.", thread=notice)
    until(lambda: "Mine are red." in lead.says(f"comments {number}"))
    lead.says("update training A truck came.")
    until(lambda: _shown(stage, SHARED, "A truck came."))
    assert len(_shown(stage, SHARED, "Welcome to Plenary")) == 1
