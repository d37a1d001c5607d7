"""Applies a change of the meeting day, its deadlines or the voting rules, and notifies people of it.

The change comes from the community file or from a secretary. To see what has changed, the rules are reduced
to `Facts`, which map a name to a text that can be compared. The "usual" rules are the quorum and voting
period that a secretary can set for the plenary's votes.
"""

import json
from collections.abc import Iterator
from dataclasses import astuple, replace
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

_MEETING_DAY_FACT = "meeting day"
_USUAL_VOTE_FACT = "usual vote"
_PROXIES_FACT = "proxy rule"
_MAX_DRAFTS = 10_000


def _collect_facts(community: Community) -> Facts:
    """Returns the meeting day, the usual voting rules and, under each profile's slug, a hash of its rules."""
    values = describe_settings(community)
    zone = community.calendar.zone if community.calendar else ""
    return {
        # `RULE` is the meetings' recurrence rule, and `AT` their start time.
        _MEETING_DAY_FACT: f"{values[Setting.RULE]} {values[Setting.AT]} {zone}",
        # `OPEN_FOR` is the voting period.
        _USUAL_VOTE_FACT: f"{values[Setting.QUORUM]} {values[Setting.OPEN_FOR]}",
        _PROXIES_FACT: f"{values[Setting.PROXIES]} {values[Setting.PROXIES_IN_QUORUM]}",
        **{profile.slug: _hash_profile_rules(community, profile) for profile in community.profiles},
    }


def _hash_profile_rules(community: Community, profile: Profile) -> str:
    """Hashes a profile's rules, without a quorum or voting period that is the usual one.

    Those are a fact of their own, so a change to them does not count as a change to every profile.

    A pending notice stores the hash. So only values are hashed, and no names of classes or fields.
    """
    # In each of these lists, the first profile has the usual value. A `window` is a voting period.
    plenary_profiles = community.plenary_profiles
    timed_profiles = list_open_for_profiles(community)  # those whose voting period a secretary can set
    has_usual_quorum = profile in plenary_profiles and profile.quorum == plenary_profiles[0].quorum
    has_usual_window = profile in timed_profiles and profile.window == timed_profiles[0].window
    quorum = None if has_usual_quorum else astuple(profile.quorum)
    window = None if has_usual_window else profile.window.total_seconds()
    threshold = astuple(profile.threshold)
    rules = (quorum, window, threshold, profile.secrecy, profile.kind, profile.body, profile.roll)
    return hash_text(json.dumps(rules, default=str))[:12]  # `str` writes a fraction as "2/3"


class CommunityRulesChanged(ChangeNotice):
    """Notifies everybody of a new meeting day or of new voting rules.

    As a `ChangeNotice`, it waits some minutes for further changes. Its `previous_facts` are the changed
    facts, with the values that the reader knew before.
    """

    name = "new-rules"
    reason = gettext_noop("Everyone will be notified if the meeting day or the voting rules change.")
    redraw = Redraw.BUTTONS_ONLY
    position = Position.FIRST

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        changed_facts = find_outdated_facts(self.previous_facts, _collect_facts(tx.community))
        vote_lines = list(_render_changed_voting_rules(tx, changed_facts, l10n))
        if vote_lines:
            vote_lines.append(
                l10n.text("Votes that are already open will keep their current rules.", Style.MUTED)
            )
        if _MEETING_DAY_FACT not in changed_facts:
            return l10n.card(l10n.words("New voting rules"), *vote_lines) if vote_lines else None
        meeting = next((upcoming for upcoming in tx.meetings.upcoming() if upcoming.starts_at > tx.now), None)
        new_day = cards.describe_new_meeting_day(tx.community, l10n)
        title = new_day
        meeting_lines = []
        if vote_lines:
            title = l10n.words("New meeting day and voting rules")
            meeting_lines.append(l10n.paragraph(f"{new_day}."))
        if meeting:
            meeting_lines.append(l10n.text("The next meeting is on {at}.", at=meeting.starts_at))
        return l10n.card(title, *meeting_lines, *vote_lines, l10n.button("Meetings", "meetings"))


def _render_changed_voting_rules(tx: Transaction, changed_facts: Facts, l10n: Localizer) -> Iterator[Text]:
    if _USUAL_VOTE_FACT in changed_facts and tx.community.plenary_profiles:
        yield l10n.paragraph(*cards.describe_voting_rules(tx, l10n))
    if _PROXIES_FACT in changed_facts:
        yield l10n.paragraph(*cards.describe_proxy_rule(tx.community.proxies, l10n))
    names = [
        choose_name(profile.names, l10n.language)
        for profile in tx.community.profiles
        if profile.slug in changed_facts
    ]
    if names:
        yield l10n.text(
            "The rules have changed for these types of vote: {names}. "
            "Each vote shows the rules that apply to it.",
            names=", ".join(names),
        )


