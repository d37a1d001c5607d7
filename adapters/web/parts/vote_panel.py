"""Builds the panel, the content with which pages show an open vote: question, ballot, turnout and rules.

A member votes for a unit with a rank, such as delegate or alternate; `voting_as` is that pair. A consensus
call has no ballots, only objections.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import timedelta
from functools import partial
from itertools import accumulate

from adapters.web.snapshot_cache import build_once
from adapters.web.visits import RELATIVE_BASE_URL, Content, Visit
from bot.domain.people.delegations import Rank
from bot.domain.profiles import Kind
from bot.domain.votes.drafts import is_secret
from bot.domain.votes.remarks import takes_reasons
from bot.domain.votes.votes import Unit, Vote
from bot.facts import votes as facts
from bot.facts.early_close import CLOSING_NOTICE_PERIOD
from bot.facts.page_parts import render_or_default
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.ports.votes import Turnout
from bot.views import Button, Element, Form, Strong, Style, Text, join_sentences, plain
from bot.votes.cards import ballot_forms, consensus
from bot.votes.cards.ballots import (
    build_ballot_buttons,
    describe_how_to_type,
    format_example_command,
    render_options,
    render_seat_count,
)
from bot.votes.cards.endorsements import render_version_warnings
from bot.votes.cards.own_ballots import render_own_ballot
from bot.votes.cards.questions import (
    describe_deadline,
    describe_question,
    describe_voters,
    name_vote,
    render_meeting_close_warning,
    render_question_details,
)
from bot.votes.cards.remark_forms import build_reason_field
from bot.votes.cards.result_bars import render_running_tally
from bot.votes.cards.results import render_outage_note
from bot.votes.cards.rule_descriptions import describe_effect, describe_readers, describe_rule
from bot.votes.cards.version_files import render_file_hashes
from bot.votes.cards.votes import describe_missing_votes
from bot.votes.cards.withdrawals import mark_withdrawn, render_withdrawn
from bot.votes.eligibility import explain_late_account

URGENCY_WINDOW = timedelta(days=2)
"""A vote is urgent if it closes within this time."""

PANEL_BASE_HEIGHT, MAX_PANELS_HEIGHT = 180, 780
"""Heights, measured in characters: of a panel without its texts, and of two screens of a phone."""


def list_vote_panels(tx: Transaction, visit: Visit, limit: int | None = None) -> list[Content]:
    """Returns the panels of the open votes, in the order in which they close. One that fails is left out."""
    votes = facts.list_open_votes(tx)[:limit]
    panels = (render_or_default(partial(build_vote_panel, tx, vote, visit), None) for vote in votes)
    return [panel for panel in panels if panel]


def build_vote_panel(tx: Transaction, vote: Vote, visit: Visit) -> Content:
    """Builds the panel of an open vote for one reader.

    It adds these keys to those of `build_vote_row`:

    - "buttons" are the reader's possible answers. If a ballot needs more than a button, "form" is its form,
      and "fill" is the label of a link to it.
    - "reason" is the input in which they can give a reason for their ballot, if the vote takes reasons.
    """
    row = build_vote_row(tx, vote, visit)
    voting_as = row["voting_as"]
    buttons = () if row["is_shut_out"] else _list_buttons(tx, vote, visit, can_vote=voting_as is not None)
    # The command `fill` opens the ballot's form.
    form_link_label = next((button.label for button in buttons if button.command == "fill"), "")
    return row | {
        "buttons": tuple(button for button in buttons if button.command != "fill"),
        "fill": form_link_label,
        "form": _build_form(tx, vote, voting_as, visit) if voting_as and form_link_label else None,
        "reason": build_reason_field(visit.l10n) if voting_as and takes_reasons(vote.rule) else None,
    }


def build_vote_row(tx: Transaction, vote: Vote, visit: Visit) -> Content:
    """Builds a panel without the ballot, for a page that only links to the vote.

    It adds these keys to those that all readers share:

    - "voting_as" is None if the reader gets no ballot.
    - "is_shut_out" is true if that is only because the browser's account came after the vote had opened.
    - "waiting" is true if the reader still has to vote, and "cast" if they have voted.
    - "stands" is the reader's status, as elements: for whom they vote, and their ballot so far. For a
      consensus call, it has the objections.
    - "unit" and "stand" are single lines of that status, for lists of votes. "unit" is the first line, which
      says for whom they vote. "stand" is the second, with the ballot so far, or the first if there is only
      one.
    """
    is_consensus = vote.rule.kind is Kind.CONSENSUS
    voting_as = tx.voters.find_unit_of(vote, visit.member.id) if visit.member and not is_consensus else None
    status = (
        _render_objections(tx, vote, visit) if is_consensus else _render_status(tx, vote, voting_as, visit)
    )
    account = tx.accounts.get(visit.session.identity) if visit.session else None
    exclusion = explain_late_account(tx, vote, account, visit.l10n) if account else None
    if exclusion:
        voting_as, status = None, (exclusion, *(status if is_consensus else ()))
    if voting_as:
        unit, _rank = voting_as
        if facts.is_unit_recused(tx, vote, unit):
            voting_as = None  # a unit with a conflict of interest gets no ballot
    has_cast = voting_as is not None and facts.find_own_ballot(tx, vote, *voting_as) is not None
    status_lines = [part.spans for part in status if isinstance(part, Text)]
    unit_line = status_lines[0] if status_lines else ()
    ballot_line = status_lines[1] if len(status_lines) > 1 else unit_line
    # `visit.anonymous` has nothing personal, so `build_once` can cache the result for similar readers.
    return build_once(tx, _describe_vote, vote, visit.anonymous) | {
        "stands": status,
        "unit": unit_line,
        "stand": ballot_line,
        "voting_as": voting_as,
        "is_shut_out": exclusion is not None,
        "waiting": voting_as is not None and not has_cast,
        "cast": has_cast,
    }


def _describe_vote(tx: Transaction, vote: Vote, visit: Visit) -> Content:
    """Builds the part of a panel that is the same for all readers."""
    l10n = visit.l10n
    # This works for any vote. Unless it is a consensus call, `ends_at` is simply its deadline.
    ends_at = facts.read_consensus_call(tx, vote).ends_at
    group = tx.groups.get(vote.group_id)
    turnout = tx.ballots.count_turnout(vote.id)
    turnout_texts = describe_turnout(tx, vote, l10n)
    time_left = visit.describe_time_left(ends_at, tx.now)
    return {
        "number": vote.id,
        "name": name_vote(vote, l10n),
        "group": group.title_in(l10n.language),
        "question": describe_question(vote.rule, l10n),
        "cautions": render_version_warnings(tx, vote, l10n),
        "about": (
            *render_seat_count(tx, vote, l10n),
            *render_question_details(tx, vote, l10n, RELATIVE_BASE_URL, is_whole=True),
            *render_withdrawn(tx, vote, l10n),
            *render_meeting_close_warning(tx, vote, l10n),
            *render_outage_note(tx, vote, l10n),
        ),
        "options": render_options(mark_withdrawn(tx, vote, l10n), l10n),
        # Who votes, and what the result will mean.
        "means": join_sentences(describe_voters(tx, vote, l10n), describe_effect(vote.rule, group, l10n)),
        "is_secret": is_secret(vote.rule),
        "turnout": None if vote.rule.kind is Kind.CONSENSUS else turnout,
        "said": turnout_texts["said"],
        "tally": render_running_tally(tx, vote, l10n),
        "missing": turnout_texts["missing"],
        "until": describe_deadline(tx, vote, l10n, time_left),
        "is_ending": ends_at - tx.now <= CLOSING_NOTICE_PERIOD,
        "soon": ends_at - tx.now < URGENCY_WINDOW,
        "secrecy": describe_readers(tx, vote, l10n),
        "rules": (*_render_rules(vote, turnout, visit), *render_file_hashes(tx, vote, l10n)),
        # An example of how to vote by typing a command.
        "typed": format_example_command(vote, l10n),
    }


def _build_form(tx: Transaction, vote: Vote, voting_as: tuple[Unit, Rank], visit: Visit) -> Form:
    """Builds the ballot's form without its introduction, which is already on the page."""
    unit, rank = voting_as
    form = ballot_forms.build_ballot_form(tx, [(vote, unit, rank)], visit.l10n, RELATIVE_BASE_URL)
    return replace(form, intro=())


