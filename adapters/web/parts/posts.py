"""Updates with their replies, as the home page, a group's page and an update's own page show them."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta

from adapters.text.times import format_local_day, format_relative_time
from adapters.web.render import render_prose
from adapters.web.visits import HERE, Content, Visit
from bot.domain.expecting import expect
from bot.domain.files import MAX_ATTACHED_FILES
from bot.domain.groups.updates import Update
from bot.domain.keys import Key
from bot.domain.policy import Action, Actor, Target, is_allowed
from bot.domain.spelling import read_number
from bot.domain.votes.remarks import Remark
from bot.facts.people import describe_via
from bot.files.attaching import count_files
from bot.groups.cards import updates as cards
from bot.groups.cards.update_lists import fit_content
from bot.ports import Transaction
from bot.views import Element, Link, Prose, Text, plain
from bot.votes.cards.remarks import render_remark_buttons, render_remark_text

PAGE = 6
"""Most updates on a page."""
ROOM = 20_000
"""Bytes of HTML for the updates of a page, which must stay under 50 KB."""
AROUND_POST = 2000
AROUND_REPLY = 350
"""Bytes for an update's author and buttons, and for a reply's author or one of its buttons."""
MARKUP = 60
"""Bytes for the tags of a paragraph, a link or a picture."""
LATEST_REPLIES = 3
REPLY_ROOM = 1500
"""How many replies a list shows below an update, and the bytes of each."""
RECENT = timedelta(days=7)
"""Newer posts say how long ago they were written, older ones on which day."""


def read_before(visit: Visit) -> int | None:
    """The number that the page's address gives; it shows only older things."""
    return read_number(visit.query.get("before", "")) or None


def list_posts(tx: Transaction, latest: Sequence[Update], visit: Visit, *, names_group: bool) -> Content:
    """The first of `PAGE + 1` updates that fit whole, and the number with which the older ones are found."""
    updates = [update for update in latest[:PAGE] if update.hidden or update.withdrawn_at is None]
    replies = tx.remarks.of_updates([update.id for update in updates])
    actor = visit.find_asker(tx)
    posts: list[Content] = []
    room = ROOM
    for update in updates:
        content = cards.render_list_entry(tx, update, visit.l10n, HERE)
        standing = [reply for reply in replies[update.id] if reply.is_visible and update.withdrawn_at is None]
        below = [
            describe_reply(tx, update, r, visit, actor, is_listed=True) for r in standing[-LATEST_REPLIES:]
        ]
        room -= AROUND_POST + sum(reply["weight"] for reply in below)
        if posts and weigh_html(content) > room:
            return {"posts": posts, "older": update.id + 1}
        shown = fit_content(content, room, weigh_html)
        room -= weigh_html(content)
        has_more = update.withdrawn_at is None and (shown != content or update.is_report)
        post = describe_post(tx, update, visit, actor, names_group=names_group)
        counted = len(standing) if len(standing) > len(below) else 0
        posts.append(post | {"content": shown, "has_more": has_more, "replies": below, "count": counted})
    return {"posts": posts, "older": latest[PAGE].id + 1 if latest[PAGE:] else 0}


def describe_post(
    tx: Transaction, update: Update, visit: Visit, actor: Actor, *, names_group: bool
) -> Content:
    """Who has written an update and when, and what the reader can do with it."""
    l10n = visit.l10n
    is_shown = update.withdrawn_at is None
    is_own = is_allowed(actor, Action.EDIT_UPDATE, Target(member_id=update.member_id))
    runs_group = is_allowed(actor, Action.RUN_GROUP, Target(group_id=update.group_id))
    is_full = is_own and count_files(tx, Key.UPDATE.of(update.id)) >= MAX_ATTACHED_FILES
    about = (
        describe_via(update.via, l10n),
        cards.name_source(tx, update, l10n),
        tx.groups.get(update.group_id).name_in(l10n.language)
        if names_group and not update.is_announcement
        else "",
        format_age(update.posted_at, tx.now, visit),
        l10n.words("edited") if update.version > 1 else "",
    )
    return {
        "at": update.posted_at,
        "number": update.id,
        "author": tx.people.member(update.member_id).name,
        "about": " · ".join(filter(None, about)),
        "is_shown": is_shown,
        "is_own": is_own and not update.is_publication,
        "is_full": is_full,
        "removes_files": is_full,
        "hides": runs_group and not (is_own or update.is_publication),
    }


def describe_reply(
    tx: Transaction, update: Update, reply: Remark, visit: Visit, actor: Actor, *, is_listed: bool
) -> Content:
    """A list cuts a long reply, and only has buttons for its author."""
    l10n = visit.l10n
    content: list[Element] = [render_remark_text(reply, l10n)]
    shown = fit_content(content, REPLY_ROOM, weigh_html) if is_listed else content
    has_buttons = not is_listed or reply.member_id == expect(visit.member).id
    rows = render_remark_buttons(reply, l10n, actor, update.group_id) if has_buttons else ()
    buttons = [button for row in rows for button in row.buttons]
    about = (format_age(reply.at, tx.now, visit), l10n.words("edited") if reply.edited_at else "")
    return {
        "author": tx.people.member(reply.member_id).name,
        "about": " · ".join(filter(None, about)),
        "content": shown,
        "is_cut": shown != content,
        "buttons": buttons,
        "weight": AROUND_REPLY * (1 + len(buttons)) + weigh_html(shown),
    }


def weigh_html(content: Iterable[Element]) -> int:
    """About how many bytes a page needs for the texts among these elements."""
    return sum(_weigh_text(part) for part in content if isinstance(part, Prose | Text))


def _weigh_text(text: Prose | Text) -> int:
    if isinstance(text, Prose):
        return MARKUP + len(render_prose(text).encode())
    links = sum(MARKUP + len(span.url) for span in text.spans if isinstance(span, Link))
    return MARKUP + links + len(plain(text.spans).encode())


def format_age(at: datetime, now: datetime, visit: Visit) -> str:
    language = visit.l10n.language
    if now - at < timedelta(minutes=1):
        return visit.l10n.words("just now")
    return (
        format_relative_time(at, now, language)
        if now - at < RECENT
        else format_local_day(at, visit.zone, language)
    )
