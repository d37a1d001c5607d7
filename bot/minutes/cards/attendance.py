"""Renders the attendance of a meeting for its minutes.

A version of the minutes stores the attendance as a table with people's ids (`render_attendance`). When the
minutes are read, `render_participants` turns that table into one line per list, such as “In the room: …”.
Only the members' edition names people; the public edition does not.

Attendance is counted by organisation. In a community of people, each member is an organisation with a
`person_id`. A presence is in the room, online or absent, and a mark records one. A roll-call marks a whole
organisation, without saying which of its people came. `tx.days` has the organisations as they were on the day
of the meeting.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import product

from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.guests import collect_name_keys
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Edition
from bot.domain.meetings.places import Party
from bot.domain.meetings.proxies import Proxy
from bot.domain.people.organisations import Organisation
from bot.facts.hall import find_minuted_presences
from bot.facts.meeting_quorum import find_quorum_rule
from bot.facts.participants import list_participants
from bot.facts.places import find_person_presences, read_parties
from bot.facts.proxies import list_minuted_proxies
from bot.facts.voting_rights import list_recent_losses
from bot.minutes.cards.persons import build_members_only_span, fill_in_spans, join_current_names
from bot.phrases import Cell, Localizer, minutes_noop
from bot.ports import Transaction
from bot.views import Element, Person, Spans, Strong, Table, Text, join_list, plain

_PRESENT = (Presence.IN, Presence.ONLINE)
_PRESENCE_LABELS: Mapping[Presence | None, str] = {
    Presence.IN: minutes_noop("in the room"),
    Presence.ONLINE: minutes_noop("online"),
    Presence.ABSENT: minutes_noop("did not take part"),
    None: minutes_noop("signed up, but not marked as present"),
}


def _find_present(tx: Transaction, meeting: Meeting) -> Mapping[int, Presence]:
    """Returns the presence of each organisation that took part, by its id."""
    presences = find_minuted_presences(tx, meeting)
    return {
        organisation_id: presence
        for organisation_id, presence in presences.items()
        if presence is not None and presence in _PRESENT
    }


def _group_by_presence(tx: Transaction, meeting: Meeting) -> dict[int, dict[Presence | None, list[int]]]:
    """Returns the member ids of each organisation that came or was expected, by organisation id and presence.

    For example, {4: {IN: [7, 9], ONLINE: [8]}} means that organisation 4 had two people in the room and one
    online. A list is empty if no names are known, as after a roll-call. The presence None means signed up,
    but not marked. If nobody took attendance, the presences are those of the sign-ups.
    """
    presences = find_minuted_presences(tx, meeting)
    was_attendance_taken = bool(tx.attendance.of_meeting(meeting.id))
    if not was_attendance_taken:
        return {organisation_id: {presence: []} for organisation_id, presence in presences.items()}
    parties = read_parties(tx, meeting)  # a party is one organisation's people, with their marks
    person_presences = find_person_presences(parties)
    grouped: dict[int, dict[Presence | None, list[int]]] = {}
    for organisation_id, presence in presences.items():
        presence_by_member = person_presences.get(organisation_id, {})
        person_id = tx.organisations.get(organisation_id).person_id
        if person_id:  # it is one person, so it needs no list of names
            grouped[organisation_id] = {presence_by_member.get(person_id, presence): []}
        elif presence_by_member:
            grouped[organisation_id] = _group_people(parties[organisation_id], presence, presence_by_member)
        else:
            grouped[organisation_id] = {presence: []}
    return grouped


def _group_people(
    party: Party, organisation_presence: Presence | None, presence_by_member: Mapping[int, Presence]
) -> dict[Presence | None, list[int]]:
    """Returns the member ids of one organisation by presence.

    If a roll-call confirms the organisation's presence, that is listed even without names.
    """
    member_ids: dict[Presence | None, list[int]] = {}
    if organisation_presence in party.find_roll_calls().values():
        member_ids[organisation_presence] = []
    for member_id, presence in sorted(presence_by_member.items()):
        member_ids.setdefault(presence, []).append(member_id)
    return member_ids


def was_anybody_online(tx: Transaction, meeting: Meeting) -> bool:
    return any(Presence.ONLINE in places for places in _group_by_presence(tx, meeting).values())


def describe_participation(tx: Transaction, meeting: Meeting, l10n: Localizer) -> Spans:
    """Returns a sentence such as “12 of 20 organisations took part”, or nothing if none did.

    If nobody took attendance, it counts the sign-ups.
    """
    present = _find_present(tx, meeting)
    if not present:
        return ()
    everybody = {*present, *tx.days.list_organisations(meeting.id)}
    if not tx.attendance.of_meeting(meeting.id):
        return l10n.minutes.count(
            "{count} of {all} organisations had signed up.",
            "{count} of {all} organisations had signed up.",
            len(present),
            all=len(everybody),
        )
    return l10n.minutes.count(
        "{count} of {all} organisations took part.",
        "{count} of {all} organisations took part.",
        len(present),
        all=len(everybody),
    )


def render_attendance(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Element]:
    """Renders the table that a version stores, with the columns attendance, organisation and people.

    An organisation has a row for each way in which its people attended. An apology or a guest has a row of
    its own without an organisation, so the public edition only counts it.
    """
    presences = _group_by_presence(tx, meeting)
    participants = list_participants(tx, meeting)
    excused = [row for row in participants if row.is_excused]
    guest_ids = {row.guest_id for row in participants if row.guest_id and row.has_come}
    guest_keys = {guest.name_key for guest in tx.guests.of_meeting(meeting.id) if guest.id in guest_ids}
    excused_ids = {row.member_id for row in excused}
    organisations = [
        organisation
        for organisation in _list_organisations(tx, meeting, presences.keys(), excused_ids)
        # Somebody who came as a guest may have joined and signed up too.
        if not (organisation.is_person and guest_keys & collect_name_keys([organisation.name]))
    ]
    quorum_rule = find_quorum_rule(tx, meeting)
    non_voter_ids = quorum_rule.non_voters if quorum_rule else frozenset()
    rows: list[tuple[Cell, ...]] = []
    for presence, lacks_vote in product(_PRESENCE_LABELS, (False, True)):
        label = l10n.minutes.words(_PRESENCE_LABELS[presence]).capitalize()
        if lacks_vote:
            label = l10n.minutes.words("{how} (no vote)", how=label)
        rows += (
            _build_row(label, organisation, presences[organisation.id][presence])
            for organisation in organisations
            if presence in presences[organisation.id] and (organisation.id in non_voter_ids) == lacks_vote
        )
    rows += [
        (l10n.minutes.words("Apologies"), "", (Person(row.organisation, member_id=row.member_id),))
        for row in excused
    ]
    rows += [
        (l10n.minutes.words("Guests"), "", (Person("", guest_id=guest_id),)) for guest_id in sorted(guest_ids)
    ]
    proxies = list_minuted_proxies(tx, meeting.id) if quorum_rule and quorum_rule.proxies.per_holder else ()
    rows += [(l10n.minutes.words("Proxies"), "", _describe_proxy(proxy, l10n)) for proxy in proxies]
    loss_label = l10n.minutes.words("Lost their vote in the last 60 days without agreeing")
    losses = list_recent_losses(tx, meeting.ends_at) if non_voter_ids else ()
    rows += [
        _build_row(loss_label, membership, []) for membership in losses if membership.id in non_voter_ids
    ]
    if not rows:
        return []
    header = (
        l10n.minutes.words("Attendance"),
        l10n.minutes.words("Organisation"),
        l10n.minutes.words("Person"),
    )
    table = l10n.table(header, rows)
    if tx.attendance.of_meeting(meeting.id) or not organisations:
        return [table]
    return [
        l10n.minutes.text("Nobody was marked as present. This is how organisations had signed up."),
        table,
    ]


def _describe_proxy(proxy: Proxy, l10n: Localizer) -> Spans:
    giver, holder = map(build_members_only_span, (proxy.giver_id, proxy.holder_id))
    secretary = build_members_only_span(proxy.secretary_id) if proxy.secretary_id else None
    if secretary is None:
        spans = l10n.minutes.say("{holder} for {giver}", holder=holder, giver=giver)
    elif proxy.is_entered:
        spans = l10n.minutes.say(
            "{holder} for {giver} (entered by {secretary})", holder=holder, giver=giver, secretary=secretary
        )
    else:
        spans = l10n.minutes.say(
            "{holder} for {giver} (entered by {secretary}, confirmed)",
            holder=holder,
            giver=giver,
            secretary=secretary,
        )
    return l10n.minutes.say("{proxy} (ended during the meeting)", proxy=spans) if proxy.ended_at else spans


def _list_organisations(
    tx: Transaction, meeting: Meeting, organisation_ids: Iterable[int], excused_ids: Collection[int | None]
) -> list[Organisation]:
    """Returns the organisations with the names that they had on the meeting's day, sorted by name.

    It leaves out those that are one person who has sent apologies.
    """
    names = tx.days.list_organisations(meeting.id)
    with_names_of_day = (
        replace(organisation, name=names.get(organisation.id) or organisation.name)
        for organisation in map(tx.organisations.get, organisation_ids)
    )
    listed = (organisation for organisation in with_names_of_day if organisation.person_id not in excused_ids)
    return sorted(listed, key=lambda organisation: (organisation.name.casefold(), organisation.id))


def _build_row(label: str, organisation: Organisation, member_ids: list[int]) -> tuple[Cell, ...]:
    """Builds a row of the stored table.

    An organisation that is one person appears only in the column of people.
    """
    name = "" if organisation.is_person else organisation.name
    listed_ids = [organisation.person_id] if organisation.person_id else member_ids
    return label, name, tuple(map(build_members_only_span, listed_ids))


def render_participants(tx: Transaction, table: Table, edition: Edition, l10n: Localizer) -> Iterator[Text]:
    """Yields a line for each label in the stored table, such as “In the room: Harbour Aid (Tomas Reyes), …”.

    Rows that have nothing to show in this edition are counted, so a community of people gets just a number in
    the public edition.
    """
    rows_by_label: dict[str, list[Sequence[Spans]]] = {}
    for row in table.rows:
        rows_by_label.setdefault(plain(row[0]), []).append(row)
    for label, rows in rows_by_label.items():
        entries = [_describe_participant(tx, row, edition) for row in rows]
        listed = join_list(filter(None, entries))
        unnamed_count = sum(not entry for entry in entries)
        if unnamed_count:
            more = l10n.minutes.say("{names} and {number} more", names=listed, number=unnamed_count)
            listed = more if listed else (str(unnamed_count),)
        yield l10n.minutes.text("{label}: {text}", label=Strong(label), text=listed)


def _describe_participant(tx: Transaction, row: Sequence[Spans], edition: Edition) -> Spans:
    """Returns the text for one row of the stored table, or nothing if this edition can name nobody in it."""
    _, organisation, people = row
    is_proxy = any(isinstance(span, str) and span.strip() for span in people)  # words between the names
    if is_proxy:
        return fill_in_spans(tx, people) if edition is Edition.MEMBERS else ()
    names = join_current_names(tx, people) if edition is Edition.MEMBERS else ()
    if not plain(organisation):
        # Only in an apology does a `Person` have a name, which is that of their organisation.
        own_organisation = "".join(person.name for person in people if isinstance(person, Person))
        return (*names, f" ({own_organisation})") if names and own_organisation else names
    return (*organisation, " (", *names, ")") if names else organisation
