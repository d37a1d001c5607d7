"""Renders a meeting's formal notice, and what the secretaries need to know about it."""

from collections.abc import Iterator

from bot.domain.backgrounds import Background, BackgroundSubject
from bot.domain.expecting import expect
from bot.domain.meetings.agenda import Item, SourceKind
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.notices import (
    count_notice_days,
    find_notice_time,
    has_moved_since_notice,
    is_notice_short,
)
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.spelling import fold_text
from bot.domain.votes.drafts import takes_options
from bot.domain.votes.votes import Vote
from bot.facts.addresses import is_reachable
from bot.facts.agenda import list_agenda_items, read_background
from bot.facts.meetings import read_meeting
from bot.facts.notices import NOTICE_KIND, is_as_notified
from bot.facts.usage import allows_proxies
from bot.facts.votes import read_vote
from bot.files.cards import render_files
from bot.meetings.cards.sign_ups import render_registration
from bot.meetings.cards.status_lines import describe_meeting_end
from bot.meetings.cards.whereabouts import describe_when_and_where
from bot.minutes.cards.item_names import name_item
from bot.notifications.audience import (
    Reachability,
    choose_audience,
    list_community_member_ids,
    list_recipients,
)
from bot.notifications.invited import render_invited_teaser
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience, Position
from bot.notifications.overtaken import mark_outdated
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.ports.viewed_store import in_common_view
from bot.views import Button, Card, Element, Strong, Style, Text
from bot.votes.cards.backgrounds import render_papers
from bot.votes.cards.ballots import render_options
from bot.votes.cards.questions import describe_question
from bot.votes.two_thirds import needs_two_thirds

READ_NOTICE_COMMAND = "read-notice"
MAX_NAMED_MEMBERS = 50


@in_common_view
def render_notice(tx: Transaction, meeting: Meeting, l10n: Localizer, url: str) -> Card:
    """Renders the notice with the business that it had when it was sent, or would have now."""
    items = list_agenda_items(tx, meeting)
    listed = [
        item for item in items if (item.notice_digest if meeting.notice_sent_at else not item.is_pending)
    ]
    introduction = tx.backgrounds.get(BackgroundSubject.MEETING, meeting.id)
    return l10n.card(
        l10n.words("Notice: {meeting}", meeting=meeting),
        describe_when_and_where(tx, meeting, l10n),
        *_render_move(meeting, l10n),
        *(line for item in listed for line in _render_business(tx, item, l10n, url)),
        *_render_attachments(introduction, l10n, url),
        l10n.text("If you cannot come, another member can vote for you.") if allows_proxies(tx) else None,
    )


def _render_move(meeting: Meeting, l10n: Localizer) -> list[Text]:
    if not has_moved_since_notice(meeting):
        return []
    at = expect(meeting.notified_start)
    return [l10n.text("The meeting has been moved. The notice gave {at}.", Style.NOTICE, at=at)]


def _render_business(tx: Transaction, item: Item, l10n: Localizer, url: str) -> Iterator[Element]:
    """Renders a motion in full, and an election or a typed item by its title, each with its papers."""
    vote = read_vote(tx, item.source.id) if item.source and item.source.kind is SourceKind.VOTE else None
    if vote and tx.elections.of_vote(vote.id) is None:
        yield from _render_motion(tx, vote, l10n)
    elif vote or item.source is None:
        yield l10n.paragraph(Strong(name_item(tx, item, l10n)))
    if item.notice_digest and not is_as_notified(tx, item):
        yield l10n.text("This has been changed since the notice was sent.", Style.NOTICE)
    yield from _render_attachments(read_background(tx, item), l10n, url)


def _render_motion(tx: Transaction, vote: Vote, l10n: Localizer) -> Iterator[Element]:
    label = l10n.words("Motion (needs two thirds)") if needs_two_thirds(tx, vote) else l10n.words("Motion")
    yield l10n.paragraph(Strong(label))
    yield l10n.paragraph(*describe_question(vote.rule, l10n))
    if takes_options(vote.rule):
        yield from render_options(vote, l10n)


def _render_attachments(background: Background, l10n: Localizer, url: str) -> list[Element]:
    return [*render_papers(background.papers, l10n), *render_files(background.files, l10n, url)]


