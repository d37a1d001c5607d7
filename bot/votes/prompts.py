"""The reminders and private messages about votes, and who gets them."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from datetime import datetime

from bot.domain.keys import Key, join_key
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.profiles import Body, Kind
from bot.domain.prompts.prompts import ASKED, BEGINNING_OF_TIME, Deadline, Prompt
from bot.domain.votes.history import WITHOUT_RESULT, is_final, list_open_challenges
from bot.domain.votes.votes import Vote, VoteState
from bot.facts import votes as facts
from bot.facts.hall import is_show_of_hands
from bot.facts.meetings import list_attendees, read_meeting
from bot.facts.minutes import find_minutes_of
from bot.facts.prompts import NEWS_FOR
from bot.notifications.audience import Recipient, list_people_in
from bot.notifications.legacy import OldReminder, PromptKind, Raw, tell
from bot.notifications.notification import Notification
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Text
from bot.votes.cards import consensus, mails, minutes_news, notices, reminders
from bot.votes.cards import officers as officer_cards
from bot.votes.officers import list_judges

MOST = 1000
"""Maximum number of open votes to check, those that close first."""


def _name_topic(_tx: Transaction, prompt: Prompt, l10n: Localizer) -> str:
    return l10n.words("Vote {number}", number=prompt.subject_id)


def _list_open_votes(tx: Transaction) -> Iterator[tuple[Vote, Deadline]]:
    for vote in tx.votes.list_in_state(states=(VoteState.OPEN,), limit=MOST):
        if vote.opened_at and vote.closes_at > tx.now:
            yield vote, Deadline(vote.id, vote.opened_at, vote.closes_at)


def _find_last_extension(tx: Transaction, vote: Vote) -> datetime:
    """The last time the close was postponed. The voters were told then, so earlier prompts are obsolete."""
    return max((step.at for step in facts.list_extensions(tx, vote)), default=BEGINNING_OF_TIME)


def _list_voters(tx: Transaction, deadline: Deadline, *_: object) -> Iterator[Recipient]:
    if vote := facts.find_open_vote(tx, deadline.subject_id):
        extended = _find_last_extension(tx, vote)
        silent = facts.list_silent_units(tx, vote)
        tx.read_people(silent)
        for unit in silent:
            for member, since in facts.list_voters(tx, vote, unit.id):
                yield Recipient(member, Raw(unit.id), max(since, extended))


def _list_in_session(tx: Transaction, vote_id: int) -> Collection[int]:
    """The people who take part in a session of the vote's meeting now."""
    vote = tx.votes.get(vote_id)
    if vote is None or vote.meeting_id is None:
        return ()
    is_sitting = any(session.admits(tx.now) for session in tx.sessions.of_meeting(vote.meeting_id))
    return list_attendees(tx, read_meeting(tx, vote.meeting_id)) if is_sitting else ()


OPENING = PromptKind(
    "opening",
    reminders.render_reminder,
    afterwards=reminders.render_answer,
    topic=_name_topic,
    waits=True,
    awake=_list_in_session,
    by_mail=mails.adapt_request,
    why=mails.explain_request,
    asks_voter=True,
)


def _list_ballot_deadlines(tx: Transaction) -> Iterator[Deadline]:
    """The closing times of the open votes. A consensus call needs no ballots."""
    return (deadline for vote, deadline in _list_open_votes(tx) if vote.rule.kind is not Kind.CONSENSUS)


def _can_always_nudge(_tx: Transaction, _deadline: Deadline) -> bool:
    return True


VOTE = OldReminder(
    "vote",
    reminders.render_reminder,
    afterwards=reminders.render_answer,
    topic=_name_topic,
    deadlines=_list_ballot_deadlines,
    readers=_list_voters,
    whom="voters",
    why=mails.explain_reminder,
    has_start=True,
    opening=OPENING,
    awake=_list_in_session,
    by_mail=mails.adapt_request,
    can_nudge=_can_always_nudge,
    asks_voter=True,
    is_to_do=False,  # the list finds open votes without their messages
)


def _list_opener(tx: Transaction, deadline: Deadline, *_: object) -> Iterator[Recipient]:
    if vote := facts.find_open_vote(tx, deadline.subject_id):
        yield Recipient(tx.people.member(facts.find_opener(tx, vote)), since=_find_last_extension(tx, vote))


def _list_votes_lacking_ballots(tx: Transaction) -> Iterator[Deadline]:
    """A show of hands is left out, because its opener is in the room and sees the count."""
    votes = ((vote, deadline) for vote, deadline in _list_open_votes(tx) if not is_show_of_hands(tx, vote))
    return (deadline for vote, deadline in votes if facts.count_missing_ballots(tx, vote))


