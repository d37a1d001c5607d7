"""Decides which parts of a text spell a person's name or address, and replaces them.

A text is first reduced to its outline: letters without case, accents and escapes, and one character for each
kind of space, hyphen, apostrophe or mark. Names are searched in that outline.
"""

from __future__ import annotations

import html
import json
import re
import unicodedata
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache
from itertools import pairwise
from urllib.parse import unquote

from bot.domain.meetings.search import fold_letters

SEAM = "\0"
"""Joins the runs of a stored text, because a name may be bold only in part."""
_ESCAPES = (
    r"\\{1,8}u(?:(?i:d[89ab][0-9a-f]{2})\\{1,8}u)?(?i:[0-9a-f]{4})|\\{1,8}[nrt]"
    r"|(?i:%[0-7][0-9a-f]|%[c-f][0-9a-f](?:%[89ab][0-9a-f])+)"
    r"|&(?:amp;)?#?\w{2,8};|</?(?:[bius]|em|strong|at|br) ?/?>"
)
"""One character as JSON, an address or HTML writes it, or a tag."""
_ESCAPE = re.compile(_ESCAPES)
_UNIT = re.compile(rf"{_ESCAPES}|\*+|_+|~+|.", re.DOTALL)
_KINDS = {"␣+": " ", "‐‑‒–−": "-", "’‘ʼʻ`´′": "'", "“”„«»": '"', "~[]": "*", "\\": ""}
_OUTLINES = {character: kind for characters, kind in _KINDS.items() for character in characters}

_EAST_ASIAN = "\u1100-\u11ff\u3040-\u30ff\u3400-\u9fff\U00020000-\U000323af"
"""Korean, Japanese and Chinese, in which a full name needs no space."""
_UNSPACED_LETTER = re.compile(f"[{_EAST_ASIAN}\u0e00-\u0eff\u1000-\u109f\u1780-\u17ff]")
"""No space shows where a name ends in these scripts, or in Thai, Lao, Burmese and Khmer."""
_ENDS_SYLLABLE = "(?![\u11a8-\u11ff])"
"""The outline has each Korean syllable in parts, and 민숙 is not 민수."""
_MARKS = "*_\0"
_BRACKETS = re.compile(r"\s+[(\[][^()\[\]]*[)\]]$")
_STRING = re.compile(r'("text": ?)?("(?:[^"\\]|\\.)*+")')
_CODE = re.compile(r"[a-z0-9_:.-]+")

Span = tuple[int, int]


