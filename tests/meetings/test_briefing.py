"""Backgrounds and papers, and the briefing that shows them with the reports."""

from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from adapters.mail.render import EmailRenderer, RenderedEmail
from bot.domain.backgrounds import Background, BackgroundSubject, Paper, parse_papers
from bot.domain.expecting import expect
from bot.domain.groups.updates import ReportContent, ReportState, UpdateKind
from bot.domain.meetings.agenda import Item, ItemKind, ItemState, schedule_items
from bot.domain.meetings.sessions import Session, Sitting
from bot.domain.refusal import Refusal
from bot.facts.agenda import list_agenda_items
from bot.facts.automatic_items import add_automatic_items
from bot.meetings.cards.briefing import AgendaLine, Briefing, collect_briefing
from bot.meetings.cards.briefing_message import adapt_briefing_for_email
from bot.ports import Transaction
from tests.elections.electing import Harbour
from tests.rigs.office import NOW, WORDS, find_group
from tests.rigs.room import Room

LINK = "https://files.example.org/customs.pdf"


def report(room: Room, slug: str, text: str, state: ReportState) -> None:
    def add(tx: Transaction) -> None:
        group = find_group(tx, slug)
        (lead,) = tx.people.find_by_name("lead")
        author = lead.id, room.office.home(tx).id
        update = tx.updates.add(group.id, *author, text, room.first.id)
        tx.updates.make_report(update.id, ReportContent(text, state), UpdateKind.REPORT, *author)
        add_automatic_items(tx, room.first.id)

    room.office.do(add)


def read_briefing(room: Room) -> Briefing:
    return room.office.do(lambda tx: collect_briefing(tx, room.first, WORDS("en"), "http://x.test"))


def test_groups_that_need_help_come_first_and_those_without_a_report_last(room: Room) -> None:
    report(room, "preparedness", "The strategy is ready.", ReportState.ON_TRACK)
    report(room, "training", "Two donors disagree.", ReportState.NEEDS_HELP)
    room.says("bob", "update procurement Prices fell.")

    topics = {topic.title: topic for topic in read_briefing(room).reports}

    assert [topic.label for topic in topics.values()][:3] == ["Needs help", "On track", "No report"]
    assert "1 update from group members" in str(topics["Procurement"].byline)
    assert "2 reports. Needs help: Training." in room.says("ana", "briefing")


def test_the_mail_has_the_agenda_and_keeps_lists(room: Room) -> None:
    report(room, "training", "We need:\n\n- tents\n- fuel", ReportState.ON_TRACK)
    l10n = WORDS("en")

    def write(tx: Transaction) -> RenderedEmail:
        (reader,) = tx.people.find_by_name("lead")
        card = adapt_briefing_for_email(
            tx, expect(tx.meetings.get(room.first.id)), reader, l10n.card("Briefing"), l10n
        )
        return EmailRenderer(WORDS, "https://x.test", "UTC").render_email(card)

    mail = room.office.do(write)

    agenda = [f"{number}. {slot.title}" for number, slot in enumerate(read_briefing(room).agenda, 1)]
    assert "Agenda\n\n" + "\n".join(agenda) in mail.text
    assert mail.html.count("<li") == len(agenda) + 2


def test_a_hidden_report_is_not_in_the_briefing(room: Room) -> None:
    room.reports("lead", "It names somebody.")

    room.office.confirms("clerk", "hide update 1 It names a private person.")

    briefing = read_briefing(room)
    assert [topic.label for topic in briefing.reports if topic.title == "Training"] == ["No report"]
    assert "It names" not in repr(briefing)


def test_a_draft_is_in_the_briefing_only_once_it_is_handed_in(room: Room) -> None:
    room.says("lead", "motion plenary “Adopt the plan?”")
    room.says("lead", "background vote 1 It costs nothing.")
    assert read_briefing(room).votes == []
    assert "Vote 1 was not found" in room.says("ana", "background vote 1 It costs a lot.")

    room.says("lead", "hand in 1")

    (vote,) = read_briefing(room).votes
    assert (vote.title, vote.background.text) == ("Adopt the plan?", "It costs nothing.")


