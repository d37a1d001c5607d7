# The Global Logistics Cluster as a community of Plenary.
#
# This file sets names, first mandates, seats, vote profiles, the calendar rule and the reminders.
# People, organisations, roles, the holders of seats and the states of groups are in the database:
# loading the file again never touches them. docs/community-file.md explains every key, and
# `plenary community check FILE` lists all mistakes with their lines.
#
# The five working groups, their objectives and the seats are those of the cluster's public pages.
# If those pages give no number, a comment says so, and the number is a proposal.

community: logistics
name:
  en: Global Logistics Cluster
  fr: Cluster logistique mondial
  es: Clúster Logístico Mundial
languages: [en, fr, es]               # the first is the original: its texts prevail
zone: Europe/Rome
members: organisations                # each has one vote; a club writes `people`
runs_itself: yes                      # Plenary takes the routine steps of a meeting
# logo: logo.png                      # an image above the minutes; the file lies next to this one
operator:                             # who runs this deployment; shown to everybody who starts the bot
  en: Global Logistics Cluster support team
  fr: Équipe d’appui du Cluster logistique mondial
  es: Equipo de apoyo del Clúster Logístico Mundial
strategy:                             # the working groups are its pillars
  en: Strategy 2022-2026
  fr: Stratégie 2022-2026
  es: Estrategia 2022-2026

# Classes of organisations. `votes` says whether they vote, unless the list of organisations says otherwise.
organisations:
  ngo:
    name: {en: NGO, fr: ONG, es: ONG}
    votes: yes
  governmental:
    name: {en: Governmental, fr: Organisme public, es: Organismo público}
    votes: yes
  un:
    name: {en: United Nations, fr: Nations Unies, es: Naciones Unidas}
    votes: yes
  lead-agency:
    name: {en: Lead agency, fr: Organisme chef de file, es: Organismo principal}
    votes: yes
  red-cross:
    name:
      en: Red Cross and Red Crescent
      fr: Croix-Rouge et Croissant-Rouge
      es: Cruz Roja y Media Luna Roja
    votes: yes
  academia:
    name: {en: Academia, fr: Monde universitaire, es: Mundo académico}
    votes: no
  private:
    name: {en: Private sector, fr: Secteur privé, es: Sector privado}
    votes: no
  other:
    name: {en: Other, fr: Autre, es: Otra}
    votes: no

