"""Finds the noun and the verb with which a line begins: “poll close 3”, “new poll”, “poll 3 close”.

`bot/home/grammar.py` defines the nouns and verbs, and the translation catalogues have their words in each
language. `nouns_and_verbs.py` turns the `Pair` into a command.

`Args` holds typed text: `source` as it was typed, and `tokens` with each word or quoted passage. `fold_text`
removes case, accents and punctuation. `read_number` returns 0 for a word that is no number.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from functools import cache

from bot.args import Args, split_command
from bot.commands.command import Takes
from bot.commands.registry import Registry
from bot.domain.spelling import fold_text, read_number
from bot.home.aliases import Alias
from bot.home.grammar import NOUNS, Verb
from bot.reading.commands import strip_courtesy
from bot.reading.forms import FLAG_PREFIX
from bot.reading.line import Line

VERBS_WITH_SYNONYMS = (Verb.LIST, Verb.SHOW, Verb.NEW, Verb.EDIT, Verb.CLOSE, Verb.DELETE)
"""For these verbs the catalogues also have the words of other bots, under “other verb”."""
_NOUNS_WITH_TEXT = ("update", "poll", "vote", "report")
"""Nouns that a free text may follow directly."""
_MAX_NOUN_WORDS = 3
"""Enough for « ordre du jour »."""


@dataclass(frozen=True, slots=True)
class Pair:
    noun: str
    verb: Verb
    rest: Args
    """The words after the noun and the verb."""
    is_noun_first: bool


def find_pair(line: Line) -> Pair | None:
    """Returns the line's noun and verb, or None. If “help” follows them, that becomes the verb."""
    words = Args.from_text(line.text)
    pair = _find_noun_first(words, line) or _find_verb_first(words, line.fitter.registry)
    pair = pair or _find_change_of_poll(words, line.fitter.registry)
    if pair is None or not pair.rest.tokens or pair.rest.follows_colon:
        return pair
    if _find_trailing_verb(pair.rest, line.fitter.registry) is Verb.HELP:
        return replace(pair, verb=Verb.HELP, rest=Args())
    return pair if pair.verb is Verb.NEW else replace(pair, rest=_drop_fillers(pair.rest, line))


def _drop_fillers(rest: Args, line: Line) -> Args:
    """Removes the words that name nothing from `rest`.

    For example, “#3” and “3 please” become “3”, and “my last” becomes empty.

    This is safe, because the sender sees which thing is meant before it changes.
    """
    if rest.source.startswith("#") and count_naming_words(Args.from_text(rest.source[1:]), line):
        return Args.from_text(rest.source[1:], rest.line)
    rest_line = Line(rest.source, line.fitter)
    # These word classes have “the”, “my”, “this” and the like. `content_words` leaves out polite words.
    fillers = line.vocabulary.words("small", "it") | line.ctx.list_spellings("choice", "last")
    if fillers.issuperset(rest_line.content_words):
        return Args(line=rest.line)
    bare_text = strip_courtesy(rest_line).rstrip(" ?")
    return Args.from_text(bare_text, rest.line) if read_number(bare_text) else rest


def find_verb(word: str, registry: Registry) -> Verb | None:
    """Returns the verb that a word means, or None. It may be written as a flag: `--help`, `--list`."""
    if word == "?":
        return Verb.HELP
    verb = index_translations("noun verb", tuple(Verb), registry).get(fold_text(FLAG_PREFIX.sub("", word)))
    return Verb(verb) if verb else None


def _find_noun_first(words: Args, line: Line) -> Pair | None:
    """Finds the pair in “poll close 3” or “poll 3 close”."""
    registry = line.fitter.registry
    noun, noun_end = find_noun(words, start=0, registry=registry)
    if not noun or noun_end == len(words.tokens):
        return None
    is_before_text = words.tokens[noun_end - 1].endswith(":") or words.is_quoted(noun_end)
    if is_before_text:
        return None
    word = words.tokens[noun_end]
    rest = slice_words(words, noun_end + 1)
    if read_number(word) and noun != "vote":  # “vote 3 list” is a ballot
        verb = _find_trailing_verb(rest, registry)
        return Pair(noun, verb, Args.from_text(word, words.source), is_noun_first=True) if verb else None
    # A word with a capital begins a text, unless no more than a number or a group's name follows it.
    if not word.islower() and count_naming_words(rest, line) < len(rest.tokens):
        return None  # “update New trucks are here”
    verb = find_verb(word, registry) or _find_verb_synonym(noun, word, rest, line)
    return Pair(noun, verb, rest, is_noun_first=True) if verb else None


