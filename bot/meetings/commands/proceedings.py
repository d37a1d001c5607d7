"""The commands of the chair's desk (RULES §3).

They name their item, because the meeting may go on while somebody fills in a form.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import timedelta

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.registry import Router
from bot.domain.community import choose_name
from bot.domain.keys import Key
from bot.domain.meetings.agenda import Item, is_under_way
from bot.domain.meetings.decisions import Entry, join_notes
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.notes import MAX_NOTES_LENGTH, merge_notes
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.text_limits import check_text
from bot.domain.votes.drafts import is_secret, takes_options
from bot.domain.votes.rule import Rule
from bot.facts.agenda import list_agenda_items
from bot.facts.hall import find_show_of_hands_profile, list_room_profiles
from bot.facts.meetings import find_current_meeting, read_meeting
from bot.facts.proceedings import list_activity_times
from bot.meetings.cards.rescheduling import render_open_votes
from bot.meetings.cards.sessions import name_session
from bot.meetings.commands import actions, decisions
from bot.meetings.course import offer_cancelling
from bot.meetings.hands import HANDS, describe_room, fit_form
from bot.meetings.meeting_choice import ANY_MEETING, find_meeting, require_planned
from bot.meetings.rescheduling import announce_changes, follow_sessions
from bot.meetings.room_questions import RoomQuestion, preview_question
from bot.minutes.cards.item_names import name_item
from bot.minutes.item_notes import save_item_notes
from bot.requests import Reply
from bot.views import Form, Strong
from bot.votes.cards.drafts import render_secrecy_warning
from bot.votes.commands.motions import (
    OPTIONS_PARAM,
    QUESTION_PARAM,
    SECRET_PARAM,
    find_room_profile,
    read_rule,
)
from bot.votes.drafting import create_draft, plan_draft
from bot.votes.opening import open_vote
from bot.votes.two_thirds import TWO_THIRDS_PARAM

router = Router()

ITEM = replace(decisions.ITEM, key=True)
NOTES = replace(decisions.NOTE, optional=True, limit=MAX_NOTES_LENGTH)
PAUSE = timedelta(minutes=10)
"""After the meeting, a change of the notes is a correction if nobody has typed for so long."""
MINUTES_TO_VOTE = (2, 5)


def _find_item(ctx: Context) -> Item:
    meeting = find_current_meeting(ctx.tx) or ctx.tx.meetings.current_or_last()
    item = decisions.find_item_meant(ctx, ctx.text("item"), meeting)
    if item is None:
        raise Refusal("No agenda item has been started yet.").offer("Agenda", "agenda")
    ctx.pinned_values["item"] = str(item.id)
    return item


def _build_item_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not ctx.text("item"):
        return build_form(ctx, ctx.command, values)
    item = _find_item(ctx)
    intro = (ctx.l10n.paragraph(name_item(ctx.tx, item, ctx.l10n)),)
    return build_form(ctx, ctx.command, {**values, "item": str(item.id)}, intro)


def _refuse_published(ctx: Context) -> None:
    minutes = ctx.tx.minutes.get(_find_item(ctx).meeting_id)
    if minutes and minutes.number is not None:
        raise Refusal("The minutes have been published, so the notes can no longer be edited.")


@router.command(
    "save-notes",
    Action.DECIDE,
    effect=Effect.REPEATS,
    hidden=True,
    summary="Save notes",
    example="save-notes 1 Costs differ.",
    params=(ITEM, NOTES, replace(NOTES, name="base", keyword="base", key=True)),
    form=_build_item_form,
    requires=_refuse_published,
)
def save_notes(ctx: Context) -> Reply:
    """Saves a change of an item's notes. `base` is the text from which the writer began."""
    item = _find_item(ctx)
    notes = ctx.tx.decisions.lock_notes(item)
    stored = join_notes(notes)
    text = merge_notes(stored, ctx.text("base"), ctx.text("text"))
    if text != stored:
        _store_notes(ctx, item, notes, check_text(text, MAX_NOTES_LENGTH) if text else "")
    return ctx.done("Notes saved")


def _store_notes(ctx: Context, item: Item, notes: Sequence[Entry], text: str) -> None:
    """A page saves every few seconds, so only the first save and later corrections leave a trace."""
    is_over = not is_under_way(read_meeting(ctx.tx, item.meeting_id), ctx.now)
    has_paused = all(ctx.now - (entry.saved_at or entry.at) > PAUSE for entry in notes)
    save_item_notes(ctx.tx, item, text, ctx.member.id, is_correction=is_over and has_paused)


