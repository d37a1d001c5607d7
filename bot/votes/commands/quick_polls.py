"""Commands to ask a quick poll, or to draft a straw poll of a group's organisations."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from bot.commands.command import Param, Takes
from bot.commands.context import DUPLICATE_WINDOW, Context
from bot.commands.forms import build_form, open_form
from bot.commands.params import GROUP_PARAM
from bot.commands.registry import Router
from bot.domain.community import GroupKind
from bot.domain.counting.motion import NO, YES
from bot.domain.expecting import expect
from bot.domain.groups.groups import ACTIVE_STATES, Group, require_active
from bot.domain.instants import parse_instant
from bot.domain.policy import Action, Target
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
from bot.domain.votes.rule import draft_rule
from bot.phrases import gettext_noop
from bot.requests import Args, Reply
from bot.views import Button, Form
from bot.votes.cards.draft_forms import build_poll_form
from bot.votes.closing import void_vote
from bot.votes.commands.motions import (
    CLOSES,
    OPTIONS,
    QUESTION,
    check_question,
    is_group_asked_about,
    read_question,
    refuse_unable,
)
from bot.votes.date_options import are_dates, are_days, list_starts, write_instants
from bot.votes.drafting import accept_as_draft, create_draft, list_drafts, preview_draft
from bot.votes.new_votes import list_askable_groups, list_profiles
from bot.votes.options import build_options, limit_to_one_answer
from bot.votes.poll_posting import post_poll, say_seen_here, show_posted_poll
from bot.votes.poll_wording import is_yes_no_question

router = Router()


def ask_people(ctx: Context, question: str, options: Sequence[str], group: Group | None = None) -> Reply:
    """Asks the people of this conversation, or those of a group."""
    if group:
        check_may_ask(ctx, group)
    dates = write_instants(ctx, options)
    with blame_parameter("options"):
        checked = check_options(dates or options)
    here, group_id = find_conversation(ctx), group.id if group else None
    limit = _read_limit(ctx)
    several = limit > 1 if limit else bool(ctx.text("several")) or are_dates(ctx, options)
    most_choices = limit if limit > 1 else None
    anonymous = bool(ctx.text("anonymous"))
    allows_additions = bool(ctx.text("additions"))
    closes_at = read_close(ctx, options)
    for earlier in list_just_asked(ctx):
        content = (earlier.question, earlier.options, earlier.group_id, earlier.conversation_id)
        flags = (earlier.several, earlier.most_choices, earlier.anonymous, earlier.allows_additions)
        has_flags = flags == (several, most_choices, anonymous, allows_additions)
        is_alike = has_flags and abs(closes_at - earlier.closes_at) <= DUPLICATE_WINDOW
        if is_alike and ctx.can_be_duplicate(earlier.via) and content == (question, checked, group_id, here):
            return show_posted_poll(ctx, earlier)
    poll = ctx.tx.quick_polls.add(
        ctx.member.id,
        question,
        checked,
        closes_at,
        conversation_id=here,
        several=several,
        most_choices=most_choices,
        anonymous=anonymous,
        allows_additions=allows_additions,
        dates=bool(dates),
        group_id=group_id,
        via=ctx.token_name,
    )
    _keep_wording(ctx, poll, options)
    return post_poll(ctx, poll)


def _keep_wording(ctx: Context, poll: QuickPoll, options: Sequence[str]) -> None:
    """Makes the button of a preview send the same poll. `options` are as they were typed."""
    if is_group_asked_about(ctx, ctx.text("question")):
        ctx.pinned_values["group"] = ctx.raw_values["group"]  # it is also the first word of the question
    else:
        ctx.pinned_values |= {"question": poll.question, "options": "\n".join(options)}


def list_just_asked(ctx: Context) -> list[QuickPoll]:
    """The sender's open polls that a repeated request may have made."""
    asked = ctx.tx.quick_polls.list_by_asker(ctx.member.id, ctx.now - DUPLICATE_WINDOW)
    return [poll for poll in asked if poll.is_open(ctx.now)]


@blame_parameter("limit")
def _read_limit(ctx: Context) -> int:
    """How many options one person may choose; 0 if the request does not say."""
    if "limit" in ctx.values and not ctx.number("limit"):
        raise Refusal("The limit must be a number of 1 or more.")
    return ctx.number("limit")


@blame_parameter("group")
def check_may_ask(ctx: Context, group: Group) -> None:
    if group in list_askable_groups(ctx.tx, ctx.actor):
        return
    require_active(group, ctx.language)
    raise Refusal(
        "You are not a member of {group}.",
        group=group,
        remedy="You can only send polls to groups that you belong to.",
    ).offer("See groups", "groups")


def find_conversation(ctx: Context) -> int:
    return expect(ctx.tx.conversations.get(ctx.request.conversation)).id


