"""Everything that waits for the secretariat, each with the button that helps."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.domain.groups.mandates import EXPIRES_SOON
from bot.domain.meetings.meetings import Meeting
from bot.domain.prompts.desk import CLOSING_SOON, Need, rank_need
from bot.domain.tools.tokens import SHOWN
from bot.domain.votes.votes import Vote, VoteState
from bot.facts import votes as facts
from bot.facts.client_secrets import list_expiring_secrets
from bot.facts.groups import list_outdated_groups
from bot.facts.meetings import read_meeting
from bot.facts.page_parts import render_part
from bot.facts.people import describe_member
from bot.facts.to_do import has_owner
from bot.facts.votes import is_ready_to_certify
from bot.meetings.cards import minutes as minutes_cards
from bot.meetings.cards.minutes_steps import find_next_step
from bot.meetings.cards.missing import Gap, list_gaps
from bot.people.cards import claims, unreachable, workspaces
from bot.phrases import Speech
from bot.ports import Transaction
from bot.ports.messenger import BY_MAIL
from bot.tools.cards import tools
from bot.views import Actions, Button, Element, Spans, plain
from bot.votes.cards.questions import say_numbered_question

MOST_NAMES = 4
MOST_CLAIMS = 5
MOST_VOTES = 50


@dataclass(frozen=True, slots=True)
class NeedLine:
    need: Need
    title: str
    about: Spans = ()
    until: datetime | None = None
    button: Button | None = None
    more: tuple[Element, ...] = ()
    """a list, if each entry has its own button"""


def list_needs(
    tx: Transaction, lost: unreachable.Lost, speech: Speech, *, mails: bool
) -> tuple[NeedLine, ...]:
    """All tasks of the secretariat, the most urgent first. `lost` are people who cannot be reached."""
    meeting, voting = tx.meetings.next(), facts.list_open_votes(tx)
    ends = [vote.closes_at for vote in voting[:1]] + ([meeting.starts_at] if meeting else [])
    first_end = min((at for at in ends if at > tx.now), default=None)
    parts: tuple[Callable[[], Iterator[NeedLine]], ...] = (
        lambda: _list_short_votes(tx, voting, speech),
        lambda: _list_waiting(tx, speech),
        lambda: _list_cuts(tx, speech),
        lambda: _list_expiring_secrets(tx, speech),
        lambda: _list_unreached(tx, lost, first_end, speech),
        lambda: _list_absent(tx, lost, speech, mails=mails),
        lambda: _list_missing(tx, meeting, speech),
        lambda: _list_results(tx, speech),
        lambda: _list_minutes(tx, speech),
        lambda: _list_late_actions(tx, speech),
        lambda: _list_ownerless_actions(tx, speech),
        lambda: _list_tool_needs(tx, speech),
        lambda: _list_outdated_mandates(tx, speech),
    )
    needs = [line for part in parts for line in render_part(lambda part=part: [*part()], [])]  # type: ignore[misc]
    return tuple(sorted(needs, key=lambda line: rank_need(line.need, line.until, tx.now)))


def _join_names(names: Sequence[str], speech: Speech, most: int = MOST_NAMES) -> str:
    return speech.join_some(names[:most], len(names))


def _list_short_votes(tx: Transaction, voting: Sequence[Vote], speech: Speech) -> Iterator[NeedLine]:
    """Open votes that close soon with too few ballots."""
    soon = [vote for vote in voting if vote.closes_at - tx.now <= CLOSING_SOON]
    short = [vote for vote in soon if facts.count_missing_ballots(tx, vote)]
    if not short:
        return
    line = speech.count_words(
        "{count} vote closes soon with too few votes",
        "{count} votes close soon with too few votes",
        len(short),
    )
    questions = [plain(say_numbered_question(vote, speech)) for vote in short]
    remind = speech.button("Remind them", "nudge", "for", "vote")
    yield NeedLine(Need.VOTES, line, (_join_names(questions, speech, 2),), short[0].closes_at, remind)


def _list_waiting(tx: Transaction, speech: Speech) -> Iterator[NeedLine]:
    """People and workspaces that only the secretariat can admit."""
    waiting = tx.claims.list_open()
    if waiting:
        line = speech.count_words(
            "{count} person waits to be let in", "{count} people wait to be let in", len(waiting)
        )
        entries = tuple(
            part for claim in waiting[:MOST_CLAIMS] for part in claims.render_claim(tx, claim, speech)
        )
        everybody = speech.button("People to confirm", "claims")
        yield NeedLine(
            Need.ADMISSION, line, button=everybody if len(waiting) > MOST_CLAIMS else None, more=entries
        )
    for tenant in tx.tenants.list_waiting():
        name = workspaces.name_workspace(tenant, tenant.platform, speech)
        admit = speech.button("Admit {tenant}", "admit", tenant.key, tenant=name)
        who = speech.button("Who is this?", "workspace", tenant.key)
        asks = speech.words("{tenant} asks to take part", tenant=name)
        yield NeedLine(Need.ADMISSION, asks, more=(Actions((admit, who)),))


def _list_cuts(tx: Transaction, speech: Speech) -> Iterator[NeedLine]:
    """Cut connections. The reason of one is shown for all."""
    cut = dict(tx.senders.list_broken())
    if mail := cut.pop(BY_MAIL, None):
        more = workspaces.explain_repair(BY_MAIL, mail, speech)
        yield NeedLine(Need.UNREACHED, speech.words("My mail does not go out"), more=more)
    if cut:
        line = speech.count_words("{count} workspace is cut off", "{count} workspaces are cut off", len(cut))
        titles = [
            workspaces.name_workspace(tx.tenants.get(*workspace), workspace[0], speech) for workspace in cut
        ]
        names = _join_names(titles, speech)
        more = workspaces.explain_repair(*next(iter(cut.items())), speech)
        yield NeedLine(Need.UNREACHED, line, (names,), more=more)


def _list_expiring_secrets(tx: Transaction, speech: Speech) -> Iterator[NeedLine]:
    for secret in list_expiring_secrets(tx):
        yield NeedLine(
            Need.UNREACHED,
            workspaces.describe_expiry(tx, secret, speech),
            more=(workspaces.explain_renewal(speech),),
        )


def _list_unreached(
    tx: Transaction, lost: unreachable.Lost, until: datetime | None, speech: Speech
) -> Iterator[NeedLine]:
    """People who act for others and cannot be reached, with the reasons."""
    troubled = unreachable.select_troubled(lost)
    if troubled:
        line = speech.count_words(
            "{count} person with a role cannot be reached",
            "{count} people with a role cannot be reached",
            len(troubled),
        )
        yield NeedLine(
            Need.UNREACHED, line, until=until, more=tuple(unreachable.list_remedies(tx, lost, speech))
        )


def _list_absent(
    tx: Transaction, lost: unreachable.Lost, speech: Speech, *, mails: bool
) -> Iterator[NeedLine]:
    """Listed people who act for others and have not come yet."""
    absent = unreachable.select_awaited(lost)
    if not absent:
        return
    line = speech.count_words(
        "{count} person is not here yet", "{count} people are not here yet", len(absent)
    )
    names = _join_names([describe_member(tx, member) for member in absent], speech)
    if mails:
        button = speech.button("Invite them all", "invitations")
        yield NeedLine(Need.ABSENT, line, (names,), button=button)
        return
    alone = speech.say(
        "I cannot invite everybody at once: no mail server is set up. The operator can add one."
    )
    button = speech.button("Invite a person", "invite")
    yield NeedLine(Need.ABSENT, line, (names, ". ", *alone), button=button)


def _list_missing(tx: Transaction, meeting: Meeting | None, speech: Speech) -> Iterator[NeedLine]:
    if meeting is None:
        plan = speech.button("Plan a meeting", "meeting", "new")
        yield NeedLine(Need.CALENDAR, speech.words("No meeting is planned"), button=plan)
        return
    for gap in list_gaps(tx, meeting, speech):
        need = Need.MEETING if gap.until else Need.ROLES
        names = _join_names(gap.missing, speech, 2 if gap.command in ("agenda", "drafts") else MOST_NAMES)
        yield NeedLine(need, gap.title, (names,), gap.until, _build_help(tx, meeting, gap, speech))


def _build_help(tx: Transaction, meeting: Meeting, gap: Gap, speech: Speech) -> Button:
    if gap.asked and meeting.starts_at > tx.now:
        return speech.button("Remind them", "nudge", "for", gap.asked)
    labels = {
        "agenda": speech.words("See agenda"),
        "attendance": speech.words("Mark who is there"),
        "delegate": speech.words("Name a delegate"),
        "mandate": speech.words("See the mandate"),
        "role": speech.words("Give a role"),
        "report": speech.words("Enter a report"),
        "drafts": speech.words("See the vote"),
    }
    return Button(labels[gap.command], gap.command, gap.args)


def _list_results(tx: Transaction, speech: Speech) -> Iterator[NeedLine]:
    """Results that can no longer be challenged."""
    closed = tx.votes.list_in_state(states=(VoteState.CLOSED,), limit=MOST_VOTES, latest=True)
    ready = [vote for vote in closed if is_ready_to_certify(tx, vote)]
    if ready:
        line = speech.count_words("{count} result to make final", "{count} results to make final", len(ready))
        questions = [plain(say_numbered_question(vote, speech)) for vote in ready]
        certify = speech.button("Make vote {number} final", "certify", str(ready[0].id), number=ready[0].id)
        yield NeedLine(Need.RESULTS, line, (_join_names(questions, speech, 2),), button=certify)


def _list_minutes(tx: Transaction, speech: Speech) -> Iterator[NeedLine]:
    """The next step for the minutes of the last meeting, once it is over, and for all that were begun."""
    begun = [
        read_meeting(tx, minutes.meeting_id) for minutes in tx.minutes.list_latest() if not minutes.number
    ]
    last = tx.meetings.last()
    for meeting in dict.fromkeys([*([last] if last and last.ends_at <= tx.now else ()), *begun]):
        if step := find_next_step(tx, meeting, speech):
            name = speech.words(
                "{note}: {meeting}", note=minutes_cards.name_minutes(tx, speech), meeting=meeting
            )
            read = speech.button("Read the minutes", "web", f"notes/{meeting.id}")
            yield NeedLine(
                Need.MINUTES,
                step.title,
                (name, ". ", *step.text),
                button=step.button,
                more=(Actions((read,)),),
            )


def _list_tool_needs(tx: Transaction, speech: Speech) -> Iterator[NeedLine]:
    for webhook in (webhook for webhook in tx.webhooks.all() if webhook.is_paused):
        line = speech.words("{host} no longer gets news", host=webhook.host)
        trouble = tools.explain_trouble(webhook, speech)
        yield NeedLine(Need.TOOLS, line, (trouble,), button=tools.build_retry_button(webhook, speech))
    tokens = tx.tokens.list_since(tx.now - SHOWN)
    see = speech.button("See tools", "tools")
    if ending := [token for token in tokens if token.needs_successor(tx.now)]:
        line = speech.count_words("{count} token ends soon", "{count} tokens end soon", len(ending))
        names = _join_names([token.name for token in ending], speech)
        yield NeedLine(Need.TOOLS, line, (names,), min(token.ends_at for token in ending), see)
    if orphaned := [token.name for token in tokens if tools.has_left(tx, token)]:
        line = speech.words("The person who created a token has left the secretariat")
        yield NeedLine(Need.TOOLS, line, (_join_names(orphaned, speech),), button=see)


def _list_outdated_mandates(tx: Transaction, speech: Speech) -> Iterator[NeedLine]:
    """The button extends them to the end of a year that leaves time to ask for their renewal."""
    if groups := list_outdated_groups(tx):
        line = speech.count_words(
            "{count} mandate had ended before it was loaded",
            "{count} mandates had ended before they were loaded",
            len(groups),
        )
        names = _join_names([group.name_in(speech.language) for group in groups], speech)
        year = (tx.now + EXPIRES_SOON).year
        extend = speech.button(
            "Extend to the end of {year}", "prolong", "until", f"{year}-12-31", year=str(year)
        )
        about = (names, ". ", *speech.say("The groups can work as usual."))
        yield NeedLine(Need.ROLES, line, about, button=extend)


def _list_late_actions(tx: Transaction, speech: Speech) -> Iterator[NeedLine]:
    late = [action for action in tx.actions.list_open() if action.is_overdue(tx.now)]
    if late:
        line = speech.count_words("{count} action is late", "{count} actions are late", len(late))
        texts = _join_names([action.text for action in late], speech, 2)
        yield NeedLine(Need.ACTIONS, line, (texts,), button=speech.button("Actions", "actions"))


def _list_ownerless_actions(tx: Transaction, speech: Speech) -> Iterator[NeedLine]:
    if actions := [action for action in tx.actions.list_open() if not has_owner(tx, action)]:
        line = speech.count_words(
            "{count} action has no owner", "{count} actions have no owner", len(actions)
        )
        texts = _join_names([action.text for action in actions], speech, 2)
        give = speech.button("Give it to somebody", "reassign", str(actions[0].id), form=True)
        yield NeedLine(Need.ACTIONS, line, (texts,), button=give)
