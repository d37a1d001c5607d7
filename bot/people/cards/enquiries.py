"""What people write to the secretariat, and its reply."""

from __future__ import annotations

from dataclasses import replace

from bot.domain.expecting import expect
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.facts.people import describe_member
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Asks, Card, Style, TextAnswer


def render_enquiry(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str
) -> Card | None:
    """For the secretariat, until one of its people has replied."""
    enquiry = tx.enquiries.get(prompt.subject_id)
    if enquiry is None or not enquiry.text or enquiry.replied_by is not None:
        return None
    number = str(enquiry.id)
    writer = describe_member(tx, tx.people.member(enquiry.member_id))
    card = l10n.card(
        l10n.words("{person} writes to the secretariat", person=writer),
        l10n.paragraph(enquiry.text),
        l10n.button("Reply", "reply", number, style=Style.PRIMARY, form=True),
    )
    return replace(card, asks=Asks(text=TextAnswer("reply", "text", (("message", number),))))


def find_writer(tx: Transaction, prompt: Prompt) -> Member:
    return tx.people.member(expect(tx.enquiries.get(prompt.subject_id)).member_id)


def render_enquiry_over(tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str) -> Card:
    enquiry = tx.enquiries.get(prompt.subject_id)
    fate = l10n.text("I do not have this message any more.")
    if enquiry and enquiry.replied_by:
        fate = l10n.text("{person} has already replied.", person=tx.people.member(enquiry.replied_by).name)
    return l10n.card(l10n.words("A message to the secretariat"), fate)


def render_reply(tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str) -> Card | None:
    enquiry = tx.enquiries.get(prompt.subject_id)
    if enquiry is None or not enquiry.reply or enquiry.replied_by is None:
        return None
    return l10n.card(
        l10n.words("{person} replies for the secretariat", person=tx.people.member(enquiry.replied_by).name),
        l10n.paragraph(enquiry.reply),
        l10n.text("You wrote: {text}", Style.MUTED, text=enquiry.text),
        l10n.button("Write to the secretariat", "contact", form=True),
    )
