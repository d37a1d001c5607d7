"""The tab “About” of a working group: its mandate, outputs and links, and renaming and closing it."""

from __future__ import annotations

from datetime import datetime, time
from zoneinfo import ZoneInfo

from starlette.routing import Route

from adapters.text.times import format_day, format_relative_time
from adapters.web.pages.report import describe_progress, find_working_group
from adapters.web.parts.group_heading import describe_group
from adapters.web.site import Site
from adapters.web.visits import HERE, Content, Visit
from bot.domain.groups.groups import ENDED_STATES, Group, can_have_outputs
from bot.domain.groups.mandates import DeliverableProgress, Mandate, classify_deliverables, find_mandate_end
from bot.domain.groups.outputs import Output
from bot.domain.votes.endorsements import EndorsementSubject
from bot.facts.usage import uses_outputs
from bot.groups.cards import lifecycle
from bot.groups.cards.mandates import choose_translation
from bot.groups.output_files import offer_version_file
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Button, plain
from bot.votes.cards import endorsements
from bot.votes.endorsements import build_endorsement_buttons

MOST_OUTPUTS = 5

Measure = tuple[str, int, int]
"""A bar: its meaning in words, and its done and late parts in per cent of its length."""


def routes(site: Site) -> list[Route]:
    return [site.route("/groups/{slug}/about", "group_about.html", build_page, visitors=True)]


def build_page(tx: Transaction, slug: str, visit: Visit) -> Content | None:
    """None if there is no such group. Visitors see only its mandate."""
    group = find_working_group(tx, slug)
    if group is None:
        return None
    l10n = visit.l10n
    mandate = tx.mandates.get_current(group.id)
    objectives = mandate.charter.objectives if mandate else ()
    if not group.entry.purpose:
        objectives = objectives[1:]  # the first is shown as the purpose
    subject = EndorsementSubject.of_mandate(group, mandate.version) if mandate else None
    page: Content = describe_group(tx, group, visit) | {
        "objectives": [plain(choose_translation(objective.texts, l10n)) for objective in objectives],
        "mandate": _measure_mandate(tx, mandate, l10n) if mandate else (),
        "about": [endorsements.render_endorsement(tx, subject, l10n, HERE)] if subject else [],
    }
    if not visit.sees:
        return page
    return page | {
        "about": [*page["about"], *lifecycle.render_group_warnings(tx, group, l10n)],
        "publishes": page["runs"] and can_have_outputs(group) and uses_outputs(tx),
        "edits": visit.runs and group.state not in ENDED_STATES,
        "outputs": _list_outputs(tx, group, visit, runs=page["runs"]),
        "report": describe_progress(tx, group, visit),
        "links": tx.groups.list_links(group.id),
    }


def _list_outputs(tx: Transaction, group: Group, visit: Visit, *, runs: bool) -> Content:
    """The latest outputs. Those who run the group can ask for their endorsement."""
    outputs = tx.outputs.list_latest(group.id)
    l10n = visit.l10n
    rows = [
        {
            "content": endorsements.render_output(tx, output, l10n, HERE),
            "buttons": _offer_next_steps(tx, output, visit) if runs else (),
        }
        for output in outputs[:MOST_OUTPUTS]
    ]
    return {"rows": rows, "has_more": len(outputs) > MOST_OUTPUTS}


def _offer_next_steps(tx: Transaction, output: Output, visit: Visit) -> tuple[Button, ...]:
    reader = visit.find_asker(tx)
    upload = offer_version_file(tx, reader, output, visit.l10n) if visit.stores_files else ()
    return (*upload, *build_endorsement_buttons(tx, reader, EndorsementSubject.of_output(output), visit.l10n))


def _measure_mandate(tx: Transaction, mandate: Mandate, l10n: Localizer) -> list[Measure]:
    """Two bars: how many deliverables are done, and how much of the time has passed."""
    zone = tx.community.zone
    progress = classify_deliverables(mandate, tx.now, zone)
    time_over = _measure_time(mandate, tx.now, zone, l10n)
    return [_measure_deliverables(progress, l10n), time_over] if progress.total else [time_over]


def _measure_deliverables(progress: DeliverableProgress, l10n: Localizer) -> Measure:
    done, late = len(progress.done), len(progress.overdue)
    words = (
        l10n.words(
            "{done} of {of} deliverables done, {late} overdue", done=done, of=progress.total, late=late
        )
        if late
        else l10n.words("{done} of {of} deliverables done", done=done, of=progress.total)
    )
    return words, 100 * done // progress.total, 100 * late // progress.total


def _measure_time(mandate: Mandate, now: datetime, zone: str, l10n: Localizer) -> Measure:
    begins = datetime.combine(mandate.charter.start, time(), ZoneInfo(zone))
    ends = find_mandate_end(mandate.charter, zone)
    share = min(max((now - begins) / (ends - begins), 0), 1)
    words = (
        l10n.words("The mandate ended {ago}", ago=format_relative_time(ends, now, l10n.language))
        if now >= ends
        else l10n.words("The mandate ends {ahead}", ahead=format_relative_time(ends, now, l10n.language))
    )
    return f"{words} ({format_day(mandate.charter.end, l10n.language)})", int(100 * share), 0
