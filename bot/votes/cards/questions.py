"""Renders the parts that most messages about a vote share: its question, name, voters and deadline.

A question is stored in one or more languages, the original first, and may end in a link. A club is a
community whose members are people, not organisations.

A straw poll (`rule.straw`) decides nothing, and a consensus call is agreed unless somebody objects.
`rule.roll` says which members are on the roll of a vote of the whole community: everybody, those present, or
those who have signed up for the meeting.
"""

from bot.domain.community import choose_name
from bot.domain.profiles import Kind, Roll, Secrecy
from bot.domain.votes.drafts import split_link
from bot.domain.votes.history import StepKind, find_last_step
from bot.domain.votes.rule import Rule
from bot.domain.votes.votes import Vote
from bot.facts.early_close import closes_when_all_voted, find_ending_meeting
from bot.facts.votes import count_voting_members
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Button, Card, Element, Link, Spans, Strong, Style, Text, plain
from bot.votes.cards import endorsements, history, remarks
from bot.votes.cards.backgrounds import render_background_excerpt, render_full_background
from bot.votes.cards.rule_descriptions import describe_closing_in_meeting
from bot.votes.two_thirds import needs_two_thirds


def describe_question(rule: Rule, l10n: Localizer) -> Spans:
    """Returns the question in the reader's language, or the original with a note that it is not translated.

    If the vote would endorse a document and the question does not name its version, the version is appended.
    """
    question, note = _choose_translation(rule, l10n)
    return (Strong(question), *note)


def name_question(rule: Rule, l10n: Localizer) -> str:
    """Returns the question as the title of a message, without the link at its end."""
    question, note = _choose_translation(rule, l10n)
    text, _ = split_link(question)
    return text + plain(note)


def _choose_translation(rule: Rule, l10n: Localizer) -> tuple[str, Spans]:
    """Returns the question's text for the reader, and the notes that follow it."""
    for language, text in rule.question:
        if language == l10n.language:
            return text, endorsements.describe_missing_version(rule, text, l10n)
    if not rule.question:
        return "", ()
    _, original = rule.question[0]
    version = endorsements.describe_missing_version(rule, original, l10n)
    return original, (*version, " ", *l10n.say("(not translated, so the original wording applies)"))


def describe_numbered_question(vote: Vote, l10n: Localizer) -> Spans:
    return l10n.say(
        "{vote}. {question}", vote=name_vote(vote, l10n), question=describe_question(vote.rule, l10n)
    )


def render_vote_line(vote: Vote, state: Spans, l10n: Localizer) -> Text:
    """Renders a vote as a line in a list: its number, its question and its state."""
    return l10n.paragraph(*describe_numbered_question(vote, l10n), " — ", *state)


def quote_question(vote: Vote, l10n: Localizer) -> Text:
    """Renders only the question, as a paragraph."""
    return l10n.paragraph(*describe_question(vote.rule, l10n))


def render_question_link(question: str, l10n: Localizer) -> tuple[Text, ...]:
    """Renders the link at the end of a question, if it has one, with its host as the label."""
    _, url = split_link(question)
    if not url:
        return ()
    host = url.split("/")[2]  # "example.org" in "https://example.org/paper"
    return (l10n.text("More information: {link}", Style.MUTED, link=Link(host, url)),)


def render_question(
    tx: Transaction, vote: Vote, l10n: Localizer, url: str, *, is_whole: bool = False
) -> tuple[Element, ...]:
    """Renders the question as the first element, followed by its details."""
    question = l10n.paragraph(*describe_question(vote.rule, l10n))
    return (question, *render_question_details(tx, vote, l10n, url, is_whole=is_whole))


def render_question_details(
    tx: Transaction, vote: Vote, l10n: Localizer, url: str, *, is_whole: bool
) -> tuple[Element, ...]:
    """Renders what a question is about, for a chat and for a page.

    That is the document to endorse, the background (an explanatory text with attachments), a link to the
    minutes being approved, and a note if people find the question unclear. `is_whole` shows the full
    background instead of an excerpt.
    """
    render_background = render_full_background if is_whole else render_background_excerpt
    return (
        *endorsements.render_subject(tx, vote, l10n, url),
        *render_background(tx, vote, l10n, url),
        *endorsements.render_voted_minutes_link(tx, vote, l10n, url),
        *remarks.render_doubts(tx, vote, l10n),
    )


def render_vote_update(vote: Vote, headline: str, l10n: Localizer, *body: Element | Button) -> Card:
    """Renders a private message about a vote, which begins with `headline` in bold.

    Its title is the question, because people recognise that and not the vote's number.
    """
    return l10n.card(
        name_question(vote.rule, l10n),
        l10n.paragraph(Strong(headline)),
        *render_question_link(choose_name(vote.rule.question, l10n.language), l10n),
        *body,
    )


def put_question_first(card: Card, vote: Vote, l10n: Localizer) -> Card:
    """Makes the question the title of a vote's card, and moves the previous title to its end.

    The first element of the body must be the question, and is dropped.
    """
    link = render_question_link(choose_name(vote.rule.question, l10n.language), l10n)
    body_without_question = card.body[1:]
    previous_title = l10n.paragraph(card.title, style=Style.MUTED)
    return l10n.card(name_question(vote.rule, l10n), *link, *body_without_question, previous_title)


