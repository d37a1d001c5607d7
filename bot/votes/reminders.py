"""Asks people to vote: once when a vote opens, and then with reminders until they have voted.

Each request is about one `Unit`. A unit is “silent” until its delegate or alternate has voted. After that,
`render_expired` turns the request into a view of the ballot, and later of the result.
"""

from collections.abc import Collection, Iterator, Sequence
from datetime import datetime

from bot.domain.expecting import expect
from bot.domain.profiles import Kind, Secrecy
from bot.domain.prompts.prompts import (
    BEGINNING_OF_TIME,
    Deadline,
    build_prompt_key_prefix,
    list_send_times,
    schedule_reader,
)
from bot.domain.votes.history import StepKind
from bot.domain.votes.stamps import format_stamped_number
from bot.domain.votes.votes import COUNTED_STATES, Unit, Vote, VoteState
from bot.facts import votes as facts
from bot.facts.hall import is_show_of_hands
from bot.facts.item_votes import choose_room_minutes
from bot.facts.meetings import list_attendees, read_meeting
from bot.facts.proxies import map_lasting_proxies
from bot.notifications.audience import Recipient
from bot.notifications.notification import RenderContext
from bot.notifications.options import Timing, ToDo
from bot.notifications.reminder import PlanningContext, Reminder
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Card, Link, Style, Text, join_sentences
from bot.votes.cards import endorsements, votes
from bot.votes.cards.ballots import name_choice
from bot.votes.cards.notice_bases import VoteNotice, render_invited_vote, render_vote_state
from bot.votes.cards.own_ballots import (
    describe_cast_ballot,
    describe_not_voted,
    render_own_view,
    render_vote_request,
)
from bot.votes.cards.proxies import build_proxy_buttons
from bot.votes.cards.questions import (
    build_details_button,
    describe_change_deadline,
    describe_who_decides,
    name_question,
)
from bot.votes.cards.result_bars import render_final_bars
from bot.votes.cards.results import describe_outcome
from bot.votes.cards.rule_descriptions import describe_secrecy_briefly
from bot.votes.cards.withdrawals import describe_withdrawn


class BallotRequest(VoteNotice):
    """Asks the reader to vote, until their unit has voted."""

    timing = Timing.VOTE_REQUEST

    unit_id: str
    """The organisation, seat or person for which the reader votes."""

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        vote = facts.find_open_vote(tx, self.vote_id)
        unit = facts.find_silent_unit(tx, vote, self.unit_id) if vote else None
        if vote is None or unit is None or not facts.is_asked_to_vote(tx, vote, unit, ctx.reader):
            return None
        last_reminder_note = (
            l10n.say("This is the last reminder.") if self._is_last_reminder(ctx, vote) else ()
        )
        secrecy_note = () if vote.rule.secrecy is Secrecy.OPEN else describe_secrecy_briefly(vote.rule, l10n)
        spans = join_sentences(describe_not_voted(tx, vote, unit, l10n), last_reminder_note, secrecy_note)
        return render_vote_request(tx, vote, spans, l10n, ctx.url)

    def render_expired(self, ctx: RenderContext) -> Card | None:
        return render_answered_request(ctx, self.vote_id, self.unit_id)

    def adapt_for_mail(self, ctx: RenderContext, card: Card) -> Card:
        """Adds the group to the email's subject, and replaces the button for details with a link."""
        l10n = ctx.l10n
        vote = facts.read_vote(ctx.tx, self.vote_id)
        group = ctx.tx.groups.get(vote.group_id).title_in(l10n.language)
        details = build_details_button(vote, l10n)
        return l10n.card(
            l10n.words("{group}: {question}", group=group, question=card.title),
            l10n.paragraph(*describe_who_decides(ctx.tx, vote, l10n), style=Style.MUTED),
            l10n.paragraph(card.title, style=Style.HEADING),
            *(part for part in card.body if not isinstance(part, Actions)),
            Actions(tuple(button for button in card.buttons if button != details)),
            l10n.paragraph(Link(l10n.words("Read more before voting"), f"{ctx.url}/votes/{vote.id}")),
        )

    @classmethod
    def list_awake(cls, tx: Transaction, subject_id: int) -> Collection[int]:
        """Returns the ids of those who get the request at any hour, because their meeting is in session."""
        vote = tx.votes.get(subject_id)
        return list_awake_voters(tx, vote) if vote else ()

    def _name_organisation(self, tx: Transaction) -> str:
        """Returns the name of the organisation that is asked to vote, or "" if people vote for themselves."""
        vote = tx.votes.get(self.vote_id)
        unit = tx.rolls.get_unit(vote.id, self.unit_id) if vote and not vote.rule.personal else None
        return unit.name if unit else ""

    def _is_last_reminder(self, ctx: RenderContext, vote: Vote) -> bool:
        """Whether the community's rules plan no later reminder for this reader.

        It calculates all of the reader's send times again, each with the prefix that the key of its message
        would have. This message is the last if its key begins with the prefix of the latest time. It is
        always false for a show of hands, which is a short vote in the meeting room.
        """
        if vote.opened_at is None or is_show_of_hands(ctx.tx, vote):
            return False
        deadline = Deadline(vote.id, vote.opened_at, vote.closes_at)
        zone = ctx.reader.zone
        hours = ctx.reader.hours
        planned = [
            (time.at, build_prompt_key_prefix(rule, time, deadline))
            for rule in ctx.tx.community.prompts
            if rule.about == self.name
            for time in schedule_reader(
                list_send_times(rule, deadline), deadline, zone, hours, rule.apart, since=BEGINNING_OF_TIME
            )
        ]
        if not planned:
            return False
        _, last_key_prefix = max(planned)
        return ctx.key.startswith(last_key_prefix)  # `ctx.key` is the key of this message


