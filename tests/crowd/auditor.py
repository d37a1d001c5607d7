"""Asks the store, the chat, pages, the API, calendars, mails and minutes about the same facts."""

import json
import pickle
import re
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from datetime import timedelta
from functools import partial
from html import unescape
from typing import Any
from unittest.mock import patch

from icalendar import Calendar

from adapters.formats.documents import write_document
from adapters.formats.documents.document_writer import DocumentJob
from adapters.formats.documents.typesetter import typeset
from adapters.web import session as web_session
from bot.args import Args
from bot.domain.community import GroupKind, choose_name
from bot.domain.counting.figures import Contest
from bot.domain.groups.calls import Call
from bot.domain.meetings.sessions import Session
from bot.domain.people.people import IdentityKey, Platform
from bot.domain.profiles import Kind
from bot.domain.tools.tokens import TokenScope
from bot.domain.votes.votes import Vote
from bot.facts.addresses import find_calendar_address
from bot.facts.elections import name_seat
from bot.facts.hall import find_minuted_presences
from bot.facts.vote_figures import find_shown_figures
from bot.groups.commands.call_attendance import MAX_CALLS_IN_CHAT
from bot.minutes.readers import can_members_read
from bot.ports import Transaction
from bot.requests import Request
from tests.crowd.browser import Browser
from tests.crowd.crowd import Crowd
from tests.crowd.dice import seed_secrets
from tests.crowd.screens import Person, read_view
from tests.crowd.world import World
from tests.rigs.office import WORDS, add_person
from tests.standins.mail import read_text

Answers = tuple[str, dict[str, object]]
"""A fact, and what each place says about it. One of the places is “the store”."""
Parts = dict[str, object]
"""As much of a fact as one place shows."""
Places = Iterator[tuple[str, Parts]]
"""The store comes first."""

UNREADABLE = "unreadable"
"""The answer of a place that should show a value, if the auditor cannot find it there."""

_IS_OPEN_GROUP = "group_id IN (SELECT id FROM groups WHERE private_since IS NULL)"
"""The auditor is in no private group."""
_THINGS = f"""
    SELECT min(changed_at), 'time of meeting', meeting_id FROM sessions GROUP BY meeting_id
    UNION ALL SELECT changed_at, 'time of session', id FROM sessions
    UNION ALL SELECT changed_at, 'time of call', id FROM calls WHERE {_IS_OPEN_GROUP}
    UNION ALL SELECT closed_at, 'result of vote', id FROM votes
        WHERE state IN ('closed', 'certified') AND (is_common OR {_IS_OPEN_GROUP})
    UNION ALL SELECT founded_at, 'leads of group', id FROM groups
    UNION ALL SELECT since, 'holder of seat', id FROM seats
    UNION ALL SELECT max(at), 'attendance of meeting', meeting_id FROM (
        SELECT at, meeting_id FROM registrations
        UNION ALL SELECT at, meeting_id FROM marks JOIN sessions ON sessions.id = session_id
    ) GROUP BY meeting_id
    ORDER BY 1, 2, 3"""
