"""Collects the secretariat's tasks, each with the button that helps to do it.

Tasks are not stored. Each `_list_…` function derives those of one topic from the current data, so a task
disappears once it is done.

A task is built as `Task(need, title, about, until, …)`. Its `TaskKind` (`need`) and its deadline (`until`)
decide how urgent it is. `about` has details that follow the title, and `more` has further content, such as a
list with buttons for each entry. With a `meeting_id`, that meeting's page shows the task too.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial

from bot.domain.expecting import expect
from bot.domain.groups.groups import Role
from bot.domain.groups.mandates import RENEWAL_LEAD_TIME
from bot.domain.meetings.meetings import Meeting
from bot.domain.people.people import Member, UnreachableReason
from bot.domain.people.retention import PersonalDataKind
from bot.domain.profiles import Body
from bot.domain.prompts.desk import (
    DEFAULT_RESPONSE_TIME,
    LOW_TURNOUT_NOTICE,
    MEETING_PREPARATION_PERIOD,
    TaskKind,
    rank_task,
)
from bot.domain.tools.tokens import EXPIRED_DISPLAY_PERIOD
from bot.domain.votes.votes import Vote, VoteState, can_be_resumed
from bot.elections.cards.tasks import list_seat_tasks
from bot.facts import votes as facts
from bot.facts.client_secrets import list_expiring_secrets
from bot.facts.closed_accounts import list_long_absent, list_possible_leavers
from bot.facts.groups import list_outdated_groups, list_vacant_roles
from bot.facts.lookalikes import list_pairs
from bot.facts.meetings import read_meeting
from bot.facts.page_parts import render_or_default
from bot.facts.people import describe_member
from bot.facts.routine import waits_for_certifier
from bot.facts.tasks import Task, join_names
from bot.facts.to_do import has_owner
from bot.facts.versions import find_newer_version
from bot.meetings.cards.tasks import list_meeting_tasks
from bot.people.cards import claims, closed_accounts, lookalikes, unreachable, workspaces
from bot.people.cards.account_changes import describe_proposal, withdraw_button
from bot.people.cards.backups import describe_backup_concern
from bot.people.cards.name_reviews import has_hits
from bot.people.unreachable import list_unreachable
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.ports.messenger import EMAIL_CONNECTION
from bot.prompts.cards.first_tasks import list_first_tasks
from bot.tools.cards import tools
from bot.views import Actions, Divider, Element, Spans, Style, join_sentences, plain
from bot.votes.cards.questions import describe_numbered_question, describe_question
from bot.votes.cards.version_choice import (
    build_choice_buttons,
    build_version_choice_title,
    render_latest_version,
)
from bot.votes.officers import list_challenged_votes, list_judges
from bot.votes.switching import find_content_obstacle
from bot.votes.version_requests import list_outdated_votes

MAX_REQUESTS_SHOWN = 5
"""How many pending confirmations, or accounts to link, one task shows."""
MAX_ENQUIRY_EXCERPT = 300
MAX_PAUSED_VOTES = 50
MAX_CLOSED_VOTES = 50
"""How many of the latest closed votes are searched for results to make final."""


def list_secretariat_tasks(tx: Transaction, l10n: Localizer, *, can_send_email: bool) -> list[Task]:
    """Returns the current tasks, the most urgent first.

    The home page, the secretariat's page and a meeting's page all show tasks from this list. If one topic
    fails, the error is logged and the other topics are still listed.
    """
    open_votes = facts.list_open_votes(tx)
    sources: list[Callable[[], Iterable[Task]]] = [
        lambda: list_first_tasks(tx, l10n),
        lambda: _list_votes_without_quorum(tx, open_votes, l10n),
        lambda: _list_paused_votes(tx, l10n),
        lambda: _list_admissions(tx, l10n),
        lambda: _list_enquiries(tx, l10n),
        lambda: _list_lookalikes(tx, l10n),
        lambda: _list_proposals(tx, l10n),
        lambda: _list_closed_accounts(tx, l10n, can_send_email=can_send_email),
        lambda: _list_long_absent(tx, l10n),
        lambda: _list_name_reviews(tx, l10n),
        lambda: _list_broken_connections(tx, l10n),
        lambda: _list_expiring_secrets(tx, l10n),
        lambda: _list_backup_concerns(tx, l10n),
        lambda: _list_unreached(tx, open_votes, l10n, can_send_email=can_send_email),
        lambda: _list_replaced_versions(tx, l10n),
        lambda: _list_challenges(tx, l10n),
        lambda: _list_results(tx, l10n),
        lambda: _list_late_actions(tx, l10n),
        lambda: _list_ownerless_actions(tx, l10n),
        lambda: _list_integration_tasks(tx, l10n),
        lambda: _list_missing_leads(tx, l10n),
        lambda: list_seat_tasks(tx, l10n),
        lambda: _list_outdated_mandates(tx, l10n),
    ]
    sources += (partial(list_meeting_tasks, tx, meeting, l10n) for meeting in _list_meetings(tx))
    tasks = [task for source in sources for task in _collect_tasks(source)]
    return sorted(tasks, key=lambda task: rank_task(kind=task.need, deadline=task.until, now=tx.now))


def _collect_tasks(source: Callable[[], Iterable[Task]]) -> list[Task]:
    """Returns the tasks of one topic. If that fails, it logs the error and returns none."""
    return render_or_default(lambda: [*source()], fallback=[])


def _list_meetings(tx: Transaction) -> list[Meeting]:
    """Returns the meetings that can have tasks.

    These are the meetings with unpublished minutes, those that ended in the last four weeks
    (`DEFAULT_RESPONSE_TIME`), the last one and the coming ones.
    """
    # Minutes get their number when they are published.
    with_draft_minutes = (
        read_meeting(tx, minutes.meeting_id) for minutes in tx.minutes.list_latest() if not minutes.number
    )
    meetings = (
        *with_draft_minutes,
        *tx.meetings.list_ended(tx.now - DEFAULT_RESPONSE_TIME),
        tx.meetings.current_or_last(),
        *tx.meetings.upcoming(),
    )
    not_cancelled = {meeting.id: meeting for meeting in meetings if meeting and not meeting.cancelled_at}
    return list(not_cancelled.values())


def _group_by_meeting(votes: Iterable[Vote]) -> dict[int | None, list[Vote]]:
    grouped: dict[int | None, list[Vote]] = {}
    for vote in votes:
        grouped.setdefault(vote.meeting_id, []).append(vote)
    return grouped


def _name_votes(votes: Iterable[Vote], l10n: Localizer) -> Spans:
    return join_names([plain(describe_numbered_question(vote, l10n)) for vote in votes], l10n, limit=2)


def _list_votes_without_quorum(
    tx: Transaction, open_votes: Sequence[Vote], l10n: Localizer
) -> Iterator[Task]:
    """Yields one task per meeting for the open votes that close soon and have too few ballots."""
    closing_soon = [vote for vote in open_votes if vote.closes_at <= tx.now + LOW_TURNOUT_NOTICE]
    without_quorum = [vote for vote in closing_soon if facts.count_missing_ballots(tx, vote)]
    remind = l10n.button("Send reminder", "nudge", "for", "vote")
    for meeting_id, votes in _group_by_meeting(without_quorum).items():
        title = l10n.count_words(
            "{count} vote closes soon and has not reached quorum",
            "{count} votes close soon and have not reached quorum",
            len(votes),
        )
        names = _name_votes(votes, l10n)
        until = votes[0].closes_at  # the first to close
        yield Task(TaskKind.VOTES, title, names, until, buttons=(remind,), meeting_id=meeting_id)


def _list_paused_votes(tx: Transaction, l10n: Localizer) -> Iterator[Task]:
    """Yields a task for each vote that was paused when a backup was restored."""
    for vote in tx.votes.list_in_state(states=(VoteState.SUSPENDED,), limit=MAX_PAUSED_VOTES):
        number = str(vote.id)
        buttons = [l10n.button("Cancel vote", "void", number)]
        if vote.rule.body == Body.SEATS:  # its chair decides, and not the secretariat
            buttons = [l10n.button("Details", "vote", number)]
        elif can_be_resumed(vote, tx.now):
            buttons.insert(0, l10n.button("Resume vote", "resume", number))
        title = l10n.words("Decide whether to resume vote {number}", number=vote.id)
        yield Task(TaskKind.VOTES, title, describe_question(vote.rule, l10n), vote.closes_at, tuple(buttons))


def _list_admissions(tx: Transaction, l10n: Localizer) -> Iterator[Task]:
    """Yields tasks for the people and workspaces that only the secretariat can admit.

    A claim is a person's unconfirmed statement that they belong to an organisation.
    """
    open_claims = tx.claims.list_open()
    if open_claims:
        title = l10n.count_words(
            "{count} person is awaiting confirmation",
            "{count} people are awaiting confirmation",
            len(open_claims),
        )
        entries = tuple(
            part
            for claim in open_claims[:MAX_REQUESTS_SHOWN]
            for part in claims.render_claim(tx, claim, l10n)
        )
        review_button = l10n.button("Review pending requests", "claims")
        buttons = (review_button,) if len(open_claims) > MAX_REQUESTS_SHOWN else ()
        yield Task(TaskKind.ADMISSION, title, buttons=buttons, more=entries)
    for tenant in tx.tenants.list_pending():
        name = workspaces.format_workspace_name(tenant, tenant.platform, l10n)
        admit = l10n.button("Connect {tenant}", "admit", tenant.key, tenant=name)
        view_button = l10n.button("View workspace", "workspace", tenant.key)
        tenant_title = l10n.words("{tenant} has asked to connect", tenant=name)
        yield Task(TaskKind.ADMISSION, tenant_title, buttons=(admit, view_button))


def _list_enquiries(tx: Transaction, l10n: Localizer) -> Iterator[Task]:
    """Yields a task for the messages to the secretariat that nobody has answered, with the oldest ones."""
    enquiries = tx.enquiries.list_unanswered()
    if not enquiries:
        return
    title = l10n.count_words(
        "{count} message is waiting for a reply", "{count} messages are waiting for a reply", len(enquiries)
    )
    shown = enquiries[:MAX_REQUESTS_SHOWN]
    entries: list[Element] = []
    for enquiry in shown:
        writer = describe_member(tx, tx.people.member(enquiry.member_id))
        entries += (
            l10n.text("{label}: {text}", label=writer, text=l10n.excerpt(enquiry.text, MAX_ENQUIRY_EXCERPT)),
            Actions((l10n.button("Reply", "reply", str(enquiry.id), form=True),)),
        )
    yield Task(TaskKind.ENQUIRIES, title, more=(*entries, *l10n.count_more(len(enquiries) - len(shown))))


def _list_lookalikes(tx: Transaction, l10n: Localizer) -> Iterator[Task]:
    """Yields a task for the pairs of profiles that may be one person. Those with two votes come first.

    A newcomer who resembles several members is shown with the closest one first, because linking those two
    settles the rest.
    """
    by_closeness = sorted(
        list_pairs(tx), key=lambda pair: (pair.shares_name, pair.shares_address, -pair.known.id)
    )
    closest = {pair.newcomer.id: pair for pair in by_closeness}
    if pairs := sorted(
        closest.values(), key=lambda pair: (not pair.newcomer.is_in_community, pair.newcomer.id)
    ):
        title = l10n.count_words(
            "{count} person may have two profiles", "{count} people may have two profiles", len(pairs)
        )
        shown = pairs[:MAX_REQUESTS_SHOWN]
        entries = [part for pair in shown for part in (Divider(), *lookalikes.render_pair(tx, pair, l10n))]
        more = (*entries[1:], *l10n.count_more(len(pairs) - len(shown)))
        yield Task(TaskKind.ADMISSION, title, lookalikes.explain_pairs(l10n).spans, more=more)


def _list_proposals(tx: Transaction, l10n: Localizer) -> Iterator[Task]:
    """Yields a task for the proposed changes to people's accounts, so that any secretary can stop them."""
    pending = (
        change for change in tx.account_changes.list_pending() if change.proposer_id and change.is_open
    )
    # A merge has a question for each of its two people.
    changes = [*{(c.kind, frozenset((c.member_id, c.other_id))): c for c in pending}.values()]
    if changes:
        title = l10n.count_words(
            "{count} change to a profile is waiting for agreement",
            "{count} changes to profiles are waiting for agreement",
            len(changes),
        )
        shown = changes[:MAX_REQUESTS_SHOWN]
        entries = [
            part
            for change in shown
            for part in (describe_proposal(tx, change, l10n), Actions((withdraw_button(change, l10n),)))
        ]
        yield Task(TaskKind.ADMISSION, title, more=(*entries, *l10n.count_more(len(changes) - len(shown))))


