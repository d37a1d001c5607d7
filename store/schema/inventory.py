"""Lists which personal data each table holds, and what an erasure does with it.

An erasure removes a member's personal data. Erasures, a member's download of their data and the retention
periods all work from this list. A row is about every member whom one of its columns refers to. A test checks
that every text column is listed here.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from sqlalchemy import Column, Table

from bot.domain.people.retention import PersonalDataKind
from store.schema import metadata
from store.schema.people import members
from store.schema.votes import ballots, superseded


@dataclass(frozen=True, slots=True)
class TableInventory:
    """The personal data in one table.

    Each text column is listed in `own`, `words` or `codes`. These are column names, separated by spaces.
    """

    data_kind: PersonalDataKind | None = None
    """The kind of personal data, or None if the table has none.

    Three kinds are easy to confuse. `WORDS` are texts in a member's own name, such as comments. `WORDINGS`
    are drafts of reports and earlier versions of edited texts. `WORK` is their work for groups and meetings.
    """
    is_deleted_on_erasure: bool = False
    """Whether erasing a member deletes their rows. Otherwise the rows stay, without their name."""
    own: str = ""
    """The columns that the row's `member_id` wrote in their own name. Erasing that member empties them."""
    words: str = ""
    """The columns with names, or with text that people wrote and that may contain names."""
    codes: str = ""
    """The columns with values that Plenary or a platform generated, which contain no names."""


def _erased_with_member(data_kind: PersonalDataKind, **columns: str) -> TableInventory:
    return TableInventory(data_kind, is_deleted_on_erasure=True, **columns)


