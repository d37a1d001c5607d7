"""Commands with which a club elects somebody to an office, now or at a meeting.

A club is a community whose members are people, not organisations (`is_club`). Its offices, such as Treasurer,
need not be in the community file: `elect` creates their seats. Other communities use `call-election`.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.args import Args
from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_other_form
from bot.commands.referrals import refer_to_secretariat
from bot.commands.registry import Router
from bot.domain.elections.candidates import Candidate, Consent
from bot.domain.elections.elections import IMMEDIATE_NOMINATION_PERIOD, Election, ElectionState
from bot.domain.elections.seats import MAX_OFFICE_HOLDERS
from bot.domain.instants import to_local
from bot.domain.keys import Key
from bot.domain.meetings.meeting_progress import find_latest_end
from bot.domain.meetings.meetings import Meeting
from bot.domain.policy import Action
from bot.domain.profiles import Secrecy
from bot.domain.refusal import Refusal, blame_parameter, phrase
from bot.domain.spelling import fold_text
from bot.elections.calling import (
    add_election_item,
    find_needed_meeting,
    read_election_profile,
    start_election,
)
from bot.elections.cards.candidates import render_election_details
from bot.elections.cards.elections import name_election
from bot.elections.commands.elections import ELECTION_KEY_PARAM, require_election
from bot.elections.offices import choose_or_create_seats, name_office
from bot.elections.stages import end_nominations
from bot.facts.elections import list_current_votes, name_candidate
from bot.facts.meetings import find_current_meeting
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Form
from bot.votes.second_profiles import render_second_profiles

router = Router()

NOW_OPTION = "now"
"""The value of the parameter “when” for an election that is held straight away.

Other values are meeting ids.
"""


def _list_times(ctx: Context) -> list[tuple[str, str]]:
    def format_label(meeting: Meeting) -> str:
        day = ctx.l10n.weekday(to_local(meeting.starts_at, ctx.member.zone).date())
        return ctx.l10n.words("At the meeting on {day}", day=day)

    meetings = ((str(meeting.id), format_label(meeting)) for meeting in ctx.tx.meetings.upcoming())
    return [(NOW_OPTION, ctx.l10n.words("Now (nominations stay open for one hour)")), *meetings]


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form of `elect`. Outside a club, it opens the form of `call-election` instead.

    The next meeting is preselected, unless a meeting is under way.
    """
    if not ctx.tx.community.is_club:
        return open_other_form(ctx, "call-election", {"seats": values.get("office", "")})
    meeting = None if find_current_meeting(ctx.tx) else ctx.tx.meetings.current_or_next()
    default_profile = next((profile for profile in ctx.tx.community.profiles if profile.election), None)
    if default_profile and default_profile.secrecy is not Secrecy.OPEN:
        hint = gettext_noop("Anyone can stand or nominate someone until voting starts. The vote is secret.")
    else:
        hint = gettext_noop("Anyone can stand or nominate someone until voting starts.")
    office_param, people_param, when_param = ctx.command.params
    params = (office_param, replace(people_param, optional=False), replace(when_param, hint=hint))
    defaults = {"people": "1", "when": str(meeting.id) if meeting else NOW_OPTION}
    form = build_form(ctx, replace(ctx.command, params=params), {**defaults, **values})
    return replace(form, title=ctx.l10n.words("Call an election"), submit=ctx.l10n.words("Call the election"))


@router.command(
    "elect",
    Action.ADMINISTER,
    # For a sender who is not a secretary, this makes the refusal refer them to the secretariat.
    helps=refer_to_secretariat,
    hidden=True,
    summary="Elect somebody to an office",
    example="elect Treasurer at 1",
    params=(
        Param("office", Takes.LINE, "Which office is the election for?"),
        Param("people", Takes.WORD, "Number of people to elect", optional=True, keyword="seats"),
        Param("when", Takes.WORD, "When?", keyword="at", options=_list_times),
    ),
    title="Elect somebody",
    form=_build_form,
)
def elect(ctx: Context) -> Reply:
    if not ctx.tx.community.is_club:
        raise Refusal("This feature is not available in this community.").offer(
            "Call an election", "call-election"
        )
    profile = read_election_profile(ctx)
    winner_count = _read_winner_count(ctx)
    chosen_meeting = _read_meeting(ctx)
    with blame_parameter("office"):
        # The entries are the definitions of the seats to fill. An entry's `body` is the slug of the seat's
        # group.
        entries = choose_or_create_seats(ctx.tx, _read_office(ctx), winner_count)
    office = name_office(entries[0], ctx.tx.community.languages[0])
    group = next(group for group in ctx.tx.groups.all() if group.slug == entries[0].body)
    if chosen_meeting:
        item = add_election_item(ctx, chosen_meeting, office)
        # This is only the latest time: nominations close when the meeting reaches the item.
        closes_at = find_latest_end(chosen_meeting)
    else:
        item = None
        closes_at = ctx.now + IMMEDIATE_NOMINATION_PERIOD
    # An election that is held now belongs to the meeting that is under way, or else to a later one if its
    # rules need a meeting.
    meeting = chosen_meeting or find_current_meeting(ctx.tx) or find_needed_meeting(ctx, profile, closes_at)
    seats = [entry.slug for entry in entries]
    return start_election(ctx, group, seats, profile, closes_at, meeting, office=office, item=item)


