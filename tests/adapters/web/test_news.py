"""The home page, a group's page and an update's page show updates whole, and people reply there."""

import re
from collections.abc import Iterable

import pytest

from adapters.web.parts.posts import MAX_POSTS_PER_PAGE
from bot.domain.expecting import expect
from bot.ports import Transaction
from tests.adapters.web.rig import Browser, Page, Website
from tests.rigs.office import find_group
from tests.rigs.room import add_report

STORY = "It was tested in Dakar & Nairobi, with 24 people. " * 58
FIGURES = "|a|b|c|d|e|\n|-|-|-|-|-|\n" + "|1|2|3|4|5|\n" * 240
PAGES = ("/chat", "/groups/training")
AUTHOR = "Aïssa Moussa"
READER = "Ana Reyes"


def post(site: Website, text: str) -> int:
    def add(tx: Transaction) -> int:
        author = tx.people.find_by_name(AUTHOR)[0]
        return tx.updates.add(find_group(tx).id, author.id, expect(author.organisation_id), text, None).id

    return site.run(add)


def add_replies(site: Website, number: int, texts: Iterable[str]) -> None:
    def add(tx: Transaction) -> None:
        reader = tx.people.find_by_name(READER)[0]
        for text in texts:
            tx.remarks.add_reply(number, reader.id, reader.organisation_id, text)

    site.run(add)


def reply(browser: Browser, page: Page, number: int, text: str) -> Page:
    form = next(form for form in page.elements.forms if form.fields.get("arg-update") == str(number))
    return browser.post(form.action, form.fields | {"field-text": text})


@pytest.mark.parametrize("path", PAGES)
def test_a_page_shows_whole_updates_newest_first(site: Website, path: str) -> None:
    post(site, f"First. {STORY}The first end.")
    post(site, "Second.\n" + "\n".join(f"- Depot {n}" for n in range(30)))

    text = site.member(READER).get(path).text

    assert text.index("Depot 29") < text.index("The first end.")
    assert "Read more" not in text.partition("The first end.")[0]


def test_home_posts_to_the_chosen_group(site: Website) -> None:
    ana = site.member(READER)
    ana.says("join procurement")

    page = ana.fills(ana.get("/chat"), "text", text="The tents are here.", group="procurement")

    assert "Posted to Procurement" in page.text
    assert re.search(r"Cordillera Relief · Procurement · just now The tents are here\.", page.text)


def test_home_has_only_the_news_of_ones_groups_and_none_that_is_hidden(site: Website) -> None:
    number = post(site, "Call 555 0100.")
    post(site, "The module is live.")
    site.run(lambda tx: tx.updates.withdraw(number, "It is private."))
    ana = site.member(READER)
    assert "555" not in ana.get("/chat").text
    assert "The module is live." in ana.get("/chat").text

    site.run(lambda tx: tx.memberships.leave(find_group(tx).id, tx.people.find_by_name(READER)[0].id))

    assert "The module is live." not in ana.get("/chat").text


def test_withdrawn_updates_take_no_place_on_a_groups_page(site: Website) -> None:
    post(site, "The module is live.")
    hidden = post(site, "Call 555 0100.")
    site.run(lambda tx: tx.updates.withdraw(hidden, "It is private."))
    withdrawn = [post(site, "Sorry, wrong group.") for _ in range(MAX_POSTS_PER_PAGE)]
    site.run(lambda tx: [tx.updates.withdraw(number) for number in withdrawn])

    page = site.member(READER).get("/groups/training")

    assert "No updates yet" not in page.text
    assert "The module is live." in page.text
    assert f'id="update-{hidden}"' in page.html
    assert not re.search("555|wrong group", page.text)


@pytest.mark.parametrize("path", [*PAGES, "/updates/{}"])
def test_a_reply_appears_below_its_update_and_the_page_opens_there(site: Website, path: str) -> None:
    number = post(site, "We need a reviewer.")
    post(site, "Something later.")
    ana = site.member(READER)

    page = reply(ana, ana.get(path.format(number)), number, "I can do it.")

    assert page.html.count('id="answer"') == 1
    below = page.html.partition("We need a reviewer.")[2]
    assert below.index("I can do it.") < below.index('id="answer"')


def test_a_refused_reply_stays_in_its_open_box(site: Website) -> None:
    number = post(site, "We need a reviewer.")
    ana = site.member(READER)

    page = reply(ana, ana.get("/chat"), number, STORY)

    below = page.html.partition("We need a reviewer.")[2]
    assert (
        below.index("The text is too long")
        < below.index('<details class="editor" open>')
        < below.index("24 people")
    )
    assert page.html.count("24 people") == STORY.count("24 people")


@pytest.mark.parametrize("text", [STORY, FIGURES], ids=["story", "figures"])
@pytest.mark.parametrize("path", PAGES)
def test_long_updates_are_on_several_small_pages(site: Website, path: str, text: str) -> None:
    ana = site.member(READER)
    for step in range(8):
        number = post(site, f"Step {step}.\n\n{text}")
        add_replies(site, number, [STORY[:1500]] * 4 * (step % 2))

    pages = [ana.get(path)]
    while older := re.search(r'href="([^"]*)">Older updates', pages[-1].html):
        pages.append(ana.get(older[1]))

    assert [step for page in pages for step in re.findall(r"Step (\d)", page.text)] == list("76543210")
    assert max(len(page.body) for page in pages) < 50_000


def test_an_updates_page_leads_through_all_of_its_replies(site: Website) -> None:
    number = post(site, STORY)
    ana = site.member(READER)
    add_replies(site, number, (f"Answer {answer}. {STORY[:1400]}" for answer in range(30)))
    assert f'/updates/{number}">30 replies' in ana.get("/chat").html

    pages = [ana.get(f'/chat?press=["read-update","{number}"]')]
    while earlier := re.search(r'href="([^"]*)">Earlier replies', pages[-1].html):
        pages.append(ana.get(earlier[1]))

    answers = [int(n) for page in reversed(pages) for n in re.findall(r"Answer (\d+)", page.text)]
    assert answers == list(range(30))
    assert max(len(page.body) for page in pages) < 50_000


def test_the_page_of_a_report_leads_through_its_updates(site: Website) -> None:
    for step in range(20):
        post(site, f"Step {step}. {STORY}")

    def report(tx: Transaction) -> int:
        lead = tx.people.find_by_name(AUTHOR)[0]
        meeting = expect(tx.meetings.current_or_next())
        return add_report(tx, find_group(tx).id, lead.id, expect(lead.organisation_id), meeting.id).id

    ana = site.member(READER)
    pages = [ana.get(f"/updates/{site.run(report)}")]
    while rest := re.search(r'href="([^"]*)">Continue reading', pages[-1].html):
        pages.append(ana.get(rest[1]))

    assert sorted(int(n) for page in pages for n in re.findall(r"Step (\d+)", page.text)) == list(range(20))
    assert max(len(page.body) for page in pages) < 50_000


def test_visitors_read_neither_an_update_nor_a_reply(site: Website) -> None:
    number = post(site, "Call 555 0100.")
    add_replies(site, number, ["Or 555 0199."])

    for path in (*PAGES, f"/updates/{number}", f"/groups/training?before={number + 1}", "/"):
        assert "555 01" not in site.visitor().get(path).html
