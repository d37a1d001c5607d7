"""`plenary doctor` next to a running bot. With `--try` it proves the way to the secretary and back."""

import json
import re
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path

import pytest

from tests.adapters.web.rig import Browser
from tests.rigs.finding import code_in, find_in
from tests.rigs.forker import ForkedServer, Forker
from tests.rigs.server import ROOT, Server, free_port
from tests.rigs.waiting import until
from tests.scenarios.names import SOL
from tests.scenarios.people import told
from tests.scenarios.slack_person import SlackPerson
from tests.scenarios.teams_person import TeamsPerson
from tests.standins.mail import MailHost, read_text
from tests.standins.slack import USUAL_SCOPES, FakeSlack
from tests.standins.teams import FakeTeams

TEST_MESSAGE = "A test message from Plenary"
BUTTON = "Confirm receipt"


@pytest.fixture
def slack() -> Iterator[FakeSlack]:
    with FakeSlack() as slack:
        slack.add_workspace("T1", "xoxb-1", app_token="xapp-1")
        for method in ("chat.postMessage", "apps.connections.open"):
            slack.limit(method, 6000, 100)
        slack.add_user("T1", "USOL", "Sol", email=SOL, locale="en-GB")
        slack.add_user("T1", "UANA", "Ana", locale="en-GB")
        yield slack
    assert slack.violations == []


@pytest.fixture
def teams() -> Iterator[FakeTeams]:
    with FakeTeams() as teams:
        yield teams
    assert teams.violations == []


@pytest.fixture
def bot(forker: Forker, tmp_path: Path, slack: FakeSlack) -> ForkedServer:
    """A club on a laptop, in Socket Mode. It is not started yet."""
    settings = {
        "PLENARY_COMMUNITY": str(ROOT / "tests" / "rigs" / "club.yaml"),
        "PLENARY_SECRETARIES": "slack:T1/USOL",
        "SLACK_API_URL": slack.api_url,
        "SLACK_SIGNING_SECRET": slack.signing_secret,
        "SLACK_BOT_TOKEN": "xoxb-1",
        "SLACK_APP_TOKEN": "xapp-1",
    }
    return ForkedServer(tmp_path, f"sqlite:///{tmp_path / 'plenary.db'}", settings, forker=forker)


def meet(slack: FakeSlack, user: str, name: str) -> SlackPerson:
    until(lambda: slack.sockets)
    person = SlackPerson(slack, slack.client("T1"), "T1", user, name, "")
    person.says("me")
    return person


def link_teams(secretary: SlackPerson, teams: FakeTeams, bot: Server) -> TeamsPerson:
    user = teams.add_user(teams.tenant, secretary.name, locale="en-GB")
    person = TeamsPerson(teams, teams.client(bot.url), user)
    person.installs()
    secretary.says(f"admit {teams.tenant}")
    preview = person.says(f"link {code_in(secretary.says('link'))}")
    assert "Yes, that is me" in person.offered(), preview
    person.presses("Yes, that is me")
    secretary.says("link pending")
    secretary.presses("Yes, link it")
    return person


def sign_in(person: TeamsPerson, bot: Server) -> Browser:
    person.says("web")
    link = find_in(repr(person.front.seen_by(person.user)), r"(/sign-in\?code=[\w-]+)")
    browser = Browser(bot.url)
    browser.press(browser.get(link), "Sign in")
    return browser


def try_while(bot: ForkedServer, press: Callable[[], object], *options: str) -> tuple[int, str]:
    with ThreadPoolExecutor(1) as pool:
        doctor = pool.submit(bot.run, "doctor", "--try", "--wait", "60", *options)
        press()
        return doctor.result()


def test_a_sender_that_the_mail_server_refuses_is_a_problem(mail_only_bot: Server, host: MailHost) -> None:
    until(lambda: host.received)
    host.refuse_mail = "553 5.7.1 Sender address rejected: not owned by user"

    with pytest.raises(AssertionError, match=r"5\.7\.1"):  # it ends with an error, and names the refusal
        mail_only_bot.cli("doctor")


def test_a_club_on_a_laptop_is_well_and_only_its_secretary_gets_a_message(
    bot: ForkedServer, slack: FakeSlack
) -> None:
    with bot:
        sol = meet(slack, "USOL", "Sol")
        ana = meet(slack, "UANA", "Ana")
        assert bot.run("doctor") == (0, "Everything works.\nAutomatic backups are off (PLENARY_BACKUPS).\n")
        assert not any(TEST_MESSAGE in text for text in sol.reads())

        code, said = try_while(bot, lambda: (told(sol, TEST_MESSAGE), sol.presses(BUTTON)))

        assert (code, said.splitlines()) == (
            0,
            [
                "Sent Sol a test message in Slack. Waiting up to 60 s for them to press its button …",
                "✓ Slack accepts the token, and it has all the required permissions.",
                "✓ Slack accepts the app token for Socket Mode.",
                "✓ Sent Sol a message in Slack. The button press was received.",
                "– Automatic backups are off (PLENARY_BACKUPS).",
            ],
        )
        assert not any(TEST_MESSAGE in text for text in ana.reads())
        assert bot.run("doctor", "--try", "--to", "Ana") == (
            2,
            "--to: Ana is not a secretary; choose one of: Sol\n",
        )
        code, said = bot.run("doctor", "--try", "--wait", "1", "--to", "sol")
        assert (code, "✗ Sent Sol a message in Slack. No button press was received." in said) == (1, True)


