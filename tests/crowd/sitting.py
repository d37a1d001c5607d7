"""How one person goes from screen to screen."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from functools import partial

from bot.commands.proposals import WARNING_ACCEPTED
from bot.views import Style
from tests.crowd.chat import DirectChat
from tests.crowd.crowd import Act, Crowd
from tests.crowd.dice import Dice, blur
from tests.crowd.screens import CHANNELS, Look, Offer, Person
from tests.crowd.writing import Writer, find_places

LONGEST_SITTING = 6
_WEIGHTS = {Style.PRIMARY: 5, Style.DANGER: 0.5, Style.MUTED: 0.3}
_DETOUR = "organisation"
"""A newcomer asks to be confirmed. Their text is stored already, and waits for that."""


class Sitting:
    """One person in front of a screen."""

    def __init__(
        self, crowd: Crowd, person: Person, dice: Dice, about: Mapping[str, str] | None = None
    ) -> None:
        self.crowd = crowd
        self.person = person
        self.dice = dice
        self.writer = Writer(crowd, person, dice, about or {})
        self._names = find_places(*(about or {}).values())
        """They say which thing the person means, and are no text."""

    def act(self, verb: str, what: str, do: Look, places: Iterable[str] = (), **more: object) -> Act:
        act = self.crowd.perform(Act(self.person, verb, what, do, places={*places} - self._names, **more))
        if act.facts:
            self.dice.move.commands.add(act.command)
        return act

    def open(self, path: str) -> Act:
        return self.act("opens", path, lambda: self.crowd.browser.open(self.person, path))

    def read(self, look: Look) -> Act:
        return self.act("reads", "a message", look)

    def type(self, line: str, channel: str = "", *, is_command: bool = True) -> Act:
        """Types a command, or writes plain words. In the browser both go into the line on Home."""
        person, chat = self.person, self.crowd.chat
        send = chat.command if is_command else chat.write
        verb = f"{'types' if is_command else 'writes'}{channel and f' in #{channel}'}"
        if person.platform != "mail":
            return self.act(verb, line, lambda: send(person, line, channel), places=find_places(line))
        typed = f"/wg {line}" if is_command else line
        return self.act(verb, line, lambda: self.crowd.browser.type(person, typed), places=find_places(line))

    def share(self, line: str, extension: str = "pdf") -> Act:
        """Sends a line with a file whose name is a new place. Only the direct chat has files."""
        chat = self.crowd.chat
        if self.person.platform == "mail" or self.person.only_channel or not isinstance(chat, DirectChat):
            return self.type(line, CHANNELS[0] if self.person.only_channel else "")
        name = f"{self.writer.invent_place()}.{extension}"
        send = partial(chat.share, self.person, line, name)
        return self.act("sends", f"{line} + {name}", send, places=find_places(line, name))

    def take(self, cause: Act, offer: Offer, touched: Mapping[str, str] | None = None) -> Act:
        """Presses a button of what an act has shown. A text that waits for this press goes along."""
        touched = touched or {}
        places = find_places(*touched.values()) - find_places(*offer.boxes)
        is_first = offer is cause.screen.offers[0] or offer.style is Style.PRIMARY
        is_answer = cause.is_question and is_first and _DETOUR not in (offer.command, *offer.args[:1])
        if is_answer and cause.places & find_places(offer, cause.screen.text):
            overwritten = find_places(*(box.value for box in offer.boxes if box.name in touched))
            places |= cause.places - overwritten
        verb = "follows" if offer.is_link else "presses"
        more = {"offer": offer, "source": cause.screen, "cause": cause, "touched": touched, "places": places}
        return self.act(verb, offer.label, lambda: offer.take(touched), **more)

    def agree(self, act: Act) -> Act:
        """Says yes if Plenary asks first."""
        offers = [offer for offer in act.screen.offers if offer.style in (Style.PRIMARY, Style.DANGER)]
        return self.take(act, offers[0]) if act.is_question and offers else act

    def go_on(self, act: Act) -> Act:
        """Takes what is offered, mostly the obvious thing, until the person has had enough."""
        for _ in range(LONGEST_SITTING):
            has_failed = act.is_refused and bool(act.touched)
            stop = ("stops", 100 if has_failed else 12 if act.facts or act.is_refused else 0.7, None)
            offer = self.dice.pick([stop, *self._weigh_offers(act)])
            if offer is None:
                break
            act = self._fill_in(act, offer) if offer.boxes else self.take(act, offer)
        return act

    def _weigh_offers(self, act: Act) -> Iterator[tuple[str, float, Offer]]:
        offers = act.screen.offers
        alike = Counter(blur(offer.command) for offer in offers)
        for offer in offers:
            weight = _WEIGHTS.get(offer.style, 1) * self.crowd.weigh(offer.command) * _weigh_shape(offer)
            weight /= alike[blur(offer.command)] ** 0.7
            if act.is_question and offer.style is Style.PRIMARY:
                weight += 2 if WARNING_ACCEPTED in offer.args else 30
            weight *= self.crowd.weigh_answer(self.person, offer)
            yield f"{offer.label} ({offer.command} {' '.join(offer.args[:2])})", weight, offer

    def _fill_in(self, cause: Act, offer: Offer) -> Act:
        """Fills in a form. If it has a text already, the person may correct one word and look again."""
        written = [box for box in offer.boxes if find_places(box.value)]
        can_look_again = (
            written and cause is self.crowd.acts[-1] and not (cause.facts or cause.places or cause.touched)
        )
        if not self.dice.happens(0.6 if can_look_again else 0):
            return self.take(cause, offer, self.writer.fill(offer, self.dice.choice((0.05, 0.2, 0.5))))
        box = self.dice.choice(written)
        word = self.dice.choice(sorted(find_places(box.value)))
        corrected = {box.name: box.value.replace(word, self.writer.invent_place())}
        edit = self.take(cause, offer, self.writer.fill(offer, eagerness=0) | corrected)
        saved = self.agree(edit)
        if saved.is_refused or not saved.facts:
            return saved
        page = cause.screen.path.partition("?")[0]
        is_page = page and not page.startswith(("/answers", "/chat"))
        again = (lambda: self.crowd.browser.open(self.person, page)) if is_page else cause.repeat
        return self.act("looks again at", cause.what, again, edit=edit)


def _weigh_shape(offer: Offer) -> float:
    """People would rather act than read, and a text in a box invites a correction."""
    if offer.command.endswith((".pdf", ".docx")):  # typesetting takes as long as a hundred presses
        return 0.02
    if offer.is_link and offer.style is not Style.PRIMARY:
        return 0.15
    return 5 if find_places(*offer.boxes) else 1
