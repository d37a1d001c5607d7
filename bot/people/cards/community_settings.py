"""Describes a community's meeting day, reminders and usual voting rules in the reader's language.

The usual rules are those of the plenary's first profile. The community's `calendar` has the recurrence `rule`
of its meetings, their `first` day and their start time (`at`). A rhythm is a named interval, such as weekly.
"""

from collections.abc import Sequence
from datetime import date, timedelta

from bot.domain.community import CalendarRule, Community, Setting, choose_name
from bot.domain.meetings.meeting_days import read_meeting_days
from bot.domain.meetings.proxies import ProxyRule
from bot.domain.profiles import Roll
from bot.domain.rhythms import LAST_IN_MONTH, WEEKS_BY_RHYTHM
from bot.domain.settings import collect_periods, reminds_on_day_before
from bot.facts.rhythms import describe_days
from bot.facts.votes import list_plenary_units
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Spans, Strong, Text, join_sentences
from bot.votes.cards.rule_descriptions import describe_quorum

SETTING_LABELS = {
    Setting.RULE: gettext_noop("Meeting day"),
    Setting.FIRST: gettext_noop("Meeting day"),
    Setting.AT: gettext_noop("Start time"),
    Setting.LASTS: gettext_noop("Duration"),
    Setting.PLACE: gettext_noop("Usual location"),
    Setting.LINK: gettext_noop("Usual meeting link"),
    Setting.NOTICE: gettext_noop("When to send the invitation"),
    Setting.REPORTS: gettext_noop("Reports are due"),
    Setting.BRIEFING: gettext_noop("When to send the briefing"),
    Setting.DAY_BEFORE: gettext_noop("Reminder the day before"),
    Setting.QUORUM: gettext_noop("Quorum"),
    Setting.OPEN_FOR: gettext_noop("Voting period (days)"),
    Setting.PROXIES: gettext_noop("Proxies that one member may hold"),
    Setting.PROXIES_IN_QUORUM: gettext_noop("Proxies count towards the quorum"),
}
_NTH_WEEKDAY_TEXTS = {
    1: gettext_noop("on the first {weekday}"),
    2: gettext_noop("on the second {weekday}"),
    3: gettext_noop("on the third {weekday}"),
    4: gettext_noop("on the fourth {weekday}"),
    LAST_IN_MONTH: gettext_noop("on the last {weekday}"),
}
_MAX_PROFILES_NAMED = 3
_RHYTHM_BY_WEEKS = {weeks: rhythm for rhythm, weeks in WEEKS_BY_RHYTHM.items()}


def format_setting_label(setting: Setting, l10n: Localizer) -> str:
    return l10n.words(SETTING_LABELS[setting])


def format_months(months: Sequence[int], l10n: Localizer) -> str:
    *others, last = (l10n.month(date.min.replace(month=month)) for month in months)
    return l10n.words("{months} and {month}", months=", ".join(others), month=last) if others else last


def describe_meeting_days(calendar: CalendarRule, l10n: Localizer) -> str:
    """Describes on which days the community meets: “on the second Tuesday of each month”."""
    days = read_meeting_days(calendar.rule)
    if days is None:  # the rule is none of the simple ones below
        return l10n.words("on the dates listed in the community’s configuration file")
    if days.weeks:  # every week or every few weeks, rather than by month
        return describe_days(_RHYTHM_BY_WEEKS[days.weeks], calendar.first, l10n)
    day = l10n.words(_NTH_WEEKDAY_TEXTS[days.week_of_month], weekday=l10n.vocabulary.weekdays[days.weekday])
    if days.months:
        return l10n.words("{day} in {months}", day=day, months=format_months(days.months, l10n))
    return l10n.words("{day} of each month", day=day)


def describe_new_meeting_day(community: Community, l10n: Localizer) -> str:
    """Returns the headline that announces a changed meeting day."""
    calendar = community.calendar
    if calendar is None:
        return l10n.words("We no longer meet regularly")
    if read_meeting_days(calendar.rule) is None:
        return l10n.words("Our meeting dates have changed")
    hour = l10n.hour(calendar.at, calendar.zone)
    return l10n.words("We now meet {days} at {hour}", days=describe_meeting_days(calendar, l10n), hour=hour)


