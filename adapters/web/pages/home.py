"""A member's home page: their pending votes and duties, their groups' updates, and what is coming up.

Duties are the things that a member has been asked to do, such as signing up for a meeting. Tasks are the
secretariat's to-do list. A panel is the dict that describes an open vote; its "waiting" is true if the reader
still has to vote.

`render_or_default` returns its second argument if building a section fails, so that the rest of the page
still works.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from datetime import timedelta
from functools import partial
from urllib.parse import urlencode

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.text.times import format_relative_time
from adapters.web import unsent_forms
from adapters.web.email_buttons import open_link
from adapters.web.expired_forms import build_unsent_answer
from adapters.web.pages import fewer_mails
from adapters.web.pages.answer import redirect_to_answer
from adapters.web.parts.polls import MAX_LINKED_POLLS, describe_open_polls, list_visible_polls
from adapters.web.parts.posts import MAX_POSTS_PER_PAGE, list_posts, read_before_id
from adapters.web.parts.vote_panel import list_vote_panels, select_pending_votes
from adapters.web.site import Site
from adapters.web.visits import RELATIVE_BASE_URL, Content, Visit
from bot.domain.community import GroupKind
from bot.domain.elections.elections import ElectionState, is_nominating
from bot.domain.expecting import expect
from bot.domain.groups.call_series import keep_next_of_series
from bot.domain.groups.groups import FINAL_GROUP_STATES, Group
from bot.domain.people.people import Member
from bot.domain.votes.quick_polls import QuickPoll
from bot.domain.votes.votes import COUNTED_STATES
from bot.elections.cards.notices import render_nomination_call
from bot.facts.elections import find_voting_group
from bot.facts.meetings import find_own_answer
from bot.facts.page_parts import render_or_default
from bot.facts.people import find_claim
from bot.facts.reports import DECISIVE_RESULTS
from bot.facts.votes import is_challenged, list_group_polls
from bot.groups.cards import call_titles
from bot.groups.cards.call_titles import format_call_title
from bot.groups.cards.joining import render_pending_claim
from bot.meetings.cards.sign_ups import render_participation
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.prompts.cards.tasks import list_secretariat_tasks
from bot.prompts.kinds import ON_DESK_KINDS, QUESTION_KINDS, list_to_dos
from bot.views import Button, Card, Spans, Text, plain
from bot.votes.cards import quick_polls
from bot.votes.cards.questions import describe_question
from bot.votes.cards.results import name_result_badge
from bot.votes.new_votes import list_pollable_groups, may_start_vote

MAX_RESULT_AGE = timedelta(weeks=2)
"""How long the page lists a vote's result."""
MAX_RESULTS = 3
MAX_POLLS = 5
"""How many polls the page shows with their options."""
MAX_CALLS = 2


def routes(site: Site) -> list[Route]:
    return [Route("/chat", partial(_show_home, site))]


async def _show_home(site: Site, request: HttpRequest) -> Response:
    """Shows the home page, unless the request has something else to finish first.

    Links in emails lead here with `?press=`, a button's command and arguments as JSON, or with `?fewer=`,
    which asks for fewer emails. For a member who is signed in, `?fewer=` counts as a button with the command
    `fewer`. A form that this member submitted while signed out is offered again.
    """
    visit = await site.start_visit(request)
    button_value = '["fewer"]' if "fewer" in request.query_params else request.query_params.get("press", "")
    if visit.session is None:
        sign_in_path = f"/sign-in?{urlencode({'press': button_value})}" if button_value else "/sign-in"
        fewer_emails_page = await fewer_mails.answer_fewer_emails_link(site, request, visit)
        return fewer_emails_page or site.redirect(sign_in_path)
    if button_value:
        return await open_link(site, visit, button_value)
    find_form = partial(
        unsent_forms.find_saved_form, site=site, request=request, member_id=expect(visit.member).id
    )
    if unsent_forms.has_saved_form(request) and (saved := await site.read(visit.viewer, find_form)):
        cookie_name, unsent_form = saved
        answer = await site.read(visit.viewer, lambda tx: build_unsent_answer(tx, unsent_form, visit))
        # The form's hidden field "at" identifies the page that showed it.
        response = await redirect_to_answer(site, visit, answer, form_location=unsent_form.get("at", ""))
        response.delete_cookie(cookie_name, path="/")
        return response
    return await site.read_and_render(
        visit, "home.html", lambda tx: build_home(tx, visit, mails=site.can_send_email)
    )


