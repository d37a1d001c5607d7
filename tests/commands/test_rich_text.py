"""Every command keeps the links, tables and files of a chat message, or names them."""

import re
import sqlite3
from contextlib import closing
from dataclasses import replace
from itertools import count
from pathlib import Path

import pytest

from adapters.text.prose import read_markdown
from bot.args import Args, split_command
from bot.commands.command import Command, Param, Takes
from bot.commands.fitting import FREE_TEXT_TYPES
from bot.commands.params import format_example
from bot.commands.parsing import NameMatcher, assign_words
from bot.domain.backgrounds import BackgroundSubject
from bot.domain.groups.groups import Role
from bot.domain.people.people import IdentityKey, Platform
from bot.domain.prose import Run
from bot.reply_json import encode_reply
from bot.requests import ConversationKey, Reply, Request, Written
from bot.sources import Sent
from bot.views import Card
from tests.rigs.command_words import write_tokens
from tests.rigs.office import HOME, REGISTRY, WORDS, Office, as_card, as_form, find_group, read_untouched
from tests.rigs.room import words

pytestmark = pytest.mark.slow

ADDRESS = "https://example.org/d/7?a_b=1"
TITLE = "Minutes of May, as sent"
"""It has a comma, and two words that are keywords of commands."""
LINK = f"[{TITLE}]({ADDRESS})"
SPELLED = f"{TITLE} ({ADDRESS})"
TABLE = "| Depot | Pallets |\n| --- | --- |\n| Goma | 120 |"
_NUMBERS = count()


def send(
    office: Office, line: str, shape: str, *files: Run, name: str = "Ana", is_addressed: bool = True
) -> Reply:
    """Sends a message as a platform does: as a plain line, and in a shape that is given as Markdown."""
    key = IdentityKey(Platform.WEB, "web", name)
    here = ConversationKey(Platform.WEB, "web", name, personal=True)
    request = Request(f"m{next(_NUMBERS)}", key, here, *split_command(line), source=Sent(is_addressed))
    return office.replies(replace(request, written=Written(line, read_markdown(shape), files)))


def write(office: Office, shape: str, *files: Run, is_addressed: bool = True) -> Reply:
    """The same with the line that Teams sends. A table at the end is only in the shape, as in Slack."""
    line = "\n".join(line.plain_text for line in read_markdown(shape) if not line.is_row)
    return send(office, line, shape, *files, is_addressed=is_addressed)


def read(reply: Reply) -> str:
    view = reply.view
    return "\n".join((view.title, *words(view.body if isinstance(view, Card) else view.intro)))


def read_update(office: Office) -> str:
    return office.do(lambda tx: tx.updates.list_latest(None, 1)[0].text)


def read_output(office: Office) -> tuple[str, str]:
    (output,) = office.do(lambda tx: tx.outputs.list_latest(None))
    return output.title, output.latest.url


@pytest.fixture
def hall(office: Office) -> Office:
    office.add_voting_lead("Ana", "secretary")
    office.says("Ana", "meeting new “Autumn meeting” date 2026-11-02 09:00")
    return office


@pytest.mark.parametrize(
    ("line", "shape", "kept"),
    [
        ("update training: “See it” now", "update training: “See **it**” now", "“See **it**” now"),
        ("update training “See it”", "update training “See **it**”", "See **it**"),
        ("update training “ See it ”", "update training “ See **it** ”", "See **it**"),
        ("update training: Done:AB", "update training:\nDone:\n- A\n- B", "Done:\n- A\n- B"),
        ("update training: 🎉 *Done* :)", "**update training:** 🎉 **Done** :)", "🎉 **Done** :)"),
        (
            "update training:\n1. 1 truck\n2. 2 vans",
            "update training:\n1. 1 truck\n2. **2** vans",
            "1. 1 truck\n2. **2** vans",
        ),
        ("update training: Ask <@7|Bo_Li> now", "update training: Ask Bo Li **now**", "Ask Bo Li **now**"),
        (f"update training: Read {ADDRESS}.", f"update training: Read {LINK}.", f"Read {LINK}."),
        (f"update training: Read {LINK}.", f"update training: Read {LINK}.", f"Read {LINK}."),
        ("update training: Stock:", f"update training: Stock:\n{TABLE}", f"Stock:\n{TABLE}"),
        ("update training “Stock”", f"update training “Stock”\n{TABLE}", f"Stock\n{TABLE}"),
        ("update training", f"update training\n{TABLE}", TABLE),
        (
            "update training: Stock: Thanks",
            f"update training: Stock:\n{TABLE}\nThanks",
            f"Stock:\n{TABLE}\nThanks",
        ),
        ("update training: A\tB\n1\t2", "update training: A\tB\n1\t2", "A\tB\n1\t2"),
    ],
)
def test_a_shaped_text_keeps_its_shape_however_the_line_differs(
    hall: Office, line: str, shape: str, kept: str
) -> None:
    answer = encode_reply(hall.agrees("Ana", send(hall, line, shape)))

    assert read_update(hall) == kept
    assert "left out" not in answer
    assert "could not be included" not in answer


