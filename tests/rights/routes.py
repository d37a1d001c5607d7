"""Who may use each route of the web, and who may read what.

The rights come from docs/rules.md (§7), docs/settings.md (the board), docs/api.md, docs/record.md and
decision 4. Names in braces are the `places` of `web_world.py`, or the reader's own `feed` and `mail`.
"""

from dataclasses import dataclass

from tests.rights import contents as c
from tests.rights.readers import (
    ANY_TOKEN,
    BOARD_READERS,
    BROWSERS,
    CHAIR,
    CONFIRMED,
    DELEGATE,
    ENDED_TOKENS,
    EVERYBODY,
    IF_PUBLIC,
    IN_GROUP,
    LEAD,
    MEMBERS_TOKEN,
    NOBODY,
    POSTING_TOKEN,
    SECRETARY,
    SIGNED_IN,
    UNLESS_OFF,
    WITH_ORGANISATION,
    Who,
    only,
)
from tests.rights.web_client import Request


@dataclass(frozen=True)
class Row:
    """`who` gets an answer with these `words`, and nobody else does."""

    request: Request
    who: Who
    words: str = ""
    table: str = ""
    """the table that the request changes for `who`; for all others it changes nothing"""
    refuses_others: bool = False
    """whether the others get a refusal or a redirect, and not the page without these words"""


def page(address: str, words: str, who: Who) -> Row:
    """A page, file or item that only `who` gets."""
    return Row(Request("GET", address), who, words, refuses_others=True)


def part(address: str, words: str, who: Who) -> Row:
    """A part that only `who` gets. Others may get the rest."""
    return Row(Request("GET", address), who, words)


def form(address: str, fields: dict[str, str], table: str, who: Who) -> Row:
    """A form that changes a table if `who` sends it."""
    return Row(Request("POST", address, fields), who, table=table)


def api_post(address: str, fields: dict[str, str], table: str, who: Who) -> Row:
    """A JSON body that changes a table if `who` sends it."""
    return Row(Request("POST", address, fields, is_json=True), who, table=table)


def upload(address: str, content: str, words: str, who: Who) -> Row:
    """A file that only `who` may send. The answer repeats these words of it."""
    return Row(Request("POST", address, upload=content), who, words)


def form_with_file(fields: dict[str, str], who: Who) -> Row:
    """A command's form whose file is posted only if `who` sends it."""
    return Row(Request("POST", "/files/add/form", fields, upload="tents,40\n"), who, table="attachments")


REPORTERS = LEAD | only("focal-point") | SECRETARY
HAS_CALENDAR = CONFIRMED | only("left")
"""They have the address of their own calendar. After leaving, it only shows the meetings."""

GENERAL = (
    page("/healthz", "alive", EVERYBODY),
    page("/readyz", "ready", EVERYBODY),
    page("/static/style.css", "color", EVERYBODY),
    page("/privacy", "Data stored about you", EVERYBODY),
    page("/verify.py", "def main", EVERYBODY),
    page("/slack/install", "Add Plenary to Slack", EVERYBODY),
    page("/slack/oauth_redirect?code=1&state=foreign", "Plenary has been installed", NOBODY),
    page("/slack/installed", "Plenary has been installed", EVERYBODY),
)

SIGNING_IN = (
    page("/sign-in", 'name="code"', EVERYBODY),
    form("/sign-in", {"code": "{sign_in_code}"}, "codes", BROWSERS),
    form("/sign-in", {"code": "guessed"}, "codes", NOBODY),
    form("/sign-in/mail", {"mail": c.LEADS_ADDRESS}, "deliveries", BROWSERS),
    form("/sign-in/mail", {"mail": "stranger@example.org"}, "deliveries", NOBODY),
    form("/sign-out", {}, "codes", SIGNED_IN),
    form("/language", {"language": "fr", "page": "/privacy"}, "members", SIGNED_IN),
    part("/sign-in/mail", c.LEADS_ADDRESS, NOBODY),
    part("/sign-out", 'name="text"', SIGNED_IN),
    part("/language", c.OPEN_VOTE, CONFIRMED),
    page("/welcome", "Welcome, ", CONFIRMED),
    form("/welcome", {"group-preparedness": "on"}, "memberships", WITH_ORGANISATION),
    form("/welcome", {"group-preparedness": "on"}, "wishes", SIGNED_IN - WITH_ORGANISATION),
)

