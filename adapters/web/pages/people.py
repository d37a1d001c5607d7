"""The page “People”: the members with a search, and the people who wait to be confirmed."""

from __future__ import annotations

from itertools import islice
from urllib.parse import urlencode

from starlette.routing import Route

from adapters.web.site import Site
from adapters.web.visits import Content, Visit
from bot.domain.community import choose_name
from bot.domain.expecting import expect
from bot.domain.people.delegations import Rank
from bot.domain.people.organisations import Claim
from bot.domain.people.people import Member
from bot.domain.spelling import read_number
from bot.facts.directory import Entry, search_directory
from bot.facts.organisations import describe_voting_rights, has_organisations
from bot.people.cards import claims, directory
from bot.people.delegates import find_delegate
from bot.ports import Transaction
from bot.views import plain

PER_PAGE, MOST_CLAIMS, MOST_MATCHES = 60, 5, 5
LONGEST_SEARCH = 100


def routes(site: Site) -> list[Route]:
    return [site.route("/people", "people.html", _build_page, confirmed=True)]


def _build_page(tx: Transaction, visit: Visit) -> Content:
    words = visit.query.get("q", "")[:LONGEST_SEARCH].strip()
    start = read_number(visit.query.get("after", ""))
    found = search_directory(tx, words, by_email=visit.runs, skip=start)
    hits = list(islice(found, PER_PAGE))
    has_more = next(found, None) is not None
    waiting = _list_claims(tx, visit)
    return {
        "count": directory.describe_directory_size(tx, visit.l10n),
        "words": words,
        "claims": [_describe_claim(tx, claim, visit) for claim in waiting[:MOST_CLAIMS]],
        "has_more_claims": len(waiting) > MOST_CLAIMS,
        "has_organisations": has_organisations(tx),
        "rows": [_describe_entry(tx, *hit, visit) for hit in hits if has_organisations(tx)],
        "people": [
            describe_person(tx, member, visit)
            for entry, _ in hits
            if entry.organisation.is_person
            for member in entry.people
        ],
        "next": urlencode({"q": words, "after": start + PER_PAGE}) if has_more else "",
    }


def _list_claims(tx: Transaction, visit: Visit) -> list[Claim]:
    """The claims that the reader can answer."""
    mandates = tx.delegations.of_member(expect(visit.member).id)
    own = {held.organisation_id for held in mandates if held.rank is Rank.DELEGATE and held.group_id is None}
    return [claim for claim in tx.claims.list_open() if visit.runs or claim.organisation_id in own]


def _describe_claim(tx: Transaction, claim: Claim, visit: Visit) -> Content:
    return {
        "name": tx.people.member(claim.member_id).name,
        "about": claims.describe_claim(tx, claim, visit.l10n),
        "notes": " · ".join(plain(note.spans) for note in claims.render_claim_notes(tx, claim, visit.l10n)),
        "buttons": claims.claim_buttons(tx, claim, visit.l10n),
    }


def describe_person(tx: Transaction, member: Member, visit: Visit) -> Content:
    """A line in a list of people. Only the secretariat sees mail addresses."""
    return {
        "number": member.id,
        "name": member.name,
        "about": directory.describe_person(tx, member, visit.l10n, with_address=visit.runs),
        "is_awaited": not tx.accounts.of_member(member.id),
    }


def _describe_entry(tx: Transaction, entry: Entry, matches: list[Member], visit: Visit) -> Content:
    l10n = visit.l10n
    organisation = entry.organisation
    delegate = find_delegate(tx, organisation)
    facts = (
        choose_name(tx.community.get_organisation_kind(organisation.kind).names, l10n.language),
        directory.format_people_count(len(entry.people), l10n) if entry.people else "",
        "" if organisation.votes else describe_voting_rights(tx, organisation, l10n),
    )
    return {
        "number": organisation.id,
        "name": organisation.name,
        "about": " · ".join(fact for fact in facts if fact),
        "matches": l10n.join_some([member.name for member in matches[:MOST_MATCHES]], len(matches)),
        "delegate": delegate.name if delegate else "",
        "is_awaited": delegate is not None and not tx.accounts.of_member(delegate.id),
        "groups": directory.format_group_names(entry.groups, l10n),
    }
