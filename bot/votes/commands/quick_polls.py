"""Commands to start a poll, which asks the people of a conversation or of a group.

`poll` asks the group that it names, or otherwise this conversation. `askgroup` always needs a group.

A straw poll is not such a poll (`QuickPoll`), but a `Vote` that decides nothing. The preview of a group's
poll offers one to those who may draft it.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from bot.args import Args
from bot.commands.context import DUPLICATE_WINDOW, Context
from bot.commands.forms import build_form, open_form
from bot.commands.params import GROUP_PARAM
from bot.commands.registry import Router
from bot.domain.counting.motion import NO, YES
from bot.domain.expecting import expect
from bot.domain.groups.groups import Group, require_active
from bot.domain.instants import parse_instant
from bot.domain.policy import Action
from bot.domain.profiles import Kind, Profile, Secrecy
from bot.domain.refusal import Refusal, blame_parameter, command_hint, phrase
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.domain.votes.quick_polls import (
    MAX_POLL_DURATION,
    MIN_POLL_DURATION,
    QuickPoll,
    check_options,
    choose_poll_deadline,
    has_duplicate_options,
)
from bot.requests import Reply
from bot.views import Button, Form
from bot.votes.cards.draft_forms import build_poll_form
from bot.votes.date_options import convert_to_iso_times, list_start_times, read_dates
from bot.votes.new_votes import list_pollable_groups, list_vote_offers
from bot.votes.options import build_options
from bot.votes.poll_posting import post_poll, render_conversation_only_note, show_posted_poll
from bot.votes.poll_repeating import REPEAT_PARAMS, read_schedule, save_schedule, wants_repetition
from bot.votes.poll_settings import POLL_SETTING_PARAMS, read_settings
from bot.votes.question_params import (
    DEADLINE_PARAM,
    OPTIONS_PARAM,
    QUESTION_PARAM,
    check_question,
    is_group_name_in_question,
    read_question,
)

router = Router()


def start_poll(ctx: Context, question: str, options: Sequence[str], group: Group | None = None) -> Reply:
    """Stores and posts a poll for the people of this conversation, or for those of `group`.

    If the sender has just started the same poll, it shows that one instead of creating a second. A
    request with a frequency sets up a recurring poll instead.
    """
    if group:
        check_may_poll_group(ctx, group)
    _pin_wording(ctx, question, options, group)
    if wants_repetition(ctx):
        return save_schedule(ctx, read_schedule(ctx, question, options, group, get_conversation_id(ctx)))
    dates = convert_to_iso_times(ctx, options)  # empty unless the options are dates with a time of day
    with blame_parameter("options"):
        checked_options = check_options(dates or options)
    conversation_id = get_conversation_id(ctx)
    group_id = group.id if group else None
    settings = read_settings(ctx, has_dates=bool(read_dates(ctx, options)))
    closes_at = read_poll_deadline(ctx, options)

    for earlier in list_just_started_polls(ctx):
        content = (
            earlier.question,
            earlier.options,
            earlier.settings,
            earlier.group_id,
            earlier.conversation_id,
        )
        has_same_content = content == (question, checked_options, settings, group_id, conversation_id)
        has_same_deadline = abs(closes_at - earlier.closes_at) <= DUPLICATE_WINDOW
        # `via` names the API token that started a poll, if any. A token's polls never count as duplicates.
        if has_same_content and has_same_deadline and ctx.can_be_duplicate(earlier.via):
            return show_posted_poll(ctx, earlier)

    poll = ctx.tx.quick_polls.add(
        ctx.member.id,
        question,
        checked_options,
        closes_at,
        conversation_id=conversation_id,
        settings=settings,
        dates=bool(dates),
        group_id=group_id,
        via=ctx.token_name,
    )
    straw_poll_button = _offer_straw_poll(ctx, poll, group, options) if group else None
    return post_poll(ctx, poll, straw_poll_button)


def _pin_wording(ctx: Context, question: str, options: Sequence[str], group: Group | None) -> None:
    """Makes sure that a confirmation's button starts the same poll.

    If the command was guessed, Plenary rolls it back and asks first. The button then sends
    `ctx.pinned_values` instead of the typed words. `options` are as they were typed.
    """
    ctx.pinned_values |= {"question": question, "options": "\n".join(options)}
    if group is None and ctx.raw_values.get("group"):  # it was the question's first word
        ctx.pinned_values["group"] = ""


def _offer_straw_poll(ctx: Context, poll: QuickPoll, group: Group, options: Sequence[str]) -> Button | None:
    """Returns the button that drafts the same question as a straw poll, or None if the sender cannot."""
    offers = (offer for offer in list_vote_offers(ctx.tx, ctx.actor) if offer.group.id == group.id)
    straw_profiles = (profile for offer in offers for profile in offer.profiles if profile.straw)
    profile = next(
        (profile for profile in straw_profiles if _fits_profile(ctx, poll, options, profile)), None
    )
    if profile is None:
        return None
    values = {
        "group": group.slug,
        "question": poll.question,
        "options": "\n".join(options),
        "profile": profile.slug,
        "closes": ctx.text("closes"),
    }
    if sum(map(len, values.values())) > MAX_BUTTON_ARGUMENT_LENGTH:
        return None
    return ctx.button("Ask as a straw poll", "motion", *Args.from_form(values).to_button())


def _fits_profile(ctx: Context, poll: QuickPoll, options: Sequence[str], profile: Profile) -> bool:
    """Whether a vote under this profile can have the poll's options, settings and deadline."""
    try:
        build_options(ctx, profile, options)
    except Refusal:
        return False
    return not (
        poll.most_choices
        or poll.places
        or poll.allows_additions
        or (poll.anonymous and profile.secrecy is Secrecy.OPEN)
        or (poll.several and profile.kind is not Kind.APPROVAL)
        or (ctx.text("closes") and poll.closes_at - ctx.now < profile.shortest)
    )


