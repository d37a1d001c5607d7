"""A line that is nearly a command keeps each of its values, in the right place."""

import pytest

from bot.args import Args, split_command
from tests.rigs.office import Office, as_card, as_form, read_untouched
from tests.typed.stage import Stage


def open_first_form(stage: Stage, line: str) -> dict[str, str]:
    button = as_card(stage.types("secretary", line).reply.view).buttons[0]
    form = stage.office.asks("secretary", button.command, Args.from_button(*button.args)).view
    return read_untouched(as_form(form))


@pytest.mark.parametrize(
    ("line", "until"),
    [
        ("extend vote 1 until 20 September because many travel", "20"),
        ("prolonger le vote 1 jusqu'au 20 septembre parce que beaucoup voyagent", "20"),
        ("cancel vote 1 because it has a typo", ""),
        ("extend vote 1 by 2 days because he answers on Friday", "2 days"),
        ("cancel vote 1, we had 3 complaints that it is unclear", ""),
        ("cancel vote 1, nobody voted since Monday", ""),
        ("cancel the charter vote because Eva gave us one", ""),
        ("give the charter vote 3 more days", "3 more days"),
        ("extend vote 1 by 2 days because of the strike", "2 days"),
        ("extend vote 1 by 2 days parce qu’il pleut", "2 days"),
        ("close vote 1 because everyone has voted", ""),
    ],
)
@pytest.mark.usefixtures("closable_votes")
def test_a_sentence_about_a_vote_keeps_its_date_and_is_the_reason(
    stage: Stage, line: str, until: str
) -> None:
    fields = open_first_form(stage, line)

    assert fields["vote"] == "1"
    assert fields["reason"] == line
    assert until in fields.get("until", "").replace("2026", "")


@pytest.mark.parametrize("text", ["Book the room", "Ana Reyes books the room by 12 October"])
def test_the_text_after_a_command_and_a_colon_fills_its_form(stage: Stage, text: str) -> None:
    assert open_first_form(stage, f"action: {text}")["text"] == text


def test_a_sentence_about_a_new_meeting_keeps_its_title_and_date(stage: Stage) -> None:
    fields = open_first_form(stage, "plan meeting “Autumn forum” 20 November 2027 09:00")

    assert (fields["title"], fields["date"]) == ("Autumn forum", "2027-11-20 09:00-13:00")


def test_a_call_whose_time_cannot_be_read_keeps_its_values(stage: Stage) -> None:
    line = "call procurment Friday 15:00 every 2 weeks https://meet.test/p Tenders in May"

    fields = open_first_form(stage, line)

    assert (fields["date"], fields["repeat"]) == ("procurment Friday 15:00", "2-weeks")
    assert (fields["link"], fields["topic"]) == ("https://meet.test/p", "Tenders in May")


def test_an_address_ends_the_text_of_an_action(stage: Stage) -> None:
    plain = stage.types("secretary", "action Book the room ana@example.org 2026-10-01", is_addressed=True)

    assert plain.changed
    assert plain.text == stage.types("secretary", "action “Book the room” ana@example.org 2026-10-01").text


@pytest.mark.parametrize(
    ("line", "fields"),
    [
        ("office Ana Reyes chair", {"person": "Ana Reyes", "office": "chair"}),
        ("office ana@example.org chair", {"person": "ana@example.org", "office": "chair"}),
        ("office chair Ana Reyes", {"person": "Ana Reyes", "office": "chair"}),
        ("role training Ana Reyes co-lead", {"group": "training", "person": "Ana Reyes", "role": "co-lead"}),
    ],
)
def test_an_office_or_role_without_its_keyword_fills_the_form(
    stage: Stage, line: str, fields: dict[str, str]
) -> None:
    assert read_untouched(as_form(stage.types("secretary", line).reply.view)) == fields


@pytest.mark.parametrize(
    ("city", "zone"), [("Roma", "Europe/Rome"), ("Londres", "Europe/London"), ("Le Caire", "Africa/Cairo")]
)
def test_a_city_is_known_in_each_language(stage: Stage, city: str, zone: str) -> None:
    assert zone in stage.types("delegate", f"timezone {city}").written