class SettingsOverruled(Notification):
    """Notifies the secretariat that the community file has replaced values that were set in chat."""

    name = "settings-lost"
    audience = Audience(right=Action.ADMINISTER)
    redraw = Redraw.BUTTONS_ONLY

    settings: tuple[Setting, ...]

    def render(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        # Two settings can share a label, which is then shown once.
        names = dict.fromkeys(
            cards.format_setting_label(setting, l10n) for setting in Setting if setting in self.settings
        )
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
        # The outbox stores a subject's id, which is 0 here, and one text.
        return 0, " ".join(self.settings)

    @classmethod
    def load(cls, _subject_id: int, data: str) -> Self:
        valid_keys = {setting.value for setting in Setting}
        return cls(tuple(Setting(key) for key in data.split() if key in valid_keys))


def apply_rule_changes(tx: Transaction, old_community: Community) -> None:
    """Adapts votes, meetings and reminders to the newly stored community, and announces what has changed."""
    _update_drafts(tx, old_community)
    _keep_near_deadlines(tx, old_community)
    _withdraw_queued_reminders(tx, old_community)
    facts = _collect_facts(tx.community)
    old_facts = _collect_facts(old_community)
    # A new profile changes no rule, so it counts as if it had always been there.
    previous_facts = {name: old_facts.get(name, value) for name, value in facts.items()}
    CommunityRulesChanged.send_change(
        tx,
        subject_id=0,
        before=previous_facts,
        after=facts,
        readers=list_community_member_ids(tx),
        # This only limits how long the notice may wait. Unlike a meeting, rules have no start.
        starts_at=tx.now + NEWS_LIFETIME,
    )


def _update_drafts(tx: Transaction, old_community: Community) -> None:
    """Gives the new quorum to votes that have not opened yet."""
    for vote in tx.votes.list_in_state(states=(VoteState.DRAFT, VoteState.SCHEDULED), limit=_MAX_DRAFTS):
        old = old_community.find_profile(vote.rule.profile)
        new = tx.community.find_profile(vote.rule.profile)
        if old and new and old.quorum != new.quorum:
            tx.votes.set_rule(vote.id, replace(vote.rule, quorum=new.quorum))


def _keep_near_deadlines(tx: Transaction, old_community: Community) -> None:
    """Keeps a meeting's old deadlines for papers and agenda if the change would move one into the past.

    A "phase" is such a deadline. The community has the usual ones, and `tx.phases` overrides them for one
    meeting.
    """
    for meeting in tx.meetings.upcoming():
        overrides = tx.phases.of_meeting(meeting.id)
        old_deadlines = schedule_phases(old_community.phases, meeting, overrides)
        new_deadlines = schedule_phases(tx.community.phases, meeting, overrides)
        phases = (Phase.PAPERS, Phase.FREEZE)  # the freeze is the deadline for the agenda
        moves_into_past = any(new_deadlines[phase] <= tx.now < old_deadlines[phase] for phase in phases)
        if moves_into_past:
            tx.phases.set(meeting.id, Phase.PAPERS, old_deadlines[Phase.PAPERS])
            tx.phases.set(meeting.id, Phase.FREEZE, old_deadlines[Phase.FREEZE])


def _withdraw_queued_reminders(tx: Transaction, old_community: Community) -> None:
    """Deletes the reminders of the old rules that are in the outbox but not due yet.

    Reminders enter the outbox an hour early. The next planning adds those again that still apply. A
    community's `prompts` are its reminder rules, and a rule's `about` is its kind of reminder.
    """
    for rule in old_community.prompts:
        tx.deliveries.delete_not_yet_due(rule.about, key_prefix=join_key(rule.slug, ""))


def notify_of_overridden_settings(tx: Transaction, dropped_settings: Settings) -> None:
    """Notifies the secretaries of values from chat that the community file has replaced.

    It leaves out a setting for which the file has the same value.
    """
    values = describe_settings(tx.community)
    # Even the same value no longer applies everywhere if a profile overrides it with one of its own.
    keys = tuple(
        key
        for key, value in dropped_settings.items()
        if value != values[key] or key in tx.community.overridden_settings
    )
    if keys:
        SettingsOverruled(keys).send(tx, list_secretary_ids(tx), key=join_key(SettingsOverruled.name, tx.now))
