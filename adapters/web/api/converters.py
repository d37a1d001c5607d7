"""Converts domain objects, such as groups, meetings and votes, to the objects that the API returns.

An API token has one of two scopes: it reads what confirmed members see, or only what is public. Texts that
others may quote have a `worth`: their status, such as merely shared by a group, or endorsed by a vote of the
global meeting. Their `notice` states it in words.

An output is a document that a group has produced, and a call is a group's own meeting. A result is final once
it can no longer change. A vote is live while it is open or suspended, and void if it was cancelled. A file is
kept if its content is stored, and waiting while it is downloaded from a chat platform.
"""

from collections.abc import Callable
from dataclasses import dataclass

from adapters.web.api import schemas
from adapters.web.public import has_public_page
from bot.domain.community import GroupKind, Names, choose_name
from bot.domain.counting.figures import Contest
from bot.domain.counting.motion import Tally
from bot.domain.expecting import expect
from bot.domain.files import StoredFile
from bot.domain.groups.calls import Call
from bot.domain.groups.groups import Group
from bot.domain.groups.memberships import find_represented_organisations
from bot.domain.groups.outputs import Output, OutputVersion
from bot.domain.groups.updates import Update
from bot.domain.keys import Key
from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.hands import HandCount, Headcount
from bot.domain.meetings.meetings import Meeting
from bot.domain.profiles import Body
from bot.domain.tools.tokens import TokenScope
from bot.domain.votes.endorsements import EndorsementSubject
from bot.domain.votes.history import is_final
from bot.domain.votes.quick_polls import QuickPoll
from bot.domain.votes.votes import COUNTED_STATES, LIVE_STATES, Vote, VoteState
from bot.facts import endorsements, vote_figures
from bot.facts.people import name_organisation
from bot.home.file_rights import may_all_members_read
from bot.phrases import Localizer, Localizers, gettext_noop
from bot.ports import Transaction

NOTICES = {
    schemas.Worth.SHARED: gettext_noop("Shared, not endorsed."),
    schemas.Worth.PENDING: gettext_noop("The result is not final yet."),
    schemas.Worth.DECIDED: gettext_noop("Decided by {body}."),
    schemas.Worth.ENDORSED: gettext_noop("Endorsed by {body}"),
    schemas.Worth.CANCELLED: gettext_noop("This vote has been cancelled."),
}


@dataclass(frozen=True, slots=True)
class ApiReader:
    """The context of one API request: its transaction, and what its token may read."""

    tx: Transaction
    localizers: Localizers
    url: str
    """The site's base URL."""
    scope: TokenScope
    has_public_board: bool
    """Whether visitors can see the site's overview, the board, and with it endorsed outputs."""

    @property
    def has_member_scope(self) -> bool:
        """Whether the token may read what all confirmed members see."""
        return self.scope is TokenScope.MEMBERS

    def may_see_vote(self, vote: Vote) -> bool:
        """Whether the token may read a vote. A public token gets the same results as a visitor."""
        return self.has_member_scope or has_public_page(self.tx, vote)

    def may_read_file(self, file: StoredFile) -> bool:
        if self.has_member_scope:
            return may_all_members_read(self.tx, file)
        return self.has_public_board and endorsements.is_endorsed_file(self.tx, file)

    def translate(self, describe: Callable[[Localizer], str]) -> dict[str, str]:
        """Returns one of Plenary's own texts in every language of the community, by language code."""
        return {
            code: describe(self.localizers(code).fit(self.tx.community))
            for code in self.tx.community.languages
        }

    def localise_texts(self, names: Names) -> dict[str, str]:
        """Returns a member's text in every language of the community. The original fills any gaps."""
        return {code: choose_name(names, code) for code in self.tx.community.languages}

    def translate_notice(self, worth: schemas.Worth) -> dict[str, str]:
        return self.translate(lambda l10n: l10n.words(NOTICES[worth], body=self.tx.groups.plenary))

    def determine_worth(self, vote: Vote) -> schemas.Worth:
        if vote.state is VoteState.VOID:
            return schemas.Worth.CANCELLED
        is_straw_poll = vote.rule.straw  # it decides nothing
        if vote.rule.body != Body.PLENARY or is_straw_poll:
            return schemas.Worth.SHARED
        if not is_final(vote):
            return schemas.Worth.PENDING
        return schemas.Worth.ENDORSED if endorsements.is_endorsing(self.tx, vote) else schemas.Worth.DECIDED


