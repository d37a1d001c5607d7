"""Commands for a regular request for news: set or stop it, turn it off for oneself, and see the answers."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta

from bot.commands.command import Effect
from bot.commands.context import Context
from bot.commands.forms import open_form
from bot.commands.params import OWN_GROUP_PARAM
from bot.commands.registry import Router
from bot.commands.rhythm_inputs import FREQUENCY_PARAM, build_rhythm_values, read_rhythm
from bot.domain.dates import parse_time_of_day
from bot.domain.groups.groups import require_active
from bot.domain.groups.news_schedules import DEFAULT_REQUEST_TIME, NewsSchedule, TypedSchedule
from bot.domain.instants import to_local
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, blame_parameter
from bot.domain.rhythm_grammar import Repetition, parse_repetition, starts_with_end_clause
from bot.domain.rhythms import Rhythm
from bot.facts.groups import list_member_ids
from bot.facts.reports import has_not_posted_since
from bot.groups.cards import news_schedules as cards
from bot.groups.cards.news_schedules import ScheduledNewsRequest
from bot.groups.commands.reports import REPORTED
from bot.groups.news_requests import REQUEST_KIND
from bot.groups.news_schedules import OPEN_FOR
from bot.requests import Reply
from bot.views import Text

router = Router()

LOOKS_BACK = timedelta(weeks=6)
"""Longer than the time between two monthly requests."""
MOST_NAMED = 50


def describe_schedule(schedule: NewsSchedule) -> dict[str, str]:
    """Its values in the form."""
    rhythm = build_rhythm_values(schedule.rhythm, schedule.begins.date())
    return {**rhythm, "hour": f"{schedule.begins:%H:%M}", "text": schedule.question}


def describe_typed(ctx: Context, typed: TypedSchedule) -> dict[str, str]:
    """The form's values for a typed schedule. A rhythm that the form lacks becomes a weekly one."""
    repetition = parse_repetition(typed.rhythm, ctx.l10n.vocabulary)
    values = {"repeat": Rhythm.WEEKLY.value, "hour": typed.hour, "text": typed.question}
    if repetition.rhythms:
        today = to_local(ctx.now, ctx.member.zone).date()
        values |= build_rhythm_values(repetition.rhythms[0], repetition.find_first_day(today))
    return {name: value for name, value in values.items() if value}


def propose_schedule(ctx: Context, typed: TypedSchedule) -> Reply:
    """Shows how a typed line was read. If it leaves the day or the hour in doubt, its form opens."""
    vocabulary = ctx.l10n.vocabulary
    repetition = parse_repetition(typed.rhythm, vocabulary)
    goes_on = typed.question[:1].islower()  # “every Friday afternoon”
    if not repetition.rhythms or (goes_on and starts_with_end_clause(typed.question, vocabulary)):
        offer = cards.offer_schedule(ctx.group(), ctx.l10n, describe_typed(ctx, typed))
        raise Refusal(
            "Update requests can repeat every week, every two or four weeks, or every month, "
            "until you stop them."
        ).offer("Set a schedule", "ask for news", *offer.args)
    before = ctx.tx.news_schedules.get(ctx.group().id)
    question = typed.question or (before.question if before else "")
    schedule = _build_schedule(ctx, repetition, typed.hour, question)
    if repetition.weekday is None or not repetition.is_clear or (goes_on and not typed.hour):
        return Reply(open_form(ctx, {"group": ctx.group().slug, **describe_schedule(schedule)}))
    ctx.pinned_values |= describe_schedule(schedule)
    ctx.confirm(
        ctx.l10n.words("Set up a recurring update request for {group}?", group=ctx.group()),
        *cards.render_schedule(schedule, ctx.l10n),
        _name_next(ctx, schedule),
        yes=ctx.l10n.words("Set a schedule"),
    )
    return _store_schedule(ctx, schedule)


def save_schedule(ctx: Context) -> Reply:
    return _store_schedule(ctx, _build_schedule(ctx, read_rhythm(ctx), ctx.text("hour"), ctx.text("text")))


def _build_schedule(ctx: Context, repetition: Repetition, hour_words: str, question: str) -> NewsSchedule:
    """If the rhythm and the weekday stay the same, so do the weeks in which the group is asked."""
    with blame_parameter("hour"):
        hour = parse_time_of_day(hour_words, ctx.l10n.vocabulary) if hour_words else DEFAULT_REQUEST_TIME
    now = to_local(ctx.now, ctx.member.zone)
    earliest = now.date() if now.time() < hour else now.date() + timedelta(days=1)
    first = repetition.find_first_day(earliest)
    rhythm = repetition.rhythms[0]
    before = ctx.tx.news_schedules.get(ctx.group().id)
    if before and build_rhythm_values(before.rhythm, before.begins.date()) == build_rhythm_values(
        rhythm, first
    ):
        first = before.begins.date()
    return NewsSchedule(
        ctx.group().id, rhythm, datetime.combine(first, hour), question, ctx.member.id, ctx.now
    )


