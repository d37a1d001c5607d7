"""Splits a poll's text into question and options, and checks whether it could mean something else.

In “Lunch? pizza, salad” the options follow the question, and in “Tea or coffee?” they are a part of it.

The `Vocabulary` has a language's words and phrases by class. Its `mask_phrases` returns a list of words in
which those of a class are replaced with None. The classes here are:

- "or" and "maybe": these words and their synonyms
- "yes or no": the beginnings of yes-or-no questions
- "open question": words with which such a question asks for more than yes or no, such as « quand »
- "asking": words that suggest any question, such as “what” and “is”
"""

import re
from collections.abc import Sequence

from bot.commands.context import Context
from bot.domain.counting.motion import NO, YES
from bot.domain.dates import find_dates_and_remark
from bot.domain.typed_words import split_normalised
from bot.domain.vocabulary import Vocabulary
from bot.domain.votes.poll_lines import split_poll
from bot.domain.votes.quick_polls import MAX_POLL_OPTIONS
from bot.votes.date_options import read_dates

_MAX_SHORT_OPTION_WORDS = 3
"""A poll with a longer option needs a preview, unless that option is a date."""
_SENTENCE_MARK = re.compile(r"[!?…¡¿\"“”«»]|[.:](?!\d)")
"""Punctuation that suggests a sentence. A full stop or colon before a digit does not, as in “10:30”."""
_FRENCH_INVERSION = re.compile(r"\w+-(?:t-)?(?:tu|il|elle|on|nous|vous|ils|elles)\b", re.IGNORECASE)
"""Matches a French question that begins with its verb: « Venez-vous ? »."""


def split_question(ctx: Context, text: str) -> tuple[str, tuple[str, ...]]:
    """Returns the question and its options. A remark after a yes-or-no question stays in the question."""
    vocabulary = ctx.l10n.vocabulary
    question, options = split_poll(text, vocabulary.words("or"))
    if not options or not is_yes_no_question(question, vocabulary):
        return question, options
    options_text = text.strip().removeprefix(question)
    if not options_text:
        # Nothing follows the question, so the options come from the question itself. That requires an “or”.
        return (question, options) if _has_or(question, vocabulary) else (question, ())
    if question.endswith("?") and _is_remark(ctx, options_text, options):
        return text.strip(), ()
    return question, options


def is_unmistakable(ctx: Context, text: str) -> bool:
    """Whether a text without quoted options is clear enough to be posted as a poll without a preview.

    That is true of a yes-or-no question, of “A or B?”, and of a question with a list of short options that
    has a clear end. After a yes-or-no question, these must be yes, no and perhaps maybe.
    """
    vocabulary = ctx.l10n.vocabulary
    question, question_mark, options_text = text.strip().partition("?")
    if not question_mark:
        return False
    is_yes_no = is_yes_no_question(question, vocabulary)
    _, options = split_question(ctx, text)
    if not options_text and not _has_or(question, vocabulary):
        return is_yes_no
    if not options_text:
        return _is_a_or_b(ctx, question.strip("¿ "), options)
    if not (_is_short_list(ctx, options_text, options) and _has_clear_end(ctx, options)):
        return False
    return not is_yes_no or _are_yes_and_no(ctx, options)


def is_yes_no_question(question: str, vocabulary: Vocabulary) -> bool:
    """Whether yes or no can answer the question: « on se voit lundi ? », but not « on se voit quand ? »."""
    words = split_normalised(question)
    begins_as_yes_no = _begins_with("yes or no", words, vocabulary) or bool(_FRENCH_INVERSION.match(question))
    if not begins_as_yes_no:
        return False
    has_open_question_word = None in vocabulary.mask_phrases("open question", words)
    return not has_open_question_word


def _begins_with(phrase_class: str, words: Sequence[str], vocabulary: Vocabulary) -> bool:
    """Whether the words begin with a phrase of this class of the vocabulary."""
    return None in vocabulary.mask_phrases(phrase_class, words)[:1]


def _has_or(question: str, vocabulary: Vocabulary) -> bool:
    return not vocabulary.words("or").isdisjoint(split_normalised(question))


def _is_a_or_b(ctx: Context, question: str, options: Sequence[str]) -> bool:
    """Whether two options are the whole question: “May or June”, but not “Will you come or stay at home”."""
    if len(options) != 2 or not _is_short_list(ctx, question, options):
        return False
    words = split_normalised(options[0])
    begins_question = any(_begins_with(kind, words, ctx.l10n.vocabulary) for kind in ("asking", "yes or no"))
    return len(words) == 1 or not begins_question


def _is_short_list(ctx: Context, options_text: str, options: Sequence[str]) -> bool:
    """Whether the text has only short options, with commas, semicolons, bars or “or” between them."""
    if not 2 <= len(options) <= MAX_POLL_OPTIONS:
        return False
    or_pattern = "|".join(map(re.escape, ctx.l10n.vocabulary.words("or")))
    # The separator matches ", ", "; ", " | ", " or " and ", or ".
    separator = rf"\s*(?:[,;|]|[,;]?\s+(?:{or_pattern})\s)\s*"
    is_plain = re.fullmatch(separator.join(map(re.escape, options)), options_text.strip(), re.IGNORECASE)
    return bool(is_plain) and all(_is_short(ctx, option) for option in options)


def _has_clear_end(ctx: Context, options: Sequence[str]) -> bool:
    """Whether the last option cannot be a setting or end with one: “pick 2”, “No every Monday”.

    It must be one word. If all options are dates, it may instead begin with a digit, a weekday or a month.
    """
    last = options[-1]
    if len(last.split()) == 1:
        return True
    dates = read_dates(ctx, options)
    if dates.keys() != set(options) or dates[last].remark:
        return False
    first_word = split_normalised(last)[0]
    numbers = (ctx.l10n.vocabulary.find_number(kind, first_word) for kind in ("weekdays", "months"))
    return first_word.isdecimal() or any(number is not None for number in numbers)


def _is_short(ctx: Context, option: str) -> bool:
    """Whether an option has few words and no sentence punctuation, or is a date of any length."""
    if len(option.split()) <= _MAX_SHORT_OPTION_WORDS and not _SENTENCE_MARK.search(option):
        return True
    l10n = ctx.l10n
    dates, remark = find_dates_and_remark(
        option, ctx.now, ctx.member.zone, l10n.vocabulary, l10n.zones_of, planned=None
    )
    return bool(dates) and not remark


def _is_remark(ctx: Context, options_text: str, options: Sequence[str]) -> bool:
    """Whether the text after a yes-or-no question is a sentence that was split at its commas by mistake."""
    # If something precedes the first option, it is taken for a list marker, such as a bullet or a number.
    has_list_marker = not options_text.lstrip().startswith(options[0])
    has_list_separator = re.search(r"[|\n]| / ", options_text.strip())  # a bar, a line break or a slash
    if has_list_marker or has_list_separator:
        return False
    if ctx.is_word_for("choice", YES, options[0]) or len(options) > MAX_POLL_OPTIONS:
        return False
    return options_text.endswith("!") or not all(_is_short(ctx, option) for option in options)


def _are_yes_and_no(ctx: Context, options: Sequence[str]) -> bool:
    """Whether the options are “Yes, No” or “Yes, No, Maybe”, in any language."""
    yes, no, *others = options
    if not (ctx.is_word_for("choice", YES, yes) and ctx.is_word_for("choice", NO, no)):
        return False
    return all(ctx.l10n.vocabulary.is_phrase("maybe", split_normalised(other)) for other in others)
