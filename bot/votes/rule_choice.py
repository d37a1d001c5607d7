"""Chooses the voting rules of a new vote from the request's values.

A request can name a `Profile`. Otherwise Plenary chooses one by whether the vote has options and whether it
must be secret. A `Rule` is made from a profile, and adds the question and options of one vote.
"""

from collections.abc import Sequence
from typing import NoReturn

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.domain.community import GroupKind, choose_name
from bot.domain.groups.groups import Group, require_active
from bot.domain.profiles import Profile
from bot.domain.refusal import Refusal, blame_parameter, phrase
from bot.domain.spelling import fold_text
from bot.domain.votes.drafts import choose_profile, is_secret, takes_options
from bot.domain.votes.rule import Rule, draft_rule
from bot.domain.votes.variants import choose_variant
from bot.facts.endorsements import select_offered_profiles
from bot.facts.hall import find_voting_meeting
from bot.phrases import gettext_noop
from bot.votes import new_votes
from bot.votes.options import build_options, limit_to_one_answer, read_seats
from bot.votes.question_params import read_question, read_question_strictly
from bot.votes.two_thirds import apply_two_thirds

SECRET_PARAM = Param("secret", Takes.FLAG, "Secret", optional=True, keyword="secret", is_common_word=True)
PROFILE_PARAM = Param("profile", Takes.WORD, "Rules", optional=True, keyword="as")
SEATS_PARAM = Param("seats", Takes.WORD, "Number of winners", optional=True, keyword="seats")


def read_rule(ctx: Context, group: Group, profile: Profile) -> Rule:
    """Builds a new vote's `Rule` from the profile and the request's values."""
    require_group_can_vote(ctx, group, profile)
    # `read_question` also finds options inside “Tea or coffee?”. The strict reading takes only a clear list.
    question, option_names = read_question(ctx) if takes_options(profile) else read_question_strictly(ctx)
    options = build_options(ctx, profile, option_names)
    rule = draft_rule(profile, ((ctx.language, question),), options, read_seats(ctx, profile))
    return apply_two_thirds(ctx, limit_to_one_answer(ctx, rule))


def build_voteless_refusal(ctx: Context, group: Group) -> Refusal:
    refusal = Refusal("{group} does not hold votes.", group=group.name_in(ctx.language))
    return refusal.offer("See groups", "groups")


def find_profile(ctx: Context, group: Group) -> Profile:
    """Returns the profile that the request names, or otherwise the one that fits its other values.

    Refuses if the group has no such profile.
    """
    profiles = new_votes.list_group_profiles(ctx.tx, group)
    has_named_values = bool(ctx.request.args.by_name)  # as from a form, and unlike a typed command
    if ctx.text("profile"):
        named_profile = _find_named_profile(ctx, group, profiles)
        # The form's menu leaves out a profile's variants, which differ from it only in options or secrecy.
        # The form's other answers therefore choose among these variants.
        if has_named_values:
            has_options, wants_secrecy = _read_preferences(ctx)
            named_profile = choose_variant(
                named_profile, profiles, has_options=has_options, wants_secrecy=wants_secrecy
            )
        return _check_secrecy(ctx, named_profile)
    if not profiles:
        raise build_voteless_refusal(ctx, group)
    default_profile = profiles[0]
    # The parameter `on` names an output or a mandate to endorse, which needs a profile for endorsements.
    if ctx.text("on") and has_named_values:
        endorsing_profile = next((profile for profile in profiles if profile.endorses), default_profile)
        return _check_secrecy(ctx, endorsing_profile)
    return _find_preferred_profile(ctx, group, profiles) or default_profile


