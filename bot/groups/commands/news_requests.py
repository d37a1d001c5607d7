"""The command with which a lead asks people of a group for news, once or regularly."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.registry import Router
from bot.commands.rhythm_inputs import FREQUENCY_PARAM, WEEKDAY_PARAM, list_frequency_options
from bot.domain.groups.news_schedules import DEFAULT_REQUEST_TIME, split_schedule
from bot.domain.groups.reports import MAX_REPORT_REQUEST_LENGTH, MIN_UPDATE_REQUEST_INTERVAL
from bot.domain.keys import join_key
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.prompts.daytime import FRIDAY
from bot.domain.refusal import Refusal, blame_parameter, phrase
from bot.domain.rhythm_grammar import NO_REPETITION
from bot.domain.rhythms import Rhythm
from bot.facts.meetings import find_coming_meeting
from bot.facts.people import describe_member
from bot.groups.cards.news_requests import NewsRequested, count_silent, offer_asking
from bot.groups.cards.news_schedules import offer_schedule
from bot.groups.commands.news_schedules import (
    describe_schedule,
    describe_typed,
    end_schedule,
    propose_schedule,
    save_schedule,
)
from bot.groups.commands.reports import REPORTED, require_reporting
from bot.groups.news_requests import Audience, find_audience
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Form, Several

router = Router()

CHOSEN = "to"
"""The form's input with the people who are asked."""
MOST_OFFERED = 100
"""Platforms do not accept more. Those who were asked make room for the others."""
MOST_NAMED = 8

ASKED = replace(REPORTED, key=True)
QUESTION = Param(
    "text", Takes.TEXT, "Question", optional=True, is_rich_text=True, limit=MAX_REPORT_REQUEST_LENGTH
)
REPEAT = replace(
    FREQUENCY_PARAM,
    options=lambda ctx: [(NO_REPETITION, ctx.l10n.words("Once (send now)")), *list_frequency_options(ctx)],
)
DAY = replace(WEEKDAY_PARAM, hint=gettext_noop("The day and time only apply to recurring requests."))
HOUR = Param("hour", Takes.WORD, "Time (in each member’s time zone)", optional=True)


@blame_parameter(REPEAT.name)
def _find_audience(ctx: Context) -> Audience:
    group = ctx.group()
    audience = find_audience(ctx.tx, group, ctx.member.id)
    if audience.askable:
        return audience
    regularly = offer_schedule(group, ctx.l10n).args
    if audience.asks_again is None:
        raise Refusal("There is no one else in this group to ask for updates").offer(
            "Set a schedule", "ask for news", *regularly
        )
    raise Refusal(
        "{group} has already been asked for updates this week.",
        group=group,
        remedy=phrase("You can request updates again from {at}.", at=audience.asks_again),
    ).offer("Set a schedule", "ask for news", *regularly)


def _list_people(ctx: Context, member_ids: Collection[int]) -> list[Member]:
    ctx.tx.preload_people(member_ids)
    return sorted(
        map(ctx.tx.people.member, member_ids), key=lambda person: (person.name.casefold(), person.id)
    )


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """*Change* names only a rhythm, and gets the stored schedule."""
    if "group" not in ctx.values:
        typed = split_schedule(values.get(QUESTION.name, ""), ctx.l10n.vocabulary)
        return build_form(ctx, ctx.command, {**values, **(describe_typed(ctx, typed) if typed else {})})
    ctx.check_preconditions()
    group = ctx.group()
    audience = find_audience(ctx.tx, group, ctx.member.id)
    is_once = values.get(REPEAT.name, NO_REPETITION) == NO_REPETITION and bool(audience.askable)
    usual = {
        REPEAT.name: NO_REPETITION if is_once else Rhythm.WEEKLY.value,
        DAY.name: str(FRIDAY),
        HOUR.name: f"{DEFAULT_REQUEST_TIME:%H:%M}",
    }
    shown = {**usual, **values}
    schedule = ctx.tx.news_schedules.get(group.id)
    if schedule and not (is_once or DAY.name in values or QUESTION.name in values):
        shown |= describe_schedule(schedule)
    when = (
        replace(param, optional=False)
        for param in (REPEAT if audience.askable else FREQUENCY_PARAM, DAY, HOUR)
    )
    form = build_form(ctx, replace(ctx.command, params=(ASKED, QUESTION, *when)), shown)
    form = replace(form, title=ctx.l10n.words("Request updates from {group}", group=group))
    return _add_people(ctx, form, audience) if is_once else replace(form, submit=ctx.l10n.words("Save"))


