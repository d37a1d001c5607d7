"""Cards about the minutes as a whole: their title, their state and their editions (RULES §3)."""

from __future__ import annotations

from dataclasses import replace

from bot.domain.community import choose_name
from bot.domain.instants import to_local
from bot.domain.meetings.minutes import Edition, Erased, Minutes, MinutesState, Part, Version
from bot.domain.people.people import Member
from bot.domain.profiles import Kind
from bot.domain.prompts.prompts import Prompt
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
from bot.facts.usage import shows_codes, uses_mandates
from bot.minutes.cards.attendance import say_days
from bot.minutes.cards.persons import show_persons
from bot.minutes.cards.sheet import Sheet
from bot.minutes.cards.summary import read_summary
from bot.minutes.content import Content
from bot.minutes.public import select_edition
from bot.minutes.readers import list_rounds
from bot.minutes.typed_names import hide_typed_names
from bot.phrases import Speech, marked
from bot.ports import Transaction
from bot.views import Button, Card, Code, Element, Link, Spans, Style, Text, join_list, join_sentences
from bot.votes.cards import consensus, endorsements, questions
from bot.votes.cards.minutes_news import add_corrections
from bot.votes.cards.notices import render_vote_over
from bot.votes.cards.remarks import render_discussion


def name_minutes(tx: Transaction, speech: Speech) -> str:
    names = tx.community.record.names if tx.community.record else ()
    return choose_name(names, speech.language) if names else speech.words("Minutes")


def write_number(tx: Transaction, minutes: Minutes) -> str:
    """The number of published minutes; "" before."""
    record = tx.community.record
    return minutes.number.write(record.series if record else "NFR") if minutes.number else ""


def write_title(tx: Transaction, minutes: Minutes, speech: Speech, *, has_number: bool = True) -> str:
    name = name_minutes(tx, speech)
    if minutes.number and not tx.community.record and minutes.latest.results is None:
        name = speech.words("Note for the Record")  # the name under which early minutes were published
    if has_number:
        name = f"{name} {write_number(tx, minutes)}".strip()
    return speech.words("{note}: {meeting}", note=name, meeting=read_meeting(tx, minutes.meeting_id))


_STATES = {
    MinutesState.DRAFT: marked("a draft, not agreed yet"),
    MinutesState.CIRCULATED: marked("sent out for corrections, not agreed yet"),
    MinutesState.AGREED: marked("agreed, not published yet"),
    MinutesState.PUBLISHED: marked("published"),
}
_EDITIONS = {
    Edition.MEMBERS: marked("for members"),
    Edition.PUBLIC: marked("for the public"),
}


def name_edition(which: Edition, speech: Speech) -> str:
    return speech.words(_EDITIONS[which])


def render_erasure(minutes: Minutes, version: Version | None, which: Edition, speech: Speech) -> list[Text]:
    """The notice in an edition of the published version that an erasure has changed."""
    if minutes.erased is None or version != minutes.latest:
        return []
    if minutes.erased is Erased.PERSON and which is Edition.PUBLIC:
        return []
    spans = speech.say("A name was erased from these minutes after they were published.")
    if minutes.erased is Erased.TEXT:
        spans += (" ", *speech.say("Their hash has changed with it."))
    return [speech.paragraph(*spans, style=Style.NOTICE)]


def _list_facts(
    tx: Transaction, minutes: Minutes, version: Version | None, speech: Speech
) -> list[tuple[str, Spans]]:
    """Reference and state; for a stored version also its number and hash."""
    reference, state = write_number(tx, minutes), read_minutes_state(tx, minutes)
    pairs: list[tuple[str, Spans]] = [(speech.words("Reference"), (reference,))] if reference else []
    pairs.append((speech.words("State"), (speech.words(_STATES[state]),)))
    if version:
        dated = speech.say("{number}, of {at}", number=version.number, at=version.at)
        pairs += [(speech.words("Version"), dated), (speech.words("Hash (SHA-256)"), (Code(version.hash),))]
    return pairs


def render_edition(
    tx: Transaction,
    minutes: Minutes,
    content: Content,
    version: Version | None,
    which: Edition,
    speech: Speech,
    *,
    url: str | None = None,
) -> Card:
    """The whole minutes, for the page and the files. Without a `url`, they have no links to us."""
    content = select_edition(tx, minutes.meeting_id, content, which, speech)
    body = _render_sheet(tx, minutes, content, version, which, speech, url=url)
    if which is Edition.PUBLIC:
        body = hide_typed_names(tx, minutes, content, body, speech)
    return speech.card(write_title(tx, minutes, speech), *body)


