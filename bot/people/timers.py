"""Maps each timer that concerns people or workspaces to the function that runs when it fires."""

from bot.commands.due_timers import TimerHandlers
from bot.groups.voting_rights import end_vote_if_due
from bot.people.absences import begin_absence
from bot.people.erasure import erase_expired
from bot.people.identity_rules import check_deadline
from bot.people.workspaces import notify_of_broken_connections, warn_about_secrets
from bot.ports.timers import TimerKind

PEOPLE_TIMERS: TimerHandlers = {
    TimerKind.ABSENCE_BEGINS: begin_absence,
    TimerKind.ACCOUNT_CHANGE: lambda due: check_deadline(due.tx, due.subject_id),
    TimerKind.CONNECTION_CUT: lambda due: notify_of_broken_connections(due.tx),
    TimerKind.RETENTION: lambda due: erase_expired(due.tx),
    TimerKind.SECRET_EXPIRES: lambda due: warn_about_secrets(due.tx),
    TimerKind.VOTE_RIGHT_ENDS: lambda due: end_vote_if_due(due.tx, due.subject_id),
}
