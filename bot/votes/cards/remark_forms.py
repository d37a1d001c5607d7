"""Forms for comments and reasons, and notices about them."""

from __future__ import annotations

from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.domain.votes.ballots import number_with_stamp
from bot.domain.votes.remarks import LONGEST, Remark, RemarkKind, is_discussed
from bot.domain.votes.votes import LIVE_STATES, Vote
from bot.facts import votes as facts
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Actions, Button, Card, Form, Paragraph, Strong, Style
from bot.votes.cards import votes
from bot.votes.cards.remarks import author


def reason_field(speech: Speech) -> Paragraph:
    label, limit = speech.words("Add a reason"), LONGEST[RemarkKind.REASON]
    return Paragraph("reason", label, "", reason_hint(speech), optional=True, limit=limit)


def reason_hint(speech: Speech) -> str:
    return speech.words("Everybody who sees the vote reads it, with your name.")


def remark_form(vote: Vote, kind: RemarkKind, speech: Speech, value: str = "") -> Form:
    command, title, label = {
        RemarkKind.REASON: ("reason", speech.words("Your reason"), speech.words("Your reason")),
        RemarkKind.COMMENT: ("comment", speech.words("Comment"), speech.words("Your comment")),
        RemarkKind.UNCLEAR: ("unclear", speech.words("Question unclear"), speech.words("What is unclear?")),
    }[kind]
    doubts = kind is RemarkKind.UNCLEAR
    hint = speech.words("Everybody can read it, and the author gets a message.") if doubts else ""
    field = Paragraph("text", label, value, hint or reason_hint(speech), limit=LONGEST[kind])
    return _form(vote, title, command, ("vote", number_with_stamp(vote)), field, speech)


def rewording_form(vote: Vote, remark: Remark, speech: Speech) -> Form:
    label, limit = speech.words("Your text"), LONGEST[remark.kind]
    field = Paragraph("text", label, remark.text, reason_hint(speech), limit=limit)
    return _form(vote, label, "reword", ("remark", str(remark.id)), field, speech)


def _form(
    vote: Vote, title: str, command: str, about: tuple[str, str], field: Paragraph, speech: Speech
) -> Form:
    question = speech.paragraph(*votes.question_words(vote.rule, speech))
    return Form(
        title, command, (field,), speech.words("Send"), speech.language, args=(about,), intro=(question,)
    )


def render_doubt(tx: Transaction, prompt: Prompt, member: Member, speech: Speech) -> Card | None:
    vote, remark = tx.votes.get(prompt.subject_id), tx.remarks.get(int(prompt.unit))
    if vote is None or remark is None or not remark.stands or not is_discussed(vote):
        return None
    buttons = [speech.button("Write an answer", "comment", number_with_stamp(vote), form=True)]
    if vote.state in LIVE_STATES and facts.find_opener(tx, vote) == member.id:
        cancel = speech.words("Cancel the vote")
        buttons.append(Button(cancel, "void", (str(vote.id),), Style.DANGER, form=True))
    return votes.render_news(
        vote,
        speech.words("Question unclear: vote {number}", number=vote.id),
        speech,
        speech.text("{person}: “{text}”", person=Strong(author(tx, remark)), text=remark.text),
        Actions(tuple(buttons)),
    )


def render_hidden(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card | None:
    remark = tx.remarks.get(int(prompt.unit))
    if remark is None or not remark.hidden:
        return None
    edit = speech.button("Edit", "reword", str(remark.id), form=True)
    return speech.card(
        speech.words("Your text is hidden: vote {number}", number=remark.vote_id),
        speech.text("Hidden by the secretariat: {reason}", reason=remark.hidden),
        speech.paragraph(remark.text, style=Style.MUTED),
        Actions((edit,)),
    )
