"""Calls an election: stores it, opens its nominations and notifies the voters.

The commands `call-election` and `elect` share this code. An election fills seats of a body, such as a board,
or an office of a club, such as Treasurer. It needs a `Profile` with `profile.election`. The voting group is
the body itself or the plenary, as `profile.body` says.
"""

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
from bot.elections.cards.elections import name_election, render_election_overview
from bot.elections.cards.notices import ElectionCalled
from bot.elections.cards.seats import summarise_seats
from bot.elections.stages import render_in_each_language
from bot.elections.timing import schedule_nomination_deadline
from bot.facts.automatic_items import add_automatic_items
from bot.facts.elections import find_voting_group
from bot.notifications.audience import list_group_member_ids
from bot.phrases import Localizer
from bot.requests import Reply
from bot.views import Spans

MAX_SEATS_IN_QUESTION = 10
"""The election's question lists up to this many seats. For more, it only gives their number."""


def read_election_profile(ctx: Context) -> Profile:
    """Returns the election rules that the argument “profile” names, by default the first.

    Refuses if none match.
    """
    name = fold_text(ctx.text("profile"))
    profiles = [p for p in ctx.tx.community.profiles if p.election]
    for profile in profiles:
        if not name or profile.has_name(name):
            return profile
    raise Refusal(
        "No matching election rules were found in the community’s configuration file.",
        remedy=phrase("Choose one of: {names}.", names=", ".join(p.slug for p in profiles) or "—"),
    )


def _needs_meeting(profile: Profile) -> bool:
    """Whether a vote under these rules depends on a meeting, either for who may vote or for when it opens.

    Only a vote of the plenary can. Its voters are either everybody, or those who have signed up for the
    meeting or are present at it.
    """
    has_roll_from_meeting = profile.roll is not Roll.EVERYBODY
    opens_with_meeting = profile.from_meeting
    return profile.body is Body.PLENARY and (has_roll_from_meeting or opens_with_meeting)


def require_meeting_for_election(ctx: Context) -> None:
    """Refuses if every election profile needs a meeting, and none is planned."""
    profiles = [profile for profile in ctx.tx.community.profiles if profile.election]
    if profiles and all(map(_needs_meeting, profiles)) and not ctx.tx.meetings.upcoming():
        refusal = Refusal("This vote requires a meeting, but none is scheduled.")
        raise refusal.offer("Schedule a meeting", "plan-meeting")


def find_needed_meeting(ctx: Context, profile: Profile, closes_at: datetime) -> Meeting | None:
    """Returns the first meeting that ends after nominations close, or None if the profile needs no meeting.

    Refuses if it needs one and there is none.
    """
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


def add_election_item(ctx: Context, meeting: Meeting, office: str) -> Item:
    """Adds an accepted item for the election to the meeting's agenda, and returns it."""
    # Add the usual items, such as the opening, first. Plenary would not add them to an agenda that has begun
    # with a custom item.
    add_automatic_items(ctx.tx, meeting.id)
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
    """Stores and announces a new election, sets the timer that closes its nominations, and returns the reply.

    `group` is the body that has the seats, and `seats` are their slugs. `closes_at` is when nominations
    close. `office` is the name of a club's office, and `item` the agenda item under which the election is
    held.
    """

    def write_question(l10n: Localizer) -> Spans:
        if office:
            return l10n.say("Who should be elected as {office}?", office=office)
        body = group.name_in(l10n.language)
        names = summarise_seats(ctx.tx, seats, l10n)
        if len(seats) == 1:
            return l10n.say("Who should fill the seat “{seat}” on {body}?", body=body, seat=names)
        if len(seats) > MAX_SEATS_IN_QUESTION:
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
        render_in_each_language(ctx.tx.community.languages, ctx.localizers, write_question),
        ctx.member.id,
        closes_at,
        meeting.id if meeting else None,
        office=office,
        item_id=item.id if item else None,
    )
    schedule_nomination_deadline(ctx.tx, election)
    _announce(ctx, election)
    ctx.log("election-called", Key.ELECTION.of(election.id), seats=",".join(seats), profile=profile.slug)
    if office:
        details = render_election_overview(ctx.tx, election, ctx.l10n)
        receipt = ctx.l10n.text("The election has been called. Anyone can stand or nominate someone.")
    else:
        details = [ctx.l10n.text("Nominations close {at}.", at=closes_at)]
        receipt = ctx.l10n.text(
            "The election has been called. Any confirmed member can nominate a candidate until {at}.",
            at=closes_at,
        )
    # This question is asked if the command was guessed, or if many people would be notified. Asking rolls
    # back everything above.
    ctx.propose(
        ctx.l10n.words("Call an election?"),
        ctx.l10n.paragraph(*write_question(ctx.l10n)),
        *details,
        yes=ctx.l10n.words("Call the election"),
    )
    return ctx.show(
        name_election(ctx.tx, election, ctx.l10n),
        receipt,
        *candidates.render_election_details(ctx.tx, election, ctx.member, ctx.l10n),
    )


def _announce(ctx: Context, election: Election) -> None:
    """Shows the election in the channels of its body and of the voting group.

    It also notifies the people of both groups.
    """
    key = Key.ELECTION.of(election.id)
    group_ids = (election.group_id, find_voting_group(ctx.tx, election).id)
    channel_ids = {
        channel.id for group_id in group_ids for channel in ctx.tx.conversations.list_followers(group_id)
    }
    for channel_id in channel_ids:
        # This queues a channel message, which the outbox renders from the key.
        ctx.tx.slots.show(key, channel_id)
    member_ids = {
        member_id for group_id in group_ids for member_id in list_group_member_ids(ctx.tx, group_id)
    }
    recipient_ids = member_ids - {ctx.member.id}
    ElectionCalled(election.id).send(
        ctx.tx, recipient_ids, key=join_key(key, "called"), deadline=election.closes_at
    )
