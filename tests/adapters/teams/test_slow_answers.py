"""An answer may wait for files. Teams gets its acknowledgement first, and the person one answer."""

from dataclasses import replace

import pytest

from bot.placements import Settles
from bot.ports import Overloaded
from bot.requests import Reply
from bot.views import Actions, Button, Card, Form, Line
from tests.adapters.teams.rig import Bot, said
from tests.rigs.waiting import until
from tests.standins.teams import Channel, Client, FakeTeams, User, text_of


def slow_down(bot: Bot, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("adapters.teams.handlers.RESPONSE_DEADLINE_SECONDS", 0.05)
    bot.core.waits = True


def count_answers(bot: Bot, words: str = "Posted") -> int:
    """Lets the core answer, and counts the messages with these words when the adapter is done."""
    bot.core.waits = False
    until(lambda: any(words in text_of(message) for message in bot.fake.log.all()))
    bot.run(bot.app.close())
    return sum(words in text_of(message) for message in bot.fake.log.all())


def test_a_slow_message_is_acknowledged_and_answered_once(
    bot: Bot, teams: Client, ann: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    bot.core.replies["update"] = said("Posted")
    slow_down(bot, monkeypatch)

    assert teams.message(ann, "update The stock").accepted

    assert count_answers(bot) == 1


def test_an_acknowledged_message_that_is_never_saved_gets_an_answer(
    bot: Bot, teams: Client, ann: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    bot.core.replies["update"] = Overloaded()
    monkeypatch.setattr("adapters.chat.background.BUSY_RETRY_SECONDS", 0)
    slow_down(bot, monkeypatch)

    assert teams.message(ann, "update The stock").accepted

    assert count_answers(bot, "Your change could not be saved") == 1


def test_the_answer_to_a_slow_button_takes_the_place_of_its_preview(
    fake: FakeTeams, bot: Bot, teams: Client, ann: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    preview = Card("Post this?", (Actions((Button("Post it", "save"),)),), "en", is_step=True)
    bot.core.replies |= {"preview": Reply(preview), "save": said("Posted", placement=Settles())}
    teams.message(ann, "preview")
    (message,) = until(lambda: fake.personal(ann))
    slow_down(bot, monkeypatch)

    assert teams.press(ann, message, "Post it").toast == "Saving, one moment…"

    assert count_answers(bot) == 1
    assert "Posted" in text_of(message)


def test_a_slow_message_action_and_a_slow_dialog_are_answered_in_the_chat(
    fake: FakeTeams, bot: Bot, teams: Client, ann: User, customs: Channel, monkeypatch: pytest.MonkeyPatch
) -> None:
    form = Form("Update", "save", (Line("text", "Text"),), "Post", "en")
    bot.core.replies |= {"preview-update": Reply(form), "save": said("Posted")}
    teams.mention(ann, customs, "The tents")
    chosen = fake.messages(customs.id, everyone=True)[0]
    dialog = teams.open_action(ann, chosen, "postupdate")
    bot.core.replies["preview-update"] = Reply(replace(form, title="Posted?"))
    slow_down(bot, monkeypatch)

    waiting = (teams.submit_action(ann, dialog, {"Text": "x"}), teams.open_action(ann, chosen, "postupdate"))

    assert all("You will receive a confirmation in the chat" in text_of(one.card) for one in waiting)
    assert count_answers(bot) == 2
