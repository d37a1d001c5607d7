"""Each invariant finds a fault that is planted in Plenary, and finds nothing in the same scene without it."""

from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta
from functools import partial
from typing import Any
from unittest.mock import Mock

import pytest

from adapters.program import community_loading
from adapters.web import expired_forms
from adapters.web.pages import meeting as meeting_page
from bot.args import Args
from bot.domain import policy
from bot.domain.refusal import NotAllowed, Refusal
from bot.elections.cards.seats import SeatVacated
from bot.elections.commands import elections
from bot.meetings import calendar
from bot.meetings.commands import decisions
from bot.minutes import drafts, versions
from bot.notifications import notification, reach
from bot.people.cards.leaving import ActionOwnerLeft, PersonLeft
from bot.prompts import kinds, planning
from bot.requests import Reply, Request
from bot.service import dispatch
from bot.service.handler import present
from bot.service.messages import redrawing
from bot.views import Button
from bot.votes.cards import results
from bot.votes.commands import motions
from store import update_drafts, voters
from store.calls import Calls
from store.statements import viewing
from store.statements.sql import Sql
from store.updates import Updates
from tests.crowd import editing, founding, world
from tests.crowd.life import Plan
from tests.crowd.moves import sign_in
from tests.crowd.scenes import CLUB, CLUSTER, Fault, Scene, list_breaches
from tests.crowd.sitting import Sitting
from tests.rigs.office import WORDS

pytestmark = pytest.mark.slow


def post_update(lead: Sitting) -> list[str]:
    places = [lead.writer.invent_place() for _ in range(2)]
    assert lead.type(f"update woodwork: We met in {places[0]} and {places[1]}").facts
    lead.crowd.world.rest()
    return places


def edit_update(lead: Sitting) -> None:
    first, _ = post_update(lead)
    shown = lead.type("edit 1")
    form = shown.screen.offers[0]
    text = next(box for box in form.boxes if first in box.value)
    edit = lead.take(shown, form, {text.name: text.value.replace(first, lead.writer.invent_place())})
    lead.act("looks again at", shown.what, shown.repeat, edit=edit)


def withdraw_update(lead: Sitting) -> None:
    post_update(lead)
    assert lead.agree(lead.type("withdraw 1")).facts


def post_file_after_preview(lead: Sitting) -> None:
    assert lead.agree(lead.share(f"We trained 20 people in {lead.writer.invent_place()} last week.")).facts
    lead.crowd.world.rest()


def remove_file(lead: Sitting) -> None:
    post_file_after_preview(lead)
    secretary = Sitting(lead.crowd, lead.crowd.people[0], lead.dice)
    assert secretary.agree(secretary.type("remove file 1 It is private.")).facts


def press_first_button(lead: Sitting) -> None:
    shown = lead.type("groups")
    lead.take(shown, shown.screen.offers[0])


def post_with_form(lead: Sitting) -> None:
    shown = lead.type("update woodwork")
    lead.take(shown, shown.screen.offers[0], {"text": f"We met in {lead.writer.invent_place()}"})


def ask_question(lead: Sitting) -> None:
    lead.type("away until Friday?", is_command=False)


def plan_call(lead: Sitting) -> None:
    assert lead.agree(lead.type("call woodwork 2026-08-14 15:00")).facts


def plan_series(lead: Sitting) -> None:
    assert lead.agree(lead.type("call woodwork 2026-08-14 15:00 every week")).facts


def leave_vote_open(lead: Sitting) -> None:
    assert lead.agree(lead.type("motion woodwork “Buy a lathe?”")).facts
    assert lead.agree(lead.type("open 1")).facts
    lead.crowd.world.pass_time(lead.crowd.world.now + timedelta(days=3, hours=1))


def miss_deadline(lead: Sitting) -> None:
    leave_vote_open(lead)
    lead.crowd.world.now += timedelta(days=9)
    lead.crowd.world.rest()


def close_in_outage(patch: pytest.MonkeyPatch) -> None:
    patch.setattr("bot.votes.closing.needs_outage_extension", lambda *_: False)


def hold_vote(lead: Sitting) -> None:
    assert lead.agree(lead.type("motion woodwork “Buy a lathe?” closes in 3d")).facts
    assert lead.agree(lead.type("open 1")).facts
    assert lead.type("vote 1 yes").facts
    lead.crowd.world.pass_time(lead.crowd.world.now + timedelta(days=4))


