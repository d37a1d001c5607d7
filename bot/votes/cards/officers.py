"""Private messages that ask chairs, leads and the secretariat to act in a vote."""

from __future__ import annotations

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
from bot.votes.cards.questions import name_question, render_news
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


class VoteNeedsLot(OfficerRequest, ExpiringVoteNotice):
    """Asks those who draw the lot for their numbers, when a lot decides a tie."""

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
    """Tells a vote's authors and officers that it has no result. Its openers can run it again."""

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
        waiting = list_open_challenges(tx.vote_history.steps(self.vote_id)) if vote else ()
        if vote is None or not waiting:
            return None
        ruling = (
            l10n.button("Uphold challenge", "ruling", str(vote.id), "upheld"),
            l10n.button("Reject challenge", "ruling", str(vote.id), "dismissed"),
        )
        is_asked = self.is_asked and is_among(ctx.reader, list_judges(tx, vote))
        buttons = (*(ruling if is_asked else ()), l10n.button("View result", "result", str(vote.id)))
        title = l10n.words("The result of vote {number} has been challenged", number=vote.id)
        reasons = [_render_challenge_reason(tx, vote, step, l10n) for step in waiting]
        return render_with_state(tx, vote, l10n, title, *reasons, *buttons)


def _render_challenge_reason(tx: Transaction, vote: Vote, step: Step, l10n: Localizer) -> Text:
    unit = tx.rolls.get_unit(vote.id, step.unit)
    name = unit.name if unit else step.unit
    return l10n.text("{organisation}: {reason}", Style.NOTICE, organisation=name, reason=step.reason)


class VoteSuspended(OfficerRequest):
    """Asks the openers whether a vote goes on after a restore."""

    name = "suspended"
    to_do = ToDo.LISTED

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
            l10n.button("Cancel a vote", "void", str(vote.id)),
        )
        hint = l10n.text(
            "Resume the vote if people have enough time to vote again by {at}. "
            "Otherwise, cancel and rerun it.",
            at=vote.closes_at,
        )
        title = l10n.words("Decide whether to resume vote {number}", number=vote.id)
        return render_with_state(tx, vote, l10n, title, history.render_restored(tx, l10n), hint, *buttons)

    def render_expired(self, ctx: RenderContext) -> Card | None:
        return render_vote_state(ctx, self.vote_id)


def _render_outcome(tx: Transaction, vote: Vote, l10n: Localizer) -> Element:
    """The result without its chart."""
    return votes.render_outcome(tx, vote, l10n)[0]


class VoteSuggested(ExpiringVoteNotice):
    """Tells a group's lead that a member suggests a vote."""

    name = "suggested"
    audience = Audience(if_away=IfAway.HOLD)
    to_do = ToDo.LISTED

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        vote = tx.votes.get(self.vote_id)
        if vote is None or vote.state is not VoteState.DRAFT or vote.mover_id != ctx.reader.id:
            return None
        drafted = next(step for step in tx.vote_history.steps(vote.id) if step.kind is StepKind.DRAFTED)
        if drafted.member_id is None or not is_among(ctx.reader, list_openers(tx, vote)):
            return None
        person = tx.people.member(drafted.member_id).name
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


LOOKED_AT = 20
"""Number of past votes that show who usually votes."""


