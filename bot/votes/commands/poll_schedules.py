"""Commands for a recurring poll that exists: change it, stop it, or turn off its private messages."""

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.registry import Router
from bot.commands.schedules import FREQUENCY_PARAM, build_timetable_values
from bot.domain.groups.groups import Group
from bot.domain.instants import format_local_time
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.votes.poll_schedules import PollSchedule
from bot.facts.groups import list_groups_of
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Form
from bot.votes.cards import poll_schedules as cards
from bot.votes.commands.poll_lookup import list_schedules, may_see_schedule
from bot.votes.commands.quick_polls import check_may_poll_group, list_yes_no_options
from bot.votes.poll_repeating import REPEAT_PARAM, REPEAT_PARAMS, read_schedule, save_schedule
from bot.votes.poll_rounds import stop_schedule
from bot.votes.poll_settings import POLL_SETTING_PARAMS, build_settings_values
from bot.votes.question_params import DEADLINE_PARAM, OPTIONS_PARAM, QUESTION_PARAM, read_question

router = Router()


def _list_options(ctx: Context) -> list[tuple[str, str]]:
    return [(str(schedule.id), f"{schedule.id}: {schedule.question}") for schedule in list_schedules(ctx)]


SCHEDULE_PARAM = Param(
    "schedule", Takes.NUMBER, "Recurring poll", options=_list_options, comes_from="poll", key=True
)
_CONTENT_PARAMS = (
    replace(QUESTION_PARAM, optional=True),
    OPTIONS_PARAM,
    replace(REPEAT_PARAM, options=FREQUENCY_PARAM.options),
    *REPEAT_PARAMS[1:],
    replace(DEADLINE_PARAM, label=gettext_noop("The next round closes"), hint=""),
    *POLL_SETTING_PARAMS,
)


def _lock_schedule(ctx: Context) -> PollSchedule:
    """Returns the schedule that the request names. A secretary also finds one of another conversation."""
    schedule = ctx.tx.poll_schedules.lock(ctx.number("schedule"))
    if schedule is None or not (may_see_schedule(ctx, schedule) or ctx.is_allowed(Action.ADMINISTER)):
        raise Refusal("This recurring poll was not found.", remedy="It may have been stopped.")
    return schedule


def _find_group(ctx: Context, schedule: PollSchedule) -> Group | None:
    return None if schedule.group_id is None else ctx.tx.groups.get(schedule.group_id)


