"""Classifies a sentence by comparing it with the examples, and collects the things that it names.

Names and dates are first replaced with placeholders, as they are in `bot/locales/examples/`. “Add me to
Training” becomes the pattern “add me to {group}”, and `values["group"]` gets the group's slug. `guesses.py`
fills its buttons from these values. A text for other people is never shortened here.
"""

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
from bot.home.reading.events import EventFinder, find_event_word_index, map_meeting_to_call_words
from bot.home.reading.narrowing import narrow_ranking
from bot.reading.dates import TypedDates
from bot.reading.line import Line
from bot.votes.reading.ballots import find_likely_vote

_LINK = re.compile(rf"{TITLED_LINK.pattern}|https?://\S*[^\s.,;:!?]")
_MAX_UPDATES_SEARCHED = 50
"""How many recent updates are searched for the sender's own."""
_MAX_WORDS_SEARCHED = 30
"""How many words are searched for a member's full name."""


class Sentence:
    """A line with its placeholder values, and its intentions in `ranked`, the most likely first.

    If `text_start` is not 0, the words from that index on are a text for other people, and name nothing. If
    “meeting” can mean both the meeting and a call, it means the earlier one, unless `is_farther` is true.
    """

    def __init__(self, line: Line, text_start: int = 0, *, is_farther: bool = False) -> None:
        self.line = line
        self.is_farther = is_farther
        self._words = [word or "" for word in line.vocabulary.mask_phrases("greeting", line.folded_words)]
        self.values: dict[str, str] = {}
        """For each placeholder, what the sentence names or clearly implies."""
        self.labels: dict[str, str] = {}
        """For each placeholder, the text to show on a button."""
        self.is_ambiguous = False
        """Whether a value may be the wrong one: “from Geneva to Nairobi”, “I speak no French”."""
        if text_start:
            self._mask("told", range(text_start, len(line.words)))
        self._take_names()
        self._take_vote()
        dates = self._take_dates()
        self._take_rest()
        self.events = EventFinder(line, dates)
        self._add_events(as_call=self.events.prefers_call != is_farther)
        self.is_ambiguous |= self.values.keys() >= {"dated", "since"}  # “no calls from 15 May to 22 May”
        self._add_context()
        question_mark = "?" if "?" in line.text and not text_start else ""
        self.pattern = " ".join(filter(None, self._words)) + question_mark
        """The sentence with placeholders, in the form of the examples."""
        ranked = line.fitter.registry.examples.rank(self.pattern)
        self.ranked = narrow_ranking(
            ranked, line, may_mean_meeting=self.events.is_ambiguous and not is_farther
        )

    def _mask(self, placeholder: str, indexes: Sequence[int]) -> None:
        """Replaces the words with one placeholder, or removes them if `placeholder` is ""."""
        self._words[indexes[0] : indexes[-1] + 1] = [
            placeholder and f"{{{placeholder}}}",
            *[""] * (len(indexes) - 1),
        ]

    def _is_unmasked(self, index: int) -> bool:
        return self._words[index] == self.line.folded_words[index]

    def _take(self, placeholder: str, indexes: Sequence[int], value: str, label: str = "") -> None:
        """Stores a value and masks its words, unless they are already part of something else."""
        if indexes and all(map(self._is_unmasked, indexes)):
            is_second = self.values.setdefault(placeholder, value) != value
            self.is_ambiguous |= is_second and placeholder in ("group", "language", "place", "person")
            self.labels.setdefault(placeholder, label or value)
            self._mask(placeholder, indexes)

    def _take_names(self) -> None:
        line = self.line
        l10n = line.ctx.l10n
        for link in _LINK.finditer(line.text):
            self._take("link", line.locate_words(*link.span()), link.group())
        for kind, mentions in (("person", line.people), ("organisation", line.organisations)):
            for named in mentions:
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
        """Masks the number after “vote”, so that it is no date, and removes the topic before that word.

        “The kettle vote” asks for the same as “the vote”.
        """
        line = self.line
        vote = find_likely_vote(line, default_to_only_open=False) if line.mentions_voting else None
        if vote is None:
            return
        noun_indexes = [
            index for index, word in enumerate(line.folded_words) if word in line.vocabulary.words("vote")
        ]
        if line.vote_number and line.vote_number.indexes.start - 1 in noun_indexes:
            self._take("number", line.vote_number.indexes, line.vote_number.value)
        topic_words = {
            word for _, text in vote.rule.question for word in split_normalised(text)
        } - line.vocabulary.known_words
        for index in noun_indexes:
            if index and self._words[index - 1] in topic_words:
                self._words[index - 1] = ""

    def _take_dates(self) -> TypedDates:
        unmasked_words = [word if self._is_unmasked(index) else "" for index, word in enumerate(self._words)]
        dates = TypedDates(self.line, unmasked_words, find_event_word_index(self.line))
        for placeholder, indexes in dates.placeholder_spans:
            self._mask(placeholder, indexes)
        self.values |= dates.values
        self.labels |= dates.labels
        self.is_ambiguous |= dates.has_unparsed_date
        return dates

    def _take_rest(self) -> None:
        """Masks places, numbers and unknown capitalised words.

        A member's full name is stored as "colleague", even without a mention.
        """
        line = self.line
        for zone in line.zones:
            last = line.folded_words[zone.indexes[-1]]
            if " " not in zone.value and len(last) > 3 and not line.vocabulary.is_known(last):
                self._take("place", zone.indexes, zone.value, line.text_between(zone.indexes))
        for number in line.numbers:
            self._take("number", number.indexes, number.value)
        self.is_ambiguous |= self.values.keys() >= {"number", "date"}  # “off tomorrow, back on 21”
        unmasked_indexes = [*filter(self._is_unmasked, range(len(line.folded_words[:_MAX_WORDS_SEARCHED])))]
        pairs = (
            line.text_between([index, index + 1])
            for index in unmasked_indexes
            if index + 1 in unmasked_indexes
        )
        member_names = {pair for pair in pairs if pair.istitle() and line.ctx.tx.people.find_by_name(pair)}
        if len(member_names) == 1 and "person" not in self.values:
            self.values["colleague"] = member_names.pop()
        for index, word in enumerate(line.folded_words):  # a long first word is more often a verb than a name
            if (
                line.text_between([index]).istitle()
                and (index or len(word) < 7)
                and not line.vocabulary.is_ordinary_word(word)
            ):
                self._take("name" if index else "somebody", [index], word)

    def _add_events(self, *, as_call: bool) -> None:
        """Adds the call or meeting that is meant. With `as_call`, “meeting” becomes “call” in the pattern."""
        ctx = self.line.ctx
        self.values |= self.events.list_values(as_call=as_call) | self.events.list_under_way()
        if self.events.call and self.values.keys() & {"call", "soon"}:
            self.labels.setdefault(
                "group", ctx.tx.groups.get(self.events.call.group_id).name_in(ctx.language)
            )
            if is_for_everybody(ctx.tx, self.events.call.group_id):
                self.labels["call"] = name_call(ctx.tx, self.events.call, ctx.l10n)
        if as_call:
            calls = map_meeting_to_call_words(self.line)
            self._words = [calls.get(word, word) for word in self._words]

    def _add_only_group(self) -> None:
        ctx = self.line.ctx
        groups = list_postable_groups(ctx.tx, ctx.member)
        if len(groups) == 1:
            self.values["group"] = groups[0].slug
            self.labels["group"] = groups[0].name_in(ctx.language)

    def _add_context(self) -> None:
        """Adds values that follow from who the sender is, such as the likely vote and their latest update.

        A group is also stored as "own" or "other", depending on whether it is one of the sender's.
        """
        ctx = self.line.ctx
        values = self.values
        if "group" not in values and None in self.line.vocabulary.mask_phrases(
            "own group", self.line.folded_words
        ):
            self._add_only_group()
        if "group" in values:
            own_slugs = {ctx.tx.groups.get(group_id).slug for group_id in list_own_group_ids(ctx)}
            values["own" if values["group"] in own_slugs else "other"] = values["group"]
        if re.match(r"[^<]+@", values.get("person", "")) and ctx.can_send_email:
            values["address"] = values["person"]
        if vote := find_likely_vote(self.line):
            values["vote"] = self.labels["number"] = str(vote.id)
        latest_updates = ctx.tx.updates.list_latest(None, _MAX_UPDATES_SEARCHED, with_announcements=True)
        own_updates = (u for u in latest_updates if u.member_id == ctx.member.id and not u.is_publication)
        if updates := [u for u in own_updates if u.text and not u.withdrawn_at]:
            values["update"] = str(updates[0].id)
