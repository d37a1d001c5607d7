"""The tab *Documents* of a group, and the community's list."""

import re

import pytest

from adapters.web.pages.group_documents import ENTRIES_PER_PAGE
from bot.ports import Transaction
from tests.adapters.web.rig import SECRETARY, Browser, Page, Website
from tests.adapters.web.uploading import AUTHOR, post_update, store_file, upload, withdraw_update
from tests.rigs.sample_files import make_pdf
from tests.rigs.stored_files import attach_file

TAB = "/groups/training/documents"
LEAD = "Aïssa Moussa"


@pytest.fixture
def author(file_site: Website) -> Browser:
    """She has posted update 8 with two files."""
    browser = post_update(file_site)
    for name in ("Guía de almacén.pdf", "budget.pdf"):
        store_file(file_site, "update:8", name, make_pdf(name))
    return browser


def sign_in(site: Website, name: str) -> Browser:
    browser = site.member(name)
    browser.says("language en")
    return browser


def list_files(page: Page) -> list[str]:
    return re.findall(r"[📌📎] .*?\.pdf", page.text)


def list_urls(page: Page) -> list[str]:
    return [link.get("href", "") for link in page.elements.of("a")]


def list_labels(page: Page) -> list[str]:
    return [label.strip() for form in page.elements.forms for label, _ in form.buttons]


def test_the_tab_lists_the_outputs_and_then_each_file_with_its_author_and_discussion(author: Browser) -> None:
    assert TAB in list_urls(author.get("/groups/training"))

    page = author.get(TAB)

    assert list_files(page) == ["📎 budget.pdf", "📎 Guía de almacén.pdf"]
    assert "3 documents" in page.text
    assert page.text.index("version 1") < page.text.index(f"budget.pdf · {AUTHOR}, 15 Sept")
    assert [url for url in list_urls(page) if re.match(r"/(files|updates|outputs)/\d", url)] == [
        "/outputs/2",
        "/files/2",
        "/updates/8",
        "/files/1",
        "/updates/8",
    ]


def test_a_withdrawn_update_leaves_the_tab(author: Browser) -> None:
    withdraw_update(author)

    assert list_files(author.get(TAB)) == []


@pytest.mark.parametrize("query", ["almacen", "GU%C3%8DA", "alma+guia", "+guia%00"])
def test_the_filter_ignores_case_accents_and_order(author: Browser, query: str) -> None:
    page = author.get(f"{TAB}?q={query}")

    assert list_files(page) == ["📎 Guía de almacén.pdf"]
    assert "1 document " in page.text


def test_a_filter_without_results_says_so_and_stays_in_its_field(author: Browser) -> None:
    page = author.get(f"{TAB}?q=%3Cb%3Ezebra")

    assert "No results for “<b>zebra”" in page.text
    assert page.form("q").fields["q"] == "<b>zebra"


def test_the_next_page_has_the_older_files_and_keeps_the_filter(file_site: Website, author: Browser) -> None:
    names = [f"report-{number}.pdf" for number in range(ENTRIES_PER_PAGE + 2)]

    def attach(tx: Transaction) -> None:
        for name in names:
            attach_file(tx, "update:8", name, AUTHOR)

    file_site.run(attach)

    first = author.get(f"{TAB}?q=report")
    (older,) = (url for url in list_urls(first) if url.startswith(f"{TAB}?"))
    second = author.get(older)

    assert len(list_files(first)) == ENTRIES_PER_PAGE
    assert list_files(first) + list_files(second) == [f"📎 {name}" for name in reversed(names)]
    assert "Older files" not in second.text


@pytest.mark.parametrize("position", ["-1", "x", "9" * 30, "999"])
def test_a_wrong_position_is_no_error(author: Browser, position: str) -> None:
    page = author.get(f"{TAB}?from={position}")

    assert page.status == 200
    assert "3 documents" in page.text


@pytest.mark.parametrize("name", [LEAD, SECRETARY])
def test_a_lead_or_a_secretary_pins_and_unpins_with_a_button(
    file_site: Website, author: Browser, name: str
) -> None:
    browser = sign_in(file_site, name)

    assert "File pinned" in browser.press(browser.get(f"{TAB}?q=almacen"), "Pin").text

    page = author.get(TAB)
    assert list_files(page) == ["📌 Guía de almacén.pdf", "📎 budget.pdf"]
    assert page.text.index("almacén.pdf") < page.text.index("version 1")
    assert {"Pin", "Unpin"}.isdisjoint(list_labels(page))
    browser.press(browser.get(TAB), "Unpin")
    assert list_files(author.get(TAB)) == ["📎 budget.pdf", "📎 Guía de almacén.pdf"]


def test_only_a_groups_members_get_the_form_to_add_a_document(file_site: Website, author: Browser) -> None:
    other_group = author.get("/groups/preparedness/documents")

    assert "Add document" in list_labels(author.get(TAB))
    assert "Add document" not in list_labels(other_group)
    assert "There are no documents yet." in other_group.text


def test_the_communitys_list_is_linked_from_the_decisions(file_site: Website, author: Browser) -> None:
    store_file(file_site, "meeting:2", "accounts.pdf", make_pdf())
    (path,) = (url for url in list_urls(author.get("/decisions")) if url.endswith("/documents"))

    page = author.get(path)

    assert list_files(page) == ["📎 accounts.pdf"]
    assert "/meetings/2" in list_urls(page)
    assert {"Pin", "Add document"}.isdisjoint(list_labels(page))
    assert {"Pin", "Add document"} <= {*list_labels(sign_in(file_site, SECRETARY).get(path))}


def test_an_unknown_group_has_no_tab(author: Browser) -> None:
    assert author.get("/groups/nothing/documents").status == 404


def test_a_visitor_gets_the_endorsed_file_but_not_its_translation(file_site: Website) -> None:
    original = store_file(file_site, "output:1:2", "portfolio.pdf", make_pdf("English"))
    lead = sign_in(file_site, "Omar Haddad")
    upload(lead, "translation-1-2-fr", {"portefeuille.pdf": make_pdf("Français")})
    visitor = file_site.visitor()

    for_members, for_visitors = lead.get("/outputs/1"), visitor.get("/outputs/1")

    assert "portefeuille.pdf · 1 KB · French translation" in for_members.text
    assert lead.get("/files/2").body == make_pdf("Français")
    assert original.path in list_urls(for_visitors)
    assert visitor.get(original.path).body == make_pdf("English")
    assert "/files/2" not in list_urls(for_visitors)
    assert "translation" not in for_visitors.text
    assert b"%PDF" not in visitor.get("/files/2").body
    assert "portefeuille.pdf" not in visitor.get("/decisions?q=portefeuille").text
