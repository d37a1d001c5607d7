"""Commands for the buttons of a poll: answer, withdraw an answer, see the answers, or ask again.

A person's answer is the tuple of the option numbers that they have chosen.

In a channel, everybody sees the same card of a poll. Anything that concerns only the voter, such as a
refusal, therefore goes into a “note”, a small card next to the poll that only the voter sees.
"""

from collections.abc import Callable
from dataclasses import replace

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase
from bot.domain.votes.quick_polls import MAX_POLL_DURATION, QuickPoll, change_answer
from bot.placements import Replaces
from bot.requests import Reply
from bot.views import Card
from bot.votes.cards.poll_options import render_answer_note
from bot.votes.cards.quick_polls import build_remind_buttons, render_answers, render_poll, render_private_poll
from bot.votes.commands.poll_lookup import (
    POLL_PARAM,
    build_poll_menu_entry,
    find_poll,
    list_latest_polls,
    refuse_closed_poll,
)
from bot.votes.commands.quick_polls import check_may_poll_group, get_conversation_id, list_just_started_polls
from bot.votes.poll_downloads import build_download_buttons
from bot.votes.poll_posting import can_show_here, post_poll, show_posted_poll

router = Router()
OPTION_PARAM = Param("option", Takes.NUMBER, "Option")
WORDING_PARAM = Param("wording", Takes.NUMBER, "Version", optional=True, key=True)
"""How often the poll had been reworded when the button was rendered.

If that differs from `poll.rewordings`, the button is outdated. Because the parameter is a `key`, a form
carries it as a hidden field.
"""


def _list_visible(ctx: Context) -> list[tuple[str, str]]:
    return [build_poll_menu_entry(poll) for poll in list_latest_polls(ctx)]


def show_poll_again(ctx: Context, poll: QuickPoll) -> Reply:
    """Returns the current poll, in place of the message whose button was pressed.

    A typed command gets a private reply instead.
    """
    request = ctx.request
    is_private = request.conversation.personal
    if ctx.in_chat and is_private:
        card = render_private_poll(ctx.tx, poll, ctx.l10n, ctx.member.id)
        # With `quotes`, this reply is edited when the poll's text changes.
        return Reply(card, placement=Replaces(), quotes=Key.POLL.of(poll.id))
    if not can_show_here(ctx, poll):
        return Reply(render_poll(ctx.tx, poll, ctx.l10n, ctx.member.id))
    if is_private or not _is_pressed(ctx):
        return Reply(render_poll(ctx.tx, poll, ctx.l10n, ctx.member.id), placement=Replaces())
    return Reply(_render_shared(ctx, poll), public=True, placement=Replaces())


def _render_shared(ctx: Context, poll: QuickPoll) -> Card:
    """Renders the card that everybody in the conversation sees, in the conversation's first language."""
    conversation = ctx.tx.conversations.get(ctx.request.conversation)
    languages = conversation.languages if conversation else ()
    l10n = ctx.localizers(languages[0]) if languages else ctx.l10n
    return render_poll(ctx.tx, poll, l10n)


def _is_pressed(ctx: Context) -> bool:
    """Whether the request has a button's arguments, and does not come from a typed message."""
    return ctx.request.args.pressed and not ctx.request.message


def _is_pressed_in_chat(ctx: Context) -> bool:
    return ctx.in_chat and _is_pressed(ctx)


def _confirm_answer(ctx: Context, poll: QuickPoll) -> Reply:
    """Returns the reply to an answer, which is usually the updated poll.

    If the poll is anonymous or allows several answers, its shared card does not clearly show the voter's
    choice. A press on that card then gets a note instead.
    """
    is_shared = _is_pressed_in_chat(ctx) and not ctx.request.conversation.personal
    if is_shared and poll.confirms_answers:
        return _build_private_note(ctx, poll)
    return show_poll_again(ctx, poll)


def _build_private_note(ctx: Context, poll: QuickPoll, refusal: Refusal | None = None) -> Reply:
    """Returns a private note next to the pressed poll, with the voter's current choice.

    If there is a `refusal`, the note also says why the press did not count.
    """
    is_private = ctx.request.conversation.personal
    shows_choice = poll.is_open(ctx.now) and not is_private
    chosen_numbers = ctx.tx.quick_polls.get_answer(poll.id, ctx.member.id) if shows_choice else ()
    note_card = render_answer_note(poll, chosen_numbers, refusal, ctx.member, ctx.l10n)
    note = Reply(note_card, refused=refusal is not None)
    # A press on an earlier note replaces only that note.
    if ctx.request.from_step or not can_show_here(ctx, poll):
        return note
    if is_private:
        poll_card = render_private_poll(ctx.tx, poll, ctx.l10n, ctx.member.id)
    else:
        poll_card = _render_shared(ctx, poll)
    return replace(note, pressed_card=poll_card)  # this also updates the message that was pressed


def _store_answer(ctx: Context, change: Callable[[QuickPoll, tuple[int, ...]], tuple[int, ...]]) -> Reply:
    """Changes the sender's answer. `change` turns the old option numbers into the new ones.

    If a press in a chat is refused, this returns a note and does not raise, because Teams would cover the
    poll with a raised refusal.
    """
    # This lock keeps the options unchanged, but does not block other people's answers.
    ctx.tx.quick_polls.lock_shared(ctx.number("poll"))
    poll = find_poll(ctx)
    if poll.places:
        ctx.tx.quick_polls.lock_places(poll, ctx.member.id)
    old_answer = ctx.tx.quick_polls.get_answer(poll.id, ctx.member.id)
    try:
        refuse_closed_poll(ctx, poll)
        _refuse_old_wording(ctx, poll)
        _replace_answer(ctx, poll, old_answer, change(poll, old_answer))
    except Refusal as refusal:
        if not _is_pressed_in_chat(ctx):
            raise
        return _build_private_note(ctx, poll, refusal)
    return _confirm_answer(ctx, poll)


