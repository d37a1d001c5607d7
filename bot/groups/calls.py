"""The private messages about a group's calls, and whom its reminders concern."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from datetime import timedelta

from bot.domain.groups.calls import ANNOUNCED, Call
from bot.domain.people.people import Member
from bot.domain.prompts.daytime import is_decent
from bot.domain.prompts.prompts import BEGINNING_OF_TIME, Deadline, Prompt
from bot.facts.groups import list_lead_ids, list_member_ids
from bot.groups.cards import call_news
from bot.groups.cards import calls as cards
from bot.notifications.audience import Recipient
from bot.notifications.legacy import OldReminder, PromptKind
from bot.notifications.reminder import History
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.ports.outgoing import PromptState
from bot.views import Text

FRESH = timedelta(days=2)
"""If somebody got a message about a call less than this long before it, they get no reminder."""
FOLLOWED_UP_WITHIN = timedelta(days=4)


def _list_group(tx: Transaction, call_id: int) -> list[int]:
    call = tx.calls.get(call_id)
    return [call.group_id] if call else []


def _list_coming(tx: Transaction) -> Iterator[Deadline]:
    for call in tx.calls.list_coming([group.id for group in tx.groups.all()]):
        if call.starts_at > tx.now:
            yield Deadline(call.id, BEGINNING_OF_TIME, call.starts_at)


def list_expected(tx: Transaction, call: Call) -> set[int]:
    """The group's people who have not declined a call, and want to be reminded of it."""
    people = list_member_ids(tx, call.group_id)
    return people - tx.calls.list_absent(call) - tx.calls.list_muting(call.group_id)


def list_listening(tx: Transaction, call: Call, member_ids: Collection[int]) -> list[Member]:
    """Those of these members who have a chat, and are within their hours when a call begins."""
    in_chat = tx.people.list_by_ids(tx.accounts.list_in_chat(member_ids))
    return [member for member in in_chat if is_decent(call.starts_at - ANNOUNCED, member.zone, member.hours)]


def _list_reminded(tx: Transaction, deadline: Deadline, _rule: object, sent: History) -> Iterator[Recipient]:
    """A regular call has one reminder, and only for those who cannot get the message that it begins."""
    call = tx.calls.get(deadline.subject_id)
    if call is None:
        return
    people = list_expected(tx, call) - _list_freshly_told(tx, call)
    people -= _list_invited_by_mail(tx, call, people)
    series = tx.calls.get_series(call.series_id)
    is_regular = series is not None and not series.has_moved(call)
    if is_regular:
        people -= {member.id for member in list_listening(tx, call, people)}
        people -= sent.keys()
    for member in tx.people.list_by_ids(people):
        yield Recipient(member, despite_channel=not is_regular)


def _list_invited_by_mail(tx: Transaction, call: Call, member_ids: set[int]) -> set[int]:
    """Those of these members who read mail, and have or will get the calendar invitation to a call."""
    readers = tx.people.list_by_ids(member_ids.intersection(tx.mailboxes.list_readers()))
    return {one.id for one in readers if one.wants_invitations is not False or _has_entry(tx, one, call)}


def _has_entry(tx: Transaction, member: Member, call: Call) -> bool:
    entries = tx.calendar_entries.list_current([call.uid], member.id)
    return any(one.digest and (one.uid, one.starts_at) == (call.uid, call.starts_at) for one in entries)


def _list_freshly_told(tx: Transaction, call: Call) -> set[int | None]:
    since = call.starts_at - FRESH
    if call.changed_at < since:
        return set()
    news = [*tx.deliveries.list_about((CALL_NEWS.name, CALL_CHANGED.name), call.id)]
    if call.series_id:
        news += tx.deliveries.list_about((SERIES_CHANGED.name,), call.series_id)
    fresh = (one for one in news if (one.sent_at or one.prompt.due_at) > since)
    told = {one.prompt.member_id for one in fresh if one.fate in (PromptState.NEW, PromptState.SENT)}
    return told | {call.member_id} if call.planned_at > since else told


