"""Decides whether Plenary asks for confirmation before it acts, and builds that question.

A `Proposal` is such a question. There are three sorts:

- A *warning* comes from a handler's call to `Context.confirm`, and is always asked.
- A handler may prepare a question in `ctx.proposals`. It is only asked if Plenary has guessed a command that
  changes something, or if many people would get a message.
- The *default* question lists the command's values. It is asked in those two cases if the handler has
  prepared none.

Plenary asks once more if the question is no longer true when its button is pressed.

The command has already run and is rolled back, so the question's button must run it again. The button carries
all arguments, and a few extra values: `AGREEMENT_FIELD` (what the sender agreed to), `QUESTION_ID_FIELD` (an
idempotency key against double clicks) and `QUESTION_DIGEST_FIELD` (a digest of the question).
"""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import datetime

from bot.args import Args
from bot.commands.command import Takes
from bot.commands.context import ArgumentValue, Context
from bot.commands.fitting import CHOICE_TYPES
from bot.commands.forms import describe_values, format_form_title, format_submit_label, open_form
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
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.files.attaching import build_file_id_args, list_offered_ids
from bot.notifications.notification import MessageEdit
from bot.notifications.reach import render_reach
from bot.prompts.previews import preview_messages, render_readers_and_titles, select_deliverable
from bot.requests import Reply
from bot.service.handler.special_cases import COMMANDS_SHOWING_TIME_ZONES
from bot.views import Button, Element, Form, Paragraph, Several, Style

MANY_RECIPIENTS = 5
"""A command that sends a message to at least this many people asks first."""
MAX_HIDDEN_VALUE_LENGTH = 500
"""The longest text, in characters, that a form carries in a hidden field. A longer one gets an input."""


def find_confirmation(ctx: Context) -> Proposal | None:
    """Returns the question to ask before the handler's changes may be committed; None if there is none."""
    # A handler sets this flag if the preview of a draft asks for the confirmation, or has already done so.
    if ctx.skips_confirmation:
        return None
    # `has_confirmed` covers a warning, and a command typed with “yes”. The field covers any question.
    has_agreed = ctx.has_confirmed or AGREEMENT_FIELD in ctx.request.args.by_name
    if has_agreed:
        return _find_changed_question(ctx)
    proposal = ctx.proposals[-1] if ctx.proposals else None
    # A command that `only_shows` stores no more than a preview, a private link or a bookmark.
    is_guessed_change = ctx.request.is_guess and not ctx.command.only_shows
    # An API token always `agrees_to_recipients`.
    asks_if_many = not (ctx.command.never_asks or ctx.agrees_to_recipients)
    if is_guessed_change or (asks_if_many and _count_recipients(ctx, proposal) >= MANY_RECIPIENTS):
        return proposal or _build_default_proposal(ctx)
    return None


def _find_changed_question(ctx: Context) -> Proposal | None:
    """Returns the current question if the sender has agreed to one that said something else, or None.

    If the handler has made several proposals, it takes the last warning, or otherwise the last proposal.
    """
    shown_digest = ctx.request.args.by_name.get(QUESTION_DIGEST_FIELD)
    if not (shown_digest and ctx.proposals):
        return None
    if shown_digest in map(hash_proposal, ctx.proposals):
        return None
    warnings = [candidate for candidate in ctx.proposals if candidate.is_warning]
    proposal = warnings[-1] if warnings else ctx.proposals[-1]
    notice = ctx.l10n.text(
        "The details have changed since you were asked to confirm. Check them again.", Style.NOTICE
    )
    return replace(proposal, body=(notice, *proposal.body))


def _list_queued_messages(ctx: Context) -> list[Prompt]:
    """Returns the outbox rows that the handler has added and that would reach their recipients.

    Edits of earlier messages are left out.
    """
    prompts = [prompt for prompt in ctx.tx.deliveries.planned if prompt.kind != MessageEdit.name]
    return select_deliverable(ctx, prompts)


def _count_recipients(ctx: Context, proposal: Proposal | None) -> int:
    """Returns how many people other than the sender would get a message.

    The handler may have listed them in the proposal's `reach`. Otherwise this function counts the readers of
    the queued messages. Secretaries do not count towards the limit, because reading such messages is their
    job.
    """
    if proposal and proposal.reach:
        recipient_ids = proposal.reach.arrival_times.keys()
        return len(recipient_ids - {ctx.member.id})
    readers = {prompt.member_id for prompt in _list_queued_messages(ctx)} - {None, ctx.member.id}
    if len(readers) >= MANY_RECIPIENTS:
        readers -= {secretary.id for secretary in ctx.tx.people.list_with_role("secretary")}
    return len(readers)


