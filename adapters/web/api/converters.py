"""Converts groups, meetings, decisions and results to the objects that the API returns."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from adapters.web.api import schemas
from adapters.web.public import is_for_all, is_settled
from bot.domain.community import GroupKind, Names, choose_name
from bot.domain.counting.figures import Contest
from bot.domain.counting.motion import Tally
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
from bot.domain.votes.votes import COUNTED_STATES, LIVE_STATES, Vote, VoteState
from bot.facts import endorsements
from bot.facts import votes as facts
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
class Reader:
    """The reader of one request. `url` is our address, `sees` what the token may read."""

    tx: Transaction
    localizers: Localizers
    url: str
    sees: TokenScope
    has_public_board: bool

    @property
    def is_member(self) -> bool:
        """Whether the token may read what all confirmed members see."""
        return self.sees is TokenScope.MEMBERS

    def may_see(self, vote: Vote) -> bool:
        """Whether the token may read a vote. The rules are the same as on the pages."""
        return self.is_member or (is_settled(vote) and is_for_all(self.tx, vote))

    def may_read(self, file: StoredFile) -> bool:
        if self.is_member:
            return may_all_members_read(self.tx, file)
        return self.has_public_board and endorsements.is_endorsed_file(self.tx, file)

    def translate(self, say: Callable[[Localizer], str]) -> dict[str, str]:
        """Our own words in every language of the community."""
        return {
            code: say(self.localizers(code).fit(self.tx.community)) for code in self.tx.community.languages
        }

    def texts(self, names: Names) -> dict[str, str]:
        """A member's text in every language of the community. Missing translations keep the original."""
        return {code: choose_name(names, code) for code in self.tx.community.languages}

    def notice(self, worth: schemas.Worth) -> dict[str, str]:
        return self.translate(lambda l10n: l10n.words(NOTICES[worth], body=self.tx.groups.plenary))

    def worth(self, vote: Vote) -> schemas.Worth:
        if vote.state is VoteState.VOID:
            return schemas.Worth.CANCELLED
        if vote.rule.body != Body.PLENARY or vote.rule.straw:
            return schemas.Worth.SHARED
        if not is_final(vote):
            return schemas.Worth.PENDING
        return schemas.Worth.ENDORSED if endorsements.is_endorsing(self.tx, vote) else schemas.Worth.DECIDED


def describe_group(reader: Reader, group: Group) -> schemas.Group:
    """A group without its people, as everybody may see it."""
    page = f"/{group.slug}" if group.kind is GroupKind.WORKING else ""
    return schemas.Group(
        id=group.slug,
        kind=group.kind.value,
        state=group.state.value,
        name=reader.texts(group.names),
        organisations=len(find_represented_organisations(reader.tx.memberships.of_group(group.id))),
        mandate=_describe_mandate(reader, group),
        url=f"{reader.url}/groups{page}",
    )


def _describe_mandate(reader: Reader, group: Group) -> schemas.Mandate | None:
    mandate = reader.tx.mandates.get_current(group.id)
    if mandate is None:
        return None
    endorsed = endorsements.find_endorsement(
        reader.tx, EndorsementSubject.of_mandate(group, mandate.version)
    ).is_endorsed
    worth, charter = schemas.Worth.ENDORSED if endorsed else schemas.Worth.SHARED, mandate.charter
    return schemas.Mandate(
        worth=worth,
        notice=reader.notice(worth),
        version=mandate.version,
        starts_on=charter.start,
        ends_on=charter.end,
        purpose=reader.texts(charter.purpose),
        objectives=[reader.texts(objective.texts) for objective in charter.objectives],
    )


