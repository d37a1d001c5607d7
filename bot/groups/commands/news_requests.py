"""The command with which a lead requests updates from a group's members, once or on a schedule.

This file has the form and the one-off request; `news_schedules.py` stores recurring ones. In names, *news*
means updates. A person can be asked once a week. An `UpdateRequestAudience` has three sets of the group's
members, without the sender:

- `askable`: they have not been asked in the last week.
- `silent`: they are not leads, and have not posted for four weeks.
- `proposed`: they are both askable and silent, and so are the default recipients.
"""

from collections.abc import Collection, Mapping
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.registry import Router
from bot.commands.schedules import (
    FREQUENCY_PARAM,
    HOUR_PARAM,
    WEEKDAY_PARAM,
    asks_for_schedule,
    list_frequency_options,
)
from bot.domain.groups.reports import MAX_REPORT_REQUEST_LENGTH, MIN_UPDATE_REQUEST_INTERVAL
from bot.domain.keys import join_key
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.prompts.daytime import FRIDAY
from bot.domain.refusal import Refusal, blame_parameter, phrase
from bot.domain.rhythm_grammar import NO_REPETITION
from bot.domain.rhythms import Rhythm
from bot.domain.schedules import DEFAULT_HOUR, split_schedule
from bot.facts.meetings import find_coming_meeting
from bot.facts.people import describe_member
from bot.groups.cards.news_requests import UpdateRequested, describe_silent_count, request_updates_button
from bot.groups.cards.news_schedules import set_schedule_button
from bot.groups.commands.news_schedules import (
    build_schedule_values,
    build_typed_schedule_values,
    end_schedule,
    propose_schedule,
    save_schedule,
)
from bot.groups.commands.reports import REPORTING_GROUP_PARAM, require_reporting_group
from bot.groups.news_requests import UpdateRequestAudience, find_request_audience
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Form, Several

router = Router()

RECIPIENTS_FIELD = "to"
"""The form's input with the comma-separated ids of the people to ask."""
MAX_RECIPIENT_OPTIONS = 100
"""The most options that the chat platforms accept in a list.

People who have been asked leave the list, which makes room for others.
"""
MAX_NAMES_SHOWN = 8

GROUP_PARAM = replace(REPORTING_GROUP_PARAM, key=True)
QUESTION_PARAM = Param(
    "text", Takes.TEXT, "Question", optional=True, is_rich_text=True, limit=MAX_REPORT_REQUEST_LENGTH
)
REPEAT_PARAM = replace(
    FREQUENCY_PARAM,
    options=lambda ctx: [
        (NO_REPETITION, ctx.l10n.words("Once (send now)")),
        *list_frequency_options(ctx.l10n),
    ],
)
DAY_PARAM = replace(WEEKDAY_PARAM, hint=gettext_noop("The day and time only apply to recurring requests."))
LOCAL_HOUR_PARAM = replace(HOUR_PARAM, label=gettext_noop("Time (in each member’s time zone)"))


@blame_parameter(REPEAT_PARAM.name)
def _require_askable_audience(ctx: Context) -> UpdateRequestAudience:
    """Returns the group's audience, and refuses if nobody can be asked now.

    A form shows that refusal at its input for the frequency.
    """
    group = ctx.group()
    audience = find_request_audience(ctx.tx, group, ctx.member.id)
    if audience.askable:
        return audience
    schedule_args = set_schedule_button(group, ctx.l10n).args
    if audience.next_askable_at is None:
        raise Refusal("There is no one else in this group to ask for updates").offer(
            "Set a schedule", "ask for news", *schedule_args
        )
    raise Refusal(
        "{group} has already been asked for updates this week.",
        group=group,
        remedy=phrase("You can request updates again from {at}.", at=audience.next_askable_at),
    ).offer("Set a schedule", "ask for news", *schedule_args)


