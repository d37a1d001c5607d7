"""A group's report, with the updates and the facts that Plenary adds to it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from bot.domain.community import choose_name
from bot.domain.groups.groups import Group
from bot.domain.groups.reports import SavedReport
from bot.domain.groups.updates import ReportContent, ReportState, Update, UpdateKind
from bot.domain.instants import to_local
from bot.domain.keys import Key
from bot.domain.meetings.meetings import Meeting
from bot.domain.votes.endorsements import EndorsementSubject
from bot.facts.people import add_via, name_in_document, name_organisation
from bot.facts.reports import (
    GroupActivity,
    collect_group_activity,
    find_reported_meeting,
    list_attached_updates,
)
from bot.files.cards import render_files
from bot.groups.cards.replies import offer_reply
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Button, Card, Element, Link, Spans, Strong, Style, Text, join_facts
from bot.votes.cards.questions import name_question
from bot.votes.cards.results import describe_outcome
from bot.votes.cards.version_files import find_reading_url

LINES = 4
"""Lines of “In short” that a channel shows, so that the message fits a phone."""
CHARACTERS = 240
"""The same limit in characters."""
EXCERPT = 600
"""Characters of a report that a question shows."""
_STATES = {
    ReportState.ON_TRACK: gettext_noop("On track"),
    ReportState.NEEDS_HELP: gettext_noop("Needs help"),
    ReportState.STALLED: gettext_noop("Stalled"),
}


def name_state(state: ReportState, l10n: Localizer) -> str:
    return l10n.words(_STATES[state])


def name_report(tx: Transaction, report: Update, l10n: Localizer) -> str:
    group = tx.groups.get(report.group_id)
    if report.state is None or report.withdrawn_at is not None:
        return l10n.words("{group}’s report", group=group)
    state = name_state(report.state, l10n).lower()
    return l10n.words("{group}’s report: {state}", group=group, state=state)


def render_text(markdown: str, l10n: Localizer) -> Element:
    return l10n.prose(markdown) if markdown else l10n.text("Nothing to report.")


def render_update_files(tx: Transaction, update: Update, l10n: Localizer, url: str) -> list[Text]:
    return render_files(tx.files.list_attached(Key.UPDATE.of(update.id)), l10n, url)


def render_report_notice(tx: Transaction, report: Update, l10n: Localizer, url: str) -> Card:
    """A report that is not withdrawn, as its channels show it."""
    title = name_report(tx, report, l10n)
    reply = offer_reply(report, l10n)
    files = render_update_files(tx, report, l10n, url)
    if report.is_nothing_to_report:
        return l10n.card(title, render_text("", l10n), *files, *render_entered(report, l10n), reply)
    return l10n.card(
        title,
        l10n.prose(report.markdown).cut(lines=LINES, characters=CHARACTERS) if report.text else None,
        *render_figures(tx, report, l10n),
        *render_request(report, l10n),
        *files,
        *render_entered(report, l10n),
        l10n.button("Read more", "read-update", str(report.id)),
        reply,
    )


def render_report_summary(tx: Transaction, report: Update, l10n: Localizer, url: str) -> list[Element]:
    """What a list shows of a report below its name: all that the lead wrote, and the figures."""
    files = render_update_files(tx, report, l10n, url)
    return [*render_text_and_links(report, l10n), *files, *render_figures(tx, report, l10n)]


def render_whole_report(tx: Transaction, report: Update, l10n: Localizer, url: str) -> list[Element]:
    """What *Read all* shows of a report below its name and its author."""
    meeting = find_reported_meeting(tx, report)
    attached = list_attached_updates(tx, report)
    heading = l10n.count_text("{count} update", "{count} updates", len(attached), Style.HEADING)
    return [
        *render_text_and_links(report, l10n),
        *render_update_files(tx, report, l10n, url),
        *(render_facts(tx, tx.groups.get(report.group_id), meeting, l10n, url) if meeting else ()),
        *([heading] if attached else []),
        *render_attached(tx, attached, l10n, url),
    ]


def render_attached(
    tx: Transaction, updates: Sequence[Update], l10n: Localizer, url: str
) -> Iterator[Element]:
    tx.preload_people(updates)
    for update in updates:
        yield l10n.paragraph(Strong(write_day(tx, update, l10n)), " · ", name_author(tx, update, l10n))
        yield l10n.prose(update.markdown)
        yield from render_update_files(tx, update, l10n, url)


def write_day(tx: Transaction, update: Update, l10n: Localizer) -> str:
    return l10n.day(to_local(update.posted_at, tx.community.zone).date())


def name_author(tx: Transaction, update: Update, l10n: Localizer) -> str:
    """“Pia Novak, Fraser Aid”, or the name alone."""
    name = name_in_document(tx.people.member(update.member_id), l10n)
    names = (add_via(name, update.via, l10n), name_organisation(tx, update.organisation_id))
    return ", ".join(filter(None, names))


def render_figures(tx: Transaction, report: Update, l10n: Localizer) -> list[Text]:
    """“12 updates · 3 calls · 1 output · 1 decision”. Without “In short”, this is the report's news."""
    meeting = find_reported_meeting(tx, report)
    if meeting is None or report.is_nothing_to_report:
        return []
    facts = collect_group_activity(tx, tx.groups.get(report.group_id), meeting)
    figures = join_facts(*count_work(len(list_attached_updates(tx, report)), facts, l10n))
    style = Style.MUTED if report.text else Style.NORMAL
    return [l10n.paragraph(*figures, style=style)] if figures else []


