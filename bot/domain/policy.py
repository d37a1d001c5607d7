"""Decides who may do what, by the table of RULES §7. Everything that is not listed is refused."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from enum import StrEnum
from types import MappingProxyType
from typing import Protocol


class Who(StrEnum):
    """A relation between a person and what an action is about."""

    EVERYONE = "everyone"
    ADMITTED = "admitted"
    """anybody from an admitted tenant or signed in on the web"""
    MEMBER = "member"
    """see `Member.is_in_community`"""
    CONFIRMED = "confirmed"
    VOTER = "voter"
    """delegate or alternate of the unit, or holder or stand-in of the seat"""
    ON_ROLL = "on-roll"
    """delegate, alternate or representative of a unit on the roll"""
    CONCERNED = "concerned"
    """people who vote, who moved the vote, or who are in its group"""
    OBJECTOR = "objector"
    UNIT_DELEGATE = "unit-delegate"
    """the person whose ballot counts for the unit"""
    LEAD = "lead"
    """lead or co-lead of the group"""
    ANY_LEAD = "any-lead"
    ANY_DELEGATE = "any-delegate"
    FOCAL_POINT = "focal-point"
    """of the group"""
    SELF = "self"
    AUTHOR = "author"
    """the confirmed person who posted the update or remark"""
    OWNER = "owner"
    """the member who has to do the action"""
    RELATED = "related"
    """a confirmed person of the voting unit"""
    OWN_DELEGATE = "own-delegate"
    """the delegate of the organisation"""
    RELATED_DELEGATE = "related-delegate"
    """the delegate of a related organisation, while the voting unit has no delegate"""
    SECRETARY = "secretary"
    CHAIR = "chair"
    BODY_CHAIR = "body-chair"
    """the person in the chair's seat of the body that votes (the SAG chair)"""


class Action(StrEnum):
    """What somebody wants to do. Every command names the actions that it may need."""

    HELP = "help"
    BASICS = "basics"
    SEE = "see"
    """read what members write. Commands, pages, feeds, private messages and tools all depend on it"""
    OWN_SETTINGS = "own-settings"
    TAKE_PART = "take-part"
    EDIT_UPDATE = "edit-update"
    REPORT = "report"
    """write a group's report, and ask its members for news"""
    CAST = "cast"
    OBJECT = "object"
    RETRACT = "retract"
    COMMENT = "comment"
    EDIT_REMARK = "edit-remark"
    RUN_GROUP = "run-group"
    PROPOSE_GROUP = "propose-group"
    REST_GROUP = "rest-group"
    """make it dormant, which the bot proposes to both"""
    DRAFT_GROUP_VOTE = "draft-group-vote"
    OPEN_GROUP_VOTE = "open-group-vote"
    SIGN_OFF = "sign-off"
    CONFIRM_CLAIM = "confirm-claim"
    NAME_DELEGATE = "name-delegate"
    SEE_DELEGATES = "see-delegates"
    SAY_LEFT = "say-left"
    ADMINISTER = "administer"
    NAME_FOCAL_POINT = "name-focal-point"
    DRAFT_PLENARY_MOTION = "draft-plenary-motion"
    OPEN_PLENARY_VOTE = "open-plenary-vote"
    DECIDE = "decide"
    """record decisions of a meeting, and give actions"""
    FINISH = "finish"
    DRAFT_BODY_VOTE = "draft-body-vote"
    OPEN_BODY_VOTE = "open-body-vote"
    BREAK_TIE = "break-tie"
    DRAW_LOT = "draw-lot"
    DRAW_LOT_AS_CHAIR = "draw-lot-as-chair"
    """if the body has no chair"""
    RULE_ON_CHALLENGE = "rule-on-challenge"
    """by the advisory group; its chair records the ruling"""
    RULE_AS_CHAIR = "rule-as-chair"
    """if no advisory group has a chair who may; never by the person who moved the motion"""
    CERTIFY = "certify"
    CERTIFY_AS_CHAIR = "certify-as-chair"
    """if there is no secretary"""


