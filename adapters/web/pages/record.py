"""The pages and downloads with which members verify results and their own ballots.

The record is the log of everything that happened in votes. Members can download it as signed files, and check
those with `verify.py`. The page `/votes/12/check` checks one vote in the browser. A receipt is the code with
which a voter finds their ballot in the record.
"""

import asyncio
from importlib import resources

from starlette.requests import Request as HttpRequest
from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from adapters.files import write_zip
from adapters.formats.record import files
from adapters.formats.record.proofs import prove_receipt
from adapters.web.downloads import build_download_response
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
    return [*_build_download_routes(site), *_build_page_routes(site)]


def _build_page_routes(site: Site) -> list[Route]:
    async def show_record(_: HttpRequest, visit: Visit) -> Response:
        return await site.render_response(visit, "record.html", key=site.signer.public_key)

    async def show_receipt(request: HttpRequest, visit: Visit) -> Response:
        code = request.path_params.get("code") or request.query_params.get("code", "")
        page = await site.read(visit.viewer, lambda tx: _find_receipt(tx, code, visit))
        return await site.render_response(
            visit, "record_receipt.html", status=200 if page["entry"] else 404, page=page
        )

    return [
        Route("/record", site.require_sign_in(show_record, confirmed=True)),
        site.route("/votes/{number:int}/check", "record_check.html", _build_check_page, confirmed=True),
        Route("/receipts", site.require_sign_in(show_receipt, confirmed=True)),
        Route("/receipts/{code}", site.require_sign_in(show_receipt, confirmed=True)),
    ]


def _build_download_routes(site: Site) -> list[Route]:
    async def export(visit: Visit, scope_kind: str, number: int = 0) -> files.Files:
        """Returns the signed files for a scope, such as ("vote", 12) or the whole "community"."""

        def write(tx: Transaction) -> files.Files | None:
            scope = files.find_export_scope(tx, scope_kind, number)
            return files.write_record(tx, scope, site.signer.public_key) if scope else None

        return files.sign_files(await site.read_or_404(visit.viewer, write), site.signer)

    async def download_zip(request: HttpRequest, visit: Visit) -> Response:
        # For "/votes/12/record.zip" these are "vote" and 12, and for "/record.zip" "community" and 0.
        scope_kind = request.path_params.get("of", "community").removesuffix("s")
        number = request.path_params.get("number", 0)
        content = await asyncio.to_thread(write_zip, await export(visit, scope_kind, number))
        await _log_download(site, visit, f"{scope_kind}:{number}" if number else FULL_EXPORT_SUBJECT)
        file_name = f"{scope_kind}-{number}.zip" if number else "record.zip"
        return build_download_response(content, "application/zip", file_name)

    async def download_json(request: HttpRequest, visit: Visit) -> Response:
        """Returns a vote's signed files as one JSON object.

        This is for the script that checks them in the browser.
        """
        signed_files = await export(visit, "vote", request.path_params["number"])
        texts = {name: content.decode() for name, content in signed_files.items()}
        return JSONResponse(texts, headers={"cache-control": "no-store"})

    async def download_receipt(request: HttpRequest, visit: Visit) -> Response:
        page = await site.read(visit.viewer, lambda tx: _find_receipt(tx, request.path_params["code"], visit))
        if page["file"] is None:
            raise NoSuchPage
        return build_download_response(
            JSONResponse(page["file"]).body, "application/json", f"receipt-{page['code']}.json"
        )

    async def download_verifier(request: HttpRequest) -> Response:
        await site.start_visit(request)
        return build_download_response(
            (resources.files("manifest") / "verify.py").read_bytes(), "text/x-python", "verify.py"
        )

    return [
        Route("/record.zip", site.require_sign_in(download_zip, confirmed=True)),
        Route("/{of}/{number:int}/record.zip", site.require_sign_in(download_zip, confirmed=True)),
        Route("/votes/{number:int}/record.json", site.require_sign_in(download_json, confirmed=True)),
        Route("/receipts/{code}.json", site.require_sign_in(download_receipt, confirmed=True)),
        Route("/verify.py", download_verifier),
    ]


async def _log_download(site: Site, visit: Visit, subject: str) -> None:
    """Stores who downloaded the record, so that the people in it can see that."""
    await site.store.run(lambda tx: tx.vote_exports.add(subject, expect(visit.member).id))


def _build_check_page(tx: Transaction, number: int, visit: Visit) -> Content | None:
    """Builds the page that checks a vote's result, or returns None if the vote has no record to check."""
    scope = files.find_export_scope(tx, "vote", number)
    if scope is None:
        return None
    (vote,) = scope.votes
    return {
        "number": vote.id,
        "title": questions.name_vote_with_group(tx, vote, visit.l10n),
        "question": questions.describe_question(vote.rule, visit.l10n),
        # The check needs a counted vote. All of its events must also be in the record; an event is
        # “unnumbered” until it is added there.
        "over": vote.state in COUNTED_STATES and not tx.record.has_unnumbered_events(Key.VOTE.of(vote.id)),
        # The record's root hash at the time when the vote closed.
        "witness": receipts.render_witness(tx, vote.id, visit.l10n),
        "is_in_channel": bool(tx.slots.conversations_showing(Key.RESULT.of(vote.id))),
    }


def _find_receipt(tx: Transaction, code: str, visit: Visit) -> Content:
    """Returns the ballot with this receipt code. "entry" is empty if there is none.

    "file" is the proof to download. Only the voter gets it, because it names them.
    """
    ballot = receipts.find_by_receipt(tx, code)
    if ballot is None or visit.member is None:
        return {"code": code, "entry": (), "file": None}
    vote, entry = ballot
    return {
        # The nonce identifies the ballot's entry in the record.
        "code": format_receipt(entry.nonce),
        "entry": receipts.render_ballot_entry(tx, vote, entry, visit.member, visit.l10n),
        "file": prove_receipt(tx, entry) if receipts.is_own_ballot(tx, vote, entry, visit.member) else None,
    }
