"""Finds out who sends a request: a known member, a listed person with a new account, or somebody new."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from contextlib import suppress
from dataclasses import replace

from bot.domain import zones
from bot.domain.keys import Key, join_key
from bot.domain.people.codes import INVITATION
from bot.domain.people.delegations import Delegation, represent_self
from bot.domain.people.organisations import Claim
from bot.domain.people.people import (
    IdentityKey,
    Likeness,
    Member,
    Platform,
    are_namesakes,
    compare_members,
    find_profile_changes,
)
from bot.domain.refusal import Refusal, phrase
from bot.domain.votes.votes import LIVE_STATES, Vote
from bot.facts.organisations import list_people_of
from bot.facts.people import find_account_owner, find_claim
from bot.facts.prompts import list_secretary_ids, renew_requests, replan_prompts, tell
from bot.groups.joining import grant_wishes
from bot.people.prompts import CLAIM, DELEGATE, HANDOVER_ORGANISATION, MAIL_INVITATION, SAME_PERSON
from bot.people.workspaces import ask_to_admit
from bot.phrases import Speeches
from bot.ports import Transaction
from bot.ports.people import KnownPerson, NotIntroduced
from bot.requests import Hints, Request

_EVERY = 1_000
"""More votes than are ever open at the same time."""


def _find_personal_vote(tx: Transaction, member: Member) -> Vote | None:
    """An open vote in which people vote for themselves and this member is on the roll."""
    live = tx.votes.list_in_state(states=LIVE_STATES, limit=_EVERY)
    return next((vote for vote in live if represent_self(member.id).unit in vote.rule.units), None)


def join_members(tx: Transaction, gone: Member, kept: Member, by: int) -> Member:
    """Merges two members and returns the result. A place on a frozen roll is kept.

    Refuses if both can vote for themselves in an open vote, because nobody may vote twice.
    """
    if None not in (gone.organisation_id, kept.organisation_id) and gone.organisation_id != (
        kept.organisation_id
    ):
        raise Refusal(
            "{one} and {other} are confirmed for two organisations.",
            one=gone.name,
            other=kept.name,
            remedy="If they are one person, say first which organisation they have left.",
        )
    if _find_personal_vote(tx, gone):
        if vote := _find_personal_vote(tx, kept):
            raise Refusal(
                "Both can vote for themselves in vote {number}.",
                number=vote.id,
                remedy=phrase("Wait until it is closed: {at}.", at=vote.closes_at),
            )
        gone, kept = kept, gone
    claims = [claim for member in (gone, kept) if (claim := find_claim(tx, member))]
    for member in (gone, kept):
        renew_requests(tx, SAME_PERSON, member.id)
    tx.merge_members(gone.id, kept.id)
    tx.log.append("accounts-linked", Key.MEMBER.of(kept.id), {"kept": kept.id, "gone": gone.id}, by)
    start_mandates(tx, kept.id)
    for claim in claims:  # one of two is gone
        renew_requests(tx, CLAIM, claim.id)
    return end_waiting(tx, kept.id)


def end_waiting(tx: Transaction, member_id: int) -> Member:
    """Ends the claim of somebody who was confirmed in another way, and grants their wishes to join."""
    member = tx.people.member(member_id)
    if member.organisation_id is not None and (claim := find_claim(tx, member)):
        end_claim(tx, claim)
    grant_wishes(tx, member)
    return member


def end_claim(tx: Transaction, claim: Claim) -> None:
    """Deletes a claim, and takes the buttons off the messages that ask about it."""
    tx.claims.delete(claim.id)
    tx.organisations.delete_unclaimed()
    renew_requests(tx, CLAIM, claim.id)


def move_mail(tx: Transaction, member: Member) -> bool:
    """Sends mail to a corrected address from now on, and ends the links that went to the old one.

    Returns whether the member gets mail at all.
    """
    tx.codes.revoke("sign-in", lambda payload: payload["member"] == member.id and "address" in payload)
    if not tx.accounts.of_member(member.id) and tx.deliveries.list_about((MAIL_INVITATION.name,), member.id):
        key = join_key(MAIL_INVITATION.name, member.id, tx.now)
        tell(tx, key, MAIL_INVITATION, member.id, [member.id], deadline=tx.now + INVITATION)
        return True
    accounts = [
        identity for identity in tx.accounts.of_member(member.id) if identity.key.platform is Platform.WEB
    ]
    if not (tx.mailboxes.get(member.id).address or any("@" in identity.key.user for identity in accounts)):
        return False
    tx.mailboxes.confirm(member.id, member.mail)
    for account in accounts:
        tx.accounts.mark_unreachable(account.key, None)  # the old address may have bounced
    replan_prompts(tx)
    return True


def start_mandates(tx: Transaction, member_id: int) -> None:
    """Gives somebody who has come the mandates for which they were named, and tells their colleagues."""
    if not tx.accounts.of_member(member_id):
        return
    for held in tx.delegations.take_over(member_id):
        details = {"member": member_id, "rank": held.rank.value}
        tx.log.append("delegate-arrived", Key.ORGANISATION.of(held.organisation_id), details, member_id)
        tell_about_delegate(tx, held, {member_id})


def tell_about_delegate(tx: Transaction, held: Delegation, informed: Collection[int]) -> None:
    """Tells the people of an organisation who votes for it now, and gives the new delegate a summary."""
    organisation = tx.organisations.get(held.organisation_id)
    told = {m.id for m in list_people_of(tx, organisation)} - {held.member_id, *informed}
    tell(tx, join_key("delegate", held.id, held.reference), DELEGATE, organisation.id, told)
    key = join_key("handover", "delegation", held.id)
    tell(tx, key, HANDOVER_ORGANISATION, organisation.id, [held.member_id])


def join_listed_entry(tx: Transaction, person: Member, by: int) -> Member:
    """Merges a confirmed member with listed entries of the same name and organisation that have no account.

    This is safe because somebody who knows the people there has confirmed the member.
    """
    if person.organisation_id is None:
        return person
    people = [m for m in tx.people.list_confirmed(person.organisation_id) if are_namesakes(m, person)]
    here = [m for m in people if tx.accounts.of_member(m.id)]
    kept = person if person in here else here[0] if len(here) == 1 else None
    if kept is None:
        return person
    for listed in people:
        if listed not in here:
            kept = join_members(tx, listed, kept, by)
    return kept


_CALLED = {Platform.SLACK: "Slack", Platform.TEAMS: "Teams", Platform.WEB: "Plenary"}


def invent_name(platform: Platform, speeches: Speeches, language: str) -> str:
    called = _CALLED.get(platform, platform.value.capitalize())
    return speeches(language).words("Somebody on {platform}", platform=called)


def rename_ids(tx: Transaction, speeches: Speeches) -> None:
    """Gives a readable name to everybody whose name is only the id of an account."""
    for identity in tx.accounts.list_without_name():
        member = tx.people.member(identity.member_id)
        tx.accounts.rename(identity, invent_name(identity.key.platform, speeches, member.language))


def identify_sender(tx: Transaction, request: Request, speeches: Speeches) -> KnownPerson:
    """The sender of a request. Somebody new becomes an unconfirmed member."""
    known = tx.accounts.meet(request.identity, request.conversation, request.hints)
    if known is None:
        if tx.is_snapshot:
            raise NotIntroduced
        _add_member(tx, request, speeches)
        return identify_sender(tx, request, speeches)
    if known.before is not None:
        known = _update_profile(tx, known, known.before, request.hints)
    if not known.admitted:
        if request.hints.workspace:
            _name_tenant(tx, request)
        return known
    if not request.hints.mail:
        return known
    return _recognise(tx, known, request)


def _name_tenant(tx: Transaction, request: Request) -> None:
    """Stores what a tenant calls itself, and asks the secretariat to admit it."""
    connection = request.identity.platform, request.identity.tenant
    tenant = tx.tenants.get(*connection)
    if tenant is None or tenant.name or request.conversation.tenant != tenant.key:
        return
    if tx.is_snapshot:
        raise NotIntroduced
    ask_to_admit(tx, connection, request.hints.workspace)


def _add_member(tx: Transaction, request: Request, speeches: Speeches) -> None:
    hints, languages = request.hints, tx.community.languages
    language = next((code for code in languages if hints.locale.casefold().startswith(code)), languages[0])
    zone = hints.zone if zones.is_known(hints.zone) else tx.community.zone
    name = hints.name or invent_name(request.identity.platform, speeches, language)
    member = tx.people.add(name, language, zone)
    # The mail address is left out, so that it counts as new when the member is met next. Then we look for
    # others with it.
    tx.accounts.introduce(request.identity, member.id, replace(hints, name=name, mail=""))


def _update_profile(tx: Transaction, met: KnownPerson, before: Hints, now: Hints) -> KnownPerson:
    """Updates the profile with new data from the platform, except fields that were set here."""
    was = {
        "name": before.name or met.identity.key.user,  # people without a name were called by their id
        "zone": before.zone or tx.community.zone,
        "mail": before.mail,
    }
    says = {
        "name": now.name,
        "zone": now.zone if zones.is_known(now.zone) else "",
        "mail": now.mail if met.admitted else "",
    }
    changes = find_profile_changes(met.member, was, says)
    if not changes:
        return met
    tx.people.set(met.member.id, **changes)
    return replace(met, member=tx.people.member(met.member.id))


def _recognise(tx: Transaction, met: KnownPerson, request: Request) -> KnownPerson:
    """Merges the sender with a listed person who has this mail address. If it is not certain, it asks the
    secretariat.

    This happens until the person is confirmed, because a list may be loaded later, and whenever the address
    changes.
    """
    new = met.before is not None and met.before.mail != request.hints.mail
    if met.member.organisation_id is not None and not new:
        return met
    others = [m for m in tx.people.find_by_address(request.hints.mail) if m.id != met.member.id]
    owner = find_account_owner(tx, met.identity)
    alike = {
        m.id: compare_members(met.member, m, has_account=bool(tx.accounts.of_member(m.id)), said_by=owner)
        for m in others
    }
    like = [m for m in others if alike[m.id] is not Likeness.OTHER]
    if len(like) == 1 and alike[like[0].id] is Likeness.SAME:
        if tx.is_snapshot:
            raise NotIntroduced
        try:
            kept = join_members(tx, met.member, like[0], like[0].id)
        except Refusal:  # both can vote in an open vote; it is tried again later
            return met
        return replace(met, member=kept, identity=replace(met.identity, member_id=kept.id))
    asked = {posted.prompt.unit for posted in tx.deliveries.list_about((SAME_PERSON.name,), met.member.id)}
    for other in like:
        if str(other.id) not in asked:
            if tx.is_snapshot:
                raise NotIntroduced
            ask_whether_same(tx, met.member, other)
    return met


def ask_whether_same(tx: Transaction, one: Member, other: Member) -> None:
    first, second = sorted((one.id, other.id))
    secretaries = list_secretary_ids(tx)
    tell(tx, join_key("same", first, second), SAME_PERSON, one.id, secretaries, str(other.id))


def add_account_ids(tx: Transaction, platform: Platform, tenant: str, ids: Mapping[str, str]) -> None:
    """Adds the new ids to known members. If somebody has already come under a new id, both are merged."""
    for before, now in ids.items():
        known = tx.accounts.get(IdentityKey(platform, tenant, before))
        if known is None or before == now:
            continue
        newcomer = tx.accounts.get(IdentityKey(platform, tenant, now))
        if newcomer is None:
            tx.accounts.add_id(known, now)
        elif newcomer.member_id != known.member_id:
            both = tx.people.member(newcomer.member_id), tx.people.member(known.member_id)
            with suppress(Refusal):  # both can vote now; the secretariat can merge them later
                join_members(tx, *both, known.member_id)