def start_vote_as_member(lead: Sitting) -> None:
    member = Sitting(lead.crowd, lead.crowd.people[5], lead.dice)
    assert member.type(f"motion woodwork “Go to {member.writer.invent_place()}?” closes in 9d").is_refused


def name_office(lead: Sitting) -> None:
    secretary = Sitting(lead.crowd, lead.crowd.people[0], lead.dice)
    secretary.type(f"call-election {secretary.writer.invent_place()}")


def post_after_signing_in_again(lead: Sitting) -> None:
    sign_in(lead)
    page = lead.open("/groups/woodwork")
    form = next(offer for offer in page.screen.offers if offer.command == "update")
    lead.person.cookies.clear()
    sign_in(lead)
    lead.take(page, form, {"field-text": f"We met in {lead.writer.invent_place()}"})


def remove_treasurer(lead: Sitting) -> None:
    secretary = Sitting(lead.crowd, lead.crowd.people[0], lead.dice)
    assert secretary.agree(secretary.type("elect Treasurer at now")).facts
    assert lead.agree(lead.type("nominate 1 me")).facts
    lead.crowd.world.pass_time(lead.crowd.world.now + timedelta(hours=2))
    assert secretary.agree(secretary.type(f"left {lead.person.mail}")).facts


def remove_member(lead: Sitting) -> Sitting:
    secretary = Sitting(lead.crowd, lead.crowd.people[0], lead.dice)
    member = Sitting(lead.crowd, lead.crowd.people[6], lead.dice)
    assert secretary.agree(secretary.type(f"left {member.person.mail}")).facts
    return member


def read_after_leaving(lead: Sitting) -> None:
    post_update(lead)
    remove_member(lead).type("updates woodwork")


def vote_as_guest(lead: Sitting, group: str = "woodwork") -> None:
    secretary = Sitting(lead.crowd, lead.crowd.people[0], lead.dice)
    guest = Sitting(lead.crowd, lead.crowd.people[6], lead.dice)
    guest.type("join woodwork")
    assert secretary.agree(secretary.type(f"motion {group} “Buy a lathe?”")).facts
    assert secretary.agree(secretary.type("open 1")).facts
    assert secretary.agree(secretary.type(f"role {group} {guest.person.mail} as guest")).facts
    guest.type("vote 1 yes")


def add_group_to_file(lead: Sitting) -> None:
    club = lead.crowd.world
    club.start(club.file.read_text("utf-8").replace("\ngroups:\n", "\ngroups:\n  metal: {name: Metal}\n"))


def change_hour_in_file(lead: Sitting) -> None:
    club = lead.crowd.world
    club.start(editing.change_hour(club.file.read_text("utf-8"), lead.dice, club.now))


def change_day_in_chat(lead: Sitting) -> None:
    secretary = Sitting(lead.crowd, lead.crowd.people[0], lead.dice)
    assert secretary.agree(secretary.type("set-meetings months: 1 3")).facts


def wait_for_meeting(lead: Sitting) -> None:
    community = lead.crowd.world
    meeting = community.read(lambda tx: tx.meetings.current_or_next())
    community.pass_time(meeting.starts_at)


def misread(patch: pytest.MonkeyPatch, change: Callable[[Request], Request]) -> None:
    insert_links = dispatch.insert_links
    patch.setattr(dispatch, "insert_links", lambda request: change(insert_links(request)))


def cut_typed_text(patch: pytest.MonkeyPatch) -> None:
    def cut(request: Request) -> Request:
        source, line = (words.partition(" and ")[0] for words in (request.args.source, request.args.line))
        return replace(request, args=Args.from_text(source, line)) if line else request

    misread(patch, cut)


def cut_text_of_form(patch: pytest.MonkeyPatch) -> None:
    def cut(request: Request) -> Request:
        fields = {name: text.partition(" and ")[0] for name, text in request.args.fields.items()}
        return replace(request, args=replace(request.args, fields=fields))

    misread(patch, cut)


