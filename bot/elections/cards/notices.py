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
from bot.domain.elections.elections import IMMEDIATE_NOMINATION_PERIOD, Election, ElectionState, is_nominating
from bot.domain.expecting import expect
from bot.domain.policy import Action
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
from bot.notifications.audience import list_group_member_ids
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience, Redraw, Timing, ToDo
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Button, Card, Element, Strong, Style, Text, plain
from bot.votes.cards.winners import SECRET_RANKING_NOTE, describe_seat_outcome


def _read_election(tx: Transaction, candidate: Candidate) -> Election:
    return expect(tx.elections.get(candidate.election_id))


def _render_subject(tx: Transaction, election: Election, l10n: Localizer) -> Text:
    return l10n.paragraph(name_election(tx, election, l10n), style=Style.MUTED)


def _lead_with(
    news: Text, tx: Transaction, election: Election, l10n: Localizer, *rest: Element | Button | None
) -> Card:
    """A card whose title is this sentence."""
    return l10n.card(plain(news.spans).removesuffix("."), *rest, _render_subject(tx, election, l10n))


def _list_urgent_readers(tx: Transaction, election_id: int) -> Collection[int]:
    """An election that is held now, or whose item has come, cannot wait for the morning."""
    election = expect(tx.elections.get(election_id))
    is_now = election.office and election.closes_at <= election.called_at + IMMEDIATE_NOMINATION_PERIOD
    has_come = election.item_id and election.closes_at <= tx.now
    return (
        set(list_group_member_ids(tx, facts.find_voting_group(tx, election).id)) if is_now or has_come else ()
    )


class ElectionNotice(Notification):
    """A message that shows its election as a channel does, once it has nothing else to say."""

    timing = Timing.IN_WORKING_HOURS

    election_id: int

    def render_expired(self, ctx: RenderContext) -> Card:
        return render_election(ctx.tx, expect(ctx.tx.elections.get(self.election_id)), ctx.l10n)


class CandidateNotice(Notification):
    """A message about a candidate that shows their election, once it has nothing else to say."""

    candidate_id: int

    def render_expired(self, ctx: RenderContext) -> Card:
        tx = ctx.tx
        return render_election(
            tx, _read_election(tx, tx.elections.get_candidate(self.candidate_id)), ctx.l10n
        )


