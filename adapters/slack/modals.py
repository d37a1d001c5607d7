"""Forms and cards as Slack's modals and Home tabs."""

from __future__ import annotations

import json
import secrets
from dataclasses import replace
from typing import assert_never

from adapters.chat import ranking
from adapters.chat.form_values import build_hidden_fields
from adapters.slack.button_data import ACTION, ModalData, fits_modal, write_modal_data
from adapters.slack.buttons import render_actions
from adapters.slack.inputs import is_cut, is_offered, list_rare, predict_untouched, render_inputs
from adapters.slack.pickers import write_missing_errors
from adapters.slack.pictures import drop_picture
from adapters.slack.render import render_blocks
from adapters.slack.shortening import VIEW, Room
from adapters.slack.spans import Json, Place, render_plain
from bot.views import Actions, Button, Card, Form, Style, View

LONGEST_TITLE = 24
MOST_JSON = 240_000  # characters of blocks; Slack accepts 250 KB per view


def render_home(view: View, place: Place) -> Json:
    """A person's Home tab. A form becomes a button that opens it."""
    card = view if isinstance(view, Card) else build_opener_card(view, place)
    return {"type": "home", "blocks": render_blocks(card.title, card.body, card.language, place, VIEW)}


def render_modal(view: View, place: Place, channel: str, step: str = "") -> Json:
    """A modal. `channel` is the conversation in which it was opened, or "" for a private one."""
    match view:
        case Card():
            blocks = render_blocks(view.title, view.body, view.language, place, VIEW)
            return _render_modal(view, blocks, place, ModalData(channel=channel, step=step))
        case Form():
            modal = _render_form(view, place, ModalData(view.command, channel=channel, step=step))
            l10n = place.localizers(view.language)
            return modal or render_modal(ranking.render_form_too_long(view, l10n, "Slack"), place, channel)
        case _:
            assert_never(view)


def _render_form(form: Form, place: Place, data: ModalData) -> Json | None:
    """The modal of a form; None if Slack could not show or carry all of it."""
    l10n = place.localizers(form.language)
    inputs = render_inputs(form, l10n) + render_actions(Actions(form.others), place, f"{ACTION}:others")
    room = Room(VIEW.blocks - len(inputs), VIEW.characters)
    blocks = render_blocks(form.title, form.intro, form.language, place, room) + inputs
    loses_text = any(is_cut(field, l10n) for field in form.inputs)
    if loses_text or (ranking.needs_all_options(form) and not _is_whole(form, blocks)):
        return None
    carried = build_hidden_fields(form, lambda field: predict_untouched(field, l10n))
    carried |= {field.name: "" for field in list_rare(form, l10n)}
    data = replace(data, args=carried, needed=write_missing_errors(form.inputs, l10n))
    # *More* sends a form's blocks back to Slack, and could not replace a picture that Slack then refuses.
    return drop_picture(_render_modal(form, blocks, place, data)) if fits_modal(data) else None


def renew_inputs(modal: Json) -> Json:
    """The modal with new ids for its inputs. With the old ones, Slack would keep what they contained."""
    mark = secrets.token_hex(2)
    blocks = [
        block | {"block_id": f"{block['block_id']}~{mark}"} if block["type"] == "input" else block
        for block in modal["blocks"]
    ]
    return modal | {"blocks": blocks}


def _render_modal(view: View, blocks: list[Json], place: Place, data: ModalData) -> Json:
    submit = {"submit": render_plain(view.submit, LONGEST_TITLE)} if isinstance(view, Form) else {}
    title = " ".join(view.title.split())
    if len(title) <= LONGEST_TITLE and len(blocks) > 1:
        blocks = blocks[1:]  # the modal already has this title
    elif isinstance(view, Card):
        title = "Plenary"  # an answer is not shown twice, once cut off
    return {
        "type": "modal",
        "title": render_plain(title, LONGEST_TITLE),
        "callback_id": f"{ACTION}:{data.command}",
        "close": render_plain(place.localizers(view.language).words("Close"), LONGEST_TITLE),
        "private_metadata": write_modal_data(data),
        "blocks": blocks,
        **submit,
    }


def build_opener_card(form: Form, place: Place, command: str = "", args: tuple[str, ...] = ()) -> Card:
    """A card that replaces a form if no modal can be opened. A press on its button may open one."""
    label = place.localizers(form.language).words("Open form")
    button = Button(label, command, args, Style.PRIMARY)
    return Card(form.title, (*form.intro, Actions((button,))), form.language, is_step=True)


def _is_whole(form: Form, blocks: list[Json]) -> bool:
    """Whether Slack accepts the form with all its options."""
    fits = len(blocks) <= VIEW.blocks and len(json.dumps(blocks)) <= MOST_JSON
    return fits and all(map(is_offered, form.inputs))
