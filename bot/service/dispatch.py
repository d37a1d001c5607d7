"""Answers requests: who asks, what they mean, whether they may, what is done and what they read."""

from __future__ import annotations

import asyncio
import hashlib
import json
import logging
import secrets
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, replace
from typing import TypeVar

from bot.commands.access import Asker, find_actor
from bot.commands.context import Command, Context
from bot.commands.registry import Registry
from bot.commands.shaping import note_files
from bot.domain.people.people import Identity, Platform
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import replace_ids
from bot.facts.questions import Question, find_question
from bot.people.cards.enquiries import offer_secretariat
from bot.people.identities import identify_sender
from bot.phrases import Speech, Speeches
from bot.ports import CommitUnknown, Overloaded, Store, Transaction
from bot.ports.people import Caller, KnownPerson, NotIntroduced
from bot.ports.votes import Seals
from bot.prompts import previewing
from bot.reading.edits import read_edit
from bot.reading.reader import read_line, read_overheard
from bot.requests import LONGEST_LINE, Args, Reply, Request, decode_reply, encode_reply, split_command
from bot.service.answers import (
    answer_failure,
    answer_too_long,
    answer_unsure,
    ask_about_unused,
    fill_values,
    refusal_reply,
)
from bot.service.duties import AFTER_VOTE
from bot.views import Form

PATIENCE = 20.0
"""Seconds to wait for the database. After that the reader gets an answer, and the work may still be done.

The store refuses work that could not begin in eight, so that what began has at least twelve."""

NOTING = 1.0
"""Seconds that an answer waits until its question is stored."""

TYPED = "typed"
"""The command of a button that stands for a typed line, which is read again."""

T = TypeVar("T")

log = logging.getLogger("plenary.dispatch")

Dispatch = Callable[[Request], Awaitable[Reply]]


class Busy(Exception):
    """The store could not begin. Nothing was done, and the request may be sent again."""


class NotForUs(Exception):
    """People talk to each other, and there is nothing to answer."""


@dataclass(frozen=True, slots=True)
class Outcome:
    """The answer that a transaction gives."""

    reply: Reply
    stands: bool = True
    """whether what the transaction wrote is kept"""


class _Undone(Exception):
    """Makes the store roll back a transaction whose outcome does not stand."""

    def __init__(self, outcome: Outcome) -> None:
        super().__init__("rolled back")
        self.outcome = outcome