_TABLE: Mapping[Action, tuple[Who, ...]] = MappingProxyType(
    {
        Action.HELP: (Who.EVERYONE,),
        Action.BASICS: (Who.ADMITTED,),
        Action.SEE: (Who.MEMBER,),
        Action.OWN_SETTINGS: (Who.MEMBER,),
        Action.TAKE_PART: (Who.CONFIRMED,),
        Action.EDIT_UPDATE: (Who.AUTHOR,),
        Action.REPORT: (Who.LEAD, Who.FOCAL_POINT, Who.SECRETARY),
        Action.CAST: (Who.VOTER,),
        Action.OBJECT: (Who.ON_ROLL,),
        Action.RETRACT: (Who.OBJECTOR, Who.UNIT_DELEGATE),
        Action.COMMENT: (Who.CONCERNED, Who.SECRETARY, Who.CHAIR),
        Action.EDIT_REMARK: (Who.AUTHOR,),
        Action.RUN_GROUP: (Who.LEAD, Who.SECRETARY),
        Action.PROPOSE_GROUP: (Who.ANY_DELEGATE,),
        Action.REST_GROUP: (Who.FOCAL_POINT, Who.SECRETARY),
        Action.DRAFT_GROUP_VOTE: (Who.LEAD, Who.SECRETARY),
        Action.OPEN_GROUP_VOTE: (Who.LEAD, Who.SECRETARY),
        Action.SIGN_OFF: (Who.VOTER, Who.SECRETARY),
        Action.CONFIRM_CLAIM: (Who.OWN_DELEGATE, Who.SECRETARY),
        Action.NAME_DELEGATE: (Who.OWN_DELEGATE, Who.RELATED_DELEGATE, Who.SECRETARY),
        Action.SEE_DELEGATES: (Who.RELATED, Who.SECRETARY),
        Action.SAY_LEFT: (Who.SELF, Who.OWN_DELEGATE, Who.SECRETARY),
        Action.ADMINISTER: (Who.SECRETARY,),
        Action.NAME_FOCAL_POINT: (Who.BODY_CHAIR, Who.SECRETARY),
        Action.DRAFT_PLENARY_MOTION: (Who.ANY_LEAD, Who.CHAIR, Who.SECRETARY),
        Action.OPEN_PLENARY_VOTE: (Who.CHAIR, Who.SECRETARY),
        Action.DECIDE: (Who.CHAIR, Who.SECRETARY),
        Action.FINISH: (Who.OWNER, Who.SECRETARY),
        Action.DRAFT_BODY_VOTE: (Who.BODY_CHAIR, Who.SECRETARY),
        Action.OPEN_BODY_VOTE: (Who.BODY_CHAIR,),
        Action.BREAK_TIE: (Who.BODY_CHAIR,),
        Action.DRAW_LOT: (Who.BODY_CHAIR,),
        Action.DRAW_LOT_AS_CHAIR: (Who.CHAIR,),
        Action.RULE_ON_CHALLENGE: (Who.BODY_CHAIR,),
        Action.RULE_AS_CHAIR: (Who.CHAIR,),
        Action.CERTIFY: (Who.SECRETARY,),
        Action.CERTIFY_AS_CHAIR: (Who.CHAIR,),
    }
)


class Actor(Protocol):
    """The person who asks. Their offices may be looked up only when needed."""

    @property
    def admitted(self) -> bool:
        """Whether they come from an admitted tenant or are signed in on the web."""

    @property
    def member_id(self) -> int | None: ...
    @property
    def is_in_community(self) -> bool: ...
    @property
    def organisation_id(self) -> int | None:
        """None until it is confirmed."""

    @property
    def has_only_seat(self) -> bool: ...
    @property
    def leads(self) -> frozenset[int]:
        """Groups that this person leads or co-leads."""

    @property
    def focal_of(self) -> frozenset[int]:
        """Groups of which this person is the focal point."""

    @property
    def delegate_of(self) -> frozenset[int]:
        """Organisations whose delegate for the plenary this person is."""

    @property
    def chairs(self) -> frozenset[int]:
        """Bodies whose chair's seat this person holds."""

    @property
    def community_roles(self) -> frozenset[str]: ...


@dataclass(frozen=True, slots=True)
class Target:
    group_id: int | None = None
    organisation_id: int | None = None
    voters: frozenset[int] = frozenset()
    """members who may vote, object or comment in the vote"""
    member_id: int | None = None
    unit: frozenset[int] = frozenset()
    vacant: bool = False


ANYTHING = Target()


def list_allowed(action: Action) -> tuple[Who, ...]:
    """The relations that allow `action`, in the order of the table."""
    return _TABLE[action]


def is_allowed(actor: Actor, action: Action, target: Target = ANYTHING) -> bool:
    """Whether `actor` may do `action`. People from a tenant that is not admitted can only read the help."""
    return any(_applies(who, actor, target) for who in _list_possible(actor, action))


def depends_on_group(action: Action) -> bool:
    """Whether an office in a group allows `action`."""
    return not _OFFICES.isdisjoint(_TABLE[action])


