"""The command with which a secretary records a ballot for somebody else.

The vote's rule can allow this in two cases:

- `recorded`: an organisation has sent a written instruction, the “letter”.
- `entered_in_room`: a member of a club is present at its meeting, and needs no letter.

The ballot belongs to a `Unit`. In a club, each member is stored as an organisation, so the parameter
`organisation` names a person there.
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.args import Args
from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.params import ORGANISATION_PARAM, read_letter_reference
from bot.commands.registry import Router
from bot.domain.counting.motion import ABSTAIN
from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.people.delegations import Rank
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.profiles import BallotForm, Secrecy
from bot.domain.refusal import Refusal, blame_parameter
from bot.domain.votes.ballots import CastOutcome
from bot.domain.votes.history import StepKind
from bot.domain.votes.receipts import create_nonce
from bot.domain.votes.rule import takes_proxies
from bot.domain.votes.stamps import format_stamped_number
from bot.domain.votes.votes import NO_VOTER_ID, Ballot, Unit, Vote, VoteState
from bot.facts.votes import find_counting_ballot, find_voting_unit, lock_vote, map_organisation_units
from bot.notifications.audience import Recipient, list_reached_ids
from bot.notifications.notification import Notification
from bot.requests import Reply
from bot.views import Form, Style, Text
from bot.votes.ballot_entry import build_entry_forbidden_refusal, check_ballot_entry, require_entry_limit
from bot.votes.cards.ballots import name_choice
from bot.votes.cards.closing_buttons import build_closing_buttons
from bot.votes.cards.entered_ballots import BallotEntered, build_enter_ballot_buttons
from bot.votes.cards.notices import BallotRecorded
from bot.votes.cards.questions import quote_question
from bot.votes.cards.votes import render_participation
from bot.votes.casting import require_open_vote, seal_ballot
from bot.votes.choices import read_choice
from bot.votes.lookup import require_vote
from bot.votes.notifying import inform_members
from bot.votes.vote_parameter import build_vote_param

router = Router()

OPEN_VOTE_PARAM = build_vote_param(VoteState.OPEN)
CHOICE_PARAM = Param("choice", Takes.TEXT, "Choice")
LETTER_PARAM = Param(
    "letter",
    Takes.LINE,
    "Written voting instruction",
    optional=True,
    keyword="letter",
    hint="Note where the organisation’s written voting instruction is filed",
)


def _require_recordable(ctx: Context) -> None:
    vote = lock_vote(ctx.tx, require_vote(ctx).id)
    require_open_vote(vote, ctx.tx.now)
    if vote.rule.entered_in_room:
        # This refuses outside a meeting, if nobody present needs a ballot entered, or if the limit on entered
        # ballots has been reached.
        require_entry_limit(ctx, vote)
    elif not vote.rule.recorded:
        raise build_entry_forbidden_refusal(vote)


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form. For a ballot in the room it lists who is present; otherwise it requires the letter."""
    vote = require_vote(ctx) if "vote" in ctx.values else None
    if vote is None or not vote.rule.entered_in_room:
        params = (OPEN_VOTE_PARAM, ORGANISATION_PARAM, CHOICE_PARAM, replace(LETTER_PARAM, optional=False))
        return build_form(ctx, replace(ctx.command, params=params), values)
    ctx.authorise(Action.ADMINISTER)
    member_param = replace(ORGANISATION_PARAM, options=lambda _: _list_members(ctx, vote))
    choice_param = replace(CHOICE_PARAM, options=lambda _: _list_choices(ctx, vote))
    letter_param = replace(LETTER_PARAM, typed_only=True)  # it gets an input only if a letter was typed
    params = (OPEN_VOTE_PARAM, member_param, choice_param, letter_param)
    form = build_form(ctx, replace(ctx.command, params=params), values)
    return replace(form, title=ctx.l10n.words("Enter a ballot"), submit=ctx.l10n.words("Enter ballot"))


def _list_members(ctx: Context, vote: Vote) -> list[tuple[str, str]]:
    """Returns the members for whom the sender can enter a ballot, as (value, label) pairs.

    The number of entered ballots is limited. `require_entry_limit` refuses if the sender cannot enter any
    now.
    """
    enterable_unit_ids = require_entry_limit(ctx, vote).list_enterable()
    listed = ctx.tx.organisations.all_listed()
    unit_ids = map_organisation_units(ctx.tx, vote, (organisation.id for organisation in listed))
    names = [organisation.name for organisation in listed if unit_ids[organisation.id] in enterable_unit_ids]
    return [(name, name) for name in names]


