"""Creates the draft of a vote, and shows its preview.

The mover is the member who proposes the vote. A vote stays open for `profile.window` by default, and for
`profile.shortest` at least.

A rerun is a vote that repeats an earlier one. An endorsement is a vote that approves one version of a group's
output or mandate. `Action.ADMINISTER` is the secretariat's permission.

A draft for a vote of the whole community (the plenary) can be added to its meeting's agenda, with the command
`hand in`.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from bot.commands.context import DUPLICATE_WINDOW, Context
from bot.domain.expecting import expect
from bot.domain.groups.groups import Group
from bot.domain.instants import parse_instant, to_local
from bot.domain.keys import Key
from bot.domain.meetings.meetings import Meeting, Phase
from bot.domain.policy import Action, Actor
from bot.domain.profiles import Body, Profile
from bot.domain.refusal import blame_parameter
from bot.domain.votes.history import StepKind
from bot.domain.votes.rule import Rule
from bot.domain.votes.votes import Vote, is_open_long_enough
from bot.facts.agenda import is_declined, resolve_item_state, was_on_agenda
from bot.facts.automatic_items import add_automatic_items
from bot.facts.channel_people import find_channel_with_people_to_add
from bot.facts.hall import find_voting_meeting
from bot.facts.item_votes import fit_profile
from bot.facts.questions import NEVER_MIND_BUTTON
from bot.facts.routine import find_vote_item
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.requests import Reply
from bot.views import Asks, Button, Element, Style, Text
from bot.votes.cards import drafts
from bot.votes.cards.channel_people import ADD_PEOPLE_COMMAND, render_non_member_count
from bot.votes.cards.questions import is_for_whole_club, name_question
from bot.votes.cards.version_files import render_public_file_warning
from bot.votes.draft_buttons import build_draft_offer, put_first
from bot.votes.early_deadlines import build_too_soon_refusal
from bot.votes.endorsements import add_endorsement
from bot.votes.lookup import can_be_added_to_agenda, is_private_draft, may_change_draft
from bot.votes.missing_file import render_missing_file_warning
from bot.votes.reach import render_draft_reach
from bot.votes.second_profiles import render_second_profiles
from bot.votes.voter_rolls import build_roll, list_units_without_voter


@dataclass(frozen=True, slots=True)
class DraftPlan:
    """The values that a draft will be stored with."""

    rule: Rule
    closes_at: datetime
    opens_at: datetime | None
    """The start of its meeting if the vote has to wait for that, otherwise None."""
    meeting_id: int | None
    is_deadline_chosen: bool
    """Whether the deadline was typed or set for the meeting, instead of following from the profile."""


def plan_draft(
    ctx: Context, group: Group, profile: Profile, rule: Rule, chosen_meeting: Meeting | None = None
) -> DraftPlan:
    """Works out a draft's meeting, times and endorsement from the request, without storing anything."""
    meeting = (
        (chosen_meeting or find_voting_meeting(ctx.tx, profile)) if profile.body is Body.PLENARY else None
    )
    # With `from_meeting`, a vote cannot open before its meeting begins.
    opens_at = meeting.starts_at if meeting and profile.from_meeting else None
    chosen_deadline = _read_deadline(ctx, group, profile, rule, opens_at, meeting)
    closes_at = chosen_deadline or (opens_at or ctx.now) + profile.window
    return DraftPlan(
        add_endorsement(ctx, profile, rule, closes_at),
        closes_at,
        opens_at,
        meeting.id if meeting else None,
        is_deadline_chosen=chosen_deadline is not None,
    )


