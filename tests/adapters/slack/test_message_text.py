"""What Plenary reads of a message: tables, forwarded messages, quotations and code, but no previews."""

from typing import Any

import pytest

from adapters.slack.message_text import read_written
from adapters.text.prose import read_markdown
from bot.domain.markdown_writing import write_markdown
from tests.adapters.slack.rig import Scene
from tests.rigs.waiting import until
from tests.standins.slack import Message
from tests.standins.slack.attachments import PERMALINK, forward, paste_table, preview, write_rich

STOCK = paste_table(("Depot", "Pallets"), ("Goma", "120"))
MARKDOWN = "| Depot | Pallets |\n| --- | --- |\n| Goma | 120 |"
SOURCE = f"> [Pia Novak]({PERMALINK}):"


def read(text: str = "", **message: Any) -> str:
    return write_markdown(read_written({"text": text, **message}, text).lines)


def name_files(**message: Any) -> list[str]:
    return [file.text for file in read_written(message, "").files]


def test_cells_are_raw_text_rich_text_numbers_or_null() -> None:
    link = {"type": "link", "url": "https://example.org", "text": "Goma"}
    everybody = {"type": "broadcast", "range": "channel"}
    number = {"type": "raw_number", "value": 0}
    table = paste_table((None, "*a*\nb", "C"), (write_rich(link), number, write_rich(everybody, "\nnow")))

    assert read("Stock", attachments=[table]).splitlines() == [
        "Stock", "", r"|  | \*a\* b | C |", "| --- | --- | --- |",
        "| [Goma](https://example.org) | 0 | @channel now |",
    ]  # fmt: skip


def test_tables_among_the_blocks_keep_their_place_and_stay_apart() -> None:
    blocks = [write_rich("May"), *STOCK["blocks"] * 2, write_rich("Thanks")]

    assert read("May\nThanks", blocks=blocks) == f"May\n\n{MARKDOWN}\n\n{MARKDOWN}\n\nThanks"


def test_a_table_above_the_mention_is_kept() -> None:
    blocks = [*STOCK["blocks"], write_rich({"type": "user", "user_id": "UBOT"}, " update")]
    written = read_written({"text": "<@UBOT> update", "blocks": blocks}, "<@UBOT> update", "UBOT")

    assert write_markdown(written.lines).strip() == f"update\n\n{MARKDOWN}"


def test_a_forwarded_message_is_a_quotation_with_its_author_its_tables_and_its_files() -> None:
    shared = forward("Done", write_rich({"type": "text", "text": "Done", "style": {"bold": True}}))
    shared |= {"attachments": [STOCK, preview()], "files": [{"name": "map.png"}]}

    assert read("See", attachments=[shared]) == f"See\n\n{SOURCE}\n> **Done**\n\n{MARKDOWN}"
    assert name_files(attachments=[shared]) == ["map.png"]


def test_a_forwarded_message_without_blocks_has_its_mrkdwn() -> None:
    assert read(attachments=[forward("*M&amp;E*\nis done")]) == f"{SOURCE}\n> **M&E**\n> is done"


def test_link_previews_are_not_part_of_the_message_text() -> None:
    previews = [preview(), forward("Private"), forward("Private") | {"is_share": False}]

    assert read(f"<{PERMALINK}|Here>", attachments=previews) == f"[Here]({PERMALINK})"
    assert name_files(text=PERMALINK, attachments=previews) == []


def test_what_has_no_text_to_keep_is_named() -> None:
    picture = {"type": "image", "image_url": "https://example.org/a.gif", "alt_text": "A truck"}
    attachments = [STOCK, {"blocks": [picture]}, {"title": "Ticket 7", "fields": [{}]}, {"id": 4}]

    assert name_files(blocks=[{"type": "call"}], attachments=attachments) == ["", "A truck", "Ticket 7", ""]


