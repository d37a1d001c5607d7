"""A date in a sentence is read as it is after a command, or not at all."""

from datetime import timedelta
from random import Random

import pytest

from bot.args import Args
from bot.commands.periods import ParsedPeriod, split_period
from bot.domain.expecting import expect
from bot.requests import Reply
from bot.views import Form
from tests.rigs.office import Office, as_card, as_form, find_group, read_untouched
from tests.rigs.reading import lines
from tests.typed.stage import Stage

pytestmark = pytest.mark.slow

LINK = "https://meet.example.org/7"


def open_form(stage: Stage, line: str, command: str, who: str = "lead") -> dict[str, str]:
    """The inputs of the command's form that a sentence leads to."""
    view = stage.types(who, line).reply.view
    if not isinstance(view, Form):
        buttons = [button for button in view.buttons if button.command == command]
        if not buttons:
            return {}
        button = next((button for button in buttons if button.form), buttons[0])
        view = stage.office.asks(who, command, Args.from_button(*button.args)).view
    return read_untouched(view) if isinstance(view, Form) else {}


def describe_outcome(stage: Stage, reply: Reply) -> str:
    """What a command has done; empty if it refuses or needs more."""
    reply = stage.office.agrees("lead", reply)
    return "" if reply.refused or isinstance(reply.view, Form) else lines(reply.view)


def try_both_ways(stage: Stage, exact: str, sentence: str) -> tuple[str, str]:
    """The outcomes of a command, and of the untouched form that a sentence leads to."""
    command = exact.split(maxsplit=1)[0]
    fields = open_form(stage, sentence, command)
    is_dated = fields.get("date") or fields.get("until")
    sent = stage.office.asks("lead", command, Args.from_form(fields)) if is_dated else None
    meant = describe_outcome(stage, stage.types("lead", exact, is_addressed=True).reply)
    return meant, describe_outcome(stage, sent) if sent else ""


@pytest.mark.parametrize(
    ("hours", "start", "minutes"),
    [
        ("2-3pm", "14:00", 60),
        ("2pm-3pm", "14:00", 60),
        ("2-3:30pm", "14:00", 90),
        ("11-1pm", "11:00", 120),
        ("9am - 5 p.m.", "09:00", 480),
        ("from 2 to 3pm", "14:00", 60),
        ("between 2 and 3pm", "14:00", 60),
        ("11:00-1:00", "11:00", 120),
        ("22:00-01:00", "22:00", 180),
        ("14.00-15.30", "14:00", 90),
        ("14-15h", "14:00", 60),
        ("de 14h à 15h30", "14:00", 90),
        ("de 11 a 1 de la tarde", "11:00", 120),
        ("entre las 14:00 y las 15:00", "14:00", 60),
    ],
)
def test_two_hours_are_a_period(hours: str, start: str, minutes: int) -> None:
    assert split_period(f"7 Oct {hours}") == ParsedPeriod(f"7 Oct {start}", timedelta(minutes=minutes))


@pytest.mark.parametrize("words", ["le 7 à 15h", "May 7 - 3pm", "3.10 - 15:00", "2027-05-14T17:00-05:00"])
def test_a_day_and_an_hour_are_no_period(words: str) -> None:
    assert split_period(words) == ParsedPeriod(words, None)


def test_an_old_and_a_new_hour_are_no_period() -> None:
    assert split_period("from 2pm to 3pm", moves=True).length is None


def test_an_hour_after_a_month_is_not_its_day(stage: Stage) -> None:
    assert stage.types("lead", "call training April 10:00").reply.refused


def test_a_full_stop_is_no_part_of_a_link(prepared: Office) -> None:
    prepared.says("lead", f"call training Thursday 2-3pm {LINK}.")

    call = expect(prepared.do(lambda tx: tx.calls.get(1)))
    assert (call.link, call.starts_at.hour, call.length) == (LINK, 14, timedelta(hours=1))


