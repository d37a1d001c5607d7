"""Reports: the requests for news and for the report, the draft, and what sending one changes."""

import re
from collections.abc import Mapping

import pytest

from bot.args import Args
from bot.domain.expecting import expect
from bot.domain.groups.groups import GroupState, GroupStep, Role
from bot.domain.groups.updates import ReportState, Update, UpdateKind
from bot.facts.agenda import list_agenda_items
from bot.facts.groups import list_reporting_groups
from bot.facts.missing import find_meeting_gaps
from bot.facts.reports import list_reports
from bot.ports import Transaction
from bot.prompts.forecast import forecast_prompts
from bot.views import Button, Card, Form, Paragraph, Several
from tests.groups.steps import save_form
from tests.rigs.office import as_card, as_form, find_group, list_commands
from tests.rigs.outgoing import deliver
from tests.rigs.room import DAY, Room, words

pytestmark = pytest.mark.slow


def open_form(room: Room, name: str = "lead", typed: str = "report training") -> Form:
    return as_form(room.office.chats_form(name, typed))


def read_draft(form: Form) -> str:
    return next(field.value for field in form.inputs if isinstance(field, Paragraph))


def send(room: Room, name: str = "lead", form: Form | None = None, **fields: str) -> str:
    form = form or open_form(room, name)
    return room.office.fills(name, form.command, {**dict(form.args), "text": read_draft(form), **fields})


def list_sent(room: Room) -> list[Update]:
    return room.office.do(lambda tx: list_reports(tx, room.first))


def show_request(room: Room, kind: str, name: str = "lead") -> Card | None:
    return room.office.shows(name, kind, room.office.do(find_group).id, room.first.starts_at)


def list_readers(room: Room, kind: str) -> list[str]:
    """Those who will get a message of this kind."""

    def read(tx: Transaction) -> list[str]:
        people = (tx.people.find_by_name(name)[0] for name in ("lead", "ana", "bob", "eve", "clerk"))
        return [m.name for m in people for p in tx.deliveries.list_pending_for(m.id) if p.prompt.kind == kind]

    return room.office.do(read)


def list_presenting(room: Room) -> list[str]:
    def read(tx: Transaction) -> list[str]:
        return [
            tx.groups.get(item.group_id).slug for item in list_agenda_items(tx, room.first) if item.group_id
        ]

    return room.office.do(read)


def add_eve(room: Room, roles: Mapping[str, Role]) -> None:
    """Eve works for another organisation."""
    eve = room.office.member("eve")

    def join(tx: Transaction) -> None:
        home = room.office.home(tx)
        other = tx.organisations.add("Blue River", home.kind, votes=True)
        tx.people.set(eve.id, organisation_id=other.id)
        for group in (group for group in tx.groups.all() if group.slug in roles):
            tx.memberships.join(group.id, eve.id, other.id, roles[group.slug])

    room.office.do(join)


def test_a_report_needs_only_a_state_and_copies_no_update(room: Room) -> None:
    add_eve(room, {"training": Role.REPRESENTATIVE})
    room.says("eve", "update The pilot is finished.\n- 24 people\n- **Next:** Goma")
    room.says("eve", "update This one is wrong.")
    room.says("eve", "withdraw 2 yes")
    room.says("eve", "update We can host a course.")
    request = expect(show_request(room, "update"))
    assert request.title.startswith("Training’s report is due on")
    assert words(request.body)[0].endswith(": 2 updates. You only need to say how the group is doing.")
    assert "training" not in list_presenting(room)

    assert "Select how the group is doing" in send(room)
    for _ in range(2):
        send(room, state="needs-help", request="Two more hosts", links="https://files.example.org/a")

    (report,) = list_sent(room)
    assert report.text == ""
    notice = room.shown(f"update:{report.id}")
    assert notice.title == "Training’s report: needs help"
    assert words(notice.body) == ["2 updates", "Request to the meeting: Two more hosts"]
    assert [button.label for button in notice.buttons] == ["Read more", "Reply"]
    assert show_request(room, "update") is None
    assert "training" in list_presenting(room)
    assert "Report 4" in room.says("bob", "find hosts")