def carry_no_deadline(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(motions, "_build_question_args", partial(motions._build_question_args, closes=""))


def forget_files_of_draft(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(update_drafts, "format_file_ids", lambda _: "")


def forget_office(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(elections, "_read_office", lambda *_: ("", 1))


def offer_no_sending(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(expired_forms, "Button", lambda *_: Button("Home", "home"))


def tell_nobody_of_leaving(patch: pytest.MonkeyPatch) -> None:
    for kind in (PersonLeft, ActionOwnerLeft, SeatVacated):
        patch.setattr(kind, "send", lambda *_, **__: None)


def let_anybody_read(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(
        policy,
        "_ALLOWED_RELATIONS",
        {**policy._ALLOWED_RELATIONS, policy.Action.SEE: (policy.Relation.ADMITTED,)},
    )


def bar_nobody(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(voters, "_list_barred", lambda *_: frozenset())


def overlook_question_mark(patch: pytest.MonkeyPatch) -> None:
    def overlook(request: Request) -> Request:
        source, line = (words.rstrip("?") for words in (request.args.source, request.args.line))
        return replace(request, args=Args.from_text(source, line))

    misread(patch, overlook)


def edit_no_message(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(redrawing, "_request_edit", lambda *_: None)


def compare_time_in_sql(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(
        Sql, "rows_since", lambda sql, build, _, since, **values: sql.rows(build, since=since, **values)
    )


def offer_missing_result(patch: pytest.MonkeyPatch) -> None:
    def offer(reply: Reply, *_: object) -> Reply:
        card = WORDS("en").card(reply.view.title, Button("Result", "result", ("99",)))
        return replace(reply, view=card)

    patch.setattr(present, "place_reply", offer)


def refuse_for_right(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(Updates, "add", Mock(side_effect=NotAllowed("Only leads can post.")))


def refuse_for_state(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(Updates, "add", Mock(side_effect=Refusal("The group is closed.")))


def list_calls_late(patch: pytest.MonkeyPatch) -> None:
    get = Calls.get

    def delay(calls: Calls, number: int) -> Any:
        call = get(calls, number)
        return call and replace(call, starts_at=call.starts_at + timedelta(minutes=10))

    patch.setattr(Calls, "get", delay)


def record_decision(lead: Sitting) -> None:
    secretary = Sitting(lead.crowd, lead.crowd.people[0], lead.dice)
    shown = secretary.type("decide 1 We buy a kiln, 2 for, 3 against")
    if shown.is_question:
        assert secretary.take(shown, shown.screen.offers[1]).facts


def assume_agreement(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(decisions, "read_is_rejected", lambda *_: False)


def show_no_hours(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(meeting_page, "_format_period", lambda *_: "soon")


def show_no_turnout(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(results, "describe_turnout_sentences", lambda *_: [])


def plan_no_prompt(patch: pytest.MonkeyPatch) -> None:
    compute_plan = planning.compute_plan
    patch.setattr(planning, "compute_plan", lambda tx: replace(compute_plan(tx), prompts=()))


def remind_nobody(patch: pytest.MonkeyPatch, kind: str) -> None:
    patch.setattr(kinds.REMINDERS_BY_NAME[kind], "recipients", staticmethod(lambda _: []))


def remind_late(patch: pytest.MonkeyPatch) -> None:
    plan_prompt = planning.build_reminder_prompt

    def delay(*details: Any) -> Any:
        prompt = plan_prompt(*details)
        return replace(prompt, due_at=prompt.due_at + timedelta(hours=1))

    patch.setattr(planning, "build_reminder_prompt", delay)


def ignore_edited_file(patch: pytest.MonkeyPatch) -> None:
    def set_up_once(tx: Any, *settings: Any) -> None:
        if not tx.people.find_by_name(founding.NAMES[0]):
            community_loading.set_up_community(tx, *settings)

    patch.setattr(world, "set_up_community", set_up_once)


def cancel_instead_of_moving(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(
        calendar, "_apply_occurrence", lambda tx, meeting, _: calendar._cancel_unless_needed(tx, meeting)
    )


def publish_after_changing_chair(lead: Sitting) -> None:
    secretary = Sitting(lead.crowd, lead.crowd.people[0], lead.dice)
    lead.crowd.world.pass_time(
        lead.crowd.world.read(lambda tx: tx.meetings.get(1).ends_at) + timedelta(hours=1)
    )
    assert secretary.agree(secretary.type("note 1 circulate")).facts
    assert secretary.agree(secretary.type(f"change-meeting 1 chair “{lead.person.name}”")).facts
    lead.crowd.world.pass_time(lead.crowd.world.now + timedelta(days=12))
    assert secretary.agree(secretary.type("note 1 publish")).facts


def publish_fresh_draft(patch: pytest.MonkeyPatch) -> None:
    def draft_again(tx: Any, meeting: Any, _: Any, localizers: Any) -> Any:
        return drafts.draft_content(tx, meeting, None, map(localizers, tx.community.languages))

    patch.setattr(versions, "apply_automatic_changes", draft_again)


def ask_for_fee(lead: Sitting) -> None:
    assert lead.agree(lead.type("poll woodwork Which fee? 10.00, 12.50")).facts


def take_prices_for_times(patch: pytest.MonkeyPatch) -> None:
    patch.setattr("bot.domain.votes.option_dates.names_day", lambda *_: True)


FAULTS: list[tuple[int, Scene, Fault]] = [
    (2, withdraw_update, edit_no_message),
    (2, plan_series, compare_time_in_sql),
    (3, press_first_button, offer_missing_result),
    (3, post_with_form, refuse_for_right),
    (3, post_with_form, refuse_for_state),
    (4, post_update, cut_typed_text),
    (4, start_vote_as_member, carry_no_deadline),
    (4, name_office, forget_office),
    (4, post_after_signing_in_again, offer_no_sending),
    (4, post_file_after_preview, forget_files_of_draft),
    (4, ask_for_fee, take_prices_for_times),
    (5, edit_update, cut_text_of_form),
    (6, ask_question, overlook_question_mark),
    (7, withdraw_update, edit_no_message),
    (7, remove_file, edit_no_message),
    (7, read_after_leaving, let_anybody_read),
    (8, plan_call, list_calls_late),
    (8, plan_call, show_no_hours),
    (8, hold_vote, show_no_turnout),
    (8, record_decision, assume_agreement),
    (8, vote_as_guest, bar_nobody),
    (9, miss_deadline, close_in_outage),
    (9, leave_vote_open, plan_no_prompt),
    (9, wait_for_meeting, remind_late),
    (9, remove_treasurer, tell_nobody_of_leaving),
    (10, add_group_to_file, ignore_edited_file),
    (10, change_hour_in_file, cancel_instead_of_moving),
    (10, change_day_in_chat, cancel_instead_of_moving),
    (11, publish_after_changing_chair, publish_fresh_draft),
]
"""`test_short_runs.py` plants the crashes of invariant 1, and `test_who_is_who.py` the faults for 12."""
REMINDERS = ("registration", "any-news", "update", "briefing")


def list_broken_invariants(scene: Scene, fault: Fault = lambda _: None) -> set[int]:
    return {breach.invariant for breach in list_breaches(scene, fault)}


@pytest.mark.parametrize(("invariant", "scene", "fault"), FAULTS)
def test_an_invariant_finds_its_fault(invariant: int, scene: Scene, fault: Fault) -> None:
    assert invariant in list_broken_invariants(scene, fault)


@pytest.mark.lab
@pytest.mark.parametrize("scene", list(dict.fromkeys(scene for _, scene, _ in FAULTS)))
def test_a_scene_without_its_fault_breaks_no_invariant(scene: Scene) -> None:
    assert list_breaches(scene) == []


@pytest.mark.parametrize("kind", REMINDERS)
def test_invariant_9_names_the_reminder_that_nobody_gets(kind: str) -> None:
    breaches = list_breaches(wait_for_meeting, partial(remind_nobody, kind=kind))

    assert [str(breach) for breach in breaches] == [f"invariant 9: reminder missing: {kind}"]


@pytest.mark.parametrize("plan", [CLUB, CLUSTER], ids=str)
def test_invariant_9_misses_each_reminder_if_none_is_planned(plan: Plan) -> None:
    breaches = list_breaches(wait_for_meeting, plan_no_prompt, plan)

    assert {str(breach) for breach in breaches} >= {
        f"invariant 9: reminder missing: {kind}" for kind in REMINDERS
    }


def offer_extra_argument(patch: pytest.MonkeyPatch) -> None:
    def offer(reply: Reply, *_: object) -> Reply:
        return (
            reply
            if reply.refused
            else Reply(WORDS("en").card("Groups", Button("Poll", "answer", ("1",) * 9)))
        )

    patch.setattr(present, "place_reply", offer)


def test_invariant_3_names_a_button_that_does_not_fit_its_command() -> None:
    breaches = list_breaches(press_first_button, offer_extra_argument)

    assert "invariant 3: out of date: answer" in map(str, breaches)


def send_after_preview(lead: Sitting, line: str) -> None:
    """Woodwork has two members without a chat, whom no channel reaches."""
    for person in lead.crowd.people:
        if person.platform == "mail":
            Sitting(lead.crowd, person, lead.dice).type("join woodwork")
    lead.crowd.world.rest()
    preview = lead.type(line)
    assert lead.take(preview, preview.screen.offers[0]).facts
    lead.crowd.world.pass_time(lead.crowd.world.now + timedelta(days=1))


def send_to_nobody(patch: pytest.MonkeyPatch) -> None:
    for module in (notification, planning):
        patch.setattr(module, "choose_audience", lambda *_, **__: [])


def count_one_too_few(patch: pytest.MonkeyPatch) -> None:
    list_recipients = reach.list_recipients
    patch.setattr(reach, "list_recipients", lambda *details: list_recipients(*details)[:-1])


PREVIEWS = {
    "votes": "motion woodwork “Buy a lathe?”",
    "updates": "announce woodwork: The lathe is here",
    "quick_polls": "askgroup woodwork “Tea or coffee?”",
}


@pytest.mark.parametrize("table", PREVIEWS)
@pytest.mark.parametrize(
    ("fault", "name"),
    [(send_to_nobody, "counted, but gets nothing"), (count_one_too_few, "gets it, but was not counted")],
)
def test_invariant_9_compares_a_preview_with_the_messages(table: str, fault: Fault, name: str) -> None:
    breaches = list_breaches(partial(send_after_preview, line=PREVIEWS[table]), fault)

    assert f"invariant 9: {name}: {table}" in [str(breach) for breach in breaches]


@pytest.mark.parametrize("table", PREVIEWS)
def test_a_true_preview_breaks_no_invariant(table: str) -> None:
    assert list_breaches(partial(send_after_preview, line=PREVIEWS[table])) == []


def test_a_private_text_does_not_make_the_name_of_a_group_private() -> None:
    def quote_group(lead: Sitting) -> None:
        secretary = Sitting(lead.crowd, lead.crowd.people[0], lead.dice)
        name = secretary.writer.invent_place()
        assert secretary.agree(secretary.type(f"new group {name} with {lead.person.mail}")).facts
        assert lead.type(f"update woodwork: We have met {name}").facts
        assert name in remove_member(lead).type("groups").screen.text

    assert list_broken_invariants(quote_group) == set()


def test_a_guest_role_in_the_assembly_breaks_no_invariant_when_its_holder_votes() -> None:
    assert list_broken_invariants(partial(vote_as_guest, group="assembly")) == set()


def test_a_second_press_need_not_show_the_words_that_were_edited_since() -> None:
    def post_twice(lead: Sitting) -> None:
        question = lead.type(f"update We met in {lead.writer.invent_place()}", is_command=False)
        assert lead.take(question, question.screen.offers[0]).facts
        shown = lead.type("edit 1")
        assert lead.take(shown, shown.screen.offers[0], {"text": "We met at home"}).facts
        lead.take(question, question.screen.offers[0])

    assert list_broken_invariants(post_twice) == set()


def test_a_vote_may_keep_the_question_of_a_deleted_poll() -> None:
    def ask_both_ways(lead: Sitting) -> None:
        question = f"“Do we go to {lead.writer.invent_place()}?”"
        assert lead.agree(lead.type(f"askgroup woodwork {question}")).facts
        assert lead.agree(lead.type(f"putvote {question} as woodwork")).facts
        assert lead.agree(lead.type("open 1")).facts
        assert lead.agree(lead.type("deletepoll 1")).facts
        assert (
            "Do we go to" in Sitting(lead.crowd, lead.crowd.people[0], lead.dice).type("vote 1").screen.text
        )

    assert list_broken_invariants(ask_both_ways) == set()


def show_private_groups_to_everybody(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(viewing, "_split_ids", lambda _: ())


def read_private_update(lead: Sitting) -> None:
    assert lead.agree(lead.type("make private woodwork")).facts
    post_update(lead)
    secretary = Sitting(lead.crowd, lead.crowd.people[0], lead.dice)
    secretary.agree(secretary.type("leave woodwork"))
    secretary.type("updates")


def test_invariant_7_finds_a_private_groups_words_outside_it() -> None:
    breaches = list_breaches(read_private_update, show_private_groups_to_everybody)

    assert "invariant 7: a private group: updates" in map(str, breaches)
    assert list_breaches(read_private_update) == []
