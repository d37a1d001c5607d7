"""What the forms of groups share: a title with the group's name, and the choice of a group."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace

from bot.commands.command import Param
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.params import GROUP_PARAM
from bot.domain.community import GroupKind
from bot.domain.groups.groups import ENDED_STATES, Group, find_group
from bot.views import Element, Form


def list_run_groups(ctx: Context) -> list[tuple[str, str]]:
    """The groups that the reader may run, as the options of a form."""
    groups = (
        g for g in ctx.tx.groups.all() if g.kind is not GroupKind.PLENARY and g.state not in ENDED_STATES
    )
    return [(group.slug, group.name_in(ctx.language)) for group in groups if ctx.may_run_group(group.id)]


RUN_GROUP = replace(GROUP_PARAM, options=list_run_groups)


def find_named_group(ctx: Context, values: Mapping[str, str]) -> Group | None:
    """The group that the values of a form name, if that is clear."""
    return find_group(values.get("group", "").split(), ctx.tx.groups.all()).group


def build_group_form(
    ctx: Context,
    group: Group | None,
    params: Iterable[Param],
    values: Mapping[str, str],
    *,
    title: str = "",
    submit: str = "",
    intro: Iterable[Element] = (),
) -> Form:
    """The running command's form with these parameters. It asks for the group only if that is unknown.

    `title` and `submit` are translated, and replace those of the command.
    """
    asked = tuple(replace(p, key=bool(group), optional=False) if p.name == "group" else p for p in params)
    known = {**values, "group": group.slug} if group else values
    form = build_form(ctx, replace(ctx.command, params=asked), known, tuple(intro))
    return replace(form, title=title or form.title, submit=submit or form.submit)
