"""Comments and reasons as members read them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from bot.domain.people.delegations import Rank
from bot.domain.policy import Action, Actor, Target, is_allowed
from bot.domain.votes.remarks import Remark, RemarkKind, is_discussed, select_counting_reasons
from bot.domain.votes.stamps import stamp_number
from bot.domain.votes.votes import COUNTED_STATES, Ballot, Vote
from bot.facts import votes as facts
from bot.facts.people import name_organisation
from bot.phrases import Speech, marked
from bot.ports import Transaction
from bot.views import Actions, Button, Card, Element, Spans, Strong, Style, Text
from bot.votes.cards.ballots import name_choice

_LABELS = {RemarkKind.REASON: marked("Reason"), RemarkKind.UNCLEAR: marked("Finds the question unclear")}


def name_author(tx: Transaction, remark: Remark) -> str:
    """The author with their organisation. An alternate gives the organisation's reason."""
    name = tx.people.member(remark.member_id).name
    if remark.given is None:
        organisation = name_organisation(tx, remark.organisation_id)
        return f"{name}, {organisation}" if organisation else name
    if facts.read_vote(tx, remark.vote_id).rule.personal:
        return name
    unit = tx.rolls.get_unit(remark.vote_id, remark.given.unit)
    unit_name = unit.name if unit else name
    return unit_name if unit_name == name or remark.given.rank is Rank.ALTERNATE else f"{name}, {unit_name}"


def render_remark(tx: Transaction, remark: Remark, speech: Speech) -> Card:
    if not remark.stands or remark.kind not in _LABELS:
        return speech.card(name_author(tx, remark), _render_text(remark, speech))
    label = speech.text(_LABELS[remark.kind], Style.MUTED)
    return speech.card(name_author(tx, remark), label, speech.paragraph(remark.text))


def _render_text(remark: Remark, speech: Speech) -> Text:
    if remark.withdrawn_at is not None:
        return speech.text("Taken back.", Style.MUTED)
    if remark.hidden:
        return speech.text("Hidden by the secretariat: {reason}", Style.MUTED, reason=remark.hidden)
    match remark.kind:
        case RemarkKind.REASON:
            return speech.text("Reason: {reason}", reason=remark.text)
        case RemarkKind.UNCLEAR:
            return speech.text("Finds the question unclear: {reason}", reason=remark.text)
        case RemarkKind.COMMENT:
            return speech.paragraph(remark.text)


def render_doubts(tx: Transaction, vote: Vote, speech: Speech) -> tuple[Text, ...]:
    if not is_discussed(vote):
        return ()
    doubts = [r for r in tx.remarks.of_vote(vote.id) if r.kind is RemarkKind.UNCLEAR and r.stands]
    if not doubts:
        return ()
    return (
        speech.count_text(
            "{count} person finds the question unclear: “{text}”",
            "{count} people find the question unclear: “{text}”",
            len({doubt.member_id for doubt in doubts}),
            Style.NOTICE,
            text=doubts[-1].text,
        ),
    )


def render_discussion(
    tx: Transaction, vote: Vote, speech: Speech, actor: Actor | None = None, most: int | None = None
) -> list[tuple[Element, ...]]:
    """All remarks, the newest first; after the close, reasons first. An `actor` gets their buttons."""
    remarks = tx.remarks.of_vote(vote.id)
    if not remarks:
        return []
    counted = facts.find_counted_ballots(tx, vote) if any(remark.given for remark in remarks) else {}
    reasons = select_counting_reasons(remarks, counted)
    others = [remark for remark in remarks if not remark.given and remark.withdrawn_at is None]
    if vote.state in COUNTED_STATES:
        order = [option.key for option in vote.rule.options]
        reasons.sort(key=lambda r: _find_place(order, counted[r.given.unit].choice) if r.given else 0)
        ordered = [*reasons, *reversed(others)]
    else:
        ordered = sorted((*reasons, *others), key=lambda r: r.edited_at or r.at, reverse=True)
    return [
        (
            speech.paragraph(*_say_heading(tx, vote, remark, _find_choice(vote, remark, counted), speech)),
            _render_text(remark, speech),
            *(_render_buttons(remark, speech, actor) if actor else ()),
        )
        for remark in ordered[:most]
    ]


def _find_choice(vote: Vote, remark: Remark, counted: Mapping[str, Ballot]) -> str:
    """The choice that a reason belongs to, once the result may show it."""
    return counted[remark.given.unit].choice if remark.given and vote.state in COUNTED_STATES else ""


def _find_place(order: Sequence[str], choice: str) -> int:
    return order.index(choice) if choice in order else len(order)


def _say_heading(tx: Transaction, vote: Vote, remark: Remark, choice: str, speech: Speech) -> Spans:
    who = Strong(name_author(tx, remark))
    edited = speech.say("edited {at}", at=remark.edited_at) if remark.edited_at else ()
    when = edited or speech.say("{at}", at=remark.at)
    if not choice or remark.given is None:
        return (who, " · ", *when)
    now = name_choice(vote.rule, choice, speech)
    first = name_choice(vote.rule, remark.given.choice, speech)
    choices = now if now == first else speech.words("first {before}, then {choice}", before=first, choice=now)
    return (who, " · ", choices, " · ", *when)


def _render_buttons(remark: Remark, speech: Speech, actor: Actor) -> tuple[Actions, ...]:
    number = str(remark.id)
    buttons: tuple[Button, ...] = ()
    if is_allowed(actor, Action.EDIT_REMARK, Target(member_id=remark.member_id)):
        buttons = (
            speech.button("Edit", "reword", number, form=True),
            speech.button("Withdraw", "unsay", number),
        )
    elif remark.stands and is_allowed(actor, Action.ADMINISTER):
        buttons = (speech.button("Hide", "hide", number, form=True),)
    return (Actions(buttons),) if buttons else ()


def build_comment_buttons(vote: Vote, speech: Speech) -> tuple[Button, ...]:
    if not is_discussed(vote):
        return ()
    number = (stamp_number(vote),)
    return (
        speech.button("Comment", "comment", *number, form=True),
        speech.button("Question unclear", "unclear", *number, form=True),
    )