def _find_trailing_verb(rest: Args, registry: Registry) -> Verb | None:
    """Returns the verb if that is all of `rest`. At the end of a line, “?” does not mean “help”."""
    return None if rest.source == "?" else find_verb(rest.source, registry)


def count_naming_words(rest: Args, line: Line) -> int:
    """Returns how many words at the beginning are a number or a group's name; 0 if they are neither."""
    if rest.tokens and read_number(rest.tokens[0].rstrip(",:")):
        return 1
    return line.fitter.names[Takes.GROUP].count_name_words(rest.tokens)


def _find_verb_synonym(noun: str, word: str, rest: Args, line: Line) -> Verb | None:
    """Returns the verb for a word from other bots, unless the word may begin a text.

    “start” is a verb in “poll start Lunch?”, but not in “poll start at nine?”.
    """
    key = index_translations("other verb", VERBS_WITH_SYNONYMS, line.fitter.registry).get(fold_text(word))
    continues_as_sentence = rest.source[:1].islower() and not count_naming_words(rest, line)
    may_be_text = noun in _NOUNS_WITH_TEXT and (continues_as_sentence or word.endswith("?"))
    return Verb(key) if key and key in NOUNS[noun] and not may_be_text else None


def _find_verb_first(words: Args, registry: Registry) -> Pair | None:
    if not words.tokens or words.is_quoted(0) or words.tokens[0].endswith(":"):
        return None
    verb = find_verb(words.tokens[0], registry)
    noun, end = find_noun(words, start=1, registry=registry)
    return Pair(noun, verb, slice_words(words, end), is_noun_first=False) if verb and noun else None


def _find_change_of_poll(words: Args, registry: Registry) -> Pair | None:
    """Finds the pair in “delete my poll” or “edit my poll”.

    For other nouns, such lines are left to the classifier, which guesses from example sentences.
    """
    if len(words.tokens) != 3 or not words.tokens[1].isalpha():
        return None
    verb = find_verb(words.tokens[0], registry)
    noun, end = find_noun(words, start=2, registry=registry)
    if noun != "poll" or verb is None or verb not in (Verb.EDIT, Verb.DELETE):
        return None
    return Pair(noun, verb, slice_words(words, end), is_noun_first=False)


def find_noun(words: Args, start: int, registry: Registry) -> tuple[str, int]:
    """Returns the noun at `start` and the index after it. The noun is "" if there is none."""
    nouns = index_translations("noun", tuple(NOUNS), registry)
    for end in range(start + 1, min(start + _MAX_NOUN_WORDS, len(words.tokens)) + 1):
        if noun := nouns.get(fold_text(words.raw_text(range(start, end)))):
            return noun, end
    return "", start


def begins_with_bot_term(words: Args, registry: Registry) -> bool:
    """Whether the words begin with a command, a noun or an alias."""
    if not words.tokens:
        return False
    command, _ = registry.resolve(*split_command(words.source))
    is_alias = fold_text(words.tokens[0]) in index_translations("alias", tuple(Alias), registry)
    if command is not None or is_alias:
        return True
    noun, _ = find_noun(words, start=0, registry=registry)
    return bool(noun)


def slice_words(words: Args, start: int) -> Args:
    """Returns the words from index `start` on, without a colon before them."""
    rest = words.raw_text(range(start, len(words.tokens)))
    # French has a no-break space before a colon.
    return Args.from_text(rest.lstrip(": \u00a0\u202f"), words.source)


@cache
def index_translations(context: str, keys: Iterable[str], registry: Registry) -> Mapping[str, str]:
    """Maps each translation of `keys`, in every language, back to its key.

    `context` is the keys' context in the catalogues, such as “noun”. The words are normalised with
    `fold_text`.
    """
    localizers = registry.localizers
    return {fold_text(word): key for key in keys for l10n in localizers for word in l10n.names(context, key)}
