# Member organisations that agree on standards, a board of seven seats, and a council that keeps the whole coherent.
#
# This example differs from logistics.yaml. Several consortia work by rules like these, but
# every name and number here is invented. docs/community-file.md explains every key.

community: standards
name: {en: Interchange Forum, fr: Forum de l’interopérabilité}
languages: [en, fr]
zone: Europe/Paris
runs_itself: yes
operator:
  en: Interchange Forum staff
  fr: Équipe du Forum de l’interopérabilité
strategy:                             # each working group is chartered to carry out a part of it
  en: Roadmap 2028
  fr: Feuille de route 2028

organisations:
  member:
    name: {en: Member, fr: Membre}
  public-body:
    name: {en: Public body, fr: Organisme public}
  university:
    name: {en: University, fr: Université}
  liaison:                            # other standards bodies: they are heard everywhere and vote nowhere
    name: {en: Liaison, fr: Liaison}
    votes: nowhere

groups:
  members-meeting:
    kind: plenary
    name: {en: the members’ meeting, fr: l’assemblée des membres}
    aliases: [members’ meeting, AC, Advisory Committee, the Forum, assemblée, comité consultatif, le Forum]

  board:                              # first of the advisory bodies: its convenor names focal points
    kind: advisory
    name: {en: the board, fr: le conseil}
    aliases: [board, conseil, board of directors, conseil d’administration]

  architecture:
    kind: advisory
    name: {en: Architecture Council, fr: Conseil d’architecture}
    aliases: [the council, architects, architectes]

  formats:
    name: {en: Formats Group, fr: Groupe Formats}
    aliases: [format, file formats, formats de fichier]
    mandate:
      purpose:
        en: Describe how data is exchanged, so that any two members can without an agreement of their own.
        fr: >-
          Décrire l’échange des données, pour que deux membres quelconques y parviennent sans accord
          particulier.
      pillar:
        title: {en: "Formats, Roadmap 2028", fr: "Formats, Feuille de route 2028"}
        link: https://forum.example/roadmap#formats
      plan:
        title: {en: Work plan of the Formats Group, fr: Plan de travail du Groupe Formats}
        link: https://forum.example/formats/plan
      objectives:
        - {en: Publish the core format, fr: Publier le format de base}
        - {en: Keep a registry of extensions, fr: Tenir un registre des extensions}
        - en: Prove every feature in two independent implementations
          fr: Prouver chaque fonction par deux réalisations indépendantes
      deliverables:
        - title: {en: "Core format, candidate", fr: "Format de base, version candidate"}
          due: 2027-03-31
        - title: {en: "Core format, recommendation", fr: "Format de base, recommandation"}
          due: 2028-06-30
        - title: {en: Report on implementations, fr: Rapport sur les réalisations}
          due: 2028-09-30
      start: 2026-01-01
      end: 2028-12-31
      review: 52 weeks
      minimum_units: 4

  accessibility:
    name: {en: Accessibility Group, fr: Groupe Accessibilité}
    aliases: [a11y, accessible documents, documents accessibles]
    mandate:
      purpose:
        en: See that nobody is kept from what members exchange by how they see, hear, move or read.
        fr: >-
          Veiller à ce que personne ne soit privé de ce que les membres échangent par sa façon de voir,
          d’entendre, de bouger ou de lire.
      pillar:
        title: {en: "Access for all, Roadmap 2028", fr: "L’accès pour tous, Feuille de route 2028"}
        link: https://forum.example/roadmap#access
      objectives:
        - {en: Review every draft before it is a candidate, fr: Relire chaque projet avant qu’il soit candidat}
        - en: Publish guidelines for authors and for readers’ software
          fr: Publier des lignes directrices pour les auteurs et pour les logiciels de lecture
      deliverables:
        - title: {en: "Guidelines, second edition", fr: "Lignes directrices, deuxième édition"}
          due: 2027-11-30
      start: 2026-03-01
      end: 2028-02-29
      review: 26 weeks
      minimum_units: 3

  conformance:
    name: {en: Conformance Group, fr: Groupe Conformité}
    aliases: [tests, test suites, jeux d’essai, Testing]
    mandate:
      purpose:
        en: Say by tests, and not by words, what it means to conform to a recommendation of the Forum.
        fr: >-
          Dire par des essais, et non par des mots, ce que signifie se conformer à une recommandation du
          Forum.
      pillar:
        title: {en: "Trust, Roadmap 2028", fr: "Confiance, Feuille de route 2028"}
        link: https://forum.example/roadmap#trust
      objectives:
        - {en: Keep one test suite for each recommendation, fr: Tenir un jeu d’essai pour chaque recommandation}
        - {en: Publish the results members send in, fr: Publier les résultats que les membres envoient}
        - en: Answer within a month whoever holds a test to be wrong
          fr: Répondre en un mois à quiconque tient un essai pour erroné
      deliverables:
        - title: {en: Test suite of the core format, fr: Jeu d’essai du format de base}
          due: 2027-09-30
      start: 2026-06-01
      end: 2027-05-31
      review: 13 weeks
      minimum_units: 5

  implementers:                       # people who build on the recommendations; it decides nothing
    kind: information
    name: {en: Implementers’ Exchange, fr: Échange des développeurs}
    aliases: [implementers’ list, developers, développeurs]

