"""A member in Slack answers a draft with a commented copy, for a lead in Teams."""

from tests.rigs.sample_files import make_docx
from tests.rigs.waiting import until
from tests.scenarios.circle import GROUP, Circle
from tests.scenarios.kept_files import QUOTA, read_kept
from tests.scenarios.town import CHANNEL, TEAM, Town

SETTINGS = QUOTA


def test_the_commented_copy_is_kept_for_members_outside_slack(town: Town, circle: Circle) -> None:
    circle.teams.says(f"update {GROUP}: Please comment on the first draft of the storage standard.")
    draft = until(lambda: circle.in_slack("first draft"))
    town.rests()
    ben = circle.slack
    copy = town.slack.upload(TEAM, ben.user, "comments.docx", make_docx("Section 3 is not realistic"))

    ben.client.talk(ben.user, CHANNEL, "My tracked changes are attached.", thread=draft, files=[copy])

    until(lambda: circle.find_public_in_teams("My tracked changes"))
    town.lets_bot_look()
    assert "comments.docx" in read_kept(town)
