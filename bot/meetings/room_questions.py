"""Builds the preview of *Ask the room*, a quick vote among those who are present at a meeting.

From the preview, a secretary can first take attendance (the “roll-call”), and then gets the preview again.
Nothing is stored before the vote opens, so buttons and forms carry the question as arguments.

A `Gathering` compares the number of members present with the quorum, and its `missing` is how many more are
needed.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from bot.args import Args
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
from bot.domain.meetings.meeting_progress import is_under_way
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
from bot.facts.proxies import find_member_unit, find_profile_representation
from bot.facts.quorum import count_present
from bot.facts.votes import list_plenary_units
from bot.phrases import Localizer
from bot.requests import Reply
from bot.views import Button, Strong, Style, Text, join_sentences
from bot.votes.new_votes import find_usual_profile, list_group_profiles
from bot.votes.reach import render_draft_reach
from bot.votes.second_profiles import render_second_profiles
from bot.votes.two_thirds import TWO_THIRDS_PARAM
from bot.votes.voter_rolls import list_eligible_units

MAX_NAMED_VOTERS = 40
_QUESTION_ARG_PREFIX = "ask-"
"""Begins the names of the question's arguments while the roll-call carries them."""


@dataclass(frozen=True, slots=True)
class RoomQuestion:
    meeting: Meeting
    profile: Profile
    values: Mapping[str, str]
    """The fields of the form of `ask-room`."""

    @property
    def button_values(self) -> dict[str, str]:
        """The `values` as a button can carry them.

        If they are too long for a button, the options are left out. `OPEN_FORM_FIELD` then makes the button
        open the form, in which the sender enters the options again.
        """
        if sum(map(len, self.values.values())) <= MAX_BUTTON_ARGUMENT_LENGTH:
            return dict(self.values)
        return {**self.values, "options": "", OPEN_FORM_FIELD: "yes"}


def preview_room_question(ctx: Context, question: RoomQuestion) -> Proposal | Reply:
    """Returns the proposal to open the vote, or a reply that says why the room cannot decide yet."""
    l10n = ctx.l10n
    if ctx.tx.community.is_club:
        gathering = count_present(ctx.tx, question.meeting)
        if gathering.missing:
            quorum_note = _render_quorum_note(ctx, question.meeting, gathering)
            return _offer_alternatives(ctx, question, _describe_shortage(gathering, l10n), quorum_note)
    units = list_eligible_units(ctx.tx, ctx.tx.groups.plenary.id, question.meeting.id, question.profile)
    if not units:
        return _offer_alternatives(ctx, question, l10n.words("No one is marked as present"))
    proxies = find_profile_representation(ctx.tx, question.profile).applying
    represented = {find_member_unit(ctx.tx, proxy.giver_id) for proxy in proxies}
    asked = [unit.name for unit in units if unit.id not in represented]
    names = l10n.join_some(asked[:MAX_NAMED_VOTERS], len(asked))
    draft = _build_unsaved_draft(ctx, question)
    return Proposal(
        l10n.count_words(
            "Send the question to {count} voter?", "Send the question to {count} voters?", len(asked)
        ),
        (
            *_quote_question(question, l10n),
            l10n.text("The question will be sent to {names}.", names=names),
            l10n.text("Represented by proxy: {count}.", count=len(proxies)) if proxies else None,
            *render_second_profiles(ctx.tx, draft, ctx.actor, l10n),
            # This line appears only if Plenary cannot reach some of the voters.
            render_draft_reach(ctx, draft, units, is_short=True),
            _offer_roll_call(ctx, question, Style.NORMAL),
        ),
        l10n.words("Open voting"),
    )


def _build_unsaved_draft(ctx: Context, question: RoomQuestion) -> Vote:
    """Returns a draft with just enough of the question to work out whom the vote would reach."""
    wording = (ctx.language, question.values["question"])
    rule = draft_rule(question.profile, question=(wording,), options=())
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
        is_deadline_chosen=False,
    )


def _describe_shortage(gathering: Gathering, l10n: Localizer) -> str:
    if not gathering.present:
        return l10n.words("No one is marked as present")
    return l10n.count_words(
        "Only {count} of {all} members is marked as present",
        "Only {count} of {all} members are marked as present",
        gathering.present,
        all=gathering.eligible,
    )


def _render_quorum_note(ctx: Context, meeting: Meeting, gathering: Gathering) -> Text:
    needed = ctx.l10n.say(
        "The meeting needs a quorum of {number} to make decisions.", number=gathering.needed
    )
    count = len(list_plenary_units(ctx.tx, Roll.SIGNED_UP, meeting.id))
    if not count:
        return ctx.l10n.paragraph(*needed)
    signed_up = ctx.l10n.count("{count} member has signed up.", "{count} members have signed up.", count)
    return ctx.l10n.paragraph(*join_sentences(needed, signed_up))


