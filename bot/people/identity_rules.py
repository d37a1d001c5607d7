"""Decides when an account becomes a person, under the six rules of RULES §2, *Who is who*.

1. A lookalike waits: `link_listed_person` and `hold_enrolment`.
2. The person admits their other account: `request_link` and `declare_different`.
3. A secretary only proposes: `propose_merge`, `propose_address`, `propose_invitation`, and then `agree`,
   `decline` or `check_deadline`.
4. A code opens one profile, and not for its issuer: `issue_code`, `find_invited` and `accept_code`.
5. Any listed address gets a sign-in link, which `sign_in_links.py` sends: `verify_address`.
6. Nobody takes another member's name: `find_name_holder`.

No other module merges two members. `bot.facts.lookalikes` explains a *pair*, and an `AccountChange` is a
question that waits for somebody's answer. A member's *limits* keep new accounts out of the votes that were
open when they came.
"""

from collections.abc import Collection, Mapping, Sequence
from datetime import timedelta
from enum import Enum, auto
from typing import Any

from bot.domain.expecting import expect
from bot.domain.keys import Key, join_key
from bot.domain.people.account_changes import (
    ANSWER_PERIOD,
    MAX_LINK_REQUESTS,
    AccountChange,
    ChangeKind,
    ChangeState,
)
from bot.domain.people.codes import INVITATION_LIFETIME, MIN_CODE_INTERVAL, make_code
from bot.domain.people.names import is_same_name, number_name
from bot.domain.people.people import Identity, Member, check_name
from bot.domain.profiles import Secrecy
from bot.domain.refusal import Refusal, command_hint, phrase
from bot.domain.spelling import fold_text
from bot.domain.votes.votes import LIVE_STATES, Vote
from bot.facts.account_changes import can_be_asked, find_granted_invitation, list_pending_about
from bot.facts.addresses import reads_in_chat
from bot.facts.closed_accounts import can_still_sign_in, is_only_listed
from bot.facts.lookalikes import (
    Pair,
    find_pair,
    has_account,
    has_left,
    is_waiting,
    list_closest_pairs,
    list_namesakes,
    list_pairs,
    list_pairs_of,
)
from bot.facts.merging import find_merging_obstacle
from bot.facts.people import find_account_owner, find_claim
from bot.facts.prompts import list_secretary_ids
from bot.people.announcements import announce_account, announce_address, welcome_accounts
from bot.people.cards.account_changes import ChangeAsked, ChangeEnded, ChangeUndelivered
from bot.people.cards.lookalikes import AccountsKeptApart, SamePersonSuspected
from bot.people.claims import finish_confirmation
from bot.people.closed_accounts import close_browser_accounts
from bot.people.code_mails import redirect_email, send_invitation
from bot.people.enrolment import enrol, may_enrol_at_once
from bot.people.merging import merge_members
from bot.ports import Transaction
from bot.ports.outgoing import PromptState
from bot.ports.people import NotIntroduced
from bot.ports.timers import TimerKind
from bot.ports.viewed_store import sees_everything
from bot.privacy.access import list_private_group_ids, record_linked_account
from bot.votes.merged_voters import lock_places

CHECK_INTERVAL = timedelta(hours=1)
"""How long a proposal waits before Plenary looks again whether it was delivered, or a vote has closed."""
MAX_DELIVERY_TIME = timedelta(days=1)
"""If a proposal has not reached its person after this time, Plenary can no longer reach them."""
_HELD_EVENT = "enrolment-held"
_LINK_HELD_EVENT = "link-held"

type CodePayload = Mapping[str, Any]
"""What an invitation code grants: the "name", and perhaps a "member", an "organisation" and a "role".

Only the operator's codes have a "role". A secretary's have an "issuer". Those with "is_own" were shown to
nobody but the person themselves.
"""


class LinkStep(Enum):
    """What has to happen next after somebody has said “That is me”."""

    MEMBER_ASKED = auto()
    SECRETARIAT_ASKED = auto()
    NEEDS_CODE = auto()


# Rule 1: a lookalike waits.


