"""Command for the steps in a group's life. A group with a mandate takes each under a decision."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from datetime import date

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, describe_values, open_form
from bot.commands.params import GROUP_PARAM
from bot.commands.registry import Router
from bot.domain.groups.groups import JOINABLE_KINDS, Group, GroupState, GroupStep
from bot.domain.groups.lifecycle import FINAL_STATE_AFTER, GroupMove, can_make_move
from bot.domain.groups.mandate_text import parse_iso_date
from bot.domain.groups.mandates import find_mandate_end
from bot.domain.instants import to_local
from bot.domain.keys import Key
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal, phrase
from bot.facts.groups import list_lead_ids, list_outdated_groups, read_group_lifecycle
from bot.facts.usage import uses_mandates
from bot.groups.cards import lifecycle, mandates
from bot.groups.decisions import DECISION, read_decision, read_long_text
from bot.groups.forms import build_group_form
from bot.groups.lifecycle import plan_next_step, take_step
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Element, Form

router = Router()

REPORT = Param(
    "report",
    Takes.TEXT,
    "Final report",
    keyword="report",
    hint="What the group achieved and where to find its outputs",
)
REASON = Param("reason", Takes.TEXT, "Reason", keyword="because", hint="Explain why there is no final report")
UNTIL = Param("until", Takes.MOMENT, "End date (inclusive)", keyword="until", is_time_optional=True)


def _list_steps(ctx: Context) -> list[tuple[str, str]]:
    allowed = list(GroupMove) if ctx.is_allowed(Action.ADMINISTER) else [GroupMove.DORMANT]
    moves = (move for move in allowed if move is not GroupMove.EXTEND or uses_mandates(ctx.tx))
    return [(move.value, ctx.l10n.name("group step", move.value)) for move in moves]


STEP = Param("step", Takes.WORD, "Action", options=_list_steps, key=True)

_TITLES = {
    GroupMove.APPROVE: gettext_noop("Approve {group}"),
    GroupMove.EXTEND: gettext_noop("Extend {group}’s mandate"),
    GroupMove.COMPLETE: gettext_noop("Mark {group} as completed"),
    GroupMove.CLOSE: gettext_noop("Close {group}"),
    GroupMove.DORMANT: gettext_noop("Make {group} dormant"),
    GroupMove.REVIVE: gettext_noop("Reactivate {group}"),
}
_ACTS = {
    GroupMove.APPROVE: gettext_noop("Approve group"),
    GroupMove.EXTEND: gettext_noop("Extend mandate"),
    GroupMove.COMPLETE: gettext_noop("Mark group as completed"),
    GroupMove.CLOSE: gettext_noop("Close group"),
    GroupMove.DORMANT: gettext_noop("Make group dormant"),
    GroupMove.REVIVE: gettext_noop("Reactivate group"),
}


def _name_step(ctx: Context, group: Group, move: GroupMove) -> tuple[str, str]:
    """The title and the button of a step's form."""
    return ctx.l10n.words(_TITLES[move], group=group), ctx.l10n.words(_ACTS[move])


def _is_formal(ctx: Context, group: Group) -> bool:
    """Whether its steps need a decision, and its end a report or a reason.

    They do if it has a mandate or is only proposed. Otherwise a secretary's word is enough.
    """
    has_mandate = ctx.tx.mandates.get_current(group.id) is not None
    return has_mandate or group.state is GroupState.PROPOSED or not ctx.is_allowed(Action.ADMINISTER)


def _lacks_decision(ctx: Context, group: Group) -> bool:
    return not ctx.text("decision") and _is_formal(ctx, group)


