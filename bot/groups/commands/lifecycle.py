"""Commands that change a group's status: approve, extend, complete, close, make dormant or reactivate.

A *move* (`GroupMove`) is one of these actions. The sender names it in the argument “step”, and
`_MOVE_HANDLERS` has a function for each. A `GroupStep` is the resulting entry in the group's history.

A group with a mandate (its adopted terms of reference, whose content is a `Charter`) needs a *decision* for a
change. That is a text which names a vote in Plenary (“vote 12”) or a decision in the minutes. `read_decision`
checks that a named vote has passed. The permission `Action.REST_GROUP` allows only making a group dormant;
all other moves need a secretary (`Action.ADMINISTER`).

`ctx.confirm` always asks the sender, and `ctx.propose` only if the command was guessed or would notify many
people. Asking rolls back everything that the command has stored.
"""

from collections.abc import Callable, Mapping
from dataclasses import replace
from datetime import date

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, describe_values, open_form
from bot.commands.params import GROUP_PARAM
from bot.commands.registry import Router
from bot.domain.expecting import expect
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
from bot.groups.cards.privacy import render_common_note
from bot.groups.decisions import DECISION_PARAM, read_decision, read_long_text
from bot.groups.forms import build_group_form
from bot.groups.lifecycle import change_group_state, has_live_vote, plan_next_step
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Element, Form

router = Router()

REPORT_PARAM = Param(
    "report",
    Takes.TEXT,
    "Final report",
    keyword="report",
    hint="What the group achieved and where to find its outputs",
)
REASON_PARAM = Param(
    "reason", Takes.TEXT, "Reason", keyword="because", hint="Explain why there is no final report"
)
UNTIL_PARAM = Param("until", Takes.MOMENT, "End date (inclusive)", keyword="until", is_time_optional=True)


def _list_move_options(ctx: Context) -> list[tuple[str, str]]:
    """Returns the actions that the form offers. Everybody but a secretary can only make a group dormant."""
    allowed_moves = list(GroupMove) if ctx.is_allowed(Action.ADMINISTER) else [GroupMove.DORMANT]
    moves = (move for move in allowed_moves if move is not GroupMove.EXTEND or uses_mandates(ctx.tx))
    return [(move.value, ctx.l10n.name("group step", move.value)) for move in moves]


STEP_PARAM = Param("step", Takes.WORD, "Action", options=_list_move_options, key=True)

_FORM_TITLES = {
    GroupMove.APPROVE: gettext_noop("Approve {group}"),
    GroupMove.EXTEND: gettext_noop("Extend {group}’s mandate"),
    GroupMove.COMPLETE: gettext_noop("Mark {group} as completed"),
    GroupMove.CLOSE: gettext_noop("Close {group}"),
    GroupMove.DORMANT: gettext_noop("Make {group} dormant"),
    GroupMove.REVIVE: gettext_noop("Reactivate {group}"),
}
_SUBMIT_LABELS = {
    GroupMove.APPROVE: gettext_noop("Approve group"),
    GroupMove.EXTEND: gettext_noop("Extend mandate"),
    GroupMove.COMPLETE: gettext_noop("Mark group as completed"),
    GroupMove.CLOSE: gettext_noop("Close group"),
    GroupMove.DORMANT: gettext_noop("Make group dormant"),
    GroupMove.REVIVE: gettext_noop("Reactivate group"),
}


def _get_title_and_label(ctx: Context, group: Group, move: GroupMove) -> tuple[str, str]:
    """Returns the translated title of an action's form, and the label of its button."""
    return ctx.l10n.words(_FORM_TITLES[move], group=group), ctx.l10n.words(_SUBMIT_LABELS[move])


def _is_formal(ctx: Context, group: Group) -> bool:
    """Whether changing the group's status needs a decision, and ending it needs a report or a reason.

    A secretary needs neither, unless the group has a mandate or is only proposed.
    """
    has_mandate = ctx.tx.mandates.get_current(group.id) is not None
    return has_mandate or group.state is GroupState.PROPOSED or not ctx.is_allowed(Action.ADMINISTER)


def _lacks_decision(ctx: Context, group: Group) -> bool:
    return not ctx.text("decision") and _is_formal(ctx, group)


