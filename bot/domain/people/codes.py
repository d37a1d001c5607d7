"""How long codes, links to sign in and invitations are valid. Several texts name these times in words."""

from __future__ import annotations

from datetime import timedelta

BETWEEN_CODES = timedelta(minutes=2)
"""Time between two codes that one member requests, because the address may belong to somebody else."""
CODE = timedelta(hours=1)
"""How long the code that proves a mail address is valid."""
SIGN_IN = timedelta(minutes=10)
"""How long a link to sign in is valid, from a mail or from a chat."""
INVITATION = timedelta(days=7)
"""How long an invitation is valid. Afterwards it can be sent again."""

LINK_CODE = timedelta(minutes=10)
"""How long the code that links two accounts is valid."""
MOST_ACCOUNT_CODES = 3
"""How many emails with a code for a Teams account one member gets. Afterwards the secretariat decides."""
MOST_WRONG_CODES = 5
"""After this many wrong tries, such a code stops working."""
CODE_REQUEST = timedelta(days=1)
"""For this long after asking for such a code, a message that contains one is not taken for an update."""

SESSION = "session"
"""The kind of code that keeps a browser signed in."""
