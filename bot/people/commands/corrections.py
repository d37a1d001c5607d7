"""The command with which the secretariat corrects a person's profile.

The code also calls a profile an *entry*. `override_profile` stores a correction so that a chat platform's
profile does not overwrite it.
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.params import PERSON_PARAM
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.people.mail import check_email_address
from bot.domain.people.people import check_name
from bot.domain.policy import Action
from bot.domain.refusal import blame_parameter
from bot.domain.zones import parse_zone
from bot.facts.addresses import reads_in_chat
from bot.facts.lookalikes import list_pairs_of
from bot.facts.voting_rights import find_club_membership
from bot.groups.commands.voting_rights import change_voting_right
from bot.people import identity_rules
from bot.people.cards import lookalikes as cards
from bot.people.cards.account_changes import render_proposal_receipt
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Form

router = Router()

_YES = "yes"
_VOTES_PARAM = Param(
    "votes",
    Takes.WORD,
    "Voting rights",
    optional=True,
    keyword="votes",
    hint="A member without a vote takes part in everything else",
    options=lambda ctx: [(_YES, ctx.l10n.words("Can vote"))],
    allows_several=True,
)


def _read_entry(ctx: Context) -> StoredValues:
    """Returns the person's stored profile as the form's initial values."""
    ctx.authorise(Action.ADMINISTER)
    person = ctx.person()
    values = {"name": person.name, "mail": person.mail, "zone": person.zone}
    if membership := find_club_membership(ctx.tx, person):
        values[_VOTES_PARAM.name] = _YES if membership.votes and membership.vote_ends_at is None else ""
    return StoredValues(values)


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Only the profile of a club's member has *Can vote*."""
    form = build_form(ctx, ctx.command, values)
    if "person" in ctx.values and find_club_membership(ctx.tx, ctx.person()):
        return form
    return replace(form, inputs=tuple(field for field in form.inputs if field.name != _VOTES_PARAM.name))


def _read_votes(ctx: Context) -> bool | None:
    """Returns whether the person is to have a vote, or None if the request does not say."""
    if word := ctx.text(_VOTES_PARAM.name):
        message = gettext_noop("“{word}” is neither yes nor no.")
        with blame_parameter(_VOTES_PARAM.name):
            return ctx.require_choice("choice", (_YES, "no"), word, message) == _YES
    return False if _VOTES_PARAM.name in ctx.request.args.fields else None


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
        _VOTES_PARAM,
    ),
    title="Edit profile",
    submit="Save profile",
    stored=_read_entry,
    form=_build_form,
)
def correct_entry(ctx: Context) -> Reply:
    """Changes the given fields of a profile. Without any, it opens the form."""
    person = ctx.person()
    raw_fields = {field: ctx.text(field) for field in ("name", "mail", "zone") if ctx.text(field)}
    votes = _read_votes(ctx)
    if not raw_fields and votes is None:
        return Reply(open_form(ctx, {"person": f"#{person.id}"}))
    fields = _check_fields(raw_fields)
    changes = {field: value for field, value in fields.items() if value != getattr(person, field)}
    address = changes.pop("mail", "")
    voting_note = None if votes is None else change_voting_right(ctx, person, votes=votes)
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
        notes = [ctx.muted("Your other changes have been saved.")] if changes else []
        return Reply(receipt.add_notes(*notes, *([voting_note] if voting_note and not votes else [])))
    person = ctx.tx.people.member(person.id)
    if address and (pairs := list_pairs_of(ctx.tx, person)):
        return ctx.show(
            ctx.l10n.words("Is this the same person?"), *cards.render_pair(ctx.tx, pairs[0], ctx.l10n)
        )
    return ctx.done(
        "Directory",
        cards.render_profile(ctx.tx, person, ctx.l10n),
        voting_note,
        ctx.muted("Emails and sign-in links will now be sent to {address}.", address=person.mail)
        if address and ctx.can_send_email and not reads_in_chat(ctx.tx, person)
        else None,
    )


def _check_fields(raw_fields: Mapping[str, str]) -> dict[str, str]:
    """Validates the fields, and returns their values as they are stored."""
    parsers = {"name": check_name, "mail": check_email_address, "zone": parse_zone}
    return {field: parsers[field](text) for field, text in raw_fields.items()}
