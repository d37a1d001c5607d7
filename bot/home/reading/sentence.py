"""Compares a sentence with the examples, and notes the things that it names. It never shortens a text."""

from __future__ import annotations

import re
from collections.abc import Sequence

from bot.commands.params import list_own_group_ids
from bot.domain.spelling import fold_text
from bot.domain.titled_links import TITLED_LINK
from bot.domain.typed_words import split_normalised
from bot.facts.calls import is_for_everybody
from bot.facts.groups import list_postable_groups
from bot.groups.cards.calls import name_call
from bot.home.reading.events import Events, locate_event, pair_words
from bot.home.reading.narrowing import narrow_ranking
from bot.reading.dates import TypedDates
from bot.reading.line import Line
from bot.votes.reading.ballots import find_likely_vote

_LINK = re.compile(rf"{TITLED_LINK.pattern}|https?://\S*[^\s.,;:!?]")
_LATEST_UPDATES = 50
_LONGEST_SEARCHED = 30


class Sentence:
    """The words from `told_from` on are a text for others, and name nothing.

    If “meeting” can mean both the meeting and a call, it means the nearer one, unless it `is_farther`.
    """

    def __init__(self, line: Line, told_from: int = 0, *, is_farther: bool = False) -> None:
        self.line = line
        self.is_farther = is_farther
        self._words = [word or "" for word in line.vocabulary.mask_phrases("greeting", line.folded_words)]
        self.values: dict[str, str] = {}
        """by placeholder, what the sentence names or leaves no doubt about"""
        self.labels: dict[str, str] = {}
        """the same in words for a button"""
        self.is_ambiguous = False
        """whether a value may be the wrong one: “from Geneva to Nairobi”, “I speak no French”"""
        if told_from:
            self._mask("told", range(told_from, len(line.words)))
        self._take_names()
        self._take_vote()
        dates = self._take_dates()
        self._take_rest()
        self.events = Events(line, dates)
        self._add_events(as_call=self.events.prefers_call != is_farther)
        self.is_ambiguous |= self.values.keys() >= {"dated", "since"}  # “no calls from 15 May to 22 May”
        self._add_context()
        mark = "?" if "?" in line.text and not told_from else ""
        self.pattern = " ".join(filter(None, self._words)) + mark
        """the sentence with placeholders, like the examples"""
        ranked = line.fitter.registry.examples.rank(self.pattern)
        self.ranked = narrow_ranking(
            ranked, line, may_mean_meeting=self.events.is_doubtful and not is_farther
        )

    def _mask(self, name: str, places: Sequence[int]) -> None:
        self._words[places[0] : places[-1] + 1] = [name and f"{{{name}}}", *[""] * (len(places) - 1)]

    def _is_free(self, at: int) -> bool:
        return self._words[at] == self.line.folded_words[at]

    def _take(self, name: str, places: Sequence[int], value: str, label: str = "") -> None:
        """Replaces words with a placeholder, unless they are part of something else."""
        if places and all(map(self._is_free, places)):
            is_second = self.values.setdefault(name, value) != value
            self.is_ambiguous |= is_second and name in ("group", "language", "place", "person")
            self.labels.setdefault(name, label or value)
            self._mask(name, places)

    def _take_names(self) -> None:
        line = self.line
        l10n = line.ctx.l10n
        for link in _LINK.finditer(line.text):
            self._take("link", line.locate_words(*link.span()), link.group())
        for kind, every in (("person", line.people), ("organisation", line.organisations)):
            for named in every:
                self._take(kind, named.indexes, named.value)
        titles = {group.slug: group.name_in(l10n.language) for group in line.ctx.tx.groups.all()}
        for group in line.groups or Line(line.text, line.fitter, correct_spelling=True).groups:
            self._take("group", group.indexes, group.value, titles[group.value])
        for named in line.meetings:  # its name may have a month, which is no date
            self._mask("", named.indexes)
            self._words[named.indexes.start] = fold_text(l10n.name("verb", "meeting"))
        for named in line.languages:
            if len(line.text_between(named.indexes)) > 2:  # “en” is also French
                self._take("language", named.indexes, named.value, l10n.name("language", named.value))
                self.is_ambiguous |= line.has_word_class("negating")
        for role in line.roles[:1]:
            self.values["role"] = role.value
            self.labels["role"] = l10n.name("role", role.value)

    def _take_vote(self) -> None:
        """The number after “vote” is no date, and “the kettle vote” asks for the same as “the vote”."""
        line = self.line
        vote = find_likely_vote(line, default_to_only_open=False) if line.mentions_voting else None
        if vote is None:
            return
        nouns = [at for at, word in enumerate(line.folded_words) if word in line.vocabulary.words("vote")]
        if line.vote_number and line.vote_number.indexes.start - 1 in nouns:
            self._take("number", line.vote_number.indexes, line.vote_number.value)
        topic = {
            word for _, text in vote.rule.question for word in split_normalised(text)
        } - line.vocabulary.known_words
        for at in nouns:
            if at and self._words[at - 1] in topic:
                self._words[at - 1] = ""

    def _take_dates(self) -> TypedDates:
        free = [word if self._is_free(at) else "" for at, word in enumerate(self._words)]
        dates = TypedDates(self.line, free, locate_event(self.line))
        for name, places in dates.placeholder_spans:
            self._mask(name, places)
        self.values |= dates.values
        self.labels |= dates.labels
        self.is_ambiguous |= dates.has_unparsed_date
        return dates

    def _take_rest(self) -> None:
        """Takes places, numbers and words with a capital. A member's full name is noted without a mention."""
        line = self.line
        for zone in line.zones:
            last = line.folded_words[zone.indexes[-1]]
            if " " not in zone.value and len(last) > 3 and not line.vocabulary.is_known(last):
                self._take("place", zone.indexes, zone.value, line.text_between(zone.indexes))
        for number in line.numbers:
            self._take("number", number.indexes, number.value)
        self.is_ambiguous |= self.values.keys() >= {"number", "date"}  # “off tomorrow, back on 21”
        free = [*filter(self._is_free, range(len(line.folded_words[:_LONGEST_SEARCHED])))]
        pairs = (line.text_between([at, at + 1]) for at in free if at + 1 in free)
        named = {pair for pair in pairs if pair.istitle() and line.ctx.tx.people.find_by_name(pair)}
        if len(named) == 1 and "person" not in self.values:
            self.values["colleague"] = named.pop()
        for at, word in enumerate(line.folded_words):  # a long first word is more often a verb than a name
            if (
                line.text_between([at]).istitle()
                and (at or len(word) < 7)
                and not line.vocabulary.is_ordinary_word(word)
            ):
                self._take("name" if at else "somebody", [at], word)

    def _add_events(self, *, as_call: bool) -> None:
        ctx = self.line.ctx
        self.values |= self.events.list_values(as_call=as_call) | self.events.list_under_way()
        if self.events.call and self.values.keys() & {"call", "soon"}:
            self.labels.setdefault(
                "group", ctx.tx.groups.get(self.events.call.group_id).name_in(ctx.language)
            )
            if is_for_everybody(ctx.tx, self.events.call.group_id):
                self.labels["call"] = name_call(ctx.tx, self.events.call, ctx.l10n)
        if as_call:
            calls = pair_words(self.line)
            self._words = [calls.get(word, word) for word in self._words]

    def _add_only_group(self) -> None:
        ctx = self.line.ctx
        groups = list_postable_groups(ctx.tx, ctx.member)
        if len(groups) == 1:
            self.values["group"] = groups[0].slug
            self.labels["group"] = groups[0].name_in(ctx.language)

    def _add_context(self) -> None:
        ctx = self.line.ctx
        values = self.values
        if "group" not in values and None in self.line.vocabulary.mask_phrases(
            "own group", self.line.folded_words
        ):
            self._add_only_group()
        if "group" in values:
            own = {ctx.tx.groups.get(group_id).slug for group_id in list_own_group_ids(ctx)}
            values["own" if values["group"] in own else "other"] = values["group"]
        if re.match(r"[^<]+@", values.get("person", "")) and ctx.can_send_email:
            values["address"] = values["person"]
        if vote := find_likely_vote(self.line):
            values["vote"] = self.labels["number"] = str(vote.id)
        latest = ctx.tx.updates.list_latest(None, _LATEST_UPDATES, with_announcements=True)
        written = (u for u in latest if u.member_id == ctx.member.id and not u.is_publication)
        if updates := [u for u in written if u.text and not u.withdrawn_at]:
            values["update"] = str(updates[0].id)
