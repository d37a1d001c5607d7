"""The question and the name of a vote, with which its messages begin."""

from __future__ import annotations

from bot.domain.community import choose_name
from bot.domain.profiles import Kind, Roll, Secrecy
from bot.domain.votes.drafts import split_link
from bot.domain.votes.history import StepKind, find_last_step
from bot.domain.votes.rule import Rule
from bot.domain.votes.votes import Vote
from bot.facts.early_close import find_ending_meeting
from bot.facts.votes import count_voting_members
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Button, Card, Element, Link, Spans, Strong, Style, Text, plain
from bot.votes.cards import endorsements, history, remarks
from bot.votes.cards.backgrounds import render_excerpt, render_whole
from bot.votes.cards.rule_words import say_room_end
from bot.votes.two_thirds import needs_two_thirds


def say_question(rule: Rule, l10n: Localizer) -> Spans:
    """The question in the reader's language, or the original with a note that it is not translated.

    An endorsement always names its version.
    """
    question, note = _find_question(rule, l10n)
    return (Strong(question), *note)


def name_question(rule: Rule, l10n: Localizer) -> str:
    """The question as the title of a message, without a link at its end."""
    question, note = _find_question(rule, l10n)
    return split_link(question)[0] + plain(note)


def _find_question(rule: Rule, l10n: Localizer) -> tuple[str, Spans]:
    for language, text in rule.question:
        if language == l10n.language:
            return text, endorsements.say_missing_version(rule, text, l10n)
    if not rule.question:
        return "", ()
    original = rule.question[0][1]
    version = endorsements.say_missing_version(rule, original, l10n)
    return original, (*version, " ", *l10n.say("(not translated, so the original wording applies)"))


def say_numbered_question(vote: Vote, l10n: Localizer) -> Spans:
    return l10n.say("{vote}. {question}", vote=name_vote(vote, l10n), question=say_question(vote.rule, l10n))


def render_vote_line(vote: Vote, state: Spans, l10n: Localizer) -> Text:
    """A vote in a list: its number, its question and its state."""
    return l10n.paragraph(*say_numbered_question(vote, l10n), " — ", *state)


def quote_question(vote: Vote, l10n: Localizer) -> Text:
    """The question alone, as a paragraph."""
    return l10n.paragraph(*say_question(vote.rule, l10n))


def render_link(question: str, l10n: Localizer) -> tuple[Text, ...]:
    """The link at the end of a question, by the name of its site."""
    url = split_link(question)[1]
    if not url:
        return ()
    site = url.split("/")[2]
    return (l10n.text("More information: {link}", Style.MUTED, link=Link(site, url)),)


def render_question(
    tx: Transaction, vote: Vote, l10n: Localizer, url: str, *, is_whole: bool = False
) -> tuple[Element, ...]:
    """The question first, then what it is about."""
    return (
        l10n.paragraph(*say_question(vote.rule, l10n)),
        *endorsements.render_subject(tx, vote, l10n, url),
        *(render_whole(tx, vote, l10n, url) if is_whole else render_excerpt(tx, vote, l10n, url)),
        *endorsements.link_circulated_minutes(tx, vote, l10n, url),
        *remarks.render_doubts(tx, vote, l10n),
    )


def render_news(vote: Vote, news: str, l10n: Localizer, *body: Element | Button) -> Card:
    """A private message about a vote. Its title is the question, which people know, unlike its number."""
    return l10n.card(
        name_question(vote.rule, l10n),
        l10n.paragraph(Strong(news)),
        *render_link(choose_name(vote.rule.question, l10n.language), l10n),
        *body,
    )


def put_question_first(card: Card, vote: Vote, l10n: Localizer) -> Card:
    """Makes the question the title of a vote's card, and moves the vote's name to its end."""
    link = render_link(choose_name(vote.rule.question, l10n.language), l10n)
    name = l10n.paragraph(card.title, style=Style.MUTED)
    return l10n.card(name_question(vote.rule, l10n), *link, *card.body[1:], name)


def name_vote_with_group(tx: Transaction, vote: Vote, l10n: Localizer) -> str:
    group = tx.groups.get(vote.group_id).name_in(l10n.language)
    return l10n.words("{vote}: {group}", vote=name_vote(vote, l10n), group=group)