def convert_group(reader: ApiReader, group: Group) -> schemas.Group:
    """Converts a group without its people, so that everybody may see it."""
    # Only working groups have a page. The others link to the list of groups.
    page = f"/{group.slug}" if group.kind is GroupKind.WORKING else ""
    return schemas.Group(
        id=group.slug,
        kind=group.kind.value,
        state=group.state.value,
        name=reader.localise_texts(group.names),
        private=group.is_private,
        organisations=len(find_represented_organisations(reader.tx.memberships.of_group(group.id))),
        mandate=_convert_mandate(reader, group),
        url=f"{reader.url}/groups{page}",
    )


def _convert_mandate(reader: ApiReader, group: Group) -> schemas.Mandate | None:
    mandate = reader.tx.mandates.get_current(group.id)
    if mandate is None:
        return None
    subject = EndorsementSubject.of_mandate(group, mandate.version)
    endorsement = endorsements.find_endorsement(reader.tx, subject)
    worth = schemas.Worth.ENDORSED if endorsement.is_endorsed else schemas.Worth.SHARED
    # The charter is the content of this version of the mandate.
    charter = mandate.charter
    return schemas.Mandate(
        worth=worth,
        notice=reader.translate_notice(worth),
        version=mandate.version,
        starts_on=charter.start,
        ends_on=charter.end,
        purpose=reader.localise_texts(charter.purpose),
        objectives=[reader.localise_texts(objective.texts) for objective in charter.objectives],
    )


def convert_meeting(reader: ApiReader, meeting: Meeting) -> schemas.Meeting:
    """Converts a meeting. Only a token with the members' scope gets the link to join online."""
    minutes = reader.tx.minutes.get(meeting.id)
    has_published_minutes = minutes and minutes.number  # minutes get a number when they are published
    return schemas.Meeting(
        id=meeting.id,
        title=meeting.title,
        cancelled=meeting.cancelled_at is not None,
        starts_at=meeting.starts_at,
        ends_at=meeting.ends_at,
        zone=meeting.zone,
        sessions=[
            schemas.Session(
                id=session.id,
                # `sitting` has the session's details, such as its times and its title.
                title=session.sitting.title,
                starts_at=session.starts_at,
                ends_at=session.ends_at,
            )
            for session in reader.tx.sessions.of_meeting(meeting.id)
        ],
        online_url=(meeting.link or None) if reader.has_member_scope else None,
        note_url=f"{reader.url}/notes/{meeting.id}" if has_published_minutes else None,
        url=f"{reader.url}/meetings/{meeting.id}",
    )


def convert_call(reader: ApiReader, call: Call) -> schemas.Call:
    return schemas.Call(
        id=call.id,
        group=reader.tx.groups.get(call.group_id).slug,
        series=call.series_id,
        topic=call.topic,
        cancelled=call.cancelled_at is not None,
        starts_at=call.starts_at,
        ends_at=call.ends_at,
        place=call.place or None,
        online_url=call.link or None,
        url=f"{reader.url}/calls/{call.id}",
    )


def convert_poll(reader: ApiReader, poll: QuickPoll) -> schemas.Poll:
    """Converts a poll to a group. It has only counts, because no token shows what a person has chosen."""
    tally = reader.tx.quick_polls.tally(poll)
    times = poll.times_by_number
    options = [
        schemas.PollOption(
            number=number, text=text, starts_at=times.get(number), count=tally.counts[number - 1]
        )
        for number, text in poll.options_by_number.items()
    ]
    return schemas.Poll(
        id=poll.id,
        group=reader.tx.groups.get(expect(poll.group_id)).slug,
        state="open" if poll.is_open(reader.tx.now) else "closed",
        question=poll.question,
        options=options,
        responses=tally.people,
        several=poll.several,
        limit=poll.choice_limit,
        places=poll.places,
        anonymous=poll.anonymous,
        additions=poll.allows_additions,
        opened_at=poll.opened_at,
        closes_at=min(poll.closes_at, poll.closed_at or poll.closes_at),
        via=poll.via,
        worth=schemas.Worth.SHARED,
        notice=reader.translate_notice(schemas.Worth.SHARED),
        url=f"{reader.url}/polls/{poll.id}",
    )


def _classify_update(update: Update) -> str:
    if update.is_announcement:
        return "announcement"
    return "report" if update.is_report else "update"


