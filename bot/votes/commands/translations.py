"""The command to translate a vote's question and options before it opens.

`rule.question` and each option's `names` are (language, text) pairs. The first pair is the original.
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.params import find_language, list_language_options
from bot.commands.registry import Router
from bot.domain.community import Names
from bot.domain.keys import Key
from bot.domain.policy import Action
from bot.domain.profiles import Kind
from bot.domain.refusal import Refusal, phrase
from bot.domain.votes.drafts import MAX_OPTION_LENGTH
from bot.domain.votes.rights import DRAFT_ACTION_BY_BODY, DRAFT_VOTE_ACTIONS
from bot.domain.votes.rule import Option, Rule
from bot.domain.votes.votes import UNOPENED_STATES, Vote
from bot.requests import Reply
from bot.views import Form, Text
from bot.votes import question_params
from bot.votes.cards import questions
from bot.votes.commands import motions
from bot.votes.draft_buttons import offer_opening
from bot.votes.lookup import (
    authorise_vote,
    is_private_draft,
    is_vote_visible,
    require_visible_vote,
    require_vote,
)
from bot.votes.options import read_option_names

router = Router()


def _get_original_language(vote: Vote) -> str:
    language, _text = vote.rule.question[0]
    return language


def _list_other_languages(ctx: Context) -> list[tuple[str, str]]:
    """Returns the community's languages, without the draft's own if the request names a draft."""
    original_language = _get_original_language(_find_translatable(ctx)) if ctx.text("vote") else ""
    return [(code, name) for code, name in list_language_options(ctx) if code != original_language]


def _read_translation(ctx: Context) -> StoredValues:
    vote = _find_translatable(ctx)
    language = _read_language(ctx, vote)
    values = {"question": dict(vote.rule.question).get(language, "")}
    if _has_own_options(vote.rule):
        option_names = [dict(option.names).get(language, "") for option in vote.rule.options]
        values["options"] = "\n".join(option_names).strip()
    return StoredValues(values)


def _build_translation_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form. Once the draft and the language are known, its title names the language.

    It then asks for options only if the draft has options of its own.
    """
    has_vote = bool(ctx.text("vote"))
    has_language = bool(ctx.text("language"))
    if not has_vote and not has_language:  # ask for the draft first, because the languages depend on it
        other_params = tuple(param for param in ctx.command.params if param.name != "language")
        return build_form(ctx, replace(ctx.command, params=other_params), values)
    if not has_vote or not has_language:
        return build_form(ctx, ctx.command, values)
    vote = _find_translatable(ctx)
    language = ctx.l10n.name("language", _read_language(ctx, vote))
    params = (param for param in ctx.command.params if param.name != "options" or _has_own_options(vote.rule))
    command = replace(ctx.command, params=tuple(replace(param, optional=False) for param in params))
    title = ctx.l10n.words("Translate into {language}", language=language)
    return replace(build_form(ctx, command, values), title=title)


def _find_translatable(ctx: Context) -> Vote:
    vote = require_vote(ctx)
    authorise_vote(ctx, DRAFT_ACTION_BY_BODY, vote)
    # `require_visible_vote` refuses a draft that the sender may not change. Secretaries skip that check, so
    # that they can translate such drafts too. They do not skip it for a private draft, which only the member
    # who proposed it can see.
    if is_private_draft(ctx.tx, vote) or not ctx.is_allowed(Action.ADMINISTER):
        require_visible_vote(ctx)
    if vote.state not in UNOPENED_STATES:
        raise Refusal("Vote {number} is no longer a draft, so its text cannot be changed.", number=vote.id)
    return vote


def _require_translatable(ctx: Context) -> None:
    vote = _find_translatable(ctx)
    if ctx.text("language"):
        _read_language(ctx, vote)  # refuses an unsuitable language


@router.command(
    "translate",
    *DRAFT_VOTE_ACTIONS,
    summary="Add a translation of a draft vote’s question",
    example="translate 12 fr “Adopter le vocabulaire commun ?”",
    params=(
        # The form asks for these two `key` parameters first, and then carries them as hidden fields.
        replace(motions.DRAFT_PARAM, key=True),
        Param("language", Takes.WORD, "Language", options=_list_other_languages, key=True),
        Param("question", Takes.LINE, "Question"),
        Param(
            "options",
            Takes.LINES,
            "Options",
            optional=True,
            hint="One per line, in the same order as the original",
        ),
    ),
    title="Translate a draft",
    submit="Save translation",
    stored=_read_translation,
    form=_build_translation_form,
    requires=_require_translatable,
)
def translate(ctx: Context) -> Reply:
    """Adds or replaces a translation. If the texts differ, the original applies.

    The vote's verification code, `rule.code()`, is a short hash of the rule, so it covers all languages.
    """
    vote = require_vote(ctx)
    rule = _translate_rule(ctx, vote.rule, _read_language(ctx, vote))
    ctx.tx.votes.set_rule(vote.id, rule)
    ctx.log("motion-translated", Key.VOTE.of(vote.id), code=rule.code())
    question_lines = (
        Text(questions.describe_question(rule, ctx.localizers(language)), language)
        for language, _ in rule.question
    )
    return ctx.done(
        "Translated",
        *question_lines,
        ctx.muted(
            "If a translation differs from the original, the original text applies. "
            "The vote’s verification code covers all language versions."
        ),
        ctx.button("Details", "vote", str(vote.id)) if is_vote_visible(ctx, vote) else None,
        offer_opening(ctx.tx, ctx.actor, vote, ctx.l10n),
    )


def _has_own_options(rule: Rule) -> bool:
    """Whether the vote has options that its author wrote, unlike the fixed ones of a yes/no vote."""
    return rule.kind is not Kind.MOTION and bool(rule.options)


def _read_language(ctx: Context, vote: Vote) -> str:
    """Returns the code of the target language. Refuses the original's, and one that the community lacks."""
    original_language = _get_original_language(vote)
    other_languages = [code for code in ctx.tx.community.languages if code != original_language]
    language = find_language(ctx, ctx.text("language"))
    if language in other_languages:
        return language
    raise Refusal(
        "This draft cannot be translated into “{language}”.",
        language=ctx.text("language"),
        remedy=phrase("Choose one of: {codes}.", codes=", ".join(other_languages) or "—"),
    )


def _translate_rule(ctx: Context, rule: Rule, language: str) -> Rule:
    question = _set_text(rule.question, language, question_params.check_question(ctx))
    option_names = read_option_names(ctx)
    if not _has_own_options(rule):
        return replace(rule, question=question)
    if len(option_names) != len(rule.options) or any(len(name) > MAX_OPTION_LENGTH for name in option_names):
        raise Refusal(
            "Translate all {number} options in the same order, using no more than {limit} "
            "characters for each.",
            number=len(rule.options),
            limit=MAX_OPTION_LENGTH,
            remedy=(
                "Put the options in quotation marks after the question, or enter one per line in the form."
            ),
        )
    options = (
        Option(option.key, _set_text(option.names, language, name))
        for option, name in zip(rule.options, option_names, strict=True)
    )
    return replace(rule, question=question, options=tuple(options))


def _set_text(texts: Names, language: str, text: str) -> Names:
    """Returns the texts with this language's text added or replaced."""
    other_texts = [(code, other_text) for code, other_text in texts if code != language]
    return (*other_texts, (language, text))
