"""Guesses what a sentence means from example sentences, and offers it as buttons."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cached_property

from bot.commands.line import Line
from bot.commands.params import list_own_groups
from bot.domain.examples import Examples, cache_examples
from bot.domain.groups.groups import find_group
from bot.domain.policy import can_be_allowed
from bot.domain.refusal import Refusal, phrase
from bot.home.cards.guesses import OFFERS, Offer
from bot.people.cards.enquiries import offer_secretariat
from bot.reading.particulars import Particulars
from bot.requests import Args, Meant

LEAST, VAGUE, SURE = 0.2, 0.3, 0.5
"""How alike a sentence and an intention must be for a guess, to outweigh news, and to outweigh a command."""
CLOSE = 0.8
"""How close to the first guess another must come."""
UNUSUAL = 0.75
MOST_GUESSES = 3
STATEMENT = 6
"""From this many words on, a statement may be news."""


class Guess:
    def __init__(self, line: Line, said: str) -> None:
        self._line, self._ctx = line, line.ctx
        self._particulars = Particulars(line, said)

    @cached_property
    def _examples(self) -> Examples:
        """With the names and summaries of all commands, so that each can be found."""
        ctx = self._ctx
        own = (
            (command.name if command.name in OFFERS else f"/{command.name}", words)
            for command in ctx.commands.values()
            for speech in map(ctx.speeches, ctx.tx.community.languages)
            for words in (speech.name("verb", command.name), speech.words(command.summary))
            if not command.hidden
        )
        return cache_examples(ctx.speech.vocabulary.examples.union(own))

    @cached_property
    def _ranked(self) -> list[tuple[str, float]]:
        """What the reader may not do is less likely, and so is a command that has no examples."""
        ranked = self._examples.rank(self._particulars.sentence)[:10]
        weighed = ((name, score * (1 if self._is_usual(name) else UNUSUAL)) for name, score in ranked)
        return sorted(weighed, key=lambda pair: -pair[1]) or [("other", 0.0)]

    def _is_usual(self, intention: str) -> bool:
        names = (
            ("desk",) if intention == "plan meeting" else [o.command for o in OFFERS.get(intention, ())[:1]]
        )
        commands = (self._ctx.commands[name] for name in names)
        actions = [action for command in commands for action in command.actions]
        return intention in OFFERS and (
            not actions or any(can_be_allowed(self._ctx.actor, a) for a in actions)
        )

    def find_best(self, least: float = LEAST) -> str:
        intention, score = self._ranked[0]
        return intention if score >= least else ""

    def find_command(self) -> str:
        """The command of the best guess, if that asks for nothing more than the command shows."""
        best = self.find_best()
        offer = self._choose_offer(best) if best not in ("", "members", "plan meeting") else None
        return offer.command if offer else ""

    def find_unknown_name(self) -> Meant | None:
        """The command with a group or a language that does not exist, so that its refusal can say so."""
        intention, line = self.find_best(), self._line
        param = {"join": "group", "language": "language"}.get(intention, "")
        odd = [w for w in line.plain if w and not (self._examples.has_word(w) or line.vocabulary.is_known(w))]
        if not param or len(odd) != 1 or param in self._particulars.values:
            return None
        name = line.between([line.plain.index(odd[0])])
        is_unknown = not name.isdecimal() and not find_group([name], self._ctx.tx.groups.all()).group
        return (intention, Args.from_form({param: name})) if is_unknown else None

    @property
    def may_be_news(self) -> bool:
        line, (best, top) = self._line, self._ranked[0]
        is_vague = top < VAGUE or dict(self._ranked).get("news", 0) >= top * CLOSE
        is_personal = not line.vocabulary.words("personal").isdisjoint(line.said)
        is_statement = is_vague and len(line.words) >= STATEMENT and not (is_personal or line.is_unclear)
        least = SURE if is_personal else VAGUE if line.is_unclear else LEAST
        is_news = (is_statement or (best == "news" and top >= least)) and not line.text.endswith("?")
        return is_news and bool(list_own_groups(self._ctx))

    def ask(self) -> Refusal:
        """The question with up to three guesses, and a way to reach a person."""
        question, buttons = Refusal("What would you like to do?"), dict[tuple[str, ...], str]()
        for offer in self._list_offers():
            buttons.setdefault(self._write_press(offer), self._write_label(offer))
        for press, label in [*buttons.items()][:MOST_GUESSES]:
            question.offer(phrase("{name}", name=label), *press)
        return offer_secretariat(question, self._particulars.said)

    def _list_offers(self) -> Iterator[Offer]:
        best, top = self._ranked[0]
        close = [
            name
            for name, score in self._ranked
            if score >= max(LEAST if name == best else VAGUE, top * CLOSE)
        ]
        if best in ("other", "contact"):
            close = []
        # Only the best guess may change something at a press.
        names = [name for name in close if name == best or self._only_shows(name)]
        if self.may_be_news:
            names = ["news", *filter(self._only_shows, names)]
        elif best == "members" and names:
            names.insert(1, "group")
        offers = [offer for name in names if (offer := self._choose_offer(name))]
        return iter(offers or ([] if best == "contact" else OFFERS["help"]))

    def _only_shows(self, intention: str) -> bool:
        offer = self._choose_offer(intention)
        command = self._ctx.commands[offer.command] if offer and intention in OFFERS else None
        shows = command and (command.reads or intention in ("meeting", "minutes", "vote"))
        return bool(shows) and self._is_usual(intention)

    def _choose_offer(self, intention: str) -> Offer | None:
        if intention not in OFFERS:
            command = self._ctx.commands[intention.removeprefix("/")]
            label = command.title or command.summary
            is_harmless = command.reads or command.required
            return Offer(label, command.name) if is_harmless else Offer(label, "help", command.name)
        if intention == "news" and not self.may_be_news:
            return None
        values = self._particulars.values
        needs = (
            (offer, [word[1:-1] for word in offer.args.split() if word[0] == "{"])
            for offer in OFFERS[intention]
        )
        return next((offer for offer, names in needs if all(name in values for name in names)), None)

    def _write_press(self, offer: Offer) -> tuple[str, ...]:
        values: Mapping[str, str] = {name: value for name, (value, _) in self._particulars.values.items()}
        return offer.command, *(word.format_map(values) for word in offer.args.split())

    def _write_label(self, offer: Offer) -> str:
        shown = {name: words for name, (_, words) in self._particulars.values.items()}
        return self._ctx.speech.words(offer.label, **shown)