# Any name or alias works in a command, in any case and with or without accents; no two groups share one.
groups:
  global-meeting:
    kind: plenary                     # the body of all organisations that vote
    name: {en: the global meeting, fr: la réunion mondiale, es: la reunión mundial}
    purpose:
      en: Decide together, twice a year
      fr: Décider ensemble, deux fois par an
      es: Decidir en común, dos veces al año
    aliases:
      - global meeting
      - GLM
      - Global Logistics Meeting
      - plenary
      - the plenary
      - réunion mondiale
      - réunion logistique mondiale
      - plénière
      - la plénière
      - reunión mundial
      - reunión logística mundial
      - plenaria
      - la plenaria
      # The cluster as such is the body of all its organisations. The French page calls it a "groupe de
      # travail": it is not a sixth working group.
      - GLC
      - Global Logistics Cluster
      - Logistics Cluster
      - Cluster logistique mondial
      - Cluster logistique
      - groupe de travail sur la logistique mondiale
      - Clúster Logístico Mundial
      - Clúster Logístico

  sag:
    kind: advisory
    name: {en: Strategic Advisory Group, fr: Groupe consultatif stratégique, es: Grupo Consultivo Estratégico}
    purpose:
      en: Guide the cluster between meetings
      fr: Orienter le cluster entre les réunions
      es: Orientar al clúster entre reuniones
    # "point focal du GCS" is the SAG's focal point.
    aliases: [GCS, advisory group, groupe consultatif, GCE, grupo consultivo]

  partnerships:
    name: {en: Partnerships, fr: Partenariats, es: Alianzas}
    purpose:
      en: Widen the network of partners
      fr: Élargir le réseau de partenaires
      es: Ampliar la red de socios
    aliases:
      - partnership
      - partenariat
      - alianza
      - Partnerships Working Group
      - groupe de travail Partenariats
      - grupo de trabajo Alianzas
    mandate:
      purpose:
        en: >-
          Carry out the Partnerships pillar of Strategy 2022-2026, as the Strategy Implementation Plan 2022
          sets out.
        fr: >-
          Mettre en œuvre le pilier Partenariats de la Stratégie 2022-2026, selon le Plan de mise en œuvre
          2022.
        es: Llevar a cabo el pilar Alianzas de la Estrategia 2022-2026, según el Plan de aplicación 2022.
      pillar:
        title:
          en: "Partnerships, Strategy 2022-2026"
          fr: "Partenariats, Stratégie 2022-2026"
          es: "Alianzas, Estrategia 2022-2026"
      plan:
        title:
          en: Strategy Implementation Plan 2022
          fr: Plan de mise en œuvre 2022
          es: Plan de aplicación 2022
      objectives:
        - en: Widen and consolidate the network of partners, and make it more inclusive, above all locally
          fr: >-
            Élargir et consolider le réseau de partenaires et le rendre plus inclusif, avant tout au niveau
            local
          es: Ampliar y consolidar la red de socios, y hacerla más inclusiva, sobre todo a escala local
        - en: Address shared opportunities and threats collectively, with advocacy on partners’ behalf
          fr: >-
            Répondre collectivement aux possibilités et aux menaces communes, en plaidant au nom des
            partenaires
          es: Responder juntos a las oportunidades y amenazas comunes, y abogar por los socios
        - en: Encourage active collaboration and ownership by the community
          fr: Encourager la collaboration active de la communauté et son appropriation du travail commun
          es: Fomentar que la comunidad colabore y haga suyo el trabajo común
      start: 2022-01-01
      end: 2026-12-31                 # with the strategy
      review: 26 weeks                # the pages say "regularly"; this is once for each global meeting
      minimum_units: 3

  preparedness:
    name: {en: Preparedness, fr: Préparation, es: Preparación}
    purpose:
      en: Be ready before an emergency
      fr: Se préparer avant une urgence
      es: Prepararse antes de una emergencia
    aliases:
      - Préparation aux situations d’urgence
      - préparation aux urgences
      - état de préparation
      - Preparedness Working Group
      - groupe de travail Préparation
      - preparación para emergencias
      - grupo de trabajo Preparación
    mandate:
      purpose:
        en: >-
          Carry out the Preparedness pillar of Strategy 2022-2026, as the Strategy Implementation Plan 2022
          sets out.
        fr: >-
          Mettre en œuvre le pilier Préparation de la Stratégie 2022-2026, selon le Plan de mise en œuvre
          2022.
        es: Llevar a cabo el pilar Preparación de la Estrategia 2022-2026, según el Plan de aplicación 2022.
      pillar:
        title:
          en: "Preparedness, Strategy 2022-2026"
          fr: "Préparation, Stratégie 2022-2026"
          es: "Preparación, Estrategia 2022-2026"
      plan:
        title:
          en: Strategy Implementation Plan 2022
          fr: Plan de mise en œuvre 2022
          es: Plan de aplicación 2022
      objectives:
        - en: Develop the preparedness strategy for the global, regional and national levels
          fr: Élaborer la stratégie de préparation aux niveaux mondial, régional et national
          es: Elaborar la estrategia de preparación a escala mundial, regional y nacional
        - en: Draw up a calendar and a budget for it
          fr: En établir le calendrier et le budget
          es: Fijar su calendario y su presupuesto
        - en: Identify activities and the partners best placed to carry them out
          fr: Recenser les activités et les partenaires les mieux placés pour les mener
          es: Determinar las actividades y los socios más indicados para llevarlas a cabo
        - en: Oversee and support implementation
          fr: Superviser et appuyer la mise en œuvre
          es: Supervisar y apoyar la aplicación
      start: 2022-01-01
      end: 2026-12-31
      review: 26 weeks
      minimum_units: 3

  procurement:
    name: {en: Procurement, fr: Approvisionnement, es: Compras}
    purpose:
      en: Buy more sustainably
      fr: Acheter de façon plus durable
      es: Comprar de forma más sostenible
    # The French pages use all three words for this one group.
    aliases:
      - achats
      - marchés publics
      - adquisiciones
      - Procurement Working Group
      - groupe de travail Approvisionnement
      - grupo de trabajo Compras
    mandate:
      purpose:
        en: >-
          Carry out the Procurement pillar of Strategy 2022-2026, as the Strategy Implementation Plan 2022
          sets out.
        fr: >-
          Mettre en œuvre le pilier Approvisionnement de la Stratégie 2022-2026, selon le Plan de mise en
          œuvre 2022.
        es: Llevar a cabo el pilar Compras de la Estrategia 2022-2026, según el Plan de aplicación 2022.
      pillar:
        title:
          en: "Procurement, Strategy 2022-2026"
          fr: "Approvisionnement, Stratégie 2022-2026"
          es: "Compras, Estrategia 2022-2026"
      plan:
        title:
          en: Strategy Implementation Plan 2022
          fr: Plan de mise en œuvre 2022
          es: Plan de aplicación 2022
      objectives:
        - en: >-
            Improve environmentally sustainable procurement, with advocacy on the rules of organisations and
            donors
          fr: >-
            Rendre les achats plus durables pour l’environnement, en plaidant sur les règles des organisations
            et des donateurs
          es: >-
            Hacer las compras más sostenibles para el medio ambiente, e influir en las reglas de
            organizaciones y donantes
        - en: Define the cluster’s scope in procurement
          fr: Définir le champ d’action du cluster en matière d’achats
          es: Definir el ámbito del clúster en materia de compras
        - en: Lead pilot projects that prove the added value
          fr: Mener des projets pilotes qui prouvent la valeur ajoutée
          es: Dirigir proyectos piloto que demuestren el valor añadido
      start: 2022-01-01
      end: 2026-12-31
      review: 26 weeks
      minimum_units: 3

  service-provision:
    name: {en: Service Provision, fr: Prestation de services, es: Prestación de servicios}
    purpose:
      en: Agree on common services
      fr: Convenir de services communs
      es: Acordar servicios comunes
    aliases:
      - services
      - services communs
      - fourniture de services
      - Service Provision Working Group
      - groupe de travail Prestation de services
      - servicios
      - servicios comunes
      - grupo de trabajo Prestación de servicios
    mandate:
      purpose:
        en: >-
          Carry out the Service Provision pillar of Strategy 2022-2026, as the Strategy Implementation Plan
          2022 sets out.
        fr: >-
          Mettre en œuvre le pilier Prestation de services de la Stratégie 2022-2026, selon le Plan de mise en
          œuvre 2022.
        es: >-
          Llevar a cabo el pilar Prestación de servicios de la Estrategia 2022-2026, según el Plan
          de aplicación 2022.
      pillar:
        title:
          en: "Service Provision, Strategy 2022-2026"
          fr: "Prestation de services, Stratégie 2022-2026"
          es: "Prestación de servicios, Estrategia 2022-2026"
      plan:
        title:
          en: Strategy Implementation Plan 2022
          fr: Plan de mise en œuvre 2022
          es: Plan de aplicación 2022
      objectives:
        - en: Review, agree and keep a standard portfolio of common services
          fr: Examiner, convenir et tenir à jour un portefeuille type de services communs
          es: Revisar, acordar y mantener una cartera estándar de servicios comunes
        - en: Develop or endorse standard agreements for providers
          fr: Élaborer ou approuver des accords types pour les prestataires
          es: Elaborar o respaldar acuerdos estándar para proveedores
        - en: Develop or endorse minimum standards
          fr: Élaborer ou approuver des normes minimales
          es: Elaborar o respaldar normas mínimas
        - en: Keep existing tools up to date
          fr: Tenir à jour les outils existants
          es: Mantener al día las herramientas existentes
      start: 2022-01-01
      end: 2026-12-31
      review: 26 weeks
      minimum_units: 3

  training:
    name: {en: Training, fr: Formation, es: Formación}
    purpose:
      en: Train together before an emergency
      fr: Se former ensemble avant une urgence
      es: Formarse juntos antes de una emergencia
    aliases:
      - trainings
      - formations
      - formaciones
      - capacitación
      - Training Working Group
      - groupe de travail Formation
      - grupo de trabajo Formación
    mandate:
      purpose:
        en: >-
          Carry out the Training pillar of Strategy 2022-2026, as the Strategy Implementation Plan 2022 sets
          out.
        fr: >-
          Mettre en œuvre le pilier Formation de la Stratégie 2022-2026, selon le Plan de mise en œuvre 2022.
        es: Llevar a cabo el pilar Formación de la Estrategia 2022-2026, según el Plan de aplicación 2022.
      pillar:
        title:
          en: "Training, Strategy 2022-2026"
          fr: "Formation, Stratégie 2022-2026"
          es: "Formación, Estrategia 2022-2026"
      plan:
        title:
          en: Strategy Implementation Plan 2022
          fr: Plan de mise en œuvre 2022
          es: Plan de aplicación 2022
      objectives:
        - en: Have organisations train together before an emergency
          fr: Former ensemble les organisations avant une urgence
          es: Formar juntas a las organizaciones antes de una emergencia
        - en: Build a common logistics vocabulary and understanding
          fr: Bâtir un vocabulaire commun et une compréhension commune de la logistique
          es: Crear un vocabulario y una comprensión comunes de la logística
        - en: Agree a common programme that avoids duplicated trainings
          fr: Convenir d’un programme commun qui évite les formations en double
          es: Acordar un programa común que evite formaciones duplicadas
      start: 2022-01-01
      end: 2026-12-31
      review: 26 weeks
      minimum_units: 3

