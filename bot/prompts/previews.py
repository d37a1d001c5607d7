"""Shows who would get which message, before a button or form sends it to several people."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from bot.commands.context import Context
from bot.commands.forms import ASK, name_form
from bot.domain.expecting import expect
from bot.domain.people.people import Member, Platform
from bot.domain.prompts.arrivals import Arrival, Stage
from bot.domain.prompts.prompts import Prompt
from bot.domain.refusal import Refusal
from bot.facts.addresses import find_private_address
from bot.facts.people import describe_member
from bot.ports.messenger import BY_MAIL
from bot.prompts import kinds
from bot.requests import Reply
from bot.views import Card, Element, Form, Input, Paragraph, Several, Strong, Style, Text

MOST_TICKS = 100
"""How many people a form can offer to leave out. Platforms do not accept more."""
MOST_NAMES = 8
MOST_SHOWN = 3
"""How many messages to show as they read. For others only the title is shown."""
SEVERAL = 2
LONGEST_CARRIED = 500
"""Longest text that a form carries invisibly, in characters. A longer one is shown as a field."""
SURE = "sure"
"""The form field that says that the preview was shown."""


@dataclass(frozen=True, slots=True)
class Message:
    """A message to several people, as one of them would read it."""

    card: Card
    readers: tuple[int, ...]


def preview_messages(ctx: Context, prompts: Iterable[Prompt]) -> list[Message]:
    about: dict[tuple[str, int], list[Prompt]] = {}
    for prompt in prompts:
        if prompt.member_id not in (None, ctx.member.id):
            about.setdefault((prompt.kind, prompt.subject_id), []).append(prompt)
    previews = ((alike, _render_card(ctx, alike[0])) for alike in about.values())
    return [
        Message(card, tuple(dict.fromkeys(p.member_id for p in alike if p.member_id is not None)))
        for alike, card in previews
        if card
    ]


def _render_card(ctx: Context, prompt: Prompt) -> Card | None:
    return kinds.render_prompt(
        ctx.tx, prompt, ctx.tx.people.member(expect(prompt.member_id)), ctx.speech, ctx.url
    )


def ask_before_telling(ctx: Context) -> Reply | None:
    """The question to ask if the command that has just run would send messages to several people.

    Commands typed completely are only questioned if they cannot be undone, and forms if they ask for it.
    """
    args = ctx.request.args
    if not (args.pressed or ASK in args.fields or (ctx.final and not args.fields)):
        return None
    messages = preview_messages(ctx, ctx.tx.deliveries.planned)
    count = len({reader for message in messages for reader in message.readers})
    if count < SEVERAL and not ctx.loses:
        return None
    title, submit = name_form(ctx.command, ctx.speech), ctx.speech.words("I am sure")
    if count:
        title = ctx.speech.count_words("Tell {count} person?", "Tell {count} people?", count)
        submit = ctx.speech.words("Yes, tell them")
    fields = {name: value for name, value in {**args.fields, **ctx.words}.items() if name != ASK}
    long = [param for param in ctx.command.params if len(fields.get(param.name, "")) > LONGEST_CARRIED]
    long_fields = (Paragraph(p.name, ctx.speech.words(p.label), fields.pop(p.name)) for p in long)
    intro = (*([ctx.loses] if ctx.loses else ()), *describe_messages(ctx, messages, named=True))
    return build_question(ctx, title, submit, fields, intro, *long_fields)


def offer_sending(
    ctx: Context,
    title: str,
    submit: str,
    args: Mapping[str, str],
    messages: Sequence[Message],
    ways: Mapping[int, str],
    notes: Iterable[Element] = (),
) -> Reply:
    """Asks whether to send messages, and to whom. `ways` says how each person gets theirs."""
    ticks = _build_ticks(ctx, ways) if 0 < len(ways) <= MOST_TICKS else ()
    return build_question(
        ctx, title, submit, args, (*notes, *describe_messages(ctx, messages, named=not ticks)), *ticks
    )


def build_question(
    ctx: Context, title: str, submit: str, args: Mapping[str, str], intro: Iterable[Element], *inputs: Input
) -> Reply:
    """Asks whether to send messages, with a form whose `args` send them."""
    note = ctx.muted("Nothing is sent yet.")
    sure = (*args.items(), (SURE, "yes"))
    return Reply(Form(title, ctx.command.name, inputs, submit, ctx.language, sure, (note, *intro)))


def _build_ticks(ctx: Context, ways: Mapping[int, str]) -> tuple[Several]:
    people = ((str(reader), describe_member(ctx.tx, ctx.tx.people.member(reader))) for reader in ways)
    options = tuple((value, f"{name} · {ways[int(value)]}") for value, name in people)
    return (Several("to", ctx.speech.words("Who gets it"), options, tuple(value for value, _ in options)),)


def list_chosen(ctx: Context, readers: Collection[int]) -> list[int]:
    """The readers who were selected; all of them if nobody was asked."""
    ticked = ctx.request.args.fields.get("to")
    if ticked is None:
        return [*readers]
    left = [reader for reader in readers if str(reader) in ticked.split(",")]
    if not left:
        raise Refusal("Nobody is left to send it to.", remedy="Choose at least one person.")
    return left


def describe_messages(ctx: Context, messages: Sequence[Message], *, named: bool = False) -> Iterator[Element]:
    """The messages, with the names of their readers if these are not shown elsewhere."""
    for message in messages[:MOST_SHOWN]:
        if named:
            yield ctx.speech.text("{names} read:", names=_join_readers(ctx, message.readers))
        yield from _render_excerpt(ctx, message.card)
    if rest := messages[MOST_SHOWN:]:
        also = tuple((message.card.title, _join_readers(ctx, message.readers)) for message in rest)
        yield ctx.speech.fields(also)
    languages = {ctx.speeches(ctx.tx.people.member(r).language).language for m in messages for r in m.readers}
    if languages - {ctx.language}:
        yield ctx.muted("Everybody reads it in their own language.")


def _render_excerpt(ctx: Context, card: Card) -> Iterator[Element]:
    """A message without its buttons, because pressing them here would be an answer of one's own."""
    yield ctx.speech.paragraph(Strong(card.title))
    yield from [part for part in card.body if isinstance(part, Text)][:2]
    labels = [button.label for button in card.buttons]
    if labels:
        yield ctx.speech.paragraph(" · ".join(labels[:MOST_SHOWN]), style=Style.MUTED)


def _join_readers(ctx: Context, readers: Sequence[int]) -> str:
    names = [describe_member(ctx.tx, ctx.tx.people.member(reader)) for reader in readers[:MOST_NAMES]]
    return ctx.speech.join_some(names, len(readers))


def describe_way(ctx: Context, member: Member, arrival: Arrival) -> str:
    """How and when somebody gets a message: “Slack · English · now”."""
    when = ctx.speech.words("in their daytime") if arrival.stage is Stage.WAITS else ctx.speech.words("now")
    return " · ".join((_name_place(ctx, member), name_language(ctx, member), when))


def name_language(ctx: Context, member: Member) -> str:
    return ctx.speech.name("language", ctx.speeches(member.language).language)


def _name_place(ctx: Context, member: Member) -> str:
    way = find_private_address(ctx.tx, member, mails=ctx.mails)
    if way is None or way.connection == BY_MAIL:
        return ctx.speech.words("by mail")
    platform, _ = way.connection
    return ctx.speech.words("on the web") if platform is Platform.WEB else platform.value.capitalize()
