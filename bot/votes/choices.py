"""Reads the choice on a ballot from a button, a form or typed words."""

from __future__ import annotations

import re
from collections.abc import Iterable

from bot.commands.context import Context
from bot.domain.counting import choices
from bot.domain.counting.ballot_reader import BallotReader
from bot.domain.counting.motion import ABSTAIN, MOTION_CHOICES
from bot.domain.profiles import BallotForm, Kind
from bot.domain.refusal import Phrase, Refusal, phrase
from bot.domain.spelling import fold_text
from bot.domain.votes.rule import Rule
from bot.domain.votes.stamps import format_stamped_number
from bot.domain.votes.votes import Vote
from bot.requests import INVALID_RANK_PREFIX
from bot.votes.cards.ballots import build_ballot_buttons, name_choice, name_option, name_with_letter
from bot.votes.options import match_option

LONGEST_ECHO = 80
"""Maximum length of an unknown choice in a refusal, in code points. No option is longer."""


def read_choice(ctx: Context, vote: Vote, words: str) -> str:
    """Buttons and forms send numbers, letters or names. Typed words can be sentences."""
    if not ctx.request.args.line:
        return _read_exactly(ctx, vote, words)
    if words.rstrip(' "”»').endswith("?"):
        _refuse_question(ctx, vote, words)
    refusal, exact = None, ""
    try:
        exact = _read_exactly(ctx, vote, words)
    except Refusal as refused:
        orders = vote.rule.kind.ballot_form is not BallotForm.ONE
        if orders and {">", "="} & {*words}:  # a ranking must be exact
            raise
        refusal = refused
    choice = build_ballot_reader(ctx, vote.rule).read(_drop_own_name(ctx, words))
    other = (
        vote.rule.kind.ballot_form is BallotForm.ONE and exact and choice.choice and exact != choice.choice
    )
    if choice.is_ambiguous or other:
        raise _ask_which_option(
            ctx, vote, words, choice.mentioned_keys if choice.is_ambiguous else (choice.choice, exact)
        )
    if refusal and not choice.choice:
        raise refusal
    return exact or choice.choice


def _refuse_question(ctx: Context, vote: Vote, words: str) -> None:
    """Asks about “yes?”, unless an option is written like that."""
    asking = [name for option in vote.rule.options for _, name in option.names if name.endswith("?")]
    if any(fold_text(words) == fold_text(name) for name in asking):
        return
    raise _offer_options(ctx, vote, Refusal("Is this how you want to vote?"))


def _offer_options(ctx: Context, vote: Vote, refusal: Refusal, likely: str = "") -> Refusal:
    """Adds the buttons of the vote, and first that of the `likely` choice."""
    refusal.remedy = _suggest_options(ctx, vote)
    first = name_choice(vote.rule, likely, ctx.l10n) if likely else ""
    if first:
        refusal.offer(phrase("{name}", name=first), "vote", format_stamped_number(vote), likely)
    for button in build_ballot_buttons(ctx.tx, vote, ctx.l10n).buttons:
        if button.label != first:
            refusal.offer(phrase("{name}", name=button.label), button.command, *button.args)
    return refusal


def guess_choice(ctx: Context, rule: Rule, words: str) -> str:
    """The choice that is probably meant among other words. It may be offered, but never cast."""
    return build_ballot_reader(ctx, rule).guess(words)


def _drop_own_name(ctx: Context, words: str) -> str:
    """Removes the member's own organisation: “yes for Blue Ridge Relief”."""
    own = ctx.own_organisation().name if ctx.member.organisation_id is not None else ""
    return re.sub(rf"(?<!\w){re.escape(own)}(?!\w)", " ", words, flags=re.IGNORECASE) if own else words


def _ask_which_option(ctx: Context, vote: Vote, words: str, possible: Iterable[str]) -> Refusal:
    refusal = Refusal(
        "“{choice}” matches more than one option.", choice=words, remedy="Which one do you mean?"
    )
    for choice in possible:
        label = name_choice(vote.rule, choice, ctx.l10n)
        refusal.offer(phrase("{name}", name=label), "vote", format_stamped_number(vote), choice)
    return refusal


def _read_exactly(ctx: Context, vote: Vote, words: str) -> str:
    """Reads a choice that consists only of numbers, letters or names with the marks between them."""

    def find_meant(word: str) -> str:
        _refuse_odd_place(ctx, vote, word)
        key = _find_option(ctx, vote.rule, word)
        if key is not None:
            return key
        echo = ctx.l10n.excerpt(word, LONGEST_ECHO)
        refusal = Refusal("“{choice}” is not one of the options.", choice=echo)
        raise _offer_options(
            ctx, vote, refusal, guess_choice(ctx, vote.rule, words) if ctx.request.args.line else ""
        )

    return choices.parse_choice(vote.rule.kind.ballot_form, words, find_meant)


def build_ballot_reader(ctx: Context, rule: Rule) -> BallotReader:
    names = {option.key: [name for _, name in option.names] for option in rule.options}
    spoken = (ABSTAIN, *(names if rule.kind is Kind.MOTION else ()))
    question = [text for _, text in rule.question]
    return _build_reader(ctx, rule.kind.ballot_form, names, spoken, question)


def build_motion_reader(ctx: Context) -> BallotReader:
    """Reads typed answers to any question with yes or no."""
    return _build_reader(ctx, BallotForm.ONE, {}, MOTION_CHOICES, ())


def _build_reader(
    ctx: Context,
    form: BallotForm,
    names: dict[str, list[str]],
    spoken: Iterable[str],
    question: Iterable[str],
) -> BallotReader:
    localizers = [ctx.localizers(code) for code in ctx.tx.community.languages]
    synonyms = {key: [word for l10n in localizers for word in l10n.names("choice", key)] for key in spoken}
    return BallotReader(form, names, ctx.l10n.vocabulary, synonyms, question)


def _refuse_odd_place(ctx: Context, vote: Vote, word: str) -> None:
    key = _find_option(ctx, vote.rule, word[1:]) if word.startswith(INVALID_RANK_PREFIX) else None
    if key is not None:
        raise Refusal(
            "Rank {option} with a whole number, such as 1, 2 or 3.",
            option=name_option(vote.rule, key, ctx.language),
            remedy=(
                "Enter 1 for your first choice, 2 for your second, and so on. "
                "You can give several options the same rank."
            ),
        )


def _suggest_options(ctx: Context, vote: Vote) -> Phrase:
    if vote.rule.kind.ballot_form is BallotForm.ONE:
        return phrase("Choose one:")
    names = (name_with_letter(vote.rule, option.key, ctx.language) for option in vote.rule.options)
    return phrase("The options are: {options}.", options=", ".join(names))


def _find_option(ctx: Context, rule: Rule, word: str) -> str | None:
    """The option with this number, letter, name in any language, or synonym."""
    if fold_text(word) == ABSTAIN:
        return ABSTAIN
    if key := match_option(word, rule.options):
        return key
    spoken = (*(o.key for o in rule.options if rule.kind is Kind.MOTION), ABSTAIN)
    return next((key for key in spoken if ctx.is_word_for("choice", key, word)), None)
