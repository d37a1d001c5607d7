"""Makes the event of each kind of private message happen."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import insert

from adapters.formats import community
from bot.domain.backups import BackupConcern, BackupFailure, BackupStatus
from bot.domain.elections.candidates import Consent
from bot.domain.elections.elections import ElectionState
from bot.domain.expecting import expect
from bot.domain.files import FileProblem
from bot.domain.groups.access import AccessKind
from bot.domain.groups.groups import Group, GroupState, GroupStep, Role
from bot.domain.groups.news_schedules import NewsSchedule
from bot.domain.groups.standing import Standing, StandingStep
from bot.domain.groups.updates import ReportContent, ReportState, UpdateContent, UpdateKind
from bot.domain.meetings.agenda import ItemKind, ItemState
from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.meetings.routine import Routine
from bot.domain.people.account_changes import ChangeKind
from bot.domain.people.organisations import Organisation
from bot.domain.people.people import IdentityKey, Member, Platform
from bot.domain.profiles import Body, Kind
from bot.domain.rhythms import Rhythm
from bot.domain.schedules import Timetable
from bot.domain.votes.history import StepKind
from bot.domain.votes.remarks import RemarkKind
from bot.domain.votes.rule import draft_rule
from bot.domain.votes.votes import Result, Unit, VoteState
from bot.facts.briefing import find_briefing_time
from bot.facts.client_secrets import ClientSecret, plan_secret_warnings
from bot.facts.decisions import find_outcome_time
from bot.groups.apologies import CallDeclined
from bot.groups.call_series import begin_series
from bot.groups.cards.news_requests import UpdateRequested
from bot.groups.channel_requests import ChannelRequest
from bot.minutes.versions import draft_minutes
from bot.ports import Transaction
from bot.ports.rosters import ChannelAccess
from bot.requests import ConversationKey, Hints
from store.schema.groups import updates
from store.schema.outgoing import deliveries
from store.schema.record import epochs
from tests.rigs.communities import described
from tests.rigs.office import WORDS
from tests.rigs.outgoing import deliver
from tests.rigs.stored_files import attach_file
from tests.store.scene import OPTIONS

DAY = timedelta(days=1)
HERE = (Platform.SLACK, "T1")


@dataclass(frozen=True)
class World:
    """Ana leads a group and represents her organisation there. For a year nothing has happened."""

    tx: Transaction
    home: Organisation
    ana: Member
    ben: Member
    group: Group
    meeting: Meeting

    def vote(self, state: VoteState, *steps: StepKind, result: Result | None = None, **rule: Any) -> int:
        """A vote of the group before the meeting. Only Ana's organisation can vote."""
        tx = self.tx
        unit = Unit(f"o{self.home.id}", self.home.name)
        profile = next(p for p in tx.community.profiles if p.kind is rule.get("kind", Kind.MOTION))
        options = OPTIONS if profile.kind is Kind.MOTION else ()
        asked = replace(draft_rule(profile, (("en", "Shall we?"),), options), units=(unit.id,), **rule)
        made = tx.votes.add_draft(self.group.id, self.ana.id, asked, tx.now + DAY, None, self.meeting.id)
        tx.votes.open(made.id, asked, [unit], tx.now, tx.now + DAY)
        if result:
            tx.votes.close(made.id, tx.now, result)
            tx.vote_history.add_step(made.id, StepKind.CLOSED)
        for step in steps:
            tx.vote_history.add_step(made.id, step, self.ana.id, unit.id, "Because")
        tx.votes.set_state(made.id, state, result)
        return made.id

    def replace_version(self) -> tuple[int, str]:
        """Ana's draft is about an output that has got a second version."""
        tx = self.tx
        output = tx.outputs.add(self.group.id, "Glossary", "", self.ana.id)
        profile = next(p for p in tx.community.profiles if p.endorses)
        rule = replace(
            draft_rule(profile, (("en", "Endorse it?"),), OPTIONS), subject=f"output:{output.id}:1"
        )
        draft = tx.votes.add_draft(tx.groups.plenary.id, self.ana.id, rule, tx.now + DAY, None, None)
        tx.outputs.add_version(output.id, "", self.ana.id)
        return draft.id, "2"

    def guest(self) -> tuple[int, str]:
        self.tx.memberships.leave(self.group.id, self.ana.id)
        self.tx.memberships.join(self.group.id, self.ana.id, self.home.id, Role.GUEST)
        return self.group.id, Role.GUEST

    def ask_for_channel(self, *, is_allowed: bool) -> tuple[int, str]:
        here = ConversationKey(Platform.TEAMS, "tenant", "19:training", personal=False)
        ben = IdentityKey(Platform.WEB, "web", "Ben")
        self.tx.accounts.record_use(ben, here, Hints())
        channel = expect(self.tx.conversations.get(here)).id
        self.tx.conversations.follow(channel, self.group.id if is_allowed else None, ())
        return self.group.id, ChannelRequest(
            channel, expect(self.tx.accounts.get(ben)).id, ("en",), ""
        ).dump()

    def add_to_private_group(self) -> int:
        return self.tx.access_changes.add(self.group.id, AccessKind.ADDED, [self.ben.id], self.ana.id)

    def link_private_channel(self, *, is_group_private: bool) -> int:
        """Returns the channel's id. Ben is in it, but not in the group."""
        tx = self.tx
        here = ConversationKey(*HERE, "C1", personal=False)
        ben = IdentityKey(*HERE, "UBEN")
        tx.accounts.add(ben, self.ben.id, Hints())
        tx.accounts.record_use(ben, here, Hints())
        channel_id = expect(tx.conversations.get(here)).id
        tx.conversations.follow(channel_id, self.group.id, ())
        tx.groups.set_private(self.group.id, is_private=is_group_private)
        for lease in tx.rosters.claim(HERE):
            tx.rosters.save(lease, ChannelAccess(is_private=True), [ben.user])
        return channel_id

    def schedule_news(self) -> int:
        begins = self.tx.now.replace(tzinfo=None)
        self.tx.news_schedules.save(
            NewsSchedule(self.group.id, Timetable(Rhythm.WEEKLY, begins), "", self.ben.id, self.tx.now)
        )
        return self.group.id

    def date_poll(self) -> int:
        dates = [(self.tx.now + days * DAY).isoformat() for days in (7, 8)]
        here = ConversationKey(Platform.WEB, "web", "Ben", personal=True)
        self.tx.accounts.record_use(IdentityKey(Platform.WEB, "web", "Ben"), here, Hints())
        place = expect(self.tx.conversations.get(here)).id
        asked: dict[str, Any] = {"conversation_id": place, "dates": True, "group_id": self.group.id}
        return self.tx.quick_polls.add(self.ben.id, "Next call?", dates, self.tx.now + DAY, **asked).id

    def closed_date_poll(self) -> int:
        poll_id = self.date_poll()
        self.tx.quick_polls.close(poll_id)
        return poll_id

    def forgetting(self) -> int:
        """Ben asks to erase Ana at the end of the next meeting."""
        self.tx.erasures.schedule(self.ana.id, self.ben.id, self.meeting.starts_at)
        return self.ana.id

    def leave_file(self) -> int:
        attach_file(self.tx, "meeting:1", "tents.pdf", "Ben")
        self.tx.erasures.schedule(self.ben.id, self.ben.id, self.tx.now)
        self.tx.erasures.erase(self.ben.id, "Former member")
        return self.ben.id

    def leave_name(self) -> int:
        update = self.tx.updates.add(self.group.id, self.ana.id, self.home.id, "Thanks, Quexley!", None)
        self.tx.name_reviews.add(self.ben.id, ["Quexley"], [f"update:{update.id}"])
        return self.ben.id

    def remark(self, hidden: str = "") -> tuple[int, str]:
        """Somebody finds a question unclear. With a reason, the secretariat hides the remark."""
        number = self.vote(VoteState.OPEN)
        said = self.tx.remarks.add(number, RemarkKind.UNCLEAR, self.ben.id, self.home.id, "Who pays?")
        assert said
        self.tx.remarks.hide(said.id, hidden)
        return number, str(said.id)

    def reply(self, hidden: str = "") -> tuple[int, str]:
        """Ben replies to Ana's update. With a reason, his reply is hidden."""
        update = self.tx.updates.add(self.group.id, self.ana.id, self.home.id, "We met.", None)
        reply = expect(self.tx.remarks.add_reply(update.id, self.ben.id, self.home.id, "Where?"))
        self.tx.remarks.hide(reply.id, hidden)
        return update.id, str(reply.id)

    def replied(self) -> int:
        enquiry = self.tx.enquiries.add(self.ana.id, "Who pays?")
        self.tx.enquiries.add_reply(enquiry.id, "We do.", self.ben.id)
        return enquiry.id

    def counted_late(self) -> int:
        number = self.vote(VoteState.CLOSED, result=Result.PASSED)
        self.tx.votes.set_deadline(number, self.tx.now - DAY)
        return number

    def certified(self, *steps: StepKind) -> int:
        rule = {"certified": True, "challenge": timedelta(0)}
        return self.vote(VoteState.CLOSED, *steps, result=Result.PASSED, **rule)

    def announced(self, routine: Routine, subject_id: int) -> tuple[int, str]:
        source = community.load_community_text("logistics")[0]
        self.tx.load_community(described(source), source)
        self.tx.routine.save_notice(routine, subject_id, subject_id)
        return subject_id, str(subject_id)

    def restored(self, state: VoteState) -> int:
        """A vote that was open in the restored backup."""
        epoch = {"number": 2, "backed_up_at": self.tx.now, "began_at": self.tx.now}
        self.tx.epochs._sql.execute(insert(epochs).values(epoch))  # type: ignore[attr-defined]
        return self.vote(state)

    def election(self, state: ElectionState) -> int:
        tx = self.tx
        profile = next(p for p in self.tx.community.profiles if p.election)
        seat = next(s for s in tx.seats.all() if s.slug == "sag-ngo-1")
        rules = profile.election
        assert rules
        asked = (("en", "Who?"),)
        closes_at = tx.now + DAY
        made = tx.elections.add(
            seat.group_id, [seat.slug], profile.slug, rules, asked, self.ana.id, closes_at, None
        )
        tx.elections.set_state(made.id, state)
        return made.id

    def drafted_election(self) -> int:
        election_id = self.election(ElectionState.VOTING)
        self.tx.elections.add_vote(election_id, self.vote(VoteState.DRAFT), None)
        return election_id

    def lookalike(self) -> tuple[int, str]:
        newcomer = self.tx.people.add(self.ben.name, "en", "UTC")
        self.tx.accounts.add(IdentityKey(Platform.WEB, "web", "second-ben"), newcomer.id, Hints())
        return newcomer.id, str(self.ben.id)

    def account_change(self) -> int:
        changes = self.tx.account_changes
        change = changes.add(
            ChangeKind.ADDRESS, self.ana.id, address="a@example.org", proposer_id=self.ben.id
        )
        changes.set_due_time(change.id, self.tx.now + DAY)
        return change.id

    def candidate(
        self, consent: Consent, state: ElectionState = ElectionState.NOMINATING, seat: str = ""
    ) -> int:
        made = self.tx.elections.nominate(
            self.election(state), self.ana.id, self.home.id, self.ben.id, consent
        )
        self.tx.elections.change_candidate(made.id, seat=seat)
        return made.id

    def seat(self, **days: float) -> int:
        """A seat in the advisory group. It is vacant, or its term ends after some days."""
        if days:
            self.tx.seats.fill("sag-ngo-1", self.ana.id, until=self.tx.now + timedelta(**days))
        return next(s.id for s in self.tx.seats.all() if s.slug == "sag-ngo-1")

    def chair_body(self) -> World:
        """The same world about a body whose chair is Ana."""
        slug = next(entry.slug for entry in self.tx.community.seats if entry.chair)
        self.tx.seats.fill(slug, self.ana.id, until=self.tx.now + 100 * DAY)
        seat = next(s for s in self.tx.seats.all() if s.slug == slug)
        return replace(self, group=self.tx.groups.get(seat.group_id))

    def move(self) -> int:
        return self.tx.meetings.move(self.meeting.id, self.meeting.starts_at + DAY, self.ben.id).id

    def begin_meeting(self) -> int:
        self.tx.meetings.move(self.meeting.id, self.tx.now - timedelta(minutes=5), member_id=None)
        return self.meeting.id

    def overrule_check_in(self) -> int:
        (session, *_) = self.tx.sessions.of_meeting(self.begin_meeting())
        self.tx.attendance.mark(session.id, self.home.id, Presence.IN, self.ana.id, member_id=self.ana.id)
        self.tx.attendance.mark(session.id, self.home.id, Presence.ABSENT, self.ben.id)
        return self.meeting.id

    def lack_quorum(self) -> int:
        self.coming()
        self.begin_meeting()
        return self.vote(VoteState.DRAFT)

    def decline_item(self) -> int:
        item = self.tx.agenda.propose(self.meeting.id, "Customs", ItemKind.DISCUSSION, self.ana.id)
        return self.tx.agenda.change(item.id, state=ItemState.DROPPED).id

    def set_notice(self) -> int:
        self.tx.meetings.set_notice_days(self.meeting.id, 21)
        return self.meeting.id

    def proxy(self) -> int:
        return self.tx.proxies.add(self.meeting.id, self.ben.id, self.ana.id).id

    def lose_holder(self) -> int:
        self.tx.sign_ups.set_answer(self.meeting.id, self.home.id, Attendance.NO, self.ben.id)
        return self.tx.proxies.add(self.meeting.id, self.ana.id, self.ben.id).id

    def lose_vote(self) -> int:
        self.tx.organisations.set_vote(self.home.id, votes=True, ends_at=self.tx.now + DAY)
        return 0

    def sign_off(self) -> int:
        self.tx.sign_ups.register(self.meeting.id, self.home.id, Attendance.NO, self.ben.id)
        return self.meeting.id

    def link(self) -> int:
        self.tx.meetings.set_link(self.meeting.id, "https://meet.test/1")
        return self.meeting.id

    def coming(self) -> int:
        self.tx.sign_ups.set_answer(self.meeting.id, self.home.id, Attendance.ONLINE, self.ana.id)
        return self.meeting.id

    def enter_answer(self) -> tuple[int, str]:
        return self.coming(), Attendance.ONLINE.value

    def briefing(self) -> tuple[int, str]:
        return self.meeting.id, f"{find_briefing_time(self.tx, self.meeting):%Y%m%dT%H%M}"

    def outcome(self) -> tuple[int, str]:
        """A meeting that ended yesterday has passed a motion."""
        past = self.tx.meetings.add("Past", self.tx.now - 2 * DAY, self.tx.now - DAY, "UTC", "past")
        replace(self, meeting=past).vote(VoteState.CLOSED, result=Result.PASSED, body=Body.PLENARY)
        return past.id, f"{find_outcome_time(self.tx, past):%Y%m%dT%H%M}"

    def call(self, starts_at: datetime) -> int:
        times = {"starts_at": starts_at, "ends_at": starts_at + DAY / 24}
        return self.tx.calls.add(self.group.id, self.ben.id, **times, zone="UTC", link="https://x.test").id

    def subscribe(self) -> tuple[int, str]:
        self.tx.people.set(self.ana.id, mail="ana@example.org", wants_invitations=True)
        call = expect(self.tx.calls.get(self.call(self.meeting.starts_at)))
        return 0, f"{call.uid} 0 5e8f"

    def series(self) -> tuple[int, str]:
        first = expect(self.tx.calls.get(self.call(self.meeting.starts_at)))
        begin_series(self.tx, first, Rhythm.MONTHLY)
        return first.id, '{"link": "", "minutes": "30", "pattern": "1-week 2001-01-01T10:00:00 Europe/Rome"}'

    def apology(self, *, is_absent: bool) -> tuple[int, str]:
        """Ben cannot come to a call, or Ana has read that and he can come after all."""
        call = expect(self.tx.calls.get(self.call(self.meeting.starts_at)))
        self.tx.calls.set_absence(call, self.ben.id, is_absent=is_absent)
        if not is_absent:
            declined = CallDeclined(call.id, self.ben.id)
            first = declined.to_prompt("first", self.ana.id, self.tx.now, call.starts_at)
            self.tx.deliveries.plan([first])
            deliver(self.tx)
        return call.id, str(self.ben.id)

    def post_last_week(self) -> int:
        posted = self.tx.updates.add(self.group.id, self.ben.id, self.home.id, "The pilot is finished.", None)
        self.tx.updates._sql.update(updates, posted.id, posted_at=self.tx.now - 7 * DAY)
        return self.group.id

    def dropped(self) -> int:
        self.tx.meetings.cancel(self.meeting.id)
        return self.meeting.id

    def note(self, **call: Any) -> int:
        """The note of the meeting. With a `call` it has been sent to the members."""
        draft_minutes(self.tx, self.meeting, WORDS, None)
        if call:
            self.tx.minutes.add_consensus_call(self.meeting.id, self.vote(VoteState.OPEN, **call))
        return self.meeting.id

    def comment_on_note(self) -> int:
        (call,) = expect(self.tx.minutes.get(self.note(**CALL))).calls
        return expect(self.tx.remarks.add(call, RemarkKind.COMMENT, self.ben.id, self.home.id, "Twelve.")).id

    def answer_objection(self, *later: StepKind) -> int:
        """The call about the minutes, after corrections that answer Ana's objection."""
        call = self.vote(VoteState.OPEN, StepKind.OBJECTED, StepKind.ANSWERED, *later, **CALL)
        self.tx.minutes.add_consensus_call(self.note(), call)
        return call

    def past_note(self) -> int:
        """The draft of the minutes of a meeting that ended yesterday."""
        past = self.tx.meetings.add("Past", self.tx.now - 2 * DAY, self.tx.now - DAY, "UTC", "past")
        return replace(self, meeting=past).note()

    def action(self) -> int:
        return self.tx.actions.add("Write it up", self.ana.id, None, self.tx.now, self.ben.id, None).id

    def step_down(self) -> int:
        self.tx.memberships.leave(self.group.id, self.ana.id)
        self.tx.memberships.join(self.group.id, self.ana.id, self.home.id, Role.REPRESENTATIVE)
        return self.group.id

    def leave_unposted(self) -> int:
        """Ana was asked for news, and has written a text without posting it."""
        request = UpdateRequested(self.step_down(), sentence_digest="")
        request.send(self.tx, [self.ana.id], key="asked", deadline=self.meeting.starts_at)
        self.tx._sql.execute(deliveries.update().values(sent_to=self.ana.id, sent_at=self.tx.now))
        return self.tx.update_drafts.add(self.ana.id, UpdateContent("We met."), None).id

    def lose_file(self) -> int:
        file = self.tx.files.add(self.ana.id, "plan.pdf")
        self.tx.files.attach(f"update:{self.report()}", file.id)
        self.tx.files.refuse(file.id, FileProblem.DOWNLOAD_FAILED)
        return file.id

    def copy_hidden(self) -> int:
        """The draft of the report repeats an update that is hidden."""
        text = "The night guard answers on 555 0100."
        update = self.tx.updates.add(self.group.id, self.ben.id, self.home.id, text, self.meeting.id)
        self.tx.report_drafts.save(self.group.id, self.meeting.id, ReportContent(text), self.ana.id)
        self.tx.updates.withdraw(update.id, "It is private.")
        return update.id

    def report(self) -> int:
        sender = (self.ben.id, self.home.id)
        stalled = ReportContent("No trainers.", ReportState.STALLED)
        update = self.tx.updates.add(self.group.id, *sender, stalled.text, self.meeting.id)
        return self.tx.updates.make_report(update.id, stalled, UpdateKind.REPORT, *sender).id

    def come_to(self, state: GroupState) -> int:
        self.tx.groups.add_step(self.group.id, GroupStep(state, self.tx.now, self.ben.id, "Decision 1"))
        return self.group.id

    def amended(self) -> tuple[int, str]:
        mandate = expect(self.tx.mandates.get_current(self.group.id))
        charter = replace(mandate.charter, end=mandate.charter.end + DAY)
        return self.group.id, str(self.tx.mandates.adopt(self.group.id, charter, "Decision 1").version)

    def standing(self, standing: Standing) -> tuple[int, str]:
        step = StandingStep(self.home.id, standing, self.tx.now, self.meeting.id)
        self.tx.standings.add_step(self.group.id, step)
        return self.group.id, f"o{self.home.id}"

    def closed(self) -> int:
        account = IdentityKey(*HERE, "UBEN")
        self.tx.accounts.add(account, self.ben.id, Hints())
        self.tx.accounts.close(account)
        return self.ben.id

    def left(self) -> tuple[int, str]:
        return self.ben.id, f"o{self.home.id}"

    def unrepresented(self) -> tuple[int, str]:
        self.tx.memberships.leave(self.group.id, self.ana.id)
        return self.group.id, f"o{self.home.id}"

    def cut(self) -> tuple[int, str]:
        self.tx.senders.take_turn(HERE, "a sender", timedelta(0))
        self.tx.senders.mark_broken(HERE, "token_revoked")
        return 0, ":".join(HERE)

    def secret(self) -> tuple[int, str]:
        secret = ClientSecret("mail", self.tx.now.date())
        plan_secret_warnings(self.tx, [secret])
        return 0, secret.key

    def fail_backup(self) -> tuple[int, str]:
        self.tx.backups.claim(DAY)
        self.tx.backups.save_status(BackupStatus(None, None, BackupFailure.NO_ROOM, self.tx.now), self.tx.now)
        return 0, BackupConcern.FAILING.value

    def workspace(self) -> int:
        self.tx.tenants.save_name(Platform.SLACK, "T0PARTNER", "Partner")
        return expect(self.tx.tenants.get(Platform.SLACK, "T0PARTNER")).id

    def claim(self) -> tuple[int, str]:
        newcomer = self.tx.people.add("Newcomer", "en", "UTC")
        return self.tx.claims.add(newcomer.id, self.home.id, "a hint").id, f"m{newcomer.id}"

    def ownerless(self) -> int:
        self.tx.people.set(self.ben.id, organisation_id=None)
        return self.tx.actions.add("Share", self.ben.id, self.home.id, self.tx.now, self.ana.id, None).id

    def refused(self) -> int:
        self.tx.people.set(self.ana.id, organisation_id=None)
        return 0


