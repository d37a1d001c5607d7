"""Stores, changes and shows remarks: comments on a vote, reasons for a ballot, and replies to an update.

A remark comes from a command, a ballot or a message in a chat thread. Its subject is the key of its vote or
update, such as "vote:12". If it was written in a thread, its place (a `RemarkOrigin`) is that chat message.

A remark's author can withdraw it. It can also be hidden, and `remark.hidden` then has the reason. `tx.slots`
has Plenary's own messages in channels, each under the key of what it shows. A vote's mover is the member who
proposed it.
"""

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
from bot.facts.channels import find_thread_key
from bot.facts.minutes import find_minutes_of
from bot.facts.privacy import is_hidden
from bot.files.removal import plan_file_deletion
from bot.ports import Transaction
from bot.ports.viewers import ChannelViewer
from bot.votes.cards.minutes_news import MinutesCommented
from bot.votes.cards.notices import VoteQuestionUnclear
from bot.votes.officers import list_certifiers

_SUBJECT_KINDS: Mapping[str, Key] = {
    Key.VOTE: Key.VOTE,
    Key.RESULT: Key.VOTE,
    Key.UPDATE: Key.UPDATE,
    Key.THREAD: Key.UPDATE,
}
"""Maps each kind of channel message to the kind of subject that a reply to it is about.

`Key.THREAD` is Plenary's note in an update's thread, which says that replies are shared.
"""


def build_comment_target(tx: Transaction, vote: Vote, member: Member) -> Target:
    """Returns the target for the permission check of a comment.

    The policy lets the members in `Target.voters` comment, even if they cannot vote. The member is in that
    set if they are the mover, a voter or in the vote's group. In a vote of the plenary, everybody is.
    """
    is_plenary = tx.groups.get(vote.group_id).kind is GroupKind.PLENARY
    is_concerned = (
        is_plenary
        or member.id == vote.mover_id
        or vote.group_id in tx.memberships.list_group_ids(member.id)
        or tx.voters.find_unit_of(vote, member.id) is not None
    )
    return Target(voters=frozenset({member.id}) if is_concerned else frozenset())


def may_comment(ctx: Context, vote: Vote) -> bool:
    return ctx.is_allowed(Action.COMMENT, build_comment_target(ctx.tx, vote, ctx.member))


def authorise_remark_edit(ctx: Context, remark: Remark) -> None:
    """Refuses unless the sender is the remark's author, and could also write it now."""
    ctx.authorise(Action.EDIT_REMARK, Target(member_id=remark.member_id))
    if remark.vote_id is None:
        return
    vote = facts.read_vote(ctx.tx, remark.vote_id)
    explained_ballot = remark.given
    if explained_ballot is None:  # the remark is a comment, not a reason
        ctx.authorise(Action.COMMENT, build_comment_target(ctx.tx, vote, ctx.member))
        return
    # The author must still vote for the organisation, seat or person whose ballot it is.
    unit, _ = ctx.tx.voters.find_unit_of(vote, ctx.member.id) or (None, None)
    is_voter = unit is not None and unit.id == explained_ballot.unit
    voters = frozenset({ctx.member.id}) if is_voter else frozenset()
    ctx.authorise(Action.CAST, Target(voters=voters))


def find_replied_to_key(ctx: Context) -> tuple[str, str]:
    """Returns the key of Plenary's message that the sender replies to, split in two: ("vote", "12").

    Both parts are empty if there is no such message.
    """
    replied_to_message = ctx.request.answers
    key = find_thread_key(ctx.tx, ctx.request.conversation, replied_to_message) if replied_to_message else ""
    return split_key(key)


def find_discussed_subject(ctx: Context) -> str:
    """Returns the key of the vote or update under which the sender has written, or "" if there is none."""
    subject = _find_thread_subject(ctx)
    return subject if subject and is_shared_from_here(ctx, subject) else ""


def is_shared_from_here(ctx: Context, subject: str) -> bool:
    """Whether this channel's threads of a vote or update share anything.

    Those of a private group stop when the channel is unlinked from it.
    """
    tx = ctx.tx
    if ctx.request.conversation.personal or not tx.groups.list_private_ids():
        return True
    kind, number = split_key(subject)
    with tx.viewed_by(ChannelViewer(expect(tx.conversations.get(ctx.request.conversation)).id)):
        if kind == Key.VOTE:
            return tx.votes.get(int(number)) is not None
        update = tx.updates.get(int(number))
        return update is not None and not is_hidden(tx, tx.groups.get(update.group_id))


def _find_thread_subject(ctx: Context) -> str:
    kind, number = find_replied_to_key(ctx)
    if kind in _SUBJECT_KINDS:
        return _SUBJECT_KINDS[kind].of(number)
    if kind == Key.REMARK:
        remark = ctx.tx.remarks.get(int(number))
    else:  # in Teams, the sender can reply to a member's message by quoting it
        quoted = _locate(ctx, ctx.request.answers)
        remark = ctx.tx.remarks.find_by_message(quoted) if quoted else None
    return remark.subject if remark else ""


def find_discussed_vote(ctx: Context) -> Vote | None:
    kind, number = split_key(find_discussed_subject(ctx))
    return ctx.tx.votes.get(int(number)) if kind == Key.VOTE else None


def find_message_place(ctx: Context) -> RemarkOrigin | None:
    """Returns the place of the chat message that the request comes from, or None."""
    return _locate(ctx, ctx.request.message)


