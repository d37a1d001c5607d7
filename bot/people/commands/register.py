"""Corrections in the register of people by the secretariat."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.context import Context, Param, Takes
from bot.commands.forms import build_form
from bot.commands.params import ORGANISATION, PERSON, offer_names
from bot.commands.registry import Router
from bot.domain.people.mail import check_address
from bot.domain.people.people import OFFICES, Claim, Member, Organisation, Platform, Rank, check_name
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal
from bot.domain.when import zone_called
from bot.facts.people import find_claim
from bot.people.cards import register as notice
from bot.people.identities import join_listed_entry, join_members
from bot.people.prompts import CLAIM, CONFIRMED, OFFICE, REFUSED_CLAIM
from bot.phrases import marked
from bot.requests import Reply
from bot.views import Element, Strong, Style

router = Router()


@router.command(
    "person",
    Action.ADMINISTER,
    summary="Correct somebody’s name, mail address or time zone",
    example="person ana@example.org name “Ana Reyes”",
    params=(
        PERSON,
        Param("name", Takes.LINE, "Name", optional=True, after="name"),
        Param("mail", Takes.LINE, "Mail address", optional=True, after="mail"),
        Param("zone", Takes.LINE, "Time zone", optional=True, after="zone"),
    ),
    title="Correct an entry",
)
def person(ctx: Context) -> Reply:
    """Changes the given fields. Without any, it opens the entry as a form."""
    ctx.authorise(Action.ADMINISTER)
    found = ctx.person()
    given = {field: ctx.text(field) for field in ("name", "mail", "zone") if ctx.text(field)}
    if not given:
        entry = {"name": found.name, "mail": found.mail, "zone": found.zone}
        form = build_form(ctx, replace(ctx.command, params=ctx.command.params[1:]), entry)
        return Reply(replace(form, args=(("person", f"#{found.id}"),)))
    said = _check_fields(given)
    changes = {field: value for field, value in said.items() if value != getattr(found, field)}
    if changes:
        ctx.tx.people.correct(found.id, **changes)
        ctx.log("entry-corrected", f"member:{found.id}", changed=", ".join(sorted(changes)))
        found = ctx.tx.people.member(found.id)
    for other in ctx.tx.people.find_by_address(found.mail) if "mail" in changes else ():
        if other.id != found.id:  # neither of them would get a link to sign in
            return ctx.done("Is this one person?", *notice.render_pair(ctx.tx, found, other, ctx.speech))
    return ctx.done("The register", notice.render_entry(ctx.tx, found, ctx.speech))


def _check_fields(given: Mapping[str, str]) -> dict[str, str]:
    read = {"name": check_name, "mail": check_address, "zone": zone_called}
    return {field: read[field](words) for field, words in given.items()}


@router.command(
    "same",
    Action.ADMINISTER,
    summary="Join two entries of the same person",
    example="same ana@example.org as “Ana Reyes”",
    params=(
        PERSON,
        Param("other", Takes.PERSON, "Is the same person as", after="as"),
        Param("yes", Takes.FLAG, "I am sure", optional=True, after="yes"),
    ),
    title="Same person",
)
def same(ctx: Context) -> Reply:
    """Shows both entries, and merges them after a confirmation. It cannot be undone."""
    ctx.authorise(Action.ADMINISTER)
    one, other = ctx.person(), ctx.values["other"]
    assert isinstance(other, Member)  # noqa: S101 - `resolve_values` made it
    if one.id == other.id:
        raise Refusal("This is one entry already: {person}.", person=one.name, remedy="Nothing to do.")
    if "yes" not in ctx.values:
        return ctx.done("Is this one person?", *notice.render_pair(ctx.tx, one, other, ctx.speech))
    kept = join_members(ctx.tx, one, other, ctx.member.id)
    return ctx.done(
        "One person now",
        ctx.speech.text("{person} has one entry, with every mandate and vote.", person=Strong(kept.name)),
    )


NONE = "none"


@router.command(
    "office",
    Action.ADMINISTER,
    summary="Name a secretary or the chair of the community, or end somebody’s offices",
    example="office ana@example.org as chair",
    params=(
        PERSON,
        Param("office", Takes.WORD, "Office", after="as", options=offer_names("office", (*OFFICES, NONE))),
    ),
    title="Secretary or chair",
)
def office(ctx: Context) -> Reply:
    """Gives somebody an office, or ends all their offices. The last secretary keeps theirs."""
    ctx.authorise(Action.ADMINISTER)
    person, wanted = ctx.person(), _read_office(ctx)
    if wanted != NONE:
        ctx.tx.people.grant(person.id, wanted)
    elif not ctx.tx.people.remove_roles(person.id):
        raise Refusal("The last secretary cannot give up the office.", remedy="Name another one first.")
    ctx.log("office-given", f"member:{person.id}", office=wanted)
    if person.id == ctx.member.id:
        return Reply(notice.render_held(ctx.tx, person.id, ctx.speech))
    ctx.tell(f"office:{person.id}:{wanted}:{ctx.now.isoformat()}", OFFICE, person.id, [person])
    said = (
        ctx.speech.text("{person} holds no office any more.", person=Strong(person.name))
        if wanted == NONE
        else ctx.speech.text(
            "{person} now holds the office: {office}.",
            person=Strong(person.name),
            office=ctx.speech.name("office", wanted),
        )
    )
    return ctx.done("Offices", said, ctx.muted("I have told {person}.", person=person.name))


def _read_office(ctx: Context) -> str:
    unknown = marked("“{word}” is not an office of the community.")
    return ctx.choose("office", (*OFFICES, NONE), ctx.text("office"), unknown)


@router.command(
    "organisation",
    Action.BASICS,
    summary="Say who you work for",
    example="organisation Blue Ridge Relief",
    params=(ORGANISATION,),
    title="My organisation",
)
def organisation(ctx: Context) -> Reply:
    ctx.authorise(Action.BASICS)
    claimed = ctx.organisation()
    assert claimed is not None  # noqa: S101 - required
    if ctx.member.organisation_id == claimed.id:
        raise Refusal("You are already confirmed for {organisation}.", organisation=claimed.name)
    if ctx.member.organisation_id is not None:
        raise Refusal(
            "You belong to {organisation}. One person, one organisation at a time.",
            organisation=ctx.own_organisation().name,
            remedy="If you have left it, say so first.",
        ).offer("I have left it", "left", f"#{ctx.member.id}")
    claim = ctx.tx.organisations.claim(ctx.member.id, claimed.id, _collect_hints(ctx))
    asked = _find_confirmers(ctx, claimed)
    ctx.tell(f"claim:{claim.id}", CLAIM, claim.id, asked)
    ctx.log("claim-made", f"member:{ctx.member.id}", organisation=claimed.id)
    return ctx.done(
        "My organisation",
        ctx.speech.text("You work for {organisation}.", organisation=Strong(claimed.name)),
        ctx.speech.text("I asked its delegate or the secretariat to confirm it. I will tell you."),
        ctx.button("My to-do list", "home"),
    )


def _collect_hints(ctx: Context) -> str:
    """Hints for the secretary that prove nothing: tenant, home or guest, mail domain."""
    key = ctx.identity.key
    tenant = None if key.platform is Platform.WEB else ctx.tx.tenants.get(key.platform, key.tenant)
    where = tenant.name if tenant else ""
    guest = ctx.request.conversation.tenant != key.tenant and key.platform is not Platform.WEB
    parts = [key.platform.value, where, "guest" if guest else "", ctx.member.mail.rpartition("@")[2]]
    return " · ".join(part for part in parts if part)


def _find_confirmers(ctx: Context, claimed: Organisation) -> list[Member]:
    """The delegate, and the secretariat if there is none or they are away."""
    delegates = [
        ctx.tx.people.member(d.member_id)
        for d in ctx.tx.organisations.delegations(claimed.id)
        if d.group_id is None and d.rank is Rank.DELEGATE
    ]
    if any(delegate.find_absence_end(ctx.now) is None for delegate in delegates):
        return delegates
    return [*delegates, *(s for s in ctx.tx.people.list_with_role("secretary") if s not in delegates)]


@router.command(
    "claims", Action.CONFIRM_CLAIM, reads=True, summary="People waiting to be confirmed", example="claims"
)
def claims(ctx: Context) -> Reply:
    own = ctx.member.organisation_id
    ctx.authorise(Action.CONFIRM_CLAIM, Target(organisation_id=own))
    everything = ctx.is_allowed(Action.ADMINISTER)
    waiting = ctx.tx.organisations.claims(None if everything else own)
    if not waiting:
        return ctx.done(
            "People to confirm",
            ctx.speech.text("Nobody is waiting to be confirmed."),
            ctx.button("My to-do list", "home"),
        )
    body: list[Element] = []
    for claim in waiting[:10]:
        body += notice.render_claim(ctx.tx, claim, ctx.speech)
    if len(waiting) > 10:
        more = ctx.speech.count("{count} more waits.", "{count} more wait.", len(waiting) - 10)
        body.append(ctx.speech.paragraph(*more, style=Style.MUTED))
    return ctx.done("People to confirm", *body)


def _find_claim(ctx: Context) -> Claim:
    person = ctx.person()
    found = find_claim(ctx.tx, person)
    target = Target(organisation_id=found.organisation_id if found else ctx.member.organisation_id)
    ctx.authorise(Action.CONFIRM_CLAIM, target)
    if found is None:
        raise Refusal("{person} does not wait to be confirmed.", person=person.name).offer(
            "People to confirm", "claims"
        )
    return found


@router.command(
    "confirm",
    Action.CONFIRM_CLAIM,
    summary="Confirm that somebody works for the organisation they named",
    example="confirm ana@example.org",
    params=(PERSON,),
    title="Confirm somebody",
)
def confirm(ctx: Context) -> Reply:
    claim = _find_claim(ctx)
    person = ctx.tx.people.member(claim.member_id)
    name = ctx.tx.organisations.get(claim.organisation_id).name
    ctx.tx.people.set(person.id, organisation_id=claim.organisation_id)
    ctx.tx.organisations.delete_claim(claim.id)
    person = join_listed_entry(ctx.tx, ctx.tx.people.member(person.id), ctx.member.id)
    ctx.tell(f"confirmed:{claim.id}", CONFIRMED, claim.id, [person])
    ctx.log("claim-confirmed", f"member:{person.id}", organisation=claim.organisation_id)
    return ctx.done(
        "Confirmed",
        ctx.speech.text(
            "{person} is confirmed for {organisation}, and I have told them.",
            person=Strong(person.name),
            organisation=name,
        ),
        ctx.button("People to confirm", "claims"),
    )


@router.command(
    "refuse",
    Action.CONFIRM_CLAIM,
    summary="Refuse a claim to an organisation",
    example="refuse ana@example.org",
    params=(PERSON,),
    title="Refuse a claim",
)
def refuse(ctx: Context) -> Reply:
    """Refuses a claim, and tells the person, who may claim again."""
    claim = _find_claim(ctx)
    person = ctx.tx.people.member(claim.member_id)
    ctx.tx.organisations.delete_claim(claim.id)
    ctx.tell(f"refused:{claim.id}", REFUSED_CLAIM, claim.id, [person])
    ctx.log("claim-refused", f"member:{person.id}", organisation=claim.organisation_id)
    return ctx.done(
        "Refused",
        ctx.speech.text("I have told {person}.", person=Strong(person.name)),
        ctx.button("People to confirm", "claims"),
    )
