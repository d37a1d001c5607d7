"""The command `note`, which drafts the minutes, sends them for review and publishes them (RULES §3).

`note MEETING` shows the state of the minutes, and `note MEETING STEP` takes a step. To circulate them is to
open their review: a consensus call, which is a vote that passes unless somebody objects. `are_minutes_unsent`
means that they are a draft, and `needs_new_version` that something has changed since their latest version.

A step makes its changes first, and then prepares its question. `ctx.confirm` always asks it. After
`ctx.propose`, it is only asked if the command was guessed or would notify many people. If the sender has to
be asked, the transaction is rolled back, and the command runs again after their answer.
"""

from collections.abc import Callable, Mapping
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.params import build_translated_options
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.meetings.minutes import Minutes, MinutesState, MinutesStep
from bot.domain.policy import Action
from bot.domain.profiles import Profile
from bot.domain.refusal import Refusal
from bot.domain.votes.history import StepKind
from bot.domain.votes.rule import draft_rule
from bot.elections.stages import render_in_each_language
from bot.facts.meetings import read_meeting
from bot.facts.minutes import (
    are_minutes_unsent,
    find_publication_obstacle,
    has_unsent_corrections,
    list_minuted_votes,
    list_minutes_calls,
    list_votes_to_make_final,
    needs_new_version,
    read_minutes_state,
)
from bot.facts.votes import read_consensus_call, read_vote
from bot.minutes.cards import minutes as cards
from bot.minutes.cards.editors import render_replaced_part_warnings
from bot.minutes.commands import objections
from bot.minutes.commands.minutes import (
    MINUTES_MEETING_PARAM,
    require_latest_minutes,
    require_minuted_meeting,
    require_minutes,
    show_minutes,
)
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
from bot.minutes.versions import draft_minutes, publish_minutes, send_corrections
from bot.notifications.reach import Reach
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Style, Text
from bot.votes.cards.minutes_news import describe_corrections
from bot.votes.cards.questions import describe_numbered_question
from bot.votes.finality import certify_result
from bot.votes.opening import open_vote
from bot.votes.reach import find_vote_reach
from bot.votes.second_profiles import render_second_profiles

router = Router()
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
    shows_numbered=True,  # with only a meeting's number, it changes nothing
)
def handle_minutes(ctx: Context) -> Reply:
    if not ctx.text("step"):
        ctx.authorise(Action.SEE)
        minutes = require_minutes(ctx) if ctx.text("meeting") else require_latest_minutes(ctx)
        return show_minutes(ctx, minutes)
    ctx.authorise(Action.ADMINISTER)
    unknown = gettext_noop("“{word}” is not a valid command for the minutes.")
    step = ctx.require_choice("note step", MinutesStep, ctx.text("step"), unknown)
    return _STEPS[step](ctx)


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
    number = minutes.latest.number
    if existing and minutes.latest == existing.latest:
        headline = ctx.l10n.text("Nothing has changed since version {number}.", number=number)
    else:
        headline = ctx.l10n.text("Version {number} has been drafted from the meeting records.", number=number)
    return show_minutes(ctx, minutes, headline)


