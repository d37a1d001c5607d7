"""How a sitting begins. Afterwards the person takes whatever is offered."""

from collections.abc import Callable, Iterator, Sequence
from functools import cache

from bot.commands.access import MemberActor
from bot.commands.command import Command
from bot.domain.keys import Key, split_key
from bot.domain.policy import Action, can_be_allowed
from bot.home.grammar import NOUNS, Verb
from bot.ports import Transaction
from tests.crowd.crowd import Act, Crowd
from tests.crowd.dice import Dice, NoChoice
from tests.crowd.screens import CHANNELS, Look, Person
from tests.crowd.sitting import Sitting
from tests.crowd.writing import NEWS, TEXTS
from tests.rights.web_client import list_routes
from tests.rigs.office import REGISTRY

Begin = Callable[[Sitting], Act]
_NAMED = {
    Key.GROUP: ("group", "slug FROM groups"),
    Key.SEAT: ("seat", "slug FROM seats"),
    Key.MEMBER: ("person", "mail FROM members"),
    Key.ORGANISATION: ("organisation", "name FROM organisations"),
    Key.MINUTES: ("meeting", ""),
}
"""The things that people do not call by their number, or whose parameter has another name."""


def list_inbox(sitting: Sitting) -> Sequence[Look]:
    crowd, person = sitting.crowd, sitting.person
    return crowd.browser.list_mails(person) if person.platform == "mail" else crowd.chat.list_private(person)


def _list_shared(sitting: Sitting) -> Sequence[Look]:
    return () if sitting.person.platform == "mail" else sitting.crowd.chat.list_shared(sitting.person)


def _choose_message(sitting: Sitting, looks: Sequence[Look]) -> Look:
    screens = [(look(), look) for look in looks]
    return sitting.dice.pick((screen.title, 1 + len(screen.offers), look) for screen, look in screens)


def _choose_channel(sitting: Sitting, chance: float) -> str:
    person = sitting.person
    channels = () if person.platform == "mail" else sitting.crowd.chat.list_channels(person)
    private = ("private", 0 if person.only_channel else 1 - chance, "")
    return sitting.dice.pick([private, *((name, chance / len(channels), name) for name in channels)])


def _list_usable(crowd: Crowd, person: Person) -> set[str]:
    """The commands for which somebody has the right in some case, as their help would list them."""
    member = crowd.world.find_member(person)

    def find(tx: Transaction) -> set[str]:
        actor = MemberActor(tx, member, admitted=True)
        rights = {action for action in Action if can_be_allowed(actor, action)}
        commands = REGISTRY.commands_for(tx.community).values()
        return {one.name for one in commands if rights.intersection(one.actions) and one.is_offered(tx)}

    return crowd.world.read(find) if member else set()


def _choose_command(sitting: Sitting) -> Command:
    """People mostly type what they may use, and less often what the help leaves out."""
    crowd = sitting.crowd
    usable = _list_usable(crowd, sitting.person)
    return sitting.dice.pick(
        (name, crowd.weigh(name) * (1 if name in usable else 0.03) * (0.4 if command.hidden else 1), command)
        for name, command in REGISTRY.commands.items()
    )


def sign_in(sitting: Sitting) -> None:
    """Asks for a link to the pages, unless the browser has a session."""
    crowd, person = sitting.crowd, sitting.person
    if crowd.browser.find_member_id(person) or person.is_gone:
        return
    if person.platform == "mail":
        sign_in_by_mail(sitting)
    else:
        _follow_link(sitting, sitting.type("web", _choose_channel(sitting, 0.01)))


def sign_in_by_mail(sitting: Sitting) -> Act:
    """Types the own address on the sign-in page, and follows the link in the latest email."""
    _send_sign_in_form(sitting, "mail", sitting.person.mail)
    sitting.crowd.world.rest()
    mails = sitting.crowd.browser.list_mails(sitting.person)
    return _follow_link(sitting, sitting.read(_choose_message(sitting, mails[-1:])))


def sign_in_by_code(sitting: Sitting, code: str) -> Act:
    return _send_sign_in_form(sitting, "code", code)


def _send_sign_in_form(sitting: Sitting, name: str, value: str) -> Act:
    page = sitting.open("/sign-in")
    form = next((one for one in page.screen.offers if [box.name for box in one.boxes] == [name]), None)
    return sitting.take(page, form, {name: value}) if form else page