def link_listed_person(tx: Transaction, member: Member, account: Identity, address: str) -> Member:
    """Links an account to the listed person without any account whose address its workspace reports.

    The caller has checked that the workspace is admitted. Returns the account's owner, changed or not.
    """
    holders = [
        other
        for other in tx.people.find_by_email(address)
        if other.id != member.id
        and other.is_in_community
        and not tx.people.are_different(member.id, other.id)
    ]
    if holders and find_name_holder(tx, member, member.name):  # couples share addresses
        holders = [other for other in holders if is_same_name(other.name, member.name)]
    if len(holders) != 1:
        return member
    (listed,) = holders
    organisation_ids = {member.organisation_id, find_account_owner(tx, account)}
    if has_account(tx, listed) or not organisation_ids <= {None, listed.organisation_id}:
        return member
    if tx.log.has_event(_LINK_HELD_EVENT, Key.MEMBER.of(listed.id)):
        return member
    if tx.is_snapshot:
        raise NotIntroduced
    announce_account(tx, listed, member)
    return _link(tx, member, listed, listed.id)


def hold_link(tx: Transaction, listed: Member, actor_id: int) -> None:
    """Stops `link_listed_person` for a member, whose address may be on somebody else's account."""
    tx.log.append(_LINK_HELD_EVENT, Key.MEMBER.of(listed.id), {"member": listed.id}, actor_id)


def hold_enrolment(tx: Transaction, member: Member) -> bool:
    """Returns whether a club's newcomer has to wait, although their workspace would make them a member.

    They become one as soon as a secretary says that they are somebody else.
    """
    if not is_waiting(tx, member):
        return False
    if not tx.log.has_event(_HELD_EVENT, Key.MEMBER.of(member.id)):
        if tx.is_snapshot:
            raise NotIntroduced
        tx.log.append(_HELD_EVENT, Key.MEMBER.of(member.id), {"member": member.id})
    return True


def remember_pairs(tx: Transaction, member: Member) -> None:
    """Keeps a member's pairs open. Call it before they change their own name or address."""
    for pair in list_pairs_of(tx, member):
        tx.people.remember_pair(pair.newcomer.id, pair.known.id)


def unite_platform_accounts(tx: Transaction, duplicate: Member, survivor: Member) -> Member:
    """Merges two members whose accounts are one and the same, as their platform's user ids show."""
    return _link(tx, duplicate, survivor, survivor.id)


# Rule 2: the person admits their other account.


def request_link(tx: Transaction, member: Member, *, can_send_email: bool) -> LinkStep:
    """Asks the member whom this one looks like whether the two are one person."""
    _lock(tx)
    steps = set()
    for pair in list_closest_pairs(tx, member):
        known = pair.known
        requests = [change for change in tx.account_changes.of_member(known.id) if _is_fruitless(change)]
        is_repeated = any(
            request.is_open and request.other_id == member.id and tx.now < request.made_at + MIN_CODE_INTERVAL
            for request in requests
        )
        if not can_be_asked(tx, known, can_send_email=can_send_email):
            ask_secretariat(tx, [pair])
            steps.add(LinkStep.SECRETARIAT_ASKED)
        elif is_repeated:
            steps.add(LinkStep.MEMBER_ASKED)
        elif known.community_roles or member.community_roles or len(requests) >= MAX_LINK_REQUESTS:
            steps.add(LinkStep.NEEDS_CODE)
        else:
            ask_to_link(tx, member, known)
            steps.add(LinkStep.MEMBER_ASKED)
    return next(step for step in LinkStep if step in steps)


def _is_fruitless(change: AccountChange) -> bool:
    return change.kind is ChangeKind.LINK and change.applied_at is None


def ask_to_link(tx: Transaction, newcomer: Member, known: Member) -> None:
    """Asks `known` to admit the accounts of `newcomer`, who has their link code or looks like them."""
    for earlier in list_pending_about(tx, newcomer.id, known.id):
        if earlier.kind is ChangeKind.LINK and earlier.member_id == known.id:
            tx.account_changes.set_state(earlier.id, ChangeState.WITHDRAWN)
    change = tx.account_changes.add(ChangeKind.LINK, known.id, other_id=newcomer.id)
    tx.account_changes.set_due_time(change.id, tx.now + ANSWER_PERIOD)
    _send_question(tx, change)


