"""The parameters that votes and polls share, and the functions that read a request's question.

A form has separate inputs for the question and its options. In typed text, the options can follow the
question, as in “Lunch? pizza, salad”. `ctx.raw_values` has each argument as it was written, before names such
as a group's are looked up.
"""

import re

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.domain.refusal import blame_parameter, phrase
from bot.domain.text_limits import check_length
from bot.domain.typed_words import split_normalised
from bot.domain.votes.drafts import MAX_QUESTION_LENGTH
from bot.domain.votes.poll_lines import split_poll
from bot.votes.date_options import read_dates
from bot.votes.options import read_option_names
from bot.votes.poll_wording import split_question

_POLL_COMMANDS = ("poll", "askgroup", "editpoll", "edit-recurring-poll")
QUESTION_PARAM = Param(
    "question", Takes.LINE, "Question", hint="Ask a yes/no question, or add options below."
)
OPTIONS_PARAM = Param(
    "options",
    Takes.LINES,
    "Options",
    optional=True,
    hint="Enter one option per line. Leave blank for a yes/no question.",
)
DEADLINE_PARAM = Param(
    "closes",
    Takes.MOMENT,
    "Closes",
    optional=True,
    keyword="closes",
    is_deadline=True,
    hint="Leave blank to use the default deadline for this type of vote.",
)


_TRAILING_OPTIONS = re.compile(r"\?\s+\w[^.:!?]*$")
"""Matches options after a question, as in “Where? Rome, Lima”, but not a sentence that follows it."""
_TRAILING_NUMBERS = re.compile(r"\?\s(?:[^.:!?]|[.:]\d)+$")
"""The same with the punctuation of prices and times: “Which fee? £10.00, £12.50”."""


def ends_with_options(ctx: Context, question: str) -> bool:
    """Whether a list follows the question mark. With “10.00” or “18:00” in it, each option needs a number."""
    if _TRAILING_OPTIONS.search(question):
        return True
    _, options = split_poll(question, ctx.l10n.vocabulary.words("or"))
    if not (options and _TRAILING_NUMBERS.search(question)):
        return False
    return all(any(map(str.isdecimal, option)) for option in options) or bool(read_dates(ctx, options))


def read_question_strictly(ctx: Context) -> tuple[str, tuple[str, ...]]:
    """Returns the question, and its options only if they are clearly listed.

    Unlike `read_question`, it does not split “Tea or coffee?”, because yes or no can answer that.
    """
    question = check_question(ctx)
    is_typed = "question" in ctx.raw_values and not ctx.request.args.fields  # a form has an input for options
    if is_typed and ends_with_options(ctx, question):
        return read_question(ctx)
    return question, read_option_names(ctx)


@blame_parameter("question")
def check_question(ctx: Context) -> str:
    """Returns the question as it will be stored. Refuses one that is too long for a ballot."""
    too_long = phrase("The question is too long ({length} characters). The limit is {limit}.")
    remedy = phrase("Shorten the text, and link to a document for the details.")
    return check_length(ctx.text("question"), MAX_QUESTION_LENGTH, too_long, remedy)


def read_question(ctx: Context) -> tuple[str, tuple[str, ...]]:
    """Returns the request's question and options.

    If no options were given separately, it looks for them in the question: “Lunch? pizza, salad”.
    """
    question = check_question(ctx)
    options = read_option_names(ctx)
    if ctx.command.name == "poll" and is_group_name_in_question(ctx, question):
        question = f"{ctx.raw_values['group']} {question}"
    if options:
        return question, options
    if ctx.command.name in _POLL_COMMANDS:
        # Unlike `split_poll`, this does not mistake a remark after a yes-or-no question for options.
        return split_question(ctx, question)
    return split_poll(question, ctx.l10n.vocabulary.words("or"))


def is_group_name_in_question(ctx: Context, question: str) -> bool:
    """Whether the text that was parsed as the group's name is also the beginning of the question.

    For example, “Training needs?” is parsed as the group “Training” and the question “needs?”.
    """
    name = ctx.raw_values.get("group", "")
    vocabulary = ctx.l10n.vocabulary
    first_words = split_normalised(question)[:1]
    # “on” opens a question in French, but also goes on in “Training on Friday?”.
    question_openers = vocabulary.words("asking", "yes or no") - vocabulary.words("small")
    # The name is capitalised, and the rest begins in lower case with a word that cannot open a question.
    continues_sentence = name[:1].isupper() and question_openers.isdisjoint(first_words)
    is_one_of_two = not vocabulary.words("or").isdisjoint(first_words) and question.startswith(first_words)
    if not (
        name and question[:1].islower() and (continues_sentence or is_one_of_two)
    ):  # “training or racing?”
        return False
    # If punctuation follows the name, as in “Training: needs?”, the name is not a part of the question.
    args = ctx.request.args
    if args.named:  # the values come from a parsed sentence or a button
        return name[-1].isalnum()
    # `args.line` is the whole text as it was typed.
    first_word = question.split(maxsplit=1)[0]
    return f"{name} {first_word}" in args.line