def test_the_facts_are_added_and_stay_as_they_were_when_the_meeting_began(room: Room) -> None:
    room.office.now += DAY
    add_eve(room, {"training": Role.REPRESENTATIVE})
    room.says("lead", "output training “The first 72 hours” https://example.org/72")
    send(room, state="on-track", text="All is well.")
    room.begins(room.first)
    room.says("lead", "output training Later https://example.org/later")

    report = room.says("bob", "report training")

    assert "Published: The first 72 hours" in report
    assert "1 organisation joined (2 in total)" in report
    assert "Later" not in report


def test_a_group_whose_organisations_are_all_new_says_only_how_many_take_part(room: Room) -> None:
    room.office.now += DAY
    add_eve(room, {"partnerships": Role.REPRESENTATIVE})
    room.says("clerk", "report partnerships on track: All is well.")

    assert "1 participating organisation" in room.says("bob", "report partnerships")


@pytest.mark.parametrize(("attended", "figure"), [(0, []), (1, ["1 call"]), (2, ["2 calls"])])
def test_a_report_counts_only_calls_at_which_somebody_was(
    room: Room, attended: int, figure: list[str]
) -> None:
    room.office.does("lead", "call training 2026-09-03 15:00 weekly")
    for number in range(1, attended + 1):
        room.office.now = expect(room.office.do(lambda tx, n=number: tx.calls.get(n))).starts_at
        for name in ("lead", "ana"):
            room.says(name, f"in call {number}")
    room.office.now = room.first.starts_at - 5 * DAY
    send(room, state="stalled")

    report = room.says("bob", "report training")

    assert [*dict.fromkeys(re.findall(r"\d+ calls?", report))] == figure


def test_a_kept_draft_is_no_report_and_the_co_lead_goes_on_with_it(room: Room) -> None:
    add_eve(room, {"training": Role.COLEAD})

    assert "Draft saved" in send(room, text="Half of it.", keep="yes")

    assert list_sent(room) == []
    assert "Half of it" not in room.says("bob", "updates") + room.says("bob", "find Half")
    assert read_draft(open_form(room, "eve")) == "Half of it."


def test_the_request_for_the_report_mentions_a_kept_draft(room: Room) -> None:
    assert "Your draft has not been sent yet." not in words(expect(show_request(room, "update")).body)

    send(room, text="Half of it.", keep="yes")

    assert "Your draft has not been sent yet." in words(expect(show_request(room, "update")).body)


def test_a_sent_report_takes_the_place_of_its_draft(room: Room) -> None:
    assert "Draft saved" in send(room, text="Half of it.", keep="yes")

    room.reports("lead", "All of it.")

    assert read_draft(open_form(room)) == "All of it."


def test_a_report_changes_until_the_meeting_begins_and_keeps_its_versions(room: Room) -> None:
    send(room, state="on-track", text="First.")
    send(room, state="stalled", text="Second.")
    form = open_form(room, typed="edit 1")
    room.begins(room.first)

    assert "The meeting has started" in send(room, form=form, state="on-track", text="Third.")
    assert "The meeting has started" in room.says("lead", "edit 1 Third.")
    assert [(report.text, report.state) for report in list_sent(room)] == [("Second.", ReportState.STALLED)]
    assert "First." in room.says("bob", "history 1")


@pytest.mark.parametrize(
    "fields", [{"text": "x" * 20_001}, {"request": "x" * 501}, {"links": "javascript:alert(1)"}]
)
def test_a_report_with_a_wrong_value_is_refused(room: Room, fields: dict[str, str]) -> None:
    assert '"refused":true' in send(room, state="on-track", **{"text": "Fine.", **fields})
    assert list_sent(room) == []


@pytest.mark.parametrize("typed", ["report training nothing to report", "update training nothing to report"])
def test_nothing_to_report_ends_the_requests_and_gets_no_agenda_item(room: Room, typed: str) -> None:
    room.says("ana", "update training nothing to report")
    assert show_request(room, "update")

    room.says("lead", typed)

    assert show_request(room, "update") is None
    assert "training" not in list_presenting(room)
    assert "training" not in [
        g.slug for g in room.office.do(lambda tx: find_meeting_gaps(tx, room.first)).updates
    ]


