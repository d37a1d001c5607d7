"""Commands for draft votes: list, suggest, edit, add to an agenda, discard, or reuse an earlier vote.

A draft is a `Vote` that has not opened yet, and it belongs to its mover, the member who proposes it. To “hand
in” a draft is to put it on a meeting's agenda.

A `Rule` holds the question, options and rules of one vote. If the vote is to endorse a document,
`rule.subject` names the version of that document; otherwise it is empty.

The right to draft or to open a vote depends on its body, which is who votes: a group or the plenary, for
example.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import timedelta

from bot.commands.command import Effect, Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.params import EVERYTHING_PARAM, GROUP_PARAM, VOTE_PARAM
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.commands.registry import Router
from bot.commands.values import read_new_time
from bot.domain.expecting import expect
from bot.domain.groups.groups import Group
from bot.domain.instants import format_local_time, is_shift, parse_new_time
from bot.domain.keys import Key, join_key
from bot.domain.meetings.agenda import ItemState
from bot.domain.meetings.meeting_progress import can_be_edited
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.routine import Routine
from bot.domain.people.people import Member
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal, blame_parameter
from bot.domain.spelling import fold_text
from bot.domain.votes.drafts import keep_translations
from bot.domain.votes.endorsements import EndorsementSubject
from bot.domain.votes.history import StepKind
from bot.domain.votes.rights import (
    DRAFT_ACTION_BY_BODY,
    DRAFT_VOTE_ACTIONS,
    OPEN_ACTION_BY_BODY,
    OPEN_VOTE_ACTIONS,
)
from bot.domain.votes.rule import Rule
from bot.domain.votes.votes import COUNTED_STATES, Vote, VoteState
from bot.facts.agenda import is_declined, list_agenda_items, was_on_agenda
from bot.facts.automatic_items import put_on_agenda
from bot.facts.groups import find_lead
from bot.facts.meetings import read_meeting
from bot.facts.routine import find_vote_item, is_step_automatic, replan_routine_steps
from bot.facts.versions import find_newer_version, needs_version_choice
from bot.facts.votes import find_draft_command, lock_vote, read_vote
from bot.requests import Reply
from bot.views import Actions, Element, Form, Strong
from bot.votes import new_votes, question_params, rule_choice
from bot.votes.cards import backgrounds, questions
from bot.votes.cards.ballots import render_options
from bot.votes.cards.officers import VoteSuggested
from bot.votes.closing import void_vote
from bot.votes.commands import motions
from bot.votes.draft_buttons import list_other_meetings, may_add_to_agenda
from bot.votes.drafting import create_draft, format_draft_title, list_drafts, plan_draft, preview_draft
from bot.votes.endorsements import ENDORSEMENT_PARAMS, has_draft_on_agenda, refuse_withdrawn_version
from bot.votes.lookup import authorise_vote, require_visible_vote, require_vote
from bot.votes.opening import read_profile
from bot.votes.switching import find_switch_obstacle, switch_item_title, switch_rule
from bot.votes.two_thirds import TWO_THIRDS_PARAM
from bot.votes.version_requests import ask_which_version
from bot.votes.vote_parameter import build_vote_param

router = Router()

MAX_PENDING_SUGGESTIONS = 3
"""How many of one member's suggested questions can be pending with a lead."""
DRAFT_EDITING_ACTIONS = (*DRAFT_VOTE_ACTIONS, *OPEN_VOTE_ACTIONS)


@router.command(
    "drafts",
    Action.SEE,
    *DRAFT_EDITING_ACTIONS,
    effect=Effect.READS,
    summary="See your draft votes",
    example="drafts",
    params=(replace(VOTE_PARAM, optional=True), EVERYTHING_PARAM),
)
def drafts(ctx: Context) -> Reply:
    """Lists the sender's drafts, or previews the one that the request names."""
    if ctx.text("vote"):
        vote = _find_draft(ctx)
        return preview_draft(ctx, vote, read_profile(ctx.tx, vote))
    ctx.authorise(Action.SEE)
    body: list[Element] = []
    for vote in list_drafts(ctx.tx, ctx.actor):
        group = ctx.tx.groups.get(vote.group_id).name_in(ctx.language)
        line = (*questions.describe_numbered_question(vote, ctx.l10n), f" — {group}")
        preview_button = ctx.button("Preview", *find_draft_command(ctx.tx, vote))
        discard_button = ctx.button("Discard", "discard", str(vote.id))
        body += [ctx.l10n.paragraph(*line), Actions((preview_button, discard_button))]
    if not body:
        body.append(ctx.l10n.text("You have no drafts."))
    return ctx.done("Your drafts", *body)


