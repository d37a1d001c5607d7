"""Lets the secretariat review the texts that still have an erased member's first or last name."""

from collections.abc import Sequence
from dataclasses import dataclass

from bot.domain.keys import Key, join_key
from bot.domain.people.name_reviews import NameHit
from bot.domain.people.name_spellings import list_name_parts
from bot.facts.minutes import schedule_minutes_indexing
from bot.facts.prompts import list_secretary_ids
from bot.people.cards.name_reviews import NameLeftBehind
from bot.phrases import Localizer
from bot.ports import Transaction


@dataclass(frozen=True, slots=True)
class NameSearch:
    """The parts of a member's name, and the keys of the texts that contain one."""

    words: Sequence[str]
    subjects: Sequence[str]


def search_name_parts(tx: Transaction, member_id: int) -> NameSearch:
    """Reads many texts, so run it in a snapshot. The full name must be gone, but its owner not yet erased."""
    words = list_name_parts(tx.erasures.list_names_of(member_id))
    return NameSearch(words, tx.name_reviews.search(words, member_id))


def open_name_review(tx: Transaction, member_id: int, search: NameSearch) -> None:
    """Stores the search if it has found anything. The secretaries get a message if somebody had asked."""
    if not search.subjects:
        return
    tx.name_reviews.add(member_id, search.words, search.subjects)
    erasure = tx.erasures.get(member_id)
    if erasure and erasure.asked_by:
        key = join_key(NameLeftBehind.name, member_id)
        NameLeftBehind(member_id).send(tx, list_secretary_ids(tx), key=key)


def remove_name_part(tx: Transaction, hit: NameHit, l10n: Localizer, actor_id: int | None) -> None:
    """Replaces the name in one passage with “Former member”. `l10n` is the community's first language."""
    subject = Key.MEMBER.of(hit.member_id)
    if erased_numbers := tx.name_reviews.replace_name(hit, l10n.words("Former member")):
        tx.log.append("entries-erased", subject, {"entries": ",".join(map(str, erased_numbers))})
    tx.removals.note(hit.removal)
    schedule_minutes_indexing(tx)
    tx.log.append("name-forgotten", subject, {}, actor_id)
