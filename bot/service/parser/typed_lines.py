"""Reads a typed line: as the answer to a question, as a command, or else with guesses.

Only a certain reading can change something. Any other needs confirmation.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from dataclasses import replace

from bot.commands.command import Command, Takes
from bot.commands.context import Context
from bot.commands.fitting import FREE, Attempt, Fitter
from bot.commands.forms import name_act, name_form
from bot.commands.proposals import EDIT
from bot.commands.registry import Registry
from bot.commands.rich_text import shape_words
from bot.domain.profiles import Secrecy
from bot.domain.text_limits import LONGEST_ARGUMENT
from bot.facts.votes import list_open_votes
from bot.groups.reading import read_under_notice, read_under_update
from bot.home.cards.impossible import explain_impossible
from bot.home.reading.guesses import Guess, offer_without_opening
from bot.home.reading.labels import read_label
from bot.meetings.reading import read_new_date
from bot.people.reading import read_invitation
from bot.people.start_codes import START_LINE
from bot.reading import commands, wishes
from bot.reading.line import LONGEST_READ, Line
from bot.reading.readings import Reading, Understood
from bot.requests import PROPOSE, Args, split_command
from bot.service.parser.alternatives import add_alternatives
from bot.service.parser.short_answers import (
    read_courtesy,
    read_short_answer,
    read_spoken_label,
    read_text_answer,
    read_thanks,
)
from bot.views import Button
from bot.votes.reading import ballots
from bot.votes.reading.deadlines import put_deadline_last
from bot.votes.reading.questions import read_new_question
from bot.votes.reading.replies import read_comment, read_reply

_PASTED = {
    "start-code": START_LINE,
    "link": re.compile(r"\W*([A-HJ-NP-Z2-9]{5}[-–—][A-HJ-NP-Z2-9]{5})\W*", re.IGNORECASE),
    "receipt": re.compile(r"\W*([A-Z0-9]{4}(?:[-–—][A-Z0-9]{4}){2})\W*", re.IGNORECASE),
}
"""Codes that people paste without their command."""
_STRAW = re.compile(r"^\s*straw[ -](?=poll\b)", re.IGNORECASE)
Reader = Callable[[Line], Understood | None]
_PLAIN_WORDS: tuple[Reader, ...] = (
    ballots.read_ballot,
    read_invitation,
    wishes.read_text,
    wishes.read_wish,
)
"""In this order, because a ballot is shorter than a text, and a text may contain any words."""
_POSTING = ("update", "preview-update")
_SHORTEST_STATEMENT = 4
_LONGEST_WISH = 9
"""In words. After `/wg`, a longer line that begins with a command is never taken for another wish."""


def read_line(typed: str, ctx: Context, registry: Registry) -> Understood:
    line = put_deadline_last(Line(_STRAW.sub("", typed), Fitter(ctx, registry)))
    guess = Guess(line, typed)
    understood = _read_words(typed, line, guess)
    if isinstance(understood, Reading) and understood.is_certain:
        if not _is_asked(understood, line):
            return understood
        understood = replace(understood, is_certain=False)
    return _offer_to_post(understood, line, guess)


def _is_asked(reading: Reading, line: Line) -> bool:
    """Whether the line has a question mark that is in none of the command's texts or links."""
    command = line.ctx.commands.get(reading.command)
    if "?" not in line.text or command is None or command.reads:
        return False
    values = line.fitter.place(command, reading.args)[0]
    written = (one for one in command.params if one.takes in (*FREE, Takes.LINK) and not one.options)
    return not any("?" in values.get(param.name, "") for param in written)


def _offer_to_post(understood: Understood, line: Line, guess: Guess) -> Understood:
    """Whatever else the words may mean, they can be posted or found, unless they only ask about Plenary."""
    if line.ctx.request.unasked or line.ctx.request.is_edit or _may_reveal_choice(understood, line):
        return understood
    if not isinstance(understood, Reading):
        return add_alternatives(understood, guess.offer_as_news(), line.ctx.speeches)
    command = line.ctx.commands.get(understood.command)
    is_answered = line.is_question and command and command.answers_questions and not command.searches
    if understood.command in _POSTING or (is_answered and not guess.has_topic):
        return understood
    others = understood.others or (guess.offer_instead_of(command) if command else ())
    search = guess.offer_search() if command and command.reads and not command.searches else ()
    return replace(understood, others=(*others, *guess.offer_as_news(), *search))


