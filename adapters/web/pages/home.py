"""A member's home page: waiting votes by deadline, duties, and everything else below. Also their messages."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime, timedelta
from functools import partial
from itertools import accumulate

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.text.times import format_distance
from adapters.web.parts.vote_panel import fingerprint_home, list_panels
from adapters.web.site import Site
from adapters.web.visits import HERE, Content, Visit
from bot.domain.expecting import expect
from bot.domain.people.people import Member
from bot.domain.votes.votes import COUNTED_STATES
from bot.facts.page_parts import render_part
from bot.facts.people import find_claim
from bot.facts.prompts import REWRITTEN
from bot.facts.reports import DECISIVE
from bot.facts.votes import list_group_polls
from bot.groups.cards.joining import render_waiting
from bot.meetings.cards import meetings
from bot.phrases import Speech
from bot.ports import Transaction
from bot.prompts import kinds
from bot.prompts.kinds import list_duties
from bot.views import Button, Card, Element, Spans, Text, plain
from bot.votes.cards import quick_polls
from bot.votes.cards.questions import say_question
from bot.votes.cards.results import name_outcome
from bot.votes.new_votes import list_askable_groups, may_start

MOST = 20


def routes(site: Site) -> list[Route]:
    async def messages(_: HttpRequest, visit: Visit) -> Response:
        return await site.show(visit, "messages.html", lambda tx: list_messages(tx, visit))

    return [Route("/messages", site.for_members(messages))]


def list_messages(tx: Transaction, visit: Visit) -> list[Content]:
    """The latest messages, newest first. If several ask for the same thing, only the last one.

    Once a message is outdated, its `card` is None and `about` names its subject.
    """
    member, speech = expect(visit.member), visit.speech
    messages: dict[tuple[str, int, str], Content] = {}
    for prompt, at in tx.messages.list_sent_to(member.id, MOST):
        key = (prompt.kind, prompt.subject_id, prompt.unit)
        if key not in messages and prompt.kind != REWRITTEN.name:
            messages[key] = {
                "sent": speech.say("Sent {at}", at=at),
                "about": kinds.name_topic(tx, prompt, speech),
                "card": render_part(partial(kinds.render_prompt, tx, prompt, member, speech, HERE), None)
                or render_part(partial(kinds.render_answer, tx, prompt, member, speech, HERE), None),
            }
    return list(messages.values())


def find_latest_time(tx: Transaction, member: Member) -> datetime | None:
    """The time of the latest message or quick poll."""
    sent = (at for _, at in tx.messages.list_sent_to(member.id, 1))
    asked = (poll.opened_at for poll in list_group_polls(tx, member)[:1])
    return max((*sent, *asked), default=None)


FRESH = timedelta(weeks=2)
"""How long a result counts as news."""
MOST_RESULTS, MOST_POLLS = 3, 5
BALLOT, ROOM = 180, 780
"""Heights in characters: everything around a question with its buttons, and two screens of a phone."""


def build_home(tx: Transaction, visit: Visit) -> Content:
    """A member's home page. `folded` are waiting votes that do not fit, and `others` need nothing."""
    member, speech = expect(visit.member), visit.speech
    open_votes = list_panels(tx, visit) if visit.sees else []
    waiting = [panel for panel in open_votes if panel["waiting"]]
    duties = [card for _, card in list_duties(tx, member, speech, HERE)]
    number, room = len(waiting) + len(duties), _count_fitting(waiting)
    units = {panel["unit"] for panel in waiting}
    heading = speech.count("{count} thing to do", "{count} things to do", number)
    asker, most_results = visit.find_asker(tx), 1 if number else MOST_RESULTS
    claim = None if visit.sees else find_claim(tx, member)
    awaited = render_waiting(tx, claim, speech) if claim else None
    calm = awaited.title if awaited else speech.words("Nothing to do")
    return {
        "heading": plain(heading) if number else calm,
        "awaited": awaited,
        "unit": units.pop() if len(units) == 1 else (),
        "waiting": waiting[:room],
        "folded": waiting[room:],
        "others": [panel for panel in open_votes if not panel["waiting"]],
        "duties": duties,
        "polls": render_part(lambda: list(_render_polls(tx, member, speech)), []) if visit.sees else (),
        "results": render_part(lambda: list(_list_results(tx, visit, most_results)), [])
        if visit.sees
        else (),
        "meeting": render_part(lambda: _describe_meeting(tx, member, visit, duties, busy=number > 0), None),
        "starts": may_start(asker),
        "asks": bool(list_askable_groups(tx, asker)),
        "more": () if awaited else _list_buttons(visit, duties, several=len(waiting) > 1),
        "shown": fingerprint_home((panel["number"] for panel in open_votes), find_latest_time(tx, member)),
        "typed": (*(panel["typed"] for panel in open_votes[:1]), speech.name("verb", "help")),
    }


