"""The command with which a club's secretary allows proxies, and sets their rules."""

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import open_form, read_option
from bot.commands.registry import Router
from bot.domain.community import Setting
from bot.domain.meetings.proxies import MAX_PROXIES_PER_HOLDER, SUGGESTED_PROXIES_PER_HOLDER
from bot.domain.policy import Action
from bot.domain.settings import describe_settings
from bot.home.commands.community_settings import require_club_votes, save_settings, show_settings_overview
from bot.people.cards.community_settings import SETTING_LABELS, describe_proxy_rule
from bot.requests import Reply

router = Router()


def _list_limits(ctx: Context) -> list[tuple[str, str]]:
    labels = {number: str(number) for number in range(1, MAX_PROXIES_PER_HOLDER + 1)}
    labels[SUGGESTED_PROXIES_PER_HOLDER] = ctx.l10n.words(
        "{number} (suggested)", number=SUGGESTED_PROXIES_PER_HOLDER
    )
    return [*((str(number), label) for number, label in labels.items()), ("0", ctx.l10n.words("No proxies"))]


_PARAMS = {
    Setting.PROXIES: Param(
        Setting.PROXIES.key,
        Takes.WORD,
        SETTING_LABELS[Setting.PROXIES],
        optional=True,
        hint="Allow proxies only if your own rules do.",
        options=_list_limits,
    ),
    Setting.PROXIES_IN_QUORUM: Param(
        Setting.PROXIES_IN_QUORUM.key,
        Takes.WORD,
        SETTING_LABELS[Setting.PROXIES_IN_QUORUM],
        optional=True,
        options=lambda ctx: [("yes", ctx.l10n.words("Yes")), ("no", ctx.l10n.words("No"))],
    ),
}


def _read_saved(ctx: Context) -> StoredValues:
    ctx.authorise(Action.ADMINISTER)
    values = describe_settings(ctx.tx.community)
    return StoredValues({setting.key: values[setting] for setting in _PARAMS})


@router.command(
    "set-proxies",
    Action.ADMINISTER,
    summary="Set whether members can vote for each other at meetings",
    example="set-proxies 2",
    params=tuple(_PARAMS.values()),
    title="Proxies",
    submit="Preview",
    hidden=True,
    requires=require_club_votes,
    stored=_read_saved,
)
def set_proxies(ctx: Context) -> Reply:
    if not ctx.values:
        return Reply(open_form(ctx, ctx.raw_values))
    requested = {
        setting: read_option(ctx, param) for setting, param in _PARAMS.items() if ctx.text(param.name)
    }
    if not save_settings(ctx, requested):
        return show_settings_overview(ctx, ctx.l10n.words("No changes were made"))
    ctx.confirm(
        ctx.l10n.words("Change the voting rules?"),
        ctx.l10n.paragraph(*describe_proxy_rule(ctx.tx.community.proxies, ctx.l10n)),
        ctx.muted("Votes that are already open will keep their current rules."),
        yes=ctx.l10n.words("Change rules"),
    )
    return show_settings_overview(ctx, ctx.l10n.words("Settings saved"))
