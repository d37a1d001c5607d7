"""The secretariat reminds everybody who has something to do."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.params import CONFIRM_PARAM
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.policy import Action
from bot.domain.prompts.arrivals import DeliveryStatus
from bot.domain.prompts.prompts import Prompt
from bot.domain.refusal import NotAllowed, Refusal
from bot.facts.votes import list_open_votes
from bot.people.cards.unreachable import CONNECTION_REASONS, UnreachablePeople
from bot.people.unreachable import select_unreachable
from bot.ports.outgoing import PlannedPrompt
from bot.prompts import previews
from bot.prompts.arrivals import find_arrivals
from bot.prompts.cards import reminders
from bot.prompts.kinds import REMINDERS
from bot.prompts.planning import list_reminders
from bot.requests import Reply
from bot.views import plain
from bot.votes.lead_reminders import offer_lead_reminder
from bot.votes.lookup import require_vote

router = Router()


@dataclass(frozen=True, slots=True)
class Nudge:
    """The answer to `nudge`, with the reminders to store and the number of people who get them."""

    reply: Reply
    prompts: Sequence[Prompt] = ()
    people: int = 0


def _prepare_nudge(ctx: Context) -> Nudge | None:
    """Calculates a confirmed nudge on the snapshot, so that ballots do not wait.

    If somebody acts in the meantime, their reminder is skipped when it is sent.
    """
    return _calculate_nudge(ctx) if ctx.has_confirmed else None


def _offer_missing(ctx: Context, refusal: Refusal) -> Refusal:
    """A lead is also offered their own reminder."""
    if not ctx.is_allowed(Action.SEE):
        return refusal
    own = [vote for vote in list_open_votes(ctx.tx) if offer_lead_reminder(ctx.tx, vote, ctx.actor, ctx.l10n)]
    if own:
        refusal = NotAllowed(
            "Only the secretariat can remind everybody.",
            remedy="You can send one reminder to your group’s voters.",
        )
        number = [str(own[0].id)] if len(own) == 1 else []
        refusal.offer("Remind non-responders", "remindvote", *number)
    return refusal.offer("Who has not voted", "votes", "missing")


@router.command(
    "nudge",
    Action.ADMINISTER,
    effect=Effect.REPEATS,
    summary="Remind everyone who still needs to vote or has something to do before the next meeting",
    example="nudge",
    params=(
        Param("vote", Takes.NUMBER, "Limit reminder to this vote", optional=True),
        CONFIRM_PARAM,
        Param("about", Takes.WORD, "Type of reminder", optional=True, keyword="for", key=True),
    ),
    writes_if=_prepare_nudge,
    helps=_offer_missing,
    title="Send reminders",
    submit="Send reminders",
    labels=("Remind non-responders",),
)
def nudge(ctx: Context) -> Reply:
    planned = ctx.writes_if_result if isinstance(ctx.writes_if_result, Nudge) else _calculate_nudge(ctx)
    if planned.prompts:
        ctx.tx.deliveries.plan(planned.prompts)
        ctx.log("nudged", "community", people=planned.people)
    return planned.reply


def _calculate_nudge(ctx: Context) -> Nudge:
    vote_id = require_vote(ctx).id if "vote" in ctx.values else None
    about = "vote" if vote_id else ctx.text("about")
    if about and about not in REMINDERS:
        raise Refusal("“{word}” is not a valid option for this command.", word=about).offer(
            "See what is missing", "desk"
        )
    only = REMINDERS.get(about)
    prompts = [
        reminder for reminder in list_reminders(ctx.tx, only, vote_id) if reminder.member_id != ctx.member.id
    ]
    if not prompts:
        why = ctx.l10n.text("Everyone has either responded or been reminded in the last 24 hours.")
        return Nudge(ctx.done("Nobody to remind", why, ctx.button("See what is missing", "desk")))
    arriving = previews.select_arriving(ctx, prompts)
    reached = {
        member: arrival for member, arrival in _foresee_arrivals(ctx, arriving).items() if not arrival.reason
    }
    others = {expect(prompt.member_id) for prompt in prompts} - reached.keys()
    lost = select_unreachable(ctx.tx, ctx.tx.people.list_by_ids(others))
    if not reached:
        return Nudge(Reply(reminders.render_nobody_reached(ctx.tx, lost, ctx.l10n)))
    if not ctx.has_confirmed:
        _confirm_reminders(ctx, [prompt for prompt in arriving if prompt.member_id in reached], reached, lost)
    chosen = previews.list_chosen(ctx, reached)
    # People whose connection is cut get their reminders once it works again.
    reminded = {*chosen, *(member.id for member, why in lost if why in CONNECTION_REASONS)}
    card = reminders.render_sent(ctx.tx, [reached[reader] for reader in chosen], lost, ctx.l10n)
    return Nudge(Reply(card), [prompt for prompt in arriving if prompt.member_id in reminded], len(chosen))


def _foresee_arrivals(ctx: Context, prompts: Iterable[Prompt]) -> dict[int, DeliveryStatus]:
    readers = {prompt.member_id: prompt for prompt in prompts if prompt.member_id is not None}
    return find_arrivals(ctx.tx, {member: PlannedPrompt(prompt) for member, prompt in readers.items()})


def _confirm_reminders(
    ctx: Context, prompts: list[Prompt], reached: Mapping[int, DeliveryStatus], lost: UnreachablePeople
) -> None:
    title = ctx.l10n.count("Remind {count} person?", "Remind {count} people?", len(reached))
    messages = previews.preview_messages(ctx, prompts)
    listed = reached.items() if len(reached) <= previews.MOST_TICKS else ()
    ways = {reader: previews.describe_way(ctx, ctx.tx.people.member(reader), c) for reader, c in listed}
    notes = reminders.render_lost(ctx.tx, lost, ctx.l10n)
    previews.confirm_sending(ctx, plain(title), ctx.l10n.words("Send reminders"), messages, ways, notes)
