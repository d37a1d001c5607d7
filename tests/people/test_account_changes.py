"""A secretary only proposes a change to somebody's accounts, and a code makes nobody somebody else."""

import re
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.domain.expecting import expect
from bot.domain.refusal import Refusal
from bot.people.closed_accounts import record_account_status
from bot.people.identity_rules import issue_operator_code
from bot.people.sign_in_links import send_sign_in_link
from bot.people.signing_in import sign_in
from bot.people.start_codes import issue_start_code
from bot.ports import ContentRejected
from bot.requests import Hints
from tests.crowd.screens import read_view
from tests.people.accounts_rig import TENANTS, Account, Community
from tests.rigs.finding import code_in

ANA = "ana@example.org"
NEW = "new@example.org"
SHUT_OUT = "This account cannot take part in vote"
ANNOUNCEMENT = "Your profile has changed"


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Community]:
    with Community(tmp_path) as club:
        yield club


@pytest.fixture
def ana(club: Community) -> Account:
    """She uses Slack, and has verified her address."""
    ana = club.slack("Ana Reyes", ANA)
    member_id = ana.member.id
    club.do(lambda tx: tx.mailboxes.confirm(member_id, ANA))
    return ana


def open_vote(club: Community, *, is_secret: bool = False) -> None:
    rule = " as plenary-secret-motion" if is_secret else ""
    club.sam.chooses(f"motion plenary “Replace the treasurer?”{rule} closes in 14d", "Open voting")


def sign_in_by_email(club: Community, address: str) -> Account:
    club.do(lambda tx: send_sign_in_link(tx, address))
    return expect(club.browser(re.findall(r"code=([\w-]+)", club.list_emails(address)[-1])[0]))


def count_ballots(club: Community, vote_id: int) -> int:
    return len(club.do(lambda tx: tx.ballots.list_including_superseded(vote_id)))


def test_a_new_address_applies_when_the_member_agrees(club: Community, ana: Account) -> None:
    open_vote(club)
    for _ in range(2):
        assert "Waiting for agreement" in club.sam.says(f"person {ANA} mail {NEW}")
    assert ana.member.mail == ANA
    assert ana.inbox.count("Sam Lee from the secretariat has proposed this") == 1

    ana.answers("Yes, use this address")

    assert any(f"is now {NEW}" in email for email in club.list_emails(ANA))
    assert "has been changed" in club.sam.inbox
    assert SHUT_OUT not in sign_in_by_email(club, NEW).says("vote 1 yes")


def test_an_objection_ends_the_proposal(club: Community, ana: Account) -> None:
    club.sam.says(f"person {ANA} mail {NEW}")
    ana.answers("No, it is not mine")

    club.passes(days=4)

    assert ana.member.mail == ANA
    assert "Ana Reyes has objected" in club.sam.inbox


def test_an_address_without_agreement_gives_no_vote_in_open_votes(club: Community, ana: Account) -> None:
    own_browser = sign_in_by_email(club, ANA)
    open_vote(club, is_secret=True)
    ana.says("vote 1 no")
    club.sam.says(f"person {ANA} mail {NEW}")
    club.passes(hours=71)
    assert ana.member.mail == ANA
    club.passes(hours=2)
    assert ANNOUNCEMENT in ana.inbox

    intruder = sign_in_by_email(club, NEW)
    further = club.teams("Mallory")
    further.chooses(f"link {code_in(intruder.says('link'))}", "Yes, that is me")
    intruder.chooses("link pending", "Yes, link it")

    for account in (intruder, further):
        assert account.member == ana.member
        assert SHUT_OUT in account.says("vote 1 yes")
        assert SHUT_OUT in account.says("recuse 1")
    assert count_ballots(club, 1) == 1
    assert "The account “Mallory” in Teams (Northstar Aid)" in ana.inbox
    assert SHUT_OUT not in own_browser.says("vote 1 no") + ana.says("vote 1 no")
    open_vote(club)
    intruder.says("vote 2 yes")
    assert count_ballots(club, 2) == 1


