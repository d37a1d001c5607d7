"""What people type. They learn it from the commands' examples and from the sentences in the locales.

Each text has invented names of places, such as Bakotuwick, which no other text has. The invariants
follow them.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import timedelta
from functools import cache
from typing import TYPE_CHECKING

from bot.args import split_command
from bot.commands.command import Command, Takes
from bot.commands.parsing import NameMatcher, assign_words
from tests.crowd.dice import Dice
from tests.crowd.screens import Box, Offer, Person
from tests.rigs.office import REGISTRY, WORDS

if TYPE_CHECKING:
    from tests.crowd.crowd import Crowd

_SYLLABLES = [consonant + vowel for consonant in "bdfgklmnprstvz" for vowel in "aeiou"]
_PLACE = re.compile(r"[A-Z][a-z]{5}wick")
_GROUP, _ORGANISATION = "thegroup", "Blue Ridge Relief"
ZONES = ("Europe/Rome", "Africa/Nairobi", "America/Panama", "Asia/Kathmandu")
PRICES = ("10.00", "12.50")
"""The options of a poll in `errands.txt`, which look like times of day."""
TITLES = ("The {} course", "Fuel for {}", "{} depot")
TEXTS = (
    "The course in {} is full, so we go to {}.",
    "{} has asked for trucks",
    "Two points:\n- The road to **{}** is shut.\n- Diesel is dear in {}.",
    "See https://example.org/report for {}, 41 people came from {}.",
)
NEWS = (
    "Update on the {} course: postponed until the road to {} is open",
    "Good news from {}: we got funded in {}",
    "We trained 20 people in {} and 12 in {}",
    "We need a reviewer in {}, can anyone help?",
    "update: The {} depot is open again",
)


def find_places(*texts: object) -> set[str]:
    return {place for text in texts for place in _PLACE.findall(str(text))}


def _find_word(word: str, line: str) -> int:
    return line.find(f" {word}") if f" {word}" in line else line.find(word)


@cache
def read_example(name: str) -> tuple[str, Mapping[str, str]]:
    """A command's example, and the words of each parameter in it."""
    line = REGISTRY.commands[name].example.format(group=_GROUP, body=_GROUP, seat="theseat")
    command, args = REGISTRY.resolve(*split_command(line))
    names = defaultdict(lambda: NameMatcher(()))
    names |= {Takes.GROUP: NameMatcher([_GROUP]), Takes.ORGANISATION: NameMatcher([_ORGANISATION])}
    words, _ = assign_words(command, args, REGISTRY.keywords, names, vocabulary=WORDS("en").vocabulary)
    return line, words


@cache
def _list_examples(param: str) -> list[str]:
    """The values that all commands' examples have for parameters of this name."""
    return sorted({words[param] for _, words in map(read_example, REGISTRY.commands) if param in words})


@cache
def _list_sentences() -> list[list[str]]:
    return [lines.splitlines() for _, lines in sorted(WORDS("en").vocabulary.examples)]


