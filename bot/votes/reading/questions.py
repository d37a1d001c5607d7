"""Parses the question for a new vote: “vote Buy a bandsaw?”.

The command `vote` casts a ballot, and `motion` starts a vote. If a question follows “vote”, the sender gets
the form of `motion`.
"""

import re

from bot.args import Args, split_command
from bot.commands.command import Takes
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.domain.typed_words import split_normalised
from bot.reading.forms import list_unknown_flags, read_as_form, read_flag_values
from bot.reading.intents import Intent
from bot.reading.line import Line
from bot.reading.wishes import match_wishes, read_introduced_text
from bot.views import NO_OPINION
from bot.votes.choices import build_motion_reader
from bot.votes.new_votes import list_vote_offers
from bot.votes.reading.ballots import read_ballot

_QUESTION_MARK_AFTER_TEXT = re.compile(r"\S\s?\?")


def read_new_vote(line: Line) -> Intent | None:
    """Opens the form of a new vote, for “vote Buy a saw?” and for “start a vote on the fees”."""
    return _read_question(line) or _read_topic(line)


def _read_question(line: Line) -> Intent | None:
    """Reads the question after “vote”. Returns None if the line is a ballot or only asks about a vote."""
    word, args = split_command(line.text)
    if not _QUESTION_MARK_AFTER_TEXT.search(args.source) or not _is_vote_command(word, line):
        return None
    is_marked = args.follows_colon and args.source[:1].isalpha()
    if not is_marked and (_is_ballot(args, line) or _asks_about_vote(args, line)):
        return None
    return read_motion(args, line)


def _read_topic(line: Line) -> Intent | None:
    """Reads the topic after “a vote on”, and shows the line above the form.

    The words after “a vote” are seldom the question as it should be asked, so they only fill the form.
    """
    topic_start = _find_topic_start(line)
    if topic_start is None or read_introduced_text(line):  # “start a vote: Raise the fees?”
        return None
    topic = line.text[line.words[topic_start - 1].end :].strip()
    request = read_introduced_text(Line(f"{line.text_between(range(topic_start))}: {topic}", line.fitter))
    if request is None or request.command != "motion":
        return None
    values = dict(request.args.named)
    values["group"] = values.get("group") or _find_default_group(line)
    return read_as_form("motion", values, line.text)


def _find_topic_start(line: Line) -> int | None:
    """Returns the index of the word after “VERB a … vote on”, or None if the line begins otherwise."""
    words = line.folded_words
    verb_index = next((index for index, word in enumerate(line.plain_words) if word), len(words))
    article_index = verb_index + 1
    if article_index >= len(words) or words[article_index] not in line.vocabulary.words("single"):
        return None
    vote_words = line.vocabulary.words("vote")
    noun_index = next((i for i in range(article_index, len(words)) if words[i] in vote_words), len(words))
    topic_start = noun_index + 1
    if topic_start < len(words) and words[topic_start] in line.vocabulary.words("small"):
        topic_start += 1
    return topic_start if topic_start < len(words) else None


def read_motion(args: Args, line: Line) -> Intent:
    """Opens the form of a new vote, with the group, the question and the settings in `args`."""
    group_word_count = 0
    if args.tokens[0].islower():  # a capital letter begins the question, even if the word is a group's name
        group_word_count = line.fitter.names[Takes.GROUP].count_name_words(args.tokens)
    values = _read_values(args.raw_text(range(group_word_count, len(args.tokens))), line)
    group = " ".join(args.tokens[:group_word_count]) or values.get("group") or _find_default_group(line)
    command = line.ctx.commands["motion"]
    if list_unknown_flags(command, args, line.fitter.registry.keywords):
        flag_values = read_flag_values(command, args, line)
        return read_as_form("motion", {**values, "group": group, **flag_values}, line.text)
    form_args = Args.from_names({**values, "group": group, OPEN_FORM_FIELD: "yes"})
    return Intent("motion", form_args, is_certain=line.is_addressed)


def _read_values(text: str, line: Line) -> dict[str, str]:
    """Returns the values for `motion` in a text that does not begin with the group."""
    text_intent = read_introduced_text(line)
    if text_intent and "secret" in text_intent.args.named:  # as in “vote secret: Buy a saw?”
        return dict(text_intent.args.named)
    # The plenary (the group of all members) fills the group parameter for now, so that a group's name at the
    # beginning of the question stays part of the question.
    args = Args.from_text(f"{line.ctx.tx.groups.plenary.slug} {text}")
    values, _ = line.fitter.assign_words(line.ctx.commands["motion"], args)
    return {**values, "group": ""}


def _is_vote_command(word: str, line: Line) -> bool:
    command, _ = line.fitter.registry.resolve(word, Args())
    return command is not None and command.name == "vote"


def _is_ballot(args: Args, line: Line) -> bool:
    """Whether the arguments are a vote's number, a choice, or both.

    A ballot may have a question mark in its ranking or its reason.
    """
    words = split_normalised(args.source)
    if not words or (len(words) == 1 and not words[0].isalpha()):  # “vote 12?”
        return True
    if len(words) == 1 and build_motion_reader(line.ctx).read(words[0], is_whole_answer=False).choice:
        return True  # also if no vote is open
    is_numbered = words[0].isdecimal()
    if is_numbered and NO_OPINION in args.tokens[:-1]:  # a ranking without an opinion on b: “12 a > c ? b”
        return True
    choice_line = line.before_reason or line
    without_question_marks = choice_line.text.replace("?", "").replace("¿", "")
    return read_ballot(Line(without_question_marks, line.fitter)) is not None


def _asks_about_vote(args: Args, line: Line) -> bool:
    """Whether the line only asks how a vote is going: “vote 12 still open?”."""
    words = split_normalised(args.source)
    # These word classes have words such as “when”, “the”, “is”, “vote”, “closes” and “ok”.
    filler_words = line.vocabulary.words("asking", "small", "it", "vote", "deadline", "acknowledging")
    # For each command, this has the word indexes of each keyword rule that matches the line.
    matches = match_wishes(line, line.vocabulary.command_patterns)
    keywords = {
        line.folded_words[index]
        for name in ("vote", "votes", "result")
        for indexes in matches.get(name, ())
        for index in indexes
    }
    return all(word.isdecimal() or word in filler_words or word in keywords for word in words)


def _find_default_group(line: Line) -> str:
    """Returns the slug of the group for a vote among everybody, if the sender can start one, or else "".

    In a channel that follows a group, it is always "".
    """
    ctx = line.ctx
    offers = () if ctx.followed_group() else list_vote_offers(ctx.tx, ctx.actor)
    return next((offer.group.slug for offer in offers if offer.is_for_everybody), "")
