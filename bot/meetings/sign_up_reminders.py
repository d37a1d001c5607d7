"""Defines the private messages that ask people whether they are coming to a meeting (RULES §3).

Each person gives their own answer, and their organisation has a “registration” as well. In some communities,
an organisation that has not signed up cannot vote at the meeting. Once the reader has answered or the meeting
has changed, `render_expired` replaces the question in the message that was sent.

While a reminder is rendered, `ctx.deadline` is the meeting's start as it was when the reminder was planned. A
meeting `is_ahead` until it is over or cancelled. A class's `whom` is only the word that the community file
uses for its readers; `recipients` selects them.
"""

from datetime import datetime, timedelta

from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.meetings.notices import find_notice_time
from bot.domain.people.delegations import Rank
from bot.domain.people.organisations import Organisation
from bot.domain.prompts.prompts import BEGINNING_OF_TIME, Deadline, list_send_times
from bot.facts.meetings import (
    find_own_answer,
    find_unmoved_meeting,
    is_for_next_meeting,
    list_coming_meeting_starts,
    list_delegates,
    read_meeting,
)
from bot.meetings.cards.announcements import count_calendar_days, describe_start
from bot.meetings.cards.meetings import render_meeting_line
from bot.meetings.cards.proxies import render_own_proxies
from bot.meetings.cards.sign_ups import (
    build_registration_buttons,
    describe_own_answer,
    format_sign_up_question,
    must_sign_up,
    render_answers,
)
from bot.meetings.cards.status_lines import describe_meeting_end, describe_meeting_status
from bot.meetings.cards.whereabouts import describe_when_and_where
from bot.notifications.audience import Recipient, list_recipients
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience, IfAway, ToDo
from bot.notifications.overtaken import mark_outdated
from bot.notifications.reminder import PlanningContext, Reminder
from bot.phrases import gettext_noop
from bot.ports import Transaction
from bot.views import Card, Style, Text, link_button


class SignUpReminder(Reminder):
    """Asks the members who have not said whether they are coming to a meeting."""

    name = "registration"
    topic = gettext_noop("Meeting sign-up")
    label = gettext_noop("“Are you coming?”")
    reason = gettext_noop("You had not yet said whether you would attend.")
    audience = Audience(if_away=IfAway.SKIP)
    whom = "everybody"

    meeting_id: int

    @classmethod
    def deadlines(cls, tx: Transaction) -> list[Deadline]:
        return list_coming_meeting_starts(tx)

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> list[Recipient]:
        answers = ctx.tx.sign_ups.answers(ctx.deadline.subject_id)
        members = ctx.tx.people.list_all_confirmed()
        since = _find_end_of_invitation(ctx)
        return [Recipient(member, since=since) for member in members if member.id not in answers]

    @classmethod
    def can_nudge(cls, tx: Transaction, deadline: Deadline) -> bool:
        """The secretariat can send an extra reminder only for the next meeting."""
        return is_for_next_meeting(tx, deadline)

    def render(self, ctx: RenderContext) -> Card | None:
        """Asks until the reader has answered. A meeting that has moved gets new reminders."""
        meeting = find_unmoved_meeting(ctx.tx, self.meeting_id, ctx.deadline)
        if meeting is None or not _can_be_asked(ctx, meeting):
            return None
        return _render_sign_up_request(ctx, meeting)

    def render_expired(self, ctx: RenderContext) -> Card:
        """Shows the answer, or says why the question is out of date."""
        meeting = read_meeting(ctx.tx, self.meeting_id)
        if answered := _render_answered(ctx, meeting.id):
            return answered
        return _add_meeting_status(ctx, meeting, _render_sign_up_request(ctx, meeting))

    def render_for_invited(self, ctx: RenderContext) -> Card:
        """Asks the same question of somebody who must accept their invitation first."""
        meeting = read_meeting(ctx.tx, self.meeting_id)
        link = f"{ctx.url}/meetings/{meeting.id}"
        return ctx.l10n.card(
            format_sign_up_question(ctx.tx, ctx.l10n),
            describe_when_and_where(ctx.tx, meeting, ctx.l10n),
            link_button(ctx.l10n.words("Accept invitation and respond"), link, Style.PRIMARY),
            _render_vote_warning(ctx, meeting),
        )


def _find_end_of_invitation(ctx: PlanningContext) -> datetime:
    """Returns from when reminders are sent. A notice replaces the first one, and any before it."""
    notice_at = find_notice_time(read_meeting(ctx.tx, ctx.deadline.subject_id))
    if notice_at is None:
        return BEGINNING_OF_TIME
    first_times = [time.at for time in list_send_times(ctx.rule, ctx.deadline)[:1]]
    return max([notice_at, *first_times]) + timedelta(days=1)


