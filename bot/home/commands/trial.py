"""The button of the test message. It leaves a note in the store, for which `plenary doctor --try` waits."""

from __future__ import annotations

from datetime import timedelta

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.keys import join_key
from bot.domain.policy import Action
from bot.ports import Transaction
from bot.requests import Reply

TRIAL = "trial"
KEPT_FOR = timedelta(hours=1)

router = Router()


def is_pressed(tx: Transaction, code: str) -> bool:
    return tx.codes.peek(join_key(TRIAL, code), TRIAL) is not None


@router.command(
    "pong",
    Action.ADMINISTER,
    summary="Reply to a test message",
    example="pong 7f3a9c01",
    params=(Param("code", Takes.WORD, "Code"),),
    title="Test message",
    submit="Confirm receipt",
    effect=Effect.REPEATS,
    hidden=True,
)
def answer_trial(ctx: Context) -> Reply:
    ctx.tx.codes.issue(join_key(TRIAL, ctx.text("code")), TRIAL, {}, ctx.now + KEPT_FOR)
    return ctx.show(
        ctx.l10n.words("Reply received"),
        ctx.l10n.text("Plenary can send and receive messages."),
    )
