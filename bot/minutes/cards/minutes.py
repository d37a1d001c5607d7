"""Cards about the minutes as a whole: their title, their state and their editions (RULES §3)."""

from __future__ import annotations

from bot.domain.community import choose_name
from bot.domain.instants import to_local
from bot.domain.meetings.minutes import (
    Edition,
    ErasureScope,
    Minutes,
    MinutesPart,
    MinutesState,
    MinutesVersion,
)
from bot.domain.profiles import Kind
from bot.domain.votes.votes import Vote
from bot.facts import votes as vote_facts
from bot.facts.meetings import read_meeting
from bot.facts.minutes import (
    has_changed_record,
    has_unsent_corrections,
    list_minutes_calls,
    list_votes_final_since,
    read_minutes_state,
)
from bot.facts.usage import shows_verification_codes, uses_mandates
from bot.minutes.cards.files import render_meeting_files
from bot.minutes.cards.head import say_days
from bot.minutes.cards.persons import show_persons
from bot.minutes.cards.sheet import Sheet
from bot.minutes.cards.summary import read_summary
from bot.minutes.content import Content
from bot.minutes.public import select_edition
from bot.minutes.readers import list_rounds
from bot.minutes.typed_names import hide_typed_names
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Redraw
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Button, Card, Code, Element, Link, Spans, Style, Text, join_list, join_sentences
from bot.votes.cards import consensus, endorsements, questions
from bot.votes.cards.minutes_news import add_corrections
from bot.votes.cards.notice_bases import render_vote_state
from bot.votes.cards.remarks import render_discussion


def name_minutes(tx: Transaction, l10n: Localizer) -> str:
    names = tx.community.record.names if tx.community.record else ()
    return choose_name(names, l10n.language) if names else l10n.minutes.words("Minutes")


def write_number(tx: Transaction, minutes: Minutes) -> str:
    """The number of published minutes; "" before."""
    record = tx.community.record
    return minutes.number.to_text(record.series if record else "NFR") if minutes.number else ""


def write_title(tx: Transaction, minutes: Minutes, l10n: Localizer, *, has_number: bool = True) -> str:
    name = name_minutes(tx, l10n)
    if minutes.number and not tx.community.record and minutes.latest.results is None:
        name = l10n.minutes.words("Note for the Record")  # the name under which early minutes were published
    if has_number:
        name = f"{name} {write_number(tx, minutes)}".strip()
    return l10n.minutes.words("{note}: {meeting}", note=name, meeting=read_meeting(tx, minutes.meeting_id))


_STATES = {
    MinutesState.DRAFT: gettext_noop("draft, not agreed yet"),
    MinutesState.CIRCULATED: gettext_noop("under review, not agreed yet"),
    MinutesState.AGREED: gettext_noop("agreed, not published yet"),
    MinutesState.PUBLISHED: gettext_noop("published"),
}
_EDITIONS = {
    Edition.MEMBERS: gettext_noop("for members"),
    Edition.PUBLIC: gettext_noop("for the public"),
}


def name_edition(which: Edition, l10n: Localizer) -> str:
    return l10n.words(_EDITIONS[which])


def render_erasure(
    minutes: Minutes, version: MinutesVersion | None, which: Edition, l10n: Localizer
) -> list[Text]:
    """The notice in an edition of the published version that an erasure has changed."""
    if minutes.erased is None or version != minutes.latest:
        return []
    if minutes.erased is ErasureScope.PERSON and which is Edition.PUBLIC:
        return []
    spans = l10n.say("A name was erased from these minutes after they were published.")
    if minutes.erased is ErasureScope.TEXT:
        spans += (
            " ",
            *l10n.say("The digital fingerprint of the minutes has changed because of the erasure."),
        )
    return [l10n.paragraph(*spans, style=Style.NOTICE)]


