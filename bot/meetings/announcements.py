"""Who gets the messages around a meeting, from its briefing to its minutes."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import datetime

from bot.domain.community import PromptRule
from bot.domain.keys import join_key
from bot.domain.meetings.attendance import list_people_present
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.people.delegations import Rank
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import EVER, Matter, Prompt
from bot.domain.votes.votes import Vote
from bot.facts import announcements as facts
from bot.facts.meetings import (
    find_own_answer,
    list_attendees,
    list_coming_meetings,
    list_meeting_matters,
    list_unregistered,
    read_meeting,
)
from bot.facts.prompts import (
    NEWS_FOR,
    History,
    Planned,
    PromptKind,
    Recipient,
    is_switched_on,
    list_mail_readers,
    renew_requests,
    replan_prompts,
    tell,
)
from bot.meetings.cards import announcements as cards
from bot.meetings.cards import meetings
from bot.meetings.cards.rescheduling import list_meeting_events
from bot.phrases import Speech
from bot.ports import Transaction
from bot.ports.outgoing import PromptState
from bot.views import Card, Text


def _stamp(at: datetime) -> str:
    """Part of a prompt's key, so that a message whose time has changed is planned again."""
    return f"{at:%Y%m%dT%H%M}"


def _list_readers(tx: Transaction, ids: Iterable[int], unit: str = "") -> Iterator[Recipient]:
    """Those who belong to the community and have an account. The others hear of it when they are invited."""
    wanted = {*ids} - {member.id for member in tx.people.list_without_account()}
    tx.read_people(wanted)
    for member in map(tx.people.member, sorted(wanted)):
        if member.is_in_community:
            yield Recipient(member, unit)


def _list_untold(
    tx: Transaction, kinds: Iterable[PromptKind], matter: Matter, since: datetime, ids: Iterable[int]
) -> Iterator[Recipient]:
    told = {
        posted.prompt.member_id
        for posted in tx.deliveries.list_about([kind.name for kind in kinds], matter.subject_id)
        if (posted.sent_at or EVER) >= since
        or (posted.fate is PromptState.NEW and posted.prompt.kind in (BRIEFING_NOW.name, BRIEFING_AGAIN.name))
    }
    return _list_readers(tx, (member for member in ids if member not in told), _stamp(matter.begins))


def _find_unmoved(tx: Transaction, prompt: Prompt) -> Meeting | None:
    """The meeting of a prompt, unless it has begun, moved or been cancelled."""
    meeting = read_meeting(tx, prompt.subject_id)
    return meeting if meeting.dropped_at is None and tx.now < meeting.starts_at == prompt.deadline else None


def _explain_coming(tx: Transaction, prompt: Prompt, member: Member, speech: Speech) -> Text:
    if member.id in list_attendees(tx, read_meeting(tx, prompt.subject_id), member.organisation_id or 0):
        return speech.text("You get this because you have signed up.")
    return _explain_delegate(tx, prompt, member, speech)


def _explain_delegate(tx: Transaction, _: Prompt, member: Member, speech: Speech) -> Text:
    name = tx.organisations.get(member.organisation_id).name if member.organisation_id else "—"
    return speech.text("You get this because you speak for {organisation}.", organisation=name)


def list_briefed(tx: Transaction, meeting: Meeting) -> set[int]:
    return {*list_attendees(tx, meeting), *facts.list_all_delegates(tx)}


def _list_briefings(tx: Transaction) -> Iterator[Matter]:
    """The latest round of each briefing, and the planned one if it is still to come."""
    for meeting in list_coming_meetings(tx):
        if latest := facts.find_round(tx, meeting):
            yield Matter(meeting.id, latest.at, meeting.starts_at)
        if (planned := facts.find_briefing_time(tx, meeting)) > tx.now:
            yield Matter(meeting.id, planned, meeting.starts_at)