def _find_preferred_profile(ctx: Context, group: Group, profiles: Sequence[Profile]) -> Profile | None:
    """Returns the profile that fits the request's options and secrecy, or None if the default will do.

    Refuses if the request needs options or secrecy, and no profile fits.
    """
    has_options, wants_secrecy = _read_preferences(ctx)
    # An empty field in a form is an answer too: the vote is not to be secret.
    has_answered_secrecy = "secret" in ctx.values or "secret" in ctx.request.args.fields
    if not has_options and not has_answered_secrecy:
        return None
    profile = new_votes.find_usual_profile(profiles, options=has_options, secret=wants_secrecy)
    if profile is None and (has_options or wants_secrecy):
        _refuse_combination(ctx, group)
    return profile


def find_room_profile(ctx: Context, profiles: Sequence[Profile]) -> Profile:
    """Returns the profile for a vote in the meeting room that fits the requested options and secrecy.

    Refuses if none of `profiles` fits.
    """
    has_options, wants_secrecy = _read_preferences(ctx)
    profile = choose_profile(profiles, has_options=has_options, wants_secrecy=wants_secrecy)
    return profile or _refuse_combination(ctx, ctx.tx.groups.plenary)


def _read_preferences(ctx: Context) -> tuple[bool, bool]:
    """Returns whether the vote has options, and whether it must be secret."""
    _, option_names = read_question_strictly(ctx)
    return bool(option_names), bool(ctx.text("secret"))


def _refuse_combination(ctx: Context, group: Group) -> NoReturn:
    """Raises the refusal for a group that has no profile for the requested options and secrecy."""
    has_options, wants_secrecy = _read_preferences(ctx)
    with blame_parameter("secret" if wants_secrecy else "options"):
        raise Refusal(
            _NO_PROFILE_MESSAGES[has_options, wants_secrecy],
            group=group.title_in(ctx.language),
            remedy="Choose a different type of vote, or ask the secretariat to add rules for this type.",
        )


_NO_PROFILE_MESSAGES = {
    (False, False): gettext_noop("{group} has no rules for yes/no votes."),
    (True, False): gettext_noop("{group} has no rules for multiple-choice votes."),
    (False, True): gettext_noop("{group} has no rules for secret yes/no votes."),
    (True, True): gettext_noop("{group} has no rules for secret multiple-choice votes."),
}
"""The key is whether the vote has options, and whether it must be secret."""


@blame_parameter("secret")
def _check_secrecy(ctx: Context, profile: Profile) -> Profile:
    """Returns the profile. Refuses if the sender wants a secret vote and the profile is not secret."""
    if ctx.text("secret") and not is_secret(profile):
        raise Refusal(
            "The “{profile}” rules do not allow a secret vote.",
            profile=choose_name(profile.names, ctx.language),
            remedy="Choose different rules, or remove the word “secret”.",
        )
    return profile


@blame_parameter("profile")
def _find_named_profile(ctx: Context, group: Group, profiles: Sequence[Profile]) -> Profile:
    wanted_name = fold_text(ctx.text("profile"))
    for profile in profiles:
        if profile.has_name(wanted_name):
            return profile
    offered_names = ", ".join(profile.slug for profile in select_offered_profiles(ctx.tx, profiles))
    raise Refusal(
        "{group} has no rules called “{profile}”.",
        group=group.name_in(ctx.language),
        profile=ctx.text("profile"),
        remedy=phrase(
            "Choose one of these: {names}. "
            "The secretariat can add more rules to the community’s configuration file.",
            names=offered_names or "—",
        ),
    )


@blame_parameter("group")
def require_group_can_vote(ctx: Context, group: Group, profile: Profile) -> None:
    """Refuses a draft if the group cannot vote at all, or not now."""
    # An information group never votes.
    if group.kind is GroupKind.INFORMATION:
        raise build_voteless_refusal(ctx, group)
    require_active(group, ctx.language)
    if profile.needs_meeting and find_voting_meeting(ctx.tx, profile) is None:
        raise Refusal(
            "This vote requires a meeting, but none is scheduled.",
            remedy="The secretariat needs to schedule a meeting first.",
        )
