"""Renders what everybody sees of a private group, and the notes that say who reads what.

An *outsider* is a member of the community who is not in the group.
"""

from collections.abc import Sequence

from bot.domain.community import GroupKind
from bot.domain.groups.access import AccessChange
from bot.domain.groups.groups import ENDED_STATES, Group
from bot.domain.people.people import Member
from bot.domain.policy import Action, Actor, Target, is_allowed
from bot.facts.groups import find_lead, list_member_ids
from bot.facts.tasks import join_names
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.privacy.access import describe_access_change
from bot.privacy.switching import can_be_opened
from bot.views import Button, Card, Element, Moment, Spans, Style, Text, join_facts, join_sentences, plain

MAX_RECENT_CHANGES = 5
"""How many changes of its members a group's overview shows."""
MAX_NAMES_IN_OVERVIEW = 10


def describe_privacy(tx: Transaction, group: Group, l10n: Localizer) -> Spans:
    count = len(list_member_ids(tx, group.id))
    if count <= 1:
        return l10n.say("This group is private. Only its members can read it.")
    return l10n.say("This group is private. Only its {number} members can read it.", number=count)


def render_outsider_note(tx: Transaction, group: Group, l10n: Localizer) -> Text:
    """Says that the group is private, and whom to ask unless it has ended."""
    lead = find_lead(tx, group)
    if group.state in ENDED_STATES:
        way_in = l10n.say("{group} is closed.", group=group)
    elif lead:
        way_in = l10n.say("To join, ask its lead, {person}.", person=lead.name)
    else:
        way_in = l10n.say("To join, ask the secretariat.")
    return l10n.paragraph(*join_sentences(describe_privacy(tx, group, l10n), way_in), style=Style.MUTED)


def render_from_outside(tx: Transaction, group: Group, l10n: Localizer) -> Card:
    """Renders a private group for an outsider. It has no update, vote or call, and no count of them."""
    purpose = group.purpose_in(l10n.language)
    return l10n.card(
        group.label_in(l10n.language),
        l10n.paragraph(purpose) if purpose else None,
        render_outsider_note(tx, group, l10n),
        l10n.button("Members", "show", group.slug, "everything"),
    )


def render_access_changes(
    tx: Transaction, changes: Sequence[AccessChange], l10n: Localizer, *, name_limit: int
) -> list[Text]:
    """Renders a line for each change, the newest first. `changes` are oldest first."""
    return [
        l10n.paragraph(
            *join_facts((describe_access_change(tx, change, l10n, name_limit),), (Moment(change.at),))
        )
        for change in reversed(changes)
    ]


def render_recent_changes(tx: Transaction, group: Group, l10n: Localizer) -> list[Element]:
    """Renders the latest changes of a private group's members under a heading. Empty for an open group."""
    changes = tx.access_changes.of_group(group.id)[-MAX_RECENT_CHANGES:] if group.is_private else ()
    lines = render_access_changes(tx, changes, l10n, name_limit=MAX_NAMES_IN_OVERVIEW)
    return [l10n.text("Membership changes", Style.HEADING), *lines] if lines else []


def render_common_note(group: Group, l10n: Localizer) -> Text | None:
    """Says that a private group's report or output is not private. None for an open group."""
    if not group.is_private:
        return None
    return l10n.text(
        "{group} is private, but all members can read its reports and outputs.", Style.NOTICE, group=group
    )


def describe_reply_readers(group: Group, l10n: Localizer) -> str:
    if group.is_private:
        return l10n.words("Only the members of {group} will see your reply.", group=group)
    return l10n.words("All members will see your reply and your name.")


def render_channel_outsiders(outsiders: Sequence[Member], channel: str, l10n: Localizer) -> Text:
    """Warns that these people read a private group in one of its channels, without being in the group."""
    return l10n.count_text(
        "{people} is not in the group, but can read its posts in {channel}.",
        "{people} are not in the group, but can read its posts in {channel}.",
        len(outsiders),
        Style.NOTICE,
        people=plain(join_names([outsider.name for outsider in outsiders], l10n)),
        channel=channel,
    )


def switch_privacy_button(tx: Transaction, group: Group, actor: Actor, l10n: Localizer) -> Button | None:
    """Returns *Make private* or *Share with all members*, if the actor can do that to the group."""
    if group.kind is GroupKind.PLENARY or not is_allowed(actor, Action.RUN_GROUP, Target(group_id=group.id)):
        return None
    if not group.is_private:
        return l10n.button("Make private", "make private", group.slug)
    return (
        l10n.button("Share with all members", "make open", group.slug) if can_be_opened(tx, group) else None
    )
