"""What is said in a channel reaches the right people: no more, and no fewer."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.rigs.club import CLUB
from tests.rigs.forker import ForkedServer, Forker
from tests.rigs.waiting import until
from tests.scenarios.people import confirm, do, told
from tests.scenarios.slack_person import SlackPerson
from tests.scenarios.teams_person import TeamsPerson
from tests.scenarios.town import CLOCKED, TEAM, Town, settings, stand_ins
from tests.standins.slack.world import Message

CHANNEL = "C0COMMITT"
SECRET = "We should expel Ana Ruiz."
GONE = "This content is no longer available."


@pytest.fixture
def club(forker: Forker, tmp_path: Path) -> Iterator[Town]:
    with stand_ins() as (slack, teams):
        given = settings(tmp_path, slack, teams, CLUB)
        url = f"sqlite:///{tmp_path / 'plenary.db'}"
        with ForkedServer(tmp_path, url, given, CLOCKED, forker=forker) as server:
            town = Town(server, slack, teams, tmp_path / "clock")
            town.secretary.says("help")
            yield town
        town.assert_nothing_went_wrong()


def arrive(club: Town, name: str) -> SlackPerson:
    person = club.newcomer("slack", name=name)
    assert isinstance(person, SlackPerson)
    person.says("help")
    return person


def open_channel(club: Town, *others: SlackPerson, private: bool = True) -> None:
    users = [person.user for person in (club.secretary, *others)]
    club.slack.add_channel(TEAM, CHANNEL, "committee", users, private=private)


def create_committee(club: Town, **values: object) -> None:
    """The secretary sends the form in the channel with what it has preselected, and leads the group."""
    sam = club.secretary
    sam.says("new group", channel=CHANNEL)
    sam.client.submit(sam.user, values={"name": "Committee", "lead.picked": sam.user, **values})
    club.await_in_channel("Committee is a new working group", CHANNEL)


def post(club: Town, text: str = SECRET) -> Message:
    """The secretary mentions Plenary with an update. Returns her own message."""
    sam = club.secretary
    assert sam.client.mention(sam.user, CHANNEL, f"update committee: {text}").ok
    until(lambda: text in sam.says("updates committee"))
    club.rests()
    (own,) = (one for one in club.slack.messages(TEAM, CHANNEL) if one.author == sam.user)
    return own


def find_card(club: Town, words: str) -> Message:
    def list_cards() -> list[Message]:
        messages = club.slack.messages(TEAM, CHANNEL)
        return [one for one in messages if one.metadata and words in club.slack.text_of(one)]

    return until(list_cards)[0]


def test_a_group_from_a_private_channel_is_private_and_its_update_appears_there(club: Town) -> None:
    ana = arrive(club, "Ana Ruiz")
    open_channel(club)

    create_committee(club)
    post(club)

    assert find_card(club, SECRET)
    assert "We should expel" not in ana.says("find expel")
    assert "Only its members can read it" in ana.says("join committee")
    assert not any("is not a private group" in text for text in club.read_channel(CHANNEL))


def test_the_form_offers_the_channels_people_and_adds_only_those_who_are_ticked(club: Town) -> None:
    sam, ben, vic = club.secretary, arrive(club, "Ben Okoro"), arrive(club, "Vic Hale")
    open_channel(club, ben, vic)

    assert "Add people from this channel" in sam.says("new group", channel=CHANNEL)
    (people,) = (b["element"] for b in sam.wait_for_modal().blocks if "people" in str(b.get("block_id")))
    ticked = [option["value"] for option in people["options"] if "Ben" in option["text"]["text"]]
    sam.client.submit(sam.user, values={"name": "Committee", "lead.picked": sam.user, "people": ticked})

    assert sam.sees("Create and link", "Vic Hale is not in the group, but can read its posts in this channel")
    sam.client.press(sam.user, sam.sees("Create and link"), "Create and link")
    club.await_in_channel("Only its 2 members can read it", CHANNEL)
    until(lambda: "Vic Hale can read Committee in #committee" in sam.says("home everything"))
    sam.says("role committee Vic Hale as member")
    club.await_in_channel("has added Vic Hale to Committee", CHANNEL)
    assert "Vic Hale can read Committee" not in sam.says("home everything")
    assert "is in one of the group’s channels" in sam.says("end role committee Vic Hale")


def test_a_typed_group_in_a_private_channel_asks_and_an_open_one_takes_another_press(club: Town) -> None:
    sam = club.secretary
    open_channel(club)

    assert "Who should be able to read Choir?" in sam.says("new group Choir with me", channel=CHANNEL)
    assert "Choir is not a private group" in sam.presses("Open to all members")
    assert "Choir" not in sam.says("groups")
    sam.shares_with_all()

    club.await_in_channel("Choir is a new working group", CHANNEL)
    club.rests()
    assert "Should Choir be a private group?" not in sam.says("home everything")


def test_only_a_lead_links_a_private_group_and_only_to_a_private_channel(club: Town) -> None:
    sam, ben = club.secretary, arrive(club, "Ben Okoro")
    do(sam, "new group Committee with Ben Okoro visibility private")
    do(sam, "role committee me as member")
    open_channel(club, ben, private=False)
    club.slack.add_channel(TEAM, "C0NOBOT00", "hidden", [ben.user], private=True, bot=False)

    assert "cannot be linked to a public channel" in ben.says("follow committee", channel=CHANNEL)
    assert "could not check" in ben.says("follow committee", channel="C0NOBOT00")
    club.slack.world.workspaces[TEAM].channels[CHANNEL].kind = "private"
    assert "Only a lead" in sam.says("follow committee", channel=CHANNEL)
    assert "Show the private group Committee in this channel?" in ben.says(
        "follow committee", channel=CHANNEL
    )


def test_a_channel_that_becomes_public_loses_the_cards_and_its_threads_share_nothing(club: Town) -> None:
    sam = club.secretary
    open_channel(club)
    create_committee(club)
    own = post(club)
    card = find_card(club, SECRET)

    club.slack.world.workspaces[TEAM].channels[CHANNEL].kind = "public"
    event = {
        "type": "message", "subtype": "channel_convert_to_public", "user": sam.user, "text": "public",
        "ts": "1799400000.000100", "event_ts": "1799400000.000100", "channel": CHANNEL,
        "channel_type": "channel",
    }  # fmt: skip
    assert sam.client.event(event).ok

    told(sam, "Committee is no longer linked to #committee")
    until(lambda: GONE in club.slack.text_of(card))
    for thread in (card, own):
        sam.client.talk(sam.user, CHANNEL, "Anybody there?", thread=thread)
    club.lets_bot_look()
    assert "Anybody there" not in sam.says("replies 1")


def test_an_outsider_in_the_channel_cannot_reply_and_is_told(club: Town) -> None:
    vic = arrive(club, "Vic Hale")
    open_channel(club)
    create_committee(club)
    post(club)
    club.slack.world.workspaces[TEAM].channels[CHANNEL].members.add(vic.user)

    vic.client.talk(vic.user, CHANNEL, "I disagree strongly.", thread=find_card(club, SECRET))

    told(vic, "Your reply is only visible in the thread")
    assert "disagree" not in club.secretary.says("replies 1")


def test_a_private_groups_poll_from_another_channel_appears_only_in_its_own(club: Town) -> None:
    sam = club.secretary
    open_channel(club)
    create_committee(club)
    club.slack.add_channel(TEAM, "C0GENERAL", "general", [sam.user])

    question = sam.says("askgroup committee “Expel Ana?”", channel="C0GENERAL")
    if yes := sam.find_yes():
        question = sam.presses(yes)

    club.await_in_channel("Expel Ana?", CHANNEL)
    club.rests()
    assert "Expel Ana?" in question
    assert club.read_channel("C0GENERAL") == []


def test_the_leads_of_an_open_group_in_a_private_channel_are_asked_once(club: Town) -> None:
    sam = club.secretary
    open_channel(club, private=False)
    create_committee(club)
    post(club)

    club.slack.world.workspaces[TEAM].channels[CHANNEL].kind = "private"
    club.later(hours=7)
    until(lambda: "Should Committee be a private group?" in sam.says("home everything"))
    confirm(sam, "make private committee")

    club.await_in_channel("has made Committee private", CHANNEL)
    club.rests()
    assert find_card(club, SECRET)
    assert "Should Committee be" not in sam.says("home everything")
    assert not any("is not a private group" in text for text in club.read_channel(CHANNEL))


@pytest.mark.parametrize("is_linked", [True, False])
def test_a_reply_under_the_authors_own_message_is_shared_in_a_linked_channel(
    club: Town, is_linked: bool
) -> None:
    sam, ben = club.secretary, arrive(club, "Ben Okoro")
    open_channel(club, ben, private=False)
    create_committee(club)
    own = post(club, "Who has the key?")
    if not is_linked:
        sam.says("unfollow committee", channel=CHANNEL)

    ben.client.talk(ben.user, CHANNEL, "It is under the mat.", thread=own)
    club.lets_bot_look()

    assert ("under the mat" in sam.says("replies 1")) is is_linked


def test_an_action_item_from_a_private_channel_does_not_reach_everybody_at_once(club: Town) -> None:
    priya, vic = arrive(club, "Priya Nair"), arrive(club, "Vic Hale")
    open_channel(club, priya)

    preview = club.secretary.says("action “Write about the arrears” “Priya Nair” in 20d", channel=CHANNEL)

    assert "All members can read this action item" in preview
    assert "arrears" not in vic.says("actions")
    club.secretary.presses("Assign")
    assert "arrears" in vic.says("actions")


def test_in_teams_nothing_is_preselected_and_the_lead_confirms_the_channel(club: Town) -> None:
    sam = club.newcomer("teams", name="Sam Lee")
    assert isinstance(sam, TeamsPerson)
    club.secretary.says(f"admit {club.teams.tenant}")
    sam.says("me")
    do(club.secretary, f"office {sam.mail} as secretary")
    team = club.teams.add_team(club.teams.tenant, "Makers", sam.user)
    channel = club.teams.add_channel(team, "Board")
    sam.client.install(team, by=sam.user)

    sam.says_in(channel, "new group Committee with me")
    assert sam.sees("Private", "Who should be able to read Committee?")

    assert "Plenary cannot check who can open this channel" in sam.presses("Private")
    sam.presses("Create and link")
    until(lambda: "Only its members can read it" in club.secretary.says("show committee"))
