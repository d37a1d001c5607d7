"""The minutes on the web: their page, their files, and who may read and edit them."""

import hashlib
import io
import re
from datetime import timedelta
from pathlib import Path
from typing import Any
from unittest.mock import create_autospec
from urllib.parse import unquote
from weakref import WeakSet

import docx
import pytest

from adapters.web.downloads import build_download_response, build_file_name
from adapters.web.site import Site
from bot.domain.expecting import expect
from bot.domain.meetings.agenda import ItemKind
from bot.domain.meetings.decisions import EntryKind
from bot.domain.meetings.meetings import Attendance
from bot.minutes.versions import draft_minutes
from bot.ports import Transaction
from tests.adapters.web.rig import WORDS, Page, Website, website
from tests.adapters.web.story import CAST
from tests.rigs.waiting import until

AUTHOR = "Ana Reyes"
SECRETARY = "Ingrid Solberg"
PHONE = "555 0188"


def noted(site: Website, *, publish: bool = False) -> str:
    """Drafts the note of a past meeting, publishes it if asked to, and returns its hash."""

    def made(tx: Transaction) -> str:
        over = tx.now - timedelta(days=20)
        meeting = tx.meetings.add("Dakar", over - timedelta(days=2), over, "Africa/Dakar", "dakar")
        (ana,) = tx.people.find_by_name(AUTHOR)
        assert ana.organisation_id is not None
        tx.sign_ups.register(meeting.id, ana.organisation_id, Attendance.IN, ana.id)
        tx.actions.add("Send the list", ana.id, ana.organisation_id, tx.now, ana.id, meeting.id)
        note = draft_minutes(tx, meeting, WORDS, None)
        if publish:
            tx.minutes.publish(meeting.id, 2026)
        site.note = f"/notes/{meeting.id}"  # type: ignore[attr-defined]
        return note.latest.hash

    return site.run(made)


def send_round(site: Website) -> None:
    ingrid = site.member(SECRETARY)
    ingrid.press(ingrid.says(f"note {address(site).rpartition('/')[2]} circulate"), "Send for review")


def address(site: Website) -> str:
    return site.note  # type: ignore[attr-defined,no-any-return]


def list_files(page: Page) -> set[str]:
    return {link["href"] for link in page.elements.of("a") if re.search(r"/notes/.*\.\w+$", link["href"])}


def test_members_read_the_note_with_names_and_download_both_editions(site: Website) -> None:
    hash_ = noted(site)
    send_round(site)
    ana = site.member(AUTHOR)

    page = ana.get(address(site))

    assert page.status == 200
    for words in ("Minutes: Dakar", "Under review", "Send the list", f"{AUTHOR} (Cordillera Relief)"):
        assert words in page.text
    assert len(list_files(page)) == 2
    assert all(ana.get(file).status == 200 for file in list_files(page))
    downloads = ana.get(f"{address(site)}/1/downloads")
    assert hash_[:16] in downloads.text
    files = list_files(downloads)
    assert len(files) == 2 * 3 * 3 + 1  # editions, languages, formats, and the content
    for file in files:
        answer = ana.get(file)
        assert answer.status == 200, file
        assert answer.headers["content-disposition"].startswith("attachment; filename=")
        assert answer.headers["content-disposition"].endswith(f'-Dakar-v1-{file.rpartition("/")[2]}"')
        assert answer.headers["cache-control"] == "no-store"


@pytest.mark.parametrize(
    ("title", "simple", "whole"),
    [
        ('Minutes NFR 2026/2: "Rome"\r\n$(x); ../..', "Minutes-NFR-2026-2-Rome-x-v1.pdf", ""),
        ("Acta: Reunión", "Acta-Reunion-v1.pdf", "Acta-Reunión-v1.pdf"),
        ("محضر: \u202eعمّان", "v1.pdf", "محضر-عمّان-v1.pdf"),
        ("会" * 200, "v1.pdf", "会" * 50 + "-v1.pdf"),
    ],
)
def test_any_title_gives_a_safe_name_for_a_file(title: str, simple: str, whole: str) -> None:
    header = build_download_response(b"", "application/pdf", build_file_name(title, "v1.pdf")).headers[
        "content-disposition"
    ]

    first, _, second = header.partition("; filename*=UTF-8''")
    assert (first, unquote(second)) == (f'attachment; filename="{simple}"', whole)