class Spellings:
    """All the ways to write one person's names and addresses. The names of `others` stay."""

    def __init__(self, names: Iterable[str], addresses: Iterable[str], others: Iterable[str]) -> None:
        known = {spelt for name in names for spelt in (name, _BRACKETS.sub("", name))}
        full = {name for name in known if _is_full_name(name)}
        full |= {" ".join(reversed(name.split(", "))) for name in full if name.count(", ") == 1}
        self._addresses = {address for address in addresses if _list_words(address)} - full
        self._words = [_list_words(spelt) for spelt in full | self._addresses]
        self._own = [*map(_compile_name, full), *map(_compile_address, self._addresses)]
        self._inverted = [_compile_name(inverted) for name in full for inverted in _invert_name(name)]
        words = {word for name in full for word in _list_words(name)}
        similar = [name for name in others if self._may_be_in(name) or words.intersection(_list_words(name))]
        self._others = [_compile_name(name) for name in similar if self._may_be_in(name)]
        self._namesakes = [_compile_name(name) for name in similar if _is_full_name(name)]

    def is_in(self, text: str) -> bool:
        return self.replace(text, "") != text

    def replace(self, text: str, label: str) -> str:
        """The text with `label` instead of each spelling. Markdown and JSON stay valid."""
        if not self._may_be_in(text):
            return text
        return self._replace_in_json(text, label) if _is_json(text) else self._replace_in_words(text, label)

    def _may_be_in(self, text: str) -> bool:
        """A quick test, because every stored text is searched."""
        letters = _outline(text).replace("*", "")
        return any(all(word in letters for word in words) for words in self._words)

    def _replace_in_json(self, text: str, label: str) -> str:
        """Changes only the strings that have the name. Codes such as "vote-opened" are nobody's name."""
        strings = list(_STRING.finditer(text))
        before: list[str] = [json.loads(string[2]) for string in strings]
        after = [
            value if _CODE.fullmatch(value) and value not in self._addresses else self.replace(value, label)
            for value in before
        ]
        runs = [at for at, string in enumerate(strings) if string[1] and SEAM not in after[at]]
        joined = self._replace_in_words(SEAM.join(after[at] for at in runs), label)
        for at, value in zip(runs, joined.split(SEAM), strict=False):
            after[at] = value
        for string, was, value in reversed(list(zip(strings, before, after, strict=True))):
            if value != was:
                written = json.dumps(value, ensure_ascii="\\ud" in string[2].lower())
                text = f"{text[: string.start(2)]}{written}{text[string.end(2) :]}"
        return text

    def _replace_in_words(self, text: str, label: str) -> str:
        if not self._may_be_in(text):
            return text
        outline = _read_outline(text)
        for start, end in reversed(list(self._find_spans(outline))):
            first = outline.places[start][0]
            last = outline.places[end - 1][1]
            text = f"{text[:first]}{_write_label(label, outline.text[first:last])}{text[last:]}"
        return text

    def _find_spans(self, outline: _Outline) -> Iterator[Span]:
        """The places of the person's names in an outline, in order. Of two that overlap, the longer one."""
        others = [span for pattern in self._others for span in outline.find_words(pattern)]
        own = [span for pattern in self._own for span in outline.find_words(pattern)]
        own += self._find_inverted(outline)
        reached = 0
        for start, end in sorted(own, key=lambda span: (span[0], -span[1])):
            if start >= reached and not any(first <= start and end <= last for first, last in others):
                reached = end
                yield start, end

    def _find_inverted(self, outline: _Outline) -> Iterator[Span]:
        """Finds “Diallo, Marc”, but not in a list of other people such as “Ana Diallo, Marc Roy”."""
        for start, end in (span for pattern in self._inverted for span in outline.find_words(pattern)):
            if "," not in outline.characters[start:end] or outline.is_before_name(end):
                continue
            namesakes = (span for pattern in self._namesakes for span in outline.find_words(pattern))
            if not any(first < end and start < last for first, last in namesakes):
                yield start, end


class NameList:
    """The full names of many people. The names of `others` stay, also if they contain one of these."""

    def __init__(self, names: Iterable[str], others: Iterable[str]) -> None:
        self._words = {name: fold_name(name) for name in filter(_is_full_name, names)}
        frequency = Counter(word for words in self._words.values() for word in words)
        self._finder = _WordFinder(frequency)
        self._by_rarest_word: dict[str, list[str]] = defaultdict(list)
        for name, words in self._words.items():
            if words:
                self._by_rarest_word[min(words, key=frequency.__getitem__)].append(name)
        self._others_by_word: dict[str, list[str]] = defaultdict(list)
        for other in others:
            for word in self._finder.find(_outline(other)):
                self._others_by_word[word].append(other)
        self._spellings: dict[str, Spellings] = {}

    def find(self, text: str) -> list[str]:
        return [name for name in self._list_likely(text) if self.spell(name).is_in(text)]

    def replace(self, text: str, label: str) -> str:
        for name in self._list_likely(text):
            text = self.spell(name).replace(text, label)
        return text

    def _list_likely(self, text: str) -> list[str]:
        """The names whose words are all in the text, the longest first."""
        found = self._finder.find(_outline(text).replace("*", "").replace(SEAM, ""))
        names = (name for word in found for name in self._by_rarest_word.get(word, ()))
        likely = (name for name in names if found.issuperset(self._words[name]))
        return sorted(likely, key=lambda name: (-len(name), name))

    def spell(self, name: str) -> Spellings:
        if name not in self._spellings:
            others = self._others_by_word.get(max(self._words[name], key=len), ())
            self._spellings[name] = Spellings((name,), (), others)
        return self._spellings[name]


