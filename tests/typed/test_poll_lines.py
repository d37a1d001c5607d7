"""A typed poll is posted at once only if it can mean nothing else."""

import pytest

from bot.domain.expecting import expect
from bot.domain.groups.groups import Role
from bot.domain.votes.quick_polls import QuickPoll
from tests.crowd.screens import read_view
from tests.rigs.office import Office, as_card, as_form, find_group, read_untouched
from tests.typed.slash import CHANNEL, slash

YES_NO = ("Yes", "No")


def find_new_poll(team: Office) -> QuickPoll | None:
    return team.do(lambda tx: tx.quick_polls.get(2))


@pytest.mark.parametrize(
    ("line", "question", "options"),
    [
        (
            'poll "Lunch" "Soup, then a long nap." "Rice" anonymous',
            "Lunch",
            ("Soup, then a long nap.", "Rice"),
        ),
        ("sondage « Tu viens ? » « Bien sûr ! » « Non »", "Tu viens ?", ("Bien sûr !", "Non")),
        ("encuesta “¿Vamos?” “Hoy” “Otro día”", "¿Vamos?", ("Hoy", "Otro día")),
        ("poll Is anybody there?", "Is anybody there?", YES_NO),
        ("poll Are you coming, Kim?", "Are you coming, Kim?", YES_NO),
        ('poll "Are you in?" closes in 2h', "Are you in?", YES_NO),
        ("sondage Est-ce que tu viens ?", "Est-ce que tu viens ?", YES_NO),
        ("sondage Venez-vous demain ?", "Venez-vous demain ?", YES_NO),
        ("encuesta ¿Vamos al cine?", "¿Vamos al cine?", YES_NO),
        ("poll Tea or coffee?", "Tea or coffee?", ("Tea", "coffee")),
        ("poll May or June?", "May or June?", ("May", "June")),
        ("sondage Thé ou café ?", "Thé ou café ?", ("Thé", "café")),
        ("encuesta ¿Té o café?", "¿Té o café?", ("Té", "café")),
        ("poll Lunch? pizza | tacos | salad", "Lunch?", ("pizza", "tacos", "salad")),
        ("poll Lunch? soup or rice|fish, chips|tea", "Lunch?", ("soup or rice", "fish, chips", "tea")),
        ("poll Lunch? soup, fish and chips, or rice", "Lunch?", ("soup", "fish and chips", "rice")),
        ("poll Where? Dakar, Senegal; Lima", "Where?", ("Dakar, Senegal", "Lima")),
        ("poll Fee? 10.00, 12.50, 15.00", "Fee?", ("10.00", "12.50", "15.00")),
        ("poll When? the 14th of May, 21 May", "When?", ("the 14th of May", "21 May")),
        ("poll When? May 14, May 21", "When?", ("May 14", "May 21")),
        ("poll When? Fri 14 May, Mon 17 May", "When?", ("Fri 14 May", "Mon 17 May")),
        ("poll Green tea or black coffee?", "Green tea or black coffee?", ("Green tea", "black coffee")),
        ("poll On which day? Mon, Tue", "On which day?", ("Mon", "Tue")),
        ("poll When? Friday the 4th of September, never", "When?", ("Friday the 4th of September", "never")),
        ("sondage On se voit quand ? lundi, mardi", "On se voit quand ?", ("lundi", "mardi")),
        ("sondage On mange où ce soir ? ici ou là", "On mange où ce soir ?", ("ici", "là")),
        ("encuesta ¿Dónde comemos? aquí | allí", "¿Dónde comemos?", ("aquí", "allí")),
        ("poll Are you coming? Yes, No", "Are you coming?", YES_NO),
        ("poll Are you coming? yes, no, maybe", "Are you coming?", ("yes", "no", "maybe")),
        ("sondage Tu viens ? Oui, Non, Peut-être", "Tu viens ?", ("Oui", "Non", "Peut-être")),
        ("encuesta ¿Vamos? Sí, No, Quizás", "¿Vamos?", ("Sí", "No", "Quizás")),
    ],
)
def test_a_clear_line_is_posted(team: Office, line: str, question: str, options: tuple[str, ...]) -> None:
    slash(team, "Mia", line)

    poll = expect(find_new_poll(team))
    assert (poll.question, poll.options) == (question, options)


