"""A person's entry in the register, and the questions whether two entries or accounts are one person."""

from __future__ import annotations

from collections.abc import Iterator

from bot.domain.keys import join_key
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.facts.merging import find_merging_obstacle
from bot.facts.organisations import has_organisations, list_mandates_held
from bot.facts.people import describe_member, find_account_owner, name_own_organisation
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Actions, Card, Fields, Strong, Style, Text


def render_pair(
    tx: Transaction, first: Member, other: Member, speech: Speech
) -> tuple[Text | Fields | Actions, ...]:
    if obstacle := find_merging_obstacle(tx, first, other):
        return (*compare_entries(tx, first, other, speech), speech.explain(obstacle))
    args = f"#{first.id}", "as", f"#{other.id}", "yes"
    button = speech.button("Same person", "same", *args, style=Style.PRIMARY)
    return (*compare_entries(tx, first, other, speech), Actions((button,)))


def compare_entries(
    tx: Transaction, first: Member, other: Member, speech: Speech
) -> tuple[Text | Fields, ...]:
    return (
        render_entry(tx, first, speech),
        render_entry(tx, other, speech),
        speech.text("As one person they keep every mandate and every vote of both.", Style.MUTED),
    )


def render_entry(tx: Transaction, member: Member, speech: Speech) -> Fields:
    """The entry of a member, with enough details to tell people of the same name apart."""
    accounts = sorted({i.key.platform.value.title() for i in tx.accounts.of_member(member.id)})
    mandates = (
        f"{speech.name('rank', d.rank.value)}: {tx.organisations.get(d.organisation_id).name}"
        for d in list_mandates_held(tx, member.id)
    )
    pairs = (
        (speech.words("Name"), member.name),
        (
            speech.words("Organisation"),
            name_own_organisation(tx, member, speech) if has_organisations(tx) else "",
        ),
        (speech.words("Mail address"), member.mail),
        (speech.words("Time zone"), member.zone),
        (speech.words("Mandates"), ", ".join(dict.fromkeys(mandates))),
        (speech.words("Accounts"), ", ".join(accounts) or speech.words("no account")),
    )
    return speech.fields(((label, words) for label, words in pairs if words))


def render_same_person(
    tx: Transaction, prompt: Prompt, _member: Member, speech: Speech, _url: str
) -> Card | None:
    first = tx.people.member(prompt.subject_id)
    other = tx.people.member(int(prompt.unit))
    return speech.card(
        speech.words(
            "Are {one} and {other} one person?",
            one=describe_member(tx, first),
            other=describe_member(tx, other),
        ),
        speech.text("{person} has the mail address of somebody on the register.", person=Strong(first.name)),
        *_list_foreign_workspaces(tx, first, other, speech),
        *render_pair(tx, first, other, speech),
        speech.text("If they are two people, do nothing.", Style.MUTED),
    )


def render_same_person_over(
    _tx: Transaction, _prompt: Prompt, _member: Member, speech: Speech, _url: str
) -> Card:
    return speech.card(speech.words("Is this one person?"), speech.text("The two accounts are joined now."))


def _list_foreign_workspaces(tx: Transaction, first: Member, other: Member, speech: Speech) -> Iterator[Text]:
    """Notes that somebody writes from a workspace of another organisation."""
    owners = {find_account_owner(tx, account) for account in tx.accounts.of_member(first.id)}
    for owner in filter(None, owners - {first.organisation_id, other.organisation_id}):
        yield speech.text(
            "{person} writes from a workspace of {organisation}.",
            person=first.name,
            organisation=Strong(tx.organisations.get(owner).name),
        )


def render_link_request(
    tx: Transaction, _prompt: Prompt, member: Member, speech: Speech, _url: str
) -> Card | None:
    """Asks whether the account that entered a code belongs to the same person, until the code is gone."""
    if tx.codes.peek(join_key("pending", member.id), "link-pending") is None:
        return None
    return speech.card(
        speech.words("Link an account"),
        speech.text("Somebody entered your linking code from another account. Was that you?"),
        speech.button("See and confirm", "link", "pending", style=Style.PRIMARY),
    )