def ask_secretariat(tx: Transaction, pairs: Sequence[Pair]) -> None:
    """Sends the secretaries one message about each pair, however often it is called."""
    for pair in pairs:
        key = join_key("same", *sorted((pair.newcomer.id, pair.known.id)))
        SamePersonSuspected(pair.newcomer.id, pair.known.id).send(tx, list_secretary_ids(tx), key=key)


def declare_different(tx: Transaction, pair: Pair, actor_id: int | None) -> Member:
    """Records a secretary's decision that a pair is two people, and returns the updated newcomer.

    A namesake gets a number after their name, which tells the two apart wherever their names appear.
    """
    newcomer_id = pair.newcomer.id
    subject = Key.MEMBER.of(newcomer_id)
    tx.people.mark_different(newcomer_id, pair.known.id)
    tx.log.append("accounts-kept-apart", subject, {"member": newcomer_id, "other": pair.known.id}, actor_id)
    for change in list_pending_about(tx, newcomer_id, pair.known.id):
        withdraw(tx, change)
    if has_left(tx, pair.newcomer) and not find_claim(tx, pair.newcomer):  # it does not concern them
        return pair.newcomer
    newcomer = _number_namesake(tx, tx.people.member(newcomer_id))
    if is_waiting(tx, newcomer):  # they look like a further member too
        return newcomer
    if tx.log.has_event(_HELD_EVENT, subject) and may_enrol_at_once(tx, newcomer):
        newcomer = enrol(tx, newcomer)
    AccountsKeptApart(newcomer_id).send(tx, [newcomer_id], key=join_key("apart", pair.known.id))
    return newcomer


# Rule 3: a secretary only proposes.


def _list_to_ask(tx: Transaction, one: Member, other: Member, secretary: Member) -> list[Member]:
    """Returns those of two profiles who have to agree before a secretary's merge applies.

    Both do if both have an account, because a secretary may control either.
    """
    pair = find_pair(tx, one, other)
    if pair and not (has_account(tx, one) and has_account(tx, other)):
        return []
    people = [
        person
        for person, counterpart in ((one, other), (other, one))
        if has_account(tx, person) and not _is_only_joining(tx, person, counterpart)
    ]
    return [person for person in people if person.id != secretary.id]


def _is_only_joining(tx: Transaction, person: Member, counterpart: Member) -> bool:
    """Whether somebody has nothing to lose in a merge, because they have never been in the community."""
    return counterpart.is_in_community and not person.is_in_community and not has_left(tx, person)


def propose_merge(
    tx: Transaction, duplicate: Member, survivor: Member, secretary: Member, *, can_send_email: bool
) -> Member | Sequence[AccountChange]:
    """Merges two profiles and returns the merged member, or asks them and returns the questions."""
    _lock(tx)
    if obstacle := find_merging_obstacle(tx, duplicate, survivor):
        raise obstacle
    people = _list_to_ask(tx, duplicate, survivor, secretary)
    if not people:
        for person in (duplicate, survivor):
            if has_left(tx, person):  # their ballots still count, and the secretary may have removed them
                _limit_accounts(tx, person.id, _list_open_votes(tx))
        return _link_and_tell(tx, duplicate, survivor, secretary.id)
    earlier = [c for c in list_pending_about(tx, duplicate.id, survivor.id) if c.kind is ChangeKind.MERGE]
    if earlier:
        return earlier
    counterparts = {duplicate.id: survivor.id, survivor.id: duplicate.id}
    changes = [
        tx.account_changes.add(
            ChangeKind.MERGE, person.id, other_id=counterparts[person.id], proposer_id=secretary.id
        )
        for person in people
    ]
    return [_send_proposal(tx, change, can_send_email=can_send_email) for change in changes]


def propose_address(
    tx: Transaction, person: Member, address: str, secretary: Member, *, can_send_email: bool
) -> AccountChange | None:
    """Changes somebody's email address and returns None, or asks them and returns the question."""
    _lock(tx)
    if has_account(tx, person) and person.id != secretary.id:
        return _propose(tx, ChangeKind.ADDRESS, person, address, secretary, can_send_email=can_send_email)
    _change_address(tx, person, address, secretary.id)
    return None


