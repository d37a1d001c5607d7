"""The interface for other tools returns what the token may read, as described, and does not delay ballots."""

import json
import re
from datetime import datetime, timedelta
from pathlib import Path

import pytest

from adapters.web.api import routes
from bot.domain.files import FileProblem
from bot.domain.meetings.decisions import EntryKind
from bot.domain.meetings.hands import HandCount, Headcount, RaisedHands
from bot.domain.tools.tokens import TokenScope
from bot.domain.votes.votes import Result
from bot.meetings.decisions import add_decision
from bot.ports import Transaction
from bot.sending.buckets import Rate
from tests.adapters.web.api_client import data, every, get, read_api_example
from tests.adapters.web.rig import NAMES, SECRETARY, Browser, Website, website
from tests.adapters.web.uploading import store_file
from tests.rigs.digest import digest
from tests.rigs.sample_files import make_pdf
from tests.rigs.schema import wrong
from tests.rigs.server import ROOT
from tests.rigs.waiting import until

LISTS = ("groups", "meetings", "decisions", "results", "updates", "reports")


def prepare_site(tx: Transaction) -> None:
    """Adds a token for each scope, an expired one, and a decision taken in the room."""
    clerk = tx.people.find_by_name(SECRETARY)[0]
    for sees in TokenScope:
        tx.tokens.add(sees.value, sees, f"secret-{sees}", clerk.id, tx.now + timedelta(days=9))
    tx.tokens.add("over", TokenScope.MEMBERS, "secret-over", clerk.id, tx.now)
    tx.decisions.add(tx.meetings.all()[0].id, EntryKind.DECISION, "We meet in Geneva.", clerk.id)


def test_only_members_read_updates_and_reports(api_site: Website) -> None:
    reports = every(api_site, "reports")

    assert {(report["kind"], report["state"]) for report in reports} == {
        ("report", "on-track"),
        ("report", "needs-help"),
    }
    assert {report["id"] for report in reports} <= {update["id"] for update in every(api_site, "updates")}
    assert not any(name in json.dumps(reports) for name in NAMES)
    for name in ("updates", "reports"):
        assert every(api_site, name, "public") == []
        assert get(api_site, f"{name}/{reports[0]['id']}", "public").status == 403


@pytest.mark.parametrize("sees", list(TokenScope))
def test_every_answer_is_as_described(api_site: Website, sees: TokenScope) -> None:
    described = data(get(api_site, "openapi.json"))
    read = 0
    assert "*/*" in described["paths"].pop("/files/{id}")["get"]["responses"]["200"]["content"]
    readable = {path: methods for path, methods in described["paths"].items() if "get" in methods}
    for path, methods in readable.items():
        schema = methods["get"]["responses"]["200"]["content"]["application/json"]["schema"]
        name = path.split("/")[1]
        several = every(api_site, name, sees)
        paths = [f"{name}/{one['id']}" for one in several] if "{id}" in path else [name, f"{name}?limit=1"]
        for one in paths:
            assert list(wrong(data(get(api_site, one, sees)), schema, described)) == [], one
            read += 1
    assert read > 20
    assert {path.split("/")[1] for path in readable} == {*LISTS, "calls", "outputs", "polls"}


def test_paging_with_limit_1_returns_the_same_items_as_one_large_page(api_site: Website) -> None:
    for name in LISTS:
        whole = every(api_site, name, limit=100)
        assert every(api_site, name, limit=1) == whole
        assert len({one["id"] for one in whole}) == len(whole) > 2, name


def test_a_public_token_opens_what_a_visitor_sees_and_nothing_more(api_site: Website) -> None:
    visitor, root = api_site.visitor(), "http://127.0.0.1"
    public = {one["id"]: one for one in every(api_site, "results", "public")}
    results = every(api_site, "results")

    assert public
    assert len(public) < len(results)
    for one in results:
        page = visitor.get(one["url"].removeprefix(root))
        assert (one["id"] in public) is (one["question"]["en"] in page.text), one["url"]
        status = get(api_site, f"results/{one['id']}", "public").status
        assert status == (200 if one["id"] in public else 403)
    for one in public.values():
        assert one["turnout"] is None or one["state"] == "final"
    assert all(one["online_url"] is None for one in every(api_site, "meetings", "public"))
    assert {one["id"].split("-")[0] for one in every(api_site, "decisions", "public")} == {"vote"}


