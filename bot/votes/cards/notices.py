"""Private messages that tell voters and authors what has happened in a vote.

The delegate and the alternate can both vote for a `Unit`, but the alternate's ballot only counts if the
delegate casts none. A vote's mover is the member who proposed it.

A consensus call is a vote without ballots, which is agreed unless somebody objects. When `render` returns
None, a message that was already sent shows the card from `render_expired`. For an `ExpiringVoteNotice`, that
is the vote's current state.
"""

from bot.domain.expecting import expect
from bot.domain.profiles import Kind
from bot.domain.votes.consensus import is_outage_extension
from bot.domain.votes.history import RULING_STEPS, StepKind, find_last_step
from bot.domain.votes.remarks import accepts_comments
from bot.domain.votes.stamps import format_stamped_number
from bot.domain.votes.votes import LIVE_STATES, Vote, VoteState
from bot.facts import votes as facts
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Timing
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Button, Card, Element, Strong, Style
from bot.votes.cards import history, own_ballots, questions
from bot.votes.cards.ballots import build_ballot_buttons
from bot.votes.cards.consensus import render_outage_extension
from bot.votes.cards.notice_bases import ExpiringVoteNotice, VoteNotice, render_vote_state
from bot.votes.cards.remarks import name_author, quote_doubt
from bot.votes.cards.results import render_outage_note
from bot.votes.cards.withdrawals import render_withdrawn
from bot.votes.reminders import render_answered_request


class AlternateVoted(VoteNotice):
    """Tells a delegate that the alternate has voted, and whose vote counts."""

    name = "reserve"

    unit_id: str

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        vote = facts.find_open_vote(tx, self.vote_id)
        if vote is None:
            return None
        unit_and_rank = facts.find_casting_unit(tx, vote, ctx.reader.id)
        if unit_and_rank is None:
            return None
        unit, rank = unit_and_rank
        organisation = Strong(unit.name)
        ballot = facts.find_own_ballot(tx, vote, unit, rank)
        body: tuple[Element | Button, ...]
        if ballot and ballot.member_id == ctx.reader.id:
            own_vote_counts = l10n.text(
                "The alternate for {organisation} has also voted, but your vote is the one that counts.",
                organisation=organisation,
            )
            body = (own_vote_counts, l10n.button("Change", "change", format_stamped_number(vote)))
        else:
            replace_hint = l10n.text(
                "The alternate for {organisation} has voted. "
                "If you vote by {at}, your vote will replace theirs.",
                organisation=organisation,
                at=vote.closes_at,
            )
            body = (replace_hint, build_ballot_buttons(tx, vote, l10n))
        title = l10n.words("Your alternate has voted in vote {number}", number=vote.id)
        # The question is already the card's title.
        _question, *question_context = questions.render_question(tx, vote, l10n, ctx.url)
        return questions.render_vote_update(vote, title, l10n, *question_context, *body)

    def render_expired(self, ctx: RenderContext) -> Card | None:
        """Shows the unit's ballot while the vote is open, and later the result."""
        return render_answered_request(ctx, self.vote_id, self.unit_id)


class VoteExtended(ExpiringVoteNotice):
    """Tells the voters that a vote closes later."""

    name = "extended"
    timing = Timing.IN_WORKING_HOURS

    extension_number: int | None
    """Which extension this message is about, from 1. None in old messages, which show the latest."""

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        vote = facts.find_open_vote(tx, self.vote_id)
        if vote is None:
            return None
        extensions = facts.list_extensions(tx, vote)
        if not extensions:
            return None
        extension = extensions[self.extension_number - 1] if self.extension_number else extensions[-1]
        # Plenary extends a vote by itself if it was down at the deadline.
        is_after_outage = is_outage_extension(extension)
        if is_after_outage and vote.rule.kind is Kind.CONSENSUS:
            return render_outage_extension(tx, vote, ctx.reader, l10n)
        # An objection to a consensus call sets its own deadline, which replaces the extended one.
        if facts.read_consensus_call(tx, vote).objections:
            return None
        # The question is already the card's title.
        _question, *question_context = questions.render_question(tx, vote, l10n, ctx.url)
        own_ballot: tuple[Element, ...] = ()
        buttons: tuple[Button, ...] = (l10n.button("Details", "vote", str(vote.id)),)
        if unit_and_rank := tx.voters.find_unit_of(vote, ctx.reader.id):
            unit, rank = unit_and_rank
            own_ballot = own_ballots.render_own_ballot(tx, vote, unit, rank, ctx.reader, l10n)
            has_not_voted = facts.find_silent_unit(tx, vote, unit.id) is not None
            if has_not_voted:
                buttons = build_ballot_buttons(tx, vote, l10n).buttons
        given_reason = l10n.text("Reason: {reason}", Style.MUTED, reason=extension.reason)
        return questions.render_vote_update(
            vote,
            l10n.words("Vote {number} has been extended", number=vote.id),
            l10n,
            l10n.text("The new deadline is {at}.", at=vote.closes_at),
            *(render_outage_note(tx, vote, l10n) if is_after_outage else (given_reason,)),
            *question_context,
            *own_ballot,
            *render_withdrawn(tx, vote, l10n),
            *buttons,
        )


class VoteClosedInOutage(VoteNotice):
    """Tells those who had not voted that the vote closed during an outage."""

    name = "missed-close"
    timing = Timing.IN_WORKING_HOURS

    def render(self, ctx: RenderContext) -> Card | None:
        l10n = ctx.l10n
        vote = ctx.tx.votes.get(self.vote_id)
        if vote is None or not vote.was_counted_late:
            return None
        title = l10n.words("Vote {number} closed while Plenary was unavailable", number=vote.id)
        line = l10n.text("Voting closed on {at}. No vote was received from you.", at=vote.ended_at)
        result_button = l10n.button("View result", "result", str(vote.id))
        return questions.render_vote_update(vote, title, l10n, line, result_button)