def test_a_typed_report_is_sent_only_if_it_has_a_state_before_a_colon(room: Room) -> None:
    assert (
        read_draft(open_form(room, typed="report Stalled talks go on: we met"))
        == "Stalled talks go on: we met"
    )
    assert list_sent(room) == []

    room.says("lead", "rapport formation besoin d’aide : Il manque des formateurs.")

    assert [(r.text, r.state) for r in list_sent(room)] == [
        ("Il manque des formateurs.", ReportState.NEEDS_HELP)
    ]


def test_an_old_button_for_nothing_does_not_replace_a_report(room: Room) -> None:
    send(room, state="on-track", text="All is well.")

    assert "Replace Training’s report?" in room.says("lead", "report training nothing to report")
    assert [report.text for report in list_sent(room)] == ["All is well."]
    room.says("lead", "withdraw 1 yes")
    assert show_request(room, "update")


def test_a_lead_who_posts_an_update_after_being_asked_is_offered_it_as_the_report(room: Room) -> None:
    offer = room.office.chats("lead", "update: We met twice.").buttons[0]
    form = as_form(room.office.chats_form("lead", offer))

    assert read_draft(form) == "We met twice."
    assert list_sent(room) == []
    assert "Use as report" not in room.says("ana", "update We met too.")


def test_an_answer_to_the_request_is_shown_first_and_then_begins_the_report(room: Room) -> None:
    request = expect(show_request(room, "update"))
    answer = expect(expect(request.asks).text)
    fields = {**dict(answer.args), answer.field: "We met twice."}
    preview = as_card(room.office.asks("lead", answer.command, Args.from_form(fields)).view)

    form = as_form(room.office.presses("lead", preview, "Finish report"))

    assert "We met twice." in words(preview.body)
    assert read_draft(form) == "We met twice."
    assert list_sent(room) == []
    assert "We met twice." not in room.says("bob", "updates training")


def test_an_answer_to_the_request_can_be_posted_as_an_update_instead(room: Room) -> None:
    preview = room.office.chats("lead", "preview-report training We met twice.")

    room.office.presses("lead", preview, "Post as update")

    assert "We met twice." in room.says("bob", "updates training")
    assert list_sent(room) == []


def test_a_withdrawn_update_does_not_begin_the_report(room: Room) -> None:
    offer = room.office.chats("lead", "update: We met twice.").buttons[0]
    room.says("lead", "withdraw 1 yes")

    assert read_draft(as_form(room.office.chats_form("lead", offer))) == ""


def test_a_lead_of_two_groups_chooses_the_group_that_has_nothing_to_report(room: Room) -> None:
    room.office.joins("lead", Role.LEAD, group="procurement")
    question = room.office.chats("lead", Button("Nothing to report", "report", ("nothing to report",)))
    assert {button.label for button in question.buttons} == {"Training", "Procurement"}
    assert list_sent(room) == []

    room.office.presses("lead", question, "Training")

    assert [(report.group_id, report.text) for report in list_sent(room)] == [
        (room.office.do(find_group).id, "")
    ]


def test_a_lead_of_two_groups_must_name_the_group_of_a_typed_report(room: Room) -> None:
    room.office.joins("lead", Role.LEAD, group="procurement")

    assert "No group called" in room.says("lead", "report on track: We met.")
    assert list_sent(room) == []


def test_a_form_without_its_meeting_sends_nothing_and_opens_again(room: Room) -> None:
    room.says("ana", "update We met.")

    form = open_form(room, typed="send-report training")

    assert dict(form.args)["meeting"] == "1"
    assert list_sent(room) == []


@pytest.mark.parametrize(
    ("name", "typed", "event"),
    [
        ("ana", "withdraw 1 yes", "update-withdrawn"),
        ("clerk", "hide update 1 It names a private person.", "update-hidden"),
        ("lead", "withdraw 2 yes", "report-withdrawn"),
        ("clerk", "hide update 2 It names a private person.", "report-hidden"),
    ],
)
def test_the_log_says_whether_a_report_or_an_update_was_withdrawn_or_hidden(
    room: Room, name: str, typed: str, event: str
) -> None:
    room.says("ana", "update We met.")
    room.reports("lead", "All is well.")

    room.office.does(name, typed)

    assert len(room.office.do(lambda tx: tx.log.list_since(tx.now - DAY, event))) == 1