def test_no_person_is_named(api_site: Website) -> None:
    for sees in TokenScope:
        for name in LISTS:
            said = json.dumps(every(api_site, name, sees, 100), ensure_ascii=False)
            assert not [person for person in NAMES if person in said], name


def test_figures_are_those_of_the_result_sheet(api_site: Website) -> None:
    ana = api_site.member("Ana Reyes")
    counted = 0
    for one in every(api_site, "results"):
        said = ana.get(f"/votes/{one['id']}").text
        if one["figures"]:
            counted += 1
            assert "{yes} for, {no} against, {abstained} abstained".format(**one["figures"]) in said
        elif one["kind"] == "motion":
            assert " against, " not in said
    assert counted >= 2


def test_decisions_have_their_endorsement_status_with_a_translated_notice(api_site: Website) -> None:
    decisions = {one["id"]: one for one in every(api_site, "decisions")}

    worth = {one["worth"] for one in decisions.values()}
    assert worth >= {"shared-not-endorsed", "endorsed-by-global-meeting"}
    room = next(one for key, one in decisions.items() if key.startswith("room"))
    assert room["text"]["en"] == "We meet in Geneva."
    assert room["worth"] == "shared-not-endorsed"
    assert room["notice"]["en"] == "Shared, not endorsed."
    assert room["notice"]["fr"] == "Partagé, non approuvé."
    endorsed = next(one for one in decisions.values() if one["worth"].startswith("endorsed"))
    page = api_site.visitor().get(endorsed["url"].removeprefix("http://127.0.0.1"))
    assert "Endorsed by the global meeting" in page.text


def test_the_examples_of_the_manual_work_as_they_stand(api_site: Website) -> None:
    manual = (ROOT / "docs" / "api.md").read_text("utf-8")
    paths = re.findall(r'"\$API/([^"]+)"', manual)

    assert {re.split(r"[/?]", path)[0] for path in paths} == set(LISTS)
    assert [path for path in paths if get(api_site, path.replace("/12", "/1")).status != 200] == []
    assert list(read_api_example("Read")) == list(every(api_site, "decisions")[0])


def test_a_list_can_be_narrowed(api_site: Website) -> None:
    results = every(api_site, "results", limit=100)
    group = results[0]["group"]

    assert data(get(api_site, f"results?group={group}&limit=100"))["items"] == [
        one for one in results if one["group"] == group
    ]
    since = sorted(one["decided_at"] for one in every(api_site, "decisions"))[-2]
    later = data(get(api_site, f"decisions?since={since}"))["items"]
    assert [one["decided_at"] >= since for one in later] == [True, True]


@pytest.mark.parametrize(
    ("path", "parameter"),
    [
        ("groups?limit=0", "limit"),
        ("groups?limit=many", "limit"),
        ("groups?limit=101", "limit"),
        ("groups?limit=1&limit=2", "limit"),
        ("groups?page=2", "page"),
        ("groups?cursor=", "cursor"),
        ("meetings?cursor=99999", "cursor"),
        ("decisions?cursor=1", "cursor"),
        ("decisions?cursor=-1-1", "cursor"),
        ("decisions?cursor=%D9%A1-1", "cursor"),
        ("decisions?since=yesterday", "since"),
        ("decisions?since=2026-09-01T10:00:00", "since"),
        ("results?group=nobodys", "group"),
        ("results?group=%00", "group"),
    ],
)
def test_what_cannot_be_understood_is_named(api_site: Website, path: str, parameter: str) -> None:
    page = get(api_site, path)

    assert page.status == 400, page.html
    assert page.headers["content-type"] == "application/problem+json"
    said = json.loads(page.body)
    assert said["parameter"] == parameter
    assert said["status"] == 400
    assert said["detail"]


@pytest.mark.parametrize(
    ("path", "headers", "status"),
    [
        ("groups", {"authorization": ""}, 401),
        ("groups", {"authorization": "Bearer"}, 401),
        ("groups", {"authorization": "Bearer secret-unknown"}, 401),
        ("groups", {"authorization": "Basic secret-members"}, 401),
        ("groups", {"authorization": "Bearer secret-over"}, 401),
        ("groups/nobodys", {}, 404),
        ("meetings/0", {}, 404),
        ("results/99999999999999999999", {}, 404),
        ("results/x", {}, 404),
        ("decisions/vote-", {}, 404),
        ("decisions/update-1", {}, 404),
        ("people", {}, 404),
        ("", {}, 404),
        ("results/99999", {"authorization": "Bearer secret-public"}, 403),
    ],
)
def test_a_refusal_says_why(api_site: Website, path: str, headers: dict[str, str], status: int) -> None:
    page = get(api_site, path, **headers)

    assert page.status == status, page.html
    assert page.headers["content-type"] == "application/problem+json"
    assert json.loads(page.body)["detail"]
    assert page.headers["www-authenticate"] == ("Bearer" if status == 401 else None)