def _build_decision_form(ctx: Context, values: Mapping[str, str]) -> Form:
    form = _build_item_form(ctx, values)
    if not ctx.text("item"):
        return form
    return fit_form(ctx, form, describe_room(ctx, read_meeting(ctx.tx, _find_item(ctx).meeting_id)))


@router.command(
    "item-decision",
    Action.DECIDE,
    hidden=True,
    summary="Record a decision",
    example="item-decision 1 The next meeting is in Nairobi.",
    params=(ITEM, decisions.PROPOSAL, *HANDS),
    submit="Record decision",
    form=_build_decision_form,
    requires=_find_item,
)
def record_item_decision(ctx: Context) -> Reply:
    item = _find_item(ctx)
    decision = decisions.record_decision(ctx, read_meeting(ctx.tx, item.meeting_id), item)
    if ctx.in_chat:
        return decisions.show_entry(ctx, decision)
    # The page shows its text and its outcome.
    return ctx.done("Decision recorded", *offer_cancelling(ctx, decision))


@router.command(
    "item-action",
    Action.DECIDE,
    hidden=True,
    summary="Assign action item",
    example="item-action 1 “Share the list of warehouses” “Ana Reyes” 2027-05-14",
    params=(ITEM, *actions.PARAMS),
    submit="Assign",
    form=_build_item_form,
    requires=_find_item,
)
def give_item_action(ctx: Context) -> Reply:
    item = _find_item(ctx)
    return actions.give_action(ctx, item.meeting_id, item)


def _list_lengths(ctx: Context) -> list[tuple[str, str]]:
    profile = find_show_of_hands_profile(ctx.tx)
    if profile is None:
        return []
    usual = profile.window // timedelta(minutes=1)
    shorter = (n for n in MINUTES_TO_VOTE if profile.shortest <= timedelta(minutes=n) < profile.window)
    return [(f"in {n} min", ctx.l10n.words("{minutes} min", minutes=n)) for n in (*shorter, usual)]


def _build_question_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """It has options and secrecy only if the rules of the room do."""
    lengths = _list_lengths(ctx)
    profiles = list_room_profiles(ctx.tx)
    form = _build_item_form(ctx, {"closes": lengths[-1][0] if lengths else "", **values})
    has = {
        "options": any(map(takes_options, profiles)),
        "secret": any(map(is_secret, profiles)),
        TWO_THIRDS_PARAM.name: ctx.tx.community.is_club,
    }
    inputs = (field for field in form.inputs if has.get(field.name, True) or values.get(field.name))
    folded = (name for name in form.folded if has.get(name, True))
    return replace(form, inputs=tuple(inputs), folded=tuple(folded))


def _require_room(ctx: Context) -> None:
    item = _find_item(ctx)
    if not list_room_profiles(ctx.tx):
        raise Refusal("This feature is not available in this community.")
    _require_under_way(ctx, read_meeting(ctx.tx, item.meeting_id))


@router.command(
    "ask-room",
    Action.OPEN_PLENARY_VOTE,
    hidden=True,
    never_asks=True,
    summary="Ask the room",
    example="ask the room 1 “Shall we take a break?”",
    params=(
        replace(ITEM, optional=True),
        replace(QUESTION_PARAM, hint="Participants answer on their phones."),
        OPTIONS_PARAM,
        SECRET_PARAM,
        Param("closes", Takes.LINE, "Voting period", optional=True, keyword="closes", options=_list_lengths),
        TWO_THIRDS_PARAM,
    ),
    submit="Preview",
    form=_build_question_form,
    requires=_require_room,
)
def ask_room(ctx: Context) -> Reply:
    """Shows whom a show of hands would ask, and opens it once the sender agrees."""
    item = _find_item(ctx)
    possible = list_room_profiles(ctx.tx)
    plenary = ctx.tx.groups.plenary
    profile = find_room_profile(ctx, possible)
    rule = read_rule(ctx, plenary, profile)
    plan_draft(ctx, plenary, profile, rule)  # refuses a wrong close while the form is still open
    question = RoomQuestion(read_meeting(ctx.tx, item.meeting_id), profile, _list_values(ctx, item, rule))
    preview = preview_question(ctx, question)
    if isinstance(preview, Reply):
        return preview
    ctx.confirm(preview.title, *preview.body, yes=preview.yes)
    draft = create_draft(ctx, plenary, profile, rule)
    ctx.tx.votes.set_agenda_item(draft.id, item.id)
    vote = open_vote(ctx.tx, replace(draft, item_id=item.id), ctx.seals, ctx.member.id)
    warning = render_secrecy_warning(vote, len(vote.rule.units), ctx.l10n)
    return ctx.done("The vote is open", *warning, ctx.button("Details", "vote", str(vote.id)))


