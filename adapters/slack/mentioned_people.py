"""Finds the people whom a request mentions, and writes their names into it.

Slack sends only the id of a mentioned person, or a user name such as “kq1987” after a slash command. The core
gets <@U123|Ana_Reyes>, so that it can store a name even if that person has never used Plenary.
"""

import re
from collections.abc import Mapping
from dataclasses import replace

from adapters.chat.json_fields import to_single_word
from bot.args import Args, split_command
from bot.domain.expecting import expect
from bot.domain.prose import ProseLine
from bot.requests import Request

_MENTION = re.compile(r"<@(?P<user>\w+)(?P<pipe>\\?\|)(?P<label>[^<>]*)>")
"""A mention with a label, such as `<@U123|kq1987>`. In a Markdown table, the pipe is escaped.

The value of a user picker has no pipe, so it does not match and is left alone.
"""


def list_mentioned_users(request: Request) -> list[str]:
    """Returns the user ids of the mentioned people, each once.

    It searches the values of a form (`args.fields`) and the text of a typed message (`written`).
    """
    texts = list(request.args.fields.values())
    if request.written:
        texts += [request.written.line, *(line.plain_text for line in request.written.lines)]
    return list(dict.fromkeys(mention["user"] for text in texts for mention in _MENTION.finditer(text)))


def insert_names(request: Request, names: Mapping[str, str]) -> Request:
    """Returns the request with each mention labelled from `names`, which maps user ids to names.

    A mention keeps its label if `names` has no name for it.
    """
    if request.args.fields:  # the values of a form
        fields = {name: _label_mentions(text, names) for name, text in request.args.fields.items()}
        return replace(request, args=Args.from_form(fields))
    # A typed message has its text twice: as one plain `line`, and as formatted `lines`.
    written = expect(request.written)
    line = _label_mentions(written.line, names)
    lines = tuple(_label_mentions_in_line(prose_line, names) for prose_line in written.lines)
    command, args = split_command(line)
    return replace(request, command=command, args=args, written=replace(written, line=line, lines=lines))


def _label_mentions_in_line(line: ProseLine, names: Mapping[str, str]) -> ProseLine:
    return replace(line, runs=tuple(replace(run, text=_label_mentions(run.text, names)) for run in line.runs))


def _label_mentions(text: str, names: Mapping[str, str]) -> str:
    def write_mention(mention: re.Match[str]) -> str:
        label = to_single_word(names.get(mention["user"], "")) or mention["label"]
        return f"<@{mention['user']}{mention['pipe']}{label}>"

    return _MENTION.sub(write_mention, text)