def _may_reveal_choice(understood: Understood, line: Line) -> bool:
    """Whether it may be a ballot in a secret vote. The buttons of the last answer are stored."""
    ctx = line.ctx
    if isinstance(understood, Reading):
        names = {understood.command}
    else:
        names = {button.command for button in understood.view.buttons}
    if not any(ctx.commands[name].casts for name in names & ctx.commands.keys()):
        return False
    return any(vote.rule.secrecy is not Secrecy.OPEN for vote in list_open_votes(ctx.tx))


def _read_words(typed: str, line: Line, guess: Guess) -> Understood:
    ctx = line.ctx
    if understood := read_under_notice(typed, ctx) or read_courtesy(line):
        return understood
    if typed.lstrip().startswith(">"):  # a quotation, as in mails
        return read_text_answer(typed, line) or guess.ask()
    if ctx.request.answers and not line.is_unclear and (understood := read_reply(typed, ctx)):
        return understood
    for command, pattern in _PASTED.items():
        if code := pattern.fullmatch(typed):
            return Reading(command, Args.from_button(re.sub(r"[–—]", "-", code[1]).upper()), is_certain=True)
    if understood := read_new_question(line):
        return understood
    exact = commands.read_command(line)
    is_name = exact is not None and not exact.args.tokens and len(typed.split()) == len(line.words) == 1
    if exact and is_name and not ctx.question.no:  # only a proposal's label comes before a command's name
        return Reading(exact.command.name, exact.args, is_certain=True)
    is_bare = exact is None or (not exact.args.tokens and bool(exact.command.params))
    return (
        read_new_date(line)
        or (read_short_answer(line) if is_bare else None)
        or read_label(line)
        or (_read_exact(typed, line, exact, guess) if exact else None)
        or _read_sentence(typed, line, guess)
    )


def _read_exact(typed: str, line: Line, exact: Attempt, guess: Guess) -> Understood | None:
    """A line in which every word has a place in the command that it begins with, unless it asks Plenary."""
    if _may_ask_plenary(line, exact):
        return None
    if not line.has_quotes and (wish := wishes.read_text(line)):  # “poll in Training: …”
        is_same = wish.command == exact.command.name
        if is_same and commands.is_marked(line, exact):
            return replace(wish, is_certain=True)
        if is_same or exact.is_only_text:
            return _keep_opening(wish, typed, line)
    reading = Reading(exact.command.name, exact.args, commands.is_marked(line, exact))
    if _asks_for_something_else(line, exact, guess):
        likelier = _read_sentence(typed, line, guess, as_command=False)
        if isinstance(likelier, Reading) and likelier.command == exact.command.name and not likelier.args:
            return replace(reading, is_certain=False, others=likelier.others)  # its form would lose the words
        return _offer_command_too(likelier, line, exact)
    is_whole = reading.is_certain and (line.is_addressed or set(exact.command.required) <= set(exact.given))
    if is_whole or not exact.args.tokens:
        return reading
    if _is_statement(line, exact, guess) and (news := read_text_answer(typed, line) or _post(guess)):
        return _offer_command_too(news, line, exact)
    if commands.is_one_sentence(line, exact):
        whole = Args.from_names({exact.given[0].name: typed})
        may_be_command = reading.command in _POSTING and line.text[:1].islower()
        others = offer_without_opening(line, "", exact.args.source) if may_be_command else ()
        return replace(reading, args=whole, others=others)
    return reading


def _post(guess: Guess) -> Reading | None:
    return guess.read_as_news() if guess.can_post else None


