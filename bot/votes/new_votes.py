"""Which votes somebody may start, and what the form for one offers."""

from __future__ import annotations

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
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Form
from bot.votes.cards import draft_forms
from bot.votes.endorsements import list_endorsable
from bot.votes.opening import list_units
from bot.votes.two_thirds import TWO_THIRDS, write_box


@dataclass(frozen=True, slots=True)
class Offer:
    group: Group
    profiles: tuple[Profile, ...]

    @property
    def usual(self) -> Profile:
        return self.profiles[0]

    @property
    def is_for_everybody(self) -> bool:
        return self.usual.body is Body.PLENARY and self.usual.roll is Roll.EVERYBODY


def may_start(actor: Actor) -> bool:
    return any(can_be_allowed(actor, action) for action in rights.DRAFT_ACTION_BY_BODY.values())


def list_profiles(tx: Transaction, group: Group) -> list[Profile]:
    """The rules under which a group can vote."""
    return [profile for profile in tx.community.profiles if group.kind.value in profile.group_kinds]


def find_usual_profile(possible: Sequence[Profile], *, options: bool, secret: bool) -> Profile | None:
    """The rules for the answers of the form. Those of the room last only minutes, so they are left out."""
    return choose_profile(
        (one for one in possible if not is_room_profile(one)), has_options=options, wants_secrecy=secret
    )


def list_offers(tx: Transaction, actor: Actor, named: str = "") -> list[Offer]:
    """The groups in which somebody may start a vote now. A `named` one stays if it only lacks a meeting."""
    meets = tx.meetings.current_or_next() is not None
    offers = []
    for group in tx.groups.all():
        fit = tuple(
            profile
            for profile in select_offered_profiles(tx, list_profiles(tx, group))
            if is_allowed(actor, rights.DRAFT_ACTION_BY_BODY[profile.body], Target(group_id=group.id))
            and (meets or not profile.needs_meeting or group.slug == named)
        )
        if fit and group.state in ACTIVE_STATES:
            offers.append(Offer(group, fit))
    return offers


def list_askable_groups(tx: Transaction, actor: Actor) -> list[Group]:
    """Their own groups, and those in which they can draft a vote. For the global meeting only the latter."""
    if actor.member_id is None or not is_allowed(actor, Action.SEE):
        return []
    own = {group.id for group in list_groups_of(tx, tx.people.member(actor.member_id))}

    def can_ask(group: Group) -> bool:
        if group.kind is GroupKind.PLENARY:
            return is_allowed(actor, Action.DRAFT_PLENARY_MOTION)
        return group.id in own or is_allowed(actor, Action.DRAFT_GROUP_VOTE, Target(group_id=group.id))

    return [group for group in tx.groups.all() if group.state in ACTIVE_STATES and can_ask(group)]


def build_start_form(
    tx: Transaction, actor: Actor, values: Mapping[str, str], l10n: Localizer
) -> Form | None:
    """The form for a new vote, with these values. None if the member may start none."""
    offers = list_offers(tx, actor, values.get("group", ""))
    if not offers:
        return None
    deciders = [(offer.group.slug, _name_deciders(tx, offer, l10n)) for offer in offers]
    everybody = next((offer.group.slug for offer in offers if offer.is_for_everybody), "")
    shown = {**values, "group": values.get("group") or everybody}
    profiles = [one for one in tx.community.profiles if any(one in offer.profiles for offer in offers)]
    rules = next((offer.profiles for offer in offers if offer.group.slug == values.get("group")), profiles)
    listed = drop_variants(rules, values.get("profile", ""))
    return draft_forms.build_vote_form(_describe_choices(tx, deciders, profiles, listed, l10n), shown, l10n)


