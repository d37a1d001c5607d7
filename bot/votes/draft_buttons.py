"""Decides what somebody can do with a draft vote, for its preview in a chat and for its page."""

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from bot.args import Args
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.routine import Routine
from bot.domain.policy import Action, Actor, is_allowed
from bot.domain.profiles import Body
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.agenda import was_on_agenda
from bot.facts.item_votes import is_for_those_present
from bot.facts.routine import is_step_automatic
from bot.facts.versions import find_newer_version, is_expected_to_open
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Button, Style, Text
from bot.votes.cards import drafts
from bot.votes.cards.version_choice import build_choice_buttons, may_choose_version
from bot.votes.lookup import can_be_added_to_agenda, may_change_draft, may_open_vote
from bot.votes.opening import find_opening_obstacle
from bot.votes.room import ASK_ALL_COMMAND
from bot.votes.switching import find_switch_obstacle


class DraftOffer(NamedTuple):
    buttons: list[Button]
    """They open the vote, put the draft on an agenda, or change the draft."""
    opening_note: Text | None
    """Why the draft cannot be opened now, or who will open it. None if the actor has the button."""


def build_draft_offer(
    tx: Transaction, actor: Actor, vote: Vote, l10n: Localizer, *, is_agenda_first: bool = False
) -> DraftOffer:
    number = str(vote.id)
    opening_offer = offer_opening(tx, actor, vote, l10n)
    if isinstance(opening_offer, Button):
        buttons = [opening_offer]
        opening_note = None
    else:
        buttons = []
        opening_note = opening_offer or drafts.render_who_opens(tx, vote, l10n)
    if may_add_to_agenda(tx, actor, vote):
        hand_in = l10n.button("Add vote to agenda", "hand in", number)
        buttons = put_first(hand_in, buttons) if is_agenda_first else [*buttons, hand_in]
    if list_other_meetings(tx, actor, vote):
        form_args = Args.from_names({"vote": number, OPEN_FORM_FIELD: "yes"})
        buttons.append(l10n.button("Add to a later meeting", "hand in", *form_args.to_button(), form=True))
    buttons += _offer_newer_version(tx, actor, vote, l10n)
    if can_edit_draft(tx, actor, vote):
        buttons.append(l10n.button("Edit", "redraft", number, form=True))
    if is_for_those_present(tx, vote):
        buttons.append(l10n.button("Ask all members instead", ASK_ALL_COMMAND, number))
    return DraftOffer(buttons, opening_note)


def put_first(first: Button, others: Sequence[Button]) -> list[Button]:
    """Returns the buttons with `first` at the front, as the only primary one."""
    return [replace(first, style=Style.PRIMARY), *(replace(button, style=Style.NORMAL) for button in others)]


def offer_opening(tx: Transaction, actor: Actor, vote: Vote, l10n: Localizer) -> Button | Text | None:
    """Returns the button *Open voting*, or a text that says why the draft cannot be opened now.

    None if the vote is not a draft, or if the actor may not open it.
    """
    if vote.state is not VoteState.DRAFT or not may_open_vote(actor, vote):
        return None
    if obstacle := find_opening_obstacle(tx, vote):
        return l10n.explain(obstacle)
    # No button is needed if Plenary will open the vote by itself during its meeting.
    if vote.opens_at and vote.opens_at > tx.now and is_step_automatic(tx, Routine.OPEN, vote.id):
        return drafts.render_who_opens(tx, vote, l10n)
    return l10n.button("Open voting", "open", str(vote.id), style=Style.PRIMARY)


def may_add_to_agenda(tx: Transaction, actor: Actor, vote: Vote) -> bool:
    """Whether the actor can add a draft to the agenda now. The secretariat can even add to a closed one."""
    if tx.elections.of_vote(vote.id):
        return False
    is_for_agenda = vote.meeting_id is not None and vote.rule.body == Body.PLENARY
    if is_for_agenda and is_allowed(actor, Action.ADMINISTER):
        return not was_on_agenda(tx, vote)
    return can_be_added_to_agenda(tx, vote)


def list_other_meetings(tx: Transaction, actor: Actor, vote: Vote) -> list[Meeting]:
    """Returns the other planned meetings on whose agenda the actor could put a draft that is on none yet."""
    if (
        vote.rule.body != Body.PLENARY
        or vote.item_id
        or was_on_agenda(tx, vote)
        or tx.elections.of_vote(vote.id)
    ):
        return []
    return [
        meeting
        for meeting in tx.meetings.upcoming()
        if meeting.id != vote.meeting_id
        and (tx.agenda.get_freeze(meeting.id) is None or is_allowed(actor, Action.ADMINISTER))
    ]


def can_edit_draft(tx: Transaction, actor: Actor, vote: Vote) -> bool:
    """Whether the actor can edit the vote as a draft. The text of a rerun or an election's vote is fixed."""
    is_fixed = (
        tx.elections.of_vote(vote.id) is not None or tx.vote_history.find_original_id(vote.id) is not None
    )
    return vote.state is VoteState.DRAFT and not is_fixed and may_change_draft(tx, actor, vote)


def _offer_newer_version(tx: Transaction, actor: Actor, vote: Vote, l10n: Localizer) -> list[Button]:
    """Returns the button that switches an endorsement to a newer version, if the actor can do that now."""
    if not (find_newer_version(tx, vote) and is_expected_to_open(tx, vote)):
        return []
    if not may_choose_version(tx, actor, vote) or find_switch_obstacle(tx, actor, vote):
        return []
    switch, _ = build_choice_buttons(tx, vote, l10n)
    return [replace(switch, style=Style.NORMAL)]
