"""“Any news?”: asks the members of a group for an update before a meeting."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from zoneinfo import ZoneInfo

from bot.commands.proposals import EDIT
from bot.domain.groups.groups import Group
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.facts import reports
from bot.facts.addresses import reads_in_chat
from bot.facts.groups import find_lead
from bot.facts.meetings import find_coming_meeting, find_meeting_at
from bot.facts.people import mention
from bot.facts.update_buttons import offer_update
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.requests import Args
from bot.views import Asks, Button, Card, Prose, Spans, Text, TextAnswer, join_sentences


def render_planned_request(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    """Asks for news before a meeting, once for all groups of a member."""
    meeting = find_meeting_at(tx, prompt.deadline)
    groups = reports.list_groups_without_news(tx, member, meeting) if meeting else []
    return _ask_for_news(tx, groups, member, l10n) if groups else None


def render_lead_request(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    """Asks one person. The prompt's `unit` is the digest of the lead's sentence, which can be erased."""
    group = tx.groups.get(prompt.subject_id)
    if tx.now >= prompt.deadline or not reports.is_silent(tx, group, member, prompt.due_at):
        return None
    quotes = tx.record.quotes([prompt.data]).values() if prompt.data else ()
    return _ask_for_news(tx, [group], member, l10n, *(l10n.prose(quote.words) for quote in quotes))


def count_silent(silent: int, l10n: Localizer) -> Text:
    if not silent:
        return l10n.text("Everybody has written in the last four weeks.")
    return l10n.count_text(
        "{count} person has not written for four weeks.",
        "{count} people have not written for four weeks.",
        silent,
    )


def offer_asking(group: Group, l10n: Localizer) -> Button:
    """Opens the form in which a lead chooses people and adds a sentence."""
    args = Args.from_names({"group": group.slug, EDIT: "yes"})
    return l10n.button("Choose whom to ask", "ask for news", *args.to_button(), form=True)


def render_request_over(tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str) -> Card:
    return l10n.card(
        l10n.words("Request for news"),
        _explain_end(tx, prompt, member, l10n),
        offer_update(tx, member, None, l10n),
    )


def _explain_end(tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer) -> Text:
    group_ids = tx.memberships.list_group_ids(member.id)
    posted = tx.updates.of_organisation(member.organisation_id or 0, prompt.due_at)
    ours = [
        update for update in posted if update.group_id in group_ids and update.posted_at <= prompt.deadline
    ]
    answer = next((update for update in ours if update.member_id == member.id), ours[0] if ours else None)
    if answer is None and tx.now < prompt.deadline:
        return l10n.text("You need not answer any more.")
    if answer is None:
        return l10n.text("The time to answer has passed.")
    group = tx.groups.get(answer.group_id).name_in(l10n.language)
    day = l10n.day(answer.posted_at.astimezone(ZoneInfo(member.zone)).date())
    if answer.member_id == member.id:
        return l10n.text("You answered {group} on {day}.", group=group, day=day)
    person = mention(tx, answer.member_id)
    return l10n.text("{person} answered {group} on {day}.", person=person, group=group, day=day)


def ask_for_two_lines(tx: Transaction, member: Member, l10n: Localizer) -> Spans:
    if reads_in_chat(tx, member):
        return l10n.say("Just answer here; two lines are enough.")
    return l10n.say("Two lines are enough.")


def _ask_for_news(
    tx: Transaction, groups: Sequence[Group], member: Member, l10n: Localizer, *sentence: Prose
) -> Card | None:
    if member.organisation_id is None:
        return None
    organisation = tx.organisations.get(member.organisation_id).name
    names = ", ".join(group.name_in(l10n.language) for group in groups)
    slug, lead = ((groups[0].slug,), find_lead(tx, groups[0])) if len(groups) == 1 else ((), None)
    writer = mention(tx, lead.id) if lead and lead.id != member.id and find_coming_meeting(tx) else None
    who = l10n.say("{person} is writing the group’s report.", person=writer) if writer else ()
    no_news = l10n.button("No news", "no-news", *slug)
    card = l10n.card(
        l10n.words("Any news from {organisation} for {group}?", organisation=organisation, group=names),
        *sentence,
        l10n.paragraph(*join_sentences(who, ask_for_two_lines(tx, member, l10n))),
        l10n.button("Write an update", "update", *slug),
        no_news,
    )
    answer = TextAnswer("preview-update", "text", tuple(("group", name) for name in slug))
    return replace(card, asks=Asks(text=answer))
