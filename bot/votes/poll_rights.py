"""Checks who may close, delete or reopen a poll, or send it in private messages.

A poll's `asker_id` is its author. `Action.ADMINISTER` is the secretariat's permission.
"""

from bot.commands.access import MemberActor, has_right
from bot.domain.groups.groups import require_active
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.votes.quick_polls import POLL_REMINDER_KIND, QuickPoll
from bot.ports import Transaction


def may_end_poll(tx: Transaction, poll: QuickPoll, member: Member) -> bool:
    """Whether the member may close or delete a poll. Its author and the secretaries may."""
    return member.id == poll.asker_id or has_right(tx, member, Action.ADMINISTER)


def check_may_reopen(tx: Transaction, poll: QuickPoll, member: Member | None, language: str) -> None:
    """Refuses unless the member may reopen a closed poll. With None, it checks whether anybody could."""
    if member and not may_end_poll(tx, poll, member):
        author = tx.people.member(poll.asker_id).name
        raise Refusal("Only {person} or the secretariat can reopen this poll.", person=author)
    if member and poll.is_closed_by_secretary and not has_right(tx, member, Action.ADMINISTER):
        raise Refusal("The secretariat closed this poll, so only the secretariat can reopen it.")
    if poll.group_id is not None:
        require_active(tx.groups.get(poll.group_id), language)
    if poll.dates and max(poll.times_by_number.values()) <= tx.now:
        raise Refusal(
            "All the dates in this poll have passed.", remedy="Start a new poll with different dates."
        )


def may_reopen_poll(tx: Transaction, poll: QuickPoll, member: Member | None) -> bool:
    try:
        check_may_reopen(tx, poll, member, language="")  # nobody reads the refusal
    except Refusal:
        return False
    return True


def may_send_poll_privately(tx: Transaction, group_id: int | None, author: Member) -> bool:
    """Whether a poll to this group may be sent in private messages.

    It must ask a group, and not only one conversation. If that group is the plenary, which has all members,
    the author must be a secretary.
    """
    if group_id == tx.groups.plenary.id:
        return has_right(tx, author, Action.ADMINISTER)
    return group_id is not None


def may_repeat_messages(tx: Transaction, group_id: int | None, author: Member) -> bool:
    """Whether a recurring poll may send private messages: only that of the group's lead or a secretary."""
    is_lead = group_id in MemberActor(tx, author, admitted=True).leads
    is_in_charge = is_lead or has_right(tx, author, Action.ADMINISTER)
    return is_in_charge and may_send_poll_privately(tx, group_id, author)


def check_may_remind(tx: Transaction, poll: QuickPoll, member: Member) -> None:
    """Refuses unless the member may remind those who have not answered an open poll."""
    if member.id != poll.asker_id:
        author = tx.people.member(poll.asker_id).name
        raise Refusal("Only {person} can send a reminder for this poll.", person=author)
    if not may_send_poll_privately(tx, poll.group_id, member):
        raise Refusal("This poll was not sent by private message, so you cannot send a reminder.")
    if tx.deliveries.find_first_planned([POLL_REMINDER_KIND], poll.id):
        raise Refusal("The reminder has already been sent.", remedy="You can only send this reminder once.")


def may_remind_of_poll(tx: Transaction, poll: QuickPoll, member: Member) -> bool:
    try:
        check_may_remind(tx, poll, member)
    except Refusal:
        return False
    return True
