"""Closes nominations, drafts the vote, and redrafts it after a withdrawal. Lists the timers."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace

from bot.commands.due_timers import TimerHandlers
from bot.domain.community import Names
from bot.domain.counting.choices import build_option_key
from bot.domain.elections.candidates import ACTIVE_CONSENTS, Candidate, Consent, list_qualified_candidates
from bot.domain.elections.elections import ACTIVE_ELECTION_STATES, Election, ElectionState
from bot.domain.elections.seats import SeatingMethod, choose_seating_method, fill_seats
from bot.domain.keys import Key, join_key
from bot.domain.meetings.agenda import Item
from bot.domain.profiles import Kind, Profile
from bot.domain.refusal import Refusal
from bot.domain.spelling import fold_text
from bot.domain.votes.drafts import MAX_OPTION_LENGTH
from bot.domain.votes.history import StepKind
from bot.domain.votes.rule import Option, Rule, draft_rule
from bot.domain.votes.votes import UNOPENED_STATES, Vote, VoteState
from bot.elections.cards.notices import CandidateNotSeconded, ElectionDrafted, NomineeAnswered
from bot.elections.cards.seats import name_seats
from bot.elections.recounts import follow_withdrawal
from bot.elections.results import seat_winners
from bot.elections.seating import (
    check_terms,
    give_seats,
    has_finished_voting,
    remind_of_term,
    settle_election,
)
from bot.elections.timing import close_with_meeting, find_close, list_elections_at_items, plan_close
from bot.facts import elections as facts
from bot.facts.agenda import add_automatic_items
from bot.facts.prompts import list_secretary_ids
from bot.phrases import Localizer, Localizers
from bot.ports import Transaction
from bot.ports.timers import TimerKind
from bot.ports.votes import Seals
from bot.views import Spans, plain
from bot.votes.opening import open_vote, schedule_vote
from bot.votes.options import build_yes_no_options


def close_nominations(tx: Transaction, election_id: int, localizers: Localizers, seals: Seals) -> None:
    """Closes nominations if their time is over, and otherwise waits for it."""
    election = tx.elections.lock(election_id)
    if election is None or election.state is not ElectionState.NOMINATING:
        return
    if tx.now < find_close(tx, election):
        plan_close(tx, election)
        return
    opens = tx.community.runs_itself if election.item_id else election.office is not None
    end_nominations(tx, election, localizers, seals, opens=opens)


def hold_at_item(tx: Transaction, item: Item, localizers: Localizers, seals: Seals) -> None:
    """Ends the nominations of the election whose item the room has just reached."""
    for election in list_elections_at_items(tx, item.meeting_id):
        if election.item_id == item.id:
            tx.elections.set_deadline(election.id, tx.now)
            close_nominations(tx, election.id, localizers, seals)


def end_nominations(
    tx: Transaction, election: Election, localizers: Localizers, seals: Seals, *, opens: bool
) -> None:
    """Drafts the vote, perhaps `opens` it, and tells candidates with too few seconders."""
    tx.elections.set_deadline(election.id, min(election.closes_at, tx.now))
    tx.elections.set_state(election.id, ElectionState.VOTING)
    key = Key.ELECTION.of(election.id)
    standing_ids = continue_election(tx, election, localizers, scheduled=False)
    for candidate in tx.elections.list_candidates(election.id):
        if candidate.consent is Consent.ACCEPTED and candidate.id not in standing_ids:
            CandidateNotSeconded(candidate.id).send(
                tx, [candidate.member_id], key=join_key(key, "not-standing")
            )
    if not opens:
        return
    for vote in facts.list_current_votes(tx, election):
        with suppress(Refusal):  # it stays a draft, and the secretariat gets the message about that
            open_vote(tx, close_with_meeting(tx, election, vote), seals, None)


def continue_election(
    tx: Transaction, election: Election, localizers: Localizers, *, scheduled: bool
) -> frozenset[int]:
    """Declares the candidates elected or drafts their vote, and returns the ids of those who stand."""
    standing = _assign_keys(tx, election)
    candidates = tx.elections.list_candidates(election.id)
    cap = facts.build_cap(tx, election, candidates)
    seated = fill_seats([(c.key,) for c in standing], len(election.seats), cap).elected
    match choose_seating_method(len(standing), len(seated), election.rules):
        case SeatingMethod.VACANT:
            settle_election(tx, election)
        case SeatingMethod.DECLARED:
            give_seats(tx, election, standing)
            settle_election(tx, election)
        case SeatingMethod.CONFIRMED:
            for candidate in standing:
                _draft_vote(
                    tx,
                    election,
                    _build_confirmation(tx, election, candidate, localizers),
                    scheduled,
                    candidate.id,
                )
        case SeatingMethod.VOTE:
            _draft_vote(tx, election, _build_contest(tx, election, standing, len(seated)), scheduled)
    return frozenset(c.id for c in standing)


def _assign_keys(tx: Transaction, election: Election) -> list[Candidate]:
    """The candidates who stand, sorted by name, each with an option key."""
    candidates = tx.elections.list_candidates(election.id)
    standing = list_qualified_candidates(
        candidates, election.rules.seconders, facts.map_top_organisations(tx)
    )
    names = {c.id: fold_text(tx.people.member(c.member_id).name) for c in standing}
    keyed = [
        replace(c, key=build_option_key(at))
        for at, c in enumerate(sorted(standing, key=lambda c: (names[c.id], c.id)))
    ]
    keys = {candidate.id: candidate.key for candidate in keyed}
    for candidate in candidates:
        tx.elections.change_candidate(candidate.id, key=keys.get(candidate.id, ""))
    return keyed


def _build_contest(tx: Transaction, election: Election, standing: Sequence[Candidate], seats: int) -> Rule:
    """The rule for a vote between candidates. Forms list them in a different order for each voter."""
    language = tx.community.languages[0]
    options = tuple(Option(c.key, ((language, _name_option(tx, c)),)) for c in standing)
    rule = draft_rule(_read_profile(tx, election), election.question, options, seats)
    return replace(rule, cap=election.rules.cap)


def _name_option(tx: Transaction, candidate: Candidate) -> str:
    label = facts.name_candidate(tx, candidate)
    return label if len(label) <= MAX_OPTION_LENGTH else f"{label[: MAX_OPTION_LENGTH - 1]}…"


def _build_confirmation(
    tx: Transaction, election: Election, candidate: Candidate, localizers: Localizers
) -> Rule:

    def ask(l10n: Localizer) -> Spans:
        return l10n.say(
            "{candidate} is unopposed. Should they be elected to a seat on {body} ({seats})?",
            candidate=facts.name_candidate(tx, candidate),
            body=tx.groups.get(election.group_id),
            seats=name_seats(tx, election.seats, l10n),
        )

    question = say_in_each(tx.community.languages, localizers, ask)
    options = build_yes_no_options(tx.community.languages, localizers)
    return replace(draft_rule(_read_profile(tx, election), question, options, 1), kind=Kind.MOTION)


def say_in_each(languages: Sequence[str], localizers: Localizers, say: Callable[[Localizer], Spans]) -> Names:
    spoken = {l10n.language: l10n for l10n in map(localizers, languages)}
    return tuple((language, plain(say(l10n))) for language, l10n in spoken.items())


def _read_profile(tx: Transaction, election: Election) -> Profile:
    profile = tx.community.find_profile(election.profile)
    if profile is None:
        raise Refusal(
            "The “{profile}” voting rules are no longer in the community’s configuration file.",
            profile=election.profile,
            remedy="Cancel the election and call a new one with different rules.",
        )
    return profile


def _draft_vote(
    tx: Transaction, election: Election, rule: Rule, scheduled: bool, candidate_id: int | None = None
) -> None:
    profile = _read_profile(tx, election)
    meeting = facts.find_opening_meeting(tx, election)
    opens_at = meeting.starts_at if meeting and meeting.starts_at > tx.now else None
    vote = tx.votes.add_draft(
        facts.find_voting_group(tx, election).id,
        election.caller_id,
        rule,
        (opens_at or tx.now) + profile.window,
        opens_at,
        election.meeting_id,
        chose_close=False,
    )
    tx.vote_history.add_step(vote.id, StepKind.DRAFTED)
    tx.elections.add_vote(election.id, vote.id, candidate_id)
    if election.item_id:
        tx.votes.set_agenda_item(vote.id, election.item_id)
    if election.meeting_id is not None:
        add_automatic_items(tx, election.meeting_id)
    tx.log.append("motion-drafted", Key.VOTE.of(vote.id), {"election": election.id, "profile": profile.slug})
    if scheduled and opens_at:
        schedule_vote(tx, vote, None)
    else:
        chairs = [member.id for member in tx.people.list_with_role("chair")]
        key = Key.ELECTION.of(election.id, "drafted", vote.id)
        ElectionDrafted(election.id).send(tx, [*list_secretary_ids(tx), *chairs], key=key)


def void_draft(tx: Transaction, vote: Vote, actor_id: int, reason: str = "") -> None:
    """Cancels a vote of an election that has not opened yet; does nothing otherwise."""
    if vote.state not in UNOPENED_STATES:
        return
    tx.votes.set_state(vote.id, VoteState.VOID)
    tx.files.delete_attached(Key.VOTE.of(vote.id))
    tx.timers.cancel(Key.VOTE.of(vote.id, "open"))
    tx.vote_history.add_step(vote.id, StepKind.VOIDED, actor_id, reason=reason)
    details = {"reason": tx.log.store_quote(reason, actor_id)}
    tx.log.append("vote-voided", Key.VOTE.of(vote.id), details, actor_id)


def withdraw_candidate(
    tx: Transaction, election: Election, candidate: Candidate, localizers: Localizers
) -> bool:
    """Withdraws a candidate. Returns whether they leave the ballot, which is fixed once the vote opens."""
    early = facts.can_candidates_still_change(tx, election)
    key = {"key": ""} if early else {}
    tx.elections.change_candidate(candidate.id, consent=Consent.WITHDRAWN.value, seat="", **key)
    if election.state is ElectionState.VOTING:
        _redraft_without(tx, election, candidate, localizers)
        for vote in facts.list_current_votes(tx, election):
            follow_withdrawal(tx, election, vote.id)
    elif facts.awaits_terms(tx, election):
        check_terms(tx, election)
    report_answer(tx, election, candidate, Consent.WITHDRAWN)
    return early


def report_answer(tx: Transaction, election: Election, candidate: Candidate, consent: Consent) -> None:
    """Logs a candidate's answer. Tells the nominator and, once nominations have closed, the secretariat."""
    tx.log.append(
        consent.value, Key.ELECTION.of(election.id), {"candidate": candidate.id}, candidate.member_id
    )
    readers = set() if candidate.seat else {candidate.nominator_id} - {candidate.member_id}
    if election.state is not ElectionState.NOMINATING:
        readers |= set(list_secretary_ids(tx))
    key = join_key("answer", candidate.id, consent.value, tx.now)
    NomineeAnswered(candidate.id, candidate.seat).send(tx, readers, key=key)