def test_the_background_of_a_vote_is_fixed_when_it_opens_and_goes_with_it_if_it_runs_again(
    room: Room,
) -> None:
    room.office.appoints("ana")
    room.office.signs_up("ana")
    room.says("chair", "motion plenary “Adopt the plan?”")
    form = {
        "about": "vote",
        "number": "1",
        "save": "yes",
        "text": "It is **free**.",
        "papers": f"Plan: {LINK}",
    }
    room.office.fills("chair", "background", form)
    room.says("chair", "open 1")

    assert "can no longer be edited" in room.office.fills("chair", "background", form | {"papers": ""})
    assert "It is free.\nPlan (files.example.org)" in room.says("ana", "vote 1")

    room.office.fills("chair", "void", {"vote": "1", "reason": "Too early.", "sure": "yes"})
    room.office.does("chair", "rerun 1 Now.")
    kept = room.office.do(lambda tx: tx.backgrounds.get(BackgroundSubject.VOTE, 2))
    assert kept == Background("It is **free**.", (Paper(LINK, "Plan"),))


def test_a_paper_becomes_an_item_that_its_proposer_describes_until_the_agenda_closes(room: Room) -> None:
    for _ in range(2):
        assert "proposed for the agenda" in room.says("ana", f"paper {LINK} Customs delays")
    place = len(room.office.do(lambda tx: list_agenda_items(tx, room.first)))
    room.says("ana", f"background item {place} It takes nine days.")
    assert "can do that" in room.says("bob", f"background item {place} It does not.")
    room.office.fills("clerk", "freeze", {"meeting": "1", "sure": "yes"})
    titles = [item.title for item in room.office.do(lambda tx: list_agenda_items(tx, room.first))]
    place = titles.index("Customs delays") + 1

    assert "It is too late" in room.says("ana", f"background item {place} Ten days.")
    assert "It is too late" in room.says("ana", f"paper {LINK}2 Fuel prices")
    (topic,) = read_briefing(room).items
    assert topic.background == Background("It takes nine days.", (Paper(LINK, "Customs delays"),))


def close_agendas(room: Room, *meetings: str) -> None:
    for meeting in meetings:
        room.office.fills("clerk", "freeze", {"meeting": meeting, "sure": "yes"})


def test_closed_agendas_refuse_a_paper_before_its_form_opens(room: Room) -> None:
    assert "New agenda item" in room.says("ana", "paper")

    close_agendas(room, "1", "2")

    assert "It is too late" in room.says("ana", "paper")
    assert "New agenda item" in room.says("clerk", "paper")


def test_the_form_for_a_paper_chooses_the_first_meeting_whose_agenda_is_open(room: Room) -> None:
    close_agendas(room, "1")

    form = room.says("ana", "paper")

    assert "value='2'" in next(line for line in form.splitlines() if "name='meeting'" in line)


def test_a_closed_agenda_still_takes_a_paper_for_the_senders_vote_but_no_new_item(room: Room) -> None:
    room.says("lead", "motion plenary “Adopt the plan?”")
    room.says("lead", "hand in 1")
    (item,) = (one for one in room.office.do(lambda tx: list_agenda_items(tx, room.first)) if one.member_id)
    room.office.do(lambda tx: tx.agenda.change(item.id, state=ItemState.ACCEPTED.value))
    close_agendas(room, "1", "2")

    form = room.says("lead", "paper")

    assert "Adopt the plan?" in form
    assert "New agenda item" not in form
    assert "optional=False" in next(line for line in form.splitlines() if "Agenda item" in line)
    paper = {"link": LINK, "title": "Plan"}
    assert "It is too late" in room.office.fills("lead", "paper", {"item": "0", **paper})
    assert "papers saved" in room.office.fills("lead", "paper", {"item": str(item.id), **paper})


def test_the_agenda_of_the_briefing_marks_an_item_until_it_is_accepted(room: Room) -> None:
    room.says("ana", "item Fleet")
    assert [slot.title for slot in read_briefing(room).agenda] == ["Fleet (proposed for the agenda)"]

    room.says("clerk", "item 1 accept")

    assert [slot.title for slot in read_briefing(room).agenda] == ["Fleet"]