def describe_meeting(reader: Reader, meeting: Meeting) -> schemas.Meeting:
    """A meeting. Only members get the link to take part."""
    minutes = reader.tx.minutes.get(meeting.id)
    return schemas.Meeting(
        id=meeting.id,
        title=meeting.title,
        cancelled=meeting.dropped_at is not None,
        starts_at=meeting.starts_at,
        ends_at=meeting.ends_at,
        zone=meeting.zone,
        sessions=[
            schemas.Session(
                id=session.id,
                title=session.sitting.title,
                starts_at=session.starts_at,
                ends_at=session.ends_at,
            )
            for session in reader.tx.sessions.of_meeting(meeting.id)
        ],
        online_url=(meeting.link or None) if reader.is_member else None,
        note_url=f"{reader.url}/notes/{meeting.id}" if minutes and minutes.number else None,
        url=f"{reader.url}/meetings/{meeting.id}",
    )


def describe_call(reader: Reader, call: Call) -> schemas.Call:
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


def _name_kind(update: Update) -> str:
    if update.is_announcement:
        return "announcement"
    return "report" if update.is_report else "update"


def describe_update(reader: Reader, update: Update) -> schemas.Update:
    return schemas.Update(
        id=update.id,
        kind=_name_kind(update),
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
        files=_describe_files(reader, Key.UPDATE.of(update.id)),
        via=update.via,
        worth=schemas.Worth.SHARED,
        notice=reader.notice(schemas.Worth.SHARED),
        url=f"{reader.url}/updates/{update.id}",
    )


def _describe_files(reader: Reader, subject: str) -> list[schemas.File]:
    """The files of a subject that the token may read. One that is not kept only appears if it has a link."""
    attached = reader.tx.files.list_attached(subject)
    listed = (file for file in attached if file.is_kept_or_waiting or file.link)
    return [_describe_file(reader, file) for file in listed if reader.may_read(file)]


def _describe_file(reader: Reader, file: StoredFile) -> schemas.File:
    return schemas.File(
        name=file.name,
        state=file.state.value,
        size=file.size if file.is_kept else None,
        media_type=file.media_type if file.is_kept else None,
        sha256=file.sha256 if file.is_kept else None,
        url=f"{reader.url}/api/v1{file.path}" if file.is_kept_or_waiting else file.link,
    )


def select_versions(reader: Reader, output: Output) -> Output | None:
    """The output with the versions that the token may read; None if there are none."""
    if reader.is_member:
        return output
    return endorsements.filter_endorsed_versions(reader.tx, output) if reader.has_public_board else None


def describe_output(reader: Reader, output: Output) -> schemas.Output:
    return schemas.Output(
        id=output.id,
        group=reader.tx.groups.get(output.group_id).slug,
        title=output.title,
        versions=[_describe_version(reader, output, version) for version in reversed(output.versions)],
        url=f"{reader.url}/outputs/{output.id}",
    )


def _describe_version(reader: Reader, output: Output, version: OutputVersion) -> schemas.Version:
    endorsement = endorsements.find_endorsement(
        reader.tx, EndorsementSubject.of_output(output, version.number)
    )
    worth = schemas.Worth.ENDORSED if endorsement.is_endorsed else schemas.Worth.SHARED
    return schemas.Version(
        worth=worth,
        notice=reader.notice(worth),
        version=version.number,
        added_at=version.at,
        link=version.url or None,
        files=_describe_files(reader, Key.OUTPUT.of(output.id, version.number)),
    )


def describe_vote(reader: Reader, vote: Vote) -> schemas.Decision | None:
    """The decision of a vote; None while it is open, or if the token may not see it."""
    if vote.state not in COUNTED_STATES or not reader.may_see(vote):
        return None
    worth = reader.worth(vote)
    return schemas.Decision(
        id=f"vote-{vote.id}",
        decided_at=vote.ended_at,
        text=reader.texts(_find_question(reader, vote)),
        worth=worth,
        notice=reader.notice(worth),
        outcome=vote.result.value if vote.result else None,
        hands=None,
        headcount=None,
        group=reader.tx.groups.get(vote.group_id).slug,
        meeting=vote.meeting_id,
        result_url=f"{reader.url}/api/v1/results/{vote.id}",
        url=f"{reader.url}/votes/{vote.id}",
    )


