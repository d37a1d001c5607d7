"""The command with which a secretary creates a group, which is open to all members or private.

In a channel, the group is announced there and linked to it. `Names` is a text in each of the community's
languages, as (language, text) pairs.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import DUPLICATE_WINDOW, Context
from bot.commands.forms import build_form
from bot.commands.params import PERSON_PARAM
from bot.commands.proposals import MustAsk, Proposal
from bot.commands.registry import Router
from bot.domain.community import GroupEntry, GroupKind, Names
from bot.domain.groups.groups import ENDED_STATES, Group, GroupState, GroupStep, Role
from bot.domain.keys import Key
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, blame_parameter, command_hint
from bot.domain.spelling import read_number
from bot.facts.automatic_items import fill_upcoming_agendas
from bot.facts.channels import warn_if_private
from bot.facts.groups import list_lead_ids
from bot.facts.people import describe_member
from bot.groups import channel_privacy
from bot.groups.cards.announcement import render_new_group
from bot.groups.commands.groups import NAME_PARAM, PURPOSE_PARAM
from bot.groups.joining import require_confirmed
from bot.groups.lifecycle import plan_next_step
from bot.groups.names import check_names, check_purpose, find_group_with_name, make_slug, read_translated
from bot.groups.role_forms import MAX_PERSON_OPTIONS
from bot.groups.roles import change_roles, plan_role_change
from bot.phrases import gettext_noop
from bot.ports.people import Conversation
from bot.privacy.channels import link_channel
from bot.privacy.switching import make_private
from bot.requests import Reply, Visibility
from bot.views import Form, Several, Text

router = Router()

PRIVATE = "private"
OPEN = "open"
PEOPLE_FIELD = "people"
"""The form's input with the ids of the channel's people who are to be added."""


def _list_visibility_options(ctx: Context) -> list[tuple[str, str]]:
    return [(PRIVATE, ctx.l10n.words("Private")), (OPEN, ctx.l10n.words("Open to all members"))]


LEAD_PARAM = replace(PERSON_PARAM, name="lead", label=gettext_noop("Lead"), keyword="with")
VISIBILITY_PARAM = Param(
    "visibility",
    Takes.WORD,
    "Visibility",
    optional=True,
    keyword="visibility",
    hint="Only its members can read a private group",
    options=_list_visibility_options,
)


def _find_channel(ctx: Context) -> Conversation | None:
    """Returns the channel that the request comes from; None in a private chat."""
    conversation = ctx.request.conversation
    return None if conversation.personal else ctx.tx.conversations.get(conversation)


def _find_linked_group(ctx: Context) -> Group | None:
    """Returns the group that this channel is linked to; None if there is none or it has ended.

    If this returns a group, creating another group in the channel leaves the link as it is.
    """
    group = ctx.followed_group()
    return group if group and group.state not in ENDED_STATES else None


def _is_plainly_open(ctx: Context) -> bool:
    """Whether nothing suggests a private group: the sender writes to Plenary, or in a public channel."""
    return ctx.request.conversation.personal or ctx.request.channel.visibility is Visibility.PUBLIC


def _suggest_name(ctx: Context) -> str:
    """Returns a group name made from the channel's name, such as “Book club” for #book-club.

    Returns "" if a group already has that name, or if the channel is already linked to a group.
    """
    name = " ".join(re.split(r"[-_\s]+", ctx.request.channel_name)).strip()
    is_taken = _find_linked_group(ctx) or find_group_with_name(ctx.tx, name)
    return "" if is_taken else name[:1].upper() + name[1:]


def _suggest_lead(ctx: Context) -> str:
    """Returns the sender as the form's initial lead, or "" if they are not confirmed and so cannot lead.

    It is their name, or “me” if that name would also match somebody else.
    """
    if ctx.member.organisation_id is None:
        return ""
    has_namesake = len(ctx.tx.people.find_by_name(ctx.member.name)) != 1
    return ctx.l10n.name("choice", "me") if has_namesake else ctx.member.name


def _suggest_visibility(ctx: Context) -> str:
    """Returns the form's initial choice, which is "" if Plenary does not know who can read the channel."""
    if _is_plainly_open(ctx):
        return OPEN
    return PRIVATE if ctx.request.channel.is_private else ""