def _send_corrections(ctx: Context, before: Minutes) -> Reply:
    """Sends a corrected version to the voters.

    Agreed minutes get a new review. If there are objections, the sender says which of them the corrections
    address.
    """
    if not needs_new_version(ctx.tx, before):
        refuse_if_agreed(ctx, before)
        unchanged = ctx.l10n.text("Nothing has changed since version {number}.", number=before.latest.number)
        return show_minutes(ctx, before, unchanged)
    refuse_if_call_ended(ctx, before)
    refuse_if_votes_pending(ctx, before)
    call = objections.lock_open_call(ctx, before)
    # The objections that no earlier corrections have addressed.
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
        explanation = objections.render_explanation(ctx, call, unanswered)
        checkboxes = objections.build_checkboxes(ctx, call, unanswered)
        ctx.confirm(question, correction_list, *warnings, *explanation, yes=yes_label, inputs=(checkboxes,))
        if answered:
            return objections.show_receipt(ctx, call, answered, correction_list)
    else:
        ctx.propose(question, correction_list, *warnings, yes=yes_label)
    return show_minutes(ctx, minutes, ctx.l10n.text("The corrections have been sent."), correction_list)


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
        *render_second_profiles(ctx.tx, read_vote(ctx.tx, sent.calls[-1]), ctx.actor, ctx.l10n),
        *render_replaced_part_warnings(parse_content(sent.latest.content), ctx.l10n),
        cards.link_public_edition(meeting.id, ctx.l10n, ctx.url),
        yes=ctx.l10n.words("Send for review"),
        reach=_find_call_reach(ctx, sent),
    )
    return show_minutes(ctx, sent, ctx.l10n.text("The minutes have been sent to all voters for review."))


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
        closes_at=ctx.now + profile.window,
        opens_at=None,
        meeting_id=draft.meeting_id,
        is_deadline_chosen=False,
    )
    ctx.tx.vote_history.add_step(call.id, StepKind.DRAFTED, ctx.member.id)
    ctx.tx.minutes.add_consensus_call(draft.meeting_id, call.id)
    open_vote(ctx.tx, call, ctx.seals, ctx.member.id)
    ctx.log("note-circulated", Key.MINUTES.of(draft.meeting_id), vote=call.id)
    return replace(draft, calls=(*draft.calls, call.id))


def _lock_plenary(ctx: Context) -> None:
    """Locks the row of the plenary, so that two steps cannot happen at the same time.

    The plenary is the group of all members.
    """
    ctx.tx.groups.lock(ctx.tx.groups.plenary.id)


def _require_consensus_profile(ctx: Context) -> Profile:
    """Returns the community's rules for a consensus call of the plenary, or refuses if it has none."""
    if profile := ctx.tx.community.minutes_profile:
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
        refuse_if_frozen(ctx, minutes)  # it always refuses published minutes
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
    # `by_hand` lets a secretary publish without the unsent corrections, unless they change a decision or a
    # note.
    if find_publication_obstacle(ctx.tx, minutes, by_hand=True):
        raise build_waiting_refusal(ctx, minutes)
    has_unsent = has_unsent_corrections(ctx.tx, minutes)
    # A version in the layout of an earlier release is drafted again when it is published. The unsent
    # corrections would then get into it without a review.
    if has_unsent and parse_content(minutes.latest.content).has_earlier_layout:
        raise build_unsent_refusal(minutes)
    published = publish_minutes(ctx.tx, meeting, ctx.localizers, ctx.member.id)
    reference = cards.format_minutes_number(ctx.tx, published)
    finality_notices = (
        ctx.l10n.text(
            "The result of the following vote will also become final: {vote}",
            vote=describe_numbered_question(vote, ctx.l10n),
        )
        for vote in pending
    )
    ctx.confirm(
        ctx.l10n.words("Publish the minutes of {meeting}?", meeting=meeting),
        ctx.l10n.text("Once published, the minutes will be given a reference number and cannot be changed."),
        ctx.l10n.text("Unsent corrections will not be included.", Style.NOTICE) if has_unsent else None,
        *finality_notices,
        *render_replaced_part_warnings(parse_content(published.latest.content), ctx.l10n),
        cards.link_public_edition(meeting.id, ctx.l10n, ctx.url),
        yes=ctx.l10n.words("Publish the minutes"),
    )
    return show_minutes(ctx, published, ctx.l10n.text("Published as {number}.", number=reference))


_STEPS: Mapping[MinutesStep, Callable[[Context], Reply]] = {
    MinutesStep.DRAFT: _draft,
    MinutesStep.CIRCULATE: _circulate,
    MinutesStep.PUBLISH: _publish,
}
