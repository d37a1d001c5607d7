"""A retry gets the stored reply, also if a replica of the previous release has stored it or reads it."""

import json
from dataclasses import replace

import pytest
from sqlalchemy import delete

from bot.placements import Settles, UntilRedrawn
from bot.ports import Transaction
from bot.reply_json import decode_reply, encode_reply
from bot.requests import AnswerSlot, Reply
from bot.service.handler.idempotency import load_reply, store_reply
from bot.views import Card, Form
from store.schema.record import requests
from tests.rigs.office import Office

CARD = Card("Posted", (), "en")
every_reply = pytest.mark.parametrize(
    "reply",
    [
        Reply(CARD, is_saved=True, slot=AnswerSlot("update:1", "5a17")),
        Reply(CARD, is_question=True).as_step(),
        Reply(Form("Update", "update", (), "Post", "en")),
        Reply(CARD, placement=UntilRedrawn()),
    ],
    ids=["receipt", "preview", "form", "sign-up"],
)


def assert_same(loaded: Reply | None, reply: Reply) -> None:
    """Compares by `repr`, because `==` ignores `is_saved` and `is_step`."""
    assert repr(loaded) == repr(reply)


def store_like_previous_release(tx: Transaction, reply: Reply) -> None:
    tx.requests.store_answer("key", encode_reply(reply))
    if not reply.is_saved:
        tx.requests.store_answer("key:unsaved", "yes")
    if isinstance(reply.view, Card) and reply.view.is_step:
        tx.requests.store_answer("key:step", "yes")
    if reply.slot:
        tx.requests.store_answer("key:slot", f"{reply.slot.key} {reply.slot.digest}")


def load_like_previous_release(tx: Transaction) -> Reply:
    reply = decode_reply(tx.requests.get_answer("key") or "")
    if not tx.requests.get_answer("key:unsaved"):
        reply = replace(reply, is_saved=True)
    if tx.requests.get_answer("key:step"):
        reply = reply.as_step()
    if slot := tx.requests.get_answer("key:slot"):
        reply = replace(reply, slot=AnswerSlot(*slot.split()))
    return reply


@every_reply
def test_a_reply_is_complete_without_the_extra_rows(office: Office, reply: Reply) -> None:
    """So the next release can stop writing them."""
    office.do(lambda tx: store_reply(tx, "key", reply))
    office.do(lambda tx: tx._sql.execute(delete(requests).where(requests.c.id != "key")))

    assert_same(office.do(lambda tx: load_reply(tx, "key")), reply)


@every_reply
def test_a_reply_of_the_previous_release_is_read(office: Office, reply: Reply) -> None:
    office.do(lambda tx: store_like_previous_release(tx, reply))

    assert_same(office.do(lambda tx: load_reply(tx, "key")), reply)


@every_reply
def test_the_previous_release_reads_a_reply(office: Office, reply: Reply) -> None:
    office.do(lambda tx: store_reply(tx, "key", reply))

    assert_same(office.do(load_like_previous_release), reply)


def test_a_stored_reply_has_only_keys_that_the_previous_release_knows() -> None:
    stored = json.loads(encode_reply(Reply(CARD, placement=Settles(lasts=True))))

    assert stored.keys() == {"is", "view", "public", "refused", "is_redrawn", "created"}