BOARD = (
    page("/", "Next meeting: ", BOARD_READERS),
    part("/", c.OPEN_VOTE, CONFIRMED),
    page("/decisions?kind=vote", c.FINAL_VOTE, CONFIRMED | BOARD_READERS),
    part("/decisions?kind=vote", c.PENDING_VOTE, CONFIRMED | BOARD_READERS),
    part("/decisions?kind=vote", c.CLOSED_GROUP_VOTE, CONFIRMED),
    part("/decisions?q=Goma", "We can host a course in", CONFIRMED),
    part("/decisions?q=plan", "with-comments", CONFIRMED),
    part("/decisions?q=unready", "-budget.pdf", LEAD),
    part("/decisions?q=addresses", "home-", NOBODY),
    page("/decisions/{room_decision}", c.ROOM_DECISION, CONFIRMED),
    page("/outputs/{endorsed_output}", c.ENDORSED_OUTPUT, CONFIRMED | BOARD_READERS),
    page("/outputs/{shared_output}", c.SHARED_OUTPUT, CONFIRMED),
)

HOME = (
    page("/chat", 'name="text"', SIGNED_IN),
    part("/chat", c.OPEN_VOTE, CONFIRMED),
    part("/chat", c.UPDATE, IN_GROUP),
    part('/chat?press=["votes"]', c.OPEN_VOTE, CONFIRMED),
    part("/chat", c.QUESTION_TO_SECRETARIAT, SECRETARY),
    part("/chat", c.PENDING_VOTE, CONFIRMED),
    part('/chat?press=["updates"]', c.UPDATE, CONFIRMED),
    part('/chat?press=["updates"]', c.REPORT, CONFIRMED),
    form("/chat", {"text": "update training: We are ready."}, "updates", IN_GROUP),
    form("/chat", {"text": "update training: We are ready."}, "update_drafts", SIGNED_IN - IN_GROUP),
    form("/chat", {"text": "vote {open_vote} yes"}, "ballots", DELEGATE),
    form("/chat?fewer={leads_proof}", {}, "members", EVERYBODY),
    form("/chat?fewer={forged_proof}", {}, "members", NOBODY),
    page("/mails?reader={leads_proof}", "still request a sign-in link", EVERYBODY),
    form("/mails?reader={leads_proof}", {}, "members", EVERYBODY),
    form("/mails?reader={forged_proof}", {}, "members", NOBODY),
    page("/link-request?change=1&proof={forged_proof}", "it can vote and post as you", NOBODY),
    form("/link-request?change=1&proof={forged_proof}", {}, "members", NOBODY),
    page("/chat/events", "event: turnout", CONFIRMED),
    page("/chat/events?meeting={next}", c.AGENDA_ITEM, CONFIRMED),
    page("/chat/events?screen={next}", c.MEETING, CONFIRMED),
    page("/chat/events?vote={open_vote}", "event: turnout", CONFIRMED),
    part("/chat/events?desk", "Reminders: ", SECRETARY),
    page("/answers/{leads_answer}", c.LEADS_ANSWER, LEAD),
    part("/me?done={leads_answer}", c.LEADS_ANSWER, LEAD),
    page("/messages", "Your messages", SIGNED_IN),
    part("/messages", c.CALL_LINK, IN_GROUP),
)

