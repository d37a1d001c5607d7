"""Warns a member who is about to open a vote before its agenda item, or one that was declined.

The roll, the list of those who may vote, is fixed when a vote opens. Opening early can therefore exclude
members who arrive or sign up later.
"""

from dataclasses import replace

from bot.commands.context import Context
from bot.domain.expecting import expect
from bot.domain.meetings.agenda import ItemState
from bot.domain.profiles import Body, Profile, Roll
from bot.domain.votes.votes import Vote
from bot.facts.agenda import is_declined
from bot.facts.item_votes import is_before_item, is_for_those_present
from bot.facts.routine import find_vote_item
from bot.ports import Transaction
from bot.views import Style
from bot.votes.cards.questions import quote_question
from bot.votes.opening import read_profile
from bot.votes.voter_rolls import build_roll


def warn_of_early_opening(ctx: Context, draft: Vote) -> None:
    """Asks for confirmation if the vote would have other voters than at its item."""
    l10n = ctx.l10n
    profile = read_profile(ctx.tx, draft)
    if not is_before_item(ctx.tx, draft):
        return
    if is_for_those_present(ctx.tx, draft):
        warning = l10n.text(
            "All members will be able to vote from now on, not only those at the meeting.", Style.NOTICE
        )
    elif not _leaves_out_members(ctx.tx, draft, profile):
        return
    elif profile.roll is Roll.PRESENT:
        warning = l10n.text("Members who arrive after the vote opens will not be able to vote.", Style.NOTICE)
    else:
        warning = l10n.text(
            "People who sign up for the meeting after the vote opens will not be able to vote.", Style.NOTICE
        )
    ctx.confirm(
        l10n.words("Open vote {number} before its agenda item?", number=draft.id),
        quote_question(draft, l10n),
        warning,
        yes=l10n.words("Open voting"),
    )


def _leaves_out_members(tx: Transaction, draft: Vote, profile: Profile) -> bool:
    """Whether a plenary vote that opened now would have fewer voters than a vote of all members."""
    if profile.body is not Body.PLENARY:
        return False
    full_roll = build_roll(tx, draft, replace(profile, roll=Roll.EVERYBODY))
    return len(build_roll(tx, draft, profile)) < len(full_roll)


def confirm_declined_vote(ctx: Context, draft: Vote) -> None:
    """Asks before a declined vote opens after all, and puts it back on the agenda."""
    if not is_declined(ctx.tx, draft):
        return
    ctx.confirm(
        ctx.l10n.words("Open vote {number} although it was declined?", number=draft.id),
        quote_question(draft, ctx.l10n),
        ctx.l10n.text("It will be added to the agenda again.", Style.NOTICE),
        yes=ctx.l10n.words("Open voting"),
    )
    item = expect(find_vote_item(ctx.tx.agenda.of_meeting(expect(draft.meeting_id)), draft))
    ctx.tx.agenda.change(item.id, state=ItemState.ACCEPTED)
