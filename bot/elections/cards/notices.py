"""Private messages about an election to voters, candidates, nominators and the secretariat.

Once a sent message no longer applies, its `render` returns None, and it shows the card of `render_expired`
instead. With `Redraw.BUTTONS_ONLY`, its text stays as it was sent. With `ToDo.LISTED`, it is also on the
reader's to-do list while it applies. `subject_id` is the election's id.

A candidate's `consent` is their answer, either to the nomination or to the later offer of a vacant seat.
Their `key` is set once they are on the ballot, and their `seat` once they have won one or been offered one.

The voting group is the group that votes: the plenary, or the group that has the seats. An election is settled
once its winners are known.
"""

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
from bot.domain.meetings.routine import Routine
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.votes.votes import VoteState
from bot.elections.cards.candidates import render_election
from bot.elections.cards.elections import (
    build_accept_decline_buttons,
    build_nomination_buttons,
    format_election_headline,
    name_election,
    render_election_overview,
    view_election_button,
)
from bot.elections.cards.seats import explain_missing_rights, name_seats
from bot.facts import elections as facts
from bot.facts.routine import is_step_automatic
from bot.notifications.audience import list_group_member_ids
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience, Redraw, Timing, ToDo
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Button, Card, Element, Strong, Style, Text, plain
from bot.votes.cards.winners import SECRET_RANKING_NOTE, describe_seat_outcome


def _read_election(tx: Transaction, candidate: Candidate) -> Election:
    return expect(tx.elections.get(candidate.election_id))


def _render_election_name(tx: Transaction, election: Election, l10n: Localizer) -> Text:
    return l10n.paragraph(name_election(tx, election, l10n), style=Style.MUTED)


def _render_card_with_headline(
    headline: Text, tx: Transaction, election: Election, l10n: Localizer, *parts: Element | Button | None
) -> Card:
    """Renders a card with this sentence as its title, and the election's name below the other parts."""
    return l10n.card(
        plain(headline.spans).removesuffix("."), *parts, _render_election_name(tx, election, l10n)
    )


def _list_urgent_readers(tx: Transaction, election_id: int) -> Collection[int]:
    """Returns the ids of the members who get the election's message even outside their working hours.

    These are the voting group's people, if a club's election for an office is held straight away, or if a
    meeting has reached the election's agenda item. Otherwise there are none. The planner asks for them
    through `list_awake`.
    """
    election = expect(tx.elections.get(election_id))
    is_immediate = election.office and election.closes_at <= election.called_at + IMMEDIATE_NOMINATION_PERIOD
    is_item_reached = election.item_id and election.closes_at <= tx.now
    if is_immediate or is_item_reached:
        return set(list_group_member_ids(tx, facts.find_voting_group(tx, election).id))
    return ()


class ElectionNotice(Notification):
    """The base of messages about an election.

    Once they no longer apply, they show the election's public card.
    """

    timing = Timing.IN_WORKING_HOURS

    election_id: int

    def render_expired(self, ctx: RenderContext) -> Card:
        return render_election(ctx.tx, expect(ctx.tx.elections.get(self.election_id)), ctx.l10n)


class CandidateNotice(Notification):
    """The base of messages about a candidate.

    Once they no longer apply, they show the election's public card.
    """

    candidate_id: int

    def render_expired(self, ctx: RenderContext) -> Card:
        tx = ctx.tx
        candidate = tx.elections.get_candidate(self.candidate_id)
        return render_election(tx, _read_election(tx, candidate), ctx.l10n)


def render_nomination_call(tx: Transaction, election: Election, reader: Member, l10n: Localizer) -> Card:
    """Renders an election whose nominations are open, with the buttons to stand and to nominate."""
    is_candidate = find_candidacy(tx.elections.list_candidates(election.id), reader.id) is not None
    return l10n.card(
        format_election_headline(tx, election, l10n),
        *render_election_overview(tx, election, l10n),
        view_election_button(election, l10n),
        *build_nomination_buttons(election, l10n, is_candidate=is_candidate),
    )


