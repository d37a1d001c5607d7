"""`plenary setup` with options, with typed answers, and interrupted."""

import json
import os
import re
import signal
import stat
import time
import tomllib
from pathlib import Path
from typing import Any
from urllib.parse import unquote

import pytest

from adapters.program.settings_sources import read_settings
from adapters.program.setup_terminal import parse_choice
from tests.rigs.finding import find_in
from tests.rigs.forker import Forker
from tests.rigs.server import free_port
from tests.rigs.terminal import environment, terminal
from tests.rigs.waiting import PATIENCE
from tests.scenarios.new_town import describe_club, locate_teams
from tests.standins.mail import MailHost, MailServerHere
from tests.standins.slack import FakeSlack
from tests.standins.teams import FakeTeams

COMMAND = ("-m", "bot", "setup")
SECRETARY = "--secretary=sol@example.org"


def run_setup(forker: Forker, folder: Path, *options: str, **variables: str) -> tuple[int, str]:
    """Runs the command without a terminal; returns its exit code and output."""
    given = environment(folder) | variables
    return forker.run([*COMMAND, *options], folder, given, folder.with_suffix(".log"))


def settings(folder: Path) -> dict[str, Any]:
    return tomllib.loads((folder / "plenary.toml").read_text("utf-8"))


def test_with_options_it_writes_the_file_makes_the_database_and_ends_green(
    forker: Forker, tmp_path: Path
) -> None:
    code, said = run_setup(forker, tmp_path, SECRETARY, "--url=https://plenary.example.org/", "--yes")

    assert code == 0, said
    # From 2027 on, a note about the built-in community's mandates follows.
    assert "All is well." in said or "Everything works.\nThese mandates had already ended" in said
    assert "Wrote plenary.toml. Start Plenary with: plenary serve\n" in said
    assert "https://plenary.example.org/sign-in?code=" in said
    file = tmp_path / "plenary.toml"
    assert stat.S_IMODE(file.stat().st_mode) == 0o600
    read = read_settings({"PLENARY_SETTINGS": str(file)})
    assert (read.community, read.secretaries) == ("logistics", ("web:sol@example.org",))
    assert (read.data / "plenary.sqlite").exists()
    assert read.file_quota == 500

    _, again = run_setup(forker, tmp_path, SECRETARY, "--yes")
    assert "quota" not in again  # a trial has no public URL
    assert "plenary invite-secretary NAME" in again  # the first link is shown only once
    _, elsewhere = run_setup(forker, tmp_path, SECRETARY, "--yes", "--file=other.toml")
    assert f"export PLENARY_SETTINGS={tmp_path}/other.toml; plenary serve" in elsewhere


def test_the_keys_are_next_to_the_data_folder_unless_an_installation_has_them_inside(
    forker: Forker, tmp_path: Path
) -> None:
    run_setup(forker, tmp_path, SECRETARY, "--yes")
    assert settings(tmp_path)["keys"] == str(tmp_path / "data-keys")
    assert not (tmp_path / "data" / "keys").exists()

    (tmp_path / "data-keys").rename(tmp_path / "data" / "keys")
    run_setup(forker, tmp_path, SECRETARY, "--yes")
    assert "keys" not in settings(tmp_path)
    assert not (tmp_path / "data-keys").exists()


def test_in_a_container_it_names_the_next_step_and_refuses_a_domain_with_https(
    forker: Forker, tmp_path: Path
) -> None:
    code, said = run_setup(forker, tmp_path, SECRETARY, "--yes", PLENARY_URL="https://https://a.test")
    assert (code, "use the full URL" in said) == (2, True)

    _, said = run_setup(forker, tmp_path, SECRETARY, "--yes", SETUP_START_COMMAND="docker compose up -d")
    assert "Start Plenary with: docker compose up -d\n" in said


def test_each_of_several_secretaries_gets_a_link_with_their_address(forker: Forker, tmp_path: Path) -> None:
    code, said = run_setup(forker, tmp_path, "--secretary=sol@example.org,ana@example.org", "--yes")

    assert code == 0, said
    links = dict(re.findall(r"(\S+@example.org) must sign in .*\n(\S+/sign-in\?code=\S+)", said))
    assert [*links] == ["sol@example.org", "ana@example.org"]
    assert len({*links.values()}) == 2


def test_without_a_terminal_it_names_the_options_that_are_missing_and_writes_nothing(
    forker: Forker, tmp_path: Path
) -> None:
    code, said = run_setup(
        forker, tmp_path, "--url=plenary.example.org", "--teams-app-id=app", SLACK_SIGNING_SECRET="a"
    )

    assert code == 2
    for line in (
        "--community: is missing (--yes uses logistics).",
        "--url: use the full URL that members open",
        "--slack-bot-token: is missing.",
        "--teams-password: is missing.",
    ):
        assert line in said
    assert "smtp" not in said
    assert "--secretary" not in said  # a start code can name them
    assert "--secretary: is missing." in run_setup(forker, tmp_path, "--yes")[1]
    assert not [*tmp_path.iterdir()]


