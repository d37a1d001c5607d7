"""An erasure removes every spelling of a name from every table, and leaves other people's names."""

import html
import json
import random
import unicodedata
from collections.abc import Callable, Iterator
from datetime import timedelta
from itertools import product
from pathlib import Path
from typing import Any
from urllib.parse import quote

import pytest
from sqlalchemy import Column, Text, select, type_coerce, update

from bot.domain.groups.groups import Role
from bot.domain.meetings.search import split_for_index
from bot.domain.people.name_spellings import NameMatcher
from bot.domain.people.retention import ERASURE_DELAY
from bot.ports import Transaction
from store import mentions
from store.schema import metadata
from store.schema.inventory import INVENTORY
from store.schema.types import Json
from tests.rigs.any_rows import add_row
from tests.rigs.office import Office

LABEL = "Former member"
NAMES = (
    "Cleo Novak", "Jean-Marc Diallo", "Siobhán O'Brien", "Aïssa N’Diaye", "José Muñoz", "Søren Groß",
    "Nguyễn Thị Đào", "İpek Yıldız", "Ольга Ёлкина", "Νίκος Παππάς", "ليلى حداد", "प्रिया शर्मा", "王小明",
    "김민수", "𠮷田 太郎", 'Ana "Nita" Reyes', "J. R. Okoro",
)  # fmt: skip

Change = Callable[[str], str]
LETTERS: tuple[Change, ...] = (
    str,
    str.upper,
    str.lower,
    lambda name: unicodedata.normalize("NFD", name),
    lambda name: "".join(c for c in unicodedata.normalize("NFD", name) if not unicodedata.combining(c)),
    lambda name: name.translate(str.maketrans("'’-", "’'‑")),
    lambda name: name.replace("-", " "),
    lambda name: name.replace(" ", "\u00a0"),
    lambda name: name.replace(" ", "\n"),
    lambda name: f"{name[:2]}\u00ad{name[2:]}",
)
ESCAPES: tuple[Change, ...] = (
    str,
    html.escape,
    quote,
    lambda name: name.encode("ascii", "xmlcharrefreplace").decode(),
    lambda name: json.dumps(name)[1:-1],
    lambda name: "".join(f"\\{c}" if c in "-'.\"" else c for c in name),
)
PLACES = (
    "{}", "_{}_", "**{}**", "<i>{}</i>", "[{}](https://x.test/7)", "| 1 | {} |", "|{}|", "{}’s", "d'{}",
    "“{}”", "@{}", "- {}",
)  # fmt: skip


def spell(name: str, dice: random.Random) -> tuple[str, str]:
    """A sentence with some spelling of the name, and the same with the label."""
    sentence = f"Tents:\n{dice.choice(PLACES)} has 12."
    return sentence.format(dice.choice(ESCAPES)(dice.choice(LETTERS)(name))), sentence.format(LABEL)


def read_words(text: str) -> str:
    """The label keeps a line break or an escaped space of the name."""
    for gap in ("\\n", "%20", "%0A", "%C2%A0", "&#160;", "\\u00a0", "\n"):
        text = text.replace(gap, " ")
    return text


@pytest.mark.parametrize("name", NAMES)
def test_every_spelling_goes_and_nothing_else(name: str) -> None:
    spellings = NameMatcher([name], [], [])
    dice = random.Random(name)

    for letters, escape in product(LETTERS, ESCAPES):
        sentence = f"Tents: {dice.choice(PLACES)} has 12."
        text = sentence.format(escape(letters(name)))
        stored = json.dumps({"answer": json.dumps([text])}, ensure_ascii=dice.random() < 0.5)
        (nested,) = json.loads(json.loads(spellings.replace(stored, LABEL))["answer"])

        assert read_words(spellings.replace(text, LABEL)) == sentence.format(LABEL), text
        assert read_words(nested) == sentence.format(LABEL), text


