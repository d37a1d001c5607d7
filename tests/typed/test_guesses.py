"""A sentence that is no command changes nothing, and gets buttons in plain words."""

from datetime import timedelta
from pathlib import Path

import pytest

from bot.args import Args
from bot.commands.proposals import SENTENCE_FIELD
from bot.home.cards.offers import DESTRUCTIVE_INTENTIONS, INTENTIONS_WITH_TEXT, OFFERS
from bot.views import Card, Prose, to_plain_text
from tests.rigs.office import REGISTRY, WORDS, Office, as_card, as_form, read_untouched
from tests.typed.stage import Stage

SECRETARIAT = "Contact the secretariat"


def ask(stage: Stage, line: str, who: str = "delegate") -> Card:
    answer = stage.types(who, line)
    assert not answer.changed
    assert isinstance(answer.reply.view, Card)
    return answer.reply.view


def test_every_intention_has_buttons_and_examples_and_no_button_casts_or_confirms() -> None:
    taught = {intention for intention, _ in WORDS("en").vocabulary.examples}
    assert OFFERS.keys() <= taught | REGISTRY.commands.keys()
    assert taught | DESTRUCTIVE_INTENTIONS | INTENTIONS_WITH_TEXT <= OFFERS.keys() | REGISTRY.commands.keys()
    for offer in (offer for offers in OFFERS.values() for offer in offers):
        assert offer.command in REGISTRY.commands
        assert "yes" not in offer.args.split()
        assert offer.command != "vote" or offer.args == "{vote}"


@pytest.mark.parametrize(
    ("line", "labels"),
    [
        ("I am coming with two colleagues", ["Sign up for the global meeting"]),
        ("sign me up", ["Join a group", "Sign up for the global meeting"]),
        ("no objection", ["Help"]),
    ],
)
def test_guesses_are_buttons_next_to_a_way_to_reach_a_person(
    stage: Stage, line: str, labels: list[str]
) -> None:
    card = ask(stage, line)

    assert card.title == "What would you like to do?"
    assert [button.label for button in card.buttons][: len(labels)] == labels
    assert (card.buttons[-1].label, card.buttons[-1].args) == (SECRETARIAT, (line,))


def test_a_guess_that_would_work_gets_its_button(tmp_path: Path) -> None:
    with Office(tmp_path, mails=True) as office:
        office.member("Mia")

        card = office.chats("Mia", "update my email address")

    assert card.buttons[0].label == "My email address"


def test_a_first_guess_that_would_be_refused_gets_the_reason_instead(stage: Stage) -> None:
    card = ask(stage, "update my email address")

    assert "mail" not in [button.command for button in card.buttons]
    assert "My email address: Email is not set up for this community" in to_plain_text(card.body)


def test_no_other_guess_is_offered_that_would_be_refused(stage: Stage) -> None:
    card = ask(stage, "I missed the call, is there a summary")

    assert card.title == "Updates"
    assert "note" not in [button.command for button in card.buttons]


def test_an_objection_is_not_offered_for_a_vote_that_takes_none(stage: Stage) -> None:
    card = ask(stage, "I object to the minutes")

    assert "object" not in [button.command for button in card.buttons]
    assert "There are no votes to choose from at the moment" in to_plain_text(card.body)


@pytest.mark.parametrize("line", ["please add me to Procurement", "I object to the minutes", "sign me up"])
def test_no_two_buttons_do_the_same(stage: Stage, line: str) -> None:
    acts = [(button.command, button.args) for button in stage.types("delegate", line).reply.view.buttons]

    assert len(acts) == len(set(acts))


def test_the_command_that_a_line_begins_with_is_only_offered_if_it_would_work(stage: Stage) -> None:
    assert "Send report" in [button.label for button in ask(stage, "report deadline", "lead").buttons]
    assert "Send report" not in [button.label for button in ask(stage, "report deadline").buttons]


def test_a_meeting_title_may_contain_the_word_for(prepared: Office) -> None:
    prepared.says("secretary", "plan-meeting Fuel for Goma date 2027-05-22 09:00")

    assert prepared.do(lambda tx: tx.meetings.upcoming()[-1]).title == "Fuel for Goma"


