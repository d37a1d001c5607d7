"""Commands to write and read comments and reasons. `bot.groups.commands.remark_changes` changes them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import partial

from bot.commands.command import Effect, Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal
from bot.domain.votes.remarks import MAX_REMARK_LENGTH, Remark, RemarkKind, accepts_comments
from bot.domain.votes.votes import LIVE_STATES, Ballot, Vote, VoteState
from bot.facts.votes import find_own_ballot, is_open, read_vote
from bot.requests import Reply
from bot.views import Form, Style
from bot.votes import remarks as remark_steps
from bot.votes.cards import questions, remark_forms
from bot.votes.cards import remarks as cards
from bot.votes.casting import refuse_not_open, refuse_reason
from bot.votes.choosers import choose_vote
from bot.votes.eligibility import refuse_call
from bot.votes.lookup import find_visible_vote, find_vote

router = Router()

LATEST = 10
"""Maximum number of remarks in a chat message. The web page shows all."""

TEXT = Param(
    "text", Takes.TEXT, "Text", optional=True, is_rich_text=True, limit=MAX_REMARK_LENGTH[RemarkKind.COMMENT]
)
DISCUSSED = choose_vote(*LIVE_STATES, VoteState.CLOSED)


def _build_remark_form(kind: RemarkKind, ctx: Context, values: Mapping[str, str]) -> Form:
    if not ctx.text("vote"):  # the text stays while the writer chooses the vote
        vote, text = ctx.command.params
        return build_form(ctx, replace(ctx.command, params=(replace(vote, key=False), text)), values)
    return remark_forms.build_remark_form(find_visible_vote(ctx), kind, ctx.l10n, values.get("text", ""))


def _open_remark_form(ctx: Context, vote: Vote) -> Reply:
    intro = [questions.quote_question(vote, ctx.l10n)]
    if (
        ctx.command.name == "comment"
        and is_open(ctx.tx, vote)
        and ctx.tx.minutes.find_by_consensus_call(vote.id)
    ):
        intro.append(
            ctx.l10n.text(
                "Describe what should be corrected. The secretariat will be notified. "
                "Unlike an objection, a comment does not delay the minutes."
            )
        )
    return Reply(replace(open_form(ctx, ctx.raw_values), intro=tuple(intro)))


def _require_open_discussion(ctx: Context) -> None:
    vote = find_visible_vote(ctx)
    ctx.authorise(Action.COMMENT, remark_steps.find_who_may_comment(ctx.tx, vote, ctx.member))
    if not accepts_comments(vote):
        raise Refusal(
            "Vote {number} has ended, so comments are closed.",
            number=vote.id,
            remedy="You can still read the comments.",
        ).offer("Read comments", "comments", str(vote.id))


@router.command(
    "comment",
    Action.COMMENT,
    summary="Post a comment for everyone who can see the vote",
    example="comment 12 Who pays for the fuel?",
    params=(DISCUSSED, TEXT),
    title="Comment",
    submit="Post comment",
    form=partial(_build_remark_form, RemarkKind.COMMENT),
    never_asks=True,
    requires=_require_open_discussion,
    labels=("Suggest a correction",),
)
def comment(ctx: Context) -> Reply:
    return _add_remark(ctx, RemarkKind.COMMENT)


@router.command(
    "unclear",
    Action.COMMENT,
    summary="Flag a vote’s question as unclear and notify its author",
    example="unclear 12 Which budget is meant?",
    params=(DISCUSSED, replace(TEXT, limit=MAX_REMARK_LENGTH[RemarkKind.UNCLEAR])),
    title="Flag as unclear",
    submit="Ask the author",
    form=partial(_build_remark_form, RemarkKind.UNCLEAR),
    never_asks=True,
    requires=_require_open_discussion,
)
def unclear(ctx: Context) -> Reply:
    return _add_remark(ctx, RemarkKind.UNCLEAR)


def _add_remark(ctx: Context, kind: RemarkKind) -> Reply:
    vote = find_vote(ctx)
    if not ctx.text("text"):
        return _open_remark_form(ctx, vote)
    text = ctx.text("text")
    remark = remark_steps.add_comment(ctx, vote, kind, text)
    l10n = ctx.l10n
    ctx.propose(
        l10n.words("Post this comment on vote {number}?", number=vote.id),
        l10n.paragraph(*questions.say_question(vote.rule, l10n), style=Style.MUTED),
        l10n.prose(text),
        yes=l10n.words("Post comment"),
    )
    title = (
        l10n.words("Comment posted")
        if kind is RemarkKind.COMMENT
        else l10n.words("The author of the question will be notified")
    )
    return ctx.show(
        title,
        questions.quote_question(vote, ctx.l10n),
        ctx.l10n.prose(text),
        ctx.button("Read comments", "comments", str(vote.id)),
        quotes=Key.REMARK.of(remark.id) if remark else "",
    )


@router.command(
    "comments",
    Action.SEE,
    effect=Effect.READS,
    summary="Read the comments on a vote",
    example="comments 12",
    params=(replace(DISCUSSED, key=False),),
    title="Read comments",
)
def comments(ctx: Context) -> Reply:
    vote = find_visible_vote(ctx)
    discussion = cards.render_discussion(ctx.tx, vote, ctx.l10n, ctx.actor, LATEST if ctx.has_pages else None)
    none = ctx.l10n.text("No one has commented yet.")
    everything = ctx.muted("Read the full discussion: {url}", url=ctx.page_link(f"/votes/{vote.id}"))
    body = (
        questions.quote_question(vote, ctx.l10n),
        *(part for line in discussion for part in line),
        everything if discussion else none,
    )
    return ctx.show(
        questions.name_vote_with_group(ctx.tx, vote, ctx.l10n),
        *body,
        *(cards.build_comment_buttons(vote, ctx.l10n) if remark_steps.may_comment(ctx, vote) else ()),
        quotes=Key.VOTE.of(vote.id) if discussion else "",
    )


def _find_ballot(ctx: Context, vote: Vote) -> Ballot:
    """The reader's ballot, if they may give a reason for it now."""
    acting = ctx.tx.voters.find_unit_of(vote, ctx.member.id)
    ctx.authorise(Action.CAST, Target(voters=frozenset({ctx.member.id}) if acting else frozenset()))
    refuse_call(vote)
    refuse_not_open(vote, ctx.now)
    refuse_reason(vote)
    ballot = find_own_ballot(ctx.tx, vote, *expect(acting))
    if ballot is None:
        raise Refusal(
            "You have not voted yet.", remedy="You need to vote before you can give a reason."
        ).offer("Details", "vote", str(vote.id))
    return ballot


