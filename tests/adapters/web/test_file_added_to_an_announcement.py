"""A member who reads only email learns of an announcement's file.

The browser's form has no field for a file, so the file always comes after *Send*.
"""

from datetime import UTC, datetime, timedelta
from pathlib import Path

from bot.ports import Transaction
from tests.adapters.web.rig import SECRETARY, website
from tests.adapters.web.uploading import QUOTA, upload
from tests.crowd.screens import read_view
from tests.rigs.office import add_person
from tests.rigs.recorder import Recorder
from tests.rigs.sample_files import make_pdf


def add_reader(tx: Transaction) -> None:
    (secretary,) = tx.people.find_by_name(SECRETARY)
    tx.mailboxes.confirm(add_person(tx, "Mei Tan", secretary.organisation_id).id, "mei@example.org")


def test_the_file_is_mailed_or_the_secretary_is_offered_to_mail_it(story: Path) -> None:
    mail = Recorder(lambda: datetime.now(UTC))
    with website(story, quota=QUOTA, mail=mail) as site:
        site.run(add_reader)
        site.clock.advance_to((site.clock.now() + timedelta(days=1)).replace(hour=10))
        secretary = site.member(SECRETARY)
        secretary.press(secretary.says("announce everybody: The programme is attached."), "Send")
        site.clock.advance_to(site.clock.now() + timedelta(seconds=30))
        site.sends_what_is_due()

        receipt = upload(secretary, "update-8", {"programme.pdf": make_pdf()})
        site.clock.advance_to(site.clock.now() + timedelta(hours=2))
        site.sends_what_is_due()

        letters = "\n".join(read_view(sent.card) for sent in mail.sent)
        assert "File saved: programme.pdf" in receipt.text
        assert "The programme is attached." in letters
        assert "programme.pdf" in letters or "Notify by email" in receipt.text
