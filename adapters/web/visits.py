"""The reader of a page, with their language, time zone and rights."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any

from babel import negotiate_locale
from starlette.requests import Request as HttpRequest

from adapters.text.times import format_duration, format_local_time
from adapters.web.answers import Answer
from adapters.web.render import Reader
from adapters.web.session import Session
from bot.commands.access import MemberActor, find_actor
from bot.domain.expecting import expect
from bot.domain.people.people import Member, Platform
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.requests import Args, Hints, Request
from bot.views import Spans, Strong

HERE = ""
"""Our own address in links on our pages, which are relative."""

LANGUAGE_COOKIE = "plenary-language"


@dataclass(frozen=True, slots=True)
class Audience:
    """Readers who get the same content. It has nothing about a single person, so they can share it."""

    l10n: Localizer
    languages: tuple[str, ...]
    sees: bool
    runs: bool
    leads: bool


@dataclass(frozen=True, slots=True)
class Visit:
    """The reader of a page. `token` is the browser's, or a new one; members always have a `session`."""

    l10n: Localizer
    zone: str
    languages: tuple[str, ...]
    community: str
    operator: str
    url: str
    """our address, for texts that leave the site"""
    token: str
    path: str
    """the path of the page on our site"""
    query: Mapping[str, str] = field(default_factory=dict, hash=False)
    body: str = ""
    """the name of the group of all organisations"""
    session: Session | None = None
    member: Member | None = None
    sees: bool = False
    """whether they may see what confirmed members see"""
    runs: bool = False
    """whether they may run the community, as the secretariat does"""
    leads: bool = False
    """whether they may lead a meeting, as the chair and the secretariat do"""
    organisation: str = ""
    """the name to show next to the member's own"""
    endorses: bool = False
    """whether the community tells endorsed work from shared work"""
    unused: frozenset[str] = frozenset()
    """the commands for which no page has a button; see `bot.facts.usage`"""
    stores_files: bool = False
    now: datetime | None = None
    back: str = ""
    """the address to which the page's buttons lead back"""
    answer: Answer | None = None
    """the answer to the button that has led back to this page"""

    @property
    def reader(self) -> Reader:
        return Reader(self.l10n, self.zone, self.now)

    @property
    def audience(self) -> Audience:
        return Audience(self.l10n, self.languages, self.sees, self.runs, self.leads)

    @property
    def anonymous(self) -> Visit:
        """Any reader with the same language and zone. What is built for them can be shared."""
        common = (self.l10n, self.zone, self.languages, self.community, self.operator, self.url)
        return Visit(*common, token="", path="", sees=self.sees, now=self.now)

    @property
    def clock(self) -> str:
        """The name of the reader's time zone, for example “Panama”."""
        return self.l10n.place(self.zone)

    def describe_time_left(self, until: datetime, now: datetime) -> Spans:
        left = format_duration(until - now, self.l10n.language)
        at = format_local_time(until, self.zone, self.l10n.language)
        return self.l10n.say("{time} left, until {at}", time=Strong(left), at=at)

    def request(self, key: str, command: str, args: Args) -> Request:
        """A request that the reader makes with a form. `key` identifies the form."""
        signed_in = expect(self.session)
        hints = Hints(locale=self.l10n.language)
        request = Request(key, signed_in.identity, signed_in.conversation, command, args, hints=hints)
        has_chat_account = signed_in.identity.platform is not Platform.WEB  # only in the demo
        return replace(request, in_chat=False) if has_chat_account and args.pressed else request

    def find_asker(self, tx: Transaction) -> MemberActor:
        """The reader with their present rights. Only for members."""
        return find_actor(tx, expect(self.session).identity, expect(self.member))


Content = dict[str, Any]
"""What a template shows, by name."""


OWN_PATH = re.compile(r"/[A-Za-z0-9/_.~%-]*(\?[A-Za-z0-9/_.~%=&+:,-]*)?", re.ASCII)


def own_path(path: str) -> str:
    """Returns a path on our site with its query. Everything else that a link may contain becomes empty."""
    return path if OWN_PATH.fullmatch(path) and not path.startswith("//") else ""


def preferred_language(request: HttpRequest, languages: Sequence[str]) -> str:
    """The language that a visitor has chosen, or their browser prefers, or the community's first."""
    chosen = request.cookies.get(LANGUAGE_COOKIE, "")
    if chosen in languages:
        return chosen
    accepted = [
        part.partition(";")[0].strip() for part in request.headers.get("accept-language", "").split(",")
    ]
    preferred = negotiate_locale(accepted[:20], list(languages), sep="-")
    return next((code for code in languages if code == preferred), languages[0])