def _list_closed_accounts(tx: Transaction, l10n: Localizer, *, can_send_email: bool) -> Iterator[Task]:
    """Yields a task for the people who may have left, because their chat account was closed."""
    if people := list_possible_leavers(tx):
        title = l10n.count_words("{count} person may have left", "{count} people may have left", len(people))
        shown = people[: unreachable.MAX_PEOPLE_NAMED]
        entries = [
            part
            for member in shown
            for part in closed_accounts.render_desk_entry(tx, member, l10n, can_send_email=can_send_email)
        ]
        yield Task(TaskKind.CLOSED, title, more=(*entries, *l10n.count_more(len(people) - len(shown))))


def _list_long_absent(tx: Transaction, l10n: Localizer) -> Iterator[Task]:
    """Yields a task for a club's members who seem gone. Plenary never erases a member by itself."""
    if people := list_long_absent(tx):
        title = l10n.count_words(
            "{count} member seems to be gone", "{count} members seem to be gone", len(people)
        )
        since = tx.now - tx.community.keep[PersonalDataKind.PEOPLE]
        about = l10n.say(
            "No use of Plenary, attendance or vote has been recorded since {day}.", day=since.date()
        )
        shown = people[: unreachable.MAX_PEOPLE_NAMED]
        entries = [
            part for member in shown for part in closed_accounts.render_absence_entry(tx, member, l10n)
        ]
        yield Task(TaskKind.GONE, title, about, more=(*entries, *l10n.count_more(len(people) - len(shown))))