class Writer:
    """Writes for one person during one move."""

    def __init__(self, crowd: Crowd, person: Person, dice: Dice, about: Mapping[str, str]) -> None:
        self._crowd = crowd
        self._person = person
        self._dice = dice
        self._about = about
        """the values of the parameters that name the thing which the person has in mind"""

    def invent_place(self) -> str:
        number = next(self._dice.numbers) * 7919 % len(_SYLLABLES) ** 3
        first, rest = divmod(number, len(_SYLLABLES) ** 2)
        return "".join([_SYLLABLES[at] for at in (first, *divmod(rest, len(_SYLLABLES)))]).title() + "wick"

    def write(self, patterns: Sequence[str] = TEXTS) -> str:
        return re.sub(r"\{\}", lambda _: self.invent_place(), self._dice.choice(patterns))

    def write_command(self, command: Command) -> str:
        """Its example with this community's groups, people, numbers and dates, and with new texts."""
        line, words = read_example(command.name)
        takes = {param.name: param.takes for param in command.params}
        rest = line
        line = ""
        for name, old in sorted(words.items(), key=lambda pair: _find_word(pair[1], rest)):
            before, found, after = re.split(rf"(?<![\w/:-])({re.escape(old)})(?![\w/:-])|$", rest, maxsplit=1)
            if found:
                line += before + self._write_value(name, takes.get(name), old).replace("\n", " ")
                rest = after
        return line + rest

    def write_sentence(self) -> str:
        """Something that a busy person might type, in any shipped language."""
        slots = {
            "group": self._name_group,
            "person": lambda: self._choose_person().name,
            "somebody": lambda: self._choose_person().name,
            "organisation": lambda: self._choose_person().organisation,
            "place": lambda: "Nairobi",
            "language": lambda: "French",
            "number": lambda: self._recall("vote"),
            "hours": lambda: "19:00-08:00",
            "name": lambda: "Goma",
            "link": self._write_link,
            "date": lambda: f"on {self._write_day()}",
            "told": lambda: f": {self.write(TEXTS[:2])}",
        }
        sentence = self._dice.choice(self._dice.choice(_list_sentences()))
        return re.sub(r"\{(\w+)\}", lambda slot: slots[slot[1]](), sentence).replace(" :", ":")

    def fill(self, offer: Offer, eagerness: float) -> dict[str, str]:
        """Fills in what is required and empty, and some of the rest."""
        is_needed = {box: not (box.value or box.is_optional) for box in offer.boxes}
        touched = [box for box in offer.boxes if is_needed[box] or self._dice.random() < eagerness]
        return {box.name: self._fill_box(box, offer) for box in touched}

    def _fill_box(self, box: Box, offer: Offer) -> str:
        dice = self._dice
        name = re.sub(r"^(field-|input\.)", "", box.name)
        if self._about.get(name) in box.options:
            return self._about[name]
        if box.kind == "one":
            return dice.choice([option for option in box.options if option] or [""])
        if box.kind == "several":
            return ",".join(option for option in box.options if dice.random() < 0.5)
        day, hour = self._write_day(), f"{dice.randint(9, 16):02}:00"
        exact = {"day": day, "hour": hour, "moment": f"{day} {hour}", "period": f"{day} {hour}-17:30"}
        exact |= {"hours": "19:00-08:00", "person": self._choose_person().name}
        if box.kind in exact:
            return exact[box.kind]
        command = REGISTRY.commands.get(offer.command)
        takes = {param.name: param.takes for param in command.params} if command else {}
        own = read_example(command.name)[1].get(name) if command else None
        example = own or dice.choice(_list_examples(name) or [box.value or "Words"])
        return self._write_value(name, takes.get(name, Takes.TEXT if box.kind == "text" else None), example)

    def _write_value(self, name: str, takes: Takes | None, example: str) -> str:
        """A value like the example."""
        for is_fitting, write in self._list_ways(name, takes, example):
            if is_fitting:
                return write()
        return example

    def _list_ways(self, name: str, takes: Takes | None, example: str) -> Iterator[tuple[object, object]]:
        dice, person = self._dice, self._choose_person()
        yield name in self._about, lambda: self._about[name]
        yield takes is Takes.GROUP, self._name_group
        yield takes is Takes.PERSON, lambda: person.name if " " in example else person.mail
        yield _ORGANISATION in example, lambda: person.organisation
        yield "@" in example or name == "mail", lambda: re.sub(r"\S+@\S+|Words", person.mail, example)
        yield example == "theseat", lambda: dice.choice(self._crowd.list_seats() or ["none"])
        yield takes is Takes.LINK or "https:" in example, self._write_link
        yield name == "zone", lambda: dice.choice(ZONES)
        yield re.search(r"\d-\d\d-", example), lambda: re.sub(r"\d+-\d+-\d+", self._write_day(), example)
        yield name in self._crowd.seen and example[:1].isdigit(), lambda: self._recall(name)
        yield takes is Takes.NUMBER or (takes is Takes.WORD and example == "Words"), lambda: "2"
        yield takes is Takes.LINES, lambda: "\n".join(self.invent_place() for _ in range(3))
        yield example.endswith("?"), lambda: self.write(("Shall we go to {}?",))
        yield takes is Takes.TEXT and example[:1].isupper(), self.write
        yield example[:1].isupper() and takes is not Takes.WORD, lambda: self.write(TITLES)

    def _choose_person(self) -> Person:
        """Mostly not one of the first three, because the community needs its officers."""
        present = self._crowd.list_present()
        return self._dice.choice([*present, *present[3:] * 5])

    def _name_group(self) -> str:
        return self._dice.choice(self._crowd.list_groups(self._person))

    def _recall(self, param: str) -> str:
        """One of the last numbers that a button had for such a parameter."""
        return self._dice.choice([*self._crowd.seen.get(param, ["1"])][-3:])

    def _write_day(self) -> str:
        days = self._dice.choice((1, 2, 3, 6, 9, 16, 30))
        return f"{self._crowd.world.now + timedelta(days=days):%Y-%m-%d}"

    def _write_link(self) -> str:
        return f"https://example.org/{self._dice.randrange(1000)}"