_SESSION = web_session.Session.for_web_account(IdentityKey(Platform.WEB, "web", "The auditor"))
_TOKEN = "plenary_" + "a" * 43
_MINUTE = r"\d{4}-\d\d-\d\d[ T]\d\d:\d\d"
_FIGURES = (
    r"(?P<yes>\d+) for, (?P<no>\d+) against(?:,| and) (?P<abstained>\d+) abstained",
    r"was endorsed by (?P<yes>\d+) votes to (?P<no>\d+)",
)
_BARS = r"^Yes: (?P<yes>\d+)\s+No: (?P<no>\d+)(?:\s+Abstain: (?P<abstained>\d+))?$"
_TITLES = {
    "passed": r"(Passed: |Vote \d+ passed(?! but))",
    "not-passed": r"(Rejected: |Vote \d+ was rejected)",
}
"""Above bars, only the title says these outcomes."""
_OUTCOMES = {
    "passed": r"(Passed|Endorsed)\.|.* was endorsed by \d+ votes to \d+",
    "not-passed": r"Rejected\.|There is no winner because no one voted",
    "no-quorum": "Too few votes were cast, so no (decision was made|option was chosen)",
    "tied": r"The vote was tied\.|(Selected: .*)?There is a tie between .* The rules do not provide a way",
    "decided": r"Selected[:,]|A decision was reached\.",
    "agreed": "Agreed with no objections",
    "not-agreed": "Not agreed because of an objection",
    "put-to-vote": r"Not decided\. The question will be put to a vote",
    "polled": "This was a straw poll, so no decision was made|Most popular:|No option came out ahead",
    "void": r"Cancelled(\.| because fewer)",
}
_OUTCOMES_IN_MINUTES = {
    "passed": r"(Passed|Endorsed)(\.|, with)",
    "not-passed": r"Rejected(\.|, with)|Nothing is chosen:",
    "no-quorum": "Too few votes: nothing",
    "tied": r"(Chosen: .*)?Tie(\.|: .* The rules do not decide)",
    "decided": r"Chosen[:,]|Decided\.",
    "agreed": "Agreed: nobody objects",
    "not-agreed": "Not agreed: somebody objects",
    "put-to-vote": "Not decided: it goes",
    "polled": "Straw poll: nothing|Most chose|No answer is ahead",
    "void": r"Cancelled(\.|: with fewer)",
}
"""Minutes have their own texts, whose words never change."""


def list_questions(crowd: Crowd) -> list[Callable[[], Answers]]:
    """One question for each fact. Those that were made or moved last come last."""
    return [partial(_ask, crowd.world, kind, number) for _, kind, number in crowd.world.query(_THINGS)]


def _ask(world: World, kind: str, number: int) -> Answers:
    """Each answer is the stored fact, overwritten with the parts that its place shows."""
    with _rehearse(world):
        (_, stored), *places = _READERS[kind](_Auditor(world), number)
    answers: dict[str, object] = {"the store": stored}
    for place, parts in places:
        if answers.get(place, stored) == stored:  # one wrong mail is enough
            answers[place] = {name: parts.get(name, value) for name, value in stored.items()}
    return f"{kind} {number}", answers


@contextmanager
def _rehearse(world: World) -> Iterator[None]:
    """Rolls everything back, and keeps the crowd's random numbers and the real clock out of it."""

    async def write_file(order: DocumentJob) -> bytes:
        if order.extension == "pdf":
            return typeset(order.source)
        return write_document(*pickle.loads(order.source))

    connection = world.store._connection
    with (
        seed_secrets() as secrets,
        patch("adapters.web.api.routes.RateLimits.count_request", lambda *_: 0),
        patch(
            "adapters.formats.documents.document_writer.write_file", write_file
        ),  # a process takes too long
        connection.begin() as transaction,
        patch.object(connection, "begin", connection.begin_nested),
    ):
        secrets.seed(0)
        yield
        transaction.rollback()


class _Auditor:
    """A new member who reads English and lives in UTC. A secretary's pages take much longer."""

    def __init__(self, world: World) -> None:
        self.read, self.query, self.world = world.read, world.query, world
        self._browser = Browser(world)
        self._person = Person("The auditor", "mail", "", cookies={"plenary": world.do(self._sign_in)})

    def _sign_in(self, tx: Transaction) -> str:
        home = tx.organisations.add("The auditors", tx.community.kinds[0].slug, votes=False)
        member = add_person(tx, _SESSION.identity.user, home.id)
        tx.tokens.add("audit", TokenScope.MEMBERS, _TOKEN, member.id, tx.now + timedelta(days=1))
        return web_session.begin(tx, _SESSION)

    def fetch(self, path: str) -> str:
        return self._browser.fetch(self._person, path, token=_TOKEN).body.decode()

    def open(self, path: str) -> str:
        return self._browser.open(self._person, path).text

    def ask_api(self, path: str) -> Any:
        return json.loads(self.fetch(f"/api/v1{path}"))

    def ask_chat(self, command: str, *words: object) -> str:
        args = Args.from_button(*map(str, words))
        request = Request("audit", _SESSION.identity, _SESSION.conversation, command, args, in_chat=True)
        return read_view(self.world.ask_again(request).view)

    def fetch_minutes(self, meeting_id: int | None, changed_at: int) -> str:
        """Empty while members cannot read the latest version.

        Also empty after a change since the first version, because corrections may keep its words.
        """
        ((first, latest),) = self.query(
            "SELECT min(at), max(version) FROM note_versions WHERE meeting_id = ?", meeting_id
        )
        if not first or changed_at >= first:
            return ""
        minutes = self.read(lambda tx: tx.minutes.get(meeting_id))
        if not self.read(lambda tx: can_members_read(tx, minutes, minutes.latest)):
            return ""
        return re.sub(r"\*\*|\\", "", self.fetch(f"/notes/{meeting_id}/{latest}/members.en.md"))


