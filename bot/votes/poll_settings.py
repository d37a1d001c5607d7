"""The parameters with which an author says how a poll is answered, and the functions that read them."""

from collections.abc import Iterator

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.domain.refusal import Refusal, blame_parameter
from bot.domain.votes.quick_polls import MAX_PLACES, PollSettings
from bot.views import Text

SEVERAL_PARAM = Param(
    "several", Takes.FLAG, "Allow multiple answers", optional=True, keyword="--several", is_rare=True
)
LIMIT_PARAM = Param(
    "limit", Takes.WORD, "Maximum answers per person", optional=True, keyword="--limit", is_rare=True
)
ANONYMOUS_PARAM = Param(
    "anonymous", Takes.FLAG, "Hide voters’ names", optional=True, keyword="--anonymous", is_rare=True
)
ADDITIONS_PARAM = Param(
    "additions",
    Takes.FLAG,
    "Allow anyone to add options",
    optional=True,
    keyword="--add-options",
    is_rare=True,
)
PLACES_PARAM = Param(
    "places",
    Takes.WORD,
    "Places per option",
    optional=True,
    keyword="--places",
    hint="For rotas and sign-ups. Leave blank for no limit.",
    is_rare=True,
)
POLL_SETTING_PARAMS = (SEVERAL_PARAM, LIMIT_PARAM, PLACES_PARAM, ANONYMOUS_PARAM, ADDITIONS_PARAM)


def read_settings(ctx: Context, *, has_dates: bool) -> PollSettings:
    """Reads the settings. A limit decides whether a person may choose several options.

    Without one they may if the request says so, or if the poll looks for a date. A poll with places does not:
    its dates are shifts.
    """
    limit = _read_limit(ctx)
    places = read_places(ctx)
    is_meeting_poll = has_dates and not places  # With places, the dates are shifts to sign up for.
    allows_several = bool(ctx.text("several")) or is_meeting_poll
    return PollSettings(
        several=limit > 1 if limit else allows_several,
        most_choices=limit if limit > 1 else None,
        anonymous=bool(ctx.text("anonymous")),
        allows_additions=bool(ctx.text("additions")),
        places=places,
    )


@blame_parameter("limit")
def _read_limit(ctx: Context) -> int:
    """Returns how many options one person may choose, or 0 if the request does not say."""
    if "limit" in ctx.values and not ctx.number("limit"):
        raise Refusal("The limit must be a number of 1 or more.")
    return ctx.number("limit")


@blame_parameter("places")
def read_places(ctx: Context) -> int | None:
    """Returns how many people can choose each option, or None if the request does not say."""
    if "places" not in ctx.values:
        return None
    if not 1 <= ctx.number("places") <= MAX_PLACES:
        raise Refusal("The number of places must be between 1 and {most}.", most=MAX_PLACES)
    return ctx.number("places")


def render_settings(ctx: Context, settings: PollSettings, option_count: int) -> Iterator[Text]:
    """Yields the lines of a preview that say how the poll is answered."""
    if limit := settings.find_choice_limit(option_count):
        yield ctx.muted("Choose up to {most}", most=limit)
    elif settings.several:
        yield ctx.muted("Allow multiple answers")
    if settings.places:
        yield ctx.muted("Places per option: {places}", places=settings.places)
    yield ctx.muted("Names are hidden") if settings.anonymous else ctx.muted("Names are visible")
    if settings.allows_additions:
        yield ctx.muted("Allow anyone to add options")


def build_settings_values(settings: PollSettings) -> dict[str, str]:
    """Returns the values of a form from which `read_settings` reads these settings again."""
    flags = {
        SEVERAL_PARAM: settings.several,
        ANONYMOUS_PARAM: settings.anonymous,
        ADDITIONS_PARAM: settings.allows_additions,
    }
    return {
        **{param.name: param.keyword for param, is_set in flags.items() if is_set},
        LIMIT_PARAM.name: str(settings.most_choices or ""),
        PLACES_PARAM.name: str(settings.places or ""),
    }
