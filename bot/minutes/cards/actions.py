"""Cards about actions and their owners (RULES §3)."""

from __future__ import annotations

from bot.domain.meetings.actions import ActionPoint
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.facts.people import name_organisation
from bot.facts.to_do import has_owner
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Button, Card, Person, Spans, Strong, Style, Text

IN_TITLE = 60
"""Characters of an action that the title of its message shows."""


def name_action(action: ActionPoint, l10n: Localizer, text: str) -> Spans:
    return l10n.say("Action {number}. {text}", number=action.id, text=text)


def render_action(tx: Transaction, action: ActionPoint, l10n: Localizer, *, numbered: bool = True) -> Text:
    facts: Spans = l10n.say("{owner}, until {at}", owner=_name_owner(tx, action, l10n), at=action.due_at)
    if action.done_at is not None:
        facts = (*facts, " — ", *l10n.say("done {at}", at=action.done_at))
    elif action.is_overdue(tx.now):
        facts = (*facts, " — ", Strong(l10n.words("late")))
    name = name_action(action, l10n, action.text) if numbered else (action.text,)
    return l10n.paragraph(*name, " — ", *facts)


def _name_owner(tx: Transaction, action: ActionPoint, l10n: Localizer) -> Spans:
    person = Person(tx.people.member(action.member_id).name)
    if action.done_at is None and not has_owner(tx, action):
        if not tx.erasures.is_known(action.member_id):
            return l10n.say("no owner")
        return l10n.say("no owner ({person} has left)", person=person)
    organisation = name_organisation(tx, action.organisation_id)
    if not organisation:
        return (person,)
    return l10n.say("{person} ({organisation})", person=person, organisation=organisation)


def build_done_button(action: ActionPoint, l10n: Localizer) -> Button:
    return l10n.button("Done: action {number}", "done", str(action.id), number=action.id)


def build_reassign_button(action: ActionPoint, l10n: Localizer) -> Button:
    return l10n.button("New owner: action {number}", "reassign", str(action.id), form=True, number=action.id)


def render_due_action(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    """Reminds the owner of an action, or tells them that it is theirs. None once it is done."""
    action = tx.actions.get(prompt.subject_id)
    if action is None or action.done_at or action.member_id != member.id or not has_owner(tx, action):
        return None
    task = l10n.excerpt(action.text, IN_TITLE)
    title = l10n.words("Your action: {task}", task=task)
    when = l10n.text("Due {at}.", at=action.due_at)
    if action.is_overdue(tx.now):
        title = l10n.words("Your action is late: {task}", task=task)
        when = l10n.text("It was due {at}.", Style.NOTICE, at=action.due_at)
    meeting = tx.meetings.get(action.meeting_id) if action.meeting_id else None
    return l10n.card(
        title,
        l10n.paragraph(action.text) if task != action.text else None,
        l10n.text("Agreed at {meeting}.", Style.MUTED, meeting=meeting) if meeting else None,
        when,
        l10n.button("Done", "done", str(action.id)),
    )


def render_taken_action(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, url: str
) -> Card | None:
    """Tells the former owner, because a mail cannot be edited and an edit in a chat goes unnoticed."""
    action = tx.actions.get_even_withdrawn(prompt.subject_id)
    if action is None or (action.member_id == member.id and action.withdrawn_at is None):
        return None
    return render_action_over(tx, prompt, member, l10n, url)


def render_action_over(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str
) -> Card | None:
    """Says that an action is done, or that it is no longer the reader's."""
    action = tx.actions.get_even_withdrawn(prompt.subject_id)
    if action is None:
        return None
    fate = (
        l10n.text("It was done {at}.", at=action.done_at)
        if action.done_at
        else l10n.text("It is no longer yours.")
    )
    return l10n.card(l10n.words("Your action"), l10n.paragraph(action.text), fate)
