"""Sends cards as emails by SMTP.

A failure becomes one of the `Undelivered` errors, which tells the outbox what to do:

- `Throttled` or `ConnectionBroken`: the problem affects all emails, for a while or until it is repaired.
- `Deferred`, `Gone` or `Forbidden`: the server refuses this recipient, for now or permanently.
- `Uncertain`: the email may have been sent.
"""

import asyncio
import logging
import re
import ssl
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from dataclasses import replace
from datetime import datetime
from email.header import Header
from email.message import EmailMessage
from email.policy import SMTPUTF8
from email.utils import format_datetime, parseaddr
from functools import cached_property, partial
from urllib.parse import urlsplit

import aiosmtplib
from aiosmtplib import SMTPException, SMTPResponseException

from adapters.encryption.signer import Signer
from adapters.mail import MailServer
from adapters.mail.render import EmailRenderer
from adapters.microsoft import MicrosoftLogin
from adapters.text.card_text import mark_as_resent
from bot.domain.calendar_events import Invitation
from bot.domain.people.people import UnreachableReason
from bot.domain.spelling import hash_text
from bot.phrases import Localizers
from bot.ports import Address, ConnectionBroken, Deferred, Forbidden, Gone, Throttled, Uncertain, Undelivered
from bot.views import Card

DELIVERY_TIMEOUT_SECONDS = 30.0  # well within the lease of an outbox worker
RESPONSE_TIMEOUT_SECONDS = 10.0  # for each response of the server
RECONNECT_DELAY_SECONDS = 60.0
GREYLIST_DELAY_SECONDS = 300.0  # if the server asks to try again later
MAX_CONNECTIONS = 3  # Microsoft 365 refuses more
AUTHENTICATION_REQUIRED_CODE = 530
_SENDER_REFUSED = re.compile(
    r"(to|not) relay\b|relay(ing)? (access )?(denied|not|prohibited)"
    r"|^\d+ 5\.4\.5\b|\b(daily|sending|relay) (\w+ )*(quota|limit)\b|you have exceeded"
    r"|\bsender (address rejected|verify failed)|not owned by|SendAsDenied",
    re.IGNORECASE,
)
"""Refusals that concern Plenary and not the recipient, for example because of a quota or the sender address.

They must be recognised by their text, because Postfix refuses a sender only in its response about the
recipient.
"""
_RECIPIENT_UNKNOWN = re.compile(r"\d+ 5\.(1\.([12346]|10)|2\.1)\b|55[013](?! 5\.\d)")
"""Refusals that mean that the address does not exist, or that the mailbox is closed.

Many servers leave out the enhanced status code (“5.1.1”), so 550, 551 and 553 also match without one.
"""
MAX_REASON_LENGTH = 200
_UTF8_POLICY = SMTPUTF8.clone(max_line_length=998)  # shorter lines would encode the link in List-Unsubscribe
_ASCII_POLICY = _UTF8_POLICY.clone(utf8=False, cte_type="7bit")

log = logging.getLogger("plenary.mail")


