"""Commands to browse people and organisations, and to add, rename or remove an organisation.

The directory has one `Entry` per organisation, with its people. A *hit* of a search is an entry and those of
its people who match. That list is empty if the organisation matches as a whole.

An organisation's *class* is the type of member that it is, and says whether it votes. It is called “category”
in messages, and `kind` where it is stored. An organisation is *unlisted* if its membership has ended, or if a
newcomer has named it and the secretariat has not added it. `find_by_name` finds only listed ones.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import islice

from bot.commands.command import Effect, Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.params import CATEGORY_PARAM, CONFIRM_PARAM, ORGANISATION_PARAM, read_category
from bot.commands.registry import Router
from bot.domain.community import OrganisationRow
from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.people.organisations import Organisation, check_organisation_name
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase
from bot.facts.directory import Hit, read_entry, search_directory
from bot.facts.organisations import describe_category, has_organisations, list_votes_open_to
from bot.facts.votes import find_voting_unit
from bot.people.cards import directory as cards
from bot.people.leaving import check_organisation_can_leave, end_organisation
from bot.people.organisation_import import import_organisations
from bot.requests import Reply
from bot.views import Actions, Button, Element, Form, Link, Strong, Style

router = Router()

MAX_HITS_ON_PAGE = 60
MAX_HITS_IN_CHAT = 5
MAX_HITS_IN_MENU = 100
NAME_PARAM = Param("name", Takes.LINE, "Name")


@router.command(
    "people",
    Action.SEE,
    effect=Effect.READS,
    summary="Browse organisations, their members and their groups",
    example="people Blue Ridge",
    params=(Param("about", Takes.LINE, "Person or organisation", optional=True),),
    title="People",
    submit="Search",
)
def list_people(ctx: Context) -> Reply:
    """Lists organisations and people.

    It lists all organisations, shows the one that is named, or lists the people and organisations that match.
    """
    query = ctx.text("about")
    is_secretary = ctx.is_allowed(Action.ADMINISTER)
    if organisation := ctx.tx.organisations.find_by_name(query):
        return _show_organisation(ctx, organisation)
    found = search_directory(ctx.tx, query, by_email=is_secretary)
    # Without a query all organisations match, and they can be counted without reading them.
    hits = list(found if query else islice(found, MAX_HITS_IN_MENU))
    hit_count = len(hits) if query else ctx.tx.directory.count_organisations()
    if query and not hits:
        raise Refusal("No person or organisation called “{words}” was found.", words=query).offer(
            "People", "people"
        )
    if query and len(hits) == 1:
        entry, matching_people = hits[0]
        if not matching_people:  # the organisation matches as a whole
            return _show_organisation(ctx, entry.organisation)
    if query:
        title = ctx.l10n.words("People matching “{words}”", words=query)
    else:
        title = cards.describe_directory_size(ctx.tx, ctx.l10n)
    return ctx.show(
        title,
        *_render_hits(ctx, hits, hit_count),
        ctx.l10n.paragraph(Link(ctx.l10n.words("See all on one page"), f"{ctx.url}/people")),
        ctx.button("Invite a person", "invite") if is_secretary else None,
        ctx.button("Add an organisation", "add organisation", form=True)
        if is_secretary and has_organisations(ctx.tx)
        else None,
        ctx.button("Download list", "web", "people.xlsx") if is_secretary and not query else None,
    )


def _render_hits(ctx: Context, hits: Sequence[Hit], hit_count: int) -> Iterator[Element]:
    limit = MAX_HITS_IN_CHAT if ctx.in_chat else MAX_HITS_ON_PAGE
    is_secretary = ctx.is_allowed(Action.ADMINISTER)
    for entry, matching_people in hits[:limit]:
        if matching_people:
            yield ctx.l10n.paragraph(Strong(entry.organisation.name))
            yield from cards.render_people(ctx.tx, matching_people, ctx.l10n, with_address=is_secretary)
        else:
            yield cards.render_organisation_line(entry, ctx.l10n)
    yield from ctx.l10n.count_more(hit_count - limit)
    if ctx.in_chat and 0 < hit_count <= MAX_HITS_IN_MENU:
        names = (entry.organisation.name for entry, _ in hits)
        buttons = tuple(Button(name, "people", (name,)) for name in names)
        yield Actions(buttons, menu=ctx.l10n.words("View an organisation"))


def _show_organisation(ctx: Context, organisation: Organisation) -> Reply:
    entry = read_entry(ctx.tx, organisation)
    is_secretary = ctx.is_allowed(Action.ADMINISTER)
    return ctx.show(
        organisation.name,
        *cards.render_organisation_details(ctx.tx, entry, ctx.l10n, with_address=is_secretary),
        *(cards.organisation_admin_buttons(organisation, ctx.l10n) if is_secretary else ()),
        ctx.button("People", "people", style=Style.MUTED),
    )


def _build_adding_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form, which asks for a class only if the community has several."""
    params = (NAME_PARAM, CATEGORY_PARAM) if len(ctx.tx.community.kinds) > 1 else (NAME_PARAM,)
    return build_form(ctx, replace(ctx.command, params=params), values)


