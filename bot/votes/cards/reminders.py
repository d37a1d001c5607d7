"""Prompts for voters, and notices while a vote is open."""

from __future__ import annotations

from bot.domain.community import choose_name
from bot.domain.people.people import Member
from bot.domain.profiles import Secrecy
from bot.domain.prompts.prompts import EVER, Matter, Prompt, build_key, list_occasions, schedule_reader
from bot.domain.votes.ballots import ballots_that_count, number_with_stamp
from bot.domain.votes.history import StepKind
from bot.domain.votes.rolls import Past, usual_voters
from bot.domain.votes.votes import COUNTED_STATES, Ballot, Unit, Vote, VoteState
from bot.facts import votes as facts
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Button, Card, Element, Spans, Strong, Style, Text
from bot.votes.cards import ballots as ballot_cards
from bot.votes.cards import consensus, endorsements, remarks, votes
from bot.votes.cards.backgrounds import render_excerpt
from bot.votes.cards.results import outcome_line
from bot.votes.cards.rule_words import join_sentences, short_secrecy


def render_reminder(tx: Transaction, prompt: Prompt, member: Member, speech: Speech, url: str) -> Card | None:
    """Asks somebody to vote, until somebody has voted for their organisation."""
    vote = facts.find_open_vote(tx, prompt.subject_id)
    unit = facts.find_silent_unit(tx, vote, prompt.unit) if vote else None
    if vote is None or unit is None or not facts.is_asked(tx, vote, unit, member):
        return None
    last = speech.say("This is the last reminder.") if _is_last(tx, prompt, member) else ()
    secret = () if _is_public(vote) else short_secrecy(vote.rule, speech)
    words = join_sentences(_not_voted(vote, unit, speech), last, secret)
    return _ask(tx, vote, words, speech, url)


def _ask(tx: Transaction, vote: Vote, words: Spans, speech: Speech, url: str) -> Card:
    """The question with its buttons. `said` is what the reader’s organisation has done so far."""
    return speech.card(
        votes.question_title(vote.rule, speech),
        *context(tx, vote, speech, url),
        *ballot_cards.list_ranked(vote, speech),
        Text(words, speech.language),
        *ballot_cards.ballot_buttons(vote, speech).buttons,
        details(vote, speech),
    )


def render_answer(tx: Transaction, prompt: Prompt, member: Member, speech: Speech, url: str) -> Card | None:
    """What a request says once somebody has voted, and after the close."""
    vote = tx.votes.get(prompt.subject_id)
    unit = tx.rolls.get_unit(vote.id, prompt.unit) if vote else None
    if vote is None or unit is None:
        return None
    ballot = _counting_ballot(tx, vote, unit)
    if vote.state in COUNTED_STATES:
        own = (
            ballot_cards.choice_words(vote.rule, ballot.choice, speech) if ballot and _is_public(vote) else ""
        )
        own_vote = speech.say("Your vote: {choice}.", choice=own) if own else ()
        settled, button = endorsements.say_settled(tx, vote, speech), details(vote, speech)
        words = join_sentences(settled, outcome_line(tx, vote, speech), own_vote)
    elif vote.state is VoteState.OPEN and ballot:
        until = speech.say("Until {at} you can change it.", at=vote.closes_at)
        words = join_sentences(voted_words(tx, vote, unit, ballot, member, speech), until)
        button = speech.button("Change", "change", number_with_stamp(vote))
    else:
        return votes.render_vote(tx, vote, speech, url)
    title = votes.question_title(vote.rule, speech)
    return speech.card(title, Text(words, speech.language), button)


def own_view(tx: Transaction, vote: Vote, unit: Unit, reader: Member, speech: Speech, url: str) -> Card:
    """An open vote for somebody who votes: what counts for them now, and the buttons."""
    ballot = _counting_ballot(tx, vote, unit)
    state = voted_words(tx, vote, unit, ballot, reader, speech) if ballot else _not_voted(vote, unit, speech)
    until = speech.say("Until {at} you can change it.", at=vote.closes_at) if ballot else ()
    return _ask(tx, vote, join_sentences(state, until), speech, url)


