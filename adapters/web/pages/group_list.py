"""The page “Groups”: all groups with their purpose, lead and size."""

from __future__ import annotations

from starlette.routing import Route

from adapters.web.site import Site
from adapters.web.visits import Content, Visit
from bot.domain.community import GroupKind
from bot.domain.groups.groups import ACTIVE_STATES, JOINABLE_KINDS, Group
from bot.domain.groups.memberships import find_represented_organisations
from bot.elections.cards.seats import render_seats, render_vacancies
from bot.facts.groups import find_lead
from bot.groups.cards.joining import find_purpose
from bot.ports import Transaction


def routes(site: Site) -> list[Route]:
    return [site.route("/groups", "group_list.html", _list_groups, visitors=True)]


def _list_groups(tx: Transaction, visit: Visit) -> list[Content]:
    """Lists working groups first, then those that only share updates, and bodies with seats."""
    groups = sorted(tx.groups.all(), key=lambda group: group.kind is not GroupKind.WORKING)
    described = ((group, _describe_group(tx, group, visit)) for group in groups)
    kinds = JOINABLE_KINDS if visit.sees else {GroupKind.WORKING}
    return [content for group, content in described if group.kind in kinds or content["seats"]]


def _describe_group(tx: Transaction, group: Group, visit: Visit) -> Content:
    l10n = visit.l10n
    memberships = tx.memberships.of_group(group.id)
    units = len(find_represented_organisations(memberships))
    votes = len(tx.votes.list_live_in_group(group.id)) if visit.sees else 0
    is_own = visit.member is not None and any(m.member_id == visit.member.id for m in memberships)
    is_wished = visit.member is not None and group.id in tx.join_wishes.of_member(visit.member.id)
    lead, call = (find_lead(tx, group), tx.calls.get_next(group.id)) if visit.sees else (None, None)
    facts = (
        l10n.count_words("{count} organisation", "{count} organisations", units) if units else "",
        l10n.count_words("{count} open vote", "{count} open votes", votes) if votes else "",
    )
    return {
        "slug": group.slug,
        "has_page": group.kind is GroupKind.WORKING,
        "name": group.title_in(l10n.language),
        "purpose": find_purpose(tx, group, l10n),
        "facts": " · ".join(filter(None, facts)),
        "state": "" if group.state in ACTIVE_STATES else l10n.name("group state", group.state.value),
        "lead": lead.name if lead else "",
        "call": l10n.say("Next call: {at}.", at=call.starts_at) if call else (),
        "is_own": is_own,
        "is_wished": is_wished,
        "can_join": visit.member is not None and not (is_own or is_wished),
        "seats": render_seats(tx, group, l10n, with_holders=visit.sees),
        "vacancies": render_vacancies(tx, group, l10n) if visit.runs else (),
    }
