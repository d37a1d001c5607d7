"""Help names the five most useful commands for somebody, and each works as printed."""

import pytest

from bot.args import Args, split_command
from bot.requests import Reply
from bot.views import Actions, Card, Fields, Text, Typed
from tests.rigs.office import REGISTRY, WORDS, Office, add_person, as_card, list_commands

pytestmark = pytest.mark.slow

LANGUAGES = ("en", "fr", "es")


def _commands(reply: Reply) -> list[str]:
    texts = (element for element in as_card(reply.view).body if isinstance(element, Text))
    return [span.text for text in texts for span in text.spans if isinstance(span, Typed)]


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("name", ["newcomer", "member", "voter", "lead", "secretary"])
def test_the_commands_that_help_names_are_done_as_they_are_typed(
    people: Office, name: str, language: str
) -> None:
    people.does("secretary", "meeting new “Global meeting” date 2026-12-01")
    people.says(name, f"language {language}")

    commands = _commands(people.asks(name, "help", Args()))
    for_role = _commands(people.asks(name, "help", Args.from_button("my-role")))

    assert len(commands) >= 5
    for command in dict.fromkeys((*commands, *for_role)):
        reply = people.asks(name, *split_command(command))
        if command == WORDS(language).name("verb", "certify"):  # no result waits for it here
            assert f"{reply.view.title}." == WORDS(language).words(
                "There are no votes to choose from at the moment."
            )
        else:
            assert not reply.refused, (command, reply.view)


def test_a_command_lists_its_other_names_if_it_has_any(people: Office) -> None:
    assert "Other names for this command" not in people.says("member", "help freeze")

    people.says("member", "language fr")
    shown = str(people.presses("member", people.chats("member", "aide agenda"), "Détails"))
    assert "Autres noms de cette commande" in shown
    assert "agenda, odj" in shown


def test_every_command_is_explained_under_one_subject(people: Office) -> None:
    overview = as_card(people.asks("member", "help", Args.from_button("all")).view)
    menus = [element for element in overview.body if isinstance(element, Actions) and element.menu]

    lists = [people.asks("member", b.command, Args.from_button(*b.args)) for b in menus[0].buttons]

    shown = [name for reply in lists for name in _explained(reply)]
    listed = {command.name for command in REGISTRY.commands.values() if not command.hidden}
    assert len(shown) == len(set(shown)) == len(listed - {"proxy", "proxies"})  # a coalition has no proxies


def test_a_command_is_found_by_what_it_does(people: Office) -> None:
    reply = people.asks("member", "help", Args.from_form({"about": "deadline vote"}))

    assert _explained(reply) == ["extend"]


def _explained(reply: Reply) -> list[str]:
    assert isinstance(reply.view, Card)
    return [name for element in reply.view.body if isinstance(element, Fields) for name, _ in element.pairs]


def test_only_somebody_who_may_run_a_command_is_offered_to_try_it(people: Office) -> None:
    assert "Try it" in people.says("secretary", "help desk")
    assert "Try it" not in people.says("member", "help desk")


def test_nobody_is_offered_to_try_what_would_be_refused(people: Office) -> None:
    card = as_card(people.asks("member", *split_command("help unlink")).view)

    assert "unlink" not in [button.command for button in card.buttons]


def test_a_newcomer_is_not_offered_to_set_a_time_zone(people: Office) -> None:
    people.do(lambda tx: add_person(tx, "new", None))

    assert "timezone" in list_commands(people.chats("member", "me"))
    assert "timezone" not in list_commands(people.chats("new", "me"))
