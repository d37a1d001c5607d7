community: steering
name: Lighthouse Project
languages:
- en
zone: UTC
members: organisations
runs_itself: true
operator: Lighthouse Project
organisations:
  member:
    name: Company or university
    votes: false
groups:
  assembly:
    kind: plenary
    name: the assembly
    aliases: []
  maintainers:
    kind: working
    name: Maintainers
    aliases:
    - committers
    mandate:
      purpose: Keep the lighthouse lit.
      objectives:
      - Review every change
      - Release twice a year
      start: 2026-01-01
      end: 2028-12-31
      review: 182 days
      minimum_units: 3
seats: {}
profiles:
  change:
    name: Change
    body: persons
    for:
    - working
    kind: motion
    threshold:
      share: more than 1/2
      base: decided
      unanimous: false
      minimum_for: 3
      veto: true
    quorum:
      of: none
    secrecy: open
    window: 3 days
    shortest: 3 days
    from_meeting: false
    challenge: 0 days
    certified: false
    tie_break: false
    early_close: false
    closes_when_all_voted: false
    recorded: false
    endorses: false
    joined_for: 0 days
    seats: 1
    straw: false
    recusal: true
  charter:
    name: Change of the charter
    body: persons
    for:
    - working
    kind: motion
    threshold:
      share: at least 2/3
      base: eligible
      unanimous: false
      at_most_against: at most 1/4
      minimum_for: 0
      veto: false
    quorum:
      of: none
    secrecy: open
    window: 7 days
    shortest: 2 days
    from_meeting: false
    challenge: 0 days
    certified: false
    tie_break: false
    early_close: false
    closes_when_all_voted: false
    recorded: false
    endorses: false
    joined_for: 0 days
    seats: 1
    straw: false
    recusal: true
  steering-seats:
    name: Seats of the steering committee
    body: persons
    for:
    - working
    kind: schulze
    threshold:
      share: more than 1/2
      base: decided
      unanimous: false
      minimum_for: 0
      veto: false
    quorum:
      of: none
    secrecy: open
    window: 14 days
    shortest: 2 days
    from_meeting: false
    challenge: 0 days
    certified: false
    tie_break: false
    early_close: false
    closes_when_all_voted: false
    recorded: false
    endorses: false
    joined_for: 0 days
    seats: 2
    straw: false
    recusal: true
  mood:
    name: Mood
    body: persons
    for:
    - working
    kind: plurality
    threshold:
      share: more than 1/2
      base: decided
      unanimous: false
      minimum_for: 0
      veto: false
    quorum:
      of: none
    secrecy: open
    window: 1 day
    shortest: 1 hour
    from_meeting: false
    challenge: 0 days
    certified: false
    tie_break: false
    early_close: false
    closes_when_all_voted: false
    recorded: false
    endorses: false
    joined_for: 0 days
    seats: 1
    straw: true
    recusal: true
  lazy-consensus:
    name: Lazy consensus
    body: persons
    for:
    - working
    kind: consensus
    threshold:
      share: more than 1/2
      base: decided
      unanimous: false
      minimum_for: 0
      veto: false
    quorum:
      of: cast
      share: more than 1/2
    secrecy: open
    window: 5 days
    shortest: 5 days
    from_meeting: false
    challenge: 0 days
    certified: false
    tie_break: false
    early_close: false
    closes_when_all_voted: false
    recorded: false
    endorses: false
    joined_for: 0 days
    seats: 1
    straw: false
    recusal: true
calendar:
  rule: FREQ=YEARLY;BYMONTH=3;BYDAY=1TU
  first: 2026-03-03
  at: '16:00'
  zone: UTC
  days: 1
  lasts: 4 hours
  name: the assembly
  phases:
    papers: 14 days
    freeze: 7 days
    voting: 5 days
    record: 14 days
prompts:
  ballot-due:
    about: vote
    at:
    - opening
    - half-way
    before:
    - 1 day
    - 3 hours
    apart: 1 day
    whom: voters
    then: []
    stops_after: 3
  news-due:
    about: any-news
    at: []
    before:
    - 56 days
    apart: 1 day
    whom: members
    then: []
  update-due:
    about: update
    at: []
    before:
    - 42 days
    - 14 days
    - 7 days
    - 2 days
    apart: 1 day
    whom: leads
    then:
    - co-lead
    - focal-point
    - secretary
    stops_after: 2
  registration-due:
    about: registration
    at: []
    before:
    - 70 days
    - 28 days
    - 7 days
    - 2 days
    apart: 1 day
    whom: everybody
    then: []
    stops_after: 2
  missing-before:
    about: missing
    at: []
    before:
    - 14 days
    - 2 days
    apart: 1 day
    whom: secretary
    then: []
  quorum-forecast:
    about: forecast
    at:
    - half-way
    before: []
    apart: 1 day
    whom: opener
    then: []
  action-due:
    about: action-due
    at: []
    before:
    - 7 days
    - 2 days
    apart: 1 day
    whom: owner
    then: []
  review-due:
    about: review-due
    at: []
    before:
    - 56 days
    - 42 days
    - 28 days
    - 14 days
    apart: 1 day
    whom: leads
    then:
    - co-lead
    - focal-point
    - secretary
    stops_after: 2
  mandate-expiring:
    about: mandate-expiring
    at: []
    before:
    - 182 days
    - 84 days
    - 42 days
    - 14 days
    - 2 days
    apart: 1 day
    whom: leads
    then:
    - co-lead
    - focal-point
    - secretary
    stops_after: 2
  role-vacant:
    about: role-vacant
    at: []
    before:
    - 56 days
    - 14 days
    apart: 1 day
    whom: secretary
    then: []
    stops_after: 2
  briefing:
    about: briefing
    at:
    - opening
    before: []
    apart: 1 day
    whom: participants
    then: []
  last-call:
    about: last-call
    at: []
    before:
    - 2 days
    apart: 1 day
    whom: delegates
    then: []
  eve:
    about: eve
    at: []
    before:
    - 1 day
    apart: 1 day
    whom: participants
    then: []
  session:
    about: session
    at: []
    before:
    - 15 minutes
    apart: 1 day
    whom: participants
    then: []
  outcome:
    about: outcome
    at:
    - opening
    before: []
    apart: 1 day
    whom: everybody
    then: []
  minutes:
    about: minutes
    at:
    - opening
    before: []
    apart: 1 day
    whom: participants
    then: []
  call-due:
    about: call
    at: []
    before:
    - 1 day
    apart: 1 day
    whom: members
    then: []
  call-over:
    about: call-over
    at:
    - opening
    before: []
    apart: 1 day
    whom: leads
    then: []
  group-vote:
    about: group-vote
    at:
    - opening
    before: []
    apart: 1 day
    whom: members
    then: []
  weekly-news:
    about: news
    at:
    - opening
    before: []
    apart: 1 day
    whom: members
    then: []
standing:
  acts: 1
  within: 365 days
  warning: 56 days
keep:
  people: 1095 days
  words: 1825 days
  messages: 365 days
  wordings: 1095 days
  absences: 730 days
  reads: 365 days
