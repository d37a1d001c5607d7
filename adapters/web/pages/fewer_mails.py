"""The link “Fewer mails”, which works without a sign-in, and with one press in mail programs (RFC 8058)."""

from __future__ import annotations

import hmac

from starlette.requests import Request as HttpRequest
from starlette.responses import Response

from adapters.web.site import Site
from adapters.web.visits import Visit
from bot.domain.spelling import read_number


async def answer_link(site: Site, request: HttpRequest, visit: Visit) -> Response | None:
    """None if the link proves nothing. GET only asks, because mail servers open links to check them."""
    proof = request.query_params.get("fewer", "")
    member_id = read_number(proof.partition(".")[0])
    if not member_id:
        return None
    mailbox = await site.store.read(lambda tx: tx.mailboxes.get(member_id))
    expected = site.signer.prove_reader(member_id, mailbox.address)
    if not mailbox.address or not hmac.compare_digest(proof.encode(), expected.encode()):
        return None
    if is_done := request.method == "POST":
        await site.store.run(lambda tx: tx.people.set(member_id, wants_fewer=True))
    return await site.page(visit, "fewer_mails.html", proof=proof, is_done=is_done)
