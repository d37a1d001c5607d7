"""Settings from the environment and from a file: all errors appear at once and without secret values."""

import os
import socket
from pathlib import Path

import pytest

from adapters.program.metrics import serve_metrics
from adapters.program.settings import Settings, SettingsErrors
from adapters.program.settings_sources import ENVIRONMENT_VARIABLES, read_settings
from bot.domain.people.people import IdentityKey, Platform
from tests.rigs.canaries import CANARIES, assert_no_canary
from tests.rigs.forker import Forker
from tests.rigs.server import ROOT


def problems(environ: dict[str, str]) -> list[str]:
    with pytest.raises(SettingsErrors) as caught:
        read_settings(environ)
    return caught.value.problems


def test_nothing_set_is_sqlite_in_the_data_folder() -> None:
    assert read_settings({}).database == "sqlite:///data/plenary.sqlite"


def test_keys_of_sealed_votes_lie_in_the_data_folder_unless_they_have_their_own() -> None:
    assert read_settings({"PLENARY_DATA": "/srv/plenary"}).keys_folder == Path("/srv/plenary/keys")
    assert read_settings({"PLENARY_KEYS": "/mnt/keys"}).keys_folder == Path("/mnt/keys")


def test_every_error_is_reported_at_once() -> None:
    found = problems(
        {
            "PLENARY_DATABASE_URL": "mysql://x",
            "PLENARY_BOARD": "everybody",
            "PLENARY_URL": "plenary.example.org",
            "PLENARY_SECRETARIES": "slack:T1",
            "PLENARY_COMMUNTIY": "logistics",
            "SLACK_BOT_TOKEN": "xoxb-1",
            "MICROSOFT_APP_ID": "app",
        }
    )
    text = "\n".join(found)
    for name in (
        "PLENARY_DATABASE_URL", "PLENARY_BOARD", "PLENARY_URL", "PLENARY_SECRETARIES", "PLENARY_COMMUNTIY",
        "SLACK_SIGNING_SECRET", "MICROSOFT_APP_PASSWORD",
    ):  # fmt: skip
        assert name in text


def test_several_hosts_of_a_database_are_named_at_the_end_of_its_address() -> None:
    given = {"PLENARY_DATABASE_URL": "postgresql://plenary@/plenary?host=a,b&port=1,2"}

    assert read_settings(given).database == given["PLENARY_DATABASE_URL"]
    assert "?host=A,B&port=1,2" in "".join(
        problems({"PLENARY_DATABASE_URL": "postgresql://x@a:1,b:2/plenary"})
    )


MAIL = {
    "PLENARY_URL": "https://plenary.example.org",
    "PLENARY_SMTP_URL": f"smtps://bot:{CANARIES['PLENARY_SMTP_PASSWORD']}@mail.example.org",
    "PLENARY_MAIL_FROM": "Plenary <plenary@example.org>",
}


def test_mail_needs_a_server_a_sender_and_where_its_links_lead() -> None:
    server = read_settings(MAIL).mail_server
    assert server is not None
    assert (server.host, server.port, server.sender_address) == (
        "mail.example.org",
        465,
        "plenary@example.org",
    )
    assert read_settings({}).mail_server is None
    for left_out, said in (("PLENARY_URL", "PLENARY_SMTP_URL"), ("PLENARY_MAIL_FROM", "PLENARY_MAIL_FROM")):
        (problem,) = problems({name: value for name, value in MAIL.items() if name != left_out})
        assert problem.startswith(said)
    wrong = problems({**MAIL, "PLENARY_SMTP_URL": MAIL["PLENARY_SMTP_URL"].replace("smtps", "smtp")})
    assert "unencrypted" in wrong[0]
    assert_no_canary("\n".join([*wrong, repr(read_settings(MAIL)), repr(server)]).encode())


