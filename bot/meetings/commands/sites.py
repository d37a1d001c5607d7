"""Commands with which a secretary adds, changes and removes the venues of a meeting (RULES §3).

The code calls a venue a “site”; it has a name and a time zone. People type `site` for all three changes. The
forms belong to the hidden commands `add-site` and `change-site`.

A change is stored before `ctx.propose` is called. If Plenary asks the sender, it is rolled back, and the
question's button runs the command again.
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.args import Args
from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.job_forms import open_subcommand_form
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.meetings import sessions as rules
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import Site
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, blame_parameter
from bot.domain.spelling import fold_text
from bot.domain.zones import parse_zone
from bot.meetings.cards import sessions as cards
from bot.meetings.commands.session_changes import build_schedule_buttons
from bot.meetings.meeting_choice import MEETING_PARAM, require_coming_meeting
from bot.meetings.rescheduling import announce_changes
from bot.meetings.sittings import ZONE_PARAM
from bot.requests import Reply
from bot.views import Form, Strong, Style

router = Router()

_MEETING_PARAM = replace(MEETING_PARAM, key=True)
_NAME_PARAM = Param("name", Takes.LINE, "Venue")


def _find_site(ctx: Context, meeting: Meeting, name: str) -> Site | None:
    sites = ctx.tx.sites.of_meeting(meeting.id)
    return next((site for site in sites if fold_text(site.name) == fold_text(name)), None)


def _require_site(ctx: Context, meeting: Meeting) -> Site:
    site = _find_site(ctx, meeting, ctx.text("name"))
    if site is None:
        raise Refusal(
            "{meeting} has no venue called “{name}”.", meeting=meeting, name=ctx.text("name")
        ).offer("View meeting", "meeting", str(meeting.id))
    return site


def _choose_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Returns the form that changes the named venue, or else the one that adds a venue."""
    if not ctx.text("meeting"):
        return build_form(ctx, ctx.command, values)
    meeting = require_coming_meeting(ctx)
    command_name = "change-site" if _find_site(ctx, meeting, values.get("name", "")) else "add-site"
    return open_subcommand_form(ctx, command_name, {**values, "meeting": str(meeting.id)})


@router.command(
    "site",
    Action.ADMINISTER,
    summary="Set a venue for a meeting, with its time zone",
    example="site 1 Rome zone Europe/Rome",
    params=(
        _MEETING_PARAM,
        _NAME_PARAM,
        ZONE_PARAM,
        Param("drop", Takes.FLAG, "Remove from meeting", optional=True, keyword="drop"),
    ),
    title="Add venue",
    submit="Save venue",
    form=_choose_form,
    requires=require_coming_meeting,
)
def set_site(ctx: Context) -> Reply:
    """Removes a venue if the flag “drop” is set. Otherwise changes it, or adds it if its name is new."""
    meeting = require_coming_meeting(ctx)
    if "drop" in ctx.values:
        return _remove_site(ctx, meeting)
    return change_site(ctx) if _find_site(ctx, meeting, ctx.text("name")) else add_site(ctx)


def _build_new_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not ctx.text("meeting"):
        return build_form(ctx, ctx.command, values)
    meeting = require_coming_meeting(ctx)
    intro = (ctx.l10n.paragraph(ctx.l10n.title(meeting)),)
    form = build_form(ctx, ctx.command, {"zone": meeting.zone, **values}, intro)
    edit_button = ctx.button("Edit venue", "change-site", str(meeting.id), form=True)
    return replace(form, others=(edit_button,) if ctx.tx.sites.of_meeting(meeting.id) else ())


@router.command(
    "add-site",
    Action.ADMINISTER,
    hidden=True,
    summary="Add venue",
    example="add-site 1 Rome",
    params=(_MEETING_PARAM, _NAME_PARAM, ZONE_PARAM),
    submit="Add venue",
    form=_build_new_form,
    requires=require_coming_meeting,
)
def add_site(ctx: Context) -> Reply:
    meeting = require_coming_meeting(ctx)
    # A venue's name has the same limits as a session's title.
    name = rules.check_session_title(ctx.text("name"))
    if existing := _find_site(ctx, meeting, name):
        with blame_parameter("name"):
            raise Refusal("A venue called “{name}” already exists.", name=existing.name).offer(
                "Edit venue", "change-site", str(meeting.id), existing.name
            )
    if len(ctx.tx.sites.of_meeting(meeting.id)) >= rules.MAX_SITES:
        raise Refusal("A meeting can have at most {count} venues.", count=rules.MAX_SITES)
    _save_site(ctx, meeting, name, _read_zone(ctx, meeting.zone))
    return _log_and_show_sites(ctx, meeting, name)


