"""Decides who may do what, by the table of RULES §7. Everything that is not listed is refused.

`is_allowed` takes an `Actor` (the person), an `Action`, and a `Target` (what the action is about).
`_ALLOWED_RELATIONS` lists the relations that allow each action, such as “lead of the group” or “author”, and
`_RELATION_TESTS` checks each relation. One of them is enough.

- A delegate votes for an organisation, and an alternate is the delegate's backup. A representative
  represents an organisation in one group.
- A body is a group whose votes are cast by the holders of seats, such as a board.
- Lead, co-lead and focal point are roles in a group. Secretary and chair are roles in the whole community.
- A remark is a comment on a vote, the reason for a ballot, or a reply to an update.
"""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from enum import StrEnum
from types import MappingProxyType
from typing import Protocol


class Relation(StrEnum):
    """A relation between a person and what an action is about."""

    EVERYONE = "everyone"
    ADMITTED = "admitted"
    """Anybody who is signed in on the web, or comes from an admitted Slack workspace or Teams tenant."""
    MEMBER = "member"
    """A person who is confirmed for an organisation, or who holds a seat or a role in the whole community."""
    CONFIRMED = "confirmed"
    """A person whose organisation is confirmed."""
    VOTER = "voter"
    """The delegate or alternate of the unit, or the holder or alternate of the seat."""
    ON_ROLL = "on-roll"
    """A delegate, alternate or representative of a unit on the roll."""
    CONCERNED = "concerned"
    """A person who can vote in the vote, who proposed it, or who is in its group."""
    OBJECTOR = "objector"
    """The person who made the objection in a consensus call."""
    UNIT_DELEGATE = "unit-delegate"
    """The person whose ballot counts for the unit."""
    LEAD = "lead"
    """A lead or co-lead of the group."""
    PRIVATE_LEAD = "private-lead"
    """A lead of a private group, who does there what the secretariat and the chair cannot see to."""
    ANY_LEAD = "any-lead"
    ANY_DELEGATE = "any-delegate"
    FOCAL_POINT = "focal-point"
    SELF = "self"
    """The person whom the action is about."""
    AUTHOR = "author"
    """The confirmed person who posted the update or remark."""
    OWNER = "owner"
    """The member to whom the action item is assigned."""
    RELATED = "related"
    """A confirmed person from any organisation of the unit."""
    OWN_DELEGATE = "own-delegate"
    """The delegate of the organisation."""
    RELATED_DELEGATE = "related-delegate"
    """The delegate of a related organisation, while the unit has no delegate."""
    SECRETARY = "secretary"
    CHAIR = "chair"
    """The chair of the whole community."""
    BODY_CHAIR = "body-chair"
    """The person in the chair's seat of the body that votes, such as an advisory group."""


class Action(StrEnum):
    """Something that needs permission. Every command declares the actions that it may need."""

    HELP = "help"
    BASICS = "basics"
    """What a newcomer can already do, such as listing the groups or asking to join one."""
    SEE = "see"
    """Read what members write. Commands, pages, feeds, private messages and tools all depend on it."""
    OWN_SETTINGS = "own-settings"
    TAKE_PART = "take-part"
    EDIT_UPDATE = "edit-update"
    REPORT = "report"
    """Write a group's report, and ask its members for updates."""
    CAST = "cast"
    """Cast a ballot."""
    OBJECT = "object"
    """Object in a consensus call."""
    RETRACT = "retract"
    """Withdraw an objection."""
    COMMENT = "comment"
    EDIT_REMARK = "edit-remark"
    RUN_GROUP = "run-group"
    PROPOSE_GROUP = "propose-group"
    REST_GROUP = "rest-group"
    """Make a group dormant. Plenary proposes this to both the focal point and the secretariat."""
    DRAFT_GROUP_VOTE = "draft-group-vote"
    OPEN_GROUP_VOTE = "open-group-vote"
    SIGN_OFF = "sign-off"
    """Cancel an organisation's sign-up for a meeting."""
    CONFIRM_CLAIM = "confirm-claim"
    """Confirm that a person belongs to an organisation."""
    NAME_DELEGATE = "name-delegate"
    SEE_DELEGATES = "see-delegates"
    SAY_LEFT = "say-left"
    """Report that a person has left their organisation."""
    ADMINISTER = "administer"
    NAME_FOCAL_POINT = "name-focal-point"
    DRAFT_PLENARY_MOTION = "draft-plenary-motion"
    OPEN_PLENARY_VOTE = "open-plenary-vote"
    DECIDE = "decide"
    """Record the decisions of a meeting, and assign action items."""
    CHANGE_ACTION = "change-action"
    """Correct, reassign or withdraw an action item."""
    FINISH = "finish"
    """Mark an action item as done."""
    DRAFT_BODY_VOTE = "draft-body-vote"
    OPEN_BODY_VOTE = "open-body-vote"
    BREAK_TIE = "break-tie"
    DRAW_LOT = "draw-lot"
    """Run the random draw that settles a tie."""
    DRAW_LOT_AS_CHAIR = "draw-lot-as-chair"
    """Run the random draw if the body has no chair of its own."""
    RULE_ON_CHALLENGE = "rule-on-challenge"
    """Record the advisory group's ruling on a challenge to a result."""
    RULE_AS_CHAIR = "rule-as-chair"
    """Rule on a challenge if no chair of an advisory group may do so.

    Nobody may rule on a vote that they proposed.
    """
    CERTIFY = "certify"
    """Make the result of a vote final."""
    CERTIFY_AS_CHAIR = "certify-as-chair"
    """Make a result final if there is no secretary."""


