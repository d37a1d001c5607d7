"""Parses the show of hands in a decision's form, and works out its result (RULES §3).

A secretary counts the hands and enters three numbers (`RaisedHands`). They are judged by the voting rule of
*Ask the room*, the command for a quick vote during a meeting. A `HandCount` has the numbers with their
result.

The `Headcount` says how many voters are present, and is None if attendance was not taken. A rule's `Roll`
says who may vote: everybody, those who have signed up, or those who are present.

Two quorums apply. Enough voters must be present, which the headcount checks in a club, and enough must raise
a hand, which is the rule's `quorum`.
"""

from collections.abc import Mapping
from dataclasses import replace
from fractions import Fraction

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.domain.counting.motion import Tally, determine_motion_result
from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.hands import HandCount, Headcount, RaisedHands
from bot.domain.meetings.meetings import Meeting
from bot.domain.profiles import Body, Kind, Quorum, QuorumOf, Roll, Secrecy, Share, Threshold
from bot.domain.refusal import Refusal, blame_parameter
from bot.domain.votes.quorum import count_needed
from bot.domain.votes.rule import Rule, draft_rule
from bot.domain.votes.votes import Result
from bot.facts.closed_accounts import list_locked_out_units
from bot.facts.hall import find_show_of_hands_profile
from bot.facts.quorum import take_headcount
from bot.facts.votes import list_plenary_units
from bot.meetings.cards.decisions import render_quorum_note
from bot.minutes.cards.decisions import describe_headcount, describe_votes_needed
from bot.ports import Transaction
from bot.views import Element, Form, Style, join_sentences
from bot.votes.two_thirds import TWO_THIRDS_PARAM, apply_two_thirds

_TICKED = "yes"
_MAX_DIGITS = 6
_COUNT_PARAMS = (
    Param(
        "hands_for",
        Takes.WORD,
        "Votes for (show of hands)",
        optional=True,
        hint="Enter all three numbers, or leave them empty if no hands were counted.",
    ),
    Param("hands_against", Takes.WORD, "Votes against (show of hands)", optional=True),
    Param("abstentions", Takes.WORD, "Abstentions", optional=True),
)
_TWO_THIRDS_PARAM = replace(
    TWO_THIRDS_PARAM,
    keyword="",
    is_rare=False,
    options=lambda ctx: [(_TICKED, ctx.l10n.words("Two-thirds majority required"))],
)
HAND_COUNT_PARAMS = (*_COUNT_PARAMS, _TWO_THIRDS_PARAM)
"""The parameters for a show of hands.

They have no keywords and follow the decision's text, so only a form can fill them. A typed “for 3 days”
remains part of the text.
"""
_SIMPLE_MAJORITY = Rule(
    question=(),
    options=(),
    kind=Kind.MOTION,
    body=Body.PLENARY.value,
    quorum=Quorum(QuorumOf.NONE),
    threshold=Threshold(Share(Fraction(1, 2), at_least=False)),
    secrecy=Secrecy.OPEN,
    profile="",
    tie_break=False,
    endorses=False,
)
"""The rule that applies if the community has no suitable voting profile."""


def adapt_decision_form(ctx: Context, form: Form, *remarks: Element) -> Form:
    """Adds remarks to a decision's form. As in *Ask the room*, only a club gets the two-thirds checkbox."""
    inputs = (
        field for field in form.inputs if field.name != _TWO_THIRDS_PARAM.name or ctx.tx.community.is_club
    )
    return replace(form, inputs=tuple(inputs), intro=(*form.intro, *remarks))


def render_meeting_quorum(ctx: Context, meeting: Meeting) -> Element:
    """Returns how many are present and what the quorum is, for the form of a new decision."""
    headcount = take_headcount(ctx.tx, meeting)
    rule = _find_rule(ctx.tx)
    needed = count_needed(rule.quorum, _count_eligible(ctx.tx, meeting, rule.roll, headcount))
    return render_quorum_note(ctx.tx, headcount, needed, ctx.l10n)


def build_hand_values(count: HandCount | None) -> Mapping[str, str]:
    """Returns a stored count as the form's initial values, or empty values for None."""
    if count is None:
        return dict.fromkeys((param.name for param in HAND_COUNT_PARAMS), "")
    hands = count.hands
    values = (str(hands.yes), str(hands.no), str(hands.abstain), _TICKED if hands.needs_two_thirds else "")
    return {param.name: value for param, value in zip(HAND_COUNT_PARAMS, values, strict=True)}


def read_hands(ctx: Context) -> RaisedHands | None:
    """Returns the entered hands, or None if nothing was entered. Refuses incomplete or invalid numbers."""
    if not any(ctx.text(param.name) for param in HAND_COUNT_PARAMS):
        return None
    yes, no, abstain = (_read_number(ctx, param) for param in _COUNT_PARAMS)
    hands = RaisedHands(yes, no, abstain, bool(ctx.text(_TWO_THIRDS_PARAM.name)))
    if not hands.total:
        with blame_parameter(_COUNT_PARAMS[0].name):
            raise Refusal(
                "The three vote counts cannot all be 0.",
                remedy="Leave the numbers empty if no hands were counted.",
            )
    return hands


