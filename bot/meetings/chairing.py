"""Builds the replies for the person who chairs a meeting: the current agenda item and the next steps.

On the web, the meeting's page has these controls, in a panel called the “chair's desk”. In a chat they are
added to the replies. The “question buttons” are those for voting, such as *Ask the room*.
"""

from collections.abc import Iterator
from dataclasses import replace

from bot.commands.context import Context
from bot.domain.expecting import expect
from bot.domain.meetings.agenda import Item
from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.meetings import Meeting
from bot.domain.policy import Action
from bot.facts.agenda import list_agenda_items
from bot.facts.decisions import list_unopposed_winners, list_unused_motions
from bot.facts.meetings import find_current_meeting, read_meeting
from bot.facts.proceedings import find_current_item, read_progress
from bot.meetings.cards.agenda import render_progress
from bot.meetings.cards.chairing import build_next_buttons, build_question_buttons
from bot.minutes.cards.item_names import name_item
from bot.requests import Reply
from bot.views import Actions, Button, Card, Strong, Text
from bot.votes.cards.questions import describe_question
from bot.votes.cards.winners import describe_seat_outcome
from bot.votes.lookup import may_open_vote, may_see_vote


def show_progress(ctx: Context, meeting: Meeting) -> Reply:
    """Returns the reply that shows the current item. In a chat it has the buttons of the chair's desk."""
    progress = read_progress(ctx.tx, meeting)
    item = progress.current
    is_button_on_page = ctx.request.args.pressed and not ctx.in_chat
    if item and is_button_on_page:  # the web page already shows the next item and the buttons
        title = ctx.l10n.words("Now: {title}", title=name_item(ctx.tx, item, ctx.l10n))
        return ctx.show(title, *_render_unopposed(ctx, meeting, item))
    buttons = list(build_next_buttons(ctx.tx, meeting, ctx.l10n))
    if item and ctx.in_chat:
        buttons += (
            ctx.button("Add a note", "discussion", str(item.id), form=True),
            ctx.button("Assign action item", "item-action", str(item.id), form=True),
            *build_question_buttons(ctx.tx, ctx.actor, item, ctx.l10n),
        )
    return ctx.done(
        "Current agenda item",
        *render_progress(ctx.tx, meeting, ctx.l10n),
        *(_render_unopposed(ctx, meeting, item) if item else ()),
        Actions(tuple(buttons)),
        ctx.button("Record a decision", "decide", str(meeting.id)),
        ctx.button("Agenda", "agenda", str(meeting.id)),
        ctx.button("End meeting", "end-meeting", str(meeting.id)) if progress.next else None,
    )


def _render_unopposed(ctx: Context, meeting: Meeting, item: Item) -> Iterator[Text]:
    """Yields a line for each candidate who was elected unopposed under this item."""
    for winner in list_unopposed_winners(ctx.tx, meeting):
        if expect(ctx.tx.elections.get(winner.election_id)).item_id == item.id:
            yield ctx.l10n.paragraph(*describe_seat_outcome(ctx.tx, winner, ctx.l10n))


def offer_cancelling_motions(ctx: Context, decision: Entry) -> Iterator[Text | Button]:
    """Offers to cancel the item's motions in which nobody has voted, because a decision has replaced them."""
    item = ctx.tx.agenda.get(decision.item_id) if decision.item_id else None
    if item is None:
        return
    for vote in list_unused_motions(ctx.tx, item):
        if may_see_vote(ctx.tx, ctx.actor, vote) and may_open_vote(ctx.actor, vote):
            reason = ctx.l10n.words("Replaced by decision {number}.", number=decision.reference)
            yield ctx.l10n.text(
                "No one has taken part in vote {number}: {question}",
                number=vote.id,
                question=describe_question(vote.rule, ctx.l10n),
            )
            yield ctx.button("Cancel vote {number}", "void", str(vote.id), reason, number=vote.id)


def add_chair_controls(ctx: Context, reply: Reply, *, noted_item_id: int | None = None) -> Reply:
    """Adds the current item and the buttons for the next steps to a reply, if its reader chairs from a chat.

    `noted_item_id` is the id of the item under which a note has just been saved.
    """
    card = reply.view
    item = find_chaired_item(ctx)
    if item is None or not isinstance(card, Card):
        return reply
    meeting = read_meeting(ctx.tx, item.meeting_id)
    name = name_item(ctx.tx, item, ctx.l10n)
    step_buttons = (
        *build_next_buttons(ctx.tx, meeting, ctx.l10n, shows_title=True),
        ctx.button("Add a note", "discussion", str(item.id), form=True),
        *build_question_buttons(ctx.tx, ctx.actor, item, ctx.l10n),
    )
    title = card.title
    button_rows = [part for part in card.body if isinstance(part, Actions)]
    body = [part for part in card.body if part not in button_rows]
    if item.id == noted_item_id:
        item_ids = [other.id for other in list_agenda_items(ctx.tx, meeting)]
        number = item_ids.index(item.id) + 1
        title = ctx.l10n.words("Saved under agenda item {number}: {title}", number=number, title=name)
    else:
        body.append(ctx.l10n.text("Now: {title}", title=Strong(name)))
    # A card with `is_step` is replaced by the result of its first pressed button. This one must stay, because
    # the chair presses several of its buttons.
    new_card = replace(card, title=title, body=(*body, Actions(step_buttons), *button_rows), is_step=False)
    return replace(reply, view=new_card)


def find_chaired_item(ctx: Context) -> Item | None:
    """Returns the current item if the sender is in a chat and may run the meeting, and otherwise None.

    The web pages have the chair's desk instead.
    """
    # The chair and the secretaries have the permission `DECIDE`.
    if not (ctx.in_chat and ctx.is_allowed(Action.DECIDE)):
        return None
    meeting = find_current_meeting(ctx.tx)
    return find_current_item(ctx.tx, meeting.id) if meeting else None
