"""Guesses what a sentence means from example sentences, and offers it as buttons."""

from __future__ import annotations

from functools import cached_property

from bot.commands.params import list_own_groups
from bot.domain.groups.groups import find_group
from bot.domain.policy import can_be_allowed
from bot.domain.refusal import Refusal
from bot.home.cards.guesses import ENDING, OFFERS, TELLING, Offer, ask_what_is_meant, list_offers
from bot.reading.line import Line
from bot.reading.particulars import Particulars
from bot.reading.wishes import read_wish
from bot.requests import Args, Meant

_POSSIBLE, _LIKELY, _SURE, _CERTAIN = 0.02, 0.3, 0.45, 0.7
"""The probability for a button, for the best guess, to offer an ending, and to offer an act."""
_STATEMENT = 6
"""From this many words on, a statement may be news."""


class Guess:
    """Nothing is calculated before it is needed, because most lines are commands."""

    def __init__(self, line: Line, typed: str) -> None:
        self._line, self._ctx, self._typed = line, line.ctx, typed

    @cached_property
    def _particulars(self) -> Particulars:
        """Of the first words only, if they clearly introduce a text: “please post: …”, “tell them that …”."""
        whole, opening = (Particulars(self._line, self._typed, tells=tells) for tells in (False, True))
        (plain, least), (telling, chance) = whole.ranked[0], opening.ranked[0]
        is_told = telling in TELLING and chance >= max(_SURE, 0 if plain in ("news", "tell") else least)
        return opening if is_told else whole

    @cached_property
    def _chances(self) -> dict[str, float]:
        """The possible intentions, the most likely first."""
        return {name: chance for name, chance in self._particulars.ranked if chance >= _POSSIBLE}

    def _find_first(self, least: float) -> str:
        return next((name for name, chance in self._chances.items() if chance >= least), "")

    @property
    def sure(self) -> str:
        return self._find_first(_SURE)

    @property
    def certain(self) -> str:
        return self._find_first(_CERTAIN)

    def outweighs(self, command: str, *, fits: bool = False) -> bool:
        """Whether the line is an ordinary sentence that asks for more than its first word does."""
        words, is_word = self._particulars.sentence.split(), self._line.vocabulary.is_word
        odd = [word for word in words if word == "{name}" or (word.isalpha() and not is_word(word))]
        is_named = "".join(self._line.text.split()[1:2]).istitle() and not self._line.has("personal")
        is_formal = is_named or "{number}" in words or self._line.has_quotes
        is_weak = (self.certain if fits else self.sure) in ("", "other")
        if is_formal or is_weak or len(odd) > max(1, len(words) // 3):
            return False
        if self.sure != command or command in ("contact", "report"):  # “contact the secretariat” is no text
            return True
        return not fits and any(offer.args for offer in self._choose_offers(command))

    def contradicts(self, command: str) -> bool:
        """Whether the line certainly asks for another command."""
        offers = list_offers(self.certain, self._ctx.commands)
        return bool(offers) and self.certain != command and offers[0].command != command

    @cached_property
    def may_be_news(self) -> bool:
        line = self._line
        is_long = len(line.words) >= _STATEMENT and not (line.has("personal") or line.is_unclear)
        is_news = "news" in self._chances or (is_long and not self.sure)
        is_statement = len(line.words) > 3 and not line.text.endswith("?")
        return is_news and is_statement and bool(list_own_groups(self._ctx))

    def find_forbidden(self) -> Meant | None:
        """The guess itself if the reader may not do it, so that its refusal can say who may."""
        offers = list_offers(self.certain, self._ctx.commands)
        has_other = any(self._choose_offers(name) for name, chance in self._chances.items() if chance > 0.1)
        if not offers or has_other or self._line.is_unclear or any(map(self._is_allowed, offers)):
            return None
        return offers[-1].command, Args.from_button(*offers[-1].args.split())

    def find_shown(self) -> Meant | None:
        """The guess itself, if it only shows something and the plain words ask for it too."""
        offers = () if self.sure in ("members", "move meeting") else self._choose_offers(self.sure)
        return read_wish(self._line, offers[0].command) if offers and not offers[0].action else None

    def find_unknown_name(self) -> Meant | None:
        """The command with a group or a language that does not exist, so that its refusal can say so."""
        line, known, name = self._line, self._line.vocabulary, self.sure
        param = {"join": "group", "language": "language"}.get(name)
        before_kind = {at - 1 for at, word in enumerate(line.texts) if word in known.words("group")}
        unknown = (at for at, word in enumerate(line.texts) if word.isalpha() and not known.is_known(word))
        odd = [at for at in unknown if at in before_kind or not known.is_word(line.texts[at])]
        if not param or param in self._particulars.values or len(odd) != 1 or line.is_unclear:
            return None
        group = find_group([line.between(odd)], self._ctx.tx.groups.all()).group
        return None if group else (name, Args.from_form({param: line.between(odd)}))

    def ask(self) -> Refusal:
        """The question with the guesses. If none is good, only the less unlikely ones get a button."""
        best = self._find_first(_LIKELY)
        least = 0.1 if best in ("", "other", "contact") else _POSSIBLE
        names = [name for name, chance in self._chances.items() if chance >= least]
        offers = [offer for name in names for offer in self._choose_offers(name)]
        if self.sure not in ("other", "contact"):  # the last of three, unless it is a better guess
            offers[2:2] = self._choose_offers("news")
        offers = offers or [*OFFERS["help"] * (best != "contact")]
        values, labels = self._particulars.values, self._particulars.labels
        return ask_what_is_meant(offers, values, labels, self._typed, self._ctx.speech)

    def _choose_offers(self, intention: str) -> list[Offer]:
        """The first that the reader may use and that the sentence has the values for, and its companions."""
        values, line = self._particulars.values, self._line
        needed = {"person"} if "somebody" in values and not line.has("personal") else set()  # “Ana is away”
        needed |= {"organisation"} if len(line.organisations) > len(line.own) else set()
        is_hedged = None in line.vocabulary.blank_phrases("hedging", line.texts)
        is_quoting = line.has_quotes and intention not in TELLING
        may_end = intention == self.sure and not (is_hedged or is_quoting)
        if (intention in ENDING and not may_end) or (intention == "news" and not self.may_be_news):
            return []
        may_act = may_end and intention == self.certain and not self._particulars.is_ambiguous
        fitting = [
            offer
            for offer in list_offers(intention, self._ctx.commands)
            if values.keys() >= offer.placeholders and self._is_allowed(offer)
            if not offer.acts or (may_act and ("told" in offer.placeholders or needed <= offer.placeholders))
        ]
        return fitting[:1] + [offer for offer in fitting[1:] if offer.accompanies]

    def _is_allowed(self, offer: Offer) -> bool:
        actions = (offer.action,) if offer.action else self._ctx.commands[offer.command].actions
        return any(can_be_allowed(self._ctx.actor, action) for action in actions)
