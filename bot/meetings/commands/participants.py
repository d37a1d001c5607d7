"""The list of a meeting's participants, and the sign-ups and apologies that a secretary enters (RULES §3)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.params import build_translated_options
from bot.commands.registry import Router
from bot.commands.values import find_people
from bot.domain.expecting import expect
from bot.domain.keys import Key, join_key
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.spelling import fold_text
from bot.facts.participants import list_participants
from bot.meetings.cards.meetings import MOST_NAMED, render_line
from bot.meetings.cards.participants import build_list_buttons, render_participants
from bot.meetings.commands.sign_ups import store_answer
from bot.meetings.meeting_choice import (
    ANY_MEETING,
    MEETING,
    find_coming_meeting,
    find_held_meeting,
    find_meeting,
    find_meeting_or_next,
)
from bot.meetings.online import drop_online
from bot.meetings.sign_up_reminders import AnswerEntered
from bot.minutes.commands.minutes import render_unsent_corrections_notice
from bot.minutes.commands.refusals import refuse_if_frozen
from bot.minutes.versions import handle_changed_participants
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Button, Element, Form

router = Router()

MOST_BOXES = 100
"""People in a form. More would not fit into a card of Teams, so a larger community types the names."""
LONGEST_WAY = 3
"""Words for a way to attend, in any language: “in the room”."""
_WAYS = (Attendance.IN, Attendance.ONLINE)


@router.command(
    "participants",
    Action.SEE,
    summary="See who is attending a meeting, or who attended",
    example="participants 1",
    params=(replace(ANY_MEETING, optional=True),),
    effect=Effect.READS,
)
def show_participants(ctx: Context) -> Reply:
    meeting = find_meeting_or_next(ctx)
    return ctx.show(
        ctx.l10n.words("Participants"),
        render_line(meeting, ctx.l10n),
        *render_participants(ctx.tx, meeting, ctx.l10n, names=True),
        *(build_list_buttons(meeting, ctx.l10n) if ctx.is_allowed(Action.ADMINISTER) else ()),
        ctx.button("View meeting", "meeting", str(meeting.id)),
    )


def _list_people(ctx: Context) -> list[tuple[str, str]]:
    people = ctx.tx.people.list_all_confirmed()
    if len(people) > MOST_BOXES:
        return []
    organisations = ctx.tx.organisations.by_id()
    options = []
    for person in sorted(people, key=lambda one: fold_text(one.name)):
        home = organisations[expect(person.organisation_id)]
        options.append((f"#{person.id}", person.name if home.is_person else f"{person.name} ({home.name})"))
    return options


def _list_missing_people(ctx: Context) -> list[tuple[str, str]]:
    """The members of the meeting's day who have not come."""
    if not (ctx.text("meeting") and ctx.is_allowed(Action.ADMINISTER)):
        return _list_people(ctx)
    meeting = find_meeting(ctx)
    member_ids = {member_id for member_id, home, _ in ctx.tx.days.list_people(meeting.id) if home}
    missing = {f"#{member_id}" for member_id in member_ids - _list_present_ids(ctx, meeting)}
    return [(key, name) for key, name in _list_people(ctx) if key in missing]


def _list_late_apologisers(ctx: Context) -> list[tuple[str, str]]:
    """The people whose apologies were recorded after the meeting."""
    if not (ctx.text("meeting") and ctx.is_allowed(Action.ADMINISTER)):
        return _list_people(ctx)
    late = ctx.tx.sign_ups.list_late_apologies(find_meeting(ctx))
    keys = {f"#{apology.member_id}" for apology in late.values()}
    return [(key, name) for key, name in _list_people(ctx) if key in keys]


def _list_present_ids(ctx: Context, meeting: Meeting) -> set[int | None]:
    return {row.member_id for row in list_participants(ctx.tx, meeting) if row.has_come}


_PEOPLE = Param("people", Takes.TEXT, "People", options=_list_people, allows_several=True)


def _build_sign_up_form(ctx: Context, values: Mapping[str, str]) -> Form:
    form = build_form(ctx, ctx.command, values)
    return drop_online(ctx.tx, find_meeting(ctx), form, "how") if ctx.text("meeting") else form