@pytest.mark.parametrize("typed", ["only email", "Email", "e-mail", "only mail", "mail"])
def test_every_spelling_of_email_is_the_same_choice(typed: str) -> None:
    assert parse_choice(typed, ("slack", "only email"), default="slack") == "only email"


def test_it_asks_one_thing_at_a_time_and_again_where_an_answer_is_wrong(tmp_path: Path) -> None:
    with terminal(tmp_path) as operator:
        operator.answers("Name of your community", "logistic")
        assert "Did you mean the built-in “logistics”" in operator.sees("Name of your community")
        operator.answers("Name of your community", "ours.yaml")
        assert "cannot be read" in operator.sees("Name of your community")
        operator.answers("Name of your community", "steering")
        operator.answers("Which do you use", "phone")
        assert "Enter one of" in operator.sees("Which do you use")
        operator.answers("Which do you use", "Mail")
        operator.answers("Public https URL", "")
        operator.answers("of the secretary:", "Sol")
        assert "'Sol' is not an email address" in operator.sees("of the secretary:")
        operator.answers("of the secretary:", "sol@example.org")
        operator.answers("Mail server", "")
        operator.sees("sign-in?code=")
        assert operator.process.wait(PATIENCE) == 0

    assert settings(tmp_path) == {
        "file_quota": "500",
        "data": f"{tmp_path}/data",
        "keys": f"{tmp_path}/data-keys",
        "community": "steering",
        "secretaries": ["sol@example.org"],
        "url": "http://127.0.0.1:3978",
    }


def test_for_a_trial_it_names_the_port_and_offers_no_sender_that_mail_refuses(
    forker: Forker, tmp_path: Path, closed_port: int
) -> None:
    given = (SECRETARY, "--url=http://127.0.0.1:4100", f"--smtp-url=smtp://127.0.0.1:{closed_port}", "--yes")
    code, said = run_setup(forker, tmp_path, *given)

    assert code == 2
    assert "--mail-from: is missing. " in said
    assert (
        "plenary serve --port 4100\n"
        in run_setup(forker, tmp_path, SECRETARY, "--url=http://127.0.0.1:4100", "--yes")[1]
    )


def test_stopped_half_way_it_leaves_nothing(tmp_path: Path) -> None:
    with terminal(tmp_path) as operator:
        describe_club(operator, "slack")
        operator.sees("Public https URL")
        while (
            operator.process.poll() is None
        ):  # repeated, because the program misses a signal that comes before it reads
            os.killpg(operator.process.pid, signal.SIGINT)
            time.sleep(1)
        assert operator.process.returncode != 0

    assert not [*tmp_path.iterdir()]


def test_a_file_that_is_there_is_shown_without_secrets_and_kept_unless_told_otherwise(
    forker: Forker, tmp_path: Path
) -> None:
    file = tmp_path / "plenary.toml"
    file.write_text('url = "https://a.org"\n\n[[slack]]\nsigning_secret = "canary"\nbot_token = "canary"\n')
    before = file.read_text()

    with terminal(tmp_path) as operator:
        shown = operator.sees("Overwrite it?")
        assert 'url = "https://a.org"' in shown
        assert "canary" not in shown
        operator.answers("Overwrite it?", "n")
        assert operator.process.wait(PATIENCE) != 0
    code, said = run_setup(forker, tmp_path, SECRETARY)

    assert (code, file.read_text()) == (2, before)
    assert "use --yes to overwrite it" in said


def test_without_a_database_it_keeps_the_earlier_settings(forker: Forker, tmp_path: Path) -> None:
    file = tmp_path / "plenary.toml"
    file.write_text('url = "https://a.org"\n')

    code, said = run_setup(
        forker, tmp_path, SECRETARY, "--yes", PLENARY_DATABASE_URL=f"sqlite:///{file}/none.sqlite"
    )

    assert code == 2, said
    assert "Wrote" not in said
    assert file.read_text() == 'url = "https://a.org"\n'


