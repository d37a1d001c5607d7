"""Commands for the buttons of a quick poll: answer, see the answers, or ask again."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.votes.quick_polls import MAX_POLL_DURATION, QuickPoll, change_answer
from bot.facts.groups import is_in_poll, list_groups_of
from bot.requests import Reply
from bot.views import Card
from bot.votes.cards.poll_options import render_note
from bot.votes.cards.quick_polls import offer_reminder, render_answers, render_poll, render_private
from bot.votes.commands.quick_polls import check_may_ask, find_conversation, list_just_asked
from bot.votes.poll_posting import post_poll

router = Router()

POLL = Param("poll", Takes.NUMBER, "Poll", comes_from="poll")
OPTION = Param("option", Takes.NUMBER, "Option")
WORDING = Param("wording", Takes.NUMBER, "Version", optional=True, key=True)
MOST_OFFERED = 20


def _find_surroundings(ctx: Context) -> tuple[int, int, list[int]]:
    """The ids of the reader, of this conversation and of their groups. A secretary sees all groups."""
    here = ctx.tx.conversations.get(ctx.request.conversation)
    groups = list_groups_of(ctx.tx, ctx.member) if ctx.is_allowed(Action.SEE) else ()
    if ctx.is_allowed(Action.ADMINISTER):
        groups = [*ctx.tx.groups.all()]
    return ctx.member.id, here.id if here else 0, [group.id for group in groups]


def list_latest_polls(ctx: Context) -> Sequence[QuickPoll]:
    return ctx.tx.quick_polls.list_latest(*_find_surroundings(ctx), MOST_OFFERED)


def list_open_polls(ctx: Context) -> Sequence[QuickPoll]:
    return ctx.tx.quick_polls.list_open(*_find_surroundings(ctx))


def describe_poll(poll: QuickPoll) -> tuple[str, str]:
    return str(poll.id), f"{poll.id}: {poll.question}"


def _list_visible(ctx: Context) -> list[tuple[str, str]]:
    return [describe_poll(poll) for poll in list_latest_polls(ctx)]


def find_poll(ctx: Context) -> QuickPoll:
    poll = ctx.tx.quick_polls.get(ctx.number("poll"))
    if poll is None or not may_see_poll(ctx, poll):
        raise Refusal(
            "This poll was not found.",
            remedy="If the poll was posted in a channel, try again in that channel.",
        )
    if poll.withdrawn_at:
        raise Refusal("This poll was deleted")
    return poll


def may_see_poll(ctx: Context, poll: QuickPoll) -> bool:
    """Whether the reader may see a poll. A press proves it, but a typed number may be a guess."""
    if ctx.request.args.pressed and not ctx.request.conversation.personal:
        return True
    if poll.group_id is not None and ctx.request.conversation.personal and not ctx.is_allowed(Action.SEE):
        return False
    if poll.group_id is not None and ctx.is_allowed(Action.ADMINISTER):
        return True
    here = ctx.tx.conversations.get(ctx.request.conversation)
    if (here is not None and poll.conversation_id == here.id) or is_in_poll(ctx.tx, poll, ctx.member):
        return True
    if here is None or ctx.request.conversation.personal:
        return False
    return here.id in ctx.tx.slots.conversations_showing(Key.POLL.of(poll.id))


def find_open_poll(ctx: Context) -> QuickPoll:
    poll = find_poll(ctx)
    _refuse_closed(ctx, poll)
    return poll


def find_editable_poll(ctx: Context) -> QuickPoll:
    ctx.authorise(Action.BASICS)
    ctx.tx.quick_polls.lock(ctx.number("poll"))
    poll = find_open_poll(ctx)
    if poll.asker_id != ctx.member.id:
        raise Refusal("Only {person} can edit this poll.", person=ctx.tx.people.member(poll.asker_id).name)
    if poll.group_id is not None:
        check_may_ask(ctx, ctx.tx.groups.get(poll.group_id))
    return poll


def _refuse_closed(ctx: Context, poll: QuickPoll) -> None:
    if not poll.is_open(ctx.now):
        raise Refusal("This poll is closed.")


def show_poll_again(ctx: Context, poll: QuickPoll) -> Reply:
    """The current poll, in place of the message whose button was pressed. Typing gets a private answer."""
    request = ctx.request
    if ctx.in_chat and request.conversation.personal:
        quotes = Key.POLL.of(poll.id)
        return Reply(render_private(ctx.tx, poll, ctx.l10n, ctx.member.id), replaces=True, quotes=quotes)
    if request.conversation.personal or request.message or not request.args.pressed:
        return Reply(render_poll(ctx.tx, poll, ctx.l10n, ctx.member.id), replaces=True)
    return Reply(_render_shared(ctx, poll), public=True, replaces=True)


def _render_shared(ctx: Context, poll: QuickPoll) -> Card:
    conversation = ctx.tx.conversations.get(ctx.request.conversation)
    languages = conversation.languages if conversation else ()
    return render_poll(ctx.tx, poll, ctx.localizers(languages[0]) if languages else ctx.l10n)


def _is_pressed_in_chat(ctx: Context) -> bool:
    return ctx.in_chat and ctx.request.args.pressed and not ctx.request.message


def _confirm_answer(ctx: Context, poll: QuickPoll) -> Reply:
    """The poll after an answer. A shared card cannot show the voter's choice, so a note does."""
    is_shared = _is_pressed_in_chat(ctx) and not ctx.request.conversation.personal
    if is_shared and poll.confirms_answers:
        return _write_note(ctx, poll)
    return show_poll_again(ctx, poll)


