"""Takes the pictures for the docs from a fresh `make demo`: python docs/images/take.py."""  # noqa: INP001

from __future__ import annotations

import shutil
import sys
from pathlib import Path

from playwright.sync_api import Browser, Locator, Page, ViewportSize, sync_playwright

FOLDER = Path(__file__).parent
PHONE = ViewportSize(width=360, height=740)
MOST = 700
"""Height of the tallest picture. Longer pages are cut off, so that the files stay small."""
VOTE = "Adopt “The first 72 hours”"
CHANNEL = "demo?chat=1&program="
"""The channel of the group Training, in a chat program."""


def become(browser: Browser, url: str, name: str) -> Page:
    """Opens the demonstration on a phone, as one of the invented people."""
    page = browser.new_page(
        viewport=PHONE, device_scale_factor=1.5, locale="en-GB", color_scheme="light", base_url=url
    )
    page.goto("")
    page.locator("details").evaluate_all("all => all.forEach(one => one.open = true)")
    page.locator("button", has_text=name).first.click()
    page.wait_for_load_state()
    return page


def keep(page: Page, name: str, path: str = "") -> None:
    """Takes the upper part of a page, without the demonstration's bar."""
    if path:
        page.goto(path)
    save(page, name, page.locator("main"))


def keep_message(page: Page, name: str, program: str, words: str) -> None:
    """Takes a message of the channel as a chat program shows it."""
    page.goto(f"{CHANNEL}{program}")
    save(page, name, find_message(page, words))


def find_message(page: Page, words: str) -> Locator:
    return page.locator(".talk li", has_text=words).first


def save(page: Page, name: str, part: Locator) -> None:
    """Takes a part of the page."""
    page.locator(".demo, .say").evaluate_all("all => all.forEach(one => one.remove())")
    box = part.bounding_box()
    assert box, f"{name}: nothing to see at {page.url}"  # noqa: S101
    box["height"] = min(box["height"], MOST)
    page.screenshot(path=FOLDER / f"{name}.png", clip=box, full_page=True)


def ask_poll(browser: Browser, url: str) -> None:
    """Asks the channel something and lets three people answer."""
    for name, answer in (("Grace Wanjiru", ""), ("Ana Reyes", "Monday"), ("Omar Haddad", "Friday")):
        page = become(browser, url, name)
        page.goto(f"{CHANNEL}slack")
        if answer:
            find_message(page, "Where do we meet?").get_by_role("button", name=answer).click()
        else:
            page.locator("#text").fill("poll Where do we meet? Monday, Tuesday, Friday")
            page.locator("#text").press("Enter")
        page.wait_for_load_state()


def main(url: str) -> None:
    """Looks at the demonstration as several people, votes, and steps the clock to the close."""
    path = shutil.which("chromium-headless-shell") or shutil.which("chromium")
    with (
        sync_playwright() as play,
        play.chromium.launch(executable_path=path, args=["--no-sandbox"]) as browser,
    ):
        chair = become(browser, url, "Helena Brandt")
        for program in ("slack", "teams"):
            keep_message(chair, program, program, VOTE)
        ask_poll(browser, url)
        keep_message(chair, "poll", "slack", "Where do we meet?")

        delegate = become(browser, url, "Wei Lin Tan")
        keep(delegate, "meeting", "meetings/2")
        keep(delegate, "home", "chat")
        keep(delegate, "browser", "votes/3")
        lead = become(browser, url, "Lucia Ferrante")
        keep(lead, "start", "start")
        keep(lead, "group", "groups/training")
        keep(become(browser, url, "Ingrid Solberg"), "desk", "desk")

        delegate.goto("votes/3")
        delegate.get_by_role("button", name="Yes", exact=True).click()
        delegate.locator(".demo summary").first.click()
        delegate.get_by_role("button", name="the next close").click()
        delegate.wait_for_url("**/chat", timeout=300_000)
        keep(delegate, "result", "votes/3")


if __name__ == "__main__":
    main(sys.argv[1] if len(sys.argv) > 1 else "http://127.0.0.1:3978/")
