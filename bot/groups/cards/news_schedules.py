"""Renders a group's recurring update request: the message to a member, and the schedule itself.

A lead sets a `NewsSchedule`, with an optional question. Each member can mute the requests for themselves.

In the names of classes and commands, “news” means updates.
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.args import Args
from bot.commands.access import MemberActor
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.domain.groups.groups import ACTIVE_STATES, Group
from bot.domain.groups.news_schedules import NewsSchedule
from bot.domain.people.people import Member
from bot.domain.policy import Action, Target, is_allowed
from bot.domain.rhythms import Rhythm
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.facts.addresses import reads_in_chat
from bot.facts.reports import has_not_posted_since
from bot.facts.rhythms import describe_days
from bot.groups.cards.news_requests import render_expired_request
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience, IfAway, Timing
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Actions, Asks, Button, Card, Element, Spans, Style, Text, TextAnswer, join_sentences


class ScheduledUpdateRequest(Notification):
    """Asks a group's people for an update on the days of its schedule, unless they have just posted one."""

    name = "news-scheduled"
    topic = gettext_noop("Update request")
    timing = Timing.IN_WORKING_HOURS
    audience = Audience(if_away=IfAway.SKIP)

    group_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        """Returns None if the reader need not answer. A sent message then shows `render_expired`.

        `ctx.due_at` is the time of this request in the schedule, and `ctx.deadline` is the last time to
        answer it.
        """
        tx = ctx.tx
        reader = ctx.reader
        group = tx.groups.get(self.group_id)
        schedule = tx.news_schedules.get(group.id)
        if schedule is None or tx.now >= ctx.deadline:
            return None
        if reader.id in tx.news_schedules.list_muted_member_ids(group.id):
            return None
        is_silent = has_not_posted_since(
            tx, group, reader, schedule.find_recent_start(ctx.due_at, reader.zone)
        )
        return _render_request(ctx, schedule) if is_silent else None

    def render_expired(self, ctx: RenderContext) -> Card:
        """Shows the request, and why it is over.

        If the lead has replaced or stopped the schedule since, a default question replaces theirs.
        """
        schedule = ctx.tx.news_schedules.get(self.group_id)
        if schedule and schedule.set_at <= ctx.sent_at:
            return render_expired_request(ctx, _render_request(ctx, schedule))
        title = ctx.l10n.words("Any updates for {group}?", group=ctx.tx.groups.get(self.group_id))
        return render_expired_request(ctx, ctx.l10n.card(title))

    def explain(self, ctx: RenderContext) -> Text:
        group = ctx.tx.groups.get(self.group_id)
        return ctx.l10n.text(
            "You are a member of {group}, which regularly asks its members for updates.", group=group
        )


def _render_request(ctx: RenderContext, schedule: NewsSchedule) -> Card:
    tx = ctx.tx
    l10n = ctx.l10n
    group = tx.groups.get(schedule.group_id)
    # If the question's first line is short and plain, it becomes the title, and `question` is the rest.
    title, question = l10n.prose(schedule.question).split_title()
    reply_hint = l10n.say("Just reply here.") if reads_in_chat(tx, ctx.reader) else ()
    note = join_sentences(_describe_requester(tx, schedule, l10n), reply_hint)
    card = l10n.card(
        title or l10n.words("Any updates for {group}?", group=group),
        question,
        l10n.paragraph(*note, style=Style.MUTED),
        l10n.button("Write an update", "update", group.slug, style=Style.PRIMARY),
        l10n.button("Nothing to report", "no-news", group.slug),
        l10n.button("Stop asking me", "mute-news", group.slug),
    )
    # Text that the reader types in reply becomes the preview of an update.
    typed_answer = TextAnswer("preview-update", field="text", args=(("group", group.slug),))
    return replace(card, asks=Asks(text=typed_answer))


def _may_request_updates(tx: Transaction, member: Member, group: Group) -> bool:
    """Whether the member has the right `REPORT`, which includes asking the group for updates."""
    # `admitted=True` assumes that the member's Slack workspace or Teams tenant is connected.
    return is_allowed(MemberActor(tx, member, admitted=True), Action.REPORT, Target(group_id=group.id))


def _describe_requester(tx: Transaction, schedule: NewsSchedule, l10n: Localizer) -> Spans:
    """Says who asks for updates, and how often.

    The schedule continues if the person who set it leaves the group or their office, but without their name.
    """
    group = tx.groups.get(schedule.group_id)
    days = describe_days(schedule.timetable.rhythm, schedule.timetable.begins.date(), l10n)
    person = tx.people.member(schedule.member_id)
    may_ask = _may_request_updates(tx, person, group)
    if not may_ask or group.id not in tx.memberships.list_group_ids(person.id):
        return l10n.say("{group} receives an update request {days}.", group=group, days=days)
    return l10n.say("{person} asks {group} for updates {days}.", person=person.name, group=group, days=days)


def render_schedule(schedule: NewsSchedule, l10n: Localizer) -> list[Element]:
    days = describe_days(schedule.timetable.rhythm, schedule.timetable.begins.date(), l10n)
    times = l10n.text(
        "Update requests are sent {days}, at {hour} in each member’s time zone.",
        days=days,
        hour=f"{schedule.timetable.begins:%H:%M}",
    )
    if not schedule.question:
        return [times]
    return [times, l10n.text("Question:", Style.MUTED), l10n.prose(schedule.question)]


def manage_schedule_buttons(group: Group, l10n: Localizer) -> tuple[Button, ...]:
    """Returns the buttons with which a lead changes or stops the schedule, or sees who has answered."""
    return (
        l10n.button("Change", "ask for news", *_build_form_args(group), form=True),
        l10n.button("Stop requests", "end-news", group.slug),
        l10n.button("See who answered", "news-answers", group.slug),
    )


def set_schedule_button(group: Group, l10n: Localizer, typed: Mapping[str, str] | None = None) -> Button:
    """Returns the button that opens the form for a schedule.

    The form is prefilled with the `typed` values, except those that are too long for a button.
    """
    short_values = {
        name: value for name, value in (typed or {}).items() if len(value) <= MAX_BUTTON_ARGUMENT_LENGTH
    }
    return l10n.button("Set a schedule", "ask for news", *_build_form_args(group, **short_values), form=True)


def _build_form_args(group: Group, **typed: str) -> tuple[str, ...]:
    """Returns the button arguments that open the schedule's form. The frequency is weekly by default."""
    values = {"group": group.slug, "repeat": Rhythm.WEEKLY.value, **typed, OPEN_FORM_FIELD: "yes"}
    return Args.from_names(values).to_button()


def render_group_schedule(tx: Transaction, group: Group, reader: Member, l10n: Localizer) -> list[Element]:
    """Renders the schedule with the reader's buttons. Empty if the group has none, or is not active."""
    schedule = tx.news_schedules.get(group.id)
    if schedule is None or group.state not in ACTIVE_STATES:
        return []
    buttons: list[Button] = []
    may_manage = _may_request_updates(tx, reader, group)
    if may_manage:
        buttons += manage_schedule_buttons(group, l10n)
    if reader.id in tx.news_schedules.list_muted_member_ids(group.id):
        buttons.append(l10n.button("Resume update requests", "unmute-news", group.slug))
    elif not may_manage and group.id in tx.memberships.list_group_ids(reader.id):
        buttons.append(l10n.button("Stop asking me", "mute-news", group.slug))
    lines = render_schedule(schedule, l10n)
    return [*lines, Actions(tuple(buttons))] if buttons else lines
