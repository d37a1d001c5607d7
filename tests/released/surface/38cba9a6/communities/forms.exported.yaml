community: forms
name: Forms
languages:
- 'no'
zone: Europe/Oslo
members: organisations
runs_itself: false
operator: The office
strategy: Plan 2030
organisations:
  member:
    name: Member
    votes: true
  partner:
    name: Partner
    votes: true
  observer:
    name: Observer
    votes: false
groups:
  assembly:
    kind: plenary
    name: the assembly
    aliases: []
  news:
    kind: information
    name: News
    aliases: []
  board:
    kind: advisory
    name: Board
    aliases: []
  garden:
    kind: working
    name: Garden
    aliases:
    - parks
    - '12'
    contact: Ana Reyes
    mandate:
      purpose: Plant trees.
      pillar:
        title: Trees
        link: https://example.org/trees
      plan:
        title: Plan of the year
      objectives:
      - Plant a tree
      - Draw a map
      deliverables:
      - title: Map
        due: 2027-06-30
      start: 2027-01-01
      end: 2028-12-31
      review: 182 days
      minimum_units: 2
seats:
  speaker:
    body: board
    name: Speaker
    kind: permanent
    term: 0 days
    term_limit: 0
    chair: true
  member-1:
    body: board
    name: Member 1
    kind: elected
    constituency: member
    term: 730 days
    term_limit: 2
    chair: false
  member-2:
    body: board
    name: Member 2
    kind: elected
    constituency: member
    term: 730 days
    term_limit: 2
    chair: false
  guest:
    body: board
    name: Guest
    kind: observer
    term: 365 days
    term_limit: 0
    chair: false
profiles:
  motion:
    name: Motion
    body: plenary
    for:
    - plenary
    roll: signed-up
    kind: motion
    threshold:
      share: more than 1/2
      base: decided
      unanimous: false
      at_most_against: at most 1/4
      minimum_for: 3
      veto: false
    quorum:
      of: cast
      share: at least 1/3
    secrecy: open
    window: 5 days
    shortest: 2 days
    from_meeting: true
    challenge: 5 days
    certified: true
    tie_break: false
    early_close: false
    closes_when_all_voted: false
    recorded: false
    endorses: true
    joined_for: 14 days
    seats: 1
    straw: false
    recusal: true
  statute:
    name: Statute
    body: plenary
    for:
    - plenary
    roll: signed-up
    kind: motion
    threshold:
      share: at least 2/3
      base: present
      unanimous: false
      minimum_for: 0
      veto: false
    quorum:
      of: present
      number: 5
    secrecy: open
    window: 5 days
    shortest: 2 days
    from_meeting: false
    challenge: 5 days
    certified: true
    tie_break: false
    early_close: false
    closes_when_all_voted: false
    recorded: false
    endorses: false
    joined_for: 14 days
    seats: 1
    straw: false
    recusal: true
  charter:
    name: Charter
    body: plenary
    for:
    - plenary
    roll: signed-up
    kind: motion
    threshold:
      share: more than 1/2
      base: eligible
      unanimous: true
      minimum_for: 0
      veto: false
    quorum:
      of: decided
      share: more than 1/2
    secrecy: open
    window: 5 days
    shortest: 2 days
    from_meeting: false
    challenge: 5 days
    certified: true
    tie_break: false
    early_close: false
    closes_when_all_voted: false
    recorded: false
    endorses: false
    joined_for: 14 days
    seats: 1
    straw: false
    recusal: true
  veto:
    name: Veto
    body: group
    for:
    - working
    kind: motion
    threshold:
      share: more than 1/2
      base: cast
      unanimous: false
      minimum_for: 0
      veto: true
    quorum:
      of: number
      number: 2
    secrecy: open
    window: 5 days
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
  one:
    name: One
    body: group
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
    window: 90 minutes
    shortest: 1 minute
    from_meeting: false
    challenge: 0 days
    certified: false
    tie_break: false
    early_close: true
    closes_when_all_voted: false
    recorded: false
    endorses: false
    joined_for: 14 days
    seats: 1
    straw: false
    recusal: true
  any:
    name: Any
    body: persons
    for:
    - working
    kind: approval
    threshold:
      share: more than 1/2
      base: decided
      unanimous: false
      minimum_for: 0
      veto: false
    quorum:
      of: cast
      share: more than 1/2
    secrecy: confidential
    window: 1 day
    shortest: 1 day
    from_meeting: false
    challenge: 0 days
    certified: false
    tie_break: false
    early_close: false
    closes_when_all_voted: false
    recorded: false
    endorses: false
    joined_for: 14 days
    seats: 2
    straw: true
    recusal: true
  order:
    name: Order
    body: group
    for:
    - working
    kind: irv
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
    window: 7 days
    shortest: 1 hour
    from_meeting: false
    challenge: 0 days
    certified: false
    tie_break: false
    early_close: false
    closes_when_all_voted: false
    recorded: true
    endorses: false
    joined_for: 14 days
    seats: 1
    straw: false
    recusal: true
  pairs:
    name: Pairs
    body: group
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
      of: cast
      share: more than 1/2
    secrecy: open
    window: 14 days
    shortest: 30 minutes
    from_meeting: false
    challenge: 0 days
    certified: false
    tie_break: false
    early_close: false
    closes_when_all_voted: false
    recorded: false
    endorses: false
    joined_for: 14 days
    seats: 1
    straw: false
    recusal: false
  shares:
    name: Shares
    body: group
    for:
    - working
    kind: stv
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
    window: 14 days
    shortest: 2 minutes
    from_meeting: false
    challenge: 0 days
    certified: false
    tie_break: false
    early_close: false
    closes_when_all_voted: false
    recorded: false
    endorses: false
    joined_for: 14 days
    seats: 3
    straw: false
    recusal: true
  board:
    name: Board
    body: seats
    for:
    - advisory
    kind: motion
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
    shortest: 2 days
    from_meeting: false
    challenge: 0 days
    certified: false
    tie_break: true
    early_close: false
    closes_when_all_voted: false
    recorded: false
    endorses: false
    joined_for: 14 days
    seats: 1
    straw: false
    recusal: true
  call:
    name: Call
    body: plenary
    for:
    - plenary
    roll: signed-up
    kind: consensus
    threshold:
      share: more than 1/2
      base: decided
      unanimous: false
      minimum_for: 0
      veto: false
    quorum:
      of: none
    secrecy: open
    window: 10 days
    shortest: 5 days
    from_meeting: false
    challenge: 0 days
    certified: false
    tie_break: false
    early_close: false
    closes_when_all_voted: false
    recorded: false
    endorses: false
    joined_for: 14 days
    seats: 1
    straw: false
    recusal: true
  seats:
    name: Seats
    body: plenary
    for:
    - plenary
    roll: signed-up
    kind: stv-scottish
    threshold:
      share: more than 1/2
      base: decided
      unanimous: false
      minimum_for: 0
      veto: false
    quorum:
      of: cast
      share: more than 1/2
    secrecy: sealed
    window: 5 days
    shortest: 2 days
    from_meeting: false
    challenge: 5 days
    certified: true
    tie_break: false
    early_close: false
    closes_when_all_voted: false
    recorded: false
    endorses: false
    joined_for: 14 days
    seats: 1
    straw: false
    recusal: true
    election:
      seconders: 1
      cap: 2
      unopposed: declared
      voters: all
  row:
    name: Row
    body: plenary
    for:
    - plenary
    roll: signed-up
    kind: irv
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
    shortest: 2 days
    from_meeting: false
    challenge: 5 days
    certified: true
    tie_break: false
    early_close: false
    closes_when_all_voted: false
    recorded: false
    endorses: false
    joined_for: 14 days
    seats: 1
    straw: false
    recusal: true
    election:
      seconders: 0
      cap: 0
      unopposed: confirmed
      voters: constituency
