"""The answer that somebody stays although their account is closed (RULES §2, Closed accounts)."""

from __future__ import annotations

from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.params import PERSON_PARAM
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.people.mail import check_email_address
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.facts.closed_accounts import can_still_sign_in, list_closed_accounts
from bot.people.closed_accounts import close_browser_accounts
from bot.people.commands.invitations import issue_invitation
from bot.requests import Reply

router = Router()


def _require_closed_account(ctx: Context) -> None:
    person = ctx.person()
    if person.organisation_id is None:
        raise Refusal("{person} has left.", person=person.name).offer("Invite a person", "invite")
    if not list_closed_accounts(ctx.tx, person.id):
        raise Refusal("{person} does not have a closed account.", person=person.name, remedy="Nothing to do.")


@router.command(
    "keep-member",
    Action.ADMINISTER,
    summary="Keep someone as a member even though their account is closed",
    example="keep-member ana@example.org",
    params=(
        replace(PERSON_PARAM, key=True),
        Param("mail", Takes.WORD, "Email address", optional=True, keyword="mail"),
    ),
    title="Invite by email",
    submit="Invite",
    requires=_require_closed_account,
    hidden=True,
    never_asks=True,
)
def keep_person(ctx: Context) -> Reply:
    """Invites the person, unless they have another way in."""
    person = ctx.person()
    ctx.tx.organisations.lock(expect(person.organisation_id))  # people press twice
    if can_still_sign_in(ctx.tx, person.id):
        return _end_question(ctx, person)
    ctx.propose(ctx.l10n.words("Invite {person}?", person=person.name), yes=ctx.l10n.words("Invite"))
    if ctx.text("mail"):
        person = _replace_address(ctx, person, check_email_address(ctx.text("mail")))
    organisation = ctx.tx.organisations.get(expect(person.organisation_id))
    return issue_invitation(ctx, organisation, person, (person.name, person.mail), is_known=True)


def _end_question(ctx: Context, person: Member) -> Reply:
    if ctx.text("mail"):
        refusal = Refusal(
            "{person} can still sign in another way and does not need an invitation.", person=person.name
        )
        raise refusal.offer("No, still a member", "keep-member", f"#{person.id}")
    news = ctx.l10n.words("{person} is still a member", person=person.name)
    ctx.propose(news, yes=ctx.l10n.words("No, still a member"))
    ctx.tx.accounts.give_up_closed(person.id)
    return ctx.show(news, ctx.button("My to-do list", "home"))


def _replace_address(ctx: Context, person: Member, address: str) -> Member:
    """Forgets the old address, with its links and with the mail that came back from it."""
    ctx.tx.mailboxes.delete(person.id)
    ctx.tx.people.override_profile(person.id, mail=address)
    ctx.tx.codes.revoke("sign-in", lambda payload: payload["member"] == person.id)
    close_browser_accounts(ctx.tx, person.id)
    ctx.log("entry-corrected", Key.MEMBER.of(person.id), changed="mail")
    return ctx.tx.people.member(person.id)
