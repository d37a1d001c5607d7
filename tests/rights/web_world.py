"""A community with every kind of reader, and with one of each thing that the web can show."""

import asyncio
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from unittest.mock import Mock

from adapters.encryption.signer import Signer
from adapters.web import session
from adapters.web.messenger import WebMessenger
from adapters.web.session import Session
from adapters.web.stored_answers import Answer, store_answer
from adapters.web.visits import Visit
from bot.args import split_command
from bot.domain.expecting import expect
from bot.domain.files import StoredFile
from bot.domain.groups.groups import Role
from bot.domain.people.people import Member, Platform
from bot.domain.votes.votes import VoteState
from bot.minutes.versions import draft_minutes
from bot.people.signing_in import sign_in
from bot.ports import Transaction
from bot.reply_json import encode_reply
from bot.requests import Hints, Reply
from tests.adapters.web.uploading import keep_file
from tests.rights import contents
from tests.rigs.finding import find_in
from tests.rigs.office import WORDS, Office, add_delegate, add_person, find_group
from tests.rigs.sample_files import make_pdf, make_png

NAMES = {
    "unconfirmed": "Uma Novak",
    "left": "Leon Varga",
    "member": "Mira Okafor",
    "group-member": "Gita Rao",
    "delegate": "Dario Conti",
    "focal-point": "Farid Aziz",
    "lead": "Lena Brandt",
    "chair": "Chloe Marsh",
    "secretary": "Sven Holm",
    "colleague": contents.COLLEAGUE,
}
"""The people by their role. The colleague is no reader, but the delegate of a third organisation."""
VOTERS = ("delegate", "left", "colleague")
BEGINNING = datetime(2026, 11, 2, 9, tzinfo=UTC)
"""The community's calendar has no meeting in the following months, so only ours take place."""


@dataclass
class Credentials:
    """What a reader can show to the web."""

    cookie: str = ""
    token: str = ""
    feed: str = "x" * 43
    """the secret in the address of their own calendar"""
    mail: str = "nobody@mail.example.org"


