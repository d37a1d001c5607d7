"""Finds a person's name or email address in a text, however it is written, and replaces it.

This removes names from stored texts, for example when a member's data is erased. The name is replaced by a
label such as “Former member”. The texts may be plain, Markdown, HTML or JSON, so “José Díaz” may appear as
“**Jose** Diaz” or “Jos%C3%A9+D%C3%ADaz”.

A text is therefore first reduced to its *outline*: letters without case, accents and escapes, and one
character for each kind of space, hyphen, apostrophe or formatting mark. The outline of “<b>José</b>%20Díaz”
is “*jose* diaz”. Names are searched in the outline, and the matches are mapped back to the original text.
"""

import html
import json
import re
import unicodedata
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from copy import copy
from dataclasses import dataclass
from functools import lru_cache
from itertools import pairwise
from urllib.parse import unquote

from bot.domain.meetings.search import fold_letters

RUN_SEPARATOR = "\0"
"""Joins the runs of a rich text (its pieces with uniform formatting) for searching.

A name can span several runs, for example if only a part of it is bold.
"""
_ESCAPES = (
    # JSON: \u00e9, a surrogate pair or \n. JSON inside JSON has more backslashes.
    r"\\{1,8}u(?:(?i:d[89ab][0-9a-f]{2})\\{1,8}u)?(?i:[0-9a-f]{4})|\\{1,8}[nrt]"
    # A URL: %20 or %C3%A9.
    r"|(?i:%[0-7][0-9a-f]|%[c-f][0-9a-f](?:%[89ab][0-9a-f])+)"
    # HTML: &eacute;, the doubly escaped &amp;#233;, or a tag such as </b>.
    r"|&(?:amp;)?#?\w{2,8};|</?(?:[bius]|em|strong|at|br) ?/?>"
)
"""Matches one character as it is escaped in JSON, a URL or HTML, or an HTML formatting tag."""
_ESCAPE = re.compile(_ESCAPES)
_TOKEN = re.compile(rf"{_ESCAPES}|\*+|_+|~+|.", re.DOTALL)
"""The smallest piece of a text: an escape, a sequence of Markdown marks, or any one character."""
_CHARACTER_GROUPS = {"␣+": " ", "‐‑‒–−": "-", "’‘ʼʻ`´′": "'", "“”„«»": '"', "~[]": "*", "\\": ""}
"""Characters that are treated alike, and the character that stands for them in an outline."""
_OUTLINES = {character: kind for characters, kind in _CHARACTER_GROUPS.items() for character in characters}

_EAST_ASIAN = "\u1100-\u11ff\u3040-\u30ff\u3400-\u9fff\U00020000-\U000323af"
"""Korean, Japanese and Chinese, in which a full name needs no space."""
_UNSPACED_LETTER = re.compile(f"[{_EAST_ASIAN}\u0e00-\u0eff\u1000-\u109f\u1780-\u17ff]")
"""A letter of a script in which no space shows where a name ends: East Asian, Thai, Lao, Burmese or Khmer."""
_ENDS_SYLLABLE = "(?![\u11a8-\u11ff])"
"""Prevents a match from ending inside a Korean syllable.

The outline splits each syllable into its parts, so 민수 would otherwise match the start of 민숙.
"""
_MARKS = "*_\0"
"""The formatting marks of an outline, and `RUN_SEPARATOR`."""
_TRAILING_REMARK = re.compile(r"\s+[(\[][^()\[\]]*[)\]]$")
"""A remark in brackets at the end of a name, as in “José Díaz (ICRC)”."""
_JSON_STRING = re.compile(
    r'(?:(?P<text_key>"text": ?)|(?P<class_key>"is": ?))?(?P<literal>"(?:[^"\\]|\\.)*+")'
)
"""A JSON string with its quotation marks.

If it is the value of the key "text", it is a run. The value of "is" names a class, such as "Strong".
"""
_IDENTIFIER = re.compile(r"[a-z0-9_:.-]+")
"""A value such as "vote-opened" or "vote:12"."""

_PASSAGE = re.compile(r"[^\n\0]+")
MIN_LOWER_CASE_NAME_LENGTH = 5
MAX_PARTICLE_LENGTH = 3

Span = tuple[int, int]


