"""Switches a vote that has not opened to the latest version of its output or mandate."""

from __future__ import annotations

import re
from dataclasses import replace

from bot.domain.community import Names
from bot.domain.expecting import expect
from bot.domain.policy import Action, Actor, is_allowed
from bot.domain.refusal import NotAllowed, Refusal, phrase
from bot.domain.votes.drafts import split_link
from bot.domain.votes.endorsements import EndorsementSubject, SubjectKind
from bot.domain.votes.rule import Rule
from bot.domain.votes.votes import Vote
from bot.facts.routine import find_vote_item
from bot.facts.versions import find_newer_version, is_on_closed_agenda
from bot.phrases import Localizer, Localizers
from bot.ports import Transaction
from bot.votes.cards.endorsements import (
    build_version_pattern,
    list_own_questions,
    name_subject,
    write_endorsement_question,
)
from bot.votes.endorsements import find_moot, find_waiting_file, is_handed_in


def find_switch_obstacle(tx: Transaction, actor: Actor, vote: Vote) -> Refusal | None:
    """Why somebody cannot switch a vote to the newer version now."""
    return find_content_obstacle(tx, vote) or _find_closed_agenda(tx, actor, vote)


def find_content_obstacle(tx: Transaction, vote: Vote) -> Refusal | None:
    """Why not even the secretariat can switch it."""
    newer = expect(find_newer_version(tx, vote))
    if tx.vote_history.find_original_id(vote.id) is not None:
        return Refusal(
            "Vote {number} is a rerun of an earlier vote, so its text cannot be changed.", number=vote.id
        )
    if is_handed_in(tx, newer):
        return Refusal(
            "The agenda already includes a separate vote on version {version}.", version=newer.version
        ).offer("Agenda", "agenda")
    return find_moot(tx, newer, withdraws=False) or find_waiting_file(tx, newer)


def _find_closed_agenda(tx: Transaction, actor: Actor, vote: Vote) -> Refusal | None:
    if is_allowed(actor, Action.ADMINISTER) or not is_on_closed_agenda(tx, vote):
        return None
    names = ", ".join(member.name for member in tx.people.list_with_role("secretary"))
    return NotAllowed(
        "The agenda is closed, so only the secretariat can switch the vote to another version.",
        remedy=phrase("Secretariat contacts: {names}.", names=names) if names else None,
    ).offer("Contact the secretariat", "contact")


def switch_rule(tx: Transaction, rule: Rule, newer: EndorsementSubject, localizers: Localizers) -> Rule:
    """The rule about another version. Its question names that version in every language."""
    older = EndorsementSubject.parse(rule.subject)
    question: Names = tuple(
        (language, _switch_question(tx, text, older, newer, localizers(language)))
        for language, text in rule.question
    )
    return replace(rule, question=question, subject=str(newer))


def switch_item_title(tx: Transaction, vote: Vote, newer: EndorsementSubject, localizers: Localizers) -> None:
    """An item has a title of its own if somebody has renamed it. Its language is unknown."""
    item = find_vote_item(tx.agenda.of_meeting(vote.meeting_id), vote) if vote.meeting_id else None
    if item is None or not item.title:
        return
    title = item.title
    for language in tx.community.languages:
        title = _switch_question(
            tx, title, EndorsementSubject.parse(vote.rule.subject), newer, localizers(language)
        )
    tx.agenda.change(item.id, title=title)


def _switch_question(
    tx: Transaction, text: str, older: EndorsementSubject, newer: EndorsementSubject, l10n: Localizer
) -> str:
    """A question that somebody has typed keeps its words, because it can contain conditions."""
    if text in list_own_questions(tx, older, l10n):
        return write_endorsement_question(tx, newer, l10n)
    words, link = split_link(text)
    title = re.escape(name_subject(tx, older, l10n))
    mentions = re.compile(f"{title}|{build_version_pattern(older.version, l10n)}", re.IGNORECASE)
    switched = mentions.sub(lambda match: _renumber(match, newer.version), words)
    if link and older.kind is SubjectKind.OUTPUT:
        output = expect(tx.outputs.get(int(older.key)))
        link = output.version(newer.version).url if link == output.version(older.version).url else link
    return f"{switched} {link}".strip()


def _renumber(match: re.Match[str], version: int) -> str:
    """A number within the title is not the version."""
    return f"{match['word']}{version}" if match["word"] else match[0]
