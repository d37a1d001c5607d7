"""Explains the rule of a vote to the members who are about to vote.

The rule says how ballots are counted, which quorum and majority are needed, and what is secret. A motion is a
yes/no vote, a straw poll decides nothing, and a consensus call is agreed unless somebody objects.
`rule.subject` is the document that a vote would endorse. `rule.is_choice_of_two` means that only two options
are ranked, so that it is enough to choose one.
"""

from fractions import Fraction

from bot.domain.groups.groups import Group
from bot.domain.profiles import Base, Body, Kind, Quorum, QuorumOf, Secrecy, Share, Threshold
from bot.domain.refusal import Phrase, phrase
from bot.domain.votes.quorum import count_needed
from bot.domain.votes.rule import Rule
from bot.domain.votes.votes import Unit, Vote
from bot.facts.privacy import find_private_group_id
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Spans, Strong, join_sentences


def describe_seat_cap(cap: int, l10n: Localizer) -> Spans:
    return l10n.count(
        "An organisation can hold at most {count} elected seat on this body. "
        "If it wins more, each extra seat goes to the next-ranked candidate.",
        "An organisation can hold at most {count} elected seats on this body. "
        "If it wins more, each extra seat goes to the next-ranked candidate.",
        cap,
    )


def _describe_how_to_fill(rule: Rule, l10n: Localizer) -> Spans:
    """Explains how to fill in a ballot. Empty for a motion and for a consensus call."""
    match rule.kind:
        case _ if rule.kind is Kind.PLURALITY or rule.is_choice_of_two:
            return l10n.say("Choose one option.")
        case Kind.APPROVAL:
            return l10n.say("Choose as many as you like.")
        case Kind.SCHULZE:
            return l10n.say(
                "Rank the options. Any option that you do not rank is placed last. "
                "Options marked “no opinion” are not compared with the others."
            )
        case Kind.IRV | Kind.STV | Kind.STV_SCOTTISH:
            return l10n.say("Rank as many options as you like.")
        case _:
            return ()


def _describe_who_wins(rule: Rule, l10n: Localizer) -> Spans:
    match rule.kind:
        case Kind.PLURALITY | Kind.APPROVAL if rule.seats > 1:
            return l10n.say(
                "The {seats} options with the most votes win, even without a majority. "
                "If several options are tied for the last winning place, none of them wins.",
                seats=rule.seats,
            )
        case Kind.PLURALITY | Kind.APPROVAL:
            return l10n.say(
                "The option with the most votes wins, even without a majority. "
                "If there is a tie, no option wins."
            )
        case _ if rule.is_choice_of_two:
            return l10n.say("The option with more votes wins. A tie is broken by a random draw.")
        case Kind.IRV:
            return l10n.say(
                "The option with the fewest votes is eliminated, and its votes are transferred to each "
                "voter’s next preference. This continues until one option has more than half of the votes. "
                "Ties are broken using the totals from an earlier stage or, failing that, by a random draw."
            )
        case Kind.SCHULZE if rule.seats > 1:
            return l10n.say(
                "The options are compared in pairs. The winners are the {seats} options that beat all the "
                "others, either directly or through a chain of comparisons (Schulze method).",
                seats=rule.seats,
            )
        case Kind.SCHULZE:
            return l10n.say(
                "The options are compared in pairs. The winner is the option that beats all the others, "
                "either directly or through a chain of comparisons (Schulze method)."
            )
        case _:
            return _describe_transferable_vote(rule, l10n)


def _describe_transferable_vote(rule: Rule, l10n: Localizer) -> Spans:
    method = l10n.count(
        "{count} candidate is elected by single transferable vote.",
        "{count} candidates are elected by single transferable vote.",
        rule.seats,
    )
    steps = l10n.say(
        "A candidate who reaches the quota is elected, and their surplus votes are transferred to voters’ "
        "next preferences. If no one reaches the quota, the candidate with the fewest votes is eliminated "
        "and all their votes are transferred. "
        "Ties are broken using the totals from an earlier stage or, failing that, by a random draw."
    )
    precision = (
        l10n.say("Votes are counted to five decimal places under the Scottish STV rules (SSI 2007/42).")
        if rule.kind is Kind.STV_SCOTTISH
        else l10n.say(
            "Votes are counted using exact fractions. "
            "If you rank candidates equally, your vote is split between them."
        )
    )
    return join_sentences(method, steps, precision)


THRESHOLD_BASE_PHRASES = {
    Base.DECIDED: phrase("the votes for and against"),
    Base.CAST: phrase("all votes cast (including abstentions)"),
    Base.PRESENT: phrase("those present at the meeting"),
    Base.ELIGIBLE: phrase("all eligible voters"),
}
"""The totals of which a required majority can be a share, as in “2/3 of all eligible voters”."""

