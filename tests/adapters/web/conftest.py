"""The web in the states that its tests start from."""

import shutil
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from adapters.encryption.key_folder import KeyFolder
from adapters.encryption.signer import Signer
from adapters.mail import MailServer
from adapters.mail.messenger import MailMessenger
from adapters.text.catalogues import load_localizers
from adapters.web.api import routes
from adapters.web.messenger import WebMessenger
from bot.domain.people.people import IdentityKey, Platform
from bot.ports import Transaction
from bot.requests import Hints
from tests.adapters.web.crowd import READER, SizedSite, add_forty_organisations, add_only_member, crowd
from tests.adapters.web.rig import SECRETARY, Browser, Website, begins, website
from tests.adapters.web.uploading import QUOTA, store_file
from tests.rigs.request_limits import UNLIMITED
from tests.rigs.sample_files import make_pdf, make_png
from tests.scenarios.names import SOL


@pytest.fixture
def secretary(site: Website) -> Browser:
    return site.member(SECRETARY)


@pytest.fixture
def hall(story: Path) -> Iterator[Website]:
    """The story's next meeting, ten minutes after its start."""
    with website(story) as site:
        begins(site)
        yield site


@pytest.fixture
def mail_site(story: Path, mail_port: int, monkeypatch: pytest.MonkeyPatch) -> Iterator[Website]:
    """The web with a mail server, and with `SOL` as a secretary."""
    signer = Signer.temporary()
    monkeypatch.setattr(Signer, "temporary", lambda: signer)
    server = MailServer("smtp", "127.0.0.1", mail_port, "", "", "bot@example.org")
    mail = MailMessenger(
        server, load_localizers(), "http://testing", "here", lambda: datetime.now(UTC), signer
    )
    with website(story, mail=mail) as site:
        site.run(_add_sol)
        yield site


def _add_sol(tx: Transaction) -> None:
    member = tx.people.add(SOL, "en", "UTC")
    tx.people.set(member.id, mail=SOL)
    tx.accounts.add(IdentityKey(Platform.WEB, "web", SOL), member.id, Hints())
    tx.people.grant_role(member.id, "secretary")


@pytest.fixture
def prepared_site(request: pytest.FixtureRequest, story: Path) -> Iterator[Website]:
    """The story after the module's `prepare_site`."""
    with website(story) as site:
        site.run(request.module.prepare_site)
        yield site


@pytest.fixture
def api_site(request: pytest.FixtureRequest) -> Iterator[Website]:
    """The prepared site, without rate limits for its API."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(routes, "TOKEN_RATE_LIMIT", UNLIMITED)
        patch.setattr(routes, "IP_RATE_LIMIT", UNLIMITED)
        yield request.getfixturevalue("prepared_site")  # a site reads the limits when it starts


@pytest.fixture
def file_site(story: Path) -> Iterator[Website]:
    """The story with storage for files."""
    with website(story, quota=QUOTA) as site:
        yield site


@pytest.fixture
def crowded_site(story: Path) -> Iterator[Website]:
    """The story with 40 more organisations and 25 open votes."""
    with website(story, mail=WebMessenger()) as site:
        site.run(add_forty_organisations)
        lead = site.member("Aïssa Moussa")
        for number in range(6, 29):
            lead.says(f"motion training “Shall we adopt part {number} of the common vocabulary?”")
            lead.press(lead.says(f"open {number}"), "Ouvrir le vote")
        yield site


@pytest.fixture(scope="module", params=["empty", "usual", "full"])
def sized_site(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[SizedSite]:
    """A new community, the story, and a large community during a meeting."""
    size = request.param
    file = tmp_path_factory.mktemp(size) / "plenary.sqlite"
    if size != "empty":
        shutil.copy(request.getfixturevalue("played"), file)
    with website(file, quota=QUOTA) as site:
        if size != "empty":
            _add_files(site)
        if size == "empty":
            site.run(add_only_member)
            yield SizedSite(size, site, "Nim Sok")
        elif size == "usual":
            site.member(SECRETARY).says("action “Translate the module” Lucia Ferrante 2026-10-01")
            yield SizedSite(size, site, "Lucia Ferrante")
        else:
            meeting = site.run(lambda tx: tx.meetings.current_or_next())
            assert meeting is not None
            site.pass_time(meeting.starts_at + timedelta(minutes=10))
            site.run(lambda tx: crowd(tx, KeyFolder(file.with_name("keys"))))
            site.wait(site.jobs.tick())
            yield SizedSite(size, site, READER)


def _add_files(site: Website) -> None:
    """A picture, a removed file and a document with a long name, on update 3 and meeting 2."""
    for name, content in (
        ("wide.png", make_png(2000, 300)),
        ("old.pdf", make_pdf()),
        (f"{'W' * 100}.pdf", make_pdf()),
    ):
        file = store_file(site, "update:5", name, content)
        site.run(lambda tx, file=file: tx.files.attach("meeting:2", file.id))  # type: ignore[misc]
    site.run(lambda tx: tx.files.remove(2, "It names a patient."))