def _list_choices(ctx: Context, vote: Vote) -> list[tuple[str, str]]:
    """Returns the choices as (value, label) pairs.

    The list is empty if a ballot can name several options, which the secretary then types.
    """
    if vote.rule.kind.ballot_form is not BallotForm.ONE:
        return []
    keys = [option.key for option in vote.rule.options]
    unique_keys = dict.fromkeys([*keys, ABSTAIN])
    return [(key, name_choice(vote.rule, key, ctx.l10n)) for key in unique_keys]


@router.command(
    "ballot",
    Action.ADMINISTER,
    summary="Record a vote on behalf of an organisation that has no internet access",
    example="ballot 12 “Blue Ridge Relief” yes letter “mail of 3 May”",
    params=(OPEN_VOTE_PARAM, ORGANISATION_PARAM, CHOICE_PARAM, LETTER_PARAM),
    title="Record a vote",
    submit="Record vote",
    never_asks=True,
    form=_build_form,
    requires=_require_recordable,
)
def ballot(ctx: Context) -> Reply:
    """Records a unit's ballot. If the voter casts their own ballot later, that replaces it."""
    vote = require_vote(ctx)
    if not (vote.rule.entered_in_room or ctx.text("letter").strip()):
        return Reply(open_form(ctx, ctx.raw_values))
    unit = _find_unit(ctx, vote)
    own_ranks = [
        earlier.rank for earlier in ctx.tx.ballots.of_unit(vote.id, unit.id) if not earlier.is_recorded
    ]
    if own_ranks == [Rank.ALTERNATE] and takes_proxies(vote.rule):
        raise Refusal(
            "A proxy has already voted for {person}.",
            person=unit.name,
            remedy="Only their own vote can replace that one.",
        )
    if own_ranks:
        raise Refusal(
            "{organisation} has already submitted its own vote. That is the vote that counts.",
            organisation=unit.name,
        )
    if vote.rule.entered_in_room:
        return _enter_in_room(ctx, vote, unit)
    return _record_letter(ctx, vote, unit)


def _record_letter(ctx: Context, vote: Vote, unit: Unit) -> Reply:
    letter_reference = read_letter_reference(ctx)
    choice = _read_choice(ctx, vote)
    _store_ballot(ctx, vote, unit, choice, letter_reference, BallotRecorded(vote.id))
    return ctx.done(
        "Vote recorded",
        ctx.l10n.text(
            "Vote {number}: a ballot was recorded for {organisation}, based on this written "
            "instruction: {letter}.",
            organisation=unit.name,
            number=vote.id,
            letter=letter_reference,
        ),
        _render_choice(ctx, vote, choice),
        ctx.l10n.text(
            "The organisation’s delegate can still change this ballot until {at}.",
            Style.MUTED,
            at=vote.closes_at,
        ),
        *render_participation(ctx.tx, vote, ctx.l10n),
    )


def _enter_in_room(ctx: Context, vote: Vote, unit: Unit) -> Reply:
    l10n = ctx.l10n
    check_ballot_entry(ctx, vote, unit)
    letter_reference = read_letter_reference(ctx)
    choice = _read_choice(ctx, vote)
    current_ballot = find_counting_ballot(ctx.tx, vote, unit)
    # The same choice is not stored a second time, unless it comes with a letter.
    if current_ballot is None or current_ballot.choice != choice or letter_reference:
        _store_ballot(ctx, vote, unit, choice, letter_reference, BallotEntered(vote.id, unit.id))
    label = name_choice(vote.rule, choice, l10n)
    return ctx.show(
        l10n.words("Ballot entered for {person}: {choice}", person=unit.name, choice=label),
        quote_question(vote, l10n),
        _render_notification_status(ctx, vote, unit),
        l10n.text(
            "The vote will stay open until {at}, even if everyone has voted.", Style.MUTED, at=vote.closes_at
        ),
        *build_enter_ballot_buttons(ctx.tx, [vote], ctx.actor, l10n),
        *build_closing_buttons(ctx.tx, vote, l10n),
    )


def _render_notification_status(ctx: Context, vote: Vote, unit: Unit) -> Text:
    """Tells the secretary whether the member can be notified of the entered ballot."""
    voters = [Recipient(member) for member in _list_voters(ctx, vote, unit)]
    if list_reached_ids(ctx.tx, BallotEntered, voters, can_send_email=ctx.can_send_email):
        return ctx.l10n.text("{person} will be notified and can change this ballot.", person=unit.name)
    return ctx.l10n.text(
        "{person} cannot be notified. Read out the ballot you entered so that they can check it.",
        Style.NOTICE,
        person=unit.name,
    )


