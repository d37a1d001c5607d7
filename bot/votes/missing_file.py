"""Warns before the endorsement of a version that has no file, and checks whether one can still be added.

A vote's subject is the version of an output (a group's document) that it endorses. Once the endorsement has
been requested, no file can be added to that version.
"""

from bot.domain.expecting import expect
from bot.domain.groups.outputs import Output
from bot.domain.policy import Action, Actor, Target, is_allowed
from bot.domain.refusal import Refusal
from bot.domain.votes.endorsements import EndorsementSubject, SubjectKind
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.endorsements import find_subject_file, find_version_file
from bot.files.cards import upload_button
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Button, Element, Style
from bot.votes.cards.version_files import render_will_be_public_note
from bot.votes.lookup import is_private_draft, may_change_draft


def render_missing_file_warning(
    tx: Transaction, actor: Actor, vote: Vote, l10n: Localizer, *, has_public_board: bool
) -> list[Element]:
    """Returns a warning if the vote endorses a version without a file, and otherwise nothing.

    It includes *Add a file* if the actor can still do that. The caller checks that file storage is on.
    """
    if not vote.rule.subject or vote.rule.withdraws:
        return []
    subject = EndorsementSubject.parse(vote.rule.subject)
    if subject.kind is not SubjectKind.OUTPUT or find_subject_file(tx, subject):
        return []
    warning = l10n.text(
        "Version {version} has no file attached. "
        "You will not be able to add one once the vote has been proposed for the agenda or has opened.",
        Style.NOTICE,
        version=subject.version,
    )
    upload = offer_subject_file(tx, actor, subject, l10n)
    if not upload:
        return [warning]
    if has_public_board:
        return [warning, render_will_be_public_note(l10n), Actions(upload)]
    return [warning, Actions(upload)]


def offer_subject_file(
    tx: Transaction, actor: Actor, subject: EndorsementSubject, l10n: Localizer
) -> tuple[Button, ...]:
    """Returns the button *Add a file* for a version of an output, or nothing if the actor cannot add one."""
    output = expect(tx.outputs.get(int(subject.key)))
    may_add = is_allowed(actor, Action.RUN_GROUP, Target(group_id=output.group_id))
    if not may_add or find_upload_obstacle(tx, actor, output, subject.version):
        return ()
    return (upload_button(str(subject), l10n),)


def find_upload_obstacle(tx: Transaction, actor: Actor, output: Output, version: int) -> Refusal | None:
    """Returns the reason why no file can be added to this version, or None if one can."""
    if find_version_file(tx, output.id, version):
        return Refusal(
            "A file has already been added to version {version}.",
            version=version,
            remedy="To share another file, publish a new version.",
        )
    requests = list_endorsement_requests(tx, EndorsementSubject.of_output(output, version))
    if not requests:
        return None
    refusal = Refusal(
        "A file can no longer be added to version {version} because its endorsement has been requested.",
        version=version,
        remedy="To share another file, publish a new version.",
    )
    request, *other_requests = requests
    if not other_requests and request.state is VoteState.DRAFT and may_change_draft(tx, actor, request):
        refusal.offer("Discard draft", "discard", str(request.id))
    return refusal


def list_endorsement_requests(tx: Transaction, subject: EndorsementSubject) -> list[Vote]:
    """Returns the votes that name a version, so that it must stay as it is."""
    return [vote for vote in tx.votes.about_subject(str(subject)) if _is_endorsement_request(tx, vote)]


def _is_endorsement_request(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote counts as a request for endorsement.

    A private draft does not, nor does a vote that was cancelled before it opened.
    """
    if vote.state is VoteState.VOID:
        return vote.opened_at is not None
    return not is_private_draft(tx, vote)