def leave_elections(tx: Transaction, member_id: int, localizers: Localizers) -> None:
    for candidate in tx.elections.list_candidacies(member_id):
        election = tx.elections.lock(candidate.election_id)
        if election is None or candidate.consent not in ACTIVE_CONSENTS:
            continue
        if election.state in ACTIVE_ELECTION_STATES or (candidate.seat and facts.awaits_terms(tx, election)):
            withdraw_candidate(tx, election, candidate, localizers)


def _redraft_without(
    tx: Transaction, election: Election, candidate: Candidate, localizers: Localizers
) -> None:
    if facts.list_counted_votes(tx, election):
        return  # a run-off keeps its options, also as a draft
    votes = facts.list_current_votes(tx, election)
    own = [
        v
        for v in votes
        if (confirmed := tx.elections.find_candidate_to_confirm(v.id)) and confirmed.id == candidate.id
    ]
    drafts = [v for v in own or votes if v.state in UNOPENED_STATES]
    for vote in drafts:
        void_draft(tx, vote, candidate.member_id)
    if own:
        if has_finished_voting(tx, election):
            settle_election(tx, election)
    elif drafts:
        scheduled = any(vote.state is VoteState.SCHEDULED for vote in drafts)
        continue_election(tx, election, localizers, scheduled=scheduled)


ELECTION_TIMERS: TimerHandlers = {
    TimerKind.NOMINATIONS_CLOSE: lambda due: close_nominations(
        due.tx, due.subject_id, due.localizers, due.seals
    ),
    TimerKind.TERMS_BEGIN: lambda due: seat_winners(due.tx, due.subject_id, due.seals),
    TimerKind.TERM_ENDING: lambda due: remind_of_term(due.tx, due.subject_id),
}