def _require_lead(ctx: Context) -> None:
    group = ctx.group()
    if find_lead(ctx.tx, group) is None:
        raise Refusal("{group} has no lead.", group=group, remedy="Ask the secretariat.")


@router.command(
    "suggest",
    Action.TAKE_PART,
    summary="Suggest a question to a group’s lead for a formal vote",
    example="suggest {group} “Adopt the common vocabulary?”",
    params=(
        GROUP_PARAM,
        question_params.QUESTION_PARAM,
        question_params.OPTIONS_PARAM,
        rule_choice.SECRET_PARAM,
        # The next three have no keyword here, so that words such as “closes” stay part of a typed question.
        # Their values come only from a button or a form.
        replace(question_params.DEADLINE_PARAM, keyword=""),
        replace(rule_choice.PROFILE_PARAM, keyword="", typed_only=True),
        replace(rule_choice.SEATS_PARAM, keyword="", typed_only=True),
    ),
    title="Suggest a vote",
    hidden=True,
    submit="Send question",
    requires=_require_lead,
)
def suggest(ctx: Context) -> Reply:
    """Creates a draft that belongs to the group's lead, and notifies the lead.

    It refuses a question that is already open. If the lead has such a draft already, it creates no second
    one.
    """
    group = ctx.group()
    lead = expect(find_lead(ctx.tx, group))
    profile = rule_choice.find_profile(ctx, group)
    rule = rule_choice.read_rule(ctx, group, profile)
    lead_drafts = ctx.tx.votes.drafts_of(lead.id)
    _refuse_open_question(ctx, group, rule)
    is_drafted = any(
        vote.group_id == group.id and _has_same_question(vote.rule, rule) for vote in lead_drafts
    )
    if not is_drafted:
        _refuse_too_many_suggestions(ctx, lead, lead_drafts)
        vote = create_draft(ctx, group, profile, rule, mover_id=lead.id)
        VoteSuggested(vote.id).send(ctx.tx, [lead.id], key=join_key(VoteSuggested.name, vote.id))
        # Plenary asks this if the command was guessed, and then rolls back the draft and the notification.
        ctx.propose(
            ctx.l10n.words("Send this question to {person}?", person=lead.name),
            questions.quote_question(vote, ctx.l10n),
            *render_options(vote, ctx.l10n),
            yes=ctx.l10n.words("Send question"),
        )
    return ctx.show(
        questions.name_question(rule, ctx.l10n),
        ctx.l10n.text("Your question has been sent to {person}.", person=lead.name),
    )


def _refuse_open_question(ctx: Context, group: Group, rule: Rule) -> None:
    """Refuses if an open or paused vote of the group has the same question."""
    for vote in ctx.tx.votes.list_live_in_group(group.id):
        if _has_same_question(vote.rule, rule):
            refusal = Refusal("Vote {number} already asks this question.", number=vote.id)
            raise refusal.offer("Details", "vote", str(vote.id))


def _refuse_too_many_suggestions(ctx: Context, lead: Member, lead_drafts: Sequence[Vote]) -> None:
    pending_count = sum(_was_suggested_by_sender(ctx, vote) for vote in lead_drafts)
    if pending_count >= MAX_PENDING_SUGGESTIONS:
        raise Refusal(
            "{person} has not yet responded to the last {count} questions that you suggested.",
            person=lead.name,
            count=MAX_PENDING_SUGGESTIONS,
            remedy="You can suggest another question once you have received a response.",
        )


def _has_same_question(rule: Rule, other: Rule) -> bool:
    """Whether two votes have the same question in some language, apart from case and punctuation."""
    wordings = {fold_text(text) for _language, text in rule.question}
    return any(fold_text(text) in wordings for _language, text in other.question)


