"""What an open ballot says about candidates who have withdrawn."""

from __future__ import annotations

from dataclasses import replace

from bot.domain.community import choose_name
from bot.domain.profiles import BallotForm, Secrecy
from bot.domain.votes.quorum import count_ballots_to_quorum
from bot.domain.votes.rule import QUESTION_KEY, Option
from bot.domain.votes.votes import MIN_BALLOTS_FOR_FULL_RESULT, Vote
from bot.facts import elections as facts
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Spans, Text


def mark_withdrawn(tx: Transaction, vote: Vote, l10n: Localizer) -> Vote:
    """The vote for display, with a mark on each option whose candidate has withdrawn."""
    withdrawn = facts.list_withdrawn_option_keys(tx, vote)

    def mark(option: Option) -> Option:
        label = l10n.words("{name} (withdrawn)", name=choose_name(option.names, l10n.language))
        return replace(option, names=((l10n.language, label),))

    options = tuple(mark(option) if option.key in withdrawn else option for option in vote.rule.options)
    return replace(vote, rule=replace(vote.rule, options=options))


def render_withdrawn(tx: Transaction, vote: Vote, l10n: Localizer) -> list[Text]:
    words = say_withdrawn(tx, vote, l10n)
    return [l10n.paragraph(*words)] if words else []


def say_withdrawn(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    """Who has withdrawn, and where their votes go. Empty if nobody has."""
    withdrawn = _list_names(tx, vote, l10n)
    if not withdrawn:
        return ()
    rule, count, names = vote.rule, len(withdrawn), ", ".join(withdrawn)
    is_secret, voters = rule.secrecy is not Secrecy.OPEN, len(rule.units)
    has_next = (
        rule.kind.ballot_form is BallotForm.ORDER and not rule.is_choice_of_two and count < len(rule.options)
    )
    if not has_next or (is_secret and voters < MIN_BALLOTS_FOR_FULL_RESULT):
        return l10n.count("{names} has withdrawn.", "{names} have withdrawn.", count, names=names)
    if not is_secret or count_ballots_to_quorum(rule.quorum, voters, 0) >= MIN_BALLOTS_FOR_FULL_RESULT:
        return l10n.count(
            "{names} has withdrawn. Votes for this candidate will be transferred to each "
            "voter’s next choice.",
            "{names} have withdrawn. Votes for these candidates will be transferred to each "
            "voter’s next choice.",
            count,
            names=names,
        )
    return l10n.count(
        "{names} has withdrawn. Votes for this candidate will be transferred to each voter’s next choice, "
        "provided that at least {least} votes are cast in total.",
        "{names} have withdrawn. Votes for these candidates will be transferred to each voter’s next "
        "choice, provided that at least {least} votes are cast in total.",
        count,
        names=names,
        least=MIN_BALLOTS_FOR_FULL_RESULT,
    )


def _list_names(tx: Transaction, vote: Vote, l10n: Localizer) -> list[str]:
    if any(
        veil.over == QUESTION_KEY for veil in vote.rule.veils
    ):  # the question names an unopposed candidate
        candidate = tx.elections.find_candidate_to_confirm(vote.id)
        return (
            [facts.name_candidate(tx, candidate)] if candidate and facts.has_withdrawn(tx, candidate) else []
        )
    keys = facts.list_withdrawn_option_keys(tx, vote)
    return [choose_name(vote.rule.option(key).names, l10n.language) for key in keys]