def test_the_doctor_verifies_a_round_trip_in_slack_teams_and_email(
    bot: ForkedServer, slack: FakeSlack, teams: FakeTeams, mail_settings: dict[str, str], mailboxes: MailHost
) -> None:
    bot.settings = {**bot.settings, **teams.environment(), **mail_settings, "PLENARY_URL": bot.url}
    bot.settings = {**bot.settings, "PLENARY_COMMUNITY": "logistics"}
    with bot:
        sol = meet(slack, "USOL", "Sol")
        in_teams = link_teams(sol, teams, bot)
        browser = sign_in(in_teams, bot)
        forger = slack.client("T1", bot.url)
        slack.app.signing_secret = "another secret"
        assert forger.command("UANA", "/wg", "help").status == 401
        until(lambda: list(bot.folder.glob("data/keys/refused-*.json")))

        def press() -> None:
            for person in (sol, in_teams):
                message = told(person, TEST_MESSAGE)
                assert all(
                    words in message
                    for words in (
                        "“M&E” should appear with",
                        "The word “café” should appear with",
                        "This is a test link",
                    )
                )
                assert "Reply received" in person.presses(BUTTON)
            (mail,) = until(lambda: mailboxes.received)
            assert (mail["To"], mail["Subject"]) == (SOL, TEST_MESSAGE)
            assert re.search(
                r"“M&E” should appear .*\n.*“café” should appear .*\n.*https://example.org", read_text(mail)
            )
            page = browser.get(find_in(read_text(mail), r"(/chat\?press=\S+)"))
            assert "Reply received" in browser.press(page, "Send").text

        code, said = try_while(bot, press)

    assert code == 0, said
    assert f"✓ {bot.url} reaches this Plenary instance." in said
    for way in ("in Slack", "in Teams", "by email"):
        assert f"✓ Sent Sol a message {way}. The button press was received." in said
    assert "– Slack: 1 request arrived today, but it was signed with a different secret." in said


def test_all_faults_are_named_at_once(
    bot: ForkedServer,
    slack: FakeSlack,
    teams: FakeTeams,
    mail_settings: dict[str, str],
    mailboxes: MailHost,
) -> None:
    dead = f"https://127.0.0.1:{free_port()}"
    slack.world.tokens["xoxb-1"] = replace(slack.world.tokens["xoxb-1"], scopes=USUAL_SCOPES - {"im:write"})
    mailboxes.refuse_mail = "553 not owned by user"
    other_bot = teams.add_app("11111111-2222-3333-4444-555555555555", "its password")
    bot.settings = {
        **bot.settings,
        **teams.environment(),
        **mail_settings,
        "PLENARY_URL": dead,
        "SLACK_APP_TOKEN": "",
        "SLACK_SIGNING_SECRET": "mistyped",
        "MICROSOFT_APP_ID": other_bot.id,
        "MICROSOFT_APP_PASSWORD": other_bot.password,
        "MICROSOFT_APP_TENANT_ID": other_bot.tenant,
    }
    with bot:
        for _ in range(3):
            assert slack.client("T1", bot.url).command("USOL", "/wg", "help").status == 401
        assert [a.status for a in teams.client(bot.url).install(teams.add_user(teams.tenant, "Sol"))] == [
            401
        ] * 2
        bot.restart()

        code, said = bot.run("doctor", "--try", "--wait", "1")
        printed = bot.run("doctor", "--try", "--wait", "1", "--json")[1]

    assert code == 1
    assert (
        "✗ Slack: 3 requests arrived today, but they were signed with a different secret.\n  Compare SLACK_SI"
        in said
    )
    assert "✗ The Slack app is missing these permissions in t1: im:write." in said
    assert f"✗ {dead} does not respond" in said
    assert '✗ The mail server rejects the sender bot@example.org: "553 not owned by user".' in said
    assert (
        "✗ Teams: 2 requests arrived today, but they were meant for another app id.\n  Compare "
        "MICROSOFT_APP_ID with the ID of your Azure Bot.\n"
    ) in said
    assert "– No message was sent in Teams" in said
    assert not re.search("organisation|delegate|mandate", said, re.IGNORECASE)
    problems = json.loads(printed[printed.index("{") :])["problems"]
    assert {problem["code"] for problem in problems} == {"connection", "address", "trial", "refused"}


def test_an_address_that_leads_elsewhere_is_a_problem(bot: ForkedServer, slack: FakeSlack) -> None:
    (folder := bot.folder / "other").mkdir()
    other = ForkedServer(folder, f"sqlite:///{folder / 'plenary.db'}", forker=bot.forker)
    with bot, other:
        for url, words in (
            (other.url, "reaches a different Plenary instance"),
            (slack.url[:-1], "responds, but it is not Plenary"),
        ):
            misled = replace(bot, settings={**bot.settings, "PLENARY_URL": url})
            assert f"✗ {url} {words}." in misled.run("doctor", "--try", "--wait", "1")[1]


def test_a_poll_between_two_people_in_slack_is_no_problem(bot: ForkedServer, slack: FakeSlack) -> None:
    slack.add_direct_message("T1", "DTWO", "USOL", "UANA")
    slack.add_channel("T1", "CWITHOUT", "without-us", ["UANA"], bot=False)
    with bot:
        ana = meet(slack, "UANA", "Ana")
        ana.client.command(ana.user, "/wg", "poll Lunch? Soup, Salad", channel="DTWO")
        ana.client.command(ana.user, "/wg", "poll Dinner? Soup, Salad", channel="CWITHOUT")
        until(lambda: bot.log_text().count("a message was refused") == 2)
        bot.stop()  # it stores what has become of both
        said = bot.run("doctor")[1]

    assert "CWITHOUT" in said
    assert "DTWO" not in said
