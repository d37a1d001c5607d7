"""Renders lists of updates, newest first, with as many whole updates as fit into one message.

Chat platforms limit the size of a message. The “weight” of some content is an estimate of its size in
characters, including markup, and `budget` is the weight that is still available.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace

from bot.domain.groups.groups import Group
from bot.domain.groups.updates import Update
from bot.domain.text_limits import MAX_TEXT_LENGTH
from bot.groups.cards.replies import can_reply, reply_button, show_replies_button
from bot.groups.cards.updates import cut_content, read_more_button, render_author, render_list_entry
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Button, Element, Prose, Text, plain

UPDATES_PER_PAGE = 5
MAX_LIST_WEIGHT = 7000
"""The total weight of the updates in one message. Slack accepts about 10,000 characters, and Teams 28 KB."""
UPDATE_OVERHEAD_WEIGHT = 600
"""The weight of an update's author line and buttons."""
MARKUP_WEIGHT = 20
"""The weight of a line, a cell, a link or an emphasis, without its text."""
MIN_CUT_LENGTH = 100
"""A text is not cut any further once it is down to this many characters."""

WeightFunction = Callable[[Iterable[Element]], int]
ButtonFactory = Callable[[Update], Iterable[Button]]


def weigh_in_chat(content: Iterable[Element]) -> int:
    """Estimates how many characters the texts among these elements take up in a chat message."""
    weight = 0
    for part in content:
        if isinstance(part, Prose):
            # `Prose` is a member's formatted text. A run is a piece of it with one style or link. A line has
            # one cell, unless it is a row of a table.
            runs = (run for line in part.lines for cell in line.cells for run in cell)
            weight += sum(MARKUP_WEIGHT + len(run.text) + len(run.url) for run in runs)
        elif isinstance(part, Text):
            weight += MARKUP_WEIGHT + len(plain(part.spans))
    return weight


def fit_content(content: list[Element], budget: int, weigh: WeightFunction) -> list[Element]:
    """Returns the content, with its text shortened step by step until its weight fits the budget."""
    fitted_content = content
    max_length = MAX_TEXT_LENGTH
    while weigh(fitted_content) > budget and max_length > MIN_CUT_LENGTH:
        max_length = max_length * 4 // 5
        fitted_content = cut_content(content, characters=max_length)
    return fitted_content


def render_update_list(
    tx: Transaction,
    updates: Sequence[Update],
    l10n: Localizer,
    url: str,
    budget: int = MAX_LIST_WEIGHT,
    *,
    group: Group | None = None,
    is_dated: bool = True,
    is_numbered: bool = False,
    counts_replies: bool = True,
    extra_buttons: ButtonFactory = lambda _: (),
) -> tuple[list[Element], Sequence[Update]]:
    """Renders the first updates that fit whole. Returns their elements, and the updates that are left over.

    The very first update is cut if it does not fit by itself.

    - `group`: the group of all the updates, which the author lines then leave out.
    - `is_dated`, `is_numbered`: whether each author line has the update's time, and its number.
    - `counts_replies`: whether the button says “2 replies” or only “Read replies”.
    - `extra_buttons`: returns further buttons for an update.
    """
    body: list[Element] = []
    reply_counts = tx.remarks.count_replies([update.id for update in updates[:UPDATES_PER_PAGE]])
    for index, update in enumerate(updates[:UPDATES_PER_PAGE]):
        content = render_list_entry(tx, update, l10n, url)
        budget -= UPDATE_OVERHEAD_WEIGHT
        is_first = index == 0
        if not is_first and weigh_in_chat(content) > budget:
            return body, updates[index:]
        fitted_content = fit_content(content, budget, weigh_in_chat)
        # Subtract the uncut weight. After a cut update the budget is then negative, so the list ends.
        budget -= weigh_in_chat(content)
        author = render_author(tx, update, l10n, shows_group=group is None, is_dated=is_dated)
        if is_numbered:
            author = replace(author, spans=(f"{update.id}. ", *author.spans))
        body += [author, *fitted_content]
        if update.withdrawn_at is None:
            buttons = _list_reply_buttons(update, reply_counts[update.id], l10n, shows_count=counts_replies)
            if not can_reply(tx, update):
                buttons = []
            is_cut = fitted_content != content
            if is_cut or update.is_report:  # a list never shows a whole report
                buttons.append(read_more_button(update, l10n))
            body.append(Actions((*buttons, *extra_buttons(update))))
    return body, updates[UPDATES_PER_PAGE:]


def _list_reply_buttons(
    update: Update, reply_count: int, l10n: Localizer, *, shows_count: bool
) -> list[Button]:
    """Returns the `discussion_buttons`. Without `shows_count`, “2 replies” becomes “Read replies”."""
    if shows_count or not reply_count:
        return discussion_buttons(update, reply_count, l10n)
    write_button, read_button = discussion_buttons(update, reply_count, l10n)
    return [write_button, replace(read_button, label=l10n.words("Read replies"))]


def discussion_buttons(update: Update, reply_count: int, l10n: Localizer) -> list[Button]:
    """Returns *Reply* and, if the update has replies, the button that shows them."""
    buttons = [reply_button(update, l10n)]
    if reply_count:
        buttons.append(show_replies_button(update, reply_count, l10n))
    return buttons


def render_digest_updates(
    tx: Transaction,
    updates: Sequence[Update],
    l10n: Localizer,
    url: str,
    budget: int,
    group: Group | None = None,
) -> list[Element]:
    """Renders a digest: the updates of a period or, with `group`, that group's weekly digest.

    Updates that do not fit are behind *Read more*. The weekly digest has no count of replies, because it goes
    to many people, and every reply would cause an edit of each of their messages.
    """
    is_weekly_digest = group is not None
    body, rest = render_update_list(
        tx,
        updates,
        l10n,
        url,
        budget,
        group=group,
        is_dated=not is_weekly_digest,
        counts_replies=not is_weekly_digest,
    )
    if rest:
        read_button = l10n.button("Read more", "updates", *build_list_start_args(rest[0], group))
        body += [*l10n.count_more(len(rest)), Actions((read_button,))]
    return body


def build_list_start_args(update: Update, group: Group | None = None) -> tuple[str, ...]:
    """Returns the arguments that make the command `updates` begin its list at this update."""
    start_args = ("before", str(update.id + 1))  # the list then has only lower ids, newest first
    return (group.slug, *start_args) if group else start_args
