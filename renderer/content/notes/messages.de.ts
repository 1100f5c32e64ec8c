import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  notes: {
    property_tags: 'Tags',
    property_created: 'Erstellt',
    property_updated: 'Geändert',
    property_source: 'Quelle',
    property_author: 'Von',
    property_reminder: 'Erinnerung',
    property_color: 'Farbe',
    heading1: 'Überschrift 1',
    names_heading1: 'Titel',
    heading2: 'Überschrift 2',
    names_heading2: 'Abschnitt',
    heading3: 'Überschrift 3',
    names_heading3: 'Unterabschnitt',
    list: 'Liste',
    names_list: 'Aufzählung, Punkte',
    numberedList: 'Nummerierte Liste',
    names_numberedList: 'Nummern, Nummerierung',
    taskList: 'Liste zum Abhaken',
    names_taskList: 'Aufgabe, Aufgaben, Checkliste, Abhaken, Kästchen',
    picture: 'Bild oder Datei',
    names_picture: 'Foto, Datei, Anhang, Hochladen',
    table: 'Tabelle',
    names_table: 'Spalten',
    view: 'Ansicht einer Tabelle',
    names_view: 'Einbetten, Datenbank, Kalender',
    link: 'Link zu einer Seite',
    names_link: 'Seite, Notiz, Verweis',
    quote: 'Zitat',
    names_quote: 'Zitieren',
    callout: 'Hinweis',
    names_callout: 'Tipp, Warnung, Kasten',
    divider: 'Trennlinie',
    names_divider: 'Linie, Trenner',
    code: 'Code',
    names_code: 'Quelltext',
    date: 'Heutiges Datum',
    names_date: 'Datum, Heute',
    newNote: 'Neue Notiz „{ $name }“',
    noteMissing: '„{ $name }“ gibt es noch nicht. Schreiben Sie los, um die Notiz anzulegen.',
    sectionMissing: 'Diese Notiz hat keinen Abschnitt „{ $name }“.',
    embedGone: 'Diese Notiz wurde gelöscht.',
    severalRows: 'Mehrere Zeilen heißen „{ $name }“. Tippen Sie [[ und wählen Sie eine.',
    stillIndexing:
      'Dieses Gerät liest noch seine Notizen und hat „{ $name }“ bisher nicht gefunden. Versuchen Sie es gleich noch einmal.',
    deadLink: 'Dieser Link führt nirgendwohin.',
    done: 'Erledigt',
    removed: 'entfernt:',
    added: 'neu:',
    adding: '{ $name } wird hinzugefügt…',
    pasting: 'Wird eingefügt…',
    picturesLoading:
      'Einige Bilder werden noch geladen. Kopieren Sie gleich erneut, um sie in eine andere App einzufügen.',
    picturesLinked: `{ $count ->
      [one] Ein Bild bleibt auf seiner Webseite und ist in der Notiz verlinkt.
     *[other] { $count } Bilder bleiben auf ihrer Webseite und sind in der Notiz verlinkt.
    }`,
    picturesMissing: `{ $count ->
      [one] Ein Bild wurde nicht mit dem Text übernommen.
     *[other] { $count } Bilder wurden nicht mit dem Text übernommen.
    }`,
    copyPictureAlone: `{ $count ->
      [one] Um es hier zu speichern, kopieren Sie das Bild einzeln.
     *[other] Um ein Bild hier zu speichern, kopieren Sie es einzeln.
    }`,
    addRow: 'Zeile darunter',
    addColumn: 'Spalte rechts',
    removeRow: 'Zeile entfernen',
    removeColumn: 'Spalte entfernen',
    column: 'Spalte { $column }',
    headerCell: 'Name von Spalte { $column }',
    cell: '{ $name }, Zeile { $row }',
    lineAboveTable: 'Neue Zeile über der Tabelle',
    lineBelowTable: 'Neue Zeile unter der Tabelle',
  },
} satisfies Translation<typeof t>;
