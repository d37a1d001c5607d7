"""The start page: things to do, news, groups, the next meeting, and the member's settings."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from itertools import accumulate
from math import ceil

from bot.domain.community import choose_name
from bot.domain.meetings.meetings import Meeting
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import EVER
from bot.domain.votes.votes import Vote
from bot.elections.cards import elections
from bot.facts.page_parts import render_part
from bot.facts.people import describe_affiliation, find_claim, has_a_vote
from bot.facts.to_do import list_waiting_votes
from bot.groups.cards import joining
from bot.groups.cards.updates import shorten_update
from bot.meetings.cards import meetings
from bot.people.cards import delegates
from bot.people.cards.delegates import render_vacancy
from bot.phrases import Cell, Speech, Speeches
from bot.ports import Transaction
from bot.prompts.cards.desk_tasks import NeedLine
from bot.views import Actions, Button, Card, Divider, Element, Moment, Strong, Style, Text, plain
from bot.votes.cards import ballots as ballot_cards
from bot.votes.cards import endorsements, questions, votes
from bot.votes.cards.ballots import build_ballot_buttons

MOST_NEWS, EXCERPT = 3, 140
"""How many updates the start page shows, and how many characters of each."""


def render_start(
    tx: Transaction, member: Member, speeches: Speeches, speech: Speech, url: str, duties: Sequence[Card]
) -> Card:
    """The start page, which Slack, Teams, typed commands and the web share."""
    title = choose_name(tx.community.names, speech.language)
    if not member.is_in_community:
        return _greet(tx, member, speeches, speech)
    body: list[Element] = [
        *render_part(lambda: _render_waiting(tx, member, speech, url, duties), []),
        *render_part(lambda: _render_news(tx, member, speech), []),
        Divider(),
        *render_part(lambda: render_groups(tx, member, speech, url), []),
        *render_part(lambda: [*elections.render_open_nominations(tx, member, speech)], []),
    ]
    meeting = tx.meetings.next()
    if meeting:
        is_asked = any(button.command == "attend" for duty in duties for button in duty.buttons)
        body += [
            Divider(),
            speech.text("Next meeting", Style.HEADING),
            meetings.render_line(meeting, speech),
            *(() if is_asked else meetings.render_participation(tx, member, meeting, speech)),
        ]
    body.append(_build_news_buttons(meeting, speech))
    if "secretary" in member.community_roles:
        body += [Divider(), speech.text("Secretariat", Style.HEADING), _build_office_buttons(speech)]
    body += [Divider(), *render_part(lambda: about(tx, member, speech), []), *render_privacy(tx, speech)]
    return speech.card(title, *body)


def _render_news(tx: Transaction, member: Member, speech: Speech) -> list[Element]:
    """The button for an update, and how the latest ones of the member's groups begin."""
    groups = {held.group_id for held in tx.memberships.of_member(member.id)}
    if not groups:
        return []
    news = (update for group_id in groups for update in tx.updates.list_news(group_id, EVER, MOST_NEWS))
    lines = [
        speech.paragraph(
            Strong(tx.groups.get(update.group_id).name_in(speech.language)),
            f" · {tx.organisations.get(update.organisation_id).name} · ",
            shorten_update(update, EXCERPT, speech),
        )
        for update in sorted(news, key=lambda update: update.id, reverse=True)[:MOST_NEWS]
    ]
    read = [speech.button("Read updates", "updates")] if lines else []
    return [
        Divider(),
        speech.text("Latest updates", Style.HEADING),
        *([*lines, endorsements.render_not_endorsed(speech)] if lines else [speech.text("No updates yet.")]),
        Actions((speech.button("Write an update", "update"), *read)),
    ]


def _build_office_buttons(speech: Speech) -> Actions:
    return Actions((speech.button("Secretariat", "desk"), speech.button("Enter a report", "report")))


def _build_news_buttons(meeting: Meeting | None, speech: Speech) -> Actions:
    catch_up = speech.button("What is new", "catch up")
    agenda = (speech.button("Agenda", "agenda"),) if meeting else ()
    return Actions((catch_up, *agenda, speech.button("Actions", "actions")))


def _greet(tx: Transaction, member: Member, speeches: Speeches, speech: Speech) -> Card:
    """One question to somebody new: for whom they work."""
    others = [
        Button(speeches(code).name("language", code).capitalize(), "language", (code,))
        for code in tx.community.languages
        if code != speech.language
    ]
    if claim := find_claim(tx, member):
        return joining.render_waiting(tx, claim, speech, *others)
    return speech.card(
        speech.words("Which organisation do you work for?"),
        explain_plenary(tx, speech),
        *joining.build_newcomer_buttons(speech),
        *others,
    )