def _add_people(ctx: Context, form: Form, audience: Audience) -> Form:
    """Those who have not written come first, and are already chosen."""
    proposed = _list_people(ctx, audience.proposed)[:MOST_OFFERED]
    people = [*proposed, *_list_people(ctx, audience.askable - audience.silent)][:MOST_OFFERED]
    options = tuple((str(person.id), describe_member(ctx.tx, person)) for person in people)
    sent = ctx.request.args.fields.get(CHOSEN)
    chosen = [str(person.id) for person in proposed] if sent is None else sent.split(",")
    hint = ctx.l10n.words(
        "You can ask each person for an update once a week. Recurring requests are sent to everyone."
    )
    choice = Several(CHOSEN, ctx.l10n.words("Recipients"), options, tuple(chosen), hint, optional=True)
    return replace(form, intro=(count_silent(len(audience.silent), ctx.l10n),), inputs=(*form.inputs, choice))


@router.command(
    "ask for news",
    Action.REPORT,
    summary="Request updates from your group, once or on a schedule",
    example="request updates {group}",
    params=(ASKED, QUESTION, REPEAT, DAY, HOUR),
    title="Request updates",
    submit="Request updates",
    form=_build_form,
    never_asks=True,
    requires=lambda ctx: require_reporting(ctx, ctx.group()),
)
def ask_for_news(ctx: Context) -> Reply:
    if ctx.text(REPEAT.name) not in ("", NO_REPETITION):
        return save_schedule(ctx)
    typed = "" if ctx.request.args.fields else ctx.text("text")
    if schedule := split_schedule(typed, ctx.l10n.vocabulary):
        return propose_schedule(ctx, schedule)
    if ctx.is_word_for("schedule", "stop", typed):
        return end_schedule(ctx)
    return _ask_once(ctx)


def _ask_once(ctx: Context) -> Reply:
    """Asks those who were chosen in the form. A typed line proposes those who have not written."""
    group = ctx.group()
    meeting = find_coming_meeting(ctx.tx)
    ctx.tx.groups.lock(group.id)
    audience = _find_audience(ctx)
    if CHOSEN in ctx.request.args.fields:
        readers = _read_chosen(ctx, audience)
    elif readers := audience.proposed:
        _confirm_proposed(ctx, readers)
    else:
        return Reply(open_form(ctx, ctx.raw_values))
    key = join_key("news", group.id, ctx.now)
    deadline = meeting.starts_at if meeting else ctx.now + MIN_UPDATE_REQUEST_INTERVAL
    NewsRequested(group.id, ctx.quote_for_log(ctx.text("text"))).send(
        ctx.tx, readers, key=key, deadline=deadline
    )
    title = ctx.l10n.count_words(
        "Requesting updates from {count} person", "Requesting updates from {count} people", len(readers)
    )
    answers = ctx.button("See who answered", "news-answers", group.slug)
    if meeting is None:
        return ctx.show(title, answers)
    finish = ctx.button("Finish report", "report", group.slug, form=True)
    return ctx.show(
        title,
        ctx.l10n.text("Any updates posted in response will be attached to the group’s report."),
        finish,
        answers,
    )


def _read_chosen(ctx: Context, audience: Audience) -> frozenset[int]:
    chosen = ctx.request.args.fields[CHOSEN].split(",")
    readers = frozenset(member_id for member_id in audience.askable if str(member_id) in chosen)
    if not readers:
        with blame_parameter(CHOSEN):
            raise Refusal("No recipients are selected.", remedy="Choose at least one person.")
    return readers


def _confirm_proposed(ctx: Context, readers: Collection[int]) -> None:
    names = [describe_member(ctx.tx, person) for person in _list_people(ctx, readers)[:MOST_NAMED]]
    sentence = ctx.text("text")
    ctx.confirm(
        ctx.l10n.words("Request updates from {group}?", group=ctx.group()),
        ctx.l10n.text(
            "No updates in the last four weeks from: {names}", names=ctx.l10n.join_some(names, len(readers))
        ),
        ctx.muted("This question will be sent now:") if sentence else None,
        # With a sentence, the question gets the button *Edit*, which opens the same form.
        ctx.l10n.prose(sentence) if sentence else offer_asking(ctx.group(), ctx.l10n),
        yes=ctx.l10n.words("Request updates"),
    )
