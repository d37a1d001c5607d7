"""The whole count of a vote between options: stages, ties and tables."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from fractions import Fraction

from bot.domain.counting.count import (
    Count,
    PairwiseResults,
    SettledBy,
    Stage,
    Tie,
    TieSubject,
    TransferReason,
)
from bot.domain.counting.figures import Contest
from bot.domain.votes.rule import Rule
from bot.phrases import Localizer
from bot.views import Element, Spans, Style, Table, Text
from bot.votes.cards.ballots import name_options, name_with_letter

ACROSS = 10
"""Maximum number of columns in a table: half of Slack's limit, and as many as fit on a phone."""


def render_count(rule: Rule, contest: Contest, l10n: Localizer) -> list[Element]:
    """The whole count. Text comes before tables, because a message that is too long loses its end."""
    count = contest.count
    elements: list[Element] = [*_render_quota(contest, l10n)]
    if contest.protected_winners:
        kept = name_options(rule, contest.protected_winners, l10n)
        elements.append(l10n.text("Already elected and not affected by the recount: {names}.", names=kept))
    staged = len(count.stages) > 1
    if staged:
        stages = (_describe_stage(rule, at, stage, l10n) for at, stage in enumerate(count.stages, 1))
        elements.append(l10n.text("Stages of the count", Style.HEADING))
        elements.append(l10n.paragraph("\n".join(stages)))
    if count.ties:
        elements.append(l10n.paragraph("\n".join(_describe_tie(rule, tie, l10n) for tie in count.ties)))
    if count.lot:
        elements.append(l10n.text("Random draw key (RFC 3797): {key}", Style.MUTED, key=count.lot))
    if staged:
        elements += _render_totals(rule, count, l10n)
    if count.pairs:
        elements += _render_pairs(rule, count.ranking, count.pairs, l10n)
    return elements


def _render_quota(contest: Contest, l10n: Localizer) -> Iterator[Text]:
    count = contest.count
    if count.quota is not None and count.valid:
        yield l10n.count_text(
            "Quota: {quota}, based on {valid} ballots for {count} seat.",
            "Quota: {quota}, based on {valid} ballots for {count} seats.",
            count.seats,
            quota=count.quota,
            valid=count.valid,
        )
    if contest.unusable:
        yield l10n.text("Ballots without a valid ranking: {number}.", number=contest.unusable)


def _describe_stage(rule: Rule, number: int, stage: Stage, l10n: Localizer) -> str:
    words = [l10n.words("Stage {number}:", number=number), _describe_transfer(rule, stage, l10n)]
    if stage.elected:
        words.append(l10n.words("Elected: {names}.", names=name_options(rule, stage.elected, l10n)))
    return " ".join(words)


def _describe_transfer(rule: Rule, stage: Stage, l10n: Localizer) -> str:
    transfer = stage.transfer
    if transfer is None:
        return l10n.words("first preferences.")
    option = name_options(rule, [transfer.candidate], l10n)
    votes = _write_votes(transfer.votes, l10n)
    if transfer.reason is TransferReason.SURPLUS:
        return l10n.words(
            "the surplus votes for {option} ({votes}) are transferred.", option=option, votes=votes
        )
    return l10n.words("{option} is eliminated. Votes transferred: {votes}.", option=option, votes=votes)


def _describe_tie(rule: Rule, tie: Tie, l10n: Localizer) -> str:
    tied = name_options(rule, tie.candidates, l10n)
    match tie.settled:
        case SettledBy.STAGE:
            return l10n.words(
                "The tie between {options} at stage {stage} was broken using their totals at stage {by}.",
                stage=tie.stage,
                options=tied,
                by=tie.by_stage or 0,
            )
        case SettledBy.LOT if tie.over is TieSubject.EXCLUSION:
            return l10n.words(
                "The tie between {options} at stage {stage} was broken by a random draw, which "
                "eliminated {chosen}.",
                stage=tie.stage,
                options=tied,
                chosen=name_options(rule, tie.chosen, l10n),
            )
        case SettledBy.LOT:
            return l10n.words(
                "The tie between {options} at stage {stage} was broken by a random draw, with "
                "this result: {chosen}.",
                stage=tie.stage,
                options=tied,
                chosen=name_options(rule, tie.chosen, l10n),
            )
        case SettledBy.OPEN:
            return l10n.words("{options} are tied.", options=tied)


def _render_totals(rule: Rule, count: Count, l10n: Localizer) -> list[Table]:
    header = (l10n.words("Stage"), *map(str, range(1, len(count.stages) + 1)))
    rows = [
        (
            name_with_letter(rule, key, l10n.language),
            *(_write_votes(s.totals[key], l10n) for s in count.stages),
        )
        for key in count.ranking
    ]
    nobody = (_write_votes(stage.non_transferable, l10n) for stage in count.stages)
    return _split_table(header, [*rows, (l10n.words("Non-transferable"), *nobody)], l10n)


def _render_pairs(
    rule: Rule, ranking: tuple[str, ...], pairs: PairwiseResults, l10n: Localizer
) -> list[Table]:
    """How many ballots prefer the option of the row to that of the column."""
    header = (
        l10n.words("Ballots ranking the row’s option above the column’s"),
        *(key.upper() for key in ranking),
    )
    rows = (
        (
            name_with_letter(rule, row, l10n.language),
            *("–" if row == other else str(pairs.wins[row, other]) for other in ranking),
        )
        for row in ranking
    )
    return _split_table(header, rows, l10n)


def _split_table(header: tuple[str, ...], rows: Iterable[tuple[str, ...]], l10n: Localizer) -> list[Table]:
    """Splits a wide table into several; each begins with the first column."""
    cells: list[tuple[Spans, ...]] = [tuple((cell,) for cell in row) for row in rows]
    return [
        Table(
            (header[0], *header[at : at + ACROSS]),
            tuple((row[0], *row[at : at + ACROSS]) for row in cells),
            l10n.language,
        )
        for at in range(1, len(header), ACROSS)
    ]


def _write_votes(number: Fraction, l10n: Localizer) -> str:
    """A number of votes, with five decimals unless it is a whole number."""
    if number.denominator == 1:
        return str(number.numerator)
    scaled = number.numerator * 100_000 // number.denominator
    return f"{scaled // 100_000}{l10n.name('number', '.')}{scaled % 100_000:05d}"
