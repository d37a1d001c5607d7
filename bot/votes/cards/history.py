"""Renders a vote's history, and its state once it is closed, cancelled or suspended.

The history is a list of steps, such as "opened" or "challenged". After the close, a result may still need a
tie to be broken, can be challenged, and is then certified (made final). A vote is suspended if it was open in
a backup that has been restored.

A random draw combines two numbers: a secret one that is set when the vote opens (`draw.committed`), and one
that the chair enters after the close. `vote.code` is the verification code, a short hash of the vote's rule.
"""

from collections.abc import Sequence
from datetime import datetime

from bot.domain.counting.figures import Contest
from bot.domain.counting.motion import NO
from bot.domain.counting.random_draw import hash_commitment
from bot.domain.expecting import expect
from bot.domain.profiles import Body
from bot.domain.votes import history
from bot.domain.votes.consensus import is_lapse, is_outage_extension
from bot.domain.votes.votes import Result, Vote, VoteState
from bot.facts.vote_figures import calculate_figures, find_counted_ballots
from bot.facts.votes import name_unit, read_vote
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Code, Element, Moment, Spans, Style, Text, join_facts
from bot.votes.cards.ballots import name_option

MAX_NAMED_MEMBERS = 20
_LEFT_OUT_WORDINGS = {
    history.StepKind.MARKED_ABSENT: gettext_noop(
        "Marked as absent after checking in, and so not asked: {names}."
    ),
    history.StepKind.LOST_VOTE: gettext_noop(
        "Lost their vote in the last 60 days without agreeing: {names}."
    ),
    history.StepKind.PROXY_NOT_COUNTED: gettext_noop(
        "Not represented, because the secretariat has entered too many proxies: {names}."
    ),
}

_STEP_LABELS = {
    history.StepKind.DRAFTED: gettext_noop("drafted"),
    history.StepKind.SCHEDULED: gettext_noop("scheduled to open with the meeting"),
    history.StepKind.OPENED: gettext_noop("opened"),
    history.StepKind.LEFT_OUT: gettext_noop("left off the voter list (possible duplicate profile)"),
    history.StepKind.MARKED_ABSENT: gettext_noop(
        "left off the voter list (marked as absent after checking in)"
    ),
    history.StepKind.LOST_VOTE: gettext_noop("left off the voter list (vote removed in the last 60 days)"),
    history.StepKind.REPRESENTED: gettext_noop("proxy held for {unit}"),
    history.StepKind.PROXY_NOT_COUNTED: gettext_noop("proxy not counted (too many entered proxies)"),
    history.StepKind.RECUSED: gettext_noop("{unit} recused (conflict of interest)"),
    history.StepKind.MERGED: gettext_noop("{unit} removed from the voter list (duplicate profile)"),
    history.StepKind.INHERITED: gettext_noop("voting rights of {unit} moved to the merged profile"),
    history.StepKind.RECORDED: gettext_noop("vote for {unit} recorded by the secretariat"),
    history.StepKind.VETOED: gettext_noop("vetoed by {unit}"),
    history.StepKind.OBJECTED: gettext_noop("{unit} objected"),
    history.StepKind.WITHDREW: gettext_noop("objection withdrawn by {unit}"),
    history.StepKind.ANSWERED: gettext_noop("corrections sent in response to the objection from {unit}"),
    history.StepKind.ASKED: gettext_noop("{unit} was asked whether the corrections resolve the objection"),
    history.StepKind.KEPT: gettext_noop("{unit} still objects"),
    history.StepKind.MOVED: gettext_noop("put to a vote"),
    history.StepKind.SUSPENDED: gettext_noop("paused after a backup was restored"),
    history.StepKind.RESUMED: gettext_noop("resumed"),
    history.StepKind.EXTENDED: gettext_noop("deadline extended"),
    history.StepKind.SHORTENED: gettext_noop("one-minute warning given"),
    history.StepKind.CLOSED: gettext_noop("closed"),
    history.StepKind.TIE_BROKEN: gettext_noop("tie broken"),
    history.StepKind.LOT_DRAWN: gettext_noop("random draw held"),
    history.StepKind.STRUCK: gettext_noop("counted without the candidates who withdrew"),
    history.StepKind.RECOUNTED: gettext_noop("recounted after a withdrawal"),
    history.StepKind.CHALLENGED: gettext_noop("{unit} challenged the result"),
    history.StepKind.UPHELD: gettext_noop("cancelled after a successful challenge"),
    history.StepKind.DISMISSED: gettext_noop("challenge rejected"),
    history.StepKind.CERTIFIED: gettext_noop("result made final"),
    history.StepKind.VOIDED: gettext_noop("cancelled"),
    history.StepKind.RUN_AGAIN: gettext_noop("rerun"),
}