class MailMessenger:
    """Implements `bot.ports.messenger.Messenger` for email.

    In an `Address`, `conversation.id` is the recipient's email address, and `envelope` has the email's
    details other than its card, such as Reply-To or a calendar invitation. It is not the SMTP envelope.

    `url` is the base URL of Plenary's web pages. `signer` signs the links with which a reader unsubscribes.

    `origin` identifies the database. Without it, two databases could use the same Message-ID, and recipients
    might see only one of the two emails.
    """

    def __init__(
        self,
        server: MailServer,
        localizers: Localizers,
        url: str,
        origin: str,
        now: Callable[[], datetime],
        signer: Signer | None = None,
    ) -> None:
        self._server = server
        self._localizers = localizers
        self._url = url
        self._origin = origin
        self._now = now
        self._signer = signer
        self._connection_limit = asyncio.Semaphore(MAX_CONNECTIONS)

    @cached_property
    def login(self) -> MicrosoftLogin | None:
        """The login at Microsoft 365; None for other servers."""
        return MicrosoftLogin(self._server.registration, self._now) if self._server.app else None

    async def post(self, address: Address, card: Card, mark: str, *, repeat: bool) -> str:
        """Sends a card and returns its Message-ID, which is the same for every attempt."""
        message = self.build_message(address, card, mark, repeat=repeat)
        may_be_sent = False
        try:
            async with (
                asyncio.timeout(DELIVERY_TIMEOUT_SECONDS),
                self._connection_limit,
                self._connect() as client,
            ):
                uses_utf8 = await self._send_envelope(client, address.conversation.id)
                content = message.as_bytes(policy=_UTF8_POLICY if uses_utf8 else _ASCII_POLICY)
                may_be_sent = True
                await client.data(content)
        except SMTPResponseException as refusal:
            raise _classify_refusal(refusal) from refusal
        except (SMTPException, OSError, TimeoutError) as error:
            if may_be_sent:
                raise Uncertain(f"no answer to a message: {error}") from error
            raise _classify_server_failure(error) from error
        return str(message["Message-ID"])

    async def edit(self, address: Address, reference: str, card: Card) -> None:
        """Does nothing, because a sent email cannot change. The web page shows the current state."""

    async def find(self, address: Address, mark: str) -> str | None:  # noqa: ARG002
        """Would find the message that was sent with this `mark`, but nobody can look into a mailbox.

        None means “unknown”.
        """
        return None

    async def check_connection(self) -> str:
        """Connects to the server. Returns the error, or "" if it works."""
        try:
            async with asyncio.timeout(DELIVERY_TIMEOUT_SECONDS), self._connect() as client:
                await client.noop()
        except (Undelivered, SMTPException, OSError, TimeoutError) as error:
            return str(error.__cause__ or error) or type(error).__name__
        return ""

    async def check_sender(self) -> str:
        """Tests whether the server accepts the sender address. Returns the error, or "" if it does.

        It begins an email to that same address, but does not send it. The address need not have a mailbox, so
        a refusal that concerns only the recipient does not count.
        """
        try:
            async with asyncio.timeout(DELIVERY_TIMEOUT_SECONDS), self._connect() as client:
                await self._send_envelope(client, self._server.sender_address)
        except SMTPResponseException as response:
            refusal = _classify_refusal(response)
            return str(refusal) if isinstance(refusal, ConnectionBroken) else ""
        except (Undelivered, SMTPException, OSError, TimeoutError) as error:
            return str(error) or type(error).__name__
        return ""

    def build_message(self, address: Address, card: Card, mark: str, *, repeat: bool) -> EmailMessage:
        """Builds the email for a card.

        `mark` identifies the message, and determines its Message-ID. `repeat` says that an earlier attempt
        may already have sent it.
        """
        if repeat:
            card = mark_as_resent(card, self._localizers(card.language))
        envelope = address.envelope
        proof = ""  # a signed token with which the reader can unsubscribe without signing in
        sign_answer = None
        # `member_id` is 0 while the email address is not verified as the member's.
        if self._signer and envelope.member_id:
            proof = self._signer.build_reader_proof(envelope.member_id, address.conversation.id)
            sign_answer = partial(self._signer.build_answer_proof, address=address.conversation.id)
        renderer = EmailRenderer(self._localizers, self._url, address.zone, proof, sign_answer)
        # An email that `is_quoted` forwards a member's question. The reader's reply will quote it to that
        # member, so no link in its body may work without signing in.
        body_renderer = replace(renderer, proof="", sign_answer=None) if envelope.is_quoted else renderer
        email = body_renderer.render_email(card, envelope)
        message = EmailMessage(policy=SMTPUTF8)
        message.set_raw("From", _encode_sender(self._server.sender))
        message["To"] = address.conversation.id
        if envelope.reply_to:
            message["Reply-To"] = ", ".join(envelope.reply_to)
        message.set_raw("Subject", _encode_header("Subject", email.subject))
        message["Date"] = format_datetime(self._now())
        message["Message-ID"] = self._make_message_id(address, mark)
        message["Auto-Submitted"] = "auto-generated"
        message["X-Auto-Response-Suppress"] = "OOF, AutoReply"
        message["List-Unsubscribe"] = f"<{renderer.unsubscribe_url}>"
        if proof and self._url.startswith("https:"):
            message["List-Unsubscribe-Post"] = "List-Unsubscribe=One-Click"
        message.set_content(email.text, cte="base64")
        message.add_alternative(email.html, subtype="html", cte="base64")
        if envelope.invitation:
            self._add_invitation(message, envelope.invitation, address)
        # Set this last, because Content headers that are set earlier move to the text part.
        message["Content-Language"] = card.language
        return message

    def _add_invitation(self, message: EmailMessage, invitation: Invitation, address: Address) -> None:
        """Adds a calendar invitation twice: as an alternative to the text, and as an attachment.

        Outlook acts on the alternative (RFC 6047, 2.4). Other programs need the attachment.
        """
        from adapters.calendar_files import write_invitation  # noqa: PLC0415

        file = write_invitation(
            invitation,
            address.envelope.community,
            self._server.sender_address,
            address.conversation.id,
            self._now(),
        )
        parameters = {"method": invitation.method, "charset": "utf-8"}
        message.add_alternative(file, "text", "calendar", params=parameters)
        message.add_attachment(file, "application", "ics", filename="invite.ics")

    def _make_message_id(self, address: Address, mark: str) -> str:
        identity = f"{self._origin}\n{address.conversation.id}\n{mark}"
        domain = self._server.sender_address.rpartition("@")[2]
        return f"<{hash_text(identity)[:40]}@{domain}>"

    @asynccontextmanager
    async def _connect(self) -> AsyncIterator[aiosmtplib.SMTP]:
        server = self._server
        token = await self.login.get_token() if self.login else ""
        client = aiosmtplib.SMTP(
            hostname=server.host,
            port=server.port,
            local_hostname=urlsplit(self._url).hostname,
            use_tls=server.scheme == "smtps",
            start_tls=server.scheme == "smtp+starttls",
            tls_context=ssl.create_default_context() if server.scheme != "smtp" else None,
            timeout=RESPONSE_TIMEOUT_SECONDS,
        )
        try:
            await client.connect()
            if client.is_ehlo_or_helo_needed:
                await client.ehlo()
            if token:
                await client.auth_xoauth2(server.username, token)
            elif server.username:
                await client.login(server.username, server.password)
        except (SMTPException, OSError, ValueError) as error:
            _abort_connection(client)
            if self.login:
                # A new token will have any permissions that were granted in the meantime.
                self.login.discard_token(token)
            raise _classify_server_failure(error) from error
        try:
            yield client
        finally:
            _abort_connection(client)

    async def _send_envelope(self, client: aiosmtplib.SMTP, recipient: str) -> bool:
        """Sends MAIL FROM and RCPT TO. Returns whether the headers may contain non-ASCII characters."""
        needs_utf8 = not (recipient.isascii() and self._server.sender_address.isascii())
        if needs_utf8 and not client.supports_extension("smtputf8"):
            raise Gone("the mail server does not accept addresses with such characters")
        options = ["SMTPUTF8", "BODY=8BITMIME"] if needs_utf8 else []
        encoding = "utf-8" if needs_utf8 else "ascii"
        try:
            await client.mail(self._server.sender_address, options=options, encoding=encoding)
        except SMTPResponseException as error:
            # The server refuses the sender, not the recipient.
            raise _classify_server_failure(error) from error
        await client.rcpt(recipient, encoding=encoding)
        return needs_utf8


