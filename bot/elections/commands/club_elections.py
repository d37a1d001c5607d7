"""Commands with which a club elects somebody to an office, now or at a meeting."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_other_form
from bot.commands.referrals import refer_to_secretariat
from bot.commands.registry import Router
from bot.domain.elections.candidates import Consent
from bot.domain.elections.elections import IMMEDIATE_NOMINATION_PERIOD, ElectionState
from bot.domain.elections.seats import MAX_OFFICE_HOLDERS
from bot.domain.instants import to_local
from bot.domain.keys import Key
from bot.domain.meetings.agenda import find_latest_end
from bot.domain.meetings.meetings import Meeting
from bot.domain.policy import Action
from bot.domain.profiles import Secrecy
from bot.domain.refusal import Refusal, blame_parameter, phrase
from bot.domain.spelling import fold_text
from bot.elections.calling import add_item, find_needed_meeting, read_profile, start_election
from bot.elections.cards.candidates import render_sheet
from bot.elections.cards.elections import name_election
from bot.elections.commands.elections import ELECTION_KEY, find_election
from bot.elections.offices import name_office, provide_seats
from bot.elections.stages import end_nominations
from bot.facts.elections import name_candidate
from bot.facts.meetings import find_current_meeting
from bot.phrases import gettext_noop
from bot.requests import Args, Reply
from bot.views import Form

router = Router()

NOW = "now"


def _list_times(ctx: Context) -> list[tuple[str, str]]:
    def name(meeting: Meeting) -> str:
        day = ctx.l10n.weekday(to_local(meeting.starts_at, ctx.member.zone).date())
        return ctx.l10n.words("At the meeting on {day}", day=day)

    meetings = ((str(meeting.id), name(meeting)) for meeting in ctx.tx.meetings.upcoming())
    return [(NOW, ctx.l10n.words("Now (nominations stay open for one hour)")), *meetings]


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not ctx.tx.community.is_club:
        return open_other_form(ctx, "call-election", {"seats": values.get("office", "")})
    meeting = None if find_current_meeting(ctx.tx) else ctx.tx.meetings.current_or_next()
    profile = next((one for one in ctx.tx.community.profiles if one.election), None)
    is_secret = profile and profile.secrecy is not Secrecy.OPEN
    hint = (
        gettext_noop("Anyone can stand or nominate someone until voting starts. The vote is secret.")
        if is_secret
        else gettext_noop("Anyone can stand or nominate someone until voting starts.")
    )
    office, people, when = ctx.command.params
    params = (office, replace(people, optional=False), replace(when, hint=hint))
    usual = {"people": "1", "when": str(meeting.id) if meeting else NOW}
    form = build_form(ctx, replace(ctx.command, params=params), {**usual, **values})
    return replace(form, title=ctx.l10n.words("Call an election"), submit=ctx.l10n.words("Call the election"))


@router.command(
    "elect",
    Action.ADMINISTER,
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
    profile = read_profile(ctx)
    people = _read_people(ctx)
    meeting = _read_meeting(ctx)
    with blame_parameter("office"):
        entries = provide_seats(ctx.tx, _read_office(ctx), people)
    office = name_office(entries[0], ctx.tx.community.languages[0])
    group = next(group for group in ctx.tx.groups.all() if group.slug == entries[0].body)
    item = add_item(ctx, meeting, office) if meeting else None
    closes_at = find_latest_end(meeting) if meeting else ctx.now + IMMEDIATE_NOMINATION_PERIOD
    meeting = meeting or find_current_meeting(ctx.tx) or find_needed_meeting(ctx, profile, closes_at)
    seats = [entry.slug for entry in entries]
    return start_election(ctx, group, seats, profile, closes_at, meeting, office=office, item=item)


def _read_office(ctx: Context) -> str:
    """“A treasurer” and “the treasurer” are the office “Treasurer”."""
    first, _, rest = ctx.text("office").strip().partition(" ")
    has_article = rest and fold_text(first) in ctx.l10n.vocabulary.words("single", "it")
    name = rest.strip() if has_article else f"{first} {rest}".strip()
    return f"{name[:1].upper()}{name[1:]}"


@blame_parameter("people")
def _read_people(ctx: Context) -> int:
    people = ctx.number("people") if ctx.text("people") else 1
    if not 1 <= people <= MAX_OFFICE_HOLDERS:
        raise Refusal("The number of people to elect must be between 1 and {most}.", most=MAX_OFFICE_HOLDERS)
    return people


@blame_parameter("when")
def _read_meeting(ctx: Context) -> Meeting | None:
    """The meeting on whose agenda the election is; None if it is held now."""
    if ctx.find_choice("item step", (NOW,), ctx.text("when")):
        return None
    meeting = next((one for one in ctx.tx.meetings.upcoming() if one.id == ctx.number("when")), None)
    if meeting is None:
        rest = Args.from_names({name: words for name, words in ctx.raw_values.items() if name != "when"})
        refusal = Refusal("Choose an upcoming meeting, or hold the election now.")
        raise refusal.offer("Elect somebody", "elect", *rest.to_button())
    return meeting


def _require_early_end(ctx: Context) -> None:
    election = find_election(ctx, lock=True)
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
    params=(ELECTION_KEY,),
    title="Close nominations",
    requires=_require_early_end,
)
def close_nominations(ctx: Context) -> Reply:
    election = find_election(ctx, lock=True)
    if election.state is ElectionState.NOMINATING:
        candidates = ctx.tx.elections.list_candidates(election.id)
        end_nominations(ctx.tx, election, ctx.localizers, ctx.seals, opens=True)
        ctx.log("nominations-ended", Key.ELECTION.of(election.id))
        title = ctx.l10n.words("Close nominations now?")
        yes = ctx.l10n.words("Close nominations")
        if not any(candidate.consent is Consent.ACCEPTED for candidate in candidates):
            ctx.confirm(title, ctx.l10n.text("There are no candidates yet."), yes=yes)
        if silent := [name_candidate(ctx.tx, one) for one in candidates if one.consent is Consent.ASKED]:
            ctx.confirm(
                title,
                ctx.l10n.text(
                    "These nominees have not accepted yet, so they cannot be elected: {names}.",
                    names=", ".join(silent),
                ),
                yes=yes,
            )
        ctx.propose(title, yes=yes)
        election = find_election(ctx)
    return ctx.show(
        name_election(ctx.tx, election, ctx.l10n), *render_sheet(ctx.tx, election, ctx.member, ctx.l10n)
    )
