"""The arguments of a request, from typed text, a button or a form."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from itertools import chain, pairwise

from bot.views import NO_OPINION

# People and phones mix quotation marks, so a quoted passage ends at the next mark of any kind. A mark at the
# beginning of a word opens a nested passage. A single mark may be an apostrophe, so it counts only at the
# beginning or the end of a word.
_DOUBLE_QUOTES = '"“”„«»″‟「」『』‹›'
_MAX_APOSTROPHES = 100
"""The limit for one passage in single quotation marks.

Without it, many unclosed marks would take quadratic time.
"""
_NESTED_QUOTE = (
    rf"(?<=[\s(“„])(?:«[^{_DOUBLE_QUOTES}]*»"
    rf"|[{_DOUBLE_QUOTES}]\w[^{_DOUBLE_QUOTES}]*(?<=\S)[{_DOUBLE_QUOTES}])"
)
"""A passage inside another one, such as “Bo” in “Ben “Bo” Li”."""
_QUOTED = (
    # French marks: « Nouvelle scie »
    r"«[^«»]*»"
    # Any double marks, perhaps with nested passages: "New York”
    rf"|[{_DOUBLE_QUOTES}][^{_DOUBLE_QUOTES}]*(?:{_NESTED_QUOTE}[^{_DOUBLE_QUOTES}]*)*[{_DOUBLE_QUOTES}]"
    # Single marks, perhaps with apostrophes inside: 'Ana's plan'
    r"|(?<!\w)[‘’‚'](?=[^\s‘’']|[‘’']\w)"
    rf"[^‘’‚']*+(?:(?:[‘’']\w|‚)[^‘’‚']*+){{0,{_MAX_APOSTROPHES}}}+[‘’'](?![\w‘’'])"
)
_TOKEN = re.compile(rf"{_QUOTED}|\S+")
"""A quoted passage, or else one word."""
MAX_LINE_LENGTH = 100_000
"""The maximum number of characters in a typed message.

A longer one is refused without being split into words.
"""
INVALID_RANK_PREFIX = "#"
"""Marks an option of a ranking form whose rank is not a valid number, so that it can be refused later."""
CONFLICT_SEPARATOR = " ≠ "
"""A form can have both a picker and a text box for one value.

If they disagree, the adapter joins the two values with this separator, and the command handler refuses them.
"""
NAMED_VALUES_MARKER = "name=value"
"""The first argument of a button whose other arguments are name, value, name, value and so on."""
BY_NAME_FIELD = "by-name"
"""A hidden field of a form or button.

