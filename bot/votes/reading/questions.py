"""Reads the question for a new vote: “vote Buy a bandsaw?”."""

from __future__ import annotations

from bot.commands.command import Takes
from bot.commands.proposals import EDIT
from bot.domain.typed_words import split_texts
from bot.reading.line import Line
from bot.reading.readings import Reading
from bot.reading.wishes import read_text
from bot.requests import Args, split_command
from bot.votes.choices import build_motion_reader
from bot.votes.new_votes import list_offers
from bot.votes.reading.ballots import find_likely_vote

_SHORTEST = 3
"""Words of a question that begins in lower case. “vote pizza?” may be a ballot."""


def read_new_question(line: Line) -> Reading | None:
    """The form of a new vote, unless the words may be a ballot or a question for Plenary."""
    word, args = split_command(line.text)
    if "?" not in args.source or not _is_vote(word, line):
        return None
    count = line.fitter.names[Takes.GROUP].measure(args.tokens) if args.tokens[0].islower() else 0
    text = args.join(range(count, len(args.tokens)))
    if not (args.follows_colon and text[:1].isalpha()) and not _is_for_others(text, line):
        return None
    values = _read_values(text, line)
    group = " ".join(args.tokens[:count]) or values.get("group") or _find_everybody(line)
    return Reading("motion", Args.from_names({**values, "group": group, EDIT: "yes"}), line.is_addressed)


def _read_values(text: str, line: Line) -> dict[str, str]:
    wish = read_text(line)
    if wish and "secret" in wish.args.named:
        return dict(wish.args.named)
    # Some group has to come first, because the name of another may begin the question.
    args = Args.from_text(f"{line.ctx.tx.groups.plenary.slug} {text}")
    return {**line.fitter.place(line.ctx.commands["motion"], args)[0], "group": ""}


def _is_vote(word: str, line: Line) -> bool:
    command = line.fitter.registry.resolve(word, Args())[0]
    return command is not None and command.name == "vote"


def _is_for_others(text: str, line: Line) -> bool:
    """Whether it begins like a sentence of its own, or has words that say nothing about Plenary's votes."""
    words = split_texts(text)
    if not words or words[0].isdecimal():
        return False
    is_choice = bool(build_motion_reader(line.ctx).read(words[0], alone=False).choice)
    is_about_plenary = all(word.isdecimal() or line.vocabulary.is_word(word) for word in words[is_choice:])
    if not text.lstrip("¿ ")[:1].islower():
        return not (is_about_plenary and (is_choice or len(words) == 1))
    if is_choice or is_about_plenary or len(words) < _SHORTEST or not line.is_addressed:
        return False
    return find_likely_vote(line, may_be_only=False) is None


def _find_everybody(line: Line) -> str:
    """Outside the channel of a group, a question is for everybody where everybody votes."""
    ctx = line.ctx
    offers = () if ctx.followed_group() else list_offers(ctx.tx, ctx.actor)
    return next((offer.group.slug for offer in offers if offer.is_for_everybody), "")
