"""The tables of organisations, members, their accounts and voting rights, and of conversations.

A member is a person, and an identity is one of their accounts. A tenant is a Slack workspace or a Teams
tenant. A column `external` has the platform's own id, and `folded` has a text in the normalised form that is
used for comparing.
"""

from sqlalchemy import CheckConstraint, Column, ForeignKey, Index, Integer, Text, UniqueConstraint, text

from bot.domain.people.account_changes import ChangeKind, ChangeState
from bot.domain.people.delegations import Rank
from bot.domain.people.organisations import UnlistedReason
from bot.domain.people.people import Platform
from store.schema.types import (
    EnumText,
    Flag,
    Id,
    Json,
    id_column,
    instant_column,
    optional_instant_column,
    partial_index,
    table,
    text_column,
)

organisations = table(
    "organisations",
    id_column(),
    text_column("name"),
    text_column("folded"),
    text_column("kind"),
    Column("votes", Flag, nullable=False),
    Column("parent_id", Id, ForeignKey("organisations.id"), index=True),
    text_column("constituency"),
    Column("unlisted", EnumText(UnlistedReason)),
    Column("former_names", Text),
    Column("class_word", Text),
    Column("person_id", Id, index=True),
    Column("merged_into_id", Id),
    optional_instant_column("vote_ends_at"),
    UniqueConstraint("folded"),
    CheckConstraint("votes IN (0, 1)", name="votes"),
    never_reuse_ids=True,
)
"""Organisations. In a club, each person's membership is also a row here.

- `kind` is the slug of its class (membership category), and `votes` says whether it has a vote in the
  plenary.
- `vote_ends_at` is the earliest time at which a club's member loses that vote, if a secretary has removed it.
- `parent_id` is the organisation that it is part of.
- `constituency` is one that it belongs to in elections, in addition to that of its class.
- `unlisted` says why it is not a member of the community: a newcomer has only named it, or its membership has
  ended. It is NULL for members.
- `former_names` has one name per line.
- `class_word` is what an imported list of members called its class, if the secretariat had to choose a class
  for that word.
- `person_id` is the person whose own membership this is. It has no foreign key, because `members` refers back
  to this table.
- `merged_into_id` is set if a person's second membership has ended in a merge. It is their remaining
  membership, to which everything except the ballots has moved.
"""

members = table(
    "members",
    id_column(),
    text_column("name"),
    Column("folded", Text, nullable=False, index=True),
    text_column("language"),
    text_column("zone"),
    Column("organisation_id", Id, ForeignKey("organisations.id"), index=True),
    text_column("mail"),
    Column("folded_mail", Text, nullable=False, index=True),
    Column("hours_start", Integer, nullable=False),
    Column("hours_end", Integer, nullable=False),
    optional_instant_column("away_until"),
    instant_column("added_at"),
    Column("weekends", Flag),
    optional_instant_column("snoozed_until"),
    Column("own", Text),
    Column("wants_fewer", Flag),
    Column("has_stopped_mail", Flag),
    Column("wants_invitations", Flag),
    optional_instant_column("vouched_at"),
    never_reuse_ids=True,
)
"""People.

- `hours_start` and `hours_end` limit when they get messages, in minutes after midnight in their own zone.
- `weekends` says whether messages may arrive at the weekend. NULL means that they may.
- `snoozed_until` is the time until which their reminders are paused.
- `own` names the columns that were set in Plenary, separated by commas. No platform overwrites these.
- `wants_fewer` says that they only get messages that need an action from them.
- `has_stopped_mail` says that they get no email except the links and codes that they request.
- `wants_invitations` says whether they want calendar invitations. It is NULL if they have not chosen.
- `vouched_at` is when a secretary last said that they are still a member, although they seemed gone.
"""

community_roles = table(
    "community_roles",
    Column("member_id", Id, ForeignKey("members.id"), primary_key=True),
    Column("role", Text, primary_key=True, index=True),
    without_rowid=True,
)
"""The roles that members have in the whole community, such as secretary."""

tenants = table(
    "tenants",
    id_column(),
    text_column("platform", Platform),
    text_column("key"),
    text_column("name"),
    optional_instant_column("admitted_at"),
    Column("organisation_id", Id, ForeignKey("organisations.id")),
    UniqueConstraint("platform", "key"),
)
"""Slack workspaces and Teams tenants. `admitted_at` is NULL until one is admitted to the community."""

installations = table(
    "installations",
    Column("platform", Text, primary_key=True),
    Column("tenant", Text, primary_key=True),
    text_column("app"),
    text_column("name"),
    text_column("installer"),
    text_column("scopes"),
    instant_column("installed_at"),
    text_column("token"),
    without_rowid=True,
)
"""The workspaces that have installed Plenary's app. `token` is encrypted, and empty after its removal."""

