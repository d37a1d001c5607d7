"""A member's home page: waiting votes by deadline, duties, the news of their groups, and what comes up."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import timedelta
from functools import partial
from urllib.parse import urlencode

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.text.times import format_relative_time
from adapters.web import unsent_forms
from adapters.web.pages import fewer_mails
from adapters.web.pages.answer import redirect_to_answer
from adapters.web.parts.posts import PAGE, list_posts, read_before
from adapters.web.parts.vote_panel import list_panels, select_waiting
from adapters.web.site import Site
from adapters.web.submissions import build_unsent_answer, open_link
from adapters.web.visits import HERE, Content, Visit
from bot.domain.community import GroupKind
from bot.domain.expecting import expect
from bot.domain.groups.call_series import keep_next_of_series
from bot.domain.groups.groups import FINAL_GROUP_STATES, Group
from bot.domain.people.people import Member
from bot.domain.votes.votes import COUNTED_STATES
from bot.facts.meetings import find_own_answer
from bot.facts.page_parts import render_or_default
from bot.facts.people import find_claim
from bot.facts.reports import DECISIVE_RESULTS
from bot.facts.votes import is_challenged, list_group_polls
from bot.groups.cards import call_titles
from bot.groups.cards.call_titles import format_call_title
from bot.groups.cards.joining import render_pending_claim
from bot.meetings.cards.sign_ups import render_participation
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.prompts.cards.tasks import list_secretariat_tasks
from bot.prompts.kinds import ON_DESK_KINDS, QUESTION_KINDS, list_to_dos
from bot.views import Button, Card, Spans, Text, plain
from bot.votes.cards import quick_polls
from bot.votes.cards.questions import describe_question
from bot.votes.cards.results import name_result_badge
from bot.votes.new_votes import list_pollable_groups, may_start_vote

FRESH = timedelta(weeks=2)
"""How long a result counts as news."""
MOST_RESULTS = 3
MOST_POLLS = 5
MOST_CALLS = 2


def routes(site: Site) -> list[Route]:
    return [Route("/chat", partial(_show_home, site))]


async def _show_home(site: Site, request: HttpRequest) -> Response:
    visit = await site.visit(request)
    press = '["fewer"]' if "fewer" in request.query_params else request.query_params.get("press", "")
    if visit.session is None:
        sign_in = f"/sign-in?{urlencode({'press': press})}" if press else "/sign-in"
        return await fewer_mails.answer_link(site, request, visit) or site.redirect(sign_in)
    if press:
        return await open_link(site, visit, press)
    if unsent := unsent_forms.read_kept_form(request):
        answer = await site.store.read(lambda tx: build_unsent_answer(tx, unsent, visit))
        response = await redirect_to_answer(site, visit, answer, unsent.get("at", ""))
        unsent_forms.forget_form(response)
        return response
    return await site.show(visit, "home.html", lambda tx: build_home(tx, visit, mails=site.mails))


def build_home(tx: Transaction, visit: Visit, *, mails: bool) -> Content:
    """A member's home page. `others` are open votes that need nothing from them."""
    member = expect(visit.member)
    l10n = visit.l10n
    open_votes = list_panels(tx, visit) if visit.sees else []
    waiting = [panel for panel in open_votes if panel["waiting"]]
    tasks = (
        render_or_default(lambda: list_secretariat_tasks(tx, l10n, can_send_email=mails), [])
        if visit.runs
        else []
    )
    duties = [
        card for _, card in list_to_dos(tx, member, l10n, HERE, excluded_kinds=ON_DESK_KINDS if tasks else ())
    ]
    sign_up = next(filter(_asks_to_sign_up, duties), None)
    number = len(waiting) + len(duties) + len(tasks)
    heading = l10n.count_words("{count} thing to do", "{count} things to do", number)
    asker, most_results = visit.find_asker(tx), 1 if number else MOST_RESULTS
    claim = None if visit.sees else find_claim(tx, member)
    awaited = render_pending_claim(tx, claim, l10n) if claim else None
    own = tx.memberships.list_group_ids(member.id) if visit.sees else set()
    open_groups = (
        g for g in tx.groups.all() if g.state not in FINAL_GROUP_STATES and g.kind is not GroupKind.PLENARY
    )
    groups = [group for group in open_groups if group.id in own]
    news = render_or_default(lambda: _list_news(tx, groups, visit), None) if visit.sees else None
    calm = awaited.title if awaited else l10n.words("Nothing to do")
    return {
        "heading": heading if number else calm,
        "has_only_news": bool(news and news["posts"]) and not (number or awaited),
        "awaited": awaited,
        "is_older": read_before(visit) is not None,
        "groups": _list_groups(tx, groups, l10n),
        "news": news,
        "calls": render_or_default(lambda: _list_calls(tx, groups, l10n), []) if visit.sees else [],
        **select_waiting(open_votes, l10n),
        "others": [panel for panel in open_votes if not panel["waiting"]],
        "duties": sorted(duties, key=lambda duty: duty is not sign_up),
        "sign_up": sign_up,
        "tasks": tasks,
        "now": tx.now,
        "polls": render_or_default(lambda: _render_polls(tx, member, visit), []) if visit.sees else (),
        "results": render_or_default(lambda: list(_list_results(tx, visit, most_results)), [])
        if visit.sees
        else (),
        "meeting": render_or_default(
            lambda: _describe_meeting(tx, member, visit, is_asked=bool(sign_up)), None
        ),
        "starts": may_start_vote(asker),
        "asks": bool(list_pollable_groups(tx, asker)),
        "more": () if awaited else _list_buttons(visit, several=len(waiting) > 1),
        "fingerprint": fingerprint_home(tx, member, (panel["number"] for panel in open_votes)),
    }


