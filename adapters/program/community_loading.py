"""Loads the community file and prepares the database each time Plenary starts."""

from __future__ import annotations

import logging

from adapters.clock import list_occurrences
from adapters.formats import community
from adapters.program import client_secrets
from adapters.program.settings import Settings
from bot.facts.client_secrets import plan_secret_warnings
from bot.facts.minutes import schedule_minutes_indexing
from bot.facts.prompts import replan_prompts
from bot.groups.joining import make_leads_representatives
from bot.meetings.calendar import plan_calendar
from bot.people import founding, identities
from bot.people.code_mails import welcome_secretary
from bot.phrases import Localizers
from bot.ports import Transaction

log = logging.getLogger("plenary")


def load_configured_community(tx: Transaction, settings: Settings) -> None:
    """Loads the community that `PLENARY_COMMUNITY` names.

    Does nothing if the operator has loaded another file in its place with `plenary community load`.
    """
    if tx.find_replaced_setting() == settings.community:
        log.info(
            "PLENARY_COMMUNITY is set to %s; keeping the community that was loaded later", settings.community
        )
        return
    source, label = community.load_community_text(settings.community)
    # A file that is already loaded need not say who votes, which earlier versions did not require.
    file = community.read_community(source, label, allow_unclear_voters=tx.has_loaded(source))
    # If the setting is only the default, it must not replace another community by accident.
    if "community" in settings.model_fields_set or founding.is_same_community(tx, file):
        founding.load_community(tx, file, source)


def set_up_community(
    tx: Transaction, settings: Settings, localizers: Localizers, url: str, public_key: str
) -> None:
    """Stores the record's public key, loads the community, and plans its meetings and reminders.

    If there is no secretary yet, it appoints those in the settings. `url` is Plenary's public URL.
    """
    tx.record.set_public_key(public_key)
    load_configured_community(tx, settings)
    plan_calendar(tx, list_occurrences)
    replan_prompts(tx)
    schedule_minutes_indexing(tx)
    plan_secret_warnings(tx, client_secrets.list_secrets(settings))
    identities.replace_id_names(tx, localizers)
    for group in tx.groups.all():  # earlier versions appointed leads without their organisations
        make_leads_representatives(tx, group)
    for member in founding.appoint_first_secretaries(tx, settings.list_secretary_identities(), localizers):
        if member.mail and settings.mail_server:
            welcome_secretary(tx, member.id)
        if member.mail:
            credential = (
                "your email address" if settings.mail_server else "a code from “plenary invite-secretary”"
            )
            log.warning("first secretary: enter %s at %s/sign-in", credential, url)
