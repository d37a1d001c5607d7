"""Drafts, circulates and publishes the minutes of a meeting (RULES §3)."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.params import build_translated_options
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Edition, Minutes, MinutesState, MinutesStep
from bot.domain.policy import Action
from bot.domain.profiles import Body, Kind, Profile
from bot.domain.refusal import Refusal
from bot.domain.votes.history import StepKind
from bot.domain.votes.rule import draft_rule
from bot.elections.stages import render_in_each_language
from bot.facts.meetings import read_meeting
from bot.facts.minutes import (
    are_minutes_unsent,
    can_be_corrected,
    find_publication_obstacle,
    has_unsent_corrections,
    list_minuted_votes,
    list_minutes_calls,
    list_votes_to_make_final,
    needs_new_version,
    read_minutes_state,
)
from bot.facts.votes import is_open, read_consensus_call, read_vote
from bot.minutes.cards import minutes as cards
from bot.minutes.cards.editors import render_replaced
from bot.minutes.cards.steps import build_sending_button, build_step_buttons, find_next_step, render_unsent
from bot.minutes.commands import objections
from bot.minutes.commands.refusals import (
    build_unsent_refusal,
    build_waiting_refusal,
    refuse_agreed,
    refuse_awaited_votes,
    refuse_before_start,
    refuse_ended_call,
    refuse_settled,
)
from bot.minutes.content import read_content
from bot.minutes.readers import find_members_version, list_rounds
from bot.minutes.sent_content import preview_content
from bot.minutes.versions import draft_minutes, publish_minutes, send_corrections
from bot.notifications.reach import Reach
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Actions, Button, Element, Style, Text
from bot.votes.cards.consensus import build_reader_buttons
from bot.votes.cards.minutes_news import describe_corrections
from bot.votes.cards.questions import describe_numbered_question
from bot.votes.finality import certify_result
from bot.votes.opening import open_vote
from bot.votes.reach import find_vote_reach

router = Router()

MEETING = Param(
    "meeting",
    Takes.MEETING,
    "Meeting",
    options=lambda ctx: [
        (str(n.meeting_id), cards.write_title(ctx.tx, n, ctx.l10n)) for n in ctx.tx.minutes.list_latest()
    ],
)
STEP = Param(
    "step",
    Takes.WORD,
    "Step",
    optional=True,
    key=True,
    options=build_translated_options("note step", MinutesStep),
)


@router.command(
    "note",
    Action.SEE,
    Action.ADMINISTER,
    summary="Read, draft or publish the minutes of a meeting, or send them for review",
    example="note 1 draft",
    params=(replace(MEETING, optional=True), STEP),
    title="Minutes",
    submit="Continue",
    shows_numbered=True,
)
def handle_minutes(ctx: Context) -> Reply:
    if not ctx.text("step"):
        ctx.authorise(Action.SEE)
        return _show_minutes(ctx, find_minutes(ctx) if ctx.text("meeting") else _find_latest(ctx))
    ctx.authorise(Action.ADMINISTER)
    unknown = gettext_noop("“{word}” is not a valid command for the minutes.")
    return _STEPS[ctx.require_choice("note step", MinutesStep, ctx.text("step"), unknown)](ctx)


def _offer_objecting(ctx: Context, minutes: Minutes) -> tuple[Button, ...]:
    for call in list_minutes_calls(ctx.tx, minutes)[-1:]:
        is_called = call.rule.kind is Kind.CONSENSUS and is_open(ctx.tx, call)
        if is_called:
            return build_reader_buttons(ctx.tx, call, ctx.member, ctx.l10n)
    return ()


def _is_too_early(ctx: Context, minutes: Minutes) -> bool:
    return not ctx.is_allowed(Action.DECIDE) and find_members_version(ctx.tx, minutes) is None


def _show_minutes(ctx: Context, minutes: Minutes, *before: Text) -> Reply:
    if _is_too_early(ctx, minutes):
        return Reply(render_unsent(ctx.tx, minutes, ctx.l10n, ctx.url))
    card = cards.render_summary(ctx.tx, minutes, ctx.l10n, ctx.url)
    may_sign_in = ctx.has_pages and ctx.in_chat
    private = (
        ctx.muted("Names appear only in the members’ version. Sign in to read it.") if may_sign_in else None
    )
    buttons = build_step_buttons(ctx.tx, minutes, ctx.l10n) if ctx.is_allowed(Action.ADMINISTER) else []
    buttons = [*buttons, *_offer_objecting(ctx, minutes)]
    notes = (_explain_wait(ctx, minutes), private)
    sign_in = ctx.button("Sign in", "web", f"notes/{minutes.meeting_id}") if may_sign_in else None
    return ctx.show(
        card.title, *before, *card.body, *notes, *buttons, *_offer_comments(ctx, minutes), sign_in
    )


def _offer_comments(ctx: Context, minutes: Minutes) -> list[Button]:
    """Leads to the latest round that has comments."""
    rounds = list_rounds(ctx.tx, minutes)
    discussed = [vote for vote in rounds if any(one.is_visible for one in ctx.tx.remarks.of_vote(vote.id))]
    return [ctx.button("Read comments", "comments", str(vote.id)) for vote in discussed[-1:]]


def offer_sending(ctx: Context, meeting_id: int) -> list[Element | Button]:
    """The end of the receipt for a correction; empty if the minutes have no unsent one."""
    minutes = ctx.tx.minutes.get(meeting_id)
    if minutes is None or not has_unsent_corrections(ctx.tx, minutes):
        return []
    notice = ctx.l10n.text("The minutes have corrections that have not been sent yet.", Style.NOTICE)
    may_send = ctx.is_allowed(Action.ADMINISTER) and can_be_corrected(ctx.tx, minutes)
    return [notice, build_sending_button(meeting_id, ctx.l10n)] if may_send else [notice]


def _explain_wait(ctx: Context, minutes: Minutes) -> Text | None:
    """Tells a secretary what the minutes wait for, if no button says it."""
    if not ctx.is_allowed(Action.ADMINISTER):
        return None
    step = find_next_step(ctx.tx, read_meeting(ctx.tx, minutes.meeting_id), ctx.l10n)
    if step and step.others:
        return ctx.l10n.paragraph(f"{step.title}. ", *step.text)
    return ctx.l10n.paragraph(*step.text) if step and step.button is None else None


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
        return Reply(render_unsent(ctx.tx, minutes, ctx.l10n, ctx.url))
    is_unsent = are_minutes_unsent(ctx.tx, minutes.meeting_id)
    has_draft = ctx.is_allowed(Action.DECIDE) and (is_unsent or has_unsent_corrections(ctx.tx, minutes))
    version = None if has_draft else find_members_version(ctx.tx, minutes)
    content = (
        read_content(version.content)
        if version
        else preview_content(ctx.tx, read_meeting(ctx.tx, minutes.meeting_id), ctx.l10n)
    )
    card = cards.render_edition(ctx.tx, minutes, content, version, Edition.MEMBERS, ctx.l10n)
    comments = _offer_comments(ctx, minutes)
    if not ctx.is_allowed(Action.ADMINISTER):
        return ctx.show(card.title, *card.body, *comments)
    additions = (
        ctx.button("Add a note", "discussion", form=True),
        ctx.button("Record a decision", "decide", str(minutes.meeting_id)),
        ctx.button("Assign action item", "action", form=True),
    )
    steps = build_step_buttons(ctx.tx, minutes, ctx.l10n)
    editing = (*_ask_for_chair(ctx, minutes), Actions(additions)) if is_unsent else ()
    return ctx.show(card.title, *card.body, *editing, *steps, *comments)


def _ask_for_chair(ctx: Context, minutes: Minutes) -> list[Element]:
    if read_meeting(ctx.tx, minutes.meeting_id).chair:
        return []
    hint = ctx.muted("No chair was recorded for this meeting. Check that the draft names the right person.")
    return [hint, Actions((ctx.button("Change who chaired", "change-meeting", str(minutes.meeting_id)),))]


def _find_latest(ctx: Context) -> Minutes:
    latest = ctx.tx.minutes.list_latest(1)
    if not latest:
        raise Refusal(
            "No minutes have been written yet.",
            remedy="The minutes are drafted after the meeting.",
        )
    return latest[0]


def find_minutes(ctx: Context) -> Minutes:
    meeting = find_minuted_meeting(ctx)
    minutes = ctx.tx.minutes.get(meeting.id)
    if minutes is None:
        refusal = Refusal(
            "No minutes have been drafted for {meeting} yet.",
            meeting=meeting,
            remedy="The minutes are drafted after the meeting.",
        )
        if ctx.is_allowed(Action.ADMINISTER) and find_next_step(ctx.tx, meeting, ctx.l10n):
            raise refusal.offer("Create draft", "note", str(meeting.id), MinutesStep.DRAFT.value)
        raise refusal.offer("View meeting", "meeting", str(meeting.id))
    return minutes


def _draft(ctx: Context) -> Reply:
    """Drafts the minutes from what is recorded now. Once they are sent round, it sends the corrections."""
    _lock_plenary(ctx)
    meeting = find_minuted_meeting(ctx)
    refuse_before_start(ctx, meeting)
    before = ctx.tx.minutes.get(meeting.id)
    if before:
        refuse_settled(ctx, before)
        if not are_minutes_unsent(ctx.tx, meeting.id):
            return _send_corrections(ctx, before)
    minutes = draft_minutes(ctx.tx, meeting, ctx.localizers, ctx.member.id)
    question = ctx.l10n.words("Draft the minutes of {meeting}?", meeting=meeting)
    ctx.propose(question, yes=ctx.l10n.words("Draft the minutes"))
    headline = (
        ctx.l10n.text("Nothing has changed since version {number}.", number=minutes.latest.number)
        if before and minutes.latest == before.latest
        else ctx.l10n.text(
            "Version {number} has been drafted from the meeting records.", number=minutes.latest.number
        )
    )
    return _show_minutes(ctx, minutes, headline)


def _send_corrections(ctx: Context, before: Minutes) -> Reply:
    if not needs_new_version(ctx.tx, before):
        refuse_agreed(ctx, before)
        unchanged = ctx.l10n.text("Nothing has changed since version {number}.", number=before.latest.number)
        return _show_minutes(ctx, before, unchanged)
    refuse_ended_call(ctx, before)
    refuse_awaited_votes(ctx, before)
    call = objections.lock_open_call(ctx, before)
    unanswered = read_consensus_call(ctx.tx, call).unanswered if call else ()
    answered = objections.list_ticked(ctx, unanswered)
    minutes = send_corrections(ctx.tx, before, ctx.localizers, ctx.member.id, answered)
    question = ctx.l10n.words("Send the corrections?")
    names = ctx.l10n.paragraph(*describe_corrections(minutes.latest.changes, ctx.l10n))
    warnings = render_replaced(read_content(minutes.latest.content), ctx.l10n)
    yes = ctx.l10n.words("Send corrections")
    if are_minutes_unsent(ctx.tx, minutes.meeting_id):
        minutes = _open_call(ctx, minutes)
        again = ctx.l10n.text("The minutes had already been agreed, so a new review period will start.")
        reach = _find_call_reach(ctx, minutes)
        ctx.confirm(question, names, again, _render_window(ctx), *warnings, yes=yes, reach=reach)
    elif call and unanswered:
        choice = objections.describe_choice(ctx, call, unanswered)
        boxes = objections.build_boxes(ctx, call, unanswered)
        ctx.confirm(question, names, *warnings, *choice, yes=yes, inputs=(boxes,))
        if answered:
            return objections.show_asked(ctx, call, answered, names)
    else:
        ctx.propose(question, names, *warnings, yes=yes)
    return _show_minutes(ctx, minutes, ctx.l10n.text("The corrections have been sent."), names)


def _circulate(ctx: Context) -> Reply:
    """Opens a consensus call about the minutes among the organisations that signed up for the meeting."""
    _lock_plenary(ctx)
    draft = find_minutes(ctx)
    refuse_settled(ctx, draft)
    if not are_minutes_unsent(ctx.tx, draft.meeting_id) and needs_new_version(ctx.tx, draft):
        raise build_unsent_refusal(draft)
    refuse_agreed(ctx, draft)
    if read_minutes_state(ctx.tx, draft) is MinutesState.CIRCULATED:
        raise Refusal(
            "The minutes have already been sent for review.",
            remedy="Your corrections are saved as a draft until you send them.",
        )
    refuse_awaited_votes(ctx, draft)
    meeting = read_meeting(ctx.tx, draft.meeting_id)
    sent = _open_call(ctx, draft_minutes(ctx.tx, meeting, ctx.localizers, ctx.member.id))
    ctx.confirm(
        ctx.l10n.words("Send the minutes of {meeting} for review?", meeting=meeting),
        _render_window(ctx),
        *render_replaced(read_content(sent.latest.content), ctx.l10n),
        cards.link_public_edition(meeting.id, ctx.l10n, ctx.url),
        yes=ctx.l10n.words("Send for review"),
        reach=_find_call_reach(ctx, sent),
    )
    return _show_minutes(ctx, sent, ctx.l10n.text("The minutes have been sent to all voters for review."))


def _find_call_reach(ctx: Context, minutes: Minutes) -> Reach:
    """Whom the consensus call reaches that has just been opened."""
    return find_vote_reach(ctx, read_vote(ctx.tx, minutes.calls[-1]))


def _render_window(ctx: Context) -> Text:
    return ctx.l10n.text(
        "All voters will be notified. The minutes will be agreed in {length} unless someone objects.",
        length=_find_profile(ctx).window,
    )


def _open_call(ctx: Context, draft: Minutes) -> Minutes:
    profile = _find_profile(ctx)
    question = render_in_each_language(
        ctx.tx.community.languages, ctx.localizers, lambda l10n: cards.write_question(ctx.tx, draft, l10n)
    )
    call = ctx.tx.votes.add_draft(
        ctx.tx.groups.plenary.id,
        ctx.member.id,
        draft_rule(profile, question, ()),
        ctx.now + profile.window,
        None,
        draft.meeting_id,
        chose_close=False,
    )
    ctx.tx.vote_history.add_step(call.id, StepKind.DRAFTED, ctx.member.id)
    ctx.tx.minutes.add_consensus_call(draft.meeting_id, call.id)
    open_vote(ctx.tx, call, ctx.seals, ctx.member.id)
    ctx.log("note-circulated", Key.MINUTES.of(draft.meeting_id), vote=call.id)
    return replace(draft, calls=(*draft.calls, call.id))


def _lock_plenary(ctx: Context) -> None:
    """Locks the plenary, so that two steps cannot happen at the same time."""
    ctx.tx.groups.lock(ctx.tx.groups.plenary.id)


def _find_profile(ctx: Context) -> Profile:
    for profile in ctx.tx.community.profiles:
        if profile.kind is Kind.CONSENSUS and profile.body is Body.PLENARY:
            return profile
    raise Refusal(
        "The community’s configuration file has no rules for this consensus call.",
        remedy=(
            "The person who runs Plenary can add the missing rules to the configuration file, as described "
            "in the documentation."
        ),
    )


def _publish(ctx: Context) -> Reply:
    _lock_plenary(ctx)
    agreed = find_minutes(ctx)
    state = read_minutes_state(ctx.tx, agreed)
    if state is MinutesState.PUBLISHED:
        refuse_settled(ctx, agreed)
    if state is MinutesState.DRAFT:
        raise Refusal(
            "The minutes cannot be published until they have been agreed.",
            remedy="Send the minutes for review first.",
        )
    if state is not MinutesState.AGREED:
        refusal = Refusal("The minutes cannot be published until they have been agreed.")
        raise refusal.offer("Details", "vote", str(list_minutes_calls(ctx.tx, agreed)[-1].id))
    meeting = read_meeting(ctx.tx, agreed.meeting_id)
    for vote in list_minuted_votes(ctx.tx, meeting):
        ctx.tx.votes.lock(vote.id)
    pending = list_votes_to_make_final(ctx.tx, agreed)
    for vote in pending:
        certify_result(ctx.tx, vote, ctx.seals, ctx.after_vote, ctx.member.id)
    if find_publication_obstacle(ctx.tx, agreed, by_hand=True):
        raise build_waiting_refusal(ctx, agreed)
    has_unsent = has_unsent_corrections(ctx.tx, agreed)
    if has_unsent and read_content(agreed.latest.content).has_earlier_layout:  # publishing drafts it again
        raise build_unsent_refusal(agreed)
    published = publish_minutes(ctx.tx, meeting, ctx.localizers, ctx.member.id)
    numbered = cards.write_number(ctx.tx, published)
    ctx.confirm(
        ctx.l10n.words("Publish the minutes of {meeting}?", meeting=meeting),
        ctx.l10n.text("Once published, the minutes will be given a reference number and cannot be changed."),
        ctx.l10n.text("Unsent corrections will not be included.", Style.NOTICE) if has_unsent else None,
        *(
            ctx.l10n.text(
                "The result of the following vote will also become final: {vote}",
                vote=describe_numbered_question(vote, ctx.l10n),
            )
            for vote in pending
        ),
        *render_replaced(read_content(published.latest.content), ctx.l10n),
        cards.link_public_edition(meeting.id, ctx.l10n, ctx.url),
        yes=ctx.l10n.words("Publish the minutes"),
    )
    return _show_minutes(ctx, published, ctx.l10n.text("Published as {number}.", number=numbered))


_STEPS: Mapping[MinutesStep, Callable[[Context], Reply]] = {
    MinutesStep.DRAFT: _draft,
    MinutesStep.CIRCULATE: _circulate,
    MinutesStep.PUBLISH: _publish,
}


def find_minuted_meeting(ctx: Context) -> Meeting:
    """The meeting with the given number. A cancelled one has no minutes."""
    meeting = ctx.tx.meetings.get(ctx.number("meeting"))
    if meeting is None or meeting.dropped_at:
        raise Refusal("Meeting {word} was not found.", word=ctx.text("meeting")).offer("Meetings", "meetings")
    return meeting
