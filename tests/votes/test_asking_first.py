"""Which commands of votes ask first, and what the forms of drafts and remarks keep."""

from dataclasses import replace

import pytest

from bot.args import Args, split_command
from bot.domain.people.delegations import Rank
from bot.domain.profiles import Kind
from bot.domain.votes.stamps import format_stamped_number
from bot.domain.votes.votes import Result, VoteState
from bot.views import Choice, Form
from tests.crowd.screens import read_view
from tests.rigs.guessing import guess, save
from tests.rigs.office import Office, as_card, as_form, read_untouched
from tests.rigs.timely import Timely
from tests.votes.voters import VOTERS, WINDOW, get_vote, start_vote


def open_form(office: Office, name: str, line: str) -> Form:
    return as_form(office.asks(name, *split_command(line)).view)


@pytest.mark.usefixtures("five_voters")
@pytest.mark.parametrize("rules", ["group-decision", "consensus-call"])
def test_a_typed_open_asks_before_five_people_are_asked_and_the_button_does_not(
    timely: Timely, rules: str
) -> None:
    timely.says("clerk", f"motion training “Shall we?” as {rules}")

    question = timely.asks("clerk", *split_command("open 1"))

    assert read_view(question.view).count("will be notified") == 1
    assert "5 people will be notified now." in read_view(question.view)
    assert get_vote(timely).state is VoteState.DRAFT
    timely.asks("clerk", "open", Args.from_button("1"))
    assert get_vote(timely).state is VoteState.OPEN


def test_a_typed_open_for_a_few_people_acts_at_once(booth: Office) -> None:
    booth.says("voter", "motion training “Shall we?”")

    assert "is open until" in booth.says("voter", "open 1")


@pytest.mark.usefixtures("five_voters")
def test_closing_early_asks_first_without_showing_the_result(timely: Timely) -> None:
    start_vote(timely, *["yes"] * len(VOTERS), early_close=True)
    timely.later(days=4)

    question = timely.asks("clerk", *split_command("close 1 Everybody has voted."))

    assert get_vote(timely).state is VoteState.OPEN
    assert "passed" not in repr(question).lower()
    timely.agrees("clerk", question)
    assert get_vote(timely).result is Result.PASSED


@pytest.mark.usefixtures("five_voters")
def test_a_result_is_made_final_after_a_question(timely: Timely) -> None:
    start_vote(timely, *["yes"] * len(VOTERS), certified=True)
    timely.later(days=WINDOW.days)
    timely.later(days=30)

    question = timely.asks("clerk", "certify", Args.from_button("1"))

    assert get_vote(timely).state is VoteState.CLOSED
    timely.agrees("clerk", question)
    assert get_vote(timely).state is VoteState.CERTIFIED


@pytest.mark.usefixtures("five_voters")
def test_recusal_asks_first(timely: Timely) -> None:
    vote = start_vote(timely)

    assert timely.asks("ana", "recuse", Args.from_button("1")).is_question
    assert timely.asks("ana", "recuse", Args.from_form({"vote": "1"})).is_question
    assert timely.asks("ana", "recuse", Args.from_button(format_stamped_number(vote))).is_question
    assert not timely.do(lambda tx: tx.ballots.list_recused_units(1))


def test_a_question_does_not_act_on_a_later_vote_with_the_same_number(booth: Office) -> None:
    booth.says("voter", "motion training “Shall we?”")
    yes = as_card(booth.asks("voter", *split_command("discard 1")).view).buttons[0]
    earlier = [word.replace(format_stamped_number(get_vote(booth)), "1~0000") for word in yes.args]

    assert booth.asks("voter", "discard", Args.from_button(*earlier)).refused
    assert get_vote(booth).state is VoteState.DRAFT


def test_a_sentence_with_options_shows_its_draft_without_another_question(booth: Office) -> None:
    preview = guess(booth, "voter", "motion", group="training", question="Where?", options="Lima\nOslo")

    assert not preview.is_question
    assert get_vote(booth).rule.kind is not Kind.MOTION


