"""Punctuation of phones and people, keywords within quotes, and options with the same meaning."""

from datetime import timedelta

import pytest

from bot.args import split_command
from bot.commands.periods import ParsedPeriod, split_period
from bot.domain.community import choose_name
from bot.domain.expecting import expect
from bot.domain.groups.groups import Role
from bot.domain.groups.reports import reduce_to_words
from tests.rigs.office import HOME, Office, as_form, read_untouched
from tests.rigs.reading import reads
from tests.rigs.room import Room


def drafted(office: Office, line: str) -> tuple[str, ...]:
    """The options of the draft that a line creates; none if it is refused."""
    office.says("clerk", line)
    vote = office.do(lambda tx: tx.votes.get(1))
    return tuple(choose_name(option.names, "en") for option in vote.rule.options) if vote else ()


@pytest.mark.parametrize(
    "passages",
    [
        '“Which way?” “North” “Far south"',
        '„Which way?“ „North“ „Far south"',
        "”Which way?” ”North” ”Far south”",
        "«Which way?» “North” 'Far south'",
        "‘Which way?’ ‘North’ ‘Far south’",
        "‹Which way?› ‹North› ‹Far south›",
    ],
)
def test_a_passage_ends_at_any_mark(staffed: Office, passages: str) -> None:
    assert drafted(staffed, f"motion training {passages} as group-choice") == ("North", "Far south")


def test_an_apostrophe_is_no_mark(staffed: Office) -> None:
    options = drafted(staffed, "motion training “Whose?” “The trainers' van” “Ana's car” as group-choice")

    assert options == ("The trainers' van", "Ana's car")


@pytest.mark.parametrize("question", ["Team game?", "On site or online?", "People: for whom?", "All of us?"])
def test_a_question_in_quotation_marks_keeps_its_first_words(staffed: Office, question: str) -> None:
    for start in ("poll", "poll training", "ask the training group"):
        answer = staffed.says("clerk", f"{start} “{question}” “Chess” “Cards” closes in 2d")
        assert f'"{question}"' in answer


@pytest.mark.parametrize("words", ["“On” “Off”", "“As” “Closes”", "“Until” “Seats”"])
def test_a_keyword_in_quotation_marks_is_an_option(staffed: Office, words: str) -> None:
    assert len(drafted(staffed, f"motion training “Lights?” {words} as group-choice")) == 2


def test_options_under_yes_no_rules_get_an_offer_of_rules_that_take_options(staffed: Office) -> None:
    answer = staffed.chats("clerk", "motion training “Which way?” “North” “South” as group-decision")

    staffed.chats("clerk", next(button for button in answer.buttons if "group-choice" in button.args))

    rule = staffed.do(lambda tx: tx.votes.get(1)).rule
    assert (rule.profile, choose_name(rule.question, "en")) == ("group-choice", "Which way?")
    assert [choose_name(option.names, "en") for option in rule.options] == ["North", "South"]
    assert "seat-election" not in str(answer)


@pytest.mark.parametrize(
    ("options", "rules"),
    [
        ("“Yes” “No” “Abstain”", "group-choice"),
        ("“Oui” “Abstention”", "group-choice"),
        ("“3” “2” “1”", "group-choice"),
        ("“North” “South” “A > B”", "group-ranking"),
        ("“Yes” “later” “Yes, later”", "straw-poll"),
    ],
)
def test_an_option_that_could_mean_another_answer_is_refused(
    staffed: Office, options: str, rules: str
) -> None:
    assert drafted(staffed, f"motion training “Shall we merge?” {options} as {rules}") == ()


def test_an_option_may_hold_a_comma(staffed: Office) -> None:
    assert drafted(staffed, "motion training “When?” “Yes, later” “No” as straw-poll") == ("Yes, later", "No")


@pytest.mark.parametrize("line", ["votes\u200b", "\u2060votes", "\ufeffvotes", "votes\u200e"])
def test_invisible_characters_in_a_command_are_ignored(staffed: Office, line: str) -> None:
    assert staffed.says("clerk", line) == staffed.says("clerk", "votes")


def test_free_text_is_stored_with_its_special_characters_unchanged(staffed: Office) -> None:
    text = "Merci ! 👩‍💻 a\u200eb  “c” - please"
    staffed.says("clerk", "join training")
    staffed.says("clerk", f"update training {text}")
    assert staffed.do(lambda tx: expect(tx.updates.get(1)).text) == text