def test_a_problem_never_shows_the_value_of_a_secret() -> None:
    found = problems(
        {
            "SLACK_BOT_TOKEN": CANARIES["SLACK_BOT_TOKEN"],
            "MICROSOFT_APP_PASSWORD": CANARIES["MICROSOFT_APP_PASSWORD"],
            "MICROSOFT_APP_TYPE": "Nonsense",
        }
    )
    assert_no_canary("\n".join(found).encode())


def test_the_printed_form_of_settings_shows_no_secret() -> None:
    settings = read_settings({"SLACK_SIGNING_SECRET": "s", "SLACK_BOT_TOKEN": CANARIES["SLACK_BOT_TOKEN"]})
    assert_no_canary(repr(settings).encode())


def test_several_connections_stand_in_the_file_and_the_environment_adds_one(tmp_path: Path) -> None:
    file = tmp_path / "plenary.toml"
    file.write_text('board = "off"\n[[slack]]\nsigning_secret = "a"\nbot_token = "xoxb-a"\nteam = "TA"\n')
    settings = read_settings(
        {"PLENARY_SETTINGS": str(file), "SLACK_SIGNING_SECRET": "b", "SLACK_BOT_TOKEN": "xoxb-b"}
    )
    assert settings.board == "off"
    assert [slack.team for slack in settings.slack] == ["TA", ""]


@pytest.mark.parametrize("secret", ["", " "])
def test_a_blank_signing_secret_in_the_file_is_refused(tmp_path: Path, secret: str) -> None:
    file = tmp_path / "plenary.toml"
    file.write_text(f'[[slack]]\nsigning_secret = "{secret}"\nclient_id = "1.2"\nclient_secret = "a"\n')
    (problem,) = problems({"PLENARY_SETTINGS": str(file)})
    assert "signing_secret" in problem.lower()


def test_an_empty_value_in_the_file_is_no_value_as_an_empty_variable_is(tmp_path: Path) -> None:
    file = tmp_path / "plenary.toml"
    file.write_text('data = ""\nboard = ""\n')
    assert read_settings({"PLENARY_SETTINGS": str(file)}) == read_settings({})


@pytest.mark.parametrize("content", ['metrics = ""\n', "PLENARY_METRICS=\n"])
def test_an_empty_address_switches_metrics_off(tmp_path: Path, content: str) -> None:
    file = tmp_path / "plenary.toml"
    file.write_text(content)
    assert not read_settings({"PLENARY_SETTINGS": str(file)}).metrics
    assert not read_settings({"PLENARY_METRICS": ""}).metrics


@pytest.mark.parametrize("name", sorted({*ENVIRONMENT_VARIABLES} - {"PLENARY_METRICS"}))
def test_every_other_empty_variable_is_the_default(name: str) -> None:
    for empty in ("", " ", '""'):
        assert read_settings({name: empty}) == read_settings({})


@pytest.mark.parametrize("written", ["a@example.org; b@example.org", "a@example.org,b@example.org,"])
def test_a_list_is_read_as_people_separate_it(tmp_path: Path, written: str) -> None:
    file = tmp_path / "plenary.toml"
    file.write_text(f'secretaries = "{written}"\n')
    for given in ({"PLENARY_SECRETARIES": written}, {"PLENARY_SETTINGS": str(file)}):
        assert read_settings(given).secretaries == ("web:a@example.org", "web:b@example.org")


@pytest.mark.parametrize("address", ["9464", "off", "127.0.0.1:99999", "http://127.0.0.1:9464"])
def test_a_wrong_address_of_metrics_is_refused_with_a_right_one(address: str) -> None:
    (problem,) = problems({"PLENARY_METRICS": address})
    assert "such as 127.0.0.1:9464" in problem


@pytest.mark.parametrize("content", ["board = ", "[slack]\nx = 1", 'colour = "red"'])
def test_a_wrong_file_is_said_to_be_wrong(tmp_path: Path, content: str) -> None:
    file = tmp_path / "plenary.toml"
    file.write_text(content)
    assert problems({"PLENARY_SETTINGS": str(file)})