@blame_parameter("choice")
def _read_choice(ctx: Context, vote: Vote) -> str:
    """Returns the choice to record. If it is refused, the suggested buttons record a ballot too."""
    try:
        choice = read_choice(ctx, vote, ctx.text("choice"))
    except Refusal as refusal:
        _replace_ballot_buttons(ctx, vote, refusal)
        raise
    # If Plenary asks for confirmation, its button sends this choice instead of the typed words.
    ctx.pinned_values["choice"] = choice
    return choice


def _replace_ballot_buttons(ctx: Context, vote: Vote, refusal: Refusal) -> None:
    """Replaces the buttons that would cast the secretary's own ballot with ones that record the unit's."""
    old_buttons = refusal.buttons
    refusal.buttons = ()
    for label, command, args in old_buttons:
        if command == "vote" and len(args) > 1:
            _vote_number, choice, *_ = args
            values = {**ctx.raw_values, "vote": format_stamped_number(vote), "choice": choice}
            refusal.offer(label, "ballot", *Args.from_names(values).to_button())


def _store_ballot(
    ctx: Context, vote: Vote, unit: Unit, choice: str, letter_reference: str, notice: Notification
) -> None:
    """Stores and logs the ballot as that of the unit's delegate, and sends `notice` to the unit's voters."""
    tx = ctx.tx
    recorded_ballot = Ballot(
        unit.id,
        Rank.DELEGATE,
        choice,
        # The ballot names no voter. The vote's history names the secretary who recorded it.
        member_id=NO_VOTER_ID,
        identity_id=NO_VOTER_ID,
        cast_at=tx.now,
        nonce=create_nonce(),
    )
    # `seal_ballot` encrypts the choice if the vote's rule requires that.
    tx.casting.cast(vote.id, seal_ballot(ctx, vote, recorded_ballot), CastOutcome.COUNTED)
    tx.vote_history.add_step(vote.id, StepKind.RECORDED, ctx.member.id, unit.id, letter_reference)
    details = {"unit": unit.id}
    if letter_reference:
        details["letter"] = ctx.quote_for_log(letter_reference)
    if vote.rule.secrecy is Secrecy.OPEN:
        details["choice"] = choice
    tx.log.append("ballot-recorded", Key.VOTE.of(vote.id), details, ctx.member.id, recorded_ballot.nonce)
    voters = _list_voters(ctx, vote, unit)
    # The unit and the step's number become part of the message's key, so each ballot gets its own message.
    step_number = len(tx.vote_history.steps(vote.id))
    inform_members(tx, notice, voters, unit.id, step_number)


def _list_voters(ctx: Context, vote: Vote, unit: Unit) -> list[Member]:
    return [ctx.tx.people.member(member_id) for member_id, _ in ctx.tx.voters.of_unit(vote, unit.id)]


def _render_choice(ctx: Context, vote: Vote, choice: str) -> Text | None:
    """Renders the recorded choice. None in a secret vote, because replies are stored."""
    if vote.rule.secrecy is not Secrecy.OPEN:
        return None
    return ctx.l10n.text("Recorded choice: {choice}", choice=name_choice(vote.rule, choice, ctx.l10n))


def _find_unit(ctx: Context, vote: Vote) -> Unit:
    """Returns the unit that votes for the named organisation: itself, or its topmost parent.

    Refuses if that unit cannot take part in the vote.
    """
    organisation = expect(ctx.organisation())
    unit_id = map_organisation_units(ctx.tx, vote, [organisation.id])[organisation.id]
    unit = ctx.tx.rolls.get_unit(vote.id, unit_id)
    if unit is None or unit_id in ctx.tx.vote_history.read_merged_places(vote.id).removed:
        raise Refusal(
            "{organisation} is not eligible to take part in vote {number}.",
            organisation=find_voting_unit(ctx.tx, organisation.id).name,
            number=vote.id,
        )
    if unit.id in ctx.tx.ballots.list_recused_units(vote.id):
        raise Refusal(
            "{organisation} is already recused from this vote because of a conflict of interest.",
            organisation=unit.name,
        )
    # `unlisted` says why somebody is not a member. A member without a vote is an observer or a guest.
    is_club_member = organisation.is_person and not organisation.unlisted
    if is_club_member and not ctx.tx.voters.of_unit(vote, unit.id):
        raise Refusal("Observers and guests cannot vote in their group.")
    return unit
