"""Decides which polls a confirmed member sees on the web, and describes them for lists.

A member sees the polls of their groups, and those that they have put to any group. The secretariat sees the
polls of all groups. The store hides those of a private group from everybody outside it. A poll without a
group only asks the people in one chat conversation, and has no page.
"""

from collections.abc import Iterable, Sequence

from adapters.web.visits import Content, Visit
from bot.domain.expecting import expect
from bot.domain.votes.drafts import split_link
from bot.domain.votes.quick_polls import QuickPoll
from bot.facts.groups import list_groups_of
from bot.ports import Transaction

MAX_LINKED_POLLS = 10
"""How many open polls Home and a group's page link to. If there are more, they say so."""


def _read_scope(tx: Transaction, visit: Visit) -> tuple[int, set[int]]:
    """Returns the ids of the author and of the groups whose polls the reader sees."""
    member = expect(visit.member)
    groups = tx.groups.all() if visit.can_administer else list_groups_of(tx, member)
    return member.id, {group.id for group in groups}


def find_visible_poll(tx: Transaction, visit: Visit, number: int) -> QuickPoll | None:
    poll = tx.quick_polls.get(number)
    if poll is None or poll.group_id is None:
        return None
    asker_id, group_ids = _read_scope(tx, visit)
    return poll if poll.asker_id == asker_id or poll.group_id in group_ids else None


def list_visible_polls(
    tx: Transaction, visit: Visit, limit: int, *, offset: int = 0, group_id: int | None = None
) -> Sequence[QuickPoll]:
    """Returns the open polls and then the closed ones, of all groups or of one."""
    return tx.quick_polls.list_open_first(*_read_scope(tx, visit), limit, offset=offset, group_id=group_id)


def describe_open_polls(tx: Transaction, polls: Iterable[QuickPoll], visit: Visit) -> Content:
    """Describes the open ones among `polls`. Pass more than `MAX_LINKED_POLLS`, to show if there are more."""
    open_polls = [poll for poll in polls if poll.is_open(tx.now)]
    return {
        "open": [describe_poll(tx, poll, visit) for poll in open_polls[:MAX_LINKED_POLLS]],
        "has_more_open": len(open_polls) > MAX_LINKED_POLLS,
    }


def describe_poll(tx: Transaction, poll: QuickPoll, visit: Visit) -> Content:
    """Describes a poll for a row that links to its page."""
    l10n = visit.l10n
    question, _ = split_link(poll.question)
    if poll.is_open(tx.now):
        end = l10n.say("closes {at}", at=poll.closes_at)
    else:
        end = l10n.say("closed {at}", at=min(poll.closed_at or poll.closes_at, poll.closes_at))
    group = tx.groups.get(expect(poll.group_id))
    return {"number": poll.id, "question": question, "group": group.name_in(l10n.language), "end": end}
