"""The page of a meeting before, during and after it."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.text.times import format_day_range, format_relative_time
from adapters.web.parts.agenda_editor import Unsaved, build_editor
from adapters.web.parts.chair_desk import build_chair_desk
from adapters.web.parts.hall import MOST_VOTES, build_hall, describe_gathering, has_few_members, list_decided
from adapters.web.parts.preparation import build_preparation
from adapters.web.parts.vote_panel import build_panel
from adapters.web.sharing import share
from adapters.web.site import Site
from adapters.web.visits import HERE, Content, Visit
from bot.domain.instants import to_local
from bot.domain.meetings.agenda import Progress, can_be_edited, is_under_way
from bot.domain.meetings.meetings import Attendance, Meeting, Phase
from bot.domain.meetings.sessions import ParticipantZone, Session, Span, find_nights
from bot.facts.agenda import can_edit_agenda, list_agenda_items, read_background
from bot.facts.meetings import (
    find_own_answer,
    find_phases,
    find_rooms,
    is_next_meeting,
    is_signed_up,
    list_unregistered,
    number_sessions,
    read_meeting,
)
from bot.facts.minutes import find_most_relevant_meeting
from bot.facts.page_parts import render_or_default
from bot.facts.proceedings import read_progress
from bot.facts.to_do import find_open_duties
from bot.facts.votes import list_open_votes
from bot.meetings.cards import agenda, sessions
from bot.meetings.cards import meetings as cards
from bot.meetings.cards.attendance import group_sign_ups, render_attendance
from bot.meetings.cards.briefing import summarise_briefing
from bot.meetings.cards.briefing_message import describe_member_duties
from bot.meetings.cards.participants import (
    build_participant_buttons,
    render_apology_and_guest_counts,
    render_participant_list,
)
from bot.meetings.cards.sign_ups import render_participation, render_registration
from bot.meetings.cards.whereabouts import format_meeting_place
from bot.minutes.cards import minutes as minutes_cards
from bot.minutes.cards.item_names import name_item
from bot.minutes.readers import find_members_version
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.requests import NAMED_VALUES_MARKER
from bot.views import Actions, Element, Style, join_facts

DAY = timedelta(days=1)
WIDE = 1000
"""Width of a timeline in units."""

MOST_CHANGEABLE = 20
"""Items whose buttons fit on the page. A longer agenda is changed with the command."""

Bar = tuple[int, int]
"""The start and width of a bar in a timeline."""


def routes(site: Site) -> list[Route]:
    async def current(request: HttpRequest) -> Response:
        visit = await site.visit(request)
        latest = await site.store.read(find_most_relevant_meeting)
        if latest:
            return site.redirect(f"/meetings/{latest.id}")
        l10n = visit.l10n
        card = l10n.card(l10n.words("Meeting"), l10n.text("No meeting is scheduled yet."))
        return await site.page(visit, "card.html", page=card)

    async def show(request: HttpRequest, visit: Visit) -> Response:
        number = request.path_params["number"]
        if desk := await site.store.read(partial(build_chair_desk, number=number, visit=visit)):
            return await site.page(visit, "chair_desk.html", page=desk)
        build = partial(build_page, number=number, visit=visit, mails=site.mails)
        return await site.show(visit, "meeting.html", build)

    return [
        Route("/meetings", current),
        Route("/meetings/{number:int}", site.for_members(show, visitors=True)),
    ]


def build_page(
    tx: Transaction, number: int, visit: Visit, *, mails: bool, unsaved: Unsaved | None = None
) -> Content | None:
    """The page of a meeting. Names, agenda and the link to take part are only for members."""
    page = build_live_parts(tx, number, visit, mails=mails)
    if page is None:
        return None
    meeting = read_meeting(tx, number)
    l10n = visit.l10n
    sees = visit.sees
    editor = (
        render_or_default(lambda: build_editor(tx, meeting, visit, unsaved), None)
        if page["is_edited"]
        else None
    )
    is_held = meeting.dropped_at is None
    return page | {
        "is_whole": True,
        "room": describe_gathering(tx, meeting, l10n) if page["hall"] else None,
        "is_edited": editor is not None,
        "editor": editor,
        "online": meeting.link if sees else "",
        "timelines": render_or_default(lambda: _list_timelines(tx, meeting, visit), []) if is_held else (),
        "participants": render_or_default(lambda: _render_participants(tx, meeting, visit), []),
        "has_few": has_few_members(tx),
        "list_buttons": build_participant_buttons(meeting, l10n) if visit.runs else (),
        "signed_up": _count_signed_up(tx, meeting, visit),
        "phases": (cards.render_deadlines(tx, meeting, l10n),),
    }


def build_live_parts(tx: Transaction, number: int, visit: Visit, *, mails: bool) -> Content | None:
    """The content of the parts that follow the meeting while the page is open."""
    meeting = tx.meetings.get(number)
    if meeting is None:
        return None
    common = share(tx, _describe_meeting, meeting, visit.anonymous)
    member = visit.member
    sees = visit.sees
    is_held = meeting.dropped_at is None
    may_edit = visit.leads and can_edit_agenda(tx, visit.find_asker(tx), meeting.id)
    is_edited = may_edit and can_be_edited(meeting, tx.now)
    hall = build_hall(tx, meeting, visit) if sees and not is_edited else None
    is_over = not meeting.is_ahead(tx.now)
    votes = _build_votes(tx, meeting, visit, hall) if hall or (sees and is_over) else None
    panels = votes["panels"] if votes else ()
    taking_part = render_participation(tx, member, meeting, visit.l10n) if hall and member else []
    buttons = [button for part in taking_part if isinstance(part, Actions) for button in part.buttons]
    takes_part = member is not None and member.organisation_id is not None
    is_next = common["is_next"]
    return common | {
        "is_whole": False,
        "room": None,
        "is_edited": is_edited,
        "by_name": NAMED_VALUES_MARKER,
        "hall": hall,
        "votes": votes,
        "coming": tx.meetings.current_or_next() if is_over and not hall else None,
        "own": None if hall else build_own_part(tx, meeting, visit),
        "owed": find_open_duties(tx, member).updates if member and is_next and common["is_coming"] else (),
        "preparation": build_preparation(tx, meeting, visit, mails=mails) if visit.runs and is_held else None,
        "agenda": render_or_default(lambda: _list_agenda(tx, meeting, visit), [])
        if sees and not is_edited
        else (),
        "may_propose": is_next and is_held and (may_edit or (takes_part and not common["is_closed"])),
        "to_vote": next((panel["number"] for panel in panels if panel["waiting"]), 0),
        "leads": visit.leads,
        "minutes": _name_minutes(tx, meeting, visit) if visit.leads else common["minutes"],
        "link": meeting.link if hall else "",
        "taking_part": taking_part,
        "should_check_in": any(button.style is Style.PRIMARY for button in buttons),
    }


def _describe_meeting(tx: Transaction, meeting: Meeting, visit: Visit) -> Content:
    """The part that is the same for all readers."""
    l10n = visit.l10n
    sees = visit.sees
    is_held = meeting.dropped_at is None
    is_coming = meeting.starts_at > tx.now and is_held
    papers_at = find_phases(tx, meeting)[Phase.PAPERS]
    days = format_day_range(meeting.starts_at, meeting.ends_at, visit.zone, l10n.language, has_year=True)
    return {
        "number": meeting.id,
        "title": l10n.title(meeting),
        "dates": " · ".join(filter(None, (days, format_meeting_place(tx, meeting, l10n)))),
        "chair": meeting.chair if sees else "",
        "away": format_relative_time(meeting.starts_at, tx.now, l10n.language) if is_coming else "",
        "is_ahead": meeting.is_ahead(tx.now),
        "is_coming": is_coming,
        "is_next": sees and is_next_meeting(tx, meeting.starts_at),
        "is_cancelled": not is_held,
        "is_closed": tx.agenda.get_freeze(meeting.id) is not None,
        "is_under_way": is_under_way(meeting, tx.now),
        "summary": share(tx, _summarise, meeting, l10n) if sees and is_held else (),
        "papers_due": l10n.say("Papers are due {at}.", at=papers_at) if papers_at > tx.now else (),
        "decided": render_or_default(lambda: list_decided(tx, meeting, visit), []) if sees else (),
        "minutes": _name_minutes(tx, meeting, visit),
        "facts": cards.render_meeting_times(meeting, l10n)[-1:],
    }


def _summarise(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Element]:
    return render_or_default(lambda: list(summarise_briefing(tx, meeting, l10n)), [])


def _build_votes(tx: Transaction, meeting: Meeting, visit: Visit, hall: Content | None) -> Content:
    """The first open votes of a meeting, and whether it has more."""
    if hall:
        return {"panels": list(filter(None, (hall["vote"], *hall["votes"]))), "has_more": hall["has_more"]}
    votes = [vote for vote in list_open_votes(tx) if vote.meeting_id == meeting.id]
    panels = [build_panel(tx, vote, visit) for vote in votes[:MOST_VOTES]]
    return {"panels": panels, "has_more": len(votes) > MOST_VOTES}


def build_own_part(tx: Transaction, meeting: Meeting, visit: Visit) -> Content | None:
    """The card “For you”; None once the meeting is over, and for people without an organisation."""
    member = visit.member
    l10n = visit.l10n
    if member is None or member.organisation_id is None or not meeting.is_ahead(tx.now):
        return None
    answer = find_own_answer(tx, meeting, member)
    question, *status, buttons = render_registration(tx, member, meeting, l10n)
    is_safe = is_signed_up(tx, meeting, member.organisation_id) and answer not in (None, Attendance.NO)
    tasks = describe_member_duties(tx, meeting, member, l10n)
    clocks = [l10n.words("Local time: {place}", place=visit.clock)]
    if to_local(meeting.starts_at, meeting.zone) != to_local(meeting.starts_at, visit.zone):
        place = replace(visit, zone=meeting.zone).clock
        clocks.append(f"{place} {to_local(meeting.starts_at, meeting.zone):%H:%M}")
    return {
        "begins": visit.reader.time(meeting.starts_at),
        "clocks": " · ".join(clocks),
        "lines": (question, *(() if is_safe else status), *tasks),
        "has_answered": answer is not None,
        "comes": answer is not Attendance.NO,
        "buttons": buttons.buttons if isinstance(buttons, Actions) else (),
        "calendar": f"/calendar/meetings/{meeting.id}.ics",
    }


def _render_participants(tx: Transaction, meeting: Meeting, visit: Visit) -> list[Element]:
    l10n = visit.l10n
    if visit.sees:
        return render_participant_list(tx, meeting, l10n)
    return [
        *render_attendance(tx, meeting, l10n, with_breakdown=True),
        *render_apology_and_guest_counts(tx, meeting, l10n),
    ]


def _count_signed_up(tx: Transaction, meeting: Meeting, visit: Visit) -> Content:
    registrations = tx.sign_ups.registrations(meeting.id)
    answers = Counter(registration.attendance for registration in registrations)
    everybody = {*tx.days.list_organisations(meeting.id), *(one.organisation_id for one in registrations)}
    silent = list_unregistered(tx, meeting)
    ways = (f"{len(ids)} {way}" for way, ids in group_sign_ups(tx, meeting, visit.l10n).items() if ids)
    return {
        "coming": answers.total() - answers[Attendance.NO],
        "all": len(everybody),
        "ways": ", ".join(ways),
        "silent": [organisation.name for organisation in silent if visit.runs and meeting.is_ahead(tx.now)],
    }


def _list_agenda(tx: Transaction, meeting: Meeting, visit: Visit) -> list[Content]:
    """The items, each with buttons for what the reader can change."""
    lines = share(tx, _describe_items, meeting, visit.l10n)
    if not meeting.is_ahead(tx.now) or len(lines) > MOST_CHANGEABLE:
        return lines
    build_buttons = partial(agenda.build_item_buttons, tx, visit.find_asker(tx), l10n=visit.l10n)
    return [
        line | {"buttons": build_buttons(line["item"], (place, len(lines)))}
        for place, line in enumerate(lines, 1)
    ]


def _describe_items(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Content]:
    items = share(tx, list_agenda_items, meeting)
    progress = share(tx, read_progress, meeting) if is_under_way(meeting, tx.now) else Progress()
    states = dict.fromkeys(progress.done_ids, l10n.words("finished"))
    states |= {progress.next.id: l10n.words("next")} if progress.next else {}
    states |= {progress.current.id: l10n.words("now")} if progress.current else {}
    return [
        {
            "item": item,
            "title": name_item(tx, item, l10n),
            "version": join_facts(*agenda.describe_version(tx, item, l10n, HERE)),
            "repetition": agenda.describe_repetition(tx, item, l10n),
            "papers": read_background(tx, item).count_papers(),
            "state": states.get(item.id, ""),
            "is_now": item == progress.current,
            "is_proposed": item.is_pending and meeting.is_ahead(tx.now),
            "buttons": (),
        }
        for item in items
    ]


def _name_minutes(tx: Transaction, meeting: Meeting, visit: Visit) -> str:
    """The title of the meeting's minutes, if the reader may see them. Visitors only see published minutes."""
    minutes = tx.minutes.get(meeting.id)
    if minutes and (minutes.number or visit.leads or (visit.sees and find_members_version(tx, minutes))):
        return minutes_cards.format_minutes_title(tx, minutes, visit.l10n)
    return ""


