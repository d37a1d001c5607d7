"""The command `why`, which explains permissions, voting rights and messages.

    why            the commands that the reader cannot use, grouped by the permission policy's reason
    why 12         whether the reader can vote in vote 12, and for whom
    why message    why the reader gets their pending and recent messages

In a chat, the reply is kept short enough for a phone (`ctx.is_brief`), and *Details* shows all of it. A unit
is a voter on a vote's list of voters: an organisation, a seat or a person.
"""

from __future__ import annotations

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
    """Explains the reader's messages, their right to vote, or by default the commands that they
    cannot use.
    """
    ctx.authorise(Action.HELP)
    if ctx.is_word_for("choice", "message", ctx.text("vote")):
        return _explain_messages(ctx)
    if ctx.text("vote"):
        return _explain_vote(ctx)
    titles_by_reason: dict[str, list[str]] = {}
    for command in ctx.commands.values():
        if is_listed(ctx.tx, command) and not _can_use(ctx, command):
            reason = build_permission_refusal(
                command.actions[0], NO_TARGET, ctx.actor, ctx.tx, ctx.language
            ).phrase
            titles_by_reason.setdefault(plain(ctx.l10n.phrase(reason)), []).append(
                format_form_title(command, ctx.l10n)
            )
    if not titles_by_reason:
        return ctx.done("You have permission to use every command.")
    max_reasons = MAX_BRIEF_REFUSAL_REASONS if ctx.is_brief else len(titles_by_reason)
    max_titles = MAX_BRIEF_COMMAND_EXAMPLES if ctx.is_brief else len(ctx.commands)
    lines = [
        ctx.l10n.paragraph(
            Strong(reason), " ", ctx.l10n.join_some(command_titles[:max_titles], len(command_titles))
        )
        # The reason that applies to the most commands comes first.
        for reason, command_titles in sorted(titles_by_reason.items(), key=lambda pair: -len(pair[1]))[
            :max_reasons
        ]
    ]
    more = ctx.button("Details", "why", "everything") if ctx.is_brief else None
    return ctx.done("Commands you cannot use, and who can use them", *lines, more)


def _explain_messages(ctx: Context) -> Reply:
    """Shows why the reader gets their pending and recent messages, each reason once."""
    ctx.authorise(Action.SEE)
    body: list[Element] = []
    pending = ctx.tx.deliveries.list_pending_for(ctx.member.id)
    sent = [
        PlannedPrompt(prompt, PromptState.SENT, at)
        for prompt, at in ctx.tx.messages.list_sent_to(ctx.member.id, MAX_MESSAGES_SEARCHED)
    ]
    messages = [planned for planned in (*pending, *sent) if planned.prompt.kind != MessageEdit.name]
    shown_reasons: dict[Element, None] = {}
    for planned in messages:
        arrival = find_arrival(ctx.tx, planned)
        explanation = _explain_prompt(ctx, planned.prompt)
        if (
            len(shown_reasons) < MAX_MESSAGE_REASONS and explanation[0] not in shown_reasons
        ):  # several may have the same reason
            shown_reasons[explanation[0]] = None
            body += [
                ctx.l10n.text(DELIVERY_STAGE_TEXTS[arrival.stage], Style.HEADING, at=arrival.at),
                *explanation,
            ]
    if ctx.is_brief:
        body = [*shown_reasons][:MAX_BRIEF_MESSAGE_REASONS]
    return ctx.done(
        "Why you received these messages",
        *(body or [ctx.l10n.text("You have not received any messages yet.")]),
        ctx.button("Details", "why", "message", "everything") if ctx.is_brief and body else None,
        ctx.button("Quiet hours", "quiet"),
        ctx.button("Pause reminders", "snooze"),
    )


def _explain_prompt(ctx: Context, prompt: Prompt) -> list[Element]:
    """Returns the reason for one message.

    For a reminder with a rule, a second element says when it is sent.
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
    schedule_intro = ctx.l10n.say("People who still have something to do are reminded at these times:")
    stop_note = (
        (" ", *ctx.l10n.say("If you do not respond, you will receive fewer reminders."))
        if rule.stops_after
        else ()
    )
    return [
        reason,
        ctx.l10n.paragraph(
            *schedule_intro, " ", _describe_reminder_times(rule, ctx.l10n), ".", *stop_note, style=Style.MUTED
        ),
    ]


def _describe_reminder_times(rule: PromptRule, l10n: Localizer) -> str:
    milestone_texts: list[str] = [
        l10n.words("at the start") if milestone is Milestone.OPENING else l10n.words("halfway through")
        for milestone in rule.at
    ]
    return ", ".join(
        [*milestone_texts, *(plain(_describe_lead_time(before, l10n)) for before in rule.before)]
    )


def _describe_lead_time(lead_time: timedelta, l10n: Localizer) -> Spans:
    """Returns a text such as “2 weeks before the deadline”, in the largest unit that divides the time evenly.

    A single day is written as 24 hours.
    """
    week, day, hour, minute = (timedelta(**{unit: 1}) for unit in ("weeks", "days", "hours", "minutes"))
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
    """Whether the reader can use a command for themselves, their organisation, or a group that they lead or
    chair.

    A command that casts a ballot always counts as usable.
    """
    organisation_id = ctx.member.organisation_id
    own_target = Target(
        organisation_id=organisation_id,
        member_id=ctx.member.id,
        unit_organisation_ids=frozenset() if organisation_id is None else frozenset({organisation_id}),
    )
    group_targets = (Target(group_id=group_id) for group_id in (*ctx.actor.leads, *ctx.actor.chairs))
    targets = (own_target, *group_targets)
    return command.casts_ballot or any(
        is_allowed(ctx.actor, action, target_option)
        for action in command.actions
        for target_option in targets
    )


def _explain_vote(ctx: Context) -> Reply:
    ctx.authorise(Action.SEE)
    vote = require_visible_vote(ctx)
    unit_and_rank = ctx.tx.voters.find_unit_of(vote, ctx.member.id)
    body: list[Element] = []
    if vote.rule.kind is Kind.CONSENSUS and (
        speaker_lines := consensus.render_right_to_object(ctx.tx, vote, ctx.member, ctx.l10n)
    ):
        body += speaker_lines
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
    if ctx.tx.voters.is_barred(vote, ctx.member.id):
        return [ctx.l10n.text("Observers and guests cannot vote in their group.")]
    unit = find_voting_unit(ctx.tx, ctx.member.organisation_id)
    if unit.id not in vote.rule.units and (
        refusal := find_category_refusal(ctx.tx, vote, ctx.own_organisation())
    ):
        return [_render_refusal(ctx, refusal)]
    if vote.rule.personal:
        return [ctx.l10n.text("You are not eligible to take part in vote {number}.", number=vote.id)]
    if unit.id not in vote.rule.units:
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