PEOPLE = (
    page("/me", "About you</h1>", SIGNED_IN),
    part("/me", c.LEADS_ADDRESS, LEAD),
    page("/my-data", "{mail}", SIGNED_IN),
    page("/my-data.html", "{mail}", SIGNED_IN),
    page("/my-data.json", "{mail}", SIGNED_IN),
    part("/my-data.json", c.COMMENT, only("group-member")),
    page("/people", "Dario Conti", CONFIRMED),
    part("/people", "they work for Harbour Aid", SECRETARY | DELEGATE),
    page("/people.xlsx", "Andes Supply", SECRETARY),
    page("/organisations/{organisation}", "Mira Okafor", CONFIRMED),
    part("/organisations/{organisation}", c.LEADS_ADDRESS, SECRETARY),
    page("/organisations/{organisation}/standing", "Participation: Blue Ridge Relief", CONFIRMED),
    page("/desk", "Confirm Uma Novak", SECRETARY),
    upload("/desk", "name,class\nDelta Cargo,ngo\n", "Delta Cargo", SECRETARY),
)

GROUPS = (
    page("/groups", "Training", SIGNED_IN | IF_PUBLIC),
    part("/groups", "Group lead", CONFIRMED),
    page("/groups/training", "Training", SIGNED_IN | IF_PUBLIC),
    part("/groups/training", c.UPDATE, CONFIRMED),
    part("/groups/training", c.CALL, CONFIRMED),
    part("/groups/training", c.POLL, IN_GROUP | SECRETARY),
    part("/groups/training", "Leave</button>", IN_GROUP),
    page("/groups/training/about", "Training", SIGNED_IN | IF_PUBLIC),
    page("/groups/training/documents", c.FILE_NAME, CONFIRMED),
    part("/groups/training/documents", c.REPLYS_FILE_NAME, CONFIRMED),
    part("/groups/training/documents", c.SHARED_OUTPUT, CONFIRMED),
    part("/groups/training/documents", c.DRAFTS_FILE_NAME, LEAD),
    part("/groups/training/documents", "unposted.pdf", NOBODY),
    part("/groups/training/documents", c.HIDDEN_REPLYS_FILE_NAME, NOBODY),
    part("/groups/training/documents", '"pin file"', LEAD | SECRETARY),
    part("/groups/training/documents", 'type="file"', IN_GROUP),
    page("/groups/global-meeting/documents", "motion.pdf", CONFIRMED),
    part("/groups/global-meeting/documents", "Spring meeting", CONFIRMED),
    part("/groups/global-meeting/documents", "Summer meeting", NOBODY),
    part("/groups/global-meeting/documents", '"pin file"', SECRETARY),
    part("/groups/global-meeting/documents", 'type="file"', SECRETARY),
    page("/groups/training/people", "Who can vote in this group", CONFIRMED),
    page("/groups/training/standing", "Participation: Training", CONFIRMED),
    page("/groups/training/report", "Training", CONFIRMED),
    part("/groups/training/report", c.REPORT_DRAFT, REPORTERS),
    page("/updates/{update}", c.UPDATE, CONFIRMED),
    page("/updates/{report}", c.REPORT, CONFIRMED),
    part("/updates/{hidden_update}", c.HIDDEN_UPDATE, NOBODY),
    page("/polls/{poll}", c.POLL, IN_GROUP | SECRETARY),
    page("/polls", "All polls</h1>", CONFIRMED),
    part("/polls", c.POLL, IN_GROUP | SECRETARY),
    part("/polls?group=training", c.POLL, IN_GROUP | SECRETARY),
    part("/polls/{poll}", "answers.xlsx", only("group-member") | SECRETARY),
    page("/polls/{poll}/answers.xlsx", c.POLL_OPTION, only("group-member") | SECRETARY),
    page("/calls/{call}", c.CALL_LINK, CONFIRMED),
)