def _follow_link(sitting: Sitting, asked: Act) -> Act:
    link = sitting.dice.pick(("link", 1, one) for one in asked.screen.offers if "sign-in?code" in one.command)
    opened = sitting.take(asked, link)
    return sitting.take(
        opened,
        sitting.dice.pick(("button", 1, one) for one in opened.screen.offers if one.style == "primary"),
    )


def read_news(sitting: Sitting) -> Act:
    """Goes through the latest private messages, and begins with one that asks for something new."""
    crowd = sitting.crowd
    inbox = list_inbox(sitting)
    unread = [(look(), look) for look in inbox[crowd.unread[sitting.person] :][-10:]]
    crowd.unread[sitting.person] = len(inbox)
    while True:
        chosen = sitting.dice.pick(
            (screen.title, 0.1 + max((crowd.weigh(one.command) for one in screen.offers), default=0) ** 2, at)
            for at, (screen, _) in enumerate(unread)
        )
        act = sitting.read(unread.pop(chosen)[1])
        if not sitting.dice.happens(0.6 if unread else 0):
            return act
        sitting.go_on(act)


def read_channel(sitting: Sitting) -> Act:
    return sitting.read(_choose_message(sitting, _list_shared(sitting)[-6:]))


def scroll_back(sitting: Sitting) -> Act:
    looks = [*list_inbox(sitting)[-40:], *_list_shared(sitting)[-40:]]
    return sitting.read(_choose_message(sitting, sitting.dice.sample(looks, min(len(looks), 20))))


def return_to_answer(sitting: Sitting) -> Act:
    """Turns to an earlier answer, or to a page that is still open."""
    own = [act for act in sitting.crowd.acts[-400:] if act.person is sitting.person and act.verb != "reads"]
    return sitting.dice.pick((act.screen.title, min(len(act.screen.offers), 3), act) for act in own[-25:])


def look_at_home(sitting: Sitting) -> Act:
    return (
        browse(sitting)
        if sitting.person.platform == "mail"
        else sitting.type("", _choose_channel(sitting, 0.2))
    )


def attend_meeting(sitting: Sitting) -> Act:
    if sitting.dice.happens(1 if sitting.person.platform == "mail" else 0.4):
        sign_in(sitting)
        return sitting.open("/meetings")
    return sitting.type("meeting", _choose_channel(sitting, 0.1))


def browse(sitting: Sitting) -> Act:
    sign_in(sitting)
    return sitting.open("/chat")


def open_bookmark(sitting: Sitting) -> Act:
    """Opens any page, with a small number or a group in its address. Streams of events never end."""
    routes = [one for one in list_routes(sitting.crowd.world.web) if "GET" in one.methods]
    route = sitting.dice.pick((one.path, not one.path.endswith("/events"), one) for one in routes)
    if sitting.dice.happens(0.8):
        sign_in(sitting)
    values = {"slug": sitting.dice.choice(sitting.crowd.list_groups(sitting.person))}
    numbers = {name: sitting.dice.choice((1, 1, 2, 3, 5)) for name in route.param_convertors}
    return sitting.open(route.path_format.format(**numbers | values))


def type_command(sitting: Sitting) -> Act:
    return _type(sitting, _choose_command(sitting))


def type_noun_and_verb(sitting: Sitting) -> Act:
    noun = sitting.dice.choice([*NOUNS])
    verb = sitting.dice.choice([*Verb])
    if sitting.person.platform == "mail":
        sign_in(sitting)
    return sitting.type(f"{noun} {verb}", _choose_channel(sitting, 0.3))


def _type(sitting: Sitting, command: Command, thing: str = "") -> Act:
    """Types all of a command, or only so much that its form opens."""
    line = sitting.writer.write_command(command) if sitting.dice.happens(0.6) else f"{command.name} {thing}"
    if sitting.person.platform == "mail":
        sign_in(sitting)
    return sitting.type(line.strip(), _choose_channel(sitting, 0.2))


