"""Which seats are up for election, who can take them, for how long, and who follows on a vacant seat."""

from datetime import timedelta

from bot.args import Args
from bot.domain.elections.candidates import Candidate, Consent
from bot.domain.elections.elections import ElectionState
from bot.domain.expecting import expect
from bot.domain.prompts.prompts import Prompt
from bot.elections.cards.notices import SeatOffered
from bot.ports import Transaction
from bot.prompts.kinds import render_expired_prompt
from bot.views import Card
from tests.elections.electing import Founded, Harbour
from tests.rigs.guessing import save
from tests.rigs.office import WORDS, Office, as_form


def test_the_limit_of_seats_per_organisation_includes_seats_already_held(founded: Founded) -> None:
    harbour = founded("abcde")
    harbour.says("clerk", "seat keeper-1 a")
    other = harbour.second_person("a")
    election = harbour.call("warden-1 until “in 2d” as ranked", other, "b", "c")
    for seconder, candidate in (("b", other), ("a", "b"), ("a", "c")):
        assert "Seconded" in harbour.says(seconder, f"second {election} {candidate}")
    vote = harbour.opens(election)
    harbour.rank(vote, a=f"{other}>b", b=other, c=other, d="b", e="b>c")

    harbour.later(days=5)
    assert harbour.seats()["warden-1"] == "b"
    answer = harbour.says("d", f"result {vote.id}")
    assert "maximum number of seats, so the next-ranked candidate takes their place" in answer
    assert "b (Organisation b)" in answer


def test_seats_of_a_constituency_are_for_its_organisations(founded: Founded) -> None:
    harbour = founded("a")
    election = harbour.call("ministry until “in 2d” as plain")

    answer = harbour.says("a", f"nominate {election} me")
    assert "does not belong to the constituency for this seat" in answer


def test_an_election_is_refused_for_seats_that_are_filled_or_already_called(founded: Founded) -> None:
    harbour = founded("a")
    harbour.says("clerk", "seat pilot a")
    assert "None of these seats can be filled now" in harbour.says(
        "clerk", "call-election board pilot until “in 2d”"
    )
    harbour.call("consul until “in 2d” as plain")
    assert "None of these seats can be filled now" in harbour.says(
        "clerk", "call-election board consul until “in 2d”"
    )
    assert "of different types" in harbour.says("clerk", "call-election board until “in 2d”")
    assert "The seat “throne” was not found" in harbour.says(
        "clerk", "call-election board throne until “in 2d”"
    )
    assert "No matching election rules" in harbour.says(
        "clerk", "call-election board warden until “in 2d” as nothing"
    )


def test_the_secretariat_is_told_before_a_term_ends(founded: Founded) -> None:
    harbour = founded("a")
    harbour.says("clerk", "seat pilot a")
    harbour.later(days=2 * 365 - 91)
    assert "Term ending soon" not in harbour.told("clerk")
    harbour.later(days=1)

    told = harbour.told("clerk")
    assert "a’s term on the board (seat: Pilot) ends on " in told
    assert "[call-election board pilot]" in told
    harbour.call("pilot until “in 2d” as plain")


def read_old_offer(harbour: Harbour, candidate: Candidate) -> str:
    def render(tx: Transaction) -> Card | None:
        prompt = Prompt("k", SeatOffered.name, candidate.id, tx.now, tx.now)
        return render_expired_prompt(tx, prompt, tx.people.member(candidate.member_id), WORDS("en"), "")

    return repr(harbour.do(render))


def test_a_seat_offered_and_declined_goes_to_the_next(founded: Founded) -> None:
    harbour = founded("abcde")
    election = harbour.call("pilot until “in 2d” as plain", "a", "b", "c", "d")
    vote = harbour.opens(election)
    harbour.rank(vote, a="a", b="a", c="a", d="b>c", e="b>c")
    harbour.later(days=5)
    until = harbour.do(lambda tx: next(s.until for s in tx.seats.all() if s.slug == "pilot"))
    harbour.later(days=30)
    assert "next runner-up is" in harbour.confirms("clerk", "seat pilot vacant gave up")
    assert "Offer sent" in harbour.says("clerk", "offer pilot")
    assert "you are the next runner-up" in harbour.told("b")
    assert "You have declined" in harbour.confirms("b", f"decline {election}")
    assert "[offer pilot]" in harbour.told("clerk")
    assert "Offer sent" in harbour.says("clerk", "offer pilot")
    assert "has not responded yet" in harbour.says("clerk", "offer pilot")
    (skipped,) = [c for c in harbour.candidates(election).values() if c.consent is Consent.ASKED]
    answer = harbour.says("clerk", "offer pilot next")
    assert "Offer sent" in answer
    assert "no longer available to you" in read_old_offer(harbour, skipped)
    (asked,) = [name for name, c in harbour.candidates(election).items() if c.consent is Consent.ASKED]
    assert "You now hold" in harbour.says(asked, f"accept {election}")

    assert harbour.seats() == {"pilot": asked}
    assert harbour.do(lambda tx: next(s.until for s in tx.seats.all() if s.slug == "pilot")) == until
    assert "no pending nomination or offer" in harbour.says("b", f"accept {election}")


