"""A poll's answers as a spreadsheet, and its counts in the API."""

from collections.abc import Mapping, Sequence
from datetime import UTC, datetime, timedelta
from io import BytesIO
from zipfile import ZipFile

from bot.domain.expecting import expect
from bot.domain.people.people import Platform
from bot.domain.tools.tokens import TokenScope
from bot.domain.votes.quick_polls import PollSettings, remove_options
from bot.ports import Transaction
from bot.requests import ConversationKey
from tests.adapters.web.api_client import data, every, get
from tests.adapters.web.rig import NAMES, SECRETARY, Browser, Website
from tests.rigs.office import find_group
from tests.rigs.schema import wrong
from tests.rigs.spreadsheets import read_rows

ANA, OMAR = "Ana Reyes", "Omar Haddad"
CHANNEL = ConversationKey(Platform.SLACK, "T1", "C1", personal=False)
ANSWERS = {OMAR: (1, 3), ANA: (2, 3), SECRETARY: (2,)}


def prepare_site(tx: Transaction) -> None:
    clerk = tx.people.find_by_name(SECRETARY)[0]
    for sees in TokenScope:
        tx.tokens.add(sees.value, sees, f"secret-{sees}", clerk.id, tx.now + timedelta(days=9))


def add_poll(
    site: Website,
    options: Sequence[str] = ("Pizza", "Curry", "=1+1"),
    answers: Mapping[str, tuple[int, ...]] = ANSWERS,
    group: str = "training",
    *,
    anonymous: bool = False,
    dates: bool = False,
    places: int | None = None,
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
            settings=PollSettings(several=True, anonymous=anonymous, places=places),
            group_id=find_group(tx, group).id if group else None,
            dates=dates,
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


def test_a_members_token_reads_the_counts_and_no_person(api_site: Website) -> None:
    at = datetime(2031, 5, 14, 10, tzinfo=UTC)
    named = add_poll(api_site)
    dates = add_poll(api_site, [at.isoformat(), "None of these"], {ANA: (1,)}, dates=True, anonymous=True)
    remove_curry(api_site, named)
    api_site.run(lambda tx: tx.quick_polls.close(named))

    poll = data(get(api_site, f"polls/{named}"))
    date_poll = data(get(api_site, f"polls/{dates}"))

    assert (poll["group"], poll["state"], poll["responses"]) == ("training", "closed", 2)
    assert datetime.fromisoformat(poll["closes_at"]) <= api_site.run(lambda tx: tx.now)
    assert poll["options"] == [
        {"number": 1, "text": "Pizza", "starts_at": None, "count": 1},
        {"number": 3, "text": "=1+1", "starts_at": None, "count": 2},
    ]
    assert [one["starts_at"] for one in date_poll["options"]] == ["2031-05-14T10:00:00Z", None]
    assert not [name for name in NAMES if name in str([poll, date_poll])]
    described = data(get(api_site, "openapi.json"))
    assert not list(wrong(data(get(api_site, "polls")), {"$ref": "#/components/schemas/Polls"}, described))


def test_the_api_gives_the_places_per_option_if_they_are_limited(api_site: Website) -> None:
    numbers = add_poll(api_site, places=4), add_poll(api_site)

    assert [data(get(api_site, f"polls/{number}"))["places"] for number in numbers] == [4, None]


def test_a_token_reads_only_the_polls_to_open_groups(api_site: Website) -> None:
    shown = [add_poll(api_site), add_poll(api_site, group="global-meeting")]
    in_channel, deleted = add_poll(api_site, group=""), add_poll(api_site)
    private = add_poll(api_site, group="procurement")
    api_site.run(lambda tx: tx.quick_polls.withdraw(deleted))
    api_site.run(lambda tx: tx.groups.set_private(find_group(tx, "procurement").id, is_private=True))

    def list_ids(query: str) -> list[int]:
        return [one["id"] for one in data(get(api_site, f"polls?{query}"))["items"]]

    assert [one["id"] for one in every(api_site, "polls", limit=1)] == shown[::-1]
    assert {get(api_site, f"polls/{number}").status for number in (in_channel, deleted, private)} == {404}
    assert list_ids("group=training&since=2020-01-01T00:00:00Z") == shown[:1]
    assert list_ids("group=procurement") == list_ids("since=2040-01-01T00:00:00Z") == []
    assert get(api_site, "polls?cursor=next").status == 400
    assert every(api_site, "polls", "public") == []
    assert get(api_site, f"polls/{shown[0]}", "public").status == 403
