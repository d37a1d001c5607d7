"""Renders the result of a poll, and the offer to schedule a group's call on the winning date.

A call is a meeting of one group, and the plenary is the group that stands for the whole community. In a date
poll (`poll.dates`), the options are times. A straw poll is not such a poll but a `Vote` that decides nothing.
Its options are text, so a date has to be parsed from them.
"""

from collections.abc import Mapping
from datetime import datetime

from bot import views
from bot.commands.access import MemberActor
from bot.domain.community import choose_name
from bot.domain.counting.figures import Contest
from bot.domain.instants import parse_instant
from bot.domain.policy import Action, Target, is_allowed
from bot.domain.prompts.prompts import BEGINNING_OF_TIME
from bot.domain.votes.drafts import split_link
from bot.domain.votes.option_dates import read_option_dates
from bot.domain.votes.quick_polls import QuickPoll, Tally
from bot.domain.votes.votes import Vote
from bot.facts.vote_figures import find_shown_figures
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.votes.cards.poll_options import join_options, name_options

MAX_CALL_BUTTONS = 5
"""How many dates get a *Schedule call* button after a tie."""


def render_poll_result(poll: QuickPoll, tally: Tally, now: datetime, l10n: Localizer) -> views.Text:
    if not any(tally.counts):
        return l10n.text("Nobody answered.")
    if poll.places:  # a sign-up has no winner
        places = poll.places * len(poll.options_by_number)
        return l10n.text("Places taken: {taken} of {places}.", taken=sum(tally.counts), places=places)
    if poll.dates:
        return l10n.paragraph(*_describe_winning_dates(poll, tally, now, l10n))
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


def _describe_winning_dates(poll: QuickPoll, tally: Tally, now: datetime, l10n: Localizer) -> views.Spans:
    """Describes the result of a date poll, in which a date that has passed cannot win."""
    winners = poll.list_winners(tally.counts, now)
    if not winners:
        return l10n.say("All the dates that people chose have already passed.")
    dates = join_options(poll, winners, " / ")
    if favourites := poll.list_passed_favourites(tally.counts, now):
        passed_note = l10n.count(
            "The most popular date ({dates}) has already passed.",
            "The most popular dates ({dates}) have already passed.",
            len(favourites),
            dates=join_options(poll, favourites, " / "),
        )
        return views.join_sentences(
            passed_note, l10n.say("Most popular of the remaining dates: {at}.", at=dates)
        )
    # The question begins a sentence, so its punctuation and the no-break spaces of French are removed.
    question_text, _ = split_link(poll.question)
    question = question_text.strip(" \u00a0\u202f¿?.:")
    if len(winners) > 1:
        return l10n.say("{question}: there is a tie between {options}.", question=question, options=dates)
    return l10n.say("{question}: the top choice is {at}.", question=question, at=dates)


def may_schedule_call(tx: Transaction, poll: QuickPoll, reader_id: int | None) -> bool:
    """Whether the poll's card offers to schedule a call. `reader_id` is None for a shared card.

    A shared card, or a poll without a group, offers it to everybody, and the command checks the permission. A
    poll of the plenary never offers it.
    """
    if poll.group_id == tx.groups.plenary.id:
        return False
    if reader_id is None or poll.group_id is None:
        return True
    actor = MemberActor(tx, tx.people.member(reader_id), admitted=True)
    return is_allowed(actor, Action.RUN_GROUP, Target(group_id=poll.group_id))


def build_poll_call_buttons(
    tx: Transaction, poll: QuickPoll, tally: Tally, zone: str, l10n: Localizer
) -> list[views.Button]:
    """Builds the buttons that schedule a call on the winning dates of a poll."""
    names = name_options(poll, l10n, zone)
    winners = poll.list_winners(tally.counts, tx.now)
    winning_dates = {names[number]: at for number, at in poll.times_by_number.items() if number in winners}
    return _build_call_buttons(tx, poll.group_id, winning_dates, l10n)


def build_vote_call_actions(tx: Transaction, vote: Vote, l10n: Localizer) -> list[views.Actions]:
    """Builds the buttons that schedule a call, if the winner of a straw poll is a date with a time of day."""
    if not vote.rule.straw:
        return []
    figures = find_shown_figures(tx, vote)
    # A `Contest` is the count of a vote between options, as opposed to a yes/no vote.
    if not isinstance(figures, Contest) or vote.group_id == tx.groups.plenary.id:
        return []
    zone = tx.people.member(vote.mover_id).zone
    names = {option.key: choose_name(option.names, l10n.language) for option in vote.rule.options}
    # An option such as “Friday 15:00” is relative to when the vote was drafted, in its author's zone.
    dates = read_option_dates([*names.values()], vote.drafted_at, zone, l10n.vocabulary)
    winners = (name for key, name in names.items() if key in figures.count.winners)
    winning_dates = {
        # `parse_instant` refuses times before the "now" that it gets, so this accepts past dates too.
        name: parse_instant(dates[name].exact_time, BEGINNING_OF_TIME, zone)
        for name in winners
        if name in dates and dates[name].exact_time
    }
    buttons = _build_call_buttons(tx, vote.group_id, winning_dates, l10n)
    return [views.Actions(tuple(buttons))] if buttons else []


def _build_call_buttons(
    tx: Transaction, group_id: int | None, dates: Mapping[str, datetime], l10n: Localizer
) -> list[views.Button]:
    """Builds a button for each future date. `dates` has the times by option name.

    After a tie, each button names its option.
    """
    group_args = [] if group_id is None else [tx.groups.get(group_id).slug]
    schedule_label = l10n.words("Schedule call")
    buttons = []
    for name, at in dates.items():
        label = (
            l10n.words("{label}: {text}", label=schedule_label, text=name)
            if len(dates) > 1
            else schedule_label
        )
        if at > tx.now:
            buttons.append(views.Button(label, "call", (*group_args, f"{at:%F %R} UTC")))
    return buttons[:MAX_CALL_BUTTONS]