def render_context(tx: Transaction, vote: Vote, l10n: Localizer, url: str) -> tuple[Element, ...]:
    return (
        *render_link(choose_name(vote.rule.question, l10n.language), l10n),
        *endorsements.render_asker(tx, vote, l10n, url),
        *endorsements.render_cautions(tx, vote, l10n),
        *history.render_origin(tx, vote, l10n),
        *render_excerpt(tx, vote, l10n, url),
        *endorsements.link_circulated_minutes(tx, vote, l10n, url),
        *remarks.render_doubts(tx, vote, l10n),
        *render_room_end(tx, vote, l10n),
    )


def render_room_end(tx: Transaction, vote: Vote, l10n: Localizer) -> tuple[Text, ...]:
    """Warns on a ballot that the running meeting can end the vote, or has given its notice."""
    if find_ending_meeting(tx, vote) is None:
        return ()
    moved = find_last_step(tx.vote_history.steps(vote.id), (StepKind.SHORTENED, StepKind.EXTENDED))
    if moved and moved.kind is StepKind.SHORTENED:
        return (l10n.text("Voting closes in less than a minute.", Style.NOTICE),)
    return (l10n.paragraph(*say_room_end(vote.rule, l10n)),)


def is_for_whole_club(tx: Transaction, vote: Vote) -> bool:
    return vote.rule.roll is Roll.EVERYBODY and tx.community.is_club


def say_who_decides(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    """“Training decides”, or who asks in a straw poll."""
    group = tx.groups.get(vote.group_id).title_in(l10n.language)
    if vote.rule.straw:
        return l10n.say("Question from {group}", group=group)
    if is_for_whole_club(tx, vote):
        members = tx.rolls.count(vote.id) or count_voting_members(tx)
        return l10n.count("{count} member can vote", "All {count} members can vote", members)
    if vote.rule.roll is Roll.EVERYBODY:
        return l10n.say("All members can vote")
    if vote.rule.roll is Roll.PRESENT:
        return l10n.say("Those present decide")
    return l10n.say("{group} decides", group=group)


def say_how_decided(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    """“The 5 members decide, in secret”."""
    who = say_who_decides(tx, vote, l10n)
    if needs_two_thirds(tx, vote):
        who = l10n.say("{who} (two-thirds majority required)", who=who)
    return who if vote.rule.secrecy is Secrecy.OPEN else l10n.say("{who} (secret vote)", who=who)


def say_voters(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    """The same as a sentence, if the vote reaches people whether or not they have signed up."""
    if vote.rule.roll is Roll.SIGNED_UP:
        return l10n.say("A two-thirds majority is required.") if needs_two_thirds(tx, vote) else ()
    return (*say_how_decided(tx, vote, l10n), ".")


def say_end(vote: Vote, l10n: Localizer, at: Spans = ()) -> Spans:
    """When a vote closes, for a sentence that has “until” before it. `at` can word the time differently."""
    end = at or l10n.say("{at}", at=vote.closes_at)
    return l10n.say("{at}, or until everyone has voted", at=end) if vote.rule.closes_when_all_voted else end


def say_until_when_changeable(vote: Vote, l10n: Localizer) -> Spans:
    if vote.rule.closes_when_all_voted:
        return l10n.say("You can change your vote until {at}.", at=say_end(vote, l10n))
    return l10n.say("You can change your vote until {at}.", at=vote.closes_at)


def build_details_button(vote: Vote, l10n: Localizer) -> Button:
    """Opens everything about a vote: its rules, who can vote, its code, and how to type a vote."""
    return l10n.button("Details", "vote", str(vote.id))


def name_vote(vote: Vote, l10n: Localizer) -> str:
    """The name of a vote with its number. Straw polls and consensus calls are not called votes."""
    if vote.rule.kind is Kind.CONSENSUS:
        return l10n.words("Consensus call {number}", number=vote.id)
    if vote.rule.straw:
        return l10n.words("Straw poll {number}", number=vote.id)
    return l10n.words("Vote {number}", number=vote.id)
