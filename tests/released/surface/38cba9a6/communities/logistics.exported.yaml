community: logistics
name:
  en: Global Logistics Cluster
  fr: Cluster logistique mondial
  es: Clúster Logístico Mundial
languages:
- en
- fr
- es
zone: Europe/Rome
members: organisations
runs_itself: true
operator:
  en: Global Logistics Cluster support team
  fr: Équipe d’appui du Cluster logistique mondial
  es: Equipo de apoyo del Clúster Logístico Mundial
strategy:
  en: Strategy 2022-2026
  fr: Stratégie 2022-2026
  es: Estrategia 2022-2026
organisations:
  ngo:
    name:
      en: NGO
      fr: ONG
      es: ONG
    votes: true
  governmental:
    name:
      en: Governmental
      fr: Organisme public
      es: Organismo público
    votes: true
  un:
    name:
      en: United Nations
      fr: Nations Unies
      es: Naciones Unidas
    votes: true
  lead-agency:
    name:
      en: Lead agency
      fr: Organisme chef de file
      es: Organismo principal
    votes: true
  red-cross:
    name:
      en: Red Cross and Red Crescent
      fr: Croix-Rouge et Croissant-Rouge
      es: Cruz Roja y Media Luna Roja
    votes: true
  academia:
    name:
      en: Academia
      fr: Monde universitaire
      es: Mundo académico
    votes: false
  private:
    name:
      en: Private sector
      fr: Secteur privé
      es: Sector privado
    votes: false
  other:
    name:
      en: Other
      fr: Autre
      es: Otra
    votes: false
