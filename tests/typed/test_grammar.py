"""Slash commands work as docs/commands.md says, and publish nothing that was not meant."""

import re
from itertools import product

import pytest

from bot.domain.expecting import expect
from bot.home.aliases import Alias
from bot.home.grammar import NOUNS, Route, Verb, format_example_line
from bot.views import Text, Typed
from tests import command_reference
from tests.crowd.screens import read_view
from tests.pair_explanations import EXPLANATIONS
from tests.rigs.office import WORDS, Office, as_card
from tests.typed.slash import CHANNEL, slash


def list_commands(route: Route | None) -> set[str]:
    return {route.command, *list_commands(route.fallback)} if route else set()


def list_expected(noun: str, verb: Verb) -> set[str]:
    """A command with nothing to pick leads to the noun's list, and a plural may name a series of calls."""
    commands = list_commands(NOUNS[noun].get(verb)) or {"help"}
    if commands & {"read-update", "item-step", "done"}:
        commands.add(NOUNS[noun][Verb.LIST].command)
    return commands | {f"{name}s" for name in commands & {"move call", "cancel call"}}


@pytest.mark.parametrize("noun", NOUNS)
@pytest.mark.parametrize(("name", "language"), [("Sam", "en"), ("Mia", "en"), ("Sam", "fr"), ("Lea", "es")])
def test_every_noun_takes_every_verb_in_both_orders(
    team: Office, noun: str, name: str, language: str
) -> None:
    l10n = WORDS(language)
    wrong = []
    for verb in Verb:
        for words in product(l10n.names("noun", noun)[:2], l10n.names("noun verb", verb)):
            for line in (" ".join(words), " ".join(reversed(words))):
                typed = slash(team, name, line)
                is_alias = line in l10n.names("alias", Alias.UNDO_VOTE)  # it lists the sender's ballots
                if typed.has_acted or not (is_alias or typed.command in list_expected(noun, verb)):
                    wrong.append(f"{line}: {typed.command}")

    assert wrong == []


@pytest.mark.parametrize("language", ["en", "fr", "es"])
def test_every_example_reaches_its_command(team: Office, language: str) -> None:
    for noun, routes in NOUNS.items():
        for verb, route in routes.items():
            line = format_example_line(noun, verb, route, "training", WORDS(language))
            typed = slash(team, "Sam", line)
            assert typed.command in list_commands(route), line
            assert not re.search("was not recognised|is not a valid", str(typed.reply.view)), line


@pytest.mark.parametrize(
    ("name", "line", "title"),
    [
        ("Mia", "poll close", "Close this poll?"),
        ("Mia", "poll close 1", "Close this poll?"),
        ("Mia", "close poll #1", "Close this poll?"),
        ("Mia", "poll 1 end", "Close this poll?"),
        ("Mia", "poll close tea", "Close this poll?"),
        ("Mia", "end poll Tea?", "Close this poll?"),
        ("Mia", "update list --group Training", "Help: update"),
        ("Mia", "poll results", "Tea?"),
        ("Mia", "poll close coffee", "Help: poll"),
        ("Mia", "poll --help", "Help: poll"),
        ("Mia", "Poll Help", "Help: poll"),
        ("Mia", "poll ?", "Help: poll"),
        ("Mia", "join -h", "Help"),
        ("Mia", "group show #training", "Training"),
        ("Mia", "list", "Working groups"),
        ("Mia", "update undo", "Withdraw update 1?"),
        ("Mia", "update Delete 1", "Withdraw update 1?"),
        ("Mia", "update delete my last", "Withdraw update 1?"),
        ("Mia", "updates list --last 5", "Help: update"),
        ("Mia", "poll create --help", "Help: poll"),
        ("Mia", "poll start Lunch? Pizza, Curry", "Post this as a poll?"),
        ("Mia", "action done 1", "Mark this action item as done?"),
        ("Mia", "action close", "Mark this action item as done?"),
        ("Mia", "vote status", "Vote 1: Training"),
        ("Lea", "call cancel training", "Cancel this call?"),
        ("Mia", 'poll create "Lunch?" "Pizza" "Curry"', "Post this as a poll?"),
        ("Mia", "poll close the shop? Yes, No", "Post this as a poll?"),
    ],
)
def test_a_noun_and_verb_command_finds_its_target_and_does_not_act_at_once(
    team: Office, name: str, line: str, title: str
) -> None:
    typed = slash(team, name, line)

    assert typed.reply.view.title == title
    assert not typed.has_acted