def voted_words(
    tx: Transaction, vote: Vote, unit: Unit, ballot: Ballot, reader: Member, speech: Speech
) -> Spans:
    """“You voted Yes for Blue River.” Secret choices are never repeated."""
    own = ballot.member_id == reader.id
    who = Strong(unit.name)
    if not _is_public(vote):
        if vote.rule.personal:
            return speech.say("Your vote is in.")
        if own:
            return speech.say("Your vote for {organisation} is in.", organisation=who)
        return speech.say("{organisation} has voted.", organisation=who)
    choice = Strong(ballot_cards.choice_words(vote.rule, ballot.choice, speech))
    if vote.rule.personal:
        return speech.say("You voted {choice}.", choice=choice)
    if own:
        return speech.say("You voted {choice} for {organisation}.", choice=choice, organisation=who)
    person = tx.people.member(ballot.member_id).name if ballot.member_id else speech.words("the secretariat")
    return speech.say(
        "{person} voted {choice} for {organisation}.", person=person, choice=choice, organisation=who
    )


def _counting_ballot(tx: Transaction, vote: Vote, unit: Unit) -> Ballot | None:
    return ballots_that_count(tx.ballots.of_unit(vote.id, unit.id)).get(unit.id)


def _is_public(vote: Vote) -> bool:
    return vote.rule.secrecy is Secrecy.OPEN


def _is_last(tx: Transaction, prompt: Prompt, member: Member) -> bool:
    vote = facts.find_open_vote(tx, prompt.subject_id)
    if vote is None or vote.opened_at is None:
        return False
    matter = Matter(vote.id, vote.opened_at, vote.closes_at)
    planned = [
        (due.at, build_key(rule, due.occasion, matter))
        for rule in tx.community.prompts
        if rule.about == prompt.kind
        for due in schedule_reader(
            list_occasions(rule, matter), matter, member.zone, member.hours, rule.apart, EVER
        )
    ]
    return bool(planned) and prompt.key.startswith(max(planned)[1])


def who_decides(tx: Transaction, vote: Vote, speech: Speech) -> Spans:
    """“Training decides”, or who asks in a straw poll."""
    group = tx.groups.get(vote.group_id).title_in(speech.language)
    if vote.rule.straw:
        return speech.say("{group} asks", group=group)
    return speech.say("{group} decides", group=group)


def describe_own_vote(tx: Transaction, vote: Vote, member: Member, speech: Speech) -> list[Text]:
    acting = tx.voters.find_unit_of(vote, member.id)
    ballot = _counting_ballot(tx, vote, acting[0]) if acting else None
    if acting is None or ballot is None:
        return []
    return [Text(voted_words(tx, vote, acting[0], ballot, member, speech), speech.language)]


def details(vote: Vote, speech: Speech) -> Button:
    """Opens everything about a vote: its rules, who can vote, its code, and how to type a vote."""
    return speech.button("Details", "vote", str(vote.id))


def context(tx: Transaction, vote: Vote, speech: Speech, url: str) -> tuple[Element, ...]:
    return (
        *votes.render_link(choose_name(vote.rule.question, speech.language), speech),
        *endorsements.render_subject(tx, vote, speech, url)[:1],
        *render_excerpt(tx, vote, speech, url),
        *endorsements.link_circulated_minutes(tx, vote, speech, url),
        *remarks.render_doubts(tx, vote, speech),
    )


def _not_voted(vote: Vote, unit: Unit, speech: Speech) -> Spans:
    if vote.rule.personal:
        return speech.say("You have not voted yet. Until {at}.", at=vote.closes_at)
    return speech.say(
        "{organisation} has not voted yet. Until {at}.", organisation=Strong(unit.name), at=vote.closes_at
    )


