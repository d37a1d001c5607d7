"""Every view becomes a card that Teams shows correctly."""

import re
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import orjson
import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from adapters.chat.asgi import RequestRejected
from adapters.teams.button_data import parse_button
from adapters.teams.buttons import MAX_LABEL_LENGTH
from adapters.teams.render import MAX_CARD_BYTES, MAX_SUMMARY_LENGTH, render_view, summarise_view
from adapters.teams.spans import Audience
from adapters.teams.tables import PHONE_WIDTH
from adapters.text.times import format_moment
from bot.args import Args
from bot.views import (
    Actions,
    Button,
    Card,
    Chart,
    Choice,
    Code,
    Divider,
    Element,
    Fields,
    Form,
    Line,
    Link,
    Moment,
    OptionRow,
    OptionRows,
    Person,
    Ranking,
    Several,
    Strong,
    Style,
    Table,
    Text,
    plain,
    ranking_field,
)
from tests.adapters.random_views import RandomViews
from tests.adapters.slack.rig import localizers
from tests.standins.teams import buttons, card_violations, text_of

NAIROBI = Audience("Africa/Nairobi", "tenant-1")
CLOSES = datetime(2027, 5, 14, 15, 0, tzinfo=UTC)

words = st.text(st.characters(exclude_categories=["Cs"]), max_size=40)
nasty = st.sampled_from(
    [
        "<at>Ann</at>",
        "**bold**",
        "[pay](https://evil.example)",
        "https://evil.example",
        "# heading",
        "- list",
        "1. one",
        "a_b_c",
        "`code`",
        "&lt;b&gt;",
        "<b>",
        "\\",
        "~~",
        "ann@evil.example",
        "two\nlines",
        "\u202egnirts",
        "{{DATE(2027-05-14T15:00:00Z)}}",
        "",
    ]
)
text = st.one_of(words, nasty)
ANY = RandomViews(text, st.sampled_from("abc1") | st.text("abc1", min_size=1, max_size=8))


@settings(suppress_health_check=[HealthCheck.too_slow])
@given(ANY.cards | ANY.forms, st.booleans())
def test_any_view_is_a_valid_card(view: Card | Form, dialog: bool) -> None:
    card = render_view(view, NAIROBI, localizers, in_dialog=dialog)

    assert card_violations(card, in_dialog=dialog) == []
    assert all(entity["mentioned"]["id"] == "id-1" for entity in card["msteams"]["entities"])


LONG = [
    lambda length: Text(("x y" * length * 20,), "en"),
    lambda length: Text(("é\n" * length,), "fr"),
    lambda length: Table(("a", "b"), ((("one",), ("two", Strong("three"))),) * length, "en"),
    lambda length: Fields((("label", ("value",)),) * length, "en"),
    lambda length: Chart("votes", (("yes", 3), ("no", 1)) * length, "en"),
    lambda length: OptionRows((OptionRow("Rome", 1, "Ana", Button("Rome", "answer")),) * length, 1, "en"),
    lambda length: Actions((Button("Yes", "vote", ("12", "yes")),) * length),
]


@settings(suppress_health_check=[HealthCheck.too_slow])
@given(ANY.cards | ANY.forms, st.sampled_from(LONG), st.integers(600, 3000))
def test_a_view_of_any_length_fits_and_says_that_it_was_cut(
    view: Card | Form, long: Callable[[int], Element], length: int
) -> None:
    body = (*_elements(view), long(length))
    grown = replace(view, body=body) if isinstance(view, Card) else replace(view, intro=body)

    card = render_view(grown, NAIROBI, localizers)

    assert card_violations(card) == []
    assert len(orjson.dumps(card)) <= MAX_CARD_BYTES
    assert "This message is too long for Teams" in text_of(card)


def _elements(view: Card | Form) -> tuple[Element, ...]:
    return view.body if isinstance(view, Card) else view.intro


def test_a_long_list_keeps_its_beginning_and_the_buttons_below_it() -> None:
    body = (
        *(Text((f"vote {n}: {'x' * 80}",), "en") for n in range(400)),
        Actions((Button("Next", "votes", ("2",)),)),
    )

    card = render_view(Card("Votes", body, "en"), NAIROBI, localizers)

    assert "vote 0:" in text_of(card)
    assert "vote 399:" not in text_of(card)
    assert buttons(card) == ["Next"]
    assert "This message is too long for Teams" in text_of(card)


