"""The page on which a lead finishes the group's report, and how far that report is."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import partial

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.text.times import format_local_short_day
from adapters.web.refused_forms import refill_form
from adapters.web.site import Site
from adapters.web.visits import HERE, Content, Visit
from bot.domain.community import GroupKind
from bot.domain.expecting import expect
from bot.domain.files import MAX_ATTACHED_FILES
from bot.domain.groups.groups import Group
from bot.domain.groups.reports import SavedReport
from bot.domain.groups.updates import ReportState, Update
from bot.domain.instants import to_local
from bot.domain.keys import Key
from bot.domain.meetings.meetings import Meeting
from bot.facts import reports
from bot.facts.groups import list_acting_roles, list_reporting_groups
from bot.facts.meetings import find_report_deadline, list_coming_meetings
from bot.files.attaching import count_files
from bot.groups.cards import reports as cards
from bot.groups.cards.news_requests import describe_silent_count, request_updates_button
from bot.groups.news_requests import find_request_audience
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.requests import Args
from bot.views import Form, Style, Text

TONES: Mapping[ReportState | None, str] = {
    ReportState.ON_TRACK: "good",
    ReportState.NEEDS_HELP: "soon",
    ReportState.STALLED: "wrong",
}
"""The look of each state's badge."""
EXCERPT = 400
"""Characters of the previous report that the page shows."""
IN_ROW = 100
"""The same for each update."""


def routes(site: Site) -> list[Route]:
    async def show(request: HttpRequest, visit: Visit) -> Response:
        slug = request.path_params["slug"]
        page = await site.find(lambda tx: _build_page(tx, slug, visit))
        if "facts" in page:
            page |= await _open_form(site, slug, visit)
        return await site.page(visit, "report.html", page=page)

    return [Route("/groups/{slug}/report", site.for_members(show, confirmed=True))]


async def _open_form(site: Site, slug: str, visit: Visit) -> Content:
    """The form that chats show too, and a function that fills it with the fields of a refused one."""
    opening = replace(visit.request("", "report-from", Args.from_button(slug)), is_link=True)
    form = (await site.dispatch(opening)).view
    if not isinstance(form, Form):
        return {}
    warnings = tuple(part for part in form.intro if isinstance(part, Text) and part.style is Style.NOTICE)
    return {"form": form, "warnings": warnings, "refill": partial(refill_form, form)}


def find_working_group(tx: Transaction, slug: str) -> Group | None:
    return next((g for g in tx.groups.all() if g.slug == slug and g.kind is GroupKind.WORKING), None)


def _find_open_meeting(tx: Transaction, group: Group) -> Meeting | None:
    return next(iter(list_coming_meetings(tx)), None) if group in list_reporting_groups(tx) else None


def describe_progress(tx: Transaction, group: Group, visit: Visit) -> Content | None:
    """The group's report for the next meeting and the one before; None if there is neither."""
    l10n = visit.l10n
    meeting = _find_open_meeting(tx, group)
    past = reports.find_previous_meeting(tx, meeting) if meeting else tx.meetings.current_or_last()
    previous = tx.updates.find_report(group.id, past.id) if past else None
    earlier = {"previous": previous, "previous_month": _name_month(past, l10n) if past else ""}
    if meeting is None:
        return earlier if previous else None
    report = tx.updates.find_report(group.id, meeting.id)
    due = find_report_deadline(tx, meeting)
    return earlier | {
        "month": _name_month(meeting, l10n),
        "sent": report,
        "has_room": report is not None and count_files(tx, Key.UPDATE.of(report.id)) < MAX_ATTACHED_FILES,
        "badge": _name_progress(report, l10n),
        "tone": TONES.get(report.state, "") if report else "",
        "due": format_local_short_day(due, visit.zone, l10n.language),
        "is_late": due < tx.now,
        "writes": visit.member is not None and bool(list_acting_roles(tx, group, visit.member)),
    }


def _name_month(meeting: Meeting, l10n: Localizer) -> str:
    return l10n.month(to_local(meeting.starts_at, meeting.zone))


def _name_progress(report: Update | None, l10n: Localizer) -> str:
    if report is None:
        return l10n.words("In progress")
    if report.state:
        return cards.name_report_state(report.state, l10n)
    return l10n.words("Sent") if report.text else l10n.words("Nothing to report")


def _build_page(tx: Transaction, slug: str, visit: Visit) -> Content | None:
    """What surrounds the form, for those who may write the report. Others see how far it is."""
    group = find_working_group(tx, slug)
    l10n = visit.l10n
    if group is None:
        return None
    meeting = _find_open_meeting(tx, group)
    progress = describe_progress(tx, group, visit)
    page: Content = {"slug": slug, "name": group.title_in(l10n.language), "report": progress}
    if meeting is None or progress is None or not progress["writes"]:
        return page
    facts = reports.collect_group_activity(tx, group, meeting)
    previous = progress["previous"]
    audience = find_request_audience(tx, group, expect(visit.member).id)
    draft = tx.report_drafts.get_saved(group.id, meeting.id)
    updates = reports.list_attachable_updates(tx, group, meeting)
    tx.preload_people(updates)
    return page | {
        "since": cards.name_start_month(tx, facts, l10n),
        "facts": list(cards.describe_facts(tx, facts, l10n, HERE)),
        "readers": l10n.say(
            "Members will read this report in the briefing. The status, the summary, your request and your "
            "links will become public with the minutes. Updates are never made public."
        ),
        "has_draft": draft is not None,
        "updates": {str(update.id): _describe_update(tx, update, draft, l10n) for update in updates},
        "silent": describe_silent_count(len(audience.silent), l10n),
        "ask": request_updates_button(group, l10n) if audience.askable else None,
        "asks_again": audience.next_askable_at,
        "excerpt": l10n.prose(previous.markdown).cut(characters=EXCERPT) if previous else None,
        "nothing": cards.nothing_to_report_button(group, l10n),
    }


def _describe_update(tx: Transaction, update: Update, draft: SavedReport | None, l10n: Localizer) -> Content:
    return {
        "excerpt": l10n.prose(update.markdown).excerpt(IN_ROW),
        "day": cards.format_posting_day(tx, update, l10n),
        "author": cards.name_author(tx, update, l10n),
        "is_new": draft is not None and update.posted_at > draft.at,
    }
