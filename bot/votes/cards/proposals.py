"""Proposes a ballot, because words that are no command never cast one."""

from __future__ import annotations

from collections.abc import Sequence

from bot.commands.context import Context
from bot.domain.profiles import Secrecy
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.domain.votes.remarks import takes_reasons
from bot.domain.votes.stamps import format_stamped_number
from bot.domain.votes.votes import Vote
from bot.facts.votes import find_counting_ballot
from bot.requests import Reply
from bot.views import Button, Style, Text, Typed, plain
from bot.votes.cards.ballots import build_ballot_buttons, name_choice, write_example_ballot
from bot.votes.cards.questions import name_question, say_question


def propose_ballot(ctx: Context, vote: Vote, choice: str, reason: str = "") -> Reply:
    """Asks whether to cast or change a ballot. A secret choice that is already cast is not repeated."""
    l10n = ctx.l10n
    acting = ctx.tx.voters.find_unit_of(vote, ctx.member.id)
    ballot = find_counting_ballot(ctx.tx, vote, acting[0]) if acting else None
    new = name_choice(vote.rule, choice, l10n)
    if ballot and vote.rule.secrecy is not Secrecy.OPEN:
        title = l10n.words("Change your vote to {new}?", new=new)
    elif ballot and ballot.choice != choice:
        old = name_choice(vote.rule, ballot.choice, l10n)
        title = l10n.words("Change your vote from {old} to {new}?", old=old, new=new)
    elif acting and not vote.rule.personal:
        title = l10n.words(
            "Vote {choice} on behalf of {organisation}?", choice=new, organisation=acting[0].name
        )
    else:
        title = l10n.words("Vote {choice}?", choice=new)
    is_repeated = ctx.last_question.no is not None and ctx.last_question.vote == format_stamped_number(vote)
    typed = f"{l10n.name('verb', 'vote')} {vote.id} {new.lower()}"
    is_kept = bool(reason) and takes_reasons(vote.rule) and len(reason) <= MAX_BUTTON_ARGUMENT_LENGTH
    args = (format_stamped_number(vote), choice)
    card = l10n.card(
        title,
        l10n.paragraph(*say_question(vote.rule, l10n)),
        l10n.text("Reason: {reason}", reason=reason) if is_kept else None,
        _explain_pressing(ctx, typed) if is_repeated else None,
        l10n.button("Vote {choice}", "vote", *args, style=Style.PRIMARY, choice=new),
        l10n.button("Vote and include reason", "vote", *args, "because", reason) if is_kept else None,
        l10n.button("I did not mean to vote", "never mind"),
    )
    return Reply(card, is_question=True)


def propose_ballots(ctx: Context, choices: Sequence[tuple[Vote, str]], reason: str = "") -> Reply:
    """The same if the words are a choice in one or several votes."""
    if len(choices) == 1:
        return propose_ballot(ctx, *choices[0], reason)
    l10n = ctx.l10n
    buttons = []
    for vote, choice in choices:
        question = plain(say_question(vote.rule, l10n))
        label = f"{name_choice(vote.rule, choice, l10n)}{l10n.words(': ')}{question}"
        buttons.append(Button(label, "vote", (format_stamped_number(vote), choice)))
    return Reply(l10n.card(l10n.words("Which vote do you mean?"), *buttons), refused=True)


def remind_to_press(ctx: Context, vote: Vote) -> Reply:
    """The answer to “ok” after a proposed ballot, whose choice is not stored."""
    l10n = ctx.l10n
    how = _explain_pressing(ctx, write_example_ballot(vote, l10n))
    card = l10n.card(name_question(vote.rule, l10n), how, build_ballot_buttons(ctx.tx, vote, l10n))
    return Reply(card, is_question=True)


def _explain_pressing(ctx: Context, typed: str) -> Text:
    return ctx.l10n.text("Press the button, or type {command}.", command=Typed(typed))
