"""Private messages about a group's poll for a date: its question, and its result for the person who asked."""

from __future__ import annotations

from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.domain.votes.quick_polls import QuickPoll
from bot.facts.groups import list_member_ids
from bot.facts.prompts import NEWS_FOR
from bot.notifications.legacy import PromptKind, tell
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Text
from bot.votes.cards import quick_polls as cards

_TOPIC = gettext_noop("Quick poll")


def _get_group_id(tx: Transaction, poll_id: int) -> int:
    return expect(expect(tx.quick_polls.get(poll_id)).group_id)


def _explain_request(tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer) -> Text:
    group = tx.groups.get(_get_group_id(tx, prompt.subject_id))
    return l10n.text("You are in {group}, which is looking for a date.", group=group)


DATE_ASKED = PromptKind(
    "date-asked",
    cards.render_request,
    afterwards=cards.render_message,
    topic=_TOPIC,
    why=_explain_request,
    waits=True,
    by_mail=cards.adapt_for_mail,
    channels=lambda tx, poll_id: (_get_group_id(tx, poll_id),),
)
DATE_FOUND = PromptKind(
    "date-found", cards.render_message, topic=_TOPIC, why=gettext_noop("You asked this question."), waits=True
)


def ask_for_date(tx: Transaction, poll: QuickPoll) -> None:
    """Sends a poll to the people of its group who are in none of its channels."""
    people = list_member_ids(tx, expect(poll.group_id)) - {poll.asker_id}
    tell(tx, Key.POLL.of(poll.id, "asked"), DATE_ASKED, poll.id, people, deadline=poll.closes_at)


def tell_date(tx: Transaction, poll: QuickPoll) -> None:
    """Sends the result to the person who asked, if the time has run out."""
    if poll.dates and poll.group_id is not None and poll.closes_at <= tx.now:
        key = Key.POLL.of(poll.id, "found")
        deadline = min([tx.now + NEWS_FOR, *(at for at in poll.instants.values() if at > tx.now)])
        tell(tx, key, DATE_FOUND, poll.id, [poll.asker_id], deadline=deadline)