def _build_step_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form for the chosen action.

    If the group or the action is missing, it asks for them first.
    """
    if "group" not in ctx.values or "step" not in ctx.values:
        return build_form(ctx, ctx.command, values)
    group = ctx.group()
    move = _read_move(ctx)
    params = _list_formal_params(ctx, group, move, values)
    intro = _render_formal_intro(ctx, group, move)
    if not _is_formal(ctx, group):  # nothing is required, so there is nothing to explain
        params = tuple(replace(param, optional=True) for param in params)
        intro = []
    title, submit_label = _get_title_and_label(ctx, group, move)
    initial_values = {**values, "step": move.value}
    return build_group_form(
        ctx,
        group,
        (GROUP_PARAM, STEP_PARAM, *params),
        initial_values,
        title=title,
        submit=submit_label,
        intro=intro,
    )


def _list_formal_params(
    ctx: Context, group: Group, move: GroupMove, values: Mapping[str, str]
) -> tuple[Param, ...]:
    """Returns the inputs that the action needs if the change `_is_formal`."""
    if move is GroupMove.EXTEND:
        return (UNTIL_PARAM, DECISION_PARAM)
    if move is GroupMove.DORMANT:
        return (replace(DECISION_PARAM, optional=_can_skip_dormancy_decision(ctx, group)),)
    if move in (GroupMove.COMPLETE, GroupMove.CLOSE):
        asks_for_report = _needs_report(ctx, group, move) or values.get("report")
        return (DECISION_PARAM, REPORT_PARAM if asks_for_report else REASON_PARAM)
    return (DECISION_PARAM,)


def _render_formal_intro(ctx: Context, group: Group, move: GroupMove) -> list[Element]:
    """Renders the text above those inputs: the mandate to approve, or what ending the group needs."""
    if move is GroupMove.APPROVE:
        draft = ctx.tx.mandates.get_draft(group.id)
        return mandates.render_draft(draft.charter, ctx.l10n) if draft else []
    if move in (GroupMove.COMPLETE, GroupMove.CLOSE):
        return [_render_closing_hint(ctx, group)]
    return []


def _require_possible_step(ctx: Context) -> None:
    move = _read_move(ctx) if ctx.text("step") else None
    # `_read_move` checks the right to a named action. Without one, check the right to make the group dormant
    # (`REST_GROUP`), because everybody who may take any action has it.
    if move is None:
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
    if move is GroupMove.EXTEND and ctx.tx.mandates.get_current(group.id) is None:
        raise Refusal("{group} has no mandate to extend.", group=group)


@router.command(
    "group",
    Action.ADMINISTER,
    Action.REST_GROUP,
    summary="Apply a decision to approve, extend, complete, reactivate or close a group, or make it dormant",
    example="group {group} close under “Decision 4” report “All modules are on the site.”",
    params=(
        replace(GROUP_PARAM, key=True),
        STEP_PARAM,
        *(
            replace(param, optional=True)
            for param in (DECISION_PARAM, UNTIL_PARAM, REPORT_PARAM, REASON_PARAM)
        ),
    ),
    title="Change group status",
    submit="Change status",
    form=_build_step_form,
    requires=_require_possible_step,
    admits_outsiders=True,
)
def change_group(ctx: Context) -> Reply:
    move = _read_move(ctx)
    group = ctx.tx.groups.lock(ctx.group().id)
    return _MOVE_HANDLERS[move](ctx, group, move)


def _read_move(ctx: Context) -> GroupMove:
    """Returns the requested action. Refuses if it is unknown, or if the sender may not take it."""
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


def _approve_group(ctx: Context, group: Group, move: GroupMove) -> Reply:
    """Approves a proposed group, and adopts its draft mandate if it has one."""
    draft = ctx.tx.mandates.get_draft(group.id)
    if not ctx.text("decision"):
        return _ask_for_missing_values(ctx)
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
    return _apply_step(ctx, group, move, GroupStep(GroupState.APPROVED, ctx.now, ctx.member.id, decision))


def _extend_mandate(ctx: Context, group: Group, move: GroupMove) -> Reply:
    """Adopts a new version of the mandate that differs only in its end date."""
    mandate = expect(ctx.tx.mandates.get_current(group.id))
    if not (ctx.text("decision") and ctx.text("until")):
        return _ask_for_missing_values(ctx)
    extended_charter = replace(mandate.charter, end=_read_new_end_date(ctx, mandate.charter.end))
    decision = read_decision(ctx, group)
    ctx.tx.mandates.adopt(group.id, extended_charter, decision)
    return _apply_step(ctx, group, move, GroupStep(GroupState.EXTENDED, ctx.now, ctx.member.id, decision))


def _read_new_end_date(ctx: Context, current_end: date) -> date:
    """Returns the date in the argument “until”. Refuses unless it is after both today and `current_end`."""
    day = parse_iso_date(ctx.text("until").strip())
    today = to_local(ctx.now, ctx.tx.community.zone).date()
    if day <= max(current_end, today):
        raise Refusal(
            "The mandate’s new end date ({day}) is too early.", day=day, remedy="Choose a later date."
        )
    return day


def _end_group(ctx: Context, group: Group, move: GroupMove) -> Reply:
    """Completes or closes a group.

    If it has open votes, it is only “completing” or “closing” until they end.
    """
    report = read_long_text(ctx, "report")
    reason = read_long_text(ctx, "reason")
    is_explained = report or (reason and not _needs_report(ctx, group, move))
    if _is_formal(ctx, group) and not (ctx.text("decision") and is_explained):
        return _ask_for_missing_values(ctx)
    pending_state = GroupState.COMPLETING if move is GroupMove.COMPLETE else GroupState.CLOSING
    state = pending_state if has_live_vote(ctx.tx, group.id) else FINAL_STATE_AFTER[pending_state]
    decision = read_decision(ctx, group)
    if report:  # a reason only explains why there is no report
        reason = ""
    step = GroupStep(state, ctx.now, ctx.member.id, decision, reason, report)
    reply = _apply_step(ctx, group, move, step)
    _, submit_label = _get_title_and_label(ctx, group, move)
    ctx.confirm(
        ctx.l10n.words("Wind up {group}?", group=group),
        *describe_values(ctx, {"decision": decision, "report": report, "reason": reason}),
        render_common_note(group, ctx.l10n) if report else None,
        ctx.l10n.text("You cannot undo this."),
        yes=submit_label,
        erases=True,
    )
    return reply


def _needs_report(ctx: Context, group: Group, move: GroupMove) -> bool:
    """Whether ending the group needs a final report. Otherwise a reason is enough."""
    return move is GroupMove.COMPLETE or bool(list_lead_ids(ctx.tx, group.id))


def _render_closing_hint(ctx: Context, group: Group) -> Element:
    if list_lead_ids(ctx.tx, group.id):
        return ctx.l10n.text("This group has a lead, so a final report is required to close it.")
    if group.state is GroupState.PROPOSED:
        return ctx.l10n.text("This group is still awaiting approval. Give a reason for rejecting it.")
    return ctx.l10n.text(
        "This group has no lead, so you can close it without a final report if you give a reason."
    )


def _can_skip_dormancy_decision(ctx: Context, group: Group) -> bool:
    """Whether the group can be made dormant without a decision.

    It can if its mandate has ended, or if Plenary has proposed dormancy because the group has been idle or
    without a lead for too long.
    """
    group_lifecycle = read_group_lifecycle(ctx.tx, group)
    return bool(group_lifecycle.find_dormancy_proposal(ctx.now) or group_lifecycle.has_mandate_ended(ctx.now))


def _make_dormant(ctx: Context, group: Group, move: GroupMove) -> Reply:
    if _lacks_decision(ctx, group) and not _can_skip_dormancy_decision(ctx, group):
        return _ask_for_missing_values(ctx)
    decision = read_decision(ctx, group)
    return _apply_step(ctx, group, move, GroupStep(GroupState.DORMANT, ctx.now, ctx.member.id, decision))


def _reactivate(ctx: Context, group: Group, move: GroupMove) -> Reply:
    if _lacks_decision(ctx, group):
        return _ask_for_missing_values(ctx)
    decision = read_decision(ctx, group)
    # The group becomes active or, if its mandate has ended, goes under review.
    state = read_group_lifecycle(ctx.tx, group).state_when_reactivated(ctx.now)
    return _apply_step(ctx, group, move, GroupStep(state, ctx.now, ctx.member.id, decision))


def _ask_for_missing_values(ctx: Context) -> Reply:
    return Reply(open_form(ctx, ctx.raw_values))


def _apply_step(ctx: Context, group: Group, move: GroupMove, step: GroupStep) -> Reply:
    """Adds the step to the group's history, notifies its members, and shows the new status."""
    title, submit_label = _get_title_and_label(ctx, group, move)
    until = ctx.text("until") if move is GroupMove.EXTEND else ""
    details = describe_values(ctx, {"decision": step.decision, "until": until})
    ctx.propose(ctx.l10n.words("{act}?", act=title), *details, yes=submit_label)
    change_group_state(ctx.tx, group.id, step)
    changed_group = ctx.tx.groups.get(group.id)
    return ctx.show(
        changed_group.name_in(ctx.language),
        *(
            lifecycle.render_ending(ctx.tx, changed_group, ctx.l10n)
            or lifecycle.render_last_step(ctx.tx, changed_group, ctx.l10n)
        ),
        ctx.l10n.text("The group’s members will be notified."),
        ctx.button("View group", "show", changed_group.slug),
    )