def _render_channel_note(ctx: Context) -> Text:
    if linked_group := _find_linked_group(ctx):
        return ctx.muted("This channel will stay linked to {group}.", group=linked_group)
    if name := ctx.request.channel_name:
        return ctx.muted("The group’s updates and votes will appear in {channel}.", channel=f"#{name}")
    return ctx.muted("The group’s updates and votes will appear in this channel.")


def _build_people_inputs(ctx: Context) -> Iterator[Several]:
    """Yields the list of a private channel's people. Nobody is ticked, because a roster grants no access."""
    people = channel_privacy.list_people_in_channel(ctx) if ctx.request.channel.is_private else []
    options = tuple(
        (str(person.id), describe_member(ctx.tx, person))
        for person in people
        if person.organisation_id is not None
    )
    if options:
        yield Several(
            PEOPLE_FIELD,
            ctx.l10n.words("Add people from this channel"),
            options[:MAX_PERSON_OPTIONS],
            tuple(ctx.request.args.by_name.get(PEOPLE_FIELD, "").split(",")),
            optional=True,
        )


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    values = {
        **values,
        LEAD_PARAM.name: values.get(LEAD_PARAM.name) or _suggest_lead(ctx),
        VISIBILITY_PARAM.name: values.get(VISIBILITY_PARAM.name) or _suggest_visibility(ctx),
    }
    params = (NAME_PARAM, PURPOSE_PARAM, LEAD_PARAM, replace(VISIBILITY_PARAM, optional=False))
    command = replace(ctx.command, params=params)
    if ctx.request.conversation.personal:
        return build_form(ctx, command, values)
    form = build_form(ctx, command, {"name": _suggest_name(ctx), **values}, (_render_channel_note(ctx),))
    return replace(form, inputs=(*form.inputs, *_build_people_inputs(ctx)))


@router.command(
    "new group",
    Action.ADMINISTER,
    summary="Create a group",
    example="new group “Book club” purpose “Read together” with ana@example.org",
    params=(NAME_PARAM, PURPOSE_PARAM, LEAD_PARAM, VISIBILITY_PARAM),
    title="New group",
    submit="Create group",
    form=_build_form,
    never_asks=True,
    asks_platform=True,
)
def create_group(ctx: Context) -> Reply:
    """Creates a working group, which is active at once."""
    values = {"name": ctx.text("name"), "purpose": ctx.text("purpose")}
    names = read_translated(ctx, "name", values)
    purpose = check_purpose(read_translated(ctx, "purpose", values))
    group = _find_just_created(ctx, names, purpose) or _store_new_group(ctx, names, purpose)
    channel = _find_channel(ctx)
    is_shown_here = channel is not None and _link_if_free(ctx, channel, group)
    card = render_new_group(ctx.tx, group, ctx.l10n)
    if channel is None or not is_shown_here:
        description = card.body[:1]  # without the button to join and the number of members
        if group.is_private:
            description = tuple(part for part in card.body if isinstance(part, Text))
        note = _explain_missing_link(ctx, group) if channel else None
        return ctx.show(card.title, *description, note, ctx.button("View group", "show", group.slug))
    # Queue the group's announcement as a channel message (a *slot*). `posted` tells the adapter that it need
    # not show the reply as well.
    ctx.tx.slots.show(Key.GROUP.of(group.id), channel.id)
    warn_if_private(ctx.tx, channel.id, group.id)
    return Reply(card, posted=True)


def _link_if_free(ctx: Context, channel: Conversation, group: Group) -> bool:
    """Links the channel, unless it has a group already. Returns False if it cannot show a private one."""
    if _find_linked_group(ctx):
        return True
    if group.is_private and not _agrees_to_private_link(ctx, group):
        return False
    if not group.is_private and ctx.request.channel.is_private:
        channel_privacy.confirm_sharing(ctx, group)
    link_channel(ctx.tx, channel, group, channel.languages or (ctx.language,))
    ctx.log("followed", Key.GROUP.of(group.id), conversation=channel.id)
    return True