It says that the other values belong in `Args.named`, not in `Args.fields`.
"""
IN_PLACE_FIELD = "in-place"
"""A hidden field of a button. It asks for the reply to replace the private message with that button."""
FILE_IDS_FIELD = "file-ids"
"""A hidden field of a form or button, with the ids of the files that came with the chat message."""
_QUOTATION_MARKS = f"{_DOUBLE_QUOTES}‘’‚'"
_FRENCH_COLON = re.compile(r"^:\s+")
"""French puts a space before the colon that follows a command, so the colon begins the arguments."""
_LINE_END = re.compile(r"[\n\r\v\u2028\u2029]")
_INVISIBLE_CHARACTERS = "\u00ad\u200b\u200e\u200f\u2060\u2068\u2069\ufeff"
"""They are stripped from the ends of words, and kept inside a text."""


@dataclass(frozen=True, slots=True)
class Args:
    """The arguments of a request, before they are assigned to the command's parameters.

    Typed text and most buttons give positional `tokens`. A form gives `fields`, and the parser gives `named`
    values for a sentence. Adapters and the parser create them with the `from_…` methods, and
    `bot.commands.parsing` reads them. Handlers usually read the result, `ctx.values`.
    """

    tokens: tuple[str, ...] = ()
    """The positional arguments.

    `from_text` makes one of each word or quoted passage, and `from_button` one of each argument.
    `bot.commands.parsing` assigns them to parameters.
    """
    source: str = ""
    """The text that `tokens` were split from, without the command's name.

    `from_button` joins the tokens with spaces. `raw_text` and `text_from` read it, so that free text keeps
    its spacing.
    """
    starts: tuple[int, ...] = ()
    """The offset of each token in `source`.

    It is set together with `tokens`, and the methods below use it to find a token as it was typed.
    """
    fields: Mapping[str, str] = field(default_factory=dict)
    """The inputs and hidden fields of a submitted form, by name.

    `from_form` sets them. The command handler uses them as the parameters' values, and an empty input clears
    a stored value.
    """
    pressed: bool = False
    """Whether the tokens come from a button, where each token is exactly one argument.

    `from_button` sets it, except for a button with named values. Parsing then treats each token as quoted,
    and expects English keywords.
    """
    line: str = ""
    """Everything that was typed, including the command's name; empty for a button or a form.

    `split_command` sets it. The command handler recognises typed text by it, and the parser reads it as a
    whole.
    """
    named: Mapping[str, str] = field(default_factory=dict)
    """Values by parameter name that come from a parsed sentence or a proposal's button.

    `from_names` sets them, and parsing reads them through `by_name`. Unlike in a form's `fields`, a missing
    value clears nothing.
    """

    @property
    def follows_colon(self) -> bool:
        """Whether a colon follows the command's name, which marks the rest as free text: “update: We met”."""
        return self.line.rstrip().removesuffix(self.source).rstrip().endswith(":")

    @classmethod
    def from_text(cls, source: str, line: str = "") -> Args:
        """Splits typed text into tokens. A quoted passage is one token, without its quotation marks."""
        matches = list(_TOKEN.finditer(source))
        words = tuple(_unquote(m.group()).strip(_INVISIBLE_CHARACTERS) for m in matches)
        return cls(words, source, tuple(m.start() for m in matches), line=line)

    @classmethod
    def from_button(cls, *tokens: str) -> Args:
        """Returns the arguments of a pressed button. Each is one token, whatever it contains.

        After `NAMED_VALUES_MARKER` they are names and values instead, as `to_button` writes them.
        """
        if tokens[:1] == (NAMED_VALUES_MARKER,):
            names = tokens[1::2]
            values = tokens[2::2]
            return cls.from_form(dict(zip(names, values, strict=False)))
        starts: list[int] = []
        offset = 0
        for token in tokens:
            starts.append(offset)
            offset += len(token) + 1
        return cls(tokens, " ".join(tokens), tuple(starts), pressed=True)

    @classmethod
    def from_form(cls, fields: Mapping[str, str]) -> Args:
        """Returns the arguments of a submitted form.

        The fields of a `Ranking` are joined into one value, such as "a > c = d ? b".
        """
        if BY_NAME_FIELD in fields:
            return cls.from_names({name: value for name, value in fields.items() if name != BY_NAME_FIELD})
        return cls(fields=_join_rankings(fields))

    @classmethod
    def from_names(cls, values: Mapping[str, str]) -> Args:
        """Returns arguments with these values, keyed by parameter name."""
        return cls(named=values)

    @property
    def by_name(self) -> Mapping[str, str]:
        """The values that came with their parameters' names: a form's `fields`, or else `named`."""
        return self.fields or self.named

    def to_fields(self) -> dict[str, str]:
        """Returns the hidden fields with which a form sends these values again."""
        return {**self.named, BY_NAME_FIELD: "yes"} if self.named else dict(self.fields)

    def to_button(self) -> tuple[str, ...]:
        """Returns the arguments with which a button sends these arguments again."""
        if not self.by_name:
            return self.tokens
        return (NAMED_VALUES_MARKER, *chain.from_iterable(self.to_fields().items()))

    def is_quoted(self, index: int) -> bool:
        """Whether a token was typed in quotation marks, or comes from a button."""
        return self.pressed or self.source[self.starts[index]] in _QUOTATION_MARKS

    def raw_token(self, index: int) -> str:
        """Returns a token as it was typed, with its quotation marks and the whitespace after it."""
        end = self.starts[index + 1] if index + 1 < len(self.starts) else len(self.source)
        return self.source[self.starts[index] : end]

    def raw_text(self, indexes: range) -> str:
        """Returns the tokens at these indexes as they were typed, as one text."""
        return "".join(map(self.raw_token, indexes)).strip().strip(_INVISIBLE_CHARACTERS)

    def split_lines(self, start: int) -> list[range]:
        """Returns one range of token indexes for each typed line, beginning with the token `start`."""
        if start >= len(self.tokens):
            return []
        raw_tokens = ((index, self.raw_token(index)) for index in range(start, len(self.tokens) - 1))
        # Only a line break after a token counts, not one inside a quoted passage.
        breaks = (index + 1 for index, raw in raw_tokens if _LINE_END.search(raw, len(raw.rstrip())))
        return [range(first, stop) for first, stop in pairwise((start, *breaks, len(self.tokens)))]

    def select(self, indexes: Iterable[int], passages: Mapping[int, str]) -> Args:
        """Returns new arguments with the tokens at these indexes, in this order.

        `passages` maps an index to a text that replaces that token and counts as quoted.
        """
        tokens = []
        raw_tokens = []
        starts = []
        offset = 0
        for index in indexes:
            tokens.append(passages.get(index, self.tokens[index]))
            if index in passages:
                raw_token = f"“{passages[index]}” "
            else:
                raw_token = self.raw_token(index).removesuffix(" ") + " "
            raw_tokens.append(raw_token)
            starts.append(offset)
            offset += len(raw_token)
        return Args(tuple(tokens), "".join(raw_tokens), tuple(starts), line=self.line)

    def text_from(self, index: int) -> str:
        """Returns everything from token `index` on as it was typed.

        A single token loses its quotation marks.
        """
        if index >= len(self.tokens):
            return ""
        if index == len(self.tokens) - 1:
            return self.tokens[index]
        return self.source[self.starts[index] :].strip()

    def __bool__(self) -> bool:
        """Whether there is any token or named value."""
        return bool(self.tokens or self.by_name)


