"""The start page: things to do, news, groups, the next meeting, and the member's settings."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace

from bot.commands.access import has_right
from bot.domain.community import choose_name
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.elections.cards import elections
from bot.facts.page_parts import render_part
from bot.facts.people import describe_affiliation, find_claim, has_a_vote, name_organisation
from bot.facts.to_do import list_waiting_votes
from bot.facts.update_buttons import offer_update
from bot.groups.cards import joining
from bot.groups.cards.update_lists import PAGE, point_at, render_list
from bot.home.cards.to_do import render_duty
from bot.meetings.cards import meetings
from bot.meetings.cards.sign_ups import render_participation
from bot.people.cards import absences
from bot.people.cards.delegates import render_vacancy
from bot.people.cards.offices import list_seat_fields
from bot.phrases import Cell, Speech, Speeches
from bot.ports import Transaction
from bot.views import Actions, Button, Card, Divider, Element, Strong, Style, Text
from bot.votes.cards import ballots as ballot_cards
from bot.votes.cards import endorsements, questions, votes

MOST_VOTES = 5
NEWS_ROOM = 5000
"""How much of the start page its updates can fill."""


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
        *render_part(lambda: _render_groups(tx, member, speech, url), []),
        *render_part(lambda: [*elections.render_open_nominations(tx, member, speech)], []),
    ]
    meeting = tx.meetings.next()
    if meeting:
        is_asked = any(button.command == "attend" for duty in duties for button in duty.buttons)
        body += [
            Divider(),
            speech.text("Next meeting", Style.HEADING),
            meetings.render_line(meeting, speech),
            *(() if is_asked else render_participation(tx, member, meeting, speech)),
            Actions((speech.button("Agenda", "agenda"),)),
        ]
    if "secretary" in member.community_roles:
        body += [Divider(), speech.text("Secretariat", Style.HEADING), _build_office_buttons(speech)]
    body += [
        Divider(),
        *render_part(lambda: render_profile(tx, member, speech), []),
        *_render_privacy(tx, speech),
    ]
    return speech.card(title, *body)


def _render_news(tx: Transaction, member: Member, speech: Speech) -> list[Element]:
    """The button for an update, and the latest ones of the member's groups or to everybody."""
    groups = tx.memberships.list_group_ids(member.id)
    if not (groups or has_right(tx, member, Action.SEE)):
        return []
    latest = tx.updates.list_of_groups([tx.groups.plenary.id, *groups], PAGE + 1)
    if not (groups or latest):
        return []
    news, rest = render_list(tx, latest, speech, NEWS_ROOM)
    writing = [Actions((offer_update(tx, member, None, speech),))] if groups else []
    older = [Actions((speech.button("Older news", "updates", *point_at(rest[0])),))] if rest else []
    return [
        Divider(),
        speech.text("Latest updates", Style.HEADING),
        *writing,
        *(news or [speech.text("No updates yet.")]),
        *older,
    ]


def _build_office_buttons(speech: Speech) -> Actions:
    return Actions((speech.button("Open Secretariat", "desk"), speech.button("Enter a report", "report")))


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
    asked = [part for duty in duties for part in render_duty(duty, speech)]
    if not waiting and not asked:
        return [
            speech.text("Nothing to do.", Style.HEADING),
            Actions((speech.button("See votes", "votes"), speech.button("Help", "help"))),
        ]
    elements: list[Element] = [speech.text("To do", Style.HEADING), *asked]
    if len(waiting) > 1:
        fill = speech.button("Vote on all", "fill", style=Style.PRIMARY, form=True)
        elements.append(Actions((fill,)))
    for vote in waiting[:MOST_VOTES]:
        elements.append(questions.render_vote_line(vote, votes.say_closing(tx, vote, speech), speech))
        elements += [
            *endorsements.render_subject(tx, vote, speech, url),
            ballot_cards.build_ballot_buttons(tx, vote, speech),
        ]
    return elements


def render_profile(tx: Transaction, member: Member, speech: Speech) -> list[Element]:
    pairs: list[tuple[str, Cell]] = [
        (speech.words("You"), Strong(member.name)),
        *_list_organisation(tx, member, speech),
        *list_seat_fields(tx, member, speech),
        (speech.words("Language"), speech.name("language", member.language)),
        (speech.words("Time zone"), member.zone),
        *absences.render_absence(tx, member, speech),
    ]
    buttons = [
        speech.button("Name", "name"),
        speech.button("Language", "language"),
        *([speech.button("Time zone", "timezone")] if member.is_in_community else ()),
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


def _list_organisation(tx: Transaction, member: Member, speech: Speech) -> list[tuple[str, Cell]]:
    """The field with the member's organisation. A confirmed person who is a member themselves has none."""
    if member.organisation_id is not None:
        name = name_organisation(tx, member.organisation_id)
    elif claim := find_claim(tx, member):
        claimed = tx.organisations.get(claim.organisation_id)
        name = speech.words("{organisation} (to be confirmed)", organisation=claimed.name)
    else:
        name = speech.words("not given yet")
    return [(speech.words("Organisation"), name)] if name else []


def _render_groups(tx: Transaction, member: Member, speech: Speech, url: str) -> list[Element]:
    mine = tx.memberships.list_group_ids(member.id)
    joinable = joining.list_open_groups(tx, mine)
    states = speech.words("open to you"), speech.words("you are in it")
    lines: list[Element] = [
        speech.text("Groups", Style.HEADING),
        speech.fields((g.name_in(speech.language), states[g.id in mine]) for g in joinable),
    ]
    lines += endorsements.render_endorsed_mandates(tx, joinable, speech, url)
    buttons = [joining.build_group_button(g, mine, speech) for g in joinable]
    return [*lines, Actions(tuple(buttons))] if buttons else []


def _render_privacy(tx: Transaction, speech: Speech) -> list[Element]:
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