@pytest.mark.parametrize(
    ("element", "shown"),
    [
        ({"type": "canvas", "file_id": "F1", "label": "Plan"}, "Plan"),
        ({"type": "file", "file_id": "F1"}, "F1"),
        ({"type": "file", "file_id": "F2"}, "map.png"),
        ({"type": "file", "file_id": "F1", "url": "https://example.org/a"}, "https://example.org/a"),
        ({"type": "list_record", "file_id": "F1", "record_id": "Rec1"}, "F1"),
        ({"type": "canvas_user_mention", "user_id": "U1"}, "<@U1|…>"),
        ({"type": "date", "timestamp": 1800000000, "format": "{date}"}, "2027-01-15 08:00 UTC"),
        ({"type": "date", "timestamp": 10**20, "format": "{date}"}, "[…]"),
        ({"type": "salesforce_data_field", "salesforce_record_id": "001A"}, "001A"),
        ({"type": "team", "team_id": "T1"}, "[…]"),
        ({"type": "message_mention", "channel_id": "C1", "message_ts": "1.2"}, "[…]"),
        ({"type": "text", "text": ""}, ""),
    ],
)
def test_no_element_vanishes_from_its_sentence(element: dict[str, Any], shown: str) -> None:
    message = {"blocks": [write_rich("See (", element, ")")], "files": [{"id": "F2", "name": "map.png"}]}

    assert read_written(message, "See").lines[0].plain_text == f"See ({shown})"


def test_the_blocks_of_an_app_are_read_instead_of_its_notification() -> None:
    header = {"type": "header", "text": {"type": "plain_text", "text": "Stock"}}
    section = {"type": "section", "fields": [{"type": "mrkdwn", "text": "*Goma:* 120"}]}

    assert read("New figures", blocks=[header, section, {"type": "divider"}]) == "## Stock\n**Goma:** 120"


@pytest.mark.parametrize(
    ("code", "stored"),
    [
        ("*a* b\n_c_", "\\*a\\* b\n\\_c\\_"),
        ("Depot  Pallets\n-----  -------\nGoma       120", MARKDOWN),
        ("Depot\tPallets\nGoma\t120", MARKDOWN),
        (MARKDOWN, MARKDOWN),
    ],
)
def test_a_code_block_is_literal_and_may_be_a_table(code: str, stored: str) -> None:
    text = f"```{code}```"
    in_message = read(text, blocks=[write_rich(code, kind="rich_text_preformatted")])

    assert read_markdown(in_message) == read_markdown(read(text)) == read_markdown(stored)


def test_a_quotation_stays_one() -> None:
    assert read("&gt; Well\n&gt; done", blocks=[write_rich("Well\ndone", kind="rich_text_quote")]) == (
        "> Well\n> done"
    )


def test_forwarded_text_is_the_command_line_only_if_the_message_has_no_text() -> None:
    assert read_written({"text": "vote 1", "attachments": [forward("yes")]}, "vote 1").line == "vote 1"
    assert read_written({"text": "", "attachments": [forward("yes")]}, "").line == "> Pia Novak:\n> yes"


@pytest.mark.parametrize("odd", [None, 7, "x", [7], [[7]], {"a": 7}], ids=repr)
def test_attachments_of_any_shape_leave_the_words(odd: Any) -> None:
    blocks = [{"type": odd}, {"type": "table", "rows": odd}, {"type": "section", "text": odd}]
    shared = {"is_share": True, "message_blocks": odd, "from_url": odd, "author_name": odd, "files": odd}

    assert read("Stock", attachments=[odd, shared, {"blocks": blocks}]).startswith("Stock")


def test_a_table_alone_is_a_reply_in_our_thread(here: Scene) -> None:
    bot = here.slack.world.workspaces["T1"].bot_user
    notice = here.slack.world.post(Message("T1", "C1", here.slack.world.new_ts(), bot, {"text": "News"}))

    here.people.talk("UANN", "C1", "", thread=notice, attachments=[STOCK])

    until(lambda: here.core.requests)
    assert (here.core.last.args.line, here.core.last.answers) == (
        "Depot\tPallets\nGoma\t120",
        f"C1:{notice.ts}",
    )


def test_a_changed_table_is_an_edit_but_a_new_preview_is_none(here: Scene) -> None:
    here.people.say("UANN", "Stock", attachments=[STOCK])
    message = here.slack.messages("T1", here.core.last.conversation.id)[0]

    here.people.rewrite(message, "Stock", attachments=[STOCK, preview()])
    here.people.rewrite(message, "Stock", attachments=[paste_table(("Goma", "121"))])

    assert [(request.is_edit, "121" in repr(request.written)) for request in here.core.requests] == [
        (False, False),
        (True, True),
    ]
