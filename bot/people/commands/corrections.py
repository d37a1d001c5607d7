"""Corrections in the register of people by the secretariat."""

from __future__ import annotations

from collections.abc import Mapping

from bot.commands.context import Context, Param, Takes
from bot.commands.forms import show_form
from bot.commands.params import I_AM_SURE, PERSON, offer_names
from bot.commands.registry import Router
from bot.domain.keys import Key, join_key
from bot.domain.people.mail import check_address
from bot.domain.people.people import OFFICES, check_name
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.zones import zone_called
from bot.facts.prompts import tell
from bot.people.cards import corrections as cards
from bot.people.identities import join_members, move_mail
from bot.people.prompts import OFFICE
from bot.phrases import marked
from bot.requests import Reply
from bot.views import Strong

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
    named = ctx.person()
    given = {field: ctx.text(field) for field in ("name", "mail", "zone") if ctx.text(field)}
    if not given:
        entry = {"name": named.name, "mail": named.mail, "zone": named.zone}
        return show_form(ctx, entry, ctx.command.params[1:], args=(("person", f"#{named.id}"),))
    fields = _check_fields(given)
    changes = {field: value for field, value in fields.items() if value != getattr(named, field)}
    if changes:
        ctx.tx.people.correct(named.id, **changes)
        ctx.log("entry-corrected", Key.MEMBER.of(named.id), changed=", ".join(sorted(changes)))
        named = ctx.tx.people.member(named.id)
    is_moved = "mail" in changes and move_mail(ctx.tx, named)
    for other in ctx.tx.people.find_by_address(named.mail) if "mail" in changes else ():
        if other.id != named.id:  # neither of them would get a link to sign in
            return ctx.done("Is this one person?", *cards.render_pair(ctx.tx, named, other, ctx.speech))
    return ctx.done(
        "The register",
        cards.render_entry(ctx.tx, named, ctx.speech),
        ctx.muted("Mail and links to sign in now go to {address}.", address=named.mail) if is_moved else None,
    )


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
        I_AM_SURE,
    ),
    title="Same person",
)
def same(ctx: Context) -> Reply:
    """Shows both entries, and merges them after a confirmation. It cannot be undone."""
    first, other = ctx.person(), ctx.person("other")
    if first.id == other.id:
        raise Refusal("This is one entry already: {person}.", person=first.name, remedy="Nothing to do.")
    if "yes" not in ctx.values:
        return ctx.done("Is this one person?", *cards.render_pair(ctx.tx, first, other, ctx.speech))
    kept = join_members(ctx.tx, first, other, ctx.member.id)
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
    person, wanted = ctx.person(), _read_office(ctx)
    if wanted != NONE:
        ctx.tx.people.grant(person.id, wanted)
    elif not ctx.tx.people.remove_roles(person.id):
        raise Refusal("The last secretary cannot give up the office.", remedy="Name another one first.")
    ctx.log("office-given", Key.MEMBER.of(person.id), office=wanted)
    if person.id == ctx.member.id:
        return Reply(cards.render_held(ctx.tx, person.id, ctx.speech))
    tell(ctx.tx, join_key("office", person.id, wanted, ctx.now), OFFICE, person.id, [person.id])
    headline = (
        ctx.speech.text("{person} holds no office any more.", person=Strong(person.name))
        if wanted == NONE
        else ctx.speech.text(
            "{person} now holds the office: {office}.",
            person=Strong(person.name),
            office=ctx.speech.name("office", wanted),
        )
    )
    return ctx.done("Offices", headline, ctx.muted("I have told {person}.", person=person.name))


def _read_office(ctx: Context) -> str:
    unknown = marked("“{word}” is not an office of the community.")
    return ctx.choose("office", (*OFFICES, NONE), ctx.text("office"), unknown)
