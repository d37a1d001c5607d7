"""Commands for a group's recurring update request: set, stop or mute it, and see who has answered.

A group has at most one `NewsSchedule`. The command `ask for news` in `news_requests.py` sets it, through
`save_schedule` for a form and `propose_schedule` for a typed line such as “every Friday …”.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta

from bot.commands.command import Effect
from bot.commands.context import Context
from bot.commands.forms import open_form
from bot.commands.params import OWN_GROUP_PARAM
from bot.commands.registry import Router
from bot.commands.schedules import (
    FREQUENCY_PARAM,
    asks_for_schedule,
    build_timetable_values,
    convert_typed_schedule,
    has_clear_days,
    read_timetable,
)
from bot.domain.groups.groups import require_active
from bot.domain.groups.news_schedules import SCHEDULED_REQUEST_LIFETIME, NewsSchedule
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, blame_parameter
from bot.domain.rhythm_grammar import starts_with_end_clause
from bot.domain.rhythms import Rhythm
from bot.domain.schedules import TypedSchedule
from bot.facts.groups import list_member_ids
from bot.facts.reports import has_not_posted_since
from bot.groups.cards import news_schedules as cards
from bot.groups.cards.news_schedules import ScheduledUpdateRequest
from bot.groups.commands.reports import REPORTING_GROUP_PARAM
from bot.groups.news_requests import UPDATE_REQUEST_KIND
from bot.requests import Reply
from bot.views import Text

router = Router()

LOOKBACK_PERIOD = timedelta(weeks=6)
"""How far back to search for the latest request. It exceeds the time between two monthly requests."""
DAILY_REQUEST_SPREAD = timedelta(hours=23)
"""How far apart two messages of the same daily request can be. Under a day, so yesterday's is left out."""
MAX_NAMES_SHOWN = 50


def build_schedule_values(schedule: NewsSchedule) -> dict[str, str]:
    """Returns the schedule as the form's initial values."""
    return {**build_timetable_values(schedule.timetable), "text": schedule.question}


def build_typed_schedule_values(ctx: Context, typed_schedule: TypedSchedule) -> dict[str, str]:
    """Returns a typed schedule as the form's initial values. An unsupported rhythm becomes weekly."""
    question = {"text": typed_schedule.question} if typed_schedule.question else {}
    return {"repeat": Rhythm.WEEKLY.value, **convert_typed_schedule(ctx, typed_schedule), **question}


def propose_schedule(ctx: Context, typed_schedule: TypedSchedule) -> Reply:
    """Shows how a typed schedule was understood, and stores it once the sender confirms.

    If its day or its time is unclear, it opens the form instead. It refuses an unsupported rhythm or an end
    date.
    """
    vocabulary = ctx.l10n.vocabulary
    values = convert_typed_schedule(ctx, typed_schedule)
    # A “question” that begins in lower case may still be part of the schedule: “every Friday afternoon”.
    may_continue_schedule = typed_schedule.question[:1].islower()
    has_end_date = may_continue_schedule and starts_with_end_clause(typed_schedule.question, vocabulary)
    if not asks_for_schedule(values) or has_end_date:
        schedule_button = cards.set_schedule_button(
            ctx.group(), ctx.l10n, build_typed_schedule_values(ctx, typed_schedule)
        )
        raise Refusal(
            "Update requests can repeat every weekday, every week, every two or four weeks, or every month, "
            "until you stop them."
        ).offer("Set a schedule", "ask for news", *schedule_button.args)
    old_schedule = ctx.tx.news_schedules.get(ctx.group().id)
    question = typed_schedule.question or (old_schedule.question if old_schedule else "")
    schedule = _read_schedule(ctx.with_values(**values, text=question))
    is_time_unclear = may_continue_schedule and not typed_schedule.hour
    if is_time_unclear or not has_clear_days(ctx, typed_schedule):
        return Reply(open_form(ctx, {"group": ctx.group().slug, **build_schedule_values(schedule)}))
    # The question's button carries the schedule as it was understood, instead of the typed words.
    ctx.pinned_values |= build_schedule_values(schedule)
    ctx.confirm(
        ctx.l10n.words("Set up a recurring update request for {group}?", group=ctx.group()),
        *cards.render_schedule(schedule, ctx.l10n),
        _render_next_request_note(ctx, schedule),
        yes=ctx.l10n.words("Set a schedule"),
    )
    return _store_schedule(ctx, schedule)


def save_schedule(ctx: Context) -> Reply:
    """Stores the schedule from the command's separate arguments, as a form or a button sends them."""
    return _store_schedule(ctx, _read_schedule(ctx))