def test_the_files_are_what_their_names_say_and_the_hash_is_that_of_the_content(site: Website) -> None:
    hash_ = noted(site)
    send_round(site)
    ana = site.member(AUTHOR)

    def file(name: str) -> tuple[str, bytes]:
        answer = ana.get(f"{address(site)}/1/{name}")
        return answer.headers["content-type"], answer.body

    kind, content = file("content.json")
    assert (kind, hashlib.sha256(content).hexdigest()) == ("application/json", hash_)
    kind, content = file("members.fr.md")
    assert kind == "text/markdown; charset=utf-8"
    assert f"{AUTHOR} (Cordillera Relief)".replace("(", "(") in content.decode().replace("\\", "")
    kind, content = file("public.en.docx")
    words = "\n".join(p.text for p in docx.Document(io.BytesIO(content)).paragraphs)
    assert kind.endswith("wordprocessingml.document")
    assert hash_[:16] in words
    assert hash_ not in words
    kind, content = file("public.fr.pdf")
    assert (kind, content[:5]) == ("application/pdf", b"%PDF-")
    assert file("public.fr.pdf")[1] == content


def test_the_public_gets_the_published_edition_only_and_reads_no_person_in_it(site: Website) -> None:
    hash_ = noted(site, publish=True)
    visitor = site.visitor()

    page = visitor.get(address(site))

    assert "Minutes NFR 2026/1: Dakar" in page.text
    assert "Cordillera Relief" in page.text
    assert hash_ in page.text
    downloads = visitor.get(f"{address(site)}/1/downloads")
    assert "Versions" not in downloads.text
    files = list_files(downloads)
    assert len(files) == 3 * 3 + 1
    assert not any("members" in file for file in files)
    for name in ("public.en.md", "content.json"):
        shown = visitor.get(f"{address(site)}/1/{name}").body.decode()
        assert not any(persona.name in shown for persona in CAST)
    refused = visitor.get(f"{address(site)}/1/members.en.md")
    assert refused.form("code")


def test_the_board_leads_to_what_is_published(site: Website) -> None:
    noted(site)
    assert "Meeting minutes" not in site.visitor().get("/decisions").text

    site.run(lambda tx: tx.minutes.publish(int(address(site).rpartition("/")[2]), 2026))

    page = site.visitor().get("/decisions")
    assert "Meeting minutes Minutes NFR 2026/1: Dakar" in " ".join(page.text.split())
    assert address(site) in {given["href"] for given in page.elements.of("a")}


@pytest.mark.parametrize("name", ["", "/1/public.en.pdf", "/1/content.json", "/1"])
def test_of_a_draft_the_public_sees_nothing(site: Website, name: str) -> None:
    noted(site)

    page = site.visitor().get(f"{address(site)}{name}")

    assert page.form("code")
    assert "Dakar" not in page.text


@pytest.mark.parametrize("board", ["off", "members"])
def test_where_the_board_is_not_public_a_published_note_is_not_either(story: Path, board: str) -> None:
    with website(story, board=board) as site:
        noted(site, publish=True)

        assert site.visitor().get(address(site)).form("code")
        assert "NFR 2026/1" in site.member(AUTHOR).get(address(site)).text