def list_just_started_polls(ctx: Context) -> list[QuickPoll]:
    """Returns the sender's open polls that are so recent that this request may be a repeat of one."""
    recent_polls = ctx.tx.quick_polls.list_by_asker(ctx.member.id, ctx.now - DUPLICATE_WINDOW)
    return [poll for poll in recent_polls if poll.is_open(ctx.now)]


@blame_parameter("group")
def check_may_poll_group(ctx: Context, group: Group) -> None:
    if group in list_pollable_groups(ctx.tx, ctx.actor):
        return
    require_active(group, ctx.language)
    raise Refusal(
        "You are not a member of {group}.",
        group=group,
        remedy="You can only send polls to groups that you belong to.",
    ).offer("See groups", "groups")


def get_conversation_id(ctx: Context) -> int:
    return expect(ctx.tx.conversations.get(ctx.request.conversation)).id


@blame_parameter("closes")
def read_poll_deadline(ctx: Context, options: Sequence[str]) -> datetime:
    """Returns the deadline that the request gives, or a default that allows for any dates among `options`."""
    text = ctx.text("closes")
    if not text:
        return choose_poll_deadline(ctx.now, list_start_times(ctx, options))
    closes_at = parse_instant(text, ctx.now, ctx.member.zone)
    if not MIN_POLL_DURATION <= closes_at - ctx.now <= MAX_POLL_DURATION:
        raise Refusal(
            "A poll must last between 1 minute and {days} days.",
            days=MAX_POLL_DURATION.days,
            remedy="Choose a different deadline.",
        )
    return closes_at


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form for a group's poll if `values` has a group, or else for a poll in this conversation."""
    if values.get("group"):
        return _build_group_form(ctx, values)
    params = (QUESTION_PARAM, OPTIONS_PARAM, DEADLINE_PARAM, *POLL_SETTING_PARAMS, *REPEAT_PARAMS)
    intro = () if ctx.request.conversation.personal else (render_conversation_only_note(ctx),)
    return build_form(ctx, replace(ctx.command, params=params), values, intro)


