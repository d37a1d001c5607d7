"""Works out which votes and polls a member may start, and builds the forms for them.

If the form names no `Profile`, its other answers (options, secrecy) choose one.

`select_offered_profiles` leaves out the profiles for endorsements (votes that approve a group's output or
mandate) if the community does not use those. A vote's mover is the member who proposed it.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from bot.domain.community import GroupKind, choose_name
from bot.domain.groups.groups import ACTIVE_STATES, Group
from bot.domain.instants import format_local_time
from bot.domain.policy import Action, Actor, Target, can_be_allowed, is_allowed
from bot.domain.profiles import Body, Profile, Roll
from bot.domain.votes import rights
from bot.domain.votes.drafts import choose_profile, has_chosen_deadline, is_secret, takes_options
from bot.domain.votes.variants import drop_variants
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.endorsements import select_offered_profiles
from bot.facts.groups import list_groups_of
from bot.facts.hall import find_voting_meeting, is_room_profile
from bot.facts.privacy import is_hidden
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Form
from bot.votes.cards import draft_forms
from bot.votes.endorsements import list_endorsable
from bot.votes.two_thirds import TWO_THIRDS_PARAM, format_two_thirds_value
from bot.votes.voter_rolls import list_eligible_units


@dataclass(frozen=True, slots=True)
class VoteOffer:
    """A group in which a member may start a vote, with the profiles that they may use there."""

    group: Group
    profiles: tuple[Profile, ...]

    @property
    def default_profile(self) -> Profile:
        return self.profiles[0]

    @property
    def is_for_everybody(self) -> bool:
        """Whether all members of the community vote under the default profile."""
        return self.default_profile.body is Body.PLENARY and self.default_profile.roll is Roll.EVERYBODY


def may_start_vote(actor: Actor) -> bool:
    return any(can_be_allowed(actor, action) for action in rights.DRAFT_ACTION_BY_BODY.values())


def list_group_profiles(tx: Transaction, group: Group) -> list[Profile]:
    """Returns the profiles under which a group can vote."""
    return [profile for profile in tx.community.profiles if group.kind.value in profile.group_kinds]


def find_usual_profile(profiles: Sequence[Profile], *, options: bool, secret: bool) -> Profile | None:
    """Returns the profile that fits the form's answers about options and secrecy, or None.

    Profiles for votes in the meeting room are left out, because those last only minutes.
    """
    return choose_profile(
        (profile for profile in profiles if not is_room_profile(profile)),
        has_options=options,
        wants_secrecy=secret,
    )


def list_vote_offers(tx: Transaction, actor: Actor, requested_slug: str = "") -> list[VoteOffer]:
    """Returns the groups in which the actor may start a vote now.

    Profiles that need a meeting are left out if none is planned, except for the group with `requested_slug`.
    So is a group whose usual profile needs one, because its form would be refused.
    """
    has_next_meeting = tx.meetings.current_or_next() is not None
    offers = []
    for group in tx.groups.all():
        profiles = select_offered_profiles(tx, list_group_profiles(tx, group))
        may_need_meeting = has_next_meeting or group.slug == requested_slug
        if profiles and profiles[0].needs_meeting and not may_need_meeting:
            continue
        usable_profiles = tuple(
            profile
            for profile in profiles
            if is_allowed(actor, rights.DRAFT_ACTION_BY_BODY[profile.body], Target(group_id=group.id))
            and (may_need_meeting or not profile.needs_meeting)
        )
        if usable_profiles and group.state in ACTIVE_STATES and not is_hidden(tx, group):
            offers.append(VoteOffer(group, usable_profiles))
    return offers


def list_pollable_groups(tx: Transaction, actor: Actor) -> list[Group]:
    """Returns the active groups that the actor may ask in a poll.

    These are their own groups, and those in which they may draft a vote. The plenary always needs that right.
    """
    if actor.member_id is None or not is_allowed(actor, Action.SEE):
        return []
    own_group_ids = {group.id for group in list_groups_of(tx, tx.people.member(actor.member_id))}

    def can_ask(group: Group) -> bool:
        if group.kind is GroupKind.PLENARY:
            return is_allowed(actor, Action.DRAFT_PLENARY_MOTION)
        if group.id in own_group_ids:
            return True
        return not group.is_private and is_allowed(actor, Action.DRAFT_GROUP_VOTE, Target(group_id=group.id))

    return [group for group in tx.groups.all() if group.state in ACTIVE_STATES and can_ask(group)]


def build_start_form(
    tx: Transaction, actor: Actor, values: Mapping[str, str], l10n: Localizer
) -> Form | None:
    """Returns the form for a new vote, filled in with `values`. None if the actor may not start a vote."""
    offers = list_vote_offers(tx, actor, values.get("group", ""))
    if not offers:
        return None
    group_choices = [(offer.group.slug, _format_group_label(tx, offer, l10n)) for offer in offers]
    everybody_slug = next((offer.group.slug for offer in offers if offer.is_for_everybody), "")
    initial_values = {**values, "group": values.get("group") or everybody_slug}
    profiles = [
        profile for profile in tx.community.profiles if any(profile in offer.profiles for offer in offers)
    ]
    chosen_offer = next((offer for offer in offers if offer.group.slug == values.get("group")), None)
    group_profiles = chosen_offer.profiles if chosen_offer else profiles
    listed_profiles = _select_listed_profiles(tx, group_profiles, values.get("profile", ""))
    form_choices = _build_form_choices(tx, group_choices, profiles, listed_profiles, l10n)
    return draft_forms.build_vote_form(form_choices, initial_values, l10n)


def _select_listed_profiles(tx: Transaction, profiles: Sequence[Profile], chosen_name: str) -> list[Profile]:
    """Returns the profiles for the form's menu. The one called `chosen_name` always stays.

    A club's menu leaves out those for elections and for the minutes, which have their own commands.
    """
    # A variant differs from a listed profile only in options or secrecy, which the form asks for separately.
    listed_profiles = drop_variants(profiles, chosen_name)
    if not tx.community.is_club:
        return listed_profiles
    minutes_profile = tx.community.minutes_profile
    return [
        profile
        for profile in listed_profiles
        if profile.has_name(chosen_name) or (profile.election is None and profile != minutes_profile)
    ]


def _build_form_choices(
    tx: Transaction,
    group_choices: draft_forms.LabelledValues,
    profiles: Sequence[Profile],
    listed_profiles: Sequence[Profile],
    l10n: Localizer,
) -> draft_forms.VoteFormChoices:
    """Returns what the vote form offers.

    `group_choices` are (slug, label) pairs. `profiles` are those of all these groups, and decide which fields
    the form has. `listed_profiles` are those that it lists by name.
    """
    # Profiles for elections do not add fields to the form.
    ordinary_profiles = [profile for profile in profiles if profile.election is None]
    return draft_forms.VoteFormChoices(
        group_choices,
        [(profile.slug, choose_name(profile.names, l10n.language)) for profile in listed_profiles],
        has_options=any(map(takes_options, ordinary_profiles)),
        has_secrecy=any(is_secret(profile) and not profile.straw for profile in ordinary_profiles),
        has_two_thirds=tx.community.is_club,
        # The subjects are the versions of outputs and mandates that can be endorsed.
        subjects=list_endorsable(tx, l10n) if any(profile.endorses for profile in profiles) else None,
    )


def _format_group_label(tx: Transaction, offer: VoteOffer, l10n: Localizer) -> str:
    """Returns a group's name with the number of those who could vote now: “Training (9)”."""
    meeting = find_voting_meeting(tx, offer.default_profile)
    voters = list_eligible_units(tx, offer.group.id, meeting.id if meeting else None, offer.default_profile)
    name = l10n.words("Everybody") if offer.is_for_everybody else offer.group.label_in(l10n.language)
    return f"{name} ({len(voters)})"


