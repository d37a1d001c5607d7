"""Builds the chair's desk: the page from which the chair and the secretariat run a meeting.

While the meeting takes place, the desk replaces its ordinary page for them. It shows one agenda item with its
notes, decisions, action items and votes. That is the current item, or the one in `?item=`.
`adapters.web.pages.chair_desk` handles its form.

A panel is the dict that describes an open vote. A show of hands is a short vote among those who are present.
"""

from collections.abc import Sequence
from datetime import datetime
from itertools import pairwise

from adapters.web.parts.hall import (
    build_hall,
    build_topic,
    describe_attendance,
    describe_time_left,
    list_recent_results,
)
from adapters.web.parts.vote_panel import build_vote_panel
from adapters.web.visits import Content, Visit
from bot.commands.access import has_right
from bot.domain.expecting import expect
from bot.domain.instants import to_local
from bot.domain.meetings.agenda import Item, SourceKind
from bot.domain.meetings.attendance import list_present
from bot.domain.meetings.decisions import join_notes
from bot.domain.meetings.meeting_progress import Progress, find_progress, is_under_way
from bot.domain.meetings.meetings import Meeting
from bot.domain.policy import Action
from bot.domain.spelling import hash_text
from bot.domain.votes.votes import COUNTED_STATES, Vote
from bot.facts.agenda import build_timetable
from bot.facts.early_close import is_show_of_hands_complete
from bot.facts.hall import find_show_of_hands_profile, is_show_of_hands, list_early_leavers
from bot.facts.item_votes import list_item_drafts
from bot.facts.proceedings import Proceedings, read_proceedings, read_progress
from bot.facts.routine import opens_with_item
from bot.facts.votes import find_draft_command, list_open_votes
from bot.meetings.cards.chairing import build_next_buttons, describe_next_item
from bot.meetings.cards.proxies import render_uncounted_proxies
from bot.meetings.cards.room_votes import render_latecomers
from bot.meetings.cards.sign_ups import render_participation
from bot.minutes.cards.actions import render_action
from bot.minutes.cards.decisions import build_decision_badge, describe_decision_with_hands
from bot.minutes.cards.item_names import name_item
from bot.ports import Transaction
from bot.views import Actions, Button, Element, plain
from bot.votes.cards.closing_buttons import build_closing_buttons
from bot.votes.cards.entered_ballots import build_enter_ballot_buttons
from bot.votes.cards.questions import describe_question
from bot.votes.cards.results import describe_outcome
from bot.votes.opening import find_opening_obstacle
from bot.votes.room import RoomNotReady, is_waiting_for_room

MAX_OTHER_VOTES = 3
"""How many open votes of other items the desk shows."""

OutcomeRow = tuple[str, str, Element, Button | None]
"""A decision or an action item: its badge's label and style, its text, and the button to change it."""


