"""The commands of the chair's desk, the page from which a meeting is run (RULES §3).

They save notes, decisions and action items, and put a question to the room. Their forms carry the id of their
agenda item, because the meeting may move on while somebody fills one in.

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
from bot.domain.meetings.agenda import Item, is_under_way
from bot.domain.meetings.decisions import Entry, join_notes
from bot.domain.meetings.notes import MAX_NOTES_LENGTH, merge_notes
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.text_limits import check_text
from bot.domain.votes.drafts import is_secret, takes_options
from bot.domain.votes.rule import Rule
from bot.facts.hall import find_show_of_hands_profile, list_room_profiles
from bot.facts.meetings import find_current_meeting, read_meeting
from bot.meetings.chairing import offer_cancelling_motions
from bot.meetings.commands import actions, decisions
from bot.meetings.commands.meeting_end import require_under_way
from bot.meetings.hands import HAND_COUNT_PARAMS, adapt_decision_form, render_meeting_quorum
from bot.meetings.room_questions import RoomQuestion, preview_room_question
from bot.minutes.cards.item_names import name_item
from bot.minutes.item_notes import save_item_notes
from bot.requests import Reply
from bot.views import Form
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
    require_under_way(ctx, read_meeting(ctx.tx, item.meeting_id))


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