def _list_name_reviews(tx: Transaction, l10n: Localizer) -> Iterator[Task]:
    """Yields a task for the oldest erasure that has left a part of the name in texts."""
    member_ids = (member_id for member_id in tx.name_reviews.list_member_ids() if has_hits(tx, member_id))
    if member_id := next(member_ids, None):
        button = l10n.button("Review texts", "left-names", str(member_id))
        yield Task(TaskKind.NAMES, l10n.words("Some texts may still name a former member"), buttons=(button,))


def _list_broken_connections(tx: Transaction, l10n: Localizer) -> Iterator[Task]:
    """Yields a task if emails are not being sent, and one for all disconnected workspaces.

    The second task explains only the first workspace's problem.
    """
    broken = dict(tx.senders.list_broken())
    if email_problem := broken.pop(EMAIL_CONNECTION, None):
        more = workspaces.explain_repair(EMAIL_CONNECTION, email_problem, l10n)
        yield Task(TaskKind.UNREACHED, l10n.words("Emails are not being sent"), more=more)
    if broken:
        title = l10n.count_words(
            "{count} workspace is disconnected", "{count} workspaces are disconnected", len(broken)
        )
        titles = [
            workspaces.format_workspace_name(tx.tenants.get(platform, tenant_key), platform, l10n)
            for platform, tenant_key in broken
        ]
        names = join_names(titles, l10n)
        first_connection, first_problem = next(iter(broken.items()))
        more = workspaces.explain_repair(first_connection, first_problem, l10n)
        yield Task(TaskKind.UNREACHED, title, names, more=more)