@router.command(
    "add organisation",
    Action.ADMINISTER,
    summary="Add an organisation to the list",
    example="add organisation “Atlas Aid”",
    params=(NAME_PARAM, replace(CATEGORY_PARAM, optional=True)),
    title="Add an organisation",
    submit="Add to list",
    form=_build_adding_form,
    is_offered=has_organisations,
)
def add_organisation(ctx: Context) -> Reply:
    """Adds an organisation. One whose membership had ended is put back on the list."""
    name = check_organisation_name(ctx.text("name"))
    if existing := ctx.tx.organisations.find_by_name(name):
        raise _build_name_taken_refusal(existing)
    if not ctx.text("class") and len(ctx.tx.community.kinds) > 1:
        return Reply(open_form(ctx, {"name": name}))
    organisation_class = read_category(ctx)
    import_organisations(ctx.tx, [OrganisationRow(name, organisation_class.slug, organisation_class.votes)])
    added = expect(ctx.tx.organisations.find_by_name(name))
    return ctx.show(
        ctx.l10n.words("{organisation} has been added", organisation=name),
        ctx.l10n.paragraph(describe_category(ctx.tx, added, ctx.l10n)),
        ctx.button("Invite a person", "invite", name, style=Style.PRIMARY),
        ctx.button("People", "people"),
    )


def _build_name_taken_refusal(other: Organisation) -> Refusal:
    refusal = Refusal("This name is already used by {organisation}.", organisation=other.name)
    if other.unlisted:
        refusal.remedy = phrase(
            "The organisation with this name is currently unlisted. Choose a different name."
        )
        return refusal
    return refusal.offer(phrase("{name}", name=other.name), "people", other.name)


def _read_organisation(ctx: Context) -> StoredValues:
    """Returns the organisation's name and class as the form's initial values."""
    ctx.authorise(Action.ADMINISTER)
    organisation = expect(ctx.organisation())
    return StoredValues({"name": organisation.name, "class": organisation.kind})


