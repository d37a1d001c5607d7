"""Lists all commands."""

from __future__ import annotations

from collections.abc import Iterable

from bot.commands.registry import Registry
from bot.elections.commands import candidacies, elections, nominations, seats
from bot.groups.commands import (
    calls,
    channels,
    groups,
    joining,
    lifecycle,
    links,
    mandate_drafts,
    mandates,
    new_update,
    outputs,
    proposals,
    reports,
    standing,
    updates,
)
from bot.home.commands import help as help_commands
from bot.home.commands import settings, start, why
from bot.meetings.commands import (
    actions,
    agenda,
    agenda_items,
    attendance,
    backgrounds,
    calendar_feeds,
    decisions,
    meetings,
    minutes,
    minutes_corrections,
    search,
    sessions,
    sign_ups,
)
from bot.people.commands import (
    accounts,
    admission,
    claims,
    corrections,
    delegates,
    directory,
    enquiries,
    leaving,
    mail,
    own_data,
)
from bot.phrases import Speech
from bot.prompts.commands import briefing, desk
from bot.tools.commands import tools
from bot.votes.commands import (
    ballot_forms,
    ballots,
    challenges,
    closing,
    consensus,
    drafts,
    extending,
    message_menu,
    motions,
    poll_answers,
    quick_polls,
    record,
    recorded_ballots,
    recusing,
    remarks,
    resuming,
    ties,
    votes,
)


def all_commands(speeches: Iterable[Speech]) -> Registry:
    """All commands with their names in these languages. Two commands with the same name are an error."""
    subjects = (
        start, help_commands, ballots, ballot_forms, votes, record, remarks, updates, agenda, outputs, groups,
        mandates, mandate_drafts, proposals, lifecycle, standing, channels, meetings, sessions, attendance,
        agenda_items, decisions, actions, search, calendar_feeds, minutes, minutes_corrections, motions,
        quick_polls, poll_answers, message_menu, drafts, consensus, elections, nominations, candidacies,
        closing, extending, resuming, ties, challenges, recusing, recorded_ballots, settings, corrections,
        desk, briefing, leaving, mail, accounts, delegates, admission, own_data, tools, seats, why, sign_ups,
        joining, links, claims, directory, backgrounds, calls, enquiries, new_update, reports,
    )  # fmt: skip
    return Registry((subject.router for subject in subjects), speeches)
