"""Cards about people whom messages do not reach."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from bot.domain.people.people import Member, UnreachableReason
from bot.facts.organisations import list_own_delegations
from bot.facts.people import describe_member
from bot.facts.prompts import list_secretary_ids
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Actions, Button, Element, Strong, Text

MOST = 8
"""How many people to name at the same time."""
WHY: Mapping[UnreachableReason, str] = {
    UnreachableReason.CLOSED: gettext_noop("{person}’s account has been closed."),
    UnreachableReason.BLOCKED: gettext_noop("{person} has removed or blocked the app."),
    UnreachableReason.BOUNCED: gettext_noop("Emails to {person} are bouncing."),
    UnreachableReason.REFUSED: gettext_noop("The chat platform is rejecting messages to {person}."),
    UnreachableReason.CUT: gettext_noop("{person}’s workspace is disconnected."),
    UnreachableReason.UNMAILED: gettext_noop("{person} cannot be reached because emails are not being sent."),
    UnreachableReason.STOPPED: gettext_noop("{person} has unsubscribed from all emails."),
    UnreachableReason.INVITED: gettext_noop("{person} has been invited but has not joined yet."),
    UnreachableReason.NEW: gettext_noop("{person} has not joined yet."),
    UnreachableReason.ADDRESSLESS: gettext_noop("{person} has no account or email address."),
}
CUT_OFF = (UnreachableReason.CUT, UnreachableReason.UNMAILED)
"""Their messages wait, and are sent once the connection works."""
AWAITED = (UnreachableReason.INVITED, UnreachableReason.NEW)
"""Nothing is wrong with these people. There may be many, so that they share one line."""
Lost = Sequence[tuple[Member, UnreachableReason]]
"""People who cannot be reached, and why."""


def list_remedies(tx: Transaction, lost: Lost, l10n: Localizer) -> Iterator[Element]:
    in_trouble = select_troubled(lost)
    for member, why in in_trouble[:MOST]:
        yield _render_line(tx, member, why, l10n)
        if remedy := _suggest_remedy(tx, member, why, l10n):
            has_left = l10n.button("{person} has left", "left", f"#{member.id}", person=member.name)
            may_have_left = why is UnreachableReason.CLOSED and list_secretary_ids(tx) != [member.id]
            yield Actions((remedy, has_left) if may_have_left else (remedy,))
    yield from l10n.count_more(len(in_trouble) - MOST)


def name_unreached(tx: Transaction, lost: Lost, l10n: Localizer) -> list[Text]:
    return [
        *(_render_line(tx, member, why, l10n) for member, why in select_troubled(lost)[:MOST]),
        *_count_rest(tx, lost, l10n),
    ]


def select_troubled(lost: Lost) -> Lost:
    return [(member, why) for member, why in lost if why not in AWAITED]


def select_awaited(lost: Lost) -> list[Member]:
    return [member for member, why in lost if why in AWAITED]


def _count_rest(tx: Transaction, lost: Lost, l10n: Localizer) -> Iterator[Text]:
    yield from l10n.count_more(len(select_troubled(lost)) - MOST)
    if absent := select_awaited(lost):
        names = l10n.join_some([describe_member(tx, member) for member in absent[:MOST]], len(absent))
        yield l10n.text("Not joined yet: {names}.", names=names)


def _render_line(tx: Transaction, member: Member, why: UnreachableReason, l10n: Localizer) -> Text:
    return l10n.text(WHY[why], person=Strong(describe_member(tx, member)))


def _suggest_remedy(
    tx: Transaction, member: Member, why: UnreachableReason, l10n: Localizer
) -> Button | None:
    """A button that helps. Somebody with a closed account has probably left; others get a new code."""
    if member.organisation_id is None or why is UnreachableReason.STOPPED:
        return None
    if tx.community.is_club:
        return l10n.button("Invite {name}", "invite", f"#{member.id}", name=member.name)
    organisation = tx.organisations.get(member.organisation_id).name
    if why is UnreachableReason.CLOSED and list_own_delegations(tx, member.id):
        return l10n.button("Replace {name}", "delegate", organisation, name=member.name)
    return l10n.button("Invite {name}", "invite", organisation, f"#{member.id}", name=member.name)


def invite_next(tx: Transaction, lost: Lost, l10n: Localizer) -> Button:
    """Invites the first of these people who has not come yet; otherwise it asks for a name."""
    coming = (member for member, why in lost if why in (*AWAITED, UnreachableReason.ADDRESSLESS))
    buttons = (_suggest_remedy(tx, member, UnreachableReason.NEW, l10n) for member in coming)
    return next(filter(None, buttons), l10n.button("Invite a person", "invite"))
