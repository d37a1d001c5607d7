"""The list of members, a meeting's participants and the answers to a poll, as spreadsheets."""

from collections import defaultdict
from functools import partial

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.chat.asgi import RequestRejected
from adapters.formats.spreadsheets.writer import write_xlsx
from adapters.uploads.file_types import XLSX
from adapters.web.downloads import build_download_response
from adapters.web.site import NoSuchPage, Site
from adapters.web.visits import Visit
from bot.domain.expecting import expect
from bot.domain.spelling import fold_text
from bot.facts.directory import search_directory
from bot.facts.participants import Participant, list_participants
from bot.facts.people import name_in_document
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.votes.cards.poll_options import name_options
from bot.votes.poll_downloads import may_download_answers

MEMBER_COLUMNS = ("name", "organisation", "class", "mail", "group", "role", "language")
"""The columns that the import of a list reads. "class" is the kind of the organisation."""
CLUB_COLUMNS = ("name", "mail", "group", "language", "votes")
"""The columns for a community of individuals, which has no organisations."""


def routes(site: Site) -> list[Route]:
    async def download_members(_request: HttpRequest, visit: Visit) -> Response:
        _require_secretariat(visit)
        content = await site.read(visit.viewer, partial(write_members, l10n=visit.l10n))
        return build_download_response(content, XLSX.media_type, "members.xlsx")

    async def download_participants(request: HttpRequest, visit: Visit) -> Response:
        _require_secretariat(visit)
        number = request.path_params["number"]
        content = await site.read(visit.viewer, partial(_write_participants, number=number, l10n=visit.l10n))
        if content is None:
            raise NoSuchPage
        return build_download_response(content, XLSX.media_type, f"participants-{number}.xlsx")

    async def download_answers(request: HttpRequest, visit: Visit) -> Response:
        number = request.path_params["number"]
        content = await site.read_or_404(visit.viewer, partial(_write_answers, number=number, visit=visit))
        return build_download_response(content, XLSX.media_type, f"poll-{number}.xlsx")

    return [
        Route("/people.xlsx", site.require_sign_in(download_members)),
        Route("/meetings/{number:int}/participants.xlsx", site.require_sign_in(download_participants)),
        Route("/polls/{number:int}/answers.xlsx", site.require_sign_in(download_answers)),
    ]


def _require_secretariat(visit: Visit) -> None:
    if not visit.can_administer:
        raise RequestRejected(403, "only the secretariat downloads lists")


def write_members(tx: Transaction, l10n: Localizer) -> bytes:
    """Returns an XLSX file with one row for each person, and one for each organisation without people."""
    group_names = _list_group_names(tx, l10n)
    tx.delegations.read_all()  # preloads them for the loop
    rows: list[dict[str, str]] = []
    for entry, _ in search_directory(tx, "", by_email=False):
        organisation = entry.organisation
        # A member who takes part as an individual is stored as an organisation with `is_person`.
        organisation_cells = (
            {} if organisation.is_person else {"organisation": organisation.name, "class": organisation.kind}
        )
        delegations = [] if organisation.is_person else tx.delegations.of_organisation(organisation.id)
        if not entry.people:
            rows.append(organisation_cells)
        for person in entry.people:
            # Their ranks for the whole organisation, such as delegate, and not those for a single group.
            ranks = (
                delegation.rank.value
                for delegation in delegations
                if delegation.member_id == person.id and delegation.group_id is None
            )
            person_cells = {"name": person.name, "mail": person.mail or "", "language": person.language}
            rows.append(
                {
                    **organisation_cells,
                    **person_cells,
                    "group": "; ".join(group_names[person.id]),
                    "role": "; ".join(ranks),
                    "votes": "yes" if organisation.votes else "no",
                }
            )
    columns = CLUB_COLUMNS if tx.community.is_club else MEMBER_COLUMNS
    return write_xlsx(columns, [[row.get(column, "") for column in columns] for row in rows])


def _list_group_names(tx: Transaction, l10n: Localizer) -> defaultdict[int, list[str]]:
    """Returns the names of each member's groups, by member id."""
    names: defaultdict[int, list[str]] = defaultdict(list)
    for group in tx.groups.all():
        for member_id in {membership.member_id for membership in tx.memberships.of_group(group.id)}:
            names[member_id].append(group.name_in(l10n.language))
    return names


def _write_participants(tx: Transaction, number: int, l10n: Localizer) -> bytes | None:
    """Returns an XLSX file with a meeting's participants, or None if there is no such meeting."""
    meeting = tx.meetings.get(number)
    if meeting is None:
        return None
    header = {
        "name": l10n.words("Name"),
        "organisation": l10n.words("Organisation"),
        "guest": l10n.words("Guest"),
        "answer": l10n.words("Signed up"),
        "presence": l10n.words("Attendance"),
        "left": l10n.words("left early").capitalize(),
    }
    if tx.community.is_club:
        del header["organisation"]
    rows = (_describe_participant(participant, l10n) for participant in list_participants(tx, meeting))
    return write_xlsx(list(header.values()), [[row[column] for column in header] for row in rows])


def _describe_participant(participant: Participant, l10n: Localizer) -> dict[str, str]:
    yes = l10n.name("choice", "yes").capitalize()
    answer = l10n.name("attendance", participant.answer.value) if participant.answer else ""
    return {
        "name": participant.name or (l10n.words("a guest") if participant.is_guest else ""),
        "organisation": participant.organisation,
        "guest": yes if participant.is_guest else "",
        "answer": answer,
        "presence": l10n.name("presence", participant.presence.value) if participant.presence else "",
        "left": yes if participant.has_left else "",
    }


def _write_answers(tx: Transaction, number: int, visit: Visit) -> bytes | None:
    """Returns an XLSX file with a column for each option of a poll, or None if the reader may not have it.

    Each person has a row, with a 1 for each option that they chose, so that a column adds up to its count. An
    anonymous poll has only one row, with the counts.
    """
    poll = tx.quick_polls.get(number)
    if poll is None or not may_download_answers(tx, poll, expect(visit.member)):
        return None
    l10n = visit.l10n
    options = name_options(poll, l10n, visit.zone)
    if poll.anonymous:
        tally = tx.quick_polls.tally(poll)
        counts = [tally.counts[option - 1] for option in options]
        return write_xlsx([l10n.words("Responses"), *options.values()], [[tally.people, *counts]])
    answers = tx.quick_polls.answers(poll.id)
    people = [(name_in_document(one, l10n), answers[one.id]) for one in tx.people.list_by_ids(answers)]
    people.sort(key=lambda person: fold_text(person[0]))
    rows: list[list[str | int]] = [
        [name, *(1 if option in chosen else "" for option in options)] for name, chosen in people
    ]
    return write_xlsx([l10n.words("Name"), *options.values()], rows)