class SignUpLastCall(Reminder):
    """Asks the delegates and alternates who have still not answered, shortly before the meeting."""

    name = "last-call"
    topic = gettext_noop("Last reminder to sign up")
    label = topic
    audience = Audience(if_away=IfAway.SKIP)
    to_do = ToDo.NOT_LISTED  # the to-do list shows a missing sign-up without this message
    whom = "delegates"

    meeting_id: int

    @classmethod
    def deadlines(cls, tx: Transaction) -> list[Deadline]:
        return list_coming_meeting_starts(tx)

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> list[Recipient]:
        tx = ctx.tx
        organisations = tx.organisations.all_listed()
        tx.preload_people(organisations)
        delegate_ids = {
            member_id
            for organisation in organisations
            for member_id in list_delegates(tx, organisation.id, *Rank)  # delegates and alternates
        }
        return list_recipients(tx, delegate_ids - tx.sign_ups.answers(ctx.deadline.subject_id).keys())

    @classmethod
    def get_question_key(cls) -> str:
        """This and `SignUpReminder` ask the same question.

        With equal keys, a message shows only the later one.
        """
        return SignUpReminder.name

    def render(self, ctx: RenderContext) -> Card | None:
        """Asks until the reader has answered, also while the meeting takes place."""
        tx = ctx.tx
        meeting = read_meeting(tx, self.meeting_id)
        has_moved = meeting.starts_at != ctx.deadline
        if not meeting.is_ahead(tx.now) or has_moved or not _can_be_asked(ctx, meeting):
            return None
        return _render_last_call(ctx, meeting)

    def render_expired(self, ctx: RenderContext) -> Card:
        meeting = read_meeting(ctx.tx, self.meeting_id)
        if answered := _render_answered(ctx, meeting.id):
            return answered
        return _add_meeting_status(ctx, meeting, _render_last_call(ctx, meeting))

    def explain(self, ctx: RenderContext) -> Text:
        organisation_id = ctx.reader.organisation_id
        name = ctx.tx.organisations.get(organisation_id).name if organisation_id else "—"
        return ctx.l10n.text(
            "You are receiving this message because you represent {organisation}.", organisation=name
        )


class SignUpWithdrawn(Notification):
    """Tells people that a colleague has withdrawn their organisation's sign-up."""

    name = "signed-off"
    topic = SignUpReminder.topic

    meeting_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        meeting = read_meeting(tx, self.meeting_id)
        registration = tx.sign_ups.registration(meeting.id, ctx.reader.organisation_id or 0)
        if (
            registration is None
            or registration.attendance is not Attendance.NO
            or not meeting.is_ahead(tx.now)
        ):
            return None
        organisation = tx.organisations.get(registration.organisation_id).name
        return l10n.card(
            l10n.words("{organisation} is no longer signed up", organisation=organisation),
            l10n.text(
                "{person} cancelled the sign-up for {meeting}. "
                "To sign up again, confirm that you will attend.",
                person=tx.people.member(registration.member_id).name,
                meeting=meeting,
            ),
            build_registration_buttons(tx, meeting, l10n),
        )

    def render_expired(self, ctx: RenderContext) -> Card | None:
        return _render_answered(ctx, self.meeting_id)


class AnswerEntered(Notification):
    """Tells somebody that a secretary has entered their sign-up or their apology."""

    name = "answer-entered"
    topic = SignUpReminder.topic

    meeting_id: int
    how: str
    """The answer that was entered, as the value of an `Attendance`."""

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        meeting = read_meeting(tx, self.meeting_id)
        if meeting.cancelled_at or find_own_answer(tx, meeting, ctx.reader) != self.how:
            return None
        answer = Attendance(self.how)
        if answer is Attendance.NO:
            title = l10n.words("The secretariat has recorded your apologies")
        else:
            title = l10n.words("The secretariat has signed you up")
        if not meeting.is_ahead(tx.now):
            return l10n.card(title, render_meeting_line(meeting, l10n))
        buttons = build_registration_buttons(tx, meeting, l10n).buttons
        return l10n.card(
            title,
            render_meeting_line(meeting, l10n),
            describe_own_answer(answer, l10n),
            l10n.text(
                "If you did not want to be signed up this way, choose a different response.", Style.MUTED
            ),
            # Only the other answers are offered.
            *(button for button in buttons if answer.value not in button.args),
        )

    def render_expired(self, ctx: RenderContext) -> Card | None:
        return _render_answered(ctx, self.meeting_id)