class NameMatcher:
    """Finds and replaces every spelling of one person's full names and email addresses.

    `others` are the names of other people. A match that is part of one of these is left alone.
    """

    def __init__(self, names: Iterable[str], addresses: Iterable[str], others: Iterable[str]) -> None:
        variants = {spelling for name in names for spelling in (name, _TRAILING_REMARK.sub("", name))}
        full_names = {name for name in variants if _is_full_name(name)}
        # “Diallo, Marc” is also written “Marc Diallo”.
        full_names |= {" ".join(reversed(name.split(", "))) for name in full_names if name.count(", ") == 1}
        self._addresses = {address for address in addresses if _list_words(address)} - full_names
        # For each name and address, the list of its words. `_may_be_in` needs them.
        self._words = [_list_words(spelling) for spelling in full_names | self._addresses]
        self._own_patterns = [*map(_compile_name, full_names), *map(_compile_address, self._addresses)]
        # “Marc Diallo” is also written “Diallo, Marc”. That form needs extra checks; see `_find_inverted`.
        self._inverted_patterns = [
            _compile_name(inverted) for name in full_names for inverted in _invert_name(name)
        ]
        own_words = {word for name in full_names for word in _list_words(name)}
        similar_names = [
            name for name in others if self._may_be_in(name) or own_words & set(_list_words(name))
        ]
        self._other_patterns = [_compile_name(name) for name in similar_names if self._may_be_in(name)]
        """Other people's names that may contain this person's name."""
        self._namesake_patterns = [_compile_name(name) for name in similar_names if _is_full_name(name)]
        """Other people's full names that contain this person's name or share a word with it."""

    def is_in(self, text: str) -> bool:
        return self.replace(text, "") != text

    def replace(self, text: str, label: str) -> str:
        """Returns the text with `label` in place of each spelling. Markdown and JSON stay valid."""
        if not self._may_be_in(text):
            return text
        if _is_json(text):
            return self._replace_in_json(text, label)
        return self._replace_in_plain_text(text, label)

    def _may_be_in(self, text: str) -> bool:
        """Whether the text has all words of one of the person's names or addresses.

        This is a quick first test. It has to be cheap, because every stored text is searched.
        """
        letters = _reduce_to_outline(text).replace("*", "")
        return any(all(word in letters for word in words) for words in self._words)

    def _replace_in_json(self, text: str, label: str) -> str:
        """Rewrites only the strings that contain the name."""
        strings = [string for string in _JSON_STRING.finditer(text) if not string["class_key"]]
        old_values: list[str] = [json.loads(string["literal"]) for string in strings]
        new_values = [self._replace_in_json_value(value, label) for value in old_values]

        # A name may span several runs, so they are searched once more as one text.
        run_indexes = [
            index
            for index, string in enumerate(strings)
            if string["text_key"] and RUN_SEPARATOR not in new_values[index]
        ]
        joined_runs = RUN_SEPARATOR.join(new_values[index] for index in run_indexes)
        new_runs = self._replace_in_plain_text(joined_runs, label).split(RUN_SEPARATOR)
        for index, run in zip(run_indexes, new_runs, strict=False):
            new_values[index] = run

        # Going backwards keeps the positions of the remaining strings valid.
        for string, old_value, new_value in reversed(list(zip(strings, old_values, new_values, strict=True))):
            if new_value != old_value:
                has_escaped_surrogate = "\\ud" in string["literal"].lower()
                literal = json.dumps(new_value, ensure_ascii=has_escaped_surrogate)
                start, end = string.span("literal")
                text = text[:start] + literal + text[end:]
        return text

    def _replace_in_json_value(self, value: str, label: str) -> str:
        """Leaves identifiers such as "vote-opened" alone, because they are not names."""
        if _IDENTIFIER.fullmatch(value) and value not in self._addresses:
            return value
        return self.replace(value, label)

    def _replace_in_plain_text(self, text: str, label: str) -> str:
        if not self._may_be_in(text):
            return text
        outline = _build_outline(text)
        for start, end in reversed(list(self._find_spans(outline))):
            text_start, _ = outline.spans[start]
            _, text_end = outline.spans[end - 1]
            replacement = _format_label(label, outline.text[text_start:text_end])
            text = text[:text_start] + replacement + text[text_end:]
        return text

    def _find_spans(self, outline: _Outline) -> Iterator[Span]:
        """Yields the spans of the person's names in an outline, in order and without overlaps.

        Of two overlapping spans the earlier one wins, or the longer one if they start together.
        """
        other_spans = [span for pattern in self._other_patterns for span in outline.find_words(pattern)]
        own_spans = [span for pattern in self._own_patterns for span in outline.find_words(pattern)]
        own_spans += self._find_inverted(outline)
        previous_end = 0
        for start, end in sorted(own_spans, key=lambda span: (span[0], -span[1])):
            if start < previous_end:
                continue
            is_inside_other_name = any(
                other_start <= start and end <= other_end for other_start, other_end in other_spans
            )
            if not is_inside_other_name:
                previous_end = end
                yield start, end

    def _find_inverted(self, outline: _Outline) -> Iterator[Span]:
        """Finds “Diallo, Marc”, but not in a list of other people such as “Ana Diallo, Marc Roy”."""
        spans = (span for pattern in self._inverted_patterns for span in outline.find_words(pattern))
        for start, end in spans:
            # The patterns also match without punctuation, but here the comma is required.
            if "," not in outline.characters[start:end] or outline.is_before_name(end):
                continue
            namesakes = (span for pattern in self._namesake_patterns for span in outline.find_words(pattern))
            overlaps_namesake = any(
                namesake_start < end and start < namesake_end for namesake_start, namesake_end in namesakes
            )
            if not overlaps_namesake:
                yield start, end