def _find_named_group(ctx: Context) -> Group | None:
    """Returns the group that the request names. “Training needs?” is a question, and names none."""
    return None if is_group_name_in_question(ctx, ctx.text("question")) else ctx.optional_group()


def _require_askable_group(ctx: Context) -> None:
    ctx.authorise(Action.BASICS)
    if group := _find_named_group(ctx):
        check_may_poll_group(ctx, group)


@router.command(
    "poll",
    Action.BASICS,
    summary="Start an informal, non-binding poll in this conversation",
    example="poll Where do we meet? Monday, Tuesday, Friday",
    params=(
        replace(GROUP_PARAM, optional=True),
        replace(QUESTION_PARAM, optional=True),
        OPTIONS_PARAM,
        DEADLINE_PARAM,
        *POLL_SETTING_PARAMS,
        *REPEAT_PARAMS,
    ),
    title="New poll",
    submit="Start poll",
    form=_build_form,
    never_asks=True,
    requires=_require_askable_group,
)
def poll(ctx: Context) -> Reply:
    """Polls the named group, or else this conversation. In a private chat, a form asks for the group."""
    if ctx.request.token:
        return _start_poll_with_token(ctx)
    group = _find_named_group(ctx)
    question, options = read_question(ctx)
    has_audience = group is not None or not ctx.request.conversation.personal
    if question and has_audience:
        return start_poll(ctx, question, options or list_yes_no_options(ctx), group)
    values = {**ctx.raw_values, "question": question, "options": "\n".join(options)}
    if mentioned_group := ctx.optional_group():
        values["group"] = mentioned_group.slug
    return Reply(open_form(ctx, values) if has_audience else _build_group_form(ctx, values))


def _start_poll_with_token(ctx: Context) -> Reply:
    """Starts a poll of a group's people for a request that was made with an API token.

    The question is never split into options, and duplicate options are refused instead of merged.
    """
    options = ctx.text("options").splitlines() or list_yes_no_options(ctx)
    with blame_parameter("options"):
        if has_duplicate_options(convert_to_iso_times(ctx, options) or options):
            raise Refusal("Two options are the same.")
    return start_poll(ctx, check_question(ctx), options, ctx.group())


def _build_group_form(ctx: Context, values: Mapping[str, str]) -> Form:
    groups = list_pollable_groups(ctx.tx, ctx.actor)
    if not groups:
        raise build_no_audience_refusal()
    return build_poll_form(groups, values, ctx.l10n)


@router.command(
    "askgroup",
    Action.SEE,
    summary="Send a poll to the members of a group",
    example="askgroup {group} Where do we meet? Monday, Tuesday, Friday",
    params=(GROUP_PARAM, QUESTION_PARAM, OPTIONS_PARAM, DEADLINE_PARAM, *POLL_SETTING_PARAMS, *REPEAT_PARAMS),
    title="New poll",
    hidden=True,
    submit="Start poll",
    form=_build_group_form,
    never_asks=True,
    requires=lambda ctx: check_may_poll_group(ctx, ctx.group()),
)
def ask_group(ctx: Context) -> Reply:
    question, options = read_question(ctx)
    return start_poll(ctx, question, options or list_yes_no_options(ctx), ctx.group())


def list_yes_no_options(ctx: Context) -> tuple[str, ...]:
    """Returns “Yes” and “No” in the sender's language, the options of a question that lists none."""
    return tuple(ctx.l10n.name("choice", key).capitalize() for key in (YES, NO))


def build_no_audience_refusal() -> Refusal:
    return Refusal(
        "There is no one else in this conversation.",
        remedy=phrase(
            "Ask your question in a channel that I have been added to: {command}",
            command=command_hint("poll"),
        ),
    )
