community: makers
name: {en: Riverside Makers, fr: Riverside Makers, es: Riverside Makers}
members: people
languages: [en, fr, es]
zone: Europe/Dublin
groups:
  meeting:
    kind: plenary
    name: {en: the members’ meeting, fr: l’assemblée, es: la asamblea}
  woodwork:
    name: {en: Woodwork, fr: Menuiserie, es: Carpintería}
  board:
    kind: advisory
    name: {en: Board, fr: Bureau, es: Junta}
seats:
  president: {body: board, name: {en: President, fr: Présidence, es: Presidencia}, chair: yes}
  trustee: {body: board, name: {en: Trustee, fr: Conseiller, es: Vocal}, count: 2}
