"""A vote in a Teams channel has one card for everybody, in which each voter sees their own ballot."""

import pytest

from tests.rigs.waiting import until
from tests.scenarios.people import counted, tidy, told
from tests.scenarios.teams_person import TeamsPerson
from tests.scenarios.town import Town
from tests.standins.teams import Channel, Message, buttons, text_of

DATABASES = ("sqlite", "postgres")


def notice(stage: Town, channel: Channel, words: str) -> Message:
    """The newest message in the channel with these words, after the bot has stored its id."""
    found = until(
        lambda: next((m for m in reversed(stage.teams.channel(channel)) if words in text_of(m)), None)
    )
    stage.rests()
    return found


def test_a_refreshed_card_shows_each_voter_their_own_voting_status(
    stage: Town, teams_voters: list[TeamsPerson], teams_channel: Channel
) -> None:
    first, second = teams_voters
    stage.opens("procurement", "Shall we rent a van?")
    shown = notice(stage, teams_channel, "Shall we rent a van?")
    assert {v.user.mri(stage.teams.app) for v in teams_voters} <= {*shown.card["refresh"]["userIds"]}

    first.presses("Yes", "Shall we rent a van?")
    until(lambda: "1 of" in text_of(shown))  # the shared card has been edited

    assert "You voted" not in text_of(shown.seen_by(first.user))
    first.client.refresh(first.user, shown)
    second.client.refresh(second.user, shown)
    assert counted(tidy(text_of(shown.seen_by(first.user))), "Yes")
    assert "has not voted yet." in text_of(shown.seen_by(second.user))
    assert buttons(shown.seen_by(second.user))[:3] == ["Yes", "No", "Abstain"]


def test_a_ranking_dialog_survives_an_edit_of_the_channel_card(
    stage: Town, teams_voters: list[TeamsPerson], teams_channel: Channel
) -> None:
    first, second = teams_voters
    among = "“Dakar” “Nairobi” “Panama” as group-ranking"
    number = stage.opens("procurement", "Which towns?", among=among)
    shown = notice(stage, teams_channel, "Which towns?")

    first.presses("Rank 3 options", "Which towns?")
    second.presses("Abstain", "Which towns?")
    until(lambda: "1 of" in text_of(shown))
    places = {"a": "2", "b": "1", "c": ""}
    answer = first.fills(**{f"vote{number}#{option}": place for option, place in places.items()})

    assert "1 Nairobi 2 Dakar Not ranked Panama You have not voted yet." in " ".join(first.looked_at.split())
    assert counted(answer, "Nairobi > Dakar")
    until(lambda: "2 of" in text_of(shown))


def test_a_bare_choice_under_the_notice_leads_to_its_button_and_other_talk_does_not(
    stage: Town, teams_voters: list[TeamsPerson], teams_channel: Channel
) -> None:
    first = teams_voters[0]
    stage.teams.directory.consent(stage.teams.app, teams_channel.team)
    number = stage.opens("procurement", "Shall we paint the van?")
    stage.opens("procurement", "Shall we wash the van?")
    shown = notice(stage, teams_channel, "Shall we paint the van?")

    told_before = len(first.reads())
    for words in ("Yes, that is what Ana told me too", "Who has the keys?", "yes?", "", "help"):
        first.client.talk(first.user, teams_channel, words, thread=shown)
    first.client.talk(first.user, teams_channel, "yes")
    stranger = teams_channel.team.members[-1]
    first.client.talk(stranger, teams_channel, "yes", thread=shown)
    assert not [text for text in first.reads()[told_before:] if "is open" not in text]
    assert "Nobody has voted" in text_of(shown) or "0 of" in text_of(shown)
    typed = first.client.talk(first.user, teams_channel, "yes", thread=shown)

    assert told(first, "Vote Yes on behalf of", "Shall we paint the van?")
    assert not any("You voted" in text for text in first.reads())
    assert "You voted Yes" in first.presses("Vote Yes", "Shall we paint the van?")
    first.client.talk(first.user, teams_channel, "no", thread=shown)  # to somebody else
    first.client.edit(typed, "abstain")
    assert "You voted Yes" in first.says(f"vote {number}")
    assert not any("You voted No" in text or "You voted Abstain" in text for text in first.reads())

    second = teams_voters[1]
    second.client.mention(second.user, teams_channel, "no", thread=shown)
    assert told(second, "Vote No on behalf of", "Shall we paint the van?")
    assert "You voted No" in second.presses("Vote No", "Shall we paint the van?")