def _find(pattern: str, text: str) -> str | None:
    found = re.search(pattern, text, re.MULTILINE)
    return found and found[1]


# Times


def _describe_time(starts: object, ends: object = None, **more: object) -> Parts:
    """Takes instants in UTC, as objects or in ISO 8601."""
    start, end = (str(at)[:16].replace("T", " ") for at in (starts, ends))
    return {"start": start, "hour": start[11:], **({"end": end} if ends else {}), **more}


def _read_item(item: Mapping[str, Any]) -> Parts:
    return _describe_time(item.get("starts_at"), item.get("ends_at"), cancelled=item.get("cancelled", False))


def _read_event(file: str | bytes) -> Parts:
    (event,) = Calendar.from_ical(file).walk("VEVENT")
    if event["status"] == "CANCELLED":
        return {"cancelled": True}
    return _describe_time(event["dtstart"].dt, event["dtend"].dt, cancelled=False)


def _read_invitations(auditor: _Auditor, event: Call | Session) -> Places:
    """The latest one of each reader who still gets them, unless a correction is on its way."""
    world = auditor.world
    if event.starts_at <= world.now or world.now - event.changed_at < timedelta(minutes=15):
        return
    latest = {
        invitation.entry.member_id: one
        for one in world.messages.values()
        if (invitation := one.address.envelope.invitation) and invitation.event.uid == event.uid
    }
    for (number,) in auditor.query(
        "SELECT member_id FROM calendar_entries WHERE uid = ? AND starts_at > ? EXCEPT"
        " SELECT member_id FROM deliveries WHERE kind = 'calendar-invitation'"
        " AND state IN ('new', 'parked') AND unit LIKE ?",
        *(event.uid, world.now.timestamp() * 1e6, f"{event.uid} %"),
    ):
        member = auditor.read(lambda tx, number=number: tx.people.member(number))
        way = auditor.read(partial(find_calendar_address, member=member))
        if number not in latest or member.wants_invitations is False or way is None:
            continue
        if (address := latest[number].address.conversation.id) == way.conversation.id:
            mail = auditor.world.post_office.find_mail(address, latest[number].reference)
            parts = _read_event(mail.get_body(("calendar",)).get_content())
            if not parts["cancelled"]:  # somebody who declines or leaves gets a cancellation too
                yield "mail", parts


def _read_meeting(auditor: _Auditor, number: int) -> Places:
    meeting = auditor.read(lambda tx: tx.meetings.get(number))
    yield (
        "the store",
        _describe_time(meeting.starts_at, meeting.ends_at, cancelled=bool(meeting.cancelled_at)),
    )
    yield "API", _read_item(auditor.ask_api(f"/meetings/{number}"))
    card = auditor.ask_chat("meeting", number)
    times = (_find(rf"^{label}: ({_MINUTE})", card) or "none" for label in ("Starts", "Ends"))
    yield "chat", _describe_time(*times, cancelled="This meeting has been cancelled." in card)


