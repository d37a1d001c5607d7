"""Converts Slack's events to requests: messages, mentions, invitations and visits to the Home tab.

Each `read_…` function takes the whole payload, and returns None if the event does not concern the bot. Slack
identifies a message by its channel and its timestamp `ts`, so our reference to it is "channel:ts". A reply
has the `thread_ts` of its thread's first message. *Pasted text* is the text of a message's tables and of the
messages that it forwards.

These fields of a `Request` matter here:

- `message`: the reference to the message itself.
- `answers`: the reference to the message that it replies to.
- `origin`: identifies the message, so that an edit or a deletion finds the update or comment that it became.
"""

from collections.abc import Mapping
from dataclasses import replace

from adapters.chat.addressing import MENTION_PLACEHOLDER, begins_with_mention, drop_slash_command
from adapters.chat.json_fields import optional_text_at, value_at
from adapters.slack import SlackConnection
from adapters.slack.fields import identifier_at, object_at, text_at, token_at
from adapters.slack.interactions import HomeOpened, IncomingMessage
from adapters.slack.message_text import extract_pasted_text, list_removed_files, read_written
from adapters.slack.payloads import Payload, build_conversation_key, build_identity_key, build_message_origin
from adapters.slack.typed_text import decode_text, find_first_mentioned, mark_bot_mentions
from bot.args import Args, split_command
from bot.domain.people.people import Platform
from bot.groups.commands.message_files import DETACH_FILES_COMMAND
from bot.requests import ConversationKey, Request
from bot.sources import Automatic, Deleted, Overheard, build_message_source

FULL_HOME_ARGS = Args.from_button("everything")
"""The arguments with which the command `home` shows the complete start page, for the Home tab."""
_NEW_MESSAGE_SUBTYPES = (None, "thread_broadcast", "file_share")
"""The subtypes of newly written messages. An ordinary message has no subtype."""


def read_home_opened(payload: Payload, connection: SlackConnection) -> HomeOpened | None:
    event = object_at(payload, "event")
    if event.get("tab") != "home":
        return None
    conversation = build_conversation_key(identifier_at(event, "user"), connection, personal=True)
    request = _build_event_request(payload, event, connection, conversation, text="")
    return HomeOpened(replace(request, command="home", args=FULL_HOME_ARGS, in_chat=False))


def read_mention(payload: Payload, connection: SlackConnection) -> IncomingMessage | None:
    """Reads an `app_mention` event."""
    return _read_channel_mention(payload, object_at(payload, "event"), connection)


def _read_channel_mention(
    payload: Payload, message: Payload, connection: SlackConnection
) -> IncomingMessage | None:
    """Reads a message that mentions us in a channel; None if a bot wrote it, because we never answer bots."""
    if message.get("bot_id") is not None:
        return None
    text = text_at(message, "text")
    conversation = build_conversation_key(identifier_at(payload, "event", "channel"), connection)
    reference = f"{conversation.id}:{token_at(message, 'ts')}"
    request = _build_message_request(payload, message, connection, conversation, text)
    thread = "" if message.get("thread_ts") is None else token_at(message, "thread_ts")
    if thread:
        request = replace(request, answers=f"{conversation.id}:{thread}", message=reference)
    edited_at = optional_text_at(message, "edited", "ts")
    mention = _build_incoming_message(payload, request, thread, message, text)
    # Slack may send both `app_mention` and `message` for this text. Both get the same `version`, so that only
    # the first is answered.
    return replace(mention, version=f"{reference}:{edited_at}")


def read_invitation(payload: Payload, connection: SlackConnection) -> IncomingMessage | None:
    """Returns a request for the greeting, in the inviter's name, if the bot was invited to a channel."""
    event = object_at(payload, "event")
    if event.get("user") != _find_bot_user_id(payload) or event.get("inviter") is None:
        return None
    conversation = build_conversation_key(identifier_at(event, "channel"), connection)
    inviter_event = {"user": event["inviter"]}
    request = _build_event_request(payload, inviter_event, connection, conversation, text="welcome")
    return IncomingMessage(request, thread="")


def read_message(payload: Payload, connection: SlackConnection) -> IncomingMessage | None:
    """Reads a `message` event, if it concerns us.

    We do not read what people write to each other elsewhere, except under a message that became an update.
    """
    event = value_at(payload, "event")
    # A deleted message with replies leaves a placeholder (“tombstone”), which Slack reports as an edit.
    if (
        value_at(event, "subtype") == "message_deleted"
        or value_at(event, "message", "subtype") == "tombstone"
    ):
        return _read_deletion(payload, connection)
    return (
        _read_private_message(payload, connection)
        or _read_mentioning_message(payload, connection)
        or read_thread_reply(payload, connection)
        or _read_former_mention(payload, connection)
    )


