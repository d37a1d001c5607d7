"""Creates and normalises one-time codes, and has the lifetimes of codes, sign-in links and invitations.

A link code joins two accounts of one person: they get it in one account and send it from the other.

Several user-facing texts spell out these durations, so change the texts if you change a duration.
"""

import re
import secrets
from datetime import timedelta

MIN_CODE_INTERVAL = timedelta(minutes=2)
"""How long a member must wait to request another code, because the address may be somebody else's."""
EMAIL_CODE_LIFETIME = timedelta(hours=1)
"""How long the code that verifies an email address is valid."""
SIGN_IN_LINK_LIFETIME = timedelta(minutes=10)
"""Applies to links sent by email and to those sent in a chat."""
INVITATION_LIFETIME = timedelta(days=7)
"""How long an invitation is valid. Afterwards it can be sent again."""

LINK_CODE_LIFETIME = timedelta(minutes=10)
"""How long the code that links two accounts is valid."""

SESSION_CODE_KIND = "session"
"""The kind of code that keeps a browser signed in."""

CODE_ALPHABET = "ABCDEFGHJKLMNPQRSTUVWXYZ23456789"
"""Characters that are hard to confuse when somebody reads a code aloud."""


def make_code(groups: int = 2, length: int = 5) -> str:
    """Returns a random code.

    The default of ten characters (50 bits) is safe for single use, and short enough to type.
    """
    return "-".join("".join(secrets.choice(CODE_ALPHABET) for _ in range(length)) for _ in range(groups))


def normalise_code(typed: str) -> str:
    """Returns a typed code as it was issued: “abcde fghjk” becomes “ABCDE-FGHJK”.

    Any other text, such as a longer code, is returned unchanged.
    """
    characters = re.sub(r"[\W_]", "", typed).upper()
    is_code = len(characters) == 10 and set(characters) <= set(CODE_ALPHABET)
    return f"{characters[:5]}-{characters[5:]}" if is_code else typed
