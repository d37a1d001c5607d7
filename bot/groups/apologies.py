"""Tells the hosts of a call that a member cannot come, or can come after all."""

from __future__ import annotations

from bot.domain.groups.calls import Call
from bot.domain.keys import join_key
from bot.facts.people import describe_member
from bot.groups.cards import call_names
from bot.groups.cards.call_names import write_title
from bot.groups.cards.calls import CallNotification, describe_call, omit_title
from bot.notifications.notification import RenderContext
from bot.notifications.options import Redraw, Timing
from bot.ports import Transaction
from bot.ports.outgoing import PlannedPrompt, PromptState
from bot.views import Card


class CallAnswer(CallNotification):
    """The base class of messages to the hosts about whether a member comes. Its deadline is the start."""

    timing = Timing.IN_WORKING_HOURS
    redraw = Redraw.BUTTONS_ONLY

    member_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        call = tx.calls.get(self.call_id)
        if call is None or call.starts_at != ctx.deadline or not call.is_ahead(tx.now):
            return None
        if not self._is_news(ctx, call):
            return None
        person = describe_member(tx, tx.people.member(self.member_id))
        wording = call_names.DECLINED if isinstance(self, CallDeclined) else call_names.REJOINED
        title = write_title(tx, call, wording, l10n, person=person)
        return l10n.card(title, describe_call(omit_title(tx, call), l10n))

    def _is_news(self, ctx: RenderContext, call: Call) -> bool:
        """Whether this is the member's last word, and differs from what the host has read."""
        if isinstance(self, CallDeclined) != (self.member_id in ctx.tx.calls.list_absent(call)):
            return False
        messages = _list_messages(ctx.tx, call, self.member_id)
        to_host = [one for one in messages if one.prompt.member_id == ctx.reader.id]
        if any(one.prompt.key == ctx.key for one in to_host[:-1]):
            return False
        read = [one.prompt for one in to_host if one.state is PromptState.SENT and one.prompt.key != ctx.key]
        return self.name != (read[-1].kind if read else CallRejoined.name)


class CallDeclined(CallAnswer):
    """Tells the hosts that a member cannot come to a call."""

    name = "call-missed"


class CallRejoined(CallAnswer):
    """Tells the hosts that a member who had declined can come after all."""

    name = "call-rejoined"


def _list_messages(tx: Transaction, call: Call, member_id: int) -> list[PlannedPrompt]:
    planned = tx.deliveries.list_about((CallDeclined.name, CallRejoined.name), call.id)
    current = (one for one in planned if one.prompt.deadline == call.starts_at)
    return [one for one in current if CallAnswer.from_prompt(one.prompt).member_id == member_id]


def write_next_key(tx: Transaction, call: Call, member_id: int) -> str:
    """The key for the next message about a member."""
    turn = len(_list_messages(tx, call, member_id))
    return join_key(CallDeclined.name, call.id, call.starts_at, member_id, "turn", turn)
