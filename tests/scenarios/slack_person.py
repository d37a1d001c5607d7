"""Somebody in a Slack workspace."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Any, Unpack

from tests.rigs.waiting import until
from tests.scenarios.people import is_note, is_yes, patiently, tidy
from tests.standins.slack import Client, Delivery, FakeSlack, How, Message, Shown, View
from tests.standins.slack.blocks import list_pressable
from tests.standins.slack.filling import as_rich_text
from tests.standins.slack.reading import name_of


@dataclass
class SlackPerson:
    """Types `/wg` in the private conversation with the bot, unless told otherwise."""

    slack: FakeSlack
    client: Client
    team: str
    user: str
    name: str
    mail: str
    platform: str = "slack"
    pressed: Delivery | None = None
    answered: Delivery | None = None
    front: Message | None = None
    """the message with the last answer, if that stays in the private conversation"""
    answered_at: set[str] = field(default_factory=set)
    """the messages whose press got a lasting answer. The bot deletes them a moment later"""

    def says(self, text: str, *, channel: str | None = None, **how: Unpack[How]) -> str:
        """Types a command, escaped like Slack does."""
        self._put_away()
        seen = len(self.private())
        answer = self._sent(lambda: self.client.command(self.user, "/wg", text, channel=channel, **how))
        return tidy(self.slack.text_of(answer.json)) if answer.body.strip() else self._next(seen)

    def shares_with_all(self) -> None:
        """Confirms that a private channel shows an open group. The answer is in the channel."""
        self.client.press(self.user, self.sees("Share with all members"), "Share with all members")

    def writes(self, text: str, *, files: Sequence[dict[str, Any]] = (), **how: Unpack[How]) -> str:
        """Waits for the answer. A notice may come first."""
        self._put_away()
        earlier = self.direct()
        self._sent(lambda: self.client.say(self.user, text, files=files, **how))
        self.front = until(lambda: self.list_lasting_answers(earlier))[0]
        return tidy(self.slack.text_of(self.front))

    def presses(
        self, button: str, containing: str = "", *, action_ts: str | None = None, **how: Unpack[How]
    ) -> str:
        """The answer arrives through the response_url, in the modal or as a new modal."""
        shown, seen = self.sees(button, containing), len(self.private())
        before = self.slack.text_of(shown)
        earlier = self.direct()
        self.pressed = self._sent(
            lambda: self.client.press(self.user, shown, button, action_ts=action_ts, **how)
        )
        until(
            lambda: (
                self.private()[seen:]
                or self.list_lasting_answers(earlier)
                or ((now := self.slack.text_of(shown)) != before and not is_note(now))
            )
        )
        if lasting := self.list_lasting_answers(earlier):
            self.front = lasting[-1]
            self.answered_at.add(getattr(shown, "ts", ""))
            return tidy(self.slack.text_of(self.front))
        if self.private()[seen:]:
            return self._next(seen)
        self.front = shown if shown in self.direct() and isinstance(shown, Message) else None
        return tidy(self.slack.text_of(shown))

    def list_lasting_answers(self, earlier: Sequence[Message]) -> list[Message]:
        """The answers in the private conversation that are newer than the `earlier` messages.

        Messages that the bot sends by itself have metadata, and answers have none.
        """
        known = {message.ts for message in earlier}
        return [message for message in self.direct() if message.ts not in known and not message.metadata]

    def fills(self, **fields: str) -> str:
        """Submits the open modal."""
        front = self._unfold()
        kinds = {
            b["element"]["action_id"]: b["element"]["type"] for b in front.blocks if b["type"] == "input"
        }
        return self._submitted({name: given(name, kinds.get(name), fields[name]) for name in fields})

    def unfolds(self) -> str:
        """Presses *More* in the open modal, and reads it."""
        return tidy(self.slack.text_of(self._unfold().content))

    def wait_for_modal(self) -> View:
        """The modal in front. It may open only after Slack has got the answer to a command."""
        return until(lambda: self.slack.modals(self.team, self.user))[-1]

    def _unfold(self) -> View:
        """The open modal with all its inputs."""
        front = self.wait_for_modal()
        if "More" in labels(front.blocks):
            self.client.press(self.user, front, "More")
            until(lambda: "More" not in labels(front.blocks))
        return front

    def forces(self, **texts: str) -> str:
        """Submits the open modal without the checks of Slack's client."""
        self._unfold()

        def alter(payload: dict[str, Any]) -> None:
            for block in payload["view"]["state"]["values"].values():
                for name in texts.keys() & block.keys():
                    is_rich = block[name]["type"] == "rich_text_input"
                    block[name] |= (
                        {"rich_text_value": as_rich_text(texts[name])}
                        if is_rich
                        else {"value": texts[name] or None}
                    )

        return self._submitted(dict.fromkeys(texts, "x"), alter=alter)

    def _submitted(self, values: dict[str, Any], **how: Unpack[How]) -> str:
        seen = len(self.private())
        answer = self._sent(lambda: self.client.submit(self.user, values=dict(values), **how))
        if answer.body.strip() and (errors := answer.json.get("errors")):
            form = self.slack.text_of(self.slack.modals(self.team, self.user)[-1])
            return tidy(" ".join((form, *errors.values())))
        return self._next(seen)

    def offered(self) -> list[str]:
        return labels(self._find_answer().get("blocks") or [])

    def _find_answer(self) -> dict[str, Any]:
        """The content of the newest thing that only this person sees."""
        return (self.front or self.private()[-1]).content

    def find_yes(self) -> str | None:
        content = self._find_answer()
        if is_yes(content.get("private_metadata")):
            return ""
        elements = (element for block in content.get("blocks") or [] for element in block.get("elements", ()))
        return next((element["text"]["text"] for element in elements if is_yes(element.get("value"))), None)

    def reads(self) -> list[str]:
        """The bot's messages in the private conversation."""
        return [tidy(self.slack.text_of(m)) for m in self.direct()]

    def reloads(self) -> None:
        self.client.reload(self.user)

    def direct(self) -> list[Message]:
        """The bot's messages in the private conversation."""
        return [m for m in self.slack.dms(self.team, self.user) if m.author != self.user]

    def sees(self, button: str, containing: str = "") -> Message | View:
        """The open modal if it has the button, or the newest message with the button and the words."""

        def fits(shown: Message | View) -> bool:
            return button in labels(shown.blocks) and containing in tidy(self.slack.text_of(shown))

        for view in filter(fits, self.slack.modals(self.team, self.user)[-1:]):
            return view
        for message in filter(fits, sorted(self._messages(), key=lambda m: m.ts, reverse=True)):
            return message
        raise AssertionError(f"{self.name} sees no button {button!r} with {containing!r}")

    def _messages(self) -> list[Message]:
        channels = self.slack.world.workspaces[self.team].channels.values()
        private = self.slack.ephemerals(self.team, self.user)
        mine = (self.slack.messages(self.team, c.id) for c in channels if self.user in c.members)
        return [*private, *(message for messages in mine for message in messages)]

    def private(self) -> list[Shown]:
        """The answers and whatever else only this person has seen, without Slack's own errors."""
        mine = (self.team, self.user)
        seen = (s for s in self.slack.shown if (s.team, s.to) == mine and s.kind != "home")
        seen = (one for one in seen if one.kind != "delete" or one.ts not in self.answered_at)
        return [one for one in seen if not is_note(self.slack.text_of(one))]

    def _next(self, seen: int) -> str:
        """Waits for the next text that is shown."""
        shown = until(lambda: self.private()[seen:])[-1]
        front = self.slack.modals(self.team, self.user)[-1:] if shown.kind == "modal" else [shown]
        return tidy(self.slack.text_of(front[0]))

    def _put_away(self) -> None:
        """Closes the modal, because nobody can type a command behind it."""
        while self.slack.modals(self.team, self.user):
            self.client.close(self.user)

    def _sent(self, send: Any) -> Delivery:
        answer: Delivery = patiently(send, lambda d: (d.status, d.headers.get("retry-after", "1")))
        assert answer.ok, (answer.status, answer.problem, answer.text)
        self.answered = answer
        self.front = None
        return answer


def given(name: str, kind: str | None, value: str) -> Any:
    """Converts a value for this kind of input."""
    match kind, value:
        case (("checkboxes" | "multi_static_select"), _):
            return value.split(",") if value else []
        case "static_select", "" if "#" in name:
            return "-"
        case "number_input", "?":
            return "0"
        case _:
            return value


def labels(blocks: list[dict[str, Any]]) -> list[str]:
    """The labels of buttons and menu entries."""
    entries = (one for element in list_pressable(blocks) for one in element.get("options") or [element])
    return [name_of(one) for one in entries if "text" in one]
