"""Finds decisions, votes, outputs, updates, calls and published minutes by their words."""

from __future__ import annotations

from urllib.parse import urlencode

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.meetings.search import SearchCriteria
from bot.domain.policy import Action
from bot.domain.titled_links import replace_links_with_titles
from bot.home.cards.search import Hit, list_hits, read_search
from bot.requests import Reply
from bot.views import Element, Link, Style, plain

router = Router()


BEST = 5
LONGEST, LONGEST_IN_LINK = 40, 200
"""Longest search text in the answer and in a link, in code points."""


@router.command(
    "find",
    Action.SEE,
    effect=Effect.READS,
    summary="Search decisions, votes and updates by keyword",
    example="find portfolio",
    params=(
        Param("text", Takes.TEXT, "Search for", hint="You can type just the first few letters of a word."),
    ),
    title="Search",
    submit="Search",
)
def find(ctx: Context) -> Reply:
    typed = replace_links_with_titles(ctx.request.args.source) or ctx.text(
        "text"
    )  # as typed, with quotation marks
    short_text = ctx.l10n.excerpt(ctx.text("text"), LONGEST)
    wanted = read_search(ctx.tx, typed, ctx.localizers)
    count = ctx.tx.archive.count(wanted)
    if not count and (fewer := _drop_terms(ctx, wanted)):
        wanted = fewer
        count = ctx.tx.archive.count(wanted)
        typed = " ".join(word for term in wanted.terms for word in term.words)
        short_text = ctx.l10n.excerpt(typed, LONGEST)
    if not count:
        return ctx.show(
            ctx.l10n.words("No results for “{text}”", text=short_text),
            ctx.l10n.text("Try fewer words, or just the first few letters of a word."),
            ctx.button("Decisions", "decisions"),
        )
    pieces = ctx.tx.archive.find(wanted, BEST)
    lines = [
        line
        for hit in list_hits(ctx.tx, pieces, ctx.l10n, ctx.url, wanted.terms)
        for line in _render_hit(ctx, hit)
    ]
    page_link = Link(
        ctx.l10n.words("See all on one page"),
        f"{ctx.url}/decisions?{urlencode({'q': typed[:LONGEST_IN_LINK]})}",
    )
    title = ctx.l10n.count_words(
        "{count} result for “{text}”", "{count} results for “{text}”", count, text=short_text
    )
    return ctx.show(title, *lines, ctx.l10n.paragraph(page_link))


def _drop_terms(ctx: Context, wanted: SearchCriteria) -> SearchCriteria | None:
    """A search with two of the words, or half of them, that finds something.

    Words that occur nowhere go first, and then the earliest, because a question names its subject last.
    """
    if len(wanted.terms) < 2 or not all(term.is_prefix for term in wanted.terms):
        return None
    terms = tuple(term for term in wanted.terms if ctx.tx.archive.find(SearchCriteria((term,)), 1))
    while len(terms) >= min(2, len(wanted.terms) / 2):
        if ctx.tx.archive.find(SearchCriteria(terms), 1):
            return SearchCriteria(terms)
        terms = terms[1:]
    return None


def _render_hit(ctx: Context, hit: Hit) -> tuple[Element, ...]:
    at = ctx.l10n.say("{at}", at=hit.at)
    return (
        ctx.l10n.paragraph(Link(plain(hit.says), f"{ctx.url}{hit.path}", is_quote=True)),
        ctx.l10n.paragraph(f"{hit.name}, {hit.whose}, ", *at, ". ", *hit.stands, style=Style.MUTED),
    )
