"""Checks whether a file can be added to a published version of an output, and offers the button for it.

An output is a group's published work. Each version has at most one file, which can be added later, but only
until a vote to endorse that version is requested.
"""

from collections.abc import Iterable, Iterator

from bot.commands.context import Context
from bot.domain.files import StoredFile
from bot.domain.groups.outputs import Output
from bot.domain.keys import Key, split_key
from bot.domain.policy import Action, Actor, Target
from bot.domain.votes.endorsements import EndorsementSubject
from bot.files.cards import upload_button
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Button
from bot.votes.missing_file import find_upload_obstacle, offer_subject_file


def require_can_add_file(ctx: Context, output: Output, version: int) -> None:
    """Refuses unless the sender may add a file to this version now."""
    ctx.authorise(Action.RUN_GROUP, Target(group_id=output.group_id))
    group = ctx.tx.groups.lock(output.group_id)  # two leads may add one at the same time
    if obstacle := find_upload_obstacle(ctx.tx, ctx.actor, output, version):
        raise obstacle.offer("Publish an output", "output", group.slug)


def offer_version_file(tx: Transaction, actor: Actor, output: Output, l10n: Localizer) -> tuple[Button, ...]:
    """Returns the *Add a file* button for the latest version, or nothing if `actor` cannot add one.

    The caller checks that file storage is switched on.
    """
    return offer_subject_file(tx, actor, EndorsementSubject.of_output(output), l10n)


def offer_replacement_file(ctx: Context, files: Iterable[StoredFile]) -> Iterator[Button]:
    """Yields *Add a file* for each version or translation whose file is among `files` and was not stored."""
    failed_files = (file for file in files if file.problem)
    # A file's subjects are the things to which it is attached, such as an update or an output's version.
    subject_keys = {key for file in failed_files for key in ctx.tx.files.list_subjects(file.id)}
    for key in sorted(subject_keys):
        kind, _ = split_key(key)
        if kind == Key.OUTPUT:
            # An `EndorsementSubject` identifies one version of an output, by a key such as "output:3:2".
            version = EndorsementSubject.parse(key)
            yield from offer_subject_file(ctx.tx, ctx.actor, version, ctx.l10n)
        elif kind == Key.TRANSLATION:
            yield upload_button(key, ctx.l10n)
