"""What follows if the file or a secretary changes the meeting day, its deadlines or the voting rules."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Self

from bot.domain.community import Community, Setting, choose_name
from bot.domain.keys import join_key
from bot.domain.meetings.meetings import Phase, schedule_phases
from bot.domain.policy import Action
from bot.domain.profiles import Profile
from bot.domain.settings import Settings, describe_settings, list_open_for_profiles
from bot.domain.spelling import hash_text
from bot.domain.votes.votes import VoteState
from bot.facts.changes import Facts, find_outdated_facts
from bot.facts.prompts import NEWS_LIFETIME, list_secretary_ids
from bot.notifications.audience import list_community_member_ids
from bot.notifications.changes import ChangeNotice
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience, Position, Redraw
from bot.people.cards import community_settings as cards
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Card, Style, Text

_DAY = "meeting day"
_VOTES = "usual vote"
_MOST_DRAFTS = 10_000


def _collect_facts(community: Community) -> Facts:
    """The meeting day, the usual rules for votes, and the other rules of each profile by its slug."""
    values = describe_settings(community)
    zone = community.calendar.zone if community.calendar else ""
    return {
        _DAY: f"{values[Setting.RULE]} {values[Setting.AT]} {zone}",
        _VOTES: f"{values[Setting.QUORUM]} {values[Setting.OPEN_FOR]}",
        **{profile.slug: _hash_own_rules(community, profile) for profile in community.profiles},
    }


def _hash_own_rules(community: Community, profile: Profile) -> str:
    plenary = community.plenary_profiles
    timed = list_open_for_profiles(community)
    quorum = None if profile in plenary and profile.quorum == plenary[0].quorum else profile.quorum
    window = None if profile in timed and profile.window == timed[0].window else profile.window
    rules = (quorum, window, profile.threshold, profile.secrecy, profile.kind, profile.body, profile.roll)
    return hash_text(repr(rules))[:12]


class CommunityRulesChanged(ChangeNotice):
    """Tells everybody of a new meeting day or of new rules for votes."""

    name = "new-rules"
    reason = gettext_noop("Everyone will be notified if the meeting day or the voting rules change.")
    redraw = Redraw.BUTTONS_ONLY
    position = Position.FIRST

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        changed = find_outdated_facts(self.previous_facts, _collect_facts(tx.community))
        votes = list(_render_votes(tx, changed, l10n))
        if votes:
            votes.append(l10n.text("Votes that are already open will keep their current rules.", Style.MUTED))
        if _DAY not in changed:
            return l10n.card(l10n.words("New voting rules"), *votes) if votes else None
        meeting = next((one for one in tx.meetings.upcoming() if one.starts_at > tx.now), None)
        new_day = cards.name_new_day(tx.community, l10n)
        return l10n.card(
            l10n.words("New meeting day and voting rules") if votes else new_day,
            l10n.paragraph(f"{new_day}.") if votes else None,
            l10n.text("The next meeting is on {at}.", at=meeting.starts_at) if meeting else None,
            *votes,
            l10n.button("Meetings", "meetings"),
        )


def _render_votes(tx: Transaction, changed: Facts, l10n: Localizer) -> Iterator[Text]:
    if _VOTES in changed and tx.community.plenary_profiles:
        yield l10n.paragraph(*cards.say_votes(tx, l10n))
    names = [choose_name(one.names, l10n.language) for one in tx.community.profiles if one.slug in changed]
    if names:
        yield l10n.text(
            "The rules have changed for these types of vote: {names}. "
            "Each vote shows the rules that apply to it.",
            names=", ".join(names),
        )


class SettingsOverruled(Notification):
    """Tells the secretariat that the community file has replaced values that were set in chat."""

    name = "settings-lost"
    audience = Audience(right=Action.ADMINISTER)
    redraw = Redraw.BUTTONS_ONLY

    settings: tuple[Setting, ...]

    def render(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        names = dict.fromkeys(cards.name_setting(one, l10n) for one in Setting if one in self.settings)
        return l10n.card(
            l10n.words("The community’s configuration file has overridden a setting"),
            l10n.text(
                "The community’s configuration file was edited and now overrides these settings: {names}",
                names=" · ".join(names),
            ),
            *cards.render_overview(ctx.tx, l10n),
            l10n.button("Settings", "settings"),
        )

    def dump(self) -> tuple[int, str]:
        return 0, " ".join(self.settings)

    @classmethod
    def load(cls, _subject_id: int, data: str) -> Self:
        known = {one.value for one in Setting}
        return cls(tuple(Setting(key) for key in data.split() if key in known))


def follow_new_rules(tx: Transaction, before: Community) -> None:
    _update_drafts(tx, before)
    _keep_near_deadlines(tx, before)
    _take_back_reminders(tx, before)
    facts = _collect_facts(tx.community)
    known = _collect_facts(before)
    heard = {name: known.get(name, value) for name, value in facts.items()}  # a new profile changes no rule
    CommunityRulesChanged.send_change(
        tx, 0, heard, facts, list_community_member_ids(tx), tx.now + NEWS_LIFETIME
    )


def _update_drafts(tx: Transaction, before: Community) -> None:
    """A vote that has not opened yet gets the new quorum."""
    for vote in tx.votes.list_in_state(states=(VoteState.DRAFT, VoteState.SCHEDULED), limit=_MOST_DRAFTS):
        old = before.find_profile(vote.rule.profile)
        new = tx.community.find_profile(vote.rule.profile)
        if old and new and old.quorum != new.quorum:
            tx.votes.set_rule(vote.id, replace(vote.rule, quorum=new.quorum))


def _keep_near_deadlines(tx: Transaction, before: Community) -> None:
    """A meeting keeps its deadlines if the change would move one into the past."""
    for meeting in tx.meetings.upcoming():
        own = tx.phases.of_meeting(meeting.id)
        old = schedule_phases(before.phases, meeting, own)
        new = schedule_phases(tx.community.phases, meeting, own)
        if any(new[phase] <= tx.now < old[phase] for phase in (Phase.PAPERS, Phase.FREEZE)):
            tx.phases.set(meeting.id, Phase.PAPERS, old[Phase.PAPERS])
            tx.phases.set(meeting.id, Phase.FREEZE, old[Phase.FREEZE])


def _take_back_reminders(tx: Transaction, before: Community) -> None:
    """Reminders enter the outbox an hour early. The next planning adds again those that still apply."""
    for rule in before.prompts:
        tx.deliveries.delete_not_yet_due(rule.about, key_prefix=join_key(rule.slug, ""))


def tell_lost_settings(tx: Transaction, lost: Settings) -> None:
    """Tells the secretaries of values from chat that no longer hold, unless the file says the same."""
    values = describe_settings(tx.community)
    keys = tuple(
        key for key, value in lost.items() if value != values[key] or key in tx.community.overridden_settings
    )
    if keys:
        SettingsOverruled(keys).send(tx, list_secretary_ids(tx), key=join_key(SettingsOverruled.name, tx.now))
