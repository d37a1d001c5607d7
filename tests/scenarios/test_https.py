"""Plenary behind Caddy, each with its environment from the compose file in manifest/deploy/server."""

import re
import socket
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPSConnection
from pathlib import Path
from typing import Any
from uuid import uuid4

import pytest
import yaml

from bot.domain.files import MAX_FILE_BYTES, MEGABYTE
from tests.adapters.web.rig import Browser
from tests.adapters.web.uploading import upload
from tests.rigs.caddy import DOMAIN, Caddy, run_caddy, run_compose_config
from tests.rigs.finding import find_in
from tests.rigs.sample_files import make_pdf
from tests.rigs.server import ROOT, Server
from tests.rigs.waiting import PATIENCE, until

URL = f"https://{DOMAIN}"


@dataclass(frozen=True)
class Site:
    bot: Server
    caddy: Caddy
    secretary: Browser

    @contextmanager
    def stop_plenary(self) -> Iterator[None]:
        self.bot.kill()
        try:
            yield
        finally:
            self.bot.start()

    @contextmanager
    def replace_plenary(self) -> Iterator[socket.socket]:
        """Yields a socket that listens on Plenary's port."""
        with self.stop_plenary(), socket.create_server(("127.0.0.1", self.bot.port)) as listener:
            listener.settimeout(PATIENCE)
            yield listener


@pytest.fixture(scope="module")
def services(tmp_path_factory: pytest.TempPathFactory) -> Any:
    done = run_compose_config(tmp_path_factory.mktemp("compose"), f"DOMAIN={DOMAIN}\n")
    assert done.returncode == 0, done.stderr
    return yaml.safe_load(done.stdout)["services"]


