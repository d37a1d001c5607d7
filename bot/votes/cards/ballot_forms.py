"""Builds the forms in which a member fills in one ballot or several.

A member votes for a `Unit`, with the rank of delegate or alternate. A choice is a short text of option keys,
such as "yes", "a=c" (both) or "c>a=b" (a ranking). Each form carries the stamps of its votes: random codes
that keep it from being used for another vote with the same number.

A motion is a vote with the options yes, no and abstain. `kind.ballot_form` is not a form on the screen: it
says whether a voter chooses one option (`ONE`), any number (`ANY`), or ranks them (`ORDER`).
"""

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
from bot.votes.cards.ballots import name_choice, name_option_with_letter, name_options, render_seat_count
from bot.votes.cards.questions import describe_numbered_question, describe_question, name_vote
from bot.votes.cards.remarks import add_label
from bot.votes.cards.rule_descriptions import describe_straw_poll, describe_voting_for
from bot.votes.cards.withdrawals import mark_withdrawn, render_withdrawn

BALLOT_FIELD_PREFIX = "vote"
"""The input for a choice has this name followed by the vote's number, such as "vote12"."""
REASON_FIELD = "reason"
"""The name of the input for a reason. A ballot form appends the vote's number, as in "reason12"."""
PREVIEW_FIELD = "look"
"""If a submitted form has this field, its choices are shown for confirmation before they are cast."""


@dataclass(frozen=True, slots=True)
class FilledBallot:
    """A ballot that has been filled in, but not cast yet."""

    vote: Vote
    unit: Unit
    choice: str
    reason: str


def build_ballot_form(
    tx: Transaction, ballots: Sequence[tuple[Vote, Unit, Rank]], l10n: Localizer, url: str
) -> views.Form:
    """Builds one form for all `ballots`. Each is a vote with the unit and rank that the member has in it."""
    is_single_vote = len(ballots) == 1
    votes = [vote for vote, _, _ in ballots]
    title = name_vote(votes[0], l10n) if is_single_vote else l10n.words("Your votes")
    intro: list[views.Element] = []
    inputs: list[views.Input] = []
    for vote, unit, rank in ballots:
        if is_single_vote:
            intro += _render_single_vote_intro(tx, vote, unit, l10n, url)
        else:
            intro += _render_brief_intro(tx, vote, l10n, url)
        current_choice = _find_current_choice(tx, vote, unit, rank)
        # This copy has “(withdrawn)” after each candidate who has withdrawn.
        marked_vote = mark_withdrawn(tx, vote, l10n)
        inputs += _build_inputs(marked_vote, unit, current_choice, l10n, is_single_vote=is_single_vote)
    if not is_single_vote:
        intro.append(l10n.text("You can leave questions blank and vote on them later."))
    stamped_numbers = " ".join(stamps.format_stamped_number(vote) for vote in votes)
    return views.Form(
        title,
        "cast",
        tuple(inputs),
        l10n.words("Submit vote"),
        l10n.language,
        args=((stamps.STAMP_FIELD, stamped_numbers),),
        intro=tuple(intro),
        # The command to type if the platform cannot show the form.
        instead=f"{l10n.name('verb', 'vote')} {votes[0].id}",
    )


def name_preview_button(form: views.Form, l10n: Localizer) -> str:
    """Returns the label of the button that previews a ballot form, or "" if the form has no ranking."""
    rankings = [field for field in form.inputs if isinstance(field, views.Ranking)]
    if form.command != "cast" or not rankings:
        return ""
    choice_inputs = [field for field in form.inputs if not isinstance(field, views.Line | views.Paragraph)]
    has_only_rankings = rankings == choice_inputs
    return l10n.words("Review my ranking") if has_only_rankings else l10n.words("Review my votes")


def build_confirmation_form(
    ballots: Sequence[FilledBallot], fields: Mapping[str, str], l10n: Localizer
) -> views.Form:
    """Builds the preview of filled-in ballots. Submitting it casts them.

    It has no inputs, and carries the `fields` of the original form as its arguments.
    """
    is_single_vote = len(ballots) == 1
    intro: list[views.Element] = []
    for ballot in ballots:
        rule = ballot.vote.rule
        question_style = views.Style.NORMAL if is_single_vote else views.Style.HEADING
        intro.append(l10n.paragraph(*describe_question(rule, l10n), style=question_style))
        intro.append(l10n.paragraph(*describe_voting_for(rule, ballot.unit, l10n)))
        intro.append(l10n.fields(_describe_choice(rule, ballot.choice, l10n)))
        if tied_options := _name_tied_options(rule, ballot.choice, l10n):
            intro.append(
                l10n.text(
                    "You gave {options} the same rank. "
                    "In this vote, that rank and any ranks below it will not be counted.",
                    views.Style.NOTICE,
                    options=tied_options,
                )
            )
        intro += render_reason(ballot.reason, l10n)
    is_single_ranking = is_single_vote and ballots[0].vote.rule.kind.ballot_form is BallotForm.ORDER
    return views.Form(
        l10n.words("Your ranking") if is_single_ranking else l10n.words("Your votes"),
        "cast",
        (),
        l10n.words("Submit vote"),
        l10n.language,
        args=tuple((name, value) for name, value in fields.items() if name != PREVIEW_FIELD),
        intro=(*intro, l10n.text("You have not voted yet.", views.Style.NOTICE)),
    )


