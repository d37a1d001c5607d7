"""The command `why`, which explains permissions, voting rights and messages.

    why            the commands that the reader cannot use, grouped by the permission policy's reason
    why 12         whether the reader can vote in vote 12, and for whom
    why message    why the reader gets their pending and recent messages

In a chat, the reply is kept short enough for a phone (`ctx.is_brief`), and *Details* shows all of it.

In a `personal` vote, people vote for themselves.

A prompt is a private message's row in the outbox, and its `kind` is the name of its notification class. A
`PromptRule` from the community file says when one kind of reminder is sent: `before` its deadline, or `at`
milestones.
"""

from collections.abc import Mapping
from datetime import timedelta

from bot.commands.access import build_permission_refusal, build_unconfirmed_refusal
from bot.commands.command import Command, Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.forms import format_form_title
from bot.commands.params import EVERYTHING_PARAM
from bot.commands.registry import Router
from bot.domain.community import Milestone, PromptRule
from bot.domain.people.delegations import Rank
from bot.domain.policy import NO_TARGET, Action, Target, is_allowed
from bot.domain.profiles import Kind
from bot.domain.prompts.arrivals import DeliveryStage
from bot.domain.prompts.prompts import Prompt
from bot.domain.refusal import Refusal
from bot.domain.votes.votes import Unit, Vote
from bot.facts.votes import find_voting_unit
from bot.home.listed_commands import is_listed
from bot.notifications.notification import MessageEdit, RenderContext
from bot.phrases import Localizer, gettext_noop
from bot.ports.outgoing import PlannedPrompt, PromptState
from bot.prompts.arrivals import find_arrival
from bot.prompts.kinds import ASKING_REMINDERS, KINDS_BY_NAME
from bot.requests import Reply
from bot.views import Element, Spans, Strong, Style, Text, plain
from bot.votes.cards import consensus
from bot.votes.cards.rule_descriptions import describe_voting_for
from bot.votes.eligibility import find_category_refusal
from bot.votes.lookup import require_visible_vote
from bot.votes.second_profiles import find_second_profile_refusal

router = Router()

MAX_BRIEF_REFUSAL_REASONS = 2
"""How many reasons for refusals the brief reply shows."""
MAX_BRIEF_COMMAND_EXAMPLES = 1
"""How many commands the brief reply names as examples of each reason."""
MAX_BRIEF_MESSAGE_REASONS = 3
"""How many reasons for messages the brief reply shows."""
MAX_MESSAGE_REASONS = 5
"""How many reasons for messages the full reply shows."""
MAX_MESSAGES_SEARCHED = 20
"""How many of the latest messages are searched for reasons."""
DELIVERY_STAGE_TEXTS: Mapping[DeliveryStage, str] = {
    DeliveryStage.DELIVERED: gettext_noop("Sent {at}"),
    DeliveryStage.UNDER_WAY: gettext_noop("On its way"),
    DeliveryStage.POSTPONED: gettext_noop("Will be sent on {at}, outside your quiet hours"),
    DeliveryStage.UNREACHED: gettext_noop("Was due {at}, but could not be sent"),
}


@router.command(
    "why",
    Action.SEE,
    Action.HELP,
    effect=Effect.READS,
    summary="Find out why you can or cannot do something, who can do it, or why you received a message",
    example="why 12",
    params=(Param("vote", Takes.NUMBER, "Vote", optional=True), EVERYTHING_PARAM),
    title="Why?",
)
def explain_why(ctx: Context) -> Reply:
    """Explains the reader's messages, their right to vote, or the commands that they cannot use.

    By default, it explains the commands.
    """
    ctx.authorise(Action.HELP)
    # The argument “vote” has either a vote's number or the word “message”, in any language of the community.
    if ctx.is_word_for("choice", "message", ctx.text("vote")):
        return _explain_messages(ctx)
    if ctx.text("vote"):
        return _explain_vote(ctx)
    return _explain_unusable_commands(ctx)


def _explain_unusable_commands(ctx: Context) -> Reply:
    titles_by_reason = _group_unusable_commands(ctx)
    if not titles_by_reason:
        return ctx.done("You have permission to use every command.")
    max_reasons = MAX_BRIEF_REFUSAL_REASONS if ctx.is_brief else len(titles_by_reason)
    max_titles = MAX_BRIEF_COMMAND_EXAMPLES if ctx.is_brief else len(ctx.commands)
    # The reason that applies to the most commands comes first.
    reasons = sorted(titles_by_reason, key=lambda reason: -len(titles_by_reason[reason]))
    lines = []
    for reason in reasons[:max_reasons]:
        titles = titles_by_reason[reason]
        examples = ctx.l10n.join_some(titles[:max_titles], len(titles))
        lines.append(ctx.l10n.paragraph(Strong(reason), " ", examples))
    more = ctx.button("Details", "why", "everything") if ctx.is_brief else None
    return ctx.done("Commands you cannot use, and who can use them", *lines, more)


