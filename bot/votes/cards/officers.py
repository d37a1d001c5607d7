"""Private messages that ask officers (chairs, leads and the secretariat) to act in a vote.

A vote's openers are those who may open a vote of its kind, and its judges decide on challenges to its result.
`bot.votes.officers` lists them. Most messages check the reader's role again when they are rendered.

A vote's mover is the member who proposed it.

Some messages also go to people who are only informed. For them, `self.is_asked` is false. Once `render`
returns None, an `ExpiringVoteNotice` that was already sent shows the vote's current state. `ToDo.LISTED` puts
a message on the reader's to-do list until then. So does `ToDo.ON_DESK`, unless the secretariat's task list
already shows the same task.
"""

from collections.abc import Iterator

from bot.domain.counting.motion import NO, YES
from bot.domain.people.delegations import Rank
from bot.domain.policy import Action
from bot.domain.prompts.prompts import Deadline
from bot.domain.votes.history import (
    INCONCLUSIVE_RESULTS,
    Step,
    StepKind,
    awaits_chair,
    awaits_random_draw,
    find_challenge_deadline,
    list_open_challenges,
)
from bot.domain.votes.quorum import PastTurnout, list_regular_voters
from bot.domain.votes.votes import COUNTED_STATES, Vote, VoteState
from bot.facts import votes as facts
from bot.facts.hall import is_show_of_hands
from bot.notifications.audience import Recipient
from bot.notifications.notification import RenderContext
from bot.notifications.options import Audience, IfAway, ToDo
from bot.notifications.reminder import PlanningContext, Reminder
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Button, Card, Element, Style, Text
from bot.votes.cards import history, votes
from bot.votes.cards.notice_bases import ExpiringVoteNotice, OfficerRequest, VoteNotice, render_vote_state
from bot.votes.cards.notices import render_with_state
from bot.votes.cards.questions import name_question, render_vote_update
from bot.votes.officers import is_among, list_chairs, list_judges, list_lot_drawers, list_openers
from bot.votes.reminders import find_last_extension, list_vote_deadlines


class VoteTied(OfficerRequest, ExpiringVoteNotice):
    """Asks the chairs to break a tie."""

    name = "tie"
    to_do = ToDo.LISTED

    def render(self, ctx: RenderContext) -> Card | None:
        vote = ctx.tx.votes.get(self.vote_id)
        if (
            vote is None
            or not awaits_chair(vote)
            or not is_among(ctx.reader, list_chairs(ctx.tx, vote.group_id))
        ):
            return None
        choices = (
            Button(ctx.l10n.name("choice", key).capitalize(), "tiebreak", (str(vote.id), key))
            for key in (YES, NO)
        )
        title = ctx.l10n.words("Vote {number} is tied and needs your casting vote", number=vote.id)
        return render_with_state(ctx.tx, vote, ctx.l10n, title, *choices)


class VoteNeedsRandomDraw(OfficerRequest, ExpiringVoteNotice):
    """Asks the chairs to enter a number for the random draw that breaks a tie."""

    name = "lot"
    to_do = ToDo.LISTED

    def render(self, ctx: RenderContext) -> Card | None:
        vote = ctx.tx.votes.get(self.vote_id)
        if (
            vote is None
            or not awaits_random_draw(vote)
            or not is_among(ctx.reader, list_lot_drawers(ctx.tx, vote))
        ):
            return None
        button = ctx.l10n.button("Enter a number", "lot", str(vote.id), style=Style.PRIMARY)
        title = ctx.l10n.words("Enter a number for the random draw in vote {number}", number=vote.id)
        return render_with_state(ctx.tx, vote, ctx.l10n, title, button)


