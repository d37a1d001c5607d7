"""Parses typed text as the answer to a question: yes, no, a polite phrase, or a text.

An answer can also be the label of a button, which `button_labels.py` recognises.

`ctx.last_question` describes Plenary's last private message. If that is a proposal (a request to confirm the
sender's own last line), `question.proposed` is the button that accepts it, and `question.no` the one that
declines it. Once the proposal has expired, `question.no` is None and `awaits_confirmation` is false.
`question.vote` is set if the message has the buttons of a ballot. Earlier notifications may still have open
questions too.

Strings such as "agreeing" name word classes in `bot/locales/*.toml`. `line.content_words` are the words
without polite ones and emoji.

A parser returns an `Intent` (a command with its arguments), a `Reply` or None. `answer_proposal` presses a
button at once, whereas `read_as_press` asks for confirmation first. `question.accepts_typed_yes` is false for
a proposal that has expired, erases something or has no main button.
"""

import re
from collections.abc import Sequence
from dataclasses import replace

from bot.args import Args
from bot.commands.context import Context
from bot.domain.spelling import fold_text
from bot.facts.questions import NEVER_MIND_BUTTON, Question, find_question
from bot.reading.intents import Intent, ParseResult, answer_proposal, read_as_press
from bot.reading.line import Line
from bot.requests import Reply
from bot.service.parser.button_labels import find_no_update_button, list_questions, read_label
from bot.service.parser.conversations import offer_awaited_reply, read_awaited_reply
from bot.service.parser.last_questions import find_replied_card
from bot.service.parser.message import Message
from bot.views import Actions, Button, Card, Element, Strong, Style, Text
from bot.votes.cards.proposals import propose_ballot, remind_to_press
from bot.votes.choices import build_motion_reader
from bot.votes.reading.ballots import find_asked_vote, list_lone_choices, read_asked_ballot

_WORD_OR_EMOJI = re.compile(r"\w|[\U0001f000-\U0001ffff]")
_MAX_POLITE_WORDS = 4
"""How many polite words or emoji may surround a short answer."""
_MAX_LABEL_WORDS = 8
_MAX_QUESTION_WORDS = 12
"""A longer text that ends with a question mark may still be an update."""


def read_courtesy(line: Line) -> ParseResult | None:
    """Parses a line that is only polite, or only acknowledges a message. “ok” accepts a proposal."""
    if not _is_only_courtesy(line):
        return None
    vocabulary = line.vocabulary
    question = line.ctx.last_question
    words = line.content_words
    if vocabulary.is_phrase("declining", line.folded_words) and question.no:  # “no thanks”
        return answer_proposal(question.no)
    agrees = vocabulary.is_phrase("agreeing", words) and not line.text.endswith("?")
    if agrees and (question.proposed or question.awaits_confirmation):
        return _read_yes_or_no(line, "yes")
    thumb = _find_yes_or_no(line) if not words and question.accepts_typed_yes else ""  # 👍 or 👎
    if thumb:
        return _read_yes_or_no(line, thumb)
    if line.has_phrase("greeting") or not _WORD_OR_EMOJI.search(line.text):
        return Intent("home", Args())
    return Intent("thanks", Args(), alternatives=offer_awaited_reply(line.text, line.ctx))


def _is_only_courtesy(line: Line) -> bool:
    """Whether the line has nothing but polite words, a greeting or an acknowledgement such as “ok”."""
    words = line.content_words
    if not words:
        return True
    # `plain_words` has None in place of each polite word.
    begins_politely = line.plain_words[0] is None
    if begins_politely and _are_addressees(line, words):
        return True
    request = line.ctx.request
    # `answers` refers to the message of Plenary that the text replies to.
    is_reply_in_channel = request.answers and not request.conversation.personal
    return not is_reply_in_channel and line.vocabulary.is_phrase("acknowledging", words)


def _are_addressees(line: Line, words: Sequence[str]) -> bool:
    """Whether the words after a greeting only say whom it is for: “good morning all”."""
    return line.has_phrase("greeting") and line.vocabulary.words("everything").issuperset(words)


def read_quotation(message: Message) -> ParseResult | None:
    """Parses a line that begins with “>”. It quotes somebody, so it is never a command."""
    if not message.text.lstrip().startswith(">"):
        return None
    return read_text_answer(message.text, message.line) or message.guess.ask_for_meaning()


def read_short_answer(message: Message) -> ParseResult | None:
    """Parses a private line that is only the label of a button, a yes, a no or a choice in a vote."""
    if _is_command(message):
        return None
    line = message.line
    ctx = line.ctx
    word_count = len(line.content_words)
    polite_word_count = len(line.words) - word_count
    is_long = word_count > _MAX_LABEL_WORDS or polite_word_count > _MAX_POLITE_WORDS
    if is_long or line.text.endswith("?") or not ctx.request.conversation.personal:
        return None
    yes_or_no = _find_yes_or_no(line)
    if not yes_or_no:
        return read_label(line) or read_asked_ballot(line)
    question = ctx.last_question
    if question.awaits_confirmation and not question.vote:
        return _read_yes_or_no(line, yes_or_no)
    no_update_button = find_no_update_button(line) if yes_or_no == "no" else None
    if no_update_button:
        return read_as_press(no_update_button)
    if question.proposed or question.vote:
        return _ask_which_question(line)
    return read_awaited_reply(line.text, ctx) or _ask_which_question(line)