def test_a_guessed_update_keeps_link_and_table_until_it_is_posted(hall: Office) -> None:
    text = f"We trained **24 drivers** in Goma last week, see {LINK}\n{TABLE}"
    card = as_card(write(hall, text, is_addressed=False).view)

    for _ in range(2):
        if not hall.do(lambda tx: tx.updates.list_latest(None, 1)):
            button = next(button for button in card.buttons if "update" in button.command)
            card = as_card(hall.asks("Ana", button.command, Args.from_button(*button.args)).view)

    assert read_update(hall) == text


@pytest.mark.parametrize(
    ("shape", "title"),
    [
        (f"output training “Guide” {LINK}.", "Guide"),
        (f"output training Field guide {LINK}", "Field guide"),
        (f"output training {LINK}", TITLE),
        (
            f"output [Training](https://example.org/t) [Guide](https://example.org/g) {ADDRESS}",
            "Guide (https://example.org/g)",
        ),
    ],
)
def test_an_address_is_taken_from_behind_a_title_of_several_words(
    hall: Office, shape: str, title: str
) -> None:
    write(hall, shape)

    assert read_output(hall) == (title, ADDRESS)


def test_an_attached_file_is_the_address_of_an_output(hall: Office) -> None:
    answer = read(write(hall, "output training “Guide”", Run("Guide.docx", url=ADDRESS)))

    assert read_output(hall) == ("Guide", ADDRESS)
    assert "Only a link to Guide.docx is saved" in answer


@pytest.mark.parametrize("shown", [TITLE, ADDRESS])
def test_a_question_has_title_and_address_whichever_the_line_shows(hall: Office, shown: str) -> None:
    send(hall, f"motion training Do we adopt {shown}?", f"motion training Do we adopt {LINK}?")

    vote = hall.do(lambda tx: tx.votes.get(1))
    assert vote
    assert {text for _, text in vote.rule.question} == {f"Do we adopt {SPELLED}?"}


def test_the_links_of_a_group_get_their_titles(hall: Office) -> None:
    write(hall, f"links training {LINK}\n[example.org/a/lo…](https://example.org/a/long)")

    links = hall.do(lambda tx: tx.groups.list_links(find_group(tx).id))
    assert [(link.title, link.url) for link in links] == [
        (TITLE, ADDRESS),
        ("example.org", "https://example.org/a/long"),
    ]


def test_a_name_is_only_the_title_and_the_answer_names_the_address(hall: Office) -> None:
    answer = read(write(hall, f"name [Ana Reyes]({ADDRESS})"))

    assert hall.do(lambda tx: [member.name for member in tx.people.find_by_name("Ana")]) == ["Ana Reyes"]
    assert f"was left out: the link Ana Reyes ({ADDRESS})" in answer


@pytest.mark.parametrize("line", ["item “Stock”", "item", "close 9 Enough", "groups", "blorb"])
def test_an_answer_a_form_and_a_refusal_name_a_table_and_a_file_without_a_place(
    hall: Office, line: str
) -> None:
    said = read(write(hall, f"{line}\n{TABLE}", Run("map.png")))

    assert "Files are not stored here, so map.png could not be included" in said
    assert "was left out: the table “Depot | Pallets · Goma | 120”" in said


def test_a_proposal_keeps_the_address_and_names_the_table_also_after_its_press(hall: Office) -> None:
    proposal = write(hall, f"decide 1 We adopt {LINK}\n{TABLE}", is_addressed=False)
    assert proposal.is_question

    answer = hall.agrees("Ana", proposal)

    assert [entry.text for entry in hall.do(lambda tx: tx.decisions.of_meeting(1))] == [f"We adopt {SPELLED}"]
    for reply in (proposal, answer):
        assert "was left out: the table “Depot" in read(reply)