def depends_on_people(action: Action) -> bool:
    """Whether it matters who votes in, wrote or belongs to what `action` is about."""
    return not _PERSONAL.isdisjoint(_TABLE[action])


def can_be_allowed(actor: Actor, action: Action) -> bool:
    """Whether `actor` may do `action` in some case. False if they lack the office that it needs."""
    return any(_can_apply(who, actor) for who in _list_possible(actor, action))


def _can_apply(who: Who, actor: Actor) -> bool:
    if who in _HELD:
        return bool(_HELD[who](actor))
    if who in _PERSONAL:
        return _can_vote(actor) or who not in _FOR_A_UNIT
    return _applies(who, actor, ANYTHING)


def _list_possible(actor: Actor, action: Action) -> Iterator[Who]:
    """Leaving ends every relation, also that to one's own earlier texts and tasks."""
    return (who for who in _TABLE[action] if actor.is_in_community or who in _OF_ANYBODY)


def _applies(who: Who, actor: Actor, target: Target) -> bool:
    return who is Who.EVERYONE or (actor.admitted and _RELATIONS[who](actor, target))


def _can_write(actor: Actor) -> bool:
    """A secretary needs no organisation to make an announcement."""
    return _can_vote(actor) or "secretary" in actor.community_roles


def _can_vote(actor: Actor) -> bool:
    return actor.organisation_id is not None or actor.has_only_seat


def _is_voter(actor: Actor, target: Target) -> bool:
    return _can_vote(actor) and actor.member_id in target.voters


def _is_same_person(actor: Actor, target: Target) -> bool:
    return actor.member_id is not None and actor.member_id == target.member_id


_PERSONAL = frozenset(
    {
        Who.VOTER,
        Who.ON_ROLL,
        Who.CONCERNED,
        Who.UNIT_DELEGATE,
        Who.OBJECTOR,
        Who.SELF,
        Who.AUTHOR,
        Who.OWNER,
        Who.RELATED,
        Who.OWN_DELEGATE,
        Who.RELATED_DELEGATE,
    }
)

_OF_ANYBODY = frozenset({Who.EVERYONE, Who.ADMITTED, Who.SELF})

_OFFICES = frozenset({Who.LEAD, Who.FOCAL_POINT, Who.BODY_CHAIR})

_HELD: Mapping[Who, Callable[[Actor], frozenset[int]]] = MappingProxyType(
    {
        Who.LEAD: lambda actor: actor.leads,
        Who.FOCAL_POINT: lambda actor: actor.focal_of,
        Who.BODY_CHAIR: lambda actor: actor.chairs,
        Who.OWN_DELEGATE: lambda actor: actor.delegate_of,
    }
)

_FOR_A_UNIT = frozenset({Who.VOTER, Who.ON_ROLL, Who.UNIT_DELEGATE})

_RELATIONS: Mapping[Who, Callable[[Actor, Target], bool]] = MappingProxyType(
    {
        Who.ADMITTED: lambda actor, _: actor.admitted,
        Who.CONFIRMED: lambda actor, _: actor.organisation_id is not None,
        Who.MEMBER: lambda actor, _: actor.is_in_community,
        Who.VOTER: _is_voter,
        Who.ON_ROLL: _is_voter,
        Who.CONCERNED: _is_voter,
        Who.UNIT_DELEGATE: _is_voter,
        Who.OBJECTOR: _is_same_person,
        Who.LEAD: lambda actor, target: target.group_id in actor.leads,
        Who.FOCAL_POINT: lambda actor, target: target.group_id in actor.focal_of,
        Who.ANY_DELEGATE: lambda actor, _: bool(actor.delegate_of),
        Who.ANY_LEAD: lambda actor, _: bool(actor.leads),
        Who.SELF: _is_same_person,
        Who.AUTHOR: lambda actor, target: _can_write(actor) and _is_same_person(actor, target),
        Who.OWNER: _is_same_person,
        Who.RELATED: lambda actor, target: actor.organisation_id in target.unit,
        Who.OWN_DELEGATE: lambda actor, target: target.organisation_id in actor.delegate_of,
        Who.RELATED_DELEGATE: lambda actor, target: target.vacant and bool(actor.delegate_of & target.unit),
        Who.SECRETARY: lambda actor, _: "secretary" in actor.community_roles,
        Who.CHAIR: lambda actor, _: "chair" in actor.community_roles,
        Who.BODY_CHAIR: lambda actor, target: target.group_id in actor.chairs,
    }
)
