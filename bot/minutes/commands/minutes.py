"""The commands that show the minutes, draft them, send them for review and publish them (RULES §3).

`note MEETING` shows the state of the minutes, and `note MEETING STEP` takes a step. To circulate them is to
open their review: a consensus call, which is a vote that passes unless somebody objects.

A step makes its changes first, and then calls `ctx.confirm` or `ctx.propose`. If the sender has to be asked,
the transaction is rolled back, and the command runs again after their answer.
"""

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
from bot.minutes.cards import full_text
from bot.minutes.cards import minutes as cards
from bot.minutes.cards.editors import render_replaced_part_warnings
from bot.minutes.cards.steps import (
    build_step_buttons,
    find_next_minutes_step,
    render_unreadable_version,
    send_corrections_button,
)
from bot.minutes.commands import objections
from bot.minutes.commands.refusals import (
    build_unsent_refusal,
    build_waiting_refusal,
    refuse_before_start,
    refuse_if_agreed,
    refuse_if_call_ended,
    refuse_if_frozen,
    refuse_if_votes_pending,
)
from bot.minutes.content import parse_content
from bot.minutes.readers import find_members_version, list_review_rounds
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

MINUTES_MEETING_PARAM = Param(
    "meeting",
    Takes.MEETING,
    "Meeting",
    options=lambda ctx: [
        (str(n.meeting_id), cards.format_minutes_title(ctx.tx, n, ctx.l10n))
        for n in ctx.tx.minutes.list_latest()
    ],
)
STEP_PARAM = Param(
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
    params=(replace(MINUTES_MEETING_PARAM, optional=True), STEP_PARAM),
    title="Minutes",
    submit="Continue",
    shows_numbered=True,
)
def handle_minutes(ctx: Context) -> Reply:
    if not ctx.text("step"):
        ctx.authorise(Action.SEE)
        return _show_minutes(
            ctx, require_minutes(ctx) if ctx.text("meeting") else _require_latest_minutes(ctx)
        )
    ctx.authorise(Action.ADMINISTER)
    unknown = gettext_noop("“{word}” is not a valid command for the minutes.")
    return _STEPS[ctx.require_choice("note step", MinutesStep, ctx.text("step"), unknown)](ctx)


def _build_review_buttons(ctx: Context, minutes: Minutes) -> tuple[Button, ...]:
    """Returns the sender's buttons for the review, such as the one to object, while it is open."""
    for call in list_minutes_calls(ctx.tx, minutes)[-1:]:
        is_under_review = call.rule.kind is Kind.CONSENSUS and is_open(ctx.tx, call)
        if is_under_review:
            return build_reader_buttons(ctx.tx, call, ctx.member, ctx.l10n)
    return ()


def _is_too_early(ctx: Context, minutes: Minutes) -> bool:
    """Whether the sender may not read any version yet."""
    return not ctx.is_allowed(Action.DECIDE) and find_members_version(ctx.tx, minutes) is None


def _show_minutes(ctx: Context, minutes: Minutes, *intro: Text) -> Reply:
    """Replies with the state of the minutes and the sender's buttons. `intro` comes before them."""
    if _is_too_early(ctx, minutes):
        return Reply(render_unreadable_version(ctx.tx, minutes, ctx.l10n, ctx.url))
    card = cards.render_minutes_overview(ctx.tx, minutes, ctx.l10n, ctx.url)
    may_sign_in = ctx.has_pages and ctx.in_chat
    sign_in_hint = (
        ctx.muted("Names appear only in the members’ version. Sign in to read it.") if may_sign_in else None
    )
    buttons = build_step_buttons(ctx.tx, minutes, ctx.l10n) if ctx.is_allowed(Action.ADMINISTER) else []
    buttons = [*buttons, *_build_review_buttons(ctx, minutes)]
    notes = (_explain_wait(ctx, minutes), sign_in_hint)
    sign_in = ctx.button("Sign in", "web", f"notes/{minutes.meeting_id}") if may_sign_in else None
    return ctx.show(
        card.title, *intro, *card.body, *notes, *buttons, *_build_comments_buttons(ctx, minutes), sign_in
    )


