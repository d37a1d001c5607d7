"""Who may do what: the documented table, written a second time, for every person and object."""

from dataclasses import dataclass, replace

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from bot.domain.policy import (
    NO_TARGET,
    Action,
    Relation,
    Target,
    can_be_allowed,
    is_allowed,
    list_allowed_relations,
)

GROUP, ORGANISATION, MEMBER = 1, 10, 100
PRIVATE_GROUP = 3


@dataclass(frozen=True)
class Actor:
    """A person whose properties are all given."""

    admitted: bool
    member_id: int | None = None
    organisation_id: int | None = None
    leads: frozenset[int] = frozenset()
    focal_of: frozenset[int] = frozenset()
    delegate_of: frozenset[int] = frozenset()
    chairs: frozenset[int] = frozenset()
    community_roles: frozenset[str] = frozenset()
    has_only_seat: bool = False

    @property
    def leads_in_private(self) -> frozenset[int]:
        return self.leads & {PRIVATE_GROUP}

    @property
    def is_in_community(self) -> bool:
        return self.organisation_id is not None or bool(self.community_roles) or self.has_only_seat


# In the words of the documentation, with one line per action.
TABLE = {
    "help": "everyone",
    "basics": "admitted",
    "see": "member",
    "own-settings": "member",
    "take-part": "confirmed",
    "edit-update": "author",
    "report": "lead focal-point secretary",
    "cast": "voter",
    "object": "on-roll",
    "retract": "objector unit-delegate",
    "comment": "concerned secretary chair",
    "edit-remark": "author",
    "run-group": "lead secretary",
    "propose-group": "any-delegate",
    "rest-group": "focal-point secretary",
    "draft-group-vote": "lead secretary",
    "open-group-vote": "lead secretary",
    "sign-off": "voter secretary",
    "confirm-claim": "own-delegate secretary",
    "name-delegate": "own-delegate related-delegate secretary",
    "see-delegates": "related secretary",
    "say-left": "self own-delegate secretary",
    "administer": "secretary",
    "name-focal-point": "body-chair secretary",
    "draft-plenary-motion": "any-lead chair secretary",
    "open-plenary-vote": "chair secretary",
    "decide": "chair secretary",
    "change-action": "chair secretary private-lead",
    "finish": "owner secretary private-lead",
    "draft-body-vote": "body-chair secretary",
    "open-body-vote": "body-chair",
    "break-tie": "body-chair",
    "draw-lot": "body-chair",
    "draw-lot-as-chair": "chair private-lead",
    "rule-on-challenge": "body-chair",
    "rule-as-chair": "chair private-lead",
    "certify": "secretary private-lead",
    "certify-as-chair": "chair",
}
GROUPS = st.frozensets(st.integers(1, 3))
ACTORS = st.builds(
    Actor,
    st.booleans(),
    st.none() | st.integers(100, 102),
    st.none() | st.integers(10, 12),
    GROUPS,
    GROUPS,
    st.frozensets(st.integers(10, 12)),
    GROUPS,
    st.frozensets(st.sampled_from(["secretary", "chair", "treasurer"])),
    st.booleans(),
)
TARGETS = st.builds(
    Target,
    st.none() | st.integers(1, 3),
    st.none() | st.integers(10, 12),
    st.frozensets(st.integers(100, 102)),
    st.none() | st.integers(100, 102),
    st.frozensets(st.integers(10, 12)),
    st.booleans(),
)


def applies(word: str, actor: Actor, target: Target) -> bool:
    if not actor.is_in_community and word not in ("admitted", "self"):
        return False
    can_vote = actor.organisation_id is not None or actor.has_only_seat
    acts = can_vote and actor.member_id in target.voters
    itself = actor.member_id is not None and actor.member_id == target.member_id
    return {
        "admitted": True,
        "confirmed": actor.organisation_id is not None,
        "member": actor.is_in_community,
        "voter": acts,
        "on-roll": acts,
        "concerned": acts,
        "unit-delegate": acts,
        "objector": itself,
        "author": itself and (can_vote or "secretary" in actor.community_roles),
        "owner": itself,
        "lead": target.group_id in actor.leads,
        "private-lead": target.group_id == PRIVATE_GROUP and PRIVATE_GROUP in actor.leads,
        "any-lead": len(actor.leads) > 0,
        "any-delegate": len(actor.delegate_of) > 0,
        "focal-point": target.group_id in actor.focal_of,
        "self": itself,
        "related": actor.organisation_id in target.unit_organisation_ids,
        "related-delegate": target.lacks_delegate
        and not actor.delegate_of.isdisjoint(target.unit_organisation_ids),
        "own-delegate": target.organisation_id in actor.delegate_of,
        "secretary": "secretary" in actor.community_roles,
        "chair": "chair" in actor.community_roles,
        "body-chair": target.group_id in actor.chairs,
    }[word]