def test_the_button_that_opens_a_form_keeps_the_shape_of_its_text(hall: Office) -> None:
    text = f"Read **this**: {LINK}"
    hall.joins("Ana", Role.LEAD, group="procurement")
    command, *args = write(hall, f"preview-report “{text}”").opens

    assert read_untouched(as_form(hall.asks("Ana", command, Args.from_button(*args)).view))["text"] == text


def test_a_reason_after_its_keyword_keeps_its_shape(hall: Office) -> None:
    hall.open_motion("Ana", "training “Adopt it?”")
    reason = f"“the list” is **wrong**:\n- see {LINK}\n- and ours\n{TABLE}"

    answer = write(hall, f"vote 1 no because {reason}")

    assert [remark.markdown for remark in hall.do(lambda tx: tx.remarks.of_vote(1))] == [reason]
    assert "Reason: “the list” is wrong:\nsee Minutes" in read(answer)


def test_a_background_keeps_its_shape(hall: Office) -> None:
    hall.says("Ana", "motion training “Adopt it?”")

    write(hall, f"background vote 1 Read {LINK}\n{TABLE}")

    assert hall.do(lambda tx: tx.backgrounds.get(BackgroundSubject.VOTE, 1)).text == f"Read {LINK}\n{TABLE}"


def _is_address(param: Param) -> bool:
    return param.name in ("link", "address")


CASES = [
    (command.name, param.name)
    for command in REGISTRY.commands.values()
    for param in command.params
    if param.takes in FREE_TEXT_TYPES or _is_address(param)
]
BEFORE = (
    "meeting new “Autumn meeting” date 2026-11-02 09:00",
    "item “Warehouses”",
    "motion training “Adopt it?”",
    "open 1",
    "motion training “Sell it?”",
    "comment 1 Old words",
    "vote 1 no",
    "update training: Old words",
    "decide 1 Old words",
    "discussion 1 Old words",
    "call training 2026-09-17 15:00 https://meet.example.org/a",
    "call-election sag sag-ngo until “in 9d”",
    "nominate 1 Ana",
)
NUMBERS = {"redraft": "2", "translate": "2", "correct-decision": "1.1", "correct-discussion": "1.1"}
NAMES = {
    Takes.GROUP: NameMatcher(["training"]),
    Takes.ORGANISATION: NameMatcher([HOME]),
    Takes.MEETING: NameMatcher([]),
    Takes.TEXT: NameMatcher([]),
}


@pytest.fixture(scope="module")
def prepared(tmp_path_factory: pytest.TempPathFactory) -> Office:
    """A closed office with one of each thing that the examples of the help name."""
    with Office(tmp_path_factory.mktemp("prepared")) as office:
        office.add_voting_lead("Ana", "secretary", "chair")
        other = office.member("Ana Reyes", "secretary")
        office.do(lambda tx: tx.people.set(other.id, mail="ana@example.org"))
        for line in BEFORE:
            office.does("Ana", line)
    return office


def write_with_link(office: Office, command: Command, name: str) -> str:
    """The example of a command, about the things that exist, with a titled link in one of its values."""
    example = office.do(lambda tx: format_example(WORDS("en"), command, tx.community))
    _, args = REGISTRY.resolve(*split_command(example.replace("partnerships", "training")))
    values, _ = assign_words(command, args, REGISTRY.keywords, NAMES)
    for param in command.params:
        if param.name == name:
            values[name] = LINK if _is_address(param) else f"{values.get(name, 'Read')} {LINK}"
        elif not param.keyword and values.get(param.name, "").replace(".", "").isdecimal():
            values[param.name] = NUMBERS.get(command.name, "1")
    if name == "reason":
        values.pop("report", None)  # a group that closes gives one or the other
    tokens = write_tokens(command, values)
    return " ".join((command.name, *(f"“{t}”" if " " in t and t != LINK else t for t in tokens)))


@pytest.mark.parametrize(("name", "param"), CASES)
def test_every_command_stores_the_address_behind_a_title_or_names_it(
    prepared: Office, tmp_path: Path, name: str, param: str
) -> None:
    with prepared.copy_to(tmp_path) as office:
        reply = office.agrees("Ana", write(office, write_with_link(office, REGISTRY.commands[name], param)))
    with closing(sqlite3.connect(tmp_path / "plenary.db")) as database:
        rows = [row for row in database.iterdump() if not re.match('INSERT INTO "(requests|questions)"', row)]
    stored = "\n".join(rows)
    answer = encode_reply(reply)

    is_refused = reply.refused and isinstance(reply.view, Card)
    assert ADDRESS in stored or ADDRESS in answer or is_refused, read(reply)
    assert "␣" not in stored
    assert "␣" not in read(reply)