def take_up_news(crowd: Crowd, dice: Dice) -> None:
    """Something has happened to a thing, and several people try the commands that take such a thing."""
    events = crowd.world.query("SELECT kind, subject FROM events ORDER BY id DESC LIMIT 40")
    topics = {(kind, *_name_thing(crowd, key)) for kind, key in events}
    kind, param, thing = dice.pick(
        (f"{topic[0]} {topic[2]}", bool(_list_taking(topic[1])) / (1 + crowd.tried[topic[0], ""]) ** 2, topic)
        for topic in sorted(topics)
    )
    crowd.tried[kind, ""] += 1
    people = [person for person in crowd.people if not person.is_gone]
    for _ in range(4):
        person = dice.pick((one.name, crowd.weigh_person(one), one) for one in people)
        usable = _list_usable(crowd, person)
        command = dice.pick(
            (one.name, (one.name in usable) * crowd.weigh(one.name) / (1 + crowd.tried[kind, one.name]), one)
            for one in _list_taking(param)
        )
        crowd.tried[kind, command.name] += 1
        sitting = Sitting(crowd, person, dice, {param: thing})
        sitting.go_on(_type(sitting, command, thing if command.params[0].name == param else ""))


@cache
def _list_taking(param: str) -> list[Command]:
    return [one for one in REGISTRY.commands.values() if param in (param.name for param in one.params)]


def _name_thing(crowd: Crowd, key: str) -> tuple[str, str]:
    """The parameter that takes the subject of an event, and what people type for it."""
    kind, number = split_key(key)
    param, names = _NAMED.get(kind, (kind, ""))
    rows = crowd.world.query(f"SELECT {names} WHERE id = ?", number) if names else ()
    return param, rows[0][0] if rows else number


def write_sentence(sitting: Sitting) -> Act:
    return sitting.type(sitting.writer.write_sentence(), _choose_channel(sitting, 0.1), is_command=False)


def write_news(sitting: Sitting) -> Act:
    return sitting.type(sitting.writer.write(NEWS), _choose_channel(sitting, 0.3), is_command=False)


def share_file(sitting: Sitting) -> Act:
    """Sends a file with news, with a command that takes files, or without words."""
    usable = _list_usable(sitting.crowd, sitting.person)
    commands = [one for one in REGISTRY.commands.values() if one.takes_files and one.name in usable]
    lines = [sitting.writer.write_command(one) for one in commands if not one.hidden]
    line = sitting.dice.choice(["", sitting.writer.write(NEWS), *lines])
    return sitting.share(line, sitting.dice.choice(("pdf", "pdf", "png", "mp4")))


def ask_question(sitting: Sitting) -> Act:
    line = sitting.writer.write_command(_choose_command(sitting)).rstrip(".?")
    return sitting.type(f"{line[0].upper()}{line[1:]}?", _choose_channel(sitting, 0.01), is_command=False)


def answer_in_thread(sitting: Sitting) -> Act:
    looks = [*_list_shared(sitting)[-6:], *list_inbox(sitting)[-1:]]
    read = sitting.read(_choose_message(sitting, looks))
    if read.screen.answer is None:
        raise NoChoice
    labels = [offer.label for offer in read.screen.offers]
    line = sitting.dice.choice([*labels[:1], *(sitting.writer.write(TEXTS) for _ in range(3))])
    return sitting.act("answers", line, lambda: read.screen.answer(line))


def use_menu(sitting: Sitting) -> Act:
    """Writes to colleagues, and chooses an action of Plenary in that message's menu."""
    line, channel = sitting.writer.write(TEXTS[:2]), CHANNELS[0]
    return sitting.act(
        "uses the menu of", line, lambda: sitting.crowd.chat.use_menu(sitting.person, line, channel)
    )


def change_own_message(sitting: Sitting) -> Act:
    line = sitting.writer.write(NEWS) if sitting.dice.happens(0.5) else None
    verb = "changes the last message to" if line else "deletes"
    return sitting.act(
        verb, line or "the last message", lambda: sitting.crowd.chat.rewrite(sitting.person, line)
    )


def list_beginnings(sitting: Sitting, *, is_meeting: bool) -> Iterator[tuple[float, Begin]]:
    """The ways in which a sitting can begin, each with its weight."""
    person = sitting.person
    yield 2, browse
    yield 3, open_bookmark
    if person.is_gone:
        return
    yield 25 * is_meeting, attend_meeting
    yield 45 * (len(list_inbox(sitting)) > sitting.crowd.unread[person]), read_news
    yield 4, look_at_home
    yield 2, scroll_back
    yield 3, return_to_answer
    yield 30, type_command
    yield 4, type_noun_and_verb
    yield 3, write_sentence
    yield 3, write_news
    yield 2, ask_question
    if person.platform != "mail":
        yield 7, read_channel
        yield 4, answer_in_thread
        yield 2, change_own_message
        yield 1, use_menu
        yield 6, share_file
