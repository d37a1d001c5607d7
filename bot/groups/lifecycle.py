"""Steps in a group's life, with their effects, and steps that happen automatically."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime, timedelta

from bot.commands.context import Context, Param, Steps, Takes
from bot.domain.community import GroupKind
from bot.domain.groups import groups as rules
from bot.domain.groups.lifecycle import ENDINGS
from bot.domain.keys import Key, join_key
from bot.domain.people.delegations import organisation_unit
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import fold_text
from bot.domain.text_limits import check_length
from bot.domain.votes.history import is_final
from bot.domain.votes.votes import Result, Vote
from bot.facts.groups import find_group_life, list_last_representatives
from bot.facts.prompts import PromptKind, list_secretary_ids, tell
from bot.groups.calls import refresh_call
from bot.groups.prompts import COME_TO, NOT_REPRESENTED, REST
from bot.groups.standing import settle_standings, warn_organisations
from bot.ports import Transaction
from bot.ports.timers import TimerKind

TOLD_WITHIN = timedelta(days=2)
"""News about a group may be delayed this long, to avoid the night."""


def take_step(
    tx: Transaction, group_id: int, step: rules.GroupStep, told: PromptKind | None = None, about: str = ""
) -> None:
    """Takes a step and tells the group. `told` is another kind of message, with `about` as its detail."""
    before = tx.groups.get(group_id)
    tx.groups.add_step(group_id, step)
    decision = tx.log.quote(step.decision, step.member_id) if step.member_id else ""
    tx.log.append(f"group-{step.state.value}", Key.GROUP.of(group_id), {"decision": decision}, step.member_id)
    concerned = {m.member_id for m in tx.memberships.of_group(group_id)}
    if before.state is rules.GroupState.PROPOSED:
        concerned |= {s.member_id for s in tx.groups.steps(group_id)[:1] if s.member_id}
    tell_members(tx, group_id, told or COME_TO[step.state], concerned - {step.member_id}, about)
    plan_next_step(tx, tx.groups.get(group_id))


def tell_members(
    tx: Transaction, group_id: int, kind: PromptKind, members: Iterable[int | None], about: str = ""
) -> None:
    """Tells members about a step, but not at night."""
    key = join_key(kind.name, group_id, tx.now)
    tell(tx, key, kind, group_id, filter(None, members), about, tx.now + TOLD_WITHIN)


def close_if_over(tx: Transaction, group_id: int) -> None:
    """The lock comes first, so that of two votes that close together, the second sees the first closed."""
    end = ENDINGS.get(tx.groups.lock(group_id).state)
    if end and not tx.votes.open_in(group_id):
        take_step(tx, group_id, rules.GroupStep(end, tx.now))


def activate_if_ready(tx: Transaction, group: rules.Group) -> None:
    """Activates an approved group once it has enough organisations."""
    if group.state is not rules.GroupState.APPROVED:
        return
    mandate = tx.mandates.get_current(group.id)
    if tx.memberships.count_represented(group.id) >= (mandate.charter.minimum_units if mandate else 1):
        take_step(tx, group.id, rules.GroupStep(rules.GroupState.ACTIVE, tx.now))


def wake_group(tx: Transaction, group_id: int) -> None:
    group = tx.groups.lock(group_id)
    if group.state is rules.GroupState.DORMANT:
        take_step(tx, group_id, rules.GroupStep(find_group_life(tx, group).state_when_woken(tx.now), tx.now))


def advance_group(tx: Transaction, group_id: int) -> None:
    """Takes all automatic steps that are due, proposes dormancy if needed, and plans the next check."""
    group = tx.groups.lock(group_id)
    while state := find_group_life(tx, group).next_state(tx.now):
        take_step(tx, group_id, rules.GroupStep(state, tx.now))
        group = tx.groups.get(group_id)
    if proposed := find_group_life(tx, group).rest_proposal(tx.now):
        focal = {m.member_id for m in tx.memberships.of_group(group_id) if m.role is rules.Role.FOCAL_POINT}
        asked = focal | set(list_secretary_ids(tx))
        tell(tx, join_key("group-rest", group_id, proposed[1]), REST, group_id, asked)
    plan_next_step(tx, group)


def plan_next_step(tx: Transaction, group: rules.Group) -> None:
    """Sets the timer for the next automatic step. Call it again whenever something has changed."""
    due = find_group_life(tx, group).next_check_at(tx.now) if group.kind in rules.JOINABLE else None
    if due:
        tx.timers.set(join_key("group-life", group.id, due), TimerKind.GROUP_LIFE, group.id, due)


def advance_all_groups(tx: Transaction) -> None:
    for group in tx.groups.all():
        if group.kind in rules.JOINABLE:
            advance_group(tx, group.id)


def start_unrepresented_terms(tx: Transaction, group: rules.Group) -> tuple[rules.Membership, ...]:
    """Sets a timer for organisations whose last representative has just left, and returns them."""
    lapsed = tuple(m for m in list_last_representatives(tx, group) if m.until == tx.now)
    for last in lapsed:
        tx.timers.set(
            join_key("unrepresented", group.id, last.organisation_id, tx.now),
            TimerKind.UNREPRESENTED,
            group.id,
            tx.now + rules.UNREPRESENTED,
        )
    return lapsed


def remove_unrepresented(tx: Transaction, group_id: int, at: datetime) -> None:
    """Removes organisations that had no representative until `at`, and tells them and the leads."""
    since = at - rules.UNREPRESENTED
    memberships = [*tx.memberships.of_group(group_id), *tx.memberships.list_ended(group_id, since)]
    leads = {m.member_id for m in memberships if m.role in rules.LEADING and m.until is None}
    for last in (m for m in rules.unrepresented_since_last(memberships, since) if m.until == since):
        delegates = {d.member_id for d in tx.delegations.of_organisation(last.organisation_id)}
        told, unit = leads | delegates, organisation_unit(last.organisation_id)
        tell(tx, join_key("left-group", last.id), NOT_REPRESENTED, group_id, told, unit)
        tx.log.append(
            "organisation-left-group", Key.GROUP.of(group_id), {"organisation": last.organisation_id}
        )


GROUP_TIMERS: Steps = {
    TimerKind.CALL_STEP: lambda due: refresh_call(due.tx, due.subject_id),
    TimerKind.GROUP_LIFE: lambda due: advance_group(due.tx, due.subject_id),
    TimerKind.STANDING_WARN: lambda due: warn_organisations(due.tx, due.subject_id),
    TimerKind.STANDING_SETTLE: lambda due: settle_standings(due.tx, due.subject_id),
    TimerKind.UNREPRESENTED: lambda due: remove_unrepresented(due.tx, due.subject_id, due.at),
}


LONGEST = 3000
"""Maximum length of a report, a reason or a decision's name, in code points."""
DECIDING = frozenset({GroupKind.PLENARY, GroupKind.ADVISORY})
"""Bodies that can decide about any group. Each group can decide about itself."""