# The seats. Their holders are elected or named in the running community.
seats:
  sag-chair:                          # the global coordinator; votes only to break a tie
    body: sag
    name:
      en: Chair (global coordinator)
      fr: Présidence (coordination mondiale)
      es: Presidencia (coordinación mundial)
    kind: permanent
    chair: yes
  sag-lead-agency:
    body: sag
    name: {en: Lead agency seat, fr: Siège de l’organisme chef de file, es: Puesto del organismo principal}
    kind: permanent
    constituency: lead-agency
  sag-ngo:                            # sag-ngo-1, sag-ngo-2, sag-ngo-3
    body: sag
    name: {en: NGO seat, fr: Siège des ONG, es: Puesto de las ONG}
    kind: elected
    constituency: ngo
    term: 2 years
    count: 3
  sag-governmental:
    body: sag
    name: {en: Governmental seat, fr: Siège des organismes publics, es: Puesto de los organismos públicos}
    kind: elected
    constituency: governmental
    term: 2 years
    count: 2
  sag-observer:                       # speaks and does not vote
    body: sag
    name: {en: Elected observer, fr: Observateur élu, es: Puesto de observación}
    kind: observer
    term: 2 years                     # the pages do not say; taken from the elected seats

# who_votes: members                  # in a plenary with seats, if the file has no `profiles`

