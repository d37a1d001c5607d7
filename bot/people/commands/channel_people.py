"""Lets a club's secretary make members of the people in a channel."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.policy import Action
from bot.domain.profiles import Body, Roll
from bot.domain.refusal import Refusal
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.channel_people import (
    can_add_members_from,
    find_channel_with_people_to_add,
    list_club_channels,
    list_undecided_people,
)
from bot.facts.votes import count_voting_members
from bot.people.picked import introduce_person
from bot.ports.rosters import ChannelPerson, ClubChannel
from bot.requests import Reply
from bot.views import Button, Form, Spans, Style, Text, join_sentences
from bot.votes.cards.channel_people import (
    ADD_PEOPLE_COMMAND,
    build_people_input,
    name_channel,
    render_non_member_count,
)
from bot.votes.cards.rule_descriptions import describe_quorum
from bot.votes.drafting import preview_draft
from bot.votes.lookup import is_private_draft, may_change_draft
from bot.votes.opening import read_profile

router = Router()

MOST_IN_FORM = 100
"""Slack shows no more selected options."""
SHOWN = "offered"
"""The form's hidden list of its people. Somebody who enters the channel later is not left out by it."""


def _require_club(ctx: Context) -> None:
    if not ctx.tx.community.is_club:
        raise Refusal("This feature is not available in this community.")


def _will_write(ctx: Context) -> bool:
    channel = _find_channel(ctx)
    return channel is None or channel.is_unreadable or SHOWN in ctx.request.args.fields


@router.command(
    ADD_PEOPLE_COMMAND,
    Action.ADMINISTER,
    summary="Add the people in a channel as members",
    example="enrol-channel",
    params=(
        Param("channel", Takes.NUMBER, "Channel", optional=True),
        Param("draft", Takes.NUMBER, "Vote", optional=True),
    ),
    title="Add as members",
    hidden=True,
    never_asks=True,
    requires=_require_club,
    writes_if=_will_write,
)
def add_people(ctx: Context) -> Reply:
    """Shows the form, or stores its answer. `draft` is the vote whose preview has led here."""
    channel = _find_channel(ctx) or _watch_this_channel(ctx)
    name = name_channel(channel.name, ctx.l10n)
    again = ctx.button("Show names", ADD_PEOPLE_COMMAND, *_list_args(ctx, channel).values(), form=True)
    if channel.is_unreadable:
        ctx.tx.rosters.refresh_soon(channel.id)
        title = ctx.l10n.words("The members of {channel} could not be listed", channel=name)
        return ctx.show(title, ctx.l10n.text("Check that Plenary has been added to the channel."), again)
    if SHOWN in ctx.request.args.fields:
        return _confirm_adding(ctx, channel, _store_choice(ctx, channel))
    if people := list_undecided_people(ctx.tx, channel):
        return Reply(_build_form(ctx, channel, people))
    if channel.is_loading:
        title = ctx.l10n.words("Looking up the people in {channel}", channel=name)
        wait = ctx.l10n.text("This can take a few minutes for a large channel.")
        return ctx.show(title, wait, again, _offer_draft(ctx))
    title = ctx.l10n.words("No one in {channel} needs to be added", channel=name)
    return ctx.show(title, _offer_draft(ctx) or ctx.button("People", "people"))


def _find_channel(ctx: Context) -> ClubChannel | None:
    """The button's channel. Otherwise it is this one, or in private any with people to add."""
    channels = list_club_channels(ctx.tx)
    if ctx.text("channel"):
        return next((one for one in channels if one.id == ctx.number("channel")), None)
    if not ctx.request.conversation.personal:
        return next((one for one in channels if one.key == ctx.request.conversation), None)
    found = find_channel_with_people_to_add(ctx.tx)
    return found[0] if found else next(iter(channels), None)


def _watch_this_channel(ctx: Context) -> ClubChannel:
    """Asks for the roster of a channel that follows no group."""
    number = ctx.number("channel")
    conversations = ctx.tx.conversations
    place = (
        conversations.get_by_id(number)
        if ctx.text("channel")
        else conversations.get(ctx.request.conversation)
    )
    if place and can_add_members_from(ctx.tx, place.key):
        ctx.tx.rosters.watch(place.id)
    if channel := _find_channel(ctx):
        return channel
    raise Refusal("No channel was found to add people from.").offer("Invite a person", "invite")


def _find_draft(ctx: Context) -> Vote | None:
    vote = ctx.tx.votes.get(ctx.number("draft"))
    if vote is None or vote.state is not VoteState.DRAFT or ctx.tx.elections.of_vote(vote.id):
        return None
    is_visible = vote.mover_id == ctx.member.id or not is_private_draft(ctx.tx, vote)
    return vote if is_visible and may_change_draft(ctx.tx, ctx.actor, vote) else None


def _offer_draft(ctx: Context) -> Button | None:
    vote = _find_draft(ctx)
    return ctx.button("View draft", "drafts", str(vote.id)) if vote else None


