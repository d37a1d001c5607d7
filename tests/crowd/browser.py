"""A browser without scripts, and a mail program. They call the web application without a network."""

import asyncio
import json
import re
import secrets
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from email.message import EmailMessage
from functools import partial
from html.parser import HTMLParser
from http.cookies import SimpleCookie
from typing import Any
from urllib.parse import parse_qs, unquote, urlencode

from adapters.web import session
from bot.ports import Transaction
from bot.views import Style
from tests.crowd.screens import Box, Kind, Look, Offer, Person, Screen
from tests.crowd.world import URL, World
from tests.standins.mail import read_text

_KINDS: Mapping[str, Kind] = {"date": "day", "time": "hour"}
_BLOCKS = frozenset({"p", "div", "li", "tr", "h1", "h2", "h3", "h4", "article", "section", "title", "form"})
_LINK_IN_MAIL = re.compile(rf"^(.*?):?\s<?{re.escape(URL)}(/[^\s>]*)", re.MULTILINE)


@dataclass
class _Form:
    action: str = ""
    method: str = "get"
    needs_file: bool = False
    hidden: dict[str, str] = field(default_factory=dict)
    boxes: dict[str, Box] = field(default_factory=dict)


@dataclass
class _Control:
    """A link, or a button of a form."""

    attributes: dict[str, str]
    form: _Form | None
    label: str = ""


class _Page(HTMLParser):
    def __init__(self, html: str) -> None:
        super().__init__()
        self.words: list[str] = []
        self.bold: list[str] = []
        self.controls: list[_Control] = []
        self._open: set[str] = set()
        self._named: dict[str, _Form] = {}
        self._form = _Form()
        self._filling = ""
        self._hidden = ""
        """the tag of the hidden element that is open"""
        self.feed(html)

    def _find_form(self, name: str) -> _Form:
        return self._named.setdefault(name, _Form())

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        given = {name: value or "" for name, value in attrs}
        self._open.add(tag)
        if tag == "form":
            self._form = self._find_form(given["id"]) if "id" in given else _Form()
            self._form.action = given.get("action", "")
            self._form.method = given.get("method", "get")
        form = self._find_form(given["form"]) if "form" in given else self._form
        if "hidden" in given:
            self._hidden = tag
        if self._hidden and tag in ("a", "button"):
            self.controls.append(_Control({"type": "button"}, form))
        elif tag == "a":
            self.controls.append(_Control(given, None))
        elif tag == "button":
            self.controls.append(_Control(given, form))
        elif tag == "option":
            self._add_option(form, self._filling, given["value"], is_chosen="selected" in given)
        elif tag in ("input", "select", "textarea") and "name" in given:
            self._add_input(form, tag, given)
        elif tag == "time":
            self.words.append(f"<{given.get('datetime')}>")

    def _add_input(self, form: _Form, tag: str, given: dict[str, str]) -> None:
        name, kind, value = given["name"], given.get("type", tag), given.get("value", "")
        self._filling = name
        if kind == "hidden":
            form.hidden[name] = value
        elif kind in ("radio", "checkbox", "select"):
            form.boxes.setdefault(name, Box(name, "several" if kind == "checkbox" else "one"))
            if kind != "select":
                self._add_option(form, name, value, is_chosen="checked" in given)
        elif kind == "file":
            form.needs_file = "required" in given
        else:
            shape = "text" if tag == "textarea" else _KINDS.get(kind, "line")
            form.boxes[name] = Box(
                name, shape, value, is_optional="required" not in given and shape == "line"
            )

    def _add_option(self, form: _Form, name: str, value: str, *, is_chosen: bool) -> None:
        box = form.boxes[name]
        form.boxes[name] = replace(
            box,
            options=(*box.options, value),
            value=value if is_chosen or (box.kind == "one" and not box.options) else box.value,
        )

    def handle_endtag(self, tag: str) -> None:
        self._open.discard(tag)
        self._hidden = "" if tag == self._hidden else self._hidden
        self.words.append("\n" if tag in _BLOCKS else " ")

    def handle_data(self, data: str) -> None:
        if "textarea" in self._open and (box := self._form.boxes.get(self._filling)):
            self._form.boxes[box.name] = replace(box, value=data.removeprefix("\n"))
        elif self._open.isdisjoint(("script", "style", "template", "option")):
            self.words.append(data)
            if "strong" in self._open:
                self.bold.append(data)
            if not self._open.isdisjoint(("a", "button")):
                self.controls[-1].label += data


@dataclass
class _Response:
    status: int = 0
    headers: list[tuple[bytes, bytes]] = field(default_factory=list)
    body: bytes = b""

    def get(self, name: str) -> str:
        return dict(self.headers).get(name.encode(), b"").decode()


