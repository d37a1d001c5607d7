"""Counts files of ballots, and writes the result as one line of JSON for programs or as text for people."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from fractions import Fraction
from pathlib import Path
from typing import Any

from adapters.file_problems import Problem
from adapters.formats.ballot_files import BallotErrors, BallotFile, read_ballots
from bot.domain.counting import random_draw
from bot.domain.counting.count import Count, SettledBy, Stage, Tie, TieSubject, Transfer
from bot.domain.counting.methods import Method, count_ballots

DECIMALS = 5
_SCALE = 10**DECIMALS
NON_TRANSFERABLE = "Non-transferable"
_BAR = 40
"""Characters in the longest bar of a chart."""
_OVER = {
    TieSubject.EXCLUSION: "lowest",
    TieSubject.SURPLUS: "tied for the largest surplus",
    TieSubject.ORDER: "equal",
    TieSubject.SEAT: "tied for the last seats",
}


def count_file(file: Path, method: Method, seats: int | None, lot: str | None) -> tuple[BallotFile, Count]:
    """Reads and counts a file; raises BallotErrors with all errors.

    `seats` overrides the file. `lot` is an RFC 3797 key; the default is calculated from the ballots, so that
    the same ballots always give the same result.
    """
    content = read_ballots(file)
    ballots = content.ballots
    key = lot or random_draw.build_draw_key([[int(ballots.digest(), 16)]])
    seat_count = _choose_seats(str(file), method, seats or content.seats)
    return content, count_ballots(ballots, seat_count, method, random_draw.RandomDraw(key))


def _choose_seats(file: str, method: Method, seats: int | None) -> int:
    if method is Method.IRV and seats not in {None, 1}:
        what, remedy = f"irv fills one seat, not {seats}", "add `--seats 1`, or count with stv"
        raise BallotErrors([Problem(file, 0, what, remedy)])
    if seats is None and method is not Method.IRV:
        raise BallotErrors(
            [Problem(file, 0, "the file does not specify the number of seats", "add `--seats N`")]
        )
    return seats or 1


def write_json(file: str, count: Count) -> str:
    """Writes the count of a file. Winners are in order of election, and votes are decimal strings."""
    stages = [_convert_stage(stage) for stage in count.stages]
    data = {
        "file": file,
        "method": count.method,
        "seats": count.seats,
        "quota": count.quota,
        "winners": count.winners,
        "ranking": count.ranking,
        "ties": [_convert_tie(tie, count.lot) for tie in count.ties],
        "stages": stages or [_convert_comparisons(count)],
    }
    return json.dumps(data, ensure_ascii=False, separators=(",", ":"))


def write_votes(votes: Fraction) -> str:
    """Formats votes with five decimal places. The Scottish method is exact; others are rounded half up."""
    units = (abs(votes) * _SCALE * 2 + 1) // 2
    return f"{'-' if votes < 0 and units else ''}{units // _SCALE}.{units % _SCALE:0{DECIMALS}d}"


def _convert_stage(stage: Stage) -> dict[str, Any]:
    transfer = stage.transfer
    return {
        "totals": {name: write_votes(votes) for name, votes in stage.totals.items()},
        "elected": stage.elected,
        "excluded": stage.excluded,
        "non_transferable": write_votes(stage.non_transferable),
        "transfer": {
            "why": transfer.reason,
            "candidate": transfer.candidate,
            "votes": write_votes(transfer.votes),
        }
        if transfer
        else None,
    }


def _convert_comparisons(count: Count) -> dict[str, Any]:
    """Schulze's only stage. Candidates have no votes of their own, but are compared in pairs."""
    stage: dict[str, Any] = {"totals": {}, "elected": count.winners, "excluded": ()}
    if count.pairs:
        stage |= {"pairs": _convert_pairs(count.pairs.wins), "paths": _convert_pairs(count.pairs.paths)}
    return stage


def _convert_pairs(matrix: Mapping[tuple[str, str], int]) -> dict[str, dict[str, int]]:
    rows: dict[str, dict[str, int]] = {}
    for (candidate, other), votes in matrix.items():
        rows.setdefault(candidate, {})[other] = votes
    return rows


def _convert_tie(tie: Tie, lot: str) -> dict[str, Any]:
    return {
        "over": tie.over,
        "stage": tie.stage,
        "candidates": tie.candidates,
        "settled": tie.settled,
        "by_stage": tie.by_stage,
        "lot": lot if tie.settled is SettledBy.LOT else None,
        "chosen": tie.chosen,
    }


def write_text(file: str, title: str, count: Count) -> str:
    blocks = [_write_head(file, title, count), *_write_stages(count), *_write_matrices(count)]
    blocks += [_write_ties(count), _write_chart(count), _write_winners(count)]
    return "\n\n".join("\n".join(block) for block in blocks if block)


