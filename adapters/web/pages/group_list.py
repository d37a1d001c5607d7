"""The page “Groups”: all groups with their purpose, lead and size."""

from starlette.routing import Route

from adapters.web.site import Site
from adapters.web.visits import Content, Visit
from bot.domain.community import GroupKind
from bot.domain.groups.groups import ACTIVE_STATES, JOINABLE_KINDS, Group
from bot.domain.groups.memberships import find_represented_organisations
from bot.elections.cards.seats import render_seats, render_vacancies
from bot.facts.groups import find_lead, list_member_ids
from bot.groups.cards.joining import find_purpose
from bot.home.cards.documents import name_list
from bot.ports import Transaction


def routes(site: Site) -> list[Route]:
    return [site.route("/groups", "group_list.html", _build_page, visitors=True)]


def _build_page(tx: Transaction, visit: Visit) -> Content:
    """Only confirmed members get links to documents."""
    plenary = tx.groups.plenary
    return {
        "groups": _list_groups(tx, visit),
        "plenary_slug": plenary.slug if visit.is_confirmed else "",
        "documents_title": name_list(tx, plenary, visit.l10n),
    }


def _list_groups(tx: Transaction, visit: Visit) -> list[Content]:
    """Returns the groups that the reader gets to see, working groups first.

    Everybody also sees the bodies that have seats. Confirmed members also see the information groups, which
    only share updates; `JOINABLE_KINDS` are these and the working groups.
    """
    groups = sorted(tx.groups.all(), key=lambda group: group.kind is not GroupKind.WORKING)
    entries = ((group, _describe_group(tx, group, visit)) for group in groups)
    listed_kinds = JOINABLE_KINDS if visit.is_confirmed else {GroupKind.WORKING}
    return [content for group, content in entries if group.kind in listed_kinds or content["seats"]]


def _describe_group(tx: Transaction, group: Group, visit: Visit) -> Content:
    l10n = visit.l10n
    memberships = tx.memberships.of_group(group.id)
    organisation_count = len(find_represented_organisations(memberships))
    open_vote_count = len(tx.votes.list_live_in_group(group.id)) if visit.is_confirmed else 0
    is_member = visit.member is not None and visit.member.id in list_member_ids(tx, group.id)
    has_asked_to_join = visit.member is not None and group.id in tx.join_wishes.of_member(visit.member.id)
    lead = find_lead(tx, group) if visit.is_confirmed else None
    call = tx.calls.get_next(group.id) if visit.is_confirmed else None
    facts = []
    if organisation_count:
        facts.append(l10n.count_words("{count} organisation", "{count} organisations", organisation_count))
    if open_vote_count:
        facts.append(l10n.count_words("{count} open vote", "{count} open votes", open_vote_count))
    return {
        "slug": group.slug,
        "has_page": group.kind is GroupKind.WORKING,
        "name": group.title_in(l10n.language),
        "purpose": find_purpose(tx, group, l10n),
        "facts": " · ".join(filter(None, facts)),
        "state": "" if group.state in ACTIVE_STATES else l10n.name("group state", group.state.value),
        "lead": lead.name if lead else "",
        "call": l10n.say("Next call: {at}.", at=call.starts_at) if call else (),
        "is_own": is_member,
        "is_wished": has_asked_to_join,
        "can_join": visit.member is not None and not (is_member or has_asked_to_join or group.is_private),
        "is_private": group.is_private,
        "seats": render_seats(tx, group, l10n, with_holders=visit.is_confirmed),
        "vacancies": render_vacancies(tx, group, l10n) if visit.can_administer else (),
    }