class ElectionCalled(Notification):
    """Tells the people of the voting group that nominations are open."""

    name = "election-called"
    timing = Timing.IN_WORKING_HOURS
    # People with neither chat nor email get no message, because the web pages show them the same.
    audience = Audience(skips_web_only=True)

    election_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        """Renders the call without any candidates, so that a nomination does not edit everybody's message."""
        tx = ctx.tx
        l10n = ctx.l10n
        election = tx.elections.get(self.election_id)
        if election is None or not is_nominating(election, tx.now):
            return None
        return render_nomination_call(tx, election, ctx.reader, l10n)

    def render_expired(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        election = expect(ctx.tx.elections.get(self.election_id))
        if election.state is ElectionState.CANCELLED:
            ending = l10n.text("This election has been cancelled.")
        else:
            ending = l10n.text(
                "Nominations for election {number} are closed. The deadline was {at}.",
                number=election.id,
                at=election.closes_at,
            )
        return l10n.card(
            format_election_headline(ctx.tx, election, l10n), ending, view_election_button(election, l10n)
        )

    @classmethod
    def list_channel_groups(cls, tx: Transaction, subject_id: int) -> tuple[int, ...]:
        """Returns the groups whose channels show the election.

        People in these channels get no private message.
        """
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
            _render_election_name(tx, election, l10n),
            *render_election_overview(tx, election, l10n),
            l10n.text(
                "To become a candidate, you must accept before nominations close. "
                "You would represent {organisation}.",
                organisation=tx.organisations.get(candidate.organisation_id).name,
            ),
            *build_accept_decline_buttons(election, l10n),
            view_election_button(election, l10n),
        )

    def render_expired(self, ctx: RenderContext) -> Card:
        """Shows the nominee's answer.

        Somebody on the ballot has accepted the nomination, even if `consent` is their answer to the later
        offer of a seat.
        """
        candidate = ctx.tx.elections.get_candidate(self.candidate_id)
        is_on_ballot = candidate.key and candidate.consent is not Consent.WITHDRAWN
        consent = Consent.ACCEPTED if is_on_ballot else candidate.consent
        return _render_ending(ctx.tx, candidate, ctx.l10n.text(_NOMINATION_ENDINGS[consent]), ctx.l10n)


_NOMINATION_ENDINGS = {
    Consent.ASKED: gettext_noop("The deadline to respond has passed."),
    Consent.ACCEPTED: gettext_noop("You have accepted."),
    Consent.DECLINED: gettext_noop("You have declined."),
    Consent.WITHDRAWN: gettext_noop("You have withdrawn."),
}
"""The text that replaces the question to a nominee, by their answer."""
_OFFER_ENDINGS = {
    **_NOMINATION_ENDINGS,
    Consent.DECLINED: gettext_noop("The seat is no longer available to you."),
}
"""The same for the offer of a seat.

The text for `DECLINED` is neutral, because a runner-up whom the secretariat has skipped is stored as having
declined.
"""


def _render_ending(tx: Transaction, candidate: Candidate, ending: Text, l10n: Localizer) -> Card:
    """Renders the card that replaces a question to a candidate.

    The card shows `ending`, or says that the election is cancelled.
    """
    election = _read_election(tx, candidate)
    is_cancelled = election.state is ElectionState.CANCELLED
    headline = l10n.text("This election has been cancelled.") if is_cancelled else ending
    return _render_card_with_headline(headline, tx, election, l10n)


