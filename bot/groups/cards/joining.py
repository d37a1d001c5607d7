"""Renders the steps of joining a group: the list of groups, the pending request and the welcome.

A newcomer first makes a `Claim` that they work for an organisation. Until it is confirmed, their requests to
join groups are only stored, in `tx.join_wishes`.

People can join two kinds of group (`JOINABLE_KINDS`): working groups, and information groups, which hold no
votes. An ordinary member of a group is a representative of their organisation. That does not make them its
voter: the organisation appoints a delegate, and perhaps an alternate, to cast its vote.
"""

from collections.abc import Collection, Iterator, Sequence
from datetime import datetime

from bot.domain.community import GroupKind, choose_name
from bot.domain.expecting import expect
from bot.domain.groups.groups import JOINABLE_KINDS, Group, Role, can_be_joined
from bot.domain.markdown_writing import escape_plain_text
from bot.domain.people.organisations import Claim, Organisation
from bot.domain.people.people import Member
from bot.domain.profiles import Body
from bot.domain.prompts.prompts import BEGINNING_OF_TIME
from bot.facts.channels import find_channel_link
from bot.facts.groups import find_lead, list_group_voters, list_held_roles
from bot.facts.people import build_mention, list_confirmers
from bot.facts.update_buttons import write_update_button
from bot.facts.votes import has_joined_during, list_open_votes
from bot.groups.cards.overview import render_purpose
from bot.groups.cards.role_changes import render_own_role
from bot.groups.cards.updates import render_latest_excerpt
from bot.groups.notices import GroupNotice
from bot.notifications.notification import RenderContext
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Button, Card, Element, Link, Spans, Strong, Style, Text, join_sentences

MAX_DESCRIBED_GROUPS = 5
"""How many groups a message describes. The others are in a menu."""
MAX_PURPOSE_EXCERPT_LENGTH = 140


def find_purpose(tx: Transaction, group: Group, l10n: Localizer) -> str:
    """Returns a group's purpose, or else the first objective or the purpose of its mandate, or else ""."""
    # `entry` is the group's definition, with its names and its purpose.
    if group.entry.purpose:
        return group.purpose_in(l10n.language)
    mandate = tx.mandates.get_current(group.id)
    if mandate is None:
        return ""
    # A mandate's `charter` is its content.
    charter = mandate.charter
    translations = charter.objectives[0].texts if charter.objectives else charter.purpose
    return choose_name(translations, l10n.language)


def list_open_groups(tx: Transaction, own_group_ids: Collection[int]) -> list[Group]:
    """Returns the groups that can be joined, and the reader's own groups of a joinable kind."""
    return [
        g for g in tx.groups.all() if can_be_joined(g) or (g.kind in JOINABLE_KINDS and g.id in own_group_ids)
    ]


def join_or_view_button(group: Group, own_group_ids: Collection[int], l10n: Localizer) -> Button:
    """Returns *Join* if the reader can join the group, and otherwise *View*."""
    if group.id in own_group_ids or not can_be_joined(group):
        return l10n.button("View {group}", "show", group.slug, group=group)
    return l10n.button("Join {group}", "join", group.slug, group=group)


def render_group_choice(
    tx: Transaction, groups: Sequence[Group], own_group_ids: Collection[int], l10n: Localizer
) -> Iterator[Element]:
    """Renders each group with its purpose and its button.

    If there are too many to describe, those with the latest updates come first, and the rest go into a menu.
    """
    if len(groups) > MAX_DESCRIBED_GROUPS:
        groups = sorted(groups, key=lambda group: _find_last_update_time(tx, group), reverse=True)
    for group in groups[:MAX_DESCRIBED_GROUPS]:
        purpose = l10n.prose(escape_plain_text(find_purpose(tx, group, l10n)))
        excerpt = purpose.excerpt(MAX_PURPOSE_EXCERPT_LENGTH)
        description = l10n.words("you are a member") if group.id in own_group_ids else excerpt
        title = Strong(group.label_in(l10n.language))
        yield l10n.paragraph(title, " · ", description) if description else l10n.paragraph(title)
        yield Actions((join_or_view_button(group, own_group_ids, l10n),))
    if other_groups := groups[MAX_DESCRIBED_GROUPS:]:
        buttons = tuple(join_or_view_button(group, own_group_ids, l10n) for group in other_groups)
        yield Actions(buttons, menu=l10n.words("More groups"))


def _find_last_update_time(tx: Transaction, group: Group) -> datetime:
    latest = tx.updates.list_latest(group.id, limit=1, skip_empty=True)
    return latest[0].posted_at if latest else BEGINNING_OF_TIME


