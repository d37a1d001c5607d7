"""Builds the card for a key such as "vote:42" from the current state."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from itertools import takewhile

from bot.domain.keys import Key, split_key
from bot.domain.refusal import Refusal
from bot.elections.cards import candidates
from bot.groups.cards import calls, updates
from bot.meetings.cards import agenda, announcements, briefing, decisions, notes
from bot.phrases import Speech, Speeches
from bot.ports import Transaction
from bot.views import (
    Actions,
    Button,
    Card,
    Chart,
    Divider,
    Element,
    Fields,
    Link,
    Prose,
    Spans,
    Table,
    Text,
    plain,
)
from bot.votes.cards import ballots, notices, quick_polls, remarks


def join_languages(first: Card, second: Card) -> Card:
    """One card with the text of both languages.

    The same code builds both cards, so their bodies have the same shape. Parts that differ are shown one
    after the other.
    """
    body: list[Element] = []
    for left, right in zip(first.body, second.body, strict=False):
        body.extend(_join_elements(left, right))
    longer = max(first.body, second.body, key=len)
    body.extend(longer[min(len(first.body), len(second.body)) :])
    return replace(first, title=_join_words(first.title, second.title), body=tuple(body))


def _join_words(left: str, right: str) -> str:
    return left if left == right else f"{left} / {right}"


def _join_elements(left: Element, right: Element) -> tuple[Element, ...]:
    match left, right:
        case Text(spans=(Link() as link,)), Text(spans=(Link() as other,)) if link.url == other.url:
            return (replace(left, spans=(replace(link, text=_join_words(link.text, other.text)),)),)
        case Text(), Text():
            return (left, *_find_addition(left, right))
        case Fields(), Fields() if len(left.pairs) == len(right.pairs):
            return (replace(left, pairs=tuple(map(_join_pair, left.pairs, right.pairs))),)
        case Table(), Table() if len(left.header) == len(right.header):
            header = tuple(map(_join_words, left.header, right.header))
            return (replace(left, header=header),) if left.rows == right.rows else (left, right)
        case Chart(), Chart() if [n for _, n in left.bars] == [n for _, n in right.bars]:
            bars = tuple((_join_words(a, b), n) for (a, n), (b, _) in zip(left.bars, right.bars, strict=True))
            return (replace(left, title=_join_words(left.title, right.title), bars=bars),)
        case Actions(), Actions() if list(map(_get_action, left.buttons)) == list(
            map(_get_action, right.buttons)
        ):
            pairs = zip(left.buttons, right.buttons, strict=True)
            buttons = tuple(replace(a, label=_join_words(a.label, b.label)) for a, b in pairs)
            return (replace(left, buttons=buttons, menu=_join_words(left.menu, right.menu)),)
        case (Divider(), Divider()) | (Prose(), Prose()):
            return (left,)
        case _:
            return (left, right)


def _find_addition(left: Text, right: Text) -> tuple[Text, ...]:
    """What the second text adds to the first: for a question without a translation, only the remark."""
    pairs = zip(left.spans, right.spans, strict=False)
    same = len(list(takewhile(lambda pair: pair[0] == pair[1], pairs)))
    rest = right.spans[same:]
    if not rest:
        return ()
    addition = plain(rest).strip()
    return (replace(right, spans=(addition,)),) if same and addition.startswith("(") else (right,)


def _join_pair(left: tuple[str, Spans], right: tuple[str, Spans]) -> tuple[str, Spans]:
    value = left[1] if left[1] == right[1] else (*left[1], " / ", *right[1])
    return _join_words(left[0], right[0]), value


def _get_action(button: Button) -> tuple[str, tuple[str, ...]]:
    return button.command, button.args


def render_notice(tx: Transaction, key: str, languages: Sequence[str], speeches: Speeches, url: str) -> Card:
    """The card of `key` in one or two languages. Raises a refusal if it no longer exists."""
    spoken = tuple(dict.fromkeys(languages))[:2] or tx.community.languages[:1]
    cards = [_render_card(tx, key, speeches(language), url) for language in spoken]
    return join_languages(cards[0], cards[1]) if len(cards) == 2 else cards[0]


def find_parent_notice(tx: Transaction, key: str) -> str:
    """The key of the message that this one answers, if any."""
    kind, number = split_key(key)
    if kind == Key.RESULT:
        return Key.VOTE.of(number)
    remark = tx.remarks.get(int(number)) if kind == Key.REMARK else None
    return Key.VOTE.of(remark.vote_id) if remark else ""


def _render_card(tx: Transaction, key: str, speech: Speech, url: str) -> Card:
    kind, number = split_key(key)
    subject = int(number) if kind in _CARDS else 0
    made = _CARDS[kind](tx, subject, speech, url) if kind in _CARDS else None
    if made is None:
        raise Refusal("There is nothing to show here any more.")
    if kind == Key.RESULT:
        return replace(made, body=(*made.body, *ballots.record_link(tx, int(number), speech, url)))
    return made


_CARDS: Mapping[str, Callable[[Transaction, int, Speech, str], Card | None]] = {
    "vote": lambda tx, id_, speech, url: (
        notices.render_notice(tx, one, speech, url) if (one := tx.votes.get(id_)) else None
    ),
    "result": lambda tx, id_, speech, url: (
        notices.announcement(tx, one, speech, url) if (one := tx.votes.get(id_)) else None
    ),
    "poll": lambda tx, id_, speech, _: (
        quick_polls.card(tx, one, speech) if (one := tx.quick_polls.get(id_)) else None
    ),
    "remark": lambda tx, id_, speech, _: (
        remarks.render_remark(tx, one, speech) if (one := tx.remarks.get(id_)) else None
    ),
    "election": lambda tx, id_, speech, _: (
        candidates.render_election(tx, one, speech) if (one := tx.elections.get(id_)) else None
    ),
    "call": lambda tx, id_, speech, _: (
        calls.render_call(tx, one, speech) if (one := tx.calls.get(id_)) else None
    ),
    "update": lambda tx, id_, speech, url: (
        updates.render_notice(tx, one, speech, url) if (one := tx.updates.get(id_)) else None
    ),
    "agenda": lambda tx, id_, speech, url: (
        agenda.card(tx, one, speech, url) if (one := tx.meetings.get(id_)) else None
    ),
    "digest": lambda tx, id_, speech, url: (
        briefing.render_digest(tx, one, speech, url) if (one := tx.meetings.get(id_)) else None
    ),
    "briefing": lambda tx, id_, speech, url: (
        announcements.render_briefing(tx, one, speech, url) if (one := tx.meetings.get(id_)) else None
    ),
    "session": lambda tx, id_, speech, _: (
        announcements.render_session(tx, one, None, speech) if (one := tx.meetings.session(id_)) else None
    ),
    "decision": lambda tx, id_, speech, _: (
        decisions.card(tx, one, speech) if (one := tx.decisions.get_by_id(id_)) else None
    ),
    "note": lambda tx, id_, speech, url: (
        notes.summary(tx, one, speech, url) if (one := tx.notes.get(id_)) else None
    ),
}