def _list_expiring_secrets(tx: Transaction, l10n: Localizer) -> Iterator[Task]:
    """Yields a task for each client secret for Microsoft that has expired, or expires within a month."""
    for secret in list_expiring_secrets(tx):
        yield Task(
            TaskKind.UNREACHED,
            workspaces.describe_expiry(tx, secret, l10n),
            more=(workspaces.explain_renewal(l10n),),
        )


def _list_backup_concerns(tx: Transaction, l10n: Localizer) -> Iterator[Task]:
    for concern, since in tx.backups.get_status().list_concerns(tx.now).items():
        title, explanation = describe_backup_concern(tx, concern, since, l10n)
        yield Task(TaskKind.BACKUPS, title, more=explanation)


def _list_unreached(
    tx: Transaction, open_votes: Sequence[Vote], l10n: Localizer, *, can_send_email: bool
) -> Iterator[Task]:
    """Yields tasks for people with voting rights or a role who cannot be reached, or have never signed in."""
    # In a club, whose members are people, somebody who may have left is only listed in
    # `_list_closed_accounts`. In other communities they are listed here too, because their organisation needs
    # a new voter.
    possibly_left_ids = {member.id for member in list_possible_leavers(tx)} if tx.community.is_club else set()
    unreached = [
        (member, reason) for member, reason in list_unreachable(tx) if member.id not in possibly_left_ids
    ]
    deadlines = _list_next_deadlines(tx, open_votes)
    until = min((at for at in deadlines if at > tx.now), default=None)
    if with_delivery_problems := unreachable.select_delivery_problems(unreached):
        title = _format_unreached_title(tx, len(with_delivery_problems), l10n)
        remedies = tuple(unreachable.render_remedies(tx, unreached, l10n))
        yield Task(TaskKind.UNREACHED, title, until=until, more=remedies)
    # People who already have an invitation are only listed when a vote's deadline or the meeting is near.
    is_deadline_near = any(at - MEETING_PREPARATION_PERIOD <= tx.now for at in deadlines)
    uninvited = [(member, reason) for member, reason in unreached if reason is not UnreachableReason.INVITED]
    listed = unreached if is_deadline_near else uninvited
    if never_signed_in := unreachable.select_not_joined(listed):
        yield _build_inviting_task(tx, never_signed_in, l10n, can_send_email=can_send_email)


