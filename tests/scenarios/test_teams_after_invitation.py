"""A delegate accepts the invitation in the browser, and later adds the app in Teams."""

from tests.rigs.waiting import until
from tests.scenarios.mail_person import MailPerson
from tests.scenarios.people import invite_with_code, told
from tests.scenarios.teams_person import TeamsPerson
from tests.scenarios.town import Town
from tests.scenarios.web_person import WebPerson
from tests.standins.mail import MailHost, read_text

HAS_MAIL = True


def test_an_invitee_with_an_unverified_email_needs_confirmation_in_teams(town: Town) -> None:
    """A code that the secretary has passed on proves no address."""
    user = town.teams.add_user(town.teams.tenant, "Mei Tanaka", locale="en-GB", timezone="Europe/Rome")
    organisation = next(town.organisations)
    code = invite_with_code(town.secretary, f"“{organisation}” {user.name} {user.mail}")
    WebPerson(town.server.url, user.name, user.mail).signs_in(code)
    in_teams = TeamsPerson(town.teams, town.teams.client(town.server.url), user)
    in_teams.installs()

    assert "Are you already a member here?" in in_teams.says("")
    answer = in_teams.presses("That is me")
    town.rests()

    assert "The secretariat has to confirm that this is you" in answer
    assert "Mei Tanaka" in town.secretary.says("secretariat")


def test_she_confirms_from_her_email_and_posts_her_held_update(town: Town, mailboxes: MailHost) -> None:
    user = town.teams.add_user(town.teams.tenant, "Mei Tanaka", locale="en-GB", timezone="Europe/Rome")
    organisation = next(town.organisations)
    town.secretary.says(f"invite “{organisation}” {user.name} {user.mail}")
    in_browser = MailPerson(town.server.url, user.name, user.mail, host=mailboxes)
    invitation = read_text(until(lambda: in_browser.list_mails("has invited you to"))[-1])
    in_browser.signs_in(invitation.partition("code=")[2].partition(">")[0])
    in_browser.says("join training")
    in_teams = TeamsPerson(town.teams, town.teams.client(town.server.url), user)
    in_teams.installs()
    assert "Somebody called Mei Tanaka already uses Plenary" in in_teams.reads()[-1]
    assert "once your membership has been confirmed" in in_teams.writes(
        "update We have trained forty drivers in Goma this week."
    )

    in_teams.presses("That is me")
    in_browser.follows("Yes, link it", "Is this Teams account yours?")
    answer = in_browser.presses("Yes, link it")

    assert "Both accounts are now linked to you" in answer
    told(in_browser, "Is this Teams account yours?", user.name, user.mail)
    assert organisation in in_teams.says("me")
    told(in_teams, "This update has not been posted yet")
    in_teams.presses("Post", "This update has not been posted yet")
    assert "forty drivers" in in_browser.says("updates training")
    assert "Mei Tanaka" not in town.secretary.says("secretariat")