def _list_ending(tx: Transaction) -> Iterator[Deadline]:
    for group in tx.groups.all():
        for call in tx.calls.list_held(group.id, tx.now - FOLLOWED_UP_WITHIN):
            if _is_followed_up(tx, call):
                yield Deadline(call.id, call.ends_at, call.ends_at + FOLLOWED_UP_WITHIN)


def _is_followed_up(tx: Transaction, call: Call) -> bool:
    series = tx.calls.get_series(call.series_id)
    if series is None:
        return True
    held = tx.calls.list_held(call.group_id, tx.groups.get(call.group_id).founded_at)
    return call in series.list_followed_up(held)


def _list_leads(tx: Transaction, deadline: Deadline, *_: object) -> Iterator[Recipient]:
    """The leads, unless one of them has posted an update since the call began and planned the next."""
    if call := tx.calls.get(deadline.subject_id):
        leads = list_lead_ids(tx, call.group_id)
        authors = {update.member_id for update in tx.updates.since(call.starts_at, [call.group_id])}
        if leads.isdisjoint(authors) or not tx.calls.get_next(call.group_id):
            yield from (Recipient(tx.people.member(lead)) for lead in sorted(leads))


def _name_topic(tx: Transaction, prompt: Prompt, l10n: Localizer) -> str:
    call = tx.calls.get(prompt.subject_id)
    return cards.name_call(tx, call, l10n) if call else l10n.words("A notice")


def _explain(tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer) -> Text:
    call = tx.calls.get(prompt.subject_id)
    group = tx.groups.get(call.group_id) if call else tx.groups.plenary
    return l10n.text("You get this because you take part in {community}.", community=group)


CALL_NEWS = PromptKind(
    "call-news",
    call_news.render_news,
    afterwards=call_news.render_old_news,
    topic=_name_topic,
    waits=True,
    channels=_list_group,
    why=_explain,
    calendar=call_news.list_events,
)
CALL_CHANGED = PromptKind(
    call_news.CHANGED,
    call_news.render_change,
    afterwards=cards.render_outcome,
    topic=_name_topic,
    waits=True,
    collects=True,
    comes_first=True,
    why=_explain,
    calendar=cards.list_events,
)
"""People in a channel get it too, because an edited message there notifies nobody."""
SERIES_CHANGED = PromptKind(
    call_news.SERIES_CHANGED,
    call_news.render_series_change,
    afterwards=call_news.render_old_news,
    topic=_name_topic,
    waits=True,
    collects=True,
    comes_first=True,
    why=_explain,
    calendar=call_news.list_events,
)
CALL_BEGINS = PromptKind(
    "call-begins",
    cards.render_beginning,
    afterwards=cards.render_begun,
    topic=_name_topic,
    optional=True,
    skips_absent=True,
    channels=_list_group,
    why=_explain,
)
CALL_MISSED = PromptKind(
    "call-missed",
    cards.render_apology,
    is_moment=True,
    topic=_name_topic,
    waits=True,
    why=_explain,
)
CALL_REJOINED = PromptKind(
    "call-rejoined",
    cards.render_apology,
    is_moment=True,
    topic=_name_topic,
    waits=True,
    why=_explain,
)
CALL = OldReminder(
    "call",
    cards.render_reminder,
    afterwards=cards.render_outcome,
    topic=_name_topic,
    deadlines=_list_coming,
    readers=_list_reminded,
    optional=True,
    skips_absent=True,
    channels=_list_group,
    whom="members",
    why=_explain,
    asks_nothing=True,
)
CALL_OVER = OldReminder(
    "call-over",
    cards.render_follow_up,
    afterwards=cards.render_outcome,
    topic=_name_topic,
    deadlines=_list_ending,
    readers=_list_leads,
    skips_absent=True,
    whom="leads",
    why=_explain,
    has_start=True,
    asks_nothing=True,
)
