"""A version of an output has one file, which can be added once, until endorsement is asked for."""

from __future__ import annotations

from bot.commands.context import Context
from bot.domain.groups.outputs import Output
from bot.domain.keys import Key
from bot.domain.policy import Action, Actor, Target, is_allowed
from bot.domain.refusal import Refusal
from bot.domain.votes.endorsements import Subject
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.endorsements import find_version_file
from bot.files.cards import offer_upload
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Button
from bot.votes.lookup import is_private, may_change


def require_room_for_file(ctx: Context, output: Output, version: int) -> None:
    """Refuses unless the sender may add a file to this version now."""
    ctx.authorise(Action.RUN_GROUP, Target(group_id=output.group_id))
    group = ctx.tx.groups.lock(output.group_id)  # two leads may add one at the same time
    if obstacle := _find_obstacle(ctx.tx, ctx.actor, output, version):
        raise obstacle.offer("Publish an output", "output", group.slug)


def offer_version_file(tx: Transaction, actor: Actor, output: Output, l10n: Localizer) -> tuple[Button, ...]:
    """*Add a file* for the latest version, if the reader can. The caller checks that storage is on."""
    version = output.latest.number
    may_add = is_allowed(actor, Action.RUN_GROUP, Target(group_id=output.group_id))
    if not may_add or _find_obstacle(tx, actor, output, version):
        return ()
    return (offer_upload(Key.OUTPUT, output.id, version, l10n=l10n),)


def _find_obstacle(tx: Transaction, actor: Actor, output: Output, version: int) -> Refusal | None:
    if find_version_file(tx, output.id, version):
        return Refusal(
            "A file has already been added to version {version}.",
            version=version,
            remedy="To share another file, publish a new version.",
        )
    votes = tx.votes.about_subject(str(Subject.of_output(output, version)))
    asked = [vote for vote in votes if _is_request(tx, actor, vote)]
    if not asked:
        return None
    refusal = Refusal(
        "Endorsement of version {version} has been requested, so it cannot get a file now.",
        version=version,
        remedy="To share another file, publish a new version.",
    )
    if len(asked) == 1 and asked[0].state is VoteState.DRAFT and may_change(tx, actor, asked[0]):
        refusal.offer("Discard the draft", "discard", str(asked[0].id))
    return refusal


def _is_request(tx: Transaction, actor: Actor, vote: Vote) -> bool:
    """A request that was cancelled before it opened does not count, nor does another's private draft."""
    if vote.state is VoteState.VOID:
        return vote.opened_at is not None
    return vote.mover_id == actor.member_id or not is_private(tx, vote)