_ALLOWED_RELATIONS: Mapping[Action, tuple[Relation, ...]] = MappingProxyType(
    {
        Action.HELP: (Relation.EVERYONE,),
        Action.BASICS: (Relation.ADMITTED,),
        Action.SEE: (Relation.MEMBER,),
        Action.OWN_SETTINGS: (Relation.MEMBER,),
        Action.TAKE_PART: (Relation.CONFIRMED,),
        Action.EDIT_UPDATE: (Relation.AUTHOR,),
        Action.REPORT: (Relation.LEAD, Relation.FOCAL_POINT, Relation.SECRETARY),
        Action.CAST: (Relation.VOTER,),
        Action.OBJECT: (Relation.ON_ROLL,),
        Action.RETRACT: (Relation.OBJECTOR, Relation.UNIT_DELEGATE),
        Action.COMMENT: (Relation.CONCERNED, Relation.SECRETARY, Relation.CHAIR),
        Action.EDIT_REMARK: (Relation.AUTHOR,),
        Action.RUN_GROUP: (Relation.LEAD, Relation.SECRETARY),
        Action.PROPOSE_GROUP: (Relation.ANY_DELEGATE,),
        Action.REST_GROUP: (Relation.FOCAL_POINT, Relation.SECRETARY),
        Action.DRAFT_GROUP_VOTE: (Relation.LEAD, Relation.SECRETARY),
        Action.OPEN_GROUP_VOTE: (Relation.LEAD, Relation.SECRETARY),
        Action.SIGN_OFF: (Relation.VOTER, Relation.SECRETARY),
        Action.CONFIRM_CLAIM: (Relation.OWN_DELEGATE, Relation.SECRETARY),
        Action.NAME_DELEGATE: (Relation.OWN_DELEGATE, Relation.RELATED_DELEGATE, Relation.SECRETARY),
        Action.SEE_DELEGATES: (Relation.RELATED, Relation.SECRETARY),
        Action.SAY_LEFT: (Relation.SELF, Relation.OWN_DELEGATE, Relation.SECRETARY),
        Action.ADMINISTER: (Relation.SECRETARY,),
        Action.NAME_FOCAL_POINT: (Relation.BODY_CHAIR, Relation.SECRETARY),
        Action.DRAFT_PLENARY_MOTION: (Relation.ANY_LEAD, Relation.CHAIR, Relation.SECRETARY),
        Action.OPEN_PLENARY_VOTE: (Relation.CHAIR, Relation.SECRETARY),
        Action.DECIDE: (Relation.CHAIR, Relation.SECRETARY),
        Action.CHANGE_ACTION: (Relation.CHAIR, Relation.SECRETARY, Relation.PRIVATE_LEAD),
        Action.FINISH: (Relation.OWNER, Relation.SECRETARY, Relation.PRIVATE_LEAD),
        Action.DRAFT_BODY_VOTE: (Relation.BODY_CHAIR, Relation.SECRETARY),
        Action.OPEN_BODY_VOTE: (Relation.BODY_CHAIR,),
        Action.BREAK_TIE: (Relation.BODY_CHAIR,),
        Action.DRAW_LOT: (Relation.BODY_CHAIR,),
        Action.DRAW_LOT_AS_CHAIR: (Relation.CHAIR, Relation.PRIVATE_LEAD),
        Action.RULE_ON_CHALLENGE: (Relation.BODY_CHAIR,),
        Action.RULE_AS_CHAIR: (Relation.CHAIR, Relation.PRIVATE_LEAD),
        Action.CERTIFY: (Relation.SECRETARY, Relation.PRIVATE_LEAD),
        Action.CERTIFY_AS_CHAIR: (Relation.CHAIR,),
    }
)


