"""Command for the steps in a group's life, each based on a decision."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import date

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import show_form
from bot.commands.params import GROUP, offer_names
from bot.commands.registry import Router
from bot.domain.groups.groups import JOINABLE, Group, GroupState, GroupStep
from bot.domain.groups.lifecycle import ENDINGS, GroupMove, can_take
from bot.domain.groups.mandate_text import read_day
from bot.domain.groups.mandates import find_mandate_end
from bot.domain.instants import to_local
from bot.domain.keys import Key
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal, phrase
from bot.facts.groups import find_group_life, list_lead_ids, list_outdated_groups
from bot.facts.prompts import replan_prompts
from bot.groups.cards import lifecycle, mandates
from bot.groups.decisions import DECISION, read_decision, read_long_text
from bot.groups.lifecycle import plan_next_step, take_step
from bot.requests import Reply
from bot.views import Element
from bot.votes.endorsements import refresh_mandate

router = Router()

REPORT = Param(
    "report", Takes.TEXT, "Final report", after="report", hint="What was achieved, and where the outputs went"
)
REASON = Param("reason", Takes.TEXT, "Reason", after="because", hint="Why there is no final report")
UNTIL = Param("until", Takes.WORD, "Until the end of", after="until", hint="A date such as 2028-12-31")

STEP = Param("step", Takes.WORD, "Step", options=offer_names("group step", GroupMove))


@router.command(
    "group",
    Action.ADMINISTER,
    Action.REST_GROUP,
    summary="Approve, extend, complete, rest, revive or close a group under a decision",
    example="group {group} close under “Decision 4” report “All modules are on the site.”",
    params=(GROUP, STEP, *(replace(param, optional=True) for param in (DECISION, UNTIL, REPORT, REASON))),
    title="Change a group",
)
def change_group(ctx: Context) -> Reply:
    move = ctx.find_spelled("group step", GroupMove, ctx.text("step"))
    action = Action.REST_GROUP if move is GroupMove.DORMANT else Action.ADMINISTER
    ctx.authorise(action, Target(group_id=ctx.group().id))
    if move is None:
        raise Refusal(
            "“{step}” is not a step in the life of a group.",
            step=ctx.text("step"),
            remedy=phrase(
                "Steps: {steps}.",
                steps=", ".join(ctx.speech.name("group step", offered.value) for offered in GroupMove),
            ),
        )
    group = ctx.tx.groups.lock(ctx.group().id)
    _refuse_unable(ctx, group, move)
    return _MOVES[move](ctx, group, move)


def _refuse_unable(ctx: Context, group: Group, move: GroupMove) -> None:
    if group.kind not in JOINABLE:
        raise Refusal(
            "{group} has no such life: it lasts as long as the community.",
            group=group,
            remedy="Working groups and information-sharing groups have one.",
        )
    if not can_take(move, group.state):
        raise Refusal(
            "{group} is {state} now, so this step cannot be taken.",
            group=group,
            state=ctx.speech.name("group state", group.state.value),
        ).offer("Show the group", "show", group.slug)


def _approve(ctx: Context, group: Group, move: GroupMove) -> Reply:
    draft = ctx.tx.mandates.get_draft(group.id)
    if not ctx.text("decision"):
        proposed = mandates.render_draft(draft.charter, ctx.speech) if draft else []
        return _ask_for_missing(ctx, group, move, (DECISION,), proposed)
    decision = read_decision(ctx, group)
    if draft:
        if find_mandate_end(draft.charter, ctx.tx.community.zone) <= ctx.now:
            raise Refusal(
                "The mandate that was proposed has ended already, on {day}.",
                day=draft.charter.end,
                remedy="Choose a later last day.",
            ).offer("Draft a new version", "amend", group.slug)
        ctx.tx.mandates.adopt(group.id, draft.charter, decision)
        ctx.tx.mandates.delete_draft(group.id)
    return _take_step(ctx, group, GroupStep(GroupState.APPROVED, ctx.now, ctx.member.id, decision))


def _extend(ctx: Context, group: Group, move: GroupMove) -> Reply:
    mandate = ctx.tx.mandates.get_current(group.id)
    if mandate is None:
        raise Refusal("{group} has no mandate to extend.", group=group)
    if not (ctx.text("decision") and ctx.text("until")):
        return _ask_for_missing(ctx, group, move, (UNTIL, DECISION))
    extended = replace(mandate.charter, end=_read_later_day(ctx, mandate.charter.end))
    decision = read_decision(ctx, group)
    ctx.tx.mandates.adopt(group.id, extended, decision)
    refresh_mandate(ctx.tx, group)
    return _take_step(ctx, group, GroupStep(GroupState.EXTENDED, ctx.now, ctx.member.id, decision))


def _read_later_day(ctx: Context, than: date) -> date:
    day = read_day(ctx.text("until").strip())
    today = to_local(ctx.now, ctx.tx.community.zone).date()
    if day <= max(than, today):
        raise Refusal("An extension until {day} adds nothing.", day=day, remedy="Choose a later day.")
    return day


def _end(ctx: Context, group: Group, move: GroupMove) -> Reply:
    """Completes or closes a group, after its last open vote if there is one."""
    led = bool(list_lead_ids(ctx.tx, group.id))
    report, reason = read_long_text(ctx, "report"), read_long_text(ctx, "reason")
    needs_report = led or move is GroupMove.COMPLETE
    if not ctx.text("decision") or not (report or (reason and not needs_report)):
        return _ask_for_missing(
            ctx,
            group,
            move,
            (DECISION, REPORT if needs_report or report else REASON),
            [_explain_ending(ctx, group, led=led)],
        )
    ending = GroupState.COMPLETING if move is GroupMove.COMPLETE else GroupState.CLOSING
    state = ending if ctx.tx.votes.open_in(group.id) else ENDINGS[ending]
    decision = read_decision(ctx, group)
    reply = _take_step(
        ctx, group, GroupStep(state, ctx.now, ctx.member.id, decision, "" if report else reason, report)
    )
    ctx.confirm(
        ctx.speech.words("End {group}?", group=group),
        ctx.speech.text("You cannot undo this."),
        yes=ctx.speech.words("End the group"),
        erases=True,
    )
    return reply


def _explain_ending(ctx: Context, group: Group, *, led: bool) -> Element:
    if led:
        return ctx.speech.text("Somebody leads this group, so it closes with a final report.")
    if group.state is GroupState.PROPOSED:
        return ctx.speech.text("It is only proposed. Say why you do not approve it.")
    return ctx.speech.text("Nobody leads this group: it may close without a final report, for a reason.")


def _rest(ctx: Context, group: Group, move: GroupMove) -> Reply:
    """Makes a group dormant. This needs no decision if it was proposed or the mandate is over."""
    life = find_group_life(ctx.tx, group)
    if not (ctx.text("decision") or life.rest_proposal(ctx.now) or life.is_over(ctx.now)):
        return _ask_for_missing(ctx, group, move, (DECISION,))
    decision = read_decision(ctx, group)
    return _take_step(ctx, group, GroupStep(GroupState.DORMANT, ctx.now, ctx.member.id, decision))


def _revive(ctx: Context, group: Group, move: GroupMove) -> Reply:
    if not ctx.text("decision"):
        return _ask_for_missing(ctx, group, move, (DECISION,))
    decision = read_decision(ctx, group)
    state = find_group_life(ctx.tx, group).state_when_woken(ctx.now)
    return _take_step(ctx, group, GroupStep(state, ctx.now, ctx.member.id, decision))


def _ask_for_missing(
    ctx: Context, group: Group, move: GroupMove, params: Sequence[Param], intro: Sequence[Element] = ()
) -> Reply:
    payload = {"group": group.slug, "step": move.value}
    payload |= {param.name: words for param in params if (words := ctx.text(param.name))}
    return show_form(ctx, payload, (GROUP, STEP, *params), intro)


def _take_step(ctx: Context, group: Group, step: GroupStep) -> Reply:
    take_step(ctx.tx, group.id, step)
    changed = ctx.tx.groups.get(group.id)
    return ctx.show(
        changed.name_in(ctx.language),
        *(
            lifecycle.render_ending(ctx.tx, changed, ctx.speech)
            or lifecycle.render_last_step(ctx.tx, changed, ctx.speech)
        ),
        ctx.speech.text("Its members get a message."),
        ctx.button("Show the group", "show", changed.slug),
    )


_MOVES: Mapping[GroupMove, Callable[[Context, Group, GroupMove], Reply]] = {
    GroupMove.APPROVE: _approve,
    GroupMove.EXTEND: _extend,
    GroupMove.COMPLETE: _end,
    GroupMove.CLOSE: _end,
    GroupMove.DORMANT: _rest,
    GroupMove.REVIVE: _revive,
}


@router.command(
    "prolong",
    Action.ADMINISTER,
    summary="Extend all mandates that had ended before they were loaded",
    example="prolong until 2028-12-31",
    params=(UNTIL,),
    title="Extend the mandates",
    hidden=True,
)
def prolong(ctx: Context) -> Reply:
    """Nobody gets a message, because nothing changes for the members."""
    groups = list_outdated_groups(ctx.tx)
    if not groups:
        raise Refusal("No mandate waits for this.", remedy="Each group’s page shows when its mandate ends.")
    day, decision = _read_later_day(ctx, date.min), ctx.speech.words("Extended by the secretariat")
    in_force = ctx.tx.mandates.all_current()
    for group in groups:
        ctx.tx.mandates.adopt(group.id, replace(in_force[group.id].charter, end=day), decision)
        ctx.log("mandate-prolonged", Key.GROUP.of(group.id), until=day.isoformat())
        refresh_mandate(ctx.tx, group)
        plan_next_step(ctx.tx, group)
    replan_prompts(ctx.tx)
    names = ", ".join(group.name_in(ctx.language) for group in groups)
    return ctx.done("Mandates extended", ctx.speech.text("Until {day}: {groups}.", day=day, groups=names))