def build_chair_desk(tx: Transaction, number: int, visit: Visit) -> Content | None:
    """Builds the desk of the meeting with this number.

    Returns None if the meeting is not running, the reader may not chair it, or they have asked for the
    agenda.
    """
    meeting = tx.meetings.get(number)
    if meeting is None or not is_under_way(meeting, tx.now):
        return None
    if visit.query.get("view") == "agenda" or not visit.can_chair:
        return None
    hall = expect(build_hall(tx, meeting, visit))  # the state of the running meeting
    timetable = build_timetable(tx, meeting)
    items = [item for item, _ in timetable]
    progress = read_progress(tx, meeting)
    items_by_id = {str(item.id): item for item in items}
    item = items_by_id.get(visit.query.get("item", ""), progress.current)
    is_current = item == progress.current
    item_name = name_item(tx, item, visit.l10n) if item else ""
    # The item's decisions, votes and action items. The key None has those that belong to no item.
    proceedings = read_proceedings(tx, meeting)[item.id if item else None]
    item_votes = proceedings.votes if item else ()
    room_votes, other_votes = _split_open_votes(tx, meeting, item_votes)
    participation = render_participation(tx, expect(visit.member), meeting, visit.l10n)
    # One kind of agenda item reviews the action items that were carried over from earlier meetings.
    reviews_actions = item is not None and item.source_kind is SourceKind.ACTIONS
    return {
        "number": meeting.id,
        "title": visit.l10n.title(meeting),
        "link": meeting.link,
        "hall": hall,
        "room": describe_attendance(tx, meeting, visit.l10n),
        "uncounted": render_uncounted_proxies(tx, meeting, visit.l10n),
        "item": item,
        "name": item_name,
        "heading": f"{items.index(item) + 1}. {item_name}" if item else "",
        "is_current": is_current,
        "opens_vote": item and opens_with_item(tx, item),
        "left": describe_time_left(tx, item, visit) if item and is_current else "",
        # The group's report if the item is about one, and otherwise the item's background.
        "topic": build_topic(tx, meeting, item, visit) if item else None,
        "carried": (
            [render_action(tx, action, visit.l10n) for action in tx.actions.list_carried_over(meeting)]
            if reviews_actions
            else ()
        ),
        "notes": build_notes(tx, item, visit) if item else None,
        "rows": _list_outcome_rows(tx, proceedings, visit),
        "drafts": [_describe_draft(tx, vote, visit) for vote in list_item_drafts(tx, item)] if item else [],
        "panels": [_build_chair_panel(tx, meeting, vote, visit) for vote in room_votes],
        "other_panels": [
            _build_chair_panel(tx, meeting, vote, visit) for vote in other_votes[:MAX_OTHER_VOTES]
        ],
        "results": [
            (vote.id, describe_question(vote.rule, visit.l10n), describe_outcome(tx, vote, visit.l10n))
            for vote in _list_results(tx, meeting, item_votes)
        ],
        # These two are for the buttons *Take attendance* and *Ask the room*.
        "can_mark": has_right(tx, expect(visit.member), Action.ADMINISTER),
        "can_ask": is_current and find_show_of_hands_profile(tx) is not None,
        "previous": _describe_previous_item(tx, items, progress, visit),
        # A running meeting has exactly one such button: for the next item, or to end the meeting.
        "next": build_next_buttons(tx, meeting, visit.l10n, shows_title=item is not None)[0],
        "today": _list_todays_items(tx, meeting, timetable, progress, visit),
        # The reader's own attendance, as texts and as buttons.
        "own_lines": [part for part in participation if not isinstance(part, Actions)],
        "own_buttons": [
            button for part in participation if isinstance(part, Actions) for button in part.buttons
        ],
    }


def _describe_previous_item(
    tx: Transaction, items: Sequence[Item], progress: Progress, visit: Visit
) -> tuple[int, str] | None:
    """Returns the id of the item before the current one and the label for going back to it, or None.

    In the morning, before an item has begun, `progress` has no current item. The previous one is then the
    last item of the day before.
    """
    if progress.current:
        previous_by_item = {later: earlier for earlier, later in pairwise(items)}
        item = previous_by_item.get(progress.current)
    else:
        item = find_progress(items).current  # the item that began last, on whichever day
    return (item.id, describe_next_item(tx, item, visit.l10n)) if item else None


def build_notes(tx: Transaction, item: Item, visit: Visit) -> Content:
    """Returns the stored notes on an item, and when they were saved.

    "digest" goes into the name of the text area, so that browsers do not restore an outdated text.
    """
    notes = tx.decisions.list_notes(item.id)
    text = join_notes(notes)
    saved_at = to_local(notes[0].saved_at, visit.zone) if notes and notes[0].saved_at else None
    return {
        "text": text,
        "digest": hash_text(f"{item.id} {text}")[:8],
        "saved": visit.l10n.words("saved at {time}", time=f"{saved_at:%H:%M}") if saved_at else "",
    }


def _list_outcome_rows(tx: Transaction, proceedings: Proceedings, visit: Visit) -> list[OutcomeRow]:
    l10n = visit.l10n

    def change_button(command: str, reference: str) -> Button:
        return l10n.button("Change", command, reference)

    rows: list[OutcomeRow] = [
        (
            *build_decision_badge(decision, l10n),
            l10n.paragraph(*describe_decision_with_hands(decision, l10n)),
            change_button("decide", decision.reference),
        )
        for decision in proceedings.decisions
    ]
    for action in proceedings.actions:
        button = None if action.done_at else change_button("change-action", str(action.id))
        rows.append(
            (l10n.words("Action item"), "info", render_action(tx, action, l10n, numbered=False), button)
        )
    return rows


