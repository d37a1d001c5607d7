"""The words of a typed line, and the groups, people and numbers that they name."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import cached_property

from bot.commands.fitting import Fitter, ParseAttempt
from bot.commands.values import index_meetings_by_name
from bot.domain.groups.groups import Role
from bot.domain.typed_words import NameIndex, build_name_index, matches_word_start, split_normalised
from bot.domain.zones import find_zones
from bot.facts.people import name_organisation
from bot.reading.group_names import collect_group_names

LONGEST_READ = 500
"""How many characters to read as plain words. Longer lines end with a text for other people."""
OPENING = "“«\"„'‘"
_QUOTED = re.compile(rf"(?:^|\s)[{OPENING}]\s?$")
_SEPARATED = re.compile(r"\s*(?::(?:\s+[-•*])?|…|\.{2,}|\s[-–—]\s)\s*[¿¡]?")
_BEFORE_TEXT = re.compile(r"[ :,;.…–—\-\u00a0]*\n?")
"""What parts a text from its opening. The bullet of a list on the next line belongs to the text."""
_PERSON = re.compile(r"<@[^<>]+>|(?<![\w.+-])[\w.+-]+@[\w-]+\.[\w.-]+")
_NUMBER_SIGN = re.compile(
    r"(?:\bn(?:r?o|[úu]m)\.|(?:(?<=\bvote )|(?<=\bfor )|(?<=\bon ))no|\bn\.?[°º]|#)\s*$", re.IGNORECASE
)
"""“vote no 12” can mean the number or a no, so that the answer asks."""
_LONGEST_SHORT_LINE = 3
"""In words."""
_MOST_NAMES = 4
"""Most words in a person's name, and most names to look up for one line."""


@dataclass(frozen=True, slots=True)
class Named:
    """Something that a line names, in the form that commands accept, and the places of its words."""

    value: str
    places: range


