"""Shows who would get which message, before it is sent."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from bot.commands.context import Context
from bot.domain.expecting import expect
from bot.domain.people.people import Member, Platform
from bot.domain.prompts.arrivals import DeliveryStage, DeliveryStatus
from bot.domain.prompts.prompts import Prompt
from bot.domain.refusal import Refusal, blame_parameter
from bot.facts.addresses import find_private_address
from bot.facts.people import describe_member
from bot.notifications.audience import list_reached_ids, list_recipients
from bot.ports.messenger import EMAIL_CONNECTION
from bot.prompts import kinds
from bot.views import Card, Element, Several, Strong, Style, Text

MOST_TICKS = 100
"""How many people a form can offer to leave out. Platforms do not accept more."""
MOST_NAMES = 8
MOST_SHOWN = 3
"""How many messages to show as they read. For others only the title is shown."""


@dataclass(frozen=True, slots=True)
class Message:
    """A message to several people, as one of them would read it."""

    card: Card
    readers: tuple[int, ...]


def select_arriving(ctx: Context, prompts: Sequence[Prompt]) -> list[Prompt]:
    """The prompts that would reach their readers."""
    readers: dict[str, set[int]] = {}
    for prompt in prompts:
        if prompt.member_id is not None:
            readers.setdefault(prompt.kind, set()).add(prompt.member_id)
    reached = {
        name: list_reached_ids(
            ctx.tx, kinds.KINDS[name], list_recipients(ctx.tx, ids), can_send_email=ctx.can_send_email
        )
        for name, ids in readers.items()
    }
    return [prompt for prompt in prompts if prompt.member_id in reached.get(prompt.kind, ())]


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
        ctx.tx, prompt, ctx.tx.people.member(expect(prompt.member_id)), ctx.l10n, ctx.url
    )


def confirm_sending(
    ctx: Context,
    title: str,
    yes: str,
    messages: Sequence[Message],
    ways: Mapping[int, str],
    notes: Iterable[Element] = (),
) -> None:
    """Asks whether to send messages, and to whom. `ways` says how each person gets theirs."""
    ticks = _build_ticks(ctx, ways) if 0 < len(ways) <= MOST_TICKS else ()
    shown = describe_messages(ctx, messages, named=not ticks)
    ctx.confirm(title, ctx.muted("Nothing has been sent yet."), *notes, *shown, yes=yes, inputs=ticks)


def _build_ticks(ctx: Context, ways: Mapping[int, str]) -> tuple[Several]:
    people = ((str(reader), describe_member(ctx.tx, ctx.tx.people.member(reader))) for reader in ways)
    options = tuple((value, f"{name} · {ways[int(value)]}") for value, name in people)
    return (Several("to", ctx.l10n.words("Recipients"), options, tuple(value for value, _ in options)),)


@blame_parameter("to")
def list_chosen(ctx: Context, readers: Collection[int]) -> list[int]:
    """The readers who were selected; all of them if nobody was asked."""
    ticked = ctx.request.args.by_name.get("to")
    if ticked is None:
        return [*readers]
    left = [reader for reader in readers if str(reader) in ticked.split(",")]
    if not left:
        raise Refusal("No recipients are selected.", remedy="Choose at least one person.")
    return left


def describe_messages(ctx: Context, messages: Sequence[Message], *, named: bool = False) -> Iterator[Element]:
    """The messages, with the names of their readers if these are not shown elsewhere."""
    for message in messages[:MOST_SHOWN]:
        if named:
            yield ctx.l10n.text("Message to {names}:", names=_join_readers(ctx, message.readers))
        yield from _render_excerpt(ctx, message.card)
    if rest := messages[MOST_SHOWN:]:
        also = tuple((message.card.title, _join_readers(ctx, message.readers)) for message in rest)
        yield ctx.l10n.fields(also)
    languages = {
        ctx.localizers(ctx.tx.people.member(r).language).language for m in messages for r in m.readers
    }
    if languages - {ctx.language}:
        yield ctx.muted("Each person will receive the message in their own language.")


def name_readers(ctx: Context, messages: Sequence[Message]) -> Iterator[Text]:
    """Who would get which message. It shows only titles, because a message may say how its reader voted."""
    for message in messages[:MOST_SHOWN]:
        readers = ctx.l10n.say("Message to {names}:", names=_join_readers(ctx, message.readers))
        yield ctx.l10n.paragraph(*readers, " ", Strong(message.card.title))
    yield from ctx.l10n.count_more(len(messages) - MOST_SHOWN)


def _render_excerpt(ctx: Context, card: Card) -> Iterator[Element]:
    """A message without its buttons, because pressing them here would be an answer of one's own."""
    yield ctx.l10n.paragraph(Strong(card.title))
    yield from [part for part in card.body if isinstance(part, Text)][:2]
    labels = [button.label for button in card.buttons]
    if labels:
        yield ctx.l10n.paragraph(" · ".join(labels[:MOST_SHOWN]), style=Style.MUTED)


def _join_readers(ctx: Context, readers: Sequence[int]) -> str:
    names = [describe_member(ctx.tx, ctx.tx.people.member(reader)) for reader in readers[:MOST_NAMES]]
    return ctx.l10n.join_some(names, len(readers))


def describe_way(ctx: Context, member: Member, arrival: DeliveryStatus) -> str:
    """How and when somebody gets a message: “Slack · English · now”."""
    when = (
        ctx.l10n.words("after their quiet hours")
        if arrival.stage is DeliveryStage.POSTPONED
        else ctx.l10n.words("now")
    )
    return " · ".join((_name_place(ctx, member), name_language(ctx, member), when))


def name_language(ctx: Context, member: Member) -> str:
    return ctx.l10n.name("language", ctx.localizers(member.language).language)


def _name_place(ctx: Context, member: Member) -> str:
    way = find_private_address(ctx.tx, member, mails=ctx.can_send_email)
    if way is None or way.connection == EMAIL_CONNECTION:
        return ctx.l10n.words("by email")
    platform, _ = way.connection
    return ctx.l10n.words("on the web") if platform is Platform.WEB else platform.value.capitalize()
