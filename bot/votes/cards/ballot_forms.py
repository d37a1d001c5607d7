"""Forms to fill in one ballot or several."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from bot import views
from bot.domain.counting.choices import read_ranking, shuffle_options
from bot.domain.counting.motion import ABSTAIN, NO
from bot.domain.expecting import expect
from bot.domain.people.delegations import Rank
from bot.domain.profiles import BallotForm, Kind, Secrecy
from bot.domain.votes import stamps
from bot.domain.votes.remarks import RemarkKind, takes_reasons
from bot.domain.votes.rule import Rule
from bot.domain.votes.votes import Unit, Vote
from bot.facts.votes import find_own_ballot
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.ports.votes import CastingFacts
from bot.votes.cards import backgrounds, endorsements, remark_forms
from bot.votes.cards.ballots import name_choice, name_options, name_with_letter, render_seat_count
from bot.votes.cards.questions import name_vote, say_numbered_question, say_question
from bot.votes.cards.remarks import add_label
from bot.votes.cards.rule_words import say_straw, say_voting_for
from bot.votes.cards.withdrawals import mark_withdrawn, render_withdrawn

BALLOT, REASON = "vote", "reason"
"""The names of a vote's inputs begin with these words and end with its number."""
LOOK = "look"
"""The field of a form whose choices are shown in words before they are cast."""


@dataclass(frozen=True, slots=True)
class Filled:
    """A choice in a form that is not cast yet."""

    vote: Vote
    unit: Unit
    choice: str
    reason: str


def build_ballot_form(
    tx: Transaction, ballots: Sequence[tuple[Vote, Unit, Rank]], l10n: Localizer, url: str
) -> views.Form:
    """A form for one ballot or several, each a vote with the member's unit and rank."""
    alone = len(ballots) == 1
    title = name_vote(ballots[0][0], l10n) if alone else l10n.words("Your votes")
    intro: list[views.Element] = []
    inputs: list[views.Input] = []
    for vote, unit, rank in ballots:
        intro += _render_intro(vote, unit, l10n) if alone else ()
        for count in render_seat_count(tx, vote, l10n):
            numbered = l10n.text("{vote}. {question}", vote=name_vote(vote, l10n), question=count.spans)
            intro.append(count if alone else numbered)
        intro += endorsements.render_subject(tx, vote, l10n, url)
        intro += backgrounds.render_excerpt(tx, vote, l10n, url) if alone else ()
        intro += render_withdrawn(tx, vote, l10n)
        current = _find_current_choice(tx, vote, unit, rank)
        inputs += _build_inputs(mark_withdrawn(tx, vote, l10n), unit, current, l10n, alone=alone)
    if not alone:
        intro.append(l10n.text("You can leave questions blank and vote on them later."))
    return views.Form(
        title,
        "cast",
        tuple(inputs),
        l10n.words("Submit vote"),
        l10n.language,
        args=((stamps.STAMP_FIELD, " ".join(stamps.format_stamped_number(vote) for vote, _, _ in ballots)),),
        intro=tuple(intro),
        instead=f"{l10n.name('verb', 'vote')} {ballots[0][0].id}",
    )


def name_look(form: views.Form, l10n: Localizer) -> str:
    """The label of the button that shows a ranking in words; empty for forms without a ranking."""
    rankings = [field for field in form.inputs if isinstance(field, views.Ranking)]
    if form.command != "cast" or not rankings:
        return ""
    choices = [field for field in form.inputs if not isinstance(field, views.Line | views.Paragraph)]
    return l10n.words("Review my ranking") if rankings == choices else l10n.words("Review my votes")


