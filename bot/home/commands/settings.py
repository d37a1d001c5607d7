"""Commands for the member's own profile (name, language, time zone), and for a sign-in link to the web.

`ctx.propose` only prepares a question, which is asked if the command was guessed from a sentence. Asking
rolls back the handler's changes.
"""

import secrets
from dataclasses import replace
from fnmatch import fnmatchcase

from bot.commands.command import Effect, Param, ReadStored, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.params import read_language
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.people.codes import SIGN_IN_LINK_LIFETIME
from bot.domain.people.organisations import Organisation
from bot.domain.people.people import check_name
from bot.domain.policy import Action
from bot.domain.zones import parse_zone
from bot.facts.organisations import describe_voting_rights
from bot.facts.people import name_account
from bot.people.cards import absences, delegates
from bot.people.cards.offices import list_seat_fields
from bot.people.identity_rules import remember_pairs, require_free_name
from bot.phrases import Cell, gettext_noop
from bot.prompts.cards import reminders
from bot.requests import Reply
from bot.views import PAGE_PATHS, Element, Link, Strong
from bot.votes.poll_downloads import authorise_poll_download

router = Router()

_LINK_LABELS = {
    "meetings/*/briefing": gettext_noop("Open the briefing"),
    "notes/*": gettext_noop("Open the minutes"),
    "decisions": gettext_noop("Open the list of decisions"),
    "groups/*/documents": gettext_noop("Open the documents"),
    "files/add/*": gettext_noop("Add a file"),
    "files/*": gettext_noop("Open the file"),
    "*.ics": gettext_noop("Add to calendar"),
    "polls/*.xlsx": gettext_noop("Download answers"),
    "*.xlsx": gettext_noop("Download list"),
    "*": gettext_noop("Open on the web"),
}
"""The label of a private link, by a glob pattern for its page's path. The first match applies."""


@router.command(
    "me", Action.BASICS, effect=Effect.READS, summary="View your profile and linked accounts", example="me"
)
def show_profile(ctx: Context) -> Reply:
    member = ctx.member
    organisation = ctx.own_organisation() if member.organisation_id is not None else None
    memberships = ctx.tx.memberships.of_member(member.id)
    group_names = (ctx.tx.groups.get(membership.group_id).name_in(ctx.language) for membership in memberships)
    groups = ", ".join(dict.fromkeys(group_names))
    accounts = ", ".join(
        name_account(ctx.tx, account.key) for account in ctx.tx.accounts.of_member(member.id)
    )
    represented_names = _name_represented_organisations(ctx)
    rows: tuple[tuple[str, Cell], ...] = (
        (ctx.l10n.words("Name"), Strong(member.name)),
        *_list_organisation_rows(ctx, organisation, represented_names),
        *list_seat_fields(ctx.tx, member, ctx.l10n),
        (ctx.l10n.words("Groups"), groups or "—"),
        (ctx.l10n.words("Language"), ctx.l10n.name("language", member.language)),
        (ctx.l10n.words("Time zone"), member.zone),
        *reminders.render_reminder_settings(member, ctx.now, ctx.l10n),
        (ctx.l10n.words("Accounts"), accounts),
        *absences.render_absence(ctx.tx, member, ctx.l10n),
    )
    body: list[Element] = [ctx.l10n.fields(rows)]
    if organisation and not represented_names:
        # The member does not vote for their organisation, so show who does.
        body += delegates.render_voting_unit(ctx.tx, organisation, member, ctx.l10n)
    return ctx.done(
        "You",
        *body,
        ctx.button("I am back", "away", "back") if member.find_absence_end(ctx.now) else None,
        ctx.button("Name", "name"),
        ctx.button("Language", "language"),
        ctx.button("Time zone", "timezone") if ctx.is_allowed(Action.OWN_SETTINGS) else None,
        ctx.button("Link an account", "link"),
    )


def _name_represented_organisations(ctx: Context) -> str:
    """Returns the organisations for which the member votes, each with their rank, such as “delegate”."""
    names = []
    for delegation in ctx.tx.delegations.of_member(ctx.member.id):
        organisation = ctx.tx.organisations.get(delegation.organisation_id)
        # Only a topmost organisation has a vote, and only if its membership category allows that.
        if organisation.parent_id is None and ctx.tx.community.has_group_vote(organisation):
            names.append(f"{organisation.name} ({ctx.l10n.name('rank', delegation.rank.value)})")
    return ", ".join(names)