class _WordFinder:
    """Finds known words in an outline, also inside longer words. More known words do not slow it down."""

    def __init__(self, words: Iterable[str]) -> None:
        self._words = frozenset(words)
        self._lengths = {len(word) for word in self._words}
        self._found: dict[str, frozenset[str]] = {}

    def find(self, outline: str) -> set[str]:
        return {word for piece in set(outline.split()) for word in self._find_in_piece(piece)}

    def _find_in_piece(self, piece: str) -> frozenset[str]:
        if piece not in self._found:
            parts = (piece[at : at + size] for size in self._lengths for at in range(len(piece) - size + 1))
            self._found[piece] = self._words.intersection(parts)
        return self._found[piece]


@dataclass(frozen=True, slots=True)
class _Outline:
    text: str
    characters: str
    places: Sequence[Span]
    """where each character is in the text"""

    def find_words(self, pattern: re.Pattern[str]) -> Iterator[Span]:
        for match in pattern.finditer(self.characters):
            start, end = match.span()
            if not (self._goes_on(match, start, -1) or self._goes_on(match, end - 1, 1)):
                yield start, end

    def is_before_name(self, end: int) -> bool:
        """Whether a word with a capital follows this place on the same line."""
        after = self.places[end - 1][1]
        return self.text.startswith((" ", "\u00a0"), after) and self.text[after + 1 : after + 2].isupper()

    def _goes_on(self, match: re.Match[str], edge: int, step: int) -> bool:
        """Whether a longer word or name goes on next to this edge: “Novak-Smith”, but not “Novak-led”."""
        neighbour = self._get_character(edge + step)
        if _is_spaced_letter(neighbour):
            return _is_spaced_letter(self.characters[edge])
        if neighbour != "-" or not self._get_character(edge + 2 * step).isalpha():
            return False
        initial = edge + 2 * step
        while step < 0 and self._get_character(initial - 1).isalpha():
            initial -= 1
        return not self._is_lower(initial) or (self._is_lower(match.start()) and " " in match[0])

    def _get_character(self, at: int) -> str:
        return self.characters[at] if 0 <= at < len(self.characters) else " "

    def _is_lower(self, at: int) -> bool:
        return _ESCAPE.sub(_decode, self.text[slice(*self.places[at])]).islower()


def _read_outline(text: str) -> _Outline:
    pieces = []
    places: list[Span] = []
    for unit in _UNIT.finditer(text):
        piece = _outline(unit[0])
        pieces.append(piece)
        places += [unit.span()] * len(piece)
        if places and unicodedata.combining(_ESCAPE.sub(_decode, unit[0])[:1] or " "):
            places[-1] = (places[-1][0], unit.end())
    return _Outline(text, "".join(pieces), places)


class _Characters(dict[int, str]):
    """The outline of each character, as a table for `str.translate`."""

    def __missing__(self, code: int) -> str:
        character = chr(code)
        if character in _OUTLINES:
            self[code] = _OUTLINES[character]
        elif character.isspace():
            self[code] = " "
        else:
            self[code] = "" if unicodedata.category(character) == "Cf" else fold_letters(character)
        return self[code]


_CHARACTERS = _Characters()


def _outline(text: str) -> str:
    return _ESCAPE.sub(_decode, text).translate(_CHARACTERS)


def _decode(escape: re.Match[str]) -> str:
    """What an escape of JSON, HTML or an address stands for. A tag is a mark."""
    written = escape[0]
    if written.startswith("<"):
        return " " if written.startswith("<br") else "*"
    if written.startswith("%"):
        return unquote(written)
    if written.startswith("&"):
        return html.unescape(html.unescape(written))
    decoded: str = json.loads('"' + re.sub(r"\\+", r"\\", written) + '"')
    return decoded