def _list_people_by_name(ctx: Context, member_ids: Collection[int]) -> list[Member]:
    # If they are many, load them together instead of one by one.
    ctx.tx.preload_people(member_ids)
    return sorted(
        map(ctx.tx.people.member, member_ids), key=lambda person: (person.name.casefold(), person.id)
    )


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form, which is for a recurring request if a rhythm is given or nobody can be asked now."""
    if "group" not in ctx.values:
        return _build_form_without_group(ctx, values)
    ctx.check_preconditions()
    group = ctx.group()
    audience = find_request_audience(ctx.tx, group, ctx.member.id)
    is_once = bool(audience.askable) and not asks_for_schedule(values)
    initial_values = _build_initial_values(ctx, values, is_once=is_once)
    frequency_param = REPEAT_PARAM if audience.askable else FREQUENCY_PARAM  # only the first offers “Once”
    timing_params = (
        replace(param, optional=False) for param in (frequency_param, DAY_PARAM, LOCAL_HOUR_PARAM)
    )
    params = (GROUP_PARAM, QUESTION_PARAM, *timing_params)
    form = build_form(ctx, replace(ctx.command, params=params), initial_values)
    form = replace(form, title=ctx.l10n.words("Request updates from {group}", group=group))
    if is_once:
        return _add_recipients_input(ctx, form, audience)
    return replace(form, submit=ctx.l10n.words("Save"))


def _build_form_without_group(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form that asks for the group. It keeps a typed schedule, such as “every Friday”."""
    typed_schedule = split_schedule(values.get(QUESTION_PARAM.name, ""), ctx.l10n.vocabulary)
    schedule_values = build_typed_schedule_values(ctx, typed_schedule) if typed_schedule else {}
    return build_form(ctx, ctx.command, {**values, **schedule_values})


def _build_initial_values(ctx: Context, values: Mapping[str, str], *, is_once: bool) -> dict[str, str]:
    """Returns `values` with defaults for the frequency, the day and the time.

    The form for a recurring request begins with the stored schedule instead, unless `values` has a day, an
    hour or a question. The button *Change* of a schedule relies on that, because it passes only a rhythm.
    """
    defaults = {
        REPEAT_PARAM.name: NO_REPETITION if is_once else Rhythm.WEEKLY.value,
        DAY_PARAM.name: str(FRIDAY),
        HOUR_PARAM.name: f"{DEFAULT_HOUR:%H:%M}",
    }
    schedule = ctx.tx.news_schedules.get(ctx.group().id)
    has_details = any(param.name in values for param in (DAY_PARAM, HOUR_PARAM, QUESTION_PARAM))
    if schedule and not is_once and not has_details:
        return {**defaults, **values, **build_schedule_values(schedule)}
    return {**defaults, **values}


def _add_recipients_input(ctx: Context, form: Form, audience: UpdateRequestAudience) -> Form:
    """Adds the choice of recipients to the form.

    Those who have not posted come first, and are preselected.
    """
    proposed_people = _list_people_by_name(ctx, audience.proposed)[:MAX_RECIPIENT_OPTIONS]
    other_people = _list_people_by_name(ctx, audience.askable - audience.silent)
    people = [*proposed_people, *other_people][:MAX_RECIPIENT_OPTIONS]
    options = tuple((str(person.id), describe_member(ctx.tx, person)) for person in people)
    submitted_ids = ctx.request.args.fields.get(RECIPIENTS_FIELD)
    if submitted_ids is None:
        selected_ids = [str(person.id) for person in proposed_people]
    else:  # a submitted form is shown again, and keeps its selection
        selected_ids = submitted_ids.split(",")
    hint = ctx.l10n.words(
        "You can ask each person for an update once a week. Recurring requests are sent to everyone."
    )
    recipients_input = Several(
        RECIPIENTS_FIELD, ctx.l10n.words("Recipients"), options, tuple(selected_ids), hint, optional=True
    )
    return replace(
        form,
        intro=(describe_silent_count(len(audience.silent), ctx.l10n),),
        inputs=(*form.inputs, recipients_input),
    )


