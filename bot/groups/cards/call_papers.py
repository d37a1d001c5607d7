"""Renders what connects a call with its *papers*: the two updates that are its agenda and its notes."""

from bot.domain.groups.calls import Call
from bot.domain.groups.updates import CallPart, Update
from bot.domain.people.people import Member
from bot.facts.calls import is_for_everybody
from bot.facts.groups import list_postable_groups
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Button, Element, Link, Style, Text, join_facts

AGENDA_COMMAND = "call-agenda"
NOTES_COMMAND = "call-notes"
DETAILS_COMMAND = "show-call"
ACTION_COMMAND = "call-action"
MAX_QUOTED_CHARACTERS = 600
MAX_QUOTED_LINES = 8


def call_details_button(call_id: int, l10n: Localizer) -> Button:
    return l10n.button("View call", DETAILS_COMMAND, str(call_id))


def list_paper_buttons(tx: Transaction, call: Call, lead: Member, l10n: Localizer) -> list[Button]:
    """Returns the buttons with which somebody who runs the call's group writes its agenda and its notes."""
    group = tx.groups.get(call.group_id)
    if call.cancelled_at or is_for_everybody(tx, group.id) or group not in list_postable_groups(tx, lead):
        return []
    buttons = []
    if call.is_ahead(tx.now):
        has_agenda = tx.updates.find_of_call(call.id, CallPart.AGENDA) is not None
        label = l10n.words("Edit agenda") if has_agenda else l10n.words("Add agenda")
        buttons.append(Button(label, AGENDA_COMMAND, (str(call.id),), form=True))
    if call.has_begun(tx.now):
        has_notes = tx.updates.find_of_call(call.id, CallPart.NOTES) is not None
        label = l10n.words("Edit notes") if has_notes else l10n.words("Add notes")
        buttons.append(Button(label, NOTES_COMMAND, (str(call.id),), form=True))
    return buttons


def quote_agenda(tx: Transaction, call: Call, l10n: Localizer) -> list[Element]:
    """Quotes the beginning of a call's agenda. Empty if it has none."""
    agenda = None if call.cancelled_at else tx.updates.find_of_call(call.id, CallPart.AGENDA)
    if agenda is None:
        return []
    excerpt = l10n.prose(agenda.markdown).cut(characters=MAX_QUOTED_CHARACTERS, lines=MAX_QUOTED_LINES)
    return [l10n.text("Agenda", Style.SUBHEADING), excerpt]


def render_call_line(tx: Transaction, update: Update, l10n: Localizer, url: str) -> list[Text]:
    """Says of which call an update is the agenda or the notes. Empty for any other update."""
    call = tx.calls.get(update.call_id) if update.call_id else None
    if call is None:
        return []
    if update.call_part is CallPart.AGENDA:
        label = l10n.say("Agenda for the call on {at}", at=call.starts_at)
    else:
        label = l10n.say("Notes from the call on {at}", at=call.starts_at)
    link = Link(l10n.words("View call"), f"{url}/calls/{call.id}")
    return [l10n.paragraph(*join_facts(label, (link,)), style=Style.MUTED)]
