"""The commands of the chair's desk, the page from which a meeting is run (RULES §3).

They save notes, decisions and action items, put a question to the room, and end the meeting. Their forms
carry the id of their agenda item, because the meeting may move on while somebody fills one in.

*Ask the room* opens a short vote, which those present answer on their phones. Its rules come from a “room
profile”, one of the community's types of vote.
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
from bot.meetings.cards.sessions import format_session_name
from bot.meetings.chairing import offer_cancelling_motions
from bot.meetings.commands import actions, decisions
from bot.meetings.hands import HAND_COUNT_PARAMS, adapt_decision_form, render_meeting_quorum
from bot.meetings.meeting_choice import ANY_MEETING_PARAM, require_named_meeting, require_planned
from bot.meetings.rescheduling import announce_changes, apply_session_changes
from bot.meetings.room_questions import RoomQuestion, preview_room_question
from bot.minutes.cards.item_names import name_item
from bot.minutes.item_notes import save_item_notes
from bot.requests import Reply
from bot.views import Form, Strong
from bot.votes.cards.drafts import render_secrecy_warning
from bot.votes.drafting import create_draft, plan_draft
from bot.votes.opening import open_vote
from bot.votes.question_params import OPTIONS_PARAM, QUESTION_PARAM
from bot.votes.rule_choice import SECRET_PARAM, find_room_profile, read_rule
from bot.votes.two_thirds import TWO_THIRDS_PARAM

router = Router()

ITEM_PARAM = replace(decisions.ITEM_PARAM, key=True)
NOTES_PARAM = replace(decisions.NOTE_PARAM, optional=True, limit=MAX_NOTES_LENGTH)
CORRECTION_PAUSE = timedelta(minutes=10)
"""After the meeting, a change of the notes counts as a correction if nobody has saved them for this long."""
SHORT_VOTE_MINUTES = (2, 5)
"""The voting periods that *Ask the room* offers in addition to the usual one."""


def _find_item(ctx: Context) -> Item:
    """Returns the item that the request names, or else the current one. Refuses if none has been started."""
    meeting = find_current_meeting(ctx.tx) or ctx.tx.meetings.current_or_last()
    item = decisions.find_named_or_current_item(ctx, ctx.text("item"), meeting)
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
    params=(ITEM_PARAM, NOTES_PARAM, replace(NOTES_PARAM, name="base", keyword="base", key=True)),
    form=_build_item_form,
    requires=_refuse_published,
)
def save_notes(ctx: Context) -> Reply:
    """Saves an edit of an item's notes, merged with what others have saved in the meantime.

    The argument “base” is the text from which the writer began.
    """
    item = _find_item(ctx)
    notes = ctx.tx.decisions.lock_notes(item)
    stored = join_notes(notes)
    text = merge_notes(stored, ctx.text("base"), ctx.text("text"))
    if text != stored:
        _store_notes(ctx, item, notes, check_text(text, MAX_NOTES_LENGTH) if text else "")
    return ctx.done("Notes saved")


def _store_notes(ctx: Context, item: Item, notes: Sequence[Entry], text: str) -> None:
    """Stores the notes.

    The page saves every few seconds, so only the first save and later corrections leave a trace.
    """
    is_over = not is_under_way(read_meeting(ctx.tx, item.meeting_id), ctx.now)
    has_paused = all(ctx.now - (entry.saved_at or entry.at) > CORRECTION_PAUSE for entry in notes)
    save_item_notes(ctx.tx, item, text, ctx.member.id, is_correction=is_over and has_paused)


def _build_decision_form(ctx: Context, values: Mapping[str, str]) -> Form:
    form = _build_item_form(ctx, values)
    if not ctx.text("item"):
        return form
    return adapt_decision_form(
        ctx, form, render_meeting_quorum(ctx, read_meeting(ctx.tx, _find_item(ctx).meeting_id))
    )


@router.command(
    "item-decision",
    Action.DECIDE,
    hidden=True,
    summary="Record a decision",
    example="item-decision 1 The next meeting is in Nairobi.",
    params=(ITEM_PARAM, decisions.PROPOSAL_PARAM, *HAND_COUNT_PARAMS),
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
    return ctx.done("Decision recorded", *offer_cancelling_motions(ctx, decision))


@router.command(
    "item-action",
    Action.DECIDE,
    hidden=True,
    summary="Assign action item",
    example="item-action 1 “Share the list of warehouses” “Ana Reyes” 2027-05-14",
    params=(ITEM_PARAM, *actions.ACTION_ITEM_PARAMS),
    submit="Assign",
    form=_build_item_form,
    requires=_find_item,
)
def assign_item_action(ctx: Context) -> Reply:
    item = _find_item(ctx)
    return actions.create_action(ctx, item.meeting_id, item)


def _list_voting_periods(ctx: Context) -> list[tuple[str, str]]:
    """Returns the options for how long a question stays open. The last one is the usual period."""
    profile = find_show_of_hands_profile(ctx.tx)
    if profile is None:
        return []
    usual_minutes = profile.window // timedelta(minutes=1)
    shorter_minutes = (
        n for n in SHORT_VOTE_MINUTES if profile.shortest <= timedelta(minutes=n) < profile.window
    )
    return [
        (f"in {n} min", ctx.l10n.words("{minutes} min", minutes=n)) for n in (*shorter_minutes, usual_minutes)
    ]


def _build_question_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form of *Ask the room*.

    It has inputs for options and secrecy only if a room profile allows them, and the box for two thirds only
    in a community of individuals.
    """
    periods = _list_voting_periods(ctx)
    profiles = list_room_profiles(ctx.tx)
    form = _build_item_form(ctx, {"closes": periods[-1][0] if periods else "", **values})
    is_offered = {
        "options": any(map(takes_options, profiles)),
        "secret": any(map(is_secret, profiles)),
        TWO_THIRDS_PARAM.name: ctx.tx.community.is_club,
    }
    inputs = (field for field in form.inputs if is_offered.get(field.name, True) or values.get(field.name))
    folded = (name for name in form.folded if is_offered.get(name, True))
    return replace(form, inputs=tuple(inputs), folded=tuple(folded))


