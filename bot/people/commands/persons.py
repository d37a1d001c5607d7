"""In a community of people: asking to join, inviting and listing need no organisation."""

from __future__ import annotations

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.params import suggest_example
from bot.commands.registry import Router
from bot.domain.people.organisations import UnlistedReason
from bot.domain.people.people import Member, check_name
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.spelling import fold_text
from bot.facts.directory import search_directory
from bot.people.cards.directory import count_people, render_people
from bot.people.commands.claims import make_claim
from bot.people.commands.invitations import issue_invitation, read_name_and_address
from bot.people.enrolment import enrol, find_or_add_own
from bot.requests import Reply
from bot.votes.cards.channel_people import build_add_people_button

router = Router(for_people=True)


@router.command("organisation", Action.HELP, summary="Ask to join", example="organisation", never_asks=True)
def ask_to_join(ctx: Context) -> Reply:
    """Asks the secretariat. Anybody may, because a single person needs no admitted workspace."""
    if ctx.member.organisation_id is not None:
        return ctx.done("You are already a member.", ctx.button("See groups", "groups"))
    return Reply(make_claim(ctx, find_or_add_own(ctx.tx, ctx.member, UnlistedReason.NAMED)))


@router.command(
    "invite",
    Action.ADMINISTER,
    summary="Create an invitation code for someone",
    example="invite Ana Reyes ana@example.org",
    params=(Param("name", Takes.LINE, "Name, optionally followed by an email address"),),
    title="Invite a person",
    submit="Invite",
    never_asks=True,
)
def invite_person(ctx: Context) -> Reply:
    """Makes somebody a member, and issues the code with which they sign in."""
    everybody = ctx.tx.people.list_all_confirmed()
    chosen = next((member for member in everybody if ctx.text("name").strip() == f"#{member.id}"), None)
    name, mail = (
        (chosen.name, chosen.mail) if chosen else read_name_and_address(ctx, ctx.text("name").strip())
    )
    if not name:
        raise Refusal("Enter the name of the person you want to invite.", remedy=suggest_example(ctx))
    address = ctx.l10n.paragraph(mail) if mail else None
    ctx.propose(ctx.l10n.words("Invite {person}?", person=name), address, yes=ctx.l10n.words("Invite"))
    ctx.tx.groups.lock(ctx.tx.groups.plenary.id)  # people press twice
    known = chosen or _find_known(ctx, name, mail)
    member = enrol(ctx.tx, known or _add_person(ctx, name, mail))
    own = find_or_add_own(ctx.tx, member, None)
    return issue_invitation(ctx, own, member, (name, mail), is_known=known is not None)


def _find_known(ctx: Context, name: str, mail: str) -> Member | None:
    """The person with this address. A name only finds somebody who has not come yet: names repeat."""
    awaited = ctx.tx.people.list_without_account()
    named = (one for one in awaited if fold_text(one.name) == fold_text(name) and not (mail and one.mail))
    addressed = ctx.tx.people.find_by_email(mail) if mail else ()
    return next(iter(addressed), None) or next(named, None)


def _add_person(ctx: Context, name: str, mail: str) -> Member:
    community = ctx.tx.community
    added = ctx.tx.people.add(check_name(name), community.languages[0], community.zone)
    ctx.tx.people.override_profile(added.id, name=added.name, **({"mail": mail} if mail else {}))
    return ctx.tx.people.member(added.id)


@router.command(
    "people",
    Action.SEE,
    effect=Effect.READS,
    summary="Browse members and their groups",
    example="people Ana",
    params=(Param("about", Takes.LINE, "Name", optional=True),),
    title="People",
    submit="Search",
)
def list_members(ctx: Context) -> Reply:
    words = ctx.text("about")
    is_secretary = ctx.is_allowed(Action.ADMINISTER)
    hits = search_directory(ctx.tx, words, by_email=is_secretary)
    people = [member for entry, _ in hits for member in entry.people]
    if words and not people:
        raise Refusal("No one called “{words}” was found.", words=words).offer("People", "people")
    holders = {seat.holder_id for seat in ctx.tx.seats.all()}  # first, because a long list is cut
    people.sort(key=lambda member: (member.id not in holders, fold_text(member.name)))
    return ctx.show(
        ctx.l10n.words("People matching “{words}”", words=words)
        if words
        else count_people(len(people), ctx.l10n),
        *render_people(ctx.tx, people, ctx.l10n, with_address=is_secretary),
        ctx.button("Invite a person", "invite") if is_secretary else None,
        build_add_people_button(ctx.tx, ctx.request, ctx.l10n) if is_secretary and not words else None,
        ctx.button("Download list", "web", "people.xlsx") if is_secretary and not words else None,
    )