def fingerprint_home(tx: Transaction, member: Member, open_votes: Iterable[int]) -> str:
    """Changes with the open votes and with each new question or quick poll. Open pages compare it."""
    sent = (at for _, at in tx.messages.list_sent_to(member.id, 1, QUESTION_KINDS))
    asked = (poll.opened_at for poll in list_group_polls(tx, member)[:1])
    newest = max((*sent, *asked), default=None)
    numbers = "-".join(map(str, sorted(open_votes)))
    return f"{numbers or 'none'}_{int(newest.timestamp()) if newest else 0}"


def _list_groups(tx: Transaction, groups: Sequence[Group], l10n: Localizer) -> list[tuple[str, str, Spans]]:
    """The slug, the name and the size of each group."""
    sizes = tx.memberships.count_people([group.id for group in groups])
    return [
        (g.slug, g.name_in(l10n.language), l10n.count("{count} person", "{count} people", sizes[g.id]))
        for g in groups
    ]


def _list_news(tx: Transaction, groups: Sequence[Group], visit: Visit) -> Content | None:
    """Announcements to everybody also reach a member without a group."""
    group_ids = [tx.groups.plenary.id, *(group.id for group in groups)]
    latest = tx.updates.list_of_groups(group_ids, PAGE + 1, read_before(visit))
    return list_posts(tx, latest, visit, names_group=True) if groups or latest else None


def _list_calls(tx: Transaction, groups: Sequence[Group], l10n: Localizer) -> list[Content]:
    group_ids = [tx.groups.plenary.id, *(group.id for group in groups)]
    calls = keep_next_of_series(tx.calls.list_upcoming(group_ids))[:MOST_CALLS]
    return [
        {
            "path": f"/calls/{call.id}",
            "title": format_call_title(tx, call, call_titles.HOME_PAGE_TITLE, l10n),
            "call_place": call.place,
            "starts_at": call.starts_at,
        }
        for call in calls
    ]


def _render_polls(tx: Transaction, member: Member, visit: Visit) -> list[Card]:
    """After a press, its poll is at the top of the page, and is not repeated here."""
    pressed = visit.answer.news if visit.answer else None
    polls = list_group_polls(tx, member)[:MOST_POLLS]
    cards = (quick_polls.render_poll(tx, poll, visit.l10n, member.id) for poll in polls)
    return [card for card in cards if pressed is None or _identify_poll(card) != _identify_poll(pressed)]


def _identify_poll(card: Card) -> tuple[object, ...]:
    """Two polls may ask the same question, but their buttons have other numbers."""
    return card.title, *((button.command, button.args) for button in card.buttons[:1])


def _list_results(tx: Transaction, visit: Visit, most: int) -> Iterator[tuple[int, str, str, Spans]]:
    """Recent results: the vote's number, the outcome with its colour, and the question."""
    l10n = visit.l10n
    for vote in tx.votes.list_in_state(states=COUNTED_STATES, limit=most, latest=True):
        if vote.result and tx.now - vote.ended_at < FRESH:
            outcome = plain(name_result_badge(tx, vote, l10n)).removesuffix(".")
            tone = "good" if vote.result in DECISIVE_RESULTS and not is_challenged(tx, vote) else ""
            yield vote.id, outcome, tone, describe_question(vote.rule, l10n)


def _describe_meeting(tx: Transaction, member: Member, visit: Visit, *, is_asked: bool) -> Content | None:
    """The next meeting, and whether the reader takes part."""
    meeting = tx.meetings.current_or_next()
    if meeting is None:
        return None
    coming = tuple(render_participation(tx, member, meeting, visit.l10n))
    if is_asked:
        coming = ()
    elif meeting.starts_at > tx.now and find_own_answer(tx, meeting, member):
        # The meeting's page has the buttons.
        coming = tuple(part for part in coming if isinstance(part, Text))
    return {
        "path": f"/meetings/{meeting.id}",
        "title": visit.l10n.title(meeting, is_dated=True),
        "starts_at": meeting.starts_at,
        "away": format_relative_time(meeting.starts_at, tx.now, visit.l10n.language),
        "coming": coming,
    }


def _asks_to_sign_up(duty: Card) -> bool:
    return any(button.command == "attend" for button in duty.buttons)


def _list_buttons(visit: Visit, *, several: bool) -> tuple[Button, ...]:
    l10n = visit.l10n
    if visit.member and visit.member.organisation_id is None:
        return (l10n.button("My organisation", "organisation"), l10n.button("Help", "help"))
    at_once = (l10n.button("Vote on all questions", "fill"),) if several else ()
    return (*at_once, l10n.button("Help", "help"))
