"""A short answer presses the button of a fresh proposal. Otherwise Plenary asks which question it answers."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.args import Args, split_command
from bot.domain.people.people import Platform
from bot.ports.messenger import EMAIL_CONNECTION
from bot.reply_json import encode_reply
from bot.views import Card
from tests.prompts.prompted import Coming, Prompted
from tests.rigs.office import Office, find_group

NEWS = "We trained 20 more storekeepers in Sokoto last week."


def says(prepared: Office, *lines: str) -> Card:
    """The answer to the last of these lines."""
    return [prepared.chats("delegate", line) for line in lines][-1]


def list_choices(office: Office, *numbers: int) -> list[str]:
    units = office.do(lambda tx: list(tx.votes.get(1).rule.units))
    return office.do(
        lambda tx: [b.choice for n in numbers for unit in units for b in tx.ballots.of_unit(n, unit)]
    )


def list_posted(office: Office) -> list[str]:
    updates = office.do(lambda tx: tx.updates.list_latest(find_group(tx).id, 9))
    return [update.text for update in updates if update.withdrawn_at is None]


@pytest.fixture
def chatting(tmp_path: Path) -> Iterator[Prompted]:
    """Lea leads Training, and Mia gets her messages in Slack."""
    with Prompted(tmp_path) as office:
        office.connect({(Platform.SLACK, "T1"): office.platform}, lambda: office.now.timestamp())  # noqa: PLW0108
        office.person("lea", "A", "delegate", roles=("lead",))
        office.person("mia", "B", "delegate")
        office.person("ben", "C", "delegate")
        office.chats("mia", "me")
        yield office


def ask_to_vote(office: Prompted) -> None:
    office.opens("Drop the evening course?")
    assert any(sent.user == "mia" and "evening course" in sent.text for sent in office.later(minutes=1))


def ask_for_news(office: Prompted) -> None:
    office.says("clerk", "meeting new Spring date 2027-01-12 09:00")
    office.does("lea", "ask for news training")
    assert any(sent.user == "mia" and "Any updates" in sent.text for sent in office.later(minutes=30))


@pytest.mark.parametrize("word", ["yes", "ok", "go ahead", "Oui", "yes please", "post", "post it", "👍"])
def test_yes_presses_the_button_of_a_proposal(prepared: Office, word: str) -> None:
    assert says(prepared, NEWS, "thanks", word).title == "Posted to Training"
    assert list_posted(prepared) == [NEWS]


@pytest.mark.parametrize("word", ["no", "no thanks"])
def test_no_drops_a_proposal(prepared: Office, word: str) -> None:
    proposal = says(prepared, NEWS)

    assert says(prepared, word).title == "Not posted"
    prepared.chats("delegate", proposal.buttons[0])
    assert list_posted(prepared) == []


def test_a_label_that_is_also_a_command_means_the_button_of_the_proposal(prepared: Office) -> None:
    says(prepared, NEWS)

    assert NEWS in repr(prepared.chats_form("delegate", "Edit"))


def test_yes_opens_the_draft_that_was_just_shown(prepared: Office) -> None:
    prepared.chats("lead", "motion training Do we meet on Monday?")

    assert "is open" in repr(prepared.chats("lead", "yes"))


def test_after_an_hour_yes_only_leads_to_the_button(prepared: Office) -> None:
    says(prepared, NEWS)
    prepared.now += timedelta(minutes=61)

    asked = says(prepared, "yes")

    assert asked.title == "Which question are you answering?"
    assert list_posted(prepared) == []
    prepared.chats("delegate", asked.buttons[0])
    assert list_posted(prepared) == [NEWS]


def test_yes_answers_neither_of_two_questions(chatting: Prompted) -> None:
    chatting.chats("mia", NEWS)
    ask_to_vote(chatting)

    asked = chatting.chats("mia", "yes")

    assert [button.label for button in asked.buttons] == ["Post", "Vote Yes"]
    assert list_choices(chatting, 1) == list_posted(chatting) == []


def test_a_typed_yes_does_not_confirm_withdrawing_an_update(prepared: Office) -> None:
    asked = says(prepared, "update: We met.", "withdraw 1", "yes", "yes", "Yes, withdraw it")
    assert list_posted(prepared) == ["We met."], asked

    prepared.chats("delegate", says(prepared, "withdraw 1", "yes").buttons[0])
    assert list_posted(prepared) == []


def test_a_second_press_on_a_proposal_does_nothing_more(prepared: Office) -> None:
    send = says(prepared, "contact Who books the room?").buttons[0]

    for _ in range(2):
        prepared.chats("delegate", send)
        prepared.now += timedelta(hours=1)

    assert prepared.do(lambda tx: [bool(tx.enquiries.get(number)) for number in (1, 2)]) == [True, False]


@pytest.mark.parametrize(
    ("number", "word", "choice"), [(1, "yes", "yes"), (1, "Non", "no"), (2, "B", "b"), (2, "Hanoi", "c")]
)
def test_a_choice_leads_to_the_button_of_the_vote_that_was_just_shown(
    prepared: Office, number: int, word: str, choice: str
) -> None:
    proposal = says(prepared, f"vote {number}", word)
    assert list_choices(prepared, 1, 2) == []

    prepared.chats("delegate", proposal.buttons[0])
    assert list_choices(prepared, 1, 2) == [choice]


@pytest.mark.parametrize("again", ["yes", "ok"])
def test_somebody_who_types_it_again_learns_how_to_vote(prepared: Office, again: str) -> None:
    assert says(prepared, "yes").title == "Vote Yes on behalf of Blue Ridge Relief?"

    assert "Press the button, or type" in repr(says(prepared, again))
    assert list_choices(prepared, 1) == []


@pytest.mark.parametrize("lines", [("yes",), ("agenda", "I vote yes"), ("agenda", "yes"), ("yes", "yes")])
def test_a_proposed_ballot_says_which_one_it_would_change(prepared: Office, lines: tuple[str, ...]) -> None:
    asked = says(prepared, "vote 1 no", *lines)

    assert asked.title == "Change your vote from No to Yes?"
    assert list_choices(prepared, 1) == ["no"]
    prepared.chats("delegate", asked.buttons[0])
    assert list_choices(prepared, 1) == ["yes"]


def test_yes_to_coming_asks_how(prepared: Office) -> None:
    assert "attend" in [button.command for button in says(prepared, "meeting", "yes").buttons]
    assert "online" in repr(says(prepared, "remote"))


def test_a_label_answers_the_only_open_question_and_otherwise_proposes(tmp_path: Path) -> None:
    with Coming(tmp_path) as office:
        office.connect({EMAIL_CONNECTION: office.platform}, lambda: office.now.timestamp())  # noqa: PLW0108 - it changes
        (ben,) = office.do(lambda tx: tx.people.find_by_name("ben"))
        office.do(lambda tx: tx.mailboxes.confirm(ben.id, "ben@example.org"))
        office.later(days=2)
        office.opens("Adopt it?")
        office.later(days=1)
        assert office.got("ben", "Are you coming")
        assert office.got("ben", "Adopt it?")

        assert office.asks("ben", *split_command("online"), is_addressed=False).is_question

        office.says("ben", "vote 1 yes")
        assert not office.asks("ben", *split_command("online"), is_addressed=False).is_question
        assert len(office.do(lambda tx: tx.sign_ups.registrations(1))) == 2


@pytest.mark.parametrize(
    "text", [NEWS, "Finished", "Note that the course is full", "we are away until Friday"]
)
def test_any_text_after_a_request_for_news_is_proposed_next_to_no_news(chatting: Prompted, text: str) -> None:
    ask_for_news(chatting)

    proposal = chatting.chats("mia", text)

    assert proposal.title == "Post this to Training?"
    assert text in repr(proposal)
    assert "Nothing to report" in [button.label for button in proposal.buttons]


def test_a_wish_after_a_request_for_news_is_offered_too(chatting: Prompted) -> None:
    ask_for_news(chatting)

    proposal = chatting.chats("mia", "heading to the field until 15 March")

    assert "away" in [button.command for button in proposal.buttons]


@pytest.mark.parametrize("words", ["no news", "nothing to report", "rien à signaler"])
def test_no_news_answers_the_request_for_news(chatting: Prompted, words: str) -> None:
    ask_for_news(chatting)

    assert chatting.chats("mia", words).title == "Noted: nothing to report"


@pytest.mark.parametrize(("then", "times"), [("agenda", 1), ("yes", 0), ("no", 0), ("no news", 0)])
def test_a_text_that_is_not_posted_is_proposed_once_more(chatting: Prompted, then: str, times: int) -> None:
    ask_for_news(chatting)
    chatting.chats("mia", "We met.")
    chatting.chats("mia", NEWS)
    chatting.chats("mia", then)

    assert not [sent for sent in chatting.later(hours=20) if "not been posted yet" in sent.text]
    again = [sent for sent in chatting.later(days=4) if "not been posted yet" in sent.text]
    assert [NEWS in repr(sent.card) for sent in again] == [True] * times


@pytest.mark.slow
def test_a_new_request_for_news_does_not_bring_back_an_old_unposted_text(chatting: Prompted) -> None:
    ask_for_news(chatting)
    chatting.chats("mia", NEWS)
    chatting.later(days=4)
    (proposal,) = chatting.list_current("mia", "not been posted yet")
    assert NEWS in repr(proposal.card)
    chatting.later(days=12)

    chatting.does("lea", "ask for news training")

    assert any(sent.user == "mia" and "Any updates" in sent.text for sent in chatting.later(days=1))
    (proposal,) = chatting.list_current("mia", "not been posted yet")
    assert proposal.card.title == "No further action is needed"


def test_a_question_does_not_continue_an_unposted_answer(chatting: Prompted) -> None:
    ask_for_news(chatting)
    chatting.chats("mia", NEWS)

    proposal = chatting.chats("mia", "Does anybody know a forwarder in Niamey?")

    assert "Niamey" in repr(proposal)
    assert NEWS not in repr(proposal)


def test_several_lines_after_a_request_for_news_are_one_proposal(chatting: Prompted) -> None:
    ask_for_news(chatting)
    chatting.chats("mia", NEWS)

    proposal = chatting.chats("mia", "12 were local")

    (again,) = (sent.card for sent in chatting.later(days=4) if "not been posted yet" in sent.text)
    for card in (proposal, again):
        assert NEWS in repr(card)
        assert "12 were local" in repr(card)


def test_a_statement_answers_the_form_for_an_update(prepared: Office) -> None:
    prepared.says("delegate", "join procurement")
    prepared.asks("delegate", "update", Args.from_button("procurement"))

    assert "Post this to Procurement?" in prepared.says("delegate", "We talked with Mekong Bridge.")
    prepared.says("delegate", "yes")
    assert "We talked with" in prepared.says("delegate", "updates procurement")


def test_a_doubtful_ok_accepts_nothing(prepared: Office) -> None:
    says(prepared, f"update {NEWS}", "ok?")

    assert list_posted(prepared) == []


def test_no_after_a_request_for_news_is_no_vote(chatting: Prompted) -> None:
    ask_to_vote(chatting)
    ask_for_news(chatting)

    assert chatting.chats("mia", "no").buttons[0].command == "no-news"


@pytest.mark.parametrize(
    ("who", "line", "meanwhile", "new"),
    [
        ("lead", "cancel call 1", "move call 1 2026-09-17 14:00", "2026-09-17"),
        ("secretary", "meeting 1 date 28 October?", "meeting 1 date 2026-11-04", "2026-11-04"),
        (
            "lead",
            "set up a call on 18 Sept 10:00",
            "call training 2026-09-18 10:00-12:00",
            "After this change",
        ),
    ],
)
def test_a_question_that_is_no_longer_true_is_asked_again(
    prepared: Office, who: str, line: str, meanwhile: str, new: str
) -> None:
    prepared.does("lead", "call training 2026-09-10 14:00 https://meet.example.org/a")
    question = prepared.asks(who, *split_command(line), is_addressed=False)
    assert question.is_question
    prepared.does("secretary", meanwhile)

    again = prepared.agrees(who, question)

    assert again.is_question
    assert new in encode_reply(again)
    assert not prepared.agrees(who, again).is_question


def test_cancelling_a_planned_absence_names_its_days(prepared: Office) -> None:
    prepared.says("delegate", "away from 2026-09-21 until 2026-09-25")

    assert "2026-09-21" in prepared.says("delegate", "back")


def test_a_question_about_a_period_from_now_stays_true_while_the_reader_thinks(prepared: Office) -> None:
    question = prepared.asks("delegate", *split_command("I am off for 3 days"), is_addressed=False)
    assert question.is_question
    prepared.now += timedelta(minutes=3)

    assert not prepared.agrees("delegate", question).is_question


@pytest.mark.parametrize(("words", "times"), [("Yes, I will come in person", 0), (NEWS, 1)])
def test_words_that_led_to_a_sign_up_are_not_proposed_as_news(
    chatting: Prompted, words: str, times: int
) -> None:
    ask_for_news(chatting)
    chatting.chats("mia", words)

    chatting.chats("mia", "attend 1 in")

    assert sum("not been posted yet" in sent.text for sent in chatting.later(days=4)) == times
