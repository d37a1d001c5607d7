"""Moves an election from nominations to voting, handles withdrawals, and lists the election timers.

A candidate stands, or is qualified, if they have accepted their nomination (their `consent`) and have enough
seconders. When nominations close, each candidate who stands gets an option key for the ballot. If they cannot
all get a seat, one vote ranks them. Otherwise they are declared elected, or each needs a yes/no vote of
confirmation. An election is settled once its winners are known.

The cap is the most seats that one organisation may hold. An office, such as Treasurer, exists only in a club.
The current votes are the election's latest ones, and its counted votes are those that have ranked the
candidates.

`seals` are the keys that encrypt secret ballots, which opening a vote needs.
"""

from collections.abc import Callable, Sequence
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
from bot.elections.recounts import update_count_after_withdrawal
from bot.elections.results import seat_winners
from bot.elections.seating import (
    assign_seats,
    has_finished_voting,
    remind_of_ending_term,
    settle_election,
    trigger_terms_timer,
)
from bot.elections.timing import (
    find_nomination_deadline,
    list_elections_on_agenda,
    schedule_nomination_deadline,
    with_meeting_deadline,
)
from bot.facts import elections as facts
from bot.facts.automatic_items import add_automatic_items, put_on_agenda
from bot.facts.prompts import list_secretary_ids
from bot.facts.routine import replan_routine_steps
from bot.facts.votes import read_vote
from bot.phrases import Localizer, Localizers
from bot.ports import Transaction
from bot.ports.timers import TimerKind
from bot.ports.votes import Seals
from bot.views import Spans, plain
from bot.votes.automatic_opening import wait_for_room
from bot.votes.opening import open_vote, schedule_vote
from bot.votes.options import build_yes_no_options
from bot.votes.room import RoomNotReady


def close_nominations_if_due(tx: Transaction, election_id: int, localizers: Localizers, seals: Seals) -> None:
    """Closes nominations if their deadline has passed. Otherwise it sets the timer again."""
    election = tx.elections.lock(election_id)
    if election is None or election.state is not ElectionState.NOMINATING:
        return
    if tx.now < find_nomination_deadline(tx, election):
        schedule_nomination_deadline(tx, election)
        return
    # If the election has an agenda item, its vote opens at once only if Plenary runs meetings automatically
    # (`runs_itself`). Without an item, it opens at once only if the election is for a club's office.
    is_for_office = election.office is not None
    should_open = tx.community.runs_itself if election.item_id else is_for_office
    end_nominations(tx, election, localizers, seals, should_open=should_open)


def close_nominations_at_item(tx: Transaction, item: Item, localizers: Localizers, seals: Seals) -> None:
    """Closes the nominations of the election whose agenda item the meeting has just reached.

    It does nothing if there is no such election.
    """
    for election in list_elections_on_agenda(tx, item.meeting_id):
        if election.item_id == item.id:
            tx.elections.set_deadline(election.id, tx.now)
            close_nominations_if_due(tx, election.id, localizers, seals)


def end_nominations(
    tx: Transaction, election: Election, localizers: Localizers, seals: Seals, *, should_open: bool
) -> None:
    """Closes nominations now, drafts any votes, and notifies the candidates who have too few seconders.

    With `should_open`, it also tries to open the votes.
    """
    tx.elections.set_deadline(election.id, min(election.closes_at, tx.now))
    tx.elections.set_state(election.id, ElectionState.VOTING)
    key = Key.ELECTION.of(election.id)
    qualified_ids = draft_votes_or_settle(tx, election, localizers, should_schedule=False)
    for candidate in tx.elections.list_candidates(election.id):
        if candidate.consent is Consent.ACCEPTED and candidate.id not in qualified_ids:
            CandidateNotSeconded(candidate.id).send(
                tx, [candidate.member_id], key=join_key(key, "not-standing")
            )
    if not should_open:
        return
    for vote in facts.list_current_votes(tx, election):
        try:
            open_vote(tx, with_meeting_deadline(tx, election, vote), seals, actor_id=None)
        except RoomNotReady as obstacle:
            wait_for_room(tx, vote, obstacle)
        except Refusal:
            continue  # it stays a draft, and `_draft_vote` has already asked the secretariat to open it