class NamePartMatcher(NameMatcher):
    """Finds single words of a name, such as the first name, which may also mean somebody else.

    A person has to decide that, so the words are only replaced in one passage at a time. A passage is a line
    of a text. `others` are the names of other people and of organisations, in which nothing matches.
    """

    def __init__(self, parts: Sequence[str], others: Iterable[str]) -> None:
        super().__init__((), (), ())
        self._words = [_list_words(part) for part in parts]
        self._own_patterns = [_compile_name(part) for part in parts]
        self._other_patterns = [_compile_name(name) for name in others if self._may_be_in(name)]
        self._is_chosen: Callable[[str], bool] = lambda _passage: True

    def list_passages(self, text: str) -> list[str]:
        """Returns the passages that contain one of the words."""
        passages: dict[str, None] = {}

        def collect(passage: str) -> bool:
            passages[passage] = None
            return False

        self._choose(collect).replace(text, "")
        return list(passages)

    def limit_to(self, passage: str) -> NamePartMatcher:
        """Returns a matcher that leaves all other passages alone."""
        return self._choose(passage.__eq__)

    def split_passage(self, passage: str) -> list[str]:
        """Returns the pieces of a passage. Every second one is a match, and the first one is none."""
        outline = _build_outline(passage)
        edges = [0]
        for start, end in self._find_spans(outline):
            edges += outline.spans[start][0], outline.spans[end - 1][1]
        return [passage[start:end] for start, end in pairwise([*edges, len(passage)])]

    def _choose(self, is_chosen: Callable[[str], bool]) -> NamePartMatcher:
        matcher = copy(self)
        matcher._is_chosen = is_chosen  # noqa: SLF001 - its own class
        return matcher

    def _replace_in_plain_text(self, text: str, label: str) -> str:
        def replace_in_passage(passage: re.Match[str]) -> str:
            replaced = super(NamePartMatcher, self)._replace_in_plain_text(passage[0], label)
            return replaced if replaced != passage[0] and self._is_chosen(passage[0]) else passage[0]

        return _PASSAGE.sub(replace_in_passage, text)

    def _find_spans(self, outline: _Outline) -> Iterator[Span]:
        """Leaves out short words in lower case, because “will” and “may” are hardly ever names."""
        for start, end in super()._find_spans(outline):
            first_letter = outline.text[outline.spans[start][0]]
            if end - start >= MIN_LOWER_CASE_NAME_LENGTH or not first_letter.islower():
                yield start, end


def list_name_parts(names: Iterable[str]) -> list[str]:
    """Returns the words of these names that may identify a person: no initials, “Dr.”, “van” or addresses."""
    parts: dict[tuple[str, ...], str] = {}
    for name in sorted(names):
        words = _TRAILING_REMARK.sub("", name).replace(",", " ").split()
        for word in words:
            is_particle = word.islower() and len(word) <= MAX_PARTICLE_LENGTH and not name.islower()
            has_letters = sum(map(str.isalpha, word)) > 1
            if has_letters and not is_particle and not word.endswith(".") and "@" not in word:
                parts.setdefault(tuple(_list_words(word)), word)
    return list(parts.values())


