"""Organisations, members, their identities, claims and delegations; the conversations they write in."""

from __future__ import annotations

from sqlalchemy import CheckConstraint, Column, ForeignKey, Index, Integer, Text, UniqueConstraint, text

from bot.domain.people.delegations import Rank
from bot.domain.people.organisations import UnlistedReason
from bot.domain.people.people import Platform
from store.schema.types import (
    Choice,
    Flag,
    Id,
    Json,
    instant,
    instant_if_any,
    number,
    partial_index,
    table,
    words,
)

organisations = table(
    "organisations",
    number(),
    words("name"),
    words("folded"),
    words("kind"),
    Column("votes", Flag, nullable=False),
    Column("parent_id", Id, ForeignKey("organisations.id"), index=True),
    words("constituency"),
    Column("unlisted", Choice(UnlistedReason)),
    Column("former_names", Text),
    Column("class_word", Text),
    Column("person_id", Id, index=True),
    UniqueConstraint("folded"),
    CheckConstraint("votes IN (0, 1)", name="votes"),
    numbered=True,
)
"""`unlisted` is NULL for members of the community. `former_names` has one name per line.

`class_word` is what its list said instead of a class, if the secretariat had to choose one for that.

`person_id` is the member whose own membership it is. It is no foreign key, because `members` refers back."""

members = table(
    "members",
    number(),
    words("name"),
    Column("folded", Text, nullable=False, index=True),
    words("language"),
    words("zone"),
    Column("organisation_id", Id, ForeignKey("organisations.id"), index=True),
    words("mail"),
    Column("folded_mail", Text, nullable=False, index=True),
    Column("hours_start", Integer, nullable=False),
    Column("hours_end", Integer, nullable=False),
    instant_if_any("away_until"),
    instant("added_at"),
    Column("weekends", Flag),
    instant_if_any("snoozed_until"),
    Column("own", Text),
    Column("wants_fewer", Flag),
    Column("has_stopped_mail", Flag),
    Column("wants_invitations", Flag),
    numbered=True,
)
"""Hours are minutes after midnight in the member's own zone; unset weekends are like any day.

`own` names the columns that were set here, separated by commas: no platform changes them."""

community_roles = table(
    "community_roles",
    Column("member_id", Id, ForeignKey("members.id"), primary_key=True),
    Column("role", Text, primary_key=True, index=True),
    keyed=True,
)

tenants = table(
    "tenants",
    number(),
    words("platform", Platform),
    words("key"),
    words("name"),
    instant_if_any("admitted_at"),
    Column("organisation_id", Id, ForeignKey("organisations.id")),
    UniqueConstraint("platform", "key"),
)

installations = table(
    "installations",
    Column("platform", Text, primary_key=True),
    Column("tenant", Text, primary_key=True),
    words("app"),
    words("name"),
    words("installer"),
    words("scopes"),
    instant("installed_at"),
    words("token"),
    keyed=True,
)
"""Workspaces that installed our app. `token` is sealed, and empty after the app was removed."""

conversations = table(
    "conversations",
    number(),
    words("platform"),
    words("tenant"),
    words("external"),
    Column("personal", Flag, nullable=False),
    words("reference"),
    words("zone"),
    Column("follows", Id, ForeignKey("groups.id"), index=True),
    Column("languages", Json, nullable=False),
    words("parked"),
    UniqueConstraint("platform", "tenant", "external"),
    CheckConstraint("personal IN (0, 1)", name="personal"),
)
"""`external` is the platform's own id; `parked` says why nothing can be sent there, and is empty else."""

rosters = table(
    "rosters",
    Column("conversation_id", Id, ForeignKey("conversations.id"), primary_key=True, autoincrement=False),
    instant_if_any("read_at"),
    instant("due_at"),
    instant_if_any("lease_until"),
    Column("failures", Integer, nullable=False),
    words("link"),
    Column("is_open", Flag, nullable=False),
    words("parent"),
    Column("name", Text),
    Column("lacks_profiles", Flag),
    Column("is_private", Flag, nullable=False, server_default="0"),
)
"""When we have read the members of a channel, and when we ask again."""

channel_members = table(
    "channel_members",
    Column("conversation_id", Id, ForeignKey("conversations.id"), primary_key=True),
    Column("hash", Text, primary_key=True),
    Column("profile", Json),
    instant_if_any("looked_up_at"),
    keyed=True,
)
"""Only a hash of each account's id, because many people in a channel never use Plenary.

A club also keeps the `profile` of somebody who could be a member, until a secretary decides."""

