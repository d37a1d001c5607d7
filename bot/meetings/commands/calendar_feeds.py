"""Calendars to subscribe to: a public one, and a private one for each member (RULES §3)."""

from __future__ import annotations

import secrets
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.params import I_AM_SURE
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.spelling import fold_text
from bot.facts.addresses import find_calendar_address
from bot.meetings.calendar_entries import gets_invitations
from bot.requests import Reply
from bot.views import Button, Element, Style, Text

router = Router()


@router.command(
    "calendar",
    Action.OWN_SETTINGS,
    summary="Calendars to subscribe to: the meetings, and your own dates",
    example="calendar new",
    params=(Param("answer", Takes.WORD, "Answer", optional=True, key=True), I_AM_SURE),
    title="Calendars",
    submit="Go on",
    only_shows=True,
    labels=("Add to calendar",),
)
def calendar(ctx: Context) -> Reply:
    """Shows the calendars. “new” gives the private one a new address, “stop” ends it."""
    word = ctx.text("answer")
    if ctx.means("choice", "new", word):
        is_first_guess = ctx.request.is_guess and not ctx.tx.feeds.created_at(ctx.member.id)
        return _show_calendars(ctx) if is_first_guess else _give_address(ctx)  # a second address asks first
    if ctx.means("choice", "stop", word):
        return _switch_off(ctx)
    if fold_text(word):
        raise Refusal("I do not understand “{word}” here.", word=word).offer("See calendars", "calendar")
    return _show_calendars(ctx)


def _show_calendars(ctx: Context) -> Reply:
    public = ctx.l10n.text("The meetings, for everybody:"), _render_address(ctx, "/calendar/meetings.ics")
    return ctx.done("Calendars", *public, *_render_own(ctx), _offer_invitations(ctx)).as_step()


def _offer_invitations(ctx: Context) -> Button | None:
    if not ctx.mails or find_calendar_address(ctx.tx, ctx.member) is None:
        return None
    if gets_invitations(ctx.tx, ctx.member):
        return ctx.button("Stop invitations", "calendar-mails", "off")
    return ctx.button("Invitations by mail", "calendar-mails")


def _render_address(ctx: Context, path: str) -> Text:
    return ctx.l10n.paragraph(ctx.page(path))


def _render_own(ctx: Context) -> list[Element | Button]:
    new = ctx.button("New private address", "calendar", "new", style=Style.PRIMARY)
    if since := ctx.tx.feeds.created_at(ctx.member.id):
        return [
            ctx.l10n.text(
                "Your own calendar has had its private address since {at}. It is shown only once; a new one "
                "ends it.",
                at=since,
            ),
            replace(new, args=(*new.args, "yes")),
            ctx.button("Switch it off", "calendar", "stop"),
        ]
    return [ctx.l10n.text("Your own calendar, with your votes and actions, has no address yet."), new]


def _confirm_ending(ctx: Context, title: str, yes: str) -> None:
    if ctx.tx.feeds.created_at(ctx.member.id):
        loss = ctx.l10n.text("Calendars that use the present address get no more dates.")
        ctx.confirm(title, loss, yes=yes, erases=True)


def _give_address(ctx: Context) -> Reply:
    _confirm_ending(
        ctx, ctx.l10n.words("Replace your calendar’s address?"), ctx.l10n.words("New private address")
    )
    ctx.secret = True
    token = secrets.token_urlsafe(32)
    ctx.tx.feeds.set_token(ctx.member.id, token)
    ctx.log("calendar-given", Key.MEMBER.of(ctx.member.id))
    return ctx.done(
        "Your own calendar",
        ctx.l10n.text(
            "Subscribe to this address in your calendar. It shows the meetings, the closes of your votes and "
            "your actions:"
        ),
        _render_address(ctx, f"/calendar/own/{token}.ics"),
        ctx.l10n.text(
            "Anybody with this address can read your calendar: keep it to yourself. I show it "
            "only once. Earlier ones no longer work.",
            Style.NOTICE,
        ),
        ctx.button("Switch it off", "calendar", "stop"),
    )


def _switch_off(ctx: Context) -> Reply:
    _confirm_ending(ctx, ctx.l10n.words("Switch your own calendar off?"), ctx.l10n.words("Switch it off"))
    if ctx.tx.feeds.delete(ctx.member.id):
        ctx.log("calendar-ended", Key.MEMBER.of(ctx.member.id))
    return ctx.done(
        "Calendars",
        ctx.l10n.text("Your own calendar is off: nobody reads it at its address any more."),
        ctx.button("New private address", "calendar", "new"),
    )
