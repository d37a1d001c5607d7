"""Cards and notifications about the personal data that is stored about a member, and its erasure.

Personal data is grouped into kinds, such as votes or messages. `tx.community.keep` has the retention period
of each kind that expires.
"""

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
_PURPOSES: Mapping[PersonalDataKind, str] = {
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


def format_kind_title(kind: PersonalDataKind, l10n: Localizer) -> str:
    return l10n.words(_TITLES[kind])


def describe_purpose(kind: PersonalDataKind, l10n: Localizer) -> str:
    """Returns why this kind of data is stored."""
    return l10n.words(_PURPOSES[kind])


def describe_retention(tx: Transaction, kind: PersonalDataKind, l10n: Localizer) -> Spans:
    """Describes for how long this kind of data is kept."""
    period = tx.community.keep.get(kind)
    if period is None:
        return (l10n.words("indefinitely, but without your name once your data has been erased"),)
    if kind is PersonalDataKind.PEOPLE:
        return l10n.say("for {time} after your last activity", time=format_retention_period(period, l10n))
    return l10n.say("for {time}", time=format_retention_period(period, l10n))


def format_retention_period(period: timedelta, l10n: Localizer) -> str:
    """Formats a period in years if it is a whole number of them, and otherwise in days."""
    years, remainder = divmod(period, YEAR)
    if remainder:
        return l10n.count_words("{count} day", "{count} days", period.days)
    return l10n.count_words("{count} year", "{count} years", years)


def summarise_data(
    tx: Transaction,
    member: Member,
    rows_by_kind: Mapping[PersonalDataKind, Sequence[StoredRow]],
    l10n: Localizer,
) -> Fields:
    """Renders who the member is and, for each kind of data, the number of entries and their retention."""
    organisation = name_organisation(tx, member.organisation_id)
    identity = ", ".join(filter(None, (member.name, organisation, member.mail)))
    pairs: list[tuple[str, Spans]] = []
    for kind, rows in rows_by_kind.items():
        count = l10n.count("{count} entry", "{count} entries", len(rows))
        retention = describe_retention(tx, kind, l10n)
        pairs.append((format_kind_title(kind, l10n), (*count, ", ", *retention)))
    return l10n.fields(((l10n.words("You"), identity), *pairs))


def render_exports(tx: Transaction, member: Member, l10n: Localizer) -> Element:
    """Renders who has exported the member's votes, and when."""
    exports = tx.vote_exports.of_member(member.id)
    if not exports:
        return l10n.text("No one has exported your votes.", Style.MUTED)
    rows = tuple(
        (Moment(export.at), tx.people.member(export.member_id).name, export.subject) for export in exports
    )
    header = (l10n.words("When"), l10n.words("Who"), l10n.words("Content"))
    return l10n.table(header, rows)


def render_file_consequences(tx: Transaction, member: Member, l10n: Localizer) -> list[Text]:
    """Explains that an erasure keeps posted files. It renders nothing if the member has no files."""
    if not list_stored_files(tx, member.id):
        return []
    return [
        l10n.text(
            "Files that were posted will be kept unchanged. "
            "The secretariat will receive a list of them and can remove them."
        )
    ]


def render_erasure_consequences(l10n: Localizer) -> Fields:
    """Renders what an erasure deletes, what it anonymises, and what it cannot reach."""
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
            l10n.words("Will be reviewed by the secretariat"),
            l10n.words("texts that contain only the first or last name"),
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
    """Warns somebody of an erasure that they did not request, for as long as it is pending."""

    name = "to-be-forgotten"
    topic = gettext_noop("Your data was scheduled for erasure")
    # Everybody has this permission, so the warning also reaches somebody who is not confirmed.
    audience = Audience(right=Action.HELP)

    member_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        erasure = tx.erasures.get(ctx.reader.id)
        # The message's deadline is the due date of its erasure. A different date means that the message is
        # about an earlier erasure, which was cancelled.
        if erasure is None or erasure.done_at or erasure.due_at != ctx.deadline:
            return None
        if erasure.asked_by is None:
            period = format_retention_period(tx.community.keep[PersonalDataKind.PEOPLE], l10n)
            reason = l10n.text("You have not used Plenary for {time}.", time=period)
        else:
            requester = tx.people.member(erasure.asked_by)
            reason = l10n.text("{person} requested the erasure.", person=requester.name)
        buttons = (
            l10n.button("Cancel erasure", "keep", style=Style.PRIMARY),
            l10n.button("View my data", "my data"),
        )
        headline = l10n.text(
            "Your name, accounts and email addresses will be erased on {at}.", at=erasure.due_at
        )
        usable_buttons = () if _is_shut_out(tx, ctx.reader) else buttons
        return l10n.card(l10n.words("Your data will be erased"), headline, reason, *usable_buttons)


def _is_shut_out(tx: Transaction, member: Member) -> bool:
    """Whether all of a member's accounts are in workspaces that the secretariat has not admitted.

    Such a member cannot use the buttons.
    """
    actors = [find_actor(tx, account.key, member) for account in tx.accounts.of_member(member.id)]
    return bool(actors) and not any(actor.admitted for actor in actors)