TOML = 'board = "off"\nurl = "https://plenary.example.org"\n'
VARIABLES_FILE = """\
# of the service
PLENARY_BOARD=off

export PLENARY_URL="https://plenary.example.org"
"""


@pytest.mark.parametrize("content", [TOML, VARIABLES_FILE, VARIABLES_FILE.replace('"', "“")])
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le"])
@pytest.mark.parametrize("end", ["\n", "\r\n"])
def test_a_file_is_read_as_editors_save_it(tmp_path: Path, content: str, encoding: str, end: str) -> None:
    file = tmp_path / "settings"
    closed = content.replace("org“", "org”").replace("\n", end)
    file.write_bytes(closed.encode(encoding))

    found = read_settings({"PLENARY_SETTINGS": str(file)})

    assert (found.board, found.url) == ("off", "https://plenary.example.org")
    assert read_settings({"PLENARY_SETTINGS": str(file), "PLENARY_BOARD": "public"}).board == "public"


@pytest.mark.parametrize(
    ("content", "said"),
    [
        (
            "data = 'x'\nurl = “https://secret”".encode(),
            "line 2: found curly quotation marks or no-break spaces; use",
        ),
        ('url = "https://secret”\n'.encode(), "line 1: found curly quotation marks"),
        ('url = "https://secret”'.encode(), "line 1: found curly quotation marks"),
        ('data = "x"\nkeys = "Zoë secret"'.encode("cp1252"), "line 2: not UTF-8; save the file as UTF-8"),
        ("data\u00a0= 'secret'".encode(), "line 1: found curly quotation marks or no-break spaces"),
        (b"PLENARY_DATA=x\nsecret\n", "line 2: use NAME=value, as on the previous lines"),
        (b"PLENARY_DTA=x\n", "PLENARY_DTA: there is no such setting"),
    ],
)
def test_a_file_that_cannot_be_read_is_refused_with_cause_and_line(
    tmp_path: Path, content: bytes, said: str
) -> None:
    file = tmp_path / "settings"
    file.write_bytes(content)

    (problem,) = problems({"PLENARY_SETTINGS": str(file)})

    assert said in problem
    assert "secret" not in problem


SLACK_SECTION = '[[slack]]\nsigning_secret = "s"\nbot_token = "xoxb-1"\n'
TEAMS_SECTION = '[[teams]]\napp_id = "a"\napp_password = "p"\ntenant = "t"\n'


@pytest.mark.parametrize("content", ["slack = true", '[slack]\nbot_token = "xoxb-a"'])
def test_a_wrong_section_is_refused_alike_if_variables_add_a_connection(tmp_path: Path, content: str) -> None:
    file = tmp_path / "plenary.toml"
    file.write_text(content)
    only_file = {"PLENARY_SETTINGS": str(file)}
    variables = {"SLACK_SIGNING_SECRET": "b", "SLACK_BOT_TOKEN": "xoxb-b"}

    assert problems(only_file | variables) == problems(only_file)


@pytest.mark.parametrize(
    ("content", "said"),
    [
        ('[slack]\nbot_token = "secret"', "slack: use a section with double brackets: [[slack]]"),
        ('teams = "secret"', "teams: use a section with double brackets: [[teams]]"),
        (
            f'{TEAMS_SECTION}service_hosts = "secret"',
            'service_hosts: use a list in brackets: service_hosts = ["…", "…"]',
        ),
        ("secretaries = 5", 'secretaries: use a list in brackets: secretaries = ["…", "…"]'),
    ],
)
def test_a_section_or_a_list_in_the_wrong_form_is_told_what_to_write(
    tmp_path: Path, content: str, said: str
) -> None:
    file = tmp_path / "plenary.toml"
    file.write_text(content)

    assert problems({"PLENARY_SETTINGS": str(file)}) == [said]


TOP = "at the top of the file, above the first section"


