"""A group's report, with the updates and the facts that Plenary adds to it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from bot.domain.community import choose_name
from bot.domain.groups.groups import Group
from bot.domain.groups.reports import SavedReport
from bot.domain.groups.updates import ReportContent, ReportState, Update, UpdateKind
from bot.domain.instants import to_local
from bot.domain.meetings.meetings import Meeting
from bot.facts.people import name_in_document, name_organisation
from bot.facts.reports import GroupFacts, collect_facts, find_reported_meeting, list_attached
from bot.groups.cards.replies import offer_reply
from bot.phrases import Speech, marked
from bot.ports import Transaction
from bot.views import Button, Card, Element, Link, Spans, Strong, Style, Text, join_facts
from bot.votes.cards.questions import name_question
from bot.votes.cards.results import say_outcome

LINES = 4
"""Lines of “In short” that a channel shows, so that the message fits a phone."""
CHARACTERS = 240
"""The same limit in characters."""
EXCERPT = 600
"""Characters of a report that a question shows."""
_STATES = {
    ReportState.ON_TRACK: marked("On track"),
    ReportState.NEEDS_HELP: marked("Needs help"),
    ReportState.STALLED: marked("Stalled"),
}


def name_state(state: ReportState, speech: Speech) -> str:
    return speech.words(_STATES[state])


def name_report(tx: Transaction, report: Update, speech: Speech) -> str:
    group = tx.groups.get(report.group_id)
    if report.state is None or report.withdrawn_at is not None:
        return speech.words("{group}’s report", group=group)
    state = name_state(report.state, speech).lower()
    return speech.words("{group}’s report: {state}", group=group, state=state)


def render_text(markdown: str, speech: Speech) -> Element:
    return speech.prose(markdown) if markdown else speech.text("Nothing to report.")


def render_report_notice(tx: Transaction, report: Update, speech: Speech) -> Card:
    """A report that is not withdrawn, as its channels show it."""
    title = name_report(tx, report, speech)
    reply = offer_reply(report, speech)
    if report.is_nothing:
        return speech.card(title, render_text("", speech), *render_entered(report, speech), reply)
    return speech.card(
        title,
        speech.prose(report.markdown).cut(lines=LINES, characters=CHARACTERS) if report.text else None,
        *render_figures(tx, report, speech),
        *render_request(report, speech),
        *render_entered(report, speech),
        speech.button("Read all", "read-update", str(report.id)),
        reply,
    )


def render_report_summary(tx: Transaction, report: Update, speech: Speech) -> list[Element]:
    """What a list shows of a report below its name: all that the lead wrote, and the figures."""
    return [*render_text_and_links(report, speech), *render_figures(tx, report, speech)]


def render_whole_report(tx: Transaction, report: Update, speech: Speech, url: str) -> list[Element]:
    """What *Read all* shows of a report below its name and its author."""
    meeting = find_reported_meeting(tx, report)
    attached = list_attached(tx, report)
    heading = speech.count_text("{count} update", "{count} updates", len(attached), Style.HEADING)
    return [
        *render_text_and_links(report, speech),
        *(render_facts(tx, tx.groups.get(report.group_id), meeting, speech, url) if meeting else ()),
        *([heading] if attached else []),
        *render_attached(tx, attached, speech),
    ]


def render_attached(tx: Transaction, updates: Sequence[Update], speech: Speech) -> Iterator[Element]:
    tx.read_people(updates)
    for update in updates:
        yield speech.paragraph(Strong(write_day(tx, update, speech)), " · ", name_author(tx, update, speech))
        yield speech.prose(update.markdown)


def write_day(tx: Transaction, update: Update, speech: Speech) -> str:
    return speech.day(to_local(update.posted_at, tx.community.zone).date())


def name_author(tx: Transaction, update: Update, speech: Speech) -> str:
    """“Pia Novak, Fraser Aid”, or the name alone."""
    name = name_in_document(tx.people.member(update.member_id), speech)
    names = (name, name_organisation(tx, update.organisation_id))
    return ", ".join(filter(None, names))


def render_figures(tx: Transaction, report: Update, speech: Speech) -> list[Text]:
    """“12 updates · 3 calls · 1 output · 1 decision”. Without “In short”, this is the report's news."""
    meeting = find_reported_meeting(tx, report)
    if meeting is None or report.is_nothing:
        return []
    facts = collect_facts(tx, tx.groups.get(report.group_id), meeting)
    figures = join_facts(*count_work(len(list_attached(tx, report)), facts, speech))
    style = Style.MUTED if report.text else Style.NORMAL
    return [speech.paragraph(*figures, style=style)] if figures else []