def create_draft(
    ctx: Context, group: Group, profile: Profile, rule: Rule, mover_id: int | None = None
) -> Vote:
    """Stores a draft, whose mover is the sender unless `mover_id` is given.

    If the mover has just made the same draft, as with a second press, it returns that one instead.
    """
    plan = plan_draft(ctx, group, profile, rule)
    for draft in ctx.tx.votes.drafts_of(mover_id or ctx.member.id):
        has_same_content = draft.group_id == group.id and draft.rule == plan.rule
        if has_same_content and abs(plan.closes_at - draft.closes_at) < DUPLICATE_WINDOW:
            return draft
    vote = ctx.tx.votes.add_draft(
        group.id,
        mover_id or ctx.member.id,
        plan.rule,
        plan.closes_at,
        plan.opens_at,
        plan.meeting_id,
        is_deadline_chosen=plan.is_deadline_chosen,
    )
    ctx.tx.vote_history.add_step(vote.id, StepKind.DRAFTED, ctx.member.id)
    if plan.meeting_id is not None:
        # Updates the agenda items that Plenary adds by itself, such as those for the groups.
        add_automatic_items(ctx.tx, plan.meeting_id)
    ctx.log("motion-drafted", Key.VOTE.of(vote.id), group=group.slug, profile=profile.slug)
    return vote


@blame_parameter("closes")
def _read_deadline(
    ctx: Context,
    group: Group,
    profile: Profile,
    rule: Rule,
    opens_at: datetime | None,
    meeting: Meeting | None,
) -> datetime | None:
    """Returns the deadline that the mover typed, or else the time at which voting ends for the meeting.

    None means that the profile's default duration applies. Refuses a typed deadline that is too soon.
    """
    text = ctx.text("closes")
    if not text:
        return _find_end_of_voting_phase(ctx.tx, profile, opens_at, meeting)
    zone = ctx.member.zone
    closes_at = parse_instant(text, ctx.now, zone)
    starts_at = opens_at or ctx.now
    if closes_at - starts_at >= profile.shortest:
        return closes_at
    # If the clocks go forward in between, “2 days” are only 47 hours. Such a deadline is moved, not refused.
    wall_clock_duration = to_local(closes_at, zone) - to_local(starts_at, zone)
    if wall_clock_duration >= profile.shortest:
        return starts_at + profile.shortest
    raise build_too_soon_refusal(ctx, group, profile, rule, starts_at, closes_at)


def _find_end_of_voting_phase(
    tx: Transaction, profile: Profile, opens_at: datetime | None, meeting: Meeting | None
) -> datetime | None:
    """Returns the time at which voting ends for the meeting, if one is set.

    None unless the vote waits for that meeting, and would be open for long enough until then.
    """
    if meeting is None or opens_at is None:
        return None
    ends_at = tx.phases.of_meeting(meeting.id).get(Phase.VOTING)
    return ends_at if ends_at and is_open_long_enough(profile, opens_at, ends_at) else None


def preview_draft(ctx: Context, vote: Vote, profile: Profile, *, notices: Sequence[Text] = ()) -> Reply:
    """Returns the preview of a draft. A typed “yes” presses its highlighted button, usually *Open voting*.

    `notices` appear directly below the title.
    """
    tx = ctx.tx
    l10n = ctx.l10n
    number = str(vote.id)
    units = build_roll(tx, vote, fit_profile(tx, vote, profile))
    units_without_voter = list_units_without_voter(tx, vote, units)
    buttons, opening_note = build_draft_offer(
        tx, ctx.actor, vote, l10n, is_agenda_first=_is_prepared_ahead(ctx, vote)
    )
    missing_people_note, add_people_button = _offer_missing_people(ctx, vote)
    if add_people_button:
        buttons = put_first(add_people_button, buttons)

    # A preview in a chat is only a summary, unless *Details* has asked for “everything”. The summary is cut
    # down further if it also has the button that adds people.
    is_summary = ctx.is_brief
    is_minimal = is_summary and add_people_button is not None
    if not is_minimal:
        buttons.append(ctx.button("Save draft", "drafts"))
        buttons.append(ctx.button("Add background", "background", "vote", number, form=True))
    # The reach is who would get a message about the vote, and who cannot be reached.
    reach_note = render_draft_reach(ctx, vote, units, is_short=is_minimal)
    notes = (reach_note, *_render_file_notes(ctx, vote), missing_people_note, opening_note)
    description: Iterable[Element]
    if is_summary:
        buttons.append(ctx.button("Details", "drafts", number, "everything", style=Style.MUTED))
        title = name_question(vote.rule, l10n)
        description = drafts.render_draft_summary(
            tx, vote, units, units_without_voter, l10n, ctx.url, is_short=is_minimal
        )
    else:
        title = format_draft_title(tx, vote, l10n)
        description = drafts.render_draft(tx, vote, units, units_without_voter, l10n, ctx.url)
    buttons.append(ctx.button("Discard", "discard", number, style=Style.MUTED))

    card = l10n.card(
        title, *notices, *description, *notes, *buttons, *render_second_profiles(tx, vote, ctx.actor, l10n)
    )
    # `asks` lets a typed “yes” or “no” answer the card. With `is_step`, a button's result replaces the card.
    return Reply(replace(card, asks=Asks(no=NEVER_MIND_BUTTON), is_step=True))


