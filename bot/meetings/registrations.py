"""Stores who will attend a meeting, and which organisations are signed up as a result (RULES §3).

Each person gives an “answer”, an `Attendance`: in person, online or no. Their organisation's “registration”
follows from these answers, and can decide whether it may vote. One person who comes signs the organisation
up. It stays signed up if they decline later, unless that person is a member in their own name (`is_person`).
"""

from bot.commands.context import Context
from bot.domain.expecting import expect
from bot.domain.keys import Key, join_key
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.people.delegations import Rank
from bot.domain.people.organisations import Organisation
from bot.domain.people.people import Member
from bot.facts.organisations import list_related_organisations
from bot.facts.proxies import list_held_proxies
from bot.facts.usage import allows_proxies
from bot.meetings.announcements import brief_after_sign_up
from bot.meetings.cards.proxies import ProxyHolderAbsent

REGISTERED_EVENT = "registered"


def store_answer(
    ctx: Context, meeting: Meeting, person: Member, attendance: Attendance, *, is_entered: bool = False
) -> None:
    """Stores a person's answer, and updates their organisation's registration.

    `is_entered` means that a secretary has entered the answer for the person. If that answer is “no”, it
    never declines for the whole organisation.

    A person who answers after the briefing (the agenda and the reports) has gone out gets it now, unless they
    decline.
    """
    organisation = ctx.tx.organisations.get(expect(person.organisation_id))
    store = ctx.tx.sign_ups
    registration = store.registration(meeting.id, organisation.id)
    answers = dict(store.answers(meeting.id, organisation.id))
    # Earlier releases stored only registrations, so `answers` also counts a registration as its author's
    # answer. The registration may be replaced below, so that answer is first stored on its own.
    if registration and registration.member_id in answers:
        store.keep_as_answer(registration)
    store.set_answer(meeting.id, organisation.id, attendance, person.id)
    answers[person.id] = attendance
    # The organisation's answer is the best of its people's: in person, then online, then no.
    combined_answer = min(answers.values(), key=list(Attendance).index)
    if combined_answer is not Attendance.NO or organisation.is_person:
        is_changed = registration is None or registration.attendance is not combined_answer
    else:
        # All answers are “no”. They can decline for the organisation, but never undo its sign-up.
        is_changed = (
            registration is None
            and not is_entered
            and _has_everybody_declined(ctx, organisation, set(answers))
        )
    if is_changed:
        register_organisation(ctx, meeting, organisation, combined_answer, person)
    brief_after_sign_up(ctx.tx, meeting, person)


def _has_everybody_declined(ctx: Context, organisation: Organisation, declined_ids: set[int]) -> bool:
    """Whether the organisation's own delegate and alternate have all declined.

    If it has neither among its own people, all of its people must have declined.
    """
    member_ids = {member.id for member in ctx.tx.people.list_confirmed(organisation.id)}
    own_voter_ids = member_ids.intersection(list_voter_ids(ctx, organisation))
    return declined_ids.issuperset(own_voter_ids or member_ids)


def register_organisation(
    ctx: Context,
    meeting: Meeting,
    organisation: Organisation,
    attendance: Attendance,
    person: Member | None = None,
    **payload: str,
) -> None:
    """Stores the organisation's registration in the name of `person`, who is by default the sender.

    `payload` is added to the event in the log.
    """
    ctx.tx.sign_ups.register(meeting.id, organisation.id, attendance, (person or ctx.member).id)
    ctx.log(
        REGISTERED_EVENT,
        Key.MEETING.of(meeting.id),
        organisation=organisation.id,
        how=attendance.value,
        **payload,
    )
    if attendance is Attendance.NO and organisation.person_id and allows_proxies(ctx.tx):
        for proxy in list_held_proxies(ctx.tx, meeting.id, organisation.person_id):
            key = join_key(ProxyHolderAbsent.name, proxy.id)
            ProxyHolderAbsent(proxy.id).send(ctx.tx, [proxy.giver_id], key=key)


def list_voter_ids(ctx: Context, organisation: Organisation) -> list[int]:
    """Returns the ids of an organisation's voters at the global meeting, the delegate first."""
    # Related organisations share one vote, which the delegate of the topmost one casts.
    top_organisation = list_related_organisations(ctx.tx, organisation)[0]
    # A delegation without a `group_id` is for the global meeting.
    delegations = [d for d in ctx.tx.delegations.of_organisation(top_organisation.id) if d.group_id is None]
    return [d.member_id for d in sorted(delegations, key=lambda d: d.rank is not Rank.DELEGATE)]