# The rules of each kind of vote. They are frozen into a vote when it opens: a change here applies to later votes.
# Shares are exact: `more than 1/2`, `at least 2/3`. `decided` is yes and no, `cast` counts abstentions too.
profiles:
  group-decision:                     # one ballot for each organisation in the group; final at its close
    name: {en: Group decision, fr: Décision du groupe, es: Decisión del grupo}
    body: group
    for: [working]
    threshold: {share: more than 1/2, base: decided}
    quorum: {of: cast, share: more than 1/2}
    secrecy: open
    window: 5d
    shortest: 48h
    joined_for: 14 days

  group-choice:                       # between options; a tie is reported as one
    name: {en: Choice of the group, fr: Choix du groupe, es: Decisión del grupo entre opciones}
    body: group
    for: [working]
    kind: plurality
    quorum: {of: cast, share: more than 1/2}
    secrecy: open
    window: 5d
    shortest: 48h

  group-ranking:                      # the least preferred option is excluded until one has more than half
    name:
      en: Ranked choice of the group
      fr: Choix par classement du groupe
      es: Decisión del grupo por orden de preferencia
    body: group
    for: [working]
    kind: irv
    quorum: {of: cast, share: more than 1/2}
    secrecy: open
    window: 5d
    shortest: 48h

  straw-poll:                         # no formal vote: it decides nothing
    name: {en: Straw poll, fr: Sondage indicatif, es: Sondeo indicativo}
    body: group
    for: [working]
    kind: approval
    quorum: {of: none}
    secrecy: open
    window: 3d
    shortest: 1h
    straw: yes

  consensus-call:                     # no formal vote: agreed unless somebody objects
    name: {en: Consensus call, fr: Appel au consensus, es: Consulta de consenso}
    body: group
    for: [working]
    kind: consensus
    quorum: {of: none}
    window: 10d
    shortest: 5d

  plenary-motion:
    name:
      en: Motion at the global meeting
      fr: Motion à la réunion mondiale
      es: Moción en la reunión mundial
    body: plenary
    for: [plenary]
    threshold: {share: more than 1/2, base: decided}
    quorum: {of: cast, share: more than 1/2}
    secrecy: open
    window: 5d
    shortest: 48h
    challenge: 5d
    certified: yes

  plenary-choice:                     # between options; a tie is reported as one
    name:
      en: Choice of the global meeting
      fr: Choix de la réunion mondiale
      es: Decisión de la reunión mundial entre opciones
    body: plenary
    for: [plenary]
    kind: plurality
    quorum: {of: cast, share: more than 1/2}
    secrecy: open
    window: 5d
    shortest: 48h
    challenge: 5d
    certified: yes

  show-of-hands:                      # in the hall, by phone; final at its close
    name: {en: Show of hands, fr: Vote à main levée, es: Votación a mano alzada}
    body: plenary
    for: [plenary]
    threshold: {share: more than 1/2, base: decided}
    quorum: {of: cast, share: more than 1/2}
    secrecy: open
    window: 10 min
    shortest: 1 min
    certified: no

  by-mail:                            # between meetings; the secretariat can record an answer on paper
    name: {en: Decision by mail, fr: Décision par correspondance, es: Decisión por correspondencia}
    body: plenary
    for: [plenary]
    roll: everybody                   # every organisation with a vote, also if it has not signed up for a meeting
    threshold: {share: more than 1/2, base: decided}
    quorum: {of: cast, share: more than 1/2}
    secrecy: open
    window: 7d
    shortest: 7d
    challenge: 5d
    certified: yes
    recorded: yes

  # The cluster endorses a working group's work by this vote, and by nothing else.
  endorsement:
    name:
      en: Endorsement by the global meeting
      fr: Approbation par la réunion mondiale
      es: Respaldo de la reunión mundial
    body: plenary
    for: [plenary]
    threshold: {share: more than 1/2, base: decided}
    quorum: {of: cast, share: more than 1/2}
    secrecy: open
    from_meeting: yes                 # never opens before the first session of the meeting
    window: 5d                        # 5 × 24 hours
    shortest: 5d
    challenge: 5d
    certified: yes
    endorses: yes

  seat-election:                      # of the SAG's seats; below its quorum it is opened once more
    name: {en: Election of seats, fr: Élection de sièges, es: Elección de puestos}
    body: plenary
    for: [plenary]
    kind: stv-scottish
    quorum: {of: cast, share: more than 1/2}
    secrecy: sealed
    from_meeting: yes
    window: 5d
    shortest: 5d
    challenge: 5d
    certified: yes
    election:                         # the pages ask for no seconders and set no cap
      unopposed: declared             # if there are no more candidates than seats

  record-call:                        # agrees the minutes
    name: {en: Agreement on the record, fr: Accord sur le compte rendu, es: Acuerdo sobre el acta}
    body: plenary
    for: [plenary]
    kind: consensus
    quorum: {of: none}
    window: 10d
    shortest: 5d

  sag-decision:                       # one ballot for each seat, neither chair nor observer
    name:
      en: Decision of the Strategic Advisory Group
      fr: Décision du Groupe consultatif stratégique
      es: Decisión del Grupo Consultivo Estratégico
    body: seats
    for: [advisory]
    threshold: {share: more than 1/2, base: decided}
    quorum: {of: cast, share: more than 1/2}
    secrecy: open
    window: 5d
    shortest: 48h
    tie_break: yes                    # the chair, within 72 hours

