"""The command `find`: a keyword search in everything that members post and decide, and in the names of files.

`tx.archive` does the searching. Its queries consist of terms, each of which is a word or a quoted phrase.
"""

from urllib.parse import urlencode

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.meetings.search import SearchCriteria, Term
from bot.domain.policy import Action
from bot.domain.titled_links import replace_links_with_titles
from bot.home.cards.search import Hit, admit_files, list_hits, parse_search_query
from bot.requests import Reply
from bot.views import Element, Link, Style, plain

router = Router()


MAX_RESULTS_SHOWN = 5
MAX_QUERY_LENGTH_IN_TITLE, MAX_QUERY_LENGTH_IN_URL = 40, 200
"""Both are in code points."""


@router.command(
    "find",
    Action.SEE,
    effect=Effect.READS,
    summary="Search decisions, votes, updates, replies and file names",
    example="find portfolio",
    params=(
        Param("text", Takes.TEXT, "Search for", hint="You can type just the first few letters of a word."),
    ),
    title="Search",
    submit="Search",
)
def search_archive(ctx: Context) -> Reply:
    """Shows the best results, with a link to all of them. If nothing matches, it tries fewer words."""
    # `args.source` is the text as it was typed, which still has its quotation marks. It is empty if the query
    # comes from a form.
    typed_text = replace_links_with_titles(ctx.request.args.source)
    query_text = typed_text or ctx.text("text")
    short_text = ctx.l10n.excerpt(ctx.text("text"), MAX_QUERY_LENGTH_IN_TITLE)
    query, documents = admit_files(ctx.tx, parse_search_query(ctx.tx, query_text, ctx.localizers), ctx.actor)
    count = ctx.tx.archive.count(query)
    shorter_query = None if count else _find_shorter_query(ctx, query)
    if shorter_query:
        query, documents = admit_files(ctx.tx, shorter_query, ctx.actor)
        count = ctx.tx.archive.count(query)
        query_text = " ".join(word for term in query.terms for word in term.words)
        short_text = ctx.l10n.excerpt(query_text, MAX_QUERY_LENGTH_IN_TITLE)
    if not count:
        return ctx.show(
            ctx.l10n.words("No results for “{text}”", text=short_text),
            ctx.l10n.text("Try fewer words, or just the first few letters of a word."),
            ctx.button("Decisions", "decisions"),
        )
    matches = ctx.tx.archive.find(query, MAX_RESULTS_SHOWN)
    hits = list_hits(ctx.tx, matches, ctx.l10n, ctx.url, query.terms, documents=documents)
    lines = [line for hit in hits for line in _render_hit(ctx, hit)]
    page_link = Link(
        ctx.l10n.words("See all on one page"),
        f"{ctx.url}/decisions?{urlencode({'q': query_text[:MAX_QUERY_LENGTH_IN_URL]})}",
    )
    title = ctx.l10n.count_words(
        "{count} result for “{text}”", "{count} results for “{text}”", count, text=short_text
    )
    return ctx.show(title, *lines, ctx.l10n.paragraph(page_link))


def _find_shorter_query(ctx: Context, query: SearchCriteria) -> SearchCriteria | None:
    """Returns a query with fewer terms that finds something, or None.

    It keeps at least two terms, but one is enough if the query has only two. Terms that occur nowhere are
    dropped first, and then the earliest ones, because a question names its subject last.
    """
    # A query with a quoted phrase, for which `is_prefix` is False, is never shortened.
    if len(query.terms) < 2 or not all(term.is_prefix for term in query.terms):
        return None
    terms = tuple(term for term in query.terms if _finds_anything(ctx, (term,)))
    min_term_count = min(2, len(query.terms) / 2)
    while len(terms) >= min_term_count:
        if _finds_anything(ctx, terms):
            return SearchCriteria(terms)
        terms = terms[1:]
    return None


def _finds_anything(ctx: Context, terms: tuple[Term, ...]) -> bool:
    criteria, _ = admit_files(ctx.tx, SearchCriteria(terms), ctx.actor)
    return bool(ctx.tx.archive.find(criteria, limit=1))


def _render_hit(ctx: Context, hit: Hit) -> tuple[Element, ...]:
    """Renders one result: an excerpt as a link, and a line with its name, origin, date and status."""
    # The placeholder alone formats the date for the reader.
    date_spans = ctx.l10n.say("{at}", at=hit.at)
    return (
        ctx.l10n.paragraph(Link(plain(hit.excerpt), f"{ctx.url}{hit.path}", is_quote=True)),
        ctx.l10n.paragraph(
            f"{hit.name}, {hit.source_name}, ", *date_spans, ". ", *hit.status, style=Style.MUTED
        ),
    )