class Line:
    """A typed line. `mended`, its spelling is corrected. Names are looked up when they are first needed."""

    def __init__(self, text: str, fitter: Fitter, *, mended: bool = False) -> None:
        self.text, self.fitter, self.ctx = text, fitter, fitter.ctx
        self.vocabulary = self.ctx.l10n.vocabulary
        self.words = self.vocabulary.split_line(text[:LONGEST_READ])
        self._typed = [word.text for word in self.words]
        self.texts = [*map(self._correct, self._typed)] if mended else self._typed
        left = self.vocabulary.mask_phrases("courtesy", self.texts, "request")
        for own in self.own:
            left[own.start : own.stop] = [None] * len(own)
        self.plain = [word if word and (word.isalnum() or word[0] == "<") else None for word in left]
        """its words, with None for polite words and punctuation"""

    def _correct(self, word: str) -> str:
        if word in self._group_names.words or self.vocabulary.is_known(word):
            return word
        every = self.vocabulary.typo_corrector.list_corrections(word)
        near = every & self.vocabulary.first_language_words or every
        if near or self.vocabulary.is_ordinary_word(word):
            return near.pop() if len(near) == 1 else word
        return self._group_names.correct_word(word)

    @property
    def is_addressed(self) -> bool:
        """Whether it follows `/wg` or a mention of Plenary, or a button in a channel repeats such a line."""
        request = self.ctx.request
        is_message = request.written is not None or request.unasked
        return request.is_addressed or not (request.conversation.personal or is_message)

    @cached_property
    def looks_like_command(self) -> bool:
        """Whether it follows `/wg`, and is short or begins as commands do: “task add Buy glue”."""
        if not (self.is_addressed and self.words):
            return False
        size = len(self.text.split())
        if size <= _LONGEST_SHORT_LINE:
            return size == 1 or not self.text.rstrip().endswith("?")  # “contact for Training?” is a question
        if self.attempt and any(map(self.opens_sentence, self.texts[1:2])):
            return False  # “show me the mandate of Training”
        is_opening = self.plain[0] is None or self.opens_sentence(self.texts[0])
        return self.text[:1].islower() and not (is_opening or self.is_question)

    def opens_sentence(self, word: str) -> bool:
        """Whether sentences begin with this word and commands do not: “we”, “the”, “when”."""
        return word in self.vocabulary.words("small", "it", "personal", "asking", "negating", "acknowledging")

    def has(self, *kinds: str) -> bool:
        """Whether it has a word of these classes of the vocabulary."""
        return not self.vocabulary.words(*kinds).isdisjoint(self.texts)

    def between(self, places: Iterable[int]) -> str:
        """The text from the first to the last of some words."""
        at = sorted(places)
        return self.text[self.words[at[0]].start : self.words[at[-1]].end] if at else ""

    def before(self, at: int) -> str:
        return self.text[: self.words[at].start]

    def locate(self, start: int, end: int) -> range:
        """The places of the words in a part of the text."""
        return range(sum(w.end <= start for w in self.words), sum(w.start < end for w in self.words))

    def is_separated(self, at: int) -> bool:
        """Whether a colon or dash comes before a word."""
        return at < len(self.words) and bool(_SEPARATED.fullmatch(self.before(at)[self.words[at - 1].end :]))

    def split_text(self) -> tuple[int, str]:
        """A text for others and the place of its first word: after a colon, a dash, a mark or “that”."""
        for at in range(1, len(self.words)):
            is_that = self.between([at - 1]).casefold() in self.vocabulary.words("that")  # “qué” asks
            if is_that or self.is_separated(at) or _QUOTED.search(self.before(at)):
                return at, _BEFORE_TEXT.sub("", self.text[self.words[at - 1].end :], count=1)
            if "\n" in self.before(at).lstrip():  # an opening has one line
                break
        return 0, ""

    @cached_property
    def before_reason(self) -> Line | None:
        """The words before “because”, which alone say what is wanted. The reason is always the whole line."""
        reasons = (at for at, word in enumerate(self.texts[:-1]) if word in self.vocabulary.words("because"))
        at = next(reasons, 0)
        return Line(self.before(at).rstrip(" ,"), self.fitter) if at else None

    @cached_property
    def attempt(self) -> ParseAttempt | None:
        """The line as the command that it begins with."""
        return self.fitter.try_command(self.text)

    @cached_property
    def has_quotes(self) -> bool:
        return any(_QUOTED.search(self.before(at)) for at in range(len(self.words)))

    @property
    def has_odd_number(self) -> bool:
        """“½” is not the number of a vote, and must not be ignored either."""
        return any(c.isnumeric() and not c.isdecimal() for c in self.text[:LONGEST_READ])

    @cached_property
    def is_unclear(self) -> bool:
        """Whether it asks or tells something, or only looks like a choice. “Can you add us?” is a request."""
        find, plain = self.vocabulary.mask_phrases, [*filter(None, self.plain)]
        if any(None in find("asking", words)[:1] for words in (plain, self.texts)):
            return True
        is_question = self.text.rstrip(' "”»').endswith("?") and None not in find("request", self.texts)
        return is_question or None in find("unclear", self.texts)

    @cached_property
    def is_question(self) -> bool:
        """Whether it asks something. “Can you add us?” is a request."""
        find = self.vocabulary.mask_phrases
        if self.text.rstrip(' "”»').endswith("?"):
            return None not in find("request", self.texts)
        return None in find("asking", [*filter(None, self.plain)])[:1] and not self.text.rstrip().endswith(
            "."
        )

    @property
    def ballot(self) -> str:
        """The text without the number of the vote and the organisation that votes."""
        text = self.text
        for places in (*self.own, *((self.vote.places,) if self.vote else ())):
            start = len(_NUMBER_SIGN.sub("", text[: self.words[places.start].start]))
            text = _blank(text, start, self.words[places.stop - 1].end)
        return text

    @cached_property
    def answer(self) -> str:
        """The same without words that only acknowledge a message, such as “ok”."""
        text, left = self.ballot, self.vocabulary.mask_phrases("acknowledging", self.texts)
        for word, kept in zip(self.words, left, strict=True):
            text = text if kept else _blank(text, word.start, word.end)
        return text

    def find_named(self, names: NameIndex, words: Sequence[str] = ()) -> list[Named]:
        """The things that the line names clearly."""
        mentions = names.find_mentions(words or self.texts)
        return [Named(next(iter(m.keys)), range(m.start, m.end)) for m in mentions if len(m.keys) == 1]

    def find_spelled(self, context: str, keys: Iterable[str]) -> list[Named]:
        """The things that it names with their words in the catalogues."""
        return self.find_named(build_name_index({key: self.ctx.list_spellings(context, key) for key in keys}))

    def find_complete(self, names: Iterable[str]) -> Sequence[Named]:
        known = build_name_index(
            {name: (name,) for name in {split_normalised(name): name for name in names}.values()}
        )
        return [
            n for n in self.find_named(known, self._typed) if len(n.places) == len(split_normalised(n.value))
        ]

    @cached_property
    def _group_names(self) -> NameIndex:
        return collect_group_names(self.ctx)

    @cached_property
    def groups(self) -> Sequence[Named]:
        return self.find_named(self._group_names)

    @cached_property
    def own(self) -> Sequence[range]:
        """Where it names the writer's own organisation."""
        name = name_organisation(self.ctx.tx, self.ctx.member.organisation_id)
        return [named.places for named in self.find_complete([name] if name else [])]

    @cached_property
    def organisations(self) -> Sequence[Named]:
        return self.find_complete(o.name for o in self.ctx.tx.organisations.all_listed() if not o.is_person)

    @cached_property
    def meetings(self) -> Sequence[Named]:
        return self.find_complete(index_meetings_by_name(self.ctx))

    @cached_property
    def plenary_words(self) -> set[str]:
        """The words in the names of the global meeting, in all languages."""
        return {
            word for name in self.ctx.tx.groups.plenary.entry.list_names() for word in split_normalised(name)
        }

    @cached_property
    def languages(self) -> Sequence[Named]:
        return self.find_spelled("language", self.ctx.tx.community.languages)

    @cached_property
    def roles(self) -> Sequence[Named]:
        return self.find_spelled("role", map(str, Role))

    @cached_property
    def zones(self) -> Sequence[Named]:
        """Cities and countries with a time zone. Longer names come first."""
        spans = (range(at, at + size) for size in (3, 2, 1) for at in range(len(self.words) - size + 1))
        return [
            Named(" ".join(zones), span)
            for span in spans
            if (zones := find_zones(self.between(span), self.ctx.now, self.ctx.l10n.zones_of))
            and not find_zones(self.between(span[:-1]), self.ctx.now)
        ]

    @cached_property
    def people(self) -> Sequence[Named]:
        """A mention, a mail address, or a name after an @ or next to a word such as “left” or “lead”."""
        if mentions := [*_PERSON.finditer(self.text[:LONGEST_READ])]:
            return [Named(mention.group(), self.locate(*mention.span())) for mention in mentions]
        starts = [at for at in range(len(self.words)) if self.before(at).endswith("@")]
        if not starts and (self.roles or self.has("staff")):
            starts = [at for at, word in enumerate(self.texts) if word not in self.vocabulary.known_words]
        for at in starts[:_MOST_NAMES]:
            for end in range(min(at + _MOST_NAMES, len(self.words)), at, -1):
                people = self.ctx.tx.people.find_by_name(name := self.between(range(at, end)))
                if any(matches_word_start(name, person.name) for person in people):
                    return [Named(name, range(at, end))]
        return self._find_person_before_role()

    def _find_person_before_role(self) -> Sequence[Named]:
        """A name that is also a plain word: “remove May as lead”."""
        joints = {named.places.start for named in self.find_spelled("keyword", ["as"])} if self.roles else ()
        for at in sorted(joint - 1 for joint in joints if joint)[:_MOST_NAMES]:
            people = self.ctx.tx.people.find_by_name(name := self.between([at]))
            if any(self.texts[at] in split_normalised(person.name) for person in people):
                return [Named(name, range(at, at + 1))]
        return ()

    @cached_property
    def numbers(self) -> Sequence[Named]:
        """Numbers, except in “3 more days”, “3pm” and “May 3”. They are spelt only after, say, “vote”."""
        known, numbers = self.vocabulary, []
        for at, (word, digits) in enumerate(
            zip(self.plain, known.convert_number_words(self.texts), strict=True)
        ):
            before = self.texts[at - 1] if at else ""
            after = next((one for one in self.texts[at + 1 : at + 3] if one not in known.words("more")), "")
            number = digits if before in known.words("vote") and word not in known.words("single") else word
            units = (known.find_number(kind, after) for kind in ("units", "halves") if len(after) > 1)
            is_date = known.find_number("months", before) or any(unit is not None for unit in units)
            if number and number.isdecimal() and not is_date:
                numbers.append(Named(number, range(at, at + 1)))
        return numbers

    @cached_property
    def votes(self) -> bool:
        """Whether it has a word about voting."""
        return not self.vocabulary.words("vote").isdisjoint(filter(None, self.plain))

    @cached_property
    def vote(self) -> Named | None:
        """The number that is most likely a vote's: marked as one, after a small word, or the only one."""
        before = {n: self.plain[n.places.start - 1] if n.places.start else None for n in self.numbers}
        candidates = (
            [n for n in before if self.before(n.places.start).endswith("#")],
            [n for n in before if n.places.start == 0 and len(self.words) > 1 and self.is_separated(1)],
            [n for n in before if before[n] in self.vocabulary.words("vote")],
            [n for n in before if before[n] in self.vocabulary.words("small")],
            self.numbers,
        )
        return next((some[0] for some in candidates if len(some) == 1), None)


def _blank(text: str, start: int, end: int) -> str:
    return f"{text[:start]}{' ' * (end - start)}{text[end:]}"