VOTES = (
    page("/start", "Start a vote", SIGNED_IN),
    part("/start", c.LEADS_DRAFT, LEAD),
    page("/start/ask", 'value="askgroup"', CONFIRMED),
    page("/start/decide", 'name="field-question"', LEAD | CHAIR | SECRETARY),
    page("/start/choose", 'name="field-question"', LEAD | CHAIR | SECRETARY),
    part("/start/decide?like={leads_draft}", c.LEADS_DRAFT, NOBODY),
    page("/drafts/{leads_draft}", c.LEADS_DRAFT, LEAD),
    page("/drafts/{orphaned_draft}", c.ORPHANED_DRAFT, LEAD | SECRETARY),
    page("/drafts/{handed_in_draft}", c.HANDED_IN_DRAFT, LEAD | CHAIR | SECRETARY),
    part("/drafts/{open_vote}", c.OPEN_VOTE, CONFIRMED),
    page("/drafts/{leads_draft}/change", c.LEADS_DRAFT, LEAD),
    page("/drafts/{handed_in_draft}/change", c.HANDED_IN_DRAFT, LEAD | CHAIR | SECRETARY),
    page("/votes/{leads_draft}", c.LEADS_DRAFT, NOBODY),
    page("/votes/{discarded_draft}", c.DISCARDED_DRAFT, NOBODY),
    page("/votes/{open_vote}", c.OPEN_VOTE, CONFIRMED),
    page("/votes/{open_group_vote}", c.COMMENT, CONFIRMED),
    page("/votes/{closed_group_vote}", c.CLOSED_GROUP_VOTE, CONFIRMED),
    page("/votes/{pending_vote}", c.REASON, CONFIRMED),
    part("/votes/{pending_vote}", "{receipt}", DELEGATE),
    page("/votes/{final_vote}", c.FINAL_VOTE, CONFIRMED | BOARD_READERS),
    part("/votes/{final_vote}", "Andes Supply", CONFIRMED),
    page("/votes/{election}", c.ELECTION, CONFIRMED),
)

RECORD = (
    page("/record", "Voting record", CONFIRMED),
    page("/record.zip", c.FINAL_VOTE, CONFIRMED),
    page("/meetings/{published}/record.zip", c.FINAL_VOTE, CONFIRMED),
    page("/votes/{final_vote}/record.zip", c.FINAL_VOTE, CONFIRMED),
    page("/votes/{final_vote}/record.json", c.FINAL_VOTE, CONFIRMED),
    page("/votes/{final_vote}/check", c.FINAL_VOTE, CONFIRMED),
    page("/votes/{leads_draft}/record.zip", c.LEADS_DRAFT, NOBODY),
    page("/votes/{leads_draft}/record.json", c.LEADS_DRAFT, NOBODY),
    page("/votes/{leads_draft}/check", c.LEADS_DRAFT, NOBODY),
    page("/receipts?code={receipt}", "This ballot was cast in vote 4 and is entry", CONFIRMED),
    page("/receipts/{receipt}", "This ballot was cast in vote 4 and is entry", CONFIRMED),
    part("/receipts/{receipt}", "Recorded choice: No", DELEGATE),
    page("/receipts/{receipt}.json", "payload", DELEGATE),
    page("/receipts/{leavers_receipt}.json", "payload", NOBODY),
)