left_out_accounts = table(
    "left_out_accounts",
    Column("hash", Text, primary_key=True),
    Column("is_erased", Flag, nullable=False),
    instant("seen_at"),
    keyed=True,
)
"""Accounts that a club is not offered as members. `seen_at` says when they were last in a channel."""

identities = table(
    "identities",
    number(),
    words("platform"),
    words("tenant"),
    words("external"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    instant("last_used_at"),
    Column("conversation_id", Id, ForeignKey("conversations.id")),
    words("zone"),
    words("locale"),
    Column("unreachable", Text),
    Column("name", Text),
    Column("mail", Text),
    Column("contact", Text),
    Column("closure", Text),
    instant_if_any("check_at"),
    UniqueConstraint("platform", "tenant", "external"),
)
"""Zone, locale, name and mail are what the platform last said.

`unreachable` says why nothing can be sent to this account, until it is used again. `contact` is the
messenger's note on how to open a private chat. `closure` is a `ClosureState`. `check_at` says when to ask the
platform again whether the account is closed.
"""

claims = table(
    "claims",
    number(),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    Column("organisation_id", Id, ForeignKey("organisations.id"), nullable=False, index=True),
    instant("made_at"),
    words("hints"),
    UniqueConstraint("member_id"),
    numbered=True,
)

IN_FORCE = text("until IS NULL")

delegations = table(
    "delegations",
    number(),
    Column("organisation_id", Id, ForeignKey("organisations.id"), nullable=False, index=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    words("rank"),
    Column("group_id", Id, ForeignKey("groups.id")),
    instant("since"),
    instant_if_any("until"),
    words("reference"),
    CheckConstraint("rank IN ('delegate', 'alternate')", name="rank"),
)
"""One in force per organisation, rank, and group or plenary; ended ones stay."""

partial_index(
    "uq_delegations_plenary",
    delegations.c.organisation_id,
    delegations.c.rank,
    unique=True,
    where=text("until IS NULL AND group_id IS NULL"),
)
partial_index(
    "uq_delegations_group",
    delegations.c.organisation_id,
    delegations.c.group_id,
    delegations.c.rank,
    unique=True,
    where=text("until IS NULL AND group_id IS NOT NULL"),
)

successions = table(
    "successions",
    number(),
    Column("organisation_id", Id, ForeignKey("organisations.id"), nullable=False, index=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    words("rank", Rank),
    Column("group_id", Id, ForeignKey("groups.id")),
    instant("since"),
    words("reference"),
)
"""People who were named as delegate or alternate and have no account yet. Until then the present one acts."""

feeds = table(
    "feeds",
    Column("member_id", Id, ForeignKey("members.id"), primary_key=True, autoincrement=False),
    words("hash"),
    instant("since"),
    UniqueConstraint("hash"),
)
"""Members' private calendars, each under the hash of its secret."""

calendar_entries = table(
    "calendar_entries",
    Column("member_id", Id, ForeignKey("members.id"), primary_key=True),
    Column("uid", Text, primary_key=True),
    Column("group_id", Id, ForeignKey("groups.id")),
    instant("starts_at"),
    instant("ends_at"),
    Column("sequence", Integer, nullable=False),
    words("digest"),
    Column("is_asked", Flag, nullable=False),
    instant_if_any("invite_at"),
    keyed=True,
)
"""What each member was last mailed about a call or a session; see `CalendarEntry`."""


mailboxes = table(
    "mailboxes",
    Column("member_id", Id, ForeignKey("members.id"), primary_key=True),
    words("address"),
    words("asked"),
    instant("asked_at"),
    keyed=True,
)


erasures = table(
    "erasures",
    Column("member_id", Id, ForeignKey("members.id"), primary_key=True, autoincrement=False),
    Column("asked_by", Id, ForeignKey("members.id")),
    instant("asked_at"),
    instant("due_at"),
    instant_if_any("done_at"),
)
"""Scheduled and finished erasures. `asked_by` is NULL if the member was inactive for too long."""


reads = table(
    "reads",
    number(),
    instant("at"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    words("subject"),
    Index(None, "subject", "at"),
)

codes = table(
    "codes",
    Column("hash", Text, primary_key=True),
    words("kind"),
    Column("payload", Json, nullable=False),
    instant("expires_at"),
    Index(None, "expires_at"),
    keyed=True,
)

looks = table(
    "looks",
    number(),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    instant("at"),
)
"""When members last caught up. Merged members have several rows, and the latest counts."""
