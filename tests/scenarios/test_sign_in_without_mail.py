"""A community has no email server. Its members enter their address, and get the link in their chat."""

from tests.adapters.web.rig import Browser
from tests.scenarios.people import told
from tests.scenarios.town import Town


def test_a_member_in_teams_gets_the_link_there(stage: Town) -> None:
    member = stage.delegate("teams")
    browser = Browser(stage.server.url)
    form = browser.get("/sign-in").form("mail")

    answer = browser.post(form.action, form.fields | {"mail": member.mail})

    assert "Check Plenary in Slack or Teams" in answer.text
    assert "I have a code" in answer.text
    told(member, "Your sign-in link")