def test_a_draft_vote_is_marked_as_proposed_until_it_is_accepted(room: Room) -> None:
    room.says("lead", "motion plenary “Adopt the plan?”")
    assert "Draft 1 (proposed for the agenda)" in room.says("lead", "hand in 1")
    titles = [line.title for line in read_briefing(room).agenda]
    assert [title for title in titles if "proposed" in title] == ["Adopt the plan? (proposed for the agenda)"]

    room.says("clerk", f"item {titles.index('Adopt the plan? (proposed for the agenda)') + 1} accept")

    assert "Draft 1 (on the agenda)" in room.says("lead", "drafts 1")
    assert "Adopt the plan?" in [line.title for line in read_briefing(room).agenda]


def test_the_form_begins_with_what_is_stored_and_can_empty_it(room: Room) -> None:
    room.says("clerk", "background meeting 1 Welcome to Rome.")
    assert "Welcome to Rome." in room.says("ana", "briefing")
    assert "Welcome to Rome." in room.says("clerk", "background meeting 1")

    room.office.fills("clerk", "background", {"about": "meeting", "number": "1", "save": "yes", "text": ""})

    assert not read_briefing(room).introduction


@pytest.mark.parametrize(
    "papers",
    ["Slides", f"{LINK} {LINK}2", "Slides ftp://example.org/a", "\n".join(f"{LINK}{n}" for n in range(11))],
)
def test_papers_that_cannot_be_kept_as_written_are_refused(papers: str) -> None:
    with pytest.raises(Refusal):
        parse_papers(papers)


def test_the_secretariat_accepts_several_items_at_once_and_gives_one_its_time(room: Room) -> None:
    for title in ("Fleet", "Fuel", "Customs"):
        room.says("ana", f"item {title}")

    room.says("clerk", "item 1,3 accept")
    room.says("clerk", "item 2 lasts 20")

    items = room.office.do(lambda tx: list_agenda_items(tx, room.first))
    assert [(item.state, item.minutes) for item in items] == [
        (ItemState.ACCEPTED, None), (ItemState.PROPOSED, 20), (ItemState.ACCEPTED, None),
    ]  # fmt: skip


def test_an_item_that_does_not_fit_begins_the_next_session_and_no_time_is_guessed() -> None:
    start = datetime(2026, 10, 20, 12, tzinfo=UTC)
    hour = timedelta(hours=1)
    days = enumerate((start, start + 24 * hour), 1)
    sessions = [Session(number, 1, Sitting(at, at + hour, "UTC"), "", 0, at) for number, at in days]
    items = [
        Item(number, 1, "", ItemKind.DISCUSSION, ItemState.ACCEPTED, number, start, minutes=minutes)
        for number, minutes in enumerate((30, 45, None, 10))
    ]

    assert schedule_items(items, sessions) == {0: start, 1: start + 24 * hour, 2: start + 24.75 * hour}


def test_an_election_is_in_the_briefing_of_its_own_meeting_while_people_can_be_nominated(
    tmp_path: Path,
) -> None:
    def list_topics(title: str) -> list[str]:
        def collect(tx: Transaction) -> Briefing:
            meeting = next(meeting for meeting in tx.meetings.all() if meeting.title == title)
            return collect_briefing(tx, meeting, WORDS("en"), "")

        return [topic.label for topic in harbour.do(collect).votes]

    with Harbour(tmp_path, "ab") as harbour:
        harbour.call("crew until “in 2d” as plain", "a")
        assert list_topics("soon") == ["Election"]
        assert list_topics("much later") == []

        harbour.later(days=2)

        assert list_topics("soon") == []


def test_a_report_in_the_briefing_names_its_author(room: Room) -> None:
    room.reports("lead", "Two modules are done.")

    assert read_briefing(room).reports[0].byline[0] == "lead"


def test_an_endorsement_in_the_briefing_links_to_the_output(room: Room) -> None:
    room.says("lead", f"output training “Customs guide” {LINK}")
    room.says("lead", "motion global-meeting “Endorse the guide?” as endorsement on “Customs guide”")
    room.says("lead", "hand in 1")

    (vote,) = read_briefing(room).votes

    assert [paper.url for paper in vote.background.papers] == [LINK]


def test_an_agenda_can_begin_with_an_item_that_has_no_time() -> None:
    proposed = AgendaLine("Customs delays", None, "", 0)

    briefing = Briefing(Background(), (), (), (), [proposed], NOW)

    assert briefing.list_days("UTC") == [(NOW, [("", proposed)])]
