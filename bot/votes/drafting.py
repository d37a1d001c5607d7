"""Drafts of votes: their content, opening and close, and the mover's preview."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime

from bot.commands.context import AGAIN, Context
from bot.domain.community import GroupKind, choose_name
from bot.domain.groups.groups import ACTIVE_STATES, Group
from bot.domain.instants import instant, wall, write_moment
from bot.domain.keys import Key
from bot.domain.meetings.meetings import Meeting, Phase
from bot.domain.policy import Action, Actor, Target, can_be_allowed, is_allowed
from bot.domain.profiles import Body, Profile
from bot.domain.refusal import Refusal, name_parameter
from bot.domain.votes import drafts as rules
from bot.domain.votes.history import StepKind
from bot.domain.votes.rule import Rule
from bot.domain.votes.votes import Vote, VoteState, may_close_after
from bot.facts.agenda import suggest_items, was_on_agenda
from bot.facts.groups import list_groups_of
from bot.phrases import Speech
from bot.ports import Transaction
from bot.requests import Reply
from bot.views import Form, Input, Line, Style
from bot.votes.cards import drafts
from bot.votes.cards.votes import question_title
from bot.votes.endorsements import add_endorsement, list_endorsable
from bot.votes.lookup import can_be_handed_in, is_private, may_change
from bot.votes.opening import current_roll, units_without_voter


@dataclass(frozen=True, slots=True)
class DraftPlan:
    rule: Rule
    closes_at: datetime
    opens_at: datetime | None
    meeting_id: int | None
    chose_close: bool


def plan_draft(ctx: Context, profile: Profile, rule: Rule) -> DraftPlan:
    meeting = ctx.tx.meetings.next() if profile.body is Body.PLENARY else None
    opens_at = meeting.starts_at if meeting and profile.from_meeting else None
    chosen = _chosen_close(ctx, profile, opens_at, meeting)
    closes_at = chosen or (opens_at or ctx.now) + profile.window
    return DraftPlan(
        add_endorsement(ctx, profile, rule, closes_at),
        closes_at,
        opens_at,
        meeting.id if meeting else None,
        chose_close=chosen is not None,
    )


def create_draft(
    ctx: Context, group: Group, profile: Profile, rule: Rule, mover_id: int | None = None
) -> Vote:
    """Creates a draft of the reader, or for another mover. A second press finds the draft of the first."""
    plan = plan_draft(ctx, profile, rule)
    for draft in ctx.tx.votes.drafts_of(mover_id or ctx.member.id):
        if (draft.group_id, draft.rule) == (group.id, plan.rule) and abs(
            plan.closes_at - draft.closes_at
        ) < AGAIN:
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
        suggest_items(ctx.tx, plan.meeting_id)
    ctx.log("motion-drafted", Key.VOTE.of(vote.id), group=group.slug, profile=profile.slug)
    return vote


@name_parameter("closes")
def _chosen_close(
    ctx: Context, profile: Profile, opens_at: datetime | None, meeting: Meeting | None
) -> datetime | None:
    """The close asked for, or the one set for the meeting it opens with; None leaves it to the rules."""
    words = ctx.text("closes")
    if not words:
        window = ctx.tx.phases.of_meeting(meeting.id).get(Phase.VOTING) if meeting and opens_at else None
        if window and opens_at and may_close_after(profile, opens_at, window):
            return window
        return None
    closes_at = instant(words, ctx.now, ctx.member.zone)
    opening = opens_at or ctx.now
    if closes_at - opening < profile.shortest <= _by_clock(closes_at, ctx) - _by_clock(opening, ctx):
        return opening + profile.shortest  # clocks go forward in between: “2 days” are 47 hours
    if closes_at - opening < profile.shortest:
        raise Refusal(
            "This close is too soon. The vote must be open for at least {time}, and I read {at}.",
            at=closes_at,
            time=profile.shortest,
            remedy="Choose a later close.",
        )
    return closes_at


def _by_clock(at: datetime, ctx: Context) -> datetime:
    return wall(at, ctx.member.zone)


def preview_draft(ctx: Context, vote: Vote, profile: Profile) -> Reply:
    units = current_roll(ctx.tx, vote, profile)
    without = units_without_voter(ctx.tx, vote, units)
    number = str(vote.id)
    opens = ctx.is_allowed(rules.MAY_OPEN[profile.body], Target(group_id=vote.group_id))
    buttons = [ctx.button("Open the vote", "open", number, style=Style.PRIMARY)] if opens else []
    if can_be_handed_in(ctx.tx, vote):
        buttons.append(ctx.button("Put it on the agenda", "hand in", number))
    if ctx.tx.vote_history.rerun_of(vote.id) is None:
        buttons.append(ctx.button("Edit", "redraft", number, form=True))
    buttons.append(ctx.button("Keep as a draft", "drafts"))
    buttons.append(ctx.button("Add background", "background", "vote", number, form=True))
    who = () if opens else (drafts.who_opens(ctx.tx, vote, ctx.speech),)
    discard = ctx.button("Discard", "discard", number, style=Style.MUTED)
    about = (ctx.tx, vote, units, without, ctx.speech, ctx.url)
    if not ctx.is_brief:
        title = name_draft(ctx.tx, vote, ctx.speech)
        return ctx.show(title, *drafts.render_draft(*about), *who, *buttons, discard)
    details = ctx.button("Details", "drafts", number, "everything", style=Style.MUTED)
    title = question_title(vote.rule, ctx.speech)
    return ctx.show(title, *drafts.render_plan(*about), *who, *buttons, details, discard)


def name_draft(tx: Transaction, vote: Vote, speech: Speech) -> str:
    if was_on_agenda(tx, vote):
        return speech.words("Draft {number}, on the agenda", number=vote.id)
    if not is_private(tx, vote):
        return speech.words("Draft {number}", number=vote.id)
    if can_be_handed_in(tx, vote):
        return speech.words(
            "Draft {number}, only you see it, but the chair or the secretariat can open it", number=vote.id
        )
    return speech.words("Draft {number}, only you see it", number=vote.id)


FOLDED = frozenset({"profile", "seats", "on", "until", "withdrawing", "several", "anonymous"})
"""Inputs that are collapsed at first, because most votes do not need them."""


@dataclass(frozen=True, slots=True)
class Offer:
    group: Group
    profiles: tuple[Profile, ...]


def may_start(actor: Actor) -> bool:
    return any(can_be_allowed(actor, action) for action in rules.MAY_DRAFT.values())


def list_offers(tx: Transaction, actor: Actor, door: rules.Door) -> list[Offer]:
    """The groups in which somebody may start this kind of vote now, or whose people they may ask quickly."""
    if door is rules.Door.ASK:
        return [Offer(group, ()) for group in list_askable_groups(tx, actor)]
    meets = tx.meetings.next() is not None
    offers = []
    for group in tx.groups.all():
        fit = tuple(
            profile
            for profile in tx.community.profiles
            if group.kind.value in profile.group_kinds
            and rules.usual_profile((profile,), door)
            and (meets or profile.body is not Body.PLENARY)
            and is_allowed(actor, rules.MAY_DRAFT[profile.body], Target(group_id=group.id))
        )
        if fit and group.state in ACTIVE_STATES:
            offers.append(Offer(group, fit))
    return offers


def list_askable_groups(tx: Transaction, actor: Actor) -> list[Group]:
    """Their own groups, and those in which they can draft a vote. For the global meeting only the latter."""
    if actor.member_id is None or not is_allowed(actor, Action.SEE):
        return []
    own = {group.id for group in list_groups_of(tx, tx.people.member(actor.member_id))}

    def can_ask(group: Group) -> bool:
        if group.kind is GroupKind.PLENARY:
            return is_allowed(actor, Action.DRAFT_PLENARY_MOTION)
        return group.id in own or is_allowed(actor, Action.DRAFT_GROUP_VOTE, Target(group_id=group.id))

    return [group for group in tx.groups.all() if group.state in ACTIVE_STATES and can_ask(group)]


def start_form(
    tx: Transaction, actor: Actor, door: rules.Door, speech: Speech, fields: Mapping[str, str] | None = None
) -> Form | None:
    """The form for a new vote, with the values in `said`. None if the member may start none."""
    open_to = list_offers(tx, actor, door)
    if not open_to:
        return None
    values = fields or {}
    groups = [offer.group for offer in open_to]
    if door is rules.Door.ASK:
        return drafts.quick_form(groups, values, speech)
    group = drafts.groups_input(values.get("group", ""), groups, speech)
    return drafts.vote_form(door, "motion", (group, *_inputs(tx, door, open_to, values, speech)), {}, speech)


def draft_form(tx: Transaction, vote: Vote, speech: Speech, zone: str) -> Form:
    """The form to change a draft. The group cannot be changed."""
    group, door = tx.groups.get(vote.group_id), rules.door_of(vote.rule)
    profiles = tuple(
        p
        for p in tx.community.profiles
        if group.kind.value in p.group_kinds and rules.usual_profile((p,), door)
    )
    values = _field_values(vote, vote.rule.question[0][0])
    profile = tx.community.profile(vote.rule.profile)
    if profile and rules.has_chosen_close(vote, profile):
        values["closes"] = write_moment(vote.closes_at, zone)
    inputs = tuple(_inputs(tx, door, [Offer(group, profiles)], values, speech))
    return drafts.vote_form(door, "redraft", inputs, {"vote": str(vote.id)}, speech)


def repeated_values(tx: Transaction, vote: Vote, speech: Speech) -> dict[str, str]:
    values = _field_values(vote, speech.language) | {"group": tx.groups.get(vote.group_id).slug}
    profile = tx.community.profile(vote.rule.profile)
    taken = vote.closes_at - (vote.opened_at or vote.opens_at or vote.drafted_at)
    if profile and rules.has_chosen_close(vote, profile):
        values["closes"] = f"{max(round(taken.total_seconds() / 3600), 1)}h"
    return values


def can_be_changed(tx: Transaction, actor: Actor, vote: Vote) -> bool:
    """Whether somebody may change a draft. If it repeats a vote, its text is fixed."""
    fixed = tx.elections.of_vote(vote.id) is not None or tx.vote_history.rerun_of(vote.id) is not None
    return vote.state is VoteState.DRAFT and not fixed and may_change(tx, actor, vote)


def list_drafts(tx: Transaction, member_id: int) -> list[Vote]:
    """The drafts of a member, except those of elections."""
    return [vote for vote in tx.votes.drafts_of(member_id) if tx.elections.of_vote(vote.id) is None]


def can_be_repeated(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote can be the template for a new one. Votes of elections and notes cannot."""
    is_own = tx.elections.of_vote(vote.id) is None and tx.minutes.find_by_call(vote.id) is None
    return is_own and vote.state is not VoteState.DRAFT


