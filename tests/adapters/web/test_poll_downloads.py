"""A poll's answers as a spreadsheet."""

from collections.abc import Mapping, Sequence
from datetime import timedelta
from io import BytesIO
from typing import Any
from zipfile import ZipFile

from bot.domain.expecting import expect
from bot.domain.people.people import Platform
from bot.domain.votes.quick_polls import remove_options
from bot.ports import Transaction
from bot.requests import ConversationKey
from tests.adapters.web.rig import SECRETARY, Browser, Website
from tests.adapters.web.test_spreadsheets import read_rows
from tests.rigs.office import find_group

ANA, OMAR = "Ana Reyes", "Omar Haddad"
CHANNEL = ConversationKey(Platform.SLACK, "T1", "C1", personal=False)
ANSWERS = {OMAR: (1, 3), ANA: (2, 3), SECRETARY: (2,)}


def add_poll(
    site: Website,
    options: Sequence[str] = ("Pizza", "Curry", "=1+1"),
    answers: Mapping[str, tuple[int, ...]] = ANSWERS,
    group: str = "training",
    **settings: Any,
) -> int:
    """Stores a poll by Ana, and returns its number. Without a group, it asks a channel."""

    def add(tx: Transaction) -> int:
        tx.conversations.add_if_new(CHANNEL)
        poll = tx.quick_polls.add(
            tx.people.find_by_name(ANA)[0].id,
            "Lunch?",
            options,
            tx.now + timedelta(days=1),
            conversation_id=expect(tx.conversations.get(CHANNEL)).id,
            several=True,
            group_id=find_group(tx, group).id if group else None,
            **settings,
        )
        for name, chosen in answers.items():
            tx.quick_polls.set_answer(poll.id, tx.people.find_by_name(name)[0].id, chosen)
        return poll.id

    return site.run(add)


def remove_curry(site: Website, number: int) -> None:
    site.run(lambda tx: tx.quick_polls.change(remove_options(expect(tx.quick_polls.get(number)), {2})))


def download(browser: Browser, number: int) -> bytes:
    page = browser.get(f"/polls/{number}/answers.xlsx")
    assert page.status == 200
    return page.body


def test_each_person_has_a_row_and_each_remaining_option_a_column(site: Website, secretary: Browser) -> None:
    number = add_poll(site)
    remove_curry(site, number)
    site.run(lambda tx: tx.people.set(tx.people.find_by_name(OMAR)[0].id, name="omar@example.org"))

    content = download(secretary, number)

    assert read_rows(content) == [
        {"Name": "a member", "Pizza": "1", "=1+1": "1"},
        {"Name": ANA, "Pizza": "", "=1+1": "1"},
    ]
    sheet = ZipFile(BytesIO(content)).read("xl/worksheets/sheet1.xml").decode()
    assert "<f>" not in sheet
    assert '<c r="B2"><v>1</v></c>' in sheet  # a number, so that the column adds up


def test_an_anonymous_poll_has_only_counts(site: Website, secretary: Browser) -> None:
    number = add_poll(site, anonymous=True)
    remove_curry(site, number)

    assert read_rows(download(secretary, number)) == [{"Responses": "2", "Pizza": "1", "=1+1": "2"}]


def test_dates_are_in_the_readers_time_zone_which_is_named(site: Website, secretary: Browser) -> None:
    site.run(lambda tx: tx.people.set(tx.people.find_by_name(SECRETARY)[0].id, zone="Europe/Rome"))
    number = add_poll(site, ["2031-05-14T10:00:00+00:00", "None of these"], {ANA: (1,)}, dates=True)

    (row,) = read_rows(download(secretary, number))

    assert list(row) == ["Name", "Wed, 14 May, 12:00 (Rome time)", "None of these"]


def test_only_its_author_gets_the_poll_of_a_conversation_and_nobody_a_deleted_one(
    site: Website, secretary: Browser
) -> None:
    number = add_poll(site, group="")
    path = f"/polls/{number}/answers.xlsx"
    ana = site.member(ANA)

    assert [one.get(path).status for one in (ana, secretary, site.member(OMAR))] == [200, 404, 404]
    site.run(lambda tx: tx.quick_polls.withdraw(number))
    assert ana.get(path).status == 404