seats:
  convenor: {body: board, name: {en: Convenor, fr: Animation}, chair: yes}   # opens its votes, has none
  board-seat:                         # open to any member; the whole Forum elects them
    body: board
    name: {en: Board seat, fr: Siège du conseil}
    count: 7
    term: 2 years
    term_limit: 3
  board-observer:
    body: board
    name: {en: Observer of the liaisons, fr: Observation des liaisons}
    kind: observer
    constituency: liaison
    term: 1 year
  architect-university:
    body: architecture
    name: {en: University seat, fr: Siège des universités}
    constituency: university
    term: 2 years
  architect:
    body: architecture
    name: {en: Architect, fr: Architecte}
    count: 4
    term: 2 years

profiles:
  group-decision:                     # those who take part decide; an abstention counts as taking part
    name: {en: Decision of the group, fr: Décision du groupe}
    body: group
    threshold: {share: at least 3/4, base: decided}
    quorum: {of: number, number: 3}
    window: 7d
    joined_for: 0 days
  stricter-decision:                  # 3 to 1 is not more than 3/4
    name: {en: Stricter decision of the group, fr: Décision renforcée du groupe}
    body: group
    threshold: {share: more than 3/4, base: decided}
    quorum: {of: decided, share: more than 1/2}
    window: 7d
    joined_for: 0 days
  unanimity:
    name: {en: Unanimity, fr: Unanimité}
    body: group
    threshold: {unanimous: yes, base: cast}
    window: 7d
    joined_for: 0 days
  editors:                            # approve any number; members do not see who chose whom
    name: {en: Editors, fr: Rédaction}
    body: group
    kind: approval
    secrecy: confidential
    quorum: {of: none}
    window: 7d
    seats: 2
    joined_for: 0 days
  resolution:                         # of the members, on anything but a recommendation; abstentions count
    name: {en: Resolution of the members, fr: Résolution des membres}
    body: plenary
    threshold: {share: more than 1/2, base: cast}
    quorum: {of: cast, share: at least 1/3}
    window: 14d
    shortest: 7d
    challenge: 10d
  recommendation:                     # two thirds of the members who have checked in or are marked as present
    name: {en: Recommendation, fr: Recommandation}
    body: plenary
    threshold: {share: at least 2/3, base: present}
    quorum: {of: present, share: more than 1/2}
    from_meeting: yes
    shortest: 5d
    endorses: yes
  board-decision:                     # four of the seven seats, vacant ones counted
    name: {en: Decision of the board, fr: Décision du conseil}
    body: seats
    threshold: {share: more than 1/2, base: eligible}
    window: 3d
  architecture-decision:              # nobody who has built for years is outvoted there
    name: {en: Decision of the architects, fr: Décision des architectes}
    body: seats
    for: [advisory]
    threshold: {share: at least 2/3, base: cast}
    quorum: {of: number, number: 3}
    window: 14d
    shortest: 5d
  board-election:                     # one seat for each member and those related to it
    name: {en: Election of seats, fr: Élection de sièges}
    body: plenary
    kind: stv
    secrecy: sealed
    quorum: {of: none}
    window: 14d
    shortest: 7d
    challenge: 10d
    election: {seconders: 2, cap: 1, unopposed: confirmed}
  minutes-call:                       # agrees the minutes
    name: {en: Agreement on the minutes, fr: Accord sur le procès-verbal}
    body: plenary
    kind: consensus
    quorum: {of: none}
    window: 14d
    shortest: 7d

# Three times a year, on the second Wednesday: in Montréal’s morning, Paris’s afternoon and Tokyo’s late evening.
calendar:
  name: {en: Members’ meeting, fr: Assemblée des membres}
  rule: FREQ=YEARLY;BYMONTH=2,6,10;BYDAY=2WE
  first: 2026-06-10
  at: 08:30
  zone: America/Toronto
  days: 2
  lasts: 150 min
  phases: {papers: 28 days, freeze: 10 days, voting: 5d, record: 21 days}

# PV 2027/1 belongs to the first meeting of 2027.
record:
  name: {en: Minutes, fr: Procès-verbal}
  series: PV

# Votes take up to two weeks, so daily reminders would be too many. The staff hears first about silent leads.
prompts:
  ballot-due:
    about: vote
    at: [opening]
    before: [72h, 24h, 6h]
    apart: 36h
    whom: voters
  update-due:
    about: update
    before: [4 weeks, 10 days, 2 days]
    apart: 5 days
    whom: leads
    then: [secretary, co-lead]
  registration-due:
    about: registration
    before: [10 weeks, 3 weeks, 2 days]
    apart: 48h
    whom: everybody
  missing-before:
    about: missing
    before: [3 weeks, 8 days]
    apart: 48h
  quorum-forecast:                    # late enough for most to have voted, early enough to write to the rest
    about: forecast
    before: [36h]
  action-due:
    about: action-due
    before: [10 days, 2 days]
    apart: 48h
  review-due:
    about: review-due
    before: [5 weeks, 10 days]
    apart: 5 days
    then: [secretary]
  mandate-expiring:                   # a charter is renewed by the members: two of their meetings ahead
    about: mandate-expiring
    before: [34 weeks, 17 weeks, 6 weeks]
    apart: 5 days
    then: [secretary, co-lead]
  role-vacant:
    about: role-vacant
    before: [3 weeks]

# Good standing: two contributions in half a year, of whatever kind.
standing:
  acts: 2
  within: 26 weeks
  warning: 4 weeks