def build_poll_form(tx: Transaction, actor: Actor, values: Mapping[str, str], l10n: Localizer) -> Form | None:
    """Returns the form for a group's poll. None if the actor may not ask any group."""
    groups = list_pollable_groups(tx, actor)
    return draft_forms.build_poll_form(groups, values, l10n) if groups else None


def build_draft_values(tx: Transaction, vote: Vote, zone: str) -> dict[str, str]:
    """Returns a draft as the initial values of its edit form, in the question's original language."""
    profile = tx.community.find_profile(vote.rule.profile)
    closes = format_local_time(vote.closes_at, zone) if profile and has_chosen_deadline(vote, profile) else ""
    original_language, _ = vote.rule.question[0]
    return {**_build_form_values(tx, vote, original_language), "closes": closes}


def build_draft_form(tx: Transaction, vote: Vote, values: Mapping[str, str], l10n: Localizer) -> Form:
    """Returns the form that edits a draft. The group cannot be changed."""
    profiles = select_offered_profiles(tx, list_group_profiles(tx, tx.groups.get(vote.group_id)))
    listed_profiles = _select_listed_profiles(tx, profiles, values.get("profile", ""))
    form_choices = _build_form_choices(
        tx, group_choices=(), profiles=profiles, listed_profiles=listed_profiles, l10n=l10n
    )
    return replace(
        draft_forms.build_vote_form(form_choices, values, l10n),
        title=l10n.words("Edit draft {number}", number=vote.id),
        command="redraft",
        submit=l10n.words("Save draft"),
        args=(("vote", str(vote.id)),),
    )


