"""Lists people and organisations. The secretariat adds, renames and ends organisations."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from bot.commands.command import Effect, Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.params import CATEGORY_PARAM, CONFIRM_PARAM, ORGANISATION_PARAM, read_category
from bot.commands.registry import Router
from bot.domain.community import OrganisationRow
from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.people.organisations import Organisation, check_organisation_name
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase
from bot.facts.directory import Entry, read_entry, search_directory
from bot.facts.organisations import describe_category, has_organisations, list_votes_open_to
from bot.facts.votes import find_voting_unit
from bot.people.cards import directory as cards
from bot.people.leaving import end_organisation, refuse_ending
from bot.people.organisation_import import load_organisations
from bot.requests import Reply
from bot.views import Actions, Button, Element, Form, Link, Strong, Style

router = Router()

MOST_LINES, MOST_LINES_IN_CHAT, MOST_IN_MENU = 60, 5, 100
NAME = Param("name", Takes.LINE, "Name")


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
    """All organisations, one of them, or the people and organisations with these words."""
    words, is_secretary = ctx.text("about"), ctx.is_allowed(Action.ADMINISTER)
    if organisation := ctx.tx.organisations.find_by_name(words):
        return _show_organisation(ctx, organisation)
    hits = list(search_directory(ctx.tx, words, by_email=is_secretary))
    if words and not hits:
        raise Refusal("No person or organisation called “{words}” was found.", words=words).offer(
            "People", "people"
        )
    if words and len(hits) == 1 and not hits[0][1]:
        return _show_organisation(ctx, hits[0][0].organisation)
    return ctx.show(
        ctx.l10n.words("People matching “{words}”", words=words)
        if words
        else cards.count_entries(ctx.tx, ctx.l10n),
        *_list_hits(ctx, hits),
        ctx.l10n.paragraph(Link(ctx.l10n.words("See all on one page"), f"{ctx.url}/people")),
        ctx.button("Invite a person", "invite") if is_secretary else None,
        ctx.button("Add an organisation", "add organisation", form=True)
        if is_secretary and has_organisations(ctx.tx)
        else None,
        ctx.button("Download list", "web", "people.xlsx") if is_secretary and not words else None,
    )


def _list_hits(ctx: Context, hits: Sequence[tuple[Entry, list[Member]]]) -> Iterator[Element]:
    most, is_secretary = MOST_LINES_IN_CHAT if ctx.in_chat else MOST_LINES, ctx.is_allowed(Action.ADMINISTER)
    for entry, matching in hits[:most]:
        if matching:
            yield ctx.l10n.paragraph(Strong(entry.organisation.name))
            yield from cards.render_people(ctx.tx, matching, ctx.l10n, with_address=is_secretary)
        else:
            yield cards.render_line(entry, ctx.l10n)
    yield from ctx.l10n.count_more(len(hits) - most)
    if ctx.in_chat and 0 < len(hits) <= MOST_IN_MENU:
        names = (entry.organisation.name for entry, _ in hits)
        buttons = tuple(Button(name, "people", (name,)) for name in names)
        yield Actions(buttons, ctx.l10n.words("View an organisation"))


def _show_organisation(ctx: Context, organisation: Organisation) -> Reply:
    entry = read_entry(ctx.tx, organisation)
    is_secretary = ctx.is_allowed(Action.ADMINISTER)
    return ctx.show(
        organisation.name,
        *cards.render_entry(ctx.tx, entry, ctx.l10n, with_address=is_secretary),
        *(cards.build_upkeep_buttons(organisation, ctx.l10n) if is_secretary else ()),
        ctx.button("People", "people", style=Style.MUTED),
    )


def _build_adding_form(ctx: Context, values: Mapping[str, str]) -> Form:
    params = (NAME, CATEGORY_PARAM) if len(ctx.tx.community.kinds) > 1 else (NAME,)
    return build_form(ctx, replace(ctx.command, params=params), values)


@router.command(
    "add organisation",
    Action.ADMINISTER,
    summary="Add an organisation to the list",
    example="add organisation “Atlas Aid”",
    params=(NAME, replace(CATEGORY_PARAM, optional=True)),
    title="Add an organisation",
    submit="Add to list",
    form=_build_adding_form,
    is_offered=has_organisations,
)
def add_organisation(ctx: Context) -> Reply:
    """Adds an organisation, or lists one again whose membership had ended."""
    name = check_organisation_name(ctx.text("name"))
    if listed := ctx.tx.organisations.find_by_name(name):
        raise _build_taken_refusal(listed)
    if not ctx.text("class") and len(ctx.tx.community.kinds) > 1:
        return Reply(open_form(ctx, {"name": name}))
    kind = read_category(ctx)
    load_organisations(ctx.tx, [OrganisationRow(name, kind.slug, kind.votes)])
    added = expect(ctx.tx.organisations.find_by_name(name))
    return ctx.show(
        ctx.l10n.words("{organisation} has been added", organisation=name),
        ctx.l10n.paragraph(describe_category(ctx.tx, added, ctx.l10n)),
        ctx.button("Invite a person", "invite", name, style=Style.PRIMARY),
        ctx.button("People", "people"),
    )


def _build_taken_refusal(other: Organisation) -> Refusal:
    refusal = Refusal("This name is already used by {organisation}.", organisation=other.name)
    if other.unlisted:
        refusal.remedy = phrase(
            "The organisation with this name is currently unlisted. Choose a different name."
        )
        return refusal
    return refusal.offer(phrase("{name}", name=other.name), "people", other.name)


def _read_organisation(ctx: Context) -> StoredValues:
    ctx.authorise(Action.ADMINISTER)
    organisation = expect(ctx.organisation())
    return StoredValues({"name": organisation.name, "class": organisation.kind})


def _build_renaming_form(ctx: Context, values: Mapping[str, str]) -> Form:
    return build_form(ctx, replace(ctx.command, params=(ctx.command.params[0], NAME, CATEGORY_PARAM)), values)


@router.command(
    "rename",
    Action.ADMINISTER,
    summary="Change an organisation’s name or category",
    example="rename “Blue Ridge Relief” to “Blue Ridge Aid”",
    params=(
        replace(ORGANISATION_PARAM, key=True),
        replace(NAME, optional=True, keyword="to"),
        replace(CATEGORY_PARAM, optional=True),
    ),
    title="Edit organisation",
    submit="Save changes",
    stored=_read_organisation,
    form=_build_renaming_form,
    is_offered=has_organisations,
)
def rename(ctx: Context) -> Reply:
    """Votes that have opened keep the old name, because their rolls contain it."""
    organisation, organisations = expect(ctx.organisation()), ctx.tx.organisations
    if ctx.request.args.pressed or not (ctx.text("name") or ctx.text("class")):  # a button shows no new name
        return Reply(open_form(ctx, {**ctx.raw_values, "organisation": organisation.name}))
    name = check_organisation_name(ctx.text("name") or organisation.name)
    other = organisations.find_by_name(name) or organisations.find_unlisted(name)
    if other and other.id != organisation.id:
        raise _build_taken_refusal(other)
    if name != organisation.name:
        organisations.rename(organisation, name)
        ctx.log("organisation-renamed", Key.ORGANISATION.of(organisation.id), organisation=organisation.id)
    if ctx.text("class") and (kind := read_category(ctx)).slug != organisation.kind:
        organisations.set_class(organisation.id, kind)
        ctx.log("organisation-classed", Key.ORGANISATION.of(organisation.id), kind=kind.slug)
    return ctx.show(
        name,
        ctx.l10n.paragraph(
            " · ".join(cards.list_facts(ctx.tx, organisations.get(organisation.id), ctx.l10n))
        ),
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
    requires=lambda ctx: refuse_ending(ctx.tx, expect(ctx.organisation())),
)
def end_membership(ctx: Context) -> Reply:
    """Shows what ends, and ends it after a confirmation."""
    organisation = expect(ctx.organisation())
    _confirm_ending(ctx, organisation)
    end_organisation(ctx.tx, organisation, ctx.localizers, ctx.member.id)
    return ctx.show(
        ctx.l10n.words("{organisation} is no longer a member", organisation=organisation.name),
        ctx.l10n.text(
            "The organisation’s members have been notified. Its name will still appear in past results."
        ),
        ctx.button("People", "people") if ctx.tx.people.member(ctx.member.id).is_in_community else None,
    )


def _confirm_ending(ctx: Context, organisation: Organisation) -> None:
    entry = read_entry(ctx.tx, organisation)
    unit = find_voting_unit(ctx.tx, organisation.id)
    numbers = ", ".join(str(vote.id) for vote in list_votes_open_to(ctx.tx, unit))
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
            numbers=numbers,
        )
        if numbers and organisation.parent_id is None
        else None,
        ctx.button("People", "people", organisation.name),
        yes=ctx.l10n.words("Yes, end membership"),
        erases=True,
    )
