"""The secretariat's tasks for one meeting, each from the day when it is time for it."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime

from bot.domain.groups.groups import Role
from bot.domain.groups.mandates import find_mandate_end
from bot.domain.meetings.agenda import Item, ItemState, is_under_way
from bot.domain.meetings.meetings import Attendance, Meeting, Phase
from bot.domain.meetings.routine import Routine
from bot.domain.prompts.desk import AGENDA_CHECK_NOTICE, MANDATE_NOTICE, MEETING_PREPARATION_PERIOD, TaskKind
from bot.domain.votes.votes import Vote
from bot.facts.agenda import is_too_early_to_open, list_agenda_items
from bot.facts.meetings import (
    find_named_chair,
    find_phases,
    find_report_deadline,
    have_reminders_begun,
    is_next_meeting,
)
from bot.facts.missing import MeetingGaps, find_meeting_gaps
from bot.facts.people import name_own_organisation
from bot.facts.routine import find_vote_item, is_step_automatic
from bot.facts.tasks import Task, join_names
from bot.facts.votes import find_draft_command
from bot.minutes.cards.item_names import name_item
from bot.minutes.cards.steps import find_next_minutes_step
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Button, plain
from bot.votes.cards.questions import describe_numbered_question

MOST_PROPOSALS = 5
"""Proposals that are tasks of their own. The others share one."""


def list_meeting_tasks(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Task]:
    is_running = is_under_way(meeting, tx.now)
    if meeting.ends_at <= tx.now or (meeting.starts_at <= tx.now and not is_running):
        found = [*_list_minutes_steps(tx, meeting, l10n)]
    elif is_next_meeting(tx, meeting.starts_at):
        found = [*list_gaps(tx, meeting, l10n), *_list_arrangements(tx, meeting, l10n)]
    else:
        found = [*_list_proposals(tx, meeting, l10n)]
    tasks = [replace(task, meeting_id=meeting.id) for task in found]
    return [_build_leading_task(meeting, l10n), *tasks] if is_running else tasks


def list_gaps(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Task]:
    """The tasks about people, reports and decisions that a meeting still lacks."""
    missing = find_meeting_gaps(tx, meeting)
    return [
        *_list_proposals(tx, meeting, l10n),
        *_list_reports(tx, meeting, missing, l10n),
        *_list_sign_ups(tx, meeting, missing, l10n),
        *_list_vacancies(tx, meeting, missing, l10n),
        *_list_votes_to_open(tx, meeting, missing, l10n),
        *_list_ending_mandates(tx, meeting, missing, l10n),
    ]


def _is_time_for(tx: Transaction, meeting: Meeting, about: str) -> bool:
    """Whether Plenary's own reminders about it have begun, or the meeting is near. Not once it has begun."""
    is_near = meeting.starts_at - MEETING_PREPARATION_PERIOD <= tx.now < meeting.starts_at
    return is_near or have_reminders_begun(tx, meeting, about) or have_reminders_begun(tx, meeting, "missing")


def _find_next_deadline(meeting: Meeting, now: datetime, *due: datetime) -> datetime:
    """The next deadline for something: its own, then the start of the meeting, then its end."""
    ends = (*due, meeting.starts_at, meeting.ends_at)
    return next((at for at in ends if at > now), meeting.ends_at)


def _list_proposals(tx: Transaction, meeting: Meeting, l10n: Localizer) -> Iterator[Task]:
    proposed = [item for item in list_agenda_items(tx, meeting) if item.state is ItemState.PROPOSED]
    until = _find_next_deadline(meeting, tx.now, find_phases(tx, meeting)[Phase.FREEZE])
    single = [(item, item.member_id) for item in proposed if item.member_id][:MOST_PROPOSALS]
    for item, member_id in single:
        yield _build_proposal_task(tx, item, member_id, until, l10n)
    if others := [item for item in proposed if (item, item.member_id) not in single]:
        title = l10n.count_words(
            "{count} proposed agenda item to review", "{count} proposed agenda items to review", len(others)
        )
        titles = [name_item(tx, item, l10n) for item in others]
        # The button names the items, so that it accepts nothing that was proposed after it was shown.
        label = l10n.words("Accept all") if len(others) > 1 else l10n.words("Add to agenda")
        accept = Button(label, "item", (",".join(str(item.id) for item in others), "accept"))
        see = l10n.button("Agenda", "agenda", str(meeting.id))
        yield Task(TaskKind.PROPOSALS, title, join_names(titles, l10n, 2), until, (accept, see))


