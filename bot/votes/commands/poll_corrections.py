"""The command that sends a changed poll to the people who got it by email."""

from __future__ import annotations

from dataclasses import replace

from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.policy import Action
from bot.domain.votes.quick_polls import QuickPoll
from bot.facts.groups import list_polled_ids
from bot.notifications.audience import list_reached_ids, list_recipients
from bot.notifications.reach import find_reach, render_reach
from bot.ports.outgoing import PromptState
from bot.requests import Reply
from bot.views import Button, Style, Text
from bot.votes.commands.poll_answers import POLL, find_editable_poll
from bot.votes.poll_notices import PollCorrected, find_mail_times

router = Router()

EDITED_EVENT = "poll-edited"


def offer_correction(ctx: Context, poll: QuickPoll) -> tuple[Text | Button, ...]:
    """For the answer to its author's change. It is empty if nobody has an outdated email."""
    _, readers = _prepare_correction(ctx, poll)
    if not readers:
        return ()
    notice = ctx.l10n.count_text(
        "{count} person received the poll by email and will not see this change.",
        "{count} people received the poll by email and will not see this change.",
        len(readers),
        Style.NOTICE,
    )
    return notice, ctx.button("Notify by email", "correctpoll", str(poll.id), style=Style.PRIMARY)


def _prepare_correction(ctx: Context, poll: QuickPoll) -> tuple[PollCorrected, set[int]]:
    """The correction for the latest edit, and the people whose latest email is older than that."""
    tx = ctx.tx
    mail_times = find_mail_times(tx, poll.id)
    events = tx.log.list_since(poll.opened_at, EDITED_EVENT) if mail_times else ()
    edit_times = [event.at for event in events if event.subject == Key.POLL.of(poll.id)]
    correction = PollCorrected(poll.id, len(edit_times))
    if not edit_times:
        return correction, set()
    outdated = {reader for reader, at in mail_times.items() if at <= edit_times[-1]}
    asked = list_polled_ids(tx, tx.groups.get(expect(poll.group_id)))
    untold = (outdated & asked) - _list_told(ctx, correction)
    return correction, list_reached_ids(
        tx, PollCorrected, list_recipients(tx, untold), can_send_email=ctx.can_send_email
    )


def _list_told(ctx: Context, correction: PollCorrected) -> set[int | None]:
    """The readers of this correction, and of earlier ones that wait and will say the same."""
    return {
        planned.prompt.member_id
        for planned in ctx.tx.deliveries.list_about(correction.list_names(), correction.poll_id)
        if planned.state is PromptState.NEW or correction.from_prompt(planned.prompt) == correction
    }


@router.command(
    "correctpoll",
    Action.BASICS,
    summary="Notify people who received a poll by email that it has changed",
    example="correctpoll 3",
    params=(replace(POLL, key=True),),
    title="Send a correction",
    hidden=True,
    submit="Notify by email",
    never_asks=True,
    requires=find_editable_poll,
)
def correct_poll(ctx: Context) -> Reply:
    """The offer has said how many get it, so it does not ask again."""
    poll = find_editable_poll(ctx)
    show = ctx.button("View poll", "answers", str(poll.id), "own")
    correction, readers = _prepare_correction(ctx, poll)
    if not readers:
        return ctx.show(ctx.l10n.words("There is no one left to notify about the correction"), show)
    reach = find_reach(
        ctx.tx, PollCorrected, readers, None, deadline=poll.closes_at, can_send_email=ctx.can_send_email
    )
    key = Key.POLL.of(poll.id, "corrected", correction.edits)
    correction.send(ctx.tx, readers, key=key, deadline=poll.closes_at)
    times = render_reach(reach, ctx.l10n, ctx.member.zone)
    return ctx.show(ctx.l10n.words("The correction is on its way"), times, show)