def _build_renaming_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form, in which the name and the class are required."""
    organisation_param = ctx.command.params[0]  # it has `key=True`, so it becomes a hidden field
    command = replace(ctx.command, params=(organisation_param, NAME_PARAM, CATEGORY_PARAM))
    return build_form(ctx, command, values)


@router.command(
    "rename",
    Action.ADMINISTER,
    summary="Change an organisation’s name or category",
    example="rename “Blue Ridge Relief” to “Blue Ridge Aid”",
    params=(
        replace(ORGANISATION_PARAM, key=True),
        replace(NAME_PARAM, optional=True, keyword="to"),
        replace(CATEGORY_PARAM, optional=True),
    ),
    title="Edit organisation",
    submit="Save changes",
    stored=_read_organisation,
    form=_build_renaming_form,
    is_offered=has_organisations,
)
def edit_organisation(ctx: Context) -> Reply:
    """Changes an organisation's name or class.

    Votes that have opened keep the old name, because it is stored in their roll (the list of voters).
    """
    organisation = expect(ctx.organisation())
    organisations = ctx.tx.organisations
    # A press never renames at once, because a button does not show the new name. It opens the form instead.
    if ctx.request.args.pressed or not (ctx.text("name") or ctx.text("class")):
        return Reply(open_form(ctx, {**ctx.raw_values, "organisation": organisation.name}))
    name = check_organisation_name(ctx.text("name") or organisation.name)
    other = organisations.find_by_name(name) or organisations.find_unlisted(name)
    if other and other.id != organisation.id:
        raise _build_name_taken_refusal(other)
    if name != organisation.name:
        organisations.rename(organisation, name)
        ctx.log("organisation-renamed", Key.ORGANISATION.of(organisation.id), organisation=organisation.id)
    organisation_class = read_category(ctx) if ctx.text("class") else None
    if organisation_class is not None and organisation_class.slug != organisation.kind:
        organisations.set_class(organisation.id, organisation_class)
        ctx.log("organisation-classed", Key.ORGANISATION.of(organisation.id), kind=organisation_class.slug)
    facts = cards.list_organisation_facts(ctx.tx, organisations.get(organisation.id), ctx.l10n)
    return ctx.show(
        name,
        ctx.l10n.paragraph(" · ".join(facts)),
        ctx.muted("Open votes, past results and the voting record are not affected."),
        ctx.button("People", "people", name),
    )


@router.command(
    "end membership",
    Action.ADMINISTER,
    summary="End an organisation’s membership",
    example="end membership “Blue Ridge Relief”",
    params=(ORGANISATION_PARAM, CONFIRM_PARAM),
    title="End a membership",
    submit="End membership",
    is_offered=has_organisations,
    requires=lambda ctx: check_organisation_can_leave(ctx.tx, expect(ctx.organisation())),
)
def end_membership(ctx: Context) -> Reply:
    """Shows the consequences, and ends the organisation's membership after a confirmation."""
    organisation = expect(ctx.organisation())
    _confirm_ending(ctx, organisation)
    end_organisation(ctx.tx, organisation, ctx.localizers, ctx.member.id)
    return ctx.show(
        ctx.l10n.words("{organisation} is no longer a member", organisation=organisation.name),
        ctx.l10n.text(
            "The organisation’s members have been notified. Its name will still appear in past results."
        ),
        # The sender may have ended the membership of their own organisation.
        ctx.button("People", "people") if ctx.tx.people.member(ctx.member.id).is_in_community else None,
    )


def _confirm_ending(ctx: Context, organisation: Organisation) -> None:
    entry = read_entry(ctx.tx, organisation)
    # A unit is a top organisation with those below it. Only the top one is on a vote's voter list, so the
    # note about open votes is only shown for an organisation without a parent.
    unit = find_voting_unit(ctx.tx, organisation.id)
    open_vote_numbers = ", ".join(str(vote.id) for vote in list_votes_open_to(ctx.tx, unit))
    ctx.confirm(
        ctx.l10n.words("End the membership of {organisation}?", organisation=organisation.name),
        ctx.l10n.text(
            "Everyone in this organisation will immediately lose their roles, seats and group memberships. "
            "You cannot undo this."
        ),
        *cards.render_people(ctx.tx, entry.people, ctx.l10n, with_address=False),
        ctx.muted(
            "The organisation will remain on the voter list for these open votes, and any votes it has "
            "cast will still count: {numbers}.",
            numbers=open_vote_numbers,
        )
        if open_vote_numbers and organisation.parent_id is None
        else None,
        ctx.button("People", "people", organisation.name),
        yes=ctx.l10n.words("Yes, end membership"),
        erases=True,
    )