def _render_file_notes(ctx: Context, vote: Vote) -> list[Element]:
    is_public = ctx.has_public_board  # visitors can download the files of endorsed versions
    notes: list[Element] = [*render_public_file_warning(ctx.tx, vote, ctx.l10n)] if is_public else []
    if ctx.stores_files:
        notes += render_missing_file_warning(ctx.tx, ctx.actor, vote, ctx.l10n, has_public_board=is_public)
    return notes


def _offer_missing_people(ctx: Context, vote: Vote) -> tuple[Text | None, Button | None]:
    """Returns a note about people in the club's channel who could not vote, and a button to add them.

    Both are None if there are no such people. Only a secretary gets the button.
    """
    found = find_channel_with_people_to_add(ctx.tx) if is_for_whole_club(ctx.tx, vote) else None
    if found is None:
        return None, None
    channel, count = found
    if not (count or channel.is_loading):
        return None, None
    if not ctx.is_allowed(Action.ADMINISTER):
        unnamed_channel = replace(channel, name="")  # the channel may be private
        return render_non_member_count(unnamed_channel, count, ctx.l10n), None
    add_button = ctx.button(
        "Add these people first", ADD_PEOPLE_COMMAND, str(channel.id), str(vote.id), form=True
    )
    return render_non_member_count(channel, count, ctx.l10n), add_button


def _is_prepared_ahead(ctx: Context, vote: Vote) -> bool:
    """Whether the request comes from a form on the website, before the draft's meeting has begun."""
    meeting = ctx.tx.meetings.get(vote.meeting_id or 0)
    is_from_page = bool(ctx.request.args.fields) and not ctx.in_chat
    return is_from_page and meeting is not None and ctx.now < meeting.starts_at


def skip_draft_confirmation(ctx: Context) -> None:
    """Lets a typed question become a private draft without confirmation, because its preview asks anyway.

    This needs a question mark. Text without one may be any sentence: “Motion sickness tablets have arrived”.
    """
    ctx.skips_confirmation = "?" in ctx.text("question")


def format_draft_title(tx: Transaction, vote: Vote, l10n: Localizer) -> str:
    if is_declined(tx, vote):
        return l10n.words("Draft {number} (declined for the agenda)", number=vote.id)
    if was_on_agenda(tx, vote):
        item = find_vote_item(tx.agenda.of_meeting(expect(vote.meeting_id)), vote)
        if resolve_item_state(tx, expect(item)).is_pending:
            return l10n.words("Draft {number} (proposed for the agenda)", number=vote.id)
        return l10n.words("Draft {number} (on the agenda)", number=vote.id)
    if not is_private_draft(tx, vote):
        return l10n.words("Draft {number}", number=vote.id)
    if can_be_added_to_agenda(tx, vote):
        return l10n.words(
            "Draft {number} (visible only to you until you add it to the agenda)",
            number=vote.id,
        )
    return l10n.words("Draft {number} (visible only to you)", number=vote.id)


def list_drafts(tx: Transaction, mover: Actor) -> list[Vote]:
    """Returns the mover's drafts that they may still change, except those of elections."""
    return [
        vote
        for vote in tx.votes.drafts_of(expect(mover.member_id))
        if may_change_draft(tx, mover, vote) and tx.elections.of_vote(vote.id) is None
    ]