def _list_args(ctx: Context, channel: ClubChannel) -> dict[str, str]:
    vote = _find_draft(ctx)
    return {"channel": str(channel.id), **({"draft": str(vote.id)} if vote else {})}


def _build_form(ctx: Context, channel: ClubChannel, people: Sequence[ChannelPerson]) -> Form:
    l10n = ctx.l10n
    shown = people[:MOST_IN_FORM]
    total = count_voting_members(ctx.tx) + len(shown)
    size = l10n.count(
        "If you add everyone below, {count} member will be able to vote.",
        "If you add everyone below, {count} members will be able to vote.",
        total,
    )
    intro = [l10n.paragraph(*join_sentences(size, _say_quorum(ctx, total)))]
    if channel.is_loading:
        intro.append(render_non_member_count(channel, len(people), l10n))
    elif len(people) > len(shown):
        intro.append(
            l10n.text(
                "Showing the first {shown} of {total} people. You can add the rest afterwards.",
                shown=len(shown),
                total=len(people),
            )
        )
    hidden = {**_list_args(ctx, channel), SHOWN: ",".join(person.code for person in shown)}
    title = l10n.words("Add as members")
    inputs = (build_people_input(channel, shown, l10n),)
    return Form(title, ADD_PEOPLE_COMMAND, inputs, title, ctx.language, tuple(hidden.items()), tuple(intro))


def _say_quorum(ctx: Context, members: int) -> Spans:
    """The quorum of the draft, or otherwise of an ordinary vote of all members."""
    vote = _find_draft(ctx)
    usual = next((one for one in ctx.tx.community.profiles if one.body is Body.PLENARY), None)
    rules = vote.rule if vote else usual
    if rules is None or rules.roll is not Roll.EVERYBODY:
        return ()
    return ctx.l10n.phrase(describe_quorum(rules.quorum, members))


def _store_choice(ctx: Context, channel: ClubChannel) -> int:
    """Adds the selected people, leaves out the form's others, and returns the number of new members."""
    tx = ctx.tx
    fields = ctx.request.args.fields
    shown = set(fields[SHOWN].split(","))
    chosen = set(fields.get("people", "").split(","))
    tx.groups.lock(tx.groups.plenary.id)  # two secretaries may send the form at once
    people = [person for person in list_undecided_people(tx, channel) if person.code in shown]
    for person in people:
        if person.code in chosen:
            _introduce(ctx, channel, person)
        else:
            tx.channel_people.leave_out(person.key)
    _connect_listed(ctx, channel)
    return sum(person.code in chosen for person in people)


def _connect_listed(ctx: Context, channel: ClubChannel) -> None:
    """Gives members from a loaded list their account in the channel, so that they are asked to vote too."""
    awaited = {member.id for member in ctx.tx.people.list_without_account() if member.organisation_id}
    if not awaited:
        return
    for person in ctx.tx.channel_people.list_people(channel):
        owners = ctx.tx.people.find_by_email(person.hints.mail) if person.hints.mail else ()
        if len(owners) == 1 and owners[0].id in awaited:
            awaited.remove(owners[0].id)
            _introduce(ctx, channel, person)


def _introduce(ctx: Context, channel: ClubChannel, person: ChannelPerson) -> None:
    theirs = replace(ctx.request, identity=person.key, conversation=channel.key, hints=person.hints)
    introduce_person(ctx.tx, theirs, ctx.localizers)
    ctx.tx.channel_people.delete_profile(person.key)


def _confirm_adding(ctx: Context, channel: ClubChannel, added: int) -> Reply:
    """The new number of members and their quorum, in the draft's preview if there is one."""
    l10n = ctx.l10n
    news = l10n.words("No members were added")
    if added:
        news = l10n.count_words("{count} member added", "{count} members added", added)
    total = count_voting_members(ctx.tx)
    quorum = _say_quorum(ctx, total)
    notes = _warn_about_open_votes(ctx) if added else ()
    if vote := _find_draft(ctx):
        receipt = l10n.paragraph(*join_sentences((news, "."), quorum))
        return preview_draft(ctx, vote, read_profile(ctx.tx, vote), notices=(receipt, *notes))
    size = l10n.count("{count} member can vote.", "{count} members can vote.", total)
    body = (l10n.paragraph(*join_sentences(size, quorum)), *notes)
    remaining = len(list_undecided_people(ctx.tx, channel))
    if not remaining and not channel.is_loading:
        return ctx.show(news, *body, ctx.button("People", "people"))
    more = ctx.button(
        "Add remaining people", ADD_PEOPLE_COMMAND, str(channel.id), style=Style.PRIMARY, form=True
    )
    return ctx.show(news, *body, render_non_member_count(channel, remaining, l10n), more).as_step()


def _warn_about_open_votes(ctx: Context) -> tuple[Text, ...]:
    if not ctx.tx.votes.list_live_in_group(ctx.tx.groups.plenary.id):
        return ()
    return (ctx.l10n.text("New members cannot take part in votes that are already open.", Style.NOTICE),)