def _list_facts(
    tx: Transaction, minutes: Minutes, version: MinutesVersion | None, l10n: Localizer
) -> list[tuple[str, Spans]]:
    """Reference and state; for a stored version also its number and hash."""
    reference, state = write_number(tx, minutes), read_minutes_state(tx, minutes)
    pairs: list[tuple[str, Spans]] = [(l10n.minutes.words("Reference"), (reference,))] if reference else []
    pairs.append((l10n.minutes.words("State"), (l10n.words(_STATES[state]),)))
    if version:
        dated = l10n.minutes.say("{number}, of {at}", number=version.number, at=version.at)
        pairs += [
            (l10n.minutes.words("Version"), dated),
            (l10n.minutes.words("Hash (SHA-256)"), (Code(version.hash),)),
        ]
    return pairs


def render_edition(
    tx: Transaction,
    minutes: Minutes,
    content: Content,
    version: MinutesVersion | None,
    which: Edition,
    l10n: Localizer,
    *,
    url: str | None = None,
) -> Card:
    """The whole minutes, for the page and the files. Without a `url`, they have no links to us."""
    l10n = l10n.minutes
    content = select_edition(tx, minutes.meeting_id, content, which, l10n)
    body = _render_sheet(tx, minutes, content, version, which, l10n, url=url)
    if which is Edition.PUBLIC:
        body = hide_typed_names(tx, minutes, content, body, l10n)
    elif url is not None and not content.has_earlier_layout:
        body += render_meeting_files(tx, read_meeting(tx, minutes.meeting_id), l10n, url)
    return l10n.card(write_title(tx, minutes, l10n), *body)


def _render_sheet(
    tx: Transaction,
    minutes: Minutes,
    content: Content,
    version: MinutesVersion | None,
    which: Edition,
    l10n: Localizer,
    *,
    url: str | None,
) -> list[Element]:
    summary = read_summary(content.find_outcomes(l10n.language))
    if summary is None:
        return _render_by_part(tx, minutes, content, version, which, l10n)
    parts = {part: content.part(part, l10n.language) for part in MinutesPart}
    is_replaced = (MinutesPart.AGENDA, parts[MinutesPart.AGENDA].language) in content.replaced
    sheet = Sheet(tx, parts, summary, which, l10n, url, is_replaced)
    head = sheet.render_head(_say_state(tx, minutes, version, l10n))
    erasure = render_erasure(minutes, version, which, l10n)
    fingerprint = _say_fingerprint(minutes, version, l10n, url)
    closing = join_sentences(sheet.say_numbering(), _say_worth(tx, l10n), fingerprint)
    end = [l10n.paragraph(*closing, style=Style.MUTED)] if closing else []
    return [*head, *_render_later_news(tx, minutes, version, l10n), *erasure, *sheet.render_body(), *end]


def _say_state(tx: Transaction, minutes: Minutes, version: MinutesVersion | None, l10n: Localizer) -> Spans:
    state = read_minutes_state(tx, minutes)
    if state is MinutesState.DRAFT:
        return l10n.minutes.say("This is a draft.")
    if version is None and has_unsent_corrections(tx, minutes):
        return l10n.minutes.say("This draft has corrections that are not sent yet.")
    if version and version != minutes.latest:
        return l10n.minutes.say("A later version replaces this one.")
    if state is MinutesState.CIRCULATED:
        return l10n.minutes.say("Sent round, not agreed yet.")
    zone = read_meeting(tx, minutes.meeting_id).zone
    days = [to_local(call.ended_at, zone).date() for call in list_minutes_calls(tx, minutes)]
    return l10n.minutes.say("Agreed on {day}.", day=days[-1]) if days else ()


