"""Merging two members on both databases."""

from datetime import time
from itertools import pairwise

import pytest
from sqlalchemy import PrimaryKeyConstraint, UniqueConstraint, select

from bot.domain.elections.candidates import Consent
from bot.domain.expecting import expect
from bot.domain.groups.groups import Role
from bot.domain.meetings.attendance import Presence, list_people_present
from bot.domain.meetings.meetings import Attendance
from bot.domain.people.delegations import Rank
from bot.domain.people.hours import Hours
from bot.domain.people.organisations import Organisation, UnlistedReason
from bot.domain.people.people import Member
from bot.meetings.planning import plan_meeting
from bot.ports import Transaction
from bot.ports.timers import TimerKind
from store.merging import ONE_ROW_RULES
from store.schema import metadata
from store.schema.groups import call_absences, call_presences, muted_calls, muted_news, wishes
from store.schema.inventory import list_member_columns
from store.schema.outgoing import timers
from store.schema.people import organisations
from tests.store.scene import (
    DAY,
    START,
    Database,
    account,
    called,
    cast,
    conversation,
    delegate,
    facts_for,
    on_both,
    open_vote,
    organisation,
    person,
    unit_of,
)


def test_merging_moves_accounts_roles_and_updates_to_the_kept_member(
    database: Database, harbour: Organisation, training: int
) -> None:
    gone = database.run(lambda tx: delegate(tx, "Gone", "Harbour"))
    kept = database.run(lambda tx: person(tx, "Kept"))
    database.run(lambda tx: tx.people.set(gone.id, mail="gone@x.test"))
    database.run(lambda tx: tx.people.grant_role(gone.id, "chair"))
    database.run(lambda tx: tx.memberships.join(training, gone.id, harbour.id, Role.LEAD))
    database.run(lambda tx: tx.seats.fill("ngo-1", gone.id))
    update = database.run(lambda tx: tx.updates.add(training, gone.id, harbour.id, "Done.", None))

    database.run(lambda tx: tx.merge_members(gone.id, kept.id))

    member = database.read(lambda tx: tx.people.member(kept.id))
    assert (member.organisation_id, member.mail, member.community_roles) == (
        harbour.id,
        "gone@x.test",
        {"chair"},
    )
    assert {i.key for i in database.read(lambda tx: tx.accounts.of_member(kept.id))} == {
        account("Gone"),
        account("Kept"),
    }
    assert [m.role for m in database.read(lambda tx: tx.memberships.of_member(kept.id))] == [Role.LEAD]
    assert [d.rank for d in database.read(lambda tx: tx.delegations.of_member(kept.id))] == [Rank.DELEGATE]
    moved = expect(database.read(lambda tx: tx.updates.get(update.id)))
    assert moved.member_id == kept.id
    with pytest.raises(LookupError):
        database.read(lambda tx: tx.people.member(gone.id))


def test_merging_deduplicates_memberships_claims_and_delegations(
    database: Database, harbour: Organisation, training: int
) -> None:
    gone = database.run(lambda tx: delegate(tx, "Gone", "Harbour", Rank.DELEGATE))
    kept = database.run(lambda tx: delegate(tx, "Kept", "Harbour", Rank.ALTERNATE))
    for member in (gone, kept):
        database.run(lambda tx, m=member: tx.people.grant_role(m.id, "secretary"))
        database.run(
            lambda tx, m=member: tx.memberships.join(training, m.id, harbour.id, Role.REPRESENTATIVE)
        )
        database.run(lambda tx, m=member: tx.claims.add(m.id, harbour.id, ""))

    database.run(lambda tx: tx.merge_members(gone.id, kept.id))

    assert len(database.read(lambda tx: tx.memberships.of_group(training))) == 1
    assert [c.member_id for c in database.read(lambda tx: tx.claims.list_open())] == [kept.id]
    (mandate,) = database.read(lambda tx: tx.delegations.of_organisation(harbour.id))
    assert (mandate.member_id, mandate.rank) == (kept.id, Rank.DELEGATE)


