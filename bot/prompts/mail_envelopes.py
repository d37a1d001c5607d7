"""What a mail says besides its card: who sends it and why, and the dates for a calendar."""

from __future__ import annotations

from collections.abc import Sequence

from bot.domain.community import choose_name
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.phrases import Speech
from bot.ports import Transaction
from bot.ports.messenger import Envelope
from bot.prompts.kinds import KINDS, WITH_SECRET
from bot.views import Text


def build_envelope(
    tx: Transaction, prompts: Sequence[Prompt], member: Member, speech: Speech, url: str
) -> Envelope:
    community = choose_name(tx.community.names, speech.language)
    kinds = [(KINDS[prompt.kind], prompt) for prompt in prompts]
    reasons = [reason for kind, prompt in kinds if (reason := kind.explain(tx, prompt, member, speech))]
    events = {
        event.uid: event
        for kind, prompt in kinds
        if kind.calendar
        for event in kind.calendar(tx, prompt, speech, url)
    }
    return Envelope(
        community,
        tuple(dict.fromkeys(reasons)) or (_explain_membership(tx, member, community, speech),),
        tuple(events.values()),
        is_private=prompts[0].kind in WITH_SECRET,
        member_id=member.id,
    )


def _explain_membership(tx: Transaction, member: Member, community: str, speech: Speech) -> Text:
    if member.organisation_id is None:
        return speech.text("You get this because you take part in {community}.", community=community)
    organisation = tx.organisations.get(member.organisation_id).name
    return speech.text("You get this because you take part for {organisation}.", organisation=organisation)