def count_work(updates: int, facts: GroupFacts, speech: Speech) -> Iterator[Spans]:
    """How many updates, calls, outputs and decisions a group has, if it has any."""
    if updates:
        yield speech.count("{count} update", "{count} updates", updates)
    if facts.calls:
        yield speech.count("{count} call", "{count} calls", facts.calls)
    if facts.outputs:
        yield speech.count("{count} output", "{count} outputs", len(facts.outputs))
    if facts.decisions:
        yield speech.count("{count} decision", "{count} decisions", len(facts.decisions))


def render_text_and_links(update: Update, speech: Speech) -> list[Element]:
    """The text of an update. A report may have no text, and also has its request and its links."""
    text = [render_text(update.markdown, speech)] if update.text or update.is_nothing else []
    links = (speech.paragraph(Link(link, link)) for link in update.links)
    return [*text, *render_request(update, speech), *links, *render_entered(update, speech)]


def render_content(content: ReportContent, speech: Speech) -> list[Element]:
    """A report in a question, with only the beginning of a long text."""
    state = [speech.paragraph(Strong(name_state(content.state, speech)))] if content.state else []
    text = [speech.prose(content.text).cut(characters=EXCERPT)] if content.text else []
    nothing = [render_text("", speech)] if content.is_nothing else []
    links = (speech.paragraph(Link(link, link)) for link in content.links)
    return [*state, *text, *nothing, *render_request(content, speech), *links]


def render_saved(tx: Transaction, saved: SavedReport, speech: Speech) -> list[Element]:
    person = tx.people.member(saved.member_id).name
    if saved.is_draft:
        source = speech.text("{person} kept this draft {at}:", Style.MUTED, person=person, at=saved.at)
    else:
        source = speech.text("{person} sent this report {at}:", Style.MUTED, person=person, at=saved.at)
    return [source, *render_content(saved.content, speech)]


def render_copy_warning(copied: Sequence[Update], speech: Speech) -> list[Text]:
    """Says that the text of a report repeats these updates, if there are any."""
    if any(update.withdrawn_at for update in copied):
        return [
            speech.text(
                "“In short” repeats an update that is hidden or withdrawn. Take those words out.",
                Style.NOTICE,
            )
        ]
    warning = speech.text(
        "“In short” repeats updates, so visitors will not read it. You can delete the copies.", Style.NOTICE
    )
    return [warning] if copied else []


def render_request(report: Update | ReportContent, speech: Speech) -> list[Text]:
    label = Strong(speech.words("Asks the meeting for:"))
    return [speech.paragraph(label, f" {report.request}")] if report.request else []


def render_entered(report: Update, speech: Speech) -> list[Text]:
    is_entered = report.kind is UpdateKind.ENTERED
    return (
        [speech.text("The secretariat entered this report for the group.", Style.MUTED)] if is_entered else []
    )


def render_facts(tx: Transaction, group: Group, meeting: Meeting, speech: Speech, url: str) -> list[Text]:
    facts = collect_facts(tx, group, meeting)
    lines = [speech.paragraph("• ", *line) for line in describe_facts(tx, facts, speech, url)]
    heading = speech.text("Since {month}", Style.HEADING, month=name_period(tx, facts, speech))
    return [heading, *lines] if lines else []


def name_period(tx: Transaction, facts: GroupFacts, speech: Speech) -> str:
    """The month since which the facts are collected."""
    return speech.month(to_local(facts.since, tx.community.zone))


def describe_facts(tx: Transaction, facts: GroupFacts, speech: Speech, url: str) -> Iterator[Spans]:
    """One line for each thing that a group has done, or is late with."""
    for output in facts.outputs:
        address = output.latest.url
        yield speech.say("Published: {title}", title=Link(output.title, address) if address else output.title)
    for vote in facts.decisions:
        question = Link(name_question(vote.rule, speech), f"{url}/votes/{vote.id}")
        yield (*speech.say("Decided: {question}", question=question), " · ", *say_outcome(tx, vote, speech))
    if facts.joined and facts.joined == facts.taking_part:
        yield speech.count("{count} organisation takes part", "{count} organisations take part", facts.joined)
    elif facts.joined:
        yield speech.count(
            "{count} organisation joined, {all} in all",
            "{count} organisations joined, {all} in all",
            facts.joined,
            all=facts.taking_part,
        )
    if facts.calls:
        yield speech.count("{count} call", "{count} calls", facts.calls)
    for late in facts.late:
        yield speech.say(
            "Late since {day}: {title}", day=late.due, title=choose_name(late.titles, speech.language)
        )


def offer_nothing(group: Group, speech: Speech) -> Button:
    return speech.button("Nothing to report", "report", group.slug, "nothing to report")