def test_a_guess_with_a_name_that_two_people_have_leads_to_the_choice(tmp_path: Path) -> None:
    with Office(tmp_path) as office:
        office.member("Sue", "secretary")
        for _ in range(2):
            lena = office.do(lambda tx: tx.people.add("Lena Kowalski", "en", "UTC"))
            office.do(lambda tx, lena=lena: tx.people.set(lena.id, organisation_id=Office.home(tx).id))

        card = office.chats("Sue", "Lena Kowalski has left our organisation")

    assert card.buttons[0].label == "Lena Kowalski has left"


@pytest.mark.parametrize(
    ("line", "command", "values"),
    [
        ("I'd rather not be in training any longer", "leave", ["training"]),
        ("heading to the field until 15 March", "away", ["2027-03-15"]),
        ("absente du 3 au 10 septembre", "away", ["2026-09-03", "2026-09-10"]),
        ("away from Monday to Friday", "away", ["2026-09-07", "2026-09-11"]),
        ("away 1-10 February", "away", ["2027-02-01", "2027-02-10"]),
        ("away from 5 September for 2 weeks", "away", ["2026-09-05", "2026-09-19"]),
        ("I am coming online", "attend", ["online"]),
        ("not online, in the room please", "attend", ["in"]),
        ("pls add me to procurement", "join", ["procurement"]),
    ],
)
def test_a_clear_wish_is_proposed_with_its_values(
    stage: Stage, line: str, command: str, values: list[str]
) -> None:
    first = ask(stage, line).buttons[0]

    assert first.command == command
    assert set(values) <= set(first.args)


@pytest.mark.parametrize(
    ("who", "line", "command"),
    [
        ("lead", "which day is better, Monday or Thursday?", "poll"),
        ("lead", "let's vote on whether to buy a van", "motion"),
        ("lead", "ajoute Ana Reyes comme observatrice", "role"),
        ("secretary", "shut down the partnerships group", "close group"),
        ("secretary", "reopen the partnerships group", "group"),
        ("secretary", "we need to change the name of procurement", "edit group"),
        ("secretary", "new venue for the global meeting", "change-meeting"),
        ("secretary", "we must cancel the global meeting", "cancel-meeting"),
    ],
)
def test_a_wish_of_an_organiser_leads_to_its_command(stage: Stage, who: str, line: str, command: str) -> None:
    assert ask(stage, line, who).buttons[0].command == command


def test_a_proposed_call_keeps_its_day_and_its_link(stage: Stage) -> None:
    plan, edit, *_ = ask(stage, "set up a call thurs 2pm https://meet.example.org/abc", "lead").buttons
    form = as_form(stage.office.asks("lead", edit.command, Args.from_button(*edit.args)).view)
    filled = read_untouched(form)

    assert {"2026-09-03 14:00-15:00", "https://meet.example.org/abc"} <= set(plan.args)
    assert filled["date"].startswith("2026-09-03 14:00")
    assert filled["link"] == "https://meet.example.org/abc"


@pytest.mark.parametrize(
    ("line", "title"),
    [
        ("who else is in the training wg", "Training"),
        ("which points are on the agenda so far", "Agenda"),
        ("xyzzy generator?", "No results"),
    ],
)
def test_a_question_gets_an_answer_and_no_button_to_it(stage: Stage, line: str, title: str) -> None:
    assert title in ask(stage, line).title


def test_a_question_about_a_decision_of_a_group_finds_it(prepared: Office) -> None:
    prepared.says("delegate", "vote 1 yes")
    prepared.pass_time(timedelta(days=9))

    assert "Adopt the new charter?" in prepared.says("lead", "what did we decide about the charter")


@pytest.mark.parametrize(
    "line", ["cant make the training call, apologies", "sorry, I won't be able to join the call on Thursday"]
)
def test_an_apology_for_a_call_offers_nothing_about_the_global_meeting(prepared: Office, line: str) -> None:
    prepared.does("lead", "call training 2026-09-03 14:00 https://meet.example.org/a")

    commands = [button.command for button in prepared.chats("delegate", line).buttons]

    assert "miss call" in commands
    assert "attend" not in commands


@pytest.mark.parametrize(
    "line",
    [
        *("no entiendo", "no me opongo", "no objection to 1", "no pings for 3 days", "we have no trucks"),
        "we cannot support the charter",
        "wish I could say yes to the new charter, but I can't",
    ],
)
def test_a_sentence_that_only_contains_a_choice_is_no_ballot(stage: Stage, line: str) -> None:
    assert "I did not mean to vote" not in [button.label for button in ask(stage, line).buttons]


