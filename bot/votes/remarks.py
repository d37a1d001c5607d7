"""Steps that store and show a comment, reason or reply, from a command, a ballot or a thread."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from bot.commands.context import DUPLICATE_WINDOW, Context
from bot.domain.community import GroupKind
from bot.domain.expecting import expect
from bot.domain.keys import Key, join_key, split_key
from bot.domain.people.people import Member
from bot.domain.policy import Action, Target
from bot.domain.votes.remarks import ReasonBallot, Remark, RemarkKind, RemarkOrigin
from bot.domain.votes.votes import Ballot, Vote
from bot.facts import votes as facts
from bot.facts.minutes import find_minutes_of
from bot.ports import Transaction
from bot.votes.cards.minutes_news import MinutesCommented
from bot.votes.cards.notices import VoteQuestionUnclear
from bot.votes.officers import list_certifiers

_SUBJECTS: Mapping[str, Key] = {
    Key.VOTE: Key.VOTE,
    Key.RESULT: Key.VOTE,
    Key.UPDATE: Key.UPDATE,
    Key.THREAD: Key.UPDATE,
}
"""What people discuss when they answer each kind of message."""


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


def may_comment(ctx: Context, vote: Vote) -> bool:
    return ctx.is_allowed(Action.COMMENT, find_who_may_comment(ctx.tx, vote, ctx.member))


def authorise_rewording(ctx: Context, remark: Remark) -> None:
    """Only its author may give a remark new words, and only while they could also write it now."""
    ctx.authorise(Action.EDIT_REMARK, Target(member_id=remark.member_id))
    if remark.vote_id is None:
        return
    vote = facts.read_vote(ctx.tx, remark.vote_id)
    if remark.given is None:
        ctx.authorise(Action.COMMENT, find_who_may_comment(ctx.tx, vote, ctx.member))
        return
    acting = ctx.tx.voters.find_unit_of(vote, ctx.member.id)
    is_voter = acting is not None and acting[0].id == remark.given.unit
    ctx.authorise(Action.CAST, Target(voters=frozenset({ctx.member.id}) if is_voter else frozenset()))


def find_answered(ctx: Context) -> tuple[str, str]:
    """The kind and the number of what is shown in the message that the typed words answer."""
    request = ctx.request
    return split_key(ctx.tx.slots.find_key(request.conversation, request.answers) if request.answers else "")


def find_discussed(ctx: Context) -> str:
    """The key of the vote or update under which the typed words were written; empty if there is none."""
    kind, number = find_answered(ctx)
    if kind in _SUBJECTS:
        return _SUBJECTS[kind].of(number)
    if kind == Key.REMARK:
        remark = ctx.tx.remarks.get(int(number))
    else:  # Teams can quote a member's message
        quoted = _locate(ctx, ctx.request.answers)
        remark = ctx.tx.remarks.find_by_message(quoted) if quoted else None
    return remark.subject if remark else ""


def find_discussed_vote(ctx: Context) -> Vote | None:
    kind, number = split_key(find_discussed(ctx))
    return ctx.tx.votes.get(int(number)) if kind == Key.VOTE else None


def find_place(ctx: Context) -> RemarkOrigin | None:
    return _locate(ctx, ctx.request.message)


def _locate(ctx: Context, message: str) -> RemarkOrigin | None:
    conversation = ctx.tx.conversations.get(ctx.request.conversation) if message else None
    return RemarkOrigin(conversation.id, message) if conversation else None


def find_place_under(ctx: Context, subject: str) -> RemarkOrigin | None:
    """The typed message, if everybody can read it in a thread of this vote or update."""
    return find_place(ctx) if find_discussed(ctx) == subject else None


def find_repeated(ctx: Context, earlier: Iterable[Remark], kind: RemarkKind, text: str) -> Remark | None:
    """The remark with which the writer has just said the same."""
    recent = (remark for remark in earlier if remark.is_visible and remark.at > ctx.now - DUPLICATE_WINDOW)
    return next((r for r in recent if (r.member_id, r.kind, r.text) == (ctx.member.id, kind, text)), None)


def add_comment(ctx: Context, vote: Vote, kind: RemarkKind, text: str) -> Remark | None:
    """Stores a comment and shows it under the vote's messages. An edited message changes its comment."""
    place = find_place_under(ctx, Key.VOTE.of(vote.id))
    if place and (existing := ctx.tx.remarks.find_by_message(place)):
        return reword_remark(ctx.tx, existing, text)
    if place is None and (repeated := find_repeated(ctx, ctx.tx.remarks.of_vote(vote.id), kind, text)):
        return repeated
    remark = ctx.tx.remarks.add(vote.id, kind, ctx.member.id, ctx.member.organisation_id, text, place)
    if remark is None:  # the platform delivered it twice
        return None
    publish_remark(ctx.tx, remark, "commented")
    if kind is RemarkKind.UNCLEAR:
        concerned = {vote.mover_id, facts.find_opener_id(ctx.tx, vote)} - {ctx.member.id}
        key = join_key(VoteQuestionUnclear.name, remark.id)
        VoteQuestionUnclear(vote.id, remark.id).send(ctx.tx, concerned, key=key)
    elif find_minutes_of(ctx.tx, vote):
        secretaries = {member.id for member in list_certifiers(ctx.tx)} - {ctx.member.id}
        MinutesCommented(remark.id).send(ctx.tx, secretaries, key=join_key(MinutesCommented.name, remark.id))
    return remark


