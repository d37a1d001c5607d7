"""An open vote as pages show it: the question, the ballot, the turnout and the rules."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import timedelta
from functools import partial
from itertools import accumulate

from adapters.web.sharing import share
from adapters.web.visits import HERE, Content, Visit
from bot.domain.people.delegations import Rank
from bot.domain.profiles import Kind
from bot.domain.votes.drafts import is_secret
from bot.domain.votes.remarks import takes_reasons
from bot.domain.votes.votes import Unit, Vote
from bot.facts import votes as facts
from bot.facts.early_close import CLOSING_NOTICE_PERIOD, closes_when_all_voted
from bot.facts.page_parts import render_or_default
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.ports.votes import Turnout
from bot.views import Button, Element, Form, Strong, Style, Text, join_sentences, plain
from bot.votes.cards import backgrounds, ballot_forms, consensus
from bot.votes.cards.ballots import (
    build_ballot_buttons,
    describe_how_to_type,
    format_example_command,
    render_options,
    render_seat_count,
)
from bot.votes.cards.endorsements import render_subject, render_version_warnings
from bot.votes.cards.own_ballots import render_own_ballot
from bot.votes.cards.questions import (
    describe_deadline,
    describe_question,
    describe_voters,
    name_vote,
    render_meeting_close_warning,
)
from bot.votes.cards.remark_forms import build_reason_field
from bot.votes.cards.remarks import render_doubts
from bot.votes.cards.result_bars import render_running_tally
from bot.votes.cards.results import render_outage_note
from bot.votes.cards.rule_descriptions import describe_effect, describe_rule, describe_secrecy
from bot.votes.cards.version_files import render_file_hashes
from bot.votes.cards.votes import describe_missing_votes
from bot.votes.cards.withdrawals import mark_withdrawn, render_withdrawn

SOON = timedelta(days=2)
"""A vote is urgent if it closes within this time."""

BALLOT, ROOM = 180, 780
"""Heights in characters: everything around a question with its buttons, and two screens of a phone."""


def list_panels(tx: Transaction, visit: Visit, most: int | None = None) -> list[Content]:
    """The open votes, in the order in which they close."""
    votes = facts.list_open_votes(tx)[:most]
    panels = (render_or_default(partial(build_panel, tx, vote, visit), None) for vote in votes)
    return [panel for panel in panels if panel]


def build_panel(tx: Transaction, vote: Vote, visit: Visit) -> Content:
    """An open vote for one reader.

    `waiting` means that they still have to vote. `buttons` are their answers, or `form` if a ballot needs
    more; `fill` is the label of a link to that form. `unit` is the organisation for which they vote, and
    `stand` its ballot so far.
    """
    is_consensus = vote.rule.kind is Kind.CONSENSUS
    acting = tx.voters.find_unit_of(vote, visit.member.id) if visit.member and not is_consensus else None
    status = _render_objections(tx, vote, visit) if is_consensus else _render_status(tx, vote, acting, visit)
    if acting and facts.is_unit_recused(tx, vote, acting[0]):
        acting = None
    has_cast = acting is not None and facts.find_own_ballot(tx, vote, *acting) is not None
    buttons = _list_buttons(tx, vote, visit, has_vote=acting is not None)
    fill = next((button.label for button in buttons if button.command == "fill"), "")
    lines = [part.spans for part in status if isinstance(part, Text)] or [()]
    return share(tx, _describe_vote, vote, visit.anonymous) | {
        "stands": status,
        "unit": lines[0],
        "stand": lines[:2][-1],
        "buttons": tuple(button for button in buttons if button.command != "fill"),
        "fill": fill,
        "form": _build_form(tx, vote, acting, visit) if acting and fill else None,
        "reason": build_reason_field(visit.l10n) if acting and takes_reasons(vote.rule) else None,
        "waiting": acting is not None and not has_cast,
        "cast": has_cast,
    }


def _describe_vote(tx: Transaction, vote: Vote, visit: Visit) -> Content:
    """The part of a panel that is the same for all readers."""
    l10n = visit.l10n
    ends = facts.read_consensus_call(tx, vote).ends_at
    group = tx.groups.get(vote.group_id)
    turnout = tx.ballots.count_turnout(vote.id)
    counts = describe_turnout(tx, vote, l10n)
    time_left = visit.describe_time_left(ends, tx.now)
    return {
        "number": vote.id,
        "name": name_vote(vote, l10n),
        "group": group.title_in(l10n.language),
        "question": describe_question(vote.rule, l10n),
        "cautions": render_version_warnings(tx, vote, l10n),
        "about": (
            *render_seat_count(tx, vote, l10n),
            *render_subject(tx, vote, l10n, HERE),
            *backgrounds.render_full_background(tx, vote, l10n, HERE),
            *render_doubts(tx, vote, l10n),
            *render_withdrawn(tx, vote, l10n),
            *render_meeting_close_warning(tx, vote, l10n),
        ),
        "options": render_options(mark_withdrawn(tx, vote, l10n), l10n),
        "means": join_sentences(describe_voters(tx, vote, l10n), describe_effect(vote.rule, group, l10n)),
        "is_secret": is_secret(vote.rule),
        "turnout": None if vote.rule.kind is Kind.CONSENSUS else turnout,
        "said": counts["said"],
        "tally": render_running_tally(tx, vote, l10n),
        "missing": counts["missing"],
        "until": describe_deadline(vote, l10n, time_left) if closes_when_all_voted(tx, vote) else time_left,
        "is_ending": ends - tx.now <= CLOSING_NOTICE_PERIOD,
        "soon": ends - tx.now < SOON,
        "secrecy": describe_secrecy(vote.rule, l10n),
        "rules": (*_render_rules(vote, turnout, visit), *render_file_hashes(tx, vote, l10n)),
        "typed": format_example_command(vote, l10n),
    }


def _build_form(tx: Transaction, vote: Vote, acting: tuple[Unit, Rank], visit: Visit) -> Form:
    """The form of a ballot, without the introduction that is already on the page."""
    return replace(ballot_forms.build_ballot_form(tx, [(vote, *acting)], visit.l10n, HERE), intro=())


def _render_objections(tx: Transaction, vote: Vote, visit: Visit) -> tuple[Element, ...]:
    """The objections to a consensus call, and the organisation for which the reader may object."""
    own = consensus.render_right_to_object(tx, vote, visit.member, visit.l10n) if visit.member else ()
    return (
        *render_outage_note(tx, vote, visit.l10n),
        *consensus.render_objections(tx, vote, visit.l10n),
        *own,
    )


def _list_buttons(tx: Transaction, vote: Vote, visit: Visit, *, has_vote: bool) -> tuple[Button, ...]:
    """What the reader can do. If that is nothing, a button explains why."""
    if has_vote:
        return build_ballot_buttons(tx, vote, visit.l10n).buttons
    why = (visit.l10n.button("Why?", "why", str(vote.id)),)
    if vote.rule.kind is Kind.CONSENSUS and visit.member:
        return consensus.build_reader_buttons(tx, vote, visit.member, visit.l10n) or why
    return why


def describe_turnout(tx: Transaction, vote: Vote, l10n: Localizer) -> Content:
    turnout = tx.ballots.count_turnout(vote.id)
    said = l10n.words("{cast} of {eligible} have voted", cast=turnout.cast, eligible=turnout.eligible)
    return {
        "cast": turnout.cast,
        "eligible": turnout.eligible,
        "said": said if turnout.cast else l10n.words("Nobody has voted yet"),
        "missing": plain(describe_missing_votes(vote, turnout, l10n)),
    }


def _render_status(
    tx: Transaction, vote: Vote, acting: tuple[Unit, Rank] | None, visit: Visit
) -> tuple[Element, ...]:
    if acting is None or visit.member is None:
        return (visit.l10n.text("You are not on the voter list for this vote.", Style.MUTED),)
    return render_own_ballot(tx, vote, *acting, visit.member, visit.l10n)


def _render_rules(vote: Vote, turnout: Turnout, visit: Visit) -> tuple[Element, ...]:
    l10n = visit.l10n
    return (
        Text(describe_rule(vote.rule, turnout.eligible, l10n), l10n.language),
        Text(describe_how_to_type(vote, l10n), l10n.language),
        l10n.text("Verification code for the rules: {code}.", code=Strong(vote.code)),
    )


def select_waiting(panels: Sequence[Content], l10n: Localizer) -> Content:
    """The votes that wait for the reader, and examples to type. `folded` are those that do not fit."""
    waiting = [panel for panel in panels if panel["waiting"]]
    room, units = _count_fitting(waiting), {panel["unit"] for panel in waiting}
    return {
        "unit": units.pop() if len(units) == 1 else (),
        "waiting": waiting[:room],
        "folded": waiting[room:],
        "typed": (*(panel["typed"] for panel in panels[:1]), l10n.name("verb", "help")),
    }


def _count_fitting(waiting: Sequence[Content]) -> int:
    """How many ballots fit on the page, at least one."""
    heights = accumulate(
        BALLOT + len(plain(panel["question"])) + _count_characters(panel["about"]) for panel in waiting
    )
    return max(1, sum(height <= ROOM for height in heights))


def _count_characters(about: Iterable[Element]) -> int:
    return sum(len(plain(part.spans)) for part in about if isinstance(part, Text))