class VoteWithoutResult(OfficerRequest, ExpiringVoteNotice):
    """Tells a vote's authors and officers that it has no result. Its openers can run it again.

    That happens if it missed its quorum, or had too few ballots to keep them secret.
    """

    name = "no-result"

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        vote = tx.votes.get(self.vote_id)
        if (
            vote is None
            or vote.result not in INCONCLUSIVE_RESULTS
            or tx.vote_history.find_rerun_id(vote.id) is not None
        ):
            return None
        title = l10n.words("Vote {number} ended without a result", number=vote.id)
        buttons = [l10n.button("View result", "result", str(vote.id))]
        if self.is_asked and is_among(ctx.reader, list_openers(tx, vote)):
            buttons.insert(0, l10n.button("Rerun vote", "rerun", str(vote.id), style=Style.PRIMARY))
        return render_with_state(tx, vote, l10n, title, _render_outcome(tx, vote, l10n), *buttons)


class ResultToCertify(OfficerRequest, ExpiringVoteNotice):
    """Asks the secretariat to make a result final, once the time for challenges is over."""

    name = "certify"
    audience = Audience(right=Action.DECIDE)
    to_do = ToDo.ON_DESK

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        vote = tx.votes.get(self.vote_id)
        if vote is None or not facts.is_ready_to_certify(tx, vote):
            return None
        button = l10n.button("Make result final", "certify", str(vote.id), style=Style.PRIMARY)
        title = l10n.words("The result of vote {number} is ready to be made final", number=vote.id)
        return render_with_state(tx, vote, l10n, title, _render_outcome(tx, vote, l10n), button)


class ResultChallenged(OfficerRequest, ExpiringVoteNotice):
    """Asks the judges to decide on a challenge, and informs the mover and the secretariat."""

    name = "challenged"

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        vote = tx.votes.get(self.vote_id)
        challenges = list_open_challenges(tx.vote_history.steps(self.vote_id)) if vote else ()
        if vote is None or not challenges:
            return None
        buttons = []
        if self.is_asked and is_among(ctx.reader, list_judges(tx, vote)):
            buttons.append(l10n.button("Uphold challenge", "ruling", str(vote.id), "upheld"))
            buttons.append(l10n.button("Reject challenge", "ruling", str(vote.id), "dismissed"))
        buttons.append(l10n.button("View result", "result", str(vote.id)))
        title = l10n.words("The result of vote {number} has been challenged", number=vote.id)
        reasons = [_render_challenge_reason(tx, vote, step, l10n) for step in challenges]
        return render_with_state(tx, vote, l10n, title, *reasons, *buttons)


def _render_challenge_reason(tx: Transaction, vote: Vote, step: Step, l10n: Localizer) -> Text:
    unit = tx.rolls.get_unit(vote.id, step.unit)
    name = unit.name if unit else step.unit
    return l10n.text("{organisation}: {reason}", Style.NOTICE, organisation=name, reason=step.reason)


class VoteSuspended(OfficerRequest):
    """Asks the openers whether to resume a vote that was open in a restored backup."""

    name = "suspended"
    to_do = ToDo.ON_DESK

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        vote = tx.votes.get(self.vote_id)
        if (
            vote is None
            or vote.state is not VoteState.SUSPENDED
            or not is_among(ctx.reader, list_openers(tx, vote))
        ):
            return None
        buttons = (
            l10n.button("Resume vote", "resume", str(vote.id)),
            l10n.button("Cancel vote", "void", str(vote.id)),
        )
        hint = l10n.text(
            "Resume the vote if people have enough time to vote again by {at}. "
            "Otherwise, cancel and rerun it.",
            at=vote.closes_at,
        )
        title = l10n.words("Decide whether to resume vote {number}", number=vote.id)
        return render_with_state(
            tx, vote, l10n, title, history.render_restore_notice(tx, l10n), hint, *buttons
        )

    def render_expired(self, ctx: RenderContext) -> Card | None:
        return render_vote_state(ctx, self.vote_id)


def _render_outcome(tx: Transaction, vote: Vote, l10n: Localizer) -> Element:
    """Renders the sentence with the result, without the chart that follows it."""
    sentence, *_ = votes.render_outcome(tx, vote, l10n)
    return sentence


