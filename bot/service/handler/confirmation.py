"""Decides whether Plenary asks before it acts, and builds that question.

It asks if a handler calls `Context.confirm`, if it has guessed a command that changes something, and if many
people would get a message. It asks once more if the question is no longer true when its button is pressed.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import datetime

from bot.commands.command import Takes
from bot.commands.context import ArgumentValue, Context
from bot.commands.fitting import CHOICE_TYPES
from bot.commands.forms import describe_values, format_form_title, format_submit_label
from bot.commands.left_out import build_left_out_field
from bot.commands.periods import split_period
from bot.commands.proposals import (
    AGREEMENT_FIELD,
    CONFIRMATION_FIELDS,
    LEFT_OUT_FIELD,
    OPEN_FORM_FIELD,
    PROPOSAL_ACCEPTED,
    QUESTION_DIGEST_FIELD,
    QUESTION_HASH_LENGTH,
    QUESTION_ID_FIELD,
    VARIANT_FIELD,
    WARNING_ACCEPTED,
    Proposal,
    hash_proposal,
)
from bot.domain.dates import find_dates
from bot.domain.groups.groups import Group
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.domain.spelling import hash_text
from bot.domain.text_limits import LONGEST_ARGUMENT
from bot.files.attaching import list_offered_ids, write_file_ids
from bot.notifications.notification import MessageEdit
from bot.notifications.reach import render_reach
from bot.prompts.previews import name_readers, preview_messages, select_arriving
from bot.requests import Args, Reply
from bot.service.handler.special_cases import SHOWS_OWN_TIME_ZONES
from bot.views import Button, Element, Form, Paragraph, Several, Style

MANY = 5
"""From this many people on, a command that sends them a message asks first."""
LONGEST_CARRIED = 500
"""Characters of the longest text that a form carries without showing it."""


def find_confirmation(ctx: Context) -> Proposal | None:
    """Returns the question to ask before the handler's changes may be committed; None if there is none."""
    if ctx.skips_confirmation:
        return None
    if ctx.has_confirmed or AGREEMENT_FIELD in ctx.request.args.by_name:
        return _find_changed_question(ctx)
    proposal = ctx.proposals[-1] if ctx.proposals else None
    is_guess = ctx.request.is_guess and not ctx.command.only_shows
    asks_if_many = not (ctx.command.never_asks or ctx.agrees_to_recipients)
    if is_guess or (asks_if_many and _count_readers(ctx, proposal) >= MANY):
        return proposal or _propose_values(ctx)
    return None


def _find_changed_question(ctx: Context) -> Proposal | None:
    """The question as it is now, if the reader has agreed to one that said something else."""
    shown = ctx.request.args.by_name.get(QUESTION_DIGEST_FIELD)
    if not (shown and ctx.proposals) or shown in map(hash_proposal, ctx.proposals):
        return None
    proposal = max(reversed(ctx.proposals), key=lambda one: one.is_warning)
    notice = ctx.l10n.text(
        "The details have changed since you were asked to confirm. Check them again.", Style.NOTICE
    )
    return replace(proposal, body=(notice, *proposal.body))


def _list_messages(ctx: Context) -> list[Prompt]:
    """The messages that the handler has planned and that would arrive, without edits of old ones."""
    new = [prompt for prompt in ctx.tx.deliveries.planned if prompt.kind != MessageEdit.name]
    return select_arriving(ctx, new)


def _count_readers(ctx: Context, proposal: Proposal | None) -> int:
    """How many people get a message. Secretaries do not count, because reading it is their job."""
    if proposal and proposal.reach:
        return len(proposal.reach.arrivals.keys() - {ctx.member.id})
    readers = {prompt.member_id for prompt in _list_messages(ctx)} - {None, ctx.member.id}
    if len(readers) >= MANY:
        readers -= {secretary.id for secretary in ctx.tx.people.list_with_role("secretary")}
    return len(readers)


def _propose_values(ctx: Context) -> Proposal:
    title = ctx.l10n.words("{act}?", act=format_form_title(ctx.command, ctx.l10n))
    return Proposal(
        title, tuple(describe_values(ctx, ctx.values)), format_submit_label(ctx.command, ctx.l10n)
    )