def render_welcome(
    tx: Transaction, group: Group, member: Member, l10n: Localizer, *, shows_activity: bool = True
) -> Card:
    """Welcomes a new member with the group's lead, next call, channel and latest update, and their role.

    Without `shows_activity`, it leaves out the call and the update.
    """
    lead = find_lead(tx, group)
    call = tx.calls.get_next(group.id) if shows_activity else None
    latest_update = render_latest_excerpt(tx, group, l10n) if shows_activity else []
    link = find_channel_link(tx, group.id, member.id)
    sentences: list[Spans] = []
    if lead and lead.id != member.id:
        sentences.append(l10n.say("{person} leads this group.", person=build_mention(tx, lead.id)))
    if call:
        sentences.append(l10n.say("Next call: {at}.", at=call.starts_at))
    if link:
        channel = Link(l10n.words("the group’s channel"), link)
        sentences.append(l10n.say("Updates appear in {channel}.", channel=channel))
    introduction = join_sentences(*sentences)
    view_button = l10n.button("View group", "show", group.slug)
    return l10n.card(
        l10n.words("Welcome to {group}", group=group),
        l10n.paragraph(*introduction) if introduction else None,
        *(latest_update or render_purpose(group, l10n)),
        Actions((view_button, write_update_button(tx, member, group, l10n))),
        l10n.paragraph(*_describe_role(tx, group, member, l10n), style=Style.MUTED),
    )


def _describe_role(tx: Transaction, group: Group, member: Member, l10n: Localizer) -> Spans:
    """Says which organisation a member represents in a group, and from when it can vote there."""
    memberships = (m for m in tx.memberships.of_member(member.id) if m.group_id == group.id)
    representation = next((m for m in memberships if m.role is Role.REPRESENTATIVE), None)
    if representation is None:
        name = tx.organisations.get(expect(member.organisation_id)).name
        return l10n.say("You represent {organisation} as an observer and cannot vote.", organisation=name)
    # A parent organisation and those below it vote as one unit.
    unit_organisations = tx.organisations.of_unit(representation.organisation_id)
    organisation = unit_organisations[representation.organisation_id]
    if group.kind is not GroupKind.WORKING:
        return l10n.say("You represent {organisation}.", organisation=organisation.name)
    if not tx.community.has_group_vote(organisation):
        return l10n.say("You represent {organisation}, which cannot vote.", organisation=organisation.name)
    if _lacks_voter(tx, group, organisation):
        return l10n.say(
            "You represent {organisation}. No one has been appointed to vote on its behalf yet.",
            organisation=organisation.name,
        )
    can_vote_from = _find_voting_start(tx, group, unit_organisations)
    if can_vote_from <= tx.now:
        right = l10n.say(
            "You represent {organisation}, which can vote in this group.", organisation=organisation.name
        )
        return join_sentences(right, *_name_missed_votes(tx, group, member, l10n))
    return l10n.say(
        "You represent {organisation}, which can vote in this group from {at}.",
        organisation=organisation.name,
        at=can_vote_from,
    )


def _name_missed_votes(tx: Transaction, group: Group, member: Member, l10n: Localizer) -> list[Spans]:
    """Returns a sentence for each open vote of the group whose roll was fixed before the member joined."""
    return [
        l10n.say("Vote {number} opened before you joined, so you cannot take part in it.", number=vote.id)
        for vote in list_open_votes(tx)
        if vote.group_id == group.id and has_joined_during(tx, vote, member)
    ]


def _find_voting_start(tx: Transaction, group: Group, organisation_ids: Collection[int]) -> datetime:
    """Returns when the first representative of any of these organisations has waited long enough to vote.

    A founder, who joined soon after the group was founded, may vote at once. Everybody else waits for the
    community's `founding_period`, counted from when they joined.
    """
    waiting_period = tx.community.founding_period
    return min(
        membership.since if membership.founder else membership.since + waiting_period
        for organisation_id in organisation_ids
        for membership in tx.memberships.list_representatives(group.id, organisation_id)
    )


def _lacks_voter(tx: Transaction, group: Group, organisation: Organisation) -> bool:
    """Whether the group votes by organisation, and this one has neither a delegate nor an alternate."""
    voters = list_group_voters(tx, group.id, organisation.id)
    # A profile is a kind of vote. With `Body.GROUP`, its voters are the organisations in the group.
    return not voters and any(profile.body is Body.GROUP for profile in tx.community.profiles)


