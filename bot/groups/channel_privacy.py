"""Asks the sender before a group is shown in their channel, if it matters who can read one or the other.

`ctx.request.channel` is what the platform has just said about the channel. It only preselects an answer or
raises a question, because privacy is a person's choice.
"""

from collections.abc import Iterator

from bot.commands.context import Context
from bot.domain.groups.groups import Group, PrivacyQuestion
from bot.domain.people.people import Member
from bot.domain.refusal import Refusal
from bot.domain.spelling import fold_text
from bot.facts.groups import list_lead_ids, list_member_ids
from bot.groups.cards.privacy import render_channel_outsiders
from bot.requests import Visibility
from bot.views import Text


def list_people_in_channel(ctx: Context) -> list[Member]:
    """Returns the people in the sender's channel who have used Plenary, by name."""
    member_ids = ctx.tx.rosters.list_owner_ids(ctx.request.conversation.platform, ctx.request.channel.users)
    return sorted(ctx.tx.people.list_by_ids(member_ids), key=lambda member: fold_text(member.name))


def confirm_sharing(ctx: Context, group: Group) -> None:
    """Asks before an open group is shown in a private channel. A lead's answer holds for the group."""
    ctx.confirm(
        ctx.l10n.words("This channel is private, but {group} is not a private group", group=group),
        ctx.l10n.text(
            "All members can read the group’s updates and votes, even if they are not in this channel."
        ),
        yes=ctx.l10n.words("Share with all members"),
        erases=True,
    )
    if ctx.member.id in list_lead_ids(ctx.tx, group.id):
        ctx.tx.groups.set_privacy_question(group.id, PrivacyQuestion.ANSWERED)


def can_show_private_group(ctx: Context) -> bool:
    """Whether the sender's channel is private, or may be."""
    return ctx.request.channel.visibility not in (Visibility.PUBLIC, Visibility.UNREACHABLE)


def require_private_channel(ctx: Context, group: Group) -> None:
    match ctx.request.channel.visibility:
        case Visibility.PUBLIC:
            raise Refusal(
                "{group} is a private group, so it cannot be linked to a public channel.", group=group
            )
        case Visibility.UNREACHABLE:
            raise Refusal(
                "Plenary could not check whether this channel is private.",
                remedy="Add Plenary to the channel if it is not there yet, and try again.",
            )
        case _:
            pass


def confirm_private_link(ctx: Context, group: Group, *, yes: str, variant: str = "") -> None:
    """Asks a lead before their private group is shown in this channel. The labels are as in `ctx.confirm`."""
    ctx.confirm(
        ctx.l10n.words("Show the private group {group} in this channel?", group=group),
        *_render_channel_readers(ctx, group),
        yes=yes,
        variant=variant,
        erases=True,
    )


def _render_channel_readers(ctx: Context, group: Group) -> Iterator[Text]:
    yield ctx.l10n.text("Everyone in this channel will be able to read the group’s updates, calls and votes.")
    if ctx.request.channel.visibility is not Visibility.PRIVATE:
        yield ctx.l10n.text(
            "Plenary cannot check who can open this channel. Only continue if you know that it is private."
        )
    yield from render_outsiders_here(ctx, group)


def render_outsiders_here(ctx: Context, group: Group) -> list[Text]:
    """Names the people in the sender's channel who are not in a private group. Empty if there are none."""
    member_ids = list_member_ids(ctx.tx, group.id)
    outsiders = [person for person in list_people_in_channel(ctx) if person.id not in member_ids]
    return (
        [render_channel_outsiders(outsiders, ctx.l10n.words("this channel"), ctx.l10n)] if outsiders else []
    )
