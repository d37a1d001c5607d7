"""The command with which the author of a poll (its `asker_id`) edits it.

The question and options can be reworded only until somebody else answers or adds an option. Once the poll has
been emailed, the existing options cannot be reworded either. The author can still add options, remove those
that other people have added, and change the deadline and the number of places.

Three names are alike:

- `list_additions` returns the options that other people have added.
- The parameter `additions` is the setting that allows them to do so, `poll.allows_additions`.
- The parameter `added` has the options that the author adds in this edit.

Options are numbered from 1. A removed option leaves a placeholder in `poll.options`, so the others keep their
numbers. `poll.options_by_number` leaves the placeholders out.
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.registry import Router
from bot.domain.instants import format_local_time
from bot.domain.item_lists import split_items
from bot.domain.keys import Key
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, blame_parameter, phrase
from bot.domain.spelling import read_number
from bot.domain.votes.quick_polls import QuickPoll, check_options, count_answers, remove_options
from bot.requests import Reply
from bot.views import Element, Form, Strong, Style
from bot.votes.cards import quick_polls as cards
from bot.votes.cards.poll_options import name_added_option, name_options
from bot.votes.commands.poll_additions import add_typed_options
from bot.votes.commands.poll_corrections import POLL_EDITED_EVENT, offer_correction
from bot.votes.commands.poll_lookup import (
    POLL_PARAM,
    build_poll_menu_entry,
    find_editable_poll,
    list_latest_polls,
)
from bot.votes.commands.quick_polls import read_poll_deadline
from bot.votes.date_options import convert_to_iso_times
from bot.votes.poll_notices import read_poll_email_times
from bot.votes.poll_posting import schedule_poll_close
from bot.votes.poll_settings import ADDITIONS_PARAM, PLACES_PARAM, read_places
from bot.votes.question_params import DEADLINE_PARAM, OPTIONS_PARAM, QUESTION_PARAM, read_question

router = Router()


def _list_editable(ctx: Context) -> list[tuple[str, str]]:
    own_polls = (poll for poll in list_latest_polls(ctx) if poll.asker_id == ctx.member.id)
    return [build_poll_menu_entry(poll) for poll in own_polls if poll.is_open(ctx.now)]


def _list_additions(ctx: Context) -> list[tuple[str, str]]:
    """Returns the options that other people have added, as (number, label) pairs for the form."""
    if "poll" not in ctx.values:
        return []
    poll = find_editable_poll(ctx)
    names = name_options(poll, ctx.l10n, ctx.member.zone)
    return [
        (str(number), name_added_option(ctx.tx, names[number], member_id, ctx.l10n))
        for number, member_id in ctx.tx.quick_polls.list_additions(poll.id).items()
    ]


EDITABLE_POLL_PARAM = replace(POLL_PARAM, options=_list_editable, key=True)
"""As a `key`, the poll is chosen first, and the form then carries it as a hidden field."""
ADDED_OPTIONS_PARAM = Param("added", Takes.LINES, "More options", optional=True, hint="One per line.")
REMOVALS_PARAM = Param(
    "removals",
    Takes.WORD,
    "Remove options",
    optional=True,
    hint="The answers for these options will be deleted.",
    options=_list_additions,
    allows_several=True,
)
NEW_DEADLINE_PARAM = replace(DEADLINE_PARAM, hint="")


def _find_rewording_obstacle(ctx: Context, poll: QuickPoll) -> Refusal | None:
    """Returns the reason why the question and the options cannot be reworded, or None if they can."""
    remedy = phrase("You can add options, or delete the poll and create a new one.")
    other_voter_ids = ctx.tx.quick_polls.answers(poll.id).keys() - {poll.asker_id}
    if other_voter_ids:
        return Refusal(
            "Other people have already answered, so you can no longer reword the poll.", remedy=remedy
        )
    if ctx.tx.quick_polls.list_additions(poll.id):
        return Refusal(
            "Other people have added options, so you can no longer reword the poll.", remedy=remedy
        )
    return None


def _was_emailed(ctx: Context, poll: QuickPoll) -> bool:
    """Whether anybody has received the poll by email.

    This freezes the options, because the links in an email refer to them by number and cannot be changed.
    """
    return bool(read_poll_email_times(ctx.tx, poll.id))


def _format_options(ctx: Context, poll: QuickPoll) -> tuple[str, ...]:
    """Returns the options as the author would type them, with dates in the author's time zone."""
    dates = {number: format_local_time(at, ctx.member.zone) for number, at in poll.times_by_number.items()}
    return tuple(dates.get(number, option) for number, option in poll.options_by_number.items())


