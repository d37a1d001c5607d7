"""The command `keep-member`, for a member whose chat account was closed (RULES §2, Closed accounts).

When Slack or Teams closes an account, Plenary asks the secretaries whether its owner has left. This command
is the answer “No, still a member”. Plenary then *gives up* the closed account, which means that it records
that the person stays a member without it. In a club, the command also answers that question about
somebody who has not taken part for years.
"""

from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.params import PERSON_PARAM
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.people.mail import check_email_address
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.facts.closed_accounts import can_still_sign_in, list_closed_accounts, list_long_absent
from bot.people.commands.invitations import invite_member
from bot.requests import Reply

router = Router()


def _require_open_question(ctx: Context) -> None:
    person = ctx.person()
    if person.organisation_id is None:
        raise Refusal("{person} has left.", person=person.name).offer("Invite a person", "invite")
    if not list_closed_accounts(ctx.tx, person.id) and person not in list_long_absent(ctx.tx):
        raise Refusal("{person} is still a member.", person=person.name, remedy="Nothing to do.")


@router.command(
    "keep-member",
    Action.ADMINISTER,
    summary="Keep someone as a member although they seem to have left",
    example="keep-member ana@example.org",
    params=(
        replace(PERSON_PARAM, key=True),
        Param("mail", Takes.WORD, "Email address", optional=True, keyword="mail"),
    ),
    title="Invite by email",
    submit="Invite",
    requires=_require_open_question,
    hidden=True,
    never_asks=True,
)
def keep_person(ctx: Context) -> Reply:
    """Keeps the person as a member. It proposes an invitation, if a closed account has locked them out."""
    person = ctx.person()
    ctx.tx.organisations.lock(expect(person.organisation_id))  # guards against a double press
    is_only_absent = not ctx.text("mail") and person in list_long_absent(ctx.tx)
    ctx.tx.retention.vouch_for(person.id)
    if is_only_absent or can_still_sign_in(ctx.tx, person.id):
        return _keep_without_invitation(ctx, person)
    ctx.propose(ctx.l10n.words("Invite {person}?", person=person.name), yes=ctx.l10n.words("Invite"))
    address = check_email_address(ctx.text("mail")) if ctx.text("mail") else ""
    return invite_member(
        ctx, person, address, was_listed=True
    )  # it gives up the closed accounts as it applies


def _keep_without_invitation(ctx: Context, person: Member) -> Reply:
    """Gives up the closed accounts of a person who can still sign in.

    Refuses a new email address for them.
    """
    if ctx.text("mail"):
        refusal = Refusal(
            "{person} can still sign in another way and does not need an invitation.", person=person.name
        )
        raise refusal.offer("No, still a member", "keep-member", f"#{person.id}")
    title = ctx.l10n.words("{person} is still a member", person=person.name)
    ctx.propose(title, yes=ctx.l10n.words("No, still a member"))
    ctx.tx.accounts.give_up_closed(person.id)
    return ctx.show(title, ctx.button("My to-do list", "home"))
