"""Header lines and CSV templates for the lists of people and organisations that can be imported."""

from __future__ import annotations

from collections.abc import Sequence

from bot.domain import tables
from bot.domain.community import Community, OrganisationKind
from bot.domain.people.organisation_columns import ORGANISATION_COLUMNS

ORGANISATIONS_HEADER = ",".join(ORGANISATION_COLUMNS)


def build_people_header(*, is_of_people: bool) -> str:
    """Returns the usual first line of a list of people, in a community of people or of organisations."""
    return "name,mail,group,role" if is_of_people else "name,organisation,class,mail,group,role"


def build_people_sample(community: Community) -> str:
    """Returns a CSV template for a list of people, with a byte order mark."""
    organisation_cells = "" if community.is_club else f"Organisation 1,{community.kinds[0].slug},"
    rows = [
        build_people_header(is_of_people=community.is_club),
        *([f"Ana Reyes,{organisation_cells}ana@example.org,,delegate"] if organisation_cells else ()),
        f"Ana Reyes,{organisation_cells}ana@example.org,Group 1,lead",
        f"Tom Weber,{organisation_cells}tom@example.org,Group 1; Group 2,member",
    ]
    return tables.BYTE_ORDER_MARK + "".join(f"{row}\n" for row in rows)


def build_organisations_sample(kinds: Sequence[OrganisationKind]) -> str:
    """Returns a CSV template with one organisation of each class. Only the first one lists people."""
    rows = [f"Organisation {number},{kind.slug},,,,,,\n" for number, kind in enumerate(kinds[1:], 2)]
    first = "Organisation 1,{},,,Ana Reyes,Tom Weber,ana@example.org,en\n"
    return f"{tables.BYTE_ORDER_MARK}{ORGANISATIONS_HEADER}\n{first.format(kinds[0].slug)}{''.join(rows)}"
