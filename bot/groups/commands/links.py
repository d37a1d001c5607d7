"""Commands to view, add and edit a group's links, such as its shared folder.

They store the links before they call `ctx.confirm` or `ctx.propose`. If the sender is asked, that is rolled
back until they agree.
"""

import re
from collections.abc import Iterable, Mapping
from dataclasses import replace
from urllib.parse import urlsplit

from bot.args import Args
from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form, open_other_form
from bot.commands.params import GROUP_PARAM
from bot.commands.registry import Router
from bot.domain.groups.groups import MAX_GROUP_LINKS, Group, GroupLink
from bot.domain.groups.outputs import check_output_title
from bot.domain.keys import Key
from bot.domain.links import check_link
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal, phrase
from bot.groups.cards.overview import render_links
from bot.groups.forms import MANAGED_GROUP_PARAM
from bot.requests import Reply
from bot.views import Form, Link

router = Router()

EDIT_KEYWORD = "edit"
"""Typed instead of a link, this word opens the editing form."""
MAX_QUOTED_LINE_LENGTH = 60
"""The number of characters of an invalid line that a refusal repeats."""
_IN_BRACKETS = re.compile(r"^\((.+)\)[.,;]?$")
"""Matches a URL in round brackets, perhaps followed by punctuation: “(https://example.org),”."""
LINKS_PARAM = Param(
    "links", Takes.TEXT, "Links", optional=True, hint="One per line: a title followed by the link"
)


def _build_adding_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form of `links`. Unless links were typed, it only asks which group's links to show."""
    form = build_form(ctx, ctx.command, values)
    return form if "links" in values else replace(form, submit=ctx.l10n.words("View links"))


def _require_right_to_add(ctx: Context) -> None:
    if ctx.raw_values.get("links", "").strip():
        ctx.authorise(Action.RUN_GROUP, Target(group_id=ctx.group().id))


@router.command(
    "links",
    Action.SEE,
    Action.RUN_GROUP,
    summary="View a group’s links, or add links if you are a lead",
    example="links {group} Shared folder https://example.org/folder",
    params=(GROUP_PARAM, replace(LINKS_PARAM, typed_only=True)),
    title="Group links",
    submit="Add links",
    form=_build_adding_form,
    requires=_require_right_to_add,
)
def show_or_add_links(ctx: Context) -> Reply:
    group = ctx.group()
    links_text = ctx.text("links").strip()
    ctx.authorise(Action.RUN_GROUP if links_text else Action.SEE, Target(group_id=group.id))
    if links_text == EDIT_KEYWORD:
        return Reply(open_other_form(ctx, "edit links", {"group": group.slug}))
    if links_text:
        new_links = _read_links(ctx, links_text)
        _store_links(ctx, group, [*ctx.tx.groups.list_links(group.id), *new_links])
        ctx.propose(
            ctx.l10n.words("Add these links to {group}?", group=group),
            *(ctx.l10n.paragraph(Link(link.title, link.url)) for link in new_links),
            yes=ctx.l10n.words("Add links"),
        )
    return _show_links(ctx, group)


def _read_saved_links(ctx: Context) -> StoredValues:
    group = ctx.group()
    ctx.authorise(Action.RUN_GROUP, Target(group_id=group.id))
    return StoredValues({"links": _format_links(ctx.tx.groups.list_links(group.id))})


def _format_links(links: Iterable[GroupLink]) -> str:
    return "\n".join(f"{link.title} {link.url}" for link in links)


def _build_editing_form(ctx: Context, values: Mapping[str, str]) -> Form:
    form = build_form(ctx, ctx.command, values)
    group = ctx.optional_group()
    return replace(form, title=ctx.l10n.words("Links: {group}", group=group)) if group else form


@router.command(
    "edit links",
    Action.RUN_GROUP,
    summary="Edit or remove a group’s links",
    example="edit links {group}",
    params=(replace(MANAGED_GROUP_PARAM, key=True), LINKS_PARAM),
    title="Group links",
    submit="Save links",
    stored=_read_saved_links,
    form=_build_editing_form,
    hidden=True,
)
def edit_links(ctx: Context) -> Reply:
    """Replaces the group's links with those in the submitted form.

    A typed command only opens that form, with any typed links below the stored ones.
    """
    group = ctx.group()
    is_from_form = "links" in ctx.request.args.fields
    if not is_from_form:
        lines = (_format_links(ctx.tx.groups.list_links(group.id)), ctx.text("links"))
        return Reply(open_form(ctx, {"group": group.slug, "links": "\n".join(filter(None, lines))}))
    _store_links(ctx, group, _read_links(ctx, ctx.text("links")))
    return _show_links(ctx, group)


def _show_links(ctx: Context, group: Group) -> Reply:
    can_edit = ctx.may_run_group(group.id)
    return ctx.show(
        ctx.l10n.words("Links: {group}", group=group),
        *(render_links(ctx.tx, group, ctx.l10n) or [ctx.l10n.text("There are no links yet.")]),
        ctx.button("Edit links", "edit links", group.slug, form=True) if can_edit else None,
        ctx.button("View group", "show", group.slug),
    )


def _store_links(ctx: Context, group: Group, links: list[GroupLink]) -> None:
    """Stores the group's complete list of links. Of several with the same URL, the last title is kept."""
    links_by_url = {link.url: link for link in links}
    if len(links_by_url) > MAX_GROUP_LINKS:
        refusal = Refusal(
            "A group can have up to {limit} links.", limit=MAX_GROUP_LINKS, remedy="Remove a link first."
        )
        raise refusal.offer("Edit links", "edit links", group.slug)
    ctx.tx.groups.set_links(group.id, [*links_by_url.values()])
    ctx.log("links-changed", Key.GROUP.of(group.id), links=len(links_by_url))


def _read_links(ctx: Context, text: str) -> list[GroupLink]:
    return [_read_link(ctx, line) for line in text.splitlines() if line.strip()]


def _read_link(ctx: Context, line: str) -> GroupLink:
    """Parses a line with exactly one URL. The other words are its title, which defaults to the URL's host."""
    words = Args.from_text(line).tokens
    urls = [word for word in words if "://" in word]
    if len(urls) != 1:
        raise Refusal(
            "“{line}” must contain exactly one link.",
            line=ctx.l10n.excerpt(line, MAX_QUOTED_LINE_LENGTH),
            remedy=phrase("On each line, enter a title followed by the full link."),
        )
    url = check_link(_IN_BRACKETS.sub(r"\1", urls[0]))
    title = " ".join(word for word in words if word not in urls).strip(" :-–•")
    return GroupLink(check_output_title(title or urlsplit(url).netloc), url)
