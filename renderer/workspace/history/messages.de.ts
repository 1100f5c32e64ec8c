import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  history: {
    then: 'Diese Version',
    now: 'Aktuell',
    size: 'Größe',
    type: 'Typ',
    fingerprint: 'Prüfsumme',
    deletedValue: 'Gelöscht',
    binaryNote: 'Dieser Inhalt lässt sich nicht als Text anzeigen. Gleiche Prüfsummen bedeuten gleichen Inhalt.',
    upToThen: 'Einschließlich früherer Änderungen:',
    sameEdit: 'Dieselbe Änderung, in eine weitere Version des Konflikts übernommen',
    allOfIt: 'Gesamter Wert',
    fieldRemoved: 'entfernt (vorher <value/>)',
    fieldAdded: 'auf <value/> gesetzt',
    fieldMerged: 'zusammengeführt zu <value/>',
    andMore: 'und { $count } weitere',
    deletedBoth: 'In dieser und in der aktuellen Version gelöscht',
    deletedThen: 'In dieser Version gelöscht. Alles Folgende kam später hinzu',
    deletedNow: 'Inhalt vor dem Löschen',
    sameAsNow: 'Identisch mit der aktuellen Version',
    onlyTypeChanged: 'Seit dieser Version hat sich nur der Typ geändert',
    contentsChanged: 'Der Inhalt hat sich seit dieser Version geändert',
    comparisonLabel: 'Änderungen seit dieser Version',
    source: 'Quelltext',
    legendNow: 'Aktuelle Version',
    typeLabel: 'Typ:',
    linesChanged: `{ $removed ->
      [one] Seit dieser Version { $removed } Zeile entfernt und { $added } hinzugefügt
     *[other] Seit dieser Version { $removed } Zeilen entfernt und { $added } hinzugefügt
    }`,
    fieldsChanged: `{ $count ->
      [one] Seit dieser Version { $count } Feld geändert
     *[other] Seit dieser Version { $count } Felder geändert
    }`,
    legendThen: 'Diese Version ({ $version })',
    wholeValue: 'Gesamter Wert',
    notThere: 'nicht gesetzt',
    removed: 'entfernt',
    moreFields: `{ $count ->
      [one] { $count } weiteres Feld geändert.
     *[other] { $count } weitere Felder geändert.
    }`,
    hourAgo: 'Vor einer Stunde',
    dayAgo: 'Vor einem Tag',
    weekAgo: 'Vor einer Woche',
    becomesEarlier: 'wird zurückgesetzt',
    becomesBack: 'wird aus dem Papierkorb wiederhergestellt',
    becomesDeleted: 'wird in den Papierkorb verschoben (später erstellt)',
    titleChoose: 'Früheren Stand wiederherstellen',
    titleLooking: 'Änderungen werden gesucht…',
    titleReview: 'Änderungen prüfen',
    titleRunning: 'Wird wiederhergestellt…',
    titleDone: 'Wiederhergestellt',
    titleUndoing: 'Wird rückgängig gemacht…',
    titleUndone: 'Wiederherstellung rückgängig gemacht',
    time: 'Datum und Uhrzeit',
    bulkEdits: 'Vor einer Massenänderung',
    stop: 'Anhalten',
    cancel: 'Abbrechen',
    preview: 'Vorschau anzeigen',
    anotherTime: 'Zeitpunkt ändern',
    confirmRestore: 'Wiederherstellen',
    undo: 'Rückgängig',
    close: 'Schließen',
    records: `{ $count ->
      [one] { $count } Element
     *[other] { $count } Elemente
    }`,
    countEarlier: '{ $count } zurückgesetzt',
    countBack: '{ $count } aus dem Papierkorb wiederhergestellt',
    countDeleted: '{ $count } in den Papierkorb verschoben',
    namesAndMore: '{ $names } und { $count } weitere',
    restoreIntro:
      'Wählen Sie einen Zeitpunkt für die Wiederherstellung von { $what }. Bevor sich etwas ändert, sehen Sie eine Vorschau.',
    beforeBulkEdit: `{ $count ->
      [one] Bevor { $name } { $count } Element geändert hat
     *[other] Bevor { $name } { $count } Elemente geändert hat
    }`,
    scanned: `{ $count ->
      [one] { $count } Element geprüft
     *[other] { $count } Elemente geprüft
    }`,
    nothingDifferent: '<strong>{ $time }:</strong> Es gibt nichts wiederherzustellen.',
    columnsReturn: 'Diese gelöschten Spalten werden wiederhergestellt: { $names }',
    columnsReturned: 'Wiederhergestellte Spalten: { $names }',
    wouldChange: `{ $count ->
      [0] <strong>{ $time }:</strong> Nur Spalten werden geändert.
      [one] <strong>{ $time }:</strong> { $count } Element wird geändert. Der aktuelle Stand bleibt im Versionsverlauf.
     *[other] <strong>{ $time }:</strong> { $count } Elemente werden geändert. Der aktuelle Stand bleibt im Versionsverlauf.
    }`,
    wouldChangeInDetail:
      '<strong>{ $time }:</strong> { $count } Elemente werden geändert ({ $detail }). Der aktuelle Stand bleibt im Versionsverlauf.',
    restoredRecords: `{ $count ->
      [0] In { $folder } wurden keine Elemente geändert.
      [one] { $count } Element in { $folder } wiederhergestellt (Stand: { $time }).
     *[other] { $count } Elemente in { $folder } wiederhergestellt (Stand: { $time }).
    }`,
    undoNote:
      'Sie können das 7 Tage lang auch über den Status in der Seitenleiste rückgängig machen. Spätere Änderungen bleiben erhalten.',
    undoneRecords: `{ $count ->
      [0] Es wurden keine Elemente geändert.
      [one] Wiederherstellung für { $count } Element rückgängig gemacht.
     *[other] Wiederherstellung für { $count } Elemente rückgängig gemacht.
    }`,
    endedEarly: `{ $count ->
      [one] Die Wiederherstellung wurde vorzeitig beendet. { $count } Element steht noch aus.
     *[other] Die Wiederherstellung wurde vorzeitig beendet. { $count } Elemente stehen noch aus.
    }`,
    changedSincePreview: 'Wegen Änderungen seit der Vorschau übersprungen: { $names }',
    changedSinceRestore: `{ $count ->
      [one] { $count } Element wurde übersprungen, da es inzwischen geändert wurde oder benötigt wird.
     *[other] { $count } Elemente wurden übersprungen, da sie inzwischen geändert wurden oder benötigt werden.
    }`,
    unknownThen: 'Wegen eines Konflikts oder fehlenden Versionsverlaufs übersprungen: { $names }',
    brokeOff: 'Der Vorgang konnte nicht abgeschlossen werden. { $reason }',
    maybeOld: 'Dieser Verlauf ist möglicherweise veraltet.',
    notAllBack: 'Einige Versionen wurden nicht wiederhergestellt.',
    notAllBackDetail: 'Der vorherige Inhalt bleibt neben den wiederhergestellten Versionen erhalten.',
    resume: 'Fortsetzen',
    takeApart: 'Zusammenführen rückgängig machen',
    historyUnreadable: 'Versionsverlauf konnte nicht geladen werden',
    tryAgain: 'Erneut versuchen',
    loadingHistory: 'Versionsverlauf wird geladen',
    restoreThis: 'Diese Version wiederherstellen',
    historyTitle: 'Versionsverlauf von { $name }',
    inFolder: 'In { $folder }',
    versionCount: `{ $count ->
      [one] { $count } frühere Version in { $folder }
     *[other] { $count } frühere Versionen in { $folder }
    }`,
    autoMerged:
      '<strong>Automatisch zusammengeführt.</strong> Gleichzeitige Änderungen an verschiedenen Stellen von: { $names }.',
    siblingsNow:
      'Dieses Element hat { $count } Versionen im Konflikt. Verglichen wird mit der neuesten. Das Wiederherstellen ersetzt alle { $count }.',
    historyKeys: '<move/> zum Auswählen, <restore/> zum Wiederherstellen',
    lineRemoved: 'entfernt:',
    lineAdded: 'hinzugefügt:',
    equalLines: `{ $count ->
      [one] { $count } unveränderte Zeile
     *[other] { $count } unveränderte Zeilen
    }`,
    moreLines: `{ $count ->
      [one] Eine weitere Zeile wird nicht angezeigt.
     *[other] { $count } weitere Zeilen werden nicht angezeigt.
    }`,
    deletedByYou: 'Von Ihnen gelöscht',
    deletedBy: 'Gelöscht von { $name }',
    titleReused: 'Gelöscht (Titel inzwischen neu vergeben)',
    rowHistory: 'Verlauf<hidden> von { $name }</hidden>',
    rowUndelete: '<hidden>{ $name } </hidden>Wiederherstellen',
    trash: 'Papierkorb',
    lookFurther: 'Weitersuchen',
    scannedSoFar: `{ $count ->
      [one] Bisher { $count } Element geprüft.
     *[other] Bisher { $count } Elemente geprüft.
    }`,
    undeleteSelected: 'Ausgewähltes Element wiederherstellen',
    historyOfSelected: 'Versionsverlauf des ausgewählten Elements',
    backShortcut: 'Zurück (d)',
    trashIntro: 'Elemente werden für alle gelöscht und lassen sich etwa 30 Tage lang wiederherstellen.',
    folder: 'Ordner',
    allFolders: 'Alle Ordner',
    loadingTrash: 'Papierkorb wird geladen…',
    trashUnreadable: 'Papierkorb konnte nicht geladen werden',
    nothingDeletedYet: 'Noch keine gelöschten Elemente gefunden',
    trashEmpty: 'Der Papierkorb ist leer',
    trashEmptyDetail: 'Gelöschte Elemente erscheinen hier und lassen sich wiederherstellen.',
    trashPartial: 'Möglicherweise fehlen Elemente, da Geräte offline sind.',
    scanning: `{ $count ->
      [one] { $count } Element geprüft…
     *[other] { $count } Elemente geprüft…
    }`,
    scannedWithMore: `{ $count ->
      [one] { $count } Element geprüft. Weitere stehen noch aus.
     *[other] { $count } Elemente geprüft. Weitere stehen noch aus.
    }`,
    backToFolder: 'Zurück zu { $folder }',
    trashKeys: '<move/> zum Auswählen, <undelete/> zum Wiederherstellen, <open/> für den Verlauf',
    earlierVersions: 'Frühere Versionen, die neueste zuerst',
    renamedFrom: 'Umbenannt, vorher { $title }',
    renamedFromBy: 'Von { $name } umbenannt, vorher { $title }',
    movedFromBy: 'Von { $name } aus { $place } verschoben',
    movedFrom: 'Verschoben aus { $place }',
    mergedByItself: 'Automatisch zusammengeführt',
    deletion: 'Gelöscht',
    currentDeletedBy: 'gelöscht von { $name }',
    earlierFile: 'frühere Version der Datei',
    asItIsNow: 'wie aktuelle Version',
    anotherType: 'anderer Typ',
    valueNone: 'fehlt',
    valueEmpty: 'leer',
    valueYes: 'ja',
    valueNo: 'nein',
    moreChanges: '{ $count } weitere',
    linesBack: `{ $count ->
      [one] { $count } Zeile wiederhergestellt
     *[other] { $count } Zeilen wiederhergestellt
    }`,
    linesGone: `{ $count ->
      [one] { $count } Zeile entfernt
     *[other] { $count } Zeilen entfernt
    }`,
    timeInvalid: 'Geben Sie einen gültigen Zeitpunkt ein.',
    timeInFuture: 'Geben Sie einen Zeitpunkt in der Vergangenheit ein.',
    alreadyBack: '{ $name } wurde bereits wiederhergestellt oder neu erstellt',
    undeleted: '{ $name } wiederhergestellt',
    undeletedMaybeOld:
      '{ $name } aus der letzten Kopie dieses Geräts wiederhergestellt. Auf { $devices } gibt es möglicherweise eine neuere Version.',
    nothingBack: 'Es konnte keine Version wiederhergestellt werden. { $reason }',
    partlyBack: 'Nicht alle Versionen konnten wiederhergestellt werden. { $reason }',
    otherRecord: 'Gelöschtes Element mit demselben Titel',
    restoredBeside:
      '{ $name } wiederhergestellt. Es gibt auch eine neuere Version, daher bleiben beide als Konflikt erhalten.',
    restored: '{ $name } wiederhergestellt (Stand: { $time })',
    notRestored: 'Diese Version konnte nicht wiederhergestellt werden. { $reason }',
    earlierInSitting: `{ $count ->
    [one] 1 frühere Version
   *[other] { $count } frühere Versionen
  }`,
    itemAdded: '{ $item } hinzugefügt',
    itemRemoved: '{ $item } entfernt',
    itemChecked: '{ $item } abgehakt',
    itemUnchecked: '{ $item } wieder geöffnet',
    itemRenamed: '{ $before } in { $item } geändert',
    itemChosen: '{ $item } gewählt',
    itemsReordered: 'Punkte umsortiert',
    inMerge: '{ $change } (beim Zusammenführen)',
    undoItemChange: 'Rückgängig: { $change }',
    fieldOfItem: '{ $field } von { $item }',
    quotedItem: '„{ $text }“',
    emptyItem: '(leerer Punkt)',
    changeCount: `{ $count ->
    [one] { $count } Änderung seit dieser Version
   *[other] { $count } Änderungen seit dieser Version
  }`,
  },
} satisfies Translation<typeof t>;
