"""A member outside the channel hears once of the group's vote, also if somebody else casts it."""

from __future__ import annotations

import pytest

from bot.domain.expecting import expect
from bot.domain.groups.groups import Role
from bot.facts.prompts import replan_prompts
from bot.facts.votes import GROUP_NOTICE
from bot.ports import Transaction
from bot.prompts.kinds import render_afterwards
from bot.views import Card
from tests.prompts.prompted import Prompted
from tests.rigs.office import WORDS, find_group

pytestmark = pytest.mark.slow


@pytest.fixture
def group(with_ana: Prompted) -> Prompted:
    """Ana votes for A, and her colleague Al is in the group."""
    with_ana.wants_fewer = False
    with_ana.person("al", "A", roles=("representative",))
    return with_ana


def read(office: Prompted, user: str) -> list[str]:
    return [one.text for one in office.platform.sent if one.user == user and "Buy tents?" in one.text]


def test_a_colleague_hears_once_and_the_message_becomes_the_result(group: Prompted) -> None:
    group.opens("Buy tents?", "in 3d")
    group.later(hours=1)
    group.does("clerk", "extend 1 by 1 day because Floods")
    group.says("ana", "vote 1 yes")
    group.later(days=12)

    def render(tx: Transaction) -> Card:
        (planned,) = tx.deliveries.list_about([GROUP_NOTICE], 1)
        reader = tx.people.member(expect(planned.prompt.member_id))
        return expect(render_afterwards(tx, planned.prompt, reader, WORDS("en"), ""))

    (notice,) = [text for text in read(group, "al") if "Floods" not in text]
    assert "Training votes: Buy tents?" in notice
    assert "ana votes for A, until" in notice
    assert "Passed" in repr(group.do(render))
    assert not any("Training votes" in text for text in read(group, "ana"))


def test_everybody_reads_what_is_true_for_them(group: Prompted) -> None:
    group.person("alt", "A", "alternate")
    group.person("olga", "O", roles=("observer",))
    group.person("stranger", "A")
    lone = group.person("lone", "L")
    group.wants_fewer = True
    group.person("quiet", "A", roles=("representative",))

    def join(tx: Transaction) -> None:
        organisation_id = expect(tx.people.member(lone).organisation_id)
        tx.memberships.join(find_group(tx).id, lone, organisation_id, Role.REPRESENTATIVE, founder=True)

    group.do(join)
    group.opens("Buy tents?")
    group.later(hours=1)

    assert "ana votes for A" in read(group, "alt")[0]
    assert "You have no vote in it." in read(group, "olga")[0]
    assert "Nobody votes for L yet." in read(group, "lone")[0]
    assert read(group, "stranger") == read(group, "quiet") == []


def test_somebody_who_joins_hears_of_the_open_vote(group: Prompted) -> None:
    group.opens("Buy tents?")
    group.later(days=1)
    group.person("new", "A", roles=("representative",))
    group.do(replan_prompts)
    group.later(days=1)

    assert len(read(group, "new")) == len(read(group, "al")) == 1


def test_a_consensus_call_reaches_those_who_cannot_object_too(group: Prompted) -> None:
    group.person("olga", "O", roles=("observer",))
    group.open_motion("clerk", "training “Buy tents?” as consensus-call")
    group.later(days=1)

    (notice,), (call,) = read(group, "olga"), read(group, "al")
    assert "Training decides: agreed" in notice
    assert "You can object" in call