@pytest.mark.parametrize(("token", "code"), [("xoxb-1", 0), ("xoxb-2", 1)])
def test_it_says_what_is_wrong_with_credentials_and_what_to_do(
    forker: Forker, tmp_path: Path, token: str, code: int
) -> None:
    with FakeSlack() as slack:
        slack.add_workspace("T1", "xoxb-1")
        given = {"SLACK_API_URL": slack.api_url, "SLACK_SIGNING_SECRET": "a", "SLACK_BOT_TOKEN": token}
        ended, said = run_setup(forker, tmp_path, SECRETARY, "--yes", **given)

    assert ended == code, said
    assert ("Check SLACK_BOT_TOKEN." in said) == (code == 1)
    assert ("if you are sol@example.org, the secretary: /wg start " in said) == (code == 0)
    assert ("run “plenary start-code”" in said) == (code == 1)
    (workspace,) = settings(tmp_path)["slack"]
    assert workspace["bot_token"] == token
    with_both = read_settings({**given, "PLENARY_SETTINGS": str(tmp_path / "plenary.toml")})
    assert len(with_both.slack) == 1  # type: ignore[attr-defined]


def test_a_teams_bot_without_a_tenant_gets_no_advice_about_slack(forker: Forker, tmp_path: Path) -> None:
    with FakeTeams() as teams:
        given = teams.environment() | {"MICROSOFT_APP_TYPE": "MultiTenant"}
        _, said = run_setup(forker, tmp_path, "--teams-tenant=", "--yes", **given)

    assert "Slack" not in said
    assert "Once you have set the Teams bot’s tenant, run “plenary start-code”" in said


def test_it_tries_each_secret_as_it_is_pasted_and_asks_again(tmp_path: Path, closed_port: int) -> None:
    url = f"https://127.0.0.1:{closed_port}"
    with FakeSlack() as slack, FakeTeams() as teams:
        slack.add_workspace("T1", "xoxb-1").name = "Makers"
        slack.add_workspace("T2", "xoxb-few", ["commands"]).name = "Neighbours"
        with terminal(
            tmp_path, variables={"SLACK_API_URL": slack.api_url, **locate_teams(teams)}
        ) as operator:
            describe_club(operator, "both")
            operator.answers("Public https URL", "")
            assert "Teams needs a public https URL" in operator.sees("Public https URL, if")
            operator.answers("Public https URL, if", url)
            manifest = json.loads(unquote(find_in(operator.sees("Bot token"), r"manifest_json=(\S+)")))
            for wrong, why in (
                ("xapp-1", "starts with xoxb-"),
                ("xoxb-2", "Slack rejected this token (invalid_auth)"),
                ("xoxb-few", "Neighbours, but these permissions are missing: app_mentions:read, chat:write"),
            ):
                operator.answers("Bot token", wrong)
                assert why in operator.sees("Bot token")
            operator.answers("Bot token", " “xoxb-1” ")
            assert "✓ Makers, all permissions" in operator.sees("Signing secret:")
            operator.answers("Signing secret:", "abc123")
            operator.answers("Microsoft App ID", "Plenary")
            operator.answers("Microsoft App ID", teams.app.id)
            operator.answers("App Tenant ID", teams.tenant.upper())
            operator.answers("Client secret (", "wrong")
            assert "✗ Could not get a token from Microsoft" in operator.sees("Microsoft App ID")
            operator.answers("Microsoft App ID", "")
            operator.answers("App Tenant ID", "")
            operator.answers("Client secret (", teams.app.password)
            operator.answers("Mail server", "")
            assert operator.ends() == 0, operator.transcript

    assert manifest["settings"]["interactivity"]["request_url"] == f"{url}/slack/events"
    assert "Wrote community.yaml, plenary-teams.zip and plenary.toml." in operator.transcript
    assert "Or type this in your chat with Plenary in Teams" in operator.transcript
    written = settings(tmp_path)
    assert (written["slack"][0]["bot_token"], written["teams"][0]["tenant"]) == ("xoxb-1", teams.tenant)


def test_it_overwrites_a_community_file_only_if_told_to_and_tries_the_mail_server(
    tmp_path: Path, closed_port: int
) -> None:
    file = tmp_path / "community.yaml"
    file.write_text("mine")
    with MailServerHere(MailHost()) as mail, terminal(tmp_path, SECRETARY) as operator:
        operator.answers("[community.yaml]", "River Health")
        operator.answers("community.yaml already exists. Overwrite it?", "")
        operator.answers("[community.yaml]", "River Health")
        operator.answers("community.yaml already exists. Overwrite it?", "y")
        operator.answers("Who votes", "organizations")
        operator.answers("How often", "not")
        operator.answers("Time zone", "Atlantis")
        operator.answers("Time zone", "nairobi")
        operator.answers("Which do you use", "only mail")
        operator.answers("Public https URL", "")
        operator.answers("Mail server (", f"smtp://127.0.0.1:{closed_port}")
        operator.answers("Sender", "bot@example.org")
        assert "✗ The mail server cannot be used" in operator.sees("Mail server (")
        operator.answers("Mail server (", f"smtp://127.0.0.1:{mail.port}")
        assert file.read_text() == "mine"
        operator.answers("Sender [bot@example.org]", "")
        assert operator.ends() == 0, operator.transcript

    assert "sign-in?code=" in operator.transcript
    assert "\nmembers: organisations\n" in file.read_text("utf-8")
    assert "\nzone: Africa/Nairobi\n" in file.read_text("utf-8")


