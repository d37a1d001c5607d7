"""The running counts of a quick poll are those of its answers."""

import asyncio
import random
from collections.abc import Sequence
from functools import partial

import pytest
from sqlalchemy import update

from bot.domain.votes.quick_polls import PollSettings, QuickPoll, count_answers
from bot.ports import Transaction
from bot.requests import Hints
from store.quick_polls import delete_poll_counts
from store.schema.votes import quick_counts
from tests.store.scene import DAY, START, Database, account, delegate, group_id, on_both, private

PEOPLE = 4


def ask_poll(tx: Transaction) -> QuickPoll:
    for number in range(PEOPLE):
        delegate(tx, f"Voter {number}", f"Organisation {number}")
    tx.accounts.record_use(account("Voter 0"), private("Voter 0"), Hints())
    return tx.quick_polls.add(1, "Tea?", ["Black", "Green", "No"], START + DAY, conversation_id=1)


def count(database: Database, poll: QuickPoll) -> tuple[int, Sequence[int]]:
    people, counts = database.read(lambda tx: tx.quick_polls.tally(poll))
    return people, tuple(counts)


@on_both
def test_answers_changed_and_taken_back_at_the_same_moment_are_counted_once(database: Database) -> None:
    poll = database.run(ask_poll)
    dice = random.Random(7)
    presses = [(dice.randint(1, PEOPLE), dice.sample((1, 2, 3), dice.randint(0, 2))) for _ in range(40)]

    async def press_all() -> None:
        works = (lambda tx, press=press: tx.quick_polls.set_answer(poll.id, *press) for press in presses)
        await asyncio.gather(*map(database.submit, works))

    database._loop.run(press_all())

    answers = database.read(lambda tx: tx.quick_polls.answers(poll.id))
    assert answers
    assert count(database, poll) == (len(answers), count_answers(poll, answers.values()))


@on_both
@pytest.mark.parametrize("is_erased", [True, False])
def test_somebody_who_is_erased_or_merged_no_longer_counts(database: Database, is_erased: bool) -> None:
    poll = database.run(ask_poll)
    database.run(lambda tx: [tx.quick_polls.set_answer(poll.id, member, [member]) for member in (1, 2, 3)])

    database.run(lambda tx: tx.erasures.erase(2, "Gone") if is_erased else tx.merge_members(2, 3))
    database.run(lambda tx: tx.quick_polls.set_answer(poll.id, 4, [1]))

    assert count(database, poll) == (3, (2, 0, 1))


@on_both
def test_open_polls_are_listed_first_and_the_others_by_when_they_ended(database: Database) -> None:
    def ask(tx: Transaction, days: int) -> int:
        closes_at = START + days * DAY
        training = group_id(tx, "training")
        return tx.quick_polls.add(
            1, "Tea?", ["Yes", "No"], closes_at, conversation_id=1, group_id=training
        ).id

    database.run(ask_poll)  # it has no group
    first_open, closed_early, second_open, expired = database.run(
        lambda tx: [ask(tx, n) for n in (9, 9, 5, 1)]
    )
    database.now = START + 2 * DAY
    database.run(lambda tx: tx.quick_polls.close(closed_early))

    polls = database.read(lambda tx: tx.quick_polls.list_open_first(1, (), 9, offset=0, group_id=None))

    assert [poll.id for poll in polls] == [second_open, first_open, closed_early, expired]


@on_both
def test_a_reopened_poll_is_counted_again(database: Database) -> None:
    poll = database.run(ask_poll)
    database.run(lambda tx: tx.quick_polls.set_answer(poll.id, 1, [2]))
    database.run(lambda tx: tx.quick_polls.close(poll.id))
    database.run(lambda tx: tx._sql.execute(update(quick_counts).values(people=-1)))

    database.run(lambda tx: tx.quick_polls.reopen(poll))

    assert count(database, poll) == (1, (0, 1, 0))


@on_both
@pytest.mark.parametrize("several", [False, True])
def test_the_names_of_an_option_are_not_those_of_a_similar_number(database: Database, several: bool) -> None:
    database.run(ask_poll)
    options = [f"Table {number}" for number in range(1, 13)]
    poll = database.run(
        lambda tx: tx.quick_polls.add(
            1, "Where?", options, START + DAY, conversation_id=1, settings=PollSettings(several)
        )
    )
    answers = {1: [12], 2: [1, 2, 11] if several else [2], 3: [1], 4: [2]}
    database.run(lambda tx: [tx.quick_polls.set_answer(poll.id, *answer) for answer in answers.items()])

    names = database.read(lambda tx: [tx.quick_polls.list_some_voter_names(poll, n) for n in (2, 3, 12)])

    assert names == [["Voter 1", "Voter 3"], [], ["Voter 0"]]


@on_both
@pytest.mark.parametrize("batched", [True, False])
def test_the_last_place_goes_to_one_of_many_and_the_others_keep_their_answer(
    database: Database, batched: bool
) -> None:
    people = range(1, 201)

    def prepare(tx: Transaction) -> QuickPoll:
        ask_poll(tx)
        for number in people[PEOPLE:]:
            delegate(tx, f"Helper {number}", "Organisation 0")
        settings = PollSettings(places=10)
        poll = tx.quick_polls.add(
            1, "Who?", ["Bar", "Door"], START + DAY, conversation_id=1, settings=settings
        )
        for member in people[-10:]:
            tx.quick_polls.set_answer(poll.id, member, [2])
        delete_poll_counts(tx._sql, people[-1])  # as an erasure does
        return poll

    poll = database.run(prepare)

    def press(member: int, tx: Transaction) -> bool:
        tx.quick_polls.lock_shared(poll.id)
        tx.quick_polls.lock_places(poll, member)
        return tx.quick_polls.set_answer(poll.id, member, [1], poll.places)

    async def press_all() -> list[bool]:
        order = random.Random(7).sample(people, len(people))
        return await asyncio.gather(*(database.submit(partial(press, one), batched=batched) for one in order))

    accepted = database._loop.run(press_all())

    answers = database.read(lambda tx: tx.quick_polls.answers(poll.id))
    assert sum(accepted) == [*answers.values()].count((1,)) == 10
    assert answers.keys() >= {*people[-10:]}
    assert count(database, poll) == (len(answers), count_answers(poll, answers.values()))
