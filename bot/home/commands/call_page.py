"""The command that shows a call with its agenda, its notes and its action items."""

from dataclasses import replace
from datetime import timedelta

from bot.commands.command import Effect
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.policy import Action
from bot.facts.calls import list_call_group_ids
from bot.groups.call_requests import CALL_PARAM, MAX_CALL_OPTIONS, build_call_options, resolve_call
from bot.groups.cards.call_papers import DETAILS_COMMAND
from bot.home.cards.call_page import render_call_page
from bot.requests import Reply

router = Router()

OFFERED_PAST = timedelta(days=90)
"""How far back the form's list of calls reaches. A search finds older ones."""


def _list_call_options(ctx: Context) -> list[tuple[str, str]]:
    calls = ctx.tx.calls.list_ending_after(list_call_group_ids(ctx.tx, ctx.member), ctx.now - OFFERED_PAST)
    nearest = sorted(
        (call for call in calls if not call.cancelled_at), key=lambda c: abs(c.starts_at - ctx.now)
    )
    return build_call_options(ctx, sorted(nearest[:MAX_CALL_OPTIONS], key=lambda call: call.starts_at))


@router.command(
    DETAILS_COMMAND,
    Action.SEE,
    effect=Effect.READS,
    hidden=True,
    summary="View a call’s agenda, notes and action items",
    example="show-call 1",
    params=(replace(CALL_PARAM, options=_list_call_options, can_name_by_day=False, comes_from="calls"),),
    title="View call",
    is_never_cut=True,
)
def show_call(ctx: Context) -> Reply:
    return Reply(render_call_page(ctx.tx, resolve_call(ctx), ctx.member, ctx.actor, ctx.l10n, ctx.url))