def _agrees_to_private_link(ctx: Context, group: Group) -> bool:
    """Whether the channel is private and has the lead in it. If that is unsure, the lead is asked."""
    lead_id = ctx.person("lead").id
    is_lead = lead_id == ctx.member.id
    people_ids = {person.id for person in channel_privacy.list_people_in_channel(ctx)}
    if ctx.request.channel.visibility is Visibility.PRIVATE:
        if not (is_lead or lead_id in people_ids):
            return False
        if not channel_privacy.render_outsiders_here(ctx, group):
            return True
    elif not (is_lead and channel_privacy.can_show_private_group(ctx)):
        return False
    channel_privacy.confirm_private_link(
        ctx,
        group,
        yes=ctx.l10n.words("Create and link"),
        variant=ctx.l10n.words("Create without this channel"),
    )
    return not ctx.has_chosen_variant


def _explain_missing_link(ctx: Context, group: Group) -> Text:
    return ctx.muted(
        "This channel is not linked to the group. Its lead can link a private channel by typing {command} "
        "there.",
        command=command_hint("follow", group.slug),
    )


def _read_is_private(ctx: Context, name: str) -> bool:
    """Returns the sender's choice. It asks for one, unless nothing suggests a private group."""
    if word := ctx.text(VISIBILITY_PARAM.name):
        message = gettext_noop("A group cannot be “{word}”.")
        with blame_parameter(VISIBILITY_PARAM.name):
            return ctx.require_choice("visibility", (PRIVATE, OPEN), word, message) == PRIVATE
    if _is_plainly_open(ctx):
        return False
    explanation = ctx.l10n.text(
        "Only its members can read a private group. All members can read an open group’s updates and "
        "votes, even if they are not in this channel."
    )
    answers = {label: {VISIBILITY_PARAM.name: value} for value, label in _list_visibility_options(ctx)}
    title = ctx.l10n.words("Who should be able to read {group}?", group=name)
    raise MustAsk(Proposal(title, (explanation,), yes="", answers=answers))


def _read_people(ctx: Context) -> Sequence[Member]:
    """Returns the people whom the sender has ticked, without the lead."""
    chosen_ids = set(map(read_number, ctx.request.args.by_name.get(PEOPLE_FIELD, "").split(",")))
    chosen_ids -= {0, ctx.person("lead").id}
    people = [person for person in ctx.tx.people.list_all_confirmed() if person.id in chosen_ids]
    if len(people) < len(chosen_ids):
        raise Refusal("Somebody you have selected is no longer a member.")
    return people


def _find_just_created(ctx: Context, names: Names, purpose: Names) -> Group | None:
    """Returns the same group if the sender has just created it, as after a double press; otherwise None."""
    group = find_group_with_name(ctx.tx, ctx.text("name"))
    if group is None or ctx.now - group.founded_at > DUPLICATE_WINDOW:
        return None
    # A step is an entry in the group's history, which must contain nothing but the sender's creation.
    creation_by_sender = GroupStep(GroupState.ACTIVE, group.founded_at, ctx.member.id)
    if ctx.tx.groups.list_steps(group.id) != [creation_by_sender]:
        return None
    if group.names != names or group.entry.purpose != purpose:
        return None
    has_same_lead = ctx.person("lead").id in list_lead_ids(ctx.tx, group.id)
    return group if has_same_lead and group.is_private == _read_is_private(ctx, ctx.text("name")) else None


def _store_new_group(ctx: Context, names: Names, purpose: Names) -> Group:
    """Stores a new working group with its lead and its first people."""
    tx = ctx.tx
    slug = make_slug(tx, check_names(tx, ctx.localizers, names))
    with blame_parameter("lead"):
        require_confirmed(ctx.person("lead"))
    is_private = _read_is_private(ctx, ctx.text("name"))
    entry = GroupEntry(slug, GroupKind.WORKING, names, aliases=(), purpose=purpose)
    group = tx.groups.add_active(entry, ctx.member.id)
    ctx.log("group-founded", Key.GROUP.of(group.id), group=slug)
    if is_private:
        make_private(tx, group, ctx.member.id)
        group = tx.groups.get(group.id)
    appointment = plan_role_change(tx, group, ctx.person("lead"), Role.LEAD)
    additions = (plan_role_change(tx, group, person, Role.REPRESENTATIVE) for person in _read_people(ctx))
    change_roles(tx, group, [appointment, *additions], ctx.member.id)
    # Set the timer for the group's next automatic change of status, and update the automatic items on the
    # agendas of upcoming meetings.
    plan_next_step(tx, group)
    fill_upcoming_agendas(tx)
    return group
