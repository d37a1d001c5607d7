"""What people in Teams see after a refresh, a message with a file, and a sign-up."""

from datetime import timedelta
from typing import Any

from tests.rigs.waiting import until
from tests.scenarios.circle import GROUP, Circle
from tests.scenarios.people import sure, told
from tests.scenarios.town import Town
from tests.standins.teams import pressable, text_of


def list_sent_data(card: dict[str, Any]) -> list[object]:
    return [button.action["data"] for button in pressable(card)]


def test_a_stranger_gets_the_public_card_and_is_not_stored(town: Town, circle: Circle) -> None:
    client = circle.teams.client
    nora = town.teams.add_user(town.teams.tenant, "Nora Quist")
    client.joins(nora, circle.channel.team)
    first, second = ((town.now + timedelta(days=ahead)).date() for ahead in (10, 17))
    town.rests()  # the preview's audience depends on who is in the channel
    circle.teams.says_in(circle.channel, f"poll {GROUP} Which day? {first} 15:00, {second} 15:00")
    circle.teams.presses("Post", "Which day?")
    poll = until(lambda: circle.find_public_in_teams("Which day?"))
    town.rests()

    with town.unchanged():
        card = client.refresh(nora, poll).card

    assert card
    assert "Which day?" in text_of(card)
    assert list_sent_data(card) == list_sent_data(poll.card)  # the dates are in her own zone
    assert client.refresh(nora, poll, activity={"replyToId": "1"}).card is None


def test_only_an_update_from_a_channel_gets_the_note_about_files(circle: Circle) -> None:
    author = circle.teams
    file = {
        "contentType": "application/vnd.microsoft.teams.file.download.info",
        "contentUrl": "https://files.example/prices.pdf",
        "name": "prices.pdf",
    }

    text = f"update {GROUP}: See the prices."
    author.client.mention(author.user, circle.channel, text, activity={"attachments": [file]})

    assert told(author, "Plenary cannot access files")
    assert "prices.pdf" not in repr(until(lambda: circle.in_teams("See the prices.")).activity)
    assert "Plenary cannot access files" not in author.says(f"update {GROUP}: The van is back.")


def test_a_sign_up_is_confirmed_once(stage: Town) -> None:
    person = stage.delegate("teams")
    day = (stage.now + timedelta(weeks=10, days=1)).date()
    sure(stage.secretary, stage.secretary.says(f"meeting new “Spring meeting” date {day} 11:00"))
    stage.later(days=1, hours=2)
    told(person, "Are you coming")
    stage.rests()

    assert "You are attending online" in person.presses("Online")

    stage.rests()
    person.reloads()
    assert sum("You are attending online" in text for text in person.reads()) == 1
