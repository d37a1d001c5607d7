"""Commands to give, enter, confirm, end and list the proxies of a club's meeting (RULES §3).

`bot.domain.meetings.proxies` defines the terms.
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.keys import Key, join_key
from bot.domain.meetings.meeting_progress import can_be_edited
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.proxies import Proxy, count_attendance_needed
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.refusal import NotAllowed, Refusal, blame_parameter
from bot.domain.spelling import fold_text
from bot.facts import proxies as facts
from bot.facts.lookalikes import has_account
from bot.facts.meetings import find_current_meeting, read_meeting
from bot.facts.usage import allows_proxies
from bot.meetings.cards import proxies as cards
from bot.meetings.cards.meetings import render_meeting_line
from bot.meetings.commands.agenda_items import AT_MEETING_PARAM
from bot.meetings.meeting_choice import MEETING_PARAM, require_named_meeting, require_planned
from bot.requests import Reply
from bot.views import Button, Form

router = Router()

MAX_REMOVAL_BUTTONS = 10
"""How many of the latest entered proxies the list lets a secretary remove."""


def _list_voters(ctx: Context) -> list[Member]:
    voters = ctx.tx.people.list_by_ids(facts.list_voter_ids(ctx.tx))
    return sorted(voters, key=lambda member: fold_text(member.name))


def _list_voter_options(ctx: Context) -> list[tuple[str, str]]:
    return [(f"#{member.id}", member.name) for member in _list_voters(ctx)]


def _list_holder_options(ctx: Context) -> list[tuple[str, str]]:
    return [(f"#{member.id}", member.name) for member in _list_voters(ctx) if has_account(ctx.tx, member)]


def _list_other_holder_options(ctx: Context) -> list[tuple[str, str]]:
    return [option for option in _list_holder_options(ctx) if option[0] != f"#{ctx.member.id}"]


_MEETING_PARAM = replace(AT_MEETING_PARAM, key=True, is_subject=True)
_PROXY_PARAM = Param("proxy", Takes.NUMBER, "Proxy", key=True)


def _find_meeting(ctx: Context) -> Meeting:
    if ctx.text("meeting"):
        return require_named_meeting(ctx, allow_cancelled=False)
    return require_planned(find_current_meeting(ctx.tx) or ctx.tx.meetings.current_or_next())


def _require_unfinished(ctx: Context, meeting: Meeting) -> Meeting:
    if not can_be_edited(meeting, ctx.now):
        raise Refusal("{meeting} is over, so its proxies can no longer be changed.", meeting=meeting)
    return meeting


def _require_proxies(ctx: Context) -> Meeting:
    """Returns the meeting for a new proxy. Refuses if the community allows none."""
    ctx.authorise_command()
    if not ctx.tx.community.is_club:
        raise Refusal(
            "This community has no proxies.", remedy="An organisation can appoint an alternate instead."
        )
    if not allows_proxies(ctx.tx):
        refusal = Refusal(
            "This community has no proxies.", remedy="A secretary can allow them in the settings."
        )
        raise refusal.offer("Proxies", "set-proxies")
    return _require_unfinished(ctx, _find_meeting(ctx))


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    meeting = _find_meeting(ctx)
    intro = (render_meeting_line(meeting, ctx.l10n), ctx.muted("All members will see this proxy."))
    return build_form(ctx, ctx.command, {**values, "meeting": str(meeting.id)}, intro)


def _check_pair(ctx: Context, meeting: Meeting, giver: Member, holder: Member) -> None:
    """Refuses a proxy that could not apply."""
    tx = ctx.tx
    if giver.id == holder.id:
        raise Refusal("A proxy must be another member.")
    voter_ids = facts.list_voter_ids(tx)
    for member in (giver, holder):
        if member.id not in voter_ids:
            raise Refusal("{person} has no vote, and so cannot give or hold a proxy.", person=member.name)
    if not has_account(tx, holder):
        raise Refusal(
            "{person} has not signed in to Plenary yet, and so cannot vote for others.", person=holder.name
        )
    if facts.find_given_proxy(tx, meeting.id, holder.id):
        raise Refusal("{person} has given a proxy too, and proxies cannot be passed on.", person=holder.name)
    if facts.list_held_proxies(tx, meeting.id, giver.id):
        raise Refusal(
            "{person} holds a proxy, and proxies cannot be passed on.",
            person=giver.name,
            remedy="They must decline it first, so that its giver can choose someone else.",
        ).offer("Proxies", "proxies", str(meeting.id))
    limit = tx.community.proxies.per_holder
    if sum(p.giver_id != giver.id for p in facts.list_held_proxies(tx, meeting.id, holder.id)) >= limit:
        raise Refusal(
            "{person} already holds as many proxies as one member may ({limit}).",
            person=holder.name,
            limit=limit,
            remedy="Choose another member.",
        )


def _store(ctx: Context, meeting: Meeting, giver: Member, holder: Member, secretary_id: int | None) -> Proxy:
    """Stores a proxy in place of the giver's earlier one, and tells the others."""
    tx = ctx.tx
    ctx.pinned_values["meeting"] = str(meeting.id)
    tx.groups.lock(tx.groups.plenary.id)  # two givers may choose the same holder at once
    earlier = facts.find_given_proxy(tx, meeting.id, giver.id)
    if earlier and earlier.holder_id == holder.id:
        return earlier if secretary_id else _confirm(ctx, earlier)
    if earlier and secretary_id and not earlier.is_entered:
        raise Refusal("{person} has chosen a proxy already, and only they can change it.", person=giver.name)
    with blame_parameter("person"):
        _check_pair(ctx, meeting, giver, holder)
    if earlier:
        _end(ctx, earlier)
    proxy = tx.proxies.add(meeting.id, giver.id, holder.id, secretary_id)
    _log(ctx, "proxy-entered" if secretary_id else "proxy-given", proxy)
    _tell(ctx, cards.ProxyGiven, proxy)
    return proxy


