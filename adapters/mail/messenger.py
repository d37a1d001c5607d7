"""Sends cards by SMTP. If this fails, the exception says whether the mail may have been sent."""

from __future__ import annotations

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
from functools import cached_property
from urllib.parse import urlsplit

import aiosmtplib
from aiosmtplib import SMTPException, SMTPResponseException

from adapters.encryption.signer import Signer
from adapters.mail import MailServer
from adapters.mail.render import Writer
from adapters.microsoft import MicrosoftLogin
from adapters.text.card_text import mark_as_resent
from bot.domain.calendar_events import Invitation
from bot.domain.people.people import UnreachableReason
from bot.domain.spelling import hash_text
from bot.phrases import Localizers
from bot.ports import Address, ConnectionBroken, Deferred, Forbidden, Gone, Throttled, Uncertain, Undelivered
from bot.views import Card

LONGEST_CALL = 30.0  # seconds for a whole delivery, well within a sender's lease
ANSWER_SECONDS = 10.0  # seconds to wait for each answer of the server
UNREACHABLE = 60.0  # seconds until the next attempt if there is no connection
GREYLISTED = 300.0  # seconds until the next attempt if the server asks to try later
AT_ONCE = 3  # connections; Microsoft 365 refuses more
SIGN_IN_FIRST = 530
_OURS = re.compile(
    r"(to|not) relay\b|relay(ing)? (access )?(denied|not|prohibited)"
    r"|^\d+ 5\.4\.5\b|\b(daily|sending|relay) (\w+ )*(quota|limit)\b|you have exceeded"
    r"|\bsender (address rejected|verify failed)|not owned by|SendAsDenied",
    re.IGNORECASE,
)
"""Refusals that concern us and not the recipient, for example because of a quota or of our sender.

Postfix refuses a sender only in its answer about the recipient."""
_THEIRS = re.compile(r"\d+ 5\.(1\.([12346]|10)|2\.1)\b|55[013](?! 5\.\d)")
"""The address does not exist, or the mailbox is closed. Many servers leave out the second code."""
LONGEST_REASON = 200
_UTF8 = SMTPUTF8.clone(max_line_length=998)  # shorter lines would encode the link in List-Unsubscribe
_ASCII = _UTF8.clone(utf8=False, cte_type="7bit")

log = logging.getLogger("plenary.mail")


