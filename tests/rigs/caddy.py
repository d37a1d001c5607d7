"""Runs the shipped Caddyfile on loopback. Pebble, Let's Encrypt's test server, issues the certificate."""

import json
import shutil
import socket
import ssl
import subprocess
from collections.abc import Iterator, Mapping, Sequence
from contextlib import closing, contextmanager
from dataclasses import dataclass
from http.client import HTTPSConnection
from pathlib import Path
from typing import Any

from tests.rigs.server import INHERITED, ROOT, free_port
from tests.rigs.skipping import skip_outside_ci
from tests.rigs.waiting import PATIENCE, until
from tests.standins.mail import certificate

SERVER_FOLDER = ROOT / "manifest" / "deploy" / "server"
DOMAIN = "plenary.test"

_GLOBAL_OPTIONS = """
{{
    default_bind 127.0.0.1
    http_port {ports[80]}
    https_port {ports[443]}
    skip_install_trust
    cert_issuer acme {{
        dir {directory}
        test_dir {directory}
        trusted_roots {folder}/localhost.pem
    }}
"""
"""The start of the Caddyfile's first block. With only this issuer, Caddy cannot fall back to a real one."""


def _find_program(name: str) -> str:
    return shutil.which(name) or skip_outside_ci(
        f"{name} is missing: apt-get install caddy pebble docker-compose"
    )


def run_compose_config(folder: Path, env_file: str) -> subprocess.CompletedProcess[str]:
    """Lets docker-compose read a copy of the compose file, next to a file .env with this text."""
    copy = folder / "manifest" / "deploy" / "server"
    shutil.copytree(SERVER_FOLDER, copy)
    (copy / ".env").write_text(env_file)
    return subprocess.run(
        [_find_program("docker-compose"), "config"],
        cwd=copy, env=INHERITED, capture_output=True, text=True, timeout=PATIENCE, check=False,
    )  # fmt: skip


def _is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


@contextmanager
def _serve(folder: Path, command: Sequence[str], port: int, variables: Mapping[str, str]) -> Iterator[None]:
    """Runs a server that has `folder` as its home, and writes its log to NAME.log there."""
    name, *arguments = command
    log = folder / f"{name}.log"
    with (
        log.open("ab") as output,
        subprocess.Popen(
            [_find_program(name), *arguments],
            cwd=folder, env={**INHERITED, "HOME": str(folder), **variables},
            stdin=subprocess.DEVNULL, stdout=output, stderr=output,
        ) as process,
    ):  # fmt: skip
        try:
            until(lambda: process.poll() is not None or _is_listening(port))
            assert process.poll() is None, f"{name} has ended:\n{log.read_text()}"
            yield
        finally:
            process.kill()


@contextmanager
def _run_pebble(folder: Path, ports: Mapping[int, int]) -> Iterator[str]:
    """Yields the URL of the ACME directory, and writes the root certificate to root.pem.

    Pebble really checks the challenges. Its name server answers 127.0.0.1 for every domain.
    """
    dns_port, dns_admin_port, port, admin_port = (free_port() for _ in range(4))
    own_certificate, _ = certificate(folder, "localhost")
    settings = {
        "listenAddress": f"127.0.0.1:{port}",
        "managementListenAddress": f"127.0.0.1:{admin_port}",
        "certificate": "localhost.pem",
        "privateKey": "localhost.key",
        "httpPort": ports[80],
        "tlsPort": ports[443],
    }
    (folder / "pebble.json").write_text(json.dumps({"pebble": settings}))
    name_server = (
        "pebble-challtestsrv", f"-dns01=127.0.0.1:{dns_port}", f"-management=127.0.0.1:{dns_admin_port}",
        "-defaultIPv6=", "-http01=", "-https01=", "-tlsalpn01=",
    )  # fmt: skip
    pebble = ("pebble", "-config=pebble.json", f"-dnsserver=127.0.0.1:{dns_port}")
    without_chaos = {"PEBBLE_VA_NOSLEEP": "1", "PEBBLE_WFE_NONCEREJECT": "0"}
    with _serve(folder, name_server, dns_port, {}), _serve(folder, pebble, port, without_chaos):
        until(lambda: _is_listening(admin_port))
        context = ssl.create_default_context(cafile=own_certificate)
        with closing(HTTPSConnection("127.0.0.1", admin_port, timeout=PATIENCE, context=context)) as admin:
            admin.request("GET", "/roots/0")
            (folder / "root.pem").write_bytes(admin.getresponse().read())
        yield f"https://127.0.0.1:{port}/dir"


@dataclass(frozen=True)
class Caddy:
    folder: Path
    ports: Mapping[int, int]
    """The ports that it uses instead of 80 and 443."""

    @property
    def root_certificate(self) -> Path:
        return self.folder / "root.pem"

    def read_log(self) -> str:
        return (self.folder / "caddy.log").read_text()

    def fetch_certificate(self) -> Any:
        """Returns the domain's verified certificate, or None if Caddy has none yet."""
        context = ssl.create_default_context(cafile=self.root_certificate)
        with socket.create_connection(("127.0.0.1", self.ports[443]), PATIENCE) as plain:
            try:
                with context.wrap_socket(plain, server_hostname=DOMAIN) as secure:
                    return secure.getpeercert()
            except ssl.SSLCertVerificationError:
                raise
            except ssl.SSLError:
                return None


@contextmanager
def run_caddy(folder: Path, variables: Mapping[str, str], plenary_port: int) -> Iterator[Caddy]:
    """Yields Caddy once it has a certificate. `variables` is its environment in the compose file."""
    caddy = Caddy(folder, {80: free_port(), 443: free_port()})
    with _run_pebble(folder, caddy.ports) as directory:
        text = (SERVER_FOLDER / "Caddyfile").read_text("utf-8")
        options = _GLOBAL_OPTIONS.format(ports=caddy.ports, directory=directory, folder=folder)
        for shipped, local in (("\n{\n", options), (" plenary:3978 ", f" 127.0.0.1:{plenary_port} ")):
            assert text.count(shipped) == 1, shipped
            text = text.replace(shipped, local)
        assert "admin off" in text
        (folder / "Caddyfile").write_text(text, "utf-8")
        # Nothing listens there, so a request to any other machine would fail.
        no_internet = dict.fromkeys(("HTTP_PROXY", "HTTPS_PROXY"), f"http://127.0.0.1:{free_port()}")
        with _serve(folder, ("caddy", "run"), caddy.ports[443], {**variables, **no_internet}):
            until(caddy.fetch_certificate)
            yield caddy
