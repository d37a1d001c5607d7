"""A new account with a member's name or address waits, until it is linked or declared different."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from adapters.text.catalogues import list_shipped_languages
from bot.args import Args
from bot.domain.people.names import is_same_name, number_name
from bot.domain.people.people import Platform
from bot.people.identities import make_placeholder_name
from tests.crowd.screens import read_view
from tests.people.accounts_rig import Account, Community
from tests.rigs.finding import code_in
from tests.rigs.office import HOME, WORDS

ANA = "ana@example.org"
QUESTION = "Are you already a member here?"
TASK = "1 person may have two profiles"
NEWS = "We have trained forty drivers in Goma this week."


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Community]:
    with Community(tmp_path) as club:
        yield club


@pytest.fixture
def ana(club: Community) -> Account:
    return club.slack("Ana Reyes", ANA)


@pytest.mark.parametrize(
    "name",
    ["ana reyes", "REYES, Ana", "Ana Reyes (Guest)", "Aña  Reyes.", "A\u200bna Reyes", "Ana Reyes (2)"],
)
def test_a_name_is_the_same_as_platforms_write_it(name: str) -> None:
    assert is_same_name(name, "Ana Reyes")


@pytest.mark.parametrize("name", ["Ana", "Ana B. Reyes", "Anna Reyes", "(Ana Reyes)"])
def test_another_name_is_not_the_same(name: str) -> None:
    assert not is_same_name(name, "Ana Reyes")


@pytest.mark.parametrize("language", list_shipped_languages())
@pytest.mark.parametrize("platform", Platform)
def test_people_without_a_name_are_no_namesakes(platform: Platform, language: str) -> None:
    name = make_placeholder_name(platform, WORDS, language)

    assert not is_same_name(name, name)


def test_a_namesake_gets_the_first_free_number() -> None:
    assert number_name("Ana", ["ana", "Ana (2)"]) == "Ana (3)"
    assert len(number_name("a" * 100, ["a" * 100])) == 100


@pytest.mark.parametrize(
    ("name", "mail", "words"),
    [
        ("Ana Reyes", ANA, "Somebody called Ana Reyes already"),
        ("Reyes, Ana", "ana@work.example", "Somebody called Reyes, Ana already"),
        ("Annie", "ANA@example.org", "Somebody with your email address already"),
    ],
)
def test_a_lookalike_waits_and_learns_nothing_about_the_member(
    club: Community, ana: Account, name: str, mail: str, words: str
) -> None:
    second = club.teams(name, mail)

    answers = [second.says(line) for line in ("home", f"update {NEWS}")]

    for answer in answers:
        assert words in answer
        assert "[That is me] [I am somebody else]" in answer
        assert "@" not in answer
    assert club.list_names() == ["Sam Lee", "Ana Reyes"]
    assert TASK in club.sam.says("secretariat")
    assert not club.sam.messages
    assert not ana.messages


def test_a_lookalike_does_not_break_a_tie(club: Community, ana: Account) -> None:
    second = club.teams("Ana Reyes", ANA)
    club.sam.presses(club.sam.types("motion plenary “Sell the tent?”"), "Open voting")
    ana.says("vote 1 yes")
    club.sam.says("vote 1 no")

    assert "[That is me]" in second.says("vote 1 yes")

    club.passes(days=8)
    assert "1 for, 1 against" in ana.says("result 1")


def test_two_presses_link_a_second_platform_without_the_secretary(club: Community, ana: Account) -> None:
    club.sam.sends("new group", Args.from_form({"name": "Woodwork", "lead": "Sam Lee"}))
    ana.says("join woodwork")
    second = club.teams("Ana Reyes", ANA)
    assert NEWS in read_view(second.presses(second.types(f"update {NEWS}"), "That is me"))

    assert read_view(ana.messages[-1].card).splitlines()[:3] == [
        "Is this Teams account yours?",
        f"Ana Reyes · {ANA} · Northstar Aid",
        "If you link it, it can vote and post as you.",
    ]
    assert "Accounts linked" in ana.answers("Yes, link it")

    assert second.member == ana.member
    assert "Accounts linked" in second.inbox
    assert NEWS in ana.inbox + second.inbox
    assert "Ana Reyes" not in club.sam.inbox
    assert TASK not in club.sam.says("secretariat")


@pytest.mark.parametrize("word", ["yes", "ok", "oui"])
def test_a_stray_word_links_nothing(club: Community, ana: Account, word: str) -> None:
    second = club.teams("Ana Reyes")
    second.chooses("home", "That is me")
    assert ana.messages

    ana.chats(word)
    ana.says("link pending")
    ana.chats(word)

    assert second.member != ana.member


def test_nobody_else_can_answer_for_the_member(club: Community, ana: Account) -> None:
    second = club.teams("Ana Reyes")
    second.chooses("home", "That is me")
    question = ana.messages[-1].card

    for account in (second, club.sam):
        assert "has been settled" in read_view(account.presses(question, "Yes, link it"))

    assert second.member != ana.member


def test_a_refused_account_keeps_waiting_and_the_member_is_asked_three_times_at_most(
    club: Community, ana: Account
) -> None:
    for _ in range(3):
        second = club.teams("Ana Reyes")
        question = second.types("home")
        for _ in range(2):  # a double press
            second.presses(question, "That is me")
        ana.answers("No, it is not mine")

    assert "is not theirs" in second.inbox
    assert "only be linked with a code" in second.chooses("home", "That is me")
    assert len(ana.messages) == 3
    assert "the other account is not theirs" in club.sam.says("secretariat")
    assert club.list_names() == ["Sam Lee", "Ana Reyes"]


def test_silence_links_nothing(club: Community, ana: Account) -> None:
    second = club.teams("Ana Reyes")
    second.chooses("home", "That is me")

    club.passes(days=4)

    assert "has been settled" in ana.answers("Yes, link it")
    assert second.member != ana.member


def test_the_profile_of_a_secretary_needs_the_link_code(club: Community) -> None:
    second = club.teams("Sam Lee")

    assert "only be linked with a code" in second.chooses("home", "That is me")
    assert not club.sam.messages

    second.chooses(f"link {code_in(club.sam.says('link'))}", "Yes, that is me")
    club.sam.answers("Yes, link it")
    assert second.member == club.sam.member


def test_one_namesake_cannot_take_the_account_that_the_other_has_admitted(
    club: Community, ana: Account
) -> None:
    other_ana = club.slack("Ana Reyes")
    club.sam.chooses("secretariat", "Not the same person")
    second = club.teams("Ana Reyes")
    second.chooses("home", "That is me")
    ana.answers("Yes, link it")

    assert "has been settled" in other_ana.answers("Yes, link it")
    assert club.list_names() == ["Sam Lee", "Ana Reyes", "Ana Reyes (2)"]


def test_somebody_else_needs_a_secretary_and_is_then_told_apart(club: Community, ana: Account) -> None:
    namesake = club.teams("Ana Reyes")

    assert "The secretariat has to confirm" in namesake.chooses("home", "I am somebody else")
    assert club.list_names() == ["Sam Lee", "Ana Reyes"]
    assert "The newcomer has said that they are somebody else" in club.sam.inbox
    club.sam.answers("Not the same person")

    assert club.list_names() == ["Sam Lee", "Ana Reyes", "Ana Reyes (2)"]
    assert "shown to others as Ana Reyes (2)" in namesake.inbox
    assert QUESTION not in namesake.says("home")
    assert "Ana Reyes (2)" in club.sam.says("office Ana Reyes as chair"), "it asks which one is meant"
    assert not ana.member.community_roles
    assert "Ana Reyes (Dakar)" in namesake.says("name Ana Reyes (Dakar)")
    assert "already called" in namesake.says("name Ana Reyes")


def test_a_listed_person_is_linked_by_their_address(club: Community) -> None:
    club.sam.says(f"invite Ana Reyes {ANA}")

    assert club.teams("Annie", ANA).member.name == "Ana Reyes"
    assert club.list_names() == ["Sam Lee", "Ana Reyes"]


def test_a_partner_with_the_same_address_does_not_become_the_listed_person(club: Community) -> None:
    club.sam.says(f"invite Ana Reyes {ANA}")
    club.sam.says("invite Ben Reyes")
    ben = club.teams("Ben Reyes", ANA)
    assert not ben.member.is_in_community

    assert "The secretariat has to confirm that this is you" in ben.chooses("home", "That is me")
    assert "Profiles merged" in club.sam.answers("Same person")

    assert ben.member.name == "Ben Reyes"
    assert club.list_names() == ["Sam Lee", "Ana Reyes", "Ben Reyes"]
    assert "two profiles" not in club.sam.says("secretariat")


def test_an_invitation_to_another_address_ends_when_the_person_has_come(club: Community) -> None:
    club.sam.says("invite Ana Reyes sam@example.org")
    (email,) = club.list_emails("sam@example.org")
    club.teams("Ana Reyes", ANA)
    club.sam.chooses("secretariat", "Same person")

    assert club.browser(email.partition("code=")[2].partition(">")[0]) is None


def test_a_name_that_arrives_late_makes_a_pair(club: Community, ana: Account) -> None:
    second = club.teams("")
    second.name = "Ana Reyes"

    assert "[That is me]" in second.says("home")
    assert "Is this the same person?" in club.sam.inbox

    second.chooses("home", "That is me")
    ana.answers("Yes, link it")
    assert club.list_names() == ["Sam Lee", "Ana Reyes"]


@pytest.mark.usefixtures("ana")
@pytest.mark.parametrize("name", ["Ana Reyes", "reyes, ana", "Ana Reyes (treasurer)"])
def test_nobody_takes_another_members_name(club: Community, name: str) -> None:
    ben = club.slack("Ben Okoro")

    ben.name = name
    assert "already called Ana Reyes" in ben.says(f"name {name}")
    assert "already called Ana Reyes" in club.sam.says(f"person {ben.reference} name “{name}”")

    assert ben.member.name == "Ben Okoro"
    assert "Your name in Plenary has not changed" in ben.inbox


@pytest.mark.usefixtures("ana")
def test_a_detour_through_a_placeholder_takes_no_name(club: Community) -> None:
    ben = club.slack("Ben Okoro")

    for ben.name in ("Somebody on Slack", "Ana Reyes"):
        ben.says("me")

    assert ben.member.name == "Ben Okoro"


def test_a_coalition_confirms_no_lookalike(tmp_path: Path) -> None:
    with Community(tmp_path, "logistics") as coalition:
        ana, twin = coalition.slack("Ana Reyes"), coalition.teams("Ana Reyes")
        for account in (ana, twin):
            account.says(f"organisation {HOME}")

        assert "1 person confirmed" in coalition.sam.chooses("confirm all", "Confirm all")
        assert "first has to say" in coalition.sam.says(f"confirm {twin.reference}")
        assert TASK in coalition.sam.says("secretariat")

        decision = coalition.sam.presses(coalition.sam.types("secretariat"), "Not the same person")
        coalition.sam.presses(decision, "Confirm Ana Reyes (2)")
        assert coalition.list_names() == ["Ana Reyes", "Ana Reyes (2)"]


@pytest.mark.parametrize("change", ["name in the chat", "command", "address", "the member's name"])
def test_a_new_name_or_address_does_not_end_the_wait(club: Community, ana: Account, change: str) -> None:
    second = club.teams("Annie", ANA) if change == "address" else club.teams("Ana Reyes")

    match change:
        case "name in the chat":
            second.name = "Annie"
        case "command":
            second.says("name Annie")
        case "address":
            second.mail = "annie@example.org"
        case _:
            ana.says("name Annie")

    assert QUESTION in second.says("home")
    assert len(club.list_names()) == 2
    assert TASK in club.sam.says("secretariat")


def test_a_former_member_keeps_their_name_if_a_namesake_joins(club: Community, ana: Account) -> None:
    club.sam.says(f"left {ana.reference} yes")
    namesake = club.teams("Ana Reyes")

    club.sam.chooses("secretariat", "Not the same person")

    assert (ana.member.name, namesake.member.name) == ("Ana Reyes", "Ana Reyes")
    assert "somebody else" not in ana.inbox


@pytest.mark.parametrize(("name", "is_told"), [("Jon Holt", True), ("pia", False)])
def test_a_listed_person_is_told_if_their_address_links_another_name(
    club: Community, name: str, is_told: bool
) -> None:
    club.sam.says("invite Pia Holt holt@example.org")

    club.slack(name, "holt@example.org")

    assert any(f"“{name}” in Slack" in email for email in club.list_emails("holt@example.org")) is is_told


@pytest.mark.usefixtures("ana")
@pytest.mark.parametrize(
    ("word", "answer"), [("yes", "A question has been sent"), ("no", "you are somebody else")]
)
def test_the_newcomer_can_type_the_answer(club: Community, word: str, answer: str) -> None:
    second = club.teams("Ana Reyes")
    second.says("home")

    assert answer in second.chats(word)


def test_the_member_who_answers_like_the_newcomer_is_led_to_her_question(
    club: Community, ana: Account
) -> None:
    second = club.teams("Ana Reyes")
    second.chooses("home", "That is me")
    assert ana.messages
    assert "is waiting for your answer" in ana.says("that-is-me")

    ana.presses(ana.types("link pending"), "Yes, link it")

    assert second.member == ana.member
