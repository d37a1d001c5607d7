"""Files of Slack messages: they are kept for the whole group, or stay links."""

import json
import urllib.request
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from io import BytesIO
from typing import Any

import pytest
from PIL import Image

from tests.rigs.sample_files import make_jpeg, make_pdf, make_xlsx
from tests.rigs.waiting import until
from tests.scenarios.circle import GROUP, Circle
from tests.scenarios.kept_files import QUOTA, read_kept
from tests.scenarios.people import told
from tests.scenarios.slack_person import SlackPerson, labels
from tests.scenarios.town import CHANNEL, OTHER_CHANNEL, OTHER_TEAM, TEAM, Town, tokens
from tests.standins import slack, teams
from tests.standins.slack.blocks import list_pictures
from tests.standins.slack.client import BOTH_EVENTS
from tests.standins.slack.files import write_stub

Json = dict[str, Any]

SETTINGS = QUOTA
DATABASES = ("sqlite", "postgres")
TENTS = "The tents in Goma are up."
GUIDE = make_pdf(size=300_000)


def upload(person: SlackPerson, name: str = "guide.pdf", content: bytes = GUIDE) -> Json:
    return person.slack.upload(person.team, person.user, name, content)


def post(person: SlackPerson, *files: Json, channel: str = CHANNEL, **more: Any) -> slack.Message:
    """Mentions the bot with an update, and returns the person's own message."""
    text = f"update {GROUP}: {TENTS}"
    assert person.client.mention(person.user, channel, text, files=files, **more).ok
    return [m for m in person.slack.messages(person.team, channel) if m.author == person.user][-1]


def await_answer(person: SlackPerson, words: str) -> slack.Shown:
    return until(lambda: [one for one in person.private() if words in slack.text_of(one)])[-1]


def await_update(town: Town, words: str, team: str = TEAM, channel: str = CHANNEL) -> slack.Message:
    """The bot's message with the update, once it has these words."""

    def find() -> list[slack.Message]:
        ours = (message for message in town.slack.messages(team, channel) if message.metadata)
        return [one for one in ours if TENTS in slack.text_of(one) and words in slack.text_of(one)]

    (message,) = until(find)
    return message


def await_thread(town: Town) -> slack.Message:
    """The message with the update, once the bot has stored Slack's answer and so knows its thread."""
    update = await_update(town, TENTS)
    town.rests()
    return update


def test_a_photo_and_a_spreadsheet_reach_every_chat_and_a_video_stays_a_link(
    stage: Town, circle: Circle
) -> None:
    author = circle.slack
    sheet = make_xlsx()
    far = stage.delegate("slack", team=OTHER_TEAM)
    far.says(f"join {GROUP}")
    stage.makes_lead(far, GROUP)
    far.says(f"follow {GROUP} in en,fr", channel=OTHER_CHANNEL)
    files = upload(author, "tents.jpg", make_jpeg()), upload(author, "participants.xlsx", sheet)

    post(author, *files, upload(author, "drone.mp4"))

    receipt = await_answer(author, "Posted to Procurement")
    assert "Files saved: tents.jpg, participants.xlsx. drone.mp4 was not saved because" in slack.text_of(
        receipt
    )
    assert "Add a file" in labels(receipt.content["blocks"])
    assert sorted(stage.slack.downloads.started) == ["participants.xlsx", "tents.jpg"]
    assert read_kept(stage)["participants.xlsx"] == sheet
    lines = "(picture: tents.jpg)\n📎 participants.xlsx · 1 KB\n📎 drone.mp4 · t0home001.slack.com"
    until(lambda: any(lines in teams.text_of(one) for one in stage.teams.channel(circle.channel)))
    await_update(stage, lines, OTHER_TEAM, OTHER_CHANNEL)
    at_home = await_update(
        stage, "(picture: tents.jpg)\nOpen in Slack\n📎 participants.xlsx · 1 KB · Open in Slack"
    )
    assert all(file["permalink"] in json.dumps(at_home.blocks) for file in files)
    with urllib.request.urlopen(list_pictures(at_home.blocks)[0]["image_url"]) as picture:  # as a chat does
        assert Image.open(BytesIO(picture.read())).size == (768, 1024)
    edits = len(at_home.versions)
    stage.lets_bot_look()
    stage.later(days=1)
    stage.lets_bot_look()
    assert len(at_home.versions) == edits


