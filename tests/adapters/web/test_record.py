"""The record on the web: receipts, downloads, and a result checked in the browser."""

import io
import json
import re
import zipfile
from dataclasses import replace
from datetime import timedelta

import pytest
from playwright.sync_api import Browser as Chromium

from bot.domain.expecting import expect
from bot.domain.profiles import Secrecy
from bot.domain.votes.votes import COUNTED_STATES
from bot.ports import Transaction
from manifest import verify
from tests.adapters.web.browsers import context, signed_in
from tests.adapters.web.rig import Browser, Page, Website, opened

CODE = re.compile(r"Receipt: (\S{4}-\S{4}-\S{4})")


def unpacked(page: Page) -> dict[str, bytes]:
    archive = zipfile.ZipFile(io.BytesIO(page.body))
    return {name: archive.read(name) for name in archive.namelist()}


def voted(site: Website, member: Browser) -> str:
    """Casts a ballot and returns its receipt once it has a number."""
    page = member.says("vote 3 yes")
    found = CODE.search(page.text)
    assert found, page.text
    site.wait(site.jobs.number_log_entries())
    return found[1]


def test_members_download_what_anybody_can_check(site: Website) -> None:
    ana = site.member("Ana Reyes")
    for path in ("/record.zip", "/votes/1/record.zip", "/meetings/1/record.zip"):
        record, votes = verify.check(unpacked(ana.get(path)))

        assert (path, record.wrong) == (path, [])
        assert votes


def test_visitors_must_sign_in_to_get_the_record_or_a_receipt(site: Website) -> None:
    visitor = site.visitor()
    for path in (
        "/record",
        "/record.zip",
        "/votes/1/check",
        "/votes/1/record.json",
        "/receipts/3NP5-P4NY-E5MJ",
    ):
        assert "Sign in" in visitor.get(path).text, path


@pytest.mark.parametrize(
    "path",
    [
        "/votes/999/record.zip", "/votes/99999999999999999999/record.json", "/groups/1/record.zip",
        "/meetings/0/record.zip", "/votes/999/check", "/receipts/nonsense", "/receipts/3NP5-P4NY-E5MJ.json",
        "/receipts?code=%00%ff",
    ],
)  # fmt: skip
def test_an_unknown_vote_group_meeting_or_receipt_gets_404(site: Website, path: str) -> None:
    assert site.member("Ana Reyes").get(path).status == 404


def test_a_receipt_finds_ones_vote_and_proves_it_by_itself(site: Website) -> None:
    ana = site.member("Ana Reyes")
    code = voted(site, ana)

    page = ana.get(f"/receipts?code={code.lower()}")
    kept = json.loads(ana.get(f"/receipts/{code}.json").body)

    assert "Your vote has been recorded" in page.text
    assert "Recorded choice: Yes" in page.text
    assert code in ana.get("/votes/3").text
    assert verify.leads_to(kept) == kept["root"]
    assert verify.receipt_of(json.loads(kept["entry"])) == code


def close_vote(site: Website, number: int) -> None:
    site.clock.advance_to(site.run(lambda tx: expect(tx.votes.get(number)).closes_at) + timedelta(minutes=1))
    site.sends_what_is_due()


def test_a_closed_vote_shows_a_voter_their_own_receipt(site: Website) -> None:
    ana = site.member("Ana Reyes")
    ana.says("vote 3 no")
    code = voted(site, ana)
    close_vote(site, 3)

    page = ana.get("/votes/3")

    assert "Verify this result" in page.text
    assert CODE.findall(page.text) == [code]
    assert f'href="/receipts/{code}"' in page.html
    assert "Recorded choice: Yes" in ana.get(f"/receipts/{code}").text
    assert "receipt" not in site.member("Wei Lin Tan").get("/votes/3").text.lower()  # she has not voted


@pytest.mark.parametrize("secrecy", [Secrecy.CONFIDENTIAL, Secrecy.SEALED])
def test_a_closed_secret_vote_shows_no_receipt(site: Website, secrecy: Secrecy) -> None:
    def make_secret(tx: Transaction) -> None:
        profiles = tuple(replace(profile, secrecy=secrecy) for profile in tx.community.profiles)
        tx.load_community(replace(tx.community, profiles=profiles), "")

    site.run(make_secret)
    number = opened(site, "group-choice")
    ana = site.member("Ana Reyes")
    ana.says(f"vote {number} A")
    assert CODE.search(ana.get(f"/votes/{number}").text)
    close_vote(site, number)

    page = ana.get(f"/votes/{number}")

    assert "Verify this result" in page.text
    assert not CODE.search(page.text)


def test_another_members_receipt_confirms_the_ballot_but_hides_the_choice(site: Website) -> None:
    code = voted(site, site.member("Ana Reyes"))
    grace = site.member("Grace Wanjiru")

    page = grace.get(f"/receipts/{code}")

    assert "This ballot was cast in vote 3 and is entry" in page.text
    assert "Recorded choice" not in page.text
    assert grace.get(f"/receipts/{code}.json").status == 404


def test_visitors_can_download_the_verifier(site: Website) -> None:
    page = site.visitor().get("/verify.py")

    assert page.body.startswith(b"#!/usr/bin/env python3")
    assert "verify.py" in page.headers["content-disposition"]


@pytest.mark.parametrize("script", [True, False])
def test_a_result_is_checked_on_a_phone(site: Website, chromium: Chromium, script: bool) -> None:
    over = site.run(lambda tx: tx.votes.list_in_state(states=COUNTED_STATES))
    number = next(
        vote.id for vote in over if vote.rule.secrecy.value == "open" and vote.rule.kind.value == "motion"
    )
    with context(chromium, "en", java_script_enabled=script, viewport={"width": 360, "height": 800}) as phone:
        page = signed_in(site, phone, "Ana Reyes")
        page.goto(f"{site.url}/votes/{number}")
        page.get_by_role("link", name="Verify this result").click()
        shown = page.get_by_role("status")
        if script:
            page.wait_for_selector("[data-when=counted]:visible")
            assert "The result is correct." in shown.inner_text()
        else:
            assert "Use the Python script below instead." in shown.inner_text()
        assert f"python3 verify.py vote-{number}.zip" in page.inner_text("main")


def test_voters_can_see_who_has_exported_their_votes(site: Website) -> None:
    ana, grace = site.member("Ana Reyes"), site.member("Grace Wanjiru")
    voted(site, ana)
    assert "No one has exported your votes." in ana.says("who read").text

    grace.get("/votes/3/record.zip")

    assert "Grace Wanjiru" in ana.says("who read").text


def test_the_check_refers_to_slack_or_teams_only_if_the_result_was_posted_there(site: Website) -> None:
    def disconnect_channels(tx: Transaction) -> None:
        for channel in tx.conversations.list_followers(vote.group_id):
            tx.conversations.follow(channel.id, None, ())

    vote = site.run(lambda tx: expect(tx.votes.get(3)))
    site.run(disconnect_channels)
    site.clock.advance_to(vote.closes_at + timedelta(minutes=1))
    site.wait(site.jobs.tick())
    site.wait(site.jobs.number_log_entries())
    ana = site.member("Ana Reyes")

    page = ana.get("/votes/3/check")

    assert "Root hash of the voting record" in page.text
    assert "Slack or Teams" not in page.text
    assert "Compare with the message in Slack or Teams" in ana.get("/votes/1/check").text