STATES = {f"group-{state}": state for state in GroupState}
CALL = {"kind": Kind.CONSENSUS}
HAPPENS: Mapping[str, Callable[[World], int | tuple[int, str]]] = {
    "vote": lambda w: (w.vote(VoteState.OPEN), f"o{w.home.id}"),
    "opening": lambda w: (w.vote(VoteState.OPEN), f"o{w.home.id}"),
    "group-vote": lambda w: w.vote(VoteState.OPEN),
    "date-asked": lambda w: w.date_poll(),
    "poll-round": lambda w: (w.date_poll(), "1"),
    "poll-schedule-stopped": lambda _: (1, "no-answers"),
    "poll-reminder": lambda w: w.date_poll(),
    "poll-corrected": lambda w: (w.date_poll(), "1"),
    "date-found": lambda w: w.closed_date_poll(),
    "forecast": lambda w: w.vote(VoteState.OPEN),
    "extended": lambda w: w.vote(VoteState.OPEN, StepKind.EXTENDED),
    "missed-close": lambda w: w.counted_late(),
    "result": lambda w: w.vote(VoteState.CLOSED, result=Result.PASSED),
    "own-result": lambda w: w.vote(VoteState.CLOSED, result=Result.PASSED),
    "election-called": lambda w: w.election(ElectionState.NOMINATING),
    "reserve": lambda w: w.vote(VoteState.OPEN),
    "recorded": lambda w: w.vote(VoteState.OPEN),
    "entered": lambda w: w.vote(VoteState.OPEN),
    "suggested": lambda w: w.vote(VoteState.DRAFT, StepKind.DRAFTED),
    "called": lambda w: w.vote(VoteState.OPEN, **CALL),
    "objected": lambda w: w.vote(VoteState.OPEN, StepKind.OBJECTED, **CALL),
    "objection-answered": lambda w: (w.answer_objection(), "2:1"),
    "objection-lapsing": lambda w: (w.answer_objection(StepKind.ASKED), "2"),
    "objection-stands": lambda w: w.answer_objection(StepKind.KEPT),
    "retracted": lambda w: w.vote(VoteState.OPEN, StepKind.OBJECTED, StepKind.WITHDREW, **CALL),
    "unclear": lambda w: w.remark(),
    "hidden": lambda w: w.remark("A private matter."),
    "replied": lambda w: w.reply(),
    "reply-hidden": lambda w: w.reply("A private matter."),
    "reply-unconfirmed": lambda w: w.reply()[0],
    "remark-cut": lambda _: 1500,
    "remark-file": lambda _: 0,
    "remark-file-linked": lambda _: 0,
    "tie": lambda w: w.chair_body().vote(VoteState.CLOSED, result=Result.TIED, tie_break=True),
    "lot": lambda w: w.chair_body().vote(VoteState.CLOSED, result=Result.TIED, kind=Kind.IRV),
    "no-result": lambda w: w.vote(VoteState.CLOSED, result=Result.NO_QUORUM),
    "key-lost": lambda w: w.vote(VoteState.VOID, StepKind.VOIDED, result=Result.VOID),
    "voided": lambda w: w.vote(VoteState.VOID, StepKind.VOIDED, result=Result.VOID),
    "not-opened": lambda w: w.vote(VoteState.DRAFT),
    "routine-final": lambda w: w.announced(Routine.FINAL, w.certified()),
    "routine-publish": lambda w: w.announced(Routine.PUBLISH, w.past_note()),
    "certify": lambda w: w.certified(),
    "challenged": lambda w: w.certified(StepKind.CHALLENGED),
    "ruled": lambda w: w.certified(StepKind.CHALLENGED, StepKind.DISMISSED),
    "suspended": lambda w: w.restored(VoteState.SUSPENDED),
    "resumed": lambda w: w.restored(VoteState.OPEN),
    "nominated": lambda w: w.candidate(Consent.ASKED),
    "nominee-answered": lambda w: w.candidate(Consent.ACCEPTED),
    "not-standing": lambda w: w.candidate(Consent.ACCEPTED),
    "candidate-outcome": lambda w: w.candidate(Consent.ACCEPTED, ElectionState.SETTLED),
    "election-drafted": World.drafted_election,
    "election-settled": lambda w: w.election(ElectionState.SETTLED),
    "election-cancelled": lambda w: w.election(ElectionState.CANCELLED),
    "seat-offered": lambda w: w.candidate(Consent.ASKED, ElectionState.SETTLED, "sag-ngo-1"),
    "seat-vacant": World.seat,
    "term-ended": World.seat,
    "term-ending": lambda w: w.seat(days=1),
    "registration": lambda w: w.meeting.id,
    "briefing": lambda w: w.briefing(),
    "briefing-now": lambda w: w.meeting.id,
    "briefing-again": lambda w: w.meeting.id,
    "last-call": lambda w: w.meeting.id,
    "eve": lambda w: w.coming(),
    "session": lambda w: w.tx.sessions.of_meeting(w.coming())[0].id,
    "outcome": lambda w: w.outcome(),
    "minutes": lambda w: w.tx.minutes.publish(w.note(), 2027).meeting_id,
    "missing": lambda w: w.meeting.id,
    "signed-off": World.sign_off,
    "answer-entered": World.enter_answer,
    "meeting-changed": lambda w: (w.link(), '{"link": "", "site:Rome": "Europe/Rome"}'),
    "meeting-moved": World.move,
    "session-changed": lambda w: (w.tx.sessions.of_meeting(w.meeting.id)[0].id, w.tx.now.isoformat()),
    "link-changed": World.link,
    "call": lambda w: w.call(w.meeting.starts_at),
    "call-missed": lambda w: w.apology(is_absent=True),
    "call-rejoined": lambda w: w.apology(is_absent=False),
    "call-changed": lambda w: (
        w.call(w.meeting.starts_at),
        '{"link": "", "start": "2026-09-09T10:00:00+00:00"}',
    ),
    "series-changed": World.series,
    "call-begins": lambda w: (w.call(w.tx.now), ""),
    "call-news": lambda w: w.call(w.meeting.starts_at),
    "call-over": lambda w: w.call(w.tx.now - DAY),
    "calendar-invitation": World.subscribe,
    "news": World.post_last_week,
    "meeting-dropped": World.dropped,
    "meeting-notice": World.set_notice,
    "notice-sent": World.set_notice,
    "item-declined": World.decline_item,
    "check-in-asked": World.begin_meeting,
    "check-in-overruled": World.overrule_check_in,
    "awaits-quorum": World.lack_quorum,
    "proxy-given": World.proxy,
    "proxy-ended": World.proxy,
    "proxy-holder-absent": World.lose_holder,
    "voting-right": World.lose_vote,
    "open-at-move": lambda w: (w.vote(VoteState.OPEN), w.move())[1],
    "note": World.past_note,
    "note-comment": lambda w: w.comment_on_note(),
    "note-corrected": lambda w: w.note(**CALL),
    "action-given": World.action,
    "action-taken": World.ownerless,
    "action-due": World.action,
    "update": lambda w: w.group.id,
    "any-news": lambda w: (w.step_down(), w.meeting.id)[1],
    "news-asked": World.step_down,
    "news-scheduled": World.schedule_news,
    "announced": lambda w: (
        w.tx.updates.add(w.group.id, w.ben.id, w.home.id, "Closed", None, is_announcement=True).id
    ),
    "announcement-corrected": lambda w: (
        w.tx.updates.add(w.group.id, w.ben.id, w.home.id, "Closed", None, is_announcement=True).id,
        "1",
    ),
    "new-rules": lambda w: (0, '{"endorsement": "", "meeting day": "", "usual vote": ""}'),
    "settings-lost": lambda w: (0, "calendar.at"),
    "unposted": World.leave_unposted,
    "update-suggested": lambda w: (w.leave_unposted(), f"{w.ben.id} {w.group.id}"),
    "channel-asked": lambda w: w.ask_for_channel(is_allowed=False),
    "channel-allowed": lambda w: w.ask_for_channel(is_allowed=True),
    "access-granted": World.add_to_private_group,
    "privacy-asked": lambda w: (w.link_private_channel(is_group_private=False), w.group.id)[1],
    "channel-outsiders": lambda w: w.link_private_channel(is_group_private=True),
    "channel-unlinked": lambda w: (w.group.id, "#committee"),
    "update-deleted": World.report,
    "file-not-kept": World.lose_file,
    "file-removed": World.lose_file,
    "report-trouble": World.report,
    "update-copied": World.copy_hidden,
    "update-hidden": World.report,
    "review-due": lambda w: w.group.id,
    "mandate-expiring": lambda w: w.group.id,
    "mandate-adopted": World.amended,
    "newer-version": World.replace_version,
    "role-vacant": lambda w: w.group.id,
    "group-rest": lambda w: w.group.id,
    **{name: lambda w, state=state: w.come_to(state) for name, state in STATES.items()},  # type: ignore[misc]
    "standing-risk": lambda w: w.standing(Standing.AT_RISK),
    "standing-inactive": lambda w: w.standing(Standing.INACTIVE),
    "standing-said": lambda w: w.standing(Standing.INACTIVE),
    "role-changed": World.guest,
    "unrepresented": World.unrepresented,
    "enquiry": lambda w: w.tx.enquiries.add(w.ben.id, "Who pays?").id,
    "enquiry-reply": lambda w: w.replied(),
    "claim": World.claim,
    "joined": lambda w: w.group.id,
    "action-ownerless": World.ownerless,
    "confirmed": lambda w: w.ana.id,
    "refused-claim": World.refused,
    "connection-cut": World.cut,
    "secret-expires": World.secret,
    "backup-trouble": World.fail_backup,
    "workspace-waits": World.workspace,
    "admitted": World.workspace,
    "account-change": World.account_change,
    "account-change-undelivered": World.account_change,
    "account-change-ended": World.account_change,
    "same-person": World.lookalike,
    "profile-changed": lambda w: (w.ana.id, "::"),
    "name-kept": lambda w: w.ana.id,
    "accounts-joined": lambda w: w.ana.id,
    "accounts-apart": lambda w: w.ana.id,
    "office": lambda w: w.ana.id,
    "delegate": lambda w: w.home.id,
    "away": lambda w: w.ben.id,
    "handover-organisation": lambda w: w.home.id,
    "handover-group": lambda w: w.group.id,
    "left": World.left,
    "account-closed": World.closed,
    "account-ended": lambda w: w.home.id,
    "to-be-forgotten": World.forgetting,
    "files-left": World.leave_file,
    "name-left": World.leave_name,
}
"""Makes the event for each kind happen and returns its subject, for some with the stored data."""
