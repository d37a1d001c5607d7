"""Teams' activities as its documentation and public recordings show them."""

import html
import re
import uuid
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any
from zoneinfo import ZoneInfo

from .messages import Log, Message
from .people import App, Channel, Conversation, Json, Team, User

ABSENT: Any = object()  # as a change: removes the field
_SPAN = re.compile(r'<span itemtype="http://schema\.skype\.com/Mention"[^>]* itemid="(\d+)">(.*?)</span>')
_COLLAPSING = re.compile(r"(?<=</span>) |^ | $| (?= )")
"""The editor protects these blanks, and the one that it puts after a mention, with `&nbsp;`."""


def overridden(activity: Json, changes: Json | None) -> Json:
    """Merges changes into the activity. ABSENT removes a field."""
    merged = dict(activity)
    for key, value in (changes or {}).items():
        if value is ABSENT:
            merged.pop(key, None)
        elif isinstance(value, dict) and isinstance(merged.get(key), dict):
            merged[key] = overridden(merged[key], value)
        else:
            merged[key] = value
    return merged


@dataclass(frozen=True, slots=True)
class Shapes:
    """Builds activities for one app. `now` is the time of a person's action."""

    app: App
    log: Log
    service_url: str

    def _base(self, user: User, place: Conversation, thread: str | None, now: datetime) -> Json:
        conversation: Json = {
            "conversationType": "personal" if place.channel is None else "channel",
            "tenantId": place.tenant,
            "id": f"{place.id};messageid={thread}" if thread else place.id,
        }
        if place.channel is not None:
            conversation["isGroup"] = True
        return {
            "timestamp": stamp(now),
            "localTimestamp": now.astimezone(ZoneInfo(user.timezone)).isoformat(timespec="milliseconds"),
            "localTimezone": user.timezone,
            "channelId": "msteams",
            "serviceUrl": self.service_url,
            "from": {"id": user.mri(self.app), "name": user.name, "aadObjectId": user.aad_id},
            "recipient": {"id": self.app.mri, "name": self.app.name},
            "conversation": conversation,
            "channelData": self._channel_data(place),
        }

    @staticmethod
    def _channel_data(place: Conversation) -> Json:
        data: Json = {"tenant": {"id": place.tenant}}
        if place.channel is not None:
            team = place.channel.team
            data |= {
                "teamsChannelId": place.channel.id,
                "teamsTeamId": team.id,
                "channel": {"id": place.channel.id},
                "team": {"id": team.id},
            }
            if place.channel.members is not None:
                data["channel"]["type"] = place.channel.type
        return data

    @staticmethod
    def _client_info(user: User) -> Json:
        return {
            "type": "clientInfo",
            "locale": user.locale,
            "country": user.locale.partition("-")[2],
            "platform": "Web",
            "timezone": user.timezone,
        }

    def _act(self, user: User, place: Conversation, thread: str | None, now: datetime) -> Json:
        """The common part of presses and installations. Only these name their channel."""
        activity = self._base(user, place, thread, now)
        if place.channel is not None and place.channel.name:
            activity["conversation"]["name"] = place.channel.name
        return activity | {"locale": user.locale, "entities": [self._client_info(user)]}

    def message(
        self,
        user: User,
        place: Conversation,
        text: str,
        now: datetime,
        *,
        thread: str | None = None,
        mentioning: tuple[User, ...] = (),
        to_bot: bool = True,
    ) -> Json:
        """A typed text in which `@Name` mentions people. With `to_bot` it mentions the bot in a channel."""
        people = {other.name: other.mri(self.app) for other in mentioning}
        if place.channel is not None and to_bot:
            people[self.app.name] = self.app.mri
            text = f"@{self.app.name} {text}"
        body = write_body(text, people)
        message_id = self.log.new_id()
        if place.channel is not None and thread is None:
            thread = message_id
        return self._base(user, place, thread, now) | {
            **body,
            "type": "message",
            "id": message_id,
            "textFormat": "plain",
            "locale": user.locale,
            "entities": [*body["entities"], self._client_info(user)],
        }

    def edited(self, typed: Json, text: str, now: datetime) -> Json:
        """The same message with another text, which may mention the same people. That of the bot stays."""
        people = {one["mentioned"]["name"]: one["mentioned"]["id"] for one in _list_mentions(typed)}
        us = f"@{self.app.name}"
        body = write_body(f"{us} {text}" if self.app.name in people and us not in text else text, people)
        others = [entity for entity in typed["entities"] if entity["type"] != "mention"]
        return typed | {
            **body,
            "type": "messageUpdate",
            "timestamp": stamp(now),
            "entities": [*body["entities"], *others],
            "channelData": typed["channelData"] | {"eventType": "editMessage"},
        }

    def erased(self, typed: Json, now: datetime) -> Json:
        """The same message, deleted."""
        kept = {name: value for name, value in typed.items() if name not in ("text", "attachments")}
        return kept | {
            "type": "messageDelete",
            "timestamp": stamp(now),
            "channelData": typed["channelData"] | {"eventType": "softDeleteMessage"},
        }

    def undeleted(self, typed: Json, now: datetime) -> Json:
        """The same message, after its deletion was undone. It need not have its text."""
        undone = {
            "type": "messageUpdate",
            "channelData": typed["channelData"] | {"eventType": "undeleteMessage"},
        }
        return self.erased(typed, now) | undone

    def submitted(self, user: User, shown: Message, value: Json, now: datetime) -> Json:
        """An Action.Submit: a message without text, with a value, as a reply to the card."""
        data = self._channel_data(shown.place) | {
            "source": {"name": "message"},
            "legacy": {"replyToId": shown.id},
        }
        return self._act(user, shown.place, shown.thread, now) | {
            "type": "message",
            "id": self.log.new_id(),
            "channelData": data,
            "replyToId": shown.id,
            "value": value,
        }

    def invoke(self, user: User, shown: Message, name: str, value: Json, now: datetime) -> Json:
        """A press that waits for its answer."""
        data = self._channel_data(shown.place) | {"source": {"name": "message"}}
        return self._act(user, shown.place, shown.thread, now) | {
            "type": "invoke",
            "name": name,
            "id": f"f:{uuid.uuid4()}",
            "channelData": data,
            "replyToId": shown.id,
            "value": value,
        }

    def extend(
        self, user: User, place: Conversation, thread: str | None, name: str, value: Json, now: datetime
    ) -> Json:
        """An invoke of the message extension, which answers no message of the bot."""
        source = {"source": {"name": value.get("commandContext", "compose")}}
        return self._act(user, place, thread, now) | {
            "type": "invoke",
            "name": f"composeExtension/{name}",
            "id": f"f:{uuid.uuid4()}",
            "channelData": self._channel_data(place) | source,
            "value": value,
        }

    def payload(self, message: Message) -> Json:
        """A message as the extension gets it from its menu."""
        html_parts = (one["content"] for one in message.activity.get("attachments") or [])
        content = next((part for part in html_parts if isinstance(part, str)), html.escape(message.text))
        author = (
            {} if isinstance(message.by, App) else {"id": message.by.aad_id, "displayName": message.by.name}
        )
        return {
            "linkToMessage": f"https://teams.microsoft.com/l/message/{message.place.id}/{message.id}",
            "id": message.id,
            "replyToId": None if message.thread in (None, message.id) else message.thread,
            "createdDateTime": stamp(message.sent_at),
            "lastModifiedDateTime": None,
            "deleted": False,
            "subject": None,
            "summary": None,
            "importance": "normal",
            "locale": "en-us",
            "body": {"contentType": "html", "content": _write_menu_html(content)},
            "from": {"device": None, "conversation": None, "user": author or None, "application": None},
            "reactions": [],
            "mentions": [
                self._write_menu_mention(number, mention["mentioned"], message.place)
                for number, mention in enumerate(_list_mentions(message.activity))
            ],
        }

    def _write_menu_mention(self, number: int, mentioned: Json, place: Conversation) -> Json:
        """Here people have their Entra ids, and a bot has the id of its app."""
        entra_ids = {user.mri(self.app): user.aad_id for user in place.roster}
        kind = "application" if mentioned["id"].startswith("28:") else "user"
        known_as = entra_ids.get(mentioned["id"], mentioned["id"].removeprefix("28:"))
        nobody = dict.fromkeys(("device", "conversation", "user", "application"))
        return {
            "id": number,
            "mentionText": mentioned["name"],
            "mentioned": nobody | {kind: {"id": known_as, "displayName": mentioned["name"]}},
        }

    def installed(self, user: User, place: Conversation, now: datetime, action: str) -> Json:
        """An installationUpdate with the action `add` or `remove`."""
        return self._act(user, place, None, now) | {
            "type": "installationUpdate",
            "action": action,
            "id": f"f:{uuid.uuid4()}",
            "channelData": self._event_data(place),
        }

    def members_changed(
        self,
        user: User,
        place: Conversation,
        now: datetime,
        members: list[Json],
        *,
        added: bool = True,
        selected: Conversation | None = None,
    ) -> Json:
        """A conversationUpdate about members. For a team it belongs to the General channel."""
        data = self._event_data(selected or place)
        if place.channel is not None:
            scope = "team" if place.channel.members is None else "channel"
            data["eventType"] = f"{scope}MemberAdded" if added else f"{scope}MemberRemoved"
        return self._base(user, place, None, now) | {
            "type": "conversationUpdate",
            "id": f"f:{uuid.uuid4()}",
            "channelData": data,
            "membersAdded" if added else "membersRemoved": members,
        }

    def renamed(self, user: User, first: Conversation, channel: Channel, now: datetime) -> Json:
        """A conversationUpdate about a channel's new name. It belongs to the team's first channel."""
        change = {"eventType": "channelRenamed", "channel": {"id": channel.id, "name": channel.name}}
        return self._base(user, first, None, now) | {
            "type": "conversationUpdate",
            "id": f"f:{uuid.uuid4()}",
            "channelData": self._channel_data(first) | change,
        }

    def _event_data(self, place: Conversation) -> Json:
        data = self._channel_data(place)
        if isinstance(channel := place.channel, Channel):
            data["team"] = _team(channel.team)
            data["settings"] = {"selectedChannel": {"id": channel.id}}
        return data