def _was_suggested_by_sender(ctx: Context, vote: Vote) -> bool:
    """Whether the sender has written this draft for another member, who is its mover."""
    drafters = (
        step.member_id for step in ctx.tx.vote_history.steps(vote.id) if step.kind is StepKind.DRAFTED
    )
    return vote.mover_id != ctx.member.id and ctx.member.id in drafters


def _read_draft(ctx: Context) -> StoredValues:
    """Returns the draft's values, with which the edit form begins."""
    vote = _find_draft(ctx)
    _refuse_rerun(ctx, vote)
    return StoredValues(new_votes.build_draft_values(ctx.tx, vote, ctx.member.zone))


def _build_draft_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not ctx.text("vote"):
        return build_form(ctx, ctx.command, values)
    return new_votes.build_draft_form(ctx.tx, _find_draft(ctx), values, ctx.l10n)


def _require_changeable(ctx: Context) -> None:
    vote = _lock_draft(ctx)
    _refuse_rerun(ctx, vote)


@router.command(
    "redraft",
    *DRAFT_EDITING_ACTIONS,
    summary="Edit a draft vote",
    example="redraft 12 “Adopt the common vocabulary?” closes in 5d",
    params=(
        replace(motions.DRAFT_PARAM, key=True),  # the form carries a `key` as a hidden field
        replace(question_params.QUESTION_PARAM, optional=True),
        question_params.OPTIONS_PARAM,
        rule_choice.SECRET_PARAM,
        rule_choice.PROFILE_PARAM,
        rule_choice.SEATS_PARAM,
        question_params.DEADLINE_PARAM,
        TWO_THIRDS_PARAM,
        # These say which document to endorse and until when, or whether to withdraw its endorsement.
        *(replace(param, is_new_time=param.takes is Takes.MOMENT) for param in ENDORSEMENT_PARAMS),
    ),
    title="Edit draft",
    submit="Save draft",
    stored=_read_draft,
    form=_build_draft_form,
    requires=_require_changeable,
)
def redraft(ctx: Context) -> Reply:
    """Edits a draft. Values that are not given stay as they are. If none is given, it shows the form."""
    vote = require_vote(ctx)
    has_only_number = len(ctx.raw_values) < 2
    is_from_form = bool(ctx.request.args.fields)
    if has_only_number or (is_from_form and not ctx.text("question")):
        return Reply(open_form(ctx, ctx.raw_values))
    group = ctx.tx.groups.get(vote.group_id)
    # This context has a complete set of values, as if the sender were drafting the vote from scratch.
    merged_ctx = ctx.with_values(group=group, **_merge_with_draft(ctx, vote))
    profile = rule_choice.find_profile(merged_ctx, group)
    ctx.authorise(DRAFT_ACTION_BY_BODY[profile.body], Target(group_id=group.id))
    edited_rule = keep_translations(vote.rule, rule_choice.read_rule(merged_ctx, group, profile))
    # The plan has the draft's times and meeting, and adds any endorsement to the rule. Nothing is stored yet.
    plan = plan_draft(merged_ctx, group, profile, edited_rule, _find_chosen_meeting(ctx, vote))
    rule = _apply_version_switch(ctx, vote, plan.rule)
    ctx.tx.votes.replace_draft(
        vote.id,
        rule,
        plan.closes_at,
        plan.opens_at,
        plan.meeting_id,
        is_deadline_chosen=plan.is_deadline_chosen,
    )
    _reset_agenda_acceptance(ctx, vote)
    ctx.log("motion-redrafted", Key.VOTE.of(vote.id), code=rule.code())
    return preview_draft(ctx, read_vote(ctx.tx, vote.id), profile)


def _find_chosen_meeting(ctx: Context, vote: Vote) -> Meeting | None:
    """Returns the meeting on whose agenda the draft is, unless that is over."""
    meeting = read_meeting(ctx.tx, expect(vote.meeting_id)) if was_on_agenda(ctx.tx, vote) else None
    return meeting if meeting and can_be_edited(meeting, ctx.now) else None


def _apply_version_switch(ctx: Context, vote: Vote, rule: Rule) -> Rule:
    """Returns the rule to store, which changes if the form has chosen a newer version to endorse.

    The same checks and changes then apply as for the button that switches to that version.
    """
    newer_version = find_newer_version(ctx.tx, vote)
    if newer_version is None or rule.subject != str(newer_version):
        return rule
    if obstacle := find_switch_obstacle(ctx.tx, ctx.actor, vote):
        raise obstacle
    switch_item_title(ctx.tx, vote, newer_version, ctx.localizers)
    rule_before_switch = replace(rule, subject=vote.rule.subject)  # the subject is the version to endorse
    return switch_rule(ctx.tx, rule_before_switch, newer_version, ctx.localizers)


