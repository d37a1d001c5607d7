"""Drafts, circulates and publishes the minutes of a meeting (RULES §3)."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.params import offer_names
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.groups.groups import Group
from bot.domain.keys import Key
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Edition, Minutes, MinutesState, MinutesStep
from bot.domain.policy import Action
from bot.domain.profiles import Body, Kind, Profile
from bot.domain.refusal import Refusal
from bot.domain.votes.history import StepKind
from bot.domain.votes.rule import draft_rule
from bot.elections.stages import say_in_each
from bot.facts.meetings import read_meeting
from bot.facts.minutes import (
    find_deciding_vote,
    find_obstacle,
    has_changed_result,
    list_awaited_votes,
    list_minuted_votes,
    list_minutes_calls,
    list_votes_to_make_final,
    needs_new_version,
    read_minutes_state,
)
from bot.facts.votes import is_open, is_ready_to_certify
from bot.minutes.cards import minutes as cards
from bot.minutes.cards.editors import render_replaced
from bot.minutes.cards.steps import build_step_buttons, find_next_step, render_unsent
from bot.minutes.content import read_content
from bot.minutes.drafts import draft_content
from bot.minutes.readers import find_members_version
from bot.minutes.versions import draft_minutes, publish_minutes
from bot.phrases import marked
from bot.requests import Reply
from bot.views import Actions, Button, Text
from bot.votes.cards.consensus import build_own_buttons
from bot.votes.cards.questions import say_numbered_question
from bot.votes.finality import make_final
from bot.votes.opening import open_vote

router = Router()

MEETING = Param(
    "meeting",
    Takes.MEETING,
    "Meeting",
    options=lambda ctx: [
        (str(n.meeting_id), cards.write_title(ctx.tx, n, ctx.speech)) for n in ctx.tx.minutes.list_latest()
    ],
)
STEP = Param(
    "step", Takes.WORD, "Step", optional=True, key=True, options=offer_names("note step", MinutesStep)
)


@router.command(
    "note",
    Action.SEE,
    Action.ADMINISTER,
    summary="The minutes of a meeting: read, draft, send round, publish",
    example="note 1 draft",
    params=(replace(MEETING, optional=True), STEP),
    title="Minutes",
    submit="Go on",
    shows_numbered=True,
)
def handle_minutes(ctx: Context) -> Reply:
    if not ctx.text("step"):
        ctx.authorise(Action.SEE)
        return _show_minutes(ctx, find_minutes(ctx) if ctx.text("meeting") else _find_latest(ctx))
    ctx.authorise(Action.ADMINISTER)
    unknown = marked("“{word}” is not a step of the minutes.")
    return _STEPS[ctx.choose("note step", MinutesStep, ctx.text("step"), unknown)](ctx)


def _offer_objecting(ctx: Context, minutes: Minutes) -> tuple[Button, ...]:
    for call in list_minutes_calls(ctx.tx, minutes)[-1:]:
        is_called = call.rule.kind is Kind.CONSENSUS and is_open(ctx.tx, call)
        if is_called:
            return build_own_buttons(ctx.tx, call, ctx.member, ctx.speech)
    return ()


def _is_too_early(ctx: Context, minutes: Minutes) -> bool:
    return not ctx.is_allowed(Action.DECIDE) and find_members_version(ctx.tx, minutes) is None


def _show_minutes(ctx: Context, minutes: Minutes, *before: Text) -> Reply:
    if _is_too_early(ctx, minutes):
        return Reply(render_unsent(ctx.tx, minutes, ctx.speech, ctx.url))
    card = cards.render_summary(ctx.tx, minutes, ctx.speech, ctx.url)
    may_sign_in = ctx.has_pages and ctx.in_chat
    private = (
        ctx.muted("Names are in the members’ edition only: sign in to read it.") if may_sign_in else None
    )
    buttons = build_step_buttons(ctx.tx, minutes, ctx.speech) if ctx.is_allowed(Action.ADMINISTER) else []
    buttons = [*buttons, *_offer_objecting(ctx, minutes)]
    notes = (_explain_wait(ctx, minutes), private)
    sign_in = ctx.button("Sign in", "web", f"notes/{minutes.meeting_id}") if may_sign_in else None
    return ctx.show(card.title, *before, *card.body, *notes, *buttons, sign_in)


def _explain_wait(ctx: Context, minutes: Minutes) -> Text | None:
    """Tells a secretary what the minutes wait for, when there is nothing to press."""
    if not ctx.is_allowed(Action.ADMINISTER):
        return None
    step = find_next_step(ctx.tx, read_meeting(ctx.tx, minutes.meeting_id), ctx.speech)
    return ctx.speech.paragraph(*step.text) if step and step.button is None else None


@router.command(
    "read-minutes",
    Action.SEE,
    effect=Effect.READS,
    hidden=True,
    summary="Read the minutes",
    example="read-minutes 1",
    params=(MEETING,),
)
def read_minutes(ctx: Context) -> Reply:
    """The members' edition, for people who cannot reach its page. A draft follows the facts."""
    minutes = find_minutes(ctx)
    if _is_too_early(ctx, minutes):
        return Reply(render_unsent(ctx.tx, minutes, ctx.speech, ctx.url))
    has_draft = ctx.is_allowed(Action.DECIDE) and read_minutes_state(ctx.tx, minutes) is MinutesState.DRAFT
    version = None if has_draft else find_members_version(ctx.tx, minutes)
    content = (
        read_content(version.content)
        if version
        else draft_content(ctx.tx, read_meeting(ctx.tx, minutes.meeting_id), minutes, (ctx.speech,))
    )
    card = cards.render_edition(ctx.tx, minutes, content, version, Edition.MEMBERS, ctx.speech)
    if not ctx.is_allowed(Action.ADMINISTER):
        return Reply(card)
    additions = (
        ctx.button("Add a note", "discussion", form=True),
        ctx.button("Record a decision", "decide", str(minutes.meeting_id)),
        ctx.button("Give an action", "action", form=True),
    )
    steps = build_step_buttons(ctx.tx, minutes, ctx.speech)
    return ctx.show(card.title, *card.body, None if version else Actions(additions), *steps)