def _keep_opening(wish: Understood, typed: str, line: Line) -> Understood:
    """Unless it is certain, “tell Training that …” is proposed whole."""
    if not isinstance(wish, Reading) or wish.is_certain or "text" not in wish.args.named:
        return wish
    if wish.command not in _POSTING and line.is_separated(1):  # “decision: …” only names the command
        return wish
    group = wish.args.named["group"]
    others = offer_without_opening(line, group, line.split_text()[1]) if wish.command in _POSTING else ()
    return replace(wish, args=Args.from_names({**wish.args.named, "text": typed}), others=others)


def _asks_for_something_else(line: Line, exact: Attempt, guess: Guess) -> bool:
    """Whether the examples know the line as another wish: “update my time zone”."""
    name = exact.command.name
    is_unused = not exact.command.is_offered(line.ctx.tx)
    if (is_unused or (commands.is_loose(line, exact) and guess.asks_for_command)) and guess.contradicts(name):
        return True
    if not exact.is_only_text or commands.has_marks(line, exact) or line.is_separated(1):
        return False
    is_short = 1 + exact.command.reads < len(line.words) <= _LONGEST_WISH and "\n" not in line.text
    return is_short and guess.outweighs(name, fits=True) and guess.sure != "news"


def _is_statement(line: Line, exact: Attempt, guess: Guess) -> bool:
    """Whether it reads as one sentence, of which the command's word is a part: “Name tags are printed”."""
    is_written_so = line.text[:1].isupper() and exact.args.tokens[0][:1].islower()
    if not is_written_so or len(line.words) < _SHORTEST_STATEMENT or line.is_question:
        return False
    is_plain = not line.has("personal") and guess.certain != exact.command.name
    return is_plain or guess.may_be_news or bool(line.ctx.question.text) or not _may_run(line, exact)


def _may_run(line: Line, exact: Attempt) -> bool:
    return exact.command.is_open_to(line.ctx.actor)


def _may_ask_plenary(line: Line, exact: Attempt) -> bool:
    """Whether a question may be for Plenary, and not part of a text for others: “update on training?”."""
    if not line.is_unclear or exact.command.reads or not exact.free_texts or line.has_quotes:
        return False
    if line.is_separated(1) or exact.command.takes_question or (line.is_addressed and not exact.is_only_text):
        return False
    is_numbered = "".join(exact.args.tokens[:1]).isdecimal()  # “comment 1 …”, though French asks “Comment ?”
    return not is_numbered and exact.args.tokens[0].islower()


def _offer_command_too(understood: Understood, line: Line, exact: Attempt) -> Understood:
    """Adds the button that leads to the proposal of the command which the line begins with."""
    ctx = line.ctx
    if not isinstance(understood, Reading):
        return understood
    typed = line.text
    for words in (exact.values[param.name] for param in exact.given if param.shaped):
        head, found, tail = typed.rpartition(words)
        typed = f"{head}{shape_words(ctx, words)}{tail}" if found else typed
    if not _may_run(line, exact) or len(typed) > LONGEST_ARGUMENT:
        return replace(understood, is_certain=False)
    button = Button(_name_command(exact.command, ctx), PROPOSE, (typed,))
    return replace(understood, is_certain=False, others=(button, *understood.others))


def _name_command(command: Command, ctx: Context) -> str:
    """The label of its button, unless that is one word such as “Preview”, which needs the form's title."""
    act = name_act(command, ctx.speech)
    return act if " " in act else name_form(command, ctx.speech)


def _read_sentence(typed: str, line: Line, guess: Guess, *, as_command: bool = True) -> Understood:
    """A line that is no command as it is. `as_command`, it may be one with a mistake."""
    is_prose = _is_written_as_sentence(line) and guess.may_be_news and not guess.asks_for_command
    wrong_value = commands.read_wrong_value(line) if as_command and not is_prose else None
    mistaken = _read_attempt(line, wrong_value) or (wishes.read_question(line) if as_command else None)
    if mistaken and (mistaken.is_certain or not line.ctx.question.text):
        return mistaken
    wished = _read_plain_words(typed, line, guess)
    answer = None if wished and (line.is_addressed or line.is_unclear) else read_text_answer(typed, line)
    if answer and not (isinstance(wished, Reading) and wished.command in ("update", answer.command)):
        if wished:
            return _offer_wish_too(answer, wished, line)
        if answer.command == "preview-update" or not guess.asks_for_command:
            return replace(answer, others=guess.offer_commands())
    understood = wished or mistaken or read_comment(typed, line.ctx) or read_under_update(typed, line.ctx)
    return understood or (_read_mistake(line, guess) if as_command else None) or _guess(typed, line, guess)


