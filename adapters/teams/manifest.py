"""Builds the app package that administrators upload to Teams."""

from __future__ import annotations

import json
from datetime import UTC, datetime
from importlib.resources import files
from io import BytesIO
from typing import Any
from urllib.parse import urlsplit
from uuid import UUID
from zipfile import ZIP_STORED, ZipFile

from adapters.files import write_zip
from adapters.teams import NAME
from adapters.text.catalogues import SOURCE_LANGUAGE, list_shipped_languages, load_localizers
from bot.phrases import Localizer, gettext_noop

FILES = ("manifest.json", "color.png", "outline.png")
TEXTS = {
    "name.full": gettext_noop("Plenary: working groups, updates and votes"),
    "description.short": gettext_noop("Working groups, updates and votes for your community"),
    "description.full": gettext_noop(
        "Join your community’s working groups, post updates and vote, together with members who use Slack "
        "or just a browser. Everyone shares the same voter list, deadline and result. "
        "Type help to get started."
    ),
}
"""The app's name and descriptions, by their keys in the manifest."""
MENU = (
    gettext_noop("Post as update"),
    gettext_noop("Share this message as an update in your group"),
    gettext_noop("Join a group"),
)
"""The texts of the menus that are no command's summary."""
_SCHEMA = "https://developer.microsoft.com/json-schemas/teams/v{version}/MicrosoftTeams.{kind}.json"
WITH_SLASH_COMMANDS = "1.29"
"""The first version of the manifest that has slash commands."""
READING = ("ChannelMessage.Read.Group", "ChatMessage.Read.Chat")
"""The permissions to receive messages that do not mention us. Nobody can add the app and decline them."""
LONGEST_NAME = 30


def write_package(
    url: str,
    app_id: str,
    name: str = NAME,
    *,
    at: datetime | None = None,
    mentions_only: bool = False,
    slash_commands: bool = False,
) -> bytes:
    """Builds the zip archive. The same arguments always give the same bytes.

    A package that is to replace another needs the time `at` which it is written. Raises ValueError if Teams
    would refuse an argument.
    """
    contents = {file: (files("manifest") / "teams" / file).read_bytes() for file in FILES}
    manifest = _fill_template(contents["manifest.json"], url, app_id, name)
    if at:
        manifest["version"] = _write_version(at)
    if mentions_only:
        permissions = manifest["authorization"]["permissions"]["resourceSpecific"]
        permissions[:] = [permission for permission in permissions if permission["name"] not in READING]
    if slash_commands:
        _add_slash_commands(manifest)
    contents["manifest.json"] = _write_json(manifest)
    for language in manifest["localizationInfo"]["additionalLanguages"]:
        l10n = load_localizers()(language["languageTag"])
        contents[language["file"]] = _write_json(_translate(manifest, l10n))
    # Not compressed, because the result would depend on the compressor's version.
    return write_zip(contents, ZIP_STORED)


def _write_version(at: datetime) -> str:
    """The day since 1970, its minute in UTC, and the millisecond. Each number stays below 65,536.

    Teams only takes an update with a higher version. Settings and options change the content too, and can be
    changed back, so no number that follows from the content would do.
    """
    elapsed = at - datetime(1970, 1, 1, tzinfo=UTC)
    minute, second = divmod(elapsed.seconds, 60)
    return f"{elapsed.days}.{minute}.{second * 1000 + elapsed.microseconds // 1000}"


def describe_permissions(package: bytes) -> str:
    """Tells the operator which permissions a package asks for."""
    with ZipFile(BytesIO(package)) as archive:
        manifest = json.loads(archive.read("manifest.json"))
    names = (
        permission["name"] for permission in manifest["authorization"]["permissions"]["resourceSpecific"]
    )
    return f"An administrator must allow {', '.join(names)}."


def _fill_template(template: bytes, url: str, app_id: str, name: str) -> dict[str, Any]:
    address = urlsplit(url)
    if address.scheme != "https" or not address.hostname:
        raise ValueError("Teams needs an https URL: set PLENARY_URL to the URL that members use")
    try:
        app = str(UUID(app_id))
    except ValueError as error:
        raise ValueError(
            "MICROSOFT_APP_ID must be the ID of a registered app, such as 1b4e28ba-2fa1-…"
        ) from error
    if not 0 < len(name) <= LONGEST_NAME:
        raise ValueError(f"MICROSOFT_APP_NAME can have at most {LONGEST_NAME} characters")
    manifest: dict[str, Any] = json.loads(template)
    manifest["name"] = {"short": name, "full": TEXTS["name.full"].replace(NAME, name)}
    manifest["id"] = manifest["webApplicationInfo"]["id"] = app
    manifest["bots"][0]["botId"] = manifest["composeExtensions"][0]["botId"] = app
    manifest["validDomains"] = [address.hostname]
    pages = {"websiteUrl": "/", "privacyUrl": "/privacy", "termsOfUseUrl": "/privacy#terms"}
    manifest["developer"].update({key: url.rstrip("/") + page for key, page in pages.items()})
    manifest["localizationInfo"] = {
        "defaultLanguageTag": SOURCE_LANGUAGE,
        "additionalLanguages": [
            {"languageTag": language, "file": f"{language}.json"}
            for language in list_shipped_languages()
            if language != SOURCE_LANGUAGE
        ],
    }
    return manifest


def _add_slash_commands(manifest: dict[str, Any]) -> None:
    """Offers the menu after a slash too. Only Plenary then sees what is typed."""
    manifest["$schema"] = _SCHEMA.format(version=WITH_SLASH_COMMANDS, kind="schema")
    manifest["manifestVersion"] = WITH_SLASH_COMMANDS
    (bot,) = manifest["bots"]
    bot["supportsTargetedMessages"] = True
    for menu in bot["commandLists"]:
        menu["triggers"] = ["mention", "slash"]


def _translate(manifest: dict[str, Any], l10n: Localizer) -> dict[str, str]:
    """Returns the manifest's texts in another language."""
    schema = _SCHEMA.format(version=manifest["manifestVersion"], kind="Localization.schema")
    texts = {"$schema": schema, "name.short": manifest["name"]["short"]}
    texts |= {key: l10n.words(TEXTS[key]) for key in TEXTS}
    texts["name.full"] = texts["name.full"].replace(NAME, texts["name.short"])
    for i, menu in enumerate(manifest["bots"][0]["commandLists"]):
        for j, command in enumerate(menu["commands"]):
            place = f"bots[0].commandLists[{i}].commands[{j}]"
            texts[f"{place}.title"] = l10n.name("verb", command["title"])
            texts[f"{place}.description"] = l10n.words(command["description"])
    for i, command in enumerate(manifest["composeExtensions"][0]["commands"]):
        place = f"composeExtensions[0].commands[{i}]"
        parameters = {
            f"{place}.parameters[{j}]": field for j, field in enumerate(command.get("parameters", ()))
        }
        for key, named in {place: command, **parameters}.items():
            texts[f"{key}.title"] = l10n.words(named["title"])
            texts[f"{key}.description"] = l10n.words(named["description"])
    return texts


def _write_json(tree: dict[str, Any]) -> bytes:
    return json.dumps(tree, indent=2, ensure_ascii=False).encode()