def _build_comments_buttons(ctx: Context, minutes: Minutes) -> list[Button]:
    """Returns a button for the latest review round that has comments, if there is one."""
    rounds = list_review_rounds(ctx.tx, minutes)
    discussed = [
        vote for vote in rounds if any(remark.is_visible for remark in ctx.tx.remarks.of_vote(vote.id))
    ]
    return [ctx.button("Read comments", "comments", str(vote.id)) for vote in discussed[-1:]]


def render_unsent_corrections_notice(ctx: Context, meeting_id: int) -> list[Element | Button]:
    """Returns the end of the receipt for a correction: a notice, and for a secretary the button to send it.

    The list is empty if the minutes have no unsent corrections.
    """
    minutes = ctx.tx.minutes.get(meeting_id)
    if minutes is None or not has_unsent_corrections(ctx.tx, minutes):
        return []
    notice = ctx.l10n.text("The minutes have corrections that have not been sent yet.", Style.NOTICE)
    may_send = ctx.is_allowed(Action.ADMINISTER) and can_be_corrected(ctx.tx, minutes)
    return [notice, send_corrections_button(meeting_id, ctx.l10n)] if may_send else [notice]


def _explain_wait(ctx: Context, minutes: Minutes) -> Text | None:
    """Explains to a secretary what the minutes wait for, if the next step has no button or several."""
    if not ctx.is_allowed(Action.ADMINISTER):
        return None
    step = find_next_minutes_step(ctx.tx, read_meeting(ctx.tx, minutes.meeting_id), ctx.l10n)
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
    params=(MINUTES_MEETING_PARAM,),
)
def read_minutes(ctx: Context) -> Reply:
    """Shows the members' edition, for people who cannot reach its web page.

    Those who may read drafts get a preview from the current data, if there is anything unsent.
    """
    minutes = require_minutes(ctx)
    if _is_too_early(ctx, minutes):
        return Reply(render_unreadable_version(ctx.tx, minutes, ctx.l10n, ctx.url))
    is_draft = are_minutes_unsent(ctx.tx, minutes.meeting_id)
    shows_preview = ctx.is_allowed(Action.DECIDE) and (is_draft or has_unsent_corrections(ctx.tx, minutes))
    version = None if shows_preview else find_members_version(ctx.tx, minutes)
    content = (
        parse_content(version.content)
        if version
        else preview_content(ctx.tx, read_meeting(ctx.tx, minutes.meeting_id), ctx.l10n)
    )
    card = full_text.render_edition(ctx.tx, minutes, content, version, Edition.MEMBERS, ctx.l10n)
    comments = _build_comments_buttons(ctx, minutes)
    if not ctx.is_allowed(Action.ADMINISTER):
        return ctx.show(card.title, *card.body, *comments)
    additions = (
        ctx.button("Add a note", "discussion", form=True),
        ctx.button("Record a decision", "decide", str(minutes.meeting_id)),
        ctx.button("Assign action item", "action", form=True),
    )
    steps = build_step_buttons(ctx.tx, minutes, ctx.l10n)
    editing = (*_render_chair_hint(ctx, minutes), Actions(additions)) if is_draft else ()
    return ctx.show(card.title, *card.body, *editing, *steps, *comments)


def _render_chair_hint(ctx: Context, minutes: Minutes) -> list[Element]:
    """Renders a hint to check who chaired, if nobody has entered a chair."""
    if read_meeting(ctx.tx, minutes.meeting_id).chair:
        return []
    hint = ctx.muted("No chair was recorded for this meeting. Check that the draft names the right person.")
    return [hint, Actions((ctx.button("Change who chaired", "change-meeting", str(minutes.meeting_id)),))]


def _require_latest_minutes(ctx: Context) -> Minutes:
    latest = ctx.tx.minutes.list_latest(1)
    if not latest:
        raise Refusal(
            "No minutes have been written yet.",
            remedy="The minutes are drafted after the meeting.",
        )
    return latest[0]


def require_minutes(ctx: Context) -> Minutes:
    """Returns the minutes of the meeting in the command's arguments, or refuses if there are none."""
    meeting = require_minuted_meeting(ctx)
    minutes = ctx.tx.minutes.get(meeting.id)
    if minutes is None:
        refusal = Refusal(
            "No minutes have been drafted for {meeting} yet.",
            meeting=meeting,
            remedy="The minutes are drafted after the meeting.",
        )
        if ctx.is_allowed(Action.ADMINISTER) and find_next_minutes_step(ctx.tx, meeting, ctx.l10n):
            raise refusal.offer("Create draft", "note", str(meeting.id), MinutesStep.DRAFT.value)
        raise refusal.offer("View meeting", "meeting", str(meeting.id))
    return minutes