def test_the_three_days_count_from_the_delivery(club: Community, ana: Account) -> None:
    club.sam.says(f"person {ANA} mail {NEW}")
    club.now += timedelta(hours=20)  # nothing is sent in this time

    club.passes(hours=71)
    assert ana.member.mail == ANA
    club.passes(hours=2)
    assert ana.member.mail == NEW


def test_a_proposal_that_is_never_delivered_goes_to_the_other_secretaries(
    club: Community, ana: Account
) -> None:
    sol = club.secretary("Sol Okoye")
    club.chat.failures.append(ContentRejected("no such channel"))
    club.sam.says(f"person {ANA} mail {NEW}")

    club.passes(hours=25)

    assert not ana.messages
    assert "The proposal has been withdrawn" in sol.answers("Stop this change")
    club.passes(days=4)
    assert ana.member.mail == ANA


def test_a_proposal_ends_with_the_office_of_its_secretary(club: Community, ana: Account) -> None:
    club.secretary("Sol Okoye")
    club.sam.says(f"person {ANA} mail {NEW}")
    sam_id = club.sam.member.id
    club.do(lambda tx: tx.people.remove_roles(sam_id))

    club.passes(days=4)

    assert ana.member.mail == ANA


def test_somebody_with_a_closed_account_is_invited_after_three_days(club: Community) -> None:
    sol, ben = club.secretary("Sol Okoye"), club.slack("Ben Okoro")
    open_vote(club)
    club.do(lambda tx: record_account_status(tx, ben.key, is_closed=True))

    club.sam.says(f"keep-member {ben.reference} mail {NEW}")

    assert "Ben Okoro cannot be asked" in sol.inbox
    assert "No invitation is waiting" in club.sam.says(f"show-code {ben.reference}")
    assert not club.list_emails(NEW)
    assert "may have left" not in sol.says("secretariat")
    club.passes(hours=73)
    (invitation,) = club.list_emails(NEW)
    browser = expect(club.browser(re.findall(r"code=([\w-]+)", invitation)[0]))
    assert browser.member == ben.member
    assert SHUT_OUT in browser.says("vote 1 yes")


def test_an_invitation_for_a_member_needs_her_agreement_and_spares_her_secret_ballot(
    club: Community, ana: Account
) -> None:
    open_vote(club, is_secret=True)
    ana.says("vote 1 no")
    assert "Show code" not in club.sam.says(f"invite Ana Reyes {ANA}")
    assert "No invitation is waiting" in club.sam.says(f"show-code {ANA}")
    ana.answers("Yes, invite me")

    browser = expect(club.browser(code_in(club.sam.answers("Show code"))))

    assert SHUT_OUT in browser.says("vote 1 yes")
    assert ANNOUNCEMENT in ana.inbox
    assert "No invitation is waiting" in club.sam.says(f"show-code {ANA}")


@pytest.mark.parametrize("line", ["same {ana} as {sam} yes", "same {sam} as {ana} yes"])
def test_a_secretary_cannot_merge_a_member_into_herself(club: Community, ana: Account, line: str) -> None:
    club.sam.says(line.format(ana=ana.reference, sam=club.sam.reference))

    assert "Is this Slack account yours?" in ana.inbox
    ana.answers("No, it is not mine")
    club.passes(days=4)
    assert ana.member != club.sam.member


@pytest.mark.parametrize("line", ["same {ana} as {other} yes", "same {other} as {ana} yes"])
def test_a_merge_of_two_members_needs_both(club: Community, ana: Account, line: str) -> None:
    other = club.teams("Annie")
    club.sam.says(line.format(ana=ana.reference, other=other.reference))

    assert "Confirm there as well" in other.answers("Yes, link it")
    assert ana.member != other.member
    assert "Accounts linked" in ana.answers("Yes, link it")

    assert ana.member == other.member
    assert "Profiles merged" in club.sam.inbox


