"""Calls an election: stores it, starts its nominations and tells the voters."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from bot.commands.context import Context
from bot.domain.elections.elections import Election
from bot.domain.expecting import expect
from bot.domain.groups.groups import Group
from bot.domain.keys import Key, join_key
from bot.domain.meetings.agenda import DEFAULT_ITEM_MINUTES, Item, ItemKind, ItemState, SourceKind
from bot.domain.meetings.meetings import Meeting
from bot.domain.profiles import Body, Profile, Roll
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import fold_text
from bot.elections.cards import candidates
from bot.elections.cards.elections import name_election, render_overview
from bot.elections.cards.notices import ElectionCalled
from bot.elections.cards.seats import summarise_seats
from bot.elections.stages import say_in_each
from bot.elections.timing import plan_close
from bot.facts.agenda import add_automatic_items
from bot.facts.elections import find_voting_group
from bot.notifications.audience import list_group_member_ids
from bot.phrases import Localizer
from bot.requests import Reply
from bot.views import Spans

MOST_NAMED = 10
"""A question lists up to this many seats; for more, it only gives their number."""


def read_profile(ctx: Context) -> Profile:
    wanted = fold_text(ctx.text("profile"))
    profiles = [p for p in ctx.tx.community.profiles if p.election]
    for profile in profiles:
        if not wanted or profile.has_name(wanted):
            return profile
    raise Refusal(
        "No matching election rules were found in the community’s configuration file.",
        remedy=phrase("Choose one of: {names}.", names=", ".join(p.slug for p in profiles) or "—"),
    )


def _needs_meeting(profile: Profile) -> bool:
    return profile.body is Body.PLENARY and (profile.roll is not Roll.EVERYBODY or profile.from_meeting)


def require_meeting(ctx: Context) -> None:
    """Refuses if all rules for elections need a meeting, and none is planned."""
    profiles = [profile for profile in ctx.tx.community.profiles if profile.election]
    if profiles and all(map(_needs_meeting, profiles)) and not ctx.tx.meetings.upcoming():
        refusal = Refusal("This vote requires a meeting, but none is scheduled.")
        raise refusal.offer("Schedule a meeting", "plan-meeting")


def find_needed_meeting(ctx: Context, profile: Profile, closes_at: datetime) -> Meeting | None:
    """The first meeting that ends after nominations close, if the vote or its voters depend on one."""
    if not _needs_meeting(profile):
        return None
    meeting = next((m for m in ctx.tx.meetings.upcoming() if m.ends_at > closes_at), None)
    if meeting is None:
        raise Refusal(
            "This vote requires a meeting, but none is scheduled after nominations close. "
            "The nomination deadline is {at}.",
            at=closes_at,
            remedy="Close nominations earlier, or schedule the meeting first.",
        )
    return meeting


def add_item(ctx: Context, meeting: Meeting, office: str) -> Item:
    add_automatic_items(ctx.tx, meeting.id)  # an agenda that begins with a typed item gets no usual ones
    title = ctx.localizers(ctx.tx.community.languages[0]).words("Election: {office}", office=office)
    minutes = DEFAULT_ITEM_MINUTES[SourceKind.VOTE]
    item = ctx.tx.agenda.propose(meeting.id, title, ItemKind.DECISION, ctx.member.id, minutes=minutes)
    return ctx.tx.agenda.change(item.id, state=ItemState.ACCEPTED)


def start_election(
    ctx: Context,
    group: Group,
    seats: Sequence[str],
    profile: Profile,
    closes_at: datetime,
    meeting: Meeting | None,
    *,
    office: str | None = None,
    item: Item | None = None,
) -> Reply:
    def ask(l10n: Localizer) -> Spans:
        if office:
            return l10n.say("Who should be elected as {office}?", office=office)
        body = group.name_in(l10n.language)
        names = summarise_seats(ctx.tx, seats, l10n)
        if len(seats) == 1:
            return l10n.say("Who should fill the seat “{seat}” on {body}?", body=body, seat=names)
        if len(seats) > MOST_NAMED:
            return l10n.say("Who should fill these {number} seats on {body}?", number=len(seats), body=body)
        return l10n.say(
            "Who should fill these {number} seats on {body} ({seats})?",
            number=len(seats),
            body=body,
            seats=names,
        )

    election = ctx.tx.elections.add(
        group.id,
        seats,
        profile.slug,
        expect(profile.election),
        say_in_each(ctx.tx.community.languages, ctx.localizers, ask),
        ctx.member.id,
        closes_at,
        meeting.id if meeting else None,
        office=office,
        item_id=item.id if item else None,
    )
    plan_close(ctx.tx, election)
    _announce(ctx, election)
    ctx.log("election-called", Key.ELECTION.of(election.id), seats=",".join(seats), profile=profile.slug)
    closes = ctx.l10n.text("Nominations close {at}.", at=closes_at)
    ctx.propose(
        ctx.l10n.words("Call an election?"),
        ctx.l10n.paragraph(*ask(ctx.l10n)),
        *(render_overview(ctx.tx, election, ctx.l10n) if office else [closes]),
        yes=ctx.l10n.words("Call the election"),
    )
    return ctx.show(
        name_election(ctx.tx, election, ctx.l10n),
        ctx.l10n.text("The election has been called. Anyone can stand or nominate someone.")
        if office
        else ctx.l10n.text(
            "The election has been called. Any confirmed member can nominate a candidate until {at}.",
            at=closes_at,
        ),
        *candidates.render_sheet(ctx.tx, election, ctx.member, ctx.l10n),
    )


def _announce(ctx: Context, election: Election) -> None:
    key = Key.ELECTION.of(election.id)
    group_ids = (election.group_id, find_voting_group(ctx.tx, election).id)
    for conversation in {
        c.id for group_id in group_ids for c in ctx.tx.conversations.list_followers(group_id)
    }:
        ctx.tx.slots.show(key, conversation)
    people = {one for group_id in group_ids for one in list_group_member_ids(ctx.tx, group_id)} - {
        ctx.member.id
    }
    ElectionCalled(election.id).send(ctx.tx, people, key=join_key(key, "called"), deadline=election.closes_at)