def _find_latest(ctx: Context) -> Minutes:
    latest = ctx.tx.minutes.list_latest(1)
    if not latest:
        raise Refusal(
            "{note}: not written yet.",
            note=cards.name_minutes(ctx.tx, ctx.speech),
            remedy="The draft comes after the meeting.",
        )
    return latest[0]


def find_minutes(ctx: Context) -> Minutes:
    meeting = find_minuted_meeting(ctx)
    minutes = ctx.tx.minutes.get(meeting.id)
    if minutes is None:
        refusal = Refusal(
            "{note}, {meeting}: not written yet.",
            note=cards.name_minutes(ctx.tx, ctx.speech),
            meeting=meeting,
            remedy="The draft comes after the meeting.",
        )
        if ctx.is_allowed(Action.ADMINISTER) and find_next_step(ctx.tx, meeting, ctx.speech):
            raise refusal.offer("Write the draft", "note", str(meeting.id), MinutesStep.DRAFT.value)
        raise refusal.offer("See the meeting", "meeting", str(meeting.id))
    return minutes


def _draft(ctx: Context) -> Reply:
    """Drafts the minutes from what is recorded now. This can be repeated until they are agreed."""
    meeting = find_minuted_meeting(ctx)
    refuse_before_start(ctx, meeting)
    before = ctx.tx.minutes.get(meeting.id)
    if before:
        refuse_settled(ctx, before, may_follow=True)
    minutes = draft_minutes(ctx.tx, meeting, ctx.speeches, ctx.member.id)
    question = ctx.speech.words("Draft the minutes of {meeting}?", meeting=meeting)
    ctx.propose(question, yes=ctx.speech.words("Draft the minutes"))
    headline = (
        ctx.speech.text("Nothing has changed since version {number}.", number=minutes.latest.number)
        if before and minutes.latest == before.latest
        else ctx.speech.text("Drafted from what is recorded: version {number}.", number=minutes.latest.number)
    )
    return _show_minutes(ctx, minutes, headline)