class VoteSuggested(ExpiringVoteNotice):
    """Tells a group's lead that a member suggests a vote."""

    name = "suggested"
    audience = Audience(if_away=IfAway.HOLD)
    to_do = ToDo.LISTED

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        vote = tx.votes.get(self.vote_id)
        # A suggested draft is stored with the lead as its mover. The step `DRAFTED` in its history names the
        # member who suggested it.
        if vote is None or vote.state is not VoteState.DRAFT or vote.mover_id != ctx.reader.id:
            return None
        drafting_step = next(step for step in tx.vote_history.steps(vote.id) if step.kind is StepKind.DRAFTED)
        if drafting_step.member_id is None or not is_among(ctx.reader, list_openers(tx, vote)):
            return None
        person = tx.people.member(drafting_step.member_id).name
        return l10n.card(
            name_question(vote.rule, l10n),
            l10n.text(
                "{person} has suggested this vote for {group}.",
                person=person,
                group=tx.groups.get(vote.group_id),
            ),
            l10n.button("Prepare vote", "drafts", str(vote.id), style=Style.PRIMARY),
            l10n.button("Discard", "discard", str(vote.id)),
        )


PAST_VOTES_SAMPLE_SIZE = 20
"""How many recent votes are examined to find out who usually votes."""


class QuorumReminder(ExpiringVoteNotice, Reminder):
    """Warns the opener of an open vote that it has too few ballots."""

    name = "forecast"
    audience = Audience(if_away=IfAway.SKIP)
    # The value of `whom` in the community file's rule for this reminder.
    whom = "opener"
    has_start = True  # so that a rule can send it half-way between the opening and the deadline

    @classmethod
    def deadlines(cls, tx: Transaction) -> Iterator[Deadline]:
        """Yields the deadlines of the open votes that lack their quorum.

        A show of hands (a short vote during a meeting) is left out, because its opener is in the room and
        sees the count.
        """
        for vote, deadline in list_vote_deadlines(tx):
            if not is_show_of_hands(tx, vote) and facts.count_missing_ballots(tx, vote):
                yield deadline

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> Iterator[Recipient]:
        if vote := facts.find_open_vote(ctx.tx, ctx.deadline.subject_id):
            opener = ctx.tx.people.member(facts.find_opener_id(ctx.tx, vote))
            # Reminders that were due before the last extension are obsolete.
            yield Recipient(opener, since=find_last_extension(ctx.tx, vote))

    def render(self, ctx: RenderContext) -> Card | None:
        """Shows how many ballots are missing, and advises whom to contact."""
        tx = ctx.tx
        l10n = ctx.l10n
        vote = facts.find_open_vote(tx, self.vote_id)
        if vote is None:
            return None
        missing_count = facts.count_missing_ballots(tx, vote)
        if not missing_count:
            return None
        cast_count = tx.ballots.count_turnout(vote.id).cast
        progress = l10n.text(
            "Vote {number} has received {cast} of the {needed} ballots needed for a quorum. "
            "It closes on {at}.",
            needed=cast_count + missing_count,
            number=vote.id,
            cast=cast_count,
            at=vote.closes_at,
        )
        advice = self._render_whom_to_contact(ctx, vote, missing_count)
        buttons = [l10n.button("Details", "vote", str(vote.id))]
        if is_among(ctx.reader, list_openers(tx, vote)):
            buttons.append(l10n.button("Extend vote", "extend", str(vote.id)))
        return render_vote_update(vote, self._build_title(l10n), l10n, progress, *advice, *buttons)

    def _render_whom_to_contact(self, ctx: RenderContext, vote: Vote, missing_count: int) -> list[Text]:
        """Says how many of those who usually vote have not voted yet. Only a secretary sees their names."""
        tx = ctx.tx
        l10n = ctx.l10n
        regular_voters = list_regular_voters(facts.list_units_without_ballot(tx, vote), _list_past_votes(tx))
        if not regular_voters:
            return [l10n.text("Contact those who have not voted yet.", Style.NOTICE)]
        count_sentence = l10n.count(
            "{count} regular voter has not voted yet.",
            "{count} regular voters have not voted yet.",
            len(regular_voters),
        )
        lines = [l10n.paragraph(*count_sentence)]
        if "secretary" in ctx.reader.community_roles:
            names = ", ".join(unit.name for unit in regular_voters)
            lines.append(l10n.text("Regular voters who have not voted yet: {names}.", names=names))
        if len(regular_voters) < missing_count:
            lines.append(
                l10n.text(
                    "Those who usually vote are not enough to reach the quorum. "
                    "Contact the other voters too.",
                    Style.NOTICE,
                )
            )
        return lines

    def render_expired(self, ctx: RenderContext) -> Card | None:
        """Shows the vote's state in place of the count, because the count at that time is not stored."""
        state = super().render_expired(ctx)
        if state is None:
            return None
        vote = facts.read_vote(ctx.tx, self.vote_id)
        return render_vote_update(vote, self._build_title(ctx.l10n), ctx.l10n, *state.body)

    def _build_title(self, l10n: Localizer) -> str:
        return l10n.words(
            "Vote {number} is halfway to its deadline and has not reached quorum", number=self.vote_id
        )

    def explain(self, ctx: RenderContext) -> Text:
        return ctx.l10n.text(
            "You are receiving this message because you opened vote {number} and it had not reached quorum.",
            number=self.vote_id,
        )


