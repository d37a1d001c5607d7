"""Refuses a deadline that is too soon for a vote, and offers a poll instead."""

from datetime import datetime, timedelta

from bot.args import Args
from bot.commands.context import Context
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.domain.community import choose_name
from bot.domain.counting.motion import ABSTAIN
from bot.domain.groups.groups import Group
from bot.domain.profiles import Profile
from bot.domain.refusal import Refusal, phrase
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.domain.votes.drafts import is_secret
from bot.domain.votes.rule import Rule
from bot.votes.new_votes import list_pollable_groups


def build_too_soon_refusal(
    ctx: Context, group: Group, profile: Profile, rule: Rule, opens_at: datetime, closes_at: datetime
) -> Refusal:
    earliest = _round_up(opens_at + profile.shortest)
    remedy = phrase("The earliest possible deadline is {at}.", at=earliest)
    if opens_at > ctx.now:
        remedy = phrase(
            "The vote cannot open before {opening}. The earliest possible deadline is {at}.",
            opening=opens_at,
            at=earliest,
        )
    refusal = Refusal(
        "This deadline is too soon. You entered {at}, but the vote must be open for at least {time}.",
        at=closes_at,
        time=profile.shortest,
        remedy=remedy,
    )
    if values := _build_poll_values(ctx, group, profile, rule):
        # With the `OPEN_FORM_FIELD` argument, the button opens the poll's form, filled in with these values.
        refusal.offer(
            "Ask as a poll", "askgroup", *Args.from_names({**values, OPEN_FORM_FIELD: "yes"}).to_button()
        )
    return refusal


def _round_up(at: datetime) -> datetime:
    """Rounds up to a whole minute, because people neither read nor type seconds."""
    whole_minute = at.replace(second=0, microsecond=0)
    return whole_minute if whole_minute == at else whole_minute + timedelta(minutes=1)


def _build_poll_values(ctx: Context, group: Group, profile: Profile, rule: Rule) -> dict[str, str]:
    """Returns the vote's question and settings as values for the poll form.

    The result is empty if the sender cannot ask this group, or if the values are too long for a button.
    """
    if group not in list_pollable_groups(ctx.tx, ctx.actor):
        return {}
    options = (choose_name(option.names, ctx.language) for option in rule.options if option.key != ABSTAIN)
    values = {
        "group": group.slug,
        "question": choose_name(rule.question, ctx.language),
        "options": "\n".join(options),
        "closes": ctx.text("closes"),
        "several": ctx.text("several"),
        "anonymous": "--anonymous" if is_secret(profile) else "",
    }
    if sum(map(len, values.values())) > MAX_BUTTON_ARGUMENT_LENGTH:
        return {}
    return {name: text for name, text in values.items() if text}