def _require_room_can_vote(ctx: Context) -> None:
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
        replace(ITEM_PARAM, optional=True),
        replace(QUESTION_PARAM, hint="Participants answer on their phones."),
        OPTIONS_PARAM,
        SECRET_PARAM,
        Param(
            "closes",
            Takes.LINE,
            "Voting period",
            optional=True,
            keyword="closes",
            options=_list_voting_periods,
        ),
        TWO_THIRDS_PARAM,
    ),
    submit="Preview",
    form=_build_question_form,
    requires=_require_room_can_vote,
)
def ask_room(ctx: Context) -> Reply:
    """Shows whom a show of hands would ask, and opens it once the sender agrees."""
    item = _find_item(ctx)
    profiles = list_room_profiles(ctx.tx)
    plenary = ctx.tx.groups.plenary
    profile = find_room_profile(ctx, profiles)
    rule = read_rule(ctx, plenary, profile)
    plan_draft(ctx, plenary, profile, rule)  # refuses a bad deadline while the form is still open
    question = RoomQuestion(
        read_meeting(ctx.tx, item.meeting_id), profile, _build_question_values(ctx, item, rule)
    )
    preview = preview_room_question(ctx, question)
    if isinstance(preview, Reply):
        return preview
    ctx.confirm(preview.title, *preview.body, yes=preview.yes)
    draft = create_draft(ctx, plenary, profile, rule)
    ctx.tx.votes.set_agenda_item(draft.id, item.id)
    vote = open_vote(ctx.tx, replace(draft, item_id=item.id), ctx.seals, ctx.member.id)
    warning = render_secrecy_warning(vote, len(vote.rule.units), ctx.l10n)
    return ctx.done("The vote is open", *warning, ctx.button("Details", "vote", str(vote.id)))


