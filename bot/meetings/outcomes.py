"""Reads the outcome that somebody has chosen for a decision, or asks them for it (RULES §3).

Plenary never infers an outcome from a decision's text. It follows from counted hands, or the sender chooses
it: in the form, or in answer to “What did the meeting decide?”.
"""

from enum import StrEnum

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import format_submit_label
from bot.commands.params import build_translated_options
from bot.commands.proposals import OPEN_FORM_FIELD, MustAsk, Proposal
from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.hands import HandCount
from bot.domain.refusal import Refusal, blame_parameter
from bot.domain.votes.votes import Result
from bot.meetings.hands import HAND_COUNT_PARAMS


class OutcomeChoice(StrEnum):
    AGREED = "agreed"
    REJECTED = "rejected"
    COUNT_HANDS = "count hands"


_RESULTS_BY_CHOICE = {OutcomeChoice.AGREED: Result.PASSED, OutcomeChoice.REJECTED: Result.NOT_PASSED}
OUTCOME_PARAM = Param(
    "outcome",
    Takes.WORD,
    "Outcome",
    optional=True,
    options=build_translated_options("outcome", OutcomeChoice),
)
OUTCOME_PARAMS = (OUTCOME_PARAM, *HAND_COUNT_PARAMS)
"""They have no keywords and follow the decision's text, so only a form or a button can fill them."""


def has_outcome_inputs(ctx: Context) -> bool:
    """Whether the request has the outcome or the numbers, even if they are empty."""
    return any(param.name in ctx.request.args.by_name for param in OUTCOME_PARAMS)


def get_outcome_choice(decision: Entry) -> OutcomeChoice:
    if decision.count:
        return OutcomeChoice.COUNT_HANDS
    return OutcomeChoice.REJECTED if decision.is_rejected else OutcomeChoice.AGREED


def read_is_rejected(ctx: Context, text: str, count: HandCount | None, before: Entry | None = None) -> bool:
    """Returns whether the proposal was rejected without a show of hands.

    It asks if the request has neither a `count` nor an outcome, and refuses an outcome that contradicts the
    count. In a correction, new hands replace the outcome that the decision had `before`.
    """
    choice = ctx.find_choice("outcome", _RESULTS_BY_CHOICE, ctx.text(OUTCOME_PARAM.name))
    if count is None:
        if choice is None:
            raise MustAsk(_build_question(ctx, text))
        return choice is OutcomeChoice.REJECTED
    is_unchanged = before is not None and choice is get_outcome_choice(before)
    if choice and not is_unchanged and _RESULTS_BY_CHOICE[choice] is not count.result:
        with blame_parameter(OUTCOME_PARAM.name):
            raise Refusal(
                "The outcome that you chose does not match the hands that you counted.",
                remedy="Choose “Count hands”, or clear the numbers.",
            )
    return False


def _build_question(ctx: Context, text: str) -> Proposal:
    l10n = ctx.l10n
    answers = {l10n.name("outcome", choice): {OUTCOME_PARAM.name: choice.value} for choice in OutcomeChoice}
    answers[l10n.name("outcome", OutcomeChoice.COUNT_HANDS)][OPEN_FORM_FIELD] = "yes"
    return Proposal(
        l10n.words("What did the meeting decide?"),
        (l10n.paragraph(text),),
        yes=format_submit_label(ctx.command, l10n),
        answers=answers,
    )