class MeetingNotice(Notification):
    """Goes to every member at once, also during a pause or an absence, because it is the formal notice."""

    name = NOTICE_KIND
    topic = gettext_noop("Notice of a meeting")
    reason = gettext_noop("You are receiving this formal notice because you are a member.")
    position = Position.FIRST

    meeting_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        l10n = ctx.l10n
        meeting = read_meeting(ctx.tx, self.meeting_id)
        if not meeting.is_ahead(ctx.tx.now):
            return None
        card = render_notice(ctx.tx, meeting, l10n, ctx.url)
        answer = render_registration(ctx.tx, ctx.reader, meeting, l10n)
        return l10n.card(card.title, *card.body, *answer, l10n.button("Agenda", "agenda", str(meeting.id)))

    def render_expired(self, ctx: RenderContext) -> Card:
        meeting = read_meeting(ctx.tx, self.meeting_id)
        card = render_notice(ctx.tx, meeting, ctx.l10n, ctx.url)
        return mark_outdated(card, describe_meeting_end(meeting, ctx.tx.now, ctx.l10n))

    def render_for_invited(self, ctx: RenderContext) -> Card:
        return render_invited_teaser(
            ctx, ctx.l10n.words("Notice of a meeting"), f"/meetings/{self.meeting_id}"
        )


def list_unnotifiable(tx: Transaction, *, can_send_email: bool) -> list[Member]:
    """Returns the members to whom no chat or email can bring the full text of a notice, by name."""
    everybody = list_recipients(tx, list_community_member_ids(tx))
    audience = choose_audience(tx, MeetingNotice, everybody, can_send_email=can_send_email)
    members = (
        recipient.member
        for recipient, reachability in audience
        if reachability is not Reachability.DIRECT or not is_reachable(tx, recipient.member)
    )
    return sorted(members, key=lambda member: fold_text(member.name))


def render_notice_state(
    tx: Transaction, meeting: Meeting, l10n: Localizer, *, can_send_email: bool
) -> list[Text]:
    """Tells a secretary when the notice goes out, whether that is too late, and who needs a letter."""
    at = find_notice_time(meeting)
    if at is None:
        return []
    if meeting.notice_sent_at:
        lines = [l10n.text("The notice was sent {at}.", at=at)]
    else:
        lines = [l10n.text("The agenda will close and the notice will be sent {at}.", at=max(at, tx.now))]
    lines += (*_render_move(meeting, l10n), *render_short_notice(tx, meeting, l10n))
    if names := [member.name for member in list_unnotifiable(tx, can_send_email=can_send_email)]:
        listed = l10n.join_some(names[:MAX_NAMED_MEMBERS], len(names))
        lines.append(
            l10n.text(
                "These members cannot get its full text from Plenary, so notify them by post: {names}.",
                Style.NOTICE,
                names=listed,
            )
        )
    return lines


def list_notice_buttons(meeting: Meeting, l10n: Localizer) -> list[Button]:
    button = l10n.button("Read the notice", READ_NOTICE_COMMAND, str(meeting.id))
    return [button] if meeting.notice_days else []


def render_short_notice(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Text]:
    if not is_notice_short(meeting, tx.now):
        return []
    return [
        l10n.text(
            "The notice period is shorter than required (days given: {days}, days required: {required}).",
            Style.NOTICE,
            days=count_notice_days(meeting, tx.now),
            required=meeting.notice_days,
        )
    ]


class NoticeSent(Notification):
    """Tells the secretaries that the notice has gone out, whom it has missed, and if it is too short."""

    name = "notice-sent"
    topic = MeetingNotice.topic
    audience = Audience(right=Action.ADMINISTER)

    meeting_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        meeting = read_meeting(ctx.tx, self.meeting_id)
        if not meeting.is_ahead(ctx.tx.now):
            return None
        return ctx.l10n.card(
            ctx.l10n.words("The notice of {meeting} has gone out", meeting=meeting),
            *render_notice_state(ctx.tx, meeting, ctx.l10n, can_send_email=ctx.has_mail_server),
            *list_notice_buttons(meeting, ctx.l10n),
        )
