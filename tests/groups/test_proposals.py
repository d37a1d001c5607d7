"""Groups proposed by delegates: people can join after the approval. Groups in the file are not affected."""

from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from bot.args import Args, split_command
from bot.domain.community_comparison import CommunityFileRefused
from bot.domain.expecting import expect
from bot.domain.groups.groups import Group, GroupState
from bot.facts.missing import find_meeting_gaps
from bot.people import founding
from bot.ports import Transaction
from bot.views import to_plain_text
from tests.groups.steps import founding_again
from tests.rigs.office import Office, as_form, find_group, read_untouched
from tests.rigs.timely import Timely

FORM = {
    "name": "Cash and Markets",
    "name-fr": "Espèces et marchés",
    "kind": "working",
    "purpose": "Agree how to pay in cash.",
    "objectives": "Compare providers\nAgree on a standard",
    "end": "2028-12-31",
    "deliverables": "A comparison 2027-03-31",
}


def cash(tx: Transaction) -> Group:
    return find_group(tx, "cash-and-markets")


def proposed(office: Timely) -> Timely:
    assert "The secretariat has been notified" in office.fills("a", "propose", FORM)
    return office


def approved(office: Timely) -> Timely:
    proposed(office)
    assert "This group has been approved" in office.says(
        "clerk", "group “Cash and Markets” approve under “Decision 9”"
    )
    return office


def test_a_delegate_fills_in_a_form_with_a_name_in_each_language(delegates: Timely) -> None:
    form = delegates.says("a", "propose “Cash and Markets”")

    for field in ("name", "name-fr", "kind", "purpose", "objectives", "end", "deliverables"):
        assert f'"name":"{field}"' in form
    assert '"value":"Cash and Markets"' in form
    delegates.member("plain")
    assert "Only the delegate of an organisation" in delegates.reads("plain", "propose Cash")


def test_a_proposed_group_is_listed_as_such_and_takes_nobody(delegates: Timely) -> None:
    proposed(delegates)

    assert "Cash and Markets | working group | proposed | 0" in delegates.reads("b", "groups")
    for words in ("join cash-and-markets", "join “espèces et marchés”"):
        assert "is still awaiting approval" in delegates.reads("b", words)
    shown = delegates.reads("b", "mandate cash-and-markets")
    assert "This mandate is a draft and has not been adopted yet." in shown
    assert "2. Agree on a standard" in shown
    assert "[group cash-and-markets approve]" in delegates.told("clerk")
    assert "is still awaiting approval" in delegates.reads(
        "clerk", "adopt cash-and-markets under “Decision 9”"
    )


def test_approval_founds_it_with_the_mandate_that_was_proposed(delegates: Timely) -> None:
    proposed(delegates)
    delegates.later(days=40)
    form = delegates.says("clerk", "group cash-and-markets approve")
    assert "Agree how to pay in cash." in form
    assert "Only the secretariat" in delegates.reads("a", "group cash-and-markets approve under “Decision 9”")

    delegates.says("clerk", "group cash-and-markets approve under “Decision 9”")

    found = delegates.do(cash)
    assert (found.state, found.founded_at) == (GroupState.APPROVED, delegates.now)
    mandate = expect(delegates.do(lambda tx: tx.mandates.get_current(found.id)))
    assert (mandate.version, mandate.decision) == (1, "Decision 9")
    assert mandate.charter.start.isoformat() == "2026-09-01"
    assert delegates.do(lambda tx: tx.mandates.get_draft(found.id)) is None
    assert "This group has been approved and is open to new members." in delegates.told("a")


def test_whoever_joins_in_the_first_two_weeks_is_a_founder_and_the_third_makes_it_active(
    delegates: Timely,
) -> None:
    approved(delegates)
    for letter, days, founder, state in (
        ("a", 14, True, "approved"),
        ("b", 1, False, "approved"),
        ("c", 0, False, "active"),
    ):
        delegates.later(days=days)
        assert "You represent" in delegates.reads(letter, "join cash and markets")
        found = delegates.do(cash)
        (joined,) = list(delegates.do(lambda tx: tx.memberships.of_group(cash(tx).id)))[-1:]
        assert (joined.founder, found.state.value) == (founder, state), letter


@pytest.mark.parametrize(
    "said",
    [
        {"name": "Training"},
        {"name": "ACHATS"},
        {"name": "Money", "name-fr": "Formation"},
        {"name": "service-provision"},
    ],
)
def test_a_name_of_another_group_in_any_language_is_refused(delegates: Timely, said: dict[str, str]) -> None:
    before = len(delegates.do(lambda tx: tx.groups.all()))

    assert "is already used by another group" in " ".join(
        delegates.fills("a", "propose", {**FORM, **said}).split('","')
    )
    assert len(delegates.do(lambda tx: tx.groups.all())) == before


def test_the_names_of_a_proposed_group_are_reserved(delegates: Timely) -> None:
    proposed(delegates)
    for said in (FORM, {**FORM, "name": "Other", "name-fr": "ESPECES et marchés"}):
        assert "already used by another group" in delegates.fills("b", "propose", said)

    delegates.fills("b", "propose", {**FORM, "name": "Cash and: Markets", "name-fr": ""})
    assert "cash-and-markets-2" in {g.slug for g in delegates.do(lambda tx: tx.groups.all())}


