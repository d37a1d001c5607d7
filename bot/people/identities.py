"""Identifies the sender of a request: a known member, a listed person with a new account, or a newcomer.

A listed person was imported from a list and has no account yet. They are recognised by the email address in
the sender's profile (`Hints`). A tenant is a Slack workspace or Teams tenant, which the secretariat must
admit before its people can take part.

A member is confirmed once they have an `organisation_id`. In a club, confirming somebody is called enrolling.
A member `is_in_community` if they are confirmed, or hold an office or a seat.

These functions often run on a read-only snapshot. If they have to store something there, they raise
`NotIntroduced`, and the caller repeats the call in a transaction that can write.
"""

from dataclasses import replace

from bot.domain import zones
from bot.domain.keys import join_key
from bot.domain.people.names import split_full_name
from bot.domain.people.people import Member, Platform, find_profile_changes
from bot.facts.lookalikes import list_pairs_of
from bot.facts.people import is_admitted_individually
from bot.people import identity_rules
from bot.people.cards.announcements import NameKept
from bot.people.enrolment import enrol, may_enrol_at_once
from bot.people.workspaces import ask_to_admit
from bot.phrases import Localizers
from bot.ports import Transaction
from bot.ports.people import KnownPerson, NotIntroduced
from bot.requests import Hints, Request


def make_placeholder_name(platform: Platform, localizers: Localizers, language: str) -> str:
    """Returns a name for somebody whose real name is unknown, such as “Somebody on Slack”."""
    name = "Plenary" if platform is Platform.WEB else platform.value.capitalize()
    return localizers(language).words("Somebody on {platform}", platform=name)


def is_newcomer(sender: KnownPerson, localizers: Localizers) -> bool:
    """Whether the sender is not in the community yet, or still has a placeholder name."""
    member = sender.member
    placeholder_name = make_placeholder_name(sender.identity.key.platform, localizers, member.language)
    return member.name == placeholder_name or not member.is_in_community


def replace_id_names(tx: Transaction, localizers: Localizers) -> None:
    """Gives a placeholder name to everybody whose name is only the id of their account."""
    for identity in tx.accounts.list_without_name():
        member = tx.people.member(identity.member_id)
        tx.accounts.rename(
            identity, make_placeholder_name(identity.key.platform, localizers, member.language)
        )


def identify_sender(tx: Transaction, request: Request, localizers: Localizers) -> KnownPerson:
    """Returns the sender of a request. Somebody new is stored as an unconfirmed member."""
    if sender := find_and_update_sender(tx, request):
        return sender
    if tx.is_snapshot:
        raise NotIntroduced
    _add_member(tx, request, localizers)
    return identify_sender(tx, request, localizers)


def find_and_update_sender(tx: Transaction, request: Request) -> KnownPerson | None:
    """Returns the sender of a request, or None if their account is unknown.

    It also updates their profile. If their tenant is admitted, it may merge them with a listed person or
    enrol them.
    """
    sender = tx.accounts.record_use(request.identity, request.conversation, request.hints)
    if sender is None:
        return None
    if sender.previous_hints is not None:  # only set if the request has brought new details
        sender = _update_profile(tx, sender, sender.previous_hints, request.hints)
    if not sender.is_admitted:
        if request.hints.workspace:
            _store_tenant_name(tx, request)
        # A club's confirmed members may take part even from a tenant that is not admitted.
        return replace(sender, is_admitted=is_admitted_individually(tx, sender.member))
    sender = _match_by_email(tx, sender, request.hints.mail)
    return _enrol_sender(tx, sender, request)


def _enrol_sender(tx: Transaction, sender: KnownPerson, request: Request) -> KnownPerson:
    """Makes the sender a member of a club, if they need no confirmation. Returns the sender.

    They need none if they hold an office or a seat. They also need none if they belong to the admitted
    workspace and are no guest there, unless a secretary has declined them. Somebody who has left always needs
    one, and somebody who looks like a member has to wait.
    """
    belongs_to_workspace = request.identity.platform is not Platform.WEB and not request.hints.may_be_guest
    # For somebody who is not enrolled yet, being in the community means that they hold an office or a seat.
    holds_office_or_seat = sender.member.is_in_community
    if not (belongs_to_workspace or holds_office_or_seat):
        return sender
    if not may_enrol_at_once(tx, sender.member):
        return sender
    if not holds_office_or_seat and tx.channel_people.is_declined(request.identity):
        return sender
    if identity_rules.hold_enrolment(tx, sender.member):
        return sender
    if tx.is_snapshot:
        raise NotIntroduced
    return replace(sender, member=enrol(tx, sender.member))


