"""Which ballots are accepted, and the answers to others."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.args import Args
from bot.domain.people.delegations import Rank
from bot.domain.people.people import IdentityKey, Platform
from bot.domain.profiles import Kind, Secrecy
from bot.domain.votes.ballots import RESEND_WINDOW
from bot.domain.votes.receipts import format_receipt
from bot.domain.votes.rule import Option
from bot.domain.votes.stamps import format_stamped_number
from bot.ports import Transaction
from bot.requests import ConversationKey, Hints, Reply, Request
from tests.rigs.office import Office, as_card
from tests.store import scene
from tests.votes.voters import PLACES, add_voters, list_choices, open_home_vote, start_vote

INSTANT = timedelta(microseconds=1)


@pytest.mark.parametrize("late", [timedelta(0), INSTANT, scene.DAY])
def test_a_late_ballot_is_refused(office: Office, late: timedelta) -> None:
    """A ballot just before the close counts, but not one at that moment."""
    office.delegate("delegate")
    number = open_home_vote(office)
    closes_at = office.now + scene.DAY
    office.now = closes_at - INSTANT
    assert "You voted Yes" in office.says("delegate", f"vote {number} yes")

    office.now = closes_at + late

    assert "was not counted" in office.says("delegate", f"vote {number} no")
    assert [ballot.choice for ballot in office.do(lambda tx: tx.ballots.list_current(number))] == ["yes"]


@pytest.mark.parametrize("line", ["reason {}", "reason {} We have the trucks.", "fill {}", "vote {} no"])
def test_after_the_close_nobody_reads_that_their_counted_vote_does_not_count(
    office: Office, line: str
) -> None:
    office.delegate("delegate")
    number = open_home_vote(office)
    office.says("delegate", f"vote {number} yes")
    office.now += scene.DAY
    office.fire()

    answer = office.says("delegate", line.format(number))

    assert "has already closed" in answer
    assert "Your vote was received on" not in answer
    assert (
        ("Your earlier vote still counts" in answer)
        == ("was not counted" in answer)
        == line.startswith("vote")
    )


def test_the_same_vote_again_keeps_its_receipt(office: Office) -> None:
    office.delegate("delegate")
    number = open_home_vote(office)

    first, again, other = (
        office.says("delegate", f"vote {number} {choice}") for choice in ("yes", "yes", "no")
    )

    assert again == first
    (changed,) = office.do(lambda tx: tx.ballots.list_current(number))
    assert format_receipt(changed.nonce) in other
    assert format_receipt(changed.nonce) not in first


def test_secret_ballots_never_share_a_receipt(office: Office) -> None:
    """The record shows all receipts of a secret vote. Two equal ones would be from one voter."""
    office.delegate("delegate")
    number = open_home_vote(office, secrecy=Secrecy.CONFIDENTIAL)
    nonces = set()
    for _ in range(2):
        office.says("delegate", f"vote {number} yes")
        nonces |= {ballot.nonce for ballot in office.do(lambda tx: tx.ballots.list_current(number))}

    assert len(nonces) == 2


def test_the_next_vote_is_offered_while_one_waits(office: Office) -> None:
    office.delegate("delegate")
    first, second = open_home_vote(office), open_home_vote(office)

    assert "Next vote" in office.says("delegate", f"vote {first} yes")
    assert "Next vote" not in office.says("delegate", f"vote {second} yes")


@pytest.mark.parametrize(
    ("platform", "secrecy", "written"),
    [
        (Platform.TEAMS, Secrecy.OPEN, 2),
        (Platform.TEAMS, Secrecy.SEALED, 2),
        (Platform.SLACK, Secrecy.OPEN, 3),
    ],
)
def test_only_on_teams_a_quick_return_to_an_earlier_choice_is_taken_for_a_resend(
    office: Office, platform: Platform, secrecy: Secrecy, written: int
) -> None:
    add_voters(office)
    vote = start_vote(office, secrecy=secrecy)
    account, chat = IdentityKey(platform, "T1", "ana"), ConversationKey(platform, "T1", "D1", personal=True)
    office.do(lambda tx: tx.tenants.admit(platform, "T1", None))
    office.do(lambda tx: tx.accounts.add(account, vote.mover_id, Hints()))

    def press(choice: str, after: timedelta = timedelta(seconds=1)) -> int:
        office.now += after
        args = Args.from_button(format_stamped_number(vote), choice)
        office.gets(Request(office.now.isoformat(), account, chat, "vote", args, clicked_at=office.now))
        return office.do(lambda tx: tx.ballots.count_including_superseded(vote.id))

    assert [press("yes"), press("no"), press("yes")] == [1, 2, written]
    assert press("yes", RESEND_WINDOW) == written + 1


def test_nobody_votes_for_two_organisations(office: Office) -> None:
    add_voters(office)
    vote = start_vote(office, "yes")

    def move(tx: Transaction) -> None:
        other = scene.organisation(tx, "Team ben")
        tx.delegations.end_all(vote.mover_id)
        tx.people.set(vote.mover_id, organisation_id=other.id)
        tx.delegations.appoint(other.id, vote.mover_id, Rank.DELEGATE, scene.group_id(tx))

    office.do(move)

    assert "You have already voted on behalf of another organisation" in office.says("ana", "vote 1 no")
    assert list_choices(office) == ["yes"]


def test_an_organisation_that_stays_out_cannot_vote(office: Office) -> None:
    add_voters(office)
    start_vote(office)
    office.confirms("ana", "stay out 1")
    assert "is recused" in office.says("ana", "fill 1")
    assert "You have no pending votes" in office.says("ana", "fill")

    assert "is recused from this vote" in office.says("ana", "vote 1 yes")
    assert list_choices(office) == []


def type_ballot(office: Office, words: str) -> Reply:
    """Ana types these words after the number of vote 1."""
    return office.asks("ana", "vote", Args.from_text(f"1 {words}", line=f"vote 1 {words}"))


CROSSED = (Option("a", (("en", "Plan B"),)), Option("b", (("en", "Plan C"),)))


@pytest.mark.parametrize(
    ("kind", "options", "words", "choices"),
    [
        (Kind.MOTION, scene.OPTIONS, "yes for Team ana", ["yes"]),
        (Kind.MOTION, scene.OPTIONS, "yes, adopt the list", ["yes"]),
        (Kind.MOTION, scene.OPTIONS, "yes, adopt the budget", []),
        (Kind.IRV, PLACES, "Oslo, then Lima", ["b>a"]),
        (Kind.IRV, PLACES, "we prefer Oslo > Lima", []),
        (Kind.PLURALITY, CROSSED, "Plan B", ["a"]),
        (Kind.PLURALITY, CROSSED, "B", []),
    ],
)
def test_a_typed_sentence_counts_only_if_it_has_one_meaning(
    office: Office, kind: Kind, options: tuple[Option, ...], words: str, choices: list[str]
) -> None:
    add_voters(office)
    start_vote(office, kind=kind, options=options, question=(("en", "Adopt the list?"),))

    type_ballot(office, words)

    assert list_choices(office) == choices


def test_a_choice_in_another_language_counts(office: Office) -> None:
    add_voters(office)
    start_vote(office)

    office.fills("ana", "vote", {"vote": "1", "choice": "oui"})

    assert list_choices(office) == ["yes"]


def test_a_question_is_no_ballot_but_its_answer_offers_the_choices(office: Office) -> None:
    add_voters(office)
    start_vote(office)

    asked = as_card(type_ballot(office, "yes?").view)
    assert list_choices(office) == []

    office.chats("ana", next(button for button in asked.buttons if button.label == "No"))
    assert list_choices(office) == ["no"]


def test_a_veto_counts_only_with_a_reason(office: Office) -> None:
    add_voters(office)
    start_vote(office, "no", threshold=replace(scene.RULE.threshold, veto=True))
    assert list_choices(office) == []

    office.says("ana", "vote 1 no because we have no trucks")

    assert list_choices(office) == ["no"]
