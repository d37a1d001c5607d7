"""The page behind a button in a mail. Opening it changes nothing; it says what the button would do."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from functools import partial

from bot.commands.context import Context
from bot.commands.forms import describe_values
from bot.domain.people.people import Member
from bot.domain.votes.stamps import parse_vote_number, stamp_number
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.page_parts import render_part
from bot.meetings.cards import meetings
from bot.meetings.cards.sign_ups import ask_whether_coming, build_registration_buttons
from bot.phrases import Speech
from bot.ports import Transaction
from bot.prompts import kinds
from bot.views import Actions, Button, Card, Style
from bot.votes.cards import ballots, own_ballots, questions

LOOKED_AT = 50
"""How many of the reader's latest messages to search for the button."""


def describe_press(ctx: Context) -> Card:
    """The message that has this button, with it as the first one. Otherwise its command and values in words.

    The labels never come from the link, so a link cannot say one thing and do another.
    """
    speech = ctx.speech
    pressed = Button(speech.words("Send"), ctx.command.name, ctx.request.args.to_button(), Style.PRIMARY)
    note = ctx.muted("Nothing is sent yet.")
    for card in _list_cards(ctx.tx, pressed, ctx.member, speech, ctx.url):
        if chosen := next((button for button in card.buttons if _is_same(button, pressed)), None):
            others = (b for b in card.buttons if b is not chosen and b.command == chosen.command)
            buttons = (
                replace(chosen, style=Style.PRIMARY),
                *(replace(b, style=Style.NORMAL) for b in others),
            )
            texts = (part for part in card.body if not isinstance(part, Actions))
            return speech.card(card.title, *texts, note, *buttons)
    return speech.card(speech.words(ctx.command.summary), *describe_values(ctx, ctx.values), note, pressed)


def _is_same(button: Button, pressed: Button) -> bool:
    return (button.command, button.args) == (pressed.command, pressed.args) and not button.url


def _list_cards(tx: Transaction, pressed: Button, member: Member, speech: Speech, url: str) -> Iterator[Card]:
    vote = tx.votes.get(parse_vote_number(pressed.args[0])) if pressed.args else None
    if vote and vote.state is VoteState.OPEN and pressed.command == "vote":
        yield from _render_ballot(tx, vote, pressed, member, speech, url)
    yield speech.card(
        speech.words("Pause reminders for 3 days?"),
        speech.text("I still tell you when a vote opens, and what ends within 24 hours."),
        speech.button("Pause 3 days", "snooze", "3d"),
    )
    yield speech.card(
        speech.words("Would you like fewer mails?"),
        speech.text(
            "I then leave out the week’s news, results, minutes and reminders of calls. "
            "You still get what needs you."
        ),
        speech.button("Fewer mails", "fewer"),
    )
    yield speech.card(
        speech.words("Stop calendar invitations?"), speech.button("Stop invitations", "calendar-mails", "off")
    )
    for prompt, _ in tx.messages.list_sent_to(member.id, LOOKED_AT):
        for render in (kinds.render_prompt, kinds.render_afterwards):
            if card := render_part(partial(render, tx, prompt, member, speech, url), None):
                yield card
    if not member.organisation_id:
        return
    for meeting in tx.meetings.upcoming():
        yield speech.card(
            ask_whether_coming(tx, speech),
            meetings.render_line(meeting, speech),
            build_registration_buttons(meeting, speech),
        )


def _render_ballot(
    tx: Transaction, vote: Vote, pressed: Button, member: Member, speech: Speech, url: str
) -> Iterator[Card]:
    """A vote for somebody who can vote in it, also after they have. The pressed answer names their unit."""
    acting = tx.voters.find_unit_of(vote, member.id)
    if acting is None:
        return
    title = questions.name_question(vote.rule, speech)
    buttons = [
        replace(button, label=_name_ballot(vote, button, acting[0].name, speech))
        if _is_same(button, pressed) and not button.form
        else button
        for button in ballots.build_ballot_buttons(tx, vote, speech).buttons
    ]
    if pressed.args[0] != stamp_number(vote):
        return
    own = own_ballots.render_own_view(tx, vote, acting[0], member, speech, url)
    texts = (part for part in own.body if not isinstance(part, Actions))
    yield speech.card(
        title,
        speech.paragraph(*questions.say_who_decides(tx, vote, speech), style=Style.MUTED),
        *texts,
        *buttons,
    )


def _name_ballot(vote: Vote, button: Button, organisation: str, speech: Speech) -> str:
    if vote.rule.personal:
        return speech.words("Vote {choice}", choice=button.label)
    return speech.words("Vote {choice} for {organisation}", choice=button.label, organisation=organisation)