@pytest.mark.parametrize("board", ["members", "public"])
@pytest.mark.parametrize("path", ["/decisions", "/meetings/{number}"])
def test_somebody_who_is_not_confirmed_gets_a_link_only_to_minutes_that_they_can_read(
    story: Path, board: str, path: str
) -> None:
    with website(story, board=board) as site:
        noted(site, publish=True)
        site.member("Wei Lin Tan").says("left me yes")

        page = site.member("Wei Lin Tan").get(path.format(number=address(site).rpartition("/")[2]))

        assert page.status == 200
        assert (address(site) in {link["href"] for link in page.elements.of("a")}) is (board == "public")


@pytest.mark.parametrize("name", ["/9", "/1/members.xx.pdf", "/1/members.en.exe", "/1/x", "/1/..%2f1"])
def test_an_unknown_version_language_or_format_of_the_minutes_gets_404(site: Website, name: str) -> None:
    noted(site)

    assert site.member(AUTHOR).get(f"{address(site)}{name}").status == 404
    assert site.member(AUTHOR).get("/notes/99999999999999999999").status == 404


def test_earlier_versions_stay_readable_for_members(site: Website) -> None:
    first = noted(site)
    send_round(site)
    site.clock.advance_to(site.clock.now() + timedelta(minutes=1))

    def again(tx: Transaction) -> str:
        meeting = next(m for m in tx.meetings.all() if m.title == "Dakar")
        (ana,) = tx.people.find_by_name(AUTHOR)
        tx.actions.add("Call back", ana.id, ana.organisation_id, tx.now, ana.id, meeting.id)
        return draft_minutes(tx, meeting, WORDS, ana.id).latest.hash

    second = site.run(again)
    ana = site.member(AUTHOR)

    assert "Call back" in ana.get(address(site)).text
    old = ana.get(f"{address(site)}/1").text
    assert first in old
    assert "Call back" not in old
    assert second[:16] in ana.get(f"{address(site)}/1/downloads").text


def note_phone(site: Website) -> int:
    """Drafts minutes whose second version has a phone number in its notes."""
    noted(site)
    number = int(address(site).rpartition("/")[2])

    def add(tx: Transaction) -> None:
        item = tx.agenda.propose(number, "Fuel", ItemKind.DISCUSSION, 1)
        tx.decisions.add(number, EntryKind.DISCUSSION, f"Prices rose. Ring {PHONE}.", 1, item.id)

    site.run(add)
    site.member(SECRETARY).says(f"note {number} draft")
    return number


def list_pages_with_phone(site: Website, name: str) -> list[str]:
    versions = ("", "/1", "/2", "/3")
    ends = ("", "/public", "/content.json")
    paths = [*(version + end for version in versions for end in ends), "/2/members.en.md"]
    reader = site.member(name)
    return [path for path in paths if PHONE.encode() in reader.get(address(site) + path).body]


def test_a_member_who_asks_for_a_draft_learns_when_to_come_back(site: Website) -> None:
    note_phone(site)

    page = site.member(AUTHOR).get(address(site))

    assert page.status == 403
    assert (
        "The minutes are still a draft. You can read them once they have been sent for review." in page.text
    )
    assert list_pages_with_phone(site, AUTHOR) == []
    assert PHONE in site.member("Helena Brandt").get(address(site)).text


@pytest.mark.parametrize("was_sent", [False, True])
@pytest.mark.parametrize("line", ["correct {} agenda en “Prices rose.”", "discussion {}.1 “Prices rose.”"])
def test_a_struck_number_is_in_no_version_that_members_read(site: Website, line: str, was_sent: bool) -> None:
    number, ingrid = note_phone(site), site.member(SECRETARY)
    if was_sent:
        send_round(site)
        assert PHONE in site.member(AUTHOR).get(address(site)).text
    site.clock.advance_to(site.clock.now() + timedelta(minutes=1))

    ingrid.says(line.format(number))
    ingrid.says(f"note {number} draft")
    if not was_sent:
        send_round(site)

    ana = site.member(AUTHOR)
    assert list_pages_with_phone(site, AUTHOR) == []
    assert "Prices rose." in ana.get(address(site)).text
    assert (
        "Only the secretariat and the chair can read this version, because it was not sent for review "
        "or some of its text was later removed."
    ) in ana.get(f"{address(site)}/2").text
    assert f'{address(site)}/2"' not in ana.get(f"{address(site)}/downloads").html
    assert PHONE in ingrid.get(f"{address(site)}/2").text


