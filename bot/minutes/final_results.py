"""Writes into a stored version that its results are final, and who has taken the seats."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace

from bot.domain.elections.elections import Election
from bot.domain.expecting import expect
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import MinutesPart
from bot.domain.votes.endorsements import gives_endorsement
from bot.domain.votes.votes import Vote
from bot.elections.cards.elections import name_election
from bot.facts.minutes import list_minuted_elections, list_results
from bot.minutes.cards.elections import is_provisional_result, is_waiting_seat, render_seats, say_elected
from bot.minutes.cards.summary import Outcome, Summary, read_summary, replace_summary
from bot.minutes.cards.votes import list_plain_votes, say_tally
from bot.minutes.content import Content
from bot.minutes.sections import Section, join_sections, read_heading, split_sections
from bot.phrases import Localizer, Localizers
from bot.ports import Transaction
from bot.views import Card, Link, Person, Span, Spans, Strong, Table, Text, plain


def mark_final(tx: Transaction, meeting: Meeting, content: Content, localizers: Localizers) -> Content:
    """All results of the meeting must be final. The other words stay as they are stored."""
    editors = {
        card.language: _Editor(tx, meeting, expect(read_summary(card)), localizers(card.language))
        for card in content.outcomes
    }
    parts = dict(content.parts)
    corrections = dict(content.corrections)
    for part in (MinutesPart.VOTES, MinutesPart.ELECTIONS):
        parts[part] = [editors[card.language].edit_part(card) for card in parts[part]]
        for language, editor in editors.items():
            if text := corrections.get((part, language)):
                corrections[part, language] = editor.edit_text(text)
    outcomes = [replace_summary(card, editors[card.language].edit_summary()) for card in content.outcomes]
    results = list_results(tx, meeting)
    return replace(content, parts=parts, corrections=corrections, outcomes=outcomes, results=results)


class _Editor:
    """Edits the results in one language."""

    def __init__(self, tx: Transaction, meeting: Meeting, summary: Summary, l10n: Localizer) -> None:
        self._tx = tx
        self._summary = summary
        self._l10n = l10n.minutes
        self._caveats = (
            l10n.minutes.words("Not final yet."),
            l10n.minutes.words("The result is challenged."),
        )
        self._endorsed = dict(_list_endorsed(tx, meeting, summary))
        self._elections = _find_elections(tx, meeting, summary, l10n.minutes)

    def edit_text(self, text: str) -> str:
        for caveat in self._caveats:
            text = text.replace(f" {caveat}", "")
        return text

    def edit_part(self, card: Card) -> Card:
        waiting = [*self._elections]
        sections = []
        for section in split_sections(card):
            name = read_heading(section)
            edited: Section = [
                replace(one, spans=self._edit_result(name, one.spans)) if isinstance(one, Text) else one
                for one in section
            ]
            if named := next((pair for pair in waiting if pair[0] == name), None):
                waiting.remove(named)  # two elections can have the same name
                edited = self._fill_seats(edited, named[1])
            sections.append(edited)
        return join_sections(card, sections)

    def edit_summary(self) -> Summary:
        votes = {name: self._edit_vote(name, one) for name, one in self._summary.votes.items()}
        return replace(self._summary, votes=votes, elections=self._edit_elections())

    def _edit_result(self, name: str, spans: Spans) -> Spans:
        kept: list[Span] = []
        for span in spans:
            if span in self._caveats and kept[-1:] == [" "]:
                kept.pop()
            elif name in self._endorsed and span == Strong(self._l10n.minutes.words("Passed")):
                kept.append(Strong(self._l10n.minutes.words("Endorsed")))
            else:
                kept.append(span)
        return tuple(kept)

    def _edit_vote(self, name: str, outcome: Outcome) -> Outcome:
        result = self._edit_result(name, outcome.result)
        lead = self._l10n.minutes.words("Endorsement of {subject}", subject="")
        topic = plain(outcome.statement)
        if name not in self._endorsed or not topic.startswith(lead):
            return replace(outcome, result=result)
        statement = self._l10n.minutes.say(
            "The meeting endorsed {subject}.", subject=topic.removeprefix(lead)
        )
        tally = say_tally(self._tx, self._endorsed[name], self._l10n)
        return replace(outcome, result=tally or result, statement=statement)

    def _edit_elections(self) -> Mapping[str, Outcome]:
        outcomes = dict(self._summary.elections)
        for name, election in dict(self._elections).items():
            stored = outcomes[name].result
            elected = say_elected(self._tx, election, self._l10n)
            if stored[:1] != elected[:1] or _count_people(stored) != _count_people(elected):
                outcomes[name] = replace(outcomes[name], result=elected)
        return outcomes

    def _fill_seats(self, section: Section, election: Election) -> Section:
        seats = render_seats(self._tx, election, self._l10n)
        match section:
            case [heading, Table() as stored, *rest] if len(stored.rows) == len(seats.rows):
                rows = tuple(
                    (seat, self._choose_holder(holder, taken))
                    for (seat, holder), (_, taken) in zip(stored.rows, seats.rows, strict=True)
                )
                kept = (one for one in rest if not is_provisional_result(one, self._l10n))
                return [heading, replace(stored, rows=rows), *kept]
            case _:
                return section

    def _choose_holder(self, stored: Spans, present: Spans) -> Spans:
        return present if is_waiting_seat(stored, self._l10n) else max(stored, present, key=_count_people)


def _count_people(spans: Spans) -> int:
    return sum(isinstance(span, Person) for span in spans)


def _list_endorsed(tx: Transaction, meeting: Meeting, summary: Summary) -> Iterator[tuple[str, Vote]]:
    """The votes that have endorsed something, with their stored names."""
    votes = {f"/votes/{vote.id}": vote for vote in list_plain_votes(tx, meeting)}
    for name, outcome in summary.votes.items():
        for link in outcome.link:
            if isinstance(link, Link) and link.url in votes and gives_endorsement(votes[link.url]):
                yield name, votes[link.url]


def _find_elections(
    tx: Transaction, meeting: Meeting, summary: Summary, l10n: Localizer
) -> list[tuple[str, Election]]:
    """The elections with their stored names. Their order decides if it can, because names can change."""
    elections = list_minuted_elections(tx, meeting)
    if len(elections) == len(summary.elections):
        return list(zip(summary.elections, elections, strict=True))
    named = ((name_election(tx, election, l10n), election) for election in elections)
    return [(name, election) for name, election in named if name in summary.elections]