def find_foreign_thread(payload: Payload, connection: SlackConnection) -> tuple[ConversationKey, str] | None:
    """Returns the channel and the origin of a person's message, if the event is a reply in its thread."""
    event = value_at(payload, "event")
    message = _find_new_or_edited_message(event, value_at(event, "subtype"))
    bot_id = _find_bot_user_id(payload)
    if message is None or not _is_persons_reply(message, bot_id) or _is_in_our_thread(message, bot_id):
        return None
    conversation = build_conversation_key(identifier_at(event, "channel"), connection)
    return conversation, build_message_origin(conversation, {"ts": message["thread_ts"]})


def read_file_removal(payload: Payload, connection: SlackConnection) -> IncomingMessage | None:
    """Returns a request to detach the files that were removed from a person's message.

    That message may have become an update or a comment.
    """
    event = value_at(payload, "event")
    if value_at(event, "subtype") != "message_changed":
        return None
    message = value_at(event, "message")
    removed_files = list_removed_files(message, value_at(event, "previous_message"))
    if not removed_files:
        return None
    request = _build_silent_request(payload, message, connection)
    if request is None:
        return None
    request = replace(request, command=DETACH_FILES_COMMAND, args=Args.from_button(*removed_files))
    return IncomingMessage(request, thread="")


def _read_deletion(payload: Payload, connection: SlackConnection) -> IncomingMessage | None:
    """Returns a request that names a deleted message, without its text.

    That message may have become an update or a comment.
    """
    request = _build_silent_request(payload, value_at(payload, "event", "previous_message"), connection)
    return IncomingMessage(replace(request, source=Deleted()), thread="") if request else None


def _build_silent_request(payload: Payload, message: object, connection: SlackConnection) -> Request | None:
    """Returns a request that only identifies a message, and gets no answer; None unless a person wrote it."""
    if (
        not isinstance(message, dict)
        or message.get("bot_id")
        or message.get("subtype") not in _NEW_MESSAGE_SUBTYPES
    ):
        return None
    if message.get("user") in (None, _find_bot_user_id(payload)):
        return None
    conversation = build_conversation_key(identifier_at(payload, "event", "channel"), connection)
    return replace(
        _build_event_request(payload, message, connection, conversation, text=""),
        message=f"{conversation.id}:{token_at(message, 'ts')}",
        origin=build_message_origin(conversation, message),
        source=Automatic(),
    )


def _read_mentioning_message(payload: Payload, connection: SlackConnection) -> IncomingMessage | None:
    """Reads a mention from a `message` event.

    Slack does not always send `app_mention` too, for example if the message shares a file.
    """
    event = value_at(payload, "event")
    message = _find_new_or_edited_message(event, value_at(event, "subtype"))
    if message and _mentions_us(payload, message):
        return _read_channel_mention(payload, message, connection)
    return None


def _read_former_mention(payload: Payload, connection: SlackConnection) -> IncomingMessage | None:
    """Reads an edit that removes the mention of the bot from a message.

    The message may have become an update, and the edit must still change that update.
    """
    event = value_at(payload, "event")
    message = _find_new_or_edited_message(event, value_at(event, "subtype"))
    was_mention = _mentions_us(payload, value_at(event, "previous_message"))
    return _read_channel_mention(payload, message, connection) if message and was_mention else None


def _mentions_us(payload: Payload, message: object) -> bool:
    """Whether somebody other than the bot wrote the message, and it mentions the bot."""
    bot_id = _find_bot_user_id(payload)
    if not isinstance(bot_id, str) or value_at(message, "user") in (None, bot_id):
        return False
    return MENTION_PLACEHOLDER in mark_bot_mentions(optional_text_at(message, "text"), bot_id)


def _read_private_message(payload: Payload, connection: SlackConnection) -> IncomingMessage | None:
    """Reads a new or edited message from a person in their private conversation with the bot."""
    event = value_at(payload, "event")
    bot_id = _find_bot_user_id(payload)
    message = _find_new_or_edited_message(event, value_at(event, "subtype"))
    if message is None or value_at(event, "channel_type") != "im":  # "im" is a direct message
        return None
    text = message.get("text")
    if message.get("bot_id") or message.get("user") == bot_id or not isinstance(text, str):
        return None
    if _is_empty(message, text):
        return None
    channel = identifier_at(event, "channel")
    conversation = ConversationKey(Platform.SLACK, connection.team, channel, personal=True)
    request = _build_message_request(payload, message, connection, conversation, text)
    request = drop_slash_command(request, (connection.command,))  # the text may begin with “/wg”
    thread = ""
    if message.get("thread_ts") is not None:
        thread = token_at(message, "thread_ts")
        request = replace(request, answers=f"{channel}:{thread}")
    return _build_incoming_message(payload, request, thread, message, text)


