"""Renders a call in full: its agenda, who was there, its notes, its action items and earlier open ones."""

from collections.abc import Sequence

from bot.domain.groups.calls import Call
from bot.domain.groups.updates import CallPart
from bot.domain.meetings.actions import ActionPoint
from bot.domain.people.people import Member
from bot.domain.policy import Action, Actor, Target, is_allowed
from bot.domain.spelling import fold_text
from bot.facts.calls import is_for_everybody
from bot.groups.cards import calls, updates
from bot.groups.cards.call_papers import ACTION_COMMAND, list_paper_buttons
from bot.groups.cards.reports import render_update_files
from bot.groups.cards.update_lists import discussion_buttons
from bot.minutes.cards.actions import build_done_button, render_action
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Button, Card, Element, Style

MAX_NAMED_PEOPLE = 100
MAX_LISTED_ACTIONS = 20


def render_call_page(
    tx: Transaction, call: Call, reader: Member, actor: Actor, l10n: Localizer, url: str
) -> Card:
    """Renders the call for a confirmed member. A call for all members has only its time and its buttons."""
    card = calls.render_call(tx, call, l10n, reader=reader)
    if is_for_everybody(tx, call.group_id):
        return card
    earlier_actions = [
        action
        for action in tx.actions.list_open()
        if action.group_id == call.group_id and action.call_id != call.id and action.given_at < call.ends_at
    ]
    return l10n.card(
        card.title,
        *card.body,
        *_render_paper(tx, call, CallPart.AGENDA, l10n, url),
        *_render_attendance(tx, call, l10n),
        *_render_paper(tx, call, CallPart.NOTES, l10n, url),
        *_render_actions(tx, l10n.words("Action items"), tx.actions.of_call(call.id), actor, l10n),
        *_render_actions(tx, l10n.words("Still open from earlier"), earlier_actions, actor, l10n),
        *_list_lead_buttons(tx, call, reader, actor, l10n),
    )


def _render_paper(tx: Transaction, call: Call, part: CallPart, l10n: Localizer, url: str) -> list[Element]:
    paper = tx.updates.find_of_call(call.id, part)
    if paper is None:
        return []
    heading = l10n.words("Agenda") if part is CallPart.AGENDA else l10n.words("Notes")
    reply_count = tx.remarks.count_replies([paper.id])[paper.id]
    return [
        l10n.paragraph(heading, style=Style.HEADING),
        updates.render_author(tx, paper, l10n),
        l10n.prose(paper.markdown),
        *render_update_files(tx, paper, l10n, url),
        Actions((*discussion_buttons(paper, reply_count, l10n), *updates.history_buttons(paper, l10n))),
    ]


def _render_attendance(tx: Transaction, call: Call, l10n: Localizer) -> list[Element]:
    if call.cancelled_at or not call.has_begun(tx.now):
        return []
    people = tx.people.list_by_ids(tx.calls.list_present(call.id))
    names = sorted((person.name for person in people), key=fold_text)
    if names:
        line = l10n.paragraph(l10n.join_some(names[:MAX_NAMED_PEOPLE], len(names)))
    else:
        line = l10n.text("Nobody has checked in.", Style.MUTED)
    return [l10n.text("Who was there", Style.HEADING), line]


def _render_actions(
    tx: Transaction, heading: str, actions: Sequence[ActionPoint], actor: Actor, l10n: Localizer
) -> list[Element]:
    body: list[Element] = [l10n.paragraph(heading, style=Style.HEADING)] if actions else []
    for action in actions[:MAX_LISTED_ACTIONS]:
        body.append(render_action(tx, action, l10n))
        target = Target(group_id=action.group_id, member_id=action.member_id)
        if action.done_at is None and is_allowed(actor, Action.FINISH, target):
            body.append(Actions((build_done_button(action, l10n),)))
    return [*body, *l10n.count_more(len(actions) - MAX_LISTED_ACTIONS)]


def _list_lead_buttons(
    tx: Transaction, call: Call, reader: Member, actor: Actor, l10n: Localizer
) -> list[Button]:
    if call.cancelled_at or not is_allowed(actor, Action.RUN_GROUP, Target(group_id=call.group_id)):
        return []
    buttons = list_paper_buttons(tx, call, reader, l10n)
    if call.has_begun(tx.now):
        buttons.append(l10n.button("Assign action item", ACTION_COMMAND, str(call.id), form=True))
    return buttons
