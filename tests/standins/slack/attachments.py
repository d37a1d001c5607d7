"""What Slack attaches to a person's message: pasted tables, forwarded messages and previews of links."""

from collections.abc import Sequence

from .shapes import Json

PERMALINK = "https://fraser.slack.com/archives/C0DEPOT/p1665615886364019"


def write_rich(*parts: str | Json, kind: str = "rich_text_section") -> Json:
    elements = [{"type": "text", "text": part} if isinstance(part, str) else part for part in parts]
    return {"type": "rich_text", "elements": [{"type": kind, "elements": elements}]}


def paste_table(*rows: Sequence[str | Json | None]) -> Json:
    """Cells from a spreadsheet are neither in the text nor in the blocks of the message."""
    cells = [[{"type": "raw_text", "text": c} if isinstance(c, str) else c for c in row] for row in rows]
    return {"id": 1, "fallback": "[no preview available]", "blocks": [{"type": "table", "rows": cells}]}


def forward(mrkdwn: str, *blocks: Json) -> Json:
    """A message by Pia Novak. Only a message with blocks has `message_blocks`."""
    attachment: Json = {
        "id": 1,
        "is_share": True,
        "is_msg_unfurl": True,
        "from_url": PERMALINK,
        "text": mrkdwn,
    }
    attachment |= {"author_id": "UPIA", "author_name": "Pia Novak", "author_subname": "Pia Novak"}
    attachment |= {"fallback": f"[October 12th, 2026 4:04 PM] pia: {mrkdwn}", "footer": "Posted in #depot"}
    return attachment | ({"message_blocks": [{"message": {"blocks": list(blocks)}}]} if blocks else {})


def preview(url: str = "https://example.org/course") -> Json:
    page = {"title": "A course", "title_link": url, "text": "Sign up today", "service_name": "example.org"}
    return {"id": 1, "from_url": url, "original_url": url, "fallback": "A course", **page}
