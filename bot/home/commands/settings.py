"""The member's own profile: name, language, time zone, and a private link to the web."""

from __future__ import annotations

import secrets
from dataclasses import replace
from fnmatch import fnmatchcase

from bot.commands.command import Effect, Param, ReadStored, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.params import read_language
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.people.codes import SIGN_IN_LINK_LIFETIME
from bot.domain.people.people import check_name
from bot.domain.policy import Action
from bot.domain.zones import parse_zone
from bot.facts.organisations import describe_voting_rights
from bot.facts.people import name_account
from bot.people.cards import absences, delegates
from bot.people.cards.offices import list_seat_fields
from bot.phrases import Cell, gettext_noop
from bot.prompts.cards import reminders
from bot.requests import Reply
from bot.views import PAGE_PATHS, Link, Strong

router = Router()

_LINK_NAMES = {
    "meetings/*/briefing": gettext_noop("Open the briefing"),
    "notes/*": gettext_noop("Open the minutes"),
    "decisions": gettext_noop("Open the list of decisions"),
    "files/add/*": gettext_noop("Add a file"),
    "files/*": gettext_noop("Open the file"),
    "*.ics": gettext_noop("Add to calendar"),
    "*.xlsx": gettext_noop("Download list"),
    "*": gettext_noop("Open on the web"),
}


@router.command(
    "me", Action.BASICS, effect=Effect.READS, summary="View your profile and linked accounts", example="me"
)
def show_profile(ctx: Context) -> Reply:
    member = ctx.member
    own = ctx.own_organisation() if member.organisation_id is not None else None
    groups = ", ".join(
        dict.fromkeys(
            ctx.tx.groups.get(m.group_id).name_in(ctx.language)
            for m in ctx.tx.memberships.of_member(member.id)
        )
    )
    accounts = ", ".join(
        name_account(ctx.tx, account.key) for account in ctx.tx.accounts.of_member(member.id)
    )
    votes_for = ", ".join(
        f"{unit.name} ({ctx.l10n.name('rank', d.rank.value)})"
        for d in ctx.tx.delegations.of_member(member.id)
        if (unit := ctx.tx.organisations.get(d.organisation_id)).parent_id is None
        and ctx.tx.community.has_group_vote(unit)
    )
    belonging: tuple[tuple[str, Cell], ...] = (
        (
            ctx.l10n.words("Organisation"),
            (own.name, " · ", describe_voting_rights(ctx.tx, own, ctx.l10n))
            if own
            else ctx.l10n.words("not confirmed yet"),
        ),
        (ctx.l10n.words("Voting on behalf of"), votes_for or "—"),
    )
    if ctx.tx.community.is_club:
        belonging = () if own else belonging[:1]
    pairs: tuple[tuple[str, Cell], ...] = (
        (ctx.l10n.words("Name"), Strong(member.name)),
        *belonging,
        *list_seat_fields(ctx.tx, member, ctx.l10n),
        (ctx.l10n.words("Groups"), groups or "—"),
        (ctx.l10n.words("Language"), ctx.l10n.name("language", member.language)),
        (ctx.l10n.words("Time zone"), member.zone),
        *reminders.render_reminder_settings(member, ctx.now, ctx.l10n),
        (ctx.l10n.words("Accounts"), accounts),
        *absences.render_absence(ctx.tx, member, ctx.l10n),
    )
    return ctx.done(
        "You",
        ctx.l10n.fields(pairs),
        *(delegates.render_voting_unit(ctx.tx, own, member, ctx.l10n) if own and not votes_for else ()),
        ctx.button("I am back", "away", "back") if member.find_absence_end(ctx.now) else None,
        ctx.button("Name", "name"),
        ctx.button("Language", "language"),
        ctx.button("Time zone", "timezone") if ctx.is_allowed(Action.OWN_SETTINGS) else None,
        ctx.button("Link an account", "link"),
    )


def _read_setting(name: str) -> ReadStored:
    """Reads the member's attribute that has the name of the command's parameter."""

    def read(ctx: Context) -> StoredValues:
        ctx.authorise_command()
        return StoredValues({name: getattr(ctx.member, name)})

    return read


def _read_name(ctx: Context) -> StoredValues:
    ctx.authorise_command()
    return StoredValues({"name": ctx.member.name if ctx.member.has_name else ""})


