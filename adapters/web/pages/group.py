"""The page of a working group: the box for an update, its news, its next call, its report and its people."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, time
from itertools import islice
from zoneinfo import ZoneInfo

from starlette.routing import Route

from adapters.text.times import format_day, format_distance
from adapters.web.pages.new_vote import list_doors
from adapters.web.pages.report import describe_progress, find_working_group
from adapters.web.parts.posts import PAGE, list_posts, read_before
from adapters.web.parts.vote_panel import build_panel
from adapters.web.site import Site
from adapters.web.visits import HERE, Content, Visit
from bot.domain.groups.groups import (
    ACTIVE_STATES,
    ENDED_STATES,
    IN_CHARGE,
    LEADING,
    Group,
    can_be_joined,
    can_have_outputs,
)
from bot.domain.groups.mandates import DeliverableProgress, Mandate, find_mandate_end, sort_deliverables
from bot.domain.groups.memberships import Membership, find_represented
from bot.domain.text_limits import LIMIT
from bot.domain.votes.drafts import Door
from bot.domain.votes.endorsements import Subject
from bot.facts.people import name_organisation
from bot.facts.votes import list_open_votes
from bot.groups.cards import lifecycle, overview
from bot.groups.cards.joining import find_purpose
from bot.groups.cards.mandates import choose_text
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import plain
from bot.votes.cards import endorsements
from bot.votes.endorsements import build_endorsement_buttons

MOST_OUTPUTS = 5
MOST_FACES = 5

Measure = tuple[str, int, int]
"""A bar: its meaning in words, and its done and late parts in per cent of its length."""


def routes(site: Site) -> list[Route]:
    return [site.route("/groups/{slug}", "group.html", _build_page, visitors=True)]


def _build_page(tx: Transaction, slug: str, visit: Visit) -> Content | None:
    """None if there is no such group. Only members see names, votes, and news."""
    group = find_working_group(tx, slug)
    if group is None:
        return None
    speech, mandate = visit.speech, tx.mandates.get_current(group.id)
    people = tx.memberships.of_group(group.id)
    purpose = find_purpose(tx, group, speech)
    objectives = mandate.charter.objectives if mandate else ()
    if not group.entry.purpose:
        objectives = objectives[1:]  # the first is shown as the purpose
    subject = Subject.of_mandate(group, mandate.version) if mandate else None
    page: Content = {
        "slug": group.slug,
        "name": group.title_in(speech.language),
        "state": "" if group.state in ACTIVE_STATES else speech.name("group state", group.state.value),
        "purpose": purpose,
        "objectives": [plain(choose_text(objective.texts, speech)) for objective in objectives],
        "units": speech.count("{count} organisation", "{count} organisations", len(find_represented(people))),
        "mandate": _measure_mandate(tx, mandate, speech) if mandate else (),
        "about": [endorsements.render_endorsement(tx, subject, speech, HERE)] if subject else [],
        "can_be_joined": can_be_joined(group),
    }
    if not visit.sees or visit.member is None:
        return page
    roles = {held.role for held in people if held.member_id == visit.member.id}
    runs = visit.runs or not LEADING.isdisjoint(roles)
    doors = {door for door, groups in list_doors(tx, visit).items() if group.id in groups}
    call = tx.calls.get_next(group.id)
    return page | {
        "about": [*page["about"], *lifecycle.render_gaps(tx, group, speech)],
        "is_in": bool(roles),
        "runs": runs,
        "publishes": runs and can_have_outputs(group),
        "edits": visit.runs and group.state not in ENDED_STATES,
        "limit": LIMIT,
        "channels": len(tx.conversations.followers(group.id)),
        "votes": [build_panel(tx, vote, visit) for vote in list_open_votes(tx) if vote.group_id == group.id],
        **_list_news(tx, group, visit),
        "outputs": _list_outputs(tx, group, visit, runs=runs),
        "call": call,
        "call_is_in": format_distance(call.starts_at, tx.now, speech.language) if call else "",
        "call_is_live": bool(call and call.is_live(tx.now)),
        "report": describe_progress(tx, group, visit),
        **_describe_people(tx, people, speech),
        "everybody": overview.render_people(tx, group, speech),
        "links": tx.groups.links(group.id),
        "starts": bool(doors - {Door.ASK}),
        "asks": Door.ASK in doors,
    }


def _list_news(tx: Transaction, group: Group, visit: Visit) -> Content:
    """A page of updates, newest first."""
    latest = tx.updates.list_latest(group.id, PAGE + 1, read_before(visit), with_news=True)
    return list_posts(tx, latest, visit, names_group=False)


def _list_outputs(tx: Transaction, group: Group, visit: Visit, *, runs: bool) -> Content:
    """The latest outputs. Those who run the group can ask for their endorsement."""
    outputs = tx.outputs.list_latest(group.id)
    speech = visit.speech
    reader = visit.find_asker(tx)
    rows = [
        {
            "content": endorsements.render_output(tx, output, speech, HERE),
            "buttons": build_endorsement_buttons(tx, reader, Subject.of_output(output), speech)
            if runs
            else (),
        }
        for output in outputs[:MOST_OUTPUTS]
    ]
    return {"rows": rows, "has_more": len(outputs) > MOST_OUTPUTS}


def _describe_people(tx: Transaction, people: Sequence[Membership], speech: Speech) -> Content:
    """Those in charge with their roles, the first few others, and how many there are."""
    in_charge = [held for held in people if held.role in IN_CHARGE]
    everybody = dict.fromkeys(held.member_id for held in people)
    others = (member_id for member_id in everybody if member_id not in {held.member_id for held in in_charge})
    return {
        "in_charge": [
            (
                tx.people.member(held.member_id).name,
                speech.name("role", held.role.value).capitalize(),
                name_organisation(tx, held.organisation_id),
            )
            for held in in_charge
        ],
        "faces": [tx.people.member(member_id).name for member_id in islice(others, MOST_FACES)],
        "people": speech.count("{count} person", "{count} people", len(everybody)),
    }


def _measure_mandate(tx: Transaction, mandate: Mandate, speech: Speech) -> list[Measure]:
    """Two bars: how many deliverables are done, and how much of the time has passed."""
    zone = tx.community.zone
    progress = sort_deliverables(mandate, tx.now, zone)
    time_over = _measure_time(mandate, tx.now, zone, speech)
    return [_measure_deliverables(progress, speech), time_over] if progress.total else [time_over]


def _measure_deliverables(progress: DeliverableProgress, speech: Speech) -> Measure:
    done, late = len(progress.done), len(progress.overdue)
    words = (
        speech.words(
            "{done} of {of} deliverables done, {late} overdue", done=done, of=progress.total, late=late
        )
        if late
        else speech.words("{done} of {of} deliverables done", done=done, of=progress.total)
    )
    return words, 100 * done // progress.total, 100 * late // progress.total


def _measure_time(mandate: Mandate, now: datetime, zone: str, speech: Speech) -> Measure:
    begins = datetime.combine(mandate.charter.start, time(), ZoneInfo(zone))
    ends = find_mandate_end(mandate.charter, zone)
    share = min(max((now - begins) / (ends - begins), 0), 1)
    words = (
        speech.words("Its mandate ended {ago}", ago=format_distance(ends, now, speech.language))
        if now >= ends
        else speech.words("Its mandate ends {ahead}", ahead=format_distance(ends, now, speech.language))
    )
    return f"{words} ({format_day(mandate.charter.end, speech.language)})", int(100 * share), 0