def _draft(ctx: Context) -> Reply:
    """Drafts the minutes from the current records.

    Once they were sent for review, it sends the corrections instead.
    """
    _lock_plenary(ctx)
    meeting = require_minuted_meeting(ctx)
    refuse_before_start(ctx, meeting)
    existing = ctx.tx.minutes.get(meeting.id)
    if existing:
        refuse_if_frozen(ctx, existing)
        if not are_minutes_unsent(ctx.tx, meeting.id):
            return _send_corrections(ctx, existing)
    minutes = draft_minutes(ctx.tx, meeting, ctx.localizers, ctx.member.id)
    question = ctx.l10n.words("Draft the minutes of {meeting}?", meeting=meeting)
    ctx.propose(question, yes=ctx.l10n.words("Draft the minutes"))
    headline = (
        ctx.l10n.text("Nothing has changed since version {number}.", number=minutes.latest.number)
        if existing and minutes.latest == existing.latest
        else ctx.l10n.text(
            "Version {number} has been drafted from the meeting records.", number=minutes.latest.number
        )
    )
    return _show_minutes(ctx, minutes, headline)


def _send_corrections(ctx: Context, before: Minutes) -> Reply:
    """Sends a corrected version to the voters.

    Agreed minutes get a new review. If there are objections, the sender says which of them the corrections
    address.
    """
    if not needs_new_version(ctx.tx, before):
        refuse_if_agreed(ctx, before)
        unchanged = ctx.l10n.text("Nothing has changed since version {number}.", number=before.latest.number)
        return _show_minutes(ctx, before, unchanged)
    refuse_if_call_ended(ctx, before)
    refuse_if_votes_pending(ctx, before)
    call = objections.lock_open_call(ctx, before)
    unanswered = read_consensus_call(ctx.tx, call).unanswered if call else ()
    answered = objections.list_ticked(ctx, unanswered)
    minutes = send_corrections(ctx.tx, before, ctx.localizers, ctx.member.id, answered)
    question = ctx.l10n.words("Send the corrections?")
    correction_list = ctx.l10n.paragraph(*describe_corrections(minutes.latest.changes, ctx.l10n))
    warnings = render_replaced_part_warnings(parse_content(minutes.latest.content), ctx.l10n)
    yes_label = ctx.l10n.words("Send corrections")
    # The minutes were agreed, and the corrections have made them a draft again.
    if are_minutes_unsent(ctx.tx, minutes.meeting_id):
        minutes = _open_call(ctx, minutes)
        new_review_notice = ctx.l10n.text(
            "The minutes had already been agreed, so a new review period will start."
        )
        reach = _find_call_reach(ctx, minutes)
        ctx.confirm(
            question,
            correction_list,
            new_review_notice,
            _render_review_period(ctx),
            *warnings,
            yes=yes_label,
            reach=reach,
        )
    elif call and unanswered:
        choice = objections.render_explanation(ctx, call, unanswered)
        checkboxes = objections.build_checkboxes(ctx, call, unanswered)
        ctx.confirm(question, correction_list, *warnings, *choice, yes=yes_label, inputs=(checkboxes,))
        if answered:
            return objections.show_receipt(ctx, call, answered, correction_list)
    else:
        ctx.propose(question, correction_list, *warnings, yes=yes_label)
    return _show_minutes(ctx, minutes, ctx.l10n.text("The corrections have been sent."), correction_list)


def _circulate(ctx: Context) -> Reply:
    """Opens a consensus call about the minutes among the organisations that signed up for the meeting."""
    _lock_plenary(ctx)
    draft = require_minutes(ctx)
    refuse_if_frozen(ctx, draft)
    if not are_minutes_unsent(ctx.tx, draft.meeting_id) and needs_new_version(ctx.tx, draft):
        raise build_unsent_refusal(draft)
    refuse_if_agreed(ctx, draft)
    if read_minutes_state(ctx.tx, draft) is MinutesState.CIRCULATED:
        raise Refusal(
            "The minutes have already been sent for review.",
            remedy="Your corrections are saved as a draft until you send them.",
        )
    refuse_if_votes_pending(ctx, draft)
    meeting = read_meeting(ctx.tx, draft.meeting_id)
    sent = _open_call(ctx, draft_minutes(ctx.tx, meeting, ctx.localizers, ctx.member.id))
    ctx.confirm(
        ctx.l10n.words("Send the minutes of {meeting} for review?", meeting=meeting),
        _render_review_period(ctx),
        *render_replaced_part_warnings(parse_content(sent.latest.content), ctx.l10n),
        cards.link_public_edition(meeting.id, ctx.l10n, ctx.url),
        yes=ctx.l10n.words("Send for review"),
        reach=_find_call_reach(ctx, sent),
    )
    return _show_minutes(ctx, sent, ctx.l10n.text("The minutes have been sent to all voters for review."))


