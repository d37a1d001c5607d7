"""Who reads a private group, how people get in and out, and what stays common."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from adapters.encryption.signer import Signer
from adapters.formats.record import files
from bot.domain.groups.groups import Role
from bot.domain.keys import Key
from bot.domain.votes.votes import VoteState
from bot.facts.groups import list_groups_owing_reports, list_member_ids
from bot.people import founding
from bot.people.merging import merge_members
from bot.ports import Transaction
from bot.ports.viewers import COMMON, MemberViewer
from bot.views import Text
from manifest import verify
from tests.groups.steps import receive
from tests.rigs.club import Club
from tests.rigs.communities import described, read_by_hand
from tests.rigs.office import HOME, add_person, as_form, find_group, read_untouched
from tests.rigs.outgoing import deliver
from tests.rigs.reading import lines
from tests.rigs.stored_files import attach_file
from tests.rigs.timely import Timely

SECRET = "Karl is in arrears"
ANNOUNCED = "access-granted"
SIGNER = Signer(bytes(32))


@pytest.fixture
def private(timely: Timely, training: int) -> Timely:
    """Training is private, and has one update. Eva and the secretary Sam are outside it."""
    timely.member("sam", "secretary")
    timely.says("ben", f"update training: {SECRET}")
    timely.confirms("ana", "make private training")
    receive(timely)
    return timely


def can_read(office: Timely, name: str) -> bool:
    return SECRET in office.says(name, "updates")


def list_readers(office: Timely) -> set[str]:
    def read(tx: Transaction) -> set[str]:
        return {one.name for one in tx.people.list_by_ids(list_member_ids(tx, find_group(tx).id))}

    return office.do(read)


@pytest.mark.parametrize("line", ["show training", "join training"])
def test_an_outsider_learns_that_it_is_private_and_whom_to_ask(private: Timely, line: str) -> None:
    card = private.chats("eva", line)

    assert card.title == "🔒 Training"
    assert "This group is private. Only its 2 members can read it. To join, ask its lead, ana." in lines(card)
    assert [button.label for button in card.buttons] == ["Members"]
    assert list_readers(private) == {"ana", "ben"}


def test_every_member_sees_its_name_its_people_and_the_changes(private: Timely) -> None:
    details = private.reads("eva", "show training everything")

    assert "ben" in details
    assert "ana has made Training private" in details
    assert SECRET not in details
    assert "🔒 Training" in lines(private.chats("eva", "groups"))


@pytest.mark.parametrize("line", ["updates training", "calls training", "update training: Hello"])
def test_an_outsider_is_not_told_that_the_group_is_empty(private: Timely, line: str) -> None:
    assert "Training is a private group" in private.says("sam", line)


def test_a_newcomer_reads_the_history_and_somebody_who_leaves_loses_it(private: Timely) -> None:
    assert not can_read(private, "eva")
    private.says("ana", "role training eva as member")
    assert can_read(private, "eva")

    assert "cannot rejoin by yourself" in private.says("eva", "leave training")
    private.confirms("eva", "leave training")

    assert not can_read(private, "eva")


def test_an_observer_cannot_get_a_vote_by_joining(private: Timely) -> None:
    private.says("ana", "role training eva as observer")

    assert "already a member" in private.says("eva", "join training")


def test_a_guest_whose_role_ends_does_not_become_a_member(private: Timely) -> None:
    private.says("ana", "role training eva as guest")
    private.confirms("ana", "end role training eva as guest")

    assert list_readers(private) == {"ana", "ben"}


def test_a_closed_group_stays_private_and_its_final_report_is_announced_as_common(private: Timely) -> None:
    line = "group training close decision Minutes report We dismissed the treasurer"

    assert "all members can read its reports" in private.says("sam", line)
    private.confirms("sam", line)
    assert "Training is closed." in lines(private.chats("eva", "show training"))
    assert (can_read(private, "ben"), can_read(private, "eva")) == (True, False)


def test_a_choice_of_groups_marks_the_private_one_and_its_name_can_be_typed(private: Timely) -> None:
    private.joins("ben", Role.REPRESENTATIVE, group="procurement")

    assert "🔒 Training" in [button.label for button in private.types("ben", "update We met").buttons]
    assert "Training" in private.says("ben", "Training")
    assert "We met" not in private.says("eva", "updates")


def test_an_ordinary_member_adds_nobody(private: Timely) -> None:
    assert "Only" in private.says("ben", "role training eva as member")
    assert list_readers(private) == {"ana", "ben"}


@pytest.mark.parametrize("role", ["member", "observer", "guest", "lead"])
def test_a_secretary_who_adds_herself_is_announced(private: Timely, role: str) -> None:
    private.does("sam", f"role training sam as {role}")

    cards = receive(private, ANNOUNCED)

    assert cards.keys() == {"ana", "ben"}
    assert cards["ben"].title == "sam has added themselves to Training"
    assert "sam can now read everything in this group, including earlier posts." in lines(cards["ben"])
    assert "sam has added themselves" in private.reads("eva", "membership-changes training")


@pytest.mark.parametrize(("days", "told"), [(29, {"ana", "ben"}), (31, set())])
def test_those_who_were_removed_hear_of_additions_for_30_days(
    private: Timely, days: int, told: set[str]
) -> None:
    for name in ("ana", "ben"):
        private.confirms("sam", f"end role training {name}")
    private.later(days=days)
    private.does("sam", "role training sam as member")

    assert receive(private, ANNOUNCED).keys() == told


def test_people_who_are_added_at_once_share_one_message(timely: Timely, training: int) -> None:
    timely.member("sam", "secretary")
    ben, eva = (
        timely.do(lambda tx, name=name: tx.people.find_by_name(name)[0].id) for name in ("ben", "eva")
    )
    fields = {"name": "Committee", "lead": "ana", "visibility": "private", "people": f"{ben},{eva}"}

    timely.fills("sam", "new group", fields)

    assert "sam has added ana, ben, eva to Committee" in timely.reads("eva", "membership-changes committee")
    assert "Committee is a private group" in timely.says("sam", "updates committee")


def test_a_request_to_join_from_before_adds_nobody(timely: Timely, training: int) -> None:
    nadia = timely.do(lambda tx: add_person(tx, "nadia", None))
    timely.says("nadia", "join training")
    assert timely.do(lambda tx: tx.join_wishes.of_member(nadia.id))

    timely.confirms("ana", "make private training")

    assert not timely.do(lambda tx: tx.join_wishes.of_member(nadia.id))
    assert "Only its leads can add people" in timely.says("nadia", "join training")


def test_my_data_keeps_a_leavers_own_words_and_no_others(private: Timely) -> None:
    private.says("ana", "reply update 1 Write to him")
    private.does("ana", "action “Call the lawyer” ben 2027-06-01")
    private.confirms("ben", "leave training")

    def read(tx: Transaction) -> str:
        (ben,) = tx.people.find_by_name("ben")
        with tx.viewed_by(MemberViewer(ben.id)):
            return repr([*tx.personal_data.list_rows(ben.id)])

    data = private.do(read)

    assert SECRET in data
    assert "'actions'" in data
    assert "lawyer" not in data
    assert "Write to him" not in data


def test_a_report_is_for_all_members_but_its_replies_are_not(private: Timely) -> None:
    private.does("sam", "plan-meeting “Autumn” date 2026-09-20 14:00")
    question = private.says("ana", "report training: on track: All is well")
    assert "all members can read its reports" in question
    private.confirms("ana", "report training: on track: All is well")
    private.says("ben", "reply update 2 Except for Karl")

    report = private.says("eva", "read-update 2")

    assert "All is well" in report
    assert SECRET not in report
    assert "reply update" not in report
    assert "Read updates" not in private.says("eva", "history 2")
    assert "Karl" not in private.says("eva", "replies 2")
    assert "Training is a private group" in private.says("eva", "reply update 2 Who?")
    assert "Except for Karl" in private.says("ana", "replies 2")


def test_an_output_is_for_all_members_and_its_preview_says_so(private: Timely) -> None:
    line = "output training “Guide” https://example.org/guide"

    assert "all members can read its reports and outputs" in private.says("ana", line)
    private.confirms("ana", line)
    assert "Guide" in private.says("eva", "outputs training")


def test_it_owes_no_report(private: Timely) -> None:
    assert "training" not in [group.slug for group in private.do(list_groups_owing_reports)]


def test_its_pictures_have_no_url_without_sign_in(timely: Timely, training: int) -> None:
    timely.says("ben", "update training: The shed")
    timely.do(lambda tx: attach_file(tx, Key.UPDATE.of(1), "shed.png", "ben"))

    def list_urls() -> list[str]:
        body = timely.types("ana", "read-update 1").body
        return [part.picture.url for part in body if isinstance(part, Text) and part.picture]

    assert "/pictures/" in list_urls()[0]
    timely.confirms("ana", "make private training")
    assert list_urls() == [""]


def test_the_preview_of_making_it_private_lists_who_stays_and_changes_nothing(
    timely: Timely, training: int
) -> None:
    timely.chats("ana", "follow training", "C1")

    preview = timely.reads("ana", "make private training")

    assert "including its earlier posts: ana, ben." in preview
    assert "The link to a Slack channel will end" in preview
    assert "emails that have been sent, stay where they are" in preview
    assert not timely.do(find_group).is_private
    timely.confirms("ana", "make private training")
    assert not timely.do(lambda tx: tx.conversations.list_followers(training))


def test_neither_the_plenary_nor_a_group_with_an_open_vote_becomes_private(timely: Timely) -> None:
    timely.add_voting_lead("ana", "secretary")
    plenary = timely.do(lambda tx: tx.groups.plenary.slug)
    number = timely.open_motion("ana", "training “Buy a van?”")

    assert "cannot be private" in timely.says("ana", f"make private {plenary} yes")
    assert f"during vote {number}" in timely.says("ana", "make private training yes")


def test_a_request_to_link_a_channel_is_dropped(timely: Timely, training: int) -> None:
    timely.chats("ben", "ask-channel training", "C1")
    button = receive(timely, "channel-asked")["ana"].buttons[0]

    timely.confirms("ana", "make private training")

    assert "no pending request" in lines(timely.chats("ana", button))
    assert "Only a lead" in lines(timely.chats("ben", "ask-channel training", "C1"))


def test_only_a_group_without_content_becomes_open_again(timely: Timely, training: int) -> None:
    timely.confirms("ana", "make private training")
    assert "is open to all members" in timely.confirms("ana", "make open training")

    timely.confirms("ana", "make private training")
    timely.says("ben", f"update training: {SECRET}")

    assert "cannot become open" in timely.says("ana", "make open training yes")
    assert not can_read(timely, "eva")


def test_the_community_file_makes_a_group_private_but_never_open(timely: Timely, training: int) -> None:
    def load(text: str) -> None:
        timely.do(lambda tx: founding.load_community(tx, described(text), text))

    timely.says("ben", f"update training: {SECRET}")
    source = read_by_hand()

    load(source.replace("\n  training:\n", "\n  training:\n    private: yes\n"))
    assert not can_read(timely, "eva")
    load(source)

    assert not can_read(timely, "eva")
    assert can_read(timely, "ben")


def test_a_list_of_people_adds_nobody(private: Timely) -> None:
    rows = f"name,organisation,class,mail,group\nZoe Adler,{HOME},ngo,zoe@example.org,Training"

    answer = private.fills("sam", "load", {"list": rows})

    assert "a list adds nobody" in answer
    assert list_readers(private) == {"ana", "ben"}


def test_a_merge_that_lets_another_account_in_is_announced(private: Timely) -> None:
    def merge(tx: Transaction) -> None:
        (eva,), (ben,), (sam,) = map(tx.people.find_by_name, ("eva", "ben", "sam"))
        merge_members(tx, eva, ben, sam.id)

    private.do(merge)

    assert receive(private, ANNOUNCED)["ana"].title == "ben can now read Training with another account"


def test_what_an_insider_drafts_for_a_meeting_has_nothing_private(private: Timely) -> None:
    private.says("ana", "role training sam as member")
    private.does("sam", "plan-meeting “Autumn” date 2026-09-20 14:00")
    private.says("ana", "action “Write to Karl” ben 2027-06-01")
    private.says("ben", f"update training: {SECRET} again")
    meeting = private.do(lambda tx: tx.meetings.current_or_next())
    shown = [private.says("sam", f"{command} {meeting.id}") for command in ("agenda", "briefing")]
    private.later(days=20)
    private.does("sam", f"note {meeting.id} draft")

    minutes = private.says("sam", f"read-minutes {meeting.id}")

    assert "Autumn" in minutes
    assert "Karl" not in "".join((*shown, minutes))


class TestBodyWithSeats:
    @pytest.fixture
    def club(self, tmp_path: Path) -> Iterator[Club]:
        """Pat chairs the private Board, on which Tom has a seat. Neither has a role in it."""
        with Club(tmp_path) as club:
            club.member("sam", "secretary")
            club.members("pat", "tom", "uma")
            club.does("sam", "seat president pat")
            club.does("sam", "seat trustee-1 tom")
            club.confirms("sam", "make private board")
            club.do(deliver)
            yield club

    def test_the_holders_read_it_and_its_chair_acts_as_lead(self, club: Club) -> None:
        club.says("tom", f"update board: {SECRET}")

        assert [SECRET in club.says(name, "updates") for name in ("pat", "tom", "sam")] == [True, True, False]
        assert "To join, ask its lead, pat." in lines(club.chats("uma", "join board"))
        assert "Role assigned" in club.says("pat", "role board uma as observer")

    def test_a_new_holder_is_announced_and_the_earlier_one_loses_it(self, club: Club) -> None:
        club.says("tom", f"update board: {SECRET}")

        club.does("sam", "seat trustee-1 uma")

        told = {name: card.title for kind, name, card in club.do(deliver) if kind == ANNOUNCED}
        assert told == dict.fromkeys(("pat", "tom"), "sam has added uma to Board")
        assert [SECRET in club.says(name, "updates") for name in ("tom", "uma")] == [False, True]

    def test_the_election_of_a_seat_stays_common(self, club: Club) -> None:
        club.does("sam", "call-election board trustee-2 until “in 3d”")
        for name in ("uma", "sam"):
            club.does(name, f"nominate 1 {name}")
        club.pass_time(timedelta(days=4))

        def list_common(tx: Transaction) -> list[bool]:
            vote_ids = [vote.id for vote in tx.votes.list_in_state(states=tuple(VoteState))]
            with tx.viewed_by(COMMON):
                return [tx.votes.get(vote_id) is not None for vote_id in vote_ids]

        assert club.do(list_common) == [True]


class TestVotes:
    @pytest.fixture
    def voting(self, timely: Timely) -> Timely:
        """Old joined Training before Ana, its lead. Their organisation's delegate is not in it."""
        timely.delegate("delegate")
        timely.members("old", "ana")
        timely.member("sam", "secretary")
        timely.joins("old", Role.REPRESENTATIVE, founder=True)
        timely.now += timedelta(days=1)
        timely.joins("ana", Role.LEAD, Role.REPRESENTATIVE, founder=True)
        timely.confirms("ana", "make private training")
        return timely

    @staticmethod
    def list_voters(office: Timely, number: int) -> list[str]:
        def read(tx: Transaction) -> list[str]:
            vote = tx.votes.get(number)
            people = tx.people.list_all_confirmed()
            return [one.name for one in people if tx.voters.find_unit_of(vote, one.id)]

        return office.do(read)

    def test_the_longest_serving_representative_votes_if_the_delegate_is_outside(
        self, voting: Timely
    ) -> None:
        number = voting.open_motion("ana", "training “Expel Karl?”")

        assert self.list_voters(voting, number) == ["old"]
        assert "Karl" not in voting.says("delegate", f"vote {number} yes")

    def test_the_delegate_votes_if_she_is_in_the_group(self, voting: Timely) -> None:
        voting.says("ana", "role training delegate as member")

        assert self.list_voters(voting, voting.open_motion("ana", "training “Expel Karl?”")) == ["delegate"]

    def test_a_voter_who_is_removed_reads_the_vote_until_it_closes(self, voting: Timely) -> None:
        number = voting.open_motion("ana", "training “Expel Karl?” closes in 5d")
        voting.now += timedelta(hours=1)
        voting.confirms("sam", "end role training old")

        assert "Expel Karl" in voting.says("old", f"vote {number}")
        voting.later(days=6)
        assert "Expel Karl" not in voting.says("old", f"result {number}")
        assert "Only the members of Training can see this vote" in voting.reads("ana", f"result {number}")

    @pytest.mark.parametrize(("reader", "vote_count"), [("ana", 1), ("sam", 0)])
    def test_members_verify_its_votes_and_others_get_a_record_with_only_hashes(
        self, voting: Timely, reader: str, vote_count: int
    ) -> None:
        def write(tx: Transaction) -> files.Files:
            tx.log.number_events(1000)
            with tx.viewed_by(MemberViewer(tx.people.find_by_name(reader)[0].id)):
                return files.write_record(tx, files.find_export_scope(tx, "community"), SIGNER.public_key)

        number = voting.open_motion("ana", "training “Expel Karl?” closes in 5d")
        voting.says("old", f"vote {number} yes")
        voting.later(days=6)

        written = dict(files.sign_files(voting.do(write), SIGNER))

        record, votes = verify.check(written)
        assert (record.wrong, len(votes)) == ([], vote_count)
        assert (b"Karl" in b"".join(written.values())) is bool(vote_count)


