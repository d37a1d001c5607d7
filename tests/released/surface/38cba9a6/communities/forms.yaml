# Every word that a community's file may choose, and every way to write a share, a duration, a day and a truth.
community: forms
name: Forms
zone: Europe/Oslo
operator: The office
strategy: Plan 2030
languages: ["no"]
organisations:
  member: {name: Member, votes: yes}
  partner: {name: Partner, votes: true}
  observer: {name: Observer, votes: off}
groups:
  assembly: {kind: plenary, name: the assembly}
  news: {kind: information, name: News}
  board: {kind: advisory, name: Board}
  garden:
    kind: working
    name: Garden
    aliases: [parks, "12"]
    contact: Ana Reyes
    mandate:
      purpose: Plant trees.
      pillar: {title: Trees, link: "https://example.org/trees"}
      plan: {title: Plan of the year}
      objectives: [Plant a tree, Draw a map]
      deliverables: [{title: Map, due: 2027-06-30}]
      start: 2027-01-01
      end: 2028-12-31
      review: 26 weeks
      minimum_units: 2
seats:
  speaker: {body: board, name: Speaker, chair: yes, kind: permanent}
  member: {body: board, name: Member, kind: elected, constituency: member, count: 2, term: 2 years, term_limit: 2}
  guest: {body: board, name: Guest, kind: observer, term: 1 year}
profiles:
  motion:
    name: Motion
    body: plenary
    for: [plenary]
    kind: motion
    threshold: {share: more than 1/2, base: decided, at_most_against: at most 1/4, minimum_for: 3}
    quorum: {of: cast, share: at least 1 / 3}
    window: 5d
    shortest: 48h
    challenge: 5 days
    certified: yes
    from_meeting: yes
    endorses: yes
  statute: {name: Statute, body: plenary, threshold: {share: at least 2/3, base: present}, quorum: {of: present, number: 5}}
  charter: {name: Charter, body: plenary, threshold: {base: eligible, unanimous: yes}, quorum: {of: decided}}
  veto: {name: Veto, body: group, threshold: {base: cast, veto: yes}, quorum: {of: number, number: 2}, joined_for: 0 days}
  one: {name: One, body: group, kind: plurality, quorum: {of: none}, secrecy: open, early_close: yes, window: 90 min, shortest: 1 minute}
  any: {name: Any, body: persons, for: [working], kind: approval, seats: 2, secrecy: confidential, window: 1 day, straw: yes}
  order: {name: Order, body: group, kind: irv, recorded: yes, window: 1 week, shortest: 1 hour}
  pairs: {name: Pairs, body: group, kind: schulze, recusal: no, window: 2w, shortest: 30 minutes}
  shares: {name: Shares, body: group, kind: stv, seats: 3, window: 336 hours, shortest: 2 min}
  board: {name: Board, body: seats, for: [advisory], tie_break: yes}
  call: {name: Call, body: plenary, kind: consensus, quorum: {of: none}, window: 10d}
  seats: {name: Seats, body: plenary, kind: stv-scottish, secrecy: sealed, election: {seconders: 1, cap: 2, unopposed: declared, voters: all}}
  row: {name: Row, body: plenary, kind: irv, election: {unopposed: confirmed, voters: constituency}}
calendar:
  rule: RRULE:FREQ=MONTHLY;INTERVAL=2;BYDAY=1TH
  first: 2027-01-07
  at: 9:30
  zone: Europe/Rome
  days: 2
  lasts: 4h
  name: Meeting
  phases: {papers: 2 weeks, freeze: 1w, voting: 5d, record: 14 days}
record: {name: Minutes, series: MIN}
prompts:
  ballots: {about: vote, at: [opening, half-way], before: [24h, 3 hours], apart: 12h, whom: voters}
  updates: {about: update, before: [8 weeks], whom: leads, then: [co-lead, focal-point, secretary]}
  reports: {about: meeting, before: [1 week]}
  registrations: {about: registration, before: [4 weeks], whom: everybody}
  gaps: {about: missing, before: [3 weeks], whom: secretary}
  forecasts: {about: forecast, at: [half-way], whom: opener}
  actions: {about: action-due, before: [7 days], whom: owner}
  reviews: {about: review-due, before: [1 week]}
  endings: {about: mandate-expiring, before: [12 weeks]}
  vacancies: {about: role-vacant, before: [2 weeks]}
standing: {acts: 2, within: 1 year, warning: 8 weeks}