class Actor(Protocol):
    """The person who wants to act. An implementation may look up their roles only when they are needed."""

    @property
    def admitted(self) -> bool:
        """Whether they come from an admitted Slack workspace or Teams tenant, or are signed in on the web."""

    @property
    def member_id(self) -> int | None: ...
    @property
    def is_in_community(self) -> bool:
        """Whether they are confirmed for an organisation, or hold a seat or a role in the whole community."""
        ...

    @property
    def organisation_id(self) -> int | None:
        """Their organisation. None until it is confirmed."""

    @property
    def has_only_seat(self) -> bool:
        """Whether they hold a seat, or are its alternate, without being confirmed for an organisation."""
        ...

    @property
    def leads(self) -> frozenset[int]:
        """The ids of the groups that this person leads or co-leads."""

    @property
    def leads_in_private(self) -> frozenset[int]:
        """Those of `leads` that are private."""

    @property
    def focal_of(self) -> frozenset[int]:
        """The ids of the groups whose focal point this person is."""

    @property
    def delegate_of(self) -> frozenset[int]:
        """The ids of the organisations whose delegate in the plenary this person is."""

    @property
    def chairs(self) -> frozenset[int]:
        """The ids of the bodies (groups with seats) whose chair's seat this person holds."""

    @property
    def community_roles(self) -> frozenset[str]:
        """Their roles in the whole community, such as "secretary" and "chair"."""
        ...


@dataclass(frozen=True, slots=True)
class Target:
    """What an action is about. Callers fill in only the fields that the action's relations need."""

    group_id: int | None = None
    organisation_id: int | None = None
    voters: frozenset[int] = frozenset()
    """The ids of the members who have the relation `VOTER`, `ON_ROLL`, `CONCERNED` or `UNIT_DELEGATE`.

    These four relations share one test. The caller fills in the people for the one that its action needs.
    """
    member_id: int | None = None
    """The person concerned: the author, the objector, the assignee, or whom the action is about."""
    unit_organisation_ids: frozenset[int] = frozenset()
    """The ids of the organisations that form the unit."""
    lacks_delegate: bool = False
    """Whether the unit lacks a delegate, so that the delegate of a related organisation may act."""


NO_TARGET = Target()
"""The target of an action that is not about a particular group, organisation or person."""


def list_allowed_relations(action: Action) -> tuple[Relation, ...]:
    """Returns the relations that allow `action`, in the order of the table."""
    return _ALLOWED_RELATIONS[action]


def is_allowed(actor: Actor, action: Action, target: Target = NO_TARGET) -> bool:
    """Whether `actor` may do `action`. People from a tenant that is not admitted can only read the help."""
    return any(_has_relation(relation, actor, target) for relation in _list_possible_relations(actor, action))


def depends_on_group(action: Action) -> bool:
    """Whether a role in a group allows `action`, so that the target needs a `group_id`."""
    return not _GROUP_ROLES.isdisjoint(_ALLOWED_RELATIONS[action])


def depends_on_people(action: Action) -> bool:
    """Whether the permission depends on the target's voters, author or organisation."""
    return not _PERSONAL_RELATIONS.isdisjoint(_ALLOWED_RELATIONS[action])


def can_be_allowed(actor: Actor, action: Action) -> bool:
    """Whether `actor` may do `action` for some target. False if they lack the role that it needs."""
    return any(_can_apply(relation, actor) for relation in _list_possible_relations(actor, action))


def _can_apply(relation: Relation, actor: Actor) -> bool:
    """Whether the actor could have this relation to some target."""
    if relation in _IDS_BY_ROLE:
        return bool(_IDS_BY_ROLE[relation](actor))
    if relation in _PERSONAL_RELATIONS:
        # A person who cannot vote at all has no voting relation to any target. Every other personal relation
        # is possible for some target.
        return _can_vote(actor) or relation not in _VOTING_RELATIONS
    return _has_relation(relation, actor, NO_TARGET)


def _list_possible_relations(actor: Actor, action: Action) -> Iterator[Relation]:
    """Returns the relations that allow `action`, and that this actor can have at all.

    Leaving the community ends nearly every relation, including that to one's own earlier texts and tasks.
    """
    return (
        relation
        for relation in _ALLOWED_RELATIONS[action]
        if actor.is_in_community or relation in _OUTSIDER_RELATIONS
    )


