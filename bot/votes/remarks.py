"""Comments and reasons about a vote, from commands, ballots or message threads."""

from __future__ import annotations

from bot.commands.context import AGAIN, Context
from bot.domain.community import GroupKind
from bot.domain.expecting import expect
from bot.domain.keys import Key, join_key, split_key
from bot.domain.people.people import Member
from bot.domain.policy import Target
from bot.domain.votes.remarks import Place, ReasonBallot, Remark, RemarkKind
from bot.domain.votes.votes import Ballot, Vote
from bot.facts import votes as facts
from bot.facts.prompts import tell
from bot.ports import Transaction
from bot.votes.prompts import UNCLEAR

_SHOWN_IN = ("vote", "result", "remark")
"""Messages in whose threads comments belong to a vote."""


def find_who_may_comment(tx: Transaction, vote: Vote, member: Member) -> Target:
    """Who may comment: the mover, voters and group members; for the global meeting, everybody."""
    everybody = tx.groups.get(vote.group_id).kind is GroupKind.PLENARY
    concerned = (
        everybody
        or member.id == vote.mover_id
        or vote.group_id in tx.memberships.list_group_ids(member.id)
        or tx.voters.find_unit_of(vote, member.id) is not None
    )
    return Target(voters=frozenset({member.id}) if concerned else frozenset())


def find_answered(ctx: Context) -> tuple[str, str]:
    """The kind and the number of what is shown in the message that the typed words answer."""
    request = ctx.request
    return split_key(ctx.tx.slots.find_key(request.conversation, request.answers) if request.answers else "")


def find_discussed_vote(ctx: Context) -> Vote | None:
    kind, number = find_answered(ctx)
    if kind not in _SHOWN_IN:
        return None
    remark = ctx.tx.remarks.get(int(number)) if kind == "remark" else None
    return ctx.tx.votes.get(remark.vote_id if remark else int(number))


def find_place(ctx: Context) -> Place | None:
    conversation = ctx.tx.conversations.get(ctx.request.conversation) if ctx.request.message else None
    return Place(conversation.id, ctx.request.message) if conversation else None


def add_comment(ctx: Context, vote: Vote, kind: RemarkKind, text: str) -> None:
    """Stores a comment and shows it under the vote's messages. An edited message changes its comment."""
    discussed = find_discussed_vote(ctx)
    place = find_place(ctx) if discussed and discussed.id == vote.id else None
    if place and (existing := ctx.tx.remarks.find_by_message(place)):
        reword_remark(ctx.tx, existing, text)
        return
    same = ctx.member.id, kind, text
    recent = (
        earlier
        for earlier in ctx.tx.remarks.of_vote(vote.id)
        if earlier.stands and earlier.at > ctx.now - AGAIN
    )
    if place is None and any((earlier.member_id, earlier.kind, earlier.text) == same for earlier in recent):
        return
    remark = ctx.tx.remarks.add(vote.id, kind, ctx.member.id, ctx.member.organisation_id, text, place)
    if remark is None:  # the platform delivered it twice
        return
    _show(ctx.tx, remark)
    if kind is RemarkKind.UNCLEAR:
        concerned = {vote.mover_id, facts.find_opener(ctx.tx, vote)} - {ctx.member.id}
        tell(ctx.tx, join_key("unclear", remark.id), UNCLEAR, vote.id, concerned, str(remark.id))
    _log_remark(ctx.tx, remark, "commented")


def give_reason(tx: Transaction, vote: Vote, ballot: Ballot, member: Member, text: str) -> Remark:
    """Stores the reason for a ballot; it replaces an earlier one."""
    given = ReasonBallot(ballot.unit, ballot.rank, ballot.choice)
    remark = tx.remarks.set_reason(vote.id, given, member.id, member.organisation_id, text)
    _show(tx, remark)
    _log_remark(tx, remark, "reason-given")
    return remark


def reword_remark(tx: Transaction, remark: Remark, text: str) -> Remark:
    if (text, True) == (remark.text, remark.stands):
        return remark
    tx.remarks.reword(remark.id, text)
    return _refresh_remark(tx, remark, "remark-edited")


def withdraw_remark(tx: Transaction, remark: Remark) -> Remark:
    if remark.withdrawn_at is not None:
        return remark
    tx.remarks.withdraw(remark.id)
    return _refresh_remark(tx, remark, "remark-withdrawn")


def hide_remark(tx: Transaction, remark: Remark, reason: str) -> Remark:
    """Hides a remark everywhere except in the chat message that the author wrote."""
    tx.remarks.hide(remark.id, reason)
    return _refresh_remark(tx, remark, "remark-hidden")


def _refresh_remark(tx: Transaction, remark: Remark, what: str) -> Remark:
    tx.slots.touch(Key.REMARK.of(remark.id))
    _log_remark(tx, remark, what)
    return expect(tx.remarks.get(remark.id))


def _show(tx: Transaction, remark: Remark) -> None:
    """Shows a remark under all messages of the vote, except in the conversation where it was written."""
    said_in = remark.place.conversation_id if remark.place else None
    for conversation in tx.slots.conversations_showing(Key.VOTE.of(remark.vote_id)):
        if conversation != said_in:
            tx.slots.show(Key.REMARK.of(remark.id), conversation)


def _log_remark(tx: Transaction, remark: Remark, what: str) -> None:
    """Logs the change without the text, which must be erasable. This also updates the vote's messages."""
    tx.log.append(what, Key.VOTE.of(remark.vote_id), {"remark": remark.id}, remark.member_id)