class QuorumReminder(ExpiringVoteNotice, Reminder):
    """Warns the opener of an open vote that it has too few ballots."""

    name = "forecast"
    audience = Audience(if_away=IfAway.SKIP)
    whom = "opener"
    has_start = True

    @classmethod
    def deadlines(cls, tx: Transaction) -> Iterator[Deadline]:
        """A show of hands is left out, because its opener is in the room and sees the count."""
        for vote, deadline in list_vote_deadlines(tx):
            if not is_show_of_hands(tx, vote) and facts.count_missing_ballots(tx, vote):
                yield deadline

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> Iterator[Recipient]:
        if vote := facts.find_open_vote(ctx.tx, ctx.deadline.subject_id):
            opener = ctx.tx.people.member(facts.find_opener_id(ctx.tx, vote))
            yield Recipient(opener, since=find_last_extension(ctx.tx, vote))

    def render(self, ctx: RenderContext) -> Card | None:
        """Only the secretariat may know who has not voted."""
        tx = ctx.tx
        l10n = ctx.l10n
        vote = facts.find_open_vote(tx, self.vote_id)
        if vote is None or not (missing := facts.count_missing_ballots(tx, vote)):
            return None
        cast = tx.ballots.count_turnout(vote.id).cast
        likely = list_regular_voters(facts.list_units_without_ballot(tx, vote), _list_past_votes(tx))
        usual = l10n.count(
            "{count} regular voter has not voted yet.",
            "{count} regular voters have not voted yet.",
            len(likely),
        )
        body: list[Element] = [
            l10n.text(
                "Vote {number} has received {cast} of the {needed} ballots needed for a quorum. "
                "It closes on {at}.",
                needed=cast + missing,
                number=vote.id,
                cast=cast,
                at=vote.closes_at,
            ),
            l10n.paragraph(*usual)
            if likely
            else l10n.text("Contact those who have not voted yet.", Style.NOTICE),
        ]
        if likely and "secretary" in ctx.reader.community_roles:
            names = ", ".join(unit.name for unit in likely)
            body.append(l10n.text("Regular voters who have not voted yet: {names}.", names=names))
        if 0 < len(likely) < missing:
            body.append(
                l10n.text(
                    "Those who usually vote are not enough to reach the quorum. "
                    "Contact the other voters too.",
                    Style.NOTICE,
                )
            )
        title = self._write_title(l10n)
        buttons = [l10n.button("Details", "vote", str(vote.id))]
        if is_among(ctx.reader, list_openers(tx, vote)):
            buttons.append(l10n.button("Extend vote", "extend", str(vote.id)))
        return render_news(vote, title, l10n, *body, *buttons)

    def render_expired(self, ctx: RenderContext) -> Card | None:
        """The vote's state replaces the count, because nothing stores what that was at the time."""
        state = super().render_expired(ctx)
        if state is None:
            return None
        vote = facts.read_vote(ctx.tx, self.vote_id)
        return render_news(vote, self._write_title(ctx.l10n), ctx.l10n, *state.body)

    def _write_title(self, l10n: Localizer) -> str:
        return l10n.words(
            "Vote {number} is halfway to its deadline and has not reached quorum", number=self.vote_id
        )

    def explain(self, ctx: RenderContext) -> Text:
        return ctx.l10n.text(
            "You are receiving this message because you opened vote {number} and it had not reached quorum.",
            number=self.vote_id,
        )


def _list_past_votes(tx: Transaction) -> list[PastTurnout]:
    closed = tx.votes.list_in_state(states=COUNTED_STATES, limit=LOOKED_AT, latest=True)
    return [(frozenset(vote.rule.units), tx.ballots.list_units_that_voted(vote.id)) for vote in closed]


class VoteKeyLost(OfficerRequest, VoteNotice):
    """Tells the secretariat that a sealed vote is void, and whom to ask."""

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
        return render_news(vote, title, l10n, votes.render_lost_key(l10n), remedy)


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


def offer_challenge(tx: Transaction, vote: Vote, member_id: int, l10n: Localizer) -> tuple[Actions, ...]:
    """The button for a delegate in a vote whose result can be challenged now."""
    if not (vote.rule.certified and vote.rule.challenge):
        return ()
    until = find_challenge_deadline(vote, tx.vote_history.steps(vote.id))
    acting = tx.voters.find_unit_of(vote, member_id) if until and tx.now < until else None
    if acting is None or acting[1] is not Rank.DELEGATE:
        return ()
    return (Actions((l10n.button("Challenge result", "challenge", str(vote.id), form=True),)),)
