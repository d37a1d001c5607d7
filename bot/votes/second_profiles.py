"""Explains why a profile is left off a vote's voter list: it may belong to a person who is already on it."""

from bot.domain.policy import Action, Actor, is_allowed
from bot.domain.refusal import NotAllowed, Refusal, phrase
from bot.domain.votes.history import StepKind
from bot.domain.votes.votes import Vote
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Button, Element, Style, Text
from bot.votes.voter_rolls import list_second_profiles

MAX_NAMED_PAIRS = 10


def render_second_profiles(
    tx: Transaction, vote: Vote, reader: Actor, l10n: Localizer
) -> list[Text | Button]:
    """Names the lookalikes for a vote's preview. A secretary also gets the button to their to-do list."""
    profile = tx.community.find_profile(vote.rule.profile)
    second_profiles = list_second_profiles(tx, vote, profile) if profile else []
    if not second_profiles:
        return []
    pairs = [f"{second.kept.name} / {second.unit.name}" for second in second_profiles[:MAX_NAMED_PAIRS]]
    note = l10n.count_text(
        "Two profiles may belong to the same person, so only the first can vote: {pairs}. "
        "The secretariat can change this before the vote opens.",
        "Some profiles may belong to the same person, so only the first of each pair can vote: {pairs}. "
        "The secretariat can change this before the vote opens.",
        len(second_profiles),
        Style.NOTICE,
        pairs=l10n.join_some(pairs, len(second_profiles)),
    )
    if not is_allowed(reader, Action.ADMINISTER):
        return [note]
    return [note, l10n.button("Open secretariat to-do list", "desk")]


def render_second_profiles_section(
    tx: Transaction, vote: Vote, reader: Actor, l10n: Localizer
) -> list[Element]:
    """Like `render_second_profiles`, but keeps the button next to its text."""
    parts = render_second_profiles(tx, vote, reader, l10n)
    return [Actions((part,)) if isinstance(part, Button) else part for part in parts]


def find_second_profile_refusal(tx: Transaction, vote: Vote, member_id: int) -> Refusal | None:
    """Returns a refusal if the member was left off the voter list as a lookalike, and otherwise None."""
    steps = tx.vote_history.steps(vote.id)
    if not any(step.kind is StepKind.LEFT_OUT and step.member_id == member_id for step in steps):
        return None
    return NotAllowed(
        "You cannot take part in vote {number} from this profile. When the vote opened, another voter "
        "seemed to be the same person as you.",
        number=vote.id,
        remedy=phrase(
            "If that profile is yours, use it or link your accounts. If it is someone else’s, tell the "
            "secretariat so that you can take part in future votes."
        ),
    ).offer("Contact the secretariat", "contact")