def propose_invitation(
    tx: Transaction, person: Member, address: str, secretary: Member, *, can_send_email: bool
) -> AccountChange | None:
    """Invites somebody and returns None, or asks them and returns the question. `address` may be empty."""
    _lock(tx)
    new_address = "" if address.casefold() == person.mail.casefold() else address
    is_granted = find_granted_invitation(tx, person.id) is not None and not new_address
    if has_account(tx, person) and not is_granted:
        return _propose(
            tx, ChangeKind.INVITATION, person, new_address, secretary, can_send_email=can_send_email
        )
    if new_address:
        _change_address(tx, person, new_address, secretary.id)
    if can_send_email and (address or person.mail):
        send_invitation(tx, person.id, secretary.id)
    return None


def _propose(
    tx: Transaction,
    kind: ChangeKind,
    person: Member,
    address: str,
    secretary: Member,
    *,
    can_send_email: bool,
) -> AccountChange:
    """Asks the person, unless the same question is open. It replaces an open one with another address."""
    for earlier in tx.account_changes.of_member(person.id):
        if earlier.kind is kind and earlier.is_open:
            if earlier.address == address:
                return earlier
            withdraw(tx, earlier)
    change = tx.account_changes.add(kind, person.id, address=address, proposer_id=secretary.id)
    return _send_proposal(tx, change, can_send_email=can_send_email)


def _send_proposal(tx: Transaction, change: AccountChange, *, can_send_email: bool) -> AccountChange:
    details = {"member": change.member_id, "change": change.kind.value}
    tx.log.append("account-change-proposed", Key.MEMBER.of(change.member_id), details, change.proposer_id)
    if not can_be_asked(tx, tx.people.member(change.member_id), can_send_email=can_send_email):
        _count_from_proposal(tx, change)
    _send_question(tx, change)
    return _reload(tx, change)


def _send_question(tx: Transaction, change: AccountChange) -> None:
    key = join_key(ChangeAsked.name, change.id, tx.now)
    ChangeAsked(change.id).send(tx, [change.member_id], key=key, deadline=tx.now + ANSWER_PERIOD)
    _set_timer(tx, _reload(tx, change))


def _count_from_proposal(tx: Transaction, change: AccountChange) -> None:
    """Starts the time to object for somebody whom Plenary cannot reach, and tells the other secretaries."""
    # If Plenary itself was down, the other secretaries still need time to object.
    start = max(change.made_at, tx.now - MAX_DELIVERY_TIME)
    tx.account_changes.set_due_time(change.id, start + ANSWER_PERIOD)
    others = set(list_secretary_ids(tx)) - {change.proposer_id, change.member_id}
    ChangeUndelivered(change.id).send(tx, others, key=join_key(ChangeUndelivered.name, change.id))


def _set_timer(tx: Transaction, change: AccountChange) -> None:
    at = change.due_at or tx.now + CHECK_INTERVAL
    tx.timers.ensure_due_by(
        join_key(TimerKind.ACCOUNT_CHANGE, change.id), TimerKind.ACCOUNT_CHANGE, change.id, at
    )


def check_deadline(tx: Transaction, change_id: int) -> None:
    """Applies a proposal, or ends a request to link, if its time is over. Otherwise it waits again."""
    _lock(tx)
    change = tx.account_changes.get(change_id)
    if change is None or not change.is_open:
        return
    if change.due_at is None and tx.now >= change.made_at + MAX_DELIVERY_TIME:
        _count_from_proposal(tx, change)
        change = _reload(tx, change)
    if change.due_at is None or tx.now < change.due_at:
        _set_timer(tx, change)
    elif change.proposer_id not in list_secretary_ids(tx):  # a request to link has no proposer
        withdraw(tx, change)
    elif _has_come_back(tx, change):
        tx.account_changes.set_due_time(change.id, tx.now + ANSWER_PERIOD)
        _send_question(tx, change)
    else:
        _settle(tx, change, ChangeState.UNANSWERED, account=None)


def _has_come_back(tx: Transaction, change: AccountChange) -> bool:
    """Whether the person can be reached in a chat again, and has never got the question. It is true once."""
    attempts = tx.deliveries.list_about((ChangeAsked.name,), change.id)
    has_failed = all(attempt.state is PromptState.PARKED for attempt in attempts)
    return has_failed and len(attempts) <= 1 and reads_in_chat(tx, tx.people.member(change.member_id))