def _count_fitting(waiting: Sequence[Content]) -> int:
    """How many ballots fit on the page, at least one."""
    heights = accumulate(
        BALLOT + len(plain(panel["question"])) + _count_characters(panel["about"]) for panel in waiting
    )
    return max(1, sum(height <= ROOM for height in heights))


def _count_characters(about: Iterable[Element]) -> int:
    return sum(len(plain(part.spans)) for part in about if isinstance(part, Text))


def _render_polls(tx: Transaction, member: Member, speech: Speech) -> Iterator[Card]:
    for poll in list_group_polls(tx, member)[:MOST_POLLS]:
        yield quick_polls.render_poll(tx, poll, speech, member.id)


def _list_results(tx: Transaction, visit: Visit, most: int) -> Iterator[tuple[int, str, str, Spans]]:
    """Recent results: the vote's number, the outcome with its colour, and the question."""
    speech = visit.speech
    for vote in tx.votes.list_in_state(states=COUNTED_STATES, limit=most, latest=True):
        if vote.result and tx.now - vote.ended_at < FRESH:
            outcome = plain(name_outcome(vote.result, speech)).removesuffix(".")
            yield (
                vote.id,
                outcome,
                "good" if vote.result in DECISIVE else "",
                say_question(vote.rule, speech),
            )


def _describe_meeting(
    tx: Transaction, member: Member, visit: Visit, duties: Iterable[Card], *, busy: bool
) -> Content | None:
    """The next meeting, and whether the reader's organisation takes part."""
    meeting = tx.meetings.next()
    if meeting is None:
        return None
    coming = tuple(meetings.render_participation(tx, member, meeting, visit.speech))
    home, ahead = member.organisation_id, meeting.starts_at > tx.now
    if _has_button(duties, "attend"):
        coming = ()
    elif ahead and home is not None and tx.sign_ups.registration(meeting.id, home):
        # The meeting's page has the buttons.
        coming = tuple(part for part in coming if isinstance(part, Text))
    return {
        "number": meeting.id,
        "title": visit.speech.title(meeting, is_dated=True),
        "at": visit.speech.say("{at}", at=meeting.starts_at),
        "away": format_distance(meeting.starts_at, tx.now, visit.speech.language),
        "coming": coming,
        "folded": busy and ahead and len(coming) > 1,
    }


def _has_button(asked: Iterable[Card], command: str) -> bool:
    """Whether one of the duties already has a button for this command."""
    return any(button.command == command for card in asked for button in card.buttons)


def _list_buttons(visit: Visit, asked: Iterable[Card], *, several: bool) -> tuple[Button, ...]:
    speech = visit.speech
    if visit.member and visit.member.organisation_id is None:
        return (speech.button("My organisation", "organisation"), speech.button("Help", "help"))
    at_once = (speech.button("Vote on all", "fill"),) if several else ()
    update = () if _has_button(asked, "update") else (speech.button("Write an update", "update"),)
    return (
        *at_once,
        *update,
        speech.button("What is new", "catch up"),
        speech.button("Actions", "actions"),
        speech.button("Help", "help"),
    )