def stamp(instant: datetime) -> str:
    """A time in Teams' format: UTC with milliseconds."""
    return instant.astimezone(ZoneInfo("UTC")).strftime("%Y-%m-%dT%H:%M:%S.") + f"{instant:%f}"[:3] + "Z"


def _team(team: Team) -> Json:
    return {"id": team.id, "name": team.name, "aadGroupId": team.aad_group_id, "tenantId": team.tenant}


def write_body(line: str, people: Mapping[str, str]) -> Json:
    """The text, the HTML and the mentions of a message. `people` has an id for each `@Name`."""
    names = "|".join(map(re.escape, sorted(people, key=len, reverse=True)))
    pieces = re.split(f"@({names})", line) if people else [line]
    text = pieces[0]
    rich = html.escape(pieces[0], quote=False)
    mentions: list[Json] = []
    for name, words in zip(pieces[1::2], pieces[2::2], strict=True):
        tag = f"<at>{name}</at>"
        text += tag + words
        rich += _span(len(mentions), name) + html.escape(words, quote=False)
        mentions.append({"type": "mention", "mentioned": {"id": people[name], "name": name}, "text": tag})
    return {
        "text": "\r\n".join(row or "\xa0" for row in text.split("\n")) if text else "",
        "attachments": [{"contentType": "text/html", "content": _write_paragraphs(rich)}],
        "entities": mentions,
    }


