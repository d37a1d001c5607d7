"""Shows the secretariat the passages that may still name somebody who was erased."""

from itertools import islice

from bot.domain.keys import Key, split_key
from bot.domain.people.name_reviews import NameHit
from bot.domain.policy import Action
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Actions, Card, Element, Link, Span, Strong, Style, Text

HITS_PER_PAGE = 5
CONTEXT_LENGTH = 80
"""How many characters are shown on each side of a name."""

_SUBJECT_NAMES: dict[str, str] = {
    Key.UPDATE: gettext_noop("Update {number}"),
    Key.REMARK: gettext_noop("Comment or reply {number}"),
    Key.MEETING: gettext_noop("Agenda or minutes of meeting {number}"),
    Key.ACTION: gettext_noop("Action item {number}"),
    Key.VOTE: gettext_noop("Vote {number}"),
    Key.ELECTION: gettext_noop("Statement in election {number}"),
    Key.POLL: gettext_noop("Poll {number}"),
    Key.CALL: gettext_noop("Call {number}"),
    Key.OUTPUT: gettext_noop("Output {number}"),
    Key.FILE: gettext_noop("File {number}"),
}
_KINDS_WITH_PAGE = (Key.UPDATE, Key.MEETING, Key.VOTE, Key.POLL, Key.CALL, Key.OUTPUT)


def has_hits(tx: Transaction, member_id: int) -> bool:
    return next(tx.name_reviews.iterate_hits(member_id), None) is not None


def render_name_review(tx: Transaction, member_id: int, l10n: Localizer, url: str, skip: int = 0) -> Card:
    """Renders one page of hits, without the first `skip`."""
    hits = list(islice(tx.name_reviews.iterate_hits(member_id), skip, skip + HITS_PER_PAGE + 1))
    if not hits:
        return l10n.card(l10n.words("There are no more texts to review for this former member"))
    body: list[Element] = []
    for position, hit in enumerate(hits[:HITS_PER_PAGE], skip + 1):
        button = l10n.button(
            "Remove from text {number}", "remove-name", str(member_id), hit.code, number=position
        )
        body += l10n.paragraph(f"{position}. ", *render_hit(hit, l10n, url).spans), Actions((button,))
    more_button = l10n.button("More texts", "left-names", str(member_id), str(skip + HITS_PER_PAGE))
    return l10n.card(
        l10n.words("Some texts may still name a former member"),
        l10n.text(
            "This person’s data has been erased. These texts contain only their first or last name, "
            "so they may be about someone else."
        ),
        *body,
        l10n.text("This list is deleted four weeks after the erasure.", Style.MUTED),
        more_button if len(hits) > HITS_PER_PAGE else None,
        l10n.button("Keep the remaining texts", "keep-names", str(member_id)),
    )


def render_hit(hit: NameHit, l10n: Localizer, url: str) -> Text:
    """Says where the passage is, and quotes it with the name in bold."""
    kind, number = split_key(hit.subject)
    before, *middle, after = hit.pieces
    spans: list[Span] = [_cut_beginning(before)]
    for index, piece in enumerate(middle):
        spans.append(_cut_middle(piece) if index % 2 else Strong(piece))
    spans.append(_cut_end(after))
    subject = l10n.words(_SUBJECT_NAMES[kind], number=int(number))
    link = Link(subject, f"{url}/{kind}s/{number}") if kind in _KINDS_WITH_PAGE else subject
    return l10n.paragraph(link, " · ", *filter(None, spans))


def _cut_beginning(text: str) -> str:
    return text if len(text) <= CONTEXT_LENGTH else f"…{text[-CONTEXT_LENGTH:]}"


def _cut_end(text: str) -> str:
    return text if len(text) <= CONTEXT_LENGTH else f"{text[:CONTEXT_LENGTH]}…"


def _cut_middle(text: str) -> str:
    return text if len(text) <= 2 * CONTEXT_LENGTH else _cut_end(text) + text[-CONTEXT_LENGTH:]


class NameLeftBehind(Notification):
    """Lists the passages for a secretary, without those that they cannot read."""

    name = "name-left"
    topic = gettext_noop("Texts that name a former member")
    audience = Audience(right=Action.ADMINISTER)

    member_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        return self.render_expired(ctx) if has_hits(ctx.tx, self.member_id) else None

    def render_expired(self, ctx: RenderContext) -> Card:
        return render_name_review(ctx.tx, self.member_id, ctx.l10n, ctx.url)
