"""The page of a meeting before, during and after it.

Live updates refresh some sections while the page is open. `build_live_parts` builds those, and `build_page`
adds the rest. `build_once` caches the parts that do not depend on the reader, so that all open pages share
them. `render_or_default` returns its second argument if building a section fails.

The “hall” is the state of a running meeting: its current item and votes. It is None at other times. While a
meeting runs, the chair and the secretariat get the chair's desk instead of this page.

A meeting is “coming” until it starts, and “ahead” until it ends. A cancelled one is neither. A panel is the
dict that describes an open vote. Papers are the links and files of an agenda item.
"""

from collections import Counter
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.text.times import format_day_range, format_relative_time
from adapters.web.parts.agenda_editor import UnsavedAgenda, build_editor
from adapters.web.parts.chair_desk import build_chair_desk
from adapters.web.parts.hall import (
    MAX_SHOWN_VOTES,
    build_hall,
    describe_attendance,
    has_few_members,
    list_decision_rows,
)
from adapters.web.parts.preparation import build_preparation
from adapters.web.parts.vote_panel import build_vote_row
from adapters.web.site import Site
from adapters.web.snapshot_cache import build_once
from adapters.web.visits import RELATIVE_BASE_URL, Content, Visit
from bot.args import NAMED_VALUES_MARKER
from bot.domain.instants import to_local
from bot.domain.meetings.meeting_progress import Progress, can_be_edited, is_under_way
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
from bot.meetings.cards.briefing_document import summarise_briefing
from bot.meetings.cards.briefing_message import describe_member_duties
from bot.meetings.cards.participants import (
    build_participant_buttons,
    render_apology_and_guest_counts,
    render_participant_list,
)
from bot.meetings.cards.proxies import render_own_proxies
from bot.meetings.cards.sign_ups import render_participation, render_registration
from bot.meetings.cards.whereabouts import format_meeting_place
from bot.minutes.cards import minutes as minutes_cards
from bot.minutes.cards.item_names import name_item
from bot.minutes.readers import find_members_version
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Element, Style, join_facts

DAY = timedelta(days=1)
TIMELINE_WIDTH = 1000
"""The width of a timeline, in the units of a `Bar`."""

MAX_ITEMS_WITH_BUTTONS = 20
"""The buttons of more items would not fit on the page. A longer agenda is changed with the command."""

Bar = tuple[int, int]
"""The start and width of a bar in a timeline."""


def routes(site: Site) -> list[Route]:
    async def redirect_to_current(request: HttpRequest) -> Response:
        visit = await site.start_visit(request)
        meeting = await site.read(visit.viewer, find_most_relevant_meeting)
        if meeting:
            return site.redirect(f"/meetings/{meeting.id}")
        l10n = visit.l10n
        card = l10n.card(l10n.words("Meeting"), l10n.text("No meeting is scheduled yet."))
        return await site.render_response(visit, "card.html", page=card)

    async def show(request: HttpRequest, visit: Visit) -> Response:
        number = request.path_params["number"]
        if desk := await site.read(visit.viewer, partial(build_chair_desk, number=number, visit=visit)):
            return await site.render_response(visit, "chair_desk.html", page=desk)
        build = partial(build_page, number=number, visit=visit, mails=site.can_send_email)
        return await site.read_and_render(visit, "meeting.html", build)

    return [
        Route("/meetings", redirect_to_current),
        Route("/meetings/{number:int}", site.require_sign_in(show, visitors=True)),
    ]


def build_page(
    tx: Transaction, number: int, visit: Visit, *, mails: bool, unsaved: UnsavedAgenda | None = None
) -> Content | None:
    """Builds the whole page, or returns None if there is no such meeting.

    Only confirmed members see names, the agenda and the link to take part. `mails` says whether Plenary can
    send email. `unsaved` is an agenda form that could not be saved, and is shown again.
    """
    page = build_live_parts(tx, number, visit, mails=mails)
    if page is None:
        return None
    meeting = read_meeting(tx, number)
    l10n = visit.l10n
    editor = None
    if page["is_edited"]:
        editor = render_or_default(lambda: build_editor(tx, meeting, visit, unsaved), None)
    is_cancelled = meeting.cancelled_at is not None
    return page | {
        # The first three keys replace values from `build_live_parts`. "is_whole" is false in a live update,
        # and "room" has the texts about who is present.
        "is_whole": True,
        "room": describe_attendance(tx, meeting, l10n) if page["hall"] else None,
        "is_edited": editor is not None,  # also false if building the editor has failed
        "editor": editor,
        "online": meeting.link if visit.is_confirmed else "",
        "timelines": (
            () if is_cancelled else render_or_default(lambda: _list_timelines(tx, meeting, visit), [])
        ),
        "participants": render_or_default(lambda: _render_participants(tx, meeting, visit), []),
        # In a small community, the list of participants is expanded from the start.
        "has_few": has_few_members(tx),
        "list_buttons": build_participant_buttons(meeting, l10n) if visit.can_administer else (),
        "signed_up": _count_signed_up(tx, meeting, visit),
        "phases": (cards.render_deadlines(tx, meeting, l10n),),
    }


