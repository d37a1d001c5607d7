"""Asks a member to confirm a ballot that was guessed from their message.

A bare “yes” never casts a ballot. The member must press a button, or name the vote after `/wg` or a mention.
In a `personal` vote, a member votes for themselves.

A choice is a short text of option keys, such as "yes" or "c>a". Buttons carry the vote's number with its
stamp, a random code that keeps them from being used for another vote with the same number.
"""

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
    title = _build_title(ctx, vote, choice)
    choice_name = name_choice(vote.rule, choice, l10n)
    can_include_reason = (
        bool(reason) and takes_reasons(vote.rule) and len(reason) <= MAX_BUTTON_ARGUMENT_LENGTH
    )
    args = (format_stamped_number(vote), choice)
    body = [l10n.paragraph(*describe_question(vote.rule, l10n))]
    buttons = [l10n.button("Vote {choice}", "vote", *args, style=Style.PRIMARY, choice=choice_name)]
    if can_include_reason:
        body.append(l10n.text("Reason: {reason}", reason=reason))
        buttons.append(l10n.button("Vote and include reason", "vote", *args, "because", reason))
    if _has_answered_with_text_again(ctx, vote):
        command = f"{l10n.name('verb', 'vote')} {vote.id} {choice_name.lower()}"
        body.append(_explain_pressing(ctx, command))
    buttons.append(l10n.button("I did not mean to vote", "never mind"))
    return Reply(l10n.card(title, *body, *buttons), is_question=True)


def _build_title(ctx: Context, vote: Vote, choice: str) -> str:
    l10n = ctx.l10n
    new_choice = name_choice(vote.rule, choice, l10n)
    if unit_and_rank := ctx.tx.voters.find_unit_of(vote, ctx.member.id):
        unit, _ = unit_and_rank
        ballot = find_counting_ballot(ctx.tx, vote, unit)
        if ballot and vote.rule.secrecy is not Secrecy.OPEN:
            return l10n.words("Change your vote to {new}?", new=new_choice)
        if ballot and ballot.choice != choice:
            old_choice = name_choice(vote.rule, ballot.choice, l10n)
            return l10n.words("Change your vote from {old} to {new}?", old=old_choice, new=new_choice)
        if not vote.rule.personal:
            return l10n.words(
                "Vote {choice} on behalf of {organisation}?", choice=new_choice, organisation=unit.name
            )
    return l10n.words("Vote {choice}?", choice=new_choice)


def _has_answered_with_text_again(ctx: Context, vote: Vote) -> bool:
    """Whether the member has just been asked to confirm a ballot in this vote, and has not pressed."""
    return ctx.last_question.awaits_confirmation and ctx.last_question.vote == format_stamped_number(vote)


def propose_ballots(ctx: Context, choices: Sequence[tuple[Vote, str]], reason: str = "") -> Reply:
    """Proposes the ballot if the text fits only one vote, and otherwise asks which vote is meant."""
    if len(choices) == 1:
        vote, choice = choices[0]
        return propose_ballot(ctx, vote, choice, reason)
    l10n = ctx.l10n
    buttons = []
    for vote, choice in choices:
        question = plain(describe_question(vote.rule, l10n))
        label = f"{name_choice(vote.rule, choice, l10n)}{l10n.words(': ')}{question}"
        buttons.append(Button(label, "vote", (format_stamped_number(vote), choice)))
    # `refused` marks that nothing was changed, so the sender gets their text back.
    return Reply(l10n.card(l10n.words("Which vote do you mean?"), *buttons), refused=True)


def remind_to_press(ctx: Context, vote: Vote) -> Reply:
    """Replies to an “ok” after a proposed ballot. The choice is not stored, so all buttons are shown."""
    l10n = ctx.l10n
    hint = _explain_pressing(ctx, format_example_command(vote, l10n))
    card = l10n.card(name_question(vote.rule, l10n), hint, build_ballot_buttons(ctx.tx, vote, l10n))
    return Reply(card, is_question=True)


def _explain_pressing(ctx: Context, command: str) -> Text:
    return ctx.l10n.text("Press the button, or type {command}.", command=Typed(command))
