"""Forms for comments and reasons."""

from __future__ import annotations

from bot.domain.votes.remarks import LONGEST, Remark, RemarkKind
from bot.domain.votes.stamps import stamp_number
from bot.domain.votes.votes import Vote
from bot.phrases import Speech
from bot.views import Element, Form, Paragraph


def build_reason_field(speech: Speech) -> Paragraph:
    label, limit = speech.words("Add a reason"), LONGEST[RemarkKind.REASON]
    return Paragraph("reason", label, "", _explain_reason(speech), optional=True, limit=limit, shaped=True)


def _explain_reason(speech: Speech) -> str:
    return speech.words("Everybody who sees the vote reads it, with your name.")


def build_remark_form(vote: Vote, kind: RemarkKind, speech: Speech, value: str = "") -> Form:
    command, title, label, submit = {
        RemarkKind.REASON: (
            "reason",
            speech.words("Your reason"),
            speech.words("Your reason"),
            speech.words("Save the reason"),
        ),
        RemarkKind.COMMENT: (
            "comment",
            speech.words("Comment"),
            speech.words("Your comment"),
            speech.words("Post the comment"),
        ),
        RemarkKind.UNCLEAR: (
            "unclear",
            speech.words("Question unclear"),
            speech.words("What is unclear?"),
            speech.words("Ask the author"),
        ),
    }[kind]
    doubts = kind is RemarkKind.UNCLEAR
    hint = speech.words("Everybody can read it, and the author gets a message.") if doubts else ""
    field = Paragraph("text", label, value, hint or _explain_reason(speech), limit=LONGEST[kind], shaped=True)
    args = (("vote", stamp_number(vote)),)
    return Form(title, command, (field,), submit, speech.language, args)


def build_rewording_form(remark: Remark, subject: Element, speech: Speech, value: str) -> Form:
    """`subject` says which vote or update the remark is about."""
    label = speech.words("Your text")
    hint = "" if remark.update_id else _explain_reason(speech)
    field = Paragraph("text", label, value, hint, limit=LONGEST[remark.kind], shaped=True)
    args = (("remark", str(remark.id)),)
    return Form(label, "reword", (field,), speech.words("Save the text"), speech.language, args, (subject,))
