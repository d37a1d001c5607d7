"""The result of a quick poll in words, and the offer to plan a call on the date that has won."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from bot import views
from bot.commands.access import MemberActor
from bot.domain.community import choose_name
from bot.domain.counting.figures import Contest
from bot.domain.dates import find_dates
from bot.domain.instants import parse_instant
from bot.domain.policy import Action, Target, is_allowed
from bot.domain.prompts.prompts import BEGINNING_OF_TIME
from bot.domain.votes.drafts import split_link
from bot.domain.votes.quick_polls import QuickPoll, Tally
from bot.domain.votes.votes import Vote
from bot.facts.votes import find_shown_figures
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.votes.cards.poll_options import join_options, name_options

MOST_CALLS = 5
"""How many tied dates get a button."""


def render_result(poll: QuickPoll, tally: Tally, now: datetime, l10n: Localizer) -> views.Text:
    if not any(tally.counts):
        return l10n.text("Nobody answered.")
    if poll.dates:
        return l10n.paragraph(*_say_chosen_dates(poll, tally, now, l10n))
    winners = poll.list_winners(tally.counts, now)
    if len(winners) > 1:
        line = l10n.count(
            "Tie between {options}, each with {most} of {count} response.",
            "Tie between {options}, each with {most} of {count} responses.",
            tally.people,
            options=join_options(poll, winners, ", "),
            most=max(tally.counts),
        )
    else:
        line = l10n.count(
            "Top choice: {options}, with {most} of {count} response.",
            "Top choice: {options}, with {most} of {count} responses.",
            tally.people,
            options=join_options(poll, winners, ", "),
            most=max(tally.counts),
        )
    return l10n.paragraph(*line)


def _say_chosen_dates(poll: QuickPoll, tally: Tally, now: datetime, l10n: Localizer) -> views.Spans:
    winners = poll.list_winners(tally.counts, now)
    if not winners:
        return l10n.say("All the dates that people chose have already passed.")
    dates = join_options(poll, winners, " / ")
    if favourites := poll.list_passed_favourites(tally.counts, now):
        passed = l10n.count(
            "The most popular date ({dates}) has already passed.",
            "The most popular dates ({dates}) have already passed.",
            len(favourites),
            dates=join_options(poll, favourites, " / "),
        )
        return views.join_sentences(passed, l10n.say("Most popular of the remaining dates: {at}.", at=dates))
    question = split_link(poll.question)[0].strip(" \u00a0\u202f¿?.:")
    if len(winners) > 1:
        return l10n.say("{question}: there is a tie between {options}.", question=question, options=dates)
    return l10n.say("{question}: the top choice is {at}.", question=question, at=dates)


def may_plan(tx: Transaction, poll: QuickPoll, reader: int | None) -> bool:
    """A shared card, or one without a group, offers the call to everybody, and the command decides."""
    if poll.group_id == tx.groups.plenary.id:
        return False
    if reader is None or poll.group_id is None:
        return True
    actor = MemberActor(tx, tx.people.member(reader), admitted=True)
    return is_allowed(actor, Action.RUN_GROUP, Target(group_id=poll.group_id))


def offer_call_after_poll(
    tx: Transaction, poll: QuickPoll, tally: Tally, zone: str, l10n: Localizer
) -> list[views.Button]:
    names = name_options(poll, l10n, zone)
    winners = poll.list_winners(tally.counts, tx.now)
    best = {names[number]: at for number, at in poll.times_by_number.items() if number in winners}
    return _offer_call(tx, poll.group_id, best, l10n)


def offer_call_after_vote(tx: Transaction, vote: Vote, l10n: Localizer) -> list[views.Actions]:
    """Offers to plan a call if the winner of a straw poll is a day with an hour."""
    figures = find_shown_figures(tx, vote) if vote.rule.straw else None
    if not isinstance(figures, Contest) or vote.group_id == tx.groups.plenary.id:
        return []
    zone = tx.people.member(vote.mover_id).zone
    best = {}
    for option in (offered for offered in vote.rule.options if offered.key in figures.count.winners):
        name = choose_name(option.names, l10n.language)
        dates = find_dates(name, vote.drafted_at, zone, l10n.vocabulary)
        if len(dates) == 1 and ":" in dates[0]:
            best[name] = parse_instant(dates[0], BEGINNING_OF_TIME, zone)
    buttons = _offer_call(tx, vote.group_id, best, l10n)
    return [views.Actions(tuple(buttons))] if buttons else []


def _offer_call(
    tx: Transaction, group_id: int | None, dates: Mapping[str, datetime], l10n: Localizer
) -> list[views.Button]:
    """A button for each date that is not past. After a tie, the buttons name their options."""
    group = [] if group_id is None else [tx.groups.get(group_id).slug]
    plan = l10n.words("Schedule call")
    buttons = []
    for name, at in dates.items():
        label = l10n.words("{label}: {text}", label=plan, text=name) if len(dates) > 1 else plan
        if at > tx.now:
            buttons.append(views.Button(label, "call", (*group, f"{at:%F %R} UTC")))
    return buttons[:MOST_CALLS]