def draft_votes_or_settle(
    tx: Transaction, election: Election, localizers: Localizers, *, should_schedule: bool
) -> frozenset[int]:
    """Drafts the election's votes, or settles it if no vote is needed.

    Returns the ids of the candidates who stand. With `should_schedule`, a vote that begins with a later
    meeting is scheduled to open then.
    """
    qualified = _assign_option_keys(tx, election)
    candidates = tx.elections.list_candidates(election.id)
    cap = facts.build_cap(tx, election, candidates)
    # The candidates who could all get a seat together, given the number of seats and the cap. `fill_seats`
    # needs a ranking, so each candidate gets a place of their own.
    seatable = fill_seats([(c.key,) for c in qualified], len(election.seats), cap).elected
    match choose_seating_method(len(qualified), len(seatable), election.rules):
        case SeatingMethod.VACANT:
            settle_election(tx, election)
        case SeatingMethod.DECLARED:
            assign_seats(tx, election, qualified)
            settle_election(tx, election)
        case SeatingMethod.CONFIRMED:
            for candidate in qualified:
                rule = _build_confirmation_rule(tx, election, candidate, localizers)
                _draft_vote(tx, election, rule, should_schedule, candidate.id)
        case SeatingMethod.VOTE:
            rule = _build_contest_rule(tx, election, qualified, len(seatable))
            _draft_vote(tx, election, rule, should_schedule)
    return frozenset(c.id for c in qualified)


def _assign_option_keys(tx: Transaction, election: Election) -> list[Candidate]:
    """Stores an option key for each candidate who stands, and clears the keys of the others.

    Returns those who stand, sorted by name.
    """
    candidates = tx.elections.list_candidates(election.id)
    qualified = list_qualified_candidates(
        candidates, election.rules.seconders, facts.map_top_organisations(tx)
    )
    names = {c.id: fold_text(tx.people.member(c.member_id).name) for c in qualified}
    sorted_by_name = sorted(qualified, key=lambda c: (names[c.id], c.id))
    keyed_candidates = [replace(c, key=build_option_key(index)) for index, c in enumerate(sorted_by_name)]
    keys = {candidate.id: candidate.key for candidate in keyed_candidates}
    for candidate in candidates:
        tx.elections.change_candidate(candidate.id, key=keys.get(candidate.id, ""))
    return keyed_candidates


def _build_contest_rule(
    tx: Transaction, election: Election, qualified: Sequence[Candidate], seat_count: int
) -> Rule:
    """Returns the rule for a vote between candidates.

    Its options are sorted by name, but forms list them in a different order for each voter.
    """
    language = tx.community.languages[0]
    options = tuple(Option(c.key, ((language, _name_option(tx, c)),)) for c in qualified)
    rule = draft_rule(_read_profile(tx, election), election.question, options, seat_count)
    return replace(rule, cap=election.rules.cap)


def _name_option(tx: Transaction, candidate: Candidate) -> str:
    label = facts.name_candidate(tx, candidate)
    return label if len(label) <= MAX_OPTION_LENGTH else f"{label[: MAX_OPTION_LENGTH - 1]}…"


def _build_confirmation_rule(
    tx: Transaction, election: Election, candidate: Candidate, localizers: Localizers
) -> Rule:
    """Returns the rule for a yes/no vote on an unopposed candidate."""

    def write_question(l10n: Localizer) -> Spans:
        return l10n.say(
            "{candidate} is unopposed. Should they be elected to a seat on {body} ({seats})?",
            candidate=facts.name_candidate(tx, candidate),
            body=tx.groups.get(election.group_id),
            seats=name_seats(tx, election.seats, l10n),
        )

    question = render_in_each_language(tx.community.languages, localizers, write_question)
    options = build_yes_no_options(tx.community.languages, localizers)
    rule = draft_rule(_read_profile(tx, election), question, options, seats=1)
    return replace(rule, kind=Kind.MOTION)


def render_in_each_language(
    languages: Sequence[str], localizers: Localizers, render: Callable[[Localizer], Spans]
) -> Names:
    """Calls `render` for each language, and returns (language, plain text) pairs."""
    localizer_by_language = {l10n.language: l10n for l10n in map(localizers, languages)}
    return tuple((language, plain(render(l10n))) for language, l10n in localizer_by_language.items())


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
    tx: Transaction, election: Election, rule: Rule, should_schedule: bool, candidate_id: int | None = None
) -> None:
    """Stores a draft vote for the election, and schedules it or asks the secretariat and chairs to open it.

    `candidate_id` is the unopposed candidate whom the vote is to confirm, if any.
    """
    profile = _read_profile(tx, election)
    meeting = facts.find_opening_meeting(tx, election)
    opens_at = meeting.starts_at if meeting and meeting.starts_at > tx.now else None
    vote = tx.votes.add_draft(
        facts.find_voting_group(tx, election).id,
        election.caller_id,
        rule,
        closes_at=(opens_at or tx.now) + profile.window,
        opens_at=opens_at,
        meeting_id=election.meeting_id,
        is_deadline_chosen=False,
    )
    tx.vote_history.add_step(vote.id, StepKind.DRAFTED)
    tx.elections.add_vote(election.id, vote.id, candidate_id)
    if election.item_id:
        tx.votes.set_agenda_item(vote.id, election.item_id)
    if election.meeting_id is not None:
        add_automatic_items(tx, election.meeting_id)
        put_on_agenda(tx, read_vote(tx, vote.id))  # even if the agenda is closed
        replan_routine_steps(tx)
    tx.log.append("motion-drafted", Key.VOTE.of(vote.id), {"election": election.id, "profile": profile.slug})
    if should_schedule and opens_at:
        schedule_vote(tx, vote, actor_id=None)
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
    """Withdraws a candidate, and updates the election's drafts, counts or winners.

    Returns whether their name is removed from the ballot, which is only possible until the vote opens.
    """
    can_leave_ballot = facts.can_candidates_still_change(tx, election)
    key_change = {"key": ""} if can_leave_ballot else {}  # without an option key, they are not on the ballot
    tx.elections.change_candidate(candidate.id, consent=Consent.WITHDRAWN.value, seat="", **key_change)
    if election.state is ElectionState.VOTING:
        _redraft_without(tx, election, candidate, localizers)
        for vote in facts.list_current_votes(tx, election):
            update_count_after_withdrawal(tx, election, vote.id)
    elif facts.awaits_terms(tx, election):
        trigger_terms_timer(tx, election)  # its handler replaces winners who have withdrawn
    report_candidate_answer(tx, election, candidate, Consent.WITHDRAWN)
    return can_leave_ballot


