"""A person with several accounts, and people who are confirmed by their organisation."""

from tests.rigs.finding import code_in
from tests.rigs.waiting import until
from tests.scenarios.people import confirm, counted, open_motion, sure, told
from tests.scenarios.town import CHANNEL, Town

DATABASES = ("sqlite", "postgres")


def test_two_linked_accounts_have_one_ballot_and_the_later_press_stands(stage: Town) -> None:
    slack, teams = stage.delegate("slack"), stage.newcomer("teams")
    number = stage.opens("training", "Linked?", slack, closes="in 3d")
    assert counted(slack.says(f"vote {number} yes"), "Yes")

    preview = teams.says(f"link {code_in(slack.says('link'))}")
    assert slack.name in preview
    teams.presses("Yes, that is me")
    told(slack, "Is this Teams account yours?")
    assert teams.name in slack.says("link pending")
    assert "one vote" in slack.presses("Yes, link it")

    assert counted(teams.says(f"vote {number} no"), "No")
    assert counted(slack.says(f"vote {number}"), "No")
    assert "1 of 1 have voted" in slack.says(f"vote {number}")


def test_two_accounts_of_two_organisations_stay_apart(stage: Town) -> None:
    slack, teams = stage.delegate("slack"), stage.delegate("teams")
    answer = teams.says(f"link {code_in(slack.says('link'))}")
    assert "belong to different organisations" in answer


def test_a_code_works_once(stage: Town) -> None:
    slack, teams = stage.delegate("slack"), stage.newcomer("teams")
    code = code_in(slack.says("link"))
    teams.says(f"link {code} yes")
    assert "incorrect, already used or expired" in teams.says(f"link {code} yes")


def test_a_claim_is_confirmed_by_the_delegate_and_its_person_is_told(stage: Town, platform: str) -> None:
    organisation = next(stage.organisations)
    delegate = stage.delegate("slack", organisation)
    newcomer = stage.newcomer(platform)
    assert organisation in newcomer.says(f"organisation {organisation}")
    until(lambda: any(newcomer.name in text for text in delegate.reads()))

    assert newcomer.name in delegate.says("claims")
    confirmed = delegate.presses(f"Confirm {newcomer.name}")
    assert f"{newcomer.name} is now a confirmed member of {organisation} and has been notified" in confirmed
    until(
        lambda: any(
            f"{organisation} has been confirmed as your organisation" in text for text in newcomer.reads()
        )
    )
    assert "You represent" in newcomer.says("join training")


def test_a_community_keeps_its_history_and_roles_when_it_leaves_slack(own_town: Town) -> None:
    """The steps of docs/teams.md."""
    slack, teams = own_town.delegate("slack"), own_town.newcomer("teams")
    slack.says("join training")
    own_town.makes_lead(slack, "training")
    slack.says("follow training", channel=CHANNEL)
    slack.says("update training: We met in Goma")
    own_town.await_in_channel("We met in Goma")

    teams.says(f"link {code_in(slack.says('link'))}")
    teams.presses("Yes, that is me")
    told(slack, "Is this Teams account yours?")
    slack.says("link pending")
    slack.presses("Yes, link it")
    sure(slack, slack.says("unfollow training", channel=CHANNEL))
    assert "no longer linked to your profile" in confirm(slack, "unlink")
    own_town.secretary.says(f"action “Count the trucks” {slack.mail} in 20d")
    told(teams, "Count the trucks")
    assert not any("Count the trucks" in text for text in slack.reads())
    own_town.rests()
    (own_town.server.folder / "plenary.toml").write_text("")
    own_town.server.restart()

    assert "We met in Goma" in teams.says("updates training")
    number = open_motion(teams, "training “Meet in Teams?”")
    assert counted(teams.says(f"vote {number} yes"), "Yes")
    own_town.server.cli("doctor")  # raises if it finds a problem