class NomineeAnswered(CandidateNotice):
    """Tells the nominator or the secretariat that a candidate has accepted, declined or withdrawn."""

    name = "nominee-answered"
    redraw = Redraw.BUTTONS_ONLY

    seat_slug: str
    """The seat that the candidate had won or was offered; empty if there is none."""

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
        buttons = [view_election_button(election, l10n)]
        if self.seat_slug and candidate.consent is Consent.DECLINED:
            buttons.insert(0, l10n.button("Ask next runner-up", "offer", self.seat_slug, style=Style.PRIMARY))
        return _render_card_with_headline(answer, tx, election, l10n, *buttons)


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
            _render_election_name(tx, election, l10n),
            l10n.text(
                "The seat “{seat}” has become vacant, and you are the next runner-up. "
                "Do you want to accept it?",
                seat=Strong(facts.name_seat(tx, candidate.seat, l10n)),
            ),
            *build_accept_decline_buttons(election, l10n),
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
            _render_election_name(tx, election, l10n),
            view_election_button(election, l10n),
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
        runner_up_position = find_place_in_line(candidate, tx.elections.list_candidates(election.id))
        if candidate.seat:
            seat = Strong(facts.name_seat(tx, candidate.seat, l10n))
            outcome = l10n.text("You have been elected to the seat “{seat}”.", Style.NOTICE, seat=seat)
            permissions_note = explain_missing_rights(tx, tx.people.member(candidate.member_id), l10n)
            return _render_card_with_headline(
                outcome, tx, election, l10n, permissions_note, view_election_button(election, l10n)
            )
        runner_up_note = None
        if runner_up_position:
            runner_up_note = l10n.text(
                "You are runner-up no. {number}. "
                "If a seat becomes vacant within six months, it will be offered to the runners-up in order.",
                number=runner_up_position,
            )
        outcome = l10n.text("You were not elected.")
        return _render_card_with_headline(
            outcome, tx, election, l10n, runner_up_note, view_election_button(election, l10n)
        )


class ElectionDrafted(ElectionNotice):
    """Tells the secretariat and the chairs that an election's votes are drafted and can be opened."""

    name = "election-drafted"

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        election = tx.elections.get(self.election_id)
        if election is None or election.state is not ElectionState.VOTING:
            return None
        votes = [vote for vote in facts.list_current_votes(tx, election) if vote.state is VoteState.DRAFT]
        if all(is_step_automatic(tx, Routine.OPEN, vote.id) for vote in votes):  # also true without votes
            return None
        if len(votes) == 1:
            request = l10n.text(
                "A vote has been drafted for this election. Review the draft, then open the vote."
            )
        else:
            request = l10n.text(
                "{number} votes have been drafted for this election. Review the drafts, then open the votes.",
                number=len(votes),
            )
        return l10n.card(
            l10n.words("Voting in the election can now be opened"),
            _render_election_name(tx, election, l10n),
            request,
            *render_election_overview(tx, election, l10n),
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
        return l10n.card(
            format_election_headline(tx, election, l10n), *render_election_overview(tx, election, l10n)
        )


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
        buttons = [view_election_button(election, l10n)]
        if unfilled_slugs := list_unfilled_seats(election, candidates):
            body.append(
                l10n.text("Still vacant: {seats}.", Style.NOTICE, seats=name_seats(tx, unfilled_slugs, l10n))
            )
            # The note explains that there were too few secret ballots to rank any runners-up.
            if facts.has_secret_ranking(tx, election):
                body.append(l10n.text(SECRET_RANKING_NOTE))
        if uncontested_slugs := _list_seats_for_new_election(tx, election, unfilled_slugs):
            group = tx.groups.get(election.group_id).slug
            buttons.append(
                l10n.button("Call an election", "call-election", group, ",".join(uncontested_slugs))
            )
        return l10n.card(format_election_headline(tx, election, l10n), *body, *buttons)


def _list_seats_for_new_election(
    tx: Transaction, election: Election, unfilled_slugs: Collection[str]
) -> list[str]:
    """Returns those of the election's unfilled seats for which no later election is under way or settled."""
    uncontested_slugs = {*unfilled_slugs} - facts.list_contested_seats(tx)
    seats = (seat for seat in tx.seats.all() if seat.slug in uncontested_slugs)
    return [seat.slug for seat in seats if facts.find_last_election(tx, seat) in (None, election)]