def _quote_question(question: RoomQuestion, l10n: Localizer) -> Iterator[Text]:
    yield l10n.paragraph(Strong(question.values["question"]))
    if options := question.values.get("options"):
        yield l10n.paragraph(" · ".join(options.splitlines()))
    if is_secret(question.profile):
        yield l10n.text("This is a secret vote.")
    if question.values.get(TWO_THIRDS_PARAM.name):
        yield l10n.text("A two-thirds majority is required.")


def _offer_alternatives(ctx: Context, question: RoomQuestion, title: str, *reasons: Text) -> Reply:
    """Returns the reply that too few are present, with the other steps that the sender can take."""
    retry_button = ctx.button("Ask the room", "ask-room", *Args.from_form(question.button_values).to_button())
    card = ctx.l10n.card(
        title,
        *_quote_question(question, ctx.l10n),
        *reasons,
        _offer_roll_call(ctx, question, Style.PRIMARY),
        # A secretary needs no retry, because the roll-call leads back to the question.
        None if ctx.is_allowed(Action.ADMINISTER) else retry_button,
        _offer_all_members(ctx, question),
    )
    return Reply(card, is_question=True)


def _offer_roll_call(ctx: Context, question: RoomQuestion, style: Style) -> Button | Text:
    """Returns the button that takes attendance and carries the question, or a hint if the sender may not."""
    if not ctx.is_allowed(Action.ADMINISTER):
        return ctx.muted("People can check in, or a secretary can take attendance.")
    carried = {_QUESTION_ARG_PREFIX + name: value for name, value in question.button_values.items() if value}
    # The argument "called" of `attendance` usually lists those who are present. With the value "form", the
    # command opens its form.
    args = Args.from_names({"meeting": str(question.meeting.id), "called": "form", **carried})
    return ctx.button("Take attendance", "attendance", *args.to_button(), style=style)


def _offer_all_members(ctx: Context, question: RoomQuestion) -> Button | None:
    """Returns a button that puts the question to all members instead, or None if no profile fits."""
    plenary = ctx.tx.groups.plenary
    profiles = [
        candidate for candidate in list_group_profiles(ctx.tx, plenary) if candidate.roll is Roll.EVERYBODY
    ]
    room_profile = question.profile
    profile = find_usual_profile(
        profiles, options=takes_options(room_profile), secret=is_secret(room_profile)
    )
    if profile is None:
        return None
    values = {name: text for name, text in question.button_values.items() if name not in ("item", "closes")}
    args = Args.from_form({**values, "group": plenary.slug, "profile": profile.slug})
    return ctx.button("Ask all members", "motion", *args.to_button())


def read_carried_question(ctx: Context) -> dict[str, str]:
    """Returns the question's arguments, which the roll-call has to pass on, if it carries any."""
    return {
        name: text for name, text in ctx.request.args.by_name.items() if name.startswith(_QUESTION_ARG_PREFIX)
    }


def carries_question(args: Args) -> bool:
    """Whether these arguments of a roll-call carry a question, so that the reply is its preview."""
    return any(name.startswith(_QUESTION_ARG_PREFIX) for name in args.by_name)


def return_to_question(ctx: Context, meeting: Meeting, attendance_lines: Sequence[Text]) -> Reply | None:
    """Returns the new preview after a roll-call, or None if it carries no question that can be asked.

    `attendance_lines` report the result of the roll-call, and are shown below the preview. Because of
    `as_step`, the reply is replaced by the result when one of its buttons is pressed.
    """
    values = {
        name.removeprefix(_QUESTION_ARG_PREFIX): text for name, text in read_carried_question(ctx).items()
    }
    if not values.get("question") or not is_under_way(meeting, ctx.now):
        return None
    has_options = "options" in values or OPEN_FORM_FIELD in values
    profile = choose_profile(
        list_room_profiles(ctx.tx), has_options=has_options, wants_secrecy="secret" in values
    )
    if profile is None:
        return None
    preview = preview_room_question(ctx, RoomQuestion(meeting, profile, values))
    if isinstance(preview, Reply):  # too few are present
        return Reply(preview.view).as_step()
    notes = (replace(line, style=Style.MUTED) for line in attendance_lines)
    card = ctx.l10n.card(preview.title, _build_open_button(ctx, preview, values), *preview.body, *notes)
    return Reply(card).as_step()


def _build_open_button(ctx: Context, preview: Proposal, values: Mapping[str, str]) -> Button:
    """Returns the button that opens the vote, or the form if the options have to be entered again."""
    if OPEN_FORM_FIELD in values:
        return ctx.button("Ask the room", "ask-room", *Args.from_form(values).to_button(), form=True)
    # `ask-room` would show its preview again. These hidden fields make a press count as the confirmation
    # instead: they say that the sender agrees, prevent a second press from acting again, and name what the
    # sender has seen.
    confirmation = {
        AGREEMENT_FIELD: WARNING_ACCEPTED,
        QUESTION_ID_FIELD: hash_text(ctx.request_key)[:QUESTION_HASH_LENGTH],
        QUESTION_DIGEST_FIELD: hash_proposal(preview),
    }
    return Button(
        preview.yes, "ask-room", Args.from_form({**values, **confirmation}).to_button(), Style.PRIMARY
    )