def _list_unbriefed(tx: Transaction, matter: Matter, *_: object) -> Iterator[Recipient]:
    meeting = read_meeting(tx, matter.subject_id)
    latest = facts.find_round(tx, meeting)
    since = latest.since if latest and latest.at == matter.begins else matter.begins - facts.SAME
    return _list_untold(tx, _BRIEFINGS, matter, since, list_briefed(tx, meeting))


def _build_briefing_key(tx: Transaction, matter: Matter) -> str:
    manual = facts.list_manual_briefings(tx, read_meeting(tx, matter.subject_id))
    return join_key("briefing", matter.subject_id, f"{matter.begins:%Y%m%d}", len(manual))


def _has_briefing(
    tx: Transaction, meeting: Meeting, member: Member, since: datetime, *kinds: PromptKind
) -> bool:
    sent = tx.messages.list_sent_to(member.id, 3, [kind.name for kind in kinds])
    return any(prompt.subject_id == meeting.id and at >= since for prompt, at in sent)


def _render_due_briefing(
    tx: Transaction, prompt: Prompt, member: Member, speech: Speech, url: str
) -> Card | None:
    meeting = _find_unmoved(tx, prompt)
    latest = facts.find_round(tx, meeting) if meeting else None
    if meeting is None or latest is None or prompt.unit != _stamp(latest.at):
        return None
    if _has_briefing(tx, meeting, member, latest.since, BRIEFING_NOW, BRIEFING_AGAIN):
        return None
    return cards.render_briefing(tx, meeting, speech, url)


def _render_briefing(tx: Transaction, prompt: Prompt, _: Member, speech: Speech, url: str) -> Card | None:
    meeting = read_meeting(tx, prompt.subject_id)
    return None if meeting.dropped_at else cards.render_briefing(tx, meeting, speech, url)


def _name_briefing(_: Transaction, __: Prompt, speech: Speech) -> str:
    return speech.words("Briefing")


BRIEFING = Planned(
    "briefing",
    linked=_render_due_briefing,
    answered=_render_briefing,
    topic=_name_briefing,
    matters=_list_briefings,
    asked=_list_unbriefed,
    whom="participants",
    why=_explain_coming,
    calendar=list_meeting_events,
    by_mail=cards.adapt_briefing,
    notice=_build_briefing_key,
    begins=True,
    news=True,
)
BRIEFING_NOW = PromptKind(
    "briefing-now",
    linked=_render_briefing,
    topic=_name_briefing,
    why=_explain_coming,
    calendar=list_meeting_events,
    by_mail=cards.adapt_briefing,
)
"""For somebody who has just signed up, and is therefore awake."""
BRIEFING_AGAIN = PromptKind(
    "briefing-again",
    linked=_render_briefing,
    topic=_name_briefing,
    why=_explain_coming,
    calendar=list_meeting_events,
    by_mail=cards.adapt_briefing,
)
"""The copy for the secretary who sends it; see `bot.facts.announcements.AGAIN`."""
_BRIEFINGS = (BRIEFING, BRIEFING_NOW, BRIEFING_AGAIN)


def follow_answer(tx: Transaction, meeting: Meeting, member: Member) -> None:
    """Sends the briefing to somebody who signs up late, and plans what else they get from now on."""
    colleagues = facts.list_delegates(tx, member.organisation_id or 0, *Rank)
    renew_requests(tx, LAST_CALL, meeting.id, {member.id, *colleagues})
    if find_own_answer(tx, meeting, member) is Attendance.NO:
        return
    replan_prompts(tx)
    is_sent = tx.now < meeting.starts_at and is_switched_on(tx, BRIEFING)
    latest = facts.find_round(tx, meeting) if is_sent else None
    if latest and not _has_briefing(tx, meeting, member, latest.since, *_BRIEFINGS):
        key = join_key("briefing-now", meeting.id, _stamp(latest.at))
        tell(tx, key, BRIEFING_NOW, meeting.id, [member.id], deadline=meeting.starts_at)