def _write_note(ctx: Context, poll: QuickPoll, refusal: Refusal | None = None) -> Reply:
    """A private note next to the pressed poll: why the press did not count, and what the voter has chosen."""
    is_private = ctx.request.conversation.personal
    shows_choice = poll.is_open(ctx.now) and not is_private
    numbers = ctx.tx.quick_polls.get_answer(poll.id, ctx.member.id) if shows_choice else ()
    note = Reply(render_note(poll, numbers, refusal, ctx.member, ctx.l10n), refused=refusal is not None)
    if ctx.request.from_step:  # an earlier note, which this one replaces
        return note
    card = render_private(ctx.tx, poll, ctx.l10n, ctx.member.id) if is_private else _render_shared(ctx, poll)
    return replace(note, pressed_card=card)


def _store_answer(ctx: Context, change: Callable[[QuickPoll, tuple[int, ...]], tuple[int, ...]]) -> Reply:
    """Changes the sender's answer. If a press is refused, the poll stays, because Teams would cover it."""
    ctx.tx.quick_polls.lock_shared(ctx.number("poll"))
    poll = find_poll(ctx)
    before = ctx.tx.quick_polls.get_answer(poll.id, ctx.member.id)
    try:
        _refuse_closed(ctx, poll)
        _refuse_old_wording(ctx, poll)
        after = change(poll, before)
    except Refusal as refusal:
        if not _is_pressed_in_chat(ctx):
            raise
        return _write_note(ctx, poll, refusal)
    if after != before:
        ctx.tx.quick_polls.set_answer(poll.id, ctx.member.id, after)
    return _confirm_answer(ctx, poll)


@router.command(
    "answer",
    Action.BASICS,
    summary="Answer a poll",
    example="answer 3 1",
    params=(POLL, OPTION, WORDING),
    title="Poll",
    effect=Effect.CASTS,
    hidden=True,
    submit="Answer",
    never_asks=True,
)
def answer(ctx: Context) -> Reply:
    return _store_answer(ctx, lambda poll, before: change_answer(poll, before, ctx.number("option"), ctx.now))


