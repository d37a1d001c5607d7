"""Commands to switch a vote to a newer version, or to keep the earlier one."""

from __future__ import annotations

from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.params import VOTE_PARAM
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal, phrase
from bot.domain.votes.endorsements import EndorsementSubject
from bot.domain.votes.votes import UNOPENED_STATES, Vote
from bot.facts.agenda import was_on_agenda
from bot.facts.usage import uses_mandates
from bot.facts.versions import find_newer_version, find_subject_group, is_expected_to_open
from bot.facts.votes import lock_vote, read_vote
from bot.requests import Reply
from bot.views import Button
from bot.votes.cards.questions import name_question, quote_question
from bot.votes.cards.version_choice import KEEP, SWITCH, may_choose, name_choice
from bot.votes.cards.version_files import warn_of_public_file
from bot.votes.lookup import find_visible_vote, find_vote, is_private, offer_vote
from bot.votes.switching import find_switch_obstacle, switch_item_title, switch_rule
from bot.votes.version_requests import MOST_UNOPENED

router = Router()

CHOOSING = (Action.RUN_GROUP, Action.DRAFT_PLENARY_MOTION)


def _list_switchable(ctx: Context) -> list[tuple[str, str]]:
    unopened = ctx.tx.votes.list_in_state(states=UNOPENED_STATES, limit=MOST_UNOPENED, latest=True)
    votes = (v for v in unopened if find_newer_version(ctx.tx, v) and may_choose(ctx.tx, ctx.actor, v))
    return [(str(vote.id), name_question(vote.rule, ctx.l10n)) for vote in votes]


PARAMS = (
    replace(VOTE_PARAM, options=_list_switchable, comes_from="agenda"),
    Param("newest", Takes.NUMBER, "Latest version", optional=True, typed_only=True),
)


def _lock_superseded(ctx: Context) -> Vote:
    """The named vote, locked, if the sender may choose between its version and a newer one."""
    vote = lock_vote(ctx.tx, find_vote(ctx).id)
    is_own = is_private(ctx.tx, vote)
    if is_own or not vote.rule.subject:
        find_visible_vote(ctx)
    if not vote.rule.subject:
        raise offer_vote(ctx, Refusal("Vote {number} is not an endorsement vote.", number=vote.id), vote)
    subject = EndorsementSubject.parse(vote.rule.subject)
    right = Action.DRAFT_PLENARY_MOTION if is_own else Action.RUN_GROUP
    ctx.authorise(right, Target(group_id=find_subject_group(ctx.tx, subject).id))
    _require_unopened(ctx, vote, subject)
    _require_newer_version(ctx, vote, subject)
    return vote


def _require_unopened(ctx: Context, vote: Vote, subject: EndorsementSubject) -> None:
    if vote.opened_at is not None:
        raise Refusal(
            "Vote {number} has already opened with version {version}.",
            number=vote.id,
            version=subject.version,
            remedy="A vote cannot be changed once it has opened.",
        ).offer("Details", "vote", str(vote.id))
    if vote.state not in UNOPENED_STATES:
        raise Refusal("This vote has been cancelled.").offer("Outputs", "outputs")
    if not is_expected_to_open(ctx.tx, vote):
        raise Refusal("Draft {number} is no longer on any meeting’s agenda.", number=vote.id).offer(
            "Agenda", "agenda"
        )


def _require_newer_version(ctx: Context, vote: Vote, subject: EndorsementSubject) -> None:
    newer = find_newer_version(ctx.tx, vote)
    if newer is None:
        refusal = Refusal("The vote is on version {version}.", version=subject.version)
        raise refusal.offer("Agenda", "agenda")
    if ctx.text("newest") and ctx.number("newest") != newer.version:
        args = (str(vote.id), str(newer.version))
        refusal = Refusal("The latest version is now version {version}.", version=newer.version)
        refusal.offer(phrase("Vote on version {version}", version=newer.version), SWITCH, *args)
        raise refusal.offer(phrase("Keep version {version}", version=subject.version), KEEP, *args)


def _require_switchable(ctx: Context) -> None:
    if obstacle := find_switch_obstacle(ctx.tx, ctx.actor, _lock_superseded(ctx)):
        raise obstacle


@router.command(
    SWITCH,
    *CHOOSING,
    summary="Switch a planned endorsement vote to the latest version of the document",
    example="switch-version 12",
    params=PARAMS,
    title="Vote on a new version",
    submit="Switch version",
    requires=_require_switchable,
    is_offered=uses_mandates,
)
def switch_version(ctx: Context) -> Reply:
    """The vote keeps its number, its background and its place on the agenda."""
    vote = find_vote(ctx)
    newer = expect(find_newer_version(ctx.tx, vote))
    ctx.pinned_values["newest"] = str(newer.version)
    rule = switch_rule(ctx.tx, vote.rule, newer, ctx.localizers)
    ctx.tx.votes.switch_subject(vote.id, rule)
    switch_item_title(ctx.tx, vote, newer, ctx.localizers)
    ctx.log("version-switched", Key.VOTE.of(vote.id), version=newer.version, code=rule.code())
    switched = read_vote(ctx.tx, vote.id)
    return ctx.show(
        name_choice(ctx.tx, switched, ctx.l10n),
        quote_question(switched, ctx.l10n),
        *(warn_of_public_file(ctx.tx, switched, ctx.l10n) if ctx.has_public_board else ()),
        _offer_place(ctx, switched),
    )


@router.command(
    KEEP,
    *CHOOSING,
    summary="Keep the earlier version of the document for a planned endorsement vote",
    example="keep-version 12",
    params=PARAMS,
    title="Keep earlier version",
    submit="Keep earlier version",
    requires=_lock_superseded,
    is_offered=uses_mandates,
)
def keep_version(ctx: Context) -> Reply:
    """Ends the question until another version appears."""
    vote = find_vote(ctx)
    newer = expect(find_newer_version(ctx.tx, vote))
    ctx.pinned_values["newest"] = str(newer.version)
    ctx.tx.votes.decline_newer_version(vote.id, newer.version)
    ctx.log("version-kept", Key.VOTE.of(vote.id), over=newer.version)
    return ctx.show(
        name_choice(ctx.tx, vote, ctx.l10n),
        ctx.l10n.text("Voters will be told that version {version} is also available.", version=newer.version),
        _offer_place(ctx, vote),
    )


def _offer_place(ctx: Context, vote: Vote) -> Button:
    if was_on_agenda(ctx.tx, vote):
        return ctx.button("Agenda", "agenda", str(vote.meeting_id))
    return ctx.button("View draft", "drafts", str(vote.id))