def _render_sheet(
    tx: Transaction,
    minutes: Minutes,
    content: Content,
    version: Version | None,
    which: Edition,
    speech: Speech,
    *,
    url: str | None,
) -> list[Element]:
    summary = read_summary(content.find_outcomes(speech.language))
    if summary is None:
        return _render_by_part(tx, minutes, content, version, which, speech)
    parts = {part: content.part(part, speech.language) for part in Part}
    is_replaced = (Part.AGENDA, parts[Part.AGENDA].language) in content.replaced
    sheet = Sheet(tx, parts, summary, which, speech, url, is_replaced)
    head = sheet.render_head(_say_state(tx, minutes, version, speech))
    erasure = render_erasure(minutes, version, which, speech)
    fingerprint = _say_fingerprint(minutes, version, speech, url)
    closing = join_sentences(sheet.say_numbering(), _say_worth(tx, speech), fingerprint)
    end = [speech.paragraph(*closing, style=Style.MUTED)] if closing else []
    return [*head, *_render_later_news(tx, minutes, version, speech), *erasure, *sheet.render_body(), *end]


def _say_state(tx: Transaction, minutes: Minutes, version: Version | None, speech: Speech) -> Spans:
    state = read_minutes_state(tx, minutes)
    if state is MinutesState.DRAFT:
        return speech.say("This is a draft.")
    if version is None and has_unsent_corrections(tx, minutes):
        return speech.say("This draft has corrections that are not sent yet.")
    if version and version != minutes.latest:
        return speech.say("A later version replaces this one.")
    if state is MinutesState.CIRCULATED:
        return speech.say("Sent round, not agreed yet.")
    zone = read_meeting(tx, minutes.meeting_id).zone
    days = [to_local(call.ended_at, zone).date() for call in list_minutes_calls(tx, minutes)]
    return speech.say("Agreed on {day}.", day=days[-1]) if days else ()


def _render_later_news(
    tx: Transaction, minutes: Minutes, version: Version | None, speech: Speech
) -> list[Text]:
    """Says what has happened since a version that waits to be published, because its text cannot change."""
    is_waiting = read_minutes_state(tx, minutes) in (MinutesState.CIRCULATED, MinutesState.AGREED)
    if version is None or not is_waiting or version != minutes.latest:
        return []
    news: list[Spans] = []
    if votes := list_votes_final_since(tx, read_meeting(tx, minutes.meeting_id), version):
        names = join_list((questions.name_vote(vote, speech),) for vote in votes)
        news.append(speech.say("Final since then: {votes}.", votes=names))
    if has_changed_record(tx, minutes):
        news.append(speech.say("A result, a decision or a note has changed since then."))
    if not news:
        return []
    dated = speech.say("This text is from {at}.", at=version.at)
    return [speech.paragraph(*join_sentences(dated, *news), style=Style.NOTICE)]


def _say_worth(tx: Transaction, speech: Speech) -> Spans:
    if not uses_mandates(tx):
        return ()
    return speech.say(
        "The groups’ reports are shared for information. The meeting endorses only what it has voted for."
    )


def _say_fingerprint(minutes: Minutes, version: Version | None, speech: Speech, url: str | None) -> Spans:
    if version is None:
        return ()
    if url is None:
        return speech.say(
            "Version {number}; its fingerprint begins with {hash}. "
            "The secretariat has the whole fingerprint, and the count of each vote.",
            number=version.number,
            hash=Code(version.hash[:16]),
        )
    address = f"{url}/notes/{minutes.meeting_id}/{version.number}"
    link = Link(address.partition("://")[2] or address, f"{address}#fingerprint")
    return speech.say("Version {number}; its fingerprint is at {link}.", number=version.number, link=link)


def _render_by_part(
    tx: Transaction,
    minutes: Minutes,
    content: Content,
    version: Version | None,
    which: Edition,
    speech: Speech,
) -> list[Element]:
    """A version that was drafted without item numbers keeps its layout, and ends with facts about itself."""
    days = say_days(read_meeting(tx, minutes.meeting_id), speech)
    state = read_minutes_state(tx, minutes)
    body: list[Element] = [speech.paragraph(*days, " · ", speech.words(_STATES[state]), style=Style.MUTED)]
    body += render_erasure(minutes, version, which, speech)
    if outcomes := content.find_outcomes(speech.language):
        figures, *decided = show_persons(tx, outcomes.body, which)
        body += [figures, *([_render_heading(outcomes), *decided] if decided else ())]
    for _, card in content.list_parts(speech.language):
        body += [_render_heading(card), *show_persons(tx, card.body, which)]
    about = _list_facts(tx, minutes, version, speech)
    about.append((speech.words("Edition"), (name_edition(which, speech),)))
    return [*body, speech.text("About this version", Style.HEADING), speech.fields(about)]


def _render_heading(card: Card) -> Text:
    return Text((card.title,), card.language, Style.HEADING)


