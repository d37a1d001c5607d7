"""Command to propose a group. Nobody can join before it is approved."""

from __future__ import annotations

import re
from collections.abc import Container, Mapping
from dataclasses import replace
from itertools import chain, count

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.params import offer_names
from bot.commands.registry import Router
from bot.domain.community import Charter, GroupEntry, GroupKind, Names
from bot.domain.groups.groups import Group, GroupState
from bot.domain.groups.mandate_text import EMPTY, revise_charter
from bot.domain.instants import to_local
from bot.domain.keys import Key
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.spelling import fold_text
from bot.facts.prompts import list_secretary_ids
from bot.groups.cards import mandates as cards
from bot.groups.commands.mandate_drafts import DELIVERABLES, END, OBJECTIVES, PURPOSE
from bot.groups.lifecycle import tell_members
from bot.groups.prompts import COME_TO
from bot.phrases import marked
from bot.requests import Reply
from bot.views import Form, Line

router = Router()

LONGEST_NAME, LONGEST_SLUG = 60, 40
"""In code points."""
MOST_WORDS = 8
"""Longer names would not be found when they are typed."""
_IN = "name-"
"""Prefix of the form fields for names in other languages."""

_KINDS = (GroupKind.WORKING, GroupKind.INFORMATION)
KIND = Param("kind", Takes.WORD, "Kind", after="as", options=offer_names("group kind", _KINDS))


def _build_proposal_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """It has the name in each of the community's languages. A named working group needs its mandate."""
    kind = ctx.find_spelled("group kind", _KINDS, values.get("kind", "")) or GroupKind.WORKING
    needed = {"name"}
    if values.get("name") and kind is GroupKind.WORKING:
        needed |= {OBJECTIVES.name, PURPOSE.name, END.name}
    params = tuple(replace(param, optional=param.name not in needed) for param in ctx.command.params)
    form = build_form(ctx, replace(ctx.command, params=params), {**values, KIND.name: kind.value})
    translations = tuple(
        Line(
            _IN + code,
            ctx.speech.words("Name ({language})", language=ctx.speech.name("language", code)),
            ctx.request.args.by_name.get(_IN + code, ""),
            optional=True,
        )
        for code in ctx.tx.community.languages[1:]
    )
    return replace(form, inputs=(form.inputs[0], *translations, *form.inputs[1:]))


@router.command(
    "propose",
    Action.PROPOSE_GROUP,
    summary="Propose a group",
    example="propose “Cash and markets”",
    params=(
        Param("name", Takes.LINE, "Name"),
        *(replace(param, optional=True) for param in (OBJECTIVES, PURPOSE, END, KIND, DELIVERABLES)),
    ),
    title="Propose a group",
    submit="Propose the group",
    form=_build_proposal_form,
)
def propose(ctx: Context) -> Reply:
    kind = _read_kind(ctx)
    names = _read_names(ctx)
    taken = {fold_text(word): group for group in ctx.tx.groups.all() for word in group.entry.list_names()}
    _refuse_taken(names, taken)
    if kind is GroupKind.WORKING and not all(ctx.text(param.name) for param in (OBJECTIVES, PURPOSE, END)):
        return Reply(open_form(ctx, ctx.words))
    charter = _read_charter(ctx) if kind is GroupKind.WORKING else None
    entry = GroupEntry(_make_slug(names, taken), kind, names, ())
    proposed = ctx.tx.groups.propose(entry, ctx.member.id)
    if charter:
        ctx.tx.mandates.save_draft(proposed.id, charter, ctx.member.id)
    ctx.log("group-proposed", Key.GROUP.of(proposed.id), group=entry.slug)
    tell_members(ctx.tx, proposed.id, COME_TO[GroupState.PROPOSED], list_secretary_ids(ctx.tx))
    return ctx.done(
        "Group proposed",
        ctx.speech.text("{group}", group=proposed),
        *(cards.render_draft(charter, ctx.speech) if charter else ()),
        ctx.speech.text(
            "I have told the secretariat. Once it approves the group, organisations can join; "
            "those of the first {days} days are its founders.",
            days=ctx.tx.community.founding_period.days,
        ),
        ctx.button("Show the group", "show", entry.slug),
        ctx.button("Groups", "groups"),
    )


def _read_kind(ctx: Context) -> GroupKind:
    if "kind" not in ctx.values:
        return GroupKind.WORKING
    unknown = marked("A group of the kind “{word}” cannot be proposed.")
    return ctx.choose("group kind", _KINDS, ctx.text("kind"), unknown)


def _read_names(ctx: Context) -> Names:
    """The name in each language that was given, in the community's order."""
    translations = {
        _IN + code: ctx.request.args.by_name.get(_IN + code, "") for code in ctx.tx.community.languages
    }
    translations[_IN + ctx.tx.community.languages[0]] = ctx.text("name")
    named = ((key.removeprefix(_IN), " ".join(words.split())) for key, words in translations.items())
    return tuple((code, _check_name(name)) for code, name in named if name)


def _check_name(name: str) -> str:
    if not fold_text(name) or not name.isprintable():
        raise Refusal("“{name}” cannot be typed as a name.", name=name[:LONGEST_NAME])
    if len(name) > LONGEST_NAME or len(name.split()) > MOST_WORDS:
        raise Refusal(
            "A name has at most {words} words and {limit} characters.", words=MOST_WORDS, limit=LONGEST_NAME
        )
    return name


def _refuse_taken(names: Names, taken: Mapping[str, Group]) -> None:
    """Refuses a name that another group has in any language."""
    for _, name in names:
        if other := taken.get(fold_text(name)):
            raise Refusal(
                "“{name}” is a name of another group already: {group}.",
                name=name,
                group=other,
                remedy="Give it names of its own in every language.",
            ).offer("Show the group", "show", other.slug)


def _make_slug(names: Names, taken: Container[str]) -> str:
    """A unique short name made from the letters of the name, with a number if necessary."""
    letters = "-".join(re.findall("[a-z0-9]+", fold_text(names[0][1])))[:LONGEST_SLUG].strip("-0123456789")
    slug = letters or "group"
    return next(s for s in chain([slug], (f"{slug}-{n}" for n in count(2))) if s not in taken)


def _read_charter(ctx: Context) -> Charter:
    today = to_local(ctx.now, ctx.tx.community.zone).date()
    fields = {
        p.name: ctx.text(p.name) for p in (OBJECTIVES, PURPOSE, END, DELIVERABLES) if p.name in ctx.values
    }
    return revise_charter(EMPTY, {**fields, "start": today.isoformat()}, ctx.tx.community.languages[0])
