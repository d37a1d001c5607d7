"""The command with which a newcomer names their organisation (RULES §2).

A *claim* is a newcomer's statement that they work for an organisation. Its delegate or the secretariat
decides on it, with the commands in `claims.py`. If the newcomer types a name that is not on the list of
members, it is stored as an *unlisted* organisation.
"""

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
    Claim,
    Organisation,
    UnlistedReason,
    check_organisation_name,
)
from bot.domain.people.people import Platform
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import fold_text
from bot.facts.lookalikes import list_pairs_of
from bot.facts.people import find_claim, find_tenant, list_confirmers
from bot.groups.cards.joining import render_pending_claim
from bot.groups.cards.lookalikes import ask_lookalike
from bot.people.cards.claims import ClaimMade
from bot.people.claims import end_claim
from bot.people.identity_rules import ask_secretariat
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
    typed_name = ctx.text(UNLISTED_PARAM_NAME)
    organisation = _resolve_typed_organisation(ctx) if typed_name else expect(ctx.organisation())
    # This is only asked if the command was guessed. Asking rolls back all that the handler has stored.
    ctx.propose(
        ctx.l10n.words("Do you work for {organisation}?", organisation=organisation.name),
        yes=ctx.l10n.words("Request confirmation"),
    )
    card = make_claim(ctx, organisation)
    # The sender has selected one name and typed another, so say that the typed one was not used.
    if ctx.organisation() and typed_name and fold_text(typed_name) != fold_text(organisation.name):
        return Reply(card.add_notes(render_left_out_note(ctx, [typed_name])))
    return Reply(card)


def make_claim(ctx: Context, organisation: Organisation) -> Card:
    """Stores the sender's claim, and returns the card that says it is pending.

    It also notifies those who can confirm the claim.

    The claim replaces an earlier claim to another organisation. Repeating the same claim changes nothing.
    """
    earlier_claim = find_claim(ctx.tx, ctx.member)
    if earlier_claim and earlier_claim.organisation_id == organisation.id:
        return _render_pending(ctx, earlier_claim)
    claim = ctx.tx.claims.add(ctx.member.id, organisation.id, _collect_hints(ctx))
    if earlier_claim:
        end_claim(ctx.tx, earlier_claim)
    confirmer_ids = (confirmer.id for confirmer in list_confirmers(ctx.tx, organisation.id))
    ClaimMade(claim.id, ctx.member.id).send(ctx.tx, confirmer_ids, key=Key.CLAIM.of(claim.id))
    ctx.log("claim-made", Key.MEMBER.of(ctx.member.id), organisation=organisation.id)
    ask_secretariat(ctx.tx, list_pairs_of(ctx.tx, ctx.member))
    return _render_pending(ctx, claim)


def _render_pending(ctx: Context, claim: Claim) -> Card:
    """Renders the pending claim, and the question for a sender who looks like a member."""
    card = render_pending_claim(ctx.tx, claim, ctx.l10n, is_admitted=ctx.actor.admitted)
    question = ask_lookalike(ctx.tx, ctx.member, ctx.l10n) if ctx.actor.admitted else None
    if question is None:
        return card
    text, *buttons = question
    new_buttons = (button for button in buttons if button.command not in {b.command for b in card.buttons})
    return ctx.l10n.card(card.title, *card.body, text, *new_buttons)


def _resolve_typed_organisation(ctx: Context) -> Organisation:
    """Returns the organisation whose name the sender has typed, and stores an unknown one as unlisted.

    The form has a menu of organisations and a text input, and the sender may have used both. It refuses if
    they disagree. If a new name from the form resembles listed ones, it refuses too, and offers those first.
    """
    name = check_organisation_name(ctx.text(UNLISTED_PARAM_NAME))
    organisations = ctx.tx.organisations
    listed = organisations.find_by_name(name)
    selected = ctx.organisation()
    if selected and not listed and selected in list_similar_organisations(ctx.tx, name):
        return selected  # the sender has chosen a suggestion, and left their spelling in the input
    if selected and selected != listed:
        refusal = Refusal(
            "You selected {chosen} but typed “{name}”. Which one do you work for?",
            chosen=selected.name,
            name=name,
        ).offer(phrase("{name}", name=selected.name), "organisation", selected.name)
        raise refusal.offer(phrase("{name}", name=name), "organisation", UNLISTED_PARAM_NAME, name)
    if listed:
        return listed
    # Only a form sends its values `by_name`. The refusal has a button “Ask to add this name”, which sends
    # plain arguments, so that the same name is not refused a second time.
    if ctx.request.args.by_name and list_similar_organisations(ctx.tx, name):
        refuse_organisation(ctx, ORGANISATION_PARAM, raw={}, text=name)
    if unlisted := organisations.find_unlisted(name):
        return unlisted
    # Every organisation needs a class, the type of member that it is. The secretary chooses the real one when
    # they confirm the claim.
    first_class = ctx.tx.community.kinds[0]
    added = organisations.add(name, first_class.slug, votes=False)
    organisations.unlist(added.id, UnlistedReason.NAMED)
    return added


def _collect_hints(ctx: Context) -> str:
    """Returns clues for the secretary, which prove nothing.

    They are the platform, the name of the tenant (the Slack workspace or Teams tenant), whether the account
    writes as a guest in another tenant, and the email domain.
    """
    key = ctx.identity.key
    tenant = find_tenant(ctx.tx, key)
    tenant_name = tenant.name if tenant else ""
    is_guest = ctx.request.conversation.tenant != key.tenant and key.platform is not Platform.WEB
    _, _, email_domain = ctx.member.mail.rpartition("@")
    parts = [key.platform.value, tenant_name, GUEST_HINT if is_guest else "", email_domain]
    return HINT_SEPARATOR.join(part for part in parts if part)
