"""Names of options, and choices in words and as buttons."""

from __future__ import annotations

import json
from collections.abc import Iterable

from bot.domain.community import choose_name
from bot.domain.counting.choices import read_ranking
from bot.domain.counting.motion import ABSTAIN
from bot.domain.keys import split_key
from bot.domain.people.people import Member
from bot.domain.profiles import BallotForm, Kind, Secrecy
from bot.domain.votes.ballots import nonce_start, number_with_stamp, receipt_code
from bot.domain.votes.rule import Rule
from bot.domain.votes.votes import Ballot, Vote
from bot.phrases import Speech
from bot.ports import Transaction
from bot.ports.record import Entry
from bot.views import Actions, Button, Code, Element, Link, Style, Text

MOST_BUTTONS = 6
"""Up to this number, options are buttons in the message; otherwise there is a form."""


def option_label(rule: Rule, key: str, language: str) -> str:
    return choose_name(rule.option(key).names, language)


def option_names(rule: Rule, keys: Iterable[str], speech: Speech) -> str:
    return ", ".join(option_label(rule, key, speech.language) for key in keys)


def lettered_label(rule: Rule, key: str, language: str) -> str:
    """The option with its letter; the options of a motion have none."""
    label = option_label(rule, key, language)
    return label if rule.kind is Kind.MOTION else f"{key.upper()}. {label}"


def render_options(vote: Vote, speech: Speech) -> list[Element]:
    """The options with their letters. A motion has buttons instead."""
    if vote.rule.kind is Kind.MOTION or not vote.rule.options:
        return []
    pairs = tuple((o.key.upper(), option_label(vote.rule, o.key, speech.language)) for o in vote.rule.options)
    return [speech.fields(pairs)]


def list_ranked(vote: Vote, speech: Speech) -> list[Text]:
    """The options of a vote that takes a form, on one line. Other votes have a button for each option."""
    if vote.rule.kind.ballot_form is BallotForm.ONE and len(vote.rule.options) <= MOST_BUTTONS:
        return []
    labels = (option_label(vote.rule, option.key, speech.language) for option in vote.rule.options)
    return [speech.paragraph(" · ".join(labels))] if vote.rule.options else []


def choice_words(rule: Rule, choice: str, speech: Speech) -> str:
    """A choice in words: “Yes”, “Dakar, Nairobi”, “Dakar > Nairobi = Panama”."""
    if choice == ABSTAIN:
        return speech.name("choice", ABSTAIN).capitalize()
    if rule.kind.ballot_form is BallotForm.ONE:
        return option_label(rule, choice, speech.language)
    ranking = read_ranking(choice)
    joined = ", " if rule.kind.ballot_form is BallotForm.ANY else " = "
    places = (joined.join(option_label(rule, k, speech.language) for k in place) for place in ranking.places)
    order = " > ".join(places)
    if not ranking.no_opinion:
        return order
    without = ", ".join(option_label(rule, k, speech.language) for k in sorted(ranking.no_opinion))
    return speech.words("{order} (no opinion: {options})", order=order, options=without)


def typed_choice(rule: Rule, speech: Speech) -> str:
    if rule.kind is Kind.MOTION:
        return option_label(rule, rule.options[0].key, speech.language).lower()
    letters = [option.key.upper() for option in rule.options[:3]]
    match rule.kind.ballot_form:
        case BallotForm.ORDER:
            return " > ".join(letters)
        case BallotForm.ANY:
            return ", ".join(letters[:2])
        case _:
            return letters[0]


