"""Records what a released version understands. `../add.py` runs the copy of this file in that version.

The questions come from this file, from `samples/` and from the source of that version. It answers them
itself.
"""

import json
import re
import sys
from collections.abc import Iterable
from pathlib import Path
from types import ModuleType
from typing import Any

TIMES = ("2027-05-14", "2027-05-14 17:00", "2027-05-14T9:30", "2027-05-14 17:00 America/Panama", "in 5 d")
UNITS = """
min mins minute minutes h hour hours heure heures d day days j jour jours w week weeks s sem semaine semaines
"""
SETTINGS = """
PLENARY_DATA=/srv/plenary PLENARY_KEYS=/mnt/keys PLENARY_COMMUNITY=standards PLENARY_SECRET_KEY=unused
PLENARY_DATABASE_URL=sqlite:///plenary.sqlite
PLENARY_DATABASE_URL=postgresql://plenary@db/plenary
PLENARY_DATABASE_URL=postgresql+psycopg://plenary@db:5433/plenary
PLENARY_DATABASE_URL='postgresql://plenary@/plenary?host=a,b&port=1,2'
PLENARY_SECRETARIES=slack:T1/U1,teams:tenant/object,web:sol@example.org
PLENARY_SECRETARIES='slack:T1/U1 web:sol@example.org'
PLENARY_URL=https://plenary.example.org/
PLENARY_URL=https://example.org/plenary
PLENARY_URL=http://127.0.0.1:3978
PLENARY_SECRET_KEY=unused PLENARY_WEBHOOK_HOSTS=tools.example.org,ci.example.org:8443
PLENARY_FILE_QUOTA=500
PLENARY_BACKUPS=/srv/backups
PLENARY_BACKUPS=off
PLENARY_BOARD=off
PLENARY_BOARD=members
PLENARY_BOARD=public
PLENARY_METRICS=0.0.0.0:9464
PLENARY_SETTINGS=samples/plenary.toml
PLENARY_URL=https://a.org PLENARY_MAIL_FROM='Plenary <p@a.org>' PLENARY_SMTP_URL=smtps://bot:secret@mail.a.org
PLENARY_URL=https://a.org PLENARY_MAIL_FROM=p@a.org PLENARY_SMTP_URL=smtp+starttls://bot:secret@mail.a.org:587
PLENARY_URL=https://a.org PLENARY_MAIL_FROM=p@a.org PLENARY_SMTP_URL=smtp://mail.a.org
PLENARY_SMTP_SECRET_EXPIRES=2028-12-31
SLACK_SIGNING_SECRET=a SLACK_BOT_TOKEN=xoxb-1 SLACK_COMMAND=/glc
SLACK_SIGNING_SECRET=a SLACK_CLIENT_ID=b SLACK_CLIENT_SECRET=c
SLACK_SIGNING_SECRET=a SLACK_BOT_TOKEN=b SLACK_TEAM_ID=T1 SLACK_APP_TOKEN=c SLACK_API_URL=https://a.org/
MICROSOFT_APP_ID=a MICROSOFT_APP_PASSWORD=b MICROSOFT_APP_TENANT_ID=c MICROSOFT_APP_TYPE=SingleTenant
MICROSOFT_APP_ID=a MICROSOFT_APP_PASSWORD=b MICROSOFT_APP_TENANT_ID=c MICROSOFT_APP_NAME=Assembly
MICROSOFT_APP_ID=a MICROSOFT_APP_PASSWORD=b MICROSOFT_APP_TYPE=MultiTenant MICROSOFT_SERVICE_HOSTS=a.org,b.org
MICROSOFT_APP_ID=a MICROSOFT_APP_PASSWORD=b MICROSOFT_APP_TENANT_ID=c MICROSOFT_CLOUD=gcc-high
MICROSOFT_APP_ID=a MICROSOFT_APP_PASSWORD=b MICROSOFT_APP_TYPE=MultiTenant\
 MICROSOFT_APP_PASSWORD_EXPIRES=2028-12-31
MICROSOFT_APP_ID=a MICROSOFT_APP_PASSWORD=b MICROSOFT_APP_TENANT_ID=c MICROSOFT_LOGIN_URL=https://a.org
MICROSOFT_APP_ID=a MICROSOFT_APP_PASSWORD=b MICROSOFT_APP_TENANT_ID=c MICROSOFT_OPENID_METADATA_URL=https://a.org/
"""
JSON = """\
plenary doctor --json
PLENARY_DATABASE_URL=sqlite:///missing plenary doctor --json
plenary report --weeks 104 --json
plenary chat --json < samples/chat.txt
plenary count samples/ballots.blt --method stv-scottish --json
plenary count samples/ballots.blt --method stv --lot 1./ --json
plenary count samples/ballots.csv --seats 1 --method irv --json
plenary count samples/ballots.csv --seats 1 --method plurality --json
plenary count samples/ballots.csv --seats 2 --method approval --json
plenary count samples/ballots.csv --seats 2 --method schulze --json
"""
ADDRESS = re.compile(r'(?<=["}])/[\w.{}:/-]*(?:\?\w+(?==))?')
"""Text in the source that looks like a page's address, up to the first name in its query."""


def write(surface: ModuleType, folder: Path, data: Path) -> None:
    """Asks the version that `surface` has imported, and stores its answers."""
    from adapters.program.settings_sources import ENVIRONMENT_VARIABLES

    communities = folder / "communities"
    communities.mkdir(parents=True, exist_ok=True)
    shipped = (surface.CHECKOUT / "manifest" / "communities").glob("*.yaml")
    for file in (*shipped, Path("samples/forms.yaml")):
        (communities / file.name).write_text(file.read_text("utf-8"), "utf-8")
        meant = surface.printed(f"plenary community export {communities / file.name}", {})
        (communities / f"{file.stem}.exported.yaml").write_text(meant, "utf-8")
    environment = surface.settled(str(communities / "logistics.yaml"), data)
    asked = {
        "times": [*TIMES, *(f"{before}3{unit}" for before in ("", "in ", "dans ") for unit in UNITS.split())],
        "settings": SETTINGS.splitlines(),
        "json": JSON.splitlines(),
        "lines": surface.served(environment, examples),
    }
    answers = surface.answers({**asked, "pages": addresses(surface.sources())}, environment)
    unasked = [name for name in ENVIRONMENT_VARIABLES if f"{name}=" not in SETTINGS]
    unasked += [name for name, taken in answers["programs"].items() if "--json" in taken and name not in JSON]
    if unasked:
        sys.exit(f"Add a line to {__file__} for {', '.join(unasked)}")
    for subject, questions in asked.items():
        if refused := [question for question in questions if not answers[subject].get(question)]:
            sys.exit(f"This version refuses these {subject}: {refused}")
    for subject, answer in answers.items():
        text = json.dumps(answer, indent=1, ensure_ascii=False)
        (folder / f"{subject}.json").write_text(f"{text}\n", "utf-8")


async def examples(_: Any, dispatcher: Any, __: Any) -> list[str]:
    """Each command as in its help text, in every language."""
    from bot.commands.params import format_example

    community = await dispatcher.store.read(lambda tx: tx.community)
    return [
        format_example(dispatcher.localizers(language), command, community)
        for command in dispatcher.registry.commands.values()
        for language in community.languages
    ]


def addresses(sources: Iterable[str]) -> list[str]:
    """All possible addresses of pages. The version decides which of them exist."""
    found = (address for source in sources for address in ADDRESS.findall(source))
    return sorted({re.sub(r"\{.*?\}", "1", address) for address in found})
