"""Pages to check the record: a result, a member's own ballot, and everything as files."""

from __future__ import annotations

import asyncio
from importlib import resources

from starlette.requests import Request as HttpRequest
from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from adapters.files import write_zip
from adapters.formats.record import files
from adapters.formats.record.proofs import prove_receipt
from adapters.web.downloads import attach_file
from adapters.web.site import NoSuchPage, Site
from adapters.web.visits import Content, Visit
from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.people.retention import FULL_EXPORT_SUBJECT
from bot.domain.votes.receipts import format_receipt
from bot.domain.votes.votes import COUNTED_STATES
from bot.ports import Transaction
from bot.votes.cards import questions, receipts


def routes(site: Site) -> list[Route]:
    return [*_route_downloads(site), *_route_pages(site)]


def _route_pages(site: Site) -> list[Route]:
    async def record(_: HttpRequest, visit: Visit) -> Response:
        return await site.page(visit, "record.html", key=site.signer.public_key)

    async def receipt(request: HttpRequest, visit: Visit) -> Response:
        code = request.path_params.get("code") or request.query_params.get("code", "")
        page = await site.store.read(lambda tx: _find_receipt(tx, code, visit))
        return await site.page(visit, "record_receipt.html", status=200 if page["entry"] else 404, page=page)

    return [
        Route("/record", site.for_members(record, confirmed=True)),
        site.route("/votes/{number:int}/check", "record_check.html", _build_check_page, confirmed=True),
        Route("/receipts", site.for_members(receipt, confirmed=True)),
        Route("/receipts/{code}", site.for_members(receipt, confirmed=True)),
    ]


def _route_downloads(site: Site) -> list[Route]:
    async def export(of: str, number: int = 0) -> files.Files:
        def write(tx: Transaction) -> files.Files | None:
            scope = files.find_scope(tx, of, number)
            return files.write_record(tx, scope, site.signer.public_key) if scope else None

        return files.sign_files(await site.find(write), site.signer)

    async def pack(request: HttpRequest, visit: Visit) -> Response:
        of, number = request.path_params.get("of", "community"), request.path_params.get("number", 0)
        of = of.removesuffix("s")
        content = await asyncio.to_thread(write_zip, await export(of, number))
        await _log_download(site, visit, f"{of}:{number}" if number else FULL_EXPORT_SUBJECT)
        return attach_file(content, "application/zip", f"{of}-{number}.zip" if number else "record.zip")

    async def bundle(request: HttpRequest, _: Visit) -> Response:
        signed = await export("vote", request.path_params["number"])
        texts = {name: content.decode() for name, content in signed.items()}
        return JSONResponse(texts, headers={"cache-control": "no-store"})

    async def receipt(request: HttpRequest, visit: Visit) -> Response:
        page = await site.store.read(lambda tx: _find_receipt(tx, request.path_params["code"], visit))
        if page["file"] is None:
            raise NoSuchPage
        return attach_file(
            JSONResponse(page["file"]).body, "application/json", f"receipt-{page['code']}.json"
        )

    async def verifier(request: HttpRequest) -> Response:
        await site.visit(request)
        return attach_file(
            (resources.files("manifest") / "verify.py").read_bytes(), "text/x-python", "verify.py"
        )

    return [
        Route("/record.zip", site.for_members(pack, confirmed=True)),
        Route("/{of}/{number:int}/record.zip", site.for_members(pack, confirmed=True)),
        Route("/votes/{number:int}/record.json", site.for_members(bundle, confirmed=True)),
        Route("/receipts/{code}.json", site.for_members(receipt, confirmed=True)),
        Route("/verify.py", verifier),
    ]


async def _log_download(site: Site, visit: Visit, subject: str) -> None:
    """Stores who downloaded the record, so that the people in it can see that."""
    await site.store.run(lambda tx: tx.vote_exports.add(subject, expect(visit.member).id))


def _build_check_page(tx: Transaction, number: int, visit: Visit) -> Content | None:
    """A vote whose result can be checked after it has closed."""
    scope = files.find_scope(tx, "vote", number)
    if scope is None:
        return None
    (vote,) = scope.votes
    return {
        "number": vote.id,
        "title": questions.name_vote_with_group(tx, vote, visit.l10n),
        "question": questions.describe_question(vote.rule, visit.l10n),
        "over": vote.state in COUNTED_STATES and not tx.record.has_unnumbered_events(Key.VOTE.of(vote.id)),
        "witness": receipts.render_witness(tx, vote.id, visit.l10n),
    }


def _find_receipt(tx: Transaction, code: str, visit: Visit) -> Content:
    """A ballot in the record, if there is one. Only its voter gets the `file`, which names them."""
    ballot = receipts.find_by_receipt(tx, code)
    if ballot is None or visit.member is None:
        return {"code": code, "entry": (), "file": None}
    vote, entry = ballot
    return {
        "code": format_receipt(entry.nonce),
        "entry": receipts.render_ballot_entry(tx, vote, entry, visit.member, visit.l10n),
        "file": prove_receipt(tx, entry) if receipts.is_own_ballot(tx, vote, entry, visit.member) else None,
    }