def _confirm(ctx: Context, proxy: Proxy) -> Proxy:
    if proxy.is_entered:
        ctx.tx.proxies.confirm(proxy.id)
        _log(ctx, "proxy-confirmed", proxy)
    return expect(ctx.tx.proxies.get(proxy.id))


def _end(ctx: Context, proxy: Proxy) -> None:
    ctx.tx.proxies.end(proxy.id)
    _log(ctx, "proxy-ended", proxy)
    _tell(ctx, cards.ProxyEnded, proxy)


def _log(ctx: Context, kind: str, proxy: Proxy) -> None:
    ctx.log(
        kind,
        Key.MEETING.of(proxy.meeting_id),
        proxy=proxy.id,
        unit=facts.find_member_unit(ctx.tx, proxy.giver_id),
        holder=facts.find_member_unit(ctx.tx, proxy.holder_id),
    )


def _tell(ctx: Context, kind: type[cards.ProxyGiven | cards.ProxyEnded], proxy: Proxy) -> None:
    reader_ids = {proxy.giver_id, proxy.holder_id} - {ctx.member.id}
    kind(proxy.id).send(ctx.tx, sorted(reader_ids), key=join_key(kind.name, proxy.id))


def _show_own(ctx: Context, title: str, meeting: Meeting) -> Reply:
    own_proxies = cards.render_own_proxies(ctx.tx, meeting, ctx.member, ctx.l10n)
    return ctx.show(title, render_meeting_line(meeting, ctx.l10n), *own_proxies)


@router.command(
    cards.GIVE_COMMAND,
    Action.TAKE_PART,
    summary="Let another member vote for you at a meeting",
    example="proxy “Ana Reyes”",
    params=(
        Param("person", Takes.PERSON, "Who will vote for you?", options=_list_other_holder_options),
        _MEETING_PARAM,
    ),
    title="Choose a proxy",
    submit="Give proxy",
    form=_build_form,
    requires=_require_proxies,
)
def give_proxy(ctx: Context) -> Reply:
    meeting = _require_proxies(ctx)
    holder = ctx.person()
    _store(ctx, meeting, ctx.member, holder, secretary_id=None)
    question = ctx.l10n.words("Let {person} vote for you at {meeting}?", person=holder.name, meeting=meeting)
    ctx.propose(question, yes=ctx.l10n.words("Give proxy"))
    return _show_own(ctx, ctx.l10n.words("Your proxy has been recorded"), meeting)


@router.command(
    cards.ENTER_COMMAND,
    Action.ADMINISTER,
    hidden=True,
    summary="Enter a proxy from a signed form",
    example="enter-proxy ana@example.org to “Ana Reyes”",
    params=(
        Param("giver", Takes.PERSON, "Who has signed the form?", options=_list_voter_options),
        Param("person", Takes.PERSON, "Who will vote for them?", keyword="to", options=_list_holder_options),
        _MEETING_PARAM,
    ),
    title="Enter a proxy",
    submit="Enter proxy",
    form=_build_form,
    requires=_require_proxies,
)
def enter_proxy(ctx: Context) -> Reply:
    l10n = ctx.l10n
    meeting = _require_proxies(ctx)
    giver = ctx.person("giver")
    proxy = _store(ctx, meeting, giver, ctx.person(), None if giver.id == ctx.member.id else ctx.member.id)
    line = l10n.paragraph(cards.describe_proxy(ctx.tx, proxy, l10n))
    ctx.propose(l10n.words("Enter this proxy?"), line, yes=l10n.words("Enter proxy"))
    limit = l10n.text(
        "All entered proxies will count only if at least {number} voters are present. "
        "Together with your own ballot, they must be fewer than half of those present.",
        number=count_attendance_needed(facts.list_current_proxies(ctx.tx, meeting.id)),
    )
    return ctx.done(
        "Proxy entered",
        line,
        limit if proxy.is_entered else None,
        *cards.render_uncounted_proxies(ctx.tx, meeting, l10n),
        ctx.button("Enter a proxy", cards.ENTER_COMMAND, "at", str(meeting.id), form=True),
        ctx.button("Proxies", "proxies", str(meeting.id)),
    )


