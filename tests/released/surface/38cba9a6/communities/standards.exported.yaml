community: standards
name:
  en: Interchange Forum
  fr: Forum de l’interopérabilité
languages:
- en
- fr
zone: Europe/Paris
members: organisations
runs_itself: true
operator:
  en: Interchange Forum staff
  fr: Équipe du Forum de l’interopérabilité
strategy:
  en: Roadmap 2028
  fr: Feuille de route 2028
organisations:
  member:
    name:
      en: Member
      fr: Membre
    votes: true
  public-body:
    name:
      en: Public body
      fr: Organisme public
    votes: true
  university:
    name:
      en: University
      fr: Université
    votes: true
  liaison:
    name:
      en: Liaison
      fr: Liaison
    votes: nowhere
groups:
  members-meeting:
    kind: plenary
    name:
      en: the members’ meeting
      fr: l’assemblée des membres
    aliases:
    - members’ meeting
    - AC
    - Advisory Committee
    - the Forum
    - assemblée
    - comité consultatif
    - le Forum
  board:
    kind: advisory
    name:
      en: the board
      fr: le conseil
    aliases:
    - board
    - conseil
    - board of directors
    - conseil d’administration
  architecture:
    kind: advisory
    name:
      en: Architecture Council
      fr: Conseil d’architecture
    aliases:
    - the council
    - architects
    - architectes
  formats:
    kind: working
    name:
      en: Formats Group
      fr: Groupe Formats
    aliases:
    - format
    - file formats
    - formats de fichier
    mandate:
      purpose:
        en: Describe how data is exchanged, so that any two members can without an agreement of their
          own.
        fr: Décrire l’échange des données, pour que deux membres quelconques y parviennent sans accord
          particulier.
      pillar:
        title:
          en: Formats, Roadmap 2028
          fr: Formats, Feuille de route 2028
        link: https://forum.example/roadmap#formats
      plan:
        title:
          en: Work plan of the Formats Group
          fr: Plan de travail du Groupe Formats
        link: https://forum.example/formats/plan
      objectives:
      - en: Publish the core format
        fr: Publier le format de base
      - en: Keep a registry of extensions
        fr: Tenir un registre des extensions
      - en: Prove every feature in two independent implementations
        fr: Prouver chaque fonction par deux réalisations indépendantes
      deliverables:
      - title:
          en: Core format, candidate
          fr: Format de base, version candidate
        due: 2027-03-31
      - title:
          en: Core format, recommendation
          fr: Format de base, recommandation
        due: 2028-06-30
      - title:
          en: Report on implementations
          fr: Rapport sur les réalisations
        due: 2028-09-30
      start: 2026-01-01
      end: 2028-12-31
      review: 364 days
      minimum_units: 4
  accessibility:
    kind: working
    name:
      en: Accessibility Group
      fr: Groupe Accessibilité
    aliases:
    - a11y
    - accessible documents
    - documents accessibles
    mandate:
      purpose:
        en: See that nobody is kept from what members exchange by how they see, hear, move or read.
        fr: Veiller à ce que personne ne soit privé de ce que les membres échangent par sa façon de voir,
          d’entendre, de bouger ou de lire.
      pillar:
        title:
          en: Access for all, Roadmap 2028
          fr: L’accès pour tous, Feuille de route 2028
        link: https://forum.example/roadmap#access
      objectives:
      - en: Review every draft before it is a candidate
        fr: Relire chaque projet avant qu’il soit candidat
      - en: Publish guidelines for authors and for readers’ software
        fr: Publier des lignes directrices pour les auteurs et pour les logiciels de lecture
      deliverables:
      - title:
          en: Guidelines, second edition
          fr: Lignes directrices, deuxième édition
        due: 2027-11-30
      start: 2026-03-01
      end: 2028-02-29
      review: 182 days
      minimum_units: 3
  conformance:
    kind: working
    name:
      en: Conformance Group
      fr: Groupe Conformité
    aliases:
    - tests
    - test suites
    - jeux d’essai
    - Testing
    mandate:
      purpose:
        en: Say by tests, and not by words, what it means to conform to a recommendation of the Forum.
        fr: Dire par des essais, et non par des mots, ce que signifie se conformer à une recommandation
          du Forum.
      pillar:
        title:
          en: Trust, Roadmap 2028
          fr: Confiance, Feuille de route 2028
        link: https://forum.example/roadmap#trust
      objectives:
      - en: Keep one test suite for each recommendation
        fr: Tenir un jeu d’essai pour chaque recommandation
      - en: Publish the results members send in
        fr: Publier les résultats que les membres envoient
      - en: Answer within a month whoever holds a test to be wrong
        fr: Répondre en un mois à quiconque tient un essai pour erroné
      deliverables:
      - title:
          en: Test suite of the core format
          fr: Jeu d’essai du format de base
        due: 2027-09-30
      start: 2026-06-01
      end: 2027-05-31
      review: 91 days
      minimum_units: 5
  implementers:
    kind: information
    name:
      en: Implementers’ Exchange
      fr: Échange des développeurs
    aliases:
    - implementers’ list
    - developers
    - développeurs
