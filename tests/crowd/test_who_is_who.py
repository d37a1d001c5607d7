"""Invariant 12 finds each fault that is planted in the rules of identity, and excuses what they allow."""

from datetime import timedelta
from functools import partial

import pytest

from bot.facts import lookalikes
from bot.people import identity_rules, merging
from tests.crowd.founding import add_lookalike, add_person
from tests.crowd.moves import list_inbox, sign_in_by_code
from tests.crowd.scenes import CLUB, CLUSTER, Fault, Scene, list_breaches
from tests.crowd.screens import CODE, Person
from tests.crowd.sitting import Sitting

pytestmark = pytest.mark.slow
MEMBER = 6
"""Farid's position in the crowd. He is in Slack, has no office, and is a delegate in the Cluster."""


def sit(lead: Sitting, person: Person | int) -> Sitting:
    return Sitting(lead.crowd, lead.crowd.people[person] if isinstance(person, int) else person, lead.dice)


def name_profile(sitting: Sitting) -> str:
    return f"#{sitting.crowd.world.find_member_id(sitting.person)}"


def say(sitting: Sitting, line: str) -> str:
    act = sitting.agree(sitting.type(line))
    assert not act.is_refused, act.screen.text
    return act.screen.text


def come_from_teams(lead: Sitting) -> Sitting:
    twin = sit(lead, add_lookalike(lead.crowd, lead.dice, "twin", lead.crowd.people[MEMBER]))
    twin.type("home")
    return twin


def open_vote(lead: Sitting) -> None:
    say(sit(lead, 0), "motion plenary “Buy a lathe?” closes in 9d")
    say(sit(lead, 0), "open 1")


def agree_to_change(sitting: Sitting) -> None:
    sitting.crowd.world.rest()
    question = sitting.read(next(one for one in list_inbox(sitting) if "yours?" in one().title))
    assert sitting.take(question, question.screen.offers[0]).facts


def wait_four_days(lead: Sitting) -> None:
    lead.crowd.world.pass_time(lead.crowd.world.now + timedelta(days=4))


def vote_twice(lead: Sitting) -> None:
    twin = come_from_teams(lead)
    open_vote(lead)
    say(sit(lead, MEMBER), "vote 1 yes")
    twin.type("vote 1 yes")


def check_in_twice(lead: Sitting) -> None:
    twin = come_from_teams(lead)
    world = lead.crowd.world
    world.pass_time(world.read(lambda tx: tx.meetings.get(1)).starts_at + timedelta(minutes=1))
    say(sit(lead, MEMBER), "attend 1 in")
    twin.type("attend 1 in")


def represent_two_organisations(lead: Sitting) -> None:
    twin, secretary = come_from_teams(lead), sit(lead, 0)
    twin.type("organisation Harbour Aid")
    for line in (
        f"confirm {name_profile(twin)}",
        f"delegate “Harbour Aid” {name_profile(twin)} letter “mail”",
    ):
        secretary.agree(secretary.type(line))
    for sitting in (twin, sit(lead, MEMBER), secretary):
        sitting.type("attend 1 in")
    open_vote(lead)


def merge_during_vote(lead: Sitting) -> None:
    """The secretary has first declared the two profiles different, which excuses their two places."""
    twin, member = come_from_teams(lead), sit(lead, MEMBER)
    say(sit(lead, 0), f"not-same {name_profile(twin)}")
    open_vote(lead)
    say(sit(lead, 0), f"same {name_profile(twin)} as {name_profile(member)}")
    agree_to_change(member)
    agree_to_change(twin)


def merge_two_people(lead: Sitting) -> None:
    """Both are silent."""
    say(sit(lead, 0), f"same {name_profile(sit(lead, MEMBER))} as {name_profile(sit(lead, 7))}")
    wait_four_days(lead)


def admit_namesake(lead: Sitting) -> None:
    namesake = sit(lead, add_lookalike(lead.crowd, lead.dice, "namesake", lead.crowd.people[MEMBER]))
    question = namesake.type("home")
    namesake.take(question, question.screen.offers[0])
    agree_to_change(sit(lead, MEMBER))


def try_code(secretary: Sitting, invited: Person) -> None:
    (code,) = CODE.findall(say(secretary, f"show-code {invited.mail}"))
    secretary.agree(secretary.type(f"link {code}"))
    sign_in_by_code(secretary, code)


def paste_own_code(lead: Sitting) -> None:
    invited = add_person(lead.crowd, lead.dice, platform="mail")
    say(sit(lead, 0), f"invite {invited.name} {invited.mail}")
    try_code(sit(lead, 0), invited)


def vote_for_silent_member(lead: Sitting) -> None:
    secretary, member = sit(lead, 0), lead.crowd.people[MEMBER]
    open_vote(lead)
    say(secretary, f"invite {member.name} {member.mail}")
    wait_four_days(lead)
    try_code(secretary, member)
    secretary.act("types", "vote 1 yes", partial(lead.crowd.browser.type, secretary.person, "/wg vote 1 yes"))


def rename_in_slack(lead: Sitting) -> None:
    member = sit(lead, MEMBER)
    lead.crowd.chat.rename(member.person, lead.person.name)
    member.type("home")


def suspect_nobody(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(lookalikes, "find_pair", lambda *_: None)


def keep_both_places(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(merging, "keep_one_place", lambda *_: None)


def ask_nobody(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(identity_rules, "_list_to_ask", lambda *_: [])


def wait_one_day(patch: pytest.MonkeyPatch) -> None:
    patch.setattr("bot.people.cards.account_changes.ANSWER_PERIOD", timedelta(days=1))


def forget_issuer(patch: pytest.MonkeyPatch) -> None:
    find_invited = identity_rules.find_invited
    patch.setattr(
        identity_rules,
        "find_invited",
        lambda tx, code, sender: find_invited(tx, {**code, "issuer": 0}, sender),
    )


def limit_no_account(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(identity_rules, "_limit_accounts", lambda *_, **__: None)


def give_any_name(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(identity_rules, "find_name_holder", lambda *_: None)


FAULTS: list[tuple[Scene, Fault, str]] = [
    (vote_twice, suspect_nobody, "two profiles in the voter list of vote N"),
    (check_in_twice, suspect_nobody, "two profiles in the attendance of session N"),
    (merge_during_vote, keep_both_places, "one profile twice in the voter list of vote N"),
    (merge_two_people, ask_nobody, "an account acts as another person"),
    (merge_two_people, wait_one_day, "an account acts as another person"),
    (paste_own_code, forget_issuer, "an account acts as another person"),
    (vote_for_silent_member, limit_no_account, "votes for another person: SILENT"),
    (rename_in_slack, give_any_name, "takes a member's name: home"),
]


@pytest.mark.parametrize(("scene", "fault", "name"), FAULTS)
def test_invariant_12_finds_its_fault(scene: Scene, fault: Fault, name: str) -> None:
    assert f"invariant 12: {name}" in map(str, list_breaches(scene, fault))


def test_invariant_12_finds_one_delegate_of_two_organisations() -> None:
    breaches = list_breaches(represent_two_organisations, suspect_nobody, CLUSTER)

    assert "invariant 12: two profiles in the voter list of vote N" in map(str, breaches)


@pytest.mark.lab
@pytest.mark.parametrize(
    "scene", [*dict.fromkeys(scene for scene, _, _ in FAULTS), admit_namesake, represent_two_organisations]
)
def test_a_scene_without_its_fault_breaks_no_invariant(scene: Scene) -> None:
    assert list_breaches(scene, plan=CLUSTER if scene is represent_two_organisations else CLUB) == []