def build_confirmation_form(
    ballots: Sequence[Filled], fields: Mapping[str, str], l10n: Localizer
) -> views.Form:
    """The choices of a form in words. Sending this form casts them."""
    alone = len(ballots) == 1
    intro: list[views.Element] = []
    for ballot in ballots:
        rule = ballot.vote.rule
        question = say_question(rule, l10n)
        intro.append(l10n.paragraph(*question, style=views.Style.NORMAL if alone else views.Style.HEADING))
        intro.append(l10n.paragraph(*say_voting_for(rule, ballot.unit, l10n)))
        intro.append(l10n.fields(_describe_choice(rule, ballot.choice, l10n)))
        if shared := _name_shared_rank(rule, ballot.choice, l10n):
            intro.append(
                l10n.text(
                    "You gave {options} the same rank. "
                    "In this vote, that rank and any ranks below it will not be counted.",
                    views.Style.NOTICE,
                    options=shared,
                )
            )
        intro += render_reason(ballot.reason, l10n)
    orders = alone and ballots[0].vote.rule.kind.ballot_form is BallotForm.ORDER
    return views.Form(
        l10n.words("Your ranking") if orders else l10n.words("Your votes"),
        "cast",
        (),
        l10n.words("Submit vote"),
        l10n.language,
        args=tuple((name, value) for name, value in fields.items() if name != LOOK),
        intro=(*intro, l10n.text("You have not voted yet.", views.Style.NOTICE)),
    )


def _describe_choice(rule: Rule, choice: str, l10n: Localizer) -> Iterator[tuple[str, views.Spans]]:
    """The choice as labels with options. A ranking has a line for each rank and names what has none."""
    if rule.kind.ballot_form is not BallotForm.ORDER or choice == ABSTAIN:
        yield l10n.words("Your vote"), (name_choice(rule, choice, l10n),)
        return
    ranking = read_ranking(choice)
    for rank, place in enumerate(ranking.places, 1):
        yield str(rank), (name_options(rule, place, l10n),)
    if ranking.no_opinion:
        yield l10n.words("No opinion"), (name_options(rule, sorted(ranking.no_opinion), l10n),)
    ranked = {key for place in ranking.places for key in place} | ranking.no_opinion
    if unranked := [option.key for option in rule.options if option.key not in ranked]:
        yield l10n.words("Not ranked"), (name_options(rule, unranked, l10n),)


def _name_shared_rank(rule: Rule, choice: str, l10n: Localizer) -> str:
    """The first options that share a rank. In Scottish STV, a ranking counts only up to them."""
    if rule.kind is not Kind.STV_SCOTTISH:
        return ""
    return next(
        (name_options(rule, place, l10n) for place in read_ranking(choice).places if len(place) > 1), ""
    )


def build_veto_form(facts: CastingFacts, l10n: Localizer) -> views.Form:
    """Asks for the reason that a veto needs."""
    vote, rule = facts.vote, facts.vote.rule
    intro = (
        l10n.paragraph(*say_question(rule, l10n)),
        l10n.paragraph(*say_voting_for(rule, expect(facts.unit), l10n)),
        l10n.paragraph(_explain_veto(l10n), style=views.Style.NOTICE),
        l10n.text("You have not voted yet."),
    )
    reason = views.Paragraph(REASON, l10n.words("Reason"))
    args = (
        ("vote", str(vote.id)),
        ("choice", NO),
        (stamps.STAMP_FIELD, stamps.format_stamped_number(vote)),
    )
    return views.Form(
        name_vote(vote, l10n), "vote", (reason,), l10n.words("Submit vote"), l10n.language, args, intro
    )


def _explain_veto(l10n: Localizer) -> str:
    return l10n.words(
        "A vote against counts as a veto, so you must give a reason. "
        "Everyone will see your reason after voting closes."
    )


def _render_intro(vote: Vote, unit: Unit, l10n: Localizer) -> list[views.Element]:
    example = l10n.write_command("vote", vote.id, l10n.name("choice", ABSTAIN))
    return [
        l10n.paragraph(*say_question(vote.rule, l10n)),
        *(l10n.paragraph(*words) for words in say_straw(vote.rule, l10n)),
        l10n.paragraph(*say_voting_for(vote.rule, unit, l10n)),
        l10n.text("To abstain, type {command}.", views.Style.MUTED, command=example),
    ]


