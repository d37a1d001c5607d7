"""Finds the variants of a vote profile, so that the vote form does not have to list them.

The variants of a `Profile` differ from it only in what the form asks anyway: whether the vote is secret, and
whether it has options.
"""

from collections.abc import Sequence
from dataclasses import replace

from bot.domain.profiles import Kind, Profile, Secrecy
from bot.domain.votes.drafts import choose_profile, is_secret, takes_options


def choose_variant(
    profile: Profile, profiles: Sequence[Profile], *, has_options: bool, wants_secrecy: bool
) -> Profile:
    """Returns `profile`, or a variant of it if it lacks the options or the secrecy that the form asks for."""
    has_options = has_options or takes_options(profile)
    wants_secrecy = wants_secrecy or is_secret(profile)
    if (has_options, wants_secrecy) == (takes_options(profile), is_secret(profile)):
        return profile
    variants = (other for other in profiles if _normalise_profile(other) == _normalise_profile(profile))
    return choose_profile(variants, has_options=has_options, wants_secrecy=wants_secrecy) or profile


def drop_variants(profiles: Sequence[Profile], kept_name: str) -> list[Profile]:
    """Returns the profiles without those that are a variant of another.

    The profile called `kept_name`, which is the one already chosen in the form, always stays.
    """
    variant_slugs = set()
    for base in profiles:
        for has_options, wants_secrecy in ((True, False), (False, True), (True, True)):
            variant = choose_variant(base, profiles, has_options=has_options, wants_secrecy=wants_secrecy)
            if variant is not base:
                variant_slugs.add(variant.slug)
    return [
        profile for profile in profiles if profile.slug not in variant_slugs or profile.has_name(kept_name)
    ]


def _normalise_profile(profile: Profile) -> Profile:
    """Resets the settings in which variants may differ, so that variants compare equal.

    That includes what follows from secrecy and options: only a non-secret ballot can be entered in the room,
    and only a yes-or-no vote has a tie-break.
    """
    # A plurality vote (“choose one option”) is the variant with options of a motion (“yes or no”).
    kind = Kind.MOTION if profile.kind is Kind.PLURALITY else profile.kind
    return replace(
        profile, slug="", names=(), kind=kind, secrecy=Secrecy.OPEN, entered_in_room=False, tie_break=False
    )
