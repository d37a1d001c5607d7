"""A new version appears while a vote on an earlier one has not opened."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.domain.expecting import expect
from bot.domain.meetings.agenda import Item
from bot.domain.votes.votes import VoteState
from bot.facts.routine import find_vote_item
from bot.notifications.notification import RenderContext
from bot.ports import Transaction
from bot.views import Card
from bot.votes.cards.version_choice import NewerVersionPublished
from tests.rigs.office import WORDS
from tests.rigs.outgoing import deliver
from tests.rigs.reading import lines
from tests.rigs.timely import Timely
from tests.votes.versions import (
    TITLE,
    ask_for_endorsement,
    attach_file,
    get_vote,
    hand_in,
    open_at_meeting,
    publish,
)

pytestmark = pytest.mark.slow

ABOUT_FIRST = "refers to version 1"
NEWER = "This vote is on version 1, but version 2 is now available."


@pytest.fixture
def planned(publishers: Timely) -> Timely:
    """Vote 1 about version 1 is on the agenda."""
    ask_for_endorsement(publishers, publish(publishers, "https://example.org/draft"))
    return publishers


def list_questions(office: Timely, name: str) -> list[Card]:
    cards = (card for _, _, card in office.do(lambda tx: deliver(tx, only=name)))
    return [card for card in cards if " refers to version " in card.title]


def receive_question(office: Timely, name: str = "Ana") -> Card:
    (question,) = list_questions(office, name)
    return question


def redraw(office: Timely, name: str = "Ana", version: int = 2) -> Card:
    """What the question about this version shows now."""

    def render(tx: Transaction) -> Card:
        (reader,) = tx.people.find_by_name(name)
        ctx = RenderContext(tx, reader, WORDS("en"), "", "key", tx.now, tx.now, tx.now)
        question = NewerVersionPublished(1, version)
        return expect(question.render(ctx) or question.render_expired(ctx))

    return office.do(render)


def list_labels(card: Card) -> list[str]:
    return [button.label for button in card.buttons]


def has_task(office: Timely) -> bool:
    return "refers to version" in office.reads("Sam", "secretariat")


def get_item(office: Timely) -> Item:
    vote = get_vote(office)
    return expect(office.do(lambda tx: find_vote_item(tx.agenda.of_meeting(1), vote)))


def test_the_leads_are_asked_and_the_secretariat_has_a_task(planned: Timely) -> None:
    assert not has_task(planned)
    day = planned.now + timedelta(weeks=4)

    receipt = publish(planned)

    own = receive_question(planned)
    assert own.title == f"The vote on {day.day} {day:%B} refers to version 1"
    assert f"You have just published version 2 of “{TITLE}”." in lines(own)
    assert list_labels(own) == ["Vote on version 2", "Keep version 1"]
    assert f"Training has published version 2 of “{TITLE}”." in lines(receive_question(planned, "Ben"))
    assert list_questions(planned, "Cleo") == list_questions(planned, "Sam") == []
    assert own.title in lines(receipt)
    assert "Request endorsement" not in list_labels(receipt)
    assert has_task(planned)


def test_publishing_on_the_web_offers_to_switch_or_keep_the_version(planned: Timely) -> None:
    answer = planned.reads("Ana", f"output training “{TITLE}”", is_sure=True)

    assert "[switch-version 1 2] [keep-version 1 2]" in answer


def test_a_secretary_who_publishes_is_asked_too(planned: Timely) -> None:
    publish(planned, name="Sam")

    assert [len(list_questions(planned, name)) for name in ("Sam", "Ana")] == [1, 1]


def test_switching_keeps_the_number_the_item_and_the_background(planned: Timely) -> None:
    planned.says("Ana", "background vote 1 We tested it in Goma.")
    item = get_item(planned)
    publish(planned)

    answer = planned.presses("Ben", receive_question(planned, "Ben"), "Vote on version 2")

    assert answer.title.endswith("refers to version 2")
    rule = get_vote(planned).rule
    assert rule.subject == "output:1:2"
    assert dict(rule.question)["en"] == f"Endorse “{TITLE}”, version 2?"
    assert len(rule.question) > 1
    assert all("2" in text for _, text in rule.question)
    assert get_item(planned) == item
    assert "We tested it in Goma." in planned.reads("Ana", "drafts 1")
    assert not has_task(planned)
    assert "The vote is on version 2." in lines(redraw(planned))
    assert "Request endorsement" not in list_labels(planned.chats("Ana", "outputs training"))
    open_at_meeting(planned)
    assert "is now available" not in planned.reads("Ana", "vote 1")


def test_a_typed_question_keeps_its_words_and_gets_the_new_number_and_link(publishers: Timely) -> None:
    publishers.says("Ana", "output training “Kit v1” https://example.org/old")
    question = "Endorse Version 1 of Kit v1 for 1 year? https://example.org/old"
    hand_in(publishers, publishers.chats("Ana", f"motion plenary “{question}” as endorsement on 1"))
    publishers.says("Ana", "translate 1 fr “Approuver la version 1 pour 1 an ?”")
    item = get_item(publishers)
    publishers.do(lambda tx: tx.agenda.change(item.id, title="The kit, v1"))
    publishers.confirms("Ana", "output training “Kit v1” https://example.org/new")

    publishers.says("Ana", "switch-version 1")

    assert dict(get_vote(publishers).rule.question) == {
        "en": "Endorse Version 2 of Kit v1 for 1 year? https://example.org/new",
        "fr": "Approuver la version 2 pour 1 an ?",
    }
    assert get_item(publishers).title == "The kit, v2"


def test_keeping_the_old_version_ends_the_task_until_the_next_version(planned: Timely) -> None:
    publish(planned)

    planned.presses("Ana", receive_question(planned), "Keep version 1")

    assert get_vote(planned).rule.subject == "output:1:1"
    assert not has_task(planned)
    assert not redraw(planned, "Ben").buttons
    planned.says("Ana", "redraft 1 “Endorse the guide now?”")
    assert dict(get_vote(planned).rule.question)["en"] == "Endorse the guide now?"
    assert not has_task(planned)
    publish(planned)
    assert has_task(planned)
    assert list_labels(receive_question(planned)) == ["Vote on version 3", "Keep version 1"]


def test_the_secretariat_decides_in_its_task(planned: Timely) -> None:
    publish(planned)

    planned.presses("Sam", planned.chats("Sam", "secretariat everything"), "Vote on version 2")

    assert get_vote(planned).rule.subject == "output:1:2"


def test_a_member_who_does_not_lead_the_group_decides_nothing(planned: Timely) -> None:
    publish(planned)

    for command in ("switch-version 1", "keep-version 1"):
        assert "Only the lead or co-lead of Training" in planned.reads("Cleo", command)

    assert has_task(planned)


def test_only_the_secretariat_switches_once_the_agenda_has_closed(planned: Timely) -> None:
    publish(planned)
    question = receive_question(planned)
    planned.does("Sam", "freeze 1")

    pressed = lines(planned.presses("Ana", question, "Vote on version 2"))
    edited = planned.reads("Ana", "redraft 1 on 1")

    for answer in (pressed, edited, lines(redraw(planned))):
        assert "only the secretariat can switch" in answer
        assert "Secretariat contacts: Sam." in answer
    assert list_labels(redraw(planned)) == ["Contact the secretariat", "Keep version 1"]
    assert get_vote(planned).rule.subject == "output:1:1"
    planned.says("Sam", "switch-version 1")
    assert get_vote(planned).rule.subject == "output:1:2"


def test_the_secretaries_get_the_question_if_only_they_can_switch(planned: Timely) -> None:
    planned.does("Sam", "freeze 1")

    publish(planned)

    assert list_labels(receive_question(planned, "Sam")) == ["Vote on version 2", "Keep version 1"]


def test_without_a_decision_the_vote_opens_on_the_earlier_version_and_says_so(planned: Timely) -> None:
    publish(planned)
    question = receive_question(planned)

    open_at_meeting(planned)

    assert NEWER in planned.reads("Ana", "vote 1")
    planned.later(hours=2)
    assert NEWER in planned.told("Ana")
    assert not has_task(planned)
    assert not redraw(planned).buttons
    for label in list_labels(question):
        assert "has already opened with version 1" in planned.presses("Ana", question, label).title
    assert get_vote(planned).rule.subject == "output:1:1"


def test_an_open_vote_never_changes(planned: Timely) -> None:
    open_at_meeting(planned)
    before = get_vote(planned)

    receipt = publish(planned)

    assert "Vote 1 is already open and still applies to version 1." in lines(receipt)
    assert list_questions(planned, "Ana") == []
    assert "has already opened with version 1" in planned.reads("Sam", "switch-version 1")
    assert get_vote(planned) == before


def test_a_scheduled_vote_can_be_switched_and_still_opens(planned: Timely) -> None:
    planned.does("Sam", "open 1")
    assert get_vote(planned).state is VoteState.SCHEDULED
    publish(planned)

    planned.presses("Ana", receive_question(planned), "Vote on version 2")

    planned.later(weeks=4)
    assert (get_vote(planned).state, get_vote(planned).rule.subject) == (VoteState.OPEN, "output:1:2")


@pytest.mark.parametrize("label", ["Vote on version 2", "Keep version 1"])
def test_an_old_button_decides_nothing_about_a_third_version(planned: Timely, label: str) -> None:
    publish(planned)
    question = receive_question(planned)
    publish(planned)

    answer = planned.presses("Ana", question, label)

    assert answer.title == "The latest version is now version 3"
    assert has_task(planned)
    assert "has published version 3" in lines(redraw(planned))
    planned.presses("Ana", answer, "Vote on version 3")
    assert get_vote(planned).rule.subject == "output:1:3"


def test_keeping_comes_too_late_after_a_switch(planned: Timely) -> None:
    publish(planned)
    question = receive_question(planned)
    planned.says("Ben", "switch-version 1")

    assert planned.presses("Ana", question, "Keep version 1").title == "The vote is on version 2"


def test_the_question_ends_with_its_item_and_comes_back_with_it(planned: Timely) -> None:
    publish(planned)
    question = receive_question(planned)
    item_id = str(get_item(planned).id)

    planned.chats("Sam", replace(question.buttons[0], command="item", args=(item_id, "drop")))

    assert not has_task(planned)
    assert "no longer on any meeting’s agenda" in lines(redraw(planned))
    assert "no longer on any meeting’s agenda" in planned.presses("Ana", question, "Vote on version 2").title
    planned.chats("Sam", replace(question.buttons[0], command="item", args=(item_id, "accept")))
    assert has_task(planned)


def test_the_question_ends_with_a_discarded_draft(planned: Timely) -> None:
    publish(planned)
    question = receive_question(planned)

    planned.confirms("Ana", "discard 1")

    assert not has_task(planned)
    assert planned.presses("Ana", question, "Vote on version 2").title == "This vote has been cancelled"


def test_a_vote_is_not_switched_to_a_version_that_has_its_own(planned: Timely) -> None:
    publish(planned)
    hand_in(planned, planned.chats("Ana", "motion plenary “Endorse the new one?” as endorsement on 1"))

    assert "already includes a separate vote on version 2" in planned.reads("Sam", "switch-version 1")
    assert "already includes a separate vote on version 2" in planned.reads("Sam", "secretariat")


def test_only_its_mover_hears_of_a_private_draft_until_it_is_handed_in(publishers: Timely) -> None:
    preview = publishers.presses("Ana", publish(publishers), "Request endorsement")

    receipt = publish(publishers, name="Ben")

    assert ABOUT_FIRST not in lines(receipt)
    assert list_questions(publishers, "Ben") == []
    assert "Vote 1 was not found" in publishers.reads("Ben", "switch-version 1")
    assert receive_question(publishers).title == "Draft 1 refers to version 1"
    assert not has_task(publishers)
    handed_in = publishers.presses("Ana", preview, "Add vote to agenda")
    assert NEWER in lines(handed_in)
    assert "Vote on version 2" in list_labels(handed_in)
    assert ABOUT_FIRST in receive_question(publishers, "Ben").title
    assert has_task(publishers)


def test_an_old_request_for_endorsement_leads_to_the_new_version(publishers: Timely) -> None:
    receipt = publish(publishers)
    publish(publishers)

    answer = publishers.presses("Ana", receipt, "Request endorsement")

    assert answer.title == "Version 2 has replaced version 1"
    assert "version 2" in publishers.presses("Ana", answer, "Request endorsement").title


def test_choosing_the_new_version_in_the_form_also_changes_the_question(planned: Timely) -> None:
    publish(planned)

    planned.says("Ana", "redraft 1 on 1")

    assert dict(get_vote(planned).rule.question)["en"] == f"Endorse “{TITLE}”, version 2?"


def test_the_question_warns_if_only_the_earlier_version_has_a_file(planned: Timely) -> None:
    planned.do(lambda tx: attach_file(tx, "output:1:1", b"draft"))

    publish(planned)

    assert "Version 2 has no attachment." in lines(redraw(planned))
    planned.do(lambda tx: attach_file(tx, "output:1:2", b"final"))
    assert "no attachment" not in lines(redraw(planned))


def test_a_new_mandate_asks_the_same_question(publishers: Timely) -> None:
    hand_in(
        publishers,
        publishers.chats("Ana", "motion plenary “Endorse the mandate?” as endorsement on training"),
    )
    publishers.fills(
        "Ana", "amend", {"group": "training", "objectives": "Train 100 people", "end": "2028-12-31"}
    )

    assert "This version of the mandate is now in force" in publishers.does(
        "Sam", "adopt training under “Decision 4”"
    )

    question = receive_question(publishers)
    assert "Version 2 of the Training mandate is now in force." in lines(question)
    publishers.presses("Ana", question, "Vote on version 2")
    assert get_vote(publishers).rule.subject == "mandate:training:2"
