"""Renders what a club's officers get while a vote of those present waits for the meeting's quorum."""

from bot.commands.access import has_right
from bot.domain.policy import Action
from bot.domain.votes.votes import VoteState
from bot.facts.item_votes import find_running_meeting, is_for_those_present
from bot.facts.quorum import count_present
from bot.notifications.notification import RenderContext
from bot.notifications.options import ToDo
from bot.views import Card
from bot.votes.cards.notice_bases import ExpiringVoteNotice, OfficerRequest
from bot.votes.cards.questions import name_question
from bot.votes.officers import is_among, list_openers
from bot.votes.room import (
    ASK_ALL_COMMAND,
    ASK_CHECK_INS_COMMAND,
    describe_missing_quorum,
    is_waiting_for_room,
)


class VoteAwaitsQuorum(OfficerRequest, ExpiringVoteNotice):
    """Tells the secretaries and the chair that too few are present for the vote of the current item."""

    name = "awaits-quorum"
    to_do = ToDo.LISTED

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        vote = tx.votes.get(self.vote_id)
        meeting = find_running_meeting(tx, vote) if vote and vote.state is VoteState.DRAFT else None
        if vote is None or meeting is None or not is_among(ctx.reader, list_openers(tx, vote)):
            return None
        attendance = count_present(tx, meeting)
        if not attendance.missing:
            return None
        promise = l10n.text("The vote will open automatically as soon as enough members are present.")
        may_mark = has_right(tx, ctx.reader, Action.ADMINISTER)
        may_switch = is_for_those_present(tx, vote)
        return l10n.card(
            l10n.words("Vote {number} is waiting for the quorum", number=vote.id),
            l10n.paragraph(name_question(vote.rule, l10n)),
            l10n.paragraph(*l10n.phrase(describe_missing_quorum(attendance))),
            promise if is_waiting_for_room(tx, vote) else None,
            l10n.button("Take attendance", "attendance", str(meeting.id)) if may_mark else None,
            l10n.button("Ask for check-ins", ASK_CHECK_INS_COMMAND, str(meeting.id)),
            l10n.button("Ask all members instead", ASK_ALL_COMMAND, str(vote.id)) if may_switch else None,
        )
