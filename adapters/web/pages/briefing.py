"""The briefing for a meeting, with its agenda, votes and reports, as a page and as a file to download.

A briefing is expensive to build, so it waits in the site's slow lane, a queue that builds one page at a time.
Readers with the same language share the result. The page has a budget of characters, and cuts the longest
texts to stay within it.

A topic is one section of the briefing: a vote, a group's report or an agenda item. Its text is
`background.text`.
"""

from collections.abc import Iterator, Sequence

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.formats.documents import MEDIA_TYPES, Document
from adapters.formats.documents.document_writer import DocumentJob, build_document_job
from adapters.text.times import format_local_short_day
from adapters.web.downloads import build_download_response, describe_missing_font
from adapters.web.pages.meeting import build_personal_card
from adapters.web.site import NoSuchPage, Site
from adapters.web.visits import Content, Visit
from bot.domain.community import choose_name
from bot.domain.groups.updates import Update
from bot.domain.keys import Key
from bot.facts.meetings import read_meeting
from bot.groups.cards.reports import format_posting_day, name_author
from bot.meetings.cards.briefing import AgendaLine, Briefing, collect_briefing
from bot.meetings.cards.briefing_document import render_briefing_document
from bot.meetings.cards.briefing_message import render_early_close_notes
from bot.meetings.cards.change_buttons import Change, list_change_buttons
from bot.phrases import Localizer
from bot.ports import Transaction

PAGE_TEXT_BUDGET, MIN_CUT_LENGTH = 30_000, 300
"""Characters for all texts on the page, and the fewest to which one is cut. The files never cut a text."""
UPDATE_OVERHEAD = 300
"""Characters that an update needs besides its text: its day, its author and their markup."""


def routes(site: Site) -> list[Route]:
    async def show(request: HttpRequest, visit: Visit) -> Response:
        shared_content = await site.slow_lane.read(
            _build_shared_content, request.path_params["number"], visit.l10n, visit.url
        )
        if shared_content is None:
            raise NoSuchPage
        own_content = await site.slow_lane.read(lambda tx: _build_for_reader(tx, shared_content, visit))
        page = shared_content | own_content
        return await site.render_response(visit, "briefing.html", is_long=True, page=page)

    async def download(request: HttpRequest, visit: Visit) -> Response:
        number = request.path_params["number"]
        extension = request.path_params["ending"]
        if extension not in MEDIA_TYPES:
            raise NoSuchPage
        job = await site.slow_lane.for_files.read(
            _build_file_order, number, extension, visit.l10n, visit.zone, visit.url
        )
        if job is None:
            raise NoSuchPage
        content = await site.workshop.fetch(job)
        return build_download_response(
            content, MEDIA_TYPES[extension], f"briefing-{number}.{visit.l10n.language}.{extension}"
        )

    return [
        Route("/meetings/{number:int}/briefing", site.require_sign_in(show, confirmed=True)),
        Route("/meetings/{number:int}/briefing.{ending}", site.require_sign_in(download, confirmed=True)),
    ]


def _build_shared_content(tx: Transaction, number: int, l10n: Localizer, url: str) -> Content | None:
    """Builds the part of the page that all readers of a language share. None if there is no such meeting."""
    meeting = tx.meetings.get(number)
    if meeting is None:
        return None
    briefing = collect_briefing(tx, meeting, l10n, url)
    report_count = sum(bool(report.background.text or report.state) for report in briefing.reports)
    size_text = l10n.count_words(
        "{votes} and {reports}. Reading time: about {count} minute.",
        "{votes} and {reports}. Reading time: about {count} minutes.",
        briefing.reading_minutes,
        votes=l10n.count("{count} vote", "{count} votes", len(briefing.votes)),
        reports=l10n.count("{count} report", "{count} reports", report_count),
    )
    lengths = [len(topic.background.text) for topic in briefing.topics]
    return {
        "number": meeting.id,
        "title": l10n.title(meeting),
        "size": size_text,
        "briefing": briefing,
        # The template caches its HTML here, for the other readers.
        "rendered": {},
        # Notes on the votes that the meeting can close early.
        "room_ends": render_early_close_notes(tx, meeting, l10n),
        # The number of characters at which the template cuts each text.
        "room": _calculate_max_length(lengths, PAGE_TEXT_BUDGET, MIN_CUT_LENGTH),
        "attached": _describe_attached_updates(tx, briefing, PAGE_TEXT_BUDGET - sum(lengths), l10n),
        "is_cancelled": meeting.cancelled_at is not None,
        "is_ahead": meeting.is_ahead(tx.now),
        # The briefing may change until the agenda is closed (its “freeze”) or the meeting starts.
        "is_final": tx.agenda.get_freeze(meeting.id) is not None or meeting.starts_at <= tx.now,
    }


