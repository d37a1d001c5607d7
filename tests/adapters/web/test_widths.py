"""Every page in every state and width, from small phones to desktops: nothing is cut off or overlaps."""

from collections.abc import Iterator

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, Page

from adapters.text.catalogues import list_shipped_languages
from tests.adapters.web.browsers import context, signed_in
from tests.adapters.web.crowd import SizedSite
from tests.adapters.web.rig import Website

# Add new pages here, or below if they do not exist in a community without votes and meetings.
ALWAYS = (
    "/",
    "/chat",
    "/messages",
    "/me",
    "/my-data",
    "/welcome",
    "/groups/training",
    "/groups/training/people",
    "/groups/training/about",
    "/groups/training/report",
    "/groups/training/standing",
    "/organisations/1/standing",
    "/organisations/1",
    "/people",
    "/meetings",
    "/start",
    "/polls",
    "/groups",
    "/decisions",
    "/decisions?q=training",
    "/privacy",
    "/record",
    "/receipts?code=3NP5-P4NY-E5MJ",
    "/nothing",
    "/files/99",
)
IN_USE = (
    "/votes/1",  # a closed vote
    "/votes/1/check",
    "/votes/3",
    "/votes/5",  # a ranking
    "/meetings/2",
    "/meetings/2/briefing",
    "/meetings/2/screen",
    "/decisions?q=zebra&kind=vote",  # no results
    "/updates/5",
    "/outputs/1",
    "/files/1/download",
    "/files/2",  # a removed file
    "/files/add/update-5",
    "/files/add/meeting-2",
)
FULL = (
    "/votes/6",
    "/votes/7",
    "/votes/8",
    "/votes/9",
    "/votes/11",
    "/notes/1",
    "/notes/1/public",
    "/notes/1/downloads",
    "/desk",
)
PAGES = {"empty": ALWAYS, "usual": (*ALWAYS, *IN_USE), "full": (*ALWAYS, *IN_USE, *FULL)}
VISITORS = ("/", "/sign-in", "/meetings/1", "/files/3")
NARROWEST = (928, 481, 320)
"""The narrowest width of each layout in style.css."""
WIDTHS = (1280, 768, 360, *NARROWEST)
"""Other widths, only in English. Long words in other languages matter most at the narrowest ones."""

CUT = """() => {
  const whole = ".unseen, .skip, .wide, svg, pre, select, input, textarea";
  const cut = [...document.querySelectorAll("body *")].filter((one) => {
    if (!one.checkVisibility() || one.closest(whole)) return false;
    const { left, right } = one.getBoundingClientRect();
    return left < -1 || right > innerWidth + 1 || (one.clientWidth && one.scrollWidth > one.clientWidth + 1);
  });
  const innermost = cut.filter((one) => !cut.some((other) => other !== one && one.contains(other)));
  return innermost.map((one) => one.outerHTML.slice(0, 200));
}"""
BROKEN = """() => [...document.querySelectorAll("button, nav a, .button, h1, h2, h3")]
  .filter((one) => one.checkVisibility() && [...one.childNodes].some((text) => {
    if (text.nodeType !== Node.TEXT_NODE || /\\s|[-\u00ad\u200b/.@]/.test(text.data.trim())) return false;
    const place = document.createRange();
    place.selectNodeContents(text);
    return new Set([...place.getClientRects()].map((line) => line.top)).size > 1;
  }))
  .map((one) => one.outerHTML.slice(0, 200))"""
LOW = """() => [...document.querySelectorAll(
  "button, input:not([type=hidden], [type=checkbox], [type=radio]), select, summary, nav a, .button, .link, "
  + ":is(li, h2, h3) > a:only-child")]
  .filter((one) => one.checkVisibility() && one.getBoundingClientRect().height < 43.5)
  .map((one) => one.outerHTML.slice(0, 200))"""
WITHOUT_NEWS = """() => document.querySelectorAll("[id^=update-], section:has(#new-update), #groups")
  .forEach((one) => one.remove())"""