def test_without_the_scope_a_file_stays_a_link_until_the_app_is_installed_again(
    stage: Town, circle: Circle
) -> None:
    token = stage.slack.world.tokens[tokens()[TEAM]]
    token.scopes -= {"files:read"}
    file = upload(circle.slack)

    post(circle.slack, file)

    await_answer(circle.slack, "Only a link to guide.pdf is saved")
    assert file["permalink"] in json.dumps(await_update(stage, "guide.pdf").blocks)
    assert stage.slack.downloads.started == []

    token.scopes |= {"files:read"}
    stage.later(seconds=301)
    circle.slack.client.say(circle.slack.user, f"update {GROUP}: The guide", files=[upload(circle.slack)])
    told(circle.slack, "File saved: guide.pdf")


@pytest.mark.usefixtures("circle")
def test_nothing_is_downloaded_from_a_stranger(stage: Town) -> None:
    stranger = stage.newcomer("slack", team=OTHER_TEAM)

    post(stranger, upload(stranger), channel=OTHER_CHANNEL)

    until(stranger.private)
    stage.later(seconds=60)
    stage.lets_bot_look()
    assert stage.slack.downloads.started == []


def test_a_suggested_file_is_downloaded_when_its_author_agrees(stage: Town, circle: Circle) -> None:
    author = circle.slack
    colleague = stage.delegate("slack")
    message, _ = author.client.talk(author.user, CHANNEL, TENTS, files=[upload(author)])

    colleague.client.shortcut(colleague.user, message, "post_as_update")

    told(author, "Post this to Procurement?", "guide.pdf")
    stage.later(seconds=60)
    stage.lets_bot_look()
    assert stage.slack.downloads.started == []
    author.presses("Post", TENTS)
    await_update(stage, "📎 guide.pdf · 293 KB · Open in Slack")
    until(lambda: read_kept(stage) == {"guide.pdf": GUIDE})


def drop_files_from_app_mention(payload: Json) -> None:
    if payload["event"]["type"] == "app_mention":
        del payload["event"]["files"]


@pytest.mark.parametrize("events", [BOTH_EVENTS, BOTH_EVENTS[::-1]], ids=["first", "second"])
def test_a_file_of_slack_connect_that_only_one_event_has_is_kept_and_named_once(
    stage: Town, circle: Circle, events: Sequence[str]
) -> None:
    author = circle.slack

    post(author, write_stub(upload(author)), events=events, alter=drop_files_from_app_mention)

    await_answer(author, "File saved: guide.pdf.")
    await_update(stage, "📎 guide.pdf")
    stage.rests()
    assert sum("guide.pdf" in slack.text_of(answer) for answer in author.private()) == 1
    assert (stage.slack.downloads.started, read_kept(stage)) == (["guide.pdf"], {"guide.pdf": GUIDE})


def test_a_late_file_joins_the_preview_of_its_message(stage: Town, circle: Circle) -> None:
    author = circle.slack
    late = {"events": BOTH_EVENTS[::-1], "alter": drop_files_from_app_mention}

    author.client.mention(
        author.user, CHANNEL, f"{TENTS} We set up forty today.", files=[upload(author)], **late
    )

    assert "not saved" not in slack.text_of(await_answer(author, "guide.pdf")).lower()
    assert stage.slack.downloads.started == []
    author.presses("Post", TENTS)
    await_answer(author, "File saved: guide.pdf.")


