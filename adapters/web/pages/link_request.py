"""The page behind *Yes, link it* in an email, which needs no sign-in while the request is fresh.

Somebody who has just pressed *That is me* opens the email on a phone, usually in a browser without a session.
The link has a signature for the request and the member's verified address. It works only as long as a sign-in
link, because people forward such an email to ask about it. After that it leads to the usual signed-in page.

GET only shows the question, because email servers open links to check them.
"""

import hmac
import json
from functools import partial
from urllib.parse import urlencode

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.web.site import Site
from bot.domain.people.account_changes import AccountChange, ChangeKind
from bot.domain.people.codes import SIGN_IN_LINK_LIFETIME
from bot.domain.spelling import read_number
from bot.people import identity_rules
from bot.people.cards.account_changes import AGREE_COMMAND, describe_question, render_answer
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.ports.viewed_store import viewed_by
from bot.ports.viewers import EVERYTHING
from bot.views import Text, plain


def routes(site: Site) -> list[Route]:
    return [Route("/link-request", partial(_answer, site), methods=["GET", "POST"])]


async def _answer(site: Site, request: HttpRequest) -> Response:
    """Responds to `/link-request?change=ID&proof=PROOF`. A POST agrees, or declines if the query has "no"."""
    visit = await site.start_visit(request)
    query = request.query_params
    change_id, proof = read_number(query.get("change", "")), query.get("proof", "")

    def show(tx: Transaction) -> list[str]:
        change = tx.account_changes.get(change_id)
        if change is None or not change.is_open or not _is_proven(tx, site, change, proof):
            return []
        return [plain(text.spans) for text in describe_question(tx, change, visit.l10n)]

    def settle(tx: Transaction) -> list[str]:
        change = identity_rules.lock_change(tx, change_id)
        if change is None or not _is_proven(tx, site, change, proof):
            return []
        return _settle(tx, change, visit.l10n, is_agreed="no" not in query)

    is_answer = request.method == "POST"
    lines = await (
        site.store.run(viewed_by(EVERYTHING, settle)) if is_answer else site.read(visit.viewer, show)
    )
    if not lines:
        press = json.dumps([AGREE_COMMAND, str(change_id)])
        return site.redirect(f"/chat?{urlencode({'press': press})}")
    action = "" if is_answer else f"/link-request?{urlencode({'change': change_id, 'proof': proof})}"
    return await site.render_response(visit, "link_request.html", lines=lines, action=action)


def _is_proven(tx: Transaction, site: Site, change: AccountChange, proof: str) -> bool:
    address = tx.mailboxes.get(change.member_id).address
    expected = site.signer.build_answer_proof(change.id, address)
    is_fresh = change.kind is ChangeKind.LINK and tx.now < change.made_at + SIGN_IN_LINK_LIFETIME
    return bool(address) and is_fresh and hmac.compare_digest(proof.encode(), expected.encode())


def _settle(tx: Transaction, change: AccountChange, l10n: Localizer, *, is_agreed: bool) -> list[str]:
    """Stores the answer unless there is one already, and returns the receipt's title and lines."""
    if change.is_open and is_agreed:
        change = identity_rules.agree(tx, change, account=None)
    elif change.is_open:
        change = identity_rules.decline(tx, change)
    card = render_answer(change, l10n)
    return [card.title, *(plain(part.spans) for part in card.body if isinstance(part, Text))]