def test_a_non_voter_gets_no_personal_refresh_of_the_card(stage: Town, teams_channel: Channel) -> None:
    stage.opens("procurement", "Shall we sell the van?")
    shown = notice(stage, teams_channel, "Shall we sell the van?")
    reader = teams_channel.team.members[-1]

    with pytest.raises(LookupError):
        stage.teams.client(stage.server.url).refresh(reader, shown)


def test_a_colleague_who_is_mentioned_is_shown_by_name(stage: Town, teams_voters: list[TeamsPerson]) -> None:
    first, second = teams_voters
    named = {"mentioning": (second.user,)}

    first._sent(
        lambda: first.client.message(first.user, f"update procurement: Thanks, @{second.name}!", **named)
    )
    assert told(first, f"Thanks, @{second.name}!")
    assert "people from" in first.writes(f"@{second.name}", **named)
    assert second.user.aad_id not in "".join(first.reads())


def test_an_option_with_a_long_name_is_pressed_by_its_letter(
    stage: Town, teams_voters: list[TeamsPerson], teams_channel: Channel
) -> None:
    place = "The Nairobi humanitarian logistics hub"
    stage.opens("procurement", "Which place?", among=f"“Dakar” “{place}” as group-choice")
    shown = notice(stage, teams_channel, "Which place?")

    assert buttons(shown)[:2] == ["Dakar", "2. The Nairobi…"]
    assert f"You voted {place}" in teams_voters[0].presses(place, "Which place?")


def test_a_typed_answer_to_a_poll_is_confirmed_to_its_writer_alone(
    stage: Town, teams_voters: list[TeamsPerson], teams_channel: Channel
) -> None:
    _, second = teams_voters
    second.says_in(teams_channel, "poll What do we eat? Soup, Rice")
    shown = notice(stage, teams_channel, "What do we eat?")

    second.client.mention(second.user, teams_channel, "Rice", thread=shown)

    copies = [
        message for message in stage.teams.channel(teams_channel) if "What do we eat?" in text_of(message)
    ]
    assert [message.only_for for message in copies] == [None, second.user]
    assert "You chose Rice." in text_of(copies[1])


def test_a_poll_for_a_date_is_in_the_zone_of_each_reader(
    stage: Town, teams_voters: list[TeamsPerson], teams_channel: Channel
) -> None:
    first, second = teams_voters
    second.says_in(teams_channel, "poll “When do we call?” “tomorrow 10:00 UTC” “tomorrow 15:00 UTC”")
    shown = notice(stage, teams_channel, "When do we call?")
    in_kathmandu = {"entities": [{"type": "clientInfo", "timezone": "Asia/Kathmandu"}]}

    assert "15:45" in text_of(second.client.refresh(second.user, shown, activity=in_kathmandu).card or {})
    pressed = first.client.press(first.user, shown, "Show in my time zone", activity=in_kathmandu)
    assert "20:45" in text_of(pressed.card or {})


def test_a_lead_finds_a_date_and_plans_the_call_from_the_channel(
    stage: Town, teams_voters: list[TeamsPerson], teams_channel: Channel
) -> None:
    lead, member = teams_voters
    stage.rests()  # until the bot knows who is in the channel, the poll would get a preview
    lead.says_in(teams_channel, "poll procurement “Next call?” “tomorrow 11:00 UTC” “tomorrow 16:00 UTC”")
    shown = notice(stage, teams_channel, "Select all that apply")
    assert "12:00 (Rome)" in text_of(shown)
    assert "Show in my time zone" in buttons(shown.card)

    member.presses(buttons(shown.card)[1], "Next call?")
    lead.presses("Close poll", "Next call?")

    notice(stage, teams_channel, "Next call: the top choice is")
    lead.presses("Schedule call", "Next call?")
    assert "Procurement call" in lead.fills(link="https://meet.example.org/j/7")
