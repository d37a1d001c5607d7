"""Explains why somebody can or cannot do something, using the policy itself."""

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

REASONS = 2
"""How many reasons for refusals a phone shows."""
NAMES = 1
"""How many commands a phone shows as examples of each reason."""
NAMED = 3
"""How many reasons for messages a phone shows."""
MESSAGES = 5
"""How many reasons for messages the full answer shows."""
LOOKED_AT = 20
"""How many of the latest messages are searched for reasons."""
STAGES: Mapping[DeliveryStage, str] = {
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
    """Explains whether the reader can vote in a vote, why messages came, or what they cannot do."""
    ctx.authorise(Action.HELP)
    if ctx.is_word_for("choice", "message", ctx.text("vote")):
        return _explain_messages(ctx)
    if ctx.text("vote"):
        return _explain_vote(ctx)
    titles: dict[str, list[str]] = {}
    for command in ctx.commands.values():
        if is_listed(ctx.tx, command) and not _can_use(ctx, command):
            reason = build_permission_refusal(
                command.actions[0], NO_TARGET, ctx.actor, ctx.tx, ctx.language
            ).phrase
            titles.setdefault(plain(ctx.l10n.phrase(reason)), []).append(format_form_title(command, ctx.l10n))
    if not titles:
        return ctx.done("You have permission to use every command.")
    reasons = REASONS if ctx.is_brief else len(titles)
    names = NAMES if ctx.is_brief else len(ctx.commands)
    lines = [
        ctx.l10n.paragraph(Strong(reason), " ", ctx.l10n.join_some(called[:names], len(called)))
        for reason, called in sorted(titles.items(), key=lambda pair: -len(pair[1]))[:reasons]
    ]
    more = ctx.button("Details", "why", "everything") if ctx.is_brief else None
    return ctx.done("Commands you cannot use, and who can use them", *lines, more)


def _explain_messages(ctx: Context) -> Reply:
    ctx.authorise(Action.SEE)
    body: list[Element] = []
    waiting = ctx.tx.deliveries.list_pending_for(ctx.member.id)
    sent = [
        PlannedPrompt(prompt, PromptState.SENT, at)
        for prompt, at in ctx.tx.messages.list_sent_to(ctx.member.id, LOOKED_AT)
    ]
    messages = [planned for planned in (*waiting, *sent) if planned.prompt.kind != MessageEdit.name]
    explained: dict[Element, None] = {}
    for planned in messages:
        arrival = find_arrival(ctx.tx, planned)
        reasons = _list_reasons(ctx, planned.prompt)
        if len(explained) < MESSAGES and reasons[0] not in explained:  # several may have the same reason
            explained[reasons[0]] = None
            body += [ctx.l10n.text(STAGES[arrival.stage], Style.HEADING, at=arrival.at), *reasons]
    if ctx.is_brief:
        body = [*explained][:NAMED]
    return ctx.done(
        "Why you received these messages",
        *(body or [ctx.l10n.text("You have not received any messages yet.")]),
        ctx.button("Details", "why", "message", "everything") if ctx.is_brief and body else None,
        ctx.button("Quiet hours", "quiet"),
        ctx.button("Pause reminders", "snooze"),
    )


def _list_reasons(ctx: Context, prompt: Prompt) -> list[Element]:
    kind = ASKING_REMINDERS.get(prompt.kind)
    rule = next((rule for rule in ctx.tx.community.prompts if kind and rule.about == kind.name), None)
    notification = (kind or KINDS_BY_NAME[prompt.kind]).from_prompt(prompt)
    reason = notification.explain(RenderContext.from_prompt(ctx.tx, prompt, ctx.member, ctx.l10n))
    if reason is None:
        return [ctx.l10n.text("This message was a notification about someone’s activity, not a reminder.")]
    if rule is None:
        return [reason]
    asks = ctx.l10n.say("People who still have something to do are reminded at these times:")
    fewer = (
        (" ", *ctx.l10n.say("If you do not respond, you will receive fewer reminders."))
        if rule.stops_after
        else ()
    )
    return [
        reason,
        ctx.l10n.paragraph(*asks, " ", _name_times(rule, ctx.l10n), ".", *fewer, style=Style.MUTED),
    ]


def _name_times(rule: PromptRule, l10n: Localizer) -> str:
    lines: list[str] = [
        l10n.words("at the start") if at is Milestone.OPENING else l10n.words("halfway through")
        for at in rule.at
    ]
    return ", ".join([*lines, *(plain(_say_before(before, l10n)) for before in rule.before)])


def _say_before(before: timedelta, l10n: Localizer) -> Spans:
    week, day, hour, minute = (timedelta(**{unit: 1}) for unit in ("weeks", "days", "hours", "minutes"))
    if not before % week:
        return l10n.count(
            "{count} week before the deadline", "{count} weeks before the deadline", before // week
        )
    if not before % day and before > day:
        return l10n.count(
            "{count} day before the deadline", "{count} days before the deadline", before // day
        )
    if not before % hour:
        return l10n.count(
            "{count} hour before the deadline", "{count} hours before the deadline", before // hour
        )
    return l10n.count(
        "{count} minute before the deadline", "{count} minutes before the deadline", before // minute
    )


def _can_use(ctx: Context, command: Command) -> bool:
    """Whether the reader can use a command for themselves, their organisation or a group they lead."""
    own = ctx.member.organisation_id
    target = Target(
        organisation_id=own,
        member_id=ctx.member.id,
        unit_organisation_ids=frozenset() if own is None else frozenset({own}),
    )
    groups = (Target(group_id=group) for group in (*ctx.actor.leads, *ctx.actor.chairs))
    targets = (target, *groups)
    return command.casts_ballot or any(
        is_allowed(ctx.actor, action, to) for action in command.actions for to in targets
    )


def _explain_vote(ctx: Context) -> Reply:
    ctx.authorise(Action.SEE)
    vote = require_visible_vote(ctx)
    acting = ctx.tx.voters.find_unit_of(vote, ctx.member.id)
    body: list[Element] = []
    if vote.rule.kind is Kind.CONSENSUS and (
        speaks := consensus.render_right_to_object(ctx.tx, vote, ctx.member, ctx.l10n)
    ):
        body += speaks
    elif acting:
        body.append(_explain_voter(ctx, vote, *acting))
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
    voters = [ctx.tx.people.member(m).name for m, _ in ctx.tx.voters.of_unit(vote, unit.id)]
    return [
        ctx.l10n.text("{organisation} is eligible to take part in this vote.", organisation=unit.name),
        ctx.l10n.text(
            "People who can vote on behalf of this organisation: {names}.", names=", ".join(voters) or "—"
        ),
    ]
