"""A script that posts through the API, and the examples of the API's manual."""

import json
import re
from dataclasses import dataclass
from typing import Any

from tests.adapters.web.rig import SECRETARY, Browser, Page, Website
from tests.rigs.finding import find_in
from tests.rigs.server import ROOT

TOOL = "Nightly build"


@dataclass(frozen=True)
class Script:
    site: Website
    token: str

    def post(self, route: str, body: object, **headers: str) -> Page:
        return self.post_bytes(route, json.dumps(body).encode(), **headers)

    def post_bytes(self, route: str, body: bytes, **headers: str) -> Page:
        given = {"authorization": f"Bearer {self.token}", "content-type": "application/json", **headers}
        return Browser(self.site.url).request("POST", f"/api/v1/{route}", body, given)

    def get(self, path: str) -> Page:
        return Browser(self.site.url).get(f"/api/v1/{path}", authorization=f"Bearer {self.token}")


def create_script(site: Website, scope: str = "posting", owner: str = SECRETARY) -> Script:
    """Creates a token as a secretary does."""
    page = site.member(owner).says(f"token “{TOOL}” as {scope}")
    return Script(site, find_in(page.text, r"plenary_[\w-]{43}"))


def read_json(page: Page, status: int) -> Any:
    assert page.status == status, page.html
    return json.loads(page.body)


def read_api_example(heading: str) -> Any:
    """The first JSON example under this heading of docs/api.md."""
    section = (ROOT / "docs" / "api.md").read_text("utf-8").partition(f"## {heading}\n")[2]
    return json.loads(re.findall(r"```json\n(.*?)```", section, re.DOTALL)[0])


def get(site: Website, path: str, sees: str = "members", **headers: str) -> Page:
    given = {"accept": "*/*", "authorization": f"Bearer secret-{sees}", **headers}
    return Browser(site.url).get(f"/api/v1/{path}", **given)


def data(page: Page) -> Any:
    assert page.status == 200, page.html
    return json.loads(page.body)


def every(site: Website, name: str, sees: str = "members", limit: int = 2) -> list[Any]:
    """All items of a list, from all its parts."""
    found, path = [], f"{name}?limit={limit}"
    while path:
        part = data(get(site, path, sees))
        assert len(part["items"]) <= limit
        found += part["items"]
        path = (part["next"] or "").rpartition("/api/v1/")[2]
    return found
