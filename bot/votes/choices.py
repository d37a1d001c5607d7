"""Reads the choice on a ballot from a button, a form or typed text.

A choice is a string of option keys, such as "yes", or a ranking such as "a>c". Buttons and forms name the
options exactly. Typed text can be a sentence, which a `BallotReader` interprets. If the text is unclear, the
refusal has buttons for the possible choices. These carry `format_stamped_number`: the vote's number with a
code that distinguishes it from an earlier vote with the same number.
"""

import re
from collections.abc import Iterable

from bot.args import INVALID_RANK_PREFIX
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
from bot.votes.cards.ballots import build_ballot_buttons, name_choice, name_option, name_option_with_letter
from bot.votes.options import match_option

MAX_QUOTED_CHOICE_LENGTH = 80
"""How much of an unknown choice a refusal quotes, in code points. No option is longer."""


def read_choice(ctx: Context, vote: Vote, text: str) -> str:
    """Returns the choice that the text names. Refuses a text that is unclear or names no option."""
    is_typed = bool(ctx.request.args.line)
    if not is_typed:
        return _read_exactly(ctx, vote, text)
    if text.rstrip(' "”»').endswith("?"):
        _refuse_question(ctx, vote, text)
    return _read_typed_choice(ctx, vote, text)


def _read_typed_choice(ctx: Context, vote: Vote, text: str) -> str:
    """Reads typed text twice: as exact names of options, and as a sentence.

    - If only one reading finds a choice, that choice is returned. A text with ">" or "=" is an exception: it
      must be exact, unless the ballot takes only one option.
    - If the readings find different choices, the sender has to choose if the ballot takes only one option.
      Otherwise the exact reading wins.
    - If the exact reading refuses the text and the sentence has no choice, that refusal is raised.
    """
    takes_one_option = vote.rule.kind.ballot_form is BallotForm.ONE
    try:
        exact_choice = _read_exactly(ctx, vote, text)
    except Refusal:
        if not takes_one_option and (">" in text or "=" in text):  # a ranking must be exact
            raise
        if sentence_choice := _read_as_sentence(ctx, vote, text):
            return sentence_choice
        raise
    sentence_choice = _read_as_sentence(ctx, vote, text)
    if takes_one_option and exact_choice and sentence_choice and exact_choice != sentence_choice:
        raise _build_ambiguity_refusal(ctx, vote, text, (sentence_choice, exact_choice))
    return exact_choice or sentence_choice


def _read_as_sentence(ctx: Context, vote: Vote, text: str) -> str:
    """Returns the choice that a sentence expresses, or "" if it has none. Refuses an ambiguous sentence."""
    reading = build_ballot_reader(ctx, vote.rule).read(_drop_own_organisation(ctx, text))
    if reading.is_ambiguous:
        raise _build_ambiguity_refusal(ctx, vote, text, reading.mentioned_keys)
    return reading.choice


def _refuse_question(ctx: Context, vote: Vote, text: str) -> None:
    """Refuses a text such as “yes?” and asks for the choice, unless it is the name of an option."""
    question_names = [name for option in vote.rule.options for _, name in option.names if name.endswith("?")]
    if any(fold_text(text) == fold_text(name) for name in question_names):
        return
    raise _offer_options(ctx, vote, Refusal("Is this how you want to vote?"))


def _offer_options(ctx: Context, vote: Vote, refusal: Refusal, likely_choice: str = "") -> Refusal:
    """Adds the vote's ballot buttons to the refusal. The button for `likely_choice` comes first."""
    refusal.remedy = _suggest_options(ctx, vote)
    likely_label = name_choice(vote.rule, likely_choice, ctx.l10n) if likely_choice else ""
    if likely_label:
        refusal.offer(phrase("{name}", name=likely_label), "vote", format_stamped_number(vote), likely_choice)
    for button in build_ballot_buttons(ctx.tx, vote, ctx.l10n).buttons:
        if button.label != likely_label:
            refusal.offer(phrase("{name}", name=button.label), button.command, *button.args)
    return refusal


def guess_choice(ctx: Context, rule: Rule, text: str) -> str:
    """Returns the choice that a longer text probably means. It may be offered, but never cast."""
    return build_ballot_reader(ctx, rule).guess(text)


