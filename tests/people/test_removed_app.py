"""After our app was removed from a channel, we send nothing until somebody writes there again."""

from pathlib import Path

from bot.args import Args
from bot.domain.expecting import expect
from bot.domain.people.people import IdentityKey, Platform
from bot.people.workspaces import APP_REMOVED_REASON, leave_conversation
from bot.requests import ConversationKey, Request
from tests.rigs.office import Office

HERE = (Platform.TEAMS, "T1")
ANN = IdentityKey(*HERE, "ann")
CHANNEL = ConversationKey(*HERE, "19:customs", personal=False)


def test_messages_for_a_channel_that_removed_the_app_wait_until_somebody_writes(tmp_path: Path) -> None:
    with Office(tmp_path) as office:
        office.gets(Request("1", ANN, CHANNEL, "help", Args()))
        channel = expect(office.do(lambda tx: tx.conversations.get(CHANNEL)))
        office.do(lambda tx: tx.slots.show("vote:1", channel.id))

        office.do(lambda tx: leave_conversation(tx, ANN, CHANNEL))

        assert not office.do(lambda tx: tx.slots.has_due(HERE))
        assert [parked.reason for parked in office.do(lambda tx: tx.slots.list_parked())] == [
            APP_REMOVED_REASON
        ]
        office.gets(Request("2", ANN, CHANNEL, "help", Args()))
        assert office.do(lambda tx: tx.slots.has_due(HERE))