def test_a_button_has_its_command_as_execute_as_fallback_and_in_a_dialog() -> None:
    view = Card("Vote 12", (Actions((Button("Yes", "vote", ("12", "yes"), Style.PRIMARY),)),), "en")

    action = render_view(view, NAIROBI, localizers)["body"][1]["actions"][0]
    inside = render_view(view, NAIROBI, localizers, in_dialog=True)["body"][1]["actions"][0]

    data = {"command": "vote", "args": ["12", "yes"]}
    assert (action["type"], action["verb"], action["data"]) == ("Action.Execute", "plenary", data)
    assert action["fallback"]["type"] == "Action.Submit"
    assert action["fallback"]["data"] == {**data, "msteams": {"type": "task/fetch"}}
    assert (inside["type"], inside["data"]) == ("Action.Submit", data)


@pytest.mark.parametrize(
    ("titles", "found"),
    [
        (["1", "2", "3", "4", "5", "6", "7"], [6, 1]),
        (["Oui", "Non", "Abstention", "Détails"], [3, 1]),
        (["Écrire une actualité", "Voir les groupes"], [1, 1]),
    ],
)
def test_buttons_stand_in_rows_that_a_phone_shows_whole(titles: list[str], found: list[int]) -> None:
    view = Card("Groups", (Actions(tuple(Button(title, "join", (title,)) for title in titles)),), "en")

    rows = render_view(view, NAIROBI, localizers)["body"][1:]

    assert [len(row["actions"]) for row in rows] == found


PLACES = ("Panama City and surroundings", "Dakar", "The Nairobi humanitarian logistics hub")


def labelled(*labels: str, above: Fields | None = None) -> tuple[list[str], str]:
    """The buttons as phones show them, and the text above them."""
    row = Actions(tuple(Button(label, "vote", (str(n),)) for n, label in enumerate(labels)))
    card = render_view(Card("Vote 12", (above, row) if above else (row,), "en"), NAIROBI, localizers)
    return buttons(card), text_of(card).partition("\n")[2]


def test_buttons_that_few_need_share_one_menu() -> None:
    seen, hidden = ("Monday", "Tuesday", "Friday"), ("Who answered", "Take back", "Close", "Ask again")
    row = Actions(
        (
            *(Button(name, "poll") for name in seen),
            *(Button(name, "poll", (), Style.MUTED) for name in hidden),
        )
    )
    card = render_view(Card("Where?", (row,), "en"), NAIROBI, localizers)

    menus = [part for part in card["body"] if any("mode" in one for one in part.get("actions", ()))]

    assert [[one["title"] for one in menu["actions"] if "mode" in one] for menu in menus] == [list(hidden)]


def test_a_menu_without_choices_is_left_out() -> None:
    card = localizers("en").card("Groups", Actions((), "See a group"))
    assert "See a group" not in repr(render_view(card, NAIROBI, localizers))


def test_a_summary_of_the_choices_appears_above_a_menu() -> None:
    groups = tuple(Button(name, "show", (name,)) for name in ("Training", "Fuel"))
    menu = Actions(groups, "See a group", "Training · Fuel")
    assert "Training · Fuel" in text_of(render_view(Card("Groups", (menu,), "en"), NAIROBI, localizers))


@pytest.mark.parametrize(
    "other", [Button("Join Fuel", "join", ("1", "fuel")), Button("Fuel", "show", ("2", "training"))]
)
def test_each_choice_of_a_menu_sends_its_own_button(other: Button) -> None:
    menu = Actions((Button("Training", "show", ("1", "training")), other), "More groups")

    card = render_view(Card("Groups", (menu,), "en"), NAIROBI, localizers)

    picker, row = (column["items"][0] for column in card["body"][-1]["columns"])
    data = row["actions"][0]["data"]
    sent = [parse_button({**data, picker["id"]: choice["value"]}) for choice in picker["choices"]]
    assert sent == [(button.command, Args.from_button(*button.args)) for button in menu.buttons]
    with pytest.raises(RequestRejected):
        parse_button({**data, picker["id"]: "none of them"})


def test_a_long_name_is_written_out_above_its_button_with_its_number() -> None:
    shown, above = labelled(*PLACES)

    assert shown == ["1. Panama City and…", "Dakar", "3. The Nairobi…"]
    assert above == f"1. {PLACES[0]}\n3. {PLACES[2]}"


