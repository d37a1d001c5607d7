"""Commands to list, join and leave groups.

A member joins on behalf of their organisation, as a representative or as an observer. A newcomer whose
organisation is not confirmed yet cannot do that. Their request is stored in `tx.join_wishes`, and they join
once they are confirmed. `Action.BASICS` is open to newcomers, and `Action.TAKE_PART` only to confirmed
members.

An *office* is the role of lead, co-lead or focal point. `plan_role_change` returns a person's sets of roles
`before` and `after` a change, and `change_roles` stores that change.
"""

from collections.abc import Collection
from dataclasses import replace

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.params import (
    CONFIRM_PARAM,
    EVERYTHING_PARAM,
    JOINABLE_GROUP_PARAM,
    OWN_GROUP_PARAM,
    build_translated_options,
    list_own_group_ids,
)
from bot.commands.registry import Router
from bot.domain.community import GroupKind
from bot.domain.groups.groups import (
    JOINABLE_KINDS,
    LEAD_ROLES,
    OFFICE_ROLES,
    Group,
    Role,
    can_be_joined,
    require_active,
    takes_members,
)
from bot.domain.groups.memberships import find_represented_organisations
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.facts.groups import list_held_roles
from bot.facts.organisations import has_organisations
from bot.facts.people import find_claim
from bot.facts.privacy import is_hidden
from bot.groups.cards import joining as cards
from bot.groups.cards.lookalikes import render_lookalike_question
from bot.groups.cards.overview import name_group_kind, render_purpose, render_unrepresented_warnings
from bot.groups.cards.privacy import render_from_outside
from bot.groups.commands.groups import new_group_buttons
from bot.groups.roles import change_roles, plan_role_change
from bot.requests import Reply
from bot.views import Actions, Button, Style, Table
from bot.votes.cards.endorsements import render_endorsed_mandates

router = Router()


@router.command(
    "groups",
    Action.BASICS,
    effect=Effect.READS,
    summary="All groups",
    example="groups",
    params=(EVERYTHING_PARAM,),
)
def list_groups(ctx: Context) -> Reply:
    """Lists the groups.

    The short answer in a chat has only the groups that take members. The full one is a table of all groups,
    including permanent bodies and closed groups.
    """
    own_group_ids = list_own_group_ids(ctx)
    groups = ctx.tx.groups.all()
    open_groups = cards.list_open_groups(ctx.tx, own_group_ids)
    open_groups += (group for group in groups if takes_members(group) and group not in open_groups)  # private
    if open_groups and ctx.is_brief:
        return ctx.done(
            "Working groups",
            *cards.render_group_choice(ctx.tx, open_groups, own_group_ids, ctx.l10n),
            *render_endorsed_mandates(ctx.tx, open_groups, ctx.l10n, ctx.url),
            ctx.button("Details", "groups", "everything", style=Style.MUTED),
            *new_group_buttons(ctx),
        )
    buttons = tuple(ctx.button("View {group}", "show", group.slug, group=group) for group in groups)
    endorsement_notes = render_endorsed_mandates(ctx.tx, groups, ctx.l10n, ctx.url)
    return ctx.done(
        "Groups",
        _build_table(ctx, own_group_ids),
        *endorsement_notes,
        Actions(buttons),
        *new_group_buttons(ctx),
    )


def _format_organisation_count(ctx: Context, group: Group) -> str:
    """Returns how many organisations are represented in the group; "" for the plenary, which nobody joins."""
    if group.kind is GroupKind.PLENARY:
        return ""
    return str(len(find_represented_organisations(ctx.tx.memberships.of_group(group.id))))


def _build_table(ctx: Context, own_group_ids: Collection[int]) -> Table:
    l10n = ctx.l10n
    header = (
        l10n.words("Group"),
        l10n.words("Type"),
        l10n.words("Status"),
        l10n.words("Organisations"),
        l10n.words("You are a member"),
        l10n.words("Purpose"),
    )
    rows = (
        (
            group.label_in(l10n.language) if group.is_private else group.name_in(ctx.language),
            name_group_kind(group, l10n),
            l10n.name("group state", group.state.value),
            _format_organisation_count(ctx, group),
            l10n.words("yes") if group.id in own_group_ids else "",
            cards.find_purpose(ctx.tx, group, l10n),
        )
        for group in ctx.tx.groups.all()
    )
    return l10n.table(header, rows)


