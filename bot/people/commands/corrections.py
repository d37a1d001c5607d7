"""The command with which the secretariat corrects a person's profile.

The code also calls a profile an *entry*. `override_profile` stores a correction so that a chat platform's
profile does not overwrite it.
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import open_form
from bot.commands.params import PERSON_PARAM
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.people.mail import check_email_address
from bot.domain.people.people import check_name
from bot.domain.policy import Action
from bot.domain.zones import parse_zone
from bot.facts.addresses import reads_in_chat
from bot.facts.lookalikes import list_pairs_of
from bot.people import identity_rules
from bot.people.cards import lookalikes as cards
from bot.people.cards.account_changes import render_proposal_receipt
from bot.requests import Reply

router = Router()


def _read_entry(ctx: Context) -> StoredValues:
    """Returns the person's stored profile as the form's initial values."""
    ctx.authorise(Action.ADMINISTER)
    person = ctx.person()
    return StoredValues({"name": person.name, "mail": person.mail, "zone": person.zone})


@router.command(
    "person",
    Action.ADMINISTER,
    summary="Correct somebody’s name, email address or time zone",
    example="person ana@example.org name “Ana Reyes”",
    params=(
        replace(PERSON_PARAM, key=True),
        Param("name", Takes.LINE, "Name", optional=True, keyword="name"),
        Param("mail", Takes.LINE, "Email address", optional=True, keyword="mail"),
        Param("zone", Takes.LINE, "Time zone", optional=True, keyword="zone"),
    ),
    title="Edit profile",
    submit="Save profile",
    stored=_read_entry,
)
def correct_entry(ctx: Context) -> Reply:
    """Changes the given fields of a profile. Without any, it opens the form."""
    person = ctx.person()
    raw_fields = {field: ctx.text(field) for field in ("name", "mail", "zone") if ctx.text(field)}
    if not raw_fields:
        return Reply(open_form(ctx, {"person": f"#{person.id}"}))
    fields = _check_fields(raw_fields)
    changes = {field: value for field, value in fields.items() if value != getattr(person, field)}
    address = changes.pop("mail", "")
    if changes:
        identity_rules.require_free_name(ctx.tx, person, changes.get("name", person.name))
        ctx.tx.people.override_profile(person.id, **changes)
        ctx.log("entry-corrected", Key.MEMBER.of(person.id), changed=", ".join(sorted(changes)))
    if address and (
        proposal := identity_rules.propose_address(
            ctx.tx, person, address, ctx.member, can_send_email=ctx.can_send_email
        )
    ):
        receipt = render_proposal_receipt(ctx.tx, [proposal], ctx.l10n)
        return Reply(
            receipt.add_notes(ctx.muted("Your other changes have been saved.")) if changes else receipt
        )
    person = ctx.tx.people.member(person.id)
    if address and (pairs := list_pairs_of(ctx.tx, person)):
        return ctx.show(
            ctx.l10n.words("Is this the same person?"), *cards.render_pair(ctx.tx, pairs[0], ctx.l10n)
        )
    return ctx.done(
        "Directory",
        cards.render_profile(ctx.tx, person, ctx.l10n),
        ctx.muted("Emails and sign-in links will now be sent to {address}.", address=person.mail)
        if address and ctx.can_send_email and not reads_in_chat(ctx.tx, person)
        else None,
    )


def _check_fields(raw_fields: Mapping[str, str]) -> dict[str, str]:
    """Validates the fields, and returns their values as they are stored."""
    parsers = {"name": check_name, "mail": check_email_address, "zone": parse_zone}
    return {field: parsers[field](text) for field, text in raw_fields.items()}
