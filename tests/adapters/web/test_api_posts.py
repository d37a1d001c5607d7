"""What a token posts, and how members see it."""

import json
import os
import re
import subprocess
from datetime import UTC, datetime, timedelta
from typing import Any
from urllib.parse import urlsplit

import pytest

from bot.domain.expecting import expect
from bot.domain.votes.quick_polls import QuickPoll
from bot.groups.cards.updates import render_channel_message
from bot.views import to_plain_text
from tests.adapters.web.api_client import TOOL, Script, create_script, read_api_example, read_json
from tests.adapters.web.rig import SECRETARY, Website
from tests.rigs.digest import digest
from tests.rigs.office import WORDS
from tests.rigs.schema import wrong
from tests.rigs.server import ROOT

MEMBER = "Grace Wanjiru"
"""She is in Training, and not in Partnerships."""
UPDATE = {"group": "partnerships", "text": "The **depot** is full."}
ANNOUNCEMENT = {"group": "everybody", "text": "The office is closed on Friday."}
POLL = {"group": "training", "question": "Lunch?", "options": ["Pizza", "Curry"]}
BODIES = {"updates": UPDATE, "announcements": ANNOUNCEMENT, "polls": POLL}


@pytest.fixture
def script(site: Website) -> Script:
    return create_script(site)


def post_poll(script: Script, **fields: Any) -> QuickPoll:
    created = read_json(script.post("polls", POLL | fields), 201)
    return expect(script.site.run(lambda tx: tx.quick_polls.get(created["id"])))


@pytest.mark.parametrize(
    ("route", "words"), [("updates", "is full"), ("announcements", "closed on Friday"), ("polls", "Lunch?")]
)
def test_the_url_shows_the_post_with_its_owner_and_the_token(script: Script, route: str, words: str) -> None:
    answer = script.post(route, BODIES[route])

    url = read_json(answer, 201)["url"]
    page = script.site.member(MEMBER).get(urlsplit(url).path)
    assert answer.headers["location"] == url
    assert words in page.text
    assert f"{SECRETARY} via {TOOL}" in page.text


def test_the_token_reads_its_update_back(script: Script) -> None:
    created = read_json(script.post("updates", UPDATE), 201)

    update = read_json(script.get(f"updates/{created['id']}"), 200)
    assert (update["group"], update["text"], update["via"]) == ("partnerships", UPDATE["text"], TOOL)


def test_an_announcement_reaches_members_without_a_preview(script: Script) -> None:
    read_json(script.post("announcements", ANNOUNCEMENT), 201)
    script.site.clock.advance_to(script.site.clock.now() + timedelta(hours=14))  # morning in Singapore
    script.site.sends_what_is_due()

    messages = script.site.member("Wei Lin Tan").get("/messages").text
    assert ANNOUNCEMENT["text"] in messages
    assert f"via {TOOL}" in messages


def test_an_announcement_keeps_the_quiet_hours(script: Script) -> None:
    read_json(script.post("announcements", ANNOUNCEMENT), 201)
    script.site.sends_what_is_due()

    assert ANNOUNCEMENT["text"] not in script.site.member("Wei Lin Tan").get("/messages").text
    assert script.post("announcements", ANNOUNCEMENT | {"sure": "yes", "variant": "yes"}).status == 422


def test_the_card_in_a_channel_names_the_token(script: Script) -> None:
    created = read_json(script.post("updates", UPDATE), 201)

    card = script.site.run(
        lambda tx: render_channel_message(
            tx, expect(tx.updates.get(created["id"])), WORDS("en"), script.site.url
        )
    )

    assert f"via {TOOL}" in to_plain_text(card.body)


def test_a_member_answers_a_poll_on_its_page(script: Script) -> None:
    poll = post_poll(script)
    member = script.site.member(MEMBER)

    page = member.press(member.get(f"/polls/{poll.id}"), "Curry")

    assert page.text.count("You chose") == 1
    assert list(script.site.run(lambda tx: tx.quick_polls.answers(poll.id)).values()) == [(2,)]


@pytest.mark.parametrize(
    "text",
    [
        "preparedness: the depot is full",
        "withdraw 1",
        "nothing to report",
        "yes",
        "#1 is done",
        "to all: hello",
    ],
)
@pytest.mark.parametrize("route", ["updates", "announcements"])
def test_a_text_is_never_read_as_a_typed_line(script: Script, route: str, text: str) -> None:
    created = read_json(script.post(route, {"group": "partnerships", "text": text}), 201)

    update = read_json(script.get(f"updates/{created['id']}"), 200)
    assert (update["group"], update["text"]) == ("partnerships", text)


def test_a_question_and_its_options_are_never_split(script: Script) -> None:
    question = "Training: tea or coffee? Monday, Tuesday --anonymous"
    options = ["Tea, with milk", "Coffee or juice"]

    poll = post_poll(script, question=question, options=options)

    assert (poll.question, list(poll.options), poll.anonymous) == (question, options, False)


def test_a_poll_without_options_asks_yes_or_no(script: Script) -> None:
    assert list(post_poll(script, question="Tea or coffee?", options=None).options) == ["Yes", "No"]