INVENTORY: Mapping[str, TableInventory] = {
    # people
    "members": TableInventory(
        PersonalDataKind.PEOPLE, words="name folded mail folded_mail", codes="language zone own"
    ),
    "identities": TableInventory(
        PersonalDataKind.PEOPLE,
        words="external name mail contact",
        codes="platform tenant zone locale unreachable closure",
    ),
    "conversations": TableInventory(
        PersonalDataKind.PEOPLE, words="external reference", codes="platform tenant zone languages parked"
    ),
    "rosters": TableInventory(words="name", codes="link parent"),
    "channel_members": TableInventory(PersonalDataKind.PEOPLE, words="profile", codes="hash"),
    "left_out_accounts": TableInventory(PersonalDataKind.PEOPLE, codes="hash"),
    "mailboxes": _erased_with_member(PersonalDataKind.PEOPLE, words="address asked"),
    "account_changes": _erased_with_member(PersonalDataKind.PEOPLE, words="address", codes="kind state"),
    "different_people": _erased_with_member(PersonalDataKind.PEOPLE),
    "remembered_pairs": _erased_with_member(PersonalDataKind.PEOPLE),
    "account_limits": _erased_with_member(PersonalDataKind.PEOPLE, codes="account_ids"),
    "feeds": _erased_with_member(PersonalDataKind.PEOPLE, codes="hash"),
    "codes": _erased_with_member(PersonalDataKind.PEOPLE, words="payload", codes="hash kind"),
    "looks": _erased_with_member(PersonalDataKind.PEOPLE),
    "erasures": TableInventory(PersonalDataKind.PEOPLE),
    "erased_addresses": TableInventory(codes="hash"),
    "name_reviews": TableInventory(PersonalDataKind.PEOPLE, words="words", codes="subjects"),
    "claims": _erased_with_member(PersonalDataKind.ROLES, words="hints"),
    "community_roles": _erased_with_member(PersonalDataKind.ROLES, codes="role"),
    "delegations": TableInventory(PersonalDataKind.ROLES, words="reference", codes="rank"),
    "successions": _erased_with_member(PersonalDataKind.ROLES, words="reference", codes="rank"),
    "absences": _erased_with_member(PersonalDataKind.ABSENCES),
    "reads": TableInventory(PersonalDataKind.READS, codes="subject"),
    "organisations": TableInventory(
        words="name folded former_names", codes="kind constituency unlisted class_word"
    ),
    "tenants": TableInventory(codes="platform key name"),
    "installations": TableInventory(words="installer", codes="platform tenant app name scopes token"),
    # groups
    "community": TableInventory(codes="source hash instead_of settings"),
    "groups": TableInventory(words="last_entry changes", codes="slug state privacy_question"),
    "access_changes": TableInventory(PersonalDataKind.ROLES, codes="kind"),
    "memberships": TableInventory(PersonalDataKind.ROLES, codes="role"),
    "wishes": _erased_with_member(PersonalDataKind.ROLES, codes="role"),
    "group_links": TableInventory(words="title url"),
    "seats": TableInventory(PersonalDataKind.ROLES, words="office", codes="slug"),
    "terms": TableInventory(PersonalDataKind.ROLES),
    "proposals": TableInventory(PersonalDataKind.WORK, words="entry"),
    "group_steps": TableInventory(PersonalDataKind.WORK, words="decision reason report", codes="state"),
    "standing_steps": TableInventory(PersonalDataKind.WORK, words="reason", codes="standing"),
    "mandates": TableInventory(words="content reference"),
    "mandate_drafts": TableInventory(PersonalDataKind.WORK, words="content"),
    "deliveries_made": TableInventory(PersonalDataKind.WORK),
    "updates": TableInventory(
        PersonalDataKind.WORK,
        own="origin",
        words="text request links hidden via",
        codes="kind state left_out call_part",
    ),
    "update_drafts": _erased_with_member(PersonalDataKind.MESSAGES, words="text", codes="origin file_ids"),
    "report_drafts": TableInventory(
        PersonalDataKind.WORDINGS, words="text request links", codes="state left_out file_ids"
    ),
    "update_versions": TableInventory(PersonalDataKind.WORDINGS, words="text"),
    "outputs": TableInventory(words="title"),
    "output_versions": TableInventory(PersonalDataKind.WORK, words="url", codes="languages"),
    "calls": TableInventory(PersonalDataKind.WORK, words="topic link place", codes="zone"),
    "call_series": TableInventory(PersonalDataKind.WORK, words="topic link place", codes="rhythm zone"),
    "call_absences": _erased_with_member(PersonalDataKind.ABSENCES),
    "call_presences": TableInventory(PersonalDataKind.WORK),
    "news_schedules": TableInventory(PersonalDataKind.WORK, words="question", codes="rhythm begins"),
    "muted_news": _erased_with_member(PersonalDataKind.PEOPLE),
    "muted_calls": _erased_with_member(PersonalDataKind.PEOPLE),
    # files
    "files": TableInventory(
        PersonalDataKind.WORK,
        own="origin external link",
        words="name removal_reason",
        codes="state media_type sha256 secret problem",
    ),
    "file_chunks": TableInventory(),
    "file_reservations": TableInventory(codes="attempt"),
    "file_downloads": TableInventory(words="source", codes="platform tenant"),
    "attachments": TableInventory(codes="subject"),
    # meetings
    "meetings": TableInventory(words="title own_title link place chair", codes="key zone"),
    "meeting_changes": TableInventory(words="heard"),
    "meeting_moves": TableInventory(PersonalDataKind.WORK),
    "meeting_sites": TableInventory(words="name", codes="zone"),
    "sessions": TableInventory(words="title", codes="zone sites uid"),
    "phases": TableInventory(codes="phase"),
    "registrations": TableInventory(PersonalDataKind.WORK, codes="attendance"),
    "sign_ups": _erased_with_member(PersonalDataKind.WORK, codes="attendance"),
    "guests": TableInventory(PersonalDataKind.PEOPLE, words="name", codes="presence"),
    "proxies": TableInventory(PersonalDataKind.WORK),
    "backgrounds": TableInventory(PersonalDataKind.WORK, words="text papers", codes="about"),
    "marks": TableInventory(PersonalDataKind.WORK, codes="presence"),
    "agenda_items": TableInventory(
        PersonalDataKind.WORK, words="title", codes="kind state source usual notice_digest"
    ),
    "item_series": TableInventory(words="title", codes="kind"),
    "agenda_freezes": TableInventory(PersonalDataKind.WORK),
    "minutes": TableInventory(PersonalDataKind.WORK, words="text", codes="kind hands"),
    "minute_versions": TableInventory(PersonalDataKind.WORDINGS, words="text", codes="hands"),
    "minute_texts": TableInventory(PersonalDataKind.WORK, words="text", codes="key language source"),
    "minuted_facts": TableInventory(PersonalDataKind.WORK, words="text", codes="kind key detail"),
    "actions": TableInventory(PersonalDataKind.WORK, words="text"),
    "day_organisations": TableInventory(words="name"),
    "day_people": _erased_with_member(PersonalDataKind.ROLES, codes="role"),
    "day_quorums": TableInventory(codes="quorum non_voters"),
    "day_owners": TableInventory(PersonalDataKind.WORK),
    "notes": TableInventory(codes="erased"),
    "note_versions": TableInventory(PersonalDataKind.WORK, words="content"),
    "note_calls": TableInventory(),
    "archive": TableInventory(words="words", codes="kind"),
    # elections
    "elections": TableInventory(
        PersonalDataKind.WORK, words="question office", codes="seats profile rules state"
    ),
    "candidates": TableInventory(PersonalDataKind.ROLES, own="statement", codes="consent key seat"),
    "seconders": TableInventory(PersonalDataKind.WORK),
    "election_votes": TableInventory(),
    # votes
    "votes": TableInventory(PersonalDataKind.WORK, words="rule stamp", codes="state code result root"),
    "rolls": TableInventory(words="name", codes="unit"),
    "ballots": TableInventory(PersonalDataKind.VOTES, codes="unit rank choice nonce"),
    "superseded": TableInventory(PersonalDataKind.VOTES, codes="unit rank choice nonce"),
    "clicks": TableInventory(PersonalDataKind.MESSAGES),
    "recusals": TableInventory(PersonalDataKind.VOTES, codes="unit"),
    "steps": TableInventory(PersonalDataKind.WORK, words="reason", codes="kind unit"),
    "remarks": TableInventory(
        PersonalDataKind.WORDS, own="text", words="hidden", codes="kind unit rank choice message"
    ),
    "counted": TableInventory(codes="choice"),
    "reruns": TableInventory(),
    "lots": TableInventory(),
    "quick_polls": TableInventory(PersonalDataKind.WORK, words="question options via"),
    "quick_answers": _erased_with_member(PersonalDataKind.WORK, codes="choices"),
    "quick_additions": TableInventory(PersonalDataKind.WORK),
    "quick_counts": TableInventory(),
    "poll_schedules": TableInventory(
        PersonalDataKind.WORK, words="question options", codes="rhythm begins zone"
    ),
    "muted_polls": _erased_with_member(PersonalDataKind.PEOPLE),
    "subjects": TableInventory(codes="subject"),
    # other tools
    "tokens": TableInventory(PersonalDataKind.WORK, words="name", codes="sees hash"),
    "token_posts": TableInventory(codes="key digest subject"),
    "webhooks": TableInventory(PersonalDataKind.WORK, codes="address news secret trouble"),
    # outbox, timers and the record
    "deliveries": _erased_with_member(
        PersonalDataKind.MESSAGES, words="unit", codes="key kind state reference reason platform tenant"
    ),
    "calendar_entries": _erased_with_member(PersonalDataKind.MESSAGES, codes="uid digest"),
    "questions": _erased_with_member(PersonalDataKind.MESSAGES, words="question"),
    "enquiries": TableInventory(PersonalDataKind.MESSAGES, own="text reply"),
    "slots": TableInventory(codes="key reference parked"),
    "drawings": TableInventory(words="words", codes="digest sources"),
    "writes": TableInventory(codes="sources subjects"),
    "timers": TableInventory(codes="key kind"),
    "routine_notices": TableInventory(codes="routine"),
    "routine_holds": TableInventory(codes="routine"),
    "senders": TableInventory(codes="platform tenant owner trouble"),
    "requests": _erased_with_member(PersonalDataKind.MESSAGES, words="answer", codes="id"),
    "events": TableInventory(
        PersonalDataKind.WORK, words="payload canonical", codes="kind subject nonce leaf"
    ),
    "quotes": _erased_with_member(PersonalDataKind.WORK, words="words", codes="digest salt"),
    "tree": TableInventory(codes="hashes key"),
    "witnesses": TableInventory(codes="root key"),
    "epochs": TableInventory(),
    "removals": TableInventory(codes="kind"),
    "backup_status": TableInventory(codes="failure"),
}


def list_member_columns(table: Table) -> list[Column[Any]]:
    """Returns the table's columns that refer to members.

    In `ballots` and `superseded` (replaced ballots), `member_id` has no foreign key, so it is added by name.
    """
    columns = [column for column in table.columns if column.references(members.c.id)]
    return [*columns, table.c.member_id] if table in (ballots, superseded) else columns


def list_all_member_columns() -> list[Column[Any]]:
    return [column for table in metadata.sorted_tables for column in list_member_columns(table)]
