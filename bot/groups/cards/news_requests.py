"""Messages that ask members for news and leads for the report, and those that tell what became of it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.domain.groups.groups import Group, Role
from bot.domain.groups.reports import MOST_UPDATES, TROUBLED
from bot.domain.groups.updates import UpdateDraft
from bot.domain.instants import wall
from bot.domain.meetings.meetings import Meeting, Phase
from bot.domain.people.people import Member, Platform
from bot.domain.prompts.prompts import MOST_UNANSWERED, Prompt
from bot.facts import reports
from bot.facts.groups import find_lead, list_roles
from bot.facts.meetings import find_meeting_at, find_phases
from bot.facts.people import mention
from bot.facts.prompts import find_private_address
from bot.groups.cards.reports import name_period, offer_nothing
from bot.groups.cards.updates import render_body, render_notice
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Asks, Card, Style, Text, TextAnswer, plain
from bot.votes.cards import endorsements
from bot.votes.cards.rule_words import join_sentences


def render_planned_request(tx: Transaction, prompt: Prompt, member: Member, speech: Speech) -> Card | None:
    """Asks for news before a meeting, once for all groups of a member."""
    meeting = find_meeting_at(tx, prompt.deadline)
    groups = reports.list_groups_without_news(tx, member, meeting) if meeting else []
    return _ask_for_news(tx, groups, member, speech) if groups else None


def render_lead_request(tx: Transaction, prompt: Prompt, member: Member, speech: Speech) -> Card | None:
    group = tx.groups.get(prompt.subject_id)
    is_open = tx.now < prompt.deadline and reports.is_silent(tx, group, member, prompt.due_at)
    return _ask_for_news(tx, [group], member, speech) if is_open else None


def _ask_for_news(tx: Transaction, groups: Sequence[Group], member: Member, speech: Speech) -> Card | None:
    if member.organisation_id is None:
        return None
    organisation = tx.organisations.get(member.organisation_id).name
    names = ", ".join(group.name_in(speech.language) for group in groups)
    slug, lead = ((groups[0].slug,), find_lead(tx, groups[0])) if len(groups) == 1 else ((), None)
    who = speech.say("{person} is writing the group’s report.", person=mention(tx, lead.id)) if lead else ()
    address = find_private_address(tx, member, mails=True)
    in_chat = (
        address is not None and address.connection[0] is not Platform.WEB
    )  # nobody reads answers to mails
    how = (
        speech.say("Just answer here; two lines are enough.")
        if in_chat
        else speech.say("Two lines are enough.")
    )
    no_news = speech.button("No news", "no-news", *slug)
    card = speech.card(
        speech.words("Any news from {organisation} for {group}?", organisation=organisation, group=names),
        speech.paragraph(*join_sentences(who, how)),
        speech.button("Write an update", "update", *slug),
        no_news,
    )
    answer = TextAnswer("preview-update", "text", tuple(("group", name) for name in slug))
    return replace(card, asks=Asks(no=no_news, text=answer))


def render_report_request(
    tx: Transaction, prompt: Prompt, member: Member, speech: Speech, url: str
) -> Card | None:
    meeting, group = find_meeting_at(tx, prompt.deadline), tx.groups.get(prompt.subject_id)
    held = list_roles(tx, group, member)
    if meeting is None or not held or group not in reports.list_groups_without_report(tx, meeting):
        return None
    nothing = offer_nothing(group, speech)
    card = speech.card(
        _name_deadline(tx, group, meeting, member.zone, speech),
        _describe_draft(tx, group, meeting, speech),
        *endorsements.render_endorsed_mandates(tx, [group], speech, url),
        *_explain_escalation(tx, prompt, member, held, speech),
        speech.button("Finish the report", "report", group.slug, style=Style.PRIMARY, form=True),
        speech.button("Ask for news", "ask for news", group.slug),
        nothing,
    )
    answer = TextAnswer("preview-report", "text", (("group", group.slug),))
    return replace(card, asks=Asks(no=nothing, text=answer))


def _name_deadline(tx: Transaction, group: Group, meeting: Meeting, zone: str, speech: Speech) -> str:
    """When a report is due: with the papers of the meeting."""
    due = find_phases(tx, meeting)[Phase.PAPERS]
    day = speech.weekday(wall(due, zone).date())
    if due < tx.now:
        return speech.words("{group}’s report was due on {day}", group=group, day=day)
    return speech.words("{group}’s report is due on {day}", group=group, day=day)


def _describe_draft(tx: Transaction, group: Group, meeting: Meeting, speech: Speech) -> Text:
    if tx.report_drafts.get(group.id, meeting.id):
        return speech.text("Your draft is not sent yet.")
    facts = reports.collect_facts(tx, group, meeting)
    month, news = name_period(tx, facts, speech), tx.updates.list_news(group.id, facts.since, MOST_UPDATES)
    if not news:
        return speech.text("Nobody has posted an update since {month}. Two lines are enough.", month=month)
    outputs, decisions = len(facts.outputs), len(facts.decisions)
    parts = (
        speech.count("{count} update", "{count} updates", len(news)),
        speech.count("{count} output", "{count} outputs", outputs) if outputs else (),
        speech.count("{count} decision", "{count} decisions", decisions) if decisions else (),
    )
    *first, last = (plain(part) for part in parts if part)
    content = speech.words("{first} and {last}", first=", ".join(first), last=last) if first else last
    return speech.text("I have a draft for you: {content} since {month}.", content=content, month=month)


def _explain_escalation(
    tx: Transaction, prompt: Prompt, member: Member, held: frozenset[str], speech: Speech
) -> tuple[Text, ...]:
    """Explains why somebody is asked who does not lead the group."""
    asked = tx.messages.sending_times((prompt.kind,), prompt.subject_id, prompt.deadline)
    others = (len(sent) for reader, sent in asked.items() if reader != member.id)
    if Role.LEAD in held or max(others, default=0) < MOST_UNANSWERED:
        return ()
    return (speech.text("I ask you because nobody has answered so far.", Style.NOTICE),)


def offer_as_report(draft: UpdateDraft, group: Group, speech: Speech, *, can_post: bool) -> Card:
    """Shows what a lead has answered to the request for the report."""
    number = str(draft.id)
    return speech.card(
        speech.words("Use this for {group}’s report?", group=group),
        speech.prose(draft.text),
        speech.button("Finish the report", "report-from", group.slug, number, style=Style.PRIMARY, form=True),
        speech.button("Post as update", "post-update", number, group.slug) if can_post else None,
    )


def render_sent_report(tx: Transaction, prompt: Prompt, _: Member, speech: Speech, url: str) -> Card | None:
    """What a request for the report shows once it is answered."""
    meeting = next((m for m in tx.meetings.all() if m.starts_at == prompt.deadline), None)
    report = tx.updates.find_report(prompt.subject_id, meeting.id) if meeting else None
    return render_notice(tx, report, speech, url) if report else None


def render_trouble(tx: Transaction, prompt: Prompt, _: Member, speech: Speech, url: str) -> Card | None:
    """Tells the focal point that a group needs help or has stalled."""
    report = tx.updates.get(prompt.subject_id)
    is_troubled = report and report.state in TROUBLED and report.withdrawn_at is None
    return render_notice(tx, report, speech, url) if report and is_troubled else None


def render_hidden(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card | None:
    update = tx.updates.get(prompt.subject_id)
    if update is None:
        return None
    group = tx.groups.get(update.group_id)
    title = speech.words("Your update in {group} was hidden", group=group)
    return speech.card(
        title, *render_body(tx, update, speech), speech.button("Show the group", "show", group.slug)
    )