def name_vote_with_group(tx: Transaction, vote: Vote, l10n: Localizer) -> str:
    group = tx.groups.get(vote.group_id).name_in(l10n.language)
    return l10n.words("{vote}: {group}", vote=name_vote(vote, l10n), group=group)


def render_question_context(tx: Transaction, vote: Vote, l10n: Localizer, url: str) -> tuple[Element, ...]:
    """Renders what voters should know about the question, for a card that has the question as its title.

    It is like `render_question` without the question. It also mentions an earlier vote that this one follows
    from, and warns if a meeting can close the vote early.
    """
    return (
        *render_question_link(choose_name(vote.rule.question, l10n.language), l10n),
        *endorsements.render_proposing_group(tx, vote, l10n, url),
        *endorsements.render_version_warnings(tx, vote, l10n),
        *history.render_origin(tx, vote, l10n),
        *render_background_excerpt(tx, vote, l10n, url),
        *endorsements.render_voted_minutes_link(tx, vote, l10n, url),
        *remarks.render_doubts(tx, vote, l10n),
        *history.render_left_out(tx, vote, l10n),
        *render_meeting_close_warning(tx, vote, l10n),
    )


def render_meeting_close_warning(tx: Transaction, vote: Vote, l10n: Localizer) -> tuple[Text, ...]:
    """Warns that the running meeting can close the vote early, or that it has given a minute's notice."""
    if find_ending_meeting(tx, vote) is None:
        return ()
    last_deadline_change = find_last_step(
        tx.vote_history.steps(vote.id), (StepKind.SHORTENED, StepKind.EXTENDED)
    )
    if last_deadline_change and last_deadline_change.kind is StepKind.SHORTENED:
        return (l10n.text("Voting closes in less than a minute.", Style.NOTICE),)
    return (l10n.paragraph(*describe_closing_in_meeting(vote.rule, l10n)),)


def is_for_whole_club(tx: Transaction, vote: Vote) -> bool:
    return vote.rule.roll is Roll.EVERYBODY and tx.community.is_club


def describe_who_decides(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    """Says who can vote, as in “Training decides”. For a straw poll, it says which group asks."""
    group = tx.groups.get(vote.group_id).title_in(l10n.language)
    if vote.rule.straw:
        return l10n.say("Question from {group}", group=group)
    if is_for_whole_club(tx, vote):
        # The roll is empty until the vote opens.
        merged = tx.vote_history.read_merged_places(vote.id).removed
        members = tx.rolls.count(vote.id) - len(merged) or count_voting_members(tx)
        return l10n.count("{count} member can vote", "All {count} members can vote", members)
    if vote.rule.roll is Roll.EVERYBODY:
        return l10n.say("All members can vote")
    if vote.rule.roll is Roll.PRESENT:
        return l10n.say("Those present decide")
    return l10n.say("{group} decides", group=group)


def describe_how_decided(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    """Says who can vote, and whether the vote needs two thirds or is secret.

    An example is “Training decides (secret vote)”.
    """
    description = describe_who_decides(tx, vote, l10n)
    if needs_two_thirds(tx, vote):
        description = l10n.say("{who} (two-thirds majority required)", who=description)
    if vote.rule.secrecy is not Secrecy.OPEN:
        description = l10n.say("{who} (secret vote)", who=description)
    return description


def describe_voters(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    """Says in a sentence who can vote and how the vote is decided.

    If the roll is `SIGNED_UP`, it only mentions a two-thirds majority, and is empty if none is required.
    """
    if vote.rule.roll is Roll.SIGNED_UP:
        return l10n.say("A two-thirds majority is required.") if needs_two_thirds(tx, vote) else ()
    return (*describe_how_decided(tx, vote, l10n), ".")


def describe_deadline(tx: Transaction, vote: Vote, l10n: Localizer, deadline_text: Spans = ()) -> Spans:
    """Says when a vote closes, to follow the word “until”. `deadline_text` replaces the formatted time."""
    end = deadline_text or l10n.say("{at}", at=vote.closes_at)
    return l10n.say("{at}, or until everyone has voted", at=end) if closes_when_all_voted(tx, vote) else end


def describe_change_deadline(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    return l10n.say("You can change your vote until {at}.", at=describe_deadline(tx, vote, l10n))


def build_details_button(vote: Vote, l10n: Localizer) -> Button:
    """Builds the button that shows all about a vote.

    It shows the vote's rules, its voters, its code and how to type a ballot.
    """
    return l10n.button("Details", "vote", str(vote.id))


def name_vote(vote: Vote, l10n: Localizer) -> str:
    """Returns a name such as “Vote 12”, “Straw poll 12” or “Consensus call 12”."""
    if vote.rule.kind is Kind.CONSENSUS:
        return l10n.words("Consensus call {number}", number=vote.id)
    if vote.rule.straw:
        return l10n.words("Straw poll {number}", number=vote.id)
    return l10n.words("Vote {number}", number=vote.id)