class VoteOpened(BallotRequest):
    """Asks the voters for their ballots when a vote opens."""

    name = "opening"

    def render_for_invited(self, ctx: RenderContext) -> Card:
        """Returns the email for a person who was invited and has never signed in."""
        return render_invited_vote(ctx, self.vote_id)

    def explain(self, ctx: RenderContext) -> Text:
        if name := self._name_organisation(ctx.tx):
            return ctx.l10n.text(
                "You are receiving this message because you vote on behalf of {organisation}.",
                organisation=name,
            )
        return ctx.l10n.text("You are receiving this message because you are eligible to vote.")


class VoteReminder(BallotRequest, Reminder):
    """Reminds the voters of each organisation that has not voted, before the vote closes.

    A rule in the community file says when. With `has_start`, that rule can also name the vote's opening, and
    `opening_kind` is then sent in place of this reminder.
    """

    name = "vote"
    whom = "voters"
    has_start = True
    opening_kind = VoteOpened
    to_do = ToDo.NOT_LISTED  # the to-do list finds open votes without these messages

    @classmethod
    def deadlines(cls, tx: Transaction) -> Iterator[Deadline]:
        """Yields the deadlines of the open votes, except consensus calls, which need no ballots."""
        for vote, deadline in list_vote_deadlines(tx):
            if vote.rule.kind is not Kind.CONSENSUS:
                yield deadline

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> Iterator[Recipient]:
        tx = ctx.tx
        vote = facts.find_open_vote(tx, ctx.deadline.subject_id)
        if vote is None:
            return
        extended_at = find_last_extension(tx, vote)
        # A member who has inherited a place in a merge was already asked through their other profile.
        steps = tx.vote_history.steps(vote.id)
        inherited_at = {step.unit: step.at for step in steps if step.kind is StepKind.INHERITED}
        represented = map_lasting_proxies(tx, vote)  # their holders are asked instead
        silent_units = [u for u in facts.list_units_without_ballot(tx, vote) if u.id not in represented]
        tx.preload_people(silent_units)
        for unit in silent_units:
            # A delegate is asked from the opening, and an alternate usually only on the last day. A recipient
            # gets only the reminders that are due from `since` on.
            for member, asked_since in facts.list_voters(tx, vote, unit.id):
                since = max(asked_since, extended_at, inherited_at.get(unit.id, BEGINNING_OF_TIME))
                yield Recipient(member, cls(vote.id, unit.id), since=since)

    @classmethod
    def can_nudge(cls, _tx: Transaction, _deadline: Deadline) -> bool:
        """Lets the secretariat send an extra reminder."""
        return True

    def explain(self, ctx: RenderContext) -> Text:
        if name := self._name_organisation(ctx.tx):
            return ctx.l10n.text(
                "{organisation} had not yet responded to vote {number} when this reminder was sent.",
                organisation=name,
                number=self.vote_id,
            )
        return ctx.l10n.text(
            "You had not yet taken part in vote {number} when this reminder was sent.", number=self.vote_id
        )


