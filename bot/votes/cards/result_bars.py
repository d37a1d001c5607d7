"""Renders the figures of a vote as bars like those of a poll, and the short result above them.

`Figures` are either the tally of a motion (yes, no and abstain) or a `Contest` between options.
"""

from dataclasses import replace

from bot.domain.counting.figures import Contest, Figures
from bot.domain.expecting import expect
from bot.domain.profiles import Body
from bot.domain.votes.rule import Rule
from bot.domain.votes.votes import Result, Vote
from bot.facts.vote_figures import calculate_figures, find_shown_figures
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Element, OptionRow, OptionRows, Spans, Style, join_sentences, plain
from bot.votes.cards import results
from bot.votes.cards.questions import name_question
from bot.votes.cards.winners import render_winners


def render_bars(rule: Rule, figures: Figures, l10n: Localizer) -> list[Element]:
    """Renders a bar for each option. In a contest, a caption says what the bars count."""
    chart = results.render_chart(rule, figures, l10n)
    rows = tuple(OptionRow(label, count) for label, count in chart.bars)
    if not isinstance(figures, Contest):
        return [OptionRows(rows, figures.yes + figures.no + figures.abstain, l10n.language)]
    # If options are compared in pairs, a full bar means beating all the others.
    total = len(rows) - 1 if figures.count.pairs else figures.cast
    return [l10n.paragraph(chart.title, style=Style.MUTED), OptionRows(rows, total, l10n.language)]


def render_running_tally(tx: Transaction, vote: Vote, l10n: Localizer) -> tuple[Element, ...]:
    """Renders the bars of an open vote, if its rule shows the counts before the close."""
    return tuple(render_bars(vote.rule, calculate_figures(tx, vote), l10n)) if vote.rule.shows_tally else ()


def _find_figures(tx: Transaction, vote: Vote) -> Figures | None:
    """Returns the figures of the result, or None if they may not be shown.

    The figures of a vote with a meeting include the attendance, which is slow to read for each voter's
    message. So the meeting is left out.
    """
    return find_shown_figures(tx, replace(vote, meeting_id=None))


def render_final_bars(tx: Transaction, vote: Vote, l10n: Localizer) -> list[Element]:
    """Renders the bars of a counted vote, unless its figures must stay secret."""
    figures = _find_figures(tx, vote)
    return [] if figures is None else render_bars(vote.rule, figures, l10n)


def build_result_title(vote: Vote, l10n: Localizer) -> str:
    """Returns the outcome and the question as a title, such as “Passed: Buy the lathe?”."""
    sentence = plain(results.name_outcome(expect(vote.result), l10n))
    # The title adds its own colon, so the outcome loses its full stop and anything from a colon on.
    before_colon, _, _ = sentence.rstrip(".").partition(":")
    outcome = before_colon.strip()
    return l10n.words("{outcome}: {question}", outcome=outcome, question=name_question(vote.rule, l10n))


def render_result_body(tx: Transaction, vote: Vote, l10n: Localizer) -> list[Element]:
    """Renders the result of a counted vote, without repeating what `build_result_title` says.

    The title is enough for a motion that passed or was rejected, so it only gets notes: that it missed a
    two-thirds majority, that the secretariat entered ballots, or that profiles were merged. `render_winners`
    is empty unless the vote is part of an election.
    """
    figures = _find_figures(tx, vote)
    count_notes = results.describe_count_notes(tx, vote, l10n)
    if figures is None or isinstance(figures, Contest):
        outcome = results.describe_count(tx, vote, l10n)
    elif vote.result in (Result.PASSED, Result.NOT_PASSED):
        outcome = join_sentences(results.describe_missed_two_thirds(tx, vote, l10n), count_notes)
    else:
        outcome = join_sentences(results.name_outcome(expect(vote.result), l10n), count_notes)
    summary = join_sentences(outcome, results.describe_challenge(tx, vote, l10n))
    body: list[Element] = [l10n.paragraph(*summary)] if summary else []
    body += results.render_outage_note(tx, vote, l10n)
    body += render_winners(tx, vote, l10n)
    if figures is not None:
        body += render_bars(vote.rule, figures, l10n)
    return body


def describe_final_turnout(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    """Says how many have voted.

    It says “organisations” unless the voters are people or the holders of seats.
    """
    figures = _find_figures(tx, vote)
    if figures is None:
        return ()
    if vote.rule.personal or vote.rule.body == Body.SEATS:
        return l10n.count(
            "{count} of {eligible} voted",
            "{count} of {eligible} voted",
            figures.cast,
            eligible=figures.eligible,
        )
    return l10n.count(
        "{count} of {eligible} organisations voted",
        "{count} of {eligible} organisations voted",
        figures.cast,
        eligible=figures.eligible,
    )