@pytest.mark.parametrize(
    ("words", "period"),
    [
        ("on Thursday at 3pm Nairobi time", "2026-09-03 12:00-13:00"),
        ("Sept 24, 2pm EST", "2026-09-24 18:00-19:00"),
        ("on 7 October 2-3:30pm", "2026-10-07 14:00-15:30"),
        ("on Friday at 3pm for 90 minutes", "2026-09-04 15:00-16:30"),
        ("every first Monday of the month at 7pm", "2026-09-07 19:00-20:00"),
        ("Mon 3pm about the roster", "2026-09-07 15:00-16:00"),
        ("on the first Monday of October at 7pm", ""),
        ("on Thursday at 11 Nairobi time", "2026-09-03 08:00-09:00"),
        ("on Thursday 10:00-11:30", "2026-09-03 10:00-11:30"),
        ("on Thursday 2 - 3pm", "2026-09-03 14:00-15:00"),
        ("on Oct 7 - 3pm", "2026-10-07 15:00-16:00"),
        ("17 Sep 9:30-10:15 CET on the budget", "2026-09-17 07:30-08:15"),
        ("on Thursday at half past 3", ""),
        ("on Thursday for 90 minutes", ""),
        ("at 3pm on the Thursday after the course", ""),
        ("on Easter Monday at 3pm", ""),
        ("on Thursday at 3pm Atlantis time", ""),
        ("on Thursday at 3pm with the trainers, Nairobi time", ""),
        ("on Thursday or Friday at 3pm", ""),
        ("next week with the trainers at 3pm", ""),
        ("every Thursday at 3pm until 10 December", ""),
    ],
)
def test_a_call_has_its_whole_date_or_none(stage: Stage, words: str, period: str) -> None:
    assert open_form(stage, f"set up a call {words}", "call")["date"] == period


def test_a_french_call_keeps_its_rhythm(stage: Stage) -> None:
    fields = open_form(stage, "organise un appel un jeudi sur deux à 11h", "call")

    assert (fields["date"], fields["repeat"]) == ("2026-09-03 11:00-12:00", "2-weeks")


def test_a_proposed_call_shows_the_hours_of_both_places(stage: Stage) -> None:
    proposal = as_card(stage.types("lead", "set up a call on Thursday 2-3pm Nairobi time").reply.view)
    button = proposal.buttons[0]
    planned = stage.office.asks("lead", button.command, Args.from_button(*button.args))

    assert "14:00 to 15:00 (Nairobi time)" in lines(proposal)
    assert "The call starts at 11:00 in your time zone." in lines(proposal)
    assert not planned.is_question
    assert "2026-09-03 11:00" in lines(planned.view)


def test_another_proposal_names_the_place_that_was_typed(stage: Stage) -> None:
    proposal = stage.types("lead", "I will be unavailable until Friday 3pm Nairobi time").reply.view

    assert "15:00 (Nairobi time)" in lines(proposal)
    assert "2026-09-04 12:00" in lines(proposal)


def test_a_date_in_the_reason_is_not_taken_as_the_new_deadline(stage: Stage) -> None:
    line = "extend the vote 1 for two days as Ana travels until Friday"

    fields = open_form(stage, line, "extend", "secretary")

    assert fields["vote"] == "1"
    assert "Friday" not in fields["until"]


def test_blanks_may_surround_the_dash_of_a_period(prepared: Office) -> None:
    prepared.says("lead", "call training Thursday 2 - 4pm")

    call = expect(prepared.do(lambda tx: tx.calls.get(1)))
    assert (call.starts_at.hour, call.length) == (14, timedelta(hours=2))


def test_a_french_verb_is_no_time_zone(stage: Stage) -> None:
    assert open_form(stage, "organise un appel jeudi 15h est-ce possible", "call")["date"] == ""


@pytest.mark.parametrize(
    ("line", "command"),
    [
        ("I can't make the October meeting", "attend"),
        ("no voy a poder asistir a la reunión de octubre", "attend"),
        ("I can't make the September meeting", "miss call"),
    ],
)
def test_a_month_says_which_meeting_is_meant(prepared: Office, line: str, command: str) -> None:
    prepared.does("lead", "call training 2026-09-10 14:00")

    assert prepared.chats("delegate", line).buttons[0].command == command


def test_an_apology_is_for_the_call_on_its_day(prepared: Office) -> None:
    prepared.does("lead", "call training 2026-09-02 14:00")
    prepared.does("lead", "call training 2026-09-03 14:00")

    assert "2026-09-03 14:00" in lines(prepared.chats("delegate", "I can't come to Thursday's call"))


@pytest.mark.parametrize(
    ("line", "period"),
    [
        ("push next call back an hour", "2026-09-24 11:00-12:00"),
        ("décale l'appel du 24 septembre au 25 à 14h", "2026-09-25 14:00-15:00"),
        ("avance le prochain appel d'une heure", "2026-09-24 10:00-11:00"),
    ],
)
def test_a_moved_call_gets_its_new_time(prepared: Office, line: str, period: str) -> None:
    prepared.does("lead", "call training 2026-09-24 10:00")

    form = as_form(prepared.chats_form("lead", prepared.chats("lead", line).buttons[0]))

    assert read_untouched(form)["date"] == period