def _require_joinable(ctx: Context) -> None:
    group = ctx.group()
    if group.is_private:  # the handler says whom to ask
        return
    if group.kind not in JOINABLE_KINDS:
        raise Refusal(
            "You cannot join {group} because its members are appointed or elected.", group=group
        ).offer("See groups", "groups")
    require_active(group, ctx.language)


@router.command(
    "join",
    Action.BASICS,
    summary="Join a group on behalf of your organisation",
    example="join {group}",
    params=(
        JOINABLE_GROUP_PARAM,
        Param(
            "role",
            Takes.WORD,
            "Role",
            optional=True,
            keyword="as",
            options=build_translated_options("role", (Role.REPRESENTATIVE, Role.OBSERVER)),
            is_rare=True,
        ),
    ),
    title="Join a group",
    submit="Join group",
    never_asks=True,
    requires=_require_joinable,
    admits_outsiders=True,
)
def join(ctx: Context) -> Reply:
    """Adds the sender to a group. If they have no confirmed organisation, it stores their request to join."""
    group = ctx.group()
    role = _read_role(ctx)
    if group.is_private:
        return _explain_private_group(ctx, group)
    # The sender sees this question only if the parser has guessed the command.
    ctx.propose(
        ctx.l10n.words("Join {group}?", group=group),
        *render_purpose(group, ctx.l10n),
        ctx.l10n.text("Your role: {role}.", role=ctx.l10n.name("role", role.value)),
        _join_as_observer_button(ctx, group) if role is Role.REPRESENTATIVE else None,
        yes=ctx.l10n.words("Join group"),
    )
    if ctx.member.organisation_id is None:
        return _store_join_request(ctx, group, role)
    change = plan_role_change(ctx.tx, group, ctx.member, role)
    if role is Role.REPRESENTATIVE:  # a lead who joins stays a lead
        held_offices = change.before & OFFICE_ROLES
        change = replace(change, after=change.after | held_offices)
    if change.ends_office:
        raise Refusal("You lead {group}, so you cannot join it as an observer.", group=group)
    if change.changed:
        change_roles(ctx.tx, group, [change], ctx.member.id)
    elif OFFICE_ROLES.isdisjoint(change.before):  # a lead may be in it without having joined
        raise _build_member_refusal(group)
    return Reply(cards.render_welcome(ctx.tx, group, ctx.member, ctx.l10n))


def _build_member_refusal(group: Group) -> Refusal:
    refusal = Refusal("You are already a member of {group}.", group=group)
    return refusal.offer("View group", "show", group.slug)


def _explain_private_group(ctx: Context, group: Group) -> Reply:
    """Names the lead, who can add the sender. A newcomer sees no names."""
    if not is_hidden(ctx.tx, group):
        raise _build_member_refusal(group)
    if not ctx.is_allowed(Action.SEE):
        refusal = Refusal("{group} is a private group. Only its leads can add people.", group=group)
        raise refusal.offer("See groups", "groups")
    return Reply(render_from_outside(ctx.tx, group, ctx.l10n))


def _join_as_observer_button(ctx: Context, group: Group) -> Button | None:
    """Returns the button only if the command was guessed and the sender has no role in the group yet."""
    if not ctx.request.is_guess or list_held_roles(ctx.tx, group.id, ctx.member.id):
        return None
    return ctx.button("Join as observer", "join", group.slug, "as", "observer")


def _store_join_request(ctx: Context, group: Group, role: Role) -> Reply:
    """Stores a newcomer's request to join, and shows them the next step towards being confirmed."""
    ctx.tx.join_wishes.add(ctx.member.id, group.id, role)
    if question := render_lookalike_question(ctx.tx, ctx.member, ctx.l10n):
        join_note = ctx.l10n.text("You will join {group} once you have been confirmed.", group=group)
        return Reply(question.add_notes(join_note))
    # They have already named their organisation, and are waiting for confirmation.
    if claim := find_claim(ctx.tx, ctx.member):
        return Reply(cards.render_pending_claim(ctx.tx, claim, ctx.l10n))
    # A club has no organisations to choose from, so the command `organisation` asks the secretariat at once.
    if not has_organisations(ctx.tx):
        return ctx.commands["organisation"].handler(ctx)
    return ctx.show(
        ctx.l10n.words("Which organisation do you work for?"),
        ctx.l10n.text("You will join {group} once you have been confirmed.", group=group),
        *cards.build_newcomer_buttons(ctx.l10n),
    )


