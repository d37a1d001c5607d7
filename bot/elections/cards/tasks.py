"""The secretariat's tasks about seats: one for each kind of seat that needs an election."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from bot.domain.elections.seats import TERM_END_MARGIN, list_due_seats
from bot.domain.expecting import expect
from bot.domain.people.delegations import Seat
from bot.domain.prompts.desk import TaskKind
from bot.elections.cards.seats import (
    build_call_buttons,
    build_vacancy_buttons,
    name_ending_terms,
    summarise_seats,
)
from bot.elections.due_seats import group_equal_seats
from bot.facts.tasks import Task
from bot.phrases import Localizer
from bot.ports import Transaction


def list_seat_tasks(tx: Transaction, l10n: Localizer) -> Iterator[Task]:
    """Terms that end, and new vacancies. An older vacancy is no task, because it may be intended."""
    kinds = [due for seats in group_equal_seats(tx) if (due := list_due_seats(seats, tx.now))]
    vacated = _list_recently_vacated(tx, [seat for due in kinds for seat in due if seat.holder_id is None])
    for due in kinds:
        about = (tx.groups.get(due[0].group_id).title_in(l10n.language),)
        if held := [seat for seat in due if seat.holder_id is not None]:
            until = min(expect(seat.until) for seat in held)
            buttons = build_call_buttons(tx, due, l10n.words("Call an election"))
            yield Task(TaskKind.ROLES, name_ending_terms(tx, held, l10n), about, until, buttons)
        elif any(seat.slug in vacated for seat in due):
            title = l10n.words("Vacant: {seat}", seat=summarise_seats(tx, [seat.slug for seat in due], l10n))
            yield Task(TaskKind.ROLES, title, about, buttons=build_vacancy_buttons(tx, due[0], due, l10n))


def _list_recently_vacated(tx: Transaction, seats: Sequence[Seat]) -> set[str]:
    terms = (term for group_id in {seat.group_id for seat in seats} for term in tx.seats.terms(group_id))
    return {term.seat for term in terms if term.ended_at and tx.now < term.ended_at + TERM_END_MARGIN}
