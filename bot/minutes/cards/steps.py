"""Finds the secretariat's next step with the minutes: draft, send for review, or publish (RULES §3).

The review is a consensus call: a vote that passes unless somebody objects. After an objection, a motion can
decide instead. `minutes.calls` has the ids of the consensus calls only, while `list_minutes_calls` returns
the last call and then any such motion. To certify a vote is to make its result final.

The command for the minutes is called `note`, and takes each step. Its step `DRAFT` also sends the corrections
to minutes that are already under review or agreed.
"""

from dataclasses import dataclass, replace
from datetime import datetime

from bot.domain.expecting import expect
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Minutes, MinutesState, MinutesStep
from bot.domain.meetings.routine import Routine
from bot.domain.policy import Action
from bot.domain.votes.rolls import build_plenary_roll
from bot.domain.votes.votes import Vote, VoteState
from bot.facts import minutes as facts
from bot.facts.meetings import read_meeting
from bot.facts.minutes import list_minutes_calls, read_minutes_state
from bot.facts.routine import is_step_automatic, waits_for_certifier
from bot.facts.votes import read_consensus_call
from bot.minutes.cards.minutes import format_minutes_title
from bot.minutes.readers import find_members_version
from bot.minutes.unsent import find_unsent_corrections
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Button, Card, Spans, Style, join_sentences
from bot.votes.cards import consensus, questions
from bot.votes.cards.endorsements import render_minutes_link
from bot.votes.cards.minutes_news import describe_corrections
from bot.votes.cards.results import render_outage_note


@dataclass(frozen=True, slots=True)
class NextStep:
    """What the secretariat does next about the minutes of a meeting. Without a button, it has to wait."""

    title: str
    text: Spans
    button: Button | None = None
    is_routine: bool = False
    """Whether Plenary takes the step by itself. The button is then for somebody who does not want to wait."""
    fails_at: datetime | None = None
    """When the review fails unless the objections are resolved. None if no objection blocks it."""
    others: tuple[Button, ...] = ()
    """Buttons for what the secretariat can do instead."""


def find_next_minutes_step(tx: Transaction, meeting: Meeting, l10n: Localizer) -> NextStep | None:
    """Returns the next step, or None before the meeting and once its minutes are published."""
    minutes = tx.minutes.get(meeting.id)
    is_published = minutes is not None and minutes.number is not None
    if not meeting.has_begun(tx.now) or is_published:
        return None
    if minutes is None:
        return _build_drafting_step(tx, meeting, l10n)
    # The obstacle's `wait` says what the minutes wait for. Its `vote` is set if that is the result of one of
    # the meeting's votes.
    obstacle = facts.find_publication_obstacle(tx, minutes)
    is_outdated = obstacle is not None and obstacle.wait is facts.PublicationBlocker.NEW_VERSION
    # While a motion decides on the minutes, they cannot be corrected.
    if is_outdated and not facts.find_deciding_vote(tx, minutes):
        return _build_correcting_step(tx, minutes, l10n)
    # Results that publishing itself makes final are no obstacle.
    if obstacle is None or facts.list_votes_to_make_final(tx, minutes):
        return _build_publishing_step(tx, meeting, l10n)
    if obstacle.vote:
        return _build_blocking_vote_step(tx, obstacle.vote, l10n)
    if read_minutes_state(tx, minutes) is MinutesState.DRAFT:
        return _build_sending_step(tx, meeting, l10n)
    return _build_review_step(tx, minutes, l10n)


def send_corrections_button(meeting_id: int, l10n: Localizer) -> Button:
    return l10n.button("Send corrections", "note", str(meeting_id), MinutesStep.DRAFT.value)


def _build_correcting_step(tx: Transaction, minutes: Minutes, l10n: Localizer) -> NextStep:
    title = (
        l10n.words("The result of a vote in the minutes has changed")
        if facts.has_changed_result(tx, minutes)
        else l10n.words("The corrections have not been sent yet")
    )
    description = describe_corrections(find_unsent_corrections(tx, minutes).corrections, l10n)
    discard = l10n.button("Discard corrections", "discard-corrections", str(minutes.meeting_id))
    others = (discard,) if facts.has_unsent_corrections(tx, minutes) else ()
    return NextStep(title, description, send_corrections_button(minutes.meeting_id, l10n), others=others)