def _read_role(ctx: Context) -> Role:
    if not ctx.text("role"):
        return Role.REPRESENTATIVE
    if role := ctx.find_choice("role", (Role.OBSERVER, Role.REPRESENTATIVE), ctx.text("role")):
        return role
    raise Refusal(
        "You cannot join as “{role}”.",
        role=ctx.text("role"),
        remedy="Join as a representative or an observer. Leads are appointed by the secretariat.",
    )


@router.command(
    "leave",
    Action.TAKE_PART,
    Action.BASICS,
    summary="Leave a group",
    example="leave {group}",
    params=(
        replace(OWN_GROUP_PARAM, optional=True),
        CONFIRM_PARAM,
    ),
    submit="Leave group",
    never_asks=True,
    admits_outsiders=True,
)
def leave(ctx: Context) -> Reply:
    """Ends the sender's membership of a group, or cancels their request to join it.

    It asks first if they would lose an appointed role. Without a group, it asks what they want to leave, or
    whether they want fewer messages.
    """
    ctx.authorise(Action.BASICS)
    group = ctx.optional_group()
    if group is None:
        return ctx.commands["unsubscribe"].handler(ctx)
    # The sender sees this question only if the parser has guessed the command.
    ctx.propose(ctx.l10n.words("Leave {group}?", group=group), yes=ctx.l10n.words("Leave group"))
    if ctx.tx.join_wishes.delete(ctx.member.id, group.id):
        return ctx.show(ctx.l10n.words("Your request to join {group} has been cancelled", group=group))
    ctx.authorise(Action.TAKE_PART)
    roles = list_held_roles(ctx.tx, group.id, ctx.member.id)
    if not roles:
        raise Refusal("You are not a member of {group}.", group=group)
    if group.is_private:
        _confirm_leaving_private(ctx, group)
    elif appointed_roles := [role for role in roles if role in _APPOINTED_ROLES]:
        _confirm_leaving(ctx, group, appointed_roles)
    removal = plan_role_change(ctx.tx, group, ctx.member, role=None)
    # The result has the sender's membership if they were their organisation's last representative here.
    lapsed_memberships = change_roles(ctx.tx, group, [removal], ctx.member.id)
    return ctx.show(
        ctx.l10n.words("You have left {group}", group=group),
        *render_unrepresented_warnings(ctx.tx, lapsed_memberships, ctx.l10n),
        ctx.button("Rejoin", "join", group.slug) if can_be_joined(group) else None,
    )


_APPOINTED_ROLES = OFFICE_ROLES | {Role.GUEST}
"""Roles that somebody else assigns, so that a member does not get them back by joining again."""


def _confirm_leaving_private(ctx: Context, group: Group) -> None:
    ctx.confirm(
        ctx.l10n.words("Leave {group}?", group=group),
        ctx.l10n.text(
            "This group is private. You will no longer be able to read it, and you cannot rejoin by yourself."
        ),
        yes=ctx.l10n.words("Leave group"),
        erases=True,
    )


def _confirm_leaving(ctx: Context, group: Group, roles: Collection[Role]) -> None:
    names = ", ".join(ctx.l10n.name("role", role.value) for role in roles)
    if LEAD_ROLES.intersection(roles):
        warning = ctx.l10n.text(
            "You lead {group}. You will not get this role back if you rejoin.", group=group
        )
    else:
        warning = ctx.l10n.text(
            "Your role in this group is {role}. You will not get it back if you rejoin.", role=names
        )
    ctx.confirm(
        ctx.l10n.words("Leave {group} and give up your role?", group=group),
        warning,
        ctx.button("View group", "show", group.slug),
        yes=ctx.l10n.words("Leave group"),
        erases=True,
    )