def render_state(tx: Transaction, vote: Vote, l10n: Localizer) -> tuple[Element, ...]:
    """Says whether a result is final or why the vote was cancelled, and mentions any reruns."""
    state = _describe_state(tx, vote, l10n)
    paragraphs = (l10n.paragraph(*state),) if state else ()
    return (*paragraphs, *render_reruns(tx, vote, l10n))


def render_reruns(tx: Transaction, vote: Vote, l10n: Localizer) -> tuple[Element, ...]:
    """Mentions the vote that this one follows from, and its own rerun unless that is still a draft."""
    origin = render_origin(tx, vote, l10n)
    rerun_id = tx.vote_history.find_rerun_id(vote.id)
    if rerun_id is None or read_vote(tx, rerun_id).state is VoteState.DRAFT:
        return origin
    return (*origin, l10n.text("This vote was rerun as vote {number}.", Style.MUTED, number=rerun_id))


def render_erased_name_note(vote: Vote, l10n: Localizer) -> tuple[Text, ...]:
    if not vote.has_erased_name:
        return ()
    return (
        l10n.text(
            "A name was erased from this vote, so its verification code may have changed.", Style.MUTED
        ),
    )


def render_origin(tx: Transaction, vote: Vote, l10n: Localizer) -> tuple[Text, ...]:
    """Mentions the earlier vote or consensus call that this vote follows from, if any."""
    origin_id = tx.vote_history.find_original_id(vote.id)
    if origin_id is None:
        return ()
    if read_vote(tx, origin_id).result is Result.PUT_TO_VOTE:
        return (l10n.text("This question was put to a vote because someone objected.", Style.MUTED),)
    return (l10n.text("This is a rerun of vote {number}.", Style.MUTED, number=origin_id),)


