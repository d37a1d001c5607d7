"""The one form that starts a vote, and how its answers choose the rules."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.args import Args
from bot.domain.profiles import Kind, Secrecy
from bot.reply_json import decode_reply
from bot.views import Card, Choice, Form
from tests.rigs.club import Club
from tests.rigs.office import Office, as_form
from tests.votes.voters import get_vote

pytestmark = pytest.mark.slow


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Office]:
    path = tmp_path / "club.yaml"
    groups = "{assembly: {kind: plenary, name: the assembly}, woodwork: {name: Woodwork}}"
    path.write_text(f"community: makers\nname: Makers\nmembers: people\ngroups: {groups}\n", "utf-8")
    with Office(tmp_path, str(path)) as office:
        Club.member(office, "Sam", "secretary")  # type: ignore[arg-type]
        for name in ("Ana", "Ben", "Cleo", "Dev"):
            Club.member(office, name)  # type: ignore[arg-type]
        yield office


def read_values(form: Form) -> dict[str, str]:
    """What the form sends if nobody touches it."""
    values = {f.name: getattr(f, "value", "") or ",".join(getattr(f, "values", ())) for f in form.inputs}
    return {**dict(form.args), **values}


def read_rules(office: Office) -> tuple[Kind, bool]:
    rule = get_vote(office, 1).rule
    return rule.kind, rule.secrecy is not Secrecy.OPEN


@pytest.mark.parametrize(
    ("options", "secret", "kind"),
    [("", "", Kind.MOTION), ("", "secret", Kind.MOTION), ("Oak\nAsh", "secret", Kind.PLURALITY)],
)
def test_four_answers_choose_the_rules(club: Office, options: str, secret: str, kind: Kind) -> None:
    form = as_form(club.chats_form("Sam", "vote Buy a bandsaw for 400 euro?"))
    short = {field.name: field for field in form.inputs if field.name not in form.folded}
    assert list(short) == ["question", "options", "group", "secret"]
    assert (short["secret"].heading, short["secret"].options) == ("", (("secret", "Secret"),))
    assert isinstance(group := short["group"], Choice)
    assert dict(group.options)[group.value] == "Everybody (5)"

    club.fills("Sam", "motion", read_values(form) | {"options": options, "secret": secret})

    assert read_rules(club) == (kind, bool(secret))
    preview = str(club.chats("Sam", "drafts 1"))
    for words in ("Buy a bandsaw for 400 euro?", "members can vote"):
        assert words in preview
    assert ("This is a secret vote." if secret else "This vote is not secret.") in preview


def test_a_colon_marks_a_question_in_lower_case(club: Office) -> None:
    assert read_values(as_form(club.chats_form("Sam", "vote: new blades?")))["question"] == "new blades?"


@pytest.mark.parametrize(
    ("words", "question", "rules"),
    [
        ("Buy it? secret", "Buy it?", (Kind.MOTION, True)),
        ("“Buy it?” in secret closes in 3d", "Buy it?", (Kind.MOTION, True)),
        ("secret: Buy it?", "Buy it?", (Kind.MOTION, True)),
        ("Which wood? Oak, Ash secret", "Which wood?", (Kind.PLURALITY, True)),
        ("Where? Secret garden, Park", "Where?", (Kind.PLURALITY, False)),
        ("Keep the recipe secret?", "Keep the recipe secret?", (Kind.MOTION, False)),
        ("Keep the recipe secret", "Keep the recipe secret", (Kind.MOTION, False)),
        ("Tea or coffee?", "Tea or coffee?", (Kind.MOTION, False)),
    ],
)
def test_a_typed_motion_chooses_the_rules_in_the_same_way(
    club: Office, words: str, question: str, rules: tuple[Kind, bool]
) -> None:
    club.does("Sam", f"motion assembly {words}")

    assert get_vote(club, 1).rule.question == (("en", question),)
    assert read_rules(club) == rules


def test_a_draft_becomes_secret_in_its_form_and_stays_so_until_somebody_says_otherwise(club: Office) -> None:
    def save(**changes: str) -> None:
        form = as_form(decode_reply(club.says("Sam", "redraft 1")).view)
        club.fills("Sam", "redraft", read_values(form) | changes)

    club.says("Sam", "motion assembly Buy it?")
    save(secret="secret")
    assert read_rules(club) == (Kind.MOTION, True)
    club.says("Sam", "redraft 1 “Which?” “Oak” “Ash”")
    club.fills("Sam", "redraft", {"vote": "1", "question": "Which wood?", "options": "Oak\nAsh"})
    assert read_rules(club) == (Kind.PLURALITY, True)
    save(secret="", options="")
    assert read_rules(club) == (Kind.MOTION, False)


@pytest.mark.parametrize(
    ("words", "said"),
    [
        ("Buy it? secret", "Training has no rules for secret yes/no votes"),
        ("Where? Rome, Lima secret", "Training has no rules for secret multiple-choice votes"),
        ("Buy it? secret as group-decision", "do not allow a secret vote"),
    ],
)
def test_a_secret_vote_is_never_made_open(led_group: Office, words: str, said: str) -> None:
    assert said in led_group.chats("Ana", f"motion training {words}").title
    assert led_group.do(lambda tx: tx.votes.get(1)) is None


@pytest.mark.parametrize(
    ("line", "question"),
    [
        ("vote Shall we meet in June?", "Shall we meet in June?"),
        ("vote Training needs a new name?", "Training needs a new name?"),
        ("vote training “Buy it?”", "Buy it?"),
        ("vote buy a bandsaw for 400 euro?", "buy a bandsaw for 400 euro?"),
        ("vote No smoking in the workshop?", "No smoking in the workshop?"),
        ("vote On achète une scie ?", "On achète une scie ?"),
        ("vote Until when do we stay?", "Until when do we stay?"),
        ("voter Acheter une scie ?", "Acheter une scie ?"),
        ("votar ¿Compramos una sierra?", "¿Compramos una sierra?"),
    ],
)
def test_vote_with_a_question_leads_to_the_form(led_group: Office, line: str, question: str) -> None:
    values = read_values(as_form(decode_reply(led_group.says("Ana", line)).view))

    assert (values["question"], values["group"]) == (question, "training")


def test_typed_options_get_their_input_and_a_form_without_any_asks_for_yes_or_no(club: Office) -> None:
    values = read_values(as_form(decode_reply(club.says("Sam", "vote Which wood? Oak, Ash secret")).view))
    assert (values["question"], values["options"], values["secret"]) == ("Which wood?", "Oak\nAsh", "secret")

    club.fills("Sam", "motion", values | {"question": "Buy it? It costs 400, roughly", "options": ""})
    club.says("Sam", "redraft 1 closes in 3d")

    assert read_rules(club) == (Kind.MOTION, True)


def test_a_ballot_or_a_question_for_plenary_starts_no_vote(led_group: Office) -> None:
    for line in ("vote 12?", "vote Yes?", "vote yes on 1?", "vote on what?", "vote #1 ok?", "vote?"):
        assert isinstance(decode_reply(led_group.says("Ana", line)).view, Card), line


def test_ask_the_room_supports_options_and_a_secret_ballot(club: Office) -> None:
    club.does("Sam", "plan-meeting Autumn date 2026-09-20 19:00")
    club.now = club.do(lambda tx: tx.meetings.all()[0].starts_at)
    club.does("Sam", "item 1 now")
    names = club.do(lambda tx: [one.name for one in tx.organisations.all_listed()])
    club.does("Sam", f"attendance 1 {', '.join(names)} in")
    form = as_form(club.chats_form("Sam", "ask the room"))
    answers = {"question": "Which wood?", "options": "Oak\nAsh", "secret": "secret"}
    assert answers.keys() <= read_values(form).keys()

    preview = club.asks("Sam", "ask-room", Args.from_form(read_values(form) | answers))
    assert club.agrees("Sam", preview).view.title == "The vote is open"

    assert read_rules(club) == (Kind.PLURALITY, True)
    assert get_vote(club, 1).closes_at - club.now < timedelta(hours=1)


def test_a_member_who_may_not_start_a_vote_can_send_the_question_to_the_lead(led_group: Office) -> None:
    answer, as_motion = (led_group.chats("Ben", f"{word} Adopt the list?") for word in ("vote", "motion"))

    assert (answer.title, answer.buttons[:2]) == (as_motion.title, as_motion.buttons[:2])


@pytest.mark.parametrize(
    "opening",
    [
        "secret vote:",
        "start a secret ballot:",
        "vote in secret:",
        "vote à bulletin secret :",
        "votación secreta:",
        "voto secreto:",
    ],
)
def test_a_secret_vote_opens_the_form_with_its_box_ticked(club: Office, opening: str) -> None:
    line = f"{opening} Shall we expel Ben?"
    for view in (club.chats_form("Sam", line), decode_reply(club.says("Sam", line)).view):
        values = read_values(as_form(view))
        assert (values["question"], values["secret"]) == ("Shall we expel Ben?", "secret")


@pytest.mark.parametrize(
    ("line", "passed_on"),
    [("secret vote: Buy a saw?", "Buy a saw? · secret"), ("elect Treasurer", "Treasurer")],
)
def test_a_member_learns_who_is_in_the_secretariat_and_passes_the_request_on(
    club: Office, line: str, passed_on: str
) -> None:
    refusal = club.chats("Ana", line)
    assert "Secretariat contacts: " in str(refusal)
    assert "Sam" in str(refusal)

    answer = club.presses("Ana", refusal, "Contact the secretariat")

    assert answer.title == "Your message has been sent to the secretariat"
    assert passed_on in str(answer)


def read_listed_rules(office: Office, line: str) -> dict[str, str]:
    form = as_form(decode_reply(office.says("Sam", line)).view)
    (rules,) = (field for field in form.inputs if isinstance(field, Choice) and field.name == "profile")
    return dict(rules.options)


@pytest.mark.parametrize("line", ["motion", "motion meeting", "redraft 1"])
def test_a_club_is_not_offered_the_rules_for_minutes_and_elections(tmp_path: Path, line: str) -> None:
    with Club(tmp_path) as club:
        club.member("Sam", "secretary")
        club.says("Sam", "motion meeting “Buy a saw?”")

        rules = read_listed_rules(club, line)

    assert {"plenary-motion", "by-mail"} <= rules.keys()
    assert rules.keys().isdisjoint({"record-call", "seat-election"})


def test_rules_that_were_typed_stay_in_the_menu(club: Office) -> None:
    club.says("Sam", "motion assembly “Buy a saw?” as record-call")

    assert read_rules(club) == (Kind.CONSENSUS, False)
    assert read_listed_rules(club, "redraft 1")["record-call"] == "Agreement on the minutes"