seats:
  convenor:
    body: board
    name:
      en: Convenor
      fr: Animation
    kind: elected
    term: 730 days
    term_limit: 0
    chair: true
  board-seat-1:
    body: board
    name:
      en: Board seat 1
      fr: Siège du conseil 1
    kind: elected
    term: 730 days
    term_limit: 3
    chair: false
  board-seat-2:
    body: board
    name:
      en: Board seat 2
      fr: Siège du conseil 2
    kind: elected
    term: 730 days
    term_limit: 3
    chair: false
  board-seat-3:
    body: board
    name:
      en: Board seat 3
      fr: Siège du conseil 3
    kind: elected
    term: 730 days
    term_limit: 3
    chair: false
  board-seat-4:
    body: board
    name:
      en: Board seat 4
      fr: Siège du conseil 4
    kind: elected
    term: 730 days
    term_limit: 3
    chair: false
  board-seat-5:
    body: board
    name:
      en: Board seat 5
      fr: Siège du conseil 5
    kind: elected
    term: 730 days
    term_limit: 3
    chair: false
  board-seat-6:
    body: board
    name:
      en: Board seat 6
      fr: Siège du conseil 6
    kind: elected
    term: 730 days
    term_limit: 3
    chair: false
  board-seat-7:
    body: board
    name:
      en: Board seat 7
      fr: Siège du conseil 7
    kind: elected
    term: 730 days
    term_limit: 3
    chair: false
  board-observer:
    body: board
    name:
      en: Observer of the liaisons
      fr: Observation des liaisons
    kind: observer
    constituency: liaison
    term: 365 days
    term_limit: 0
    chair: false
  architect-university:
    body: architecture
    name:
      en: University seat
      fr: Siège des universités
    kind: elected
    constituency: university
    term: 730 days
    term_limit: 0
    chair: false
  architect-1:
    body: architecture
    name:
      en: Architect 1
      fr: Architecte 1
    kind: elected
    term: 730 days
    term_limit: 0
    chair: false
  architect-2:
    body: architecture
    name:
      en: Architect 2
      fr: Architecte 2
    kind: elected
    term: 730 days
    term_limit: 0
    chair: false
  architect-3:
    body: architecture
    name:
      en: Architect 3
      fr: Architecte 3
    kind: elected
    term: 730 days
    term_limit: 0
    chair: false
  architect-4:
    body: architecture
    name:
      en: Architect 4
      fr: Architecte 4
    kind: elected
    term: 730 days
    term_limit: 0
    chair: false