def lock_change(tx: Transaction, change_id: int) -> AccountChange | None:
    """Returns a change, which nobody else can answer until the transaction ends."""
    _lock(tx)
    return tx.account_changes.get(change_id)


def agree(tx: Transaction, change: AccountChange, account: Identity | None) -> AccountChange:
    """Applies a change to which its person has agreed, from `account` or else from their email.

    A merge may wait for its other side.
    """
    _settle(tx, change, ChangeState.AGREED, account)
    return _reload(tx, change)


def decline(tx: Transaction, change: AccountChange) -> AccountChange:
    withdraw(tx, change)
    tx.account_changes.set_state(change.id, ChangeState.DECLINED)
    details = {"member": change.member_id, "change": change.kind.value}
    tx.log.append("account-change-declined", Key.MEMBER.of(change.member_id), details, change.member_id)
    _report_end(tx, change)
    if change.kind is ChangeKind.LINK:  # only the secretariat can end the newcomer's wait now
        ask_secretariat(tx, list_closest_pairs(tx, tx.people.member(expect(change.other_id))))
    return _reload(tx, change)


def withdraw(tx: Transaction, change: AccountChange) -> None:
    for part in _list_parts(tx, change):
        tx.account_changes.set_state(part.id, ChangeState.WITHDRAWN)


def _list_parts(tx: Transaction, change: AccountChange) -> list[AccountChange]:
    """Returns the change itself, or all questions of a merge."""
    if change.kind is not ChangeKind.MERGE or change.other_id is None:
        return [change]
    pending = list_pending_about(tx, change.member_id, change.other_id)
    return [part for part in pending if part.kind is ChangeKind.MERGE]


def _settle(tx: Transaction, change: AccountChange, state: ChangeState, account: Identity | None) -> None:
    tx.account_changes.set_state(change.id, state)
    parts = _list_parts(tx, _reload(tx, change))
    if any(part.is_open for part in parts):
        return
    person = tx.people.member(change.member_id)
    other = None if change.other_id is None else tx.people.member(change.other_id)
    if other and find_merging_obstacle(tx, other, person):  # one has joined another organisation meanwhile
        withdraw(tx, change)
        return
    if other and (_ask_other_side(tx, parts, other) or _wait_for_votes(tx, parts, person, other)):
        return
    for part in parts:
        tx.account_changes.mark_applied(part.id)
    if other:
        _apply_merge(tx, parts, account)
    else:
        _apply_to_person(tx, parts[0], account)
    if change.proposer_id:
        _report_end(tx, change)


def _ask_other_side(tx: Transaction, parts: Sequence[AccountChange], other: Member) -> bool:
    """Asks the other profile of a merge, if it has become somebody's since the proposal. Returns whether."""
    change = parts[0]
    if change.proposer_id is None or len(parts) > 1:
        return False
    person, secretary = tx.people.member(change.member_id), tx.people.member(change.proposer_id)
    if other not in _list_to_ask(tx, person, other, secretary):
        return False
    question = tx.account_changes.add(
        ChangeKind.MERGE, other.id, other_id=person.id, proposer_id=secretary.id
    )
    # If there is no email server, the question stays undelivered, which `check_deadline` notices.
    _send_proposal(tx, question, can_send_email=True)
    return True


def _wait_for_votes(tx: Transaction, parts: Sequence[AccountChange], one: Member, other: Member) -> bool:
    """Extends the time to answer while a merge without agreement would remove a place from an open vote.

    Returns whether it did. Otherwise a secretary could discard the ballot of anybody who is away.
    """
    unanswered = [part for part in parts if part.state is ChangeState.UNANSWERED]
    all_places = lock_places(tx, one, other) if unanswered else ()
    ends = [places.vote.closes_at for places in all_places if places.of_survivor and places.of_duplicate]
    if not ends:
        return False
    for part in unanswered:
        tx.account_changes.set_state(part.id, ChangeState.OPEN)
        tx.account_changes.set_due_time(part.id, max(tx.now, *ends) + CHECK_INTERVAL)
        _set_timer(tx, _reload(tx, part))
    return True


