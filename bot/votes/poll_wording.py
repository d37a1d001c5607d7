"""Reads the question and the options in a poll's text, and says whether it could mean something else."""

from __future__ import annotations

import re
from collections.abc import Sequence

from bot.commands.context import Context
from bot.domain.counting.motion import NO, YES
from bot.domain.dates import find_dates_and_remark
from bot.domain.typed_words import split_normalised
from bot.domain.vocabulary import Vocabulary
from bot.domain.votes.poll_lines import split_poll
from bot.domain.votes.quick_polls import MAX_POLL_OPTIONS

_MOST_WORDS = 3
"""In an option that needs no preview."""
_SENTENCE_MARK = re.compile(r"[!?…¡¿\"“”«»]|[.:](?!\d)")
_INVERTED = re.compile(r"\w+-(?:t-)?(?:tu|il|elle|on|nous|vous|ils|elles)\b", re.IGNORECASE)
"""French asks with the verb first: « Venez-vous ? »."""


def split_question(ctx: Context, text: str) -> tuple[str, tuple[str, ...]]:
    """The question and its options. A remark after a yes-or-no question stays a part of the question."""
    vocabulary = ctx.l10n.vocabulary
    question, options = split_poll(text, vocabulary.words("or"))
    if not options or not is_yes_no_question(question, vocabulary):
        return question, options
    listed = text.strip().removeprefix(question)
    if not listed:
        return question, options if _has_or(question, vocabulary) else ()
    if question.endswith("?") and _is_remark(ctx, listed, options):
        return text.strip(), ()
    return question, options


def is_unmistakable(ctx: Context, text: str) -> bool:
    """Whether a text without quoted options has one of the forms that are posted without a preview."""
    vocabulary = ctx.l10n.vocabulary
    asked, mark, listed = text.strip().partition("?")
    if not mark:
        return False
    is_yes_no = is_yes_no_question(asked, vocabulary)
    _, options = split_question(ctx, text)
    if not listed and not _has_or(asked, vocabulary):
        return is_yes_no
    if not listed:
        return _is_a_or_b(ctx, asked.strip("¿ "), options)
    if not _is_short_list(ctx, listed, options):
        return False
    return not is_yes_no or _are_yes_and_no(ctx, options)


def is_yes_no_question(question: str, vocabulary: Vocabulary) -> bool:
    """Whether yes or no can answer the question: « on se voit lundi ? », but not « on se voit quand ? »."""
    words = split_normalised(question)
    begins = _begins_with("yes or no", words, vocabulary) or bool(_INVERTED.match(question))
    return begins and None not in vocabulary.mask_phrases("open question", words)


def _begins_with(kind: str, words: Sequence[str], vocabulary: Vocabulary) -> bool:
    return None in vocabulary.mask_phrases(kind, words)[:1]


def _has_or(question: str, vocabulary: Vocabulary) -> bool:
    return not vocabulary.words("or").isdisjoint(split_normalised(question))


def _is_a_or_b(ctx: Context, asked: str, options: Sequence[str]) -> bool:
    """Whether two options are the whole question: “May or June”, but not “Will you come or stay at home”."""
    if len(options) != 2 or not _is_short_list(ctx, asked, options):
        return False
    words = split_normalised(options[0])
    begins_question = any(_begins_with(kind, words, ctx.l10n.vocabulary) for kind in ("asking", "yes or no"))
    return len(words) == 1 or not begins_question


def _is_short_list(ctx: Context, listed: str, options: Sequence[str]) -> bool:
    """Whether `listed` has nothing but short options, with commas, semicolons, bars or “or” between them."""
    if not 2 <= len(options) <= MAX_POLL_OPTIONS:
        return False
    ors = "|".join(map(re.escape, ctx.l10n.vocabulary.words("or")))
    separator = rf"\s*(?:[,;|]|[,;]?\s+(?:{ors})\s)\s*"
    is_plain = re.fullmatch(separator.join(map(re.escape, options)), listed.strip(), re.IGNORECASE)
    return bool(is_plain) and all(_is_short(ctx, option) for option in options)


def _is_short(ctx: Context, option: str) -> bool:
    """A date is short, however many words it has."""
    if len(option.split()) <= _MOST_WORDS and not _SENTENCE_MARK.search(option):
        return True
    l10n = ctx.l10n
    dates, remark = find_dates_and_remark(
        option, ctx.now, ctx.member.zone, l10n.vocabulary, l10n.zones_of, None
    )
    return bool(dates) and not remark


def _is_remark(ctx: Context, listed: str, options: Sequence[str]) -> bool:
    """Whether the words after a yes-or-no question are a sentence, which only its commas have split."""
    is_laid_out = not listed.lstrip().startswith(options[0]) or re.search(r"[|\n]| / ", listed.strip())
    if is_laid_out or ctx.is_word_for("choice", YES, options[0]) or len(options) > MAX_POLL_OPTIONS:
        return False
    return listed.endswith("!") or not all(_is_short(ctx, option) for option in options)


def _are_yes_and_no(ctx: Context, options: Sequence[str]) -> bool:
    """Whether they are “Yes, No” or “Yes, No, Maybe”, in any language."""
    yes, no, *others = options
    if not (ctx.is_word_for("choice", YES, yes) and ctx.is_word_for("choice", NO, no)):
        return False
    return all(ctx.l10n.vocabulary.is_phrase("maybe", split_normalised(other)) for other in others)