def _reset_agenda_acceptance(ctx: Context, vote: Vote) -> None:
    """Sets an edited draft's agenda item back to “proposed”, unless the sender may open plenary votes.

    This applies only if Plenary would open the draft automatically, because it must open only a text that the
    secretariat has accepted.
    """
    if ctx.is_allowed(Action.OPEN_PLENARY_VOTE) or not is_step_automatic(ctx.tx, Routine.OPEN, vote.id):
        return
    agenda = list(ctx.tx.agenda.of_meeting(expect(vote.meeting_id)))
    item = expect(find_vote_item(agenda, vote))
    ctx.tx.agenda.change(item.id, state=ItemState.PROPOSED.value)


def _refuse_rerun(ctx: Context, vote: Vote) -> None:
    if ctx.tx.vote_history.find_original_id(vote.id) is not None:
        raise Refusal(
            "Vote {number} is a rerun of an earlier vote, so its text cannot be changed.", number=vote.id
        )


def _merge_with_draft(ctx: Context, vote: Vote) -> dict[str, str]:
    """Returns the request's values, with the draft's stored ones for the rest."""
    zone = ctx.member.zone
    values = _read_kept_values(ctx, vote)
    values |= {name: ctx.text(name) for name in ctx.values}
    if "closes" in ctx.values:
        values["closes"] = read_new_time(ctx, "closes", vote.closes_at, zone)
    # A shift such as “by 2 days” counts from the draft's current deadline.
    if is_shift(values.get("closes", "")):
        shifted_deadline = parse_new_time(values["closes"], vote.closes_at, ctx.now, zone)
        values["closes"] = format_local_time(shifted_deadline, zone)
    return values


def _read_kept_values(ctx: Context, vote: Vote) -> dict[str, str]:
    """Returns the draft's values that stay unless the request gives new ones.

    A typed command keeps all of the draft's values. A submitted form keeps none for which it has an input, so
    only a form can clear a value. In both cases, a request that names a profile drops the draft's `secret`
    flag.
    """
    stored_values = new_votes.build_draft_values(ctx.tx, vote, ctx.member.zone)
    if form_fields := ctx.request.args.fields:
        # A form may lack an input for these three, which then keep their stored values. For example, an older
        # form has none for `secret`.
        names = ("profile", "secret", TWO_THIRDS_PARAM.name)
        kept_values = {name: "" if name in form_fields else stored_values[name] for name in names}
    else:
        kept_values = stored_values
    if ctx.text("profile"):
        kept_values["secret"] = ""
    return kept_values


def _list_meeting_options(ctx: Context) -> list[tuple[str, str]]:
    return [(str(meeting.id), ctx.l10n.title(meeting)) for meeting in ctx.tx.meetings.upcoming()]


_MEETING_PARAM = Param(
    "meeting",
    Takes.MEETING,
    "Meeting",
    optional=True,
    keyword="at",
    hint="Leave empty for the next meeting",
    options=_list_meeting_options,
)


def _find_other_meeting(ctx: Context, vote: Vote) -> Meeting | None:
    """Returns the meeting that the request names, unless it is the draft's own. Refuses an unfit one.

    An empty input in the form means the next meeting, if the draft has none or that one's agenda is closed.
    """
    if ctx.request.args.fields and not ctx.text("meeting") and not may_add_to_agenda(ctx.tx, ctx.actor, vote):
        return next(iter(list_other_meetings(ctx.tx, ctx.actor, vote)), None)
    if not ctx.text("meeting") or ctx.number("meeting") == vote.meeting_id:
        return None
    for meeting in list_other_meetings(ctx.tx, ctx.actor, vote):
        if meeting.id == ctx.number("meeting"):
            return meeting
    with blame_parameter("meeting"):
        raise Refusal(
            "Draft {number} cannot be added to that meeting.",
            number=vote.id,
            remedy="The meeting must be planned and have an open agenda, "
            "and the draft must not be on another agenda.",
        )


