# The defaults of a club (`members: people`). Each key here replaces the one in community-defaults.yaml.

# Members can vote between meetings too. A vote closes after five days or as soon as everybody has voted, and its
# result is then final. At its agenda item, a vote is for those present, and closes at the meeting's scheduled end.
profiles:
  group-decision:
    name: {en: Group decision, fr: Décision du groupe, es: Decisión del grupo}
    body: group
    closes_when_all_voted: yes
  group-choice:
    name: {en: Choice of the group, fr: Choix du groupe, es: Decisión del grupo entre opciones}
    body: group
    kind: plurality
    closes_when_all_voted: yes
  group-secret-decision:
    name: {en: Secret group decision, fr: Décision secrète du groupe, es: Decisión secreta del grupo}
    body: group
    secrecy: sealed
    closes_when_all_voted: yes
  group-secret-choice:
    name: {en: Secret choice of the group, fr: Choix secret du groupe, es: Decisión secreta del grupo entre opciones}
    body: group
    kind: plurality
    secrecy: sealed
    closes_when_all_voted: yes
  seats-decision:
    name: {en: Decision of the seats, fr: Décision des sièges, es: Decisión de los puestos}
    body: seats
    closes_when_all_voted: yes
  seats-choice:
    name: {en: Choice of the seats, fr: Choix des sièges, es: Decisión de los puestos entre opciones}
    body: seats
    kind: plurality
    closes_when_all_voted: yes
  seats-secret-decision:
    name: {en: Secret decision of the seats, fr: Décision secrète des sièges, es: Decisión secreta de los puestos}
    body: seats
    secrecy: sealed
    closes_when_all_voted: yes
  seats-secret-choice:
    name: {en: Secret choice of the seats, fr: Choix secret des sièges, es: Decisión secreta de los puestos entre opciones}
    body: seats
    kind: plurality
    secrecy: sealed
    closes_when_all_voted: yes
  plenary-motion:
    name: {en: Decision of all members, fr: Décision de tous les membres, es: Decisión de todos los miembros}
    body: plenary
    roll: everybody
    closes_when_all_voted: yes
    certified: no
    entered_in_room: yes
  plenary-choice:
    name: {en: Choice of all members, fr: Choix de tous les membres, es: Decisión de todos entre opciones}
    body: plenary
    kind: plurality
    roll: everybody
    closes_when_all_voted: yes
    certified: no
    entered_in_room: yes
  plenary-secret-motion:
    name: {en: Secret decision of all members, fr: Décision secrète de tous les membres, es: Decisión secreta de todos los miembros}
    body: plenary
    secrecy: sealed
    roll: everybody
    closes_when_all_voted: yes
    certified: no
  plenary-secret-choice:
    name: {en: Secret choice of all members, fr: Choix secret de tous les membres, es: Decisión secreta de todos entre opciones}
    body: plenary
    kind: plurality
    secrecy: sealed
    roll: everybody
    closes_when_all_voted: yes
    certified: no
  show-of-hands:                      # people in the room vote on their phones
    name: {en: Show of hands, fr: Vote à main levée, es: Votación a mano alzada}
    body: plenary
    roll: present
    window: 10 min
    shortest: 1 min
    closes_when_all_voted: yes
    certified: no
    entered_in_room: yes
  room-choice:
    name: {en: Choice of the room, fr: Choix de la salle, es: Decisión de la sala entre opciones}
    body: plenary
    kind: plurality
    roll: present
    window: 10 min
    shortest: 1 min
    closes_when_all_voted: yes
    certified: no
    entered_in_room: yes
  room-secret-decision:
    name: {en: Secret decision of the room, fr: Décision secrète de la salle, es: Decisión secreta de la sala}
    body: plenary
    secrecy: sealed
    roll: present
    window: 10 min
    shortest: 1 min
    closes_when_all_voted: yes
    certified: no
  room-secret-choice:
    name: {en: Secret choice of the room, fr: Choix secret de la salle, es: Decisión secreta de la sala entre opciones}
    body: plenary
    kind: plurality
    secrecy: sealed
    roll: present
    window: 10 min
    shortest: 1 min
    closes_when_all_voted: yes
    certified: no
  by-mail:                            # the secretariat can enter paper ballots
    name: {en: Decision by mail, fr: Décision par correspondance, es: Decisión por correspondencia}
    body: plenary
    roll: everybody
    closes_when_all_voted: yes
    certified: no
    window: 7d
    shortest: 7d
    recorded: yes
  endorsement:
    name: {en: Endorsement, fr: Approbation, es: Respaldo}
    body: plenary
    roll: everybody
    closes_when_all_voted: yes
    shortest: 5d
    challenge: 0d
    endorses: yes
  record-call:
    name: {en: Agreement on the minutes, fr: Accord sur le compte rendu, es: Acuerdo sobre el acta}
    body: plenary
    roll: everybody
    kind: consensus
    quorum: {of: none}
    window: 10d
  seat-election:
    name: {en: Election, fr: Élection, es: Elección}
    body: plenary
    roll: everybody
    closes_when_all_voted: yes
    certified: no
    shortest: 15 min                  # if it opens at its agenda item, it closes when that meeting ends
    kind: stv-scottish
    secrecy: sealed
    election: {}

# Three days before a meeting, the agenda closes and the briefing is sent. Reports are due one day earlier.
# A community file can change these times in its `calendar`.
phases:
  papers: 4 days
  freeze: 3 days

# Members are reminded of a meeting eleven days before it, and again with the briefing. Reminders on the same day
# are combined into one message. 59 hours is three days minus one night, so those reminders are sent on the same
# day as the briefing, even if the briefing is delayed until the morning.
# The times for `any-news` and `update` count back from the day when reports are due.
prompts:
  ballot-due:
    about: vote
    at: [opening]
    before: [24h]
  news-due:
    about: any-news
    before: [1 week]
  update-due:
    about: update
    before: [1 week, 2 days]
  registration-due:
    about: registration
    before: [11 days, 59h]
  missing-before:
    about: missing
    before: [59h]
  action-due:
    about: action-due
    before: [2 days]
  review-due:
    about: review-due
    before: [8 weeks, 6 weeks, 4 weeks, 2 weeks]
    stops_after: 2
  mandate-expiring:
    about: mandate-expiring
    before: [12 weeks, 6 weeks, 2 weeks, 2 days]
    stops_after: 2
  role-vacant:
    about: role-vacant
    before: [11 days]
    stops_after: 2
  briefing:
    about: briefing
    at: [opening]
  eve:
    about: eve
    before: [1 day]
  session:
    about: session
    before: [15 min]
  outcome:
    about: outcome
    at: [opening]
  minutes:
    about: minutes
    at: [opening]
  call-due:
    about: call
    before: [1 day]
  call-over:
    about: call-over
    at: [opening]
    then: []
  group-vote:
    about: group-vote
    at: [opening]
  weekly-news:
    about: news
    at: [opening]