def explain_plenary(tx: Transaction, speech: Speech) -> Text:
    return speech.text(
        "Plenary is where the members of {community} join groups, post updates and vote.",
        community=choose_name(tx.community.names, speech.language),
    )


def introduce(tx: Transaction, member: Member, speech: Speech, to_do: Card | None) -> Card:
    """The first message to somebody who is known: what Plenary is, for whom they act, and what to do."""
    lines = [explain_plenary(tx, speech)]
    if member.organisation_id is not None:
        lines.append(speech.paragraph(*describe_affiliation(tx, member, speech)))
    if to_do:
        return replace(to_do, body=(*lines, *to_do.body))
    see = speech.button("See groups", "groups", style=Style.PRIMARY)
    title = speech.words("Welcome, {name}", name=member.name)
    return speech.card(title, *lines, see, speech.button("Help", "help"))


def _render_waiting(
    tx: Transaction, member: Member, speech: Speech, url: str, duties: Iterable[Card]
) -> list[Element]:
    waiting = list_waiting_votes(tx, member)
    asked = [part for duty in duties for part in _render_duty(duty, speech)]
    if not waiting and not asked:
        return [
            speech.text("Nothing to do.", Style.HEADING),
            Actions((speech.button("See votes", "votes"), speech.button("Help", "help"))),
        ]
    elements: list[Element] = [speech.text("To do", Style.HEADING), *asked]
    if len(waiting) > 1:
        fill = speech.button("Vote on all", "fill", style=Style.PRIMARY, form=True)
        elements.append(Actions((fill,)))
    for vote in waiting[:5]:
        elements.append(
            speech.paragraph(
                *questions.say_numbered_question(vote, speech), " — ", *votes.say_closing(tx, vote, speech)
            )
        )
        elements += [
            *endorsements.render_subject(tx, vote, speech, url),
            ballot_cards.build_ballot_buttons(vote, speech),
        ]
    return elements


def about(tx: Transaction, member: Member, speech: Speech) -> list[Element]:
    """The member's profile."""
    pairs: list[tuple[str, Cell]] = [
        (speech.words("You"), Strong(member.name)),
        (speech.words("Organisation"), _name_organisation(tx, member, speech)),
        (speech.words("Language"), speech.name("language", member.language)),
        (speech.words("Time zone"), member.zone),
        *delegates.render_absence(tx, member, speech),
    ]
    buttons = [
        speech.button("Language", "language"),
        speech.button("Time zone", "timezone"),
        speech.button("Link an account", "link"),
    ]
    if member.find_absence_end(tx.now):
        buttons.insert(0, speech.button("I am back", "away", "back"))
    if member.organisation_id is None and not find_claim(tx, member):
        buttons.insert(0, speech.button("My organisation", "organisation", style=Style.PRIMARY))
    return [
        speech.text("About you", Style.HEADING),
        speech.fields(pairs),
        *_render_vacancy(tx, member, speech),
        Actions(tuple(buttons)),
    ]


def _render_vacancy(tx: Transaction, member: Member, speech: Speech) -> list[Element]:
    """Says that nobody votes for the member's organisation, if it would have a vote."""
    if member.organisation_id is None:
        return []
    organisation = tx.organisations.get(member.organisation_id)
    return render_vacancy(tx, organisation, member, speech) if has_a_vote(tx, member, organisation) else []


def _name_organisation(tx: Transaction, member: Member, speech: Speech) -> tuple[str, ...]:
    if member.organisation_id is not None:
        return (tx.organisations.get(member.organisation_id).name,)
    claim = find_claim(tx, member)
    if claim is None:
        return (speech.words("not given yet"),)
    name = tx.organisations.get(claim.organisation_id).name
    return (speech.words("{organisation} (to be confirmed)", organisation=name),)


def render_groups(tx: Transaction, member: Member, speech: Speech, url: str) -> list[Element]:
    mine = {m.group_id for m in tx.memberships.of_member(member.id)}
    joinable = joining.list_open_groups(tx, mine)
    states = speech.words("open to you"), speech.words("you are in it")
    lines: list[Element] = [
        speech.text("Groups", Style.HEADING),
        speech.fields((g.name_in(speech.language), states[g.id in mine]) for g in joinable),
    ]
    lines += endorsements.render_endorsed_mandates(tx, joinable, speech, url)
    buttons = [joining.build_group_button(g, mine, speech) for g in joinable]
    return [*lines, Actions(tuple(buttons))] if buttons else []