@pytest.mark.parametrize(
    ("content", "said"),
    [
        (f'{TEAMS_SECTION}smtp_url = "secret"', f"smtp_url: belongs {TOP}, not in [[teams]]"),
        (f'{SLACK_SECTION}mail_from = "secret"', f"mail_from: belongs {TOP}, not in [[slack]]"),
        (f"{SLACK_SECTION}file_quota = 5", f"file_quota: belongs {TOP}, not in [[slack]]"),
        ('[mail]\nsmtp_url = "secret"', f"smtp_url: belongs {TOP}, not in [mail]"),
        ('[[email]]\nsmtp_url = "secret"', f"smtp_url: belongs {TOP}, not in [email]"),
        (f'{TEAMS_SECTION}app_token = "secret"', "app_token: belongs in [[slack]], not in [[teams]]"),
        ('app_id = "secret"', f"app_id: belongs in [[slack]] or in [[teams]], not {TOP}"),
        (f'{SLACK_SECTION}colour = "secret"', "slack.0.colour: Extra inputs are not permitted"),
    ],
)
def test_a_setting_in_the_wrong_section_is_told_where_it_belongs(
    tmp_path: Path, content: str, said: str
) -> None:
    file = tmp_path / "plenary.toml"
    file.write_text(content)

    assert problems({"PLENARY_SETTINGS": str(file)}) == [said]


def test_a_byte_order_mark_and_quotes_from_an_env_file_are_stripped() -> None:
    given = {
        "\ufeffPLENARY_BOARD": "off",
        "PLENARY_URL": "“https://plenary.example.org”",
        "PLENARY_DATA": "'x'",
    }

    found = read_settings(given)

    assert (found.board, found.url, found.data) == ("off", "https://plenary.example.org", Path("x"))


def test_secretaries_are_named_by_their_accounts() -> None:
    settings = Settings(secretaries=("slack:T1/U1", "teams:tenant/object", "web:sol@example.org"))
    assert settings.list_secretary_identities() == (
        IdentityKey(Platform.SLACK, "T1", "U1"),
        IdentityKey(Platform.TEAMS, "tenant", "object"),
        IdentityKey(Platform.WEB, "web", "sol@example.org"),
    )


def test_the_command_ends_with_2_and_says_all_that_is_wrong(forker: Forker, tmp_path: Path) -> None:
    environ = {"PATH": os.environ["PATH"], "PLENARY_BOARD": "x", "SLACK_BOT_TOKEN": "xoxb-1"}
    code, said = forker.run(["-m", "bot", "serve"], tmp_path, environ, tmp_path / "log")
    assert code == 2
    assert "PLENARY_BOARD" in said
    assert "SLACK_SIGNING_SECRET" in said
    assert "Traceback" not in said


def test_a_taken_port_for_metrics_is_a_setting_to_change() -> None:
    with socket.create_server(("127.0.0.1", 0)) as taken:
        address = f"127.0.0.1:{taken.getsockname()[1]}"
        with pytest.raises(SettingsErrors, match=f"PLENARY_METRICS: {address} cannot be used"):
            serve_metrics(address)


def test_every_variable_is_on_the_page_about_settings() -> None:
    docs = ROOT / "docs"
    page = "".join((docs / name).read_text("utf-8") for name in ("settings.md", "slack.md", "teams.md"))
    assert [name for name in ENVIRONMENT_VARIABLES if f"`{name}`" not in page] == []


def test_files_are_stored_only_with_a_quota() -> None:
    assert read_settings({}).file_quota == 0
    assert [read_settings({"PLENARY_FILE_QUOTA": text}).file_quota for text in ("500", "500 MB")] == [
        500,
        500,
    ]


@pytest.mark.parametrize("text", ["-1", "2 GB", "1.5", "true"])
def test_a_quota_is_a_number_of_megabytes(text: str) -> None:
    with pytest.raises(SettingsErrors, match="PLENARY_FILE_QUOTA: use a number of megabytes"):
        read_settings({"PLENARY_FILE_QUOTA": text})