class NameListMatcher:
    """Finds and replaces the full names of many people at once.

    The names in `others` are left alone, even if they contain one of `names`. Each name is indexed by its
    rarest word, so that a text is only compared with the few names that it may contain.
    """

    def __init__(self, names: Iterable[str], others: Iterable[str]) -> None:
        self._words = {name: fold_name(name) for name in filter(_is_full_name, names)}
        frequency = Counter(word for words in self._words.values() for word in words)
        self._finder = _WordFinder(frequency)
        self._by_rarest_word: dict[str, list[str]] = defaultdict(list)
        for name, words in self._words.items():
            if words:
                rarest_word = min(words, key=frequency.__getitem__)
                self._by_rarest_word[rarest_word].append(name)
        self._others_by_word: dict[str, list[str]] = defaultdict(list)
        for other in others:
            for word in self._finder.find(_reduce_to_outline(other)):
                self._others_by_word[word].append(other)
        self._matchers: dict[str, NameMatcher] = {}

    def find(self, text: str) -> list[str]:
        """Returns the names that occur in the text."""
        return [name for name in self._list_likely(text) if self.get_matcher(name).is_in(text)]

    def replace(self, text: str, label: str) -> str:
        for name in self._list_likely(text):
            text = self.get_matcher(name).replace(text, label)
        return text

    def _list_likely(self, text: str) -> list[str]:
        """Returns the names whose words all occur in the text, the longest first."""
        found = self._finder.find(_reduce_to_outline(text).replace("*", "").replace(RUN_SEPARATOR, ""))
        names = (name for word in found for name in self._by_rarest_word.get(word, ()))
        likely = (name for name in names if found.issuperset(self._words[name]))
        return sorted(likely, key=lambda name: (-len(name), name))

    def get_matcher(self, name: str) -> NameMatcher:
        """Returns the cached matcher for one of the names."""
        if name not in self._matchers:
            # Another name can only contain this one if it contains its longest word.
            longest_word = max(self._words[name], key=len)
            others = self._others_by_word.get(longest_word, ())
            self._matchers[name] = NameMatcher(names=(name,), addresses=(), others=others)
        return self._matchers[name]


class _WordFinder:
    """Finds known words in an outline, also inside longer words. More known words do not slow it down."""

    def __init__(self, words: Iterable[str]) -> None:
        self._words = frozenset(words)
        self._lengths = {len(word) for word in self._words}
        self._cache: dict[str, frozenset[str]] = {}

    def find(self, outline: str) -> set[str]:
        return {word for piece in set(outline.split()) for word in self._find_in_piece(piece)}

    def _find_in_piece(self, piece: str) -> frozenset[str]:
        if piece not in self._cache:
            parts = (
                piece[start : start + size]
                for size in self._lengths
                for start in range(len(piece) - size + 1)
            )
            self._cache[piece] = self._words.intersection(parts)
        return self._cache[piece]


@dataclass(frozen=True, slots=True)
class _Outline:
    """The outline of a text, with the mapping back to the original."""

    text: str
    """The original text."""
    characters: str
    """The outline itself."""
    spans: Sequence[Span]
    """For each of `characters`, the span of `text` that it comes from."""

    def find_words(self, pattern: re.Pattern[str]) -> Iterator[Span]:
        """Yields the spans in `characters` at which the pattern matches whole words."""
        for match in pattern.finditer(self.characters):
            start, end = match.span()
            if self._word_continues(match, start, step=-1) or self._word_continues(match, end - 1, step=1):
                continue
            yield start, end

    def is_before_name(self, end: int) -> bool:
        """Whether a space and a capital letter follow the match that ends at `end`."""
        _, after = self.spans[end - 1]
        return self.text.startswith((" ", "\u00a0"), after) and self.text[after + 1 : after + 2].isupper()

    def _word_continues(self, match: re.Match[str], edge: int, step: int) -> bool:
        """Whether a match is only part of a longer word or name: “Novak-Smith”, but not “Novak-led”.

        `edge` is the index of the match's first character with a `step` of -1, or of its last with a `step`
        of 1.
        """
        neighbour = self._get_character(edge + step)
        if _is_spaced_letter(neighbour):
            return _is_spaced_letter(self.characters[edge])
        beyond_hyphen = edge + 2 * step
        if neighbour != "-" or not self._get_character(beyond_hyphen).isalpha():
            return False
        # Find the first letter of the word beyond the hyphen. On the left, that means going back.
        initial = beyond_hyphen
        while step < 0 and self._get_character(initial - 1).isalpha():
            initial -= 1
        # The word beyond the hyphen belongs to the name if it is capitalised, or if the match is itself a
        # lower-case name with a space.
        return not self._is_lower(initial) or (self._is_lower(match.start()) and " " in match[0])

    def _get_character(self, index: int) -> str:
        return self.characters[index] if 0 <= index < len(self.characters) else " "

    def _is_lower(self, index: int) -> bool:
        """Whether the character at this index of the outline is lower case in the original text."""
        start, end = self.spans[index]
        return _ESCAPE.sub(_decode_escape, self.text[start:end]).islower()


