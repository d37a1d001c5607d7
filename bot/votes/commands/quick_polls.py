"""Quick polls: asking the people of a conversation or a group, answering, and what their menu offers."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import UTC, datetime, timedelta

from bot.commands.context import AGAIN, Context, Effect, Param, Takes
from bot.commands.registry import Router
from bot.domain.dates import find_dates
from bot.domain.expecting import expect
from bot.domain.groups.groups import Group, require_active
from bot.domain.instants import instant
from bot.domain.keys import Key, join_key
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, name_parameter
from bot.domain.votes.quick_polls import OPEN_FOR, QuickPoll, change_answer, check_options
from bot.facts.groups import list_groups_of
from bot.ports import Transaction
from bot.ports.timers import TimerKind
from bot.requests import Reply
from bot.votes.cards import quick_polls as cards
from bot.votes.drafting import list_askable_groups

router = Router()

POLL = Param("poll", Takes.NUMBER, "Poll")
SHORTEST = timedelta(minutes=1)
LONGEST = timedelta(days=90)
EDITED_AFTER = timedelta(seconds=3)
"""Slack shows a press at once by itself; the edit that follows corrects answers that overtook each other."""


def ask_people(ctx: Context, question: str, options: Sequence[str], group: Group | None = None) -> Reply:
    """Asks the people of this conversation, or those of a group. The poll appears at once."""
    if group:
        _check_may_ask(ctx, group)
    dates = _read_dates(ctx, options)
    with name_parameter("options"):
        checked = check_options(dates or options)
    here, group_id = _find_conversation(ctx), group.id if group else None
    for earlier in ctx.tx.quick_polls.list_asked(ctx.member.id, ctx.now - AGAIN):
        asked = (earlier.question, earlier.options, earlier.group_id, earlier.conversation_id)
        if earlier.is_open(ctx.now) and asked == (question, checked, group_id, here):
            return Reply(cards.card(ctx.tx, earlier, ctx.speech), posted=True)
    poll = ctx.tx.quick_polls.add(
        ctx.member.id,
        question,
        checked,
        _closes_at(ctx),
        conversation_id=here,
        several=bool(ctx.text("several")),
        anonymous=bool(ctx.text("anonymous")),
        dates=bool(dates),
        group_id=group_id,
    )
    return _open(ctx, poll)


@name_parameter("group")
def _check_may_ask(ctx: Context, group: Group) -> None:
    if group in list_askable_groups(ctx.tx, ctx.actor):
        return
    require_active(group, ctx.language)
    raise Refusal("You are not in {group}.", group=group, remedy="You can ask your own groups.").offer(
        "See groups", "groups"
    )


def _find_conversation(ctx: Context) -> int:
    conversation = expect(ctx.tx.conversations.get(ctx.request.conversation))
    return conversation.id


def _open(ctx: Context, poll: QuickPoll) -> Reply:
    channels = ctx.tx.conversations.followers(poll.group_id) if poll.group_id is not None else ()
    ctx.tx.timers.set(join_key("quick-poll", poll.id), TimerKind.QUICK_POLL_CLOSE, poll.id, poll.closes_at)
    for place in dict.fromkeys((*(channel.id for channel in channels), poll.conversation_id)):
        ctx.tx.slots.show(Key.POLL.of(poll.id), place, urgency=0)
    return Reply(cards.card(ctx.tx, poll, ctx.speech), posted=True)


@name_parameter("closes")
def _closes_at(ctx: Context) -> datetime:
    words = ctx.text("closes")
    if not words:
        return ctx.now + OPEN_FOR
    closes_at = instant(words, ctx.now, ctx.member.zone)
    if not SHORTEST <= closes_at - ctx.now <= LONGEST:
        raise Refusal(
            "A poll is open for at least a minute and at most {days} days.",
            days=LONGEST.days,
            remedy="Choose another close.",
        )
    return closes_at


def _read_dates(ctx: Context, options: Sequence[str]) -> tuple[str, ...]:
    """The options as instants if each of them names an hour of a day; otherwise nothing."""
    dates = []
    for option in options:
        meant = find_dates(option, ctx.now, ctx.member.zone, ctx.speech.vocabulary)
        if len(meant) != 1 or ":" not in meant[0]:
            return ()
        dates.append(instant(meant[0], ctx.now, ctx.member.zone).astimezone(UTC).isoformat())
    return tuple(dates)


def _find_poll(ctx: Context) -> QuickPoll:
    poll = ctx.tx.quick_polls.get(ctx.number("poll"))
    if poll is None or not _concerns(ctx, poll):
        raise Refusal("There is no such poll.")
    return poll


def _concerns(ctx: Context, poll: QuickPoll) -> bool:
    """Whether the reader may see a poll. A button stands below it, but a typed number may be a guess."""
    if ctx.request.args.pressed and not ctx.request.conversation.personal:
        return True
    if poll.asker_id == ctx.member.id or poll.conversation_id == _find_conversation(ctx):
        return True
    return poll.group_id in {group.id for group in list_groups_of(ctx.tx, ctx.member)}


def _find_open(ctx: Context) -> QuickPoll:
    poll = _find_poll(ctx)
    if not poll.is_open(ctx.now):
        raise Refusal("This poll is closed.")
    return poll


def _show_again(ctx: Context, poll: QuickPoll) -> Reply:
    """The current poll, in place of the message whose button was pressed. Typing gets a private answer."""
    ctx.tx.slots.touch(Key.POLL.of(poll.id), after=EDITED_AFTER)
    request = ctx.request
    if request.conversation.personal or request.message or not request.args.pressed:
        return Reply(cards.card(ctx.tx, poll, ctx.speech, ctx.member.id), replaces=True)
    conversation = ctx.tx.conversations.get(ctx.request.conversation)
    languages = conversation.languages if conversation else ()
    speech = ctx.speeches(languages[0]) if languages else ctx.speech
    return Reply(cards.card(ctx.tx, poll, speech), public=True, replaces=True)


@router.command(
    "answer",
    Action.BASICS,
    summary="Answer a quick poll",
    example="answer 3 1",
    params=(POLL, Param("option", Takes.NUMBER, "Option")),
    title="Poll",
    effect=Effect.CASTS,
    hidden=True,
)
def answer(ctx: Context) -> Reply:
    poll = _find_open(ctx)
    before = ctx.tx.quick_polls.get_answer(poll.id, ctx.member.id)
    chosen = change_answer(poll, before, ctx.number("option"))
    if chosen != before:
        ctx.tx.quick_polls.answer(poll.id, ctx.member.id, chosen)
    return _show_again(ctx, poll)


@router.command(
    "unanswer",
    Action.BASICS,
    summary="Take your answer to a quick poll back",
    example="unanswer 3",
    params=(POLL,),
    title="Poll",
    effect=Effect.REPEATS,
    hidden=True,
)
def unanswer(ctx: Context) -> Reply:
    poll = _find_open(ctx)
    ctx.tx.quick_polls.answer(poll.id, ctx.member.id, ())
    return _show_again(ctx, poll)


@router.command(
    "answers",
    Action.BASICS,
    summary="See who answered a quick poll",
    example="answers 3",
    params=(POLL, Param("own", Takes.FLAG, "Only my own", optional=True, after="own")),
    title="Poll",
    effect=Effect.READS,
    hidden=True,
)
def answers(ctx: Context) -> Reply:
    if "own" in ctx.values:
        return Reply(cards.card(ctx.tx, _find_poll(ctx), ctx.speech, ctx.member.id))
    return Reply(cards.list_people(ctx.tx, _find_poll(ctx), ctx.speech))


@router.command(
    "endpoll",
    Action.BASICS,
    summary="Close a quick poll of yours",
    example="endpoll 3",
    params=(POLL,),
    title="Poll",
    effect=Effect.REPEATS,
    hidden=True,
)
def endpoll(ctx: Context) -> Reply:
    poll = _find_poll(ctx)
    if poll.asker_id != ctx.member.id:
        raise Refusal("Only {person} can close this poll.", person=ctx.tx.people.member(poll.asker_id).name)
    close_poll(ctx.tx, poll.id)
    return _show_again(ctx, ctx.tx.quick_polls.get(poll.id) or poll)


def close_poll(tx: Transaction, poll_id: int) -> None:
    tx.quick_polls.close(poll_id)
    tx.slots.touch(Key.POLL.of(poll_id))


@router.command(
    "repoll",
    Action.BASICS,
    summary="Ask a quick poll again",
    example="repoll 3",
    params=(POLL,),
    title="Poll",
    hidden=True,
)
def repoll(ctx: Context) -> Reply:
    before = _find_poll(ctx)
    if before.dates:
        raise Refusal("These dates have been asked already.", remedy="Ask for other dates.")
    if before.group_id is not None:
        _check_may_ask(ctx, ctx.tx.groups.get(before.group_id))
    poll = ctx.tx.quick_polls.add(
        ctx.member.id,
        before.question,
        before.options,
        ctx.now + (before.closes_at - before.opened_at),
        conversation_id=_find_conversation(ctx),
        several=before.several,
        anonymous=before.anonymous,
        group_id=before.group_id,
    )
    return _open(ctx, poll)
