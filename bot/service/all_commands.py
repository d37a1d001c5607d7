"""Builds the registry of all commands from the `router` of each command module."""

from __future__ import annotations

from collections.abc import Iterable

from bot.commands.registry import Registry
from bot.elections.commands import candidacies, club_elections, elections, nominations, seats
from bot.groups.commands import (
    announcement_corrections,
    announcing,
    call_attendance,
    call_series,
    calls,
    channels,
    groups,
    joining,
    lifecycle,
    links,
    mandate_drafts,
    mandates,
    message_files,
    new_update,
    news_requests,
    news_schedules,
    outputs,
    overview,
    post_as_update,
    proposals,
    remark_changes,
    replies,
    report_form,
    reports,
    reviews,
    roles,
    standing,
    thread_remarks,
    undeletion,
    update_changes,
    update_previews,
    updates,
)
from bot.home.commands import (
    calendar_invitations,
    catch_up,
    community_settings,
    conversation,
    file_removal,
    files,
    meeting_settings,
    quiet_hours,
    search,
    settings,
    start,
    trial,
    why,
)
from bot.home.commands import help as help_commands
from bot.meetings.commands import (
    actions,
    agenda,
    agenda_form,
    agenda_items,
    attendance,
    attendance_corrections,
    backgrounds,
    briefing,
    calendar_feeds,
    check_out,
    decisions,
    guests,
    item_form,
    item_proposals,
    meeting_changes,
    meeting_details,
    meeting_end,
    meetings,
    minuted_facts,
    papers,
    participants,
    proceedings,
    room_questions,
    routine,
    session_changes,
    sessions,
    sign_off,
    sign_ups,
    sites,
)
from bot.minutes.commands import minutes
from bot.minutes.commands import part_corrections as minutes_corrections
from bot.minutes.commands import steps as minutes_steps
from bot.minutes.commands import texts as minutes_texts
from bot.people.commands import (
    absences,
    accounts,
    channel_people,
    claims,
    closed_accounts,
    club_members,
    corrections,
    delegates,
    directory,
    enquiries,
    handover,
    invitations,
    leaving,
    mail,
    new_claim,
    offices,
    organisation_import,
    own_data,
    workspaces,
)
from bot.phrases import Localizer
from bot.prompts.commands import desk, invite_all, nudge, remind_once, reminders, send_briefing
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
    poll_additions,
    poll_answers,
    poll_changes,
    poll_closing,
    poll_corrections,
    poll_list,
    quick_polls,
    record,
    recorded_ballots,
    recusing,
    remarks,
    resuming,
    ties,
    translations,
    versions,
    votes,
)


def all_commands(localizers: Iterable[Localizer]) -> Registry:
    """Returns all commands, with their names in the languages of `localizers`.

    Two commands with the same name are an error.
    """
    modules = (
        start, conversation,
        catch_up, help_commands, ballots, ballot_forms, votes, record, remarks, updates, agenda,
        briefing, outputs, overview, mandates, mandate_drafts, proposals, lifecycle, roles, standing,
        channels, meetings, sessions, attendance, item_proposals, agenda_items, decisions, actions, search,
        calendar_feeds,
        minutes_steps, minutes, attendance_corrections, minutes_corrections, minutes_texts, minuted_facts,
        motions, quick_polls, poll_answers, poll_additions, poll_changes, poll_closing, message_menu, drafts,
        translations, versions, consensus, poll_list, poll_corrections,
        elections, club_elections, nominations, candidacies,
        closing, extending, resuming, ties, challenges, recusing,
        recorded_ballots, settings, quiet_hours, corrections, offices, desk, nudge, invite_all, send_briefing,
        community_settings, meeting_settings, reminders, remind_once,
        leaving, absences, mail, closed_accounts, accounts, delegates, handover, invitations, workspaces,
        organisation_import, own_data, tools, seats, why, sign_ups, sign_off,
        joining, links,
        new_claim, claims, directory,
        participants, guests,
        file_removal, files,
        meeting_changes, meeting_details, session_changes, sites, proceedings, room_questions, meeting_end,
        calendar_invitations, check_out,
        backgrounds, papers,
        calls, enquiries, new_update, reports, news_requests, call_attendance, reviews,
        call_series, update_previews, news_schedules, announcing, announcement_corrections,
        channel_people,
        club_members, groups, trial, report_form, replies, remark_changes, thread_remarks, update_changes,
        post_as_update, undeletion, message_files,
        routine,
        agenda_form, item_form,
    )  # fmt: skip
    return Registry((*(module.router for module in modules), groups.people_router), localizers)
