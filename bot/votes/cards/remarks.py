"""Renders remarks: comments on a vote, reasons for ballots, and doubts about the question.

A doubt is a remark that flags a vote's question as unclear. For a reason, `remark.given` is the ballot that
it explains. A reply to a group's update is stored as a remark too, and shares some of these functions.

`remark.hidden` is the reason why a remark was hidden, and is empty for any other remark.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.people.delegations import Rank
from bot.domain.policy import Action, Actor, Target, is_allowed
from bot.domain.prose import ProseLine, Run
from bot.domain.votes.remarks import (
    FILES_ONLY_TEXT,
    MAX_REMARK_LENGTH,
    Remark,
    RemarkKind,
    accepts_comments,
    find_right_to_hide,
    select_counting_reasons,
)
from bot.domain.votes.stamps import format_stamped_number
from bot.domain.votes.votes import COUNTED_STATES, Ballot, Vote
from bot.facts import vote_figures
from bot.facts import votes as facts
from bot.facts.people import name_organisation
from bot.files.cards import render_files
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Actions, Button, Card, Element, Prose, Spans, Strong, Style, Text
from bot.votes.cards.ballots import name_choice

_LABELS = {
    RemarkKind.REASON: gettext_noop("Reason"),
    RemarkKind.UNCLEAR: gettext_noop("Flagged the question as unclear"),
}
_PREFIXES = {
    RemarkKind.REASON: gettext_noop("Reason: {reason}"),
    RemarkKind.UNCLEAR: gettext_noop("Flagged the question as unclear: {reason}"),
}


def name_author(tx: Transaction, remark: Remark) -> str:
    """Returns the author's name with their organisation.

    The reason for an alternate's ballot is attributed to the organisation alone. In a `personal` vote, people
    vote for themselves, so a reason has only their name.
    """
    name = tx.people.member(remark.member_id).name
    if remark.given is None:
        organisation = name_organisation(tx, remark.organisation_id)
        return f"{name}, {organisation}" if organisation else name
    vote = facts.read_vote(tx, expect(remark.vote_id))
    if vote.rule.personal:
        return name
    unit = tx.rolls.get_unit(vote.id, remark.given.unit)
    unit_name = unit.name if unit else name
    if unit_name == name or remark.given.rank is Rank.ALTERNATE:
        return unit_name
    return f"{name}, {unit_name}"


def render_remark(tx: Transaction, remark: Remark, l10n: Localizer, url: str) -> Card:
    """Renders a remark as a message in a thread. A reply disappears when its update is withdrawn."""
    update = tx.updates.get(remark.update_id) if remark.update_id else None
    if update and update.withdrawn_at:
        return render_unavailable_reply(l10n)
    has_label = remark.is_visible and remark.kind in _LABELS
    label = l10n.text(_LABELS[remark.kind], Style.MUTED) if has_label else None
    return l10n.card(name_author(tx, remark), label, *render_remark_content(tx, remark, l10n, url))


def render_unavailable_reply(l10n: Localizer) -> Card:
    return l10n.card(
        l10n.words("This post is no longer available"),
        l10n.text("This reply, or the original update, has been withdrawn or hidden."),
    )


def render_remark_content(tx: Transaction, remark: Remark, l10n: Localizer, url: str) -> list[Element]:
    """Renders the text of a remark, and the files of a reply."""
    text = render_remark_text(remark, l10n)
    if not (remark.update_id and isinstance(text, Prose)):
        return [text]
    files = render_files(tx.files.list_attached(Key.REMARK.of(remark.id)), l10n, url)
    return [*files] if files and remark.text == FILES_ONLY_TEXT else [text, *files]


def render_remark_text(remark: Remark, l10n: Localizer) -> Text | Prose:
    """Renders the text of a remark, or says that it was withdrawn or hidden."""
    if remark.withdrawn_at is not None or not remark.text:
        return l10n.text("Withdrawn.", Style.MUTED)
    if remark.hidden and remark.update_id:
        return l10n.text("Hidden: {reason}", Style.MUTED, reason=remark.hidden)
    if remark.hidden:
        return l10n.text("Hidden by the secretariat: {reason}", Style.MUTED, reason=remark.hidden)
    return l10n.prose(remark.markdown)


def _render_labelled(remark: Remark, l10n: Localizer) -> Text | Prose:
    text = render_remark_text(remark, l10n)
    return add_label(text, remark.kind, l10n) if isinstance(text, Prose) else text


def add_label(text: Prose, kind: RemarkKind, l10n: Localizer) -> Prose:
    """Prefixes the text with its kind, as in “Reason: …”. A comment gets no label.

    Before a list, a table or a heading, the label has a line of its own.
    """
    if kind not in _PREFIXES or not text.lines:
        return text
    label = Run(l10n.words(_PREFIXES[kind], reason=""))
    # A line consists of runs, which are pieces of text with one style. A list item has a `marker`.
    first, *others = text.lines
    if first.marker or first.is_row or first.is_heading:
        return replace(text, lines=(ProseLine((label,)), *text.lines))
    return replace(text, lines=(replace(first, runs=(label, *first.runs)), *others))


def quote_doubt(remark: Remark, l10n: Localizer) -> str:
    return l10n.prose(remark.markdown).excerpt(MAX_REMARK_LENGTH[RemarkKind.UNCLEAR])


def render_doubts(tx: Transaction, vote: Vote, l10n: Localizer) -> tuple[Text, ...]:
    """Says how many people find the question unclear, and quotes the latest doubt. Empty after the close."""
    if not accepts_comments(vote):
        return ()
    doubts = [r for r in tx.remarks.of_vote(vote.id) if r.kind is RemarkKind.UNCLEAR and r.is_visible]
    if not doubts:
        return ()
    return (
        l10n.count_text(
            "{count} person finds the question unclear: “{text}”",
            "{count} people find the question unclear: “{text}”",
            len({doubt.member_id for doubt in doubts}),
            Style.NOTICE,
            text=quote_doubt(doubts[-1], l10n),
        ),
    )


def render_discussion(
    tx: Transaction, vote: Vote, l10n: Localizer, actor: Actor | None = None, limit: int | None = None
) -> list[tuple[Element, ...]]:
    """Renders a vote's remarks, each as a tuple of elements, the newest first.

    After the close, the reasons are listed first, in the order of the options. A reason only appears if its
    ballot counts: an alternate's does not once the delegate has voted. With an `actor`, each remark has the
    buttons that the actor may use.
    """
    remarks = tx.remarks.of_vote(vote.id)
    if not remarks:
        return []
    has_reasons = any(remark.given for remark in remarks)
    counted_ballots = vote_figures.find_counted_ballots(tx, vote) if has_reasons else {}
    discussion: list[tuple[Element, ...]] = []
    for remark in _select_and_sort(vote, remarks, counted_ballots)[:limit]:
        choice = _find_choice(vote, remark, counted_ballots)
        heading = l10n.paragraph(*_describe_heading(tx, vote, remark, choice, l10n))
        text = _render_labelled(remark, l10n)
        buttons = render_remark_buttons(remark, l10n, actor) if actor else ()
        discussion.append((heading, text, *buttons))
    return discussion


def _select_and_sort(
    vote: Vote, remarks: Sequence[Remark], counted_ballots: Mapping[str, Ballot]
) -> list[Remark]:
    """Returns the remarks that `render_discussion` shows, in its order. `remarks` has the oldest first."""
    reasons = select_counting_reasons(remarks, counted_ballots)
    others = [remark for remark in remarks if not remark.given and remark.withdrawn_at is None]
    if vote.state not in COUNTED_STATES:
        return sorted((*reasons, *others), key=lambda remark: remark.edited_at or remark.at, reverse=True)
    option_keys = [option.key for option in vote.rule.options]
    reasons.sort(
        key=lambda reason: _find_option_index(option_keys, _find_choice(vote, reason, counted_ballots))
    )
    return [*reasons, *reversed(others)]


def _find_choice(vote: Vote, remark: Remark, counted_ballots: Mapping[str, Ballot]) -> str:
    """Returns the choice that a reason explains. It is "" before the close, and for other remarks."""
    if remark.given and vote.state in COUNTED_STATES:
        return counted_ballots[remark.given.unit].choice
    return ""


def _find_option_index(option_keys: Sequence[str], choice: str) -> int:
    """Returns the index of a choice among the options. Any other choice, such as a ranking, sorts last."""
    return option_keys.index(choice) if choice in option_keys else len(option_keys)


def _describe_heading(tx: Transaction, vote: Vote, remark: Remark, choice: str, l10n: Localizer) -> Spans:
    """Returns the line above a remark: its author, its time and, for a reason, the `choice` unless it is "".

    If the ballot was changed after the reason was written, the line shows both choices.
    """
    author = Strong(name_author(tx, remark))
    time = describe_remark_time(remark, l10n)
    if not choice or remark.given is None:
        return (author, " · ", *time)
    final_choice = name_choice(vote.rule, choice, l10n)
    original_choice = name_choice(vote.rule, remark.given.choice, l10n)
    choices = (
        final_choice
        if final_choice == original_choice
        else l10n.words("changed from {before} to {choice}", before=original_choice, choice=final_choice)
    )
    return (author, " · ", choices, " · ", *time)


def describe_remark_time(remark: Remark, l10n: Localizer) -> Spans:
    return (
        l10n.say("edited {at}", at=remark.edited_at) if remark.edited_at else l10n.say("{at}", at=remark.at)
    )


def render_remark_buttons(
    remark: Remark, l10n: Localizer, actor: Actor, group_id: int | None = None
) -> tuple[Actions, ...]:
    """Renders *Edit* and *Withdraw* for the author, or *Hide* for a moderator.

    For a reply, `group_id` is the group of its update. It is None for a remark on a vote.
    """
    number = str(remark.id)
    buttons: tuple[Button, ...] = ()
    if is_allowed(actor, Action.EDIT_REMARK, Target(member_id=remark.member_id)):
        buttons = (
            l10n.button("Edit", "reword", number, form=True),
            l10n.button("Withdraw", "unsay", number),
        )
    elif remark.is_visible and is_allowed(actor, *find_right_to_hide(group_id)):
        buttons = (l10n.button("Hide", "hide", number, form=True),)
    return (Actions(buttons),) if buttons else ()


def build_comment_buttons(vote: Vote, l10n: Localizer) -> tuple[Button, ...]:
    if not accepts_comments(vote):
        return ()
    number = (format_stamped_number(vote),)
    return (
        l10n.button("Comment", "comment", *number, form=True),
        l10n.button("Flag as unclear", "unclear", *number, form=True),
    )