def _build_question_values(ctx: Context, item: Item, rule: Rule) -> dict[str, str]:
    """Returns the question's values as its form would send them.

    They come from `rule`, because a typed command can have the options inside the question.
    """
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
    default_meeting = find_current_meeting(ctx.tx) or ctx.tx.meetings.current_or_next()
    meeting = require_named_meeting(ctx) if ctx.text("meeting") else require_planned(default_meeting)
    if meeting.adjourned_at is None:
        _require_under_way(ctx, meeting)
    return meeting


@router.command(
    "end-meeting",
    Action.DECIDE,
    hidden=True,
    summary="End meeting",
    example="end the meeting 1",
    params=(replace(ANY_MEETING_PARAM, key=True, optional=True),),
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
    """Ends the meeting and asks for confirmation. Without that, the changes are rolled back."""
    if ctx.now <= meeting.starts_at:
        raise Refusal("{meeting} has not started yet.", meeting=meeting)
    items = list_agenda_items(ctx.tx, meeting)
    _record_early_start(ctx, meeting)
    sessions = ctx.tx.sessions.of_meeting(meeting.id)
    _pin_agenda(ctx, items, [session.id for session in sessions if session.starts_at < ctx.now])
    later_sessions = [
        (number, session) for number, session in enumerate(sessions, 1) if session.starts_at >= ctx.now
    ]
    for session in sessions:
        if session.starts_at < ctx.now < session.ends_at:
            ctx.tx.sessions.change(session, replace(session.sitting, ends_at=ctx.now))
    with announce_changes(ctx, read_meeting(ctx.tx, meeting.id)):
        for _, session in later_sessions:
            ctx.tx.sessions.cancel(session)
    ctx.tx.meetings.adjourn(meeting.id)
    apply_session_changes(ctx, meeting)
    ctx.log("meeting-ended", Key.MEETING.of(meeting.id))
    names = (
        Strong(format_session_name(ctx.tx, session, number, ctx.l10n)) for number, session in later_sessions
    )
    ctx.confirm(
        ctx.l10n.words("End {meeting} now?", meeting=meeting),
        *(ctx.l10n.text("{name} will be cancelled.", name=name) for name in names),
        *render_open_votes(ctx.tx, meeting, ctx.l10n),
        ctx.l10n.text("You cannot undo this."),
        yes=ctx.l10n.words("End meeting"),
    )


def _record_early_start(ctx: Context, meeting: Meeting) -> None:
    """Moves the next session's start back if the meeting has already worked during that session's check-in.

    The session then counts as held, and is not cancelled.
    """
    sessions = ctx.tx.sessions.of_meeting(meeting.id)
    next_session = next((session for session in sessions if session.starts_at >= ctx.now), None)
    if next_session is None:
        return
    previous_end = max(session.ends_at for session in sessions if session.starts_at < ctx.now)
    work_times = [
        at
        for at in list_activity_times(ctx.tx, meeting)
        if next_session.is_open_for_check_in(at) and at > previous_end
    ]
    if work_times:
        starts_at = min(*work_times, ctx.now - timedelta(minutes=1))  # a session cannot be empty
        ctx.tx.sessions.change(next_session, replace(next_session.sitting, starts_at=starts_at))


def _pin_agenda(ctx: Context, items: Sequence[Item], held_session_ids: Sequence[int]) -> None:
    """Stores each item's position, session and length, so that its number and length stay as they are.

    The items of cancelled sessions go to the end of the last session that was held.
    """
    ctx.tx.agenda.set_order([item.id for item in items])
    for item in items:
        ctx.tx.agenda.change(
            item.id,
            session_id=item.session_id if item.session_id in held_session_ids else held_session_ids[-1],
        )
        ctx.tx.agenda.set_length(item.id, item.minutes)
