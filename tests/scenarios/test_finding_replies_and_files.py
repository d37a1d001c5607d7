"""A new lead searches for an earlier discussion and for a document's name."""

from tests.rigs.sample_files import make_pdf
from tests.rigs.waiting import until
from tests.scenarios.circle import GROUP, Circle
from tests.scenarios.kept_files import QUOTA
from tests.scenarios.town import CHANNEL, Town

SETTINGS = QUOTA


def test_find_reads_replies(town: Town, circle: Circle) -> None:
    circle.teams.says(f"update {GROUP}: Please comment on the first draft of the storage standard.")
    draft = until(lambda: circle.in_slack("first draft"))
    town.rests()
    ben = circle.slack
    ben.client.talk(ben.user, CHANNEL, "Fumigation every 90 days is not realistic.", thread=draft)
    until(lambda: circle.find_public_in_teams("Fumigation every 90 days"))

    assert "No results" not in circle.teams.says("find fumigation")


def test_find_reads_the_names_of_files(circle: Circle, town: Town) -> None:
    attached = {"attachments": [town.teams.files.attach("Forklift checklist.pdf", make_pdf())]}
    assert "File saved" in circle.teams.writes(f"update {GROUP}: As promised on the call.", activity=attached)

    assert "No results" not in circle.slack.says("find forklift")
