"""Names of options, and choices in words, as buttons and as commands to type."""

from __future__ import annotations

from collections.abc import Iterable

from bot.domain.community import choose_name
from bot.domain.counting.choices import read_ranking
from bot.domain.counting.motion import ABSTAIN, NO
from bot.domain.profiles import BallotForm, Kind
from bot.domain.votes.rule import Rule
from bot.domain.votes.stamps import format_stamped_number
from bot.domain.votes.votes import Vote
from bot.facts.elections import list_withdrawn_option_keys
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Button, Element, Spans, Strong, Style, Text, Typed, join_sentences
from bot.votes.cards.rule_words import say_one_vote
from bot.votes.cards.withdrawals import mark_withdrawn, render_withdrawn, say_withdrawn

MOST_BUTTONS = 6
"""Up to this number, options are buttons in the message; otherwise there is a form."""


def name_option(rule: Rule, key: str, language: str) -> str:
    return choose_name(rule.option(key).names, language)


def name_options(rule: Rule, keys: Iterable[str], l10n: Localizer) -> str:
    return ", ".join(name_option(rule, key, l10n.language) for key in keys)


def name_with_letter(rule: Rule, key: str, language: str) -> str:
    """The option with its letter; the options of a motion have none."""
    label = name_option(rule, key, language)
    return label if rule.kind is Kind.MOTION else f"{key.upper()}. {label}"


def render_options(vote: Vote, l10n: Localizer) -> list[Element]:
    """The options with their letters. A motion has buttons instead."""
    if vote.rule.kind is Kind.MOTION or not vote.rule.options:
        return []
    pairs = tuple((o.key.upper(), name_option(vote.rule, o.key, l10n.language)) for o in vote.rule.options)
    return [l10n.fields(pairs)]


def render_ballot_options(tx: Transaction, vote: Vote, l10n: Localizer) -> list[Element]:
    """The options of an open vote with their letters, and who has withdrawn."""
    return [
        *render_seat_count(tx, vote, l10n),
        *render_options(mark_withdrawn(tx, vote, l10n), l10n),
        *render_withdrawn(tx, vote, l10n),
    ]


def render_seat_count(tx: Transaction, vote: Vote, l10n: Localizer) -> list[Text]:
    """How many people a vote elects, if it elects several. A run-off has the same question for fewer."""
    if vote.rule.seats == 1 or tx.elections.of_vote(vote.id) is None:
        return []
    return [l10n.paragraph(Strong(l10n.words("{number} people will be elected.", number=vote.rule.seats)))]


def _has_option_buttons(rule: Rule) -> bool:
    return rule.is_choice_of_two or (
        rule.kind.ballot_form is BallotForm.ONE and len(rule.options) <= MOST_BUTTONS
    )


def render_option_line(tx: Transaction, vote: Vote, l10n: Localizer) -> list[Text]:
    """The options of a vote that takes a form, on one line. Other votes have a button for each option."""
    if _has_option_buttons(vote.rule):
        return render_withdrawn(tx, vote, l10n)
    if withdrawn := list_withdrawn_option_keys(tx, vote):
        standing = name_options(vote.rule, (o.key for o in vote.rule.options if o.key not in withdrawn), l10n)
        names = (f"{standing}.",) if standing else ()
        return [l10n.paragraph(*join_sentences(names, say_withdrawn(tx, vote, l10n)))]
    labels = (name_option(vote.rule, option.key, l10n.language) for option in vote.rule.options)
    return [l10n.paragraph(" · ".join(labels))] if vote.rule.options else []