def _group_unusable_commands(ctx: Context) -> dict[str, list[str]]:
    """Returns the titles of the commands that the reader cannot use, by the text of their refusal."""
    titles_by_reason: dict[str, list[str]] = {}
    for command in ctx.commands.values():
        if is_listed(ctx.tx, command) and not _can_use(ctx, command):
            refusal = build_permission_refusal(command.actions[0], NO_TARGET, ctx.actor, ctx.tx, ctx.language)
            reason = plain(ctx.l10n.phrase(refusal.phrase))
            titles_by_reason.setdefault(reason, []).append(format_form_title(command, ctx.l10n))
    return titles_by_reason


def _explain_messages(ctx: Context) -> Reply:
    """Shows why the reader gets their pending and recent messages, each reason once.

    The brief reply has only the reasons. The full one also says when each message is sent.
    """
    ctx.authorise(Action.SEE)
    reasons: list[Element] = []
    full_body: list[Element] = []
    for planned in _list_messages(ctx):
        # The arrival says whether the message was delivered, and when it was or will be sent.
        arrival = find_arrival(ctx.tx, planned)
        reason, *schedule = _explain_prompt(ctx, planned.prompt)
        if len(reasons) < MAX_MESSAGE_REASONS and reason not in reasons:
            reasons.append(reason)
            heading = ctx.l10n.text(DELIVERY_STAGE_TEXTS[arrival.stage], Style.HEADING, at=arrival.at)
            full_body += [heading, reason, *schedule]
    body = reasons[:MAX_BRIEF_MESSAGE_REASONS] if ctx.is_brief else full_body
    if not reasons:
        body = [ctx.l10n.text("You have not received any messages yet.")]
    return ctx.done(
        "Why you received these messages",
        *body,
        ctx.button("Details", "why", "message", "everything") if ctx.is_brief and reasons else None,
        ctx.button("Quiet hours", "quiet"),
        ctx.button("Pause reminders", "snooze"),
    )


def _list_messages(ctx: Context) -> list[PlannedPrompt]:
    """Returns the reader's pending messages and then the latest sent ones, without edits of messages."""
    pending = ctx.tx.deliveries.list_pending_for(ctx.member.id)
    sent = [
        PlannedPrompt(prompt, PromptState.SENT, at)
        for prompt, at in ctx.tx.messages.list_sent_to(ctx.member.id, MAX_MESSAGES_SEARCHED)
    ]
    return [planned for planned in (*pending, *sent) if planned.prompt.kind != MessageEdit.name]


def _explain_prompt(ctx: Context, prompt: Prompt) -> list[Element]:
    """Returns the reason for one message.

    If the message is a reminder with a `PromptRule`, a second element says when such reminders are sent.
    """
    # `ASKING_REMINDERS` has the classes of the reminders that ask the reader to act. `KINDS_BY_NAME` has all
    # notifications.
    reminder_class = ASKING_REMINDERS.get(prompt.kind)
    rule = next(
        (rule for rule in ctx.tx.community.prompts if reminder_class and rule.about == reminder_class.name),
        None,
    )
    notification = (reminder_class or KINDS_BY_NAME[prompt.kind]).from_prompt(prompt)
    reason = notification.explain(RenderContext.from_prompt(ctx.tx, prompt, ctx.member, ctx.l10n))
    if reason is None:
        return [ctx.l10n.text("This message was a notification about someone’s activity, not a reminder.")]
    if rule is None:
        return [reason]
    intro = ctx.l10n.say("People who still have something to do are reminded at these times:")
    schedule: Spans = (*intro, " ", _describe_reminder_times(rule, ctx.l10n), ".")
    # After this many ignored reminders, a reader only gets the last one before the deadline.
    if rule.stops_after:
        schedule += (" ", *ctx.l10n.say("If you do not respond, you will receive fewer reminders."))
    return [reason, ctx.l10n.paragraph(*schedule, style=Style.MUTED)]


def _describe_reminder_times(rule: PromptRule, l10n: Localizer) -> str:
    milestone_texts: list[str] = [
        l10n.words("at the start") if milestone is Milestone.OPENING else l10n.words("halfway through")
        for milestone in rule.at
    ]
    lead_time_texts = [plain(_describe_lead_time(before, l10n)) for before in rule.before]
    return ", ".join(milestone_texts + lead_time_texts)


