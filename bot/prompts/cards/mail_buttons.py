"""The page behind a button in a mail. Opening it changes nothing; it says what the button would do."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from functools import partial

from bot.commands.context import Context
from bot.commands.forms import describe_values
from bot.domain.people.people import Member
from bot.domain.votes.stamps import format_stamped_number, parse_vote_number
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.page_parts import render_or_default
from bot.meetings.cards import meetings
from bot.meetings.cards.sign_ups import build_registration_buttons, format_sign_up_question
from bot.phrases import Localizer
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
    l10n = ctx.l10n
    pressed = Button(l10n.words("Send"), ctx.command.name, ctx.request.args.to_button(), Style.PRIMARY)
    note = ctx.muted("Nothing has been sent yet.")
    for card in _list_cards(ctx.tx, pressed, ctx.member, l10n, ctx.url):
        if chosen := next((button for button in card.buttons if _is_same(button, pressed)), None):
            others = (b for b in card.buttons if b is not chosen and b.command == chosen.command)
            buttons = (
                replace(chosen, style=Style.PRIMARY),
                *(replace(b, style=Style.NORMAL) for b in others),
            )
            texts = card.drop_buttons(card.buttons).body
            return l10n.card(card.title, *texts, note, *buttons)
    return l10n.card(l10n.words(ctx.command.summary), *describe_values(ctx, ctx.values), note, pressed)


def _is_same(button: Button, pressed: Button) -> bool:
    return (button.command, button.args) == (pressed.command, pressed.args) and not button.url


def _list_cards(
    tx: Transaction, pressed: Button, member: Member, l10n: Localizer, url: str
) -> Iterator[Card]:
    vote = tx.votes.get(parse_vote_number(pressed.args[0])) if pressed.args else None
    if vote and vote.state is VoteState.OPEN and pressed.command == "vote":
        yield from _render_ballot(tx, vote, pressed, member, l10n, url)
    yield l10n.card(
        l10n.words("Pause reminders for 3 days?"),
        l10n.text("You will still be notified when a vote opens or a deadline is less than 24 hours away."),
        l10n.button("Pause for 3 days", "snooze", "3d"),
    )
    yield l10n.card(
        l10n.words("Would you like to receive fewer emails?"),
        l10n.text(
            "You will no longer receive the weekly digest, results, minutes or call reminders. "
            "You will still receive emails that need action from you."
        ),
        l10n.button("Receive fewer emails", "fewer"),
    )
    yield l10n.card(
        l10n.words("Stop calendar invitations?"), l10n.button("Stop invitations", "calendar-mails", "off")
    )
    for prompt, _ in tx.messages.list_sent_to(member.id, LOOKED_AT):
        for render in (kinds.render_prompt, kinds.render_afterwards):
            if card := render_or_default(partial(render, tx, prompt, member, l10n, url), None):
                yield card
    if not member.organisation_id:
        return
    for meeting in tx.meetings.upcoming():
        yield l10n.card(
            format_sign_up_question(tx, l10n),
            meetings.render_meeting_line(meeting, l10n),
            build_registration_buttons(tx, meeting, l10n),
        )


def _render_ballot(
    tx: Transaction, vote: Vote, pressed: Button, member: Member, l10n: Localizer, url: str
) -> Iterator[Card]:
    """A vote for somebody who can vote in it, also after they have. The pressed answer names their unit."""
    acting = tx.voters.find_unit_of(vote, member.id)
    if acting is None:
        return
    title = questions.name_question(vote.rule, l10n)
    buttons = [
        replace(button, label=_name_ballot(vote, button, acting[0].name, l10n))
        if _is_same(button, pressed) and not button.form
        else button
        for button in ballots.build_ballot_buttons(tx, vote, l10n).buttons
    ]
    if pressed.args[0] != format_stamped_number(vote):
        return
    own = own_ballots.render_own_view(tx, vote, acting[0], member, l10n, url)
    texts = (part for part in own.body if not isinstance(part, Actions))
    yield l10n.card(
        title,
        l10n.paragraph(*questions.describe_who_decides(tx, vote, l10n), style=Style.MUTED),
        *texts,
        *buttons,
    )


def _name_ballot(vote: Vote, button: Button, organisation: str, l10n: Localizer) -> str:
    if vote.rule.personal:
        return l10n.words("Vote {choice}", choice=button.label)
    return l10n.words(
        "Vote {choice} on behalf of {organisation}", choice=button.label, organisation=organisation
    )