def refuse_before_start(ctx: Context, meeting: Meeting) -> None:
    if ctx.now < meeting.starts_at:
        raise Refusal(
            "There is nothing to write up yet. {meeting} begins {at}.",
            meeting=meeting,
            at=meeting.starts_at,
        )


def refuse_settled(ctx: Context, minutes: Minutes, *, may_follow: bool = False) -> None:
    """Refuses to change agreed minutes, unless they `may_follow` a result, decision or note that has changed.

    Locks the last call about them until the change is stored.
    """
    for number in minutes.calls[-1:]:
        ctx.tx.votes.lock(number)
    state = read_minutes_state(ctx.tx, minutes)
    if state is MinutesState.PUBLISHED:
        raise Refusal(
            "It is published as {number} and cannot change.",
            number=cards.write_number(ctx.tx, minutes),
            remedy="The next meeting can record a correction.",
        )
    is_outdated = state is MinutesState.AGREED and needs_new_version(ctx.tx, minutes)
    if is_outdated and not may_follow:
        raise _build_waiting_refusal(ctx, minutes)
    if state is MinutesState.AGREED and not is_outdated:
        raise Refusal(
            "It is agreed as it is: version {number}.",
            number=minutes.latest.number,
            remedy="Publish it. The next meeting can record a correction.",
        ).offer("Publish", "note", str(minutes.meeting_id), MinutesStep.PUBLISH.value)
    if vote := find_deciding_vote(ctx.tx, minutes):
        raise Refusal(
            "It is being voted on as it is: vote {number}.",
            number=vote.id,
            remedy="Wait for the result. If it is not agreed, correct it then.",
        ).offer("Details", "vote", str(vote.id))


def _build_waiting_refusal(ctx: Context, minutes: Minutes) -> Refusal:
    """Says what the minutes wait for, and offers the step that helps."""
    obstacle = expect(find_obstacle(ctx.tx, minutes))
    vote = obstacle.vote
    if vote is None:
        changed = (
            marked("A result has changed since version {number}.")
            if has_changed_result(ctx.tx, minutes)
            else marked("A decision or a note has changed since version {number}.")
        )
        refusal = Refusal(changed, number=minutes.latest.number, remedy="The minutes need a new version.")
        return refusal.offer("Draft it again", "note", str(minutes.meeting_id), MinutesStep.DRAFT.value)
    if vote.result is None:
        refusal = Refusal(
            "Vote {number} of this meeting is still open. It closes {at}.",
            number=vote.id,
            at=vote.closes_at,
            remedy="The minutes wait for its result.",
        )
    else:
        refusal = Refusal(
            "The result of vote {number} is not final yet.",
            number=vote.id,
            remedy="The minutes wait for that.",
        )
    if is_ready_to_certify(ctx.tx, vote):
        return refusal.offer("Make it final", "certify", str(vote.id))
    return refusal.offer("Details", "vote", str(vote.id))


def _circulate(ctx: Context) -> Reply:
    """Opens a consensus call about the minutes among the organisations that signed up for the meeting."""
    plenary = _lock_plenary(ctx)
    draft = find_minutes(ctx)
    refuse_settled(ctx, draft)
    if read_minutes_state(ctx.tx, draft) is MinutesState.CIRCULATED:
        raise Refusal(
            "It has already been sent out for corrections.",
            remedy="If you correct it, everybody who can vote gets a message.",
        )
    profile, meeting = _find_profile(ctx), read_meeting(ctx.tx, draft.meeting_id)
    if list_awaited_votes(ctx.tx, meeting):
        raise _build_waiting_refusal(ctx, draft)
    draft = draft_minutes(ctx.tx, meeting, ctx.speeches, ctx.member.id)
    question = say_in_each(
        ctx.tx.community.languages, ctx.speeches, lambda speech: cards.write_question(ctx.tx, draft, speech)
    )
    call = ctx.tx.votes.add_draft(
        plenary.id,
        ctx.member.id,
        draft_rule(profile, question, ()),
        ctx.now + profile.window,
        None,
        draft.meeting_id,
        chose_close=False,
    )
    ctx.tx.vote_history.add_step(call.id, StepKind.DRAFTED, ctx.member.id)
    ctx.tx.minutes.add_call(draft.meeting_id, call.id)
    open_vote(ctx.tx, call, ctx.seals, ctx.member.id)
    ctx.log("note-circulated", Key.MINUTES.of(draft.meeting_id), vote=call.id)
    ctx.confirm(
        ctx.speech.words("Send the minutes of {meeting} round?", meeting=meeting),
        ctx.speech.text(
            "I tell all voters. The minutes are agreed in {length} unless somebody objects.",
            length=profile.window,
        ),
        *render_replaced(read_content(draft.latest.content), ctx.speech),
        cards.link_public_edition(meeting.id, ctx.speech, ctx.url),
        yes=ctx.speech.words("Send it round"),
    )
    return _show_minutes(
        ctx,
        replace(draft, calls=(*draft.calls, call.id)),
        ctx.speech.text("Sent round to all voters."),
    )


