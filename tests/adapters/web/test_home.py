"""A member's tasks, the first visit of a new member, and the page of a group."""

from datetime import timedelta
from pathlib import Path

from adapters.mail.render import EmailRenderer
from bot.facts.prompts import replan_prompts
from bot.people.cards.own_entries import TABLE_LABELS
from bot.ports import Transaction
from store.schema.inventory import INVENTORY
from tests.adapters.web.rig import Browser, Website, website
from tests.adapters.web.story import CAST
from tests.rigs.finding import find_in
from tests.rigs.office import WORDS


def heading(browser: Browser) -> str:
    """The heading with the number of tasks."""
    return find_in(browser.get("/chat").html, r"<h1>([^<]*)</h1>")


def test_votes_come_first_by_how_soon_they_end_then_duties(site: Website) -> None:
    text = site.member("Ana Reyes").get("/chat").text
    waiting = ("The first 72 hours", "Where do we hold", "Mandate review due", "Mandate due for renewal")

    assert sorted(waiting, key=text.index) == list(waiting)


def test_calls_and_the_meeting_come_up_in_the_order_of_their_dates(site: Website) -> None:
    ana = site.member("Ana Reyes")
    for day in ("2026-10-01", "2026-11-11"):
        ana.press(ana.says(f"call preparedness {day} 15:00 https://meet.test/p Tents"), "Schedule call")

    coming = ana.get("/chat").text.partition("Coming up")[2]

    assert coming.index("1 Oct") < coming.index("20 Oct") < coming.index("11 Nov")


def test_what_waits_is_counted_and_goes_once_it_is_done(site: Website) -> None:
    ana = site.member("Ana Reyes")
    assert heading(ana) == "4 things to do"
    site.member("Ingrid Solberg").says("action “Translate the module” Ana Reyes 2026-10-01")
    assert heading(ana) == "5 things to do"
    assert "Translate the module" in ana.get("/chat").text

    ana.says("done 1")
    ana.press(ana.get("/chat"), "Yes")

    assert heading(ana) == "3 things to do"


def test_that_nothing_waits_is_said_only_when_nothing_does(site: Website) -> None:
    wei = site.member("Wei Lin Tan")
    assert heading(wei) == "3 things to do"
    wei.says("attend 2 no")
    wei.says("vote 3 no")
    assert heading(wei) == "1 thing to do"
    wei.says("vote 5 B")

    assert heading(wei) == "Home"  # it begins with the news of Training's output
    site.run(lambda tx: [tx.updates.withdraw(news.id) for news in tx.updates.list_of_groups(range(99), 99)])
    assert heading(wei) == "Nothing to do"
    assert "You voted No" in wei.get("/chat").text


def test_no_page_asks_for_the_ballot_of_an_organisation_that_stays_out(site: Website) -> None:
    wei = site.member("Wei Lin Tan")
    assert "Abstain</button>" in wei.get("/votes/3").html

    wei.press(wei.says("stay out 3"), "Yes, recuse myself")

    assert heading(wei) == "2 things to do"
    page = wei.get("/votes/3")
    assert "is recused from this vote" in page.text
    assert "Abstain</button>" not in page.html


def test_an_answer_has_exactly_one_link_to_the_to_do_list(site: Website) -> None:
    wei = site.member("Wei Lin Tan")
    answer = wei.says("attend 2 online")
    assert answer.text.count("My to-do list") == 1
    assert '<a class="link" href="/chat">My to-do list</a>' in answer.html
    assert "2 things to do" in wei.get("/chat").text


def test_the_chats_start_and_the_page_agree_on_whether_anything_waits(site: Website) -> None:
    ingrid = site.member("Ingrid Solberg")
    assert heading(ingrid) == "4 things to do"
    said = ingrid.says("home").text
    assert "Nothing to do" not in said
    assert "4 tasks for the secretariat" in said


def test_somebody_new_chooses_their_groups_at_once(site: Website) -> None:
    def invite(tx: Transaction) -> None:
        organisation = tx.organisations.find_by_name("Mekong Bridge")
        assert organisation
        payload = {"organisation": organisation.id, "name": "Nim Sok", "mail": ""}
        tx.codes.issue("ABCDE-FGHJK", "invitation", payload, tx.now + timedelta(days=7))

    site.run(invite)
    nim = site.visitor()
    form = nim.get("/sign-in").form("code")
    page = nim.post(form.action, form.fields | {"code": "ABCDE-FGHJK"})
    assert "Welcome, Nim Sok Plenary is where the members of" in page.text
    assert "You work for Mekong Bridge ." in page.text

    assert 'name="group-training"' in page.html
    (chosen,) = (form for form in page.elements.forms if form.action.endswith("/welcome"))
    page = nim.post(chosen.action, chosen.fields | {"group-training": "yes", "group-procurement": "yes"})

    assert "1 thing to do" in page.text
    assert "Are you coming" in page.text
    groups = site.run(
        lambda tx: {
            tx.groups.get(m.group_id).slug
            for m in tx.memberships.of_member(tx.people.find_by_name("Nim Sok")[0].id)
        }
    )
    assert groups == {"training", "procurement"}


def test_members_see_what_is_kept_about_them_and_can_have_it_erased(site: Website) -> None:
    ana = site.member("Ana Reyes")
    page = ana.get("/my-data")
    for shown in (page.text, ana.get("/my-data.html").text):
        assert "Cordillera Relief" in shown
        assert "No one has exported your votes." in shown
        assert "</" not in shown

    assert "Will be kept, with the name removed" in ana.press(page, "Erase my data").text


