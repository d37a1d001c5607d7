"""A button or form that Plenary no longer knows changes nothing, and gives its text back."""

from dataclasses import replace

import pytest

from bot.args import Args, split_command
from bot.domain.groups.groups import Role
from bot.facts.questions import Question, TextAnswer
from bot.requests import Reply
from bot.sources import OpenedLink
from bot.views import Button, Prose
from tests.rigs.office import Office, as_card
from tests.rigs.reading import lines

pytestmark = pytest.mark.usefixtures("ana")

TEXT = "The road to Goma is shut"
OUT_OF_DATE = "This button is out of date"


def sends(office: Office, command: str, args: Args, **how: object) -> Reply:
    """Ana's answer, which must be the refusal, and must come without a new event in the log."""
    office.says("Ana", "help")
    office.do(lambda tx: tx.log.number_events(1000))

    reply = office.replies(replace(office.last, id="old", command=command, args=args, **how))

    assert not office.do(lambda tx: tx.log.number_events(1000))
    assert reply.refused
    assert reply.view.title == OUT_OF_DATE
    assert "Nothing was changed." in lines(reply.view)
    assert reply.view.buttons == [Button("Home", "home")]
    return reply


def list_quotes(reply: Reply) -> list[str]:
    return [part.words for part in as_card(reply.view).body if isinstance(part, Prose)]


@pytest.mark.parametrize(
    "button",
    [
        ("correct-passage", "1", "2"),
        ("gone",),
        ("jion", "training"),  # typed, it would be corrected to “join”
        ("I", "would like to join training"),  # typed, it would be a sentence
        ("rejoindre", "training"),  # only a typed name of “join”
        ("post-update", "1", "training", "2"),  # one argument too many
    ],
    ids=lambda button: button[0],
)
def test_an_unknown_button_is_not_guessed(office: Office, button: tuple[str, ...]) -> None:
    command, *args = button

    assert list_quotes(sends(office, command, Args.from_button(*args))) == []


@pytest.mark.parametrize(
    ("command", "fields"),
    [
        ("correct-passage", {"meeting": "1", "number": "2", "text": TEXT}),
        ("correct", {"meeting": "1", "language": "en", "agenda-was": "0f3a", "text-agenda": TEXT}),
        ("links", {"group": "training", "edit": "all", "links": TEXT}),
        ("item", {"title": TEXT, "change": "yes", "minutes": "20"}),
    ],
)
def test_an_outdated_form_gives_its_text_back(office: Office, command: str, fields: dict[str, str]) -> None:
    office.joins("Ana", Role.REPRESENTATIVE, Role.LEAD, founder=True)

    reply = sends(office, command, Args.from_form(fields), form="1", in_chat=True)

    assert list_quotes(reply) == [TEXT]


def test_the_button_of_an_outdated_question_gives_its_text_back(office: Office) -> None:
    button = Args.from_names({"text": TEXT, "sure": "yes"}).to_button()

    assert list_quotes(sends(office, "gone", Args.from_button(*button))) == [TEXT]


def test_neither_a_choice_nor_a_code_is_given_back(office: Office) -> None:
    fields = {"choice": "Ana first, then Ben", "code": "abcde fghjk"}

    assert list_quotes(sends(office, "gone", Args.from_form(fields), form="1", in_chat=True)) == []


def test_the_text_in_an_outdated_link_is_not_shown_as_the_readers(office: Office) -> None:
    assert list_quotes(sends(office, "gone", Args.from_names({"text": TEXT}), source=OpenedLink())) == []


@pytest.mark.parametrize("typed", ["Save it", "yes", "no", TEXT])
def test_a_typed_answer_to_an_outdated_question_does_not_fail(office: Office, typed: str) -> None:
    button = Button("Save it", "gone", ("1",))
    question = Question((button,), proposed=button, no=button, text=TextAnswer("gone", "text", ()))
    office.says("Ana", "help")
    office.do(lambda tx: tx.last_questions.put(tx.accounts.get(office.last.identity), question.dump()))

    reply = office.asks("Ana", *split_command(typed), is_addressed=False)

    assert reply.view.title == OUT_OF_DATE
    assert (TEXT in lines(reply.view)) is (typed == TEXT)