@pytest.fixture(scope="module")
def site(services: Any, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    folder = tmp_path_factory.mktemp("plenary")
    # Plenary trusts 127.0.0.1 by default, but in a container Caddy connects from another address.
    settings = {"FORWARDED_ALLOW_IPS": "", **services["plenary"]["environment"]}
    bot = Server(folder, f"sqlite:///{folder / 'plenary.sqlite'}", settings)
    with (
        run_caddy(tmp_path_factory.mktemp("caddy"), services["caddy"]["environment"], bot.port) as caddy,
        pytest.MonkeyPatch.context() as patch,
    ):
        lead_domain_to(caddy, patch)
        output = bot.cli(
            "setup", "--yes", "--name=Elm Street", "--members=people", "--secretary=sol@example.org"
        )
        with bot:
            sol = Browser(URL)
            sol.press(sol.get(find_in(output, rf"{URL}(/sign-in\?code=\S+)")), "Sign in")
            yield Site(bot, caddy, sol)


def lead_domain_to(caddy: Caddy, patch: pytest.MonkeyPatch) -> None:
    """Makes this process reach Caddy under the domain, and trust its certificate."""
    connect = socket.create_connection

    def connect_locally(address: tuple[str, int], *arguments: Any, **options: Any) -> socket.socket:
        host, port = address
        return connect(("127.0.0.1", caddy.ports[port]) if host == DOMAIN else address, *arguments, **options)

    patch.setattr(socket, "create_connection", connect_locally)
    patch.setenv("SSL_CERT_FILE", str(caddy.root_certificate))


def connect_from(address: str = "127.0.0.1") -> closing[HTTPSConnection]:
    return closing(HTTPSConnection(DOMAIN, timeout=PATIENCE, source_address=(address, 0)))


def call_api(visitor: HTTPConnection, headers: dict[str, str]) -> int:
    """Returns the status. Each call has another token, so that only the limit for addresses applies."""
    visitor.request("GET", "/api/v1/groups", headers={"authorization": f"Bearer {uuid4()}", **headers})
    with visitor.getresponse() as response:
        response.read()
        return response.status


def test_compose_asks_for_the_domain(tmp_path: Path) -> None:
    done = run_compose_config(tmp_path, "")

    assert done.returncode != 0
    assert "DOMAIN=plenary.example.org into the file .env" in done.stderr


def test_only_caddy_has_public_ports_and_the_state_is_in_separate_volumes(services: Any) -> None:
    plenary, caddy = services["plenary"], services["caddy"]

    assert "ports" not in plenary
    assert caddy["ports"] == ["0.0.0.0:80:80/tcp", "0.0.0.0:443:443/tcp"]
    assert plenary["volumes"] == ["data:/var/lib/plenary:rw", "keys:/var/lib/plenary-keys:rw"]
    assert "certificates:/data:rw" in caddy["volumes"]
    assert Path(plenary["build"]["context"], "manifest", "deploy").is_dir()


def test_the_build_context_has_only_what_the_dockerfile_copies() -> None:
    dockerfile = (ROOT / "manifest" / "deploy" / "Dockerfile").read_text("utf-8")
    copied = " ".join(re.findall(r"^COPY (?!--from)(.*) \S+$", dockerfile, re.MULTILINE)).split()
    rules = re.findall(r"^[^#\n].*", (ROOT / ".dockerignore").read_text("utf-8"), re.MULTILINE)

    assert rules == ["*", *(f"!{name}" for name in sorted(copied)), "manifest/deploy", "**/__pycache__"]


def test_http_leads_to_https_with_a_certificate_from_pebble(site: Site) -> None:
    redirect = Browser(f"http://{DOMAIN}").get("/privacy")

    assert (redirect.status, redirect.headers["location"]) == (308, f"{URL}/privacy")
    assert "Pebble" in str(site.caddy.fetch_certificate()["issuer"])
    assert "Sign out" in site.secretary.get("/").text


@pytest.mark.usefixtures("site")
def test_each_visitor_has_their_own_rate_limit_and_cannot_choose_another_address() -> None:
    with connect_from("127.0.0.2") as greedy, connect_from("127.0.0.3") as other:
        forged_headers = ({"x-forwarded-for": f"127.1.{n // 250}.{n % 250}"} for n in range(2000))
        assert 429 in (call_api(greedy, headers) for headers in forged_headers)

        assert {call_api(other, {}) for _ in range(100)} == {401}


def test_an_event_arrives_while_its_stream_is_open(site: Site) -> None:
    cookie = "; ".join(f"{name}={value}" for name, value in site.secretary.cookies.items())
    with connect_from() as visitor:
        visitor.request("GET", "/chat/events", headers={"cookie": cookie})
        with visitor.getresponse() as stream:
            assert stream.headers["content-type"].startswith("text/event-stream")
            assert b"event: news\n" in stream


def test_a_page_that_plenary_leaves_uncompressed_stays_so(site: Site) -> None:
    assert site.secretary.get("/privacy").headers["content-encoding"] == "gzip"
    assert site.secretary.get("/privacy?word=guess").headers["content-encoding"] is None


def test_five_files_of_the_largest_size_are_saved(site: Site) -> None:
    sol = site.secretary
    sol.fills(sol.says("group new"), "name", name="Garden", lead="#1", visibility="open")
    assert "Posted to Garden" in sol.says("update garden: The seeds have arrived.").text
    files = {f"{number}.pdf": make_pdf(str(number), size=MAX_FILE_BYTES) for number in range(5)}

    page = upload(sol, "update-1", files)

    assert [name for name in files if f"{name} · 20 MB" not in page.text] == []


def count_forwarded_bytes(listener: socket.socket, path: str, size: int) -> int:
    """Posts `size` bytes, and returns how many of them arrive at `listener`.

    Most of the body is sent only after its start has arrived, so a proxy that buffers it causes a time-out.
    """

    def send_rest() -> None:
        with suppress(OSError):  # Caddy closes the connection at its limit
            visitor.send(bytes(size - MEGABYTE))

    with connect_from() as visitor, ThreadPoolExecutor(1) as pool:
        visitor.request("POST", path, bytes(MEGABYTE), {"content-length": str(size)})
        upstream, _ = listener.accept()
        upstream.settimeout(PATIENCE)
        with upstream, upstream.makefile("rb") as request:
            assert b"\r\n" in request, "the end of the headers"
            pool.submit(send_rest)
            return len(request.read(size))


def test_only_uploads_may_be_large_and_they_are_not_buffered(site: Site) -> None:
    """Plenary has lower limits of its own, so only a stand-in can show those of Caddy."""
    with site.replace_plenary() as listener:
        assert count_forwarded_bytes(listener, "/files/add/form", 101 * MEGABYTE) == 101 * MEGABYTE
        assert count_forwarded_bytes(listener, "/files/add/form", 110 * MEGABYTE) < 107 * MEGABYTE
        assert count_forwarded_bytes(listener, "/chat", 6 * MEGABYTE) == 6 * MEGABYTE
        assert count_forwarded_bytes(listener, "/chat", 8 * MEGABYTE) < 7 * MEGABYTE


def test_a_visitor_waits_while_plenary_restarts(site: Site) -> None:
    with connect_from() as visitor:
        with site.stop_plenary():
            visitor.request("GET", "/privacy")

        with visitor.getresponse() as response:
            assert response.status == 200


def test_the_log_of_a_failed_request_has_no_secret(site: Site) -> None:
    errors = site.caddy.read_log().count("http.log.error")
    with site.replace_plenary() as listener, connect_from() as visitor:
        visitor.request("POST", "/pictures/hush?code=hush", headers={"authorization": "Bearer hush"})
        listener.accept()[0].close()
        with visitor.getresponse() as response:
            assert response.status == 502

    until(lambda: site.caddy.read_log().count("http.log.error") > errors)
    assert "hush" not in site.caddy.read_log()