@pytest.mark.parametrize(
    ("line", "command"),
    [
        ("I no longer wish to be part of procurement", "leave"),  # they are not in it
        ("nous avons quitté la salle de formation avant midi", "leave"),
        ("don't take me off training, I am staying", "leave"),
        ("no me saques de Formación eh", "leave"),
        ("Bintou is on leave until Friday", "away"),
        ("I don't speak French", "language"),
        ("I have moved from Geneva to Nairobi", "timezone"),
        ("salgo a vacaciones mañana y vuelvo el 21", "away"),
        ("the form says “I will attend online”", "attend"),
        ("Bintou is based in Panama now", "timezone"),
        ("I was on leave from 3 to 14 August", "away"),
        ("si je viens, ce sera sans doute en ligne", "attend"),
        ("could somebody chase the late groups or maybe not", "nudge"),  # only the secretariat may
    ],
)
def test_no_prefilled_button_is_offered_for_a_misleading_sentence(
    stage: Stage, line: str, command: str
) -> None:
    buttons = (button for button in ask(stage, line).buttons if button.command == command and not button.form)
    given = (Args.from_button(*button.args) for button in buttons)

    assert [args for args in given if args.tokens or args.named.keys() - {SENTENCE_FIELD}] == []


@pytest.mark.parametrize(
    ("line", "label"),
    [
        ("call me Bintou", "Change my name"),
        ("je cherche le dernier rapport du groupe formation", "Report from Training"),
    ],
)
def test_a_sentence_that_begins_like_a_command_gets_guesses(stage: Stage, line: str, label: str) -> None:
    assert ask(stage, line).buttons[0].label == label


@pytest.mark.parametrize(
    ("line", "label"),
    [
        ("vote 1 was opened by accident, annul it", "Cancel vote 1"),
        ("update 7 has a phone number in it, others should not see that", "Hide an update"),
        ("I want to find out which of three dates suits most people", "Create poll"),
    ],
)
def test_a_sentence_that_fits_a_command_by_chance_gets_guesses(stage: Stage, line: str, label: str) -> None:
    assert ask(stage, line, "secretary").buttons[0].label == label


@pytest.mark.parametrize(
    "line",
    [
        "Name of the new warehouse manager is Ali Hassan",
        "Would you point me to whoever chairs Partnerships these days?",
        "Point taken, we will bring the figures along next time",
    ],
)
def test_a_sentence_does_not_become_the_text_of_its_first_word(stage: Stage, line: str) -> None:
    assert not stage.types("delegate", line).changed


def test_a_sentence_about_another_organisation_does_not_answer_for_the_reader(office: Office) -> None:
    office.member("sol", "secretary")
    office.says("sol", "meeting new “Global meeting” date 2026-10-05")
    office.do(lambda tx: tx.organisations.add("Harbour Aid", tx.community.kinds[0].slug, votes=True))

    assert '"attend"' in office.says("sol", "we will attend the meeting online")
    assert '"online"' not in office.says("sol", "Harbour Aid will attend the meeting online")


def test_a_request_to_post_a_text_goes_whole(stage: Stage) -> None:
    line = "pls pass this on to everyone: our fleet course has moved to June"

    assert [part.words for part in ask(stage, line).body if isinstance(part, Prose)] == [line]


@pytest.mark.parametrize(
    "text", ["training materials are ready", "train services resume today", "se pospone el taller de Lima"]
)
def test_a_group_that_may_be_the_first_word_of_an_update_is_not_cut_off(stage: Stage, text: str) -> None:
    answer = stage.types("delegate", f"update {text}", is_addressed=True)

    assert answer.changed == text.startswith("se ")
    assert text in answer.text


@pytest.mark.parametrize(
    "text",
    [
        "News:\n- 3 courses\n- 1 cancelled",
        "Updates:\n- Goma: 3 courses\n- Bunia: 1 cancelled",
        "Bad news: the course in Goma was cancelled",
        "Procurement: we bought 40 tents",
        "Update from Goma: roads are closed",
    ],
)
def test_a_heading_stays_part_of_a_proposed_update(prepared: Office, text: str) -> None:
    prepared.chats("delegate", prepared.chats("delegate", text).buttons[0])

    assert prepared.do(lambda tx: [update.text for update in tx.updates.list_latest(None, 9)]) == [text]


