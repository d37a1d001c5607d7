"""Private messages about an election to candidates, nominators and the secretariat."""

from __future__ import annotations

from collections.abc import Collection

from bot.domain.elections.candidates import (
    Candidate,
    Consent,
    find_candidacy,
    find_place_in_line,
    find_seconding_units,
    list_unfilled_seats,
)
from bot.domain.elections.elections import Election, ElectionState, is_nominating
from bot.domain.expecting import expect
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.domain.votes.votes import VoteState
from bot.elections.cards.candidates import render_election
from bot.elections.cards.elections import (
    build_answer_buttons,
    build_nomination_buttons,
    build_see_button,
    name_election,
    render_overview,
    write_headline,
)
from bot.elections.cards.seats import explain_missing_rights, name_seats
from bot.facts import elections as facts
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Button, Card, Element, Strong, Style, Text, plain
from bot.votes.cards.winners import SECRET_RANKING, say_seat


def _read_election(tx: Transaction, candidate: Candidate) -> Election:
    return expect(tx.elections.get(candidate.election_id))


def _render_subject(tx: Transaction, election: Election, l10n: Localizer) -> Text:
    return l10n.paragraph(name_election(tx, election, l10n), style=Style.MUTED)


def _lead_with(
    news: Text, tx: Transaction, election: Election, l10n: Localizer, *rest: Element | Button | None
) -> Card:
    """A card whose title is this sentence."""
    return l10n.card(plain(news.spans).removesuffix("."), *rest, _render_subject(tx, election, l10n))


def render_call(tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str) -> Card | None:
    """Lists no candidates, so that a nomination does not edit everybody's message."""
    election = tx.elections.get(prompt.subject_id)
    if election is None or not is_nominating(election, tx.now):
        return None
    stands = find_candidacy(tx.elections.candidates(election.id), member.id) is not None
    return l10n.card(
        write_headline(tx, election, l10n),
        *render_overview(tx, election, l10n),
        build_see_button(election, l10n),
        *build_nomination_buttons(election, l10n, stands=stands),
    )


def render_election_call_over(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str
) -> Card:
    election = expect(tx.elections.get(prompt.subject_id))
    ending = (
        l10n.text("This election is cancelled.")
        if election.state is ElectionState.CANCELLED
        else l10n.text(
            "Nominations of election {number} are closed. They closed {at}.",
            number=election.id,
            at=election.closes_at,
        )
    )
    return l10n.card(write_headline(tx, election, l10n), ending, build_see_button(election, l10n))


def render_consent_request(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str
) -> Card | None:
    candidate = tx.elections.candidate(prompt.subject_id)
    election = _read_election(tx, candidate)
    if candidate.consent is not Consent.ASKED or not is_nominating(election, tx.now):
        return None
    nominator = tx.people.member(candidate.nominator_id)
    return l10n.card(
        l10n.words("{person} nominates you", person=nominator.name),
        _render_subject(tx, election, l10n),
        *render_overview(tx, election, l10n),
        l10n.text(
            "You stand only if you accept, before nominations close. You stand for {organisation}.",
            organisation=tx.organisations.get(candidate.organisation_id).name,
        ),
        *build_answer_buttons(election, l10n),
        build_see_button(election, l10n),
    )


_CONSENTS = {
    Consent.ASKED: gettext_noop("The time to answer has passed."),
    Consent.ACCEPTED: gettext_noop("You have accepted."),
    Consent.DECLINED: gettext_noop("You have declined."),
    Consent.WITHDRAWN: gettext_noop("You have withdrawn."),
}
_OFFER_ENDINGS = {**_CONSENTS, Consent.DECLINED: gettext_noop("The seat is not offered to you any more.")}
"""A runner-up whom the secretariat has skipped is stored as having declined."""


def render_nomination_over(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str
) -> Card:
    """Somebody on the ballot has accepted, whatever they answer to the later offer of a seat."""
    candidate = tx.elections.candidate(prompt.subject_id)
    has_stood = candidate.key and candidate.consent is not Consent.WITHDRAWN
    consent = Consent.ACCEPTED if has_stood else candidate.consent
    return _render_ending(tx, candidate, l10n.text(_CONSENTS[consent]), l10n)


def render_offer_over(tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str) -> Card:
    candidate = tx.elections.candidate(prompt.subject_id)
    return _render_ending(tx, candidate, l10n.text(_OFFER_ENDINGS[candidate.consent]), l10n)


def _render_ending(tx: Transaction, candidate: Candidate, ending: Text, l10n: Localizer) -> Card:
    election = _read_election(tx, candidate)
    is_cancelled = election.state is ElectionState.CANCELLED
    fate = l10n.text("This election is cancelled.") if is_cancelled else ending
    return _lead_with(fate, tx, election, l10n)


def render_progress(tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str) -> Card:
    """The election as a channel shows it, once a message about it has nothing else to say."""
    return render_election(tx, expect(tx.elections.get(prompt.subject_id)), l10n)


def render_candidacy(tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str) -> Card:
    """The same for a message about a candidate."""
    return render_election(tx, _read_election(tx, tx.elections.candidate(prompt.subject_id)), l10n)


