"""Cards about a member's own data and its erasure."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta

from bot.commands.access import find_actor
from bot.domain.people.people import Member
from bot.domain.people.retention import YEAR, PersonalDataKind
from bot.domain.policy import Action
from bot.facts.own_data import list_stored_files
from bot.facts.people import name_organisation
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.ports.people import StoredRow
from bot.views import Card, Element, Fields, Moment, Spans, Style, Text

_TITLES: Mapping[PersonalDataKind, str] = {
    PersonalDataKind.PEOPLE: gettext_noop("Your personal details"),
    PersonalDataKind.ROLES: gettext_noop("Your roles"),
    PersonalDataKind.VOTES: gettext_noop("Your votes"),
    PersonalDataKind.WORDS: gettext_noop("Your comments and reasons"),
    PersonalDataKind.WORK: gettext_noop("Your contributions"),
    PersonalDataKind.MESSAGES: gettext_noop("Messages sent to you"),
    PersonalDataKind.WORDINGS: gettext_noop("Earlier versions of texts"),
    PersonalDataKind.ABSENCES: gettext_noop("Your away dates"),
    PersonalDataKind.READS: gettext_noop("Your exports"),
}
_WHY: Mapping[PersonalDataKind, str] = {
    PersonalDataKind.PEOPLE: gettext_noop("To identify you and contact you"),
    PersonalDataKind.ROLES: gettext_noop("To show others who represents an organisation or group"),
    PersonalDataKind.VOTES: gettext_noop(
        "To count your organisation’s votes and allow results to be verified"
    ),
    PersonalDataKind.WORDS: gettext_noop("So that others can respond to your comments"),
    PersonalDataKind.WORK: gettext_noop("To keep a record of the community’s work"),
    PersonalDataKind.MESSAGES: gettext_noop("So that you are not asked the same thing twice"),
    PersonalDataKind.WORDINGS: gettext_noop("To show everyone what was changed"),
    PersonalDataKind.ABSENCES: gettext_noop(
        "So that your organisation is not marked as inactive while you are away"
    ),
    PersonalDataKind.READS: gettext_noop("To let people see who has exported their data"),
}


def name_kind(kept: PersonalDataKind, l10n: Localizer) -> str:
    return l10n.words(_TITLES[kept])


def explain_kind(kept: PersonalDataKind, l10n: Localizer) -> str:
    return l10n.words(_WHY[kept])


def describe_period(tx: Transaction, kept: PersonalDataKind, l10n: Localizer) -> Spans:
    period = tx.community.keep.get(kept)
    if period is None:
        return (l10n.words("indefinitely, but without your name once your data has been erased"),)
    if kept is PersonalDataKind.PEOPLE:
        return l10n.say("for {time} after your last activity", time=write_period(period, l10n))
    return l10n.say("for {time}", time=write_period(period, l10n))


def write_period(period: timedelta, l10n: Localizer) -> str:
    years, days = divmod(period, YEAR)
    if days:
        return l10n.count_words("{count} day", "{count} days", period.days)
    return l10n.count_words("{count} year", "{count} years", years)


def summarise_data(
    tx: Transaction, member: Member, stored: Mapping[PersonalDataKind, Sequence[StoredRow]], l10n: Localizer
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
        return l10n.text("No one has exported your votes.", Style.MUTED)
    rows = tuple((Moment(read.at), tx.people.member(read.member_id).name, read.subject) for read in reads)
    header = (l10n.words("When"), l10n.words("Who"), l10n.words("Content"))
    return l10n.table(header, rows)


def render_file_consequences(tx: Transaction, member: Member, l10n: Localizer) -> list[Text]:
    if not list_stored_files(tx, member.id):
        return []
    return [
        l10n.text(
            "Files that were posted will be kept unchanged. "
            "The secretariat will receive a list of them and can remove them."
        )
    ]


def render_consequences(l10n: Localizer) -> Fields:
    pairs = (
        (
            l10n.words("Will be erased"),
            l10n.words(
                "names, accounts, email addresses, comments, reasons and statements (voting rights, seats "
                "and offices will end)"
            ),
        ),
        (
            l10n.words("Will be kept, with the name removed"),
            l10n.words("the organisation’s votes, and contributions to groups and meetings"),
        ),
        (
            l10n.words("Cannot be erased"),
            l10n.words(
                "emails already sent, files saved by other people, replies in private chats, and "
                "backups until they expire"
            ),
        ),
    )
    return l10n.fields(pairs)


class ErasurePlanned(Notification):
    """Warns somebody of an erasure that they did not ask for, unless it is cancelled."""

    name = "to-be-forgotten"
    topic = gettext_noop("Your data was scheduled for erasure")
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
                "You have not used Plenary for {time}.",
                time=write_period(tx.community.keep[PersonalDataKind.PEOPLE], l10n),
            )
            if erasure.asked_by is None
            else l10n.text("{person} requested the erasure.", person=tx.people.member(erasure.asked_by).name)
        )
        buttons = (
            l10n.button("Cancel erasure", "keep", style=Style.PRIMARY),
            l10n.button("View my data", "my data"),
        )
        headline = l10n.text(
            "Your name, accounts and email addresses will be erased on {at}.", at=erasure.due_at
        )
        offered = () if _is_shut_out(tx, ctx.reader) else buttons
        return l10n.card(l10n.words("Your data will be erased"), headline, why, *offered)


def _is_shut_out(tx: Transaction, member: Member) -> bool:
    """Whether all of somebody's accounts are in workspaces that are not admitted."""
    actors = [find_actor(tx, account.key, member) for account in tx.accounts.of_member(member.id)]
    return bool(actors) and not any(actor.admitted for actor in actors)