def _is_command(message: Message) -> bool:
    """Whether the line is a complete command, or the bare name of one.

    While a proposal awaits its answer, a bare “join” may mean its *Join* button instead.
    """
    match = message.match
    if match is None:
        return False
    is_complete = bool(match.args.tokens) or not match.command.params
    is_bare_name = len(message.text.split()) == len(message.line.words) == 1
    return is_complete or (is_bare_name and not message.ctx.last_question.awaits_confirmation)


def _find_yes_or_no(line: Line) -> str:
    """Returns "yes" or "no" if that is all the line says, otherwise ""."""
    if line.mentions_voting or line.numbers:
        return ""
    if line.vocabulary.is_phrase("agreeing", line.content_words):
        return "yes"
    reader = build_motion_reader(line.ctx)  # the choices of a motion include yes and no
    choice = reader.read(line.answer_text, must_be_plain=True, correct_typos=False).choice
    return choice if choice in ("yes", "no") else ""


def _read_yes_or_no(line: Line, yes_or_no: str) -> ParseResult | None:
    """Applies a typed yes or no to the pending proposal.

    If a word is not enough, as for a ballot, an erasure or a form, it tells the sender to press the button.
    """
    ctx = line.ctx
    question = ctx.last_question
    if yes_or_no == "no" and question.no:
        return answer_proposal(question.no)
    if question.accepts_typed_yes and question.proposed:
        return answer_proposal(question.proposed)
    if not question.awaits_confirmation:
        return _ask_which_question(line)
    if vote := find_asked_vote(ctx):
        return remind_to_press(ctx, vote)
    if question.proposed:  # it erases something
        danger_button = replace(question.proposed, style=Style.DANGER)
        card = ctx.l10n.card(ctx.l10n.words("Press the button to confirm"), danger_button)
        return Reply(card, is_question=True)
    for button in question.buttons:
        if fold_text(button.label) == fold_text(line.text):  # “agreed” also means yes
            return answer_proposal(button)
    if question.buttons:  # it has several answers, and none of them is “yes”
        card = ctx.l10n.card(ctx.l10n.words("Which one do you mean?"), *question.buttons)
        return Reply(card, is_question=True)
    return Reply(ctx.l10n.card(ctx.l10n.words("Submit the form to confirm")), refused=True)


def _ask_which_question(line: Line) -> ParseResult | None:
    """Shows the open questions that a yes or a no may answer, and answers none of them.

    These are the last message, the notifications that are still open, and one vote. If only the last
    message's vote is in question, it offers that ballot instead. Returns None if there is no question to
    show.
    """
    ctx = line.ctx
    last_question = ctx.last_question
    # If the last message has a vote's buttons, the yes or no is proposed as a ballot in that vote.
    asked_ballot = read_asked_ballot(line)
    if asked_ballot and not last_question.proposed:
        return asked_ballot
    # The line may also be a choice in the sender's open votes, unless it replies to a particular
    # notification.
    votes_and_choices = [] if find_replied_card(ctx) else list_lone_choices(line)
    question_cards = [card for card in list_questions(ctx) if not find_question(Reply(card)).vote]
    answer_buttons = (
        [last_question.proposed] if last_question.proposed else _list_answer_buttons(last_question)
    )
    if answer_buttons and not _is_on_any_card(answer_buttons[0], question_cards):
        question_cards.insert(0, ctx.l10n.card(ctx.l10n.words("Most recent question"), *answer_buttons))
    if not question_cards:
        proposed_vote = find_asked_vote(ctx) if last_question.awaits_confirmation else None
        return remind_to_press(ctx, proposed_vote) if proposed_vote else None
    ballot_cards = [propose_ballot(ctx, vote, choice).view for vote, choice in votes_and_choices]
    # At most two questions are shown, with one ballot between them.
    cards = question_cards[:2]
    if ballot_cards and isinstance(ballot_cards[0], Card):
        cards.insert(1, ballot_cards[0])
    if len(cards) == 1 and not answer_buttons:
        return Reply(cards[0], refused=True)
    return Reply(_join_questions(ctx, cards), refused=True)


def _is_on_any_card(button: Button, cards: Sequence[Card]) -> bool:
    """Whether one of the cards has a button with the same arguments."""
    return any(button.args == other.args for card in cards for other in card.buttons)


def _list_answer_buttons(question: Question) -> list[Button]:
    """Returns the buttons of each command that has a “no” button, such as the ways to attend a meeting."""
    commands = {button.command for button in question.buttons if button.args[-1:] == ("no",)}
    return [button for button in question.buttons if button.command in commands]


def _join_questions(ctx: Context, cards: Sequence[Card]) -> Card:
    """Returns one card with the title, the first text and the buttons of each question."""
    body: list[Element] = []
    for card in cards:
        buttons = tuple(button for button in card.buttons if button.command != NEVER_MIND_BUTTON.command)
        texts = [part for part in card.body if isinstance(part, Text)][:1]
        body += [ctx.l10n.paragraph(Strong(card.title)), *texts, Actions(buttons)]
    return ctx.l10n.card(ctx.l10n.words("Which question are you answering?"), *body)


def read_text_answer(typed: str, line: Line) -> Intent | None:
    """Proposes the line as the text that the last question asks for.

    Returns None if no text is awaited, or if the line is a short question, a yes or a no.
    """
    awaited_text = line.ctx.last_question.text
    if awaited_text is None or (len(line.words) < _MAX_QUESTION_WORDS and line.text.endswith("?")):
        return None
    if len(line.words) < _MAX_LABEL_WORDS and _find_yes_or_no(line):
        return None
    # Like a form, `awaited_text` has hidden values (`args`), and names the parameter for the text (`field`).
    hidden_values = dict(awaited_text.args)
    return Intent(awaited_text.command, Args.from_names({**hidden_values, awaited_text.field: typed}))