def _field_values(vote: Vote, language: str) -> dict[str, str]:
    rule = vote.rule
    fields = {
        "question": choose_name(rule.question, language),
        "profile": rule.profile,
        "seats": str(rule.seats) if rule.seats > 1 else "",
        "on": rule.subject,
        "until": rule.expires,
        "withdrawing": "withdrawing" if rule.withdraws else "",
    }
    if rules.door_of(rule) is not rules.Door.DECIDE:
        fields["options"] = "\n".join(choose_name(option.names, language) for option in rule.options)
    return fields


def _inputs(
    tx: Transaction, door: rules.Door, open_to: Iterable[Offer], fields: Mapping[str, str], speech: Speech
) -> Iterable[Input]:
    """All inputs except the group, those that can be collapsed last."""
    asked = sorted(open_to, key=lambda offer: offer.group.slug != fields.get("group"))
    profiles = [profile for offer in asked for profile in offer.profiles]
    meant = [rules.usual_profile(offer.profiles, door) for offer in asked]
    yield drafts.question_input(fields.get("question", ""), speech)
    if door is not rules.Door.DECIDE:
        yield drafts.options_input(fields.get("options", ""), speech)
    yield drafts.closes_input(fields.get("closes", ""), [p.window for p in meant if p], speech)
    if door is not rules.Door.ASK:
        # Without explicit rules, a vote without options would become one on yes or no.
        first = next((p for p in meant if p), None) if door is rules.Door.CHOOSE else None
        yield drafts.rules_input(fields.get("profile", ""), profiles, speech, first)
    if door is rules.Door.CHOOSE:
        yield Line("seats", speech.words("How many win"), fields.get("seats", ""), optional=True)
    if any(profile.endorses for profile in profiles):
        yield from drafts.endorsement_inputs(fields, list_endorsable(tx, speech), speech)