class MailMessenger:
    """Implements `bot.ports.messenger.Messenger` for mail addresses. `url` is the address of our pages.

    `origin` identifies our database. Without it, two databases could use the same Message-ID, and recipients
    might see only one of the two mails.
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
        self._turns = asyncio.Semaphore(AT_ONCE)

    @cached_property
    def login(self) -> MicrosoftLogin | None:
        """Our login at Microsoft 365; None for other servers."""
        return MicrosoftLogin(self._server.registration, self._now) if self._server.app else None

    async def post(self, address: Address, card: Card, mark: str, *, repeat: bool) -> str:
        """Sends a card and returns its Message-ID. Every attempt uses the same one."""
        message = self.message(address, card, mark, repeat=repeat)
        handed_over = False
        try:
            async with asyncio.timeout(LONGEST_CALL), self._turns, self._connect() as client:
                utf8 = await self._set_recipient(client, address.conversation.id)
                content = message.as_bytes(policy=_UTF8 if utf8 else _ASCII)
                handed_over = True
                await client.data(content)
        except SMTPResponseException as refused:
            raise _explain_refusal(refused) from refused
        except (SMTPException, OSError, TimeoutError) as error:
            if handed_over:
                raise Uncertain(f"no answer to a message: {error}") from error
            raise _explain_failure(error) from error
        return str(message["Message-ID"])

    async def edit(self, address: Address, reference: str, card: Card) -> None:
        """Does nothing, because sent mail cannot change. The web page shows the current state."""

    async def find(self, address: Address, mark: str) -> str | None:  # noqa: ARG002
        """Returns None for “unknown”, because nobody can look into a mailbox."""
        return None

    async def check(self) -> str:
        """Connects to the server. Returns the error, or an empty text if it works."""
        try:
            async with asyncio.timeout(LONGEST_CALL), self._connect() as client:
                await client.noop()
        except (Undelivered, SMTPException, OSError, TimeoutError) as error:
            return str(error.__cause__ or error) or type(error).__name__
        return ""

    async def check_sender(self) -> str:
        """Begins a mail to our own address and sends none. Returns the refusal, or an empty text.

        Our address need not have a mailbox, so a refusal that concerns only the recipient does not count.
        """
        try:
            async with asyncio.timeout(LONGEST_CALL), self._connect() as client:
                await self._set_recipient(client, self._server.address)
        except SMTPResponseException as answer:
            refusal = _explain_refusal(answer)
            return str(refusal) if isinstance(refusal, ConnectionBroken) else ""
        except (Undelivered, SMTPException, OSError, TimeoutError) as error:
            return str(error) or type(error).__name__
        return ""

    def message(self, address: Address, card: Card, mark: str, *, repeat: bool) -> EmailMessage:
        if repeat:
            card = mark_as_resent(card, self._localizers(card.language))
        envelope, proof = address.envelope, ""
        if self._signer and envelope.member_id:
            proof = self._signer.prove_reader(envelope.member_id, address.conversation.id)
        writer = Writer(self._localizers, self._url, address.zone, proof)
        body_writer = replace(writer, proof="") if envelope.is_quoted else writer
        mail = body_writer.write_mail(card, envelope)
        message = EmailMessage(policy=SMTPUTF8)
        message.set_raw("From", _encode_sender(self._server.sender))
        message["To"] = address.conversation.id
        if envelope.reply_to:
            message["Reply-To"] = ", ".join(envelope.reply_to)
        message.set_raw("Subject", _encode_header("Subject", mail.subject))
        message["Date"] = format_datetime(self._now())
        message["Message-ID"] = self._make_message_id(address, mark)
        message["Auto-Submitted"] = "auto-generated"
        message["X-Auto-Response-Suppress"] = "OOF, AutoReply"
        message["List-Unsubscribe"] = f"<{writer.stop_link}>"
        if proof and self._url.startswith("https:"):
            message["List-Unsubscribe-Post"] = "List-Unsubscribe=One-Click"
        message.set_content(mail.text, cte="base64")
        message.add_alternative(mail.html, subtype="html", cte="base64")
        if envelope.invitation:
            self._add_invitation(message, envelope.invitation, address)
        # Last, because earlier Content headers move to the text's part.
        message["Content-Language"] = card.language
        return message

    def _add_invitation(self, message: EmailMessage, invitation: Invitation, address: Address) -> None:
        """Outlook acts on an alternative to the text (RFC 6047, 2.4). Other programs need the attachment."""
        from adapters.calendar_files import write_invitation  # noqa: PLC0415

        file = write_invitation(
            invitation, address.envelope.community, self._server.address, address.conversation.id, self._now()
        )
        parameters = {"method": invitation.method, "charset": "utf-8"}
        message.add_alternative(file, "text", "calendar", params=parameters)
        message.add_attachment(file, "application", "ics", filename="invite.ics")

    def _make_message_id(self, address: Address, mark: str) -> str:
        identity = f"{self._origin}\n{address.conversation.id}\n{mark}"
        domain = self._server.address.rpartition("@")[2]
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
            timeout=ANSWER_SECONDS,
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
            _hang_up(client)
            if self.login:
                self.login.discard_token(
                    token
                )  # a new one has the permissions that were granted in the meantime
            raise _explain_failure(error) from error
        try:
            yield client
        finally:
            _hang_up(client)

    async def _set_recipient(self, client: aiosmtplib.SMTP, to: str) -> bool:
        """Sends sender and recipient. Returns whether headers may contain non-ASCII characters."""
        utf8 = not (to.isascii() and self._server.address.isascii())
        if utf8 and not client.supports_extension("smtputf8"):
            raise Gone("the mail server does not accept addresses with such characters")
        options = ["SMTPUTF8", "BODY=8BITMIME"] if utf8 else []
        encoding = "utf-8" if utf8 else "ascii"
        try:
            await client.mail(self._server.address, options=options, encoding=encoding)
        except SMTPResponseException as error:
            raise _explain_failure(error) from error  # the server refuses the sender, not the recipient
        await client.rcpt(to, encoding=encoding)
        return utf8


def _encode_header(name: str, text: str) -> str:
    """Folds a text in lines of 76 characters (RFC 2047, 2). Our policy's long lines would give long words."""
    is_plain = text.isascii() and "=?" not in text
    return Header(text, "us-ascii" if is_plain else "utf-8", header_name=name).encode(maxlinelen=76)


def _encode_sender(sender: str) -> str:
    name, address = parseaddr(sender)
    return sender if name.isascii() else f"{_encode_header('From', name)}\n <{address}>"


def _hang_up(client: aiosmtplib.SMTP) -> None:
    """Closes the socket at once. With TLS it would stay open until the server has answered the goodbye."""
    transport = client.transport
    client.close()
    if isinstance(transport, asyncio.WriteTransport):
        transport.abort()


def _explain_refusal(answer: SMTPResponseException) -> Undelivered:
    reason = _describe_error(answer)
    if answer.code == 421:  # the server is shutting down
        return Throttled(UNREACHABLE, reason)
    if answer.code == SIGN_IN_FIRST or _OURS.search(reason):
        return ConnectionBroken(reason)
    if answer.code < 500:
        return Deferred(GREYLISTED, reason)
    return (Gone if _THEIRS.match(reason) else Forbidden)(reason, UnreachableReason.BOUNCED)


def _explain_failure(error: Exception) -> Undelivered:
    """Explains and logs an error that would stop every other mail too."""
    reason = _describe_error(error)
    log.warning("mail server", extra={"reason": reason})
    refused = isinstance(error, SMTPResponseException) and error.code >= 500
    return ConnectionBroken(reason) if refused else Throttled(UNREACHABLE, reason)


def _describe_error(error: Exception) -> str:
    text = f"{type(error).__name__}: {error}"
    if isinstance(error, SMTPResponseException):
        text = f"{error.code} {error.message}"
    return " ".join(text.split())[:LONGEST_REASON]