def list_vote_deadlines(tx: Transaction) -> Iterator[tuple[Vote, Deadline]]:
    """Yields each open vote with the period from its opening to its deadline."""
    for vote in tx.votes.list_in_state(states=(VoteState.OPEN,)):
        if vote.opened_at and vote.closes_at > tx.now:
            yield vote, Deadline(vote.id, vote.opened_at, vote.closes_at)


def find_last_extension(tx: Transaction, vote: Vote) -> datetime:
    """Returns when the deadline was last extended, or a time long ago if it never was.

    The voters got a message then, so earlier reminders are obsolete.
    """
    return max((step.at for step in facts.list_extensions(tx, vote)), default=BEGINNING_OF_TIME)


def list_awake_voters(tx: Transaction, vote: Vote, units: Sequence[Unit] | None = None) -> Collection[int]:
    """Returns the ids of those who are asked to vote at any hour, because the vote's meeting is in session.

    These are its attendees. If the meeting can end the vote early, so are the voters at home. A draft has no
    roll yet, so its `units` must be given.
    """
    sessions = tx.sessions.of_meeting(vote.meeting_id) if vote.meeting_id else ()
    if not any(session.is_open_for_check_in(tx.now) for session in sessions):
        return ()
    attendee_ids = set(list_attendees(tx, read_meeting(tx, expect(vote.meeting_id))))
    can_end_early = vote.rule.room_minutes if vote.opened_at else choose_room_minutes(tx, vote)
    return attendee_ids | facts.list_asked_member_ids(tx, vote, units) if can_end_early else attendee_ids


def render_answered_request(ctx: RenderContext, vote_id: int, unit_id: str) -> Card | None:
    """Returns what a request shows once its reader is no longer asked: the ballot, and later the result."""
    tx = ctx.tx
    l10n = ctx.l10n
    vote = tx.votes.get(vote_id)
    unit = tx.rolls.get_unit(vote.id, unit_id) if vote else None
    if vote is None or unit is None:
        return render_vote_state(ctx, vote_id)
    if vote.state in COUNTED_STATES:
        return _render_result(tx, vote, unit, l10n)
    if vote.state is not VoteState.OPEN:
        return votes.render_vote(tx, vote, l10n, ctx.url)
    # The reader may no longer be one of the unit's voters.
    if all(voter_id != ctx.reader.id for voter_id, _ in tx.voters.of_unit(vote, unit.id)):
        return render_vote_state(ctx, vote_id)
    ballot = facts.find_counting_ballot(tx, vote, unit)
    if ballot is None:
        return render_own_view(tx, vote, unit, ctx.reader, l10n, ctx.url)
    changeable_until = describe_change_deadline(tx, vote, l10n)
    spans = join_sentences(
        describe_cast_ballot(tx, vote, unit, ballot, ctx.reader, l10n),
        # In an election, this names the candidates who have withdrawn.
        describe_withdrawn(tx, vote, l10n),
        changeable_until,
    )
    change_button = l10n.button("Change", "change", format_stamped_number(vote))
    proxy_buttons = build_proxy_buttons(tx, vote, ctx.reader.id, l10n)
    return l10n.card(name_question(vote.rule, l10n), l10n.paragraph(*spans), *proxy_buttons, change_button)


def _render_result(tx: Transaction, vote: Vote, unit: Unit, l10n: Localizer) -> Card:
    ballot = facts.find_counting_ballot(tx, vote, unit) if vote.rule.secrecy is Secrecy.OPEN else None
    choice = name_choice(vote.rule, ballot.choice, l10n) if ballot else ""
    own_choice = l10n.say("Your vote: {choice}.", choice=choice) if choice else ()
    outcome = endorsements.describe_passed_endorsement(tx, vote, l10n) or describe_outcome(tx, vote, l10n)
    spans = join_sentences(outcome, own_choice)
    details = build_details_button(vote, l10n)
    bars = render_final_bars(tx, vote, l10n)
    return l10n.card(name_question(vote.rule, l10n), l10n.paragraph(*spans), *bars, details)
