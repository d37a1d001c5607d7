"""Forms for comments and reasons."""

from __future__ import annotations

from bot.domain.votes.remarks import LONGEST, Remark, RemarkKind
from bot.domain.votes.stamps import stamp_number
from bot.domain.votes.votes import Vote
from bot.phrases import Speech
from bot.views import Form, Paragraph
from bot.votes.cards import questions


def build_reason_field(speech: Speech) -> Paragraph:
    label, limit = speech.words("Add a reason"), LONGEST[RemarkKind.REASON]
    return Paragraph("reason", label, "", _explain_reason(speech), optional=True, limit=limit)


def _explain_reason(speech: Speech) -> str:
    return speech.words("Everybody who sees the vote reads it, with your name.")


def build_remark_form(vote: Vote, kind: RemarkKind, speech: Speech, value: str = "") -> Form:
    command, title, label = {
        RemarkKind.REASON: ("reason", speech.words("Your reason"), speech.words("Your reason")),
        RemarkKind.COMMENT: ("comment", speech.words("Comment"), speech.words("Your comment")),
        RemarkKind.UNCLEAR: ("unclear", speech.words("Question unclear"), speech.words("What is unclear?")),
    }[kind]
    doubts = kind is RemarkKind.UNCLEAR
    hint = speech.words("Everybody can read it, and the author gets a message.") if doubts else ""
    field = Paragraph("text", label, value, hint or _explain_reason(speech), limit=LONGEST[kind])
    return _build_form(vote, title, command, ("vote", stamp_number(vote)), field, speech)


def build_rewording_form(vote: Vote, remark: Remark, speech: Speech) -> Form:
    label, limit = speech.words("Your text"), LONGEST[remark.kind]
    field = Paragraph("text", label, remark.text, _explain_reason(speech), limit=limit)
    return _build_form(vote, label, "reword", ("remark", str(remark.id)), field, speech)


def _build_form(
    vote: Vote, title: str, command: str, about: tuple[str, str], field: Paragraph, speech: Speech
) -> Form:
    question = speech.paragraph(*questions.say_question(vote.rule, speech))
    return Form(
        title, command, (field,), speech.words("Send"), speech.language, args=(about,), intro=(question,)
    )