def _describe_draft(tx: Transaction, vote: Vote, visit: Visit) -> Content:
    """Describes a draft of the item. If it cannot be opened, the description says why, and what can help."""
    l10n = visit.l10n
    obstacle = find_opening_obstacle(tx, vote)
    remedies = obstacle.buttons if isinstance(obstacle, RoomNotReady) else ()
    may_mark = has_right(tx, expect(visit.member), Action.ADMINISTER)
    return {
        "number": vote.id,
        "obstacle": l10n.explain(obstacle) if obstacle else None,
        "is_waiting": is_waiting_for_room(tx, vote),
        "remedies": [
            Button(plain(l10n.phrase(label)), command, args)
            for label, command, args in remedies
            if may_mark or command != "attendance"
        ],
        "view": find_draft_command(tx, vote),
    }


def _split_open_votes(
    tx: Transaction, meeting: Meeting, item_votes: Sequence[Vote]
) -> tuple[list[Vote], list[Vote]]:
    """Splits the meeting's open votes into those that concern the room now, and the others.

    The first list has the `item_votes` and all shows of hands, newest first.
    """
    item_vote_ids = {vote.id for vote in item_votes}
    votes = [vote for vote in list_open_votes(tx) if vote.meeting_id == meeting.id]
    room_votes = [vote for vote in votes if vote.id in item_vote_ids or is_show_of_hands(tx, vote)]
    room_votes.sort(key=lambda vote: (vote.opened_at, vote.id), reverse=True)
    return room_votes, [vote for vote in votes if vote not in room_votes]


def _build_chair_panel(tx: Transaction, meeting: Meeting, vote: Vote, visit: Visit) -> Content:
    """Returns a vote's panel, with the chair's controls for entering ballots, latecomers and closing."""
    present = list_present(tx.attendance.of_meeting(meeting.id)) - list_early_leavers(tx, meeting)
    return build_vote_panel(tx, vote, visit) | {
        "entering": build_enter_ballot_buttons(tx, [vote], visit.find_asker(tx), visit.l10n),
        "latecomers": tuple(render_latecomers(tx, vote, present, visit.l10n)),
        # If true, the button reads *Close voting*, and otherwise *Close in one minute*.
        "can_close": is_show_of_hands_complete(tx, vote),
        "closing": tuple(build_closing_buttons(tx, vote, visit.l10n)),
    }


def _list_results(tx: Transaction, meeting: Meeting, item_votes: Sequence[Vote]) -> list[Vote]:
    """Returns those of the `item_votes` that are counted, followed by the recent results of other items."""
    item_results = [vote for vote in reversed(item_votes) if vote.state in COUNTED_STATES]
    return [*item_results, *(vote for vote in list_recent_results(tx, meeting) if vote not in item_results)]


def _list_todays_items(
    tx: Transaction,
    meeting: Meeting,
    timetable: Sequence[tuple[Item, datetime | None]],
    progress: Progress,
    visit: Visit,
) -> list[Content]:
    """Returns today's items, the current and the next item, and unfinished ones that have no time yet."""
    today = to_local(tx.now, meeting.zone).date()

    def is_today(at: datetime | None) -> bool:
        return at is not None and to_local(at, meeting.zone).date() == today

    return [
        {
            "id": item.id,
            "time": f"{to_local(at, visit.zone):%H:%M}" if at and is_today(at) else "",
            "title": name_item(tx, item, visit.l10n),
            "is_now": item == progress.current,
            "is_done": item.id in progress.done_ids,
            "is_proposed": item.is_pending,
        }
        for item, at in timetable
        if is_today(at) or is_today(item.begun_at) or item in (progress.current, progress.next)
        or (at is None and item.id not in progress.done_ids)
    ]  # fmt: skip
