"""`plenary chat` with lines on standard input."""

import re
import signal
import subprocess
from pathlib import Path

import pytest

from tests.adapters.terminal.rig import COMMAND, Conversation, make_environment, run_script
from tests.rigs.finding import find_in
from tests.rigs.server import ROOT

TOUR = """\
/wg poll Lunch? Pizza, Curry
3
1
/wg join training
We tested the module in Dakar and it went well
1
:as aissa
2
:in private
/wg update training: The trainers arrive on Monday
:as Wei Lin
:in training
:wait 2 weeks
:help
:as
:as Mamadou
:show
:quit
/wg never read
"""


@pytest.fixture(scope="module")
def tour(tmp_path_factory: pytest.TempPathFactory) -> Conversation:
    return run_script(tmp_path_factory.mktemp("tour"), TOUR)


def test_a_script_without_a_refusal_ends_with_code_0_at_quit(tour: Conversation) -> None:
    assert tour.code == 0
    assert "never read" not in tour.output


def test_a_poll_has_a_number_for_each_option_and_a_menu(tour: Conversation) -> None:
    assert tour.output.startswith(
        "Wei Lin #training> /wg poll Lunch? Pizza, Curry\nLunch?\n  [1] Pizza   [2] Curry\n"
    )
    assert "[3] More…" in tour.after("/wg poll Lunch? Pizza, Curry")
    assert "[4] See who answered" in tour.after("3")


def test_a_number_presses_a_button_of_a_preview(tour: Conversation) -> None:
    assert "[1] Post" in tour.after("We tested the module in Dakar and it went well")
    assert tour.after("1").startswith("Posted to Training")


def test_another_person_sees_the_channel_but_not_the_private_answers(tour: Conversation) -> None:
    seen = tour.after(":as aissa")

    assert "in #training: Lunch?" in seen
    assert "We tested the module" in seen
    assert "Welcome to Training" not in seen
    assert "Posted to Training" not in seen


def test_two_people_answer_the_same_poll(tour: Conversation) -> None:
    assert re.search(r"Pizza .* 1 · Wei Lin Tan\n.*Curry .* 1 · Aïssa Moussa", tour.after("2"))


def test_a_channel_is_only_seen_by_those_who_are_in_it(tour: Conversation) -> None:
    assert "Aïssa private> /wg update" in tour.output
    assert "trainers" not in tour.after(":as Wei Lin")
    assert "The trainers arrive on Monday" in tour.after(":in training")


def test_waiting_shows_the_reminders_as_they_came(tour: Conversation) -> None:
    came = tour.after(":wait 2 weeks")

    assert re.search(r"Tue, 22 Sept?, \d\d:\d\d, to Wei Lin: Are you coming to the global meeting\?", came)
    assert "[1] In the room   [2] Online   [3] I can’t come" in came
    assert "Reminder: Training call" in came  # by now it reads “Over”
    assert re.search(r"It is now Tue, 29 Sept?, 16:00\.$", came)


def test_the_numbers_of_several_messages_differ(tour: Conversation) -> None:
    numbers = [int(number) for number in re.findall(r"\[(\d+)\]", tour.after(":wait 2 weeks"))]

    assert numbers == list(range(1, len(numbers) + 1))
    assert len(numbers) > 5


def test_the_help_explains_each_kind_of_line(tour: Conversation) -> None:
    assert {"/wg", "2", ":as", ":in", ":wait"} <= {row.split()[0] for row in tour.after(":help").splitlines()}
    assert "Ingrid Solberg · Open Corridor Programme · secretary" in tour.after(":as")


def test_each_person_reads_their_own_language(tour: Conversation) -> None:
    assert "pour Mamadou\u00a0: " in tour.after(":show")


def test_the_readme_shows_lines_of_a_real_conversation(tmp_path: Path) -> None:
    shown = find_in((ROOT / "README.md").read_text("utf-8"), r"(?s)\$ plenary chat\n(.*?)```").splitlines()
    typed = [row.partition("#training> ")[2] for row in shown if "#training> " in row]

    printed = run_script(tmp_path, "\n".join(typed)).output.splitlines()

    assert [row for row in shown if row not in printed] == []


FORMS = """\
/wg poll
Where do we meet?
Nairobi, Kenya
Online


1
/wg poll

:cancel
/wg poll
Lost?
/wg groups
/wg poll
When?

yesterday evening or so
1
in 2 days
1
/wg poll
"""


@pytest.fixture(scope="module")
def forms(tmp_path_factory: pytest.TempPathFactory) -> Conversation:
    return run_script(tmp_path_factory.mktemp("forms"), FORMS)


def test_a_form_asks_its_questions_one_by_one(forms: Conversation) -> None:
    assert forms.after("Where do we meet?").startswith("Options (optional)")
    assert "Where do we meet?\n  [1] Nairobi, Kenya   [2] Online\n" in forms.output
    assert "An answer is required." in forms.output


def test_a_command_leaves_the_form_and_is_carried_out(forms: Conversation) -> None:
    assert forms.after("/wg groups").startswith("The form was not submitted.")
    assert "Preparedness" in forms.after("/wg groups")
    assert forms.after(":cancel") == ""


def test_a_refused_form_asks_only_for_the_wrong_answer(forms: Conversation) -> None:
    again = forms.output.partition("> yesterday evening or so\n")[2].partition("> in 2 days\n")[0]

    assert "Closes" in again
    assert "Question" not in again
    assert forms.after("1").startswith("When?\n  [1] Yes   [2] No")


