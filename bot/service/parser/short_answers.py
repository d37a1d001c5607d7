"""Parses typed text as the answer to a question: yes, no, a polite phrase, or a text.

An answer can also be the label of a button, which `button_labels.py` recognises.

`ctx.last_question` describes Plenary's last private message. If that is a proposal (a request to confirm the
sender's own last line), `question.proposed` is the button that accepts it, and `question.no` the one that
declines it. `question.no` is None once the proposal has expired. Earlier notifications may still have open
questions too.

Strings such as "agreeing" name word classes in `bot/locales/*.toml`. `mask_phrases` replaces the words of a
class with None, so `None in …` means that the line has such a phrase.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace

from bot.commands.context import Context
from bot.facts.questions import NEVER_MIND_BUTTON, Question, find_question
from bot.reading.intents import Intent, ParseResult, answer_proposal, read_as_press
from bot.reading.line import Line
from bot.requests import Args, Reply
from bot.service.parser.button_labels import find_no_update_button, list_questions, read_label
from bot.service.parser.conversations import offer_awaited_reply, read_awaited_reply
from bot.service.parser.last_questions import find_replied_card
from bot.views import Actions, Button, Card, Element, Strong, Style, Text
from bot.votes.cards.proposals import propose_ballot, remind_to_press
from bot.votes.choices import build_motion_reader
from bot.votes.reading.ballots import find_asked_vote, list_lone_choices, read_asked_ballot

_WORD_OR_EMOJI = re.compile(r"\w|[\U0001f000-\U0001ffff]")
_MAX_THANKS_WORDS = 3
_MAX_LABEL_WORDS = 8
_MAX_QUESTION_WORDS = 12
"""A longer text that ends with a question mark may still be an update."""


def read_courtesy(line: Line) -> ParseResult | None:
    """Parses a line that is only polite, or only acknowledges a message. “ok” accepts a proposal."""
    vocabulary = line.vocabulary
    ctx = line.ctx
    words = [*filter(None, line.plain_words)]
    may_acknowledge = ctx.request.conversation.personal or not ctx.request.answers
    is_polite = None in line.plain_words[:1] and _are_addressees(line, words)
    if words and not (is_polite or (may_acknowledge and vocabulary.is_phrase("acknowledging", words))):
        return None
    if vocabulary.is_phrase("declining", line.folded_words) and ctx.last_question.no:
        return answer_proposal(ctx.last_question.no)
    agrees = vocabulary.is_phrase("agreeing", words) and not line.text.endswith("?")
    if agrees and (ctx.last_question.proposed or ctx.last_question.no):
        return _read_yes_or_no(line, "yes")
    if not words and ctx.last_question.accepts_typed_yes and (yes_or_no := _find_yes_or_no(line)):  # 👍 or 👎
        return _read_yes_or_no(line, yes_or_no)
    greets = None in vocabulary.mask_phrases("greeting", line.folded_words)
    if greets or not _WORD_OR_EMOJI.search(line.text):
        return Intent("home", Args())
    return Intent("thanks", Args(), alternatives=offer_awaited_reply(line.text, ctx))


def _are_addressees(line: Line, words: Sequence[str]) -> bool:
    """Whether the words after a greeting only say whom it is for: “good morning all”."""
    vocabulary = line.vocabulary
    greets = None in vocabulary.mask_phrases("greeting", line.folded_words)
    return greets and vocabulary.words("everything").issuperset(words)


def read_thanks(line: Line) -> Intent | None:
    """Parses a few words that begin with thanks, name nothing and ask for nothing: “thanks, that helps”."""
    first_word = "".join(line.folded_words[:1])
    is_thanks = any(
        len(first_word) > 4 and word.startswith(first_word)
        for word in line.ctx.list_spellings("verb", "thanks")
    )
    is_request = "?" in line.text or None in line.vocabulary.mask_phrases("request", line.folded_words)
    is_short = sum(map(bool, line.plain_words)) <= _MAX_THANKS_WORDS and not (
        line.groups or line.numbers or line.mentions_voting
    )
    return Intent("thanks", Args()) if is_thanks and is_short and not is_request else None


def read_short_answer(line: Line) -> ParseResult | None:
    """Parses a private line that is only the label of a button, a yes, a no or a choice in a vote."""
    ctx = line.ctx
    words = tuple(filter(None, line.plain_words))
    if line.text.endswith("?") or len(line.words) > len(words) + 4 or len(words) > _MAX_LABEL_WORDS:
        return None
    if not ctx.request.conversation.personal:
        return None
    yes_or_no = _find_yes_or_no(line)
    if yes_or_no and ctx.last_question.no and not ctx.last_question.vote:
        return _read_yes_or_no(line, yes_or_no)
    if yes_or_no == "no" and (no_update_button := find_no_update_button(line)):
        return read_as_press(no_update_button)
    if yes_or_no:
        is_only_question = not (ctx.last_question.proposed or ctx.last_question.vote)
        reply = read_awaited_reply(line.text, ctx) if is_only_question else None
        return reply or _ask_which_question(line)
    return read_label(line) or read_asked_ballot(line)


def _find_yes_or_no(line: Line) -> str:
    """Returns "yes" or "no" if that is all the line says, otherwise ""."""
    if line.mentions_voting or line.numbers:
        return ""
    if line.vocabulary.is_phrase("agreeing", [*filter(None, line.plain_words)]):
        return "yes"
    choice = (
        build_motion_reader(line.ctx).read(line.answer_text, must_be_plain=True, correct_typos=False).choice
    )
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
    if question.no and (vote := find_asked_vote(ctx)):
        return remind_to_press(ctx, vote)
    if question.no and question.proposed:
        danger_button = replace(question.proposed, style=Style.DANGER)
        return Reply(
            ctx.l10n.card(ctx.l10n.words("Press the button to confirm"), danger_button), is_question=True
        )
    if question.no:
        return Reply(ctx.l10n.card(ctx.l10n.words("Submit the form to confirm")), refused=True)
    return _ask_which_question(line)


def _ask_which_question(line: Line) -> ParseResult | None:
    """Shows the open questions that a yes or a no may answer, and answers none of them.

    Returns None if there are none.
    """
    ctx = line.ctx
    question = ctx.last_question
    asked_ballot = read_asked_ballot(line)
    if asked_ballot and not question.proposed:
        return asked_ballot
    ballots = [] if find_replied_card(ctx) else list_lone_choices(line)
    question_cards = [card for card in list_questions(ctx) if not find_question(Reply(card)).vote]
    answer_buttons = [question.proposed] if question.proposed else _list_answer_buttons(question)
    if answer_buttons and not any(
        answer_buttons[0].args == button.args for card in question_cards for button in card.buttons
    ):
        question_cards.insert(0, ctx.l10n.card(ctx.l10n.words("Most recent question"), *answer_buttons))
    if not question_cards:
        return remind_to_press(ctx, vote) if question.no and (vote := find_asked_vote(ctx)) else None
    ballot_cards = [propose_ballot(ctx, vote, choice).view for vote, choice in ballots]
    # At most two questions are shown, with one ballot between them.
    cards = [
        *question_cards[:1],
        *(card for card in ballot_cards[:1] if isinstance(card, Card)),
        *question_cards[1:2],
    ]
    is_clear = len(cards) == 1 and not answer_buttons
    return Reply(cards[0] if is_clear else _join_questions(ctx, cards), refused=True)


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
    return Intent(
        awaited_text.command, Args.from_names({**dict(awaited_text.args), awaited_text.field: typed})
    )