def test_the_allowed_roles_of_every_action_match_the_table_in_order() -> None:
    assert {action.value: " ".join(list_allowed_relations(action)) for action in Action} == TABLE


@settings(max_examples=3000)
@given(ACTORS, TARGETS)
@example(Actor(True, MEMBER, community_roles=frozenset({"secretary"})), Target(member_id=MEMBER))
def test_the_policy_is_the_table(actor: Actor, target: Target) -> None:
    for action in Action:
        words = TABLE[action.value].split()
        expected = words == ["everyone"] or (actor.admitted and any(applies(w, actor, target) for w in words))

        assert is_allowed(actor, action, target) is expected, action


@given(ACTORS, TARGETS)
def test_people_of_a_tenant_not_admitted_get_help_and_nothing_else(actor: Actor, target: Target) -> None:
    stranger = Actor(
        False, actor.member_id, actor.organisation_id, actor.leads, actor.focal_of, actor.delegate_of,
        actor.chairs, actor.community_roles,
    )  # fmt: skip

    assert [action for action in Action if is_allowed(stranger, action, target)] == [Action.HELP]


def test_an_unconfirmed_person_gets_the_basics_and_no_ballot() -> None:
    anybody = Actor(admitted=True, member_id=MEMBER)
    target = Target(GROUP, ORGANISATION, frozenset({MEMBER}))

    assert {action for action in Action if is_allowed(anybody, action, target)} == {
        Action.HELP,
        Action.BASICS,
    }


@pytest.mark.parametrize("action", Action)
def test_rights_over_one_object_are_none_over_another(action: Action) -> None:
    actor = Actor(
        admitted=True,
        member_id=MEMBER,
        organisation_id=ORGANISATION,
        leads=frozenset({GROUP}),
        focal_of=frozenset({GROUP}),
        delegate_of=frozenset({ORGANISATION}),
        chairs=frozenset({GROUP}),
    )
    own = Target(GROUP, ORGANISATION, frozenset({MEMBER}), MEMBER, frozenset({ORGANISATION}))
    foreign = Target(
        GROUP + 1, ORGANISATION + 1, frozenset({MEMBER + 1}), MEMBER + 1, frozenset({ORGANISATION + 1})
    )
    general = {Action.HELP, Action.BASICS, Action.SEE, Action.OWN_SETTINGS, Action.TAKE_PART}
    of_any = {Action.DRAFT_PLENARY_MOTION, Action.PROPOSE_GROUP}
    for_offices = {
        Action.ADMINISTER, Action.DECIDE, Action.OPEN_PLENARY_VOTE, Action.DRAW_LOT_AS_CHAIR,
        Action.RULE_AS_CHAIR, Action.CERTIFY, Action.CERTIFY_AS_CHAIR, Action.CHANGE_ACTION,
    }  # fmt: skip

    assert is_allowed(actor, action, own) is (action not in for_offices)
    assert is_allowed(actor, action, foreign) is (action in general | of_any)
    assert is_allowed(actor, action, NO_TARGET) is (action in general | of_any)


def test_a_vote_of_a_group_needs_a_lead_and_a_ballot_needs_an_organisation() -> None:
    member = Actor(admitted=True, member_id=MEMBER, organisation_id=ORGANISATION)

    assert can_be_allowed(replace(member, leads=frozenset({GROUP})), Action.OPEN_GROUP_VOTE)
    assert not can_be_allowed(member, Action.OPEN_GROUP_VOTE)
    assert can_be_allowed(member, Action.CAST)
    assert not can_be_allowed(replace(member, organisation_id=None), Action.CAST)


def test_a_related_delegate_may_appoint_the_units_delegate_only_during_a_vacancy() -> None:
    actor = Actor(admitted=True, organisation_id=ORGANISATION + 1, delegate_of=frozenset({ORGANISATION + 1}))
    unit = frozenset({ORGANISATION, ORGANISATION + 1})

    assert is_allowed(
        actor,
        Action.NAME_DELEGATE,
        Target(None, ORGANISATION, unit_organisation_ids=unit, lacks_delegate=True),
    )
    assert not is_allowed(actor, Action.NAME_DELEGATE, Target(None, ORGANISATION, unit_organisation_ids=unit))
    assert not is_allowed(actor, Action.NAME_DELEGATE, Target(None, ORGANISATION, lacks_delegate=True))


@pytest.mark.parametrize("who", Relation)
def test_every_relation_is_used_by_an_action(who: Relation) -> None:
    assert any(who in list_allowed_relations(action) for action in Action)