def _list_undecided(tx: Transaction, matter: Matter, *_: object) -> Iterator[Recipient]:
    silent = list_unregistered(tx, read_meeting(tx, matter.subject_id))
    tx.read_people(silent)
    asked = {member for own in silent for member in facts.list_delegates(tx, own.id, *Rank)}
    return _list_readers(tx, asked - tx.sign_ups.answers(matter.subject_id).keys())


LAST_CALL = Planned(
    "last-call",
    cards.render_last_call,
    answered=meetings.render_registration_answer,
    topic=lambda _, __, speech: speech.words("Last call to sign up"),
    matters=list_meeting_matters,
    asked=_list_undecided,
    whom="delegates",
    why=_explain_delegate,
)


def _list_coming(tx: Transaction, matter: Matter, rule: PromptRule, _: History) -> Iterator[Recipient]:
    """Those who come. If the briefing or the last call has just told them when, they need no reminder."""
    lately = matter.deadline - max(rule.before) - facts.SAME / 2
    late = tx.deliveries.list_recent([BRIEFING_NOW.name, LAST_CALL.name], matter, lately)
    coming = list_attendees(tx, read_meeting(tx, matter.subject_id))
    return _list_readers(tx, coming.keys() - {posted.prompt.member_id for posted in late})


def _render_eve(tx: Transaction, prompt: Prompt, member: Member, speech: Speech, url: str) -> Card | None:
    meeting = _find_unmoved(tx, prompt)
    return cards.render_eve(tx, meeting, member, speech, url) if meeting else None


EVE = Planned(
    "eve",
    linked=_render_eve,
    topic=lambda _, __, speech: speech.words("The meeting begins soon"),
    matters=list_meeting_matters,
    asked=_list_coming,
    whom="participants",
    why=_explain_coming,
    calendar=list_meeting_events,
    news=True,
)


def _list_sessions(tx: Transaction) -> Iterator[Matter]:
    for meeting in tx.meetings.upcoming():
        coming = (session for session in tx.sessions.of_meeting(meeting.id) if session.starts_at > tx.now)
        yield from (Matter(session.id, EVER, session.starts_at) for session in coming)


def _list_online(tx: Transaction, matter: Matter, *_: object) -> Iterator[Recipient]:
    session = tx.sessions.get(matter.subject_id)
    coming = list_attendees(tx, read_meeting(tx, session.meeting_id)) if session else {}
    return _list_readers(tx, (member for member, how in coming.items() if how is Attendance.ONLINE))


def _render_coming_session(tx: Transaction, prompt: Prompt, member: Member, speech: Speech) -> Card | None:
    """None once the session has begun: after an outage the message is left out."""
    session = tx.sessions.get(prompt.subject_id)
    if session is None or session.dropped_at or not tx.now < session.starts_at == prompt.deadline:
        return None
    is_online = find_own_answer(tx, read_meeting(tx, session.meeting_id), member) is Attendance.ONLINE
    return _render_session(tx, prompt, member, speech, "") if is_online else None


def _render_session(tx: Transaction, prompt: Prompt, member: Member, speech: Speech, _: str) -> Card | None:
    session = tx.sessions.get(prompt.subject_id)
    return cards.render_session(tx, session, member, speech) if session else None


def _build_session_key(matter: Matter) -> str:
    return join_key("session", matter.subject_id, _stamp(matter.deadline))


def is_too_late(tx: Transaction, key: str) -> bool:
    """Whether a notice calls to a session that has begun, moved or been cancelled."""
    return key.startswith("session:") and key not in map(_build_session_key, _list_sessions(tx))


def end_sessions(tx: Transaction, meeting_id: int) -> None:
    """Takes the buttons off the messages that called to a meeting, and plans its outcome."""
    replan_prompts(tx)
    renew_requests(tx, LAST_CALL, meeting_id)
    for session in tx.sessions.of_meeting(meeting_id):
        renew_requests(tx, SESSION, session.id)
        tx.slots.touch(_build_session_key(Matter(session.id, EVER, session.starts_at)), urgency=2)