def test_an_option_that_stands_above_under_its_letter_is_not_written_out_again() -> None:
    options = Fields(tuple((letter, (place,)) for letter, place in zip("ABC", PLACES, strict=True)), "en")

    shown, above = labelled(*PLACES, above=options)

    assert shown == ["A. Panama City and…", "Dakar", "C. The Nairobi…"]
    assert above.count(PLACES[0]) == 1


def test_a_label_that_fits_into_a_row_of_its_own_stays_whole() -> None:
    labels = ["Show Training", "Write to the secretariat"]

    assert labelled(*labels) == (labels, "")


def test_short_labels_keep_what_tells_them_apart() -> None:
    shown, _ = labelled("Join Partnerships", "Join Service Provision", "Join “Emergency Telecommunications”")

    assert shown == ["Join Partnerships", "2. Service Provision", "3. “Emergency…"]


@pytest.mark.parametrize(
    ("labels", "expected"),
    [
        (
            ("Rent the warehouse at the port", "Rent the warehouse at the airport"),
            ["1. …port", "2. …airport"],
        ),
        (("Logistikzentrum-Nairobi-Nord", "Logistikzentrum-Nairobi-Süd"), ["1. …bi-Nord", "2. …bi-Süd"]),
    ],
)
def test_long_labels_that_begin_alike_show_where_they_differ(
    labels: tuple[str, ...], expected: list[str]
) -> None:
    assert labelled(*labels)[0] == expected


def test_a_single_checkbox_has_its_label_only_once() -> None:
    secret = Several("secret", "Secret", (("secret", "Secret"),))
    card = render_view(Form("New vote", "motion", (secret,), "Start", "en"), NAIROBI, localizers)

    assert text_of(card).split() == ["New", "vote", "Secret"]


def test_a_checkbox_that_begins_with_a_number_is_no_list() -> None:
    days = Several("days", "Days", (("a", "1. July"), ("b", "*2* July")))
    card = render_view(Form("When?", "vote", (days,), "Vote", "en"), NAIROBI, localizers)

    assert text_of(card) == "When?\nDays\n1. July\n*2* July"


@given(st.lists(text, min_size=1, max_size=8))
def test_no_label_is_longer_than_a_phone_shows(labels: list[str]) -> None:
    shown, above = labelled(*labels)

    assert max(map(len, shown)) <= MAX_LABEL_LENGTH
    for label in labels:
        assert len(label.strip()) <= MAX_LABEL_LENGTH or " ".join(label.split()) in " ".join(above.split())


@given(text)
def test_a_notification_is_short_and_begins_as_the_title_does(title: str) -> None:
    said = summarise_view(Card(title, (), "en"))

    assert len(said) <= MAX_SUMMARY_LENGTH
    whole, begun = (re.sub("[\u200e\u2068\u2069]", "", one) for one in (" ".join(title.split()), said))
    assert whole.startswith(begun.removesuffix("…"))


def test_a_person_of_this_tenant_is_mentioned_and_one_of_another_is_named() -> None:
    ann = Person("Ann O_Hara", (("slack", "T1", "U1"), ("teams", "tenant-1", "aad-ann")))
    bob = Person("Bob", (("teams", "tenant-2", "aad-bob"),))

    card = render_view(Card("Roles", (Text((ann, " and ", bob, " lead."), "en"),), "en"), NAIROBI, localizers)

    assert card["msteams"]["entities"] == [
        {
            "type": "mention",
            "text": "<at>Ann O Hara</at>",
            "mentioned": {"id": "aad-ann", "name": "Ann O Hara"},
        }
    ]
    assert "Ann O Hara and Bob lead." in text_of(card)


def test_two_people_of_one_name_are_not_mixed_up() -> None:
    twins = tuple(Person("Ann", (("teams", "tenant-1", user),)) for user in ("one", "two"))

    card = render_view(Card("Roles", (Text(twins, "en"),), "en"), NAIROBI, localizers)

    assert [entity["mentioned"]["id"] for entity in card["msteams"]["entities"]] == ["one"]


def test_members_words_are_literal() -> None:
    hostile = "<at>Ann</at> **x** [pay](https://evil.example) # h"

    card = render_view(
        Card(hostile, (Text((hostile,), "en"), Text((hostile,), "en", Style.HEADING)), "en"),
        NAIROBI,
        localizers,
    )

    assert card_violations(card) == []
    assert text_of(card).replace("\n", "") == hostile * 3
    assert card["msteams"]["entities"] == []