@pytest.mark.parametrize(
    ("words", "is_offered"), [("Nia Okorro", True), ("Nia Ada Okoro", True), ("Nia Write the plan", False)]
)
def test_a_similar_name_does_not_take_the_place_of_a_sentence(
    staffed: Office, words: str, is_offered: bool
) -> None:
    staffed.member("Nia Okoro")

    assert ("Who do you mean?" in staffed.says("clerk", f"action Trucks {words} 2026-10-09")) == is_offered


def test_a_name_may_have_a_sign_or_marks_around_it(staffed: Office) -> None:
    staffed.member("Nia Okoro")

    assert "No one called" not in staffed.says("clerk", "role training @Nia Okoro as lead")
    assert "“Ada Obi”" not in staffed.says("clerk", "invite “Blue Ridge Relief” “Ada Obi” ada@example.org")


@pytest.mark.parametrize(
    "line",
    [
        "invite Nadia Khoury nadia@example.org from Blue Ridge Relief",
        "please invite Nadia Khoury (nadia@example.org) from Blue Ridge Relief",
        "invitez Nadia Khoury nadia@example.org chez Blue Ridge Relief svp",
        "invita a Nadia Khoury nadia@example.org de Blue Ridge Relief",
    ],
)
def test_an_invitation_that_names_the_person_first_leads_to_the_form(staffed: Office, line: str) -> None:
    assert staffed.types("clerk", line).buttons[0].command == "invite"
    assert not staffed.do(lambda tx: tx.people.find_by_name("Nadia"))


@pytest.mark.parametrize(
    ("typed", "unknown"),
    [
        ("standing training “Xyzzy” active", "organisation"),
        ("standing training Xyzzy active because “They help.”", "organisation"),
        ("delegate “Xyzzy” clerk", "organisation"),
        (f"standing Xyzzy “{HOME}” active", "group"),
        ("motion Xyzzy “Shall we?”", "group"),
        ("update Xyzzy #1 The module was tested.", "group"),
    ],
)
def test_the_answer_names_the_unknown_word_and_not_the_one_after_it(
    staffed: Office, typed: str, unknown: str
) -> None:
    assert f"No {unknown} called “Xyzzy” was found" in reads(staffed, "clerk", typed)


@pytest.mark.parametrize("blank", [" ", "\u00a0", "\u202f"])
def test_the_blank_before_a_french_colon_adds_nothing_to_the_text(office: Office, blank: str) -> None:
    office.member("ana")
    office.joins("ana", Role.REPRESENTATIVE)

    office.does("ana", f"actualité{blank}: Le cours est complet")

    assert expect(office.do(lambda tx: tx.updates.get(1))).text == "Le cours est complet"


def test_a_report_keeps_the_name_of_the_group_that_begins_its_sentence(office: Office) -> None:
    form = as_form(Room(office).office.chats_form("lead", "report: Training has two new members"))

    assert read_untouched(form)["text"] == "Training has two new members"


@pytest.mark.parametrize("hours", ["10h-11h30", "10h00–11h30", "10:00 - 11:30"])
def test_a_period_may_have_a_full_hour(hours: str) -> None:
    assert split_period(f"mardi {hours}") == ParsedPeriod("mardi 10:00", timedelta(minutes=90))


def test_news_that_nearly_begins_with_a_command_is_offered_as_an_update(office: Office) -> None:
    Room(office)

    reply = office.asks("ana", *split_command("hive 2 is dead, probably varroa."), is_addressed=False)

    assert reply.view.buttons[0].label == "Post"
    assert "hive 2 is dead, probably varroa." in repr(reply.view)


def test_addresses_on_one_host_are_no_copied_passage() -> None:
    first, second = (
        reduce_to_words(f"https://docs.example.org/a/b/c/d/e/{end}") for end in ("plan", "photos")
    )

    assert set(first.split()).isdisjoint(second.split())


@pytest.mark.parametrize(
    "line",
    [
        "call training weekly Friday 11:00 \u200b",
        "action “Book the hall” clerk \u200b 2027-01-01",
        "action “Book the hall” clerk “” 2027-01-01",
    ],
)
def test_an_empty_word_next_to_a_date_causes_no_error(staffed: Office, line: str) -> None:
    assert "Something went wrong" not in staffed.says("clerk", line)