def build_live_parts(tx: Transaction, number: int, visit: Visit, *, mails: bool) -> Content | None:
    """Builds the sections that are refreshed while the page is open. None if there is no such meeting."""
    meeting = tx.meetings.get(number)
    if meeting is None:
        return None
    shared_content = build_once(tx, _describe_meeting, meeting, visit.anonymous)
    member = visit.member
    is_cancelled = meeting.cancelled_at is not None
    is_over = not meeting.is_ahead(tx.now)
    is_next = shared_content["is_next"]

    # The agenda's editor takes the place of both the hall and the list of items.
    may_edit = visit.can_chair and can_edit_agenda(tx, visit.find_asker(tx), meeting.id)
    shows_editor = may_edit and can_be_edited(meeting, tx.now)
    shows_agenda = visit.is_confirmed and not shows_editor
    hall = build_hall(tx, meeting, visit) if shows_agenda else None

    # Open votes are shown during and after the meeting, and checking in only during it.
    votes = _build_votes(tx, meeting, visit, hall) if hall or (visit.is_confirmed and is_over) else None
    panels = votes["panels"] if votes else ()
    participation = render_participation(tx, member, meeting, visit.l10n) if hall and member else []
    buttons = [button for part in participation if isinstance(part, Actions) for button in part.buttons]

    has_organisation = member is not None and member.organisation_id is not None
    is_agenda_open_to_reader = may_edit or (has_organisation and not shared_content["is_closed"])
    shows_missing_reports = is_next and shared_content["is_coming"]
    shows_preparation = visit.can_administer and not is_cancelled
    agenda_lines = render_or_default(lambda: _list_agenda(tx, meeting, visit), []) if shows_agenda else []
    return shared_content | {
        "is_whole": False,
        "room": None,
        "is_edited": shows_editor,
        # The first argument of the template's buttons whose other arguments are pairs of name and value.
        "by_name": NAMED_VALUES_MARKER,
        "hall": hall,
        "votes": votes,
        # A past meeting links to the next one.
        "coming": tx.meetings.current_or_next() if is_over and not hall else None,
        "own": None if hall else build_personal_card(tx, meeting, visit),
        # The groups that the reader leads, and that have not reported yet.
        "owed": find_open_duties(tx, member).updates if member and shows_missing_reports else (),
        "preparation": build_preparation(tx, meeting, visit, mails=mails) if shows_preparation else None,
        "agenda": agenda_lines,
        "has_item_buttons": any(line["buttons"] for line in agenda_lines),
        "may_propose": is_next and not is_cancelled and is_agenda_open_to_reader,
        # The first vote in which the reader still has to vote, or 0.
        "to_vote": next((panel["number"] for panel in panels if panel["waiting"]), 0),
        "leads": visit.can_chair,
        # The title of the minutes. The shared one is for ordinary readers, but the chair also sees drafts.
        "minutes": _find_minutes_title(tx, meeting, visit) if visit.can_chair else shared_content["minutes"],
        "link": meeting.link if hall else "",
        "taking_part": participation,
        # A highlighted button among these asks the reader to check in.
        "should_check_in": any(button.style is Style.PRIMARY for button in buttons),
    }


def _describe_meeting(tx: Transaction, meeting: Meeting, visit: Visit) -> Content:
    """Builds the part of the page that has nothing about the individual reader."""
    l10n = visit.l10n
    is_confirmed = visit.is_confirmed
    is_cancelled = meeting.cancelled_at is not None
    is_coming = meeting.starts_at > tx.now and not is_cancelled
    papers_due_at = find_phases(tx, meeting)[Phase.PAPERS]
    days = format_day_range(meeting.starts_at, meeting.ends_at, visit.zone, l10n.language, has_year=True)
    return {
        "number": meeting.id,
        "title": l10n.title(meeting),
        "dates": " · ".join(filter(None, (days, format_meeting_place(tx, meeting, l10n)))),
        # The template caches its HTML here, for the other readers.
        "rendered": {},
        "chair": meeting.chair if is_confirmed else "",
        "away": format_relative_time(meeting.starts_at, tx.now, l10n.language) if is_coming else "",
        "is_ahead": meeting.is_ahead(tx.now),
        "is_coming": is_coming,
        "is_next": is_confirmed and is_next_meeting(tx, meeting.starts_at),
        "is_cancelled": is_cancelled,
        "is_closed": tx.agenda.get_freeze(meeting.id) is not None,  # whether the agenda is closed
        "is_under_way": is_under_way(meeting, tx.now),
        "summary": build_once(tx, _summarise, meeting, l10n) if is_confirmed and not is_cancelled else (),
        "papers_due": l10n.say("Papers are due {at}.", at=papers_due_at) if papers_due_at > tx.now else (),
        "decided": (
            render_or_default(lambda: list_decision_rows(tx, meeting, visit), []) if is_confirmed else ()
        ),
        "minutes": _find_minutes_title(tx, meeting, visit),
        # Only the last element, which has the start and end. A cancelled meeting has a notice before it.
        "facts": cards.render_meeting_times(meeting, l10n)[-1:],
    }


