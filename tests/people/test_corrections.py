"""Names, addresses and time zones come from Slack until somebody changes them here."""

from datetime import timedelta

import pytest

from bot.domain.people.people import IdentityKey, Platform
from bot.people.founding import appoint_first_secretaries
from bot.people.identities import replace_id_names
from bot.people.signing_in import sign_in
from bot.ports import Transaction
from bot.requests import Hints
from bot.views import Button, Several
from tests.rigs.office import WORDS, Office, add_delegate, as_form


def test_a_slack_user_has_a_placeholder_name_until_slack_provides_one(admitted: Office) -> None:
    first = admitted.writes("U0000001")
    assert "Somebody on Slack" in first
    assert "U0000001" not in first

    assert "Bea Slow" in admitted.writes("U0000001", name="Bea Slow")


def test_a_slack_profile_does_not_overwrite_a_name_that_the_member_chose(admitted: Office) -> None:
    admitted.do(lambda tx: tx.tenants.admit(Platform.SLACK, "T1", None))
    admitted.writes("U1", name="bea", zone="Europe/Rome", mail="bea@x.example")
    assert "Your name is shown to others as " in admitted.writes("U1", "name: Bea Slow")

    answer = admitted.writes("U1", name="bea 🌴", zone="Asia/Manila", mail="bea@y.example")

    assert "Bea Slow" in answer
    assert "Asia/Manila" in answer
    assert admitted.do(lambda tx: tx.people.find_by_name("Bea Slow")[0].mail) == "bea@y.example"


def test_the_secretariat_corrects_an_entry_and_sees_it(admitted: Office) -> None:
    admitted.writes("U1", name="bea", zone="Europe/Rome", mail="bea@x.example")
    form = admitted.says("sol", "person bea@x.example")
    assert "Edit profile" in form

    answer = admitted.says("sol", "person bea@x.example name “Bea Slow” zone Manila")

    assert "Bea Slow" in answer
    assert "Asia/Manila" in admitted.writes("U1", name="b.", zone="Europe/Paris")
    assert "not a valid email address" in admitted.says("sol", "person Bea mail bea")
    assert "Only " in admitted.writes("U1", "person bea@x.example name Eve")


def test_ids_that_an_earlier_version_stored_as_names_are_replaced(admitted: Office) -> None:
    def as_it_was(tx: Transaction) -> None:
        for user in ("U0OLD", "U0OLD2"):
            member = tx.people.add(user, "fr", tx.community.zone)
            tx.accounts.add(IdentityKey(Platform.SLACK, "T1", user), member.id, Hints())

    admitted.do(as_it_was)
    assert "Ana Reyes" in admitted.writes("U0OLD", name="Ana Reyes")
    admitted.do(lambda tx: replace_id_names(tx, WORDS))

    assert admitted.do(lambda tx: tx.people.find_by_name("U0OLD")) == []
    assert "Quelqu’un sur Slack" in admitted.writes("U0OLD2")
    assert "Ben Okoro" in admitted.writes("U0OLD2", name="Ben Okoro")


def test_a_first_secretary_has_no_id_for_a_name(office: Office) -> None:
    keys = [IdentityKey(Platform.SLACK, "T1", "U0SOL"), IdentityKey(Platform.TEAMS, "t", "0a1b-guid")]

    named = office.do(lambda tx: appoint_first_secretaries(tx, keys, WORDS))

    assert [member.name for member in named] == ["Somebody on Slack", "Somebody on Teams"]
    assert "Sol Secretary" in office.writes("U0SOL", name="Sol Secretary")


def test_a_first_secretary_reads_the_language_of_their_browser(office: Office) -> None:
    key = IdentityKey(Platform.WEB, "web", "sol@example.org")
    (sol,) = office.do(lambda tx: appoint_first_secretaries(tx, [key], WORDS))

    def follow_link(tx: Transaction) -> None:
        tx.codes.issue("LINK", "sign-in", {"member": sol.id}, tx.now + timedelta(hours=1))
        assert sign_in(tx, "LINK", Hints(locale="fr", zone="Africa/Dakar"))

    office.do(follow_link)

    seen = office.do(lambda tx: tx.people.member(sol.id))
    assert (seen.language, seen.zone) == ("fr", "Africa/Dakar")


@pytest.mark.parametrize("typed", ["ABCDE-FGHJK", "abcde fghjk", "Abcdefghjk", "ABCDE – FGHJK."])
def test_an_invitation_code_can_be_typed_as_it_was_read_aloud(office: Office, typed: str) -> None:
    def enter(tx: Transaction) -> IdentityKey | None:
        payload = {"name": "Ana Reyes", "organisation": office.home(tx).id}
        tx.codes.issue("ABCDE-FGHJK", "invitation", payload, tx.now + timedelta(days=7))
        return sign_in(tx, typed, Hints())

    assert office.do(enter)


@pytest.mark.parametrize(
    ("change", "args", "value"),
    [
        ("name Sol Bright", (), "Sol Bright"),
        ("language fr", (), "fr"),
        ("timezone Africa/Nairobi", (), "Africa/Nairobi"),
        ("quiet 20:00-07:00 weekends", (), "20:00-07:00"),
        ("quiet 20:00-07:00 weekends", (), "weekends"),
        ("snooze 2026-09-04 09:00", (), "2026-09-04 09:00"),
        ("seat sag-chair sol", ("sag-chair",), "sol"),
        ("attend 1 online", ("1",), "online"),
        ("meeting 1 date 2026-11-09 10:00", ("1", "date"), "2026-11-09 10:00"),
        ("meeting 1 phase papers by 2026-10-01 10:00", ("1", "phase", "papers"), "2026-10-01 10:00"),
    ],
)
def test_a_form_begins_with_what_is_stored(
    admitted: Office, change: str, args: tuple[str, ...], value: str
) -> None:
    admitted.says("sol", "meeting new “Spring” date 2026-11-02 09:00")
    command = change.partition(" ")[0]
    admitted.says("sol", change)

    form = as_form(admitted.chats_form("sol", Button("", command, args)))

    assert value in [
        known
        for field in form.inputs
        for known in (field.values if isinstance(field, Several) else [getattr(field, "value", "")])
    ]


@pytest.mark.parametrize(
    ("typed", "answer"),
    [
        ("office me as chair", "You now hold this office: chair, secretary."),
        ("seat sag-chair me", "You now hold the seat “Chair (global coordinator)”"),
        ("role training me as lead", "You have the lead role in Training"),
        (
            "delegate “Blue Ridge Relief” me",
            "You vote on behalf of Blue Ridge Relief",
        ),
    ],
)
def test_people_who_appoint_themselves_are_addressed_as_you(
    admitted: Office, typed: str, answer: str
) -> None:
    assert admitted.chats("sol", typed).title == answer


def test_people_of_two_organisations_are_not_offered_as_one(staffed: Office) -> None:
    staffed.do(lambda tx: [add_delegate(tx, name, f"{name} Aid", "ngo") for name in ("Ines", "Jon")])

    answer = staffed.says("clerk", "same Ines as Jon")

    assert "belong to different organisations" in answer
    assert "Same person" not in answer