def _read_session(auditor: _Auditor, number: int) -> Places:
    session = auditor.read(lambda tx: tx.sessions.get(number))
    meeting = session.meeting_id
    yield (
        "the store",
        _describe_time(session.starts_at, session.ends_at, cancelled=bool(session.cancelled_at)),
    )
    yield "calendar", _read_event(auditor.fetch(f"/calendar/sessions/{number}.ics"))
    listed = {one["id"]: one for one in auditor.ask_api(f"/meetings/{meeting}")["sessions"]}
    yield "API", _read_item(listed[number]) if number in listed else {"cancelled": True}
    yield from _read_invitations(auditor, session)
    if number in listed:
        place = [*listed].index(number)
        card = auditor.ask_chat("meeting", meeting, "everything")
        times = re.findall(
            rf"({_MINUTE}) UTC to ({_MINUTE}) UTC.* · Download calendar file$", card, re.MULTILINE
        )
        yield "chat", _describe_time(*times[place]) if len(times) == len(listed) else {"start": times}
        page = auditor.fetch(f"/meetings/{meeting}")
        hours = re.findall(r'<br><span class="muted">[^<]*?(\d\d:\d\d)–[^<]*</span></summary>', page)
        yield "page", {"hour": hours[place] if len(hours) == len(listed) else UNREADABLE}


def _read_call(auditor: _Auditor, number: int) -> Places:
    call = auditor.read(lambda tx: tx.calls.get(number))
    yield "the store", _describe_time(call.starts_at, call.ends_at, cancelled=bool(call.cancelled_at))
    yield "API", _read_item(auditor.ask_api(f"/calls/{number}"))
    yield "calendar", _read_event(auditor.fetch(f"/calendar/calls/{number}.ics"))
    page = auditor.open(f"/calls/{number}")
    yield "page", _describe_time(_find(f"<({_MINUTE})", page), cancelled=page.startswith("Cancelled"))
    yield from _read_invitations(auditor, call)
    coming = auditor.read(lambda tx: tx.calls.list_upcoming([call.group_id]))
    if call in coming[:MAX_CALLS_IN_CHAT]:
        card = auditor.ask_chat("calls", auditor.read(lambda tx: tx.groups.get(call.group_id).slug))
        first = {"hour": _find(r"\A.*(\d\d:\d\d)", card)}
        shown = [first, *map(_describe_time, re.findall(f"^{_MINUTE}", card, re.MULTILINE))]
        yield "chat", dict(enumerate(shown)).get(coming.index(call), {"hour": UNREADABLE})


# Results


def _squeeze(text: str) -> str:
    return re.sub(r"[\s*\\]", "", text)


def _parse_result(text: str, options: list[str], outcomes: Mapping[str, str] = _OUTCOMES) -> Parts:
    """Reads the first line that begins with an outcome, and the bars. They must agree."""
    lines = ((name, line) for line in text.splitlines() for name in outcomes)
    outcome, line = next(((name, line) for name, line in lines if re.match(outcomes[name], line)), ("", ""))
    titled = (name for name, title in _TITLES.items() if re.search(f"^{title}", text, re.MULTILINE))
    parts: Parts = {"outcome": outcome or next(titled, "")}
    for pattern in _FIGURES:
        if figures := re.search(pattern, line):
            parts |= {name: int(count) for name, count in figures.groupdict().items()}
    if bars := re.search(_BARS, text, re.MULTILINE):
        drawn = {name: int(count) for name, count in bars.groupdict().items() if count}
        parts |= {name: n if parts.get(name, n) == n else UNREADABLE for name, n in drawn.items()}
    if turnout := re.search(r"(\d+) of (\d+) voted", text):
        parts["turnout"] = tuple(map(int, turnout.groups()))
    option = "|".join(map(re.escape, sorted(options, key=len, reverse=True)))
    lead_in = "Selected.*?:|Mostpopular:|Chosen.*?:|Mostchose"
    if options and (names := _find(rf"^(?:{lead_in})((?:(?:{option}),?)+)\.", _squeeze(line))):
        parts["winners"] = sorted(re.findall(option, names))
    return parts


def _require(parts: Parts, names: set[str]) -> Parts:
    return dict.fromkeys(names, UNREADABLE) | parts


def _list_shown(stored: Parts) -> set[str]:
    """The parts of a result that a text must show. An endorsement's sentence has no abstentions."""
    shown = {name for name in ("turnout", "winners") if stored.get(name)}
    if any(stored.get(name) for name in ("yes", "no", "abstained")):
        shown |= {"yes", "no"}
    return shown


