"""The preview of *Ask the room*, and its detour through the roll-call.

Nothing is stored before the vote opens, so buttons and forms carry the question.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from bot.commands.context import Context
from bot.commands.proposals import (
    AGREEMENT_FIELD,
    OPEN_FORM_FIELD,
    QUESTION_DIGEST_FIELD,
    QUESTION_HASH_LENGTH,
    QUESTION_ID_FIELD,
    WARNING_ACCEPTED,
    Proposal,
    hash_proposal,
)
from bot.domain.meetings.agenda import is_under_way
from bot.domain.meetings.meetings import Meeting
from bot.domain.policy import Action
from bot.domain.profiles import Profile, Roll
from bot.domain.spelling import hash_text
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.domain.votes.drafts import choose_profile, is_secret, takes_options
from bot.domain.votes.quorum import Gathering
from bot.domain.votes.rule import draft_rule
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.hall import list_room_profiles
from bot.facts.quorum import count_present
from bot.facts.votes import list_plenary_units
from bot.phrases import Localizer
from bot.requests import Args, Reply
from bot.views import Button, Strong, Style, Text, join_sentences
from bot.votes.new_votes import find_usual_profile, list_group_profiles
from bot.votes.opening import list_eligible_units
from bot.votes.reach import render_draft_reach
from bot.votes.two_thirds import TWO_THIRDS_PARAM

MOST_NAMED = 40
_CARRIED = "ask-"
"""Begins the name of each value of the question while the roll-call carries it."""


@dataclass(frozen=True, slots=True)
class RoomQuestion:
    meeting: Meeting
    profile: Profile
    values: Mapping[str, str]
    """the fields of the form of `ask-room`"""

    @property
    def button_values(self) -> dict[str, str]:
        """If the options are too long for a button, it opens the form to enter them again."""
        if sum(map(len, self.values.values())) <= MAX_BUTTON_ARGUMENT_LENGTH:
            return dict(self.values)
        return {**self.values, "options": "", OPEN_FORM_FIELD: "yes"}


def preview_question(ctx: Context, question: RoomQuestion) -> Proposal | Reply:
    """The proposal to open the vote, or a reply that says why the room cannot decide yet."""
    l10n = ctx.l10n
    if ctx.tx.community.is_club:
        gathering = count_present(ctx.tx, question.meeting)
        if gathering.missing:
            needed = _render_needed(ctx, question.meeting, gathering)
            return _offer_ways_on(ctx, question, _name_shortage(gathering, l10n), needed)
    units = list_eligible_units(ctx.tx, ctx.tx.groups.plenary.id, question.meeting.id, question.profile)
    if not units:
        return _offer_ways_on(ctx, question, l10n.words("No one is marked as present"))
    names = l10n.join_some([unit.name for unit in units[:MOST_NAMED]], len(units))
    return Proposal(
        l10n.count_words(
            "Send the question to {count} voter?", "Send the question to {count} voters?", len(units)
        ),
        (
            *_quote_question(question, l10n),
            l10n.text("The question will be sent to {names}.", names=names),
            render_draft_reach(ctx, _imagine_draft(ctx, question), units, is_short=True),
            _offer_roll_call(ctx, question, Style.NORMAL),
        ),
        l10n.words("Open voting"),
    )


def _imagine_draft(ctx: Context, question: RoomQuestion) -> Vote:
    """A draft that is not stored, with enough of the question to tell whom it would reach."""
    rule = draft_rule(question.profile, ((ctx.language, question.values["question"]),), ())
    return Vote(
        id=0,
        group_id=ctx.tx.groups.plenary.id,
        mover_id=ctx.member.id,
        state=VoteState.DRAFT,
        rule=rule,
        code="",
        drafted_at=ctx.now,
        opens_at=None,
        closes_at=ctx.now + question.profile.window,
        meeting_id=question.meeting.id,
        chose_close=False,
    )


def _name_shortage(gathering: Gathering, l10n: Localizer) -> str:
    if not gathering.present:
        return l10n.words("No one is marked as present")
    return l10n.count_words(
        "Only {count} of {all} members is marked as present",
        "Only {count} of {all} members are marked as present",
        gathering.present,
        all=gathering.eligible,
    )


def _render_needed(ctx: Context, meeting: Meeting, gathering: Gathering) -> Text:
    needed = ctx.l10n.say(
        "The meeting needs a quorum of {number} to make decisions.", number=gathering.needed
    )
    count = len(list_plenary_units(ctx.tx, Roll.SIGNED_UP, meeting.id))
    signed_up = (
        ctx.l10n.count("{count} member has signed up.", "{count} members have signed up.", count)
        if count
        else ()
    )
    return ctx.l10n.paragraph(*join_sentences(needed, signed_up))


def _quote_question(question: RoomQuestion, l10n: Localizer) -> Iterator[Text]:
    yield l10n.paragraph(Strong(question.values["question"]))
    if options := question.values.get("options"):
        yield l10n.paragraph(" · ".join(options.splitlines()))
    if is_secret(question.profile):
        yield l10n.text("This is a secret vote.")
    if question.values.get(TWO_THIRDS_PARAM.name):
        yield l10n.text("A two-thirds majority is required.")


def _offer_ways_on(ctx: Context, question: RoomQuestion, title: str, *reasons: Text) -> Reply:
    again = ctx.button("Ask the room", "ask-room", *Args.from_form(question.button_values).to_button())
    card = ctx.l10n.card(
        title,
        *_quote_question(question, ctx.l10n),
        *reasons,
        _offer_roll_call(ctx, question, Style.PRIMARY),
        None if ctx.is_allowed(Action.ADMINISTER) else again,
        _offer_all_members(ctx, question),
    )
    return Reply(card, is_question=True)


def _offer_roll_call(ctx: Context, question: RoomQuestion, style: Style) -> Button | Text:
    if not ctx.is_allowed(Action.ADMINISTER):
        return ctx.muted("People can check in, or a secretary can take attendance.")
    carried = {_CARRIED + name: value for name, value in question.button_values.items() if value}
    args = Args.from_names({"meeting": str(question.meeting.id), "called": "form", **carried})
    return ctx.button("Take attendance", "attendance", *args.to_button(), style=style)


def _offer_all_members(ctx: Context, question: RoomQuestion) -> Button | None:
    plenary = ctx.tx.groups.plenary
    possible = [one for one in list_group_profiles(ctx.tx, plenary) if one.roll is Roll.EVERYBODY]
    room = question.profile
    profile = find_usual_profile(possible, options=takes_options(room), secret=is_secret(room))
    if profile is None:
        return None
    values = {name: text for name, text in question.button_values.items() if name not in ("item", "closes")}
    args = Args.from_form({**values, "group": plenary.slug, "profile": profile.slug})
    return ctx.button("Ask all members", "motion", *args.to_button())


def carry_question(ctx: Context) -> dict[str, str]:
    """The values that the roll-call passes on, if *Ask the room* has led to it."""
    return {name: text for name, text in ctx.request.args.by_name.items() if name.startswith(_CARRIED)}


def carries_question(args: Args) -> bool:
    """Whether the reply to this roll-call is the preview of a question."""
    return any(name.startswith(_CARRIED) for name in args.by_name)


def return_to_question(ctx: Context, meeting: Meeting, marks: Sequence[Text]) -> Reply | None:
    """The new preview after a roll-call; None if no question is waiting."""
    values = {name.removeprefix(_CARRIED): text for name, text in carry_question(ctx).items()}
    if not values.get("question") or not is_under_way(meeting, ctx.now):
        return None
    has_options = "options" in values or OPEN_FORM_FIELD in values
    profile = choose_profile(
        list_room_profiles(ctx.tx), has_options=has_options, wants_secrecy="secret" in values
    )
    if profile is None:
        return None
    preview = preview_question(ctx, RoomQuestion(meeting, profile, values))
    if isinstance(preview, Reply):
        return Reply(preview.view).as_step()
    notes = (replace(line, style=Style.MUTED) for line in marks)
    card = ctx.l10n.card(preview.title, _build_open_button(ctx, preview, values), *preview.body, *notes)
    return Reply(card).as_step()


def _build_open_button(ctx: Context, preview: Proposal, values: Mapping[str, str]) -> Button:
    if OPEN_FORM_FIELD in values:
        return ctx.button("Ask the room", "ask-room", *Args.from_form(values).to_button(), form=True)
    agreed = {
        AGREEMENT_FIELD: WARNING_ACCEPTED,
        QUESTION_ID_FIELD: hash_text(ctx.request_key)[:QUESTION_HASH_LENGTH],
        QUESTION_DIGEST_FIELD: hash_proposal(preview),
    }
    return Button(preview.yes, "ask-room", Args.from_form({**values, **agreed}).to_button(), Style.PRIMARY)
