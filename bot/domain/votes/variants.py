"""Profiles that differ only in what the vote form asks anyway: whether a vote is secret or has options."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.domain.profiles import Kind, Profile, Secrecy
from bot.domain.votes.drafts import choose_profile, is_secret, takes_options


def choose_variant(named: Profile, possible: Sequence[Profile], *, options: bool, secret: bool) -> Profile:
    """The named profile, or its variant if it lacks the options or the secrecy that the form asks for."""
    options = options or takes_options(named)
    secret = secret or is_secret(named)
    if (options, secret) == (takes_options(named), is_secret(named)):
        return named
    family = (one for one in possible if _drop_answers(one) == _drop_answers(named))
    return choose_profile(family, options=options, secret=secret) or named


def drop_variants(profiles: Sequence[Profile], kept: str) -> list[Profile]:
    """Leaves out the profiles that the form reaches from another one, except the one called `kept`."""
    reached = {
        variant.slug
        for plain in profiles
        for options, secret in ((True, False), (False, True), (True, True))
        if (variant := choose_variant(plain, profiles, options=options, secret=secret)) is not plain
    }
    return [one for one in profiles if one.slug not in reached or one.is_called(kept)]


def _drop_answers(profile: Profile) -> Profile:
    """Also drops what follows from them: only an open ballot is entered, only yes or no has a tie break."""
    kind = Kind.MOTION if profile.kind is Kind.PLURALITY else profile.kind
    return replace(
        profile, slug="", names=(), kind=kind, secrecy=Secrecy.OPEN, entered_in_room=False, tie_break=False
    )