def test_a_merge_without_her_agreement_gives_the_other_account_no_vote_in_open_votes(
    club: Community, ana: Account
) -> None:
    open_vote(club)
    other = club.teams("Annie")
    club.sam.says(f"same {ana.reference} as {other.reference} yes")
    other.answers("Yes, link it")

    club.passes(hours=73)

    assert ana.member == other.member
    assert ANNOUNCEMENT in ana.inbox
    assert SHUT_OUT in other.says("vote 1 yes")
    ana.says("vote 1 no")
    assert count_ballots(club, 1) == 1


def test_a_waiting_account_is_linked_when_the_member_agrees(club: Community, ana: Account) -> None:
    second = club.teams("Ana Reyes")
    club.sam.chooses("secretariat", "Same person")
    assert "Stop this change" in club.sam.says("secretariat")

    ana.answers("Yes, link it")

    assert ana.member == second.member


def test_a_merge_with_a_listed_profile_brings_no_address_and_no_link(club: Community) -> None:
    ben = club.slack("Ben Okoro", "ben@example.org")
    club.sam.says(f"invite Maud Lee {NEW}")
    (invitation,) = club.list_emails(NEW)
    club.sam.says(f"same {ben.reference} as {NEW} yes")

    club.passes(hours=73)

    assert (ben.member.mail, len(club.list_names())) == ("ben@example.org", 2)
    assert club.browser(re.findall(r"code=([\w-]+)", invitation)[0]) is None


def test_a_tie_stays_a_tie_if_two_profiles_are_merged_before_the_close(club: Community, ana: Account) -> None:
    other = club.teams("Ana Quill")
    club.slack("Ben Okoro")  # he does not vote, so the vote stays open
    open_vote(club)
    for account, choice in ((ana, "yes"), (other, "yes"), (club.sam, "no")):
        account.says(f"vote 1 {choice}")

    club.sam.says(f"same “Ana Quill” as {ANA} yes")
    for account in (ana, other):
        account.answers("Yes, link it")

    club.passes(days=15)
    assert "1 for, 1 against" in ana.says("result 1")


def test_a_code_is_shown_only_on_request_and_is_refused_to_its_issuer(club: Community) -> None:
    receipt = club.sam.types(f"invite Maud Lee {NEW}")
    assert not re.search(r"\w{5}-\w{5}", read_view(receipt))
    code = code_in(read_view(club.sam.presses(receipt, "Show code")))

    assert "you have issued it yourself" in club.sam.says(code)

    assert club.list_names() == ["Sam Lee", "Maud Lee"]
    assert expect(club.browser(code)).member.name == "Maud Lee"


def test_a_member_who_enters_a_code_is_asked(club: Community, ana: Account) -> None:
    code = code_in(club.sam.chooses("invite Maud Lee", "Show code"))

    question = ana.types(code)
    ana.says("yes")

    assert question.title == "Are you Maud Lee?"
    assert club.list_names() == ["Sam Lee", "Ana Reyes", "Maud Lee"]
    ana.presses(question, "Yes, that is me")
    assert club.list_names() == ["Sam Lee", "Maud Lee"]


def test_a_code_that_a_secretary_has_seen_gives_no_vote_in_open_secret_votes(club: Community) -> None:
    code = code_in(club.sam.chooses("invite Maud Lee", "Show code"))
    open_vote(club, is_secret=True)
    open_vote(club)

    maud = expect(club.browser(code))

    assert SHUT_OUT in maud.says("vote 1 yes")
    maud.says("vote 2 yes")
    assert (count_ballots(club, 1), count_ballots(club, 2)) == (0, 1)


def test_an_account_that_cannot_take_part_is_offered_no_ballot(club: Community) -> None:
    code = code_in(club.sam.chooses("invite Maud Lee", "Show code"))
    open_vote(club, is_secret=True)

    maud = expect(club.browser(code))

    for card in (maud.types("vote 1"), maud.types("own 1")):
        assert SHUT_OUT in read_view(card)
        assert "Yes" not in {button.label for button in card.buttons}
    assert "no more pending votes" in maud.says("nextvote")


