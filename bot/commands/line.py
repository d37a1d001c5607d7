"""The words of a typed line, and what their order says."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import islice, pairwise

from bot.commands.context import Context
from bot.commands.values import name_meetings
from bot.domain.community import GroupKind
from bot.domain.dates import find_dates
from bot.domain.groups.groups import Role
from bot.domain.people.people import Member
from bot.domain.vocabulary import Wish
from bot.domain.words import Names, cache_names, split_texts
from bot.domain.zones import zones_called

_SEPARATED = re.compile(r"\s*(?::|…|\.{2,}|\s[-–—]\s)\s*[¿¡]?")
OPENING = tuple("“«\"„'‘")
"""Quotation marks at the beginning."""
_QUOTED = re.compile(rf"(?:^|\s)[{''.join(OPENING)}]\s?$")
LONGEST_READ = 500
"""How many characters to read as plain words. Longer lines end with a text for other people."""


class Words:
    """The words that one person typed."""

    def __init__(self, text: str, ctx: Context, *, mended: bool = False) -> None:
        self.text, self.ctx = text, ctx
        self.vocabulary = ctx.speech.vocabulary
        self.words = self.vocabulary.split_line(text[:LONGEST_READ])
        texts = [word.text for word in self.words]
        self.said = [self._correct(word) for word in texts] if mended else texts
        left = self.vocabulary.blank_phrases("courtesy", self.said, "request")
        for own in self.own:
            left[own.start : own.stop] = [None] * len(own)
        self.plain = [word if word and (word.isalnum() or word[0] == "<") else None for word in left]
        """its words, with None for polite words and punctuation"""

    def _correct(self, word: str) -> str:
        """The word, or the correct one if it is misspelt."""
        if word in self.group_names.words or self.vocabulary.is_known(word):
            return word
        every = self.vocabulary.slips.find_near(word)
        near = every & self.vocabulary.own or every
        return self.group_names.correct_word(word) if not near else near.pop() if len(near) == 1 else word

    @cached_property
    def group_names(self) -> Names:
        """The names of all groups."""
        groups = (group for group in self.ctx.tx.groups.all() if group.kind is not GroupKind.PLENARY)
        called = {group.slug: group.entry.list_names() for group in groups}
        return cache_names(called, self.vocabulary.words("small", "group"))

    @cached_property
    def own(self) -> Sequence[range]:
        """Where it names the writer's own organisation."""
        if self.ctx.member.organisation_id is None:
            return ()
        wanted = split_texts(self.ctx.own_organisation().name)
        texts = tuple(word.text for word in self.words)
        starts = range(len(texts) - len(wanted) + 1)
        return [range(at, at + len(wanted)) for at in starts if texts[at : at + len(wanted)] == wanted]

    @cached_property
    def is_unclear(self) -> bool:
        """Whether it is a question, tells something, or only looks like a choice or a command.

        “Can you add us to Training?” is a request.
        """
        find, plain = self.vocabulary.blank_phrases, [*filter(None, self.plain)]
        if any(None in find("asking", words)[:1] for words in (plain, self.said)):
            return True
        is_question = self.text.rstrip(' "”»').endswith("?") and None not in find("request", self.said)
        return is_question or None in find("unclear", self.said)

    @cached_property
    def asking(self) -> frozenset[int]:
        """The places of words that ask: “which”, “is there”."""
        said = self.vocabulary.blank_phrases("asking", self.said)
        return frozenset(at for at, word in enumerate(said) if word is None)

    def is_separated(self, at: int) -> bool:
        """Whether a colon or dash comes before a word."""
        before = self.text[self.words[at - 1].end : self.words[at].start]
        return bool(_SEPARATED.fullmatch(before))

    def is_quoted(self, at: int) -> bool:
        return bool(_QUOTED.search(self.text[: self.words[at].start]))

    @property
    def has_quotes(self) -> bool:
        return any(map(self.is_quoted, range(len(self.words))))

    @property
    def has_odd_number(self) -> bool:
        """“½” is not the number of a vote, and must not be ignored either."""
        return any(c.isnumeric() and not c.isdecimal() for c in self.text[:LONGEST_READ])

    def split_text(self) -> tuple[int, str]:
        """A text for others and the place of its first word: after a colon, a dash, a mark or “that”."""
        that = self.vocabulary.words("that")
        places = range(1, len(self.words))
        at = next(
            (at for at in places if self.is_separated(at) or self.is_quoted(at) or self.said[at - 1] in that),
            0,
        )
        return at, self.text[self.words[at - 1].end :].lstrip(" :,;.…–—-\u00a0") if at else ""

    def find_dates(self, words: str) -> tuple[str, ...]:
        ctx = self.ctx
        return find_dates(words, ctx.now, ctx.member.zone, self.vocabulary, ctx.speech.zones_of)

    def between(self, places: Iterable[int]) -> str:
        """The text from the first to the last of some words."""
        at = sorted(places)
        return self.text[self.words[at[0]].start : self.words[at[-1]].end] if at else ""