def _render_later_news(
    tx: Transaction, minutes: Minutes, version: MinutesVersion | None, l10n: Localizer
) -> list[Text]:
    """Says what has happened since a version that waits to be published, because its text cannot change."""
    is_waiting = read_minutes_state(tx, minutes) in (MinutesState.CIRCULATED, MinutesState.AGREED)
    if version is None or not is_waiting or version != minutes.latest:
        return []
    news: list[Spans] = []
    if votes := list_votes_final_since(tx, read_meeting(tx, minutes.meeting_id), version):
        names = join_list((questions.name_vote(vote, l10n),) for vote in votes)
        news.append(l10n.minutes.say("Final since then: {votes}.", votes=names))
    if has_changed_record(tx, minutes):
        news.append(l10n.minutes.say("A result, a decision or a note has changed since then."))
    if not news:
        return []
    dated = l10n.minutes.say("This text is from {at}.", at=version.at)
    return [l10n.paragraph(*join_sentences(dated, *news), style=Style.NOTICE)]


def _say_worth(tx: Transaction, l10n: Localizer) -> Spans:
    if not uses_mandates(tx):
        return ()
    return l10n.minutes.say(
        "The groups’ reports are shared for information. The meeting endorses only what it has voted for."
    )


def _say_fingerprint(
    minutes: Minutes, version: MinutesVersion | None, l10n: Localizer, url: str | None
) -> Spans:
    if version is None:
        return ()
    if url is None:
        return l10n.minutes.say(
            "Version {number}; its fingerprint begins with {hash}. "
            "The secretariat has the whole fingerprint, and the count of each vote.",
            number=version.number,
            hash=Code(version.hash[:16]),
        )
    address = f"{url}/notes/{minutes.meeting_id}/{version.number}"
    link = Link(address.partition("://")[2] or address, f"{address}#fingerprint")
    return l10n.minutes.say(
        "Version {number}; its fingerprint is at {link}.", number=version.number, link=link
    )


def _render_by_part(
    tx: Transaction,
    minutes: Minutes,
    content: Content,
    version: MinutesVersion | None,
    which: Edition,
    l10n: Localizer,
) -> list[Element]:
    """A version that was drafted without item numbers keeps its layout, and ends with facts about itself."""
    days = say_days(read_meeting(tx, minutes.meeting_id), l10n)
    state = read_minutes_state(tx, minutes)
    body: list[Element] = [l10n.paragraph(*days, " · ", l10n.words(_STATES[state]), style=Style.MUTED)]
    body += render_erasure(minutes, version, which, l10n)
    if outcomes := content.find_outcomes(l10n.language):
        figures, *decided = show_persons(tx, outcomes.body, which)
        body += [figures, *([_render_heading(outcomes), *decided] if decided else ())]
    for _, card in content.list_parts(l10n.language):
        body += [_render_heading(card), *show_persons(tx, card.body, which)]
    about = _list_facts(tx, minutes, version, l10n)
    about.append((l10n.minutes.words("Edition"), (name_edition(which, l10n),)))
    return [*body, l10n.minutes.text("About this version", Style.HEADING), l10n.fields(about)]


def _render_heading(card: Card) -> Text:
    return Text((card.title,), card.language, Style.HEADING)


def render_published(tx: Transaction, minutes: Minutes, l10n: Localizer, *way: Element | Button) -> Card:
    """The news that the minutes are published, followed by the `way` to them."""
    return l10n.card(
        l10n.words(
            "The minutes of {meeting} have been published", meeting=read_meeting(tx, minutes.meeting_id)
        ),
        l10n.paragraph(f"{name_minutes(tx, l10n)} {write_number(tx, minutes)}", style=Style.MUTED),
        *render_erasure(minutes, minutes.latest, Edition.PUBLIC, l10n),
        *way,
    )


def render_notice(tx: Transaction, minutes: Minutes, l10n: Localizer, url: str) -> Card:
    """The message in the community's channels."""
    return render_published(
        tx, minutes, l10n, endorsements.render_minutes_link(minutes.meeting_id, l10n, url)
    )


