"""The command to propose a new group, which nobody can join until a secretary has approved it.

The proposal of a working group includes a draft of its mandate (a `Charter`): objectives, a purpose and an
end date. An information-sharing group has no mandate, only a name and perhaps a purpose.
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.params import build_translated_options
from bot.commands.registry import Router
from bot.domain.community import Charter, GroupEntry, GroupKind
from bot.domain.groups.groups import Group
from bot.domain.groups.mandate_text import EMPTY_CHARTER, revise_charter
from bot.domain.instants import to_local
from bot.domain.keys import Key
from bot.domain.policy import Action
from bot.facts.organisations import has_organisations
from bot.facts.prompts import list_secretary_ids
from bot.groups.cards import mandates as cards
from bot.groups.cards.lifecycle import GroupProposed
from bot.groups.cards.overview import render_purpose
from bot.groups.commands.groups import new_group_buttons
from bot.groups.commands.mandate_drafts import (
    DELIVERABLES_PARAM,
    END_DATE_PARAM,
    OBJECTIVES_PARAM,
    PURPOSE_PARAM,
)
from bot.groups.lifecycle import send_group_notice
from bot.groups.names import build_translation_inputs, check_names, check_purpose, make_slug, read_translated
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Form, Style

router = Router()

_PROPOSABLE_KINDS = (GroupKind.WORKING, GroupKind.INFORMATION)
_REQUIRED_MANDATE_PARAMS = (OBJECTIVES_PARAM, PURPOSE_PARAM, END_DATE_PARAM)
_MANDATE_ONLY_PARAMS = (OBJECTIVES_PARAM, END_DATE_PARAM, DELIVERABLES_PARAM)
KIND_PARAM = Param(
    "kind",
    Takes.WORD,
    "Type",
    keyword="as",
    options=build_translated_options("group kind", _PROPOSABLE_KINDS),
)


def _build_proposal_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form, with an input for the name in each of the community's languages.

    At first only the name is required. Once a working group has a name, the fields of its mandate are too.
    """
    kind = ctx.find_choice("group kind", _PROPOSABLE_KINDS, values.get("kind", "")) or GroupKind.WORKING
    required_fields = {"name"}
    if values.get("name") and kind is GroupKind.WORKING:
        required_fields |= {param.name for param in _REQUIRED_MANDATE_PARAMS}
    params = tuple(replace(param, optional=param.name not in required_fields) for param in ctx.command.params)
    mandate_note = ctx.l10n.text("A working group also needs objectives, a purpose and an end date.")
    intro = () if values.get("name") else (mandate_note,)
    form = build_form(
        ctx, replace(ctx.command, params=params), {**values, KIND_PARAM.name: kind.value}, intro
    )
    translations = build_translation_inputs(ctx, "name", ctx.request.args.by_name)
    name_input, *other_inputs = form.inputs
    inputs = (name_input, *translations, *other_inputs)
    # `others` are buttons next to the one that submits: here *Create a group*, for a secretary.
    return replace(form, inputs=inputs, others=new_group_buttons(ctx))


@router.command(
    "propose",
    Action.PROPOSE_GROUP,
    Action.ADMINISTER,
    summary="Propose a group",
    example="propose “Cash and markets”",
    params=(
        Param("name", Takes.LINE, "Name"),
        *(
            replace(param, optional=True)
            for param in (OBJECTIVES_PARAM, PURPOSE_PARAM, END_DATE_PARAM, KIND_PARAM, DELIVERABLES_PARAM)
        ),
    ),
    title="Propose a group",
    submit="Propose group",
    form=_build_proposal_form,
    is_offered=has_organisations,
)
def propose_group(ctx: Context) -> Reply:
    is_secretary = ctx.is_allowed(Action.ADMINISTER)
    ctx.authorise(Action.ADMINISTER if is_secretary else Action.PROPOSE_GROUP)
    kind = _read_kind(ctx)
    values = {**ctx.request.args.by_name, "name": ctx.text("name"), "purpose": ctx.text("purpose")}
    names = check_names(ctx.tx, ctx.localizers, read_translated(ctx, "name", values))
    has_mandate = kind is GroupKind.WORKING
    if has_mandate and not all(ctx.text(param.name) for param in _REQUIRED_MANDATE_PARAMS):
        return Reply(open_form(ctx, ctx.raw_values))
    if not has_mandate and any(ctx.text(param.name) for param in _MANDATE_ONLY_PARAMS):
        return _refuse_mandate_fields(ctx)
    charter = _read_charter(ctx) if has_mandate else None
    purpose = () if has_mandate else check_purpose(read_translated(ctx, "purpose", values))
    entry = GroupEntry(make_slug(ctx.tx, names), kind, names, aliases=(), purpose=purpose)
    group = ctx.tx.groups.propose(entry, ctx.member.id)
    if charter:
        ctx.tx.mandates.save_draft(group.id, charter, ctx.member.id)
    ctx.log("group-proposed", Key.GROUP.of(group.id), group=entry.slug)
    secretaries = set(list_secretary_ids(ctx.tx)) - {ctx.member.id}
    send_group_notice(ctx.tx, GroupProposed(group.id), secretaries)
    return _show_proposal(ctx, group, charter, is_secretary=is_secretary)


def _show_proposal(ctx: Context, group: Group, charter: Charter | None, *, is_secretary: bool) -> Reply:
    """Returns the receipt.

    It is marked as a *step*: a private message that the reply to its buttons replaces.
    """
    secretariat_note = ctx.l10n.text(
        "The secretariat has been notified. Once it approves the group, organisations can join. "
        "Those that join in the first {days} days will be its founding members.",
        days=ctx.tx.community.founding_period.days,
    )
    approve_button = ctx.button("Approve group", "group", group.slug, "approve", style=Style.PRIMARY)
    description = cards.render_draft(charter, ctx.l10n) if charter else render_purpose(group, ctx.l10n)
    return ctx.done(
        "Group proposed",
        ctx.l10n.text("{group}", group=group),
        *description,
        approve_button if is_secretary else secretariat_note,
        ctx.button("View group", "show", group.slug),
        ctx.button("See groups", "groups"),
    ).as_step()


def _refuse_mandate_fields(ctx: Context) -> Reply:
    """Refuses a mandate for a group that is no working group.

    It returns the form with everything that was entered, so that the sender can change the type or the texts.
    """
    reason = ctx.l10n.words(
        "Only working groups can have objectives, deliverables and an end date. "
        "Remove these or change the group type."
    )
    notice = ctx.l10n.paragraph(reason, style=Style.NOTICE)
    form = open_form(ctx, ctx.raw_values)
    return Reply(
        replace(form, intro=(notice, *form.intro)), refused=True, about=KIND_PARAM.name, error=reason
    )


def _read_kind(ctx: Context) -> GroupKind:
    if "kind" not in ctx.values:
        return GroupKind.WORKING
    unknown = gettext_noop("You cannot propose a group of type “{word}”.")
    return ctx.require_choice("group kind", _PROPOSABLE_KINDS, ctx.text("kind"), unknown)


def _read_charter(ctx: Context) -> Charter:
    today = to_local(ctx.now, ctx.tx.community.zone).date()
    fields = {
        p.name: ctx.text(p.name)
        for p in (OBJECTIVES_PARAM, PURPOSE_PARAM, END_DATE_PARAM, DELIVERABLES_PARAM)
        if p.name in ctx.values
    }
    return revise_charter(
        EMPTY_CHARTER, {**fields, "start": today.isoformat()}, ctx.tx.community.languages[0]
    )