def _list_timelines(tx: Transaction, meeting: Meeting, visit: Visit) -> list[Content]:
    """Each session on the timeline of every site."""
    rooms = find_rooms(tx, meeting)
    return [
        {
            "name": sessions.format_session_name(tx, session, number, visit.l10n),
            "id": session.id,
            "when": _format_period(session, visit),
            "asleep": sessions.render_night_note(session, rooms, visit.l10n),
            "file": f"{HERE}/calendar/sessions/{session.id}.ics",
            "rows": [_draw_day(session, room, visit) for room in rooms],
        }
        for number, session in number_sessions(tx, meeting)
    ]


def _format_period(session: Session, visit: Visit) -> str:
    """The start and end in the reader's zone. The date appears once if the session is short."""
    ends = session.ends_at
    short = ends - session.starts_at < DAY
    until = f"{to_local(ends, visit.zone):%H:%M}" if short else visit.reader.time(ends)
    return f"{visit.reader.time(session.starts_at)}–{until}"


def _draw_day(session: Session, room: ParticipantZone, visit: Visit) -> Content:
    """A site's day around a session, in words and as bars."""
    begins, ends = find_day_around(session)
    return {
        "where": sessions.describe_room_zone(room, visit.l10n),
        "words": sessions.format_local_hours(session, room.zone, visit.l10n),
        "nights": [_measure_bar(dark, begins, ends) for dark in find_nights(begins, ends, room.zone)],
        "session": _measure_bar((session.starts_at, session.ends_at), begins, ends),
    }


def find_day_around(session: Session) -> Span:
    """The 24 hours around the middle of a session, or the whole session if it is longer."""
    margin = max(DAY - (session.ends_at - session.starts_at), timedelta(0)) / 2
    return session.starts_at - margin, session.ends_at + margin


def _measure_bar(span: Span, begins: datetime, ends: datetime) -> Bar:
    first, last = (round(WIDE * ((at - begins) / (ends - begins))) for at in span)
    return first, max(last - first, 1)