@lru_cache(maxsize=1024)
def _is_letter(character: str) -> bool:
    """Digits count too, and so do the vowel signs of Indian scripts."""
    return unicodedata.category(character)[0] in "LMN"


def _is_spaced_letter(character: str) -> bool:
    return _is_letter(character) and not _UNSPACED_LETTER.match(character)


def _list_words(name: str) -> list[str]:
    return "".join(c if _is_letter(c) else " " for c in _outline(name)).split()


def fold_name(name: str) -> tuple[str, ...]:
    """The same for all names that a text does not tell apart, as “José Díaz (ICRC)” and “Diaz, Jose”."""
    return tuple(sorted(_list_words(_BRACKETS.sub("", name))))


def _is_full_name(name: str) -> bool:
    """A first name alone may mean anybody."""
    parts = [part for part in name.split() if _list_words(part)]
    if len(parts) != 1:
        return bool(parts)
    return len(parts[0]) > 1 and re.match(f"[{_EAST_ASIAN}]", _list_words(name)[0]) is not None


def _invert_name(name: str) -> list[str]:
    """The name with the family name first. That may begin at any word but the first."""
    parts = name.split()
    return [f"{' '.join(parts[at:])}, {' '.join(parts[:at])}" for at in range(1, len(parts))]


def _compile_name(name: str) -> re.Pattern[str]:
    """Marks may be anywhere in a name, and its punctuation may be missing."""
    outline = _outline(name).strip()
    letters = [at for at, character in enumerate(outline) if _is_letter(character)]
    pattern = f"(?:{re.escape(outline[: letters[0]])})?{outline[letters[0]]}"
    for before, at in pairwise(letters):
        pattern += _write_gap(outline[before : at + 1]) + outline[at]
    return re.compile(f"{pattern}{_ENDS_SYLLABLE}(?:{re.escape(outline[letters[-1] + 1 :])})?")


def _write_gap(piece: str) -> str:
    """The pattern for what may be between the first and the last character of this piece of a name."""
    gap = piece[1:-1]
    if not gap and not _UNSPACED_LETTER.match(piece):
        return "[*\0]*+"
    between = f"[{re.escape(f'{_MARKS} |{gap}')}]"
    if " " not in gap or _UNSPACED_LETTER.match(piece):
        return f"{between}*+"
    return f"(?:[{_MARKS}]*+-[{_MARKS}]*+|{between}++)"


def _compile_address(address: str) -> re.Pattern[str]:
    """An address must match exactly: jo.ana@example.org is not ana@example.org."""
    return re.compile(rf"(?<![^\W_][._-]){re.escape(_outline(address))}(?![.][^\W_])")


def _is_json(text: str) -> bool:
    try:
        return text.startswith(("{", "[")) and json.loads(text) is not None
    except (ValueError, RecursionError):
        return False


def _write_label(label: str, spelt: str) -> str:
    """The label with the marks and breaks that were inside the name: “**Former** member”."""
    if "@" in spelt:
        return label + SEAM * spelt.count(SEAM)
    kept: list[str] = []
    for unit in _UNIT.findall(spelt):
        outline = _outline(unit)
        if unit in (SEAM, "|", "\t"):
            kept.append(unit)
        elif outline == " " and not (kept and _outline(kept[-1]) == " "):
            kept.append(" " if unit.isspace() and unit != "\n" else unit)
        elif outline and not outline.strip("*_"):
            kept = kept[:-1] if kept[-1:] == [unit] else [*kept, unit]
    gap = "".join(kept)
    if gap != "_" and " " not in _outline(gap):
        gap += "-" if "-" in spelt and SEAM not in spelt else " "
    return label.replace(" ", gap, 1) if " " in label else label + gap.strip(" -")