def _describe_state(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    steps = tx.vote_history.steps(vote.id)
    if vote.state is VoteState.VOID:
        return _describe_why_cancelled(steps, l10n)
    if vote.state is VoteState.CERTIFIED:
        at = max(step.at for step in steps if step.kind is history.StepKind.CERTIFIED)
        return l10n.say("The result became final on {at}.", at=at)
    chair_deadline = history.find_chair_deadline(vote)
    challenge_deadline = history.find_challenge_deadline(vote, steps)
    match history.determine_certification_state(vote, steps, tx.now):
        case history.CertificationState.NOT_NEEDED:
            return ()
        # A result is unsettled while a tie waits for the chair's casting vote or for a random draw.
        case history.CertificationState.UNSETTLED if chair_deadline and history.awaits_chair(vote):
            return l10n.say(
                "The chair must decide by {at}, or the proposal will be rejected.", at=chair_deadline
            )
        case history.CertificationState.UNSETTLED if chair_deadline:
            return _describe_pending_draw(tx, vote, chair_deadline, l10n)
        case history.CertificationState.CHALLENGED:
            return l10n.say(
                "The result has been challenged. It cannot become final until the challenge has been decided."
            )
        case history.CertificationState.CHALLENGEABLE if challenge_deadline:
            return l10n.say(
                "The result can be challenged until {at}. After that, it will become final.",
                at=challenge_deadline,
            )
        case _:
            return l10n.say("The result is not final yet.")


def _describe_why_cancelled(steps: Sequence[history.Step], l10n: Localizer) -> Spans:
    """Gives the reason for a cancellation. Empty if Plenary cancelled the vote automatically."""
    step = history.find_last_step(steps, history.VOIDING_STEPS)
    if step is None or step.member_id is None:
        return ()
    if step.kind is history.StepKind.UPHELD:
        return l10n.say("A challenge to the result was upheld. Reason: {reason}", reason=step.reason)
    return l10n.say("Reason: {reason}", reason=step.reason)


def _describe_pending_draw(tx: Transaction, vote: Vote, deadline: datetime, l10n: Localizer) -> Spans:
    """Says which options are tied, and that the chair must enter a number for the random draw.

    It shows neither the number that was set at the opening, nor the count, which would reveal that number.
    """
    figures = calculate_figures(tx, vote)
    tied_keys = figures.drawn_options if isinstance(figures, Contest) else ()
    names = ", ".join(sorted(name_option(vote.rule, key, l10n.language) for key in tied_keys))
    return l10n.say(
        "The tie between {options} will be broken by a random draw. The chair must enter a number by {at}. "
        "The draw will combine that number with another that was set when the vote opened.",
        options=names,
        at=deadline,
    )


def find_draw_commitment(tx: Transaction, vote: Vote) -> Code | None:
    """Returns a short hash of the secret number for the vote's random draw, or None if it has no draw.

    It is shown while the vote is open, so that members can later check that the number was not changed.
    """
    draw = tx.vote_history.find_draw_numbers(vote.id)
    return Code(hash_commitment(vote.code, draw.committed)[:16]) if draw else None


def render_steps(tx: Transaction, vote: Vote, l10n: Localizer) -> list[Element]:
    """Renders the whole history.

    It names who took each step, so the caller must check that the reader may see these names.
    """
    unit_names = {unit.id: unit.name for unit in tx.rolls.of_vote(vote.id)}
    steps = (_render_step(tx, vote, step, unit_names, l10n) for step in tx.vote_history.steps(vote.id))
    return [l10n.text("Vote history", Style.HEADING), *steps]


def _render_step(
    tx: Transaction, vote: Vote, step: history.Step, unit_names: dict[str, str], l10n: Localizer
) -> Text:
    """Renders a step as one line: when, what, by whom and why."""
    actor = _describe_actor(tx, step, l10n)
    if vote.rule.personal and actor == (unit_names.get(step.unit),):
        actor = ()  # the label already names this person
    label = _name_step(vote, step, unit_names, l10n)
    reason = (step.reason,) if step.reason else ()
    if is_outage_extension(step):
        reason = (l10n.words("after an outage"),)
    return l10n.paragraph(*join_facts((Moment(step.at),), (label,), actor, reason))


def _describe_actor(tx: Transaction, step: history.Step, l10n: Localizer) -> Spans:
    """Says who took a step. Plenary is only named if it opened the vote or made the result final."""
    if step.member_id is not None:
        return (tx.people.member(step.member_id).name,)
    if step.kind in (history.StepKind.OPENED, history.StepKind.CERTIFIED):
        return l10n.say("by Plenary")
    return ()


def _name_step(vote: Vote, step: history.Step, unit_names: dict[str, str], l10n: Localizer) -> str:
    # An objection lapses if the objector does not respond to corrections of the minutes.
    if is_lapse(step):
        return l10n.words(
            "objection from {unit} considered resolved (no response)", unit=unit_names[step.unit]
        )
    if step.kind is history.StepKind.CLOSED and vote.was_counted_late:
        return l10n.words("votes counted late because of an outage")
    return l10n.words(_STEP_LABELS[step.kind], unit=unit_names.get(step.unit, step.unit))


def render_suspended(tx: Transaction, vote: Vote, l10n: Localizer) -> list[Element]:
    return [
        render_restore_notice(tx, l10n),
        l10n.text("Voting is paused until someone with permission to open this vote resumes or cancels it."),
        *render_reruns(tx, vote, l10n),
    ]


def render_restore_notice(tx: Transaction, l10n: Localizer) -> Text:
    # Each restore starts a new epoch, which records when its backup was made.
    backed_up_at = expect(tx.epochs.get_current().backed_up_at)
    return l10n.text(
        "Plenary was restored from a backup made on {at}. Any votes cast after that time were lost.",
        Style.NOTICE,
        at=backed_up_at,
    )


def render_vetoes(tx: Transaction, vote: Vote, l10n: Localizer) -> list[Text]:
    """Lists the vetoes with their reasons, in a vote where voting against is a veto."""
    if not vote.rule.threshold.veto:
        return []
    opponents_by_unit = {
        b.unit: b.member_id for b in find_counted_ballots(tx, vote).values() if b.choice == NO
    }
    return [
        l10n.text(
            "Vetoed by {organisation}: “{reason}”", organisation=name_unit(tx, vote, unit), reason=reason
        )
        for unit, reason in history.list_vetoes(tx.vote_history.steps(vote.id), opponents_by_unit).items()
    ]


def render_left_out(tx: Transaction, vote: Vote, l10n: Localizer) -> list[Text]:
    """Names the members of a club who are not on the roll because of something that a secretary did."""
    if not (vote.rule.people and vote.rule.body == Body.PLENARY):
        return []
    ids_by_kind: dict[history.StepKind, list[int]] = {}
    for step in tx.vote_history.steps(vote.id):
        if step.kind in _LEFT_OUT_WORDINGS and step.member_id:
            ids_by_kind.setdefault(step.kind, []).append(step.member_id)
    lines = []
    for kind, member_ids in ids_by_kind.items():
        names = [member.name for member in tx.people.list_by_ids(member_ids)]
        listed = l10n.join_some(names[:MAX_NAMED_MEMBERS], len(names))
        lines.append(l10n.text(_LEFT_OUT_WORDINGS[kind], Style.MUTED, names=listed))
    return lines