@pytest.mark.parametrize(
    ("text", "erased"),
    [
        ("**Marc** Diallo", "**Former** member"),
        ("Marc _Diallo came_", "Former _member came_"),
        ("<at>Marc</at> <at>Diallo</at>", "<at>Former</at> <at>member</at>"),
        ("| Marc | Diallo |", "| Former | member |"),
        ("<@7|Marc_Diallo>", "<@7|Former_member>"),
        ("<!https://x.test␣Marc␣Diallo>", "<!https://x.test␣Former␣member>"),
        ("https://x.test/in/marc-diallo", "https://x.test/in/Former-member"),
        ("a Marc Diallo-led course", "a Former member-led course"),
        ("感谢Marc Diallo的帮助", "感谢Former member的帮助"),
        ("Write to _M\\_D@x.test_.", "Write to _Former member_."),
        ('[{"text":"Marc"},{"text":" Diallo came"}]', '[{"text":"Former"},{"text":" member came"}]'),
    ],
)
def test_markup_inside_an_erased_name_is_kept(text: str, erased: str) -> None:
    assert NameMatcher(["Marc Diallo (he/him)"], ["m_d@x.test"], []).replace(text, LABEL) == erased


@pytest.mark.parametrize(
    "text",
    [
        "Marc came. Ask Marc. Diallo knows. Marc, Diallo and Bo.",
        "- Marc\n- Diallo",
        "Jean-Marc Diallo, jean-marc diallo, Marc Diallo-Roy, Marc Dialloba, Omarc Diallo, MarcDiallo",
        "Marc Diallo Sow and _Paul Marc Diallo_ are members.",
        "jo.md@x.test, amd@x.test, md@x.test.uk",
        '{"kind":"marc-diallo"}',
        "王小明, 김민숙",
        "[" * 5000 + "Marc, Diallo",
    ],
    ids=lambda text: text[:20],
)
def test_other_names_and_words_stay(text: str) -> None:
    others = ["Marc Diallo Sow", "Paul Marc Diallo", "王小明", "Diallo"]

    assert (
        NameMatcher(["Marc Diallo", "Marc", "王小", "김민수"], ["md@x.test"], others).replace(text, LABEL)
        == text
    )


def test_a_name_stays_if_another_member_has_it() -> None:
    assert not NameMatcher(["José Muñoz"], [], ["Jose Munoz"]).is_in("Ask José Muñoz.")


def erase(office: Office, name: str) -> None:
    office.says(name, "forget me yes")
    office.now += ERASURE_DELAY + timedelta(days=1)
    office.forget()
    assert not office.do(lambda tx: tx.people.find_by_name(name))


def list_columns() -> Iterator[Column[Any]]:
    """Every column with people's words. `tests/store/test_inventory.py` checks that none is missing."""
    for table in metadata.sorted_tables:
        holding = INVENTORY[table.name]
        if table.name not in (
            "members",
            "identities",
            "conversations",
            "mailboxes",
            "channel_members",
            "name_reviews",
            "archive",
        ):
            yield from (table.c[name] for name in (*holding.own.split(), *holding.words.split()))