def test_a_merged_members_ballot_stops_the_kept_member_voting_for_another_unit(database: Database) -> None:
    gone = database.run(lambda tx: delegate(tx, "Gone", "Harbour"))
    kept = database.run(lambda tx: person(tx, "Kept"))
    database.run(lambda tx: delegate(tx, "Ridgeback", "Ridge"))
    vote = database.run(
        lambda tx: open_vote(tx, unit_of(organisation(tx, "Harbour")), unit_of(organisation(tx, "Ridge")))
    )
    database.run(lambda tx: cast(tx, vote.id, "Gone"))
    database.run(lambda tx: tx.merge_members(gone.id, kept.id))
    database.run(lambda tx: tx.delegations.end_all(kept.id))
    database.run(
        lambda tx: tx.delegations.appoint(organisation(tx, "Ridge").id, kept.id, Rank.DELEGATE, None)
    )

    facts = database.run(lambda tx: facts_for(tx, vote.id, "Kept"))

    assert facts.unit == unit_of(database.read(lambda tx: organisation(tx, "Ridge")))
    assert facts.has_voted_for_other_unit


def test_merging_moves_a_registration_to_the_kept_member(database: Database, harbour: Organisation) -> None:
    gone = database.run(lambda tx: person(tx, "Gone", harbour))
    kept = database.run(lambda tx: person(tx, "Kept"))
    meeting = database.run(lambda tx: tx.meetings.add("GLM", START + DAY, START + 2 * DAY, "UTC", "glm"))
    database.run(lambda tx: tx.sign_ups.register(meeting.id, harbour.id, Attendance.IN, gone.id))

    database.run(lambda tx: tx.merge_members(gone.id, kept.id))

    (registration,) = database.read(lambda tx: tx.sign_ups.registrations(meeting.id))
    assert registration.member_id == kept.id


def test_merging_two_candidates_in_one_election_withdraws_one_nomination(
    database: Database, harbour: Organisation
) -> None:
    gone, kept = (database.run(lambda tx, n=n: person(tx, n, harbour)) for n in ("Gone", "Kept"))
    both, alone = (database.run(called) for _ in range(2))
    for election, member in ((both, gone), (both, kept), (alone, gone)):
        database.run(
            lambda tx, e=election, m=member: tx.elections.nominate(
                e.id, m.id, harbour.id, m.id, Consent.ACCEPTED
            )
        )

    database.run(lambda tx: tx.merge_members(gone.id, kept.id))

    assert [
        (c.member_id, c.consent) for c in database.read(lambda tx: tx.elections.list_candidates(both.id))
    ] == [
        (kept.id, Consent.WITHDRAWN),
        (kept.id, Consent.ACCEPTED),
    ]
    assert [c.consent for c in database.read(lambda tx: tx.elections.list_candidates(alone.id))] == [
        Consent.ACCEPTED
    ]


def test_every_unique_key_with_a_member_or_an_organisation_has_a_rule_for_merging() -> None:
    # These have code of their own in `store/merging.py`. Delegations never move to another organisation.
    handled = {"memberships.member_id", "registrations.organisation_id", "delegations.organisation_id"}
    for table in metadata.sorted_tables:
        owners = [*list_member_columns(table), *(c for c in table.c if c.references(organisations.c.id))]
        constraints = [c for c in table.constraints if isinstance(c, UniqueConstraint | PrimaryKeyConstraint)]
        for unique in (*constraints, *(index for index in table.indexes if index.unique)):
            key = {column.name for column in unique.columns}
            for column in owners:
                if column.name in key and str(column) not in handled:
                    assert column in ONE_ROW_RULES, f"a merge can violate the unique key with {column}"
                    assert {column.name, *ONE_ROW_RULES[column].per} <= key


@pytest.fixture
def gone(database: Database, harbour: Organisation) -> Member:
    return database.run(lambda tx: person(tx, "Gone", harbour))


@pytest.fixture
def kept(database: Database, harbour: Organisation) -> Member:
    return database.run(lambda tx: person(tx, "Kept", harbour))


@on_both
def test_the_newer_answer_to_a_poll_counts(database: Database, gone: Member, kept: Member) -> None:
    def ask(tx: Transaction) -> int:
        chat = conversation(tx, "Kept")
        return tx.quick_polls.add(kept.id, "Tea?", ["Yes", "No"], START + 9 * DAY, conversation_id=chat).id

    one, other = database.run(ask), database.run(ask)
    database.run(lambda tx: tx.quick_polls.set_answer(one, gone.id, [1]))
    database.run(lambda tx: tx.quick_polls.set_answer(other, kept.id, [1]))
    database.now = START + DAY
    database.run(lambda tx: tx.quick_polls.set_answer(one, kept.id, [2]))
    database.run(lambda tx: tx.quick_polls.set_answer(other, gone.id, [2]))

    database.run(lambda tx: tx.merge_members(gone.id, kept.id))

    assert (
        database.read(lambda tx: [tx.quick_polls.answers(p) for p in (one, other)]) == [{kept.id: (2,)}] * 2
    )