@blame_parameter("closes")
def read_close(ctx: Context, options: Sequence[str]) -> datetime:
    words = ctx.text("closes")
    if not words:
        return choose_poll_deadline(ctx.now, list_starts(ctx, options))
    closes_at = parse_instant(words, ctx.now, ctx.member.zone)
    if not MIN_POLL_DURATION <= closes_at - ctx.now <= MAX_POLL_DURATION:
        raise Refusal(
            "A poll must last between 1 minute and {days} days.",
            days=MAX_POLL_DURATION.days,
            remedy="Choose a different deadline.",
        )
    return closes_at


def _is_led_by_reader(ctx: Context, group: Group) -> bool:
    return group.kind is not GroupKind.PLENARY and ctx.may_run_group(group.id)


SEVERAL = Param(
    "several", Takes.FLAG, "Allow multiple answers", optional=True, keyword="--several", is_rare=True
)
LIMIT = Param(
    "limit", Takes.WORD, "Maximum answers per person", optional=True, keyword="--limit", is_rare=True
)
ANONYMOUS = Param(
    "anonymous", Takes.FLAG, "Hide voters’ names", optional=True, keyword="--anonymous", is_rare=True
)
ADDITIONS = Param(
    "additions",
    Takes.FLAG,
    "Allow anyone to add options",
    optional=True,
    keyword="--add-options",
    is_rare=True,
)
SETTINGS = (SEVERAL, LIMIT, ANONYMOUS, ADDITIONS)


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """The form for the people of this conversation, or for a straw poll if it has a group."""
    if not values.get("group"):
        command = replace(ctx.command, params=(QUESTION, OPTIONS, CLOSES, *SETTINGS))
        is_shared = not ctx.request.conversation.personal
        return build_form(ctx, command, values, (say_seen_here(ctx),) if is_shared else ())
    options = replace(OPTIONS, optional=not values.get("question"))
    flags = (flag for flag in SETTINGS if values.get(flag.name))
    command = replace(
        ctx.command, params=(GROUP_PARAM, QUESTION, options, CLOSES, *flags), submit=gettext_noop("Preview")
    )
    return build_form(ctx, command, values)


def _require_askable_group(ctx: Context) -> None:
    ctx.authorise(Action.BASICS)
    group = ctx.optional_group()
    if group is None:
        return
    has_straw_polls = any(profile.straw for profile in list_profiles(ctx.tx, group))
    if has_straw_polls and not ctx.request.token and not _asks_as_member(ctx, group):
        ctx.authorise(Action.DRAFT_GROUP_VOTE, Target(group_id=group.id))
        require_active(group, ctx.language)
    else:
        check_may_ask(ctx, group)


@router.command(
    "poll",
    Action.BASICS,
    Action.DRAFT_GROUP_VOTE,
    summary="Start an informal, non-binding poll in this conversation",
    example="poll Where do we meet? Monday, Tuesday, Friday",
    params=(
        replace(GROUP_PARAM, optional=True),
        replace(QUESTION, optional=True),
        OPTIONS,
        CLOSES,
        *SETTINGS,
    ),
    title="New poll",
    submit="Start poll",
    form=_build_form,
    never_asks=True,
    requires=_require_askable_group,
)
def poll(ctx: Context) -> Reply:
    """Asks the people of this conversation at once, or drafts a straw poll of a group's organisations."""
    if ctx.request.token:
        return _ask_for_token(ctx)
    group = ctx.optional_group() or _find_group_asked_here(ctx)
    if group and _looks_for_date(ctx):
        return ask_people(ctx, *read_question(ctx), group if _is_led_by_reader(ctx, group) else None)
    profile = next((p for p in list_profiles(ctx.tx, group) if p.straw), None) if group else None
    if group and profile and _fits_flags(ctx, profile) and not _asks_as_member(ctx, group):
        ctx.authorise(Action.DRAFT_GROUP_VOTE, Target(group_id=group.id))
    elif group is not None or ctx.request.conversation.personal:
        return _choose_group(ctx, group)
    typed = {**ctx.raw_values, "group": group.slug if group else ""}
    if not ctx.text("question"):
        return Reply(open_form(ctx, typed))
    question, options = read_question(ctx)
    if group is None or profile is None:
        return ask_people(ctx, question, options or name_yes_no(ctx))
    refuse_unable(ctx, group, profile)
    if not options and is_yes_no_question(question, ctx.l10n.vocabulary):
        options = name_yes_no(ctx)
    if not options:
        return Reply(open_form(ctx, {**typed, "question": question}))
    rule = draft_rule(profile, ((ctx.language, question),), build_options(ctx, profile, options))
    rule = rule if ctx.text("several") else limit_to_one_answer(ctx, rule)
    accept_as_draft(ctx)
    draft = create_draft(ctx, group, profile, rule)
    instead = _offer_quick_poll(ctx, group, question, options)
    prefers_poll = are_days(ctx, options) and not are_dates(ctx, options)  # dates get here only on purpose
    return preview_draft(ctx, draft, profile, instead, prefers_other=prefers_poll)


