# A project whose people vote for themselves, not for their employers.
community: steering
name: Lighthouse Project
runs_itself: yes
organisations:
  member: {name: Company or university, votes: no}
groups:
  assembly:
    kind: plenary
    name: the assembly
  maintainers:
    name: Maintainers
    aliases: [committers]
    mandate:
      purpose: Keep the lighthouse lit.
      objectives: [Review every change, Release twice a year]
      start: 2026-01-01
      end: 2028-12-31

# Each representative in a group is a voter.
profiles:
  change:                             # three votes for, and nobody against
    name: Change
    body: persons
    threshold: {minimum_for: 3, veto: yes}
    quorum: {of: none}
    window: 3d
    shortest: 72h
    joined_for: 0 days
  charter:                            # a change of what everybody has agreed to
    name: Change of the charter
    body: persons
    threshold: {share: at least 2/3, base: eligible, at_most_against: at most 1/4}
    quorum: {of: none}
    window: 7d
    joined_for: 0 days
  steering-seats:                     # "no opinion" compares a candidate with nobody
    name: Seats of the steering committee
    body: persons
    kind: schulze
    seats: 2
    quorum: {of: none}
    window: 14d
    joined_for: 0 days
  mood:
    name: Mood
    body: persons
    kind: plurality
    quorum: {of: none}
    window: 1d
    shortest: 1h
    straw: yes
    joined_for: 0 days
  lazy-consensus:
    name: Lazy consensus
    body: persons
    kind: consensus
    window: 5d
    joined_for: 0 days
calendar: {rule: FREQ=YEARLY;BYMONTH=3;BYDAY=1TU, first: 2026-03-03, at: 16:00}