def test_a_late_file_of_a_reply_is_stored(stage: Town, circle: Circle) -> None:
    author = circle.slack
    circle.web.says(f"update {GROUP}: {TENTS}")
    update = await_thread(stage)
    late = {"events": BOTH_EVENTS[::-1], "alter": drop_files_from_app_mention}

    author.client.mention(
        author.user, CHANNEL, "Ours are up too", thread=update, files=[upload(author)], **late
    )

    until(lambda: circle.in_teams("guide.pdf"))
    await_answer(author, "File saved: guide.pdf.")
    assert list(read_kept(stage)) == ["guide.pdf"]


def test_the_text_does_not_wait_for_its_file_and_a_repeated_event_or_an_edit_copies_nothing_again(
    stage: Town, circle: Circle
) -> None:
    author = circle.slack
    stage.slack.downloads.stalled.add("guide.pdf")
    with ThreadPoolExecutor() as thread:
        text = f"update {GROUP}: {TENTS}"
        sending = thread.submit(author.client.say, author.user, text, files=[upload(author)])
        await_update(stage, "guide.pdf")
        stage.slack.downloads.stalled.clear()
    told(author, "File saved: guide.pdf")

    assert author.client.resend(sending.result()).ok
    own = next(m for m in stage.slack.dms(TEAM, author.user) if m.author == author.user)
    author.client.rewrite(own, own.text.replace(TENTS, f"{TENTS} All forty."))
    assert slack.text_of(await_update(stage, "All forty")).count("guide.pdf") == 1
    assert stage.slack.downloads.started == ["guide.pdf"]


def test_an_update_goes_without_a_picture_that_the_chats_refuse(stage: Town, circle: Circle) -> None:
    stage.slack.world.fetches_pictures = False
    stage.teams.log.takes_pictures = False

    post(circle.slack, upload(circle.slack, "tents.jpg", make_jpeg()))

    await_answer(circle.slack, "File saved: tents.jpg.")
    await_update(stage, "KB\nOpen in Slack")
    until(lambda: any(call.code == "Bad Argument" for call in stage.teams.calls))
    stage.rests()
    assert circle.in_teams("📎 tents.jpg")


def test_a_file_that_is_deleted_from_its_message_is_deleted_everywhere(stage: Town, circle: Circle) -> None:
    wrong = upload(circle.slack, "salaries.xlsx", make_xlsx())
    message = post(circle.slack, upload(circle.slack), wrong)
    await_answer(circle.slack, "Files saved: guide.pdf, salaries.xlsx.")
    update = await_update(stage, "salaries.xlsx")

    circle.slack.client.remove_file(message, wrong["id"])

    until(lambda: "salaries" not in json.dumps(update.content) and not circle.in_teams("salaries"))
    assert "guide.pdf" in slack.text_of(update)
    assert read_kept(stage) == {"guide.pdf": GUIDE}


@pytest.mark.lab
def test_a_kill_during_a_download_loses_neither_the_text_nor_a_file(stage: Town, circle: Circle) -> None:
    author = circle.slack
    plan = make_pdf("Plan", size=3_000_000)
    author.client.say(author.user, f"update {GROUP}: The guide", files=[upload(author)])
    told(author, "File saved: guide.pdf")
    stage.slack.downloads.stalled.add("plan.pdf")
    with ThreadPoolExecutor() as thread:
        files = [upload(author, "plan.pdf", plan)]
        sending = thread.submit(author.client.say, author.user, f"update {GROUP}: {TENTS}", files=files)
        until(lambda: "plan.pdf" in stage.slack.downloads.started)

        stage.server.kill()

    assert read_kept(stage) == {"guide.pdf": GUIDE}
    stage.slack.downloads.stalled.clear()
    stage.outlives_leases()
    stage.server.start()
    await_update(stage, "plan.pdf")
    until(lambda: read_kept(stage) == {"guide.pdf": GUIDE, "plan.pdf": plan})
    assert author.client.resend(sending.result()).ok
    told(author, "File saved: plan.pdf")
    stage.rests()
    await_update(stage, "plan.pdf")
    assert stage.slack.downloads.started == ["guide.pdf", "plan.pdf", "plan.pdf"]
