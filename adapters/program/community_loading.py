"""Loads the community file and prepares the database each time Plenary starts."""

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

    Does nothing if the operator has loaded another file in its place with `plenary community load`. That
    command stores the value of the setting that it has replaced, so the other file stays until the setting
    changes.
    """
    if tx.find_replaced_setting() == settings.community:
        log.info(
            "PLENARY_COMMUNITY is set to %s; keeping the community that was loaded later", settings.community
        )
        return
    # `source` is the file's text, and `label` is its name for error messages.
    source, label = community.load_community_text(settings.community)
    # A new file must say who votes if its seats leave that open. Earlier versions did not require this, so a
    # file that is already loaded is exempt.
    file = community.read_community(source, label, allow_unclear_voters=tx.has_loaded(source))
    # If the setting is only the default, it must not replace another community by accident.
    is_set_by_operator = "community" in settings.model_fields_set
    if is_set_by_operator or founding.is_same_community(tx, file):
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
    # These three only set timers: to plan the reminders, to add missing minutes to the search index, and to
    # warn before a client secret for Microsoft expires.
    replan_prompts(tx)
    schedule_minutes_indexing(tx)
    plan_secret_warnings(tx, client_secrets.list_secrets(settings))
    if settings.backup_folder is None:
        tx.backups.delete_status()
    # Gives a placeholder name to people whose name is only the id of their account.
    identities.replace_id_names(tx, localizers)
    # Earlier versions could appoint a lead whose organisation had no representative in the group. Such a lead
    # now becomes its representative.
    for group in tx.groups.all():
        make_leads_representatives(tx, group)
    for member in founding.appoint_first_secretaries(tx, settings.list_secretary_identities(), localizers):
        if member.mail and settings.mail_server:
            welcome_secretary(tx, member.id)
        if member.mail:
            credential = (
                "your email address" if settings.mail_server else "a code from “plenary invite-secretary”"
            )
            log.warning("first secretary: enter %s at %s/sign-in", credential, url)