@dataclass
class WebWorld:
    """`build` plays four past meetings and prepares the next one."""

    office: Office
    places: dict[str, str] = field(default_factory=dict)
    """the numbers and codes that the table's addresses name in braces"""
    readers: dict[str, Credentials] = field(default_factory=dict)

    def build(self) -> None:
        self.office.now = BEGINNING
        self.office.do(self._add_people)
        self._announce_call()
        self._say("unconfirmed", "organisation Harbour Aid")
        self._give_credentials()
        self._hold_election()
        self._hold_published_meeting()
        self._hold_unpublished_meeting()
        self._hold_meeting_without_minutes()
        self._prepare_next_meeting()
        self._work_in_group()
        self._add_files()
        self._give_tokens()
        self.office.ticks()  # writes the ballots into the record
        self._let_somebody_leave()
        self.office.confirms(NAMES["secretary"], "nudge for update")
        self._give_links()
        self.office.do(self._note_first_use)

    def _add_people(self, tx: Transaction) -> None:
        home = Office.home(tx).id
        for role in ("member", "group-member", "focal-point", "lead"):
            add_person(tx, NAMES[role], home)
        add_person(tx, contents.OWNER_OF_ACTION, home)
        for role in ("unconfirmed", "chair", "secretary"):
            add_person(tx, NAMES[role], None)
        add_delegate(tx, NAMES["delegate"], "Harbour Aid", "ngo")
        add_delegate(tx, NAMES["left"], "Sahel Freight", "ngo")
        add_delegate(tx, NAMES["colleague"], "Andes Supply", "ngo")
        for role, office in (("chair", "chair"), ("secretary", "secretary"), ("left", "secretary")):
            tx.people.grant_role(_find_person(tx, role).id, office)
        for role in NAMES:
            tx.people.set(_find_person(tx, role).id, mail=f"{role}@mail.example.org")
        _join(tx, "lead", Role.LEAD)
        _join(tx, "left", Role.COLEAD)
        _join(tx, "focal-point", Role.FOCAL_POINT)
        for role in ("group-member", *VOTERS):
            _join(tx, role, Role.REPRESENTATIVE)
        self.places["organisation"] = str(home)

    def _announce_call(self) -> None:
        """Plans a call for the time after the story, and delivers its message to the group."""
        self._say("left", f"call training 2027-01-05 15:00 https://example.org/call {contents.CALL}")
        self.places["call"] = "1"
        self.office.connect({(Platform.WEB, "web"): WebMessenger()}, lambda: 0.0)
        self.office.now += timedelta(hours=1)
        self.office.ticks()

    def renew_credentials(self) -> None:
        """Signs everybody in again, and makes a new token for members. A restore has ended the old ones."""
        for role in NAMES:
            self.readers[role].cookie = self._sign_in(role)
        self._make_token("members-token", "as members", label="renewed")

    def _give_credentials(self) -> None:
        self.readers["visitor"] = Credentials(session.new_token())
        for role in NAMES:
            self.readers[role] = Credentials(self._sign_in(role), mail=f"{role}@mail.example.org")
        self.places["replaced_feed"] = self._make_feed("lead")
        for role in NAMES.keys() - {"unconfirmed"}:
            self.readers[role].feed = self._make_feed(role)
        self.places["chairs_feed"] = self.readers["chair"].feed
        ended = self._sign_in("secretary")
        self.office.do(lambda tx: session.end(tx, ended))
        self.readers["signed-out"] = Credentials(ended)

    def _hold_election(self) -> None:
        self._plan_meeting("electing", "Winter meeting", days=10)
        day = self.office.now + timedelta(days=8)
        self._say("secretary", f"call-election sag sag-observer until {day:%Y-%m-%d}")
        for role in ("group-member", "colleague"):
            self._say(role, f"nominate 1 “{NAMES[role]}”")
        self._wait(days=9)
        vote = self.office.do(lambda tx: tx.elections.list_votes(1)[0].vote_id)
        self._say("chair", f"open {vote}")
        self._wait(days=2)
        for role in VOTERS:
            self._say(role, f"vote {vote} A")
        self._wait(days=6)  # until it is counted
        self._wait(days=6)  # until it can no longer be challenged
        self._say("secretary", f"make final {vote}")
        self.places["election"] = str(vote)

    def _hold_published_meeting(self) -> None:
        meeting = self._plan_meeting("published", "Spring meeting")
        self._say("lead", f"report training on track: {contents.PUBLISHED_REPORT}")
        self._say("member", "join procurement")
        self._say("member", f"update procurement {contents.UPDATE_WITHOUT_REPORT}")
        self._say("lead", f"output training “{contents.ENDORSED_OUTPUT}” https://example.org/handbook")
        self._say("lead", f"output training “{contents.SHARED_OUTPUT}” https://example.org/checklist")
        self.places["endorsed_output"] = "1"
        self.places["shared_output"] = "2"
        question = f"global-meeting “{contents.FINAL_VOTE}?” as endorsement on output:1:1"
        final = self._open_vote("final_vote", "chair", question)
        in_group = self._open_vote("closed_group_vote", "lead", f"training “{contents.CLOSED_GROUP_VOTE}?”")
        for role in VOTERS:
            self._say(role, f"vote {in_group} yes")
        self._wait(days=2)
        for role in VOTERS:
            self._say(role, f"vote {final} yes")
        self._say("secretary", f"decide {meeting} “{contents.ROOM_DECISION}.”")
        self.places["room_decision"] = "1"
        self._say("secretary", f"action “Book the hall” “{contents.OWNER_OF_ACTION}” 2027-06-01")
        self._wait(days=6)  # until it is counted
        self._wait(days=6)  # until it can no longer be challenged
        self._say("secretary", f"make final {final}")
        self._draft_minutes(meeting)
        self._say("secretary", f"decide {meeting} “The chair thanks the host.”")  # for a second version
        self._draft_minutes(meeting)
        self.office.do(lambda tx: tx.minutes.publish(meeting, tx.now.year))

    def _hold_unpublished_meeting(self) -> None:
        meeting = self._plan_meeting("unpublished", "Summer meeting")
        self._say("lead", f"report training on track: {contents.UNPUBLISHED_REPORT}")
        vote = self._open_vote("pending_vote", "chair", f"global-meeting “{contents.PENDING_VOTE}?”")
        receipt = self._say("delegate", f"vote {vote} no because {contents.REASON}")
        self.places["receipt"] = find_in(receipt, r"\b\w{4}-\w{4}-\w{4}\b")
        receipt = self._say("left", f"vote {vote} yes")
        self.places["leavers_receipt"] = find_in(receipt, r"\b\w{4}-\w{4}-\w{4}\b")
        self._wait(days=6)
        self._say("secretary", f"decide {meeting} “{contents.DRAFT_MINUTES}.”")
        self._draft_minutes(meeting)

    def _hold_meeting_without_minutes(self) -> None:
        self._plan_meeting("unminuted", "Extra meeting")
        self._wait(days=4)

    def _prepare_next_meeting(self) -> None:
        meeting = self._plan_meeting("next", contents.MEETING, days=20)
        self._say("secretary", f"meeting {meeting} link https://{contents.MEETING_LINK}")
        self._say("member", f"item “{contents.AGENDA_ITEM}”")
        self.places["item"] = str(self.office.do(lambda tx: tx.agenda.of_meeting(meeting)[-1].id))
        self._open_vote("open_vote", "chair", f"global-meeting “{contents.OPEN_VOTE}?”")
        draft = self._draft_vote("handed_in_draft", "lead", f"global-meeting “{contents.HANDED_IN_DRAFT}?”")
        self._say("lead", f"hand in {draft}")
        draft = self._draft_vote("discarded_draft", "lead", f"global-meeting “{contents.DISCARDED_DRAFT}?”")
        self._say("lead", f"discard {draft}")
        self.places["session"] = str(self.office.do(lambda tx: tx.sessions.of_meeting(meeting)[0].id))

    def _work_in_group(self) -> None:
        self._post("update", "group-member", f"update training #1 {contents.UPDATE}")
        hidden = self._post("hidden_update", "group-member", f"update training {contents.HIDDEN_UPDATE}")
        self._say("lead", f"hide update {hidden} It names a person.")
        self._reply("reply", "My comments are attached.")
        self._say("lead", f"hide {self._reply('hidden_reply', 'Here are the drivers.')} It names people.")
        self._post("report", "secretary", f"report procurement needs help: {contents.REPORT}")
        self._keep_report_draft()
        self._say("group-member", f"askgroup training “{contents.POLL}?” {contents.POLL_OPTION}, Beans")
        self.places["poll"] = "1"
        vote = self._open_vote("open_group_vote", "lead", f"training “{contents.OPEN_GROUP_VOTE}?”")
        self._say("group-member", f"comment {vote} {contents.COMMENT}?")
        self._draft_vote("leads_draft", "lead", f"training “{contents.LEADS_DRAFT}?”")
        self._draft_vote("orphaned_draft", "left", f"training “{contents.ORPHANED_DRAFT}?”")
        self._say("unconfirmed", f"contact {contents.QUESTION_TO_SECRETARIAT}?")

    def _add_files(self) -> None:
        update = f"update:{self.places['update']}"
        reply, hidden_reply = (f"remark:{self.places[place]}" for place in ("reply", "hidden_reply"))
        for place, subject, name, text in (
            ("file", update, contents.FILE_NAME, contents.FILE),
            ("replys_file", reply, contents.REPLYS_FILE_NAME, contents.REPLYS_FILE),
            (
                "hidden_replys_file",
                hidden_reply,
                contents.HIDDEN_REPLYS_FILE_NAME,
                contents.HIDDEN_REPLYS_FILE,
            ),
            ("removed_file", update, "removed.pdf", "Removed"),
            (
                "drafts_file",
                f"vote:{self.places['leads_draft']}",
                contents.DRAFTS_FILE_NAME,
                contents.DRAFTS_FILE,
            ),
            ("agendas_file", f"vote:{self.places['handed_in_draft']}", "motion.pdf", "A motion"),
            ("shared_file", "output:2:1", contents.SHARED_FILE_NAME, contents.SHARED_FILE),
            ("endorsed_file", "output:1:1", "handbook.pdf", contents.ENDORSED_FILE),
            ("unposted_file", "", "unposted.pdf", "Unposted"),
        ):
            self.places[place] = str(self._keep_file(subject, name, make_pdf(text)).id)
        picture = self._keep_file(update, "tents.png", make_png())
        self.places |= {"picture": picture.secret, "picture_file": str(picture.id)}
        self.places["unposted_picture"] = self._keep_file("", "tents.png", make_png()).secret
        self._say("secretary", f"remove file {self.places['removed_file']} {contents.REMOVAL}.")

    def _keep_file(self, subject: str, name: str, content: bytes) -> StoredFile:
        return asyncio.run(keep_file(self.office.store, subject, name, content, NAMES["lead"]))

    def _keep_report_draft(self) -> None:
        fields = {
            "group": "training",
            "meeting": self.places["next"],
            "state": "stalled",
            "text": contents.REPORT_DRAFT,
            "keep": "yes",
        }
        self.office.fills(NAMES["lead"], "send-report", fields)

    def _let_somebody_leave(self) -> None:
        self._say("secretary", f"left “{NAMES['left']}” yes")
        mail = self.readers["left"].mail
        self.readers["left-and-back"] = Credentials(self._sign_in("left"), mail=mail)
        self._say("lead", f"move call 1 link https://{contents.CALL_LINK}")

    def _give_tokens(self) -> None:
        tomorrow = self.office.now + timedelta(days=1)
        self._make_token("revoked-token", "as members")
        self._say("secretary", "tools stop token 1")
        self._make_token("public-token", "as public")
        self._make_token("members-token", "as members")
        self._make_token("leavers-token", "as members", maker="left")
        self._make_token("posting-token", "as posting")
        self._make_token("leavers-posting-token", "as posting", maker="left")
        self._make_token("expired-token", f"as members until {tomorrow:%Y-%m-%d}")
        self.office.now += timedelta(days=2)

    def _give_links(self) -> None:
        """Makes the addresses that contain a secret. They come last, because they soon expire."""
        self.places["sign_in_code"] = self._make_sign_in_code("member")
        lead = self.office.do(lambda tx: _find_person(tx, "lead"))
        self.office.do(lambda tx: tx.mailboxes.confirm(lead.id, lead.mail))
        self.places["leads_proof"] = self.office.seals.signer.build_reader_proof(lead.id, lead.mail)
        self.places["forged_proof"] = Signer.temporary().build_reader_proof(lead.id, lead.mail)
        self.places["leads_answer"] = self.office.do(self._keep_leads_answer)

    def _keep_leads_answer(self, tx: Transaction) -> str:
        answer = Answer(Reply(WORDS("en").card(contents.LEADS_ANSWER)))
        visit = Mock(Visit, session=session.find(tx, self.readers["lead"].cookie))
        return store_answer(tx, answer, visit)

    def _note_first_use(self, tx: Transaction) -> None:
        """The first request of a day prolongs its session or marks its token, and so changes the store."""
        for reader in self.readers.values():
            if signed_in := session.find(tx, reader.cookie):
                session.prolong(tx, reader.cookie, signed_in)
            if token := tx.tokens.find_by_secret(reader.token):
                tx.tokens.mark_used(token.id)

    def _say(self, role: str, words: str) -> str:
        """Types a command, and says yes if it asks first."""
        first = self.office.asks(NAMES[role], *split_command(words))
        reply = self.office.agrees(NAMES[role], first)
        assert not reply.refused, (words, reply)
        assert not reply.is_question, (words, reply)
        return encode_reply(reply)

    def _wait(self, days: int) -> None:
        self.office.now += timedelta(days=days)
        self.office.fire()

    def _sign_in(self, role: str) -> str:
        """Uses a private link, and returns the cookie of the new session."""
        code = self._make_sign_in_code(role)
        identity = expect(self.office.do(lambda tx: sign_in(tx, code, Hints())))
        return self.office.do(lambda tx: session.begin(tx, Session.for_web_account(identity)))

    def _make_sign_in_code(self, role: str) -> str:
        return find_in(self._say(role, "web"), r"code=([\w-]+)")

    def _make_feed(self, role: str) -> str:
        return find_in(self._say(role, "calendar new"), r"/own/([\w-]+)\.ics")

    def _make_token(self, reader: str, words: str, maker: str = "secretary", label: str = "") -> None:
        answer = self._say(maker, f"token “{label or reader}” {words}")
        self.readers[reader] = Credentials(token=find_in(answer, r"plenary_[\w-]+"))

    def _plan_meeting(self, place: str, title: str, days: int = 1) -> int:
        day = self.office.now + timedelta(days=days)
        self._say("secretary", f"meeting new “{title}” date {day:%Y-%m-%d} 14:00")
        number = self.office.do(lambda tx: expect(tx.meetings.current_or_next()).id)
        for role in VOTERS:
            self._say(role, f"attend {number} in")
        self.places[place] = str(number)
        return number

    def _draft_minutes(self, meeting: int) -> None:
        self.office.do(lambda tx: draft_minutes(tx, expect(tx.meetings.get(meeting)), WORDS, None))

    def _draft_vote(self, place: str, role: str, words: str) -> int:
        self._say(role, f"motion {words}")
        drafts = self.office.do(lambda tx: tx.votes.list_in_state(states=(VoteState.DRAFT,)))
        number = max(draft.id for draft in drafts)
        self.places[place] = str(number)
        return number

    def _open_vote(self, place: str, role: str, words: str) -> int:
        number = self._draft_vote(place, role, words)
        self._say(role, f"open {number}")
        return number

    def _post(self, place: str, role: str, words: str) -> int:
        self.office.now += timedelta(minutes=30)
        self._say(role, words)
        number = self.office.do(lambda tx: tx.updates.list_latest(None, 1)[0].id)
        self.places[place] = str(number)
        return number

    def _reply(self, place: str, words: str) -> int:
        """Lets the focal point reply to the update."""
        update = int(self.places["update"])
        self._say("focal-point", f"reply update {update} {words}")
        number = self.office.do(lambda tx: tx.remarks.of_update(update)[-1].id)
        self.places[place] = str(number)
        return number


def _find_person(tx: Transaction, role: str) -> Member:
    return tx.people.find_by_name(NAMES[role])[0]


def _join(tx: Transaction, role: str, role_in_group: Role) -> None:
    person = _find_person(tx, role)
    tx.memberships.join(
        find_group(tx).id, person.id, expect(person.organisation_id), role_in_group, founder=True
    )