@router.command(
    "ask for news",
    Action.REPORT,
    summary="Request updates from your group, once or on a schedule",
    example="request updates {group}",
    params=(GROUP_PARAM, QUESTION_PARAM, REPEAT_PARAM, DAY_PARAM, LOCAL_HOUR_PARAM),
    title="Request updates",
    submit="Request updates",
    form=_build_form,
    never_asks=True,
    requires=lambda ctx: require_reporting_group(ctx, ctx.group()),
)
def request_updates(ctx: Context) -> Reply:
    """Sends a one-off request, or sets or stops the recurring one.

    In a typed line, the text can be a schedule (“every Friday …”) or “stop”.
    """
    if asks_for_schedule(ctx.raw_values):
        return save_schedule(ctx)
    is_from_form = bool(ctx.request.args.fields)
    typed_text = "" if is_from_form else ctx.text("text")
    if schedule := split_schedule(typed_text, ctx.l10n.vocabulary):
        return propose_schedule(ctx, schedule)
    if ctx.is_word_for("schedule", "stop", typed_text):
        return end_schedule(ctx)
    return _ask_once(ctx)


def _ask_once(ctx: Context) -> Reply:
    """Sends the request to the people who were chosen in the form.

    Without a form, it proposes those who have not posted, or opens the form if there are none.
    """
    group = ctx.group()
    meeting = find_coming_meeting(ctx.tx)
    ctx.tx.groups.lock(group.id)
    audience = _require_askable_audience(ctx)
    if RECIPIENTS_FIELD in ctx.request.args.fields:
        recipient_ids = _read_recipient_ids(ctx, audience)
    elif recipient_ids := audience.proposed:
        _confirm_recipients(ctx, recipient_ids)
    else:
        return Reply(open_form(ctx, ctx.raw_values))
    key = join_key("news", group.id, ctx.now)
    deadline = meeting.starts_at if meeting else ctx.now + MIN_UPDATE_REQUEST_INTERVAL
    question_digest = ctx.quote_for_log(ctx.text("text"))  # stores the text where it can be erased
    UpdateRequested(group.id, question_digest).send(ctx.tx, recipient_ids, key=key, deadline=deadline)
    title = ctx.l10n.count_words(
        "Requesting updates from {count} person", "Requesting updates from {count} people", len(recipient_ids)
    )
    answers_button = ctx.button("See who answered", "news-answers", group.slug)
    if meeting is None:
        return ctx.show(title, answers_button)
    report_button = ctx.button("Finish report", "report", group.slug, form=True)
    return ctx.show(
        title,
        ctx.l10n.text("Any updates posted in response will be attached to the group’s report."),
        report_button,
        answers_button,
    )


def _read_recipient_ids(ctx: Context, audience: UpdateRequestAudience) -> frozenset[int]:
    """Returns the people chosen in the form who can still be asked. Refuses if there are none."""
    selected_ids = ctx.request.args.fields[RECIPIENTS_FIELD].split(",")
    recipient_ids = frozenset(member_id for member_id in audience.askable if str(member_id) in selected_ids)
    if not recipient_ids:
        with blame_parameter(RECIPIENTS_FIELD):
            raise Refusal("No recipients are selected.", remedy="Choose at least one person.")
    return recipient_ids


def _confirm_recipients(ctx: Context, recipient_ids: Collection[int]) -> None:
    names = [
        describe_member(ctx.tx, person)
        for person in _list_people_by_name(ctx, recipient_ids)[:MAX_NAMES_SHOWN]
    ]
    question = ctx.text("text")
    ctx.confirm(
        ctx.l10n.words("Request updates from {group}?", group=ctx.group()),
        ctx.l10n.text(
            "No updates in the last four weeks from: {names}",
            names=ctx.l10n.join_some(names, len(recipient_ids)),
        ),
        ctx.muted("This question will be sent now:") if question else None,
        # With a question, the confirmation already gets the button *Edit*, which opens the same form.
        ctx.l10n.prose(question) if question else request_updates_button(ctx.group(), ctx.l10n),
        yes=ctx.l10n.words("Request updates"),
    )
