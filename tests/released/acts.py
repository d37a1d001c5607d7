"""Button presses and forms as a person's client sends them, and the same sent again."""

import json
import re
from html import unescape
from typing import Any
from urllib.parse import parse_qs

from tests.released.mailed import Mailed
from tests.scenarios.people import Person, tidy
from tests.scenarios.slack_person import SlackPerson
from tests.scenarios.teams_person import TeamsPerson
from tests.standins.slack import Message, View
from tests.standins.slack.reading import name_of
from tests.standins.teams import Message as TeamsMessage
from tests.standins.teams import text_of
from tests.standins.teams.messages import ADAPTIVE

Json = dict[str, Any]
_RESPONSE_URL = re.compile(r"http://127\.0\.0\.1:\d+/actions/[\w-]+")


def sent(person: Person) -> Json:
    """The data of the last press or form, as far as it comes from the bot or the person."""
    match person:
        case SlackPerson(answered=answered) if answered and answered.sent:
            payload = json.loads(parse_qs(answered.sent.body.decode())["payload"][0])
            if payload["type"] == "block_actions":
                return {key: payload["actions"][0][key] for key in ("type", "action_id", "text", "value")}
            view = payload["view"]
            return {"private_metadata": view["private_metadata"], "values": view["state"]["values"]}
        case TeamsPerson(answered=answered) if answered:
            return dict(answered.activity["value"]["action"])
        case Mailed(sent=fields):
            return {"fields": dict(fields)}
    raise TypeError(person)


def again(person: Person, act: Json | str) -> str:
    """Repeats a press, form, link or typed text, and returns the answer."""
    if isinstance(act, str):
        return person.says(act)
    match person:
        case SlackPerson():
            person._put_away()
            return _submits(person, act) if "values" in act else _presses(person, act)
        case TeamsPerson():
            _card(person, act)
            return person.presses(act.get("tooltip") or act["title"])
        case Mailed() if "link" in act:
            page = person.opens(act["link"])
            if 'class="answer' not in page.html:  # these things have pages of their own
                assert re.search("press=%5B%22(show|report|read-update|vote|meeting)%22", act["link"])
                return unescape(page.html.partition("<main")[2].partition("</main>")[0])
            if "Nothing has been sent yet." not in page.html:
                return page.answer.text
            (form,) = page.answering()
            return person.sends(form, press=form.buttons[0].value).answer.text
        case Mailed():
            return person._loaded("/chat", act["fields"]).answer.text
    raise TypeError(person)


def _presses(person: SlackPerson, button: Json) -> str:
    world = person.slack.world
    place = world.dm(world.workspaces[person.team], person.user).id
    content = {"text": "", "blocks": [{"type": "actions", "elements": [button]}]}
    world.post(Message(person.team, place, world.new_ts(), "", content, person.user))
    return person.presses(name_of(button))


def in_dialog(person: TeamsPerson, act: Json) -> str:
    """The dialog that a button opens on clients without Action.Execute."""
    message = _card(person, act["fallback"])
    return tidy(text_of(person.client.fetch_dialog(person.user, message, 0).card))


def _card(person: TeamsPerson, act: Json) -> TeamsMessage:
    """A message with only this button."""
    body = [{"type": "ActionSet", "actions": [act]}]
    card = {"contentType": ADAPTIVE, "content": {"type": "AdaptiveCard", "version": "1.5", "body": body}}
    shown, teams = {"type": "message", "attachments": [card]}, person.teams
    return teams.log.add(teams.directory.personal(teams.app, person.user), None, shown, teams.app)


def _submits(person: SlackPerson, form: Json) -> str:
    """Submits a modal. The bot only gets its own hidden data and the input."""
    world, words = person.slack.world, {"type": "plain_text", "text": "-"}
    view = View(world.new_id("V"), person.team, person.user, {}, "", "")
    world.stack(person.team, person.user).append(view)
    world.show_view(view, {"type": "modal", "title": words, "submit": words, "blocks": []})
    hidden = _RESPONSE_URL.sub(lambda _: _make_response_url(person), form["private_metadata"])

    def filled(payload: Json) -> None:
        payload["view"] |= {"private_metadata": hidden, "state": {"values": form["values"]}}

    return person._submitted({}, alter=filled)


def _make_response_url(person: SlackPerson) -> str:
    """Replaces the one in an old modal, because the stand-in that gave it no longer runs."""
    world = person.slack.world
    place = world.dm(world.workspaces[person.team], person.user).id
    return f"{person.slack.url}actions/{world.response_url(person.team, place, person.user, None)}"


def answered(person: Person) -> Json:
    """The last answer to a press as the client received it. For a page, its title and forms."""
    match person:
        case SlackPerson(slack=slack, team=team, user=user, front=front):
            lasting = [front] if front else []
            return dict((slack.modals(team, user) or lasting or person.private())[-1].content)
        case TeamsPerson(answered=answer, apart=apart, user=user):
            card = _read_card(apart.seen_by(user)) if apart else answer and answer.card
            return card or {"body": []}
        case Mailed(front=page):
            title = re.search(
                r'(?:class="answer|^(?!.*class="answer)).*?<h1[^>]*>(.*?)</h1>', page.html, re.DOTALL
            )
            return {
                "title": unescape(title[1]) if title else "",
                "forms": [f.fields for f in page.answering()],
            }
    raise TypeError(person)


def _read_card(activity: Json) -> Json:
    return dict(activity["attachments"][0]["content"])


def heading(person: Person) -> str:
    """The title of the last answer to a press."""
    match answered(person):
        case {"title": {"text": title}} | {"title": title} | {"blocks": [{"text": {"text": title}}, *_]}:
            return tidy(title)
        case {"blocks": [first, *_]} if isinstance(person, SlackPerson):
            return tidy(person.slack.text_of({"blocks": [first]}))
        case card:
            return tidy(text_of({"type": "AdaptiveCard", "body": card["body"][:1]}))


def carried(person: Person, words: list[str]) -> list[str]:
    """The words that occur in the buttons or fields of the last answer."""
    content = json.dumps(answered(person), ensure_ascii=False).replace("\\", "")
    return [word for word in words if f'"{word}"' in content]