def describe_meeting_schedule(community: Community, l10n: Localizer) -> str:
    """Describes the days, time and location of the regular meetings."""
    calendar = community.calendar
    if calendar is None:
        return l10n.words("No regular schedule")
    facts = (describe_meeting_days(calendar, l10n), l10n.hour(calendar.at, calendar.zone), calendar.place)
    return ", ".join(filter(None, facts))


def format_period(period: timedelta, l10n: Localizer) -> str:
    """Formats a period in days, as the forms do, unless it is not a whole number of days."""
    if period % timedelta(days=1):
        return l10n.length(period)
    return l10n.count_words("{count} day", "{count} days", period.days)


def describe_reminders(community: Community, l10n: Localizer) -> str:
    times = _describe_lead_times(community, l10n)
    if reminds_on_day_before(community):
        return l10n.words("{times}, with a reminder the day before", times=times)
    return l10n.words("{times}, with no reminder the day before", times=times)


def _describe_lead_times(community: Community, l10n: Localizer) -> str:
    """Describes how long before a meeting the invitation and briefing are sent, and reports are due."""
    periods = {key: format_period(period, l10n) for key, period in collect_periods(community).items()}
    values = {"reports": periods[Setting.REPORTS], "briefing": periods[Setting.BRIEFING]}
    if Setting.NOTICE not in periods:
        return l10n.words(
            "reports are due {reports} before the meeting, and the briefing is sent "
            "{briefing} before the meeting",
            **values,
        )
    return l10n.words(
        "invitation sent {notice} before the meeting, reports due {reports} before, briefing "
        "sent {briefing} before",
        notice=periods[Setting.NOTICE],
        **values,
    )


def count_voters(tx: Transaction) -> int:
    """Returns the number of voters in the plenary, or 0 if that depends on who signs up for a meeting."""
    return 0 if tx.community.needs_sign_up else len(list_plenary_units(tx, Roll.EVERYBODY, None))


def describe_voting_rules(tx: Transaction, l10n: Localizer) -> Spans:
    """Describes the rules of the plenary's usual vote.

    It also names the types of vote with a different quorum.
    """
    usual, *others = tx.community.plenary_profiles
    differing_names = [
        choose_name(profile.names, l10n.language) for profile in others if profile.quorum != usual.quorum
    ]
    names = l10n.join_some(differing_names[:_MAX_PROFILES_NAMED], len(differing_names))
    return join_sentences(
        l10n.say("Votes stay open for {time}.", time=format_period(usual.window, l10n)),
        l10n.phrase(describe_quorum(usual.quorum, count_voters(tx))),
        l10n.say("These types of vote have a different quorum: {names}.", names=names) if names else (),
    )


def describe_proxy_rule(rule: ProxyRule, l10n: Localizer) -> Spans:
    if not rule.per_holder:
        return l10n.say("Members cannot vote for each other.")
    return join_sentences(
        l10n.count(
            "At a meeting, a member can vote for {count} other member.",
            "At a meeting, a member can vote for up to {count} other members.",
            rule.per_holder,
        ),
        l10n.say("Proxies count towards the quorum.")
        if rule.counts_for_quorum
        else l10n.say("Proxies do not count towards the quorum."),
    )


def has_club_votes(tx: Transaction) -> bool:
    """Whether this is a community of people (a club) whose plenary holds votes."""
    return tx.community.is_club and bool(tx.community.plenary_profiles)


def render_overview(tx: Transaction, l10n: Localizer) -> list[Text]:
    lines: dict[str, Spans] = {
        l10n.words("Meetings"): (describe_meeting_schedule(tx.community, l10n),),
        l10n.words("Reminders"): (describe_reminders(tx.community, l10n),),
    }
    if has_club_votes(tx):
        lines[l10n.words("Votes")] = describe_voting_rules(tx, l10n)
        lines[l10n.words("Proxies")] = describe_proxy_rule(tx.community.proxies, l10n)
    return [l10n.paragraph(Strong(label), l10n.words(": "), *value) for label, value in lines.items()]
