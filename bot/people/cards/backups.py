"""Tells the secretariat that the server's backups need the operator."""

from datetime import datetime
from typing import Self

from bot.domain.backups import BackupConcern, BackupFailure
from bot.domain.keys import join_key
from bot.domain.policy import Action
from bot.facts.prompts import list_secretary_ids
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Card, Text


class BackupTrouble(Notification):
    """Warns that backups fail, or that one is too old, for as long as that lasts."""

    name = "backup-trouble"
    topic = gettext_noop("Warning about backups")
    audience = Audience(right=Action.ADMINISTER)

    concern: BackupConcern

    def render(self, ctx: RenderContext) -> Card | None:
        since = ctx.tx.backups.get_status().list_concerns(ctx.tx.now).get(self.concern)
        if since is None:
            return None
        title, explanation = describe_backup_concern(ctx.tx, self.concern, since, ctx.l10n)
        return ctx.l10n.card(title, *explanation)

    def dump(self) -> tuple[int, str]:
        return 0, self.concern.value

    @classmethod
    def load(cls, _subject_id: int, data: str) -> Self:
        return cls(BackupConcern(data))


def warn_about_backups(tx: Transaction) -> None:
    """Tells each secretary once about each concern."""
    for concern, since in tx.backups.get_status().list_concerns(tx.now).items():
        key = join_key(BackupTrouble.name, concern, since)
        BackupTrouble(concern).send(tx, list_secretary_ids(tx), key=key)


def describe_backup_concern(
    tx: Transaction, concern: BackupConcern, since: datetime, l10n: Localizer
) -> tuple[str, tuple[Text, ...]]:
    """Returns a title, and lines that say what is at stake and what to do."""
    if concern is BackupConcern.TOO_OLD:
        risk = l10n.text(
            "A backup from {at} is still on the server. It keeps names that were erased since.", at=since
        )
        remedy = l10n.text("Ask the operator to delete it.")
        return l10n.words("A backup is more than 30 days old"), (risk, remedy)
    status = tx.backups.get_status()
    if status.newest_at:
        risk = l10n.text(
            "If the database is lost, everything after {at} is lost with it.", at=status.newest_at
        )
    else:
        risk = l10n.text("If the database is lost, there is no backup to restore.")
    if status.failure is BackupFailure.NO_ROOM:
        remedy = l10n.text("The server’s disk is nearly full. Ask the operator to free up space.")
    else:
        remedy = l10n.text("Ask the operator to check the server.")
    if concern is BackupConcern.MISSING:
        return l10n.words("There has been no backup for more than two days"), (risk, remedy)
    return l10n.words("Plenary cannot write its backup"), (risk, remedy)