def _format_unreached_title(tx: Transaction, count: int, l10n: Localizer) -> str:
    if tx.community.is_club:  # every member votes, so the task also lists those without a role
        return l10n.count_words(
            "{count} member cannot be reached", "{count} members cannot be reached", count
        )
    return l10n.count_words(
        "{count} person with a role cannot be reached", "{count} people with a role cannot be reached", count
    )


def _list_next_deadlines(tx: Transaction, open_votes: Sequence[Vote]) -> list[datetime]:
    """Returns when the first open vote closes and when the current or next meeting starts, if they exist."""
    deadlines = []
    if open_votes:
        deadlines.append(open_votes[0].closes_at)
    if meeting := tx.meetings.current_or_next():
        deadlines.append(meeting.starts_at)
    return deadlines


def _build_inviting_task(
    tx: Transaction, members: Sequence[Member], l10n: Localizer, *, can_send_email: bool
) -> Task:
    title = l10n.count_words(
        "{count} person with voting rights or a role has not signed in yet",
        "{count} people with voting rights or a role have not signed in yet",
        len(members),
    )
    names = join_names([describe_member(tx, member) for member in members], l10n)
    if can_send_email:
        return Task(TaskKind.ABSENT, title, names, buttons=(l10n.button("Invite everyone", "invitations"),))
    explanation = l10n.say(
        "You cannot invite everyone at once because no email server is set up. Ask the operator to add one."
    )
    invite = l10n.button("Invite a person", "invite")
    return Task(TaskKind.ABSENT, title, (*names, ". ", *explanation), buttons=(invite,))


def _list_replaced_versions(tx: Transaction, l10n: Localizer) -> Iterator[Task]:
    """Yields a task for each vote that would open on an outdated version of its document.

    The task remains until a lead or a secretary has chosen a version.
    """
    for vote in list_outdated_votes(tx):
        latest_version = render_latest_version(tx, expect(find_newer_version(tx, vote)), l10n)
        switch, keep = build_choice_buttons(tx, vote, l10n)
        obstacle = find_content_obstacle(tx, vote)  # the reason why nobody can switch the version, if any
        title = build_version_choice_title(tx, vote, l10n)
        explanation = l10n.explain(obstacle).spans if obstacle else ()
        yield Task(
            TaskKind.VERSIONS,
            title,
            join_sentences(latest_version.spans, explanation),
            buttons=(keep,) if obstacle else (replace(switch, style=Style.NORMAL), keep),
            meeting_id=vote.meeting_id,
        )


def _list_challenges(tx: Transaction, l10n: Localizer) -> Iterator[Task]:
    """Yields a task for each challenged result.

    A challenge delays the minutes, so the task says who must decide it (the first of the `judges`).
    """
    for vote in list_challenged_votes(tx):
        title = l10n.words("The result of vote {number} has been challenged", number=vote.id)
        if judges := list_judges(tx, vote):
            about = l10n.say("{person} will decide on the challenge.", person=judges[0].name)
            button = l10n.button("View result", "result", str(vote.id))
        else:
            about = l10n.say("The challenge must be decided by a chair who did not propose the vote.")
            button = l10n.button("Appoint chair", "office", form=True)
        yield Task(TaskKind.RESULTS, title, about, buttons=(button,), meeting_id=vote.meeting_id)


def _list_results(tx: Transaction, l10n: Localizer) -> Iterator[Task]:
    """Yields tasks for the results that a secretary has to make final (certify).

    They can no longer be challenged, and Plenary will not make them final automatically.
    """
    closed = tx.votes.list_in_state(states=(VoteState.CLOSED,), limit=MAX_CLOSED_VOTES, latest=True)
    oldest_first = reversed(closed)
    ready = [vote for vote in oldest_first if waits_for_certifier(tx, vote)]
    for meeting_id, votes in _group_by_meeting(ready).items():
        title = l10n.count_words(
            "{count} result is ready to be made final",
            "{count} results are ready to be made final",
            len(votes),
        )
        certify = l10n.button("Make vote {number} final", "certify", str(votes[0].id), number=votes[0].id)
        yield Task(
            TaskKind.RESULTS, title, _name_votes(votes, l10n), buttons=(certify,), meeting_id=meeting_id
        )