def _read_number(ctx: Context, param: Param) -> int:
    text = ctx.text(param.name).strip()
    with blame_parameter(param.name):
        if not text:
            raise Refusal(
                "A show of hands needs all three numbers: for, against and abstentions.",
                remedy="Enter 0 if nobody raised a hand.",
            )
        if not text.isdecimal() or len(text) > _MAX_DIGITS:
            raise Refusal(
                "“{word}” is not a valid number of votes.",
                word=text,
                remedy="Enter a whole number, such as 4.",
            )
    return int(text)


def count_hands(
    ctx: Context, meeting: Meeting, hands: RaisedHands, headcount: Headcount | None, remedy: str
) -> HandCount:
    """Returns the hands with their result.

    A tie rejects the motion, because the chair can only break a tie in a body of elected seats. `remedy` is
    the advice in the refusal if there are more hands than voters present.
    """
    _check_total(ctx, meeting, hands, headcount, remedy)
    # The threshold is raised only if the form's checkbox for two thirds is ticked.
    rule = apply_two_thirds(ctx, _find_rule(ctx.tx))
    eligible = max(_count_eligible(ctx.tx, meeting, rule.roll, headcount), hands.total)
    present = headcount.voters if headcount else hands.total
    tally = Tally(eligible, hands.yes, hands.no, hands.abstain, present=present)
    result = determine_motion_result(rule, tally)
    if headcount and headcount.lacks_quorum:
        result = Result.NO_QUORUM
    return HandCount(hands, result, count_needed(rule.quorum, eligible), headcount)


@blame_parameter(_COUNT_PARAMS[0].name)
def _check_total(
    ctx: Context, meeting: Meeting, hands: RaisedHands, headcount: Headcount | None, remedy: str
) -> None:
    """Refuses more hands than there are voters present or, without a headcount, voters at all."""
    if headcount and hands.total > headcount.voters:  # hands may include those who are represented
        raise Refusal(
            "You entered more votes ({hands}) than there are voters present ({present}).",
            hands=hands.total,
            present=headcount.voters,
            remedy=remedy,
        )
    voters = _count_eligible(ctx.tx, meeting, Roll.EVERYBODY, headcount=None)
    if headcount is None and hands.total > voters:
        raise Refusal(
            "You entered more votes ({hands}) than there are members who can vote ({voters}).",
            hands=hands.total,
            voters=voters,
            remedy="Check the vote counts that you entered.",
        )


def confirm_without_quorum(ctx: Context, decision: Entry) -> None:
    """Asks for confirmation if too few voters are present, or if too few have raised a hand.

    The decision is already stored. Asking rolls that back, and the question's button runs the command again.
    """
    l10n = ctx.l10n
    count = decision.count
    headcount = decision.headcount
    if headcount and headcount.lacks_quorum:
        title = l10n.words("Record this decision without a quorum?")
        reason = join_sentences(
            describe_headcount(ctx.tx, headcount, l10n),
            l10n.say("If someone is missing from the attendance list, correct the list first."),
        )
    elif count and count.result is Result.NO_QUORUM:
        title = l10n.words("Record this result even though too few people voted?")
        reason = describe_votes_needed(count.needed, l10n)
    else:
        return
    if count:
        effect = l10n.text("The minutes will say that nothing was decided.")
    else:
        effect = l10n.text("The minutes will say that the quorum was not met.")
    notice = l10n.paragraph(*reason, style=Style.NOTICE)
    ctx.confirm(title, l10n.paragraph(decision.text), notice, effect, yes=l10n.words("Record anyway"))


def _find_rule(tx: Transaction) -> Rule:
    """Returns the rule of *Ask the room*.

    If the community has none, the plenary's first rule for motions applies, and otherwise a simple majority.
    Rules for endorsing a document are left out.
    """
    motions = (
        candidate
        for candidate in tx.community.plenary_profiles
        if candidate.kind is Kind.MOTION and not candidate.endorses
    )
    profile = find_show_of_hands_profile(tx) or next(motions, None)
    return draft_rule(profile, question=(), options=()) if profile else _SIMPLE_MAJORITY


def _count_eligible(tx: Transaction, meeting: Meeting, roll: Roll, headcount: Headcount | None) -> int:
    """Returns how many could vote. Without a headcount, a roll of those present counts all members."""
    if roll is Roll.PRESENT:
        if headcount:
            return headcount.voters
        roll = Roll.EVERYBODY
    units = list_plenary_units(tx, roll, meeting.id)
    # A club does not count members who may have left and can no longer sign in.
    return len({unit.id for unit in units} - list_locked_out_units(tx))