def _lock_plenary(ctx: Context) -> Group:
    """The plenary, locked so that two steps cannot happen at the same time."""
    return ctx.tx.groups.lock(ctx.tx.groups.plenary.id)


def _find_profile(ctx: Context) -> Profile:
    for profile in ctx.tx.community.profiles:
        if profile.kind is Kind.CONSENSUS and profile.body is Body.PLENARY:
            return profile
    raise Refusal(
        "The community’s file has no rules for this consensus call.",
        remedy="The operator can add them; the page about the file says how.",
    )


def _publish(ctx: Context) -> Reply:
    _lock_plenary(ctx)
    agreed = find_minutes(ctx)
    state = read_minutes_state(ctx.tx, agreed)
    if state is MinutesState.PUBLISHED:
        refuse_settled(ctx, agreed)
    if state is MinutesState.DRAFT:
        raise Refusal("It is not agreed yet, so it cannot be published.", remedy="Send it round first.")
    if state is not MinutesState.AGREED:
        refusal = Refusal("It is not agreed yet, so it cannot be published.")
        raise refusal.offer("Details", "vote", str(list_minutes_calls(ctx.tx, agreed)[-1].id))
    meeting = read_meeting(ctx.tx, agreed.meeting_id)
    for vote in list_minuted_votes(ctx.tx, meeting):
        ctx.tx.votes.lock(vote.id)
    pending = list_votes_to_make_final(ctx.tx, agreed)
    for vote in pending:
        make_final(ctx.tx, vote, ctx.seals, ctx.after, ctx.member.id)
    if find_obstacle(ctx.tx, agreed):
        raise _build_waiting_refusal(ctx, agreed)
    published = publish_minutes(ctx.tx, meeting, ctx.speeches, ctx.member.id)
    numbered = cards.write_number(ctx.tx, published)
    ctx.confirm(
        ctx.speech.words("Publish the minutes of {meeting}?", meeting=meeting),
        ctx.speech.text("Published minutes get their number and can no longer change."),
        *(
            ctx.speech.text(
                "This result becomes final too: {vote}", vote=say_numbered_question(vote, ctx.speech)
            )
            for vote in pending
        ),
        *render_replaced(read_content(published.latest.content), ctx.speech),
        cards.link_public_edition(meeting.id, ctx.speech, ctx.url),
        yes=ctx.speech.words("Publish the minutes"),
    )
    return _show_minutes(ctx, published, ctx.speech.text("Published as {number}.", number=numbered))


_STEPS: Mapping[MinutesStep, Callable[[Context], Reply]] = {
    MinutesStep.DRAFT: _draft,
    MinutesStep.CIRCULATE: _circulate,
    MinutesStep.PUBLISH: _publish,
}


def find_minuted_meeting(ctx: Context) -> Meeting:
    """The meeting with the given number. A cancelled one has no minutes."""
    meeting = ctx.tx.meetings.get(ctx.number("meeting"))
    if meeting is None or meeting.dropped_at:
        raise Refusal("I cannot find meeting {word}.", word=ctx.text("meeting")).offer("Meetings", "meetings")
    return meeting