def _has_relation(relation: Relation, actor: Actor, target: Target) -> bool:
    return relation is Relation.EVERYONE or (actor.admitted and _RELATION_TESTS[relation](actor, target))


def _can_write(actor: Actor) -> bool:
    """Whether the actor can be an author. A secretary needs no organisation to make an announcement."""
    return _can_vote(actor) or "secretary" in actor.community_roles


def _can_vote(actor: Actor) -> bool:
    """Whether the actor could be a voter at all, because they have a confirmed organisation or a seat."""
    return actor.organisation_id is not None or actor.has_only_seat


def _is_voter(actor: Actor, target: Target) -> bool:
    return _can_vote(actor) and actor.member_id in target.voters


def _is_same_person(actor: Actor, target: Target) -> bool:
    return actor.member_id is not None and actor.member_id == target.member_id


_PERSONAL_RELATIONS = frozenset(
    {
        Relation.VOTER,
        Relation.ON_ROLL,
        Relation.CONCERNED,
        Relation.UNIT_DELEGATE,
        Relation.OBJECTOR,
        Relation.SELF,
        Relation.AUTHOR,
        Relation.OWNER,
        Relation.RELATED,
        Relation.OWN_DELEGATE,
        Relation.RELATED_DELEGATE,
    }
)
"""The relations that depend on the target's voters, author or organisation."""

_OUTSIDER_RELATIONS = frozenset({Relation.EVERYONE, Relation.ADMITTED, Relation.SELF})
"""The relations that a person can have without belonging to the community."""

_GROUP_ROLES = frozenset({Relation.LEAD, Relation.PRIVATE_LEAD, Relation.FOCAL_POINT, Relation.BODY_CHAIR})

_IDS_BY_ROLE: Mapping[Relation, Callable[[Actor], frozenset[int]]] = MappingProxyType(
    {
        Relation.LEAD: lambda actor: actor.leads,
        Relation.PRIVATE_LEAD: lambda actor: actor.leads_in_private,
        Relation.FOCAL_POINT: lambda actor: actor.focal_of,
        Relation.BODY_CHAIR: lambda actor: actor.chairs,
        Relation.OWN_DELEGATE: lambda actor: actor.delegate_of,
    }
)
"""For each role, returns the ids of the groups or organisations in which an actor holds it."""

_VOTING_RELATIONS = frozenset({Relation.VOTER, Relation.ON_ROLL, Relation.UNIT_DELEGATE})

_RELATION_TESTS: Mapping[Relation, Callable[[Actor, Target], bool]] = MappingProxyType(
    {
        Relation.ADMITTED: lambda actor, _: actor.admitted,
        Relation.CONFIRMED: lambda actor, _: actor.organisation_id is not None,
        Relation.MEMBER: lambda actor, _: actor.is_in_community,
        Relation.VOTER: _is_voter,
        Relation.ON_ROLL: _is_voter,
        Relation.CONCERNED: _is_voter,
        Relation.UNIT_DELEGATE: _is_voter,
        Relation.OBJECTOR: _is_same_person,
        Relation.LEAD: lambda actor, target: target.group_id in actor.leads,
        Relation.PRIVATE_LEAD: lambda actor, target: target.group_id in actor.leads_in_private,
        Relation.FOCAL_POINT: lambda actor, target: target.group_id in actor.focal_of,
        Relation.ANY_DELEGATE: lambda actor, _: bool(actor.delegate_of),
        Relation.ANY_LEAD: lambda actor, _: bool(actor.leads),
        Relation.SELF: _is_same_person,
        Relation.AUTHOR: lambda actor, target: _can_write(actor) and _is_same_person(actor, target),
        Relation.OWNER: _is_same_person,
        Relation.RELATED: lambda actor, target: actor.organisation_id in target.unit_organisation_ids,
        Relation.OWN_DELEGATE: lambda actor, target: target.organisation_id in actor.delegate_of,
        Relation.RELATED_DELEGATE: lambda actor, target: (
            target.lacks_delegate and bool(actor.delegate_of & target.unit_organisation_ids)
        ),
        Relation.SECRETARY: lambda actor, _: "secretary" in actor.community_roles,
        Relation.CHAIR: lambda actor, _: "chair" in actor.community_roles,
        Relation.BODY_CHAIR: lambda actor, target: target.group_id in actor.chairs,
    }
)