def _build_outline(text: str) -> _Outline:
    pieces = []
    spans: list[Span] = []
    for token in _TOKEN.finditer(text):
        piece = _reduce_to_outline(token[0])
        pieces.append(piece)
        spans += [token.span()] * len(piece)
        # A combining accent belongs to the span of the letter before it.
        if spans and _is_combining_accent(token[0]):
            letter_start, _ = spans[-1]
            spans[-1] = (letter_start, token.end())
    return _Outline(text, "".join(pieces), spans)


def _is_combining_accent(token: str) -> bool:
    decoded = _ESCAPE.sub(_decode_escape, token)
    return bool(decoded) and unicodedata.combining(decoded[0]) != 0


class _OutlineTable(dict[int, str]):
    """The outline of each character, as a table for `str.translate`."""

    def __missing__(self, code: int) -> str:
        character = chr(code)
        if character in _OUTLINES:
            self[code] = _OUTLINES[character]
        elif character.isspace():
            self[code] = " "
        else:
            is_invisible = unicodedata.category(character) == "Cf"  # such as a soft hyphen
            self[code] = "" if is_invisible else fold_letters(character)
        return self[code]


_OUTLINE_TABLE = _OutlineTable()


def _reduce_to_outline(text: str) -> str:
    return _ESCAPE.sub(_decode_escape, text).translate(_OUTLINE_TABLE)


def _decode_escape(escape: re.Match[str]) -> str:
    """Returns the character that a JSON, HTML or URL escape stands for.

    A tag becomes a mark, and `<br>` a space.
    """
    escaped = escape[0]
    if escaped.startswith("<"):
        return " " if escaped.startswith("<br") else "*"
    if escaped.startswith("%"):
        return unquote(escaped)
    if escaped.startswith("&"):
        return html.unescape(html.unescape(escaped))  # it may be escaped twice, as in “&amp;#233;”
    with_single_backslashes = re.sub(r"\\+", r"\\", escaped)
    decoded: str = json.loads(f'"{with_single_backslashes}"')
    return decoded


@lru_cache(maxsize=1024)
def _is_letter(character: str) -> bool:
    """Whether a character is part of a word. Digits count, and so do the vowel signs of Indian scripts."""
    return unicodedata.category(character)[0] in "LMN"  # letter, mark or number


def _is_spaced_letter(character: str) -> bool:
    return _is_letter(character) and not _UNSPACED_LETTER.match(character)


def _list_words(name: str) -> list[str]:
    return "".join(c if _is_letter(c) else " " for c in _reduce_to_outline(name)).split()


def fold_name(name: str) -> tuple[str, ...]:
    """Returns a key that is equal for names that a text cannot tell apart.

    “José Díaz (ICRC)” and “Diaz, Jose” both give ("diaz", "jose").
    """
    return tuple(sorted(_list_words(_TRAILING_REMARK.sub("", name))))


def _is_full_name(name: str) -> bool:
    """Whether a name has several words, or is an East Asian one of several characters.

    Other names are not searched for, because a first name alone may mean anybody.
    """
    parts = [part for part in name.split() if _list_words(part)]
    if len(parts) != 1:
        return len(parts) > 1
    return len(parts[0]) > 1 and re.match(f"[{_EAST_ASIAN}]", _list_words(name)[0]) is not None


def _invert_name(name: str) -> list[str]:
    """Returns every form “family name, first name”. The family name may begin at any word but the first."""
    parts = name.split()
    return [f"{' '.join(parts[index:])}, {' '.join(parts[:index])}" for index in range(1, len(parts))]


