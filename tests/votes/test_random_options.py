"""However a poll begins, its options come back word for word unless each names a day.

The options are drawn with a fixed seed. It is Tuesday, 1 September 2026, and everybody is in UTC.
"""

from collections.abc import Callable, Sequence
from dataclasses import replace
from random import Random
from typing import NamedTuple

import pytest

from adapters.web.api.posts import NewPoll
from bot.args import Args
from bot.domain.expecting import expect
from bot.domain.tools.tokens import MAX_POSTS_PER_DAY, TokenUse
from bot.domain.votes.quick_polls import DEFAULT_POLL_DURATION, QuickPoll
from tests.rigs.office import Office
from tests.votes.voters import get_vote

ROUNDS = MAX_POSTS_PER_DAY


class Language(NamedTuple):
    command: str
    texts: Sequence[str]
    """Patterns of options that name no day."""
    dates: Sequence[str]
    """Patterns of options that mean {day} October at {hour} o'clock."""


NUMBERS = (
    *("{hour}.{minute}", "{hour}:{minute}", "{hour},{minute}", "£{hour}.{minute}", "{hour}.{minute} €"),
    *(
        "{day}/10",
        "{day}.10",
        "{day}-{hour}",
        "{hour}h",
        "{hour}h{minute}",
        "{hour} %",
        "3.{day}.1",
        "20{day}",
    ),
)
NUMERIC_DATES = ("2026-10-{day} {hour}:00", "{day}/10 {hour}:00", "2026-10-{day}T{hour}:00:00Z")
LANGUAGES = {
    "en": Language(
        "poll",
        (
            "Monday",
            "Fri",
            "tomorrow",
            "May",
            "noon",
            "at {hour}",
            "{hour} days",
            "Sat £{hour}.{minute}",
            "Pizza",
        ),
        ("{day} October {hour}:00", "Oct {day} at {hour}", "on the {day}th of October {hour}.00"),
    ),
    "fr": Language(
        "sondage",
        ("lundi", "ven", "demain", "mars", "midi", "à {hour}h", "{hour} jours", "sept", "Café crème"),
        ("{day} octobre {hour}h", "le {day} oct à {hour}h00"),
    ),
    "es": Language(
        "encuesta",
        ("lunes", "mar", "mañana", "mayo", "mediodía", "a las {hour}", "{hour} días", "Paella"),
        ("{day} de octubre {hour}:00", "el {day} de octubre a las {hour}"),
    ),
}


def draw_options(random: Random, language: Language) -> dict[str, str]:
    """Maps each of two to four options to its time, or to "" if it names no day."""
    date_share = random.choice((0, 0, 0.5, 1))
    options = {}
    for day in random.sample(range(13, 21), random.randint(2, 4)):
        hour, minute = random.randint(10, 23), random.choice(("00", "05", "30", "50", "99"))
        is_date = random.random() < date_share
        patterns = (*language.dates, *NUMERIC_DATES) if is_date else (*language.texts, *NUMBERS)
        text = random.choice(patterns).format(day=day, hour=hour, minute=minute)
        options[text] = f"2026-10-{day}T{hour}:00:00+00:00" if is_date else ""
    times = [*filter(None, options.values())]
    may_have_opt_out = len(times) == len(options) - 1 > 1  # `test_option_dates.py` covers this exception
    return draw_options(random, language) if len(options) < 2 or may_have_opt_out else options


def type_line(office: Office, language: Language, question: str, options: Sequence[str]) -> None:
    office.does("Lea", f"{language.command} training {question} {', '.join(options)}")


def type_quoted_line(office: Office, language: Language, question: str, options: Sequence[str]) -> None:
    office.does(
        "Lea", " ".join((language.command, "training", *(f"“{text}”" for text in (question, *options))))
    )


def send_form(office: Office, _: Language, question: str, options: Sequence[str]) -> None:
    fields = {"group": "training", "question": question, "options": "\n".join(options)}
    office.agrees("Lea", office.asks("Lea", "askgroup", Args.from_form(fields)))


def post_to_api(office: Office, _: Language, question: str, options: Sequence[str]) -> None:
    post = NewPoll(group="training", question=question, options=[*options])
    args = Args.from_form({"group": post.group, **post.to_fields()})
    token = TokenUse(1, "Script", question, digest=question)
    office.replies(replace(office.last, id=question, command=post.command, args=args, token=token))


@pytest.fixture(params=LANGUAGES)
def language(request: pytest.FixtureRequest, office: Office) -> Language:
    """Lea speaks it. She is a secretary who leads Training, and has an API token."""
    office.add_voting_lead("Lea", "secretary")
    office.does("Lea", "token Script as posting")
    office.does("Lea", f"language {request.param}")
    return LANGUAGES[request.param]


def read_poll(office: Office, number: int) -> QuickPoll:
    return expect(office.do(lambda tx: tx.quick_polls.get(number)))


@pytest.mark.parametrize("start", [type_line, type_quoted_line, send_form, post_to_api])
def test_a_poll_keeps_its_options_unless_each_names_a_day(
    office: Office, language: Language, start: Callable[[Office, Language, str, Sequence[str]], None]
) -> None:
    random = Random(f"{language.command} {start.__name__}")
    for number in range(1, ROUNDS + 1):
        options = draw_options(random, language)

        start(office, language, f"Option {number}?", [*options])

        poll = read_poll(office, number)
        are_dates = all(options.values())
        assert poll.options == tuple(options.values() if are_dates else options)
        assert (poll.dates, poll.several) == (are_dates, are_dates), options
        assert poll.closes_at - office.now == DEFAULT_POLL_DURATION, options


def test_a_vote_keeps_its_options(office: Office, language: Language) -> None:
    random = Random(language.command)
    for number in range(1, ROUNDS + 1):
        options = [*draw_options(random, language)]

        office.does("Lea", f"motion training “Option {number}?” “{'” “'.join(options)}”")

        assert [option.names[0][1] for option in get_vote(office, number).rule.options] == options


def test_an_added_option_stays_as_typed_or_is_a_date_among_dates(office: Office, language: Language) -> None:
    random = Random(language.command)
    for number in range(1, ROUNDS + 1):
        has_dates = number % 2 == 0
        first_options = ("2026-10-01 10:00", "2026-10-02 10:00") if has_dates else ("Tea", "Coffee")
        send_form(office, language, f"Option {number}?", first_options)
        (text, time), *_ = draw_options(random, language).items()

        office.fills("Lea", "addoption", {"poll": str(number), "option": text})

        expected = time if has_dates else text  # a date poll refuses any other text
        assert read_poll(office, number).options[2:] == ((expected,) if expected else ()), text
