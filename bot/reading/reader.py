"""Reads a typed line: a command as in the help, or the same in plain words.

Something is changed only if every word has a meaning. Otherwise the answer shows information or asks.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from bot.commands.context import Command, Context, Takes
from bot.commands.fitting import FREE, NUMBERED, Sense
from bot.commands.leftovers import split_leftovers
from bot.commands.line import LONGEST_READ, OPENING, Line
from bot.commands.parsing import place_words
from bot.commands.registry import Registry
from bot.domain.meetings.meetings import Attendance
from bot.domain.profiles import Kind
from bot.domain.refusal import Refusal
from bot.domain.spelling import fold_text
from bot.domain.votes.ballots import number_with_stamp
from bot.domain.votes.remarks import is_discussed, shorten_comment
from bot.facts.questions import Question
from bot.reading.answers import read_answer, read_text_answer, recall_question
from bot.reading.ballots import (
    ask_to_confirm,
    find_named_vote,
    is_choice_in,
    read_asked_ballot,
    read_ballot,
    read_comment,
)
from bot.reading.deadlines import put_deadline_last
from bot.reading.guesses import SURE, Guess
from bot.reading.wishes import ask_to_move, read_likely_wish, read_question, read_text, read_wish
from bot.requests import Args, Meant, split_command
from bot.votes.remarks import find_discussed_vote, find_place
from bot.votes.replies import find_answered_vote, is_awaited, read_reply

LONGEST_WISH = 9
"""A line with more words after a command that takes a text is that text."""
_OPENING = (*OPENING, "#", "@", "<")


def read_command(line: Line, sense: Sense) -> Meant | None:
    """The command, if every word fits. Polite words around it and one wrong letter are ignored."""
    plain = _strip_courtesy(line, sense)
    for text in dict.fromkeys((line.text, plain)):
        word, args = split_command(text)
        for verb in _list_verbs(word, line, sense):
            command, rest = sense.registry.resolve(verb, args)
            # “find pumps please”; the name of one's own organisation is no courtesy there
            is_search = command and command.reads and _has_text(command) and not line.organisations
            if command and sense.fits(command, rest) and not (is_search and text != plain):
                return command.name, rest
    return None


def _list_verbs(word: str, line: Line, sense: Sense) -> Iterator[str]:
    yield word
    if word not in line.vocabulary.known:
        near = sorted(sense.registry.verbs.find_near(word.strip(".,:;!?")))
        if len({sense.registry.resolve(verb, Args())[0] for verb in near}) == 1:
            yield near[0]


def _strip_courtesy(line: Line, sense: Sense) -> str:
    """The line without polite words at its ends. A free text keeps its end."""
    kept = [at for at, word in enumerate(line.plain) if word]
    if not kept:
        return line.text
    start, end = line.words[kept[0]].start, len(line.text)
    command, _ = sense.registry.resolve(*split_command(line.text[start:]))
    whole = len(line.text) <= LONGEST_READ
    if (
        whole
        and kept[-1] + 1 < len(line.words)
        and not (command and _has_text(command) and not command.reads)
    ):
        end = line.words[kept[-1] + 1].start
    while start and line.text[start - 1] in _OPENING:
        start -= 1
    return line.text[start:end].strip(" ,;–-")


def _has_text(command: Command) -> bool:
    return any(param.takes in FREE for param in command.params)


def may_be_a_question(meant: Meant, sense: Sense) -> bool:
    """Whether a question mark at the end may be for the bot, and not part of a text for others."""
    command, args = sense.registry.resolve(*meant)
    if command is None or command.reads or not _has_text(command):
        return False
    if args.tokens[:1] and args.tokens[0].isdecimal():  # “comment 1 …”, though French asks “Comment ?”
        return False
    if any(param.name == "question" for param in command.params):
        return False
    return not any(args.is_quoted(at) for at in range(len(args.tokens)))


def read_refusable(line: Line, sense: Sense) -> Meant | None:
    """A command as in the help with a wrong value or words too many, so that its answer can explain that."""
    meant = split_command(line.text)
    command, args = sense.registry.resolve(*meant)
    if command is None:
        return None
    values, left = place_words(command, args, sense.registry.keywords, sense.names)
    numbered = [param for param in command.params if param.name in NUMBERED and param.name in values]
    if not all(sense.accepts(command, param, values[param.name]) for param in numbered):
        return None
    values, rest = split_leftovers(sense.ctx, command, values, left)
    given = [param for param in command.params if values.get(param.name)]
    wrong = [param for param in given if not sense.accepts(command, param, values[param.name])]
    is_sentence = any(not param.after for param in wrong) and len(line.words) > 3 and not line.has_quotes
    takes_anything = any(param.takes in (*FREE, Takes.MOMENT) and not param.after for param in wrong)
    return None if is_sentence or takes_anything or (rest and (wrong or not given)) else meant


def read_invitation(line: Line, sense: Sense) -> Meant | None:
    """An invitation in which the organisation does not come first: “invite Ana Reyes from Harbour Aid”."""
    text = _strip_courtesy(line, sense)
    command, _ = sense.registry.resolve(*split_command(text))
    if command is None or command.name != "invite" or len(line.organisations) != 1:
        return None
    named = line.organisations[0]
    small = line.vocabulary.words("small")
    start = line.text.index(text) + len(text.split(maxsplit=1)[0])
    verb = sum(word.end <= start for word in line.words)
    parts = []
    for places in (range(verb, named.places.start), range(named.places.stop, len(line.words))):
        said = [at for at in places if line.plain[at]]
        while said and line.said[said[-1]] in small and line.text[line.words[said[-1]].start - 1] != ".":
            said.pop()
        while said and line.said[said[0]] in small:
            said.pop(0)
        parts.append(line.between(said))
    person = " ".join(filter(None, parts))
    return (command.name, Args.from_form({"organisation": named.value, "name": person})) if person else None


def read_attendance(line: Line, sense: Sense) -> Meant | None:
    """“Attend online” without the number of the meeting, for which the form asks."""
    command, args = sense.registry.resolve(*split_command(_strip_courtesy(line, sense)))
    if command is None or command.name != "attend":
        return None
    words, ctx = fold_text(" ".join(args.tokens)), sense.ctx
    how = next((key for key in Attendance if words in ctx.list_spellings("attendance", key)), "")
    is_answer = how or words in ctx.list_spellings("choice", "yes")
    return (command.name, Args.from_form({"how": how})) if is_answer else None


_NAMED = (Takes.GROUP, Takes.ORGANISATION, Takes.MEETING)


def read_wrong_value(line: Line, sense: Sense) -> Meant | None:
    """The command, if only its date cannot be read, or only a name before a keyword, “#1” or quoted texts.

    Words such as “approve” and “Decision 4” after an unknown group are no ballot.
    """
    meant = split_command(line.text)
    command, args = sense.registry.resolve(*meant)
    if command is None:
        return None
    values, left = place_words(command, args, sense.registry.keywords, sense.names)
    given = [param for param in command.params if param.name in values]
    wrong = [p for p in given if values[p.name] and not sense.accepts(command, p, values[p.name])]
    has_rest = any(p.after or p.takes is Takes.NUMBERED for p in given)
    has_texts = len(args.tokens) > 1 and all(map(args.is_quoted, range(1, len(args.tokens))))
    is_named = (has_rest or has_texts) and all(p.takes in _NAMED for p in wrong)
    is_dated = all(p.after not in ("", "from") and p.takes is Takes.MOMENT for p in wrong)
    return meant if wrong and not left and (is_named or is_dated) else None


_STEPPED = ("correct", "discussion", "group", "note", "seat")
"""Commands that begin with no number, and explain a wrong word themselves."""


def read_wrong_word(line: Line, sense: Sense) -> Meant | None:
    """A command that changes something by its number, with one wrong word: “tiebreak 2 abstain”.

    Its texts must be quoted or begin with a capital, because “cancel two of the sessions” is a sentence.
    """
    meant = split_command(line.text)
    command, args = sense.registry.resolve(*meant)
    if command is None or command.reads or command.name == "vote" or len(line.words) < 2:
        return None
    is_step = command.name in ("group", "seat") and len(args.tokens) == 2
    if not (is_step or line.vocabulary.write_digits(line.said)[1].replace(".", "").isdecimal()):
        return None
    values, left = place_words(command, args, sense.registry.keywords, sense.names)
    given = [param for param in command.params if values.get(param.name)]
    if left or not given or not (given[0].takes is Takes.NUMBER or command.name in _STEPPED):
        return None
    wrong = [param for param in given if not sense.accepts(command, param, values[param.name])]
    is_set_off = line.has_quotes or all(values[p.name][0].isupper() for p in given if p.takes in FREE)
    return meant if is_set_off and [p.takes for p in wrong] in ([Takes.NUMBER], [Takes.WORD]) else None


_CODE = re.compile(r"\W*([A-HJ-NP-Z2-9]{5}[-–—][A-HJ-NP-Z2-9]{5})\W*", re.IGNORECASE)
"""An invitation code, pasted alone."""
_RECEIPT = re.compile(r"\W*([A-Z0-9]{4}(?:[-–—][A-Z0-9]{4}){2})\W*", re.IGNORECASE)
"""The receipt of a vote, pasted alone."""
_STRAW = re.compile(r"^\s*straw[ -](?=poll\b)", re.IGNORECASE)
_SAYS_SOMETHING = re.compile(r"\w|[\U0001f000-\U0001ffff]")
"""A word or a picture, not only signs."""
SURELY = (read_ballot, read_invitation, read_text, read_wish)
"""In this order, because a ballot is shorter than a text, and a text may contain any words."""


def read_line(said: str, ctx: Context, registry: Registry) -> Meant:
    """The command and its arguments. Raises a refusal if several are equally likely."""
    sense = Sense(ctx, registry)
    line = put_deadline_last(Line(_STRAW.sub("", said), ctx), sense)
    question = recall_question(ctx)
    if found := _read_courtesy(line, question):
        return found
    if said.lstrip().startswith(">"):  # a quotation, as in mails
        raise Guess(line, said).ask()
    if ctx.request.answers and not line.is_unclear and (found := read_reply(said, ctx)):
        return found
    for command, pattern in (("link", _CODE), ("receipt", _RECEIPT)):
        if code := pattern.fullmatch(said):
            return command, Args.from_button(re.sub(r"[–—]", "-", code[1]).upper())
    return _read_sentence(said, line, question, sense)


def _read_courtesy(line: Line, question: Question) -> Meant | None:
    """The answer to words that are only polite, or only acknowledge a message."""
    known, words = line.vocabulary, [*filter(None, line.plain)]
    is_noted = line.ctx.request.conversation.personal or not line.ctx.request.answers
    if words and not (is_noted and known.is_phrase("acknowledging", words)):
        return None
    if known.is_phrase("declining", line.said) and (found := read_answer(Line("no", line.ctx), question)):
        return found
    greets = None in known.blank_phrases("greeting", line.said)
    return ("thanks" if _SAYS_SOMETHING.search(line.text) and not greets else "home"), Args()


def _read_sentence(said: str, line: Line, question: Question, sense: Sense) -> Meant:
    ask_to_move(line, sense)
    exact = read_command(line, sense)
    told = None if line.has_quotes and exact else read_text(line, sense)
    if (
        exact
        and len(line.words) > 1
        and _is_only_text(exact, sense)
        and (told or _is_sentence(said, line, exact, question))
    ):
        return (
            told
            or read_wish(line, sense)
            or read_text_answer(said, line, question)
            or _guess(said, line, sense)
        )
    if not (exact and (exact[1].tokens or not sense.registry.commands[exact[0]].params)) and (
        answer := read_answer(line, question) or read_asked_ballot(line, question.vote, line.ctx)
    ):
        return answer
    if exact and not (line.is_unclear and may_be_a_question(exact, sense)):
        return told if told and told[0] == exact[0] else exact  # “poll in Training: …”
    mistaken = read_attendance(line, sense) or read_wrong_value(line, sense) or read_question(line, sense)
    if mistaken and not question.text:
        return mistaken
    # Spelling mistakes are corrected only if the words make no sense as they are.
    lines = (line, Line(line.text, line.ctx, mended=True)) if len(said) <= LONGEST_READ else ()
    found = next((meant for one in lines for way in SURELY if (meant := way(one, sense))), told)
    found = found or read_text_answer(said, line, question) or mistaken or read_comment(said, line.ctx)
    return found or exact or _guess(said, line, sense)


def _is_only_text(meant: Meant, sense: Sense) -> bool:
    """Whether the command takes all words as one text, so that any sentence with this first word fits it."""
    command, args = sense.registry.commands[meant[0]], meant[1]
    values, _ = place_words(command, args, sense.registry.keywords, sense.names)
    given = [param for param in command.params if param.name in values]
    return len(given) == 1 and given[0].takes in FREE and not given[0].after and not args.is_quoted(0)


def _is_sentence(said: str, line: Line, meant: Meant, question: Question) -> bool:
    """Whether a line only begins like a command: “update my address”, “Note that the course is full”."""
    if question.text and meant[0] != "update" and said[0].isupper() and len(line.words) > 3:
        return True
    is_set_off = line.is_separated(1) or (
        meant[0] != "update" and said[0].islower() and meant[1].source[0].isupper()
    )
    is_short = len(line.words) <= LONGEST_WISH and not is_set_off
    intention = Guess(line, said).find_best(SURE) if is_short else ""
    is_text = meant[0] in ("update", "contact", "decide")
    return intention not in (
        "",
        "news" if is_text else "",
        f"/{meant[0]}",
        *{meant[0]} - {"contact", "report"},
    )


def _guess(said: str, line: Line, sense: Sense) -> Meant:
    """Raises the question of what is meant, unless the answer can show it or say what is wrong."""
    if line.has_odd_number and (refused := read_refusable(line, sense)):
        return refused
    if refused := read_wrong_word(line, sense):
        return refused
    guess = Guess(line, said)
    best = guess.find_best()
    if shown := _guess_vote(line, guess) or read_likely_wish(line, sense, guess.find_command()):
        return shown
    is_command = len(line.words) < 3 or line.has_quotes or guess.find_best(SURE) in ("", "other")
    if refused := (read_refusable(line, sense) if is_command else None) or guess.find_unknown_name():
        return refused
    if guess.may_be_news and (best == "news" or len(said) > LONGEST_READ):
        return "preview-update", Args.from_form({"text": said})
    is_unknown = not best and len(line.words) < 3 and not any(map(line.vocabulary.is_known, line.said))
    if is_unknown and sense.registry.resolve(*split_command(said))[0] is None:
        return split_command(said)  # the answer offers similar commands
    raise guess.ask()


def _guess_vote(line: Line, guess: Guess) -> Meant | None:
    """Asks if the line is clearly a choice. Otherwise shows the vote that it is about."""
    best, named = guess.find_best(), find_named_vote(line)
    has_options = bool(line.vote and named and named.rule.kind is not Kind.MOTION)
    ask_to_confirm(line, loosely=best == "ballot" or has_options)
    if best != "ballot" and guess.may_be_news:
        return None
    is_short = line.vote and len(line.words) < MOST_WORDS and not guess.find_best(SURE)
    if named and (best in ("ballot", "vote", "votes") or is_short):
        return "vote", Args.from_button(number_with_stamp(named))
    is_unknown = line.votes and best in ("ballot", "vote")
    return ("vote", Args.from_button(line.vote.value)) if line.vote and is_unknown else None


MOST_WORDS = 5
"""A longer line is for the other people."""
MOST_OF_A_CHOICE = 2


def read_overheard(said: str, ctx: Context, registry: Registry) -> Meant | None:
    """What people say to each other means for us, if anything. This includes edits of earlier comments."""
    place = find_place(ctx)
    known = ctx.tx.remarks.find_by_message(place) if place else None
    if known:
        return (
            ("reword", Args.from_button(str(known.id), shorten_comment(said)))
            if said.strip()
            else ("unsay", Args.from_button(str(known.id)))
        )
    reply = None if Line(said, ctx).is_unclear else read_reply(said, ctx)
    return reply or _read_short_ballot(said, ctx, registry) or _read_remark(said, ctx)


def _read_remark(said: str, ctx: Context) -> Meant | None:
    """A comment under a vote. A choice alone may answer anything there."""
    vote = find_discussed_vote(ctx) if ctx.request.message and said.strip() else None
    if vote is None or not is_discussed(vote):
        return None
    line = Line(said, ctx)
    if len(line.words) <= MOST_OF_A_CHOICE and is_choice_in(vote, line, ctx):
        return None
    return "comment", Args.from_button(number_with_stamp(vote), shorten_comment(said))


def _read_short_ballot(said: str, ctx: Context, registry: Registry) -> Meant | None:
    """A ballot: “vote 12 yes” anywhere, or “yes” under a vote from somebody who has not voted yet."""
    line = Line(said, ctx)
    is_named = line.votes and line.vote is not None
    is_answer = not line.numbers and is_awaited(find_answered_vote(ctx), ctx)
    if len(line.words) > MOST_WORDS or not (is_named or is_answer):
        return None
    try:
        command, args = read_line(said, ctx, registry)
    except Refusal:
        return None
    return (command, args) if command == "vote" and len(args.tokens) > 1 else None
