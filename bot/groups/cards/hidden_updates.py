"""The message to somebody whose update was hidden."""

from __future__ import annotations

from bot.groups.cards.updates import name_update_topic, render_hidden
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Timing
from bot.views import Card


class UpdateHidden(Notification):
    """Tells the author that somebody else has hidden their update."""

    name = "update-hidden"
    timing = Timing.IN_WORKING_HOURS

    update_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        return render_hidden(ctx, self.update_id)

    def name_topic(self, ctx: RenderContext) -> str:
        return name_update_topic(ctx, self.update_id)