def build_repeat_values(tx: Transaction, vote: Vote, l10n: Localizer) -> dict[str, str]:
    """Returns the form's initial values for a new vote that copies this one.

    If its mover chose the deadline, the copy gets the same duration, in whole hours.
    """
    values = _build_form_values(tx, vote, l10n.language) | {"group": tx.groups.get(vote.group_id).slug}
    profile = tx.community.find_profile(vote.rule.profile)
    window = vote.closes_at - (vote.opened_at or vote.opens_at or vote.drafted_at)
    if profile and has_chosen_deadline(vote, profile):
        hours = round(window.total_seconds() / 3600)
        values["closes"] = f"{max(hours, 1)}h"
    return values


def can_be_repeated(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote can be the template for a new one.

    Drafts, the votes of elections and consensus calls about minutes cannot.
    """
    is_standalone = (
        tx.elections.of_vote(vote.id) is None and tx.minutes.find_by_consensus_call(vote.id) is None
    )
    return is_standalone and vote.state is not VoteState.DRAFT


def _build_form_values(tx: Transaction, vote: Vote, language: str) -> dict[str, str]:
    """Returns a vote as values of the vote form, without its group and deadline.

    The profile is left blank if the answers about options and secrecy lead to it anyway. A member who changes
    those answers then gets the profile that fits the new ones.
    """
    rule = vote.rule
    profiles = list_group_profiles(tx, tx.groups.get(vote.group_id))
    usual_profile = find_usual_profile(profiles, options=takes_options(rule), secret=is_secret(rule))
    options = rule.options if takes_options(rule) else ()
    return {
        "question": choose_name(rule.question, language),
        "options": "\n".join(choose_name(option.names, language) for option in options),
        "secret": "secret" if is_secret(rule) else "",
        "profile": "" if usual_profile and usual_profile.slug == rule.profile else rule.profile,
        "seats": str(rule.seats) if rule.seats > 1 else "",
        TWO_THIRDS_PARAM.name: format_two_thirds_value(rule, tx.community.find_profile(rule.profile)),
        # For an endorsement: the version, the expiry date, and whether the vote withdraws it.
        "on": rule.subject,
        "until": rule.expires,
        "withdrawing": "withdrawing" if rule.withdraws else "",
    }
