"""Cards about a member's own data and its erasure."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta

from bot.commands.access import find_actor
from bot.domain.people.people import Member
from bot.domain.people.retention import YEAR, Kept
from bot.domain.policy import Action
from bot.facts.own_data import list_kept_files
from bot.facts.people import name_organisation
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.ports.people import StoredRow
from bot.views import Card, Element, Fields, Moment, Spans, Style, Text

_TITLES: Mapping[Kept, str] = {
    Kept.PEOPLE: gettext_noop("Who you are"),
    Kept.ROLES: gettext_noop("For whom you act"),
    Kept.VOTES: gettext_noop("Your votes"),
    Kept.WORDS: gettext_noop("Your comments and reasons"),
    Kept.WORK: gettext_noop("What you did for others"),
    Kept.MESSAGES: gettext_noop("What was sent to you"),
    Kept.WORDINGS: gettext_noop("Earlier wordings"),
    Kept.ABSENCES: gettext_noop("Your absences"),
    Kept.READS: gettext_noop("What you have exported"),
}
_WHY: Mapping[Kept, str] = {
    Kept.PEOPLE: gettext_noop("To know you again, and to write to you"),
    Kept.ROLES: gettext_noop("So that others know who acts for an organisation or group"),
    Kept.VOTES: gettext_noop("They count for your organisation, and the result can be checked"),
    Kept.WORDS: gettext_noop("Others answer to them"),
    Kept.WORK: gettext_noop("It is the community’s record"),
    Kept.MESSAGES: gettext_noop("So that nothing is asked twice"),
    Kept.WORDINGS: gettext_noop("So that everybody sees what was changed"),
    Kept.ABSENCES: gettext_noop("So that they do not count against your organisation"),
    Kept.READS: gettext_noop("So that those whom it concerns can see it"),
}


def name_kind(kept: Kept, l10n: Localizer) -> str:
    return l10n.words(_TITLES[kept])


def explain_kind(kept: Kept, l10n: Localizer) -> str:
    return l10n.words(_WHY[kept])


def describe_period(tx: Transaction, kept: Kept, l10n: Localizer) -> Spans:
    period = tx.community.keep.get(kept)
    if period is None:
        return (l10n.words("for good, without your name once you are forgotten"),)
    if kept is Kept.PEOPLE:
        return l10n.say("until {time} after you were last here", time=write_period(period, l10n))
    return l10n.say("for {time}", time=write_period(period, l10n))


def write_period(period: timedelta, l10n: Localizer) -> str:
    years, days = divmod(period, YEAR)
    if days:
        return l10n.count_words("{count} day", "{count} days", period.days)
    return l10n.count_words("{count} year", "{count} years", years)


def summarise_data(
    tx: Transaction, member: Member, stored: Mapping[Kept, Sequence[StoredRow]], l10n: Localizer
) -> Fields:
    organisation = name_organisation(tx, member.organisation_id)
    known = ", ".join(filter(None, (member.name, organisation, member.mail)))
    pairs = (
        (
            name_kind(kept, l10n),
            (
                *l10n.count("{count} entry", "{count} entries", len(rows)),
                ", ",
                *describe_period(tx, kept, l10n),
            ),
        )
        for kept, rows in stored.items()
    )
    return l10n.fields(((l10n.words("You"), known), *pairs))


def render_exports(tx: Transaction, member: Member, l10n: Localizer) -> Element:
    reads = tx.vote_exports.of_member(member.id)
    if not reads:
        return l10n.text("Nobody has exported votes of yours.", Style.MUTED)
    rows = tuple((Moment(read.at), tx.people.member(read.member_id).name, read.subject) for read in reads)
    header = (l10n.words("When"), l10n.words("Who"), l10n.words("What"))
    return l10n.table(header, rows)


def render_file_consequences(tx: Transaction, member: Member, l10n: Localizer) -> list[Text]:
    if not list_kept_files(tx, member.id):
        return []
    return [
        l10n.text("Posted files stay with their content. The secretariat gets a list and can remove them.")
    ]


def render_consequences(l10n: Localizer) -> Fields:
    pairs = (
        (
            l10n.words("Goes"),
            l10n.words(
                "names, accounts, addresses, comments, reasons, statements; mandates, seats and offices end"
            ),
        ),
        (
            l10n.words("Stays, without the name"),
            l10n.words("votes of the organisation, and what was done for groups and meetings"),
        ),
        (
            l10n.words("Cannot be erased"),
            l10n.words("mails, files others saved, answers in private chats, and backups until they end"),
        ),
    )
    return l10n.fields(pairs)


class ErasurePlanned(Notification):
    """Warns somebody of an erasure that they did not ask for, unless it is cancelled."""

    name = "to-be-forgotten"
    topic = gettext_noop("An erasure of your data was planned")
    audience = Audience(right=Action.HELP)

    member_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        erasure = tx.erasures.get(ctx.reader.id)
        if erasure is None or erasure.done_at or erasure.due_at != ctx.deadline:
            return None
        why = (
            l10n.text(
                "You have not been here for {time}.", time=write_period(tx.community.keep[Kept.PEOPLE], l10n)
            )
            if erasure.asked_by is None
            else l10n.text("{person} asked for it.", person=tx.people.member(erasure.asked_by).name)
        )
        buttons = (
            l10n.button("Keep me", "keep", style=Style.PRIMARY),
            l10n.button("What is kept", "my data"),
        )
        headline = l10n.text("I erase your name, accounts and addresses {at}.", at=erasure.due_at)
        offered = () if _is_shut_out(tx, ctx.reader) else buttons
        return l10n.card(l10n.words("You will be forgotten here"), headline, why, *offered)


def _is_shut_out(tx: Transaction, member: Member) -> bool:
    """Whether all of somebody's accounts are in workspaces that are not admitted."""
    actors = [find_actor(tx, account.key, member) for account in tx.accounts.of_member(member.id)]
    return bool(actors) and not any(actor.admitted for actor in actors)
