# ruff: noqa
# mypy: ignore-errors
"""Temporary: builds classes from the old declarations, until each kind is a class."""

from typing import Any
from bot.domain.policy import Action
from bot.domain.prompts.prompts import Prompt
from bot.notifications.notification import Notification
from bot.notifications.options import *
from bot.notifications.reminder import Reminder as Base


def _make(base, name, card, o):
    def p(self, ctx):
        return Prompt(ctx.key, name, self.subject_id, ctx.due_at, ctx.deadline, self.unit, ctx.reader.id)

    def bare(self, deadline=None):
        return Prompt("", name, self.subject_id, deadline, deadline, self.unit)

    def adapt(f):
        return lambda self, ctx: f(ctx.tx, p(self, ctx), ctx.reader, ctx.l10n, ctx.url)

    g = o.get
    d = {"name": name, "__annotations__": {"subject_id": "int", "unit": "str"}, "__module__": __name__}
    d["asks_reader"] = property(lambda self: self.unit == "asked")
    if card:
        d["render"] = adapt(card)
    if g("without_mail"):
        d["render"] = lambda self, ctx: adapt(card if ctx.has_mail_server else o["without_mail"])(self, ctx)
    for old, new in (("afterwards", "render_expired"), ("for_invited", "render_for_invited")):
        if g(old):
            d[new] = adapt(o[old])
    if callable(g("topic")):
        d["name_topic"] = lambda self, ctx: o["topic"](ctx.tx, p(self, ctx), ctx.l10n)
    elif g("topic"):
        d["topic"] = o["topic"]
    if callable(g("why")):
        d["explain"] = lambda self, ctx: o["why"](ctx.tx, p(self, ctx), ctx.reader, ctx.l10n)
    elif g("why"):
        d["reason"] = o["why"]
    if g("by_mail"):
        d["adapt_for_mail"] = lambda self, ctx, c: o["by_mail"](
            ctx.tx, p(self, ctx), ctx.reader, c, ctx.l10n, ctx.url
        )
    if g("calendar"):
        d["list_events"] = lambda self, ctx: o["calendar"](ctx.tx, p(self, ctx), ctx.l10n, ctx.url)
    if g("writer"):
        d["find_writer"] = lambda self, tx: o["writer"](tx, bare(self))
    if g("due"):
        d["find_due_time"] = lambda self, tx, deadline: o["due"](tx, bare(self, deadline))
    for old, new in (
        ("channels", "list_channel_groups"),
        ("awake", "list_awake"),
        ("deadlines", "deadlines"),
        ("can_nudge", "can_nudge"),
        ("channel_key", "build_channel_key"),
        ("belongs_to", "belongs_to"),
    ):
        if g(old):
            d[new] = staticmethod(o[old])
    if g("readers"):
        d["recipients"] = staticmethod(lambda c: o["readers"](c.tx, c.deadline, c.rule, c.history))
    if g("repeats"):
        d["name_question"] = staticmethod(lambda: o["repeats"].name)
    for same in ("whom", "label", "asks_nothing", "has_start", "opening", "has_secret"):
        if same in o:
            d[same] = o[same]
    d["timing"] = next(
        (
            t
            for flag, t in (
                ("awaited", Timing.URGENT),
                ("punctual", Timing.PUNCTUAL),
                ("comes_alone", Timing.ALONE_IN_WORKING_HOURS),
                ("asks_voter", Timing.VOTE_REQUEST),
                ("collects", Timing.AFTER_CORRECTIONS),
                ("avoids_full_week", Timing.UNLESS_WEEK_IS_FULL),
            )
            if g(flag)
        ),
        Timing.IN_WORKING_HOURS if g("waits", base is Base) else Timing.AT_ONCE,
    )
    away = IfAway.SKIP if g("skips_absent") else IfAway.HOLD if g("waits_for_return") else IfAway.SEND
    d["audience"] = Audience(g("right", Action.SEE), away, g("optional", False), g("skips_browser", False))
    d["redraw"] = (
        Redraw.BUTTONS_ONLY
        if g("is_moment")
        else Redraw.REMOVED_WORDS_ONLY
        if g("looks_back")
        else Redraw.ALWAYS
    )
    d["position"] = (
        Position.FIRST if g("comes_first") else Position.LAST if g("comes_last") else Position.MIDDLE
    )
    d["to_do"] = (
        ToDo.ON_DESK if g("is_on_desk") else ToDo.LISTED if g("is_to_do", base is Base) else ToDo.NOT_LISTED
    )
    return type(name, (base,), d)


def PromptKind(name: str, card: Any = None, **o: Any) -> Any:
    return _make(Notification, name, card, o)


def OldReminder(name: str, card: Any = None, **o: Any) -> Any:
    return _make(Base, name, card, o)


def tell(
    tx: Any, key: Any, kind: Any, subject_id: Any, members: Any, about: Any = "", deadline: Any = None
) -> None:
    kind.load(subject_id, about).send(tx, members, key=key, deadline=deadline)


class _Raw:
    def __init__(self, unit):
        self.unit = unit

    def dump(self):
        return 0, self.unit


def read_heard(prompt: Any) -> Any:
    import json

    return json.loads(prompt.data)


def tell_change(tx: Any, kind: Any, subject_id: Any, *more: Any) -> None:
    from bot.notifications.changes import ChangeNotice

    d = {"name": kind.name, "audience": kind.audience}
    if kind.overrides("render_for_invited"):
        d["render_for_invited"] = lambda self, ctx: None
    type("X", (ChangeNotice,), d).send_change(tx, subject_id, *more)


Raw: Any = _Raw