def test_the_page_of_own_data_has_plain_words_and_the_download_every_column(site: Website) -> None:
    ana = site.member("Ana Reyes")
    page = ana.get("/my-data").text
    saved = ana.get("/my-data.html").text

    for words in ("Your profile · Ana Reyes · English", "Account · Slack", "Your vote · No"):
        assert words in page
    for column in ("folded: ", "hours_start: ", "payload: ", "unit: ", "tenant: "):
        assert column in saved
        assert column not in page


def test_every_table_with_personal_data_has_a_label() -> None:
    assert TABLE_LABELS.keys() == {table for table, holding in INVENTORY.items() if holding.data_kind}


def test_a_former_member_learns_why_a_page_is_closed(site: Website) -> None:
    ana = site.member("Ana Reyes")
    site.run(lambda tx: tx.people.set(tx.people.find_by_name("Ana Reyes")[0].id, organisation_id=None))

    page = ana.get("/people")

    assert page.status == 403
    assert "You are not currently a confirmed member" in page.text


def test_a_members_settings_label_their_name(site: Website) -> None:
    assert "Name Ana Reyes" in site.member("Ana Reyes").says("me").text


def test_a_groups_page_can_be_shared_with_anybody(site: Website) -> None:
    page = site.visitor().get("/groups/training")
    assert "Have organisations train together" in page.text
    assert not any(persona.name in page.text or persona.organisation in page.text for persona in CAST)
    assert "72 hours" not in page.text
    assert "The mandate was due" not in page.text

    assert page.elements.of("a")[-1]["href"] == "/sign-in?to=/groups/training"

    ana = site.member("Ana Reyes")
    shown = " ".join(ana.get(f"/groups/training{tab}").text for tab in ("", "/people", "/about"))
    for words in (
        "72 hours",
        "4 of 9 have voted",
        "Aïssa Moussa Lead · Sahel Supply Union",
        "The mandate was due",
        "9 organisations",
    ):
        assert words in shown
    assert "Join" in ana.get("/groups/procurement").text
    assert site.visitor().get("/groups/nothing").status == 404


def test_a_member_leaves_a_group_on_its_page(site: Website) -> None:
    ana = site.member("Ana Reyes")

    page = ana.press(ana.get("/groups/training"), "Leave")

    assert "You have left Training" in page.text
    assert "<h1>Training</h1>" in page.html
    assert "Leave</button>" not in page.html
    assert "Join</button>" in page.html

    question = ana.press(ana.get("/groups/preparedness"), "Leave")  # she leads it
    assert "You have left" not in question.text
    assert "Leave group</button>" in question.html


def test_group_pages_need_a_sign_in_if_the_board_is_not_public(story: Path) -> None:
    with website(story, board="members") as site:
        assert site.visitor().get("/groups/training").form("code")
        assert (
            "Have organisations train together" in site.member("Ana Reyes").get("/groups/training/about").text
        )


def test_the_secretariats_tasks_give_way_to_a_members_own_votes(site: Website) -> None:
    ingrid = site.member("Ingrid Solberg")
    assert ingrid.get("/chat").html.count('id="task-') == 4

    ingrid.says("office Ana Reyes as secretary")
    page = site.member("Ana Reyes").get("/chat")

    assert 'id="task-' not in page.html
    assert find_in(page.html, r'href="/desk">(\d+) tasks for the secretariat<') == "4"


def read_fingerprint(site: Website, browser: Browser) -> str:
    """The value that an open home page compares, once all due messages are sent."""
    site.sends_what_is_due()
    site.clock.advance_to(site.clock.now() + timedelta(minutes=1))
    site.sends_what_is_due()
    return find_in(browser.get("/chat").html, r'events\?shown=([^"]+)"')


def test_the_fingerprint_ignores_a_notice_and_changes_with_a_question(site: Website) -> None:
    (reader,) = site.run(lambda tx: tx.people.find_by_name("Chloé Bernard"))  # she gets her messages on pages
    site.run(lambda tx: tx.people.grant_role(reader.id, "secretary"))
    chloe, ana = site.member(reader.name), site.member("Ana Reyes")
    chloe.says("language en")
    chloe.says("attend 2 online")
    site.run(replan_prompts)  # otherwise the briefing brings a secretary's older questions with it
    before = read_fingerprint(site, chloe)

    chloe.press(chloe.says("brief 2"), "Send briefing")

    assert read_fingerprint(site, chloe) == before
    ((notice, _),) = site.run(lambda tx: tx.messages.list_sent_to(reader.id, 1))
    assert notice.kind == "briefing-again"

    ana.press(ana.says("contact Is there parking?"), "Send message")

    assert read_fingerprint(site, chloe) != before


def test_the_link_to_all_messages_in_a_mail_leads_to_the_readers_messages(site: Website) -> None:
    mail = EmailRenderer(WORDS, site.url, "UTC").render_email(WORDS("en").card("News"))
    link = find_in(mail.text, r"All messages: (\S+)")

    page = site.member("Ana Reyes").get(link.removeprefix(site.url))

    assert "<h1>Your messages</h1>" in page.html
    assert "Sent Mon, 14 Sept, 08:00 Mandate review due: Preparedness" in page.text