def _move_to_meeting(ctx: Context, vote: Vote, meeting: Meeting) -> Vote:
    """Gives a draft another meeting. If it waits for the start of its meeting, its times move too."""
    shift = meeting.starts_at - vote.opens_at if vote.opens_at else timedelta(0)
    opens_at = meeting.starts_at if vote.opens_at else None
    ctx.tx.votes.replace_draft(
        vote.id,
        vote.rule,
        vote.closes_at + shift,
        opens_at,
        meeting.id,
        is_deadline_chosen=bool(vote.is_deadline_chosen),
    )
    return read_vote(ctx.tx, vote.id)


def _require_fit_for_agenda(ctx: Context) -> None:
    vote = _lock_draft(ctx)
    if is_declined(ctx.tx, vote):
        item = expect(find_vote_item(ctx.tx.agenda.of_meeting(expect(vote.meeting_id)), vote))
        refusal = Refusal("This vote was declined, so it is not on the agenda.")
        if ctx.is_allowed(Action.ADMINISTER):
            refusal.offer("Restore item", "item", str(item.id), "accept")
        else:
            refusal.offer("Contact the secretariat", "contact")
        raise refusal.offer("View draft", *find_draft_command(ctx.tx, vote))
    is_choosing = OPEN_FORM_FIELD in ctx.request.args.by_name and list_other_meetings(ctx.tx, ctx.actor, vote)
    has_meeting = _find_other_meeting(ctx, vote) or is_choosing or may_add_to_agenda(ctx.tx, ctx.actor, vote)
    if not (has_meeting or was_on_agenda(ctx.tx, vote)):
        raise Refusal(
            "Draft {number} cannot be added to an agenda. "
            "Either it is not linked to a meeting, or the agenda is closed.",
            number=vote.id,
        ).offer("View draft", "drafts", str(vote.id))
    if not vote.rule.subject:  # only a vote that endorses a version of a document has a subject
        return
    version = EndorsementSubject.parse(vote.rule.subject)
    refuse_withdrawn_version(ctx.tx, version)
    if has_draft_on_agenda(ctx.tx, version) and not was_on_agenda(ctx.tx, vote):
        raise Refusal("A vote on this version is already on the agenda.").offer("Agenda", "agenda")


@router.command(
    "hand in",
    *DRAFT_EDITING_ACTIONS,
    summary="Add a draft vote to a meeting’s agenda",
    example="hand in 12",
    params=(motions.DRAFT_PARAM, _MEETING_PARAM),
    title="Add a vote to the agenda",
    submit="Add vote to agenda",
    requires=_require_fit_for_agenda,
)
def hand_in(ctx: Context) -> Reply:
    """Puts a draft on the agenda, where everybody can see it. Until then only its mover sees it."""
    vote = require_vote(ctx)
    if other_meeting := _find_other_meeting(ctx, vote):
        vote = _move_to_meeting(ctx, vote, other_meeting)
    put_on_agenda(ctx.tx, vote, is_accepted=ctx.is_allowed(Action.OPEN_PLENARY_VOTE))
    replan_routine_steps(ctx.tx)
    # If the document to endorse has a newer version by now, somebody must choose which one to vote on.
    if needs_version_choice(ctx.tx, vote):
        ask_which_version(ctx.tx, vote)
    meeting_id = expect(vote.meeting_id)
    ctx.log("motion-handed-in", Key.MEETING.of(meeting_id), vote=vote.id)
    is_pressed_on_page = ctx.request.args.pressed and not ctx.in_chat
    if is_pressed_on_page:  # the web page shows the agenda or the draft itself
        return ctx.show(format_draft_title(ctx.tx, vote, ctx.l10n), questions.quote_question(vote, ctx.l10n))
    return _confirm_handing_in(ctx, vote, read_meeting(ctx.tx, meeting_id))


def _confirm_handing_in(ctx: Context, vote: Vote, meeting: Meeting) -> Reply:
    """Returns the draft's preview, below a line that says whether it is on the agenda or only proposed."""
    reply = preview_draft(ctx, vote, read_profile(ctx.tx, vote))
    item = find_vote_item(list_agenda_items(ctx.tx, meeting), vote)
    headline = (
        ctx.l10n.words("The vote has been proposed for the agenda of {meeting}.", meeting=meeting)
        if item and item.is_pending
        else ctx.l10n.words("The vote is on the agenda of {meeting}.", meeting=meeting)
    )
    card = reply.view
    if isinstance(card, Form):
        return reply
    return replace(reply, view=replace(card, body=(ctx.l10n.paragraph(Strong(headline)), *card.body)))