def _require_changeable(ctx: Context) -> PollSchedule:
    schedule = _lock_schedule(ctx)
    if schedule.asker_id != ctx.member.id:
        author = ctx.tx.people.member(schedule.asker_id).name
        raise Refusal("Only {person} can edit this poll.", person=author)
    if group := _find_group(ctx, schedule):
        check_may_poll_group(ctx, group)
    return schedule


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form with the stored schedule, unless `values` are those of an earlier form."""
    if "schedule" not in ctx.values:
        return build_form(ctx, ctx.command, values)
    schedule = _require_changeable(ctx)
    if REPEAT_PARAM.name not in values:
        values = {**_build_values(ctx, schedule), **values}
    required = (QUESTION_PARAM.name, REPEAT_PARAM.name)
    params = (
        replace(param, optional=False) if param.name in required else param for param in ctx.command.params
    )
    intro = (ctx.muted("A round that is already open stays as it is."),)
    return build_form(ctx, replace(ctx.command, params=tuple(params)), values, intro)


def _build_values(ctx: Context, schedule: PollSchedule) -> dict[str, str]:
    closes_at = schedule.find_deadline(schedule.find_next_round(ctx.now))
    return {
        "question": schedule.question,
        "options": "\n".join(schedule.options),
        "closes": format_local_time(closes_at, schedule.zone) if schedule.duration else "",
        **build_timetable_values(schedule.timetable),
        **build_settings_values(schedule.settings),
    }


@router.command(
    "edit-recurring-poll",
    Action.BASICS,
    summary="Change one of your recurring polls",
    example="edit-recurring-poll 3",
    params=(SCHEDULE_PARAM, *_CONTENT_PARAMS),
    title="Change recurring poll",
    hidden=True,
    submit="Preview",
    form=_build_form,
    never_asks=True,
    requires=_require_changeable,
)
def change_schedule(ctx: Context) -> Reply:
    """Also starts a schedule again that has been stopped."""
    old = _require_changeable(ctx)
    question, options = read_question(ctx)
    if not (question and ctx.text(REPEAT_PARAM.name)):
        return Reply(open_form(ctx, ctx.raw_values))
    options = options or list_yes_no_options(ctx)
    return save_schedule(
        ctx, read_schedule(ctx, question, options, _find_group(ctx, old), old.conversation_id, old)
    )


def _require_stoppable(ctx: Context) -> PollSchedule:
    schedule = _lock_schedule(ctx)
    if schedule.asker_id != ctx.member.id and not ctx.is_allowed(Action.ADMINISTER):
        author = ctx.tx.people.member(schedule.asker_id).name
        raise Refusal("Only {person} or the secretariat can stop this poll.", person=author)
    return schedule


@router.command(
    "stop-recurring-poll",
    Action.BASICS,
    summary="Stop a recurring poll",
    example="stop-recurring-poll 3",
    params=(SCHEDULE_PARAM,),
    title="Stop recurring poll",
    hidden=True,
    submit="Stop",
    never_asks=True,
    requires=_require_stoppable,
)
def end_schedule(ctx: Context) -> Reply:
    schedule = _require_stoppable(ctx)
    line = cards.render_schedule_line(ctx.tx, schedule, ctx.l10n) if may_see_schedule(ctx, schedule) else None
    note = ctx.muted("A round that is already open stays as it is.")
    ctx.confirm(ctx.l10n.words("Stop this recurring poll?"), line, note, yes=ctx.l10n.words("Stop"))
    if schedule.asker_id == ctx.member.id:
        ctx.tx.poll_schedules.delete(schedule.id)
    elif schedule.stopped_at is None:
        stop_schedule(ctx.tx, schedule, cards.StopCause.SECRETARY)
    return ctx.show(ctx.l10n.words("Recurring poll stopped"), ctx.button("See polls", "polls"))


def _is_sent_to_sender(ctx: Context, schedule: PollSchedule) -> bool:
    """Whether the sender may get the schedule's rounds as private messages."""
    own_group_ids = {group.id for group in list_groups_of(ctx.tx, ctx.member)}
    return schedule.sends_messages and schedule.group_id in own_group_ids


def _require_sent_schedule(ctx: Context) -> PollSchedule:
    schedule = _lock_schedule(ctx)
    if not _is_sent_to_sender(ctx, schedule):
        raise Refusal("This poll sends you no private messages.")
    return schedule


@router.command(
    "mute-poll",
    Action.SEE,
    summary="Stop receiving the messages of a recurring poll",
    example="mute-poll 3",
    params=(SCHEDULE_PARAM,),
    title="Stop asking me",
    effect=Effect.REPEATS,
    hidden=True,
    requires=_require_sent_schedule,
)
def mute_schedule(ctx: Context) -> Reply:
    schedule = _require_sent_schedule(ctx)
    ctx.tx.poll_schedules.set_muted(schedule.id, ctx.member.id, is_muted=True)
    title = ctx.l10n.words("You will no longer get messages about this recurring poll")
    return ctx.show(title, ctx.button("Resume messages", "unmute-poll", str(schedule.id)))


@router.command(
    "unmute-poll",
    Action.SEE,
    summary="Receive the messages of a recurring poll again",
    example="unmute-poll 3",
    params=(SCHEDULE_PARAM,),
    title="Resume messages",
    effect=Effect.REPEATS,
    hidden=True,
    requires=_require_sent_schedule,
)
def unmute_schedule(ctx: Context) -> Reply:
    schedule = _require_sent_schedule(ctx)
    ctx.tx.poll_schedules.set_muted(schedule.id, ctx.member.id, is_muted=False)
    title = ctx.l10n.words("You will get messages about this recurring poll again")
    return ctx.show(title, ctx.button("Stop asking me", "mute-poll", str(schedule.id)))