def give_reason(tx: Transaction, vote: Vote, ballot: Ballot, member: Member, text: str) -> Remark:
    """Stores the reason for a ballot; it replaces an earlier one."""
    given = ReasonBallot(ballot.unit, ballot.rank, ballot.choice)
    remark = tx.remarks.set_reason(vote.id, given, member.id, member.organisation_id, text)
    publish_remark(tx, remark, "reason-given")
    return remark


def reword_remark(tx: Transaction, remark: Remark, text: str) -> Remark:
    """A withdrawn remark comes back with any words, a hidden one only with other words."""
    if text == remark.markdown and (remark.hidden or remark.withdrawn_at is None):
        return remark
    tx.remarks.edit(remark.id, text)
    return _log_change(tx, remark, "remark-edited")


def withdraw_remark(tx: Transaction, remark: Remark, *, is_deleted: bool = False) -> Remark:
    """`is_deleted` says that its chat message was deleted. Other withdrawals outlast an *Undo* of that."""
    if remark.withdrawn_at is None:
        tx.remarks.withdraw(remark.id, is_deleted=is_deleted)
        return _log_change(tx, remark, "remark-withdrawn")
    if remark.is_deleted and not is_deleted:
        tx.remarks.make_withdrawal_final(remark.id)
    return remark


def restore_remark(tx: Transaction, remark: Remark) -> None:
    tx.remarks.restore(remark.id)
    _log_change(tx, remark, "remark-restored")


def hide_remark(tx: Transaction, remark: Remark, reason: str) -> Remark:
    """Hides a remark everywhere except in the chat message that the author wrote."""
    tx.remarks.hide(remark.id, reason)
    return _log_change(tx, remark, "remark-hidden")


def _log_change(tx: Transaction, remark: Remark, what: str) -> Remark:
    _log_remark(tx, remark, what)
    return expect(tx.remarks.get(remark.id))


def publish_remark(tx: Transaction, remark: Remark, what: str) -> None:
    """Shows a remark under all messages of its subject, except in the conversation where it was written."""
    said_in = remark.place.conversation_id if remark.place else None
    for conversation in tx.slots.conversations_showing(remark.subject):
        if conversation != said_in:
            tx.slots.show(Key.REMARK.of(remark.id), conversation)
    _log_remark(tx, remark, what)


def _log_remark(tx: Transaction, remark: Remark, what: str) -> None:
    """Logs the change without the text, which must be erasable."""
    tx.log.append(what, remark.subject, {"remark": remark.id}, remark.member_id)