def _build_review_step(tx: Transaction, minutes: Minutes, l10n: Localizer) -> NextStep:
    """Describes how the review of the minutes is going. This step has no button."""
    vote = list_minutes_calls(tx, minutes)[-1]
    title = l10n.words("The minutes are under review")
    if vote.state is VoteState.SUSPENDED:
        pause = l10n.say("The review is paused until vote {number} is resumed.", number=vote.id)
        return NextStep(title, pause)
    is_motion_after_objection = vote.id not in minutes.calls
    if is_motion_after_objection:
        return NextStep(title, (questions.name_vote(vote, l10n),))
    call = read_consensus_call(tx, vote)
    if not call.objections:
        return NextStep(
            title, l10n.say("The minutes will be agreed unless someone objects by {at}.", at=call.ends_at)
        )
    texts = (
        *consensus.render_objections(tx, vote, l10n),
        *consensus.render_unreached_objectors(tx, vote, call, l10n),
        consensus.render_paused_countdown(call, l10n),
    )
    description = join_sentences(*(text.spans for text in texts))
    if not call.blocking:  # corrections have answered every objection
        return NextStep(l10n.words("The corrections have been sent"), description)
    return NextStep(l10n.words("Someone has objected to the minutes"), description, fails_at=call.ends_at)


def _build_drafting_step(tx: Transaction, meeting: Meeting, l10n: Localizer) -> NextStep:
    draft = l10n.button("Create draft", "note", str(meeting.id), MinutesStep.DRAFT.value)
    advice = l10n.say("Plenary drafts the minutes from what was recorded at the meeting.")
    is_routine = is_step_automatic(tx, Routine.DRAFT, meeting.id)
    return NextStep(l10n.words("Write the minutes"), advice, draft, is_routine)


def _build_publishing_step(tx: Transaction, meeting: Meeting, l10n: Localizer) -> NextStep:
    publish = l10n.button("Publish", "note", str(meeting.id), MinutesStep.PUBLISH.value)
    if is_step_automatic(tx, Routine.PUBLISH, meeting.id):
        advice = l10n.say(
            "The minutes have been agreed. "
            "You can publish them now, or they will be published automatically with one day’s notice."
        )
        return NextStep(
            l10n.words("The minutes will be published automatically"), advice, publish, is_routine=True
        )
    advice = l10n.say("The minutes have been agreed. Once published, they cannot be changed.")
    calls = list_minutes_calls(tx, expect(tx.minutes.get(meeting.id)))
    outage_notes = render_outage_note(tx, calls[-1], l10n) if calls else ()
    warnings = (note.spans for note in outage_notes)
    return NextStep(l10n.words("Publish the minutes"), join_sentences(advice, *warnings), publish)


def _build_blocking_vote_step(tx: Transaction, vote: Vote, l10n: Localizer) -> NextStep:
    """Returns the step for minutes that wait for a vote, which is still open or not final yet."""
    if vote.result is None:
        explanation = l10n.say(
            "The minutes are on hold because vote {number} is still open. It closes on {at}.",
            number=vote.id,
            at=vote.closes_at,
        )
        return NextStep(l10n.words("A vote is still open"), explanation)
    on_hold = l10n.say("The minutes are on hold until the result of vote {number} is final.", number=vote.id)
    if waits_for_certifier(tx, vote):
        certify = l10n.button("Make result final", "certify", str(vote.id))
        return NextStep(l10n.words("Make vote {number} final", number=vote.id), on_hold, certify)
    return NextStep(l10n.words("A vote’s result is not final yet"), on_hold)


def _build_sending_step(tx: Transaction, meeting: Meeting, l10n: Localizer) -> NextStep:
    """Returns the step that sends a draft for review, or one that should come before that."""
    signed_up = build_plenary_roll(tx.sign_ups.registrations(meeting.id), tx.organisations.by_id())
    if tx.community.needs_sign_up and not signed_up:
        reason = l10n.say("Only organisations that signed up for the meeting can vote.")
        remedy = l10n.say("Take attendance, then select “Send for review”.")
        attendance_button = l10n.button("Take attendance", "attendance", str(meeting.id))
        title = l10n.words("No one is eligible to vote on the minutes")
        return NextStep(title, join_sentences(reason, remedy), attendance_button)
    for vote in facts.list_minuted_votes(tx, meeting):
        if waits_for_certifier(tx, vote):
            next_action = l10n.say("Once the result is final, you can send the minutes for review.")
            return NextStep(
                l10n.words("Make vote {number} final", number=vote.id),
                next_action,
                l10n.button("Make result final", "certify", str(vote.id)),
            )
    circulate = l10n.button("Send for review", "note", str(meeting.id), MinutesStep.CIRCULATE.value)
    advice = l10n.say(
        "Read and correct the minutes first. Once sent, they will be agreed unless someone objects."
    )
    return NextStep(l10n.words("Send the minutes for review"), advice, circulate)