_PERSON = re.compile(r"<@[^<>]+>|(?<![\w.+-])[\w.+-]+@[\w-]+\.[\w.-]+")
_NUMBER_SIGN = re.compile(
    r"(?:\bn(?:r?o|[úu]m)\.|(?:(?<=\bvote )|(?<=\bfor )|(?<=\bon ))no|\bn\.?[°º]|#)\s*$", re.IGNORECASE
)
"""“vote no 12” can mean the number or a no, so that the answer asks."""
_MOST_NAMES = 4
"""Most words in a person's name, and most names to look up for one line."""


@dataclass(frozen=True, slots=True)
class Named:
    """Something that a line names, in the form that commands accept, and the places of its words."""

    value: str
    places: range


Wished = tuple[str, frozenset[int]]


class Line(Words):
    """A typed line. What it names and asks for is looked up when first needed."""

    @property
    def ballot(self) -> str:
        """The text without the number of the vote and the organisation that votes."""
        text = self.text
        for places in (*self.own, *((self.vote.places,) if self.vote else ())):
            start, end = self.words[places.start].start, self.words[places.stop - 1].end
            start -= len(text[:start]) - len(_NUMBER_SIGN.sub("", text[:start]))
            text = f"{text[:start]}{' ' * (end - start)}{text[end:]}"
        return text

    @cached_property
    def answer(self) -> str:
        """The same without words that only acknowledge a message, such as “ok”."""
        text, left = self.ballot, self.vocabulary.blank_phrases("acknowledging", self.said)
        for word in (word for word, kept in zip(self.words, left, strict=True) if kept is None):
            text = f"{text[: word.start]}{' ' * (word.end - word.start)}{text[word.end :]}"
        return text

    @cached_property
    def groups(self) -> Sequence[Named]:
        """The groups that it names."""
        return self.find_named(self.group_names)

    @cached_property
    def organisations(self) -> Sequence[Named]:
        """The organisations that it names completely."""
        return self._find_complete(one.name for one in self.ctx.tx.organisations.all())

    @cached_property
    def meetings(self) -> Sequence[Named]:
        """The meetings that it names completely, with their month."""
        return self._find_complete(name_meetings(self.ctx))

    def _find_complete(self, names: Iterable[str]) -> Sequence[Named]:
        by_words = {split_texts(name): name for name in names}
        known = cache_names({name: (name,) for name in by_words.values()})
        found = self._find_named(known, [word.text for word in self.words])
        return [one for one in found if len(one.places) == len(split_texts(one.value))]

    @cached_property
    def languages(self) -> Sequence[Named]:
        """The languages of the community that it names."""
        codes = self.ctx.tx.community.languages
        return self.find_named(
            cache_names({code: self.ctx.list_spellings("language", code) for code in codes})
        )

    @cached_property
    def numbers(self) -> Sequence[Named]:
        """Numbers, except in “3 days” and “3pm”. They are only spelt after a word such as “vote”."""
        digits, votes = self.vocabulary.write_digits(self.said), self.vocabulary.words("vote")
        spelt = [
            digits[at] if at and self.said[at - 1] in votes and word not in ("un", "une", "una") else word
            for at, word in enumerate(self.plain)
        ]
        return [
            Named(word, range(at, at + 1))
            for at, word in enumerate(spelt)
            if word and word.isdecimal() and not any(map(self._is_time, self.said[at + 1 : at + 2]))
            if at == 0 or self.vocabulary.find_number("months", self.said[at - 1]) is None
        ]

    def _is_time(self, word: str) -> bool:
        """Whether a word after a number makes it a time. A single letter may not: “1 d'accord”."""
        times = (self.vocabulary.find_number(kind, word) for kind in ("units", "halves"))
        return len(word) > 1 and any(at is not None for at in times)

    @cached_property
    def people(self) -> Sequence[Named]:
        """People, by a mention, a mail address or a name. A name must follow an @, or the line must say
        what somebody is or does: “Ana has left”.
        """
        mentions = [(m.group(), m.start(), m.end()) for m in _PERSON.finditer(self.text[:LONGEST_READ])]
        signed = [at for at, word in enumerate(self.words) if self.text[: word.start].endswith("@")]
        unknown = (at for at, word in enumerate(self.said) if word not in self.vocabulary.known)
        staff = self.roles or not self.vocabulary.words("staff").isdisjoint(self.said)
        for at in islice(signed or (unknown if staff else ()), _MOST_NAMES):
            if not mentions:
                mentions += self._find_name_from(at)
        return [
            Named(value, range(first, last))
            for value, start, end in mentions
            if (first := sum(w.end <= start for w in self.words))
            < (last := sum(w.start < end for w in self.words))
        ]

    def _find_name_from(self, at: int) -> Iterator[tuple[str, int, int]]:
        """The longest known name that begins at a word."""
        for length in range(min(_MOST_NAMES, len(self.words) - at), 0, -1):
            name = self.between(range(at, at + length))
            people: Sequence[Member] = self.ctx.tx.people.find_by_name(name)
            if people:
                yield name, self.words[at].start, self.words[at + length - 1].end
                return

    @property
    def _names_a_zone(self) -> bool:
        """Whether one or two words name a city that stands for a time zone."""
        words = [word.text for word in self.words]
        places = (" ".join(one) for one in (*zip(words), *pairwise(words)))
        return any(zones_called(place, self.ctx.now, self.ctx.speech.zones_of) for place in places)

    @cached_property
    def roles(self) -> Sequence[Named]:
        """The roles that it names."""
        return self.find_named(
            cache_names({role.value: self.ctx.list_spellings("role", role.value) for role in Role})
        )

    @cached_property
    def votes(self) -> bool:
        """Whether it has a word about voting."""
        return not self.vocabulary.words("vote").isdisjoint(filter(None, self.plain))

    @cached_property
    def vote(self) -> Named | None:
        """The number that is most likely a vote's: marked as one, after a small word, or the only one."""
        before = {n: self.plain[n.places.start - 1] if n.places.start else None for n in self.numbers}
        small, votes = self.vocabulary.words("small"), self.vocabulary.words("vote")
        signed = [n for n in self.numbers if self.text[: self.words[n.places.start].start].endswith("#")]
        first = [
            n for n in self.numbers if n.places.start == 0 and len(self.words) > 1 and self.is_separated(1)
        ]
        for some in (
            signed,
            first,
            [n for n in before if before[n] in votes],
            [n for n in before if before[n] in small],
            self.numbers,
        ):
            if len(some) == 1:
                return some[0]
        return None

    def find_named(self, names: Names) -> list[Named]:
        """The things that the line names clearly."""
        return self._find_named(names, self.said)

    @staticmethod
    def _find_named(names: Names, words: Sequence[str]) -> list[Named]:
        mentions = names.find_mentions(words)
        return [Named(next(iter(m.keys)), range(m.start, m.end)) for m in mentions if len(m.keys) == 1]

    @cached_property
    def wants(self) -> Sequence[Wished]:
        """The commands that the line may ask for, in order, with the places of their words."""
        return list(self._find_wished(self.vocabulary.wants))

    @cached_property
    def tells(self) -> Sequence[Wished]:
        """The same for commands that are followed by free text."""
        return list(self._find_wished(self.vocabulary.tells))

    def _find_wished(self, commands: Sequence[tuple[str, Sequence[Wish]]]) -> Iterator[Wished]:
        for command, several in commands:
            for wish in several:
                if not any(map(self._present.isdisjoint, wish)):
                    wished = frozenset().union(*wish)
                    yield command, frozenset(at for at, forms in enumerate(self._forms) if forms & wished)

    @cached_property
    def _forms(self) -> Sequence[frozenset[str]]:
        return [*map(self.vocabulary.list_forms, self.said)]

    @cached_property
    def _present(self) -> frozenset[str]:
        """Its words, and placeholders for the names that it contains."""
        signs = {
            "{group}": bool(self.groups),
            "{vote}": bool(self.numbers),
            "{person}": bool(self.people),
            "{me}": bool(self.own) or not self.vocabulary.words("us").isdisjoint(self.said),
            "{zone}": self._names_a_zone,
            "{language}": bool(self.languages),
            "{organisation}": self.ctx.member.organisation_id is None and bool(self.organisations),
        }
        return frozenset(sign for sign, present in signs.items() if present).union(*self._forms)