def _explain_forecast(_tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer) -> Text:
    return l10n.text("You opened vote {number}, which had too few votes.", number=prompt.subject_id)


FORECAST = OldReminder(
    "forecast",
    officer_cards.render_forecast,
    afterwards=notices.render_vote_over,
    topic=_name_topic,
    deadlines=_list_votes_lacking_ballots,
    readers=_list_opener,
    skips_absent=True,
    whom="opener",
    why=_explain_forecast,
    has_start=True,
)

EXTENDED = PromptKind(
    "extended", notices.render_extension, afterwards=notices.render_vote_over, topic=_name_topic, waits=True
)
MISSED = PromptKind("missed-close", notices.render_missed_close, topic=_name_topic, waits=True)
RESULT = PromptKind(
    "result",
    mails.render_result,
    topic=_name_topic,
    why=mails.explain_result,
    waits=True,
    avoids_full_week=True,
    optional=True,
    channels=lambda tx, vote_id: (facts.read_vote(tx, vote_id).group_id,),
    skips_browser=True,
)
OWN_RESULT = PromptKind(
    "own-result",
    mails.render_result,
    topic=_name_topic,
    why=gettext_noop("You get this because you opened the vote."),
    waits=True,
)
RESERVE = PromptKind("reserve", notices.render_reserve, afterwards=reminders.render_answer, topic=_name_topic)
RECORDED = PromptKind(
    "recorded", notices.render_recorded, afterwards=notices.render_vote_over, topic=_name_topic
)

SUGGESTED = PromptKind(
    "suggested",
    officer_cards.render_suggestion,
    afterwards=notices.render_vote_over,
    topic=_name_topic,
    waits_for_return=True,
    is_to_do=True,
)
CALLED = PromptKind(
    "called",
    consensus.render_call,
    afterwards=notices.render_vote_over,
    topic=_name_topic,
    waits=True,
    awake=_list_in_session,
    asks_voter=True,
)
OBJECTED = PromptKind(
    "objected", consensus.render_objection, afterwards=notices.render_vote_over, topic=_name_topic, waits=True
)
RETRACTED = PromptKind(
    "retracted",
    consensus.render_retraction,
    afterwards=notices.render_vote_over,
    is_moment=True,
    topic=_name_topic,
    waits=True,
)

UNCLEAR = PromptKind("unclear", notices.render_doubt, afterwards=notices.render_vote_over, topic=_name_topic)
MINUTES_COMMENT = PromptKind(
    "note-comment",
    minutes_news.render_comment,
    topic=gettext_noop("A comment on the minutes"),
    right=Action.DECIDE,
)
HIDDEN = PromptKind("hidden", notices.render_hidden, afterwards=notices.render_vote_over, topic=_name_topic)

TIE = PromptKind(
    "tie", officer_cards.render_tie, afterwards=notices.render_vote_over, topic=_name_topic, is_to_do=True
)
LOT = PromptKind(
    "lot", officer_cards.render_lot, afterwards=notices.render_vote_over, topic=_name_topic, is_to_do=True
)
NO_RESULT = PromptKind(
    "no-result", officer_cards.render_no_result, afterwards=notices.render_vote_over, topic=_name_topic
)
KEY_LOST = PromptKind("key-lost", officer_cards.render_key_lost, topic=_name_topic, right=Action.ADMINISTER)
CERTIFY = PromptKind(
    "certify",
    officer_cards.render_certify,
    afterwards=notices.render_vote_over,
    topic=_name_topic,
    is_to_do=True,
    is_on_desk=True,
    right=Action.DECIDE,
)
NOT_OPENED = PromptKind(
    "not-opened",
    officer_cards.render_not_opened,
    afterwards=notices.render_vote_over,
    topic=_name_topic,
    is_to_do=True,
)
CHALLENGED = PromptKind(
    "challenged", officer_cards.render_challenge, afterwards=notices.render_vote_over, topic=_name_topic
)
RULED = PromptKind("ruled", notices.render_ruling, topic=_name_topic)
VOIDED = PromptKind("voided", notices.render_voided, topic=_name_topic)
SUSPENDED = PromptKind(
    "suspended", officer_cards.render_suspended, afterwards=notices.render_vote_over, is_to_do=True
)
RESUMED = PromptKind("resumed", notices.render_resumed, afterwards=notices.render_vote_over)