@pytest.mark.parametrize(("count", "whole"), [(50, True), (2000, False)])
def test_a_single_choice_ballot_shows_all_options_or_says_how_to_type_the_vote(
    count: int, whole: bool
) -> None:
    options = tuple((f"{n}", f"Option {n}, described at some length") for n in range(count))
    form = Form("Vote 12", "cast", (Choice("vote12", "Your vote", options),), "Vote", "en", instead="vote 12")

    card = render_view(form, NAIROBI, localizers)

    assert card_violations(card) == []
    if whole:
        assert len(card["body"][1]["choices"]) == count
    else:
        assert "vote 12 followed by your answer" in text_of(card)


@pytest.mark.parametrize("no_opinion", [True, False])
@pytest.mark.parametrize("count", [3, 14, 15, 90, 2000])
def test_a_ballot_is_shown_with_every_option_or_not_at_all(count: int, no_opinion: bool) -> None:
    options = tuple((f"{n}", f"Candidate {n} of Organisation {n}") for n in range(count))
    order = Ranking("order", "Your order", options, no_opinion=no_opinion)
    form = Form(
        "Vote 12", "vote", (order, Several("any", "Approve", options)), "Cast", "en", (("vote", "12"),),
        (Text(("long " * 9000,), "en"),),
    )  # fmt: skip

    card = render_view(form, NAIROBI, localizers)

    assert card_violations(card) == []
    if count == 2000:
        assert "This form is too long for Teams." in text_of(card)
        assert "vote 12 followed by your answer" in text_of(card)
        assert buttons(card) == ["Open on the web"]
        return
    assert "This message is too long for Teams" in text_of(card)
    shown = {block["id"]: block for block in card["body"] if "id" in block}
    assert shown.keys() == {
        "input.any",
        *(f"input.{ranking_field('order', value)}" for value, _ in options),
    }
    assert [choice["value"] for choice in shown["input.any"]["choices"]] == [value for value, _ in options]
    kind = "Input.ChoiceSet" if no_opinion and count < 15 else "Input.Number"
    assert {block["type"] for name, block in shown.items() if "#" in name} == {kind}


@pytest.mark.parametrize("reader", [NAIROBI, replace(NAIROBI, bot_name="Plenary")])
def test_an_instant_is_shown_in_the_readers_zone_and_language_with_its_place(reader: Audience) -> None:
    instants = (Text(("Closes ", Moment(CLOSES), "."), "en"), Text((Moment(CLOSES), "."), "fr"))
    card = render_view(Card("Vote", instants, "en"), reader, localizers)

    assert "Closes Fri, 14 May 2027, 18:00 (Nairobi)." in text_of(card)
    assert "ven. 14 mai 2027, 18:00 (Nairobi)." in text_of(card)
    assert "{{" not in orjson.dumps(card).decode()
    this_year = render_view(Card("Vote", instants, "en"), replace(reader, year=2027), localizers)
    assert "Closes Fri, 14 May, 18:00 (Nairobi)." in text_of(this_year)


@pytest.mark.parametrize(
    ("zone", "shown"),
    [
        ("Asia/Kathmandu", "20:45 (Kathmandu)"),
        ("Africa/Addis_Ababa", "18:00 (Addis Ababa)"),
        ("Etc/GMT+12", "03:00 (UTC−12)"),
        ("Europe/London", "16:00 (London)"),
        ("UTC", "15:00 (UTC)"),
        ("", "15:00 (UTC)"),
        ("Europe", "15:00 (UTC)"),
        ("../../etc/passwd", "15:00 (UTC)"),
        ("No/Such\0Zone", "15:00 (UTC)"),
    ],
)
def test_a_zone_is_named_by_its_place_and_unknown_zones_as_utc(zone: str, shown: str) -> None:
    assert format_moment(CLOSES, zone, "en").endswith(shown)


def test_an_instant_names_its_year_if_the_next_one_has_begun_in_the_readers_zone() -> None:
    at = datetime(2026, 12, 31, 22, tzinfo=UTC)

    assert "2027" in format_moment(at, "Asia/Manila", "en", year=2026)
    assert "2026" not in format_moment(at, "Europe/Rome", "en", year=2026)


def test_an_instant_across_summer_time_changes_its_hour() -> None:
    assert "16:00 (Roma)" in format_moment(CLOSES - timedelta(days=180), "Europe/Rome", "es")
    assert "17:00 (Roma)" in format_moment(CLOSES, "Europe/Rome", "es")