def _save_site(ctx: Context, meeting: Meeting, name: str, zone: str) -> None:
    with announce_changes(ctx, meeting):
        ctx.tx.sites.set(meeting.id, name, zone)
    title = ctx.l10n.words("Save the venue “{name}”?", name=name)
    summary = ctx.l10n.paragraph(f"{ctx.l10n.title(meeting)} · {zone}")
    ctx.propose(title, summary, yes=ctx.l10n.words("Save venue"))


def _read_zone(ctx: Context, default_zone: str) -> str:
    with blame_parameter("zone"):
        return parse_zone(ctx.text("zone")) if ctx.text("zone") else default_zone


def _list_site_options(ctx: Context) -> list[tuple[str, str]]:
    return [(site.name, site.name) for site in ctx.tx.sites.of_meeting(ctx.number("meeting"))]


def _read_saved(ctx: Context) -> StoredValues:
    ctx.authorise(Action.ADMINISTER)
    return StoredValues({"zone": _require_site(ctx, require_coming_meeting(ctx)).zone})


def _build_change_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not (ctx.text("meeting") and ctx.text("name")):
        return build_form(ctx, ctx.command, values)
    removal_args = Args.from_names({"meeting": ctx.text("meeting"), "name": ctx.text("name"), "drop": "drop"})
    remove_button = ctx.button("Remove venue", "site", *removal_args.to_button(), style=Style.MUTED)
    form = build_form(ctx, ctx.command, values, (ctx.l10n.paragraph(Strong(ctx.text("name"))),))
    return replace(form, others=(remove_button,))


@router.command(
    "change-site",
    Action.ADMINISTER,
    hidden=True,
    summary="Edit venue",
    example="change-site 1 Rome zone Europe/Rome",
    params=(
        _MEETING_PARAM,
        replace(_NAME_PARAM, key=True, options=_list_site_options),
        replace(ZONE_PARAM, optional=False),
    ),
    submit="Save venue",
    stored=_read_saved,
    form=_build_change_form,
    requires=require_coming_meeting,
)
def change_site(ctx: Context) -> Reply:
    meeting = require_coming_meeting(ctx)
    existing = _require_site(ctx, meeting)
    _save_site(ctx, meeting, existing.name, _read_zone(ctx, existing.zone))
    return _log_and_show_sites(ctx, meeting, existing.name)


def _remove_site(ctx: Context, meeting: Meeting) -> Reply:
    existing = _require_site(ctx, meeting)
    # `sitting.sites` has the ids of a session's venues. Left empty, it would mean all venues.
    if any(s.sitting.sites == (existing.id,) for s in ctx.tx.sessions.of_meeting(meeting.id)):
        raise Refusal(
            "This is the only venue for one of the sessions. "
            "Move that session to another venue or cancel it first."
        )
    with announce_changes(ctx, meeting):
        ctx.tx.sites.delete(existing)
    title = ctx.l10n.words("Remove the venue “{name}”?", name=existing.name)
    ctx.propose(title, yes=ctx.l10n.words("Remove venue"))
    return _log_and_show_sites(ctx, meeting, existing.name)


def _log_and_show_sites(ctx: Context, meeting: Meeting, site_name: str) -> Reply:
    ctx.log("site-set", Key.MEETING.of(meeting.id), site=ctx.quote_for_log(site_name))
    return ctx.done(
        "Venues updated",
        ctx.l10n.text("Updated details for {meeting}:", meeting=Strong(ctx.l10n.title(meeting))),
        *cards.render_local_times(ctx.tx, meeting, ctx.l10n),
        *build_schedule_buttons(ctx, meeting),
    )
