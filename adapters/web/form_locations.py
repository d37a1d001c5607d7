"""Builds a submitted form again, so that it can be shown with its values after a refusal.

Each form has a hidden field `at` that says where it was: "votes/12" for a vote's page, "answers/TOKEN" for a
stored answer, or the path of a form for a new vote.
"""

from __future__ import annotations

from collections.abc import Iterator

from adapters.web import stored_answers
from adapters.web.pages import new_vote
from adapters.web.visits import RELATIVE_BASE_URL, Visit
from bot.domain.votes import stamps
from bot.domain.votes.remarks import RemarkKind
from bot.domain.votes.votes import UNOPENED_STATES
from bot.facts import votes as facts
from bot.ports import Transaction
from bot.views import Form
from bot.votes.cards import ballot_forms, remark_forms


def find_form(tx: Transaction, at: str, command: str, visit: Visit) -> Form | None:
    """Returns the form for `command` on the page `at`, or None if it cannot be rebuilt."""
    return next((form for form in _list_forms(tx, at, visit) if form and form.command == command), None)


def _list_forms(tx: Transaction, at: str, visit: Visit) -> Iterator[Form | None]:
    """Yields the forms of the page `at`, and None in place of one that is not available."""
    if new_vote.is_vote_form_location(at):
        yield new_vote.find_form(tx, at, visit)
    page, _, page_id = at.partition("/")
    if page == "answers":
        answer = stored_answers.find_answer(tx, page_id, visit)
        view = answer.reply.view if answer else None
        yield (answer.form if answer else None) or (view if isinstance(view, Form) else None)
    vote = tx.votes.get(stamps.parse_vote_number(page_id)) if page == "votes" and visit.is_confirmed else None
    if vote is None or vote.state in UNOPENED_STATES:
        return
    yield from (remark_forms.build_remark_form(vote, kind, visit.l10n) for kind in RemarkKind)
    if visit.member and facts.find_open_vote(tx, vote.id):
        unit_and_rank = tx.voters.find_unit_of(vote, visit.member.id)
        yield (
            ballot_forms.build_ballot_form(tx, [(vote, *unit_and_rank)], visit.l10n, RELATIVE_BASE_URL)
            if unit_and_rank
            else None
        )