def _find_call_reach(ctx: Context, minutes: Minutes) -> Reach:
    """Returns who is notified of the consensus call that has just been opened."""
    return find_vote_reach(ctx, read_vote(ctx.tx, minutes.calls[-1]))


def _render_review_period(ctx: Context) -> Text:
    return ctx.l10n.text(
        "All voters will be notified. The minutes will be agreed in {length} unless someone objects.",
        length=_require_consensus_profile(ctx).window,
    )


def _open_call(ctx: Context, draft: Minutes) -> Minutes:
    """Opens a consensus call about the minutes, and returns them with that call added."""
    profile = _require_consensus_profile(ctx)
    question = render_in_each_language(
        ctx.tx.community.languages,
        ctx.localizers,
        lambda l10n: cards.format_review_question(ctx.tx, draft, l10n),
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


def _require_consensus_profile(ctx: Context) -> Profile:
    """Returns the community's rules for a consensus call of the plenary, or refuses if it has none."""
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
    """Publishes agreed minutes, and makes the results final that only wait for that."""
    _lock_plenary(ctx)
    minutes = require_minutes(ctx)
    state = read_minutes_state(ctx.tx, minutes)
    if state is MinutesState.PUBLISHED:
        refuse_if_frozen(ctx, minutes)
    if state is MinutesState.DRAFT:
        raise Refusal(
            "The minutes cannot be published until they have been agreed.",
            remedy="Send the minutes for review first.",
        )
    if state is not MinutesState.AGREED:
        refusal = Refusal("The minutes cannot be published until they have been agreed.")
        raise refusal.offer("Details", "vote", str(list_minutes_calls(ctx.tx, minutes)[-1].id))
    meeting = read_meeting(ctx.tx, minutes.meeting_id)
    for vote in list_minuted_votes(ctx.tx, meeting):
        ctx.tx.votes.lock(vote.id)
    pending = list_votes_to_make_final(ctx.tx, minutes)
    for vote in pending:
        certify_result(ctx.tx, vote, ctx.seals, ctx.after_vote, ctx.member.id)
    if find_publication_obstacle(ctx.tx, minutes, by_hand=True):
        raise build_waiting_refusal(ctx, minutes)
    has_unsent = has_unsent_corrections(ctx.tx, minutes)
    if has_unsent and parse_content(minutes.latest.content).has_earlier_layout:  # publishing drafts it again
        raise build_unsent_refusal(minutes)
    published = publish_minutes(ctx.tx, meeting, ctx.localizers, ctx.member.id)
    reference = cards.format_minutes_number(ctx.tx, published)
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
        *render_replaced_part_warnings(parse_content(published.latest.content), ctx.l10n),
        cards.link_public_edition(meeting.id, ctx.l10n, ctx.url),
        yes=ctx.l10n.words("Publish the minutes"),
    )
    return _show_minutes(ctx, published, ctx.l10n.text("Published as {number}.", number=reference))


_STEPS: Mapping[MinutesStep, Callable[[Context], Reply]] = {
    MinutesStep.DRAFT: _draft,
    MinutesStep.CIRCULATE: _circulate,
    MinutesStep.PUBLISH: _publish,
}


def require_minuted_meeting(ctx: Context) -> Meeting:
    """Returns the meeting in the command's arguments.

    It refuses an unknown one, or a cancelled one, which has no minutes.
    """
    meeting = ctx.tx.meetings.get(ctx.number("meeting"))
    if meeting is None or meeting.dropped_at:
        raise Refusal("Meeting {word} was not found.", word=ctx.text("meeting")).offer("Meetings", "meetings")
    return meeting