def render_suggestion(tx: Transaction, prompt: Prompt, member: Member, speech: Speech) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    if vote is None or vote.state is not VoteState.DRAFT or vote.mover_id != member.id:
        return None
    drafted = next(step for step in tx.vote_history.steps(vote.id) if step.kind is StepKind.DRAFTED)
    if drafted.member_id is None:
        return None
    person = tx.people.member(drafted.member_id).name
    return speech.card(
        votes.question_title(vote.rule, speech),
        speech.text(
            "{person} suggests this vote for {group}.", person=person, group=tx.groups.get(vote.group_id)
        ),
        speech.button("Prepare the vote", "drafts", str(vote.id), style=Style.PRIMARY),
        speech.button("Discard", "discard", str(vote.id)),
    )


def render_over(tx: Transaction, prompt: Prompt, _: Member, speech: Speech, __: str) -> Card | None:
    """The question with its result and “Details”, once there is nothing left to do about it."""
    vote = tx.votes.get(prompt.subject_id)
    if vote is None:
        return None
    result = Text(outcome_line(tx, vote, speech), speech.language) if vote.state in COUNTED_STATES else None
    return speech.card(votes.question_title(vote.rule, speech), result, details(vote, speech))


def render_reserve(tx: Transaction, prompt: Prompt, member: Member, speech: Speech, url: str) -> Card | None:
    """Tells a delegate that the alternate has voted."""
    vote = tx.votes.get(prompt.subject_id)
    acting = tx.voters.find_unit_of(vote, member.id) if vote and vote.state is VoteState.OPEN else None
    if vote is None or acting is None:
        return None
    return votes.render_news(
        vote,
        speech.words("Your alternate has voted: vote {number}", number=vote.id),
        speech,
        *votes.render_question(tx, vote, speech, url)[1:],
        speech.text(
            "The alternate of {organisation} has voted. Your vote replaces that one if you vote until {at}.",
            organisation=Strong(acting[0].name),
            at=vote.closes_at,
        ),
        ballot_cards.ballot_buttons(vote, speech),
    )


