"""A chat member taps a document, and types the address from the secretary's list."""

from tests.adapters.web.rig import Browser
from tests.rigs.finding import find_in
from tests.scenarios.people import told
from tests.scenarios.town import Town
from tests.standins.mail import MailHost

HAS_MAIL = True


def test_a_listed_member_in_slack_gets_the_link_in_the_chat(stage: Town, mailboxes: MailHost) -> None:
    ben = stage.newcomer("slack")
    row = f"{ben.name},Cedar Shelter,ngo,{ben.mail},Training,delegate"
    (stage.server.folder / "people.csv").write_text(f"name,organisation,class,mail,group,role\n{row}\n")
    stage.server.stop()
    stage.server.cli("organisations", "load", "people.csv")
    stage.server.start()
    assert "Cedar Shelter (delegate)" in ben.says("me")

    asking = Browser(stage.server.url)
    form = asking.get("/files/1").form("mail")
    answer = asking.post(form.action, form.fields | {"mail": ben.mail})

    assert "Check your email, or Plenary in Slack or Teams" in answer.text
    told(ben, "Someone has entered your email address", "you can ignore it")
    link = find_in(repr(ben.direct()), r"/sign-in\?code=[\w-]+&to=/files/1")  # type: ignore[attr-defined]
    phone = Browser(stage.server.url)
    phone.press(phone.get(link), "Sign in")
    assert ben.name in phone.get("/chat").text
    assert "Your sign-in link" not in [mail["Subject"] for mail in mailboxes.received]