@router.command(
    "name",
    Action.BASICS,
    summary="Change the name that others see",
    example="name Ana Reyes",
    params=(Param("name", Takes.LINE, "Name"),),
    title="Your name",
    submit="Change my name",
    stored=_read_name,
)
def set_name(ctx: Context) -> Reply:
    """Sets the reader's name. Their chat program no longer changes it."""
    new_name = check_name(ctx.text("name"))
    ctx.propose(
        ctx.l10n.words("Change your name?"),
        ctx.l10n.text("Your name will be shown to others as {name}.", name=Strong(new_name)),
        yes=ctx.l10n.words("Change my name"),
    )
    ctx.tx.people.override_profile(ctx.member.id, name=new_name)
    ctx.log("entry-corrected", Key.MEMBER.of(ctx.member.id), changed="name")
    return ctx.done(
        "Name",
        ctx.l10n.text("Your name is shown to others as {name}.", name=Strong(new_name)),
        ctx.button("About you", "me"),
    )


def _list_languages(ctx: Context) -> list[tuple[str, str]]:
    return [(code, ctx.localizers(code).name("language", code)) for code in ctx.tx.community.languages]


LANGUAGE = Param("language", Takes.WORD, "Language", options=_list_languages)


@router.command(
    "language",
    Action.BASICS,
    summary="Choose your language",
    example="language fr",
    params=(LANGUAGE,),
    title="Your language",
    submit="Change my language",
    stored=_read_setting("language"),
)
def set_language(ctx: Context) -> Reply:
    """Sets the reader's language, which the answer uses already."""
    code = read_language(ctx, ctx.text("language"))
    ctx.tx.people.override_profile(ctx.member.id, language=code)
    ctx.l10n = ctx.localizers(code)
    ctx.propose(
        ctx.l10n.words("Change your language to {language}?", language=ctx.l10n.name("language", code)),
        yes=ctx.l10n.words("Change my language"),
    )
    return ctx.done(
        "Language", ctx.l10n.text("Your language is now English."), ctx.button("My to-do list", "home")
    )


@router.command(
    "timezone",
    Action.OWN_SETTINGS,
    summary="Set the time zone in which you see dates and times",
    example="timezone Africa/Nairobi",
    params=(
        Param(
            "zone",
            Takes.ZONE,
            "Time zone",
            hint="Area/City, for example Europe/Rome or America/Panama",
        ),
    ),
    title="Your time zone",
    submit="Change my time zone",
    stored=_read_setting("zone"),
)
def set_zone(ctx: Context) -> Reply:
    """Sets the reader's time zone. A city is enough if it names one zone."""
    zone = parse_zone(ctx.text("zone"))
    title = ctx.l10n.words("Change your time zone to {zone}?", zone=zone)
    ctx.propose(title, yes=ctx.l10n.words("Change my time zone"))
    ctx.tx.people.override_profile(ctx.member.id, zone=zone)
    return ctx.done(
        "Time zone",
        ctx.l10n.text("Your time zone is {zone}.", zone=Strong(zone)),
        ctx.l10n.text(
            "Reminders are sent between {start} and {end}, your local time.",
            start=f"{ctx.member.hours.start:%H:%M}",
            end=f"{ctx.member.hours.end:%H:%M}",
        ),
    )


@router.command(
    "web",
    Action.BASICS,
    summary="Get a private link to the website, valid for 10 minutes",
    example="web",
    params=(Param("page", Takes.WORD, "Page", optional=True),),
    submit="Get my link",
    only_shows=True,
)
def make_private_link(ctx: Context) -> Reply:
    return give_private_link(ctx, ctx.text("page"))


def give_private_link(ctx: Context, page: str) -> Reply:
    """Issues a link that signs the sender in and leads to a page. Its words name that page."""
    ctx.has_secret_reply = True
    code = secrets.token_urlsafe(24)
    ctx.tx.codes.issue(code, "sign-in", {"member": ctx.member.id}, ctx.now + SIGN_IN_LINK_LIFETIME)
    to = f"&to=/{page}" if PAGE_PATHS.fullmatch(page) else ""
    pattern = next(pattern for pattern in _LINK_NAMES if fnmatchcase(page if to else "", pattern))
    name = ctx.l10n.words(_LINK_NAMES[pattern])
    link = ctx.l10n.paragraph(Link(name, f"{ctx.url}/sign-in?code={code}{to}"))
    card = ctx.l10n.card(name, link, ctx.muted("This link is private and expires in 10 minutes."))
    return Reply(replace(card, is_headed=False))
