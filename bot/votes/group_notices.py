"""Tells a group's members about its vote, if they see it neither in a channel nor in a request to vote.

In a group's vote, an organisation usually votes through one person. The notice tells the other members who
that is.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from bot.domain.people.people import Member
from bot.domain.profiles import Body, Kind
from bot.domain.prompts.prompts import Deadline
from bot.domain.votes.stamps import format_stamped_number
from bot.domain.votes.votes import Unit, Vote
from bot.facts import votes as facts
from bot.facts.prompts import NEWS_LIFETIME
from bot.notifications.audience import Recipient, list_group_member_ids, list_recipients
from bot.notifications.notification import RenderContext
from bot.notifications.options import Audience, IfAway
from bot.notifications.reminder import PlanningContext, Reminder
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Card, Spans, Text, join_sentences
from bot.votes.cards.consensus import describe_call_end
from bot.votes.cards.consensus_notices import ConsensusCallOpened
from bot.votes.cards.notice_bases import ExpiringVoteNotice, render_invited_vote
from bot.votes.cards.own_ballots import render_own_view
from bot.votes.cards.questions import build_details_button, describe_who_decides, name_question
from bot.votes.reminders import VoteReminder


class GroupVoteOpened(ExpiringVoteNotice, Reminder):
    """Tells a group's members about its open vote, if they are not asked to vote themselves.

    It is a `Reminder` because a rule in the community file says when it is sent. `has_start` lets that rule
    send it when the vote opens, and `asks_nothing` keeps it off the reader's to-do list. `is_optional` leaves
    out people who have asked for fewer messages.
    """

    name = facts.GROUP_NOTICE_KIND
    audience = Audience(if_away=IfAway.SKIP, is_optional=True)
    whom = "members"
    has_start = True
    asks_nothing = True

    @classmethod
    def deadlines(cls, tx: Transaction) -> Iterator[Deadline]:
        """Yields a deadline for each open vote of a group.

        Outside a reader's working hours, a message is sent only if it would otherwise miss its deadline. This
        deadline is therefore later than the vote's own, so that a short vote does not wake people who have
        nothing to do in it.
        """
        for vote in facts.list_open_votes(tx):
            if vote.opened_at and vote.group_id != tx.groups.plenary.id:
                yield Deadline(vote.id, vote.opened_at, vote.closes_at + NEWS_LIFETIME)

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> list[Recipient]:
        tx = ctx.tx
        vote = facts.read_vote(tx, ctx.deadline.subject_id)
        member_ids = list_group_member_ids(tx, vote.group_id) - {facts.find_opener_id(tx, vote)}
        member_ids -= list_notified_ids(tx, vote.id)
        if not member_ids:
            return []
        if vote.rule.kind is Kind.CONSENSUS:
            informed_ids = facts.list_asked_member_ids(tx, vote)
        else:
            # These members have voted, or are already asked to vote. `since` is the time from which a member
            # is asked, which for an alternate is usually the last day.
            informed_ids = {
                recipient.member.id for recipient in VoteReminder.recipients(ctx) if recipient.since <= tx.now
            }
            informed_ids |= {ballot.member_id for ballot in tx.ballots.list_current(vote.id)}
        return list_recipients(tx, member_ids - informed_ids)

    @classmethod
    def list_channel_groups(cls, tx: Transaction, subject_id: int) -> Iterable[int]:
        """Returns the vote's group. The people in its channels see the vote there, and get no notice."""
        return (facts.read_vote(tx, subject_id).group_id,)

    def render(self, ctx: RenderContext) -> Card | None:
        """Shows the open vote and who votes for the reader, or the ballot if they are now asked to vote."""
        tx = ctx.tx
        l10n = ctx.l10n
        vote = facts.find_open_vote(tx, self.vote_id)
        if vote is None:
            return None
        if vote.rule.kind is Kind.CONSENSUS:
            spans = (
                *describe_who_decides(tx, vote, l10n),
                l10n.words(": "),
                *describe_call_end(tx, vote, l10n),
                ".",
            )
        else:
            unit_and_rank = tx.voters.find_unit_of(vote, ctx.reader.id)
            if facts.has_joined_during(tx, vote, ctx.reader):
                spans = join_sentences(
                    l10n.say("This vote opened before you joined, so you cannot take part in it."),
                    l10n.say("Closes {at}.", at=vote.closes_at),
                )
            elif unit_and_rank is None:
                spans = _describe_who_votes(tx, vote, _find_unit(tx, vote, ctx.reader), l10n)
            else:  # the reader is a voter, or a voter's alternate
                unit, _ = unit_and_rank
                if facts.is_asked_to_vote(tx, vote, unit, ctx.reader):
                    return render_own_view(tx, vote, unit, ctx.reader, l10n, ctx.url)
                spans = _describe_who_votes(tx, vote, unit, l10n)
        return l10n.card(
            _format_title(tx, vote, l10n),
            l10n.paragraph(*spans),
            l10n.button("Comment", "comment", format_stamped_number(vote), form=True),
            build_details_button(vote, l10n),
        )

    def render_expired(self, ctx: RenderContext) -> Card | None:
        """Returns what the sent message shows once the vote is no longer open."""
        card = super().render_expired(ctx)
        if card is None:
            return None
        return replace(card, title=_format_title(ctx.tx, facts.read_vote(ctx.tx, self.vote_id), ctx.l10n))

    def render_for_invited(self, ctx: RenderContext) -> Card:
        """Returns the email for a person who was invited and has never signed in."""
        return render_invited_vote(ctx, self.vote_id)

    def explain(self, ctx: RenderContext) -> Text:
        group = ctx.tx.groups.get(facts.read_vote(ctx.tx, self.vote_id).group_id)
        return ctx.l10n.text("You are receiving this because you are part of {community}.", community=group)


