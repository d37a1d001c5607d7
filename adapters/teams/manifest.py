"""Builds the app package that administrators upload to Teams."""

from __future__ import annotations

import io
import json
import zipfile
from importlib.resources import files
from typing import Any
from urllib.parse import urlsplit
from uuid import UUID

from adapters.text.catalogues import SOURCE, languages, load_speeches
from bot.phrases import Speech, marked

FILES = ("manifest.json", "color.png", "outline.png")
TEXTS = {
    "name.full": marked("Plenary: working groups, updates and votes"),
    "description.short": marked("Working groups, updates and votes of a community of organisations"),
    "description.full": marked(
        "Join the working groups of your community, post updates and vote, together with members who use "
        "Slack or only a browser. One list of voters, one deadline, one result. Write help to begin."
    ),
}
"""What the manifest says of us, by its keys."""
MENU = marked("Post as update"), marked("Share this message as news of your group")
"""The texts of the message extension that no command has."""
_SCHEMA = "https://developer.microsoft.com/json-schemas/teams/v1.25/MicrosoftTeams.Localization.schema.json"
EPOCH = (1980, 1, 1, 0, 0, 0)  # the earliest a zip can name: the same package for the same answers


def write_package(url: str, app_id: str) -> bytes:
    """Builds the zip archive. The same `url` (with https) and `app_id` always give the same bytes.

    Raises ValueError if Teams would refuse one of them.
    """
    contents = {name: (files("manifest") / "teams" / name).read_bytes() for name in FILES}
    manifest = _fill_template(contents["manifest.json"], url, app_id)
    contents["manifest.json"] = _write_json(manifest)
    for language in manifest["localizationInfo"]["additionalLanguages"]:
        speech = load_speeches()(language["languageTag"])
        contents[language["file"]] = _write_json(_translate(manifest, speech))
    archive = io.BytesIO()
    # Not compressed, because the result would depend on the compressor's version.
    with zipfile.ZipFile(archive, "w", zipfile.ZIP_STORED) as package:
        for name, content in contents.items():
            package.writestr(zipfile.ZipInfo(name, EPOCH), content)
    return archive.getvalue()


def _fill_template(template: bytes, url: str, app_id: str) -> dict[str, Any]:
    address = urlsplit(url)
    if address.scheme != "https" or not address.hostname:
        raise ValueError("Teams needs an https address: set PLENARY_URL to where members reach the board")
    try:
        app = str(UUID(app_id))
    except ValueError as error:
        raise ValueError(
            "MICROSOFT_APP_ID must be the id of a registered app, such as 1b4e28ba-2fa1-…"
        ) from error
    manifest: dict[str, Any] = json.loads(template)
    manifest["id"] = manifest["webApplicationInfo"]["id"] = app
    manifest["bots"][0]["botId"] = manifest["composeExtensions"][0]["botId"] = app
    manifest["validDomains"] = [address.hostname]
    pages = {"websiteUrl": "/", "privacyUrl": "/privacy", "termsOfUseUrl": "/privacy#terms"}
    manifest["developer"].update({name: url.rstrip("/") + page for name, page in pages.items()})
    manifest["localizationInfo"] = {
        "defaultLanguageTag": SOURCE,
        "additionalLanguages": [
            {"languageTag": language, "file": f"{language}.json"}
            for language in languages()
            if language != SOURCE
        ],
    }
    return manifest


def _translate(manifest: dict[str, Any], speech: Speech) -> dict[str, str]:
    """Returns the manifest's texts in another language."""
    texts = {"$schema": _SCHEMA, "name.short": manifest["name"]["short"]}
    texts |= {key: speech.words(TEXTS[key]) for key in TEXTS}
    for i, several in enumerate(manifest["bots"][0]["commandLists"]):
        for j, command in enumerate(several["commands"]):
            place = f"bots[0].commandLists[{i}].commands[{j}]"
            texts[f"{place}.title"] = speech.name("verb", command["title"])
            texts[f"{place}.description"] = speech.words(command["description"])
    for i, command in enumerate(manifest["composeExtensions"][0]["commands"]):
        place = f"composeExtensions[0].commands[{i}]"
        shown = [(place, command)]
        shown += [(f"{place}.parameters[{j}]", one) for j, one in enumerate(command.get("parameters", ()))]
        for key, named in shown:
            texts[f"{key}.title"] = speech.words(named["title"])
            texts[f"{key}.description"] = speech.words(named["description"])
    return texts


def _write_json(tree: dict[str, Any]) -> bytes:
    return json.dumps(tree, indent=2, ensure_ascii=False).encode()
