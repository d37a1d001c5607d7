"""Says whether a club's member has a vote, to them and to the secretary who has changed that."""

from bot.domain.people.organisations import Organisation
from bot.facts.voting_rights import find_end_of_vote
from bot.notifications.notification import Notification, RenderContext
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Card, Style, Text

GIVE_UP_COMMAND = "give-up-vote"


def describe_voting_right(tx: Transaction, membership: Organisation, l10n: Localizer) -> Text:
    """Says whether the member has a vote, and until when."""
    name = membership.name
    if ends_at := find_end_of_vote(tx, membership):
        return l10n.text(
            "{person} keeps their vote until {at}, unless they agree to give it up sooner.",
            person=name,
            at=ends_at,
        )
    if membership.votes:
        return l10n.text("{person} can vote.", person=name)
    return l10n.text(
        "{person} has no vote at meetings or in votes of all members, and takes part as an observer.",
        person=name,
    )


def render_own_voting_right(tx: Transaction, membership: Organisation, l10n: Localizer) -> Card:
    ends_at = find_end_of_vote(tx, membership)
    if membership.votes and ends_at is None:
        return l10n.card(l10n.words("You can take part in votes of all members"))
    return l10n.card(
        l10n.words("The secretariat is removing your vote")
        if ends_at
        else l10n.words("You are a member without a vote"),
        l10n.text("You can vote until {at}.", at=ends_at) if ends_at else None,
        l10n.text(
            "Members without a vote cannot take part in votes of all members, and do not count towards the "
            "quorum. They take part in everything else, and can still vote in their groups.",
            Style.MUTED,
        ),
        l10n.button("Give up my vote now", GIVE_UP_COMMAND) if ends_at else None,
        l10n.button("Contact the secretariat", "contact"),
    )


class VotingRightChanged(Notification):
    name = "voting-right"
    topic = gettext_noop("Voting rights")

    def render(self, ctx: RenderContext) -> Card | None:
        if ctx.reader.organisation_id is None:
            return None
        return render_own_voting_right(ctx.tx, ctx.tx.organisations.get(ctx.reader.organisation_id), ctx.l10n)
