"""Command to propose a group. Nobody can join before it is approved."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.params import build_translated_options
from bot.commands.registry import Router
from bot.domain.community import Charter, GroupEntry, GroupKind
from bot.domain.groups.mandate_text import EMPTY_CHARTER, revise_charter
from bot.domain.instants import to_local
from bot.domain.keys import Key
from bot.domain.policy import Action
from bot.facts.organisations import has_organisations
from bot.facts.prompts import list_secretary_ids
from bot.groups.cards import mandates as cards
from bot.groups.cards.lifecycle import GroupProposed
from bot.groups.cards.overview import render_purpose
from bot.groups.commands.groups import offer_new_group
from bot.groups.commands.mandate_drafts import DELIVERABLES, END, OBJECTIVES, PURPOSE
from bot.groups.lifecycle import tell_members
from bot.groups.names import build_translations, check_names, check_purpose, make_slug, read_translated
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Form, Style

router = Router()

_KINDS = (GroupKind.WORKING, GroupKind.INFORMATION)
KIND = Param("kind", Takes.WORD, "Type", keyword="as", options=build_translated_options("group kind", _KINDS))


def _build_proposal_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """It has the name in each of the community's languages. A named working group needs its mandate."""
    kind = ctx.find_choice("group kind", _KINDS, values.get("kind", "")) or GroupKind.WORKING
    needed = {"name"}
    if values.get("name") and kind is GroupKind.WORKING:
        needed |= {OBJECTIVES.name, PURPOSE.name, END.name}
    params = tuple(replace(param, optional=param.name not in needed) for param in ctx.command.params)
    remark = ctx.l10n.text("A working group also needs objectives, a purpose and an end date.")
    intro = () if values.get("name") else (remark,)
    form = build_form(ctx, replace(ctx.command, params=params), {**values, KIND.name: kind.value}, intro)
    translations = build_translations(ctx, "name", ctx.request.args.by_name)
    inputs = (form.inputs[0], *translations, *form.inputs[1:])
    return replace(form, inputs=inputs, others=offer_new_group(ctx))


@router.command(
    "propose",
    Action.PROPOSE_GROUP,
    Action.ADMINISTER,
    summary="Propose a group",
    example="propose “Cash and markets”",
    params=(
        Param("name", Takes.LINE, "Name"),
        *(replace(param, optional=True) for param in (OBJECTIVES, PURPOSE, END, KIND, DELIVERABLES)),
    ),
    title="Propose a group",
    submit="Propose group",
    form=_build_proposal_form,
    is_offered=has_organisations,
)
def propose(ctx: Context) -> Reply:
    is_secretary = ctx.is_allowed(Action.ADMINISTER)
    ctx.authorise(Action.ADMINISTER if is_secretary else Action.PROPOSE_GROUP)
    kind = _read_kind(ctx)
    given = {**ctx.request.args.by_name, "name": ctx.text("name"), "purpose": ctx.text("purpose")}
    names = check_names(ctx.tx, read_translated(ctx, "name", given))
    has_mandate = kind is GroupKind.WORKING
    if has_mandate and not all(ctx.text(param.name) for param in (OBJECTIVES, PURPOSE, END)):
        return Reply(open_form(ctx, ctx.raw_values))
    if not has_mandate and any(ctx.text(param.name) for param in (OBJECTIVES, END, DELIVERABLES)):
        return _refuse_mandate(ctx)
    charter = _read_charter(ctx) if has_mandate else None
    purpose = () if has_mandate else check_purpose(read_translated(ctx, "purpose", given))
    entry = GroupEntry(make_slug(ctx.tx, names), kind, names, (), purpose=purpose)
    proposed = ctx.tx.groups.propose(entry, ctx.member.id)
    if charter:
        ctx.tx.mandates.save_draft(proposed.id, charter, ctx.member.id)
    ctx.log("group-proposed", Key.GROUP.of(proposed.id), group=entry.slug)
    secretaries = set(list_secretary_ids(ctx.tx)) - {ctx.member.id}
    tell_members(ctx.tx, GroupProposed(proposed.id), secretaries)
    told = ctx.l10n.text(
        "The secretariat has been notified. Once it approves the group, organisations can join. "
        "Those that join in the first {days} days will be its founding members.",
        days=ctx.tx.community.founding_period.days,
    )
    return ctx.done(
        "Group proposed",
        ctx.l10n.text("{group}", group=proposed),
        *(cards.render_draft(charter, ctx.l10n) if charter else render_purpose(proposed, ctx.l10n)),
        ctx.button("Approve group", "group", entry.slug, "approve", style=Style.PRIMARY)
        if is_secretary
        else told,
        ctx.button("View group", "show", entry.slug),
        ctx.button("See groups", "groups"),
    ).as_step()


def _refuse_mandate(ctx: Context) -> Reply:
    """Returns the form with all that was written, so that the writer can change the kind or the texts."""
    reason = ctx.l10n.words(
        "Only working groups can have objectives, deliverables and an end date. "
        "Remove these or change the group type."
    )
    notice = ctx.l10n.paragraph(reason, style=Style.NOTICE)
    form = open_form(ctx, ctx.raw_values)
    return Reply(replace(form, intro=(notice, *form.intro)), refused=True, about=KIND.name, error=reason)


def _read_kind(ctx: Context) -> GroupKind:
    if "kind" not in ctx.values:
        return GroupKind.WORKING
    unknown = gettext_noop("You cannot propose a group of type “{word}”.")
    return ctx.require_choice("group kind", _KINDS, ctx.text("kind"), unknown)


def _read_charter(ctx: Context) -> Charter:
    today = to_local(ctx.now, ctx.tx.community.zone).date()
    fields = {
        p.name: ctx.text(p.name) for p in (OBJECTIVES, PURPOSE, END, DELIVERABLES) if p.name in ctx.values
    }
    return revise_charter(
        EMPTY_CHARTER, {**fields, "start": today.isoformat()}, ctx.tx.community.languages[0]
    )
