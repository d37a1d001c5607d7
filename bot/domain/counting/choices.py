"""The choice on a ballot as a short text: one option, several, or an order.

A choice consists of option keys: "yes", "a=c" (both), "c>a=b?d" (an order, no opinion on d), or `ABSTAIN`.
Equal ballots have equal texts.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Callable, Iterable
from itertools import chain
from string import ascii_lowercase

from bot.domain.counting.count import Ranking
from bot.domain.counting.motion import ABSTAIN
from bot.domain.profiles import BallotForm
from bot.domain.refusal import Refusal
from bot.domain.votes.rule import Rule

Meant = Callable[[str], str]
"""Returns the key of the option that a word means. Raises a refusal if there is none."""


def write_option_key(number: int) -> str:
    """The key of the option at this index: "a" to "z", then "aa"."""
    rest, letter = divmod(number, len(ascii_lowercase))
    return (write_option_key(rest - 1) if rest else "") + ascii_lowercase[letter]


def parse_choice(form: BallotForm, words: str, find_key: Meant) -> str:
    """The choice for typed words such as "yes", "A, C" or "A > C = D ? B"."""
    ranked, _, without = words.partition("?")
    if form is not BallotForm.ORDER:
        return _parse_unordered(form, words, find_key)
    places = [sorted(map(find_key, _split_words(place, "="))) for place in _split_words(ranked, ">")]
    if places == [[ABSTAIN]]:
        return ABSTAIN
    no_opinion = sorted(map(find_key, re.split(r"[\s,=]+", without.strip()) if without.strip() else ()))
    _refuse_twice(chain(*places, no_opinion))
    if not places:
        raise Refusal("You have not ranked any options.", remedy="Rank at least one option, or abstain.")
    order = ">".join("=".join(place) for place in places)
    return f"{order}?{'='.join(no_opinion)}" if no_opinion else order


def _parse_unordered(form: BallotForm, words: str, find_key: Meant) -> str:
    keys = (
        [find_key(words)]
        if form is BallotForm.ONE
        else sorted({find_key(word) for word in _split_words(words, ",=")})
    )
    if ABSTAIN in keys and len(keys) > 1:
        raise Refusal(
            "You cannot abstain and choose an option at the same time.",
            remedy="Either choose options or abstain.",
        )
    return "=".join(keys)


def _split_words(words: str, marks: str) -> list[str]:
    parts = (part.strip(" -–") for part in re.split(f"[{marks}]", words))  # “Lima -> Oslo”
    return [part for part in parts if part]


def _refuse_twice(keys: Iterable[str]) -> None:
    seen: set[str] = set()
    for key in keys:
        if key in seen or key == ABSTAIN:
            raise Refusal(
                "You listed an option twice, or combined an option with an abstention.",
                remedy="Rank each option only once.",
            )
        seen.add(key)


def read_ranking(choice: str) -> Ranking:
    """The choice as a ranking for the count; an abstention ranks nobody."""
    if choice == ABSTAIN:
        return Ranking()
    order, _, without = choice.partition("?")
    return Ranking(
        tuple(tuple(place.split("=")) for place in order.split(">")),
        frozenset(without.split("=") if without else ()),
    )


def shuffle_options(rule: Rule, unit: str) -> tuple[str, ...]:
    """The option keys in random order, so that none gains. Anybody with the rule's code can repeat it."""
    keys, code = (option.key for option in rule.options), rule.code()
    return tuple(sorted(keys, key=lambda k: hashlib.sha256(f"{code}:{unit}:{k}".encode()).digest()))


def measure_longest_choice(rule: Rule) -> int:
    """The maximum length of a choice under this rule, in bytes."""
    return max(len(ABSTAIN), sum(len(option.key.encode()) + 1 for option in rule.options))
