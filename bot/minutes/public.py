"""Keeps members' updates and the names of guests out of the public edition of the minutes.

An edition is the minutes for one audience: members or the public. The public may read a group's report to the
meeting, but not its everyday updates. Both are stored as an `Update`. Earlier releases printed updates in the
minutes, and copied them into reports. A stored version never changes, so its public edition is derived each
time it is read.

A version's `Content` has one card per part and language. `replaced` lists the parts whose whole text the
secretariat has replaced. `corrections` are corrected copies of parts in plain text, which earlier releases
stored. In a part, a report or an update is `Prose`, followed by its signature: a line such as “Reported by …”
that names a person.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace

from bot.domain.groups.reports import reduce_to_words
from bot.domain.groups.updates import Update
from bot.domain.meetings.minutes import Edition, MinutesPart
from bot.groups.report_drafts import list_copied_updates, read_sent_report
from bot.minutes.content import Content
from bot.minutes.legacy_corrections import drop_from_correction
from bot.minutes.replaced_parts import PARTS_WITH_REPORTS, drop_copied_reports
from bot.minutes.texts import MinutesTexts, TextKind
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.ports.viewed_store import sees_everything
from bot.views import Card, Element, Fields, Language, Person, Prose, Style, Text


def select_edition(
    tx: Transaction, meeting_id: int, content: Content, edition: Edition, l10n: Localizer
) -> Content:
    """Returns the content that the readers of an edition may see.

    For the public edition, it equals `content` if that has no update and no guest.
    """
    if edition is Edition.MEMBERS:
        return content
    # The first releases stored no summary of the outcomes.
    is_early_version = not content.outcomes
    if is_early_version:
        return _drop_updates_part(content)
    public = _drop_private_reports(tx, meeting_id, content, l10n)
    # The part `MEETING` is the head of the minutes, which names the chair.
    heads = tuple(map(_drop_guests, content.parts[MinutesPart.MEETING]))
    return replace(public, parts={**public.parts, MinutesPart.MEETING: heads})


def _drop_updates_part(content: Content) -> Content:
    """Empties the part in which an early version has all updates, and nothing else."""
    emptied = tuple(replace(card, body=()) for card in content.parts[MinutesPart.UPDATES])
    other_corrections: dict[tuple[MinutesPart, Language], str] = {
        (part, language): text
        for (part, language), text in content.corrections.items()
        if part is not MinutesPart.UPDATES
    }
    return replace(
        content, parts={**content.parts, MinutesPart.UPDATES: emptied}, corrections=other_corrections
    )


@sees_everything
def _drop_private_reports(tx: Transaction, meeting_id: int, content: Content, l10n: Localizer) -> Content:
    """Removes the updates and the reports that are not public, from the parts and from their corrections."""
    texts = MinutesTexts(tx, meeting_id)
    reports = tx.updates.list_reports(meeting_id)
    private_reports = [report for report in reports if not _is_public(tx, report)]
    public_reports = (report for report in reports if report not in private_reports)
    public_texts = set(_list_wordings(texts, public_reports, l10n))

    def make_public(part: MinutesPart, card: Card) -> Card:
        if (part, card.language) in content.replaced:  # the secretariat's own text has no signatures
            return drop_copied_reports(texts, card, private_reports, l10n)
        return _keep_public(card, part, public_texts)

    parts = dict(content.parts)
    corrections = dict(content.corrections)
    for part in PARTS_WITH_REPORTS:
        parts[part] = tuple(make_public(part, card) for card in content.parts[part])
        for full_card, public_card in zip(content.parts[part], parts[part], strict=True):
            correction = corrections.get((part, full_card.language))
            if correction and public_card != full_card:
                dropped = (element for element in full_card.body if element not in public_card.body)
                corrections[part, full_card.language] = drop_from_correction(correction, full_card, dropped)
    return replace(content, parts=parts, corrections=corrections)


def _drop_guests(card: Card) -> Card:
    """Removes the fields that name a guest. A chair who is not a member is stored by name, not by id."""
    return replace(card, body=tuple(element for element in card.body if not _names_guest(element)))


def _names_guest(element: Element) -> bool:
    pairs = element.pairs if isinstance(element, Fields) else ()
    return any(isinstance(span, Person) and span.member_id is None for _, spans in pairs for span in spans)


def _is_public(tx: Transaction, report: Update) -> bool:
    """Whether a report was sent, has a state, is not withdrawn, and repeats no update.

    A report's `state` says how its group is doing. One without a state was posted as an update, or only says
    “Nothing to report”.
    """
    is_sent = report.is_report and report.state is not None and report.withdrawn_at is None
    return is_sent and not list_copied_updates(tx, report.group_id, read_sent_report(tx, report))


def _list_wordings(texts: MinutesTexts, reports: Iterable[Update], l10n: Localizer) -> Iterator[str]:
    """Yields the text of each report: as its group sent it, as reworded, and as translated.

    Each text is reduced to its words, for comparison with the stored minutes.
    """
    for report in reports:
        minuted_texts = (row.text or "" for row in texts.list_rows(TextKind.REPORT.of(report.id)))
        yield from (reduce_to_words(l10n.prose(text).words) for text in (report.markdown, *minuted_texts))


def _keep_public(card: Card, part: MinutesPart, public_texts: Collection[str]) -> Card:
    """Returns the part without the signed texts that are not among `public_texts`.

    The secretariat's notes are not signed, so they stay.
    """
    body: list[Element] = []
    for block in _split_passages(card.body):
        if not is_signature(block[-1]):
            body += block
            continue
        public_elements = [
            element
            for element in block
            if not isinstance(element, Prose) or reduce_to_words(element.words) in public_texts
        ]
        has_lost_all_but_signature = len(block) > 1 and len(public_elements) == 1
        if not has_lost_all_but_signature:
            body += public_elements
    if part is MinutesPart.UPDATES and len(body) < len(card.body):
        body = [
            element
            for element, next_element in zip(body, [*body[1:], None], strict=False)
            if not _is_empty_group_heading(element, next_element)
        ]
    return replace(card, body=tuple(body))


def _split_passages(body: Sequence[Element]) -> Iterator[Sequence[Element]]:
    """Splits a part after each heading and after each signature."""
    start = 0
    for end, element in enumerate(body, 1):
        if _is_heading(element) or is_signature(element) or end == len(body):
            yield body[start:end]
            start = end


def _is_heading(element: Element) -> bool:
    return isinstance(element, Text) and element.style is Style.SUBHEADING


def is_signature(element: Element) -> bool:
    """Whether it is a line that names a person, such as “Reported by …”, and not a heading."""
    spans = element.spans if isinstance(element, Text) and not _is_heading(element) else ()
    return any(isinstance(span, Person) for span in spans)


def _is_empty_group_heading(element: Element, next_element: Element | None) -> bool:
    """Whether it is a heading with only a group's name, without its state, and with nothing left below it."""
    is_name = isinstance(element, Text) and _is_heading(element) and len(element.spans) == 1
    return is_name and (next_element is None or _is_heading(next_element))