@dataclass(frozen=True, slots=True)
class Dispatcher:
    """Carries out requests, each in one transaction. `wake` is called after a commit."""

    store: Store
    seals: Seals
    registry: Registry
    speeches: Speeches
    url: str
    wake: Callable[[], None]
    mails: bool = False
    """whether people who have only a browser can get mail"""
    caller: Caller | None = None
    """sends news to webhooks"""

    async def __call__(self, request: Request) -> Reply:
        """The answer; raises `Busy`, and `NotForUs` if nobody asked. A refusal changes nothing."""
        try:
            if request.command == TYPED and request.args.pressed:
                word, args = split_command(request.args.source)
                request = replace(request, command=word, args=args)
            line = request.args.line
            if len(line) > LONGEST_LINE:
                return _to_whom_asked(request, answer_too_long(line, self._speech(request)))
            if not self._is_plain(request):
                understood = await self._understand(request)
                if isinstance(understood, Outcome):
                    await self._note_question(request, understood.reply)
                    return _to_whom_asked(request, understood.reply)
                request = understood
            command, args = self.registry.resolve(request.command or "home", request.args)
            if args is not request.args:
                request = replace(request, args=args)
            if command and command.lists and not (args.pressed or args.tokens or args.fields):
                command = self.registry.commands[command.lists]
            reply = await self._answer(request, command)
            return _to_whom_asked(request, _adapt_to_typing(reply, request, line) if line else reply)
        except Overloaded as error:
            raise Busy from error
        except NotForUs:
            raise
        except CommitUnknown as error:
            log.warning("outcome unknown: %s", error, extra={"command": _name_for_log(request)})
            return _to_whom_asked(request, answer_unsure(request, self._speech(request)))
        except Exception:  # the reader gets a reference, whatever went wrong
            reference = secrets.token_hex(4)
            log.exception("request failed", extra={"reference": reference, "command": _name_for_log(request)})
            return _to_whom_asked(request, answer_failure(request, reference, self._speech(request)))

    def _is_plain(self, request: Request) -> bool:
        """Whether it comes from a button or a form, or is a line that can mean only one thing.

        A button that opens a form again carries the line that asked for it, which may begin with any word.
        """
        if request.is_edit or (request.unasked and not request.args.pressed):
            return False
        command, args = self.registry.resolve(request.command or "home", request.args)
        if command is None:
            return bool(args.fields)
        return not args.line or not args.tokens or (command.casts and args.tokens[0].isdecimal())

    async def _understand(self, request: Request) -> Request | Outcome:
        """The command that somebody typed in plain words, or the answer that asks what they mean."""
        try:
            async with asyncio.timeout(PATIENCE):
                if request.unasked:
                    return await self.store.read(lambda tx: self._overhear(tx, request))
                return await self.store.read(lambda tx: self._interpret(tx, request, snapshot=True))
        except NotIntroduced:
            return await self._write(lambda tx: self._interpret(tx, request, snapshot=False))
        except TimeoutError as error:
            raise Busy from error

    def _interpret(self, tx: Transaction, request: Request, *, snapshot: bool) -> Request | Outcome:
        """First words that are no command show the start page."""
        start = replace(request, command="home", args=Args())
        is_new = not snapshot and tx.people.get_identity(request.identity) is None
        context = self._context(tx, request, self.registry.commands["home"], snapshot=snapshot)
        if (
            request.args.line
            and not request.is_edit
            and (answer := tx.requests.get_answer(context.request_key))
        ):
            return Outcome(decode_reply(answer))  # sent again, the same words would answer the next question
        try:
            line = request.args.line or " ".join((request.command, *request.args.tokens))
            command, args = (read_edit if request.is_edit else read_line)(line, context, self.registry)
        except Refusal as refusal:
            return start if is_new else Outcome(refusal_reply(refusal, context.speech), stands=False)
        is_unknown = is_new and self.registry.resolve(command, args)[0] is None
        return start if is_unknown else replace(request, command=command, args=args)

    def _overhear(self, tx: Transaction, request: Request) -> Request:
        """The command in what people say to each other. Only somebody who casts a ballot gets an answer."""
        context = self._context(tx, request, self.registry.commands["home"], snapshot=True)
        meant = read_overheard(request.args.line, context, self.registry)
        if meant is None:
            raise NotForUs
        command, args = meant
        return replace(request, command=command, args=args, unasked=not self.registry.commands[command].casts)

    def _context(self, tx: Transaction, request: Request, command: Command, *, snapshot: bool) -> Context:
        if request.unasked:
            who = _find_speaker(tx, request)
        else:
            who = identify_sender(tx, request, self.speeches, snapshot=snapshot)
        identity, member = who.identity, who.member
        return Context(
            tx, self.seals, AFTER_VOTE, request, command, identity, member,
            Asker(tx, member, admitted=who.admitted), self.speeches(member.language), self.speeches,
            self.registry.commands, self.url, self.mails, self.caller,
        )  # fmt: skip

    async def _answer(self, request: Request, command: Command | None) -> Reply:
        looked: object = None
        if command is None or command.reads or command.writes_if:
            try:
                async with asyncio.timeout(PATIENCE):
                    looked = await self._look_up(request, command)
            except TimeoutError as error:
                raise Busy from error
            if isinstance(looked, Outcome):
                if command is None or command.name != "thanks":  # the question before it stays open
                    await self._note_question(request, looked.reply)
                return looked.reply
        try:
            async with asyncio.timeout(PATIENCE):
                outcome = await self._write(
                    lambda tx: self._carry_out(tx, request, command, looked),
                    batched=command is not None and command.casts,
                )
        except TimeoutError as error:
            raise CommitUnknown("the database took too long") from error
        if outcome.stands:
            self.wake()
        else:
            await self._note_question(request, outcome.reply)
        return outcome.reply

    async def _note_question(self, request: Request, reply: Reply) -> None:
        """Stores the question of an answer that has written nothing else."""
        if not _is_private_message(request):
            return
        question = find_question(reply).dump()

        def find_outdated(tx: Transaction) -> Identity | None:
            identity = tx.people.get_identity(request.identity)
            return identity if identity and tx.questions.get(identity) != question else None

        try:
            async with asyncio.timeout(NOTING):
                if identity := await self.store.read(find_outdated):
                    await self.store.run(lambda tx: tx.questions.put(identity, question))
        except TimeoutError:
            log.warning("the last question was not stored, because the store is busy")
        except Exception:  # the reader gets the answer anyway
            log.warning("the last question was not stored", exc_info=True)

    async def _look_up(self, request: Request, command: Command | None) -> object:
        """The `Outcome` from a snapshot. If something must be written, what the command has prepared for it.

        New people are stored first, in a separate transaction, because preparing an answer may take a second
        and others want to vote.
        """
        try:
            return await self.store.read(lambda tx: self._look(tx, request, command))
        except NotIntroduced:
            await self.store.run(lambda tx: self._introduce(tx, request))
            self.wake()
        try:
            return await self.store.read(lambda tx: self._look(tx, request, command))
        except NotIntroduced:
            return None

    def _introduce(self, tx: Transaction, request: Request) -> None:
        self._context(tx, request, self.registry.commands["home"], snapshot=False)

    async def _write(
        self, work: Callable[[Transaction], T | Outcome], *, batched: bool = False
    ) -> T | Outcome:
        """Runs work that may write, and rolls it back if its outcome does not stand."""

        def keep(tx: Transaction) -> T | Outcome:
            found = work(tx)
            if isinstance(found, Outcome) and not found.stands:
                raise _Undone(found)
            return found

        try:
            return await self.store.run(keep, batched=batched)
        except _Undone as undone:
            return undone.outcome

    def _look(self, tx: Transaction, request: Request, command: Command | None) -> object:
        context = self._context(tx, request, command or self.registry.commands["home"], snapshot=True)
        if command is None:
            return Outcome(self._unknown(request, context.speech))
        if found := self._fill(context):
            return found
        try:
            return (command.writes_if and command.writes_if(context)) or self._handle(context)
        except Refusal as refusal:
            return Outcome(refusal_reply(refusal, context.speech), stands=False)

    def _carry_out(
        self, tx: Transaction, request: Request, command: Command | None, prepared: object
    ) -> Outcome:
        """Carries out a command and stores the answer, so that a repeated request gets the same one."""
        context = self._context(tx, request, command or self.registry.commands["home"], snapshot=False)
        if command is None:
            return Outcome(self._unknown(request, context.speech))
        context.prepared, key = prepared, _answer_key(context)
        keeps_answer = not (command.repeatable or request.is_edit)  # an edit may bring back earlier words
        if keeps_answer and (answer := tx.requests.get_answer(key)):
            return Outcome(decode_reply(answer))
        outcome = self._fill(context) or self._handle(context)
        if outcome.stands and command.tells and (question := previewing.ask_before_telling(context)):
            return Outcome(question, stands=False)
        if outcome.stands and keeps_answer and not context.secret:
            tx.requests.store_answer(key, encode_reply(outcome.reply))
        if outcome.stands and _is_private_message(request):
            asked = Question() if context.secret else find_question(outcome.reply)
            tx.questions.put(context.identity, asked.dump())
        return outcome

    def _fill(self, ctx: Context) -> Outcome | None:
        """Fills the command's values; a form or a refusal if one is missing or wrong."""
        try:
            form = fill_values(ctx, self.registry.keywords)
        except Refusal as refusal:
            return Outcome(refusal_reply(refusal, ctx.speech), stands=False)
        return Outcome(form) if form else None

    @staticmethod
    def _handle(ctx: Context) -> Outcome:
        events = ctx.tx.log.appended
        try:
            reply = ctx.command.handler(ctx)
        except Refusal as refusal:
            return Outcome(refusal_reply(refusal, ctx.speech), stands=False)
        if not ctx.asked:
            raise AssertionError(f"{ctx.command.name} did not ask the policy")
        if ctx.tx.log.appended > events and (form := ask_about_unused(ctx)):
            return Outcome(form, stands=False)
        return Outcome(note_files(ctx, reply))

    def _speech(self, request: Request) -> Speech:
        """The language to use when the store is unavailable."""
        return self.speeches(request.hints.locale[:2])

    def _unknown(self, request: Request, speech: Speech) -> Reply:
        refusal = Refusal("I do not know “{word}”.", word=replace_ids(request.command)[:60])
        for command in self.registry.find_nearest(request.command):
            refusal.offer(phrase("{name}", name=speech.name("verb", command.name)), command.name)
        return refusal_reply(offer_secretariat(refusal.offer("Help", "help"), request.args.line), speech)


