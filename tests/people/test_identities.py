"""Every person has one entry, even if they are listed, invited again and write from a chat program."""

from datetime import timedelta

import pytest

from bot.domain.community import OrganisationRow
from bot.domain.expecting import expect
from bot.domain.people.delegations import Rank
from bot.domain.people.people import Member, Platform
from bot.people.organisation_import import import_organisations
from bot.people.signing_in import sign_in
from bot.ports import Transaction
from bot.prompts.kinds import list_to_dos
from bot.requests import Hints
from tests.rigs.finding import code_in
from tests.rigs.office import WORDS, Office

ANA = "ana@example.org"
HARBOUR = "Harbour Aid"
ROW = OrganisationRow(HARBOUR, "ngo", True, "", "Ana Reyes", "", ANA, "")


def called(office: Office, name: str) -> list[Member]:
    return office.do(lambda tx: list(tx.people.find_by_name(name)))


def _find_voter(tx: Transaction, rank: Rank = Rank.DELEGATE) -> Member:
    held = tx.delegations.of_organisation(expect(tx.organisations.find_by_name(HARBOUR)).id)
    return tx.people.member(next(d.member_id for d in held if d.rank is rank))


def delegate(office: Office, rank: Rank = Rank.DELEGATE) -> Member:
    """The person who votes for the organisation."""
    return office.do(lambda tx: _find_voter(tx, rank))


def platforms(office: Office, member: Member) -> set[Platform]:
    return {i.key.platform for i in office.do(lambda tx: tx.accounts.of_member(member.id))}


def test_a_delegate_on_the_list_who_writes_from_slack_has_their_mandate(listed: Office) -> None:
    answer = listed.writes("U1", name="ana", mail="ANA@example.org", zone="Asia/Manila")

    assert HARBOUR in answer
    assert "Ana Reyes" in answer
    assert "Asia/Manila" in answer
    assert platforms(listed, delegate(listed)) == {Platform.SLACK}
    assert len(called(listed, "Ana")) == 1


def test_a_workspace_of_another_organisation_gives_nobody_a_mandate_and_the_secretariat_is_asked(
    listed: Office,
) -> None:
    listed.do(lambda tx: tx.tenants.admit(Platform.SLACK, "T1", listed.home(tx).id))

    assert HARBOUR not in listed.writes("U1", name="Ana Reyes", mail=ANA)

    assert platforms(listed, delegate(listed)) == set()
    listed.writes("U1", name="Ana Reyes", mail=ANA)
    desk = listed.types("sol", "secretariat")
    assert "uses a workspace that belongs to" in str(desk)
    listed.presses("sol", desk, "Same person")
    assert HARBOUR in listed.writes("U1", name="Ana Reyes", mail=ANA)


def test_a_delegate_is_recognised_by_email_in_their_organisations_own_workspace(listed: Office) -> None:
    def owned(tx: Transaction) -> None:
        organisation = expect(tx.organisations.find_by_name(HARBOUR))
        tx.tenants.admit(Platform.SLACK, "T1", organisation.id)

    listed.do(owned)

    assert HARBOUR in listed.writes("U1", name="ana", mail=ANA)


def test_a_list_loaded_after_somebody_wrote_finds_them(office: Office) -> None:
    office.do(lambda tx: tx.tenants.admit(Platform.SLACK, "T1", None))
    office.writes("U1", name="Ana Reyes", mail=ANA)
    office.do(lambda tx: import_organisations(tx, [ROW]))

    assert HARBOUR in office.writes("U1", "me", name="Ana Reyes", mail=ANA)
    assert len(called(office, "Ana")) == 1


def test_an_email_address_from_a_workspace_that_is_not_admitted_links_no_account(listed: Office) -> None:
    listed.writes("U1", "help", tenant="T9", name="Eve", mail=ANA)

    assert platforms(listed, delegate(listed)) == set()
    assert [m.name for m in called(listed, ANA)] == ["Ana Reyes"]


