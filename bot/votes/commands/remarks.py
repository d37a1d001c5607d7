"""Commands to write and read the remarks on a vote.

A remark is a comment, a note that the question is unclear, or the reason that a voter gives for their ballot.
The commands that change a remark are in `bot.groups.commands.remark_changes`.
"""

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
from bot.votes.casting import check_reason_allowed, require_open_vote
from bot.votes.eligibility import refuse_consensus_call
from bot.votes.lookup import require_visible_vote, require_vote
from bot.votes.vote_parameter import build_vote_param

router = Router()

MAX_REMARKS_IN_CHAT = 10
"""Maximum number of remarks in a chat message. The web page shows all."""

REMARK_TEXT_PARAM = Param(
    "text", Takes.TEXT, "Text", optional=True, is_rich_text=True, limit=MAX_REMARK_LENGTH[RemarkKind.COMMENT]
)
DISCUSSED_VOTE_PARAM = build_vote_param(*LIVE_STATES, VoteState.CLOSED)


def _build_remark_form(kind: RemarkKind, ctx: Context, values: Mapping[str, str]) -> Form:
    if not ctx.text("vote"):
        # A form asks for a `key` parameter in a separate first step. With `key=False`, the vote and the text
        # are in one form, so the text is kept while the writer chooses the vote.
        vote_param, text_param = ctx.command.params
        params = (replace(vote_param, key=False), text_param)
        return build_form(ctx, replace(ctx.command, params=params), values)
    return remark_forms.build_remark_form(require_visible_vote(ctx), kind, ctx.l10n, values.get("text", ""))


def _open_remark_form(ctx: Context, vote: Vote) -> Reply:
    intro = [questions.quote_question(vote, ctx.l10n)]
    if ctx.command.name == "comment" and _is_open_call_on_minutes(ctx, vote):
        intro.append(
            ctx.l10n.text(
                "Describe what should be corrected. The secretariat will be notified. "
                "Unlike an objection, a comment does not delay the minutes."
            )
        )
    return Reply(replace(open_form(ctx, ctx.raw_values), intro=tuple(intro)))


def _is_open_call_on_minutes(ctx: Context, vote: Vote) -> bool:
    """Whether the vote is an open consensus call that approves minutes unless somebody objects."""
    return is_open(ctx.tx, vote) and bool(ctx.tx.minutes.find_by_consensus_call(vote.id))


def _require_open_discussion(ctx: Context) -> None:
    vote = require_visible_vote(ctx)
    ctx.authorise(Action.COMMENT, remark_steps.build_comment_target(ctx.tx, vote, ctx.member))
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
    params=(DISCUSSED_VOTE_PARAM, REMARK_TEXT_PARAM),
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
    params=(DISCUSSED_VOTE_PARAM, replace(REMARK_TEXT_PARAM, limit=MAX_REMARK_LENGTH[RemarkKind.UNCLEAR])),
    title="Flag as unclear",
    submit="Ask the author",
    form=partial(_build_remark_form, RemarkKind.UNCLEAR),
    never_asks=True,
    requires=_require_open_discussion,
)
def unclear(ctx: Context) -> Reply:
    return _add_remark(ctx, RemarkKind.UNCLEAR)


def _add_remark(ctx: Context, kind: RemarkKind) -> Reply:
    vote = require_vote(ctx)
    if not ctx.text("text"):
        return _open_remark_form(ctx, vote)
    text = ctx.text("text")
    remark = remark_steps.add_comment(ctx, vote, kind, text)
    l10n = ctx.l10n
    # Plenary asks this only if the command was guessed, and then rolls back the remark.
    ctx.propose(
        l10n.words("Post this comment on vote {number}?", number=vote.id),
        l10n.paragraph(*questions.describe_question(vote.rule, l10n), style=Style.MUTED),
        l10n.prose(text),
        yes=l10n.words("Post comment"),
    )
    title = (
        l10n.words("Comment posted")
        if kind is RemarkKind.COMMENT
        else l10n.words("The author of the question will be notified")
    )
    # A reply that `quotes` a remark is edited when the remark changes. `remark` is None if the platform has
    # delivered the same message twice.
    quoted_key = Key.REMARK.of(remark.id) if remark else ""
    return ctx.show(
        title,
        questions.quote_question(vote, ctx.l10n),
        ctx.l10n.prose(text),
        ctx.button("Read comments", "comments", str(vote.id)),
        quotes=quoted_key,
    )