def test_it_offers_email_after_slack(tmp_path: Path) -> None:
    with FakeSlack() as slack, MailServerHere(MailHost()) as mail:
        slack.add_workspace("T1", "xoxb-1", app_token="xapp-1")
        server = f"smtp://127.0.0.1:{mail.port}"
        with terminal(tmp_path, variables={"SLACK_API_URL": slack.api_url}) as operator:
            describe_club(operator, "slack")
            operator.answers("Public https URL", "")
            operator.answers("Bot token", "xoxb-1")
            operator.answers("App token", "xapp-1")
            operator.answers("Mail server (", server)
            operator.answers("Sender", "bot@example.org")
            assert operator.ends() == 0, operator.transcript

    assert settings(tmp_path)["smtp_url"] == server
    assert "Without a public URL, links to Plenary’s pages work only on this machine." in operator.transcript


def test_options_that_set_slack_up_need_no_answer_on_a_terminal(tmp_path: Path) -> None:
    with FakeSlack() as slack:
        slack.add_workspace("T1", "xoxb-1", app_token="xapp-1")
        options = ("--community=logistics", "--url=", "--slack-bot-token=xoxb-1", "--slack-app-token=xapp-1")
        with terminal(tmp_path, *options, variables={"SLACK_API_URL": slack.api_url}) as operator:
            assert operator.ends() == 0, operator.transcript

    assert "Mail server" not in operator.transcript


def test_a_script_needs_only_two_tokens_for_slack_and_can_get_a_new_code(
    forker: Forker, tmp_path: Path
) -> None:
    def renew() -> tuple[int, str]:
        return forker.run(["-m", "bot", "start-code"], tmp_path, environment(tmp_path), tmp_path / "log")

    assert renew()[0] == 2
    with FakeSlack() as slack:
        slack.add_workspace("T1", "xoxb-1", app_token="xapp-1")
        given = {"SLACK_API_URL": slack.api_url, "SLACK_APP_TOKEN": "xapp-1", "SLACK_BOT_TOKEN": "xoxb-1"}
        ended, said = run_setup(forker, tmp_path, "--yes", **given, SLACK_COMMAND="/club")
        assert ended == 0, said
        assert find_in(said, r"secretary: /club start (\S+)") != find_in(renew()[1], r"/club start (\S+)")


def test_scripted_setup_creates_a_club_that_starts_and_can_be_rescheduled(
    forker: Forker, tmp_path: Path
) -> None:
    def run_community(verb: str) -> str:
        command = ["-m", "bot", "community", verb, "community.yaml"]
        return forker.run(command, tmp_path, environment(tmp_path), tmp_path / "log")[1]

    club = ("--name=Riverside Makers", "--rhythm=monthly", "--day=last Friday", "--hour=7pm", "--zone=Dublin")
    assert "cannot be used with --community" in run_setup(forker, tmp_path, *club, "--community=steering")[1]
    ended, said = run_setup(forker, tmp_path, SECRETARY, *club, "--yes")
    assert ended == 0, said
    assert re.search(r"Your first meeting is on Friday .* at 19:00", said)

    with terminal(tmp_path, "--port", str(free_port()), command="serve") as operator:
        operator.sees("Stop Plenary with Ctrl+C")
        operator.process.send_signal(signal.SIGINT)
        assert operator.ends() == 0
    assert operator.transcript.startswith("Plenary is running for Riverside Makers")
    assert "Not set up: Slack, Teams, email.\nNext: sign in at http" in operator.transcript
    assert "{" not in operator.transcript

    file = tmp_path / "community.yaml"
    file.write_text(file.read_text("utf-8").replace("19:00", "20:00"), "utf-8")
    assert run_community("check").count("rescheduled to Friday") == 2
    run_community("load")
    assert "would change nothing" in run_community("check")


def test_the_code_for_a_secretary_opens_a_known_profile_and_refuses_a_bad_name(
    forker: Forker, tmp_path: Path
) -> None:
    run_setup(forker, tmp_path, SECRETARY, "--yes")

    def invite(name: str) -> tuple[int, str]:
        command = ["-m", "bot", "invite-secretary", name]
        return forker.run(command, tmp_path, environment(tmp_path), tmp_path.with_suffix(".log"))

    assert "opens the existing profile of sol@example.org" in invite("Sol@example.org")[1]
    assert "existing profile" not in invite("Ana Reyes")[1]
    code, said = invite(" ")
    assert (code, "This name cannot be used" in said, "Traceback" in said) == (2, True, False)