def _build_default_proposal(ctx: Context) -> Proposal:
    """Returns a question that lists the command's values, for a handler that has not written its own."""
    title = ctx.l10n.words("{act}?", act=format_form_title(ctx.command, ctx.l10n))
    body = tuple(describe_values(ctx, ctx.values))
    return Proposal(title, body, yes=format_submit_label(ctx.command, ctx.l10n))


def ask_for_confirmation(ctx: Context, proposal: Proposal) -> Reply:
    """Returns the reply that asks the question. Its button sends all values again.

    The reply is a form if the proposal has inputs, or if the values are too long for a button.
    """
    values = _serialise_values(ctx)
    agreement = _build_agreement(ctx, proposal)
    texts = [part for part in proposal.body if part is not None and not isinstance(part, Button)]
    body = (*texts, *_render_foreign_times(ctx), *_render_recipients(ctx, proposal))

    values_length = sum(map(len, values.values())) + len(agreement.get(LEFT_OUT_FIELD, ""))
    is_too_long = values_length > MAX_BUTTON_ARGUMENT_LENGTH
    if proposal.answers:
        if is_too_long:
            form = open_form(ctx, values)
            notice = ctx.l10n.paragraph(proposal.title, style=Style.NOTICE)
            return Reply(replace(form, intro=(notice, *form.intro)), is_question=True)
        answers = _build_answer_buttons(ctx, proposal.answers, values, agreement)
        return Reply(ctx.l10n.card(proposal.title, *body, *answers), is_question=True)
    if proposal.inputs or is_too_long:
        form = _build_question_form(ctx, proposal, {**values, **agreement}, body)
        return Reply(form, is_question=True)

    if _carries_digest(ctx, proposal):
        agreement[QUESTION_DIGEST_FIELD] = hash_proposal(proposal)
    buttons = _build_yes_buttons(ctx, proposal, {**values, **agreement})
    if _can_edit(ctx, proposal):
        buttons.append(_edit_button(ctx, values))
    buttons.extend(part for part in proposal.body if isinstance(part, Button))
    return Reply(ctx.l10n.card(proposal.title, *body, *buttons), is_question=True)


def ask_before_command(ctx: Context, proposal: Proposal, hidden: Mapping[str, str]) -> Reply:
    """Returns a form with the proposal's inputs, which sends all values again and the fields `hidden`.

    It confirms nothing else, so the command can still ask its own question.
    """
    values = {**_serialise_values(ctx), **hidden}
    return Reply(_build_question_form(ctx, proposal, values, intro=()), is_question=True)


def _build_agreement(ctx: Context, proposal: Proposal) -> dict[str, str]:
    """Returns the extra values that are sent if the sender agrees."""
    return {
        AGREEMENT_FIELD: WARNING_ACCEPTED if proposal.is_warning else PROPOSAL_ACCEPTED,
        QUESTION_ID_FIELD: hash_text(ctx.request_key)[:QUESTION_HASH_LENGTH],
        **build_left_out_field(ctx),  # names the parts of the sender's message that cannot be kept
    }


def _carries_digest(ctx: Context, proposal: Proposal) -> bool:
    """Whether the button gets a digest of the question, so that `_find_changed_question` notices a change.

    A question that the handler has prepared gets one, and the default question does not. A warning gets one
    unless the request already carries a digest, as it does when Plenary asks again because the details have
    changed.
    """
    if proposal in ctx.proposals:
        return True
    # `Context.confirm` raises its warning without adding it to `ctx.proposals`.
    return proposal.is_warning and QUESTION_DIGEST_FIELD not in ctx.request.args.by_name


def _build_yes_buttons(ctx: Context, proposal: Proposal, values: Mapping[str, str]) -> list[Button]:
    """Returns the button that confirms, and a second one if the proposal has a `variant`.

    `variant` is the label of another way to say yes, such as sending at once.
    """
    style = Style.DANGER if proposal.erases else Style.PRIMARY
    buttons = [Button(proposal.yes, ctx.command.name, _build_args(ctx, values).to_button(), style)]
    if proposal.variant:
        # `WARNING_ACCEPTED` is simply "yes". It is also the value of a chosen variant.
        args = _build_args(ctx, {**values, VARIANT_FIELD: WARNING_ACCEPTED})
        buttons.append(Button(proposal.variant, ctx.command.name, args.to_button()))
    return buttons


def _build_answer_buttons(
    ctx: Context,
    answers: Mapping[str, Mapping[str, str]],
    values: Mapping[str, str],
    agreement: Mapping[str, str],
) -> Iterator[Button]:
    """Yields a button for each answer. None is highlighted, so that a typed “yes” presses none."""
    for label, answer in answers.items():
        opens_form = OPEN_FORM_FIELD in answer
        args = _build_args(ctx, {**values, **answer, **({} if opens_form else agreement)})
        yield Button(label, ctx.command.name, args.to_button(), form=opens_form)