def _read_result(auditor: _Auditor, number: int) -> Places:
    vote = auditor.read(lambda tx: tx.votes.get(number))
    figures = auditor.read(lambda tx: find_shown_figures(tx, vote))
    names = {option.key: _squeeze(choose_name(option.names, "en")) for option in vote.rule.options}
    options = [*names.values()]
    stored: Parts = {"outcome": vote.result.value}
    if figures:
        stored["turnout"] = figures.cast, figures.eligible
        if not isinstance(figures, Contest):
            stored |= {"yes": figures.yes, "no": figures.no, "abstained": figures.abstain}
        elif vote.result in ("decided", "polled"):
            stored["winners"] = sorted(names[key] for key in figures.count.winners)
    yield "the store", stored
    shown = set() if vote.rule.kind is Kind.CONSENSUS else _list_shown(stored)
    yield "chat", _require(_parse_result(auditor.ask_chat("result", number), options), shown)
    yield "page", _require(_parse_result(auditor.open(f"/votes/{number}"), options), shown)

    item = auditor.ask_api(f"/results/{number}")
    parts: Parts = {"outcome": item["outcome"]}
    parts["turnout"] = item["turnout"] and (item["turnout"]["voted"], item["turnout"]["eligible"])
    parts |= {name: item["figures"] and item["figures"][name] for name in ("yes", "no", "abstained")}
    if item["options"]:
        parts["winners"] = sorted(a for a, b in zip(options, item["options"], strict=True) if b["chosen"])
    yield "API", parts
    yield from _read_sent_results(auditor, vote, options, shown)


def _read_sent_results(auditor: _Auditor, vote: Vote, options: list[str], shown: set[str]) -> Places:
    """The minutes and mails that were written after the vote's last change."""
    number = vote.id
    is_election = auditor.read(lambda tx: tx.elections.of_vote(number)) is not None
    is_about_minutes = auditor.read(lambda tx: tx.minutes.find_by_consensus_call(number)) is not None
    in_mail = shown - {"turnout"}
    if is_election:  # a winner may have changed their name since
        in_mail -= {"winners"}
    # At one instant, Plenary's own steps come before its mails. A person's step may come after them.
    ((changed_at, mails_after),) = auditor.query(
        "SELECT max(at), max(at - (member_id IS NULL)) FROM steps WHERE vote_id = ? AND kind != 'certified'",
        number,
    )
    minutes = auditor.fetch_minutes(vote.meeting_id, changed_at)
    if minutes and not (is_election or is_about_minutes):
        # A vote with an item of its own has no heading, but each result links to its count.
        lines = [line for line in minutes.splitlines() if re.search(rf"/votes/{number}\b", line)]
        yield "minutes", _require(_parse_result("\n".join(lines), options, _OUTCOMES_IN_MINUTES), shown)
    for (reference,) in auditor.query(
        "SELECT reference FROM deliveries WHERE kind = 'result' AND subject_id = ?1 AND sent_at > ?2 EXCEPT"
        " SELECT reference FROM deliveries WHERE (kind != 'result' OR subject_id != ?1) AND sent_at > ?2",
        *(number, mails_after),
    ):
        if (sent := auditor.world.messages.get(reference)) and sent.is_mail and sent.card.language == "en":
            mail = auditor.world.post_office.find_mail(sent.address.conversation.id, reference)
            yield "mail", _require(_parse_result(read_text(mail), options), in_mail)


# People


def _shorten(name: str) -> str:
    """A name without the organisation or the mail domain that may follow it."""
    return _squeeze(re.split("[(@;]", name)[0])