@pytest.mark.parametrize(
    "text",
    [
        "Are you coming to the fair? It starts at 10, bring a coat",
        "Shall we buy the lathe? It costs 1,200 euros, delivery included",
        "Are you coming? Sorry, short notice!",
        "Are you coming? Please answer",
        "Tu viens ? Ça commence à 10 h, prends un manteau",
        "¿Vamos a la feria? Empieza a las 10, trae un abrigo",
        "Who cooks?",
        "Do not forget the keys",
        "On se voit quand demain ?",
    ],
)
def test_a_text_without_options_is_previewed_whole(team: Office, text: str) -> None:
    preview = as_card(slash(team, "Mia", f"poll {text}").reply.view)

    assert find_new_poll(team) is None
    assert f"{text}\nYes · No\n" in read_view(preview)
    assert [button.label for button in preview.buttons] == ["Post", "Edit"]

    team.presses("Mia", preview, "Post", CHANNEL)

    poll = expect(find_new_poll(team))
    assert (poll.question, poll.options) == (text, YES_NO)


@pytest.mark.parametrize(
    ("line", "question", "options"),
    [
        ('poll Who brings what? "Drinks" "Snacks" "Plates', "Who brings what?", 'Drinks · Snacks · "Plates'),
        ('poll "Who brings what?" "Drinks" "Plates', "Who brings what?", 'Drinks · "Plates'),
        ('poll Lunch? "Soup" "Rice" anonymous', "Lunch?", "Soup · Rice"),
        ("poll Shall we meet in May or June?", "Shall we meet in May or June?", "May · June"),
        ("poll Meet Monday or Tuesday?", "Meet Monday or Tuesday?", "Monday · Tuesday"),
        ("poll Can you come? Monday, Tuesday", "Can you come?", "Monday · Tuesday"),
        ("poll Are you in? Yes, No, Only if it is dry", "Are you in?", "Yes · No · Only if it is dry"),
        ("poll Can we go? by the early train | by bus", "Can we go?", "by the early train · by bus"),
        ("poll Lunch? Soup, whatever is left over", "Lunch?", "Soup · whatever is left over"),
        ("poll Lunch? Soup, Rice. Thanks", "Lunch?", "Soup · Rice. Thanks"),
        ("poll Lunch? Sorry, running late!", "Lunch?", "Sorry · running late"),
        ("poll Lunch? Pizza, Curry, until Friday", "Lunch?", "Pizza · Curry · until Friday"),
        ("poll Lunch? Pizza, Curry pick 2", "Lunch?", "Pizza · Curry pick 2"),
        ("poll Budget? 1.5 M, 2 M", "Budget?", "1.5 M · 2 M"),
        ("poll When? 14 May, the 21st of May", "When?", "14 May · the 21st of May"),
        ("poll When? 14 May, 21 May, no idea", "When?", "14 May · 21 May · no idea"),
        ("poll When? 14 May, 21 May (hurry)", "When?", "14 May · 21 May (hurry)"),
        ("poll When? Monday, Friday, 21 May", "When?", "Monday · Friday · 21 May"),
        ("sondage Quel plat ? soupe, riz, avant lundi", "Quel plat ?", "soupe · riz · avant lundi"),
        ("encuesta ¿Qué plato? sopa, arroz, elige 2", "¿Qué plato?", "sopa · arroz · elige 2"),
        ("poll training needs? Customs, Fleet", "needs?", "Customs · Fleet"),
        ("poll Training Day? Monday, Friday", "Day?", "Monday · Friday"),
        ("poll Lunch: soup, rice", "Lunch", "soup · rice"),
        ("poll Lunch | soup | rice", "Lunch", "soup · rice"),
        ("poll Lunch? 1) soup 2) rice", "Lunch?", "soup · rice"),
        (
            "poll Where do we meet closes in 5d\nnext year?\nRome\nLima",
            "Where do we meet next year?",
            "Rome · Lima",
        ),
        ("poll Which shop?\ncloses in 2h\ncloses in 3h", "Which shop?", "closes in 2h · closes in 3h"),
        ("quick poll: Lunch? soup / rice", "Lunch?", "soup · rice"),
        ("askgroup training Can you come? Monday, Tuesday", "Can you come?", "Monday · Tuesday"),
        ("sondage Tu viens ? lundi, mardi", "Tu viens ?", "lundi · mardi"),
        ("encuesta ¿Vamos hoy o mañana?", "¿Vamos hoy o mañana?", "hoy · mañana"),
    ],
)
def test_doubtful_options_are_previewed(team: Office, line: str, question: str, options: str) -> None:
    typed = slash(team, "Mia", line)

    assert not typed.has_acted
    assert f"\n{question}\n{options}\n" in read_view(typed.reply.view)