def test_after_six_months_a_vacancy_is_for_an_election(founded: Founded) -> None:
    harbour = founded("abcde")
    election = harbour.call("pilot until “in 2d” as plain", "a", "b")
    harbour.rank(harbour.opens(election), a="a", b="a", c="a", d="b", e="b")
    harbour.later(days=5)
    harbour.later(days=184)

    assert "There is no runner-up" in harbour.confirms("clerk", "seat pilot vacant gave up")
    assert "no runners-up left" in harbour.says("clerk", "offer pilot")
    harbour.call("pilot until “in 2d” as plain")


def test_whoever_is_elected_first_has_the_longest_term(founded: Founded) -> None:
    harbour = founded("abcdefg")
    ends = {"crew-1": 400, "crew-2": 800, "crew-3": 600}
    for slug, days in ends.items():
        harbour.says("clerk", f"seat {slug} g until “in {days}d”")
        harbour.confirms("clerk", f"seat {slug} vacant left")
    kept = harbour.ends()
    election = harbour.call("crew until “in 2d” as plain", "a", "b", "c", "d")
    harbour.rank(
        harbour.opens(election), a="a", b="a", c="a", d="b", e="b", f="c", g="a>b",
    )  # fmt: skip

    harbour.later(days=5)
    assert harbour.seats() == {"crew-1": "c", "crew-2": "a", "crew-3": "b"}
    assert harbour.ends() == kept


def test_terms_begin_with_the_meeting_and_end_with_another_wherever_it_moves(founded: Founded) -> None:
    harbour = founded("ab")
    election = harbour.call("pilot until “in 2d” as timely", "a")
    harbour.later(days=2)
    assert harbour.election(election).state is ElectionState.SETTLED
    assert "elected (" in harbour.says("b", f"election {election}")
    assert harbour.seats() == {}
    meeting = expect(harbour.do(lambda tx: tx.meetings.current_or_next()))
    moved = (meeting.starts_at + timedelta(days=7)).strftime("%Y-%m-%d %H:%M")
    assert "moved" in harbour.confirms("clerk", f"meeting {meeting.id} date {moved} UTC").casefold()

    harbour.later(days=60)
    assert harbour.seats() == {}
    harbour.later(days=7)
    assert harbour.seats() == {"pilot": "a"}
    begins = harbour.do(lambda tx: tx.meetings.get(meeting.id)).starts_at  # type: ignore[union-attr]
    assert harbour.ends()["pilot"] == begins + timedelta(days=2 * 365)


def test_whoever_leaves_before_the_term_begins_does_not_take_the_seat(founded: Founded) -> None:
    harbour = founded("abc")
    harbour.call("keeper until “in 2d” as timely", "a", "b")
    harbour.later(days=2)
    harbour.told("clerk")
    harbour.says("clerk", "left a yes")

    harbour.later(days=60)
    assert list(harbour.seats().values()) == ["b"]
    assert "Still vacant: Keeper 1" in harbour.told("clerk")


def test_a_constituency_votes_for_its_own_seats(founded: Founded) -> None:
    harbour = founded("abc")
    ministries = [harbour.ministry(letter) for letter in "xyz"]
    election = harbour.call("consul until “in 2d” as own", "x", "y")
    assert "Only organisations in this constituency can vote" in harbour.says("a", f"election {election}")
    vote = harbour.opens(election)

    assert set(vote.rule.units) == {f"o{number}" for number in ministries}
    assert "is not eligible to take part" in harbour.says("a", f"vote {vote.id} a")


def test_the_form_of_a_seat_keeps_its_term_and_has_another_for_a_vacancy(founded: Founded) -> None:
    harbour = founded("ab")
    harbour.says("clerk", "seat pilot a until 2027-03-01 09:30")
    ends = harbour.ends()["pilot"]
    form = as_form(harbour.chats_form("clerk", "seat pilot"))
    assert [field.name for field in form.inputs] == ["person", "stand_in", "until"]
    assert save(harbour, "clerk", form).view.title == "No changes were made"

    assert not save(harbour, "clerk", form, stand_in="b").refused
    assert harbour.ends()["pilot"] == ends

    vacancy = as_form(harbour.chats_form("clerk", form.others[0]))
    question = save(harbour, "clerk", vacancy, reason="Moved on")
    assert "pilot" in harbour.seats()
    harbour.agrees("clerk", question)
    assert "pilot" not in harbour.seats()


def test_a_wrong_end_of_term_is_reported_at_its_field(office: Office) -> None:
    office.member("Sue", "secretary")
    seat = office.do(lambda tx: tx.seats.all()[0].slug)

    answer = office.asks("Sue", "seat", Args.from_form({"seat": seat, "person": "Sue", "until": "some day"}))

    assert answer.about == "until"