def _describe_choices(
    tx: Transaction,
    deciders: draft_forms.Pairs,
    profiles: Sequence[Profile],
    rules: Sequence[Profile],
    l10n: Localizer,
) -> draft_forms.Choices:
    """`profiles` are those of all `deciders`, and `rules` those that the form lists by name."""
    usable = [one for one in profiles if one.election is None and not one.straw]
    return draft_forms.Choices(
        deciders,
        [(one.slug, choose_name(one.names, l10n.language)) for one in rules],
        has_options=any(map(takes_options, usable)),
        has_secrecy=any(map(is_secret, usable)),
        has_two_thirds=tx.community.is_club,
        subjects=list_endorsable(tx, l10n) if any(one.endorses for one in profiles) else None,
    )


def _name_deciders(tx: Transaction, offer: Offer, l10n: Localizer) -> str:
    """A group with the number of those who could vote now: “Training (9)”."""
    meeting = find_voting_meeting(tx, offer.usual)
    voters = list_units(tx, offer.group.id, meeting.id if meeting else None, offer.usual)
    name = l10n.words("Everybody") if offer.is_for_everybody else offer.group.title_in(l10n.language)
    return f"{name} ({len(voters)})"


def build_poll_form(tx: Transaction, actor: Actor, values: Mapping[str, str], l10n: Localizer) -> Form | None:
    """The form for a quick poll of a group. None if the member may ask none."""
    groups = list_askable_groups(tx, actor)
    return draft_forms.build_poll_form(groups, values, l10n) if groups else None


def list_draft_values(tx: Transaction, vote: Vote, zone: str) -> dict[str, str]:
    """What a draft says, as its form shows it."""
    profile = tx.community.find_profile(vote.rule.profile)
    closes = format_local_time(vote.closes_at, zone) if profile and has_chosen_deadline(vote, profile) else ""
    return {**_list_values(tx, vote, vote.rule.question[0][0]), "closes": closes}


def build_draft_form(tx: Transaction, vote: Vote, values: Mapping[str, str], l10n: Localizer) -> Form:
    """The form to change a draft. The group cannot be changed."""
    profiles = select_offered_profiles(tx, list_profiles(tx, tx.groups.get(vote.group_id)))
    listed = drop_variants(profiles, values.get("profile", ""))
    return replace(
        draft_forms.build_vote_form(_describe_choices(tx, (), profiles, listed, l10n), values, l10n),
        title=l10n.words("Edit draft {number}", number=vote.id),
        command="redraft",
        submit=l10n.words("Save draft"),
        args=(("vote", str(vote.id)),),
    )


def list_repeated_values(tx: Transaction, vote: Vote, l10n: Localizer) -> dict[str, str]:
    values = _list_values(tx, vote, l10n.language) | {"group": tx.groups.get(vote.group_id).slug}
    profile = tx.community.find_profile(vote.rule.profile)
    window = vote.closes_at - (vote.opened_at or vote.opens_at or vote.drafted_at)
    if profile and has_chosen_deadline(vote, profile):
        values["closes"] = f"{max(round(window.total_seconds() / 3600), 1)}h"
    return values


def can_be_repeated(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote can be the template for a new one. Votes of elections and notes cannot."""
    is_own = tx.elections.of_vote(vote.id) is None and tx.minutes.find_by_consensus_call(vote.id) is None
    return is_own and vote.state is not VoteState.DRAFT


def _list_values(tx: Transaction, vote: Vote, language: str) -> dict[str, str]:
    """The rules are named only if the other answers do not choose them, so that those can change."""
    rule = vote.rule
    possible = list_profiles(tx, tx.groups.get(vote.group_id))
    usual = find_usual_profile(possible, options=takes_options(rule), secret=is_secret(rule))
    options = rule.options if takes_options(rule) else ()
    return {
        "question": choose_name(rule.question, language),
        "options": "\n".join(choose_name(option.names, language) for option in options),
        "secret": "secret" if is_secret(rule) else "",
        "profile": "" if usual and usual.slug == rule.profile else rule.profile,
        "seats": str(rule.seats) if rule.seats > 1 else "",
        TWO_THIRDS.name: write_box(rule, tx.community.find_profile(rule.profile)),
        "on": rule.subject,
        "until": rule.expires,
        "withdrawing": "withdrawing" if rule.withdraws else "",
    }
