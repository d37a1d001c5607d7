"""The button with which a club's secretary enters a ballot in the room, and the notice to its member."""

from __future__ import annotations

from collections.abc import Iterable

from bot.domain.expecting import expect
from bot.domain.policy import Action, Actor, is_allowed
from bot.domain.votes.stamps import format_stamped_number
from bot.domain.votes.votes import Vote
from bot.facts import votes as facts
from bot.facts.entered_ballots import read_entry_limit
from bot.facts.meetings import find_current_meeting
from bot.notifications.invited import render_invited_teaser
from bot.notifications.notification import RenderContext
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Button, Card, Element
from bot.votes.cards.ballots import build_ballot_buttons
from bot.votes.cards.notice_bases import ExpiringVoteNotice
from bot.votes.cards.own_ballots import say_entered_choice
from bot.votes.cards.questions import build_details_button, render_news


def offer_entering(tx: Transaction, votes: Iterable[Vote], actor: Actor, l10n: Localizer) -> list[Button]:
    """One button for all of these votes. If several of them take a ballot, its form asks for the vote."""
    possible = [vote for vote in votes if _can_enter(tx, vote, actor)]
    if not possible:
        return []
    args = [format_stamped_number(possible[0])] if len(possible) == 1 else []
    return [l10n.button("Enter a ballot", "ballot", *args, form=True)]


def _can_enter(tx: Transaction, vote: Vote, actor: Actor) -> bool:
    if not (vote.rule.entered_in_room and facts.is_open(tx, vote) and is_allowed(actor, Action.ADMINISTER)):
        return False
    meeting = find_current_meeting(tx)
    if meeting is None:
        return False
    return bool(read_entry_limit(tx, vote, meeting, expect(actor.member_id)).list_enterable())


class BallotEntered(ExpiringVoteNotice):
    """Tells a member that a secretary has entered their ballot, even if the vote has closed since."""

    name = "entered"

    unit_id: str

    def render(self, ctx: RenderContext) -> Card | None:
        l10n = ctx.l10n
        vote = ctx.tx.votes.get(self.vote_id)
        if vote is None:
            return None
        body = self._render_ballot(ctx.tx, vote, l10n)
        return render_news(vote, self._write_title(l10n), l10n, *body, build_details_button(vote, l10n))

    def render_for_invited(self, ctx: RenderContext) -> Card | None:
        return render_invited_teaser(ctx, self._write_title(ctx.l10n), f"/votes/{self.vote_id}")

    def _write_title(self, l10n: Localizer) -> str:
        return l10n.words("A ballot was entered for you in vote {number}", number=self.vote_id)

    def _render_ballot(self, tx: Transaction, vote: Vote, l10n: Localizer) -> list[Element | Button]:
        ballot = next((one for one in tx.ballots.of_unit(vote.id, self.unit_id) if one.is_recorded), None)
        if ballot is None:
            return [l10n.text("Your own vote has replaced the ballot that was entered for you.")]
        entered = l10n.paragraph(*say_entered_choice(vote, ballot, l10n))
        if not facts.is_open(tx, vote):
            return [entered, l10n.text("If this is a mistake, contact the chair or the secretariat.")]
        replace = l10n.text(
            "If you vote by {at}, your own ballot will replace the one entered for you.", at=vote.closes_at
        )
        return [entered, replace, *build_ballot_buttons(tx, vote, l10n).buttons]
