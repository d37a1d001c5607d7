"""A strict stand-in for Slack, which speaks HTTP and knows nothing of the product.

`FakeSlack` is the way in::

    with FakeSlack() as slack:
        slack.add_workspace("T1", "xoxb-1")
        slack.add_user("T1", "U1", "ada", email="ada@example.org")
        ada = slack.client("T1", product_url)
        ada.command("U1", "/wg", "help")
        assert "join" in slack.text_of(slack.ephemerals("T1", "U1")[-1])
        assert slack.violations == []
"""

from .client import Client, How
from .delivery import FORGERIES, Delivery
from .reading import links, mentions, text_of
from .slack import FakeSlack
from .world import USUAL_SCOPES, Message, Shown, View

__all__ = [
    "FORGERIES",
    "USUAL_SCOPES",
    "Client",
    "Delivery",
    "FakeSlack",
    "How",
    "Message",
    "Shown",
    "View",
    "links",
    "mentions",
    "text_of",
]
