"""Renders the channel messages that introduce a new group, or warn that a group is not private."""

from bot.domain.groups.groups import Group, takes_members
from bot.facts.groups import find_lead, list_member_ids
from bot.facts.people import build_mention
from bot.groups.cards.lifecycle import name_with_state
from bot.groups.cards.privacy import describe_privacy
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Card, Style, join_sentences


def render_new_group(tx: Transaction, group: Group, l10n: Localizer) -> Card:
    """Renders a new group's purpose, lead and number of members, with a button to join it.

    If the group takes no members, the card shows only its name and state.
    """
    if not takes_members(group):
        return l10n.card(name_with_state(group, l10n), l10n.button("View group", "show", group.slug))
    purpose = group.purpose_in(l10n.language)
    if purpose and purpose[-1].isalnum():
        purpose += "."
    lead = find_lead(tx, group)
    description = join_sentences(
        (purpose,) if purpose else (),
        l10n.say("{person} leads this group.", person=build_mention(tx, lead.id)) if lead else (),
    )
    title = l10n.words("{group} is a new working group", group=group)
    introduction = l10n.paragraph(*description) if description else None
    if group.is_private:
        privacy_note = l10n.paragraph(*describe_privacy(tx, group, l10n), style=Style.MUTED)
        return l10n.card(title, introduction, privacy_note, l10n.button("View group", "show", group.slug))
    member_count = len(list_member_ids(tx, group.id))
    if member_count:
        size_line = l10n.count_text(
            "{count} person has joined", "{count} people have joined", member_count, Style.MUTED
        )
    else:
        size_line = l10n.text("No members yet", Style.MUTED)
    return l10n.card(
        title,
        introduction,
        Actions((l10n.button("Join {group}", "join", group.slug, group=group, style=Style.PRIMARY),)),
        size_line,
    )


def render_privacy_warning(group: Group, l10n: Localizer) -> Card:
    """Warns a private channel that all members can read its group's updates and votes, while they can."""
    if group.is_private:
        return l10n.card(l10n.words("{group} is now a private group", group=group))
    return l10n.card(
        l10n.words("This channel is private, but {group} is not a private group", group=group),
        l10n.text(
            "All members can read the group’s updates and votes, even if they are not in this channel."
        ),
    )
