"""The heading that the tabs of a group's page share."""

from adapters.web.visits import Content, Visit
from bot.domain.groups.groups import ACTIVE_STATES, Group, Role, can_be_joined
from bot.facts.groups import list_held_roles, list_lead_ids, list_postable_groups, list_vacant_roles
from bot.facts.organisations import has_organisations
from bot.facts.privacy import is_hidden
from bot.groups.cards.joining import find_purpose
from bot.groups.cards.privacy import render_outsider_note
from bot.ports import Transaction
from bot.views import plain

MAX_NAMED_LEADS = 3


def build_group_heading(tx: Transaction, group: Group, visit: Visit) -> Content:
    """Builds the heading. Only confirmed members see who leads the group, and how many people it has.

    For them, "leads" says whether they lead the group, and "runs" whether they lead it or are in the
    secretariat and can read it.
    """
    l10n = visit.l10n
    organisation_count = tx.memberships.count_organisations(group.id)
    organisations_text = l10n.count_words("{count} organisation", "{count} organisations", organisation_count)
    heading: Content = {
        "slug": group.slug,
        "name": group.title_in(l10n.language),
        "state": "" if group.state in ACTIVE_STATES else l10n.name("group state", group.state.value),
        "purpose": find_purpose(tx, group, l10n),
        "summary": organisations_text,
        "can_be_joined": can_be_joined(group),
        "is_private": group.is_private,
    }
    if not visit.is_confirmed or visit.member is None:
        return heading
    people_count = tx.memberships.count_people([group.id]).get(group.id, 0)
    size_text = l10n.count_words("{count} person", "{count} people", people_count)
    if has_organisations(tx):
        size_text = plain(
            l10n.say("{people} from {organisations}", people=size_text, organisations=organisations_text)
        )
    lead_ids = list_lead_ids(tx, group.id)
    lacks_lead = Role.LEAD in list_vacant_roles(tx, group)
    leadership = l10n.words("No lead yet") if lacks_lead else ""
    if lead_ids:
        names = [lead.name for lead in tx.people.list_by_ids(lead_ids)]
        leadership = l10n.words("Led by {people}", people=l10n.join_some(names[:MAX_NAMED_LEADS], len(names)))
    is_outsider = is_hidden(tx, group)
    return heading | {
        "outsider_note": [render_outsider_note(tx, group, l10n)] if is_outsider else [],
        "summary": " · ".join(filter(None, (leadership, size_text))),
        "can_post": group in list_postable_groups(tx, visit.member),
        "is_in": bool(list_held_roles(tx, group.id, visit.member.id)),
        "leads": visit.member.id in lead_ids,
        "runs": not is_outsider and (visit.can_administer or visit.member.id in lead_ids),
        "asks_for_lead": lacks_lead and visit.can_administer,
    }