def _refuse_old_wording(ctx: Context, poll: QuickPoll) -> None:
    """A page or a slow phone can still show the options from before an edit."""
    if not ctx.request.args.pressed and WORDING.name in ctx.values:
        raise Refusal("“{word}” is not a valid option for this command.", word=ctx.text(WORDING.name))
    if ctx.request.args.pressed and OPTION.name in ctx.values and ctx.number(WORDING.name) != poll.rewordings:
        raise Refusal("This poll has been edited.", remedy="Read the poll again before you answer.").offer(
            "View poll", "answers", str(poll.id), "own"
        )


@router.command(
    "unanswer",
    Action.BASICS,
    summary="Withdraw your answer to a poll",
    example="unanswer 3",
    params=(POLL, replace(OPTION, optional=True, key=True), WORDING),
    title="Poll",
    effect=Effect.REPEATS,
    hidden=True,
    submit="Withdraw",
    never_asks=True,
    is_part_of_ballot=True,
)
def unanswer(ctx: Context) -> Reply:
    """Removes one option from the sender's answer, or the whole answer."""
    if OPTION.name not in ctx.values:
        return _store_answer(ctx, lambda _poll, _before: ())
    return _store_answer(ctx, lambda _poll, before: tuple(n for n in before if n != ctx.number("option")))


def _render_own_view(ctx: Context, poll: QuickPoll) -> Card:
    """After *Show my answer*, it also says that there is none."""
    card = render_poll(ctx.tx, poll, ctx.l10n, ctx.member.id)
    asks_for_answer = poll.anonymous and poll.is_open(ctx.now) and not ctx.request.unasked
    if asks_for_answer and not ctx.tx.quick_polls.get_answer(poll.id, ctx.member.id):
        return card.add_notes(ctx.l10n.text("You have not selected an option."))
    return card


@router.command(
    "answers",
    Action.BASICS,
    summary="See who answered a poll",
    example="answers 3",
    params=(
        replace(POLL, options=_list_visible),
        Param("own", Takes.FLAG, "Show only my answer", optional=True, keyword="own", key=True),
    ),
    title="Poll",
    effect=Effect.READS,
    hidden=True,
)
def answers(ctx: Context) -> Reply:
    poll = find_poll(ctx)
    if "own" in ctx.values:
        card = _render_own_view(ctx, poll)
    else:
        names = render_answers(ctx.tx, poll, ctx.member.zone, ctx.l10n)
        card = ctx.l10n.card(names.title, *names.body, *offer_reminder(ctx.tx, poll, ctx.member, ctx.l10n))
    return Reply(card, quotes=Key.POLL.of(poll.id))


@router.command(
    "repoll",
    Action.BASICS,
    summary="Repeat a poll",
    example="repoll 3",
    params=(POLL,),
    title="Poll",
    hidden=True,
    submit="Repeat poll",
    never_asks=True,
)
def repoll(ctx: Context) -> Reply:
    before = find_poll(ctx)
    if before.dates:
        raise Refusal(
            "These dates have already been proposed in a poll.",
            remedy="Start a new poll with different dates.",
        )
    if before.group_id is not None:
        check_may_ask(ctx, ctx.tx.groups.get(before.group_id))
    here = find_conversation(ctx)
    for earlier in list_just_asked(ctx):
        if earlier.id != before.id and earlier.conversation_id == here and earlier.is_duplicate_of(before):
            return Reply(render_poll(ctx.tx, earlier, ctx.l10n), posted=True)
    poll = ctx.tx.quick_polls.add(
        ctx.member.id,
        before.question,
        [*before.options_by_number.values()],
        ctx.now + min(before.closes_at - before.opened_at, MAX_POLL_DURATION),
        conversation_id=here,
        several=before.several,
        most_choices=before.most_choices,
        anonymous=before.anonymous,
        allows_additions=before.allows_additions,
        group_id=before.group_id,
    )
    return post_poll(ctx, poll)