@pytest.mark.parametrize(
    ("line", "days"),
    [
        ("away from 28 Sept, back on 3 Oct", ("2026-09-28", "2026-10-03")),
        ("je suis absente du 28 septembre, de retour le 3 octobre", ("2026-09-28", "2026-10-03")),
        ("I will be away between 3 and 10 October", ("2026-10-03", "2026-10-10")),
        ("I will be away from 28 to 3 October", ("", "")),
        ("I will be away on 3 October and 10 October", ("", "")),
    ],
)
def test_an_absence_has_both_days_or_none(stage: Stage, line: str, days: tuple[str, str]) -> None:
    fields = open_form(stage, line, "away")

    assert (fields["since"], fields["until"]) == days


_CALLS = {
    "set up a call {}": (
        ("Thursday", "on 7 October", "Oct 7,", "tomorrow", "every other Friday", "Friday after next"),
        ("at 3pm", "2-3:30pm", "from 11 to 1pm", "10:00", "at half past 3"),
        ("", "", "Nairobi time", "EST", "UTC+3"),
    ),
    "organise un appel {}": (
        ("jeudi", "le 7 octobre", "demain", "tous les lundis", "le dernier jeudi d’octobre"),
        ("à 15h", "de 14h à 15h30", "14h-15h", "à 15h et demie"),
        ("", "", "heure de Dakar", "CET"),
    ),
    "organiza una llamada {}": (
        ("el jueves", "el 7 de octubre", "cada martes", "el lunes de Pascua"),
        ("a las 15:00", "de 2 a 3 de la tarde", "a las 10 y media"),
        ("", "", "hora de Bogotá"),
    ),
}
_ABSENCES = {
    "I will be away {}": (("", "from Monday", "from 3 October"), ("until 9 October", "until Easter Monday")),
    "je serai absente {}": (("jusqu’au 9 octobre", "jusqu’à vendredi"), ("", "15h", "15h heure de Dakar")),
    "estaré ausente {}": (("hasta el 9 de octubre", "hasta el viernes"), ("", "a las 15:00", "de Pascua")),
}


@pytest.mark.parametrize(("command", "sentences"), [("call training", _CALLS), ("away", _ABSENCES)])
def test_a_sentence_gives_the_same_date_as_the_command_or_none(
    stage: Stage, command: str, sentences: dict[str, tuple[tuple[str, ...], ...]]
) -> None:
    random, read = Random(68), 0
    for sentence, parts in [*sentences.items()] * 8:
        words = " ".join(filter(None, map(random.choice, parts)))
        meant, guessed = try_both_ways(stage, f"{command} {words}", sentence.format(words))
        assert guessed in (meant, ""), words
        read += bool(guessed)

    assert read >= 8


@pytest.mark.parametrize(
    ("line", "since", "until"),
    [
        ("away on 24 September", "2026-09-24", "2026-09-24"),
        ("absent le 24 septembre", "2026-09-24", "2026-09-24"),
        ("ausente el 24 de septiembre", "2026-09-24", "2026-09-24"),
        ("I'm away on Friday", "2026-09-04", "2026-09-04"),
        ("je suis absente vendredi", "2026-09-04", "2026-09-04"),
        ("estaré ausente el viernes", "2026-09-04", "2026-09-04"),
        ("I'm off tomorrow", "2026-09-02", "2026-09-02"),
        ("I'm away from Friday", "2026-09-04", ""),
        ("estaré de vacaciones desde el 24 de septiembre", "2026-09-24", ""),
        ("I'm away through Friday", "", "2026-09-04"),
    ],
)
def test_an_absence_begins_on_the_day_that_is_named(stage: Stage, line: str, since: str, until: str) -> None:
    values = open_form(stage, line, "away")

    assert (values["since"], values["until"]) == (since, until)


@pytest.mark.parametrize(
    "words",
    ["Tuesday 08:00 weekly", "every Tuesday 08:00", "mardi 08:00 chaque semaine", "martes 08:00 cada semana"],
)
def test_a_series_keeps_todays_weekday_if_its_hour_is_past(prepared: Office, words: str) -> None:
    prepared.does("lead", f"call training {words}")

    calls = prepared.do(lambda tx: tx.calls.list_upcoming([find_group(tx).id]))
    assert f"{calls[0].starts_at:%F %R}" == "2026-09-08 08:00"
