"""A delegate who comes later, and one who comes back."""

from bot.domain.community import OrganisationRow
from bot.domain.people.people import Member
from bot.people.organisation_import import import_organisations
from bot.people.signing_in import sign_in
from bot.ports import Transaction
from bot.requests import Hints
from tests.rigs.finding import code_in
from tests.rigs.office import HOME, Office


def voters(office: Office) -> list[str]:
    """The delegates and alternates of the organisation."""

    def named(tx: Transaction) -> list[str]:
        delegated = tx.delegations.of_organisation(office.home(tx).id)
        return [f"{tx.people.member(one.member_id).name}: {one.rank}" for one in delegated]

    return office.do(named)


def invite(office: Office, person: str) -> str:
    """The code of an invitation."""
    return code_in(office.says("clerk", f"invite “{HOME}” {person}"))


def enter(office: Office, code: str) -> None:
    assert office.do(lambda tx: sign_in(tx, code, Hints()))


def test_the_present_delegate_votes_until_the_new_one_has_come(delegated: Office) -> None:
    code = invite(delegated, "Ben Okoro ben@example.org")

    answer = delegated.says("clerk", f"delegate “{HOME}” ben@example.org")

    assert "will take over the voting rights after signing in for the first time" in answer
    assert voters(delegated) == ["ana: delegate"]
    assert "when they first sign in" in delegated.says("clerk", f"delegates {HOME}")

    delegated.says("clerk", f"delegate “{HOME}” ana")
    assert "when they first sign in" not in delegated.says("clerk", f"delegates {HOME}"), "it was taken back"
    delegated.says("clerk", f"delegate “{HOME}” ben@example.org")
    enter(delegated, code)

    assert voters(delegated) == ["Ben Okoro: delegate"]
    assert "when they first sign in" not in delegated.says("clerk", f"delegates {HOME}")

    invite(delegated, "Cleo Park cleo@example.org")
    delegated.says("clerk", f"delegate “{HOME}” cleo@example.org alternate")
    assert voters(delegated) == ["Ben Okoro: delegate", "Cleo Park: alternate"], "nobody held it before"


def test_a_seat_keeps_its_holder_until_the_new_one_has_come(delegated: Office) -> None:
    code = invite(delegated, "Ben Okoro ben@example.org")
    delegated.says("clerk", "seat sag-lead-agency ana")

    assert "ana will keep the seat" in delegated.says("clerk", "seat sag-lead-agency ben@example.org")
    enter(delegated, code)
    assert "now holds the seat" in delegated.says("clerk", "seat sag-lead-agency ben@example.org")


def test_whoever_left_and_is_invited_again_is_merged_by_a_press(delegated: Office) -> None:
    def find(tx: Transaction) -> list[Member]:
        return list(tx.people.find_by_email("ben@example.org"))

    enter(delegated, invite(delegated, "Ben Okoro ben@example.org"))
    (before,) = delegated.do(find)
    delegated.says("clerk", "left ben@example.org yes")

    receipt = delegated.types("clerk", f"invite “{HOME}” Ben Okoro Ben@Example.org")
    assert len(delegated.do(find)) == 2
    delegated.presses("clerk", receipt, "Same person")

    (now,) = delegated.do(find)
    assert now.organisation_id == before.organisation_id

    delegated.do(lambda tx: tx.organisations.add("Harbour Aid", tx.community.kinds[0].slug, votes=True))
    refused = delegated.says("clerk", "invite “Harbour Aid” Ben Okoro ben@example.org")
    assert "A person can only belong to one organisation at a time" in refused
    assert len(delegated.do(find)) == 1


def test_the_secretary_is_asked_if_a_corrected_address_belongs_to_somebody_else(delegated: Office) -> None:
    enter(delegated, invite(delegated, "Ben Okoro ben@example.org"))
    invite(delegated, "Benjamin")

    assert "Is this the same person?" not in delegated.says("clerk", "person Benjamin mail b@example.org")
    answer = delegated.says("clerk", "person Benjamin mail Ben@example.org")

    assert "Is this the same person?" in answer
    assert "Ben Okoro" in answer


def test_the_secretary_is_asked_if_somebody_who_left_is_on_a_new_list(delegated: Office) -> None:
    enter(delegated, invite(delegated, "Ben Okoro ben@example.org"))
    delegated.says("clerk", "left ben@example.org yes")
    row = OrganisationRow("Harbour Aid", "ngo", True, "", "Ben Okoro", "", "ben@example.org", "")
    delegated.do(lambda tx: import_organisations(tx, [row]))

    delegated.presses("clerk", delegated.types("clerk", "secretariat"), "Same person")

    (ben,) = delegated.do(lambda tx: tx.people.find_by_email("ben@example.org"))
    assert delegated.do(lambda tx: tx.delegations.of_member(ben.id))