def _read_saved(ctx: Context) -> StoredValues:
    poll = find_editable_poll(ctx)
    options = "\n".join(_format_options(ctx, poll))
    closes = format_local_time(poll.closes_at, ctx.member.zone)
    additions = ADDITIONS_PARAM.keyword if poll.allows_additions else ""
    places = str(poll.places or "")
    return StoredValues(
        {
            "question": poll.question,
            "options": options,
            "closes": closes,
            "additions": additions,
            "places": places,
        }
    )


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form, with inputs only for the parts of the poll that can still be changed."""
    if "poll" not in ctx.values:
        return build_form(ctx, ctx.command, values)
    poll = find_editable_poll(ctx)
    question_param = replace(QUESTION_PARAM, hint="")
    option_list = cards.render_options(poll, ctx.l10n)
    intro: tuple[Element, ...]
    if refusal := _find_rewording_obstacle(ctx, poll):
        explanation = ctx.l10n.paragraph(*ctx.l10n.phrase(refusal.phrase), style=Style.MUTED)
        inputs = [ADDED_OPTIONS_PARAM, REMOVALS_PARAM] if _list_additions(ctx) else [ADDED_OPTIONS_PARAM]
        intro = (ctx.l10n.paragraph(Strong(poll.question)), option_list, explanation)
    elif _was_emailed(ctx, poll):
        explanation = ctx.muted(
            "These options have already been sent by email, so you can only add new ones."
        )
        inputs = [question_param, ADDED_OPTIONS_PARAM]
        intro = (option_list, explanation)
    else:
        inputs = [question_param, replace(OPTIONS_PARAM, optional=False, hint=ADDED_OPTIONS_PARAM.hint)]
        intro = ()
    additions_param = replace(ADDITIONS_PARAM, is_rare=False)  # the form would collapse a rare input
    params = (EDITABLE_POLL_PARAM, *inputs, NEW_DEADLINE_PARAM, PLACES_PARAM, additions_param)
    return build_form(ctx, replace(ctx.command, params=params), values, intro)


@router.command(
    "editpoll",
    Action.BASICS,
    summary="Edit one of your polls",
    example="editpoll 3 closes in 5d",
    params=(
        EDITABLE_POLL_PARAM,
        replace(QUESTION_PARAM, optional=True),
        OPTIONS_PARAM,
        ADDED_OPTIONS_PARAM,
        REMOVALS_PARAM,
        NEW_DEADLINE_PARAM,
        PLACES_PARAM,
        ADDITIONS_PARAM,
    ),
    title="Edit poll",
    hidden=True,
    submit="Save poll",
    stored=_read_saved,
    form=_build_form,
    never_asks=True,
    requires=find_editable_poll,
)
def edit_poll(ctx: Context) -> Reply:
    old_poll = find_editable_poll(ctx)
    has_only_number = ctx.values.keys() == {"poll"}
    if has_only_number:
        return Reply(open_form(ctx, ctx.raw_values))
    poll = _reword(ctx, old_poll)
    poll = _remove_options(ctx, poll)
    poll = _add_options(ctx, poll)
    poll = _change_settings(ctx, poll)
    poll = _change_places(ctx, poll)
    has_lost_answer = _move_own_answer(ctx, old_poll, poll)
    ctx.tx.quick_polls.change(poll)
    schedule_poll_close(ctx.tx, poll)
    ctx.log(POLL_EDITED_EVENT, Key.POLL.of(poll.id))

    body = [
        ctx.l10n.paragraph(Strong(poll.question)),
        cards.render_options(poll, ctx.l10n),
        ctx.muted("Voting closes {at}.", at=poll.closes_at),
    ]
    if poll.places:
        body.append(ctx.muted("Places per option: {places}", places=poll.places))
    if has_lost_answer:
        body.append(ctx.l10n.text("An option that you chose has changed. You will need to answer again."))
    # Plenary asks this only if the command was guessed, and then rolls back the changes above.
    ctx.propose(ctx.l10n.words("Save changes to this poll?"), *body, yes=ctx.l10n.words("Save poll"))
    # People who got the poll by email need a correction if more than these two settings has changed.
    needs_correction = (
        replace(poll, allows_additions=old_poll.allows_additions, places=old_poll.places) != old_poll
    )
    correction_offer = offer_correction(ctx, poll) if needs_correction else ()
    # With `quotes`, this reply is edited when the poll's text changes.
    return ctx.show(ctx.l10n.words("Poll updated"), *body, *correction_offer, quotes=Key.POLL.of(poll.id))


def _reword(ctx: Context, old_poll: QuickPoll) -> QuickPoll:
    """Returns the poll with the request's question and options. Refuses if it is too late to change them."""
    question, options = read_question(ctx)
    poll = replace(old_poll, question=question or old_poll.question)
    poll = _replace_options(ctx, poll, options)
    _refuse_late_rewording(ctx, old_poll, poll)
    # Each button carries the count of `rewordings`, so increasing it invalidates the buttons that show the
    # old wording. The links in an email cannot be replaced, so the count stays the same once the poll has
    # been emailed.
    if _is_reworded(old_poll, poll) and not _was_emailed(ctx, old_poll):
        return replace(poll, rewordings=old_poll.rewordings + 1)
    return poll


