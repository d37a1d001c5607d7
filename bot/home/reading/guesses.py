"""Guesses what a line means, and turns the guess into a command to show or propose, or into buttons.

The base class `Classification` gives each *intention*, such as "join", a probability. "news" means that the
line itself is an update, and "other" that it matches nothing. `probable_intention` is the best intention, or
"" if that is not probable enough. `certain_intention` needs a still higher probability.

Each intention has *offers*. An `Offer` is the template of a button, such as “Join {group}”. Its placeholders
are filled from `_values`, the things that the line names or implies.

The best offer becomes an `Intent`: a command with its arguments, which the sender must confirm if it changes
something. Other offers become the buttons next to it, its `alternatives`.
"""

from collections.abc import Collection, Iterable
from dataclasses import replace

from bot.args import Args
from bot.commands.command import Command
from bot.commands.rich_text import convert_to_markdown
from bot.domain.expecting import expect
from bot.domain.groups.groups import find_group
from bot.domain.policy import Action
from bot.facts.groups import list_postable_groups
from bot.groups.previews import offer_shortened_post
from bot.home.cards.guesses import (
    ask_what_is_meant,
    build_offer_button,
    can_use_offer,
    contact_secretariat_button,
    list_lost_kinds,
)
from bot.home.cards.offers import (
    DESTRUCTIVE_INTENTIONS,
    INTENTIONS_WITH_TEXT,
    OFFERS,
    POST_UPDATE_OFFER,
    SEARCH_INTENTIONS,
    TEXT_INTENTIONS,
    WRITING_REQUEST_INTENTIONS,
    Offer,
    list_offers,
)
from bot.home.reading.classification import (
    LOW_THRESHOLD,
    MEDIUM_THRESHOLD,
    VERY_LOW_THRESHOLD,
    Classification,
)
from bot.home.reading.sentence import Sentence
from bot.reading.intents import Intent, read_as_press
from bot.reading.line import MAX_PARSED_LENGTH, Line
from bot.reading.wishes import find_names
from bot.requests import Reply
from bot.views import Button

_MAX_GUESS_BUTTONS = 3
_MAX_ALTERNATIVES = 2


def offer_without_opening(line: Line, group: str, text: str) -> tuple[Button, ...]:
    """Returns the button that posts only `text`, the end of the line. `group` is a slug or ""."""
    opening = line.text_between(line.locate_words(0, line.text.rfind(text)))
    return offer_shortened_post(line.ctx, opening, convert_to_markdown(line.ctx, text), group)