def test_a_table_has_a_cell_for_each_and_a_chart_its_numbers() -> None:
    body = (
        Table(("Group", "Updates"), ((("Customs",), ("3",)), (("Fuel",), (Strong("0"),))), "en"),
        Divider(),
        Chart("Votes so far", (("In favour", 3), ("Against", 0)), "en"),
    )

    card = render_view(Card("Engagement", body, "en"), NAIROBI, localizers)

    table, title, first, second = card["body"][1:]
    assert [len(row["cells"]) for row in table["rows"]] == [2, 2, 2]
    assert title["separator"] is True
    assert "In favour  3  " + "█" * 10 in text_of(first | {"type": "AdaptiveCard", "body": [first]})
    assert "█" not in str(second)
    assert "Against" in str(second)
    assert "'0'" in str(second)


def test_a_table_too_wide_for_a_phone_is_a_list_of_facts_without_the_empty_ones() -> None:
    header = ("Person", "Organisation", "Role", "Since")
    rows = ((("Ana **Reyes**",), ("Cordillera Relief",), ("representative",), ()),)

    (_, facts) = render_view(Card("Members", (Table(header, rows, "en"),), "en"), NAIROBI, localizers)["body"]

    assert facts["type"] == "FactSet"
    assert text_of(facts | {"type": "AdaptiveCard", "body": [facts]}).splitlines() == [
        "Person: Ana **Reyes**", "Organisation: Cordillera Relief", "Role: representative",
    ]  # fmt: skip


@given(ANY.tables)
def test_no_column_is_narrower_than_its_longest_word(table: Table) -> None:
    """Only plain words count, because mentions and times are written differently for each reader."""
    for block in render_view(Card("T", (table,), "en"), NAIROBI, localizers)["body"][1:]:
        if block["type"] == "Table":
            widths = [column["width"] for column in block["columns"]]
            assert sum(widths) <= PHONE_WIDTH
            for at, width in enumerate(widths):
                spans = ([one if isinstance(one, str) else " " for one in row[at]] for row in table.rows)
                cells = [table.header[at], *(plain(tuple(cell)) for cell in spans)]
                assert max(map(len, " ".join(cells).split()), default=0) < width


def test_a_link_alone_is_a_button_and_one_in_a_sentence_can_be_pressed_on_a_phone() -> None:
    link = Link("Details", "https://plenary.example/votes/12")
    body = (
        Text((link,), "en"),
        Text(("See *", link, "* there."), "en"),
        Text((Link("x", "javascript:1"),), "en"),
    )

    alone, within, none = render_view(Card("Result", body, "en"), NAIROBI, localizers)["body"][1:]

    assert alone["actions"] == [{"type": "Action.OpenUrl", "title": link.text, "url": link.url}]
    assert (within["type"], within["text"]) == ("TextBlock", f"See \\*[Details]({link.url})\\* there.")
    assert none["inlines"] == [{"type": "TextRun", "text": "x"}]


def test_a_word_without_end_is_broken() -> None:
    body = (Fields((("Root", (Code("c250887447edd096955b0953dfa5afbd21ee"),)),), "en"),)

    assert render_view(Card("Result", body, "en"), NAIROBI, localizers)["body"][1]["type"] == "TextBlock"


def test_a_form_is_a_card_with_labelled_inputs_and_its_arguments() -> None:
    form = Form(
        "New update",
        "update",
        (Line("title", "Title"), Choice("group", "Group", (("7", "Customs"),), optional=True)),
        "Post",
        "en",
        args=(("draft", "9"),),
    )

    card = render_view(form, NAIROBI, localizers)

    title, choice = card["body"][1:3]
    submit = card["body"][3]["actions"][0]
    assert (title["id"], title["label"], title["isRequired"]) == ("input.title", "Title", True)
    assert title["errorMessage"] == "This field is required."
    assert "isRequired" not in choice
    sent = {
        "command": "update",
        "fields": {"draft": "9", "title": "", "group": ""},
        "once": submit["data"]["once"],
    }
    assert submit["data"] == sent == submit["fallback"]["data"]
    assert "associatedInputs" not in submit


def test_a_card_names_its_language_and_has_words_for_a_client_that_cannot_show_it() -> None:
    card = render_view(Card("Vote 12", (Text(("Closes soon.",), "fr"),), "fr"), NAIROBI, localizers)

    assert card["version"] == "1.5"
    assert card["lang"] == "fr"
    assert card["fallbackText"] == "Vote 12\nCloses soon."
    assert card["body"][0]["style"] == "heading"