def render_answer(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str
) -> Card | None:
    candidate = tx.elections.candidate(prompt.subject_id)
    election = _read_election(tx, candidate)
    person = tx.people.member(candidate.member_id)
    answer = {
        Consent.ACCEPTED: l10n.text("{person} has accepted.", person=Strong(person.name)),
        Consent.DECLINED: l10n.text("{person} has declined.", person=Strong(person.name)),
        Consent.WITHDRAWN: l10n.text("{person} has withdrawn.", person=Strong(person.name)),
    }.get(candidate.consent)
    if answer is None:
        return None
    buttons = [build_see_button(election, l10n)]
    if prompt.data and candidate.consent is Consent.DECLINED:
        buttons.insert(0, l10n.button("Ask the next person", "offer", prompt.data, style=Style.PRIMARY))
    return _lead_with(answer, tx, election, l10n, *buttons)


def render_offer(tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str) -> Card | None:
    candidate = tx.elections.candidate(prompt.subject_id)
    if candidate.consent is not Consent.ASKED or not facts.is_vacant(tx, candidate.seat):
        return None
    election = _read_election(tx, candidate)
    return l10n.card(
        l10n.words("You are offered a seat"),
        _render_subject(tx, election, l10n),
        l10n.text(
            "The seat {seat} has fallen vacant, and you are the next runner-up. Do you take it?",
            seat=Strong(facts.name_seat(tx, candidate.seat, l10n)),
        ),
        *build_answer_buttons(election, l10n),
    )


def render_not_standing(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str
) -> Card | None:
    candidate = tx.elections.candidate(prompt.subject_id)
    election = _read_election(tx, candidate)
    headline = l10n.text(
        "You are not a candidate, because {number} of {needed} other organisations seconded you.",
        Style.NOTICE,
        number=len(find_seconding_units(candidate, facts.find_voting_units(tx))),
        needed=election.rules.seconders,
    )
    return l10n.card(
        l10n.words("You have too few seconders"),
        headline,
        _render_subject(tx, election, l10n),
        build_see_button(election, l10n),
    )


def render_outcome(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str
) -> Card | None:
    candidate = tx.elections.candidate(prompt.subject_id)
    election = _read_election(tx, candidate)
    if election.state is not ElectionState.SETTLED or candidate.consent is not Consent.ACCEPTED:
        return None
    in_line = find_place_in_line(candidate, tx.elections.candidates(election.id))
    if candidate.seat:
        seat = Strong(facts.name_seat(tx, candidate.seat, l10n))
        outcome = l10n.text("You are elected to {seat}.", Style.NOTICE, seat=seat)
        rights = explain_missing_rights(tx, tx.people.member(candidate.member_id), l10n)
        return _lead_with(outcome, tx, election, l10n, rights, build_see_button(election, l10n))
    chance = l10n.text(
        "You are runner-up {number}: if a seat falls vacant within six months, you are asked in this order.",
        number=in_line or 0,
    )
    outcome = l10n.text("You are not elected.")
    return _lead_with(
        outcome, tx, election, l10n, chance if in_line else None, build_see_button(election, l10n)
    )


def render_drafted(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str
) -> Card | None:
    election = tx.elections.get(prompt.subject_id)
    if election is None or election.state is not ElectionState.VOTING:
        return None
    votes = [vote for vote in facts.list_current_votes(tx, election) if vote.state is VoteState.DRAFT]
    if not votes:
        return None
    return l10n.card(
        l10n.words("An election is ready to open"),
        _render_subject(tx, election, l10n),
        l10n.text("A vote of this election is drafted. Open it once you have seen it.")
        if len(votes) == 1
        else l10n.text(
            "{number} votes of this election are drafted. Open them once you have seen them.",
            number=len(votes),
        ),
        *render_overview(tx, election, l10n),
        l10n.button("See the draft", "election", str(election.id), style=Style.PRIMARY),
    )


def render_cancelled(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str
) -> Card | None:
    election = tx.elections.get(prompt.subject_id)
    if election is None:
        return None
    return l10n.card(write_headline(tx, election, l10n), *render_overview(tx, election, l10n))


def render_settled(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str
) -> Card | None:
    election = tx.elections.get(prompt.subject_id)
    if election is None or election.state is not ElectionState.SETTLED:
        return None
    candidates = tx.elections.candidates(election.id)
    body: list[Element] = [l10n.paragraph(*say_seat(tx, c, l10n)) for c in candidates if c.seat]
    buttons = [build_see_button(election, l10n)]
    if empty := list_unfilled_seats(election, candidates):
        body.append(l10n.text("Not filled: {seats}.", Style.NOTICE, seats=name_seats(tx, empty, l10n)))
        if facts.has_secret_ranking(tx, election):
            body.append(l10n.text(SECRET_RANKING))
    if callable_seats := _list_callable_seats(tx, election, empty):
        group = tx.groups.get(election.group_id).slug
        buttons.append(l10n.button("Call an election", "call-election", group, ",".join(callable_seats)))
    return l10n.card(write_headline(tx, election, l10n), *body, *buttons)


def _list_callable_seats(tx: Transaction, election: Election, empty: Collection[str]) -> list[str]:
    """Those of the seats that an election has not filled, and that no later election is about."""
    free = {*empty} - facts.list_contested_seats(tx)
    seats = (seat for seat in tx.seats.all() if seat.slug in free)
    return [seat.slug for seat in seats if facts.find_last_election(tx, seat) in (None, election)]
