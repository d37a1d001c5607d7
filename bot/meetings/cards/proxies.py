"""Renders a meeting's proxies, and the messages to their givers and holders (RULES §3)."""

from collections.abc import Iterable

from bot.domain.expecting import expect
from bot.domain.meetings.meeting_progress import can_be_edited, is_under_way
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.meetings.proxies import Proxy
from bot.domain.people.people import Member
from bot.facts import proxies as facts
from bot.facts.meetings import read_meeting
from bot.facts.usage import allows_proxies
from bot.notifications.notification import Notification, RenderContext
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Button, Card, Element, Style, Text, join_sentences

GIVE_COMMAND = "proxy"
ENTER_COMMAND = "enter-proxy"
CONFIRM_COMMAND = "confirm-proxy"
END_COMMAND = "end-proxy"


def describe_proxy(tx: Transaction, proxy: Proxy, l10n: Localizer) -> str:
    names = {"giver": tx.people.member(proxy.giver_id).name, "holder": tx.people.member(proxy.holder_id).name}
    if proxy.secretary_id is None:
        return l10n.words("{holder} for {giver}", **names)
    secretary = tx.people.member(proxy.secretary_id).name
    if proxy.is_entered:
        return l10n.words("{holder} for {giver} (entered by {secretary})", secretary=secretary, **names)
    return l10n.words(
        "{holder} for {giver} (entered by {secretary}, confirmed)", secretary=secretary, **names
    )


def render_proxies(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Element]:
    """Lists all proxies of a meeting, or returns nothing if it has none."""
    is_void = can_be_edited(meeting, tx.now) and not allows_proxies(tx)
    proxies = [] if is_void else facts.list_minuted_proxies(tx, meeting.id)
    if not proxies:
        return []
    entries = (
        l10n.words("{proxy}, since ended", proxy=describe_proxy(tx, proxy, l10n))
        if proxy.ended_at
        else describe_proxy(tx, proxy, l10n)
        for proxy in proxies
    )
    label = f"{l10n.words('Proxies')} ({len(proxies)})"
    return [l10n.fields([(label, " · ".join(entries))]), *render_uncounted_proxies(tx, meeting, l10n)]


def render_uncounted_proxies(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Text]:
    """Names the givers whose entered proxy would not count in a vote that opened now."""
    if not (allows_proxies(tx) and is_under_way(meeting, tx.now)):
        return []
    # More proxies can apply in a secret vote, so more can be beyond the limit.
    in_open = facts.find_representation(tx, meeting).beyond_limit
    in_secret = facts.find_representation(tx, meeting, is_secret=True).beyond_limit
    lines = []
    if in_open:
        names = _name_givers(tx, in_open)
        lines.append(l10n.say("These entered proxies do not count at the moment: {names}.", names=names))
    if names := _name_givers(tx, [proxy for proxy in in_secret if proxy not in in_open]):
        lines.append(
            l10n.say("These entered proxies would not count in a secret vote: {names}.", names=names)
        )
    reason = l10n.say(
        "Entered proxies and the secretary’s own ballot must be fewer than half of those present. "
        "A proxy counts once its giver confirms it."
    )
    return [l10n.paragraph(*join_sentences(*lines, reason), style=Style.NOTICE)] if lines else []


def _name_givers(tx: Transaction, proxies: Iterable[Proxy]) -> str:
    return ", ".join(tx.people.member(proxy.giver_id).name for proxy in proxies)


def render_own_proxies(
    tx: Transaction, meeting: Meeting, member: Member, l10n: Localizer
) -> list[Element | Button]:
    """Says what proxies a member has given or holds. Somebody who cannot come is offered to give one."""
    if not (allows_proxies(tx) and can_be_edited(meeting, tx.now)):
        return []
    has_declined = tx.sign_ups.answers(meeting.id).get(member.id) is Attendance.NO
    held = facts.list_held_proxies(tx, meeting.id, member.id)
    parts: list[Element | Button] = []
    if given := facts.find_given_proxy(tx, meeting.id, member.id):
        holder = tx.people.member(given.holder_id).name
        parts += (
            l10n.text("{person} can vote for you if you are not there.", person=holder),
            *_list_giver_buttons(given, l10n),
        )
    elif has_declined and not held and member.id in facts.list_voter_ids(tx):
        parts += (
            l10n.text(
                "Another member can vote for you at this meeting. All members will see whom you have chosen."
            ),
            l10n.button(
                "Choose a proxy", GIVE_COMMAND, "at", str(meeting.id), style=Style.PRIMARY, form=True
            ),
        )
    for proxy in held:
        giver = tx.people.member(proxy.giver_id).name
        parts += (
            l10n.text(
                "You hold the proxy of {person}. It applies only if you are present.",
                Style.NOTICE if has_declined else Style.NORMAL,
                person=giver,
            ),
            Button(l10n.words("Decline for {person}", person=giver), END_COMMAND, (str(proxy.id),)),
        )
    return parts