def _summarise(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Element]:
    return render_or_default(lambda: list(summarise_briefing(tx, meeting, l10n)), [])


def _build_votes(tx: Transaction, meeting: Meeting, visit: Visit, hall: Content | None) -> Content:
    """Returns the panels of the meeting's first open votes, and whether it has more."""
    if hall:
        return {"panels": list(filter(None, (hall["vote"], *hall["votes"]))), "has_more": hall["has_more"]}
    votes = [vote for vote in list_open_votes(tx) if vote.meeting_id == meeting.id]
    panels = [build_vote_row(tx, vote, visit) for vote in votes[:MAX_SHOWN_VOTES]]
    return {"panels": panels, "has_more": len(votes) > MAX_SHOWN_VOTES}


def build_personal_card(tx: Transaction, meeting: Meeting, visit: Visit) -> Content | None:
    """Builds the card “For you”, with the reader's local time, sign-up and tasks.

    Returns None once the meeting is over, and for people without an organisation.
    """
    member = visit.member
    l10n = visit.l10n
    if member is None or member.organisation_id is None or not meeting.is_ahead(tx.now):
        return None
    answer = find_own_answer(tx, meeting, member)
    own_status, *organisation_status, buttons = render_registration(tx, member, meeting, l10n)
    is_attending = is_signed_up(tx, meeting, member.organisation_id) and answer not in (None, Attendance.NO)
    status_lines = [own_status] if is_attending else [own_status, *organisation_status]
    tasks = describe_member_duties(tx, meeting, member, l10n)
    proxies = render_own_proxies(tx, meeting, member, l10n)
    time_zone_notes = [l10n.words("Local time: {place}", place=visit.zone_name)]
    if to_local(meeting.starts_at, meeting.zone) != to_local(meeting.starts_at, visit.zone):
        meeting_zone_name = replace(visit, zone=meeting.zone).zone_name
        time_zone_notes.append(f"{meeting_zone_name} {to_local(meeting.starts_at, meeting.zone):%H:%M}")
    return {
        "begins": visit.reader.format_time(meeting.starts_at),
        "clocks": " · ".join(time_zone_notes),
        "lines": (*status_lines, *tasks, *l10n.card("", *proxies).body),
        "has_answered": answer is not None,
        "comes": answer is not Attendance.NO,
        "buttons": buttons.buttons if isinstance(buttons, Actions) else (),
        "calendar": f"/calendar/meetings/{meeting.id}.ics",
    }


def _render_participants(tx: Transaction, meeting: Meeting, visit: Visit) -> list[Element]:
    l10n = visit.l10n
    if visit.is_confirmed:
        return render_participant_list(tx, meeting, l10n)
    return [
        *render_attendance(tx, meeting, l10n, with_breakdown=True),
        *render_apology_and_guest_counts(tx, meeting, l10n),
    ]


def _count_signed_up(tx: Transaction, meeting: Meeting, visit: Visit) -> Content:
    """Counts the organisations that have signed up.

    "ways" says how they attend. "silent" names those that have not answered, but only for the secretariat.
    """
    registrations = tx.sign_ups.registrations(meeting.id)
    answers = Counter(registration.attendance for registration in registrations)
    organisation_ids = {
        # The member organisations, from the snapshot that is stored for the meeting, or otherwise as of
        # today.
        *tx.days.list_organisations(meeting.id),
        *(sign_up.organisation_id for sign_up in registrations),
    }
    unregistered = list_unregistered(tx, meeting)
    ways = (f"{len(ids)} {way}" for way, ids in group_sign_ups(tx, meeting, visit.l10n).items() if ids)
    return {
        "coming": answers.total() - answers[Attendance.NO],
        "all": len(organisation_ids),
        "ways": ", ".join(ways),
        "silent": [
            organisation.name
            for organisation in unregistered
            if visit.can_administer and meeting.is_ahead(tx.now)
        ],
    }