SESSION = Planned(
    "session",
    _render_coming_session,
    answered=_render_session,
    topic=lambda _, __, speech: speech.words("The link, shortly before each session"),
    matters=_list_sessions,
    asked=_list_online,
    whom="participants",
    why=lambda _, __, ___, speech: speech.text("You get this because you join online."),
    notice=lambda _, matter: _build_session_key(matter),
    news=True,
    punctual=True,
    waits=False,
)


def _list_outcomes(tx: Transaction) -> Iterator[Matter]:
    last = tx.meetings.last()
    for meeting in dict.fromkeys([*([last] if last else []), *tx.meetings.upcoming()]):
        at = facts.find_outcome_time(tx, meeting)
        if tx.now < at + NEWS_FOR:
            yield Matter(meeting.id, at, at + NEWS_FOR)


def _list_everybody(tx: Transaction, matter: Matter, *_: object) -> Iterator[Recipient]:
    meeting = read_meeting(tx, matter.subject_id)
    has_outcome = facts.list_motions(tx, meeting) or facts.list_decisions(tx, meeting)
    organisations = tx.organisations.all() if has_outcome else ()
    tx.read_people(organisations)
    people = (member.id for own in organisations for member in tx.people.list_confirmed(own.id))
    return _list_untold(tx, (OUTCOME,), matter, matter.begins - facts.SAME, people)


def _render_due_outcome(tx: Transaction, prompt: Prompt, member: Member, speech: Speech) -> Card | None:
    at = facts.find_outcome_time(tx, read_meeting(tx, prompt.subject_id))
    is_due = at <= tx.now and prompt.unit == _stamp(at)
    return _render_outcome(tx, prompt, member, speech, "") if is_due else None


def _render_outcome(tx: Transaction, prompt: Prompt, member: Member, speech: Speech, _: str) -> Card | None:
    return cards.render_outcome(tx, read_meeting(tx, prompt.subject_id), member, speech)


def renew_outcome(tx: Transaction, vote: Vote) -> None:
    """Corrects the messages that have named a result which is now final or cancelled."""
    if vote.meeting_id:
        renew_requests(tx, OUTCOME, vote.meeting_id)


OUTCOME = Planned(
    "outcome",
    _render_due_outcome,
    answered=_render_outcome,
    topic=lambda _, __, speech: speech.words("What was decided"),
    matters=_list_outcomes,
    asked=_list_everybody,
    whom="everybody",
    why=lambda _, __, ___, speech: speech.text("Everybody gets this after a meeting."),
    begins=True,
    news=True,
    optional=True,
)


def _list_published(tx: Transaction) -> Iterator[Matter]:
    for minutes in tx.minutes.list_latest(3):
        if minutes.published_at and tx.now < minutes.published_at + NEWS_FOR:
            yield Matter(minutes.meeting_id, minutes.published_at, minutes.published_at + NEWS_FOR)


def _list_minutes_readers(tx: Transaction, matter: Matter, *_: object) -> Iterator[Recipient]:
    """Delegates and those who came. People who have only mail do not see it in a channel, and get it too."""
    briefed = list_briefed(tx, read_meeting(tx, matter.subject_id))
    present = list_people_present(tx.attendance.of_meeting(matter.subject_id))
    return _list_readers(tx, {*briefed, *present, *list_mail_readers(tx, tx.groups.plenary.id)})


MINUTES = Planned(
    "minutes",
    cards.render_published,
    topic=lambda _, __, speech: speech.words("Minutes"),
    matters=_list_published,
    asked=_list_minutes_readers,
    whom="participants",
    why=lambda _, __, ___, speech: speech.text("You get this because the minutes concern your organisation."),
    begins=True,
    news=True,
    optional=True,
)

KINDS: tuple[PromptKind, ...] = (
    BRIEFING, BRIEFING_NOW, BRIEFING_AGAIN, LAST_CALL, EVE, SESSION, OUTCOME, MINUTES,
)  # fmt: skip
