"""The command with which a newcomer names their organisation (RULES §2).

A *claim* is a newcomer's statement that they work for an organisation. Its delegate or the secretariat
decides on it, with the commands in `claims.py`. If the newcomer types a name that is not on the list of
members, it is stored as an *unlisted* organisation.
"""

from __future__ import annotations

from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import open_form
from bot.commands.left_out import render_left_out_note
from bot.commands.params import ORGANISATION_PARAM
from bot.commands.registry import Router
from bot.commands.values import UNLISTED_PARAM_NAME, list_similar_organisations, refuse_organisation
from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.people.organisations import (
    GUEST_HINT,
    HINT_SEPARATOR,
    Organisation,
    UnlistedReason,
    check_organisation_name,
)
from bot.domain.people.people import Platform
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import fold_text
from bot.facts.people import find_claim, find_tenant, list_confirmers
from bot.groups.cards.joining import render_pending_claim
from bot.people.cards.claims import ClaimMade
from bot.people.claims import end_claim
from bot.requests import Reply
from bot.views import Card

router = Router()


def _require_unconfirmed(ctx: Context) -> None:
    if ctx.member.organisation_id is None:
        return
    own_organisation = ctx.own_organisation()
    if ctx.organisation() == own_organisation:
        raise Refusal(
            "You are already a confirmed member of {organisation}.", organisation=own_organisation.name
        )
    refusal = Refusal(
        "You already belong to {organisation}. You can only belong to one organisation at a time.",
        organisation=own_organisation.name,
        remedy="If you have left your current organisation, record your departure first.",
    )
    raise refusal.offer("Record my departure", "left", f"#{ctx.member.id}")


@router.command(
    "organisation",
    Action.BASICS,
    summary="Choose the organisation you work for",
    example="organisation Blue Ridge Relief",
    params=(
        replace(ORGANISATION_PARAM, optional=True),
        Param(
            UNLISTED_PARAM_NAME,
            Takes.LINE,
            "Not listed? Type the name",
            optional=True,
            keyword=UNLISTED_PARAM_NAME,
            hint="Required: choose above or type here.",
        ),
    ),
    title="My organisation",
    submit="Request confirmation",
    never_asks=True,
    requires=_require_unconfirmed,
)
def claim_organisation(ctx: Context) -> Reply:
    """Asks those who can confirm the claim. A claim to an unlisted organisation goes to the secretariat."""
    if not ctx.values:
        return Reply(open_form(ctx, {}))
    organisation = expect(
        _resolve_typed_organisation(ctx) if ctx.text(UNLISTED_PARAM_NAME) else ctx.organisation()
    )
    ctx.propose(
        ctx.l10n.words("Do you work for {organisation}?", organisation=organisation.name),
        yes=ctx.l10n.words("Request confirmation"),
    )
    card = make_claim(ctx, organisation)
    typed_name = ctx.text(UNLISTED_PARAM_NAME)
    # The sender has selected one name and typed another, so say that the typed one was not used.
    if ctx.organisation() and typed_name and fold_text(typed_name) != fold_text(organisation.name):
        return Reply(card.add_notes(render_left_out_note(ctx, [typed_name])))
    return Reply(card)


def make_claim(ctx: Context, organisation: Organisation) -> Card:
    """Stores the sender's claim, notifies those who can confirm it, and returns the card that says it is
    pending.

    It replaces an earlier claim to another organisation. Repeating the same claim changes nothing.
    """
    earlier_claim = find_claim(ctx.tx, ctx.member)
    if earlier_claim and earlier_claim.organisation_id == organisation.id:
        return render_pending_claim(ctx.tx, earlier_claim, ctx.l10n, is_admitted=ctx.actor.admitted)
    claim = ctx.tx.claims.add(ctx.member.id, organisation.id, _collect_hints(ctx))
    if earlier_claim:
        end_claim(ctx.tx, earlier_claim)
    confirmer_ids = (confirmer.id for confirmer in list_confirmers(ctx.tx, organisation.id))
    ClaimMade(claim.id, ctx.member.id).send(ctx.tx, confirmer_ids, key=Key.CLAIM.of(claim.id))
    ctx.log("claim-made", Key.MEMBER.of(ctx.member.id), organisation=organisation.id)
    return render_pending_claim(ctx.tx, claim, ctx.l10n, is_admitted=ctx.actor.admitted)


def _resolve_typed_organisation(ctx: Context) -> Organisation:
    """Returns the organisation whose name the sender has typed, and stores an unknown one as unlisted.

    It refuses if the form has another organisation selected. If the form's name resembles listed ones, the
    refusal offers those first.
    """
    name, organisations = check_organisation_name(ctx.text(UNLISTED_PARAM_NAME)), ctx.tx.organisations
    listed, selected = organisations.find_by_name(name), ctx.organisation()
    if selected and not listed and selected in list_similar_organisations(ctx.tx, name):
        return selected  # the form still has the name for which this one was suggested
    if selected and selected != listed:
        refusal = Refusal(
            "You selected {chosen} but typed “{name}”. Which one do you work for?",
            chosen=selected.name,
            name=name,
        ).offer(phrase("{name}", name=selected.name), "organisation", selected.name)
        raise refusal.offer(phrase("{name}", name=name), "organisation", UNLISTED_PARAM_NAME, name)
    if listed:
        return listed
    if ctx.request.args.by_name and list_similar_organisations(ctx.tx, name):
        refuse_organisation(ctx, ORGANISATION_PARAM, {}, name)
    if unlisted := organisations.find_unlisted(name):
        return unlisted
    added = organisations.add(name, ctx.tx.community.kinds[0].slug, votes=False)
    organisations.unlist(added.id, UnlistedReason.NAMED)
    return added


def _collect_hints(ctx: Context) -> str:
    """Returns clues for the secretary: platform, tenant, whether the account is a guest, and email domain.

    They prove nothing.
    """
    key = ctx.identity.key
    tenant = find_tenant(ctx.tx, key)
    tenant_name = tenant.name if tenant else ""
    is_guest = ctx.request.conversation.tenant != key.tenant and key.platform is not Platform.WEB
    parts = [
        key.platform.value,
        tenant_name,
        GUEST_HINT if is_guest else "",
        ctx.member.mail.rpartition("@")[2],
    ]
    return HINT_SEPARATOR.join(part for part in parts if part)