def test_a_code_ends_when_its_person_has_come_in_another_way(club: Community) -> None:
    code = code_in(club.sam.chooses(f"invite Maud Lee {NEW}", "Show code"))
    club.teams("Maud Lee", NEW)

    assert "no longer works" in club.teams("Mallory").says(code)
    assert club.browser(code) is None


@pytest.mark.usefixtures("ana")
@pytest.mark.parametrize(
    ("line", "name"), [(f"Ben Reyes {ANA}", "Ben Reyes"), (f"Ana Reyes {NEW}", "Ana Reyes (2)")]
)
def test_an_invitation_with_a_known_address_or_name_asks(club: Community, line: str, name: str) -> None:
    question = club.sam.types(f"invite {line}")
    assert question.title == "Is this the same person?"
    assert club.list_names() == ["Sam Lee", "Ana Reyes"]

    club.sam.presses(question, "Not the same person")

    assert club.list_names() == ["Sam Lee", "Ana Reyes", name]
    assert "two profiles" not in club.sam.says("secretariat")


def test_her_own_new_address_is_announced_to_the_old_one(club: Community, ana: Account) -> None:
    club.passes(minutes=3)
    ana.says(f"mail {NEW}")

    ana.says(f"mail {code_in(club.list_emails(NEW)[0])}")

    assert f"is now {NEW}" in club.list_emails(ANA)[0]


def test_the_operators_code_opens_the_profile_of_that_name_at_once(club: Community) -> None:
    code, _ = club.do(lambda tx: issue_operator_code(tx, "sam lee", timedelta(days=1)))
    open_vote(club, is_secret=True)

    browser = expect(club.browser(code))

    assert browser.member == club.sam.member
    assert ANNOUNCEMENT in club.sam.inbox
    assert SHUT_OUT not in browser.says("vote 1 yes")


def test_the_operator_has_to_say_which_namesake_is_meant(club: Community, ana: Account) -> None:
    club.teams("Ana Reyes")
    club.sam.chooses("secretariat", "Not the same person")

    with pytest.raises(Refusal, match="Several members"):
        club.do(lambda tx: issue_operator_code(tx, "Reyes, Ana", timedelta(days=1)))

    assert club.do(lambda tx: issue_operator_code(tx, ANA, timedelta(days=1)))[1] == ana.member


def test_the_setup_code_brings_back_a_secretary_whose_account_was_closed(club: Community) -> None:
    club.do(lambda tx: record_account_status(tx, club.sam.key, is_closed=True))
    code = club.do(lambda tx: issue_start_code(tx, list(TENANTS.items())[:2]))
    new_account = club.teams("Sam Lee")

    new_account.says(f"start {code}")

    assert new_account.member == club.sam.member


def test_removing_a_member_and_inviting_her_again_does_not_open_her_ballot(
    club: Community, ana: Account
) -> None:
    open_vote(club, is_secret=True)
    club.slack("Ben Okoro")
    ana.says("vote 1 no")
    club.sam.says(f"left {ana.reference} yes")
    club.sam.chooses(f"invite Ana Reyes {NEW}", "Same person")
    further = club.teams("Mallory")
    further.chooses(f"link {code_in(ana.says('link'))}", "Yes, that is me")
    ana.answers("Yes, link it")

    assert SHUT_OUT in further.says("vote 1 yes")


def test_an_account_without_agreement_cannot_object_or_withdraw_her_objection(
    club: Community, ana: Account
) -> None:
    club.sam.chooses("motion plenary “Paint the shed?” as record-call", "Open voting")
    ana.says("object 1 It is too wet")
    club.sam.says(f"person {ANA} mail {NEW}")
    club.passes(hours=73)

    intruder = sign_in_by_email(club, NEW)

    assert SHUT_OUT in intruder.says("retract 1")
    assert SHUT_OUT in intruder.says("object 1 It is too dry")