def ballot_buttons(vote: Vote, speech: Speech) -> Actions:
    """The buttons to vote. They contain the option's number, never the choice in words."""
    rule, number = vote.rule, number_with_stamp(vote)
    says = rule.kind.ballot_form
    if says is BallotForm.NOTHING:
        return Actions((speech.button("Object", "object", number, style=Style.DANGER, form=True),))
    if says is BallotForm.ONE and len(rule.options) <= MOST_BUTTONS:
        buttons = tuple(
            Button(choose_name(option.names, speech.language), "vote", (number, str(at)))
            for at, option in enumerate(rule.options, 1)
        )
        return Actions(buttons if rule.kind is Kind.MOTION else (*buttons, _abstain(number, speech)))
    fill = Button(_fill_label(rule, speech), "fill", (number,), Style.PRIMARY, form=True)
    return Actions((fill, _abstain(number, speech)))


def _fill_label(rule: Rule, speech: Speech) -> str:
    if rule.kind.ballot_form is BallotForm.ORDER:
        return speech.words("Rank {count} options", count=len(rule.options))
    return speech.words("Choose")


def _abstain(number: str, speech: Speech) -> Button:
    return Button(speech.name("choice", ABSTAIN).capitalize(), "vote", (number, ABSTAIN))


SHORT = 20
"""Number of characters of the key to show: 80 bits are enough to recognise it."""


def render_receipt(ballot: Ballot, speech: Speech) -> tuple[Text, ...]:
    if not ballot.nonce:
        return ()
    return (speech.text("Receipt: {code}", Style.MUTED, code=Code(receipt_code(ballot.nonce))),)


def render_witness(tx: Transaction, vote_id: int, speech: Speech) -> tuple[Text, ...]:
    """The record's root hash at the close."""
    seen = tx.record.witness(vote_id)
    if seen is None:
        return ()
    root, key = Code(f"{seen.size}:{seen.root}"), Code(seen.key[:SHORT])
    return (speech.text("Root of the record: {root}. Key: {key}", Style.MUTED, root=root, key=key),)


def record_link(tx: Transaction, vote_id: int, speech: Speech, url: str) -> tuple[Text, ...]:
    """A link to check a result. It contains the record's root, so that chat platforms keep a copy."""
    seen = tx.record.witness(vote_id)
    if seen is None:
        return ()
    address = f"{url}/votes/{vote_id}#record={seen.size}:{seen.root}:{seen.key[:SHORT]}"
    return (speech.paragraph(Link(speech.words("Check the result"), address), style=Style.MUTED),)


def find_by_receipt(tx: Transaction, code: str) -> tuple[Vote, Entry] | None:
    beginning = nonce_start(code)
    entry = tx.record.find_by_nonce(beginning) if beginning else None
    vote = tx.votes.get(int(split_key(entry.subject)[1])) if entry else None
    return (vote, entry) if vote and entry else None


def render_entry(tx: Transaction, vote: Vote, entry: Entry, member: Member, speech: Speech) -> list[Element]:
    """Where a ballot is in the record. Only its voters see its content."""
    lines: list[Element] = [
        speech.text(
            "It is entry {entry} of the record, in vote {number}.", entry=entry.number, number=vote.id
        )
    ]
    if not is_own(tx, vote, entry, member):
        return lines
    payload = json.loads(entry.canonical or "{}")["payload"]
    unit = tx.rolls.get_unit(vote.id, payload["unit"])
    own = next((b for b in tx.ballots.of_unit(vote.id, payload["unit"]) if b.nonce == entry.nonce), None)
    if unit:
        lines.append(speech.text("It is the vote of {organisation}.", organisation=unit.name))
    if own is None:
        lines.append(speech.text("It does not count any more."))
    elif vote.rule.secrecy is Secrecy.OPEN:
        choice = choice_words(vote.rule, own.choice, speech)
        lines.append(speech.text("It says: {choice}", choice=choice))
    return lines


def is_own(tx: Transaction, vote: Vote, entry: Entry, member: Member) -> bool:
    """Whether the member cast this ballot or now votes for its unit."""
    if entry.canonical is None:
        return False
    fields, acting = json.loads(entry.canonical), tx.voters.find_unit_of(vote, member.id)
    return fields.get("actor") == member.id or (
        acting is not None and acting[0].id == fields["payload"]["unit"]
    )