def test_the_groups_endpoint_refuses_writes_and_sends_no_cors_header(api_site: Website) -> None:
    browser = Browser(api_site.url)
    given = {"authorization": "Bearer secret-members", "origin": "https://elsewhere.example"}
    for method in ("POST", "PUT", "DELETE", "OPTIONS"):
        page = browser.request(method, "/api/v1/groups", b"" if method == "POST" else None, given)
        assert page.status == 405
        assert "GET" in page.headers["allow"]
    assert (
        browser.request("GET", "/api/v1/groups", None, given).headers["access-control-allow-origin"] is None
    )


def test_a_matching_etag_gets_304_until_the_data_changes(site: Website) -> None:
    site.run(prepare_site)
    first = get(site, "decisions?limit=5")
    tag = first.headers["etag"]

    for known in (tag, f'"x", {tag}', tag.removeprefix("W/")):
        again = get(site, "decisions?limit=5", if_none_match=known)
        assert (again.status, again.body, again.headers["etag"]) == (304, b"", tag)
    head = Browser(site.url).request(
        "HEAD", "/api/v1/decisions?limit=5", None, {"authorization": "Bearer secret-members"}
    )
    assert (head.status, head.body, head.headers["etag"]) == (200, b"", tag)

    site.run(lambda tx: tx.decisions.add(tx.meetings.all()[0].id, EntryKind.DECISION, "And in Rome.", 1))
    changed = get(site, "decisions?limit=5", if_none_match=tag)
    assert changed.status == 200
    assert changed.headers["content-encoding"] == "gzip"
    assert data(changed)["items"][0]["text"]["fr"] == "And in Rome."


def test_reading_writes_nothing_but_the_day_of_a_tokens_last_use(site: Website) -> None:
    site.run(prepare_site)
    before = digest(site.database, {"codes", "tokens"})
    for name in LISTS:
        get(site, name)
    assert digest(site.database, {"codes", "tokens"}) == before

    def used() -> dict[str, datetime | None]:
        return site.run(lambda tx: {one.name: one.used_at for one in tx.tokens.list_expiring_after(tx.now)})

    first = until(lambda: used()["members"])
    assert used()["public"] is None
    get(site, "groups")
    assert used()["members"] == first
    site.clock.offset += timedelta(days=1)
    get(site, "groups")
    until(lambda: used()["members"] != first)