def is_sign_up_request(tx: Transaction, reference: str, reader_id: int) -> bool:
    """Whether a private message is only about signing up. Such a message is redrawn with the reader's answer.

    `reference` identifies the message on its platform.
    """
    message = tx.messages.find_by_reference(reference, reader_id) if reference else None
    sign_up_kinds = (SignUpReminder.name, SignUpLastCall.name, SignUpWithdrawn.name, AnswerEntered.name)
    return message is not None and all(prompt.kind in sign_up_kinds for prompt in message.prompts)


def _can_be_asked(ctx: RenderContext, meeting: Meeting) -> bool:
    """Whether the reader has an organisation and has not answered. A colleague's answer does not count."""
    return ctx.reader.organisation_id is not None and not find_own_answer(ctx.tx, meeting, ctx.reader)


def _render_sign_up_request(ctx: RenderContext, meeting: Meeting) -> Card:
    return ctx.l10n.card(
        format_sign_up_question(ctx.tx, ctx.l10n),
        describe_when_and_where(ctx.tx, meeting, ctx.l10n),
        build_registration_buttons(ctx.tx, meeting, ctx.l10n),
        _render_vote_warning(ctx, meeting),
    )


def _render_last_call(ctx: RenderContext, meeting: Meeting) -> Card:
    tx = ctx.tx
    l10n = ctx.l10n
    organisation = _find_unregistered_voter(ctx, meeting)
    if organisation is None:
        title = format_sign_up_question(tx, l10n)
    elif count_calendar_days(ctx.sent_at, meeting.starts_at, ctx.reader.zone) == 1:
        title = l10n.words(
            "{organisation} cannot vote tomorrow unless it signs up for the meeting",
            organisation=organisation.name,
        )
    else:
        title = l10n.words("{organisation} cannot vote unless it signs up", organisation=organisation.name)
    return l10n.card(
        title,
        describe_start(meeting, tx.groups.plenary.title_in(l10n.language), ctx.sent_at, l10n),
        build_registration_buttons(tx, meeting, l10n),
    )


def _find_unregistered_voter(ctx: RenderContext, meeting: Meeting) -> Organisation | None:
    """Returns the reader's organisation if it would lose its vote without a sign-up, and otherwise None."""
    if ctx.reader.organisation_id is None:
        return None
    organisation = ctx.tx.organisations.get(ctx.reader.organisation_id)
    return organisation if must_sign_up(ctx.tx, meeting, organisation) else None


def _render_vote_warning(ctx: RenderContext, meeting: Meeting) -> Text | None:
    organisation = _find_unregistered_voter(ctx, meeting)
    if organisation is None or organisation.is_person:
        return None
    return ctx.l10n.text(
        "{organisation} can only vote if one of its members attends.",
        Style.MUTED,
        organisation=organisation.name,
    )


def _render_answered(ctx: RenderContext, meeting_id: int) -> Card | None:
    """Renders the question with its answers, or returns None if there are none or the meeting is cancelled.

    The card keeps its sign-up buttons if only a colleague has answered.
    """
    tx = ctx.tx
    reader = ctx.reader
    l10n = ctx.l10n
    meeting = tx.meetings.get(meeting_id)
    if meeting is None or meeting.cancelled_at or reader.organisation_id is None:
        return None
    own_answer = find_own_answer(tx, meeting, reader)
    answers = render_answers(tx, reader, meeting, l10n)
    if not answers:
        return None
    card = l10n.card(format_sign_up_question(tx, l10n), describe_when_and_where(tx, meeting, l10n), *answers)
    if not meeting.is_ahead(tx.now):
        return mark_outdated(card, describe_meeting_end(meeting, tx.now, l10n))
    if own_answer:
        change_button = l10n.button("Change", "attend", str(meeting.id), form=True)
        return l10n.card(
            card.title, *card.body, *render_own_proxies(tx, meeting, reader, l10n), change_button
        )
    return l10n.card(card.title, *card.body, build_registration_buttons(tx, meeting, l10n))


def _add_meeting_status(ctx: RenderContext, meeting: Meeting, request: Card) -> Card:
    """Adds a line to an unanswered request that says if the meeting is cancelled, moved, started or over."""
    now = ctx.tx.now
    status = describe_meeting_status(meeting, ctx.deadline, now, ctx.l10n)
    can_answer = ctx.reader.organisation_id is not None and meeting.is_ahead(now)
    buttons = request.buttons if can_answer else []
    return mark_outdated(request, status, *buttons)
