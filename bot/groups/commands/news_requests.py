"""The command with which a lead asks a group's members for news."""

from __future__ import annotations

from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.groups.reports import ASKED_APART
from bot.domain.keys import join_key
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase
from bot.facts.prompts import tell
from bot.groups import prompts, report_drafts
from bot.groups.commands.reports import REPORTED, find_open_meeting
from bot.requests import Reply

router = Router()


@router.command(
    "ask for news",
    Action.REPORT,
    summary="Ask the organisations of your group that have not written for news",
    example="ask for news {group}",
    params=(REPORTED,),
    title="Ask for news",
    submit="Ask for news",
)
def ask_for_news(ctx: Context) -> Reply:
    group = ctx.group()
    meeting = find_open_meeting(ctx, group)
    ctx.tx.groups.lock(group.id)
    asked_at = report_drafts.find_last_request(ctx.tx, group)
    if asked_at and ctx.now < asked_at + ASKED_APART:
        raise Refusal(
            "{group} was asked for news this week.",
            group=group,
            remedy=phrase("You can ask again {at}.", at=asked_at + ASKED_APART),
        )
    silent = {held.member_id for held in report_drafts.list_unheard(ctx.tx, group, meeting)} - {ctx.member.id}
    finish = ctx.button("Finish the report", "report", group.slug, form=True)
    if not silent:
        return ctx.done("There is nobody left to ask", finish)
    key = join_key("news", group.id, ctx.now)
    tell(ctx.tx, key, prompts.NEWS_ASKED, group.id, silent, deadline=meeting.starts_at)
    question = ctx.speech.words("Ask {group} for news?", group=group)
    weekly = ctx.muted("You can ask once a week.")
    ctx.propose(question, weekly, yes=ctx.speech.words("Ask for news"))
    if len(silent) > 1:
        ctx.confirm(question, weekly, yes=ctx.speech.words("Ask for news"))
    title = ctx.speech.count_words(
        "I ask {count} person for news", "I ask {count} people for news", len(silent)
    )
    return ctx.show(title, ctx.speech.text("Their updates go into the draft."), finish)
