"""The passages of the minutes. Each has one editor, and one form for its translation."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from bot.domain.meetings.actions import ActionPoint
from bot.domain.meetings.agenda import Item
from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import MinutesPart
from bot.domain.votes.votes import Vote
from bot.facts.decisions import list_decisions
from bot.minutes.cards.parts import (
    TITLES,
    MinutedItem,
    find_item_title,
    list_dropped_items,
    list_minuted_items,
    list_other_reports,
    write_item_heading,
)
from bot.minutes.texts import Kind, Original, Texts
from bot.phrases import Localizer
from bot.ports import Transaction

NEW_ITEM = "new-item"


@dataclass(frozen=True, slots=True)
class Passage:
    key: str
    name: str
    own: Sequence[Original] = ()
    """the texts that its editor changes"""
    outcomes: Sequence[Original] = ()
    """its decisions and actions, which have their own forms"""
    votes: Sequence[Vote] = ()
    item: Item | None = None
    number: int = 0
    """its place on the agenda, if it has one"""

    @property
    def translatable(self) -> list[Original]:
        return [original for original in (*self.own, *self.outcomes) if original.text and original.language]


def list_passages(tx: Transaction, meeting: Meeting, texts: Texts, l10n: Localizer) -> list[Passage]:
    """A part that was replaced as a whole is one passage, in place of its items or reports."""
    passages: list[Passage] = []
    if not texts.find_part(MinutesPart.AGENDA):
        items = (*list_minuted_items(tx, meeting), *list_dropped_items(tx, meeting))
        passages += (_describe_item(tx, one, texts, l10n) for one in items)
        passages.append(_describe_new_item(passages, l10n))
    if not texts.find_part(MinutesPart.UPDATES):
        for report in list_other_reports(tx, meeting):
            name = l10n.words("Report from {group}", group=tx.groups.get(report.group_id))
            passages.append(Passage(Kind.REPORT.of(report.id), name, [*texts.list_report_texts([report])]))
    for part in MinutesPart:
        if original := texts.find_part(part):
            passages.append(Passage(original.key, l10n.minutes.words(TITLES[part]), [original]))
    placed = {outcome for passage in passages for outcome in passage.outcomes}
    outcomes = _list_outcomes(list_decisions(tx, meeting), tx.actions.of_meeting(meeting.id), texts)
    others = [outcome for outcome in outcomes if outcome not in placed]
    passages.append(Passage("outcomes", l10n.words("Other decisions and action items"), outcomes=others))
    return [passage for passage in passages if passage.own or passage.outcomes]


def _describe_item(tx: Transaction, minuted: MinutedItem, texts: Texts, l10n: Localizer) -> Passage:
    held = minuted.proceedings
    own = (
        find_item_title(tx, minuted, l10n),
        *texts.list_report_texts(minuted.reports),
        texts.find_discussion(minuted.item.id, held.discussion),
    )
    outcomes = _list_outcomes(held.decisions, held.actions, texts)
    name = write_item_heading(tx, minuted, l10n)
    return Passage(f"item-{minuted.item.id}", name, own, outcomes, held.votes, minuted.item, minuted.number)


def _describe_new_item(items: Sequence[Passage], l10n: Localizer) -> Passage:
    usual = l10n.minutes.words("Any other business")
    title = "" if any(item.own[0].text == usual for item in items) else usual
    own = (Original(Kind.TITLE, 0, title, ""), Original(Kind.DISCUSSION, 0, "", ""))
    return Passage(NEW_ITEM, l10n.words("New agenda item"), own)


def _list_outcomes(
    decisions: Iterable[Entry], actions: Iterable[ActionPoint], texts: Texts
) -> list[Original]:
    return [*map(texts.find_decision, decisions), *map(texts.find_action, actions)]