def convert_update(reader: ApiReader, update: Update) -> schemas.Update:
    return schemas.Update(
        id=update.id,
        kind=_classify_update(update),
        group=reader.tx.groups.get(update.group_id).slug,
        organisation=name_organisation(reader.tx, update.author_organisation_id) or None,
        meeting=update.meeting_id,
        posted_at=update.posted_at,
        version=update.version,
        text=update.markdown,
        nothing_to_report=update.is_nothing_to_report,
        state=update.state.value if update.state else None,
        request=update.request or None,
        links=list(update.links),
        files=_convert_files(reader, Key.UPDATE.of(update.id)),
        via=update.via,
        worth=schemas.Worth.SHARED,
        notice=reader.translate_notice(schemas.Worth.SHARED),
        url=f"{reader.url}/updates/{update.id}",
    )


def _convert_files(reader: ApiReader, subject: str) -> list[schemas.File]:
    """Converts the files that the token may read of a subject such as "update:12".

    A file that is neither stored nor being downloaded only appears if it has a link.
    """
    attached = reader.tx.files.list_attached(subject)
    listed = (file for file in attached if file.is_kept_or_waiting or file.link)
    return [_convert_file(reader, file) for file in listed if reader.may_read_file(file)]


def _convert_file(reader: ApiReader, file: StoredFile) -> schemas.File:
    return schemas.File(
        name=file.name,
        state=file.state.value,
        size=file.size if file.is_kept else None,
        media_type=file.media_type if file.is_kept else None,
        sha256=file.sha256 if file.is_kept else None,
        url=f"{reader.url}/api/v1{file.path}" if file.is_kept_or_waiting else file.link,
    )


def select_versions(reader: ApiReader, output: Output) -> Output | None:
    """Returns the output with only the versions that the token may read, or None if there are none."""
    if reader.has_member_scope:
        return output if output.versions else None
    return endorsements.filter_endorsed_versions(reader.tx, output) if reader.has_public_board else None


def convert_output(reader: ApiReader, output: Output) -> schemas.Output:
    return schemas.Output(
        id=output.id,
        group=reader.tx.groups.get(output.group_id).slug,
        title=output.title,
        versions=[_convert_version(reader, output, version) for version in reversed(output.versions)],
        url=f"{reader.url}/outputs/{output.id}",
    )


def _convert_version(reader: ApiReader, output: Output, version: OutputVersion) -> schemas.Version:
    subject = EndorsementSubject.of_output(output, version.number)
    endorsement = endorsements.find_endorsement(reader.tx, subject)
    worth = schemas.Worth.ENDORSED if endorsement.is_endorsed else schemas.Worth.SHARED
    return schemas.Version(
        worth=worth,
        notice=reader.translate_notice(worth),
        version=version.number,
        added_at=version.at,
        link=version.url or None,
        files=_convert_files(reader, Key.OUTPUT.of(output.id, version.number)),
    )


def convert_vote_to_decision(reader: ApiReader, vote: Vote) -> schemas.Decision | None:
    """Returns a vote's decision, or None if it is not counted yet or the token may not see it."""
    if vote.state not in COUNTED_STATES or not reader.may_see_vote(vote):
        return None
    worth = reader.determine_worth(vote)
    return schemas.Decision(
        id=f"vote-{vote.id}",
        decided_at=vote.ended_at,
        text=reader.localise_texts(_find_question(reader, vote)),
        worth=worth,
        notice=reader.translate_notice(worth),
        outcome=vote.result.value if vote.result else None,
        hands=None,
        headcount=None,
        group=reader.tx.groups.get(vote.group_id).slug,
        meeting=vote.meeting_id,
        result_url=f"{reader.url}/api/v1/results/{vote.id}",
        url=f"{reader.url}/votes/{vote.id}",
    )


def convert_room_decision(reader: ApiReader, entry: Entry) -> schemas.Decision | None:
    """Converts a decision that was made in the room during a meeting.

    `entry` is something that was recorded for the minutes. Its `count` is the show of hands, if there was
    one, and its `headcount` says how many voters were present. Returns None if the entry is not a decision or
    is withdrawn, or if the token is a public one.
    """
    if not entry.is_decision or entry.is_withdrawn or not reader.has_member_scope:
        return None
    return schemas.Decision(
        id=f"room-{entry.id}",
        decided_at=entry.at,
        text=dict.fromkeys(reader.tx.community.languages, entry.text),
        worth=schemas.Worth.SHARED,
        notice=reader.translate_notice(schemas.Worth.SHARED),
        outcome=entry.result.value if entry.result else None,
        hands=_convert_hands(entry.count) if entry.count else None,
        headcount=_convert_headcount(entry.headcount) if entry.headcount else None,
        group=None,
        meeting=entry.meeting_id,
        result_url=None,
        url=f"{reader.url}/decisions/{entry.id}",
    )