def _locate(ctx: Context, message: str) -> RemarkOrigin | None:
    """Returns the place of a message in the request's conversation, or None if either is unknown."""
    conversation = ctx.tx.conversations.get(ctx.request.conversation) if message else None
    return RemarkOrigin(conversation.id, message) if conversation else None


def find_place_under(ctx: Context, subject: str) -> RemarkOrigin | None:
    """Returns the place of the sender's message if it is in a thread of this vote or update, or None.

    Everybody in that thread can already read it.
    """
    return find_message_place(ctx) if find_discussed_subject(ctx) == subject else None


def find_repeated_remark(
    ctx: Context, earlier: Iterable[Remark], kind: RemarkKind, text: str
) -> Remark | None:
    """Returns the sender's recent, visible remark with the same kind and text, or None."""
    recent = (remark for remark in earlier if remark.is_visible and remark.at > ctx.now - DUPLICATE_WINDOW)
    return next((r for r in recent if (r.member_id, r.kind, r.text) == (ctx.member.id, kind, text)), None)


def add_comment(ctx: Context, vote: Vote, kind: RemarkKind, text: str) -> Remark | None:
    """Stores a comment and shows it under the vote's messages. An edited message changes its comment.

    Returns None if the platform has delivered the message twice.
    """
    place = find_place_under(ctx, Key.VOTE.of(vote.id))
    if place:
        if existing := ctx.tx.remarks.find_by_message(place):
            return reword_remark(ctx.tx, existing, text)
    elif repeated := find_repeated_remark(ctx, ctx.tx.remarks.of_vote(vote.id), kind, text):
        return repeated
    remark = ctx.tx.remarks.add(vote.id, kind, ctx.member.id, ctx.member.organisation_id, text, place)
    if remark is None:  # the platform delivered it twice
        return None
    publish_remark(ctx.tx, remark, "commented")
    _notify_of_comment(ctx, vote, kind, remark)
    return remark


def _notify_of_comment(ctx: Context, vote: Vote, kind: RemarkKind, remark: Remark) -> None:
    """Tells the mover and the opener of an unclear question, or the secretariat of a comment on minutes."""
    if kind is RemarkKind.UNCLEAR:
        concerned_ids = {vote.mover_id, facts.find_opener_id(ctx.tx, vote)} - {ctx.member.id}
        key = join_key(VoteQuestionUnclear.name, remark.id)
        VoteQuestionUnclear(vote.id, remark.id).send(ctx.tx, concerned_ids, key=key)
    elif find_minutes_of(ctx.tx, vote):
        secretaries = {member.id for member in list_certifiers(ctx.tx)} - {ctx.member.id}
        MinutesCommented(remark.id).send(ctx.tx, secretaries, key=join_key(MinutesCommented.name, remark.id))


def store_ballot_reason(tx: Transaction, vote: Vote, ballot: Ballot, member: Member, text: str) -> Remark:
    """Stores and shows the reason for a ballot. It replaces an earlier one."""
    reason_ballot = ReasonBallot(ballot.unit, ballot.rank, ballot.choice)
    remark = tx.remarks.set_reason(vote.id, reason_ballot, member.id, member.organisation_id, text)
    publish_remark(tx, remark, "reason-given")
    return remark


def reword_remark(tx: Transaction, remark: Remark, text: str) -> Remark:
    """Replaces a remark's text.

    A withdrawn remark becomes visible again with any text, and a hidden one only with a different text.
    """
    if text == remark.markdown and (remark.hidden or remark.withdrawn_at is None):
        return remark
    tx.remarks.edit(remark.id, text)
    return _log_change(tx, remark, "remark-edited")


def withdraw_remark(tx: Transaction, remark: Remark, *, is_deleted: bool = False) -> Remark:
    """Withdraws a remark.

    `is_deleted` means that the author has only deleted its chat message, and can restore the remark with
    *Undo*. If the remark is also withdrawn in any other way, it stays withdrawn after that *Undo*.
    A reply's files are deleted at once, unless that *Undo* is still possible.
    """
    if not is_deleted:
        tx.files.delete_attached(Key.REMARK.of(remark.id))
    elif remark.update_id:
        plan_file_deletion(tx, remark.update_id)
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
    """Hides a remark everywhere except in the chat message that the author wrote, and deletes its files."""
    tx.remarks.hide(remark.id, reason)
    tx.files.delete_attached(Key.REMARK.of(remark.id))
    return _log_change(tx, remark, "remark-hidden")


def _log_change(tx: Transaction, remark: Remark, log_kind: str) -> Remark:
    """Logs a change, and returns the remark as it is now stored."""
    _log_remark(tx, remark, log_kind)
    return expect(tx.remarks.get(remark.id))


def publish_remark(tx: Transaction, remark: Remark, log_kind: str) -> None:
    """Shows a remark under all messages of its subject, except in the conversation where it was written."""
    origin_id = remark.place.conversation_id if remark.place else None
    for conversation in tx.slots.conversations_showing(remark.subject):
        if conversation != origin_id:
            tx.slots.show(Key.REMARK.of(remark.id), conversation)
    _log_remark(tx, remark, log_kind)


def _log_remark(tx: Transaction, remark: Remark, log_kind: str) -> None:
    """Logs the change without the text, which must be erasable."""
    tx.log.append(log_kind, remark.subject, {"remark": remark.id}, remark.member_id)