def _store_tenant_name(tx: Transaction, request: Request) -> None:
    """Stores the name of the sender's tenant, and asks the secretariat to admit it.

    It does nothing if the tenant has a name already, or if the sender is writing in another tenant's
    conversation.
    """
    connection = request.identity.platform, request.identity.tenant
    tenant = tx.tenants.get(*connection)
    if tenant is None or tenant.name or request.conversation.tenant != tenant.key:
        return
    if tx.is_snapshot:
        raise NotIntroduced
    ask_to_admit(tx, connection, request.hints.workspace)


def _add_member(tx: Transaction, request: Request, localizers: Localizers) -> None:
    hints = request.hints
    languages = tx.community.languages
    language = next((code for code in languages if hints.locale.casefold().startswith(code)), languages[0])
    zone = hints.zone if zones.is_iana_zone(hints.zone) else tx.community.zone
    name = hints.name or make_placeholder_name(request.identity.platform, localizers, language)
    member = tx.people.add(name, language, zone)
    # Leave out the email address, so that `find_and_update_sender` sees it as new. It then looks for other
    # members who have that address.
    tx.accounts.add(request.identity, member.id, replace(hints, name=name, mail=""))


def _update_profile(tx: Transaction, sender: KnownPerson, old_hints: Hints, new_hints: Hints) -> KnownPerson:
    """Copies changes in the platform's profile to the member, except for fields that were set in Plenary."""
    old_values = {
        "name": old_hints.name or sender.identity.key.user,  # people without a name were called by their id
        "zone": old_hints.zone or tx.community.zone,
        "mail": old_hints.mail,
    }
    new_values = {
        "name": new_hints.name,
        "zone": new_hints.zone if zones.is_iana_zone(new_hints.zone) else "",
        "mail": new_hints.mail if sender.is_admitted else "",
    }
    changes = find_profile_changes(sender.member, old_values, new_values)
    if "name" in changes and not _accept_name(tx, sender.member, changes["name"]):
        del changes["name"]
    if not changes:
        return sender
    if "name" in changes or ("mail" in changes and sender.member.mail):
        identity_rules.remember_pairs(tx, sender.member)
    tx.people.set(sender.member.id, **changes)
    member = tx.people.member(sender.member.id)
    if member.is_in_community and changes.keys() & {"name", "mail"}:
        # Their profile has come late, or has a new address, and may show that they were enrolled twice.
        pairs = [pair for pair in list_pairs_of(tx, member) if pair.newcomer.is_in_community]
        identity_rules.ask_secretariat(tx, pairs)
    return replace(sender, member=member)


def _accept_name(tx: Transaction, member: Member, name: str) -> bool:
    """Returns whether a member gets the new name of their account. They are told if it is taken."""
    if not member.is_in_community or not split_full_name(member.name):  # it is their first real name
        return True
    if identity_rules.find_name_holder(tx, member, name):
        NameKept(member.id).send(tx, [member.id], key=join_key(NameKept.name, tx.now))
        return False
    return bool(split_full_name(name))


def _match_by_email(tx: Transaction, sender: KnownPerson, address: str) -> KnownPerson:
    """Links the sender to a listed person who has their email address, and returns the sender.

    This runs on every request until the sender is confirmed, because a list may be imported later. After that
    it only runs when their address changes.
    """
    is_new_address = sender.previous_hints is not None and sender.previous_hints.mail != address
    if not address or (sender.member.organisation_id is not None and not is_new_address):
        return sender
    member = identity_rules.link_listed_person(tx, sender.member, sender.identity, address)
    return replace(sender, member=member, identity=replace(sender.identity, member_id=member.id))