def test_of_several_polls_the_sender_chooses(team: Office) -> None:
    slash(team, "Mia", "poll Lunch? Pizza, Curry")

    typed = slash(team, "Mia", "poll close")

    assert typed.reply.view.inputs[0].options == (("2", "2: Lunch?"), ("1", "1: Tea?"))


def test_a_leads_new_meeting_is_a_call(team: Office) -> None:
    typed = slash(team, "Lea", 'meeting create "Review" tomorrow 2pm')

    assert typed.command == "call"
    assert typed.fields.items() >= {"topic": "Review", "date": "2026-09-02 14:00-15:00"}.items()


def test_the_meetings_include_the_readers_next_call(team: Office) -> None:
    assert "Your upcoming calls" in str(slash(team, "Mia", "meeting list").reply.view)


@pytest.mark.parametrize(
    ("line", "group", "text"),
    [
        ("update: for UNICEF we bought 400 tents", "training", "for UNICEF we bought 400 tents"),
        ("update for UNICEF we bought 400 tents", "training", "for UNICEF we bought 400 tents"),
        ("update: #1 priority is fuel", "training", "#1 priority is fuel"),
        ("update New trucks have arrived", "training", "New trucks have arrived"),
        ("update #procurement two bids came in", "procurement", "two bids came in"),
        ("update procurement Two bids came in", "procurement", "Two bids came in"),
        ("update start of the rains", "training", "start of the rains"),
        ("update: list", "training", "list"),
        ('update "help"', "training", "help"),
        ("update Prices rose — again", "training", "Prices rose — again"),
    ],
)
def test_a_clear_update_is_posted_whole(team: Office, line: str, group: str, text: str) -> None:
    slash(team, "Mia", line)

    (update,) = team.do(lambda tx: tx.updates.list_latest(None, 1))
    assert team.do(lambda tx: tx.groups.get(update.group_id).slug) == group
    assert update.text.replace("\\", "") == text


@pytest.mark.parametrize(
    "line",
    [
        "update new trucks have arrived",
        "update change 1 tyre per truck",
        "update end of the strike",
        "update done",
        "update post Finished the draft",
        "update proc Two bids came in",
        "update procurement WFP bids came in",
        "update: procurement Two bids came in",
        "agenda add Budget for 2027",
    ],
)
def test_a_doubtful_text_is_previewed_whole(team: Office, line: str) -> None:
    typed = slash(team, "Mia", line)

    assert typed.reply.is_question
    assert line.replace("agenda add", "item").partition(" ")[2] in str(typed.reply.view.body[:-1])


@pytest.mark.parametrize(
    "text", ['--group procurement --text "Two bids"', "Two bids came in —urgent", "-g procurement Bids"]
)
def test_an_unknown_flag_opens_the_form_with_the_whole_text(team: Office, text: str) -> None:
    assert slash(team, "Mia", f"update {text}").fields["text"].replace("\\", "") == text


@pytest.mark.parametrize(
    ("line", "title"),
    [
        ("item: Future of training", "Future of training"),
        ("item: Lunch at 1 lasts 20", "Lunch at 1 lasts 20"),
        ("item Approval of the minutes", "Approval of the minutes"),
        ("item Budget for 2027 lasts 20 for decision", "Budget for 2027"),
        ('item "Future" of training', "Future"),
    ],
)
def test_the_title_of_an_item_keeps_its_prepositions(team: Office, line: str, title: str) -> None:
    slash(team, "Sam", line)

    assert title in [item.title for item in team.do(lambda tx: tx.agenda.of_meeting(1))]


@pytest.mark.parametrize(
    "question",
    [
        "200 pounds for the choir?",
        "No dogs at the fair?",
        "Approve the minutes?",
        "1 truck?",
        "end the lease?",
    ],
)
@pytest.mark.parametrize("opening", ["vote", "vote create"])
def test_a_question_after_vote_reaches_the_form(team: Office, opening: str, question: str) -> None:
    assert slash(team, "Lea", f"{opening} {question}").fields["question"] == question


@pytest.mark.parametrize("line", ["vote 1?", "vote 1 yes?", "vote results?", "vote 1 no because who pays?"])
def test_a_ballot_a_number_or_a_verb_is_no_new_question(team: Office, line: str) -> None:
    assert slash(team, "Lea", line).command != "motion"