DECISION = Param(
    "decision",
    Takes.LINE,
    "Under which decision",
    after="under",
    hint="The number of a vote, or what the minutes call it",
)
REPORT = Param(
    "report", Takes.TEXT, "Final report", after="report", hint="What was achieved, and where the outputs went"
)
REASON = Param("reason", Takes.TEXT, "Reason", after="because", hint="Why there is no final report")
UNTIL = Param("until", Takes.WORD, "Until the end of", after="until", hint="A date such as 2028-12-31")
OPTIONAL = tuple(replace(param, optional=True) for param in (DECISION, UNTIL, REPORT, REASON))


_VOTE = re.compile(r"(.+?)\s*#?(\d{1,9})")


def limited_text(ctx: Context, name: str) -> str:
    too_long = phrase("The text is too long: {length} characters of {limit}.")
    return check_length(
        ctx.text(name), LONGEST, too_long, phrase("Make it shorter, and link to a paper for the rest.")
    )


def read_decision(ctx: Context, group: rules.Group) -> str:
    """The name of the decision. If it is a vote here, it must have passed and apply to this group."""
    words = limited_text(ctx, "decision")
    vote = find_named_vote(ctx, words)
    if vote is not None:
        _refuse_undecided(ctx, group, vote)
    return words


def find_named_vote(ctx: Context, words: str) -> Vote | None:
    """The vote that the name of a decision refers to, if any. Refuses an unknown number."""
    match = _VOTE.fullmatch(words)
    if match is None or fold_text(match[1]) not in ctx.list_spellings("decision", "vote"):
        return None
    vote = ctx.tx.votes.get(int(match[2]))
    if vote is None:
        raise Refusal("I cannot find vote {word}.", word=match[2])
    return vote


def _refuse_undecided(ctx: Context, group: rules.Group, vote: Vote) -> None:
    body = ctx.tx.groups.get(vote.group_id)
    if body.id != group.id and body.kind not in DECIDING:
        refusal = Refusal(
            "Vote {number} was held in {body}, which does not decide about {group}.",
            number=vote.id,
            body=body,
            group=group,
            remedy=phrase("The group itself does, the advisory group or {body}.", body=ctx.tx.groups.plenary),
        )
    elif vote.rule.straw or vote.result not in (Result.PASSED, Result.AGREED) or not is_final(vote):
        refusal = Refusal(
            "Vote {number} has decided nothing yet, or not this.",
            number=vote.id,
            remedy="Name a vote that has passed and is final.",
        )
    else:
        return
    raise refusal.offer("See the vote", "vote", str(vote.id))