def _list_integration_tasks(tx: Transaction, l10n: Localizer) -> Iterator[Task]:
    """Yields tasks for paused webhooks, and for API tokens that expire soon or whose creator has left."""
    paused_webhooks = (webhook for webhook in tx.webhooks.all() if webhook.is_paused)
    for webhook in paused_webhooks:
        title = l10n.words("{host} is no longer receiving events", host=webhook.host)
        trouble = tools.describe_webhook_failure(webhook, l10n)
        yield Task(TaskKind.TOOLS, title, (trouble,), buttons=(tools.build_retry_button(webhook, l10n),))
    tokens = tx.tokens.list_expiring_after(tx.now - EXPIRED_DISPLAY_PERIOD)
    view_button = l10n.button("See integrations", "tools")
    if expiring := [token for token in tokens if token.needs_replacement(tx.now)]:
        title = l10n.count_words("{count} token expires soon", "{count} tokens expire soon", len(expiring))
        names = join_names([token.name for token in expiring], l10n)
        until = min(token.ends_at for token in expiring)
        yield Task(TaskKind.TOOLS, title, names, until, buttons=(view_button,))
    if orphaned := [token.name for token in tokens if tools.is_token_orphaned(tx, token)]:
        title = l10n.words("Someone who created an API token has left the secretariat")
        yield Task(TaskKind.TOOLS, title, join_names(orphaned, l10n), buttons=(view_button,))


def _list_missing_leads(tx: Transaction, l10n: Localizer) -> Iterator[Task]:
    """Yields one task for all groups without a lead, because a new community can have many.

    Its button is for the largest of them.
    """
    groups = [group for group in tx.groups.all() if Role.LEAD in list_vacant_roles(tx, group)]
    if not groups:
        return
    sizes = tx.memberships.count_people([group.id for group in groups])
    largest, *others = sorted(groups, key=lambda group: -sizes.get(group.id, 0))
    about: Spans = ()
    if others:
        names = plain(join_names([group.name_in(l10n.language) for group in others], l10n))
        about = l10n.say("Other groups without a lead: {groups}", groups=names)
    appoint_button = l10n.button("Appoint lead", "role", largest.slug, "as", Role.LEAD.value, form=True)
    yield Task(
        TaskKind.ROLES, l10n.words("Who leads {group}?", group=largest), about, buttons=(appoint_button,)
    )


def _list_outdated_mandates(tx: Transaction, l10n: Localizer) -> Iterator[Task]:
    """Yields a task for the mandates that had already ended when they were imported.

    Its button extends them to the end of a year that is late enough to leave time for a renewal.
    """
    if groups := list_outdated_groups(tx):
        title = l10n.count_words(
            "{count} mandate had already ended when it was imported",
            "{count} mandates had already ended when they were imported",
            len(groups),
        )
        names = join_names([group.name_in(l10n.language) for group in groups], l10n)
        year = (tx.now + RENEWAL_LEAD_TIME).year
        extend = l10n.button(
            "Extend to the end of {year}", "prolong", "until", f"{year}-12-31", year=str(year)
        )
        about = (*names, ". ", *l10n.say("In the meantime, these groups can continue working as usual."))
        yield Task(TaskKind.ROLES, title, about, buttons=(extend,))


def _list_late_actions(tx: Transaction, l10n: Localizer) -> Iterator[Task]:
    late = [action for action in tx.actions.list_open() if action.is_overdue(tx.now)]
    if late:
        title = l10n.count_words(
            "{count} action item is overdue", "{count} action items are overdue", len(late)
        )
        texts = join_names([action.text for action in late], l10n, limit=2)
        yield Task(TaskKind.ACTIONS, title, texts, buttons=(l10n.button("Action items", "actions"),))


def _list_ownerless_actions(tx: Transaction, l10n: Localizer) -> Iterator[Task]:
    if actions := [action for action in tx.actions.list_open() if not has_owner(tx, action)]:
        title = l10n.count_words(
            "{count} action item has no owner", "{count} action items have no owner", len(actions)
        )
        texts = join_names([action.text for action in actions], l10n, limit=2)
        reassign_button = l10n.button("Reassign", "reassign", str(actions[0].id), form=True)
        yield Task(TaskKind.ACTIONS, title, texts, buttons=(reassign_button,))