def test_a_guessed_poll_keeps_the_name_of_the_group_in_its_question(booth: Office) -> None:
    reply = guess(booth, "voter", "poll", group="Training", question="needs?", options="Trucks\nTents")

    assert read_untouched(as_form(reply.view))["question"] == "Training needs?"


def test_a_guessed_quick_poll_is_proposed(booth: Office) -> None:
    question = guess(booth, "voter", "askgroup", group="training", question="Tea or coffee?")

    assert question.view.title == "Send this poll to Training?"
    assert booth.do(lambda tx: tx.quick_polls.get(1)) is None
    assert booth.agrees("voter", question).posted


def test_a_sentence_changes_only_what_it_names_in_a_draft(booth: Office) -> None:
    booth.says("voter", "motion training “Where?” “Lima” “Oslo” as group-ranking closes in 9d")
    before = get_vote(booth)

    booth.agrees("voter", guess(booth, "voter", "redraft", vote="1", question="Where next?"))

    after = get_vote(booth)
    assert after.rule.question == (("en", "Where next?"),)
    assert (after.rule.options, after.closes_at) == (before.rule.options, before.closes_at)


def test_the_form_of_a_draft_changes_only_what_was_touched(booth: Office) -> None:
    booth.says("voter", "motion training “Where?” “Lima” “Oslo” as group-ranking")
    form = open_form(booth, "voter", "redraft 1")
    assert save(booth, "voter", form).view.title == "No changes were made"
    booth.says("voter", "redraft 1 “Where next?”")

    assert save(booth, "voter", form, question="Which city?").refused
    save(booth, "voter", form, options="Lima\nRome")

    rule = get_vote(booth).rule
    assert rule.question == (("en", "Where next?"),)
    assert rule.options[1].names == (("en", "Rome"),)


def test_a_translation_begins_with_the_stored_one(booth: Office) -> None:
    booth.says("voter", "motion training “Where?” “Lima” “Rome” as group-ranking")
    booth.says("voter", "translate 1 fr “Où ?” “Lima” “Roma”")

    form = open_form(booth, "voter", "translate 1 fr")

    assert {field.name: read_untouched(form)[field.name] for field in form.inputs} == {
        "question": "Où ?",
        "options": "Lima\nRoma",
    }
    assert save(booth, "voter", form).view.title == "No changes were made"


@pytest.mark.parametrize("line", ["reason 1", "reword 1"])
def test_an_older_form_does_not_overwrite_a_reason(debate: Timely, line: str) -> None:
    debate.says("ana", "vote 1 yes because It helps")
    form = open_form(debate, "ana", line)
    assert save(debate, "ana", form).view.title == "No changes were made"
    debate.says("ana", "reason 1 It helps a lot")

    assert save(debate, "ana", form, text="It is cheap").refused
    assert "It helps a lot" in debate.reads("cleo", "comments 1")


def test_a_vote_is_chosen_by_its_question(debate: Timely) -> None:
    debate.open_motion("ana", "training “And then?”")

    (chooser,) = open_form(debate, "ana", "void").inputs

    assert isinstance(chooser, Choice)
    assert sorted(label for _, label in chooser.options) == ["1: Shall we?", "2: And then?"]


@pytest.mark.usefixtures("five_voters")
def test_an_objection_that_many_hear_of_is_not_delayed(timely: Timely) -> None:
    timely.add_voting_lead("lead")
    timely.delegate("other", Rank.ALTERNATE)
    timely.open_motion("lead", "training “Agreed?” as consensus-call")

    assert not timely.asks("ana", *split_command("object 1 The budget is missing")).is_question


@pytest.mark.usefixtures("five_voters")
@pytest.mark.parametrize(("name", "offered"), [("ana", ["Object"]), ("clerk", [])])
def test_a_refused_form_offers_only_what_its_reader_may_do(
    timely: Timely, name: str, offered: list[str]
) -> None:
    timely.open_motion("clerk", "training “Agreed?” as consensus-call")
    timely.says(name, "me")
    sent = replace(timely.last, id="form", command="recuse", args=Args.from_form({"vote": "1"}))

    form = as_form(timely.replies(replace(sent, form="stay-out", in_chat=True)).view)

    assert [button.label for button in form.others] == offered
