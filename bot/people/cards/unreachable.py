"""Renders the people whom messages do not reach, and buttons that help to reach them.

People with a delivery problem get a line each. People who simply have not joined yet share one line.
"""

from collections.abc import Iterator, Mapping, Sequence

from bot.domain.people.people import Member, UnreachableReason
from bot.facts.organisations import list_own_delegations
from bot.facts.people import describe_member
from bot.facts.prompts import list_secretary_ids
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Actions, Button, Element, Strong, Text

MAX_PEOPLE_NAMED = 8
REASON_TEXTS: Mapping[UnreachableReason, str] = {
    UnreachableReason.CLOSED: gettext_noop("{person}’s account has been closed."),
    UnreachableReason.BLOCKED: gettext_noop("{person} has removed or blocked the app."),
    UnreachableReason.BOUNCED: gettext_noop("Emails to {person} are bouncing."),
    UnreachableReason.REFUSED: gettext_noop("The chat platform is rejecting messages to {person}."),
    UnreachableReason.DISCONNECTED: gettext_noop("{person}’s workspace is disconnected."),
    UnreachableReason.UNMAILED: gettext_noop("{person} cannot be reached because emails are not being sent."),
    UnreachableReason.STOPPED: gettext_noop("{person} has unsubscribed from all emails."),
    UnreachableReason.INVITED: gettext_noop("{person} has been invited but has not joined yet."),
    UnreachableReason.NEW: gettext_noop("{person} has not joined yet."),
    UnreachableReason.ADDRESSLESS: gettext_noop("{person} has no account or email address."),
}
CONNECTION_REASONS = (UnreachableReason.DISCONNECTED, UnreachableReason.UNMAILED)
"""With these reasons, messages stay in the outbox and are sent once the connection works."""
NOT_JOINED_REASONS = (UnreachableReason.INVITED, UnreachableReason.NEW)
"""Nothing is wrong with these people. There may be many of them, so they share one line."""
UnreachablePeople = Sequence[tuple[Member, UnreachableReason]]
"""People who cannot be reached, each with the reason."""


def render_remedies(tx: Transaction, people: UnreachablePeople, l10n: Localizer) -> Iterator[Element]:
    """Renders a line for each person with a delivery problem, and buttons that may solve it."""
    problems = select_delivery_problems(people)
    for member, reason in problems[:MAX_PEOPLE_NAMED]:
        yield _render_line(tx, member, reason, l10n)
        if remedy := _remedy_button(tx, member, reason, l10n):
            has_left_button = l10n.button("{person} has left", "left", f"#{member.id}", person=member.name)
            # The last secretary cannot leave.
            may_have_left = reason is UnreachableReason.CLOSED and list_secretary_ids(tx) != [member.id]
            buttons = (remedy, has_left_button) if may_have_left else (remedy,)
            yield Actions(buttons)
    yield from l10n.count_more(len(problems) - MAX_PEOPLE_NAMED)


def render_unreachable(tx: Transaction, people: UnreachablePeople, l10n: Localizer) -> list[Text]:
    """Renders the people who cannot be reached and why, without buttons."""
    shown_problems = select_delivery_problems(people)[:MAX_PEOPLE_NAMED]
    lines = [_render_line(tx, member, reason, l10n) for member, reason in shown_problems]
    return [*lines, *_render_remaining(tx, people, l10n)]


def select_delivery_problems(people: UnreachablePeople) -> UnreachablePeople:
    return [(member, reason) for member, reason in people if reason not in NOT_JOINED_REASONS]


def select_not_joined(people: UnreachablePeople) -> list[Member]:
    return [member for member, reason in people if reason in NOT_JOINED_REASONS]


def _render_remaining(tx: Transaction, people: UnreachablePeople, l10n: Localizer) -> Iterator[Text]:
    """Renders the number of delivery problems that are not shown, and the people who have not joined yet."""
    yield from l10n.count_more(len(select_delivery_problems(people)) - MAX_PEOPLE_NAMED)
    if not_joined := select_not_joined(people):
        names = l10n.join_some(
            [describe_member(tx, member) for member in not_joined[:MAX_PEOPLE_NAMED]], len(not_joined)
        )
        yield l10n.text("Not joined yet: {names}.", names=names)


def _render_line(tx: Transaction, member: Member, reason: UnreachableReason, l10n: Localizer) -> Text:
    return l10n.text(REASON_TEXTS[reason], person=Strong(describe_member(tx, member)))


def _remedy_button(
    tx: Transaction, member: Member, reason: UnreachableReason, l10n: Localizer
) -> Button | None:
    """Returns a button that invites the member again, or None if they are unconfirmed or unsubscribed.

    An organisation's delegate or alternate with a closed account has probably left, so their button replaces
    them instead.
    """
    if member.organisation_id is None or reason is UnreachableReason.STOPPED:
        return None
    if tx.community.is_club:
        return l10n.button("Invite {name}", "invite", f"#{member.id}", name=member.name)
    organisation = tx.organisations.get(member.organisation_id).name
    if reason is UnreachableReason.CLOSED and list_own_delegations(tx, member.id):
        return l10n.button("Replace {name}", "delegate", organisation, name=member.name)
    return l10n.button("Invite {name}", "invite", organisation, f"#{member.id}", name=member.name)


def invite_next_button(tx: Transaction, people: UnreachablePeople, l10n: Localizer) -> Button:
    """Returns a button that invites the first of these people who has not joined yet.

    If there is nobody, the button asks whom to invite.
    """
    not_joined = (
        member for member, reason in people if reason in (*NOT_JOINED_REASONS, UnreachableReason.ADDRESSLESS)
    )
    buttons = (_remedy_button(tx, member, UnreachableReason.NEW, l10n) for member in not_joined)
    general_button = l10n.button("Invite a person", "invite")
    return next((button for button in buttons if button), general_button)
