# An invented community in which everything that Plenary does has happened.
community: lanterns
name: {en: Lantern Alliance, fr: Alliance des lanternes}
languages: [en, fr]
zone: Europe/Lisbon
logo: "data:image/png;base64,iVBORw0KGgoAAAANSUhEUgAAAAgAAAAIAQAAAADsdIMmAAAAFUlEQVR4nGN4znCY4TYYHmZoZPgPADTqBn+NcTetAAAAAElFTkSuQmCC"
organisations:
  keeper: {name: {en: Keepers, fr: Gardiens}}
  port: {name: {en: Port, fr: Port}}
  friend: {name: {en: Friends, fr: Amis}, votes: no}
groups:
  assembly: {kind: plenary, name: {en: the assembly, fr: l’assemblée}}
  council: {kind: advisory, name: {en: the council, fr: le conseil}}
  lamps:
    name: {en: Lamps, fr: Lampes}
    aliases: [lights, feux]
    mandate:
      purpose: {en: Keep every lamp lit., fr: Garder chaque lampe allumée.}
      objectives:
        - {en: Agree on one lamp oil, fr: Convenir d’une seule huile}
        - {en: Train a keeper for each tower, fr: Former un gardien par tour}
      deliverables:
        - {title: {en: The lamp handbook, fr: Le manuel des lampes}, due: 2027-05-31}
      start: 2026-01-01
      end: 2027-06-30
      review: 52 weeks
      minimum_units: 3
  charts:
    name: {en: Charts, fr: Cartes}
    mandate:
      purpose: {en: Draw the coast as it is., fr: Dessiner la côte telle qu’elle est.}
      objectives: [{en: Chart the nine reefs, fr: Cartographier les neuf récifs}]
      start: 2026-01-01
      end: 2028-12-31
      minimum_units: 2
  fog:
    name: {en: Fog, fr: Brume}
    mandate:
      purpose: {en: Find out where the fog comes from., fr: Découvrir d’où vient la brume.}
      objectives: [{en: Ask the sea, fr: Interroger la mer}]
      start: 2026-01-01
      end: 2027-12-31
      minimum_units: 2
  bells: {name: {en: Bells, fr: Cloches}}
seats:
  council-chair: {body: council, name: {en: Chair, fr: Présidence}, chair: yes}
  keeper: {body: council, name: {en: Keepers’ seat, fr: Siège des gardiens}, constituency: keeper, count: 2}
  port: {body: council, name: {en: Ports’ seat, fr: Siège des ports}, constituency: port, count: 2}
profiles:
  decision:
    name: {en: Decision, fr: Décision}
    body: group
    for: [working]
    joined_for: 0 days
    early_close: yes
    recorded: yes
  choice: {name: {en: Choice, fr: Choix}, body: group, for: [working], kind: plurality, joined_for: 0 days}
  ranking: {name: {en: Ranking, fr: Classement}, body: group, for: [working], kind: irv, joined_for: 0 days}
  sealed: {name: {en: Sealed choice, fr: Choix scellé}, body: group, for: [working], kind: plurality, secrecy: sealed, joined_for: 0 days}
  poll:
    name: {en: Straw poll, fr: Sondage}
    body: group
    for: [working]
    kind: approval
    quorum: {of: none}
    straw: yes
    joined_for: 0 days
  consensus:
    name: {en: Consensus call, fr: Appel au consensus}
    body: group
    for: [working]
    kind: consensus
    quorum: {of: none}
    window: 10d
    shortest: 5d
    joined_for: 0 days
  motion: {name: {en: Motion, fr: Motion}, body: plenary, challenge: 5d, certified: yes}
  endorsement: {name: {en: Endorsement, fr: Approbation}, body: plenary, challenge: 5d, certified: yes, endorses: yes}
  hands: {name: {en: Show of hands, fr: Vote à main levée}, body: plenary, quorum: {of: none}, window: 10 min, shortest: 1 min}
  election:
    name: {en: Election, fr: Élection}
    body: plenary
    kind: stv-scottish
    secrecy: sealed
    challenge: 5d
    certified: yes
    election: {seconders: 1}
  record: {name: {en: Agreement on the record, fr: Accord sur le compte rendu}, body: plenary, kind: consensus, quorum: {of: none}, window: 10d, shortest: 5d}
  council-decision: {name: {en: Decision of the council, fr: Décision du conseil}, body: seats, for: [advisory], quorum: {of: none}, tie_break: yes}
calendar:
  name: {en: Lantern Meeting, fr: Réunion des lanternes}
  rule: FREQ=YEARLY;BYMONTH=4,10;BYDAY=3TU
  first: 2026-04-21
  at: 14:00
  days: 2
  lasts: 3h
record: {name: {en: Note for the Record, fr: Note pour le dossier}, series: NR}