def report_candidate_answer(
    tx: Transaction, election: Election, candidate: Candidate, consent: Consent
) -> None:
    """Logs that a candidate has accepted, declined or withdrawn, and notifies the people concerned.

    The nominator is notified unless the answer is about a seat that was won or offered. Once nominations have
    closed, the secretariat is notified too.
    """
    tx.log.append(
        consent.value, Key.ELECTION.of(election.id), {"candidate": candidate.id}, candidate.member_id
    )
    recipient_ids: set[int] = set()
    is_self_nominated = candidate.nominator_id == candidate.member_id
    if not candidate.seat and not is_self_nominated:
        recipient_ids.add(candidate.nominator_id)
    if election.state is not ElectionState.NOMINATING:
        recipient_ids |= set(list_secretary_ids(tx))
    key = join_key("answer", candidate.id, consent.value, tx.now)
    NomineeAnswered(candidate.id, candidate.seat).send(tx, recipient_ids, key=key)


def withdraw_from_elections(tx: Transaction, member_id: int, localizers: Localizers) -> None:
    """Withdraws a member who leaves their organisation from all elections whose terms have not begun."""
    for candidate in tx.elections.list_candidacies(member_id):
        election = tx.elections.lock(candidate.election_id)
        if election is None or candidate.consent not in ACTIVE_CONSENTS:
            continue
        if election.state in ACTIVE_ELECTION_STATES or (candidate.seat and facts.awaits_terms(tx, election)):
            withdraw_candidate(tx, election, candidate, localizers)


def _redraft_without(
    tx: Transaction, election: Election, candidate: Candidate, localizers: Localizers
) -> None:
    """Cancels the unopened votes that include a withdrawn candidate.

    The election then continues without that candidate.

    If the candidate has their own vote of confirmation, only that vote is cancelled. A vote between several
    candidates is drafted again, unless the remaining ones need no vote.
    """
    if facts.list_counted_votes(tx, election):
        # Any vote after a count is a run-off, which keeps its options even while it is a draft.
        return
    votes = facts.list_current_votes(tx, election)
    confirmation_votes = [vote for vote in votes if _is_to_confirm(tx, vote, candidate)]
    affected_votes = confirmation_votes or votes
    drafts = [vote for vote in affected_votes if vote.state in UNOPENED_STATES]
    for vote in drafts:
        void_draft(tx, vote, candidate.member_id)
    if confirmation_votes:
        if has_finished_voting(tx, election):
            settle_election(tx, election)
    elif drafts:
        should_schedule = any(vote.state is VoteState.SCHEDULED for vote in drafts)
        draft_votes_or_settle(tx, election, localizers, should_schedule=should_schedule)


def _is_to_confirm(tx: Transaction, vote: Vote, candidate: Candidate) -> bool:
    """Whether this is the vote that confirms this unopposed candidate."""
    unopposed = tx.elections.find_candidate_to_confirm(vote.id)
    return unopposed is not None and unopposed.id == candidate.id


ELECTION_TIMERS: TimerHandlers = {
    TimerKind.NOMINATIONS_CLOSE: lambda due: close_nominations_if_due(
        due.tx, due.subject_id, due.localizers, due.seals
    ),
    TimerKind.TERMS_BEGIN: lambda due: seat_winners(due.tx, due.subject_id, due.seals),
    TimerKind.TERM_ENDING: lambda due: remind_of_ending_term(due.tx, due.subject_id),
}
"""The handler for each kind of timer that elections set."""