# more_profiles: {}                   # single kinds of vote, in a file that keeps the usual ones

# Twice a year, on the third Tuesday of April and of October; the pages give no days, these are a proposal.
# 14:00 in Rome is day everywhere from UTC-5 (07:00 in April) to UTC+7 (19:00).
calendar:
  name: {en: Global Logistics Meeting, fr: Réunion logistique mondiale, es: Reunión Logística Mundial}
  rule: FREQ=YEARLY;BYMONTH=4,10;BYDAY=3TU
  first: 2026-04-21
  at: 14:00
  zone: Europe/Rome
  days: 3
  lasts: 4h
  phases: {papers: 14 days, freeze: 7 days, voting: 5d, record: 14 days}

# reminders: {notice: 10 weeks}       # a short way to move the invitation, the reports or the briefing
# votes: {quorum: at least 1/4}       # only for a club

# The minutes of a meeting. NFR 2027/1 belongs to the first meeting of 2027.
record:
  name: {en: Minutes, fr: Compte rendu, es: Acta}
  series: NFR

# Reminders go only to people who still have something to do, during their working hours. One message
# contains all that is due within the hour. A reminder before a deadline comes earlier if it would come at night.
prompts:
  ballot-due:                         # voters whose ballot is missing; in the last 24 hours
    about: vote                       # their alternates too
    at: [opening, half-way]
    before: [24h, 3h]
    stops_after: 3                    # the request and two reminders
    apart: 24h                        # except for the last
    whom: voters
  update-due:                         # leads without a report; counted from `papers`
    about: update
    before: [6 weeks, 2 weeks, 1 week, 2 days]
    stops_after: 2
    whom: leads
    then: [co-lead, focal-point, secretary]  # one more with each prompt after two unanswered ones
  registration-due:                   # everybody who has not answered; early, because of visas
    about: registration
    before: [10 weeks, 4 weeks, 1 week, 2 days]
    stops_after: 2
    whom: everybody
  missing-before:                     # the secretary, if anything is missing
    about: missing
    before: [2 weeks, 2 days]
    whom: secretary
  quorum-forecast:                    # the person who opened a vote that is short of its quorum
    about: forecast
    at: [half-way]
    whom: opener
  action-due:
    about: action-due
    before: [7 days, 2 days]
    whom: owner
  review-due:                         # within eight weeks of its day
    about: review-due
    before: [8 weeks, 6 weeks, 4 weeks, 2 weeks]
    stops_after: 2
    whom: leads
    then: [co-lead, focal-point, secretary]
  mandate-expiring:
    about: mandate-expiring
    before: [26 weeks, 12 weeks, 6 weeks, 2 weeks, 2 days]
    stops_after: 2
    whom: leads
    then: [co-lead, focal-point, secretary]
  role-vacant:                        # before each meeting
    about: role-vacant
    before: [8 weeks, 2 weeks]
    stops_after: 2
    whom: secretary

# What keeps an organisation on a group's roll: an update, a ballot in a vote of the group, or attending a meeting.
standing:
  acts: 1                             # how many of these, in any mixture,
  within: 365 days                    # in this time; it pauses while all its representatives are away
  warning: 8 weeks                    # before the meeting after which it would be inactive

# How long personal data is kept.
keep:
  people: 1095 days                   # names and accounts, after somebody was last here
  words: 1825 days                    # comments, and reasons given with a vote
  messages: 365 days                  # what was sent to whom, and when
  wordings: 1095 days                 # earlier versions of edited texts
  absences: 730 days
  reads: 365 days                     # who has exported which votes
