"""Draws what each kind of open page would show now, and reads the counts on it."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, field, replace
from functools import partial

from adapters.web import live_parts
from adapters.web.pages import meeting, screen
from adapters.web.pages.home import fingerprint_home
from adapters.web.parts import hall
from adapters.web.parts.chair_desk import build_chair_desk
from adapters.web.parts.vote_panel import describe_turnout
from adapters.web.sharing import share
from adapters.web.site import Site
from adapters.web.visits import Content, Visit
from bot.domain.expecting import expect
from bot.domain.profiles import Kind
from bot.domain.spelling import read_number
from bot.facts.meetings import read_meeting
from bot.facts.votes import find_open_vote, list_open_votes
from bot.meetings.cards.participants import render_participant_list
from bot.ports import Transaction
from bot.prompts.arrivals import count_recent_deliveries
from bot.prompts.cards.desk import describe_progress

Count = Mapping[str, int | str]


@dataclass(frozen=True, slots=True)
class PageState:
    """What a page shows. It gets news when `shown` changes."""

    shown: str
    counts: Collection[str] = ()
    """the keys of its counts"""
    parts: Mapping[str, str] = field(default_factory=dict)
    """the HTML of its live parts, by id"""
    is_eager: bool = False
    """whether somebody else's check-in or ballot can change more than its counts"""
    is_sending: bool = False
    """whether its counts change without an event"""
    source: object = None
    """everything from which the parts were rendered"""


Draw = Callable[[Transaction, Visit, PageState], PageState | None]
"""Draws a page again after its last state; None if the reader cannot have it."""


def choose_page(site: Site, visit: Visit) -> Draw:
    """The kind of page that the query of a stream names."""
    query = visit.query
    if "desk" in query and visit.runs:
        return _draw_desk
    if "meeting" in query:
        return partial(_draw_meeting, site, read_number(query["meeting"]))
    if "screen" in query:
        return partial(_draw_screen, site, read_number(query["screen"]))
    if "vote" in query:
        return partial(_draw_vote, read_number(query["vote"]))
    return _draw_home


def _draw_desk(tx: Transaction, visit: Visit, last: PageState) -> PageState | None:
    if not visit.runs:
        return None
    sendings = share(tx, count_recent_deliveries)
    keys = [key for key, _ in describe_progress(sendings, visit.l10n)]
    return PageState(last.shown, keys, is_eager=True, is_sending=any(one.is_under_way for one in sendings))


def _draw_home(tx: Transaction, visit: Visit, _: PageState) -> PageState:
    numbers = [vote.id for vote in share(tx, list_open_votes)]
    return PageState(fingerprint_home(tx, expect(visit.member), numbers), [str(number) for number in numbers])


def _draw_vote(number: int, _tx: Transaction, _visit: Visit, last: PageState) -> PageState:
    return PageState(last.shown, (str(number),))


def _draw_meeting(
    site: Site, number: int, tx: Transaction, visit: Visit, last: PageState
) -> PageState | None:
    path = f"/meetings/{number}"
    back = f"{path}?view=agenda" if visit.query.get("view") == "agenda" else path
    visit = replace(visit, path=path, back=back)
    if desk := build_chair_desk(tx, number, visit):
        return replace(_render(tx, site, "chair_desk.html", desk, visit), is_eager=True)
    page = meeting.build_live_parts(tx, number, visit, mails=site.mails)
    if page is None:
        return None
    source = (page, replace(visit, now=tx.now.replace(minute=0, second=0, microsecond=0)))
    if source == last.source:
        return last
    return replace(_render(tx, site, "meeting.html", page, visit), source=source)


def _draw_screen(site: Site, number: int, tx: Transaction, visit: Visit, _: PageState) -> PageState | None:
    return share(tx, _render_screen, site, number, visit.anonymous)


def _render_screen(tx: Transaction, site: Site, number: int, visit: Visit) -> PageState | None:
    page = screen.build_page(tx, number, visit)
    return replace(_render(tx, site, "screen.html", page, visit), is_eager=True) if page else None


def _render(tx: Transaction, site: Site, template: str, page: Content, visit: Visit) -> PageState:
    html = site.make_renderer(visit)
    text = site.render(visit, template, html, {"page": page})
    if visit.member and (refused := site.find_refused(tx, visit.member, html.offered)):
        html = site.make_renderer(visit)
        html.refused = refused
        text = site.render(visit, template, html, {"page": page})
    return PageState(html.shown, live_parts.list_counts(text), html.parts)


def read_count(tx: Transaction, site: Site, key: str, visit: Visit, *, is_whole: bool) -> Count | None:
    """The count with this key, if it still exists. A long list of names is only read if it `is_whole`."""
    l10n = visit.l10n
    match key.split("-"):
        case ["room", number]:
            return hall.describe_gathering(tx, read_meeting(tx, int(number)), l10n)
        case ["names", number]:
            held = read_meeting(tx, int(number))
            if not is_whole and not hall.has_few_members(tx):
                return None
            names = share(tx, render_participant_list, held, l10n)
            return {"html": site.make_renderer(visit).elements(tuple(names), 3)}
        case [number] if number.isdigit():
            vote = find_open_vote(tx, int(number))
            return describe_turnout(tx, vote, l10n) if vote and vote.rule.kind is not Kind.CONSENSUS else None
        case _:
            words = dict(describe_progress(share(tx, count_recent_deliveries), l10n))
            return {"said": words[key]} if key in words else None
