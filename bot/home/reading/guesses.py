"""Guesses from example sentences what a line means. It shows or proposes one guess, and offers others."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from functools import cached_property

from bot.commands.params import list_own_groups
from bot.domain.groups.groups import find_group
from bot.domain.policy import Action, can_be_allowed
from bot.home.cards.guesses import ask_what_is_meant, build_button, list_lost, offer_secretariat
from bot.home.cards.offers import ENDING, OFFERS, TELLING, WITH_REASON, Offer, list_offers
from bot.home.listed_commands import is_in_use
from bot.home.reading.particulars import Particulars
from bot.reading.line import LONGEST_READ, Line
from bot.reading.readings import Reading, read_as_press
from bot.reading.wishes import find_names
from bot.requests import Args, Reply
from bot.views import Button

_POSSIBLE = 0.02
"""The least probability of a guess that gets a button."""
_PLAUSIBLE = 0.1
"""The same next to an answer or a proposal."""
_LIKELY = 0.3
_SURE = 0.45
"""The least probability of a guess that is answered at once, or that offers to end something."""
_CERTAIN = 0.7
"""The least probability of a guess that is proposed."""
_MOST_OTHERS = 2
_SHORTEST_REQUEST = 4
"""Fewer words before a colon are a heading and part of the text: “Bad news: …”."""
_TEXTS = frozenset({"news", "tell", "report"})
"""Intentions of lines that are themselves the text."""
_STATEMENT = 6
"""From this many words on, a statement may be news."""


class Guess:
    """Nothing is calculated before it is needed, because most lines are commands."""

    def __init__(self, line: Line, typed: str) -> None:
        self._line = line
        self._ctx = line.ctx
        self._typed = typed

    @cached_property
    def _particulars(self) -> Particulars:
        """Of the first words only, if they clearly introduce a text: “please post: …”, “tell them that …”."""
        if wish := self._read_before_reason():
            return wish
        whole = Particulars(self._line, self._typed, tells=False)
        opening = Particulars(self._line, self._typed, tells=True)
        plain, least = whole.ranked[0]
        telling, chance = opening.ranked[0]
        is_told = telling in TELLING and chance >= max(_SURE, 0 if plain in ("news", "tell") else least)
        is_heading = (
            telling == "tell" and opening.opening < _SHORTEST_REQUEST and not self._is_to_own_group(opening)
        )
        return opening if is_told and not is_heading else whole

    def _read_before_reason(self) -> Particulars | None:
        """The wish in “cancel vote 5, we got one”. Dates and numbers in its reason are none of its values."""
        if not self._line.votes or len(self._typed) > LONGEST_READ:
            return None
        words, reason = self._line.split_reason()
        if not (words and reason):
            return None
        wish = Particulars(Line(words, self._line.fitter), self._typed, tells=False)
        intention, chance = wish.ranked[0]
        if chance < _SURE or intention not in WITH_REASON:
            return None
        wish.values["reason"] = reason
        return wish

    def _is_to_own_group(self, particulars: Particulars) -> bool:
        """Whether the opening ends with one of the writer's groups: “report to Training: …”."""
        is_last = any(group.places.stop == particulars.opening for group in self._line.groups)
        return is_last and "own" in particulars.values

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
        words = self._particulars.sentence.split()
        is_word = self._line.vocabulary.is_word
        odd = [word for word in words if word == "{name}" or (word.isalpha() and not is_word(word))]
        is_capital = "".join(self._line.text.split()[1:2]).istitle()
        # “contact Who can help me?”
        begins_question = self._line.text[:1].islower() and self._line.is_unclear
        is_named = is_capital and (begins_question or not self._line.has("personal"))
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

    def may_run(self, intention: str) -> bool:
        return any(map(self._is_allowed, list_offers(intention, self._ctx.commands)))

    def find_unknown_name(self) -> Reading | None:
        """The command with a group or a language that does not exist, so that its refusal can say so."""
        line = self._line
        known = line.vocabulary
        name = self.sure
        param = {"join": "group", "language": "language"}.get(name)
        before_kind = {at - 1 for at, word in enumerate(line.texts) if word in known.words("group")}
        unknown = (at for at, word in enumerate(line.texts) if word.isalpha() and not known.is_known(word))
        odd = [at for at in unknown if at in before_kind or not known.is_word(line.texts[at])]
        if not param or param in self._particulars.values or len(odd) != 1 or line.is_unclear:
            return None
        group = find_group([line.between(odd)], self._ctx.tx.groups.all()).group
        return None if group else Reading(name, Args.from_names({param: line.between(odd)}))

    def read(self) -> Reading | None:
        """The best guess, if it only shows something or has all its values. Another question is a search."""
        if self.may_be_news and (self.certain == "news" or len(self._typed) > LONGEST_READ):
            return self.read_as_news()
        is_question = self._line.is_question
        offers = self._list_offers(_PLAUSIBLE)
        least = (_CERTAIN if self._has_topic() else _LIKELY) if is_question else _SURE
        intention = self._find_first(least)
        best = self._choose_offers(intention) if intention in OFFERS or intention == self.certain else []
        others = self._build_buttons(offer for offer in offers if offer not in best[:1])[:_MOST_OTHERS]
        first = best or offers
        if first and first[0].command == "preview-update" and (best or len(self._build_buttons(offers)) == 1):
            return replace(self._read_as_command(first[0]), others=others if best else ())  # it proposes
        is_statement = self.may_be_news and not (is_question or self._line.has("personal"))
        if best and self._only_shows(best[0]) and (intention == self.certain or not is_statement):
            return replace(self._read_as_shown(best[0]), others=others)
        if best and not is_question and self._can_propose(best[0]):
            return replace(self._read_as_command(best[0]), others=others)
        if is_question and not best and self._ctx.is_allowed(Action.SEE):
            guesses = self._build_buttons(self._list_offers(_POSSIBLE))[:_MOST_OTHERS]
            others = (*guesses, offer_secretariat(self._typed, self._ctx.speech))
            return Reading("find", Args.from_button(self._typed), others=others)
        return None

    def _has_topic(self) -> bool:
        """Whether several long words are none of Plenary's own, so that a search may beat a guess."""
        words = self._particulars.sentence.rstrip("?").split()
        known = self._line.vocabulary
        return sum(word.isalpha() and len(word) > 4 and not known.is_known(word) for word in words) > 1

    def _read_as_command(self, offer: Offer) -> Reading:
        particulars = self._particulars
        return read_as_press(
            build_button(offer, particulars.values, particulars.labels, self._ctx, opens_form=False)
        )

    def _read_as_shown(self, offer: Offer) -> Reading:
        """An offer without arguments shows the meeting or group that the line names, not the usual one."""
        command = self._ctx.commands[offer.command]
        has_name = self._line.meetings or self._line.groups or self._line.organisations
        names = find_names(self._line, command) if has_name and not offer.args else {}
        return Reading(command.name, Args.from_names(names)) if names else self._read_as_command(offer)

    def _only_shows(self, offer: Offer) -> bool:
        command = self._ctx.commands[offer.command]
        is_complete = len(offer.args.split()) >= len(command.required)
        return (
            (command.answers_questions or command.only_shows)
            and is_complete
            and not (offer.acts or offer.action)
        )

    def _can_propose(self, offer: Offer) -> bool:
        """Whether the offer is a whole command that keeps every date, link, person and group of the line."""
        values = self._particulars.values
        return offer.acts and not list_lost(offer, self._ctx.commands[offer.command], values)

    def ask(self) -> Reply:
        """The question with the guesses. If none is good, only the less unlikely ones get a button."""
        best = self._find_first(_LIKELY)
        offers = self._list_offers(_PLAUSIBLE if best in ("", "other", "contact") else _POSSIBLE)
        if not offers and best != "contact":
            offers = [*OFFERS["help"]]
        return ask_what_is_meant(self._build_buttons(offers), self._typed, self._ctx.speech)

    @property
    def asks_for_command(self) -> bool:
        """Whether the line surely asks Plenary for something, and is no text for others."""
        return self.sure not in _TEXTS and bool(self._choose_offers(self.sure))

    def offer_commands(self) -> tuple[Button, ...]:
        """The buttons for what a text may ask for instead."""
        offers = self._choose_offers(self.sure) if self.asks_for_command else ()
        return self._build_buttons(offers)[:_MOST_OTHERS]

    def offer_as_news(self) -> tuple[Button, ...]:
        """The button that proposes the whole line as an update, if the reader is in a group."""
        fits = self.read_as_news() and "text" in self._particulars.values
        return self._build_buttons(OFFERS["news"][:1]) if fits else ()

    def read_as_news(self) -> Reading | None:
        if not list_own_groups(self._ctx):
            return None
        return Reading("preview-update", Args.from_names({"text": self._typed}))

    def _list_offers(self, least: float) -> list[Offer]:
        names = [name for name, chance in self._chances.items() if chance >= least]
        offers = [offer for name in names for offer in self._choose_offers(name)]
        if self.sure not in ("other", "contact"):  # the last of three, unless it is a better guess
            offers[2:2] = self._choose_offers("news")
        return offers

    def _build_buttons(self, offers: Iterable[Offer]) -> tuple[Button, ...]:
        """One button for each label."""
        labelled: dict[str, Button] = {}
        for offer in offers:
            button = build_button(offer, self._particulars.values, self._particulars.labels, self._ctx)
            labelled.setdefault(button.label, button)
        return tuple(labelled.values())

    def _choose_offers(self, intention: str) -> list[Offer]:
        """The first that the reader may use and that the sentence has the values for, and its companions."""
        values = self._particulars.values
        line = self._line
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
        command = self._ctx.commands[offer.command]
        meant = self._ctx.commands.get(offer.args, command) if offer.command == "help" else command
        if not is_in_use(self._ctx.tx, meant):
            return False
        is_confirmed = self._ctx.member.organisation_id is not None
        if meant.name == "organisation" and is_confirmed and self._ctx.tx.community.is_of_people:
            return False  # there it asks to join
        actions = (offer.action,) if offer.action else command.actions
        return any(can_be_allowed(self._ctx.actor, action) for action in actions)