def _read_plain_words(typed: str, line: Line, guess: Guess) -> Understood | None:
    """A wish in which every word has a place. Spelling is corrected only if it has none as typed."""
    if len(typed) > LONGEST_READ:
        return _try_readers(line, typed, (wishes.read_text,))
    wished = _try_readers(line, typed) or read_thanks(line)
    wished = wished or _try_readers(Line(line.text, line.fitter, mended=True), typed)
    command = line.ctx.commands.get(wished.command) if isinstance(wished, Reading) else None
    if command is None:
        return wished
    if command.searches and sum(map(bool, line.plain)) > 3 and guess.sure != command.name:
        return None  # “I am looking for the report of Training”
    is_about_meeting = any(param.takes is Takes.MEETING for param in command.params)
    return None if is_about_meeting and guess.means_call and guess.contradicts(command.name) else wished


def _try_readers(line: Line, typed: str, readers: Sequence[Reader] = _PLAIN_WORDS) -> Understood | None:
    for read in readers:
        if understood := read(line):
            return _keep_opening(understood, typed, line) if read is wishes.read_text else understood
    return None


def _offer_wish_too(answer: Reading, wished: Understood, line: Line) -> Understood:
    """After a request for a text, “we are away until Friday” may be that text. A ballot is none."""
    if not isinstance(wished, Reading) or line.ctx.commands[wished.command].answers_questions:
        return wished
    label = _name_command(line.ctx.commands[wished.command], line.ctx)
    values = Args.from_names({**wished.args.named, EDIT: "yes"})
    return replace(answer, others=(Button(label, wished.command, values.to_button(), form=True),))


def _read_attempt(line: Line, attempt: Attempt | None) -> Reading | None:
    if attempt is None:
        return None
    reading = Reading(attempt.command.name, attempt.args, commands.is_marked(line, attempt))
    is_unknown_group = any(param.leads_text for param in attempt.wrong)
    if is_unknown_group and len(text := shape_words(line.ctx, attempt.args.source)) <= LONGEST_ARGUMENT:
        whole = Args.from_names({"text": text}).to_button()
        return replace(reading, others=(line.ctx.button("It is all text", "preview-update", *whole),))
    return reading


def _is_written_as_sentence(line: Line) -> bool:
    is_long = len(line.words) > _SHORTEST_STATEMENT
    return line.text[:1].isupper() and is_long and not (line.has_quotes or line.is_addressed)


def _read_mistake(line: Line, guess: Guess) -> Understood | None:
    """A command whose answer can say what is wrong with it, unless the line is more likely something else."""
    refusable = None if _is_written_as_sentence(line) else commands.read_refusable(line)
    is_overruled = guess.contradicts if len(line.words) < 3 else guess.outweighs
    return (
        _read_attempt(line, refusable if line.has_odd_number or line.has_quotes else None)
        or _read_attempt(line, commands.read_wrong_word(line))
        or _guess_vote(line, guess)
        or _read_attempt(line, refusable if refusable and not is_overruled(refusable.command.name) else None)
    )


def _guess_vote(line: Line, guess: Guess) -> Understood | None:
    if guess.numbers_are_dates:
        return None
    return ballots.guess_vote(line, guess.certain, may_be_news=guess.may_be_news)


def _guess(typed: str, line: Line, guess: Guess) -> Understood:
    wish = guess.sure if line.is_unclear or line.has("personal") else guess.certain
    if answer := read_spoken_label(line) or explain_impossible(wish, typed, line.ctx):
        return answer
    is_known = line.attempt or line.people or any(map(line.vocabulary.is_word, line.texts))
    if len(line.words) < 3 and not is_known and not guess.sure and not line.is_unclear:
        return Reading(*split_command(typed))  # the answer offers similar commands
    return guess.find_unknown_name() or guess.read() or guess.ask()
