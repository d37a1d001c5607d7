"""The manual leads to pages, buttons, files and reminders that exist."""

import re
import tomllib
from pathlib import Path

import pytest
import yaml
from babel.messages.pofile import read_po

ROOT = Path(__file__).parents[1]
CHECKLISTS = [
    page for folder in ("adapters", "bot", "store", "tests") for page in (ROOT / folder).rglob("README.md")
]
PAGES = [*ROOT.glob("*.md"), *(ROOT / "docs").rglob("*.md"), *CHECKLISTS]
GUIDES = (
    "members",
    "leads",
    "club",
    "coalition",
    "polls",
    "first-week",
    "coalition-first-week",
    "meeting",
    "secretariat",
    "voting",
    "reminders",
    "club-evening",
    "annual-meeting",
    "minutes",
    "lists",
)


def read_guide(name: str) -> str:
    return (ROOT / "docs" / f"{name}.md").read_text("utf-8")


def list_anchors(page: Path) -> set[str]:
    headings = re.findall(r"^#+ (.*)", page.read_text("utf-8"), re.MULTILINE)
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def list_english_texts() -> list[str]:
    """The product's texts, and their wordings for a club."""
    locales = ROOT / "bot" / "locales"
    with (locales / "fr.po").open("rb") as file:
        usual = [str(message.id) for message in read_po(file)]
    with (locales / "people" / "en.po").open("rb") as file:
        for_clubs = [str(message.string) for message in read_po(file)]
    return usual + for_clubs


def test_every_link_leads_to_a_file_and_a_heading() -> None:
    broken = []
    for page in PAGES:
        for path, anchor in re.findall(r'(?:\]\(|src=")(?!http)([^#)"]*)#?([^)"]*)', page.read_text("utf-8")):
            target = page.parent / path if path else page
            if not target.exists() or (anchor and anchor not in list_anchors(target)):
                broken.append(f"{page.name}: {path}#{anchor}")

    assert broken == []


@pytest.mark.parametrize("guide", GUIDES)
def test_every_button_in_a_guide_is_a_text_of_the_product(guide: str) -> None:
    texts = {text.replace("’", "'").casefold() for text in list_english_texts()}
    prose = " ".join(re.sub(r"`[^`]*`|\*\*", "", read_guide(guide)).split())

    assert {label.casefold() for label in re.findall(r"\*([^*]+)\*", prose)} - texts <= {"like this"}


def test_every_path_in_the_pages_for_contributors_exists() -> None:
    text = "".join(page.read_text("utf-8") for page in (ROOT / "CONTRIBUTING.md", *CHECKLISTS))
    paths = re.findall(r"`((?:bot|adapters|store|tests|manifest|docs)/[a-z_/.*-]*)`", text)

    assert [
        path for path in paths if not any(ROOT.glob(path)) and ".it." not in path and "/it." not in path
    ] == []


def test_the_table_of_reminders_has_every_default_one() -> None:
    defaults = yaml.safe_load((ROOT / "manifest" / "community-defaults.yaml").read_text("utf-8"))
    table = read_guide("reminders").partition("## Who gets which reminder")[2]

    assert set(re.findall(r"`(.*)` \|", table)) == {rule["about"] for rule in defaults["prompts"].values()}


def test_the_version_ends_in_dev0_unless_the_changelog_begins_with_it() -> None:
    version = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]["version"]
    headings = re.findall(r"^## \[?([\w.]+)", (ROOT / "CHANGELOG.md").read_text("utf-8"), re.MULTILINE)

    assert headings[0] == ("Unreleased" if version.endswith(".dev0") else version)
    assert version.removesuffix(".dev0") not in headings[1:]