def _build_step_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Each step has a form of its own. Without a group or a step, it asks for these first."""
    if "group" not in ctx.values or "step" not in ctx.values:
        return build_form(ctx, ctx.command, values)
    group = ctx.group()
    move = _read_move(ctx)
    params: tuple[Param, ...] = (DECISION,)
    intro: list[Element] = []
    if move is GroupMove.APPROVE and (draft := ctx.tx.mandates.get_draft(group.id)):
        intro = mandates.render_draft(draft.charter, ctx.l10n)
    elif move is GroupMove.EXTEND:
        params = (UNTIL, DECISION)
    elif move is GroupMove.DORMANT:
        params = (replace(DECISION, optional=_can_rest_freely(ctx, group)),)
    elif move in (GroupMove.COMPLETE, GroupMove.CLOSE):
        params = (DECISION, REPORT if _needs_report(ctx, group, move) or values.get("report") else REASON)
        intro = [_explain_ending(ctx, group)]
    if not _is_formal(ctx, group):
        params = tuple(replace(param, optional=True) for param in params)
        intro = []
    title, act = _name_step(ctx, group, move)
    shown = {**values, "step": move.value}
    return build_group_form(
        ctx, group, (GROUP_PARAM, STEP, *params), shown, title=title, submit=act, intro=intro
    )


def _require_possible_step(ctx: Context) -> None:
    move = _read_move(ctx) if ctx.text("step") else None
    if move is None:  # everybody who may take some step may make the group dormant
        ctx.authorise(Action.REST_GROUP, Target(group_id=ctx.group().id))
    group = ctx.tx.groups.lock(ctx.group().id)
    if group.kind not in JOINABLE_KINDS:
        raise Refusal(
            "{group} is permanent. You cannot close it or change its status.",
            group=group,
            remedy="You can only change the status of working groups and information-sharing groups.",
        )
    if move and not can_make_move(move, group.state):
        raise Refusal(
            "This action is not available while {group} is {state}.",
            group=group,
            state=ctx.l10n.name("group state", group.state.value),
        ).offer("View group", "show", group.slug)


@router.command(
    "group",
    Action.ADMINISTER,
    Action.REST_GROUP,
    summary="Apply a decision to approve, extend, complete, reactivate or close a group, or make it dormant",
    example="group {group} close under “Decision 4” report “All modules are on the site.”",
    params=(
        replace(GROUP_PARAM, key=True),
        STEP,
        *(replace(param, optional=True) for param in (DECISION, UNTIL, REPORT, REASON)),
    ),
    title="Change group status",
    submit="Change status",
    form=_build_step_form,
    requires=_require_possible_step,
)
def change_group(ctx: Context) -> Reply:
    move = _read_move(ctx)
    group = ctx.tx.groups.lock(ctx.group().id)
    return _MOVES[move](ctx, group, move)


def _read_move(ctx: Context) -> GroupMove:
    """The requested step, if the sender may take it."""
    move = ctx.find_choice("group step", GroupMove, ctx.text("step"))
    action = Action.REST_GROUP if move is GroupMove.DORMANT else Action.ADMINISTER
    ctx.authorise(action, Target(group_id=ctx.group().id))
    if move is None:
        raise Refusal(
            "“{step}” is not an action you can take on a group.",
            step=ctx.text("step"),
            remedy=phrase(
                "Available actions: {steps}.",
                steps=", ".join(ctx.l10n.name("group step", offered.value) for offered in GroupMove),
            ),
        )
    return move


def _approve(ctx: Context, group: Group, move: GroupMove) -> Reply:
    draft = ctx.tx.mandates.get_draft(group.id)
    if not ctx.text("decision"):
        return _ask_for_missing(ctx)
    decision = read_decision(ctx, group)
    if draft:
        if find_mandate_end(draft.charter, ctx.tx.community.zone) <= ctx.now:
            raise Refusal(
                "The proposed mandate’s end date ({day}) has already passed.",
                day=draft.charter.end,
                remedy="Choose a later end date.",
            ).offer("Draft a new version", "amend", group.slug)
        ctx.tx.mandates.adopt(group.id, draft.charter, decision)
        ctx.tx.mandates.delete_draft(group.id)
    return _take_step(ctx, group, move, GroupStep(GroupState.APPROVED, ctx.now, ctx.member.id, decision))


def _extend(ctx: Context, group: Group, move: GroupMove) -> Reply:
    mandate = ctx.tx.mandates.get_current(group.id)
    if mandate is None:
        raise Refusal("{group} has no mandate to extend.", group=group)
    if not (ctx.text("decision") and ctx.text("until")):
        return _ask_for_missing(ctx)
    extended = replace(mandate.charter, end=_read_later_day(ctx, mandate.charter.end))
    decision = read_decision(ctx, group)
    ctx.tx.mandates.adopt(group.id, extended, decision)
    return _take_step(ctx, group, move, GroupStep(GroupState.EXTENDED, ctx.now, ctx.member.id, decision))


def _read_later_day(ctx: Context, than: date) -> date:
    day = parse_iso_date(ctx.text("until").strip())
    today = to_local(ctx.now, ctx.tx.community.zone).date()
    if day <= max(than, today):
        raise Refusal(
            "The mandate’s new end date ({day}) is too early.", day=day, remedy="Choose a later date."
        )
    return day


def _end(ctx: Context, group: Group, move: GroupMove) -> Reply:
    """Completes or closes a group, after its last open vote if there is one."""
    report = read_long_text(ctx, "report")
    reason = read_long_text(ctx, "reason")
    is_explained = report or (reason and not _needs_report(ctx, group, move))
    if _is_formal(ctx, group) and not (ctx.text("decision") and is_explained):
        return _ask_for_missing(ctx)
    ending = GroupState.COMPLETING if move is GroupMove.COMPLETE else GroupState.CLOSING
    state = ending if ctx.tx.votes.list_live_in_group(group.id) else FINAL_STATE_AFTER[ending]
    decision = read_decision(ctx, group)
    reply = _take_step(
        ctx, group, move, GroupStep(state, ctx.now, ctx.member.id, decision, "" if report else reason, report)
    )
    ctx.confirm(
        ctx.l10n.words("Wind up {group}?", group=group),
        *describe_values(ctx, {"decision": decision, "report": report, "reason": "" if report else reason}),
        ctx.l10n.text("You cannot undo this."),
        yes=_name_step(ctx, group, move)[1],
        erases=True,
    )
    return reply


def _needs_report(ctx: Context, group: Group, move: GroupMove) -> bool:
    return move is GroupMove.COMPLETE or bool(list_lead_ids(ctx.tx, group.id))


def _explain_ending(ctx: Context, group: Group) -> Element:
    if list_lead_ids(ctx.tx, group.id):
        return ctx.l10n.text("This group has a lead, so a final report is required to close it.")
    if group.state is GroupState.PROPOSED:
        return ctx.l10n.text("This group is still awaiting approval. Give a reason for rejecting it.")
    return ctx.l10n.text(
        "This group has no lead, so you can close it without a final report if you give a reason."
    )


def _can_rest_freely(ctx: Context, group: Group) -> bool:
    """A group becomes dormant without a decision if that was proposed, or if its mandate is over."""
    life = read_group_lifecycle(ctx.tx, group)
    return bool(life.find_dormancy_proposal(ctx.now) or life.has_mandate_ended(ctx.now))


def _rest(ctx: Context, group: Group, move: GroupMove) -> Reply:
    if _lacks_decision(ctx, group) and not _can_rest_freely(ctx, group):
        return _ask_for_missing(ctx)
    decision = read_decision(ctx, group)
    return _take_step(ctx, group, move, GroupStep(GroupState.DORMANT, ctx.now, ctx.member.id, decision))


def _revive(ctx: Context, group: Group, move: GroupMove) -> Reply:
    if _lacks_decision(ctx, group):
        return _ask_for_missing(ctx)
    decision = read_decision(ctx, group)
    state = read_group_lifecycle(ctx.tx, group).state_when_reactivated(ctx.now)
    return _take_step(ctx, group, move, GroupStep(state, ctx.now, ctx.member.id, decision))


def _ask_for_missing(ctx: Context) -> Reply:
    return Reply(open_form(ctx, ctx.raw_values))


def _take_step(ctx: Context, group: Group, move: GroupMove, step: GroupStep) -> Reply:
    title, act = _name_step(ctx, group, move)
    until = ctx.text("until") if move is GroupMove.EXTEND else ""
    facts = describe_values(ctx, {"decision": step.decision, "until": until})
    ctx.propose(ctx.l10n.words("{act}?", act=title), *facts, yes=act)
    take_step(ctx.tx, group.id, step)
    changed = ctx.tx.groups.get(group.id)
    return ctx.show(
        changed.name_in(ctx.language),
        *(
            lifecycle.render_ending(ctx.tx, changed, ctx.l10n)
            or lifecycle.render_last_step(ctx.tx, changed, ctx.l10n)
        ),
        ctx.l10n.text("The group’s members will be notified."),
        ctx.button("View group", "show", changed.slug),
    )


_MOVES: Mapping[GroupMove, Callable[[Context, Group, GroupMove], Reply]] = {
    GroupMove.APPROVE: _approve,
    GroupMove.EXTEND: _extend,
    GroupMove.COMPLETE: _end,
    GroupMove.CLOSE: _end,
    GroupMove.DORMANT: _rest,
    GroupMove.REVIVE: _revive,
}


def _require_outdated_mandates(ctx: Context) -> None:
    if not list_outdated_groups(ctx.tx):
        raise Refusal(
            "No imported mandates need to be extended.",
            remedy="Each group’s page shows when its mandate ends.",
        )


@router.command(
    "prolong",
    Action.ADMINISTER,
    summary="Extend all mandates that had already ended when they were imported",
    example="prolong until 2028-12-31",
    params=(UNTIL,),
    title="Extend mandates",
    submit="Extend mandates",
    hidden=True,
    is_offered=uses_mandates,
    requires=_require_outdated_mandates,
)
def prolong(ctx: Context) -> Reply:
    """Nobody gets a message, because nothing changes for the members."""
    groups = list_outdated_groups(ctx.tx)
    day = _read_later_day(ctx, date.min)
    decision = ctx.l10n.words("Extended by the secretariat")
    in_force = ctx.tx.mandates.map_current()
    for group in groups:
        ctx.tx.mandates.adopt(group.id, replace(in_force[group.id].charter, end=day), decision)
        ctx.log("mandate-prolonged", Key.GROUP.of(group.id), until=day.isoformat())
        plan_next_step(ctx.tx, group)
    names = ", ".join(group.name_in(ctx.language) for group in groups)
    return ctx.done(
        "Mandates extended", ctx.l10n.text("New end date for {groups}: {day}.", day=day, groups=names)
    )