class ElectionCalled(Notification):
    """Tells the people of the voting group that nominations are open."""

    name = "election-called"
    timing = Timing.IN_WORKING_HOURS
    audience = Audience(skips_web_only=True)

    election_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        """Lists no candidates, so that a nomination does not edit everybody's message."""
        tx = ctx.tx
        l10n = ctx.l10n
        election = tx.elections.get(self.election_id)
        if election is None or not is_nominating(election, tx.now):
            return None
        stands = find_candidacy(tx.elections.list_candidates(election.id), ctx.reader.id) is not None
        return l10n.card(
            write_headline(tx, election, l10n),
            *render_overview(tx, election, l10n),
            build_see_button(election, l10n),
            *build_nomination_buttons(election, l10n, stands=stands),
        )

    def render_expired(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        election = expect(ctx.tx.elections.get(self.election_id))
        ending = (
            l10n.text("This election has been cancelled.")
            if election.state is ElectionState.CANCELLED
            else l10n.text(
                "Nominations for election {number} are closed. The deadline was {at}.",
                number=election.id,
                at=election.closes_at,
            )
        )
        return l10n.card(write_headline(ctx.tx, election, l10n), ending, build_see_button(election, l10n))

    @classmethod
    def list_channel_groups(cls, tx: Transaction, subject_id: int) -> tuple[int, ...]:
        election = tx.elections.get(subject_id)
        return (election.group_id, facts.find_voting_group(tx, election).id) if election else ()

    @classmethod
    def list_awake(cls, tx: Transaction, subject_id: int) -> Collection[int]:
        return _list_urgent_readers(tx, subject_id)


class CandidateNominated(Notification):
    """Asks somebody who was nominated whether they accept."""

    name = "nominated"
    to_do = ToDo.LISTED

    candidate_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        candidate = tx.elections.get_candidate(self.candidate_id)
        election = _read_election(tx, candidate)
        if candidate.consent is not Consent.ASKED or not is_nominating(election, tx.now):
            return None
        nominator = tx.people.member(candidate.nominator_id)
        return l10n.card(
            l10n.words("{person} has nominated you", person=nominator.name),
            _render_subject(tx, election, l10n),
            *render_overview(tx, election, l10n),
            l10n.text(
                "To become a candidate, you must accept before nominations close. "
                "You would represent {organisation}.",
                organisation=tx.organisations.get(candidate.organisation_id).name,
            ),
            *build_answer_buttons(election, l10n),
            build_see_button(election, l10n),
        )

    def render_expired(self, ctx: RenderContext) -> Card:
        """Somebody on the ballot has accepted, whatever they answer to the later offer of a seat."""
        candidate = ctx.tx.elections.get_candidate(self.candidate_id)
        has_stood = candidate.key and candidate.consent is not Consent.WITHDRAWN
        consent = Consent.ACCEPTED if has_stood else candidate.consent
        return _render_ending(ctx.tx, candidate, ctx.l10n.text(_CONSENTS[consent]), ctx.l10n)


_CONSENTS = {
    Consent.ASKED: gettext_noop("The deadline to respond has passed."),
    Consent.ACCEPTED: gettext_noop("You have accepted."),
    Consent.DECLINED: gettext_noop("You have declined."),
    Consent.WITHDRAWN: gettext_noop("You have withdrawn."),
}
_OFFER_ENDINGS = {**_CONSENTS, Consent.DECLINED: gettext_noop("The seat is no longer available to you.")}
"""A runner-up whom the secretariat has skipped is stored as having declined."""


def _render_ending(tx: Transaction, candidate: Candidate, ending: Text, l10n: Localizer) -> Card:
    election = _read_election(tx, candidate)
    is_cancelled = election.state is ElectionState.CANCELLED
    fate = l10n.text("This election has been cancelled.") if is_cancelled else ending
    return _lead_with(fate, tx, election, l10n)


class NomineeAnswered(CandidateNotice):
    """Tells the nominator or the secretariat that a candidate has accepted, declined or withdrawn."""

    name = "nominee-answered"
    redraw = Redraw.BUTTONS_ONLY

    seat_slug: str
    """the seat that they held or were offered, if any"""

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        candidate = tx.elections.get_candidate(self.candidate_id)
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
        if self.seat_slug and candidate.consent is Consent.DECLINED:
            buttons.insert(0, l10n.button("Ask next runner-up", "offer", self.seat_slug, style=Style.PRIMARY))
        return _lead_with(answer, tx, election, l10n, *buttons)


class SeatOffered(Notification):
    """Asks the next runner-up whether they take a vacant seat."""

    name = "seat-offered"
    to_do = ToDo.LISTED

    candidate_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        candidate = tx.elections.get_candidate(self.candidate_id)
        if candidate.consent is not Consent.ASKED or not facts.is_vacant(tx, candidate.seat):
            return None
        election = _read_election(tx, candidate)
        return l10n.card(
            l10n.words("You have been offered a seat"),
            _render_subject(tx, election, l10n),
            l10n.text(
                "The seat “{seat}” has become vacant, and you are the next runner-up. "
                "Do you want to accept it?",
                seat=Strong(facts.name_seat(tx, candidate.seat, l10n)),
            ),
            *build_answer_buttons(election, l10n),
        )

    def render_expired(self, ctx: RenderContext) -> Card:
        candidate = ctx.tx.elections.get_candidate(self.candidate_id)
        return _render_ending(ctx.tx, candidate, ctx.l10n.text(_OFFER_ENDINGS[candidate.consent]), ctx.l10n)


class CandidateNotSeconded(Notification):
    """Tells a nominee that they had too few seconders when nominations closed."""

    name = "not-standing"
    redraw = Redraw.BUTTONS_ONLY

    candidate_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        candidate = tx.elections.get_candidate(self.candidate_id)
        election = _read_election(tx, candidate)
        headline = l10n.text(
            "You cannot stand for election because you were seconded by only {number} of the {needed} "
            "organisations required.",
            Style.NOTICE,
            number=len(find_seconding_units(candidate, facts.map_top_organisations(tx))),
            needed=election.rules.seconders,
        )
        return l10n.card(
            l10n.words("You do not have enough seconders"),
            headline,
            _render_subject(tx, election, l10n),
            build_see_button(election, l10n),
        )


class CandidateOutcome(CandidateNotice):
    """Tells a candidate whether they are elected, once the election is settled."""

    name = "candidate-outcome"

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        candidate = tx.elections.get_candidate(self.candidate_id)
        election = _read_election(tx, candidate)
        if election.state is not ElectionState.SETTLED or candidate.consent is not Consent.ACCEPTED:
            return None
        in_line = find_place_in_line(candidate, tx.elections.list_candidates(election.id))
        if candidate.seat:
            seat = Strong(facts.name_seat(tx, candidate.seat, l10n))
            outcome = l10n.text("You have been elected to the seat “{seat}”.", Style.NOTICE, seat=seat)
            rights = explain_missing_rights(tx, tx.people.member(candidate.member_id), l10n)
            return _lead_with(outcome, tx, election, l10n, rights, build_see_button(election, l10n))
        chance = l10n.text(
            "You are runner-up no. {number}. "
            "If a seat becomes vacant within six months, it will be offered to the runners-up in order.",
            number=in_line or 0,
        )
        outcome = l10n.text("You were not elected.")
        return _lead_with(
            outcome, tx, election, l10n, chance if in_line else None, build_see_button(election, l10n)
        )


class ElectionDrafted(ElectionNotice):
    """Tells those who can open the votes of an election that these are drafted."""

    name = "election-drafted"

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        election = tx.elections.get(self.election_id)
        if election is None or election.state is not ElectionState.VOTING:
            return None
        votes = [vote for vote in facts.list_current_votes(tx, election) if vote.state is VoteState.DRAFT]
        if not votes:
            return None
        return l10n.card(
            l10n.words("Voting in the election can now be opened"),
            _render_subject(tx, election, l10n),
            l10n.text("A vote has been drafted for this election. Review the draft, then open the vote.")
            if len(votes) == 1
            else l10n.text(
                "{number} votes have been drafted for this election. Review the drafts, then open the votes.",
                number=len(votes),
            ),
            *render_overview(tx, election, l10n),
            l10n.button("View draft", "election", str(election.id), style=Style.PRIMARY),
        )

    @classmethod
    def list_awake(cls, tx: Transaction, subject_id: int) -> Collection[int]:
        return _list_urgent_readers(tx, subject_id)


class ElectionCancelled(Notification):
    """Tells the nominees that their election is cancelled."""

    name = "election-cancelled"
    redraw = Redraw.BUTTONS_ONLY

    election_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        election = tx.elections.get(self.election_id)
        if election is None:
            return None
        return l10n.card(write_headline(tx, election, l10n), *render_overview(tx, election, l10n))


class ElectionSettled(ElectionNotice):
    """Tells the secretariat who is elected and which seats are not filled."""

    name = "election-settled"
    audience = Audience(right=Action.ADMINISTER)

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        election = tx.elections.get(self.election_id)
        if election is None or election.state is not ElectionState.SETTLED:
            return None
        candidates = tx.elections.list_candidates(election.id)
        body: list[Element] = [
            l10n.paragraph(*describe_seat_outcome(tx, c, l10n)) for c in candidates if c.seat
        ]
        buttons = [build_see_button(election, l10n)]
        if empty := list_unfilled_seats(election, candidates):
            body.append(l10n.text("Still vacant: {seats}.", Style.NOTICE, seats=name_seats(tx, empty, l10n)))
            if facts.has_secret_ranking(tx, election):
                body.append(l10n.text(SECRET_RANKING_NOTE))
        if callable_seats := _list_callable_seats(tx, election, empty):
            group = tx.groups.get(election.group_id).slug
            buttons.append(l10n.button("Call an election", "call-election", group, ",".join(callable_seats)))
        return l10n.card(write_headline(tx, election, l10n), *body, *buttons)


def _list_callable_seats(tx: Transaction, election: Election, empty: Collection[str]) -> list[str]:
    """Those of the seats that an election has not filled, and that no later election is about."""
    free = {*empty} - facts.list_contested_seats(tx)
    seats = (seat for seat in tx.seats.all() if seat.slug in free)
    return [seat.slug for seat in seats if facts.find_last_election(tx, seat) in (None, election)]
