import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  folders: {
    kindNote: 'Notiz',
    kindChecklist: 'Checkliste',
    kindRecord: 'Zeile',
    kindPicture: 'Bild',
    kindFile: 'Datei',
    kindFolder: 'Ordner',
    folder: 'Ordner',
    name: 'Name',
    title: 'Titel',
    cancel: 'Abbrechen',
    tryAgain: 'Erneut versuchen',
    items: 'Elemente',
    itemsIn: 'Elemente in { $folder }',
    notesUnit: 'Notizen',
    parentFolder: 'Übergeordneter Ordner',
    newNote: 'Neue Notiz',
    showList: 'Listenansicht',
    showTable: 'Tabellenansicht',
    sortBy: `{ $order ->
      [changed] Nach letzter Änderung sortieren
     *[title] Nach Titel sortieren
    }`,
    sortOrder: 'Sortierung',
    search: 'In diesem Ordner suchen',
    conflictTitle: 'Konflikt',
    conflictLabel: 'Konflikt',
    writtenBy: 'Bearbeitet von { $name }',
    copiesTitle: 'Kopien anzeigen (C)',
    copiesKeyHint: 'Drücken Sie C für Details.',
    loading: 'Notizen werden geladen…',
    loadFailed: 'Notizen konnten nicht geladen werden',
    stale: 'Diese Liste ist möglicherweise veraltet. { $reason }',
    partial: 'Möglicherweise fehlen Notizen, bis alle Geräte wieder online sind.',
    emptyTitle: 'Noch keine Notizen',
    emptyTextAlone: 'Ihre Notizen sind privat, bis Sie jemanden einladen.',
    emptyText: 'Notizen in diesem Ordner werden mit Ihrem Team synchronisiert.',
    notFound: 'Keine Ergebnisse',
    notFoundText: '„{ $query }“ wurde in den Titeln und Inhalten dieses Ordners nicht gefunden.',
    notFoundYet: 'Noch keine Ergebnisse',
    notFoundYetText:
      'Kein Titel beginnt mit „{ $query }“. Notizen werden noch indexiert. Versuchen Sie es in einer Minute erneut.',
    clearSearch: 'Suche zurücksetzen',
    showAllResults: 'Alle Ergebnisse anzeigen',
    showMoreResults: 'Weitere Ergebnisse anzeigen',
    moreFound: 'Es gibt möglicherweise weitere Ergebnisse. Versuchen Sie einen längeren Suchbegriff.',
    resultsPartial: 'Möglicherweise fehlen Ergebnisse, weil einige Geräte nicht geantwortet haben.',
    searchIncomplete: 'Die Indexierung läuft noch. In einer Minute kann es weitere Ergebnisse geben.',
    picturesInNotes: `{ $count ->
      [one] 1 Bild in Notizen verwendet
     *[other] { $count } Bilder in Notizen verwendet
    }`,
    showPictures: 'Anzeigen',
    hidePictures: 'Ausblenden',
    menuCopies: 'Kopien anzeigen',
    menuDelete: 'Löschen…',
    chooseSeveral: 'Elemente auswählen',
    chooseAll: 'Alle auswählen',
    chooseNone: 'Auswahl aufheben',
    selection: 'Auswahl',
    chosenCount: '{ $count } ausgewählt',
    itemCount: `{ $count ->
      [one] 1 Element
     *[other] { $count } Elemente
    }`,
    commandGroup: 'Notizen und Listen',
    commandCopies: 'Kopien der ausgewählten Notiz anzeigen',
    commandMove: 'Auswahl umbenennen oder verschieben',
    commandDelete: 'Auswahl löschen',
    commandRenameFolder: `{ $kind ->
      [table] Tabelle umbenennen
     *[folder] Ordner umbenennen
    }`,
    commandDeleteFolder: `{ $kind ->
      [table] Tabelle löschen
     *[folder] Ordner löschen
    }`,
    commandDuplicateTable: 'Tabelle duplizieren',
    commandStarTable: 'Tabelle zu Favoriten hinzufügen',
    commandUnstarTable: 'Tabelle aus Favoriten entfernen',
    commandCopyTableLink: 'Link zur Tabelle kopieren',
    folderMenu: `{ $kind ->
      [table] Tabellenaktionen
     *[folder] Ordneraktionen
    }`,
    mirrorFolder: 'Spiegelordner auf diesem Computer einrichten…',
    removeFolder: 'Ordner entfernen',
    folderRemoved: '{ $folder } entfernt',
    folderNotRemoved: '{ $folder } konnte nicht entfernt werden. { $reason }',
    newPage: 'Neu',
    folderPlaceholder: 'Ordnername',
    template: 'Vorlage: { $name }',
    templateGone: 'Diese Vorlage gibt es nicht mehr.',
    templateFailed: 'Die Vorlage konnte nicht geladen werden. { $reason }',
    newKind: `{ $kind ->
      [checklist] Neue Checkliste
      [record] Neue Zeile
      [json] Neue JSON-Datei
     *[note] Neue Notiz
    }`,
    inheritedFields: 'Spalten: { $fields }',
    titleTaken:
      '„{ $title }“ existiert bereits. <link>Öffnen Sie das Element</link> oder wählen Sie einen anderen Titel.',
    addNamesake: 'Weitere Zeile mit diesem Namen hinzufügen',
    titleChanged: '„{ $wanted }“ existiert bereits, daher heißt dieses Element „{ $title }“.',
    untitled: 'Unbenannt',
    startWriting: `{ $kind ->
      [checklist] Punkt hinzufügen
      [record] Details hinzufügen…
     *[note] Schreiben Sie etwas…
    }`,
    moveTitle: 'Umbenennen oder verschieben',
    moveManyTitle: '{ $count } Elemente verschieben',
    renameFolderTitle: '{ $folder } umbenennen',
    moveOneText: 'Links zu diesem Element funktionieren weiterhin.',
    moveManyText: 'Die Elemente behalten ihre Namen, und Links zu ihnen funktionieren weiterhin.',
    renameFolderText: 'Links auf den Inhalt funktionieren weiter.',
    joinFolders: 'Ordner zusammenführen',
    joinFoldersText: 'Oder führen Sie die Ordner zusammen, um den gesamten Inhalt nach { $folder } zu verschieben.',
    moveFolderText: 'Der Ordner wird samt Inhalt verschoben. Links funktionieren weiterhin.',
    moveToSubfolder: 'Neuer Unterordner (optional)',
    sameFolder: 'Die Elemente liegen schon in diesem Ordner, oder er gehört zur Auswahl. Wählen Sie einen anderen.',
    moveIn: 'Speicherort',
    rename: 'Umbenennen',
    move: 'Verschieben',
    deleteOneTitle: '{ $name } löschen?',
    deleteManyTitle: '{ $count } Elemente löschen?',
    deleteOneText:
      'Das Element wird für das ganze Team in den Papierkorb verschoben. Falls es inzwischen jemand bearbeitet, werden Sie gefragt, ob die Änderungen erhalten bleiben sollen.',
    deleteManyText:
      'Die Elemente werden für das ganze Team in den Papierkorb verschoben. Falls inzwischen jemand eines bearbeitet, werden Sie gefragt, ob die Änderungen erhalten bleiben sollen.',
    deleteItemsTitle: 'Auswahl löschen?',
    counting: 'Wird gezählt…',
    deleteCount: `{ $count ->
      [0] Es gibt keine Elemente, die in den Papierkorb verschoben werden.
      [one] 1 Element wird für das ganze Team in den Papierkorb verschoben.
     *[other] { $count } Elemente werden für das ganze Team in den Papierkorb verschoben.
    }`,
    deleteAtLeast: 'Mindestens { $count } Elemente werden für das ganze Team in den Papierkorb verschoben.',
    deleteKeepsFiles: `{ $count ->
      [one] 1 Datei wird in einer Notiz oder Zeile an anderer Stelle verwendet und stattdessen in deren Ordner verschoben.
     *[other] { $count } Dateien werden in Notizen oder Zeilen an anderer Stelle verwendet und stattdessen in deren Ordner verschoben.
    }`,
    deleteUnchecked:
      'Einige Notizen konnten nicht geprüft werden, etwa weil Geräte offline sind. Bilder und Dateien, die nur dort verwendet werden, werden ebenfalls in den Papierkorb verschoben.',
    deleteFromDisk:
      'Die Dateien werden auch aus { $dir } und aus den Spiegelordnern Ihres Teams entfernt. Nicht synchronisierte Änderungen bleiben erhalten.',
    deletePausesMirrors: 'Das Spiegeln pausiert, bis der Ordner wiederhergestellt wird.',
    deleteMayPauseMirrors:
      'Falls jemand diesen Ordner spiegelt, werden die synchronisierten Dateien von dem Computer entfernt, und der Spiegelordner pausiert.',
    deleteFolderTitle: '{ $folder } samt Inhalt löschen?',
    namesAndMore: '{ $names } und { $count } weitere',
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
    moveTeamText: 'Im nächsten Schritt sehen Sie eine Vorschau und können verschieben oder kopieren.',
    moveToNew: 'Neuer Ordner…',
    otherTeams: 'Andere Teams',
    subfolder: 'Unterordner',
    noSubfolder: 'Keiner',
    next: 'Weiter',
    emptySubfolder: 'Dieser Ordner ist leer',
    emptySubfolderText: 'Fügen Sie eine Notiz oder Dateien hinzu.',
  },
} satisfies Translation<typeof t>;
