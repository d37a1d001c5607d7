"""Asks a member to confirm a ballot that was guessed from their message.

Free text such as “yes” never casts a ballot. The member must press a button or type the command.
"""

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
from bot.votes.cards.ballots import build_ballot_buttons, format_example_command, name_choice
from bot.votes.cards.questions import describe_question, name_question


def propose_ballot(ctx: Context, vote: Vote, choice: str, reason: str = "") -> Reply:
    """Asks whether to cast this choice, or to change to it. An earlier secret choice is not shown."""
    l10n = ctx.l10n
    unit_and_rank = ctx.tx.voters.find_unit_of(vote, ctx.member.id)
    ballot = find_counting_ballot(ctx.tx, vote, unit_and_rank[0]) if unit_and_rank else None
    new_choice = name_choice(vote.rule, choice, l10n)
    if ballot and vote.rule.secrecy is not Secrecy.OPEN:
        title = l10n.words("Change your vote to {new}?", new=new_choice)
    elif ballot and ballot.choice != choice:
        old_choice = name_choice(vote.rule, ballot.choice, l10n)
        title = l10n.words("Change your vote from {old} to {new}?", old=old_choice, new=new_choice)
    elif unit_and_rank and not vote.rule.personal:
        title = l10n.words(
            "Vote {choice} on behalf of {organisation}?",
            choice=new_choice,
            organisation=unit_and_rank[0].name,
        )
    else:
        title = l10n.words("Vote {choice}?", choice=new_choice)
    # True if the member has just been asked about this vote, and has answered with text again.
    is_repeated = ctx.last_question.no is not None and ctx.last_question.vote == format_stamped_number(vote)
    command = f"{l10n.name('verb', 'vote')} {vote.id} {new_choice.lower()}"
    can_include_reason = (
        bool(reason) and takes_reasons(vote.rule) and len(reason) <= MAX_BUTTON_ARGUMENT_LENGTH
    )
    args = (format_stamped_number(vote), choice)
    card = l10n.card(
        title,
        l10n.paragraph(*describe_question(vote.rule, l10n)),
        l10n.text("Reason: {reason}", reason=reason) if can_include_reason else None,
        _explain_pressing(ctx, command) if is_repeated else None,
        l10n.button("Vote {choice}", "vote", *args, style=Style.PRIMARY, choice=new_choice),
        l10n.button("Vote and include reason", "vote", *args, "because", reason)
        if can_include_reason
        else None,
        l10n.button("I did not mean to vote", "never mind"),
    )
    return Reply(card, is_question=True)


def propose_ballots(ctx: Context, choices: Sequence[tuple[Vote, str]], reason: str = "") -> Reply:
    """Proposes the ballot if the text fits only one vote, and otherwise asks which vote is meant."""
    if len(choices) == 1:
        return propose_ballot(ctx, *choices[0], reason)
    l10n = ctx.l10n
    buttons = []
    for vote, choice in choices:
        question = plain(describe_question(vote.rule, l10n))
        label = f"{name_choice(vote.rule, choice, l10n)}{l10n.words(': ')}{question}"
        buttons.append(Button(label, "vote", (format_stamped_number(vote), choice)))
    return Reply(l10n.card(l10n.words("Which vote do you mean?"), *buttons), refused=True)


def remind_to_press(ctx: Context, vote: Vote) -> Reply:
    """Replies to an “ok” after a proposed ballot. The choice is not stored, so all buttons are shown."""
    l10n = ctx.l10n
    hint = _explain_pressing(ctx, format_example_command(vote, l10n))
    card = l10n.card(name_question(vote.rule, l10n), hint, build_ballot_buttons(ctx.tx, vote, l10n))
    return Reply(card, is_question=True)


def _explain_pressing(ctx: Context, command: str) -> Text:
    return ctx.l10n.text("Press the button, or type {command}.", command=Typed(command))