def _join_rankings(fields: Mapping[str, str]) -> dict[str, str]:
    """Replaces the fields "name#option", each with that option's rank, by one field "name"."""
    other_fields = {name: text for name, text in fields.items() if "#" not in name}
    rankings: dict[str, dict[str, str]] = {}
    for field_name, rank in fields.items():
        name, mark, option = field_name.partition("#")
        if mark:
            rankings.setdefault(name, {})[option] = rank.strip()
    return other_fields | {name: _format_ranking(ranks) for name, ranks in rankings.items()}


def _format_ranking(ranks: Mapping[str, str]) -> str:
    """Formats the options' ranks as "a > c = d ? b": a is first, c and d tie, and b has no opinion.

    An option whose rank is not a valid number gets `INVALID_RANK_PREFIX`, and is refused later.
    """
    no_opinion = [option for option, rank in ranks.items() if rank == NO_OPINION]
    by_rank: dict[int, list[str]] = {}
    invalid: list[str] = []
    for option, rank in ranks.items():
        if re.fullmatch(r"0*[1-9][0-9]{0,5}", rank):  # from 1 to 999999
            by_rank.setdefault(int(rank), []).append(option)
        elif rank not in ("", NO_OPINION):
            invalid.append(f"{INVALID_RANK_PREFIX}{option}")
    places = [" = ".join(by_rank[rank]) for rank in sorted(by_rank)]
    order = " > ".join([*places, *invalid])
    return f"{order} {NO_OPINION} {' '.join(no_opinion)}" if no_opinion else order


def _unquote(token: str) -> str:
    return token[1:-1].strip() if token[0] in _QUOTATION_MARKS and re.fullmatch(_QUOTED, token) else token


def split_command(text: str) -> tuple[str, Args]:
    """Splits typed text into its first word, in lower case, and the arguments after it.

    A text above `MAX_LINE_LENGTH` is not split: the word is empty, and only `Args.line` is set.
    """
    if len(text) > MAX_LINE_LENGTH:
        return "", Args(line=text)
    word, *rest = text.split(maxsplit=1) or [""]
    source = _FRENCH_COLON.sub("", "".join(rest).strip())
    return word.casefold(), Args.from_text(source, text)