def test_notes_that_were_added_after_sending_round_are_not_in_a_members_preview(site: Website) -> None:
    noted(site)
    send_round(site)
    number = int(address(site).rpartition("/")[2])
    item = site.run(lambda tx: tx.agenda.propose(number, "Fuel", ItemKind.DISCUSSION, 1))
    site.run(lambda tx: tx.decisions.add(number, EntryKind.DISCUSSION, f"Ring {PHONE}.", 1, item.id))

    assert list_pages_with_phone(site, AUTHOR) == []
    assert PHONE in site.member(SECRETARY).get(f"{address(site)}/public").text


def test_a_draft_follows_the_facts_and_is_edited_in_place(site: Website) -> None:
    noted(site)
    ingrid, number = site.member("Ingrid Solberg"), address(site).rpartition("/")[2]
    site.run(lambda tx: tx.agenda.propose(int(number), "Fuel", ItemKind.DISCUSSION, 1))
    ingrid.press(ingrid.says(f"decide {number} “We meet in Nairobi.”"), "Agreed")

    page = ingrid.get(address(site))
    assert "We meet in Nairobi. Agreed in the room" in page.text
    assert "Elections" not in page.text
    assert page.html.count('class="primary"') == 1
    box = page.form("field-text-agenda")
    page = ingrid.post(box.action, box.fields | {"field-text-agenda": "Prices have doubled."})

    assert ">Minutes: Dakar</h1>" in page.html
    assert page.form("field-text-agenda").fields["field-text-agenda"].strip() == "Prices have doubled."
    assert "Prices have doubled." in ingrid.get(f"{address(site)}/members.en.md").body.decode()
    assert "<textarea" not in site.member(AUTHOR).get(address(site)).html


def test_a_form_begins_with_the_present_text_and_never_brings_an_outdated_one_back(site: Website) -> None:
    noted(site)
    ingrid, number = site.member("Ingrid Solberg"), address(site).rpartition("/")[2]
    ingrid.press(ingrid.says(f"decide {number} “We meet in Nairobi.”"), "Agreed")
    form = ingrid.says(f"correct {number}").form("field-text-decisions")
    assert "We meet in Nairobi." in form.fields["field-text-decisions"]
    ingrid.says(f"decide {number}.1 “We meet in Dakar.”")

    refused = ingrid.post(form.action, form.fields | {"field-text-decisions": "We meet in Nairobi, in May."})
    assert "Someone else has made changes since you opened this form." in refused.text
    assert "We meet in Dakar." in refused.text
    assert "in May" in refused.form("field-text-decisions").fields["field-text-decisions"]
    ingrid.post(form.action, form.fields | {"field-text-attendance": "Everybody came."})

    page = ingrid.get(address(site))
    assert "Everybody came." in page.text
    assert "Nairobi" not in page.text


def add_item(site: Website) -> int:
    """Adds an item to the noted meeting, and returns its id."""
    number = int(address(site).rpartition("/")[2])
    return site.run(lambda tx: tx.agenda.propose(number, "Fuel", ItemKind.DISCUSSION, 1)).id


def test_a_box_on_the_page_keeps_what_was_refused(site: Website) -> None:
    noted(site)
    add_item(site)
    ingrid, long = site.member("Ingrid Solberg"), "Too long. " * 1100
    box = ingrid.get(address(site)).form("field-text-agenda")

    page = ingrid.post(box.action, box.fields | {"field-text-agenda": long})

    assert "The text is too long" in page.text
    assert page.form("field-text-agenda").fields["field-text-agenda"].strip() == long.strip()
    assert page.html.count(long.strip()) == 1


