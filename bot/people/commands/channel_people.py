"""Lets a club's secretary add the people in a chat channel as members.

A club is a community whose members are people rather than organisations. Plenary fetches each channel's
*roster*, the list of its accounts, in the background. The form lists the *undecided* people in it: those who
are not members, never were, and have not been left out. Anybody whom the secretary does not select is left
out, and is not offered again.

Somebody who looks like a member without an account is shown with them as a *pair*, which the form links. Any
other lookalike, and a pair that is not selected, waits on the secretariat's to-do list.

A `ChannelPerson` is an account in a roster. Its `key` identifies the account, its `code` is a short id for
forms, and its `hints` are its profile on the platform, such as the email address.

The preview of a vote's draft can lead here. The replies then lead back to that draft.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.policy import Action
from bot.domain.profiles import Body, Roll
from bot.domain.refusal import Refusal
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.channel_people import (
    Addition,
    can_add_members_from,
    count_new_members,
    find_channel_with_people_to_add,
    list_club_channels,
    list_undecided_people,
    plan_additions,
)
from bot.facts.tasks import join_names
from bot.facts.votes import count_voting_members
from bot.people.picked import add_person
from bot.ports.rosters import ClubChannel
from bot.requests import Reply
from bot.views import Button, Form, Spans, Style, Text, join_sentences
from bot.votes.cards.channel_people import (
    ADD_PEOPLE_COMMAND,
    PAIRS_FIELD,
    build_pairs_input,
    build_people_input,
    name_channel,
    render_non_member_count,
)
from bot.votes.cards.rule_descriptions import describe_quorum
from bot.votes.drafting import preview_draft
from bot.votes.lookup import is_private_draft, may_change_draft
from bot.votes.opening import read_profile

router = Router()

MAX_PEOPLE_IN_FORM = 100
"""Slack cannot show more selected options than this."""
OFFERED_FIELD = "offered"
"""The hidden field that lists the people in the form.