def _read_leads(auditor: _Auditor, number: int) -> Places:
    def describe(leads: list[tuple[str, str]]) -> Parts:
        return {"leads": sorted((_shorten(name), role.lower()) for name, role in leads)}

    group = auditor.read(lambda tx: tx.groups.get(number))
    held = "SELECT name, role FROM memberships JOIN members ON members.id = member_id WHERE group_id = ?"
    yield "the store", describe(auditor.query(f"{held} AND role LIKE '%lead' AND until IS NULL", number))
    roles = "lead|co-lead|focal point"
    line = _find(rf"^(.*: (?:{roles}))$", auditor.ask_chat("show", group.slug)) or ""
    officers = re.findall(rf"(.+?): ({roles})(?:, |$)", line)
    if not group.is_private:  # an outsider is told of only one lead
        yield "chat", describe([one for one in officers if one[1] != "focal point"])
    if group.kind is GroupKind.WORKING:
        row = r"<bdi>([^<]*)</bdi></b>(?: <small>|.*? selected>)(Lead|Co-lead)\b"
        leads = re.findall(row, auditor.fetch(f"/groups/{group.slug}/people"))
        yield "page", describe([(unescape(name), role) for name, role in leads])


def _read_holder(auditor: _Auditor, number: int) -> Places:
    ((slug, group, holder),) = auditor.query(
        "SELECT seats.slug, groups.slug, coalesce(members.name, '—') FROM seats"
        " JOIN groups ON groups.id = group_id LEFT JOIN members ON members.id = holder_id WHERE seats.id = ?",
        number,
    )
    yield "the store", {"holder": _shorten(holder)}
    seat = auditor.read(lambda tx: name_seat(tx, slug, WORDS("en").fit(tx.community)))
    section = auditor.fetch("/groups").partition(f'<h2 id="{group}"')[2].partition("<h2")[0]
    table = unescape(re.sub("<[^>]*>", "", re.sub(r"</t[dh]>\s*", " | ", section).replace("<tr", "\n<tr")))
    for place, text in (("chat", auditor.ask_chat("show", group)), ("page", table)):
        names = re.findall(rf"^\s*{re.escape(seat)} \| (.*?)(?: \||$)", text, re.MULTILINE)
        if len(names) < 2:  # two seats may have the same name
            yield place, {"holder": _shorten("".join(names))}


def _read_attendance(auditor: _Auditor, number: int) -> Places:
    meeting = auditor.read(lambda tx: tx.meetings.get(number))
    marks = auditor.read(lambda tx: tx.attendance.of_meeting(number))
    presences = auditor.read(lambda tx: find_minuted_presences(tx, meeting)).values()
    present = {"present": str(sum(one in ("in", "online") for one in presences))} if marks else {}
    coming = auditor.query("SELECT 1 FROM registrations WHERE meeting_id = ? AND attendance != 'no'", number)
    yield "the store", {"signed up": str(len(coming)), **present}
    if meeting.cancelled_at:
        return
    for place, text, signed_up in (
        ("chat", auditor.ask_chat("meeting", number, "everything"), r"^\w+ signed up: (\d+)"),
        ("page", auditor.open(f"/meetings/{number}"), r"^Signed up\n(\d+) of"),
    ):
        yield place, {"signed up": _find(signed_up, text), "present": _find(r"\w+ present: (\d+)", text)}
    ((changed_at,),) = auditor.query(
        "SELECT max(at) FROM (SELECT at FROM marks JOIN sessions ON sessions.id = session_id"
        " WHERE meeting_id = ?1 UNION SELECT changed_at FROM sessions WHERE meeting_id = ?1"
        " UNION SELECT cast_at FROM ballots JOIN votes ON votes.id = vote_id WHERE meeting_id = ?1"
        " UNION SELECT at FROM events WHERE kind IN ('accounts-linked', 'forgotten', 'meeting-ended'))",
        number,
    )
    if minutes := auditor.fetch_minutes(number, changed_at):
        # The minutes have no such sentence if nobody took part.
        yield "minutes", {"present": _find(r"^(\d+) of \d+ \w+ took part", minutes) or "0"}


_READERS: Mapping[str, Callable[[_Auditor, int], Places]] = {
    "time of meeting": _read_meeting,
    "time of session": _read_session,
    "time of call": _read_call,
    "result of vote": _read_result,
    "leads of group": _read_leads,
    "holder of seat": _read_holder,
    "attendance of meeting": _read_attendance,
}
