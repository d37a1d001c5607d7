"""Decides where a new action item belongs, and so who can read it: a private group, or all members."""

from collections.abc import Iterator

from bot.commands.context import Context
from bot.commands.proposals import MustAsk, Proposal
from bot.domain.groups.groups import FINAL_GROUP_STATES, Group
from bot.domain.people.people import Member
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal, blame_parameter
from bot.facts.groups import list_member_ids
from bot.facts.meetings import find_current_meeting
from bot.requests import Visibility
from bot.views import Choice

PLACE_FIELD = "belongs-to"
"""The value in a form or button that says where it belongs: a group's id, or `COMMON_PLACE`."""
COMMON_PLACE = "all"


def choose_group_id(ctx: Context, owner: Member) -> int | None:
    """Checks that the sender may assign an action item to `owner`, and returns the id of its group.

    That is None if it belongs to the whole community. If it could be private or common, the sender is asked.
    """
    if channel_group := _find_channel_group(ctx):
        _authorise_in_group(ctx, channel_group.id)
        require_reader(ctx, owner, channel_group.id)
        return channel_group.id
    places = _map_places(ctx, _list_led_groups(ctx, owner), owner)
    group_id = places[_choose_place(ctx, list(places))]
    is_private = group_id is not None and ctx.tx.groups.get(group_id).is_private
    if not is_private:
        _confirm_if_channel_is_private(ctx)
    return group_id


def require_reader(ctx: Context, owner: Member, group_id: int | None) -> None:
    """Refuses an owner who could not read the action item, because they are not in its private group."""
    group = ctx.tx.groups.get(group_id) if group_id else None
    if group and group.is_private and owner.id not in list_member_ids(ctx.tx, group.id):
        with blame_parameter("person"):
            raise Refusal(
                "{person} is not in the private group {group}, and could not read this action item.",
                person=owner.name,
                group=group,
            )


def build_place_inputs(ctx: Context) -> Iterator[Choice]:
    """Yields the form's menu for where the action item belongs, if the sender would be asked that."""
    private_groups = [] if _find_channel_group(ctx) else _list_own_private_groups(ctx)
    if private_groups and not find_current_meeting(ctx.tx):
        places = (*(str(group.id) for group in private_groups), COMMON_PLACE)
        options = tuple((place, _label_place(ctx, place)) for place in places)
        chosen = ctx.request.args.by_name.get(PLACE_FIELD, "")
        yield Choice(PLACE_FIELD, ctx.l10n.words("Who can read it"), options, chosen)


def _find_channel_group(ctx: Context) -> Group | None:
    """Returns the private group to which the sender's channel is linked, if any."""
    group = ctx.followed_group()
    return group if group and group.is_private else None


def _authorise_in_group(ctx: Context, group_id: int) -> None:
    action = Action.DECIDE if ctx.is_allowed(Action.DECIDE) else Action.RUN_GROUP
    ctx.authorise(action, Target(group_id=group_id))


def _list_led_groups(ctx: Context, owner: Member) -> list[Group] | None:
    """Checks the sender's right, and returns the groups that they lead and the owner belongs to.

    Returns None if the sender may assign action items for the whole community.
    """
    led_group_ids = ctx.actor.leads
    if ctx.is_allowed(Action.DECIDE) or not led_group_ids:
        ctx.authorise(Action.DECIDE)  # refuses a sender who has neither this right nor a group
        return None
    shared_group_ids = led_group_ids & ctx.tx.memberships.list_group_ids(owner.id)
    ctx.authorise(Action.RUN_GROUP, Target(group_id=min(shared_group_ids or led_group_ids)))
    if not shared_group_ids:
        raise Refusal("{person} is not in a group that you lead.", person=owner.name)
    return [ctx.tx.groups.get(group_id) for group_id in sorted(shared_group_ids)]


def _list_own_private_groups(ctx: Context) -> list[Group]:
    private_ids = set(ctx.tx.groups.list_private_ids()).difference(ctx.tx.find_hidden_groups())
    groups = map(ctx.tx.groups.get, sorted(private_ids))
    return [group for group in groups if group.state not in FINAL_GROUP_STATES]


def _map_places(ctx: Context, led_groups: list[Group] | None, owner: Member) -> dict[str, int | None]:
    """Returns the id of the action item's group for each possible value of `PLACE_FIELD`."""
    owner_group_ids = ctx.tx.memberships.list_group_ids(owner.id)
    shared_groups = (*_list_own_private_groups(ctx), *(led_groups or ()))
    places: dict[str, int | None] = {
        str(group.id): group.id for group in shared_groups if group.is_private and group.id in owner_group_ids
    }
    if led_groups is None:
        places[COMMON_PLACE] = None
    elif open_groups := [group for group in led_groups if not group.is_private]:
        places[COMMON_PLACE] = open_groups[0].id
    return places


def _choose_place(ctx: Context, places: list[str]) -> str:
    chosen = ctx.request.args.by_name.get(PLACE_FIELD, "")
    if chosen in places:
        return chosen
    if chosen:
        with blame_parameter(PLACE_FIELD):
            labels = " · ".join(_label_place(ctx, place) for place in places)
            raise Refusal("For this person, choose one of: {names}.", names=labels)
    if len(places) == 1:
        return places[0]
    if COMMON_PLACE in places and find_current_meeting(ctx.tx):
        return COMMON_PLACE
    answers = {_label_place(ctx, place): {PLACE_FIELD: place} for place in places}
    title = ctx.l10n.words("Who should be able to read this action item?")
    raise MustAsk(Proposal(title, (ctx.l10n.paragraph(ctx.text("text")),), yes="", answers=answers))


def _label_place(ctx: Context, place: str) -> str:
    if place == COMMON_PLACE:
        return ctx.l10n.words("All members")
    return ctx.l10n.words("Only {group}", group=ctx.tx.groups.get(int(place)))


def _confirm_if_channel_is_private(ctx: Context) -> None:
    """Asks first in a channel without a group that is private, or that Plenary cannot look into."""
    channel = ctx.request.channel
    may_be_private = channel.is_private or channel.visibility is Visibility.UNREACHABLE
    has_chosen = PLACE_FIELD in ctx.request.args.by_name
    if may_be_private and not (has_chosen or ctx.followed_group()):
        ctx.confirm(
            ctx.l10n.words("Assign this action item to {person}?", person=ctx.person().name),
            ctx.l10n.paragraph(ctx.text("text")),
            ctx.l10n.text("All members can read this action item, even if they are not in this channel."),
            yes=ctx.l10n.words("Assign"),
        )