def _build_proposal_task(
    tx: Transaction, item: Item, member_id: int, until: datetime, l10n: Localizer
) -> Task:
    member = tx.people.member(member_id)
    who = name_own_organisation(tx, member, l10n) if member.organisation_id else member.name
    title = l10n.words("{who} has proposed “{title}”", who=who, title=name_item(tx, item, l10n))
    add = l10n.button("Add to agenda", "item", str(item.id), "accept")
    decline = l10n.button("Decline", "item", str(item.id), "drop")
    return Task(TaskKind.PROPOSALS, title, until=until, buttons=(add, decline))


def _list_reports(tx: Transaction, meeting: Meeting, missing: MeetingGaps, l10n: Localizer) -> Iterator[Task]:
    if not (missing.updates and _is_time_for(tx, meeting, "update")):
        return
    title = l10n.count_words(
        "{count} group has no report yet", "{count} groups have no report yet", len(missing.updates)
    )
    names = join_names([group.name_in(l10n.language) for group in missing.updates], l10n)
    remind = l10n.button("Send reminder", "nudge", "for", "update")
    yield Task(TaskKind.REPORTS, title, names, find_report_deadline(tx, meeting), (remind,))


def _list_sign_ups(
    tx: Transaction, meeting: Meeting, missing: MeetingGaps, l10n: Localizer
) -> Iterator[Task]:
    if not (missing.registrations and _is_time_for(tx, meeting, "registration")):
        return
    title = l10n.count_words(
        "{count} organisation has not said whether it will attend",
        "{count} organisations have not said whether they will attend",
        len(missing.registrations),
    )
    names = join_names([organisation.name for organisation in missing.registrations], l10n)
    remind = l10n.button("Send reminder", "nudge", "for", "registration")
    yield Task(TaskKind.MEETING, title, names, meeting.starts_at, (remind,))


def _list_vacancies(
    tx: Transaction, meeting: Meeting, missing: MeetingGaps, l10n: Localizer
) -> Iterator[Task]:
    if missing.delegates and (meeting.starts_at <= tx.now or _is_time_for(tx, meeting, "registration")):
        units = sorted(organisation.name for organisation in missing.delegates)
        title = l10n.count_words(
            "{count} organisation has no delegate", "{count} organisations have no delegate", len(units)
        )
        name = l10n.button("Appoint delegate", "delegate")
        until = _find_next_deadline(meeting, tx.now)
        yield Task(TaskKind.MEETING, title, join_names(units, l10n), until, (name,))
    groups = [group for group, vacant in missing.roles.items() if Role.FOCAL_POINT in vacant]
    if groups and _is_time_for(tx, meeting, "role-vacant"):
        title = l10n.count_words(
            "{count} group has no focal point", "{count} groups have no focal point", len(groups)
        )
        names = join_names([group.name_in(l10n.language) for group in groups], l10n)
        name = l10n.button(
            "Appoint focal point", "role", groups[0].slug, "as", Role.FOCAL_POINT.value, form=True
        )
        yield Task(TaskKind.ROLES, title, names, buttons=(name,))


def _list_votes_to_open(
    tx: Transaction, meeting: Meeting, missing: MeetingGaps, l10n: Localizer
) -> Iterator[Task]:
    by_hand = (vote for vote in missing.motions if _needs_opener(tx, vote, meeting))
    due = [vote for vote in by_hand if not is_too_early_to_open(tx, vote, meeting)]
    if not due:
        return
    title = l10n.count_words("{count} vote to open", "{count} votes to open", len(due))
    questions = join_names([plain(describe_numbered_question(vote, l10n)) for vote in due], l10n, 2)
    see = l10n.button("View draft", *find_draft_command(tx, due[0]))
    yield Task(TaskKind.MEETING, title, questions, _find_next_deadline(meeting, tx.now), (see,))