@on_both
def test_a_requested_erasure_replaces_one_for_inactivity(
    database: Database, gone: Member, kept: Member
) -> None:
    database.run(lambda tx: tx.erasures.schedule(gone.id, gone.id, START + DAY))
    database.run(lambda tx: tx.erasures.schedule(kept.id, None, START + DAY))

    database.run(lambda tx: tx.merge_members(gone.id, kept.id))

    (erasure,) = database.read(lambda tx: tx.erasures.list_pending())
    assert (erasure.member_id, erasure.asked_by) == (kept.id, kept.id)


@on_both
def test_what_both_have_said_about_a_group_or_call_is_stored_once(
    database: Database, gone: Member, kept: Member, harbour: Organisation, training: int
) -> None:
    def answer(tx: Transaction) -> None:
        call = tx.calls.add(training, kept.id, starts_at=START, ends_at=START + DAY, zone="UTC")
        for member, role in ((kept, Role.OBSERVER), (gone, Role.LEAD)):
            tx.calls.add_presence(call.id, member.id, harbour.id)
            tx.calls.set_absence(call, member.id, is_absent=True)
            tx.calls.set_muted(training, member.id, is_muted=True)
            tx.news_schedules.set_muted(training, member.id, is_muted=True)
            tx.join_wishes.add(member.id, training, role)

    database.run(answer)

    database.run(lambda tx: tx.merge_members(gone.id, kept.id))

    for table in (call_presences, call_absences, muted_calls, muted_news, wishes):
        assert database.read(lambda tx, t=table: tx._sql.execute(select(t.c.member_id)).all()) == [(kept.id,)]
    assert database.read(lambda tx: tx.join_wishes.of_member(kept.id)) == {training: Role.LEAD}


def test_the_earlier_membership_of_a_group_stays(
    database: Database, gone: Member, kept: Member, harbour: Organisation, training: int
) -> None:
    database.run(lambda tx: tx.memberships.join(training, gone.id, harbour.id, Role.REPRESENTATIVE))
    database.now = START + DAY
    database.run(lambda tx: tx.memberships.join(training, kept.id, harbour.id, Role.REPRESENTATIVE))

    database.run(lambda tx: tx.merge_members(gone.id, kept.id))

    assert [m.since for m in database.read(lambda tx: tx.memberships.of_member(kept.id))] == [START]


def test_absences_and_quiet_hours_of_the_duplicate_stay(
    database: Database, gone: Member, kept: Member
) -> None:
    hours = Hours(time(10), time(12), weekends=False)

    def configure(tx: Transaction) -> None:
        tx.people.set(gone.id, away_until=START + DAY, snoozed_until=START + 2 * DAY)
        tx.people.set_hours(gone.id, hours)
        tx.timers.ensure_due_by("absence", TimerKind.ABSENCE_BEGINS, gone.id, START + 5 * DAY)

    database.run(configure)

    database.run(lambda tx: tx.merge_members(gone.id, kept.id))

    member = database.read(lambda tx: tx.people.member(kept.id))
    assert (member.away_until, member.snoozed_until, member.hours) == (START + DAY, START + 2 * DAY, hours)
    timer = select(timers.c.subject_id).filter_by(key="absence")
    assert database.read(lambda tx: tx._sql.execute(timer).scalar()) == kept.id


def test_nobody_is_their_own_alternate_on_a_seat(database: Database, gone: Member, kept: Member) -> None:
    database.run(lambda tx: tx.seats.fill("ngo-1", gone.id, kept.id))

    database.run(lambda tx: tx.merge_members(gone.id, kept.id))

    seats = database.read(lambda tx: tx.seats.all())
    assert [(seat.holder_id, seat.stand_in_id) for seat in seats if seat.holder_id] == [(kept.id, None)]


