"""The pages about organisations and their people. Only the secretariat sees mail addresses."""

from __future__ import annotations

from urllib.parse import urlencode

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.web.site import Site
from adapters.web.visits import Content, Visit
from bot.domain.community import choose_name
from bot.domain.expecting import expect
from bot.domain.people.delegations import Rank
from bot.domain.people.organisations import Claim
from bot.domain.people.people import Member
from bot.domain.spelling import read_number
from bot.facts.organisations import name_voting_rights
from bot.people.cards import claims, directory
from bot.people.delegates import find_delegate
from bot.people.directory import Entry, list_entries, search_entries
from bot.ports import Transaction
from bot.views import plain

PER_PAGE, MOST_CLAIMS, MOST_MATCHES = 60, 5, 5
LONGEST_SEARCH = 100


def routes(site: Site) -> list[Route]:
    async def people(request: HttpRequest, visit: Visit) -> Response:
        words, start = request.query_params.get("q", "")[:LONGEST_SEARCH].strip(), _read_start(request)
        return await site.show(visit, "people.html", lambda tx: build_directory(tx, visit, words, start))

    async def organisation(request: HttpRequest, visit: Visit) -> Response:
        number, start = request.path_params["number"], _read_start(request)
        return await site.show(
            visit, "organisation.html", lambda tx: build_organisation(tx, visit, number, start)
        )

    return [
        Route("/people", site.for_members(people, confirmed=True)),
        Route("/organisations/{number:int}", site.for_members(organisation, confirmed=True)),
    ]


def _read_start(request: HttpRequest) -> int:
    return read_number(request.query_params.get("after", ""))


def build_directory(tx: Transaction, visit: Visit, words: str, start: int) -> Content:
    entries = list_entries(tx)
    hits, end = search_entries(entries, words, by_address=visit.runs), start + PER_PAGE
    waiting = _list_claims(tx, visit)
    return {
        "count": directory.count_entries(entries, visit.speech),
        "words": words,
        "claims": [_describe_claim(tx, claim, visit) for claim in waiting[:MOST_CLAIMS]],
        "has_more_claims": len(waiting) > MOST_CLAIMS,
        "rows": [_describe_entry(tx, entry, people, visit) for entry, people in hits[start:end]],
        "next": urlencode({"q": words, "after": end}) if len(hits) > end else "",
    }


def _list_claims(tx: Transaction, visit: Visit) -> list[Claim]:
    """The claims that the reader can answer."""
    mandates = tx.delegations.of_member(expect(visit.member).id)
    own = {held.organisation_id for held in mandates if held.rank is Rank.DELEGATE and held.group_id is None}
    return [claim for claim in tx.claims.list_open() if visit.runs or claim.organisation_id in own]


def _describe_claim(tx: Transaction, claim: Claim, visit: Visit) -> Content:
    return {
        "name": tx.people.member(claim.member_id).name,
        "about": claims.describe_claim(tx, claim, visit.speech),
        "notes": " · ".join(plain(note.spans) for note in claims.render_notes(tx, claim, visit.speech)),
        "buttons": claims.build_answers(tx, claim, visit.speech),
    }


def _describe_entry(tx: Transaction, entry: Entry, matches: list[Member], visit: Visit) -> Content:
    speech, organisation = visit.speech, entry.organisation
    delegate = find_delegate(tx, organisation)
    facts = (
        choose_name(tx.community.kind(organisation.kind).names, speech.language),
        directory.count_people(len(entry.people), speech) if entry.people else "",
        "" if organisation.votes else name_voting_rights(tx, organisation, speech),
    )
    return {
        "number": organisation.id,
        "name": organisation.name,
        "about": " · ".join(fact for fact in facts if fact),
        "matches": speech.join_some([member.name for member in matches[:MOST_MATCHES]], len(matches)),
        "delegate": delegate.name if delegate else "",
        "is_awaited": delegate is not None and not tx.accounts.of_member(delegate.id),
        "groups": directory.name_groups(entry.groups, speech),
    }


def build_organisation(tx: Transaction, visit: Visit, number: int, start: int) -> Content | None:
    organisation = next((listed for listed in tx.organisations.all() if listed.id == number), None)
    if organisation is None:
        return None
    (entry,), speech, end = list_entries(tx, organisation), visit.speech, start + PER_PAGE
    return {
        "number": number,
        "name": organisation.name,
        "about": " · ".join(directory.list_facts(tx, organisation, speech)),
        "people": [
            {
                "number": member.id,
                "name": member.name,
                "about": directory.describe_person(tx, member, speech, with_address=visit.runs),
                "is_awaited": not tx.accounts.of_member(member.id),
            }
            for member in entry.people[start:end]
        ],
        "next": urlencode({"after": end}) if len(entry.people) > end else "",
        "groups": directory.name_groups(entry.groups, speech),
        "buttons": directory.build_upkeep_buttons(organisation, speech) if visit.runs else (),
    }