def test_a_city_in_a_sentence_is_not_taken_for_a_person(stage: Stage) -> None:
    assert stage.types("delegate", "voy a Roma en persona").reply.view.title == "Sign up for Global meeting?"


def test_an_action_is_due_by_its_deadline_and_shows_its_owners_name(stage: Stage) -> None:
    fields = open_first_form(stage, "ask Ana Reyes to book the coach for the 14 March race by 1 February")

    assert fields["due"] == "2027-02-01"
    assert fields["person"] == "Ana Reyes"


def test_an_action_that_begins_with_its_owner_keeps_its_words(stage: Stage) -> None:
    fields = open_first_form(stage, "action Ana Reyes order 4 new oars by Friday")

    assert fields == {
        "text": "Ana Reyes order 4 new oars by Friday",
        "person": "Ana Reyes",
        "due": "2026-09-04",
    }


def test_a_challenge_is_not_fixed_to_an_open_vote(stage: Stage) -> None:
    answer = stage.types("delegate", "challenge the charter vote because the notice was too short")

    assert "vote" not in as_card(answer.reply.view).buttons[0].args


def test_a_french_colon_is_no_part_of_a_reason(stage: Stage) -> None:
    question = as_card(stage.types("secretary", "annuler 1 : la remorque est vendue").reply.view)

    assert "la remorque est vendue" in question.buttons[0].args


def test_a_sentence_that_ends_a_role_does_not_propose_to_give_it(prepared: Office) -> None:
    prepared.says("secretary", "role training Ana Reyes as co-lead")

    answer = prepared.chats("secretary", "remove Ana Reyes as co-lead of training")

    assert answer.title == "Remove Ana Reyes’ role as co-lead in Training?"


def test_a_proposal_shows_the_year_of_a_date_in_another_year(stage: Stage) -> None:
    line = "group training extend under SAG 4 until 2030-12-31"

    assert "31 Dec 2030" in stage.types("secretary", line).text


@pytest.mark.parametrize(
    "ending", ["because of the cost", "parce qu’il pleut", "because: nobody read it", "since nobody read it"]
)
def test_the_reason_of_a_proposed_ballot_is_the_whole_line(stage: Stage, ending: str) -> None:
    line = f"I'm voting no on 1 {ending}"

    assert as_card(stage.types("delegate", line).reply.view).buttons[1].args[-1] == line


@pytest.mark.parametrize("ending", ["parce qu'il pleut", "parce qu’il pleut"])
def test_a_french_reason_may_begin_with_a_vowel(stage: Stage, ending: str) -> None:
    assert '"il pleut"' in stage.types("delegate", f"vote 1 no {ending}").text


@pytest.mark.parametrize(
    "line", ["je vote non parce qu’elle coûte trop", "je vote oui parce que le prix est bas"]
)
def test_a_reason_does_not_hide_a_ballot(prepared: Office, line: str) -> None:
    prepared.says("delegate", "language fr")

    proposal = as_card(prepared.asks("delegate", *split_command(line)).view)

    assert ("vote", line) in [(button.command, *button.args[-1:]) for button in proposal.buttons]


def test_the_vote_of_another_organisation_is_not_proposed_as_ones_own(prepared: Office) -> None:
    prepared.do(lambda tx: tx.organisations.add("Harbour Aid", "ngo", votes=True))

    for line in ("Harbour Aid votes yes because it rains", "Harbour Aid votes yes on 1 because it rains"):
        assert "Vote Yes" not in prepared.asks("delegate", *split_command(line)).view.title


def test_a_wish_to_close_a_vote_too_early_gets_the_reason_instead_of_a_form(stage: Stage) -> None:
    answer = stage.types("secretary", "close vote 2 because everyone has voted")

    assert "Vote 2 cannot be closed early" in answer.text
    assert "everyone has voted" in answer.text
