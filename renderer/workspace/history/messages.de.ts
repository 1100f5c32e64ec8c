import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  history: {
    then: 'Damals',
    now: 'Jetzt',
    size: 'Größe',
    type: 'Typ',
    fingerprint: 'Fingerabdruck',
    deletedValue: 'gelöscht',
    binaryNote: 'Diese Daten lassen sich nicht als Text anzeigen. Gleiche Fingerabdrücke bedeuten gleichen Inhalt.',
    upToThen: 'Einschließlich früherer Änderungen:',
    sameEdit: 'Dieselbe Änderung, in eine weitere Version des Konflikts übernommen',
    allOfIt: 'Alles',
    fieldRemoved: 'entfernt, war <value/>',
    fieldAdded: 'neu: <value/>',
    fieldMerged: 'zusammengeführt zu <value/>',
    andMore: 'und { $count } weitere',
    deletedBoth: 'Das war eine Löschung, und es ist auch jetzt gelöscht',
    deletedThen: 'Das war eine Löschung. All dies wurde seitdem geschrieben',
    deletedNow: 'Seitdem gelöscht. Das stand vorher da',
    sameAsNow: 'Das ist der aktuelle Stand',
    onlyTypeChanged: 'Seitdem hat sich nur der Typ geändert',
    contentsChanged: 'Der Inhalt hat sich seitdem geändert',
    comparisonLabel: 'Änderungen seit dieser Version',
    source: 'Quelltext',
    legendNow: 'jetzt',
    typeLabel: 'Typ:',
    linesChanged: `{ $removed ->
      [one] Seitdem geändert: { $removed } Zeile entfernt, { $added } neu
     *[other] Seitdem geändert: { $removed } Zeilen entfernt, { $added } neu
    }`,
    fieldsChanged: `{ $count ->
      [one] Seitdem geändert: { $count } Feld
     *[other] Seitdem geändert: { $count } Felder
    }`,
    legendThen: 'damals ({ $version })',
    wholeValue: 'Der ganze Wert',
    notThere: 'nicht vorhanden',
    removed: 'entfernt',
    moreFields: `{ $count ->
      [one] Ein weiteres Feld weicht ab.
     *[other] { $count } weitere Felder weichen ab.
    }`,
    hourAgo: 'Vor einer Stunde',
    dayAgo: 'Vor einem Tag',
    weekAgo: 'Vor einer Woche',
    becomesEarlier: 'wie es war',
    becomesBack: 'kommt aus dem Papierkorb zurück',
    becomesDeleted: 'kommt in den Papierkorb: später entstanden',
    titleChoose: 'Auf einen Zeitpunkt zurücksetzen',
    titleLooking: 'Früherer Stand wird gesucht',
    titleReview: 'Zurücksetzen?',
    titleRunning: 'Wird zurückgesetzt',
    titleDone: 'Zurückgesetzt',
    titleUndoing: 'Wird rückgängig gemacht',
    titleUndone: 'Rückgängig gemacht',
    timeHint: 'Zum Beispiel „vor 10 Minuten“, „gestern 16:40“ oder „letzten Montag“',
    time: 'Zeitpunkt',
    bulkEdits: 'Bevor viele Einträge geändert wurden',
    stop: 'Anhalten',
    cancel: 'Abbrechen',
    preview: 'Änderungen ansehen',
    anotherTime: 'Anderer Zeitpunkt',
    goBack: 'Zurücksetzen',
    undo: 'Rückgängig',
    close: 'Schließen',
    records: `{ $count ->
      [one] { $count } Eintrag
     *[other] { $count } Einträge
    }`,
    countEarlier: '{ $count } wie zuvor',
    countBack: '{ $count } zurück aus dem Papierkorb',
    countDeleted: '{ $count } in den Papierkorb',
    namesAndMore: '{ $names } und { $count } weitere',
    restoreIntro: '{ $what } im damaligen Stand. Bevor etwas geschrieben wird, sehen Sie, was sich ändern würde.',
    beforeBulkEdit: `{ $count ->
      [one] Bevor { $name } { $count } Eintrag geändert hat
     *[other] Bevor { $name } { $count } Einträge geändert hat
    }`,
    scanned: `{ $count ->
      [one] { $count } Eintrag durchsucht
     *[other] { $count } Einträge durchsucht
    }`,
    nothingDifferent: '<strong>{ $time }:</strong> Nichts war anders.',
    columnsReturn: 'Gelöschte Spalten, die zurückkommen: { $names }',
    columnsReturned: 'Spalten, die wieder da sind: { $names }',
    wouldChange: `{ $count ->
      [0] <strong>{ $time }:</strong> Nur Spalten würden sich ändern.
      [one] <strong>{ $time }:</strong> { $count } Eintrag würde sich ändern. Der jetzige Stand bleibt im Verlauf.
     *[other] <strong>{ $time }:</strong> { $count } Einträge würden sich ändern. Der jetzige Stand bleibt im Verlauf.
    }`,
    wouldChangeInDetail:
      '<strong>{ $time }:</strong> { $count } Einträge würden sich ändern: { $detail }. Der jetzige Stand bleibt im Verlauf.',
    restoredRecords: `{ $count ->
      [0] Kein Eintrag in { $folder } wurde geändert.
      [one] { $count } Eintrag in { $folder } auf dem Stand von { $time }.
     *[other] { $count } Einträge in { $folder } auf dem Stand von { $time }.
    }`,
    undoNote:
      '„Rückgängig“ stellt den vorigen Stand wieder her, außer wo seitdem jemand geschrieben hat. Sie finden es sieben Tage lang auch im Status.',
    undoneRecords: `{ $count ->
      [0] Kein Eintrag wurde geändert.
      [one] { $count } Eintrag wie zuvor.
     *[other] { $count } Einträge wie zuvor.
    }`,
    endedEarly: `{ $count ->
      [one] Vorzeitig beendet: { $count } Eintrag nicht fertig.
     *[other] Vorzeitig beendet: { $count } Einträge nicht fertig.
    }`,
    changedSincePreview: 'Diese wurden seit der Vorschau geändert und bleiben deshalb: { $names }',
    changedSinceRestore: `{ $count ->
      [one] { $count } Eintrag bleibt, weil er seitdem geändert wurde oder gebraucht wird.
     *[other] { $count } Einträge bleiben, weil sie seitdem geändert wurden oder gebraucht werden.
    }`,
    unknownThen:
      'Diese bleiben, wie sie sind: Sie haben einen Konflikt, oder ihr damaliger Stand ist nicht mehr bekannt. { $names }',
    brokeOff: 'Abgebrochen: { $reason }',
    maybeOld: 'Das ist vielleicht veraltet.',
    notAllBack: 'Nicht alle Versionen sind zurück.',
    notAllBackDetail: 'Der vorige Stand ist noch da, neben den schon zurückgeholten Versionen.',
    resume: 'Fortsetzen',
    takeApart: 'Wieder trennen',
    historyUnreadable: 'Der Verlauf kann gerade nicht gelesen werden',
    tryAgain: 'Erneut versuchen',
    loadingHistory: 'Die Geräte mit Kopien werden gefragt',
    restoreThis: 'Auf diese Version zurücksetzen',
    historyTitle: 'Verlauf von { $name }',
    inFolder: 'In { $folder }',
    versionCount: `{ $count ->
      [one] Eine frühere Version in { $folder }. Jede galt von ihrem Zeitpunkt bis zur nächsten Änderung.
     *[other] { $count } frühere Versionen in { $folder }. Jede galt von ihrem Zeitpunkt bis zur nächsten Änderung.
    }`,
    autoMerged:
      '<strong>Automatisch zusammengeführt.</strong> Gleichzeitige Änderungen an verschiedenen Stellen von: { $names }.',
    siblingsNow:
      'Zurzeit gibt es { $count } Versionen zugleich. Hier wird mit der neuesten verglichen; das Zurücksetzen ersetzt alle { $count }.',
    historyKeys: '<move/> zum Auswählen, <restore/> zum Zurücksetzen',
    lineRemoved: 'entfernt:',
    lineAdded: 'neu:',
    equalLines: '{ $count } gleiche Zeilen',
    moreLines: `{ $count ->
      [one] Eine weitere Zeile wird nicht angezeigt.
     *[other] { $count } weitere Zeilen werden nicht angezeigt.
    }`,
    deletedByYou: 'Von Ihnen gelöscht',
    deletedBy: 'Gelöscht von { $name }',
    titleReused: 'Gelöscht, der Titel wurde neu vergeben',
    rowHistory: 'Verlauf<hidden> von { $name }</hidden>',
    rowUndelete: '<hidden>{ $name } </hidden>Wiederherstellen',
    trash: 'Papierkorb',
    lookFurther: 'Weitersuchen',
    scannedSoFar: 'Bisher { $count } Notizen durchsucht.',
    undeleteSelected: 'Gewählte Notiz wiederherstellen',
    historyOfSelected: 'Verlauf der gewählten Notiz',
    backShortcut: 'Zurück (d)',
    trashIntro: 'Gelöschtes ist für alle weg und lässt sich etwa 30 Tage lang wiederherstellen.',
    folder: 'Ordner',
    allFolders: 'Alle Ordner',
    loadingTrash: 'Gelöschtes wird gesucht …',
    trashUnreadable: 'Der Papierkorb konnte nicht gelesen werden',
    nothingDeletedYet: 'Bisher nichts Gelöschtes gefunden',
    trashEmpty: 'Der Papierkorb ist leer',
    trashEmptyDetail: 'Was jemand löscht, liegt hier und lässt sich wiederherstellen.',
    trashPartial: 'Es kann etwas fehlen: Es liegt auf Geräten, die gerade nicht erreichbar sind.',
    scanning: `{ $count ->
      [one] { $count } Notiz durchsucht …
     *[other] { $count } Notizen durchsucht …
    }`,
    scannedWithMore: `{ $count ->
      [one] { $count } Notiz durchsucht; es gibt weitere.
     *[other] { $count } Notizen durchsucht; es gibt weitere.
    }`,
    backToFolder: 'Zurück zu { $folder }',
    trashKeys: '<move/> zum Auswählen, <undelete/> zum Wiederherstellen, <open/> für den Verlauf',
    earlierVersions: 'Frühere Versionen, die neueste zuerst',
    renamedFrom: 'Umbenannt, vorher { $title }',
    movedFrom: 'Verschoben aus { $place }',
    mergedByItself: 'Automatisch zusammengeführt',
    deletion: 'Löschung',
    currentDeletedBy: 'gelöscht von { $name }',
    earlierFile: 'die damalige Datei',
    asItIsNow: 'wie jetzt',
    anotherType: 'anderer Typ',
    valueNone: 'fehlt',
    valueEmpty: 'leer',
    valueYes: 'ja',
    valueNo: 'nein',
    moreChanges: '{ $count } weitere',
    linesBack: `{ $count ->
      [one] 1 Zeile zurück
     *[other] { $count } Zeilen zurück
    }`,
    linesGone: `{ $count ->
      [one] 1 Zeile entfällt
     *[other] { $count } Zeilen entfallen
    }`,
    timeUnknown: 'Schreiben Sie etwa „vor 10 Minuten“, „gestern 16:40“, „letzten Montag“ oder „2026-12-20 16:40“.',
    timeInvalid: 'Diesen Zeitpunkt gibt es nicht.',
    timeInFuture: 'Das liegt in der Zukunft.',
    todayNeedsTime: 'Heute ist noch nicht vorbei: Geben Sie auch eine Uhrzeit an, etwa „heute 9:00“.',
    alreadyBack: '{ $name } ist wieder da: Jemand hat es neu geschrieben',
    undeleted: '{ $name } wiederhergestellt',
    undeletedMaybeOld:
      '{ $name } im letzten Stand dieses Geräts wiederhergestellt. Eine neuere Version liegt vielleicht bei: { $devices }',
    nothingBack: 'Nichts wurde wiederhergestellt: { $reason }',
    partlyBack: 'Nicht alle Versionen sind zurück: { $reason }',
    otherRecord: 'Gelöschter Eintrag mit demselben Titel',
    restoredBeside:
      '{ $name } neben einer neueren Version wiederhergestellt: Beide bleiben zum Zusammenführen erhalten',
    restored: '{ $name } auf den Stand von { $time } zurückgesetzt',
    notRestored: 'Nicht zurückgesetzt: { $reason }',
  },
} satisfies Translation<typeof t>;
