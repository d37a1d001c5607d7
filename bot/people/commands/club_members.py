"""The commands `organisation`, `invite` and `people` for a club, whose members are people.

In a club they replace the usual commands with the same names (`for_people`), and ask for no organisation.
Internally, each member has a one-person organisation of their own, which `find_or_add_personal_membership`
returns.
"""

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.people.organisations import UnlistedReason
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.spelling import fold_text
from bot.facts.directory import search_directory
from bot.people.cards.directory import format_people_count, render_people
from bot.people.commands.invitations import invite_named_person
from bot.people.commands.new_claim import make_claim
from bot.people.enrolment import find_or_add_personal_membership
from bot.requests import Reply
from bot.votes.cards.channel_people import build_add_people_button

router = Router(for_people=True)


@router.command("organisation", Action.HELP, summary="Ask to join", example="organisation", never_asks=True)
def ask_to_join(ctx: Context) -> Reply:
    """Asks the secretariat to admit the sender, by making a claim to their own one-person organisation.

    That organisation stays off the list of members until the claim is confirmed. Everybody has the permission
    `Action.HELP`, so the sender's workspace need not be admitted.
    """
    if ctx.member.organisation_id is not None:
        return ctx.done("You are already a member.", ctx.button("See groups", "groups"))
    return Reply(make_claim(ctx, find_or_add_personal_membership(ctx.tx, ctx.member, UnlistedReason.NAMED)))


@router.command(
    "invite",
    Action.ADMINISTER,
    summary="Invite someone",
    example="invite Ana Reyes ana@example.org",
    params=(Param("name", Takes.LINE, "Name, optionally followed by an email address"),),
    title="Invite a person",
    submit="Invite",
    never_asks=True,
)
def invite_person(ctx: Context) -> Reply:
    return invite_named_person(ctx, organisation=None)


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
    query = ctx.text("about")
    is_secretary = ctx.is_allowed(Action.ADMINISTER)
    # A hit is an organisation's entry in the directory, paired with those of its people who match. In a club,
    # each entry has one person.
    hits = search_directory(ctx.tx, query, by_email=is_secretary)
    people = [member for entry, _ in hits for member in entry.people]
    if query and not people:
        raise Refusal("No one called “{words}” was found.", words=query).offer("People", "people")
    # The holders of elected seats come first, because a long list is cut off.
    seat_holder_ids = {seat.holder_id for seat in ctx.tx.seats.all()}
    people.sort(key=lambda member: (member.id not in seat_holder_ids, fold_text(member.name)))
    if query:
        title = ctx.l10n.words("People matching “{words}”", words=query)
    else:
        title = format_people_count(len(people), ctx.l10n)
    return ctx.show(
        title,
        *render_people(ctx.tx, people, ctx.l10n, with_address=is_secretary),
        ctx.button("Invite a person", "invite") if is_secretary else None,
        build_add_people_button(ctx.tx, ctx.request, ctx.l10n) if is_secretary and not query else None,
        ctx.button("Download list", "web", "people.xlsx") if is_secretary and not query else None,
    )