@pytest.mark.parametrize("sized_site", ["empty", pytest.param("full", marks=pytest.mark.lab)], indirect=True)
def test_no_page_is_clipped_or_inaccessible(sized_site: SizedSite, chromium: Browser) -> None:
    """Checks each page in one language, in turn. Only full pages are checked for accessibility."""
    wrong, turns = [], len(list_shipped_languages())
    schemes = ("light",) if sized_site.size == "full" else ()
    for turn, language in enumerate(list_shipped_languages()):
        wrong += _wrong(sized_site, chromium, language, slice(turn, None, turns), schemes)

    assert not wrong, "\n".join(wrong)


@pytest.mark.lab
def test_no_page_is_clipped_or_inaccessible_in_any_language(sized_site: SizedSite, chromium: Browser) -> None:
    wrong = []
    is_usual = (
        sized_site.size == "usual"
    )  # the full site covers its texts in all languages and with longer names
    in_english = ("light", "dark") if is_usual else ("light",)
    for language in ("en",) if is_usual else list_shipped_languages():
        schemes = in_english if language == "en" else ()  # colours do not depend on the language
        wrong += _wrong(sized_site, chromium, language, slice(None), schemes)

    assert not wrong, "\n".join(wrong)


def test_home_without_its_news_is_short_in_every_language_however_much_there_is(
    sized_site: SizedSite, chromium: Browser
) -> None:
    heights = {}
    with context(chromium, "en", viewport={"width": 360, "height": 780}) as member:
        page = signed_in(sized_site.site, member, sized_site.member)
        for language in list_shipped_languages():
            _speaks(sized_site, language)
            page.goto(f"{sized_site.site.url}/chat")
            page.evaluate(WITHOUT_NEWS)
            heights[language] = page.evaluate("document.documentElement.scrollHeight")

    screens = 2.5 if sized_site.size == "full" else 2  # names of 60 characters need more space
    assert max(heights.values()) <= screens * 780, heights


def _speaks(sized_site: SizedSite, language: str) -> None:
    sized_site.site.run(
        lambda tx: tx.people.set(tx.people.find_by_name(sized_site.member)[0].id, language=language)
    )


def _wrong(
    sized_site: SizedSite, chromium: Browser, language: str, some: slice, schemes: tuple[str, ...]
) -> Iterator[str]:
    """Finds problems on some of the pages, for visitors and for the member."""
    site, widths = sized_site.site, WIDTHS if language == "en" else NARROWEST
    _speaks(sized_site, language)
    with context(chromium, language) as visitor, context(chromium, language) as member:
        yield from _wrong_on(visitor.new_page(), site, VISITORS[some], widths, schemes)
        yield from _wrong_on(
            signed_in(site, member, sized_site.member), site, PAGES[sized_site.size][some], widths, schemes
        )


def _wrong_on(
    page: Page, site: Website, paths: tuple[str, ...], widths: tuple[int, ...], schemes: tuple[str, ...]
) -> Iterator[str]:
    """Finds problems on pages at every width. In dark colours it only checks the contrast."""
    for path in paths:
        page.goto(site.url + path)
        page.evaluate("for (const part of document.querySelectorAll('main details')) part.open = true")
        for width in widths:
            page.set_viewport_size({"width": width, "height": 800})
            yield from (f"{path} cut at {width}: {one}" for one in page.evaluate(CUT))
            yield from (f"{path} breaks a word at {width}: {one}" for one in page.evaluate(BROKEN))
        if "</" in page.inner_text("body"):
            yield f"{path} shows markup"
        if page.locator("main .primary").count() > 1:
            yield f"{path} has several filled buttons"
        yield from (f"{path} too low: {one}" for one in page.evaluate(LOW))
        for scheme in schemes:
            page.emulate_media(color_scheme=scheme)  # type: ignore[arg-type]
            rules = {"runOnly": ["color-contrast"]} if scheme == "dark" else {}
            found = Axe().run(page, options={"resultTypes": ["violations"], **rules})
            if found.violations_count:
                yield f"{path} by {scheme}: {found.generate_report()}"
