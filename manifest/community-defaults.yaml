# The defaults for keys that a community file leaves out.
# A key in the community file replaces the whole key here. A club also gets the defaults in club-defaults.yaml.

# Categories of organisations.
organisations:
  member:
    name: {en: Member organisation, fr: Organisation membre, es: Organización miembro}
    votes: yes
  observer:
    name: {en: Observer, fr: Observateur, es: Organización observadora}
    votes: nowhere

# A community gets a profile only if it has the profile's body:
# - `seats` if a group has seats. The profile for electing seats also needs them.
# - `plenary` if the plenary has no seats, so that its organisations vote.
# - `group` unless all working groups in the file have seats. The group's units vote.
# By default, a vote is not secret and stays open for five days. It passes with more than half of the yes and no
# votes, if more than half of the voters have cast a ballot.
profiles:
  group-decision:
    name: {en: Group decision, fr: Décision du groupe, es: Decisión del grupo}
    body: group
  group-choice:
    name: {en: Choice of the group, fr: Choix du groupe, es: Decisión del grupo entre opciones}
    body: group
    kind: plurality
  group-secret-decision:
    name: {en: Secret group decision, fr: Décision secrète du groupe, es: Decisión secreta del grupo}
    body: group
    secrecy: sealed
  group-secret-choice:
    name: {en: Secret choice of the group, fr: Choix secret du groupe, es: Decisión secreta del grupo entre opciones}
    body: group
    kind: plurality
    secrecy: sealed
  seats-decision:
    name: {en: Decision of the seats, fr: Décision des sièges, es: Decisión de los puestos}
    body: seats
  seats-choice:
    name: {en: Choice of the seats, fr: Choix des sièges, es: Decisión de los puestos entre opciones}
    body: seats
    kind: plurality
  seats-secret-decision:
    name: {en: Secret decision of the seats, fr: Décision secrète des sièges, es: Decisión secreta de los puestos}
    body: seats
    secrecy: sealed
  seats-secret-choice:
    name: {en: Secret choice of the seats, fr: Choix secret des sièges, es: Decisión secreta de los puestos entre opciones}
    body: seats
    kind: plurality
    secrecy: sealed
  plenary-motion:
    name: {en: Motion at the meeting, fr: Motion à la réunion, es: Moción en la reunión}
    body: plenary
  plenary-choice:
    name: {en: Choice of the meeting, fr: Choix de la réunion, es: Decisión de la reunión entre opciones}
    body: plenary
    kind: plurality
  plenary-secret-motion:
    name: {en: Secret motion at the meeting, fr: Motion secrète à la réunion, es: Moción con voto secreto}
    body: plenary
    secrecy: sealed
  plenary-secret-choice:
    name: {en: Secret choice of the meeting, fr: Choix secret de la réunion, es: Decisión secreta de la reunión entre opciones}
    body: plenary
    kind: plurality
    secrecy: sealed
  show-of-hands:                      # people in the room vote on their phones; the result is final at once
    name: {en: Show of hands, fr: Vote à main levée, es: Votación a mano alzada}
    body: plenary
    window: 10 min
    shortest: 1 min
    certified: no
  by-mail:                            # between meetings; the secretariat can enter paper ballots
    name: {en: Decision by mail, fr: Décision par correspondance, es: Decisión por correspondencia}
    body: plenary
    roll: everybody
    window: 7d
    shortest: 7d
    recorded: yes
  endorsement:
    name: {en: Endorsement, fr: Approbation, es: Respaldo}
    body: plenary
    from_meeting: yes
    shortest: 5d
    endorses: yes
  record-call:
    name: {en: Agreement on the record, fr: Accord sur le compte rendu, es: Acuerdo sobre el acta}
    body: plenary
    kind: consensus
    quorum: {of: none}
    window: 10d
  seat-election:
    name: {en: Election of seats, fr: Élection de sièges, es: Elección de puestos}
    body: plenary
    kind: stv-scottish
    secrecy: sealed
    from_meeting: yes
    shortest: 5d
    election: {}

# The reminders and their times. Those for `any-news` and `update` count back from the day when reports are due.
prompts:
  ballot-due:
    about: vote
    at: [opening, half-way]
    before: [24h, 3h]
    stops_after: 3                    # the request and two reminders
  news-due:
    about: any-news
    before: [8 weeks]
  update-due:
    about: update
    before: [6 weeks, 2 weeks, 1 week, 2 days]
    stops_after: 2
  registration-due:
    about: registration
    before: [10 weeks, 4 weeks, 1 week, 2 days]
    stops_after: 2
  missing-before:
    about: missing
    before: [2 weeks, 2 days]
  quorum-forecast:
    about: forecast
    at: [half-way]
  action-due:
    about: action-due
    before: [7 days, 2 days]
  review-due:
    about: review-due
    before: [8 weeks, 6 weeks, 4 weeks, 2 weeks]
    stops_after: 2
  mandate-expiring:
    about: mandate-expiring
    before: [26 weeks, 12 weeks, 6 weeks, 2 weeks, 2 days]
    stops_after: 2
  role-vacant:
    about: role-vacant
    before: [8 weeks, 2 weeks]
    stops_after: 2
  briefing:
    about: briefing
    at: [opening]
  last-call:
    about: last-call
    before: [2 days]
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
