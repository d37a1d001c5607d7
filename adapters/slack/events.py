"""Converts Slack's events to acts: messages, mentions, invitations and the Home tab."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from adapters.chat.addressing import MENTION_PLACEHOLDER, begins_with_mention, drop_slash_command
from adapters.chat.json_fields import optional_text_at, value_at
from adapters.slack import SlackConnection
from adapters.slack.acts import HomeOpened, Mention
from adapters.slack.fields import identifier_at, object_at, text_at, token_at
from adapters.slack.message_text import list_removed_files, read_written, write_pasted
from adapters.slack.payloads import Payload, name_conversation, name_origin, name_user
from adapters.slack.typed_text import decode_text, find_first_mentioned, mark_mentions
from bot.domain.people.people import Platform
from bot.groups.commands.message_files import DETACH_FILES_COMMAND
from bot.requests import Args, ConversationKey, Request, split_command

EVERYTHING = Args.from_button("everything")
"""Shows the complete start page on the Home tab."""
_NEW_MESSAGE = (None, "thread_broadcast", "file_share")
"""Subtypes of new messages."""


def read_home_opened(payload: Payload, ours: SlackConnection) -> HomeOpened | None:
    event = object_at(payload, "event")
    if event.get("tab") != "home":
        return None
    own = name_conversation(identifier_at(event, "user"), ours, personal=True)
    request = _build_event_request(payload, event, ours, own, "")
    return HomeOpened(replace(request, command="home", args=EVERYTHING, in_chat=False))


def read_mention(payload: Payload, ours: SlackConnection) -> Mention | None:
    """An `app_mention` event."""
    return _read_mention(payload, object_at(payload, "event"), ours)


def _read_mention(payload: Payload, message: Payload, ours: SlackConnection) -> Mention | None:
    """A person mentions us in a channel. We never answer other bots."""
    if message.get("bot_id") is not None:
        return None
    text = text_at(message, "text")
    here = name_conversation(identifier_at(payload, "event", "channel"), ours)
    reference = f"{here.id}:{token_at(message, 'ts')}"
    request = _build_message_request(payload, message, ours, here, text)
    thread = "" if message.get("thread_ts") is None else token_at(message, "thread_ts")
    if thread:
        request = replace(request, answers=f"{here.id}:{thread}", message=reference)
    edited_at = optional_text_at(message, "edited", "ts")
    mention = _build_mention(payload, request, thread, message, text)
    return replace(mention, version=f"{reference}:{edited_at}")


def read_invitation(payload: Payload, ours: SlackConnection) -> Mention | None:
    """Somebody has invited us to a channel, which asks for a greeting."""
    event = object_at(payload, "event")
    if event.get("user") != _find_our_user(payload) or event.get("inviter") is None:
        return None
    here = name_conversation(identifier_at(event, "channel"), ours)
    return Mention(_build_event_request(payload, {"user": event["inviter"]}, ours, here, "welcome"), "")


def read_message(payload: Payload, ours: SlackConnection) -> Mention | None:
    """A message that concerns us. We do not read what people write to each other elsewhere."""
    event = value_at(payload, "event")
    # A message with replies leaves a tombstone, which Slack reports as a change.
    if (
        value_at(event, "subtype") == "message_deleted"
        or value_at(event, "message", "subtype") == "tombstone"
    ):
        return _read_deletion(payload, ours)
    return (
        _read_private_message(payload, ours)
        or _read_mentioning_message(payload, ours)
        or _read_thread_reply(payload, ours)
        or _read_former_mention(payload, ours)
    )


def read_file_removal(payload: Payload, ours: SlackConnection) -> Mention | None:
    """Which files a person's message has lost. It may have been an update or a comment."""
    event = value_at(payload, "event")
    if value_at(event, "subtype") != "message_changed":
        return None
    message = value_at(event, "message")
    removed = list_removed_files(message, value_at(event, "previous_message"))
    request = _build_report(payload, message, ours) if removed else None
    if request is None:
        return None
    return Mention(replace(request, command=DETACH_FILES_COMMAND, args=Args.from_button(*removed)), "")


def _read_deletion(payload: Payload, ours: SlackConnection) -> Mention | None:
    """Which message a person has deleted, without its text. It may have been an update or a comment."""
    request = _build_report(payload, value_at(payload, "event", "previous_message"), ours)
    return Mention(replace(request, is_deleted=True), "") if request else None


def _build_report(payload: Payload, message: object, ours: SlackConnection) -> Request | None:
    """A request that only names a person's message, and gets no answer."""
    if not isinstance(message, dict) or message.get("bot_id") or message.get("subtype") not in _NEW_MESSAGE:
        return None
    if message.get("user") in (None, _find_our_user(payload)):
        return None
    here = name_conversation(identifier_at(payload, "event", "channel"), ours)
    return replace(
        _build_event_request(payload, message, ours, here, ""),
        message=f"{here.id}:{token_at(message, 'ts')}",
        origin=name_origin(here, message),
        unasked=True,
    )


def _read_mentioning_message(payload: Payload, ours: SlackConnection) -> Mention | None:
    """Slack does not always send `app_mention` too, for example if the message shares a file."""
    event = value_at(payload, "event")
    message = _find_message(event, value_at(event, "subtype"))
    return _read_mention(payload, message, ours) if message and _mentions_us(payload, message) else None


