"""After a press, a poll stays where it is, and only the voter sees what they chose."""

import pytest

from tests.adapters.web.rig import Browser
from tests.rigs.finding import find_in
from tests.rigs.spreadsheets import read_rows
from tests.rigs.waiting import until
from tests.scenarios.slack_person import SlackPerson, labels
from tests.scenarios.teams_person import TeamsPerson
from tests.scenarios.town import CHANNEL, TEAM, Town
from tests.standins import slack, teams
from tests.standins.slack.reading import mentions
from tests.standins.teams import Channel, buttons, text_of

JOBS = 'poll "Which jobs?" "Set-up" "Stall" "Clean-up"'


def ask_in_slack(town: Town, person: SlackPerson, line: str) -> slack.Message:
    person.client.command(person.user, "/wg", line, channel=CHANNEL)
    (poll,) = until(lambda: [m for m in town.slack.messages(TEAM, CHANNEL) if "Which jobs?" in m.text])
    return poll


def read_notes(town: Town, person: SlackPerson) -> list[str]:
    return [town.slack.text_of(note) for note in town.slack.ephemerals(TEAM, person.user)]


def press_in_slack(town: Town, person: SlackPerson, message: slack.Message, button: str) -> list[str]:
    """The person's private notes, once they have changed."""
    before = read_notes(town, person)
    assert person.client.press(person.user, message, button).ok
    until(lambda: read_notes(town, person) != before)
    return read_notes(town, person)


def ask_in_teams(town: Town, person: TeamsPerson, next_to: Channel, line: str) -> teams.Message:
    channel = town.teams.add_channel(next_to.team, "Fair")
    person.says_in(channel, line)
    (poll,) = until(lambda: [one for one in town.teams.channel(channel) if "Which jobs?" in text_of(one)])
    return poll


def test_slack_shows_a_note_that_its_own_buttons_replace(stage: Town) -> None:
    person = stage.newcomer("slack")
    poll = ask_in_slack(stage, person, f"{JOBS} limit 2")
    press_in_slack(stage, person, poll, "Set-up")

    second = press_in_slack(stage, person, poll, "Stall")[-1]
    third = press_in_slack(stage, person, poll, "Clean-up")
    note = stage.slack.ephemerals(TEAM, person.user)[-1]
    removed = press_in_slack(stage, person, note, "Deselect Set-up")

    assert second == "You chose Set-up and Stall.\n[Deselect Set-up]  [Deselect Stall]"
    assert third[-1].startswith("You can choose up to 2 of the options.")
    assert third[-1].endswith(second)
    assert removed == [*third[:-1], "You chose Stall.\n[Deselect Stall]"]
    until(lambda: "Set-up  [Choose]\n░░░░░░░░░░ 0\n" in stage.slack.text_of(poll))
    assert f"Stall  [Choose]\n██████████ 1 · {person.name}\n" in stage.slack.text_of(poll)
    assert labels(poll.blocks)[:3] == ["Set-up", "Stall", "Clean-up"]
    assert mentions(poll) == []


def test_slack_sends_no_note_for_one_answer_with_a_name(stage: Town) -> None:
    person = stage.newcomer("slack")
    ask_in_slack(stage, person, JOBS)
    before = read_notes(stage, person)

    assert f"1 · {person.name}" in person.presses("Stall", "Which jobs")

    stage.rests()
    assert read_notes(stage, person) == before


def test_teams_answers_a_press_with_the_poll_and_a_line(
    town: Town, teams_voters: list[TeamsPerson], teams_channel: Channel
) -> None:
    author, member = teams_voters
    poll = ask_in_teams(town, author, teams_channel, f"{JOBS} limit 2")
    member.presses("Set-up", "Which jobs")
    assert "You chose Set-up and Stall." in member.presses("Stall", "Which jobs")
    town.rests()

    assert "You can choose up to 2 of the options." in member.presses("Clean-up", "Which jobs")
    assert {"Clean-up", "Deselect Stall"} <= {*buttons(poll.seen_by(member.user))}
    removed = member.presses("Deselect Stall", "Which jobs")

    assert removed.startswith("Which jobs?")
    assert removed.endswith("You chose Set-up.")
    assert "You chose" not in text_of(poll.seen_by(author.user))