class GroupJoined(GroupNotice):
    """Answers a stored request to join a group, once the member has been confirmed."""

    name = "joined"

    def render(self, ctx: RenderContext) -> Card | None:
        """Welcomes the reader, or says that the group takes no new members.

        Returns None if the reader is not in the group although it can be joined. A sent message then shows
        `render_expired`.
        """
        tx = ctx.tx
        l10n = ctx.l10n
        group = tx.groups.get(self.group_id)
        if list_held_roles(tx, group.id, ctx.reader.id):
            has_new_activity = _has_activity_since(tx, group, ctx.due_at)
            return render_welcome(tx, group, ctx.reader, l10n, shows_activity=not has_new_activity)
        if can_be_joined(group):
            return None
        title = l10n.words(
            "Your membership of the community has been confirmed, but {group} is not accepting new "
            "members at the moment",
            group=group,
        )
        return l10n.card(title, l10n.button("See groups", "groups"))

    def render_expired(self, ctx: RenderContext) -> Card:
        return render_own_role(ctx, self.group_id)


def _has_activity_since(tx: Transaction, group: Group, since: datetime) -> bool:
    """Whether the group has had an update or a call since that time.

    A sent message is edited whenever its content changes. So the welcome then stops showing the latest update
    and the next call, or each new one would cause another edit.
    """
    latest = tx.updates.list_latest(group.id, limit=1, skip_empty=True)
    return any(update.posted_at > since for update in latest) or bool(tx.calls.list_held(group.id, since))


def name_requested_groups(tx: Transaction, member_id: int, l10n: Localizer) -> str:
    """Returns the comma-separated names of the groups that a member will join once they are confirmed."""
    return ", ".join(tx.groups.get(g).name_in(l10n.language) for g in tx.join_wishes.of_member(member_id))


def render_pending_claim(
    tx: Transaction, claim: Claim, l10n: Localizer, *extra_buttons: Button, is_admitted: bool = True
) -> Card:
    """Tells a newcomer that their claim is pending, and who has been asked to confirm it.

    `is_admitted` is False if their Slack workspace or Teams tenant is not connected yet. The card then leaves
    out the buttons for the list of groups and for the secretariat.
    """
    organisation = tx.organisations.get(claim.organisation_id)
    group_names = name_requested_groups(tx, claim.member_id, l10n)
    change_button = l10n.button("Change organisation", "organisation", style=Style.MUTED)
    return l10n.card(
        _format_pending_title(organisation, group_names, l10n),
        _describe_who_was_asked(tx, claim, l10n),
        l10n.button("See groups", "groups") if is_admitted and not group_names else None,
        l10n.button("Contact the secretariat", "contact", form=True) if is_admitted else None,
        # In a club, each person is stored as an organisation of their own, which they cannot change.
        None if organisation.is_person else change_button,
        *extra_buttons,
    )


def _format_pending_title(organisation: Organisation, group_names: str, l10n: Localizer) -> str:
    """Says what the newcomer is waiting for. An `unlisted` organisation is not a member of the community."""
    names = {"group": group_names, "organisation": organisation.name}
    if organisation.unlisted and group_names:
        return l10n.words(
            "You will join {group} once {organisation} has been added to the community", **names
        )
    if organisation.unlisted:
        return l10n.words("{organisation} has not been added yet", **names)
    if group_names:
        return l10n.words("You will join {group} once {organisation} has confirmed you", **names)
    return l10n.words("Awaiting confirmation that you work for {organisation}", **names)


def _describe_who_was_asked(tx: Transaction, claim: Claim, l10n: Localizer) -> Text:
    """Names the organisation's first delegate who has an account, or else the secretariat."""
    confirmers = list_confirmers(tx, claim.organisation_id)
    delegates = [confirmer for confirmer in confirmers if "secretary" not in confirmer.community_roles]
    for delegate in delegates:
        if tx.accounts.of_member(delegate.id):
            person = build_mention(tx, delegate.id)
            return l10n.text("Your request was sent to {person} on {at}.", person=person, at=claim.made_at)
    return l10n.text("Your request was sent to the secretariat on {at}.", at=claim.made_at)


def build_newcomer_buttons(l10n: Localizer) -> tuple[Button, Button]:
    """Returns the buttons for the two ways to be confirmed: naming an organisation, or entering a code."""
    return (
        l10n.button("My organisation", "organisation", style=Style.PRIMARY),
        l10n.button("I have a code", "link", ENTER_CODE_ARGUMENT, form=True),
    )


ENTER_CODE_ARGUMENT = "enter"
"""With this argument in place of a code, the command `link` asks for the code."""