class Browser:
    def __init__(self, world: World) -> None:
        self._world = world
        self.paths: set[str] = set()
        """all that have answered"""

    def open(self, person: Person, address: str, fields: Mapping[str, str] | None = None) -> Screen:
        """Opens a page, or sends a form to it."""
        response = self.fetch(person, address, fields)
        if response.status == 303:
            return self.open(person, response.get("location"))
        path = address.partition("#")[0]
        if not response.get("content-type").startswith("text/html"):
            return Screen(
                f"a file\n{response.body.decode(errors='replace')}", path=path, status=response.status
            )
        page = _Page(response.body.decode())
        text = re.sub(r"\s*\n\s*", "\n", "".join(page.words)).strip()
        offers = [offer for control in page.controls if (offer := self._read_control(person, control))]
        return Screen(text, offers, path=path, status=response.status, bold=" ".join(page.bold))

    def type(self, person: Person, line: str) -> Screen:
        """Types into the line at the end of Home, without the time that it takes to load that page."""
        token = session.make_csrf_token(person.cookies.get("plenary", ""))
        return self.open(person, "/chat", {"token": token, "once": secrets.token_hex(8), "text": line})

    def find_member_id(self, person: Person) -> int:
        """The member as whom somebody's browser is signed in, or 0."""

        def find(tx: Transaction) -> int:
            signed_in = session.find(tx, person.cookies.get("plenary", ""))
            account = signed_in and tx.accounts.get(signed_in.identity)
            return account.member_id if account else 0

        return self._world.read(find)

    def _read_control(self, person: Person, control: _Control) -> Offer | None:
        given = control.attributes
        form = control.form
        label = given.get("aria-label") or " ".join(control.label.split())
        classes = given.get("class", "").split()
        style = next((Style(name) for name in classes if name in ("primary", "danger")), Style.NORMAL)
        if form is None:
            return self.offer_link(person, label, given.get("href", ""), style)
        if not label or form.needs_file or given.get("type") == "button" or "disabled" in given:
            return None
        pressed = {given["name"]: given["value"]} if "name" in given else {}
        action = given.get("formaction") or form.action
        is_plain = "other" in pressed or ("press" in pressed and "because" not in form.boxes)
        command, *args = json.loads(pressed.get("press") or pressed.get("other") or '[""]')
        boxes = () if is_plain else tuple(form.boxes.values())
        take = partial(self._send, person, form, action, pressed)
        return Offer(label, take, command or form.hidden.get("form", ""), tuple(args), style, boxes)

    def offer_link(self, person: Person, label: str, url: str, style: Style = Style.NORMAL) -> Offer | None:
        """The link, if it leads to a page of Plenary."""
        path = url.removeprefix(URL)
        if not path.startswith("/"):
            return None
        press = parse_qs(path.partition("?")[2]).get("press", ["[]"])[0]
        return Offer(label, lambda _: self.open(person, path), path, tuple(json.loads(press)), style)

    def _send(
        self, person: Person, form: _Form, action: str, pressed: dict[str, str], touched: Mapping[str, str]
    ) -> Screen:
        fields = dict(form.hidden)
        for box in form.boxes.values():
            value = touched.get(box.name, box.value)
            if value or box.kind != "several":
                fields[box.name] = value
        if form.method == "get":
            return self.open(person, f"{action.partition('#')[0]}?{urlencode(fields | pressed)}")
        return self.open(person, action, fields | pressed)

    def fetch(
        self, person: Person, address: str, fields: Mapping[str, str] | None = None, token: str = ""
    ) -> _Response:
        path, _, query = address.partition("#")[0].partition("?")
        headers = {
            "host": URL.removeprefix("http://"),
            "accept": "text/html",
            "accept-language": person.language,
            "content-type": "application/x-www-form-urlencoded",
            "cookie": "; ".join(f"{name}={value}" for name, value in person.cookies.items()),
            "authorization": token and f"Bearer {token}",
        }
        scope = {
            "type": "http",
            "scheme": "http",
            "method": "GET" if fields is None else "POST",
            "path": unquote(path),
            "query_string": query.encode(),
            "headers": [(name.encode(), value.encode()) for name, value in headers.items() if value],
            "client": ("127.0.0.1", 1),
        }
        response = self._world.wait(self._call(scope, urlencode(fields or {}).encode()))
        if response.status < 400:
            self.paths.add(path)
        for name, value in response.headers:
            if name == b"set-cookie":
                person.cookies |= {key: one.value for key, one in SimpleCookie(value.decode()).items()}
        return response

    async def _call(self, scope: dict[str, Any], body: bytes) -> _Response:
        response = _Response()
        incoming: asyncio.Queue[dict[str, Any]] = asyncio.Queue()
        incoming.put_nowait({"type": "http.request", "body": body})

        async def send(message: Mapping[str, Any]) -> None:
            response.status = message.get("status", response.status)
            response.headers += message.get("headers", ())
            response.body += message.get("body", b"")

        await self._world.web.asgi(scope, incoming.get, send)
        return response

    def list_mails(self, person: Person) -> Sequence[Look]:
        mails = self._world.post_office.mails.get(person.mail, ())
        return [partial(self._read_mail, person, mail) for mail in mails]

    def _read_mail(self, person: Person, mail: EmailMessage) -> Screen:
        text = read_text(mail)
        return Screen(f"{mail['Subject']}\n{text}", list(self._list_links(person, text)), is_shared=True)

    def _list_links(self, person: Person, text: str) -> Iterator[Offer]:
        """The links above the footer stand out."""
        for part, style in zip(text.split("\n-- \n"), (Style.PRIMARY, Style.MUTED), strict=False):
            for label, path in _LINK_IN_MAIL.findall(part):
                yield self.offer_link(person, label, path, style)