def _render_objections(tx: Transaction, vote: Vote, visit: Visit) -> tuple[Element, ...]:
    """Renders the objections to a consensus call, and the organisation for which the reader may object."""
    own_status = consensus.render_right_to_object(tx, vote, visit.member, visit.l10n) if visit.member else ()
    return (*consensus.render_objections(tx, vote, visit.l10n), *own_status)


def _list_buttons(tx: Transaction, vote: Vote, visit: Visit, *, can_vote: bool) -> tuple[Button, ...]:
    """Returns the buttons for what the reader can do. If they can do nothing, one button explains why."""
    if can_vote:
        return build_ballot_buttons(tx, vote, visit.l10n).buttons
    why_button = (visit.l10n.button("Why?", "why", str(vote.id)),)
    if vote.rule.kind is Kind.CONSENSUS and visit.member:
        return consensus.build_reader_buttons(tx, vote, visit.member, visit.l10n) or why_button
    return why_button


def describe_turnout(tx: Transaction, vote: Vote, l10n: Localizer) -> Content:
    """Returns the turnout as numbers and as a text ("said"). "missing" is a text about the quorum, or ""."""
    turnout = tx.ballots.count_turnout(vote.id)
    summary = l10n.words("{cast} of {eligible} have voted", cast=turnout.cast, eligible=turnout.eligible)
    return {
        "cast": turnout.cast,
        "eligible": turnout.eligible,
        "said": summary if turnout.cast else l10n.words("Nobody has voted yet"),
        "missing": plain(describe_missing_votes(vote, turnout, l10n)),
    }