def test_the_preview_shows_the_settings_and_its_form_has_what_was_understood(team: Office) -> None:
    preview = as_card(slash(team, "Mia", "poll Can you come? Monday, Tuesday --several").reply.view)

    form = as_form(team.chats_form("Mia", preview.buttons[1], CHANNEL))

    assert "Allow multiple answers" in read_view(preview)
    assert read_untouched(form).items() >= {"question": "Can you come?", "options": "Monday\nTuesday"}.items()


@pytest.mark.parametrize("name", ["Mia", "Lea", "Sam"])
def test_a_poll_asks_this_channel_or_the_named_group_whoever_types_it(team: Office, name: str) -> None:
    for line in ("poll Where? Rome, Lima", "poll When? 14 May, 21 May", "poll training Who? Jo, Kim"):
        slash(team, name, line)

    group_ids = team.do(lambda tx: [expect(tx.quick_polls.get(number)).group_id for number in (2, 3, 4)])
    assert group_ids == [None, None, team.do(find_group).id]


def test_somebody_outside_a_group_cannot_poll_it(team: Office) -> None:
    team.member("Noa")

    assert "You are not a member of Training" in team.does("Noa", "poll training Where? Rome, Lima")
    assert find_new_poll(team) is None


@pytest.mark.parametrize("group", ["Training", "Procurement"])
def test_a_question_that_begins_with_a_groups_name_asks_this_channel(team: Office, group: str) -> None:
    preview = as_card(slash(team, "Lea", f"poll {group} needs? Customs, Fleet").reply.view)
    form = as_form(team.presses("Lea", preview, "Edit", CHANNEL))

    team.presses("Lea", preview, "Post", CHANNEL)

    poll = expect(find_new_poll(team))
    assert (poll.question, poll.group_id) == (f"{group} needs?", None)
    assert read_untouched(form)["question"] == poll.question


def test_a_poll_that_sends_private_messages_asks_first(team: Office) -> None:
    team.member("Noa")  # she is not in the channel
    team.joins("Noa", Role.REPRESENTATIVE)

    preview = as_card(slash(team, "Lea", "poll training When? Thursday 10:00, Friday 15:00").reply.view)

    assert find_new_poll(team) is None
    assert "3 Sep" in read_view(preview)

    team.presses("Lea", preview, "Post", CHANNEL)

    poll = expect(find_new_poll(team))
    assert poll.question == "When?"
    assert poll.group_id is not None


def test_a_numbered_list_may_have_more_than_nine_options(team: Office) -> None:
    dishes = [f"dish {letter * 2}" for letter in "abcdefghijk"]
    numbered = " ".join(f"{number}) {dish}" for number, dish in enumerate(dishes, start=1))

    preview = slash(team, "Mia", f"poll Lunch? {numbered}").reply.view

    assert f"\nLunch?\n{' · '.join(dishes)}\n" in read_view(preview)