def _read_office(ctx: Context) -> str:
    """Returns the office's name, capitalised and without an article: “the treasurer” becomes “Treasurer”."""
    first, _, rest = ctx.text("office").strip().partition(" ")
    # The vocabulary's entries "single" and "it" have the language's articles, such as “a” and “the”.
    has_article = rest and fold_text(first) in ctx.l10n.vocabulary.words("single", "it")
    name = rest.strip() if has_article else f"{first} {rest}".strip()
    return f"{name[:1].upper()}{name[1:]}"


@blame_parameter("people")
def _read_winner_count(ctx: Context) -> int:
    count = ctx.number("people") if ctx.text("people") else 1
    if not 1 <= count <= MAX_OFFICE_HOLDERS:
        raise Refusal("The number of people to elect must be between 1 and {most}.", most=MAX_OFFICE_HOLDERS)
    return count


@blame_parameter("when")
def _read_meeting(ctx: Context) -> Meeting | None:
    """Returns the meeting at which the election is held, or None if it is held now."""
    # The translations of “now” are in the gettext context "item step".
    if ctx.find_choice("item step", (NOW_OPTION,), ctx.text("when")):
        return None
    meeting = next(
        (upcoming for upcoming in ctx.tx.meetings.upcoming() if upcoming.id == ctx.number("when")), None
    )
    if meeting is None:
        other_args = Args.from_names({name: text for name, text in ctx.raw_values.items() if name != "when"})
        refusal = Refusal("Choose an upcoming meeting, or hold the election now.")
        raise refusal.offer("Elect somebody", "elect", *other_args.to_button())
    return meeting


def _require_can_close_early(ctx: Context) -> None:
    """Refuses to close nominations early, unless the election is for a club's office."""
    election = require_election(ctx, lock=True)
    if election.state is ElectionState.NOMINATING and not election.office:
        raise Refusal(
            "Nominations for this election cannot be closed early.",
            remedy=phrase("Nominations close {at}.", at=election.closes_at),
        )


@router.command(
    "close-nominations",
    Action.ADMINISTER,
    hidden=True,
    summary="Close nominations and start the vote",
    example="close-nominations 3",
    params=(ELECTION_KEY_PARAM,),
    title="Close nominations",
    requires=_require_can_close_early,
)
def close_nominations(ctx: Context) -> Reply:
    """Closes nominations now and opens the vote. If they are already closed, it only shows the election."""
    election = require_election(ctx, lock=True)
    if election.state is ElectionState.NOMINATING:
        candidates = ctx.tx.elections.list_candidates(election.id)
        end_nominations(ctx.tx, election, ctx.localizers, ctx.seals, should_open=True)
        ctx.log("nominations-ended", Key.ELECTION.of(election.id))
        _confirm_closing(ctx, election, candidates)
        election = require_election(ctx)  # with its new state
    return ctx.show(
        name_election(ctx.tx, election, ctx.l10n),
        *render_election_details(ctx.tx, election, ctx.member, ctx.l10n),
    )


def _confirm_closing(ctx: Context, election: Election, candidates: Sequence[Candidate]) -> None:
    """Asks the secretary if there are no candidates, or if some nominees have not answered.

    Asking rolls back the closing, and the question's button runs the command again.
    """
    title = ctx.l10n.words("Close nominations now?")
    confirm_label = ctx.l10n.words("Close nominations")
    if not any(candidate.consent is Consent.ACCEPTED for candidate in candidates):
        ctx.confirm(title, ctx.l10n.text("There are no candidates yet."), yes=confirm_label)
    unanswered_names = [
        name_candidate(ctx.tx, nominee) for nominee in candidates if nominee.consent is Consent.ASKED
    ]
    votes = list_current_votes(ctx.tx, election)[:1]
    lookalikes = [
        part for vote in votes for part in render_second_profiles(ctx.tx, vote, ctx.actor, ctx.l10n)
    ]
    if unanswered_names:
        warning = ctx.l10n.text(
            "These nominees have not accepted yet, so they cannot be elected: {names}.",
            names=", ".join(unanswered_names),
        )
        ctx.confirm(title, warning, *lookalikes, yes=confirm_label)
    # In all other cases, the question is only asked if the command was guessed, or if many people would be
    # notified.
    ctx.propose(title, *lookalikes, yes=confirm_label)
