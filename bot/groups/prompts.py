"""Prompts and notices about groups."""

from __future__ import annotations

from bot.groups.cards import lifecycle
from bot.groups.cards.hidden_updates import UpdateHidden
from bot.groups.cards.joining import GroupJoined
from bot.groups.cards.lifecycle import GroupRestProposed
from bot.groups.cards.mandates import MandateAdopted
from bot.groups.cards.news_requests import NewsReminder, NewsRequested
from bot.groups.cards.report_messages import ReportReminder, TroubleReported, UpdateCopied
from bot.groups.cards.reviews import MandateRenewalReminder, MandateReviewReminder
from bot.groups.cards.role_changes import GroupRoleChanged
from bot.groups.cards.roles import GroupHandedOver, OrganisationUnrepresented, VacantRoleReminder
from bot.groups.cards.standing import StandingAtRisk, StandingDecided, StandingLost

REPORT_DUE = ReportReminder  # alias
REPORT_TROUBLE = TroubleReported  # alias
UPDATE_COPIED = UpdateCopied  # alias
NEWS_DUE = NewsReminder  # alias
NEWS_ASKED = NewsRequested  # alias
UPDATE_HIDDEN = UpdateHidden  # alias
REVIEW_DUE = MandateReviewReminder  # alias
MANDATE_EXPIRING = MandateRenewalReminder  # alias
ROLE_VACANT = VacantRoleReminder  # alias
NOT_REPRESENTED = OrganisationUnrepresented  # alias
HANDOVER_GROUP = GroupHandedOver  # alias
REST = GroupRestProposed  # alias
MANDATE_ADOPTED = MandateAdopted  # alias
STANDING_RISK = StandingAtRisk  # alias
STANDING_INACTIVE = StandingLost  # alias
STANDING_SAID = StandingDecided  # alias
JOINED = GroupJoined  # alias
ROLE_CHANGED = GroupRoleChanged  # alias
COME_TO = lifecycle.COME_TO
