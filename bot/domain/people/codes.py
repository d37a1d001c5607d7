"""Lifetimes and limits of one-time codes, sign-in links and invitations.

Several user-facing texts spell out these durations, so they have to change together.
"""

from __future__ import annotations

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
MAX_ACCOUNT_CODES = 3
"""How many emails with a code for a Teams account one member gets. Afterwards the secretariat decides."""
MAX_WRONG_CODES = 5
"""After this many wrong attempts, the code for a Teams account stops working."""
CODE_REPLY_WINDOW = timedelta(days=1)
"""For this long after an account code was requested, a message with a code is not treated as an update."""

SESSION_CODE_KIND = "session"
"""The kind of code that keeps a browser signed in."""
