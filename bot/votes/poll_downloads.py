"""Decides who may download the answers to a poll, and builds the button for it.

The poll's author may, and so may a secretary who can see the poll. The file comes from the web, where nothing
shows who is in a chat conversation. So a secretary gets the poll of a conversation only after she has asked
for the link in that conversation. Plenary remembers this for a short time, as a *permit*.
"""

import re

from bot.commands.access import has_right
from bot.commands.context import Context
from bot.domain.keys import join_key
from bot.domain.people.codes import SIGN_IN_LINK_LIFETIME
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.votes.quick_polls import QuickPoll
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Button, Style
from bot.votes.poll_rights import may_end_poll

PERMIT_LIFETIME = 2 * SIGN_IN_LINK_LIFETIME
"""Longer than the link, so that a link that is opened in its last second still works."""
_PERMIT_KIND = "poll-download"
_DOWNLOAD_PATH = re.compile(r"polls/([0-9]{1,9})/answers\.xlsx")


def build_download_buttons(
    tx: Transaction, poll: QuickPoll, reader: Member | None, l10n: Localizer, style: Style = Style.NORMAL
) -> tuple[Button, ...]:
    """Builds *Download answers* for a reader who sees the poll, if they are its author or a secretary.

    A shared card has no `reader`. It gets the button only after an anonymous poll has closed, because no
    other button then leads to a private card.
    """
    is_offered = may_end_poll(tx, poll, reader) if reader else poll.anonymous and not poll.is_open(tx.now)
    if not is_offered:
        return ()
    return (l10n.button("Download answers", "web", f"polls/{poll.id}/answers.xlsx", style=style),)


def may_download_answers(tx: Transaction, poll: QuickPoll, member: Member) -> bool:
    """Whether the member gets the file. They must be the transaction's viewer, which hides private groups."""
    if poll.withdrawn_at or not may_end_poll(tx, poll, member):
        return False
    if poll.group_id is not None:
        return has_right(tx, member, Action.SEE)
    return member.id == poll.asker_id or tx.codes.peek(_name_permit(poll, member), _PERMIT_KIND) is not None


def authorise_poll_download(ctx: Context, page: str) -> None:
    """Refuses a link to a poll's answers unless the sender may download them. Ignores any other page.

    It gives a secretary her permit if she asks in the poll's conversation.
    """
    match = _DOWNLOAD_PATH.fullmatch(page)
    if match is None:
        return
    poll = ctx.tx.quick_polls.get(int(match[1]))
    is_author = poll is not None and poll.asker_id == ctx.member.id
    # Neither refusal reveals whether a hidden poll exists.
    if not (is_author or ctx.is_allowed(Action.ADMINISTER)):
        raise Refusal("Only the poll’s author or the secretariat can download its answers.")
    conversation = ctx.tx.conversations.get(ctx.request.conversation)
    if poll and not is_author and conversation and poll.conversation_id == conversation.id:
        permit = _name_permit(poll, ctx.member)
        ctx.tx.codes.issue(permit, _PERMIT_KIND, {"member": ctx.member.id}, ctx.now + PERMIT_LIFETIME)
    if poll is None or not may_download_answers(ctx.tx, poll, ctx.member):
        raise Refusal(
            "This poll was not found.",
            remedy="If the poll was posted in a channel, try again in that channel.",
        )


def _name_permit(poll: QuickPoll, member: Member) -> str:
    return join_key(_PERMIT_KIND, poll.id, member.id)
