"""Builds updates with their replies, for the home page, a group's page and an update's own page.

A post is an update as a page shows it. Pages must stay small, so lists are paginated by the estimated size of
their HTML, which is called the weight. `?before=` in the URL shows only entries with a lower id.
"""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta

from adapters.text.times import format_local_day, format_relative_time
from adapters.web.render import render_prose
from adapters.web.visits import RELATIVE_BASE_URL, Content, Visit
from bot.domain.expecting import expect
from bot.domain.files import MAX_ATTACHED_FILES
from bot.domain.groups.updates import Update
from bot.domain.keys import Key
from bot.domain.policy import Action, Actor, Target, is_allowed
from bot.domain.spelling import read_number
from bot.domain.votes.remarks import Remark
from bot.files.attaching import count_files
from bot.files.cards import upload_button
from bot.groups.cards import updates as cards
from bot.groups.cards.replies import can_reply
from bot.groups.cards.update_lists import fit_content
from bot.ports import Transaction
from bot.views import Element, Link, Prose, Text, plain
from bot.votes.cards.remarks import render_remark_buttons, render_remark_content

MAX_POSTS_PER_PAGE = 6
MAX_POSTS_BYTES = 20_000
"""Bytes of HTML for the updates on a page. The whole page must stay under 50 KB."""
POST_OVERHEAD_BYTES = 2000
"""For an update's author and buttons."""
REPLY_OVERHEAD_BYTES = 350
"""For a reply's author, and again for each of its buttons."""
MARKUP_BYTES = 60
"""For the tags of a paragraph, a link or a picture."""
MAX_LISTED_REPLIES = 3
"""How many of the latest replies a list shows below an update."""
MAX_LISTED_REPLY_BYTES = 1500
RELATIVE_TIME_LIMIT = timedelta(days=7)
"""Newer posts say how long ago they were written. Older ones show their date."""


def read_before_id(visit: Visit) -> int | None:
    """Returns the id in the URL's `?before=`, or None on the first page."""
    return read_number(visit.query.get("before", "")) or None


def list_posts(tx: Transaction, latest: Sequence[Update], visit: Visit, *, shows_group: bool) -> Content:
    """Returns as many of the `latest` updates as fit on a page. Only the first one may be cut.

    Pass one update more than `MAX_POSTS_PER_PAGE`, to show whether there are older ones. "older" is the value
    of `?before=` for the next page, or 0 if there is none. With `shows_group`, each post names its group.

    Leave out withdrawn updates. One that a lead has hidden has `withdrawn_at` too, but it gets an entry.
    """
    updates = latest[:MAX_POSTS_PER_PAGE]
    replies = tx.remarks.of_updates([update.id for update in updates])
    actor = visit.find_asker(tx)
    posts: list[Content] = []
    remaining_bytes = MAX_POSTS_BYTES
    for update in updates:
        content = cards.render_list_entry(tx, update, visit.l10n, RELATIVE_BASE_URL)
        visible_replies = [
            reply for reply in replies[update.id] if reply.is_visible and update.withdrawn_at is None
        ]
        listed_replies = [
            describe_reply(tx, update, r, visit, actor, is_listed=True)
            for r in visible_replies[-MAX_LISTED_REPLIES:]
        ]
        remaining_bytes -= POST_OVERHEAD_BYTES + sum(reply["weight"] for reply in listed_replies)
        if posts and estimate_html_bytes(content) > remaining_bytes:
            return {"posts": posts, "older": update.id + 1}
        fitting_content = fit_content(content, remaining_bytes, estimate_html_bytes)
        remaining_bytes -= estimate_html_bytes(content)
        # Whether the update's own page shows more than this entry does.
        has_more = update.withdrawn_at is None and (fitting_content != content or update.is_report)
        post = describe_post(tx, update, visit, actor, shows_group=shows_group)
        has_unlisted_replies = len(visible_replies) > len(listed_replies)
        post |= {
            "content": fitting_content,
            "has_more": has_more,
            "replies": listed_replies,
            "count": len(visible_replies) if has_unlisted_replies else 0,  # for a link to all replies
        }
        posts.append(post)
    if len(latest) > MAX_POSTS_PER_PAGE:
        return {"posts": posts, "older": latest[MAX_POSTS_PER_PAGE].id + 1}
    return {"posts": posts, "older": 0}


def describe_post(
    tx: Transaction, update: Update, visit: Visit, actor: Actor, *, shows_group: bool
) -> Content:
    """Returns who wrote an update and when, and what the reader can do with it."""
    l10n = visit.l10n
    age = format_age(update.posted_at, tx.now, visit)
    is_own = is_allowed(actor, Action.EDIT_UPDATE, Target(member_id=update.member_id))
    return {
        "at": update.posted_at,
        "number": update.id,
        "author": tx.people.member(update.member_id).name,
        "about": " · ".join(cards.list_author_details(tx, update, l10n, age, shows_group=shows_group)),
        "takes_replies": can_reply(tx, update),
        "buttons": cards.manage_update_buttons(
            tx, update, actor, l10n, in_place=False, takes_files=visit.stores_files
        ),
        "is_own": is_own and not update.is_publication,
        # At the limit, *Remove a file* takes the place of *Add a file*.
        "removes_files": is_own and count_files(tx, Key.UPDATE.of(update.id)) >= MAX_ATTACHED_FILES,
    }


def describe_reply(
    tx: Transaction, update: Update, reply: Remark, visit: Visit, actor: Actor, *, is_listed: bool
) -> Content:
    """Describes one reply, including its "weight" in bytes.

    `is_listed` is for a list of updates, where a long reply is cut and only its author gets buttons.
    """
    l10n = visit.l10n
    content = render_remark_content(tx, reply, l10n, RELATIVE_BASE_URL)
    fitting_content = (
        fit_content(content, MAX_LISTED_REPLY_BYTES, estimate_html_bytes) if is_listed else content
    )
    has_buttons = not is_listed or reply.member_id == expect(visit.member).id
    rows = render_remark_buttons(reply, l10n, actor, update.group_id) if has_buttons else ()
    buttons = [button for row in rows for button in row.buttons]
    if visit.stores_files and reply.is_visible and reply.member_id == expect(visit.member).id:
        buttons.append(upload_button(Key.REMARK.of(reply.id), l10n))
    details = (format_age(reply.at, tx.now, visit), l10n.words("edited") if reply.edited_at else "")
    return {
        "author": tx.people.member(reply.member_id).name,
        "about": " · ".join(filter(None, details)),
        "content": fitting_content,
        "is_cut": fitting_content != content,
        "buttons": buttons,
        "weight": REPLY_OVERHEAD_BYTES * (1 + len(buttons)) + estimate_html_bytes(fitting_content),
    }


def estimate_html_bytes(content: Iterable[Element]) -> int:
    """Estimates the bytes of HTML for the texts among these elements."""
    return sum(_estimate_text_bytes(part) for part in content if isinstance(part, Prose | Text))


def _estimate_text_bytes(text: Prose | Text) -> int:
    if isinstance(text, Prose):
        return MARKUP_BYTES + len(render_prose(text).encode())
    links = sum(MARKUP_BYTES + len(span.url) for span in text.spans if isinstance(span, Link))
    return MARKUP_BYTES + links + len(plain(text.spans).encode())


def format_age(at: datetime, now: datetime, visit: Visit) -> str:
    language = visit.l10n.language
    if now - at < timedelta(minutes=1):
        return visit.l10n.words("just now")
    if now - at < RELATIVE_TIME_LIMIT:
        return format_relative_time(at, now, language)
    return format_local_day(at, visit.zone, language)