def test_a_secretary_enters_a_report_and_the_focal_point_hears_of_trouble(room: Room) -> None:
    add_eve(room, {"training": Role.FOCAL_POINT})
    assert "can do that" in room.says("ana", "report training It is mine.")

    send(room, "clerk", state="on-track", text="It came by mail.")
    assert list_readers(room, "report-trouble") == []
    send(room, "clerk", state="stalled")

    assert list_sent(room)[0].kind is UpdateKind.ENTERED
    assert "The secretariat entered this report on behalf of the group." in words(room.shown("update:1").body)
    assert list_readers(room, "report-trouble") == ["eve"]


@pytest.mark.parametrize(("group", "acts"), [("training", 1), ("procurement", 0)])
def test_a_report_entered_by_a_secretary_counts_only_for_the_leads_organisation(
    room: Room, group: str, acts: int
) -> None:
    room.reports("clerk", "It came by mail.", group)
    (report,) = list_sent(room)

    assert "clerk · Secretariat · " in room.says("ana", f"updates {group}")
    assert len(room.office.do(lambda tx: tx.standings.list_acts(report.group_id, report.posted_at))) == acts


def test_nothing_to_report_is_listed_but_does_not_replace_the_latest_update(room: Room) -> None:
    room.says("lead", "update training We met.")
    room.office.now += DAY

    assert "“Nothing to report” next to your name" in room.says("ana", "no-news training")

    assert "Nothing to report." in room.says("bob", "updates training")
    for card in (room.says("bob", "show training everything"), room.says("bob", "join training")):
        assert "We met." in card
        assert "othing to report" not in card


def test_those_who_have_not_written_for_four_weeks_are_proposed_person_by_person(room: Room) -> None:
    add_eve(room, {"training": Role.REPRESENTATIVE})
    room.office.joins("bob", Role.REPRESENTATIVE)  # a colleague of Ana and of the lead
    room.says("eve", "update We met.")
    room.office.now += DAY
    room.says("ana", "update We met too.")
    room.office.now += 27.5 * DAY

    question = room.office.chats("lead", "ask for news training")

    assert "from: bob (Blue Ridge Relief), eve (Blue River)" in words(question.body)[0]
    assert list_readers(room, "news-asked") == []
    room.office.presses("lead", question, "Request updates")
    assert list_readers(room, "news-asked") == ["bob", "eve"]


def test_a_lead_chooses_people_and_adds_a_sentence(room: Room) -> None:
    add_eve(room, {"training": Role.REPRESENTATIVE})
    room.says("ana", "update We met.")
    room.office.now += DAY
    form = as_form(room.office.presses("lead", expect(show_request(room, "update")), "Request updates"))
    people = next(field for field in form.inputs if isinstance(field, Several))
    (eve, _), (ana, _) = people.options
    assert people.values == (eve,)
    assert save_form(room.office, "lead", form, to="").refused
    assert save_form(room.office, "lead", form, to="99999").refused

    save_form(room.office, "lead", form, to=ana, text="How was **Goma**?")

    assert list_readers(room, "news-asked") == ["ana"]
    room.office.now += DAY
    (request,) = (card for kind, _, card in room.office.do(deliver) if kind == "news-asked")
    assert request.title == "Any updates from Blue Ridge Relief for Training?"
    assert words(request.body)[0] == "How was Goma?"


def test_only_their_own_answer_ends_the_request_to_a_person(room: Room) -> None:
    room.office.joins("bob", Role.REPRESENTATIVE)
    room.office.confirms("lead", "ask for news training")

    room.says("bob", "update training We met.")
    assert show_request(room, "news-asked", "bob") is None
    room.office.chats("ana", expect(show_request(room, "news-asked", "ana")).buttons[1])

    assert show_request(room, "news-asked", "ana") is None


def test_each_person_is_asked_at_most_once_a_week(room: Room) -> None:
    room.office.confirms("lead", "ask for news training")
    room.office.now += 6 * DAY
    assert "has already been asked for updates this week" in room.says("lead", "ask for news training")

    add_eve(room, {"training": Role.REPRESENTATIVE})
    room.office.confirms("lead", "ask for news training")
    assert list_readers(room, "news-asked") == ["ana", "eve"]

    room.office.now += DAY
    room.office.confirms("lead", "ask for news training")
    assert list_readers(room, "news-asked") == ["ana", "ana", "eve"]


