"""Records and announces who has gained or lost the right to read a private group.

Whatever changes roles or seats calls `record_access_changes` afterwards. That compares each private group's
people with its list of changes, so it needs no details and can be repeated.
"""

from collections.abc import Collection, Iterable

from bot.domain.groups.access import AccessChange, AccessKind, list_recently_removed, list_recorded_readers
from bot.domain.groups.groups import Group
from bot.domain.keys import Key
from bot.facts.channels import show_in_channels
from bot.facts.groups import list_member_ids
from bot.notifications.notification import Notification, RenderContext
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Card, Style

MAX_NAMED_PEOPLE = 20
"""How many people the announcement of one change names."""


def record_access_changes(tx: Transaction, actor_id: int | None) -> None:
    """Lists who has joined or left a private group since the last call, and announces the additions."""
    for group in tx.groups.all():
        if group.is_private and _find_differences(tx, group) != (set(), set()):
            tx.groups.lock(group.id)  # two changes at once must both reach everybody
            added_ids, removed_ids = _find_differences(tx, group)
            if removed_ids:
                tx.access_changes.add(group.id, AccessKind.REMOVED, removed_ids, actor_id)
                tx.drawings.note_retraction()  # their old messages must stop showing the group
            if added_ids:
                announce_access(tx, group, AccessKind.ADDED, added_ids, actor_id)


def _find_differences(tx: Transaction, group: Group) -> tuple[set[int], set[int]]:
    """Returns the ids of those whose addition is not listed yet, and of those whose removal is not."""
    member_ids = list_member_ids(tx, group.id)
    recorded_ids = list_recorded_readers(tx.access_changes.of_group(group.id))
    return member_ids - recorded_ids, recorded_ids - member_ids


def list_private_group_ids(tx: Transaction, member_id: int) -> set[int]:
    return {
        group_id
        for group_id in tx.memberships.list_group_ids(member_id)
        if tx.groups.get(group_id).is_private
    }


def record_linked_account(tx: Transaction, member_id: int, group_ids: Iterable[int]) -> None:
    """Announces to these private groups that a member reads them with an account that could not before."""
    for group_id in sorted(group_ids):
        announce_access(tx, tx.groups.lock(group_id), AccessKind.LINKED, [member_id], actor_id=None)


def announce_access(
    tx: Transaction, group: Group, kind: AccessKind, member_ids: Collection[int], actor_id: int | None
) -> None:
    """Lists a change, and tells the group's channels, its members and those who were recently removed."""
    removed_ids = list_recently_removed(tx.access_changes.of_group(group.id), tx.now)
    change_id = tx.access_changes.add(group.id, kind, member_ids, actor_id)
    key = Key.ACCESS.of(change_id)
    show_in_channels(tx, key, group.id)
    # Those who are added get a message about their role or seat.
    told_ids = {actor_id, *member_ids} if kind is AccessKind.ADDED else {actor_id}
    AccessGranted(change_id).send(tx, (list_member_ids(tx, group.id) | removed_ids) - told_ids, key=key)


def _name_people(tx: Transaction, change: AccessChange, l10n: Localizer, limit: int) -> str:
    names = [member.name for member in tx.people.list_by_ids(change.member_ids[:limit])]
    return l10n.join_some(names, len(change.member_ids))


def describe_access_change(tx: Transaction, change: AccessChange, l10n: Localizer, limit: int) -> str:
    """Returns a headline such as “Sam Okafor has added Uma Gill to Committee”, with up to `limit` names."""
    group = tx.groups.get(change.group_id)
    people = _name_people(tx, change, l10n, limit)
    actor = tx.people.member(change.actor_id).name if change.actor_id else ""
    is_own = (change.actor_id,) == change.member_ids
    match change.kind:
        case AccessKind.STAYED if actor:
            return l10n.words("{person} has made {group} private", person=actor, group=group)
        case AccessKind.STAYED:
            return l10n.words("{group} is now a private group", group=group)
        case AccessKind.LINKED:
            return l10n.words(
                "{person} can now read {group} with another account", person=people, group=group
            )
        case AccessKind.ADDED if is_own:
            return l10n.words("{person} has added themselves to {group}", person=actor, group=group)
        case AccessKind.ADDED if actor:
            return l10n.words(
                "{person} has added {people} to {group}", person=actor, people=people, group=group
            )
        case AccessKind.ADDED:
            return l10n.words("New in {group}: {people}", people=people, group=group)
        case AccessKind.REMOVED if actor and not is_own:
            return l10n.words(
                "{person} has removed {people} from {group}", person=actor, people=people, group=group
            )
        case AccessKind.REMOVED:
            return l10n.words("No longer in {group}: {people}", people=people, group=group)


def render_access_change(tx: Transaction, change: AccessChange, l10n: Localizer) -> Card:
    people = _name_people(tx, change, l10n, MAX_NAMED_PEOPLE)
    if change.kind is AccessKind.STAYED:
        note = l10n.text("Only its members can read it now: {people}.", Style.MUTED, people=people)
    else:
        note = l10n.count_text(
            "{people} can now read everything in this group, including earlier posts.",
            "{people} can now read everything in this group, including earlier posts.",
            len(change.member_ids),
            Style.MUTED,
            people=people,
        )
    return l10n.card(describe_access_change(tx, change, l10n, MAX_NAMED_PEOPLE), note)


class AccessGranted(Notification):
    """Says who can now read a private group, to those who do not see that in one of its channels."""

    name = "access-granted"
    topic = gettext_noop("Private group")
    reason = gettext_noop(
        "You are receiving this because you are in this private group, or were until recently."
    )

    change_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        change = ctx.tx.access_changes.get(self.change_id)
        return render_access_change(ctx.tx, change, ctx.l10n) if change else None

    @classmethod
    def list_channel_groups(cls, tx: Transaction, subject_id: int) -> list[int]:
        change = tx.access_changes.get(subject_id)
        return [change.group_id] if change else []
