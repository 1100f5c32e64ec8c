import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  folders: {
    kindNote: 'Notiz',
    kindChecklist: 'Checkliste',
    kindRecord: 'Eintrag',
    kindPicture: 'Bild',
    kindFile: 'Datei',
    kindFolder: 'Ordner',
    folder: 'Ordner',
    name: 'Name',
    title: 'Titel',
    cancel: 'Abbrechen',
    tryAgain: 'Erneut versuchen',
    notes: 'Notizen',
    notesIn: 'Notizen in { $folder }',
    notesUnit: 'Notizen',
    parentFolder: 'Übergeordneter Ordner',
    newNote: 'Neue Notiz',
    showList: 'Als Liste anzeigen',
    showTable: 'Als Tabelle anzeigen',
    sortBy: `{ $order ->
      [changed] Nach letzter Änderung sortieren
     *[title] Nach Titel sortieren
    }`,
    sortOrder: 'Reihenfolge',
    search: 'In diesem Ordner suchen',
    conflictTitle: 'Konflikt',
    conflictLabel: 'mit Konflikt',
    writtenBy: 'Geschrieben von { $name }',
    copiesTitle: 'Wo Kopien liegen (c)',
    copiesKeyHint: 'Wo sie liegen: c',
    loading: 'Notizen werden geladen…',
    loadFailed: 'Die Notizen konnten nicht gelesen werden',
    stale: 'Zuletzt gelesener Stand: { $reason }',
    partial:
      'Es können Notizen fehlen: Sie liegen auf Geräten, die gerade nicht erreichbar sind, und erscheinen später von selbst.',
    emptyTitle: 'Noch nichts da',
    emptyTextAlone: 'Was Sie hier schreiben, ist privat, solange Sie niemanden einladen.',
    emptyText: 'Was Sie hier schreiben, ist gleich darauf auf den Geräten Ihres Teams.',
    notFound: 'Nichts gefunden',
    notFoundText: '„{ $query }“ steht in keinem Titel dieses Ordners und in keinem seiner Texte auf diesem Gerät.',
    notFoundYet: 'Noch nichts gefunden',
    notFoundYetText:
      'Kein Titel beginnt mit „{ $query }“. Noch sind nicht alle Texte durchsuchbar: Versuchen Sie es in einer Minute erneut.',
    clearSearch: 'Alle Notizen anzeigen',
    showAllResults: 'Alle Ergebnisse anzeigen',
    showMoreResults: 'Weitere Ergebnisse anzeigen',
    moreFound: 'Es gibt möglicherweise weitere Ergebnisse. Geben Sie ein längeres Wort ein.',
    searchIncomplete: 'Noch sind nicht alle Texte durchsuchbar: In einer Minute kann es mehr Treffer geben.',
    picturesInNotes: `{ $count ->
      [one] Ein Bild steht in Notizen
     *[other] { $count } Bilder stehen in Notizen
    }`,
    showPictures: 'Anzeigen',
    hidePictures: 'Ausblenden',
    menuCopies: 'Wo Kopien liegen',
    menuDelete: 'Löschen…',
    chooseSeveral: 'Mehrere auswählen',
    chooseAll: 'Alle auswählen',
    chooseNone: 'Auswahl beenden',
    selection: 'Auswahl',
    chosenCount: '{ $count } ausgewählt',
    itemCount: `{ $count ->
      [one] 1 Element
     *[other] { $count } Elemente
    }`,
    commandGroup: 'Notizen & Listen',
    commandCopies: 'Wo die Kopien der gewählten Notiz liegen',
    commandMove: 'Auswahl umbenennen oder verschieben',
    commandDelete: 'Auswahl löschen',
    commandRenameFolder: `{ $kind ->
      [table] Diese Tabelle umbenennen
     *[folder] Diesen Ordner umbenennen
    }`,
    commandDeleteFolder: `{ $kind ->
      [table] Diese Tabelle löschen
     *[folder] Diesen Ordner löschen
    }`,
    commandDuplicateTable: 'Diese Tabelle duplizieren',
    commandStarTable: 'Diese Tabelle zu Favoriten hinzufügen',
    commandUnstarTable: 'Diese Tabelle aus Favoriten entfernen',
    commandCopyTableLink: 'Link zu dieser Tabelle kopieren',
    folderMenu: `{ $kind ->
      [table] Tabellenaktionen
     *[folder] Ordneraktionen
    }`,
    mirrorFolder: 'Mit einem Ordner auf diesem Computer abgleichen…',
    removeFolder: 'Diesen Ordner entfernen',
    folderRemoved: '{ $folder } wurde entfernt.',
    folderNotRemoved: '{ $folder } wurde nicht entfernt. { $reason }',
    newPage: 'Neu',
    folderPlaceholder: 'Name des Ordners',
    template: 'Vorlage: { $name }',
    templateGone: 'Diese Vorlage gibt es nicht mehr.',
    templateFailed: 'Die Vorlage konnte nicht gelesen werden. { $reason }',
    newKind: `{ $kind ->
      [checklist] Neue Checkliste
      [record] Neue Zeile
      [json] Neue JSON-Datei
     *[note] Neue Notiz
    }`,
    inheritedFields: 'Spalten: { $fields }',
    titleTaken: '„{ $title }“ gibt es hier schon. <link>Öffnen Sie es</link> oder wählen Sie einen anderen Titel.',
    addNamesake: 'Weitere Zeile mit diesem Namen anlegen',
    titleChanged: '„{ $wanted }“ gibt es schon, daher heißt dieser Eintrag „{ $title }“.',
    startWriting: 'Schreiben',
    moveTitle: 'Umbenennen oder verschieben',
    moveManyTitle: '{ $count } Elemente verschieben',
    renameFolderTitle: '{ $folder } umbenennen',
    moveOneText: 'Links darauf werden angepasst.',
    moveManyText: 'Sie behalten ihre Namen, und Links darauf werden angepasst.',
    renameFolderText: 'Links auf den Inhalt funktionieren weiter.',
    joinFolders: 'Ordner zusammenlegen',
    joinFoldersText: 'Oder legen Sie beide zusammen: Der ganze Inhalt dieses Ordners zieht nach { $folder } um.',
    moveFolderText: 'Der ganze Inhalt zieht mit um, und Links darauf werden angepasst.',
    moveToSubfolder: 'Neuer Unterordner, falls gewünscht',
    sameFolder: 'Die Elemente liegen schon in diesem Ordner, oder er gehört zur Auswahl. Wählen Sie einen anderen.',
    moveIn: 'In',
    rename: 'Umbenennen',
    move: 'Verschieben',
    deleteOneTitle: '{ $name } löschen?',
    deleteManyTitle: '{ $count } Einträge löschen?',
    deleteOneText:
      'Der Eintrag kommt auf allen Geräten des Teams in den Papierkorb. Was jemand inzwischen darin schreibt, geht nicht verloren: Sie werden gefragt, was gelten soll.',
    deleteManyText:
      'Die Einträge kommen auf allen Geräten des Teams in den Papierkorb. Was jemand inzwischen in einen davon schreibt, geht nicht verloren: Sie werden gefragt, was gelten soll.',
    deleteItemsTitle: 'Auswahl löschen?',
    counting: 'Wird gezählt…',
    deleteCount: `{ $count ->
      [one] 1 Element kommt auf allen Geräten des Teams in den Papierkorb.
     *[other] { $count } Elemente kommen auf allen Geräten des Teams in den Papierkorb.
    }`,
    deleteAtLeast: 'Mindestens { $count } Elemente kommen auf allen Geräten des Teams in den Papierkorb.',
    deleteFolderTitle: '{ $folder } mit dem ganzen Inhalt löschen?',
    namesAndMore: '{ $names } und { $count } mehr',
    delete: 'Löschen',
    commandNew: `{ $choice ->
      [bookings] Neue Tabelle für Buchungen
      [table] Neue Tabelle
      [folder] Neuer Ordner
      [stock] Neue Lagerliste
      [tasks] Neues Aufgaben-Board
      [service] Neue Tabelle für Wartungstermine
      [contacts] Neue Tabelle für Kontakte
     *[other] Neu…
    }`,
    listOptions: 'Sortieren und auswählen',
    moveTeamText: 'Sie sehen zuerst eine Vorschau und können auch kopieren.',
    moveToNew: 'Neuer Ordner…',
    otherTeams: 'Andere Teams',
    subfolder: 'Unterordner',
    noSubfolder: 'Keiner',
    next: 'Weiter',
  },
} satisfies Translation<typeof t>;