def test_a_poll_takes_its_settings(script: Script) -> None:
    settings = {"limit": 2, "anonymous": True, "additions": True, "closes_at": "2026-09-20T18:30:00+02:00"}

    poll = post_poll(script, options=["Pizza", "Curry", "Soup"], **settings)

    assert (poll.several, poll.most_choices, poll.anonymous, poll.allows_additions) == (True, 2, True, True)
    assert poll.closes_at == datetime(2026, 9, 20, 16, 30, tzinfo=UTC)


def test_a_poll_of_dates_needs_no_confirmation(script: Script) -> None:
    poll = post_poll(script, question="When do we meet?", options=["2026-10-05 10:00", "2026-10-06 10:00"])

    assert poll.dates


def test_a_poll_takes_times_in_rfc_3339(script: Script) -> None:
    poll = post_poll(script, options=["2026-10-05T10:00:00+02:00", "2026-10-06T10:00:00.000Z", "Neither"])

    assert poll.options == ("2026-10-05T08:00:00+00:00", "2026-10-06T10:00:00+00:00", "Neither")
    assert (poll.dates, poll.several) == (True, True)


@pytest.mark.parametrize(
    ("route", "fields", "parameter", "reason"),
    [
        ("updates", {"group": "Partnerships"}, "group", "no group with this id"),
        ("updates", {"group": None}, "group", "valid string"),
        ("updates", {"group": "training"}, None, "Training"),
        ("updates", {"text": " \n"}, "text", "empty"),
        ("updates", {"text": "a\x00b"}, "text", "control character"),
        ("updates", {"text": "x" * 20_000}, "text", "at most"),
        ("updates", {"objective": 99}, None, "Objective 99 was not found"),
        ("updates", {"sure": "yes"}, "sure", "not permitted"),
        ("announcements", {"text": 7}, "text", "valid string"),
        ("polls", {"options": ["Pizza"]}, "options", "at least 2"),
        ("polls", {"options": ["Pizza", "pizza"]}, "options", "same"),
        ("polls", {"options": ["2026-10-05T10:00:00+02:00", "2026-10-05T08:00:00Z"]}, "options", "same"),
        ("polls", {"options": ["2026-01-05T10:00:00Z", "2026-10-05T10:00:00Z"]}, "options", "past"),
        ("polls", {"options": ["Pizza", "Curry\nSoup"]}, "options.1", "line break"),
        ("polls", {"several": False, "limit": 2}, None, "contradicts"),
        ("polls", {"closes_at": "2026-09-20T18:30:00"}, "closes_at", "timezone"),
        ("polls", {"closes_at": "2026-01-01T00:00:00Z"}, "closes_at", "past"),
        ("polls", {"closes_at": "0001-01-01T00:00:00+12:00"}, "closes_at", "out of range"),
    ],
)
def test_a_refused_post_gets_422_with_the_reason_and_changes_nothing(
    script: Script, route: str, fields: dict[str, Any], parameter: str | None, reason: str
) -> None:
    before = digest(script.site.database)

    problem = read_json(script.post(route, BODIES[route] | fields), 422)

    assert problem.get("parameter") == parameter
    assert reason in problem["detail"]
    assert digest(script.site.database) == before


@pytest.mark.parametrize(
    ("route", "body", "headers", "status"),
    [
        ("updates", b"{", {}, 400),
        ("updates", b"[]", {}, 400),
        ("updates", b'{"group": "partnerships", "text": "\xff"}', {}, 400),
        ("updates", b'{"group": "partnerships", "text": "\\ud800"}', {}, 400),
        ("updates?group=training", b"{}", {}, 400),
        ("updates", b"{}", {"idempotency-key": "k" * 256}, 400),
        ("updates", b" " * 70_000, {}, 413),
        ("updates", b"text=Hello", {"content-type": "application/x-www-form-urlencoded"}, 415),
    ],
    ids=["cut", "list", "not UTF-8", "surrogate", "query", "long key", "large", "form"],
)
def test_a_malformed_request_is_refused(
    script: Script, route: str, body: bytes, headers: dict[str, str], status: int
) -> None:
    assert read_json(script.post_bytes(route, body, **headers), status)["detail"]


@pytest.mark.parametrize("route", BODIES)
def test_openapi_describes_each_request_and_its_answer(script: Script, route: str) -> None:
    described = read_json(script.get("openapi.json"), 200)
    operation = described["paths"][f"/{route}"]["post"]
    request_schema = operation["requestBody"]["content"]["application/json"]["schema"]
    answer_schema = operation["responses"]["201"]["content"]["application/json"]["schema"]

    created = read_json(script.post(route, BODIES[route]), 201)

    assert list(wrong(BODIES[route], request_schema, described)) == []
    assert list(wrong(created, answer_schema, described)) == []
    assert {"403", "422", "429"} <= set(operation["responses"])
    assert [parameter["name"] for parameter in operation["parameters"]] == ["Idempotency-Key"]


def test_the_manual_begins_with_a_curl_that_posts_an_update(script: Script) -> None:
    script.site.member(SECRETARY).says("join training")
    manual = (ROOT / "docs" / "api.md").read_text("utf-8")
    command = re.findall(r"```sh\n(.*?)```", manual, re.DOTALL)[0]

    output = subprocess.check_output(
        ["sh", "-c", command.replace("https://plenary.example.org", script.site.url)],
        env={"PATH": os.environ["PATH"], "TOKEN": script.token},
    )

    created = json.loads(output)
    assert list(created) == list(read_api_example("Post"))
    assert read_json(script.get(f"updates/{created['id']}"), 200)["text"] == "The course in Goma is full."
