"""The same test on every platform."""

from collections.abc import Iterator

import pytest

from tests.adapters.slack.rig import Core, scene
from tests.adapters.teams.rig import add_ann, serve_teams, teams_bot
from tests.adapters.web.rig import website
from tests.scenarios.people import Person
from tests.scenarios.slack_person import SlackPerson
from tests.scenarios.teams_person import TeamsPerson
from tests.scenarios.web_person import WebPerson


@pytest.fixture(params=["slack", "teams", "web"])
def door(request: pytest.FixtureRequest) -> Iterator[tuple[Person, Core]]:
    """Somebody on a platform, and the core that gets their requests."""
    if request.param == "slack":
        with scene() as here:
            yield SlackPerson(here.slack, here.people, "T1", "UANN", "ann", "ann@example.org"), here.core
            assert here.slack.violations == []
    elif request.param == "teams":
        with serve_teams() as fake, teams_bot(fake) as bot:
            yield TeamsPerson(fake, fake.client(bot.url), add_ann(fake)), bot.core
            assert fake.violations == []
    else:
        core = Core()
        with website(request.getfixturevalue("story"), core=core) as site:
            ana = WebPerson(site.url, "Ana Reyes", "")
            ana.signs_in(site.code("Ana Reyes"))
            yield ana, core