def test_a_merge_without_agreement_removes_no_ballot_from_an_open_vote(club: Community, ana: Account) -> None:
    sol, ben = club.secretary("Sol Okoye"), club.slack("Ben Okoro")
    open_vote(club)
    for account in (ana, ben):
        account.says("vote 1 no")
    club.sam.says(f"same {ana.reference} as {ben.reference} yes")
    assert "1 change to a profile is waiting" in sol.says("secretariat")

    club.passes(days=4)
    assert SHUT_OUT not in ana.says("vote 1 no") + ben.says("vote 1 no")
    assert ana.member != ben.member

    club.passes(days=11)
    assert "0 for, 2 against" in ana.says("result 1")
    assert ana.member == ben.member


def test_a_merge_without_any_answer_leaves_the_voter_her_own_account(club: Community, ana: Account) -> None:
    open_vote(club)
    other = club.teams("Annie")
    club.sam.says(f"same {ana.reference} as {other.reference} yes")

    club.passes(hours=73)

    assert SHUT_OUT in other.says("vote 1 yes")
    assert SHUT_OUT not in ana.says("vote 1 no")


def test_an_agreed_invitation_is_emailed(club: Community) -> None:
    ben = club.slack("Ben Okoro", "ben@example.org")
    club.sam.chooses(f"invite Ben Okoro {NEW}", "Same person")
    ben.answers("Yes, invite me")

    (invitation,) = club.list_emails(NEW)

    assert expect(club.browser(re.findall(r"code=([\w-]+)", invitation)[0])).member == ben.member


@pytest.mark.parametrize("is_same_browser", [True, False])
def test_somebody_who_came_with_a_code_gets_a_sign_in_link(club: Community, is_same_browser: bool) -> None:
    maud = expect(club.browser(code_in(club.sam.chooses(f"invite Maud Lee {NEW}", "Show code"))))
    open_vote(club, is_secret=True)
    club.do(lambda tx: send_sign_in_link(tx, NEW))
    code = re.findall(r"code=([\w-]+)", club.list_emails(NEW)[-1])[0]
    signed_in_id = maud.member.id if is_same_browser else None

    key = expect(club.do(lambda tx: sign_in(tx, code, Hints(), signed_in_id)))

    # In another browser it may be the secretary, who has chosen the address.
    assert (SHUT_OUT in Account(club, key, "", "").says("vote 1 yes")) is not is_same_browser
    assert SHUT_OUT not in maud.says("vote 1 no")
    assert club.do(lambda tx: tx.mailboxes.list_email_readers()) == [maud.member.id]


def test_a_member_who_enters_a_code_can_still_sign_in_with_the_verified_address(club: Community) -> None:
    club.sam.says(f"invite Ana Reyes {ANA}")
    ana = sign_in_by_email(club, ANA)
    club.sam.says(f"invite A. Reyes {NEW}")

    ana.chooses(f"link {code_in(club.sam.says(f'show-code {NEW}'))}", "Yes, that is me")

    assert ana.member.mail == ANA
    assert sign_in_by_email(club, ANA).member.id == ana.member.id


def test_somebody_who_has_signed_in_since_the_proposal_is_asked_too(club: Community, ana: Account) -> None:
    club.sam.says(f"invite Maud Lee {NEW}")
    club.sam.says(f"same {NEW} as {ANA} yes")
    maud = sign_in_by_email(club, NEW)

    assert "The other account has been asked too" in ana.answers("Yes, link it")

    assert ana.member != maud.member
    assert "Is this Slack account yours?" in club.list_emails(NEW)[-1]


def test_somebody_whose_account_is_opened_again_is_asked_before_the_proposal_applies(club: Community) -> None:
    ben = club.slack("Ben Okoro")
    club.do(lambda tx: record_account_status(tx, ben.key, is_closed=True))
    club.sam.says(f"keep-member {ben.reference} mail {NEW}")
    club.passes(days=1)

    club.do(lambda tx: record_account_status(tx, ben.key, is_closed=False))
    club.passes(days=3)

    assert not club.list_emails(NEW)
    assert "Nothing has changed" in ben.answers("No, do not invite me")
