"""Plenary recognises a command before it checks the rights, and its refusal gives back the whole line."""

import pytest

from bot.domain.groups.groups import Role
from bot.ports import Transaction
from tests.crowd.screens import read_view
from tests.rigs.office import Office, as_card, as_form, read_untouched
from tests.typed.slash import CHANNEL, slash

QUESTION = "Should we meet on Friday?"


@pytest.mark.parametrize("line", [f"vote {QUESTION}", f"motion {QUESTION}", f"start a vote on {QUESTION}"])
def test_a_member_learns_who_starts_votes(team: Office, line: str) -> None:
    card = as_card(slash(team, "Mia", line).reply.view)

    assert read_view(card).splitlines()[:3] == [
        "Formal votes in Training are started by its lead",
        QUESTION,
        "You can send your question to Lea, or ask it as a poll, which decides nothing.",
    ]
    assert [button.label for button in card.buttons] == ["Ask as a poll", "Send question"]
    assert "sent to Lea" in read_view(team.chats("Mia", card.buttons[1], CHANNEL))


@pytest.mark.parametrize(
    "line", ["token Website", "integrations", "vote remind", "remove @Lea from training"]
)
def test_a_command_of_others_says_who_may_use_it(team: Office, line: str) -> None:
    assert slash(team, "Mia", line).reply.view.title.startswith("Only the")


@pytest.mark.parametrize("question", ["Buy new clocks?", "buy new clocks?", "Buy Casio clocks?"])
def test_the_first_word_of_a_question_is_no_group(team: Office, question: str) -> None:
    team.joins("Sam", Role.REPRESENTATIVE, group="procurement")

    form = as_form(team.chats_form("Sam", f"motion {question} closes in 3 days"))

    assert read_untouched(form)["question"] == question
    assert read_untouched(form)["closes"] == "in 3 days"


@pytest.mark.parametrize("line", ["motion trainig Buy clocks? closes in 3 days", "motion Zoo “Buy clocks?”"])
def test_a_wrong_group_before_a_question_is_still_named(team: Office, line: str) -> None:
    assert team.chats("Sam", line).title == f"No group called “{line.split()[1]}” was found"


@pytest.mark.parametrize(
    ("line", "command"),
    [
        ("results", "votes"),
        ("show all open votes", "votes"),
        ("list all groups", "groups"),
        ("liste des groupes", "groups"),
        ("register", "attend"),
    ],
)
def test_plain_names_of_commands_are_known(team: Office, line: str, command: str) -> None:
    typed = slash(team, "Mia", line)

    assert (typed.command, typed.reply.refused) == (command, False)


@pytest.mark.parametrize(
    ("line", "topic"),
    [
        ("start a vote on new clocks", "new clocks"),
        ("can you open a vote on whether we meet on Friday?", "whether we meet on Friday?"),
        ("lancer un vote sur les cotisations", "les cotisations"),
    ],
)
def test_a_request_for_a_vote_opens_its_form(team: Office, line: str, topic: str) -> None:
    typed = slash(team, "Lea", line)

    assert (typed.command, typed.fields["question"]) == ("motion", topic)
    assert line in read_view(typed.reply.view)


@pytest.mark.parametrize(
    "line", ["How do I post an update?", "How can I share an update?", "Comment publier une actualité ?"]
)
def test_asking_how_to_post_an_update_leads_to_the_form(team: Office, line: str) -> None:
    assert team.chats("Mia", line).buttons[0].command == "update"


@pytest.mark.parametrize(
    "line", ["can I leave training", "could we leave training", "puis-je quitter training"]
)
def test_a_request_asks_before_it_changes_anything(team: Office, line: str) -> None:
    typed = slash(team, "Mia", line)

    assert typed.reply.view.title == "Leave Training?"
    assert not typed.has_acted


@pytest.mark.parametrize(
    "line",
    [
        "decide We buy a kiln",
        "role training Mia as lead",
        "announce training: We meet at ten",
        f"kudos {'to Lea and her team ' * 9}for the course",
    ],
)
def test_a_refusal_gives_back_the_whole_line(team: Office, line: str) -> None:
    reply = slash(team, "Mia", line).reply

    assert reply.refused
    assert line in read_view(reply.view)


def test_everybody_means_all_members_even_if_a_group_has_that_name(team: Office) -> None:
    def rename(tx: Transaction) -> None:
        group = tx.groups.find_by_slug("procurement")
        assert group
        tx.groups.change(group.id, {"names": (("en", "Everybody"),)})

    team.do(rename)

    assert "all 3 members" in team.chats("Sam", "announce everybody: We meet at ten").title
    assert "Everybody" in team.chats("Sam", "announce procurement: We meet at ten").title


@pytest.mark.parametrize("name", ["Everybody", "all", "All members", "Tout le monde"])
def test_no_group_can_be_given_a_name_that_means_all_members(team: Office, name: str) -> None:
    assert "it means all members" in team.says("Sam", f"propose “{name}”")


@pytest.mark.parametrize(
    "line",
    ["call training 9999-12-31 23:30", "poll “Tea?” “A” “B” until 9999-12-31 24:00", "away until 9999-12-30"],
)
def test_the_end_of_the_calendar_is_no_valid_date(team: Office, line: str) -> None:
    assert slash(team, "Lea", line).reply.view.title.endswith("is not a valid date or time")


def test_an_option_at_the_end_of_the_calendar_stays_text(team: Office) -> None:
    assert "9999-12-31 24:00" in read_view(
        slash(team, "Lea", "poll When? “9999-12-31 24:00” “No”").reply.view
    )


@pytest.mark.parametrize("options", ["close early, open until 23:00", "morning, evening by Friday"])
def test_a_deadline_that_may_end_the_last_option_gets_a_preview(team: Office, options: str) -> None:
    assert slash(team, "Mia", f"poll Bar hours? {options}").reply.is_question
    assert slash(team, "Mia", "poll Bar hours? early, late closes Friday").has_acted


@pytest.mark.parametrize("question", ["Training on Friday?", "training or racing?"])
def test_a_groups_name_stays_in_the_question_that_it_begins(team: Office, question: str) -> None:
    assert question in read_view(slash(team, "Mia", f"poll {question}").reply.view)