MEETINGS = (
    part("/meetings", c.MEETING, SIGNED_IN | IF_PUBLIC),
    page("/meetings/{next}", c.MEETING, SIGNED_IN | IF_PUBLIC),
    part("/meetings/{next}", c.AGENDA_ITEM, CONFIRMED),
    part("/meetings/{next}", c.MEETING_LINK, CONFIRMED),
    part("/meetings/{next}", "Andes Supply", CONFIRMED),
    part("/meetings/{next}", "What Plenary will do", SECRETARY),
    part("/meetings/{unpublished}", c.PENDING_VOTE, CONFIRMED),
    part("/meetings/{published}", c.ROOM_DECISION, CONFIRMED),
    form("/meetings/{next}/desk", {"item": "{item}", "notes": "Costs differ."}, "minutes", CHAIR | SECRETARY),
    form("/meetings/{next}/agenda", {"t1-0": "Customs delays"}, "agenda_items", SECRETARY),
    part("/meetings/{next}/desk", c.AGENDA_ITEM, CONFIRMED),
    part("/meetings/{next}/agenda", c.AGENDA_ITEM, CONFIRMED),
    page("/meetings/{next}/participants.xlsx", "Andes Supply", SECRETARY),
    page("/meetings/{next}/screen", c.MEETING, CONFIRMED),
    page("/meetings/{next}/briefing", c.REPORT, CONFIRMED),
    page("/meetings/{next}/briefing.md", c.REPORT, CONFIRMED),
    page("/meetings/{next}/briefing.docx", c.REPORT, CONFIRMED),
    page("/meetings/{next}/briefing.pdf", c.MEETING, CONFIRMED),
)

MINUTES = (
    page("/notes/{unminuted}", "Download", CHAIR | SECRETARY),
    page("/notes/{unpublished}", c.DRAFT_MINUTES, CHAIR | SECRETARY),
    page("/notes/{unpublished}/1", c.DRAFT_MINUTES, CHAIR | SECRETARY),
    page("/notes/{unpublished}/public", c.DRAFT_MINUTES, CHAIR | SECRETARY),
    page("/notes/{unpublished}/public.en.md", c.DRAFT_MINUTES, CHAIR | SECRETARY),
    page("/notes/{unpublished}/1/content.json", c.DRAFT_MINUTES, CHAIR | SECRETARY),
    page("/notes/{published}", c.PUBLISHED_REPORT, CONFIRMED | IF_PUBLIC),
    part("/notes/{published}", c.UPDATE_WITHOUT_REPORT, NOBODY),
    part("/notes/{published}", c.OWNER_OF_ACTION, CONFIRMED),
    page("/notes/{published}/1", c.PUBLISHED_REPORT, CHAIR | SECRETARY),
    page("/notes/{published}/public", c.PUBLISHED_REPORT, CONFIRMED | IF_PUBLIC),
    part("/notes/{published}/public", c.OWNER_OF_ACTION, NOBODY),
    page("/notes/{published}/downloads", "public.en.pdf", CONFIRMED | IF_PUBLIC),
    part("/notes/{published}/downloads", "members.en.pdf", CONFIRMED),
    page("/notes/{published}/2/content.json", c.PUBLISHED_REPORT, CONFIRMED | IF_PUBLIC),
    page("/notes/{published}/2/public.en.md", c.PUBLISHED_REPORT, CONFIRMED | IF_PUBLIC),
    page("/notes/{published}/2/public.en.docx", c.PUBLISHED_REPORT, CONFIRMED | IF_PUBLIC),
    page("/notes/{published}/2/public.en.pdf", "Spring meeting", CONFIRMED | IF_PUBLIC),
    page("/notes/{published}/2/members.en.md", c.OWNER_OF_ACTION, CONFIRMED),
    page("/notes/{published}/2/members.en.docx", c.OWNER_OF_ACTION, CONFIRMED),
    page("/notes/{published}/2/members.en.pdf", "Spring meeting", CONFIRMED),
)

PUBLIC_FILE_READERS = CONFIRMED | MEMBERS_TOKEN | (BOARD_READERS - ENDED_TOKENS)