conversations = table(
    "conversations",
    id_column(),
    text_column("platform"),
    text_column("tenant"),
    text_column("external"),
    Column("personal", Flag, nullable=False),
    text_column("reference"),
    text_column("zone"),
    Column("follows", Id, ForeignKey("groups.id"), index=True),
    Column("languages", Json, nullable=False),
    text_column("parked"),
    UniqueConstraint("platform", "tenant", "external"),
    CheckConstraint("personal IN (0, 1)", name="personal"),
)
"""Channels and private chats.

- `personal` is true for a private chat with Plenary.
- `reference` has the details that the platform's adapter needs to send messages there.
- `follows` is the group whose messages the channel gets.
- `parked` says why nothing can be sent there, or is empty.
"""

rosters = table(
    "rosters",
    Column("conversation_id", Id, ForeignKey("conversations.id"), primary_key=True, autoincrement=False),
    optional_instant_column("read_at"),
    instant_column("due_at"),
    optional_instant_column("lease_until"),
    Column("failures", Integer, nullable=False),
    text_column("link"),
    Column("is_open", Flag, nullable=False),
    text_column("parent"),
    Column("name", Text),
    Column("lacks_profiles", Flag),
    Column("is_private", Flag, nullable=False, server_default="0"),
    Column("is_surely_private", Flag, nullable=False, server_default="0"),
)
"""When each channel's list of people was last read (`read_at`), and when to read it again (`due_at`).

- `is_open` says that everybody in the workspace can open the channel.
- `is_private` says that only invited people can read it. For `is_surely_private`, see `ChannelAccess`.
- `parent` is, in Teams, the id of the team whose members the channel may share.
- `lacks_profiles` says that the profiles of some of its people have not been fetched yet.
"""

channel_members = table(
    "channel_members",
    Column("conversation_id", Id, ForeignKey("conversations.id"), primary_key=True),
    Column("hash", Text, primary_key=True),
    Column("profile", Json),
    optional_instant_column("looked_up_at"),
    without_rowid=True,
)
"""Who is in each channel.

Only a hash of each account's id is stored, because many people in a channel never use Plenary. A club also
keeps the `profile` of somebody who could become a member, until a secretary decides.
"""

left_out_accounts = table(
    "left_out_accounts",
    Column("hash", Text, primary_key=True),
    Column("is_erased", Flag, nullable=False),
    instant_column("seen_at"),
    without_rowid=True,
)
"""The accounts in a club's channels that are not suggested as new members, by the hash of their id.

`is_erased` says that the reason is an erasure, and not a secretary's decision. `seen_at` says when the
account was last in a channel.
"""