def test_a_preview_in_teams_does_not_become_a_second_poll(
    town: Town, teams_voters: list[TeamsPerson], teams_channel: Channel
) -> None:
    author, _ = teams_voters
    channel = town.teams.add_channel(teams_channel.team, "Fair")
    author.says_in(channel, "poll Are you coming? It starts at 10, bring a coat")
    town.rests()

    assert author.presses("Post", "bring a coat") == "I have replied in a new message."

    until(lambda: [one for one in town.teams.channel(channel) if "Yes" in buttons(one)])


@pytest.mark.parametrize("is_closed", [False, True])
def test_an_anonymous_poll_in_teams_lists_nobody(
    town: Town, teams_voters: list[TeamsPerson], teams_channel: Channel, is_closed: bool
) -> None:
    author, member = teams_voters
    poll = ask_in_teams(town, author, teams_channel, f"{JOBS} anonymous")
    member.presses("Stall", "Which jobs")
    if is_closed:
        author.presses("Close poll", "Which jobs")

    until(lambda: "1 response" in text_of(poll.card))

    assert "userIds" not in poll.card.get("refresh", {})
    assert member.name not in repr(poll.activity)


def test_teams_shows_the_line_again_after_the_poll_is_edited(
    town: Town, teams_voters: list[TeamsPerson], teams_channel: Channel
) -> None:
    author, member = teams_voters
    poll = ask_in_teams(town, author, teams_channel, f"{JOBS} anonymous")
    member.presses("Stall", "Which jobs")
    until(lambda: "1 response" in text_of(poll.card))

    own = member.client.refresh(member.user, poll).card
    other = author.client.refresh(author.user, poll).card

    assert "You chose Stall." in text_of(own or {})
    assert "You chose" not in text_of(other or {})


def test_somebody_adds_an_option_in_the_form_of_each_chat(
    stage: Town, teams_voters: list[TeamsPerson], teams_channel: Channel
) -> None:
    author, member = teams_voters
    in_teams = ask_in_teams(stage, author, teams_channel, f"{JOBS} --add-options")
    in_slack = ask_in_slack(stage, stage.newcomer("slack"), f"{JOBS} --add-options")

    for person in (member, stage.secretary):
        person.presses("Add an option", "Which jobs")
        assert "already has this option" in person.fills(option="stall")
        assert "Option added" in person.fills(option="*Cakes* <!here>")

    until(lambda: "*Cakes* <!here>" in buttons(in_teams.card))
    until(lambda: "*Cakes* <!here>" in labels(in_slack.blocks))
    assert mentions(in_slack) == []


def download_answers(town: Town, shown: object) -> list[dict[str, str]]:
    """Follows the private link in a message, and returns the rows of its spreadsheet."""
    browser = Browser(town.server.url)
    page = browser.get(find_in(repr(shown), r"(/sign-in\?code=[\w-]+&to=[\w/.]+)"))
    return read_rows(browser.press(page, "Sign in").body)


def test_a_secretary_downloads_the_answers_from_a_slack_channel(stage: Town) -> None:
    author, secretary = stage.newcomer("slack"), stage.secretary
    assert isinstance(secretary, SlackPerson)
    poll = ask_in_slack(stage, author, JOBS)
    author.presses("Stall", "Which jobs")

    press_in_slack(stage, secretary, poll, "See who answered")
    press_in_slack(stage, secretary, stage.slack.ephemerals(TEAM, secretary.user)[-1], "Download answers")

    rows = download_answers(stage, stage.slack.ephemerals(TEAM, secretary.user)[-1].blocks)
    assert rows == [{"Name": author.name, "Set-up": "", "Stall": "1", "Clean-up": ""}]


def test_the_author_downloads_the_answers_from_a_teams_channel(
    town: Town, teams_voters: list[TeamsPerson], teams_channel: Channel
) -> None:
    author, member = teams_voters
    poll = ask_in_teams(town, author, teams_channel, f"{JOBS} anonymous")
    member.presses("Stall", "Which jobs")
    author.presses("Show my answer", "Which jobs")

    author.presses("Download answers", "Which jobs")

    own_messages = [one.activity for one in town.teams.log.all() if one.only_for is author.user]
    rows = download_answers(town, own_messages[-1])
    assert rows == [{"Responses": "1", "Set-up": "0", "Stall": "1", "Clean-up": "0"}]
    assert "sign-in" not in repr(poll.seen_by(member.user))
