"""Private messages about a member's file."""

from bot.domain.files import FileProblem, StoredFile
from bot.domain.keys import join_key
from bot.files.cards import (
    describe_attachment_subject,
    describe_unsaved_files,
    format_file_name,
    upload_button,
)
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Timing
from bot.phrases import gettext_noop
from bot.ports import Transaction
from bot.views import Card


class FileNotStored(Notification):
    """Tells the sender that a file was not saved, if that was not known when they got their receipt."""

    name = "file-not-kept"
    topic = gettext_noop("File")

    file_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        file = ctx.tx.files.get(self.file_id)
        subjects = ctx.tx.files.list_subjects(self.file_id)
        if file is None or file.problem is None or not subjects:
            return None
        l10n = ctx.l10n
        title = l10n.words("{name} could not be saved", name=format_file_name(file, l10n))
        retry_button = None if file.problem is FileProblem.VOTE_OPENED else upload_button(subjects[0], l10n)
        return l10n.card(title, l10n.paragraph(*describe_unsaved_files([file], l10n)), retry_button)


def notify_of_unsaved_file(tx: Transaction, file: StoredFile) -> None:
    """Sends `FileNotStored`, once for each file."""
    FileNotStored(file.id).send(tx, [file.member_id], key=join_key(FileNotStored.name, file.id))


class FileRemoved(Notification):
    """Tells a member that a secretary has removed their file."""

    name = "file-removed"
    topic = gettext_noop("File")
    timing = Timing.IN_WORKING_HOURS

    file_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        file = ctx.tx.files.get(self.file_id)
        if file is None:
            return None
        l10n = ctx.l10n
        return l10n.card(
            l10n.words("The secretariat has removed one of your files"),
            *(
                l10n.paragraph(describe_attachment_subject(ctx.tx, subject, l10n))
                for subject in ctx.tx.files.list_subjects(file.id)
            ),
            l10n.text("Reason: {reason}", reason=file.removal_reason),
        )