@router.command(
    "enter-sign-up",
    Action.ADMINISTER,
    summary="Sign other people up for a meeting",
    example="enter-sign-up 1 Ana Reyes as online",
    params=(
        replace(MEETING, key=True),
        _PEOPLE,
        Param(
            "how",
            Takes.LINE,
            "Attending",
            optional=True,
            keyword="as",
            hint="Leave empty if they are attending in person.",
            options=build_translated_options("attendance", _WAYS),
        ),
    ),
    title="Sign someone up",
    submit="Save sign-up",
    form=_build_sign_up_form,
    requires=find_coming_meeting,
)
def enter_sign_up(ctx: Context) -> Reply:
    ctx = split_off_way(ctx, "people", "attendance", Attendance)
    meeting = find_coming_meeting(ctx)
    unknown = gettext_noop("“{word}” is not one of the attendance options.")
    how = ctx.require_choice("attendance", _WAYS, ctx.text("how") or Attendance.IN, unknown)
    people = _read_people(ctx)
    _enter_answers(ctx, meeting, people, how)
    way = ctx.l10n.name("attendance", how.value)
    title = ctx.l10n.words("Signed up ({how}): {names}", how=way, names=_join_names(ctx, people))
    return show_changed_list(ctx, meeting, title, _say_who_is_told(ctx, people))


def split_off_way(ctx: Context, name: str, context: str, ways: Iterable[str]) -> Context:
    """The request with the last words of a list as `how`: “Ana, Ben online”. A name has a capital letter."""
    text = ctx.text(name).rstrip()
    if ctx.text("how"):
        return ctx
    for length in range(LONGEST_WAY, 0, -1):
        names, *last = text.rsplit(maxsplit=length) or [""]
        way = " ".join(last)
        if way.islower() and ctx.find_choice(context, ways, way):
            split = {name: names, "how": way}
            return replace(ctx.with_values(**split), raw_values={**ctx.raw_values, **split})
    return ctx


def require_open_list(ctx: Context) -> None:
    """Refuses if the meeting is cancelled, or if its minutes can no longer change."""
    if minutes := ctx.tx.minutes.get(find_held_meeting(ctx).id):
        refuse_if_frozen(ctx, minutes)


@router.command(
    "enter-apology",
    Action.ADMINISTER,
    summary="Record apologies for people who cannot attend",
    example="enter-apology 1 Ana Reyes",
    params=(replace(ANY_MEETING, key=True), replace(_PEOPLE, options=_list_missing_people)),
    title="Record apologies",
    submit="Save apologies",
    requires=require_open_list,
)
def enter_apology(ctx: Context) -> Reply:
    meeting = find_held_meeting(ctx)
    people = _read_people(ctx)
    present = _list_present_ids(ctx, meeting)
    if attending := [person for person in people if person.id in present]:
        raise Refusal(
            "Already marked as present: {names}.",
            names=_join_names(ctx, attending),
            remedy="No apologies were recorded. Correct the attendance record first.",
        )
    title = ctx.l10n.words("Apologies: {names}", names=_join_names(ctx, people))
    if meeting.is_ahead(ctx.now):
        _enter_answers(ctx, meeting, people, Attendance.NO)
        unchanged = ctx.muted("Sending apologies does not cancel an organisation’s sign-up.")
        note = None if ctx.tx.community.is_club else unchanged
        return show_changed_list(ctx, meeting, title, _say_who_is_told(ctx, people), note)
    added = _enter_late_apologies(ctx, meeting, people)
    ids = ",".join(f"#{person.id}" for person in added[:MOST_BOXES])
    undo = ctx.button("Undo", "withdraw-apology", str(meeting.id), ids) if added else None
    return show_changed_list(ctx, meeting, title, undo)


def _require_late_apologies(ctx: Context) -> None:
    require_open_list(ctx)
    if not (ctx.text("people") or ctx.tx.sign_ups.list_late_apologies(find_held_meeting(ctx))):
        raise Refusal("No apologies were recorded after this meeting.")


