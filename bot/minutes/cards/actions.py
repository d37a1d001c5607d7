"""Cards about actions and their owners (RULES §3)."""

from __future__ import annotations

from bot.domain.meetings.actions import ActionPoint
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.facts.people import name_organisation
from bot.facts.to_do import has_owner
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Button, Card, Person, Spans, Strong, Style, Text

IN_TITLE = 60
"""Characters of an action that the title of its message shows."""


def name_action(action: ActionPoint, speech: Speech, text: str) -> Spans:
    return speech.say("Action {number}. {text}", number=action.id, text=text)


def render_action(tx: Transaction, action: ActionPoint, speech: Speech, *, numbered: bool = True) -> Text:
    facts: Spans = speech.say("{owner}, until {at}", owner=_name_owner(tx, action, speech), at=action.due_at)
    if action.done_at is not None:
        facts = (*facts, " — ", *speech.say("done {at}", at=action.done_at))
    elif action.is_overdue(tx.now):
        facts = (*facts, " — ", Strong(speech.words("late")))
    name = name_action(action, speech, action.text) if numbered else (action.text,)
    return speech.paragraph(*name, " — ", *facts)


def _name_owner(tx: Transaction, action: ActionPoint, speech: Speech) -> Spans:
    person = Person(tx.people.member(action.member_id).name)
    if action.done_at is None and not has_owner(tx, action):
        if not tx.erasures.is_known(action.member_id):
            return speech.say("no owner")
        return speech.say("no owner ({person} has left)", person=person)
    organisation = name_organisation(tx, action.organisation_id)
    if not organisation:
        return (person,)
    return speech.say("{person} ({organisation})", person=person, organisation=organisation)


def build_done_button(action: ActionPoint, speech: Speech) -> Button:
    return speech.button("Done: action {number}", "done", str(action.id), number=action.id)


def build_reassign_button(action: ActionPoint, speech: Speech) -> Button:
    return speech.button(
        "New owner: action {number}", "reassign", str(action.id), form=True, number=action.id
    )


def render_due_action(
    tx: Transaction, prompt: Prompt, member: Member, speech: Speech, _url: str
) -> Card | None:
    """Reminds the owner of an action, or tells them that it is theirs. None once it is done."""
    action = tx.actions.get(prompt.subject_id)
    if action is None or action.done_at or action.member_id != member.id or not has_owner(tx, action):
        return None
    task = speech.excerpt(action.text, IN_TITLE)
    title = speech.words("Your action: {task}", task=task)
    when = speech.text("Due {at}.", at=action.due_at)
    if action.is_overdue(tx.now):
        title = speech.words("Your action is late: {task}", task=task)
        when = speech.text("It was due {at}.", Style.NOTICE, at=action.due_at)
    meeting = tx.meetings.get(action.meeting_id) if action.meeting_id else None
    return speech.card(
        title,
        speech.paragraph(action.text) if task != action.text else None,
        speech.text("Agreed at {meeting}.", Style.MUTED, meeting=meeting) if meeting else None,
        when,
        speech.button("Done", "done", str(action.id)),
    )


def render_taken_action(
    tx: Transaction, prompt: Prompt, member: Member, speech: Speech, url: str
) -> Card | None:
    """Tells the former owner, because a mail cannot be edited and an edit in a chat goes unnoticed."""
    action = tx.actions.get_even_withdrawn(prompt.subject_id)
    if action is None or (action.member_id == member.id and action.withdrawn_at is None):
        return None
    return render_action_over(tx, prompt, member, speech, url)


def render_action_over(
    tx: Transaction, prompt: Prompt, _member: Member, speech: Speech, _url: str
) -> Card | None:
    """Says that an action is done, or that it is no longer the reader's."""
    action = tx.actions.get_even_withdrawn(prompt.subject_id)
    if action is None:
        return None
    fate = (
        speech.text("It was done {at}.", at=action.done_at)
        if action.done_at
        else speech.text("It is no longer yours.")
    )
    return speech.card(speech.words("Your action"), speech.paragraph(action.text), fate)