def render_summary(tx: Transaction, minutes: Minutes, l10n: Localizer, url: str) -> Card:
    state = read_minutes_state(tx, minutes)
    opened = [vote for vote in list_minutes_calls(tx, minutes) if vote.opened_at]  # a draft has no page
    call_link = (
        l10n.paragraph(Link(_name_call_link(tx, vote, l10n), f"{url}/votes/{vote.id}"))
        for vote in opened[-1:]
    )
    fingerprint = (l10n.words("Fingerprint"), (Code(minutes.latest.hash),))
    return l10n.card(
        write_title(tx, minutes, l10n),
        l10n.text(
            "Version {number}: {state}.", number=minutes.latest.number, state=l10n.words(_STATES[state])
        ),
        l10n.fields([fingerprint]) if minutes.number and shows_verification_codes(tx) else None,
        *render_erasure(minutes, minutes.latest, Edition.PUBLIC, l10n),
        *call_link,
        endorsements.render_minutes_link(minutes.meeting_id, l10n, url),
    )


def _name_call_link(tx: Transaction, vote: Vote, l10n: Localizer) -> str:
    if vote.rule.kind is not Kind.CONSENSUS:
        return l10n.words("View vote")
    if vote_facts.is_open(tx, vote):
        return l10n.words("See whether there are objections")
    return l10n.words("See whether there were objections")


def link_public_edition(meeting_id: int, l10n: Localizer, url: str) -> Text:
    return l10n.paragraph(Link(l10n.words("Check public version"), f"{url}/notes/{meeting_id}/public"))


def link_published(tx: Transaction, l10n: Localizer, url: str) -> list[Element]:
    """Links to the published minutes, the latest first."""
    return [
        l10n.paragraph(Link(write_title(tx, minutes, l10n), f"{url}/notes/{minutes.meeting_id}"))
        for minutes in tx.minutes.list_latest()
        if minutes.number
    ]


def write_question(tx: Transaction, minutes: Minutes, l10n: Localizer) -> Spans:
    name = name_minutes(tx, l10n)
    meeting = read_meeting(tx, minutes.meeting_id)
    if name == l10n.minutes.words("Minutes"):
        return l10n.say("Do you agree with the minutes of {meeting}?", meeting=meeting)
    return l10n.say("Do you agree with the {note} for {meeting}?", note=name, meeting=meeting)


def render_comments(tx: Transaction, minutes: Minutes, l10n: Localizer) -> list[tuple[Element, ...]]:
    """The comments of all rounds, the newest first. Only members may read them."""
    votes = reversed([*list_rounds(tx, minutes)])
    return [remark for vote in votes for remark in render_discussion(tx, vote, l10n)]


class MinutesCorrected(Notification):
    """Tells the people who are asked about the minutes that a corrected version has been sent round."""

    name = "note-corrected"
    redraw = Redraw.BUTTONS_ONLY

    meeting_id: int
    version: int | None

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        minutes = tx.minutes.get(self.meeting_id)
        calls = list_minutes_calls(tx, minutes)[-1:] if minutes else []
        if minutes is None or not calls or not vote_facts.is_open(tx, calls[0]):
            return None
        title = l10n.words(
            "The minutes of {meeting} have been corrected", meeting=read_meeting(tx, minutes.meeting_id)
        )
        card = consensus.render_minutes_call(tx, calls[0], minutes.meeting_id, title, ctx.reader, l10n)
        if vote_facts.read_consensus_call(
            tx, calls[0]
        ).objections:  # the notice keeps its words, and objections end
            card = l10n.card(title, *card.buttons)
        changes = next((one.changes for one in minutes.versions if one.number == self.version), [])
        return add_corrections(card, read_meeting(tx, minutes.meeting_id), changes, l10n)

    def render_expired(self, ctx: RenderContext) -> Card | None:
        """Shows how the call has ended, once the time for objections is over."""
        minutes = ctx.tx.minutes.get(self.meeting_id)
        calls = list_minutes_calls(ctx.tx, minutes) if minutes else []
        return render_vote_state(ctx, calls[-1].id) if calls else None