def _require_proxy(ctx: Context) -> Proxy:
    ctx.authorise(Action.TAKE_PART if ctx.is_allowed(Action.TAKE_PART) else Action.ADMINISTER)
    proxy = ctx.tx.proxies.get(ctx.number("proxy"))
    if proxy is None or proxy.ended_at:
        raise Refusal("This proxy has ended, or does not exist.").offer("Proxies", "proxies")
    _require_unfinished(ctx, read_meeting(ctx.tx, proxy.meeting_id))
    return proxy


def _require_own_proxy(ctx: Context) -> Proxy:
    proxy = _require_proxy(ctx)
    if proxy.giver_id != ctx.member.id:
        raise NotAllowed("Only the member who gave this proxy can confirm it.")
    return proxy


@router.command(
    cards.CONFIRM_COMMAND,
    Action.TAKE_PART,
    Action.ADMINISTER,
    hidden=True,
    summary="Confirm a proxy that a secretary has entered for you",
    example="confirm-proxy 3",
    params=(_PROXY_PARAM,),
    title="Proxy",
    requires=_require_own_proxy,
)
def confirm_proxy(ctx: Context) -> Reply:
    proxy = _confirm(ctx, _require_own_proxy(ctx))
    line = ctx.l10n.paragraph(cards.describe_proxy(ctx.tx, proxy, ctx.l10n))
    ctx.propose(ctx.l10n.words("Confirm this proxy?"), line, yes=ctx.l10n.words("Confirm"))
    meeting = read_meeting(ctx.tx, proxy.meeting_id)
    return _show_own(ctx, ctx.l10n.words("Your proxy has been recorded"), meeting)


def _require_proxy_to_end(ctx: Context) -> Proxy:
    proxy = _require_proxy(ctx)
    is_correction = proxy.is_entered and ctx.is_allowed(Action.ADMINISTER)
    if ctx.member.id not in (proxy.giver_id, proxy.holder_id) and not is_correction:
        raise NotAllowed("Only the member who gave this proxy and its holder can end it.")
    return proxy


@router.command(
    cards.END_COMMAND,
    Action.TAKE_PART,
    Action.ADMINISTER,
    hidden=True,
    summary="Revoke or decline a proxy",
    example="end-proxy 3",
    params=(_PROXY_PARAM,),
    title="Proxy",
    requires=_require_proxy_to_end,
)
def end_proxy(ctx: Context) -> Reply:
    l10n = ctx.l10n
    proxy = _require_proxy_to_end(ctx)
    _end(ctx, proxy)
    line = l10n.paragraph(cards.describe_proxy(ctx.tx, proxy, l10n))
    ctx.propose(l10n.words("End this proxy?"), line, yes=l10n.words("Revoke"))
    meeting = read_meeting(ctx.tx, proxy.meeting_id)
    cast_votes = l10n.text("Votes that were already cast still count, unless the giver votes in their place.")
    return ctx.show(
        l10n.words("A proxy for {meeting} has ended", meeting=meeting),
        line,
        cast_votes if proxy.was_used else None,
        *cards.render_own_proxies(ctx.tx, meeting, ctx.member, l10n),
    )


def _require_list(ctx: Context) -> Meeting:
    """Returns the meeting. Its proxies can still be read after the club has stopped allowing them."""
    ctx.authorise_command()
    meeting = _find_meeting(ctx)
    if not (allows_proxies(ctx.tx) or cards.render_proxies(ctx.tx, meeting, ctx.l10n)):
        _require_proxies(ctx)
    return meeting


@router.command(
    "proxies",
    Action.SEE,
    effect=Effect.READS,
    summary="See who votes for whom at a meeting",
    example="proxies",
    params=(replace(MEETING_PARAM, optional=True),),
    requires=_require_list,
)
def list_proxies(ctx: Context) -> Reply:
    tx = ctx.tx
    l10n = ctx.l10n
    meeting = _require_list(ctx)
    proxies = cards.render_proxies(tx, meeting, l10n)
    own_proxies = cards.render_own_proxies(tx, meeting, ctx.member, l10n)
    choose = ctx.button("Choose a proxy", cards.GIVE_COMMAND, "at", str(meeting.id), form=True)
    return ctx.show(
        l10n.words("Proxies for {meeting}", meeting=meeting),
        *(proxies or [l10n.text("Nobody has given a proxy yet.")]),
        *(own_proxies or [choose]),
        ctx.button("Enter a proxy", cards.ENTER_COMMAND, "at", str(meeting.id), form=True),
        *_list_removal_buttons(ctx, meeting),
    )


def _list_removal_buttons(ctx: Context, meeting: Meeting) -> list[Button]:
    proxies = facts.list_current_proxies(ctx.tx, meeting.id) if ctx.is_allowed(Action.ADMINISTER) else ()
    entered = [p for p in proxies if p.is_entered and ctx.member.id not in (p.giver_id, p.holder_id)]
    return [
        Button(
            ctx.l10n.words("Revoke for {person}", person=ctx.tx.people.member(proxy.giver_id).name),
            cards.END_COMMAND,
            (str(proxy.id),),
        )
        for proxy in entered[-MAX_REMOVAL_BUTTONS:]
    ]
