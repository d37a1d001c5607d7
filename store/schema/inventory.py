"""What every table holds about people, why, and what an erasure does with it.

A row is about everybody whom one of its columns names. A test checks that every column is listed here.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from sqlalchemy import Column, Table

from bot.domain.people.retention import PersonalDataKind
from store.schema import metadata
from store.schema.people import members
from store.schema.votes import ballots, superseded


@dataclass(frozen=True, slots=True)
class Holding:
    """What a table holds. Each text column is listed in `own`, `words` or `codes`."""

    kept: PersonalDataKind | None = None
    """the kind of personal data, if any"""
    goes: bool = False
    """whether erasing a person deletes the row; otherwise it stays without their name"""
    own: str = ""
    """written by `member_id` in their own name; emptied when they are erased"""
    words: str = ""
    """written by people, or their names"""
    codes: str = ""
    """made by Plenary or a platform, without names"""


def _erased_with_member(kept: PersonalDataKind, **texts: str) -> Holding:
    return Holding(kept, goes=True, **texts)


HOLDINGS: Mapping[str, Holding] = {
    # people
    "members": Holding(
        PersonalDataKind.PEOPLE, words="name folded mail folded_mail", codes="language zone own"
    ),
    "identities": Holding(
        PersonalDataKind.PEOPLE,
        words="external name mail contact",
        codes="platform tenant zone locale unreachable closure",
    ),
    "conversations": Holding(
        PersonalDataKind.PEOPLE, words="external reference", codes="platform tenant zone languages parked"
    ),
    "rosters": Holding(words="name", codes="link parent"),
    "channel_members": Holding(PersonalDataKind.PEOPLE, words="profile", codes="hash"),
    "left_out_accounts": Holding(PersonalDataKind.PEOPLE, codes="hash"),
    "mailboxes": _erased_with_member(PersonalDataKind.PEOPLE, words="address asked"),
    "feeds": _erased_with_member(PersonalDataKind.PEOPLE, codes="hash"),
    "codes": _erased_with_member(PersonalDataKind.PEOPLE, words="payload", codes="hash kind"),
    "looks": _erased_with_member(PersonalDataKind.PEOPLE),
    "erasures": Holding(PersonalDataKind.PEOPLE),
    "claims": _erased_with_member(PersonalDataKind.ROLES, words="hints"),
    "community_roles": _erased_with_member(PersonalDataKind.ROLES, codes="role"),
    "delegations": Holding(PersonalDataKind.ROLES, words="reference", codes="rank"),
    "successions": _erased_with_member(PersonalDataKind.ROLES, words="reference", codes="rank"),
    "absences": _erased_with_member(PersonalDataKind.ABSENCES),
    "reads": Holding(PersonalDataKind.READS, codes="subject"),
    "organisations": Holding(words="name folded former_names", codes="kind constituency unlisted class_word"),
    "tenants": Holding(codes="platform key name"),
    "installations": Holding(words="installer", codes="platform tenant app name scopes token"),
    # groups
    "community": Holding(codes="source hash instead_of settings"),
    "groups": Holding(words="last_entry changes", codes="slug state"),
    "memberships": Holding(PersonalDataKind.ROLES, codes="role"),
    "wishes": _erased_with_member(PersonalDataKind.ROLES, codes="role"),
    "group_links": Holding(words="title url"),
    "seats": Holding(PersonalDataKind.ROLES, words="office", codes="slug"),
    "terms": Holding(PersonalDataKind.ROLES),
    "proposals": Holding(PersonalDataKind.WORK, words="entry"),
    "group_steps": Holding(PersonalDataKind.WORK, words="decision reason report", codes="state"),
    "standing_steps": Holding(PersonalDataKind.WORK, words="reason", codes="standing"),
    "mandates": Holding(words="content reference"),
    "mandate_drafts": Holding(PersonalDataKind.WORK, words="content"),
    "deliveries_made": Holding(PersonalDataKind.WORK),
    "updates": Holding(
        PersonalDataKind.WORK,
        own="origin",
        words="text request links hidden via",
        codes="kind state left_out",
    ),
    "update_drafts": _erased_with_member(PersonalDataKind.MESSAGES, words="text", codes="origin file_ids"),
    "report_drafts": Holding(
        PersonalDataKind.WORDINGS, words="text request links", codes="state left_out file_ids"
    ),
    "update_versions": Holding(PersonalDataKind.WORDINGS, words="text"),
    "outputs": Holding(words="title"),
    "output_versions": Holding(PersonalDataKind.WORK, words="url"),
    "calls": Holding(PersonalDataKind.WORK, words="topic link place", codes="zone"),
    "call_series": Holding(PersonalDataKind.WORK, words="topic link place", codes="rhythm zone"),
    "call_absences": _erased_with_member(PersonalDataKind.ABSENCES),
    "call_presences": Holding(PersonalDataKind.WORK),
    "news_schedules": Holding(PersonalDataKind.WORK, words="question", codes="rhythm begins"),
    "muted_news": _erased_with_member(PersonalDataKind.PEOPLE),
    "muted_calls": _erased_with_member(PersonalDataKind.PEOPLE),
    # files
    "files": Holding(
        PersonalDataKind.WORK,
        own="origin external link",
        words="name removal_reason",
        codes="state media_type sha256 secret problem",
    ),
    "file_chunks": Holding(),
    "file_reservations": Holding(codes="attempt"),
    "file_downloads": Holding(words="source", codes="platform tenant"),
    "attachments": Holding(codes="subject"),
    # meetings
    "meetings": Holding(words="title link place chair", codes="key zone"),
    "meeting_changes": Holding(words="heard"),
    "meeting_moves": Holding(PersonalDataKind.WORK),
    "meeting_sites": Holding(words="name", codes="zone"),
    "sessions": Holding(words="title", codes="zone sites uid"),
    "phases": Holding(codes="phase"),
    "registrations": Holding(PersonalDataKind.WORK, codes="attendance"),
    "sign_ups": _erased_with_member(PersonalDataKind.WORK, codes="attendance"),
    "guests": Holding(PersonalDataKind.PEOPLE, words="name", codes="presence"),
    "backgrounds": Holding(PersonalDataKind.WORK, words="text papers", codes="about"),
    "marks": Holding(PersonalDataKind.WORK, codes="presence"),
    "agenda_items": Holding(PersonalDataKind.WORK, words="title", codes="kind state source usual"),
    "item_series": Holding(words="title", codes="kind"),
    "agenda_freezes": Holding(PersonalDataKind.WORK),
    "minutes": Holding(PersonalDataKind.WORK, words="text", codes="kind hands"),
    "minute_versions": Holding(PersonalDataKind.WORDINGS, words="text", codes="hands"),
    "minute_texts": Holding(PersonalDataKind.WORK, words="text", codes="key language source"),
    "minuted_facts": Holding(PersonalDataKind.WORK, words="text", codes="kind key detail"),
    "actions": Holding(PersonalDataKind.WORK, words="text"),
    "day_organisations": Holding(words="name"),
    "day_people": _erased_with_member(PersonalDataKind.ROLES, codes="role"),
    "day_quorums": Holding(codes="quorum non_voters"),
    "day_owners": Holding(PersonalDataKind.WORK),
    "notes": Holding(codes="erased"),
    "note_versions": Holding(PersonalDataKind.WORK, words="content"),
    "note_calls": Holding(),
    "archive": Holding(words="words", codes="kind"),
    # elections
    "elections": Holding(PersonalDataKind.WORK, words="question office", codes="seats profile rules state"),
    "candidates": Holding(PersonalDataKind.ROLES, own="statement", codes="consent key seat"),
    "seconders": Holding(PersonalDataKind.WORK),
    "election_votes": Holding(),
    # votes
    "votes": Holding(PersonalDataKind.WORK, words="rule stamp", codes="state code result root"),
    "rolls": Holding(words="name", codes="unit"),
    "ballots": Holding(PersonalDataKind.VOTES, codes="unit rank choice nonce"),
    "superseded": Holding(PersonalDataKind.VOTES, codes="unit rank choice nonce"),
    "clicks": Holding(PersonalDataKind.MESSAGES),
    "recusals": Holding(PersonalDataKind.VOTES, codes="unit"),
    "steps": Holding(PersonalDataKind.WORK, words="reason", codes="kind unit"),
    "remarks": Holding(
        PersonalDataKind.WORDS, own="text", words="hidden", codes="kind unit rank choice message"
    ),
    "counted": Holding(codes="choice"),
    "reruns": Holding(),
    "lots": Holding(),
    "quick_polls": Holding(PersonalDataKind.WORK, words="question options via"),
    "quick_answers": _erased_with_member(PersonalDataKind.WORK, codes="choices"),
    "quick_additions": Holding(PersonalDataKind.WORK),
    "quick_counts": Holding(),
    "subjects": Holding(codes="subject"),
    # other tools
    "tokens": Holding(PersonalDataKind.WORK, words="name", codes="sees hash"),
    "token_posts": Holding(codes="key digest subject"),
    "webhooks": Holding(PersonalDataKind.WORK, codes="address news secret trouble"),
    # what is due, and what happened
    "deliveries": _erased_with_member(
        PersonalDataKind.MESSAGES, words="unit", codes="key kind state reference reason platform tenant"
    ),
    "calendar_entries": _erased_with_member(PersonalDataKind.MESSAGES, codes="uid digest"),
    "questions": _erased_with_member(PersonalDataKind.MESSAGES, words="question"),
    "enquiries": Holding(PersonalDataKind.MESSAGES, own="text reply"),
    "slots": Holding(codes="key reference parked"),
    "drawings": Holding(words="words", codes="digest sources"),
    "writes": Holding(codes="sources subjects"),
    "timers": Holding(codes="key kind"),
    "routine_notices": Holding(codes="routine"),
    "routine_holds": Holding(codes="routine"),
    "senders": Holding(codes="platform tenant owner trouble"),
    "requests": _erased_with_member(PersonalDataKind.MESSAGES, words="answer", codes="id"),
    "events": Holding(PersonalDataKind.WORK, words="payload canonical", codes="kind subject nonce leaf"),
    "quotes": _erased_with_member(PersonalDataKind.WORK, words="words", codes="digest salt"),
    "tree": Holding(codes="hashes key"),
    "witnesses": Holding(codes="root key"),
    "epochs": Holding(),
}


def member_columns(table: Table) -> list[Column[Any]]:
    """The columns that refer to members. Ballots do so without a foreign key."""
    own = [column for column in table.columns if column.references(members.c.id)]
    return [*own, table.c.member_id] if table in (ballots, superseded) else own


def all_member_columns() -> list[Column[Any]]:
    return [column for table in metadata.sorted_tables for column in member_columns(table)]
