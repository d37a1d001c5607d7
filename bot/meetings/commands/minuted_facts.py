"""Commands of the page that edits the minutes: add an action item, or discard corrections.

Both change the meeting's own data. When minutes are sent for review, Plenary keeps a snapshot of each fact in
them, a `MinutedFact`. A correction changes the real decision, action item or attendance. Discarding it
therefore writes the snapshot's values back. Besides its `text`, a fact has one further value, its `detail`,
whose meaning depends on the fact's kind. A `Difference` has one fact as it was sent (`before`) and as it is
now (`after`); either is None if the fact did not exist at that time.

In the names of commands and events, “note” means the minutes.
"""

from dataclasses import replace
from datetime import datetime

from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.markdown_writing import escape_plain_text
from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.corrections import PLAIN_TEXT_DETAIL, FactKind, MinutedFact
from bot.domain.meetings.hands import HandCount
from bot.domain.meetings.minute_texts import MinuteText
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.facts.corrections import Difference, list_differences, save_current_facts
from bot.facts.minutes import has_unsent_corrections
from bot.facts.routine import replan_routine_steps
from bot.meetings.commands.actions import (
    ACTION_ITEM_PARAMS,
    create_action,
    restore_action,
    store_action_withdrawal,
)
from bot.meetings.decisions import correct_entry
from bot.minutes.commands.minutes import MINUTES_MEETING_PARAM, require_minuted_meeting, require_minutes
from bot.minutes.commands.saving import require_editable
from bot.minutes.unsent import find_unsent_corrections
from bot.requests import Reply
from bot.votes.cards.minutes_news import describe_corrections

router = Router()


@router.command(
    "minute-action",
    Action.ADMINISTER,
    hidden=True,
    summary="Assign action item",
    example="minute-action 1 “Share the list of warehouses” “Ana Reyes” 2027-05-14",
    params=(replace(MINUTES_MEETING_PARAM, key=True), *ACTION_ITEM_PARAMS),
    submit="Assign",
    requires=require_editable,
)
def add_minuted_action(ctx: Context) -> Reply:
    """Adds an action item to the minutes. It is not listed under any agenda item."""
    return create_action(ctx, require_minuted_meeting(ctx).id, item=None)


def _require_corrections(ctx: Context) -> None:
    # Sending and publishing the minutes take this lock too, so neither can run during this command.
    ctx.tx.groups.lock(ctx.tx.groups.plenary.id)
    minutes = require_minutes(ctx)
    if not has_unsent_corrections(ctx.tx, minutes):
        refusal = Refusal("The minutes have no unsent corrections.")
        raise refusal.offer("Read the minutes", "note", str(minutes.meeting_id))


@router.command(
    "discard-corrections",
    Action.ADMINISTER,
    hidden=True,
    summary="Discard corrections",
    example="discard-corrections 1",
    params=(MINUTES_MEETING_PARAM,),
    requires=_require_corrections,
)
def discard_corrections(ctx: Context) -> Reply:
    """Undoes all corrections that were made since the minutes were last sent."""
    minutes = require_minutes(ctx)
    # The question lists these. A changed result of a vote is left out, because discarding does not undo it.
    corrections = find_unsent_corrections(ctx.tx, minutes, includes_results=False).corrections
    for difference in list_differences(ctx.tx, minutes):
        _restore_fact(ctx, minutes.meeting_id, difference)
    # The restored facts become the new snapshot. Plenary then plans its automatic steps again, such as
    # publishing the minutes.
    save_current_facts(ctx.tx, minutes.meeting_id)
    replan_routine_steps(ctx.tx)
    ctx.log("note-corrections-discarded", Key.MINUTES.of(minutes.meeting_id))
    # Until the sender has confirmed, this rolls back everything above and asks.
    ctx.confirm(
        ctx.l10n.words("Discard corrections?"),
        ctx.l10n.paragraph(*describe_corrections(corrections, ctx.l10n)) if corrections else None,
        ctx.l10n.text(
            "The corrections will be undone everywhere, including in the lists of decisions and action items."
        ),
        yes=ctx.l10n.words("Discard corrections"),
        erases=True,
    )
    return ctx.done("Corrections discarded", ctx.button("Read the minutes", "note", str(minutes.meeting_id)))


