"""The secrets for Teams and Microsoft 365 expire: there is a warning before, and a refusal is shown."""

import asyncio
import urllib.request
from contextlib import AsyncExitStack
from datetime import UTC, datetime, timedelta
from pathlib import Path
from unittest.mock import Mock

import pytest
from prometheus_client import REGISTRY

from adapters.mail import MICROSOFT_SMTP_HOSTS
from adapters.program.client_secrets import check_logins, find_expiring_secrets, list_secrets
from adapters.program.connections import open_platforms
from adapters.program.settings import Settings, SettingsErrors
from adapters.program.settings_sources import read_settings
from bot.facts.client_secrets import plan_secret_warnings
from bot.ports.viewed_store import viewed_by
from bot.ports.viewers import EVERYTHING
from bot.prompts.commands.desk import build_desk
from store import open_store
from tests.rigs.communities import described
from tests.rigs.forker import ForkedServer, Forker
from tests.rigs.office import WORDS, Office
from tests.rigs.outgoing import claimed
from tests.rigs.waiting import until
from tests.standins.teams import FakeTeams

TEAMS = {"MICROSOFT_APP_ID": "a1", "MICROSOFT_APP_PASSWORD": "p", "MICROSOFT_APP_TENANT_ID": "t1"}
MAIL = {
    "PLENARY_SMTP_URL": "smtp://127.0.0.1",
    "PLENARY_MAIL_FROM": "b@x.test",
    "PLENARY_URL": "http://x.test",
}
DATES = ("MICROSOFT_APP_PASSWORD_EXPIRES", "PLENARY_SMTP_SECRET_EXPIRES")


@pytest.mark.parametrize(("setting", "service"), list(zip(DATES, ("Teams", "Microsoft 365"), strict=True)))
def test_secretariat_and_doctor_warn_from_a_month_before_until_the_secret_is_renewed(
    office: Office, setting: str, service: str
) -> None:
    office.member("clerk", "secretary")
    expires_on = office.now.date() + timedelta(days=31)

    def restart(days_later: int, year: int = expires_on.year) -> tuple[bool, bool, int]:
        """Whether the desk and the doctor warn, and the number of new messages."""
        settings = read_settings({**TEAMS, **MAIL, setting: str(expires_on.replace(year=year))})
        office.now += timedelta(days=days_later)
        office.do(lambda tx: plan_secret_warnings(tx, list_secrets(settings)))
        office.fire()
        messages = office.do(lambda tx: claimed(tx, 100, timedelta(days=900)))
        return (
            f"The client secret for {service} expire" in office.says("clerk", "secretariat"),
            any(find_expiring_secrets(settings, office.now)),
            sum(message.prompt.kind == "secret-expires" for message in messages),
        )

    assert restart(0) == (False, False, 0)
    assert restart(1) == (True, True, 1)
    assert restart(40) == (True, True, 0)
    assert restart(0, expires_on.year + 2) == (False, False, 0)


@pytest.mark.parametrize("setting", DATES)
@pytest.mark.parametrize("day", ["12/31/2028", "2028", "2028-02-30", "0001-01-01"])
def test_a_date_that_is_none_is_refused_with_an_example(setting: str, day: str) -> None:
    with pytest.raises(SettingsErrors, match=f"{setting}: use .* 2028-12-31"):
        read_settings({**TEAMS, setting: day})


def test_the_file_takes_a_date_without_quotation_marks(tmp_path: Path) -> None:
    (file := tmp_path / "plenary.toml").write_text("smtp_secret_expires = 2028-12-31\n")

    settings = read_settings({"PLENARY_SETTINGS": str(file)})

    assert str(settings.smtp_secret_expires) == "2028-12-31"


def test_a_refused_secret_is_reported_although_no_message_waits(
    tmp_path: Path, database_url: str, forker: Forker
) -> None:
    async def read_desk() -> str:
        store = open_store(database_url, parse=described, clock=lambda now: now)
        try:
            return str(
                await store.read(
                    viewed_by(EVERYTHING, lambda tx: build_desk(tx, WORDS("en"), can_send_email=False))
                )
            )
        finally:
            await store.close()

    def serve(password: str, metric: str) -> str:
        """The desk after the bot has tried the secret."""
        given = {"MICROSOFT_APP_PASSWORD": password, DATES[0]: str(datetime.now(UTC).date())}
        with ForkedServer(tmp_path, database_url, teams.environment() | given, forker=forker) as server:
            line = f'plenary_secret_refused{{connection="teams:{teams.tenant}"}} {metric}'.encode()
            until(
                lambda: (
                    line in urllib.request.urlopen(f"http://127.0.0.1:{server.metrics_port}/metrics").read()
                )
            )
        return asyncio.run(read_desk())

    with FakeTeams() as teams:
        assert "client secret is refused (AADSTS7000215" in serve("an old secret", "1.0")
        desk = serve(teams.app.password, "0.0")

    assert "refused" not in desk
    assert "The client secret for Teams expires" in desk


def test_a_refused_secret_for_mail_is_reported_in_the_same_way(
    office: Office, monkeypatch: pytest.MonkeyPatch
) -> None:
    office.member("clerk", "secretary")

    async def check(settings: Settings) -> None:
        async with AsyncExitStack() as stack:
            platforms = await open_platforms(settings, office.store, Mock(), WORDS, stack)
            await check_logins(office.store, platforms.logins)

    with FakeTeams() as entra:
        monkeypatch.setitem(MICROSOFT_SMTP_HOSTS, "127.0.0.1", (entra.login_url, "mail"))
        url = f"smtp+starttls://b@x.test:old@127.0.0.1?tenant={entra.tenant}&app={entra.app.id}"
        office._runner.run(check(read_settings({**MAIL, "PLENARY_SMTP_URL": url})))

    desk = office.says("clerk", "secretariat")
    assert "Emails are not being sent" in desk
    assert "client secret is refused" in desk
    assert REGISTRY.get_sample_value("plenary_secret_refused", {"connection": "mail"}) == 1