def _answer_key(ctx: Context) -> str:
    """Identifies what was asked. A form that is sent again with the same values is the same request."""
    request = ctx.request
    if not request.form:
        return ctx.request_key
    said = json.dumps((request.command, sorted(request.args.fields.items())))
    return f"{ctx.identity.id}:{request.form}:{hashlib.sha256(said.encode()).hexdigest()[:24]}"


def _adapt_to_typing(reply: Reply, request: Request, line: str) -> Reply:
    """Typed words may press a button, but have no message that its answer could replace, and open no form."""
    if isinstance(reply.view, Form):
        pressed = (request.command, *request.args.tokens)
        return replace(reply, opens=pressed if request.args.pressed else (TYPED, line))
    if request.is_edit:  # the answer to its earlier words can be replaced
        return reply
    return replace(reply, replaces=False) if reply.replaces and request.conversation.personal else reply


def _is_private_message(request: Request) -> bool:
    """Whether the answer continues a private conversation. Looking at a page does not."""
    is_page = request.identity.platform is Platform.WEB and not request.args.line and not request.args.pressed
    return request.conversation.personal and not (request.unasked or is_page or request.in_chat is False)


def _name_for_log(request: Request) -> str:
    """The command for the log, without what people say to each other."""
    return "" if request.unasked else request.command[:40]


def _to_whom_asked(request: Request, reply: Reply) -> Reply:
    """The reply. Raises `NotForUs` if people talked to each other, because they expect no answer."""
    if request.unasked and request.message:
        raise NotForUs
    return reply


def _find_speaker(tx: Transaction, request: Request) -> KnownPerson:
    """A known person who talks to others. This does not change where they get messages."""
    identity = tx.people.get_identity(request.identity)
    if identity is None:
        raise NotForUs
    member = tx.people.member(identity.member_id)
    return KnownPerson(identity, member, find_actor(tx, request.identity, member).admitted, noted=False)