_MOVE_HANDLERS: Mapping[GroupMove, Callable[[Context, Group, GroupMove], Reply]] = {
    GroupMove.APPROVE: _approve_group,
    GroupMove.EXTEND: _extend_mandate,
    GroupMove.COMPLETE: _end_group,
    GroupMove.CLOSE: _end_group,
    GroupMove.DORMANT: _make_dormant,
    GroupMove.REVIVE: _reactivate,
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
    params=(UNTIL_PARAM,),
    title="Extend mandates",
    submit="Extend mandates",
    hidden=True,
    is_offered=uses_mandates,
    requires=_require_outdated_mandates,
)
def extend_outdated_mandates(ctx: Context) -> Reply:
    """Sets one new end date for all mandates that had already ended when they were imported.

    Nobody gets a message, because nothing changes for the members.
    """
    groups = list_outdated_groups(ctx.tx)
    day = _read_new_end_date(ctx, current_end=date.min)  # any day after today will do
    decision = ctx.l10n.words("Extended by the secretariat")
    current_mandates = ctx.tx.mandates.map_current()
    for group in groups:
        ctx.tx.mandates.adopt(group.id, replace(current_mandates[group.id].charter, end=day), decision)
        ctx.log("mandate-prolonged", Key.GROUP.of(group.id), until=day.isoformat())
        # Set the timer for the group's next automatic change of status.
        plan_next_step(ctx.tx, group)
    names = ", ".join(group.name_in(ctx.language) for group in groups)
    return ctx.done(
        "Mandates extended", ctx.l10n.text("New end date for {groups}: {day}.", day=day, groups=names)
    )
