"""Names of options, and choices in words, as buttons and as commands to type."""

from __future__ import annotations

from collections.abc import Iterable

from bot.domain.community import choose_name
from bot.domain.counting.choices import read_ranking
from bot.domain.counting.motion import ABSTAIN, NO
from bot.domain.profiles import BallotForm, Kind
from bot.domain.votes.rule import Rule
from bot.domain.votes.stamps import stamp_number
from bot.domain.votes.votes import Vote
from bot.facts.elections import list_withdrawn
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Actions, Button, Element, Spans, Style, Text, Typed, join_sentences
from bot.votes.cards.rule_words import say_one_vote
from bot.votes.cards.withdrawals import mark_withdrawn, render_withdrawn, say_withdrawn

MOST_BUTTONS = 6
"""Up to this number, options are buttons in the message; otherwise there is a form."""


def name_option(rule: Rule, key: str, language: str) -> str:
    return choose_name(rule.option(key).names, language)


def name_options(rule: Rule, keys: Iterable[str], speech: Speech) -> str:
    return ", ".join(name_option(rule, key, speech.language) for key in keys)


def name_with_letter(rule: Rule, key: str, language: str) -> str:
    """The option with its letter; the options of a motion have none."""
    label = name_option(rule, key, language)
    return label if rule.kind is Kind.MOTION else f"{key.upper()}. {label}"


def render_options(vote: Vote, speech: Speech) -> list[Element]:
    """The options with their letters. A motion has buttons instead."""
    if vote.rule.kind is Kind.MOTION or not vote.rule.options:
        return []
    pairs = tuple((o.key.upper(), name_option(vote.rule, o.key, speech.language)) for o in vote.rule.options)
    return [speech.fields(pairs)]


def render_ballot_options(tx: Transaction, vote: Vote, speech: Speech) -> list[Element]:
    """The options of an open vote with their letters, and who has withdrawn."""
    return [*render_options(mark_withdrawn(tx, vote, speech), speech), *render_withdrawn(tx, vote, speech)]


def _has_option_buttons(rule: Rule) -> bool:
    return rule.is_choice_of_two or (
        rule.kind.ballot_form is BallotForm.ONE and len(rule.options) <= MOST_BUTTONS
    )


def render_option_line(tx: Transaction, vote: Vote, speech: Speech) -> list[Text]:
    """The options of a vote that takes a form, on one line. Other votes have a button for each option."""
    if _has_option_buttons(vote.rule):
        return render_withdrawn(tx, vote, speech)
    if withdrawn := list_withdrawn(tx, vote):
        standing = name_options(
            vote.rule, (o.key for o in vote.rule.options if o.key not in withdrawn), speech
        )
        names = (f"{standing}.",) if standing else ()
        return [speech.paragraph(*join_sentences(names, say_withdrawn(tx, vote, speech)))]
    labels = (name_option(vote.rule, option.key, speech.language) for option in vote.rule.options)
    return [speech.paragraph(" · ".join(labels))] if vote.rule.options else []


def name_choice(rule: Rule, choice: str, speech: Speech) -> str:
    """A choice in words: “Yes”, “Dakar, Nairobi”, “Dakar > Nairobi = Panama”."""
    if choice == ABSTAIN:
        return speech.name("choice", ABSTAIN).capitalize()
    if rule.kind.ballot_form is BallotForm.ONE:
        return name_option(rule, choice, speech.language)
    ranking = read_ranking(choice)
    joined = ", " if rule.kind.ballot_form is BallotForm.ANY else " = "
    places = (joined.join(name_option(rule, k, speech.language) for k in place) for place in ranking.places)
    order = " > ".join(places)
    if not ranking.no_opinion:
        return order
    without = name_options(rule, sorted(ranking.no_opinion), speech)
    return speech.words("{order} (no opinion: {options})", order=order, options=without)


def _write_example_choice(rule: Rule, speech: Speech) -> str:
    if rule.kind is Kind.MOTION:
        return name_option(rule, rule.options[0].key, speech.language).lower()
    letters = [option.key.upper() for option in rule.options[:3]]
    match rule.kind.ballot_form:
        case BallotForm.ORDER if not rule.is_choice_of_two:
            return " > ".join(letters)
        case BallotForm.ANY:
            return ", ".join(letters[:2])
        case _:
            return letters[0]


def build_ballot_buttons(tx: Transaction, vote: Vote, speech: Speech) -> Actions:
    """The buttons to vote. They contain the option's number, never the choice in words."""
    rule, number = vote.rule, stamp_number(vote)
    if rule.kind.ballot_form is BallotForm.NOTHING:
        return Actions((build_object_button(vote, speech),))
    if _has_option_buttons(rule):
        buttons = tuple(
            Button(choose_name(option.names, speech.language), "vote", (number, str(at)))
            for at, option in enumerate(mark_withdrawn(tx, vote, speech).rule.options, 1)
        )
        return Actions(
            buttons if rule.kind is Kind.MOTION else (*buttons, _build_abstain_button(number, speech))
        )
    fill = Button(_name_fill_button(rule, speech), "fill", (number,), Style.PRIMARY, form=True)
    return Actions((fill, _build_abstain_button(number, speech)))


def build_object_button(vote: Vote, speech: Speech) -> Button:
    return speech.button("Object", "object", stamp_number(vote), style=Style.DANGER, form=True)


def _name_fill_button(rule: Rule, speech: Speech) -> str:
    if rule.kind.ballot_form is BallotForm.ORDER:
        return speech.words("Rank {count} options", count=len(rule.options))
    return speech.words("Choose")


def _build_abstain_button(number: str, speech: Speech) -> Button:
    return Button(speech.name("choice", ABSTAIN).capitalize(), "vote", (number, ABSTAIN))


def say_how_to_type(vote: Vote, speech: Speech) -> Spans:
    rule = vote.rule
    typing = speech.say("Or type {command}.", command=Typed(write_example_ballot(vote, speech)))
    if rule.kind.ballot_form is BallotForm.NOTHING:
        return typing
    words = (*say_one_vote(rule, speech), " ", *typing)
    if not rule.threshold.veto:
        return words
    names = (("verb", "vote"), ("choice", NO), ("keyword", "because"))
    verb, against, because = (speech.name(context, key) for context, key in names)
    command = f"{verb} {vote.id} {against} {because} …"
    return (*words, " ", *speech.say("To vote against, type {command}.", command=Typed(command)))


def write_example_ballot(vote: Vote, speech: Speech) -> str:
    if vote.rule.kind.ballot_form is BallotForm.NOTHING:
        return f"{speech.name('verb', 'object')} {vote.id} …"
    return f"{speech.name('verb', 'vote')} {vote.id} {_write_example_choice(vote.rule, speech)}"
