"""Reads a typed line: a command as in the help, or the same in plain words.

Something is changed only if every word has a meaning. Otherwise the answer shows information or asks.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from bot.commands.context import Command, Context, Takes
from bot.commands.leftovers import split_leftovers
from bot.commands.parsing import place_words
from bot.commands.registry import Registry
from bot.domain.meetings.meetings import Attendance
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import fold_text
from bot.domain.votes.ballots import number_with_stamp
from bot.domain.votes.remarks import is_discussed, shorten_comment
from bot.facts.questions import Question
from bot.reading.answers import read_answer, read_text_answer, recall_question
from bot.reading.ballots import (
    ask_to_confirm,
    find_answered_vote,
    guess_choice,
    is_awaited,
    is_choice_in,
    read_asked_ballot,
    read_ballot,
    read_comment,
    read_thread_answer,
    show_named_vote,
)
from bot.reading.line import LONGEST_READ, OPENING, Line
from bot.reading.sense import FREE, NUMBERED, Meant, Sense, put_deadline_last
from bot.reading.wishes import (
    ask_to_move,
    guess_wish,
    list_offers,
    read_question,
    read_text,
    read_wish,
)
from bot.requests import Args, split_command
from bot.votes.remarks import find_discussed_vote, find_place

_OPENING = (*OPENING, "#", "@", "<")


def read_command(line: Line, sense: Sense) -> Meant | None:
    """The command, if every word fits. Polite words around it and one wrong letter are ignored."""
    for text in dict.fromkeys((line.text, _strip_courtesy(line, sense))):
        word, args = split_command(text)
        for verb in _list_verbs(word, line, sense):
            command, rest = sense.registry.resolve(verb, args)
            if command and sense.fits(command, rest):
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
    if whole and kept[-1] + 1 < len(line.words) and not (command and _has_text(command)):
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
    named = [param for param in command.params if param.takes in (Takes.GROUP, Takes.NUMBER, Takes.MEETING)]
    if any(
        param.takes is Takes.NUMBER and sense.is_spelt_number(values.get(param.name, "")) for param in named
    ):
        return meant  # there is no vote “½”
    numbered = [param for param in command.params if param.name in NUMBERED and param.name in values]
    if command.reads or not all(sense.accepts(command, param, values[param.name]) for param in numbered):
        return None
    values, rest = split_leftovers(sense.ctx, command, values, left)
    given = [param for param in command.params if values.get(param.name)]
    wrong = [param for param in given if not sense.accepts(command, param, values[param.name])]
    if (rest and (wrong or not given)) or any(
        param.takes in (*FREE, Takes.MOMENT) and not param.after for param in wrong
    ):
        return None
    known = all(sense.accepts(command, param, values[param.name]) for param in named if param.name in values)
    return meant if known else None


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


_CODE = re.compile(r"\W*([A-HJ-NP-Z2-9]{5}[-–—][A-HJ-NP-Z2-9]{5})\W*", re.IGNORECASE)
"""An invitation code, pasted alone."""
_RECEIPT = re.compile(r"\W*([A-Z0-9]{4}(?:[-–—][A-Z0-9]{4}){2})\W*", re.IGNORECASE)
"""The receipt of a vote, pasted alone."""
_SAYS_SOMETHING = re.compile(r"\w|[\U0001f000-\U0001ffff]")
"""A word or a picture, not only signs."""
SURELY = (read_ballot, read_invitation, read_text, read_wish)
"""In this order, because a ballot is shorter than a text, and a text may contain any words."""


def read_line(said: str, ctx: Context, registry: Registry) -> Meant:
    """The command and its arguments. Raises a refusal if several are equally likely."""
    sense = Sense(ctx, registry)
    line = put_deadline_last(Line(said, ctx), sense)
    question = recall_question(ctx)
    if found := _read_courtesy(line, question):
        return found
    if said.lstrip().startswith(">"):  # a quotation, as in mails
        return show_named_vote(line, sense) or ask_what_is_meant(line, sense)
    if found := read_thread_answer(said, ctx):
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
    ctx, registry = sense.ctx, sense.registry
    ask_to_move(line, sense)
    exact = read_command(line, sense)
    if exact and question.text and _reads_as_prose(line, exact, sense):
        exact = None
    if len(said) > LONGEST_READ:
        found = exact or read_text(line, sense) or read_text_answer(said, line, question)
        return found or read_comment(line, sense) or split_command(said)
    is_complete = exact and (exact[1].tokens or not registry.commands[exact[0]].params)
    if not is_complete and (
        found := read_answer(line, question) or read_asked_ballot(line, question.vote, ctx)
    ):
        return found
    if exact and not (line.is_unclear and may_be_a_question(exact, sense)):
        told = read_text(line, sense) if not any(map(line.is_quoted, range(len(line.words)))) else None
        return told if told and told[0] == exact[0] else exact  # “poll in Training: …”
    mistaken = read_attendance(line, sense) or read_wrong_value(line, sense) or read_question(line, sense)
    if mistaken and not question.text:
        return mistaken
    # Spelling mistakes are corrected only if the words make no sense as they are.
    lines = (line, Line(line.text, ctx, mended=True))
    ways = [(way, one) for one in lines for way in SURELY]
    found = next((meant for way, one in ways if (meant := way(one, sense))), None)
    found = found or read_text_answer(said, line, question) or mistaken
    if found := found or read_comment(Line(said, ctx), sense) or exact:
        return found
    if refused := read_refusable(line, sense):
        return refused
    unsure = (
        (way, one) for way in (ask_to_confirm, guess_wish, show_named_vote, guess_choice) for one in lines
    )
    return next((meant for way, one in unsure if (meant := way(one, sense))), None) or ask_what_is_meant(
        line, sense
    )


def _reads_as_prose(line: Line, meant: Meant, sense: Sense) -> bool:
    """Whether a sentence only begins like a command with a text: “Note that the course is full”."""
    is_quoted = any(map(meant[1].is_quoted, range(len(meant[1].tokens))))
    is_sentence = line.text[:1].isupper() and len(meant[1].tokens) > 2 and not is_quoted
    return is_sentence and meant[0] != "update" and _has_text(sense.registry.commands[meant[0]])


def ask_what_is_meant(line: Line, sense: Sense) -> Meant:
    """Offers the commands that the line may ask for. Without any, the answer says that the first word is
    unknown.
    """
    wished = list_offers(line, sense)
    if not wished or len(line.words) < 2:
        return split_command(line.text)
    refusal = Refusal("I do not understand that.", remedy=phrase("Did you mean one of these?"))
    for name, said in (*wished, ("help", ())):
        verb = sense.ctx.speech.name("verb", name)
        refusal.offer(phrase("{name}", name=" ".join((verb, *said))), name, *said)
    raise refusal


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
    return read_thread_answer(said, ctx) or _read_short_ballot(said, ctx, registry) or _read_remark(said, ctx)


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