def _describe_lead_time(lead_time: timedelta, l10n: Localizer) -> Spans:
    """Returns a text such as “2 weeks before the deadline”, in the largest unit that divides the time evenly.

    A single day is written as 24 hours.
    """
    week = timedelta(weeks=1)
    day = timedelta(days=1)
    hour = timedelta(hours=1)
    minute = timedelta(minutes=1)
    if not lead_time % week:
        return l10n.count(
            "{count} week before the deadline", "{count} weeks before the deadline", lead_time // week
        )
    if not lead_time % day and lead_time > day:
        return l10n.count(
            "{count} day before the deadline", "{count} days before the deadline", lead_time // day
        )
    if not lead_time % hour:
        return l10n.count(
            "{count} hour before the deadline", "{count} hours before the deadline", lead_time // hour
        )
    return l10n.count(
        "{count} minute before the deadline", "{count} minutes before the deadline", lead_time // minute
    )


def _can_use(ctx: Context, command: Command) -> bool:
    """Whether the reader can use a command.

    They may use it for themselves, for their organisation, or for a group that they lead or chair.

    A command that casts a ballot always counts as usable.
    """
    organisation_id = ctx.member.organisation_id
    # A target is the thing to which a permission applies.
    own_target = Target(
        organisation_id=organisation_id,
        member_id=ctx.member.id,
        unit_organisation_ids=frozenset() if organisation_id is None else frozenset({organisation_id}),
    )
    group_targets = (Target(group_id=group_id) for group_id in (*ctx.actor.leads, *ctx.actor.chairs))
    targets = (own_target, *group_targets)
    return command.casts_ballot or any(
        is_allowed(ctx.actor, action, target) for action in command.actions for target in targets
    )


def _explain_vote(ctx: Context) -> Reply:
    ctx.authorise(Action.SEE)
    vote = require_visible_vote(ctx)
    unit_and_rank = ctx.tx.voters.find_unit_of(vote, ctx.member.id)
    right_to_object: tuple[Text, ...] = ()
    if vote.rule.kind is Kind.CONSENSUS:
        right_to_object = consensus.render_right_to_object(ctx.tx, vote, ctx.member, ctx.l10n)
    body: list[Element] = []
    if right_to_object:
        body += right_to_object
    elif unit_and_rank:
        body.append(_explain_voter(ctx, vote, *unit_and_rank))
    else:
        body += _explain_no_vote(ctx, vote)
    if vote.opened_at:
        body.append(
            ctx.muted(
                "The voter list was fixed when the vote opened. People who join later are not added to it."
            )
        )
    return ctx.done("Your voting rights", *body, ctx.button("Details", "vote", str(vote.id)))


def _explain_voter(ctx: Context, vote: Vote, unit: Unit, rank: Rank) -> Text:
    """Says for whom the reader votes. `rank` is whether they do so as its delegate or as an alternate."""
    if vote.rule.personal:
        return ctx.l10n.paragraph(*describe_voting_for(vote.rule, unit, ctx.l10n))
    return ctx.l10n.text(
        "You vote on behalf of {organisation} ({rank}).",
        organisation=unit.name,
        rank=ctx.l10n.name("rank", rank.value),
    )


def _render_refusal(ctx: Context, refusal: Refusal) -> Text:
    return ctx.l10n.paragraph(*ctx.l10n.phrase(refusal.phrase), style=Style.NOTICE)


def _explain_no_vote(ctx: Context, vote: Vote) -> list[Element]:
    """Explains why the reader cannot vote, or who votes for their organisation instead."""
    if ctx.member.organisation_id is None:
        return [_render_refusal(ctx, build_unconfirmed_refusal(ctx.tx, ctx.member.id))]
    if refusal := find_second_profile_refusal(ctx.tx, vote, ctx.member.id):
        return [_render_refusal(ctx, refusal)]
    # Somebody is barred if they are only an observer or a guest in the vote's group.
    if ctx.tx.voters.is_barred(vote, ctx.member.id):
        return [ctx.l10n.text("Observers and guests cannot vote in their group.")]
    unit = find_voting_unit(ctx.tx, ctx.member.organisation_id)
    is_on_voter_list = unit.id in vote.rule.units
    if not is_on_voter_list:
        # The organisation's membership category may have no right to vote.
        refusal = find_category_refusal(ctx.tx, vote, ctx.own_organisation())
        if refusal:
            return [_render_refusal(ctx, refusal)]
    if vote.rule.personal:
        return [ctx.l10n.text("You are not eligible to take part in vote {number}.", number=vote.id)]
    if not is_on_voter_list:
        return [
            ctx.l10n.text(
                "{organisation} is not eligible to take part in vote {number}.",
                organisation=unit.name,
                number=vote.id,
            )
        ]
    voter_names = [
        ctx.tx.people.member(member_id).name for member_id, _ in ctx.tx.voters.of_unit(vote, unit.id)
    ]
    return [
        ctx.l10n.text("{organisation} is eligible to take part in this vote.", organisation=unit.name),
        ctx.l10n.text(
            "People who can vote on behalf of this organisation: {names}.",
            names=", ".join(voter_names) or "—",
        ),
    ]
