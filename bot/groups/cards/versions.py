"""Renders a publication: the update that announces a new version of a group's document.

Such a document is an `Output`. In this file, `subject` identifies one version of it, which a vote can
endorse.
"""

from collections.abc import Iterable
from urllib.parse import urlsplit

from bot.args import Args
from bot.domain.expecting import expect
from bot.domain.groups.outputs import Output, Translation
from bot.domain.groups.updates import Update
from bot.domain.policy import Action, Actor, Target, is_allowed
from bot.domain.votes.endorsements import EndorsementSubject, SubjectKind
from bot.facts.endorsements import find_endorsement
from bot.facts.privacy import is_hidden
from bot.files.attaching import build_file_id_args
from bot.groups.cards.replies import reply_button
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Button, Card, Element, Link, Spans, Strong, Style, Text, join_facts
from bot.votes.cards.endorsements import describe_endorsement, describe_shared_note, name_version
from bot.votes.cards.version_files import name_translation, render_version_file
from bot.votes.missing_file import list_endorsement_requests

ADD_TRANSLATION_COMMAND = "add translation"


def read_published_version(tx: Transaction, update: Update) -> tuple[Output, EndorsementSubject]:
    """Returns the output and the version of it that the update announces."""
    output = expect(tx.outputs.get(expect(update.output_id)))
    return output, EndorsementSubject.of_output(output, expect(update.output_version))


def name_publication(tx: Transaction, output: Output, version: int, l10n: Localizer) -> str:
    group = tx.groups.get(output.group_id)
    return l10n.words(
        "{group} has published “{title}”, version {version}", group=group, title=output.title, version=version
    )


def name_translated_version(tx: Transaction, translation: Translation, l10n: Localizer) -> str:
    """Returns a title such as “Storage standard, version 2 (French translation)”."""
    subject = EndorsementSubject(SubjectKind.OUTPUT, str(translation.output_id), translation.version)
    return f"{name_version(tx, subject, l10n)} ({name_translation(translation.language, l10n)})"


def render_publication_card(tx: Transaction, update: Update, l10n: Localizer, url: str) -> Card:
    """Renders a publication as a message in a channel."""
    output, subject = read_published_version(tx, update)
    # The publisher's name follows the status in the same line, so the status loses its full stop.
    status = _drop_full_stop(_describe_endorsement_status(tx, subject, l10n, url))
    byline = join_facts(status, (tx.people.member(update.member_id).name,))
    return l10n.card(
        name_publication(tx, output, subject.version, l10n),
        *_render_file_and_link(tx, output, subject, l10n, url),
        l10n.paragraph(*byline, style=Style.MUTED),
        reply_button(update, l10n),
    )


def render_publication(tx: Transaction, update: Update, l10n: Localizer, url: str) -> list[Element]:
    """Renders a publication for a list or a page, where it appears below the name of its publisher."""
    output, subject = read_published_version(tx, update)
    status = _describe_endorsement_status(tx, subject, l10n, url)
    return [
        l10n.paragraph(Strong(name_publication(tx, output, subject.version, l10n))),
        *_render_file_and_link(tx, output, subject, l10n, url),
        *([l10n.paragraph(*status, style=Style.MUTED)] if status else []),
    ]


def offer_withdrawal(
    tx: Transaction, reader: Actor, output: Output, version: int, l10n: Localizer
) -> tuple[Button, ...]:
    """Returns the button that withdraws a version, if the reader runs its group and no vote names it."""
    may_run = is_allowed(reader, Action.RUN_GROUP, Target(group_id=output.group_id))
    if not may_run or is_hidden(tx, tx.groups.get(output.group_id)):
        return ()
    update = tx.updates.find_publication(output, version)
    if update is None or list_endorsement_requests(tx, EndorsementSubject.of_output(output, version)):
        return ()
    return (l10n.button("Withdraw version {version}", "withdraw", str(update.id), version=version),)


def offer_publication_withdrawal(
    tx: Transaction, reader: Actor, update: Update, l10n: Localizer
) -> tuple[Button, ...]:
    """Like `offer_withdrawal`, for the version that an update announces. Other updates get no button."""
    if not update.is_publication or update.withdrawn_at:
        return ()
    output, subject = read_published_version(tx, update)
    return offer_withdrawal(tx, reader, output, subject.version, l10n)


def add_translation_button(
    subject: EndorsementSubject, l10n: Localizer, file_ids: Iterable[int] = ()
) -> Button:
    args = Args.from_names({"output": str(subject), **build_file_id_args(file_ids)})
    return l10n.button("Add a translation", ADD_TRANSLATION_COMMAND, *args.to_button(), form=True)


def _render_file_and_link(
    tx: Transaction, output: Output, subject: EndorsementSubject, l10n: Localizer, url: str
) -> list[Text]:
    """Renders the version's file and its link, as far as it has them."""
    lines = render_version_file(tx, subject, l10n, url)
    if link := output.version(subject.version).url:
        lines.append(l10n.paragraph(Link(l10n.words("Read"), link), f" · {urlsplit(link).hostname}"))
    return lines


def _describe_endorsement_status(
    tx: Transaction, subject: EndorsementSubject, l10n: Localizer, url: str
) -> Spans:
    """Describes the version's endorsement, or says “Shared, not endorsed”.

    The result is empty in a community that endorses nothing. The text changes when the version is endorsed,
    but not with each step of a vote.
    """
    endorsement = find_endorsement(tx, subject)
    if endorsement.is_endorsed:
        return describe_endorsement(tx, endorsement, l10n, url)
    return describe_shared_note(tx, l10n)


def _drop_full_stop(spans: Spans) -> Spans:
    """Removes the full stop at the end of the last span, and drops empty strings."""
    match spans:
        case (*start, str() as end):
            return tuple(filter(None, (*start, end.removesuffix("."))))
        case _:
            return spans
