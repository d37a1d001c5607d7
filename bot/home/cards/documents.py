"""Renders a group's documents: the pinned files, then the outputs, then all other files by date.

The community's list also has the published minutes.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.domain.community import GroupKind, choose_name
from bot.domain.expecting import expect
from bot.domain.groups.groups import Group
from bot.domain.groups.outputs import Output, Translation
from bot.domain.instants import to_local
from bot.domain.keys import Key, split_key
from bot.domain.meetings.search import split_for_index
from bot.domain.policy import Actor
from bot.domain.votes.endorsements import Endorsement, EndorsementSubject
from bot.facts.endorsements import list_endorsements, map_translation_files
from bot.facts.meetings import read_meeting
from bot.facts.usage import uses_mandates
from bot.groups.cards.versions import name_translated_version
from bot.home.documents import Document, list_documents
from bot.minutes.cards.minutes import name_minutes
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import FILE_LINE_PREFIX, Button, Link, Spans, Strong, Text, join_facts
from bot.votes.cards.endorsements import name_version
from bot.votes.cards.version_files import find_reading_url, name_translation

PIN_PREFIX = "📌 "
MINUTES_PREFIX = "📄 "


@dataclass(frozen=True, slots=True)
class PublishedMinutes:
    meeting_id: int
    title: str
    at: datetime


@dataclass(frozen=True, slots=True)
class ListedOutput:
    output: Output
    endorsements: dict[EndorsementSubject, Endorsement]
    """Those of its current version, and of the earlier ones that are endorsed."""
    files: tuple[Document, ...]
    """The files of these versions, and their translations."""


type Entry = Document | ListedOutput | PublishedMinutes
"""One line of the list."""


def list_entries(tx: Transaction, reader: Actor, group: Group, l10n: Localizer) -> list[Entry]:
    documents = list_documents(tx, reader, group.id)
    outputs = [_describe_output(tx, output, documents) for output in tx.outputs.list_latest(group.id)]
    output_file_ids = {document.file.id for output in outputs for document in output.files}
    pinned = [document for document in documents if document.is_pinned]
    others: list[Document | PublishedMinutes] = [
        document for document in documents if not (document.is_pinned or document.file.id in output_file_ids)
    ]
    if group.kind is GroupKind.PLENARY:
        others = sorted((*others, *_list_minutes(tx, l10n)), key=lambda entry: entry.at, reverse=True)
    return [*pinned, *outputs, *others]


def _describe_output(tx: Transaction, output: Output, documents: Sequence[Document]) -> ListedOutput:
    endorsements = list_endorsements(tx, output)
    keys = {str(subject) for subject in endorsements}
    translation_prefixes = tuple(
        Key.TRANSLATION.of(output.id, subject.version, "") for subject in endorsements
    )
    files = (d for d in documents if d.subject in keys or d.subject.startswith(translation_prefixes))
    return ListedOutput(output, endorsements, tuple(files))


def _list_minutes(tx: Transaction, l10n: Localizer) -> Iterator[PublishedMinutes]:
    for meeting_id in tx.minutes.list_published_meeting_ids():
        title = f"{name_minutes(tx, l10n)}{l10n.words(': ')}{l10n.title(read_meeting(tx, meeting_id))}"
        yield PublishedMinutes(meeting_id, title, expect(expect(tx.minutes.get(meeting_id)).published_at))


def filter_by_name(entries: Sequence[Entry], text: str) -> list[Entry]:
    """Returns the entries whose name contains each word of the text, whatever its case and accents."""
    words = split_for_index(text)
    names = ((entry, " ".join(split_for_index(_name_entry(entry)))) for entry in entries)
    return [entry for entry, name in names if all(word in name for word in words)]


def _name_entry(entry: Entry) -> str:
    match entry:
        case Document():
            return entry.file.name
        case ListedOutput():
            return " ".join((entry.output.title, *(document.file.name for document in entry.files)))
        case PublishedMinutes():
            return entry.title


def render_entry(tx: Transaction, entry: Entry, l10n: Localizer, url: str, zone: str) -> Text:
    match entry:
        case ListedOutput():
            return _render_output(tx, entry, l10n, url)
        case PublishedMinutes():
            link = Link(entry.title, f"{url}/notes/{entry.meeting_id}")
            return l10n.paragraph(MINUTES_PREFIX, link, f" · {_format_day(tx, entry.at, l10n, zone)}")
        case Document():
            link = Link(entry.file.name, f"{url}{entry.file.path}")
            day = _format_day(tx, entry.at, l10n, zone)
            byline = day if entry.is_pinned else f"{tx.people.member(entry.file.member_id).name}, {day}"
            facts = " · ".join(filter(None, (name_output_version(tx, entry, l10n), byline)))
            return l10n.paragraph(PIN_PREFIX if entry.is_pinned else FILE_LINE_PREFIX, link, f" · {facts}")


def name_output_version(tx: Transaction, document: Document, l10n: Localizer) -> str:
    """Says which version of an output a file is, or translates. It is "" for any other file."""
    if translation := Translation.parse(document.subject):
        return name_translated_version(tx, translation, l10n)
    is_version = split_key(document.subject)[0] == Key.OUTPUT
    return name_version(tx, EndorsementSubject.parse(document.subject), l10n) if is_version else ""


def _format_day(tx: Transaction, at: datetime, l10n: Localizer, zone: str) -> str:
    day = to_local(at, zone).date()
    return l10n.day_and_month(day) if day.year == to_local(tx.now, zone).year else l10n.day(day)


def _render_output(tx: Transaction, listed: ListedOutput, l10n: Localizer, url: str) -> Text:
    """Renders a line such as “**Storage standard:** version 2, endorsed · French translation”."""
    output = listed.output
    facts: list[Spans] = []
    for subject, endorsement in listed.endorsements.items():
        label = l10n.words("version {version}", version=subject.version)
        version = Link(label, find_reading_url(tx, subject, url) or f"{url}/outputs/{output.id}")
        facts.append(_add_endorsement(tx, version, endorsement, l10n, url))
        translations = map_translation_files(tx, output, subject.version).items()
        facts += [(Link(name_translation(code, l10n), f"{url}{file.path}"),) for code, file in translations]
    return l10n.paragraph(Strong(f"{output.title}{l10n.words(': ')}".strip()), " ", *join_facts(*facts))


def _add_endorsement(
    tx: Transaction, version: Link, endorsement: Endorsement, l10n: Localizer, url: str
) -> Spans:
    """Says whether a version is endorsed, with a link to that vote, unless the community endorses nothing."""
    if endorsement.is_endorsed:
        return version, ", ", Link(l10n.words("endorsed"), f"{url}/votes/{expect(endorsement.vote).id}")
    return (version, ", ", l10n.words("not endorsed")) if uses_mandates(tx) else (version,)


def name_owner(tx: Transaction, group: Group, l10n: Localizer) -> str:
    """Returns the name of the group, or that of the community for the plenary."""
    is_plenary = group.kind is GroupKind.PLENARY
    return choose_name(tx.community.names, l10n.language) if is_plenary else group.name_in(l10n.language)


def name_list(tx: Transaction, group: Group, l10n: Localizer) -> str:
    return l10n.words("Documents of {group}", group=name_owner(tx, group, l10n))


def page_button(label: str, group: Group) -> Button:
    """Returns a button that leads to the page with all of a group's documents, and the form to add one."""
    return Button(label, "web", (f"groups/{group.slug}/documents",))