def _convert_hands(count: HandCount) -> schemas.Hands:
    hands = count.hands
    return schemas.Hands(
        yes=hands.yes,
        no=hands.no,
        abstained=hands.abstain,
        needs_two_thirds=hands.needs_two_thirds,
        quorum=count.needed,
    )


def _convert_headcount(headcount: Headcount) -> schemas.Headcount:
    return schemas.Headcount(
        present=headcount.present,
        represented=headcount.represented,
        quorum=headcount.quorum,
        has_quorum=not headcount.lacks_quorum,
        recorded_later=headcount.is_late,
    )


def convert_vote_to_result(reader: ApiReader, vote: Vote) -> schemas.Result | None:
    """Returns a vote with the figures that its result sheet shows.

    Returns None if it has not opened, or the token may not see it.
    """
    if vote.opened_at is None or not reader.may_see_vote(vote):
        return None
    # There are no figures for a consensus call, or if they would reveal who voted how, or the outcome of a
    # pending random draw.
    counts = vote_figures.find_shown_figures(reader.tx, vote) if vote.state in COUNTED_STATES else None
    worth = reader.determine_worth(vote)
    is_election = reader.tx.elections.of_vote(vote.id) is not None
    figures = None
    options = None
    if isinstance(counts, Tally):  # a yes/no question
        figures = schemas.Figures(yes=counts.yes, no=counts.no, abstained=counts.abstain)
    if isinstance(counts, Contest) and not is_election:  # a choice between options that are not people
        options = _convert_options(reader, vote, counts)
    return schemas.Result(
        id=vote.id,
        state=_format_state(vote),
        question=reader.localise_texts(_find_question(reader, vote)),
        worth=worth,
        notice=reader.translate_notice(worth),
        kind=vote.rule.kind.value,
        secrecy=vote.rule.secrecy.value,
        group=reader.tx.groups.get(vote.group_id).slug,
        meeting=vote.meeting_id,
        opened_at=vote.opened_at,
        closes_at=vote.closes_at,
        outcome=vote.result.value if vote.result else None,
        turnout=_convert_turnout(reader, vote, counts),
        figures=figures,
        options=options,
        url=f"{reader.url}/votes/{vote.id}",
    )


def _format_state(vote: Vote) -> str:
    if vote.state in LIVE_STATES:
        return vote.state.value
    if vote.state is VoteState.VOID:
        return "cancelled"
    return "final" if is_final(vote) else "closed"


def _find_question(reader: ApiReader, vote: Vote) -> Names:
    """Returns the question. For an election, it is the election's, because the vote's may name a person."""
    election = reader.tx.elections.of_vote(vote.id)
    return election.question if election else vote.rule.question


def _convert_turnout(reader: ApiReader, vote: Vote, counts: Tally | Contest | None) -> schemas.Turnout | None:
    """Returns the current turnout of a live vote, or otherwise the turnout in `counts`.

    Only a token with the members' scope gets here with a live vote.
    """
    if vote.state in LIVE_STATES:
        turnout = reader.tx.ballots.count_turnout(vote.id)
        return schemas.Turnout(voted=turnout.cast, eligible=turnout.eligible, stayed_out=turnout.recused)
    if counts is None:
        return None
    return schemas.Turnout(voted=counts.cast, eligible=counts.eligible, stayed_out=counts.recused)


def _convert_options(reader: ApiReader, vote: Vote, contest: Contest) -> list[schemas.Option]:
    count = contest.count
    # A stage is one round of counting, and the first has the first preferences. A counting method that
    # compares pairs has no stages.
    first_preferences = count.stages[0].totals if count.stages else {}
    return [
        schemas.Option(
            text=reader.localise_texts(option.names),
            chosen=option.key in count.winners,
            votes=int(first_preferences.get(option.key, 0)) if count.stages else None,
        )
        for option in vote.rule.options
    ]
