"""A lead's poll for a date shows everybody the times in their own zone, on every platform and by mail."""

from datetime import timedelta

from tests.rigs.waiting import until
from tests.scenarios.people import told
from tests.scenarios.town import CHANNEL, TEAM, Town


def test_the_options_of_a_leads_poll_in_the_groups_channel_are_times(stage: Town) -> None:
    lead, teams, web = people = [stage.delegate(platform) for platform in ("slack", "teams", "web")]
    for person in people:
        person.says("join training")
    stage.makes_lead(lead, "training")
    lead.says("follow training", channel=CHANNEL)
    stage.rests()  # the preview's audience depends on who is in the channel
    days = [(stage.now + timedelta(days=ahead)).date() for ahead in (10, 17)]

    words = f"poll training Next call? {days[0]} 15:00, {days[1]} 15:00"
    lead.client.command(lead.user, "/wg", words, channel=CHANNEL)
    lead.presses("Post", "Next call?")

    messages = until(lambda: [m for m in stage.slack.messages(TEAM, CHANNEL) if "Next call?" in m.text])
    dates = repr(messages[0].blocks).count("<!date^")
    assert dates >= len(days), "the options are plain words, without a zone"
    stage.later(days=1)
    for person in (teams, web):
        told(person, "Next call?")
        person.says("poll show 1")
        second = next(label for label in person.offered() if f" {days[1].day} " in label)
        assert "You chose" in person.presses(second, "Next call?")

    stage.later(days=2, hours=1)

    stage.await_in_channel("Next call: the top choice is")
    lead.presses("Schedule call")
    assert "Training call" in lead.fills(link="https://meet.example.org/j/7")
