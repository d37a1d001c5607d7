"""Reads a list of organisations in the community's languages, and adds the new ones."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from bot.domain.community import OrganisationRow
from bot.domain.counting.motion import NO, YES
from bot.domain.keys import Key
from bot.domain.people.organisation_import import (
    COLUMNS,
    Chosen,
    Names,
    OrganisationList,
    name_choice,
    read_list,
)
from bot.domain.people.people import Platform
from bot.domain.spelling import fold_text
from bot.facts.organisations import select_new_rows
from bot.people.merging import ask_whether_same
from bot.phrases import Speech, Speeches
from bot.ports import Transaction


def read_organisations(
    tx: Transaction, text: str, speeches: Speeches, chosen: Chosen = ()
) -> OrganisationList:
    """Reads a list of organisations. Its columns may be named in any language of the community.

    `chosen` are the values that somebody chose for wrong ones; classes are remembered from earlier lists.
    Raises ListRefused with all problems.
    """
    known = tuple(organisation.name for organisation in tx.organisations.all())
    spoken = tuple(map(speeches, tx.community.languages))
    truths = tuple(
        (fold_text(speech.name("choice", key)), key == YES) for speech in spoken for key in (YES, NO)
    )
    languages = tuple(
        (name, code)
        for code in tx.community.languages
        for speech in spoken
        for name in speech.names("language", code)
    )
    columns = list_column_names(spoken)
    earlier = (
        (name_choice("class", word), kind) for word, kind in tx.organisations.list_class_words().items()
    )
    return read_list(text, tx.community.kinds, columns, known, truths, languages, (*earlier, *chosen))


def list_column_names(spoken: Iterable[Speech]) -> Names:
    speeches = tuple(spoken)
    return tuple(
        (fold_text(word), column)
        for column in COLUMNS
        for word in (column, *(word for speech in speeches for word in speech.names("column", column)))
    )


def load_organisations(tx: Transaction, rows: Sequence[OrganisationRow]) -> tuple[int, int]:
    """Adds what is not registered yet, and changes nothing else. Returns (added, known before)."""
    new = select_new_rows(tx, rows)
    for added in tx.organisations.add_all(new, tx.community.languages[0], tx.community.zone):
        tx.log.append("organisation-added", Key.ORGANISATION.of(added), {"organisation": added})
    for mail in filter(None, (row.mail for row in new)):
        _join_former_entry(tx, mail)
    return len(new), len(rows) - len(new)


def _join_former_entry(tx: Transaction, mail: str) -> None:
    """Merges the entry of somebody who has left an organisation with their new one, if nobody signs in.

    If they sign in with a browser, it asks the secretariat. People in chat are recognised when they write.
    """
    entries = tx.people.find_by_address(mail)
    listed = [member for member in entries if member.organisation_id is not None]
    for former in entries if len(listed) == 1 else ():
        platforms = {account.key.platform for account in tx.accounts.of_member(former.id)}
        if former.organisation_id is None and not platforms:
            tx.merge_members(former.id, listed[0].id)
        elif former.organisation_id is None and platforms == {Platform.WEB}:
            ask_whether_same(tx, former, listed[0])