def _needs_opener(tx: Transaction, vote: Vote, meeting: Meeting) -> bool:
    """Where Plenary opens accepted votes, a proposed one only needs to be accepted."""
    item = find_vote_item(list_agenda_items(tx, meeting), vote)
    if tx.community.runs_itself and item and item.is_pending:
        return False
    return not is_step_automatic(tx, Routine.OPEN, vote.id)


def _list_ending_mandates(
    tx: Transaction, meeting: Meeting, missing: MeetingGaps, l10n: Localizer
) -> Iterator[Task]:
    mandates = tx.mandates.map_current()
    names = [
        group.name_in(l10n.language)
        for group in missing.mandates
        if find_mandate_end(mandates[group.id].charter, tx.community.zone) - MANDATE_NOTICE <= tx.now
    ]
    if names:
        title = l10n.count_words(
            "{count} mandate expires before the meeting",
            "{count} mandates expire before the meeting",
            len(names),
        )
        see = l10n.button("View mandate", "mandate")
        yield Task(
            TaskKind.MEETING, title, join_names(names, l10n), _find_next_deadline(meeting, tx.now), (see,)
        )


def _list_arrangements(tx: Transaction, meeting: Meeting, l10n: Localizer) -> Iterator[Task]:
    number = str(meeting.id)
    closes_at = find_phases(tx, meeting)[Phase.FREEZE]
    if _lacks_link(tx, meeting):
        title = l10n.words("The meeting has no link for joining online")
        add = l10n.button("Add link", "meeting", number, "link")
        yield Task(TaskKind.ARRANGEMENTS, title, until=_find_next_deadline(meeting, tx.now), buttons=(add,))
    chair = (
        find_named_chair(tx, meeting) if meeting.starts_at - MEETING_PREPARATION_PERIOD <= tx.now else None
    )
    if chair and chair.is_in_community and not chair.community_roles:
        title = l10n.words(
            "{person} is chairing the meeting but does not have the chair role in Plenary yet",
            person=chair.name,
        )
        appoint = l10n.button("Appoint", "office", f"#{chair.id}", "as", "chair")
        yield Task(
            TaskKind.ARRANGEMENTS, title, until=_find_next_deadline(meeting, tx.now), buttons=(appoint,)
        )
    if closes_at - AGENDA_CHECK_NOTICE < tx.now < closes_at and tx.agenda.get_freeze(meeting.id) is None:
        preview = l10n.button("Preview briefing", "web", f"meetings/{number}/briefing")
        close = l10n.button("Close agenda", "freeze", number)
        about = l10n.say("The briefing will be sent when the agenda closes.")
        yield Task(TaskKind.ARRANGEMENTS, l10n.words("Check the agenda"), about, closes_at, (preview, close))


def _lacks_link(tx: Transaction, meeting: Meeting) -> bool:
    """Whether a meeting needs a link soon. With a place, it needs one only if somebody comes online."""
    if meeting.link or tx.now < meeting.starts_at - MEETING_PREPARATION_PERIOD:
        return False
    return not meeting.place or Attendance.ONLINE in tx.sign_ups.answers(meeting.id).values()


def _build_leading_task(meeting: Meeting, l10n: Localizer) -> Task:
    """It leads to the meeting's page, so that page does not show it."""
    page = l10n.button("View meeting", "web", f"meetings/{meeting.id}")
    see = l10n.button("Agenda", "agenda", str(meeting.id))
    return Task(TaskKind.LEADING, l10n.words("Run the meeting"), buttons=(page, see))


def _list_minutes_steps(tx: Transaction, meeting: Meeting, l10n: Localizer) -> Iterator[Task]:
    """The next step, unless the minutes have to wait. Results to make final are a task of their own."""
    step = find_next_minutes_step(tx, meeting, l10n)
    if step is None or step.is_routine:
        return
    about = (l10n.title(meeting), ". ", *step.text)
    read = l10n.button("Read the minutes", "web", f"notes/{meeting.id}")
    if step.fails_at:
        correct = l10n.button("Correct minutes", "edit-minutes", str(meeting.id))
        yield Task(TaskKind.MINUTES, step.title, about, step.fails_at, (correct, read))
    elif step.button and step.button.command != "certify":
        buttons = (step.button, read, *step.others) if tx.minutes.get(meeting.id) else (step.button,)
        yield Task(TaskKind.MINUTES, step.title, about, buttons=buttons)
