"""Replies to command names from other bots, such as “undo”, where no single command does the same."""

from bot.args import Args
from bot.commands.context import Context
from bot.commands.rich_text import convert_to_markdown
from bot.domain.profiles import Kind
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.facts.to_do import list_own_votes
from bot.facts.votes import find_own_ballot
from bot.home.aliases import Alias
from bot.home.grammar import Verb
from bot.requests import Reply
from bot.views import Actions, Element, Typed
from bot.votes.cards.questions import describe_question

_MAX_VOTES_SHOWN = 5


def explain_undo(ctx: Context) -> Reply:
    """Answers “undo” if the sender has posted nothing recently, with the commands for older posts."""
    l10n = ctx.l10n

    def format_command(noun: str, verb: Verb) -> Typed:
        return Typed(f"{l10n.name('noun', noun)} {l10n.name('noun verb', verb)}")

    card = l10n.card(
        l10n.words("You have posted no update or poll in the last hour"),
        l10n.text("Withdraw an older update: {command}", command=format_command("update", Verb.DELETE)),
        l10n.text("Delete an older poll: {command}", command=format_command("poll", Verb.DELETE)),
        l10n.text("Change your vote: {command}", command=Typed(l10n.name("alias", Alias.UNDO_VOTE))),
    )
    return Reply(card, refused=True)


def explain_vote_undo(ctx: Context) -> Reply:
    """Answers “vote undo” with the open votes in which the sender has voted.

    The answer has buttons to change each ballot. It shows no choices, because they may be secret.
    """
    l10n = ctx.l10n
    # A ballot belongs to a unit, which is the voting organisation, and a rank: delegate or alternate.
    votes = [
        vote
        for vote, unit, rank in list_own_votes(ctx.tx, ctx.member)
        if vote.rule.kind is not Kind.CONSENSUS and find_own_ballot(ctx.tx, vote, unit, rank)
    ]
    body: list[Element] = []
    for vote in votes[:_MAX_VOTES_SHOWN]:
        change = ctx.button("Change my choice in vote {number}", "change", str(vote.id), number=vote.id)
        body += [l10n.paragraph(*describe_question(vote.rule, l10n)), Actions((change,))]
    body += l10n.count_more(len(votes) - _MAX_VOTES_SHOWN)
    if votes:
        title = l10n.words("You cannot withdraw your vote, but you can change it until the deadline")
    else:
        title = l10n.words("You have not voted in any open vote")
    may_cancel = ctx.commands["void"].is_open_to(ctx.actor)
    cancel = ctx.button("Cancel a vote", "void") if may_cancel else None
    return ctx.show(title, *body, ctx.button("See votes", "votes"), cancel)


def explain_standup(ctx: Context, rest: str) -> Reply:
    """Answers “standup …” from a member who leads no group.

    It offers to post the rest of the line as an update.
    """
    l10n = ctx.l10n
    text = convert_to_markdown(ctx, rest)
    if " " in rest and len(text) <= MAX_BUTTON_ARGUMENT_LENGTH:  # one word is probably a verb: “standup skip”
        update_button = ctx.button(
            "Post as update", "preview-update", *Args.from_names({"text": text}).to_button()
        )
    else:
        update_button = ctx.button("Write an update", "update")
    card = l10n.card(
        l10n.words("A stand-up is called an update request here"),
        l10n.text("A group’s lead sets up update requests. You can post an update at any time."),
        update_button,
        ctx.button("Read updates", "updates"),
    )
    return Reply(card, refused=True)
