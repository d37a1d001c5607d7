"""Sets up a recurring poll from the values of a request, after a preview."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from bot.args import Args
from bot.commands.context import Context
from bot.commands.forms import read_option
from bot.commands.schedules import (
    FREQUENCY_PARAM,
    HOUR_PARAM,
    WEEKDAY_PARAM,
    asks_for_schedule,
    read_timetable,
)
from bot.domain.dates import find_dates
from bot.domain.groups.groups import Group
from bot.domain.instants import format_local_time, is_exact_time, parse_instant, to_local
from bot.domain.keys import Key
from bot.domain.prompts.prompts import BEGINNING_OF_TIME
from bot.domain.refusal import Refusal, blame_parameter, phrase
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.domain.votes.poll_schedules import MAX_SCHEDULES_PER_AUTHOR, PollSchedule
from bot.domain.votes.quick_polls import DEFAULT_SETTINGS, MAX_POLL_DURATION, MIN_POLL_DURATION, check_options
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Button, Strong, Style, Text
from bot.votes.cards import poll_schedules as cards
from bot.votes.cards.draft_forms import list_repeat_options
from bot.votes.poll_reach import find_people_elsewhere
from bot.votes.poll_rights import may_repeat_messages, may_send_poll_privately
from bot.votes.poll_rounds import list_messaged_ids
from bot.votes.poll_settings import read_settings, render_settings

REPEAT_PARAM = replace(
    FREQUENCY_PARAM,
    label=gettext_noop("Repeat"),
    hint=gettext_noop("Each round stays open until the next one, unless you say when the first one closes."),
    options=lambda ctx: list_repeat_options(ctx.l10n),
    is_rare=True,
    is_unlisted=True,
)
REPEAT_PARAMS = (
    REPEAT_PARAM,
    replace(
        WEEKDAY_PARAM,
        label=gettext_noop("Day of each round"),
        hint=gettext_noop("“Every weekday” needs no day."),
        is_rare=True,
        is_unlisted=True,
    ),
    replace(HOUR_PARAM, label=gettext_noop("Time of each round"), is_rare=True, is_unlisted=True),
)


def wants_repetition(ctx: Context) -> bool:
    """Whether the request is for a recurring poll. Refuses a day or a time without a frequency."""
    if ctx.text(WEEKDAY_PARAM.name) or ctx.text(HOUR_PARAM.name):
        read_option(ctx, REPEAT_PARAM)
    return asks_for_schedule(ctx.raw_values)


def read_schedule(
    ctx: Context,
    question: str,
    options: Sequence[str],
    group: Group | None,
    conversation_id: int,
    old: PollSchedule | None = None,
) -> PollSchedule:
    """Returns the schedule that the request describes, without storing it. It may replace an `old` one."""
    with blame_parameter("options"):
        checked_options = check_options(options)
    timetable = read_timetable(ctx, old.timetable if old else None)
    return PollSchedule(
        id=old.id if old else 0,
        conversation_id=conversation_id,
        asker_id=ctx.member.id,
        group_id=group.id if group else None,
        question=question,
        options=checked_options,
        settings=read_settings(ctx, has_dates=False),
        timetable=timetable,
        zone=ctx.member.zone,
        duration=_read_duration(ctx, timetable.find_next(ctx.now, ctx.member.zone)),
        sends_messages=group is not None and _decide_on_messages(ctx, group),
        set_at=ctx.now,
        posted_until=ctx.now,
    )


@blame_parameter("closes")
def _read_duration(ctx: Context, first_round: datetime) -> timedelta | None:
    """Returns how long each round is open. The deadline is that of the first round, and is read from then.

    So “closes 11:00” is on the round's own day, and “closes in 2h” counts from its start.
    """
    text = ctx.text("closes")
    if not text:
        return None
    zone = ctx.member.zone
    has_time_of_day = ":" in text  # Otherwise it is a duration, such as “2h”.
    if has_time_of_day and not is_exact_time(typed := ctx.raw_values["closes"]):
        text = next(iter(find_dates(typed, first_round, zone, ctx.l10n.vocabulary, ctx.l10n.zones_of)), text)
    is_date = "-" in text  # Dates are in ISO 8601 by now.
    closes_at = parse_instant(text, BEGINNING_OF_TIME if is_date else first_round, zone)
    if not MIN_POLL_DURATION <= closes_at - first_round <= MAX_POLL_DURATION:
        raise Refusal(
            "A poll must last between 1 minute and {days} days.",
            days=MAX_POLL_DURATION.days,
            remedy=phrase("The first round starts {at}. Choose when that round closes.", at=first_round),
        )
    if is_date:  # The Start button must save the deadline that the preview showed.
        ctx.pinned_values["closes"] = format_local_time(closes_at, zone)
    local_start, local_end = (to_local(at, zone).replace(tzinfo=None) for at in (first_round, closes_at))
    return max(local_end - local_start, MIN_POLL_DURATION)


@blame_parameter(REPEAT_PARAM.name)
def _decide_on_messages(ctx: Context, group: Group) -> bool:
    """Whether the rounds send private messages. Refuses if they would have to, and the sender may not."""
    if may_repeat_messages(ctx.tx, group.id, ctx.member):
        return True
    can_message = may_send_poll_privately(ctx.tx, group.id, ctx.member)
    if can_message and list_messaged_ids(ctx.tx, group, ctx.member, can_send_email=ctx.can_send_email):
        raise Refusal(
            "Only the group’s leads and the secretariat can repeat a poll that sends private messages.",
            remedy="Ask one of them, or send the poll once.",
        )
    return False


def save_schedule(ctx: Context, schedule: PollSchedule) -> Reply:
    """Stores the schedule once the sender has confirmed its preview."""
    others = [
        other
        for other in ctx.tx.poll_schedules.list_running()
        if other.asker_id == ctx.member.id and other.id != schedule.id
    ]
    if not schedule.id and (twin := next((other for other in others if _is_same(other, schedule)), None)):
        return _show_schedule(ctx, twin)
    if len(others) >= MAX_SCHEDULES_PER_AUTHOR:
        refusal = Refusal("You can have up to {count} recurring polls.", count=MAX_SCHEDULES_PER_AUTHOR)
        raise refusal.offer("See polls", "polls")
    title = ctx.l10n.words(
        "Repeat this poll {days} at {hour}?",
        days=cards.describe_rhythm(schedule, ctx.l10n),
        hour=f"{schedule.timetable.begins:%H:%M}",
    )
    yes = ctx.l10n.words("Save") if schedule.id else ctx.l10n.words("Start")
    ctx.confirm(title, *_render_details(ctx, schedule), yes=yes)
    if schedule.id:
        ctx.tx.poll_schedules.change(schedule)
        return _show_schedule(ctx, schedule)
    added = ctx.tx.poll_schedules.add(schedule)
    reply = _show_schedule(ctx, added)
    # With `created`, the Slack adapter checks now that it can post here, and not only at the first round.
    return reply if added.group_id else replace(reply, created=Key.POLL_SCHEDULE.of(added.id))


def _is_same(stored: PollSchedule, new: PollSchedule) -> bool:
    """Whether they would post the same rounds from now on."""
    posts_at_same_times = stored.find_next_round(new.set_at) == new.find_next_round(new.set_at)
    aligned = replace(
        stored,
        id=new.id,
        timetable=replace(stored.timetable, begins=new.timetable.begins),
        set_at=new.set_at,
        posted_until=new.posted_until,
    )
    return posts_at_same_times and aligned == new


def _show_schedule(ctx: Context, schedule: PollSchedule) -> Reply:
    return ctx.show(
        ctx.l10n.words("Recurring poll saved"),
        cards.render_schedule_line(ctx.tx, schedule, ctx.l10n),
        ctx.muted("The next round starts {at}.", at=schedule.find_next_round(ctx.now)),
        cards.change_schedule_button(schedule, ctx.l10n),
        cards.stop_schedule_button(schedule, ctx.l10n),
    )


def _render_details(ctx: Context, schedule: PollSchedule) -> Iterator[Text | Button | None]:
    l10n = ctx.l10n
    yield l10n.paragraph(Strong(schedule.question), " ", " · ".join(schedule.options))
    if schedule.settings != DEFAULT_SETTINGS:
        yield from render_settings(ctx, schedule.settings, len(schedule.options))
    first = schedule.find_next_round(ctx.now)
    first_day, second_day = (
        l10n.weekday(to_local(at, schedule.zone).date()) for at in (first, schedule.find_next_round(first))
    )
    place = l10n.place(schedule.zone)
    unnamed = l10n.words("the poll’s conversation") if schedule.id else l10n.words("this conversation")
    yield ctx.muted(
        "In {audience}, first on {first}, and then on {second} ({zone}).",
        audience=cards.name_audience(ctx.tx, schedule, l10n) or unnamed,
        first=first_day,
        second=second_day,
        zone=place if place.startswith("UTC") else l10n.words("{place} time", place=place),
    )
    if schedule.duration:
        yield ctx.muted("The first round closes {at}.", at=schedule.find_deadline(first))
    yield from _render_reach(ctx, schedule)


def _render_reach(ctx: Context, schedule: PollSchedule) -> Iterator[Text | Button | None]:
    """Says who gets private messages, or who will not see the poll."""
    if schedule.group_id is None:
        if elsewhere := find_people_elsewhere(ctx.tx, schedule.conversation_id, ctx.member):
            yield elsewhere.render(ctx.l10n)
            yield _offer_group(ctx, schedule, elsewhere.group)
    elif schedule.sends_messages:
        group = ctx.tx.groups.get(schedule.group_id)
        if count := len(list_messaged_ids(ctx.tx, group, ctx.member, can_send_email=ctx.can_send_email)):
            yield ctx.l10n.count_text(
                "{count} person will get each round as a private message.",
                "{count} people will get each round as a private message.",
                count,
                Style.MUTED,
            )
    else:
        yield ctx.muted("No one will be notified.")


def _offer_group(ctx: Context, schedule: PollSchedule, group: Group) -> Button | None:
    """Returns the button that previews the same new schedule for the group, if its values fit into one."""
    values = {**ctx.raw_values, **ctx.pinned_values, "group": group.slug}
    if schedule.id or sum(map(len, values.values())) > MAX_BUTTON_ARGUMENT_LENGTH:
        return None
    return ctx.button("Ask the whole group", "askgroup", *Args.from_form(values).to_button())