def build_home(tx: Transaction, visit: Visit, *, mails: bool) -> Content:
    """Builds a member's home page. `mails` says whether Plenary can send email."""
    member = expect(visit.member)
    l10n = visit.l10n

    open_votes = list_vote_panels(tx, visit) if visit.is_confirmed else []
    pending_votes = [panel for panel in open_votes if panel["waiting"]]
    tasks = []
    if visit.can_administer:
        tasks = render_or_default(lambda: list_secretariat_tasks(tx, l10n, can_send_email=mails), [])
    duties = _list_duties(tx, member, l10n, has_tasks=bool(tasks))
    sign_up_duty = next(filter(_asks_to_sign_up, duties), None)
    to_do_count = len(pending_votes) + len(duties) + len(tasks)

    asker = visit.find_asker(tx)
    # An unconfirmed member may be waiting for confirmation that they work for their organisation.
    claim = None if visit.is_confirmed else find_claim(tx, member)
    claim_notice = render_pending_claim(tx, claim, l10n) if claim else None
    groups = _list_own_groups(tx, member, visit)
    max_results = 1 if to_do_count else MAX_RESULTS

    def for_confirmed[T, D](build: Callable[[], T], fallback: D) -> T | D:
        """Builds a section that only confirmed members get."""
        return render_or_default(build, fallback) if visit.is_confirmed else fallback

    updates = for_confirmed(lambda: _list_updates(tx, groups, visit), None)
    return {
        "heading": _format_heading(to_do_count, claim_notice, l10n),
        "has_only_news": bool(updates and updates["posts"]) and not (to_do_count or claim_notice),
        "awaited": claim_notice,
        "is_older": read_before_id(visit) is not None,  # a later page, which has older updates
        "groups": _list_groups(tx, groups, l10n),
        "news": updates,
        "calls": for_confirmed(lambda: _list_calls(tx, groups, l10n), []),
        **select_pending_votes(open_votes, l10n),
        # The open votes that need no ballot from the reader.
        "others": [panel for panel in open_votes if not panel["waiting"]],
        "duties": sorted(duties, key=lambda duty: duty is not sign_up_duty),  # signing up comes first
        "sign_up": sign_up_duty,
        "tasks": tasks,
        "now": tx.now,
        "elections": for_confirmed(lambda: _render_elections(tx, member, groups, l10n), ()),
        "polls": for_confirmed(lambda: _list_polls(tx, member, visit), None),
        "results": for_confirmed(lambda: list(_list_results(tx, visit, max_results)), ()),
        "meeting": render_or_default(
            lambda: _describe_meeting(tx, member, visit, has_sign_up_duty=bool(sign_up_duty)), None
        ),
        # Whether the reader may start a vote, and whether they may start a poll.
        "starts": may_start_vote(asker),
        "asks": bool(list_pollable_groups(tx, asker)),
        "more": () if claim_notice else _list_buttons(visit, has_several_votes=len(pending_votes) > 1),
        "fingerprint": fingerprint_home(tx, member, (panel["number"] for panel in open_votes)),
    }


def _list_duties(tx: Transaction, member: Member, l10n: Localizer, *, has_tasks: bool) -> list[Card]:
    """Returns the member's duties, without those that the list of tasks already shows."""
    excluded_kinds = ON_DESK_KINDS if has_tasks else ()
    to_dos = list_to_dos(tx, member, l10n, RELATIVE_BASE_URL, excluded_kinds=excluded_kinds)
    return [card for _due_at, card in to_dos]