def ask_for_objections(tx: Transaction, vote: Vote) -> None:
    """Tells everybody on the roll of a consensus call once. Silence means consent, so no rule can stop it.

    The person who has sent the minutes round needs no message about it.
    """
    if vote.rule.kind is Kind.CONSENSUS:
        key = join_key(CALLED.name, vote.id)
        ends_at = facts.find_call(tx, vote).ends_at
        senders = {vote.mover_id} if tx.minutes.find_by_call(vote.id) else set()
        tell(tx, key, CALLED, vote.id, facts.list_asked(tx, vote) - senders, deadline=ends_at)


def send_result(tx: Transaction, vote: Vote) -> None:
    """Sends a result to the vote's opener, and to the people who would not see it otherwise.

    Votes held at a meeting are in its outcome, so they are only sent when an endorsement becomes final.
    A recount changes what people have read, so everybody who has voted gets it.
    """
    is_endorsement = vote.rule.endorses and vote.state is not VoteState.VOID and is_final(vote)
    if vote.opened_at is None or tx.minutes.find_by_call(vote.id):
        return
    key = Key.RESULT.of(vote.id, str(vote.result), *(["final"] if is_endorsement else []))
    if recounts := facts.find_withdrawals(tx, vote).after:
        key = join_key(key, "recount", len(recounts))
    opener = facts.find_opener(tx, vote)
    if _is_news_to(tx, facts.read_vote(tx, vote.id), opener):
        tell(tx, key, OWN_RESULT, vote.id, [opener], deadline=tx.now + NEWS_FOR)
    readers = _list_result_readers(tx, vote) if is_endorsement or not _is_in_outcome(tx, vote) else set()
    if recounts:
        readers |= {ballot.member_id for ballot in tx.ballots.current_ballots(vote.id)}
    tell(tx, key, RESULT, vote.id, readers - {opener}, deadline=tx.now + NEWS_FOR)


def _list_result_readers(tx: Transaction, vote: Vote) -> set[int]:
    """In a chat, a request to vote turns into the result, and a group's results are in the week's news.

    Somebody who has voted before their request was sent has no such message.
    """
    people = list_people_in(tx, vote.group_id)
    by_mail = {*tx.mailboxes.list_readers()}
    readers = people & by_mail
    if vote.rule.body != Body.PLENARY:
        readers |= {reader for reader in by_mail if tx.voters.find_unit_of(vote, reader)}
    concerned = {ballot.member_id for ballot in tx.ballots.current_ballots(vote.id)}
    if vote.group_id == tx.groups.plenary.id:
        concerned |= people
    readers |= concerned - {*tx.messages.list_readers((*VOTE.list_names(), facts.GROUP_NOTICE), vote.id)}
    return readers - {
        planned.prompt.member_id for planned in tx.deliveries.list_about(VOIDED.list_names(), vote.id)
    }


def _is_news_to(tx: Transaction, vote: Vote, opener_id: int) -> bool:
    """Whether the opener learns how a vote ended neither by their own step nor from another message."""
    actor_id = tx.vote_history.steps(vote.id)[-1].member_id
    if vote.state is VoteState.VOID:
        return actor_id is None  # otherwise `VOIDED` tells them
    if vote.result in WITHOUT_RESULT:
        return tx.elections.of_vote(vote.id) is not None  # otherwise `NO_RESULT` tells them
    return actor_id != opener_id


def _is_in_outcome(tx: Transaction, vote: Vote) -> bool:
    meeting = tx.meetings.get(vote.meeting_id) if vote.meeting_id and vote.rule.body == Body.PLENARY else None
    is_sent = any(rule.about == "outcome" for rule in tx.community.prompts)
    return (
        is_sent
        and meeting is not None
        and meeting.starts_at <= vote.ended_at
        and vote.state is not VoteState.VOID
        and find_minutes_of(tx, vote) is None
    )


def ask_officers(
    tx: Transaction, vote: Vote, kind: type[Notification], members: Iterable[Member], *occasion: str | int
) -> None:
    """Asks members to act, with buttons. Each member gets the request once per occasion."""
    tell(tx, join_key(kind.name, vote.id, *occasion), kind, vote.id, (m.id for m in members), ASKED)


def ask_judges(tx: Transaction, vote: Vote) -> None:
    """Asks those who now decide on the open challenges of a result, unless they were asked before."""
    for step in list_open_challenges(tx.vote_history.steps(vote.id)):
        ask_officers(tx, vote, CHALLENGED, list_judges(tx, vote), step.unit)


def inform_members(
    tx: Transaction, vote: Vote, kind: type[Notification], members: Iterable[Member], *occasion: str | int
) -> None:
    """Informs members about what others are asked to do. Nobody gets the message twice."""
    tell(tx, join_key(kind.name, vote.id, *occasion), kind, vote.id, (m.id for m in members))