def describe_decision(reader: Reader, entry: Entry) -> schemas.Decision | None:
    """A decision taken in the room; None if the token is not a member's."""
    if not entry.is_decision or entry.is_withdrawn or not reader.is_member:
        return None
    return schemas.Decision(
        id=f"room-{entry.id}",
        decided_at=entry.at,
        text=dict.fromkeys(reader.tx.community.languages, entry.text),
        worth=schemas.Worth.SHARED,
        notice=reader.notice(schemas.Worth.SHARED),
        outcome=entry.count.result.value if entry.count else None,
        hands=_describe_hands(entry.count) if entry.count else None,
        headcount=_describe_headcount(entry.headcount) if entry.headcount else None,
        group=None,
        meeting=entry.meeting_id,
        result_url=None,
        url=f"{reader.url}/decisions/{entry.id}",
    )


def _describe_hands(count: HandCount) -> schemas.Hands:
    hands = count.hands
    return schemas.Hands(
        yes=hands.yes,
        no=hands.no,
        abstained=hands.abstain,
        needs_two_thirds=hands.needs_two_thirds,
        quorum=count.needed,
    )


def _describe_headcount(headcount: Headcount) -> schemas.Headcount:
    return schemas.Headcount(
        present=headcount.present, quorum=headcount.quorum, recorded_later=headcount.is_late
    )


def describe_result(reader: Reader, vote: Vote) -> schemas.Result | None:
    """A vote with those figures that its result sheet shows."""
    if vote.opened_at is None or not reader.may_see(vote):
        return None
    counts = facts.find_shown_figures(reader.tx, vote) if vote.state in COUNTED_STATES else None
    worth, about_people = reader.worth(vote), reader.tx.elections.of_vote(vote.id) is not None
    return schemas.Result(
        id=vote.id,
        state=_name_state(vote),
        question=reader.texts(_find_question(reader, vote)),
        worth=worth,
        notice=reader.notice(worth),
        kind=vote.rule.kind.value,
        secrecy=vote.rule.secrecy.value,
        group=reader.tx.groups.get(vote.group_id).slug,
        meeting=vote.meeting_id,
        opened_at=vote.opened_at,
        closes_at=vote.closes_at,
        outcome=vote.result.value if vote.result else None,
        turnout=_describe_turnout(reader, vote, counts),
        figures=schemas.Figures(yes=counts.yes, no=counts.no, abstained=counts.abstain)
        if isinstance(counts, Tally)
        else None,
        options=_describe_options(reader, vote, counts)
        if isinstance(counts, Contest) and not about_people
        else None,
        url=f"{reader.url}/votes/{vote.id}",
    )


def _name_state(vote: Vote) -> str:
    if vote.state in LIVE_STATES:
        return vote.state.value
    if vote.state is VoteState.VOID:
        return "cancelled"
    return "final" if is_final(vote) else "closed"


def _find_question(reader: Reader, vote: Vote) -> Names:
    """The question. For an election it comes from the election, because the vote's may name a person."""
    election = reader.tx.elections.of_vote(vote.id)
    return election.question if election else vote.rule.question


def _describe_turnout(reader: Reader, vote: Vote, counts: Tally | Contest | None) -> schemas.Turnout | None:
    """The final turnout, or the current one of an open vote, which only members see."""
    if vote.state in LIVE_STATES:
        now = reader.tx.ballots.count_turnout(vote.id)
        return schemas.Turnout(voted=now.cast, eligible=now.eligible, stayed_out=now.recused)
    if counts is None:
        return None
    return schemas.Turnout(voted=counts.cast, eligible=counts.eligible, stayed_out=counts.recused)


def _describe_options(reader: Reader, vote: Vote, contest: Contest) -> list[schemas.Option]:
    count = contest.count
    first = count.stages[0].totals if count.stages else {}
    return [
        schemas.Option(
            text=reader.texts(option.names),
            chosen=option.key in count.winners,
            votes=int(first.get(option.key, 0)) if count.stages else None,
        )
        for option in vote.rule.options
    ]