FILES = (
    page("/files/{file}", c.FILE, CONFIRMED | MEMBERS_TOKEN),
    page("/files/{file}/download", c.FILE_NAME, CONFIRMED),
    page("/files/{shared_file}", c.SHARED_FILE, CONFIRMED | MEMBERS_TOKEN),
    page("/files/{endorsed_file}", c.ENDORSED_FILE, PUBLIC_FILE_READERS),
    page("/files/{endorsed_file}/download", "handbook.pdf", CONFIRMED | BOARD_READERS),
    page("/files/{replys_file}", c.REPLYS_FILE, CONFIRMED | MEMBERS_TOKEN),
    page("/files/{hidden_replys_file}", c.HIDDEN_REPLYS_FILE, NOBODY),
    page("/files/{drafts_file}", c.DRAFTS_FILE, LEAD),
    page("/files/{agendas_file}", "A motion", CONFIRMED | MEMBERS_TOKEN),
    page("/files/{unposted_file}", "Unposted", LEAD),
    page("/files/{removed_file}", "(Removed)", NOBODY),
    page("/files/{picture_file}/thumbnail", "PNG", CONFIRMED),
    page("/pictures/{picture}", "PNG", EVERYBODY),
    page("/pictures/{unposted_picture}", "PNG", NOBODY),
    page("/files/add/update-{update}", c.FILE_NAME, CONFIRMED),
    part("/files/add/update-{update}", 'type="file"', only("group-member")),
    part("/files/add/update-{update}", '"remove file"', SECRETARY),
    part("/files/add/update-{update}", '"delete-file"', only("group-member")),
    page("/files/add/vote-{leads_draft}", c.DRAFTS_FILE_NAME, LEAD),
    part("/files/add/item-{item}", 'type="file"', SECRETARY),
    upload("/files/add/update-{update}", "tents,40\n", "File saved: list.csv", only("group-member")),
    upload("/files/add/meeting-{next}", "tents,40\n", "File saved: list.csv", SECRETARY),
    part("/updates/{update}", "/files/add/update-", only("group-member") | SECRETARY),
    part("/updates/{update}", c.REPLYS_FILE_NAME, CONFIRMED),
    page("/files/add/remark-{reply}", c.REPLYS_FILE_NAME, CONFIRMED),
    part("/files/add/remark-{reply}", 'type="file"', only("focal-point")),
    part("/files/add/remark-{hidden_reply}", 'type="file"', NOBODY),
    part("/files/add/remark-{hidden_reply}", c.HIDDEN_REPLYS_FILE_NAME, NOBODY),
    part("/updates/{update}", c.HIDDEN_REPLYS_FILE_NAME, NOBODY),
    upload("/files/add/remark-{reply}", "tents,40\n", "File saved: list.csv", only("focal-point")),
    form_with_file({"form": "reply update", "arg-update": "{update}", "field-text": "Noted."}, CONFIRMED),
    form_with_file({"form": "add document", "arg-group": "training"}, IN_GROUP),
    form_with_file({"form": "add document", "arg-group": "global-meeting"}, SECRETARY),
)

CALENDARS = (
    page("/calendar/meetings.ics", c.MEETING, UNLESS_OFF),
    part("/calendar/meetings.ics", c.MEETING_LINK, NOBODY),
    page("/calendar/meetings/{next}.ics", c.MEETING, SIGNED_IN | UNLESS_OFF),
    part("/calendar/meetings/{next}.ics", c.MEETING_LINK, CONFIRMED),
    page("/calendar/sessions/{session}.ics", c.MEETING, SIGNED_IN | UNLESS_OFF),
    part("/calendar/sessions/{session}.ics", c.MEETING_LINK, CONFIRMED),
    page("/calendar/calls/{call}.ics", c.CALL_LINK, CONFIRMED),
    page("/calendar/own/{feed}.ics", c.MEETING, HAS_CALENDAR),
    part("/calendar/own/{feed}.ics", c.MEETING_LINK, CONFIRMED),
    part("/calendar/own/{feed}.ics", c.CALL_LINK, IN_GROUP),
    page("/calendar/own/{chairs_feed}.ics", c.MEETING_LINK, EVERYBODY),
    page("/calendar/own/{replaced_feed}.ics", c.MEETING, NOBODY),
)