def _compile_name(name: str) -> re.Pattern[str]:
    """Returns the pattern for a name in an outline. It allows marks anywhere, and missing punctuation."""
    outline = _reduce_to_outline(name).strip()
    letter_indexes = [index for index, character in enumerate(outline) if _is_letter(character)]
    letters_pattern = outline[letter_indexes[0]]
    for previous, index in pairwise(letter_indexes):
        letters_pattern += _build_gap_pattern(outline[previous : index + 1]) + outline[index]
    # The punctuation before the first letter and after the last, such as the full stop of “Jr.”.
    leading = re.escape(outline[: letter_indexes[0]])
    trailing = re.escape(outline[letter_indexes[-1] + 1 :])
    return re.compile(f"(?:{leading})?{letters_pattern}{_ENDS_SYLLABLE}(?:{trailing})?")


def _build_gap_pattern(piece: str) -> str:
    """Returns the pattern for what may separate two consecutive letters of a name.

    `piece` consists of both letters and whatever is between them in the name.
    """
    gap = piece[1:-1]
    is_unspaced_script = _UNSPACED_LETTER.match(piece)
    if not gap and not is_unspaced_script:
        # Inside a word, only formatting may occur: “**A**na”.
        return "[*\0]*+"
    separators = re.escape(f"{_MARKS} |{gap}")
    if " " not in gap or is_unspaced_script:
        # The separator is optional: “O'Neill” is also written “O Neill” or “ONeill”.
        return f"[{separators}]*+"
    # Two words need a hyphen or another separator between them: “ana-reyes”, “Ana_Reyes”, “Ana | Reyes”.
    return f"(?:[{_MARKS}]*+-[{_MARKS}]*+|[{separators}]++)"


def _compile_address(address: str) -> re.Pattern[str]:
    """Returns a pattern for the whole address, so that ana@example.org does not match jo.ana@example.org."""
    not_after_word = r"(?<![^\W_][._-])"  # such as “jo.” or “jo-”
    not_before_domain = r"(?![.][^\W_])"  # such as “.uk”
    return re.compile(not_after_word + re.escape(_reduce_to_outline(address)) + not_before_domain)


def _is_json(text: str) -> bool:
    try:
        return text.startswith(("{", "[")) and json.loads(text) is not None
    except ValueError, RecursionError:
        return False


def _format_label(label: str, replaced_text: str) -> str:
    """Returns the label with the marks and separators that were inside the replaced name.

    They take the place of the label's first space, or follow a label of one word. This keeps the markup
    balanced: in “**Ana** Reyes”, the replaced text is “Ana** Reyes”, so the result is “**Former** member”.
    """
    if "@" in replaced_text:  # an address keeps only its run separators
        return label + RUN_SEPARATOR * replaced_text.count(RUN_SEPARATOR)
    gap = _collect_separators(replaced_text)
    # The label's words need something between them. A space or a lone underscore will do (“Former_member”).
    # Otherwise add a hyphen if the name had one (“Former-member”), or a space.
    separates_words = gap == "_" or " " in _reduce_to_outline(gap)
    if not separates_words:
        is_hyphenated = "-" in replaced_text and RUN_SEPARATOR not in replaced_text
        gap += "-" if is_hyphenated else " "
    if " " in label:
        return label.replace(" ", gap, 1)
    return label + gap.strip(" -")


def _collect_separators(name: str) -> str:
    """Returns the spaces, marks and boundaries of runs or table cells in a name: “** ” for “Ana** Reyes”."""
    separators: list[str] = []
    for piece in _TOKEN.findall(name):
        outline = _reduce_to_outline(piece)
        is_mark = bool(outline) and not outline.strip("*_")
        if piece in (RUN_SEPARATOR, "|", "\t"):
            separators.append(piece)
        elif outline == " ":
            follows_space = bool(separators) and _reduce_to_outline(separators[-1]) == " "
            # A line break stays as it is written, and so does an escaped space such as “%20”.
            is_plain_space = piece.isspace() and piece != "\n"
            if not follows_space:
                separators.append(" " if is_plain_space else piece)
        elif is_mark and separators and separators[-1] == piece:
            separators.pop()  # two equal marks in a row cancel each other out
        elif is_mark:
            separators.append(piece)
    return "".join(separators)