def test_a_script_that_ends_in_a_form_fails(forms: Conversation) -> None:
    assert forms.output.endswith("The form was not submitted.\n")
    assert forms.code == 1


@pytest.mark.parametrize(
    ("line", "reason"),
    [(b"/wg vote 99 yes", "99"), (b"7", "There is no button with this number"), (b"caf\xe9", "not UTF-8")],
)
def test_a_refused_line_gives_code_1_and_the_script_goes_on(tmp_path: Path, line: bytes, reason: str) -> None:
    conversation = run_script(tmp_path, line + b"\n/wg join training\n")

    assert conversation.code == 1
    assert reason in conversation.output
    assert "Welcome to Training" in conversation.output


@pytest.mark.parametrize("ending", ["exit", "Quit"])
def test_it_reads_labels_brackets_comments_and_the_usual_endings(tmp_path: Path, ending: str) -> None:
    script = f"# vote 2\n/wg poll Lunch? Pizza, Curry\ncurry\n[1]\n{ending}\n/wg vote 99 yes\n"

    conversation = run_script(tmp_path, script)

    assert conversation.after("# vote 2") == ""
    assert re.search(r"Curry.*Wei Lin", conversation.after("curry"))
    assert re.search(r"Pizza.*Wei Lin", conversation.after("[1]"))
    assert conversation.code == 0


def test_wrong_directives_say_what_is_possible(tmp_path: Path) -> None:
    conversation = run_script(tmp_path, ":as a\n:in #cooking\n:wait soon\n:wait 60 weeks\n:wiat\n:wait\n")

    assert conversation.after(":as a").endswith("Choose one of these: Ana, Aïssa")
    assert conversation.after(":in #cooking").endswith("#training, #global-meeting, private")
    assert "“soon”" in conversation.after(":wait soon")
    assert "forward by up to one year" in conversation.after(":wait 60 weeks")
    assert conversation.after(":wiat").endswith(":help")
    assert conversation.after(":wait").count("to Wei Lin: ") == 1


def test_json_has_one_object_for_each_message_also_from_a_windows_file(tmp_path: Path) -> None:
    script = "\ufeff/wg poll Lunch? Pizza, Curry\r\n/wg vote 99 yes\r\n"

    typed, poll, _, refusal = run_script(tmp_path, script, "--json").messages

    assert typed == {
        "kind": "typed",
        "at": typed["at"],
        "person": "Wei Lin Tan",
        "conversation": "#training",
        "text": "/wg poll Lunch? Pizza, Curry",
        "buttons": [],
        "refused": False,
    }
    assert typed["at"].startswith("2026-09-15T08:")
    assert poll["text"].startswith("Lunch?\n")
    assert poll["buttons"][1] == {"number": 2, "label": "Curry"}
    assert (refusal["kind"], refusal["refused"]) == ("reply", True)


@pytest.mark.parametrize("options", [(), ("--json",)])
def test_a_members_text_sends_no_control_codes(tmp_path: Path, options: tuple[str, ...]) -> None:
    codes = "\x1b[2J\x1b]0;title\x07\x9b31m\x08\x7f\u202e"
    script = f'/wg poll "Red{codes}?" "A{codes}" "B"\n/wg join training\n/wg update Red{codes}\n:as Aïssa\n'

    output = run_script(tmp_path, script, *options).output

    assert "Red" in output
    assert all(character.isprintable() for character in output.replace("\n", ""))


def test_it_ignores_the_settings_and_leaves_nothing_behind(tmp_path: Path) -> None:
    settings = {
        "PLENARY_DATA": "real",
        "PLENARY_DATABASE_URL": "sqlite:///real.db",
        "PLENARY_COMMUNITY": "club",
    }

    conversation = run_script(tmp_path, "/wg join training\n", **settings)

    assert "Welcome to Training" in conversation.output
    assert list(tmp_path.iterdir()) == []


def test_the_folder_is_removed_when_the_program_is_stopped(tmp_path: Path) -> None:
    pipe = subprocess.PIPE
    with subprocess.Popen(COMMAND, stdin=pipe, stdout=pipe, env=make_environment(tmp_path)) as process:
        assert process.stdin
        assert process.stdout
        process.stdin.write(b":help\n")
        process.stdin.flush()
        assert process.stdout.readline() == b"Wei Lin #training> :help\n"
        assert list(tmp_path.iterdir())

        process.terminate()

        assert process.wait() == 128 + signal.SIGTERM
    assert list(tmp_path.iterdir()) == []


def test_the_clubs_story_leads_from_a_poll_to_the_minutes(tmp_path: Path) -> None:
    script = ":wait\n1\n:wait 2026-10-08 19:00\n/wg attend 1 in\n:wait\nYes\n:in general\n:wait 2 weeks\n"

    club = run_script(tmp_path, script, "club")

    assert club.code == 0
    assert "When shall we row this weekend?" in club.output
    assert re.search("Yes +█+░+ 8", club.after(":in general") + club.after(":wait 2 weeks"))
    assert "Selected: Priya Nair" in club.after(":wait 2 weeks")
    assert "The minutes of Members’ meeting October 2026 have been published" in club.after(":wait 2 weeks")


def test_an_erasure_is_carried_out_when_its_week_is_over(tmp_path: Path) -> None:
    script = ":as Sam\n/wg forget Maud Keane\n1\n:wait 8 days\n/wg people\n"

    people = run_script(tmp_path, script, "club").after("/wg people")

    assert "Priya Nair" in people
    assert "Maud" not in people