def ask_for_confirmation(ctx: Context, proposal: Proposal) -> Reply:
    """The question. Its button sends all values again; if they are too long for one, it is a form."""
    values = _write_values(ctx)
    agreed = {
        AGREEMENT_FIELD: WARNING_ACCEPTED if proposal.is_warning else PROPOSAL_ACCEPTED,
        QUESTION_ID_FIELD: hash_text(ctx.request_key)[:QUESTION_HASH_LENGTH],
        **build_left_out_field(ctx),
    }
    texts = [part for part in proposal.body if part is not None and not isinstance(part, Button)]
    others = [part for part in proposal.body if isinstance(part, Button)]
    body = (*texts, *_describe_places(ctx), *_describe_readers(ctx, proposal))
    size = sum(map(len, values.values())) + len(agreed.get(LEFT_OUT_FIELD, ""))
    if proposal.inputs or size > LONGEST_ARGUMENT:
        return Reply(_build_question_form(ctx, proposal, {**values, **agreed}, body), is_question=True)
    if proposal in ctx.proposals or (
        proposal.is_warning and QUESTION_DIGEST_FIELD not in ctx.request.args.by_name
    ):
        agreed[QUESTION_DIGEST_FIELD] = hash_proposal(proposal)
    style = Style.DANGER if proposal.erases else Style.PRIMARY
    yes = Button(proposal.yes, ctx.command.name, _pack(ctx, {**values, **agreed}).to_button(), style)
    variant = _offer_variant(ctx, proposal, {**values, **agreed}) if proposal.variant else None
    edit = _offer_form(ctx, values) if _can_edit(ctx, proposal) else None
    return Reply(ctx.l10n.card(proposal.title, *body, yes, variant, edit, *others), is_question=True)


def _offer_variant(ctx: Context, proposal: Proposal, values: Mapping[str, str]) -> Button:
    args = _pack(ctx, {**values, VARIANT_FIELD: WARNING_ACCEPTED})
    return Button(proposal.variant, ctx.command.name, args.to_button())


def _describe_places(ctx: Context) -> Iterator[Element]:
    """Repeats each time that was typed for another time zone: “You wrote Fri, 15:00 (Nairobi time)”."""
    if ctx.command.name in SHOWS_OWN_TIME_ZONES:
        return
    l10n = ctx.l10n
    own = ctx.member.zone
    times = (p for p in ctx.command.params if p.takes in (Takes.MOMENT, Takes.PERIOD, Takes.WHEN))
    for param in times:
        words = split_period(ctx.raw_values.get(param.name, "")).start
        for meant in find_dates(words, ctx.now, own, l10n.vocabulary, l10n.zones_of)[:1]:
            local, _, zone = meant.rpartition(" ")
            if ":" in local and zone != own:
                at = datetime.fromisoformat(local)
                time = f"{l10n.weekday(at.date())}, {l10n.hour(at, zone)}"
                yield l10n.text("You entered {time}.", Style.MUTED, time=time)


def _describe_readers(ctx: Context, proposal: Proposal) -> Iterator[Element]:
    if proposal.reach:
        yield from filter(None, [render_reach(proposal.reach, ctx.l10n, ctx.member.zone)])
        return
    messages = preview_messages(ctx, _list_messages(ctx))
    if proposal.is_warning and messages:
        yield from name_readers(ctx, messages)
    elif count := len({reader for message in messages for reader in message.readers}):
        yield ctx.l10n.count_text(
            "{count} person will receive a message.",
            "{count} people will receive a message.",
            count,
            Style.MUTED,
        )


def _write_values(ctx: Context) -> dict[str, str]:
    """Everything that the request has said, in words that mean the same when the button is pressed."""
    sent = {name: text for name, text in ctx.request.args.by_name.items() if name not in CONFIRMATION_FIELDS}
    values = {name: _write_value(value) for name, value in ctx.values.items()}
    return {**sent, **values, **write_file_ids(list_offered_ids(ctx)), **ctx.pinned_values}


def _write_value(value: ArgumentValue) -> str:
    match value:
        case str():
            return value
        case Group():
            return value.slug
        case Member():
            return f"#{value.id}"
        case _:
            return value.name


def _pack(ctx: Context, values: Mapping[str, str]) -> Args:
    return Args.from_form(values) if ctx.request.args.fields else Args.from_names(values)


def _can_edit(ctx: Context, proposal: Proposal) -> bool:
    """Whether a form would offer more than the choice of the thing that the question is about."""
    written = [param for param in ctx.command.params if param.takes not in CHOICE_TYPES and not param.key]
    return any(param.name in ctx.values for param in written) and not proposal.erases


def _offer_form(ctx: Context, values: Mapping[str, str]) -> Button:
    return ctx.button(
        "Edit", ctx.command.name, *_pack(ctx, {**values, OPEN_FORM_FIELD: "yes"}).to_button(), form=True
    )


def _build_question_form(
    ctx: Context, proposal: Proposal, values: Mapping[str, str], intro: tuple[Element, ...]
) -> Form:
    long = [param for param in ctx.command.params if len(values.get(param.name, "")) > LONGEST_CARRIED]
    texts = [
        Paragraph(p.name, ctx.l10n.words(p.label), values[p.name], limit=p.limit, shaped=p.is_rich_text)
        for p in long
    ]
    box = Several(VARIANT_FIELD, proposal.variant, ((WARNING_ACCEPTED, proposal.variant),), optional=True)
    inputs = (*proposal.inputs, *texts, *([box] if proposal.variant else []))
    shown = {field.name for field in inputs}
    hidden = tuple(pair for pair in _pack(ctx, values).to_fields().items() if pair[0] not in shown)
    return Form(proposal.title, ctx.command.name, inputs, proposal.yes, ctx.language, hidden, intro)