def _list_own_groups(tx: Transaction, member: Member, visit: Visit) -> list[Group]:
    """Returns a confirmed member's open groups, without the plenary (the group of all organisations)."""
    own_group_ids = tx.memberships.list_group_ids(member.id) if visit.is_confirmed else set()
    open_groups = (
        g for g in tx.groups.all() if g.state not in FINAL_GROUP_STATES and g.kind is not GroupKind.PLENARY
    )
    return [group for group in open_groups if group.id in own_group_ids]


def _format_heading(to_do_count: int, claim_notice: Card | None, l10n: Localizer) -> str:
    if to_do_count:
        return l10n.count_words("{count} thing to do", "{count} things to do", to_do_count)
    return claim_notice.title if claim_notice else l10n.words("Nothing to do")


def fingerprint_home(tx: Transaction, member: Member, open_vote_ids: Iterable[int]) -> str:
    """Returns a text that changes with the open votes, and with each new question or poll for this member.

    A question is a private message that adds something to their to-do list. A home page that is open in a
    browser has the fingerprint from when it was built. If the current one differs, the page is out of date.
    """
    # Each generator yields at most one time: when the latest question was sent, and when the latest poll
    # opened.
    question_times = (at for _, at in tx.messages.list_sent_to(member.id, 1, QUESTION_KINDS))
    poll_times = (poll.opened_at for poll in list_group_polls(tx, member)[:1])
    newest = max((*question_times, *poll_times), default=None)
    numbers = "-".join(map(str, sorted(open_vote_ids)))
    return f"{numbers or 'none'}_{int(newest.timestamp()) if newest else 0}"


def _list_groups(tx: Transaction, groups: Sequence[Group], l10n: Localizer) -> list[tuple[str, str, Spans]]:
    """Returns the slug, name and size of each group."""
    sizes = tx.memberships.count_people([group.id for group in groups])
    return [
        (g.slug, g.label_in(l10n.language), l10n.count("{count} person", "{count} people", sizes[g.id]))
        for g in groups
    ]


def _list_updates(tx: Transaction, groups: Sequence[Group], visit: Visit) -> Content | None:
    """Returns the latest updates of these groups and the announcements to everybody.

    A member without a group still gets the announcements, or None if there are none.
    """
    group_ids = [tx.groups.plenary.id, *(group.id for group in groups)]
    latest = tx.updates.list_of_groups(group_ids, MAX_POSTS_PER_PAGE + 1, read_before_id(visit))
    return list_posts(tx, latest, visit, shows_group=True) if groups or latest else None


def _list_calls(tx: Transaction, groups: Sequence[Group], l10n: Localizer) -> list[Content]:
    group_ids = [tx.groups.plenary.id, *(group.id for group in groups)]
    calls = keep_next_of_series(tx.calls.list_upcoming(group_ids))[:MAX_CALLS]
    return [
        {
            "path": f"/calls/{call.id}",
            "title": format_call_title(tx, call, call_titles.HOME_PAGE_TITLE, l10n),
            "call_place": call.place,
            "starts_at": call.starts_at,
        }
        for call in calls
    ]


def _render_elections(
    tx: Transaction, member: Member, groups: Sequence[Group], l10n: Localizer
) -> list[Card]:
    """Renders the elections of the plenary and of these groups whose nominations are open."""
    group_ids = {tx.groups.plenary.id, *(group.id for group in groups)}
    return [
        render_nomination_call(tx, election, member, l10n)
        for election in tx.elections.list_in_state(ElectionState.NOMINATING)
        if is_nominating(election, tx.now)
        and group_ids & {election.group_id, find_voting_group(tx, election).id}
    ]