def _drop_own_organisation(ctx: Context, text: str) -> str:
    """Removes the name of the sender's organisation from a text such as “yes for Blue Ridge Relief”."""
    name = ctx.own_organisation().name if ctx.member.organisation_id is not None else ""
    return re.sub(rf"(?<!\w){re.escape(name)}(?!\w)", " ", text, flags=re.IGNORECASE) if name else text


def _build_ambiguity_refusal(ctx: Context, vote: Vote, text: str, possible_choices: Iterable[str]) -> Refusal:
    refusal = Refusal(
        "“{choice}” matches more than one option.", choice=text, remedy="Which one do you mean?"
    )
    for choice in possible_choices:
        label = name_choice(vote.rule, choice, ctx.l10n)
        refusal.offer(phrase("{name}", name=label), "vote", format_stamped_number(vote), choice)
    return refusal


def _read_exactly(ctx: Context, vote: Vote, text: str) -> str:
    """Parses a choice that has only the options' numbers, letters or names, and separators such as ">"."""

    def require_key(word: str) -> str:
        _refuse_invalid_rank(ctx, vote, word)
        key = _find_option(ctx, vote.rule, word)
        if key is not None:
            return key
        excerpt = ctx.l10n.excerpt(word, MAX_QUOTED_CHOICE_LENGTH)
        refusal = Refusal("“{choice}” is not one of the options.", choice=excerpt)
        is_typed = bool(ctx.request.args.line)
        likely_choice = guess_choice(ctx, vote.rule, text) if is_typed else ""
        raise _offer_options(ctx, vote, refusal, likely_choice)

    return choices.parse_choice(vote.rule.kind.ballot_form, text, require_key)


def build_ballot_reader(ctx: Context, rule: Rule) -> BallotReader:
    """Returns a reader for typed ballots in a vote with this rule."""
    names = {option.key: [name for _, name in option.names] for option in rule.options}
    # Any vote accepts synonyms of “abstain”. A motion, which is a yes-or-no vote, also accepts those of yes
    # and no.
    keys_with_synonyms = (ABSTAIN, *names) if rule.kind is Kind.MOTION else (ABSTAIN,)
    question = [text for _, text in rule.question]
    return _build_reader(ctx, rule.kind.ballot_form, names, keys_with_synonyms, question)


def build_motion_reader(ctx: Context) -> BallotReader:
    """Returns a reader for typed answers to any yes-or-no question."""
    return _build_reader(ctx, BallotForm.ONE, names={}, keys_with_synonyms=MOTION_CHOICES, question=())


def _build_reader(
    ctx: Context,
    form: BallotForm,
    names: dict[str, list[str]],
    keys_with_synonyms: Iterable[str],
    question: Iterable[str],
) -> BallotReader:
    """Returns a reader that knows the options' `names`, and synonyms in all the community's languages.

    `keys_with_synonyms` are those of yes, no and abstain that the ballot allows.
    """
    localizers = [ctx.localizers(code) for code in ctx.tx.community.languages]
    synonyms = {
        key: [word for l10n in localizers for word in l10n.names("choice", key)] for key in keys_with_synonyms
    }
    return BallotReader(form, names, ctx.l10n.vocabulary, synonyms, question)


def _refuse_invalid_rank(ctx: Context, vote: Vote, word: str) -> None:
    """Refuses an option for which the sender has entered a rank that is not a number.

    When a ranking form is submitted, such an option arrives with `INVALID_RANK_PREFIX` in front of it.
    """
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
    names = (name_option_with_letter(vote.rule, option.key, ctx.language) for option in vote.rule.options)
    return phrase("The options are: {options}.", options=", ".join(names))


def _find_option(ctx: Context, rule: Rule, word: str) -> str | None:
    """Returns the key of the option with this number, letter, name in any language or synonym, or None."""
    if fold_text(word) == ABSTAIN:
        return ABSTAIN
    if key := match_option(word, rule.options):
        return key
    motion_keys = [option.key for option in rule.options] if rule.kind is Kind.MOTION else []
    keys_with_synonyms = (*motion_keys, ABSTAIN)
    return next((key for key in keys_with_synonyms if ctx.is_word_for("choice", key, word)), None)
