"""Creates the draft of a vote, and shows its mover the preview."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from bot.commands.context import DUPLICATE_WINDOW, Context
from bot.domain.expecting import expect
from bot.domain.groups.groups import Group
from bot.domain.instants import parse_instant, to_local
from bot.domain.keys import Key
from bot.domain.meetings.meetings import Meeting, Phase
from bot.domain.meetings.routine import Routine
from bot.domain.policy import Action, Actor
from bot.domain.profiles import Body, Profile
from bot.domain.refusal import blame_parameter
from bot.domain.votes.history import StepKind
from bot.domain.votes.rule import Rule
from bot.domain.votes.votes import Vote, VoteState, is_open_long_enough
from bot.facts.agenda import add_automatic_items, was_on_agenda
from bot.facts.channel_people import find_channel_with_people_to_add
from bot.facts.hall import find_voting_meeting
from bot.facts.questions import NEVER_MIND_BUTTON
from bot.facts.routine import is_step_automatic
from bot.facts.versions import find_newer_version, is_expected_to_open
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.requests import Reply
from bot.views import Asks, Button, Element, Style, Text
from bot.votes.cards import drafts
from bot.votes.cards.channel_people import ADD_PEOPLE, render_undecided
from bot.votes.cards.questions import is_for_whole_club, name_question
from bot.votes.cards.version_choice import build_choice_buttons, may_choose
from bot.votes.cards.version_files import warn_of_public_file
from bot.votes.early_deadlines import build_too_soon_refusal
from bot.votes.endorsements import add_endorsement
from bot.votes.lookup import can_be_handed_in, is_private, may_change, may_open
from bot.votes.missing_file import warn_of_missing_file
from bot.votes.opening import build_roll, find_opening_obstacle, list_units_without_voter
from bot.votes.reach import render_draft_reach
from bot.votes.switching import find_switch_obstacle


@dataclass(frozen=True, slots=True)
class DraftPlan:
    rule: Rule
    closes_at: datetime
    opens_at: datetime | None
    meeting_id: int | None
    chose_close: bool


def plan_draft(ctx: Context, group: Group, profile: Profile, rule: Rule) -> DraftPlan:
    meeting = find_voting_meeting(ctx.tx, profile) if profile.body is Body.PLENARY else None
    opens_at = meeting.starts_at if meeting and profile.from_meeting else None
    chosen_close = _read_close(ctx, group, profile, rule, opens_at, meeting)
    closes_at = chosen_close or (opens_at or ctx.now) + profile.window
    return DraftPlan(
        add_endorsement(ctx, profile, rule, closes_at),
        closes_at,
        opens_at,
        meeting.id if meeting else None,
        chose_close=chosen_close is not None,
    )


def create_draft(
    ctx: Context, group: Group, profile: Profile, rule: Rule, mover_id: int | None = None
) -> Vote:
    """Creates a draft of the reader, or for another mover. A second press finds the draft of the first."""
    plan = plan_draft(ctx, group, profile, rule)
    for draft in ctx.tx.votes.drafts_of(mover_id or ctx.member.id):
        if (draft.group_id, draft.rule) == (group.id, plan.rule) and abs(
            plan.closes_at - draft.closes_at
        ) < DUPLICATE_WINDOW:
            return draft
    vote = ctx.tx.votes.add_draft(
        group.id,
        mover_id or ctx.member.id,
        plan.rule,
        plan.closes_at,
        plan.opens_at,
        plan.meeting_id,
        chose_close=plan.chose_close,
    )
    ctx.tx.vote_history.add_step(vote.id, StepKind.DRAFTED, ctx.member.id)
    if plan.meeting_id is not None:
        add_automatic_items(ctx.tx, plan.meeting_id)
    ctx.log("motion-drafted", Key.VOTE.of(vote.id), group=group.slug, profile=profile.slug)
    return vote


@blame_parameter("closes")
def _read_close(
    ctx: Context,
    group: Group,
    profile: Profile,
    rule: Rule,
    opens_at: datetime | None,
    meeting: Meeting | None,
) -> datetime | None:
    """The close that the mover typed, or the one set for the meeting. None means that the rules decide."""
    words = ctx.text("closes")
    if not words:
        window = ctx.tx.phases.of_meeting(meeting.id).get(Phase.VOTING) if meeting and opens_at else None
        if window and opens_at and is_open_long_enough(profile, opens_at, window):
            return window
        return None
    closes_at = parse_instant(words, ctx.now, ctx.member.zone)
    opening = opens_at or ctx.now
    if closes_at - opening < profile.shortest <= _read_clock(closes_at, ctx) - _read_clock(opening, ctx):
        return opening + profile.shortest  # clocks go forward in between: “2 days” are 47 hours
    if closes_at - opening < profile.shortest:
        raise build_too_soon_refusal(ctx, group, profile, rule, opening, closes_at)
    return closes_at


def _read_clock(at: datetime, ctx: Context) -> datetime:
    return to_local(at, ctx.member.zone)


def preview_draft(
    ctx: Context,
    vote: Vote,
    profile: Profile,
    instead: Sequence[Button] = (),
    *,
    prefers_other: bool = False,
    news: Sequence[Text] = (),
) -> Reply:
    """The draft as a proposal, which a typed “yes” opens. `instead` are other ways to ask its question."""
    units = build_roll(ctx.tx, vote, profile)
    without = list_units_without_voter(ctx.tx, vote, units)
    number = str(vote.id)
    opening = offer_opening(ctx, vote)
    buttons = [opening] if isinstance(opening, Button) else []
    buttons = [*instead, *buttons] if prefers_other else [*buttons, *instead]
    buttons = [*_add_hand_in(ctx, vote, buttons), *_offer_newer_version(ctx, vote)]
    if ctx.tx.vote_history.find_original_id(vote.id) is None:
        buttons.append(ctx.button("Edit", "redraft", number, form=True))
    missing, add = _offer_missing_people(ctx, vote)
    if add:
        buttons = _put_first(add, buttons)
    is_short = add is not None and ctx.is_brief
    if not is_short:
        buttons.append(ctx.button("Save draft", "drafts"))
        buttons.append(ctx.button("Add background", "background", "vote", number, form=True))
    why_not = opening or drafts.render_who_opens(ctx.tx, vote, ctx.l10n)
    who = () if isinstance(why_not, Button) else (why_not,)
    notes = (render_draft_reach(ctx, vote, units, is_short=is_short), *_render_file_notes(ctx, vote))
    discard = ctx.button("Discard", "discard", number, style=Style.MUTED)
    about = (ctx.tx, vote, units, without, ctx.l10n, ctx.url)
    if not ctx.is_brief:
        title = name_draft(ctx.tx, vote, ctx.l10n)
        card = ctx.l10n.card(
            title, *news, *drafts.render_draft(*about), *notes, missing, *who, *buttons, discard
        )
    else:
        details = ctx.button("Details", "drafts", number, "everything", style=Style.MUTED)
        title = name_question(vote.rule, ctx.l10n)
        plan = drafts.render_plan(*about, is_short=is_short)
        card = ctx.l10n.card(title, *news, *plan, *notes, missing, *who, *buttons, details, discard)
    return Reply(replace(card, asks=Asks(no=NEVER_MIND_BUTTON), is_step=True))


def _render_file_notes(ctx: Context, vote: Vote) -> list[Element]:
    is_public = ctx.has_public_board
    notes: list[Element] = [*warn_of_public_file(ctx.tx, vote, ctx.l10n)] if is_public else []
    if ctx.stores_files:
        notes += warn_of_missing_file(ctx.tx, ctx.actor, vote, ctx.l10n, has_public_board=is_public)
    return notes


def _add_hand_in(ctx: Context, vote: Vote, buttons: list[Button]) -> list[Button]:
    if not may_hand_in(ctx, vote):
        return buttons
    hand_in = ctx.button("Add vote to agenda", "hand in", str(vote.id))
    return _put_first(hand_in, buttons) if _is_prepared_ahead(ctx, vote) else [*buttons, hand_in]


def _offer_newer_version(ctx: Context, vote: Vote) -> list[Button]:
    if not (find_newer_version(ctx.tx, vote) and is_expected_to_open(ctx.tx, vote)):
        return []
    if not may_choose(ctx.tx, ctx.actor, vote) or find_switch_obstacle(ctx.tx, ctx.actor, vote):
        return []
    switch, _ = build_choice_buttons(ctx.tx, vote, ctx.l10n)
    return [replace(switch, style=Style.NORMAL)]


def _put_first(first: Button, others: Sequence[Button]) -> list[Button]:
    return [replace(first, style=Style.PRIMARY), *(replace(button, style=Style.NORMAL) for button in others)]


def _offer_missing_people(ctx: Context, vote: Vote) -> tuple[Text | None, Button | None]:
    """The line about people in the club's channel who could not vote, and the secretary's button."""
    found = find_channel_with_people_to_add(ctx.tx) if is_for_whole_club(ctx.tx, vote) else None
    if found is None:
        return None, None
    channel, count = found
    if not ctx.is_allowed(Action.ADMINISTER):
        unnamed = replace(channel, name="")  # it may be private
        return render_undecided(unnamed, count, ctx.l10n), None
    add = ctx.button("Add these people first", ADD_PEOPLE, str(channel.id), str(vote.id), form=True)
    return render_undecided(channel, count, ctx.l10n), add


def offer_opening(ctx: Context, vote: Vote) -> Button | Text | None:
    """For those who may open a draft: the button, or the reason why it cannot open."""
    if vote.state is not VoteState.DRAFT or not may_open(ctx.actor, vote):
        return None
    if obstacle := find_opening_obstacle(ctx.tx, vote):
        return ctx.l10n.explain(obstacle)
    if vote.opens_at and vote.opens_at > ctx.now and is_step_automatic(ctx.tx, Routine.OPEN, vote.id):
        return drafts.render_who_opens(ctx.tx, vote, ctx.l10n)
    return ctx.button("Open voting", "open", str(vote.id), style=Style.PRIMARY)


def may_hand_in(ctx: Context, vote: Vote) -> bool:
    """Whether the reader can put a draft on the agenda now. The secretariat can also change a closed one."""
    if ctx.tx.elections.of_vote(vote.id):
        return False
    is_for_agenda = vote.meeting_id is not None and vote.rule.body == Body.PLENARY
    if is_for_agenda and ctx.is_allowed(Action.ADMINISTER):
        return not was_on_agenda(ctx.tx, vote)
    return can_be_handed_in(ctx.tx, vote)


def _is_prepared_ahead(ctx: Context, vote: Vote) -> bool:
    """Whether a draft was written in the form on a page, before its meeting."""
    meeting = ctx.tx.meetings.get(vote.meeting_id or 0)
    is_from_page = bool(ctx.request.args.fields) and not ctx.in_chat
    return is_from_page and meeting is not None and ctx.now < meeting.starts_at


def accept_as_draft(ctx: Context) -> None:
    """Lets a typed question become a private draft at once, because its preview is the proposal.

    Words without a question mark may be any sentence: “Motion sickness tablets have arrived”.
    """
    ctx.skips_confirmation = "?" in ctx.text("question")


def name_draft(tx: Transaction, vote: Vote, l10n: Localizer) -> str:
    if was_on_agenda(tx, vote):
        return l10n.words("Draft {number} (on the agenda)", number=vote.id)
    if not is_private(tx, vote):
        return l10n.words("Draft {number}", number=vote.id)
    if can_be_handed_in(tx, vote):
        return l10n.words(
            "Draft {number} (visible only to you until you add it to the agenda)",
            number=vote.id,
        )
    return l10n.words("Draft {number} (visible only to you)", number=vote.id)


def can_be_changed(tx: Transaction, actor: Actor, vote: Vote) -> bool:
    """Whether somebody may change a draft. If it repeats a vote, its text is fixed."""
    fixed = tx.elections.of_vote(vote.id) is not None or tx.vote_history.find_original_id(vote.id) is not None
    return vote.state is VoteState.DRAFT and not fixed and may_change(tx, actor, vote)


def list_drafts(tx: Transaction, mover: Actor) -> list[Vote]:
    """The drafts that their mover may still change, except those of elections."""
    drafts = (vote for vote in tx.votes.drafts_of(expect(mover.member_id)) if may_change(tx, mover, vote))
    return [vote for vote in drafts if tx.elections.of_vote(vote.id) is None]
