"""Commands for comments and reasons: write, change, withdraw or hide them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import partial

from bot.commands.command import Effect, Param, Saved, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.keys import join_key
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal
from bot.domain.votes.history import check_reason
from bot.domain.votes.remarks import Remark, RemarkKind, check_remark, is_discussed
from bot.domain.votes.votes import LIVE_STATES, Ballot, Vote, VoteState
from bot.facts.prompts import tell
from bot.facts.votes import find_own_ballot, read_vote
from bot.requests import Reply
from bot.views import Form, Style
from bot.votes import remarks as remark_steps
from bot.votes.cards import questions, remark_forms
from bot.votes.cards import remarks as cards
from bot.votes.casting import refuse_not_open, refuse_reason
from bot.votes.choosers import choose_vote
from bot.votes.eligibility import refuse_call
from bot.votes.lookup import find_visible_vote, find_vote
from bot.votes.prompts import HIDDEN

router = Router()

LATEST = 10
"""Maximum number of remarks in a chat message. The web page shows all."""

TEXT = Param("text", Takes.TEXT, "Text", optional=True)
REMARK = Param("remark", Takes.NUMBER, "Comment or reason", hint="Its button carries its number.", key=True)
DISCUSSED = choose_vote(*LIVE_STATES, VoteState.CLOSED)


def _build_remark_form(kind: RemarkKind, ctx: Context, values: Mapping[str, str]) -> Form:
    if not ctx.text("vote"):  # the text stays while the writer chooses the vote
        return build_form(
            ctx, replace(ctx.command, params=(replace(ctx.command.params[0], key=False), TEXT)), values
        )
    return remark_forms.build_remark_form(find_visible_vote(ctx), kind, ctx.speech, values.get("text", ""))


def _open_remark_form(ctx: Context, vote: Vote) -> Reply:
    return Reply(replace(open_form(ctx, ctx.words), intro=(questions.quote_question(vote, ctx.speech),)))


@router.command(
    "comment",
    Action.COMMENT,
    summary="Say something about a vote, to everybody who sees it",
    example="comment 12 Who pays for the fuel?",
    params=(DISCUSSED, TEXT),
    title="Comment",
    submit="Post the comment",
    form=partial(_build_remark_form, RemarkKind.COMMENT),
    never_asks=True,
)
def comment(ctx: Context) -> Reply:
    return _add_remark(ctx, RemarkKind.COMMENT)


@router.command(
    "unclear",
    Action.COMMENT,
    summary="Tell the author of a vote that the question is unclear",
    example="unclear 12 Which budget is meant?",
    params=(DISCUSSED, TEXT),
    title="Question unclear",
    submit="Ask the author",
    form=partial(_build_remark_form, RemarkKind.UNCLEAR),
    never_asks=True,
)
def unclear(ctx: Context) -> Reply:
    return _add_remark(ctx, RemarkKind.UNCLEAR)


def _add_remark(ctx: Context, kind: RemarkKind) -> Reply:
    vote = find_visible_vote(ctx)
    ctx.authorise(Action.COMMENT, remark_steps.find_who_may_comment(ctx.tx, vote, ctx.member))
    if not is_discussed(vote):
        raise Refusal(
            "Vote {number} is over, and so is its discussion.",
            number=vote.id,
            remedy="You can still read it.",
        ).offer("Read comments", "comments", str(vote.id))
    if not ctx.text("text"):
        return _open_remark_form(ctx, vote)
    text = check_remark(ctx.text("text"), kind)
    remark_steps.add_comment(ctx, vote, kind, text)
    speech = ctx.speech
    ctx.propose(
        speech.words("Post this comment on vote {number}?", number=vote.id),
        speech.paragraph(*questions.say_question(vote.rule, speech), style=Style.MUTED),
        speech.paragraph(text),
        yes=speech.words("Post the comment"),
    )
    title = (
        speech.words("Your comment is posted")
        if kind is RemarkKind.COMMENT
        else speech.words("Its author gets a message")
    )
    return ctx.show(
        title,
        questions.quote_question(vote, ctx.speech),
        ctx.speech.paragraph(text),
        ctx.button("Read comments", "comments", str(vote.id)),
    )


@router.command(
    "comments",
    Action.SEE,
    effect=Effect.READS,
    summary="What was said about a vote",
    example="comments 12",
    params=(replace(DISCUSSED, key=False),),
    title="Read comments",
)
def comments(ctx: Context) -> Reply:
    vote = find_visible_vote(ctx)
    discussion = cards.render_discussion(
        ctx.tx, vote, ctx.speech, ctx.actor, LATEST if ctx.has_pages else None
    )
    none = ctx.speech.text("Nobody has said anything yet.")
    everything = ctx.muted("All of it: {url}", url=ctx.page(f"/votes/{vote.id}"))
    body = (
        questions.quote_question(vote, ctx.speech),
        *(part for line in discussion for part in line),
        everything if discussion else none,
    )
    return ctx.show(
        questions.name_vote_with_group(ctx.tx, vote, ctx.speech),
        *body,
        *cards.build_comment_buttons(vote, ctx.speech),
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
        raise Refusal("You have not voted yet.", remedy="Vote first, then say why.").offer(
            "See the vote", "vote", str(vote.id)
        )
    return ballot


def _read_reason(ctx: Context) -> Saved:
    """A reason that is not shown, or was given for another choice, counts again if it is sent untouched."""
    vote = find_vote(ctx)
    ballot = _find_ballot(ctx, vote)
    before = ctx.tx.remarks.get_reason(vote.id, ballot.unit, ballot.rank)
    if before is None:
        return Saved({"text": ""})
    is_current = before.stands and expect(before.given).choice == ballot.choice
    return _describe_saved(ctx, before, is_draft=not is_current)


def _describe_saved(ctx: Context, remark: Remark, *, is_draft: bool) -> Saved:
    author = ctx.tx.people.member(remark.member_id)
    return Saved({"text": remark.text}, author.name, remark.edited_at or remark.at, is_draft)


@router.command(
    "reason",
    Action.CAST,
    summary="Say why you vote as you do",
    example="reason 12 We have the trucks.",
    params=(choose_vote(VoteState.OPEN), TEXT),
    title="Your reason",
    submit="Save the reason",
    stored=_read_reason,
    form=partial(_build_remark_form, RemarkKind.REASON),
    never_asks=True,
)
def reason(ctx: Context) -> Reply:
    vote = find_vote(ctx)
    ballot = _find_ballot(ctx, vote)
    if not ctx.text("text"):
        return _open_remark_form(ctx, vote)
    text = check_remark(ctx.text("text"), RemarkKind.REASON)
    remark = remark_steps.give_reason(ctx.tx, vote, ballot, ctx.member, text)
    return _show_remark(ctx, ctx.speech.words("Your reason is shown next to your vote"), remark)


def _read_remark(ctx: Context) -> Saved:
    """Saving a remark that was taken back shows it again. A hidden one needs other words."""
    remark = _find_own_remark(ctx)
    return _describe_saved(ctx, remark, is_draft=remark.withdrawn_at is not None and not remark.hidden)


def _build_rewording_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not ctx.text("remark"):
        return build_form(ctx, ctx.command, values)
    remark = _find_own_remark(ctx)
    vote = read_vote(ctx.tx, remark.vote_id)
    return remark_forms.build_rewording_form(vote, remark, ctx.speech, values.get("text", ""))


@router.command(
    "reword",
    Action.EDIT_REMARK,
    hidden=True,
    summary="Change what you said about a vote",
    example="reword 12 Who pays for fuel and drivers?",
    params=(REMARK, TEXT),
    title="Change a comment",
    submit="Save the text",
    stored=_read_remark,
    form=_build_rewording_form,
    never_asks=True,
)
def reword(ctx: Context) -> Reply:
    remark = _find_own_remark(ctx)
    if not ctx.text("text"):
        return Reply(open_form(ctx, ctx.words))
    changed = remark_steps.reword_remark(ctx.tx, remark, check_remark(ctx.text("text"), remark.kind))
    return _show_remark(ctx, ctx.speech.words("Changed"), changed)


@router.command(
    "unsay",
    Action.EDIT_REMARK,
    hidden=True,
    summary="Take back what you said about a vote",
    example="unsay 12",
    params=(replace(REMARK, key=False),),
    title="Take a comment back",
    submit="Take it back",
)
def unsay(ctx: Context) -> Reply:
    remark = _find_own_remark(ctx)
    if remark.withdrawn_at is None:
        ctx.confirm(
            ctx.speech.words("Take this back?"),
            ctx.speech.paragraph(remark.text),
            yes=ctx.speech.words("Take it back"),
            erases=True,
        )
    return _show_remark(ctx, ctx.speech.words("Taken back"), remark_steps.withdraw_remark(ctx.tx, remark))


@router.command(
    "hide",
    Action.ADMINISTER,
    hidden=True,
    summary="Hide what somebody said about a vote, with a reason",
    example="hide 12 It names a private person.",
    params=(REMARK, Param("reason", Takes.TEXT, "Reason", hint="Everybody reads it.")),
    title="Hide a comment",
    submit="Hide it",
)
def hide(ctx: Context) -> Reply:
    remark = remark_steps.hide_remark(ctx.tx, _find_remark(ctx), check_reason(ctx.text("reason")))
    key = join_key("hidden", remark.id, ctx.now)
    tell(ctx.tx, key, HIDDEN, remark.vote_id, {remark.member_id} - {ctx.member.id}, str(remark.id))
    ctx.confirm(
        ctx.speech.words("Hide what {person} wrote?", person=ctx.tx.people.member(remark.member_id).name),
        ctx.speech.paragraph(remark.text) if remark.withdrawn_at is None else None,
        ctx.speech.text("Reason: {reason}", reason=remark.hidden),
        yes=ctx.speech.words("Hide it"),
        erases=True,
    )
    return _show_remark(ctx, ctx.speech.words("Hidden"), remark)


def _find_own_remark(ctx: Context) -> Remark:
    remark = _find_remark(ctx)
    ctx.authorise(Action.EDIT_REMARK, Target(member_id=remark.member_id))
    return remark


def _find_remark(ctx: Context) -> Remark:
    remark = ctx.tx.remarks.get(ctx.number("remark"))
    if remark is None:
        raise Refusal("I cannot find comment {word}.", word=ctx.text("remark")).offer("See votes", "votes")
    return remark


def _show_remark(ctx: Context, title: str, remark: Remark) -> Reply:
    vote = read_vote(ctx.tx, remark.vote_id)
    card = cards.render_remark(ctx.tx, remark, ctx.speech)
    who = ctx.speech.paragraph(card.title, style=Style.MUTED)
    button = ctx.button("Read comments", "comments", str(vote.id))
    return ctx.show(title, questions.quote_question(vote, ctx.speech), *card.body, who, button)
