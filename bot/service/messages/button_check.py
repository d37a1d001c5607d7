"""Finds the buttons of a private message or a page that would be refused if their reader pressed them.

It checks only the reader's rights and the command's preconditions. A dry run of each handler would make it
too slow to render sent messages again.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass

from bot.args import Args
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
from bot.requests import ConversationKey, Request
from bot.service.after_vote import AFTER_VOTE_HOOKS
from bot.views import Button

FindRefusedButtons = Callable[[Transaction, Member, Iterable[Button]], set[Button]]
"""Returns those of the buttons that would be refused if this member pressed them."""

# Placeholders. A message is rendered again when a table that it has read changes. If this check looked up the
# reader's account, a change to any account would make every message due.
_ANY_ACCOUNT = IdentityKey(Platform.WEB, "", "")
_PRIVATE_CHAT = ConversationKey(Platform.WEB, "", "", personal=True)


@dataclass(frozen=True, slots=True)
class ButtonCheck:
    """Provides `find_refused`, which the code that builds messages and pages receives as a callback."""

    registry: Registry
    seals: Seals
    localizers: Localizers

    def find_refused(self, tx: Transaction, reader: Member, buttons: Iterable[Button]) -> set[Button]:
        # The reader's account is unknown here, so assume that the community accepts (has `admitted`) its
        # workspace.
        actor = MemberActor(tx, reader, admitted=True)
        return {button for button in buttons if self._is_refused(tx, reader, actor, button)}

    def _is_refused(self, tx: Transaction, reader: Member, actor: MemberActor, button: Button) -> bool:
        named_command = self.registry.commands.get(button.command)
        # A link has no command, and needs no check. A ballot is not checked, because it must stay fast.
        if named_command is None or named_command.is_for_ballot:
            return False
        # With its arguments, the button may lead to another command than the one that it names.
        resolved_command, args = self.registry.resolve(button.command, Args.from_button(*button.args))
        command_name = (resolved_command or named_command).name
        command = self.registry.commands_for(tx.community)[command_name]
        if not command.is_open_to(actor):
            return True
        if not command.has_preconditions:
            return False

        ctx = self._build_context(tx, reader, actor, command, args)
        name_matchers = build_name_matchers(ctx, command.params)
        words, _ = assign_words(command, args, self.registry.keywords, name_matchers)
        return predict_refusal(ctx, words) is not None

    def _build_context(
        self, tx: Transaction, reader: Member, actor: MemberActor, command: Command, args: Args
    ) -> Context:
        """Returns a context as if the reader had pressed the button in a private chat."""
        localizers = fit_localizers(self.localizers, tx.community)
        return Context(
            tx=tx,
            seals=self.seals,
            after_vote=AFTER_VOTE_HOOKS,
            request=Request(
                id="", identity=_ANY_ACCOUNT, conversation=_PRIVATE_CHAT, command=command.name, args=args
            ),
            command=command,
            identity=Identity(id=0, key=_ANY_ACCOUNT, member_id=reader.id),
            member=reader,
            actor=actor,
            l10n=localizers(reader.language),
            localizers=localizers,
            commands=self.registry.commands_for(tx.community),
            url="",
        )