class TestActionItems:
    LINE = "action “Write to Karl” ben 2027-06-01"

    @pytest.fixture
    def inside(self, private: Timely) -> Timely:
        """The secretary is in the group too."""
        private.says("ana", "role training sam as member")
        return private

    @staticmethod
    def link_channel(office: Timely) -> None:
        office.presses("ana", office.chats("ana", "follow training", "C1"), "Link to this channel", "C1")

    def test_one_from_the_groups_channel_is_private_even_if_a_secretary_types_it(
        self, private: Timely
    ) -> None:
        self.link_channel(private)

        assert "Only the members of Training can read it." in lines(private.chats("sam", self.LINE, "C1"))
        assert "Karl" in private.says("ben", "actions")
        assert "Karl" not in private.says("eva", "actions")

    def test_its_owner_must_be_in_the_group(self, private: Timely) -> None:
        self.link_channel(private)
        private.chats("ana", self.LINE, "C1")

        assert "eva is not in the private group" in lines(
            private.chats("sam", self.LINE.replace("ben", "eva"), "C1")
        )
        assert "eva is not in the private group" in private.says("ana", "reassign 1 eva")

    @pytest.mark.parametrize(("answer", "is_common"), [("Only Training", False), ("All members", True)])
    def test_somebody_who_shares_the_group_with_the_owner_is_asked(
        self, inside: Timely, answer: str, is_common: bool
    ) -> None:
        question = inside.chats("sam", self.LINE)
        assert not inside.do(lambda tx: tx.actions.list_open())

        inside.presses("sam", question, answer)

        assert "Karl" in inside.says("ben", "actions")
        assert ("Karl" in inside.says("eva", "actions")) is is_common

    def test_the_form_asks_too_and_preselects_nothing(self, inside: Timely) -> None:
        form = as_form(inside.chats_form("sam", "action"))
        fields = read_untouched(form) | {"text": "Write to Karl", "person": "ben", "due": "2027-06-01"}
        assert fields["belongs-to"] == ""

        inside.fills("sam", "action", fields | {"belongs-to": form.inputs[-1].options[0][0]})

        assert "Karl" in inside.says("ben", "actions")
        assert "Karl" not in inside.says("eva", "actions")

    def test_nobody_is_asked_during_a_meeting(self, inside: Timely) -> None:
        inside.does("sam", "plan-meeting “Autumn” date 2026-09-20 14:00")
        inside.now = inside.do(lambda tx: tx.meetings.current_or_next().starts_at)

        inside.says("sam", self.LINE)

        assert "Karl" in inside.says("eva", "actions")

    def test_a_lead_reassigns_one_whose_owner_has_left_the_group(self, private: Timely) -> None:
        private.says("ana", self.LINE)
        private.confirms("ben", "leave training")

        assert "[reassign 1]" in private.reads("ana", "actions")
        assert "Action item 1 has no owner" in private.says("ana", "home everything")
        assert "Action item assigned" in private.says("ana", "reassign 1 ana")