@pytest.mark.parametrize(
    ("said", "words"),
    [
        ({"name": "!!!"}, "would not be able to type it"),
        ({"name": "x" * 61}, "A name can have up to"),
        ({"name": "a b c d e f g h i"}, "A name can have up to"),
        ({"kind": "plenary"}, "cannot propose a group of type"),
        ({"end": "2026-01-01"}, "cannot end before"),
        ({"end": "never"}, "is not a valid date"),
    ],
)
def test_what_cannot_be_a_group_is_refused(delegates: Timely, said: dict[str, str], words: str) -> None:
    assert words in delegates.fills("a", "propose", {**FORM, **said})


@pytest.mark.parametrize("kind", ["information", "“groupe d’information”"])
def test_an_information_sharing_group_needs_a_name_only(delegates: Timely, kind: str) -> None:
    delegates.says("a", f"propose “Weather news” as {kind}")
    delegates.says("clerk", "group weather-news approve under “Decision 9”")
    assert "You represent" in delegates.reads("b", "join Weather news")
    assert delegates.do(lambda tx: tx.groups.all())[-1].state is GroupState.ACTIVE


def test_the_mandate_of_an_information_sharing_group_is_not_dropped_silently(delegates: Timely) -> None:
    answer = delegates.fills("a", "propose", {**FORM, "kind": "information"})

    assert "Only working groups can have objectives" in answer
    assert "Group proposed" not in answer


@pytest.mark.parametrize("field", ["objectives", "end", "deliverables"])
def test_an_information_sharing_group_with_a_mandate_gets_its_form_back(
    delegates: Timely, field: str
) -> None:
    written = {name: FORM[name] for name in ("name", "name-fr", "purpose", field)} | {"kind": "information"}

    reply = delegates.asks("a", "propose", Args.from_form(written))

    assert reply.refused
    assert written.items() <= read_untouched(reply.view).items()
    assert "Group proposed" in delegates.fills("a", "propose", read_untouched(reply.view) | {field: ""})


def test_the_typed_objective_of_an_information_sharing_group_is_kept_in_a_form(delegates: Timely) -> None:
    reply = delegates.asks("a", *split_command("propose “Fleet” “Trucks” as information"))

    assert reply.refused
    assert read_untouched(reply.view)["objectives"] == "Trucks"


def test_a_proposal_is_declined_with_a_reason(delegates: Timely) -> None:
    proposed(delegates)
    assert "Give a reason for rejecting it" in delegates.says(
        "clerk", "group cash-and-markets close under “Decision 9”"
    )
    delegates.confirms("clerk", "group cash-and-markets close under “Decision 9” because “Training does it.”")

    assert "Training does it." in delegates.told("a")
    assert "is closed" in delegates.reads("b", "join cash-and-markets")


def test_an_approved_group_survives_reloading_the_community_file(delegates: Timely) -> None:
    approved(delegates)
    before = delegates.do(cash)
    delegates.do(founding_again)
    assert delegates.do(cash) == before

    taken = replace(before.entry, slug="cash", names=(("en", "Cash"), ("fr", "espèces et marches")))

    def load(tx: Transaction) -> None:
        file = replace(tx.community, groups=(*tx.community.groups, taken))
        founding.load_community(tx, file, "with a name taken")

    with pytest.raises(CommunityFileRefused, match="already a name of another group: cash-and-markets"):
        delegates.do(load)


def test_it_votes_like_any_other(delegates: Timely) -> None:
    approved(delegates)
    for letter in "abc":
        delegates.says(letter, "join cash-and-markets")
    delegates.says("clerk", "role cash-and-markets a as lead")
    delegates.open_motion("a", "“espèces et marchés” “Shall we?”")
    for letter in "ab":
        assert "ou" in delegates.says(letter, "vote 1 yes")


def test_a_secretary_who_is_no_delegate_proposes_a_group(tmp_path: Path) -> None:
    with Office(tmp_path) as office:
        office.member("clerk", "secretary")
        fields = {"name": "Drones", "purpose": "Fly", "objectives": "Fly", "end": "2028-12-31"}

        office.fills("clerk", "propose", fields)

        assert "drones" in {group.slug for group in office.do(lambda tx: tx.groups.all())}


def test_the_empty_form_says_what_a_working_group_needs(timely: Timely) -> None:
    timely.member("Sam", "secretary")

    form = as_form(timely.chats_form("Sam", "propose"))

    assert "A working group also needs objectives, a purpose and an end date." in to_plain_text(form.intro)


def test_a_group_owes_no_report_until_it_is_approved(delegates: Timely) -> None:
    starts_at = delegates.now + timedelta(days=10)
    meeting = delegates.do(
        lambda tx: tx.meetings.add("Meeting", starts_at, starts_at + timedelta(hours=2), "UTC", "key")
    )

    def is_report_missing(tx: Transaction) -> bool:
        return cash(tx) in find_meeting_gaps(tx, meeting).updates

    assert not proposed(delegates).do(is_report_missing)
    delegates.says("clerk", "group “Cash and Markets” approve under “Decision 9”")
    assert delegates.do(is_report_missing)
