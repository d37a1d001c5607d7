"""The command with which a lead asks people of a group for news."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.registry import Router
from bot.domain.groups.reports import LONGEST_REQUEST
from bot.domain.keys import join_key
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, name_parameter, phrase
from bot.facts.people import describe_member
from bot.facts.prompts import tell
from bot.groups import prompts
from bot.groups.cards.news_requests import count_silent, offer_asking
from bot.groups.commands.reports import REPORTED, find_open_meeting
from bot.groups.news_requests import Audience, find_audience
from bot.requests import Reply
from bot.views import Form, Several

router = Router()

CHOSEN = "to"
"""The form's input with the people who are asked."""
MOST_OFFERED = 100
"""Platforms do not accept more. Those who were asked make room for the others."""
MOST_NAMED = 8


def _find_audience(ctx: Context) -> Audience:
    group = ctx.group()
    audience = find_audience(ctx.tx, group, ctx.member.id)
    if audience.askable:
        return audience
    if audience.asks_again is None:
        raise Refusal("There is nobody left to ask").offer("Finish the report", "report", group.slug)
    raise Refusal(
        "{group} was asked for news this week.",
        group=group,
        remedy=phrase("You can ask again {at}.", at=audience.asks_again),
    )


def _list_people(ctx: Context, member_ids: Collection[int]) -> list[Member]:
    ctx.tx.read_people(member_ids)
    return sorted(
        map(ctx.tx.people.member, member_ids), key=lambda person: (person.name.casefold(), person.id)
    )


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Those who have not written come first, and are already chosen."""
    form = build_form(ctx, ctx.command, values)
    if "group" not in ctx.values:
        return form
    find_open_meeting(ctx, ctx.group())
    audience = _find_audience(ctx)
    proposed = _list_people(ctx, audience.proposed)[:MOST_OFFERED]
    people = [*proposed, *_list_people(ctx, audience.askable - audience.silent)][:MOST_OFFERED]
    options = tuple((str(person.id), describe_member(ctx.tx, person)) for person in people)
    sent = ctx.request.args.fields.get(CHOSEN)
    chosen = [str(person.id) for person in proposed] if sent is None else sent.split(",")
    hint = ctx.speech.words("You can ask each person once a week.")
    choice = Several(CHOSEN, ctx.speech.words("Who gets it"), options, tuple(chosen), hint)
    return replace(
        form, intro=(count_silent(len(audience.silent), ctx.speech),), inputs=(choice, *form.inputs)
    )


def _require_people_to_ask(ctx: Context) -> None:
    find_open_meeting(ctx, ctx.group())
    _find_audience(ctx)


@router.command(
    "ask for news",
    Action.REPORT,
    summary="Ask people of your group for news",
    example="ask for news {group}",
    params=(
        replace(REPORTED, key=True),
        Param("text", Takes.TEXT, "Add a sentence", optional=True, shaped=True, limit=LONGEST_REQUEST),
    ),
    title="Ask for news",
    submit="Ask for news",
    form=_build_form,
    never_asks=True,
    requires=_require_people_to_ask,
)
def ask_for_news(ctx: Context) -> Reply:
    """Asks those who were chosen in the form. A typed line proposes those who have not written."""
    group = ctx.group()
    meeting = find_open_meeting(ctx, group)
    ctx.tx.groups.lock(group.id)
    audience = _find_audience(ctx)
    if CHOSEN in ctx.request.args.fields:
        readers = _read_chosen(ctx, audience)
    elif readers := audience.proposed:
        _confirm_proposed(ctx, readers)
    else:
        return Reply(open_form(ctx, ctx.words))
    key = join_key("news", group.id, ctx.now)
    tell(ctx.tx, key, prompts.NEWS_ASKED, group.id, readers, ctx.quote(ctx.text("text")), meeting.starts_at)
    title = ctx.speech.count_words(
        "I ask {count} person for news", "I ask {count} people for news", len(readers)
    )
    finish = ctx.button("Finish the report", "report", group.slug, form=True)
    return ctx.show(title, ctx.speech.text("Their updates will be attached to the report."), finish)


def _read_chosen(ctx: Context, audience: Audience) -> frozenset[int]:
    chosen = ctx.request.args.fields[CHOSEN].split(",")
    readers = frozenset(member_id for member_id in audience.askable if str(member_id) in chosen)
    if not readers:
        with name_parameter(CHOSEN):
            raise Refusal("Nobody is left to send it to.", remedy="Choose at least one person.")
    return readers


def _confirm_proposed(ctx: Context, readers: Collection[int]) -> None:
    names = [describe_member(ctx.tx, person) for person in _list_people(ctx, readers)[:MOST_NAMED]]
    sentence = ctx.text("text")
    ctx.confirm(
        ctx.speech.words("Ask {group} for news?", group=ctx.group()),
        ctx.speech.text(
            "Nothing for four weeks from: {names}", names=ctx.speech.join_some(names, len(readers))
        ),
        # With a sentence, the question gets the button *Edit*, which opens the same form.
        ctx.speech.prose(sentence) if sentence else offer_asking(ctx.group(), ctx.speech),
        yes=ctx.speech.words("Ask for news"),
    )