def _describe_choice(rule: Rule, choice: str, l10n: Localizer) -> Iterator[tuple[str, views.Spans]]:
    """Yields the choice as pairs of label and value.

    A ranking has one pair for each rank, followed by the options that have no rank.
    """
    if rule.kind.ballot_form is not BallotForm.ORDER or choice == ABSTAIN:
        yield l10n.words("Your vote"), (name_choice(rule, choice, l10n),)
        return
    ranking = read_ranking(choice)
    for place, keys in enumerate(ranking.places, 1):
        yield str(place), (name_options(rule, keys, l10n),)
    if ranking.no_opinion:
        yield l10n.words("No opinion"), (name_options(rule, sorted(ranking.no_opinion), l10n),)
    ranked_keys = {key for keys in ranking.places for key in keys} | ranking.no_opinion
    if unranked_keys := [option.key for option in rule.options if option.key not in ranked_keys]:
        yield l10n.words("Not ranked"), (name_options(rule, unranked_keys, l10n),)


def _name_tied_options(rule: Rule, choice: str, l10n: Localizer) -> str:
    """Returns the first options that share a rank in a Scottish STV ballot, and otherwise "".

    That method ignores a shared rank and all ranks below it.
    """
    if rule.kind is not Kind.STV_SCOTTISH:
        return ""
    for keys in read_ranking(choice).places:
        if len(keys) > 1:
            return name_options(rule, keys, l10n)
    return ""


def build_veto_form(facts: CastingFacts, l10n: Localizer) -> views.Form:
    """Builds the form that asks for a reason, in a vote where voting against is a veto."""
    vote = facts.vote
    rule = vote.rule
    intro = (
        l10n.paragraph(*describe_question(rule, l10n)),
        l10n.paragraph(*describe_voting_for(rule, expect(facts.unit), l10n)),
        l10n.paragraph(_explain_veto(l10n), style=views.Style.NOTICE),
        l10n.text("You have not voted yet."),
    )
    reason = views.Paragraph(REASON_FIELD, l10n.words("Reason"))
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


def _render_single_vote_intro(
    tx: Transaction, vote: Vote, unit: Unit, l10n: Localizer, url: str
) -> list[views.Element]:
    """Renders the text above the inputs of a form for one vote.

    `render_subject` shows the document that the vote would endorse, and `render_withdrawn` names the
    candidates who have withdrawn.
    """
    example = l10n.write_command("vote", vote.id, l10n.name("choice", ABSTAIN))
    return [
        l10n.paragraph(*describe_question(vote.rule, l10n)),
        *(l10n.paragraph(*words) for words in describe_straw_poll(vote.rule, l10n)),
        l10n.paragraph(*describe_voting_for(vote.rule, unit, l10n)),
        l10n.text("To abstain, type {command}.", views.Style.MUTED, command=example),
        *render_seat_count(tx, vote, l10n),
        *endorsements.render_subject(tx, vote, l10n, url),
        *backgrounds.render_background_excerpt(tx, vote, l10n, url),
        *render_withdrawn(tx, vote, l10n),
    ]


def _render_brief_intro(tx: Transaction, vote: Vote, l10n: Localizer, url: str) -> list[views.Element]:
    """Renders one vote's part of the text above the inputs of a form for several votes."""
    labelled_seat_counts = [
        l10n.text("{vote}. {question}", vote=name_vote(vote, l10n), question=seat_count.spans)
        for seat_count in render_seat_count(tx, vote, l10n)
    ]
    return [
        *labelled_seat_counts,
        *endorsements.render_subject(tx, vote, l10n, url),
        *render_withdrawn(tx, vote, l10n),
    ]


