"""Documents from the private chat in Teams, and pasted pictures, are kept for the whole group."""

from tests.rigs.sample_files import make_jpeg, make_pdf
from tests.rigs.waiting import until
from tests.scenarios.circle import GROUP, Circle
from tests.scenarios.kept_files import QUOTA, read_kept
from tests.scenarios.people import told
from tests.scenarios.town import Town

SETTINGS = QUOTA
TENTS = "The tents in Goma are up. We set up forty today."
GUIDE = make_pdf(size=300_000)


def test_a_document_is_downloaded_before_its_preview_and_posted_after_its_url_has_expired(
    stage: Town, circle: Circle
) -> None:
    document = stage.teams.files.attach("guide.pdf", GUIDE)

    preview = circle.teams.writes(TENTS, activity={"attachments": [document]})

    assert "guide.pdf" in preview
    assert read_kept(stage) == {"guide.pdf": GUIDE}
    stage.teams.files.expire_urls()
    stage.later(hours=2)
    assert "File saved: guide.pdf." in circle.teams.presses("Post")
    assert "Open in" not in stage.await_in_channel("📎 guide.pdf · 293 KB")
    assert stage.teams.downloads.started == ["guide.pdf"]
    assert "tempauth" not in stage.server.log_text()


def test_a_pasted_picture_is_kept_from_a_channel_though_teams_refuses_it_once(
    stage: Town, circle: Circle
) -> None:
    author = circle.teams
    stage.teams.downloads.statuses.append(403)
    pasted = {"attachments": [stage.teams.files.paste(make_jpeg())]}

    author.client.mention(author.user, circle.channel, f"update {GROUP}: {TENTS}", activity=pasted)

    told(author, "Still downloading: picture.png")
    stage.later(seconds=60)
    stage.await_in_channel("(picture: picture.jpg)")
    until(lambda: circle.find_public_in_teams("(picture: picture.jpg)"))


def test_a_pasted_picture_is_downloaded_only_when_its_preview_is_posted(stage: Town, circle: Circle) -> None:
    circle.teams.writes(TENTS, activity={"attachments": [stage.teams.files.paste(make_jpeg())]})
    assert stage.teams.downloads.started == []

    circle.teams.presses("Post")

    told(circle.teams, "File saved: picture.jpg.")


def test_a_document_that_cannot_be_downloaded_stays_a_link(stage: Town, circle: Circle) -> None:
    document = stage.teams.files.attach("guide.pdf", GUIDE)
    stage.teams.files.expire_urls()

    receipt = circle.teams.writes(f"update {GROUP}: {TENTS}", activity={"attachments": [document]})

    assert (
        "guide.pdf was not saved because Teams does not hand documents over to Plenary. "
        "Use “Add a file” to upload it in your browser. The file is shared as a link instead."
    ) in receipt
    stage.await_in_channel("📎 guide.pdf · contoso-my.sharepoint.com")
    assert "tempauth" not in stage.server.log_text()


def test_nothing_is_downloaded_from_somebody_who_may_not_post(stage: Town) -> None:
    stranger = stage.newcomer("teams")
    attached = [stage.teams.files.attach("guide.pdf", GUIDE), stage.teams.files.paste(make_jpeg())]

    for text in (f"update {GROUP}: {TENTS}", TENTS):
        stranger.writes(text, activity={"attachments": attached})

    assert stage.teams.downloads.started == []