def _read_reason(ctx: Context) -> StoredValues:
    """A reason that is not shown, or was given for another choice, counts again if it is sent untouched.

    Only its author gets back one that was withdrawn or hidden.
    """
    vote = find_vote(ctx)
    ballot = _find_ballot(ctx, vote)
    before = ctx.tx.remarks.get_reason(vote.id, ballot.unit, ballot.rank)
    if before is None or not (before.is_visible or before.member_id == ctx.member.id):
        return StoredValues({"text": ""})
    is_current = before.is_visible and expect(before.given).choice == ballot.choice
    return describe_saved(ctx, before, is_draft=not is_current)


def describe_saved(ctx: Context, remark: Remark, *, is_draft: bool) -> StoredValues:
    author = ctx.tx.people.member(remark.member_id)
    return StoredValues({"text": remark.markdown}, author.name, remark.edited_at or remark.at, is_draft)


def _require_own_ballot(ctx: Context) -> None:
    _find_ballot(ctx, find_vote(ctx))


@router.command(
    "reason",
    Action.CAST,
    summary="Give a reason for your vote",
    example="reason 12 We have the trucks.",
    params=(choose_vote(VoteState.OPEN), replace(TEXT, limit=MAX_REMARK_LENGTH[RemarkKind.REASON])),
    title="Your reason",
    submit="Save reason",
    stored=_read_reason,
    form=partial(_build_remark_form, RemarkKind.REASON),
    never_asks=True,
    requires=_require_own_ballot,
)
def reason(ctx: Context) -> Reply:
    vote = find_vote(ctx)
    ballot = _find_ballot(ctx, vote)
    if not ctx.text("text"):
        return _open_remark_form(ctx, vote)
    remark = remark_steps.give_reason(ctx.tx, vote, ballot, ctx.member, ctx.text("text"))
    return show_remark(ctx, ctx.l10n.words("Your reason is shown next to your vote"), remark)


def show_remark(ctx: Context, title: str, remark: Remark) -> Reply:
    vote = read_vote(ctx.tx, expect(remark.vote_id))
    card = cards.render_remark(ctx.tx, remark, ctx.l10n)
    who = ctx.l10n.paragraph(card.title, style=Style.MUTED)
    button = ctx.button("Read comments", "comments", str(vote.id))
    quotes = Key.REMARK.of(remark.id) if remark.is_visible else ""
    return ctx.show(title, questions.quote_question(vote, ctx.l10n), *card.body, who, button, quotes=quotes)
