"""The command that shows a group, with the buttons for what the sender can do in it.

A chat gets a summary (`ctx.is_brief`), whose button *Details* leads to the full view. A newcomer, who is not
confirmed as a member of the community yet, sees neither updates nor people's names.
"""

from collections.abc import Iterator

from bot.commands.access import choose_organisation_button
from bot.commands.command import Effect
from bot.commands.context import Context
from bot.commands.params import EVERYTHING_PARAM, GROUP_PARAM, list_own_group_ids
from bot.commands.registry import Router
from bot.domain.community import GroupKind
from bot.domain.groups.groups import ACTIVE_STATES, JOINABLE_KINDS, OFFICE_ROLES, Group, can_be_joined
from bot.domain.policy import Action, Target
from bot.elections.cards import seats
from bot.facts.groups import list_held_roles
from bot.facts.privacy import is_hidden
from bot.facts.standing import list_groups_with_standing
from bot.facts.usage import uses_mandates
from bot.groups.cards import lifecycle, news_schedules, privacy, updates
from bot.groups.cards import overview as cards
from bot.groups.cards.overview import render_links
from bot.groups.commands.groups import edit_and_close_buttons
from bot.groups.destinations import list_sender_groups
from bot.requests import Reply
from bot.views import Button, Element, Style

router = Router()


@router.command(
    "show",
    Action.BASICS,
    effect=Effect.READS,
    summary="View a group’s mandate, members and latest updates",
    example="show {group}",
    params=(GROUP_PARAM, EVERYTHING_PARAM),
    title="View a group",
    admits_outsiders=True,
)
def show_group(ctx: Context) -> Reply:
    group = ctx.group()
    if not ctx.is_allowed(Action.SEE):
        return _show_to_newcomer(ctx, group)
    if ctx.is_brief and is_hidden(ctx.tx, group):
        card = privacy.render_from_outside(ctx.tx, group, ctx.l10n)
        return ctx.show(card.title, *card.body, _change_role_button(ctx, group))
    return _show_to_member(ctx, group)


def _change_role_button(ctx: Context, group: Group) -> Button | None:
    """Returns the button for leads and secretaries, who need not be able to read the group."""
    is_allowed = ctx.is_allowed(Action.RUN_GROUP, Target(group_id=group.id))
    return ctx.button("Change a role", "role", group.slug, form=True) if is_allowed else None


def _render_privacy(ctx: Context, group: Group) -> list[Element]:
    if is_hidden(ctx.tx, group):
        return [privacy.render_outsider_note(ctx.tx, group, ctx.l10n)]
    if group.is_private:
        return [ctx.l10n.paragraph(*privacy.describe_privacy(ctx.tx, group, ctx.l10n), style=Style.MUTED)]
    return []


def _show_to_member(ctx: Context, group: Group) -> Reply:
    """Shows the group to a confirmed member of the community, who need not be in the group."""
    is_in_group = group.id in list_own_group_ids(ctx)
    buttons: list[Button | None] = []
    if ctx.is_brief:
        body = _render_summary(ctx, group)
        buttons.append(ctx.button("Details", "show", group.slug, "everything"))
        if ctx.tx.updates.list_latest(group.id, 1, with_announcements=True):
            buttons.append(ctx.button("Read updates", "updates", group.slug))
    else:
        body = _render_full_view(ctx, group)
    body += news_schedules.render_group_schedule(ctx.tx, group, ctx.member, ctx.l10n)
    is_active = group.state in ACTIVE_STATES and not is_hidden(ctx.tx, group)
    if not (is_in_group or group.is_private):
        buttons.append(ctx.button("Join", "join", group.slug, style=Style.PRIMARY))
    if group in list_sender_groups(ctx):
        buttons.append(ctx.button("Write an update", "update", group.slug))
    if is_active and ctx.is_allowed(Action.DRAFT_GROUP_VOTE, Target(group_id=group.id)):
        buttons.append(ctx.button("Start a vote", "motion", group.slug))
    if not ctx.is_brief:
        buttons += _full_view_buttons(ctx, group)
    if OFFICE_ROLES.intersection(list_held_roles(ctx.tx, group.id, ctx.member.id)):
        buttons.append(ctx.button("Handover sheet", "handover", group.slug))
    buttons.append(_change_role_button(ctx, group))
    if ctx.may_run_group(group.id):
        buttons.append(ctx.button("Edit links", "edit links", group.slug, form=True))
    if is_in_group and group.kind in JOINABLE_KINDS:
        buttons.append(ctx.button("Leave", "leave", group.slug))
    return ctx.show(group.label_in(ctx.language), *body, *buttons, *edit_and_close_buttons(ctx, group))


