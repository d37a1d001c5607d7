"""The command to invite a person of an organisation with a code (RULES §2)."""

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
from bot.people.cards.closed_accounts import ask_for_address
from bot.people.cards.unreachable import invite_next
from bot.people.code_mails import send_invitation
from bot.people.signing_in import is_only_listed, make_code
from bot.people.unreachable import list_next_unreached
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
    """Issues a code for one person, which confirms them for the organisation."""
    organisation = expect(ctx.organisation())
    name, mail = _read_name(ctx, organisation)
    if not name:
        raise Refusal("Enter the name of the person you want to invite.", remedy=suggest_example(ctx))
    ctx.propose(
        ctx.l10n.words("Invite {person}?", person=name),
        ctx.l10n.paragraph(" · ".join(filter(None, (organisation.name, mail)))),
        yes=ctx.l10n.words("Invite"),
    )
    ctx.tx.organisations.lock(organisation.id)  # people press twice
    known = _find_known(ctx, organisation, name, mail)
    listed = known or (_add_to_register(ctx, organisation, name, mail) if mail else None)
    return issue_invitation(ctx, organisation, listed, (name, mail), is_known=known is not None)


def issue_invitation(
    ctx: Context,
    organisation: Organisation,
    listed: Member | None,
    invited: tuple[str, str],
    *,
    is_known: bool,
) -> Reply:
    """Issues the code for a name and an address, and mails it if that is possible."""
    name, mail = invited
    ctx.has_secret_reply = True
    code = make_code()
    payload = {
        "organisation": organisation.id,
        "name": name,
        "mail": mail,
        "member": listed.id if listed else None,
    }
    is_again = ctx.tx.codes.revoke("invitation", partial(_is_same_person, payload))
    ctx.tx.codes.issue(code, "invitation", payload, ctx.now + INVITATION_LIFETIME)
    if listed:
        ctx.tx.accounts.give_up_closed(listed.id)
    ctx.log("invited", Key.ORGANISATION.of(organisation.id), organisation=organisation.id)
    return ctx.done(
        "Invitation",
        *(_mail_invitation(ctx, listed.id, mail) if listed and mail and ctx.can_send_email else ()),
        ctx.l10n.text("Share this code privately with {name}: {code}", name=Strong(name), code=Code(code)),
        ctx.l10n.text("The previous code no longer works.") if is_again else None,
        ctx.l10n.text(
            "The person can send the code to Plenary in Slack or Teams, or enter it in a browser at {url}.",
            url=ctx.page_link("/sign-in"),
        ),
        ctx.muted("{name} is already on the list and will keep all their roles.", name=listed.name)
        if listed and is_known
        else None,
        ctx.muted(
            "The code adds the person to {organisation}. It works only once and expires in 7 days.",
            organisation=organisation.name,
        ),
        _offer_other_address(ctx, listed),
        invite_next(ctx.tx, list_next_unreached(ctx.tx, listed.id if listed else 0), ctx.l10n),
    )


def _offer_other_address(ctx: Context, person: Member | None) -> Button | None:
    """A mailbox is often closed together with the account."""
    if (
        ctx.can_send_email
        and person
        and list_closed_accounts(ctx.tx, person.id)
        and not can_still_sign_in(ctx.tx, person.id)
    ):
        return ctx.button("Use another email address", "keep-member", *ask_for_address(person), form=True)
    return None


def _mail_invitation(ctx: Context, member_id: int, address: str) -> list[Element]:
    """Mails an invitation to somebody who has no account yet. Others only get one with the code."""
    member = ctx.tx.people.member(member_id)
    if not is_only_listed(ctx.tx, member):
        return []
    if not member.mail:
        ctx.tx.people.override_profile(member.id, mail=address)
    send_invitation(ctx.tx, member.id, ctx.member.id)
    return [ctx.l10n.text("The invitation is being sent to {address}.", address=member.mail or address)]


def _is_same_person(first: Mapping[str, Any], second: Mapping[str, Any]) -> bool:
    """Whether two invitations are for the same person. Without an address, only the name tells."""
    if first.get("member") is not None and second.get("member") is not None:
        return bool(first["member"] == second["member"])
    names = fold_text(first["name"]), fold_text(second["name"])
    return first["organisation"] == second["organisation"] and names[0] == names[1]


def _read_name(ctx: Context, organisation: Organisation) -> tuple[str, str]:
    """The name and address of the invited person. A button gives the id of a listed member."""
    words = ctx.text("name").strip()
    for member in ctx.tx.people.list_confirmed(organisation.id):
        if words == f"#{member.id}":
            return member.name, member.mail
    return read_name_and_address(ctx, words)


def read_name_and_address(ctx: Context, words: str) -> tuple[str, str]:
    name, mail = split_name_and_email(words)
    if "@" in name:
        check_email_address(name)
    before, _, after = words.partition(mail) if mail else ("", "", "")
    if split_normalised(before) and split_normalised(after):  # “Tom Weber tom@example.org as delegate”
        raise Refusal(
            "“{words}” was not recognised.", words=after.strip(" >)],"), remedy=suggest_example(ctx)
        )
    return " ".join(Args.from_text(name).tokens), mail


def _add_to_register(ctx: Context, organisation: Organisation, name: str, mail: str) -> Member:
    """Adds somebody to the register. Their address identifies them wherever they write from."""
    member = ctx.tx.people.add(name, ctx.tx.community.languages[0], ctx.tx.community.zone)
    ctx.tx.people.set(member.id, organisation_id=organisation.id)
    ctx.tx.people.override_profile(member.id, name=name, mail=mail)
    return member


def _find_known(ctx: Context, organisation: Organisation, name: str, mail: str) -> Member | None:
    """The invited person, if they are registered: by address, otherwise by name.

    The code is passed to them in person. So it proves more than an address, and can give them another
    account.
    """
    people = ctx.tx.people.list_confirmed(organisation.id)
    addressed = (m for m in people if mail and fold_text(m.mail) == fold_text(mail))
    named = (m for m in people if fold_text(m.name) == fold_text(name) and not (mail and m.mail))
    return next(addressed, None) or next(named, None) or _find_former(ctx, organisation, mail)


def _find_former(ctx: Context, organisation: Organisation, mail: str) -> Member | None:
    """Somebody with this address who belongs to no organisation now, such as a delegate who had left.

    Refuses if they belong to another one. Accounts in another organisation's workspace prove nothing.
    """
    for member in ctx.tx.people.find_by_email(mail) if mail else ():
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
