"""The message to a member whose item or vote will not be on the agenda."""

from bot.domain.expecting import expect
from bot.domain.meetings.agenda import ItemState
from bot.facts.meetings import read_meeting
from bot.minutes.cards.item_names import name_item
from bot.notifications.notification import Notification, RenderContext
from bot.phrases import gettext_noop
from bot.views import Card


class ItemDeclined(Notification):
    name = "item-declined"
    topic = gettext_noop("Agenda")

    item_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        l10n = ctx.l10n
        item = expect(ctx.tx.agenda.get(self.item_id))
        meeting = read_meeting(ctx.tx, item.meeting_id)
        if item.state is not ItemState.DROPPED or not meeting.is_ahead(ctx.tx.now):
            return None
        return l10n.card(
            l10n.words("Your proposal will not be on the agenda of {meeting}", meeting=meeting),
            l10n.paragraph(name_item(ctx.tx, item, l10n)),
            l10n.button("Contact the secretariat", "contact", form=True),
        )