def _write_head(file: str, title: str, count: Count) -> list[str]:
    lines = [f"{title} ({file})" if title else file]
    lines.append(f"{count.method}: {len(count.candidates)} candidates, {_write_seats(count.seats)}")
    lines.append(f"{count.valid} valid ballots, {count.invalid} blank or invalid")
    if count.quota is not None:
        lines.append(f"Quota {count.quota}")
    return lines


def _write_seats(seats: int) -> str:
    return "1 seat" if seats == 1 else f"{seats} seats"


def _write_stages(count: Count) -> Iterator[list[str]]:
    before = count.stages[0] if count.stages else None
    for number, stage in enumerate(count.stages, 1):
        title = (
            f"Stage {number}: {_describe_transfer(stage.transfer)}"
            if stage.transfer
            else "Stage 1: votes cast"
        )
        yield [title, *_write_rows(count, number, before or stage)]
        before = stage


def _describe_transfer(transfer: Transfer) -> str:
    return f"{transfer.reason} of {transfer.candidate}, {write_votes(transfer.votes)} votes"


def _write_rows(count: Count, number: int, before: Stage) -> Iterator[str]:
    """One line per candidate: votes after the stage, the change, and whether they are elected or excluded."""
    stage = count.stages[number - 1]
    states = {name: "elected" for past in count.stages[:number] for name in past.elected}
    states |= {name: "excluded" for past in count.stages[:number] for name in past.excluded}
    votes = dict(stage.totals)
    if len(count.stages) > 1:
        votes[NON_TRANSFERABLE] = stage.non_transferable
    earlier = {**before.totals, NON_TRANSFERABLE: before.non_transferable}
    width = max(map(len, votes))
    for name, total in votes.items():
        change = total - earlier[name]
        difference = f"{'+' if change > 0 else ''}{write_votes(change)}" if change else ""
        yield f"  {name:<{width}} {write_votes(total):>16} {difference:>16}  {states.get(name, '')}".rstrip()


def _write_matrices(count: Count) -> Iterator[list[str]]:
    if count.pairs:
        yield [
            "Ballots that prefer the row’s candidate to the column’s",
            *_write_matrix(count, count.pairs.wins),
        ]
        yield [
            "Strongest paths from the row’s candidate to the column’s",
            *_write_matrix(count, count.pairs.paths),
        ]


def _write_matrix(count: Count, matrix: Mapping[tuple[str, str], int]) -> Iterator[str]:
    numbers = range(1, len(count.candidates) + 1)
    name_width = max(map(len, count.candidates))
    width = max(len(str(votes)) for votes in (*numbers, *matrix.values())) + 1
    margin = name_width + len(str(numbers[-1])) + 3
    yield " " * margin + "".join(f"{number:>{width}}" for number in numbers)
    for number, candidate in zip(numbers, count.candidates, strict=True):
        cells = (str(matrix.get((candidate, other), "-")) for other in count.candidates)
        label = f"  {number:>{len(str(numbers[-1]))}} {candidate:<{name_width}}"
        yield label + "".join(f"{cell:>{width}}" for cell in cells)


def _write_ties(count: Count) -> list[str]:
    if not count.ties:
        return []
    lines = ["Ties", *(f"  Stage {tie.stage}: {_describe_tie(tie)}" for tie in count.ties)]
    if count.lot:
        lines.append(f"  Random draws follow RFC 3797, with the key {count.lot}")
    return lines


def _describe_tie(tie: Tie) -> str:
    tied = f"{', '.join(tie.candidates)} were {_OVER[tie.over]}"
    match tie.settled:
        case SettledBy.STAGE:
            return f"{tied}; resolved by stage {tie.by_stage}: {tie.chosen[0]}"
        case SettledBy.LOT:
            return f"{tied}; resolved by random draw: {', '.join(tie.chosen)}"
        case _:
            return f"{tied}; the rules do not break this tie"


def _write_chart(count: Count) -> list[str]:
    """Shows the votes cast, with a bar for the quota to compare."""
    if not count.stages:
        return []
    bars = dict(count.stages[0].totals)
    if count.quota is not None:
        bars["Quota"] = Fraction(count.quota)
    most, width = max(Fraction(1), *bars.values()), max(map(len, bars))
    return [
        "Votes cast",
        *(f"  {name:<{width}} {_write_bar(votes, most)}".rstrip() for name, votes in bars.items()),
    ]


def _write_bar(votes: Fraction, most: Fraction) -> str:
    return " ".join(filter(None, ("#" * int(votes * _BAR / most), write_votes(votes))))


def _write_winners(count: Count) -> list[str]:
    if not count.winners:
        return ["Elected: nobody"]
    lines = ["Elected", *(f"  {place}. {name}" for place, name in enumerate(count.winners, 1))]
    open_seats = min(count.seats, len(count.candidates)) - len(count.winners)
    return [*lines, f"  Seats left open by a tie: {open_seats}"] if open_seats else lines
