"""The private messages that ask a group's members for an update.

`UpdateReminder` is sent automatically before a meeting, and `UpdateRequested` when a lead asks. Members are
called silent if there has been no update from them, or from their organisation, in the period concerned.
Stored names and commands call an update “news”.

A request that is rendered has three times. `ctx.due_at` is when it was planned to go out, and `ctx.sent_at`
when it did. `ctx.deadline` is the last time at which an answer is accepted: for the reminder, the start of
the meeting.

A reader who is away gets the request on their return (`IfAway.HOLD`). A sent request expires once `render`
returns None, and then shows `render_expired`.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import datetime
from zoneinfo import ZoneInfo

from bot.args import Args
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.domain.groups.groups import Group
from bot.domain.groups.updates import Update
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import MAX_ADVANCE, Deadline, list_send_times
from bot.facts import reports
from bot.facts.addresses import reads_in_chat
from bot.facts.groups import find_lead
from bot.facts.meetings import build_deadline, find_coming_meeting, find_meeting_at, read_meeting
from bot.facts.people import build_mention
from bot.facts.update_buttons import write_update_button
from bot.groups.news_requests import UPDATE_REQUEST_KIND
from bot.groups.notices import GroupNotice
from bot.groups.reminders import find_report_due_time
from bot.notifications.audience import Recipient, list_recipients
from bot.notifications.notification import RenderContext
from bot.notifications.options import Audience, IfAway, Timing
from bot.notifications.overtaken import mark_outdated
from bot.notifications.reminder import PlanningContext, Reminder
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Asks, Button, Card, Prose, Spans, Text, TextAnswer, join_sentences


class UpdateReminder(Reminder):
    """Asks a member for an update before a meeting, in one message for all their groups.

    The planner calls `deadlines`, and then `recipients` for each deadline. It queues one reminder per
    recipient and send time, and `render` is called when that is sent.
    """

    name = "any-news"
    topic = gettext_noop("Update request")
    reason = gettext_noop(
        "You were asked for an update because your organisation had not posted one in your group "
        "since the last meeting."
    )
    audience = Audience(if_away=IfAway.HOLD)
    # `whom` only describes the readers, for the key of that name in the community file; `recipients` selects
    # them. `label` names the reminder on a meeting's page.
    whom = "members"
    label = gettext_noop("Update request")

    meeting_id: int
    """The planner sets it to the `subject_id` of the deadline."""

    @classmethod
    def deadlines(cls, tx: Transaction) -> list[Deadline]:
        meeting = find_coming_meeting(tx)
        return [build_deadline(tx, meeting, cls.name)] if meeting else []

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> Iterable[Recipient]:
        """Returns the representatives whose organisation has not posted in one of their groups.

        While planning, `ctx.deadline` is a `Deadline`, which has both the time and the meeting's id.
        `ctx.rule` is the rule in the community file that has the send times.
        """
        tx = ctx.tx
        last_send_time = list_send_times(ctx.rule, ctx.deadline)[-1].at
        # A reminder can be moved up to `MAX_ADVANCE` (six days) before its send time. The same span is used
        # here as the limit for how late it can be.
        if tx.now > last_send_time + MAX_ADVANCE:
            return ()
        meeting = read_meeting(tx, ctx.deadline.subject_id)
        silent_ids: set[int] = set()
        for group in reports.list_groups_collecting_updates(tx, meeting):
            period_start = reports.find_period_start(tx, group, meeting)
            memberships = reports.list_silent_representatives(tx, group, period_start)
            silent_ids.update(membership.member_id for membership in memberships)
        return list_recipients(tx, silent_ids)

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        # Look up the meeting by its start, so that the request expires if the meeting is moved.
        meeting = find_meeting_at(tx, ctx.deadline)
        groups = reports.list_groups_awaiting_update(tx, ctx.reader, meeting) if meeting else []
        return _render_update_request(tx, groups, ctx.reader, ctx.l10n) if groups else None

    def render_expired(self, ctx: RenderContext) -> Card:
        # The meeting may have been moved or be over, so only its id still finds it.
        meeting = read_meeting(ctx.tx, self.meeting_id)
        groups = reports.list_groups_awaiting_update_at(ctx.tx, ctx.reader, meeting, ctx.sent_at)
        request = _render_update_request(ctx.tx, groups, ctx.reader, ctx.l10n) if groups else None
        return render_expired_request(ctx, request)

    def find_due_time(self, tx: Transaction, deadline: datetime) -> datetime:
        """Returns when the update is due on the reader's to-do list: together with the groups' reports.

        That can be before `deadline`, the start of the meeting, because a late update is still accepted.
        """
        return find_report_due_time(tx, deadline)


class UpdateRequested(GroupNotice):
    """Asks for an update from the members whom a lead has chosen."""

    name = UPDATE_REQUEST_KIND
    topic = UpdateReminder.topic
    timing = Timing.IN_WORKING_HOURS
    audience = Audience(if_away=IfAway.HOLD)

    sentence_digest: str
    """The hash of the sentence that the lead added to the request, or "" if they added none.

    The sentence itself is stored among the *quotes*, the members' texts that the log refers to by hash, so
    that it can be erased. `tx.record` reads that log, and its `quotes` finds the sentence.
    """

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        group = tx.groups.get(self.group_id)
        if tx.now >= ctx.deadline:
            return None
        is_silent = reports.has_not_posted_since(tx, group, ctx.reader, ctx.due_at)
        return self._render_request(ctx) if is_silent else None

    def render_expired(self, ctx: RenderContext) -> Card:
        return render_expired_request(ctx, self._render_request(ctx))

    def _render_request(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        quotes = tx.record.quotes([self.sentence_digest]) if self.sentence_digest else {}
        quote = quotes.get(self.sentence_digest)  # also None if the sentence has been erased
        lead_sentence = ctx.l10n.prose(quote.text) if quote else None
        return _render_update_request(tx, [tx.groups.get(self.group_id)], ctx.reader, ctx.l10n, lead_sentence)


def describe_silent_count(count: int, l10n: Localizer) -> Text:
    """Says how many people have not posted an update for four weeks."""
    if not count:
        return l10n.text("Everyone has posted an update in the last four weeks.")
    return l10n.count_text(
        "{count} person has not posted an update for four weeks.",
        "{count} people have not posted an update for four weeks.",
        count,
    )


def request_updates_button(group: Group, l10n: Localizer) -> Button:
    """Returns the button for the form in which a lead chooses whom to ask, and adds a sentence."""
    args = Args.from_names({"group": group.slug, OPEN_FORM_FIELD: "yes"})
    return l10n.button("Choose who to ask", "ask for news", *args.to_button(), form=True)


def render_expired_request(ctx: RenderContext, request: Card | None) -> Card:
    """Returns an expired update request, with a line that says who has answered or that nobody needs to.

    `request` is the original card. It is None if that cannot be rendered again, because the reader has left
    their groups or their organisation.
    """
    card = request or ctx.l10n.card(ctx.l10n.words("Update request"))
    outcome = _explain_end(ctx).spans
    return mark_outdated(card, outcome, write_update_button(ctx.tx, ctx.reader, group=None, l10n=ctx.l10n))


def _find_answer(ctx: RenderContext) -> Update | None:
    """Returns the first update that answered the request in time: the reader's own, or else a colleague's."""
    group_ids = ctx.tx.memberships.list_group_ids(ctx.reader.id)
    organisation_id = ctx.reader.organisation_id or 0  # no organisation has the id 0
    organisation_updates = ctx.tx.updates.of_organisation(organisation_id, since=ctx.due_at)
    answers = [
        update
        for update in organisation_updates
        if update.group_id in group_ids and update.posted_at <= ctx.deadline
    ]
    for answer in answers:
        if answer.member_id == ctx.reader.id:
            return answer
    return answers[0] if answers else None


def _explain_end(ctx: RenderContext) -> Text:
    """Says why a request is over."""
    tx = ctx.tx
    l10n = ctx.l10n
    answer = _find_answer(ctx)
    if answer is None and tx.now < ctx.deadline:
        return l10n.text("You no longer need to reply.")
    if answer is None:
        return l10n.text("The deadline to respond has passed.")
    group = tx.groups.get(answer.group_id).name_in(l10n.language)
    day = l10n.day(answer.posted_at.astimezone(ZoneInfo(ctx.reader.zone)).date())
    if answer.member_id == ctx.reader.id:
        return l10n.text("You posted an update in {group} on {day}.", group=group, day=day)
    person = build_mention(tx, answer.member_id)
    return l10n.text("{person} posted an update in {group} on {day}.", person=person, group=group, day=day)


def describe_how_to_answer(tx: Transaction, member: Member, l10n: Localizer) -> Spans:
    """Says that a short update is enough. In a chat, it adds that the reader can just reply."""
    if reads_in_chat(tx, member):
        return l10n.say("Just reply here. A couple of lines is enough.")
    return l10n.say("A couple of lines is enough.")


def _render_update_request(
    tx: Transaction,
    groups: Sequence[Group],
    member: Member,
    l10n: Localizer,
    lead_sentence: Prose | None = None,
) -> Card | None:
    """Renders the request for these groups, or returns None if the member has no organisation."""
    if member.organisation_id is None:
        return None
    organisation = tx.organisations.get(member.organisation_id).name
    group_names = ", ".join(group.name_in(l10n.language) for group in groups)
    # The buttons name a group, and the text names its lead, only if there is exactly one group.
    has_one_group = len(groups) == 1
    group_args = (groups[0].slug,) if has_one_group else ()
    writer_note = _describe_report_writer(tx, groups[0], member, l10n) if has_one_group else ()
    card = l10n.card(
        l10n.words(
            "Any updates from {organisation} for {group}?", organisation=organisation, group=group_names
        ),
        lead_sentence,
        l10n.paragraph(*join_sentences(writer_note, describe_how_to_answer(tx, member, l10n))),
        l10n.button("Write an update", "update", *group_args),
        l10n.button("Nothing to report", "no-news", *group_args),
    )
    # Text that the reader types in reply goes to the command `preview-update`, which previews it as an
    # update.
    typed_answer = TextAnswer(
        "preview-update", field="text", args=tuple(("group", slug) for slug in group_args)
    )
    return replace(card, asks=Asks(text=typed_answer))


def _describe_report_writer(tx: Transaction, group: Group, reader: Member, l10n: Localizer) -> Spans:
    """Says that the lead is writing the report. Empty for the lead, and if no meeting is coming."""
    lead = find_lead(tx, group)
    if lead and lead.id != reader.id and find_coming_meeting(tx):
        return l10n.say("{person} is writing the group’s report.", person=build_mention(tx, lead.id))
    return ()