def _list_agenda(tx: Transaction, meeting: Meeting, visit: Visit) -> list[Content]:
    """Returns the agenda's items, each with the buttons for what the reader can change."""
    lines = build_once(tx, _describe_items, meeting, visit.l10n)
    if not meeting.is_ahead(tx.now) or len(lines) > MAX_ITEMS_WITH_BUTTONS:
        return lines
    build_buttons = partial(agenda.build_item_buttons, tx, visit.find_asker(tx), l10n=visit.l10n)
    return [
        line | {"buttons": build_buttons(line["item"], (position, len(lines)))}
        for position, line in enumerate(lines, 1)
    ]


def _describe_items(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Content]:
    items = build_once(tx, list_agenda_items, meeting)
    progress = build_once(tx, read_progress, meeting) if is_under_way(meeting, tx.now) else Progress()
    states = dict.fromkeys(progress.done_ids, l10n.words("finished"))
    if progress.next:
        states[progress.next.id] = l10n.words("next")
    if progress.current:
        states[progress.current.id] = l10n.words("now")
    return [
        {
            "item": item,
            "title": name_item(tx, item, l10n),
            "version": join_facts(*agenda.describe_version(tx, item, l10n, RELATIVE_BASE_URL)),
            "repetition": agenda.describe_repetition(tx, item, l10n),
            "papers": read_background(tx, item).count_papers(),
            "state": states.get(item.id, ""),
            "is_now": item == progress.current,
            "is_proposed": item.is_pending and item.begun_at is None,
            "buttons": (),
        }
        for item in items
    ]


def _find_minutes_title(tx: Transaction, meeting: Meeting, visit: Visit) -> str:
    """Returns the title of the meeting's minutes, or "" if there are none that the reader may see."""
    minutes = tx.minutes.get(meeting.id)
    if minutes is None:
        return ""
    # Minutes get their number when they are published. Before that, members may read a version that was sent
    # to them for review.
    is_published = bool(minutes.number)
    if is_published or visit.can_chair or (visit.is_confirmed and find_members_version(tx, minutes)):
        return minutes_cards.format_minutes_title(tx, minutes, visit.l10n)
    return ""


def _list_timelines(tx: Transaction, meeting: Meeting, visit: Visit) -> list[Content]:
    """Returns each session with one timeline for each time zone from which people take part."""
    zones = find_rooms(tx, meeting)
    return [
        {
            "name": sessions.format_session_name(tx, session, number, visit.l10n),
            "id": session.id,
            "when": _format_period(session, visit),
            "asleep": sessions.render_night_note(session, zones, visit.l10n),
            "file": f"{RELATIVE_BASE_URL}/calendar/sessions/{session.id}.ics",
            "rows": [_build_timeline(session, zone, visit) for zone in zones],
        }
        for number, session in number_sessions(tx, meeting)
    ]


def _format_period(session: Session, visit: Visit) -> str:
    """Formats a session's start and end in the reader's zone.

    If it lasts under a day, the date appears once.
    """
    ends_at = session.ends_at
    is_short = ends_at - session.starts_at < DAY
    until = f"{to_local(ends_at, visit.zone):%H:%M}" if is_short else visit.reader.format_time(ends_at)
    return f"{visit.reader.format_time(session.starts_at)}–{until}"


def _build_timeline(session: Session, participant_zone: ParticipantZone, visit: Visit) -> Content:
    """Describes the day around a session in one time zone.

    The description consists of text, and of bars for the session and the nights.
    """
    begins, ends = find_day_around(session)
    return {
        "where": sessions.describe_room_zone(participant_zone, visit.l10n),
        "words": sessions.format_local_hours(session, participant_zone.zone, visit.l10n),
        "nights": [
            _measure_bar(night, begins, ends) for night in find_nights(begins, ends, participant_zone.zone)
        ],
        "session": _measure_bar((session.starts_at, session.ends_at), begins, ends),
    }


def find_day_around(session: Session) -> Span:
    """Returns the 24 hours around the middle of a session, or the whole session if it is longer."""
    margin = max(DAY - (session.ends_at - session.starts_at), timedelta(0)) / 2
    return session.starts_at - margin, session.ends_at + margin


def _measure_bar(span: Span, begins: datetime, ends: datetime) -> Bar:
    """Returns the bar for `span` on a timeline that runs from `begins` to `ends`."""
    left, right = (round(TIMELINE_WIDTH * ((at - begins) / (ends - begins))) for at in span)
    return left, max(right - left, 1)