class Guess(Classification):
    """The intents and buttons that follow from the classifier's opinion on one line."""

    @property
    def has_offer(self) -> bool:
        """Whether there is a certain intention, and the sender can use one of its offers."""
        return bool(self._choose_usable_offers(self.certain_intention))

    def outweighs(self, command: str, *, fits: bool = False) -> bool:
        """Whether the guess should win over the `command` with which the line begins.

        It does if the line is an ordinary sentence with few unknown words, and asks for something that the
        command as typed would not do. `fits` says that the words do fit that command, so that only a certain
        guess can win.
        """
        words = self._sentence.pattern.split()  # the line with placeholders: “add me to {group}”
        if "{number}" in words or self._line.has_quotes or self._begins_argument_with_capital():
            return False  # it is written like a command
        intention = self.certain_intention if fits else self.probable_intention
        max_unknown_words = max(1, len(words) // 3)
        if intention in ("", "other") or len(self._unknown_words) > max_unknown_words:
            return False
        if intention == "tell all" and command == "announce":  # two names for the same request
            return False
        if intention != command:
            return True

        # The guess is the same command, but may understand the remaining words better.
        if command in WRITING_REQUEST_INTENTIONS:
            # The sender asks to write a text, and has not given it yet: in “contact the secretariat”, “the
            # secretariat” is not the message.
            return True
        if fits:
            return False
        # The typed words do not fit the command, so the guess helps if it has found arguments in them.
        return any(offer.args for offer in self._choose_usable_offers(command))

    def _begins_argument_with_capital(self) -> bool:
        """Whether the second word has a capital letter that marks it as the beginning of a name or a text."""
        line = self._line
        typed_words = line.text.split()
        if len(typed_words) < 2 or not typed_words[1].istitle():
            return False
        if line.text[:1].islower() and line.is_question_or_remark:
            return True  # the argument is a question: “contact Who can help me?”
        # With “you”, “me”, “my” or “I”, the line is more likely a sentence that speaks to Plenary.
        return not line.has_word_class("personal")

    def contradicts(self, command: str) -> bool:
        """Whether the line certainly asks for another command."""
        offers = list_offers(self.certain_intention, self._ctx.commands)
        return bool(offers) and self.certain_intention != command and offers[0].command != command

    def find_unknown_name(self) -> Intent | None:
        """Returns the command `join` or `language` if the line asks for an unknown name.

        This means a group or a language that does not exist. The command's refusal then says so.
        """
        line = self._line
        intention = self._find_best_intention(MEDIUM_THRESHOLD)
        param = {"join": "group", "language": "language"}.get(intention)
        name_indexes = self._list_possible_name_indexes()
        if not param or param in self._values or len(name_indexes) != 1 or line.is_question_or_remark:
            return None
        name = line.text_between(name_indexes)
        if find_group([name], self._ctx.tx.groups.all()).group:
            return None
        return Intent(intention, Args.from_names({param: name}))

    def _list_possible_name_indexes(self) -> list[int]:
        """Returns the indexes of the words outside Plenary's vocabulary.

        A word that is in the example sentences only counts before a word such as “group”.
        """
        words = self._line.folded_words
        vocabulary = self._line.vocabulary
        before_group_word = {
            index - 1 for index, word in enumerate(words) if word in vocabulary.words("group")
        }
        return [
            index
            for index, word in enumerate(words)
            if word.isalpha() and not vocabulary.is_known(word)
            if index in before_group_word or not vocabulary.is_ordinary_word(word)
        ]

    def choose_intent(self) -> Intent | None:
        """Returns the best guess if it only shows something or has all its values.

        Otherwise it falls back on an update or a search, or returns None if the sender must be asked.
        """
        is_question = self._line.is_question
        intention = self._find_question_intention() if is_question else self.probable_intention
        # If the line has no intention (""), it has no offers either, and this flag makes no difference.
        is_certain = intention == self.certain_intention
        # An intention that is not in `OFFERS` is just a command's name, and only counts if it is certain.
        offers = self._choose_usable_offers(intention) if intention in OFFERS or is_certain else []
        best_offer = offers[0] if offers else None
        alternatives = self._list_alternatives(besides=offers[:1])
        sounds_like_update = self.may_be_update and not self._speaks_to_plenary()
        is_too_long_to_parse = len(self._typed) > MAX_PARSED_LENGTH

        if is_too_long_to_parse or best_offer == POST_UPDATE_OFFER:
            shorten_buttons = self._build_text_only_buttons()
            return replace(self.read_as_update(), alternatives=(*shorten_buttons, *alternatives))
        if best_offer is None:
            return self._read_question() if is_question else self._read_statement()

        # There is an offer. Show its result, or else propose its command.
        is_clearly_request = is_certain or not sounds_like_update
        if self._can_show_at_once(best_offer) and is_clearly_request:
            return replace(self._read_as_shown(best_offer), alternatives=alternatives)
        if is_question:  # the offer's command is never proposed in reply to a question
            return self._read_question() if intention == "find" else None
        if self._can_propose(best_offer):
            return replace(self._read_as_command(best_offer), alternatives=alternatives)
        return None

    def _speaks_to_plenary(self) -> bool:
        """Whether the line is a question, or has “you”, “me”, “my” or “I”."""
        return self._line.is_question or self._line.has_word_class("personal")

    def _build_text_only_buttons(self) -> tuple[Button, ...]:
        """Returns the button that posts only the text of “tell Training that …” in one's own group."""
        has_text_to_pass_on = "{told}" in self._sentence.pattern  # the pattern has "{told}" in place of it
        # The value "own" is the slug of the named group, if that is one of the sender's.
        own_group = self._values.get("own") if has_text_to_pass_on else None
        if not own_group:
            return ()
        _, text = self._line.split_off_text()
        return offer_without_opening(self._line, own_group, text)

    def _read_question(self) -> Intent | None:
        """Proposes a question that is not about Plenary as an update, or else searches for it.

        Returns None if it probably asks about a command, whose button must come before *Post*.
        """
        secretariat = contact_secretariat_button(self._typed, self._ctx.l10n)
        if self.can_post and self._find_best_intention(MEDIUM_THRESHOLD) not in SEARCH_INTENTIONS:
            if self.asks_for_command:
                return None
            alternatives: tuple[Button, ...]
            if self.probable_intention == "contact":
                alternatives = (secretariat,)
            else:
                alternatives = self._list_alternatives(besides=OFFERS["find"])
            return replace(self.read_as_update(), alternatives=(self._search_button, *alternatives))
        if self._ctx.is_allowed(Action.SEE):
            guesses = self._build_buttons(self._collect_offers_above(VERY_LOW_THRESHOLD))[:_MAX_ALTERNATIVES]
            return Intent("find", Args.from_button(self._typed), alternatives=(*guesses, secretariat))
        return None

    def _read_statement(self) -> Intent | None:
        """Proposes a statement as an update for colleagues.

        Returns None if it is likely to be for Plenary.
        """
        intention = self._find_best_intention(MEDIUM_THRESHOLD)
        is_for_plenary = intention == "contact" or self._is_usable_request(intention)
        if self.can_post and not is_for_plenary:
            return replace(self.read_as_update(), alternatives=self._list_alternatives())
        return None

    def _is_usable_request(self, intention: str) -> bool:
        """Whether the intention asks Plenary for something, and the sender can use one of its offers."""
        is_text_for_others = intention in TEXT_INTENTIONS  # such as an update or a report
        return not is_text_for_others and bool(self._choose_usable_offers(intention))

    def _list_alternatives(self, besides: Collection[Offer] = ()) -> tuple[Button, ...]:
        """Returns buttons for the line's other intentions. Each gets one before any gets a second."""
        offers = [
            offer
            for offer in self._collect_offers_above(LOW_THRESHOLD)
            if offer not in (*besides, POST_UPDATE_OFFER)
        ]
        # A companion is an intention's second or later offer. Those go last, except the probable intention's.
        offers.sort(
            key=lambda offer: offer.is_companion and offer not in OFFERS.get(self.probable_intention, ())
        )
        return (*self._build_other_event_buttons(), *self._build_buttons(offers))[:_MAX_ALTERNATIVES]

    def _build_other_event_buttons(self) -> tuple[Button, ...]:
        """If “meeting” can mean both a call and the meeting, returns the button for the one not chosen."""
        if not self._sentence.events.is_ambiguous or self.probable_intention in TEXT_INTENTIONS:
            return ()
        # `is_farther` says that “meeting” was taken for the later of the two events. A second guess gets the
        # opposite choice in place of the sentence that it would calculate itself.
        other_guess = Guess(self._line, self._typed)
        other_guess._sentence = Sentence(self._line, is_farther=not self._sentence.is_farther)
        return other_guess.build_command_buttons()[:1]

    def _read_as_command(self, offer: Offer) -> Intent:
        labels = self._sentence.labels
        return read_as_press(build_offer_button(offer, self._values, labels, self._ctx, opens_form=False))

    def _read_as_shown(self, offer: Offer) -> Intent:
        """Returns the intent for an offer that only shows something.

        An offer without arguments shows the meeting or group that the line names, instead of the default one.
        """
        command = self._ctx.commands[offer.command]
        has_name = self._line.meetings or self._line.groups or self._line.organisations
        names = find_names(self._line, command) if has_name and not offer.args else {}
        return Intent(command.name, Args.from_names(names)) if names else self._read_as_command(offer)

    def _can_show_at_once(self, offer: Offer) -> bool:
        """Whether the offer only shows something, so that its command can run without a question."""
        command = self._ctx.commands[offer.command]
        is_complete = len(offer.args.split()) >= len(command.required_params)
        is_harmless = command.answers_questions or command.only_shows  # it stores no more than a preview
        # An offer only has an `action` if it needs another permission than the rest of its command.
        needs_own_permission = offer.action is not None
        is_meant_to_be_confirmed = offer.is_proposable
        if is_meant_to_be_confirmed or needs_own_permission:
            return False
        return is_harmless and is_complete

    def _can_propose(self, offer: Offer) -> bool:
        """Whether the offer is a whole command that keeps every date, link, person and group of the line."""
        values = self._values
        return offer.is_proposable and not list_lost_kinds(offer, self._ctx.commands[offer.command], values)

    def ask_for_meaning(self) -> Reply:
        """Returns the reply that asks what the sender means, with a button for each guess.

        If no request stands out, a guess needs a higher probability to get a button.
        """
        best = self._find_best_intention(MEDIUM_THRESHOLD)
        threshold = LOW_THRESHOLD if best in ("", "other", "contact") else VERY_LOW_THRESHOLD
        offers = self._collect_offers_above(threshold)
        if not offers and best != "contact":
            offers = [*OFFERS["help"]]
        guesses = self._build_buttons(offers)
        buttons = (*guesses[:1], *self._build_other_event_buttons(), *guesses[1:])[:_MAX_GUESS_BUTTONS]
        may_join_and_post = self._is_long_enough_to_post and self._ctx.is_allowed(Action.TAKE_PART)
        post_buttons = (
            self._build_unchecked_update_buttons() if may_join_and_post else self.build_update_buttons()
        )
        unique_buttons = dict.fromkeys((*buttons, *post_buttons))
        return ask_what_is_meant([*unique_buttons], self._typed, self._ctx.l10n)

    @property
    def asks_for_command(self) -> bool:
        """Whether the line probably asks Plenary for something, and is no text for others."""
        return self._is_usable_request(self.probable_intention)

    def build_command_buttons(self) -> tuple[Button, ...]:
        """Returns buttons for the command that the line asks for, to show next to another meaning."""
        # A guess `is_too_weak_to_show` if the line looks like a command, and it misses the higher threshold
        # for such lines.
        is_shown = self.asks_for_command and not self.is_too_weak_to_show
        offers = self._choose_usable_offers(self.probable_intention) if is_shown else ()
        return self._build_buttons(offers)[:_MAX_ALTERNATIVES]

    def build_buttons_instead_of(self, command: Command) -> tuple[Button, ...]:
        """Returns the first button of `build_command_buttons`, or none if the guess agrees with `command`."""
        buttons = self.build_command_buttons()
        return () if any(button.command == command.name for button in buttons) else buttons[:1]

    def build_update_buttons(self) -> tuple[Button, ...]:
        """Returns the button that proposes the whole line as an update, if the sender can post it."""
        return self._build_unchecked_update_buttons() if self.can_post else ()

    def build_search_buttons(self) -> tuple[Button, ...]:
        """Returns the search button, if the line has unknown words and cannot be posted."""
        if self._fits_in_button and self._unknown_words and not self.can_post:
            return (self._search_button,)
        return ()

    @property
    def _search_button(self) -> Button:
        return self._ctx.button("Search instead", "find", self._typed)

    def _build_unchecked_update_buttons(self) -> tuple[Button, ...]:
        """Returns the button that posts the line, without checking `can_post`.

        Somebody in no group is asked to join one when they press it.
        """
        if not self._fits_in_button:
            return ()
        args = self._build_update_args(convert_to_markdown(self._ctx, self._typed))
        return (self._ctx.button(POST_UPDATE_OFFER.label, POST_UPDATE_OFFER.command, *args.to_button()),)

    def read_as_update(self) -> Intent:
        return Intent(POST_UPDATE_OFFER.command, self._build_update_args(self._typed))

    def _build_update_args(self, text: str) -> Args:
        """Returns the arguments of an update: the text, and the group if the line names exactly one.

        A group that the sender is not in only counts if they ask to tell it something.
        """
        named_slugs = {group.value for group in self._line.groups}
        own_slugs = {group.slug for group in list_postable_groups(self._ctx.tx, self._ctx.member)}
        # "tell" is the intention of “tell Training that …”.
        if len(named_slugs) == 1 and (named_slugs <= own_slugs or self.probable_intention == "tell"):
            return Args.from_names({"group": named_slugs.pop(), "text": text})
        return Args.from_names({"text": text})

    def _collect_offers_above(self, threshold: float) -> list[Offer]:
        """Returns the usable offers of all intentions that reach the threshold.

        If an intention has offers but the sender can use none, the other intentions share its probability.
        """
        if self._line.looks_like_command:
            return [] if self.is_too_weak_to_show else self._choose_usable_offers(self.certain_intention)
        offers_by_intention = {name: self._choose_usable_offers(name) for name in self._probabilities}
        unusable_intentions = (
            name
            for name in offers_by_intention
            if list_offers(name, self._ctx.commands) and not offers_by_intention[name]
        )
        remaining_probability = 1 - sum(self._probabilities[name] for name in unusable_intentions)
        return [
            offer
            for name in offers_by_intention
            if self._probabilities[name] >= threshold * remaining_probability
            for offer in offers_by_intention[name]
        ]

    def _build_buttons(self, offers: Iterable[Offer]) -> tuple[Button, ...]:
        """Builds the offers' buttons, without those that repeat a label or an action."""
        unique_buttons: list[Button] = []
        for offer in offers:
            if offer is POST_UPDATE_OFFER:
                buttons = self.build_update_buttons()
            else:
                buttons = (build_offer_button(offer, self._values, self._sentence.labels, self._ctx),)
            for button in buttons:
                if not any(button.is_like(other) for other in unique_buttons):
                    unique_buttons.append(button)
        return tuple(unique_buttons)

    def _choose_usable_offers(self, intention: str) -> list[Offer]:
        """Returns the intention's first offer that the sender may use and that the line can fill.

        Its companions follow it: the offers that are meant to be shown next to an earlier one.
        """
        values = self._values
        required_placeholders = self._list_required_placeholders()
        is_meant = self._is_really_meant(intention)
        if intention in DESTRUCTIVE_INTENTIONS and not is_meant:
            return []
        if intention == "news" and not self.can_post:
            return []
        if intention == "tell" and self._asks_how_to_tell():
            return self._choose_usable_offers("update")
        may_propose = is_meant and intention == self.certain_intention and not self._is_ambiguous(intention)

        def is_usable(offer: Offer) -> bool:
            has_all_values = values.keys() >= offer.placeholders
            if not has_all_values or not self._is_allowed(offer):
                return False
            if offer.is_proposable:  # it is a complete command, which one press confirms
                return may_propose and required_placeholders <= offer.placeholders
            return is_meant or not offer.needs_probable_guess

        usable_offers = [offer for offer in list_offers(intention, self._ctx.commands) if is_usable(offer)]
        return usable_offers[:1] + [offer for offer in usable_offers[1:] if offer.is_companion]

    def _asks_how_to_tell(self) -> bool:
        """Whether the line is a question without a text to pass on: “How do I post an update?”."""
        return self._line.begins_with_question_word and "{told}" not in self._sentence.pattern

    def _list_required_placeholders(self) -> set[str]:
        """Returns what a proposed offer must contain, because the line is about somebody else."""
        line = self._line
        placeholders = set()
        begins_with_unknown_name = "somebody" in self._values  # “Ana is away”
        if begins_with_unknown_name and not line.has_word_class("personal"):  # no “you”, “me”, “my” or “I”
            placeholders.add("person")
        names_other_organisation = len(line.organisations) > len(line.own_organisation_spans)
        if names_other_organisation:
            placeholders.add("organisation")
        return placeholders

    def _is_really_meant(self, intention: str) -> bool:
        """Whether the intention is probable, and the line neither supposes (“what if I leave”) nor quotes."""
        is_hedged = self._line.has_phrase("hedging")
        # Quotation marks are expected in a request that a text follows, such as “tell Training …”.
        is_quoting = self._line.has_quotes and intention not in INTENTIONS_WITH_TEXT
        return intention == self.probable_intention and not (is_hedged or is_quoting)

    def _is_ambiguous(self, intention: str) -> bool:
        """Whether a value that this intention needs may be the wrong one."""
        if intention == "no news":  # “Nothing new this month” needs no date
            return len(self._line.groups) > 1
        return self._sentence.is_ambiguous

    def _is_allowed(self, offer: Offer) -> bool:
        if offer is POST_UPDATE_OFFER:
            return self._is_long_enough_to_post
        return can_use_offer(offer, self._ctx, self._find_group_id(offer))

    def _find_group_id(self, offer: Offer) -> int | None:
        """Returns the id of the group that the offer is about, or None."""
        if "group" in offer.placeholders:
            return expect(self._ctx.tx.groups.find_by_slug(self._values["group"])).id
        call = self._sentence.events.call
        # "series" and "dated" are the placeholders for a series of calls, and for the call on a named day.
        is_about_call = bool(offer.placeholders & {"series", "dated"})
        return call.group_id if call and is_about_call else None
