"""Pages give back a refused text whole up to the size limit, and cut a longer one."""

import pytest

from tests.adapters.web.rig import Browser, Page, Website

CUT = "Your text was too long, so the end was cut off"


def write_text(length: int) -> str:
    return f"The start. {'word ' * (length // 5)}"[: length - 8] + "The end."


def announce(secretary: Browser, text: str, **changed: str) -> Page:
    form = secretary.says("announce").form("field-text")
    return secretary.post(form.action, form.fields | {"field-text": text} | changed)


def test_a_text_at_the_limit_is_in_its_form_again(secretary: Browser) -> None:
    page = announce(secretary, write_text(20_000))

    assert "20000 characters, maximum 3000" in page.text
    assert page.form("field-text").fields["field-text"].strip() == write_text(20_000)
    assert CUT not in page.text


@pytest.mark.parametrize("length", [20_001, 5_000_000])
def test_a_longer_text_is_cut(secretary: Browser, length: int) -> None:
    page = announce(secretary, write_text(length))

    assert f"{length} characters, maximum 3000" in page.text
    assert page.form("field-text").fields["field-text"].strip() == f"{write_text(length)[:19_999]}…"
    assert CUT in page.text
    assert len(page.html) < 60_000


def test_a_typed_line_is_cut(secretary: Browser) -> None:
    page = secretary.says(f"announce {write_text(400_000)}")

    assert "The start." in page.html
    assert CUT in page.text
    assert len(page.html) < 60_000


def test_a_form_of_an_ended_session_is_cut(secretary: Browser) -> None:
    page = announce(secretary, write_text(400_000), token="of another page")

    assert "Not sent yet" in page.text
    assert CUT in page.text
    assert len(page.html) < 80_000


def test_a_text_that_packs_well_keeps_its_beginning_through_the_sign_in(site: Website) -> None:
    visitor = site.send_signed_out("Ana Reyes", {"text": write_text(400_000)})

    enter = visitor.get(f"/sign-in?code={site.code('Ana Reyes')}").form("code")
    page = visitor.post(enter.action, enter.fields)

    assert page.form("text").fields["text"].startswith("The start.")
    assert CUT in page.text