def build_step_buttons(tx: Transaction, minutes: Minutes, l10n: Localizer) -> list[Button]:
    """Returns the buttons to correct the minutes and to take their next step."""
    meeting_id = str(minutes.meeting_id)
    state = read_minutes_state(tx, minutes)
    may_change = facts.can_be_corrected(tx, minutes)
    buttons = [l10n.button("Correct minutes", "edit-minutes", meeting_id)] if may_change else []
    step = find_next_minutes_step(tx, read_meeting(tx, minutes.meeting_id), l10n)
    is_draft = state is MinutesState.DRAFT
    # A draft can be sent for review before a vote's result is made final.
    if is_draft and step and step.button and step.button.command == "certify":
        buttons.append(l10n.button("Send for review", "note", meeting_id, MinutesStep.CIRCULATE.value))
    if step and step.button:
        buttons.append(step.button if step.is_routine else replace(step.button, style=Style.PRIMARY))
        buttons += step.others
    return buttons


def render_unreadable_version(tx: Transaction, minutes: Minutes, l10n: Localizer, url: str) -> Card:
    """Renders the reply to a member who is not allowed to read a draft or a certain version."""
    title = format_minutes_title(tx, minutes, l10n)
    if find_members_version(tx, minutes):
        reason = l10n.text(
            "Only the secretariat and the chair can read this version, because it was not sent for review "
            "or some of its text was later removed."
        )
        return l10n.card(title, reason, render_minutes_link(minutes.meeting_id, l10n, url))
    return l10n.card(
        title,
        l10n.text("The minutes are still a draft. You can read them once they have been sent for review."),
        l10n.button("View meeting", "meeting", str(minutes.meeting_id)),
    )


_MESSAGE_TITLES = {
    MinutesState.DRAFT: gettext_noop("Minutes to correct: {meeting}"),
    MinutesState.AGREED: gettext_noop("Minutes to publish: {meeting}"),
}


class MinutesStepDue(Notification):
    """Asks the secretariat for the next step with the minutes: to correct them or to publish them."""

    name = "note"
    audience = Audience(right=Action.DECIDE)

    meeting_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        minutes = tx.minutes.get(self.meeting_id)
        meeting = tx.meetings.get(self.meeting_id)
        state = read_minutes_state(tx, minutes) if minutes else None
        step = find_next_minutes_step(tx, meeting, l10n) if meeting else None
        if minutes is None or meeting is None or step is None or state not in _MESSAGE_TITLES:
            return None
        if facts.has_unsent_corrections(tx, minutes):
            state = MinutesState.DRAFT  # for the title “Minutes to correct”
        return l10n.card(
            l10n.words(_MESSAGE_TITLES[state], meeting=meeting),
            l10n.paragraph(f"{step.title}. ", *step.text),
            l10n.button("Read the minutes", "note", str(minutes.meeting_id)),
            *build_step_buttons(tx, minutes, l10n),
        )

    def render_expired(self, ctx: RenderContext) -> Card:
        return render_publication_status(ctx.tx, self.meeting_id, ctx.l10n)


def render_publication_status(tx: Transaction, meeting_id: int, l10n: Localizer) -> Card:
    """Renders what replaces an expired message about the minutes: whether they have been published.

    It says when, because the edited message keeps its own, earlier time.
    """
    minutes = tx.minutes.get(meeting_id)
    if minutes is not None and minutes.published_at is not None:
        title = format_minutes_title(tx, minutes, l10n, has_number=False)
        text = l10n.text("Published on {at}.", at=minutes.published_at)
    else:
        title = l10n.words("The minutes have not been published yet")
        text = l10n.paragraph(l10n.title(read_meeting(tx, meeting_id)))
    return l10n.card(title, text, l10n.button("Read the minutes", "note", str(meeting_id)))


def list_fact_correction_buttons(meeting_id: int, l10n: Localizer) -> tuple[Button, ...]:
    """Returns the buttons that correct who was there, who chaired, and when."""
    number = str(meeting_id)
    return (
        l10n.button("Correct attendance", "correct-attendance", number),
        l10n.button("Change who chaired", "change-meeting", number),
        l10n.button("Correct start and end", "correct-hours", number),
    )