@pytest.mark.parametrize("seed", [1, *(pytest.param(n, marks=pytest.mark.slow) for n in range(2, 6))])
def test_no_column_keeps_a_spelling(
    database_url: str, tmp_path: Path, seed: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(mentions, "BATCH_SIZE", 2)
    dice = random.Random(seed)
    name = dice.choice(NAMES)
    # The tests below have the texts that are deleted or need a shape.
    columns = [c for c in list_columns() if c.table.name not in ("events", "quotes") and c.name != "rule"]
    texts = {column: spell(name, dice) for column in columns}

    def write_and_erase(tx: Transaction) -> dict[Column[Any], str]:
        sql = tx.erasures._sql
        member = tx.people.add(name, "en", "UTC")
        rows = {table: add_row(sql, table) for table in dict.fromkeys(column.table for column in columns)}
        for column, (text, _) in texts.items():
            value = [text] if isinstance(column.type, Json) else text
            sql.execute(update(column.table).where(*rows[column.table]).values({column.name: value}))
        tx.erasures.replace_name(member.id, tx.erasures.find_mentions(member.id, 1000), LABEL)
        return {c: sql.execute(select(c).where(*rows[c.table])).scalar_one() for c in columns}

    with Office(tmp_path, url=database_url) as office:
        left = office.do(write_and_erase)

    for column, (text, erased) in texts.items():
        stored = left[column][0] if isinstance(column.type, Json) else left[column]
        assert read_words(stored).lower() == read_words(erased).lower(), (str(column), text)


def read_everything(tx: Transaction) -> str:
    """The words of all columns, whatever the inventory says about them."""
    columns = (c for table in metadata.sorted_tables for c in table.c if isinstance(c.type, Text | Json))
    queries = (select(type_coerce(column, Text)) for column in columns)
    texts = (text or "" for query in queries for text in tx.erasures._sql.execute(query).scalars())
    return " ".join(split_for_index(" ".join(texts)))


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES[:5])
def test_nothing_that_people_wrote_keeps_the_name(database_url: str, tmp_path: Path, name: str) -> None:
    surname = split_for_index(name)[-1]
    with Office(tmp_path, url=database_url) as office:
        office.add_voting_lead("Sol Vega", "secretary")
        office.member(name)
        office.do(lambda tx: tx.meetings.add("Rome", tx.now, tx.now + timedelta(hours=5), "UTC", "rome"))
        office.open_motion("Sol Vega", f"training “Does {name.upper()} lead the depot?” closes in 5d")
        for line in (
            f"update training We thank _{name}_ at the depot.",
            f"comment 1 **{name}** was there.",
            f"vote 1 yes because {name} knows it",
            f"action “Ask {name} for the keys” “Sol Vega” in 30d",
            f"decide 1 “{name} runs the depot.”",
            f"output training “Depot guide by {name}” https://x.test/guide",
            f"call training 2026-12-01 15:00 https://x.test/call “The depot with {name}”",
            f"askgroup training Who? {name}, nobody",
            "note 1 draft",
        ):
            assert '"refused":true' not in office.does("Sol Vega", line), line
        found = office.says("Sol Vega", "find depot").lower().count("depot")

        erase(office, name)

        assert surname not in office.do(read_everything)
        assert "depot" not in office.says("Sol Vega", f"find {name}").lower()
        assert office.says("Sol Vega", "find depot").lower().count("depot") == found


def test_the_search_finds_only_the_longer_name_of_somebody_else(office: Office) -> None:
    office.members("Marc Diallo", "Bo Lind")
    office.joins("Bo Lind", Role.REPRESENTATIVE)
    office.says("Bo Lind", "update training We sent Marc Diallo home from the depot.")
    office.says("Bo Lind", "update training We met Jean-Marc Diallo at the harbour.")

    erase(office, "Marc Diallo")

    found = office.says("Bo Lind", "find Marc Diallo")
    assert "harbour" in found
    assert "depot" not in found


def test_the_file_of_the_database_keeps_no_word_of_the_index(tmp_path: Path) -> None:
    with Office(tmp_path) as office:
        office.members("Jean-Marc Quixote", "Bo Lind")
        office.joins("Bo Lind", Role.REPRESENTATIVE)
        office.says("Bo Lind", "update training We sent Jean-Marc Quixote home from the depot.")

        erase(office, "Jean-Marc Quixote")

    assert b"uixote" not in (tmp_path / "plenary.db").read_bytes()


@pytest.mark.parametrize(
    ("name", "text", "erased"),
    [
        ("Zoë O’Brien-Núñez", "To: O'Brien-Núñez, Zoë; Roy, Al", "To: Former member; Roy, Al"),
        ("Ana de la Cruz", "From: DE LA CRUZ, Ana\nSent: today", "From: Former member\nSent: today"),
        ("Diallo, Marc", "Marc Diallo or Diallo, Marc", "Former member or Former member"),
        ("Marc Diallo", "Bo Diallo, Marc Roy", "Bo Diallo, Marc Roy"),
        ("Marc Diallo", "Eva Diallo, Marc and Bo", "Eva Diallo, Marc and Bo"),
    ],
)
def test_the_family_name_may_come_first(name: str, text: str, erased: str) -> None:
    assert NameMatcher([name], [], ["Eva Diallo"]).replace(text, LABEL) == erased