calendar:
  rule: FREQ=MONTHLY;INTERVAL=2;BYDAY=1TH
  first: 2027-01-07
  at: 09:30
  zone: Europe/Rome
  days: 2
  lasts: 4 hours
  name: Meeting
  phases:
    papers: 14 days
    freeze: 7 days
    voting: 5 days
    record: 14 days
record:
  name: Minutes
  series: MIN
prompts:
  ballots:
    about: vote
    at:
    - opening
    - half-way
    before:
    - 1 day
    - 3 hours
    apart: 12 hours
    whom: voters
    then: []
  updates:
    about: update
    at: []
    before:
    - 56 days
    - 2 days
    apart: 1 day
    whom: leads
    then:
    - co-lead
    - focal-point
    - secretary
  reports:
    about: update
    at: []
    before:
    - 7 days
    - 2 days
    apart: 1 day
    whom: leads
    then:
    - co-lead
    - focal-point
    - secretary
  registrations:
    about: registration
    at: []
    before:
    - 28 days
    apart: 1 day
    whom: everybody
    then: []
  gaps:
    about: missing
    at: []
    before:
    - 21 days
    apart: 1 day
    whom: secretary
    then: []
  forecasts:
    about: forecast
    at:
    - half-way
    before: []
    apart: 1 day
    whom: opener
    then: []
  actions:
    about: action-due
    at: []
    before:
    - 7 days
    apart: 1 day
    whom: owner
    then: []
  reviews:
    about: review-due
    at: []
    before:
    - 7 days
    apart: 1 day
    whom: leads
    then:
    - co-lead
    - focal-point
    - secretary
  endings:
    about: mandate-expiring
    at: []
    before:
    - 84 days
    apart: 1 day
    whom: leads
    then:
    - co-lead
    - focal-point
    - secretary
  vacancies:
    about: role-vacant
    at: []
    before:
    - 14 days
    apart: 1 day
    whom: secretary
    then: []
  news-due:
    about: any-news
    at: []
    before:
    - 56 days
    apart: 1 day
    whom: members
    then: []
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
  acts: 2
  within: 365 days
  warning: 56 days
keep:
  people: 1095 days
  words: 1825 days
  messages: 365 days
  wordings: 1095 days
  absences: 730 days
  reads: 365 days
