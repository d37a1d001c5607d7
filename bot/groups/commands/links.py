"""The links that leads keep for their group, such as its shared folder."""

from __future__ import annotations

from dataclasses import replace
from urllib.parse import urlsplit

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import show_form
from bot.commands.params import GROUP
from bot.commands.registry import Router
from bot.domain.groups.groups import MOST_LINKS, Group, GroupLink
from bot.domain.groups.outputs import check_output_title
from bot.domain.keys import Key
from bot.domain.links import check_link
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal, phrase
from bot.groups.cards.overview import render_links
from bot.requests import Args, Reply

router = Router()

EDIT = "edit"
"""This word instead of a link opens the form. As a field, it marks a form that contains all links."""
LINKS = Param("links", Takes.TEXT, "Links", optional=True, hint="One per line: a title, then the address")


@router.command(
    "links",
    Action.SEE,
    Action.RUN_GROUP,
    summary="The links of a group; its leads can add and change them",
    example="links {group} Shared folder https://example.org/folder",
    params=(GROUP, replace(LINKS, rare=True)),
    title="Links of a group",
)
def show_or_change_links(ctx: Context) -> Reply:
    """Shows the links. Typed ones are added, and the form replaces all of them."""
    group, words = ctx.group(), ctx.text("links").strip()
    is_form = EDIT in ctx.request.args.fields
    ctx.authorise(Action.RUN_GROUP if words or is_form else Action.SEE, Target(group_id=group.id))
    if words == EDIT:
        lines = "\n".join(f"{link.title} {link.url}" for link in ctx.tx.groups.links(group.id))
        return show_form(ctx, {"links": lines}, (LINKS,), args=(("group", group.slug), (EDIT, "all")))
    if words or is_form:
        kept = () if is_form else ctx.tx.groups.links(group.id)
        _store_links(ctx, group, [*kept, *(_read_link(line) for line in words.splitlines() if line.strip())])
    can_edit = ctx.may_run(group.id)
    return ctx.show(
        ctx.speech.words("Links: {group}", group=group),
        *(render_links(ctx.tx, group, ctx.speech) or [ctx.speech.text("There is no link yet.")]),
        ctx.button("Edit links", "links", group.slug, EDIT, form=True) if can_edit else None,
        ctx.button("Show the group", "show", group.slug),
    )


def _store_links(ctx: Context, group: Group, wanted: list[GroupLink]) -> None:
    by_address = {link.url: link for link in wanted}
    if len(by_address) > MOST_LINKS:
        refusal = Refusal("A group can have {limit} links.", limit=MOST_LINKS, remedy="Remove one first.")
        raise refusal.offer("Edit links", "links", group.slug, EDIT)
    ctx.tx.groups.set_links(group.id, [*by_address.values()])
    ctx.log("links-changed", Key.GROUP.of(group.id), links=len(by_address))


def _read_link(line: str) -> GroupLink:
    """A line with one address. The other words are its title; without any, the host is."""
    words = Args.from_text(line).tokens
    addresses = [word for word in words if "://" in word]
    if len(addresses) != 1:
        raise Refusal(
            "“{line}” needs exactly one address.",
            line=line.strip()[:60],
            remedy=phrase("Write a title, then the whole address, one link per line."),
        )
    url = check_link(addresses[0])
    title = " ".join(word for word in words if word not in addresses).strip(" :-–•")
    return GroupLink(check_output_title(title or urlsplit(url).netloc), url)
