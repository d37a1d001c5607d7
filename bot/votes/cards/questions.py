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
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Button, Card, Element, Link, Spans, Strong, Style, Text, plain
from bot.votes.cards import endorsements, history, remarks
from bot.votes.cards.backgrounds import render_excerpt, render_whole
from bot.votes.cards.rule_words import say_room_end
from bot.votes.two_thirds import needs_two_thirds


def say_question(rule: Rule, speech: Speech) -> Spans:
    """The question in the reader's language, or the original with a note that it is not translated."""
    question, note = _find_question(rule, speech)
    return (Strong(question), *note)


def name_question(rule: Rule, speech: Speech) -> str:
    """The question as the title of a message, without a link at its end."""
    question, note = _find_question(rule, speech)
    return split_link(question)[0] + plain(note)


def _find_question(rule: Rule, speech: Speech) -> tuple[str, Spans]:
    for language, text in rule.question:
        if language == speech.language:
            return text, ()
    if not rule.question:
        return "", ()
    return rule.question[0][1], (" ", *speech.say("(not translated; the original counts)"))


def say_numbered_question(vote: Vote, speech: Speech) -> Spans:
    return speech.say(
        "{vote}. {question}", vote=name_vote(vote, speech), question=say_question(vote.rule, speech)
    )


def render_vote_line(vote: Vote, state: Spans, speech: Speech) -> Text:
    """A vote in a list: its number, its question and its state."""
    return speech.paragraph(*say_numbered_question(vote, speech), " — ", *state)


def quote_question(vote: Vote, speech: Speech) -> Text:
    """The question alone, as a paragraph."""
    return speech.paragraph(*say_question(vote.rule, speech))


def render_link(question: str, speech: Speech) -> tuple[Text, ...]:
    """The link at the end of a question, by the name of its site."""
    url = split_link(question)[1]
    if not url:
        return ()
    site = url.split("/")[2]
    return (speech.text("More: {link}", Style.MUTED, link=Link(site, url)),)


def render_question(
    tx: Transaction, vote: Vote, speech: Speech, url: str, *, is_whole: bool = False
) -> tuple[Element, ...]:
    """The question first, then what it is about."""
    return (
        speech.paragraph(*say_question(vote.rule, speech)),
        *endorsements.render_subject(tx, vote, speech, url),
        *(render_whole(tx, vote, speech) if is_whole else render_excerpt(tx, vote, speech, url)),
        *endorsements.link_circulated_minutes(tx, vote, speech, url),
        *remarks.render_doubts(tx, vote, speech),
    )


def render_news(vote: Vote, news: str, speech: Speech, *body: Element | Button) -> Card:
    """A private message about a vote. Its title is the question, which people know, unlike its number."""
    return speech.card(
        name_question(vote.rule, speech),
        speech.paragraph(Strong(news)),
        *render_link(choose_name(vote.rule.question, speech.language), speech),
        *body,
    )


def put_question_first(card: Card, vote: Vote, speech: Speech) -> Card:
    """Makes the question the title of a vote's card, and moves the vote's name to its end."""
    link = render_link(choose_name(vote.rule.question, speech.language), speech)
    name = speech.paragraph(card.title, style=Style.MUTED)
    return speech.card(name_question(vote.rule, speech), *link, *card.body[1:], name)


def name_vote_with_group(tx: Transaction, vote: Vote, speech: Speech) -> str:
    group = tx.groups.get(vote.group_id).name_in(speech.language)
    return speech.words("{vote}: {group}", vote=name_vote(vote, speech), group=group)


def render_context(tx: Transaction, vote: Vote, speech: Speech, url: str) -> tuple[Element, ...]:
    return (
        *render_link(choose_name(vote.rule.question, speech.language), speech),
        *endorsements.render_asker(tx, vote, speech, url),
        *history.render_origin(tx, vote, speech),
        *render_excerpt(tx, vote, speech, url),
        *endorsements.link_circulated_minutes(tx, vote, speech, url),
        *remarks.render_doubts(tx, vote, speech),
        *render_room_end(tx, vote, speech),
    )


def render_room_end(tx: Transaction, vote: Vote, speech: Speech) -> tuple[Text, ...]:
    """Warns on a ballot that the running meeting can end the vote, or has given its notice."""
    if find_ending_meeting(tx, vote) is None:
        return ()
    moved = find_last_step(tx.vote_history.steps(vote.id), (StepKind.SHORTENED, StepKind.EXTENDED))
    if moved and moved.kind is StepKind.SHORTENED:
        return (speech.text("This is the last minute to vote.", Style.NOTICE),)
    return (speech.paragraph(*say_room_end(vote.rule, speech)),)


def is_for_whole_club(tx: Transaction, vote: Vote) -> bool:
    return vote.rule.roll is Roll.EVERYBODY and tx.community.is_of_people


def say_who_decides(tx: Transaction, vote: Vote, speech: Speech) -> Spans:
    """“Training decides”, or who asks in a straw poll."""
    group = tx.groups.get(vote.group_id).title_in(speech.language)
    if vote.rule.straw:
        return speech.say("{group} asks", group=group)
    if is_for_whole_club(tx, vote):
        members = tx.rolls.count(vote.id) or count_voting_members(tx)
        return speech.count("{count} member decides", "The {count} members decide", members)
    if vote.rule.roll is Roll.EVERYBODY:
        return speech.say("Everybody decides")
    if vote.rule.roll is Roll.PRESENT:
        return speech.say("The room decides")
    return speech.say("{group} decides", group=group)


def say_how_decided(tx: Transaction, vote: Vote, speech: Speech) -> Spans:
    """“The 5 members decide, in secret”."""
    who = say_who_decides(tx, vote, speech)
    if needs_two_thirds(tx, vote):
        who = speech.say("{who}, by two thirds", who=who)
    return who if vote.rule.secrecy is Secrecy.OPEN else speech.say("{who}, in secret", who=who)


def say_voters(tx: Transaction, vote: Vote, speech: Speech) -> Spans:
    """The same as a sentence, if the vote reaches people whether or not they have signed up."""
    if vote.rule.roll is Roll.SIGNED_UP:
        return speech.say("It needs two thirds.") if needs_two_thirds(tx, vote) else ()
    return (*say_how_decided(tx, vote, speech), ".")


def say_end(vote: Vote, speech: Speech, at: Spans = ()) -> Spans:
    """When a vote closes, for a sentence that has “until” before it. `at` can word the time differently."""
    end = at or speech.say("{at}", at=vote.closes_at)
    return speech.say("{at}, or until all have voted", at=end) if vote.rule.closes_when_all_voted else end


def say_until_when_changeable(vote: Vote, speech: Speech) -> Spans:
    if vote.rule.closes_when_all_voted:
        return speech.say("You can change it until {at}.", at=say_end(vote, speech))
    return speech.say("Until {at} you can change it.", at=vote.closes_at)


def build_details_button(vote: Vote, speech: Speech) -> Button:
    """Opens everything about a vote: its rules, who can vote, its code, and how to type a vote."""
    return speech.button("Details", "vote", str(vote.id))


def name_vote(vote: Vote, speech: Speech) -> str:
    """The name of a vote with its number. Straw polls and consensus calls are not called votes."""
    if vote.rule.kind is Kind.CONSENSUS:
        return speech.words("Consensus call {number}", number=vote.id)
    if vote.rule.straw:
        return speech.words("Straw poll {number}", number=vote.id)
    return speech.words("Vote {number}", number=vote.id)