def _read_former_mention(payload: Payload, ours: SlackConnection) -> Mention | None:
    """An edit that removes the mention still changes the update that the message has become."""
    event = value_at(payload, "event")
    message = _find_message(event, value_at(event, "subtype"))
    was_mention = _mentions_us(payload, value_at(event, "previous_message"))
    return _read_mention(payload, message, ours) if message and was_mention else None


def _mentions_us(payload: Payload, message: object) -> bool:
    bot = _find_our_user(payload)
    if not isinstance(bot, str) or value_at(message, "user") in (None, bot):
        return False
    return MENTION_PLACEHOLDER in mark_mentions(optional_text_at(message, "text"), bot)


def _read_private_message(payload: Payload, ours: SlackConnection) -> Mention | None:
    """A new or edited message from a person in their private conversation with the bot."""
    event, bot = value_at(payload, "event"), _find_our_user(payload)
    kind = value_at(event, "subtype")
    message = _find_message(event, kind)
    if message is None or value_at(event, "channel_type") != "im":
        return None
    text = message.get("text")
    if message.get("bot_id") or message.get("user") == bot or not isinstance(text, str):
        return None
    if _is_empty(message, text):
        return None
    channel = identifier_at(event, "channel")
    here = ConversationKey(Platform.SLACK, ours.team, channel, personal=True)
    request = drop_slash_command(_build_message_request(payload, message, ours, here, text), (ours.command,))
    if message.get("thread_ts") is None:
        return _build_mention(payload, request, "", message, text)
    thread = token_at(message, "thread_ts")
    return _build_mention(payload, replace(request, answers=f"{channel}:{thread}"), thread, message, text)


def _read_thread_reply(payload: Payload, ours: SlackConnection) -> Mention | None:
    """A reply to one of our messages in its current version."""
    event, bot = value_at(payload, "event"), _find_our_user(payload)
    kind = value_at(event, "subtype")
    message = _find_message(event, kind)
    if message is None or not _is_ours(message, bot):
        return None
    text = message.get("text")
    if not isinstance(text, str):
        return None
    if kind in _NEW_MESSAGE and _is_empty(message, text):
        return None
    channel, thread = identifier_at(event, "channel"), token_at(message, "thread_ts")
    here = ConversationKey(Platform.SLACK, ours.team, channel, personal=False)
    request = replace(
        _build_message_request(payload, message, ours, here, text),
        # For edits, we only look for comments that we already know.
        answers=f"{channel}:{thread}" if kind in _NEW_MESSAGE else "",
        message=f"{channel}:{token_at(message, 'ts')}",
        unasked=True,
    )
    return _build_mention(payload, request, thread, message, text)


def _find_message(event: object, kind: object) -> Mapping[str, object] | None:
    """The message that an event is about, if people can write such messages."""
    message = event if kind in _NEW_MESSAGE else None
    if kind == "message_changed":
        message = value_at(event, "message")
        before = value_at(event, "previous_message")
        has_same_text = value_at(message, "text") == value_at(before, "text")
        if has_same_text and write_pasted(message) == write_pasted(before):
            return None  # Slack has added the preview of a link, or counted a reply
    return message if isinstance(message, dict) else None


def _is_empty(message: Payload, text: str) -> bool:
    return not (text.strip() or message.get("files") or message.get("attachments") or write_pasted(message))


def _build_mention(payload: Payload, request: Request, thread: str, message: Payload, text: str) -> Mention:
    """Outside a thread, a new message without words of its own can only be meant as news."""
    words = mark_mentions(text, _identify_bot(payload, text)).replace(MENTION_PLACEHOLDER, "")
    pasted = write_pasted(message)
    is_offer = bool(pasted) and not (words.strip() or thread or request.is_edit)
    return Mention(request, thread, is_offer)


def _is_ours(message: Mapping[str, object], bot: object) -> bool:
    """Whether a person wrote it in the thread of one of our messages, as far as Slack says so."""
    thread = message.get("thread_ts")
    if thread is None or thread == message.get("ts") or message.get("bot_id") is not None:
        return False
    return message.get("parent_user_id") in (None, bot) and message.get("user") not in (None, bot)


def _find_our_user(payload: Payload) -> object:
    return value_at(payload, "authorizations", 0, "user_id")


def _identify_bot(payload: Payload, text: str) -> str:
    """The id by which a text mentions us. Slack does not always say it."""
    bot = _find_our_user(payload)
    return bot if isinstance(bot, str) else find_first_mentioned(text)


def _build_event_request(
    payload: Payload, event: Payload, ours: SlackConnection, conversation: ConversationKey, text: str
) -> Request:
    """The request that somebody makes with an event."""
    word, args = split_command(decode_text(text))
    identity = name_user(identifier_at(event, "user"), ours)
    return Request(f"slack:{token_at(payload, 'event_id')}", identity, conversation, word, args)


def _build_message_request(
    payload: Payload, message: Payload, ours: SlackConnection, conversation: ConversationKey, text: str
) -> Request:
    """The request that somebody makes with a message. Slack sends a mention again when it is `edited`."""
    bot = _identify_bot(payload, text)
    written = read_written(message, text, bot)
    word, args = split_command(written.line)
    return replace(
        _build_event_request(payload, message, ours, conversation, ""),
        command=word,
        args=args,
        written=written,
        is_addressed=begins_with_mention(mark_mentions(text, bot)),
        origin=name_origin(conversation, message),
        is_edit="edited" in message or value_at(payload, "event", "subtype") == "message_changed",
    )