def render_key_lost(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card | None:
    """Tells the secretariat that a sealed vote is void, and whom to ask."""
    vote = tx.votes.get(prompt.subject_id)
    if vote is None:
        return None
    title = speech.words("Vote {number} is cancelled", number=vote.id)
    remedy = speech.text(
        "Ask the operator where the key went: every server needs the same keys folder, and "
        "nothing may tidy it up. Then have the vote run again."
    )
    return votes.render_news(vote, title, speech, votes.lost_key_notice(speech), remedy)


def render_extension(
    tx: Transaction, prompt: Prompt, member: Member, speech: Speech, url: str
) -> Card | None:
    vote = facts.find_open_vote(tx, prompt.subject_id)
    steps = facts.list_extensions(tx, vote) if vote else ()
    if vote is None or not steps:
        return None
    acting = tx.voters.find_unit_of(vote, member.id)
    silent = acting is not None and facts.find_silent_unit(tx, vote, acting[0].id) is not None
    see = speech.button("See the vote", "vote", str(vote.id))
    return votes.render_news(
        vote,
        speech.words("Vote {number} closes later", number=vote.id),
        speech,
        speech.text("It now closes {at}.", at=vote.closes_at),
        speech.text("Reason: {reason}", Style.MUTED, reason=steps[-1].reason),
        *votes.render_question(tx, vote, speech, url)[1:],
        *(votes.render_own_ballot(tx, vote, *acting, speech) if acting else ()),
        *(ballot_cards.ballot_buttons(vote, speech).buttons if silent else (see,)),
    )


def render_missed_close(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    if vote is None or not vote.was_counted_late:
        return None
    title = speech.words("Vote {number} closed while I was out of service", number=vote.id)
    line = speech.text("It closed {at}. No vote of yours had arrived.", at=vote.ended_at)
    see = speech.button("See result", "result", str(vote.id))
    return votes.render_news(vote, title, speech, line, see)


LOOKED_AT = 20


def render_forecast(tx: Transaction, prompt: Prompt, member: Member, speech: Speech) -> Card | None:
    """Tells the opener. Only the secretariat sees names, because it may know who has voted."""
    vote = facts.find_open_vote(tx, prompt.subject_id)
    if vote is None or not (missing := facts.count_missing_ballots(tx, vote)):
        return None
    cast = tx.ballots.turnout(vote.id).cast
    likely = usual_voters(facts.list_silent_units(tx, vote), _past_votes(tx))
    usual = speech.count(
        "Of those missing, {count} usually votes.", "Of those missing, {count} usually vote.", len(likely)
    )
    body: list[Element] = [
        speech.text(
            "Vote {number} has {cast} of the {needed} votes it needs. Closes {at}.",
            needed=cast + missing,
            number=vote.id,
            cast=cast,
            at=vote.closes_at,
        ),
        Text(usual, speech.language),
    ]
    if likely and "secretary" in member.community_roles:
        names = ", ".join(unit.name for unit in likely)
        body.append(speech.text("Usually voting: {names}.", names=names))
    if len(likely) < missing:
        body.append(speech.text("That is not enough. Contact the others too.", Style.NOTICE))
    title = speech.words("Quorum at half-time: vote {number}", number=vote.id)
    buttons = (
        speech.button("See the vote", "vote", str(vote.id)),
        speech.button("Extend the vote", "extend", str(vote.id)),
    )
    return votes.render_news(vote, title, speech, *body, *buttons)


def _past_votes(tx: Transaction) -> list[Past]:
    closed = tx.votes.list_in_state(states=COUNTED_STATES, limit=LOOKED_AT, latest=True)
    return [(frozenset(vote.rule.units), tx.ballots.units_that_voted(vote.id)) for vote in closed]


def render_call(tx: Transaction, prompt: Prompt, member: Member, speech: Speech, url: str) -> Card | None:
    vote = facts.find_open_vote(tx, prompt.subject_id)
    if vote is None or facts.find_call(tx, vote).objections:
        return None
    body: tuple[Element, ...] = (
        Text((*consensus.call_end_words(tx, vote, speech), "."), speech.language, Style.NOTICE),
        *consensus.render_speaker(tx, vote, member, speech),
        consensus.call_buttons(vote, facts.find_call(tx, vote), speech),
        speech.text("If you agree, there is nothing to do.", Style.MUTED),
    )
    return _card(tx, vote, speech, url, *body)


def render_objection(
    tx: Transaction, prompt: Prompt, member: Member, speech: Speech, url: str
) -> Card | None:
    vote = facts.find_open_vote(tx, prompt.subject_id)
    if vote is None:
        return None
    state = facts.find_call(tx, vote)
    if not state.objections:
        return None
    buttons = [speech.button("See the vote", "vote", str(vote.id))]
    able = (facts.find_who_may_withdraw(tx, vote, objection) for objection in state.objections)
    if any(member.id in {who.member_id, *who.voters} for who in able):
        buttons.insert(0, consensus.retract_button(vote, speech))
    if member.id in facts.list_possible_movers(tx, vote):
        buttons.insert(0, speech.button("Put it to a vote", "move", str(vote.id), style=Style.PRIMARY))
    objections = consensus.render_objections(tx, vote, speech)
    clock = consensus.render_stopped_clock(state, speech)
    return _card(tx, vote, speech, url, *objections, clock, *buttons)


def render_retraction(
    tx: Transaction, prompt: Prompt, member: Member, speech: Speech, url: str
) -> Card | None:
    vote = facts.find_open_vote(tx, prompt.subject_id)
    if vote is None:
        return None
    body: tuple[Element, ...] = (
        speech.text("An objection was withdrawn."),
        consensus.render_resumed_clock(tx, vote, speech),
        *consensus.render_speaker(tx, vote, member, speech),
        consensus.call_buttons(vote, facts.find_call(tx, vote), speech),
    )
    return _card(tx, vote, speech, url, *body)


def _card(tx: Transaction, vote: Vote, speech: Speech, url: str, *body: Element | Button) -> Card:
    asked = votes.render_question(tx, vote, speech, url)
    card = speech.card(votes.vote_title(tx, vote, speech), *asked, *body)
    return votes.put_question_first(card, vote, speech)
