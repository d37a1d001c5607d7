"""Shows a member their own data, and erases it if they ask (RULES §2)."""

from __future__ import annotations

from dataclasses import replace

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.params import I_AM_SURE, PERSON
from bot.commands.registry import Router
from bot.domain.people.people import Member, Platform
from bot.domain.people.retention import COOLING
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.facts.own_data import collect_own_data
from bot.people.cards import leaving
from bot.people.cards import own_data as cards
from bot.people.cards.own_files import render_left_files, render_own_files
from bot.people.erasure import cancel_erasure, schedule_erasure
from bot.people.leaving import offer_forgetting, refuse_last_secretary
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Link, Strong, Style

router = Router()

SOMEBODY = replace(PERSON, optional=True)
"""The member themselves, if nobody is named."""


@router.command(
    "my data",
    Action.BASICS,
    effect=Effect.READS,
    summary="Everything that is kept about you, and until when",
    example="my data",
)
def show_own_data(ctx: Context) -> Reply:
    label = ctx.l10n.words("Everything, to read and to keep")
    on_web = ctx.identity.key.platform is Platform.WEB
    return ctx.done(
        "What is kept about you",
        cards.summarise_data(ctx.tx, ctx.member, collect_own_data(ctx.tx, ctx.member), ctx.l10n),
        *render_own_files(ctx.tx, ctx.member.id, ctx.l10n, ctx.url),
        ctx.l10n.paragraph(Link(label, f"{ctx.url}/my-data")) if on_web else None,
        cards.render_exports(ctx.tx, ctx.member, ctx.l10n),
        *(() if on_web else (ctx.button("See everything", "web", "my-data", style=Style.PRIMARY),)),
        *offer_forgetting(ctx.tx, ctx.member, ctx.l10n),
    )


@router.command(
    "who read",
    Action.BASICS,
    effect=Effect.READS,
    summary="Who has exported votes of yours",
    example="who read",
)
def show_exports(ctx: Context) -> Reply:
    return ctx.done(
        "Who has exported",
        cards.render_exports(ctx.tx, ctx.member, ctx.l10n),
        ctx.button("What is kept", "my data"),
    )


def _require_erasable(ctx: Context) -> None:
    person = _find_person(ctx)
    erasure = ctx.tx.erasures.get(person.id)
    if erasure and erasure.done_at:
        raise Refusal("This person is forgotten already.")
    if erasure is None:
        refuse_last_secretary(ctx.tx, person)


@router.command(
    "forget",
    Action.BASICS,
    Action.ADMINISTER,
    summary="Have your name, accounts and addresses erased",
    example="forget",
    params=(SOMEBODY, I_AM_SURE),
    title="Forget me",
    submit="Go on",
    requires=_require_erasable,
)
def forget(ctx: Context) -> Reply:
    """Asks first, and leaves some days to change one's mind. The secretariat can do it for others."""
    person = _find_person(ctx)
    erasure = ctx.tx.erasures.get(person.id)
    if erasure is None:
        _confirm_erasure(ctx, person)
    due = erasure.due_at if erasure else schedule_erasure(ctx.tx, person, ctx.member.id)
    return ctx.done(
        "The erasure is planned",
        ctx.l10n.text(
            "Name, accounts and addresses of {person} are erased {at}.", person=Strong(person.name), at=due
        ),
        ctx.l10n.text("Until then you can change your mind."),
        ctx.button("Keep them", "keep", f"#{person.id}"),
    )


def _find_person(ctx: Context) -> Member:
    """The member to erase. Refuses if the person who asks may not decide that."""
    person = ctx.person() if PERSON.name in ctx.values else ctx.member
    ctx.authorise(Action.BASICS if person.id == ctx.member.id else Action.ADMINISTER)
    return person


def _confirm_erasure(ctx: Context, person: Member) -> None:
    ends = leaving.list_endings(ctx.tx, person, ctx.l10n) if person.organisation_id is not None else ()
    ctx.confirm(
        ctx.l10n.words("Erase the data of {person}?", person=person.name),
        cards.render_consequences(ctx.l10n),
        *cards.render_file_consequences(ctx.tx, person, ctx.l10n),
        ctx.l10n.fields(ends) if ends else None,
        ctx.muted("This happens {at}. Until then you can undo it.", at=ctx.now + COOLING),
        ctx.button("What is kept", "my data"),
        yes=ctx.l10n.words("Yes, erase it"),
        erases=True,
    )


@router.command(
    "keep",
    Action.BASICS,
    Action.ADMINISTER,
    summary="Stay, after you asked to be forgotten",
    example="keep",
    params=(SOMEBODY,),
    submit="Keep them",
    never_asks=True,
)
def keep(ctx: Context) -> Reply:
    was_pending = cancel_erasure(ctx.tx, _find_person(ctx), ctx.member.id)
    return ctx.done(
        gettext_noop("Nothing is erased") if was_pending else gettext_noop("Nothing was to be erased"),
        ctx.button("My to-do list", "home"),
    )


@router.command(
    "left-files",
    Action.ADMINISTER,
    effect=Effect.READS,
    hidden=True,
    summary="See the files that a former member has left",
    example="left-files 2",
    title="Files",
    params=(
        Param("member", Takes.NUMBER, "Person", key=True),
        Param("before", Takes.NUMBER, "Number", optional=True, key=True),
    ),
)
def show_left_files(ctx: Context) -> Reply:
    return Reply(render_left_files(ctx.tx, ctx.number("member"), ctx.l10n, ctx.url, ctx.number("before")))