def _build_for_reader(tx: Transaction, shared_content: Content, visit: Visit) -> Content:
    meeting = read_meeting(tx, shared_content["number"])
    return {
        "days": _list_days(shared_content["briefing"], visit),
        "own": build_personal_card(tx, meeting, visit),
        "resend": list_change_buttons(tx, meeting, visit.find_asker(tx), visit.l10n, Change.BRIEFING),
    }


def _list_days(briefing: Briefing, visit: Visit) -> Iterator[tuple[str, list[tuple[str, AgendaLine]]]]:
    """Yields the heading and the agenda lines of each day in the reader's time zone.

    As a generator, it only runs for the first reader of a time zone. The others get the cached HTML.
    """
    for at, lines in briefing.list_days(visit.zone):
        yield format_local_short_day(at, visit.zone, visit.l10n.language), lines


def _calculate_max_length(lengths: Sequence[int], budget: int, min_length: int) -> int:
    """Returns the length at which to cut texts with these `lengths`, so that together they fit the `budget`.

    Short texts leave their unused share to the long ones. The result is at least `min_length`.
    """
    remaining = budget
    for index, length in enumerate(sorted(lengths)):
        equal_share = remaining // (len(lengths) - index)
        if length > equal_share:
            return max(equal_share, min_length)
        remaining -= length
    return PAGE_TEXT_BUDGET  # all texts fit, so none is cut


def _describe_attached_updates(
    tx: Transaction, briefing: Briefing, budget: int, l10n: Localizer
) -> dict[str, list[Content]]:
    """Returns the latest updates of each report, by the report's anchor (its id in the HTML).

    They share the `budget` of characters that the other texts have left.
    """
    reports = [report for report in briefing.reports if report.updates]
    # Each report gets an equal share of the updates that fit at their minimum length, and at least one.
    max_updates = budget // (MIN_CUT_LENGTH + UPDATE_OVERHEAD)
    max_per_report = max(max_updates // max(len(reports), 1), 1)
    updates_by_anchor = {report.anchor: report.updates[:max_per_report] for report in reports}
    lengths = [len(update.text) for updates in updates_by_anchor.values() for update in updates]
    max_length = _calculate_max_length(lengths, budget - UPDATE_OVERHEAD * len(lengths), MIN_CUT_LENGTH)
    # If there are many updates, load all people at once instead of each author separately. `preload_people`
    # only looks at the size of its argument, and `lengths` has one entry per update.
    tx.preload_people(lengths)
    return {
        anchor: [_describe_update(tx, update, max_length, l10n) for update in updates]
        for anchor, updates in updates_by_anchor.items()
    }


def _describe_update(tx: Transaction, update: Update, max_length: int, l10n: Localizer) -> Content:
    full_text = l10n.prose(update.markdown)
    text = full_text.cut(characters=max_length)
    return {
        "number": update.id,
        "day": format_posting_day(tx, update, l10n),
        "author": name_author(tx, update, l10n),
        "text": text,
        "is_cut": text != full_text,
        "files": tx.files.list_attached(Key.UPDATE.of(update.id)),
    }


def _build_file_order(
    tx: Transaction, number: int, extension: str, l10n: Localizer, zone: str, url: str
) -> DocumentJob | None:
    """Returns the job from which `site.workshop` generates the file. None if there is no such meeting."""
    meeting = tx.meetings.get(number)
    if meeting is None:
        return None
    card = render_briefing_document(tx, meeting, zone, l10n, url, is_file=True)
    author = choose_name(tx.community.names, l10n.language)
    # The document's time is midnight, so that an unchanged file is generated only once a day.
    today = tx.now.replace(hour=0, minute=0, second=0, microsecond=0)
    document = Document(card, zone, today, author, card.title, font_notice=describe_missing_font(l10n))
    return build_document_job(document, extension)