def _render_foreign_times(ctx: Context) -> Iterator[Element]:
    """Repeats each time that was typed for another time zone, such as “Fri, 15:00 (Nairobi time)”."""
    if ctx.command.name in COMMANDS_SHOWING_TIME_ZONES:
        return
    l10n = ctx.l10n
    own_zone = ctx.member.zone
    time_params = (p for p in ctx.command.params if p.takes in (Takes.MOMENT, Takes.PERIOD, Takes.WHEN))
    for param in time_params:
        start_text = split_period(ctx.raw_values.get(param.name, "")).start
        dates = find_dates(start_text, ctx.now, own_zone, l10n.vocabulary, l10n.zones_of)
        if not dates:
            continue
        # The most likely date is first. It is an ISO date, perhaps with a time, and then its zone's name.
        local_time, _, zone = dates[0].rpartition(" ")
        has_time_of_day = ":" in local_time
        if has_time_of_day and zone != own_zone:
            at = datetime.fromisoformat(local_time)
            time = f"{l10n.weekday(at.date())}, {l10n.hour(at, zone)}"
            yield l10n.text("You entered {time}.", Style.MUTED, time=time)


def _render_recipients(ctx: Context, proposal: Proposal) -> Iterator[Element]:
    """Yields the lines that say who would get a message. A warning names them; otherwise it counts them."""
    if proposal.reach:
        if reach_line := render_reach(proposal.reach, ctx.l10n, ctx.member.zone):
            yield reach_line
        return
    messages = preview_messages(ctx, _list_queued_messages(ctx))
    if proposal.is_warning and messages:
        yield from render_readers_and_titles(ctx, messages)
    elif count := len({reader for message in messages for reader in message.readers}):
        yield ctx.l10n.count_text(
            "{count} person will receive a message.",
            "{count} people will receive a message.",
            count,
            Style.MUTED,
        )


def _serialise_values(ctx: Context) -> dict[str, str]:
    """Returns all arguments of the request as texts that still mean the same when the button is pressed.

    For example, a member becomes “#12”. The handler may have put a date into `ctx.pinned_values`, which then
    replaces a word such as “tomorrow”.
    """
    sent = {name: text for name, text in ctx.request.args.by_name.items() if name not in CONFIRMATION_FIELDS}
    values = {name: _serialise_value(value) for name, value in ctx.values.items()}
    return {**sent, **values, **build_file_id_args(list_offered_ids(ctx)), **ctx.pinned_values}


def _serialise_value(value: ArgumentValue) -> str:
    match value:
        case str():
            return value
        case Group():
            return value.slug
        case Member():
            return f"#{value.id}"
        case _:
            return value.name


def _build_args(ctx: Context, values: Mapping[str, str]) -> Args:
    """Returns `values` as a form's fields if the request came from a form, otherwise as named values."""
    return Args.from_form(values) if ctx.request.args.fields else Args.from_names(values)


def _can_edit(ctx: Context, proposal: Proposal) -> bool:
    """Whether to offer *Edit*, which needs a value that the sender has written rather than picked.

    A `key`, which only says which thing is meant, does not count. A proposal that erases something never
    offers it.
    """
    written_params = [
        param for param in ctx.command.params if param.takes not in CHOICE_TYPES and not param.key
    ]
    return any(param.name in ctx.values for param in written_params) and not proposal.erases


def _edit_button(ctx: Context, values: Mapping[str, str]) -> Button:
    args = _build_args(ctx, {**values, OPEN_FORM_FIELD: "yes"})
    return ctx.button("Edit", ctx.command.name, *args.to_button(), form=True)


def _build_question_form(
    ctx: Context, proposal: Proposal, values: Mapping[str, str], intro: tuple[Element, ...]
) -> Form:
    """Returns the question as a form, with an input for each long text and the other values hidden.

    A form has only one submit button, so the proposal's `variant` becomes a checkbox.
    """
    long_params = [
        param for param in ctx.command.params if len(values.get(param.name, "")) > MAX_HIDDEN_VALUE_LENGTH
    ]
    text_inputs = [
        Paragraph(p.name, ctx.l10n.words(p.label), values[p.name], limit=p.limit, shaped=p.is_rich_text)
        for p in long_params
    ]
    inputs = (*proposal.inputs, *text_inputs)
    if proposal.variant:
        option = (WARNING_ACCEPTED, proposal.variant)
        checkbox = Several(VARIANT_FIELD, proposal.variant, options=(option,), optional=True)
        inputs = (*inputs, checkbox)
    input_names = {field.name for field in inputs}
    fields = _build_args(ctx, values).to_fields()
    hidden = tuple((name, text) for name, text in fields.items() if name not in input_names)
    return Form(
        proposal.title, ctx.command.name, inputs, proposal.yes, ctx.language, args=hidden, intro=intro
    )
