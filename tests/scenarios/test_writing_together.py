"""A group writes a document together across Teams, Slack and email, and a newcomer finds it again."""

import urllib.request
from collections.abc import Mapping
from urllib.parse import urljoin

import pytest
from PIL import Image

from tests.rigs.finding import find_in
from tests.rigs.sample_files import encode_picture, make_docx
from tests.rigs.waiting import PATIENCE, until
from tests.scenarios.circle import GROUP, Circle
from tests.scenarios.kept_files import QUOTA, read_kept
from tests.scenarios.mail_person import MailPerson, enter
from tests.scenarios.people import sure, told
from tests.scenarios.town import CHANNEL, TEAM, Town
from tests.scenarios.web_person import WebPerson
from tests.standins.mail import MailHost

HAS_MAIL = True
SETTINGS = QUOTA
REQUEST = "Please comment on the first draft."
FILES = {
    "StorageStandard.docx": make_docx("First draft"),
    "storage-comments-ben.docx": make_docx("Section 3 is not realistic"),
    "Storage standard (Mai).docx": make_docx("Section 4 needs an example"),
}
DRAFT, SLACK_COPY, MAIL_COPY = FILES


@pytest.fixture
def mai(town: Town, mailboxes: MailHost) -> MailPerson:
    """She is in the group, and has only a browser and email."""
    person = MailPerson(town.server.url, "Mai Tran", "mai@web.example", "en", host=mailboxes)
    town.secretary.says(f"invite “{next(town.organisations)}” {person.name} {person.mail}")
    person.follows("Accept invitation", "has invited you to")
    enter(person)
    person.says(f"join {GROUP}")
    return person


def fetch(person: WebPerson, url: str, body: bytes | None = None, headers: Mapping[str, str] = {}) -> bytes:
    browser = urllib.request.build_opener(urllib.request.HTTPCookieProcessor(person.jar))
    request = urllib.request.Request(urljoin(person.url, url), body, dict(headers))
    with browser.open(request, timeout=PATIENCE) as response:
        return bytes(response.read())


def reply_on_page(person: WebPerson, text: str, name: str) -> str:
    """Sends the reply form of the current page with a file."""
    form = next(form for form in person.front.forms if form.fields.get("form") == "reply update")
    fields = {key: value for key, value in form.fields.items() if key != "file"} | {"field-text": text}
    parts = [f'name="{key}"\r\n\r\n{value}'.encode() for key, value in fields.items()]
    parts.append(f'name="file"; filename="{name}"\r\n\r\n'.encode() + FILES[name])
    body = b"".join(b"--x7part\r\nContent-Disposition: form-data; %b\r\n" % part for part in parts)
    headers = {
        "Content-Type": "multipart/form-data; boundary=x7part",
        "Origin": person.url,
        "Accept": "text/html",
    }
    return fetch(person, form.action, body + b"--x7part--\r\n", headers).decode()


def test_a_draft_goes_out_its_commented_copies_come_back_and_a_newcomer_finds_all_three(
    stage: Town, circle: Circle, mai: MailPerson
) -> None:
    lead, ben = circle.teams, circle.slack
    attached = {"attachments": [stage.teams.files.attach(DRAFT, FILES[DRAFT])]}
    receipt = sure(lead, lead.writes(f"announce {GROUP}: {REQUEST}", activity=attached))
    assert f"File saved: {DRAFT}" in receipt

    draft = until(lambda: circle.in_slack(DRAFT))
    stage.later(hours=2)
    email = told(mai, REQUEST, DRAFT)
    assert fetch(mai, find_in(email, r"/files/\d+")) == FILES[DRAFT]

    copy = stage.slack.upload(TEAM, ben.user, SLACK_COPY, FILES[SLACK_COPY])
    ben.client.talk(ben.user, CHANNEL, "My tracked changes are attached.", thread=draft, files=[copy])
    until(lambda: SLACK_COPY in read_kept(stage))
    mai.follows("Reply", REQUEST.removesuffix("."))
    assert "File saved" in reply_on_page(mai, "Here are mine.", MAIL_COPY)

    for name in (SLACK_COPY, MAIL_COPY):
        until(lambda name=name: circle.find_public_in_teams(name))  # type: ignore[misc]
    until(lambda: circle.in_slack(MAIL_COPY))
    stage.later(seconds=601)
    for name in (SLACK_COPY, MAIL_COPY):
        told(lead, "replied", name)

    newcomer = stage.member("web", next(stage.organisations))
    assert isinstance(newcomer, WebPerson)
    assert "3 results for “storage”" in newcomer.says("find storage")
    links = {words: url for _, words, url in newcomer.front.links if words in FILES}
    assert {name: fetch(newcomer, url) for name, url in links.items()} == FILES
    documents = newcomer.says(f"documents {GROUP}")
    for name, author in zip(FILES, (lead, ben, mai), strict=True):
        assert f"{name} · {author.name}" in documents


@pytest.mark.parametrize(
    ("name", "content", "reason"),
    [
        ("dance.gif", encode_picture(Image.new("P", (8, 8)), "GIF"), "JPEG, PNG"),
        ("drone.mp4", b"\0\0\0\x18ftypmp42", "does not store videos"),
    ],
    ids=["GIF", "video"],
)
def test_the_writer_of_a_reply_in_slack_learns_in_private_that_a_file_was_not_saved(
    stage: Town, circle: Circle, name: str, content: bytes, reason: str
) -> None:
    circle.teams.says(f"update {GROUP}: {REQUEST}")
    draft = until(lambda: circle.in_slack(REQUEST))
    stage.rests()
    ben = circle.slack
    file = stage.slack.upload(TEAM, ben.user, name, content)

    ben.client.talk(ben.user, CHANNEL, "This shows what I mean.", thread=draft, files=[file])

    assert reason in told(ben, f"{name} could not be saved")
    until(lambda: circle.find_public_in_teams("This shows what I mean."))
    stage.rests()
    assert sum(name in message for message in ben.reads()) == 1
    assert circle.in_slack("not saved") is None
    assert read_kept(stage) == {}
