"""Reads the hands in a decision's form, and counts them by the rules of *Ask the room* (RULES §3)."""

from __future__ import annotations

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
from bot.meetings.cards.decisions import render_room
from bot.minutes.cards.decisions import describe_headcount, describe_votes_needed
from bot.ports import Transaction
from bot.views import Element, Form, Style, join_sentences
from bot.votes.two_thirds import TWO_THIRDS_PARAM, apply_two_thirds

_TICKED = "yes"
_LONGEST_NUMBER = 6
_NUMBERS = (
    Param(
        "hands_for",
        Takes.WORD,
        "Votes for (show of hands)",
        optional=True,
        hint="Leave the numbers empty if no hands were counted.",
    ),
    Param("hands_against", Takes.WORD, "Votes against (show of hands)", optional=True),
    Param("abstentions", Takes.WORD, "Abstentions", optional=True),
)
_BOX = replace(
    TWO_THIRDS_PARAM,
    keyword="",
    is_rare=False,
    options=lambda ctx: [(_TICKED, ctx.l10n.words("Two-thirds majority required"))],
)
HANDS = (*_NUMBERS, _BOX)
"""They have no keywords and follow the text, so only a form can fill them: “for 3 days” stays text."""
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


def fit_form(ctx: Context, form: Form, *remarks: Element) -> Form:
    """Adds remarks to a decision's form. As in *Ask the room*, only a club has the box for two thirds."""
    inputs = (one for one in form.inputs if one.name != _BOX.name or ctx.tx.community.is_club)
    return replace(form, inputs=tuple(inputs), intro=(*form.intro, *remarks))


def describe_room(ctx: Context, meeting: Meeting) -> Element:
    """Who is present and what the quorum is, for the form of a new decision."""
    headcount = take_headcount(ctx.tx, meeting)
    rule = _find_rule(ctx.tx)
    needed = count_needed(rule.quorum, _count_roll(ctx.tx, meeting, rule.roll, headcount))
    return render_room(ctx.tx, headcount, needed, ctx.l10n)


def write_hands(count: HandCount | None) -> Mapping[str, str]:
    """The values of the form's inputs."""
    if count is None:
        return dict.fromkeys((param.name for param in HANDS), "")
    hands = count.hands
    values = (str(hands.yes), str(hands.no), str(hands.abstain), _TICKED if hands.needs_two_thirds else "")
    return {param.name: value for param, value in zip(HANDS, values, strict=True)}


def has_hand_inputs(ctx: Context) -> bool:
    """Whether the request comes from a form with the numbers, even if they are empty."""
    return any(param.name in ctx.request.args.by_name for param in HANDS)


def read_hands(ctx: Context) -> RaisedHands | None:
    """None if nothing was entered."""
    if not any(ctx.text(param.name) for param in HANDS):
        return None
    yes, no, abstain = (_read_number(ctx, param) for param in _NUMBERS)
    hands = RaisedHands(yes, no, abstain, bool(ctx.text(_BOX.name)))
    if not hands.total:
        with blame_parameter(_NUMBERS[0].name):
            raise Refusal(
                "The three vote counts cannot all be 0.",
                remedy="Leave the numbers empty if no hands were counted.",
            )
    return hands


def _read_number(ctx: Context, param: Param) -> int:
    word = ctx.text(param.name).strip()
    with blame_parameter(param.name):
        if not word:
            raise Refusal(
                "A show of hands needs all three numbers: for, against and abstentions.",
                remedy="Enter 0 if nobody raised a hand.",
            )
        if not word.isdecimal() or len(word) > _LONGEST_NUMBER:
            raise Refusal(
                "“{word}” is not a valid number of votes.",
                word=word,
                remedy="Enter a whole number, such as 4.",
            )
    return int(word)


def count_hands(
    ctx: Context, meeting: Meeting, hands: RaisedHands, headcount: Headcount | None, remedy: str
) -> HandCount:
    """The result of the hands. A tie is rejected, because only a body of seats has a casting vote.

    `remedy` says what to do if there are more hands than voters present.
    """
    _check_total(ctx, meeting, hands, headcount, remedy)
    rule = apply_two_thirds(ctx, _find_rule(ctx.tx))
    eligible = max(_count_roll(ctx.tx, meeting, rule.roll, headcount), hands.total)
    present = headcount.present if headcount else hands.total
    result = determine_motion_result(
        rule, Tally(eligible, hands.yes, hands.no, hands.abstain, present=present)
    )
    if headcount and headcount.lacks_quorum:
        result = Result.NO_QUORUM
    return HandCount(hands, result, count_needed(rule.quorum, eligible), headcount)


@blame_parameter(_NUMBERS[0].name)
def _check_total(
    ctx: Context, meeting: Meeting, hands: RaisedHands, headcount: Headcount | None, remedy: str
) -> None:
    if headcount and hands.total > headcount.present:
        raise Refusal(
            "You entered more votes ({hands}) than there are voters present ({present}).",
            hands=hands.total,
            present=headcount.present,
            remedy=remedy,
        )
    voters = _count_roll(ctx.tx, meeting, Roll.EVERYBODY, None)
    if headcount is None and hands.total > voters:
        raise Refusal(
            "You entered more votes ({hands}) than there are members who can vote ({voters}).",
            hands=hands.total,
            voters=voters,
            remedy="Check the vote counts that you entered.",
        )


def warn_of_quorum(ctx: Context, decision: Entry) -> None:
    """Asks first if too few are present, or if too few have raised a hand."""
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
    """The rule of *Ask the room*. Without one, the plenary's usual motion or a simple majority applies."""
    motions = (one for one in tx.community.plenary_profiles if one.kind is Kind.MOTION and not one.endorses)
    profile = find_show_of_hands_profile(tx) or next(motions, None)
    return draft_rule(profile, (), ()) if profile else _SIMPLE_MAJORITY


def _count_roll(tx: Transaction, meeting: Meeting, roll: Roll, headcount: Headcount | None) -> int:
    """How many could vote. If attendance was not taken, a roll of those present has all members."""
    if roll is Roll.PRESENT and headcount:
        return headcount.present
    units = list_plenary_units(tx, Roll.EVERYBODY if roll is Roll.PRESENT else roll, meeting.id)
    return len({unit.id for unit in units} - list_locked_out_units(tx))