groups:
  global-meeting:
    kind: plenary
    name:
      en: the global meeting
      fr: la réunion mondiale
      es: la reunión mundial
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
    name:
      en: Strategic Advisory Group
      fr: Groupe consultatif stratégique
      es: Grupo Consultivo Estratégico
    purpose:
      en: Guide the cluster between meetings
      fr: Orienter le cluster entre les réunions
      es: Orientar al clúster entre reuniones
    aliases:
    - GCS
    - advisory group
    - groupe consultatif
    - GCE
    - grupo consultivo
  partnerships:
    kind: working
    name:
      en: Partnerships
      fr: Partenariats
      es: Alianzas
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
        en: Carry out the Partnerships pillar of Strategy 2022-2026, as the Strategy Implementation Plan
          2022 sets out.
        fr: Mettre en œuvre le pilier Partenariats de la Stratégie 2022-2026, selon le Plan de mise en
          œuvre 2022.
        es: Llevar a cabo el pilar Alianzas de la Estrategia 2022-2026, según el Plan de aplicación 2022.
      pillar:
        title:
          en: Partnerships, Strategy 2022-2026
          fr: Partenariats, Stratégie 2022-2026
          es: Alianzas, Estrategia 2022-2026
      plan:
        title:
          en: Strategy Implementation Plan 2022
          fr: Plan de mise en œuvre 2022
          es: Plan de aplicación 2022
      objectives:
      - en: Widen and consolidate the network of partners, and make it more inclusive, above all locally
        fr: Élargir et consolider le réseau de partenaires et le rendre plus inclusif, avant tout au niveau
          local
        es: Ampliar y consolidar la red de socios, y hacerla más inclusiva, sobre todo a escala local
      - en: Address shared opportunities and threats collectively, with advocacy on partners’ behalf
        fr: Répondre collectivement aux possibilités et aux menaces communes, en plaidant au nom des partenaires
        es: Responder juntos a las oportunidades y amenazas comunes, y abogar por los socios
      - en: Encourage active collaboration and ownership by the community
        fr: Encourager la collaboration active de la communauté et son appropriation du travail commun
        es: Fomentar que la comunidad colabore y haga suyo el trabajo común
      start: 2022-01-01
      end: 2026-12-31
      review: 182 days
      minimum_units: 3
  preparedness:
    kind: working
    name:
      en: Preparedness
      fr: Préparation
      es: Preparación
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
        en: Carry out the Preparedness pillar of Strategy 2022-2026, as the Strategy Implementation Plan
          2022 sets out.
        fr: Mettre en œuvre le pilier Préparation de la Stratégie 2022-2026, selon le Plan de mise en
          œuvre 2022.
        es: Llevar a cabo el pilar Preparación de la Estrategia 2022-2026, según el Plan de aplicación
          2022.
      pillar:
        title:
          en: Preparedness, Strategy 2022-2026
          fr: Préparation, Stratégie 2022-2026
          es: Preparación, Estrategia 2022-2026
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
      review: 182 days
      minimum_units: 3
  procurement:
    kind: working
    name:
      en: Procurement
      fr: Approvisionnement
      es: Compras
    purpose:
      en: Buy more sustainably
      fr: Acheter de façon plus durable
      es: Comprar de forma más sostenible
    aliases:
    - achats
    - marchés publics
    - adquisiciones
    - Procurement Working Group
    - groupe de travail Approvisionnement
    - grupo de trabajo Compras
    mandate:
      purpose:
        en: Carry out the Procurement pillar of Strategy 2022-2026, as the Strategy Implementation Plan
          2022 sets out.
        fr: Mettre en œuvre le pilier Approvisionnement de la Stratégie 2022-2026, selon le Plan de mise
          en œuvre 2022.
        es: Llevar a cabo el pilar Compras de la Estrategia 2022-2026, según el Plan de aplicación 2022.
      pillar:
        title:
          en: Procurement, Strategy 2022-2026
          fr: Approvisionnement, Stratégie 2022-2026
          es: Compras, Estrategia 2022-2026
      plan:
        title:
          en: Strategy Implementation Plan 2022
          fr: Plan de mise en œuvre 2022
          es: Plan de aplicación 2022
      objectives:
      - en: Improve environmentally sustainable procurement, with advocacy on the rules of organisations
          and donors
        fr: Rendre les achats plus durables pour l’environnement, en plaidant sur les règles des organisations
          et des donateurs
        es: Hacer las compras más sostenibles para el medio ambiente, e influir en las reglas de organizaciones
          y donantes
      - en: Define the cluster’s scope in procurement
        fr: Définir le champ d’action du cluster en matière d’achats
        es: Definir el ámbito del clúster en materia de compras
      - en: Lead pilot projects that prove the added value
        fr: Mener des projets pilotes qui prouvent la valeur ajoutée
        es: Dirigir proyectos piloto que demuestren el valor añadido
      start: 2022-01-01
      end: 2026-12-31
      review: 182 days
      minimum_units: 3
  service-provision:
    kind: working
    name:
      en: Service Provision
      fr: Prestation de services
      es: Prestación de servicios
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
        en: Carry out the Service Provision pillar of Strategy 2022-2026, as the Strategy Implementation
          Plan 2022 sets out.
        fr: Mettre en œuvre le pilier Prestation de services de la Stratégie 2022-2026, selon le Plan
          de mise en œuvre 2022.
        es: Llevar a cabo el pilar Prestación de servicios de la Estrategia 2022-2026, según el Plan de
          aplicación 2022.
      pillar:
        title:
          en: Service Provision, Strategy 2022-2026
          fr: Prestation de services, Stratégie 2022-2026
          es: Prestación de servicios, Estrategia 2022-2026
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
      review: 182 days
      minimum_units: 3
  training:
    kind: working
    name:
      en: Training
      fr: Formation
      es: Formación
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
        en: Carry out the Training pillar of Strategy 2022-2026, as the Strategy Implementation Plan 2022
          sets out.
        fr: Mettre en œuvre le pilier Formation de la Stratégie 2022-2026, selon le Plan de mise en œuvre
          2022.
        es: Llevar a cabo el pilar Formación de la Estrategia 2022-2026, según el Plan de aplicación 2022.
      pillar:
        title:
          en: Training, Strategy 2022-2026
          fr: Formation, Stratégie 2022-2026
          es: Formación, Estrategia 2022-2026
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
      review: 182 days
      minimum_units: 3
seats:
  sag-chair:
    body: sag
    name:
      en: Chair (global coordinator)
      fr: Présidence (coordination mondiale)
      es: Presidencia (coordinación mundial)
    kind: permanent
    term: 0 days
    term_limit: 0
    chair: true
  sag-lead-agency:
    body: sag
    name:
      en: Lead agency seat
      fr: Siège de l’organisme chef de file
      es: Puesto del organismo principal
    kind: permanent
    constituency: lead-agency
    term: 0 days
    term_limit: 0
    chair: false
  sag-ngo-1:
    body: sag
    name:
      en: NGO seat 1
      fr: Siège des ONG 1
      es: Puesto de las ONG 1
    kind: elected
    constituency: ngo
    term: 730 days
    term_limit: 0
    chair: false
  sag-ngo-2:
    body: sag
    name:
      en: NGO seat 2
      fr: Siège des ONG 2
      es: Puesto de las ONG 2
    kind: elected
    constituency: ngo
    term: 730 days
    term_limit: 0
    chair: false
  sag-ngo-3:
    body: sag
    name:
      en: NGO seat 3
      fr: Siège des ONG 3
      es: Puesto de las ONG 3
    kind: elected
    constituency: ngo
    term: 730 days
    term_limit: 0
    chair: false
  sag-governmental-1:
    body: sag
    name:
      en: Governmental seat 1
      fr: Siège des organismes publics 1
      es: Puesto de los organismos públicos 1
    kind: elected
    constituency: governmental
    term: 730 days
    term_limit: 0
    chair: false
  sag-governmental-2:
    body: sag
    name:
      en: Governmental seat 2
      fr: Siège des organismes publics 2
      es: Puesto de los organismos públicos 2
    kind: elected
    constituency: governmental
    term: 730 days
    term_limit: 0
    chair: false
  sag-observer:
    body: sag
    name:
      en: Elected observer
      fr: Observateur élu
      es: Puesto de observación
    kind: observer
    term: 730 days
    term_limit: 0
    chair: false
