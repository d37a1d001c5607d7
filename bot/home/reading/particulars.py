"""Takes names, dates and numbers out of a sentence, so that it can be compared with examples."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from datetime import timedelta

from bot.commands.params import list_own_groups
from bot.commands.periods import join_period, split_period
from bot.commands.rich_text import shape_words
from bot.domain.groups.calls import Call
from bot.domain.instants import write_moment
from bot.domain.periods import Period, PeriodReader
from bot.domain.rhythm_grammar import find_rhythms
from bot.domain.text_limits import LONGEST_ARGUMENT
from bot.domain.titled_links import TITLED_LINK
from bot.domain.typed_words import split_texts
from bot.groups.later_calls import list_later_calls, write_call
from bot.reading.line import LONGEST_READ, Line
from bot.votes.reading.ballots import find_likely_vote

_AFTER = {"after", "apres", "despues"}
"""These belong to a date, and also stay in the sentence: “no messages after 7pm” is no pause until then."""
_SOON = timedelta(weeks=2)
"""An apology that names nothing may be for a call within this time."""
_LINK = re.compile(rf"{TITLED_LINK.pattern}|https?://\S+")
_LATEST_UPDATES = 50
_LONGEST_OPENING = 9
_LONGEST_SEARCHED = 30
_LONGEST_WISH = 6
"""A sentence with more words also says what a new thing is about."""


class Particulars:
    """If it `tells` something, the words after a colon or “that” are taken out too."""

    def __init__(self, line: Line, typed: str, *, tells: bool) -> None:
        self._line, ctx = line, line.ctx
        self._words = [word or "" for word in line.vocabulary.blank_phrases("greeting", line.texts)]
        self.values: dict[str, str] = {}
        """by placeholder, what the sentence names or leaves no doubt about"""
        self.labels: dict[str, str] = {}
        """the same in words for a button"""
        self.is_ambiguous = False
        """whether a value may be the wrong one: “from Geneva to Nairobi”, “I speak no French”"""
        self._dating: Period | None = None
        """the first dates that may say which call is meant: “on 15 May”, but not “to 15 May”"""
        at, news = line.split_text()
        self.opening = at
        """how many words come before a text for others"""
        is_opened = any(word and word not in line.vocabulary.words("that") for word in line.plain[:at])
        if max(len(typed), len(shape_words(ctx, typed))) <= LONGEST_ARGUMENT:
            self._note_text(typed)
            if tells and at <= _LONGEST_OPENING and is_opened and len(news.split()) > 2:
                self._words[at:] = line.texts[at:]
                self._take("told", range(at, len(line.words)), news)
        self._take_values()
        self.is_ambiguous |= self.values.keys() >= {"number", "date"}  # “off tomorrow, back on 21”
        self._find_colleague()
        for at, word in enumerate(line.texts):  # a long first word is more often a verb than a name
            if line.between([at]).istitle() and (at or len(word) < 7) and not line.vocabulary.is_word(word):
                self._take("name" if at else "somebody", [at], word)
        self._add_context()
        mark = "?" if "?" in typed and "told" not in self.values else ""
        self.sentence = " ".join(filter(None, self._words)) + mark
        self.ranked = line.fitter.registry.examples.rank(self.sentence)

    def _take_values(self) -> None:
        self._take_names()
        self._take_vote()
        self._take_rhythm()
        self._take_dates()
        for number in self._line.numbers:
            self._take("number", number.places, number.value)

    def _take(self, name: str, places: Sequence[int], value: str, label: str = "") -> None:
        """Replaces words with a placeholder, unless they are part of something else."""
        if places and all(self._words[at] == self._line.texts[at] for at in places):
            is_second = self.values.setdefault(name, value) != value
            self.is_ambiguous |= is_second and name in ("group", "language", "place", "person")
            self.labels.setdefault(name, label or value)
            self._words[places[0] : places[-1] + 1] = [f"{{{name}}}", *[""] * (len(places) - 1)]

    def _note_text(self, typed: str) -> None:
        """Notes the line, and the text of a new thing: a long sentence, or what follows its command."""
        line = self._line
        self.values["text"] = typed
        words = _LINK.sub("", typed).split()
        if len(words) > _LONGEST_WISH:
            self.values["words"] = " ".join(words)
        if line.attempt and (line.is_separated(1) or ("words" in self.values and typed[0].islower())):
            rest = _LINK.sub("", line.attempt.args.source).split()
            self.values[f"after {line.attempt.command.name}"] = " ".join(rest).lstrip(": ")

    def _find_colleague(self) -> None:
        """Notes a member whose full name is in the sentence, without a mention."""
        line = self._line
        free = [at for at, word in enumerate(line.texts[:_LONGEST_SEARCHED]) if self._words[at] == word]
        pairs = (line.between([at, at + 1]) for at in free if at + 1 in free)
        named = {pair for pair in pairs if pair.istitle() and line.ctx.tx.people.find_by_name(pair)}
        if len(named) == 1 and "person" not in self.values:
            self.values["colleague"] = named.pop()

    def _add_context(self) -> None:
        ctx, values = self._line.ctx, self.values
        if "group" in values:
            own = {ctx.tx.groups.get(group_id).slug for group_id in list_own_groups(ctx)}
            values["own" if values["group"] in own else "other"] = values["group"]
        if re.match(r"[^<]+@", values.get("person", "")) and ctx.mails:
            values["address"] = values["person"]
        if vote := find_likely_vote(self._line):
            values["vote"] = self.labels["number"] = str(vote.id)
        self._add_event()
        latest = ctx.tx.updates.list_latest(None, _LATEST_UPDATES)
        if updates := [u for u in latest if u.member_id == ctx.member.id and u.text and not u.withdrawn_at]:
            values["update"] = str(updates[0].id)

    def _add_event(self) -> None:
        """The call or the meeting that the line is about. If it names neither, it may mean both."""
        ctx = self._line.ctx
        is_meeting = bool(self._line.meetings) or self._names_command("meetings")
        is_call = self._names_command("calls") or ("group" in self.values and not is_meeting)
        meeting = None if is_call else ctx.tx.meetings.next()
        if meeting:
            self.values["meeting"] = str(meeting.id)
        if is_meeting and not is_call:
            return
        named = [group.id for group in ctx.tx.groups.all() if group.slug == self.values.get("group")]
        group_ids = named or list_own_groups(ctx)
        coming = ctx.tx.calls.list_coming(group_ids)
        dated = self._list_calls_of_day(coming, group_ids)
        call = next(iter(dated or coming), None)
        if call and (is_call or call.starts_at < ctx.now + _SOON):
            self.values["call" if is_call else "soon"] = write_call(call)
            if call.series_id:
                self.values["series"] = write_call(call)
            self.labels.setdefault("group", ctx.tx.groups.get(call.group_id).name_in(ctx.language))
        if self._dating and len(dated) == 1 and self._names_command("calls"):
            self.values["dated"] = write_call(dated[0])
            if self._dating.end:  # “move the call on 15 May to 16 May”, “no calls on 15 May and 22 May”
                self.values["new date"] = self._dating.end
                self.is_ambiguous = True

    def _names_command(self, plural: str) -> bool:
        """Whether the line has the word of a command that lists things, or its singular, in any language."""
        names = self._line.ctx.list_spellings("verb", plural)
        return any(
            len(word) > 3 and name.startswith(word) and len(name) - len(word) < 3
            for word in self._line.texts
            for name in names
        )

    def _list_calls_of_day(self, coming: Sequence[Call], group_ids: Collection[int]) -> list[Call]:
        """The calls on the first day that the line names, also those that are not planned yet."""
        ctx = self._line.ctx
        day = self.values.get("since", self.values.get("date", ""))[:10]
        calls = (*coming, *list_later_calls(ctx.tx, group_ids)) if day else ()
        return [call for call in calls if write_moment(call.starts_at, ctx.member.zone).startswith(day)]

    def _take_names(self) -> None:
        line, speech = self._line, self._line.ctx.speech
        for link in _LINK.finditer(line.text):
            self._take("link", line.locate(*link.span()), link.group())
        for kind, every in (("person", line.people), ("organisation", line.organisations)):
            for named in every:
                self._take(kind, named.places, named.value)
        titles = {group.slug: group.name_in(speech.language) for group in self._line.ctx.tx.groups.all()}
        for group in line.groups or Line(line.text, line.fitter, mended=True).groups:
            self._take("group", group.places, group.value, titles[group.value])
        for named in line.languages:
            if len(line.between(named.places)) > 2:  # “en” is also French
                self._take("language", named.places, named.value, speech.name("language", named.value))
                self.is_ambiguous |= line.has("negating")
        for role in line.roles[:1]:
            self.values["role"], self.labels["role"] = role.value, speech.name("role", role.value)
        for zone in line.zones:
            last = line.texts[zone.places[-1]]
            if " " not in zone.value and len(last) > 3 and not line.vocabulary.is_known(last):
                self._take("place", zone.places, zone.value, line.between(zone.places))

    def _take_vote(self) -> None:
        """The number after “vote” is no date, and “the kettle vote” asks for the same as “the vote”."""
        line = self._line
        vote = find_likely_vote(line, may_be_only=False) if line.votes else None
        if vote is None:
            return
        nouns = [at for at, word in enumerate(line.texts) if word in line.vocabulary.words("vote")]
        if line.vote and line.vote.places.start - 1 in nouns:
            self._take("number", line.vote.places, line.vote.value)
        topic = {word for _, text in vote.rule.question for word in split_texts(text)} - line.vocabulary.known
        for at in nouns:
            if at and self._words[at - 1] in topic:
                self._words[at - 1] = ""

    def _take_rhythm(self) -> None:
        """Notes how a call repeats. One word stays in the sentence, as in “skip the monthly call”."""
        line = self._line
        is_about_call = self._names_command("calls") or self._names_command("call")
        phrases = find_rhythms(line.text[:LONGEST_READ], line.vocabulary) if is_about_call else ()
        located = (line.locate(phrase.start, phrase.stop) for phrase in phrases)
        free = [places for places in located if all(self._words[at] == line.texts[at] for at in places)]
        for places in free:
            if len(places) > 1:
                self._words[places[0] : places[-1] + 1] = [""] * len(places)
        if free:
            self.values["repeat"] = " ".join(map(line.between, free))

    def _take_dates(self) -> None:
        line = self._line
        ctx = line.ctx
        periods = PeriodReader(ctx.now, ctx.member.zone, line.vocabulary, ctx.speech.zones_of)
        for period in periods.find([*self._words], line.between):
            self._take_period(period)
        if "date" in self.values:
            self.values["period"] = join_period(self.values["date"], split_period(line.text).length)

    def _take_period(self, period: Period) -> None:
        line, known, places, last = self._line, self._line.vocabulary, period.places, period.last
        if period.hours:
            self._take("hours", places, period.hours)
        elif last:
            around = line.texts[max(places[0] - 1, 0) : places[-1] + 1]
            is_end = period.first or last.is_length or not known.words("ending", "lasting").isdisjoint(around)
            for name, day in (("since", period.first), ("until", last if is_end else None)):
                if day and name not in self.values:
                    self.values[name], self.labels[name] = day.typed, day.write(known)
            self._take("date", places[line.texts[places[0]] in _AFTER :], last.typed, last.write(known))
            if not known.words("deadline").isdisjoint(around):
                self.values["deadline"] = last.typed
            # In words, because it may count from the date that it replaces.
            self.values["new date"] = line.between(places)
            if period.first or known.words("ending").isdisjoint(around):
                self._dating = self._dating or period
