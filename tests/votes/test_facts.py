"""Facts about stored votes: which are open, who can still act, and what is endorsed."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import timedelta
from unittest.mock import Mock

import pytest

from bot.domain.counting.figures import count_figures
from bot.domain.expecting import expect
from bot.domain.groups.groups import Role
from bot.domain.people.delegations import Rank
from bot.domain.people.people import Member
from bot.domain.profiles import Kind
from bot.domain.prompts.prompts import FINAL_DAY_WINDOW
from bot.domain.votes.consensus import OBJECTION_PERIOD
from bot.domain.votes.endorsements import EndorsementSubject
from bot.domain.votes.history import StepKind
from bot.domain.votes.votes import Result, Vote, VoteState
from bot.facts import endorsements, vote_figures
from bot.facts import votes as facts
from bot.ports import Transaction
from bot.views import plain
from bot.votes.cards.results import describe_outcome
from tests.rigs.office import WORDS, Office
from tests.rigs.timely import Timely
from tests.store import scene
from tests.votes import running

CALL = replace(scene.RULE, kind=Kind.CONSENSUS)
INSTANT = timedelta(microseconds=1)


@dataclass
class Held:
    """A consensus call of the training group, with an organisation on its roll and its people."""

    office: Office
    number: int
    people: dict[str, Member]

    def asks[T](self, question: Callable[[Transaction, Vote], T]) -> T:
        return self.office.do(lambda tx: question(tx, expect(tx.votes.get(self.number))))

    def objects(self, name: str) -> None:
        def objected(tx: Transaction, vote: Vote) -> None:
            (unit,) = vote.rule.units
            tx.vote_history.add_step(vote.id, StepKind.OBJECTED, self.people[name].id, unit, "Too early")

        self.asks(objected)

    def who_may_withdraw(self) -> set[str]:
        def able(tx: Transaction, vote: Vote) -> set[int | None]:
            (objection,) = facts.read_consensus_call(tx, vote).objections
            who = facts.find_who_may_withdraw(tx, vote, objection)
            return {who.member_id, *who.voters}

        found = self.asks(able)
        return {name for name, member in self.people.items() if member.id in found}


def hold_call(office: Office) -> Held:
    def founded(tx: Transaction) -> tuple[int, dict[str, Member]]:
        home, training = scene.organisation(tx, "Harbour Relief"), scene.group_id(tx)
        people = {rank.value: scene.delegate(tx, rank.value, home.name, rank) for rank in Rank}
        for role in (Role.REPRESENTATIVE, Role.OBSERVER, Role.LEAD):
            people[role.value] = scene.person(tx, role.value, home)
            tx.memberships.join(training, people[role.value].id, home.id, role, founder=True)
        return scene.open_vote(tx, scene.unit_of(home), rule=CALL).id, people

    return Held(office, *office.do(founded))


@pytest.mark.parametrize("objected", [False, True])
def test_a_consensus_call_is_open_until_its_deadline_or_an_objection_times_out(
    office: Office, objected: bool
) -> None:
    held = hold_call(office)
    if objected:
        held.objects("representative")
    held.office.now += (OBJECTION_PERIOD if objected else scene.DAY) - INSTANT

    assert held.asks(facts.is_open)
    assert [vote.id for vote in held.office.do(facts.list_open_votes)] == [held.number]
    held.office.now += INSTANT
    assert not held.asks(facts.is_open)
    assert held.office.do(facts.list_open_votes) == []


def test_a_vote_that_is_suspended_is_not_open(office: Office) -> None:
    held = hold_call(office)
    held.asks(lambda tx, vote: tx.votes.set_state(vote.id, VoteState.SUSPENDED))

    assert held.office.do(lambda tx: facts.find_open_vote(tx, held.number)) is None


def test_voters_and_representatives_of_the_roll_may_object_and_nobody_else(office: Office) -> None:
    held = hold_call(office)
    able = {m.name for m in held.asks(facts.list_people_on_roll)}

    assert able == {"delegate", "alternate", "representative"}
    for name, member in held.people.items():
        assert (held.asks(lambda tx, vote, m=member: facts.find_represented_unit(tx, vote, m)) is None) == (
            name not in able
        )


def test_the_delegate_can_always_withdraw_an_objection_and_its_author_until_they_leave(
    office: Office,
) -> None:
    held = hold_call(office)
    held.objects("representative")

    assert held.who_may_withdraw() == {"representative", "delegate"}
    held.asks(lambda tx, vote: tx.memberships.leave(vote.group_id, held.people["representative"].id))
    assert held.who_may_withdraw() == {"delegate"}


def test_whoever_opened_a_call_and_the_groups_leads_are_asked_to_put_it_to_a_vote(office: Office) -> None:
    held = hold_call(office)
    lead, chair = held.people["lead"].id, held.people["observer"].id

    assert held.asks(lambda tx, vote: facts.list_possible_movers(tx, vote) == [vote.mover_id, lead])
    held.asks(lambda tx, vote: tx.vote_history.add_step(vote.id, StepKind.OPENED, chair))
    assert held.asks(facts.list_possible_movers) == [chair, lead]


def test_the_alternate_is_asked_for_a_ballot_on_the_last_day_only(office: Office) -> None:
    held = hold_call(office)

    def asked(tx: Transaction, vote: Vote) -> set[str]:
        (unit,) = tx.rolls.of_vote(vote.id)
        return {name for name, one in held.people.items() if facts.is_asked_to_vote(tx, vote, unit, one)}

    held.asks(lambda tx, vote: tx.votes.set_deadline(vote.id, tx.now + FINAL_DAY_WINDOW + INSTANT))
    assert held.asks(asked) == {"delegate"}
    held.office.now += INSTANT
    assert held.asks(asked) == {"delegate", "alternate"}


def test_of_an_output_the_latest_version_is_shown_and_earlier_ones_that_are_endorsed(office: Office) -> None:
    """An endorsement only applies to its version."""

    def endorsed(tx: Transaction, subject: EndorsementSubject) -> None:
        rule = replace(scene.RULE, body="plenary", endorses=True, subject=str(subject))
        vote = scene.open_vote(tx, rule=rule, group="global-meeting")
        tx.votes.close(vote.id, tx.now, Result.PASSED)
        tx.votes.set_state(vote.id, VoteState.CERTIFIED)

    def shown(tx: Transaction) -> list[tuple[int, bool]]:
        author = scene.person(tx, "Author")
        output = tx.outputs.add(scene.group_id(tx), "Glossary", "", author.id)
        for _ in range(3):
            output = tx.outputs.add_version(output.id, "", author.id)
        for version in (1, 3):
            endorsed(tx, EndorsementSubject.of_output(output, version))
        found = endorsements.list_endorsements(tx, output)
        return [(subject.version, one.is_endorsed) for subject, one in found.items()]

    assert office.do(shown) == [(4, False), (3, True), (1, True)]


def test_the_messages_about_a_result_share_one_count_and_read_no_single_ballots(
    timely: Timely, monkeypatch: pytest.MonkeyPatch
) -> None:
    running.begin(timely)
    timely.says("ana", "vote 1 no")
    assert timely.do(lambda tx: vote_figures.calculate_figures(tx, facts.read_vote(tx, 1))).cast == 1
    timely.says("ana", "vote 1 yes")
    timely.later(days=6)
    vote_figures._count_figures.cache_clear()  # the close has already counted
    spy = Mock(wraps=count_figures)
    monkeypatch.setattr("bot.facts.vote_figures.count_figures", spy)
    for slow in ("ballots.Ballots.list_current", "attendance.Attendance.of_meeting"):
        monkeypatch.delattr(f"store.{slow}")
    vote = replace(timely.do(lambda tx: facts.read_vote(tx, 1)), meeting_id=1)

    lines = {timely.do(lambda tx: plain(describe_outcome(tx, vote, WORDS("en")))) for _ in range(3)}

    assert lines == {"Passed. 1 for, 0 against, 0 abstained."}
    assert spy.call_count == 1