def _full_view_buttons(ctx: Context, group: Group) -> Iterator[Button | None]:
    if group.kind is GroupKind.WORKING and uses_mandates(ctx.tx):
        yield ctx.button("View mandate", "mandate", group.slug)
    yield ctx.button("Documents", "documents", group.slug)
    yield ctx.button("Outputs", "outputs", group.slug)
    if ctx.may_run_group(group.id) and group.state in ACTIVE_STATES:
        yield ctx.button("Request updates", "ask for news", group.slug, form=True)
        yield ctx.button("Make an announcement", "announce", group.slug, form=True)
    if group in list_groups_with_standing(ctx.tx):
        yield ctx.button("Participation", "standing", group.slug)
    if group.is_private:
        yield ctx.button("Membership changes", "membership-changes", group.slug)
    yield privacy.switch_privacy_button(ctx.tx, group, ctx.actor, ctx.l10n)


def _show_to_newcomer(ctx: Context, group: Group) -> Reply:
    """Shows what the group is for, and how to join it."""
    if ctx.is_brief:
        description = cards.render_group_summary(ctx.tx, group, ctx.l10n, shows_names=False)
    else:
        description = cards.render_group_details(ctx.tx, group, ctx.l10n, ctx.url)
    if group.is_private:
        note = ctx.muted("This group is private. Only its members can read it.")
    else:
        note = ctx.muted("You can read this group’s updates once your membership has been confirmed.")
    return ctx.show(
        group.label_in(ctx.language),
        *description,
        *seats.render_seats(ctx.tx, group, ctx.l10n, with_holders=False),
        note,
        _join_or_confirm_button(ctx, group),
        ctx.button("Details", "show", group.slug, "everything") if ctx.is_brief else None,
    )


def _join_or_confirm_button(ctx: Context, group: Group) -> Button | None:
    """Returns *Join* if the group can be joined, otherwise the button to name one's organisation, if any."""
    if can_be_joined(group):
        return ctx.button("Join", "join", group.slug, style=Style.PRIMARY)
    return choose_organisation_button(ctx.tx, ctx.member, ctx.l10n)


def _render_seats(ctx: Context, group: Group) -> list[Element]:
    """Renders who holds the group's elected seats. A secretary also sees the vacancies."""
    vacancies = seats.render_vacancies(ctx.tx, group, ctx.l10n) if ctx.is_allowed(Action.ADMINISTER) else []
    return [*seats.render_seats(ctx.tx, group, ctx.l10n, with_holders=True), *vacancies]


def _render_summary(ctx: Context, group: Group) -> list[Element]:
    return [
        *cards.render_group_summary(ctx.tx, group, ctx.l10n, shows_names=True),
        *_render_privacy(ctx, group),
        *lifecycle.render_ending(ctx.tx, group, ctx.l10n),
        *_render_seats(ctx, group),
        *render_links(ctx.tx, group, ctx.l10n),
        *updates.render_latest_excerpt(ctx.tx, group, ctx.l10n),
    ]


def _render_full_view(ctx: Context, group: Group) -> list[Element]:
    endorsement_note = ctx.muted(
        "A group’s work is shared, not endorsed, unless {body} has voted in favour of it.",
        body=ctx.tx.groups.plenary,
    )
    body: list[Element] = [
        *cards.render_group_details(ctx.tx, group, ctx.l10n, ctx.url),
        *_render_privacy(ctx, group),
        *lifecycle.render_ending(ctx.tx, group, ctx.l10n),
        *_render_seats(ctx, group),
        *render_links(ctx.tx, group, ctx.l10n),
        *cards.render_people(ctx.tx, group, ctx.l10n),
        *privacy.render_recent_changes(ctx.tx, group, ctx.l10n),
        *lifecycle.render_history(ctx.tx, group, ctx.l10n),
        *cards.render_outputs(ctx.tx, group, ctx.l10n, ctx.url),
        *updates.render_latest_updates(ctx.tx, group, ctx.l10n, ctx.url),
    ]
    if uses_mandates(ctx.tx):
        body.append(endorsement_note)
    return body