def _ask_for_token(ctx: Context) -> Reply:
    """A token asks the group's people. Its question and its options are never split or merged."""
    options = ctx.text("options").splitlines() or name_yes_no(ctx)
    with blame_parameter("options"):
        if has_duplicate_options(write_instants(ctx, options) or options):
            raise Refusal("Two options are the same.")
    return ask_people(ctx, check_question(ctx), options, ctx.group())


def _looks_for_date(ctx: Context) -> bool:
    """Whether a lead offers dates, and does not name the group whose organisations should choose."""
    if not ctx.text("question"):
        return False
    if group := ctx.optional_group():
        is_in_question = is_group_asked_about(ctx, ctx.text("question"))  # “Training call?”
        if not (is_in_question and _is_led_by_reader(ctx, group)):
            return False
    return are_dates(ctx, read_question(ctx)[1])


def _offer_quick_poll(ctx: Context, group: Group, question: str, options: Sequence[str]) -> list[Button]:
    """The button that asks the group's people in place of a draft, if a button can hold the words."""
    settings = {p.name: ctx.text(p.name) for p in (CLOSES, *SETTINGS) if ctx.text(p.name)}
    values = {"group": group.slug, "question": question, "options": "\n".join(options), **settings}
    if sum(map(len, values.values())) > MAX_BUTTON_ARGUMENT_LENGTH:
        return []
    return [ctx.button("Poll the whole group", "askgroup", *Args.from_form(values).to_button())]


def _build_group_form(ctx: Context, values: Mapping[str, str]) -> Form:
    groups = list_askable_groups(ctx.tx, ctx.actor)
    if not groups:
        raise build_alone_refusal()
    return build_poll_form(groups, values, ctx.l10n)


@router.command(
    "askgroup",
    Action.SEE,
    summary="Send a poll to the members of a group",
    example="askgroup {group} Where do we meet? Monday, Tuesday, Friday",
    params=(GROUP_PARAM, QUESTION, OPTIONS, CLOSES, *SETTINGS),
    title="New poll",
    hidden=True,
    submit="Start poll",
    form=_build_group_form,
    never_asks=True,
    requires=lambda ctx: check_may_ask(ctx, ctx.group()),
)
def ask_group(ctx: Context) -> Reply:
    group = ctx.group()
    question, options = read_question(ctx)
    for draft in list_drafts(ctx.tx, ctx.actor):
        if draft.rule.straw and draft.group_id == group.id and question in dict(draft.rule.question).values():
            void_vote(ctx.tx, draft, ctx.after_vote, ctx.member.id, "")  # the poll takes its place
    return ask_people(ctx, question, options or name_yes_no(ctx), group)


def name_yes_no(ctx: Context) -> tuple[str, ...]:
    """The options of a question that names none."""
    return tuple(ctx.l10n.name("choice", key).capitalize() for key in (YES, NO))


def _find_group_asked_here(ctx: Context) -> Group | None:
    """The group of this channel, if the reader may poll it. A lead's private question is for their group."""
    if ctx.request.conversation.personal:
        groups = ctx.tx.groups.all() if ctx.text("question") else ()
        own = [group for group in groups if _may_draft_straw_poll(ctx, group)]
        return own[0] if len(own) == 1 else None
    followed = ctx.followed_group()
    return followed if followed and _may_draft_straw_poll(ctx, followed) else None


def _may_draft_straw_poll(ctx: Context, group: Group) -> bool:
    if group.state not in ACTIVE_STATES or not ctx.is_allowed(
        Action.DRAFT_GROUP_VOTE, Target(group_id=group.id)
    ):
        return False
    return any(profile.straw for profile in list_profiles(ctx.tx, group))


def _fits_flags(ctx: Context, straw: Profile) -> bool:
    """Whether a straw poll under these rules does what the flags ask for. A quick poll always does."""
    if ctx.text("limit") or ctx.text("additions"):
        return False
    if ctx.text("anonymous") and straw.secrecy is Secrecy.OPEN:
        return False
    return not ctx.text("several") or straw.kind is Kind.APPROVAL


def _asks_as_member(ctx: Context, group: Group) -> bool:
    """Whether the reader may ask the people of a group, but not its organisations."""
    may_draft = ctx.is_allowed(Action.DRAFT_GROUP_VOTE, Target(group_id=group.id))
    return not may_draft and group in list_askable_groups(ctx.tx, ctx.actor)


def _choose_group(ctx: Context, group: Group | None) -> Reply:
    """In private nobody else could answer, so the reader chooses whom to ask."""
    groups = list_askable_groups(ctx.tx, ctx.actor)
    if not groups:
        raise build_alone_refusal()
    question, options = read_question(ctx)
    fields = {**ctx.raw_values, "question": question, "options": "\n".join(options)}
    if group:
        check_may_ask(ctx, group)
        fields["group"] = group.slug
    return Reply(build_poll_form(groups, fields, ctx.l10n))


def build_alone_refusal() -> Refusal:
    return Refusal(
        "There is no one else in this conversation.",
        remedy=phrase(
            "Ask your question in a channel that I have been added to: {command}",
            command=command_hint("poll"),
        ),
    )
