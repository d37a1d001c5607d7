"""Settings and entries of people: what a sentence proposes, what asks first, and what their forms keep."""

import pytest

from bot.args import Args, split_command
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.domain.people.people import Member
from tests.rigs.guessing import guess, save
from tests.rigs.office import HOME, Office, as_card, as_form, read_untouched
from tests.rigs.timely import Timely


def read_ana(office: Office) -> Member:
    return office.do(lambda tx: tx.people.find_by_email("secret@example.org")[0])


@pytest.mark.parametrize(
    ("command", "values", "button"),
    [
        ("name", {"name": "Ana Reyes"}, "Change my name"),
        ("language", {"language": "fr"}, "Changer de langue"),
        ("timezone", {"zone": "Nairobi"}, "Change my time zone"),
        ("away", {"until": "3d"}, "Save away dates"),
        ("snooze", {"until": "3d"}, "Pause reminders"),
        ("quiet", {"hours": "22:00-06:00"}, "Save quiet hours"),
        ("fewer", {}, "Fewer messages"),
    ],
)
def test_a_sentence_changes_a_setting_only_after_a_press(
    directory: Timely, command: str, values: dict[str, str], button: str
) -> None:
    before = read_ana(directory)

    question = guess(directory, "ana", command, **values)

    assert as_card(question.view).buttons[0].label == button
    assert read_ana(directory) == before
    directory.agrees("ana", question)
    assert read_ana(directory) != before


def test_a_proposed_absence_keeps_its_end_date_if_it_is_confirmed_later(directory: Timely) -> None:
    question = guess(directory, "ana", "away", answer="3d")
    directory.later(days=1)

    directory.agrees("ana", question)

    end = read_ana(directory).find_absence_end(directory.now)
    assert end
    assert (end - directory.now).days == 2


def test_a_sentence_about_quiet_hours_leaves_the_weekends_alone(directory: Timely) -> None:
    directory.says("ana", "quiet 19:00-08:00 weekends")

    directory.agrees("ana", guess(directory, "ana", "quiet", hours="22:00-06:00"))

    assert not read_ana(directory).hours.weekends


@pytest.mark.parametrize(
    ("who", "command", "keys", "first", "newer", "mine"),
    [
        ("ana", "name", {}, "name Ana", "name Ana R.", {"name": "Ana Reyes"}),
        ("ana", "timezone", {}, "timezone Lima", "timezone Nairobi", {"zone": "Europe/Rome"}),
        ("ana", "quiet", {}, "quiet 19:00-08:00 weekends", "quiet 20:00-07:00", {"hours": "21:00-06:00"}),
        ("ana", "snooze", {}, "snooze 3d", "snooze 5d", {"until": "2026-10-01"}),
        ("ana", "away", {}, "away until 2026-09-10", "away until 2026-09-12", {"until": "2026-10-01"}),
        ("clerk", "person", {"person": "secret@example.org"}, "me", "person ana name Anna", {"name": "Ann"}),
        ("clerk", "rename", {"organisation": HOME}, "me", f"rename {HOME} as academia", {"class": "un"}),
    ],
)
def test_a_form_changes_nothing_untouched_and_overwrites_nothing_newer(
    directory: Timely,
    who: str,
    command: str,
    keys: dict[str, str],
    first: str,
    newer: str,
    mine: dict[str, str],
) -> None:
    directory.says(who, first)
    form = as_form(directory.asks(who, command, Args.from_names({**keys, OPEN_FORM_FIELD: "yes"})).view)
    assert all(read_untouched(form)[name] for name in mine)
    assert save(directory, who, form).view.title == "No changes were made"
    directory.says(who, newer)

    assert as_form(save(directory, who, form, **mine).view).submit == "Save my version"


def test_a_planned_absence_is_changed_in_its_form(directory: Timely) -> None:
    plan = directory.chats("ana", "away from 2026-09-10 until 2026-09-20")
    form = directory.presses("ana", plan, "Change dates")

    save(directory, "ana", form, since="")

    assert (
        len(
            directory.do(lambda tx: tx.absences.list_current_and_planned(tx.people.find_by_name("ana")[0].id))
        )
        == 1
    )
    assert read_ana(directory).find_absence_end(directory.now)


@pytest.mark.parametrize("line", ["forget", "left me", "unlink"])
def test_what_cannot_be_taken_back_asks_first(directory: Timely, line: str) -> None:
    directory.chats("ana", "me")  # a second account

    question = directory.asks("ana", *split_command(line))

    assert question.is_question
    answer = directory.agrees("ana", question)
    assert not answer.is_question
    assert not answer.refused


def test_a_sentence_that_names_a_delegate_says_who_votes_now(directory: Timely) -> None:
    directory.member("ben")

    question = guess(directory, "clerk", "delegate", person="ben")

    assert question.view.title == "Give voting rights to ben?"
    assert "'ana', ' currently votes on behalf of '" in repr(question)
    assert "ben" in directory.agrees("clerk", question).view.title + directory.reads("ben", "delegates")


def test_the_form_for_offices_only_gives_one(directory: Timely) -> None:
    directory.says("clerk", "office ana as chair")
    form = as_form(directory.chats_form("clerk", "office"))
    assert "none" not in repr(form.inputs)

    ending = as_form(directory.chats_form("clerk", form.others[0]))
    directory.agrees("clerk", save(directory, "clerk", ending, person="ana"))

    assert not read_ana(directory).community_roles