@pytest.mark.parametrize(
    ("line", "period"),
    [
        ("Move the call to 3pm", "2026-09-10 15:00-17:00"),
        ("Move thursday's call to 3pm", "2026-09-10 15:00-17:00"),
        ("Move the 10 Sept call to 16:00", "2026-09-10 16:00-18:00"),
        ("Next call 24 Sept 10:00-11:30 on https://meet.example.org/q", "2026-09-24 10:00-11:30"),
    ],
)
def test_a_form_that_follows_a_sentence_has_its_day_and_hours(
    prepared: Office, line: str, period: str
) -> None:
    prepared.does("lead", "call training 2026-09-10 14:00-16:00")
    buttons = prepared.chats("lead", line).buttons

    form = as_form(prepared.chats_form("lead", next(button for button in buttons if button.form)))

    assert read_untouched(form)["date"] == period


def test_an_apology_that_names_nothing_offers_the_next_call_first(prepared: Office) -> None:
    prepared.does("lead", "call training 2026-09-10 14:00")

    commands = [button.command for button in prepared.chats("delegate", "I can't come").buttons]
    prepared.chats("delegate", "yes")

    assert commands[:2] == ["miss call", "attend"]
    assert not prepared.do(lambda tx: tx.sign_ups.registrations(1))


def test_a_statement_is_shown_as_an_update(stage: Stage) -> None:
    assert ask(stage, "We ran three courses in Goma last month.").title == "Post this to Training?"


@pytest.mark.parametrize(
    ("who", "line", "first"),
    [
        ("delegate", "vote no 1", "Yes"),
        ("secretary", "show me the desk", ""),
        ("lead", "straw poll training Tea or coffee?", ""),
    ],
)
def test_these_short_forms_are_understood(stage: Stage, who: str, line: str, first: str) -> None:
    card = as_card(stage.types(who, line).reply.view)

    assert card.title != "What would you like to do?"
    assert card.buttons[0].label.startswith(first)


def test_a_mistyped_command_gets_the_offer_of_a_similar_one(stage: Stage) -> None:
    card = ask(stage, "delgte")

    assert card.title == "I do not know the command “delgte”"
    assert [button.command for button in card.buttons] == ["delegate", "help"]


def test_the_form_to_sign_up_begins_with_the_next_meeting_and_has_no_session(prepared: Office) -> None:
    prepared.says("secretary", "meeting new “Spring meeting” date 2027-04-05")
    form = as_form(prepared.asks("delegate", "attend", Args.from_button()).view)

    assert [one.name for one in form.inputs] == ["how", "person"]
    assert dict(form.args)["meeting"] == "1"


@pytest.mark.parametrize(
    ("line", "name", "value"),
    [
        ("Ana Reyes will draft the budget by 18 Sept", "person", "Ana Reyes"),
        ("Links: https://drive.example.org/a", "links", "https://drive.example.org/a"),
    ],
)
def test_a_form_that_follows_a_sentence_has_its_person_and_link(
    prepared: Office, line: str, name: str, value: str
) -> None:
    first = prepared.chats("secretary", line).buttons[0]

    assert read_untouched(as_form(prepared.chats_form("secretary", first)))[name] == value


def test_a_no_before_an_abstention_is_not_proposed_as_a_choice(stage: Stage) -> None:
    buttons = ask(stage, "non, finalement je m’abstiens").buttons

    assert {button.label.partition(":")[0] for button in buttons if button.command == "vote"} == {"Abstain"}


@pytest.mark.parametrize("line", ["Bilasawick depot", "Briefings Bilasawick"])
def test_unknown_words_that_get_a_guessed_answer_can_be_searched_for(stage: Stage, line: str) -> None:
    card = ask(stage, line)

    assert card.title.startswith("Briefing")
    assert ("find", (line,)) in [(button.command, button.args) for button in card.buttons]


@pytest.mark.parametrize(
    ("line", "label"),
    [
        ("our calls should be weekly from now on", "Edit series"),
        ("we must end the series of calls", "Cancel series"),
        ("action 2 is finished", "Mark action item as done"),
    ],
)
def test_a_guess_with_nothing_to_choose_says_so(stage: Stage, line: str, label: str) -> None:
    assert f"No options are available for “{label}”" in stage.types("lead", line).text