@sees_everything
def _apply_merge(tx: Transaction, parts: Sequence[AccountChange], account: Identity | None) -> None:
    for part in parts:
        if part.state is ChangeState.UNANSWERED:
            # In a vote in which they have no place, the other profile keeps its own from its own accounts.
            votes = [vote for vote in _list_open_votes(tx) if tx.voters.find_unit_of(vote, part.member_id)]
            _limit_accounts(tx, part.member_id, votes)
    last = parts[-1]
    survivor, duplicate = tx.people.member(last.member_id), tx.people.member(expect(last.other_id))
    _link_and_tell(tx, duplicate, survivor, survivor.id, agreed_from=account)


def _apply_to_person(tx: Transaction, change: AccountChange, account: Identity | None) -> None:
    """Applies a new address or an invitation."""
    if change.state is ChangeState.UNANSWERED:
        _limit_accounts(tx, change.member_id, _list_open_votes(tx))
    person = tx.people.member(change.member_id)
    if change.address:
        _change_address(tx, person, change.address, change.proposer_id, account)
    if change.kind is ChangeKind.INVITATION:
        if not can_still_sign_in(tx, person.id):  # no messages go to the pages until they sign in again
            close_browser_accounts(tx, person.id)
        tx.accounts.give_up_closed(person.id)  # they stay a member without their closed accounts
        if change.address or person.mail:
            send_invitation(tx, person.id, change.proposer_id)


def _change_address(
    tx: Transaction, person: Member, address: str, actor_id: int | None, agreed_from: Identity | None = None
) -> None:
    announce_address(tx, person, address, agreed_from)
    tx.people.override_profile(person.id, mail=address)
    redirect_email(tx, tx.people.member(person.id))
    tx.log.append("entry-corrected", Key.MEMBER.of(person.id), {"changed": "mail"}, actor_id)


def _report_end(tx: Transaction, change: AccountChange) -> None:
    """Tells the secretary who has proposed a change, or the newcomer who has asked for it."""
    reader_id = _reload(tx, change).proposer_id or expect(change.other_id)
    ChangeEnded(change.id).send(tx, [reader_id], key=join_key(ChangeEnded.name, change.id))


def _limit_accounts(tx: Transaction, member_id: int, votes: Sequence[Vote]) -> None:
    """Keeps all accounts that the member gets from now on out of these votes."""
    account_ids = [account.id for account in tx.accounts.of_member(member_id)]
    for vote in votes:
        tx.account_changes.limit_accounts(member_id, vote.id, account_ids)


@sees_everything
def _list_open_votes(tx: Transaction, *, only_secret: bool = False) -> list[Vote]:
    votes = tx.votes.list_in_state(states=LIVE_STATES)
    return [vote for vote in votes if not (only_secret and vote.rule.secrecy is Secrecy.OPEN)]


# Rule 4: a code opens one profile, and not for its issuer.


def may_show_code(tx: Transaction, person: Member) -> bool:
    """Whether a secretary may have a code for this member: they have no account, or a granted invitation."""
    is_granted = find_granted_invitation(tx, person.id) is not None
    return person.organisation_id is not None and (is_granted or not has_account(tx, person))


def issue_code(tx: Transaction, person: Member, secretary: Member) -> tuple[str, bool]:
    """Returns a new invitation code for a secretary to pass on, and whether it has replaced one."""
    code = make_code()
    had_code = tx.codes.revoke(
        "invitation", lambda payload: payload.get("member") == person.id and not payload.get("role")
    )
    payload = {
        "name": person.name,
        "member": person.id,
        "organisation": person.organisation_id,
        "issuer": secretary.id,
    }
    tx.codes.issue(code, "invitation", payload, tx.now + INVITATION_LIFETIME)
    tx.log.append("code-shown", Key.MEMBER.of(person.id), {"member": person.id}, secretary.id)
    return code, had_code


def issue_operator_code(tx: Transaction, name: str, lifetime: timedelta) -> tuple[str, Member | None]:
    """Returns a code that makes a secretary, and the profile that it opens if `name` is one member's.

    `name` may also be that member's email address.
    """
    name = check_name(name)
    candidates = {member.id: member for member in (*list_namesakes(tx, name), *tx.people.find_by_email(name))}
    members = [member for member in candidates.values() if member.is_in_community]
    exact = [member for member in members if fold_text(member.name) == fold_text(name)] or members
    if len(exact) > 1:
        raise Refusal(
            "Several members are called {name}.", name=name, remedy="Give the email address instead."
        )
    member = exact[0] if exact else None
    code = make_code()
    payload = {"name": member.name if member else name, "member": member and member.id, "role": "secretary"}
    tx.codes.issue(code, "invitation", payload, tx.now + lifetime)
    return code, member