def render_privacy(tx: Transaction, speech: Speech) -> list[Element]:
    return [
        speech.text(
            "{command} shows everything that is kept about you.",
            Style.MUTED,
            command=speech.write_command("my data"),
        ),
        speech.text(
            "Run by {operator}.", Style.MUTED, operator=choose_name(tx.community.operator, speech.language)
        ),
    ]


LINES, WIDTH = 8, 34
"""The size of a message that fits a phone, in lines and characters."""
Task = tuple[Text, Actions]


def build_to_do(
    tx: Transaction,
    member: Member,
    speech: Speech,
    duties: Iterable[tuple[datetime, Card]],
    desk: Sequence[NeedLine],
    first: int,
) -> Card:
    """What waits for somebody, the most urgent first; for a secretary, the secretariat's work first.

    If the reader asks for their task number `first`, it is at the top.
    """
    votes_now = [(vote.closes_at, _render_vote(vote, speech)) for vote in list_waiting_votes(tx, member)]
    every = [*votes_now, *((until, _render_duty(duty, speech)) for until, duty in duties)]
    every.sort(key=lambda entry: (entry[0] <= tx.now, entry[0]))
    own = [(str(number), task) for number, (_, task) in enumerate(every, 1)]
    own = own[max(first - 1, 0) :] + own[: max(first - 1, 0)]
    to_do = speech.count_words("{count} thing to do", "{count} things to do", len(own))
    if desk and not (first and own):
        title = speech.count_words(
            "{count} thing for the secretariat", "{count} things for the secretariat", len(desk)
        )
        mine = Button(to_do, "home", ("1",)) if own else None
        return speech.card(title, *_render_secretariat(desk, speech), mine)
    buttons = (
        speech.button("Groups", "groups"),
        speech.button("Help", "help"),
        speech.button("Agenda", "agenda", style=Style.MUTED),
        speech.button("What is new", "catch up", style=Style.MUTED),
        speech.button("You", "me", style=Style.MUTED),
    )
    if not own:
        return speech.card(speech.words("Nothing to do"), *buttons)
    heights = [*accumulate(ceil(len(plain(asked.spans)) / WIDTH) + 1 for _, (asked, _) in own)]
    room = LINES - 2  # without the title and the last buttons
    fit = len(own) if heights[-1] <= room else max(sum(height < room for height in heights), 1)
    body: list[Element] = [part for _, task in own[:fit] for part in task]
    if others := tuple(Button(plain(asked.spans[:1]), "home", (number,)) for number, (asked, _) in own[fit:]):
        more = speech.count_words("{count} more to do", "{count} more to do", len(others))
        body.append(Actions(others, more) if len(others) > 1 else Actions((replace(others[0], label=more),)))
    return speech.card(to_do, *body, *buttons)


def _render_vote(vote: Vote, speech: Speech) -> Task:
    question = Strong(questions.name_question(vote.rule, speech))
    until = speech.say("Until {at}", at=vote.closes_at)
    return speech.paragraph(question, " ", *until), build_ballot_buttons(vote, speech)


def _render_duty(duty: Card, speech: Speech) -> Task:
    """A question with its answers. Of a task, only the most important button is outside of the menu."""
    buttons = duty.buttons
    if any(button.style is Style.PRIMARY for button in buttons):
        buttons = [
            offered if offered.style is Style.PRIMARY else replace(offered, style=Style.MUTED)
            for offered in sorted(buttons, key=lambda offered: offered.style is not Style.PRIMARY)
        ]
    first = next((part for part in duty.body if isinstance(part, Text)), None)
    at = first.spans[:1] if first and isinstance(next(iter(first.spans), None), Moment) else ()
    return speech.paragraph(Strong(duty.title), *((" ", *at) if at else ())), Actions(tuple(buttons))


def _render_secretariat(desk: Sequence[NeedLine], speech: Speech) -> Iterator[Element | Button]:
    """The most urgent task with its buttons, and how many more there are."""
    first, *others = desk
    about = (": ", *first.about) if first.about else ()
    yield speech.paragraph(Strong(first.title), *about)
    if first.button:
        yield Actions((first.button,))
    else:
        ends = next((at for at, part in enumerate(first.more, 1) if isinstance(part, Actions)), None)
        yield from first.more[:ends]
    if others:
        yield speech.count_text("and {count} more", "and {count} more", len(others))
    yield speech.button("Open Secretariat", "desk", style=Style.PRIMARY)
