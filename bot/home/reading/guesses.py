"""Guesses from example sentences what a line means. It shows or proposes one guess, and offers others."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable
from dataclasses import replace
from functools import cached_property

from bot.commands.command import Command
from bot.commands.rich_text import convert_to_markdown
from bot.domain.expecting import expect
from bot.domain.groups.groups import find_group
from bot.domain.policy import Action
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.facts.groups import list_postable_groups
from bot.groups.previews import offer_shortened_post
from bot.home.cards.guesses import ask_what_is_meant, build_button, can_use, list_lost, offer_secretariat
from bot.home.cards.offers import (
    ASKING_TO_WRITE,
    ENDING,
    OFFERS,
    POST,
    SEARCHES,
    TELLING,
    TEXTS,
    Offer,
    list_offers,
)
from bot.home.reading.sentence import Sentence
from bot.reading.commands import begins_with_command
from bot.reading.intents import Intent, read_as_press
from bot.reading.line import MAX_PARSED_LENGTH, Line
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
TRUSTED = 0.85
"""The least probability of any guess for a line that looks like a command. Nine in ten must be right."""
_MOST_GUESSES = 3
_MOST_OTHERS = 2
_LONGEST_WISH = 6
"""In words. A longer sentence also says what a new thing is about, or why."""
_LONGEST_OPENING = 9
SHORTEST_POST = 4
"""In words."""
_MARKED = re.compile(r":\s+(\S.*)|[“«\"„]([^“”«»\"]+)[”»\"“]", re.DOTALL)
"""What follows a colon, or is in quotation marks."""
_STATEMENT = 6
"""From this many words on, a statement may be news."""


def offer_without_opening(line: Line, group: str, told: str) -> tuple[Button, ...]:
    """The button that posts only the end of the line."""
    opening = line.text_between(line.locate_words(0, line.text.rfind(told)))
    return offer_shortened_post(line.ctx, opening, convert_to_markdown(line.ctx, told), group)


class Guess:
    """Nothing is calculated before it is needed, because most lines are commands."""

    def __init__(self, line: Line, typed: str) -> None:
        self._line = line
        self._ctx = line.ctx
        self._typed = typed

    @cached_property
    def _sentence(self) -> Sentence:
        """The whole line, unless its first words clearly say what is wanted: “please post: …”."""
        line = self._line
        whole = Sentence(line)
        plain, least = whole.ranked[0]
        if line.before_reason and line.mentions_voting:
            wish = Sentence(line.before_reason)
            if wish.ranked[0][1] >= _SURE and wish.ranked[0][0] not in TEXTS:
                return wish
        at, told = line.split_off_text()
        is_opened = any(word and word not in line.vocabulary.words("that") for word in line.plain_words[:at])
        if is_opened and at <= _LONGEST_OPENING and len(told.split()) > 2:
            opening = Sentence(line, at)
            telling, chance = opening.ranked[0]
            if telling in TELLING and chance >= max(_SURE, 0 if plain in ("news", "tell") else least):
                return opening
        if whole.events.is_doubtful and line.is_question and least < _LIKELY:
            return max(whole, Sentence(line, is_farther=True), key=lambda one: one.ranked[0][1])
        return whole

    @cached_property
    def _values(self) -> dict[str, str]:
        return {**self._sentence.values, **self._texts}

    @cached_property
    def _texts(self) -> dict[str, str]:
        """The line, and those of its parts that the writer has marked. None if they fit into no button."""
        line = self._line
        if (
            max(len(self._typed), len(convert_to_markdown(self._ctx, self._typed)))
            > MAX_BUTTON_ARGUMENT_LENGTH
        ):
            return {}
        texts = {"text": self._typed}
        if marked := _MARKED.search(self._typed):
            texts["marked"] = (marked[1] or marked[2]).strip()
        if marked or line.before_reason or len(self._typed.split()) > _LONGEST_WISH:
            texts["content"] = self._typed
        if line.attempt and begins_with_command(line, line.attempt):
            texts[f"after {line.attempt.command.name}"] = line.attempt.args.source.lstrip(": ")
        return texts

    @property
    def numbers_are_dates(self) -> bool:
        """Whether the line's numbers all say when, and so name no vote: “between 3 and 4pm”."""
        return bool(self._line.numbers) and not self._line.mentions_voting and "number" not in self._values

    @property
    def means_call(self) -> bool:
        """Whether “meeting” more likely means a group's call."""
        return self._sentence.events.prefers_call

    @cached_property
    def _chances(self) -> dict[str, float]:
        """The possible intentions, the most likely first."""
        return {name: chance for name, chance in self._sentence.ranked if chance >= _POSSIBLE}

    def _find_first(self, least: float) -> str:
        return next((name for name, chance in self._chances.items() if chance >= least), "")

    @property
    def sure(self) -> str:
        return self._find_first(_SURE)

    @property
    def certain(self) -> str:
        return self._find_first(_CERTAIN)

    @property
    def is_withheld(self) -> bool:
        """Whether the line looks like a command, and the guess is not good enough for that."""
        line = self._line
        if not line.looks_like_command:
            return False
        # Unknown words can score highly by their letters alone: “leaderboard” is not about leads.
        return not (
            self._find_first(TRUSTED) and any(map(line.vocabulary.is_ordinary_word, line.folded_words))
        )

    @property
    def has_offer(self) -> bool:
        """Whether the reader can use the best guess."""
        return bool(self._choose_offers(self.certain))

    @property
    def _odd_words(self) -> list[str]:
        """Those that Plenary does not know."""
        words = self._sentence.pattern.split()
        is_word = self._line.vocabulary.is_ordinary_word
        return [word for word in words if word == "{name}" or (word.isalpha() and not is_word(word))]

    def outweighs(self, command: str, *, fits: bool = False) -> bool:
        """Whether the line is an ordinary sentence that asks for more than its first word does."""
        words = self._sentence.pattern.split()
        is_capital = "".join(self._line.text.split()[1:2]).istitle()
        # “contact Who can help me?”
        begins_question = self._line.text[:1].islower() and self._line.is_question_or_remark
        is_named = is_capital and (begins_question or not self._line.has_word_class("personal"))
        is_formal = is_named or "{number}" in words or self._line.has_quotes
        is_weak = (self.certain if fits else self.sure) in ("", "other")
        if is_formal or is_weak or len(self._odd_words) > max(1, len(words) // 3):
            return False
        if (self.sure, command) == ("tell all", "announce"):
            return False
        if self.sure != command or command in ASKING_TO_WRITE:
            return True
        return not fits and any(offer.args for offer in self._choose_offers(command))

    @property
    def has_usual_first_word(self) -> bool:
        """Whether an example of the guessed request has the same first word: “contact details of …”."""
        return self._line.fitter.registry.examples.has_first_word(self.certain, self._sentence.pattern)

    def contradicts(self, command: str) -> bool:
        """Whether the line certainly asks for another command."""
        offers = list_offers(self.certain, self._ctx.commands)
        return bool(offers) and self.certain != command and offers[0].command != command

    @property
    def _is_long(self) -> bool:
        return len(self._typed.split()) >= SHORTEST_POST

    @cached_property
    def can_post(self) -> bool:
        return self._is_long and bool(list_postable_groups(self._ctx.tx, self._ctx.member))

    @cached_property
    def may_be_news(self) -> bool:
        line = self._line
        is_long = len(line.words) >= _STATEMENT and not (
            line.has_word_class("personal") or line.is_question_or_remark
        )
        is_news = "news" in self._chances or (is_long and not self.sure)
        return is_news and self.can_post and not line.text.endswith("?")

    def find_unknown_name(self) -> Intent | None:
        """The command with a group or a language that does not exist, so that its refusal can say so."""
        line = self._line
        known = line.vocabulary
        name = self._find_first(_LIKELY)
        param = {"join": "group", "language": "language"}.get(name)
        before_kind = {at - 1 for at, word in enumerate(line.folded_words) if word in known.words("group")}
        unknown = (
            at for at, word in enumerate(line.folded_words) if word.isalpha() and not known.is_known(word)
        )
        odd = [at for at in unknown if at in before_kind or not known.is_ordinary_word(line.folded_words[at])]
        if not param or param in self._values or len(odd) != 1 or line.is_question_or_remark:
            return None
        group = find_group([line.text_between(odd)], self._ctx.tx.groups.all()).group
        return None if group else Intent(name, Args.from_names({param: line.text_between(odd)}))

    def read(self) -> Intent | None:
        """The best guess, if it only shows something or has all its values. Otherwise an update."""
        is_question = self._line.is_question
        intention = self._find_asked() if is_question else self.sure
        best = self._choose_offers(intention) if intention in OFFERS or intention == self.certain else []
        others = self._list_others(best[:1])
        is_statement = self.may_be_news and not (is_question or self._line.has_word_class("personal"))
        if len(self._typed) > MAX_PARSED_LENGTH or best[:1] == [POST]:
            group = self._values.get("own") if "{told}" in self._sentence.pattern else None
            shorter = (
                offer_without_opening(self._line, group, self._line.split_off_text()[1]) if group else ()
            )
            return replace(self.read_as_news(), alternatives=(*shorter, *others))
        if best and self._only_shows(best[0]) and (intention == self.certain or not is_statement):
            return replace(self._read_as_shown(best[0]), alternatives=others)
        if best and not is_question and self._can_propose(best[0]):
            return replace(self._read_as_command(best[0]), alternatives=others)
        if is_question and (not best or intention == "find"):
            return self._read_question()
        return None if best else self._read_statement()

    def _find_asked(self) -> str:
        """The intention of a question. One about a vote is for Plenary, and one with a topic seldom is."""
        if self._line.mentions_voting:
            return self._find_first(_PLAUSIBLE)
        return self._find_first(_CERTAIN if self.has_topic else _LIKELY)

    def _read_question(self) -> Intent | None:
        """A question that is not about Plenary is for colleagues, unless it asks for a search."""
        secretariat = offer_secretariat(self._typed, self._ctx.l10n)
        if self.can_post and self._find_first(_LIKELY) not in SEARCHES:
            other = (secretariat,) if self.sure == "contact" else self._list_others(OFFERS["find"])
            return replace(self.read_as_news(), alternatives=(self._search, *other))
        if self._ctx.is_allowed(Action.SEE):
            guesses = self._build_buttons(self._list_offers(_POSSIBLE))[:_MOST_OTHERS]
            return Intent("find", Args.from_button(self._typed), alternatives=(*guesses, secretariat))
        return None

    def _read_statement(self) -> Intent | None:
        """A statement is for colleagues, unless it is likely to be for Plenary."""
        likely = self._find_first(_LIKELY)
        is_for_plenary = likely == "contact" or (likely not in TEXTS and self._choose_offers(likely))
        if self.can_post and not is_for_plenary:
            return replace(self.read_as_news(), alternatives=self._list_others())
        return None

    def _list_others(self, besides: Collection[Offer] = ()) -> tuple[Button, ...]:
        """The buttons for the other plausible guesses. Each gets one before any gets a second."""
        offers = [offer for offer in self._list_offers(_PLAUSIBLE) if offer not in (*besides, POST)]
        offers.sort(key=lambda offer: offer.accompanies and offer not in OFFERS.get(self.sure, ()))
        return (*self._offer_farther_event(), *self._build_buttons(offers))[:_MOST_OTHERS]

    def _offer_farther_event(self) -> tuple[Button, ...]:
        """If “meeting” can mean a call and the meeting, the button for the other one."""
        if not self._sentence.events.is_doubtful or self.sure in TEXTS:
            return ()
        farther = Guess(self._line, self._typed)
        farther._sentence = Sentence(self._line, is_farther=not self._sentence.is_farther)
        return farther.offer_commands()[:1]

    @property
    def has_topic(self) -> bool:
        """Whether several long words are none of Plenary's own."""
        words = self._sentence.pattern.rstrip("?").split()
        known = self._line.vocabulary
        return sum(word.isalpha() and len(word) > 4 and not known.is_known(word) for word in words) > 1

    def _read_as_command(self, offer: Offer) -> Intent:
        labels = self._sentence.labels
        return read_as_press(build_button(offer, self._values, labels, self._ctx, opens_form=False))

    def _read_as_shown(self, offer: Offer) -> Intent:
        """An offer without arguments shows the meeting or group that the line names, not the usual one."""
        command = self._ctx.commands[offer.command]
        has_name = self._line.meetings or self._line.groups or self._line.organisations
        names = find_names(self._line, command) if has_name and not offer.args else {}
        return Intent(command.name, Args.from_names(names)) if names else self._read_as_command(offer)

    def _only_shows(self, offer: Offer) -> bool:
        command = self._ctx.commands[offer.command]
        is_complete = len(offer.args.split()) >= len(command.required_params)
        return (
            (command.answers_questions or command.only_shows)
            and is_complete
            and not (offer.acts or offer.action)
        )

    def _can_propose(self, offer: Offer) -> bool:
        """Whether the offer is a whole command that keeps every date, link, person and group of the line."""
        values = self._values
        return offer.acts and not list_lost(offer, self._ctx.commands[offer.command], values)

    def ask(self) -> Reply:
        """The question with the guesses. If none is good, only the less unlikely ones get a button."""
        best = self._find_first(_LIKELY)
        offers = self._list_offers(_PLAUSIBLE if best in ("", "other", "contact") else _POSSIBLE)
        if not offers and best != "contact":
            offers = [*OFFERS["help"]]
        guesses = self._build_buttons(offers)
        buttons = (*guesses[:1], *self._offer_farther_event(), *guesses[1:])[:_MOST_GUESSES]
        may_join = self._is_long and self._ctx.is_allowed(Action.TAKE_PART)
        every = dict.fromkeys((*buttons, *(self._offer_posting() if may_join else self.offer_as_news())))
        return ask_what_is_meant([*every], self._typed, self._ctx.l10n)

    @property
    def asks_for_command(self) -> bool:
        """Whether the line surely asks Plenary for something, and is no text for others."""
        return self.sure not in TEXTS and bool(self._choose_offers(self.sure))

    def offer_commands(self) -> tuple[Button, ...]:
        """The buttons for what a text may ask for instead."""
        is_shown = self.asks_for_command and not self.is_withheld
        offers = self._choose_offers(self.sure) if is_shown else ()
        return self._build_buttons(offers)[:_MOST_OTHERS]

    def offer_instead_of(self, command: Command) -> tuple[Button, ...]:
        """The same next to a command that plain words have named."""
        buttons = self.offer_commands()
        return () if any(button.command == command.name for button in buttons) else buttons[:1]

    def offer_as_news(self) -> tuple[Button, ...]:
        """The button that proposes the whole line as an update."""
        return self._offer_posting() if self.can_post else ()

    def offer_search(self) -> tuple[Button, ...]:
        """The button that searches for a line which has unknown words and cannot be posted."""
        return (self._search,) if self._texts and self._odd_words and not self.can_post else ()

    @property
    def _search(self) -> Button:
        return self._ctx.button("Search instead", "find", self._typed)

    def _offer_posting(self) -> tuple[Button, ...]:
        """The same for somebody in no group. Its answer asks which one to join."""
        if not self._texts:
            return ()
        text = convert_to_markdown(self._ctx, self._typed)
        return (self._ctx.button(POST.label, POST.command, *self._name_update(text).to_button()),)

    def read_as_news(self) -> Intent:
        return Intent(POST.command, self._name_update(self._typed))

    def _name_update(self, text: str) -> Args:
        """A group that the writer is not in counts only if they ask to tell it."""
        named = {group.value for group in self._line.groups}
        own = {group.slug for group in list_postable_groups(self._ctx.tx, self._ctx.member)}
        if len(named) == 1 and (named <= own or self.sure == "tell"):
            return Args.from_names({"group": named.pop(), "text": text})
        return Args.from_names({"text": text})

    def _list_offers(self, least: float) -> list[Offer]:
        """If the reader cannot use the offers of a likely intention, the others become more likely."""
        if self._line.looks_like_command:
            return [] if self.is_withheld else self._choose_offers(self.certain)
        chosen = {name: self._choose_offers(name) for name in self._chances}
        barred = (name for name in chosen if list_offers(name, self._ctx.commands) and not chosen[name])
        left = 1 - sum(self._chances[name] for name in barred)
        return [offer for name in chosen if self._chances[name] >= least * left for offer in chosen[name]]

    def _build_buttons(self, offers: Iterable[Offer]) -> tuple[Button, ...]:
        """One button for each label, and for each act."""
        built: list[Button] = []
        for offer in offers:
            if offer is POST:
                buttons = self.offer_as_news()
            else:
                buttons = (build_button(offer, self._values, self._sentence.labels, self._ctx),)
            for button in buttons:
                if not any(button.is_like(other) for other in built):
                    built.append(button)
        return tuple(built)

    def _choose_offers(self, intention: str) -> list[Offer]:
        """The first that the reader may use and that the sentence has the values for, and its companions."""
        values = self._values
        line = self._line
        needed = (
            {"person"} if "somebody" in values and not line.has_word_class("personal") else set()
        )  # “Ana is away”
        needed |= {"organisation"} if len(line.organisations) > len(line.own_organisation_spans) else set()
        is_hedged = None in line.vocabulary.mask_phrases("hedging", line.folded_words)
        is_quoting = line.has_quotes and intention not in TELLING
        may_end = intention == self.sure and not (is_hedged or is_quoting)
        if (intention in ENDING and not may_end) or (intention == "news" and not self.can_post):
            return []
        # “Nothing new this month” needs no date.
        is_ambiguous = len(line.groups) > 1 if intention == "no news" else self._sentence.is_ambiguous
        may_act = may_end and intention == self.certain and not is_ambiguous
        fitting = [
            offer
            for offer in list_offers(intention, self._ctx.commands)
            if values.keys() >= offer.placeholders and self._is_allowed(offer)
            if not offer.acts or (may_act and needed <= offer.placeholders)
        ]
        return fitting[:1] + [offer for offer in fitting[1:] if offer.accompanies]

    def _is_allowed(self, offer: Offer) -> bool:
        if offer is POST:
            return self._is_long
        return can_use(offer, self._ctx, self._find_group_id(offer))

    def _find_group_id(self, offer: Offer) -> int | None:
        """The group that the offer is about."""
        if "group" in offer.placeholders:
            return expect(self._ctx.tx.groups.find_by_slug(self._values["group"])).id
        call = self._sentence.events.call
        return call.group_id if call and offer.placeholders & {"series", "dated"} else None