@pytest.mark.parametrize("again", ["Mia Roth", "mia  roth", "Mia Roth mia@example.org"])
def test_an_invitation_sent_again_replaces_the_earlier_code(listed: Office, again: str) -> None:
    other = code_in(listed.says("sol", f"invite “{HARBOUR}” Noa Berg"))
    first = code_in(listed.says("sol", f"invite “{HARBOUR}” Mia Roth"))
    answer = listed.says("sol", f"invite “{HARBOUR}” {again}")

    assert "The previous code no longer works." in answer
    assert "This code is not valid" in listed.writes("U8", f"link {first}")
    assert HARBOUR in listed.writes("U8", f"link {code_in(answer)}")
    assert HARBOUR in listed.writes("U9", f"link {other}")


def test_after_an_invitation_a_button_invites_the_next_person_on_the_list(listed: Office) -> None:
    answer = listed.chats("sol", f"invite “{HARBOUR}” “Ana Reyes”")
    assert [button.label for button in answer.buttons] == ["Invite Ben Okoro"]

    answer = listed.chats("sol", answer.buttons[0])
    assert "Ben Okoro" in str(answer.body)
    assert [button.label for button in answer.buttons] == ["Invite a person"]


def test_whoever_is_invited_by_an_address_can_be_named_delegate_and_is_known_wherever_they_write(
    listed: Office,
) -> None:
    listed.says("sol", f"invite “{HARBOUR}” Mia Roth Mia.Roth@example.org")
    assert "Mia Roth" in listed.says("sol", f"delegate “{HARBOUR}” mia.roth@example.org")

    assert HARBOUR in listed.writes("U7", name="mia", mail="mia.roth@EXAMPLE.org")

    assert platforms(listed, delegate(listed)) == {Platform.SLACK}
    assert len(called(listed, "Mia Roth")) == 1


def test_people_of_different_organisations_cannot_be_merged(listed: Office) -> None:
    listed.member("ana")

    answer = listed.says("sol", f"same #{called(listed, 'ana')[0].id} as #{delegate(listed).id} yes")

    assert "different organisations" in answer
    assert platforms(listed, delegate(listed)) == set()


def test_a_link_to_an_entry_that_was_joined_with_another_signs_nobody_in(listed: Office) -> None:
    def linked(tx: Transaction) -> None:
        ben = tx.people.find_by_name("Ben Okoro")[0]
        tx.codes.issue("link", "sign-in", {"member": ben.id}, tx.now + timedelta(days=1))
        tx.merge_members(ben.id, _find_voter(tx).id)

    listed.do(linked)

    assert listed.do(lambda tx: sign_in(tx, "link", Hints())) is None


def test_an_unused_code_for_a_secretary_does_not_stop_invitations(listed: Office) -> None:
    payload = {"organisation": None, "name": "Sol", "mail": "", "role": "secretary"}  # of `invite-secretary`
    listed.do(lambda tx: tx.codes.issue("AAAAA-AAAAA", "invitation", payload, tx.now + timedelta(days=1)))

    assert "Share this code" in listed.says("sol", f"invite “{HARBOUR}” Zoe Hart zoe@example.org")


def test_a_link_that_waits_for_its_confirmation_is_on_the_to_do_list(listed: Office) -> None:
    def list_titles(tx: Transaction) -> list[str]:
        (sol,) = tx.people.find_by_name("sol")
        return [card.title for _, card in list_to_dos(tx, sol, WORDS("en"), "")]

    code = code_in(listed.says("sol", "link"))
    assert "Is this Slack account yours?" not in listed.do(list_titles)

    listed.writes("U8", f"link {code} yes")

    assert "Is this Slack account yours?" in listed.do(list_titles)


def test_a_match_with_a_later_import_is_a_task(office: Office) -> None:
    office.member("sol", "secretary")
    office.do(lambda tx: tx.tenants.admit(Platform.SLACK, "T1", office.home(tx).id))
    office.writes("U1", name="Ana Reyes", mail=ANA)

    office.do(lambda tx: import_organisations(tx, [ROW]))

    assert "may have two profiles" in office.says("sol", "secretariat")


def test_a_namesake_of_a_listed_person_is_linked_by_a_secretarys_press(listed: Office) -> None:
    listed.writes("U3", f"organisation {HARBOUR}", name="Ben Okoro", mail="ben@chat.example")
    assert platforms(listed, delegate(listed, Rank.ALTERNATE)) == set()

    listed.presses("sol", listed.types("sol", "secretariat"), "Same person")

    assert platforms(listed, delegate(listed, Rank.ALTERNATE)) == {Platform.SLACK}
    assert len(called(listed, "Ben Okoro")) == 1