def render_published(tx: Transaction, minutes: Minutes, speech: Speech, *way: Element | Button) -> Card:
    """The news that the minutes are published, followed by the `way` to them."""
    return speech.card(
        speech.words("The minutes of {meeting} are published", meeting=read_meeting(tx, minutes.meeting_id)),
        speech.paragraph(f"{name_minutes(tx, speech)} {write_number(tx, minutes)}", style=Style.MUTED),
        *render_erasure(minutes, minutes.latest, Edition.PUBLIC, speech),
        *way,
    )


def render_notice(tx: Transaction, minutes: Minutes, speech: Speech, url: str) -> Card:
    """The message in the community's channels."""
    return render_published(tx, minutes, speech, endorsements.link_minutes(minutes.meeting_id, speech, url))


def render_summary(tx: Transaction, minutes: Minutes, speech: Speech, url: str) -> Card:
    state = read_minutes_state(tx, minutes)
    opened = [vote for vote in list_minutes_calls(tx, minutes) if vote.opened_at]  # a draft has no page
    call_link = (
        speech.paragraph(Link(_name_call_link(tx, vote, speech), f"{url}/votes/{vote.id}"))
        for vote in opened[-1:]
    )
    fingerprint = (speech.words("Fingerprint"), (Code(minutes.latest.hash),))
    return speech.card(
        write_title(tx, minutes, speech),
        speech.text(
            "Version {number}: {state}.", number=minutes.latest.number, state=speech.words(_STATES[state])
        ),
        speech.fields([fingerprint]) if minutes.number and shows_codes(tx) else None,
        *render_erasure(minutes, minutes.latest, Edition.PUBLIC, speech),
        *call_link,
        endorsements.link_minutes(minutes.meeting_id, speech, url),
    )


def _name_call_link(tx: Transaction, vote: Vote, speech: Speech) -> str:
    if vote.rule.kind is not Kind.CONSENSUS:
        return speech.words("See the vote")
    if vote_facts.is_open(tx, vote):
        return speech.words("See whether anybody objects")
    return speech.words("See whether anybody objected")


def link_public_edition(meeting_id: int, speech: Speech, url: str) -> Text:
    return speech.paragraph(
        Link(speech.words("Check the public edition"), f"{url}/notes/{meeting_id}/public")
    )


def link_published(tx: Transaction, speech: Speech, url: str) -> list[Element]:
    """Links to the published minutes, the latest first."""
    return [
        speech.paragraph(Link(write_title(tx, minutes, speech), f"{url}/notes/{minutes.meeting_id}"))
        for minutes in tx.minutes.list_latest()
        if minutes.number
    ]


def write_question(tx: Transaction, minutes: Minutes, speech: Speech) -> Spans:
    name, meeting = name_minutes(tx, speech), read_meeting(tx, minutes.meeting_id)
    if name == speech.words("Minutes"):
        return speech.say("Do you agree with the minutes of {meeting}?", meeting=meeting)
    return speech.say("Do you agree with the {note} of {meeting}?", note=name, meeting=meeting)


def render_corrected(
    tx: Transaction, prompt: Prompt, member: Member, speech: Speech, _url: str
) -> Card | None:
    minutes = tx.minutes.get(prompt.subject_id)
    calls = list_minutes_calls(tx, minutes)[-1:] if minutes else []
    if minutes is None or not calls or not vote_facts.is_open(tx, calls[0]):
        return None
    title = speech.words(
        "The minutes of {meeting} were corrected", meeting=read_meeting(tx, minutes.meeting_id)
    )
    card = consensus.render_minutes_call(tx, calls[0], minutes.meeting_id, title, member, speech)
    if vote_facts.find_call(tx, calls[0]).objections:  # the notice keeps its words, and objections end
        card = speech.card(title, *card.buttons)
    changes = next((one.changes for one in minutes.versions if str(one.number) == prompt.unit), [])
    return add_corrections(card, read_meeting(tx, minutes.meeting_id), changes, speech)


def render_corrected_ending(
    tx: Transaction, prompt: Prompt, member: Member, speech: Speech, url: str
) -> Card | None:
    """Replaces the notice of a correction once the time for objections is over."""
    minutes = tx.minutes.get(prompt.subject_id)
    calls = list_minutes_calls(tx, minutes) if minutes else []
    return (
        render_vote_over(tx, replace(prompt, subject_id=calls[-1].id), member, speech, url) if calls else None
    )


def render_comments(tx: Transaction, minutes: Minutes, speech: Speech) -> list[tuple[Element, ...]]:
    """The comments of all rounds, the newest first. Only members may read them."""
    votes = reversed([*list_rounds(tx, minutes)])
    return [remark for vote in votes for remark in render_discussion(tx, vote, speech)]