def find_invited(tx: Transaction, payload: CodePayload, sender: Member) -> Member | None:
    """Returns the profile that a code opens, or None if it makes a new one. Refuses a sender who may not."""
    if payload.get("issuer") == sender.id:
        raise Refusal(
            "This code is for {person}, and you have issued it yourself.",
            person=payload["name"],
            remedy="Pass it on privately. It has not been used.",
        )
    if payload.get("member") is None:
        return None
    if payload["member"] == sender.id:
        return sender
    if is_spent(tx, payload):
        raise Refusal(
            "This code no longer works, because {person} already has an account or has left.",
            person=payload["name"],
            remedy=phrase("If that is you, type {command} in that account.", command=command_hint("link")),
        )
    invited = tx.people.member(payload["member"])
    if obstacle := find_merging_obstacle(tx, sender, invited):
        raise obstacle
    return invited


def is_spent(tx: Transaction, payload: CodePayload) -> bool:
    """Whether a code's person has left, or has got an account whose profile it would take over."""
    if payload.get("member") is None:
        return False
    invited = next(iter(tx.people.list_by_ids([payload["member"]])), None)
    return invited is None or not (_is_trusted(payload) or may_show_code(tx, invited))


def _is_trusted(payload: CodePayload) -> bool:
    """Whether no secretary has seen the code."""
    return bool(payload.get("role") or payload.get("is_own"))


def accept_code(tx: Transaction, payload: CodePayload, sender: Member) -> Member:
    """Gives the sender the profile, organisation and office of an invitation code, and returns them."""
    _lock(tx)
    invited = find_invited(tx, payload, sender)
    member = sender
    if invited and invited.id != sender.id:
        if not _is_trusted(payload):
            _use_invitation(tx, invited)
        member = open_profile(tx, sender, invited)
    name = invited.name if invited else payload["name"]
    if (invited is None or invited.has_name) and not find_name_holder(tx, member, name):
        tx.people.override_profile(member.id, name=name)
    if payload.get("role"):
        tx.people.grant_role(member.id, payload["role"])
        if tx.community.is_club:
            enrol(tx, tx.people.member(member.id))
    if payload.get("organisation") and invited is None and member.organisation_id is None:
        tx.people.set(member.id, organisation_id=payload["organisation"])
    tx.accounts.give_up_closed(member.id)  # they stay in the community without their closed accounts
    return finish_confirmation(tx, member.id)


def _use_invitation(tx: Transaction, invited: Member) -> None:
    """Limits the account that comes with a code, because the secretary who has seen it may be its owner."""
    granted = find_granted_invitation(tx, invited.id)
    is_unagreed = granted is not None and granted.state is ChangeState.UNANSWERED
    _limit_accounts(tx, invited.id, _list_open_votes(tx, only_secret=not is_unagreed))
    if granted:
        tx.account_changes.set_state(granted.id, ChangeState.USED)


def open_profile(tx: Transaction, sender: Member, profile: Member) -> Member:
    """Gives a profile the accounts of somebody who has entered its code, and tells its old accounts."""
    announce_account(tx, profile, sender)
    return _link(tx, sender, profile, profile.id)


# Rule 5: any listed address gets a sign-in link.


def verify_address(tx: Transaction, member: Member, *, is_signed_in: bool) -> None:
    """Records that somebody has opened a link that was sent to the member's address.

    A secretary may have typed that address. So if the member has an account already, and is not signed in
    with it in this browser, the link counts like a code that a secretary has seen.
    """
    is_new = tx.mailboxes.get(member.id).address != member.mail
    if is_new and not is_signed_in and not is_only_listed(tx, member):
        announce_address(tx, member, member.mail, agreed_from=None)
        _use_invitation(tx, member)
    elif is_only_listed(tx, member) and find_granted_invitation(
        tx, member.id
    ):  # their old accounts are closed
        _use_invitation(tx, member)
    if is_new and not is_signed_in:
        record_linked_account(tx, member.id, list_private_group_ids(tx, member.id))
    tx.mailboxes.confirm(member.id, member.mail)


