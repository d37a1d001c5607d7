"""The groups that somebody can join, the welcome to one, and the wait for a confirmation."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from datetime import datetime

from bot.domain.community import GroupKind, choose_name
from bot.domain.expecting import expect
from bot.domain.groups.groups import JOINABLE_KINDS, Group, Role, can_be_joined
from bot.domain.people.organisations import Claim, Organisation
from bot.domain.people.people import Member
from bot.domain.profiles import Body
from bot.domain.prompts.prompts import BEGINNING_OF_TIME
from bot.domain.prose import escape_plain_text
from bot.facts.channels import find_channel_link
from bot.facts.groups import find_lead, list_group_voters, list_held_roles
from bot.facts.people import build_mention, list_confirmers
from bot.facts.update_buttons import write_update_button
from bot.groups.cards.overview import render_purpose
from bot.groups.cards.role_changes import render_own_role
from bot.groups.cards.updates import render_latest_line
from bot.groups.notices import GroupNotice
from bot.notifications.notification import RenderContext
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Button, Card, Element, Link, Spans, Strong, Style, join_sentences

MOST_GROUPS = 5
"""How many groups a message describes. The others are in a menu."""
LONGEST_PURPOSE = 140


def find_purpose(tx: Transaction, group: Group, l10n: Localizer) -> str:
    """What a group is for. Without a purpose of its own, the first objective of its mandate says it."""
    if group.entry.purpose:
        return group.purpose_in(l10n.language)
    mandate = tx.mandates.get_current(group.id)
    if mandate is None:
        return ""
    texts = next((objective.texts for objective in mandate.charter.objectives), mandate.charter.purpose)
    return choose_name(texts, l10n.language)


def list_open_groups(tx: Transaction, own: Collection[int]) -> list[Group]:
    """The groups that can be joined, and those of their kind that the reader is in."""
    return [g for g in tx.groups.all() if can_be_joined(g) or (g.kind in JOINABLE_KINDS and g.id in own)]


def build_group_button(group: Group, own: Collection[int], l10n: Localizer) -> Button:
    if group.id in own or not can_be_joined(group):
        return l10n.button("View {group}", "show", group.slug, group=group)
    return l10n.button("Join {group}", "join", group.slug, group=group)


def render_choice(
    tx: Transaction, groups: Sequence[Group], own: Collection[int], l10n: Localizer
) -> Iterator[Element]:
    """Each group with its purpose and its button. Of many, those with the latest news come first."""
    if len(groups) > MOST_GROUPS:
        posted = {g.id: u.posted_at for g in groups for u in tx.updates.list_latest(g.id, 1, skip_empty=True)}
        groups = sorted(groups, key=lambda group: posted.get(group.id, BEGINNING_OF_TIME), reverse=True)
    for group in groups[:MOST_GROUPS]:
        purpose = l10n.prose(escape_plain_text(find_purpose(tx, group, l10n))).excerpt(LONGEST_PURPOSE)
        about = l10n.words("you are a member") if group.id in own else purpose
        yield l10n.paragraph(Strong(group.title_in(l10n.language)), *((" · ", about) if about else ()))
        yield Actions((build_group_button(group, own, l10n),))
    if others := tuple(build_group_button(group, own, l10n) for group in groups[MOST_GROUPS:]):
        yield Actions(others, l10n.words("More groups"))


def render_welcome(
    tx: Transaction, group: Group, member: Member, l10n: Localizer, *, has_news: bool = True
) -> Card:
    """Who leads a group, what comes next, where its channel is, and one thing to do."""
    lead = find_lead(tx, group)
    call = tx.calls.get_next(group.id) if has_news else None
    latest = render_latest_line(tx, group, l10n) if has_news else []
    link = find_channel_link(tx, group.id, member.id)
    channel = Link(l10n.words("the group’s channel"), link)
    outlook = join_sentences(
        l10n.say("{person} leads this group.", person=build_mention(tx, lead.id))
        if lead and lead.id != member.id
        else (),
        l10n.say("Next call: {at}.", at=call.starts_at) if call else (),
        l10n.say("Updates appear in {channel}.", channel=channel) if link else (),
    )
    show = l10n.button("View group", "show", group.slug)
    return l10n.card(
        l10n.words("Welcome to {group}", group=group),
        l10n.paragraph(*outlook) if outlook else None,
        *(latest or render_purpose(group, l10n)),
        Actions((show, write_update_button(tx, member, group, l10n))),
        l10n.paragraph(*_describe_role(tx, group, member, l10n), style=Style.MUTED),
    )


def _describe_role(tx: Transaction, group: Group, member: Member, l10n: Localizer) -> Spans:
    """For whom a member is in a group, and from when that organisation can vote there."""
    held = (m for m in tx.memberships.of_member(member.id) if m.group_id == group.id)
    own = next((m for m in held if m.role is Role.REPRESENTATIVE), None)
    if own is None:
        name = tx.organisations.get(expect(member.organisation_id)).name
        return l10n.say("You represent {organisation} as an observer and cannot vote.", organisation=name)
    unit = tx.organisations.of_unit(own.organisation_id)
    wait = tx.community.founding_period
    organisation = unit[own.organisation_id]
    if group.kind is not GroupKind.WORKING:
        return l10n.say("You represent {organisation}.", organisation=organisation.name)
    if not tx.community.has_group_vote(organisation):
        return l10n.say("You represent {organisation}, which cannot vote.", organisation=organisation.name)
    if _lacks_voter(tx, group, organisation):
        return l10n.say(
            "You represent {organisation}. No one has been appointed to vote on its behalf yet.",
            organisation=organisation.name,
        )
    related = (m for other in unit for m in tx.memberships.list_representatives(group.id, other))
    begins = min(m.since if m.founder else m.since + wait for m in related)
    if begins <= tx.now:
        return l10n.say(
            "You represent {organisation}, which can vote in this group.", organisation=organisation.name
        )
    return l10n.say(
        "You represent {organisation}, which can vote in this group from {at}.",
        organisation=organisation.name,
        at=begins,
    )


def _lacks_voter(tx: Transaction, group: Group, organisation: Organisation) -> bool:
    """Whether the group votes by organisation, and this one has neither a delegate nor an alternate."""
    voters = list_group_voters(tx, group.id, organisation.id)
    return not voters and any(profile.body is Body.GROUP for profile in tx.community.profiles)


class GroupJoined(GroupNotice):
    """Answers a wish to join a group, once the member is confirmed."""

    name = "joined"

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        group = tx.groups.get(self.group_id)
        if list_held_roles(tx, group.id, ctx.reader.id):
            return render_welcome(
                tx, group, ctx.reader, l10n, has_news=not _has_gone_on(tx, group, ctx.due_at)
            )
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


def _has_gone_on(tx: Transaction, group: Group, since: datetime) -> bool:
    """Whether a group has had an update or a call. A welcome that showed each would be edited for ever."""
    latest = tx.updates.list_latest(group.id, 1, skip_empty=True)
    return any(update.posted_at > since for update in latest) or bool(tx.calls.list_held(group.id, since))


def name_wished_groups(tx: Transaction, member_id: int, l10n: Localizer) -> str:
    """The groups that somebody will join once they are confirmed."""
    return ", ".join(tx.groups.get(g).name_in(l10n.language) for g in tx.join_wishes.of_member(member_id))


def render_waiting(
    tx: Transaction, claim: Claim, l10n: Localizer, *more: Button, is_admitted: bool = True
) -> Card:
    """What somebody waits for whose organisation is not confirmed, and who was asked."""
    organisation = tx.organisations.get(claim.organisation_id)
    wished = name_wished_groups(tx, claim.member_id, l10n)
    names = {"group": wished, "organisation": organisation.name}
    if organisation.unlisted and wished:
        title = l10n.words(
            "You will join {group} once {organisation} has been added to the community", **names
        )
    elif organisation.unlisted:
        title = l10n.words("{organisation} has not been added yet", **names)
    elif wished:
        title = l10n.words("You will join {group} once {organisation} has confirmed you", **names)
    else:
        title = l10n.words("Awaiting confirmation that you work for {organisation}", **names)
    asked = [
        confirmer
        for confirmer in list_confirmers(tx, organisation.id)
        if "secretary" not in confirmer.community_roles
    ]
    delegate = next((confirmer for confirmer in asked if tx.accounts.of_member(confirmer.id)), None)
    change = l10n.button("Change organisation", "organisation", style=Style.MUTED)
    return l10n.card(
        title,
        l10n.text(
            "Your request was sent to {person} on {at}.",
            person=build_mention(tx, delegate.id),
            at=claim.made_at,
        )
        if delegate
        else l10n.text("Your request was sent to the secretariat on {at}.", at=claim.made_at),
        l10n.button("See groups", "groups") if is_admitted and not wished else None,
        l10n.button("Contact the secretariat", "contact", form=True) if is_admitted else None,
        None if organisation.is_person else change,
        *more,
    )


def build_newcomer_buttons(l10n: Localizer) -> tuple[Button, Button]:
    """The two ways to be confirmed."""
    return (
        l10n.button("My organisation", "organisation", style=Style.PRIMARY),
        l10n.button("I have a code", "link", ENTER, form=True),
    )


ENTER = "enter"
"""With this word instead of a code, `link` asks for one."""