def _lock_draft(ctx: Context) -> Vote:
    """Locks and returns the draft that the request names. Refuses if the sender may not change it."""
    vote = lock_vote(ctx.tx, _find_draft(ctx).id)
    _require_editable_draft(ctx, vote)
    return vote


@router.command(
    "discard",
    *DRAFT_EDITING_ACTIONS,
    summary="Discard a draft vote",
    example="discard 12",
    params=(motions.DRAFT_PARAM,),
    title="Discard a draft",
    submit="Discard draft",
    requires=_lock_draft,
)
def discard(ctx: Context) -> Reply:
    vote = require_vote(ctx)
    ctx.confirm(
        ctx.l10n.words("Discard draft {number}?", number=vote.id),
        questions.quote_question(vote, ctx.l10n),
        *backgrounds.render_lost_files_warning(ctx.tx, vote, ctx.l10n),
        yes=ctx.l10n.words("Discard draft"),
        erases=True,
    )
    void_vote(ctx.tx, vote, ctx.after_vote, ctx.member.id, reason="")
    return ctx.show(
        ctx.l10n.words("Draft discarded"),
        ctx.l10n.paragraph(*questions.describe_question(vote.rule, ctx.l10n)),
        ctx.button("Reuse draft", "reuse", str(vote.id), form=True),
        ctx.button("My drafts", "drafts"),
    )


def _build_form_from_template(ctx: Context) -> Form:
    """Builds the form for a new vote, filled in from the vote that the request names.

    Refuses if the sender cannot start such a vote.
    """
    vote = require_vote(ctx)
    authorise_vote(ctx, DRAFT_ACTION_BY_BODY, vote)
    fields = new_votes.build_repeat_values(ctx.tx, vote, ctx.l10n)
    if vote.rule.straw:
        form = new_votes.build_poll_form(ctx.tx, ctx.actor, fields, ctx.l10n)
    else:
        form = new_votes.build_start_form(ctx.tx, ctx.actor, fields, ctx.l10n)
    if form is None or not new_votes.can_be_repeated(ctx.tx, vote):
        raise Refusal(
            "Vote {number} cannot be used as a template.",
            number=vote.id,
            remedy="Start a new vote instead.",
        ).offer("Start a vote", "motion")
    return form


@router.command(
    "reuse",
    *DRAFT_VOTE_ACTIONS,
    effect=Effect.READS,
    summary="Start a new vote based on an earlier one",
    example="reuse 12",
    # With `key=False`, Plenary asks which vote is meant even if there is only one to choose from.
    params=(build_vote_param(*COUNTED_STATES, rights=DRAFT_ACTION_BY_BODY, key=False),),
    title="Start a similar vote",
    submit="Continue",
    requires=_build_form_from_template,
)
def reuse(ctx: Context) -> Reply:
    return Reply(_build_form_from_template(ctx))


def _find_draft(ctx: Context) -> Vote:
    """Returns the draft that the request names. Refuses if the sender may not change it."""
    vote = require_vote(ctx)
    # The mover needs the right to draft the vote, and anybody else needs the right to open it.
    is_mover = vote.mover_id == ctx.member.id
    authorise_vote(ctx, DRAFT_ACTION_BY_BODY if is_mover else OPEN_ACTION_BY_BODY, vote)
    require_visible_vote(ctx)  # refuses a private draft, also to those who may open it
    _require_editable_draft(ctx, vote)
    return vote


def _require_editable_draft(ctx: Context, vote: Vote) -> None:
    """Refuses a vote that is not a draft, or that is part of an election."""
    if vote.state is not VoteState.DRAFT:
        refusal = Refusal("Vote {number} is no longer a draft.", number=vote.id)
        raise refusal.offer("Details", "vote", str(vote.id))
    if ctx.tx.elections.of_vote(vote.id) is not None:
        refusal = Refusal("Vote {number} is part of an election.", number=vote.id)
        raise refusal.offer("View election", "election")
