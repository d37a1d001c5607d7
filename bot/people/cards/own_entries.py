"""Describes a database row about a member in one line, for the page that shows them their own data.

The line has only the readable parts of the row. The downloads have all its columns.
"""

from collections.abc import Iterator, Mapping

from bot.domain.profiles import Kind
from bot.domain.votes.votes import Vote
from bot.phrases import Localizer, gettext_noop
from bot.ports.people import StoredRow
from bot.votes.cards.ballots import name_choice

_TABLES_BY_LABEL = {
    gettext_noop("Your profile"): "members",
    gettext_noop("Account"): "identities account_changes account_limits",
    gettext_noop("Is this the same person?"): "different_people remembered_pairs",
    gettext_noop("Private chat"): "conversations",
    gettext_noop("Channel membership"): "channel_members left_out_accounts",
    gettext_noop("Email address"): "mailboxes",
    gettext_noop("Calendar subscription"): "feeds",
    gettext_noop("Sign-in or invitation code"): "codes",
    gettext_noop("Last visit"): "looks",
    gettext_noop("Erasure request"): "erasures name_reviews",
    gettext_noop("Reminders turned off"): "muted_news muted_calls muted_polls",
    gettext_noop("Request to join"): "claims wishes",
    gettext_noop("Role"): "community_roles memberships day_people",
    gettext_noop("Voting rights"): "delegations successions",
    gettext_noop("Seat"): "seats terms",
    gettext_noop("Nomination"): "candidates seconders",
    gettext_noop("Absence"): "absences call_absences",
    gettext_noop("Export of votes"): "reads",
    gettext_noop("Change to a group"): "proposals group_steps standing_steps access_changes",
    gettext_noop("Draft"): "mandate_drafts update_drafts report_drafts",
    gettext_noop("Output"): "deliveries_made output_versions",
    gettext_noop("Update or report"): "updates",
    gettext_noop("Earlier version"): "update_versions minute_versions",
    gettext_noop("Planned call"): "calls call_series",
    gettext_noop("Recurring update request"): "news_schedules",
    gettext_noop("File"): "files",
    gettext_noop("Change to a meeting"): "meeting_moves agenda_freezes",
    gettext_noop("Meeting sign-up"): "registrations sign_ups",
    gettext_noop("Attendance"): "marks call_presences guests",
    gettext_noop("Proxy"): "proxies",
    gettext_noop("Background"): "backgrounds",
    gettext_noop("Agenda item"): "agenda_items",
    gettext_noop("Contribution to the minutes"): "minutes minute_texts minuted_facts note_versions",
    gettext_noop("Action item"): "actions day_owners",
    gettext_noop("Election that you called"): "elections",
    gettext_noop("Vote that you started"): "votes",
    gettext_noop("Your vote"): "ballots",
    gettext_noop("Vote that you later changed"): "superseded",
    gettext_noop("Conflict of interest"): "recusals",
    gettext_noop("Action taken on a vote"): "steps",
    gettext_noop("Comment"): "remarks",
    gettext_noop("Poll that you started"): "quick_polls poll_schedules",
    gettext_noop("Answer to a poll"): "quick_answers",
    gettext_noop("Option added to a poll"): "quick_additions",
    gettext_noop("API token"): "tokens",
    gettext_noop("Webhook"): "webhooks",
    gettext_noop("Message to you"): "deliveries questions",
    gettext_noop("Calendar invitation"): "calendar_entries",
    gettext_noop("Message to the secretariat"): "enquiries",
    gettext_noop("Command or button press"): "requests clicks",
    gettext_noop("Activity log entry"): "events quotes",
}
"""Each value has the names of one or more tables, separated by spaces."""
TABLE_LABELS: Mapping[str, str] = {
    table: label for label, tables in _TABLES_BY_LABEL.items() for table in tables.split()
}
"""The label of each table. A test checks that every table with personal data has one."""
_TEXT_COLUMNS = (
    "name", "mail", "title", "topic", "text", "request", "reply", "statement", "reason", "report", "url",
)  # fmt: skip
"""The columns with text that people have written."""
_CODED_COLUMNS = {
    "members": ("language", "language"),
    "memberships": ("role", "role"),
    "community_roles": ("role", "office"),
    "registrations": ("attendance", "attendance"),
    "sign_ups": ("attendance", "attendance"),
    "marks": ("presence", "presence"),
}
"""By table: a column that holds a code, and the context in which `l10n.name` translates that code."""


def describe_entry(row: StoredRow, votes: Mapping[int, Vote], l10n: Localizer) -> str:
    """Returns the label of a row's table, followed by its readable values.

    `votes` has the votes in which the member has made a choice, by id.
    """
    return " · ".join((l10n.words(TABLE_LABELS[row.table]), *_list_details(row, votes, l10n)))


def _list_details(row: StoredRow, votes: Mapping[int, Vote], l10n: Localizer) -> Iterator[str]:
    values = row.values
    if row.table == "deliveries":  # its `reason` is a code
        return
    if row.table == "identities" and values["platform"] in ("slack", "teams"):
        yield values["platform"].capitalize()
    vote = votes.get(values["vote_id"]) if values.get("choice") else None
    if vote and vote.rule.kind is not Kind.CONSENSUS:
        yield name_choice(vote.rule, values["choice"], l10n)
    yield from (values[column] for column in _TEXT_COLUMNS if values.get(column))
    if row.table == "mailboxes" and values.get("address"):
        yield values["address"]
    column, context = _CODED_COLUMNS.get(row.table, ("", ""))
    if values.get(column):
        yield l10n.name(context, values[column])
    if row.table == "members":
        yield l10n.place(values["zone"])
