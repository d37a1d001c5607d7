"""Lists all commands."""

from __future__ import annotations

from collections.abc import Iterable

from bot.commands.registry import Registry
from bot.elections.commands import candidacies, elections, nominations, seats
from bot.groups.commands import (
    amending,
    calls,
    following,
    group_life,
    groups,
    joining,
    links,
    mandates,
    outputs,
    posting,
    proposing,
    reports,
    standing,
    updates,
)
from bot.home.commands import help as help_commands
from bot.home.commands import settings, start, why
from bot.meetings.commands import (
    agenda,
    attendance,
    backgrounds,
    corrections,
    decisions,
    feeds,
    items,
    meetings,
    notes,
    sessions,
    sign_ups,
)
from bot.people.commands import (
    accounts,
    claims,
    delegates,
    directory,
    enquiries,
    leaving,
    mail,
    organisations,
    own_data,
    register,
)
from bot.phrases import Speech
from bot.prompts.commands import briefing, desk
from bot.tools.commands import tools
from bot.votes.commands import (
    ballots,
    consensus,
    drafts,
    ending,
    filling,
    motions,
    quick_polls,
    recusing,
    remarks,
    restoring,
    results,
    shortcuts,
    votes,
)


def all_commands(speeches: Iterable[Speech]) -> Registry:
    """All commands with their names in these languages. Two commands with the same name are an error."""
    subjects = (
        start, help_commands, ballots, filling, votes, remarks, updates, agenda, outputs, groups, mandates,
        amending, proposing, group_life, standing, following, meetings, sessions, attendance, items,
        decisions, feeds, notes, corrections,
        motions, quick_polls, shortcuts, drafts, consensus, elections, nominations, candidacies,
        ending, restoring, results, recusing, settings, register, desk, briefing, leaving, mail, accounts,
        delegates, organisations, own_data, tools, seats, why, sign_ups,
        joining, links, claims, directory,
        backgrounds,
        calls,
        enquiries,
        posting, reports,
    )  # fmt: skip
    return Registry((subject.router for subject in subjects), speeches)