@on_both
def test_an_accepted_nomination_stays_and_gets_the_seconders_and_statement_of_the_other(
    database: Database, gone: Member, kept: Member, harbour: Organisation
) -> None:
    def nominate(tx: Transaction) -> int:
        election = called(tx)
        tx.elections.nominate(election.id, gone.id, harbour.id, gone.id, Consent.ACCEPTED)
        asked = tx.elections.nominate(election.id, kept.id, harbour.id, gone.id, Consent.ASKED)
        tx.elections.change_candidate(asked.id, statement="I can count.")
        tx.elections.add_seconder(asked.id, organisation(tx, "Ridge").id, kept.id)
        return election.id

    election_id = database.run(nominate)

    database.run(lambda tx: tx.merge_members(gone.id, kept.id))

    first, second = database.read(lambda tx: tx.elections.list_candidates(election_id))
    assert (first.consent, first.statement, len(first.seconders)) == (Consent.ACCEPTED, "I can count.", 1)
    assert second.consent is Consent.WITHDRAWN


@on_both
@pytest.mark.parametrize("is_check_in_undone", [False, True])
def test_the_absence_of_one_profile_does_not_undo_the_check_in_of_the_other(
    database: Database, gone: Member, kept: Member, harbour: Organisation, is_check_in_undone: bool
) -> None:
    def mark(tx: Transaction) -> int:
        meeting = tx.meetings.add("GLM", START, START + DAY, "UTC", "glm")
        plan_meeting(tx, meeting)
        session = tx.sessions.of_meeting(meeting.id)[0]
        tx.attendance.mark(session.id, harbour.id, Presence.IN, gone.id, member_id=gone.id)
        if is_check_in_undone:
            tx.attendance.mark(session.id, harbour.id, Presence.ABSENT, kept.id)
        tx.attendance.mark(session.id, harbour.id, Presence.ABSENT, kept.id, member_id=kept.id)
        return meeting.id

    meeting_id = database.run(mark)

    database.run(lambda tx: tx.merge_members(gone.id, kept.id))

    present = list_people_present(database.read(lambda tx: tx.attendance.of_meeting(meeting_id)))
    assert present == (set() if is_check_in_undone else {kept.id})


@on_both
def test_two_personal_memberships_with_the_same_rows_are_merged(
    database: Database, gone: Member, kept: Member, training: int
) -> None:
    def take_part(tx: Transaction) -> tuple[int, int]:
        meeting = tx.meetings.add("GLM", START + DAY, START + 2 * DAY, "UTC", "glm")
        old, new = (tx.organisations.add_personal(member, "ngo", None).id for member in (gone, kept))
        candidate = tx.elections.nominate(called(tx).id, gone.id, old, gone.id, Consent.ACCEPTED)
        tx.updates.add(training, gone.id, old, "Done.", None)
        for member, membership in ((gone, old), (kept, new)):
            tx.sign_ups.register(meeting.id, membership, Attendance.IN, member.id)
            tx.elections.add_seconder(candidate.id, membership, member.id)
        return old, new

    old, new = database.run(take_part)
    database.now = START + 9 * DAY

    database.run(lambda tx: tx.merge_personal_memberships(old, new))
    database.run(lambda tx: tx.merge_members(gone.id, kept.id))

    for name in ("registrations", "seconders", "day_organisations", "candidates", "updates"):
        column = metadata.tables[name].c.organisation_id
        query = select(column).where(column.in_((old, new)))
        assert database.read(lambda tx, q=query: tx._sql.execute(q).all()) == [(new,)], name
    assert database.read(lambda tx: tx.organisations.map_merged()) == {old: new}


@on_both
def test_merged_memberships_have_ended_and_lead_to_the_one_that_remains(
    database: Database, kept: Member
) -> None:
    def merge_twice(tx: Transaction) -> list[int]:
        people = (tx.people.add("Ana R.", "en", "UTC"), tx.people.add("Annie", "en", "UTC"), kept)
        memberships = [tx.organisations.add_personal(person, "ngo", None) for person in people]
        for old, new in pairwise(memberships):
            tx.merge_personal_memberships(old.id, new.id)
            tx.merge_members(expect(old.person_id), expect(new.person_id))
        tx.organisations.unlist(memberships[-1].id, UnlistedReason.ENDED)
        return [membership.id for membership in memberships]

    first, second, last = database.run(merge_twice)

    assert database.read(lambda tx: tx.organisations.get(first).unlisted) is UnlistedReason.ENDED
    assert database.read(lambda tx: tx.organisations.map_merged()) == {first: last, second: last}
    assert database.read(lambda tx: expect(tx.organisations.find_personal(kept.id)).id) == last