def test_too_many_questions_are_told_when_to_come_back(story: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(routes, "TOKEN_RATE_LIMIT", Rate(burst=3, per_second=0.01))
    with website(story) as site:
        site.run(prepare_site)
        assert [get(site, "groups").status for _ in range(4)] == [200, 200, 200, 429]
        refused = get(site, "groups")
        assert 1 < int(refused.headers["retry-after"]) <= 100
        assert json.loads(refused.body)["status"] == 429
        assert get(site, "groups", "public").status == 200  # other tools still get answers


def test_a_withdrawn_decision_is_neither_listed_nor_found(site: Website) -> None:
    site.run(prepare_site)
    (key,) = (one["id"] for one in every(site, "decisions", limit=50) if "We meet in Geneva." in str(one))
    assert get(site, f"decisions/{key}").status == 200

    def withdraw(tx: Transaction) -> None:
        (clerk,) = tx.people.find_by_name(SECRETARY)
        tx.decisions.correct(int(key.removeprefix("room-")), "", clerk.id)

    site.run(withdraw)

    assert key not in [one["id"] for one in every(site, "decisions", limit=50)]
    assert get(site, f"decisions/{key}").status == 404


def test_an_update_lists_its_files_and_a_token_downloads_them(api_site: Website) -> None:
    content = make_pdf(size=5000)
    kept = store_file(api_site, "update:5", "guide.pdf", content)
    removed = store_file(api_site, "update:5", "removed.pdf", content)

    def add_others(tx: Transaction) -> None:
        tx.files.remove(removed.id, "It names a patient.")
        for name, link in (("drone.mp4", "https://files.example/drone"), ("lost.mp4", "")):
            video = tx.files.add(kept.member_id, name, link=link)
            tx.files.refuse(video.id, FileProblem.VIDEO)
            tx.files.attach("update:5", video.id)
        tx.files.attach("update:5", tx.files.add(kept.member_id, "late.pdf").id)

    api_site.run(add_others)

    report = data(get(api_site, "reports/5"))
    assert [tuple(file.values()) for file in report["files"]] == [
        ("guide.pdf", "kept", 5000, "application/pdf", kept.sha256, "http://127.0.0.1/api/v1/files/1"),
        ("drone.mp4", "not-kept", None, None, None, "https://files.example/drone"),
        ("late.pdf", "waiting", None, None, None, "http://127.0.0.1/api/v1/files/5"),
    ]
    assert list(read_api_example("Download a file")) == list(report["files"][0])
    download = get(api_site, "files/1")
    assert (download.body, download.headers["content-length"]) == (content, "5000")
    assert get(api_site, "files/1", range="bytes=4000-").body == content[4000:]
    assert [get(api_site, f"files/{number}").status for number in (2, 3, 5, 9)] == [410, 404, 409, 404]
    assert {get(api_site, f"files/{number}", "public").status for number in (1, 2, 3, 5, 9)} == {403}


def test_a_public_token_gets_only_the_endorsed_version_of_an_output(api_site: Website) -> None:
    for subject, name in (
        ("output:1:1", "draft.pdf"),
        ("output:1:2", "final.pdf"),
        ("output:2:1", "new.pdf"),
    ):
        store_file(api_site, subject, name, make_pdf(name))

    def list_files(sees: str) -> list[tuple[str, str]]:
        versions = (
            version for output in every(api_site, "outputs", sees, 1) for version in output["versions"]
        )
        return [(file["name"], version["worth"]) for version in versions for file in version["files"]]

    endorsed = ("final.pdf", "endorsed-by-global-meeting")
    assert list_files("public") == [endorsed]
    assert list_files("members") == [
        ("new.pdf", "shared-not-endorsed"),
        endorsed,
        ("draft.pdf", "shared-not-endorsed"),
    ]
    assert [get(api_site, f"files/{number}", "public").status for number in (1, 2, 3)] == [403, 200, 403]


def test_a_call_for_all_members_has_its_place(site: Website) -> None:
    site.run(prepare_site)
    secretary = site.member(SECRETARY)
    question = secretary.says("call everybody Friday 19:00 “Rehearsal” place The Old Mill")
    secretary.press(question, "Schedule call")

    call = next(one for one in every(site, "calls") if one["topic"] == "Rehearsal")

    assert (call["place"], call["online_url"]) == ("The Old Mill", None)


def test_a_decision_of_the_room_has_its_hands_and_its_outcome(site: Website) -> None:
    site.run(prepare_site)
    headcount = Headcount(11, 13, represented=4)
    count = HandCount(RaisedHands(4, 9, 2), Result.NOT_PASSED, 8, headcount)

    def record(tx: Transaction) -> int:
        (clerk,) = tx.people.find_by_name(SECRETARY)
        return add_decision(
            tx, tx.meetings.all()[0].id, "We go on tour.", clerk.id, None, count, headcount
        ).id

    decision = json.loads(get(site, f"decisions/room-{site.run(record)}").body)

    assert (decision["outcome"], decision["worth"]) == ("not-passed", "shared-not-endorsed")
    assert decision["hands"] == {"yes": 4, "no": 9, "abstained": 2, "needs_two_thirds": False, "quorum": 8}
    assert decision["headcount"] == {
        "present": 11,
        "represented": 4,
        "quorum": 13,
        "has_quorum": True,
        "recorded_later": False,
    }


@pytest.mark.parametrize(("is_rejected", "outcome"), [(True, "not-passed"), (False, None)])
def test_a_decision_without_hands_has_an_outcome_only_if_it_was_rejected(
    site: Website, is_rejected: bool, outcome: str | None
) -> None:
    site.run(prepare_site)

    def record(tx: Transaction) -> int:
        (clerk,) = tx.people.find_by_name(SECRETARY)
        return add_decision(
            tx, tx.meetings.all()[0].id, "We go on tour.", clerk.id, is_rejected=is_rejected
        ).id

    decision = json.loads(get(site, f"decisions/room-{site.run(record)}").body)

    assert (decision["outcome"], decision["hands"]) == (outcome, None)