def _list_values(ctx: Context, item: Item, rule: Rule) -> dict[str, str]:
    """The question as its form would send it. A typed line can have the options within the question."""
    options = rule.options if takes_options(rule) else ()
    return {
        "item": str(item.id),
        "question": choose_name(rule.question, ctx.language),
        "options": "\n".join(choose_name(option.names, ctx.language) for option in options),
        "secret": "secret" if ctx.text("secret") else "",
        "closes": ctx.text("closes"),
        TWO_THIRDS_PARAM.name: ctx.text(TWO_THIRDS_PARAM.name),
    }


def _require_under_way(ctx: Context, meeting: Meeting) -> None:
    if not is_under_way(meeting, ctx.now):
        raise Refusal("{meeting} is not in progress.", meeting=meeting)


def _find_meeting_to_end(ctx: Context) -> Meeting:
    at_hand = find_current_meeting(ctx.tx) or ctx.tx.meetings.current_or_next()
    meeting = find_meeting(ctx) if ctx.text("meeting") else require_planned(at_hand)
    if meeting.adjourned_at is None:
        _require_under_way(ctx, meeting)
    return meeting


@router.command(
    "end-meeting",
    Action.DECIDE,
    hidden=True,
    summary="End meeting",
    example="end the meeting 1",
    params=(replace(ANY_MEETING, key=True, optional=True),),
    requires=_find_meeting_to_end,
)
def end_meeting(ctx: Context) -> Reply:
    """Ends the running session now, and cancels the later ones."""
    meeting = _find_meeting_to_end(ctx)
    ctx.pinned_values["meeting"] = str(meeting.id)
    if meeting.adjourned_at is None:
        _adjourn(ctx, meeting)
    return ctx.done("The meeting has ended")


def _adjourn(ctx: Context, meeting: Meeting) -> None:
    if ctx.now <= meeting.starts_at:
        raise Refusal("{meeting} has not started yet.", meeting=meeting)
    items = list_agenda_items(ctx.tx, meeting)
    _note_early_start(ctx, meeting)
    sessions = ctx.tx.sessions.of_meeting(meeting.id)
    _fix_order(ctx, items, [session.id for session in sessions if session.starts_at < ctx.now])
    later = [(number, session) for number, session in enumerate(sessions, 1) if session.starts_at >= ctx.now]
    for session in sessions:
        if session.starts_at < ctx.now < session.ends_at:
            ctx.tx.sessions.change(session, replace(session.sitting, ends_at=ctx.now))
    with announce_changes(ctx, read_meeting(ctx.tx, meeting.id)):
        for _, session in later:
            ctx.tx.sessions.cancel(session)
    ctx.tx.meetings.adjourn(meeting.id)
    follow_sessions(ctx, meeting)
    ctx.log("meeting-ended", Key.MEETING.of(meeting.id))
    names = (Strong(name_session(ctx.tx, session, number, ctx.l10n)) for number, session in later)
    ctx.confirm(
        ctx.l10n.words("End {meeting} now?", meeting=meeting),
        *(ctx.l10n.text("{name} will be cancelled.", name=name) for name in names),
        *render_open_votes(ctx.tx, meeting, ctx.l10n),
        ctx.l10n.text("You cannot undo this."),
        yes=ctx.l10n.words("End meeting"),
    )


def _note_early_start(ctx: Context, meeting: Meeting) -> None:
    """A session in whose check-in the room has already worked counts as held, from then on."""
    sessions = ctx.tx.sessions.of_meeting(meeting.id)
    coming = next((session for session in sessions if session.starts_at >= ctx.now), None)
    if coming is None:
        return
    free_from = max(session.ends_at for session in sessions if session.starts_at < ctx.now)
    times = [
        at
        for at in list_activity_times(ctx.tx, meeting)
        if coming.is_open_for_check_in(at) and at > free_from
    ]
    if times:
        starts_at = min(*times, ctx.now - timedelta(minutes=1))  # a session cannot be empty
        ctx.tx.sessions.change(coming, replace(coming.sitting, starts_at=starts_at))


def _fix_order(ctx: Context, items: Sequence[Item], held: Sequence[int]) -> None:
    """Keeps each item's number and length. Those of cancelled sessions end the last one that was `held`."""
    ctx.tx.agenda.set_order([item.id for item in items])
    for item in items:
        ctx.tx.agenda.change(item.id, session_id=item.session_id if item.session_id in held else held[-1])
        ctx.tx.agenda.set_length(item.id, item.minutes)