identities = table(
    "identities",
    id_column(),
    text_column("platform"),
    text_column("tenant"),
    text_column("external"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    instant_column("last_used_at"),
    Column("conversation_id", Id, ForeignKey("conversations.id")),
    text_column("zone"),
    text_column("locale"),
    Column("unreachable", Text),
    Column("name", Text),
    Column("mail", Text),
    Column("contact", Text),
    Column("closure", Text),
    optional_instant_column("check_at"),
    UniqueConstraint("platform", "tenant", "external"),
)
"""The accounts of members.

- `zone`, `locale`, `name` and `mail` are what the platform last reported.
- `unreachable` says why nothing can be sent to the account, until it is used again.
- `contact` has the details that the platform's adapter needs to open a private chat.
- `closure` is set after the platform has closed the account. It is "asked" while the secretaries have to say
  whether its owner has left, and "given-up" if the owner stays without it.
- `check_at` says when to ask the platform again whether the account is closed.
"""

account_changes = table(
    "account_changes",
    id_column(),
    text_column("kind", ChangeKind),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    Column("other_id", Id, ForeignKey("members.id")),
    text_column("address"),
    Column("proposer_id", Id, ForeignKey("members.id")),
    instant_column("made_at"),
    optional_instant_column("due_at"),
    text_column("state", ChangeState),
    optional_instant_column("applied_at"),
    never_reuse_ids=True,
)
"""Requests to link an account, and secretaries' proposals. `AccountChange` explains the columns."""

different_people = table(
    "different_people",
    id_column(),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    Column("other_id", Id, ForeignKey("members.id"), nullable=False),
)
"""Profiles with the same name or address of which a secretary has said that they are two people."""

remembered_pairs = table(
    "remembered_pairs",
    id_column(),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    Column("other_id", Id, ForeignKey("members.id"), nullable=False),
)
"""Profiles that had the same name or address until one of the two changed theirs."""

claims = table(
    "claims",
    id_column(),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    Column("organisation_id", Id, ForeignKey("organisations.id"), nullable=False, index=True),
    instant_column("made_at"),
    text_column("hints"),
    UniqueConstraint("member_id"),
    never_reuse_ids=True,
)
"""Members' unconfirmed statements that they work for an organisation.

`hints` has details of their account, such as the email domain, which prove nothing.
"""

IS_IN_FORCE = text("until IS NULL")

delegations = table(
    "delegations",
    id_column(),
    Column("organisation_id", Id, ForeignKey("organisations.id"), nullable=False, index=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    text_column("rank"),
    Column("group_id", Id, ForeignKey("groups.id")),
    instant_column("since"),
    optional_instant_column("until"),
    text_column("reference"),
    CheckConstraint("rank IN ('delegate', 'alternate')", name="rank"),
)
"""Who may vote for an organisation, as its delegate or alternate (`rank`).

`group_id` is NULL for the plenary, and `reference` is that of the authorisation letter. At most one row is in
force for each organisation, rank, and group or plenary. Ended rows stay.
"""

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
    id_column(),
    Column("organisation_id", Id, ForeignKey("organisations.id"), nullable=False, index=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    text_column("rank", Rank),
    Column("group_id", Id, ForeignKey("groups.id")),
    instant_column("since"),
    text_column("reference"),
)
"""People who were appointed as delegate or alternate, but have no account yet.

Until they have one, the current holder continues.
"""

feeds = table(
    "feeds",
    Column("member_id", Id, ForeignKey("members.id"), primary_key=True, autoincrement=False),
    text_column("hash"),
    instant_column("since"),
    UniqueConstraint("hash"),
)
"""Members' private calendar feeds. `hash` is the hash of the secret in the feed's URL."""

calendar_entries = table(
    "calendar_entries",
    Column("member_id", Id, ForeignKey("members.id"), primary_key=True),
    Column("uid", Text, primary_key=True),
    Column("group_id", Id, ForeignKey("groups.id")),
    instant_column("starts_at"),
    instant_column("ends_at"),
    Column("sequence", Integer, nullable=False),
    text_column("digest"),
    Column("is_asked", Flag, nullable=False),
    optional_instant_column("invite_at"),
    without_rowid=True,
)
"""The calendar invitation that each member was last sent for a call or a session.

- `uid` identifies the event, and `group_id` is NULL for a session.
- `sequence` increases with every invitation and cancellation.
- `digest` is a hash of the time, place and link that were sent. It is empty if the event is not in their
  calendar, and "file" if they only got a plain calendar file by email.
- `invite_at` is when to replace such a file with an invitation.
- `is_asked` says that they asked for the invitation. They then get it without being in the group or signed
  up.
"""


mailboxes = table(
    "mailboxes",
    Column("member_id", Id, ForeignKey("members.id"), primary_key=True),
    text_column("address"),
    text_column("asked"),
    instant_column("asked_at"),
    without_rowid=True,
)
"""Members' email addresses. `address` is verified, and `asked` is a new one that is not verified yet."""


erasures = table(
    "erasures",
    Column("member_id", Id, ForeignKey("members.id"), primary_key=True, autoincrement=False),
    Column("asked_by", Id, ForeignKey("members.id")),
    instant_column("asked_at"),
    instant_column("due_at"),
    optional_instant_column("done_at"),
)
"""Scheduled and finished erasures. `asked_by` is NULL if the member was inactive for too long."""

erased_addresses = table("erased_addresses", Column("hash", Text, primary_key=True), without_rowid=True)
"""Hashes of the email addresses of erased people, which an import skips. Their key is in the keys folder."""

name_reviews = table(
    "name_reviews",
    Column("member_id", Id, ForeignKey("members.id"), primary_key=True, autoincrement=False),
    Column("words", Json, nullable=False),
    Column("subjects", Json, nullable=False),
    instant_column("at"),
)
"""The texts that still contain a part of an erased member's name, until a secretary has reviewed them.

`words` are those parts, such as the first name. `subjects` are the keys of the texts, such as "update:12".
"""


reads = table(
    "reads",
    id_column(),
    instant_column("at"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    text_column("subject"),
    Index(None, "subject", "at"),
)
"""The log of who exported votes. `subject` says which votes, such as "meeting:3"."""

codes = table(
    "codes",
    Column("hash", Text, primary_key=True),
    text_column("kind"),
    Column("payload", Json, nullable=False),
    instant_column("expires_at"),
    Index(None, "expires_at"),
    without_rowid=True,
)
"""Single-use codes that sign somebody in or link an account, and web sessions. Only hashes are stored."""

looks = table(
    "looks",
    id_column(),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    instant_column("at"),
)
"""When members last looked at what is new. Merged members have several rows, and the latest counts."""
