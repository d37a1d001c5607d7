"""The private messages about a consensus call and its objections.

A consensus call is a vote without ballots, which is agreed unless a voter on its roll (its list of voters)
objects. An objection to minutes lapses, and so counts as withdrawn, if the objector does not respond to the
corrections.

An objection pauses the call's countdown. When a `render` method returns None, a message that was already sent
shows the vote's current state instead.
"""

from collections.abc import Collection
from dataclasses import replace

from bot.domain.instants import to_local
from bot.domain.votes.consensus import is_lapse, list_objections
from bot.domain.votes.votes import Vote
from bot.facts import votes as facts
from bot.facts.meetings import read_meeting
from bot.notifications.notification import RenderContext
from bot.notifications.options import Redraw, Timing
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Button, Card, Element, Style
from bot.votes.cards import questions
from bot.votes.cards.consensus import (
    build_reader_buttons,
    build_retract_button,
    may_withdraw_objection,
    quote_objection,
    render_countdown,
    render_minutes_call,
    render_paused_countdown,
    render_resumed_countdown,
    render_right_to_object,
)
from bot.votes.cards.minutes_news import add_corrections
from bot.votes.cards.notice_bases import ExpiringVoteNotice, render_invited_vote
from bot.votes.reminders import list_awake_voters


class ConsensusCallOpened(ExpiringVoteNotice):
    """Tells everybody on the roll that a consensus call has opened, and until when they can object."""

    name = "called"
    timing = Timing.VOTE_REQUEST

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        vote = facts.find_open_vote(tx, self.vote_id)
        if vote is None:
            return None
        if minutes := tx.minutes.find_by_consensus_call(vote.id):
            meeting = read_meeting(tx, minutes.meeting_id)
            month = l10n.month(to_local(meeting.starts_at, meeting.zone))
            title = l10n.words("The {month} minutes are ready", month=month)
            card = render_minutes_call(tx, vote, minutes.meeting_id, title, ctx.reader, l10n)
            # If agreed minutes were corrected and so need this new call, the card lists the corrections.
            return add_corrections(card, meeting, minutes.list_opening_changes(vote.id), l10n)
        call = facts.read_consensus_call(tx, vote)
        buttons = build_reader_buttons(tx, vote, ctx.reader, l10n)
        if call.objections:
            return _render_message(tx, vote, l10n, ctx.url, render_countdown(call, l10n), *buttons)
        body: tuple[Element, ...] = (
            render_countdown(call, l10n),
            *render_right_to_object(tx, vote, ctx.reader, l10n),
            Actions(buttons),
            l10n.text("If you agree, you do not need to do anything.", Style.MUTED),
        )
        return _render_message(tx, vote, l10n, ctx.url, *body)

    def render_for_invited(self, ctx: RenderContext) -> Card:
        return render_invited_vote(ctx, self.vote_id)

    @classmethod
    def list_awake(cls, tx: Transaction, subject_id: int) -> Collection[int]:
        """Returns the members who are in the vote's meeting.

        They get the message outside their working hours too.

        `subject_id` is the vote's id.
        """
        vote = tx.votes.get(subject_id)
        return list_awake_voters(tx, vote) if vote else ()


class ObjectionNotice(ExpiringVoteNotice):
    """The base of messages about an objection.

    They go to the people on the roll, and to those who can put the call to a vote.
    """

    timing = Timing.IN_WORKING_HOURS

    step_number: int | None
    """The position in the vote's history, from 1, of the event that the message reports.

    None in old messages, where it means the latest event.
    """


class ObjectionRaised(ObjectionNotice):
    """Tells the people in a consensus call that somebody objects."""

    name = "objected"

    def render(self, ctx: RenderContext) -> Card | None:
        """Shows only this objection, so that later ones do not change everybody's message."""
        tx = ctx.tx
        l10n = ctx.l10n
        vote = facts.find_open_vote(tx, self.vote_id)
        if vote is None:
            return None
        call = facts.read_consensus_call(tx, vote)
        steps_until_then = tx.vote_history.steps(vote.id)[: self.step_number]
        # This message is about the objection that was the latest at that step.
        objections_then = list_objections(steps_until_then)
        objection = objections_then[-1] if objections_then else None
        buttons = [l10n.button("Details", "vote", str(vote.id))]
        if objection is None or objection not in call.objections:
            headline = _describe_objection_end(l10n, has_lapsed=objection in call.lapsed)
            return questions.render_vote_update(vote, headline, l10n, *buttons)
        if may_withdraw_objection(tx, vote, call, ctx.reader):
            buttons.insert(0, build_retract_button(vote, l10n))
        # The call's opener and the group's leads can put its proposal to a vote.
        if ctx.reader.id in facts.list_possible_movers(tx, vote):
            move_button = l10n.button("Put proposal to a vote", "move", str(vote.id), style=Style.PRIMARY)
            buttons.insert(0, move_button)
        quote = quote_objection(tx, vote, objection, l10n)
        countdown = render_paused_countdown(call, l10n)
        card = _render_message(tx, vote, l10n, ctx.url, quote, countdown, *buttons)
        if tx.minutes.find_by_consensus_call(vote.id):
            return replace(card, title=l10n.words("Someone has objected to the minutes"))
        return card


class ObjectionWithdrawn(ObjectionNotice):
    """Tells the people in a consensus call that an objection was withdrawn, or has lapsed."""

    name = "retracted"
    # The message reports one moment, so its text stays as it was sent.
    redraw = Redraw.BUTTONS_ONLY

    def is_subject_hidden(self, tx: Transaction) -> bool:
        return tx.votes.get(self.vote_id) is None

    def render(self, ctx: RenderContext) -> Card | None:
        l10n = ctx.l10n
        vote = facts.find_open_vote(ctx.tx, self.vote_id)
        if vote is None:
            return None
        steps_until_then = ctx.tx.vote_history.steps(vote.id)[: self.step_number]
        return questions.render_vote_update(
            vote,
            _describe_objection_end(l10n, has_lapsed=is_lapse(steps_until_then[-1])),
            l10n,
            render_resumed_countdown(ctx.tx, vote, l10n),
            *build_reader_buttons(ctx.tx, vote, ctx.reader, l10n),
            l10n.button("Details", "vote", str(vote.id)),
        )


def _describe_objection_end(l10n: Localizer, *, has_lapsed: bool) -> str:
    if has_lapsed:
        return l10n.words(
            "An objection is considered resolved because the objector did not respond to the corrections."
        )
    return l10n.words("An objection was withdrawn.")


def _render_message(tx: Transaction, vote: Vote, l10n: Localizer, url: str, *body: Element | Button) -> Card:
    question = questions.render_question(tx, vote, l10n, url)
    card = l10n.card(questions.name_vote_with_group(tx, vote, l10n), *question, *body)
    return questions.put_question_first(card, vote, l10n)