profiles:
  group-decision:
    name:
      en: Group decision
      fr: Décision du groupe
      es: Decisión del grupo
    body: group
    for:
    - working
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
    tie_break: false
    early_close: false
    closes_when_all_voted: false
    recorded: false
    endorses: false
    joined_for: 14 days
    seats: 1
    straw: false
    recusal: true
  group-choice:
    name:
      en: Choice of the group
      fr: Choix du groupe
      es: Decisión del grupo entre opciones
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
      of: cast
      share: more than 1/2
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
    joined_for: 14 days
    seats: 1
    straw: false
    recusal: true
  group-ranking:
    name:
      en: Ranked choice of the group
      fr: Choix par classement du groupe
      es: Decisión del grupo por orden de preferencia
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
    joined_for: 14 days
    seats: 1
    straw: false
    recusal: true
  straw-poll:
    name:
      en: Straw poll
      fr: Sondage indicatif
      es: Sondeo indicativo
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
    secrecy: open
    window: 3 days
    shortest: 1 hour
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
    straw: true
    recusal: true
  consensus-call:
    name:
      en: Consensus call
      fr: Appel au consensus
      es: Consulta de consenso
    body: group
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
  plenary-motion:
    name:
      en: Motion at the global meeting
      fr: Motion à la réunion mondiale
      es: Moción en la reunión mundial
    body: plenary
    for:
    - plenary
    roll: signed-up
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
  plenary-choice:
    name:
      en: Choice of the global meeting
      fr: Choix de la réunion mondiale
      es: Decisión de la reunión mundial entre opciones
    body: plenary
    for:
    - plenary
    roll: signed-up
    kind: plurality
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
  show-of-hands:
    name:
      en: Show of hands
      fr: Vote à main levée
      es: Votación a mano alzada
    body: plenary
    for:
    - plenary
    roll: signed-up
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
    window: 10 minutes
    shortest: 1 minute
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
  by-mail:
    name:
      en: Decision by mail
      fr: Décision par correspondance
      es: Decisión por correspondencia
    body: plenary
    for:
    - plenary
    roll: signed-up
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
    window: 7 days
    shortest: 7 days
    from_meeting: false
    challenge: 5 days
    certified: true
    tie_break: false
    early_close: false
    closes_when_all_voted: false
    recorded: true
    endorses: false
    joined_for: 14 days
    seats: 1
    straw: false
    recusal: true
  endorsement:
    name:
      en: Endorsement by the global meeting
      fr: Approbation par la réunion mondiale
      es: Respaldo de la reunión mundial
    body: plenary
    for:
    - plenary
    roll: signed-up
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
  seat-election:
    name:
      en: Election of seats
      fr: Élection de sièges
      es: Elección de puestos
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
    shortest: 5 days
    from_meeting: true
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
      unopposed: declared
      voters: all
  record-call:
    name:
      en: Agreement on the record
      fr: Accord sur le compte rendu
      es: Acuerdo sobre el acta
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
  sag-decision:
    name:
      en: Decision of the Strategic Advisory Group
      fr: Décision du Groupe consultatif stratégique
      es: Decisión del Grupo Consultivo Estratégico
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
calendar:
  rule: FREQ=YEARLY;BYMONTH=4,10;BYDAY=3TU
  first: 2026-04-21
  at: '14:00'
  zone: Europe/Rome
  days: 3
  lasts: 4 hours
  name:
    en: Global Logistics Meeting
    fr: Réunion logistique mondiale
    es: Reunión Logística Mundial
  phases:
    papers: 14 days
    freeze: 7 days
    voting: 5 days
    record: 14 days
record:
  name:
    en: Minutes
    fr: Compte rendu
    es: Acta
  series: NFR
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