def list_notified_ids(tx: Transaction, vote_id: int) -> set[int]:
    """Returns the ids of the members who have had a request or a notice about a vote."""
    kinds = (GroupVoteOpened.name, *VoteReminder.list_names(), *ConsensusCallOpened.list_names())
    return {*tx.messages.list_readers(kinds, vote_id)}


def _format_title(tx: Transaction, vote: Vote, l10n: Localizer) -> str:
    question = name_question(vote.rule, l10n)
    if vote.rule.kind is Kind.CONSENSUS:
        return question
    group = tx.groups.get(vote.group_id).title_in(l10n.language)
    return l10n.words("Vote in {group}: {question}", group=group, question=question)


def _find_unit(tx: Transaction, vote: Vote, member: Member) -> Unit | None:
    """Returns the unit of the member's organisation, or None if it is not on the roll.

    It is also None unless the voters are the group's organisations, as opposed to people or seats.
    """
    if vote.rule.body != Body.GROUP or vote.rule.personal or member.organisation_id is None:
        return None
    return tx.rolls.get_unit(vote.id, facts.find_voting_unit(tx, member.organisation_id).id)


def _describe_who_votes(tx: Transaction, vote: Vote, unit: Unit | None, l10n: Localizer) -> Spans:
    deadline_sentence = l10n.say("Closes {at}.", at=vote.closes_at)
    if unit is None:
        return join_sentences(l10n.say("You are not eligible to take part in this vote."), deadline_sentence)
    if facts.is_unit_recused(tx, vote, unit):
        status = l10n.say(
            "{organisation} is recused from this vote because of a conflict of interest.",
            organisation=unit.name,
        )
        return join_sentences(status, deadline_sentence)
    voters = tx.voters.of_unit(vote, unit.id)
    if not voters:
        status = l10n.say("No one has been appointed to vote for {organisation} yet.", organisation=unit.name)
        return join_sentences(status, deadline_sentence)
    voter_id, _ = voters[0]
    return l10n.say(
        "{person} can vote on behalf of {organisation} until {at}.",
        person=tx.people.member(voter_id).name,
        organisation=unit.name,
        at=vote.closes_at,
    )