def read_thread_reply(
    payload: Payload, connection: SlackConnection, *, parent_origin: str = ""
) -> IncomingMessage | None:
    """Reads a new or edited reply in the thread of one of our messages.

    With `parent_origin`, it reads a reply in the thread of that message, which a person has written.
    """
    event = value_at(payload, "event")
    subtype = value_at(event, "subtype")
    message = _find_new_or_edited_message(event, subtype)
    bot_id = _find_bot_user_id(payload)
    if message is None or not _is_persons_reply(message, bot_id):
        return None
    if not (parent_origin or _is_in_our_thread(message, bot_id)):
        return None
    text = message.get("text")
    if not isinstance(text, str):
        return None
    is_new = subtype in _NEW_MESSAGE_SUBTYPES
    if is_new and _is_empty(message, text):
        return None
    channel = identifier_at(event, "channel")
    thread = token_at(message, "thread_ts")
    conversation = ConversationKey(Platform.SLACK, connection.team, channel, personal=False)
    # For an edit, `answers` stays empty, so that the edit can only change a comment that we already know.
    parent_reference = (parent_origin or f"{channel}:{thread}") if is_new else ""
    request = _build_message_request(payload, message, connection, conversation, text)
    request = replace(
        request,
        answers=parent_reference,
        message=f"{channel}:{token_at(message, 'ts')}",
        source=Overheard(request.is_edit),
    )
    return _build_incoming_message(payload, request, thread, message, text)


def _find_new_or_edited_message(event: object, subtype: object) -> Mapping[str, object] | None:
    """Returns the message if the event reports a new one or an edit of its text; otherwise None."""
    message = event if subtype in _NEW_MESSAGE_SUBTYPES else None
    if subtype == "message_changed":
        message = value_at(event, "message")
        previous_message = value_at(event, "previous_message")
        has_same_text = value_at(message, "text") == value_at(previous_message, "text")
        if has_same_text and extract_pasted_text(message) == extract_pasted_text(previous_message):
            return None  # Slack has added the preview of a link, or counted a reply
    return message if isinstance(message, dict) else None


def _is_empty(message: Payload, text: str) -> bool:
    return not (
        text.strip() or message.get("files") or message.get("attachments") or extract_pasted_text(message)
    )


def _build_incoming_message(
    payload: Payload, request: Request, thread: str, message: Payload, text: str
) -> IncomingMessage:
    """Wraps the request, and decides whether to offer to post the message as an update.

    We offer that for a new message outside a thread that has only pasted text, because such a message can
    have no other purpose.
    """
    marked_text = mark_bot_mentions(text, _guess_bot_user_id(payload, text))
    own_text = marked_text.replace(MENTION_PLACEHOLDER, "").strip()
    has_only_pasted_text = bool(extract_pasted_text(message)) and not own_text
    should_offer = has_only_pasted_text and not thread and not request.is_edit
    return IncomingMessage(request, thread, should_offer_as_update=should_offer)


def _is_in_our_thread(reply: Mapping[str, object], bot_id: object) -> bool:
    """If Slack does not say who began the thread, it counts as ours."""
    return reply.get("parent_user_id") in (None, bot_id)


def _is_persons_reply(message: Mapping[str, object], bot_id: object) -> bool:
    """Whether a person wrote it in a thread."""
    thread = message.get("thread_ts")
    if thread is None or thread == message.get("ts") or message.get("bot_id") is not None:
        return False
    return message.get("user") not in (None, bot_id)


def _find_bot_user_id(payload: Payload) -> object:
    """Returns the bot's user id, or None if the payload does not give it."""
    return value_at(payload, "authorizations", 0, "user_id")


def _guess_bot_user_id(payload: Payload, text: str) -> str:
    """Returns the bot's user id. If Slack does not give it, takes the first user whom the text mentions."""
    bot_id = _find_bot_user_id(payload)
    return bot_id if isinstance(bot_id, str) else find_first_mentioned(text)


def _build_event_request(
    payload: Payload, event: Payload, connection: SlackConnection, conversation: ConversationKey, text: str
) -> Request:
    """Builds a request from the event's `user`, as if they had typed `text`."""
    command, args = split_command(decode_text(text))
    identity = build_identity_key(identifier_at(event, "user"), connection)
    return Request(f"slack:{token_at(payload, 'event_id')}", identity, conversation, command, args)


def _build_message_request(
    payload: Payload, message: Payload, connection: SlackConnection, conversation: ConversationKey, text: str
) -> Request:
    """Builds the request for a message, with its formatting and files.

    An edit arrives either as a `message_changed` event, or as another `app_mention` with the key `edited`.
    """
    bot_id = _guess_bot_user_id(payload, text)
    written = read_written(message, text, bot_id)
    command, args = split_command(written.line)
    return replace(
        _build_event_request(payload, message, connection, conversation, text=""),
        command=command,
        args=args,
        written=written,
        origin=build_message_origin(conversation, message),
        source=build_message_source(
            is_edit="edited" in message or value_at(payload, "event", "subtype") == "message_changed",
            is_addressed=begins_with_mention(mark_bot_mentions(text, bot_id)),
        ),
    )