@router.command(
    "withdraw-apology",
    Action.ADMINISTER,
    hidden=True,
    summary="Remove a member’s apologies for absence from a past meeting",
    example="withdraw-apology 1 Ana Reyes",
    params=(replace(ANY_MEETING, key=True), replace(_PEOPLE, options=_list_late_apologisers)),
    title="Withdraw apologies",
    requires=_require_late_apologies,
)
def withdraw_apology(ctx: Context) -> Reply:
    meeting = find_held_meeting(ctx)
    people = _read_people(ctx)
    late = ctx.tx.sign_ups.list_late_apologies(meeting)
    for person in people:
        own = [number for number, apology in late.items() if apology.member_id == person.id]
        if not own:
            raise Refusal(
                "There are no apologies to withdraw for {person}. "
                "Only apologies that were recorded after the meeting can be withdrawn.",
                person=person.name,
            )
        for number in own:
            ctx.tx.sign_ups.delete_late_apology(number)
        ctx.log("apology-withdrawn", Key.MEETING.of(meeting.id), member=person.id)
    title = ctx.l10n.words("Apologies withdrawn: {names}", names=_join_names(ctx, people))
    return show_changed_list(ctx, meeting, title)


def _read_people(ctx: Context) -> list[Member]:
    people = find_people(ctx, _PEOPLE)
    for person in people:
        if person.organisation_id is None:
            raise Refusal("{person} is not a confirmed member, so nothing was saved.", person=person.name)
    return people


def _enter_answers(ctx: Context, meeting: Meeting, people: Sequence[Member], how: Attendance) -> None:
    before = {
        (one.member_id, one.organisation_id): one.attendance
        for one in ctx.tx.sign_ups.list_explicit_answers(meeting.id)
    }
    changed = [one for one in people if before.get((one.id, expect(one.organisation_id))) is not how]
    for person in changed:
        store_answer(ctx, meeting, person, how, is_entered=True)
    _announce_answers(ctx, meeting, changed, how)


def _enter_late_apologies(ctx: Context, meeting: Meeting, people: Sequence[Member]) -> list[Member]:
    """Changes no registration, because the meeting's votes and minutes have counted those."""
    homes = {member_id: home for member_id, home, _ in ctx.tx.days.list_people(meeting.id)}
    excused = {row.member_id for row in list_participants(ctx.tx, meeting) if row.is_excused}
    added = [person for person in people if person.id not in excused]
    for person in added:
        home = homes.get(person.id)
        if home is None:
            raise Refusal("{person} was not a member on that day.", person=person.name)
        ctx.tx.sign_ups.add_late_apology(meeting.id, home, person.id)
    _announce_answers(ctx, meeting, added, Attendance.NO)
    return added


def _announce_answers(ctx: Context, meeting: Meeting, people: Sequence[Member], how: Attendance) -> None:
    for person in people:
        ctx.log("answer-entered", Key.MEETING.of(meeting.id), member=person.id, how=how.value)
    readers = {person.id for person in people} - {ctx.member.id}
    key = join_key(AnswerEntered.name, ctx.request_key)
    AnswerEntered(meeting.id, how.value).send(ctx.tx, readers, key=key)


def _join_names(ctx: Context, people: Sequence[Member]) -> str:
    return ctx.l10n.join_some([person.name for person in people[:MOST_NAMED]], len(people))


def _say_who_is_told(ctx: Context, people: Sequence[Member]) -> Element | None:
    if [person.id for person in people] == [ctx.member.id]:
        return None
    return ctx.muted(
        "If you enter a new response for someone who uses Plenary, they will be notified and can change it."
    )


def show_changed_list(ctx: Context, meeting: Meeting, title: str, *body: Element | Button | None) -> Reply:
    """Brings the change into the minutes, and builds the receipt."""
    handle_changed_participants(ctx.tx, meeting, ctx.localizers, ctx.member.id)
    return ctx.show(
        title,
        render_line(meeting, ctx.l10n),
        *body,
        *render_unsent_corrections_notice(ctx, meeting.id),
        ctx.button("Participants", "participants", str(meeting.id)),
    )
