"""The command with which a secretary corrects when a meeting began and ended, for its minutes."""

from dataclasses import replace
from datetime import datetime, timedelta

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.dates import parse_time_of_day
from bot.domain.instants import from_local, to_local
from bot.domain.keys import Key
from bot.domain.meetings.meetings import Meeting
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, blame_parameter
from bot.facts.meetings import read_meeting
from bot.minutes.cards.hours import describe_meeting_hours, find_actual_hours
from bot.minutes.commands.minutes import MINUTES_MEETING_PARAM, require_minuted_meeting
from bot.minutes.commands.saving import require_editable
from bot.minutes.versions import recheck_automatic_publishing
from bot.requests import Reply

router = Router()


def _read_saved(ctx: Context) -> StoredValues:
    """Unless both times are known, the form is a draft, so that submitting it confirms the scheduled ones."""
    ctx.authorise(Action.ADMINISTER)
    meeting = require_minuted_meeting(ctx)
    began_at, ended_at = find_actual_hours(ctx.tx, meeting)
    times = {"start": began_at or meeting.starts_at, "end": ended_at or meeting.ends_at}
    values = {name: f"{to_local(at, meeting.zone):%H:%M}" for name, at in times.items()}
    return StoredValues(values, is_draft=not (began_at and ended_at))


def _read_time(ctx: Context, name: str, meeting: Meeting, planned: datetime) -> datetime:
    """Returns the instant with the entered local time that is nearest to the planned one."""
    with blame_parameter(name):
        clock = parse_time_of_day(ctx.text(name), ctx.l10n.vocabulary)
    day = to_local(planned, meeting.zone).date()
    days = (day + timedelta(days=offset) for offset in (0, -1, 1))
    instants = (from_local(datetime.combine(one, clock), meeting.zone) for one in days)
    return min(instants, key=lambda at: abs(at - planned))


@router.command(
    "correct-hours",
    Action.ADMINISTER,
    hidden=True,
    summary="Correct when a meeting began and ended",
    example="correct-hours 1 19:05 20:40",
    params=(
        replace(MINUTES_MEETING_PARAM, key=True),
        Param("start", Takes.WORD, "Start time", hint="In the meeting’s local time, such as 19:05"),
        Param("end", Takes.WORD, "End time"),
    ),
    title="Correct start and end",
    submit="Save times",
    stored=_read_saved,
    requires=require_editable,
)
def correct_hours(ctx: Context) -> Reply:
    meeting = require_minuted_meeting(ctx)
    began_at = _read_time(ctx, "start", meeting, meeting.starts_at)
    ended_at = _read_time(ctx, "end", meeting, meeting.ends_at)
    if ended_at <= began_at:
        with blame_parameter("end"):
            raise Refusal("The end must be later than the start.")
    ctx.tx.meetings.set_minuted_hours(meeting.id, began_at, ended_at)
    recheck_automatic_publishing(ctx.tx, meeting.id)
    ctx.log("hours-corrected", Key.MEETING.of(meeting.id))
    hours = ctx.l10n.paragraph(*describe_meeting_hours(ctx.tx, read_meeting(ctx.tx, meeting.id), ctx.l10n))
    ctx.propose(ctx.l10n.words("Save these times?"), hours, yes=ctx.l10n.words("Save times"))
    return ctx.done("Saved", hours, ctx.button("Read the minutes", "note", str(meeting.id)))
