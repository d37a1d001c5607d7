"""The command `invite`, which issues an invitation code for a person in an organisation (RULES §2).

Entering the code confirms the person as a member of that organisation. If the secretary gives an email
address, the person is added to the register of people at once. `issue_invitation` also serves the commands in
`persons.py` and `closed_accounts.py`.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import Any

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.params import ORGANISATION_PARAM, suggest_example
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.people.codes import INVITATION_LIFETIME
from bot.domain.people.mail import check_email_address, split_name_and_email
from bot.domain.people.organisations import Organisation
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.spelling import fold_text
from bot.domain.typed_words import split_normalised
from bot.facts.closed_accounts import can_still_sign_in, list_closed_accounts
from bot.facts.people import find_account_owner
from bot.people.cards.closed_accounts import build_address_form_args
from bot.people.cards.unreachable import invite_next_button
from bot.people.code_mails import send_invitation
from bot.people.signing_in import is_only_listed, make_code
from bot.people.unreachable import list_next_unreachable
from bot.requests import Args, Reply
from bot.views import Button, Code, Element, Strong

router = Router()


@router.command(
    "invite",
    Action.ADMINISTER,
    summary="Create an invitation code for someone from an organisation",
    example="invite “Blue Ridge Relief” Ana Reyes ana@example.org",
    params=(ORGANISATION_PARAM, Param("name", Takes.LINE, "Name, optionally followed by an email address")),
    title="Invite a person",
    submit="Invite",
    never_asks=True,
)
def invite(ctx: Context) -> Reply:
    """Issues a code for one person, who may already be in the register."""
    organisation = expect(ctx.organisation())
    name, email = _read_invitee(ctx, organisation)
    if not name:
        raise Refusal("Enter the name of the person you want to invite.", remedy=suggest_example(ctx))
    ctx.propose(
        ctx.l10n.words("Invite {person}?", person=name),
        ctx.l10n.paragraph(" · ".join(filter(None, (organisation.name, email)))),
        yes=ctx.l10n.words("Invite"),
    )
    ctx.tx.organisations.lock(organisation.id)  # guards against a double press
    existing = _find_registered(ctx, organisation, name, email)
    member = existing or (_add_to_register(ctx, organisation, name, email) if email else None)
    return issue_invitation(ctx, organisation, member, (name, email), was_registered=existing is not None)


def issue_invitation(
    ctx: Context,
    organisation: Organisation,
    member: Member | None,
    name_and_email: tuple[str, str],
    *,
    was_registered: bool,
) -> Reply:
    """Issues a code, revokes the person's earlier one, and emails an invitation if that is possible.

    `member` is the person's entry in the register, or None if they have none. `name_and_email` may have an
    empty address. `was_registered` says that the entry existed before this command.
    """
    name, email = name_and_email
    ctx.has_secret_reply = True
    code = make_code()
    payload = {
        "organisation": organisation.id,
        "name": name,
        "mail": email,
        "member": member.id if member else None,
    }
    had_code = ctx.tx.codes.revoke("invitation", partial(_is_same_person, payload))
    ctx.tx.codes.issue(code, "invitation", payload, ctx.now + INVITATION_LIFETIME)
    if member:
        ctx.tx.accounts.give_up_closed(member.id)
    ctx.log("invited", Key.ORGANISATION.of(organisation.id), organisation=organisation.id)
    return ctx.done(
        "Invitation",
        *(_email_invitation(ctx, member.id, email) if member and email and ctx.can_send_email else ()),
        ctx.l10n.text("Share this code privately with {name}: {code}", name=Strong(name), code=Code(code)),
        ctx.l10n.text("The previous code no longer works.") if had_code else None,
        ctx.l10n.text(
            "The person can send the code to Plenary in Slack or Teams, or enter it in a browser at {url}.",
            url=ctx.page_link("/sign-in"),
        ),
        ctx.muted("{name} is already on the list and will keep all their roles.", name=member.name)
        if member and was_registered
        else None,
        ctx.muted(
            "The code adds the person to {organisation}. It works only once and expires in 7 days.",
            organisation=organisation.name,
        ),
        _other_address_button(ctx, member),
        invite_next_button(ctx.tx, list_next_unreachable(ctx.tx, member.id if member else 0), ctx.l10n),
    )


def _other_address_button(ctx: Context, person: Member | None) -> Button | None:
    """Returns the button to use another email address, for a person whom a closed account has locked out.

    A mailbox is often closed together with the account.
    """
    if (
        ctx.can_send_email
        and person
        and list_closed_accounts(ctx.tx, person.id)
        and not can_still_sign_in(ctx.tx, person.id)
    ):
        return ctx.button(
            "Use another email address", "keep-member", *build_address_form_args(person), form=True
        )
    return None


def _email_invitation(ctx: Context, member_id: int, address: str) -> list[Element]:
    """Emails an invitation to a person who has no account yet, and returns the reply's line about it.

    Others can only get a further account with the code, so it sends them nothing.
    """
    member = ctx.tx.people.member(member_id)
    if not is_only_listed(ctx.tx, member):
        return []
    if not member.mail:
        ctx.tx.people.override_profile(member.id, mail=address)
    send_invitation(ctx.tx, member.id, ctx.member.id)
    return [ctx.l10n.text("The invitation is being sent to {address}.", address=member.mail or address)]


def _is_same_person(first: Mapping[str, Any], second: Mapping[str, Any]) -> bool:
    """Whether the payloads of two invitations are for the same person.

    Unless both have a member's id, it compares the organisation and the name.
    """
    if first.get("member") is not None and second.get("member") is not None:
        return bool(first["member"] == second["member"])
    names = fold_text(first["name"]), fold_text(second["name"])
    return first["organisation"] == second["organisation"] and names[0] == names[1]


def _read_invitee(ctx: Context, organisation: Organisation) -> tuple[str, str]:
    """Returns the name and email address of the invited person.

    A button gives a member's id instead: “#12”.
    """
    text = ctx.text("name").strip()
    for member in ctx.tx.people.list_confirmed(organisation.id):
        if text == f"#{member.id}":
            return member.name, member.mail
    return read_name_and_address(ctx, text)


def read_name_and_address(ctx: Context, text: str) -> tuple[str, str]:
    """Splits “Ana Reyes ana@example.org” into a name and an email address, which may be empty.

    It refuses a malformed address, and words on both sides of the address.
    """
    name, email = split_name_and_email(text)
    if "@" in name:
        check_email_address(name)
    before, _, after = text.partition(email) if email else ("", "", "")
    if split_normalised(before) and split_normalised(after):  # e.g. “Tom Weber tom@example.org as delegate”
        raise Refusal(
            "“{words}” was not recognised.", words=after.strip(" >)],"), remedy=suggest_example(ctx)
        )
    return " ".join(Args.from_text(name).tokens), email


def _add_to_register(ctx: Context, organisation: Organisation, name: str, email: str) -> Member:
    """Adds a person to the register. Their email address identifies them wherever they write from."""
    member = ctx.tx.people.add(name, ctx.tx.community.languages[0], ctx.tx.community.zone)
    ctx.tx.people.set(member.id, organisation_id=organisation.id)
    ctx.tx.people.override_profile(member.id, name=name, mail=email)
    return member


def _find_registered(ctx: Context, organisation: Organisation, name: str, email: str) -> Member | None:
    """Returns the invited person if they are in the register. It matches by email address, and then by name.

    The code is handed to them personally. It therefore proves more than an address, and can give them another
    account.
    """
    people = ctx.tx.people.list_confirmed(organisation.id)
    by_address = (member for member in people if email and fold_text(member.mail) == fold_text(email))
    # A name only counts if the member has no other address than the given one.
    by_name = (
        member
        for member in people
        if fold_text(member.name) == fold_text(name) and not (email and member.mail)
    )
    return next(by_address, None) or next(by_name, None) or _find_former_member(ctx, organisation, email)


def _find_former_member(ctx: Context, organisation: Organisation, email: str) -> Member | None:
    """Returns a person with this address who belongs to no organisation, such as a delegate who has left.

    It refuses if they belong to another organisation. It skips a person with an account in another
    organisation's workspace, because such an account proves nothing. A person without any account is put into
    `organisation` at once.
    """
    for member in ctx.tx.people.find_by_email(email) if email else ():
        if member.organisation_id is not None:
            refusal = Refusal(
                "{person} already belongs to {organisation}. "
                "A person can only belong to one organisation at a time.",
                person=member.name,
                organisation=ctx.tx.organisations.get(member.organisation_id).name,
                remedy=(
                    "If this person has left their current organisation, select “Mark as having left” first."
                ),
            )
            raise refusal.offer("Mark as having left", "left", f"#{member.id}")
        accounts = ctx.tx.accounts.of_member(member.id)
        if not accounts:  # nobody can act as them before the code is used
            ctx.tx.people.set(member.id, organisation_id=organisation.id)
        if {find_account_owner(ctx.tx, account) for account in accounts} <= {None, organisation.id}:
            return member
    return None
