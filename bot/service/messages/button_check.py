"""Finds the buttons of a private message or a page that their reader would be refused.

It checks only the rights and `Command.requires`. A dry run of each handler would make redrawing too slow.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass

from bot.commands.access import MemberActor
from bot.commands.command import Command
from bot.commands.context import Context
from bot.commands.parsing import assign_words
from bot.commands.preconditions import predict_refusal
from bot.commands.registry import Registry
from bot.commands.values import build_name_matchers
from bot.domain.people.people import Identity, IdentityKey, Member, Platform
from bot.phrases import Localizers, fit_localizers
from bot.ports import Transaction
from bot.ports.votes import Seals
from bot.requests import Args, ConversationKey, Request
from bot.service.after_vote import AFTER_VOTE
from bot.views import Button

FindRefused = Callable[[Transaction, Member, Iterable[Button]], set[Button]]
"""Returns the buttons that this member would be refused."""

# Placeholders. Looking up the reader's account would make every message depend on the table of accounts.
_ANY_ACCOUNT = IdentityKey(Platform.WEB, "", "")
_PRIVATE_CHAT = ConversationKey(Platform.WEB, "", "", personal=True)


@dataclass(frozen=True, slots=True)
class ButtonCheck:
    registry: Registry
    seals: Seals
    localizers: Localizers

    def find_refused(self, tx: Transaction, reader: Member, buttons: Iterable[Button]) -> set[Button]:
        actor = MemberActor(tx, reader, admitted=True)
        return {button for button in buttons if self._is_refused(tx, reader, actor, button)}

    def _is_refused(self, tx: Transaction, reader: Member, actor: MemberActor, button: Button) -> bool:
        named = self.registry.commands.get(button.command)
        if named is None or named.is_for_ballot:  # a link needs no check, and a ballot must stay fast
            return False
        meant, args = self.registry.resolve(button.command, Args.from_button(*button.args))
        command = self.registry.commands_for(tx.community)[(meant or named).name]
        if not command.is_open_to(actor):
            return True
        if not command.has_preconditions:
            return False

        ctx = self._build_context(tx, reader, actor, command, args)
        names = build_name_matchers(ctx, command.params)
        words, _ = assign_words(command, args, self.registry.keywords, names)
        return predict_refusal(ctx, words) is not None

    def _build_context(
        self, tx: Transaction, reader: Member, actor: MemberActor, command: Command, args: Args
    ) -> Context:
        localizers = fit_localizers(self.localizers, tx.community)
        return Context(
            tx=tx,
            seals=self.seals,
            after_vote=AFTER_VOTE,
            request=Request("", _ANY_ACCOUNT, _PRIVATE_CHAT, command.name, args),
            command=command,
            identity=Identity(0, _ANY_ACCOUNT, reader.id),
            member=reader,
            actor=actor,
            l10n=localizers(reader.language),
            localizers=localizers,
            commands=self.registry.commands_for(tx.community),
            url="",
        )