@router.command(
    "comments",
    Action.SEE,
    effect=Effect.READS,
    summary="Read the comments on a vote",
    example="comments 12",
    params=(replace(DISCUSSED_VOTE_PARAM, key=False),),
    title="Read comments",
)
def comments(ctx: Context) -> Reply:
    vote = require_visible_vote(ctx)
    # A sender who cannot reach the web page gets all remarks here.
    limit = MAX_REMARKS_IN_CHAT if ctx.has_pages else None
    discussion = cards.render_discussion(ctx.tx, vote, ctx.l10n, ctx.actor, limit)
    empty_notice = ctx.l10n.text("No one has commented yet.")
    page_link = ctx.muted("Read the full discussion: {url}", url=ctx.page_link(f"/votes/{vote.id}"))
    body = (
        questions.quote_question(vote, ctx.l10n),
        *(part for line in discussion for part in line),
        page_link if discussion else empty_notice,
    )
    title = questions.name_vote_with_group(ctx.tx, vote, ctx.l10n)
    buttons = cards.build_comment_buttons(vote, ctx.l10n) if remark_steps.may_comment(ctx, vote) else ()
    quoted_key = Key.VOTE.of(vote.id) if discussion else ""
    return ctx.show(title, *body, *buttons, quotes=quoted_key)


def _require_ballot_for_reason(ctx: Context, vote: Vote) -> Ballot:
    """Returns the sender's ballot. Refuses if they have none, or may not give a reason for it now."""
    unit_and_rank = ctx.tx.voters.find_unit_of(vote, ctx.member.id)
    # The sender is a voter if they can vote for a unit: an organisation, a seat or a person.
    voters = frozenset({ctx.member.id}) if unit_and_rank else frozenset()
    ctx.authorise(Action.CAST, Target(voters=voters))
    refuse_consensus_call(vote)
    require_open_vote(vote, ctx.now)
    check_reason_allowed(vote)
    ballot = find_own_ballot(ctx.tx, vote, *expect(unit_and_rank))
    if ballot is None:
        raise Refusal(
            "You have not voted yet.", remedy="You need to vote before you can give a reason."
        ).offer("Details", "vote", str(vote.id))
    return ballot


def _read_reason(ctx: Context) -> StoredValues:
    """Returns the stored reason as the form's initial value.

    The reason may be withdrawn or hidden, or have been given for another choice. It is then marked as a
    draft, so that submitting the form unchanged makes the reason count again.

    A reason belongs to a unit and rank, so another member may have written it. Only its author gets back one
    that was withdrawn or hidden.
    """
    vote = require_vote(ctx)
    ballot = _require_ballot_for_reason(ctx, vote)
    stored_reason = ctx.tx.remarks.get_reason(vote.id, ballot.unit, ballot.rank)
    if stored_reason is None or not (stored_reason.is_visible or stored_reason.member_id == ctx.member.id):
        return StoredValues({"text": ""})
    # `given` is the ballot for which the reason was given.
    is_current = stored_reason.is_visible and expect(stored_reason.given).choice == ballot.choice
    return build_saved_remark(ctx, stored_reason, is_draft=not is_current)


def build_saved_remark(ctx: Context, remark: Remark, *, is_draft: bool) -> StoredValues:
    """Returns a remark as the initial value of the form that edits it.

    With `is_draft`, submitting the form unchanged still counts as a change.
    """
    author = ctx.tx.people.member(remark.member_id)
    return StoredValues({"text": remark.markdown}, author.name, remark.edited_at or remark.at, is_draft)


def _require_own_ballot(ctx: Context) -> None:
    _require_ballot_for_reason(ctx, require_vote(ctx))


@router.command(
    "reason",
    Action.CAST,
    summary="Give a reason for your vote",
    example="reason 12 We have the trucks.",
    params=(
        build_vote_param(VoteState.OPEN),
        replace(REMARK_TEXT_PARAM, limit=MAX_REMARK_LENGTH[RemarkKind.REASON]),
    ),
    title="Your reason",
    submit="Save reason",
    stored=_read_reason,
    form=partial(_build_remark_form, RemarkKind.REASON),
    never_asks=True,
    requires=_require_own_ballot,
)
def reason(ctx: Context) -> Reply:
    vote = require_vote(ctx)
    ballot = _require_ballot_for_reason(ctx, vote)
    if not ctx.text("text"):
        return _open_remark_form(ctx, vote)
    remark = remark_steps.store_ballot_reason(ctx.tx, vote, ballot, ctx.member, ctx.text("text"))
    return show_remark(ctx, ctx.l10n.words("Your reason is shown next to your vote"), remark)


def show_remark(ctx: Context, title: str, remark: Remark) -> Reply:
    vote = read_vote(ctx.tx, expect(remark.vote_id))
    card = cards.render_remark(ctx.tx, remark, ctx.l10n, ctx.url)
    byline = ctx.l10n.paragraph(card.title, style=Style.MUTED)
    button = ctx.button("Read comments", "comments", str(vote.id))
    quoted_key = Key.REMARK.of(remark.id) if remark.is_visible else ""
    return ctx.show(
        title, questions.quote_question(vote, ctx.l10n), *card.body, byline, button, quotes=quoted_key
    )