def _render_status(
    tx: Transaction, vote: Vote, voting_as: tuple[Unit, Rank] | None, visit: Visit
) -> tuple[Element, ...]:
    if voting_as is None or visit.member is None:
        return (visit.l10n.text("You are not on the voter list for this vote.", Style.MUTED),)
    return render_own_ballot(tx, vote, *voting_as, visit.member, visit.l10n)


def _render_rules(vote: Vote, turnout: Turnout, visit: Visit) -> tuple[Element, ...]:
    l10n = visit.l10n
    return (
        Text(describe_rule(vote.rule, turnout.eligible, l10n), l10n.language),
        Text(describe_how_to_type(vote, l10n), l10n.language),
        l10n.text("Verification code for the rules: {code}.", code=Strong(vote.code)),
    )


def select_pending_votes(panels: Sequence[Content], l10n: Localizer) -> Content:
    """Returns the panels of the votes in which the reader still has to vote.

    "waiting" are those that fit on the page, and "folded" the rest. "unit" says for whom the reader votes, if
    that is the same in all of them. "typed" are examples of commands to type.
    """
    pending = [panel for panel in panels if panel["waiting"]]
    fitting_count = _count_fitting(pending)
    units = {panel["unit"] for panel in pending}
    vote_example = (panels[0]["typed"],) if panels else ()
    return {
        "unit": units.pop() if len(units) == 1 else (),
        "waiting": pending[:fitting_count],
        "folded": pending[fitting_count:],
        "typed": (*vote_example, l10n.name("verb", "help")),
    }


def _count_fitting(panels: Sequence[Content]) -> int:
    """Returns how many of the panels fit on the page, at least one."""
    heights = accumulate(
        PANEL_BASE_HEIGHT + len(plain(panel["question"])) + _count_characters(panel["about"])
        for panel in panels
    )
    return max(1, sum(height <= MAX_PANELS_HEIGHT for height in heights))


def _count_characters(elements: Iterable[Element]) -> int:
    return sum(len(plain(part.spans)) for part in elements if isinstance(part, Text))