def count_work(updates: int, facts: GroupActivity, l10n: Localizer) -> Iterator[Spans]:
    """How many updates, calls, outputs and decisions a group has, if it has any."""
    if updates:
        yield l10n.count("{count} update", "{count} updates", updates)
    if facts.calls:
        yield l10n.count("{count} call", "{count} calls", facts.calls)
    if facts.outputs:
        yield l10n.count("{count} output", "{count} outputs", len(facts.outputs))
    if facts.decisions:
        yield l10n.count("{count} decision", "{count} decisions", len(facts.decisions))


def render_text_and_links(update: Update, l10n: Localizer) -> list[Element]:
    """The text of an update. A report may have no text, and also has its request and its links."""
    text = [render_text(update.markdown, l10n)] if update.text or update.is_nothing_to_report else []
    links = (l10n.paragraph(Link(link, link)) for link in update.links)
    return [*text, *render_request(update, l10n), *links, *render_entered(update, l10n)]


def render_content(content: ReportContent, l10n: Localizer) -> list[Element]:
    """A report in a question, with only the beginning of a long text."""
    state = [l10n.paragraph(Strong(name_state(content.state, l10n)))] if content.state else []
    text = [l10n.prose(content.text).cut(characters=EXCERPT)] if content.text else []
    nothing = [render_text("", l10n)] if content.is_nothing_to_report else []
    links = (l10n.paragraph(Link(link, link)) for link in content.links)
    return [*state, *text, *nothing, *render_request(content, l10n), *links]


def render_saved(tx: Transaction, saved: SavedReport, l10n: Localizer) -> list[Element]:
    person = tx.people.member(saved.member_id).name
    if saved.is_draft:
        source = l10n.text("{person} saved this draft on {at}:", Style.MUTED, person=person, at=saved.at)
    else:
        source = l10n.text("{person} sent this report on {at}:", Style.MUTED, person=person, at=saved.at)
    return [source, *render_content(saved.content, l10n)]


def render_copy_warning(copied: Sequence[Update], l10n: Localizer) -> list[Text]:
    """Says that the text of a report repeats these updates, if there are any."""
    if any(update.withdrawn_at for update in copied):
        return [
            l10n.text(
                "The summary contains text from a hidden or withdrawn update. Remove that text.",
                Style.NOTICE,
            )
        ]
    warning = l10n.text(
        "The summary contains text copied from updates, so it will not be shown to the public. "
        "You can delete the copied text.",
        Style.NOTICE,
    )
    return [warning] if copied else []


def render_request(report: Update | ReportContent, l10n: Localizer) -> list[Text]:
    label = Strong(l10n.words("Request to the meeting:"))
    return [l10n.paragraph(label, f" {report.request}")] if report.request else []


def render_entered(report: Update, l10n: Localizer) -> list[Text]:
    is_entered = report.kind is UpdateKind.ENTERED
    return (
        [l10n.text("The secretariat entered this report on behalf of the group.", Style.MUTED)]
        if is_entered
        else []
    )


def render_facts(tx: Transaction, group: Group, meeting: Meeting, l10n: Localizer, url: str) -> list[Text]:
    facts = collect_group_activity(tx, group, meeting)
    lines = [l10n.paragraph("• ", *line) for line in describe_facts(tx, facts, l10n, url)]
    heading = l10n.text("Activity since {month}", Style.HEADING, month=name_period(tx, facts, l10n))
    return [heading, *lines] if lines else []


def name_period(tx: Transaction, facts: GroupActivity, l10n: Localizer) -> str:
    """The month since which the facts are collected."""
    return l10n.month(to_local(facts.since, tx.community.zone))


def describe_facts(tx: Transaction, facts: GroupActivity, l10n: Localizer, url: str) -> Iterator[Spans]:
    """One line for each thing that a group has done, or is late with."""
    for output in facts.outputs:
        address = find_reading_url(tx, EndorsementSubject.of_output(output), url)
        yield l10n.say("Published: {title}", title=Link(output.title, address) if address else output.title)
    for vote in facts.decisions:
        question = Link(name_question(vote.rule, l10n), f"{url}/votes/{vote.id}")
        yield (*l10n.say("Decided: {question}", question=question), " · ", *describe_outcome(tx, vote, l10n))
    if facts.joined and facts.joined == facts.taking_part:
        yield l10n.count(
            "{count} participating organisation", "{count} participating organisations", facts.joined
        )
    elif facts.joined:
        yield l10n.count(
            "{count} organisation joined ({all} in total)",
            "{count} organisations joined ({all} in total)",
            facts.joined,
            all=facts.taking_part,
        )
    if facts.calls:
        yield l10n.count("{count} call", "{count} calls", facts.calls)
    for late in facts.late:
        yield l10n.say(
            "Overdue since {day}: {title}", day=late.due, title=choose_name(late.titles, l10n.language)
        )


def offer_nothing(group: Group, l10n: Localizer) -> Button:
    return l10n.button("Nothing to report", "report", group.slug, "nothing to report")