def test_an_item_has_one_editor_with_its_decisions_and_its_languages(site: Website) -> None:
    noted(site)
    ingrid, item = site.member("Ingrid Solberg"), add_item(site)
    box = ingrid.get(address(site)).form("field-text-agenda")
    ingrid.post(box.action, box.fields | {"field-text-agenda": "Diesel is dear."})
    site.run(
        lambda tx: tx.decisions.add(tx.agenda.get(item).meeting_id, EntryKind.DECISION, "We buy.", 1, item)
    )  # type: ignore[union-attr]

    page = ingrid.get(address(site))

    assert page.html.count("Diesel is dear.</textarea>") == 1
    for words in ("Edit item 1", "Withdraw", "Not translated", "Public version"):
        assert words in page.text
    form = ingrid.press(page, "Translate: French").form("field-text-agenda")
    ingrid.post(form.action, form.fields | {"field-text-agenda": "Le gazole est cher."})
    assert "Le gazole est cher." in ingrid.get(f"{address(site)}/members.fr.md").html
    assert "gazole" not in ingrid.get(f"{address(site)}/members.es.md").html


def list_buttons(page: Page) -> list[str]:
    return [label.strip() for form in page.elements.forms for label, _ in form.buttons]


class Rendered(str):
    """A page's text. Unlike a plain string, it can be in a `WeakSet`."""

    __slots__ = ("__weakref__",)


def test_a_page_that_is_rendered_again_without_refused_buttons_is_not_kept_twice(
    site: Website, monkeypatch: pytest.MonkeyPatch
) -> None:
    noted(site)
    send_round(site)
    ana = site.member(AUTHOR)
    call = site.run(lambda tx: expect(tx.minutes.get(int(address(site).rpartition("/")[2]))).calls[-1])
    ana.says(f"object {call} “The list is due in May.”")
    render_html = Site.render_html
    in_memory: WeakSet[Rendered] = WeakSet()

    def render_once_memory_is_free(*arguments: Any) -> str:
        until(lambda: not in_memory)  # the thread of the first pass may need a moment to let go of its result
        text = Rendered(render_html(*arguments))
        in_memory.add(text)
        return text

    render = create_autospec(render_html, side_effect=render_once_memory_is_free)
    monkeypatch.setattr(Site, "render_html", render)

    buttons = list_buttons(ana.get(address(site)))

    assert "Withdraw objection" in buttons
    assert "Object" not in buttons
    assert render.call_count == 2


def test_the_page_offers_a_suggestion_first_and_lets_an_objector_answer_corrections(site: Website) -> None:
    noted(site)
    send_round(site)
    meeting = address(site).rpartition("/")[2]
    ingrid = site.member(SECRETARY)
    call = site.run(lambda tx: expect(tx.minutes.get(int(meeting))).calls[-1])
    ana = site.member(AUTHOR)
    buttons = list_buttons(ana.get(address(site)))
    assert buttons[buttons.index("Object") - 1] == "Suggest a correction"
    assert "I still object" not in buttons

    ana.says(f"object {call} “The list is due in May.”")
    ingrid.press(ingrid.says(f"correct {meeting} agenda en The list is due in May."), "Save correction")
    question = ingrid.press(ingrid.get(address(site)), "Send corrections")
    assert "Cordillera Relief objects: “The list is due in May.”" in question.text
    form = next(form for form in question.elements.forms if form.fields.get("form") == "note")
    (box,) = (one for one in question.elements.of("input") if one.get("type") == "checkbox")
    assert "checked" in box
    sent = ingrid.post(form.action, form.fields | {box["name"]: box["value"]})
    assert "Cordillera Relief will be asked whether the corrections resolve" in sent.text

    assert "Objection maintained" in ana.press(ana.get(address(site)), "I still object").text