Submitting the form affects only them, so that somebody who enters the channel later is not left out.
"""


@dataclass(slots=True)
class _Receipt:
    """What a submitted form has done."""

    added_count: int = 0
    linked_count: int = 0
    waiting_names: list[str] = field(default_factory=list)


def _require_club(ctx: Context) -> None:
    if not ctx.tx.community.is_club:
        raise Refusal("This feature is not available in this community.")


def _will_write(ctx: Context) -> bool:
    """Whether the request needs a transaction. Otherwise the handler runs on a read-only snapshot.

    It writes if it submits the form, or if it has to order a roster that is missing or could not be fetched.
    """
    channel = _find_channel(ctx)
    return channel is None or channel.is_unreadable or OFFERED_FIELD in ctx.request.args.fields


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
    """Shows the form, or stores its answer. The argument `draft` is the vote whose preview has led here."""
    channel = _find_channel(ctx) or _watch_this_channel(ctx)
    name = name_channel(channel.name, ctx.l10n)
    retry_button = ctx.button(
        "Show names", ADD_PEOPLE_COMMAND, *_build_args(ctx, channel).values(), form=True
    )
    if channel.is_unreadable:
        ctx.tx.rosters.refresh_soon(channel.id)
        title = ctx.l10n.words("The members of {channel} could not be listed", channel=name)
        return ctx.show(
            title, ctx.l10n.text("Check that Plenary has been added to the channel."), retry_button
        )
    if OFFERED_FIELD in ctx.request.args.fields:
        return _show_receipt(ctx, channel, _store_choice(ctx, channel))
    if additions := _plan(ctx, channel):
        return Reply(_build_form(ctx, channel, additions))
    if channel.is_loading:
        title = ctx.l10n.words("Looking up the people in {channel}", channel=name)
        note = ctx.l10n.text("This can take a few minutes for a large channel.")
        return ctx.show(title, note, retry_button, _draft_button(ctx))
    title = ctx.l10n.words("No one in {channel} needs to be added", channel=name)
    return ctx.show(title, _draft_button(ctx) or ctx.button("People", "people"))


def _find_channel(ctx: Context) -> ClubChannel | None:
    """Returns the channel to add people from, or None if Plenary keeps no roster of it.

    A button names the channel. Otherwise it is the current channel or, in a private chat, preferably one that
    has people to add.
    """
    channels = list_club_channels(ctx.tx)
    if ctx.text("channel"):
        return next((channel for channel in channels if channel.id == ctx.number("channel")), None)
    if not ctx.request.conversation.personal:
        return next((channel for channel in channels if channel.key == ctx.request.conversation), None)
    if found := find_channel_with_people_to_add(ctx.tx):
        channel_with_people, _count = found
        return channel_with_people
    return next(iter(channels), None)


def _watch_this_channel(ctx: Context) -> ClubChannel:
    """Starts to keep the roster of the named or current channel, which has none yet, and returns the channel.

    Refuses unless it is a channel in a workspace that the community has admitted.
    """
    if ctx.text("channel"):
        conversation = ctx.tx.conversations.get_by_id(ctx.number("channel"))
    else:
        conversation = ctx.tx.conversations.get(ctx.request.conversation)
    if conversation and can_add_members_from(ctx.tx, conversation.key):
        ctx.tx.rosters.watch(conversation.id)
    if channel := _find_channel(ctx):
        return channel
    raise Refusal("No channel was found to add people from.").offer("Invite a person", "invite")


def _find_draft(ctx: Context) -> Vote | None:
    """Returns the vote in the argument `draft`, if it is a draft that the sender may change.

    An election does not count.
    """
    vote = ctx.tx.votes.get(ctx.number("draft"))
    if vote is None or vote.state is not VoteState.DRAFT or ctx.tx.elections.of_vote(vote.id):
        return None
    is_visible = vote.mover_id == ctx.member.id or not is_private_draft(ctx.tx, vote)
    return vote if is_visible and may_change_draft(ctx.tx, ctx.actor, vote) else None


def _draft_button(ctx: Context) -> Button | None:
    vote = _find_draft(ctx)
    return ctx.button("View draft", "drafts", str(vote.id)) if vote else None


def _build_args(ctx: Context, channel: ClubChannel) -> dict[str, str]:
    """Returns the arguments that run this command again for the same channel and draft."""
    args = {"channel": str(channel.id)}
    if vote := _find_draft(ctx):
        args["draft"] = str(vote.id)
    return args


def _plan(ctx: Context, channel: ClubChannel) -> list[Addition]:
    return plan_additions(ctx.tx, list_undecided_people(ctx.tx, channel))


def _build_form(ctx: Context, channel: ClubChannel, additions: Sequence[Addition]) -> Form:
    l10n = ctx.l10n
    offered = additions[:MAX_PEOPLE_IN_FORM]
    total = count_voting_members(ctx.tx) + count_new_members(offered)
    voter_count_text = l10n.count(
        "If you add everyone below, {count} member will be able to vote.",
        "If you add everyone below, {count} members will be able to vote.",
        total,
    )
    intro = [l10n.paragraph(*join_sentences(voter_count_text, _describe_new_quorum(ctx, total)))]
    if waiting := [addition.person for addition in offered if addition.must_wait]:
        intro.append(
            l10n.count_text(
                "{names} will not be added yet, because somebody else has the same name or email address. "
                "You can decide on the secretariat’s to-do list afterwards.",
                "{names} will not be added yet, because others have the same names or email addresses. "
                "You can decide on the secretariat’s to-do list afterwards.",
                len(waiting),
                names=join_names([person.hints.name or person.key.user for person in waiting], l10n),
            )
        )
    if channel.is_loading:
        intro.append(render_non_member_count(channel, count_new_members(additions), l10n))
    elif len(additions) > len(offered):
        intro.append(
            l10n.text(
                "Showing the first {shown} of {total} people. You can add the rest afterwards.",
                shown=len(offered),
                total=len(additions),
            )
        )
    hidden_fields = {**_build_args(ctx, channel), OFFERED_FIELD: ",".join(entry.code for entry in offered)}
    title = l10n.words("Add as members")
    inputs = []
    if pairs := [addition for addition in offered if addition.listed]:
        inputs.append(build_pairs_input(pairs, l10n))
    if people := [addition.person for addition in offered if not addition.listed]:
        inputs.append(build_people_input(channel, people, l10n))
    return Form(
        title,
        ADD_PEOPLE_COMMAND,
        tuple(inputs),
        submit=title,
        language=ctx.language,
        args=tuple(hidden_fields.items()),
        intro=tuple(intro),
    )


def _describe_new_quorum(ctx: Context, member_count: int) -> Spans:
    """Describes the quorum for this number of members.

    It uses the rule of the draft, or otherwise that of an ordinary vote of the plenary. The result is empty
    unless all members may vote under that rule.
    """
    vote = _find_draft(ctx)
    plenary_profile = next(
        (profile for profile in ctx.tx.community.profiles if profile.body is Body.PLENARY), None
    )
    rules = vote.rule if vote else plenary_profile
    if rules is None or rules.roll is not Roll.EVERYBODY:
        return ()
    return ctx.l10n.phrase(describe_quorum(rules.quorum, member_count))


def _store_choice(ctx: Context, channel: ClubChannel) -> _Receipt:
    """Links the selected pairs, adds the selected people, and leaves out the other people in the form.

    Somebody whose pair has changed since the form was opened stays undecided, because their code differs.
    """
    tx = ctx.tx
    fields = ctx.request.args.fields
    offered_codes = set(fields[OFFERED_FIELD].split(","))
    selected_codes = {code for name in ("people", PAIRS_FIELD) for code in fields.get(name, "").split(",")}
    tx.groups.lock(tx.groups.plenary.id)  # two secretaries may send the form at once
    receipt = _Receipt()
    for addition in _plan(ctx, channel):
        if addition.code not in offered_codes:
            continue
        is_selected = addition.code in selected_codes
        if not (is_selected or addition.listed):
            tx.channel_people.leave_out(addition.person.key)
            continue
        member = add_person(ctx, addition, channel.key, is_same=is_selected)
        # The roster only keeps a person's profile until the secretary has decided on them.
        tx.channel_people.delete_profile(addition.person.key)
        if not member.is_in_community:
            receipt.waiting_names.append(member.name)
        elif addition.listed:
            receipt.linked_count += 1
        else:
            receipt.added_count += 1
    return receipt


def _show_receipt(ctx: Context, channel: ClubChannel, receipt: _Receipt) -> Reply:
    """Replies with the new number of members and their quorum, in the draft's preview if there is one."""
    l10n = ctx.l10n
    title = l10n.words("No members were added")
    if receipt.added_count:
        title = l10n.count_words("{count} member added", "{count} members added", receipt.added_count)
    total = count_voting_members(ctx.tx)
    quorum = _describe_new_quorum(ctx, total)
    notes = tuple(_list_notes(ctx, receipt))
    if vote := _find_draft(ctx):
        summary = l10n.paragraph(*join_sentences((title, "."), quorum))
        return preview_draft(ctx, vote, read_profile(ctx.tx, vote), notices=(summary, *notes))
    voter_count_text = l10n.count("{count} member can vote.", "{count} members can vote.", total)
    body = (l10n.paragraph(*join_sentences(voter_count_text, quorum)), *notes)
    remaining = _plan(ctx, channel)
    if not remaining and not channel.is_loading:
        return ctx.show(title, *body, ctx.button("People", "people"))
    more_button = ctx.button(
        "Add remaining people", ADD_PEOPLE_COMMAND, str(channel.id), style=Style.PRIMARY, form=True
    )
    count = count_new_members(remaining)
    missing = render_non_member_count(channel, count, l10n) if count or channel.is_loading else None
    # `as_step` lets the result of the button replace this reply.
    return ctx.show(title, *body, missing, more_button).as_step()


def _list_notes(ctx: Context, receipt: _Receipt) -> Iterator[Text]:
    l10n = ctx.l10n
    if receipt.linked_count:
        yield l10n.count_text(
            "{count} account was linked to a member who was already on the list.",
            "{count} accounts were linked to members who were already on the list.",
            receipt.linked_count,
        )
    if receipt.waiting_names:
        yield l10n.count_text(
            "{names} was not added, because a member has the same name or email address. "
            "Decide on the secretariat’s to-do list.",
            "{names} were not added, because members have the same names or email addresses. "
            "Decide on the secretariat’s to-do list.",
            len(receipt.waiting_names),
            Style.NOTICE,
            names=join_names(receipt.waiting_names, l10n),
        )
    if receipt.added_count and ctx.tx.votes.list_live_in_group(ctx.tx.groups.plenary.id):
        yield l10n.text("New members cannot take part in votes that are already open.", Style.NOTICE)