def test_a_lead_gets_the_form_if_everybody_has_written(room: Room) -> None:
    room.says("ana", "update We met.")

    form = open_form(room, typed="ask for news training")

    assert words(form.intro) == ["Everyone has posted an update in the last four weeks."]


def test_ten_weeks_before_a_meeting_members_are_asked_once_for_all_their_groups(room: Room) -> None:
    def forecast(tx: Transaction) -> list[tuple[str, int]]:
        planned = (p for p in forecast_prompts(tx, room.second.starts_at) if p.about == "any-news")
        return sorted((p.member.name, round((p.deadline - p.at) / (7 * DAY))) for p in planned)

    add_eve(room, {"training": Role.REPRESENTATIVE, "procurement": Role.REPRESENTATIVE})
    assert room.office.do(forecast) == []  # the first meeting is less than ten weeks away
    room.says("bob", "update Before the first meeting.")
    room.office.now = room.first.ends_at
    room.says("ana", "update After it.")

    assert room.office.do(forecast) == [("bob", 10), ("eve", 10)]


def test_reports_and_drafts_are_in_my_data_and_lose_the_name_of_somebody_who_is_erased(room: Room) -> None:
    def list_own(name: str) -> dict[str, str]:
        rows = room.office.do(lambda tx: [*tx.personal_data.list_rows(members[name].id)])
        return {row.table: str(row.values) for row in rows}

    members = {"lead": room.office.do(lambda tx: tx.people.find_by_name("lead")[0])}
    members["Zanele Dube"] = room.office.member("Zanele Dube")
    room.says("Zanele Dube", "join training")
    room.says("Zanele Dube", "update Training of trainers took place")
    send(room, state="on-track", text="Zanele Dube taught.", request="Thank Zanele Dube.")
    send(room, text="Zanele Dube taught twice.", keep="yes")
    assert "Training of trainers" in list_own("Zanele Dube")["update_drafts"]
    assert "Thank Zanele" in list_own("lead")["updates"]
    assert "twice" in list_own("lead")["report_drafts"]

    room.office.do(lambda tx: tx.erasures.schedule(members["Zanele Dube"].id, members["lead"].id, tx.now))
    room.office.forget()

    assert "update_drafts" not in list_own("Zanele Dube")
    assert "Zanele" not in str(list_own("lead"))


def test_the_start_page_has_the_news_of_ones_groups_and_settings_last(room: Room) -> None:
    room.says("lead", "update The **pilot** is finished.")
    room.says("bob", "update: Elsewhere.")

    start = room.office.chats("ana", "home everything")

    lines = words(start.body)
    assert lines.index("The pilot is finished.") < lines.index("About you")
    assert "Elsewhere" not in str(lines)
    assert {"Write an update", "Secretariat"} & {button.label for button in start.buttons} == {
        "Write an update"
    }
    assert "Open secretariat to-do list" in [
        button.label for button in room.office.chats("clerk", "home everything").buttons
    ]


def test_no_news_pressed_twice_is_noted_once(room: Room) -> None:
    for _ in range(2):
        room.says("ana", "no-news training")

    assert room.says("bob", "updates training").count("Nothing to report.") == 1


def test_a_lead_is_not_offered_to_ask_those_who_were_asked_this_week(room: Room) -> None:
    assert "ask for news" in list_commands(expect(show_request(room, "update")))
    room.office.confirms("lead", "ask for news training")

    assert "ask for news" not in list_commands(expect(show_request(room, "update")))


def test_nobody_is_asked_for_a_group_when_all_are_closed(room: Room) -> None:
    def close_all(tx: Transaction) -> None:
        for group in list_reporting_groups(tx):
            tx.groups.add_step(group.id, GroupStep(GroupState.CLOSED, tx.now))

    room.office.do(close_all)

    assert "No group needs to write a report" in room.office.says("ana", "report")


def test_a_guess_of_no_news_asks_also_if_there_is_nothing_to_note(room: Room) -> None:
    room.says("ana", "update training We met.")

    asked = room.office.chats("ana", "no, actually I abstain")

    assert asked.title == "Reply that you have nothing to report?"
