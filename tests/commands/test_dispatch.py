"""Every command runs once, reading from a snapshot or in the writer. A refusal changes nothing."""

import asyncio
from collections.abc import Callable
from dataclasses import replace
from uuid import uuid4

import pytest

from bot.args import Args, split_command
from bot.commands.command import Command, Param, Takes
from bot.commands.context import Context
from bot.commands.registry import Registry, Router
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.ports import Overloaded
from bot.requests import Reply
from bot.service.dispatch import Dispatcher
from tests.rigs.office import REGISTRY, WORDS, Office

pytestmark = pytest.mark.usefixtures("ana")

ANSWER = Param("answer", Takes.WORD, "Answer", optional=True)


def press(
    office: Office, handler: Callable[[Context], Reply], writes_if: Callable[[Context], bool], *args: str
) -> Reply:
    """Presses a button for a command with this handler, and returns the reply."""
    router = Router()
    router.add(REGISTRY.commands["home"])
    router.add(Command("try", handler, (Action.HELP,), "Try", "try", (ANSWER,), writes_if=writes_if))
    registry = Registry([router], [WORDS("en")])
    office._dispatch = Dispatcher(office.store, office.seals, registry, WORDS, "http://x.test", lambda: None)
    return office.asks("Ana", "try", Args.from_button(*args))


def language(office: Office) -> str:
    return office.do(lambda tx: next(m for m in tx.people.find_by_name("Ana")).language)


def test_a_command_runs_once_and_uses_a_write_transaction_only_if_it_writes(
    office: Office, monkeypatch: pytest.MonkeyPatch
) -> None:
    seen: list[str] = []

    def handler(ctx: Context) -> Reply:
        seen.append(ctx.text("answer"))
        if ctx.text("answer"):
            ctx.tx.people.set(ctx.member.id, language="fr")
        return ctx.done("Done")

    press(office, handler, lambda ctx: "answer" in ctx.values, "yes")
    assert (seen, language(office)) == (["yes"], "fr")

    monkeypatch.setattr(office.store, "run", None)
    assert not press(office, handler, lambda ctx: "answer" in ctx.values).refused
    assert seen == ["yes", ""]


def test_a_form_that_is_sent_again_is_carried_out_once(office: Office) -> None:
    seen: list[str] = []

    def handler(ctx: Context) -> Reply:
        seen.append(ctx.text("answer"))
        return ctx.done("Done")

    press(office, handler, lambda _: True)
    for form, answer in (("a", "yes"), ("a", "yes"), ("a", "no"), ("b", "yes"), ("", "yes"), ("", "yes")):
        asked = replace(office.last, id=uuid4().hex, args=Args.from_form({"answer": answer}), form=form)
        assert "Done" in office.gets(asked)
    assert seen == ["", "yes", "no", "yes", "yes", "yes"]


def test_a_refusal_undoes_what_was_written_before(office: Office) -> None:
    def handler(ctx: Context) -> Reply:
        ctx.tx.people.set(ctx.member.id, language="fr")
        raise Refusal("Not now.")

    assert press(office, handler, lambda _: True).refused
    assert language(office) == "en"


def test_a_store_that_does_not_answer_a_question_is_busy(
    office: Office, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("bot.service.handler.service.STORE_TIMEOUT_SECONDS", 0)
    monkeypatch.setattr(office.store, "read", lambda _: asyncio.Event().wait())
    with pytest.raises(Overloaded):
        office.says("Ana", "votes")


def test_a_yes_never_answers_an_older_question_because_the_store_was_busy(
    office: Office, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def refuse(*_: object, **__: object) -> None:
        raise Overloaded

    office.says("Ana", "join training")
    office.says("Ana", "update training The guide on packaging is finished.")
    assert "Withdraw update 1?" in office.says("Ana", "withdraw 1")
    with monkeypatch.context() as busy:
        busy.setattr(office.store, "run", refuse)
        assert not office.asks("Ana", *split_command("votes")).refused
    office.says("Ana", "yes")
    assert "packaging" in office.says("Ana", "updates training")


@pytest.mark.parametrize("number", ["#9999", "#99999999999999"])
def test_an_unknown_member_number_is_refused_like_an_unknown_name(office: Office, number: str) -> None:
    office.member("Clerk", "secretary")

    assert f"No one called “{number}” was found" in office.says(
        "Clerk", f"role training {number} as observer"
    )
