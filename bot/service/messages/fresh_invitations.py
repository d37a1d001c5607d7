"""Builds the email for a member who was invited but has never used Plenary.

Such a member gets a short version of their due messages, together with a fresh invitation: a new link to sign
in. The email is built on a snapshot, and `FreshInvitation.issue` then stores the link's code.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from bot.domain.keys import join_key
from bot.domain.people.codes import INVITATION_LIFETIME
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.notifications.notification import RenderContext
from bot.notifications.options import Position
from bot.people.cards.code_mails import InvitationMail, combine_with_invitation
from bot.people.code_mails import activate_sign_in_link, make_sign_in_link
from bot.phrases import Localizer
from bot.ports import Gone, Transaction, Undelivered
from bot.ports.outgoing import Delivery, PromptState
from bot.prompts.kinds import KINDS_BY_NAME, load_notification
from bot.sending import OutgoingMessage
from bot.views import Card


@dataclass(frozen=True, slots=True)
class FreshInvitation:
    """An email with a new link to sign in."""

    member: Member
    code: str
    """The secret in the link. It works only after `issue`."""
    card: Card
    prompt: Prompt
    """An extra outbox row, which records this email among the member's invitations.

    It is only stored once the outcome is known. Its `deadline` is when the link expires.
    """

    def issue(self, tx: Transaction) -> None:
        """Stores the code so that the link works, unless the email address was corrected in the meantime."""
        stored_members = tx.people.list_by_ids([self.member.id])  # empty if the member no longer exists
        if any(member.mail == self.member.mail for member in stored_members):
            # With `is_listed`, using the link also verifies the email address.
            activate_sign_in_link(tx, self.code, self.member, self.prompt.deadline, verifies_address=True)

    def track(self, outgoing: OutgoingMessage, deliveries: Sequence[Delivery]) -> OutgoingMessage:
        """Returns the message with callbacks that also record its outcome as an invitation.

        A bounce (`Gone`) is recorded as parked, which means given up on, and stops further emails.
        `deliveries` are the outbox's messages that the email contains. They are marked as sent only in their
        short version.
        """

        def mark_sent(tx: Transaction, reference: str) -> None:
            outgoing.on_sent(tx, reference)
            tx.deliveries.add_settled(self.prompt, PromptState.SENT)
            for delivery in deliveries:
                tx.deliveries.mark_as_invitation(delivery)

        def park(tx: Transaction, error: Undelivered) -> None:
            outgoing.on_refused(tx, error)
            if isinstance(error, Gone):
                tx.deliveries.add_settled(self.prompt, PromptState.PARKED, str(error))

        return replace(outgoing, on_sent=mark_sent, on_refused=park)


def build_fresh_invitation(
    tx: Transaction, prompts: Sequence[Prompt], member: Member, l10n: Localizer, url: str
) -> FreshInvitation:
    """Returns the email for these prompts. It changes nothing, so it can run on a snapshot."""
    code, link = make_sign_in_link(url)
    # The cards append a page's path to this URL, so each of their links signs in and then opens that page.
    base_url = f"{link}&to="
    cards = []
    for due_prompt in sorted(prompts, key=_rank_card):
        ctx = RenderContext.from_prompt(tx, due_prompt, member, l10n, base_url)
        cards.append(load_notification(due_prompt).render_for_invited(ctx))
    expires_at = tx.now + INVITATION_LIFETIME
    distinct_cards = list(dict.fromkeys(filter(None, cards)))
    card = combine_with_invitation(tx, distinct_cards, expires_at, l10n)
    key = join_key(InvitationMail.name, member.id, tx.now)
    prompt = Prompt(
        key,
        InvitationMail.name,
        subject_id=member.id,
        due_at=tx.now,
        deadline=expires_at,
        member_id=member.id,
    )
    return FreshInvitation(member, code, card, prompt)


def _rank_card(prompt: Prompt) -> tuple[bool, bool]:
    """Returns a sort key that puts announcements of a change first.

    Messages that expect an answer come next.
    """
    kind = KINDS_BY_NAME[prompt.kind]
    is_change = kind.position is Position.FIRST
    return not is_change, not kind.is_question()