def _span(number: int, name: str) -> str:
    kind = "http://schema.skype.com/Mention"
    return f'<span itemtype="{kind}" itemscope="" itemid="{number}">{html.escape(name)}</span>'


def _write_paragraphs(rich: str) -> str:
    rows = (_COLLAPSING.sub("&nbsp;", row or " ").replace("\xa0", "&nbsp;") for row in rich.split("\n"))
    return "\r\n".join(f"<p>{row}</p>" for row in rows)


def _write_menu_html(rich: str) -> str:
    """The same HTML as the menu of a message sends it, with other elements for mentions."""
    return _SPAN.sub(r'<at id="\1">\2</at>', rich)


def _list_mentions(activity: Json) -> list[Json]:
    return [entity for entity in activity.get("entities") or [] if entity["type"] == "mention"]


def drop_channel_files(activity: Json) -> Json:
    """Outside its own chats, a bot gets no trace of an attached file (microsoft/botbuilder-dotnet #6710)."""
    match activity:
        case {"conversation": {"conversationType": "channel" | "groupChat"}, "attachments": [*attachments]}:
            return activity | {"attachments": [one for one in attachments if not _is_file(one)]}
    return activity


def _is_file(attachment: object) -> bool:
    kind = attachment.get("contentType") if isinstance(attachment, dict) else None
    return kind == "application/vnd.microsoft.teams.file.download.info"
