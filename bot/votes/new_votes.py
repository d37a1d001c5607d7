"""Which votes somebody may start, and what the form for one offers."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace

from bot.domain.community import GroupKind, choose_name
from bot.domain.groups.groups import ACTIVE_STATES, Group
from bot.domain.instants import write_moment
from bot.domain.policy import Action, Actor, Target, can_be_allowed, is_allowed
from bot.domain.profiles import Body, Profile
from bot.domain.votes import rights
from bot.domain.votes.drafts import Door, find_door, find_usual_profile, has_chosen_close
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.endorsements import select_offered
from bot.facts.groups import list_groups_of
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Form, Input, Line
from bot.votes.cards import draft_forms
from bot.votes.endorsements import list_endorsable


@dataclass(frozen=True, slots=True)
class Offer:
    group: Group
    profiles: tuple[Profile, ...]


def may_start(actor: Actor) -> bool:
    return any(can_be_allowed(actor, action) for action in rights.MAY_DRAFT.values())


def list_offers(tx: Transaction, actor: Actor, door: Door) -> list[Offer]:
    """The groups in which somebody may start this kind of vote now, or whose people they may ask quickly."""
    if door is Door.ASK:
        return [Offer(group, ()) for group in list_askable_groups(tx, actor)]
    meets = tx.meetings.next() is not None
    offers = []
    for group in tx.groups.all():
        fit = tuple(
            profile
            for profile in select_offered(tx, tx.community.profiles)
            if group.kind.value in profile.group_kinds
            and find_usual_profile((profile,), door)
            and (meets or profile.body is not Body.PLENARY)
            and is_allowed(actor, rights.MAY_DRAFT[profile.body], Target(group_id=group.id))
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
    tx: Transaction, actor: Actor, door: Door, speech: Speech, fields: Mapping[str, str] | None = None
) -> Form | None:
    """The form for a new vote, with the values in `fields`. None if the member may start none."""
    open_to = list_offers(tx, actor, door)
    if not open_to:
        return None
    values = fields or {}
    groups = [offer.group for offer in open_to]
    if door is Door.ASK:
        return draft_forms.build_poll_form(groups, values, speech)
    group = draft_forms.build_group_input(values.get("group", ""), groups, speech)
    return draft_forms.build_vote_form(
        door, "motion", (group, *_build_inputs(tx, door, open_to, values, speech)), {}, speech
    )


def list_draft_values(tx: Transaction, vote: Vote, zone: str) -> dict[str, str]:
    """What a draft says, as its form shows it."""
    profile = tx.community.profile(vote.rule.profile)
    closes = write_moment(vote.closes_at, zone) if profile and has_chosen_close(vote, profile) else ""
    return {**_list_values(vote, vote.rule.question[0][0]), "closes": closes}


def build_draft_form(tx: Transaction, vote: Vote, values: Mapping[str, str], speech: Speech) -> Form:
    """The form to change a draft. The group cannot be changed."""
    group, door = tx.groups.get(vote.group_id), find_door(vote.rule)
    known = tx.community.profiles if vote.rule.endorses else select_offered(tx, tx.community.profiles)
    profiles = tuple(p for p in known if group.kind.value in p.group_kinds and find_usual_profile((p,), door))
    inputs = tuple(_build_inputs(tx, door, [Offer(group, profiles)], values, speech))
    form = draft_forms.build_vote_form(door, "redraft", inputs, {"vote": str(vote.id)}, speech)
    title = speech.words("Change draft {number}", number=vote.id)
    return replace(form, title=title, submit=speech.words("Save the draft"))


def list_repeated_values(tx: Transaction, vote: Vote, speech: Speech) -> dict[str, str]:
    values = _list_values(vote, speech.language) | {"group": tx.groups.get(vote.group_id).slug}
    profile = tx.community.profile(vote.rule.profile)
    window = vote.closes_at - (vote.opened_at or vote.opens_at or vote.drafted_at)
    if profile and has_chosen_close(vote, profile):
        values["closes"] = f"{max(round(window.total_seconds() / 3600), 1)}h"
    return values


def can_be_repeated(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote can be the template for a new one. Votes of elections and notes cannot."""
    is_own = tx.elections.of_vote(vote.id) is None and tx.minutes.find_by_call(vote.id) is None
    return is_own and vote.state is not VoteState.DRAFT


def _list_values(vote: Vote, language: str) -> dict[str, str]:
    rule = vote.rule
    fields = {
        "question": choose_name(rule.question, language),
        "profile": rule.profile,
        "seats": str(rule.seats) if rule.seats > 1 else "",
        "on": rule.subject,
        "until": rule.expires,
        "withdrawing": "withdrawing" if rule.withdraws else "",
    }
    if find_door(rule) is not Door.DECIDE:
        fields["options"] = "\n".join(choose_name(option.names, language) for option in rule.options)
    return fields


def _build_inputs(
    tx: Transaction, door: Door, open_to: Iterable[Offer], fields: Mapping[str, str], speech: Speech
) -> Iterable[Input]:
    """All inputs except the group, those that can be collapsed last."""
    offers = sorted(open_to, key=lambda offer: offer.group.slug != fields.get("group"))
    profiles = [profile for offer in offers for profile in offer.profiles]
    usual_profiles = [find_usual_profile(offer.profiles, door) for offer in offers]
    yield draft_forms.build_question_input(fields.get("question", ""), speech)
    if door is not Door.DECIDE:
        yield draft_forms.build_options_input(fields.get("options", ""), speech)
    yield draft_forms.build_closes_input(
        fields.get("closes", ""), [p.window for p in usual_profiles if p], speech
    )
    if door is not Door.ASK:
        # Without explicit rules, a vote without options would become one on yes or no.
        first = next((p for p in usual_profiles if p), None) if door is Door.CHOOSE else None
        yield draft_forms.build_rules_input(fields.get("profile", ""), profiles, speech, first)
    if door is Door.CHOOSE:
        yield Line("seats", speech.words("How many win"), fields.get("seats", ""), optional=True)
    if any(profile.endorses for profile in profiles):
        yield from draft_forms.build_endorsement_inputs(fields, list_endorsable(tx, speech), speech)