def _read_schedule(ctx: Context) -> NewsSchedule:
    old_schedule = ctx.tx.news_schedules.get(ctx.group().id)
    timetable = read_timetable(ctx, old_schedule.timetable if old_schedule else None)
    return NewsSchedule(ctx.group().id, timetable, ctx.text("text"), ctx.member.id, ctx.now)


def _store_schedule(ctx: Context, schedule: NewsSchedule) -> Reply:
    group = ctx.group()
    with blame_parameter(FREQUENCY_PARAM.name):
        require_active(group, ctx.language)
    old_schedule = ctx.tx.news_schedules.get(group.id)
    # Delete the unsent requests that were queued for the old time.
    if old_schedule and old_schedule.timetable != schedule.timetable:
        ctx.tx.deliveries.delete_untried(ScheduledUpdateRequest.name, group.id)
    ctx.tx.news_schedules.save(schedule)
    return ctx.show(
        ctx.l10n.words("Recurring update request set up for {group}", group=group),
        *cards.render_schedule(schedule, ctx.l10n),
        _render_next_request_note(ctx, schedule),
        *cards.manage_schedule_buttons(group, ctx.l10n),
    )


def _render_next_request_note(ctx: Context, schedule: NewsSchedule) -> Text:
    return ctx.muted(
        "The next request will be sent on {at}. "
        "It skips people who are away or have just posted, and respects each member’s quiet hours.",
        at=schedule.timetable.find_next(ctx.now, ctx.member.zone),
    )


@router.command(
    "end-news",
    Action.REPORT,
    summary="Stop your group’s recurring update request",
    example="end-news {group}",
    params=(REPORTING_GROUP_PARAM,),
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
        ctx.tx.deliveries.delete_untried(ScheduledUpdateRequest.name, group.id)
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
    params=(REPORTING_GROUP_PARAM,),
    title="See who answered",
    effect=Effect.READS,
    hidden=True,
)
def show_answers(ctx: Context) -> Reply:
    """Lists who has answered the latest update request, who has not, and who was not asked."""
    group = ctx.group()
    people = ctx.tx.people.list_by_ids(list_member_ids(ctx.tx, group.id))
    asked_at_by_id = _find_latest_request_times(ctx)
    asked_people = [person for person in people if person.id in asked_at_by_id]
    read_button = ctx.button("Read updates", "updates", group.slug)
    if not asked_people:
        return ctx.show(ctx.l10n.words("No recent update requests in {group}", group=group), read_button)
    silent_ids = {
        person.id
        for person in asked_people
        if has_not_posted_since(ctx.tx, group, person, asked_at_by_id[person.id])
    }
    responders = [person for person in asked_people if person.id not in silent_ids]
    people_by_label = {
        ctx.l10n.words("Answered"): responders,
        ctx.l10n.words("No answer yet"): [person for person in asked_people if person.id in silent_ids],
        ctx.l10n.words("Not asked for an update"): [
            person for person in people if person.id not in asked_at_by_id
        ],
    }
    return ctx.show(
        ctx.l10n.words(
            "{done} of {all} in {group} answered the update request",
            group=group,
            done=len(responders),
            all=len(asked_people),
        ),
        ctx.muted("Showing activity since {at}.", at=min(asked_at_by_id.values())),
        ctx.l10n.fields(
            (label, _join_names(ctx, listed_people))
            for label, listed_people in people_by_label.items()
            if listed_people
        ),
        read_button,
    )


def _find_latest_request_times(ctx: Context) -> Mapping[int, datetime]:
    """Returns when each member got the latest request, by member id.

    Time zones and weekends spread one request over several days. All messages from the four days
    (`SCHEDULED_REQUEST_LIFETIME`) before the newest one therefore count as the same request, or
    those from less than a day if the request is daily.
    """
    schedule = ctx.tx.news_schedules.get(ctx.group().id)
    spread = DAILY_REQUEST_SPREAD if schedule and schedule.timetable.is_daily else SCHEDULED_REQUEST_LIFETIME
    # The names of the notifications for a recurring request and for a one-off request.
    kinds = (ScheduledUpdateRequest.name, UPDATE_REQUEST_KIND)
    times_by_member = ctx.tx.messages.map_times_since(kinds, ctx.group().id, ctx.now - LOOKBACK_PERIOD)
    latest = max((times[-1] for times in times_by_member.values()), default=ctx.now)  # times are oldest first
    return {
        member_id: times[-1] for member_id, times in times_by_member.items() if latest - times[-1] < spread
    }


def _join_names(ctx: Context, people: Sequence[Member]) -> str:
    names = sorted(person.name for person in people)
    return ctx.l10n.join_some(names[:MAX_NAMES_SHOWN], len(names))
