"""No form or picker offers something that is then refused for a right or a state. All commands are tried."""

from collections.abc import Iterator
from datetime import timedelta

import pytest

from bot.args import Args
from bot.commands.context import Context
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.domain.groups.groups import Role
from bot.domain.people.people import Platform
from bot.domain.policy import depends_on_group
from bot.domain.refusal import NotAllowed, Refusal
from bot.requests import Reply
from bot.service.handler import runner
from bot.sources import OpenedLink
from bot.views import Choice, Form, Input, Line
from tests.rights.world import World
from tests.rigs.office import REGISTRY, read_untouched

PICKERS = (
    "group",
    "vote",
    "meeting",
    "session",
    "item",
    "election",
    "call",
    "update",
    "seat",
    "entry",
    "action",
)
WORDS = "Bakotuwick depot"
VALUES = {"person": "me", "day": "2026-12-01", "moment": "2026-12-01 10:00", "period": "2026-12-01 10:00"}
"""What to enter, by the format of an input."""
ANSWERS = {
    "call-election": {"until": "2026-10-20 10:00"},
    "extend": {"until": "2026-12-01 10:00"},
    "role": {"person": "Alternate"},
}
"""What to enter for the commands that refuse the usual values."""
CAUSED_BY_ANOTHER_INPUT = {
    ("delegate", "Which organisation?"),
    ("end role", "{person} does not have the {role} role in {group}."),
    ("group", "This action is not available while {group} is {state}."),
    # These need the number of a preview.
    *(
        (name, "This text is no longer available.")
        for name in ("post-update", "join-and-post", "edit-preview")
    ),
    # A secretary without an organisation can still keep the report of an empty group as a draft.
    *((name, "{group} has no members yet.") for name in ("report", "report-from", "send-report")),
}
"""Commands and their refusals that another value in the same form would have avoided."""


class Sender:
    """Somebody who tries every option. The world rolls each request back."""

    def __init__(self, world: World, role: str, monkeypatch: pytest.MonkeyPatch) -> None:
        self.world = world
        self.role = role
        self.refusals: list[Refusal] = []
        self.tried = 0
        explain = runner.explain_refusal

        def record(ctx: Context, refusal: Refusal) -> Reply:
            if not isinstance(ctx.request.source, OpenedLink):  # otherwise it is the dry run of a button
                self.refusals.append(refusal)
            return explain(ctx, refusal)

        monkeypatch.setattr(runner, "explain_refusal", record)

    def send(self, command: str, args: Args) -> Reply:
        self.refusals.clear()
        reply = self.world.ask(Platform.WEB, self.role, "home", command, args)
        assert reply.view.title != "Something went wrong", (command, args)
        return reply

    def list_refused_options(self, command: str) -> Iterator[str]:
        form = self.send(command, Args.from_names({OPEN_FORM_FIELD: "yes"})).view
        if not isinstance(form, Form):
            return
        pickers = [field for field in form.inputs if isinstance(field, Choice) and field.name in PICKERS]
        choices = [(picker.name, value) for picker in pickers for value, _ in picker.options]
        declared = self.world.commands[command]
        if not choices and declared.subject is None and not (declared.hidden or declared.reads):
            choices = [("", "")]
        for name, value in choices:
            if refusal := self.pick(form, name, value):
                yield f"{command} {name}={value}: {refusal}"

    def pick(self, form: Form, name: str, value: str) -> Refusal | None:
        self.tried += 1
        answer = self.send(form.command, Args.from_form(fill_in(form) | ({name: value} if name else {}))).view
        if isinstance(answer, Form) and not self.refusals:  # the picker was only the first step
            self.send(answer.command, Args.from_form(fill_in(answer)))
        return next((one for one in self.refusals if not is_about_input(form.command, name, one)), None)


def fill_in(form: Form) -> dict[str, str]:
    fields = read_untouched(form)
    for field in form.inputs:
        if isinstance(field, Choice) and field.name == "role":  # the right to “member” depends on the person
            fields["role"] = next(
                role for role, _ in field.options if role in (Role.OBSERVER, Role.FOCAL_POINT)
            )
        elif not (field.optional or fields.get(field.name)):
            fields[field.name] = invent_value(field)
    return fields | ANSWERS.get(form.command, {})


def invent_value(field: Input) -> str:
    if isinstance(field, Choice):
        return field.options[0][0]
    return VALUES.get(field.holds, WORDS) if isinstance(field, Line) else WORDS


def is_about_input(command: str, picker: str, refusal: Refusal) -> bool:
    if (command, str(refusal)) in CAUSED_BY_ANOTHER_INPUT:
        return True
    if isinstance(refusal, NotAllowed):
        return False
    return refusal.about not in ("", picker) or WORDS in refusal.phrase.values.values()


@pytest.mark.slow
@pytest.mark.timeout(600)
@pytest.mark.parametrize("role", ["person", "delegate", "lead", "chair", "body-chair", "secretary"])
def test_no_option_is_refused_for_a_right_or_a_state(
    world: World, role: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    sender = Sender(world, role, monkeypatch)
    commands = [one for one in world.commands.values() if one.params and not one.is_for_ballot]

    refused = [line for command in commands for line in sender.list_refused_options(command.name)]

    assert sender.tried > 20
    assert not refused, "\n".join(refused)


@pytest.mark.slow
@pytest.mark.timeout(600)
@pytest.mark.parametrize("days", [61, 64], ids=["during", "after"])
def test_nor_is_an_option_refused_during_or_after_the_meeting(
    world: World, days: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(world, "now", world.now + timedelta(days=days))
    test_no_option_is_refused_for_a_right_or_a_state(world, "secretary", monkeypatch)


def test_the_group_on_which_a_right_depends_is_the_first_parameter() -> None:
    simple = (command for command in REGISTRY.commands.values() if command.is_simple)
    assert {command.params[0].name for command in simple if depends_on_group(command.actions[0])} == {"group"}


def test_ballots_have_no_preconditions_to_check() -> None:
    assert [one.name for one in REGISTRY.commands.values() if one.is_for_ballot and one.requires] == []