def _list_giver_buttons(proxy: Proxy, l10n: Localizer) -> list[Button]:
    revoke = l10n.button("Revoke", END_COMMAND, str(proxy.id))
    return [l10n.button("Confirm", CONFIRM_COMMAND, str(proxy.id)), revoke] if proxy.is_entered else [revoke]


class ProxyGiven(Notification):
    """Notifies the holder of a new proxy, and also its giver if a secretary has entered it."""

    name = "proxy-given"
    topic = gettext_noop("Proxies")

    proxy_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        proxy = expect(tx.proxies.get(self.proxy_id))
        meeting = read_meeting(tx, proxy.meeting_id)
        if proxy.ended_at or not can_be_edited(meeting, tx.now):
            return None
        source = None
        if proxy.secretary_id:
            secretary = tx.people.member(proxy.secretary_id).name
            source = l10n.text("{person} has entered this proxy from a signed form.", person=secretary)
        if ctx.reader.id == proxy.giver_id:
            holder = tx.people.member(proxy.holder_id).name
            title = l10n.words("{person} can vote for you at {meeting}", person=holder, meeting=meeting)
            return l10n.card(title, source, *_list_giver_buttons(proxy, l10n))
        giver = tx.people.member(proxy.giver_id).name
        return l10n.card(
            l10n.words("You can vote for {person} at {meeting}", person=giver, meeting=meeting),
            source,
            l10n.text("Check in at the meeting. After each of your own votes, you can then vote for them."),
            Button(l10n.words("Revoke") if source else l10n.words("Decline"), END_COMMAND, (str(proxy.id),)),
        )

    def render_expired(self, ctx: RenderContext) -> Card:
        return _render_ended(ctx.tx, expect(ctx.tx.proxies.get(self.proxy_id)), ctx.l10n)


class ProxyEnded(Notification):
    """Tells the giver or the holder that somebody else has ended their proxy."""

    name = "proxy-ended"
    topic = ProxyGiven.topic

    proxy_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        proxy = expect(tx.proxies.get(self.proxy_id))
        meeting = read_meeting(tx, proxy.meeting_id)
        if not can_be_edited(meeting, tx.now):
            return None
        card = _render_ended(tx, proxy, ctx.l10n)
        if ctx.reader.id != proxy.giver_id or facts.find_given_proxy(tx, meeting.id, proxy.giver_id):
            return card
        choose = ctx.l10n.button("Choose a proxy", GIVE_COMMAND, "at", str(meeting.id), form=True)
        return ctx.l10n.card(card.title, *card.body, choose)


class ProxyHolderAbsent(Notification):
    """Tells a giver that her holder has sent apologies, so that she can choose somebody else in time."""

    name = "proxy-holder-absent"
    topic = ProxyGiven.topic

    proxy_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        proxy = expect(tx.proxies.get(self.proxy_id))
        meeting = read_meeting(tx, proxy.meeting_id)
        is_absent = tx.sign_ups.answers(meeting.id).get(proxy.holder_id) is Attendance.NO
        if proxy.ended_at or not (is_absent and can_be_edited(meeting, tx.now)):
            return None
        holder = tx.people.member(proxy.holder_id).name
        return l10n.card(
            l10n.words("{person} cannot come to {meeting}", person=holder, meeting=meeting),
            l10n.text("Your proxy applies only if its holder is present."),
            l10n.button("Choose a proxy", GIVE_COMMAND, "at", str(meeting.id), form=True),
        )


def _render_ended(tx: Transaction, proxy: Proxy, l10n: Localizer) -> Card:
    title = l10n.words("A proxy for {meeting} has ended", meeting=read_meeting(tx, proxy.meeting_id))
    return l10n.card(title, l10n.paragraph(describe_proxy(tx, proxy, l10n)))
