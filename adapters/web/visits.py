"""`Visit`: who is reading a page, with their language, time zone and permissions.

`Site` builds one for each request. Page builders and templates get it as `visit`.
"""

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
from bot.args import Args
from bot.commands.access import MemberActor, find_actor
from bot.domain.expecting import expect
from bot.domain.people.people import Member, Platform
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.ports.viewers import COMMON, MemberViewer, Viewer
from bot.requests import Hints, Request
from bot.views import Spans, Strong

RELATIVE_BASE_URL = ""
"""The base URL to pass when building links for our own pages. It is empty, so that they are relative."""

LANGUAGE_COOKIE = "plenary-language"


@dataclass(frozen=True, slots=True)
class Audience:
    """The part of a `Visit` that many readers have in common, so that they can share cached content.

    It has nothing about a single person.
    """

    l10n: Localizer
    languages: tuple[str, ...]
    is_confirmed: bool
    can_administer: bool
    can_chair: bool


@dataclass(frozen=True, slots=True)
class Visit:
    """The reader of a page, and the request's context. Members have a `session`; visitors have none."""

    l10n: Localizer
    zone: str
    languages: tuple[str, ...]
    """The community's languages."""
    community_name: str
    operator_name: str
    """Who runs the server, as named in the footer."""
    url: str
    """The site's base URL, for texts that are read elsewhere."""
    token: str
    """The token in the browser's session cookie, or a new one if it has none."""
    path: str
    """The path of the page, relative to the base URL."""
    query: Mapping[str, str] = field(default_factory=dict, hash=False)
    plenary_name: str = ""
    """The name of the plenary, the group of all organisations."""
    session: Session | None = None
    member: Member | None = None
    is_confirmed: bool = False
    """Whether the reader may see what confirmed members see."""
    can_administer: bool = False
    """Whether the reader may administer the community, as the secretariat does."""
    can_chair: bool = False
    """Whether the reader may lead a meeting, as the chair and the secretariat do."""
    organisation_name: str = ""
    """The organisation to show next to the member's name."""
    uses_endorsement: bool = False
    """Whether the community distinguishes work that a vote has endorsed from work that is only shared."""
    hidden_commands: frozenset[str] = frozenset()
    """The commands that get no button, because they belong to features that the community does not use."""
    stores_files: bool = False
    """Whether members can upload files."""
    now: datetime | None = None
    """None on error pages that are rendered without the store."""
    return_path: str = ""
    """The path and query to return to after one of the page's forms is sent."""
    answer: Answer | None = None
    """The answer to show on the page, if the reader has just returned to it from a form."""

    @property
    def reader(self) -> Reader:
        return Reader(self.l10n, self.zone, self.now)

    @property
    def viewer(self) -> Viewer:
        return MemberViewer(self.member.id) if self.member else COMMON

    @property
    def audience(self) -> Audience:
        return Audience(self.l10n, self.languages, self.is_confirmed, self.can_administer, self.can_chair)

    @property
    def anonymous(self) -> Visit:
        """A copy without anything personal. Content that is built for it can be shared by similar readers."""
        common = (self.l10n, self.zone, self.languages, self.community_name, self.operator_name, self.url)
        return Visit(*common, token="", path="", is_confirmed=self.is_confirmed, now=self.now)

    @property
    def zone_name(self) -> str:
        """The name of the reader's time zone, for example “Panama”."""
        return self.l10n.place(self.zone)

    def describe_time_left(self, until: datetime, now: datetime) -> Spans:
        left = format_duration(until - now, self.l10n.language)
        at = format_local_time(until, self.zone, self.l10n.language)
        return self.l10n.say("{time} left, until {at}", time=Strong(left), at=at)

    def build_request(self, key: str, command: str, args: Args) -> Request:
        """Returns a request from this member for the dispatcher. `key` is its idempotency key."""
        session = expect(self.session)
        hints = Hints(locale=self.l10n.language)
        request = Request(key, session.identity, session.conversation, command, args, hints=hints)
        has_chat_account = session.identity.platform is not Platform.WEB  # only in the demo
        if has_chat_account and args.pressed:
            # The button was pressed on a page, so the reply must not be built as a chat message.
            return replace(request, in_chat=False)
        return request

    def find_asker(self, tx: Transaction) -> MemberActor:
        """Returns the reader with their current permissions. The reader must be signed in."""
        return find_actor(tx, expect(self.session).identity, expect(self.member))


Content = dict[str, Any]
"""The values that a template shows, by name."""


LOCAL_PATH_PATTERN = re.compile(r"/[A-Za-z0-9/_.~%-]*(\?[A-Za-z0-9/_.~%=&+:,-]*)?", re.ASCII)
"""Matches a path with an optional query, such as "/meetings/3?view=agenda"."""


def sanitise_path(path: str) -> str:
    """Returns `path` if it is a path on our site, with or without a query, and otherwise "".

    This makes a path from a link or form safe to redirect to. "//host" would lead to another site.
    """
    return path if LOCAL_PATH_PATTERN.fullmatch(path) and not path.startswith("//") else ""


def choose_visitor_language(request: HttpRequest, languages: Sequence[str]) -> str:
    """Returns the language that a visitor has chosen, or their browser's, or the community's first."""
    cookie_language = request.cookies.get(LANGUAGE_COOKIE, "")
    if cookie_language in languages:
        return cookie_language
    # The header looks like "fr-CH, fr;q=0.9, en;q=0.8".
    browser_languages = [
        part.partition(";")[0].strip() for part in request.headers.get("accept-language", "").split(",")
    ]
    preferred = negotiate_locale(browser_languages[:20], list(languages), sep="-")
    return next((code for code in languages if code == preferred), languages[0])