_SECRECY_EXPLANATIONS = {
    Secrecy.OPEN: gettext_noop(
        "This vote is public. After it closes, everyone will be able to see how each person voted. "
        "Until then, the secretariat can see who has voted."
    ),
    Secrecy.CONFIDENTIAL: gettext_noop(
        "Other members will never see how you voted. The secretariat can see who has voted. "
        "The operator and the chat platform could technically see how you voted."
    ),
    Secrecy.SEALED: gettext_noop(
        "Other members will never see how you voted. The secretariat can see who has voted. "
        "Until voting closes, the operator and the chat platform could technically see how you voted."
    ),
}


def describe_secrecy_briefly(rule: Rule, l10n: Localizer) -> Spans:
    """Says in one short sentence who can see a choice. `describe_secrecy` has the details."""
    if rule.secrecy is Secrecy.OPEN:
        return l10n.say("Everyone will see how you voted once voting closes.")
    return l10n.say("Other members cannot see how you voted.")


def describe_readers(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    """Says who can see the choices in a vote, which in a private group is at most that group."""
    if find_private_group_id(tx, vote) is None or vote.rule.kind is Kind.CONSENSUS:
        return describe_secrecy(vote.rule, l10n)
    readers = l10n.say("Only the members of {group} can see this vote.", group=tx.groups.get(vote.group_id))
    if vote.rule.secrecy is Secrecy.OPEN:
        return join_sentences(readers, l10n.say("After it closes, they can see how each person voted."))
    secrecy = l10n.say(
        "They will never see how you voted, but the operator and the chat platform technically could."
    )
    return join_sentences(readers, secrecy)


def describe_secrecy(rule: Rule, l10n: Localizer) -> Spans:
    if rule.kind is Kind.CONSENSUS:
        return l10n.say("Objections are not secret. All eligible voters can see who objected and why.")
    return l10n.say(_SECRECY_EXPLANATIONS[rule.secrecy])


def name_share(share: Share) -> Phrase:
    """Returns a share as a phrase, such as “more than 1/2” or “at least 2/3”."""
    fraction = format_fraction(share.of)
    return (
        phrase("at least {share}", share=fraction)
        if share.at_least
        else phrase("more than {share}", share=fraction)
    )


def format_fraction(fraction: Fraction) -> str:
    return f"{fraction.numerator}/{fraction.denominator}"


def describe_rule(rule: Rule, eligible: int, l10n: Localizer) -> Spans:
    """Explains the whole rule in a few sentences. `eligible` is the number of units that can vote."""
    parts = [_describe_how_to_fill(rule, l10n)]
    if rule.straw:
        parts += describe_straw_poll(rule, l10n)
    elif rule.kind is Kind.CONSENSUS:
        parts.append(_describe_consensus(l10n))
    else:
        if rule.kind is Kind.MOTION:
            parts += _describe_threshold(rule, l10n)
        else:
            parts.append(_describe_who_wins(rule, l10n))
        parts.append(l10n.phrase(describe_quorum(rule.quorum, eligible)))
        parts += _describe_procedure(rule, l10n)
    return join_sentences(*parts)


def describe_effect(rule: Rule, group: Group, l10n: Localizer) -> Spans:
    """Says whose decision the result will be.

    Empty for an endorsement, a straw poll and a consensus call, which have their own explanations, and for a
    choice between options unless a group votes on it.
    """
    if rule.subject or rule.straw or rule.kind is Kind.CONSENSUS:
        return ()
    if rule.kind is not Kind.MOTION:
        if rule.body == Body.GROUP:
            return l10n.say("The winning option will be adopted as a decision of {group}.", group=group)
        return ()
    if rule.body == Body.PLENARY:
        return l10n.say("If the proposal passes, it will be a decision of {group}.", group=group)
    return l10n.say(
        "If the proposal passes, it will be a decision of {group} only (shared, not endorsed).", group=group
    )


def describe_straw_poll(rule: Rule, l10n: Localizer) -> list[Spans]:
    """Explains that a straw poll decides nothing. Empty for other votes."""
    if not rule.straw:
        return []
    if rule.shows_tally:
        return [
            l10n.say(
                "This is a straw poll, so the result is not binding. "
                "You can see the results as votes come in."
            )
        ]
    return [l10n.say("This is a straw poll, so the result is not binding.")]


def _describe_consensus(l10n: Localizer) -> Spans:
    return l10n.say(
        "The proposal will be agreed at the deadline unless an eligible voter objects and gives a reason. "
        "An objection pauses the countdown. If the objection is withdrawn within 7 days, there will be at "
        "least 48 more hours to object. Otherwise, the proposal is either put to a vote or fails. "
        "A consensus call cannot be used to endorse a document."
    )


def _describe_threshold(rule: Rule, l10n: Localizer) -> list[Spans]:
    threshold = rule.threshold
    base = THRESHOLD_BASE_PHRASES[threshold.base]
    if threshold.unanimous:
        majority = l10n.say("The proposal passes only if support is unanimous, based on {base}.", base=base)
    else:
        share = name_share(threshold.share)
        majority = l10n.say("The proposal passes if {share} of {base} are in favour.", share=share, base=base)
    parts = [majority, *describe_conditions(threshold, l10n)]
    if rule.tie_break:
        parts.append(l10n.say("If there is a tie, the chair has 72 hours to break it."))
    return parts


def describe_conditions(threshold: Threshold, l10n: Localizer) -> list[Spans]:
    """Lists what a motion needs besides its share of the votes."""
    parts: list[Spans] = []
    if threshold.at_most_against is not None:
        limit = format_fraction(threshold.at_most_against.of)
        parts.append(
            l10n.say(
                "The proposal fails if more than {limit} of all eligible voters vote against it.", limit=limit
            )
        )
    if threshold.minimum_for:
        parts.append(
            l10n.say("The minimum number of votes in favour is {number}.", number=threshold.minimum_for)
        )
    if threshold.veto:
        parts.append(l10n.say("A single vote against counts as a veto and must include a reason."))
    return parts


def describe_closing_in_meeting(rule: Rule, l10n: Localizer) -> Spans:
    return l10n.say(
        "This vote can be closed during the meeting once it has been open for {minutes} minutes.",
        minutes=rule.room_minutes,
    )


def _describe_procedure(rule: Rule, l10n: Localizer) -> list[Spans]:
    parts: list[Spans] = []
    if rule.recorded:
        parts.append(l10n.say("The secretariat may record votes that organisations send in writing."))
    if not rule.recusal:
        parts.append(
            l10n.say("In this vote, voters cannot recuse themselves because of a conflict of interest.")
        )
    if rule.closes_when_all_voted:
        parts.append(l10n.say("Voting closes as soon as everyone has voted."))
    if rule.entered_in_room:
        parts.append(
            l10n.say(
                "During a meeting, the secretariat can enter a ballot for a member who is present. "
                "In that case, voting stays open even if everyone has voted."
            )
        )
    if rule.room_minutes:
        parts.append(describe_closing_in_meeting(rule, l10n))
    if rule.early_close:
        parts.append(
            l10n.say(
                "Voting can be closed early once it has been open for 72 hours and every delegate has voted."
            )
        )
    if rule.certified:
        parts.append(_describe_when_final(rule, l10n))
    if rule.cap:
        parts.append(describe_seat_cap(rule.cap, l10n))
    if rule.endorses:
        parts.append(l10n.say("Once the result is final, it counts as an endorsement."))
    return parts


def _describe_when_final(rule: Rule, l10n: Localizer) -> Spans:
    days = rule.challenge.days
    if not days:
        return l10n.say("The result will be made final after voting closes.")
    return l10n.count(
        "The result can be challenged for {count} day before it is made final.",
        "The result can be challenged for {count} days before it is made final.",
        days,
    )


def describe_quorum(quorum: Quorum, eligible: int) -> Phrase:
    """Describes a quorum for `eligible` units. Their number is left out if it is 0 or below the quorum."""
    if quorum.of is QuorumOf.NONE:
        return phrase("No quorum needed.")
    needed = count_needed(quorum, eligible)
    values = {
        "needed": needed,
        "eligible": eligible,
        "share": name_share(quorum.share) if quorum.share else phrase("a fixed number"),
    }
    if needed > eligible or not eligible:
        if quorum.share:
            return phrase("Quorum: {share} of eligible voters.", **values)
        if quorum.of is QuorumOf.PRESENT:
            return phrase(
                "Quorum: {needed} must be present at the meeting, regardless of how many "
                "are eligible to vote.",
                **values,
            )
        return phrase("Quorum: {needed} must vote, regardless of how many are eligible.", **values)
    match quorum.of:
        case QuorumOf.DECIDED:
            return phrase(
                "Quorum: {needed} of {eligible} ({share}) must vote yes or no. "
                "Abstentions do not count towards the quorum.",
                **values,
            )
        case QuorumOf.PRESENT:
            return phrase(
                "Quorum: {needed} of {eligible} ({share}) must be present at the meeting.", **values
            )
        case _:
            return phrase(
                "Quorum: {needed} of {eligible} ({share}) must vote. Abstentions count towards the quorum.",
                **values,
            )


_UNIT_KIND_NAMES: dict[str, str] = {
    Body.PLENARY: gettext_noop("Organisation"),
    Body.GROUP: gettext_noop("Organisation"),
    Body.SEATS: gettext_noop("Seat"),
    Body.PERSONS: gettext_noop("Person"),
}


def name_unit_kind(rule: Rule, l10n: Localizer) -> str:
    return l10n.words(_UNIT_KIND_NAMES[rule.body])


def describe_voting_for(rule: Rule, unit: Unit, l10n: Localizer) -> Spans:
    if rule.personal:
        return l10n.say("You are voting on your own behalf.")
    return l10n.say("You vote on behalf of {organisation}.", organisation=Strong(unit.name))


def describe_one_vote_each(rule: Rule, l10n: Localizer) -> Spans:
    match Body(rule.body):
        case Body.PERSONS:
            return l10n.say("One person, one vote.")
        case Body.SEATS:
            return l10n.say("Each seat has one vote.")
        case _:
            return l10n.say("One organisation, one vote.")
