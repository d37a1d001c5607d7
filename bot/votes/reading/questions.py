"""Reads the question for a new vote: “vote Buy a bandsaw?”."""

from __future__ import annotations

import re

from bot.commands.command import Takes
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.domain.typed_words import split_normalised
from bot.reading.forms import list_unknown_flags, read_as_form, read_flag_values
from bot.reading.intents import Intent
from bot.reading.line import Line
from bot.reading.wishes import match_wishes, read_introduced_text
from bot.requests import Args, split_command
from bot.views import NO_OPINION
from bot.votes.choices import build_motion_reader
from bot.votes.new_votes import list_offers
from bot.votes.reading.ballots import read_ballot

_ASKS = re.compile(r"\S\s?\?")


def read_new_question(line: Line) -> Intent | None:
    """The form of a new vote, unless the line is a ballot or only names a vote."""
    word, args = split_command(line.text)
    if not _ASKS.search(args.source) or not _is_vote(word, line):
        return None
    is_marked = args.follows_colon and args.source[:1].isalpha()
    if not is_marked and (_is_ballot(args, line) or _asks_plenary(args, line)):
        return None
    return read_motion(args, line)


def read_motion(args: Args, line: Line) -> Intent:
    """The form of a new vote, with the group, the question and the settings in `args`."""
    count = line.fitter.names[Takes.GROUP].count_name_words(args.tokens) if args.tokens[0].islower() else 0
    values = _read_values(args.raw_text(range(count, len(args.tokens))), line)
    group = " ".join(args.tokens[:count]) or values.get("group") or _find_everybody(line)
    if list_unknown_flags(line.ctx.commands["motion"], args, line.fitter.registry.keywords):
        choices = read_flag_values(line.ctx.commands["motion"], args, line)
        return read_as_form("motion", {**values, "group": group, **choices}, line.text)
    return Intent(
        "motion", Args.from_names({**values, "group": group, OPEN_FORM_FIELD: "yes"}), line.is_addressed
    )


def _read_values(text: str, line: Line) -> dict[str, str]:
    wish = read_introduced_text(line)
    if wish and "secret" in wish.args.named:
        return dict(wish.args.named)
    # Some group has to come first, because the name of another may begin the question.
    args = Args.from_text(f"{line.ctx.tx.groups.plenary.slug} {text}")
    return {**line.fitter.assign_words(line.ctx.commands["motion"], args)[0], "group": ""}


def _is_vote(word: str, line: Line) -> bool:
    command = line.fitter.registry.resolve(word, Args())[0]
    return command is not None and command.name == "vote"


def _is_ballot(args: Args, line: Line) -> bool:
    """Whether it is a vote's number, a choice, or both. A ranking or a reason may have a question mark."""
    words = split_normalised(args.source)
    if len(words) < 2 and not "".join(words).isalpha():
        return True
    if len(words) == 1 and build_motion_reader(line.ctx).read(words[0], is_whole_answer=False).choice:
        return True  # also if no vote is open
    is_numbered = words[0].isdecimal()
    if is_numbered and NO_OPINION in args.tokens[:-1]:
        return True
    choice = line.before_reason or line
    return read_ballot(Line(choice.text.replace("?", "").replace("¿", ""), line.fitter)) is not None


def _asks_plenary(args: Args, line: Line) -> bool:
    """Whether it only asks how a vote is going: “vote 12 still open?”."""
    words = split_normalised(args.source)
    own = line.vocabulary.words("asking", "small", "it", "vote", "deadline", "acknowledging")
    wished = match_wishes(line, line.vocabulary.command_patterns)
    asking = {
        line.folded_words[at]
        for name in ("vote", "votes", "result")
        for one in wished.get(name, ())
        for at in one
    }
    return all(word.isdecimal() or word in own or word in asking for word in words)


def _find_everybody(line: Line) -> str:
    """Outside the channel of a group, a question is for everybody where everybody votes."""
    ctx = line.ctx
    offers = () if ctx.followed_group() else list_offers(ctx.tx, ctx.actor)
    return next((offer.group.slug for offer in offers if offer.is_for_everybody), "")
