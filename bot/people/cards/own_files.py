"""A member's files: in their own data, and in the list that the secretariat gets after their erasure."""

from __future__ import annotations

from bot.domain.files import StoredFile
from bot.domain.policy import Action
from bot.facts.own_data import list_stored_files
from bot.files.cards import render_file_links
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Actions, Button, Card, Element, Text

MOST_OWN = 3
"""Files in the summary of a member's data. The page has all of them."""
PAGE = 10
"""Files of an erased member in one message."""


def render_own_files(tx: Transaction, member_id: int, l10n: Localizer, url: str) -> list[Text]:
    """How many files of a member are kept, with links to the latest."""
    files = list_stored_files(tx, member_id)
    if not files:
        return []
    number = l10n.count_text("You have {count} stored file.", "You have {count} stored files.", len(files))
    return [number, *render_file_links(files[:MOST_OWN], l10n, url), *l10n.count_more(len(files) - MOST_OWN)]


def render_left_files(tx: Transaction, member_id: int, l10n: Localizer, url: str, before: int = 0) -> Card:
    """One page of an erased member's files. It continues below the file with the number `before`."""
    erasure = tx.erasures.get(member_id)
    kept = list_stored_files(tx, member_id) if erasure and erasure.done_at else []
    files = [file for file in kept if not before or file.id < before]
    if not files:
        return l10n.card(l10n.words("There are no more files from this former member"))
    shown = files[:PAGE]
    more = l10n.button("Older files", "left-files", str(member_id), str(shown[-1].id))
    return l10n.card(
        l10n.count_words(
            "{count} file from a former member is still stored",
            "{count} files from a former member are still stored",
            len(kept),
        ),
        l10n.text("This person’s data has been erased, but their files may still mention or show them."),
        *(part for file in shown for part in _offer_removal(file, l10n, url)),
        more if len(files) > PAGE else None,
    )


def _offer_removal(file: StoredFile, l10n: Localizer, url: str) -> list[Element]:
    label = l10n.words("Remove file {number}", number=file.id)
    removal = Button(label, "remove file", (str(file.id),), form=True)
    (line,) = render_file_links([file], l10n, url)
    number = l10n.words("File {number}", number=file.id)
    return [l10n.paragraph(*line.spans, f" · {number}"), Actions((removal,))]


class FilesLeftBehind(Notification):
    """Lists the posted files of an erased member for the secretariat. No erasure can change their content."""

    name = "files-left"
    topic = gettext_noop("A former member’s files")
    audience = Audience(right=Action.ADMINISTER)

    member_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        if not list_stored_files(ctx.tx, self.member_id):
            return None
        return self.render_expired(ctx)

    def render_expired(self, ctx: RenderContext) -> Card:
        return render_left_files(ctx.tx, self.member_id, ctx.l10n, ctx.url)
