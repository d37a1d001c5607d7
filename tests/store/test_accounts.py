"""Accounts, and where and when they were last used."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.domain.expecting import expect
from bot.domain.people.people import Member, Platform
from bot.people.home_workspaces import add_account_ids
from bot.ports import Transaction
from bot.ports.people import NotIntroduced
from bot.requests import ConversationKey, Hints
from tests.store.scene import DAY, START, Database, account, found, identity, person, private

CHANNEL = ConversationKey(Platform.SLACK, "T1", "C-general", personal=False)


def test_an_account_is_found_again_with_its_member(database: Database, ann: Member) -> None:

    found = expect(database.read(lambda tx: tx.accounts.get(account("Ann"))))

    assert found.member_id == ann.id
    assert database.read(lambda tx: tx.people.member(ann.id)) == ann


def test_the_same_user_id_in_another_tenant_is_somebody_else(database: Database) -> None:
    database.run(lambda tx: person(tx, "Ann"))

    assert database.read(lambda tx: tx.accounts.get(account("Ann", tenant="T2"))) is None
    assert database.read(lambda tx: tx.accounts.get(account("Ann", Platform.TEAMS))) is None


def test_introducing_somebody_makes_the_tenant_wait_for_admission(database: Database) -> None:
    database.run(lambda tx: person(tx, "Ann"))

    (tenant,) = database.read(lambda tx: tx.tenants.list_pending())

    assert (tenant.platform, tenant.key, tenant.admitted_at) == (Platform.SLACK, "T1", None)


def noted(tx: Transaction, conversation: ConversationKey, hints: Hints) -> bool:
    """Stores a request by Ann. Returns whether anything about her had changed."""
    met = expect(tx.accounts.record_use(account("Ann"), conversation, hints))
    assert met.member == tx.people.member(met.identity.member_id)
    return met.has_changed


def test_the_first_use_of_an_account_stores_its_private_conversation(database: Database) -> None:
    database.run(lambda tx: person(tx, "Ann"))
    hints = Hints(zone="Africa/Nairobi", reference="https://there")

    wrote = database.run(lambda tx: noted(tx, private("Ann"), hints))

    assert wrote
    home = expect(database.read(lambda tx: tx.conversations.get_private(identity(tx, "Ann"))))
    assert (home.key, home.reference, home.zone) == (private("Ann"), "https://there", "Africa/Nairobi")
    assert database.read(lambda tx: tx.conversations.get(private("Ann"))) == home


def test_using_it_again_writes_nothing_within_the_hour(database: Database) -> None:
    database.run(lambda tx: person(tx, "Ann"))
    hints = Hints(zone="UTC", locale="en")
    database.run(lambda tx: noted(tx, private("Ann"), hints))

    database.now = START + timedelta(minutes=59)
    assert not database.run(lambda tx: noted(tx, private("Ann"), hints))
    assert not database.read(lambda tx: noted(tx, private("Ann"), Hints()))


@pytest.mark.parametrize(
    ("conversation", "hints", "later"),
    [
        (private("Ann"), Hints(zone="Asia/Tokyo"), timedelta(0)),
        (private("Ann"), Hints(locale="fr"), timedelta(0)),
        (private("Ann"), Hints(reference="elsewhere"), timedelta(0)),
        (private("Other"), Hints(), timedelta(0)),
        (CHANNEL, Hints(), timedelta(0)),
        (private("Ann"), Hints(), timedelta(hours=1)),
    ],
)
def test_changed_contact_details_are_written_once_and_never_on_a_snapshot(
    database: Database, conversation: ConversationKey, hints: Hints, later: timedelta
) -> None:
    database.run(lambda tx: person(tx, "Ann"))
    first = Hints(zone="UTC", locale="en", reference="here")
    database.run(lambda tx: noted(tx, private("Ann"), first))
    database.now = START + later

    with pytest.raises(NotIntroduced):
        database.read(lambda tx: noted(tx, conversation, hints))

    assert database.run(lambda tx: noted(tx, conversation, hints))
    assert not database.run(lambda tx: noted(tx, conversation, hints))


def test_a_contact_from_another_tenants_channel_replaces_none_and_erasure_takes_it(
    database: Database, ann: Member
) -> None:
    def note(tenant: str, contact: str) -> str:
        database.run(lambda tx: noted(tx, replace(CHANNEL, tenant=tenant), Hints(contact=contact)))
        return database.read(lambda tx: tx.accounts.of_member(ann.id))[0].contact

    assert note("T2", "as a guest") == "as a guest"
    assert note("T1", "at home") == "at home"
    assert note("T2", "as a guest") == "at home"
    assert note("T1", "") == "at home"
    database.run(lambda tx: tx.erasures.erase(ann.id, "Former member"))
    assert database.read(lambda tx: tx.accounts.of_member(ann.id))[0].contact == ""


def test_a_channel_is_not_stored_as_a_private_chat_and_keeps_its_first_zone(database: Database) -> None:
    database.run(lambda tx: person(tx, "Ann"))
    database.run(lambda tx: noted(tx, CHANNEL, Hints(zone="Asia/Tokyo")))
    database.run(lambda tx: noted(tx, CHANNEL, Hints(zone="Europe/Rome")))

    assert database.read(lambda tx: tx.conversations.get_private(identity(tx, "Ann"))) is None
    channel = expect(database.read(lambda tx: tx.conversations.get(CHANNEL)))
    assert channel.zone == "Asia/Tokyo"


def test_identities_come_with_the_last_used_first(database: Database, ann: Member) -> None:
    database.run(lambda tx: tx.accounts.add(account("Ann", Platform.TEAMS), ann.id, Hints()))
    database.now = START + DAY
    database.run(lambda tx: noted(tx, private("Ann"), Hints()))

    keys = [i.key for i in database.read(lambda tx: tx.accounts.of_member(ann.id))]

    assert keys == [account("Ann"), account("Ann", Platform.TEAMS)]


def test_separating_gives_one_identity_to_another_member(database: Database, ann: Member) -> None:
    other = database.run(lambda tx: tx.people.add("Ann", "en", "UTC"))

    database.run(lambda tx: tx.accounts.move(identity(tx, "Ann").id, other.id))

    assert database.read(lambda tx: tx.accounts.of_member(ann.id)) == []
    assert database.read(lambda tx: identity(tx, "Ann").member_id) == other.id


def test_old_and_new_slack_ids_resolve_to_the_same_member(database: Database) -> None:
    database.run(found)
    ann, ben, stranger = (database.run(lambda tx, n=n: person(tx, n)) for n in ("Ann", "Ben", "WBen"))  # type: ignore[misc]

    database.run(
        lambda tx: add_account_ids(tx, Platform.SLACK, "T1", {"Ann": "WAnn", "Ben": "WBen", "Cy": "WCy"})
    )

    def member(tx: Transaction, user: str) -> int | None:
        identity = tx.accounts.get(account(user))
        return identity and identity.member_id

    assert [database.read(lambda tx, u=u: member(tx, u)) for u in ("Ann", "WAnn")] == [ann.id] * 2  # type: ignore[misc]
    assert [database.read(lambda tx, u=u: member(tx, u)) for u in ("Ben", "WBen")] == [ben.id] * 2  # type: ignore[misc]
    assert database.read(lambda tx: member(tx, "WCy")) is None
    with pytest.raises(LookupError):
        database.read(lambda tx: tx.people.member(stranger.id))