def _store_schedule(ctx: Context, schedule: NewsSchedule) -> Reply:
    group = ctx.group()
    with blame_parameter(FREQUENCY_PARAM.name):
        require_active(group, ctx.language)
    before = ctx.tx.news_schedules.get(group.id)
    if before and before.begins != schedule.begins:
        ctx.tx.deliveries.delete_untried(ScheduledNewsRequest.name, group.id)
    ctx.tx.news_schedules.save(schedule)
    return ctx.show(
        ctx.l10n.words("Recurring update request set up for {group}", group=group),
        *cards.render_schedule(schedule, ctx.l10n),
        _name_next(ctx, schedule),
        *cards.offer_changes(group, ctx.l10n),
    )


def _name_next(ctx: Context, schedule: NewsSchedule) -> Text:
    return ctx.muted(
        "The next request will be sent on {at}. "
        "It skips people who are away or have just posted, and respects each member’s quiet hours.",
        at=schedule.find_next(ctx.now, ctx.member.zone),
    )


@router.command(
    "end-news",
    Action.REPORT,
    summary="Stop your group’s recurring update request",
    example="end-news {group}",
    params=(REPORTED,),
    title="Stop update requests",
    submit="Stop requests",
    effect=Effect.REPEATS,
    hidden=True,
)
def end_schedule(ctx: Context) -> Reply:
    group = ctx.group()
    if schedule := ctx.tx.news_schedules.get(group.id):
        title = ctx.l10n.words("Stop the recurring update request for {group}?", group=group)
        ctx.confirm(title, *cards.render_schedule(schedule, ctx.l10n), yes=ctx.l10n.words("Stop requests"))
        ctx.tx.news_schedules.delete(group.id)
        ctx.tx.deliveries.delete_untried(ScheduledNewsRequest.name, group.id)
    title = ctx.l10n.words("{group} has no recurring update request", group=group)
    return ctx.show(title, ctx.button("View group", "show", group.slug))


@router.command(
    "mute-news",
    Action.SEE,
    summary="Stop receiving a group’s recurring update requests",
    example="mute-news {group}",
    params=(OWN_GROUP_PARAM,),
    title="Stop asking me",
    submit="Stop asking me",
    effect=Effect.REPEATS,
    hidden=True,
)
def mute_requests(ctx: Context) -> Reply:
    group = ctx.group()
    ctx.tx.news_schedules.set_muted(group.id, ctx.member.id, is_muted=True)
    title = ctx.l10n.words("You will no longer receive recurring update requests from {group}", group=group)
    return ctx.show(title, ctx.button("Resume update requests", "unmute-news", group.slug))


@router.command(
    "unmute-news",
    Action.SEE,
    summary="Start receiving a group’s recurring update requests again",
    example="unmute-news {group}",
    params=(OWN_GROUP_PARAM,),
    title="Resume update requests",
    submit="Resume update requests",
    effect=Effect.REPEATS,
    hidden=True,
)
def unmute_requests(ctx: Context) -> Reply:
    group = ctx.group()
    ctx.tx.news_schedules.set_muted(group.id, ctx.member.id, is_muted=False)
    title = ctx.l10n.words("You will receive recurring update requests from {group}", group=group)
    return ctx.show(title, ctx.button("Stop asking me", "mute-news", group.slug))


@router.command(
    "news-answers",
    Action.REPORT,
    summary="See who has answered the latest update request",
    example="news-answers {group}",
    params=(REPORTED,),
    title="See who answered",
    effect=Effect.READS,
    hidden=True,
)
def show_answers(ctx: Context) -> Reply:
    group = ctx.group()
    people = ctx.tx.people.list_by_ids(list_member_ids(ctx.tx, group.id))
    asked_at = _find_last_round(ctx)
    asked = [person for person in people if person.id in asked_at]
    read = ctx.button("Read updates", "updates", group.slug)
    if not asked:
        return ctx.show(ctx.l10n.words("No recent update requests in {group}", group=group), read)
    silent_ids = {
        person.id for person in asked if has_not_posted_since(ctx.tx, group, person, asked_at[person.id])
    }
    answered = [person for person in asked if person.id not in silent_ids]
    lists = {
        ctx.l10n.words("Answered"): answered,
        ctx.l10n.words("No answer yet"): [person for person in asked if person.id in silent_ids],
        ctx.l10n.words("Not asked for an update"): [person for person in people if person.id not in asked_at],
    }
    return ctx.show(
        ctx.l10n.words(
            "{done} of {all} in {group} answered the update request",
            group=group,
            done=len(answered),
            all=len(asked),
        ),
        ctx.muted("Showing activity since {at}.", at=min(asked_at.values())),
        ctx.l10n.fields((label, _join_names(ctx, some)) for label, some in lists.items() if some),
        read,
    )


def _find_last_round(ctx: Context) -> Mapping[int, datetime]:
    """When each person got the latest request. Time zones and weekends spread it over some days."""
    kinds = (ScheduledNewsRequest.name, REQUEST_KIND)
    sent = ctx.tx.messages.map_times_since(kinds, ctx.group().id, ctx.now - LOOKS_BACK)
    latest = max((times[-1] for times in sent.values()), default=ctx.now)
    return {member_id: times[-1] for member_id, times in sent.items() if latest - times[-1] < OPEN_FOR}


def _join_names(ctx: Context, people: Sequence[Member]) -> str:
    names = sorted(person.name for person in people)
    return ctx.l10n.join_some(names[:MOST_NAMED], len(names))
