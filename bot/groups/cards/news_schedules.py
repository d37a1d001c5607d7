"""A regular request for news: the message to a member, and its line on the group's card."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.access import MemberActor
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.domain.groups.groups import ACTIVE_STATES, Group
from bot.domain.groups.news_schedules import RECENT_POST_WINDOW, NewsSchedule
from bot.domain.people.people import Member
from bot.domain.policy import Action, Target, is_allowed
from bot.domain.rhythms import Rhythm
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.facts.addresses import reads_in_chat
from bot.facts.reports import has_not_posted_since
from bot.groups.cards.call_series import name_days
from bot.groups.cards.news_requests import mark_request_over
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience, IfAway, Timing
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.requests import Args
from bot.views import Actions, Asks, Button, Card, Element, Spans, Style, Text, TextAnswer, join_sentences


class ScheduledNewsRequest(Notification):
    """Asks a group's people for news on the days of its schedule, unless there is a fresh post."""

    name = "news-scheduled"
    topic = gettext_noop("Update request")
    timing = Timing.IN_WORKING_HOURS
    audience = Audience(if_away=IfAway.SKIP)

    group_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        reader = ctx.reader
        group = tx.groups.get(self.group_id)
        schedule = tx.news_schedules.get(group.id)
        if schedule is None or tx.now >= ctx.deadline:
            return None
        if reader.id in tx.news_schedules.list_muted_member_ids(group.id):
            return None
        if not has_not_posted_since(tx, group, reader, ctx.due_at - RECENT_POST_WINDOW):
            return None
        return _ask(ctx, schedule)

    def render_expired(self, ctx: RenderContext) -> Card:
        """A question that its lead has replaced or stopped is withdrawn, so the usual one takes its place."""
        schedule = ctx.tx.news_schedules.get(self.group_id)
        if schedule and schedule.set_at <= ctx.sent_at:
            return mark_request_over(ctx, _ask(ctx, schedule))
        title = ctx.l10n.words("Any updates for {group}?", group=ctx.tx.groups.get(self.group_id))
        return mark_request_over(ctx, ctx.l10n.card(title))

    def explain(self, ctx: RenderContext) -> Text:
        group = ctx.tx.groups.get(self.group_id)
        return ctx.l10n.text(
            "You are a member of {group}, which regularly asks its members for updates.", group=group
        )


def _ask(ctx: RenderContext, schedule: NewsSchedule) -> Card:
    tx = ctx.tx
    l10n = ctx.l10n
    group = tx.groups.get(schedule.group_id)
    title, question = l10n.prose(schedule.question).split_title()
    how = l10n.say("Just reply here.") if reads_in_chat(tx, ctx.reader) else ()
    card = l10n.card(
        title or l10n.words("Any updates for {group}?", group=group),
        question,
        l10n.paragraph(*join_sentences(_say_who_asks(tx, schedule, l10n), how), style=Style.MUTED),
        l10n.button("Write an update", "update", group.slug, style=Style.PRIMARY),
        l10n.button("Nothing to report", "no-news", group.slug),
        l10n.button("Stop asking me", "mute-news", group.slug),
    )
    return replace(card, asks=Asks(text=TextAnswer("preview-update", "text", (("group", group.slug),))))


def _say_who_asks(tx: Transaction, schedule: NewsSchedule, l10n: Localizer) -> Spans:
    """The schedule goes on without the name of somebody who has left the group or the office."""
    group = tx.groups.get(schedule.group_id)
    days = name_days(schedule.rhythm, schedule.begins.date(), l10n)
    person = tx.people.member(schedule.member_id)
    may_ask = is_allowed(MemberActor(tx, person, admitted=True), Action.REPORT, Target(group_id=group.id))
    if not may_ask or group.id not in tx.memberships.list_group_ids(person.id):
        return l10n.say("{group} receives an update request {days}.", group=group, days=days)
    return l10n.say("{person} asks {group} for updates {days}.", person=person.name, group=group, days=days)


def render_schedule(schedule: NewsSchedule, l10n: Localizer) -> list[Element]:
    days = name_days(schedule.rhythm, schedule.begins.date(), l10n)
    when = l10n.text(
        "Update requests are sent {days}, at {hour} in each member’s time zone.",
        days=days,
        hour=f"{schedule.begins:%H:%M}",
    )
    if not schedule.question:
        return [when]
    return [when, l10n.text("Question:", Style.MUTED), l10n.prose(schedule.question)]


def offer_changes(group: Group, l10n: Localizer) -> tuple[Button, ...]:
    return (
        l10n.button("Change", "ask for news", *_open_schedule(group), form=True),
        l10n.button("Stop requests", "end-news", group.slug),
        l10n.button("See who answered", "news-answers", group.slug),
    )


def offer_schedule(group: Group, l10n: Localizer, typed: Mapping[str, str] | None = None) -> Button:
    """Its form begins with the `typed` values, as far as a button can hold them."""
    kept = {name: value for name, value in (typed or {}).items() if len(value) <= MAX_BUTTON_ARGUMENT_LENGTH}
    return l10n.button("Set a schedule", "ask for news", *_open_schedule(group, **kept), form=True)


def _open_schedule(group: Group, **typed: str) -> tuple[str, ...]:
    values = {"group": group.slug, "repeat": Rhythm.WEEKLY.value, **typed, OPEN_FORM_FIELD: "yes"}
    return Args.from_names(values).to_button()


def render_for_group(tx: Transaction, group: Group, reader: Member, l10n: Localizer) -> list[Element]:
    """The schedule with the reader's buttons; nothing if the group has none."""
    schedule = tx.news_schedules.get(group.id)
    if schedule is None or group.state not in ACTIVE_STATES:
        return []
    buttons: list[Button] = []
    if is_allowed(MemberActor(tx, reader, admitted=True), Action.REPORT, Target(group_id=group.id)):
        buttons += offer_changes(group, l10n)
    if reader.id in tx.news_schedules.list_muted_member_ids(group.id):
        buttons.append(l10n.button("Resume update requests", "unmute-news", group.slug))
    elif not buttons and group.id in tx.memberships.list_group_ids(reader.id):
        buttons.append(l10n.button("Stop asking me", "mute-news", group.slug))
    lines = render_schedule(schedule, l10n)
    return [*lines, Actions(tuple(buttons))] if buttons else lines
