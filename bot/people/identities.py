"""Finds out who sends a request: a known member, a listed person with a new account, or somebody new."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from bot.domain import zones
from bot.domain.people.people import Likeness, Member, Platform, compare_members, find_profile_changes
from bot.domain.refusal import Refusal
from bot.facts.people import find_account_owner, is_admitted_individually
from bot.facts.second_accounts import SecondAccount, is_kept_apart, list_second_accounts
from bot.people.cards.corrections import SamePersonSuspected
from bot.people.cards.second_accounts import SecondAccountWaiting
from bot.people.enrolment import enrol, may_enrol_at_once
from bot.people.merging import ask_whether_same, join_members
from bot.people.workspaces import ask_to_admit
from bot.phrases import Localizers
from bot.ports import Transaction
from bot.ports.people import KnownPerson, NotIntroduced
from bot.requests import Hints, Request


def invent_name(platform: Platform, localizers: Localizers, language: str) -> str:
    name = "Plenary" if platform is Platform.WEB else platform.value.capitalize()
    return localizers(language).words("Somebody on {platform}", platform=name)


def is_newcomer(sender: KnownPerson, localizers: Localizers) -> bool:
    """Whether somebody is no member yet, or has no name."""
    member = sender.member
    is_nameless = member.name == invent_name(sender.identity.key.platform, localizers, member.language)
    return is_nameless or not member.is_in_community


def rename_ids(tx: Transaction, localizers: Localizers) -> None:
    """Gives a readable name to everybody whose name is only the id of an account."""
    for identity in tx.accounts.list_without_name():
        member = tx.people.member(identity.member_id)
        tx.accounts.rename(identity, invent_name(identity.key.platform, localizers, member.language))


def identify_sender(tx: Transaction, request: Request, localizers: Localizers) -> KnownPerson:
    """The sender of a request. Somebody new becomes an unconfirmed member."""
    if known := meet_sender(tx, request):
        return known
    if tx.is_snapshot:
        raise NotIntroduced
    _add_member(tx, request, localizers)
    return identify_sender(tx, request, localizers)


def meet_sender(tx: Transaction, request: Request) -> KnownPerson | None:
    """The sender of a request, if their account is known."""
    known = tx.accounts.record_use(request.identity, request.conversation, request.hints)
    if known is None:
        return None
    if known.previous_hints is not None:
        known = _update_profile(tx, known, known.previous_hints, request.hints)
    if not known.is_admitted:
        if request.hints.workspace:
            _name_tenant(tx, request)
        return replace(known, is_admitted=is_admitted_individually(tx, known.member))
    if request.hints.mail:
        known = _recognise(tx, known, request)
    return _enrol_sender(tx, known, request)


def _enrol_sender(tx: Transaction, sender: KnownPerson, request: Request) -> KnownPerson:
    """In a community of people, everybody with an office, a seat or an own workspace is a member."""
    belongs = request.identity.platform is not Platform.WEB and not request.hints.may_be_guest
    if not ((belongs or sender.member.is_in_community) and may_enrol_at_once(tx, sender.member)):
        return sender
    if not sender.member.is_in_community and tx.channel_people.is_declined(request.identity):
        return sender
    if tx.is_snapshot:
        raise NotIntroduced
    return replace(sender, member=enrol(tx, sender.member))


def _name_tenant(tx: Transaction, request: Request) -> None:
    """Stores what a tenant calls itself, and asks the secretariat to admit it."""
    connection = request.identity.platform, request.identity.tenant
    tenant = tx.tenants.get(*connection)
    if tenant is None or tenant.name or request.conversation.tenant != tenant.key:
        return
    if tx.is_snapshot:
        raise NotIntroduced
    ask_to_admit(tx, connection, request.hints.workspace)


def _add_member(tx: Transaction, request: Request, localizers: Localizers) -> None:
    hints, languages = request.hints, tx.community.languages
    language = next((code for code in languages if hints.locale.casefold().startswith(code)), languages[0])
    zone = hints.zone if zones.is_iana_zone(hints.zone) else tx.community.zone
    name = hints.name or invent_name(request.identity.platform, localizers, language)
    member = tx.people.add(name, language, zone)
    # The mail address is left out, so that it counts as new when the member is met next. Then we look for
    # others with it.
    tx.accounts.add(request.identity, member.id, replace(hints, name=name, mail=""))


def _update_profile(tx: Transaction, sender: KnownPerson, before: Hints, now: Hints) -> KnownPerson:
    """Updates the profile with new data from the platform, except fields that were set here."""
    was = {
        "name": before.name or sender.identity.key.user,  # people without a name were called by their id
        "zone": before.zone or tx.community.zone,
        "mail": before.mail,
    }
    says = {
        "name": now.name,
        "zone": now.zone if zones.is_iana_zone(now.zone) else "",
        "mail": now.mail if sender.is_admitted else "",
    }
    changes = find_profile_changes(sender.member, was, says)
    if not changes:
        return sender
    tx.people.set(sender.member.id, **changes)
    return replace(sender, member=tx.people.member(sender.member.id))


def _recognise(tx: Transaction, sender: KnownPerson, request: Request) -> KnownPerson:
    """Merges the sender with a listed person who has their mail address, or asks the secretariat if in doubt.

    This happens until the person is confirmed, because a list may be loaded later, and whenever the address
    changes.
    """
    is_new_address = sender.previous_hints is not None and sender.previous_hints.mail != request.hints.mail
    if sender.member.organisation_id is not None and not is_new_address:
        return sender
    others = [m for m in tx.people.find_by_email(request.hints.mail) if m.id != sender.member.id]
    owner = find_account_owner(tx, sender.identity)
    likeness = {
        m.id: compare_members(
            sender.member, m, has_account=bool(tx.accounts.of_member(m.id)), workspace_owner_id=owner
        )
        for m in others
    }
    candidates = [m for m in others if likeness[m.id] is not Likeness.OTHER]
    if len(candidates) == 1 and likeness[candidates[0].id] is Likeness.SAME:
        if tx.is_snapshot:
            raise NotIntroduced
        try:
            kept = join_members(tx, sender.member, candidates[0], candidates[0].id)
        except Refusal:  # both can vote in an open vote; it is tried again later
            return sender
        return replace(sender, member=kept, identity=replace(sender.identity, member_id=kept.id))
    in_doubt = [pair.known for pair in list_second_accounts(tx, sender.member)]
    _ask_secretariat(tx, sender, {*candidates, *in_doubt})
    return sender


def _ask_secretariat(tx: Transaction, sender: KnownPerson, others: Collection[Member]) -> None:
    """Asks once about each of the others whether they are the sender."""
    asked = {
        kind.from_prompt(posted.prompt).other_id
        for kind in (SamePersonSuspected, SecondAccountWaiting)
        for posted in tx.deliveries.list_about((kind.name,), sender.member.id)
    }
    for other in sorted(others, key=lambda member: member.id):
        if other.id in asked or is_kept_apart(tx, SecondAccount(sender.identity, sender.member, other)):
            continue
        if tx.is_snapshot:
            raise NotIntroduced
        ask_whether_same(tx, sender.member, other)