def _restore_fact(ctx: Context, meeting_id: int, difference: Difference) -> None:
    """Sets one fact back to its value in the sent minutes, or removes it if it was added later."""
    sent_fact = difference.before
    key = difference.fact.key
    match difference.fact.kind:
        case FactKind.ENTRY:
            _restore_entry(ctx, int(key), sent_fact)
        case FactKind.TEXT:
            _restore_text(ctx, meeting_id, key, sent_fact)
        case FactKind.ACTION if sent_fact:
            restore_action(ctx, sent_fact)
        case FactKind.ACTION:
            store_action_withdrawal(ctx, expect(ctx.tx.actions.get(int(key))))
        case FactKind.CHAIR:
            ctx.tx.meetings.set_chair(meeting_id, expect(sent_fact).text or "")
        case FactKind.PLACE:
            ctx.tx.meetings.set_place(meeting_id, expect(sent_fact).text or "")
        case FactKind.HOURS:
            start, end = map(datetime.fromisoformat, sent_fact.detail.split()) if sent_fact else (None, None)
            ctx.tx.meetings.set_minuted_hours(meeting_id, start, end)
        case FactKind.ATTENDANCE:
            # A correction only adds attendance marks, and `detail` is their number when the minutes were
            # sent. The later ones are deleted.
            sent_mark_count = int(expect(sent_fact).detail)
            ctx.tx.attendance.delete_after_first(meeting_id, sent_mark_count)
        case FactKind.APOLOGY:
            _restore_apology(ctx, meeting_id, difference)
        case FactKind.GUEST:
            # Only guests who came are in the snapshot.
            sent_presence = Presence(sent_fact.detail) if sent_fact else Presence.ABSENT
            ctx.tx.guests.set_presence(int(key), sent_presence)


def _restore_apology(ctx: Context, meeting_id: int, difference: Difference) -> None:
    """Deletes an apology that was added since the minutes were sent, or restores one that was withdrawn."""
    if current_fact := difference.after:
        ctx.tx.sign_ups.delete_late_apology(int(current_fact.key))
    if sent_fact := difference.before:
        organisation_id = int(sent_fact.detail)
        ctx.tx.sign_ups.add_late_apology(meeting_id, organisation_id, expect(sent_fact.member_id))


def _restore_entry(ctx: Context, entry_id: int, sent_fact: MinutedFact | None) -> None:
    """Restores a decision or discussion note.

    One that the sent minutes did not have gets an empty text. It keeps its outcome, because a correction can
    bring it back.
    """
    entry = expect(ctx.tx.decisions.get_by_id(entry_id))
    if sent_fact is None:
        correct_entry(ctx.tx, replace(entry, text=""), ctx.member.id)
        return
    text = sent_fact.text or ""
    # `detail` is one of three things: `PLAIN_TEXT_DETAIL` if the text is not Markdown, a show of hands as
    # JSON, or empty.
    was_plain_text = sent_fact.detail == PLAIN_TEXT_DETAIL
    if was_plain_text and not entry.is_decision:
        text = escape_plain_text(text)  # a corrected discussion note is always Markdown
    count = HandCount.from_json(sent_fact.detail) if sent_fact.detail and not was_plain_text else None
    restored = replace(entry, text=text, count=count, is_rejected=sent_fact.is_rejected)
    correct_entry(ctx.tx, restored, ctx.member.id)


def _restore_text(ctx: Context, meeting_id: int, fact_key: str, sent_fact: MinutedFact | None) -> None:
    """Restores or removes a text of the minutes. `fact_key` is its key and language, separated by a space."""
    key, _, language = fact_key.partition(" ")
    if sent_fact:
        # For a translation, `detail` is the digest of its original.
        sent_text = MinuteText(key, language, sent_fact.text, source=sent_fact.detail)
        ctx.tx.minute_texts.set(meeting_id, sent_text, ctx.member.id)
    else:
        ctx.tx.minute_texts.delete(meeting_id, key, language)
