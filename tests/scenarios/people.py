"""Members on their platforms: they type commands, press buttons, fill in forms and read messages."""

import re
import time
from collections.abc import Callable
from typing import Protocol

from bot.commands.proposals import AGREEMENT_FIELD, OPEN_FORM_FIELD, QUESTION_ID_FIELD
from tests.rigs.finding import code_in
from tests.rigs.waiting import until


class Person(Protocol):
    """Works the same on every platform. Answers are the text that people read, with single spaces."""

    @property
    def platform(self) -> str:
        """slack, teams or web."""
        ...

    @property
    def name(self) -> str: ...

    @property
    def mail(self) -> str:
        """A unique address, with which commands can name this person."""
        ...

    def says(self, text: str) -> str:
        """Types a command to the bot in private, after `/wg`."""
        ...

    def writes(self, text: str) -> str:
        """Writes plain words to the bot in private."""
        ...

    def presses(self, button: str, containing: str = "") -> str:
        """Presses a button of the newest visible message that has it and contains these words."""
        ...

    def fills(self, **fields: str) -> str:
        """Fills in the form in the last answer, by the names of its inputs, and sends it.

        Several options are separated by commas. For a ranking, use `name#value` with a place, nothing or “?”.
        """
        ...

    def forces(self, **texts: str) -> str:
        """The same with values that the client would refuse, such as a missing required value."""
        ...

    def offered(self) -> list[str]:
        """The buttons of the last answer."""
        ...

    def find_yes(self) -> str | None:
        """The label of the button that agrees to the last answer; "" for a form, None if it asks nothing."""
        ...

    def reads(self) -> list[str]:
        """All unsolicited private messages, oldest first."""
        ...


AddPeople = Callable[..., list[Person]]
"""Adds one person for each platform that it gets."""


def is_note(answer: str) -> bool:
    """Whether it only says that the bot is busy, so that the answer is still to come."""
    return any(
        words in answer
        for words in ("Saving, one moment", "Enregistrement en cours", "Guardando, un momento")
    )


def sure(person: Person, answer: str, containing: str = "") -> str:
    """Says yes if the last answer asks first, and returns the answer after that.

    `containing` tells the question from a later notice that has a button with the same label.
    """
    yes = person.find_yes()
    if yes is None:
        return answer
    return person.presses(yes, containing) if yes else person.fills()


def confirm(person: Person, text: str) -> str:
    """Types a command that must ask first, says yes, and returns the answer after that."""
    question = person.says(text)
    assert person.find_yes() is not None, question
    return sure(person, question)


def do(person: Person, text: str) -> str:
    """Types a command that asks first only if it reaches many people, and returns its last answer."""
    return sure(person, person.says(text))


def invite_with_code(secretary: Person, words: str) -> str:
    """Invites somebody and returns their code. With an email server, the secretary has to ask for it."""
    answer = secretary.says(f"invite {words}")
    return code_in(secretary.presses("Show code") if "Show code" in secretary.offered() else answer)


def is_yes(data: object) -> bool:
    """Whether the data of a button or form agrees to a question. That of *Edit* does not."""
    words = re.findall(r"[\w-]+", str(data))
    return AGREEMENT_FIELD in words and QUESTION_ID_FIELD in words and OPEN_FORM_FIELD not in words


def find_draft(person: Person) -> int:
    """The number of somebody's latest draft."""
    return max(map(int, re.findall(r"(\d+)\. ", person.says("drafts"))))


def open_motion(clerk: Person, words: str) -> int:
    """Lets somebody draft and open a vote; returns its number."""
    sure(clerk, clerk.says(f"motion {words}"))
    number = find_draft(clerk)
    assert "is open" in sure(clerk, clerk.says(f"open {number}"))
    return number


def await_result(reader: Person, number: int, sign: str = "Clos") -> str:
    """Waits until the result has these letters. If votes end together, one may close a moment later."""
    return shown(reader, f"result {number}", sign)


def tidy(text: str) -> str:
    """Replaces all runs of spaces, including no-break spaces, by single spaces."""
    return re.sub(r"[\s\u00a0\u202f]+", " ", text).strip()


def patiently[T](ask: Callable[[], T], status: Callable[[T], tuple[int, str]]) -> T:
    """Repeats a request after the requested pause if the bot is busy or the person was too fast.

    `status` returns the HTTP status and Retry-After of an answer.
    """
    while True:
        answer = ask()
        code, wait = status(answer)
        if code not in (429, 503):
            return answer
        time.sleep(float(wait))


def counted(answer: str, choice: str = "") -> bool:
    """Whether an answer confirms a ballot and, unless it is secret, names the choice."""
    if choice:
        return f"You voted {choice}" in answer
    return any(
        words in answer for words in ("You voted", "Your vote has been recorded", "Your vote on behalf of")
    )


def shown(person: Person, command: str, words: str) -> str:
    """Repeats a command until its answer contains these words."""
    return until(lambda: answer if words in (answer := person.says(command)) else "")


def told(person: Person, *words: str) -> str:
    """Waits for an unsolicited message with all these words."""
    return until(lambda: next((t for t in reversed(person.reads()) if all(w in t for w in words)), ""))
