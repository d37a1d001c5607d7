"""The tab “About” of a working group: its mandate, outputs and links, and buttons to rename or close it.

A mandate sets the group's objectives and deliverables for a period; its `charter` has that content. An output
is a document that the group has produced. A vote can endorse a mandate or an output.
"""

from datetime import datetime, time
from zoneinfo import ZoneInfo

from starlette.routing import Route

from adapters.text.times import format_day, format_relative_time
from adapters.web.pages.report import describe_report_status, find_working_group
from adapters.web.parts.group_heading import build_group_heading
from adapters.web.site import Site
from adapters.web.visits import RELATIVE_BASE_URL, Content, Visit
from bot.domain.groups.groups import ENDED_STATES, Group, can_have_outputs
from bot.domain.groups.mandates import DeliverableProgress, Mandate, classify_deliverables, find_mandate_end
from bot.domain.groups.outputs import Output
from bot.domain.votes.endorsements import EndorsementSubject
from bot.facts.usage import uses_outputs
from bot.groups.cards import lifecycle
from bot.groups.cards.mandates import choose_translation
from bot.groups.cards.privacy import switch_privacy_button
from bot.groups.output_files import offer_version_file
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Button, plain
from bot.votes.cards import endorsements
from bot.votes.endorsements import build_endorsement_buttons

MAX_LISTED_OUTPUTS = 5

ProgressBar = tuple[str, int, int]
"""A bar's label, and the percentages of it that are done and overdue."""


def routes(site: Site) -> list[Route]:
    return [site.route("/groups/{slug}/about", "group_about.html", build_page, visitors=True)]


def build_page(tx: Transaction, slug: str, visit: Visit) -> Content | None:
    """Builds the tab, or returns None if there is no such working group. Visitors see only the mandate."""
    group = find_working_group(tx, slug)
    if group is None:
        return None
    l10n = visit.l10n
    mandate = tx.mandates.get_current(group.id)
    objectives = mandate.charter.objectives if mandate else ()
    # If the group has no purpose of its own, the page's heading shows the first objective as its purpose.
    if not group.entry.purpose:
        objectives = objectives[1:]
    mandate_to_endorse = EndorsementSubject.of_mandate(group, mandate.version) if mandate else None
    page: Content = build_group_heading(tx, group, visit) | {
        "objectives": [plain(choose_translation(objective.texts, l10n)) for objective in objectives],
        "mandate": _build_mandate_bars(tx, mandate, l10n) if mandate else (),
        "about": [endorsements.render_endorsement(tx, mandate_to_endorse, l10n, RELATIVE_BASE_URL)]
        if mandate_to_endorse
        else [],
    }
    if not visit.is_confirmed:
        return page
    can_manage = page["runs"]  # true for the group's leads and for the secretariat
    return page | {
        "about": [*page["about"], *lifecycle.render_group_warnings(tx, group, l10n)],
        # Whether the reader gets the button *Publish an output*, and the buttons to edit and close the group.
        "publishes": can_manage and can_have_outputs(group) and uses_outputs(tx),
        "edits": visit.can_administer and group.state not in ENDED_STATES,
        "privacy_button": switch_privacy_button(tx, group, visit.find_asker(tx), l10n),
        "outputs": _list_outputs(tx, group, visit, can_manage=can_manage),
        "report": describe_report_status(tx, group, visit),
        "links": tx.groups.list_links(group.id),
    }


def _list_outputs(tx: Transaction, group: Group, visit: Visit, *, can_manage: bool) -> Content:
    """Returns the latest outputs. Readers who can manage the group get buttons for each."""
    outputs = tx.outputs.list_latest(group.id)
    l10n = visit.l10n
    rows = [
        {
            "content": endorsements.render_output(tx, output, l10n, RELATIVE_BASE_URL),
            "buttons": _build_output_buttons(tx, output, visit) if can_manage else (),
        }
        for output in outputs[:MAX_LISTED_OUTPUTS]
    ]
    return {"rows": rows, "has_more": len(outputs) > MAX_LISTED_OUTPUTS}


def _build_output_buttons(tx: Transaction, output: Output, visit: Visit) -> tuple[Button, ...]:
    """Returns the buttons to add a file to the latest version, and to ask for its endorsement."""
    reader = visit.find_asker(tx)
    upload = offer_version_file(tx, reader, output, visit.l10n) if visit.stores_files else ()
    return (*upload, *build_endorsement_buttons(tx, reader, EndorsementSubject.of_output(output), visit.l10n))


def _build_mandate_bars(tx: Transaction, mandate: Mandate, l10n: Localizer) -> list[ProgressBar]:
    """Returns one bar for the deliverables that are done, and one for the time that has passed.

    The first bar is left out if there are no deliverables.
    """
    zone = tx.community.zone
    progress = classify_deliverables(mandate, tx.now, zone)
    time_bar = _build_time_bar(mandate, tx.now, zone, l10n)
    return [_build_deliverables_bar(progress, l10n), time_bar] if progress.total else [time_bar]


def _build_deliverables_bar(progress: DeliverableProgress, l10n: Localizer) -> ProgressBar:
    done = len(progress.done)
    late = len(progress.overdue)
    total = progress.total
    if late:
        label = l10n.words("{done} of {of} deliverables done, {late} overdue", done=done, of=total, late=late)
    else:
        label = l10n.words("{done} of {of} deliverables done", done=done, of=total)
    return label, 100 * done // total, 100 * late // total


def _build_time_bar(mandate: Mandate, now: datetime, zone: str, l10n: Localizer) -> ProgressBar:
    starts_at = datetime.combine(mandate.charter.start, time(), ZoneInfo(zone))
    ends_at = find_mandate_end(mandate.charter, zone)
    elapsed_fraction = min(max((now - starts_at) / (ends_at - starts_at), 0), 1)
    relative_end = format_relative_time(ends_at, now, l10n.language)
    if now >= ends_at:
        label = l10n.words("The mandate ended {ago}", ago=relative_end)
    else:
        label = l10n.words("The mandate ends {ahead}", ahead=relative_end)
    last_day = format_day(mandate.charter.end, l10n.language)
    return f"{label} ({last_day})", int(100 * elapsed_fraction), 0  # no part of this bar is overdue
