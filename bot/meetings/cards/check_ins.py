"""The messages that ask a member to check in to a meeting that is under way."""

from bot.domain.meetings.attendance import Presence, find_overruled_check_ins
from bot.domain.meetings.meeting_progress import is_under_way
from bot.domain.meetings.meetings import Meeting
from bot.facts.hall import list_current_marks, list_present_now
from bot.facts.meetings import read_meeting
from bot.meetings.online import can_join_online
from bot.notifications.notification import Notification, RenderContext
from bot.phrases import gettext_noop
from bot.views import Button, Card, Style


class CheckInRequest(Notification):
    """A message with *I am here*, for as long as its reader is not marked as present."""

    topic = gettext_noop("Check in")

    meeting_id: int

    def _find_missed_meeting(self, ctx: RenderContext) -> Meeting | None:
        meeting = read_meeting(ctx.tx, self.meeting_id)
        is_missed = ctx.reader.organisation_id not in list_present_now(ctx.tx, meeting)
        return meeting if is_missed and is_under_way(meeting, ctx.tx.now) else None

    def render_expired(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        meeting = read_meeting(ctx.tx, self.meeting_id)
        return l10n.card(l10n.title(meeting), l10n.text("You no longer need to reply.", Style.MUTED))


class CheckInAsked(CheckInRequest):
    name = "check-in-asked"
    reason = gettext_noop("You are receiving this message because you are not marked as present.")

    def render(self, ctx: RenderContext) -> Card | None:
        l10n = ctx.l10n
        meeting = self._find_missed_meeting(ctx)
        if meeting is None:
            return None
        return l10n.card(
            l10n.words("Are you at {meeting}?", meeting=meeting),
            l10n.text("If you are, check in now so that you count towards the quorum and can vote."),
            *_list_check_in_buttons(ctx, meeting),
        )


class CheckInOverruled(CheckInRequest):
    """Tells a club's member that a secretary has marked them as absent after their own check-in."""

    name = "check-in-overruled"
    reason = gettext_noop("You are receiving this message because you had checked in.")

    def render(self, ctx: RenderContext) -> Card | None:
        l10n = ctx.l10n
        meeting = self._find_missed_meeting(ctx)
        overruled = find_overruled_check_ins(list_current_marks(ctx.tx, meeting)) if meeting else {}
        if meeting is None or ctx.reader.id not in overruled:
            return None
        secretary = ctx.tx.people.member(overruled[ctx.reader.id].said_by)
        return l10n.card(
            l10n.words(
                "{person} has marked you as absent from {meeting}", person=secretary.name, meeting=meeting
            ),
            l10n.text(
                "If you are still there, check in again now so that you can take part in the next vote."
            ),
            *_list_check_in_buttons(ctx, meeting),
        )


def _list_check_in_buttons(ctx: RenderContext, meeting: Meeting) -> list[Button]:
    labels = {Presence.IN: ctx.l10n.words("I am here")}
    if can_join_online(ctx.tx, meeting):
        labels[Presence.ONLINE] = ctx.l10n.words("I am online")
    return [
        Button(
            label,
            "attend",
            (str(meeting.id), presence.value),
            Style.PRIMARY if presence is Presence.IN else Style.NORMAL,
        )
        for presence, label in labels.items()
    ]
