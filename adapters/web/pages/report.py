"""The page on which a lead writes the group's report for the next meeting.

A report is stored as a special update. Its `state` says how the group is doing, such as “on track”. Its
status also says whether it has been sent, and when it is due.

Other members only see the status. The group's own pages show that too, with `describe_report_status`.
"""

from collections.abc import Mapping
from dataclasses import replace
from functools import partial

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.text.times import format_local_short_day
from adapters.web.refused_forms import refill_form
from adapters.web.site import Site
from adapters.web.visits import RELATIVE_BASE_URL, Content, Visit
from bot.args import Args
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
from bot.facts.privacy import is_hidden
from bot.files.attaching import count_files
from bot.groups.cards import reports as cards
from bot.groups.cards.news_requests import describe_silent_count, request_updates_button
from bot.groups.news_requests import find_request_audience
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.sources import OpenedLink
from bot.views import Form, Style, Text

BADGE_TONES: Mapping[ReportState | None, str] = {
    ReportState.ON_TRACK: "good",
    ReportState.NEEDS_HELP: "soon",
    ReportState.STALLED: "wrong",
}
"""The style of each state's badge."""
PREVIOUS_REPORT_EXCERPT_LENGTH = 400
UPDATE_EXCERPT_LENGTH = 100


def routes(site: Site) -> list[Route]:
    async def show(request: HttpRequest, visit: Visit) -> Response:
        slug = request.path_params["slug"]
        page = await site.read_or_404(visit.viewer, lambda tx: _build_page(tx, slug, visit))
        # `_build_page` only adds "facts", the group's recent activity, if the reader may write the report.
        if "facts" in page:
            page |= await _open_form(site, slug, visit)
        return await site.render_response(visit, "report.html", page=page)

    return [Route("/groups/{slug}/report", site.require_sign_in(show, confirmed=True))]


async def _open_form(site: Site, slug: str, visit: Visit) -> Content:
    """Gets the report's form from the command that chats use too. The result is empty if that gives no form.

    "refill" is a function that fills the form with the fields of a refused submission.
    """
    form_request = visit.build_request("", "report-from", Args.from_button(slug))
    # As an `OpenedLink` the command changes nothing, so it needs no idempotency key.
    reply = await site.dispatch(replace(form_request, source=OpenedLink()))
    form = reply.view
    if not isinstance(form, Form):
        return {}
    warnings = tuple(part for part in form.intro if isinstance(part, Text) and part.style is Style.NOTICE)
    return {"form": form, "warnings": warnings, "refill": partial(refill_form, form)}


def find_working_group(tx: Transaction, slug: str) -> Group | None:
    return next((g for g in tx.groups.all() if g.slug == slug and g.kind is GroupKind.WORKING), None)


def _find_meeting_to_report_to(tx: Transaction, group: Group) -> Meeting | None:
    """Returns the next meeting, or None if there is none or the group does not report."""
    if group not in list_reporting_groups(tx):
        return None
    return next(iter(list_coming_meetings(tx)), None)


def describe_report_status(tx: Transaction, group: Group, visit: Visit) -> Content | None:
    """Describes the group's report for the next meeting, and its previous one. None if there is neither."""
    l10n = visit.l10n
    meeting = _find_meeting_to_report_to(tx, group)
    previous_meeting = (
        reports.find_previous_meeting(tx, meeting) if meeting else tx.meetings.current_or_last()
    )
    previous_report = tx.updates.find_report(group.id, previous_meeting.id) if previous_meeting else None
    previous_content = {
        "previous": previous_report,
        "previous_month": _name_month(previous_meeting, l10n) if previous_meeting else "",
    }
    if meeting is None:
        return previous_content if previous_report else None
    report = tx.updates.find_report(group.id, meeting.id)
    due_at = find_report_deadline(tx, meeting)
    return previous_content | {
        "month": _name_month(meeting, l10n),
        "sent": report,
        # Whether another file can be attached.
        "has_room": report is not None and count_files(tx, Key.UPDATE.of(report.id)) < MAX_ATTACHED_FILES,
        "badge": _name_status(report, l10n),
        "tone": BADGE_TONES.get(report.state, "") if report else "",
        "due": format_local_short_day(due_at, visit.zone, l10n.language),
        "is_late": due_at < tx.now,
        # Whether the reader may write the report: as a lead, a co-lead, the focal point or a secretary.
        "writes": visit.member is not None
        and bool(list_acting_roles(tx, group, visit.member))
        and not is_hidden(tx, group),
        "is_owed": not group.is_private,
    }


def _name_month(meeting: Meeting, l10n: Localizer) -> str:
    return l10n.month(to_local(meeting.starts_at, meeting.zone))


def _name_status(report: Update | None, l10n: Localizer) -> str:
    if report is None:
        return l10n.words("In progress")
    if report.state:
        return cards.name_report_state(report.state, l10n)
    return l10n.words("Sent") if report.text else l10n.words("Nothing to report")


def _build_page(tx: Transaction, slug: str, visit: Visit) -> Content | None:
    """Builds the page without its form. Returns None if there is no such working group.

    Readers who may not write the report only get its status.
    """
    group = find_working_group(tx, slug)
    l10n = visit.l10n
    if group is None:
        return None
    meeting = _find_meeting_to_report_to(tx, group)
    status = describe_report_status(tx, group, visit)
    page: Content = {"slug": slug, "name": group.title_in(l10n.language), "report": status}
    if meeting is None or status is None or not status["writes"]:
        return page
    facts = reports.collect_group_activity(tx, group, meeting)
    previous_report = status["previous"]
    # The group's members, for the button that requests updates from them. The `askable` ones have not been
    # asked recently. The `silent` ones have not posted for some weeks.
    audience = find_request_audience(tx, group, expect(visit.member).id)
    draft = tx.report_drafts.get_saved(group.id, meeting.id)
    updates = reports.list_attachable_updates(tx, group, meeting)
    tx.preload_people(updates)
    return page | {
        "since": cards.name_start_month(tx, facts, l10n),
        "facts": list(cards.describe_facts(tx, facts, l10n, RELATIVE_BASE_URL)),
        "readers": l10n.say(
            "Members will read this report in the briefing. The status, the summary, your request and your "
            "links will become public with the minutes. Updates are never made public."
        ),
        "private_note": l10n.words(
            "{group} is private, but all members can read its report. No updates are attached to it.",
            group=group,
        )
        if group.is_private
        else "",
        "has_draft": draft is not None,
        "updates": {str(update.id): _describe_update(tx, update, draft, l10n) for update in updates},
        "silent": describe_silent_count(len(audience.silent), l10n),
        "ask": request_updates_button(group, l10n) if audience.askable else None,
        "asks_again": audience.next_askable_at,
        "excerpt": (
            l10n.prose(previous_report.markdown).cut(characters=PREVIOUS_REPORT_EXCERPT_LENGTH)
            if previous_report
            else None
        ),
        "nothing": cards.nothing_to_report_button(group, l10n),
    }


def _describe_update(tx: Transaction, update: Update, draft: SavedReport | None, l10n: Localizer) -> Content:
    return {
        "excerpt": l10n.prose(update.markdown).excerpt(UPDATE_EXCERPT_LENGTH),
        "day": cards.format_posting_day(tx, update, l10n),
        "author": cards.name_author(tx, update, l10n),
        "is_new": draft is not None and update.posted_at > draft.at,
    }