def _build_inputs(vote: Vote, unit: Unit, current: str, l10n: Localizer, *, alone: bool) -> list[views.Input]:
    field, form = f"{BALLOT}{vote.id}", vote.rule.kind.ballot_form
    label = l10n.words("Your vote") if alone else views.plain(say_numbered_question(vote, l10n))
    optional = not alone
    options = tuple((o.key, name_with_letter(vote.rule, o.key, l10n.language)) for o in vote.rule.options)
    match form:
        case BallotForm.ONE:
            choice_input: views.Input = views.Choice(
                field, label, _add_abstention(vote, options, l10n), current, "", optional
            )
        case BallotForm.ANY:
            hint = l10n.words("Choose as many as you like.")
            choice_input = views.Several(
                field, label, options, tuple(filter(None, current.split("="))), hint, optional
            )
        case _:
            label = _ask_for_ranking(vote, unit, l10n) if alone else label
            choice_input = _build_ranking_input(vote, unit, field, label, current, l10n, optional=optional)
    inputs: list[views.Input] = [choice_input]
    if vote.rule.threshold.veto:
        hint = _explain_veto(l10n)
        inputs.append(views.Line(f"{REASON}{vote.id}", l10n.words("Reason"), "", hint, optional=True))
    elif alone and takes_reasons(vote.rule):
        inputs.append(replace(remark_forms.build_reason_field(l10n), name=f"{REASON}{vote.id}"))
    return inputs


def render_reason(markdown: str, l10n: Localizer) -> tuple[views.Prose, ...]:
    """The reason for a ballot after its label, if there is one."""
    reason = l10n.prose(markdown)
    return (add_label(reason, RemarkKind.REASON, l10n),) if reason.lines else ()


def _ask_for_ranking(vote: Vote, unit: Unit, l10n: Localizer) -> str:
    if vote.rule.personal:
        return l10n.words("How do you rank the options?")
    return l10n.words("How does {organisation} rank the options?", organisation=unit.name)


def _add_abstention(
    vote: Vote, options: tuple[tuple[str, str], ...], l10n: Localizer
) -> tuple[tuple[str, str], ...]:
    """The options with an abstention; a motion has one already."""
    if vote.rule.kind is Kind.MOTION:
        return options
    return (*options, (ABSTAIN, l10n.name("choice", ABSTAIN).capitalize()))


def _build_ranking_input(
    vote: Vote, unit: Unit, name: str, label: str, current: str, l10n: Localizer, *, optional: bool
) -> views.Ranking:
    ranking = read_ranking(current or ABSTAIN)
    ranked = ((key, str(at)) for at, place in enumerate(ranking.places, 1) for key in place)
    hint = (
        l10n.words(
            "Use 1 for your first choice, and give each option a different rank. "
            "If two options have the same rank, that rank and any ranks below it will not be counted."
        )
        if vote.rule.kind is Kind.STV_SCOTTISH
        else l10n.words(
            "Use 1 for your first choice. Options can have the same rank. "
            "Any option that you do not rank is placed last."
        )
    )
    return views.Ranking(
        name,
        label,
        tuple(
            (k, name_with_letter(vote.rule, k, l10n.language)) for k in shuffle_options(vote.rule, unit.id)
        ),
        (*ranked, *((key, views.NO_OPINION) for key in sorted(ranking.no_opinion))),
        hint,
        optional,
        # Other methods ignore “no opinion”, but a member who chose it sees it again.
        no_opinion=vote.rule.kind is Kind.SCHULZE or bool(ranking.no_opinion),
    )


def _find_current_choice(tx: Transaction, vote: Vote, unit: Unit, rank: Rank) -> str:
    """The current choice to show in the form; empty if it is secret or the form cannot show it."""
    if vote.rule.secrecy is not Secrecy.OPEN:
        return ""
    own = find_own_ballot(tx, vote, unit, rank)
    if own is None or (own.choice == ABSTAIN and vote.rule.kind.ballot_form is not BallotForm.ONE):
        return ""
    return own.choice