@pytest.mark.parametrize(
    ("line", "settings"),
    [
        ("poll {} anonymous", (True, False, None)),
        ("poll secret {}", (True, False, None)),
        ("poll {} —anonymous", (True, False, None)),
        ("poll {} --anonymous multiple", (True, True, None)),
        ("poll {} limit 2 closes in 2d", (False, True, 2)),
        ("poll {} closes in 2d limit 1", (False, False, None)),
        ("sondage {} (anonyme, limite 2)", (True, True, 2)),
    ],
)
def test_a_quoted_poll_takes_its_settings(team: Office, line: str, settings: tuple[object, ...]) -> None:
    slash(team, "Mia", line.format('"Which tools?" "Saw" "Secret" "Lathe"'))

    poll = expect(team.do(lambda tx: tx.quick_polls.get(2)))
    assert (poll.question, poll.options) == ("Which tools?", ("Saw", "Secret", "Lathe"))
    assert (poll.anonymous, poll.several, poll.most_choices) == settings


@pytest.mark.parametrize(
    ("line", "question"),
    [
        ('poll "Lunch?" "In" "Out" every second Monday', "Lunch?"),
        ('poll "Lunch?" "In" "Out" limit', "Lunch?"),
        ('poll "Lunch?" "In" "Out" --hidden', "Lunch?"),
        ('poll weekly "Lunch?" "In" "Out"', "Lunch?"),
        ('poll Secret Santa? "In" "Out"', "Secret Santa?"),
        ("poll anonymous Lunch? In, Out", "anonymous Lunch?"),
        ("poll Lunch? In, Out (anonymous)", "Lunch?"),
        ('vote start "Lunch" "In" "Out" --duration 3d', "Lunch"),
        ("quick poll: Lunch (anonymous)? In, Out", "Lunch (anonymous)?"),
    ],
)
def test_a_doubtful_poll_opens_the_form_below_its_line(team: Office, line: str, question: str) -> None:
    typed = slash(team, "Lea", line)

    assert (typed.fields["question"], typed.fields["options"]) == (question, "In\nOut")
    assert typed.reply.view.intro[0].spans == (line,)


def test_a_flag_with_the_name_of_a_menu_sets_it_in_the_form(team: Office) -> None:
    typed = slash(team, "Mia", "join preparedness --role observer")

    assert typed.fields == {"group": "preparedness", "role": "observer"}
    assert "secret" in slash(team, "Sam", 'vote new "Adopt the plan?" --secret').fields


def test_a_choice_past_the_limit_changes_nothing(team: Office) -> None:
    poll = as_card(slash(team, "Mia", 'poll "Which tools?" "Saw" "Drill" "Lathe" limit 2').reply.view)

    *_, third = (team.presses("Lea", poll, option, CHANNEL) for option in ("Saw", "Drill", "Lathe"))

    assert third.title == "You can choose up to 2 of the options"
    assert [*team.do(lambda tx: tx.quick_polls.answers(2)).values()] == [(1, 2)]


@pytest.mark.parametrize(("name", "vote"), [("Mia", "votes"), ("Lea", "vote Adopt the work plan?")])
def test_the_help_begins_with_the_main_commands(team: Office, name: str, vote: str) -> None:
    texts = (part for part in as_card(slash(team, name, "help").reply.view).body if isinstance(part, Text))
    join, *others = (span.text for text in texts for span in text.spans if isinstance(span, Typed))

    assert slash(team, name, join).has_acted
    assert others == [
        "update The course is confirmed",
        "poll Lunch? Pizza, Curry",
        vote,
        "meetings",
        "poll help",
    ]


def test_a_nouns_help_has_only_the_verbs_that_the_reader_may_use(team: Office) -> None:
    assert "close" in read_view(slash(team, "Lea", "vote help").reply.view)
    assert "close" not in read_view(slash(team, "Mia", "vote help").reply.view)


def test_the_reference_explains_every_pair_in_a_sentence() -> None:
    explained = {(noun, verb) for noun, verbs in EXPLANATIONS.items() for verb in verbs}
    explanations = [explanation for verbs in EXPLANATIONS.values() for explanation in verbs.values()]

    assert explained == {(noun, verb) for noun, routes in NOUNS.items() for verb in routes}
    assert [text for text, who in explanations if not (who and re.fullmatch(r"[A-Z][^`]+\.", text))] == []


def test_the_reference_is_up_to_date() -> None:
    assert command_reference.PAGE.read_text("utf-8") == command_reference.write_page(), "Run `make texts`."
