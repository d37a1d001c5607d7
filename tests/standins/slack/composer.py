"""What Slack's composer makes of a typed message: its `text` in mrkdwn, and the same words as rich text."""

import re
from collections.abc import Iterator
from itertools import groupby

from .shapes import Json

_AUTOLINKED = re.compile(
    r"<[^<>\n]*>"
    r"|(?P<url>https?://[^\s<>|]*[^\s<>|.,;:!?)*_~`”»])"
    r"|(?<![\w.+-])(?P<email>[a-zA-Z0-9][\w.+-]*@[\w-]+(?:\.[\w-]+)*\.[a-z]{2,})"
)
_CODE_BLOCK = re.compile(r"```(.+?)```\n?", re.DOTALL)
_ITEM = re.compile(r"(?P<indent>(?: {4})*)(?:[•◦▪]|(?P<number>\d{1,3})\.) (?P<words>.+)")
_QUOTE = "&gt; "
_SPAN = re.compile(
    r"<(?P<tag>[^<>\n]+)>"
    r"|(?<!\w):(?P<emoji>[a-z_+-][a-z0-9_+-]*):(?::skin-tone-(?P<tone>[2-6]):)?"
    r"|(?<![^\W_])(?P<mark>[*_~`])(?=\S)(?P<inner>(?:<[^<>\n]*>|(?!(?P=mark))[^<\n])+)(?<=\S)(?P=mark)(?![^\W_])"
)
_STYLES = {"*": "bold", "_": "italic", "~": "strike", "`": "code"}


def compose(mrkdwn: str) -> Json:
    """The `text` and the `blocks` of a message. One without words has no blocks."""
    text = _AUTOLINKED.sub(_write_link, mrkdwn)
    if not text.strip():
        return {"text": text}
    return {"text": text, "blocks": [{"type": "rich_text", "elements": list(_build_parts(text))}]}


def _write_link(found: re.Match[str]) -> str:
    if found["email"]:
        return f"<mailto:{found['email']}|{found['email']}>"
    return f"<{found['url']}>" if found["url"] else found[0]


def _build_parts(text: str) -> Iterator[Json]:
    for number, passage in enumerate(_CODE_BLOCK.split(text)):
        if number % 2:
            elements = list(_build_spans(passage, {}, has_styles=False))
            yield {"type": "rich_text_preformatted", "elements": elements, "border": 0}
        else:
            for kind, lines in groupby(passage.splitlines(keepends=True), _classify):
                yield _build_part(kind, list(lines))


def _classify(line: str) -> tuple[str, int]:
    """The kind of part that a line belongs to, and the indent of a list."""
    if item := _ITEM.match(line):
        return "ordered" if item["number"] else "bullet", len(item["indent"]) // 4
    return "quote" if line.startswith(_QUOTE) else "section", 0


def _build_part(kind: tuple[str, int], lines: list[str]) -> Json:
    """A section includes the line break before the next part. Lists and quotations leave it out."""
    style, indent = kind
    if style == "section":
        return _build_section("".join(lines))
    if style == "quote":
        words = "".join(line.removeprefix(_QUOTE) for line in lines).removesuffix("\n")
        return _build_section(words) | {"type": "rich_text_quote"}
    items = [item for line in lines if (item := _ITEM.match(line))]
    sections = [_build_section(item["words"]) for item in items]
    part = {"type": "rich_text_list", "style": style, "indent": indent, "border": 0, "elements": sections}
    offset = int(items[0]["number"] or 1) - 1
    return part | ({"offset": offset} if offset > 0 else {})


def _build_section(words: str) -> Json:
    return {"type": "rich_text_section", "elements": list(_build_spans(words, {}))}


def _build_spans(words: str, style: Json, *, has_styles: bool = True) -> Iterator[Json]:
    styled = {"style": style} if style else {}
    start = 0
    for span in _SPAN.finditer(words):
        if not (has_styles or span["tag"]):
            continue
        if span.start() > start:
            yield {"type": "text", "text": _unescape(words[start : span.start()])} | styled
        start = span.end()
        if span["tag"]:
            yield _build_tag(span["tag"]) | styled
        elif span["emoji"]:
            tone = {"skin_tone": int(span["tone"])} if span["tone"] else {}
            yield {"type": "emoji", "name": span["emoji"]} | tone
        else:
            inner_style = style | {_STYLES[span["mark"]]: True}
            yield from _build_spans(span["inner"], inner_style, has_styles=span["mark"] != "`")
    if start < len(words):
        yield {"type": "text", "text": _unescape(words[start:])} | styled


def _build_tag(tag: str) -> Json:
    """Rich text has only the ids of people, channels and groups, never their names."""
    target, _, label = tag.partition("|")
    if target.startswith("@"):
        return {"type": "user", "user_id": target[1:]}
    if target.startswith("#"):
        return {"type": "channel", "channel_id": target[1:]}
    if target.startswith("!subteam^"):
        return {"type": "usergroup", "usergroup_id": target.partition("^")[2]}
    if target.startswith("!"):
        return {"type": "broadcast", "range": target[1:]}
    link = {"type": "link", "url": _unescape(target)}
    return link | ({"text": _unescape(label)} if label else {})


def _unescape(mrkdwn: str) -> str:
    """Slack escapes only these three characters."""
    return mrkdwn.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&")