def _change_settings(ctx: Context, poll: QuickPoll) -> QuickPoll:
    """Returns the poll with the request's deadline, and with its choice of who may add options."""
    is_from_form = bool(ctx.request.args.fields)
    if ctx.text("additions") or is_from_form:  # only a form can switch it off
        poll = replace(poll, allows_additions=bool(ctx.text("additions")))
    current_deadline = format_local_time(poll.closes_at, ctx.member.zone)
    if ctx.text("closes") not in ("", current_deadline):
        poll = replace(poll, closes_at=read_poll_deadline(ctx, options=()))
    return poll


@blame_parameter("places")
def _change_places(ctx: Context, poll: QuickPoll) -> QuickPoll:
    """Returns the poll with the request's number of places. Only a form can remove the limit."""
    places = read_places(ctx)
    if places is None:
        return replace(poll, places=None) if ctx.request.args.fields else poll
    counts = count_answers(poll, ctx.tx.quick_polls.answers(poll.id).values())
    taken = max(counts[number - 1] for number in poll.options_by_number)
    if places < taken:
        raise Refusal(
            "{taken} people have already chosen one of the options.",
            taken=taken,
            remedy=phrase("Enter {taken} or more.", taken=taken),
        )
    return replace(poll, places=places)


@blame_parameter("options")
def _replace_options(ctx: Context, poll: QuickPoll, options: tuple[str, ...]) -> QuickPoll:
    if not options or ctx.text("options") == "\n".join(_format_options(ctx, poll)):
        return poll
    # This is empty unless the options are dates with a time of day.
    dates = convert_to_iso_times(ctx, options)
    return replace(poll, options=check_options(dates or options), dates=bool(dates))


@blame_parameter("removals")
def _remove_options(ctx: Context, poll: QuickPoll) -> QuickPoll:
    numbers = {read_number(word) for word in ctx.text("removals").split(",") if word}
    removable = ctx.tx.quick_polls.list_additions(poll.id)
    existing_numbers = numbers & poll.options_by_number.keys()
    if any(number not in removable for number in existing_numbers):
        raise Refusal("You can only remove options that other people have added.")
    return remove_options(poll, numbers)


@blame_parameter("added")
def _add_options(ctx: Context, poll: QuickPoll) -> QuickPoll:
    new_options = split_items(ctx.text("added"))
    if not new_options:
        return poll
    extended_poll = add_typed_options(ctx, poll, new_options)
    if extended_poll == poll:
        raise Refusal("The poll already has these options.")
    return extended_poll


def _keeps_options(old_poll: QuickPoll, poll: QuickPoll) -> bool:
    """Whether all the old options are unchanged and in the same order. New ones may follow them."""
    return poll.options[: len(old_poll.options)] == old_poll.options


def _is_reworded(old_poll: QuickPoll, poll: QuickPoll) -> bool:
    return poll.question != old_poll.question or not _keeps_options(old_poll, poll)


@blame_parameter("options")
def _refuse_late_rewording(ctx: Context, old_poll: QuickPoll, poll: QuickPoll) -> None:
    if _is_reworded(old_poll, poll) and (refusal := _find_rewording_obstacle(ctx, old_poll)):
        raise refusal
    if not _keeps_options(old_poll, poll) and _was_emailed(ctx, old_poll):
        raise Refusal("These options have already been sent by email, so you can only add new ones.")


def _move_own_answer(ctx: Context, old_poll: QuickPoll, poll: QuickPoll) -> bool:
    """Renumbers the author's own answer, so that it still refers to options with the same text.

    Returns whether a chosen option is gone.
    """
    answer = ctx.tx.quick_polls.get_answer(poll.id, ctx.member.id)
    chosen_texts = {old_poll.options[number - 1] for number in answer}
    new_answer = tuple(number for number, option in poll.options_by_number.items() if option in chosen_texts)
    if new_answer != answer:
        ctx.tx.quick_polls.set_answer(poll.id, ctx.member.id, new_answer)
    return len(new_answer) < len(answer)