API = (
    page("/api/v1/openapi.json", '"openapi"', EVERYBODY),
    page("/api/v1/groups", "Training", ANY_TOKEN),
    page("/api/v1/groups/training", "Training", ANY_TOKEN),
    page("/api/v1/meetings", c.MEETING, ANY_TOKEN),
    part("/api/v1/meetings", c.MEETING_LINK, MEMBERS_TOKEN),
    page("/api/v1/meetings/{next}", c.MEETING, ANY_TOKEN),
    part("/api/v1/meetings/{next}", c.MEETING_LINK, MEMBERS_TOKEN),
    page("/api/v1/decisions", c.FINAL_VOTE, ANY_TOKEN),
    part("/api/v1/decisions", c.ROOM_DECISION, MEMBERS_TOKEN),
    part("/api/v1/decisions", c.PENDING_VOTE, MEMBERS_TOKEN),
    page("/api/v1/decisions/vote-{final_vote}", c.FINAL_VOTE, ANY_TOKEN),
    page("/api/v1/decisions/vote-{closed_group_vote}", c.CLOSED_GROUP_VOTE, MEMBERS_TOKEN),
    page("/api/v1/decisions/room-{room_decision}", c.ROOM_DECISION, MEMBERS_TOKEN),
    page("/api/v1/results", c.FINAL_VOTE, ANY_TOKEN),
    part("/api/v1/results", c.OPEN_VOTE, MEMBERS_TOKEN),
    part("/api/v1/results", c.PENDING_VOTE, MEMBERS_TOKEN),
    page("/api/v1/results/{final_vote}", c.FINAL_VOTE, ANY_TOKEN),
    page("/api/v1/results/{pending_vote}", c.PENDING_VOTE, MEMBERS_TOKEN),
    page("/api/v1/results/{open_vote}", c.OPEN_VOTE, MEMBERS_TOKEN),
    page("/api/v1/results/{closed_group_vote}", c.CLOSED_GROUP_VOTE, MEMBERS_TOKEN),
    page("/api/v1/results/{election}", c.ELECTION, MEMBERS_TOKEN),
    page("/api/v1/results/{leads_draft}", c.LEADS_DRAFT, NOBODY),
    page("/api/v1/results/{discarded_draft}", c.DISCARDED_DRAFT, NOBODY),
    part("/api/v1/updates", c.UPDATE, MEMBERS_TOKEN),
    page("/api/v1/updates/{update}", c.UPDATE, MEMBERS_TOKEN),
    page("/api/v1/updates/{hidden_update}", c.HIDDEN_UPDATE, NOBODY),
    part("/api/v1/reports", c.REPORT, MEMBERS_TOKEN),
    page("/api/v1/reports/{report}", c.REPORT, MEMBERS_TOKEN),
    part("/api/v1/updates/{update}", c.FILE_NAME, MEMBERS_TOKEN),
    page("/api/v1/files/{file}", c.FILE, MEMBERS_TOKEN),
    page("/api/v1/files/{drafts_file}", c.DRAFTS_FILE, NOBODY),
    page("/api/v1/files/{unposted_file}", "Unposted", NOBODY),
    page("/api/v1/files/{endorsed_file}", c.ENDORSED_FILE, MEMBERS_TOKEN | (ANY_TOKEN & IF_PUBLIC)),
    part("/api/v1/outputs", "handbook.pdf", MEMBERS_TOKEN | (ANY_TOKEN & IF_PUBLIC)),
    page("/api/v1/outputs/{endorsed_output}", "handbook.pdf", MEMBERS_TOKEN | (ANY_TOKEN & IF_PUBLIC)),
    page("/api/v1/outputs/{shared_output}", c.SHARED_FILE_NAME, MEMBERS_TOKEN),
    part("/api/v1/calls", c.CALL_LINK, MEMBERS_TOKEN),
    page("/api/v1/calls/{call}", c.CALL_LINK, MEMBERS_TOKEN),
    part("/api/v1/polls", c.POLL, MEMBERS_TOKEN),
    page("/api/v1/polls/{poll}", c.POLL, MEMBERS_TOKEN),
    api_post("/api/v1/announcements", {"group": "everybody", "text": "Closed"}, "updates", POSTING_TOKEN),
    api_post("/api/v1/polls", {"group": "training", "question": "Lunch?"}, "quick_polls", POSTING_TOKEN),
    api_post("/api/v1/updates", {"group": "training", "text": "From outside"}, "updates", NOBODY),
)