def _replace_answer(ctx: Context, poll: QuickPoll, old: tuple[int, ...], new: tuple[int, ...]) -> None:
    if new != old and not ctx.tx.quick_polls.set_answer(poll.id, ctx.member.id, new, poll.places):
        remedy = phrase("Your answer has not been changed.") if old else None
        raise Refusal("This option is full.", remedy=remedy)


@router.command(
    "answer",
    Action.BASICS,
    summary="Answer a poll",
    example="answer 3 1",
    params=(POLL_PARAM, OPTION_PARAM, WORDING_PARAM),
    title="Poll",
    effect=Effect.CASTS,
    hidden=True,
    submit="Answer",
    never_asks=True,
)
def answer(ctx: Context) -> Reply:
    return _store_answer(ctx, lambda poll, before: change_answer(poll, before, ctx.number("option"), ctx.now))


def _refuse_old_wording(ctx: Context, poll: QuickPoll) -> None:
    """Refuses a press on an outdated button. A page or a slow phone can still show a poll before its edit."""
    is_from_button = ctx.request.args.pressed
    # Only buttons carry the wording's number. In typed text it is a stray word.
    if not is_from_button and WORDING_PARAM.name in ctx.values:
        raise Refusal("“{word}” is not a valid option for this command.", word=ctx.text(WORDING_PARAM.name))
    is_option_button = is_from_button and OPTION_PARAM.name in ctx.values
    if is_option_button and ctx.number(WORDING_PARAM.name) != poll.rewordings:
        refusal = Refusal("This poll has been edited.", remedy="Read the poll again before you answer.")
        raise refusal.offer("View poll", "answers", str(poll.id), "own")


@router.command(
    "unanswer",
    Action.BASICS,
    summary="Withdraw your answer to a poll",
    example="unanswer 3",
    params=(POLL_PARAM, replace(OPTION_PARAM, optional=True, key=True), WORDING_PARAM),
    title="Poll",
    effect=Effect.REPEATS,
    hidden=True,
    submit="Withdraw",
    never_asks=True,
    is_part_of_ballot=True,
)
def unanswer(ctx: Context) -> Reply:
    """Removes one option from the sender's answer, or the whole answer."""
    if OPTION_PARAM.name not in ctx.values:
        return _store_answer(ctx, lambda _poll, _before: ())
    return _store_answer(ctx, lambda _poll, before: tuple(n for n in before if n != ctx.number("option")))


def _render_own_view(ctx: Context, poll: QuickPoll) -> Card:
    """Renders the poll with the sender's answer.

    An open anonymous poll has the button *Show my answer*. If the sender presses it and has not answered, the
    card says so.
    """
    card = render_poll(ctx.tx, poll, ctx.l10n, ctx.member.id)
    # A card's automatic refresh is not a press on that button.
    asks_for_answer = poll.anonymous and poll.is_open(ctx.now) and ctx.request.awaits_answer
    if asks_for_answer and not ctx.tx.quick_polls.get_answer(poll.id, ctx.member.id):
        return card.add_notes(ctx.l10n.text("You have not selected an option."))
    return card


@router.command(
    "answers",
    Action.BASICS,
    summary="See who answered a poll",
    example="answers 3",
    params=(
        replace(POLL_PARAM, options=_list_visible),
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
        answers_card = render_answers(ctx.tx, poll, ctx.member.zone, ctx.l10n)
        remind_buttons = build_remind_buttons(ctx.tx, poll, ctx.member, ctx.l10n)
        download_buttons = build_download_buttons(ctx.tx, poll, ctx.member, ctx.l10n)
        card = ctx.l10n.card(answers_card.title, *answers_card.body, *remind_buttons, *download_buttons)
    return Reply(card, quotes=Key.POLL.of(poll.id))


@router.command(
    "repoll",
    Action.BASICS,
    summary="Ask a poll’s question again",
    example="repoll 3",
    params=(POLL_PARAM,),
    title="Poll",
    hidden=True,
    submit="Ask again",
    never_asks=True,
)
def repoll(ctx: Context) -> Reply:
    original = find_poll(ctx)
    if original.dates:
        raise Refusal(
            "These dates have already been proposed in a poll.",
            remedy="Start a new poll with different dates.",
        )
    if original.group_id is not None:
        check_may_poll_group(ctx, ctx.tx.groups.get(original.group_id))
    conversation_id = get_conversation_id(ctx)
    # A second press shows the poll that the first press has created.
    for earlier in list_just_started_polls(ctx):
        if (
            earlier.id != original.id
            and earlier.conversation_id == conversation_id
            and earlier.is_duplicate_of(original)
        ):
            return show_posted_poll(ctx, earlier)
    duration = min(original.closes_at - original.opened_at, MAX_POLL_DURATION)
    poll = ctx.tx.quick_polls.add(
        ctx.member.id,
        original.question,
        [*original.options_by_number.values()],
        ctx.now + duration,
        conversation_id=conversation_id,
        settings=original.settings,
        group_id=original.group_id,
    )
    return post_poll(ctx, poll)
