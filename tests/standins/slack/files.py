"""Uploaded files: their file objects, files.info, and their downloads."""

import copy
import mimetypes
from urllib.parse import quote

from aiohttp import web

from tests.standins.downloads import Downloads

from .budgets import TIER_4
from .method import Method, Request
from .shapes import Json
from .world import File, Refused, World

SIGN_IN_PAGE = "<!DOCTYPE html><html><head><title>Slack</title></head><body>Sign in</body></html>"


def upload(world: World, url: str, team: str, user: str, name: str | None, content: bytes) -> Json:
    file_id = world.new_id("F")
    in_url = quote((name or "-").lower().replace(" ", "_"))
    about = {
        "id": file_id,
        "name": name,
        "title": name or "Untitled",
        "mimetype": mimetypes.guess_type(name or "")[0] or "application/octet-stream",
        "user": user,
        "size": len(content),
        "mode": "hosted",
        "is_external": False,
        "file_access": "visible",
        "url_private_download": f"{url}files-pri/{team}-{file_id}/download/{in_url}",
        "permalink": f"https://{world.workspaces[team].name}.slack.com/files/{user}/{file_id}/{in_url}",
    }
    world.files[file_id] = File(team, about, content)
    return copy.deepcopy(about)


def write_stub(file: Json) -> Json:
    """What an event in a channel of Slack Connect may have instead of the file object."""
    stub = {"mode": "file_access", "file_access": "check_file_info", "created": 0, "timestamp": 0}
    return {"id": file["id"], "user": file["user"], **stub}


def info(request: Request) -> Json:
    file = request.world.files.get(str(request.need("file")))
    if file is None:
        raise Refused("file_not_found")
    if file.deleted:
        raise Refused("file_deleted")
    if file.team != request.workspace.id:
        raise Refused("not_visible")
    return {"file": copy.deepcopy(file.about)}


class FileServer:
    def __init__(self, world: World, downloads: Downloads) -> None:
        self._world = world
        self._downloads = downloads

    async def download(self, request: web.Request) -> web.StreamResponse:
        """Without a token that may read the file, Slack redirects to its sign-in page."""
        token = self._world.tokens.get(request.headers.get("Authorization", "").removeprefix("Bearer "))
        may_read = token and not token.revoked and "files:read" in token.scopes
        if not (token and may_read and token.team == request.match_info["team"]):
            raise web.HTTPFound(f"/?redir={quote(request.path, safe='')}")
        file = self._world.files.get(request.match_info["file"])
        if file is None or file.deleted:
            raise web.HTTPNotFound
        headers = {"Content-Type": file.about["mimetype"], "Content-Disposition": "attachment"}
        return await self._downloads.send(request, file.about["title"], file.content, headers)

    async def sign_in(self, _: web.Request) -> web.Response:
        return web.Response(text=SIGN_IN_PAGE, content_type="text/html")


METHODS = {"files.info": Method(info, TIER_4, "file", ("files:read",), takes_json=False)}