ROWS = (
    *GENERAL,
    *SIGNING_IN,
    *BOARD,
    *HOME,
    *PEOPLE,
    *GROUPS,
    *VOTES,
    *RECORD,
    *MEETINGS,
    *MINUTES,
    *FILES,
    *CALENDARS,
    *API,
)

MEMBERS = CONFIRMED | MEMBERS_TOKEN

SECRETS = {
    c.PENDING_VOTE: MEMBERS | BOARD_READERS,
    c.OPEN_VOTE: MEMBERS,
    c.OPEN_GROUP_VOTE: MEMBERS,
    c.CLOSED_GROUP_VOTE: MEMBERS,
    c.ELECTION: MEMBERS,
    c.COLLEAGUE: CONFIRMED,
    c.OWNER_OF_ACTION: CONFIRMED,
    c.REASON: CONFIRMED,
    c.COMMENT: CONFIRMED,
    c.LEADS_DRAFT: LEAD,
    c.DISCARDED_DRAFT: LEAD,
    c.SHARED_OUTPUT: MEMBERS,
    c.FILE_NAME: MEMBERS,
    c.FILE: MEMBERS,
    c.REPLYS_FILE_NAME: MEMBERS,
    c.REPLYS_FILE: MEMBERS,
    c.HIDDEN_REPLYS_FILE_NAME: LEAD,  # she has sent it, so it is among her own data
    c.HIDDEN_REPLYS_FILE: NOBODY,
    c.SHARED_FILE_NAME: MEMBERS,
    c.SHARED_FILE: MEMBERS,
    c.DRAFTS_FILE_NAME: LEAD,
    c.DRAFTS_FILE: LEAD,
    c.REMOVAL: CONFIRMED,
    c.AGENDA_ITEM: CONFIRMED,
    c.DRAFT_MINUTES: MEMBERS,
    c.UPDATE: MEMBERS,
    c.UPDATE_WITHOUT_REPORT: MEMBERS,
    c.POLL: IN_GROUP | SECRETARY | MEMBERS_TOKEN,
    c.POLL_OPTION: IN_GROUP | SECRETARY | MEMBERS_TOKEN,
    c.REPORT: MEMBERS,
    c.UNPUBLISHED_REPORT: MEMBERS,
    c.REPORT_DRAFT: REPORTERS,
    c.HIDDEN_UPDATE: only("group-member"),
    c.MEETING_LINK: MEMBERS,
    c.CALL_LINK: MEMBERS,
    c.LEADS_ADDRESS: LEAD | SECRETARY,
    c.QUESTION_TO_SECRETARIAT: SECRETARY | only("unconfirmed"),
}
"""No answer to any row contains these words for other readers, unless a row gives the words to them."""

PLATFORM_ROUTES = {
    "/slack/events": "Slack signs its requests; tests/adapters/slack/test_gate.py checks that",
    "/api/messages": "Teams sends a token of Microsoft; tests/adapters/teams/test_gate.py checks that",
}
"""Routes that are not for readers, with the reason."""

DEMO_ROUTES = {
    "GET /demo",
    "GET /demo/board",
    "GET /demo/photo",
    "GET /demo/stepping",
    "POST /demo/as/{number:int}",
    "POST /demo/press",
    "POST /demo/step/{to}",
    "POST /demo/tour/{number:int}",
}
"""They let everybody act as any invented person, so they must exist only in the demonstration."""
