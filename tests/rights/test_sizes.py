"""No value makes Plenary work in proportion to its size, with any command and any way in."""

import cProfile
import pstats
from collections.abc import Iterator
from dataclasses import replace

import pytest

from bot.args import Args, split_command
from bot.commands.command import Command
from bot.domain.people.people import Platform
from bot.reply_json import encode_reply
from bot.requests import Reply, Request
from tests.crowd.screens import read_view
from tests.rights.world import World

HUGE = "x" * 20_000 + " word ab\n" * 60_000
"""Its beginning is cheap to give back, and its other words would each cost several calls."""
SHORT_LINES = "".join(f"word {number}\n" for number in range(2000))
"""It is just below the size limit."""


def build_request(world: World, command: str, args: Args, role: str = "secretary") -> Request:
    request = world.request(Platform.SLACK, role, "home", command, args)
    return replace(request, form="form") if args.fields else request


def count_calls(world: World, request: Request) -> tuple[Reply, int]:
    """The reply, and how many function calls it took."""
    with cProfile.Profile() as profile:
        reply = world.loop.run_until_complete(world.dispatcher(request))
    return reply, pstats.Stats(profile).total_calls  # type: ignore[attr-defined]


def list_ways_in(command: Command) -> Iterator[tuple[str, Args]]:
    yield split_command(f"{command.name} {HUGE}")
    yield command.name, Args.from_button("1", HUGE)
    for name in (*(param.name for param in command.params), "other"):
        yield command.name, Args.from_form({name: HUGE})
        yield command.name, Args.from_names({name: HUGE})


def test_a_huge_value_is_refused_without_being_read(world: World) -> None:
    for command in world.commands.values():
        for name, args in list_ways_in(command):
            reply, calls = count_calls(world, build_request(world, name, args))

            case = (command.name, *args.by_name)
            assert reply.refused, case
            assert "too long" in read_view(reply.view).casefold(), case
            assert calls < 20_000, case
            assert len(encode_reply(reply)) + sum(map(len, reply.unsaved_texts)) < 50_000, case


@pytest.mark.parametrize(
    ("command", "fields"),
    [
        ("askgroup", {"group": "training", "question": "Which?", "options": SHORT_LINES}),
        ("poll", {"question": "Which?", "options": SHORT_LINES}),
        ("snooze", {"until": SHORT_LINES}),
        ("plan-meeting", {"title": "Autumn", "date": SHORT_LINES}),
        ("move call", {"call": "1", "repeat": SHORT_LINES}),
    ],
)
def test_many_lines_in_a_form_are_not_read_as_dates(
    world: World, command: str, fields: dict[str, str]
) -> None:
    request = build_request(world, command, Args.from_form(fields))
    count_calls(world, request)  # loads the vocabulary

    reply, calls = count_calls(world, request)

    assert reply.refused
    assert calls < 600_000


@pytest.mark.parametrize("opening", ["poll Which?", "motion training Which?", "groups", "help", "timezone"])
def test_many_typed_lines_are_not_compared_with_each_other_or_with_every_choice(
    world: World, opening: str
) -> None:
    request = build_request(world, *split_command(f"{opening}\n{SHORT_LINES}"), role="delegate")
    count_calls(world, request)

    _, calls = count_calls(world, request)

    assert calls < 1_500_000


@pytest.mark.parametrize("is_typed", [False, True])
def test_up_to_the_limit_a_refused_text_comes_back_whole(world: World, *, is_typed: bool) -> None:
    text = f"{'a_b ' * 4998}The end."
    form = Args.from_form({"group": "training", "text": text})
    command, args = split_command(f"announce {text}") if is_typed else ("announce", form)

    reply, _ = count_calls(world, build_request(world, command, args))

    assert len(text) == 20_000
    assert "The end." in encode_reply(reply)


def test_a_longer_text_comes_back_cut_and_is_measured_by_its_own_limit(world: World) -> None:
    fields = {"group": "training", "text": f"The start. {'word ' * 4000}The end."}

    reply, _ = count_calls(world, build_request(world, "announce", Args.from_form(fields)))

    assert reply.view.title == "The text is too long (20019 characters, maximum 3000)"
    assert reply.about == "text"
    assert "The start." in read_view(reply.view)
    assert "The end." not in encode_reply(reply)


def test_a_huge_ballot_is_not_repeated(world: World) -> None:
    args = Args.from_form({"vote": "5", "choice": "Lima > Rome " * 2000})

    reply, _ = count_calls(world, build_request(world, "vote", args, role="delegate"))

    assert reply.refused
    assert "Lima" not in encode_reply(reply)


@pytest.mark.parametrize(
    ("command", "name", "length"),
    [
        ("send-report", "text", 20_000),
        ("edit-minutes", "report", 100_000),
        ("correct-parts", "text-agenda", 100_000),
    ],
)
def test_a_field_that_allows_more_reaches_its_command(
    world: World, command: str, name: str, length: int
) -> None:
    args = Args.from_form({"group": "training", "meeting": "1", name: f"{'x' * length}\n"})

    reply, _ = count_calls(world, build_request(world, command, args))

    assert "too long" not in read_view(reply.view).casefold()
