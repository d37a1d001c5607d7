"""The words that show whether a heading in an imported list is about people's names.

The words are folded (lower case, without accents). They are mostly English, French, Spanish and German,
whichever languages a community uses.
"""


def _word_set(words: str) -> frozenset[str]:
    return frozenset(words.split())


MEMBER_HEADINGS = _word_set("member membre miembro mitglied")
"""These still mean names when combined with one of `GROUP_HEADINGS`, as in “Team member”."""
PERSON_HEADINGS = MEMBER_HEADINGS | _word_set(
    """
    applicant athlete attendee child chorister display full fullname musician name participant people
    person player pupil resident rider rower runner singer student swimmer volunteer who
    adherent adherente benevole choriste complet eleve enfant identite joueur joueuse licencie
    musicien nom participante personne qui
    alumna alumno asociado completo integrante jugador jugadora nombre persona quien socia socio
    voluntario
    kind mitglieder namen sanger schuler spieler teilnehmer wer
    lid membro naam nome имя участник фио 会员 名前 姓名 成员 氏名 이름 الاسم
    """
)
FIRST_NAME_HEADINGS = _word_set("first firstname fname forename given prenom rufname voornaam vorname")
LAST_NAME_HEADINGS = _word_set(
    """
    achternaam apelido apellido cognome familienname famille family last lastname lname nachname sobrenome
    surname фамилия
    """
)
BARE_NAME_HEADINGS = _word_set("name nom nombre nome naam имя")
"""These just mean “name”. Next to “Surname” they mean the first name, and next to “Vorname” the surname."""
GROUP_HEADINGS = _word_set("board club committee group team bureau comite equipe groupe equipo grupo junta")
FILLER_WORDS = _word_set("and d de del der des du et l la of primer s segundo su the tu und votre y your")
"""Words that are ignored in a heading, such as “your” in “Your name”."""

TOPIC_HEADINGS = _word_set(
    """
    address age boat branch by category city class comment committee company country county date department
    district emergency employer fee function group horse id instrument job level location login membership no
    note number occupation org organisation organization part pet phone place plan position profession region
    role school section since skill sport state status street team tel telephone title town type username
    venue village voice
    adresse bateau categorie commune cotisation entreprise equipe etat fonction groupe lieu metier niveau pays
    pupitre quartier remarque statut urgence ville voix
    barco barrio cargo categoria ciudad cuerda cuota direccion emergencia empresa equipo estado grupo
    instrumento localidad nivel pais provincia puesto rol telefono tipo usuario voz
    abteilung amt beruf boot firma funktion gruppe mannschaft notfallkontakt ort rolle stadt stimme stimmlage
    telefon verein wohnort
    город группа статус 城市 状态
    """
)
"""Headings of columns that hold details about a person, not their name."""
RELATIVE_HEADINGS = _word_set(
    """
    coach father guardian kin mentor mother parent partner payer referee sponsor spouse teacher trainer
    conjoint entraineur mere parrain payeur pere responsable tuteur
    entrenador madre padre tutor
    eltern mutter vater
    """
)
"""Headings of columns that name somebody other than the member."""

ORGANISATION_WORDS = _word_set(
    """
    agency aid alliance association bank centre center church club coalition college consulting council
    federation foundation fund gmbh inc institute international llc logistics ltd ministry network relief
    services society trust union university
    agence aide conseil fondation reseau sarl secours societe
    asociacion ayuda consejo fundacion sociedad
    hilfe stiftung verband
    """
)
"""Words that mark a name as an organisation's."""