# Rule 6: nobody takes another member's name.


def find_name_holder(tx: Transaction, person: Member, name: str) -> Member | None:
    """Returns another member because of whom this person cannot have this name, or None.

    Somebody whom a secretary has declared a different person may have the name with an addition.
    """
    others = (other for other in list_namesakes(tx, name) if other.id != person.id and other.is_in_community)
    return next(
        (
            other
            for other in others
            if not tx.people.are_different(person.id, other.id) or fold_text(other.name) == fold_text(name)
        ),
        None,
    )


def require_free_name(tx: Transaction, person: Member, name: str) -> None:
    """Refuses a member's new name if it is another member's. Anybody else would wait as a lookalike."""
    if person.is_in_community and name != person.name and (holder := find_name_holder(tx, person, name)):
        raise Refusal(
            "Another member is already called {name}.",
            name=holder.name,
            remedy=(
                "If you are two people, add an initial or a second name. "
                "If both profiles belong to one person, link them instead."
            ),
        )


def _number_namesake(tx: Transaction, person: Member) -> Member:
    names = [other.name for other in list_namesakes(tx, person.name) if other.id != person.id]
    name = number_name(person.name, names)
    if name == person.name:
        return person
    tx.people.override_profile(person.id, name=name)
    return tx.people.member(person.id)


def keep_listed_apart(
    tx: Transaction, new_ids: Collection[int], listed_ids: Collection[int], actor_id: int | None
) -> None:
    """Records that a list's new people differ from their namesakes on other lines of the same list."""
    for pair in list_pairs(tx):
        if pair.newcomer.id in new_ids and pair.known.id in listed_ids:
            declare_different(tx, pair, actor_id)


# Merging.


def _link_and_tell(
    tx: Transaction, duplicate: Member, survivor: Member, actor_id: int, agreed_from: Identity | None = None
) -> Member:
    # The profile that is in use stays, whichever was named first. The other one's links end with it.
    survivor, duplicate = sorted(
        (survivor, duplicate), key=lambda member: (not member.is_in_community, not has_account(tx, member))
    )
    keeps_address = has_account(tx, survivor) and not has_account(tx, duplicate)
    announce_account(tx, survivor, duplicate, agreed_from)
    if duplicate.is_in_community:
        announce_account(tx, duplicate, survivor, agreed_from)
    else:
        welcome_accounts(tx, duplicate)
    merged = _link(tx, duplicate, survivor, actor_id)
    if keeps_address:  # a secretary may have typed the other one, which would need the member's agreement
        tx.people.set(merged.id, mail=survivor.mail)
    return tx.people.member(merged.id)


def _link(tx: Transaction, duplicate: Member, survivor: Member, actor_id: int) -> Member:
    # An open question about either profile was about other accounts than those that it has from now on.
    for change in tx.account_changes.list_pending():
        is_about_either = not {duplicate.id, survivor.id}.isdisjoint((change.member_id, change.other_id))
        if change.member_id == duplicate.id or (change.other_id and is_about_either):
            tx.account_changes.set_state(change.id, ChangeState.WITHDRAWN)
    # An invitation by email must not open the profile once somebody with another address has it.
    own_addresses = ("", fold_text(duplicate.mail))
    tx.codes.revoke(
        "sign-in",
        lambda link: (
            link["member"] == survivor.id and fold_text(link.get("address", "")) not in own_addresses
        ),
    )
    tx.people.forget_pairs(duplicate.id)
    merged = merge_members(tx, duplicate, survivor, actor_id)
    # The profile must not inherit a name or an address that would make it look like a third member.
    for pair in list_pairs_of(tx, merged):
        if pair.newcomer.is_in_community and pair.shares_name:
            tx.people.set(merged.id, name=survivor.name)
        if pair.newcomer.is_in_community and pair.shares_address and not tx.mailboxes.get(merged.id).address:
            tx.people.set(merged.id, mail=survivor.mail)
    return tx.people.member(merged.id)


def _reload(tx: Transaction, change: AccountChange) -> AccountChange:
    return expect(tx.account_changes.get(change.id))


def _lock(tx: Transaction) -> None:
    """Makes decisions about accounts take turns. They are rare, so one lock serves for all."""
    tx.groups.lock(tx.groups.plenary.id)