profiles:
  group-decision:
    name:
      en: Decision of the group
      fr: Décision du groupe
    body: group
    for:
    - working
    kind: motion
    threshold:
      share: at least 3/4
      base: decided
      unanimous: false
      minimum_for: 0
      veto: false
    quorum:
      of: number
      number: 3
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
  stricter-decision:
    name:
      en: Stricter decision of the group
      fr: Décision renforcée du groupe
    body: group
    for:
    - working
    kind: motion
    threshold:
      share: more than 3/4
      base: decided
      unanimous: false
      minimum_for: 0
      veto: false
    quorum:
      of: decided
      share: more than 1/2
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
  unanimity:
    name:
      en: Unanimity
      fr: Unanimité
    body: group
    for:
    - working
    kind: motion
    threshold:
      share: more than 1/2
      base: cast
      unanimous: true
      minimum_for: 0
      veto: false
    quorum:
      of: cast
      share: more than 1/2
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
  editors:
    name:
      en: Editors
      fr: Rédaction
    body: group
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
      of: none
    secrecy: confidential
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
    seats: 2
    straw: false
    recusal: true
  resolution:
    name:
      en: Resolution of the members
      fr: Résolution des membres
    body: plenary
    for:
    - plenary
    roll: signed-up
    kind: motion
    threshold:
      share: more than 1/2
      base: cast
      unanimous: false
      minimum_for: 0
      veto: false
    quorum:
      of: cast
      share: at least 1/3
    secrecy: open
    window: 14 days
    shortest: 7 days
    from_meeting: false
    challenge: 10 days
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
  recommendation:
    name:
      en: Recommendation
      fr: Recommandation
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
      share: more than 1/2
    secrecy: open
    window: 5 days
    shortest: 5 days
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
  board-decision:
    name:
      en: Decision of the board
      fr: Décision du conseil
    body: seats
    for:
    - advisory
    kind: motion
    threshold:
      share: more than 1/2
      base: eligible
      unanimous: false
      minimum_for: 0
      veto: false
    quorum:
      of: cast
      share: more than 1/2
    secrecy: open
    window: 3 days
    shortest: 2 days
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
  architecture-decision:
    name:
      en: Decision of the architects
      fr: Décision des architectes
    body: seats
    for:
    - advisory
    kind: motion
    threshold:
      share: at least 2/3
      base: cast
      unanimous: false
      minimum_for: 0
      veto: false
    quorum:
      of: number
      number: 3
    secrecy: open
    window: 14 days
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
  board-election:
    name:
      en: Election of seats
      fr: Élection de sièges
    body: plenary
    for:
    - plenary
    roll: signed-up
    kind: stv
    threshold:
      share: more than 1/2
      base: decided
      unanimous: false
      minimum_for: 0
      veto: false
    quorum:
      of: none
    secrecy: sealed
    window: 14 days
    shortest: 7 days
    from_meeting: false
    challenge: 10 days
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
      seconders: 2
      cap: 1
      unopposed: confirmed
      voters: all
  minutes-call:
    name:
      en: Agreement on the minutes
      fr: Accord sur le procès-verbal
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
    window: 14 days
    shortest: 7 days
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
calendar:
  rule: FREQ=YEARLY;BYMONTH=2,6,10;BYDAY=2WE
  first: 2026-06-10
  at: 08:30
  zone: America/Toronto
  days: 2
  lasts: 150 minutes
  name:
    en: Members’ meeting
    fr: Assemblée des membres
  phases:
    papers: 28 days
    freeze: 10 days
    voting: 5 days
    record: 21 days
record:
  name:
    en: Minutes
    fr: Procès-verbal
  series: PV
prompts:
  ballot-due:
    about: vote
    at:
    - opening
    before:
    - 3 days
    - 1 day
    - 6 hours
    apart: 36 hours
    whom: voters
    then: []
  update-due:
    about: update
    at: []
    before:
    - 28 days
    - 10 days
    - 2 days
    apart: 5 days
    whom: leads
    then:
    - secretary
    - co-lead
  registration-due:
    about: registration
    at: []
    before:
    - 70 days
    - 21 days
    - 2 days
    apart: 2 days
    whom: everybody
    then: []
  missing-before:
    about: missing
    at: []
    before:
    - 21 days
    - 8 days
    apart: 2 days
    whom: secretary
    then: []
  quorum-forecast:
    about: forecast
    at: []
    before:
    - 36 hours
    apart: 1 day
    whom: opener
    then: []
  action-due:
    about: action-due
    at: []
    before:
    - 10 days
    - 2 days
    apart: 2 days
    whom: owner
    then: []
  review-due:
    about: review-due
    at: []
    before:
    - 35 days
    - 10 days
    apart: 5 days
    whom: leads
    then:
    - secretary
  mandate-expiring:
    about: mandate-expiring
    at: []
    before:
    - 238 days
    - 119 days
    - 42 days
    apart: 5 days
    whom: leads
    then:
    - secretary
    - co-lead
  role-vacant:
    about: role-vacant
    at: []
    before:
    - 21 days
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
  within: 182 days
  warning: 28 days
keep:
  people: 1095 days
  words: 1825 days
  messages: 365 days
  wordings: 1095 days
  absences: 730 days
  reads: 365 days