class ChallengeDecided(VoteNotice):
    """Tells the people concerned whether a challenge to a result was upheld."""

    name = "ruled"

    def render(self, ctx: RenderContext) -> Card | None:
        l10n = ctx.l10n
        vote = ctx.tx.votes.get(self.vote_id)
        if vote is None:
            return None
        step = expect(find_last_step(ctx.tx.vote_history.steps(vote.id), RULING_STEPS))
        is_upheld = step.kind is StepKind.UPHELD
        title = (
            l10n.words("Vote {number} was cancelled after a successful challenge", number=vote.id)
            if is_upheld
            else l10n.words("The challenge to vote {number} was rejected", number=vote.id)
        )
        # If the vote was cancelled, `render_with_state` already shows the reason.
        reason = () if is_upheld else (l10n.text("Reason: {reason}", Style.NOTICE, reason=step.reason),)
        button = l10n.button("Details", "vote", str(vote.id))
        return render_with_state(ctx.tx, vote, l10n, title, *reason, button)


class VoteCancelled(VoteNotice):
    """Tells a vote's authors and those who have voted that it is cancelled."""

    name = "voided"

    def render(self, ctx: RenderContext) -> Card | None:
        l10n = ctx.l10n
        vote = ctx.tx.votes.get(self.vote_id)
        if vote is None or vote.state is not VoteState.VOID:
            return None
        title = l10n.words("Vote {number} has been cancelled", number=vote.id)
        hint = l10n.text(
            "None of the votes cast will count. If the vote is rerun, voters will be asked to vote again."
        )
        button = l10n.button("Details", "vote", str(vote.id))
        return render_with_state(ctx.tx, vote, l10n, title, hint, button)


class VoteResumed(Notification):
    """Asks the voters to check their ballots when a vote resumes after a backup was restored."""

    name = "resumed"

    vote_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        l10n = ctx.l10n
        vote = ctx.tx.votes.get(self.vote_id)
        if vote is None or vote.state is not VoteState.OPEN:
            return None
        hint = l10n.text(
            "Check that your vote is still recorded. If it is missing, vote again by {at}.", at=vote.closes_at
        )
        button = l10n.button("Details", "vote", str(vote.id), style=Style.PRIMARY)
        title = l10n.words("Vote {number} has resumed. Check your ballot", number=vote.id)
        return render_with_state(
            ctx.tx, vote, l10n, title, history.render_restore_notice(ctx.tx, l10n), hint, button
        )

    def render_expired(self, ctx: RenderContext) -> Card | None:
        return render_vote_state(ctx, self.vote_id)


class BallotRecorded(ExpiringVoteNotice):
    """Tells an organisation's voters that the secretariat has recorded its ballot."""

    name = "recorded"

    def render(self, ctx: RenderContext) -> Card | None:
        l10n = ctx.l10n
        vote = ctx.tx.votes.get(self.vote_id)
        if vote is None or vote.state is not VoteState.OPEN:
            return None
        title = l10n.words("The secretariat recorded your ballot in vote {number}", number=vote.id)
        line = l10n.text(
            "The ballot was recorded according to your organisation’s written instructions. "
            "You can change it until {at}.",
            at=vote.closes_at,
        )
        button = l10n.button("Details", "vote", str(vote.id))
        return render_with_state(ctx.tx, vote, l10n, title, line, button)


def render_with_state(
    tx: Transaction, vote: Vote, l10n: Localizer, title: str, *body: Element | Button
) -> Card:
    """Renders a private message about a vote, followed by its state, such as whether the result is final."""
    return questions.render_vote_update(vote, title, l10n, *body, *history.render_state(tx, vote, l10n))


class VoteQuestionUnclear(ExpiringVoteNotice):
    """Tells a vote's mover and opener that somebody finds its question unclear."""

    name = "unclear"

    remark_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        vote = tx.votes.get(self.vote_id)
        remark = tx.remarks.get(self.remark_id)
        if vote is None or remark is None or not remark.is_visible or not accepts_comments(vote):
            return None
        buttons = [l10n.button("Write a reply", "comment", format_stamped_number(vote), form=True)]
        if vote.state in LIVE_STATES and facts.find_opener_id(tx, vote) == ctx.reader.id:
            cancel_label = l10n.words("Cancel vote")
            buttons.append(Button(cancel_label, "void", (str(vote.id),), Style.DANGER, form=True))
        return questions.render_vote_update(
            vote,
            l10n.words("The question in vote {number} has been flagged as unclear", number=vote.id),
            l10n,
            l10n.text(
                "{person}: “{text}”", person=Strong(name_author(tx, remark)), text=quote_doubt(remark, l10n)
            ),
            Actions(tuple(buttons)),
        )


class VoteRemarkHidden(ExpiringVoteNotice):
    """Tells the author of a remark (such as a comment) on a vote that the secretariat has hidden it.

    `remark.hidden` is the secretariat's reason, or "" if the remark is not hidden.
    """

    name = "hidden"

    remark_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        l10n = ctx.l10n
        remark = ctx.tx.remarks.get(self.remark_id)
        if remark is None or not remark.hidden or remark.withdrawn_at:
            return None
        edit = l10n.button("Edit", "reword", str(remark.id), form=True)
        return l10n.card(
            l10n.words("Your comment on vote {number} has been hidden", number=self.vote_id),
            l10n.text("Hidden by the secretariat: {reason}", reason=remark.hidden),
            l10n.prose(remark.markdown),
            Actions((edit,)),
        )