def _build_inputs(
    vote: Vote, unit: Unit, current_choice: str, l10n: Localizer, *, is_single_vote: bool
) -> list[views.Input]:
    """Builds the input for one vote's choice, and one for a reason where the vote needs or allows it."""
    inputs = [build_choice_input(vote, unit, current_choice, l10n, is_single_vote=is_single_vote)]
    reason_field = f"{REASON_FIELD}{vote.id}"
    if vote.rule.threshold.veto:
        inputs.append(views.Line(reason_field, l10n.words("Reason"), hint=_explain_veto(l10n), optional=True))
    elif is_single_vote and takes_reasons(vote.rule):
        inputs.append(replace(remark_forms.build_reason_field(l10n), name=reason_field))
    return inputs


def build_choice_input(
    vote: Vote, unit: Unit, current_choice: str, l10n: Localizer, *, is_single_vote: bool
) -> views.Input:
    """Builds the input to choose one option, to choose any number of them, or to rank them."""
    field = f"{BALLOT_FIELD_PREFIX}{vote.id}"
    label = l10n.words("Your vote") if is_single_vote else views.plain(describe_numbered_question(vote, l10n))
    optional = not is_single_vote
    options = tuple(
        (o.key, name_option_with_letter(vote.rule, o.key, l10n.language)) for o in vote.rule.options
    )
    match BallotForm.ONE if vote.rule.is_choice_of_two else vote.rule.kind.ballot_form:
        case BallotForm.ONE:
            all_options = _add_abstention(vote, options, l10n)
            first_choice = current_choice.partition(">")[0]
            return views.Choice(field, label, all_options, first_choice, optional=optional)
        case BallotForm.ANY:
            chosen_keys = tuple(key for key in current_choice.split("=") if key)
            hint = l10n.words("Choose as many as you like.")
            return views.Several(field, label, options, chosen_keys, hint, optional)
        case _:
            if is_single_vote:
                label = _build_ranking_label(vote, unit, l10n)
            return _build_ranking_input(vote, unit, field, label, current_choice, l10n, optional=optional)


def render_reason(markdown: str, l10n: Localizer) -> tuple[views.Prose, ...]:
    """Renders the reason for a ballot with its label, or nothing if it is empty."""
    reason = l10n.prose(markdown)
    return (add_label(reason, RemarkKind.REASON, l10n),) if reason.lines else ()


def _build_ranking_label(vote: Vote, unit: Unit, l10n: Localizer) -> str:
    """Asks for the ranking. In a `personal` vote, people vote for themselves."""
    if vote.rule.personal:
        return l10n.words("How do you rank the options?")
    return l10n.words("How does {organisation} rank the options?", organisation=unit.name)


def _add_abstention(
    vote: Vote, options: tuple[tuple[str, str], ...], l10n: Localizer
) -> tuple[tuple[str, str], ...]:
    """Appends “Abstain” to the options, except in a motion, which has that option already."""
    if vote.rule.kind is Kind.MOTION:
        return options
    return (*options, (ABSTAIN, l10n.name("choice", ABSTAIN).capitalize()))


def _build_ranking_input(
    vote: Vote, unit: Unit, name: str, label: str, current_choice: str, l10n: Localizer, *, optional: bool
) -> views.Ranking:
    """Builds a ranking input. Each unit sees the options in a different order, so that none is favoured."""
    ranking = read_ranking(current_choice or ABSTAIN)
    current_ranks = ((key, str(rank)) for rank, keys in enumerate(ranking.places, 1) for key in keys)
    current_no_opinions = ((key, views.NO_OPINION) for key in sorted(ranking.no_opinion))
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
    options = tuple(
        (key, name_option_with_letter(vote.rule, key, l10n.language))
        for key in shuffle_options(vote.rule, unit.id)
    )
    return views.Ranking(
        name,
        label,
        options,
        (*current_ranks, *current_no_opinions),
        hint,
        optional,
        # Only the Schulze method counts “no opinion”. Other methods offer it only if the current ballot
        # already has it.
        no_opinion=vote.rule.kind is Kind.SCHULZE or bool(ranking.no_opinion),
    )


def _find_current_choice(tx: Transaction, vote: Vote, unit: Unit, rank: Rank) -> str:
    """Returns the choice to preselect, or "" if there is none, it is secret, or the form cannot show it."""
    if vote.rule.secrecy is not Secrecy.OPEN:
        return ""
    ballot = find_own_ballot(tx, vote, unit, rank)
    has_abstain_option = vote.rule.kind.ballot_form is BallotForm.ONE
    if ballot is None or (ballot.choice == ABSTAIN and not has_abstain_option):
        return ""
    return ballot.choice