def _list_past_votes(tx: Transaction) -> list[PastTurnout]:
    """Returns, for each recent vote, the ids of those who could vote and of those who did."""
    closed_votes = tx.votes.list_in_state(states=COUNTED_STATES, limit=PAST_VOTES_SAMPLE_SIZE, latest=True)
    return [(frozenset(vote.rule.units), tx.ballots.list_units_that_voted(vote.id)) for vote in closed_votes]


class VoteKeyLost(OfficerRequest, VoteNotice):
    """Tells the secretariat that a vote is cancelled because its encryption key is lost, and what to do."""

    name = "key-lost"
    audience = Audience(right=Action.ADMINISTER)

    def render(self, ctx: RenderContext) -> Card | None:
        l10n = ctx.l10n
        vote = ctx.tx.votes.get(self.vote_id)
        if vote is None:
            return None
        title = l10n.words("Vote {number} has been cancelled", number=vote.id)
        remedy = l10n.text(
            "Ask the operator what happened to the encryption key. All servers must use the same folder "
            "for keys, and clean-up jobs must not delete files from it. "
            "Once this is fixed, arrange for the vote to be rerun."
        )
        return render_vote_update(vote, title, l10n, votes.render_lost_key(l10n), remedy)


class VoteNotOpened(OfficerRequest, ExpiringVoteNotice):
    """Asks the openers to open a scheduled vote that could not open on its own."""

    name = "not-opened"
    to_do = ToDo.LISTED

    def render(self, ctx: RenderContext) -> Card | None:
        l10n = ctx.l10n
        vote = ctx.tx.votes.get(self.vote_id)
        if (
            vote is None
            or vote.state is not VoteState.DRAFT
            or not is_among(ctx.reader, list_openers(ctx.tx, vote))
        ):
            return None
        return l10n.card(
            l10n.words("Vote {number} could not be opened automatically", number=vote.id),
            l10n.paragraph(name_question(vote.rule, l10n)),
            l10n.text("Try opening the vote manually. If that also fails, you will see the reason."),
            l10n.button("View draft", *facts.find_draft_command(ctx.tx, vote), style=Style.PRIMARY),
        )


def build_challenge_actions(
    tx: Transaction, vote: Vote, member_id: int, l10n: Localizer
) -> tuple[Actions, ...]:
    """Builds the *Challenge result* button.

    It does so only if the member is a delegate and the result can still be challenged.
    """
    challenge_period = vote.rule.challenge
    # `rule.certified` means that the result is only final once the secretariat has made it so.
    if not (vote.rule.certified and challenge_period):
        return ()
    deadline = find_challenge_deadline(vote, tx.vote_history.steps(vote.id))
    if deadline is None or tx.now >= deadline:
        return ()
    unit_and_rank = tx.voters.find_unit_of(vote, member_id)
    if unit_and_rank is None:
        return ()
    _, rank = unit_and_rank
    if rank is not Rank.DELEGATE:
        return ()
    return (Actions((l10n.button("Challenge result", "challenge", str(vote.id), form=True),)),)