def name_choice(rule: Rule, choice: str, l10n: Localizer) -> str:
    """A choice in words: “Yes”, “Dakar, Nairobi”, “Dakar > Nairobi = Panama”."""
    if choice == ABSTAIN:
        return l10n.name("choice", ABSTAIN).capitalize()
    if rule.kind.ballot_form is BallotForm.ONE:
        return name_option(rule, choice, l10n.language)
    ranking = read_ranking(choice)
    joined = ", " if rule.kind.ballot_form is BallotForm.ANY else " = "
    places = (joined.join(name_option(rule, k, l10n.language) for k in place) for place in ranking.places)
    order = " > ".join(places)
    if not ranking.no_opinion:
        return order
    without = name_options(rule, sorted(ranking.no_opinion), l10n)
    return l10n.words("{order} (no opinion: {options})", order=order, options=without)


def _write_example_choice(rule: Rule, l10n: Localizer) -> str:
    if rule.kind is Kind.MOTION:
        return name_option(rule, rule.options[0].key, l10n.language).lower()
    letters = [option.key.upper() for option in rule.options[:3]]
    match rule.kind.ballot_form:
        case BallotForm.ORDER if not rule.is_choice_of_two:
            return " > ".join(letters)
        case BallotForm.ANY:
            return ", ".join(letters[:2])
        case _:
            return letters[0]


def build_ballot_buttons(tx: Transaction, vote: Vote, l10n: Localizer) -> Actions:
    """The buttons to vote. They contain the option's number, never the choice in words."""
    rule, number = vote.rule, format_stamped_number(vote)
    if rule.kind.ballot_form is BallotForm.NOTHING:
        return Actions((*offer_suggestion(tx, vote, l10n), build_object_button(vote, l10n)))
    if _has_option_buttons(rule):
        buttons = tuple(
            Button(choose_name(option.names, l10n.language), "vote", (number, str(at)))
            for at, option in enumerate(mark_withdrawn(tx, vote, l10n).rule.options, 1)
        )
        return Actions(
            buttons if rule.kind is Kind.MOTION else (*buttons, _build_abstain_button(number, l10n))
        )
    fill = Button(_name_fill_button(rule, l10n), "fill", (number,), Style.PRIMARY, form=True)
    return Actions((fill, _build_abstain_button(number, l10n)))


def offer_suggestion(tx: Transaction, vote: Vote, l10n: Localizer) -> tuple[Button, ...]:
    """The button that comes before *Object* in a call about minutes. A typo needs only a comment."""
    if tx.minutes.find_by_consensus_call(vote.id) is None:
        return ()
    return (l10n.button("Suggest a correction", "comment", format_stamped_number(vote), form=True),)


def build_object_button(vote: Vote, l10n: Localizer) -> Button:
    return l10n.button("Object", "object", format_stamped_number(vote), style=Style.DANGER, form=True)


def _name_fill_button(rule: Rule, l10n: Localizer) -> str:
    if rule.kind.ballot_form is BallotForm.ORDER:
        return l10n.words("Rank {count} options", count=len(rule.options))
    return l10n.words("Choose")


def _build_abstain_button(number: str, l10n: Localizer) -> Button:
    return Button(l10n.name("choice", ABSTAIN).capitalize(), "vote", (number, ABSTAIN))


def say_how_to_type(vote: Vote, l10n: Localizer) -> Spans:
    rule = vote.rule
    typing = l10n.say("Or type {command}.", command=Typed(write_example_ballot(vote, l10n)))
    if rule.kind.ballot_form is BallotForm.NOTHING:
        return typing
    words = (*say_one_vote(rule, l10n), " ", *typing)
    if not rule.threshold.veto:
        return words
    names = (("verb", "vote"), ("choice", NO), ("keyword", "because"))
    verb, against, because = (l10n.name(context, key) for context, key in names)
    command = f"{verb} {vote.id} {against} {because} …"
    return (*words, " ", *l10n.say("To vote against, type {command}.", command=Typed(command)))


def write_example_ballot(vote: Vote, l10n: Localizer) -> str:
    if vote.rule.kind.ballot_form is BallotForm.NOTHING:
        return f"{l10n.name('verb', 'object')} {vote.id} …"
    return f"{l10n.name('verb', 'vote')} {vote.id} {_write_example_choice(vote.rule, l10n)}"