def _encode_header(name: str, text: str) -> str:
    """Encodes a header's value, folded into lines of 76 characters (RFC 2047, 2).

    The long lines of the policies above would make the encoded words too long.
    """
    is_plain = text.isascii() and "=?" not in text
    return Header(text, "us-ascii" if is_plain else "utf-8", header_name=name).encode(maxlinelen=76)


def _encode_sender(sender: str) -> str:
    name, address = parseaddr(sender)
    return sender if name.isascii() else f"{_encode_header('From', name)}\n <{address}>"


def _abort_connection(client: aiosmtplib.SMTP) -> None:
    """Closes the socket at once. With TLS it would stay open until the server has confirmed the shutdown."""
    transport = client.transport
    client.close()
    if isinstance(transport, asyncio.WriteTransport):
        transport.abort()


def _classify_refusal(response: SMTPResponseException) -> Undelivered:
    """Returns the exception to raise when the server refuses a recipient or a message."""
    reason = _describe_error(response)
    if response.code == 421:  # the server is shutting down
        return Throttled(RECONNECT_DELAY_SECONDS, reason)
    if response.code == AUTHENTICATION_REQUIRED_CODE or _SENDER_REFUSED.search(reason):
        return ConnectionBroken(reason)
    if response.code < 500:
        return Deferred(GREYLIST_DELAY_SECONDS, reason)
    if _RECIPIENT_UNKNOWN.match(reason):
        return Gone(reason, UnreachableReason.BOUNCED)
    return Forbidden(reason, UnreachableReason.BOUNCED)


def _classify_server_failure(error: Exception) -> Undelivered:
    """Logs an error that would stop every other email too, and returns the exception to raise."""
    reason = _describe_error(error)
    log.warning("mail server", extra={"reason": reason})
    is_permanent = isinstance(error, SMTPResponseException) and error.code >= 500
    return ConnectionBroken(reason) if is_permanent else Throttled(RECONNECT_DELAY_SECONDS, reason)


def _describe_error(error: Exception) -> str:
    text = f"{type(error).__name__}: {error}"
    if isinstance(error, SMTPResponseException):
        text = f"{error.code} {error.message}"
    return " ".join(text.split())[:MAX_REASON_LENGTH]