def _list_polls(tx: Transaction, member: Member, visit: Visit) -> Content | None:
    """Returns cards for some polls of the member's groups, and links to the other open polls that they see.

    Recent results only get the places that open polls leave. Returns None if the member sees no poll at all.
    """
    visible = list_visible_polls(tx, visit, MAX_POLLS + MAX_LINKED_POLLS + 1)
    if not visible:
        return None
    recent = list_group_polls(tx, member)
    open_polls = [poll for poll in recent if poll.is_open(tx.now)][:MAX_POLLS]
    # A daily poll gets only one place for its results.
    latest_results: dict[tuple[int | None, str], QuickPoll] = {}
    for poll in recent:
        if not poll.is_open(tx.now):
            latest_results.setdefault((poll.group_id, poll.question), poll)
    closed_polls = list(latest_results.values())[: MAX_POLLS - len(open_polls)]
    return describe_open_polls(tx, (poll for poll in visible if poll not in open_polls), visit) | {
        "open_cards": _render_polls(tx, open_polls, member, visit),
        "closed_cards": _render_polls(tx, closed_polls, member, visit),
    }


def _render_polls(tx: Transaction, polls: Sequence[QuickPoll], member: Member, visit: Visit) -> list[Card]:
    """Renders polls for a member.

    If they have just pressed a button of a poll, the reply (`visit.answer`) already shows that poll at the
    top of the page, so it is left out here.
    """
    answer_card = visit.answer.notice if visit.answer else None
    cards = (quick_polls.render_poll(tx, poll, visit.l10n, member.id) for poll in polls)
    return [
        card for card in cards if answer_card is None or _identify_poll(card) != _identify_poll(answer_card)
    ]


def _identify_poll(card: Card) -> tuple[object, ...]:
    """Returns a key for a poll's card. Two polls may have the same question, but their buttons differ."""
    if not card.buttons:
        return (card.title,)
    first_button = card.buttons[0]
    return card.title, (first_button.command, first_button.args)


def _list_results(tx: Transaction, visit: Visit, limit: int) -> Iterator[tuple[int, str, str, Spans]]:
    """Yields each recent result.

    A result consists of the vote's number, the outcome, the style of its badge, and the question.
    """
    l10n = visit.l10n
    for vote in tx.votes.list_in_state(states=COUNTED_STATES, limit=limit, latest=True):
        if vote.result and tx.now - vote.ended_at < MAX_RESULT_AGE:
            outcome = plain(name_result_badge(tx, vote, l10n)).removesuffix(".")
            tone = "good" if vote.result in DECISIVE_RESULTS and not is_challenged(tx, vote) else ""
            yield vote.id, outcome, tone, describe_question(vote.rule, l10n)


def _describe_meeting(
    tx: Transaction, member: Member, visit: Visit, *, has_sign_up_duty: bool
) -> Content | None:
    """Describes the next meeting and whether the reader will attend. None if no meeting is scheduled.

    `has_sign_up_duty` means that the page already asks them to sign up, so their status is left out here.
    """
    meeting = tx.meetings.current_or_next()
    if meeting is None:
        return None
    participation = tuple(render_participation(tx, member, meeting, visit.l10n))
    if has_sign_up_duty:
        participation = ()
    elif meeting.starts_at > tx.now and find_own_answer(tx, meeting, member):
        # They have answered, so leave out the buttons. The meeting's page has them.
        participation = tuple(part for part in participation if isinstance(part, Text))
    return {
        "path": f"/meetings/{meeting.id}",
        "title": visit.l10n.title(meeting, is_dated=True),
        "starts_at": meeting.starts_at,
        "away": format_relative_time(meeting.starts_at, tx.now, visit.l10n.language),
        "coming": participation,
    }


def _asks_to_sign_up(duty: Card) -> bool:
    return any(button.command == "attend" for button in duty.buttons)


def _list_buttons(visit: Visit, *, has_several_votes: bool) -> tuple[Button, ...]:
    l10n = visit.l10n
    if visit.member and visit.member.organisation_id is None:
        return (l10n.button("My organisation", "organisation"), l10n.button("Help", "help"))
    vote_on_all = (l10n.button("Vote on all questions", "fill"),) if has_several_votes else ()
    return (*vote_on_all, l10n.button("Help", "help"))