def _list_organisation_rows(
    ctx: Context, organisation: Organisation | None, represented_names: str
) -> list[tuple[str, Cell]]:
    """Returns the profile's rows about the member's organisation, and about those for which they vote."""
    description: Cell
    if organisation:
        description = (organisation.name, " · ", describe_voting_rights(ctx.tx, organisation, ctx.l10n))
    else:
        description = ctx.l10n.words("not confirmed yet")
    organisation_row = (ctx.l10n.words("Organisation"), description)
    if ctx.tx.community.is_club:
        # In a club, a person's organisation only stands for that person, so only “not confirmed yet” is worth
        # showing.
        return [] if organisation else [organisation_row]
    return [organisation_row, (ctx.l10n.words("Voting on behalf of"), represented_names or "—")]


def _build_setting_reader(name: str) -> ReadStored:
    """Returns a function that reads a form's initial value, for a command's option `stored`.

    `name` is both the name of the form's input and the attribute of `Member` that has its value.
    """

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
    """Sets the member's name. From then on, the name in their chat profile does not overwrite it."""
    new_name = check_name(ctx.text("name"))
    require_free_name(ctx.tx, ctx.member, new_name)
    ctx.propose(
        ctx.l10n.words("Change your name?"),
        ctx.l10n.text("Your name will be shown to others as {name}.", name=Strong(new_name)),
        yes=ctx.l10n.words("Change my name"),
    )
    remember_pairs(ctx.tx, ctx.member)
    ctx.tx.people.override_profile(ctx.member.id, name=new_name)
    ctx.log("entry-corrected", Key.MEMBER.of(ctx.member.id), changed="name")
    return ctx.done(
        "Name",
        ctx.l10n.text("Your name is shown to others as {name}.", name=Strong(new_name)),
        ctx.button("About you", "me"),
    )


def _list_languages(ctx: Context) -> list[tuple[str, str]]:
    return [(code, ctx.localizers(code).name("language", code)) for code in ctx.tx.community.languages]


LANGUAGE_PARAM = Param("language", Takes.WORD, "Language", options=_list_languages)


@router.command(
    "language",
    Action.BASICS,
    summary="Choose your language",
    example="language fr",
    params=(LANGUAGE_PARAM,),
    title="Your language",
    submit="Change my language",
    stored=_build_setting_reader("language"),
)
def set_language(ctx: Context) -> Reply:
    """Sets the member's language, and replies in the new one."""
    code = read_language(ctx, ctx.text("language"))
    ctx.tx.people.override_profile(ctx.member.id, language=code)
    ctx.l10n = ctx.localizers(code)
    ctx.propose(
        ctx.l10n.words("Change your language to {language}?", language=ctx.l10n.name("language", code)),
        yes=ctx.l10n.words("Change my language"),
    )
    # Each translation of this sentence names its own language.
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
    stored=_build_setting_reader("zone"),
)
def set_zone(ctx: Context) -> Reply:
    """Sets the member's time zone. A city is enough if it identifies one zone."""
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
    params=(Param("page", Takes.WORD, "Page", optional=True, is_unlisted=True),),
    submit="Get my link",
    only_shows=True,
)
def open_web(ctx: Context) -> Reply:
    authorise_poll_download(ctx, ctx.text("page"))
    return reply_with_sign_in_link(ctx, ctx.text("page"))


def reply_with_sign_in_link(ctx: Context, page: str) -> Reply:
    """Replies with a private link that signs the sender in and opens `page`, a path such as "votes/12".

    The link's label names the page. An empty or unknown path leads to the start page.
    """
    ctx.has_secret_reply = True  # so that the reply, which contains the code, is not stored for a retry
    code = secrets.token_urlsafe(24)
    ctx.tx.codes.issue(code, "sign-in", {"member": ctx.member.id}, ctx.now + SIGN_IN_LINK_LIFETIME)
    # `PAGE_PATHS` is a regular expression for the pages that the link may lead to.
    if PAGE_PATHS.fullmatch(page):
        path = page
        redirect_param = f"&to=/{page}"
    else:
        path = ""
        redirect_param = ""
    pattern = next(pattern for pattern in _LINK_LABELS if fnmatchcase(path, pattern))
    label = ctx.l10n.words(_LINK_LABELS[pattern])
    link = ctx.l10n.paragraph(Link(label, f"{ctx.url}/sign-in?code={code}{redirect_param}"))
    card = ctx.l10n.card(label, link, ctx.muted("This link is private and expires in 10 minutes."))
    return Reply(replace(card, is_headed=False))
